"""Reads JSON lines, JSON lists of objects, and lists under a key."""

from __future__ import annotations

import json
import re
from datetime import UTC, datetime, timedelta
from itertools import chain
from typing import TYPE_CHECKING, Any, TypeAlias

import orjson

from weaviate.files.import_report import FileError, Note, RecordError
from weaviate.files.input_bytes import LONGEST_LINE
from weaviate.types import is_list, is_object

if TYPE_CHECKING:
    from collections.abc import Iterator, Sequence

    from weaviate.files.input_bytes import InputText
    from weaviate.types import JsonObject

Records: TypeAlias = "Iterator[tuple[int, JsonObject | RecordError]]"

WHOLE = "."
"""The value of `rows_key` for a file whose outermost objects are the rows."""

_READ_AT_ONCE = 2**20
"""The number of characters of a list that are read together. Longer items are read in larger parts."""

_NEAR_THE_END = 16
"""An error in the last characters may be an item that continues."""

_NEXT = re.compile(r"[^\s,;\ufeff]")
_CONTINUES = re.compile(r"\{(.*[{\[,])?\s*")
_HUGE = 2.0**63
_ENVELOPES = frozenset({"data", "hits", "items", "objects", "records", "results", "rows", "value"})


def json_records(text: InputText, rows_key: str | None, *, is_cut: bool) -> Records:
    """Yield each object with the number of its line, or why there is none. `is_cut`: the text may end anywhere."""
    path = rows_key.split(".") if rows_key and rows_key != WHOLE else []
    start = text.first_character()
    first = start if path or start == "[" else start + next(text, "")
    if path or start == "[" or _CONTINUES.fullmatch(first):
        try:
            yield from _Cursor(text, first).documents(path)
        except _EndOfTextError:
            if not is_cut:
                raise
        return
    for line in chain([first], text):
        item = _read_line(line)
        if item.__class__ is dict:
            yield text.line, item
        elif is_list(item) and all(map(is_object, item)):
            yield from ((text.line, each) for each in item)
        elif line.strip():
            yield text.line, _as_object(item)


class _EndOfTextError(FileError):
    """The text ends in the middle of a value."""


class _Cursor:
    """A place in a JSON text. Memory does not grow with the number of items of the lists that it enters."""

    def __init__(self, text: InputText, start: str) -> None:
        self._text, self._buffer, self._at = text, start, 0
        self._line = text.line + 1 - start.count("\n")
        self._decoder = json.JSONDecoder(parse_constant=_constant)

    def documents(self, path: Sequence[str]) -> Records:
        """Yield the rows of all values that follow each other."""
        while self._peek():
            yield from self._rows(path)

    def _rows(self, path: Sequence[str]) -> Records:
        if self._peek() == "[":
            self._at += 1
            while self._peek() != "]":
                if path:
                    yield from self._under(path)
                else:
                    yield self._line, _as_object(self._value())
            self._at += 1
        elif path:
            yield from self._under(path)
        else:
            yield self._line, _as_object(self._value())

    def _under(self, path: Sequence[str]) -> Records:
        line, keys = self._line, list[str]()
        self._expect("{")
        while self._peek() != "}":
            keys.append(str(self._value()))
            self._expect(":")
            self._peek()
            if keys[-1] == path[0]:
                yield from self._rows(path[1:])
            else:
                self._value()
        self._at += 1
        if path[0] not in keys:
            raise FileError(f"the object in line {line} has no key {path[0]!r}, it has {', '.join(keys[:20])}")

    def _expect(self, character: str) -> None:
        if (found := self._peek()) != character:
            kind = FileError if found else _EndOfTextError
            raise kind(f"the JSON in line {self._line} can't be read: expected {character}")
        self._at += 1

    def _peek(self) -> str:
        """Go to the next character that is no space, comma or semicolon, and return it. It is empty at the end."""
        while True:
            found = _NEXT.search(self._buffer, self._at)
            end = found.start() if found else len(self._buffer)
            self._line += self._buffer.count("\n", self._at, end)
            self._at = end
            if found or not self._read_more():
                return found[0] if found else ""

    def _read_more(self) -> bool:
        left = len(self._buffer) - self._at
        if left > LONGEST_LINE:
            raise FileError(f"the JSON that starts in line {self._line} has more than {LONGEST_LINE:,} characters")
        if more := self._text.read(min(max(_READ_AT_ONCE, left), LONGEST_LINE + 1 - left)):
            self._buffer, self._at = self._buffer[self._at :] + more, 0
        return bool(more)

    def _value(self) -> Any:
        while True:
            try:
                item, end = self._decoder.raw_decode(self._buffer, self._at)
            except (ValueError, RecursionError) as error:
                may_continue = _may_continue(error, self._buffer)
                if may_continue and self._read_more():
                    continue
                reason = "nested too deeply" if isinstance(error, RecursionError) else getattr(error, "msg", error)
                kind = _EndOfTextError if may_continue else FileError
                raise kind(f"the JSON that starts in line {self._line} can't be read: {reason}") from None
            if type(item) in {int, float} and end > len(self._buffer) - _NEAR_THE_END and self._read_more():
                continue
            start, self._at = self._at, end
            self._line += self._buffer.count("\n", start, end)
            return item if self._buffer.find('"$', start, end) < 0 else _parse_slowly(self._buffer[start:end])


def _may_continue(error: Exception, buffer: str) -> bool:
    if not isinstance(error, json.JSONDecodeError):
        return False
    return error.pos >= len(buffer) - _NEAR_THE_END or error.msg.startswith("Unterminated string")


def _read_line(line: str) -> Any:
    try:
        item = _parse(line)
        return _parse(item) if isinstance(item, str) else item  # a line that was no JSON, in a list of failed objects
    except (ValueError, RecursionError) as error:
        return RecordError(f"not JSON: {error}", line)


def _parse(line: str) -> Any:
    """Parse a line. orjson refuses NaN, which Python writes, and turns integers beyond 64 bits into floats."""
    try:
        item = orjson.loads(line)
    except ValueError as error:
        try:
            return _parse_slowly(line)
        except (ValueError, RecursionError):
            raise error from None
    if ("$" in line and '"$' in line) or (item.__class__ is not str and _has_huge_float(item)):
        return _parse_slowly(line)
    return item


def _has_huge_float(item: Any) -> bool:
    """Return True if a number may have been an integer beyond 64 bits. Lists of fractions, as vectors, have none."""
    kind = item.__class__
    if kind is not dict and (kind is not list or (item and item[0].__class__ is float and not item[0].is_integer())):
        return False
    for value in item.values() if kind is dict else item:
        kind = value.__class__
        if abs(value) >= _HUGE if kind is float else (kind is dict or kind is list) and _has_huge_float(value):
            return True
    return False


def _parse_slowly(text: str) -> Any:
    return json.loads(text, parse_constant=_constant, object_hook=_from_mongodb)


def _constant(name: str) -> float | None:
    return None if name == "NaN" else float(name)


def _from_mongodb(item: JsonObject) -> Any:
    """Return the value of a type of MongoDB's Extended JSON, such as {"$oid": ...}. No property has such a name."""
    if len(item) != 1:
        return item
    ((name, value),) = item.items()
    try:
        if name in {"$numberInt", "$numberLong"}:
            return int(value)
        if name in {"$numberDouble", "$numberDecimal"}:
            return _constant(value)
        if name == "$date" and isinstance(value, int):
            return (datetime(1970, 1, 1, tzinfo=UTC) + timedelta(milliseconds=value)).isoformat()
    except (ValueError, TypeError, OverflowError):
        return item
    return value if name in {"$oid", "$date", "$uuid"} else item


def _as_object(item: Any) -> JsonObject | RecordError:
    if is_object(item) or isinstance(item, RecordError):
        return item
    return RecordError('not a JSON object such as {"title": "Tides"}', item)


def check_single_object(item: JsonObject) -> list[Note]:
    """Raise `FileError` if the only object of a file rather holds the rows, and return a note if it may."""
    has_strings = any(isinstance(value, str) for value in item.values())
    sizes = [len(value) for value in item.values() if is_list(value) or _is_numbered(value)]
    is_by_column = len(set(sizes)) < len(sizes) or (bool(item) and all(map(_is_numbered, item.values())))
    path = _path_of_rows(item, 3)
    has_scalars = any(isinstance(value, (str, int, float)) for value in item.values())
    if is_by_column and not has_scalars and not (path and path[0] in _ENVELOPES):
        raise FileError(
            "the file is one object with the values of each column. Save a list of rows, in pandas with "
            'to_json(orient="records"). To store it as one object',
            "rows_key",
            WHOLE,
        )
    if not path:
        return []
    key = ".".join(path)
    if has_strings:
        return [Note(f"the file is stored as one object. If its rows are the list under {key}", "rows_key", key)]
    raise FileError(
        f"the file is one object with a list under {key}. Give the key of the rows, or {WHOLE} to store one object",
        "rows_key",
        key,
    )


def _is_numbered(value: Any) -> bool:
    return is_object(value) and bool(value) and all(map(str.isdigit, value))


def _path_of_rows(item: JsonObject, depth: int) -> list[str]:
    for name, value in item.items():
        if is_list(value) and value and is_object(value[0]) and "beacon" not in value[0]:
            return [name]
        if depth and is_object(value) and (path := _path_of_rows(value, depth - 1)):
            return [name, *path]
    return []
