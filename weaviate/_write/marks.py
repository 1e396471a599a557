"""One pass over the values of a write, which marks what a rule may care about. Unmarked writes run no rule."""

from __future__ import annotations

import datetime
import re
from typing import Any

import orjson

from weaviate._core.arguments import has_rows
from weaviate.connect.encoding import encode_json
from weaviate.types import is_mapping

ALWAYS, TYPED, READ, NONE, EMPTY, BLANK, HASH, BIG_INT, FAR_DATE, WHOLE_FLOAT, PLACE, ROWS = (1 << n for n in range(12))

EXACT = 2**53
_IN_JSON = (
    (BLANK, re.compile(rb'[\[,]"(?:[^\x21-\x7e]|\\[a-z])*"[\],]')),
    (BIG_INT, re.compile(rb"[\[,:]-?\d{16,}[\],}]")),
    (FAR_DATE, re.compile(rb'"(?:0\d|1[0-6]|2[2-9]|[3-9]\d)\d\d-\d\d-\d\dT')),
    (WHOLE_FLOAT, re.compile(rb"\.0[\],}]")),
)

# The values don't show these marks. A job sets them, by the columns of its source and the arguments of its call.
PARTIAL, IMPLIED_KEY, COPY, VECTOR_COLUMN = (1 << n for n in range(24, 28))


def marks_of(values: Any, vector: Any) -> int:
    """Return the marks of the properties and the vector of one write. A mark may be a false alarm."""
    marks = 0
    for value in values.values():
        kind = type(value)
        if kind is str:
            size = len(value)
            if size == 64:
                marks |= HASH
            elif 19 < size < 36 and value[10] == "T" and not "1678" < value < "2262":
                marks |= FAR_DATE
            if not size or value.isspace():
                marks |= BLANK
        elif kind is int:
            if not -EXACT <= value <= EXACT:
                marks |= BIG_INT
        elif kind is float:
            if value.is_integer():
                marks |= WHOLE_FLOAT
        elif value is None:
            marks |= NONE
        elif isinstance(value, datetime.date):
            if not 1678 <= value.year < 2262:
                marks |= FAR_DATE
        elif kind is not bool:
            marks |= _marks_of_other(value)
    if type(vector) is dict and any(each is not None and _may_have_rows(each) for each in vector.values()):
        marks |= ROWS
    return marks


def _may_have_rows(vector: Any) -> bool:
    return (type(vector) is list or hasattr(vector, "ndim")) and bool(has_rows(vector))


def _marks_of_other(value: Any) -> int:
    """Return the marks of a list, a nested object, or a value such as numpy's, from its JSON."""
    try:
        encoded = encode_json(value if type(value) is list else [value], "")
    except (TypeError, ValueError):  # sending it raises the error
        return 0
    if encoded == b"[]":
        return EMPTY
    marks = PLACE if is_mapping(value) and len(value) > 2 and "latitude" in value else 0
    for mark, pattern in _IN_JSON:
        if pattern.search(encoded):
            marks |= mark
    return marks


def plain(value: Any) -> Any:
    """Return a value as the JSON types that the server gets."""
    return value if type(value) in {str, int, float} else orjson.loads(encode_json(value, "properties"))
