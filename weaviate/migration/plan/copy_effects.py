"""The warnings of a plan: downtime and risks for other programs while a class is copied."""

import math
from collections.abc import Iterator, Mapping
from dataclasses import replace
from typing import Literal

from weaviate._core.arguments import count_text
from weaviate._core.definitions import (
    has_tenants,
    module_of,
    module_settings,
    properties_by_name,
    reference_targets,
    replication_factor,
    vector_title,
    vectors_by_name,
    without_dropped_vectors,
)
from weaviate._core.server_faults import REJECTED_AS_STORED, Release
from weaviate.migration.checkpoints import CopyOrder
from weaviate.migration.migration_plan import ApplyOptions, ClassPlan
from weaviate.migration.objects.object_transfer import BATCH_SIZE, PAGE_SIZE
from weaviate.migration.steps.class_replacement import NEW_CONNECTION_TRIPS
from weaviate.migration.steps.kept_class import seconds_in_flight
from weaviate.types import JsonObject

type Nodes = Literal["in process", "one", "several"]

# Planning writes nothing, so it can't measure the server's speed. These rates are estimates for a busy server.
_COMPARED_PER_SECOND = 1_000
_REFILLED_PER_SECOND = 100
_TENANTS_PER_SECOND = 5
_FIXED_SECONDS = 10

# The requests that follow each other while a class is read-only, and while it is refilled. Each takes a round trip.
# If programs write until the class becomes read-only, it is compared twice.
_FIXED_REQUESTS = 80
_REQUESTS_PER_TENANT = 12
_REQUESTS_PER_COMPARED_PAGE = 4
_REQUESTS_PER_REFILLED_PAGE = 7 + PAGE_SIZE // BATCH_SIZE

_MANY_INACTIVE_TENANTS = 500
"""Above this number, the plan names the danger of activating them. It is no obstacle: large servers can do it."""


def with_effects(
    plan: ClassPlan,
    stored: JsonObject,
    tenants: Mapping[str, str],
    options: ApplyOptions,
    *,
    nodes: Nodes,
    release: Release | None,
) -> ClassPlan:
    """Return a class plan with the time estimates, warnings and obstacles of its copy added.

    `tenants` maps the name of each tenant to its status. `release` is the server's version, or None for local mode.
    """
    order = plan.order
    assert order is not None
    plan = _with_times(plan, order, len(tenants))
    if order.refills:
        switch_effects = _refill_effects(order, plan.unavailable_seconds)
    else:
        switch_effects = _alias_effects(order, plan.unavailable_seconds, nodes, keep_old=options.keep_old)
    effects = [
        *plan.effects,
        f"The objects are copied to {order.copy}, and get new creation and update times.",
        f"Writes are refused during the last comparison, for up to about {_duration(plan.read_only_seconds)}.",
        *(_batch_effects(stored, release) if release and not plan.is_switched else ()),
        *switch_effects,
        *(_wait_effects(order, release, nodes) if release and options.keep_old else ()),
        *_property_effects(order, stored),
        *_vector_effects(order, stored),
        *(_tenant_effects(order, tenants) if has_tenants(stored) else ()),
    ]
    if not (plan.is_switched or options.keep_old):
        effects.append(f"The original {order.source} will be deleted: first make a server backup, with backup.create.")
    if nodes == "several" and order.name == order.source:
        unless = "" if order.refills else ", unless auto-schema is off"
        effects.append(
            f"With several nodes, pause all programs that write to {order.name}{unless}. Nodes retry refused writes "
            "among each other. If a class with this name exists again by then, they are acknowledged and lost."
        )
    if nodes != "in process" and reference_targets(stored) and not has_tenants(stored):
        effects.append(
            "Pause other clients that change references without a class name. The server may send such a change to "
            f"{order.copy}, where it is undone."
        )
    if replication_factor(stored) > 1:
        effects.append("All nodes must be up. The replicas are compared, and the server repairs those that are behind.")
    obstacles = [
        f"the tenant {name} is offloaded ({status}): activate it"
        for name, status in tenants.items()
        if status not in {"HOT", "COLD"}
    ]
    return replace(plan, effects=tuple(effects), obstacles=(*plan.obstacles, *obstacles))


def _with_times(plan: ClassPlan, order: CopyOrder, tenants: int) -> ClassPlan:
    """Return the plan with its estimates of time: the server's work, and a round trip for each request."""

    def seconds(objects_per_second: int, requests_per_page: int) -> int:
        work = _FIXED_SECONDS + tenants // _TENANTS_PER_SECOND + plan.objects // objects_per_second
        requests = _FIXED_REQUESTS + tenants * _REQUESTS_PER_TENANT + plan.objects // PAGE_SIZE * requests_per_page
        return work + int(requests * plan.round_trip)

    unavailable = 0
    if order.refills:
        unavailable = seconds(_REFILLED_PER_SECOND, _REQUESTS_PER_REFILLED_PAGE)
    elif order.name == order.source:
        unavailable = 1 + int(NEW_CONNECTION_TRIPS * plan.round_trip)
    read_only = seconds(_COMPARED_PER_SECOND, _REQUESTS_PER_COMPARED_PAGE)
    return replace(plan, read_only_seconds=read_only, unavailable_seconds=unavailable)


def _batch_effects(stored: JsonObject, release: Release) -> Iterator[str]:
    """Yield the warning for batches that a read-only class loses without an error."""
    if REJECTED_AS_STORED.is_in(release) and replication_factor(stored) == 1:
        fault = REJECTED_AS_STORED.about(stored["class"])
        yield f"Pause other clients that send batches. This version of Weaviate {fault} client.batch detects that."


def _wait_effects(order: CopyOrder, release: Release, nodes: Nodes) -> Iterator[str]:
    """Yield the warning for the time that a kept class stays read-only after the switch."""
    if order.source != order.name:
        seconds = seconds_in_flight(order.source_definition, release, is_cluster=nodes == "several")
        yield (
            f"After the switch, the run waits for {_duration(seconds)}. {order.source} stays read-only for that long, "
            f"so that writes in flight fail instead of ending up only there. {order.name} takes writes meanwhile."
        )


def _alias_effects(order: CopyOrder, seconds: int, nodes: Nodes, *, keep_old: bool) -> Iterator[str]:
    """Yield the warnings for a switch that creates or moves an alias."""
    name = order.name
    copy = order.copy
    if name != order.source:
        fate = "kept" if keep_old else "deleted"
        yield f"The alias {name} moves to {copy}, and {order.source} is {fate}. Queries go on."
        return
    yield (
        f"{name} is deleted and becomes an alias of {copy}. For about {_duration(seconds)}, queries fail or find "
        f"nothing. If a write lets auto-schema create {name} again in that moment, its objects are kept, but deletes "
        "and partial updates can miss them and the old ones."
    )
    yield (
        f"The schema then lists the class as {copy}, and no reference can lead to {name}. "
        "Check your roles and backups for the name. --no-alias avoids all that."
    )
    if nodes != "in process":
        yield (
            f"This client finds {copy} by itself. With other clients, such as weaviate-client 3 and 4, changes and "
            f"backups of {name} fail, its delete does nothing, and GraphQL queries that filter by its properties fail."
        )


def _refill_effects(order: CopyOrder, seconds: int) -> Iterator[str]:
    """Yield the warnings for a class that is deleted, created again, and refilled from its copy in about `seconds`."""
    yield (
        f"{order.name} is deleted, created again and filled from the copy. For up to about {_duration(seconds)}, "
        "queries, updates and references miss the objects that are not back yet."
    )
    yield (
        "Pause programs that delete or overwrite objects: a refill can undo their work. Without --accept writers, the "
        "run stops if it sees any. It can't see one that is idle while it looks."
    )


def _property_effects(order: CopyOrder, stored: JsonObject) -> Iterator[str]:
    """Yield the warnings for properties that are retyped, renamed or dropped."""
    old = properties_by_name(stored)
    new = properties_by_name(order.definition)
    for name, item in old.items():
        changed = new.get(order.renames.get(name, name), item)
        if changed["dataType"] != item["dataType"]:
            yield f"From the switch on, programs have to write {changed['name']} as {' or '.join(changed['dataType'])}."
    if gone := [path for path in (*order.renames, *order.drops) if path.partition(".")[0] in old]:
        yield f"From the switch on, queries for {', '.join(gone)} fail, and a write lets auto-schema add it again."


def discarded_vectors(order: CopyOrder, stored: JsonObject) -> list[str]:
    """Return the names of the vectors that no vectorizer has computed, and whose values are not copied."""
    vectors = vectors_by_name(without_dropped_vectors(stored))
    own = [name for name, vector in vectors.items() if module_of(vector) == "none"]
    return [name for name in own if name not in order.kept_vectors.values()]


def _vector_effects(order: CopyOrder, stored: JsonObject) -> Iterator[str]:
    """Yield the warnings for vectors that are discarded, renamed or computed again."""
    for name in discarded_vectors(order, stored):
        yield f"The values that you stored in {vector_title(name)} are discarded. Only a backup keeps them."
    for name, vector in vectors_by_name(order.definition).items():
        module = module_of(vector)
        is_kept = name in order.kept_vectors
        if is_kept and order.kept_vectors[name] != name:
            yield f"From the switch on, programs have to read and write {vector_title(name)} under its new name."
        if module == "none":
            continue
        if not is_kept:
            yield f"{module} computes {vector_title(name)} of each object anew. Its provider may charge for that."
        if is_kept != order.refills and module_settings(vector).get("vectorizeClassName", True):
            objects = "later objects" if is_kept else "copied objects"
            yield (
                f"With vectorizeClassName, {module} reads the name {order.copy} for {objects}, "
                "so their vectors differ slightly from the others."
            )


def _tenant_effects(order: CopyOrder, tenants: Mapping[str, str]) -> Iterator[str]:
    """Yield the warnings that apply when the objects of a multi-tenant class are copied to a new class."""
    if tenants:
        yield (
            f"{2 * len(tenants):,} shards stay active until the end, not counting replicas: one for each tenant, in "
            "the class and in its copy."
        )
    if inactive := list(tenants.values()).count("COLD"):
        yield (
            f"{count_text(inactive, 'inactive tenant')} will be active until the end, then inactive even if used "
            "meanwhile. The count and the times here leave out their objects."
        )
    if inactive > _MANY_INACTIVE_TENANTS:
        yield (
            "So many active shards can take the server down: with 2,000 tenants, one ran out of its 20,000 open "
            "files. Check the server's memory and its limit of open files, or move the tenants one at a time."
        )
    yield (
        "Pause programs that add, remove or deactivate tenants, also by autoTenantCreation. Such a change repeats the "
        "last comparison, up to 10 times, and can be lost at the instant of the switch."
    )
    if reference_targets(order.definition):
        yield "References to deleted objects are left out. The tenants that references lead to must be active."


def _duration(seconds: int) -> str:
    if seconds == 1:
        return "a second"
    if seconds < 120:
        return f"{seconds} seconds"
    if seconds < 7200:
        return f"{math.ceil(seconds / 60)} minutes"
    return f"{math.ceil(seconds / 3600)} hours"
