"""Numbers the rows of an import, and counts those that repeat a key, lack a key or fail."""

import sys
from array import array
from collections import Counter, defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import replace
from functools import cached_property
from itertools import compress
from operator import itemgetter
from typing import Literal

from weaviate.batch.results import SkippedRow
from weaviate.files.import_report import CompactCounter, UuidCounter
from weaviate.files.steps.destination import ReadPart
from weaviate.files.steps.job_context import JobContext

_UUID_OF = itemgetter(1)

LISTED_SKIPS = 1000
"""The maximum number of skipped rows that a result lists. The count includes all skipped rows."""


class RowCounter:
    """Keeps the row counts of an import.

    `renumbered` counts the rows that got a separate uuid because an earlier row has the same `id`. `without_key` counts
    the rows whose key is blank. `shared` counts uuids across parallel imports of the same data, such as Ray tasks.
    """

    def __init__(self, job: JobContext, shared: UuidCounter | None) -> None:
        self.read = self.numbered = self.failed = self.skipped = self.renumbered = self.without_key = 0
        self.skipped_rows: list[SkippedRow] = []
        self.rows_without_key: list[int] = []
        self._job = job
        self._shared = shared
        self._counter = CompactCounter()
        self._replaced = ReplacedRows(shared)

    def next_numbers(self, rows: int) -> range:
        """Return the indexes of this many more rows."""
        self.numbered += rows
        return range(self.numbered - rows, self.numbered)

    def count_read(self, rows: int, skipped: Sequence[SkippedRow]) -> None:
        """Count rows as read, and the lines that their source has `skipped`."""
        self.read += rows + len(skipped)
        if skipped:
            self.skipped += len(skipped)
            self.skipped_rows += skipped[: LISTED_SKIPS - len(self.skipped_rows)]

    def count_existing(self, rows: int) -> None:
        """Count rows as skipped because their objects exist."""
        self.skipped += rows

    def end_early(self, accepted: int) -> None:
        """Count only the rows with a result as read, and not the one that has stopped the import."""
        self.read = accepted + self.failed + self.skipped

    def separate(self, read: ReadPart) -> ReadPart:
        """Separate the rows of a new chunk that must not replace each other, and count blank keys."""
        older, keyless, unnumbered = read.destination.reader.uuids.take_findings()
        entries, numbers = read.entries, read.numbers
        if older:
            read = replace(read, older=older)
        if keyless or unnumbered:
            empty = sorted(unnumbered)
            keys = self._keys_of(read)
            self._renumber(read, [f"empty/{keys[position]}" for position in empty], empty)
            blank = [numbers[position] for position in sorted([*keyless, *empty])]
            self.without_key += len(blank)
            self.rows_without_key += blank[: LISTED_SKIPS - len(self.rows_without_key)]
            read = replace(read, empty_keys={numbers[it] for it in empty}, new_uuids={entries[it][1] for it in keyless})
        if read.destination.renumbers:
            self.renumbered += self._renumber(read, self._keys_of(read), range(len(entries)))
        return read

    def with_repeats(self, read: ReadPart) -> ReadPart:
        """Record the final uuids of a chunk of rows, to count the rows that replace earlier rows."""
        destination = read.destination
        if not destination.renumbers:
            keys = self._keys_of(read)
            self._replaced.add(keys)
            if destination.reader.references or destination is not self._job.main or self._job.request.declared:
                return replace(read, repeats=self._counter.add(keys))
        return read

    def _keys_of(self, read: ReadPart) -> list[str]:
        """Return the key that identifies each row's object when duplicates are counted."""
        destination = read.destination
        keys = list(map(_UUID_OF, read.entries))
        if destination is self._job.main:
            return keys
        return [uuid and self._key(destination.class_name, destination.tenant, uuid) for uuid in keys]

    def _renumber(self, read: ReadPart, keys: Sequence[str], positions: Sequence[int]) -> int:
        """Give a separate uuid to each row at `positions` whose key an earlier row has. Return the number of these."""
        counts = (self._shared or self._counter).add(keys) if keys else []
        renumbered = 0
        for position, count in compress(zip(positions, counts, strict=True), counts):
            if read.entries[position][1]:
                renumbered += 1
                read.renumber(position, count)
        return renumbered

    @cached_property
    def replaced(self) -> int:
        """The number of rows that a later row has replaced. Ask only when all rows have a result."""
        return self._replaced.total()

    def _key(self, class_name: str, tenant: str | None, uuid: str) -> str:
        """Return the uuid, prefixed with the class and the tenant if they are not the import's own."""
        is_main = (class_name, tenant) == (self._job.main.class_name, self._job.main.tenant)
        return uuid if is_main else f"{class_name}/{tenant}/{uuid}"

    def count_failures(self, objects: Sequence[tuple[str, str | None, str]]) -> None:
        """Count rows as failed. Each row is given as its class, tenant and uuid.

        A failed row counts neither as replacing another row nor as being replaced.
        """
        self.failed += len(objects)
        job = self._job
        if objects and not job.main.renumbers and (job.main.reader.uuids.has_key or job.other_destinations):
            self._replaced.add([self._key(*each) for each in objects if each[2]], -1)

    def remarks(self) -> list[str]:
        """Return messages about the rows that were skipped, had no key, had a duplicate `id`, or were replaced."""
        lines: dict[str, list[str]] = {}
        for line, reason in self.skipped_rows:
            lines.setdefault(reason, []).append(str(line))
        remarks: list[str] = []
        for reason, numbers in lines.items():
            noun = "lines" if len(numbers) > 1 else "line"
            more = " and more" if len(numbers) > 5 else ""
            remarks.append(f"skipped {noun} {', '.join(numbers[:5])}{more}: {reason}")
        if self.without_key:
            remarks.append(
                f"rows whose key is empty: {self.without_key:,}. The first is row {self.rows_without_key[0] + 1:,}. "
                "Each import stores a row again if its key is None or an empty cell. To prevent that, give it a key"
            )
        if self.renumbered:
            remarks.append(f"rows that repeat the id of an earlier row, and got their own uuid: {self.renumbered:,}")
        if self.replaced:
            remarks.append(f"rows that were replaced by a later row with the same uuid: {self.replaced:,}")
        return remarks


class RowEffects:
    """Counts the objects that an import creates, updates and leaves unchanged, as far as it has looked."""

    def __init__(self) -> None:
        self._unchanged = 0
        self._updating = array("Q")  # the numbers of the rows whose objects exist
        self._has_unseen = False

    def add(self, read: ReadPart) -> None:
        """Record a chunk of rows that goes to the sink."""
        if read.is_unchanged:
            self._unchanged += len(read.entries)
        elif read.existing is not None:
            self._updating.extend(compress(read.numbers, (uuid in read.existing for _, uuid, _ in read.entries)))
        elif not (self._has_unseen or _are_new(read)):
            self._has_unseen = bool(read.valid_uuids())

    def counts(self, stored: int, failed: Iterable[int], replaced: int) -> tuple[int, int, int] | tuple[None, ...]:
        """Split the `stored` rows into created, updated and unchanged ones. `failed` has the numbers of failed rows."""
        if self._has_unseen or (replaced and (self._updating or self._unchanged)):
            return None, None, None
        updated = len(set(self._updating).difference(failed))
        return stored - updated - self._unchanged, updated, self._unchanged


def _are_new(read: ReadPart) -> bool:
    """Return True if rows are known to have no objects, although these were not read."""
    destination = read.destination
    plan = destination.plan
    if plan.request.if_exists == "skip" or destination.was_empty:
        return True
    if destination.knows_class and not destination.may_have_objects:
        return True
    return not destination.reader.uuids.may_find_objects


class ReplacedRows:
    """Counts the rows that are overwritten by a later row with the same uuid.

    It collects hashes and compares them at the end, which takes a fifth of the time of a `UuidCounter`. If several
    imports work on the same data, as the write tasks of Ray do, it uses their `shared` counter instead.
    """

    def __init__(self, shared: UuidCounter | None) -> None:
        self._counter = shared or (CompactCounter() if sys.hash_info.width < 64 else None)
        self._counted = 0
        self._hashes: defaultdict[int, array[int]] = defaultdict(lambda: array("q"))
        self._failed: defaultdict[int, array[int]] = defaultdict(lambda: array("q"))

    def add(self, uuids: Iterable[str], step: Literal[1, -1] = 1) -> None:
        """Record the uuids of rows. A `step` of -1 takes back rows that failed. Empty uuids are ignored."""
        if self._counter:
            counts = self._counter.add(list(filter(None, uuids)), step)
            self._counted += step * sum(max(count, count + step) > 1 for count in counts)
            return
        groups = self._hashes if step == 1 else self._failed
        for number in map(hash, filter(None, uuids)):
            groups[number & 0xFF].append(number)

    def total(self) -> int:
        """Return the number of rows that a later row has replaced."""
        total = self._counted
        for group, hashes in self._hashes.items():
            if len(set(hashes)) < len(hashes):
                stored = Counter(hashes) - Counter(self._failed[group])
                total += stored.total() - len(stored)
        return total
