"""Yields the records of a file: dicts of texts from tables of cells, dicts of values from JSON and Parquet."""

from __future__ import annotations

from abc import ABC, abstractmethod
from functools import cached_property
from itertools import chain
from pathlib import Path
from typing import TYPE_CHECKING, TypeAlias, TypedDict

from weaviate.files.delimited_text import delimited_rows, find_layout
from weaviate.files.input_bytes import STANDARD_INPUT, InputFile, InputText, StandardInput
from weaviate.files.json_records import json_records
from weaviate.files.notes import FileError, Note, RecordError
from weaviate.files.spreadsheet import find_sheet_header, sheet_names, sheet_rows
from weaviate.files.tables import open_parquet, record_batches, table_parts

if TYPE_CHECKING:
    from collections.abc import Callable, Collection, Iterator, Mapping, Sequence

    from weaviate.files.delimited_text import Layout
    from weaviate.files.table_header import Header
    from weaviate.files.tables import TablePart
    from weaviate.types import JsonObject

Record: TypeAlias = "tuple[int, JsonObject | RecordError]"
"""The number of a line, and its values by the names of the columns."""

_ENDINGS = {
    **dict.fromkeys([".csv", ".tsv", ".tab"], "csv"),
    **dict.fromkeys([".json", ".jsonl", ".ndjson"], "json"),
    **dict.fromkeys([".xlsx", ".xlsm"], "excel"),
    ".parquet": "parquet",
    ".txt": "text",
}
_READABLE = ".csv, .tsv, .txt, .json, .jsonl, .xlsx or .parquet, and texts also in .gz"


def file_kind(path: str) -> str:
    """Return "csv", "json", "excel" or "parquet" by the ending of a file, or "text" if only its content tells."""
    if path == STANDARD_INPUT:
        return "text"
    if "://" in path or Path(path).is_dir():
        return "parquet"
    kind = _ENDINGS.get(Path(path.lower().removesuffix(".gz")).suffix)
    if kind is None:
        raise FileError(f"{path} must end in {_READABLE}")
    if not Path(path).exists():
        raise FileNotFoundError(f"the file {path} does not exist")
    return kind


class FileOptions(TypedDict, total=False):
    """Options for a file whose content does not tell how to read it."""

    encoding: str | None
    """The encoding of a text without a byte-order mark, such as "cp1252". Default: UTF-8."""

    separator: str | None
    """What is between the cells of a CSV file. Default: comma, semicolon, tab or |, as the lines show."""

    decimal: str | None
    """The decimal mark of a CSV file: "." or ",". Default: as the columns show."""

    null: str | None
    """A text that stands for no value, such as "NULL". Columns that are no texts know the common ones."""

    skip_lines: int | None
    """The number of lines before the names of the columns."""

    columns: Sequence[str] | None
    """The names of the columns, if the file has no line with them."""

    rename: Mapping[str, str] | None
    """The properties for columns, such as {"Show Number": "number"}."""

    detect_types: bool
    """Find the data types of the columns of a CSV file that are no properties yet. By default they are texts."""


class Records(ABC):
    """A file that can be read twice."""

    has_cells = False
    """True if all values are texts, which get their types from the columns."""

    knows_types = False
    """True if the texts come from a file with types."""

    notes: Sequence[Note] = ()
    """What the user must know about the form of the file."""

    is_excel = False
    """True for the separators of countries with decimal commas."""

    @abstractmethod
    def read(self, *, in_advance: bool) -> Iterator[Record]:
        """Yield all records, or those for the survey."""


class CellRecords(Records):
    """A table of texts below a header. Rows without a value are skipped."""

    has_cells = True

    def __init__(self, names: list[str], null: str | None) -> None:
        self.names: list[str] = names
        self._null = null

    @abstractmethod
    def rows(self, *, in_advance: bool) -> Iterator[tuple[int, list[str] | RecordError]]:
        """Yield the cells below the header."""

    def read(self, *, in_advance: bool) -> Iterator[Record]:
        names, width = self.names, len(self.names)
        for line, cells in self.rows(in_advance=in_advance):
            if isinstance(cells, RecordError):
                yield line, cells
                continue
            if self._null and self._null in cells:
                cells[:] = ["" if cell == self._null else cell for cell in cells]
            if len(cells) > width and not any(map(str.strip, cells[width:])):
                del cells[width:]
            if len(cells) == width:
                if cells[0].strip() or any(map(str.strip, cells)):
                    yield line, dict(zip(names, cells, strict=True))
            elif any(map(str.strip, cells)):
                yield line, RecordError(f"{len(cells)} cells in a file with {width} columns", cells)


class DelimitedRecords(CellRecords):
    """A CSV file."""

    def __init__(self, open_text: Callable[[bool], InputText], layout: Layout, null: str | None) -> None:
        super().__init__(layout.header.names, null)
        self._open_text = open_text
        self._layout = layout
        self.is_excel = layout.separator == ";"

    def rows(self, *, in_advance: bool) -> Iterator[tuple[int, list[str] | RecordError]]:
        with self._open_text(in_advance) as text:
            yield from delimited_rows(text, self._layout)


class SheetRecords(CellRecords):
    """The first sheet of an Excel file."""

    knows_types = True

    def __init__(self, path: str, header: Header, null: str | None) -> None:
        super().__init__(header.names, null)
        self._path = path
        self._header = header
        if len(sheets := sheet_names(path)) > 1:
            self.notes = [Note(f"the file has {len(sheets)} sheets, and only the first is read: {sheets[0]}")]

    def rows(self, *, in_advance: bool) -> Iterator[tuple[int, list[str] | RecordError]]:
        del in_advance
        width = len(self.names)
        for line, cells in sheet_rows(self._path):
            if line > self._header.line:
                yield line, cells + [""] * (width - len(cells))


class JsonRecords(Records):
    """JSON lines, or a list of objects."""

    def __init__(self, source: InputFile, open_text: Callable[[bool], InputText]) -> None:
        self._source = source
        self._open_text = open_text

    def read(self, *, in_advance: bool) -> Iterator[Record]:
        with self._open_text(in_advance) as text:
            yield from json_records(text, is_cut=in_advance and self._source.is_cut)


class ParquetRecords(Records):
    """A Parquet file, or all files in a folder. The rows are numbered from 1."""

    def __init__(self, path: str) -> None:
        self._path = path
        self.dataset = open_parquet(path)
        self.vectors: Collection[str] = ()
        """The columns that hold vectors."""

    @cached_property
    def names(self) -> list[str]:
        schemas = [self.dataset.schema, *(part.physical_schema for part in self.dataset.get_fragments())]
        return list(dict.fromkeys(chain.from_iterable(schema.names for schema in schemas)))

    def parts(self) -> Iterator[TablePart]:
        """Yield the rows as columns."""
        return table_parts(record_batches(self._path), lambda _: self.vectors)

    def read(self, *, in_advance: bool) -> Iterator[Record]:
        del in_advance
        return enumerate(chain.from_iterable(part.rows() for part in self.parts()), 1)


def open_records(path: str, options: FileOptions) -> Records:
    """Find out how a file is read."""
    kind = file_kind(path)
    renamed, skip_lines, columns = options.get("rename") or {}, options.get("skip_lines"), options.get("columns")
    if kind == "parquet":
        return ParquetRecords(path)
    if kind == "excel":
        return SheetRecords(path, find_sheet_header(path, skip_lines, renamed, columns), options.get("null"))
    source = StandardInput() if path == STANDARD_INPUT else InputFile(path)

    def open_text(in_advance: bool) -> InputText:
        file = source.survey() if in_advance else source.open()
        return InputText(file, options.get("encoding"), is_strict=in_advance)

    with open_text(True) as text:
        is_json = kind == "json" or (kind == "text" and _is_json(text))
    if is_json:
        return JsonRecords(source, open_text)
    with open_text(True) as text:
        layout = find_layout(text, options.get("separator"), skip_lines, renamed, columns)
    return DelimitedRecords(open_text, layout, options.get("null"))


def _is_json(text: InputText) -> bool:
    start = next((line for line in text if line.strip()), "{")
    return start.lstrip().startswith(("{", "["))
