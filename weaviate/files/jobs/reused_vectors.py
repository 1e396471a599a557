"""Gives the rows of an import the stored vectors of their unchanged texts, before the others are embedded."""

from __future__ import annotations

from contextlib import suppress
from itertools import compress
from typing import TYPE_CHECKING, Any

import orjson

from weaviate._core.definitions import UNNAMED, omit, replication_factor, section
from weaviate._core.objects import ObjectContent, differences, vector_argument, vector_fields
from weaviate.connect.encoding import encode_json
from weaviate.data.index_gaps import CHECK_ERRORS, IndexGaps, checks_indexes
from weaviate.data.objects import typed_object
from weaviate.exceptions import WeaviateBaseError
from weaviate.files.jobs.stored_texts import is_carried, reusable_vectors
from weaviate.files.jobs.uuid_look_up import is_unanswerable
from weaviate.files.sources.base_source import ROW_ERRORS
from weaviate.types import is_mapping

if TYPE_CHECKING:
    from collections.abc import Sequence

    from weaviate._server.declared_vectors import DeclaredVector
    from weaviate.connect.flow import Flow
    from weaviate.files.import_report import CompactCounter
    from weaviate.files.jobs.import_planner import ImportPlanner
    from weaviate.files.plan.row_reader import Destination, ReadPart
    from weaviate.types import JsonObject


def row_vectors(own: Any) -> JsonObject:
    """Return the vectors of an entry by name."""
    return dict(own) if is_mapping(own) else {} if own is None else {UNNAMED: own}


def may_reuse(planner: ImportPlanner, read: ReadPart) -> bool:
    """Return True if rows may replace objects that have a declared vector."""
    destination = read.destination
    replaces = destination.may_have_objects and destination.reader.uuids.has_key and planner.request.if_exists != "skip"
    return replaces and bool(planner.request.given_vectors.declared)


def drop_read_vectors(planner: ImportPlanner, read: ReadPart) -> None:
    """Take the declared vectors that typed objects were read with out of their rows. They may be of a former text."""
    names = [name for vector in planner.request.given_vectors.declared.values() for name in vector.names]
    if names and planner.request.vector is None:
        for position, item in enumerate(read.part.items):
            values, uuid, own = read.entries[position]
            if own is not None and typed_object(item):
                read.entries[position] = values, uuid, vector_argument(omit(row_vectors(own), *names))


def reuse_vectors(planner: ImportPlanner, parts: Sequence[ReadPart], seen: CompactCounter) -> Flow[None]:
    """Change the entries in place. Without the permission to read, they stay as they are.

    `seen` counts the uuids of all rows so far.
    """
    vectors = list(planner.request.given_vectors.declared.values())
    by_destination: dict[Destination, list[tuple[ReadPart, int]]] = {}
    repeated = set[str]()
    for read in parts:
        uuids = [uuid for _, uuid, _ in read.entries]
        repeated.update(compress(uuids, seen.add(uuids)))
        for position, (values, _, own) in enumerate(read.entries):
            is_given = planner.request.vector is not None and all(
                each.found_in(row_vectors(own)) is not None for each in vectors
            )
            if may_reuse(planner, read) and not (is_given or isinstance(values, Exception)):
                by_destination.setdefault(read.destination, []).append((read, position))
    for destination, rows in by_destination.items():
        try:
            stored = yield from planner.stored_texts.read(destination, {read.entries[at][1] for read, at in rows})
        except WeaviateBaseError as error:
            if not is_unanswerable(error):
                raise
            continue
        for vector in vectors:
            yield from _reuse(vector, rows, stored, has_columns=planner.request.vector is None)
        if _may_leave_out(planner, destination) and not (yield from _has_gap(planner, destination, stored)):
            _mark_unchanged([(read, at) for read, at in rows if read.entries[at][1] not in repeated], stored, vectors)


def _may_leave_out(planner: ImportPlanner, destination: Destination) -> bool:
    """Return False if an equal row needs its write: to renew a time to live, or for a replica that was not read."""
    definition = destination.plan.definition
    given = planner.request.given_vectors
    is_plain = bool(definition) and not section(definition or {}, "objectTtlConfig").get("enabled")
    return is_plain and replication_factor(definition or {}) == 1 and given.embeds.keys() == given.declared.keys()


def _has_gap(planner: ImportPlanner, destination: Destination, stored: dict[str, JsonObject]) -> Flow[bool]:
    """Return True if a killed run has left one of the objects out of an index. Only the row's write closes that gap."""
    if not stored or not checks_indexes(planner.connection):
        return False
    gaps = IndexGaps(planner.connection, destination.class_name, destination.tenant, "import")
    try:
        return (yield from gaps.has_any(list(stored), {}))
    except CHECK_ERRORS:  # queued vectors look the same as missing ones
        return False


def _mark_unchanged(
    rows: Sequence[tuple[ReadPart, int]], stored: dict[str, JsonObject], vectors: Sequence[DeclaredVector]
) -> None:
    """Note the rows that have all their vectors and equal their objects. Writing them would take most of a sync."""
    unchanged = set[int]()
    for read, position in rows:
        read.unchanged = unchanged
        values, uuid, own = read.entries[position]
        with suppress(*ROW_ERRORS):  # the row fails when it is sent
            given = {name: _as_given(each) for name, each in row_vectors(own).items() if each is not None}
            if uuid in stored and all(each.found_in(given) or not each.text(values) for each in vectors):
                row = {"properties": orjson.loads(encode_json(values, "properties")), **vector_fields(given)}
                definition = read.destination.plan.definition or {}
                if not differences(ObjectContent.of(row), ObjectContent.of(stored[uuid]), definition):
                    unchanged.add(read.numbers[position])


def _reuse(
    vector: DeclaredVector, rows: Sequence[tuple[ReadPart, int]], stored: dict[str, JsonObject], *, has_columns: bool
) -> Flow[None]:
    lacking: list[tuple[ReadPart, int, str]] = []
    for read, position in rows:
        values, uuid, own = read.entries[position]
        with suppress(*ROW_ERRORS):  # the row fails later
            text = vector.text(values)
            given = vector.found_in(row_vectors(own))
            if given is not None and has_columns and is_carried(vector, _as_given(given), text, stored.get(uuid)):
                read.entries[position] = values, uuid, vector_argument(omit(row_vectors(own), *vector.names))
                given = None
            if text and given is None:
                lacking.append((read, position, text))
    found = yield from reusable_vectors(vector, stored.values(), {text for _, _, text in lacking})
    for read, position, text in lacking:
        if found.get(text):
            values, uuid, own = read.entries[position]
            read.entries[position] = values, uuid, vector_argument(row_vectors(own) | {vector.name: found[text]})


def _as_given(vector: Any) -> Any:
    return vector.tolist() if hasattr(vector, "tolist") else vector
