"""Reads the stored objects of rows that may come from an edited export, for the rule in `_write.exported_vectors`."""

from collections.abc import Iterator
from contextlib import suppress

from weaviate._core.arguments import DEFAULT_VECTOR
from weaviate._core.definitions import has_only_default_vector, vectorizers
from weaviate._core.objects import vectors_of
from weaviate._core.uuids import is_uuid
from weaviate._write import marks, rules
from weaviate._write.exported_vectors import repeated_vectors
from weaviate._write.write import PATCHES, Target, Traits, Write
from weaviate.connect.flow import Flow
from weaviate.exceptions import UnexpectedStatusCodeException
from weaviate.files.import_report import ROW_ERRORS, Note
from weaviate.files.steps.destination import Destination, ReadPart
from weaviate.files.steps.job_context import JobContext, Step
from weaviate.files.values.column_names import UUID_COLUMN
from weaviate.types import JsonObject, is_mapping

_MAX_MISMATCHES = 100
"""Comparing stops once this many rows differ from their stored vector and none matches: the rows are not an export."""


class TwinVectors(Step):
    """Drops a row's `vector` if it equals the stored vector but the text changes, so that the server vectorizes."""

    def __init__(self, job: JobContext) -> None:
        super().__init__(job)
        self._is_export = False
        self._different = 0
        self._can_read = True

    def applies_to(self, destination: Destination) -> bool:
        """Return True if columns that the call has not named may replace the vectors of a vectorizer."""
        plan, reader = destination.plan, destination.reader
        is_implicit = plan.request.vector is None and reader.vector_columns and reader.uuids.has_key
        # A backup is meant to bring back its vectors, whatever has happened to the texts since.
        return bool(is_implicit and not self._job.layout.shards and vectorizers(plan.definition or {}))

    def wants(self, read: ReadPart) -> bool:
        return any(True for _ in self._positions(read))

    def _positions(self, read: ReadPart) -> Iterator[int]:
        """Yield the positions of the rows whose vectors may be outdated."""
        may_be_export = self._can_read and (self._is_export or self._different < _MAX_MISMATCHES)
        if may_be_export and self.applies_to(read.destination):
            yield from (place for place, entry in enumerate(read.entries) if entry[2] is not None)

    def run(self, parts: list[ReadPart]) -> Flow[list[ReadPart]]:
        """Read the rows' stored objects, and remove each row's vector if it is the old embedding of a changed text.

        If rows look like an export but can't be compared, the user gets a note.
        """
        rows = [(read, position) for read in parts for position in self._positions(read)]
        for destination in dict.fromkeys(read.destination for read, _ in rows):
            own = [(read, position) for read, position in rows if read.destination is destination]
            stored = yield from self._read(destination, [read.entries[position][1] for read, position in own])
            target = self._job.target_of(destination)
            key = destination.plan.columns.get(UUID_COLUMN)
            may_have_twins = has_only_default_vector(destination.plan.definition) and key and is_uuid(key.first)
            for read, position in own:
                if found := stored.get(read.entries[position][1]):
                    with suppress(*ROW_ERRORS):  # the row fails when it is sent
                        yield from self._check(target, read, position, found)
                elif may_have_twins and not is_mapping(read.entries[position][2]):
                    self._say_unknown()
        return parts

    def _read(self, destination: Destination, uuids: list[str]) -> Flow[dict[str, JsonObject]]:
        """Return the stored objects with their vectors, by uuid.

        Returns {} without a request if the destination can have no objects yet, or if the import has
        `if_exists="skip"`. Also returns {} if the user lacks the permission to read, and then gives the user a note.
        """
        if not destination.may_have_objects or destination.plan.request.if_exists == "skip":
            return {}
        try:
            found = yield from self._job.look_up.find([(destination, uuids)])
            return (yield from self._job.look_up.listed(destination, found[destination], "vector"))
        except UnexpectedStatusCodeException as error:
            if error.status_code != 403:
                raise
            self._can_read = False
            if has_only_default_vector(destination.plan.definition):
                self._say_unknown()
            return {}

    def _check(self, target: Target, read: ReadPart, position: int, stored: JsonObject) -> Flow[None]:
        """Let the rules correct the vector of one row."""
        values, uuid, vector = read.entries[position]
        removed = dict.fromkeys(read.removed_properties(position) if target.kind in PATCHES else ())
        write = Write(uuid, removed | values, vector, Traits(), marks.VECTOR_COLUMN, stored=[stored])
        if not (self._is_export or repeated_vectors(write, stored)):
            self._different += bool(vectors_of(stored))
            return
        self._is_export = True
        yield from rules.check(target, write)
        read.change(position, values, uuid, write.vector)

    def _say_unknown(self) -> None:
        text = (
            f"vector is stored as the vector {DEFAULT_VECTOR}, so these texts are not embedded. "
            "If you have changed the texts of an export, drop that column too. Otherwise, name it"
        )
        self._job.say(Note(text, "vector", "vector"))
