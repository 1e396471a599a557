"""Notes about a file, each with the option that settles it."""

from __future__ import annotations

import shlex
from dataclasses import dataclass
from typing import Any

from weaviate.types import is_list, is_mapping, printable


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
