"""Read-only comparisons that a migration runs before it deletes a class, to prove that no data is lost."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass

from weaviate._core.definitions import (
    has_tenants,
    module_of,
    omit,
    omit_everywhere,
    properties_by_name,
    vectors_by_name,
)
from weaviate._server import empty_rq, schema_calls
from weaviate._server.catalog import Inventory, when_loaded
from weaviate._server.error_texts import is_tenant_missing
from weaviate.connect import operations
from weaviate.connect.flow import Flow, concurrently
from weaviate.migration.checkpoints import FILLED_AT, Checkpoint, CopyOrder, has_own_identity, has_shards
from weaviate.migration.definitions.class_comparison import mismatches, without_unused_compressions
from weaviate.migration.objects.object_access import ObjectAccess, Pairs
from weaviate.migration.objects.object_transfer import ObjectTransfer
from weaviate.migration.objects.value_conversion import ObjectConverter, convert_all
from weaviate.types import JsonObject

_REQUESTS_AT_ONCE = 8


@dataclass
class Writes:
    """The numbers of objects that other programs added, changed and deleted during a migration."""

    added: int = 0
    changed: int = 0
    deleted: int = 0

    def can_be_lost(self) -> Flow[bool]:
        """Return True if writes of the counted kinds could be lost while a class is missing or incomplete.

        Changes and deletes are always at risk. For example, the server acknowledges the delete of an object that is not
        refilled yet, and the refill then restores the object.

        New objects are at risk only on a cluster. A node retries a write that another node rejected. If a new class has
        the name by then, the write is acknowledged and lost.
        """
        if self.changed or self.deleted:
            return True
        if not self.added:
            return False
        return (yield from schema_calls.may_have_several_nodes())

    def __str__(self) -> str:
        return f"objects: {self.added:,} added, {self.changed:,} changed, {self.deleted:,} deleted"


def identify(definition: JsonObject) -> Flow[list[str]]:
    """Return an identity that distinguishes a class from any later class with the same name and definition.

    Without tenants, the identity is the list of shard names, which are random. With tenants, it is a timestamp at which
    the class already had objects, or an empty list if the class has no objects. Nothing in the definition can serve as
    the identity, because a later class can be created from the same definition.
    """
    if not has_tenants(definition):
        return sorted((yield from schema_calls.read_shards(definition["class"])))
    for tenant in reversed((yield from schema_calls.active_tenants(definition))):  # the last tenant was filled last
        if page := (yield from ObjectAccess(definition, tenant).page("", vectors=False)):
            return identify_by(page.values())
    return []


def identify_by(objects: Collection[JsonObject]) -> list[str]:
    """Return a list with the latest creation time of these objects, or [] if there are no objects.

    That time distinguishes their multi-tenant class from a later class with the same name.
    """
    return [f"{FILLED_AT}{max(item['creationTimeUnix'] for item in objects)}"] if objects else []


def is_identified(definition: JsonObject, identity: Sequence[str] | None) -> Flow[bool]:
    """Return True if a class is the same class for which `identify` returned `identity`, and not a replacement.

    A class matches a timestamp if it has an object that was created by that time, which no later class can have. An
    empty identity matches no class.
    """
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


def absent_objects(access: ObjectAccess, uuids: Sequence[str]) -> Flow[list[str]]:
    """Read objects by uuid, and return the uuids of those that don't exist. A short list can't affect this read.

    A starting node finds no object at all. Only the first read checks for that, because the check asks every node.
    """
    first, *others = (access.exists(uuid) for uuid in uuids)
    found = [(yield from when_loaded(access.name, first))]
    if others:
        found += yield from concurrently(others, _REQUESTS_AT_ONCE)
    return [uuid for uuid, exists in zip(uuids, found, strict=True) if not exists]


def absent_tenants(name: str, tenants: Sequence[str]) -> Flow[list[str]]:
    """Return those of the tenants that the class `name` does not have.

    Each tenant is asked for an object, because every server version then reports a missing tenant.
    """
    absent: list[str] = []
    for tenant in tenants:
        response = yield operations.objects_list.build(after="", class_=name, limit=1, tenant=tenant)
        if response.status_code != 200 and is_tenant_missing(response.text):
            absent.append(tenant)
    return absent


def changed_since_plan(order: CopyOrder, source: JsonObject) -> str:
    """Describe how the source's definition has changed since the plan was made. Return "" if it is unchanged.

    New properties are ignored, because the migration adds them to the copy too.
    """
    changed = [each.text for each in mismatches(order.source_definition, source) if each.kind != "new property"]
    added = [f"{each.place} is new" for each in mismatches(source, order.source_definition) if each.kind == "unset"]
    return "; ".join(changed + added)


def unplanned_settings(order: CopyOrder, stored: JsonObject) -> str:
    """Describe how a stored class differs from the planned definition. Return "" if it matches.

    The description of the class, and additional properties and vectors, are ignored.
    """
    old = {order.renames.get(name, name): item for name, item in properties_by_name(order.source_definition).items()}
    properties = [  # the server decides which indexes a property keeps when its type changes
        item if old.get(name, {}).get("dataType") == item["dataType"] else omit(item, "indexFilterable")
        for name, item in properties_by_name(order.definition).items()
    ]
    planned = omit(order.definition, "description") | {"properties": properties}
    # Newer servers derive `asyncEnabled` from the replication factor, so it can differ from the plan.
    planned = omit_everywhere({"asyncEnabled"}, planned)
    # The settings of a compression that is off have no effect, and their defaults differ between servers.
    found = mismatches(without_unused_compressions(empty_rq.due_settings(planned, stored)), stored)
    return "; ".join(each.text for each in found if each.kind not in {"new property", "new vector"})


def read_all(definition: JsonObject, transfer: ObjectTransfer) -> Flow[dict[str, JsonObject]]:
    """Return all objects of a small class without tenants, with their vectors, by uuid."""
    access = ObjectAccess(definition, None, transfer=transfer)
    objects: dict[str, JsonObject] = {}
    while page := (yield from access.next_page(vectors=True)):
        objects |= page
    return objects


def is_in_successor(
    old: JsonObject, new: JsonObject, state: Checkpoint, transfer: ObjectTransfer, *, is_filled: bool
) -> Flow[bool]:
    """Return True if the class `new`, which replaces `old`, has every object of `old`, with the converted values.

    `is_filled` is True if `new` is known to be the class that the migration filled. `_accepts_newer` decides whether a
    newer version of an object counts too.

    The result is False if a tenant of `old` is inactive in either class, because its objects can't be compared.
    """
    order = state.order
    converter = ObjectConverter(old, new, order.kept_vectors, order.renames, order.drops)
    accepts_newer = _accepts_newer(state, new, is_filled=is_filled)
    return (yield from _is_contained(converter, transfer, accepts_newer=accepts_newer))


def is_refilled(copy: JsonObject, refilled: JsonObject, state: Checkpoint, transfer: ObjectTransfer) -> Flow[bool]:
    """Return True if a recreated class contains every object of the temporary class from which it was refilled.

    `_accepts_newer` decides whether a newer version of an object counts too.

    The result is False if a tenant of `copy` is inactive in either class, because its objects can't be compared.
    """
    converter = ObjectConverter(copy, refilled, {name: name for name in vectors_by_name(copy)}, {})
    accepts_newer = _accepts_newer(state, refilled, is_filled=False)
    return (yield from _is_contained(converter, transfer, accepts_newer=accepts_newer))


def _accepts_newer(state: Checkpoint, successor: JsonObject, *, is_filled: bool) -> bool:
    """Return True if a newer version of an object in `successor` is accepted in place of an equal object.

    `successor` is the class that has the migrated objects in the end. Two conditions must hold:

    * The class has the planned settings.
    * The class is known to be the class that the migration filled (`is_filled`). This condition is waived if the run
      that filled the class stored nothing to recognize it by.

    The second condition exists because a class that someone has replaced and filled from other data also has only newer
    objects.
    """
    return (is_filled or not has_own_identity(state)) and not unplanned_settings(state.order, successor)


def is_late_copy(order: CopyOrder, inventory: Inventory, transfer: ObjectTransfer) -> Flow[bool]:
    """Return True if the copy is a redundant leftover of a run that kept going after another run had finished.

    The copy is the temporary class from which a recreated class is refilled. It must have been created by a migration
    or by auto-schema, no alias may lead to it, and the refilled class must contain all of its objects.
    """
    copy = inventory.classes.get(order.copy)
    refilled = inventory.classes.get(order.name)
    if copy is None or refilled is None or order.copy in inventory.aliases.values():
        return False
    if not order.is_copy(copy) and "auto-schema" not in copy.get("description", ""):
        return False
    converter = ObjectConverter(copy, refilled, auto_schema_vectors(order, copy, refilled), {})
    return (yield from _is_contained(converter, transfer))


def auto_schema_vectors(order: CopyOrder, created: JsonObject, copy: JsonObject) -> dict[str, str]:
    """Return the vectors to copy from a class that auto-schema created, as a map from new name to old name.

    Auto-schema gives a class a single vector with the server's default name and vectorizer, so the names in the plan
    may not apply. That vector is not copied if both classes compute their vectors with a vectorizer.
    """
    kept = order.kept_vectors
    found = vectors_by_name(created)
    wanted = vectors_by_name(copy)
    if len(kept) != 1 or len(found) != 1:
        return kept
    (new,) = kept
    (old,) = found
    return {new: old} if "none" in {module_of(found[old]), module_of(wanted[new])} else {}


def _is_contained(converter: ObjectConverter, transfer: ObjectTransfer, *, accepts_newer: bool = False) -> Flow[bool]:
    """Return True if the class `converter.new` contains every object of `converter.old`, with the converted values.

    With `accepts_newer`, a newer version of an object counts too. An inactive tenant makes the result False.
    """
    if has_tenants(converter.old) != has_tenants(converter.new):
        return False
    tenants = yield from schema_calls.read_tenants(converter.old)
    if set(tenants.values()) - {"HOT"}:
        return False
    new_tenants = yield from schema_calls.active_tenants(converter.new)
    if tenants.keys() - set(new_tenants):
        return False
    for tenant in (yield from schema_calls.active_tenants(converter.old)):
        old = ObjectAccess(converter.old, tenant, transfer=transfer)
        new = ObjectAccess(converter.new, tenant, transfer=transfer)
        while pairs := (yield from old.next_pairs(new, vectors=True)):
            contents, failed = convert_all(converter, pairs.originals)
            unequal = yield from new.unequal(contents, pairs.copies)
            if failed or not all(accepts_newer and _is_later_version(pairs, uuid) for uuid in unequal):
                return False
    return True


def _is_later_version(pairs: Pairs, uuid: str) -> bool:
    """Return True if the copy of an object was created at or after the last update of its original.

    The copy's update time would prove nothing: an update of the copy may have been based on an outdated version.
    """
    copy = pairs.copies.get(uuid)
    return copy is not None and bool(copy["creationTimeUnix"] >= pairs.originals[uuid]["lastUpdateTimeUnix"])
