"""Numbers the rows of an import, and counts those that repeat a key, lack a key or fail."""

from __future__ import annotations

from itertools import compress
from operator import itemgetter
from typing import TYPE_CHECKING

from weaviate.files.import_report import CompactCounter, ImportCounts, ReplacedRows
from weaviate.files.jobs.existing_rows import repeat_uuid

if TYPE_CHECKING:
    from collections.abc import Sequence

    from weaviate.files.import_report import UuidCounter
    from weaviate.files.jobs.import_planner import ImportPlanner
    from weaviate.files.plan.row_reader import ReadPart
    from weaviate.files.sources.base_source import Part

_UUID_OF = itemgetter(1)


class RowCounter:
    """Keeps the row counts of an import in `tally`.

    `shared` counts uuids across parallel imports of the same data, such as Ray tasks.
    """

    def __init__(self, planner: ImportPlanner, shared: UuidCounter | None) -> None:
        self.tally = ImportCounts()
        self._planner = planner
        self._shared = shared
        self._counter = CompactCounter()
        self._replaced = ReplacedRows(shared)
        self._numbered = 0

    def numbers_of(self, part: Part) -> range:
        """Assign the import's next row indexes to a chunk of rows, and return the indexes."""
        self._numbered += len(part.rows)
        return range(self._numbered - len(part.rows), self._numbered)

    def separate_repeats(self, read: ReadPart) -> None:
        """Give separate uuids to the rows that must not replace each other, and count the rows without a key."""
        uuids = read.destination.reader.uuids
        if uuids.keyless or uuids.unnumbered:
            self._count_blank_keys(read)
        if read.destination.renumbers:
            self.tally.renumbered += self._renumber(read, self._keys_of(read), range(len(read.entries)))

    def record_uuids(self, read: ReadPart) -> None:
        """Record the final uuids of a chunk of rows, to count the rows that replace earlier rows."""
        destination = read.destination
        if not destination.renumbers:
            keys = self._keys_of(read)
            self._replaced.add(keys)
            if destination.reader.references or destination is not self._planner.main or self._planner.request.declared:
                read.repeats = self._counter.add(keys)

    def _keys_of(self, read: ReadPart) -> list[str]:
        """Return the key that identifies each row's object when duplicates are counted."""
        destination = read.destination
        keys = list(map(_UUID_OF, read.entries))
        if destination is self._planner.main:
            return keys
        return [uuid and self._key(destination.class_name, destination.tenant, uuid) for uuid in keys]

    def _count_blank_keys(self, read: ReadPart) -> None:
        """Count the rows whose key is blank, and give a separate uuid to each row whose key is an empty string."""
        uuids = read.destination.reader.uuids
        empty = sorted(uuids.unnumbered)
        keys = self._keys_of(read)
        self._renumber(read, [f"empty/{keys[position]}" for position in empty], empty)
        read.empty_keys = {read.numbers[position] for position in empty}
        self.tally.lack_keys([read.numbers[position] for position in sorted([*uuids.keyless, *empty])])
        read.new_uuids = {read.entries[position][1] for position in uuids.keyless}
        uuids.keyless = []
        uuids.unnumbered = set()

    def _renumber(self, read: ReadPart, keys: Sequence[str], positions: Sequence[int]) -> int:
        """Give a separate uuid to each row at `positions` whose key an earlier row has. Return the number of these."""
        older = read.destination.reader.uuids.older
        counts = (self._shared or self._counter).add(keys) if keys else []
        renumbered = 0
        for position, count in compress(zip(positions, counts, strict=True), counts):
            values, uuid, vector = read.entries[position]
            if uuid:
                renumbered += 1
                read.entries[position] = values, repeat_uuid(uuid, count), vector
                if position in older:
                    older[position] = [repeat_uuid(each, count) for each in older[position]]
        return renumbered

    def final_tally(self) -> ImportCounts:
        """Return the row counts, with `replaced` filled in. Call this after the last row."""
        self.tally.replaced = self._replaced.total()
        return self.tally

    def _key(self, class_name: str, tenant: str | None, uuid: str) -> str:
        """Return the uuid, prefixed with the class and the tenant if they are not the import's own."""
        is_main = (class_name, tenant) == (self._planner.main.class_name, self._planner.main.tenant)
        return uuid if is_main else f"{class_name}/{tenant}/{uuid}"

    def count_failures(self, objects: Sequence[tuple[str, str | None, str]]) -> None:
        """Count rows as failed. Each row is given as its class, tenant and uuid.

        A failed row counts neither as replacing another row nor as being replaced.
        """
        self.tally.failed += len(objects)
        planner = self._planner
        if objects and not planner.main.renumbers and (planner.main.reader.uuids.has_key or planner.other_destinations):
            self._replaced.add([self._key(*each) for each in objects if each[2]], -1)
