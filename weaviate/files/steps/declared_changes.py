"""Gives the changes of `update_objects` the vectors of the client's `embed`.

The model runs in batches, and in the caller's thread, because the tokenizers of many models are not thread-safe.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from contextlib import suppress
from typing import TYPE_CHECKING, NamedTuple

from weaviate._core.definitions import expiry_filter, properties_by_name, section
from weaviate._core.objects import vectors_of
from weaviate._server.declared_vectors import DeclaredClass, DeclaredVector, with_vector
from weaviate._server.error_texts import is_tenant_missing
from weaviate.connect.flow import Flow
from weaviate.exceptions import WeaviateBaseError
from weaviate.files.import_report import ROW_ERRORS
from weaviate.types import JsonObject

if TYPE_CHECKING:
    from weaviate.files.sinks.patches import Change, Patches
    from weaviate.files.steps.job_context import JobContext


class _Outcome(NamedTuple):
    """The properties that an object has after a change. `is_new` is True if a read has not found the object."""

    values: JsonObject
    is_new: bool


class DeclaredChanges:
    """Holds changes from the first one that may need a vector, so that the rows of one object keep their order."""

    def __init__(self, declared: DeclaredClass, job: JobContext, patches: Patches) -> None:
        self.held: list[Change] = []
        self._declared = declared
        self._job = job
        self._patches = patches
        own_embeds = job.request.given_vectors.embeds
        self.vectors = [vector for vector in declared.vectors if vector.names.isdisjoint(own_embeds)]
        self._size = min((vector.embed.batch_size for vector in self.vectors), default=1)

    def hold(self, change: Change) -> bool:
        """Keep a change for `embed`. Return False if it can be sent as it is. A dry run embeds nothing."""
        if self.held or (self._open_vectors(change) and not self._job.is_dry):
            self.held.append(change)
        return bool(self.held)

    def is_due(self, *, is_last: bool) -> bool:
        """Return True if `embed` should run now."""
        return len(self.held) >= (1 if is_last else self._size)

    def embed(self, unfinished: Iterable[Change]) -> Flow[list[Change]]:
        """Release one batch of changes, with their vectors or an `error`. `unfinished` ones may not be stored yet."""
        earlier = list(unfinished)  # before the read, during which some of them may end
        changes: list[Change] = []
        for change in self.held[: self._size]:
            self._declared.check_sources({*self._job.main.plan.properties, *change.body["properties"]})
            changes.append((yield from self._patches.locate(change))._replace(own_uuids=()))
        outcomes = yield from self._outcomes(changes, earlier)
        for vector in self.vectors:
            yield from self._embed_vector(vector, changes, outcomes)
        del self.held[: self._size]
        return changes

    def _open_vectors(self, change: Change) -> list[DeclaredVector]:
        """Return the vectors that a change does not give, although it writes a source or may create the object."""
        given = vectors_of(change.body)
        lacking = [vector for vector in self.vectors if vector.found_in(given) is None]
        return [vector for vector in lacking if self._job.request.creates or writes_source(change, vector)]

    def _outcomes(self, changes: Sequence[Change], earlier: Sequence[Change]) -> Flow[list[_Outcome]]:
        """Merge each change into its object. Only the objects of changes that lack a source are read."""
        unknown = {
            change.body["id"]
            for change in changes
            for vector in self._open_vectors(change)
            if not change.body["properties"].keys() >= {*vector.sources}
        }
        objects = yield from self._read_sources(sorted(unknown))
        for change in changes:
            uuid = change.body["id"]
            if change.expiring and uuid in objects and not (yield from change.expiring.has(uuid)):
                del objects[uuid]  # the upsert replaces an expired object
        outcomes: list[_Outcome] = []
        for change in [*earlier, *changes]:
            uuid = change.body["id"]
            is_new = uuid in unknown and uuid not in objects
            objects[uuid] = self._new_values(change) if is_new else objects.get(uuid, {}) | change.body["properties"]
            outcomes.append(_Outcome(objects[uuid], is_new))
        return outcomes[len(earlier) :]

    def _new_values(self, change: Change) -> JsonObject:
        """Return the properties with which an upsert creates an object. They may have defaults."""
        with suppress(*ROW_ERRORS):  # the row fails when it is sent
            if self._job.request.creates:
                return section(self._patches.creation(change), "properties")
        return section(change.body, "properties")

    def _read_sources(self, uuids: list[str]) -> Flow[dict[str, JsonObject]]:
        """Return by uuid the properties of the objects that exist. They include all sources."""
        if not uuids:
            return {}
        try:
            objects, unclear = yield from self._query_sources(uuids)
            objects |= yield from self._job.look_up.read_each(self._job.main, unclear)
        except WeaviateBaseError as error:
            if not is_tenant_missing(str(error)):  # an upsert may create the tenant
                raise
            return {}
        return {uuid: section(item, "properties") for uuid, item in objects.items() if item}

    def _query_sources(self, uuids: list[str]) -> Flow[tuple[dict[str, JsonObject | None], list[str]]]:
        """Return the objects that one query shows, and the uuids of those that must be read alone."""
        from weaviate.files.steps.stored_values import StoredValues  # other updates need no graphql-core

        job = self._job
        definition = job.main.plan.definition or {}
        sources = {source for vector in self.vectors for source in vector.sources}
        knows_sources = sources <= properties_by_name(definition).keys()  # auto-schema may have added one since
        # A query hides expired objects, and has the values of only one replica.
        if not knows_sources or expiry_filter(definition) or job.look_up.level_for(job.main):
            return {}, uuids
        found = yield from StoredValues(job, sources, ()).read(uuids)
        return dict(found.objects), sorted(found.unclear)

    def _embed_vector(self, vector: DeclaredVector, changes: list[Change], outcomes: Sequence[_Outcome]) -> Flow[None]:
        """Replace each of `changes` that outdates one vector."""
        texts: dict[int, str] = {}
        for index, (change, (values, is_new)) in enumerate(zip(changes, outcomes, strict=True)):
            if change.error or vector not in self._open_vectors(change):
                continue
            try:
                if not (is_new or writes_source(change, vector)):
                    continue
                if text := vector.text(values):
                    texts[index] = text
                elif not is_new:
                    changes[index] = change._replace(body=(yield from vector.remove(change.body, self._job.level)))
            except ROW_ERRORS as error:
                changes[index] = change._replace(error=error)
        computed = yield from vector.compute(texts.values())
        for index, text in texts.items():
            changes[index] = add_vector(changes[index], vector, computed[text])


def writes_source(change: Change, vector: DeclaredVector) -> bool:
    """Return True if a change has one of the texts of a vector."""
    return not change.body["properties"].keys().isdisjoint(vector.sources)


def add_vector(change: Change, vector: DeclaredVector, numbers: list[float]) -> Change:
    """Return a change with a vector, or with an `error` if that is empty."""
    try:
        creation = change.creation and with_vector(change.creation, vector, numbers)
        return change._replace(body=with_vector(change.body, vector, numbers), creation=creation)
    except ValueError as error:
        return change._replace(error=error)
