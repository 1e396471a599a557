"""Plan a migration: read what the server has, and decide for each class how it is changed."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from difflib import get_close_matches
from itertools import count
from typing import Any

from weaviate._core.definitions import (
    UNNAMED,
    has_index,
    has_tenants,
    multi_vector_names,
    names_of_hashes,
    properties_by_name,
    reference_targets,
    referred_classes,
    section,
    vectors_by_name,
    without_dropped_vectors,
    without_properties,
    without_stray_text_settings,
)
from weaviate._core.marks import checkpoint_class, is_later_version, marked_alias, split_version, under_alias
from weaviate._core.objects import vectors_of
from weaviate._query.query_api import QueryApi
from weaviate._server import empty_rq, schema_calls
from weaviate._server.catalog import FIRST_WITH_ALIASES, Inventory, find_class, read_inventory, resolve_all
from weaviate._server.definition_checks import DefinitionChecks
from weaviate._server.listed_vectors import ListedVectors
from weaviate._server.patience import may_pass
from weaviate.classes.missing_values import MissingValues
from weaviate.connect.connection import BaseConnection
from weaviate.connect.flow import Flow
from weaviate.exceptions import MigrationError, WeaviateGraphQLError
from weaviate.gql.get import GetQuery
from weaviate.migration.checkpoints import (
    Checkpoint,
    CopyOrder,
    has_checkpoint_class,
    is_source_in_use,
    read_checkpoint,
)
from weaviate.migration.checks.role_checks import read_own_permissions, read_permissions
from weaviate.migration.definitions.class_comparison import ClassDifference, compare_class, vector_obstacles
from weaviate.migration.definitions.wanted_schema import WantedClass, has_path, vector_path, vector_paths
from weaviate.migration.migration_plan import ApplyOptions, ClassPlan, MigrationPlan, SchemaChange, accept_argument
from weaviate.migration.objects.object_access import ObjectAccess
from weaviate.migration.objects.object_transfer import ObjectTransfer
from weaviate.migration.plan.consent import with_consent
from weaviate.migration.plan.copy_effects import Nodes, discarded_vectors, with_effects
from weaviate.migration.plan.expiry_effects import with_expiry
from weaviate.migration.steps.changes_in_place import can_change_in_place, why_broken
from weaviate.migration.steps.class_mirror import try_conversion
from weaviate.migration.steps.kept_class import was_moved_back
from weaviate.migration.steps.old_checkpoints import is_unmarked_copy
from weaviate.migration.steps.vector_drops import describe_drop, vectors_to_drop, why_drop_needs_copy
from weaviate.types import JsonObject

_SAMPLED_OBJECTS = 100
"""A preview reads smaller classes to their end."""

_MOST_COUNTED = 100_000
"""The most objects among which a plan counts missing values."""

_FIRST_WITH_FULL_ALIASES = (1, 32, 6)
"""Earlier servers with aliases don't follow one to read the definition or the tenants of its class."""


def read_plan(
    connection: BaseConnection, classes: Sequence[WantedClass], options: ApplyOptions, *, is_preview: bool = False
) -> Flow[MigrationPlan]:
    """Compare the wanted classes with the server's schema, and return the migration plan. Changes nothing.

    A preview is never carried out, so it may trust a vector index in place of reading a whole class.
    """
    inventory = yield from read_inventory()
    classes = under_aliases(classes, inventory)
    if inventory.version >= FIRST_WITH_ALIASES:  # the list omits aliases that the caller's roles may not read
        found = yield from resolve_all({each.name for each in classes} - {*inventory.classes, *inventory.aliases})
        hidden = {name: stored for name, stored in found.items() if name != stored}
        inventory = replace(inventory, aliases={**inventory.aliases, **hidden})
    reasons = yield from _check_definitions(connection.accepting(options.accept), classes, inventory)
    planner = _Planner(connection, classes, options, inventory, is_preview=is_preview)
    plans: list[ClassPlan] = []
    for wanted in classes:
        if reason := reasons.get(wanted.name):
            plan = ClassPlan(wanted.name, inventory.resolve(wanted.name), (), obstacles=(reason,))
        else:
            plan = yield from planner.plan(wanted)
            plan = yield from with_consent(connection, plan, wanted, inventory, options)
        if plan.changes or plan.obstacles or plan.effects:
            plans.append(plan)
    copied = [plan for plan in plans if plan.order]
    if len(copied) > 1:
        seconds = sum(plan.read_only_seconds + plan.unavailable_seconds for plan in copied)
        text = f"All copied classes are read-only together, and are switched in turn: up to about {seconds:,} seconds."
        for position, plan in enumerate(plans):
            if plan.order:
                plans[position] = replace(plan, effects=(*plan.effects, text))
    return MigrationPlan(tuple(plans), _advice(plans, options.accept))


def _advice(plans: Sequence[ClassPlan], accept: frozenset[str]) -> str:
    """Return the sentence that says which `accept` argument these plans need, or "" if they need no more words.

    The suggested argument includes the words that the user has already given.
    """
    missing = {word for plan in plans for word in plan.unaccepted}
    return f"If you mean that, pass {accept_argument(accept | missing)}" if missing else ""


def _check_definitions(
    connection: BaseConnection, classes: Sequence[WantedClass], inventory: Inventory
) -> Flow[dict[str, str]]:
    """Raise `ValueError` for a wanted setting that would do harm. Return the broken classes, each with its reason."""
    checks = DefinitionChecks(connection, warns=connection.validation != "off")
    yield from checks.check_expiry_exists(wanted.definition for wanted in classes)
    reasons: dict[str, str] = {}
    for wanted in classes:
        stored = inventory.find(wanted.name)
        checks.check_ttl(wanted.name, wanted.definition, stored)  # the time to live may be on already
        planned = compare_class(wanted, stored, inventory.version).definition if stored else wanted.definition
        checks.check_usable(wanted.name, planned, stored)
        checks.check_skips(wanted.name, planned | {"properties": wanted.definition.get("properties")}, stored)
        if stored and (reason := (yield from why_broken(connection, stored, planned, inventory.version))):
            reasons[wanted.name] = reason
    return reasons


def with_unfit_values(plan: MigrationPlan) -> Flow[MigrationPlan]:
    """Return the plan with an obstacle for each class that has values which can't be converted.

    `schema.diff` uses this function, and shows a few examples. `schema.apply` raises an error with the full list.
    """
    plans: list[ClassPlan] = []
    for each in plan.classes:
        obstacles = each.obstacles
        needs_only_consent = len(obstacles) == len(each.unaccepted)
        if each.order and not each.is_switched and needs_only_consent and _converts_values(each.order):
            try:
                yield from try_conversion(each.order)
            except MigrationError as error:
                if not error.failed:
                    raise
                obstacles += (f"values have to be corrected first, such as {'; '.join(error.failed_lines()[:3])}",)
        plans.append(replace(each, obstacles=obstacles))
    return replace(plan, classes=tuple(plans))


def _converts_values(order: CopyOrder) -> bool:
    old = properties_by_name(order.source_definition)
    new = properties_by_name(order.definition)
    keys = "dataType", "nestedProperties"
    return bool(order.renames) or any(
        old[name].get(key) != new[name].get(key) for name in old.keys() & new.keys() for key in keys
    )


def under_aliases(classes: Sequence[WantedClass], inventory: Inventory) -> list[WantedClass]:
    """Rename each wanted class that an earlier migration created, such as `Article_v2`, to its alias `Article`.

    `schema.get` returns the stored names. With the alias as its name, the next migration moves the existing alias and
    does not create a second alias. A class keeps its name if a cross-reference leads to it, or if the user has moved or
    deleted its alias.
    """
    referenced = referred_classes(*(each.definition for each in classes))
    result: list[WantedClass] = []
    for wanted in classes:
        alias = marked_alias(inventory.classes.get(wanted.name, {}))
        is_detached = alias and inventory.resolve(alias) != wanted.name and not has_checkpoint_class(alias, inventory)
        keeps_name = is_detached or wanted.name in referenced
        result.append(wanted if keeps_name else replace(wanted, definition=under_alias(wanted.definition)))
    return result


class _Planner:
    """Plans the changes for each class of one wanted schema."""

    def __init__(
        self,
        connection: BaseConnection,
        classes: Sequence[WantedClass],
        options: ApplyOptions,
        inventory: Inventory,
        *,
        is_preview: bool,
    ) -> None:
        self._connection = connection
        self._is_preview = is_preview
        self._classes = classes
        self._options = options
        self._inventory = inventory
        self._referenced = referred_classes(*inventory.classes.values(), *(each.definition for each in classes))
        self._taken = {
            name.lower() for name in (*inventory.classes, *inventory.aliases, *(each.name for each in classes))
        }

    def plan(self, wanted: WantedClass) -> Flow[ClassPlan]:
        """Return the plan for one class, taking into account an interrupted run. A copy gets estimates and warnings."""
        inventory = self._inventory
        checkpoint = yield from read_checkpoint(wanted.name, inventory)
        if checkpoint is not None and not (yield from is_source_in_use(checkpoint, inventory)):
            plan = _plan_interrupted_switch(wanted, checkpoint, inventory)
        else:
            plan = yield from self._plan_class(wanted, checkpoint)
            plan = yield from _after_interruption(plan, checkpoint, inventory)
            plan = yield from with_expiry(self._connection, plan, wanted, inventory)
            plan = yield from self._with_missing_values(plan, wanted)
        order = plan.order
        if not order:
            return plan
        name_in_use = order.copy if plan.is_switched else order.source
        stored = inventory.classes.get(name_in_use)
        if not stored or (checkpoint is not None and checkpoint.phase == "clean up"):
            return plan
        if plan.is_switched and order.refills and has_tenants(stored):  # another key may have begun the migration
            permissions = yield from read_own_permissions(inventory.version)
            if permissions.may_miss_tenants(order.copy):
                text = f"{_hidden_tenants(order.copy)}. {order.name} is missing or incomplete until you apply again"
                return replace(plan, obstacles=(text,))
        tenants = yield from schema_calls.read_tenants(stored)
        objects = yield from _count(self._connection, stored)
        round_trip = yield from _measure_round_trip(self._connection, stored["class"])
        plan = replace(plan, objects=objects, round_trip=round_trip)
        if order and not plan.is_switched:
            replaced = [name for name in discarded_vectors(order, stored) if vector_path(name) not in order.drops]
            if replaced and (yield from self._may_have_vectors(stored, tenants, replaced)):
                plan = replace(plan, discarded_vectors=tuple(replaced))
        nodes: Nodes = "in process" if self._connection.is_in_process else "one"
        if (yield from schema_calls.may_have_several_nodes()):
            nodes = "several"
        is_local_mode = self._connection.is_in_process or self._connection.apis.is_local_mode
        release = None if is_local_mode else inventory.version
        return with_effects(plan, stored, tenants, self._options, nodes=nodes, release=release)

    def _may_have_vectors(self, definition: JsonObject, tenants: Mapping[str, str], names: Sequence[str]) -> Flow[bool]:
        """Return True if some object of a class may have one of the vectors `names`. An inactive tenant may have one.

        The objects are read until one has such a vector, because an index may lack objects. To save time, a preview
        reads only the first page, and then asks the indexes.
        """
        if set(tenants.values()) - {"HOT"}:
            return True
        connection = self._connection
        asks_indexes = self._is_preview and all(has_index(vectors_by_name(definition)[name]) for name in names)
        transfer = ObjectTransfer.as_json(ListedVectors.of(connection, raises=may_pass))
        for tenant in (yield from schema_calls.active_tenants(definition)):
            access = ObjectAccess(definition, tenant, transfer=transfer)
            while page := (yield from access.next_page(vectors=True)):
                if any(vectors_of(item).keys() & names for item in page.values()):
                    return True
                if asks_indexes and len(page) >= _SAMPLED_OBJECTS:
                    if (yield from _is_in_an_index(connection, definition, tenant, names)):
                        return True
                    break
        return False

    def _with_missing_values(self, plan: ClassPlan, wanted: WantedClass) -> Flow[ClassPlan]:
        """Return the plan with an effect for each required property that stored objects lack."""
        stored = self._inventory.classes.get(plan.stored_as)
        if stored is None or plan.obstacles:
            return plan
        search = MissingValues(stored, wanted.required, wanted.renames, _MOST_COUNTED)
        texts = tuple(f"{text}." for text in (yield from search.describe(self._connection, plan.name)))
        return replace(plan, effects=(*plan.effects, *texts), missing_values=texts)

    def _plan_class(self, wanted: WantedClass, checkpoint: Checkpoint | None) -> Flow[ClassPlan]:
        inventory = self._inventory
        name = wanted.name
        source = inventory.resolve(wanted.name)
        obstacles = tuple(_wrong_names(wanted, self._classes, inventory))
        if source not in inventory.classes:
            obstacles += tuple(vector_obstacles(vectors_by_name(wanted.definition), inventory.version))
            return ClassPlan(name, source, (SchemaChange("create the class", "call"),), obstacles=obstacles)
        stored = inventory.classes[source]
        begun = checkpoint.order if checkpoint and checkpoint.order.request == wanted.digest else None
        if begun:
            wanted = replace(wanted, begun_vectors=begun.kept_vectors)
        difference = compare_class(wanted, stored, inventory.version)
        effects = (*difference.hints, *_unknown_drops(wanted, stored, is_applied=not difference.changes))
        plan = ClassPlan(name, source, difference.changes, effects=effects, obstacles=obstacles + difference.obstacles)
        if name != source and {name, source} <= self._referenced:
            return replace(plan, obstacles=(f"references can't lead to the alias {name}: let them lead to {source}",))
        if text := self._reason_to_end_alias(wanted, stored):
            plan = replace(plan, changes=(*plan.changes, SchemaChange(text, "copy")))
        elif not difference.taking("copy"):
            return plan
        elif wanted.refused_index:
            text = f"The server has refused to change {wanted.refused_index} in place."
            plan = replace(plan, effects=(*plan.effects, text), refused_index=wanted.refused_index)
        elif begun is None:
            in_place = compare_class(wanted, stored, inventory.version, in_place=True)
            if not in_place.taking("copy"):
                is_possible, notes = yield from self._can_change_in_place(wanted, stored, in_place.definition)
                plan = replace(plan, effects=(*plan.effects, *notes))
                if is_possible:
                    return replace(plan, changes=in_place.changes)
        return (yield from self._with_order(plan, wanted, difference, begun))

    def _can_change_in_place(
        self, wanted: WantedClass, stored: JsonObject, planned: JsonObject
    ) -> Flow[tuple[bool, tuple[str, ...]]]:
        """Return whether the indexes and vectors of a class can change without a copy, and the notes for the plan."""
        version = self._inventory.version
        dropped = vectors_to_drop(wanted, stored)
        if dropped and (reason := (yield from why_drop_needs_copy(stored, planned, version, self._options))):
            return False, (reason,)
        is_possible, notes = yield from can_change_in_place(stored, wanted.definition, version)
        if is_possible and dropped:
            notes += (describe_drop(dropped, stored),)
        return is_possible, notes

    def _reason_to_end_alias(self, wanted: WantedClass, stored: JsonObject) -> str | None:
        """Return the description of a change that turns an alias back into a class, or None if that is not needed."""
        name = wanted.name
        source = stored["class"]
        if name == source or source in self._referenced:
            return None
        if name in self._referenced:
            return "turn the alias into a class, so that references can lead to it"
        is_ours = marked_alias(stored) == name or is_later_version(source, name)  # version 0.3.0 left no mark
        return "turn the alias into a class" if is_ours and not wanted.may_be_alias else None

    def _with_order(
        self, plan: ClassPlan, wanted: WantedClass, difference: ClassDifference, begun: CopyOrder | None
    ) -> Flow[ClassPlan]:
        """Add the `CopyOrder` to a plan, choosing between an alias and a refill, and check the caller's permissions.

        `begun` is the order of an interrupted run of the same request, if any.
        """
        order = self._order(wanted, difference, begun)
        permissions = yield from read_permissions(self._inventory.version)
        effects = list(plan.effects)
        obstacles = [*plan.obstacles, *_copy_obstacles(wanted, order, self._classes, self._inventory)]
        copy = begun.copy if begun else order.copy
        reason = permissions.reason_to_keep(order.source, copy, has_alias=order.name != order.source)
        if not order.refills and reason:
            order = replace(order, name=order.source, refills=True)
            effects.append(f"The class keeps the name {order.source}, because {reason}.")
        if not order.refills and permissions.may_miss_roles:
            effects.append(f"You may not read all roles. A role that names {order.source} needs {copy} too.")
        if order.refills and (role := permissions.locked_out(order.source, order.name)):
            obstacles.append(f"the role {role} would lose its access: give it its permissions for {order.name} too")
        if missing := permissions.missing(wanted.name, replace(order, copy=copy)):
            obstacles.append(f"your roles lack permissions that the switch needs: add {', '.join(missing)}")
        elif has_tenants(order.definition) and permissions.may_miss_tenants(order.source):
            obstacles.append(_hidden_tenants(order.source))
        if self._options.keep_old and order.name == order.source:
            obstacles.append(f"--keep-old can't keep {order.source}, whose name is needed: use --backup instead")
        return replace(plan, order=order, effects=tuple(effects), obstacles=tuple(obstacles))

    def _order(self, wanted: WantedClass, difference: ClassDifference, begun: CopyOrder | None) -> CopyOrder:
        inventory = self._inventory
        source = inventory.resolve(wanted.name)
        name = source if source in self._referenced else wanted.name
        copy = self._next_name(source)
        # New cross-references are added at the end of the migration, when their target classes exist.
        existing = {wanted.renames.get(each, each) for each in properties_by_name(inventory.classes[source])}
        added = reference_targets(difference.definition).keys() - existing
        definition = without_stray_text_settings(without_properties(difference.definition, added))
        return CopyOrder(
            request=wanted.digest,
            name=name,
            source=source,
            copy=copy,
            refills=name in self._referenced or not wanted.may_be_alias or not self._server_suits_alias(name, begun),
            definition=without_dropped_vectors(definition) | {"class": copy},
            kept_vectors=difference.kept_vectors,
            renames=dict(wanted.renames),
            drops=sorted(wanted.drops),
            source_definition=inventory.classes[source],
        )

    def _server_suits_alias(self, name: str, begun: CopyOrder | None) -> bool:
        """Return True if the server's version allows that `name` is an alias after the migration.

        An alias that exists, or for which a copy has begun, stays on any server that has aliases.
        """
        is_decided = name in self._inventory.aliases or (begun is not None and not begun.refills)
        return self._inventory.version >= (FIRST_WITH_ALIASES if is_decided else _FIRST_WITH_FULL_ALIASES)

    def _next_name(self, source: str) -> str:
        """Reserve and return an unused name for a copy: "Article_v2" for "Article", "Article_v3" for "Article_v2"."""
        stem, number = split_version(source)
        names = (f"{stem}_v{each}" for each in count(number + 1))
        name = next(each for each in names if each.lower() not in self._taken)
        self._taken.add(name.lower())
        return name


def _unknown_drops(wanted: WantedClass, stored: JsonObject, *, is_applied: bool) -> Iterator[str]:
    """Yield a warning for each dropped property or vector that the stored class does not have.

    This is not an error, because the same command may run twice. If the class needs no changes (`is_applied`), only
    likely typos get a warning.
    """
    names = [*properties_by_name(stored), *vector_paths(stored)]
    for path in sorted(wanted.drops):
        if path not in names and not has_path(stored, path):
            hints = [f" Did you mean {name}?" for name in get_close_matches(path, names, n=1)]
            if hints or not is_applied:
                yield f"There is no {path} to drop.{''.join(hints)}"


def _wrong_names(wanted: WantedClass, classes: Sequence[WantedClass], inventory: Inventory) -> Iterator[str]:
    """Yield an obstacle for a dangling alias, a class that is wanted twice, and each unknown data type."""
    source = inventory.resolve(wanted.name)
    if source != wanted.name and source not in inventory.classes:
        yield f"it is an alias of {source}, which does not exist: delete the alias{_unless_hidden(source)}"
    for other in classes:
        if other is not wanted and inventory.resolve(other.name) == source:
            yield f"{other.name} is the same class: remove one of them from the wanted schema"
    known = {*inventory.classes, *(each.name for each in classes)}
    for name, targets in reference_targets(wanted.definition).items():
        for target in sorted(set(targets) - known):
            advice = f"correct it, or add that class{_unless_hidden(target)}"
            yield f"{name} has the type {target}, which is no data type or class: {advice}"


def _unless_hidden(name: str) -> str:
    """Return a caveat for advice about a class that the schema lacks, because a role can hide that class."""
    return f", unless {name} exists and your key lacks read_collections for it"


def _copy_obstacles(
    wanted: WantedClass, order: CopyOrder, classes: Sequence[WantedClass], inventory: Inventory
) -> Iterator[str]:
    for name, targets in reference_targets(order.definition).items():
        missing = [] if has_path(wanted.definition, name) else sorted(set(targets) - inventory.classes.keys())
        for target in missing:
            if not has_checkpoint_class(target, inventory):
                advice = f"create that class, or --drop {wanted.name}.{name}{_unless_hidden(target)}"
                yield f"{name} refers to {target}, which was deleted: {advice}"
            elif all(each.name != target for each in classes):  # otherwise this run first finishes that switch
                yield f"{name} refers to {target}, whose migration was interrupted: first apply its schema again"
    ttl = section(order.definition, "objectTtlConfig")
    if ttl.get("enabled") and ttl.get("deleteOn") in wanted.drops:
        yield f"the time to live counts from {ttl['deleteOn']}: keep that property, or change objectTtlConfig"
    for name in names_of_hashes(order.source_definition):
        if name not in wanted.drops:
            yield f"{name} can't be copied, because the server has only the hashes of its blobs: drop it"
    if checkpoint_class(wanted.name) in inventory.classes and not has_checkpoint_class(wanted.name, inventory):
        yield f"a class has the name {checkpoint_class(wanted.name)}, which the migration needs for its state"


def _after_interruption(plan: ClassPlan, checkpoint: Checkpoint | None, inventory: Inventory) -> Flow[ClassPlan]:
    """Add a change to a plan that resumes or discards an earlier run which stopped before its switch."""
    if checkpoint is None:
        if plan.order or not has_checkpoint_class(plan.name, inventory):
            return plan
        return replace(plan, changes=(*plan.changes, SchemaChange(f"delete {checkpoint_class(plan.name)}", "call")))
    old = checkpoint.order
    order = plan.order
    is_ours = old.copy not in inventory.classes or old.is_copy(inventory.classes[old.copy])
    if not is_ours and not (yield from is_unmarked_copy(checkpoint, inventory, is_switched=False)):
        change = SchemaChange(f"end an unfinished run, and leave {old.copy} alone, which is not its copy", "call")
    elif order and (yield from _can_continue(old, order, inventory)):
        order = replace(order, copy=old.copy, definition=order.definition | {"class": old.copy})
        change = SchemaChange(f"continue the unfinished copy {old.copy}", "copy")
        plan = replace(plan, order=order, is_continued=True)
    else:
        change = SchemaChange(f"delete {old.copy}, the unfinished copy for another plan", "call")
    return replace(plan, changes=(*plan.changes, change), interrupted=checkpoint)


def _can_continue(old: CopyOrder, new: CopyOrder, inventory: Inventory) -> Flow[bool]:
    """Return True if the copy of the interrupted order `old` can be reused for the order `new`.

    The copy is the new class that receives the objects. Both orders must be for the same request, and any difference
    between their definitions must be possible in place, without damage to an empty index of the copy.
    """
    difference = compare_class(WantedClass(new.definition, {}), old.definition, inventory.version)
    is_same_request = (old.request, old.name, old.refills) == (new.request, new.name, new.refills)
    if not is_same_request or difference.taking("copy"):
        return False
    copy = inventory.classes.get(old.copy)
    if copy is None:
        return True
    added = properties_by_name(new.definition).keys() - properties_by_name(copy).keys()  # these take no update
    wanted = empty_rq.due_settings(without_properties(new.definition, added), copy)
    update = compare_class(WantedClass(wanted, {}), copy, inventory.version)
    return not (update.taking("call") and (yield from empty_rq.endangered_index(copy, update.definition)))


def _hidden_tenants(name: str) -> str:
    return f"the tenants that you may not read would be left out: add read_tenants for all tenants of {name}"


def _plan_interrupted_switch(wanted: WantedClass, checkpoint: Checkpoint, inventory: Inventory) -> ClassPlan:
    """Return the plan for an interrupted run whose source is no longer in use.

    The plan finishes that run's switch. If the switch can't be finished, the plan has an obstacle that says what to do.
    """
    order = checkpoint.order
    name = wanted.name
    if checkpoint.phase == "copy" and inventory.resolve(order.name) == order.copy:
        text = (
            f"the alias was moved to {order.copy} before that was complete, so it and {order.source} may each have "
            f"writes that the other lacks: delete {checkpoint_class(name)} to keep both classes as they are, then "
            f"import what you miss from {order.source}"
        )
        return ClassPlan(name, order.copy, (), obstacles=(text,))
    if checkpoint.phase == "copy":
        text = (
            f"{order.source} was deleted or replaced while it was copied. To start anew, delete "
            f"{checkpoint_class(name)}{_unless_hidden(order.source)}. "
            f"Keep {order.copy} if you need the objects that were copied until then"
        )
        return ClassPlan(name, inventory.resolve(name), (), obstacles=(text,))
    if order.copy not in inventory.classes and (
        checkpoint.phase != "clean up" or order.successor not in inventory.classes
    ):
        text = f"{order.copy} was deleted, so its migration can't be finished: delete {checkpoint_class(name)} too"
        text += _unless_hidden(order.copy)
        return ClassPlan(name, inventory.resolve(name), (), obstacles=(text,))
    text = f"finish the interrupted switch to the objects of {order.copy}"
    is_moved_back = was_moved_back(checkpoint, inventory)
    if is_moved_back:
        text = f"end the interrupted migration, and make {order.source} writable, to which the alias was moved back"
    if is_moved_back or order.request != wanted.digest:
        text += ", then make the wanted changes, by another copy if needed"
    change = SchemaChange(text, "copy")
    return ClassPlan(
        name,
        inventory.resolve(name),
        (change,),
        order=order,
        interrupted=checkpoint,
        is_continued=True,
        is_switched=True,
    )


def _measure_round_trip(connection: BaseConnection, name: str) -> Flow[float]:
    """Measure the round-trip time to the server. The faster of two requests counts, since one may have to connect."""
    if connection.is_in_process:
        return 0.0
    times: list[float] = []
    for _ in range(2):
        started = connection.clock()
        yield from find_class(name)
        times.append(connection.clock() - started)
    return min(times)


def _is_in_an_index(
    connection: BaseConnection, definition: JsonObject, tenant: str | None, names: Sequence[str]
) -> Flow[bool]:
    """Return True if the index of one of these vectors may have objects.

    The check searches for a vector of length 1. Only an empty index answers with no result and no error.
    """
    for name in names:
        near: JsonObject = {"vector": [[1.0]] if name in multi_vector_names(definition) else [1.0]}
        query = GetQuery[Any](definition["class"], None, None).with_additional("id").with_limit(1)
        query.with_near_vector(near if name == UNNAMED else near | {"targetVectors": [name]})
        try:
            if (yield from QueryApi(connection).rows(query, tenant, None)):
                return True
        except WeaviateGraphQLError:
            return True
    return False


def _count(connection: BaseConnection, definition: JsonObject) -> Flow[int]:
    total = 0
    for tenant in (yield from schema_calls.active_tenants(definition)):
        try:
            total += yield from QueryApi(connection).count(definition["class"], tenant, None)
        except WeaviateGraphQLError:
            access = ObjectAccess(definition, tenant)
            while page := (yield from access.next_page(vectors=False)):
                total += len(page)
    return total
