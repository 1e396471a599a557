"""The report of an import: notes about the file, and the outcome of each row."""

from __future__ import annotations

import shlex
import sys
from array import array
from collections import Counter, defaultdict
from dataclasses import dataclass, field
from functools import cached_property
from itertools import compress, islice
from struct import Struct
from typing import TYPE_CHECKING, Any, Literal, Protocol

from weaviate.batch.results import SkippedRow
from weaviate.types import is_list, is_mapping, printable

if TYPE_CHECKING:
    from collections.abc import Iterable, Sequence


# Notes about a file, each with the option that settles it.


@dataclass(frozen=True)
class Note:
    """A sentence and an option. `str()` names the argument of Python, `for_shell` the option of the command."""

    text: str
    option: str = ""
    value: Any = True

    def __str__(self) -> str:
        return printable(f"{self.text}: {self.option}={self.value!r}" if self.option else self.text)

    def for_shell(self) -> str:
        """Return the note for people at a terminal."""
        if not self.option:
            return self.text
        flag = f"--{'no-' if self.value is False else ''}{self.option.replace('_', '-')}"
        if is_mapping(self.value):
            pairs = self.value.items()
            flags = [f"{flag} {shlex.quote(f'{old}={new}')}" for old, new in pairs]
        else:
            value = _as_text(self.value)
            flags = [flag if isinstance(self.value, bool) else f"{flag} {shlex.quote(value)}"]
        return f"{self.text}: {' '.join(flags)}"


def _as_text(value: object) -> str:
    return ",".join(map(str, value)) if is_list(value) else str(value)


class FileError(ValueError):
    """A file as a whole can't be read as it is. Nothing was imported."""

    def __init__(self, text: str, option: str = "", value: Any = True) -> None:
        self.note = Note(text, option, value)
        super().__init__(str(self.note))


class RecordError(ValueError):
    """A record of a file is no row. `content` is what it has instead, as JSON."""

    def __init__(self, message: str, content: Any) -> None:
        super().__init__(message)
        self.content = content


# Accounts for the rows of an import: each is stored, failed, skipped, or replaced by a later one.


LISTED_SKIPS = 1000
"""The number of skipped rows that are listed. All are counted."""

_SAMPLED_KEYS = 100
_HASH = Struct("q")
_ONCE = (1).to_bytes(4)


class UuidCounter(Protocol):
    """Counts how many rows have each uuid."""

    def add(self, uuids: Sequence[str], step: int = 1) -> list[int]:
        """Change the count of each uuid, and return the counts before that."""
        ...


class CompactCounter:
    """A `UuidCounter` that keeps 80 bits of hashes and a count for each uuid. A dict takes seven times the memory."""

    @cached_property
    def _buckets(self) -> list[bytes]:
        return [b""] * 2**16

    def add(self, uuids: Sequence[str], step: int = 1) -> list[int]:
        """Change the count of each uuid, and return the counts before that."""
        counts: list[int] = []
        buckets, pack = self._buckets, _HASH.pack
        for uuid in uuids:
            number, key = hash(uuid) & 0xFFFF, pack(hash(f"{uuid}."))
            before, found, after = buckets[number].partition(key)
            if found or step != 1:
                counts.append(int.from_bytes(after[:4]))
                buckets[number] = before + key + max(0, counts[-1] + step).to_bytes(4) + after[4:]
            else:
                counts.append(0)
                buckets[number] = before + key + _ONCE
        return counts


class RepeatedKeys:
    """Finds the first keys that several rows have."""

    def __init__(self) -> None:
        self.found: dict[str, None] = {}
        self._counter = CompactCounter()

    def add(self, values: Iterable[object]) -> None:
        """Look at some values of the key column."""
        keys = [key for value in values if value is not None and (key := str(value).strip())]
        repeated = compress(keys, self._counter.add(keys))
        self.found |= dict.fromkeys(islice(repeated, _SAMPLED_KEYS - len(self.found)))


class ReplacedRows:
    """Counts the rows that repeat a uuid. Comparing hashes at the end takes a fifth of the time of a `UuidCounter`.

    `shared`: the counter of several imports, which is asked instead.
    """

    def __init__(self, shared: UuidCounter | None) -> None:
        self._counter = shared or (CompactCounter() if sys.hash_info.width < 64 else None)
        self._counted = 0
        self._hashes: defaultdict[int, array[int]] = defaultdict(lambda: array("q"))
        self._failed: defaultdict[int, array[int]] = defaultdict(lambda: array("q"))

    def add(self, uuids: Iterable[str], step: Literal[1, -1] = 1) -> None:
        """Count rows, or with -1 take back those that failed. Rows without a uuid are left out."""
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


@dataclass(slots=True)
class Tally:
    """The counts of an import. `renumbered`: the rows that got a uuid of their own because their `id` repeats."""

    read: int = 0
    failed: int = 0
    skipped: int = 0
    replaced: int = 0
    renumbered: int = 0
    skipped_rows: list[SkippedRow] = field(default_factory=list[SkippedRow])
    without_key: int = 0
    rows_without_key: list[int] = field(default_factory=list[int])

    def lack_keys(self, rows: Sequence[int]) -> None:
        """Count the rows with these indexes, which got a random uuid in place of a blank key."""
        self.without_key += len(rows)
        self.rows_without_key += rows[: LISTED_SKIPS - len(self.rows_without_key)]

    def skip(self, rows: Sequence[SkippedRow]) -> None:
        """Count rows as read and skipped."""
        self.read += len(rows)
        self.skipped += len(rows)
        self.skipped_rows += rows[: LISTED_SKIPS - len(self.skipped_rows)]

    def remarks(self) -> list[str]:
        """Return a sentence for each way in which rows did not become the objects that users may expect."""
        lines: dict[str, list[str]] = {}
        for line, reason in self.skipped_rows:
            lines.setdefault(reason, []).append(str(line))
        remarks = [
            f"skipped line{'s' * (len(some) > 1)} {', '.join(some[:5])}{' and more' * (len(some) > 5)}: {reason}"
            for reason, some in lines.items()
        ]
        if self.without_key:
            remarks.append(
                f"rows whose key is empty, which got a random uuid and are stored again by each import: "
                f"{self.without_key:,}. The first is row {self.rows_without_key[0] + 1:,}"
            )
        if self.renumbered:
            remarks.append(f"rows that repeat the id of an earlier row, and got their own uuid: {self.renumbered:,}")
        if self.replaced:
            remarks.append(f"rows that were replaced by a later row with the same uuid: {self.replaced:,}")
        return remarks
