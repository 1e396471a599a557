"""Replace a class with a changed class that has the same objects.

The steps are `create_copy`, `copy`, `freeze`, `switch` and `clean_up`. Each step is idempotent, and saves what it is
about to do in the checkpoint first, so that a later run can resume after a crash. `replacement_states` has the states
between the steps.
"""

from collections.abc import Collection, Mapping
from contextlib import suppress
from functools import partial

from weaviate._core.definitions import has_both_kinds, has_tenants, vectors_by_name
from weaviate._core.hints import with_advice
from weaviate._core.marks import marked_alias, with_marks
from weaviate._core.server_faults import DROPPED_QUEUE
from weaviate._core.terminal import progress_bar
from weaviate._gaps.index_flush import find_lost_vectors, flush_indexes
from weaviate._gaps.index_gaps import checks_indexes
from weaviate._server import empty_rq, schema_calls
from weaviate._server.catalog import Inventory, find_class, read_inventory
from weaviate._server.error_texts import is_half_stored, is_rejected_after_storing
from weaviate._server.patience import Patience, may_be_restart, may_be_stored, may_pass
from weaviate.connect.connection import BaseConnection
from weaviate.connect.flow import Flow, Pause
from weaviate.exceptions import MigrationError, UnexpectedStatusCodeException
from weaviate.migration.checkpoints import (
    LASTING_MARK_FORMAT,
    REFILL_MARK,
    SERVER_ERRORS,
    CheckpointKeeper,
    TakenOverError,
    has_checkpoint_class,
    has_shards,
    is_source_in_use,
)
from weaviate.migration.checks import refill_checks, shard_states, vector_queues
from weaviate.migration.checks.shard_states import ReplicaError, Replicas
from weaviate.migration.checks.stale_objects import StaleObjectError
from weaviate.migration.gate import Gate, delete_if_half_created
from weaviate.migration.migration_plan import LOG, ApplyOptions, ClassPlan
from weaviate.migration.objects.object_access import ObjectAccess
from weaviate.migration.objects.object_transfer import ObjectTransfer
from weaviate.migration.steps.changes_in_place import (
    change_by_calls,
    check_settings,
    start_rq,
    without_default_compression,
)
from weaviate.migration.steps.class_mirror import ClassMirror, activate_tenants
from weaviate.migration.steps.class_refill import ClassRefill
from weaviate.migration.steps.kept_class import KeptClassWait
from weaviate.migration.steps.late_writes import while_owner
from weaviate.migration.steps.name_switch import NameSwitch
from weaviate.migration.steps.replacement_states import State, describe_state, resumed_state
from weaviate.types import JsonObject

_ROUNDS = 10
_REPAIRS = 2

_FEW_CHANGES = 1_000
"""After a round with at most this many changes, the next round is short enough to run with writes blocked."""

_SETTLE_SECONDS = 0.2
"""The pause after a class becomes read-only, so that writes that the server has begun can finish.

It does not depend on the network, because the server rejects a write that arrives later.
"""

_WATCH_SECONDS = 2.0
"""The extra time to watch for writes of other programs, once before and once after a refill.

The time of one request is added, because these programs may be as far from the server as this one.
"""

NEW_CONNECTION_TRIPS = 3
"""The round trips of a request that has to connect first: TCP, TLS, and the request itself."""


class ClassReplacement:
    """Runs the steps that replace one class, following the `CopyOrder` in its checkpoint.

    `blockers` are the sources of the whole run that may be unable to index queued vectors while they are read-only.
    """

    def __init__(
        self,
        connection: BaseConnection,
        patience: Patience,
        keeper: CheckpointKeeper,
        version: tuple[int, ...],
        options: ApplyOptions,
        plan: ClassPlan,
        blockers: Collection[str],
    ) -> None:
        self.order = keeper.state.order
        self.state = resumed_state(keeper.state, is_source_in_use=True)  # `switch` or `stop` finds out if it is gone
        self._switched_at = 0.0
        self._checked_outages = connection.outages.count
        self._started = connection.clock()
        self._connection = connection
        self._patience = patience
        self._keeper = keeper
        self._version = version
        self._options = options
        self._objects = plan.objects
        self._blockers = blockers
        self._may_drop_queue = self.order.source in blockers and DROPPED_QUEUE.is_in(version)
        self._dropped = vector_queues.DroppedVectors(
            self.order, is_affected=self._may_drop_queue, was_read_only=keeper.state.is_read_only
        )
        self._bar = partial(progress_bar, total=plan.objects, wanted=options.progress)
        self._transfer = ObjectTransfer(connection.apis, connection.clock)
        self._gate = Gate(keeper, version, options.accept, self._transfer)
        self._mirror = ClassMirror(connection, keeper, self._gate, self._transfer, patience, self._bar, options.accept)
        self._replicas = Replicas(connection, is_accepted="replicas" in options.accept)
        self._switch = NameSwitch(keeper, self._gate, self._replicas, version, plan.round_trip)
        self._watch_seconds = _WATCH_SECONDS + NEW_CONNECTION_TRIPS * plan.round_trip
        self._watches = "writers" not in options.accept and not connection.is_in_process
        # Tenants keep their names in a refill, so a late request for a shard of the source reaches the new class.
        self._reuses_shards = self.order.successor == self.order.source and has_tenants(self.order.definition)
        was_freezing = keeper.state.is_read_only and keeper.state.phase == "copy"
        self._may_freeze_late = self._reuses_shards and was_freezing and not connection.is_in_process

    @property
    def half_stored(self) -> dict[tuple[str | None, str], str]:
        """The error of each object that this run has left half stored in the new class, by tenant and uuid."""
        reasons = self._transfer.half_stored.of(self.order.successor)
        return {place: text if is_half_stored(text) else with_advice(text) for place, text in reasons.items()}

    @property
    def _keeps_old_class(self) -> bool:
        """True if the class that the alias led to before the switch is to be kept."""
        is_wanted = self._keeper.state.keeps_source or self._options.keep_old
        return is_wanted and self.order.source not in {self.order.name, self.order.successor}

    def check_owner(self) -> Flow[None]:
        """Raise `TakenOverError` if another run has taken over while this one was stalled."""
        return self._keeper.check_unless_recent()

    def expect_late_delete(self) -> Flow[None]:
        """Record that the copy must be kept, if the interrupted run may still have a delete of the source in flight.

        That delete could land after the switch, and remove the new class.
        """
        if self._keeper.state.phase != "switch" or self._connection.is_in_process:
            return
        inventory = yield from read_inventory(self._version)
        found = inventory.classes.get(self.order.name)
        if found is not None and not self.order.is_refilled(found):
            yield from self._keeper.save(keeps_source=True)

    def create_copy(self, wanted: JsonObject) -> Flow[None]:
        """Create the class for the copy unless it exists, and check that the switch will be possible.

        The copy is the new class that receives the objects. If the server rejects or ignores part of the definition of
        a new copy, the copy and the checkpoint are deleted.
        """
        order = self.order
        inventory = yield from read_inventory(self._version)
        was_half_created = yield from delete_if_half_created(order.copy, inventory)
        is_new = was_half_created or order.copy not in inventory.classes
        if is_new and not (yield from is_source_in_use(self._keeper.state, inventory)):
            yield from self._gate.delete_checkpoint()
            self.state = State.ABANDONED
            raise MigrationError(f"{order.source} was replaced after the plan: apply the schema again")
        definition = order.marked(order.definition)
        try:
            if is_new:
                yield from self._keeper.check()
                yield from schema_calls.create_class(definition)
            inventory = yield from read_inventory(self._version)
            stored = self._gate.own_copy(inventory)
            uncompressed = without_default_compression(definition, stored)
            if uncompressed != definition:
                yield from self._gate.discard_copy()
                yield from schema_calls.create_class(uncompressed)
            may_resume = not is_new and (yield from _may_be_adding_vectors(stored))
            yield from schema_calls.add_vectors(order.copy, definition, may_resume=may_resume)
            if not is_new:  # the settings of the source may have changed since the last run
                yield from change_by_calls(definition, self._version)
            yield from check_settings(wanted, order.copy, self._version)
            yield from self._switch.check_alias_permissions()
            copy = yield from self._gate.check_classes()
            if order.refills and order.name != order.source:  # find the limit of collections before objects are copied
                with suppress(UnexpectedStatusCodeException):  # the switch checks again, and outlasts an outage
                    yield from refill_checks.check_creation(self._keeper.state, copy)
        except (UnexpectedStatusCodeException, MigrationError) as error:
            is_outage = may_pass(error) or may_be_restart(error) or getattr(error, "status_code", None) == 404
            if is_new and not is_outage:
                yield from self.discard()
            raise

    def copy(self) -> Flow[None]:
        """Copy the objects while the source stays writable.

        Further rounds copy what other programs changed in the meantime. They end when a round finds at most
        `_FEW_CHANGES` changes, or more than half as many as the previous round. Then a sample is compared by uuid.
        """
        order = self.order
        mirror = self._mirror
        if self._keeper.state.phase == "switch":  # the interrupted run may have sent the delete of the source
            yield from mirror.catch_up("compare")
            yield from self._gate.check_classes()
        yield from self._allow_writes()
        yield from mirror.follow_schema()
        yield from self._replicas.repair(order.source_definition)
        changes = yield from mirror.catch_up("copy")
        yield from start_rq(order.definition, order.copy, self._version, self._blockers)
        copy = yield from self._gate.check_classes()  # unlike the plan, it shows if RQ still waits for values
        compressed = yield from shard_states.read_compressed(order.source_definition, copy)
        if compressed or self._keeper.state.compressed:  # an interrupted run may have required more
            yield from self._keeper.save(compressed=compressed)
        yield from self._replicas.repair(copy)
        if not order.refills:  # the copy of a refill is temporary, so it needs no compression
            yield from shard_states.start_new_compression(order.source_definition, copy)
            yield from shard_states.wait_until_ready(copy, compressed, blockers=self._blockers)
        while changes > _FEW_CHANGES:
            before = changes
            changes = yield from mirror.catch_up("catch up")
            if changes > before // 2:
                break
        yield from mirror.check_sample()

    def drain_queues(self) -> Flow[None]:
        """Wait for the source's vector queues, on servers that stop indexing them when the source is read-only.

        Raises `MigrationError` if the source is to be kept, and would lose vectors that other programs keep adding.
        """
        order = self.order
        if order.source not in self._blockers:
            return
        if not order.refills:
            yield from vector_queues.drain(order.copy)
        is_kept = self._options.keep_old and order.source != order.name
        would_drop = self._may_drop_queue and vector_queues.drops_inserts(order.source_definition, self._objects)
        watches = self._watches and is_kept and would_drop
        is_quiet = yield from vector_queues.drain(order.source, self._watch_seconds if watches else 0.0)
        if watches and not is_quiet:
            raise MigrationError(
                f"{order.name} still has vectors to index, which searches in the kept class {order.source} could miss "
                "for good. Pause the programs that write to it and apply the schema again, or --accept writers"
            )

    def look_for_writers(self) -> Flow[None]:
        """Watch the source for `_WATCH_SECONDS`, and raise `MigrationError` for writes that a refill could lose.

        A refill deletes the class, creates it again, and fills it from a temporary copy. This method does nothing if no
        refill is planned, in local mode, or if the user accepts the risk "writers".
        """
        if self.order.refills and self._watches:
            yield Pause(self._watch_seconds)
            yield from self._mirror.catch_up("look for writers")
            yield from self._gate.check_writers(self._mirror)

    def freeze(self) -> Flow[None]:
        """Make the source read-only, and synchronize the copy until `Gate.prove` has verified that both are equal.

        The source is the class that is being replaced. The copy is the new class that receives its objects.
        """
        repairs = 0
        is_in_process = self._connection.is_in_process
        for number in range(_ROUNDS):
            yield from self._block_writes()
            if not is_in_process and (number or self._keeper.state.is_contended):
                yield Pause(_SETTLE_SECONDS)
            # Local mode loses the read-only status whenever its file is reopened. The file's lock keeps other programs
            # out, so the last round does not require that status.
            is_alone = is_in_process and number == _ROUNDS - 1
            proof = self._gate.prove(self._mirror, self._replicas, is_alone=is_alone, blockers=self._blockers)
            try:
                if (yield from proof):
                    return
            except ReplicaError:
                # The last writes may have missed a replica. A read-only replica can't be repaired, so allow writes.
                repairs += 1
                if repairs > _REPAIRS:
                    raise
                yield from self._allow_writes()
                yield from self._replicas.repair(self.order.source_definition)
        raise self._unstable_source_error()

    def switch(self, *, is_source_gone: bool = False) -> Flow[None]:
        """Take the frozen source out of use, and give its name to the class with the new definition.

        The name becomes an alias of the copy, or a new class that is refilled from the copy. After an error, calling
        this method again resumes the switch. `is_source_gone` is True if an interrupted run has begun the switch, and
        has taken the source out of use.
        """
        try:
            if is_source_gone or not (self.state.is_in_use or self.state is State.SWITCHING):
                self.state = yield from self._resume()
            while self.state is not State.SWITCHED:
                self.state = yield from self._step()
        except StaleObjectError:
            self.state = State.REFILLING
            raise
        finally:
            is_refill_restarted = self.order.refills and self._keeper.state.phase == "switch"
            if is_refill_restarted and self.state.is_complete:
                self.state = State.RESET

    def _step(self) -> Flow[State]:
        """Do the work of the current state of a switch, and return the state that follows."""
        match self.state:
            case State.WRITABLE | State.READ_ONLY:
                yield from self._begin_switch()
                return (yield from self._resume())
            case State.SWITCHING:
                if (yield from self._is_source_in_use()):  # the unconfirmed request has had no effect so far
                    yield from self._begin_switch()
                return (yield from self._resume())
            case State.NAMING:
                yield from self._switch.finish()
                return State.REFILLING if self.order.refills else State.COMPLETE
            case State.REFILLING:
                yield from self._refill()
                return State.COMPLETE
            case State.RECHECKING:
                yield from self._recheck_refill()
                return State.COMPLETE
            case State.COMPLETE:
                yield from self._keeper.save(phase="clean up", is_source_gone=True)
                yield from self._restore_description()
                self._switched_at = self._connection.clock()
                return State.SWITCHED
            case State.ABANDONED:  # an unconfirmed delete has landed while the copy was verified again
                raise MigrationError(
                    f"{self.order.source} was deleted or replaced while it was copied. Keep {self.order.copy}, which "
                    "has the objects that were copied until then, and apply the schema again to see how to go on"
                )
            case State.SWITCHED | State.RESET:
                raise AssertionError(f"{self.state} has no step")

    def _resume(self) -> Flow[State]:
        """Return the state in which the switch continues once the source is out of use, according to the checkpoint."""
        self.state = resumed_state(self._keeper.state, is_source_in_use=False)  # for the message of an error
        yield from self._mirror.stale_check.resume()  # may restart the refill
        return resumed_state(self._keeper.state, is_source_in_use=False)

    def _begin_switch(self) -> Flow[None]:
        """Check that the copy is still verified, then delete the source or move its alias."""
        copy = yield from self._pass_gate()
        before = self.state
        self.state = State.SWITCHING
        try:
            yield from self._switch.begin(copy)
        except UnexpectedStatusCodeException as error:
            # After a 5xx status, the server may still delete the class. The class must then stay read-only, because
            # any later write would be deleted with it.
            if error.status_code < 500:
                self.state = before
            raise

    def _pass_gate(self) -> Flow[JsonObject]:
        """Record the switch in the checkpoint, check that the copy is still verified, and return the copy's definition.

        The copy is the new class that has received the source's objects. If the verification no longer holds, the
        source is frozen and compared again.
        """
        for _ in range(_ROUNDS):
            copy = yield from self._gate.check_classes()
            if not self.order.refills:  # a crash must lose no vector once the only other class with the objects goes
                yield from self._flush(copy, self._mirror.copied)
            if self.order.refills and self.state.is_in_use:
                yield from refill_checks.check_targets(self.order, copy, self._version)
                yield from refill_checks.check_creation(self._keeper.state, copy)
                if empty_rq.rq_vectors(copy) or shard_states.sq_vectors(copy):
                    yield from self._keeper.save(format=LASTING_MARK_FORMAT)
            yield from self._mirror.stale_check.save()
            if self.order.refills:
                yield from self._gate.tally.save()
            identity = None if self.order.refills else self._gate.copy_identity
            keeps_source = self._options.keep_old or self._keeper.state.keeps_copy
            yield from self._keeper.save(phase="switch", keeps_source=keeps_source, refilled_shards=identity)
            if (yield from self._gate.is_still_open(self._mirror)) and not self._mirror.may_lack_vectors:
                return copy
            yield from self._keeper.save(phase="copy")
            yield from self.freeze()
        raise self._unstable_source_error()

    def begin_wait(self) -> Flow[KeptClassWait]:
        """Start and return the wait for writes in flight to a kept class. Call `clean_up` only when it is over.

        There is no wait if no class is kept, or in local mode, which answers one request at a time.
        """
        order = self.order
        connection = self._connection
        wait = KeptClassWait(order, connection.clock)
        if not self._keeps_old_class or connection.is_in_process or connection.apis.is_local_mode:
            return wait
        if (yield from find_class(order.source)) is None:  # the user has deleted it since an interrupted run
            return wait
        yield from self._restore_read_only(order.definition | {"class": order.successor})
        yield from wait.begin(self._version, self._switched_at)
        return wait

    def clean_up(self) -> Flow[None]:
        """Delete the leftover class and the checkpoint, and give the new class the source's shard and tenant statuses.

        After a switch to an alias, the leftover is the old class, which is kept with the option `keep_old`. After a
        class was recreated and refilled, the leftover is the copy, the temporary class that held the objects.

        Raises `MigrationError` if the leftover can't be deleted safely, or if writes of other programs may have been
        lost.
        """
        order = self.order
        inventory = yield from read_inventory(self._version)
        has_old = order.source in inventory.classes and order.source not in {order.name, order.successor}
        is_wanted = self._keeps_old_class
        # During the wait, the user may have gone back to the kept class, and deleted the new one.
        successor = inventory.classes.get(order.successor) if is_wanted else inventory.classes[order.successor]
        if has_old:  # the gate can only compare active tenants
            yield from activate_tenants(inventory.classes[order.source], self._keeper)
        if successor and (has_old or order.refills):
            yield from activate_tenants(successor, self._keeper)
        why_kept = None
        if has_old and not is_wanted:
            why_kept = yield from self._gate.delete_old_class()
        is_kept = has_old and (is_wanted or why_kept is not None)
        if is_kept and (yield from has_shards(inventory.classes[order.source], self._keeper.state.shards)):
            yield from self._keep_old_class(inventory.classes[order.source])
        if order.refills:
            objection = yield from self._gate.delete_refilled_copy()
        else:
            objection = self._gate.lost_writes_message()
        yield from self._restore_statuses(successor)
        if objection:
            raise MigrationError(objection)
        if self._may_freeze_late:
            raise MigrationError(
                f"{order.name} has the new schema, but a request that makes one of its tenants read-only may still be "
                "under way. When no proxy can hold it any longer, apply the schema again, which undoes it"
            )
        yield from self._gate.delete_checkpoint()
        if why_kept:
            raise MigrationError(why_kept)
        if is_kept and inventory.resolve(order.name) != order.source:
            LOG.info(
                "%s is kept, and gets no later writes. To go back, move the alias %s to it.", order.source, order.name
            )

    def release(self) -> Flow[None]:
        """Restore the original statuses of the source's shards and tenants.

        Shards that the migration made read-only become writable. Tenants that it activated are deactivated, in both the
        source and the copy (the new class that receives the objects).
        """
        yield from self._allow_writes()
        if self._keeper.state.inactive_tenants:
            yield from self._deactivate_tenants(self.order.source)
            inventory = yield from read_inventory(self._version)
            if self.order.is_copy(inventory.classes.get(self.order.copy)):
                yield from self._deactivate_tenants(self.order.copy)
            yield from self._keeper.save(inactive_tenants=())

    def discard(self) -> Flow[None]:
        """Abandon a migration before its switch: delete the copy and the checkpoint, and restore the source.

        The copy is the new class that was to receive the objects of the source class.
        """
        self.log_dropped_vectors()
        yield from self._gate.delete_temporary_alias()
        yield from self._gate.discard_copy()
        yield from self.release()
        yield from self._gate.delete_checkpoint()
        self.state = State.ABANDONED

    def stop(self) -> Flow[None]:
        """Restore the statuses of the source after an error or Ctrl-C, unless the switch has begun.

        Raises the server's error if statuses remain to be restored, so that the caller can retry. Raises
        `TakenOverError` if another run owns the migration.
        """
        if not self.state.is_in_use:
            return
        try:
            with suppress(*SERVER_ERRORS):  # the node with the checkpoint may be down
                yield from self._keeper.check()
            if (yield from self._is_source_in_use()):
                yield from while_owner(self.release(), self.check_owner)
            else:
                self.state = State.ABANDONED if self._keeper.state.phase == "copy" else State.NAMING
        except TakenOverError:
            has_frozen = self._reuses_shards and self.state is State.READ_ONLY
            self.state = State.ABANDONED
            with suppress(*SERVER_ERRORS):
                inventory = yield from read_inventory(self._version)
                if not has_checkpoint_class(self._keeper.name, inventory):
                    # The other run has finished, and the last request of this run may have landed after that.
                    if has_frozen:
                        yield from self._set_shards("READY")
                    yield from self._gate.delete_late_copy()
            raise
        except SERVER_ERRORS:
            if self.state is State.READ_ONLY:
                # Setting the status works even if the nodes with the checkpoint or the shards are down.
                yield from self._set_shards("READY")
                self.state = State.WRITABLE
            if self._keeper.state.inactive_tenants:
                raise

    def describe(self, *, with_dropped_vectors: bool = True) -> str:
        """Return a message for the user that says in which state the run leaves the class, and what to do next."""
        text = describe_state(self.state, self.order)
        if (self.state.is_complete or self.state is State.RESET) and self._keeps_old_class:
            text += f" The kept class {self.order.source} may be read-only until then."
        if text and self._keeper.state.inactive_tenants:
            text += " Tenants that were inactive are active until then."
        if with_dropped_vectors and self.state.is_in_use and (dropped := self._dropped.describe()):
            text += f" {dropped}"
        return text

    def log_dropped_vectors(self, *, is_kept: bool = False) -> None:
        """Log a warning if searches in the source can miss objects. `is_kept` is True after the switch."""
        if dropped := self._dropped.describe(is_kept=is_kept):
            LOG.warning("%s", dropped)

    def _is_source_in_use(self) -> Flow[bool]:
        state = self._keeper.state
        inventory = yield from read_inventory(self._version)
        return (yield from is_source_in_use(state, inventory))

    def _block_writes(self) -> Flow[None]:
        if not self._keeper.state.is_read_only:
            yield from self._mirror.follow_schema()
            shards = yield from schema_calls.read_shards(self.order.source)
            read_only = [name for name, status in shards.items() if status == "READONLY"]
            yield from self._keeper.save(is_read_only=True, read_only_shards=read_only)
        elif self.state is State.WRITABLE:  # the last save of the checkpoint may have failed in an outage
            yield from self._keeper.save()
        if self.state is State.WRITABLE:
            self.state = State.READ_ONLY
        try:
            yield from self._dropped.watch(self._set_shards("READONLY"))
        except SERVER_ERRORS as error:
            self._may_freeze_late |= self._reuses_shards and may_be_stored(error)
            raise

    def _allow_writes(self) -> Flow[None]:
        if self._keeper.state.is_read_only:
            yield from self._keeper.save(phase="copy")
            yield from self._set_shards("READY")
            self.state = State.WRITABLE
            yield from self._keeper.save(is_read_only=False)

    def _set_shards(self, status: str) -> Flow[None]:
        """Set the status of the source's shards. Shards that were read-only before the migration stay read-only."""
        state = self._keeper.state
        source = self.order.definition | {"class": self.order.source}
        tenants = yield from schema_calls.active_tenants(source)
        shards = [*state.shards, *filter(None, tenants)]
        chosen = [name for name in shards if status == "READONLY" or name not in state.read_only_shards]
        yield from schema_calls.set_shards(self.order.source, chosen, status)

    def _deactivate_tenants(self, name: str) -> Flow[None]:
        definition = self.order.definition | {"class": name}
        yield from schema_calls.set_tenants(definition, self._keeper.state.inactive_tenants, "COLD")

    def _unstable_source_error(self) -> MigrationError:
        return MigrationError(
            f"{self.order.name} keeps changing or does not stay read-only: check that all nodes are up, pause the "
            "programs that add or deactivate tenants, then apply the schema again"
        )

    def _refill(self) -> Flow[None]:
        """Fill the recreated class from the copy, start its compression, and compare the two classes."""
        order = self.order
        inventory = yield from self._undo_late_freeze()
        copy = self._gate.own_copy(inventory)
        refill = yield from self._resume_refill(copy)
        with self._bar(f"{order.name}: refill") as advance:
            yield from refill.run(advance)
        yield from start_rq(order.definition, order.name, self._version, self._blockers, is_in_use=True)
        if self._keeper.state.format >= LASTING_MARK_FORMAT:  # otherwise `_restore_description` starts the training
            yield from shard_states.start_new_compression(order.source_definition, copy | {"class": order.name})
        self.state = State.COMPLETE  # programs find all objects while the classes are compared
        yield from self._compare_and_flush(refill, copy)

    def _recheck_refill(self) -> Flow[None]:
        """Compare a class that an earlier attempt has refilled with its copy, if that copy may still be deleted."""
        order = self.order
        checkpoint = self._keeper.state
        inventory = yield from self._undo_late_freeze()
        if not order.is_copy(inventory.classes.get(order.copy)):
            return
        copy = inventory.classes[order.copy]
        refill = yield from self._resume_refill(copy)
        if order.name in inventory.classes and (checkpoint.doubt or checkpoint.keeps_copy):
            yield from refill.look_for_stale_objects()
            return
        with self._bar(f"{order.name}: refill") as advance:
            yield from refill.run(advance)
        yield from self._compare_and_flush(refill, copy)

    def _undo_late_freeze(self) -> Flow[Inventory]:
        """Make the tenants of a refilled class writable, and return the server's classes.

        A request that was to make a tenant of the source read-only may have landed late, and hit the new class.
        """
        checkpoint = self._keeper.state
        inventory = yield from read_inventory(self._version)
        yield from self._keeper.check_unless_recent()
        has_its_tenants = self.order.name in inventory.classes and checkpoint.phase != "switch"
        if has_its_tenants and self._reuses_shards and checkpoint.is_read_only:
            yield from self._set_shards("READY")
        return inventory

    def _resume_refill(self, copy: JsonObject) -> Flow[ClassRefill]:
        stale_check = self._mirror.stale_check
        tally = self._gate.tally
        yield from tally.resume()
        return ClassRefill(
            self._connection, self._patience, self._keeper, copy, self._replicas, self._transfer, stale_check, tally
        )

    def _compare_and_flush(self, refill: ClassRefill, copy: JsonObject) -> Flow[None]:
        """Compare a refilled class with its copy, and flush its vector indexes to disk. Repeat both after an outage.

        A crash of the server loses the vectors that are not flushed, and the copy is about to be deleted.
        """
        connection = self._connection
        if self._watches:
            yield Pause(self._watch_seconds)
        for _ in range(_ROUNDS):
            outages = connection.outages.count
            yield from refill.compare(self._blockers, after_outage=outages != self._checked_outages)
            self._checked_outages = outages
            yield from self._flush(copy | {"class": self.order.name}, refill.compared)
            if connection.outages.count == outages or not checks_indexes(connection):
                return

    def _flush(self, definition: JsonObject, uuids: Mapping[str | None, Collection[str]]) -> Flow[None]:
        """Flush the vector indexes of a class to disk, and check that they have not lost vectors.

        Lost vectors show a crash that the client did not notice. It is recorded, so that the next round repairs them.
        """
        connection, name = self._connection, definition["class"]
        level = ObjectAccess(definition, None).level  # only at ALL does the response wait for each replica
        yield from flush_indexes(connection, name, uuids, level, definition)
        if (yield from find_lost_vectors(connection, self._started, name, uuids, definition)):
            connection.outages.note()

    def _restore_description(self) -> Flow[None]:
        """Replace the temporary "Incomplete" description of a refilled class with the planned description."""
        successor = yield from schema_calls.read_class(self.order.successor)
        if successor.get("description") != REFILL_MARK:
            return
        description = self.order.definition.get("description", "")
        yield from empty_rq.warn_of_empty(successor, successor)  # an earlier release may have begun the refill
        yield from schema_calls.store_definition(successor | {"description": description})
        # A class update makes the shards read-only for a moment, so wait until they accept writes again.
        # https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/shard.go#L568-L575
        yield from shard_states.wait_until_ready(successor, blockers=self._blockers, is_in_use=True)

    def _keep_old_class(self, old: JsonObject) -> Flow[None]:
        """Restore the shard and tenant statuses of an old class that is kept after its alias has moved to a new class.

        If the old class has an alias mark (a word that a migration stored in its definition), its marks are removed.
        """
        if marked_alias(old):
            yield from self._remove_marks(old)
        yield from self._set_shards("READY")
        self.log_dropped_vectors(is_kept=True)
        if has_tenants(old):
            yield from self._deactivate_tenants(old["class"])

    def _remove_marks(self, old: JsonObject) -> Flow[None]:
        """Remove the marks of the old class while it is read-only, so that the update damages no empty index with RQ.

        The server stores the definition, which is all that marks need. Each shard then refuses the update:
        https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/shard.go#L552-L555
        """
        if empty_rq.rq_vectors(old):  # a shard that was loaded again since the switch is writable
            yield from self._set_shards("READONLY")
        try:
            yield from schema_calls.store_definition(with_marks(old, ()))
        except UnexpectedStatusCodeException as error:
            if not is_rejected_after_storing(str(error)):
                raise

    def _restore_read_only(self, successor: JsonObject) -> Flow[None]:
        name = successor["class"]
        if read_only := self._keeper.state.read_only_shards:
            if has_tenants(successor):
                active = yield from schema_calls.active_tenants(successor)
                shards = [tenant for tenant in read_only if tenant in active]
            else:  # the objects of one old shard are spread over all new ones
                shards = list((yield from schema_calls.read_shards(name)))
            yield from schema_calls.set_shards(name, shards, "READONLY")

    def _restore_statuses(self, successor: JsonObject | None) -> Flow[None]:
        if successor:
            yield from self._restore_read_only(successor)
            yield from schema_calls.set_tenants(successor, self._keeper.state.inactive_tenants, "COLD")
        if self._may_freeze_late:  # the next run needs to know which tenants to make writable
            yield from self._keeper.save(inactive_tenants=())
        else:
            yield from self._keeper.save(inactive_tenants=(), read_only_shards=(), is_read_only=False)


def _may_be_adding_vectors(copy: JsonObject) -> Flow[bool]:
    """Return True if an earlier run may have stopped while it added named vectors to the shards of the copy."""
    if has_tenants(copy) or not has_both_kinds(vectors_by_name(copy)):
        return False
    first_page = yield from ObjectAccess(copy, None).page("", vectors=False)
    return not first_page  # objects are copied only after the vectors were added
