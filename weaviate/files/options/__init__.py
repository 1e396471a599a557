"""The arguments of an import or an update. This file has their types, and `import_request` holds and checks them."""

from __future__ import annotations

from collections.abc import AsyncIterable, Callable, Iterable, Iterator, Mapping, Sequence
from os import PathLike
from typing import TYPE_CHECKING, Any, Literal, Protocol, TypeAlias, TypedDict

from weaviate._server.embed import Embed
from weaviate.types import ArrayLike, VectorInput

if TYPE_CHECKING:
    from weaviate.classes.property_paths import Selectable


class ArrowStream(Protocol):
    """A table of pyarrow, polars, DuckDB or any other library that can hand it over to Arrow."""

    def __arrow_c_stream__(self, requested_schema: object = None) -> object: ...


class ArrowDataset(Protocol):
    """The type of a pyarrow dataset as the source of an import. This protocol avoids importing pyarrow."""

    def to_batches(self) -> Iterator[Any]: ...


Objects: TypeAlias = "Iterable[Any] | ArrowStream | ArrowDataset | PathLike[str]"
"""The inputs that `client.batch.import_objects` accepts."""

AsyncObjects: TypeAlias = "Objects | AsyncIterable[Any]"
"""The inputs that the async client accepts: `Objects`, or an async iterable."""

UuidSource: TypeAlias = str | Callable[[Any], Any] | None
"""The source of an object's uuid: the name of a key, or a function that is called with the object.

A function gets the whole row, whatever `columns` says. In a CSV or Excel file, `null` is already applied to it.
"content" uses only the properties that are stored.
"""

Vectors: TypeAlias = Sequence[VectorInput | None] | ArrayLike
"""One vector for each row: a list of vectors, or a matrix such as a numpy array."""

VectorSource: TypeAlias = UuidSource | Vectors | Embed | Mapping[str, str | Vectors | Embed]
"""The source of an object's vector: a key, a function of the object, `Vectors` or `Embed`. A dict names several."""

IfExists: TypeAlias = Literal["replace", "skip"]
"""Replace or skip a row whose uuid already exists."""


class FileOptions(TypedDict, total=False):
    """Options that say how to read a file or another source. Most are detected from the content by default."""

    encoding: str | None
    """The encoding of a text without a byte-order mark, such as "cp1252". Default: UTF-8."""

    separator: str | None
    """The character between the cells of a CSV file. By default, comma, semicolon, tab or "|" is detected."""

    decimal: str | None
    """The decimal mark of numbers that are written as strings: "." or ",". By default, it is detected per column.

    Inside lists and nested objects, the default is a point.
    """

    null: str | None
    """A string that means null, such as "NULL". In columns that are not text, the common ones are recognized."""

    skip_lines: int | None
    """The number of lines before the header of a CSV or Excel file."""

    skip_footer: int | None
    """The number of rows with values below the table of a CSV or Excel file, such as a total and notes."""

    columns: Sequence[str | Selectable[Any]] | None
    """The columns to store as properties, or paths of nested values such as "payload.city". Default: all columns.

    A property such as `Article.word_count` means the column with its name in Python or on the server.

    For a CSV or Excel file without a header, these are the names of all its columns.

    A key column is stored only if it is listed. A class that is created from the definition of an export still gets all
    of its properties.
    """

    rename: Mapping[str, str | None] | None
    """The properties for columns or nested values, such as {"Show Number": "number"}. None drops the value.

    For typed objects and pydantic models, a key is the Python name or the server's name of a property. A dotted path
    takes only the server's names.
    """

    detect_types: bool | None
    """For CSV columns without a property. Default: the numbers, booleans and dates that all cells prove.

    True also finds integers and lists, and asks where cells are unclear. False keeps texts.
    """

    date_order: Literal["dmy", "mdy"] | None
    """The order of day and month in dates such as 03/04/2024. Default: the order that a CSV or Excel column shows."""

    date_format: str | None
    """A format of `strptime` for dates that have no usual form, such as "%d/%m/%y". `%y` is from 1969 to 2068."""

    list_separator: str | None
    """The text between the items of a list in a CSV or Excel cell, or "" for one item. Default: "|", or JSON."""

    quoting: bool | None
    """True if quotes enclose cells in a CSV file, and False if they are ordinary characters."""

    sheet: str | int | None
    """The sheet of an Excel file: its name, or its number counted from 1. Default: the only one with values."""

    rows_key: str | None
    """The path to the rows in a JSON file, such as "data" or "data.Get.Article". "." means the top level."""

    schema: str | PathLike[str] | None
    """A JSON file with the definition to create a missing class from. Default: the schema of an export."""


# For signatures, because ty accepts any keyword for an open TypedDict. Programs may extend the open one.
if TYPE_CHECKING:

    class ClosedFileOptions(FileOptions, closed=True):
        """`FileOptions` and no others."""

else:
    ClosedFileOptions = FileOptions
