"""Carry out the plan of a migration: make the changes in place, then copy, verify and switch the other classes."""

from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import partial

from weaviate._core.definitions import has_tenants, referred_classes
from weaviate._core.marks import checkpoint_class
from weaviate._server import empty_rq, schema_calls
from weaviate._server.catalog import Inventory, read_inventory
from weaviate._server.class_creation import despite_other_runs, remember_created
from weaviate._server.patience import Patience
from weaviate._server.replicas import ReplicasUnknownError
from weaviate.connect.connection import BaseConnection
from weaviate.connect.flow import Flow, Steps
from weaviate.exceptions import MigrationError, UnexpectedStatusCodeException, WeaviateBaseError
from weaviate.migration import gate
from weaviate.migration.checkpoints import (
    SERVER_ERRORS,
    Checkpoint,
    CheckpointKeeper,
    CopyOrder,
    TakenOverError,
    create_checkpoint_class,
    has_checkpoint_class,
)
from weaviate.migration.checks import vector_queues
from weaviate.migration.checks.evidence import changed_since_plan
from weaviate.migration.checks.shard_states import ReplicaError
from weaviate.migration.definitions.wanted_schema import WantedClass
from weaviate.migration.jobs.class_backup import write_backup
from weaviate.migration.jobs.run_lease import RunLease
from weaviate.migration.jobs.run_outcome import RunOutcome
from weaviate.migration.migration_plan import LOG, PLAN_LOG, ApplyOptions, ClassPlan, MigrationPlan, check_unasked
from weaviate.migration.objects.object_transfer import ObjectTransfer
from weaviate.migration.plan.planning import read_plan, under_aliases
from weaviate.migration.steps import kept_class
from weaviate.migration.steps.changes_in_place import (
    change_by_calls,
    change_indexes,
    check_no_conflict,
    check_settings,
    create_without_conflict,
)
from weaviate.migration.steps.class_mirror import try_conversion
from weaviate.migration.steps.class_replacement import ClassReplacement
from weaviate.migration.steps.kept_class import KeptClassWait
from weaviate.migration.steps.late_writes import UnansweredWrites, while_owner
from weaviate.migration.steps.old_checkpoints import take_over_and_upgrade
from weaviate.migration.steps.replacement_states import State
from weaviate.migration.steps.vector_drops import DropWait, drop_vectors, vectors_to_drop
from weaviate.types import printable
from weaviate.warnings import Warnings


def apply_schema(
    connection: BaseConnection, classes: Sequence[WantedClass], options: ApplyOptions
) -> Steps[MigrationPlan]:
    """Plan a migration, ask for confirmation if `options.confirm` is set, carry out the plan, and return it.

    An error after the run has begun to write is extended with the changes that took effect. Writes that got no response
    are named in that error, or in the log if the run finishes.
    """
    outcome = RunOutcome()
    run = _Run(connection, options, outcome)
    try:
        plan = yield from run.apply(classes)
    except GeneratorExit:
        raise
    except BaseException as error:
        if not outcome.has_begun:
            raise
        asks = isinstance(error, Exception)  # after Ctrl-C or a cancellation, don't wait for the server
        notes = (yield from connection.steps(outcome.read_notes())) if asks else outcome.confirmed_notes()
        if risk := run.unanswered.describe():
            notes.append(risk)
        if isinstance(error, MigrationError):
            raise MigrationError(" ".join([f"{error.args[0].rstrip('.')}.", *notes]), error.failed) from None
        for note in notes:
            error.add_note(note)
        raise
    if risk := run.unanswered.describe():
        LOG.warning("The plan was carried out. %s", risk)
    return plan


class _Run:
    """One call of `schema.apply`. It plans again if another run or the server makes its plan stale."""

    def __init__(self, connection: BaseConnection, options: ApplyOptions, outcome: RunOutcome) -> None:
        self.connection = connection
        self.options = options
        self.outcome = outcome
        self.patience = Patience(connection, "the schema change")
        self.lease = RunLease(connection)
        self.unanswered = UnansweredWrites(connection.clock)

    def apply(self, classes: Sequence[WantedClass]) -> Steps[MigrationPlan]:
        """Wait until no other run changes these classes, then plan and make the remaining changes. Return the plan."""
        steps = self.connection.steps
        first = inventory = yield from steps(self.patience.retry_flow(read_inventory))
        classes = under_aliases(classes, inventory)
        while True:
            plan, inventory = yield from steps(self._plan(classes, first, inventory))
            try:
                return (yield from self._carry_out(plan, classes, inventory))
            except TakenOverError:
                planned_for = inventory
                inventory = yield from steps(self.patience.retry_flow(read_inventory))
                can_go_on = partial(self._can_go_on, plan, planned_for, inventory)
                if not (yield from steps(self.patience.retry_any_error(can_go_on))):
                    raise

    def _plan(
        self, classes: Sequence[WantedClass], first: Inventory, inventory: Inventory
    ) -> Flow[tuple[MigrationPlan, Inventory]]:
        try:
            return (yield from self.patience.retry_any_error(partial(self._plan_alone, classes, first, inventory)))
        except SERVER_ERRORS as error:
            unfinished = ", ".join(each.name for each in classes if has_checkpoint_class(each.name, inventory))
            if unfinished and not self.outcome.has_begun:
                error.add_note(f"Nothing was changed. {_after_interruption(unfinished)}")
            raise

    def _plan_alone(
        self, classes: Sequence[WantedClass], first: Inventory, inventory: Inventory
    ) -> Flow[tuple[MigrationPlan, Inventory]]:
        """Return a plan, and the server's classes that it is based on. Plan again if another run changes them.

        `first` has the server's classes at the start of the call. `inventory` has them as they were last read.
        """
        while True:
            before = yield from self.lease.wait_for_others([each.name for each in classes], inventory)
            plan = yield from read_plan(self.connection, classes, self.options)
            if not plan:
                return plan, before
            inventory = yield from read_inventory(before.version)
            if (yield from self._is_current(plan, before, inventory)):
                for each in classes:
                    check_no_conflict(each, first.find(each.name), inventory.find(each.name))
                return plan, inventory

    def _is_current(self, plan: MigrationPlan, before: Inventory, now: Inventory) -> Flow[bool]:
        """Return True if the classes of a plan have stayed the same, and no other run has begun to copy them."""
        for name in (each.name for each in plan.classes if each):
            has_changed = any(before.find(each) != now.find(each) for each in (name, checkpoint_class(name)))
            if has_changed or (yield from self.lease.is_taken(name, now)):
                return False
        return True

    def _can_go_on(self, plan: MigrationPlan, before: Inventory, now: Inventory) -> Flow[bool]:
        """Return True if a new plan may work, because the competing run has ended or this run can wait for it."""
        unfinished = [each.name for each in plan.classes if has_checkpoint_class(each.name, now)]
        for name in unfinished:
            if (yield from self.lease.can_wait(name, now)):
                return True
        return not unfinished and now != before

    def _carry_out(
        self, plan: MigrationPlan, classes: Sequence[WantedClass], inventory: Inventory
    ) -> Steps[MigrationPlan]:
        options = self.options
        if plan.obstacles:
            raise self._refusal(plan)
        if options.confirm is None:
            check_unasked(plan)
        elif plan and not options.confirm(plan):
            raise MigrationError("the plan was not confirmed, so it was not applied")
        _announce(plan)
        if not plan:
            return plan
        plans = [each for each in plan.classes if each]
        self.outcome.begin(plans, classes, inventory)
        work = _Execution(self, classes, inventory).run(plans)
        has_checkpoints = any(each.order or each.interrupted for each in plans)
        if has_checkpoints:
            work = self.lease.kept_during(work)
        again = yield from work
        remember_created(self.connection, [each.definition for each in classes if not inventory.find(each.name)])
        if again is None:
            return plan
        next_plan = yield from self.apply(again)
        return next_plan or plan

    def _refusal(self, plan: MigrationPlan) -> MigrationError:
        """Return the error for a plan with obstacles. It ends with the words that `accept` needs, if any."""
        start = "the rest can't be applied" if self.outcome.has_begun else "nothing was changed"
        sentences = [start, *plan.obstacles]
        if plan.advice:
            if unfinished := ", ".join(each.name for each in plan.classes if each.interrupted):
                sentences.append(_after_interruption(unfinished).removesuffix("."))
            sentences.append(plan.advice)
        return MigrationError(". ".join(sentences))


def _after_interruption(names: str) -> str:
    return (
        f"After the interrupted run, {names} may be read-only, missing or incomplete until the schema is applied again."
    )


def _announce(plan: MigrationPlan) -> None:
    """Log the effects of a plan, and warn if objects lack a required value."""
    for each in plan.classes:
        for text in each.effects:
            PLAN_LOG.warning("%s: %s", each.name, printable(text))
        for text in each.missing_values:
            Warnings.required_missing(text)


class _Execution:
    """Carries out a migration plan once, and holds the state of that run."""

    def __init__(self, run: _Run, classes: Sequence[WantedClass], inventory: Inventory) -> None:
        self._outcome = run.outcome
        self._connection = run.connection
        self._patience = run.patience
        self._lease = run.lease
        self._unanswered = run.unanswered
        self._options = run.options
        self._wanted = {each.name: each for each in classes}
        self._inventory = inventory
        self._version = inventory.version
        self._unfinished: dict[str, ClassReplacement] = {}
        self._created: set[str] = set()
        self._blockers: set[str] = set()

    def run(self, plans: Sequence[ClassPlan]) -> Steps[list[WantedClass] | None]:
        """Carry out the plans. Return None when done, or the wanted classes if they have to be planned again.

        After an error, the sources are made writable again where possible, and the state of each unfinished class is
        recorded.
        """
        self._blockers = self._find_blockers(plans)
        steps = self._connection.steps(while_owner(self._run(plans), self._check_owner))
        if copied := [each.name for each in plans if each.order]:
            steps = self._unanswered.watch(steps, copied)
        try:
            return (yield from steps)
        except GeneratorExit:
            raise
        except BaseException as error:
            if isinstance(error, TakenOverError) and self._unfinished:
                LOG.warning(
                    "Another run has taken over %s. If it finished while this run was stalled, the last requests of "
                    "this run may have put back old versions of objects.",
                    " or ".join(self._unfinished),
                )
            with suppress(*SERVER_ERRORS):  # the original error is more useful than an error of the cleanup
                waits = isinstance(error, Exception)  # after Ctrl-C or a cancellation, don't wait for the server
                stop = self._patience.retry_any_error(self._stop) if waits else self._stop()
                yield from self._connection.steps(stop)
            self._outcome.stop(self._unfinished)
            raise

    def _find_blockers(self, plans: Sequence[ClassPlan]) -> set[str]:
        """Return the sources that may be unable to index their queued vectors while they are read-only."""
        if self._connection.is_in_process:
            return set()
        orders = [plan.order for plan in plans if plan.order]
        orders += [plan.interrupted.order for plan in plans if plan.interrupted]
        return {each.source for each in orders if vector_queues.needs_writes(each.source_definition, self._version)}

    def _check_owner(self) -> Flow[None]:
        for replacement in self._unfinished.values():
            yield from replacement.check_owner()

    def _run(self, plans: Sequence[ClassPlan]) -> Flow[list[WantedClass] | None]:
        patience = self._patience
        for plan in plans:
            yield from patience.retry_any_error(partial(self._take_over, plan))
        switched = [plan for plan in plans if plan.is_switched]
        for plan in switched:  # these classes may be unavailable, so finish them first
            yield from patience.retry_any_error(partial(self._unfinished[plan.name].switch, is_source_gone=True))
        yield from self._clean_up(switched)
        if any(self._needs_new_plan(plan) for plan in switched):
            return list(self._wanted.values())
        copied = [plan for plan in plans if plan.order and not plan.is_switched]
        for plan in copied:
            yield from patience.retry_any_error(partial(self._try_conversion, plan))
        if self._options.switch:
            rejected = yield from self._change_indexes(plans)
            if rejected:
                yield from patience.retry_any_error(self._stop)
                return list((self._wanted | {rejected.name: rejected}).values())
        yield from patience.retry_requests(self._create_classes(plans))
        yield from self._replace(copied)
        if self._options.switch:
            yield from self._change_by_calls(plans, copied)
            yield from self._drop_vectors([plan for plan in plans if self._drops_in_place(plan)])
        return None

    def _drop_vectors(self, plans: Sequence[ClassPlan]) -> Flow[None]:
        """Drop named vectors in place, and wait until they are gone. This comes last, because it can't be undone."""
        for plan in plans:
            drop = partial(drop_vectors, plan.stored_as, self._wanted[plan.name])
            yield from self._patience.retry_flow(partial(self._change_in_place, plan, drop), plan.stored_as)
            self._outcome.finished.add(plan.name)
        for plan in plans:
            wait = DropWait(plan.stored_as, self._wanted[plan.name].drops, self._connection.clock)
            yield from self._patience.retry_flow(wait.run, plan.stored_as)

    def _drops_in_place(self, plan: ClassPlan) -> bool:
        stored = self._inventory.classes.get(plan.stored_as, {})
        return plan.order is None and bool(vectors_to_drop(self._wanted[plan.name], stored))

    def _needs_new_plan(self, plan: ClassPlan) -> bool:
        """Return True if a class may still differ from the wanted one after its interrupted switch was finished."""
        if plan.interrupted and kept_class.was_moved_back(plan.interrupted, self._inventory):
            return True
        return plan.order is not None and plan.order.request != self._wanted[plan.name].digest

    def _replace(self, plans: Sequence[ClassPlan]) -> Flow[None]:
        """Copy the classes of these plans, write the backup if one is wanted, and switch unless `switch` is False."""
        patience = self._patience
        for plan in plans:
            if plan.name not in self._unfinished:
                yield from self._prepare(plan, partial(self._begin, plan))
            replacement = self._unfinished[plan.name]
            wanted = self._wanted[plan.name].definition
            yield from self._prepare(plan, partial(replacement.create_copy, wanted))
            yield from patience.retry_any_error(replacement.copy)
        replacements = list(self._unfinished.values())
        if self._options.backup is not None and replacements:
            transfer = ObjectTransfer(self._connection.apis)
            orders = [each.order for each in replacements]
            yield from patience.retry_any_error(
                partial(write_backup, self._connection, self._options.backup, orders, transfer)
            )
        elif self._options.backup is not None:
            LOG.info("No backup is written: no class is copied.")
        for each in replacements:
            if self._options.switch:
                yield from patience.retry_any_error(each.drain_queues)
                yield from patience.retry_any_error(each.look_for_writers)
            else:
                yield from patience.retry_any_error(each.release)
                LOG.info("Copied and checked. %s", each.describe(with_dropped_vectors=False))
                each.log_dropped_vectors()
        if self._options.switch:
            yield from patience.retry_any_error(self._switch)

    def _prepare(self, plan: ClassPlan, step: Callable[[], Flow[None]]) -> Flow[None]:
        """Run a step that creates the checkpoint or the copy of a class, and retry it while a node restarts.

        A status below 500 is not retried, because it means an invalid definition here.
        """
        attempt = partial(self._patience.retry_flow, step, plan.stored_as)  # which recognizes a starting node's 404
        return self._patience.retry_any_error(attempt, may_be_refused=True)

    def _switch(self) -> Flow[None]:
        """Make all source classes read-only and verify their copies, then switch each name to its new class in turn.

        Interrupted switches are finished first. After a server error, the classes that are not switched yet are made
        writable again while the caller waits to retry.
        """
        in_use = [each for each in self._unfinished.values() if each.state.is_in_use]
        try:
            for each in self._unfinished.values():
                if not (each.state.is_in_use or each.state is State.SWITCHED):
                    yield from each.switch()
            for each in in_use:
                yield from each.freeze()
            for each in in_use:  # one by one, because a reference in a tenant needs its target to exist
                yield from each.switch()
        except (*SERVER_ERRORS, ReplicaError, ReplicasUnknownError):
            with suppress(*SERVER_ERRORS):
                yield from self._stop()
            raise

    def _take_over(self, plan: ClassPlan) -> Flow[None]:
        """Take over the interrupted migration of a class, if there is one, and either resume or discard its copy."""
        yield from self._check_free(plan.name, self._inventory)
        if plan.interrupted is None:
            if plan.order is None:
                yield from gate.delete_empty_checkpoint(plan.name, self._inventory)
            return
        keeper = self._keeper(plan, plan.interrupted)
        yield from take_over_and_upgrade(keeper, self._version)
        yield from self._lease.hold(plan.name)
        if plan.is_continued:
            yield from keeper.save(order=plan.order)
        replacement = self._replacement(plan, keeper)
        yield from replacement.expect_late_delete()
        if plan.is_continued:
            self._unfinished[plan.name] = replacement
        else:
            yield from while_owner(replacement.discard(), replacement.check_owner)

    def _try_conversion(self, plan: ClassPlan) -> Flow[None]:
        assert plan.order is not None
        conversion = try_conversion(plan.order)
        return conversion if plan.name in self._unfinished else self._without_lease(plan.name, plan.order, conversion)

    def _without_lease[T](self, name: str, order: CopyOrder, read_source: Flow[T]) -> Flow[T]:
        """Run `read_source`, which reads the old class before this run holds the lease.

        Raises `TakenOverError` if the read fails because another run has migrated the class meanwhile.
        """
        try:
            return (yield from read_source)
        except MigrationError, UnexpectedStatusCodeException:
            yield from self._check_plan(name, order)
            raise

    def _begin(self, plan: ClassPlan) -> Flow[None]:
        """Check that the plan for a class is still valid, and store its first checkpoint."""
        order = plan.order
        assert order is not None
        inventory = yield from self._check_plan(plan.name, order)
        shards: dict[str, str] = {}
        if not has_tenants(order.definition):
            shards = yield from self._without_lease(plan.name, order, schema_calls.read_shards(order.source))
        name = checkpoint_class(plan.name)
        has_class = name in inventory.classes and not (yield from gate.delete_if_half_created(name, inventory))
        if not has_class:
            yield from create_checkpoint_class(plan.name)
            inventory = yield from read_inventory(self._version)
            if _is_outdated(order, inventory):  # another run has come and gone since the check
                yield from gate.delete_empty_checkpoint(plan.name, inventory)
                raise TakenOverError(f"another run has just changed {plan.name}: apply the schema again")
        keeper = self._keeper(plan, Checkpoint(order, shards))
        yield from keeper.create(may_have_competitors=has_class)
        yield from self._lease.hold(plan.name)
        self._unfinished[plan.name] = self._replacement(plan, keeper)

    def _check_plan(self, name: str, order: CopyOrder) -> Flow[Inventory]:
        """Raise `TakenOverError` unless the copy of a class can begin as planned. Return the server's classes."""
        inventory = yield from read_inventory(self._version)
        yield from self._check_free(name, inventory)
        if _is_outdated(order, inventory):
            kind = MigrationError if inventory == self._inventory else TakenOverError
            raise kind(f"the classes have changed since the plan for {name}: apply the schema again")
        return inventory

    def _check_free(self, name: str, inventory: Inventory) -> Flow[None]:
        if (yield from self._lease.is_taken(name, inventory)):
            raise TakenOverError(f"another run has just begun to change {name}: let it finish")

    def _keeper(self, plan: ClassPlan, state: Checkpoint) -> CheckpointKeeper:
        return CheckpointKeeper(plan.name, state, self._lease.owner, self._lease.election_seconds(plan.round_trip))

    def _change_in_place(self, plan: ClassPlan, change: Callable[[], Flow[str | None]]) -> Flow[str | None]:
        """Run the flow `change()`, which changes a class in place.

        Raises `MigrationError` if another program has made a conflicting change. The same change is no conflict.
        """

        def checked_change() -> Flow[str | None]:
            if plan.order is None and plan.name not in self._created:
                stored = yield from schema_calls.read_class(plan.name)
                check_no_conflict(self._wanted[plan.name], self._inventory.classes.get(plan.stored_as), stored)
            return (yield from change())

        return despite_other_runs(plan.name, checked_change)

    def _replacement(self, plan: ClassPlan, keeper: CheckpointKeeper) -> ClassReplacement:
        return ClassReplacement(
            self._connection, self._patience, keeper, self._version, self._options, plan, self._blockers
        )

    def _change_indexes(self, plans: Sequence[ClassPlan]) -> Flow[WantedClass | None]:
        """Change property indexes in place, and return None on success.

        If the server rejects a change, stops and returns that wanted class with `refused_index` set.
        """
        for plan in plans:
            wanted = self._wanted[plan.name]
            is_kept = plan.order is None and plan.stored_as in self._inventory.classes
            change = partial(change_indexes, plan.stored_as, wanted.definition)
            if is_kept:
                rejected_index = yield from self._patience.retry_flow(
                    partial(self._change_in_place, plan, change), plan.stored_as
                )
                if rejected_index:
                    return replace(wanted, refused_index=rejected_index)
        return None

    def _create_classes(self, plans: Sequence[ClassPlan]) -> Flow[None]:
        """Create the classes that don't exist yet.

        With `switch=False`, create a class only if a copy has a cross-reference to it. A copy is the new class that
        receives the objects of a class that is being replaced.
        """
        needed = referred_classes(*(plan.order.definition for plan in plans if plan.order))
        for plan in plans:
            is_new = plan.order is None and plan.stored_as not in self._inventory.classes
            if is_new and (self._options.switch or plan.name in needed):
                is_created = yield from create_without_conflict(self._connection, self._wanted[plan.name].definition)
                if is_created:
                    self._created.add(plan.name)

    def _change_by_calls(self, plans: Sequence[ClassPlan], copied: Sequence[ClassPlan]) -> Flow[None]:
        """Add the remaining properties and settings in place, then clean up after the copied classes.

        The cleanup comes last because it restores read-only shards, which would make the server reject these changes.
        """
        # For a moment after the switch, a node other than the leader still resolves the alias to the old class. And
        # while a resumed run waited for a kept class, the user may have moved the alias back.
        successors = {plan.name: plan.order.successor for plan in plans if plan.order}
        try:
            for plan in plans:
                name = successors.get(plan.name, plan.name)
                wanted = self._wanted[plan.name].definition
                if plan.name in self._created and empty_rq.starts_rq_late(wanted):
                    wanted = empty_rq.without_rq(wanted, empty_rq.rq_vectors(wanted))
                accepted = self._options.accept | self._connection.accepted
                drops = self._wanted[plan.name].drops
                change = partial(change_by_calls, wanted | {"class": name}, self._version, accepted, drops)
                yield from self._patience.retry_flow(partial(self._change_in_place, plan, change))
                yield from self._patience.retry_flow(partial(check_settings, wanted, name, self._version))
                if not self._drops_in_place(plan):
                    self._outcome.finished.add(plan.name)
        except WeaviateBaseError:
            yield from self._clean_up(copied)
            raise
        yield from self._clean_up(copied)

    def _clean_up(self, plans: Sequence[ClassPlan]) -> Flow[None]:
        """Clean up after each copied class. A `MigrationError` for one class is raised after all classes were tried.

        Objects that a refill has left half stored are reported only now, so that the class gets all other objects.
        """
        problems: list[str] = []
        failed: dict[tuple[str | None, str], str] = {}
        self._outcome.switched |= {plan.name for plan in plans}
        waits: dict[str, KeptClassWait] = {}
        for plan in plans:
            waits[plan.name] = yield from self._patience.retry_any_error(self._unfinished[plan.name].begin_wait)
        while waits:
            name = yield from kept_class.wait_for_any(waits)
            try:
                yield from self._patience.retry_any_error(self._unfinished[name].clean_up)
            except TakenOverError:
                raise
            except MigrationError as error:
                problems.append(error.args[0].rstrip("."))
            if half_stored := self._unfinished[name].half_stored:
                problems.append(f"{name} has the new schema, but searches can miss these objects until you repair them")
                failed |= half_stored
            del self._unfinished[name]
            del waits[name]
        if problems:
            raise MigrationError(". ".join(problems), failed)

    def _stop(self) -> Flow[None]:
        """Restore the shard and tenant statuses of each class whose migration is unfinished and not yet switched.

        An error is raised only after all classes were tried.
        """
        errors: list[Exception] = []
        for replacement in self._unfinished.values():
            try:
                yield from replacement.stop()
            except TakenOverError as error:
                errors.insert(0, error)
            except SERVER_ERRORS as error:
                errors.append(error)
        if errors:
            raise errors[0]


def _is_outdated(order: CopyOrder, inventory: Inventory) -> bool:
    """Return True if the server's classes have changed since a copy was planned, so that it can't begin."""
    source = inventory.classes.get(order.source)
    if source is None or order.copy in inventory.classes or inventory.resolve(order.name) != order.source:
        return True
    return bool(changed_since_plan(order, source))
