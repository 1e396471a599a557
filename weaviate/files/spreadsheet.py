"""Reads the first sheet of an Excel file (.xlsx)."""

from __future__ import annotations

import datetime
from itertools import islice
from typing import TYPE_CHECKING, Any
from zipfile import BadZipFile

from weaviate.files.notes import FileError
from weaviate.files.table_header import Header, find_header
from weaviate.imports import optional_package

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator, Sequence

    from weaviate.files.table_header import Line

_SAMPLED_ROWS = 200


def sheet_rows(path: str) -> Iterator[Line]:
    """Yield the rows that have values, as texts: numbers with a decimal point, dates as in ISO 8601."""
    book: Any = _open_workbook(path)
    try:
        sheet = book.worksheets[0]
        sheet.reset_dimensions()  # some programs write wrong ones
        for number, cells in enumerate(sheet.iter_rows(values_only=True), 1):
            if any(cell is not None for cell in cells):
                yield number, [_text(cell) for cell in cells]
    finally:
        book.close()


def sheet_names(path: str) -> list[str]:
    book: Any = _open_workbook(path)
    try:
        return [sheet.title for sheet in book.worksheets]
    finally:
        book.close()


def _open_workbook(path: str) -> Any:
    try:
        return optional_package("openpyxl").load_workbook(path, read_only=True, data_only=True)
    except (BadZipFile, KeyError, ValueError) as error:
        raise FileError(f"{path} is not an Excel file (.xlsx): {error}. Save it again, or as CSV UTF-8") from None


def _text(cell: Any) -> str:
    if cell is None:
        return ""
    if isinstance(cell, bool):
        return str(cell).lower()
    if isinstance(cell, float) and cell.is_integer():  # Excel has no whole numbers
        return str(int(cell))
    if isinstance(cell, datetime.datetime) and cell.time() == datetime.time():
        return cell.date().isoformat()
    return cell.isoformat() if isinstance(cell, (datetime.date, datetime.time)) else str(cell)


def find_sheet_header(
    path: str, skip_lines: int | None, renamed: Collection[str], columns: Sequence[str] | None
) -> Header:
    """Return the names of the columns. `columns`: the names, if the sheet does not have them."""
    if columns:
        return Header(skip_lines or 0, list(columns))
    rows = [row for row in islice(sheet_rows(path), _SAMPLED_ROWS) if row[0] > (skip_lines or 0)]
    return find_header(rows, renamed, is_given=skip_lines is not None) or Header(1, [])
