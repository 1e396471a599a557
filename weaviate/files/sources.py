"""The base of import sources, which yield rows with their own types and their place."""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Callable, Mapping, Sized
from dataclasses import dataclass
from itertools import chain
from typing import TYPE_CHECKING, Any, Literal, Protocol, TypeAlias, TypedDict

from weaviate._core.definitions import ABOUT
from weaviate.types import is_list_or_tuple, is_object

if TYPE_CHECKING:
    from collections.abc import AsyncIterable, Collection, Iterable, Iterator, Sequence
    from os import PathLike

    from weaviate.batch.results import SkippedRow
    from weaviate.files.column_survey import ColumnSurvey
    from weaviate.files.import_report import Note, UuidCounter
    from weaviate.types import JsonObject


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

UuidSource: TypeAlias = str | Callable[[Any], Any] | None
"""Where the uuid of an object comes from: a key, or a function of the object."""

VectorSource: TypeAlias = UuidSource | Mapping[str, str]
"""Where the vector of an object comes from: a key, the key of each named vector, or a function of the object."""

IfExists: TypeAlias = Literal["replace", "skip"]
"""Replace or skip a row whose uuid already exists."""

Columns: TypeAlias = "Callable[[str], ColumnSurvey]"
"""Returns the survey of a column by its name."""


class FileOptions(TypedDict, total=False):
    """Options for a file whose content does not tell how to read it."""

    encoding: str | None
    """The encoding of a text without a byte-order mark, such as "cp1252". Default: UTF-8."""

    separator: str | None
    """The character between the cells of a CSV file. Default: comma, semicolon, tab or "|", as the lines show."""

    decimal: str | None
    """The decimal mark of a CSV file: "." or ",". Default: as each column shows."""

    null: str | None
    """A string that stands for no value, such as "NULL". Columns of other types than text know the common ones."""

    skip_lines: int | None
    """The number of lines before the header of a CSV or Excel file."""

    columns: Sequence[str] | None
    """The columns to store as properties, or paths of nested values such as "payload.city". Default: all columns.

    For a CSV or Excel file without a header, these are the names of all its columns.
    """

    rename: Mapping[str, str | None] | None
    """The properties for columns or nested values, such as {"Show Number": "number"}. None drops the value."""

    detect_types: bool
    """Find the data types of the columns of a CSV file that are no properties yet. By default they are texts."""

    date_order: Literal["dmy", "mdy"] | None
    """The order of day and month in dates such as 03/04/2024. Without it they are no dates."""

    quoting: bool | None
    """False if quotes in a CSV file are characters like others, True if they enclose cells."""

    sheet: str | int | None
    """The name of a sheet of an Excel file, or its number from 1. Default: the first."""

    rows_key: str | None
    """The key under which a JSON file has its rows, such as "data" or "data.Get.Article". "." for none."""

    schema: str | PathLike[str] | None
    """A JSON file with the definition for a class that is missing. Default: the one that came with an export."""


ASSIGNED_ID = "assignedId"
"""The field of `_additional` with the uuid of a failed row whose `id` is not unique."""

SURVEYED_ROWS = 1000
"""The number of rows that a survey looks at together, and all that it sees of a source that is read once."""

PART_BYTES = 2**22
"""About the most bytes of the rows that are read together, or that wait for later ones."""

ROW_ERRORS = (TypeError, ValueError, LookupError, AttributeError, OverflowError, RecursionError)
"""Errors that fail one row and not the import."""

_SPARSE = 4


@dataclass(slots=True)
class Part:
    """A few rows of a source. A row is a dict, or the exception that says why it is none.

    `lines`: the line of each row of a file. `items`: the user's objects, if they are not the rows.
    `shard`: the class and tenant of rows from a list of failed objects.
    `types`: the Python types in each column of a table.
    `computed`: the uuid and the vector of each row, if the user's functions were called already.
    `size`: about the bytes of the rows, if they were counted already.
    `originals`: the rows as the source has them, if `RowEdits` has edited `rows`.
    """

    rows: list[Any]
    lines: Sequence[int] = ()
    items: Sequence[Any] = ()
    skipped: Sequence[SkippedRow] = ()
    shard: tuple[str, str | None] | None = None
    types: Mapping[str, Collection[Any]] | None = None
    computed: Sequence[tuple[Any, Any]] = ()
    size: int | None = None
    originals: Sequence[Any] = ()

    def original_row(self, position: int) -> Any:
        """Return a row as the source has it, before any nested value was moved."""
        return (self.originals or self.rows)[position]


class Source(ABC):
    """A file, a table or an iterable."""

    is_file = False
    """True for files. Names and values that a program hands over are taken more literally."""

    is_stream = False
    """True if a survey sees nothing, because rows can be read only once."""

    is_cut = False
    """True if the types of columns come from the first rows, so later ones may not fit."""

    has_cells = False
    """True if all values are strings, which get their types from the columns."""

    is_sheet = False
    """True for Excel, whose numbers, dates and booleans are `TypedCell`s."""

    had_nulls = False
    """True for the sources whose None was part of the content in version 0.1.0: dicts and polars."""

    is_like_export = False
    """True for Excel, and CSV with commas and CRLF, as `weaviate export` writes it. Dumps of databases have LF."""

    has_failed_rows = False
    """True for a file that `weaviate import --failed` wrote."""

    reads_rows_key = False
    """True for JSON files, the only source to which the option `rows_key` applies."""

    edit_rows: Callable[[list[Any]], list[Any]] = list
    """Applies `RowEdits` to the rows that are surveyed. Only sources that are surveyed row by row call it."""

    separator = ""
    names: Sequence[str] = ()
    """The columns, if all rows have the same."""

    index: Collection[str] = ()
    """The columns that are the named index of a dataframe."""

    count: int | None = None
    notes: Sequence[Note] = ()
    classes: Sequence[JsonObject] = ()
    """The definitions that an export brought along: its class, then those that it refers to."""

    counter: UuidCounter | None = None
    """Counts uuids together with other imports of the same data."""

    share_inferred: Callable[[set[str]], set[str]] | None = None
    """Takes the properties whose types this import infers, and returns them with those of these other imports."""

    def first_row(self) -> JsonObject:
        """Return the first row, if that is possible without using it up."""
        return {}

    def older_cells(self, row: JsonObject) -> dict[str, str]:
        """Return the cells of a row that released versions read in another way, as they read them."""
        del row
        return {}

    @abstractmethod
    def survey(self, columns: Columns) -> None:
        """Show the values of each column to its survey, before the first row is stored."""

    @abstractmethod
    def parts(self, size: int, vectors: Collection[str]) -> Iterator[Part]:
        """Yield all rows, at most `size` together. `vectors`: the columns that hold vectors."""


def survey_rows(rows: Sequence[Any], columns: Columns) -> bool:
    """Show rows whose keys may differ to the surveys of their columns. Return False if these needed none."""
    dicts: list[JsonObject] = [row for row in rows if row.__class__ is dict]
    keys: Iterable[object] = dict.fromkeys(chain.from_iterable(dicts))
    found: dict[str, list[Any]] = {name: [] for name in keys if isinstance(name, str) and columns(name).is_open}
    if len(found) * len(dicts) > _SPARSE * sum(map(len, dicts)):  # most rows lack most keys
        for name, value in chain.from_iterable(map(dict[str, Any].items, dicts)):
            found.get(name, []).append(value)
    for name, values in found.items():
        columns(name).add(values or [row.get(name) for row in dicts])
    return bool(found)


def size_of(value: Any) -> int:
    """Return about the bytes of the strings, lists and arrays in a value."""
    try:
        return _size_of(value)
    except RecursionError:  # its row fails later
        return 0


def _size_of(value: Any) -> int:
    if isinstance(value, (str, bytes)):
        return len(value)
    if is_list_or_tuple(value):
        return 8 * len(value) if value and type(value[0]) is type(value[-1]) is float else sum(map(_size_of, value))
    if is_object(value):
        return sum(map(_size_of, value.values()))
    size = getattr(value, "nbytes", 8)
    return size if type(size) is int else 8


def with_additional(row: JsonObject) -> JsonObject:
    """Return a row with the uuid and the vectors of its `_additional` as columns, such as `_additional.id`."""
    about = row[ABOUT]
    if not is_object(about):
        return row
    found = {name: about[name] for name in ("id", "vector", ASSIGNED_ID) if _is_filled(about.get(name))}
    if is_object(vectors := about.get("vectors")):
        found |= {f"vectors.{name}": vector for name, vector in vectors.items()}
    return row | {f"{ABOUT}.{name}": value for name, value in found.items()}


def _is_filled(value: object) -> bool:
    return len(value) > 0 if isinstance(value, Sized) else value is not None  # an array is neither true nor false
