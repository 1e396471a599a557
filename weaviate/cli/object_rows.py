"""Objects as rows of files: `id`, the properties, and `vector` or `vectors.NAME`, as in `data_object.export`."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING, Any, NamedTuple, TypeAlias

from weaviate._core.definitions import ABOUT, NAMED_VECTOR, UNNAMED
from weaviate._core.objects import vector_column, vectors_of

if TYPE_CHECKING:
    from weaviate.types import JsonObject, VectorInput

Row: TypeAlias = dict[str, Any]

VECTOR = "vector"


class NewObject(NamedTuple):
    """An object to write. References are lists such as `[{"beacon": "weaviate://localhost/Author/<uuid>"}]`."""

    class_name: str
    tenant: str | None
    uuid: str
    properties: JsonObject
    vector: VectorInput | None


def new_object(item: JsonObject, tenant: str | None) -> NewObject:
    """Return an object of the REST API as a new object. Lists of objects don't name the tenant."""
    vectors = vectors_of(item)
    vector: Any = vectors.get(UNNAMED) if vectors.keys() <= {UNNAMED} else vectors
    return NewObject(item["class"], tenant, item["id"], item.get("properties") or {}, vector)


def row_of(item: NewObject) -> Row:
    """Return an object as a row."""
    row: Row = {"id": item.uuid, **item.properties}
    if isinstance(item.vector, Mapping):
        row.update({vector_column(name): vector for name, vector in item.vector.items()})
    elif item.vector is not None:
        row[VECTOR] = item.vector
    return row


def columns_of(definition: JsonObject, *, vectors: bool) -> list[str]:
    """Return the columns of the objects of a class."""
    properties: list[JsonObject] = definition.get("properties") or []
    columns = ["id", *(item["name"] for item in properties)]
    if vectors and definition.get("vectorIndexType"):
        columns.append(VECTOR)
    if vectors:
        columns += [NAMED_VECTOR + name for name in definition.get("vectorConfig") or ()]
    return columns


def failed_row(item: NewObject, error: str) -> Row:
    """Return a row for an object that was not stored. `weaviate import` takes its class and tenant from it."""
    return {**row_of(item), ABOUT: {"class": item.class_name, "tenant": item.tenant, "error": error}}
