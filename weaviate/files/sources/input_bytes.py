"""Opens files and standard input, as bytes or as text."""

import gzip
import io
import json
import os
import re
import stat
import sys
import threading
import time
import zlib
from collections.abc import Iterator
from contextlib import suppress
from functools import cached_property
from pathlib import Path
from queue import Empty, Queue
from typing import Any, Self, cast

from weaviate.connect.flow import take_from
from weaviate.files.import_report import FileError

type Bytes = io.BufferedReader | gzip.GzipFile

STANDARD_INPUT = "-"

LONGEST_LINE = 2**27
"""The maximum number of characters in a line, a CSV cell or an item of a JSON list."""

_MOST_SPACES = 2**20
_SURVEYED_LINES = 1000
_SURVEY_SECONDS = 1.0
_READ_AT_ONCE = 2**16
_CHUNKS_AHEAD = 64
_GZIP = b"\x1f\x8b"
_ZIP = b"PK\x03\x04"
_MARKED = frozenset({"utf-8-sig", "utf-16", "utf-32"})
"""The names that `json.detect_encoding` returns for a byte-order mark."""

_OLD_ENCODINGS = ("cp1252", "cp1250", "cp1251", "cp850", "mac_roman", "gbk", "big5", "cp932", "cp949")
"""The encodings in which an error shows a word that is not UTF-8. No file is read in one of them unasked."""

_UNREADABLE = (EOFError, zlib.error, UnicodeDecodeError, MemoryError)
_UNDECODED = re.compile("[\udc80-\udcff]")
_LONGEST_WORD = 40
_WORD = re.compile(rf"[\w\udc80-\udcff]{{1,{_LONGEST_WORD}}}")


class InputFile:
    """A file that is read twice: first to survey its columns, then to import its rows."""

    is_cut = False
    """True if the survey sees only the start of the input."""

    def __init__(self, path: str) -> None:
        self._path = path

    def survey(self) -> Bytes:
        """Open the input for the survey, which is the pass before the import."""
        return self.open()

    def extend_survey(self) -> None:
        """Wait for more input, and let later surveys see it. Does nothing unless `is_cut` is True."""

    def open(self) -> Bytes:
        """Open the file, and decompress it if it is gzipped. Raises `FileError` for a ZIP archive."""
        with Path(self._path).open("rb") as file:
            start = file.read(4)
        if start == _ZIP:
            raise FileError(
                f"{self._path} is a ZIP archive: unpack it. If it is from Excel, its name must end in .xlsx"
            )
        return gzip.open(self._path) if start.startswith(_GZIP) else Path(self._path).open("rb")


def open_input(path: str) -> InputFile:
    """Return the `InputFile` for a path. The path "-" means standard input."""
    if Path(path).is_fifo():
        raise FileError(f"{path} is a pipe, which can be read only once: send it to standard input, and import -")
    if path != STANDARD_INPUT:
        return InputFile(path)
    return _RedirectedInput() if stat.S_ISREG(os.fstat(sys.stdin.fileno()).st_mode) else _PipedInput()


class _RedirectedInput(InputFile):
    """Standard input that is redirected from a file, as with `< FILE`.

    Each pass starts at the initial offset, because a script may have consumed the first lines.
    """

    def __init__(self) -> None:
        super().__init__(STANDARD_INPUT)
        self._offset = os.lseek(sys.stdin.fileno(), 0, os.SEEK_CUR)

    def open(self) -> Bytes:
        os.lseek(sys.stdin.fileno(), self._offset, os.SEEK_SET)
        file = os.fdopen(sys.stdin.fileno(), "rb", closefd=False)
        return gzip.open(file) if file.peek(2).startswith(_GZIP) else file


class _PipedInput(InputFile):
    """Standard input from a pipe, which can be read only once.

    The survey sees about the first 1,000 lines, or the lines that arrive within a second. A thread reads the pipe,
    because that is the only portable way to wait for a pipe with a timeout.
    """

    is_cut = True

    def __init__(self) -> None:
        super().__init__(STANDARD_INPUT)
        self._chunks: Queue[bytes] = Queue(_CHUNKS_AHEAD)
        threading.Thread(target=self._read, args=[sys.stdin.fileno()], daemon=True).start()

    def _read(self, number: int) -> None:
        while chunk := os.read(number, _READ_AT_ONCE):
            self._chunks.put(chunk)
        self._chunks.put(b"")

    def survey(self) -> Bytes:
        """Return a stream of the first lines, without consuming them. Raises `FileError` for gzipped input."""
        start = self._start
        if start.startswith(_GZIP):
            raise FileError("standard input is packed: use gunzip -c FILE | weaviate import -")
        whole = start.rfind(b"\n") + 1 if self.is_cut else len(start)
        return io.BufferedReader(cast("io.RawIOBase", io.BytesIO(start[: whole or None])))

    def open(self) -> Bytes:
        """Return a stream of all of standard input, including the lines that the survey saw."""
        return io.BufferedReader(_QueueStream(self._start, self._chunks, is_complete=not self.is_cut))

    def extend_survey(self) -> None:
        found = bytearray(self._start)
        wanted = 2 * len(found)  # each extension is parsed again from the start
        timeout = None
        while self.is_cut and len(found) <= wanted:
            try:
                chunk = take_from(self._chunks, timeout)
            except Empty:
                break
            self.is_cut = bool(chunk)
            found += chunk
            timeout = _SURVEY_SECONDS
        self._start = bytes(found)

    @cached_property
    def _start(self) -> bytes:
        """Read and cache the first lines for the survey. The timeout does not apply until one line is complete."""
        found = bytearray()
        lines = 0
        end = 0.0
        while lines < _SURVEYED_LINES and len(found) <= LONGEST_LINE:
            try:
                timeout = max(0.0, end - time.monotonic()) if lines else None
                chunk = take_from(self._chunks, timeout)
            except Empty:
                break
            if not chunk:
                self.is_cut = False
                break
            found += chunk
            end = end or time.monotonic() + _SURVEY_SECONDS
            lines += chunk.count(b"\n")
        return bytes(found)


class _QueueStream(io.RawIOBase):
    """A binary stream that returns `start`, then the chunks from a queue. An empty chunk ends the stream."""

    def __init__(self, start: bytes, chunks: Queue[bytes], *, is_complete: bool) -> None:
        self._rest = memoryview(start)
        self._chunks = chunks
        self._is_complete = is_complete

    def readable(self) -> bool:
        return True

    def readinto(self, buffer: Any, /) -> int:
        if not self._rest and not self._is_complete:
            self._rest = memoryview(take_from(self._chunks))
            self._is_complete = not self._rest
        target = memoryview(buffer).cast("B")
        size = min(len(target), len(self._rest))
        target[:size] = self._rest[:size]
        self._rest = self._rest[size:]
        return size


class InputText:
    """Decodes a file, and counts the lines and characters that were read.

    A byte-order mark decides the encoding. Without a mark, it is `encoding`, or else UTF-8 or UTF-16 as the first bytes
    suggest. Invalid bytes raise `FileError` if `is_strict` is set, and become surrogates otherwise.
    """

    def __init__(self, file: Bytes, encoding: str | None, *, is_strict: bool) -> None:
        name: str = json.detect_encoding(file.peek(4)[:4])
        if encoding and name not in _MARKED:
            name = encoding
        try:
            self._text = io.TextIOWrapper(cast("Any", file), name, "surrogateescape", newline="")
        except LookupError:
            file.close()
            raise FileError(f"{name!r} is not the name of an encoding. Example", "encoding", "cp1252") from None
        self._is_strict = is_strict
        self._encoding = name.upper().removesuffix("-SIG")
        self.line = 0
        """The number of line ends that were read."""
        self.characters = 0

    def __enter__(self) -> Self:
        return self

    def __exit__(self, kind: type[BaseException] | None, *_: object) -> None:
        self._text.close()
        if kind is MemoryError:
            raise FileError(f"not enough memory for what starts near line {max(self.line, 1)}") from None

    def __iter__(self) -> Iterator[str]:
        """Yield the remaining lines."""
        try:
            while line := self._text.readline(LONGEST_LINE + 1):
                if (size := len(line)) > LONGEST_LINE:
                    raise FileError(
                        f"line {self.line + 1} has more than {LONGEST_LINE:,} characters, which is the limit"
                    )
                if self._is_strict and not line.isascii():
                    self._check(line)
                self.line += 1
                self.characters += size
                yield line
        except _UNREADABLE as error:
            raise self._unreadable(error) from None

    def read(self, size: int) -> str:
        """Return up to `size` characters."""
        try:
            part = self._text.read(size)
        except _UNREADABLE as error:
            raise self._unreadable(error) from None
        if self._is_strict and not part.isascii():
            self._check(part)
        self.line += part.count("\n")
        self.characters += len(part)
        return part

    def first_character(self) -> str:
        """Consume and return the first character that is not whitespace. Returns "" at the end of the file."""
        for _ in range(_MOST_SPACES):
            if not (character := self.read(1)).isspace():
                return character
        raise FileError(f"the file starts with more than {_MOST_SPACES:,} spaces, up to line {self.line + 1}")

    def _check(self, part: str) -> None:
        """Raise `FileError` if the text contains bytes that could not be decoded."""
        try:
            part.encode()  # far faster than the search
        except UnicodeEncodeError:
            if found := _UNDECODED.search(part):
                line = self.line + 1 + part.count("\n", 0, found.start())
                later = part[max(found.start() - _LONGEST_WORD, 0) :][:_READ_AT_ONCE]
                with suppress(*_UNREADABLE):
                    later += self._text.read(_READ_AT_ONCE)
                raise self._wrong_encoding(line, _telling_word(later)) from None

    def _unreadable(self, error: Exception) -> FileError:
        if isinstance(error, UnicodeDecodeError):
            return self._wrong_encoding(self.line + 1)
        if isinstance(error, MemoryError):
            return FileError(f"not enough memory for line {self.line + 1}")
        return FileError(f"the packed file is damaged after line {self.line}: {error}")

    def _wrong_encoding(self, line: int, word: str = "") -> FileError:
        """Return the error for invalid bytes. It suggests no encoding, because a wrong one garbles texts in silence."""
        if self._encoding != "UTF-8":
            return FileError(f"line {line} is not {self._encoding}. Give the encoding of the file", "encoding", "utf-8")
        choices = [f"encoding={name!r} for {text!r}" for name, text in _readings(word).items()]
        return FileError(
            f"line {line} is not UTF-8. Save the file as UTF-8 (in Excel: CSV UTF-8), or give the encoding "
            f"(--encoding) that spells this right: {', '.join(choices)}"
        )


def _readings(word: str) -> dict[str, str]:
    """Return how a word with undecoded bytes is spelled in each old encoding that allows these bytes."""
    content = word.encode("utf-8", "surrogateescape")
    readings = {name: content.decode(name, "replace") for name in _OLD_ENCODINGS}
    return {name: text for name, text in readings.items() if "\ufffd" not in text}


def _telling_word(text: str) -> str:
    """Return the word with undecoded bytes that has the most different readings.

    `Café` is the same in cp1252 and cp1250, so a user who saw only that word could pick the wrong one.
    """
    words: list[str] = _WORD.findall(text)
    readings = {word: _readings(word) for word in words if _UNDECODED.search(word)}
    first = next(iter(readings.values()))
    # A word that was cut inside a character of two bytes would hide the right encoding.
    whole = [word for word in readings if readings[word].keys() >= first.keys()]
    return max(whole, key=lambda word: len(set(readings[word].values())))
