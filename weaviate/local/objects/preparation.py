"""Check objects, create what they need, and convert them to the form that is stored."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from weaviate._core.definitions import is_reference
from weaviate.local.errors import Refusal, depth_refused, invalid
from weaviate.local.jsonvalues import UUID, excerpt, mapping
from weaviate.local.objects import autoschema
from weaviate.local.objects.beacons import require_target
from weaviate.local.objects.property_values import convert_value
from weaviate.local.schema.classes import check_tenant
from weaviate.local.schema.properties import capitalised, uncapitalised
from weaviate.local.vectorizer import Draft
from weaviate.types import is_list, is_object

if TYPE_CHECKING:
    from array import array
    from collections.abc import Iterable, Mapping

    from weaviate.local.server import Server
    from weaviate.local.storage.collection import Collection
    from weaviate.local.storage.store import Store

Body = dict[str, Any]


def check_id(id: str | None) -> str:
    """Return an id in the form that is stored, "" for None. Raises an error if it is not a UUID."""
    if not id:
        return ""
    if not UUID.fullmatch(id):
        raise invalid(601, f"the id must be a UUID, '{id}' was given")
    # The server also takes ids in upper case and without hyphens:
    # "an object's life" in tests/local/recordings/objects.json
    digits = id.replace("-", "").lower()
    return f"{digits[:8]}-{digits[8:12]}-{digits[12:16]}-{digits[16:20]}-{digits[20:]}"


def class_of(body: Body, store: Store) -> str:
    """Return the class of an object, which can be given by an alias."""
    name = capitalised(body.get("class") or "")
    return store.aliases.get(name, name)


def prepare(server: Server, body: Body, *, may_create: bool = True) -> Draft:
    """Return an object in the form that is stored. Creates missing classes, properties and tenants.

    Without `may_create`, the class must exist. Errors of auto-schema have status 500 with it, and 422 without.
    """
    try:
        return _prepare(server, body, may_create=may_create)
    except (RecursionError, TypeError) as error:
        raise depth_refused(error) or error from None


def _prepare(server: Server, body: Body, *, may_create: bool) -> Draft:
    store = server.store
    name = class_of(body, store)
    if not name:
        raise Refusal("the object has no class")
    given = body.get("properties")
    try:
        collection = autoschema.ensure(server, name, given if is_object(given) else {}, may_create=may_create)
    except Refusal as refusal:
        raise Refusal(refusal.message, 500 if may_create else 422) from refusal
    tenant: str = body.get("tenant") or ""
    if tenant:
        create_tenants(store, collection, [tenant])
    vectors = convert_vectors(body, collection)
    return Draft(collection, convert_properties(body, collection, store), vectors)


def create_tenants(store: Store, collection: Collection, names: Iterable[str]) -> None:
    """Create missing tenants, if the class has `autoTenantCreation`."""
    if not collection.makes_tenants:
        return
    names = [name for name in names if name not in collection.tenants]
    for name in names:
        check_tenant(name)
    for name in names:
        store.save_tenant(collection, name, "HOT")


def convert_vectors(body: Body, collection: Collection) -> dict[str, array[float]]:
    """Return the vectors of an object by name. The default vector has the empty name.

    As on the server, `vector` also stands for the only named vector, and the name `default` for the default vector.
    """
    indexes, named = collection.vector_indexes, dict(mapping(body.get("vectors")))
    if body.get("vector"):
        named[next(iter(indexes)) if len(indexes) == 1 else ""] = body["vector"]
    if "default" in named and "default" not in indexes and "" in indexes:
        named[""] = named.pop("default")
    given = {name: vector for name, vector in named.items() if vector}
    for name in named:
        if name not in indexes:
            raise Refusal(
                f"class {collection.name} has no vector named '{name}'"
                if name
                else f"class {collection.name} has named vectors: use vectors instead of vector"
            )
    return {name: collection.checked_vector(name, vector) for name, vector in given.items()}


def convert_properties(body: Body, collection: Collection, store: Store) -> dict[str, Any]:
    """Return the properties of an object without nulls."""
    given = body.get("properties")
    if given is not None and not is_object(given):
        raise Refusal(f"properties must be an object, {excerpt(given)} was given")
    converted: dict[str, Any] = {}
    for key, value in mapping(given).items():
        if value is None:
            continue
        name = uncapitalised(key)
        definition = collection.require_property(name)
        if is_reference(definition):
            converted[name] = _convert_references(value, definition, body.get("tenant") or "", store)
        else:
            converted[name] = convert_value(value, definition, f"{collection.name}.{name}")
    return converted


def _convert_references(value: Any, definition: Mapping[str, Any], tenant: str, store: Store) -> list[dict[str, str]]:
    """Return references, whose targets must exist."""
    if not is_list(value):
        raise Refusal(f"a reference property must be a list of beacons, {excerpt(value)} was given")
    for each in value:
        if not is_object(each) or not isinstance(each.get("beacon"), str) or each.keys() - {"beacon", "href"}:
            raise Refusal(f"a reference must be an object with a beacon and nothing else, {excerpt(each)} was given")
    return [require_target(store, each["beacon"], definition, tenant) for each in value]
