"""Sort objects by properties, and check offset, limit and cursor."""

import sys
from collections.abc import Callable, Iterable, Mapping, Sequence
from collections.abc import Set as AbstractSet
from functools import partial
from itertools import islice, takewhile
from operator import attrgetter
from typing import Any

from weaviate._core.definitions import base_type_of, data_type_of, is_reference
from weaviate._core.objects import SORT_FORMS
from weaviate._core.tokenization import lower_case
from weaviate.local.exchange import Refusal
from weaviate.local.json_values import excerpt, parse_uuid
from weaviate.local.objects.property_values import date_text, nanoseconds
from weaviate.local.storage.collection import Collection
from weaviate.local.storage.partition import Partition, SortKey, Split, StoredObject, sort
from weaviate.types import is_list

BY_ID = SortKey("_id", attrgetter("id"))
BY_INSERTION = SortKey("", attrgetter("document"))
METADATA: Mapping[str, Callable[[StoredObject], Any]] = {
    "id": BY_ID.value,
    "_id": BY_ID.value,
    "_creationTimeUnix": lambda stored: stored.created,
    "_lastUpdateTimeUnix": lambda stored: stored.updated,
}
COMPARED: Mapping[str, Callable[[Any], Any]] = {**SORT_FORMS, "date": nanoseconds}


def sort_keys(collection: Collection, wanted: Iterable[tuple[Sequence[str], str]]) -> list[SortKey]:
    """Return the sort keys for (path, "asc" or "desc") pairs. Objects and nested paths are skipped."""
    # The server does not reject an unknown order: "listing" in tests/local/recordings/objects.json
    return [
        SortKey(path[0], value, order == "desc", scan_for(collection.properties.get(path[0])))
        for path, order in dict.fromkeys((tuple(path), order) for path, order in wanted)  # a repetition changes nothing
        if (value := _key_of(collection, path))
    ]


def _key_of(collection: Collection, path: Sequence[str]) -> Callable[[StoredObject], Any] | None:
    """Return the function that gives an object's sort value for `path`, or None if all objects tie."""
    if len(path) != 1:
        raise Refusal(f"the path to sort by must be one property, {excerpt(path)} was given")
    name = path[0]
    if name in METADATA:
        return METADATA[name]
    try:
        definition = collection.require_property(name.partition(".")[0])
    except Refusal as error:
        raise Refusal(f"invalid 'sort' parameter: {error}") from None
    base = base_type_of(definition)
    if is_reference(definition) or base == "uuid":
        raise Refusal(f"can't sort by '{definition['name']}': its data type is {data_type_of(definition)}")
    if base == "object" or "." in name:
        return None
    return _key_of_values(name, COMPARED.get(base, lambda value: value))


def _key_of_values(name: str, compared: Callable[[Any], Any]) -> Callable[[StoredObject], Any]:
    """Return a key that puts missing values and empty lists first, and compares lists item by item."""

    def key(stored: StoredObject) -> tuple[Any, ...]:
        value = stored.properties.get(name)
        if value is None:
            return ()
        return tuple(map(compared, value)) if is_list(value) else (compared(value),)

    return key


def first_sorted(
    partition: Partition, keys: Sequence[SortKey], count: int, allowed: AbstractSet[int] | None = None
) -> list[StoredObject]:
    """Return the first `count` objects in the order of `keys`. `allowed` restricts them to a filter's matches.

    Ties are sorted by id, or by insertion if there is a filter.
    """
    if allowed is None:
        return list(islice(partition.ordered((*keys, BY_ID)), count))
    if len(allowed) * 20 < len(partition.documents):
        return sort(partition.inserted(allowed), keys)[:count]
    return list(islice((each for each in partition.ordered((*keys, BY_INSERTION)) if each.document in allowed), count))


def check_cursor(after: str | None, limit: int | None, offset: int, *, alone: bool = True) -> str | None:
    """Validate the cursor `after`, and return it as a normalized id: "" for the first page, None without a cursor.

    `alone` is False if the query has a filter, sort or search, which can't be combined with a cursor.
    """
    if after is None:
        return None
    if limit is None or offset > 0 or not alone:
        raise Refusal("after needs a limit, and can't be used with offset, where, sort or a search")
    return parse_uuid(after) if after else ""


def check_page(offset: int, limit: int, maximum: int) -> None:
    """Raise `Refusal` if `offset + limit` exceeds `maximum`, the setting QUERY_MAXIMUM_RESULTS."""
    if offset + limit > maximum:
        raise Refusal(
            f"query maximum results exceeded: offset {offset} and limit {limit} go beyond the setting"
            f" QUERY_MAXIMUM_RESULTS '{maximum}'. Use the cursor after for the rest"
        )


# Faster forms of `Split.scan` for the common data types.
#
# The first sort by a property reads every object once. These loops decide most objects by their stored value, because
# even one function call for each would double the time. Objects without a value are lower than all others.


type Scan = Callable[[Split, Iterable[StoredObject]], None]
ALPHABET = 128
"""The most code points to try on each side of a letter."""
LAST_SECOND = "9999-12-31T23:59:59Z"


def scan_for(definition: Mapping[str, Any] | None) -> Scan:
    """Return the fastest version of `Split.scan` for a property's data type. `definition` is None for metadata."""
    scans = {"int": _numbers, "number": _numbers, "boolean": _numbers, "text": _texts, "date": _dates}
    scan = None if definition is None else scans.get(data_type_of(definition))
    return Split.scan if scan is None else partial(_property, scan)


def _property(scan: Scan, split: Split, objects: Iterable[StoredObject]) -> None:
    """Collect in `split` the objects that sort before its pivot object, and the objects that tie with the pivot.

    If the pivot has a value for the sorted property, `scan` does this. Otherwise the objects without a value tie with
    the pivot, and in descending order all others come before it.
    """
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
    """Collect in `split` the objects whose text sorts before the pivot object's text, or equals it, ignoring case.

    This is a faster `Split.scan`, which avoids converting whole texts to lowercase. It skips a range of texts that are
    known to sort after the pivot, around the text of `split.typical`. For the rest, only a prefix is lowercased and
    compared. The prefix grows by one letter after each tie.
    """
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
    """Return the bounds of a range of strings around `text` that all sort after `lowered` when case is ignored.

    The lower bound is inclusive, and the upper bound is exclusive. The range may be empty.
    """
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
    """Collect in `split` the objects whose date sorts before the pivot object's date, or equals it.

    This is a faster `Split.scan`, which avoids parsing most dates. The pivot is converted to each date's time zone, and
    the two are compared as strings. Only dates in the same second as the pivot are parsed.
    """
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
    """Return the bounds (low, high) of the date strings in time zone `zone` that have the same second as `date`."""
    clock = nanoseconds(date) - nanoseconds(f"1970-01-01T00:00:00{zone}")
    second = date_text(min(clock, nanoseconds(LAST_SECOND)))[:19]
    return second, f"{second}~"
