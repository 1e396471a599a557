"""Evaluates the range conditions of a filter in the client, so that reading all matches takes linear time.

For a condition such as `price > 10`, the server reads every value in the range again for each page, unless the property
has a range index. With many values and many pages, it is faster to also fetch the objects outside the range and discard
them in the client.
"""

from __future__ import annotations

from dataclasses import dataclass
from math import inf
from typing import TYPE_CHECKING, NamedTuple

from weaviate._core.definitions import data_type_of, has_range_index, properties_by_name
from weaviate._core.objects import COMPARISONS, RANGES
from weaviate._query.conditions import VALUE_KEYS, combined, comparable, order_value, property_of, required_filters
from weaviate._query.workarounds.int_look_ups import LARGEST, SMALLEST, large_ranges

if TYPE_CHECKING:
    from collections.abc import Callable, Collection, Sequence

    from weaviate.types import JsonObject

# Estimated costs. The unit is the time that the server needs to read one value of a range.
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

    def overlaps(self, lowest: float, highest: float) -> bool:
        return self.compare(lowest, self.bound) or self.compare(highest, self.bound)


@dataclass(frozen=True, slots=True)
class RangeScan:
    """A filter split in two: the server finds candidates with `rest`, and the client checks the `ranges`."""

    ranges: tuple[_Range, ...]
    rest: JsonObject | None

    @classmethod
    def of(cls, where: JsonObject, definition: JsonObject) -> RangeScan | None:
        """Split a validated filter into its slow range conditions and the rest.

        A range condition is slow if its property has no range index. Returns None if the filter has no slow range
        condition that every match must satisfy.
        """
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
        """Return True if the values of a row satisfy all range conditions, such as `price > 10`."""
        return all(each.matches(row) for each in self.ranges)

    def ints_with_null(self, rows: Collection[JsonObject]) -> list[str]:
        """Return the int properties of the range conditions that are null in one of these rows."""
        names = dict.fromkeys(each.name for each in self.ranges if each.data_type == "int")
        return [name for name in names if any(row.get(name) is None for row in rows)]

    def large_ranges(self, name: str) -> list[JsonObject]:
        """Return the filters for a property's values above and below 32 bits, unless the conditions exclude them."""
        above, below = large_ranges(name)
        ranges = [each for each in self.ranges if each.name == name]
        filters: list[JsonObject] = []
        if all(each.overlaps(LARGEST + 1, inf) for each in ranges):
            filters.append(above)
        if all(each.overlaps(-inf, SMALLEST - 1) for each in ranges):
            filters.append(below)
        return filters

    def is_cheaper(self, sample: Sequence[JsonObject], share: float, batch_size: int) -> bool:
        """Return True if the scan is estimated to be faster than sending the whole filter to the server.

        `sample` has some of the candidates, and `share` is the fraction of all candidates that it represents.
        """
        pages = sum(map(self.matches, sample)) / share / batch_size
        values = sum(len({row[each.name] for row in sample if each.matches(row)}) for each in self.ranges)
        return pages * values > len(sample) * (_OBJECT_COST + _REQUEST_COST / batch_size)


def _slow_range(clause: JsonObject, definition: JsonObject) -> _Range | None:
    name = property_of(clause) or ""
    item = properties_by_name(definition).get(name)
    if item is None or has_range_index(item) or clause["operator"] not in RANGES:
        return None
    data_type = data_type_of(item)
    bound = comparable(clause.get(VALUE_KEYS.get(data_type, "")), data_type)
    return None if bound is None else _Range(name, data_type, COMPARISONS[clause["operator"]], bound)
