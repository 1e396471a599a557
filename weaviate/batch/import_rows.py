"""Read the rows of an import, and the properties, the uuid and the vector of each row."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from dataclasses import asdict, is_dataclass
from datetime import datetime
from importlib.util import find_spec
from itertools import chain, repeat
from types import NoneType
from typing import TYPE_CHECKING, Any, Protocol, TypeAlias, cast
from uuid import UUID

from weaviate.arguments import get_valid_uuid
from weaviate.data.objects import class_and_properties, typed_object
from weaviate.files.column_names import KEPT_ID, NAMED_VECTOR, UUID_COLUMN
from weaviate.files.identity import CONTENT, content_uuid, is_uuid, random_uuid, random_uuids
from weaviate.files.import_file import BadRow, FileRow, ImportFile
from weaviate.files.tables import (
    PLAIN_TYPES,
    ColumnVector,
    TablePart,
    pandas_parts,
    plain_value,
    record_batches,
    references,
    table_parts,
)
from weaviate.types import is_object
from weaviate.util import generate_uuid5

if TYPE_CHECKING:
    from collections.abc import AsyncIterable, Collection, Iterable, Iterator
    from os import PathLike

    from weaviate.types import JsonObject, VectorInput


class ArrowStream(Protocol):
    """A table of pyarrow, polars, DuckDB or any other library that can hand it over to Arrow."""

    def __arrow_c_stream__(self, requested_schema: object = None) -> object: ...


class ArrowDataset(Protocol):
    """A dataset of pyarrow."""

    def to_batches(self) -> Iterator[Any]: ...


Objects: TypeAlias = "Iterable[Any] | ArrowStream | ArrowDataset | PathLike[str]"
"""What `client.batch.import_objects` takes."""

AsyncObjects: TypeAlias = "Objects | AsyncIterable[Any]"
"""`Objects` for asyncio."""

Source: TypeAlias = str | Callable[[Any], Any] | None
"""Where the uuid of an object comes from: a key, or a function of the object."""

VectorSource: TypeAlias = Source | Mapping[str, str]
"""Where the vector of an object comes from: a key, the key of each named vector, or a function of the object."""

_ONLY_POLARS = re.compile("Object|Int128")


def read_rows(objects: Any, class_name: str, uuid: Source, vector: VectorSource) -> Iterable[Any]:
    """Return the objects to import. Dataframes and tables become `TablePart`s."""
    for name, source in dict[str, object](uuid=uuid, vector=vector).items():
        if not (source is None or callable(source) or isinstance(source, (str, Mapping))):
            raise TypeError(
                f"{name} must be the name of a key or column, or a function that takes an object, "
                f"{type(source).__name__} was given: put each {name} into its object"
            )
    if isinstance(objects, ImportFile):
        return objects
    if hasattr(objects, "iter_rows") and not _fits_arrow(objects):
        return _polars_rows(objects)
    if hasattr(objects, "itertuples") and hasattr(objects, "columns"):
        parts = pandas_parts(objects)
    elif hasattr(objects, "__arrow_c_stream__") or hasattr(objects, "to_batches"):
        parts = table_parts(record_batches(objects), lambda columns: _vector_columns(columns, uuid, vector))
    elif isinstance(objects, Mapping):
        raise TypeError("objects must be a list or another iterable of objects, one dict was given: use [object]")
    else:
        return cast("Iterable[Any]", objects)
    needs_rows = callable(uuid) or callable(vector)
    if needs_rows:
        return chain.from_iterable(part.rows() for part in parts)
    return _with_uuids(parts, class_name) if uuid is None else parts


def _with_uuids(parts: Iterable[TablePart], class_name: str) -> Iterator[TablePart]:
    """Derive uuids from a column `id` whose first value is none, and keep it as the property `sourceId`."""
    first: Any = None
    for part in parts:
        values = part.columns.get(UUID_COLUMN)
        if values and first is None:
            first = next((value for value in values if value is not None), None)
        if values and first is not None and not is_uuid(first):
            if KEPT_ID in part.columns:
                raise ValueError(f"{UUID_COLUMN} has no uuids, and {KEPT_ID}, which would keep its values, exists")
            part.columns[KEPT_ID] = values
            part.columns[UUID_COLUMN] = [
                None if value is None else generate_uuid5(value, class_name) for value in values
            ]
        yield part


def _fits_arrow(frame: Any) -> bool:
    """Return True if pyarrow can read a dataframe of polars. Polars before 1.3 can't pass it on."""
    has_arrow = find_spec("pyarrow") and find_spec("numpy") and hasattr(frame, "__arrow_c_stream__")
    return bool(has_arrow) and not _ONLY_POLARS.search(str(frame.dtypes))


def _polars_rows(frame: Any) -> Iterator[JsonObject]:
    for row in frame.iter_rows(named=True):
        yield {name: plain_value(cell) for name, cell in row.items()}


def _is_missing(value: Any) -> bool:
    """Return True for None, NaN, NaT and NA, which are the empty cells of pandas."""
    if value is None or type(value).__name__ == "NAType":
        return True
    different = value != value  # noqa: PLR0124 - NaN and NaT don't equal themselves
    return different is True or (type(different).__name__ == "bool" and bool(different))


def read_object(
    item: Any, class_name: str, tenant: str | None, uuid: Source, vector: VectorSource
) -> tuple[JsonObject, str, VectorInput | None]:
    """Return the properties, the uuid and the vector of an object. Empty properties are left out."""
    if type(item) is FileRow:
        return item.properties, item.uuid, item.vector
    if type(item) is BadRow:
        raise ValueError(f"line {item.line}: {item.reason}")
    properties = _properties(item, class_name, tenant)
    found = _take_vector(item, properties, uuid, vector)
    given = None if uuid == CONTENT else _take_uuid(item, properties, uuid)
    properties = {name: value for name, value in properties.items() if value is not None}
    if uuid == CONTENT:
        return properties, content_uuid(properties, class_name, tenant), found
    return properties, random_uuid() if given is None else get_valid_uuid(given), found


def read_part(
    part: TablePart, class_name: str, tenant: str | None, uuid: Source, vector: VectorSource
) -> Iterable[tuple[JsonObject, str, VectorInput | None]]:
    """Return what `read_object` does for each row of a table. Reading whole columns takes less time.

    `uuid` and `vector` must not be functions, which need whole rows.
    """
    columns = dict(part.columns)
    source: Any = _vector_source(columns, uuid, vector)
    keys: Mapping[str, str] = {"": source} if isinstance(source, str) else source or {}
    vectors = {name: columns.pop(key) for name, key in keys.items()}
    given = None if uuid == CONTENT else columns.pop("id", None) if uuid is None else columns.pop(cast("str", uuid))
    cells = zip(*columns.values(), strict=True) if columns else repeat((), part.size)
    rows = [_without_nulls(dict(zip(columns, row, strict=True)), row) for row in cells]
    if uuid == CONTENT:
        uuids = [content_uuid(row, class_name, tenant) for row in rows]
    elif given is None:
        uuids = random_uuids(part.size)
    else:
        uuids = [random_uuid() if value is None else get_valid_uuid(value) for value in given]
    found = vectors.get("") if len(vectors) == 1 else None
    if found is None:
        by_row = zip(*vectors.values(), strict=True) if vectors else repeat((), part.size)
        found = [_joined(dict(zip(vectors, row, strict=True))) for row in by_row]
    return zip(rows, uuids, found, strict=True)


def _without_nulls(properties: JsonObject, cells: Collection[Any]) -> JsonObject:
    return {name: cell for name, cell in properties.items() if cell is not None} if None in cells else properties


def readable(item: Any) -> Any:
    """Return an object as users know it, for the list of failed objects."""
    if isinstance(item, (BadRow, FileRow)):
        return item.content if isinstance(item, BadRow) else item.properties
    if not is_object(item):
        return item
    return {name: cell.tolist() if isinstance(cell, ColumnVector) else cell for name, cell in item.items()}


def _properties(item: Any, class_name: str, tenant: str | None) -> JsonObject:
    """Return the properties of an object as a new dict."""
    if type(item) is dict or isinstance(item, Mapping):
        return _from_mapping(cast("Mapping[str, Any]", item))
    if typed_object(item):
        return dict(cast("JsonObject", class_and_properties(item, class_name, tenant)[1]))
    if is_dataclass(item) and not isinstance(item, type):
        return asdict(item)
    if hasattr(item, "__attrs_attrs__"):
        import attrs

        return attrs.asdict(item)
    convert = getattr(item, "to_dict", None)
    if callable(convert):  # a row of a pandas dataframe
        cells = cast("JsonObject", convert()).items()
        return {name: None if _is_missing(cell) else plain_value(cell) for name, cell in cells}
    raise TypeError(f"expected a dict, a dataclass or an attrs object, {type(item).__name__} was given")


def _from_mapping(item: Mapping[str, Any]) -> JsonObject:
    """Return a copy of a dict. It may be a row of a dataframe, with datetimes of pandas and lists of beacons."""
    properties = dict(item)
    for name, value in item.items():
        if type(value) in PLAIN_TYPES:
            continue
        if isinstance(value, datetime) and type(value) is not datetime:
            properties[name] = None if _is_missing(value) else plain_value(value)
        elif type(value) is list and (found := references(value)):
            properties[name] = found
    return properties


def _take_uuid(item: Any, properties: JsonObject, source: Source) -> Any:
    """Return the uuid of an object, or None. A key that holds it is removed from the properties."""
    if source is not None:
        return _take("uuid", source, item, properties)
    value = properties.pop("id", None)
    if isinstance(value, (str, UUID, NoneType)):
        return value
    raise ValueError(
        f"the key 'id' holds the uuid, but {value!r} is not one. Rename it: the server has no property 'id'"
    )


def _take_vector(item: Any, properties: JsonObject, uuid: Source, source: VectorSource) -> VectorInput | None:
    """Return the vector of an object or its named vectors, or None. Keys that hold them are removed."""
    source = _vector_source(properties, uuid, source)
    if source is None:
        return None
    if isinstance(source, str) or callable(source):
        return cast("VectorInput | None", _take("vector", source, item, properties))
    return _joined({name: _take("vector", key, item, properties) for name, key in source.items()})


def _joined(vectors: dict[str, Any]) -> VectorInput | None:
    """Return the vectors of an object as `batch.add_data_object` takes them. Those that are None are left out."""
    vectors = {name: vector for name, vector in vectors.items() if vector is not None}
    return vectors[""] if vectors.keys() == {""} else vectors or None


def _take(argument: str, source: str | Callable[[Any], Any], item: Any, properties: JsonObject) -> Any:
    if not isinstance(source, str):
        return source(item)
    if source not in properties:
        raise ValueError(f"{argument}={source!r} is not a key of the object, which has {', '.join(properties)}")
    return properties.pop(source)


def _vector_source(names: Collection[str], uuid: Source, vector: VectorSource) -> VectorSource:
    """Return where the vectors of an object with these keys are, or those of a table with these columns.

    The server has no property `id`, so objects with this key have the keys that `data_object.export` writes.
    """
    if vector is not None or uuid is not None or "id" not in names:
        return vector
    vectors = {name.removeprefix(NAMED_VECTOR): name for name in names if name.startswith(NAMED_VECTOR)}
    if "vector" in names:
        vectors[""] = "vector"
    return vectors or None


def _vector_columns(columns: Collection[str], uuid: Source, vector: VectorSource) -> Collection[str]:
    """Return the columns of a table that hold vectors."""
    source = _vector_source(columns, uuid, vector)
    if source is None or callable(source):
        return ()
    return {source} if isinstance(source, str) else set(source.values())
