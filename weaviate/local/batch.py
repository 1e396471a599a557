"""The endpoints `/v1/batch`: add many objects or references, and delete objects by a filter."""

import uuid
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass
from typing import Any

from weaviate._core import server_faults
from weaviate._core.arguments import property_name_of
from weaviate._core.definitions import is_reference
from weaviate._core.objects import vector_fields
from weaviate.local.exchange import DepthRefusal, LocalRequest, LocalResponse, Refusal, invalid
from weaviate.local.expiry import UPDATED
from weaviate.local.json_values import mapping, objects
from weaviate.local.objects import auto_schema
from weaviate.local.objects.beacons import BeaconTarget, check_uri, classed, parse, parse_source
from weaviate.local.objects.object_handlers import show_given_vectors
from weaviate.local.objects.preparation import check_id, class_of, create_tenants, prepare
from weaviate.local.search.filters import Evaluation, parse_filter
from weaviate.local.server_settings import ServerState
from weaviate.local.storage.collection import Collection, NoPartition
from weaviate.local.storage.partition import READ_ONLY
from weaviate.local.storage.store import Store
from weaviate.local.vectorizer import Draft, add_vectors
from weaviate.types import is_list, is_object

Body = dict[str, Any]
# The zero value of Go's time, the year 1, in milliseconds:
# https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/handlers/rest/handlers_batch_objects.go#L237
ZERO_TIME = -62135596800000
"""The deletion time that the server returns if the request has none."""


@dataclass(slots=True)
class BatchEntry:
    """One object of a batch request, with its outcome. `error` says why it was not stored, and is empty on success."""

    body: Body
    class_name: str
    id: str
    draft: Draft | None = None
    error: str = ""
    shows_properties_as_given: bool = False


def _result(error: str) -> Body:
    """Return the `result` field of a batch item: FAILED with the message, or SUCCESS if `error` is empty."""
    return {"status": "FAILED", "errors": {"error": [{"message": error}]}} if error else {"status": "SUCCESS"}


def add_objects(server: ServerState, request: LocalRequest) -> LocalResponse:
    """Handle POST /batch/objects: add objects, or replace them if they exist. Each object gets its own result."""
    bodies = objects(mapping(request.body).get("objects"))
    for body in bodies:
        check_id(body.get("id"))
    request.check_consistency()
    if not bodies:
        raise Refusal("the batch has no objects")
    now = server.store.now()
    return LocalResponse(200, [_show_item(server.store, item, now) for item in store_objects(server, bodies)])


def store_objects(server: ServerState, bodies: list[Body]) -> list[BatchEntry]:
    """Add or replace objects, and return an entry for each."""
    store = server.store
    _create_all_tenants(server, bodies)
    items = [_prepare_item(server, body) for body in bodies]
    _add_all_vectors(server, items)
    for item in items:
        if item.draft is not None and not item.error:
            draft, tenant = item.draft, item.body.get("tenant") or ""
            try:
                id = check_id(item.id)
                stored = store.put(
                    draft.collection, tenant, id, draft.properties, draft.vectors, new_creation_time=True
                )
                if id != item.id:
                    draft.collection.partition(tenant).note_spelling(stored, item.id)
            except Refusal as refusal:
                item.error = refusal.message
    return items


def _create_all_tenants(server: ServerState, bodies: list[Body]) -> None:
    """Create the missing tenants of a batch.

    If a tenant can't be created, the whole batch is rejected, but auto-schema still adds classes and properties.
    """
    store = server.store
    tenants: dict[str, dict[str, None]] = {}
    for body in bodies:
        tenants.setdefault(class_of(body, store), {})[body.get("tenant") or ""] = None
    try:
        for class_name, names in tenants.items():
            if class_name in store.collections:
                create_tenants(store, store.collections[class_name], names)
    except Refusal:
        for body in bodies:
            with suppress(Refusal):
                auto_schema.ensure(server, class_of(body, store), mapping(body.get("properties")), may_create=True)
        raise


def _prepare_item(server: ServerState, body: Body) -> BatchEntry:
    """Validate one object of a batch, and return its entry. An error is stored in the entry, not raised."""
    item = BatchEntry(body, class_of(body, server.store), body.get("id") or str(uuid.uuid4()))
    try:
        item.draft = prepare(server, body)
        partition = item.draft.collection.partitions.get(body.get("tenant") or "")
        if partition is not None and (previous := partition.objects.get(item.id.lower())):
            item.draft.keep_vectors(partition, previous)
    except Refusal as refusal:
        item.error = refusal.message
        item.shows_properties_as_given = refusal.status == 500
        if isinstance(refusal, DepthRefusal):  # the response includes the object, which is too deep to encode
            item.body = {**body, "properties": None}
    return item


def _add_all_vectors(server: ServerState, items: list[BatchEntry]) -> None:
    """Compute the missing vectors of a batch. If the vectorizer fails, mark the objects without vectors as failed."""
    drafts = [item.draft for item in items if item.draft is not None]
    try:
        add_vectors(server.vectorizer, drafts)
    except Refusal as refusal:
        for item in items:
            if item.draft is not None and not item.draft.vectors.keys() >= set(item.draft.collection.vectorized):
                item.error = refusal.message


def _show_item(store: Store, item: BatchEntry, now: int) -> Body:
    """Format one object and its result for the batch response."""
    properties: Any = item.body.get("properties") if item.draft is None else item.draft.properties
    collection = store.collections.get(item.class_name)
    if collection is not None and not item.shows_properties_as_given and is_object(properties):
        properties = {name: _show_value(value, collection.properties.get(name)) for name, value in properties.items()}
    shown: Body = {
        "class": item.class_name,
        "creationTimeUnix": now,
        "id": item.id,
        "lastUpdateTimeUnix": now,
        "properties": properties or {},
        "deprecations": None,
        "result": _result(item.error),
    }
    if item.body.get("tenant"):
        shown["tenant"] = item.body["tenant"]
    if item.draft is not None and not item.error:
        return {**shown, **show_given_vectors(item.draft.vectors, item.body)}
    given = {**mapping(item.body.get("vectors")), "": item.body.get("vector")}
    return {**shown, **vector_fields({name: vector for name, vector in given.items() if vector})}


def _show_value(value: Any, definition: Mapping[str, Any] | None) -> Any:
    """Format a property value for the batch response.

    A cross-reference loses its `href`, and its beacon gets the target class if that is known. Other values are returned
    unchanged.
    """
    if definition is None or not is_list(value) or not is_reference(definition):
        return value
    shown: list[Any] = []
    for each in value:
        try:
            beacon = classed(parse(str(each["beacon"])), definition).beacon
            shown.append({**{key: inner for key, inner in each.items() if key != "href"}, "beacon": beacon})
        except Refusal, KeyError, TypeError:
            shown.append(each)
    return shown


def add_references(server: ServerState, request: LocalRequest) -> LocalResponse:
    """Handle POST /batch/references: add cross-references. Each reference gets its own result."""
    bodies = objects(request.body)
    for body in bodies:
        for end in ("from", "to"):
            check_uri(body.get(end), f"'{end}'")
    request.check_consistency()
    if not bodies:
        raise Refusal("the batch has no references")
    return LocalResponse(200, [add_reference(server.store, body) for body in bodies])


def add_reference(store: Store, body: Body) -> Body:
    """Store a reference and return its result."""
    shown: Body = {}
    errors: list[str] = []
    for end, parser in (("from", parse_source), ("to", parse)):
        try:
            parser(body.get(end) or "")
            shown[end] = body[end]
        except Refusal as refusal:
            errors.append(refusal.message)
    if not errors:
        try:
            _append_reference(store, body, shown)
        except Refusal as refusal:
            errors.append(refusal.message)
    return {**shown, "result": _result(", ".join(errors))}


def _append_reference(store: Store, body: Body, shown: Body) -> None:
    """Append a cross-reference to its source object. Sets `shown["to"]` to the beacon that is stored."""
    class_name, id, name = parse_source(body["from"])
    target, tenant = parse(body["to"]), body.get("tenant") or ""
    collection = store.require(class_name)
    definition = collection.properties.get(property_name_of(name))
    if definition is not None:
        target = classed(target, definition)
        shown["to"] = target.beacon
    if target.class_name:
        _check_ends(store, collection, id, target, tenant)
    name = collection.require_reference(property_name_of(name))["name"]
    partition = collection.partition(tenant)
    partition.check_writable(id)
    stored = partition.objects.get(id)
    if stored is None:
        raise Refusal(f"{collection.name}/{id} does not exist")
    if stored.properties.get(name) == []:
        store.note_fault(server_faults.EMPTY_REFERENCES, name)
    if collection.time_to_live.get("deleteOn") == UPDATED:
        store.note_fault(server_faults.EARLY_EXPIRY, collection.name)
    references = [*stored.properties.get(name, []), target.stored]
    store.set_properties(collection, tenant, stored, {name: references}, reindex=False)


def _check_ends(store: Store, source: Collection, id: str, target: BeaconTarget, tenant: str) -> None:
    """Check that a reference from the class `source` to `target` is allowed.

    If `source` has multi-tenancy, both objects must exist. Otherwise the target class must not have multi-tenancy.
    """
    goal = store.require(target.class_name, by_alias=False)
    if not source.multi_tenant:
        if goal.multi_tenant:
            raise Refusal("a class without multi-tenancy can't refer to one with it")
        return
    for collection, each in ((source, id), (goal, target.id)):
        if each not in collection.partition(tenant if collection.multi_tenant else "").objects:
            raise Refusal(f"{collection.name}/{each} does not exist in tenant '{tenant}'")


def delete_objects(server: ServerState, request: LocalRequest) -> LocalResponse:
    """Handle DELETE /batch/objects: delete the objects that match a filter, or only report them with `dryRun`."""
    body = mapping(request.body)
    match: Body = mapping(body.get("match"))
    where = mapping(match.get("where"))
    _check_operators(where)
    request.check_consistency()
    if not match.get("class") or match.get("where") is None:
        raise Refusal("match needs class and where")
    collection = server.store.require(match["class"])
    ids = find_ids(server.store, collection, where, request.tenant)
    output: str = body.get("output") or "minimal"
    if output not in ("minimal", "verbose"):
        raise Refusal(f"output must be minimal or verbose, '{output}' was given", 500)
    dry_run, limit = bool(body.get("dryRun")), server.settings.maximum_results
    partition = collection.partition(request.tenant)
    writable = [id for id in ids[:limit] if partition.is_writable(id)]
    if not dry_run:
        for id in writable:
            server.store.remove(collection, request.tenant, id)
    # The server shows each read-only shard that has matches as one failed object:
    # https://github.com/weaviate/weaviate/blob/v1.41.3/adapters/repos/db/shard_write_batch_delete.go#L34-L40
    closed = {partition.shard_of(id) for id in ids[:limit] if not partition.is_writable(id)}
    shards = [{"status": "DRYRUN"} if dry_run else _result(READ_ONLY)] * len(closed)
    status = "DRYRUN" if dry_run else "SUCCESS"
    shown = [] if dry_run and output == "minimal" else shards
    if output == "verbose":
        shown = [*shards, *({"id": id, "status": status} for id in writable)]
    results = {
        "failed": 0 if dry_run else len(shards),
        "limit": limit,
        "matches": min(len(ids), limit + 1),  # the server stops counting there
        "objects": shown or None,
        "successful": 0 if dry_run else len(writable),
    }
    shown_match = {"class": collection.name, "where": show_filter(where)}
    answer = {"match": shown_match, "output": output, "dryRun": dry_run, "results": results}
    return LocalResponse(200, {"deletionTimeUnixMilli": body.get("deletionTimeUnixMilli", ZERO_TIME), **answer})


def _check_operators(where: Mapping[str, Any]) -> None:
    """Check that all operators of a filter exist."""
    from weaviate.gql.argument_checker import WHERE_OPERATORS  # it loads graphql-core, which other requests don't need

    if where.get("operator") and where["operator"] not in WHERE_OPERATORS:
        raise invalid(606, f"operator must be one of {', '.join(WHERE_OPERATORS)}, '{where['operator']}' was given")
    for each in objects(where.get("operands")):
        _check_operators(each)


def find_ids(store: Store, collection: Collection, where: Mapping[str, Any], tenant: str) -> list[str]:
    """Return the ids of the objects that match a filter, in the order of their insertion."""
    parsed = parse_filter(where, collection, store)
    partition = collection.partition(tenant)
    try:
        documents = Evaluation(collection, tenant, store).found(parsed)
    except NoPartition:
        raise
    except Refusal as refusal:
        raise Refusal(refusal.message, 500) from refusal
    return [stored.id for stored in partition.inserted(documents)]


def show_filter(where: Mapping[str, Any]) -> Body:
    """Format a `where` filter for a response. Null fields are omitted, except for `path` and `operands`."""
    shown = {key: value for key, value in where.items() if value is not None}
    operands = [show_filter(each) for each in objects(where.get("operands"))]
    return {**shown, "path": where.get("path"), "operands": operands or None}
