"""Finds the rows of an import that may harm a stored object, and marks them for the rules in `_write.imported_rows`."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from weaviate._core.arguments import DEFAULT_VECTOR
from weaviate._core.definitions import (
    UNNAMED,
    names_of_hashes,
    own_vector_names,
    properties_by_name,
    vectors_by_name,
    without_dropped_vectors,
)
from weaviate._core.objects import vector_column
from weaviate._core.uuids import is_uuid, read_uuid
from weaviate._write import marks
from weaviate._write.imported_rows import ImportedRow
from weaviate.data.object_origin import read_uuid_of
from weaviate.types import is_mapping

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator

    from weaviate.files.plan.import_plan import ImportPlan
    from weaviate.files.plan.row_reader import Destination, ReadPart
    from weaviate.types import JsonObject

_DUMPED_UUID = "uuid"
"""The column in which other clients dump the uuids of objects. It is a key only if the call names it."""


def has_implied_key(plan: ImportPlan) -> bool:
    """Return True if uuids are derived from a column `id` that the call has not named as the key."""
    return plan.derives_uuids and plan.request.uuid is None


def has_dumped_uuids(destination: Destination) -> bool:
    """Return True if rows get random uuids, although one of their columns may have those of stored objects."""
    plan = destination.plan
    if destination.reader.uuids.has_key or plan.names.is_dropped(_DUMPED_UUID):
        return False
    return _DUMPED_UUID in plan.columns and plan.names.is_free(_DUMPED_UUID)


class DoubtfulRows:
    """Marks the rows that one reader has converted. With `may_erase`, it marks none for what they lack."""

    def __init__(self, destination: Destination, *, may_erase: bool) -> None:
        self.reader = destination.reader
        self._destination = destination
        self._plan = plan = destination.plan
        self._definition = definition = {} if may_erase else without_dropped_vectors(plan.definition or {})
        self._common_marks = marks.IMPLIED_KEY if has_implied_key(plan) else 0
        if plan.definition is None and not may_erase:  # any row may lack something
            self._common_marks |= marks.PARTIAL
        dropped = {plan.names.property_of(column) for column in plan.request.roles.dropped}
        self._properties = {name for name in properties_by_name(definition) if name not in dropped}
        # The reader leaves out the hashes of an export, because the server would hash them again.
        self._hashes = set(names_of_hashes(definition) if plan.source.classes else ())
        self._own_vectors = own_vector_names(definition) if definition else []
        self._lacking: dict[tuple[str, ...], set[str]] = {}

    def among(self, read: ReadPart) -> Iterator[ImportedRow]:
        """Yield the rows of a chunk whose stored objects must be read."""
        return self._keyed(read) if self.reader.uuids.has_key else self._copies(read)

    def _copies(self, read: ReadPart) -> Iterator[ImportedRow]:
        """Yield the rows without a key that come from a dump, or are typed objects that were read."""
        if self._plan.definition is None:
            return
        if has_dumped_uuids(self._destination):
            for row in read.part.rows:
                if row.__class__ is dict and is_uuid(uuid := row.get(_DUMPED_UUID)):
                    yield ImportedRow(read_uuid(uuid), {}, None, None, marks.COPY, key_column=_DUMPED_UUID)
        for item in read.part.items:
            if item.__class__ is not dict and (uuid := read_uuid_of(item, self._destination.tenant)):
                yield ImportedRow(uuid, {}, None, None, marks.COPY)

    def _keyed(self, read: ReadPart) -> Iterator[ImportedRow]:
        key_column = self._plan.names.uuid or ""
        for row, (values, uuid, vector) in zip(read.part.rows, read.entries, strict=True):
            if values.__class__ is not dict or uuid in read.new_uuids:
                continue
            properties = self._lacking_properties(row, values)
            vectors = self._lacking_vectors(row, vector) if self._own_vectors else ()
            if found := self._common_marks | (marks.PARTIAL if properties or vectors else 0):
                yield ImportedRow(
                    uuid,
                    values,
                    None,
                    None,
                    found,
                    lacking_properties=properties,
                    lacking_vectors=vectors,
                    key_column=key_column,
                )

    def _lacking_properties(self, row: JsonObject, values: JsonObject) -> Collection[str]:
        """Return the properties for which a row has neither a column nor a value."""
        columns = tuple(row)
        lacking = self._lacking.get(columns)
        if lacking is None:
            if len(self._lacking) > 100:  # sparse rows can all differ
                self._lacking.clear()
            written = {self.reader.properties.get(column) for column in columns} - self._hashes
            lacking = self._lacking[columns] = {name for name in self._properties if name not in written}
        return lacking if lacking.isdisjoint(values) else lacking.difference(values)

    def _lacking_vectors(self, row: JsonObject, vector: Any) -> Collection[str]:
        """Return the own vectors for which a row has neither a value, nor a column, nor an argument."""
        own = self._own_vectors
        if vector is not None and own == [UNNAMED] and not is_mapping(vector):  # the usual case
            return ()
        given = self._plan.request.given_vectors
        covered = {*given.embeds, *given.by_name}
        if vector is not None:
            covered.update(vector if is_mapping(vector) else [UNNAMED])
        covered.update(name for name, column in self.reader.vector_columns.items() if column in row)
        covered.update(name for name in (UNNAMED, *own) if self._plan.names.is_dropped(vector_column(name)))
        if not covered:
            return own
        of_class = vectors_by_name(self._definition)
        if len(of_class) == 1:  # the only vector needs no name
            return ()
        if covered - of_class.keys():  # the server may take the unnamed vector and `default` for each other
            covered |= {UNNAMED, DEFAULT_VECTOR}
        return [name for name in own if name not in covered]
