"""Reads a sheet of an Excel file (.xlsx)."""

from __future__ import annotations

import datetime
import re
import zlib
from contextlib import closing, suppress
from itertools import islice
from pathlib import Path
from typing import IO, TYPE_CHECKING, Any
from zipfile import BadZipFile, ZipFile

from weaviate._core.imports import optional_package
from weaviate.files.import_report import FileError
from weaviate.files.sources.header_detection import Header, find_header, selects_from
from weaviate.files.values.cell_formats import TypedCell
from weaviate.files.values.column_names import listed_names

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping, Sequence

    from weaviate.files.sources.header_detection import Line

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


class EscapedCell(str):  # noqa: SLOT000 - strings can't have slots
    """A text cell whose `_xHHHH_` escapes were decoded. `written` is the raw text."""

    written: str


def escape_cell(text: str) -> str:
    """Escape the characters that a workbook's XML can't hold, such as control characters, as `_xHHHH_`."""
    return _NEEDS_ESCAPE.sub(lambda found: f"_x{ord(found[0]):04X}_", text)


def sheet_rows(path: str, name: str) -> Iterator[Line]:
    """Yield the number and the cells of each row of the sheet `name`, up to the last non-empty row."""
    last = 0
    with Path(path).open("rb") as file, closing(_open_workbook(file, path)) as book:
        sheet = book[name]
        sheet.reset_dimensions()  # some programs write wrong ones
        rows = enumerate(sheet.iter_rows(values_only=True), 1)
        try:
            for number, cells in islice(rows, _MAX_ROWS):
                if any(cell is not None for cell in cells):
                    yield from ((empty, []) for empty in range(last + 1, number))
                    yield number, [_text(cell) for cell in cells]
                    last = number
            has_more = next(rows, None)
        except (*_DAMAGED, MemoryError) as error:
            reason = str(error) or "not enough memory"
            raise FileError(f"the sheet {name} can't be read after row {last}: {reason}") from None
    if has_more:
        raise FileError(f"the sheet {name} has more than {_MAX_ROWS:,} rows")


def sheet_names(path: str) -> list[str]:
    """Return the names of a workbook's sheets. Raises `FileError` if the file is damaged or exceeds a size limit."""
    try:
        with ZipFile(path) as archive:
            excess = next(_exceeded_limits(archive), None)
    except _DAMAGED as error:
        raise _no_workbook(path, error) from None
    if excess:
        raise FileError(f"{path}: {excess}. Save the data as CSV or Parquet")
    with Path(path).open("rb") as file, closing(_open_workbook(file, path)) as book:
        return [sheet.title for sheet in book.worksheets]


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
    text = EscapedCell(_ESCAPED.sub(lambda found: chr(int(found[1], 16)), cell))
    text.written = cell
    return text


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
    path: str, name: str, skip_lines: int | None, renamed: Mapping[str, str | None], columns: Sequence[object] | None
) -> Header:
    """Return the header of a sheet.

    If the detected header contains the names in `columns`, that header is returned. Otherwise, a given `columns` is
    taken as the names of the columns of a sheet without a header.
    """
    if columns:
        header = None
        with suppress(FileError):
            header = find_sheet_header(path, name, skip_lines, renamed, None)
        if header and selects_from(header, columns, renamed):
            return header
        return Header(skip_lines or 0, listed_names(columns))
    rows = (row for row in sheet_rows(path, name) if row[1] and row[0] > (skip_lines or 0))
    return find_header(list(islice(rows, _SAMPLED_ROWS)), renamed, is_given=skip_lines is not None) or Header(1, [])
