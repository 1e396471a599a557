"""Compare the ranges of a filter in the client, so that reading all matches takes linear time.

For each page, a server reads every value of a range, unless the property has a range index. With many values and many
pages, it is faster to read the other objects too.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING, NamedTuple

from weaviate._core.definitions import properties_by_name
from weaviate._query.conditions import (
    COMPARISONS,
    RANGES,
    VALUE_KEYS,
    combined,
    comparable,
    order_value,
    property_of,
    required_filters,
)

if TYPE_CHECKING:
    from collections.abc import Callable, Sequence

    from weaviate.types import JsonObject

# Costs, in the time that a server takes for one value of a range.
_OBJECT_COST = 5
_REQUEST_COST = 1000


class _Range(NamedTuple):
    name: str
    data_type: str
    compare: Callable[[float, float], bool]
    bound: float

    def matches(self, row: JsonObject) -> bool:
        value = order_value(row.get(self.name), self.data_type)
        return value is not None and self.compare(value, self.bound)


@dataclass(frozen=True, slots=True)
class RangeScan:
    """A filter in two parts: the server finds the candidates by `rest`, and the client checks their `ranges`."""

    ranges: tuple[_Range, ...]
    rest: JsonObject | None

    @classmethod
    def of(cls, where: JsonObject, definition: JsonObject) -> RangeScan | None:
        """Divide a checked filter. Return None if it has no slow range that all matches must be in."""
        ranges: list[_Range] = []
        others: list[JsonObject] = []
        for clause in required_filters(where):
            if (slow := _slow_range(clause, definition)) is None:
                others.append(clause)
            else:
                ranges.append(slow)
        if not ranges:
            return None
        return cls(tuple(ranges), combined("And", *others) if others else None)

    @property
    def properties(self) -> list[str]:
        """The properties that `matches` reads."""
        return [*dict.fromkeys(each.name for each in self.ranges)]

    def matches(self, row: JsonObject) -> bool:
        """Return True if a candidate is in all ranges."""
        return all(each.matches(row) for each in self.ranges)

    def is_cheaper(self, sample: Sequence[JsonObject], share: float, batch_size: int) -> bool:
        """Return True if the scan is faster than the whole filter. `sample` is that `share` of all candidates."""
        pages = sum(map(self.matches, sample)) / share / batch_size
        values = sum(len({row[each.name] for row in sample if each.matches(row)}) for each in self.ranges)
        return pages * values > len(sample) * (_OBJECT_COST + _REQUEST_COST / batch_size)


def _slow_range(clause: JsonObject, definition: JsonObject) -> _Range | None:
    name = property_of(clause) or ""
    item = properties_by_name(definition).get(name)
    if item is None or item.get("indexRangeFilters") or clause["operator"] not in RANGES:
        return None
    data_type = item["dataType"][0]
    bound = comparable(clause.get(VALUE_KEYS.get(data_type, "")), data_type)
    return None if bound is None else _Range(name, data_type, COMPARISONS[clause["operator"]], bound)
