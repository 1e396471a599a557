"""Change the tokenization and the indexes of properties in place, which servers can from 1.39 on."""

from __future__ import annotations

from typing import TYPE_CHECKING

from weaviate._core.definitions import properties_by_name
from weaviate._server import schema_calls
from weaviate.connect import operations
from weaviate.connect.flow import Pause
from weaviate.connect.operations import decode_object, expect
from weaviate.exceptions import MigrationError
from weaviate.migration import gate

if TYPE_CHECKING:
    from collections.abc import Mapping

    from weaviate._server.schema_calls import IndexName
    from weaviate.connect.flow import Flow
    from weaviate.types import JsonObject

_FIRST_VERSION = (1, 39)
_FLAGS: Mapping[IndexName, str] = {
    "searchable": "indexSearchable",
    "filterable": "indexFilterable",
    "rangeFilters": "indexRangeFilters",
}
_REFUSALS = (400, 403, 404, 405, 422, 501)
_POLL_SECONDS = 0.25

_IDLE_POLLS = 240
"""The number of polls for a change that the server has accepted, while it shows no work on it."""


def can_change_in_place(definition: JsonObject, version: tuple[int, ...]) -> Flow[bool]:
    """Return True if the server offers to rebuild the indexes of a class, and all its tenants are active."""
    if version < _FIRST_VERSION:
        return False
    response = yield operations.schema_objects_indexes_get.build(definition["class"])
    if expect(response, f"Get the indexes of class {definition['class']}", 200, *_REFUSALS).status_code != 200:
        return False
    return set((yield from schema_calls.read_tenants(definition)).values()) <= {"HOT"}


def change_indexes(stored: JsonObject, wanted: JsonObject) -> Flow[bool]:
    """Give the properties of a class the wanted indexes. Return False if the server refuses that."""
    name, properties = stored["class"], properties_by_name(wanted)
    for key, old in properties_by_name(stored).items():
        new = old | {setting: value for setting, value in properties.get(key, {}).items() if value is not None}
        for index, body, result in _builds(old, new):
            if not (yield from _build(name, key, index, body, result)):
                return False
        for index, flag in _FLAGS.items():
            if old.get(flag) and not new.get(flag) and not (yield from gate.delete_index(name, key, index)):
                return False
    return True


def _builds(old: JsonObject, new: JsonObject) -> list[tuple[IndexName, JsonObject, JsonObject]]:
    """Return the indexes to build, each with the body of its request and the settings that it leads to."""
    tokenization = {"tokenization": new.get("tokenization")}
    builds: list[tuple[IndexName, JsonObject, JsonObject]] = [
        (index, {"tokenization": old.get("tokenization")} if index == "searchable" else {}, {flag: True})
        for index, flag in _FLAGS.items()
        if new.get(flag) and not old.get(flag)
    ]
    if new.get("tokenization") != old.get("tokenization"):  # the searchable index takes the filterable one along
        is_searchable = old.get("indexSearchable") or new.get("indexSearchable")
        builds.append(("searchable" if is_searchable else "filterable", tokenization, tokenization))
    return builds


def _build(name: str, key: str, index: IndexName, body: JsonObject, result: JsonObject) -> Flow[bool]:
    """Build an index, or join the task of an interrupted run, and wait until queries use it."""
    title = f"the {index} index of {name}.{key}"
    response = yield operations.schema_objects_index_upsert.build(name, key, index, body=body)
    if response.status_code in _REFUSALS:
        return False
    task, idle_polls = decode_object(response, f"Build {title}").get("taskId"), 0
    while idle_polls < _IDLE_POLLS:
        report = decode_object((yield operations.schema_objects_indexes_get.build(name)), f"Get {title}")
        indexes: list[JsonObject] = properties_by_name(report).get(key, {}).get("indexes") or []
        statuses = {item["status"] for item in indexes if item.get("taskId") == task}
        if statuses & {"failed", "cancelled"}:
            break
        if statuses <= {"ready"}:
            stored = properties_by_name((yield from schema_calls.read_class(name)))[key]
            if stored | result == stored:
                return True
            idle_polls += 1
        yield Pause(_POLL_SECONDS)
    raise MigrationError(
        f"the server did not finish {title}: see the task {task} in its log, then apply the schema again"
    )
