"""Create and change classes, aliases, shards and tenants, for imports, copies and schema changes."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Any, Literal, TypeAlias

from weaviate._core.definitions import (
    as_allowed,
    creatable,
    has_tenants,
    is_reference,
    portable,
    properties_by_name,
    references_of,
    replication_factor,
    section,
    vectorizers,
    without_named_vectors,
    without_references,
)
from weaviate._server import catalog
from weaviate._server.error_texts import has_no_index, has_too_many_classes, is_name_taken
from weaviate.connect import operations
from weaviate.connect.flow import Pause
from weaviate.connect.operations import decode_list, decode_object, expect, expect_success
from weaviate.exceptions import MigrationError, UnexpectedStatusCodeException
from weaviate.types import is_object

if TYPE_CHECKING:
    from collections.abc import Callable, Container, Iterable, Mapping, Sequence

    from weaviate._server.catalog import Inventory
    from weaviate.connect.flow import Flow
    from weaviate.connect.transport import Response
    from weaviate.types import JsonObject

IndexName: TypeAlias = Literal["filterable", "rangeFilters", "searchable"]

_TENANTS_PER_REQUEST = 100
"""The most tenants that servers from 1.26 on change with one request."""

_INDEX_PAUSES = (0.02, 0.1, 0.5, 2.0, 5.0)


def read_class(name: str) -> Flow[JsonObject]:
    """Read a class, also by an alias that the leader has and this node does not know yet."""
    return (yield from catalog.find_class(name)) or (
        yield from catalog.read_class((yield from catalog.resolve(name)), suggest=False)
    )


def create_class(definition: JsonObject) -> Flow[None]:
    """Create a class. Named vectors beside one without a name are left to `add_vectors`."""
    body = creatable(without_named_vectors(definition))
    if section(definition, "invertedIndexConfig").get("usingBlockMaxWAND"):  # 1.30 sets it only if all are left out
        body["invertedIndexConfig"]["usingBlockMaxWAND"] = True
    response = yield operations.schema_objects_create.build(body=body)
    # For the limit of collections, 1.30 answers 422. 1.39 answers 429, although it is no rate limit:
    # https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/handlers/rest/handlers_schema.go#L97-L100
    if response.status_code in {422, 429} and has_too_many_classes(response.text):
        raise MigrationError(
            f"{definition['class']} can't be created, because the server has reached its limit of collections: "
            "delete some, or raise the limit. A schema change needs two more for each class that it copies, and three "
            "if an alias becomes a class"
        )
    expect(response, f"Create class {definition['class']}", 200)


def fitted_classes(classes: Sequence[JsonObject], say: Callable[[str, str], None]) -> Flow[list[JsonObject]]:
    """Return the classes of another server without the modules and replicas that this one lacks, and `say` that."""
    modules, nodes = section((yield from catalog.read_meta()), "modules"), 1
    if (factor := max(map(replication_factor, classes), default=1)) > 1:
        nodes = len((yield from catalog.read_nodes()) or ()) or factor
    for item in classes:
        for module in vectorizers(item):
            if module not in modules:
                say(item["class"], f"has no {module}, so new objects there need to bring their vectors")
        if replication_factor(item) > nodes:
            say(item["class"], f"has no more nodes, so the replication factor is {nodes}")
    return [portable(item, nodes, modules) for item in classes]


def create_classes(
    classes: Sequence[JsonObject], say: Callable[[str, str], None], existing: Container[str] = ()
) -> Flow[None]:
    """Create the classes of another server, and finish those that are `existing`. Safe to repeat.

    References, and named vectors beside one without a name, can only be added afterwards. If the server does not allow
    an index or a compression, it chooses its own, and `say` gets the class and the end of a sentence about that.
    """
    for item in classes:
        if item["class"] not in existing:
            yield from _send_as_allowed(create_class, without_references(without_named_vectors(item)), say)
    for item in classes:
        name = item["class"]
        if without_named_vectors(item) != item:
            named = {"class": name, "vectorConfig": item["vectorConfig"]}
            yield from _send_as_allowed(partial(add_vectors, name), named, say)
        yield from add_missing_properties(name, references_of(item))


def _send_as_allowed(
    send: Callable[[JsonObject], Flow[None]], definition: JsonObject, say: Callable[[str, str], None]
) -> Flow[None]:
    try:
        yield from send(definition)
    except UnexpectedStatusCodeException as error:
        refusal = error.json if is_object(error.json) else {}
        if (allowed := as_allowed(definition, refusal)) != definition:
            kind = "compression" if refusal["restriction"] == "compression" else "vector index"
            say(definition["class"], f"allows only {', '.join(refusal['allowed'])} as {kind}, and uses its default")
            yield from _send_as_allowed(send, allowed, say)
        elif not is_name_taken(str(error)):  # another program was faster
            raise


def add_vectors(name: str, definition: JsonObject) -> Flow[None]:
    """Add the named vectors of a definition that a class lacks."""
    stored = yield from read_class(name)
    wanted, existing = section(definition, "vectorConfig"), section(stored, "vectorConfig")
    if wanted.keys() - existing.keys():
        # Servers reset the settings that an update leaves out, so it has the whole stored definition.
        yield from update_class(stored | {"vectorConfig": wanted | existing})


def update_class(definition: JsonObject) -> Flow[None]:
    name = definition["class"]
    expect((yield operations.schema_objects_update.build(name, body=definition)), f"Update class {name}", 200)


def add_property(name: str, definition: Mapping[str, Any]) -> Flow[None]:
    response = yield operations.schema_objects_properties_add.build(name, body=definition)
    expect(response, f"Add property {definition.get('name')} to class {name}", 200)


def add_properties(name: str, properties: Iterable[JsonObject]) -> Flow[None]:
    """Add properties as a server has reported them."""
    for item in properties:
        yield from add_property(name, creatable(item))


def add_missing_properties(name: str, properties: Sequence[JsonObject]) -> Flow[None]:
    """Add the properties that a class lacks, unless it is hidden. References, whose class may be missing, are last."""
    definition = (yield from catalog.visible_class(name)) if properties else None
    for item in sorted(properties, key=is_reference):
        if definition and item["name"] not in properties_by_name(definition):
            try:
                yield from add_properties(definition["class"], [item])
            except UnexpectedStatusCodeException:  # another program may have been faster
                if item["name"] not in properties_by_name((yield from catalog.find_class(name)) or {}):
                    raise


def create_alias(alias: str, name: str) -> Flow[None]:
    response = yield operations.aliases_create.build(body={"alias": alias, "class": name})
    expect_success(response, f"Create alias {alias}")


def move_alias(alias: str, name: str) -> Flow[None]:
    expect_success((yield operations.aliases_update.build(alias, body={"class": name})), f"Move alias {alias}")


def list_shards(name: str, tenant: str | None = None) -> Flow[list[Any]]:
    """Return the shards of a class as the server lists them."""
    response = yield operations.schema_objects_shards_get.build(name, tenant=tenant)
    return decode_list(response, f"Get shards of class {name}")


def read_shards(name: str) -> Flow[dict[str, str]]:
    """Return the status of each shard. All tenants must be active."""
    response = yield from _ask_for_shards(name)
    return {item["name"]: item["status"] for item in decode_list(response, f"Get shards of class {name}")}


def is_half_created(name: str, inventory: Inventory) -> Flow[bool]:
    """Return True if a class has no index. It has no objects, and takes none.

    Servers before 1.25 leave such a class if the client goes away while they create it.
    """
    if inventory.version >= (1, 25) or name not in inventory.classes:
        return False
    return has_no_index((yield from _ask_for_shards(name)).text)


def _ask_for_shards(name: str) -> Flow[Response]:
    """Wait for the index of a class, which is listed in the schema before it has one."""
    request = operations.schema_objects_shards_get.build(name)
    response = yield request
    for seconds in _INDEX_PAUSES:
        if not has_no_index(response.text):
            break
        yield Pause(seconds)
        response = yield request
    return response


def may_have_several_nodes() -> Flow[bool]:
    """Return False if the server is known to be a single node."""
    return len((yield from catalog.read_nodes()) or ()) != 1


def set_shard(name: str, shard: str, status: str) -> Flow[JsonObject]:
    response = yield operations.schema_objects_shards_update.build(name, shard, body={"status": status})
    return decode_object(response, f"Update shard {shard} of class {name}")


def set_shards(name: str, shards: Iterable[str], status: str) -> Flow[None]:
    for shard in shards:
        yield from set_shard(name, shard, status)


def list_tenants(name: str) -> Flow[dict[str, str]]:
    """Return the status of each tenant: "HOT", "COLD", or one of offloading."""
    items = decode_list((yield operations.tenants_get.build(name)), f"Get tenants of class {name}")
    return {item["name"]: item.get("activityStatus") or "HOT" for item in items}


def read_tenants(definition: JsonObject) -> Flow[dict[str, str]]:
    """`list_tenants`, also for a class that has none."""
    # For a class without multi-tenancy, servers answer with an error, not with an empty list:
    # https://github.com/weaviate/weaviate/blob/v1.39.0/cluster/schema/schema.go#L352-L354
    return (yield from list_tenants(definition["class"])) if has_tenants(definition) else {}


def active_tenants(definition: JsonObject) -> Flow[list[str | None]]:
    """Return the tenants whose objects can be read, or None as the only one for a class without tenants."""
    if not has_tenants(definition):
        return [None]
    return [name for name, status in sorted((yield from read_tenants(definition)).items()) if status == "HOT"]


def set_tenants(definition: JsonObject, tenants: Iterable[str], status: str) -> Flow[None]:
    """Give tenants a status. Missing ones are created if they are to be active."""
    wanted = dict.fromkeys(tenants, status)
    existing = yield from ensure_tenants(definition, wanted if status == "HOT" else {})
    # Servers accept the creation of a tenant that exists, but keep its status. Only an update changes that.
    if changed := [(tenant, status) for tenant in wanted if existing.get(tenant, status) != status]:
        yield from update_tenants(definition["class"], changed)


def ensure_tenants(definition: JsonObject, statuses: Mapping[str, str]) -> Flow[dict[str, str]]:
    """Add the tenants that a class lacks, and return the statuses of all."""
    existing = yield from read_tenants(definition)
    missing = [(tenant, status) for tenant, status in statuses.items() if tenant not in existing]
    for start in range(0, len(missing), _TENANTS_PER_REQUEST):
        yield from add_tenants(definition["class"], missing[start : start + _TENANTS_PER_REQUEST])
    return {**statuses, **existing}


def add_tenants(name: str, statuses: Sequence[tuple[str, str]]) -> Flow[None]:
    expect((yield operations.tenants_create.build(name, body=_tenants(statuses))), f"Add tenants to class {name}", 200)


def update_tenants(name: str, statuses: Sequence[tuple[str, str]]) -> Flow[None]:
    """Set the status of tenants. An empty list is sent too, so that the server reports a class without tenants."""
    tenants = _tenants(statuses)
    for start in range(0, len(tenants) or 1, _TENANTS_PER_REQUEST):
        response = yield operations.tenants_update.build(name, body=tenants[start : start + _TENANTS_PER_REQUEST])
        expect(response, f"Update tenants of class {name}", 200)


def _tenants(statuses: Sequence[tuple[str, str]]) -> list[JsonObject]:
    return [{"activityStatus": status, "name": tenant} for tenant, status in statuses]


# Deletes. In a migration, only the gate calls them.


def delete_class(name: str) -> Flow[None]:
    expect((yield operations.schema_objects_delete.build(name)), f"Delete class {name}", 200)


def delete_alias(alias: str) -> Flow[None]:
    expect((yield operations.aliases_delete.build(alias)), f"Delete alias {alias}", 204, 404)
