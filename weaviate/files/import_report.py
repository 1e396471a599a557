"""The notes and errors that an import reports, and a counter of uuids."""

import shlex
from collections.abc import Sequence
from dataclasses import dataclass
from functools import cached_property
from struct import Struct
from typing import Any, Protocol

from weaviate.types import is_list, is_mapping, printable

ROW_ERRORS = (TypeError, ValueError, LookupError, AttributeError, OverflowError, RecursionError)
"""The exceptions that fail a single row, and don't stop the import."""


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
            value = ",".join(map(str, self.value)) if is_list(self.value) else str(self.value)
            flags = [flag if isinstance(self.value, bool) else f"{flag} {shlex.quote(value)}"]
        return f"{self.text}: {' '.join(flags)}"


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


# Counts of uuids.


_HASH = Struct("q")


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
            before, _, after = buckets[number].partition(key)
            count = int.from_bytes(after[:4])
            counts.append(count)
            buckets[number] = before + key + max(0, count + step).to_bytes(4) + after[4:]
        return counts
