"""One pass over the values of a write, which marks what a rule may care about. Unmarked writes run no rule.

A mark is a bit. It may be a false alarm, so each rule looks at the values again.
"""

import datetime
import re
from collections.abc import Iterable, Mapping, Sequence
from itertools import chain
from typing import Any, cast

import orjson

from weaviate._core.arguments import has_rows
from weaviate._core.objects import fields_beside_beacon, has_unreadable_coordinates
from weaviate.connect.encoding import encode_json
from weaviate.types import is_list_or_tuple, is_mapping, is_object

ALWAYS = 1 << 0
TYPED = 1 << 1  # the call has a typed class or a typed object
READ = 1 << 2  # a typed object that was read from a server
NONE = 1 << 3
EMPTY = 1 << 4  # an empty list
BLANK = 1 << 5  # a text that is empty, or only white space
HASH = 1 << 6  # a text as long as a SHA-256
BIG_INT = 1 << 7
FAR_DATE = 1 << 8
WHOLE_FLOAT = 1 << 9
PLACE = 1 << 10  # coordinates with a third field
ROWS = 1 << 11  # a vector that is a list of lists
SPELLINGS = 1 << 12  # two keys such as "title" and "Title"
OPEN_TEXT = 1 << 13  # a row of `with_extra_properties` that has a `RESPELLED` text
LOOKALIKE = 1 << 14  # a nested object that the server can mistake for coordinates or for a reference
HREF = 1 << 15  # a reference as a read returns it

EXACT = 2**53
"""Up to this size, a 64-bit float holds every integer."""

_UUID = r"[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}"
RESPELLED = re.compile(rf"(?!{_UUID}\Z)(?i:[0-9a-f]{{32}}|(?:urn:uuid:)?{_UUID}|.{_UUID}.)")
"""A text that the server can read as a uuid, and would then return in another spelling."""

_IN_JSON = (
    (BLANK, re.compile(rb'[\[,]"(?:[^\x21-\x7e]|\\[a-z])*"[\],]')),
    (BIG_INT, re.compile(rb"\d{16}(?<![.\d]\d{16})")),
    (FAR_DATE, re.compile(rb'"(?:0\d|1[0-6]|2[2-9]|[3-9]\d)\d\d-\d\d-\d\dT')),
    (WHOLE_FLOAT, re.compile(rb"\.0[\],}]")),
    (LOOKALIKE | HREF, re.compile(rb'"beacon":')),
)

# The values don't show these marks. A job sets them, by the columns of its source and the arguments of its call.
PARTIAL, IMPLIED_KEY, COPY, VECTOR_COLUMN = (1 << n for n in range(24, 28))


def marks_of(values: Mapping[str, Any], vector: Any) -> int:
    """Return the marks of the properties and the argument `vector` of one write."""
    try:
        marks = marks_of_values(values.values())
        may_have_capital = len(values) > 1 and min(values) < "a"  # this test saves the next one for most writes
        if may_have_capital and len(set(map(str.lower, values))) < len(values):
            marks |= SPELLINGS
    except RecursionError, TypeError:  # sending the write reports a value that contains itself, or a wrong key
        return 0
    if vector is not None and _may_have_rows(vector):
        marks |= ROWS
    return marks


def marks_of_many(entries: Sequence[tuple[Any, str, Any]]) -> int:
    """Return the marks that any of several writes may have, in far less time than `marks_of` takes for each.

    An entry has the properties, the uuid and the vector of a write. The properties of a failed one are no dict.
    """
    rows: list[dict[str, Any]] = [values for values, _, _ in entries if values.__class__ is dict]
    names = dict.fromkeys(set[str]().union(*rows), False)
    try:
        marks = marks_of(names, None) | marks_of_values(chain.from_iterable(map(dict[str, Any].values, rows)))
    except RecursionError, TypeError:
        return ~0
    may_have_rows = any(_may_have_rows(vector) for _, _, vector in entries if vector is not None)
    return marks | ROWS if may_have_rows else marks


def marks_of_values(values: Iterable[Any]) -> int:
    """Return the marks of some values. Every write passes this loop, so the common types need no call."""
    marks = 0
    for value in values:
        kind = value.__class__
        if kind is str:
            size = len(value)
            if not size or value.isspace():
                marks |= BLANK
            elif size == 64:
                marks |= HASH
            elif 19 < size < 40 and value[10] == "T" and not "1678" < value < "2262":
                marks |= FAR_DATE
        elif kind is int:
            if not -EXACT <= value <= EXACT:
                marks |= BIG_INT
        elif kind is float:
            marks |= WHOLE_FLOAT if value.is_integer() else 0
        elif kind is not bool:
            marks |= _marks_of_other(value)
    return marks


def _marks_of_list(values: list[Any]) -> int:
    if not values:
        return EMPTY
    first = values[0]
    is_for_numbers = type(first) is float and not first.is_integer()  # no rule applies to a `number[]` property
    return 0 if is_for_numbers else marks_of_values(values)


def _marks_of_other(value: Any) -> int:
    if value is None:
        return NONE
    if type(value) is list:
        return _marks_of_list(cast("list[Any]", value))
    if type(value) is dict:
        fields = cast("dict[str, Any]", value)
        return marks_of_values(fields.values()) | _marks_of_fields(fields)
    if isinstance(value, datetime.date):
        return 0 if 1678 <= value.year < 2262 else FAR_DATE
    if isinstance(value, str):  # of a subclass, such as numpy's or an enum
        return marks_of_values([str.__str__(value)])
    if getattr(getattr(value, "dtype", None), "kind", None) in {"f", "i", "u"} and hasattr(value, "tolist"):
        return marks_of_values([value.tolist()])
    return _marks_in_json(value) | (_marks_of_fields(value) if is_mapping(value) else 0)


def _marks_of_fields(fields: Mapping[str, Any]) -> int:
    marks = LOOKALIKE if "beacon" in fields and fields_beside_beacon(fields) else 0
    if "href" in fields:
        marks |= HREF
    if "latitude" not in fields:
        return marks
    if len(fields) > 2:
        return marks | PLACE
    return marks | LOOKALIKE if has_unreadable_coordinates(fields) else marks


def _marks_in_json(value: Any) -> int:
    """Return the marks of a value of any other type, such as a tuple."""
    try:
        encoded = encode_json([value], "")
    except TypeError, ValueError:  # sending it raises the error
        return 0
    if encoded == b"[[]]":
        return EMPTY
    return sum(mark for mark, pattern in _IN_JSON if pattern.search(encoded))


def _has_respelled_text(value: Any) -> bool:
    if isinstance(value, str):
        return RESPELLED.fullmatch(value) is not None
    if is_list_or_tuple(value):
        return any(map(_has_respelled_text, value))
    return is_object(value) and any(map(_has_respelled_text, value.values()))


def marks_of_extra_values(values: Mapping[str, Any]) -> int:
    """Return the mark of the values that `with_extra_properties` has added to a row."""
    try:
        return OPEN_TEXT if _has_respelled_text([*values.values()]) else 0
    except RecursionError:  # sending the write reports a value that contains itself
        return 0


def _may_have_rows(vector: Any) -> bool:
    kind = vector.__class__
    if kind is list:
        return bool(vector) and not isinstance(vector[0], float) and bool(has_rows(vector))
    if kind is dict:
        return any(map(_may_have_rows, vector.values()))
    return (kind is tuple or getattr(vector, "ndim", 1) > 1) and bool(has_rows(vector))


def plain(value: Any) -> Any:
    """Return a value as the JSON types that the server gets."""
    if type(value) in {str, int, float}:
        return value
    return orjson.loads(encode_json(value, "properties"))
