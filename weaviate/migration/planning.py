"""Plan a migration: read what the server has, and decide for each class how it is changed."""

from __future__ import annotations

import re
from dataclasses import replace
from itertools import count
from typing import TYPE_CHECKING

from weaviate.class_parts import has_tenants, properties_by_name, reference_targets, without_properties
from weaviate.data.object_reader import ObjectReader
from weaviate.migration import schema_calls
from weaviate.migration.checkpoints import (
    CHECKPOINT_MARK,
    CopyOrder,
    checkpoint_class,
    has_checkpoint_class,
    is_source_in_use,
    read_checkpoint,
)
from weaviate.migration.class_comparison import compare_class
from weaviate.migration.copy_effects import with_effects
from weaviate.migration.migration_plan import ClassPlan, MigrationPlan, SchemaChange
from weaviate.migration.object_access import ObjectAccess

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator, Sequence

    from weaviate.connect.connection import BaseConnection
    from weaviate.connect.flow import Flow
    from weaviate.migration.checkpoints import Checkpoint
    from weaviate.migration.class_comparison import ClassDifference
    from weaviate.migration.schema_calls import Catalog
    from weaviate.migration.wanted_schema import WantedClass
    from weaviate.types import JsonObject


def read_plan(connection: BaseConnection, classes: Sequence[WantedClass]) -> Flow[MigrationPlan]:
    """Return the plan for these classes. Changes nothing."""
    catalog = yield from schema_calls.read_catalog()
    plans: list[ClassPlan] = []
    for wanted in classes:
        if wanted.definition.get("description") == CHECKPOINT_MARK:
            raise ValueError(
                f"{wanted.name} belongs to an unfinished migration: remove it and the copy from the wanted schema"
            )
        checkpoint = yield from read_checkpoint(wanted.name, catalog)
        is_switched = checkpoint is not None and not (yield from is_source_in_use(checkpoint, catalog))
        if checkpoint is not None and is_switched:
            plan = _plan_the_rest(wanted, checkpoint, catalog)
        else:
            plan = _after_interruption(_plan_class(wanted, classes, catalog), checkpoint, catalog)
        if plan.order and (stored := catalog.classes.get(plan.order.copy if is_switched else plan.order.source)):
            tenants = yield from schema_calls.read_tenants(stored)
            active = [name for name, status in tenants.items() if status == "HOT"]
            objects = yield from _count(connection, stored, active)
            is_cluster = yield from schema_calls.may_have_several_nodes()
            plan = with_effects(replace(plan, objects=objects), plan.order, stored, tenants, is_cluster=is_cluster)
        if plan.changes or plan.obstacles:
            plans.append(plan)
    return MigrationPlan(tuple(plans))


def _plan_class(wanted: WantedClass, classes: Sequence[WantedClass], catalog: Catalog) -> ClassPlan:
    name, source = wanted.name, catalog.resolve(wanted.name)
    obstacles = tuple(_wrong_names(wanted, classes, catalog))
    if source not in catalog.classes:
        return ClassPlan(name, source, (SchemaChange("create the class", "call"),), obstacles=obstacles)
    difference = compare_class(wanted, catalog.classes[source], catalog.version)
    definitions = [*catalog.classes.values(), *(each.definition for each in classes)]
    referenced = {target for item in definitions for targets in reference_targets(item).values() for target in targets}
    plan = ClassPlan(name, source, difference.changes, obstacles=obstacles + difference.obstacles)
    if name != source and name in referenced:
        if source in referenced:
            return replace(plan, obstacles=(f"references can't lead to the alias {name}: let them lead to {source}",))
        change = SchemaChange("turn the alias into a class, so that references can lead to it", "copy")
        plan = replace(plan, changes=(*plan.changes, change))
    elif not difference.taking("copy"):
        return plan
    obstacles = (*plan.obstacles, *_copy_obstacles(wanted, catalog))
    return replace(plan, order=_copy_order(wanted, difference, catalog, referenced), obstacles=obstacles)


def _wrong_names(wanted: WantedClass, classes: Sequence[WantedClass], catalog: Catalog) -> Iterator[str]:
    source = catalog.resolve(wanted.name)
    if source != wanted.name and source not in catalog.classes:
        yield f"it is an alias of {source}, which does not exist: delete the alias"
    for other in classes:
        if other is not wanted and catalog.resolve(other.name) == source:
            yield f"{other.name} is the same class: remove one of them from the wanted schema"
    known = {*catalog.classes, *(each.name for each in classes)}
    for name, targets in reference_targets(wanted.definition).items():
        for target in sorted(set(targets) - known):
            yield f"{name} has the type {target}, which is no data type or class: correct it, or add that class"


def _copy_obstacles(wanted: WantedClass, catalog: Catalog) -> Iterator[str]:
    for name, item in properties_by_name(catalog.classes[catalog.resolve(wanted.name)]).items():
        if item["dataType"] == ["blobHash"] and name not in wanted.drops:
            yield f"{name} can't be copied, because the server has only the hashes of its blobs: drop it"
    if checkpoint_class(wanted.name) in catalog.classes and not has_checkpoint_class(wanted.name, catalog):
        yield f"a class has the name {checkpoint_class(wanted.name)}, which the migration needs for its state"


def _copy_order(
    wanted: WantedClass, difference: ClassDifference, catalog: Catalog, referenced: Collection[str]
) -> CopyOrder:
    source = catalog.resolve(wanted.name)
    name = source if source in referenced else wanted.name
    copy = _next_name(source, catalog)
    # New references are added at the end, when the classes that they lead to exist.
    existing = {wanted.renames.get(each, each) for each in properties_by_name(catalog.classes[source])}
    definition = without_properties(difference.definition, reference_targets(difference.definition).keys() - existing)
    return CopyOrder(
        request=wanted.digest,
        name=name,
        source=source,
        copy=copy,
        refills=name in referenced or not wanted.may_be_alias or catalog.version < schema_calls.FIRST_WITH_ALIASES,
        definition=definition | {"class": copy},
        kept_vectors=difference.kept_vectors,
        renames=dict(wanted.renames),
        drops=sorted(wanted.drops),
    )


def _next_name(source: str, catalog: Catalog) -> str:
    """Return "Article_v2" for "Article", and "Article_v3" for that."""
    match = re.fullmatch(r"(.+)_v(\d+)", source)
    stem, number = (match[1], int(match[2])) if match else (source, 1)
    taken = {name.lower() for name in (*catalog.classes, *catalog.aliases)}
    return next(name for each in count(number + 1) if (name := f"{stem}_v{each}").lower() not in taken)


def _after_interruption(plan: ClassPlan, checkpoint: Checkpoint | None, catalog: Catalog) -> ClassPlan:
    """Add to a plan what becomes of a run that stopped before its switch."""
    if checkpoint is None:
        if plan.order or not has_checkpoint_class(plan.name, catalog):
            return plan
        return replace(plan, changes=(*plan.changes, SchemaChange(f"delete {checkpoint_class(plan.name)}", "call")))
    old, order = checkpoint.order, plan.order
    if order and (order.request, order.name, order.refills) == (old.request, old.name, old.refills):
        order, change = old, SchemaChange(f"continue the unfinished copy {old.copy}", "copy")
    else:
        change = SchemaChange(f"delete {old.copy}, the unfinished copy for another plan", "call")
    return replace(plan, changes=(*plan.changes, change), order=order, interrupted=checkpoint)


def _plan_the_rest(wanted: WantedClass, checkpoint: Checkpoint, catalog: Catalog) -> ClassPlan:
    """Return the plan for a run that stopped when the old class was out of use. It can only be finished."""
    order, name = checkpoint.order, wanted.name
    if checkpoint.phase == "copy":
        text = (
            f"{order.source} was deleted or replaced while it was copied. To start anew, delete the classes "
            f"{checkpoint_class(name)} and {order.copy}, which has the objects that were copied until then"
        )
        return ClassPlan(name, catalog.resolve(name), (), obstacles=(text,))
    later = "" if order.request == wanted.digest else ", then compare again"
    change = SchemaChange(f"finish the interrupted switch to the objects of {order.copy}{later}", "copy")
    return ClassPlan(name, catalog.resolve(name), (change,), order=order, interrupted=checkpoint)


def _count(connection: BaseConnection, definition: JsonObject, tenants: Sequence[str | None]) -> Flow[int]:
    total = 0
    for tenant in tenants if has_tenants(definition) else [None]:
        reader = ObjectReader(
            connection, definition["class"], where=None, properties=None, vectors=False, tenant=tenant, batch_size=1
        )
        number = yield from reader.count()
        total += len((yield from ObjectAccess(definition, tenant).uuids())) if number is None else number
    return total
