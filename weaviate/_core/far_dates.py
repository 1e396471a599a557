"""Warn about dates that servers compare wrongly. They index a date as nanoseconds in 64 bits, which overflow."""

from __future__ import annotations

import re
from typing import Any

import orjson

from weaviate.types import is_list, is_object
from weaviate.warnings import Warnings

DATE_KEYS = frozenset({"valueDate", "valueString", "valueText"})
"""The keys of a filter that may have a date. Search messages have one field for all of them."""

_FAR_YEAR = r"(?:0\d|1[0-6]|2[2-9]|[3-9]\d)\d\d-\d\d-\d\dT"
_FAR_DATE = re.compile(rf"{_FAR_YEAR}[\d:.]+(Z|[+-][\d:]+)")
_IN_JSON = re.compile(f'"{_FAR_YEAR}'.encode())
_HYPHEN = ord("-")
_FIRST, _LAST = "1677-09-22", "2262-04-10"
"""The first and the last whole day that fit."""


def warn_of_far_dates(value: Any, place: str) -> None:
    """Warn about far dates in a JSON value. The text has no date, so that Python shows it once for a whole import."""
    if isinstance(value, str):
        if _FAR_DATE.fullmatch(value) and not _FIRST <= value[:10] <= _LAST:
            Warnings.date_out_of_range(place, f"before {_FIRST}" if value < _FIRST else f"after {_LAST}")
    elif is_object(value):
        for key, item in value.items():
            warn_of_far_dates(item, f"{place}.{key}")
    elif is_list(value):
        for item in value:
            warn_of_far_dates(item, place)


def warn_of_far_properties(encoded: bytes) -> None:
    """Warn about far dates in the properties of an object. Their JSON is read only if it may have one."""
    if _HYPHEN in encoded and _IN_JSON.search(encoded):  # the first test takes far less time
        warn_of_far_dates(orjson.loads(encoded), "properties")


def may_have_far_date(query: str) -> bool:
    """Return False if the text of a query surely has no far date. That saves parsing it."""
    return re.search(f'"{_FAR_YEAR}', query) is not None
