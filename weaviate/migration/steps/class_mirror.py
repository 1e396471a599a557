"""Make the copy of a class equal to its source, while other programs write to the source.

The source is the class that a migration replaces. The copy is a new class with the wanted definition, which receives
the converted objects.
"""

from collections.abc import Callable, Collection, Mapping
from contextlib import AbstractContextManager

from weaviate._core.arguments import count_text
from weaviate._core.definitions import has_tenants, omit, properties_by_name, section
from weaviate._core.objects import ObjectContent
from weaviate._gaps.index_gaps import checks_indexes
from weaviate._server import schema_calls
from weaviate._server.error_texts import is_half_stored, lacks_node, waits_for
from weaviate._server.patience import Attempts, Patience
from weaviate._write import rules
from weaviate._write.write import Target
from weaviate.connect.base_connection import BaseConnection
from weaviate.connect.flow import Flow
from weaviate.exceptions import MigrationError, UnexpectedStatusCodeException
from weaviate.migration.checkpoints import CheckpointKeeper, CopyOrder, IncompleteError
from weaviate.migration.checks import shard_states
from weaviate.migration.checks.evidence import Writes
from weaviate.migration.checks.index_checks import IndexChecks
from weaviate.migration.checks.sample_check import MISREAD, SampleCheck, sample
from weaviate.migration.checks.stale_objects import StaleObjectCheck
from weaviate.migration.gate import Gate
from weaviate.migration.objects.object_access import ObjectAccess, Pairs, fingerprint
from weaviate.migration.objects.object_transfer import ObjectTransfer
from weaviate.migration.objects.value_conversion import ObjectConverter, convert_all
from weaviate.types import JsonObject

type ProgressBar = Callable[[str], AbstractContextManager[Callable[[int], None]]]

_MAX_FAILURES = 10_000

_MAX_REJECTIONS = 100
"""The number of rejected objects in one page at which the copy stops early.

With this many rejections, the cause is probably not in the objects. For example, a vectorizer may lack its API key.
"""

_REMOVED = "it was half stored, because a property was added during its write. The next run copies it again"


class ClassMirror:
    """Synchronizes the copy with the source in rounds: copies new and changed objects, and removes deleted objects.

    The source is the class that is being replaced, and the copy is the new class that receives its objects. `writes`
    counts the changes that other programs made to the source after the first round.

    Timestamps can't show whether a copy is up to date, because an object may change after it was read and before its
    copy is written. So the first round of a run compares the full contents, and keeps the fingerprints of each object
    and of its verified copy. Later rounds read both classes without vectors, and compare fingerprints.
    """

    def __init__(
        self,
        connection: BaseConnection,
        keeper: CheckpointKeeper,
        gate: Gate,
        transfer: ObjectTransfer,
        patience: Patience,
        bar: ProgressBar,
        accept: frozenset[str] = frozenset(),
    ) -> None:
        self.writes = Writes()
        self.stale_check = StaleObjectCheck(keeper, is_in_process=connection.is_in_process)
        self._connection = connection
        self._keeper = keeper
        self._gate = gate
        self._transfer = transfer
        self._indexes = IndexChecks(connection, transfer)
        self._patience = patience
        self._bar = bar
        self._accept = accept
        self._order = keeper.state.order
        self._converter = ObjectConverter({}, {}, {}, {})
        self._verified: dict[str | None, dict[str, tuple[int | None, int | None]]] = {}
        """The fingerprints of each original and its verified copy, by tenant and uuid."""
        self._sample_check = SampleCheck()
        self._failed: dict[tuple[str | None, str], str] = {}
        self._stopped_at: dict[str | None, str] = {}
        """The cursor of each tenant whose first round is unfinished. The round resumes there after an outage."""
        self._unwritten: set[str | None] = set()
        """The tenants that this run has added to the copy, and not read yet. They must be empty."""
        self._checked_outages = connection.outages.count

    @property
    def copied(self) -> Mapping[str | None, Collection[str]]:
        """The uuids of the verified copies, by tenant."""
        return self._verified

    @property
    def may_lack_vectors(self) -> bool:
        """True if the copy's indexes need a check, because the server has had an outage since the last one.

        The copy of a refill is temporary, so it needs no check.
        """
        after_outage = self._connection.outages.count != self._checked_outages
        return after_outage and checks_indexes(self._connection) and not self._order.refills

    def catch_up(self, title: str) -> Flow[int]:
        """Run one round of synchronization, and return the number of objects that were new, changed or deleted.

        A result of 0 means that the copy (the new class that receives the objects) was already up to date. `title`
        labels the progress bar. Raises `MigrationError` if objects can't be copied.
        """
        changes = 0
        with self._bar(f"{self._order.name}: {title}") as advance:
            tenants = yield from self.follow_schema()
            if self.may_lack_vectors:
                yield from self._repair_after_restart()
            self._gate.tally.begin_round(tenants)
            for tenant in tenants:
                try:
                    changes += yield from self._follow_objects(tenant, advance)
                except UnexpectedStatusCodeException:
                    if tenant in (yield from schema_calls.active_tenants(self._converter.old)):
                        raise
                    changes += 1  # the tenant was just removed or deactivated, so another round is needed
        _raise_failures(self._order, self._failed)
        return changes

    def _repair_after_restart(self) -> Flow[None]:
        """Add the copied objects to the vector indexes again, where a crash of the server has lost them."""
        outages = self._connection.outages.count
        for tenant, known in self._verified.items():
            copy = ObjectAccess(self._converter.new, tenant, transfer=self._transfer)
            failed = yield from self._indexes.repair_copy(copy, (), known)
            _raise_failures(self._order, {(tenant, uuid): reason for uuid, reason in failed.items()})
        self._checked_outages = outages

    def is_source_read_only(self, version: tuple[int, ...]) -> Flow[bool]:
        """Return True if the source is read-only, and its active tenants are exactly those that were copied."""
        tenants = yield from schema_calls.active_tenants(self._converter.old)
        if set(tenants) != self._verified.keys():
            return False
        return (yield from shard_states.is_read_only(self._converter.old, version))

    def check_sample(self) -> Flow[None]:
        """Raise `MigrationError` if objects that are read by uuid differ from their verified copies.

        Other programs may write meanwhile. Before a refill, the copies are read as the refill will read them.
        """
        converter = self._converter
        listed_by = self._transfer if self._order.refills else None
        originals = yield from self._sample_check.read_originals(converter.old)
        if failed := (yield from self._sample_check.differences(originals, converter, converter.new, listed_by)):
            raise MigrationError(
                f"{self._order.name} is unchanged, because {MISREAD}, which would be lost. Upgrade the server, then "
                "apply the schema again",
                failed,
            )

    def follow_schema(self) -> Flow[list[str | None]]:
        """Give the copy the current properties and tenants of the source, and return the tenants.

        The copy is the new class that receives the objects of the source class. The result is `[None]` for a class
        without tenants. All tenants are activated and stay active, because only an active tenant can be made read-only.
        """
        yield from self._follow_properties()
        source = self._converter.old
        copy = self._converter.new
        if not has_tenants(source):
            return [None]
        tenants = yield from activate_tenants(source, self._keeper)
        copied_tenants = yield from schema_calls.read_tenants(copy)
        self._unwritten |= {*tenants} - copied_tenants.keys()
        yield from schema_calls.set_tenants(copy, tenants, "HOT")
        if unlisted := copied_tenants.keys() - tenants:
            removed = set((yield from self._gate.delete_tenants(sorted(unlisted))))
            self._verified = {name: known for name, known in self._verified.items() if name not in removed}
        return [*tenants]

    def _follow_properties(self) -> Flow[None]:
        order = self._order
        yield from self._gate.check_classes()
        source = yield from schema_calls.read_class(order.source)
        copy = yield from adopt_properties(source, order)
        self._converter = ObjectConverter(source, copy, order.kept_vectors, order.renames, order.drops)

    def _follow_objects(self, tenant: str | None, advance: Callable[[int], None]) -> Flow[int]:
        """Synchronize the objects of one tenant, or of a class without tenants. Return the number of changes."""
        if tenant not in self._verified:
            self._verified[tenant] = {}
            self._stopped_at[tenant] = ""
        is_first = tenant in self._stopped_at
        known = self._verified[tenant]
        after = self._stopped_at.get(tenant, "")
        source = ObjectAccess(self._converter.old, tenant, after, transfer=self._transfer)
        copy = ObjectAccess(self._converter.new, tenant, transfer=self._transfer)
        changes = int(after != "")  # a resumed round skips objects, so it must not report "no changes"
        unlisted = {uuid for uuid in known if uuid > after}  # what remains is in neither list any longer
        while pairs := (yield from source.next_pairs(copy, vectors=is_first)):
            originals = pairs.originals
            copies = pairs.copies
            yield from self._check_unwritten(tenant, copies)
            self._gate.tally.note_held(copies)
            unlisted.difference_update(originals, copies)
            deleted = yield from self._gate.confirm_deleted(source, pairs.surplus)
            changed = [
                uuid
                for uuid, item in originals.items()
                if known.get(uuid) != (fingerprint(item), fingerprint(copies.get(uuid)))
            ]
            if not is_first:
                yield from self._count_writes(pairs, changed, deleted, tenant)
                originals = yield from source.read(changed)
                copies = yield from copy.read(copies.keys() & changed)
            if originals:
                yield from self._copy(originals, copies, tenant)
            if deleted:
                yield from self._gate.delete_objects(copy, deleted)
            changes += len(changed) + len(pairs.surplus)
            advance(len(pairs.originals))
            if is_first:
                self._stopped_at[tenant] = pairs.last
                self._patience.saw_response()
            if pairs.is_end and not self._keeper.state.is_read_only:
                break  # don't wait for an empty page: a writer of ascending uuids could add objects forever
        if self._keeper.state.is_read_only:  # they may have expired, or both lists may be short
            yield from self._gate.confirm_deleted(source, sample(unlisted))
        self._stopped_at.pop(tenant, None)
        return changes

    def _check_unwritten(self, tenant: str | None, copies: Mapping[str, JsonObject]) -> Flow[None]:
        """Delete the copy and raise `MigrationError` if a new tenant has opened the files of a deleted class.

        `copies` are objects that the tenant has in the copy. A node that crashed while it deleted an earlier copy with
        this name has kept their files, with the indexes of that time. See `stale_objects`.
        """
        if copies and tenant in self._unwritten and self._keeper.state.phase == "copy":
            yield from self._gate.discard_copy()
            raise MigrationError(
                f"{self._order.copy} had objects and indexes of a deleted class, which a crashed node leaves. They are "
                "removed now: apply the schema again"
            )
        self._unwritten.discard(tenant)

    def _count_writes(self, pairs: Pairs, changed: list[str], deleted: list[str], tenant: str | None) -> Flow[None]:
        known = self._verified[tenant]
        self.writes.added += sum(uuid not in known for uuid in changed)
        self.writes.changed += sum(
            known[uuid][0] != fingerprint(pairs.originals[uuid]) for uuid in changed if uuid in known
        )
        self.writes.deleted += sum(known.pop(uuid, None) is not None for uuid in deleted)
        if self.writes.deleted and not self._keeper.state.has_deletes:
            yield from self._keeper.save(has_deletes=True)

    def _copy(
        self, originals: Mapping[str, JsonObject], copies: dict[str, JsonObject], tenant: str | None
    ) -> Flow[None]:
        """Convert the originals, write each that differs from its copy, and record the fingerprints or failures."""
        names = properties_by_name(self._converter.old).keys()
        if any(section(item, "properties").keys() - names for item in originals.values()):
            yield from self._follow_properties()
        copy = ObjectAccess(self._converter.new, tenant, transfer=self._transfer)
        contents, failed = convert_all(self._converter, originals)
        unequal = yield from copy.unequal(contents, copies)
        if not self._keeper.state.is_contended and unequal.keys() & copies.keys():
            yield from self._keeper.save(is_contended=True)
        refused = yield from rules.refused_copies(self._target_for_rules(), unequal)
        failed |= refused
        written, rejected = yield from self._write(copy, omit(unequal, *refused))
        failed = failed | rejected | (yield from self._remove_half_stored(copy, originals))
        earlier = (copies.keys() & originals.keys()) - self._verified[tenant].keys() - failed.keys()
        failed |= yield from self._indexes.repair_copy(copy, originals.keys() - failed.keys(), earlier)
        copies = copies | written | (yield from copy.read(self._indexes.rewritten(copy, originals)))
        for uuid in sorted(originals.keys() - failed.keys()):
            self._verified[tenant][uuid] = fingerprint(originals[uuid]), fingerprint(copies[uuid])
            self.stale_check.note(originals[uuid], copies[uuid], tenant)
        self._sample_check.note(tenant, originals.keys() - failed.keys(), originals, copies)
        self._failed |= {(tenant, uuid): reason for uuid, reason in failed.items()}
        if len(self._failed) >= _MAX_FAILURES or len(rejected) >= _MAX_REJECTIONS:
            _raise_failures(self._order, self._failed, "at least ")

    def _target_for_rules(self) -> Target:
        """Return the `Target` with which the rules for writes check the copied objects. It has the name in use."""
        converter = self._converter
        old = properties_by_name(converter.old).items()
        renamed = [item | {"name": converter.renames.get(name, name)} for name, item in old]
        source = rules.target_of_copy(self._connection, converter.old | {"properties": renamed})
        connection = self._connection.accepting(self._accept)
        return rules.target_of_copy(connection, converter.new | {"class": self._order.name}, source)

    def _remove_half_stored(self, copy: ObjectAccess, uuids: Collection[str]) -> Flow[dict[str, str]]:
        """Delete the half-stored objects among `uuids` from the copy, and return the reason for each.

        The next run would otherwise find them equal to their originals, and switch to a class whose searches miss
        them. They stay if a delete of the source may still be in flight.
        """
        recorded = self._transfer.half_stored.of(copy.name)
        reasons = {uuid: recorded[copy.tenant, uuid] for uuid in uuids if (copy.tenant, uuid) in recorded}
        state = self._keeper.state
        may_be_only_copy = state.phase != "copy" or state.keeps_copy or self._gate.may_be_deleting
        if not reasons or may_be_only_copy:
            return reasons
        yield from self._gate.delete_objects(copy, reasons)
        return {uuid: _REMOVED if is_half_stored(reason) else reason for uuid, reason in reasons.items()}

    def _write(
        self, copy: ObjectAccess, objects: Mapping[str, ObjectContent]
    ) -> Flow[tuple[dict[str, JsonObject], dict[str, str]]]:
        """Write and verify objects. Back off and retry after a transient error, such as a provider's rate limit.

        The count of retries is reset whenever an object is stored. Returns the stored objects, and the reason for each
        object that failed.
        """
        written: dict[str, JsonObject] = {}
        rejected: dict[str, str] = {}
        attempts = Attempts()
        waiting = list(objects)
        while True:
            yield from self._keeper.check()
            stored, failed = yield from copy.write_verified({uuid: objects[uuid] for uuid in waiting})
            if lost := {(copy.tenant, uuid): reason for uuid, reason in failed.items() if lacks_node(reason)}:
                raise IncompleteError(f"{copy.name} can't be written: check that all nodes are up", lost)
            written = written | stored
            rejected = omit(rejected, *waiting) | failed
            if len(failed) < len(waiting):
                attempts = Attempts()
            waiting = [uuid for uuid, reason in failed.items() if waits_for(reason)]
            if not waiting:
                return written, rejected
            allowed_waits = max(map(waits_for, failed.values()))
            should_retry = yield from self._patience.wait_for(allowed_waits, attempts)
            if not should_retry:
                return written, rejected


def try_conversion(order: CopyOrder) -> Flow[None]:
    """Convert all objects of the source as a dry run, and raise `MigrationError` for values that can't be converted.

    Inactive tenants are skipped. Nothing is written.
    """
    converter = ObjectConverter(order.source_definition, order.definition, {}, order.renames, order.drops)
    failed: dict[tuple[str | None, str], str] = {}
    for tenant in (yield from schema_calls.active_tenants(converter.old)):
        source = ObjectAccess(converter.old, tenant)
        while page := (yield from source.next_page(vectors=False)):
            _, reasons = convert_all(converter, page)
            failed |= {(tenant, uuid): reason for uuid, reason in reasons.items()}
            if len(failed) >= _MAX_FAILURES:
                _raise_failures(order, failed, "at least ")
            if len(page) < source.limit:
                break  # don't wait for an empty page: a writer of ascending uuids could add objects forever
    _raise_failures(order, failed)


def activate_tenants(definition: JsonObject, keeper: CheckpointKeeper) -> Flow[list[str]]:
    """Activate all tenants of a class, and return their names.

    The inactive tenants are first recorded in the checkpoint, so that the end of the migration can deactivate them.
    """
    tenants = yield from schema_calls.read_tenants(definition)
    if inactive := {name for name, status in tenants.items() if status != "HOT"}:
        yield from keeper.save(inactive_tenants=sorted({*inactive, *keeper.state.inactive_tenants}))
        yield from schema_calls.set_tenants(definition, inactive, "HOT")
    return sorted(tenants)


def adopt_properties(source: JsonObject, order: CopyOrder) -> Flow[JsonObject]:
    """Add the properties that the source has gained since the plan to the copy. Return the copy's definition.

    The copy is the new class that receives the objects of the source class.
    """
    copy = yield from schema_calls.read_class(order.copy)
    known = {*properties_by_name(copy), *order.renames, *order.drops}
    if added := [item for name, item in properties_by_name(source).items() if name not in known]:
        yield from schema_calls.add_properties(order.copy, added)
        copy = yield from schema_calls.read_class(order.copy)
    return copy


def _raise_failures(order: CopyOrder, failed: Mapping[tuple[str | None, str], str], qualifier: str = "") -> None:
    if failed:
        raise MigrationError(
            f"{order.name} is unchanged, because {qualifier}{count_text(len(failed))} can't be copied. Remove the "
            "cause, then apply the schema again",
            failed,
        )
