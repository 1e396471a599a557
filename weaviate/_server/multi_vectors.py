"""Named vectors that came as an array with one row. Only their class knows if that is a vector or a multi-vector.

Trying one form first is no option: servers store an object before its index refuses the vector.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from weaviate._core.arguments import SingleRow
from weaviate._core.definitions import section
from weaviate.connect import operations
from weaviate.connect.operations import decode_object, expect

if TYPE_CHECKING:
    from collections.abc import Collection

    from weaviate.connect.flow import Flow
    from weaviate.connect.server_apis import ServerApis
    from weaviate.types import JsonObject


_FIRST_WITH_MULTI_VECTORS = (1, 29)


def multi_vector_names(class_name: str) -> Flow[set[str] | None]:
    """Return the names of a class's multi-vectors, with "" if a search without a target uses one.

    Returns None if the class is missing, or if the user may not read it.
    """
    response = yield operations.schema_objects_get.build(class_name)
    if response.status_code in {403, 404}:
        return None
    context = f"Get class {class_name}"
    definition = decode_object(expect(response, context, 200), context)
    indexes = {name: section(each, "vectorIndexConfig") for name, each in section(definition, "vectorConfig").items()}
    names = {name for name, index in indexes.items() if section(index, "multivector").get("enabled")}
    return names | {""} if names and len(indexes) == 1 and not definition.get("vectorIndexType") else names


def remembered_names(class_name: str, apis: ServerApis) -> Flow[set[str] | None]:
    """Return `multi_vector_names` for searches, which must not take two requests each."""
    if apis.release < _FIRST_WITH_MULTI_VECTORS:
        return None
    known, stamp = apis.multi_vectors.get(class_name), apis.stamp()
    if known and apis.is_current(known[0]):
        return known[1]
    if (names := (yield from multi_vector_names(class_name))) is not None:
        apis.multi_vectors[class_name] = stamp, names
    return names


def with_rows(body: JsonObject, names: Collection[str]) -> JsonObject:
    """Return an object in which the vectors with these names are lists of rows."""
    vectors: dict[str, list[Any]] = body["vectors"]
    flat = [name for name in names if vectors.get(name) and not isinstance(vectors[name][0], list)]
    return {**body, "vectors": vectors | {name: [vectors[name]] for name in flat}}


def fit_vectors(body: JsonObject) -> Flow[JsonObject]:
    """Return an object whose single rows have the form that its class needs. Asks the server only if it has one."""
    if "vectors" in body and SingleRow in map(type, body["vectors"].values()):
        return with_rows(body, (yield from multi_vector_names(body["class"])) or ())
    return body
