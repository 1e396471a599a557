"""Surveys the values of a column before the first row is stored, to find its data type and its decimal mark."""

from __future__ import annotations

import re
from functools import partial
from typing import TYPE_CHECKING, Any

from weaviate._core.uuids import is_blank, is_uuid
from weaviate.files.import_report import Note
from weaviate.files.values.cell_formats import (
    LARGEST_INT,
    MAY_BE_AMOUNT,
    TypedCell,
    decimal_mark,
    is_instant,
    is_number,
    needs_order,
    read_date,
    read_float,
    shown_order,
    split_amount,
)
from weaviate.files.values.column_names import is_pandas_index
from weaviate.files.values.conversions import DATABASE_NULL, NO_VALUES, NUMBER_TYPES, is_bracketed, read_structure
from weaviate.types import is_list

if TYPE_CHECKING:
    from collections.abc import Callable, Mapping, Sequence

    from weaviate.files.values.type_inference import ValueType

_CODE_COLUMN = re.compile(
    r"zip|postal|postcode|plz|phone|(?-i:(?<![A-Za-z])mobile|Mobile|(?<![A-Z])MOBILE)|fax|isbn|iban|\bean|sku|barcode"
    r"|\btel(?![a-z])|telefon|\bssn",
    re.IGNORECASE,
)
"""Matches the names of columns that hold codes, such as zip or phone. Their digit strings stay text."""

_SHORTEST_NUMBER = re.compile(r"0|-?[1-9]\d{0,14}|-?(?:0|[1-9]\d{0,8})\.\d{0,5}[1-9]", re.ASCII)
_UNLIKE_A_LIST = re.compile(r"^[+-]?0,|,0|,\d0$|\.\d{3},")
_PADDED = re.compile(r"^ *0\d+ *$", re.MULTILINE)
_SHORT_FRACTION = re.compile(r"\.[1-9](0?)$", re.MULTILINE)
_UNLIKE_A_NUMBER = re.compile(r"[eE]\d|^\d+(?:(?:\.\d+){3}|(?: \d+)+)$|[1-9](?:\.?\d){17,}(?<!0)", re.MULTILINE)
"""Finds codes such as 2E10, IP addresses, phone numbers, and more digits than a float holds."""

_WHOLE_NUMBER = re.compile(r"0|-?[1-9]\d{0,14}", re.ASCII)


class ColumnSurvey:
    """The facts that the first pass over a source collects about one column.

    `first` is the first non-empty value. If the plan needs to know more, it sets `values` to infer a type from Python
    values, and `cells` to inspect CSV or Excel cells. For other sources, it sets `strings` in place of `cells` if the
    property may be a number.

    With `drops_uuids`, a column whose first value is a uuid does not become a property, so its type is not inferred.
    """

    def __init__(self, *, is_key: bool, drops_uuids: bool) -> None:
        self.is_key = is_key
        self._drops_uuids = drops_uuids
        self.first: Any = None
        self.first_line = 0
        self.values: ValueType | None = None
        self.cells: CellSurvey | None = None
        self.strings: CellSurvey | None = None
        self.detection: CellSurvey | None = None
        """Finds the type that `detect_types` would give to the strings of a source that does not support it."""
        self.as_new: CellSurvey | None = None
        """Finds the type that the cells of a text property would get in a new property."""
        self._has_strings = False
        self.some_strings: set[str] = set()
        """The distinct strings of a column whose type is inferred. They are collected only until there are two."""
        self.test: Callable[[Any], bool] | None = None
        """A test that all values so far have passed. It becomes None when a value fails."""
        self.is_fixed = False
        """True if the data type can no longer change, because rows may already have been sent with it."""

    @property
    def is_open(self) -> bool:
        """Return True if the survey still wants to see more values of this column."""
        return not self.is_fixed and (self.first is None or self.values is not None or self._needs_each_value)

    @property
    def is_decided(self) -> bool:
        """Return True if more values of the same Python types can't change the result of the survey."""
        return self.first is not None and not self._needs_each_value and (self.values is None or self.values.is_decided)

    @property
    def needs_all(self) -> bool:
        """Return True if the survey needs every value of the column, and not only the first."""
        return self.values is not None or self.strings is not None

    @property
    def _needs_each_value(self) -> bool:
        return self._has_strings or self.detection is not None

    def add(self, values: Sequence[Any]) -> None:
        """Add more values of the column to the survey. CSV and Excel files use `add_cells` instead."""
        if self.first is None:
            filled = (value for value in values if not (is_blank(value) if self.is_key else value is None))
            self._start(next(filled, None))
        if self.values is not None:
            self.values.add(values)
            if len(self.some_strings) < 2 and str in map(type, values):
                self.some_strings.update(value for value in values if type(value) is str)
        if self.test and not all(value is None or self.test(value) for value in values):
            self.test = None
        if self.strings and (self.values is None or type(self.first) is int) and str in map(type, values):
            strings = [value for value in values if type(value) is str]
            self.strings.add([0] * len(strings), strings)
            self._has_strings = True
        if self.detection:
            strings = [value for value in values if type(value) is str]
            self.detection.add([0] * len(strings), strings)

    def declare(self, example: Any) -> None:
        """Add an example of the type that a table's schema declares, so that empty lists and fields get a type."""
        if self.values is not None:
            self.values.declare(example)

    def add_cells(self, lines: Sequence[int], cells: Sequence[str]) -> None:
        """Add more cells of a CSV or Excel column to the survey. `lines` has the line number of each cell."""
        if self.first is None:
            pairs = zip(lines, cells, strict=True)
            filled = (
                (line, cell) for line, cell in pairs if cell.strip() and not (self.is_key and cell == DATABASE_NULL)
            )
            self.first_line, first = next(filled, (0, None))
            self._start(first)
        if self.values is not None and not self.values.is_decided:
            self.values.add([cell for cell in cells if cell and cell != DATABASE_NULL])
        if self.cells is not None:
            self.cells.add(lines, cells)
        if self.as_new is not None:
            self.as_new.add(lines, cells)

    def _start(self, first: Any) -> None:
        self.first = first
        if self._drops_uuids and is_uuid(first):
            self.values = None


class CellSurvey:
    """Narrows down the data types that a column of strings can have, and records its decimal marks.

    `data_type` is the type of the column's property, or None if the property does not exist yet. `proves`: detect
    the type of a new property though the user has not asked for it, and so only where no text can be meant.
    """

    def __init__(
        self,
        name: str,
        data_type: str | None,
        options: Mapping[str, Any],
        *,
        is_key: bool,
        is_sheet: bool,
        proves: bool = False,
    ) -> None:
        self.name = name
        self.is_new = data_type is None
        self.is_int = data_type == "int"
        self.null_lines: dict[str, int] = {}
        self.marks: dict[str, tuple[int, str]] = {}
        """The line and the cell of the first number with each decimal mark: ".", ",", or "?" for ambiguous."""
        self.orders: dict[str, tuple[int, str]] = {}
        """The line and the cell of the first date with each `shown_order`."""
        self.list_marks: dict[str, tuple[int, str]] = {}
        """The line and the cell of the first list with each separator. "" is for any cell that is not JSON."""
        self.has_json = False
        self.has_bare_thousands = False
        """True if an amount without a currency sign, such as 1.200, is among those with one."""
        self.currencies: set[str] = set()
        """The currency signs of the numbers. "" is for other numbers that need `split_amount`."""
        self._data_type = data_type
        self._is_key = is_key
        self._is_sheet = is_sheet
        self.needs_proof = proves and self.is_new and not (is_key or "version" in name.lower())
        self.padded: tuple[int, str] | None = None
        """The line and the cell of the first number with a leading zero, in a number property."""
        self._fractions: set[bool] = set()  # False for one such as .9, and True for one such as .10
        self._reads_strings = bool(options.get("detect_types") or self.needs_proof) and not _CODE_COLUMN.search(name)
        detects = self.is_new and (self._reads_strings or is_sheet or is_pandas_index(name))
        tests: dict[str, Callable[[str], bool]] = {**_TESTS, "date": partial(_is_date, options.get("date_order"))}
        self._tests = tests if detects and (is_sheet or not is_key) else {}
        if self.needs_proof and self._tests:
            self._tests = {"boolean": lambda cell: cell.lower() in {"true", "false"}, "date": tests["date"]}
        self._number_marks: set[str] = set()  # the decimal marks with which all cells so far are numbers
        if detects:
            self._number_marks = {"."} if is_sheet else {".", ","}
        self._has_fraction = {".": False, ",": False}
        self._has_values = False
        self._has_typed_cells = False
        self._needs_decimal = False
        self._is_unlike_a_list = False
        self._surplus_of_commas = 0  # the number of cells with a comma, minus the number without

    @property
    def is_number(self) -> bool:
        """Return True if the column is read as numbers."""
        return self._data_type in NUMBER_TYPES or bool(self._number_marks)

    @property
    def is_undecided(self) -> bool:
        """Return True if the data type is detected from the cells, and none of them has a value."""
        return bool(self._number_marks) and not self._has_values

    def add(self, lines: Sequence[int], cells: Sequence[str]) -> None:
        """Add more cells to the survey. `lines` has the line number of each cell."""
        for null in ("NULL", DATABASE_NULL):
            if null not in self.null_lines and null in cells:
                self.null_lines[null] = lines[cells.index(null)]
        if self.is_number:
            if MAY_BE_AMOUNT.search("".join(cells)):
                cells = list(map(self._bare, cells))
            self._find_marks(lines, cells)
            if self._data_type and not self.padded and _PADDED.search("\n".join(cells)):
                self.padded = next((pair for pair in zip(lines, cells, strict=True) if _PADDED.search(pair[1])), None)
        if self._data_type and self._data_type.endswith("[]") and self._data_type != "object[]":
            self._find_list_marks(lines, cells)
        if self._tests or self._number_marks:
            filled = [cell for cell in cells if (text := cell.strip()) and text.lower() not in NO_VALUES]
            self._has_values |= bool(filled)
            if self._is_sheet:
                self._narrow_sheet(filled)
            self._narrow([cell.strip() for cell in filled])
        if self.is_date:
            for line, cell in zip(lines, cells, strict=True):
                if cell and (order := shown_order(cell)) not in self.orders and cell.strip().lower() not in NO_VALUES:
                    self.orders[order] = line, cell.strip()

    @property
    def is_date(self) -> bool:
        """Return True if the column is read as dates, or may be."""
        return self._data_type == "date" or "date" in self._tests

    def rule_out_dates(self) -> None:
        self._tests.pop("date", None)

    def _bare(self, cell: str) -> str:
        """Return a cell without its currency sign, and record that. A new column with two signs is no number."""
        if not MAY_BE_AMOUNT.search(cell):
            self.has_bare_thousands |= "." in cell and decimal_mark(cell) == "?"
            return cell
        sign, text = split_amount(cell)
        self.currencies.add(sign)
        if len(self.currencies - {""}) > 1:
            self._number_marks.clear()
        return text

    def _find_list_marks(self, lines: Sequence[int], cells: Sequence[str]) -> None:
        for line, cell in zip(lines, cells, strict=True):
            if is_bracketed(cell):
                self.has_json = True
            elif cell.strip():
                for mark in ("", *filter(cell.__contains__, "|;,")):
                    self.list_marks.setdefault(mark, (line, cell.strip()))

    def _narrow_sheet(self, cells: list[str]) -> None:
        """Rule out data types because of an Excel column's text cells.

        A text cell such as "12" or "2.5" does not rule out numbers.
        """
        texts = [cell for cell in cells if not isinstance(cell, TypedCell)]
        self._has_typed_cells |= len(texts) < len(cells)
        if texts and (self._is_key or not self._reads_strings):
            self._tests = {name: test for name, test in self._tests.items() if name.endswith("[]")}
        for text in texts if self._number_marks else ():
            is_plain = is_number(text, ".") if self._reads_strings else _SHORTEST_NUMBER.fullmatch(text)
            if not is_plain or decimal_mark(text) == "?":
                self._number_marks.clear()

    def _narrow(self, cells: list[str]) -> None:
        """Rule out each data type that can't hold all of these cells."""
        distinct = set(cells)
        self._tests = {name: test for name, test in self._tests.items() if all(map(test, distinct))}
        if "," in self._number_marks:
            with_commas = [cell for cell in cells if "," in cell]
            self._surplus_of_commas += 2 * len(with_commas) - len(cells)
            self._is_unlike_a_list = self._is_unlike_a_list or any(map(_UNLIKE_A_LIST.search, with_commas))
        if not self._number_marks or all(map(_WHOLE_NUMBER.fullmatch, distinct)):
            return
        if self.needs_proof:
            text = "\n".join(distinct)
            self._fractions |= {bool(zero) for zero in _SHORT_FRACTION.findall(text)}
            if len(self._fractions) == 2 or _UNLIKE_A_NUMBER.search(text):  # 1.9 and 1.10 are versions
                self._number_marks.clear()
        if self._is_sheet and all(map(_is_float, cells)):
            self._has_fraction["."] |= any(abs(float(cell)) > LARGEST_INT for cell in cells)
        elif self._is_sheet or self._is_key:
            self._number_marks.clear()
        else:
            self._number_marks = {
                mark for mark in self._number_marks if all(is_number(cell, mark) for cell in distinct)
            }
        for mark in self._number_marks:
            self._has_fraction[mark] |= any(mark in cell or "e" in cell or "E" in cell for cell in cells)

    def _find_marks(self, lines: Sequence[int], cells: Sequence[str]) -> None:
        """Record the first number with each decimal mark in `marks`."""
        for line, cell in zip(lines, cells, strict=True):
            is_new = ("." in cell and "." not in self.marks) or ("," in cell and "," not in self.marks)
            if is_new and not isinstance(cell, TypedCell) and (mark := decimal_mark(cell)):
                self.marks.setdefault(mark, (line, cell.strip()))

    @property
    def may_be_lists(self) -> bool:
        """Return True if cells such as 2,4 may be comma-separated lists, and not numbers with a decimal comma.

        Returns False if most cells have a comma, and some are unlikely to be lists, such as 0,5 or 12,50.
        """
        return self._surplus_of_commas <= 0 or not self._is_unlike_a_list

    @property
    def has_mostly_commas(self) -> bool:
        """Return True if all cells of a new column are valid numbers with a decimal comma, and most contain one."""
        return self._surplus_of_commas > 0 and "," in self._number_marks

    def quoted(self, mark: str) -> str:
        """Return the first cell with this decimal mark for use in a message, such as "1,5 in line 3"."""
        line, cell = self.marks[mark]
        return f"{cell} in line {line}" if line else cell

    def keep_text(self) -> None:
        """Rule out numbers as the type of a new column with commas. `advice` then suggests the option `decimal`."""
        self._needs_decimal = bool(self._number_marks)
        self._number_marks.clear()

    def data_type(self, decimal: str) -> str:
        """Return the data type that fits all cells, given the decimal mark. A column without values is `text`."""
        mark = "." if self._is_sheet else decimal
        if not self._has_values:
            return "text"
        if mark in self._number_marks and (self._has_typed_cells or not self._is_sheet):
            return "number" if self._has_fraction[mark] else "int"
        return next(iter(self._tests), "text")

    def fits(self, data_type: str, decimal: str, cell: str) -> bool:
        """Return True if a cell that the survey did not see is valid for the detected `data_type`."""
        text = cell.strip()
        if not text or text.lower() in NO_VALUES:
            return True
        if data_type not in NUMBER_TYPES:
            return self._tests.get(data_type, is_instant)(text)
        if _WHOLE_NUMBER.fullmatch(text):
            return True
        return not self._is_key and is_number(text, decimal) and (data_type == "number" or decimal not in text)

    def advice(self, first: str | None) -> Note | None:
        """Return a note that suggests an option to read a text column as numbers or dates, or None.

        `first` is the first cell of the column.
        """
        if self._needs_decimal:
            mark = "," if "," in self.marks else "?"
            text = f"{self.name} is a text. If {self.quoted(mark)} is a number"
            return Note(text, "decimal", ",") if mark == "," else Note(f"{text}, give its mark, ',' or", "decimal", ".")
        if first and needs_order(first):
            return Note(f"{self.name} is a text. If {first} is a date, give its order, dmy or", "date_order", "mdy")
        return None


def _is_float(cell: str) -> bool:
    try:
        read_float(cell)
    except ValueError:
        return False
    return True


def _is_date(order: str | None, cell: str) -> bool:
    try:  # 2004-05 may be a season
        return len(cell) > 7 and not cell.isdigit() and bool(read_date(cell, order or _any_order(cell)))
    except ValueError:
        return False


def _any_order(cell: str) -> str:
    return "mdy" if shown_order(cell).endswith("mdy") else "dmy"


def _list_test(kinds: tuple[type, ...]) -> Callable[[str], bool]:
    """Return a test for cells that hold a list, written as JSON or Python, with only items of these types."""

    def check(cell: str) -> bool:
        if not cell.startswith("["):
            return False
        try:
            items: Any = read_structure(cell)
        except (ValueError, SyntaxError, RecursionError, MemoryError):
            return False
        return is_list(items) and all(type(item) in kinds and not _is_long(item) for item in items)

    return check


def _is_long(item: Any) -> bool:
    """Return True for an integer beyond 2**53, which the server may round."""
    return type(item) is int and abs(item) > LARGEST_INT


_TESTS: dict[str, Callable[[str], bool]] = {
    "boolean": lambda cell: cell in {"t", "f"} or cell.lower() in {"true", "false"},
    "text[]": _list_test((str,)),
    "number[]": _list_test((int, float)),
}
