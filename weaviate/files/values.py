"""Reads values by the data type of their property: texts as databases, spreadsheets and pandas write them."""

from __future__ import annotations

import ast
import re
from functools import partial
from io import StringIO
from tokenize import NAME, NUMBER, STRING, TokenError, generate_tokens
from typing import TYPE_CHECKING, Any, TypeAlias, cast

import orjson

from weaviate._core.arguments import PRIMITIVE_TYPES, beacon_of
from weaviate.files.dates import needs_order, read_date
from weaviate.files.numbers import LARGEST_INT, TooLargeError, exact_int, read_float, read_int
from weaviate.types import is_list

if TYPE_CHECKING:
    from collections.abc import Callable

Reader: TypeAlias = "Callable[[Any], Any]"
"""Returns the value to store, or None if there is none. Raises `ValueError` with what was expected."""

VECTOR = "vector"
"""The data type of columns with vectors."""

DATABASE_NULL = r"\N"
NULLS = frozenset({"null", "na", "n/a", "#n/a", "nan", "nat", "none", "<na>", DATABASE_NULL.lower()})
"""Texts that stand for no value, in lower case. They don't in columns of texts."""

NUMBER_TYPES = frozenset({"int", "number"})
TEXT_TYPES = frozenset({"text", "string", "blob", "uuid", "blobHash"})

_BOOLEANS = {
    **dict.fromkeys(["true", "t", "yes", "y", "1", "1.0"], True),
    **dict.fromkeys(["false", "f", "no", "n", "0", "0.0"], False),
}
_EXPECTED = {
    "boolean": "boolean: true or false",
    "date": "a date such as 2024-03-25",
    "int": "int",
    "number": "a number such as 12.5",
    VECTOR: "a vector such as [0.1, 0.9]",
}
_TOO_LARGE = "at most 9007199254740992 (2^53), because servers round larger numbers: use a property of type text"
_ORDER = ", or the order of day and month: dmy or mdy as date_order (--date-order)"
_LONGEST_KEY = 2**63
_NUMPY_SCALAR = re.compile(r"np\.(?:float|u?int)\d+\(([^()]*)\)")
_NUMBERS = re.compile(r"\[[-+.\deE\s]*\]", re.ASCII)


def cell_reader(data_type: str, decimal: str = ".", date_order: str | None = None) -> Reader:
    """Return the function that reads strings for a property that is not of `TEXT_TYPES`."""
    return partial(_read_cell, _parser(data_type, decimal, date_order), data_type)


def value_reader(data_type: str, decimal: str = ".", date_order: str | None = None) -> Reader | None:
    """Return the function that reads values that have a type, or None if they are stored as they are."""
    if data_type in TEXT_TYPES:
        return None
    read_item = value_reader(data_type[:-2], decimal, date_order) if data_type.endswith("[]") else None
    return partial(_read_value, cell_reader(data_type, decimal, date_order), read_item, data_type)


def _read_cell(parse: Reader, data_type: str, cell: str) -> Any:
    try:
        return parse(cell)
    except TooLargeError:
        raise ValueError(_TOO_LARGE) from None
    except (ValueError, KeyError, SyntaxError, TypeError, ArithmeticError, RecursionError, MemoryError):
        text = cell.strip().lower()
        if not text or text in NULLS:
            return None
        hint = _ORDER if data_type == "date" and needs_order(cell) else ""
        raise ValueError(_expected(data_type) + hint) from None


def _expected(data_type: str) -> str:
    if data_type.endswith("[]"):
        return 'a list such as ["sea", "tides"]' if data_type == "text[]" else f"{data_type}: a list as in JSON"
    if data_type in _EXPECTED:
        return _EXPECTED[data_type]
    return f"{data_type} as JSON" if data_type in PRIMITIVE_TYPES else "a uuid, or a JSON list of beacons"


def _parser(data_type: str, decimal: str, date_order: str | None) -> Reader:
    if data_type.endswith("[]"):
        return partial(_read_list, value_reader(data_type.removesuffix("[]"), ".", date_order))
    if data_type == "phoneNumber":
        return lambda cell: {"input": cell.strip()} if cell.strip().startswith("+") else read_structure(cell)
    parsers: dict[str, Reader] = {
        "boolean": lambda cell: _BOOLEANS[cell.strip().lower()],
        "date": partial(read_date, order=date_order) if date_order else read_date,
        "int": read_int if decimal == "." else partial(read_int, decimal=decimal),
        "number": read_float if decimal == "." else partial(read_float, decimal=decimal),
        VECTOR: partial(_read_list, None),
    }
    if data_type in parsers:
        return parsers[data_type]
    return read_structure if data_type in PRIMITIVE_TYPES else _read_reference


def _read_value(read_cell: Reader, read_item: Reader | None, data_type: str, value: Any) -> Any:
    """Return a value that has a type already as the one of its property."""
    kind = cast("type[object]", type(value))
    if kind is str:
        return read_cell(value)
    if kind is float:
        return int(value) if data_type == "int" and value.is_integer() and abs(value) < _LONGEST_KEY else value
    if kind is int:
        if data_type == "boolean" and value in {0, 1}:
            return bool(value)
        if data_type == "number" and abs(value) >= _LONGEST_KEY:  # a float, as servers write it
            return float(value)
        try:
            return exact_int(value) if data_type != "number" or abs(value) <= LARGEST_INT else float(exact_int(value))
        except TooLargeError:
            raise ValueError(_TOO_LARGE) from None
    if kind is list and read_item:
        return [read_item(item) for item in value]
    return value


def _read_list(read_item: Reader | None, cell: str) -> list[Any]:
    items = read_structure(cell)
    if not is_list(items):
        raise TypeError(cell)
    return items if read_item is None else [read_item(item) for item in items]


def _read_reference(cell: str) -> Any:
    return orjson.loads(cell) if cell.startswith("[") else cell


def read_structure(cell: str) -> Any:
    """Return a list or an object from JSON, or as Python, pandas and numpy print it."""
    try:
        return orjson.loads(cell)
    except ValueError:
        text = cell.strip()
        if text.lstrip("[").startswith("np."):
            text = _NUMPY_SCALAR.sub(r"\1", text)
        if _NUMBERS.fullmatch(text):
            return [float(number) for number in text[1:-1].split()]
        if not text.startswith(("[", "{", "(")):
            raise
        value = ast.literal_eval(_with_commas(text))
        return list(cast("tuple[Any, ...]", value)) if isinstance(value, tuple) else value


def _with_commas(text: str) -> str:
    """Put commas between the items of an array, because numpy prints none. Python would join texts without them."""
    parts: list[str] = []
    follows_item = False
    try:
        for token in generate_tokens(StringIO(f"({text})").readline):
            if not token.string.strip():  # a line end
                continue
            is_item = token.type in {NAME, NUMBER, STRING}
            if follows_item and (is_item or token.string in {"[", "{", "-", "..."}):
                parts.append(",")
            parts.append(token.string)
            follows_item = is_item or token.string in {"]", "}"}
    except TokenError:
        raise ValueError(text) from None
    return "".join(parts).strip()


def references(value: Any, classes: list[str]) -> list[Any]:
    """Return the value of a property that refers to `classes`. References may be uuids or beacons instead of dicts."""
    class_name = classes[0] if len(classes) == 1 else None
    items = value if is_list(value) else [value]
    return [{"beacon": beacon_of(item, class_name)} if isinstance(item, str) else item for item in items]
