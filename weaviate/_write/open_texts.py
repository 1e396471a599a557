"""The rule that keeps the texts of `with_extra_properties` as they were given.

Auto-schema makes a new key a uuid if its text reads as one, and the server returns a uuid in its own spelling.
A text that has this spelling already is left to auto-schema, so values that were read keep their type in a copy.
So is every timestamp: a date keeps its instant and its offset, and a text could not be filtered by a range of dates.
https://github.com/weaviate/weaviate/blob/v1.39.0/usecases/objects/auto_schema.go
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from weaviate._core.definitions import base_type_of, is_generated_description, properties_by_name, with_skipped_dates
from weaviate._write import marks
from weaviate._write.classes import create_missing
from weaviate._write.write import ALL, PATCHES, Rule, Target, Write
from weaviate.connect.flow import Flow
from weaviate.exceptions import UnexpectedStatusCodeException, WriteRefusedError
from weaviate.types import JsonObject, is_list_or_tuple, is_mapping

_MAY_BE_TYPED = re.compile(r"[0-9a-fA-F-]{32}|\dT\d\d:")
"""Every uuid and date has this. Beside a text without it, auto-schema takes them for texts too."""


def _text_properties(objects: Sequence[Mapping[str, Any]]) -> list[JsonObject]:
    """Return the properties that keep the texts of these objects which auto-schema would change, at any depth."""
    found: list[JsonObject] = []
    for name in dict.fromkeys(key for each in objects for key in each):
        values = [each.get(name) for each in objects]
        suffix = "[]" if any(map(is_list_or_tuple, values)) else ""
        items: list[Any] = [item for value in values for item in (value if is_list_or_tuple(value) else [value])]
        texts = [item for item in items if isinstance(item, str)]
        if any(map(marks.RESPELLED.fullmatch, texts)) and all(map(_MAY_BE_TYPED.search, texts)):
            found.append({"name": name, "dataType": [f"text{suffix}"]})
        elif nested := _text_properties([item for item in items if is_mapping(item)]):
            found.append({"name": name, "dataType": [f"object{suffix}"], "nestedProperties": nested})
    return found


def _conflicts(wanted: JsonObject, stored: JsonObject, path: str) -> Iterator[str]:
    """Yield why the property `stored` would change a text of `wanted`. A type that a program chose is meant."""
    if base_type_of(stored) == "uuid" and is_generated_description(stored.get("description")):
        yield (
            f"auto-schema has made {path} a uuid, so this text would come back in another spelling. "
            "Pass a uuid.UUID, or store the text under another key"
        )
    if base_type_of(stored) != "object":
        return
    known = properties_by_name(stored)
    for name, item in properties_by_name(wanted).items():
        if name in known:
            yield from _conflicts(item, known[name], f"{path}.{name}")
        else:  # only auto-schema can add a field to a nested object
            yield (
                f"auto-schema would make {path}.{name} a uuid, so this text would come back in another spelling. "
                "Pass a uuid.UUID, or store the text under a key of its own"
            )


def _conflict(wanted: list[JsonObject], definition: JsonObject) -> str | None:
    known = properties_by_name(definition)
    for item in wanted:
        for reason in _conflicts(item, known.get(item["name"], item), f"{definition['class']}.{item['name']}"):
            return reason
    return None


def _missing(wanted: list[JsonObject], definition: JsonObject) -> list[JsonObject]:
    """Return the properties that a class lacks. A vectorizer skips their texts, as it does a uuid or a date."""
    known = properties_by_name(definition)
    missing = [item for item in wanted if item["name"] not in known]
    as_uuids = [item | {"dataType": ["uuid"]} if base_type_of(item) == "text" else item for item in missing]
    skipped = properties_by_name(with_skipped_dates(definition | {"properties": as_uuids}))
    return [skipped[item["name"]] | item for item in missing]


def _keep_open_texts(target: Target, write: Write) -> Flow[None]:
    given = {**(write.traits.extra_values or {})}  # `write.values` may have a `UUID` as a text by now
    wanted = _text_properties([given])
    if not wanted:
        return
    found = yield from target.look_up()
    if not (found.may_exist or target.model or target.kind in PATCHES or target.is_dry):
        raise WriteRefusedError(
            f"auto-schema would create {target.class_name} and change the text of {wanted[0]['name']}. "
            "Pass the typed class in place of its name, or create the class first"
        )
    if found.definition is None or not (_missing(wanted, found.definition) or _conflict(wanted, found.definition)):
        return
    target = replace(target, found=None)  # a job has the class as it was at its start
    definition = (yield from target.look_up()).definition
    if definition and _conflict(wanted, definition):  # auto-schema may have added a nested field as a text since
        target.forget_class()
        definition = (yield from target.look_up()).definition
    if definition and not _conflict(wanted, definition) and (yield from _create(target, wanted, definition)):
        definition = (yield from target.look_up()).definition  # another write may have been first
    if definition and (reason := _conflict(wanted, definition)):
        raise WriteRefusedError(reason)


def _create(target: Target, wanted: list[JsonObject], definition: JsonObject) -> Flow[bool]:
    missing = _missing(wanted, definition)
    if target.is_dry or not missing:
        return False
    names = [item["name"] for item in missing]
    try:
        return (yield from create_missing(target, {"class": target.class_name, "properties": missing}, names))
    except UnexpectedStatusCodeException as error:
        if error.status_code != 422:
            raise
        raise WriteRefusedError(f"{', '.join(names)} can't be created to keep a text as it is: {error}") from None


OPEN_TEXTS = Rule("auto-schema", ALL, marks.OPEN_TEXT, _keep_open_texts)
