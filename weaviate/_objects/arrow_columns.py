"""Converts objects to Arrow tables. The class definition determines the types of the columns."""

import re
from array import array
from collections.abc import Callable, Iterable, Sequence
from datetime import UTC, datetime, timedelta
from functools import partial
from itertools import accumulate
from typing import Any, TypeAlias, cast

from weaviate._core.arguments import PRIMITIVE_TYPES
from weaviate._core.definitions import (
    base_type_of,
    data_type_of,
    is_reference,
    multi_vector_names,
    properties_by_name,
    section,
)
from weaviate._core.imports import optional_package
from weaviate._core.objects import vector_column, vectors_of, with_each_vector
from weaviate.connect.floats import read_all_floats
from weaviate.types import JsonObject, is_list

ArrowTable: TypeAlias = Any  # noqa: UP040 - users' checkers show it
"""A `pyarrow.Table`. The package pyarrow has no type information."""


_TOO_PRECISE = re.compile(r"(\.\d{6})\d+")


class ArrowColumns:
    """The columns of an export: `id`, a column for each property, and `vector` or `vectors.NAME` for each vector.

    The server does not report the number of dimensions, so vector columns are fixed-size lists only if
    `learn_dimensions` has found a vector. If `has_twin` is True, the named vector `default` is also copied to the
    column `vector`.
    """

    def __init__(
        self, properties: Sequence[JsonObject], vectors: Sequence[str], definition: JsonObject | None = None
    ) -> None:
        self.properties = properties
        self.vectors = vectors
        self.has_twin = False
        self._dimensions: dict[str, int] = {}
        self._multi = multi_vector_names(definition)
        self._is_fixed = False

    def learn_dimensions(self, objects: Iterable[JsonObject]) -> None:
        """Take the number of dimensions from the first vector of each name. Only the first call has an effect."""
        if self._is_fixed:
            return
        self._is_fixed = True
        for name in self.vectors:
            vector = next(filter(None, (self.packed_vector(item, name) for item in objects)), None)
            if isinstance(vector, list):
                self._multi.add(name)
                vector = vector[0]
            if vector is not None:
                self._dimensions[name] = len(vector) // 4

    def table(self, objects: Sequence[JsonObject]) -> ArrowTable:
        """Return the objects as a `pyarrow.Table`. Raises `ValueError` with the uuid of an object that doesn't fit."""
        try:
            return self._table(objects)
        except (TypeError, ValueError, OverflowError) as error:
            if len(objects) == 1:
                raise ValueError(f"object {objects[0]['id']} does not fit an Arrow table: {error}") from error
            for item in objects:
                self.table([item])
            raise

    def _table(self, objects: Sequence[JsonObject]) -> ArrowTable:
        pa = optional_package("pyarrow")
        columns = {"id": pa.array([item["id"] for item in objects], pa.string())}
        for definition in self.properties:
            name = definition["name"]
            columns[name] = _array(pa, definition, [section(item, "properties").get(name) for item in objects])
        for name in self.vectors:
            vectors: list[Any] = [self.packed_vector(item, name) for item in objects]
            dimensions = self._dimensions.get(name)
            column = _lists(pa, vectors, dimensions) if name in self._multi else _vectors(pa, vectors, dimensions)
            if vector_column(name) in columns:  # a property has that name
                if any(vector is not None for vector in vectors):
                    raise ValueError("a property called vector would share the vectors' column: pass vectors=False")
                continue
            if self.has_twin:
                columns.setdefault("vector", column)  # a property may have that name
            columns[vector_column(name)] = column
        return pa.table(columns)

    def packed_vector(self, item: JsonObject, name: str) -> bytes | list[bytes] | None:
        """Return an object's vector as the bytes of 32-bit floats, or None if the object lacks the vector.

        A multi-vector is returned as a list of such bytes.
        """
        vector: Any = vectors_of(item).get(name)
        if vector is None or isinstance(vector, bytes) or isinstance(vector[0], bytes):
            return cast("bytes | list[bytes] | None", vector)
        return (
            [array("f", row).tobytes() for row in vector]
            if isinstance(vector[0], list)
            else array("f", vector).tobytes()
        )


def unpacked(objects: Sequence[JsonObject]) -> list[JsonObject]:
    """Return the objects with their vectors converted from bytes to lists of numbers."""
    vectors: list[bytes] = []
    for item in objects:
        with_each_vector(item, partial(_read_vector, vectors.append))
    numbers = read_all_floats(vectors)
    read = partial(_read_vector, lambda _: next(numbers))
    return [with_each_vector(item, read) for item in objects]


def _read_vector(read: Callable[[bytes], Any], vector: Any) -> Any:
    if isinstance(vector, bytes):
        return read(vector)
    return [read(row) for row in vector] if vector and isinstance(vector[0], bytes) else vector


def _vectors(pa: Any, vectors: Sequence[bytes | None], dimensions: int | None) -> Any:
    """Return packed vectors as an Arrow array of lists. The lists have a fixed size unless `dimensions` is None."""
    missing = pa.array([vector is None for vector in vectors], pa.bool_())
    if dimensions is None:
        content, kind = b"".join(vector or b"" for vector in vectors), pa.list_(pa.float32())
        offsets = pa.array([0, *accumulate(len(vector or b"") // 4 for vector in vectors)], pa.int32())
        return pa.ListArray.from_arrays(offsets, _floats(pa, content), kind, mask=missing)
    content = b"".join(vector or bytes(4 * dimensions) for vector in vectors)
    if len(content) != 4 * dimensions * len(vectors):
        raise ValueError(f"some vectors don't have {dimensions} dimensions, as others do: use to_dicts")
    return pa.FixedSizeListArray.from_arrays(_floats(pa, content), dimensions, mask=missing)


def _lists(pa: Any, vectors: Sequence[list[bytes] | None], dimensions: int | None) -> Any:
    """Return packed multi-vectors as an Arrow array in which each value is a list of vectors."""
    rows = _vectors(pa, [row for vector in vectors for row in vector or ()], dimensions)
    offsets = pa.array([0, *accumulate(len(vector or ()) for vector in vectors)], pa.int32())
    return pa.ListArray.from_arrays(offsets, rows, mask=pa.array([vector is None for vector in vectors], pa.bool_()))


def _floats(pa: Any, content: bytes) -> Any:
    return pa.Array.from_buffers(pa.float32(), len(content) // 4, [None, pa.py_buffer(content)])


def _array(pa: Any, definition: JsonObject, values: list[Any]) -> Any:
    """Return the values of a property as an Arrow array. Date strings become timestamps."""
    if is_reference(definition):
        values = [value and [reference["beacon"] for reference in value] for value in values]
    given = _type(pa, definition, pa.string())
    wanted = _type(pa, definition, pa.timestamp("us", "UTC"))
    try:
        return pa.array(values, given).cast(wanted)
    except pa.ArrowInvalid:
        # Arrow can't cast dates with more than 6 decimals, or integers above 2**53 in a number or coordinate. It also
        # fails on the dates of a missing nested object, which it reads as empty strings. Convert these in Python.
        return pa.array([_converted(definition, value) for value in values], wanted)


def _converted(definition: JsonObject, value: Any) -> Any:
    """Convert a value to the Python type and precision that the Arrow type of its property requires."""
    if is_list(value):
        return [_converted(definition, item) for item in value]
    if value is None:
        return None
    kind = base_type_of(definition)
    if kind == "date":
        return _microseconds(value)
    if kind == "number":
        return float(value)
    if kind == "geoCoordinates":
        return {key: float(coordinate) for key, coordinate in value.items()}
    if kind == "object":
        return {name: _converted(field, value.get(name)) for name, field in properties_by_name(definition).items()}
    return value


def _microseconds(date: str) -> int:
    """Return a date as microseconds since 1970.

    `datetime` does not support the year 0. The calendar repeats every 400 years, so the year 400 is used and shifted.
    """
    if date.startswith("0000"):
        return _microseconds(f"0400{date[4:]}") - timedelta(days=146_097) // timedelta(microseconds=1)
    moment = datetime.fromisoformat(_TOO_PRECISE.sub(r"\1", date))
    return (moment - datetime(1970, 1, 1, tzinfo=UTC)) // timedelta(microseconds=1)


def _type(pa: Any, definition: JsonObject, date: Any) -> Any:
    """Return the Arrow type of a property. `date` is the Arrow type to use for dates."""
    name = data_type_of(definition)
    if name not in PRIMITIVE_TYPES:
        return pa.list_(pa.string())  # the beacons of references
    kind = name.removesuffix("[]")
    if kind == "object":
        result = pa.struct([(key, _type(pa, field, date)) for key, field in properties_by_name(definition).items()])
    else:
        result = {
            "boolean": pa.bool_(),
            "date": date,
            "geoCoordinates": pa.struct([("latitude", pa.float64()), ("longitude", pa.float64())]),
            "int": pa.int64(),
            "number": pa.float64(),
            "phoneNumber": pa.struct(
                [
                    *((field, pa.string()) for field in ("input", "defaultCountry")),
                    *((field, pa.string()) for field in ("internationalFormatted", "nationalFormatted")),
                    *((field, pa.int64()) for field in ("countryCode", "national")),
                    ("valid", pa.bool_()),
                ]
            ),
        }.get(kind, pa.string())
    return pa.list_(result) if name.endswith("[]") else result
