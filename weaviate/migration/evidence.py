"""The comparisons that the gate relies on. They only read."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from weaviate._core.definitions import (
    has_tenants,
    module_of,
    omit,
    omit_everywhere,
    properties_by_name,
    vectors_by_name,
)
from weaviate._server import schema_calls
from weaviate.migration.checkpoints import FILLED_AT, has_own_identity, has_shards
from weaviate.migration.class_comparison import mismatches
from weaviate.migration.object_access import ObjectAccess
from weaviate.migration.value_conversion import ObjectConverter, convert_all

if TYPE_CHECKING:
    from collections.abc import Collection, Sequence

    from weaviate._server.catalog import Inventory
    from weaviate.connect.flow import Flow
    from weaviate.migration.checkpoints import Checkpoint, CopyOrder
    from weaviate.migration.object_access import Pairs
    from weaviate.types import JsonObject

_BATCH_MILLISECONDS = 1_000
"""Objects whose times are this close may be from one batch."""


@dataclass
class Writes:
    """The numbers of objects that other programs were seen to write."""

    added: int = 0
    changed: int = 0
    deleted: int = 0

    def can_be_lost(self) -> Flow[bool]:
        """Return True if such writes are unsafe while a class is missing or incomplete.

        Servers acknowledge the delete of an object that is not back yet. And a node retries a write that another node
        refused: if a new class has the name by then, the write is acknowledged and lost.
        """
        return bool(self.changed or self.deleted or (self.added and (yield from schema_calls.may_have_several_nodes())))

    def __str__(self) -> str:
        return f"objects: {self.added:,} added, {self.changed:,} changed, {self.deleted:,} deleted"


def identify(definition: JsonObject) -> Flow[list[str]]:
    """Return what tells a class from any later one with its name and definition. A mark can't: it is in the definition.

    That is its shards, whose names are random. With tenants, it is a time at which the class had objects, if any.
    """
    if not has_tenants(definition):
        return sorted((yield from schema_calls.read_shards(definition["class"])))
    for tenant in reversed((yield from schema_calls.active_tenants(definition))):  # the last one was filled last
        if page := (yield from ObjectAccess(definition, tenant).page("", vectors=False)):
            return identify_by(page.values())
    return []


def identify_by(objects: Collection[JsonObject]) -> list[str]:
    """Return what `identify` does for a class with tenants that has these objects."""
    return [f"{FILLED_AT}{max(item['creationTimeUnix'] for item in objects)}"] if objects else []


def is_identified(definition: JsonObject, identity: Sequence[str] | None) -> Flow[bool]:
    """Return True if `identify` saw this very class. No later one can have objects that are as old."""
    if not identity:
        return False
    if not identity[0].startswith(FILLED_AT):
        return (yield from has_shards(definition, identity))
    filled_at = int(identity[0].removeprefix(FILLED_AT))
    for tenant in (yield from schema_calls.active_tenants(definition)):
        page = yield from ObjectAccess(definition, tenant).page("", vectors=False)
        if any(item["creationTimeUnix"] <= filled_at for item in page.values()):
            return True
    return False


def changed_since_plan(order: CopyOrder, source: JsonObject) -> str:
    """Return how a source differs from what the plan saw. New properties don't count, because the copy follows them."""
    changed = [each.text for each in mismatches(order.source_definition, source) if each.kind != "new property"]
    added = [f"{each.place} is new" for each in mismatches(source, order.source_definition) if each.kind == "unset"]
    return "; ".join(changed + added)


def unplanned_settings(order: CopyOrder, stored: JsonObject) -> str:
    """Return how a class differs from the planned definition."""
    old = {order.renames.get(name, name): item for name, item in properties_by_name(order.source_definition).items()}
    properties = [  # the server decides which indexes a property keeps when its type changes
        item if old.get(name, {}).get("dataType") == item["dataType"] else omit(item, "indexFilterable")
        for name, item in properties_by_name(order.definition).items()
    ]
    planned = omit(order.definition, "description") | {"properties": properties}
    found = mismatches(omit_everywhere({"asyncEnabled"}, planned), stored)  # newer servers derive it from the factor
    return "; ".join(each.text for each in found if each.kind not in {"new property", "new vector"})


def read_all(definition: JsonObject) -> Flow[dict[str, JsonObject]]:
    """Return all objects of a small class without tenants."""
    access, objects = ObjectAccess(definition, None), dict[str, "JsonObject"]()
    while page := (yield from access.next_page(vectors=True)):
        objects |= page
    return objects


def is_in(old: JsonObject, new: JsonObject, state: Checkpoint, *, is_filled: bool) -> Flow[bool]:
    """Return True if every object of a source is in its successor as the order converts it, or in a later version."""
    order = state.order
    converter = ObjectConverter(old, new, order.kept_vectors, order.renames, order.drops)
    return (yield from _is_contained(converter, takes_later=_takes_later(state, new, is_filled=is_filled)))


def is_refilled(copy: JsonObject, refilled: JsonObject, state: Checkpoint) -> Flow[bool]:
    """Return True if every object of a copy is in the refilled class as it is, or in a later version."""
    converter = ObjectConverter(copy, refilled, {name: name for name in vectors_by_name(copy)}, {})
    return (yield from _is_contained(converter, takes_later=_takes_later(state, refilled, is_filled=False)))


def _takes_later(state: Checkpoint, successor: JsonObject, *, is_filled: bool) -> bool:
    """Return True if later versions of objects count: in the class that was filled, or if the run can't tell.

    A class that someone has replaced and filled from another source has only later objects too.
    """
    return (is_filled or not has_own_identity(state)) and not unplanned_settings(state.order, successor)


def is_late_copy(order: CopyOrder, catalog: Inventory) -> Flow[bool]:
    """Return True if a run created the copy, or auto-schema did for its batch, and the refilled class has it all."""
    copy, refilled = catalog.classes.get(order.copy), catalog.classes.get(order.name)
    if copy is None or refilled is None or order.copy in catalog.aliases.values():
        return False
    if not order.is_copy(copy) and "auto-schema" not in copy.get("description", ""):
        return False
    return (yield from _is_contained(ObjectConverter(copy, refilled, stray_vectors(order, copy, refilled), {})))


def stray_vectors(order: CopyOrder, stray: JsonObject, copy: JsonObject) -> dict[str, str]:
    """Return the vectors to keep. Auto-schema gives a class one vector, with the server's name and vectorizer."""
    kept, found, wanted = order.kept_vectors, vectors_by_name(stray), vectors_by_name(copy)
    if len(kept) != 1 or len(found) != 1:
        return kept
    (new,), (old,) = kept, found
    return {new: old} if "none" in {module_of(found[old]), module_of(wanted[new])} else {}


def is_unmarked_copy(order: CopyOrder, catalog: Inventory, *, is_switched: bool) -> Flow[bool]:
    """Return True if the class with the name of the copy is the one that version 0.3.0 made without a mark.

    It has the planned definition. Objects that the source lacks were deleted there, so they were written along with
    the others.
    """
    copy = catalog.classes[order.copy]
    found = mismatches(order.definition, copy)
    if has_tenants(copy) != has_tenants(order.definition) or any(
        each.kind in {"missing property", "type"} for each in found
    ):
        return False
    if is_switched or (yield from schema_calls.is_half_created(order.copy, catalog)):
        return True
    source, newest_shared, newest_other = catalog.classes[order.source], 0, 0
    tenants = yield from schema_calls.active_tenants(source)
    for tenant in (yield from schema_calls.active_tenants(copy)):
        ours = ObjectAccess(copy, tenant)
        while page := (yield from ours.next_page(vectors=False)):
            shared = (yield from ObjectAccess(source, tenant).read(page)) if tenant in tenants else {}
            times = {uuid: item["creationTimeUnix"] for uuid, item in page.items()}
            newest_shared = max([newest_shared, *(times[uuid] for uuid in shared)])
            newest_other = max([newest_other, *(times[uuid] for uuid in page.keys() - shared.keys())])
    return newest_other <= newest_shared + _BATCH_MILLISECONDS


def _is_contained(converter: ObjectConverter, *, takes_later: bool = False) -> Flow[bool]:
    if has_tenants(converter.old) != has_tenants(converter.new):
        return False
    tenants = yield from schema_calls.read_tenants(converter.old)
    if set(tenants.values()) - {"HOT"} or tenants.keys() - set((yield from schema_calls.active_tenants(converter.new))):
        return False
    for tenant in (yield from schema_calls.active_tenants(converter.old)):
        old, new = ObjectAccess(converter.old, tenant), ObjectAccess(converter.new, tenant)
        while pairs := (yield from old.next_pairs(new, vectors=True)):
            contents, failed = convert_all(converter, pairs.originals)
            unequal = yield from new.unequal(contents, pairs.copies)
            if failed or not all(takes_later and _is_later_version(pairs, uuid) for uuid in unequal):
                return False
    return True


def _is_later_version(pairs: Pairs, uuid: str) -> bool:
    """Return True if a copy was created after the last write of its original. An update may have missed that write."""
    copy = pairs.copies.get(uuid)
    return copy is not None and bool(copy["creationTimeUnix"] >= pairs.originals[uuid]["lastUpdateTimeUnix"])
