"""Reads whole objects for an import with `embed`. One read serves the rules for writes and the reuse of vectors."""

from __future__ import annotations

from typing import TYPE_CHECKING

from weaviate._core.arguments import beacon_of
from weaviate._core.definitions import (
    ABOUT,
    properties_by_name,
    reference_targets,
    section,
    vectors_by_name,
    without_dropped_vectors,
)
from weaviate.files.jobs.stored_values import Found, StoredValues

if TYPE_CHECKING:
    from collections.abc import Collection

    from weaviate.connect.flow import Flow
    from weaviate.files.jobs.import_planner import ImportPlanner
    from weaviate.types import JsonObject


def read_whole_objects(planner: ImportPlanner, uuids: Collection[str], doubtful: Collection[str]) -> Flow[Found]:
    """Read all properties, all vectors and the update time. Missing an object that is not `doubtful` does no harm.

    Messages leave the vectors packed as bytes. Most are never used, and unpacking them would double a sync's work.
    """
    if not uuids:
        return Found({}, set())
    definition = without_dropped_vectors(planner.main.plan.definition or {})
    properties, vectors = properties_by_name(definition), vectors_by_name(definition)
    values = StoredValues(planner.connection, planner.look_up, planner.main, properties, vectors, with_times=True)
    found = yield from values.read_most(sorted(uuids), doubtful)
    references = reference_targets(definition).keys()
    for item in found.objects.values():
        stored = item["properties"] = section(item, "properties")
        for name in references & stored.keys():
            stored[name] = list(map(_as_beacon, stored[name]))
    return found


def _as_beacon(target: JsonObject) -> JsonObject:
    """Return the target of a cross-reference as a write has it. A query has its uuid."""
    return {"beacon": beacon_of(target[ABOUT]["id"], None)} if ABOUT in target else target
