"""Reads a sheet of an Excel file (.xlsx)."""

import datetime
import re
import zlib
from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import closing, suppress
from itertools import islice
from pathlib import Path
from typing import IO, Any, NamedTuple
from zipfile import BadZipFile, ZipFile

from weaviate._core.imports import optional_package
from weaviate.files.import_report import FileError, Note
from weaviate.files.options import FileOptions
from weaviate.files.rows import Header, Line
from weaviate.files.sources.table_layout import TITLE_ROWS, count_known, find_header, selects_from, without_group_labels
from weaviate.files.values.cell_formats import ShownCell, TypedCell, shown_cell
from weaviate.files.values.column_names import listed_names, spelling_key

LARGEST_SHEET = 2**32
"""The maximum size of an uncompressed sheet, in bytes."""

LARGEST_PART = 2**29
"""The maximum uncompressed size of any other part of a workbook, such as its strings, which is held in memory."""

LARGEST_CELL = 2**24
"""The maximum size of a cell, in bytes. Excel itself allows 32,767 characters."""

_MAX_ROWS = 2**24
_SAMPLED_ROWS = 200
_DAMAGED = (BadZipFile, zlib.error, EOFError, LookupError, ValueError, TypeError, SyntaxError)

# The format writes what XML can't hold as _xHHHH_ (ST_Xstring of ECMA-376). openpyxl leaves that to its users.
_ESCAPED = re.compile(r"_x(00[01][0-9A-F]|005F|FFF[EF])_", re.IGNORECASE)
_NEEDS_ESCAPE = re.compile(r"[\x00-\x08\x0b-\x1f\ufffe\uffff]|_(?=[xX][0-9A-Fa-f]{4})")

_ZEROS = re.compile("0{3,}")
"""Matches a number format for codes, such as 00000 for a zip code."""

_MERGED = re.compile(rb'mergeCell ref="([A-Z]+)(\d+):[A-Z]+(\d+)"')
_UNSAVED = re.compile(rb'<c r="([A-Z]+)(\d+)"(?![^>]*t="str")[^>]*><f[^<]*</f>(?:<v ?/>|<v></v>)?</c>')
"""Matches a cell with a formula and no value. One of the type "str" has a result, which is the empty text."""

_LONGEST_FORMULA = 2**16


def escape_cell(text: str) -> str:
    """Escape the characters that a workbook's XML can't hold, such as control characters, as `_xHHHH_`."""
    return _NEEDS_ESCAPE.sub(lambda found: f"_x{ord(found[0]):04X}_", text)


class SheetScan(NamedTuple):
    """The facts that openpyxl omits when it streams a sheet. Rows count from 1, and columns from 0."""

    merged: dict[tuple[int, int], int]
    """The last row of each range of merged rows, by the row and the column of its first cell."""
    unsaved: dict[int, set[int]]
    """The rows with a formula without a saved result, by column."""


def scan_sheet(path: str, name: str) -> SheetScan:
    """Search the XML of a sheet for merged cells, and for formulas without a result."""
    scan = SheetScan({}, {})
    with (
        Path(path).open("rb") as file,
        closing(_open_workbook(file, path)) as book,
        suppress(*_DAMAGED),  # reported when the rows are read
        book[name]._get_source() as xml,
    ):
        overlap = b""
        while chunk := xml.read(2**20):
            _scan_xml(overlap + chunk, scan)
            overlap = chunk[-_LONGEST_FORMULA:]
    return scan


def _scan_xml(xml: bytes, scan: SheetScan) -> None:
    column_number = optional_package("openpyxl.utils").column_index_from_string
    if b"mergeCell" in xml:
        for column, first, last in _MERGED.findall(xml):
            if int(last) > int(first):
                scan.merged[int(first), column_number(column.decode()) - 1] = int(last)
    if b"f>" in xml:
        for column, row in _UNSAVED.findall(xml):
            scan.unsaved.setdefault(column_number(column.decode()) - 1, set()).add(int(row))


def _fill_merged(
    number: int, cells: list[str], merged: Mapping[tuple[int, int], int], ranges: dict[int, tuple[int, str]]
) -> None:
    """Give a row the values of the merged `ranges` above it, and add its own: the last row and value, by column."""
    for place, (last, text) in ranges.items():
        if last >= number:
            cells += [""] * (place + 1 - len(cells))
            cells[place] = cells[place] or shown_cell(text, "")
    for place, text in enumerate(cells):
        if text and (number, place) in merged:
            ranges[place] = merged[number, place], text


def is_merged(cell: str) -> bool:
    """Return True for a cell that has its value only because it is merged with a cell above it."""
    return isinstance(cell, ShownCell) and not cell.saved


def _padded(cell: Any) -> Any:
    """Return the value of a cell, with its zeros if it is a whole number in a format such as 00000."""
    value = cell.value
    if type(value) is int and value >= 0 and _ZEROS.fullmatch(cell.number_format):
        return shown_cell(str(value).zfill(len(cell.number_format)), str(value))
    return value


def _row_values(book: Any, name: str) -> Iterator[Sequence[object]]:
    """Yield the values of each row of a sheet. The slower cell objects are read only if a format may add zeros."""
    sheet = book[name]
    sheet.reset_dimensions()  # some programs write wrong ones
    if any(map(_ZEROS.fullmatch, book._number_formats)):
        yield from (list(map(_padded, row)) for row in sheet.iter_rows())
    else:
        yield from sheet.iter_rows(values_only=True)


def sheet_rows(path: str, name: str, merged: Mapping[tuple[int, int], int]) -> Iterator[Line]:
    """Yield the number and the cells of each row of the sheet `name`, up to the last non-empty row.

    A row with values of its own also gets those of the `merged` cells that reach into it from above.
    """
    last = 0
    ranges: dict[int, tuple[int, str]] = {}
    with Path(path).open("rb") as file, closing(_open_workbook(file, path)) as book:
        rows = enumerate(_row_values(book, name), 1)
        try:
            for number, cells in islice(rows, _MAX_ROWS):
                if any(cell is not None for cell in cells):
                    yield from ((empty, []) for empty in range(last + 1, number))
                    texts = [_text(cell) for cell in cells]
                    if merged:
                        _fill_merged(number, texts, merged, ranges)
                    yield number, texts
                    last = number
            has_more = next(rows, None)
        except (*_DAMAGED, MemoryError) as error:
            reason = str(error) or "not enough memory"
            raise FileError(f"the sheet {name} can't be read after row {last}: {reason}") from None
    if has_more:
        raise FileError(f"the sheet {name} has more than {_MAX_ROWS:,} rows")


def choose_sheet(path: str, wanted: str | int | None, properties: Collection[str]) -> tuple[str, list[Note]]:
    """Return the name of the `wanted` sheet, or else of the only sheet that has values, with notes.

    Raises `FileError` if there are several, or if the file is damaged or exceeds a size limit.
    """
    try:
        with ZipFile(path) as archive:
            excess = next(_exceeded_limits(archive), None)
    except _DAMAGED as error:
        raise _no_workbook(path, error) from None
    if excess:
        raise FileError(f"{path}: {excess}. Save the data as CSV or Parquet")
    with Path(path).open("rb") as file, closing(_open_workbook(file, path)) as book:
        if wanted is None:
            return _only_sheet(book.worksheets, properties)
        sheets: list[str] = [sheet.title for sheet in book.worksheets]
    choices = {str(number): name for number, name in enumerate(sheets, 1)}
    if isinstance(wanted, str):
        choices |= {name.casefold(): name for name in sheets}
    if str(wanted).casefold() not in choices:
        raise FileError(f"the file has no sheet {wanted!r}, it has {', '.join(sheets)}")
    return choices[str(wanted).casefold()], []


def _only_sheet(sheets: Sequence[Any], properties: Collection[str]) -> tuple[str, list[Note]]:
    """Return the name of the only visible sheet with values, and a note on each hidden one."""
    if not sheets:
        raise FileError("the file has no sheet with cells")
    starts = {sheet: _first_rows(sheet) for sheet in sheets} if len(sheets) > 1 else {}
    filled = [sheet for sheet, rows in starts.items() if rows]
    shown = [sheet for sheet in filled if sheet.sheet_state == "visible"] or filled or sheets[:1]
    if len(shown) > 1:  # even if only one fits the class: another may be a month with other labels
        names = ", ".join(repr(sheet.title) for sheet in shown)
        likely = max(shown, key=lambda sheet: _likelihood(starts[sheet], properties))
        text = f"the sheets {names} have values, and an import reads one. Name each that you want, such as"
        raise FileError(text, "sheet", likely.title)
    hidden = [sheet.title for sheet in filled if sheet not in shown]
    return shown[0].title, [Note(f"the hidden sheet {name} is not read. To read it", "sheet", name) for name in hidden]


def _likelihood(rows: Sequence[Sequence[str]], properties: Collection[str]) -> tuple[int, int]:
    """Rate a sheet by its first rows: by the properties that one of them names, and then by how many have columns."""
    known = set(map(spelling_key, properties))
    return max(count_known(row, known) for row in rows), sum(len(row) > 1 for row in rows)


def _first_rows(sheet: Any) -> list[list[str]]:
    """Return the filled cells of the first rows that have any. A damaged sheet counts as filled."""
    sheet.reset_dimensions()
    rows = ([str(cell) for cell in row if cell not in {None, ""}] for row in sheet.iter_rows(values_only=True))
    try:
        return list(islice(filter(None, islice(rows, _MAX_ROWS)), TITLE_ROWS))
    except _DAMAGED:
        return [[""]]


def _exceeded_limits(archive: ZipFile) -> Iterator[str]:
    """Yield a message for each size limit that an XML file inside the workbook's zip archive exceeds."""
    for part in archive.infolist():
        if part.file_size > LARGEST_CELL and part.filename.endswith((".xml", ".rels")):
            limit = LARGEST_SHEET if "worksheets/" in part.filename else LARGEST_PART
            if part.file_size > limit:
                yield f"{part.filename} has {part.file_size:,} bytes when unpacked, and the limit is {limit:,}"
            with archive.open(part) as file:
                if place := _huge_cell(file):
                    yield f"{place} of {part.filename} has a cell of more than {LARGEST_CELL:,} bytes"


def _huge_cell(file: IO[bytes]) -> str | None:
    """Return the location of the first text longer than `LARGEST_CELL`, such as "row 7", or None.

    The XML parser would load such a text into memory in one piece.
    """
    length = rows = 0
    while chunk := file.read(2**20):
        rows += chunk.count(b"<row")
        length = 0 if b"<" in chunk else length + len(chunk)
        if length >= LARGEST_CELL:
            return f"row {rows}" if rows else "the content"
    return None


def _open_workbook(file: IO[bytes], path: str) -> Any:
    try:
        return optional_package("openpyxl").load_workbook(file, read_only=True, data_only=True)
    except _DAMAGED as error:
        raise _no_workbook(path, error) from None
    except MemoryError:
        pass  # leaving the block frees what was read
    raise FileError(f"{path}: not enough memory for its strings. Save the data as CSV or Parquet")


def _no_workbook(path: str, error: Exception) -> FileError:
    return FileError(f"{path} is not an Excel file (.xlsx): {error}. Save it again, or as CSV UTF-8")


def _text(cell: Any) -> str:
    if cell is None:
        return ""
    if not isinstance(cell, str):
        return TypedCell(_format_cell(cell))
    if "_x" not in cell:
        return cell
    return _ESCAPED.sub(lambda found: chr(int(found[1], 16)), cell)


def _format_cell(cell: Any) -> str:
    """Format a number, date or boolean cell as a string."""
    if isinstance(cell, bool):
        return str(cell).lower()
    if isinstance(cell, float) and cell.is_integer():  # Excel has no whole numbers
        return str(int(cell))
    if isinstance(cell, datetime.datetime) and cell.time() == datetime.time():
        return cell.date().isoformat()
    return cell.isoformat() if isinstance(cell, (datetime.date, datetime.time)) else str(cell)


def find_sheet_header(
    path: str, name: str, options: FileOptions, properties: Collection[str], merged: Mapping[tuple[int, int], int]
) -> Header:
    """Return the header of a sheet.

    If the detected header contains the names in `columns`, that header is returned. Otherwise, a given `columns` is
    taken as the names of the columns of a sheet without a header.
    """
    skip_lines = options.get("skip_lines")
    renamed = options.get("rename") or {}
    if columns := options.get("columns"):
        header = None
        with suppress(FileError):
            header = find_sheet_header(path, name, {**options, "columns": None}, properties, merged)
        if header and selects_from(header, columns, renamed):
            return header
        return Header(skip_lines or 0, listed_names(columns))
    below = (row for row in sheet_rows(path, name, merged) if row[1] and row[0] > (skip_lines or 0))
    rows = list(islice(below, _SAMPLED_ROWS))
    header = find_header(rows, renamed, properties, is_given=skip_lines is not None) or Header(1, [])
    has_merged_names = any(map(is_merged, dict(rows).get(header.line + 1, ())))
    if has_merged_names and skip_lines is None:
        return without_group_labels(header, rows, renamed, properties)
    return header
