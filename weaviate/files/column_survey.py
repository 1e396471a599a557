"""Looks at all cells of a column before the first row is stored: its data type, and its decimal mark."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, Any

from weaviate.files.dates import read_date
from weaviate.files.notes import FileError
from weaviate.files.numbers import decimal_mark, is_number
from weaviate.files.values import NULLS, read_structure
from weaviate.types import is_list

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable, Sequence

_CODES = re.compile(
    r"zip|postal|postcode|plz|phone|mobile|fax|isbn|iban|\bean|sku|barcode|\btel(?![a-z])|telefon|\bssn", re.IGNORECASE
)
"""Columns with such names stay texts: their numbers are not counted or measured."""

_NUMBER_TYPES = frozenset({"int", "number"})
_NULL = "NULL"


class ColumnSurvey:
    """Facts about all cells of a column.

    `data_type`: the type of the property, or None to find it out.
    """

    def __init__(self, name: str, data_type: str | None) -> None:
        self.name = name
        self.first = ""
        """The first cell with a value."""
        self.first_line = 0
        self.null_line = 0
        """The first line with NULL in a column of texts."""
        self._data_type = data_type
        self._types = [] if data_type or _CODES.search(name) else list(_TESTS)
        self.marks: dict[str, tuple[int, str]] = {}
        """The first number with a decimal point, with a decimal comma, and with what can be either."""
        self._numbers = {".", ","} if self._types else set[str]()
        self._has_fraction = {".": False, ",": False}

    @property
    def is_number(self) -> bool:
        """Return True if the column is read as numbers."""
        return self._data_type in _NUMBER_TYPES or bool(self._numbers)

    @property
    def is_counted(self) -> bool:
        """Return True if all cells are whole numbers."""
        return self.data_type(".") == "int"

    def add(self, lines: Sequence[int], cells: Sequence[str]) -> None:
        """Look at some cells."""
        if not self.first:
            self.first_line, self.first = next(
                ((line, cell) for line, cell in zip(lines, cells, strict=True) if cell.strip()), (0, "")
            )
        if not self.null_line and self._data_type in {None, "text"} and _NULL in cells:
            self.null_line = lines[cells.index(_NULL)]
        if self._data_type in _NUMBER_TYPES or self._numbers:
            self._find_marks(lines, cells)
        if self._types or self._numbers:
            filled = [text for cell in cells if (text := cell.strip()) and text.lower() not in NULLS]
            self._types = [name for name in self._types if all(map(_TESTS[name], filled))]
            self._numbers = {mark for mark in self._numbers if all(is_number(cell, mark) for cell in filled)}

    def _find_marks(self, lines: Sequence[int], cells: Sequence[str]) -> None:
        """Keep the first number with each decimal mark."""
        for line, cell in zip(lines, cells, strict=True):
            is_new = ("." in cell and "." not in self.marks) or ("," in cell and "," not in self.marks)
            if is_new and (mark := decimal_mark(cell)):
                self.marks.setdefault(mark, (line, cell.strip()))
        for mark in self._numbers:
            self._has_fraction[mark] |= any(mark in cell or "e" in cell or "E" in cell for cell in cells)

    def keep_text(self) -> None:
        """Don't read a new column as numbers."""
        self._numbers.clear()

    def data_type(self, decimal: str) -> str:
        """Return the type that all cells have. Columns without values have texts."""
        if not self.first:
            return "text"
        if decimal in self._numbers:
            return "number" if self._has_fraction[decimal] else "int"
        return next(iter(self._types), "text")


def _is_date(cell: str) -> bool:
    try:
        return not cell.isdigit() and bool(read_date(cell))
    except ValueError:
        return False


def _is_list(kinds: tuple[type, ...]) -> Callable[[str], bool]:
    """Return a function that is True for lists, such as those of pandas, whose items are of these types."""

    def check(cell: str) -> bool:
        if not cell.startswith("["):
            return False
        try:
            items: Any = read_structure(cell)
        except (ValueError, SyntaxError, RecursionError, MemoryError):
            return False
        return is_list(items) and all(type(item) in kinds for item in items)

    return check


_TESTS: dict[str, Callable[[str], bool]] = {
    "boolean": lambda cell: cell in {"t", "f"} or cell.lower() in {"true", "false"},
    "date": _is_date,
    "text[]": _is_list((str,)),
    "number[]": _is_list((int, float)),
}


def _settle_new_columns(columns: Iterable[ColumnSurvey]) -> None:
    """Read new columns with commas as texts if others have decimal points: "3,3" may be a list."""
    if any("." in column.marks and column.is_number for column in columns):
        for column in columns:
            if "," in column.marks:
                column.keep_text()


def decimal_marks(columns: Iterable[ColumnSurvey], *, is_excel: bool) -> dict[str, str]:
    """Return the decimal mark of each column: its own, or else that of the other columns.

    `is_excel`: the file has the separator of countries with decimal commas, so 1.200 can be a thousand.
    """
    surveys = [column for column in columns if column.marks]
    _settle_new_columns(surveys)
    surveys = [column for column in surveys if column.is_number]
    marks = {column.name: _own_mark(column, is_excel=is_excel) for column in surveys}
    others = set(filter(None, marks.values()))
    for column in surveys:
        if marks[column.name] is None:
            line, cell = column.marks["?"]
            if len(others) != 1 and (is_excel or "," in cell):
                raise FileError(
                    f"{column.name} is {cell} in line {line}: is the {cell[-4]} a decimal mark, or is this more than "
                    "thousand? Give the decimal mark of the file",
                    "decimal",
                    ",",
                )
            marks[column.name] = next(iter(others)) if len(others) == 1 else "."
    return {name: mark or "." for name, mark in marks.items()}


def _own_mark(column: ColumnSurvey, *, is_excel: bool) -> str | None:
    found = column.marks.keys() - {"?"}
    if len(found) == 2 and is_excel:
        (line, cell), (other_line, other) = column.marks["."], column.marks[","]
        raise FileError(
            f"{column.name} has a decimal point in line {line} ({cell}) and a decimal comma in line {other_line} "
            f"({other}). Give the decimal mark of the file",
            "decimal",
            ",",
        )
    return "." if "." in found else "," if found else None
