"""Collects objects that come one by one into parts, because each part takes as long as two rows."""

from __future__ import annotations

from datetime import date, datetime
from time import monotonic
from typing import TYPE_CHECKING, Any
from uuid import UUID

from weaviate.data.objects import typed_object
from weaviate.files.object_source import detached, is_batch, is_plain_row
from weaviate.files.sources import PART_BYTES, Part, size_of
from weaviate.files.tables import PLAIN_TYPES, references

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable, Iterator

    from weaviate.files.import_plan import ImportRequest
    from weaviate.types import JsonObject

PART_ROWS = 50

_IMMUTABLE = PLAIN_TYPES | {date, datetime, UUID}
_SECONDS = 0.1


class RowGroups:
    """Only copies wait, because a generator or function may fill the same dict or array for its next row.

    The user's functions are called before the next object is read. A part ends where a batch is full.
    """

    def __init__(self, row_of: Callable[[Any], Any], request: ImportRequest, batch_size: int | None) -> None:
        self._row_of, self._batch_size = row_of, batch_size or PART_ROWS
        self._compute = request.compute if request.has_functions else None
        self._rows, self._items, self._computed = list[Any](), list[Any](), list[Any]()
        self._count, self._bytes, self._end = 0, 0, monotonic() + _SECONDS
        self._keeps_items = request.defers_vectors

    def add(self, item: Any) -> bool:
        """Take an object. Return True if the part has to be read before the next one."""
        row = self._plain_copy(item) if is_plain_row(item) else None
        kept, can_wait = row, row is not None
        if row is None:
            row = self._row_of(item)
            kept = detached(item) if self._keeps_items else item
            is_flat = row.__class__ is dict and _IMMUTABLE.issuperset(map(type, row.values()))
            can_wait = is_flat and row is not item and not typed_object(item)  # the next one may refer to it
            flat: Any = row
            self._bytes += (
                sum(len(each) for each in flat.values() if each.__class__ is str) if is_flat else size_of(row)
            )
        if self._compute:
            uuid, vector = self._compute(item) if row.__class__ is dict else (None, None)
            if vector is not None and can_wait:
                copy = _copy(vector)
                vector, can_wait = (vector, False) if copy is None else (copy, True)
            self._computed.append((uuid, vector))
        self._items.append(kept)
        self._rows.append(row)
        self._count += 1
        has_room = can_wait and self._count % self._batch_size % PART_ROWS and self._bytes < PART_BYTES
        return not has_room or monotonic() > self._end

    def _plain_copy(self, item: JsonObject) -> JsonObject | None:
        """Return `_copy(item)` and count its bytes, in one pass."""
        row, size = item.copy(), 0
        for name, value in item.items():
            if value.__class__ is str:
                size += len(value)
            elif value.__class__ not in _IMMUTABLE:
                try:
                    row[name] = _copy(value)
                except RecursionError:
                    return None
                if row[name] is None:
                    return None
                size += size_of(value)
        self._bytes += size
        return row

    def take(self) -> Part:
        """Return the rows that wait, which may be none."""
        part = Part(self._rows, (), self._items, computed=self._computed, size=self._bytes)
        self._rows, self._items, self._computed, self._end = [], [], [], monotonic() + _SECONDS
        self._bytes = 0
        return part

    def parts(self, objects: Iterable[Any]) -> Iterator[Part]:
        """Yield all rows. Those that were read before an error are yielded before it."""
        try:
            for item in objects:
                if item.__class__ is not dict and is_batch(item):
                    yield from (self.take() for each in item if self.add(each))
                elif self.add(item):
                    yield self.take()
        finally:
            if self._rows:  # none if the caller stops
                yield self.take()


def _copy(value: Any) -> Any:
    """Return a copy of a dict, a list or an array, or None if it has values that need more than that."""
    kind = value.__class__
    if kind is dict:
        copy = value.copy()
        for name, item in value.items():
            if item.__class__ not in _IMMUTABLE:
                copy[name] = found = _copy(item)
                if found is None:
                    return None
        return copy
    if kind is list or kind is tuple:
        if not value or value[0].__class__ in _IMMUTABLE:
            return None if references(value) else value[:]
        copy = list(map(_copy, value))
        return None if any(item is None for item in copy) else copy
    return value.copy() if kind.__module__ == "numpy" and hasattr(value, "copy") and not value.dtype.hasobject else None
