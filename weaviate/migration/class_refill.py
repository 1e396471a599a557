"""Fill a class that was created again from its copy, while other programs write to it.

What these write is newer than the copy, so only missing objects are written. The position is saved after each page, so
that a later run does not bring back what was deleted behind it. At the end, both classes are compared.
"""

from __future__ import annotations

from contextlib import suppress
from typing import TYPE_CHECKING

from weaviate._core.definitions import has_tenants, reference_targets, referred_classes
from weaviate._server import schema_calls
from weaviate._server.catalog import read_inventory
from weaviate.connect.flow import concurrently
from weaviate.exceptions import MigrationError, UnexpectedStatusCodeException
from weaviate.migration import shard_states
from weaviate.migration.checkpoints import REFILL_MARK, IncompleteError
from weaviate.migration.class_mirror import activate_tenants
from weaviate.migration.evidence import Writes, identify, identify_by, is_identified, unplanned_settings
from weaviate.migration.object_access import ObjectAccess, fingerprint
from weaviate.migration.shard_states import ReplicaError

if TYPE_CHECKING:
    from collections.abc import Callable, Collection, Mapping

    from weaviate._core.objects import ObjectContent
    from weaviate._server.patience import Patience
    from weaviate.connect.flow import Flow
    from weaviate.migration.checkpoints import CheckpointKeeper
    from weaviate.migration.shard_states import Replicas
    from weaviate.types import JsonObject

_REQUESTS_AT_ONCE = 4

_IDENTIFYING_PAGES = 10
"""The objects of this number of pages identify a class with tenants, as long as one of them is not replaced."""


class ClassRefill:
    """Brings the objects of the copy, which has this definition, back under the name of the class."""

    def __init__(self, patience: Patience, keeper: CheckpointKeeper, copy: JsonObject, replicas: Replicas) -> None:
        self._patience = patience
        self._keeper = keeper
        self._order = keeper.state.order
        self._copy = copy
        self._target = copy | {"class": self._order.name}
        self._references = reference_targets(copy)
        self._replicas = replicas
        self._earlier: dict[tuple[str | None, str], int | None] = {}
        """The fingerprints of the objects that were there before this run, which can't have replaced them."""
        self._pages = 0

    def run(self, advance: Callable[[int], None]) -> Flow[None]:
        """Write all objects that are not back yet."""
        yield from self._prepare()
        if self._keeper.state.phase == "clean up":
            return
        if not has_tenants(self._copy):
            yield from self._fill(None, advance)
        for tenant in sorted((yield from schema_calls.read_tenants(self._copy))):
            if tenant >= self._keeper.state.refilled_to[0]:
                yield from self._fill_tenant(tenant, advance)

    def compare(self) -> Flow[None]:
        """Compare the filled class with the copy on all replicas, and note writes of others for the gate."""
        target, writes = (yield from self._read_target()), Writes()
        if self._keeper.state.phase == "refill" and (unplanned := unplanned_settings(self._order, target)):
            raise MigrationError(
                f"{self._order.name} was changed while it was filled ({unplanned}): undo that, then apply "
                "the schema again"
            )
        tenants = {None, *(yield from activate_tenants(target, self._keeper))}
        yield from self._replicas.repair(target)
        for tenant in (yield from schema_calls.active_tenants(self._copy)):
            if tenant in tenants:
                yield from self._count_writes(ObjectAccess(target, tenant), writes)
            else:
                writes.deleted += len((yield from ObjectAccess(self._copy, tenant).page("", vectors=False)))
        if (yield from writes.can_be_lost()):
            yield from self._keeper.save(doubt=f"other programs wrote to it while it was filled ({writes})")
        if self._keeper.state.phase == "refill":
            yield from shard_states.wait_until_ready(target, self._keeper.state.compressed)
        yield from self._read_target()

    def _prepare(self) -> Flow[None]:
        """Give the new class its tenants and named vectors, and see what it has already."""
        tenants = yield from activate_tenants(self._copy, self._keeper)
        if self._keeper.state.phase == "switch":
            yield from schema_calls.add_vectors(self._order.name, self._copy)
            yield from schema_calls.set_tenants(self._target, tenants, "HOT")
            yield from self._keeper.save(phase="refill", is_source_gone=True)
        target = yield from self._read_target()
        with suppress(ReplicaError):  # the class is filled in any case, and `compare` reports this
            yield from self._replicas.repair(target)
        if not has_tenants(target) and self._is_at_start:
            yield from self._keeper.save(refilled_shards=(yield from identify(target)))
        if (yield from schema_calls.may_have_several_nodes()):
            return  # there, any earlier write is the sign of others that were lost
        for tenant in (yield from schema_calls.active_tenants(target)):
            access = ObjectAccess(target, tenant)
            while page := (yield from access.next_page(vectors=False)):
                self._earlier |= {(tenant, uuid): fingerprint(item) for uuid, item in page.items()}

    @property
    def _is_at_start(self) -> bool:
        """True if no object counts as back, so that whatever class has the name will get them all."""
        return self._keeper.state.phase == "refill" and not any(self._keeper.state.refilled_to)

    def _read_target(self) -> Flow[JsonObject]:
        """Go back to the switch if someone deleted the half-filled class, as its objects would be missing."""
        order = self._order
        found = (yield from read_inventory()).classes.get(order.name)
        if found is None or (found.get("description") != REFILL_MARK and self._keeper.state.phase != "clean up"):
            yield from self._keeper.save(phase="switch", refilled_to=("", ""), refilled_shards=None)
            raise MigrationError(
                f"{order.name} was deleted or changed while it was filled. Its objects are safe in {order.copy}: "
                "apply the schema again"
            )
        return found

    def _count_writes(self, target: ObjectAccess, writes: Writes) -> Flow[None]:
        copy = ObjectAccess(self._copy, target.tenant)
        while pairs := (yield from copy.next_pairs(target, vectors=True)):
            contents = {uuid: copy.content(item) for uuid, item in pairs.originals.items()}
            for uuid in (yield from target.unequal(contents, pairs.copies)):
                if uuid not in pairs.copies:
                    writes.deleted += 1
                elif fingerprint(pairs.copies[uuid]) != self._earlier.get((target.tenant, uuid)):
                    writes.changed += 1
            writes.added += len(pairs.surplus)
            if pairs.is_end and not pairs.originals:
                break  # while a program adds ascending uuids, no page is empty

    def _fill_tenant(self, tenant: str, advance: Callable[[int], None]) -> Flow[None]:
        """Fill a tenant, which other programs may remove or deactivate at any time."""
        try:
            yield from self._fill(tenant, advance)
            yield from self._link_within(tenant)
        except (UnexpectedStatusCodeException, MigrationError):
            status = (yield from schema_calls.read_tenants(self._target)).get(tenant)
            if status is None:
                return
            if status != "COLD":
                raise
            yield from activate_tenants(self._target, self._keeper)
            yield from self._fill_tenant(tenant, advance)

    def _fill(self, tenant: str | None, advance: Callable[[int], None]) -> Flow[None]:
        last_tenant, after = self._keeper.state.refilled_to
        copy = ObjectAccess(self._copy, tenant, after if last_tenant == (tenant or "") else "")
        target = ObjectAccess(self._target, tenant)
        while page := (yield from copy.next_page(vectors=True)):
            yield from self._fill_page({uuid: copy.content(item) for uuid, item in page.items()}, target)
            yield from self._save_position(target, page)
            self._patience.saw_response()
            advance(len(page))

    def _save_position(self, target: ObjectAccess, page: Collection[str]) -> Flow[None]:
        identity, self._pages = self._keeper.state.refilled_shards, self._pages + 1
        is_due = target.tenant is not None and self._pages <= _IDENTIFYING_PAGES
        if is_due and (self._is_at_start or (yield from is_identified(self._target, identity))):
            identity = identify_by((yield from target.read(page)).values()) or identity
        yield from self._keeper.save(refilled_to=(target.tenant or "", max(page)), refilled_shards=identity)

    def _fill_page(self, objects: Mapping[str, ObjectContent], target: ObjectAccess) -> Flow[None]:
        present = yield from target.read(objects)
        missing = {uuid: content for uuid, content in objects.items() if uuid not in present}
        newer = {
            uuid for uuid, item in present.items() if target.differences(item, objects[uuid]) - self._references.keys()
        }
        if newer and not self._keeper.state.is_contended:
            yield from self._keeper.save(is_contended=True)
        if self._keeper.state.is_contended:
            # A batch would replace what was written since the read above. Single requests are slower, but don't.
            requests = [target.create(uuid, content) for uuid, content in missing.items()]
            created = yield from concurrently(requests, _REQUESTS_AT_ONCE)
            newer |= {uuid for uuid, is_created in zip(missing, created, strict=True) if not is_created}
        else:
            self._check(target, (yield from target.write(missing)))
        if self._references:
            stored = yield from target.read(objects.keys() - newer)
            self._check(target, (yield from target.link(objects, stored)))

    def _link_within(self, tenant: str) -> Flow[None]:
        """Add the references between the objects of a tenant that were refused, because their target was not back."""
        if self._order.name not in referred_classes(self._copy):
            return
        copy, target = ObjectAccess(self._copy, tenant), ObjectAccess(self._target, tenant)
        while page := (yield from copy.next_page(vectors=False)):
            objects = {uuid: copy.content(item) for uuid, item in page.items()}
            self._check(target, (yield from target.link(objects, (yield from target.read(objects)))))

    def _check(self, target: ObjectAccess, failed: Mapping[str, str]) -> None:
        if failed:
            raise IncompleteError(
                f"{target.name} is incomplete, because the server refused objects. All are safe in "
                f"{self._order.copy}: remove the cause, then apply the schema again",
                {(target.tenant, uuid): reason for uuid, reason in failed.items()},
            )
