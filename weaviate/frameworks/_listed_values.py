"""The different values of a key, as the documents have them, and the least and the greatest of them."""

from datetime import UTC, datetime
from pprint import pformat
from typing import Any

from weaviate.frameworks._filters import (
    And,
    Filter,
    HasKey,
    Number,
    Or,
    as_number,
    as_time,
    items_of,
    on_the_clock,
    values_of,
)
from weaviate.frameworks._records import Records

_NUMBER, _TIME, _TEXT, _OTHER = range(4)


def distinct_values(records: Records, keys: list[str], filter: Filter) -> dict[str, list[Any]]:
    """Return the sorted values of each key in the documents that match. 1, 1.0, "1" and True are four values."""
    found: dict[str, dict[str, Any]] = {key: {} for key in keys}
    for metadata in records.find_metadata(And([filter, Or([HasKey(key) for key in keys])])):
        for key, by_spelling in found.items():
            items = (item for value in values_of(metadata, key) for item in items_of(value))
            by_spelling.update((_spelling(item), item) for item in items if item is not None)
    return {key: sorted(by_spelling.values(), key=_order) for key, by_spelling in found.items()}


def count_unequal(values: list[Any]) -> int:
    """Return the number of different values, where 1, 1.0 and True are one, as in a set."""
    return len({value if isinstance(value, Number) else _spelling(value) for value in values})


def _spelling(value: Any) -> str:
    return repr(value) if isinstance(value, str | Number) else pformat(value)  # which sorts the keys of dicts


def extremes(values: list[Any]) -> tuple[Any, Any]:
    """Return the least and the greatest of the numbers, or else of the times, or else of the texts."""
    kind = min((_order(value)[0] for value in values), default=_OTHER)
    if kind == _OTHER:
        return None, None
    if kind == _NUMBER:  # beside numbers, "12" counts as 12
        numbers = [value for value in values if _order(as_number(value))[0] == _NUMBER]
        numbers.sort(key=lambda value: _order(as_number(value)))
        return numbers[0], numbers[-1]
    of_one_kind = [value for value in values if _order(value)[0] == kind]
    return min(of_one_kind, key=_order), max(of_one_kind, key=_order)


def _order(value: Any) -> tuple[int, Any, str]:
    """Return a key that sorts values of all kinds. A time without a zone counts as UTC."""
    if isinstance(value, Number) and value == value:  # noqa: PLR0124  # NaN has no order
        return _NUMBER, value, repr(value)
    if time := as_time(value):
        zone = time.tzinfo if isinstance(time, datetime) else None
        return _TIME, on_the_clock(time).replace(tzinfo=zone or UTC), repr(value)
    return _TEXT if isinstance(value, str) else _OTHER, str(value), repr(value)
