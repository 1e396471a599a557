"""Carry out the plan of a migration: make the changes in place, then copy, verify and switch the other classes."""

from __future__ import annotations

import os
from contextlib import suppress
from dataclasses import replace
from functools import partial
from itertools import count
from pathlib import Path
from typing import TYPE_CHECKING

import orjson

from weaviate._compat.old_checkpoints import take_over_and_upgrade
from weaviate._core.definitions import ABOUT, UNNAMED, has_tenants, referred_classes, section
from weaviate._core.marks import under_alias
from weaviate._core.objects import as_row, vectors_of
from weaviate._server import schema_calls
from weaviate._server.catalog import read_inventory
from weaviate._server.patience import Patience
from weaviate.connect.flow import blocking
from weaviate.data.blank_texts import forget_class, remember_created
from weaviate.exceptions import MigrationError, WeaviateBaseError
from weaviate.migration import gate
from weaviate.migration.changes_in_place import (
    change_by_calls,
    change_indexes,
    check_settings,
    create_without_references,
)
from weaviate.migration.checkpoints import (
    SERVER_ERRORS,
    Checkpoint,
    CheckpointKeeper,
    TakenOverError,
    checkpoint_class,
    has_checkpoint_class,
)
from weaviate.migration.class_mirror import try_conversion
from weaviate.migration.class_replacement import ClassReplacement
from weaviate.migration.migration_plan import LOG, PLAN_LOG, check_unasked
from weaviate.migration.object_access import ObjectAccess
from weaviate.migration.object_transfer import ObjectTransfer
from weaviate.migration.planning import read_plan, under_aliases
from weaviate.migration.run_outcome import RunOutcome
from weaviate.migration.shard_states import ReplicaError
from weaviate.types import printable
from weaviate.warnings import Warnings

if TYPE_CHECKING:
    from collections.abc import Sequence

    from weaviate._server.catalog import Inventory
    from weaviate.connect.connection import BaseConnection
    from weaviate.connect.flow import Flow, Steps
    from weaviate.migration.checkpoints import CopyOrder
    from weaviate.migration.migration_plan import ApplyOptions, ClassPlan, MigrationPlan
    from weaviate.migration.wanted_schema import WantedClass
    from weaviate.types import JsonObject


def apply_schema(
    connection: BaseConnection, classes: Sequence[WantedClass], options: ApplyOptions
) -> Steps[MigrationPlan]:
    """Plan a migration, ask for confirmation if `options.confirm` is set, carry out the plan, and return it.

    An error after the run has begun to write is extended with the changes that took effect.
    """
    outcome = RunOutcome()
    try:
        return (yield from _plan_and_apply(connection, classes, options, outcome))
    except GeneratorExit:
        raise
    except BaseException as error:
        if not outcome.has_begun:
            raise
        asks = isinstance(error, Exception)  # after Ctrl-C or a cancellation, don't wait for the server
        notes = (yield from connection.steps(outcome.read_notes())) if asks else outcome.confirmed_notes()
        if isinstance(error, MigrationError):
            raise MigrationError(" ".join([f"{error.args[0].rstrip('.')}.", *notes]), error.failed) from None
        for note in notes:
            error.add_note(note)
        raise


def _plan_and_apply(
    connection: BaseConnection, classes: Sequence[WantedClass], options: ApplyOptions, outcome: RunOutcome
) -> Steps[MigrationPlan]:
    """Make one plan and carry it out. If the classes have to be planned again, this function calls itself."""
    patience = Patience(connection, "the schema change")
    inventory = yield from connection.steps(patience.retry_flow(read_inventory))
    classes = under_aliases(classes, inventory)
    try:
        plan = yield from connection.steps(patience.retry_any_error(partial(read_plan, connection, classes, options)))
    except SERVER_ERRORS as error:
        unfinished = ", ".join(each.name for each in classes if has_checkpoint_class(each.name, inventory))
        if unfinished and not outcome.has_begun:
            error.add_note(
                f"Nothing was changed. After the interrupted run, {unfinished} may be read-only, missing or incomplete "
                "until the schema is applied again."
            )
        raise
    if plan.obstacles:
        start = "the rest can't be applied" if outcome.has_begun else "nothing was changed"
        raise MigrationError(f"{start}. {'. '.join(plan.obstacles)}")
    if options.confirm is None:
        check_unasked(plan)
    elif plan and not options.confirm(plan):
        raise MigrationError("the plan was not confirmed, so it was not applied")
    _announce(plan, options)
    if not plan:
        return plan
    inventory = yield from connection.steps(patience.retry_flow(read_inventory))
    plans = [each for each in plan.classes if each]
    outcome.begin(plans, classes, inventory)
    again = yield from _Execution(connection, patience, classes, options, inventory, outcome).run(plans)
    _remember_changes(connection, plans, classes, inventory)
    if again is None:
        return plan
    next_plan = yield from _plan_and_apply(connection, again, options, outcome)
    return next_plan or plan


def _remember_changes(
    connection: BaseConnection, plans: Sequence[ClassPlan], classes: Sequence[WantedClass], before: Inventory
) -> None:
    """Update the classes that warnings know. The wanted definition is complete only for a class that is new."""
    for plan in plans:
        forget_class(connection, plan.name)
    created = [each.definition for each in classes if before.resolve(each.name) not in before.classes]
    remember_created(connection, created)


def _announce(plan: MigrationPlan, options: ApplyOptions) -> None:
    """Log the effects of a plan, and warn if stored objects expire at once, may do so, or lack a required value."""
    for each in plan.classes:
        for text in each.effects:
            PLAN_LOG.warning("%s: %s", each.name, printable(text))
        if each.expiring_objects != 0 and options.switch:  # without the switch, the class keeps its settings
            Warnings.objects_expire(each.name, each.expiry)
        for text in each.missing_values:
            Warnings.required_missing(text)


class _Execution:
    """Carries out a migration plan once, and holds the state of that run."""

    def __init__(
        self,
        connection: BaseConnection,
        patience: Patience,
        classes: Sequence[WantedClass],
        options: ApplyOptions,
        inventory: Inventory,
        outcome: RunOutcome,
    ) -> None:
        self._outcome = outcome
        self._connection = connection
        self._patience = patience
        self._wanted = {each.name: each for each in classes}
        self._options = options
        self._inventory = inventory
        self._version = inventory.version
        self._unfinished: dict[str, ClassReplacement] = {}

    def run(self, plans: Sequence[ClassPlan]) -> Steps[list[WantedClass] | None]:
        """Carry out the plans. Return None when done, or the wanted classes if they have to be planned again.

        After an error, the sources are made writable again where possible, and the state of each unfinished class is
        recorded.
        """
        try:
            return (yield from self._connection.steps(self._run(plans)))
        except GeneratorExit:
            raise
        except BaseException as error:
            with suppress(*SERVER_ERRORS):  # the original error is more useful than an error of the cleanup
                waits = isinstance(error, Exception)  # after Ctrl-C or a cancellation, don't wait for the server
                stop = self._patience.retry_any_error(self._stop) if waits else self._stop()
                yield from self._connection.steps(stop)
            self._outcome.stop(self._unfinished)
            raise

    def _run(self, plans: Sequence[ClassPlan]) -> Flow[list[WantedClass] | None]:
        patience = self._patience
        for plan in plans:
            yield from patience.retry_any_error(partial(self._take_over, plan))
        switched = [plan for plan in plans if plan.is_switched]
        for plan in switched:  # these classes may be unavailable, so finish them first
            yield from patience.retry_any_error(self._unfinished[plan.name].finish_switch)
        yield from self._clean_up(switched)
        if any(plan.order and plan.order.request != self._wanted[plan.name].digest for plan in switched):
            return list(self._wanted.values())
        copied = [plan for plan in plans if plan.order and not plan.is_switched]
        for order in filter(None, (plan.order for plan in copied)):
            yield from patience.retry_any_error(partial(try_conversion, order))
        if self._options.switch:
            rejected = yield from self._change_indexes(plans)
            if rejected:
                yield from patience.retry_any_error(self._stop)
                return list((self._wanted | {rejected.name: rejected}).values())
        yield from patience.retry_requests(self._create_classes(plans))
        yield from self._replace(copied)
        if self._options.switch:
            yield from self._change_by_calls(plans, copied)
        return None

    def _replace(self, plans: Sequence[ClassPlan]) -> Flow[None]:
        """Copy the classes of these plans, write the backup if one is wanted, and switch unless `switch` is False."""
        patience = self._patience
        for plan in plans:
            if plan.name not in self._unfinished:
                yield from patience.retry_flow(partial(self._begin, plan), plan.stored_as)
            replacement = self._unfinished[plan.name]
            wanted = self._wanted[plan.name].definition
            # In `_begin` and `create_copy`, status 422 means an invalid definition. Retry only transient errors.
            yield from patience.retry_flow(partial(replacement.create_copy, wanted), plan.stored_as)
            yield from patience.retry_any_error(replacement.copy)
        replacements = list(self._unfinished.values())
        if self._options.backup is not None and replacements:
            transfer = ObjectTransfer(self._connection.apis)
            yield from patience.retry_any_error(
                partial(write_backup, self._options.backup, [each.order for each in replacements], transfer)
            )
        elif self._options.backup is not None:
            LOG.info("No backup is written: no class is copied.")
        for each in replacements:
            yield from patience.retry_any_error(each.look_for_writers if self._options.switch else each.release)
            if not self._options.switch:
                LOG.info("Copied and checked. %s", each.describe())
        if self._options.switch:
            yield from patience.retry_any_error(self._switch)

    def _switch(self) -> Flow[None]:
        """Make all source classes read-only and verify their copies, then switch each name to its new class in turn.

        Interrupted switches are finished first. After a server error, the classes that are not switched yet are made
        writable again while the caller waits to retry.
        """
        in_use = [each for each in self._unfinished.values() if each.is_in_use]
        try:
            for each in self._unfinished.values():
                if not (each.is_in_use or each.is_switched):
                    yield from each.switch()
            for each in in_use:
                yield from each.freeze()
            for each in in_use:  # one by one, because a reference in a tenant needs its target to exist
                yield from each.switch()
        except (*SERVER_ERRORS, ReplicaError):
            with suppress(*SERVER_ERRORS):
                yield from self._stop()
            raise

    def _take_over(self, plan: ClassPlan) -> Flow[None]:
        """Take over the interrupted migration of a class, if there is one, and either resume or discard its copy."""
        if plan.interrupted is None:
            if plan.order is None:
                yield from gate.delete_empty_checkpoint(plan.name, self._inventory)
            return
        keeper = CheckpointKeeper(plan.name, plan.interrupted)
        yield from take_over_and_upgrade(keeper, self._version)
        if plan.is_continued:
            yield from keeper.save(order=plan.order)
            self._unfinished[plan.name] = self._replacement(plan, keeper)
        else:
            yield from self._replacement(plan, keeper).discard()

    def _begin(self, plan: ClassPlan) -> Flow[None]:
        """Check that the plan for a class is still valid, and store its first checkpoint."""
        order = plan.order
        inventory = yield from read_inventory(self._version)
        assert order is not None
        if order.copy in inventory.classes or inventory.resolve(order.name) != order.source:
            raise MigrationError(f"the classes have changed since the plan for {plan.name}: apply the schema again")
        shards = {} if has_tenants(order.definition) else (yield from schema_calls.read_shards(order.source))
        keeper = CheckpointKeeper(plan.name, Checkpoint(order, shards))
        name = checkpoint_class(plan.name)
        has_class = name in inventory.classes and not (yield from gate.delete_if_half_created(name, inventory))
        yield from keeper.create(has_class=has_class)
        self._unfinished[plan.name] = self._replacement(plan, keeper)

    def _replacement(self, plan: ClassPlan, keeper: CheckpointKeeper) -> ClassReplacement:
        return ClassReplacement(self._connection, self._patience, keeper, self._version, self._options, plan)

    def _change_indexes(self, plans: Sequence[ClassPlan]) -> Flow[WantedClass | None]:
        """Change property indexes in place, and return None on success.

        If the server rejects a change, stops and returns that wanted class with `refused_index` set.
        """
        for plan in plans:
            wanted = self._wanted[plan.name]
            is_kept = plan.order is None and plan.stored_as in self._inventory.classes
            change = partial(change_indexes, plan.stored_as, wanted.definition)
            if is_kept:
                rejected_index = yield from self._patience.retry_flow(change, plan.stored_as)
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
                yield from create_without_references(self._wanted[plan.name].definition)

    def _change_by_calls(self, plans: Sequence[ClassPlan], copied: Sequence[ClassPlan]) -> Flow[None]:
        """Add the remaining properties and settings in place, then clean up after the copied classes.

        The cleanup comes last because it restores read-only shards, which would make the server reject these changes.
        """
        try:
            for plan in plans:
                wanted = self._wanted[plan.name].definition
                yield from self._patience.retry_flow(partial(change_by_calls, wanted, self._version))
                yield from self._patience.retry_flow(partial(check_settings, wanted, plan.name, self._version))
                self._outcome.finished.add(plan.name)
        except WeaviateBaseError:
            yield from self._clean_up(copied)
            raise
        yield from self._clean_up(copied)

    def _clean_up(self, plans: Sequence[ClassPlan]) -> Flow[None]:
        """Clean up after each copied class. A `MigrationError` for one class is raised after all classes were tried."""
        kept: list[str] = []
        self._outcome.switched |= {plan.name for plan in plans}
        for plan in plans:
            try:
                yield from self._patience.retry_any_error(self._unfinished[plan.name].clean_up)
            except MigrationError as error:
                kept.append(error.args[0].rstrip("."))
            del self._unfinished[plan.name]
        if kept:
            raise MigrationError(". ".join(kept))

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


# Save the classes that a migration replaces, as files for `weaviate schema apply` and `weaviate import`.


def write_backup(path: Path, orders: Sequence[CopyOrder], transfer: ObjectTransfer) -> Flow[None]:
    """Write the objects of the source classes to a JSON Lines file, and their definitions to a .schema.json file.

    Only active tenants are saved. An existing file is never replaced: the new file gets a number, as in `old.2.jsonl`.
    """
    target = yield from blocking(_unused_path, path)
    part = Path(f"{target}.part")
    schema = target.with_suffix(".schema.json")
    definitions: list[JsonObject] = []
    try:
        yield from blocking(part.write_bytes, b"")
        for order in orders:
            source = yield from schema_calls.read_class(order.source)
            definitions.append(under_alias(source) | {"class": order.name})
            for tenant in (yield from schema_calls.active_tenants(source)):
                yield from _write_objects(ObjectAccess(source, tenant, transfer=transfer), order.name, part)
        yield from blocking(schema.write_bytes, orjson.dumps({"classes": definitions}) + b"\n")
        yield from blocking(part.replace, target)
    except BaseException:
        part.unlink(missing_ok=True)
        raise
    LOG.info("Saved %s in %s and %s.", ", ".join(order.name for order in orders), target, schema)
    LOG.info("To restore: weaviate schema apply %s --url URL, then weaviate import %s --url URL", schema, target)


def _unused_path(path: Path) -> Path:
    numbered = (path.with_suffix(f".{number}.jsonl") for number in count(2))
    target = path
    while target.exists() or target.with_suffix(".schema.json").exists():
        target = next(numbered)
    return target


def _write_objects(access: ObjectAccess, name: str, part: Path) -> Flow[None]:
    while page := (yield from access.next_page(vectors=True)):
        yield from blocking(_append, part, [_row(item, name, access.tenant) for item in page.values()])


def _append(part: Path, rows: list[JsonObject]) -> None:
    with part.open("r+b") as file:  # if the file was deleted, "ab" would silently start an incomplete one
        file.seek(0, os.SEEK_END)
        file.writelines(orjson.dumps(row) + b"\n" for row in rows)


def _row(item: JsonObject, name: str, tenant: str | None) -> JsonObject:
    if UNNAMED in vectors_of(item) and "vector" in section(item, "properties"):
        raise MigrationError(f"a backup can't save {name}, which has a property called vector: use `weaviate copy`")
    times = {key: item.get(key) for key in ("creationTimeUnix", "lastUpdateTimeUnix")}
    return as_row(item) | {ABOUT: {"class": name, "tenant": tenant, **times}}
