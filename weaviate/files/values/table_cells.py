"""Converts the cells of dataframes and Arrow tables to values that the server accepts."""

from datetime import UTC, datetime
from decimal import Decimal
from itertools import pairwise
from types import NoneType
from typing import Any, cast
from uuid import UUID

from weaviate._core.arguments import PRIMITIVE_TYPES
from weaviate._core.definitions import data_type_of, properties_by_name
from weaviate._core.imports import optional_package
from weaviate._core.objects import Base64, ColumnVector
from weaviate.files.values.empty_values import MAX_DEPTH
from weaviate.types import JsonObject, is_list_or_tuple, is_object

PLAIN_TYPES = frozenset({str, int, float, bool, NoneType})
"""Values of these types are sent as they are."""

_NEVER_EMPTY = frozenset({str, int, bool, NoneType, list, dict})
_DATABASE_TYPES = (Decimal, bytes, bytearray, memoryview)
_UUID_BYTES = 16
_BEACON = "weaviate://"


def telling_values(column: Any, *, only_first: bool) -> list[Any]:
    """Return as many values of an Arrow array as are needed to infer the data type of its property.

    The first non-null value is enough for floats, for integers up to 2**53, and if `only_first` is set. Otherwise, all
    values are returned.
    """
    types = optional_package("pyarrow.types")
    if len(column) == column.null_count:
        return []
    start = next(number for number, value in enumerate(column) if value.is_valid)
    first = column_values(column[start : start + 1])
    content = getattr(column.type, "value_type", column.type)
    if only_first or types.is_floating(content):
        return first
    if types.is_integer(column.type):
        limits = optional_package("pyarrow.compute").min_max(column).as_py().values()
        if all(abs(limit) <= 2**53 for limit in limits):
            return first
    return column_values(column)


def example_of(kind: Any) -> Any:
    """Return an example value of an Arrow type, to infer the data type of empty lists and null fields.

    Returns None for types such as strings, where only the real values show the data type.
    """
    types = optional_package("pyarrow.types")
    if types.is_struct(kind):
        return {field.name: example_of(field.type) for field in kind}
    if types.is_list(kind) or types.is_large_list(kind) or types.is_fixed_size_list(kind):
        return [example_of(kind.value_type)]
    if types.is_timestamp(kind) or types.is_date(kind):
        return datetime(2000, 1, 1, tzinfo=UTC)
    if types.is_integer(kind) or types.is_floating(kind) or types.is_decimal(kind):
        return 0.0
    return False if types.is_boolean(kind) else None


def fits_property(kind: Any, definition: JsonObject) -> bool:
    """Return True if the Arrow type `kind` matches the type that an export would write for the property."""
    types = optional_package("pyarrow.types")
    data_type = data_type_of(definition)
    kind = kind.value_type if types.is_dictionary(kind) else kind
    example = example_of(kind)
    if types.is_null(kind):
        return True
    if data_type.endswith("[]") or data_type not in PRIMITIVE_TYPES:
        item = data_type[:-2] if data_type in PRIMITIVE_TYPES else "text"
        return isinstance(example, list) and fits_property(kind.value_type, definition | {"dataType": [item]})
    if data_type in {"object", "geoCoordinates", "phoneNumber"}:
        nested = properties_by_name(definition)
        return types.is_struct(kind) and all(
            fits_property(it.type, nested[it.name]) for it in kind if it.name in nested
        )
    if data_type == "int":
        return bool(types.is_integer(kind))
    expected = {"number": float, "boolean": bool, "date": datetime}.get(data_type, NoneType)
    return type(example) is expected


def is_empty_cell(value: Any) -> bool:
    """Return True for the values by which tables show an empty cell: NaN, NaT and NA."""
    if isinstance(value, Decimal):
        return value.is_nan()
    if isinstance(value, (float, datetime)) or getattr(value, "shape", None) == ():
        return bool(value != value)  # noqa: PLR0124 - NaN and NaT are unequal to themselves
    return type(value).__name__ == "NAType"


def empty_cells_in(row: JsonObject) -> list[str]:
    """Return the keys of a row that have NaN, NaT or NA."""
    return [name for name, value in row.items() if value.__class__ not in _NEVER_EMPTY and is_empty_cell(value)]


def pandas_values(column: Any) -> list[Any]:
    """Convert a pandas series to a list of values that the server accepts. NaN, NaT and NA become None."""
    values: list[Any] = column.tolist()
    if not PLAIN_TYPES.issuperset(map(type, values)):
        values = [plain_value(value) for value in values]
    missing = column.isna()
    if not missing.any():
        return values
    return [None if is_missing else value for value, is_missing in zip(values, missing, strict=True)]


def column_values(column: Any) -> list[Any]:
    """Convert an Arrow array to a list of values that the server accepts."""
    types = optional_package("pyarrow.types")
    kind = column.type
    content = kind.value_type if types.is_dictionary(kind) else kind
    is_text = str(content) in {"string", "large_string", "string_view"}
    if is_text or types.is_integer(content) or types.is_floating(content) or types.is_boolean(content):
        return cast("list[Any]", column.to_pylist())
    if types.is_fixed_size_binary(kind) and kind.byte_width == _UUID_BYTES:  # the uuids of Parquet files
        return [value and UUID(bytes=value) for value in column.to_pylist()]
    if types.is_timestamp(kind) and kind.unit == "ns":
        column = _in_microseconds(column)
    try:
        values: list[Any] = column.to_pylist(maps_as_pydicts="strict")
    except ValueError, OverflowError, KeyError:
        values = [_read_value(value) for value in column]
    return [plain_value(value) for value in values]


def _in_microseconds(column: Any) -> Any:
    """Cast nanosecond timestamps to microseconds, the precision of `datetime`, unless the cast would lose digits."""
    arrow = optional_package("pyarrow")
    try:
        return column.cast(arrow.timestamp("us", column.type.tz))
    except arrow.ArrowInvalid:
        return column


def _read_value(value: Any) -> Any:
    """Convert an Arrow scalar to Python. Returns an `_UnreadableValue` if that fails, as for the year 10000."""
    try:
        return value.as_py(maps_as_pydicts="strict")
    except (ValueError, OverflowError, KeyError) as error:
        return _UnreadableValue(error)


class _UnreadableValue:
    """A value that raises when its row is encoded, so that only this row fails."""

    def __init__(self, error: Exception) -> None:
        self._error = error

    def __repr__(self) -> str:
        return f"<{self._error}>"

    def to_dict(self) -> JsonObject:
        """Raise the conversion error as a `TypeError`. `encode_json` calls this method and adds the property name."""
        raise TypeError(str(self._error))


def plain_value(value: Any) -> Any:
    """Convert a cell of a table to a value that the server accepts.

    Naive datetimes are taken as UTC, decimals become numbers, bytes become base64, and lists of beacons become
    cross-references. Null fields of structs are left out, because servers before 1.30 reject them.
    """
    if type(value) in PLAIN_TYPES:
        return value
    if isinstance(value, datetime):
        return value if value.tzinfo else value.replace(tzinfo=UTC)
    if isinstance(value, _DATABASE_TYPES):
        return from_database(value)
    if isinstance(value, dict):
        fields = cast("JsonObject", value).items()
        return {name: plain_value(item) for name, item in fields if item is not None}
    if isinstance(value, list):
        items = cast("list[Any]", value)
        if items and isinstance(items[0], (str, int, float)):
            return references(items) or items
        return [plain_value(item) for item in items]
    kind = getattr(getattr(value, "dtype", None), "kind", None)
    if kind in {"O", "M"}:  # the lists of pandas
        return plain_value(value.astype("datetime64[us]" if kind == "M" else "O").tolist())
    return value


def from_database(value: Any, parents: tuple[int, ...] = ()) -> Any:
    """Convert the types of database drivers: decimals to numbers, and bytes to base64, also inside lists and dicts.

    `parents` are the ids of the enclosing values. A value that contains itself is left for the encoder to reject.
    """
    if isinstance(value, Decimal):
        return int(value) if value.as_tuple().exponent == 0 else float(value)
    if isinstance(value, (bytes, bytearray)) or (isinstance(value, memoryview) and value.format in "Bc"):
        return Base64.of(bytes(cast("bytes", value)))
    given = cast("Any", value)
    if id(given) in parents or len(parents) > MAX_DEPTH:
        return given
    if is_object(given) and not PLAIN_TYPES.issuperset(map(type, given.values())):
        return {name: from_database(item, (*parents, id(given))) for name, item in given.items()}
    if is_list_or_tuple(given):
        is_vector = len(given) > 16 and type(given[0]) is float  # too slow to walk
        if not (is_vector or PLAIN_TYPES.issuperset(map(type, given))):
            return [from_database(item, (*parents, id(given))) for item in given]
    return given


def references(items: Any) -> list[JsonObject] | None:
    """Convert a list of beacon strings to cross-reference dicts. Return None unless the first item is a beacon.

    Only the first item is tested. If it is a beacon, every item becomes `{"beacon": item}`.

    Tables have no better type for cross-references than a list of strings.
    """
    if items and isinstance(items[0], str) and items[0].startswith(_BEACON):
        return [{"beacon": item} for item in items]
    return None


def column_vectors(column: Any) -> list[Any]:
    """Return the vector of each row of an Arrow array.

    Vectors of finite floats become `ColumnVector` views of one float32 buffer. Any other cell is returned as a plain
    Python value, such as a list or None.
    """
    import numpy as np

    types = optional_package("pyarrow.types")
    column = getattr(column, "storage", column)  # of a tensor, or another extension type
    kind = column.type
    is_fixed = types.is_fixed_size_list(kind)
    is_list = is_fixed or types.is_list(kind) or types.is_large_list(kind)
    if not is_list or not types.is_floating(kind.value_type):
        return cast("list[Any]", column.to_pylist())
    if is_fixed:
        bounds = [(column.offset + row) * kind.list_size for row in range(len(column) + 1)]
    else:
        bounds = column.offsets.to_pylist()
    first = bounds[0]
    values = column.values.slice(first, bounds[-1] - first).to_numpy(zero_copy_only=False)  # nulls become NaN
    with np.errstate(over="ignore"):
        floats = np.ascontiguousarray(values, "<f4")
    finite = np.isfinite(floats)
    all_valid = column.null_count == 0 and bool(finite.all())
    view = floats.data
    return [
        ColumnVector(view[start - first : end - first])
        if start < end and (all_valid or (column[row].is_valid and finite[start - first : end - first].all()))
        else column[row].as_py()
        for row, (start, end) in enumerate(pairwise(bounds))
    ]
