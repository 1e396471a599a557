"""The notes, errors and row counts that an import reports."""

from __future__ import annotations

import shlex
import sys
from array import array
from collections import Counter, defaultdict
from dataclasses import dataclass, field
from functools import cached_property
from struct import Struct
from typing import TYPE_CHECKING, Any, Literal, Protocol

from weaviate.batch.results import SkippedRow
from weaviate.types import is_list, is_mapping, printable

if TYPE_CHECKING:
    from collections.abc import Iterable, Sequence


# Notes and errors about a file. Each can suggest an option that solves the problem.


@dataclass(frozen=True)
class Note:
    """A message for the user, which can suggest a value for an option.

    `str()` shows the option as a Python argument, and `for_shell` shows it as a command-line flag.
    """

    text: str
    option: str = ""
    value: Any = True

    def __str__(self) -> str:
        return printable(f"{self.text}: {self.option}={self.value!r}" if self.option else self.text)

    def for_shell(self) -> str:
        """Return the message with its option written as a command-line flag, such as `--skip-lines 1`."""
        if not self.option:
            return self.text
        prefix = "--no-" if self.value is False else "--"
        flag = prefix + self.option.replace("_", "-")
        if is_mapping(self.value):
            pairs = [(old, "" if new is None else new) for old, new in self.value.items()]
            flags = [f"{flag} {shlex.quote(f'{old}={new}')}" for old, new in pairs]
        else:
            value = _as_text(self.value)
            flags = [flag if isinstance(self.value, bool) else f"{flag} {shlex.quote(value)}"]
        return f"{self.text}: {' '.join(flags)}"


def _as_text(value: object) -> str:
    return ",".join(map(str, value)) if is_list(value) else str(value)


class FileError(ValueError):
    """A problem with a file as a whole, as opposed to one row. `note` has the message and the suggested option."""

    def __init__(self, text: str, option: str = "", value: Any = True) -> None:
        self.note = Note(text, option, value)
        super().__init__(str(self.note))


class RecordError(ValueError):
    """A record of a file can't be read as a row. `content` is what the record contains, as a JSON value."""

    def __init__(self, message: str, content: Any) -> None:
        super().__init__(message)
        self.content = content


# Row counts. Each row is stored, failed, skipped, or replaced by a later row.


LISTED_SKIPS = 1000
"""The maximum number of skipped rows that a result lists. The count includes all skipped rows."""

_HASH = Struct("q")
_COUNT_OF_ONE = (1).to_bytes(4)


class UuidCounter(Protocol):
    """Counts how many rows have each uuid."""

    def add(self, uuids: Sequence[str], step: int = 1) -> list[int]:
        """Add `step` to the count of each uuid, and return the previous counts. A step of 0 only reads them."""
        ...


class CompactCounter:
    """A `UuidCounter` that stores an 80-bit hash in place of each uuid. A dict would take seven times the memory."""

    @cached_property
    def _buckets(self) -> list[bytes]:
        return [b""] * 2**16

    def add(self, uuids: Sequence[str], step: int = 1) -> list[int]:
        """Add `step` to the count of each uuid, and return the previous counts. A step of 0 only reads them."""
        counts: list[int] = []
        buckets = self._buckets
        pack = _HASH.pack
        # A bucket is a sequence of entries: 8 bytes of hash, then 4 bytes of count.
        for uuid in uuids:
            number = hash(uuid) & 0xFFFF
            key = pack(hash(f"{uuid}."))
            before, found, after = buckets[number].partition(key)
            if found or step != 1:
                counts.append(int.from_bytes(after[:4]))
                buckets[number] = before + key + max(0, counts[-1] + step).to_bytes(4) + after[4:]
            else:
                counts.append(0)
                buckets[number] = before + key + _COUNT_OF_ONE
        return counts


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


@dataclass(slots=True)
class ImportCounts:
    """The row counts of an import.

    `renumbered` counts the rows that got a separate uuid because an earlier row has the same `id`. `without_key` counts
    the rows whose key is blank.
    """

    read: int = 0
    failed: int = 0
    skipped: int = 0
    replaced: int = 0
    renumbered: int = 0
    skipped_rows: list[SkippedRow] = field(default_factory=list[SkippedRow])
    without_key: int = 0
    rows_without_key: list[int] = field(default_factory=list[int])

    def lack_keys(self, rows: Sequence[int]) -> None:
        """Record the indexes of rows whose key is blank."""
        self.without_key += len(rows)
        self.rows_without_key += rows[: LISTED_SKIPS - len(self.rows_without_key)]

    def skip(self, rows: Sequence[SkippedRow]) -> None:
        """Count rows as read and skipped."""
        self.read += len(rows)
        self.skipped += len(rows)
        self.skipped_rows += rows[: LISTED_SKIPS - len(self.skipped_rows)]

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
