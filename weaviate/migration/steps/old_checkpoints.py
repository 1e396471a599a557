"""Upgrades the checkpoint of a migration that an earlier release began.

Version 0.3.0 wrote format 1, which has no `source_definition`, and its copies have no mark. Version 0.4.0 stored the
identity of the successor only for a refill, and only as shard names.
"""

from dataclasses import replace

from weaviate._core.definitions import has_tenants
from weaviate._server import empty_rq, schema_calls
from weaviate._server.catalog import Inventory, read_inventory
from weaviate.connect.flow import Flow
from weaviate.migration.checkpoints import FILLED_AT, FORMAT, INFERRED, Checkpoint, CheckpointKeeper, is_source_in_use
from weaviate.migration.definitions.class_comparison import mismatches
from weaviate.migration.gate import delete_if_half_created
from weaviate.migration.objects.object_access import ObjectAccess
from weaviate.migration.objects.object_transfer import ObjectTransfer

_BATCH_MILLISECONDS = 1_000
"""The largest difference between the creation times of two objects that may have been written in the same batch."""


def take_over_and_upgrade(keeper: CheckpointKeeper, version: tuple[int, ...]) -> Flow[None]:
    """Make this run the owner of a checkpoint, and store it in today's format. An unmarked copy gets its mark."""
    yield from keeper.take_over(_with_identity)
    state = keeper.state
    order = state.order
    if state.format >= FORMAT:
        return
    inventory = yield from read_inventory(version)
    is_switched = not (yield from is_source_in_use(state, inventory))
    exists = order.copy in inventory.classes and not (yield from delete_if_half_created(order.copy, inventory))
    if exists and (yield from is_unmarked_copy(state, inventory, is_switched=is_switched)):
        copy = inventory.classes[order.copy]
        yield from empty_rq.warn_of_empty(copy, copy)
        yield from schema_calls.store_definition(order.marked(copy))
    read_only = [name for name, status in state.shards.items() if status == "READONLY"]
    yield from keeper.save(format=FORMAT, read_only_shards=read_only)


def _with_identity(state: Checkpoint, written_at: int) -> Checkpoint:
    """Return a checkpoint with an identity for the new class, if an earlier release filled it without storing one.

    An identity tells that class from a later one with the same name. The class had its objects when the checkpoint was
    last written, so the time `written_at` can serve as one. The next write of the checkpoint overwrites that time, so
    that write has to store it.

    If the earlier run saw writes of other programs, the time proves nothing: they may have replaced the class.
    """
    is_filled = any(state.refilled_to) if state.order.refills else state.phase != "copy"
    if state.refilled_shards or state.doubt or not is_filled:
        return state
    return replace(state, refilled_shards=[f"{FILLED_AT}{written_at}", INFERRED])


def is_unmarked_copy(state: Checkpoint, inventory: Inventory, *, is_switched: bool) -> Flow[bool]:
    """Return True if the class with the copy's name is the copy that version 0.3.0 of this client created.

    The copy is the new class that receives the objects of a migration. Later versions recognize their copy by a mark in
    its definition, but 0.3.0 stored no mark. The class must have the planned properties and types.

    While the source is still in use (`is_switched` is False), the objects are checked too. An object that the source
    lacks is plausible only if it was copied and then deleted from the source. So it must not be newer than the objects
    that both classes share.
    """
    if state.format >= FORMAT:
        return False
    order = state.order
    copy = inventory.classes[order.copy]
    found = mismatches(order.definition, copy)
    if has_tenants(copy) != has_tenants(order.definition):
        return False
    if any(each.kind in {"missing property", "type"} for each in found):
        return False
    if is_switched or (yield from schema_calls.is_half_created(order.copy, inventory)):
        return True
    source = inventory.classes[order.source]
    newest_shared = 0
    newest_other = 0
    tenants = yield from schema_calls.active_tenants(source)
    for tenant in (yield from schema_calls.active_tenants(copy)):
        ours = ObjectAccess(copy, tenant)
        originals = ObjectAccess(source, tenant, transfer=ObjectTransfer.as_json(None))  # only the uuids matter
        while page := (yield from ours.next_page(vectors=False)):
            shared = (yield from originals.read(page)) if tenant in tenants else {}
            times = {uuid: item["creationTimeUnix"] for uuid, item in page.items()}
            newest_shared = max([newest_shared, *(times[uuid] for uuid in shared)])
            newest_other = max([newest_other, *(times[uuid] for uuid in page.keys() - shared.keys())])
    return newest_other <= newest_shared + _BATCH_MILLISECONDS
