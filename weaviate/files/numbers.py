"""Reads numbers with decimal points or decimal commas, and finds out which of the two a column has."""

from __future__ import annotations

import math
import re
from decimal import Decimal

LARGEST_INT = 2**53
"""Servers store whole numbers as floats, which are exact up to here."""

_LONGEST_KEY = 2**63

_ROUNDED_BY_EXCEL = 10**11
"""Excel writes whole numbers from here on as 1.23457E+11, without the other digits."""

_SPACES = " '\u2019\u00a0\u202f"


def _form(decimal: str, thousands: str) -> re.Pattern[str]:
    group = f"[{thousands}{_SPACES}]"
    whole = rf"[1-9]\d{{0,2}}(?:{group}\d{{3}})+|\d*"
    return re.compile(rf"[+-]?(?:{whole})(?:{decimal}\d*)?(?:[eE][+-]?\d+)?")


_FORMS = {".": _form(r"\.", ","), ",": _form(",", r"\.")}
_PLAIN = {
    ".": str.maketrans(dict.fromkeys(f"{_SPACES},")),
    ",": str.maketrans({**dict.fromkeys(f"{_SPACES}."), ",": "."}),
}
_SHORT = re.compile(r"-?\d{1,15}(?:\.\d+)?", re.ASCII)
_SHORT_INT = re.compile(r"-?\d{1,15}", re.ASCII)
"""Most numbers, which take less time."""

_UNDERSCORE = re.compile(r"(?<=\d)_(?=\d)")
_DIGIT = re.compile(r"\d")
_CODE = re.compile(r"\+|-?0\d|-?\d{16}")
_TWO_MEANINGS = re.compile(r"[+-]?[1-9]\d{0,2}[.,]\d{3}")
"""1.200 is a thousand or a bit more than one."""


class TooLargeError(ValueError):
    """A whole number would lose digits."""


def is_number(cell: str, decimal: str) -> bool:
    """Return True for numbers, but not for codes such as 0123 and +31, and long keys."""
    return bool(_FORMS[decimal].fullmatch(cell) and _DIGIT.search(cell) and not _CODE.match(cell))


def plain_number(cell: str, decimal: str) -> str:
    """Return a number with a decimal point and nothing between thousands. Raises `ValueError` if it is none."""
    text = _UNDERSCORE.sub("", cell.strip())
    if not _FORMS[decimal].fullmatch(text):
        raise ValueError(cell)
    return text.translate(_PLAIN[decimal])


def read_float(cell: str, decimal: str = ".") -> float:
    if decimal == "." and _SHORT.fullmatch(cell):
        return float(cell)
    text = plain_number(cell, decimal)
    number = float(text)
    if not math.isfinite(number):
        raise ValueError(cell)
    if LARGEST_INT < abs(number) < _LONGEST_KEY and text.lstrip("+-").isdigit():
        exact_int(int(text))
    return number


def read_int(cell: str, decimal: str = ".") -> int:
    """Return an int. Programs such as pandas write `5.0` if other cells of the column are empty."""
    if _SHORT_INT.fullmatch(cell):
        return int(cell)
    text = plain_number(cell, decimal).lower()
    number = Decimal(text) if math.isfinite(float(text)) else None
    if number is None or (number != int(number) and not float(text).is_integer()):
        raise ValueError(cell)
    is_exported = "e" in cell and abs(number) > LARGEST_INT  # the float that a server keeps for a large int
    if "e" in text and abs(number) >= _ROUNDED_BY_EXCEL and not is_exported:
        raise ValueError(cell)
    return exact_int(round(number))


def exact_int(number: int) -> int:
    """Return the number, or raise `TooLargeError` if the server would round it."""
    if loses_digits(number):
        raise TooLargeError(number)
    return number if abs(number) <= LARGEST_INT else int(float(number))


def loses_digits(number: int) -> bool:
    """Return True if servers would store another number. They write a float of this size as a rounded whole number."""
    if abs(number) <= LARGEST_INT:
        return False
    return abs(number) >= _LONGEST_KEY or number not in {int(float(number)), int(Decimal(repr(float(number))))}


def decimal_mark(cell: str) -> str:
    """Return "." or "," if a number has this decimal mark, "?" if it can have either, and "" for all other texts."""
    text = cell.strip()
    if _TWO_MEANINGS.fullmatch(text):
        return "?"
    point, comma = (bool(_FORMS[mark].fullmatch(text)) for mark in ".,")
    return "" if point == comma else "." if point else ","
