"""Rules for objects that were read, and are written back."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from weaviate._core.arguments import target_of
from weaviate._core.definitions import UNNAMED, dropped_vectors, module_of, omit, section, vectors_by_name
from weaviate._core.objects import vector_argument, vectors_of
from weaviate._write import marks
from weaviate._write.write import PATCHES, UNREADABLE, WHOLE, Refusal, Rule
from weaviate.types import is_list, is_object

if TYPE_CHECKING:
    from weaviate._write.write import Target, Write
    from weaviate.connect.flow import Flow
    from weaviate.types import JsonObject


def _is_original(target: Target, write: Write) -> bool:
    """Return True if a typed object is written to the place that it was read from."""
    from weaviate.classes.record_writes import stands_for

    return write.uuid is not None and stands_for(write.given, (target.tenant, write.uuid))


def _refuse_unread_values(target: Target, write: Write) -> Flow[None]:
    typed: Any = write.given
    kind = type(typed).__name__
    if target.kind == "create" or not _is_original(target, write):  # a copy erases nothing of the original
        return
    if names := typed._undeclared_names():
        raise Refusal(
            f"this {kind} was read with properties that its module lacks, and would be stored without them: "
            f"{', '.join(names)}. Use data_object.update or batch.update_objects, or generate the module again"
        )
    if typed._complete:
        return
    stored = section((yield from target.stored(write)), "properties")
    if names := [name for name, value in stored.items() if value not in (None, []) and name not in typed._data]:
        raise Refusal(
            f"this {kind} has only what a query selected, so writing it whole would erase {', '.join(names)}. "
            "Use data_object.update or batch.update_objects"
        )


def _keep_own_vectors(target: Target, write: Write) -> Flow[None]:
    """Add the vectors that no vectorizer computes. `vector=[]` is how a program leaves one out."""
    from weaviate.classes.record_writes import read_vectors

    is_read = bool(write.marks & marks.READ)
    may_be_read = target.kind == "replace" and hasattr(type(write.given), "model_dump")  # a result of `into`
    if target.gets_vectors_later or not (is_read or may_be_read):
        return
    definition = yield from target.definition()
    known = omit(vectors_by_name(definition) or {UNNAMED: {}}, *dropped_vectors(definition))
    lacking = write.lacks([name for name, each in known.items() if module_of(each) == "none"], definition)
    embeds = target.connection.embeds
    if embeds and (declared := (yield from embeds.find(target.connection, target.class_name, target.model))):
        # These are computed from the texts that are written. A vector that was read may be that of a former text.
        lacking = [name for name in lacking if not any(name in vector.names for vector in declared.vectors)]
    if not lacking:
        return
    vectors = read_vectors(write.given) if is_read else {}
    is_original = is_read and _is_original(target, write)
    if target.kind == "replace":
        reads = is_original or not vectors.keys() >= {*lacking}
    else:
        reads = is_original and target.kind != "create" and not vectors.keys() >= {*lacking}
    if reads:
        stored = yield from target.stored(write)
        if stored is UNREADABLE and is_original and not vectors:
            raise Refusal(
                f"this key may not read the vectors of {target.class_name}, so the write could erase them. "
                "Pass vector=, or vector=[] for none"
            )
        if is_read or not _changes_text(write, stored):
            vectors = vectors | vectors_of(stored or {})
    if kept := {name: vectors[name] for name in lacking if name in vectors}:
        write.vector = vector_argument(kept | write.vectors)


def _changes_text(write: Write, stored: JsonObject | None) -> bool:
    """Return True if a write changes a stored text, so that a stored vector may not fit it."""
    texts = {name: old for name, old in section(stored, "properties").items() if isinstance(old, str)}
    return any(isinstance(new := write.values.get(name), str) and new != old for name, old in texts.items())


UNREAD_VALUES = Rule("erased-values", WHOLE, marks.READ, _refuse_unread_values)
OWN_VECTORS = Rule("", WHOLE, marks.TYPED, _keep_own_vectors)


def _parts(item: Any, path: str = "") -> set[str]:
    """Return the paths of the fields of a nested value, or the class that a reference leads to."""
    if is_list(item):
        return {part for each in item for part in _parts(each, path)}
    if not is_object(item):
        return set()
    if "beacon" in item:
        return {target_of(item["beacon"])[0] or ""}
    return {part for key, value in item.items() for part in (path + key, *_parts(value, f"{path}{key}."))}


def _refuse_partial_lists(target: Target, write: Write) -> Flow[None]:
    """A query that selects some fields or target classes gives a part of a list. An update replaces the whole list."""
    from weaviate.classes.record import payload_of, properties_of
    from weaviate.classes.record_writes import partial_lists

    for name in partial_lists(write.given):
        stored = yield from target.stored(write)
        items = payload_of(write.given, [name])[name] or []
        if properties_of(type(write.given))[name].is_reference:
            kept = _parts(items)
        else:  # a new item may have a field that the items that were read lack
            kept = set.intersection(*map(_parts, items)) if items else set[str]()
        lost = _parts(section(stored, "properties").get(name)) - kept
        if items and (lost or stored is UNREADABLE):
            raise Refusal(
                f"{target.class_name}.{name} has only what a query selected, so this update would erase "
                f"{', '.join(sorted(lost)) or 'the rest'}. Read the object with get_by_id before you change the list"
            )


PARTIAL_LISTS = Rule("erased-values", PATCHES, marks.READ, _refuse_partial_lists)
