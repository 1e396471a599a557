"""Objects as rows of files: `id`, the properties, and `vector` or `vectors.NAME`, as in `data_object.export`."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING, Any, NamedTuple, TypeAlias

from weaviate.class_parts import UNNAMED
from weaviate.files.column_names import NAMED_VECTOR
from weaviate.files.file_survey import ABOUT

if TYPE_CHECKING:
    from collections.abc import Collection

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
    vector: Any = item.get("vector")
    if named := item.get("vectors"):
        vector = {**named, UNNAMED: vector} if vector else named
    return NewObject(item["class"], tenant, item["id"], item.get("properties") or {}, vector)


def row_of(item: NewObject) -> Row:
    """Return an object as a row."""
    row: Row = {"id": item.uuid, **item.properties}
    if isinstance(item.vector, Mapping):
        row.update({NAMED_VECTOR + name if name else VECTOR: vector for name, vector in item.vector.items()})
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


def vector_columns(columns: Collection[str], definition: JsonObject | None) -> str | dict[str, str] | None:
    """Return which of the columns has the vector, or the column of each vector if there are named ones."""
    found = {column.removeprefix(NAMED_VECTOR): column for column in columns if column.startswith(NAMED_VECTOR)}
    properties: list[JsonObject] = (definition or {}).get("properties") or []
    if VECTOR in columns and not any(item["name"] == VECTOR for item in properties):
        found[UNNAMED] = VECTOR
    return VECTOR if list(found) == [UNNAMED] else found or None


def failed_row(item: NewObject, error: str) -> Row:
    """Return a row for an object that was not stored. `weaviate import` takes its class and tenant from it."""
    return {**row_of(item), ABOUT: {"class": item.class_name, "tenant": item.tenant, "error": error}}
