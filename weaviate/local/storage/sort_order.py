"""Objects in a sorted order that follows every write, so that the first page costs no sort."""

from __future__ import annotations

from bisect import bisect_left, insort
from dataclasses import dataclass, field
from functools import cmp_to_key
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable, Sequence

    from weaviate.local.storage.partition import StoredObject


@dataclass(frozen=True, slots=True)
class SortKey:
    """A property or metadata to sort by. `value` returns what is compared."""

    name: str
    value: Callable[[StoredObject], Any] = field(compare=False)
    descending: bool = False


def sort(objects: Iterable[StoredObject], keys: Sequence[SortKey]) -> list[StoredObject]:
    """Sort objects. Equal ones stay in their order, also in descending order."""
    result = list(objects)
    for key in reversed(keys):
        result.sort(key=key.value, reverse=key.descending)
    return result


class SortOrder:
    """Sorted objects. No two of them are equal in the last key."""

    def __init__(self, objects: Iterable[StoredObject], keys: Sequence[SortKey]) -> None:
        def compare(one: StoredObject, other: StoredObject) -> int:
            for key in keys:
                mine, others = key.value(one), key.value(other)
                if mine != others:
                    return -1 if (mine < others) != key.descending else 1
            return 0

        self.objects = sort(objects, keys)
        self.unread_writes = 0
        self._key = cmp_to_key(compare)

    def add(self, stored: StoredObject) -> None:
        """Add an object."""
        self.unread_writes += 1
        insort(self.objects, stored, key=self._key)

    def remove(self, stored: StoredObject) -> None:
        """Remove an object."""
        self.unread_writes += 1
        del self.objects[bisect_left(self.objects, self._key(stored), key=self._key)]
