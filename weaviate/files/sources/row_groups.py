"""Groups objects that arrive one at a time. The overhead of each part is about the time for two rows."""

from collections.abc import Callable, Iterable, Iterator
from datetime import date, datetime
from math import isnan
from time import monotonic
from typing import Any
from uuid import UUID

from weaviate._given.typed_objects import Sent
from weaviate.files.options.import_request import ImportRequest, refers_to_itself
from weaviate.files.rows import PART_BYTES, PART_ROWS, Part, detached, is_batch, is_plain_row, size_of
from weaviate.files.values.formula_escapes import restored
from weaviate.files.values.table_cells import PLAIN_TYPES, from_database, is_empty_cell, references
from weaviate.types import JsonObject

_IMMUTABLE = PLAIN_TYPES | {date, datetime, UUID}

_MAX_WAIT_SECONDS = 0.1


class RowGroups:
    """Collects objects that arrive one at a time into parts, which are chunks of consecutive rows.

    A generator or a function may reuse the same dict or array for its next row. So a row stays buffered only if this
    class has copied it. A row that was not copied is the last row of its part. A part also ends where a batch is full.
    The user's `uuid` and `vector` functions are called before the next object is read.
    """

    def __init__(self, row_of: Callable[[Any], Any], request: ImportRequest, batch_size: int | None) -> None:
        self._row_of = row_of
        self._batch_size = batch_size or PART_ROWS
        self._compute = request.compute if request.has_functions else None
        self._reads_items = request.policy.reads_changes and request.delete_missing is not None
        """True in the sync of an update, which takes the changes from the objects after they have waited."""
        # Such rows wait for a lookup or the model anyway.
        self._holds_typed = bool(request.given_vectors.declared) or self._reads_items
        self._previous: object = None
        self._count = 0
        self._keeps_items = request.defers_vectors
        self._start_part()

    def _start_part(self) -> None:
        self._rows: list[Any] = []
        self._items: list[Any] = []
        self._computed: list[Any] = []
        self._sent: dict[int, Sent | None] = {}
        self._bytes = 0
        self._deadline = monotonic() + _MAX_WAIT_SECONDS

    def add(self, item: Any) -> bool:
        """Add an object. Return True if the caller must `take` and process the buffered rows before the next object."""
        row = kept = self._plain_copy(item) if is_plain_row(item) else None
        can_wait = True
        if row is None:
            item = restored(item)  # the user's functions get the item
            row, kept, can_wait = self._convert(item)
            if self._reads_items:  # only a generator that has made a second object is trusted not to reuse them
                can_wait = can_wait and self._previous is not None and item is not self._previous
                self._previous = item
        if self._compute:
            uuid, vector = self._compute(item) if row.__class__ is dict else (None, None)
            if vector is not None and can_wait:
                copy = _copy_of_row(vector)
                if copy is None:
                    can_wait = False
                else:
                    vector = copy
            self._computed.append((uuid, vector))
        self._items.append(kept)
        self._rows.append(row)
        self._count += 1
        # The remainder is 0 at the end of a batch, and after every `PART_ROWS` rows within a batch.
        has_room = can_wait and self._count % self._batch_size % PART_ROWS and self._bytes < PART_BYTES
        return not has_room or monotonic() > self._deadline

    def _convert(self, item: Any) -> tuple[Any, Any, bool]:
        """Return the row of an item, the item to keep beside it, and whether the row may stay buffered."""
        row = self._row_of(item)
        sent = Sent.of(item) if row.__class__ is dict else None
        if sent:
            self._sent.setdefault(id(item), sent)  # if the object comes again, its later changes stay unsaved
        kept = detached(item) if self._keeps_items and not sent else item
        is_flat = row.__class__ is dict and _IMMUTABLE.issuperset(map(type, row.values()))
        self._bytes += sum(len(each) for each in row.values() if each.__class__ is str) if is_flat else size_of(row)
        # A typed object usually can't wait for its uuid, because the next object may refer to it.
        needs_uuid = sent and (not self._holds_typed or refers_to_itself(type(sent.model)))
        return row, kept, is_flat and row is not item and not needs_uuid

    def _plain_copy(self, item: JsonObject) -> JsonObject | None:
        """Return a copy of a dict row, and add its size to the count of buffered bytes in the same pass.

        Returns None if the row has NaN, or a value that `_copy_of_row` can't copy.
        """
        row = item.copy()
        size = 0
        for name, value in item.items():
            if value.__class__ is str:
                size += len(value)
            elif value.__class__ is float and isnan(value):
                return None
            elif value.__class__ not in _IMMUTABLE:
                try:
                    row[name] = _copy_of_row(value)
                except RecursionError:
                    return None
                if row[name] is None:
                    return None
                size += size_of(value)
        self._bytes += size
        return row

    def take(self) -> Part:
        """Return the buffered rows as a `Part` (a chunk of rows), which may be empty, and start a new buffer."""
        part = Part(self._rows, (), self._items, computed=self._computed, size=self._bytes, sent=self._sent or None)
        self._start_part()
        return part

    def parts(self, objects: Iterable[Any]) -> Iterator[Part]:
        """Yield the rows of all objects in chunks. If the iterable raises, first yield the buffered rows."""
        try:
            for item in objects:
                if item.__class__ is not dict and is_batch(item):
                    yield from (self.take() for each in item if self.add(each))
                elif self.add(item):
                    yield self.take()
        finally:
            if self._rows:  # always empty if the caller closes this generator
                yield self.take()


def _copy_of_row(value: Any) -> Any:
    """Copy a dict, a list or a numpy array quickly. Returns None if it has values that need a conversion."""
    kind = value.__class__
    if kind is dict:
        copy = value.copy()
        for name, item in value.items():
            if item.__class__ not in _IMMUTABLE:
                copy[name] = found = _copy_of_row(item)
                if found is None:
                    return None
        return copy
    if kind is list or kind is tuple:
        return _copy_of_list(value)
    if kind.__module__ == "numpy" and hasattr(value, "copy") and not value.dtype.hasobject:
        return None if is_empty_cell(value) else value.copy()
    return None


def _copy_of_list(value: Any) -> Any:
    if not value or value[0].__class__ in _IMMUTABLE:
        is_plain = from_database(value) is value or _IMMUTABLE.issuperset(map(type, value))
        return value[:] if is_plain and not references(value) else None
    copy = list(map(_copy_of_row, value))
    return None if any(item is None for item in copy) else copy  # `None in copy` would compare arrays
