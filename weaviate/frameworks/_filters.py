"""The filter that all three stores translate theirs into, and `matches`, which defines what it means.

`matches` judges the metadata as it was given. docs/reference/stores.md has its rules in words.
"""

import json
import math
import re
from collections.abc import Callable, Iterable, Mapping
from contextlib import suppress
from dataclasses import dataclass
from datetime import date, datetime, time
from decimal import Decimal
from functools import lru_cache
from operator import eq, ge, gt, le, lt
from typing import Any, Literal, TypeAlias

from weaviate.frameworks._metadata_json import from_json, to_json

Operator: TypeAlias = Literal["==", "<", "<=", ">", ">=", "contains", "has_text", "has_text_in_any_case"]
Number: TypeAlias = int | float | Decimal
Filter: TypeAlias = "And | Or | Not | HasId | HasKey | HasLabel | Compare | Inside"

RANGES: dict[str, Callable[[Any, Any], bool]] = {"<": lt, "<=": le, ">": gt, ">=": ge}
LISTS = (list, tuple, set, frozenset)

# `fromisoformat` takes more forms, which can be names, such as 20260301_1200, or periods: 2026-03-01 09:00-10:00.
_DAY_OR_TIME = re.compile(r"\d{4}-\d\d-\d\d\Z|\s*\d{4}-\d\d-\d\d([Tt]\d\d| \d\d(?!:\d\d-))")
_NUMBER_OR_BOOLEAN = re.compile(r"-?\d[-+.e\d]*|true|false")
_STARTS_WITH_A_YEAR = re.compile(r"\d{4}-")


@dataclass(frozen=True)
class And:
    """All parts match. Without parts, every document does."""

    parts: list[Filter]


@dataclass(frozen=True)
class Or:
    """One of the parts matches. Without parts, no document does."""

    parts: list[Filter]


@dataclass(frozen=True)
class Not:
    part: Filter


@dataclass(frozen=True)
class HasId:
    ids: frozenset[str]


@dataclass(frozen=True)
class HasKey:
    """The key has another value than None. With `is_filled`, also another one than "" and `[]`."""

    key: str
    is_filled: bool = False


@dataclass(frozen=True)
class HasLabel:
    """A key that the store itself writes has one of these texts. Its property holds such a text unchanged."""

    key: str
    labels: frozenset[str]


@dataclass(frozen=True)
class Compare:
    """The key's value passes the operator for one of `values`. `compare` creates this filter.

    `read_time` is Haystack's way with times: it reads any text for a range, and a time needs no zone to equal another.
    """

    key: str
    operator: Operator
    values: list[Any]
    read_time: Callable[[str], datetime | None] | None = None


@dataclass(frozen=True)
class Inside:
    """The part matches the metadata that `read` takes from the document's. Only the client judges it."""

    read: Callable[[Mapping[Any, Any]], Mapping[Any, Any]]
    part: Filter


EVERYTHING = And([])
NOTHING = Or([])


def has_id(ids: Iterable[object]) -> HasId:
    """Return a filter for the documents with these ids."""
    if isinstance(ids, str):
        raise TypeError(f"ids must be a list, but is the text {ids!r:.80}: put it into a list")
    return HasId(frozenset(map(str, ids)))


def compare(
    key: str, operator: Operator, values: Iterable[object], read_time: Callable[[str], datetime | None] | None = None
) -> Compare:
    """Return a comparison. Raises `ValueError` for a value that the operator does not take."""
    try:
        plain: list[Any] = from_json(to_json({key: list(values)}))[key]  # as in a write, for enums and numpy
    except TypeError as error:
        raise ValueError(f"in the filter, {error}") from None
    for value in plain:
        if value is None or (operator in RANGES and not isinstance(value, Number | str | date)):
            raise ValueError(f"can't compare the key {key!r:.80} with {value!r:.80}: give a number, a text or a date")
    return Compare(key, operator, plain, read_time)


def matches(filter: Filter, document_id: str, metadata: Mapping[Any, Any]) -> bool:
    """Return True if a document matches. Whatever else selects documents must agree with this function."""
    match filter:
        case And(parts):
            return all(matches(part, document_id, metadata) for part in parts)
        case Or(parts):
            return any(matches(part, document_id, metadata) for part in parts)
        case Not(part):
            return not matches(part, document_id, metadata)
        case Inside(read, part):
            return matches(part, document_id, read(metadata))
        case HasId(ids):
            return document_id in ids
        case HasLabel(key, labels):
            return isinstance(metadata.get(key), str) and metadata[key] in labels
        case HasKey(key, is_filled):
            return any(not is_filled or value not in ("", []) for value in values_of(metadata, key))
        case Compare(key):
            return any(_passes(value, filter) for value in values_of(metadata, key))


def refuse_everything(filter: Filter, call_for_all: str) -> Filter:
    """Return the filter of a delete or an update. Raise `ValueError` if an empty list lets every document match."""
    if _is_always(filter, answer=True):
        raise ValueError(
            "the filter has an empty list or text, so it matches every document. "
            f"Give a value, or skip the call. If you mean all documents, {call_for_all}"
        )
    return filter


def _is_always(filter: Filter, *, answer: bool) -> bool:
    """Return True if `matches` gives this answer whatever the document is, because a list in the filter is empty."""
    match filter:
        case And(parts) | Or(parts):
            needed = all if isinstance(filter, And) == answer else any
            return needed(_is_always(part, answer=answer) for part in parts)
        case Not(part):
            return _is_always(part, answer=not answer)
        case HasId(values) | Compare(values=values):
            return not answer and not values
        case _:
            return False


def compared_keys(filter: Filter) -> frozenset[str]:
    match filter:
        case And(parts) | Or(parts):
            return frozenset(key for part in parts for key in compared_keys(part))
        case Not(part):
            return compared_keys(part)
        case _:
            return frozenset([filter.key] if isinstance(filter, Compare) else [])


def values_of(metadata: Mapping[Any, Any], key: object) -> list[Any]:
    """Return a key's value, unless it is None. A key that is no text counts as its text, so there can be two."""
    name = key if isinstance(key, str) else str(key)
    return [value for each, value in metadata.items() if value is not None and str(each) == name]


def items_of(value: Any) -> list[Any]:
    """Return the items of a list, or a single value as the only item."""
    return list(value) if _is_list(value) else [value]


def _is_list(value: object) -> bool:
    return isinstance(value, LISTS)


def _passes(value: Any, filter: Compare) -> bool:
    """Compare as Python does, except that a list matches by one item, and that `_comparable` converts values."""
    items, wanted = items_of(value), filter.values
    match filter.operator:
        case "contains":
            return isinstance(value, str | dict) and any(part in value for part in wanted)
        case "has_text":
            return any(part in item for item in items if isinstance(item, str) for part in wanted)
        case "has_text_in_any_case":
            return any(part.lower() in item.lower() for item in items if isinstance(item, str) for part in wanted)
        case "==":
            if any(each in wanted for each in [value, *items]):
                return True
        case _:
            items = _in_a_range(value, filter)
    pairs = (_comparable(item, each, filter) for item in items for each in wanted)
    operator: Callable[[Any, Any], bool] = RANGES.get(filter.operator, eq)
    return any(operator(*pair) for pair in pairs if pair)


def _in_a_range(value: Any, filter: Compare) -> list[Any]:
    """Return the items of a value that a range compares."""
    if _is_list(value):  # nothing on the server shows that a list has an infinite item
        return [item for item in value if item not in (math.inf, -math.inf)]
    if filter.read_time and isinstance(value, str) and isinstance(filter.values[0], date):
        return [as_time(value) or filter.read_time(value)]
    return [value]


def _comparable(item: Any, wanted: Any, filter: Compare) -> tuple[Any, Any] | None:
    """Return a stored item and a filter's value as two values of one kind, or None if their kinds differ."""
    if item is None or isinstance(item, (dict, *LISTS)):
        return None
    if isinstance(wanted, Number) or isinstance(item, int | float):
        return _numbers(item, wanted)
    if (wanted_time := as_time(wanted)) is None:
        return (_as_text(item), wanted) if isinstance(wanted, str) else None
    if (item_time := as_time(item)) is not None:
        return _times(item_time, wanted_time, needs_zone=filter.read_time is None)
    # Texts such as "2026-03" and "2026-03-01 09:00 UTC" sort as their times do.
    if filter.operator in RANGES and not filter.read_time and _STARTS_WITH_A_YEAR.match(text := str(item).strip()):
        return text, _as_text(wanted)
    return None


def _numbers(item: Any, wanted: Any) -> tuple[Number, Number] | None:
    first = as_number(item if isinstance(item, Number) else str(item).strip())
    second = as_number(wanted)
    if first is None or second is None or first != first or second != second:  # noqa: PLR0124  # a Decimal refuses NaN
        return None
    # True equals 1 in Python, but "true" is no number and "1" is no boolean.
    has_text = not (isinstance(item, Number) and isinstance(wanted, Number))
    return None if has_text and isinstance(first, bool) != isinstance(second, bool) else (first, second)


def _times(item: date, wanted: date, *, needs_zone: bool) -> tuple[Any, Any]:
    """Return two times as instants if both have a zone, and otherwise as what their clocks show."""
    if has_zone(item) and has_zone(wanted):
        return item, wanted
    return (item.isoformat(), wanted.isoformat()) if needs_zone else (on_the_clock(item), on_the_clock(wanted))


def _as_text(value: object) -> str:
    return value.isoformat() if isinstance(value, date) else str(value)


def as_number(value: object) -> Number | None:
    """Return a number or a boolean, also for a text that spells one as JSON does. So "7" is 7, but "007" is None."""
    if isinstance(value, Decimal):
        if value.is_finite() and value == value.to_integral():
            return int(value)
        return value if value.is_finite() and Decimal(repr(float(value))) != value else float(value)
    if isinstance(value, str) and _NUMBER_OR_BOOLEAN.fullmatch(value):
        with suppress(ValueError):
            number: Number = json.loads(value)
            return number if json.dumps(number) == value else None
    return value if isinstance(value, int | float) else None


def as_time(value: object) -> date | None:
    """Return a `date` or a `datetime`, also for its ISO text."""
    if isinstance(value, str) and _DAY_OR_TIME.match(value):
        return _parse_time(value.strip())
    return value if isinstance(value, date) else None


@lru_cache(maxsize=1024)
def _parse_time(text: str) -> date | None:
    try:
        return date.fromisoformat(text) if len(text) == len("2026-03-01") else datetime.fromisoformat(text)
    except ValueError:
        return None


def has_zone(value: date) -> bool:
    return isinstance(value, datetime) and value.tzinfo is not None


def on_the_clock(value: date) -> datetime:
    """Return a time without its zone, or the midnight at which a day starts."""
    return value.replace(tzinfo=None) if isinstance(value, datetime) else datetime.combine(value, time())
