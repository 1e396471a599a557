"""Faster forms of `Split.scan` for the common data types.

The first sort by a property reads every object once. These loops decide most objects by their stored value, because
even one function call for each would double the time. Objects without a value are lower than all others.
"""

from __future__ import annotations

import sys
from functools import partial
from itertools import takewhile
from typing import TYPE_CHECKING, Any, TypeAlias

from weaviate._core.tokenization import lower_case
from weaviate.local.objects.property_values import date_text, nanoseconds
from weaviate.local.storage.sort_order import Split

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable, Mapping

    from weaviate.local.storage.partition import StoredObject

Scan: TypeAlias = "Callable[[Split, Iterable[StoredObject]], None]"
ALPHABET = 128
"""The most code points to try on each side of a letter."""
LAST_SECOND = "9999-12-31T23:59:59Z"


def scan_for(definition: Mapping[str, Any] | None) -> Scan:
    """Return the fastest scan for a property. None stands for metadata."""
    scans = {"int": _numbers, "number": _numbers, "boolean": _numbers, "text": _texts, "date": _dates}
    scan = None if definition is None else scans.get(definition["dataType"][0])
    return Split.scan if scan is None else partial(_property, scan)


def _property(scan: Scan, split: Split, objects: Iterable[StoredObject]) -> None:
    """Run a scan, unless the pivot has no value to compare with."""
    name, descending = split.key.name, split.key.descending
    if split.pivot.properties.get(name) is not None:
        scan(split, objects)
        return
    for each in objects:
        if each.properties.get(name) is None:
            split.equal.append(each)
        elif descending:
            split.before.append(each)


def _numbers(split: Split, objects: Iterable[StoredObject]) -> None:
    name, descending = split.key.name, split.key.descending
    pivot = split.pivot.properties[name]
    for each in objects:
        number = each.properties.get(name)
        if number == pivot:
            split.equal.append(each)
        elif (number is not None and number > pivot) is descending:
            split.before.append(each)


def _texts(split: Split, objects: Iterable[StoredObject]) -> None:
    """Skip texts like the typical one. Of others, lower the first letters, and one more whenever they are equal."""
    name, descending = split.key.name, split.key.descending
    pivot: str = split.pivot.properties[name]
    lowered, letters = lower_case(pivot), slice(1)
    bound = lowered[letters]
    low, high = _range_after(lowered, split.typical.properties.get(name) or "", descending=descending)
    undecided: list[StoredObject] = []
    for each in objects:
        text: str | None = each.properties.get(name)
        if text is None:
            if not descending:
                split.before.append(each)
        elif low <= text < high:
            continue
        elif text == pivot:
            split.equal.append(each)
        else:
            start = text[letters]
            start = start.lower() if start.isascii() else lower_case(start)
            if start == bound:
                undecided.append(each)
                letters = slice(letters.stop + 1)
                bound = lowered[letters]
            elif (start > bound) is descending:
                split.before.append(each)
    split.scan(undecided)


def _range_after(lowered: str, text: str, *, descending: bool) -> tuple[str, str]:
    """Return a range of strings around `text`, possibly empty, that in lower case are all sorted after `lowered`."""
    pairs = enumerate(zip(lower_case(text), lowered, strict=False))
    at = next((at for at, (one, other) in pairs if one != other), None)
    if at is None:
        return "", ""

    def is_after(code: int) -> bool:
        letter = lower_case(chr(code))
        return letter < lowered[at] if descending else letter > lowered[at]

    code = ord(text[at])
    below, above = range(code, -1, -1)[:ALPHABET], range(code, sys.maxunicode)[:ALPHABET]
    first, last = min(takewhile(is_after, below), default=code), max(takewhile(is_after, above), default=code - 1)
    return text[:at] + chr(first), text[:at] + chr(last + 1)


def _dates(split: Split, objects: Iterable[StoredObject]) -> None:
    """Compare each date as a string with the pivot in the same time zone. Parse only those in the same second."""
    name, descending = split.key.name, split.key.descending
    pivot: str = split.pivot.properties[name]
    bounds: dict[str, tuple[str, str]] = {}
    undecided: list[StoredObject] = []
    zone = "Z"
    low, high = _second_in_zone(pivot, zone)
    for each in objects:
        text: str | None = each.properties.get(name)
        if text is not None and zone not in text:
            zone = "Z" if "Z" in text else text[-6:]
            low, high = bounds.get(zone) or bounds.setdefault(zone, _second_in_zone(pivot, zone))
        if text is None or text < low:
            if not descending:
                split.before.append(each)
        elif text < high:
            (split.equal if text == pivot else undecided).append(each)
        elif descending:
            split.before.append(each)
    split.scan(undecided)


def _second_in_zone(date: str, zone: str) -> tuple[str, str]:
    """Return two strings that enclose the stored dates of a time zone with the same second as `date`."""
    clock = nanoseconds(date) - nanoseconds(f"1970-01-01T00:00:00{zone}")
    second = date_text(min(clock, nanoseconds(LAST_SECOND)))[:19]
    return second, f"{second}~"
