"""Carry out the plan of a migration, class by class."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from weaviate.class_parts import (
    has_tenants,
    omit,
    properties_by_name,
    reference_targets,
    section,
    without_properties,
)
from weaviate.exceptions import MigrationError
from weaviate.migration import schema_calls
from weaviate.migration.checkpoints import (
    Checkpoint,
    CheckpointKeeper,
    checkpoint_class,
    has_checkpoint_class,
    read_checkpoint,
)
from weaviate.migration.class_comparison import NEW_VECTOR, compare_class
from weaviate.migration.class_replacement import ClassReplacement, check_settings
from weaviate.migration.planning import read_plan
from weaviate.migration.wanted_schema import WantedClass
from weaviate.progress import progress_bar

if TYPE_CHECKING:
    from collections.abc import Callable, Sequence

    from weaviate.connect.connection import BaseConnection
    from weaviate.connect.flow import Flow, Steps
    from weaviate.migration.migration_plan import ClassPlan, MigrationPlan
    from weaviate.migration.schema_calls import Catalog


def apply_schema(
    connection: BaseConnection,
    classes: Sequence[WantedClass],
    confirm: Callable[[MigrationPlan], bool] | None,
    *,
    progress: bool | None,
) -> Steps[MigrationPlan]:
    """Make a plan, carry it out if it is confirmed, and return it."""
    plan = yield from connection.steps(read_plan(connection, classes))
    if plan.obstacles:
        raise MigrationError(f"nothing was changed. {'. '.join(plan.obstacles)}")
    if not plan:
        return plan
    if confirm is not None and not confirm(plan):
        raise MigrationError("the plan was not confirmed, so it was not applied")
    wanted = {each.name: each for each in classes}
    # An interrupted class may be unavailable, so it is first.
    changed = sorted(filter(None, plan.classes), key=lambda each: each.interrupted is None)
    catalog = yield from connection.steps(schema_calls.read_catalog())
    for each in changed:
        if each.order is None and each.stored_as not in catalog.classes:
            yield from connection.steps(_create(wanted[each.name]))
    for each in changed:
        yield from _replace(connection, each, wanted[each.name], catalog.version, progress=progress)
        if each.order is not None and each.order.request != wanted[each.name].digest:  # that of an earlier run
            return (yield from apply_schema(connection, classes, confirm, progress=progress)) or plan
    catalog = yield from connection.steps(schema_calls.read_catalog(catalog.version))
    for each in changed:
        yield from connection.steps(_change_by_calls(wanted[each.name], catalog))
    return plan


def _create(wanted: WantedClass) -> Flow[None]:
    """Create a class without its references, which may lead to classes that come later."""
    definition = without_properties(omit(wanted.definition, "vectorConfig"), reference_targets(wanted.definition))
    if vectors := section(wanted.definition, "vectorConfig"):
        definition["vectorConfig"] = {name: NEW_VECTOR | vector for name, vector in vectors.items()}
    yield from schema_calls.create_class(definition)
    yield from schema_calls.add_vectors(wanted.name, definition)


def _replace(
    connection: BaseConnection, plan: ClassPlan, wanted: WantedClass, version: tuple[int, ...], *, progress: bool | None
) -> Steps[None]:
    """Continue or discard an interrupted copy, and make the copy that the plan has."""
    steps, order = connection.steps, plan.order
    bar = partial(progress_bar, total=plan.objects, wanted=progress)
    if plan.interrupted is not None:
        keeper = CheckpointKeeper(plan.name, plan.interrupted)
        yield from steps(keeper.take_over())
        replacement = ClassReplacement(connection, keeper, version, bar)
        if plan.interrupted.order == order:
            yield from replacement.run(wanted)
            return
        yield from steps(replacement.discard())
    catalog = yield from steps(schema_calls.read_catalog(version))
    if order is None:
        if has_checkpoint_class(plan.name, catalog) and not (yield from steps(read_checkpoint(plan.name, catalog))):
            yield from steps(schema_calls.delete_class(checkpoint_class(plan.name)))
        return
    if order.copy in catalog.classes or catalog.resolve(order.name) != order.source:
        raise MigrationError(f"the classes have changed since the plan for {plan.name}: apply the schema again")
    shards = {} if has_tenants(order.definition) else (yield from steps(schema_calls.read_shards(order.source)))
    keeper = CheckpointKeeper(plan.name, Checkpoint(order, shards))
    yield from steps(keeper.create(catalog))
    yield from ClassReplacement(connection, keeper, version, bar).run(wanted)


def _change_by_calls(wanted: WantedClass, catalog: Catalog) -> Flow[None]:
    """Add the missing properties, and change the settings that the server can change."""
    name = catalog.resolve(wanted.name)
    existing = properties_by_name((yield from schema_calls.read_class(name)))
    yield from schema_calls.add_properties(name, omit(properties_by_name(wanted.definition), *existing).values())
    stored = yield from schema_calls.read_class(name)
    difference = compare_class(WantedClass(wanted.definition, {}), stored, catalog.version)
    if difference.taking("call"):
        # Old servers compare these two with what they have, where null is not the same as empty.
        definition = difference.definition | {"properties": difference.definition["properties"] or stored["properties"]}
        if not section(wanted.definition, "moduleConfig") and "moduleConfig" in stored:
            definition["moduleConfig"] = stored["moduleConfig"]
        yield from schema_calls.update_class(definition)
    yield from check_settings(wanted, name, catalog.version)
