"""Surveys a column of strings: the data types that all of them fit, and what they show of their format."""

import re
from collections.abc import Callable, Collection, Mapping, Sequence
from typing import Any

from weaviate.files.import_report import Note
from weaviate.files.values.cell_formats import (
    LARGEST_INT,
    MAY_BE_AMOUNT,
    TypedCell,
    decimal_mark,
    is_number,
    read_float,
    split_amount,
)
from weaviate.files.values.column_names import is_pandas_index
from weaviate.files.values.conversions import (
    DATABASE_NULL,
    NO_VALUES,
    NUMBER_TYPES,
    PLACEHOLDER,
    TEXT_TYPES,
    is_bracketed,
    read_plain_cells,
    read_structure,
    shortened,
)
from weaviate.files.values.date_formats import (
    DateShape,
    is_instant,
    is_iso_day,
    needs_order,
    read_date,
    read_formatted,
    shape_of,
    short_year_advice,
)
from weaviate.types import is_list

type Example = tuple[int, str]
"""The number of a line, or 0 outside CSV and Excel files, and a cell in it."""

DETECTED = "Numbers, detected in a file. "
"""The start of the description of a property whose column has proved numbers. The currency sign follows, if any."""

_CODE_COLUMN = re.compile(
    r"(?-i:(?<![A-Za-z])|(?<=[a-z])(?=[A-Z])|(?=[A-Z][a-z]))(?:zip(?!p)|(?:tele|cell)?(?:phone|fax)|mobile|iban|sku)"
    r"|zipcode|postal|postcode|plz|phonenum|isbn|\bean|barcode|\btel(?![a-z])|telefon|\bssn",
    re.IGNORECASE,
)
"""Matches the names of columns that hold codes, such as homePhone, but not Headphones. Their digits stay text."""

_VERSION_COLUMN = re.compile(r"(?<!con)version", re.IGNORECASE)
"""Matches the names of columns in which 3.10 is no number, but not Conversions."""

_ID_COLUMN = re.compile(r"(?:(?:^|[\W_])(?i:id)|[a-z]I[dD])$")
"""Matches the names of columns in which 2.10 is no number, such as paper_id, but not amount_paid."""

_LONG_FRACTION = re.compile(r"\.(?!0+\n)\d\d")
_DATED_ID = re.compile(r"(?:0[7-9]|1[0-4])(?:0[1-9]|1[0-2])\.\d{4}|(?:1[5-9]|[2-9]\d)(?:0[1-9]|1[0-2])\.\d{5}")
"""Matches an id of arXiv: a year, a month, and a counter of four digits, or from 2015 on of five."""

_ROUND_AMOUNT = re.compile(r"\d+\.\d\d00")
"""Matches money as databases write it."""

_SHORTEST_NUMBER = re.compile(r"0|-?[1-9]\d{0,14}|-?(?:0|[1-9]\d{0,8})\.\d{0,5}[1-9]", re.ASCII)
_UNLIKE_A_LIST = re.compile(r"^[+-]?0,|,0|,\d0$|\.\d{3},")
_WHOLE_NUMBER = re.compile(r"0|-?[1-9]\d{0,14}", re.ASCII)

# These patterns search many cells at once, which `_joined` has put on lines of their own.
_PLAIN_NUMBERS = re.compile(r"(?:\n(?:-?(?:0|[1-9]\d{0,8})(?:\.\d{1,8})?+)?+)*+", re.ASCII)
"""Matches if all cells are empty, or numbers such as 12.5 that can't be codes, amounts or placeholders."""

_PADDED = re.compile(r"\n *0\d+ *\n")
_BARE_THOUSANDS = re.compile(r"\n *[+-]?[1-9]\d{0,2}\.\d{3} *\n")
_SHORT_START = re.compile(r"\n\s*\d\d?[/. -]")
_SHORT_FRACTIONS = (re.compile(r"\.[1-9]\n"), re.compile(r"\.[1-9]0\n"))
_UNLIKE_A_NUMBER = re.compile(r"[eE]\d|\n\d+(?:(?:\.\d+){3}|(?: \d+)+)\n|[1-9](?:\.?\d){17,}(?<!0)")
"""Finds codes such as 2E10, IP addresses, phone numbers, and more digits than a float holds."""

_UNLIKE_A_DATE = re.compile(r"^[\d-]{8,10}(?:_| \d+(?:-\d+)?$)| \d\d?:\d\d ?-\d\d:\d\d$")
"""Finds codes such as 20240325_0001, and spans such as 10:00-12:00, whose end would be read as a time zone."""


class CellSurvey:
    """Narrows down the data types that a column of strings can have, and records examples of its formats.

    `data_type` is the type of the column's property, or None if the property does not exist yet. `proves`: detect
    the type of a new property though the user has not asked for it, and so only where no text can be meant.
    """

    def __init__(
        self, name: str, data_type: str | None, options: Mapping[str, Any], *, is_key: bool, proves: bool = False
    ) -> None:
        self.name = name
        self.is_new = data_type is None
        self.is_int = data_type == "int"
        self.needs_proof = proves and self.is_new and not (is_key or _VERSION_COLUMN.search(name))
        self.null_lines: dict[str, int] = {}
        self.marks: dict[str, Example] = {}
        """The first number with each decimal mark: ".", ",", or "?" for ambiguous."""
        self.date_shapes: dict[DateShape, Example] = {}
        """The first date of each shape."""
        self._lacks_order = False
        self.list_marks: dict[str, Example] = {}
        """The first list with each separator. "" is for any cell that is not JSON."""
        self.padded: Example | None = None
        """The first number with a leading zero, in a number property."""
        self.currencies: set[str] = set()
        """The currency signs of the numbers. "" is for other numbers that need `split_amount`."""
        self.has_json = False
        self.has_bare_thousands = False
        """True if a number such as 1.200 has no currency sign."""
        self._data_type = data_type
        self._is_key = is_key
        self._proves = proves
        self._date_order: str | None = options.get("date_order")
        self._date_format: str | None = options.get("date_format")
        self._reads_strings = bool(options.get("detect_types") or self.needs_proof) and not _CODE_COLUMN.search(name)
        self._tests: dict[str, Callable[[str], bool]] = {}
        self._number_marks: set[str] = set()  # the decimal marks with which all cells so far are numbers
        if self.is_new and (self._reads_strings or is_pandas_index(name)):
            self._start_detection()
        self._placeholders: dict[str, int] = {}  # the line of each
        self._stray: Example | None = None  # the cell because of which a column of numbers is a text
        self._short_fractions: set[re.Pattern[str]] = set()
        self._has_fraction = {".": False, ",": False}
        self._has_only_dated_ids = self.needs_proof
        self._has_only_amounts = True
        self._has_values = False
        self._needs_decimal = False
        self._is_unlike_a_list = False
        self._surplus_of_commas = 0  # the number of cells with a comma, minus the number without

    def _start_detection(self) -> None:
        self._number_marks = {".", ","}
        if not self._is_key:
            tests = _PROOFS if self.needs_proof else _TESTS
            self._tests = {**tests, "date": self._may_be_date}

    @property
    def is_number(self) -> bool:
        """Return True if the column is read as numbers."""
        return self._data_type in NUMBER_TYPES or bool(self._number_marks)

    @property
    def is_undecided(self) -> bool:
        """Return True if the data type is detected from the cells, and none of them has a value."""
        return bool(self._number_marks) and not self._has_values

    @property
    def is_date(self) -> bool:
        """Return True if the column is read as dates, or may be."""
        return self._data_type == "date" or "date" in self._tests

    @property
    def is_text(self) -> bool:
        """Return True if the column stores its cells as they are, also those such as "-" and "NA"."""
        return (self._data_type or self.data_type(min(self._number_marks, default="."))) in TEXT_TYPES

    @property
    def placeholder(self) -> Example | None:
        """Return the column's first cell such as `<1`, unless it has different ones. `null=` can name only one."""
        if len(self._placeholders) != 1:
            return None
        ((cell, line),) = self._placeholders.items()
        return line, cell

    def add(self, lines: Sequence[int], cells: Sequence[str]) -> None:
        """Add more cells to the survey. `lines` has the line number of each cell."""
        for null in ("NULL", DATABASE_NULL):
            if null not in self.null_lines and null in cells:
                self.null_lines[null] = lines[cells.index(null)]
        are_plain = False
        written = cells
        if self.is_number:
            text = _joined(cells)
            are_plain = text.count("\n") == len(cells) + 1 and bool(_PLAIN_NUMBERS.fullmatch(text))
            if not are_plain:
                cells = self._without_currencies(cells, text)
                self._find_padded(lines, cells)
            self._find_marks(lines, cells, text)
        elif self._data_type and self._data_type.endswith("[]") and self._data_type != "object[]":
            self._find_list_marks(lines, cells)
        if self._data_type in _WITH_PLACEHOLDERS and not are_plain:
            self._find_placeholders(lines, cells)
        if self._tests or self._number_marks:
            self._narrow_types(lines, cells, written, are_plain=are_plain)
        if self.is_date:
            self._find_date_shapes(lines, cells)

    def _narrow_types(
        self, lines: Sequence[int], cells: Sequence[str], written: Sequence[str], *, are_plain: bool
    ) -> None:
        """Rule out the types that don't fit. If one cell alone rules out numbers, keep it as it is `written`."""
        may_be_numbers = bool(self._number_marks)
        self._narrow(cells, are_plain=are_plain)
        if may_be_numbers and not (self._number_marks or self._is_key or _CODE_COLUMN.search(self.name)):
            filled = [(line, cell) for line, cell in zip(lines, cells, strict=True) if _is_filled(cell)]
            others = [line for line, cell in filled if not any(is_number(cell.strip(), it) for it in ".,")]
            strays = (others or self._odd_numbers(filled)) if 2 * len(others) < len(filled) else []
            self._stray = (strays[0], written[lines.index(strays[0])]) if strays else None

    def _odd_numbers(self, cells: Sequence[Example]) -> list[int]:
        """Return the lines of the cells that make their column a text, although all cells look like numbers."""
        del cells
        return []

    def rule_out_dates(self) -> None:
        """Rule out dates as the type of a new column. `advice` then suggests the option `date_order`."""
        self._lacks_order = self._tests.pop("date", None) is not None

    def _without_currencies(self, cells: Sequence[str], text: str) -> Sequence[str]:
        """Return the cells without their currency signs, and record those. A new column with two signs is no number."""
        if not MAY_BE_AMOUNT.search(text):
            return cells
        bare: list[str] = []
        for cell in cells:
            number = cell
            if MAY_BE_AMOUNT.search(cell):
                sign, number = split_amount(cell)
                self.currencies.add(sign)
            bare.append(number if _is_filled(number) else cell)  # a sign alone is no missing value
        if len(self.currencies - {""}) > 1:
            self._number_marks.clear()
        return bare

    def _find_padded(self, lines: Sequence[int], cells: Sequence[str]) -> None:
        if self._data_type and self.padded is None and _PADDED.search(_joined(cells)):
            examples = zip(lines, cells, strict=True)
            self.padded = next(((line, cell) for line, cell in examples if _PADDED.search(_joined([cell]))), None)

    def _find_placeholders(self, lines: Sequence[int], cells: Sequence[str]) -> None:
        if len(self._placeholders) > 1:
            return
        for cell in {cell for cell in cells if not cell[:1].isdigit()}:  # none starts with a digit
            text = cell.strip()
            if PLACEHOLDER.fullmatch(text) and text not in NO_VALUES:
                self._placeholders.setdefault(cell, lines[cells.index(cell)])

    def _find_date_shapes(self, lines: Sequence[int], cells: Sequence[str]) -> None:
        if DateShape.OTHER in self.date_shapes and not _SHORT_START.search(_joined(cells)):
            return
        for cell in dict.fromkeys(cells):
            text = cell.strip()
            shape = DateShape.OTHER if self._has_given_format(text) else shape_of(text)
            if shape not in self.date_shapes and _is_filled(text):
                self.date_shapes[shape] = lines[cells.index(cell)], text

    def _has_given_format(self, text: str) -> bool:
        return self._date_format is not None and read_formatted(text, self._date_format) is not None

    def _may_be_date(self, text: str) -> bool:
        """Return True if a cell is a date in either order. 2004-05 may be a season, and 2004 a number."""
        if is_iso_day(text):
            return True
        if len(text) > 4 and self._has_given_format(text):
            return True
        if len(text) < 8 or text.isdigit() or (self._proves and _UNLIKE_A_DATE.search(text)):
            return False
        is_month_first = shape_of(text) in {DateShape.MONTH_FIRST, DateShape.MONTH_FIRST_WITH_POINTS}
        try:
            read_date(text, self._date_order or ("mdy" if is_month_first else "dmy"))
        except ValueError:
            return False
        return True

    def _find_list_marks(self, lines: Sequence[int], cells: Sequence[str]) -> None:
        for line, cell in zip(lines, cells, strict=True):
            if is_bracketed(cell):
                self.has_json = True
            elif cell.strip():
                for mark in ("", *filter(cell.__contains__, "|;,")):
                    self.list_marks.setdefault(mark, (line, cell.strip()))

    def _narrow(self, cells: Sequence[str], *, are_plain: bool) -> None:
        """Rule out each data type that can't hold all of these cells. `are_plain`: they match `_PLAIN_NUMBERS`."""
        filled = self._filled(cells, are_plain=are_plain)
        self._has_values |= bool(filled)
        texts = list(map(str.strip, filled))
        distinct = set(texts)
        if self._has_only_dated_ids:
            self._has_only_dated_ids = all(map(_DATED_ID.fullmatch, distinct))
            self._has_only_amounts &= all(map(_ROUND_AMOUNT.fullmatch, distinct))
        self._tests = {
            name: test
            for name, test in self._tests.items()
            if (name == "date" and read_plain_cells(distinct, name, None)) or all(map(test, distinct))
        }
        if "," in self._number_marks:
            with_commas = [] if are_plain else [text for text in texts if "," in text]
            self._surplus_of_commas += 2 * len(with_commas) - len(texts)
            self._is_unlike_a_list = self._is_unlike_a_list or any(map(_UNLIKE_A_LIST.search, with_commas))
        if self._number_marks and not all(map(_WHOLE_NUMBER.fullmatch, distinct)):
            self._narrow_numbers(distinct, are_plain=are_plain)

    def _filled(self, cells: Sequence[str], *, are_plain: bool) -> list[str]:
        """Return the cells that have a value. Only numbers are counted, so otherwise each distinct cell is enough."""
        return list(filter(None if are_plain else _is_filled, cells if self._number_marks else set(cells)))

    def _narrow_numbers(self, cells: Collection[str], *, are_plain: bool) -> None:
        """Rule out each decimal mark with which some of these cells are no numbers. Not all of them are whole."""
        text = _joined(cells)
        if self.needs_proof and self._has_codes(text, are_plain=are_plain):
            self._number_marks.clear()
        self._narrow_marks(cells, are_plain=are_plain)
        for mark in self._number_marks:
            self._has_fraction[mark] |= mark in text or "e" in text or "E" in text

    def _narrow_marks(self, cells: Collection[str], *, are_plain: bool) -> None:
        if self._is_key:
            self._number_marks.clear()
        for mark in list(self._number_marks):
            if not (are_plain and mark == ".") and not all(is_number(cell, mark) for cell in cells):
                self._number_marks.remove(mark)

    def _has_codes(self, text: str, *, are_plain: bool) -> bool:
        """Return True if joined cells may only resemble numbers. A column with both 1.9 and 1.10 has versions."""
        self._short_fractions.update(pattern for pattern in _SHORT_FRACTIONS if pattern.search(text))
        if len(self._short_fractions) == len(_SHORT_FRACTIONS):
            return True
        if _ID_COLUMN.search(self.name) and _LONG_FRACTION.search(text):
            return True
        return not are_plain and bool(_UNLIKE_A_NUMBER.search(text))

    def _find_marks(self, lines: Sequence[int], cells: Sequence[str], text: str) -> None:
        """Record the first number with each decimal mark in `marks`. `text` has the joined cells, with their signs."""
        if "." in text and not self.has_bare_thousands:
            self.has_bare_thousands = bool(_BARE_THOUSANDS.search(text))
        if all(mark in self.marks or mark not in text for mark in ".,"):
            return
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
        if not self._has_values or (self._has_only_dated_ids and not self._has_only_amounts):
            return "text"
        if self._date_format and "date" in self._tests:  # such as 20240325
            return "date"
        if mark := self._mark_of_numbers(decimal):
            return "number" if self._has_fraction[mark] else "int"
        return next(iter(self._tests), "text")

    def _mark_of_numbers(self, decimal: str) -> str | None:
        """Return the decimal mark with which all cells are numbers, or None if they are not."""
        return decimal if decimal in self._number_marks else None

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
        if self._needs_decimal and "," in self.marks:
            return Note(f"{self.name} is a text. If {self.quoted(',')} is a number", "decimal", ",")
        if self._needs_decimal:
            return Note(
                f"{self.name} is a text. If {self.quoted('?')} is a number, give its mark, ',' or", "decimal", "."
            )
        if self._stray:
            return self._advice_on_stray(*self._stray)
        text = (first or "").strip()
        if self._lacks_order and needs_order(text):
            return Note(f"{self.name} is a text. If {first} is a date, give its order, dmy or", "date_order", "mdy")
        if shape_of(text) == DateShape.SHORT_YEAR and not self._date_format:
            return Note(f"{self.name} is a text. If {first} is a date, give {short_year_advice(text)}")
        return None

    def _advice_on_stray(self, line: int, cell: str) -> Note:
        text = f"{self.name} is a text, because line {line} has the text {shortened(cell)}"
        if PLACEHOLDER.fullmatch(cell.strip()):
            return Note(f"{text}. If that means no value", "null", cell)
        return Note(f"{text}. To store numbers, correct that cell, or create the class first")


class SheetSurvey(CellSurvey):
    """Surveys a column of a sheet, in which numbers, dates and booleans are `TypedCell`s, and the rest are texts."""

    def __init__(
        self, name: str, data_type: str | None, options: Mapping[str, Any], *, is_key: bool, proves: bool = False
    ) -> None:
        super().__init__(name, data_type, options, is_key=is_key)
        self._proves = proves  # the texts of a sheet prove only dates
        self._reads_dates = (proves or self._date_format is not None) and not is_key
        self._has_typed_cells = False
        if self.is_new:
            self._number_marks = {"."}
            self._tests = {**_TESTS, "date": self._may_be_date}

    def _odd_numbers(self, cells: Sequence[Example]) -> list[int]:
        return [line for line, cell in cells if not isinstance(cell, TypedCell)]

    def _filled(self, cells: Sequence[str], *, are_plain: bool) -> list[str]:
        """Also rule out data types because of text cells. One such as "12" or "2.5" does not rule out numbers."""
        filled = list(filter(None if are_plain else _is_filled, cells))
        texts = [cell for cell in filled if not isinstance(cell, TypedCell)]
        self._has_typed_cells |= len(texts) < len(filled)
        if texts and (self._is_key or not self._reads_strings):
            kept = {"text[]", "number[]", "date"} if self._reads_dates else {"text[]", "number[]"}
            self._tests = {name: test for name, test in self._tests.items() if name in kept}
        for text in texts if self._number_marks else ():
            is_plain = is_number(text, ".") if self._reads_strings else _SHORTEST_NUMBER.fullmatch(text)
            if not is_plain or decimal_mark(text) == "?":
                self._number_marks.clear()
        return filled

    def _narrow_marks(self, cells: Collection[str], *, are_plain: bool) -> None:
        del are_plain
        if all(map(_is_float, cells)):
            self._has_fraction["."] |= any(abs(read_float(cell)) > LARGEST_INT for cell in cells)
        else:
            self._number_marks.clear()

    def _mark_of_numbers(self, decimal: str) -> str | None:
        del decimal
        return "." if self._number_marks and self._has_typed_cells else None


def _joined(cells: Collection[str]) -> str:
    """Return the cells with a line end before and after each, so that one search covers all of them."""
    return "\n" + "\n".join(cells) + "\n"


def _is_filled(cell: str) -> bool:
    text = cell.strip()
    return bool(text) and text.lower() not in NO_VALUES


def _is_float(cell: str) -> bool:
    try:
        read_float(cell)
    except ValueError:
        return False
    return True


def _list_test(kinds: tuple[type, ...]) -> Callable[[str], bool]:
    """Return a test for cells that hold a list, written as JSON or Python, with only items of these types."""

    def check(cell: str) -> bool:
        if not cell.startswith("["):
            return False
        try:
            items: Any = read_structure(cell)
        except ValueError, SyntaxError, RecursionError, MemoryError:
            return False
        if not (is_list(items) and all(type(item) in kinds for item in items)):
            return False
        return all(abs(item) <= LARGEST_INT for item in items if type(item) is int)  # the server may round others

    return check


_TESTS: dict[str, Callable[[str], bool]] = {
    "boolean": lambda cell: cell in {"t", "f"} or cell.lower() in {"true", "false"},
    "text[]": _list_test((str,)),
    "number[]": _list_test((int, float)),
}

_PROOFS: dict[str, Callable[[str], bool]] = {"boolean": lambda cell: cell.lower() in {"true", "false"}}
"""The tests that apply if the user has not asked for types. A column of t and f may hold codes."""

_WITH_PLACEHOLDERS = frozenset({*NUMBER_TYPES, "date", "boolean"})
