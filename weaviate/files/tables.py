"""The rows of dataframes, of everything that can become an Arrow table, and of Parquet files. Memory is bounded."""

from __future__ import annotations

from base64 import b64encode
from datetime import UTC, datetime
from decimal import Decimal
from itertools import pairwise
from os import fspath
from pathlib import Path
from types import NoneType
from typing import TYPE_CHECKING, Any, cast
from uuid import UUID

import orjson

from weaviate.imports import optional_package
from weaviate.version import install_command

if TYPE_CHECKING:
    from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
    from os import PathLike

    from weaviate.types import JsonObject

ROWS_AT_ONCE = 1000
"""The number of rows that are converted together."""

PART_ROWS = 50
"""The number of rows that an import encodes together."""

PLAIN_TYPES = frozenset({str, int, float, bool, NoneType})
"""Values of these types are sent as they are."""

_BUFFER_BYTES = 2**16
_UUID_BYTES = 16
_BEACON = "weaviate://"


def record_batches(objects: Any) -> Iterable[Any]:
    """Return the record batches of a table, a stream, a dataset, or the path of Parquet files."""
    if hasattr(objects, "__arrow_c_stream__"):
        return cast("Iterable[Any]", _import("pyarrow").RecordBatchReader.from_stream(objects))
    if hasattr(objects, "to_batches"):
        return cast("Iterable[Any]", objects.to_batches(batch_size=ROWS_AT_ONCE, batch_readahead=2))
    return _parquet_batches(open_parquet(objects))


def open_parquet(path: str | PathLike[str]) -> Any:
    """Return the dataset of a Parquet file, or of all files in a folder."""
    name = fspath(path)
    if not (name.endswith(".parquet") or "://" in name or Path(name).is_dir()):
        raise ValueError(
            f"{name!r} is not a .parquet file or a folder of them: "
            "open other files with pyarrow.dataset.dataset(path, format='csv')"
        )
    found = _import("pyarrow.dataset").dataset(name, format="parquet", partitioning="hive")
    if not found.files:
        raise FileNotFoundError(f"the folder {name!r} has no .parquet files")
    return found


def _parquet_batches(dataset: Any) -> Iterator[Any]:
    """Read one file after the other, in small parts. `Dataset.to_batches` would read whole row groups into memory."""
    arrow, parquet, datasets = _import("pyarrow"), _import("pyarrow.parquet"), _import("pyarrow.dataset")
    for fragment in dataset.get_fragments():
        folders: JsonObject = datasets.get_partition_keys(fragment.partition_expression)  # such as year=2026
        with fragment.open() as source:
            file = parquet.ParquetFile(source, buffer_size=_BUFFER_BYTES, pre_buffer=False)
            for batch in file.iter_batches(ROWS_AT_ONCE):
                added = [arrow.repeat(value, batch.num_rows) for value in folders.values()]
                yield arrow.RecordBatch.from_arrays([*batch.columns, *added], [*batch.schema.names, *folders])


class TablePart:
    """A few rows of a table, as columns of Python values."""

    __slots__ = ("columns", "size")

    def __init__(self, columns: dict[str, list[Any]], size: int) -> None:
        self.columns = columns
        self.size = size

    def rows(self) -> Iterator[JsonObject]:
        """Yield each row as a dict."""
        names = list(self.columns)
        for cells in zip(*self.columns.values(), strict=True):
            yield dict(zip(names, cells, strict=True))


def table_parts(batches: Iterable[Any], vectors: Callable[[Collection[str]], Collection[str]]) -> Iterator[TablePart]:
    """Yield the rows of record batches. `vectors` returns which of the columns hold vectors."""
    for batch in batches:
        names: list[str] = batch.schema.names
        _check_names(names)
        vector_columns = vectors(names)
        for start in range(0, batch.num_rows, ROWS_AT_ONCE):
            rows = batch.slice(start, ROWS_AT_ONCE)
            columns = [
                _column_vectors(column) if name in vector_columns else _column_values(column)
                for name, column in zip(names, rows.columns, strict=True)
            ]
            yield from _small_parts(names, columns, rows.num_rows)


def pandas_parts(frame: Any) -> Iterator[TablePart]:
    """Yield the rows of a dataframe of pandas. Its cells can be any Python objects. A named index is a column."""
    index = [name for name in frame.index.names if name is not None]
    names = [*index, *frame.columns]
    _check_names(names)
    for start in range(0, len(frame), ROWS_AT_ONCE):
        rows = frame.iloc[start : start + ROWS_AT_ONCE]
        rows = rows.reset_index(index) if index else rows
        columns = [_pandas_values(rows.iloc[:, number]) for number in range(len(names))]
        yield from _small_parts(names, columns, len(rows))


def _check_names(names: Sequence[str]) -> None:
    if len(set(names)) < len(names):
        twice = next(name for index, name in enumerate(names) if name in names[:index])
        raise ValueError(
            f"two columns of the table are called {twice!r}: rename one, because an object can't have both"
        )


def _small_parts(names: Sequence[str], columns: Sequence[list[Any]], size: int) -> Iterator[TablePart]:
    for start in range(0, size, PART_ROWS):
        cells = [column[start : start + PART_ROWS] for column in columns]
        yield TablePart(dict(zip(names, cells, strict=True)), min(PART_ROWS, size - start))


def _pandas_values(column: Any) -> list[Any]:
    """Return the values of a series of pandas as the server takes them. NaN, NaT and NA are its empty cells."""
    values = [plain_value(value) for value in column.tolist()]
    missing = column.isna()
    return [None if gone else value for value, gone in zip(values, missing, strict=True)] if missing.any() else values


def _column_values(column: Any) -> list[Any]:
    """Return the values of an Arrow array as the server takes them."""
    types = _import("pyarrow.types")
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
    except (ValueError, OverflowError, KeyError):
        values = [_read_value(value) for value in column]
    return [plain_value(value) for value in values]


def _in_microseconds(column: Any) -> Any:
    """Return nanoseconds as microseconds, which `datetime` has, unless that changes them."""
    arrow = _import("pyarrow")
    try:
        return column.cast(arrow.timestamp("us", column.type.tz))
    except arrow.ArrowInvalid:
        return column


def _read_value(value: Any) -> Any:
    """Return the value of an Arrow scalar, or an `_UnreadableValue` if Python has none, as for the year 10000."""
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
        """Raise the reason. `encode_json` calls this and adds the name of the property."""
        raise TypeError(str(self._error))


def _import(name: str) -> Any:
    """Import pyarrow or one of its modules. Raises `ImportError` if it is missing or too old."""
    module, version = optional_package(name, "a table or Parquet file"), optional_package("pyarrow").__version__
    if int(version.partition(".")[0]) < 20:
        needed = f"tables and Parquet files need pyarrow 20 or newer: {install_command('arrow')}"
        raise ImportError(f"{needed}. Version {version} is installed")
    return module


def plain_value(value: Any) -> Any:
    """Convert a cell of a table to a value that the server takes.

    Datetimes without a time zone are UTC, decimals become numbers, bytes become base64, and lists of beacons become
    references. Empty fields of structs are left out, because servers before 1.30 refuse them.
    """
    if type(value) in PLAIN_TYPES:
        return value
    if isinstance(value, datetime):
        return value if value.tzinfo else value.replace(tzinfo=UTC)
    if isinstance(value, Decimal):
        return int(value) if value.as_tuple().exponent == 0 else float(value)
    if isinstance(value, bytes):
        return b64encode(value).decode()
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


def references(items: Any) -> list[JsonObject] | None:
    """Return references if a list holds beacons, and None otherwise. Tables have no better type for them."""
    if items and isinstance(items[0], str) and items[0].startswith(_BEACON):
        return [{"beacon": item} for item in items]
    return None


class ColumnVector:
    """A vector of a table: 32-bit floats, all finite."""

    __slots__ = ("_floats",)

    def __init__(self, floats: memoryview) -> None:
        self._floats = floats

    def packed(self) -> bytes:
        """Return the vector as messages have it."""
        return self._floats.tobytes()

    def json(self) -> bytes:
        """Return the vector as the REST API has it."""
        import numpy as np

        return orjson.dumps(np.frombuffer(self._floats, "<f4"), option=orjson.OPT_SERIALIZE_NUMPY)

    def tolist(self) -> list[float]:
        """Return the numbers."""
        return cast("list[float]", self._floats.tolist())


def _column_vectors(column: Any) -> list[Any]:
    """Return the vectors of an Arrow array. Those that are not finite 32-bit floats are lists or None."""
    import numpy as np

    types = _import("pyarrow.types")
    column = getattr(column, "storage", column)  # of a tensor, or another extension type
    kind = column.type
    is_fixed = types.is_fixed_size_list(kind)
    if not (is_fixed or types.is_list(kind) or types.is_large_list(kind)) or not types.is_floating(kind.value_type):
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
    simple = column.null_count == 0 and bool(finite.all())
    view = floats.data
    return [
        ColumnVector(view[start - first : end - first])
        if start < end and (simple or (column[row].is_valid and finite[start - first : end - first].all()))
        else column[row].as_py()
        for row, (start, end) in enumerate(pairwise(bounds))
    ]
