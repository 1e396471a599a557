"""Changes that need no copy: create a class, or change its settings and indexes."""

from __future__ import annotations

from typing import TYPE_CHECKING

from weaviate._core.definitions import (
    omit,
    properties_by_name,
    reference_targets,
    section,
    vectors_by_name,
    with_vectors,
    without_properties,
)
from weaviate._core.marks import marks_of, with_marks
from weaviate._server import schema_calls
from weaviate._server.catalog import send_when_loaded
from weaviate.connect import operations
from weaviate.connect.flow import Pause
from weaviate.connect.operations import decode_object, expect
from weaviate.exceptions import MigrationError
from weaviate.migration import gate
from weaviate.migration.class_comparison import NEW_VECTOR, compare_class
from weaviate.migration.shard_states import compressions
from weaviate.migration.wanted_schema import WantedClass

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping

    from weaviate._server.schema_calls import IndexName
    from weaviate.connect.flow import Flow
    from weaviate.types import JsonObject


# Create classes, and change them by the calls that the server has.


def create_without_references(wanted: JsonObject) -> Flow[None]:
    """Create a class without its references, which may lead to classes that come later."""
    definition = without_properties(omit(wanted, "vectorConfig"), reference_targets(wanted))
    if vectors := section(wanted, "vectorConfig"):
        definition["vectorConfig"] = {name: NEW_VECTOR | vector for name, vector in vectors.items()}
    yield from schema_calls.create_class(definition)
    yield from schema_calls.add_vectors(wanted["class"], definition)


def change_by_calls(wanted: JsonObject, version: tuple[int, ...]) -> Flow[None]:
    """Add the missing properties, and change the settings that the server can change."""
    stored = yield from schema_calls.read_class(wanted["class"])
    name = stored["class"]
    # Servers refuse an update of the class that has new properties, so these come first.
    yield from schema_calls.add_properties(name, omit(properties_by_name(wanted), *properties_by_name(stored)).values())
    stored = yield from schema_calls.read_class(name)
    difference = compare_class(WantedClass(wanted, {}), stored, version)
    if difference.taking("call"):
        # Old servers compare these two with what they have, where null is not the same as empty.
        definition = difference.definition | {"properties": difference.definition["properties"] or stored["properties"]}
        if not section(wanted, "moduleConfig") and "moduleConfig" in stored:
            definition["moduleConfig"] = stored["moduleConfig"]
        yield from schema_calls.update_class(with_marks(definition, marks_of(stored)))


def check_settings(wanted: JsonObject, name: str, version: tuple[int, ...]) -> Flow[None]:
    """Raise `MigrationError` if the server accepted settings without storing them. Each run would try again."""
    expected = WantedClass(without_properties(wanted, reference_targets(wanted)), {})
    if left := compare_class(expected, (yield from schema_calls.read_class(name)), version).taking("call", "copy"):
        raise MigrationError(
            f"{wanted['class']}: the server does not {'; '.join(left)}. Remove that setting from the wanted schema"
        )


def without_default_compression(planned: JsonObject, stored: JsonObject) -> JsonObject:
    """Return a definition that opts out of DEFAULT_QUANTIZATION where the server applied it against the plan."""
    vectors = vectors_by_name(planned)
    skip = {"skipDefaultQuantization": True}
    for name, _ in compressions(stored) - compressions(planned):
        index = section(vectors.get(name, {}), "vectorIndexConfig")
        if index.keys() & {"bq", "hnsw"}:  # a new index has no such settings, and gets the server's default
            parts = {key: index[key] | skip for key in ("hnsw", "flat") if key in index}
            vectors[name] = vectors[name] | {"vectorIndexConfig": index | (parts or skip)}
    return planned if vectors == vectors_by_name(planned) else with_vectors(planned, vectors)


# Change the tokenization and the indexes of properties in place.
#
# Weaviate 1.39.0 can do that. Later servers delete indexes in place, but build them only with RUNTIME_REINDEX_ENABLED.


_FIRST_VERSION = (1, 39)
_FLAGS: Mapping[IndexName, str] = {
    "searchable": "indexSearchable",
    "filterable": "indexFilterable",
    "rangeFilters": "indexRangeFilters",
}
_REFUSALS = (400, 403, 404, 405, 422, 501)
_POLL_SECONDS = 0.25

_NO_PROPERTY = "_additional"
"""A reserved name, which no property can have. Servers check their setting before they look for the property."""

_IDLE_POLLS = 240
"""The number of polls for a change that the server has accepted, while it shows no work on it."""


def can_change_in_place(
    stored: JsonObject, wanted: JsonObject, version: tuple[int, ...]
) -> Flow[tuple[bool, tuple[str, ...]]]:
    """Return whether the server gives a class the wanted indexes in place, and notes for the plan. Changes nothing."""
    name = stored["class"]
    if version < _FIRST_VERSION:
        return False, ()
    response = yield from send_when_loaded(name, operations.schema_objects_indexes_get.build(name))
    if expect(response, f"Get the indexes of class {name}", 200, *_REFUSALS).status_code != 200:
        return False, ()
    if set((yield from schema_calls.read_tenants(stored)).values()) - {"HOT"}:
        return False, ()
    if not any(_builds(old, new) for old, new in _properties(stored, wanted)):
        return True, ()
    response = yield operations.schema_objects_index_upsert.build(name, _NO_PROPERTY, "filterable", body={})
    status = expect(response, f"Ask if the indexes of class {name} can be built in place", *_REFUSALS).status_code
    notes = {
        400: "With RUNTIME_REINDEX_ENABLED=true, the server would build the indexes in place, without a copy.",
        403: f"You may not update {name}, so the server does not tell if it builds indexes in place. Without "
        "RUNTIME_REINDEX_ENABLED=true, servers after 1.39.0 need a copy.",
    }
    return status in {403, 404}, (notes[status],) if status in notes else ()


def change_indexes(name: str, wanted: JsonObject) -> Flow[str | None]:
    """Give the properties of a class the wanted indexes. Return the first one that the server refuses to change."""
    for old, new in _properties((yield from schema_calls.read_class(name)), wanted):
        key = old["name"]
        for index, body, result in _builds(old, new):
            if refused := (yield from _build(name, key, index, body, result)):
                return refused
        for index, flag in _FLAGS.items():
            if old.get(flag) and not new.get(flag) and not (yield from gate.delete_index(name, key, index)):
                return f"the {index} index of {name}.{key}"
    return None


def _properties(stored: JsonObject, wanted: JsonObject) -> Iterator[tuple[JsonObject, JsonObject]]:
    """Yield each stored property as it is, and as it should be."""
    properties = properties_by_name(wanted)
    for key, old in properties_by_name(stored).items():
        yield old, old | {setting: value for setting, value in properties.get(key, {}).items() if value is not None}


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


def _build(name: str, key: str, index: IndexName, body: JsonObject, result: JsonObject) -> Flow[str | None]:
    """Build an index, or join the task of an interrupted run, and wait until queries use it."""
    title = f"the {index} index of {name}.{key}"
    response = yield from send_when_loaded(
        name, operations.schema_objects_index_upsert.build(name, key, index, body=body)
    )
    if response.status_code in _REFUSALS:
        return f"{title} ({response.status_code} {response.text.strip()})"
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
                return None
            idle_polls += 1
        yield Pause(_POLL_SECONDS)
    raise MigrationError(
        f"the server did not finish {title}: see the task {task} in its log, then apply the schema again"
    )
