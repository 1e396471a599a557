"""Refill a recreated class from its copy, while other programs may write to the class.

The copy is a temporary class that holds the objects while the class is deleted and created again. An object that
another program writes is newer than its version in the copy, so the refill writes only missing objects. The cursor is
saved after each page. A resumed run therefore does not restore objects that were refilled and then deleted. At the end,
the class is compared with the copy. Both steps stop at a stale object, which is left from the deleted class.
"""

from collections import defaultdict
from collections.abc import Callable, Collection, Mapping

from weaviate._core.definitions import has_tenants, omit, reference_targets, referred_classes
from weaviate._core.objects import ObjectContent
from weaviate._core.uuids import PackedUuids
from weaviate._objects.late_references import is_batch_enough
from weaviate._server import schema_calls
from weaviate._server.catalog import read_inventory
from weaviate._server.error_texts import is_half_stored
from weaviate._server.patience import Patience
from weaviate._server.shard_check import ShardCheck
from weaviate.connect.base_connection import BaseConnection
from weaviate.connect.flow import Flow, concurrently
from weaviate.exceptions import MigrationError, UnexpectedStatusCodeException
from weaviate.migration.checkpoints import CheckpointKeeper, IncompleteError
from weaviate.migration.checks import shard_states
from weaviate.migration.checks.evidence import (
    Writes,
    absent_tenants,
    identify,
    identify_by,
    is_identified,
    unplanned_settings,
)
from weaviate.migration.checks.index_checks import IndexChecks
from weaviate.migration.checks.shard_states import ReplicaError, Replicas
from weaviate.migration.checks.stale_objects import StaleObjectCheck
from weaviate.migration.checks.tally import RefillTally
from weaviate.migration.objects.object_access import ObjectAccess, fingerprint
from weaviate.migration.objects.object_transfer import ObjectTransfer
from weaviate.migration.steps.class_mirror import activate_tenants
from weaviate.types import JsonObject

_REQUESTS_AT_ONCE = 4

_IDENTIFYING_PAGES = 10
"""The number of pages, at the start of a refill, that update the stored identity of a multi-tenant class.

The identity stays valid as long as at least one object of these pages has not been replaced.
"""


class ClassRefill:
    """Writes the objects back to a class that a migration has deleted and created again.

    The objects come from the copy, a temporary class that holds them meanwhile. `copy` is its definition.
    """

    def __init__(
        self,
        connection: BaseConnection,
        patience: Patience,
        keeper: CheckpointKeeper,
        copy: JsonObject,
        replicas: Replicas,
        transfer: ObjectTransfer,
        stale_check: StaleObjectCheck,
        tally: RefillTally,
    ) -> None:
        self._connection = connection
        self._transfer = transfer
        self._patience = patience
        self._keeper = keeper
        self._order = keeper.state.order
        self._copy = copy
        self._target = copy | {"class": self._order.name}
        self._references = reference_targets(copy)
        self._links_last = self._order.name in referred_classes(copy) and (
            has_tenants(copy) or not is_batch_enough(copy)
        )
        """True if references within the class are added in a second pass, because their targets must exist first."""
        self._replicas = replicas
        self._stale_check = stale_check
        self._tally = tally
        self._earlier: dict[tuple[str | None, str], int | None] = {}
        """The fingerprints of the objects that the class had before this run, by tenant and uuid.

        This run does not overwrite these objects, so a difference from the copy is not a lost write.
        """
        self._pages = 0
        self._indexes = IndexChecks(connection, transfer)
        self.compared = defaultdict[str | None, PackedUuids](PackedUuids)
        """The uuids that `compare` has found in both classes, by tenant."""

    def run(self, advance: Callable[[int], None]) -> Flow[None]:
        """Write the objects that the recreated class still lacks, from the temporary class that holds them.

        `advance` receives the number of objects in each page.
        """
        yield from self._prepare()
        if self._keeper.state.phase == "clean up":
            return
        if not has_tenants(self._copy):
            yield from self._fill(None, advance)
            yield from self._link_within(None)
        for tenant in sorted((yield from schema_calls.read_tenants(self._copy))):
            if tenant >= self._keeper.state.refilled_to[0]:
                yield from self._fill_tenant(tenant, advance)
        yield from self._tally.end_refill()

    def compare(self, blockers: Collection[str], *, after_outage: bool) -> Flow[None]:
        """Repair the replicas of the recreated and refilled class, then compare that class with the copy.

        The copy is the temporary class from which the class was refilled. If other programs made writes that the refill
        may have lost or undone, they are recorded in the checkpoint. The cleanup then keeps the copy, unless the user
        accepts the risk "writers". For `blockers`, see `wait_until_ready`.

        With `after_outage`, objects that a crash of the server has left out of a vector index are written again.
        """
        target = yield from self._read_target()
        writes = Writes()
        self.compared.clear()
        if self._keeper.state.phase == "refill" and (unplanned := unplanned_settings(self._order, target)):
            raise MigrationError(
                f"{self._order.name} was changed while it was filled ({unplanned}): undo that, then apply "
                "the schema again"
            )
        activated = yield from activate_tenants(target, self._keeper)
        tenants = {None, *activated}
        yield from self._replicas.repair(target)
        for tenant in (yield from schema_calls.active_tenants(self._copy)):
            if tenant in tenants:
                yield from self._count_writes(self._access(target, tenant), writes, after_outage=after_outage)
            else:
                first_page = yield from self._access(self._copy, tenant).page("", vectors=False)
                writes.deleted += len(first_page)
        if (yield from writes.can_be_lost()):
            yield from self._keeper.save(doubt=f"other programs wrote to it while it was filled ({writes})")
        if self._keeper.state.phase == "refill":
            yield from shard_states.wait_until_ready(
                target, self._keeper.state.compressed, blockers=blockers, is_in_use=True
            )
        yield from self._read_target()

    def look_for_stale_objects(self) -> Flow[None]:
        """Raise `StaleObjectError` if the first page of a tenant has objects of the deleted class.

        An earlier run may have taken these objects for writes of other programs.
        """
        if not self._stale_check.are_possible:
            return
        target = yield from self._read_target()
        tenants = yield from activate_tenants(target, self._keeper)
        copied_tenants = yield from activate_tenants(self._copy, self._keeper)
        for tenant in sorted({*tenants} & {*copied_tenants}):
            found = yield from self._access(target, tenant).page("", vectors=False)
            copies = yield from self._access(self._copy, tenant).page("", vectors=False)
            yield from self._stale_check.check(found, copies, tenant)

    def _access(self, definition: JsonObject, tenant: str | None, after: str = "") -> ObjectAccess:
        """Return an `ObjectAccess` that raises if a shard is unavailable.

        A page would otherwise lack that shard's objects, and the saved cursor never returns to a page.
        """
        shards = ShardCheck(self._connection, definition["class"], tenant, definition)
        return ObjectAccess(definition, tenant, after, transfer=self._transfer, shards=shards)

    def _prepare(self) -> Flow[None]:
        """Give the recreated class its tenants and named vectors, and record the objects that it already has."""
        tenants = yield from activate_tenants(self._copy, self._keeper)
        if self._keeper.state.phase == "switch":
            yield from schema_calls.add_vectors(self._order.name, self._copy, may_resume=True)
            yield from schema_calls.set_tenants(self._target, tenants, "HOT")
            yield from self._tally.note_tenants(tenants)
            yield from self._keeper.save(phase="refill", is_source_gone=True)
        target = yield from self._read_target()
        try:
            yield from self._replicas.repair(target)
        except ReplicaError as error:
            # Wait for a node that may come back with stale objects. Overwriting them would hide its old indexes.
            # Otherwise fill the class anyway: `compare` reports replicas that differ.
            if error.may_pass and self._stale_check.are_possible:
                raise
        if not has_tenants(target) and self._is_at_start:
            identity = yield from identify(target)
            yield from self._keeper.save(refilled_shards=identity)
        if (yield from schema_calls.may_have_several_nodes()):
            return  # on a cluster, an earlier write suggests that other writes were lost, so it must be counted
        for tenant in (yield from schema_calls.active_tenants(target)):
            access = self._access(target, tenant)
            while page := (yield from access.next_page(vectors=False)):
                self._earlier |= {(tenant, uuid): fingerprint(item) for uuid, item in page.items()}

    @property
    def _is_at_start(self) -> bool:
        """True if the refill has not saved a cursor yet, so the class that now has the name will get every object."""
        return self._keeper.state.phase == "refill" and not any(self._keeper.state.refilled_to)

    def _read_target(self) -> Flow[JsonObject]:
        """Return the definition of the class that is being refilled.

        If someone has deleted or replaced that class, the objects written so far are gone. This method then resets the
        checkpoint to the switch and raises `MigrationError`, so that the next run starts the refill over.
        """
        order = self._order
        inventory = yield from read_inventory()
        found = inventory.classes.get(order.name)
        if found is None or (not order.is_refilled(found) and self._keeper.state.phase != "clean up"):
            yield from self._keeper.restart_refill()
            raise MigrationError(
                f"{order.name} was deleted or changed while it was filled. Its objects are safe in {order.copy}: "
                "apply the schema again"
            )
        return found

    def _count_writes(self, target: ObjectAccess, writes: Writes, *, after_outage: bool) -> Flow[None]:
        """Add to `writes` the objects that are new, changed or missing in `target`, compared with the copy.

        The copy is the temporary class from which the recreated class was refilled.
        """
        copy = self._access(self._copy, target.tenant)
        while pairs := (yield from copy.next_pairs(target, vectors=True)):
            yield from self._stale_check.check(pairs.copies, pairs.originals, target.tenant)
            contents = {uuid: copy.content(item) for uuid, item in pairs.originals.items()}
            unequal = yield from target.unequal(contents, pairs.copies)
            for uuid in unequal:
                if uuid not in pairs.copies:
                    writes.deleted += 1
                elif fingerprint(pairs.copies[uuid]) != self._earlier.get((target.tenant, uuid)):
                    writes.changed += 1
            writes.added += len(pairs.surplus)
            self.compared[target.tenant].extend(contents.keys() & pairs.copies.keys())
            if after_outage:
                own = omit(contents, *unequal)
                may_overwrite = not self._keeper.state.is_contended
                yield from self._indexes.check_refill(target, own, own, may_overwrite=may_overwrite)
            if pairs.is_end and not pairs.originals:
                break  # don't wait for an empty page: a writer of ascending uuids could add objects forever

    def _fill_tenant(self, tenant: str, advance: Callable[[int], None]) -> Flow[None]:
        """Refill one tenant. Skip the tenant if another program removes it, and reactivate it if it is deactivated."""
        try:
            yield from self._fill(tenant, advance)
            yield from self._link_within(tenant)
        except UnexpectedStatusCodeException, MigrationError:
            status = (yield from schema_calls.read_tenants(self._target)).get(tenant)
            if status is None and (yield from absent_tenants(self._order.name, [tenant])):
                yield from self._skip(tenant)
                return
            if status != "COLD":
                raise
            yield from activate_tenants(self._target, self._keeper)
            yield from self._fill_tenant(tenant, advance)

    def _skip(self, tenant: str) -> Flow[None]:
        """Count the remaining objects of a tenant as read, because another program has removed that tenant."""
        copy = self._rest_of_copy(tenant)
        while page := (yield from copy.next_page(vectors=False)):
            self._tally.note_skipped(page)

    def _rest_of_copy(self, tenant: str | None) -> ObjectAccess:
        last_tenant, after = self._keeper.state.refilled_to
        if last_tenant != (tenant or ""):  # the saved position is that of another tenant
            after = ""
        return self._access(self._copy, tenant, after)

    def _fill(self, tenant: str | None, advance: Callable[[int], None]) -> Flow[None]:
        copy = self._rest_of_copy(tenant)
        target = self._access(self._target, tenant)
        while page := (yield from copy.next_page(vectors=True)):
            present = yield from target.read(page)
            yield from self._stale_check.check(present, page, tenant)
            yield from self._fill_page({uuid: copy.content(item) for uuid, item in page.items()}, present, target)
            yield from self._tally.note_read(tenant, page)
            yield from self._save_position(target, page)
            self._patience.saw_response()
            advance(len(page))

    def _save_position(self, target: ObjectAccess, page: Collection[str]) -> Flow[None]:
        """Save the cursor of the refill in the checkpoint, after the objects with the uuids `page` were written.

        For the first `_IDENTIFYING_PAGES` pages of a multi-tenant class, also save the latest creation time of these
        objects. That time distinguishes the class from a later class with the same name.
        """
        identity = self._keeper.state.refilled_shards
        self._pages += 1
        is_due = target.tenant is not None and self._pages <= _IDENTIFYING_PAGES
        if is_due and (self._is_at_start or (yield from is_identified(self._target, identity))):
            stored = yield from target.read(page)
            identity = identify_by(stored.values()) or identity
        yield from self._keeper.save(refilled_to=(target.tenant or "", max(page)), refilled_shards=identity)

    def _fill_page(
        self, objects: Mapping[str, ObjectContent], present: Mapping[str, JsonObject], target: ObjectAccess
    ) -> Flow[None]:
        missing = {uuid: content for uuid, content in objects.items() if uuid not in present}
        newer = {
            uuid for uuid, item in present.items() if target.differences(item, objects[uuid]) - self._references.keys()
        }
        if newer and not self._keeper.state.is_contended:
            yield from self._keeper.save(is_contended=True)
        if self._keeper.state.is_contended:
            # A batch would overwrite objects that other programs wrote since `present` was read. Single creates are
            # slower, but never overwrite.
            requests = [target.create(uuid, content) for uuid, content in missing.items()]
            created = yield from concurrently(requests, _REQUESTS_AT_ONCE)
            newer |= {uuid for uuid, is_created in zip(missing, created, strict=True) if not is_created}
        else:
            failed = yield from target.write(missing)
            # The class must not stay incomplete for half-stored objects. The end of the run reports them.
            self._check(target, {uuid: reason for uuid, reason in failed.items() if not is_half_stored(reason)})
        own = {uuid: content for uuid, content in objects.items() if uuid not in newer}
        yield from self._indexes.check_refill(target, own, present, may_overwrite=not self._keeper.state.is_contended)
        if self._references and not self._links_last:
            stored = yield from target.read(objects.keys() - newer)
            failed = yield from target.link(objects, stored)
            self._check(target, failed)

    def _link_within(self, tenant: str | None) -> Flow[None]:
        """Add the cross-references between objects of a refilled class or tenant that the first pass left out."""
        if not self._links_last:
            return
        copy = self._access(self._copy, tenant)
        target = self._access(self._target, tenant)
        while page := (yield from copy.next_page(vectors=True)):
            objects = {uuid: copy.content(item) for uuid, item in page.items()}
            stored = yield from target.read(objects)
            failed = yield from target.link(objects, stored)
            self._check(target, failed)
            self._patience.saw_response()

    def _check(self, target: ObjectAccess, failed: Mapping[str, str]) -> None:
        if failed:
            raise IncompleteError(
                f"{target.name} is incomplete, because the server refused objects. All are safe in "
                f"{self._order.copy}: remove the cause, then apply the schema again",
                {(target.tenant, uuid): reason for uuid, reason in failed.items()},
            )
