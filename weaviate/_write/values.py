"""Rules that keep each value as it was given, and keep values from harming an index."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import TYPE_CHECKING, Any

from weaviate._core.definitions import (
    base_type_of,
    has_filterable_index,
    has_range_index,
    omit,
    properties_by_name,
    section,
)
from weaviate._core.server_faults import harmed_by_blank_texts, is_far_date
from weaviate._core.tokenization import has_blank_text
from weaviate._write import marks
from weaviate._write.write import ALL, PATCHES, Refusal, Rule
from weaviate.connect.floats import json_number
from weaviate.types import is_list_or_tuple, is_mapping

if TYPE_CHECKING:
    from weaviate._write.write import Target, Write
    from weaviate.connect.flow import Flow
    from weaviate.types import JsonObject


def _is_stored(target: Target, write: Write, name: str) -> Flow[bool]:
    """Return True if a single write gives an object the value that it has. Refusing that would prevent nothing."""
    stored = (yield from target.stored(write)) if target.kind in {"replace", *PATCHES} else None
    return bool(stored) and (stored.get("properties") or {}).get(name) == marks.plain(write.values[name])


def _rounded(value: Any, item: JsonObject, path: str) -> Iterator[tuple[str, int]]:
    """Yield each integer in a value of the property `item` that no read would return.

    The server keeps a 64-bit float. Messages return its exact value, and JSON its shortest digits.
    """
    if is_mapping(value):
        nested = properties_by_name(item)
        for key, each in value.items():
            yield from _rounded(each, nested.get(key, {}), f"{path}.{key}")
    elif is_list_or_tuple(value):
        for each in value:
            yield from _rounded(each, item, path)
    elif hasattr(value, "tolist"):
        yield from _rounded(value.tolist(), item, path)
    elif isinstance(value, int) and marks.EXACT < abs(value) < 2**1000:
        is_number = bool(item) and base_type_of(item) == "number"
        if not is_number and value not in {int(float(value)), json_number(float(value))}:
            yield path, value


def _refuse_rounding(target: Target, write: Write) -> Flow[None]:
    for name, value in write.values.items():
        if any(_rounded(value, {}, name)):
            for path, number in _rounded(value, (yield from target.property_of(name)), name):
                raise Refusal(
                    f"{target.class_name}.{path} is {number}, which Weaviate would store as "
                    f"{json_number(float(number))}. Keep an id in a text property, as str(value)"
                )


def _refuse_other_fields(target: Target, write: Write) -> Flow[None]:
    for name, value in write.values.items():
        if is_mapping(value) and (yield from target.property_of(name)).get("dataType") == ["geoCoordinates"]:
            for key in value:
                if key not in {"latitude", "longitude"} and value[key] is not None:
                    raise Refusal(
                        f"{target.class_name}.{name} stores only a latitude and a longitude, and would lose {key!r}. "
                        "Give that a property of its own, or leave it out"
                    )


def is_blob_hash(value: object) -> bool:
    """Return True if the value of a `blobHash` property is a hash, and not a blob."""
    return isinstance(value, str) and re.fullmatch("[0-9a-f]{64}", value) is not None


def _keep_hashes(target: Target, write: Write) -> Flow[None]:
    """The server stores only the SHA-256 of a `blobHash`. That hash is valid base64, so it would be hashed again."""
    for name, value in write.values.items():
        if is_blob_hash(value) and (yield from target.property_of(name)).get("dataType") == ["blobHash"]:
            if not (target.kind in PATCHES and (yield from _is_stored(target, write, name))):
                raise Refusal(
                    f"{target.class_name}.{name} has a hash in place of its blob, and Weaviate would hash it again. "
                    "Give the blob, or update only the other properties"
                )
            write.values = {key: each for key, each in write.values.items() if key != name}


ROUNDED_INTEGER = Rule("rounded-integer", ALL, marks.BIG_INT, _refuse_rounding)
PLACE_FIELDS = Rule("erased-values", ALL, marks.PLACE, _refuse_other_fields)
HASHED_TWICE = Rule("hashed-twice", ALL, marks.HASH, _keep_hashes)


def _keep_out_blanks(target: Target, write: Write) -> Flow[None]:
    """An import leaves a single blank text out, as it does an empty cell of a number. Other writes refuse it."""
    if not target.has_server_faults:
        return
    release = target.connection.apis.release
    for name, value in write.values.items():
        if not has_blank_text(value):
            continue
        index = {"usingBlockMaxWAND": release >= (1, 30)}  # as in a new class
        if definition := (yield from target.look_up()).definition:
            index = section(definition, "invertedIndexConfig")
        item = yield from target.property_of(name)
        if not harmed_by_blank_texts({"invertedIndexConfig": index, "properties": [item]}, release):
            continue
        if target.kind == "import" and isinstance(value, str) and not _is_required(target, name):
            write.values = omit(write.values, name)
        elif not (yield from _is_stored(target, write, name)):
            raise Refusal(
                f"{target.class_name}.{name} has a blank text and the tokenization field, so Weaviate can lose other "
                "objects from keyword searches. Store None instead, and leave blank texts out of lists. Or create the "
                'property with "indexSearchable": false'
            )


def _is_required(target: Target, name: str) -> bool:
    from weaviate.classes.record import properties_of

    item = properties_of(target.model).get(name) if target.model else None
    return bool(item and item.is_required)


def _refuse_far_dates(target: Target, write: Write) -> Flow[None]:
    """Only an index compares them wrongly, so texts, nested dates and dates without an index pass."""
    for name, given in write.values.items() if target.has_server_faults else ():
        if not marks.marks_of({name: given}, None) & marks.FAR_DATE:
            continue
        value = marks.plain(given)
        far = next(filter(is_far_date, value if is_list_or_tuple(value) else [value]), None)
        item = (yield from target.property_of(name)) if far else None
        if item is None or (item and base_type_of(item) != "date"):
            continue
        is_indexed = not item or has_filterable_index(item) or has_range_index(item)
        if is_indexed and not (yield from _is_stored(target, write, name)):
            raise Refusal(
                f"{target.class_name}.{name} is {far}. Weaviate compares dates outside the years 1678 to 2261 wrongly, "
                "so filters and deletes would match this object by chance. Store None, a date in those years, or a "
                "number"
            )


BLANK_TEXT = Rule("blank-text", ALL, marks.BLANK, _keep_out_blanks)
FAR_DATE = Rule("far-date", ALL, marks.FAR_DATE, _refuse_far_dates)


def _whole(value: Any) -> Any:
    if type(value) is float:
        return int(value) if value.is_integer() and abs(value) <= marks.EXACT and str(value) != "-0.0" else value
    if type(value) is list:
        return [_whole(each) for each in value]
    return {key: _whole(each) for key, each in value.items()} if type(value) is dict else value


def _send_whole_floats_as_ints(target: Target, write: Write) -> Flow[None]:
    """JSON with `1.0` is rejected for an int, while a message is not. `1` is the same number for any property."""
    yield from ()
    has_marks = {name: marks.marks_of({name: each}, None) & marks.WHOLE_FLOAT for name, each in write.values.items()}
    write.values = {name: _whole(marks.plain(each)) if has_marks[name] else each for name, each in write.values.items()}


WHOLE_FLOATS = Rule("", {"create", "replace", "add", "patch"}, marks.WHOLE_FLOAT, _send_whole_floats_as_ints)
