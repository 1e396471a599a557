"""Compares the rows of `update_objects` with their stored objects, so that only changes are embedded and written.

The reads, the check of the model and the exceptions are those of an import. But an update has only a part of each
object, so it can't close a gap in an index. It reports one, as an import does for the rows that it skips.
"""

import time
from collections.abc import Collection, Sequence
from contextlib import suppress
from typing import Any

import orjson

from weaviate._core.definitions import (
    omit,
    properties_by_name,
    reference_targets,
    section,
    vectorizers,
    vectors_by_name,
    without_dropped_vectors,
)
from weaviate._core.objects import ObjectContent, differences, vectors_of
from weaviate._objects.object_messages import has_large_integers
from weaviate._server.catalog import ClassNotLoadedError
from weaviate._server.declared_vectors import DeclaredVector, with_vector
from weaviate.connect.encoding import encode_json
from weaviate.connect.flow import Flow
from weaviate.exceptions import WeaviateBaseError
from weaviate.files.import_report import ROW_ERRORS, CompactCounter
from weaviate.files.rows import PART_BYTES, SURVEYED_ROWS
from weaviate.files.sinks.patches import Change
from weaviate.files.steps.declared_changes import add_vector, writes_source
from weaviate.files.steps.earlier_rows import EarlierRows
from weaviate.files.steps.job_context import JobContext
from weaviate.files.steps.reused_vectors import RowVectors, VectorReuse, as_numbers, find_vectors, may_skip_writes
from weaviate.files.steps.uuid_look_up import is_unanswerable
from weaviate.types import JsonObject

_HELD_BYTES = 4 * PART_BYTES
_HELD_SECONDS = 10.0
"""The rows of a slow source wait this long for more, because each lookup pays for a check of the model."""


class StoredChanges:
    """Holds changes until their objects were read. `vectors` are those that the client's `embed` computes.

    A generator may pause for a long time. So its rows are held only if they wait for the model anyway, or in a sync.
    The others go to their lanes at once, and each lane calls `compare` for the changes of its turn.
    `listed` has the uuids of all stored objects, if a sync has listed them. Other rows then need no lookup.
    """

    def __init__(
        self, job: JobContext, vectors: Sequence[DeclaredVector], parallel: int, listed: Collection[str] | None
    ) -> None:
        self.held: list[Change] = []
        self.unchanged = 0
        self.earlier = EarlierRows(job.connection)
        self._job = job
        self._vectors = vectors
        self._parallel = parallel
        self._listed = listed
        self._definition = without_dropped_vectors(job.main.plan.definition or {})
        self._may_skip = may_skip_writes(job)
        self._can_read = bool(properties_by_name(self._definition)) and job.main.may_have_objects
        self._reuse = VectorReuse(job)
        self._keys = CompactCounter()
        self._bytes = 0
        self._deadline = 0.0

    def marked(self, change: Change) -> Change:
        """Return the change of a row with `is_new`, `needs_look_up` and `may_skip`. Call this for each row in order."""
        job = self._job
        is_repeated = any(self._keys.add([change.body["id"], *change.own_uuids]))
        knows_changes = job.request.uses_own_uuid(change.typed) and not job.request.creates
        if knows_changes or change.own_uuids or (change.patch and change.patch.left_out):
            return change
        if not is_repeated and self._lacks_object(change):
            return self._as_new(change)
        if not self._can_read or job.main.was_empty:
            return change
        may_skip = self._may_skip and not is_repeated
        return change._replace(needs_look_up=may_skip or bool(self._open_vectors(change)), may_skip=may_skip)

    def _lacks_object(self, change: Change) -> bool:
        """Return True if the reads at the start of the job have shown that a row has no object."""
        main = self._job.main
        if change.body.get("tenant") != main.tenant:  # a typed object may belong to another tenant than the call
            return False
        if self._listed is not None:
            return change.body["id"] not in self._listed
        return main.was_empty or not main.may_have_objects

    def _as_new(self, change: Change) -> Change:
        """A lookup does not show an expired object, and only the usual way of an upsert removes it."""
        return change._replace(is_new=self._job.request.creates and change.expiring is None)

    def hold(self, change: Change) -> bool:
        """Keep a marked change for `release`. Return False if it can go on as it is."""
        job = self._job
        may_wait = not job.is_eager or job.request.delete_missing is not None or self._open_vectors(change)
        if not (self.held or (change.needs_look_up and may_wait)):
            return False
        if not self.held:
            self._deadline = time.monotonic() + _HELD_SECONDS
        self.held.append(change)
        self._bytes += change.size
        return True

    def is_due(self, *, is_last: bool) -> bool:
        """Return True if `release` should run now."""
        is_full = len(self.held) >= SURVEYED_ROWS or self._bytes >= _HELD_BYTES
        return bool(self.held) and (is_last or is_full or time.monotonic() > self._deadline)

    def release(self) -> Flow[list[Change]]:
        """Compare the first held changes, and return them."""
        changes = yield from self.compare(self.held[:SURVEYED_ROWS])
        del self.held[:SURVEYED_ROWS]
        self._bytes = sum(change.size for change in self.held)
        return changes

    def compare(self, changes: list[Change]) -> Flow[list[Change]]:
        """Return the changes without the values that their objects have, and with the vectors that are stored."""
        wanted = [change for change in changes if change.needs_look_up]
        objects = yield from self._read(wanted)
        rows = {it.number: row for it in wanted if (row := self._row_of(it, objects.get(it.body["id"])))}
        for vector in self._vectors:
            yield from find_vectors(vector, list(rows.values()), is_dry=self._job.is_dry)
        reduced = [self._reduced(it, rows[it.number]) if it.number in rows else it for it in changes]
        # A patch leaves a stored vector out of its index, if it was out before.
        skipped = [it for it in reduced if it.is_unchanged or (it.number in rows and rows[it.number].kept)]
        is_indexed = yield from self._is_indexed([rows[change.number] for change in skipped])
        if not is_indexed:
            self._note_skipped([change for change in skipped if not change.is_unchanged])
        return [self._compared(change, objects, is_indexed=is_indexed) for change in reduced]

    def _compared(self, change: Change, objects: JsonObject, *, is_indexed: bool) -> Change:
        """Return a change after its lookup. Without `may_skip`, an earlier row may create its object."""
        is_missing = change.may_skip and objects.get(change.body["id"]) == {}
        change = change._replace(needs_look_up=False, is_indexed=is_indexed)
        return self._as_new(change) if is_missing else change

    def _is_indexed(self, rows: Sequence[RowVectors]) -> Flow[bool]:
        """Return True if a count shows that no index lacks these objects. Otherwise the update ends with a search."""
        has_vectors = any(vectors_of(row.stored or {}) for row in rows)  # False if they were not read
        return has_vectors and not self._job.is_dry and (yield from self._reuse.is_indexed(rows))

    def count_unchanged(self, changes: Sequence[Change]) -> None:
        """Record the changes that need no request, because their objects have these values."""
        self.unchanged += len(changes)
        self._note_skipped([change for change in changes if not change.is_indexed])
        for change in changes:
            if change.sent and not self._job.is_dry:
                change.sent.mark_stored(change.body["id"], change.body.get("tenant"), vectors_of(change.body))

    def _note_skipped(self, changes: Sequence[Change]) -> None:
        if changes and not self._job.is_dry:
            has_vectors = bool(self._vectors) or any(vectors_of(change.body) for change in changes)
            self.earlier.note_skipped(self._job.main, [it.body["id"] for it in changes], has_vectors=has_vectors)

    def _open_vectors(self, change: Change) -> list[DeclaredVector]:
        """Return the declared vectors that a change does not give, although it writes a source."""
        given = vectors_of(change.body) if self._vectors else {}
        return [it for it in self._vectors if it.found_in(given) is None and writes_source(change, it)]

    def _read(self, changes: Sequence[Change]) -> Flow[dict[str, JsonObject]]:
        """Return the objects of these changes by uuid, and {} for a missing one. Leave out what can't be read."""
        from weaviate.files.steps.stored_values import StoredValues  # other updates need no graphql-core

        job, definition = self._job, self._definition
        # A typed object may belong to another tenant than the call.
        changes = [change for change in changes if change.body.get("tenant") == job.main.tenant]
        if not (changes and self._can_read):
            return {}
        names = set[str]().union(*(change.body["properties"] for change in changes))
        names.update(source for vector in self._vectors for source in vector.sources)
        names &= properties_by_name(definition).keys() - reference_targets(definition).keys()
        needs_vectors = any(vectors_of(change.body) or self._open_vectors(change) for change in changes)
        values = StoredValues(job, names, vectors_by_name(definition) if needs_vectors else (), with_times=True)
        uuids = {change.body["id"] for change in changes}
        try:
            found = yield from values.read_most(sorted(uuids), ())
            objects = omit(found.objects, *found.unclear)
            missing = {uuid: dict[str, Any]() for uuid in uuids - found.unclear}
            return missing | objects | (yield from self._with_references(changes, objects))
        except WeaviateBaseError as error:
            if not (is_unanswerable(error) or isinstance(error, ClassNotLoadedError)):  # the patch waits for a node
                raise
            self._can_read = getattr(error, "status_code", None) != 403
            return {}

    def _with_references(self, changes: Sequence[Change], objects: JsonObject) -> Flow[dict[str, JsonObject]]:
        """Read the objects whose cross-references rows replace. A query hides those whose target was deleted."""
        references = reference_targets(self._definition).keys()
        linked = [it for it in changes if it.may_skip and not references.isdisjoint(it.whole_body["properties"])]
        uuids = [change.body["id"] for change in linked if change.body["id"] in objects]
        found = yield from self._job.look_up.read_each(self._job.main, uuids, self._parallel)
        return {uuid: _with_values(objects[uuid], item, references) for uuid, item in found.items()}

    def _row_of(self, change: Change, stored: JsonObject | None) -> RowVectors | None:
        """Return the texts that an object has after a change, or None if the row can't be compared."""
        if not stored:
            return None
        given: JsonObject = change.body["properties"]
        values = section(stored, "properties") | given
        # Without `may_skip`, the object's other sources may be outdated.
        vectors = [it for it in self._open_vectors(change) if change.may_skip or given.keys() >= {*it.sources}]
        try:
            return RowVectors(stored, {vector.name: text for vector in vectors if (text := vector.text(values))})
        except TypeError:  # the row fails when it is embedded
            return None

    def _reduced(self, whole: Change, row: RowVectors) -> Change:
        """Return what is left to write of a change, with the stored vectors that it needs."""
        change = self._without_equal_values(whole, row) if whole.may_skip else whole
        for vector in () if change.is_unchanged else self._open_vectors(whole):
            if vector.name not in row.found:
                continue
            numbers = as_numbers(row.found[vector.name])
            if writes_source(change, vector):
                change = add_vector(change, vector, numbers)
            elif whole.body["properties"].keys() >= {*vector.sources}:  # the object may be deleted before the patch
                change = change._replace(creation=with_vector(change.creation or whole.body, vector, numbers))
        return change

    def _without_equal_values(self, change: Change, row: RowVectors) -> Change:
        stored = row.stored or {}
        equal = self._equal_values(change, stored)
        if equal is None:
            return change
        outdated = [vector for vector in self._open_vectors(change) if _is_outdated(vector, row)]
        if equal >= change.whole_body["properties"].keys() and not outdated and self._has_equal_vectors(change, stored):
            return change._replace(is_unchanged=True)
        # A vector goes with the values that it may be made of, so that it fits them whoever else writes.
        if _gives_vectors(change):
            equal.difference_update(change.body["properties"])
        equal.difference_update(*(vector.sources for vector in outdated))
        body = change.body | {"properties": omit(change.body["properties"], *equal)}
        references = {name: beacons for name, beacons in change.references.items() if name not in equal}
        return change._replace(body=body, references=references)

    def _equal_values(self, change: Change, stored: JsonObject) -> set[str] | None:
        """Return the properties in which a change equals its object, or None if the row may fail when it is sent."""
        definition = self._definition
        with suppress(*ROW_ERRORS):
            values: JsonObject = orjson.loads(encode_json(change.whole_body["properties"], "changes"))
            if has_large_integers(values):  # they are equal to their neighbors
                return None
            new = {name: value for name, value in values.items() if value is not None}
            old = {name: value for name, value in section(stored, "properties").items() if name in values}
            unequal = differences(ObjectContent(new, {}), ObjectContent(old, {}), definition)
            if change.references and "ref2vec-centroid" in vectorizers(definition):  # a write renews the centroid
                unequal.update(change.references)
            return (properties_by_name(definition).keys() & values.keys()) - unequal
        return None

    def _has_equal_vectors(self, change: Change, stored: JsonObject) -> bool:
        """Return True if an object has the vectors that a change gives."""
        if not _gives_vectors(change):
            return True
        given = vectors_of(change.body)
        if not given or len(given) < ("vector" in change.body) + len(section(change.body, "vectors")):
            return False  # an empty vector removes the stored one
        has_one = len(vectors_by_name(self._definition)) == 1  # that vector has several names
        old = {name: as_numbers(each) for name, each in vectors_of(stored).items() if has_one or name in given}
        return not differences(ObjectContent({}, given), ObjectContent({}, old), self._definition)


def _gives_vectors(change: Change) -> bool:
    return "vector" in change.body or "vectors" in change.body


def _is_outdated(vector: DeclaredVector, row: RowVectors) -> bool:
    """Return True if an object needs another vector for a row, or must lose the one that it has."""
    if vector.name in row.texts:
        return vector.name not in row.kept
    return vector.found_in(vectors_of(row.stored or {})) is not None


def _with_values(item: JsonObject, source: JsonObject | None, names: Collection[str]) -> JsonObject:
    """Return an object with these properties of `source`, which was read later. Return {} if it is gone."""
    if source is None:
        return {}
    values = {name: value for name, value in section(source, "properties").items() if name in names}
    return item | {"properties": section(item, "properties") | values}
