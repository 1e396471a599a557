"""Rules that keep an imported row from harming a stored object.

Right and wrong programs send the same rows, so only the stored object tells them apart. The import marks the rows that
may do harm, and reads their objects for many rows at once. With `if_exists`, it marks no row that has a key.
"""

from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass
from typing import Any, NamedTuple, cast

import orjson

from weaviate._core.definitions import properties_by_name, reference_targets, section, vector_title
from weaviate._core.objects import ObjectContent, differences, vectors_of
from weaviate._core.uuids import is_blank
from weaviate._write import marks
from weaviate._write.write import UNREADABLE, Rule, Target, Write
from weaviate.connect.encoding import encode_json
from weaviate.connect.flow import Flow
from weaviate.exceptions import WriteRefusedError
from weaviate.types import JsonObject, is_list_or_tuple, is_mapping

REPLACE = 'if_exists="replace" (--if-exists replace)'
_UPDATE = "batch.update_objects(..., upsert=True) (--if-exists update)"
_SYNC = "batch.update_objects(..., upsert=True, delete_missing=...) (--if-exists update)"


@dataclass(slots=True, kw_only=True)
class ImportedRow(Write):
    """A write that has one of the marks `PARTIAL`, `IMPLIED_KEY` and `COPY`.

    With `COPY`, `uuid` is that of the object which the row comes from. The row itself gets a random one.
    """

    lacking_properties: Collection[str] = ()
    """The properties of the class for which the row has no column. None and an empty cell erase on purpose."""
    lacking_fields: Collection[str] = ()
    """The paths of the fields that the row's nested objects lack, such as `shelf.room`."""
    lacking_vectors: Collection[str] = ()
    """The vectors that neither the row nor a vectorizer gives."""
    key_column: str = ""
    is_of_sync: bool = False
    """True if the import has `delete_missing`."""


def _stored(target: Target, row: Write) -> Flow[JsonObject]:
    """Return the object that a row replaces, or {} if there is none."""
    stored = yield from target.stored(row)
    if stored is UNREADABLE:
        raise unreadable(target.class_name, "the key lacks the permission read_data")
    return stored or {}


def unreadable(class_name: str, cause: str) -> WriteRefusedError:
    """Return the refusal of rows whose stored objects can't be read."""
    return WriteRefusedError(
        f"rows may replace objects of {class_name} that can't be read ({cause}). To replace them unseen, pass {REPLACE}"
    )


def _is_filled(value: object) -> bool:
    return not (value in ([], {}) or is_blank(value))


def filled_values(stored: JsonObject) -> JsonObject:
    """Return the values that an object can lose."""
    return {name: value for name, value in section(stored, "properties").items() if _is_filled(value)}


def _objects_in(value: Any) -> Iterator[Mapping[str, Any]]:
    """Yield the nested objects of a value, a list or a column of pandas. An empty one erases on purpose."""
    if is_mapping(value):
        if value:
            yield value
    elif is_list_or_tuple(value) or getattr(value, "ndim", 0) == 1:
        for item in value:
            yield from _objects_in(item)


class _Field(NamedTuple):
    """A nested property in one value: how many objects could have it, and the values of those that do."""

    objects: int
    values: list[Any]


def _fields(item: JsonObject, value: Any, prefix: str = "") -> dict[str, _Field]:
    """Return by their paths the nested properties of `item` whose enclosing object is in `value`."""
    path = prefix + item["name"]
    objects = list(_objects_in(value)) if item.get("nestedProperties") else []
    fields: dict[str, _Field] = {}
    for name, nested in properties_by_name(item).items() if objects else ():
        values = [each[name] for each in objects if name in each]
        fields[f"{path}.{name}"] = _Field(len(objects), values)
        fields |= _fields(nested, values, f"{path}.")
    return fields


def given_fields(item: JsonObject, value: Any) -> set[str]:
    """Return the paths of the fields that a value of the property `item` has, also as None."""
    return {path for path, field in _fields(item, value).items() if field.values}


def lacking_fields(item: JsonObject, value: Any, as_given: Any) -> set[str]:
    """Return the paths of the fields that a value lacks, and did not have before its conversion either.

    The items of a list can't be paired with the stored ones. So a list lacks only what none of its items has.
    """
    lacking = {path for path, field in _fields(item, value).items() if not field.values}
    return lacking and lacking - given_fields(item, as_given)


def _lost_fields(row: ImportedRow, item: JsonObject, stored: JsonObject) -> Iterator[str]:
    """Yield the lacking fields that have a stored value. A list that gets shorter may have lost that item instead."""
    new, old = (_fields(item, values.get(item["name"])) for values in (row.values, stored))
    for path in (new.keys() & old.keys()).intersection(row.lacking_fields):
        if new[path].objects >= old[path].objects and any(map(_is_filled, old[path].values)):
            yield path


def _refuse_other_record(target: Target, write: Write) -> Flow[None]:
    """Many sources count their `id` from 1. So an equal `id` proves nothing, unless the call names it as the key."""
    row = cast("ImportedRow", write)
    filled = filled_values((yield from _stored(target, row)))
    definition = yield from target.definition()
    # A value for an empty property is no loss, and other references make no other record.
    names = filled.keys() - {*row.lacking_properties} - reference_targets(definition).keys()
    old = {name: filled[name] for name in names}
    new = {name: row.values[name] for name in names if name in row.values}
    if changed := changed_properties(new, old, definition):
        raise WriteRefusedError(
            f"a row has the same {row.key_column} as the stored object {row.uuid}, but another {min(changed)}. "
            'If the rows are other records, add them with uuid="content" (--uuid content). '
            f"If they are newer versions, pass {REPLACE}"
        )


def changed_properties(new: JsonObject, old: JsonObject, definition: JsonObject) -> set[str]:
    """Return the properties in which the values of a row differ from the stored ones."""
    try:
        sent = orjson.loads(encode_json(new, "row"))
    except TypeError, ValueError:  # the row fails when it is sent
        return set()
    if sent == old:
        return set()
    return differences(ObjectContent(sent, {}), ObjectContent(old, {}), definition)


def _refuse_erasure(target: Target, write: Write) -> Flow[None]:
    """Keeping the values would double the references that a program adds after each import, and keep stale vectors."""
    row = cast("ImportedRow", write)
    stored = yield from _stored(target, row)
    lost = sorted(filled_values(stored).keys() & row.lacking_properties)
    vectors = sorted(vectors_of(stored).keys() & row.lacking_vectors)
    lost += map(vector_title, vectors)
    if lost:
        kept = " That keeps a vector even if its text changes, so give such rows new vectors." if vectors else ""
        raise WriteRefusedError(
            f"a row would erase {', '.join(lost)} of the stored object {row.uuid}. To change only the values that "
            f"the rows have, use {_SYNC if row.is_of_sync else _UPDATE}.{kept} "
            f"To replace whole objects, pass {REPLACE}"
        )
    known = properties_by_name((yield from target.definition())) if row.lacking_fields else {}
    if lost := sorted(path for item in known.values() for path in _lost_fields(row, item, filled_values(stored))):
        # An update is no way out, because the server replaces a nested value as a whole.
        raise WriteRefusedError(
            f"a row would erase {', '.join(lost)} of the stored object {row.uuid}. Give a nested object all its "
            f"fields, with None for those to erase. To replace whole objects, pass {REPLACE}"
        )


def _refuse_copy(target: Target, write: Write) -> Flow[None]:
    if not (yield from _stored(target, write)):
        return
    if column := cast("ImportedRow", write).key_column:
        own, new = f'uuid="{column}" (--uuid {column})', 'uuid="content" (--uuid content)'
    else:
        own, new = "uuid=lambda item: item.uuid, or use batch.update_objects", "uuid=lambda _: uuid4()"
    raise WriteRefusedError(
        f"a row comes from the stored object {write.uuid}, but would be stored again under a new uuid. "
        f"To write it to that object, pass {own}. To store copies, pass {new}"
    )


OTHER_RECORD = Rule("", {"import"}, marks.IMPLIED_KEY, _refuse_other_record)
ERASURE = Rule("", {"import"}, marks.PARTIAL, _refuse_erasure)
SECOND_COPY = Rule("", {"import"}, marks.COPY, _refuse_copy)
