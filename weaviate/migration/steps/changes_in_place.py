"""Changes that need no copy: create a class, or change its settings and indexes in place."""

from collections.abc import Collection, Iterator, Mapping
from dataclasses import replace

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
from weaviate._core.unusable_settings import unusable_settings
from weaviate._server import empty_rq, schema_calls
from weaviate._server.catalog import send_when_loaded
from weaviate._server.class_creation import create_without_references
from weaviate._server.error_texts import has_no_index
from weaviate._server.schema_calls import IndexName
from weaviate.connect import operations
from weaviate.connect.base_connection import BaseConnection
from weaviate.connect.flow import Flow, Pause
from weaviate.connect.operations import decode_object, expect
from weaviate.exceptions import MigrationError
from weaviate.migration import gate
from weaviate.migration.checks.shard_states import compressions, wait_until_ready
from weaviate.migration.definitions.class_comparison import compare_class
from weaviate.migration.definitions.wanted_schema import WantedClass
from weaviate.types import JsonObject

# Several processes may apply a schema at the same time, such as the workers of one application.


def check_no_conflict(wanted: WantedClass, before: JsonObject | None, now: JsonObject | None) -> None:
    """Raise `MigrationError` if applying `wanted` would undo a change that another program has made since `before`."""
    if now is None or now == before:
        return
    wanted = replace(wanted, definition=empty_rq.due_settings(wanted.definition, now))
    kinds = {"type", "value"} if before is None else {"missing property", "missing vector", "type", "value"}
    known = () if before is None else compare_class(wanted, before, ()).mismatches
    found = compare_class(wanted, now, ()).mismatches
    if conflicts := [each.text for each in found if each.kind in kinds and each not in known]:
        raise MigrationError(
            f"another program has just changed {wanted.name} in a different way ({'; '.join(conflicts)}): give all "
            "programs the same schema, then apply it again"
        )


# Create classes, and change them through the server's schema endpoints.


def create_without_conflict(connection: BaseConnection, wanted: JsonObject) -> Flow[bool]:
    """Create a class without its cross-references. Return False if another program has just created it.

    Raises `MigrationError` if that program's class conflicts with the wanted one.
    """

    def check_existing(definition: JsonObject, stored: JsonObject) -> None:
        check_no_conflict(WantedClass(definition, {}), None, stored)

    return create_without_references(connection, wanted, check_existing)


def why_broken(
    connection: BaseConnection, stored: JsonObject, planned: JsonObject, version: tuple[int, ...]
) -> Flow[str | None]:
    """Return why the server can't load the class `stored`, now or after a restart with the definition `planned`.

    Returns None for a healthy class, without a request. A missing index alone proves nothing, because a starting node
    has none. A class that got an unusable setting in an update keeps its index until the restart, so a change can still
    save it.
    """
    found = unusable_settings(stored, version) if connection.repairs and not connection.apis.is_local_mode else []
    if not found:
        return None
    response = yield operations.schema_objects_shards_get.build(stored["class"])
    if has_no_index(response.text):
        return (
            f"the server can't load the class, because {found[0]}. If it never had objects, delete it with "
            "schema.delete_class before you try again. Otherwise, restore a backup from before it got that setting"
        )
    if kept := [text for text in found if text in unusable_settings(planned, version)]:
        return (
            f"a restart would not load the class, because {kept[0]}. Correct that setting in your schema, and run "
            "schema.apply before the server restarts"
        )
    return None


def change_by_calls(
    wanted: JsonObject, version: tuple[int, ...], accepted: Collection[str] | None = None, drops: Collection[str] = ()
) -> Flow[None]:
    """Add the missing properties to a class, and update the settings that the server can change in place.

    An update that would damage an empty vector index is refused, unless the words in `accepted` allow it. For a copy,
    which has to finish, `accepted` is None and nothing is refused. The indexes of the vectors in `drops` are not
    checked, because these vectors are dropped next.
    """
    stored = yield from schema_calls.read_class(wanted["class"])
    name = stored["class"]
    # The server rejects a class update that contains new properties, so the properties are added first.
    # https://github.com/weaviate/weaviate/blob/v1.39.0/usecases/schema/parser.go#L347-L349
    yield from schema_calls.add_properties(name, omit(properties_by_name(wanted), *properties_by_name(stored)).values())
    stored = yield from schema_calls.read_class(name)
    difference = compare_class(WantedClass(wanted, {}), stored, version)
    if not difference.taking("call"):
        return
    # Old servers compare `properties` and `moduleConfig` with the stored values, and distinguish null from empty.
    # If the wanted value is empty, send the stored value back.
    definition = difference.definition | {"properties": difference.definition["properties"] or stored["properties"]}
    if not section(wanted, "moduleConfig") and "moduleConfig" in stored:
        definition["moduleConfig"] = stored["moduleConfig"]
    update = yield from empty_rq.without_early_rq(stored, definition)
    if update != definition and not compare_class(WantedClass(update, {}), stored, version).taking("call"):
        return  # the only change was an RQ that has to wait
    kept = empty_rq.without_rq(update, section(update, "vectorConfig").keys() & drops)
    if accepted is None:
        yield from empty_rq.warn_of_empty(stored, update)
    elif refusal := (yield from empty_rq.why_damaging(stored, kept, accepted)):
        raise MigrationError(refusal)
    yield from schema_calls.update_class(with_marks(update, marks_of(stored)))


def start_rq(
    planned: JsonObject, name: str, version: tuple[int, ...], blockers: Collection[str], *, is_in_use: bool = False
) -> Flow[None]:
    """Turn on the planned RQ compression of the class `name`, which was created without it and is now filled.

    For `blockers` and `is_in_use`, see `wait_until_ready`.
    """
    if empty_rq.starts_rq_late(planned) and empty_rq.rq_vectors(planned):
        wanted = with_vectors({"class": name}, vectors_by_name(planned))
        yield from change_by_calls(wanted, version)
        yield from wait_until_ready(wanted, blockers=blockers, is_in_use=is_in_use)


def check_settings(wanted: JsonObject, name: str, version: tuple[int, ...]) -> Flow[None]:
    """Raise `MigrationError` if the stored class `name` does not have the wanted settings.

    The server accepts some settings without storing them. Without this check, every run would try the same change
    again.
    """
    stored = yield from schema_calls.read_class(name)
    wanted = empty_rq.due_settings(wanted, stored)
    expected = WantedClass(without_properties(wanted, reference_targets(wanted)), {})
    if left := compare_class(expected, stored, version).taking("call", "copy"):
        raise MigrationError(
            f"{wanted['class']}: the server does not {'; '.join(left)}. Remove that setting from the wanted schema, "
            "unless another program is applying a different schema"
        )


def without_default_compression(planned: JsonObject, stored: JsonObject) -> JsonObject:
    """Return the planned definition, with `skipDefaultQuantization` where the server added an unplanned compression.

    A server with DEFAULT_QUANTIZATION compresses the vectors of each new class. `stored` is the class that the server
    created from `planned`.
    https://github.com/weaviate/weaviate/blob/v1.39.0/usecases/schema/class.go#L306-L328
    """
    vectors = vectors_by_name(planned)
    skip = {"skipDefaultQuantization": True}
    for name, _ in compressions(stored) - compressions(planned):
        index = section(vectors.get(name, {}), "vectorIndexConfig")
        # Only an index that was copied from the source has these keys. A new index keeps the server's default.
        if index.keys() & {"bq", "hnsw"}:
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
_REJECTION_STATUSES = (400, 403, 404, 405, 422, 501)
_POLL_SECONDS = 0.25

_NO_PROPERTY = "_additional"
"""A reserved name that no property can have.

A request to index this name changes nothing, and shows whether reindexing is enabled: the server checks
RUNTIME_REINDEX_ENABLED before it looks up the property.
https://github.com/weaviate/weaviate/blob/v1.40.0/adapters/handlers/rest/handlers_indexes_upsert.go#L242-L254
"""

_IDLE_POLLS = 240
"""The maximum number of polls for an accepted index change while the server reports no work on that change."""


def can_change_in_place(
    stored: JsonObject, wanted: JsonObject, version: tuple[int, ...]
) -> Flow[tuple[bool, tuple[str, ...]]]:
    """Ask whether the server can give a class the wanted property indexes without a copy. Changes nothing.

    Returns the answer, and notes to show in the plan. If the user lacks the permission to update the class, the server
    does not reveal whether it can build an index in place. The answer is then True, with a note.
    """
    name = stored["class"]
    if version < _FIRST_VERSION:
        return False, ()
    if not any(_indexes_to_build(old, new) or _indexes_to_delete(old, new) for old, new in _properties(stored, wanted)):
        return True, ()
    response = yield from send_when_loaded(name, operations.schema_objects_indexes_get.build(name))
    if expect(response, f"Get the indexes of class {name}", 200, *_REJECTION_STATUSES).status_code != 200:
        return False, ()
    tenants = yield from schema_calls.read_tenants(stored)
    if set(tenants.values()) - {"HOT"}:
        return False, ()
    if not any(_indexes_to_build(old, new) for old, new in _properties(stored, wanted)):
        return True, ()
    response = yield operations.schema_objects_index_upsert.build(name, _NO_PROPERTY, "filterable", body={})
    status = expect(
        response, f"Ask if the indexes of class {name} can be built in place", *_REJECTION_STATUSES
    ).status_code
    notes = {
        400: "With RUNTIME_REINDEX_ENABLED=true, the server would build the indexes in place, without a copy.",
        403: f"You may not update {name}, so the server does not tell if it builds indexes in place. Without "
        "RUNTIME_REINDEX_ENABLED=true, servers after 1.39.0 need a copy.",
    }
    # Status 404 means that reindexing is enabled: the server went on to look up the property.
    is_possible = status in {403, 404}
    plan_notes = (notes[status],) if status in notes else ()
    return is_possible, plan_notes


def change_indexes(name: str, wanted: JsonObject) -> Flow[str | None]:
    """Build and delete property indexes in place until the class has the wanted indexes.

    Returns None on success. If the server rejects a change, stops and returns a description of that index.
    """
    stored = yield from schema_calls.read_class(name)
    for old, new in _properties(stored, wanted):
        key = old["name"]
        for index, body, result in _indexes_to_build(old, new):
            if refused := (yield from _build_index(name, key, index, body, result)):
                return refused
        for index in _indexes_to_delete(old, new):
            is_deleted = yield from gate.delete_index(name, key, index)
            if not is_deleted:
                return f"the {index} index of {name}.{key}"
    return None


def _properties(stored: JsonObject, wanted: JsonObject) -> Iterator[tuple[JsonObject, JsonObject]]:
    """Yield two definitions for each stored property: the current definition and the wanted definition."""
    properties = properties_by_name(wanted)
    for key, old in properties_by_name(stored).items():
        yield old, old | {setting: value for setting, value in properties.get(key, {}).items() if value is not None}


def _indexes_to_build(old: JsonObject, new: JsonObject) -> list[tuple[IndexName, JsonObject, JsonObject]]:
    """Return the indexes to build so that the property `old` becomes `new`.

    Each item has the name of the index, the request body, and the settings that the property has after the build.
    """
    tokenization = {"tokenization": new.get("tokenization")}
    builds: list[tuple[IndexName, JsonObject, JsonObject]] = [
        (index, {"tokenization": old.get("tokenization")} if index == "searchable" else {}, {flag: True})
        for index, flag in _FLAGS.items()
        if new.get(flag) and not old.get(flag)
    ]
    if new.get("tokenization") != old.get("tokenization"):
        # When the server retokenizes the searchable index, it also retokenizes the filterable index.
        is_searchable = old.get("indexSearchable") or new.get("indexSearchable")
        builds.append(("searchable" if is_searchable else "filterable", tokenization, tokenization))
    return builds


def _indexes_to_delete(old: JsonObject, new: JsonObject) -> list[IndexName]:
    return [index for index, flag in _FLAGS.items() if old.get(flag) and not new.get(flag)]


def _build_index(name: str, key: str, index: IndexName, body: JsonObject, result: JsonObject) -> Flow[str | None]:
    """Build an index of a property, and wait until the property has the settings in `result`.

    If an interrupted run has started the same build, this function waits for that task. Returns None on success, or a
    description of the index if the server rejects the request. Raises `MigrationError` if the build fails or stalls.
    """
    title = f"the {index} index of {name}.{key}"
    request = operations.schema_objects_index_upsert.build(name, key, index, body=body)
    response = yield from send_when_loaded(name, request)
    for _ in range(_IDLE_POLLS):
        if response.status_code != 409:  # else another task for this property has just begun, or is about to end
            break
        yield Pause(_POLL_SECONDS)
        response = yield request
    if response.status_code in _REJECTION_STATUSES:
        return f"{title} ({response.status_code} {response.text.strip()})"
    task = decode_object(response, f"Build {title}").get("taskId")
    idle_polls = 0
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
