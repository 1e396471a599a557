"""Finds out whether version 0.3.0 imported a source. It stored the rows with the same `id` as one object."""

from __future__ import annotations

from contextlib import suppress
from typing import TYPE_CHECKING

import orjson

from weaviate._core.objects import ObjectContent, differences
from weaviate.connect.encoding import encode_json
from weaviate.files.jobs.existing_rows import OlderUuids, repeat_uuid
from weaviate.files.plan.row_reader import Destination, RowReader
from weaviate.files.sources.base_source import ROW_ERRORS, Source
from weaviate.files.sources.table_sources import TABLE_ROWS
from weaviate.files.values.column_names import UUID_COLUMN

if TYPE_CHECKING:
    from weaviate.connect.flow import Flow
    from weaviate.files.plan.import_plan import ImportPlan
    from weaviate.files.sources.import_request import ImportRequest
    from weaviate.types import JsonObject


def may_have_merged_rows(source: Source, request: ImportRequest) -> bool:
    """Return True if version 0.3.0 may have imported this source, with its `id` as the key."""
    is_table = source.is_file or bool(source.names) or request.patches
    return is_table and not source.is_cut and request.uuid is None


def first_rows_of_repeated_ids(plan: ImportPlan) -> dict[str, JsonObject]:
    """Read the source, and return the properties of the first row of some duplicate ids, by uuid."""
    key = plan.names.uuid
    if not (key and plan.derives_uuids and (repeats := plan.columns[key].repeats) and repeats.found):
        return {}
    wanted = set(repeats.found)
    first_rows: dict[str, JsonObject] = {}
    reader = RowReader(plan)
    names = [key, *reader.properties]
    parts = map(plan.edits.edit_part, plan.source.parts(TABLE_ROWS, ()))
    for row in (row for part in parts for row in part.rows if row.__class__ is dict):
        if (text := str(row.get(key)).strip()) in wanted:
            wanted.remove(text)
            with suppress(*ROW_ERRORS):
                values = reader.values.read({name: row.get(name) for name in names})
                first_rows[values[UUID_COLUMN]] = orjson.loads(encode_json(values, "row"))
            if not wanted:
                break
    return first_rows


def were_merged(older: OlderUuids, destination: Destination, first_rows: dict[str, JsonObject]) -> Flow[bool]:
    """Return True if rows with the same `id` were stored as one object.

    Later versions store the first row under the uuid of its `id`, and the second row under a separate uuid. So the rows
    were merged if no second uuid exists, and a stored object differs from its first row.
    """
    seconds = {repeat_uuid(uuid, 1) for uuid in first_rows}
    existing = yield from older.find([(destination, [*first_rows, *seconds])])
    plan = destination.plan
    if existing and existing.isdisjoint(seconds) and not plan.request.creates:
        return True
    names = {target.name for target in plan.property_targets().values()} - {*destination.reader.references}
    if not existing.isdisjoint(seconds):
        return False
    for uuid in sorted(existing):
        stored = yield from older.look_up.read(destination, uuid)
        first = ObjectContent.of({"properties": first_rows[uuid]})
        if stored and names & differences(first, ObjectContent.of(stored), plan.definition or {}):
            return True
    return False
