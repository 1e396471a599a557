"""Reads JSON lines, and JSON files with a list of objects."""

from __future__ import annotations

import json
import re
from itertools import chain
from typing import TYPE_CHECKING, Any

import orjson

from weaviate.files.notes import FileError, RecordError
from weaviate.types import is_object

if TYPE_CHECKING:
    from collections.abc import Iterator

    from weaviate.files.input_bytes import InputText
    from weaviate.types import JsonObject

_READ_AT_ONCE = 2**20
"""The number of characters of a list that are read together. Longer items are read in larger parts."""

_NEAR_THE_END = 16
"""An error in the last characters may be an item that continues."""

_BETWEEN_ITEMS = re.compile(r"[\s,]*")
_CONTINUES = re.compile(r"\{(.*[{\[,])?\s*")


def json_records(text: InputText, *, is_cut: bool) -> Iterator[tuple[int, JsonObject | RecordError]]:
    """Yield each object with the number of its line, or why there is none. `is_cut`: the text may end anywhere."""
    start = " "
    while start.isspace():
        start = text.read(1)
    if start == "[":
        yield from _items(text, "", "]", is_cut=is_cut)
        return
    first = start if start == "\n" else start + next(text, "")
    if _CONTINUES.fullmatch(first):  # an object over several lines
        yield from _items(text, first, "", is_cut=is_cut)
        return
    for line in chain([first], text):
        if line.strip():
            yield text.line, _read_line(line)


def _items(text: InputText, buffer: str, end: str, *, is_cut: bool) -> Iterator[tuple[int, JsonObject | RecordError]]:
    """Yield the items of a list, or objects that follow each other. Memory does not grow with their number."""
    decoder = json.JSONDecoder()
    at, line = 0, text.line + 1 - buffer.count("\n")
    while True:
        start = _BETWEEN_ITEMS.match(buffer, at).end()  # type: ignore[union-attr]  # it matches an empty text
        line += buffer.count("\n", at, start)
        at = start
        if end and buffer.startswith(end, at):
            return
        try:
            item, after = decoder.raw_decode(buffer, at)
        except (json.JSONDecodeError, RecursionError) as error:
            more = text.read(max(_READ_AT_ONCE, len(buffer) - at)) if _may_continue(error, buffer) else ""
            if more:
                buffer, at = buffer[at:] + more, 0
            elif is_cut or not (end or buffer[at:]):
                return
            else:
                reason = getattr(error, "msg", "nested too deeply")
                raise FileError(f"the JSON that starts in line {line} can't be read: {reason}") from None
        else:
            yield line, _as_object(item)
            line += buffer.count("\n", at, after)
            at = after


def _may_continue(error: json.JSONDecodeError | RecursionError, buffer: str) -> bool:
    if isinstance(error, RecursionError):
        return False
    return error.pos >= len(buffer) - _NEAR_THE_END or error.msg.startswith("Unterminated string")


def _read_line(line: str) -> JsonObject | RecordError:
    try:
        item = _parse(line)
        if isinstance(item, str):  # a line that was no JSON, in a list of failed objects
            item = _parse(item)
    except (ValueError, RecursionError) as error:
        return RecordError(f"not JSON: {error}", line)
    return _as_object(item)


def _parse(line: str) -> Any:
    """Parse a line. The module json takes more than orjson: NaN, which Python writes, and integers of any size."""
    try:
        return orjson.loads(line)
    except ValueError as error:
        try:
            return json.loads(line)
        except (ValueError, RecursionError):
            raise error from None


def _as_object(item: Any) -> JsonObject | RecordError:
    if is_object(item):
        return item
    return RecordError('not a JSON object such as {"title": "Tides"}', item)
