"""Objects in a sorted order that follows every write, so that the first page costs no sort."""

from __future__ import annotations

from bisect import bisect_left, insort
from dataclasses import dataclass, field
from functools import cmp_to_key
from itertools import compress, repeat
from operator import ge, le
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from collections.abc import Callable, Collection, Iterable, Iterator, Sequence

    from weaviate.local.storage.partition import StoredObject

SAMPLE_STEP, SAMPLE_RANK = 100, 5
"""An order begins with about 500 objects: those up to the fifth value in a sample of every 100th."""


@dataclass(frozen=True, slots=True)
class SortKey:
    """A property or metadata to sort by. `value` returns what is compared.

    `rough_values` is a faster way for many objects. Its values have the same order, but more of them can be equal.
    """

    name: str
    value: Callable[[StoredObject], Any] = field(compare=False)
    descending: bool = False
    rough_values: Callable[[Collection[StoredObject]], list[Any] | None] = field(default=lambda _: None, compare=False)


def sort(objects: Iterable[StoredObject], keys: Sequence[SortKey]) -> list[StoredObject]:
    """Sort objects. Equal ones stay in their order, also in descending order."""
    result = list(objects)
    for key in reversed(keys):
        result.sort(key=key.value, reverse=key.descending)
    return result


def _beginning(objects: Collection[StoredObject], key: SortKey) -> Iterable[StoredObject]:
    """Return some objects that come before all others, unsorted."""
    if len(objects) < SAMPLE_STEP * SAMPLE_RANK:
        return objects
    values = key.rough_values(objects) or list(map(key.value, objects))
    last = sorted(values[::SAMPLE_STEP], reverse=key.descending)[SAMPLE_RANK - 1]
    return compress(objects, map(ge if key.descending else le, values, repeat(last)))


class SortOrder:
    """The order of a live view of objects. No two of them are equal in the last key.

    Only its beginning is sorted, until a query reads beyond that.
    """

    def __init__(self, objects: Collection[StoredObject], keys: Sequence[SortKey]) -> None:
        def compare(one: StoredObject, other: StoredObject) -> int:
            for key in keys:
                mine, others = key.value(one), key.value(other)
                if mine != others:
                    return -1 if (mine < others) != key.descending else 1
            return 0

        self._objects, self._keys = objects, keys
        self._sorted = sort(_beginning(objects, keys[0]), keys)
        self._is_complete = len(self._sorted) == len(objects)
        self.unread_writes = 0
        self._key = cmp_to_key(compare)

    def __iter__(self) -> Iterator[StoredObject]:
        yield from self._sorted
        if not self._is_complete:
            read = len(self._sorted)
            self._sorted, self._is_complete = sort(self._objects, self._keys), True
            yield from self._sorted[read:]

    def _is_in_sorted_part(self, stored: StoredObject) -> bool:
        return self._is_complete or bool(self._sorted and self._key(stored) <= self._key(self._sorted[-1]))

    def add(self, stored: StoredObject) -> None:
        """Add an object."""
        self.unread_writes += 1
        if self._is_in_sorted_part(stored):
            insort(self._sorted, stored, key=self._key)

    def remove(self, stored: StoredObject) -> None:
        """Remove an object."""
        self.unread_writes += 1
        if self._is_in_sorted_part(stored):
            del self._sorted[bisect_left(self._sorted, self._key(stored), key=self._key)]
