"""Gives the changes of `update_objects` the vectors of the client's `embed`, in batches and in the caller's thread."""

from __future__ import annotations

from contextlib import suppress
from typing import TYPE_CHECKING

from weaviate._core.definitions import omit, section
from weaviate._core.objects import vector_fields, vectors_of
from weaviate._server.declared_vectors import with_vector, without_vector
from weaviate.files.jobs.stored_texts import is_carried
from weaviate.files.sources.base_source import ROW_ERRORS

if TYPE_CHECKING:
    from collections.abc import Iterable

    from weaviate._server.declared_vectors import DeclaredClass, DeclaredVector
    from weaviate.connect.flow import Flow
    from weaviate.files.jobs.row_import import RowImport
    from weaviate.files.jobs.update_changes import Change, Changes
    from weaviate.types import JsonObject


class DeclaredChanges:
    """Holds changes from the first one that writes a source, so that the rows of one object keep their order."""

    def __init__(self, declared: DeclaredClass, rows: RowImport, changes: Changes) -> None:
        self.held: list[Change] = []
        self._declared = declared
        self._rows = rows
        self._changes = changes
        self._request = rows.request
        self._vectors = [each for each in declared.vectors if each.names.isdisjoint(rows.request.given_vectors.embeds)]
        self._size = min((vector.embed.batch_size for vector in self._vectors), default=1)

    @property
    def is_full(self) -> bool:
        """True if the held changes fill a call of the model."""
        return len(self.held) >= self._size

    def hold(self, change: Change) -> bool:
        """Keep a change for `embed`. Return False if it can be sent as it is."""
        if self.held or any(self._may_outdate(vector, change) for vector in self._vectors):
            self.held.append(change)
        return bool(self.held)

    def _may_outdate(self, vector: DeclaredVector, change: Change) -> bool:
        if self._request.vector is not None and vector.found_in(vectors_of(change.body)) is not None:
            return False
        return self._request.creates or _writes(vector, change)

    def embed(self, unfinished: Iterable[Change]) -> Flow[list[Change]]:
        """Return the held changes with their vectors, or with an `error`. `unfinished` ones may not be stored yet."""
        overlays: dict[str, JsonObject] = {}
        for change in unfinished:
            overlays.setdefault(change.body["id"], {}).update(change.body["properties"])
        changes: list[Change] = []
        for change in self.held:
            self._declared.check_sources({*self._rows.main.plan.properties, *change.body["properties"]})
            changes.append((yield from self._changes.locate(change))._replace(own_uuids=()))
        uuids = {change.body["id"] for change in changes if self._needs_object(change)}
        stored = yield from self._rows.planner.stored_texts.read(self._rows.main, uuids)
        merged: list[JsonObject] = []
        for change in changes:
            uuid = change.body["id"]
            if uuid not in stored and uuid not in overlays and self._request.creates:
                with suppress(*ROW_ERRORS):  # the row fails when it is sent
                    overlays[uuid] = self._changes.creation(change)["properties"]
            overlays[uuid] = overlays.get(uuid, {}) | change.body["properties"]
            merged.append(section(stored.get(uuid, {}), "properties") | overlays[uuid])
        for vector in self._vectors:
            yield from self._embed_vector(vector, changes, merged, stored)
        self.held = []
        return changes

    def _needs_object(self, change: Change) -> bool:
        """Return True if a change lacks a source, or has a vector from a column that may be that of the old text."""
        return any(
            vector.found_in(vectors_of(change.body)) is not None
            or not change.body["properties"].keys() >= {*vector.sources}
            for vector in self._vectors
            if self._may_outdate(vector, change)
        )

    def _embed_vector(
        self, vector: DeclaredVector, changes: list[Change], merged: list[JsonObject], stored: dict[str, JsonObject]
    ) -> Flow[None]:
        texts: dict[int, str] = {}
        for index, change in enumerate(changes):
            found = stored.get(change.body["id"])
            if change.error or not self._may_outdate(vector, change) or (found and not _writes(vector, change)):
                continue
            try:
                text = vector.text(merged[index])
                given = vector.found_in(vectors_of(change.body))
                if given is not None and not is_carried(vector, given, text, found):
                    continue
                bare = _bare(change.body, vector)
                changes[index] = change._replace(body=bare)
                if text:
                    texts[index] = text
                elif _writes(vector, change) and (found or not self._needs_object(changes[index])):
                    changes[index] = change._replace(body=without_vector(bare, vector))
            except ROW_ERRORS as error:
                changes[index] = change._replace(error=error)
        computed = yield from vector.compute(texts.values())
        for index, text in texts.items():
            change = changes[index]
            try:
                creation = change.creation and with_vector(_bare(change.creation, vector), vector, computed[text])
                changes[index] = change._replace(
                    body=with_vector(change.body, vector, computed[text]), creation=creation
                )
            except ValueError as error:
                changes[index] = change._replace(error=error)


def _writes(vector: DeclaredVector, change: Change) -> bool:
    return not change.body["properties"].keys().isdisjoint(vector.sources)


def _bare(body: JsonObject, vector: DeclaredVector) -> JsonObject:
    """Return a body without one of its vectors."""
    if vector.found_in(vectors_of(body)) is None:
        return body
    return omit(body, "vector", "vectors") | vector_fields(omit(vectors_of(body), *vector.names))
