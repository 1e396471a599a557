"""The endpoints of the schema: `/v1/schema` with classes, properties, shards and tenants, and `/v1/aliases`."""

from collections.abc import Generator, Mapping
from contextlib import contextmanager
from typing import Any

from weaviate._core.arguments import property_name_of
from weaviate._core.definitions import data_type_of
from weaviate._core.tokenization import TOKENIZERS, Analyzer, stopwords_of
from weaviate.local.exchange import LocalRequest, LocalResponse, Refusal, ServerError, invalid, or_404, schema_refused
from weaviate.local.json_values import mapping, objects
from weaviate.local.schema import classes
from weaviate.local.schema.properties import (
    FLAGS,
    analyzer_settings,
    capitalised,
    check_presets,
    check_suffixes,
    check_tokenizations,
    complete_all,
    stopword_settings,
)
from weaviate.local.server_settings import ServerState
from weaviate.local.storage.collection import Collection
from weaviate.local.storage.partition import CLOSED, OPEN

STATUSES = {"HOT": "HOT", "ACTIVE": "HOT", "COLD": "COLD", "INACTIVE": "COLD"}
"""Maps each accepted name of a tenant's activity status to the name that is stored."""
OTHER_STATUSES = {"OFFLOADED", "OFFLOADING", "ONLOADING", "FROZEN", "FREEZING", "UNFREEZING"}


@contextmanager
def _schema_errors() -> Generator[None]:
    """Convert a `Refusal` in the `with` block to the error format that the server uses for schema changes."""
    try:
        yield
    except Refusal as refusal:
        raise schema_refused(refusal.message) from refusal


def _find_class(server: ServerState, request: LocalRequest) -> Collection:
    """Return the class that the URL path names. Raises status 404 without a body if it does not exist."""
    return or_404(server.store.find(request.path["className"]))


def list_classes(server: ServerState, request: LocalRequest) -> LocalResponse:  # noqa: ARG001 - all handlers have the same arguments
    """Handle GET /schema: return all class definitions."""
    return LocalResponse(200, {"classes": [each.document for each in server.store.collections.values()]})


def create_class(server: ServerState, request: LocalRequest) -> LocalResponse:
    """Handle POST /schema: create a class."""
    with _schema_errors():
        return LocalResponse(200, server.store.create_class(classes.complete(mapping(request.body), server)).document)


def get_class(server: ServerState, request: LocalRequest) -> LocalResponse:
    """Handle GET /schema/{className}: return a class definition."""
    return LocalResponse(200, _find_class(server, request).document)


def update_class(server: ServerState, request: LocalRequest) -> LocalResponse:
    """Handle PUT /schema/{className}: update a class definition."""
    collection = or_404(server.store.find(request.path["className"], by_alias=False))
    with _schema_errors():
        collection.document = classes.update(collection, mapping(request.body), server)
    server.store.save_class(collection)
    return LocalResponse(200, collection.document)


def delete_class(server: ServerState, request: LocalRequest) -> LocalResponse:
    """Handle DELETE /schema/{className}: delete a class. Succeeds even if the class does not exist."""
    collection = server.store.find(request.path["className"], by_alias=False)
    if collection is not None:
        server.store.drop_class(collection.name)
    return LocalResponse(200)


def add_property(server: ServerState, request: LocalRequest) -> LocalResponse:
    """Handle POST /schema/{className}/properties: add a property to a class."""
    body = mapping(request.body)
    check_tokenizations([body])
    with _schema_errors():
        collection = server.store.require(request.path["className"], by_alias=False)
        (added,) = complete_all([body], collection.properties, server.store.collections.__contains__)
        check_suffixes([added])
        check_presets([added], collection.document["invertedIndexConfig"])
        server.store.add_properties(collection, [added])
    return LocalResponse(200, added)


def delete_index(server: ServerState, request: LocalRequest) -> LocalResponse:
    """Handle DELETE /schema/{className}/properties/{propertyName}/index/{indexName}: turn off a property's index."""
    flag = f"index{capitalised(request.path['indexName'])}"
    if flag not in FLAGS:
        raise invalid(
            606, f"the index must be filterable, searchable or rangeFilters, {request.path['indexName']} was given"
        )
    collection = server.store.require(request.path["className"], by_alias=False)
    collection.require_property(request.path["propertyName"])[flag] = False
    server.store.save_class(collection)
    return LocalResponse(200)


def drop_vector(server: ServerState, request: LocalRequest) -> LocalResponse:
    """Handle DELETE /schema/{className}/vectors/{vectorIndexName}/index: delete a named vector from all objects.

    A server does that in the background, and shows the index type "none" until it has finished.
    """
    collection = server.store.require(request.path["className"], by_alias=False)
    name = request.path["vectorIndexName"]
    if name not in mapping(collection.document.get("vectorConfig")):
        raise Refusal(f"class {collection.name} has no vector named '{name}'")
    server.store.drop_vector(collection, name)
    return LocalResponse(200)


def tokenize(server: ServerState, request: LocalRequest) -> LocalResponse:  # noqa: ARG001
    """Handle POST /tokenize: split a text into tokens with the settings in the request.

    The tokenization `word` uses the English stopwords by default.
    """
    body = mapping(request.body)
    tokenization = body.get("tokenization")
    if tokenization not in TOKENIZERS:
        raise Refusal(f"tokenization must be one of {', '.join(TOKENIZERS)} in local mode, {tokenization} was given")
    if body.get("stopwords") is not None and body.get("stopwordPresets"):
        raise Refusal("give either stopwords or stopwordPresets, both were given")
    analyzer, inverted_index = analyzer_settings(body.get("analyzerConfig")), stopword_settings(body)
    if body.get("stopwords") is None:
        analyzer.setdefault("stopwordPreset", "en" if tokenization == "word" else "none")
    definition = {"tokenization": tokenization, "textAnalyzer": analyzer}
    check_presets([definition], inverted_index)
    return _show_tokens(request, definition, inverted_index)


def tokenize_property(server: ServerState, request: LocalRequest) -> LocalResponse:
    """Handle POST /schema/{className}/properties/{propertyName}/tokenize: tokenize a text as that property does."""
    collection = _find_class(server, request)
    definition = or_404(collection.properties.get(property_name_of(request.path["propertyName"])))
    if "tokenization" not in definition:
        raise Refusal(f"property '{definition['name']}' has no tokens: its data type is {data_type_of(definition)}")
    return _show_tokens(request, definition, collection.document["invertedIndexConfig"])


def _show_tokens(
    request: LocalRequest, definition: Mapping[str, Any], inverted_index: Mapping[str, Any]
) -> LocalResponse:
    text = mapping(request.body).get("text")
    if text is None:
        raise invalid(602, "text is required")
    tokens, stopwords = Analyzer.of(definition).tokens(text), stopwords_of(definition, inverted_index)
    return LocalResponse(200, {"indexed": tokens, "query": [each for each in tokens if each not in stopwords]})


def list_shards(server: ServerState, request: LocalRequest) -> LocalResponse:
    """Handle GET /schema/{className}/shards: list the shards with their statuses, or only the one of a tenant."""
    collection = server.store.require(request.path["className"], 404)
    statuses = {
        shard: "UNAVAILABLE" if collection.tenants.get(tenant) == "COLD" else status
        for tenant, partition in collection.partitions.items()
        for shard, status in partition.shards.items()
        if request.tenant in ("", shard)
    }
    shards = [
        {"name": shard, "status": status, "per_node_status": {server.settings.node: status}, "vectorQueueSize": 0}
        for shard, status in statuses.items()
    ]
    return LocalResponse(200, shards)


def update_shard(server: ServerState, request: LocalRequest) -> LocalResponse:
    """Handle PUT /schema/{className}/shards/{shardName}: set a shard's status.

    Succeeds even if there is no such shard.
    """
    collection = server.store.require(request.path["className"], 404, by_alias=False)
    status: str = mapping(request.body).get("status") or ""
    if status not in (OPEN, CLOSED):
        raise Refusal(f"the status of a shard must be {OPEN} or {CLOSED}, '{status}' was given", 500)
    for partition in collection.partitions.values():
        if request.path["shardName"] in partition.shards:
            partition.shards[request.path["shardName"]] = status
    return LocalResponse(200, {"status": status})


def _find_tenants(server: ServerState, request: LocalRequest, *, by_alias: bool = False) -> Collection:
    """Return the class that the URL path names. Raises `Refusal` if it does not exist or has no multi-tenancy."""
    collection = server.store.require(request.path["className"], by_alias=by_alias)
    collection.check_multi_tenant()
    return collection


def _parse_tenants(request: LocalRequest) -> dict[str, str | None]:
    """Validate the tenants in the request body, and map each name to "HOT", "COLD", or None if no status is given."""
    bodies = objects(request.body)
    for each in bodies:
        status = each.get("activityStatus")
        if status and status not in STATUSES.keys() | OTHER_STATUSES:
            raise invalid(606, f"activityStatus must be one of {', '.join(STATUSES)}, '{status}' was given")
    tenants: dict[str, str | None] = {}
    for each in bodies:
        name, status = each.get("name") or "", each.get("activityStatus")
        classes.check_tenant(name)
        if name in tenants:
            raise Refusal(f"tenant '{name}' is in the request twice")
        if status in OTHER_STATUSES:
            raise Refusal(f"tenant '{name}' can't have the activityStatus {status} in local mode: use HOT or COLD")
        tenants[name] = STATUSES[status] if status else None
    return tenants


def _show_tenants(tenants: Mapping[str, str | None]) -> list[dict[str, str]]:
    """Format tenants and their statuses for a response."""
    return [{"name": name, **({"activityStatus": status} if status else {})} for name, status in tenants.items()]


def create_tenants(server: ServerState, request: LocalRequest) -> LocalResponse:
    """Handle POST /schema/{className}/tenants: create tenants. Existing tenants are not changed."""
    tenants = _parse_tenants(request)
    collection = _find_tenants(server, request)
    for name, status in tenants.items():
        if name not in collection.tenants:
            server.store.save_tenant(collection, name, status or "HOT")
    return LocalResponse(200, _show_tenants(tenants))


def update_tenants(server: ServerState, request: LocalRequest) -> LocalResponse:
    """Handle PUT /schema/{className}/tenants: set the activity statuses of tenants.

    If a tenant does not exist, the response is an error, but the existing tenants are still updated.
    """
    tenants = _parse_tenants(request)
    if missing := [name for name, status in tenants.items() if status is None]:
        raise Refusal(f"tenants without activityStatus: {', '.join(missing)}")
    collection = _find_tenants(server, request)
    for name, status in tenants.items():
        if name in collection.tenants and status:
            server.store.save_tenant(collection, name, status)
    if unknown := tenants.keys() - collection.tenants.keys():
        raise Refusal(f"tenants that do not exist: {', '.join(sorted(unknown))}")
    return LocalResponse(200, _show_tenants(tenants))


def delete_tenants(server: ServerState, request: LocalRequest) -> LocalResponse:
    """Handle DELETE /schema/{className}/tenants: delete tenants. Tenants that do not exist are ignored."""
    server.store.drop_tenants(_find_tenants(server, request), request.body or [])
    return LocalResponse(200)


def list_tenants(server: ServerState, request: LocalRequest) -> LocalResponse:
    """Handle GET /schema/{className}/tenants: list the tenants with their statuses."""
    return LocalResponse(200, _show_tenants(_find_tenants(server, request, by_alias=True).tenants))


def get_tenant(server: ServerState, request: LocalRequest) -> LocalResponse:
    """Handle GET and HEAD /schema/{className}/tenants/{tenantName}: return a tenant's status, or 404."""
    collection = _find_tenants(server, request, by_alias=True)
    name = request.path["tenantName"]
    return LocalResponse(200, {"name": name, "activityStatus": or_404(collection.tenants.get(name))})


def _alias_target(server: ServerState, request: LocalRequest) -> str:
    """Return the class name in the body of an alias request. Raises `Refusal` if the class does not exist."""
    target = capitalised(mapping(request.body).get("class") or "")
    if target not in server.store.collections:
        raise Refusal(f"class '{target}' does not exist")
    return target


def _find_alias(server: ServerState, request: LocalRequest) -> str:
    """Return the alias name in the URL path. Raises status 404 if the alias does not exist."""
    alias = capitalised(request.path["aliasName"])
    if alias not in server.store.aliases:
        raise ServerError(404)
    return alias


def list_aliases(server: ServerState, request: LocalRequest) -> LocalResponse:
    """Handle GET /aliases: list all aliases, or only the aliases of the class in the query parameter `class`."""
    wanted = capitalised(request.query.get("class", ""))
    aliases = [
        {"alias": alias, "class": target}
        for alias, target in server.store.aliases.items()
        if not wanted or target == wanted
    ]
    return LocalResponse(200, {"aliases": aliases})


def create_alias(server: ServerState, request: LocalRequest) -> LocalResponse:
    """Handle POST /aliases: create an alias for a class."""
    alias = capitalised(mapping(request.body).get("alias") or "")
    target = _alias_target(server, request)
    classes.check_name(alias)
    if alias in server.store.collections:
        raise Refusal(f"class '{alias}' already exists", 500)
    if alias.lower() in map(str.lower, server.store.aliases):
        raise Refusal(f"alias '{alias}' already exists")
    server.store.save_alias(alias, target)
    return LocalResponse(200, {"alias": alias, "class": target})


def get_alias(server: ServerState, request: LocalRequest) -> LocalResponse:
    """Handle GET /aliases/{aliasName}: return an alias with its class."""
    alias = _find_alias(server, request)
    return LocalResponse(200, {"alias": alias, "class": server.store.aliases[alias]})


def update_alias(server: ServerState, request: LocalRequest) -> LocalResponse:
    """Handle PUT /aliases/{aliasName}: point an alias to another class."""
    alias, target = _find_alias(server, request), _alias_target(server, request)
    server.store.save_alias(alias, target)
    return LocalResponse(200, {"alias": alias, "class": target})


def delete_alias(server: ServerState, request: LocalRequest) -> LocalResponse:
    """Handle DELETE /aliases/{aliasName}: delete an alias."""
    server.store.save_alias(_find_alias(server, request), None)
    return LocalResponse(204)
