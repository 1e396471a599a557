"""Objects in a sorted order that follows every write, so that the first page costs no sort."""

from __future__ import annotations

from bisect import bisect_left, insort
from dataclasses import dataclass, field
from functools import cmp_to_key
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable, Iterator, Sequence

    from weaviate.local.storage.partition import Partition, StoredObject

SAMPLE_STEP, SAMPLE_RANK = 251, 2
"""An order begins with about 500 objects: those up to the second in a sample of every 251st."""


class Split:
    """The objects that a key puts before `pivot`, and those that are equal to it. `typical` is in the middle."""

    def __init__(self, key: SortKey, pivot: StoredObject, typical: StoredObject) -> None:
        self.key, self.pivot, self.typical = key, pivot, typical
        self.before: list[StoredObject] = []
        self.equal: list[StoredObject] = []

    def scan(self, objects: Iterable[StoredObject]) -> None:
        """Compare objects with the pivot."""
        value_of, descending, bound = self.key.value, self.key.descending, self.key.value(self.pivot)
        for each in objects:
            value = value_of(each)
            if value == bound:
                self.equal.append(each)
            elif (value > bound) is descending:
                self.before.append(each)


@dataclass(frozen=True, slots=True)
class SortKey:
    """A property or metadata to sort by. `value` returns what is compared. `scan` can be a faster `Split.scan`."""

    name: str
    value: Callable[[StoredObject], Any] = field(compare=False)
    descending: bool = False
    scan: Callable[[Split, Iterable[StoredObject]], None] = field(default=Split.scan, compare=False)


def sort(objects: Iterable[StoredObject], keys: Sequence[SortKey]) -> list[StoredObject]:
    """Sort objects. Equal ones stay in their order, also in descending order."""
    result = list(objects)
    for key in reversed(keys):
        result.sort(key=key.value, reverse=key.descending)
    return result


def _beginning(partition: Partition, keys: Sequence[SortKey]) -> Iterable[StoredObject]:
    """Return some objects that come before all others, unsorted."""
    undecided: Iterable[StoredObject] = partition.documents.values()
    sample = sort(filter(None, map(partition.documents.get, range(0, partition.next_document, SAMPLE_STEP))), keys)
    if len(sample) <= SAMPLE_RANK:
        return undecided
    found: list[StoredObject] = []
    for key in keys:
        split = Split(key, sample[SAMPLE_RANK - 1], sample[len(sample) // 2])
        key.scan(split, undecided)
        found += split.before
        undecided = split.equal
    return [*found, *undecided]


class SortOrder:
    """The order of the objects of a partition. No two of them are equal in the last key.

    Only its beginning is sorted, until a query reads beyond that.
    """

    def __init__(self, partition: Partition, keys: Sequence[SortKey]) -> None:
        def compare(one: StoredObject, other: StoredObject) -> int:
            for key in keys:
                mine, others = key.value(one), key.value(other)
                if mine != others:
                    return -1 if (mine < others) != key.descending else 1
            return 0

        self._objects, self._keys = partition.documents.values(), keys
        self._sorted = sort(_beginning(partition, keys), keys)
        self._is_complete = len(self._sorted) == len(self._objects)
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
