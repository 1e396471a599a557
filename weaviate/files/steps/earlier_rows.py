"""Keep the rows of an import searchable: after an earlier run was killed, and if the server crashes.

Cost: rows with keys and vectors take one or two searches before each request, for objects that a killed run has left
out of the index. An import with vectors ends with one request that makes the server save its index.
"""

import logging
from collections import defaultdict
from collections.abc import Sequence
from contextlib import suppress

from weaviate._core.arguments import count_text, get_vector
from weaviate._core.definitions import has_places, vectorizers
from weaviate._core.objects import vectors_in
from weaviate._core.uuids import PackedUuids
from weaviate._gaps.index_gaps import CHECK_ERRORS, IndexGaps, checks_indexes, log_gaps, repair_call
from weaviate._gaps.index_ledger import IndexLedger
from weaviate._gaps.index_queue import UnconfirmedGapsError
from weaviate.batch._engine.cut_writes import CutWrites
from weaviate.connect.base_connection import BaseConnection
from weaviate.connect.flow import Flow
from weaviate.exceptions import WeaviateBaseError
from weaviate.files.rows import PART_ROWS
from weaviate.files.steps.destination import Destination, ReadPart
from weaviate.files.steps.job_context import JobContext
from weaviate.types import JsonObject

_ONE_SEARCH = 1000
"""The most skipped rows that one search can show to be indexed."""


class EarlierRows:
    """Tracks the indexes that an import writes to, and the objects that an earlier run may have left out of them."""

    def __init__(self, connection: BaseConnection) -> None:
        self._skipped = defaultdict["Destination", PackedUuids](PackedUuids)
        self._written = IndexLedger(connection, "the import")

    def note_sent(self, read: ReadPart, cuts: CutWrites | None, *, has_vectors: bool) -> None:
        """Record that rows are going to be sent. If they may replace stored objects, have `cuts` search before."""
        destination = read.destination
        may_have_vectors = has_vectors or _may_get_vectors(destination)
        if may_have_vectors or has_places(destination.plan.definition or {}):
            definition = _stored_definition(destination)
            self._written.note(destination.class_name, destination.tenant, definition, read.valid_uuids())
        if cuts and may_have_vectors and not read.is_indexed and _may_replace(destination):
            cuts.watch(destination.class_name, destination.tenant, _stored_definition(destination))

    def note_first_write(self, moment: float, request_seconds: float) -> None:
        """Record when the first write was sent, which is never if `moment` is infinite."""
        self._written.note_first_write(moment, request_seconds)

    def note_skipped(self, destination: Destination, uuids: list[str], *, has_vectors: bool) -> None:
        """Record the rows that are skipped, because their objects exist."""
        if uuids and (has_vectors or destination.plan.request.vector is not None or _may_get_vectors(destination)):
            with suppress(TypeError, ValueError):  # a row with an invalid uuid fails
                self._skipped[destination].extend(uuids)

    @property
    def is_due(self) -> bool:
        """True if `finish` may have something to do."""
        return bool(self._written or self._skipped)

    def prepare_finish(self, level: str | None) -> Flow[None]:
        """Send those requests of `finish` that may go beside the last rows."""
        return self._written.prepare_finish(level)

    def finish(
        self, connection: BaseConnection, level: str | None, request_seconds: float, failed: Sequence[str] = ()
    ) -> Flow[None]:
        """Flush the indexes that the import has written to. Raise if an index lacks a row that has not `failed`."""
        if not checks_indexes(connection):
            return
        yield from self._written.finish(level, request_seconds, failed=failed)
        problems: list[str] = []
        for destination, uuids in self._skipped.items():
            if missing := (yield from _find_gaps(connection, destination, uuids)):
                problems.append(
                    f"vector searches miss {count_text(len(missing), 'skipped object')} of {destination.class_name}, "
                    f"such as {missing[0]}, because an earlier write was cut off: "
                    f"call {repair_call(destination.class_name, destination.tenant)}"
                )
        if problems:
            raise WeaviateBaseError(f"All rows are sent or skipped, but {'. And '.join(problems)}")

    def finish_after(self, error: BaseException, level: str | None, request_seconds: float) -> Flow[None]:
        """Flush the indexes that the import has written to before it ends with `error`."""
        return self._written.finish_after(error, level, request_seconds)


class CheckAhead:
    """Checks the indexes for the next rows of an import while the earlier ones are in flight to a distant server.

    It only saves round trips. If a check does not pass, each later request searches first, as `note_sent` arranges.
    """

    def __init__(self, job: JobContext) -> None:
        self._job = job
        self._is_on = job.connection.saves_round_trips and checks_indexes(job.connection) and not job.is_dry
        self._gaps: IndexGaps | None = None

    def applies_to(self, destination: Destination) -> bool:
        """Return False for a stream, whose rows should not wait for more, and for rows that fit into one request."""
        if not (self._is_on and destination is self._job.main and _stored_definition(destination)):
            return False
        layout = destination.plan.layout
        is_short = layout.count is not None and layout.count <= PART_ROWS
        return _may_replace(destination) and not (layout.is_stream or is_short)

    def wants(self, read: ReadPart) -> bool:
        """Return True if a chunk should wait for a check. The target of a later typed object can't wait."""
        request = self._job.request
        if not self.applies_to(read.destination) or any(map(request.may_be_target, read.part.items)):
            return False
        has_vectors = any(vector is not None for _, _, vector in read.entries)
        return has_vectors or bool(request.given_vectors.embeds) or _may_get_vectors(read.destination)

    def passes(self, parts: Sequence[ReadPart]) -> Flow[bool]:
        """Return True if a check shows that no index lacks an object of these rows."""
        main = self._job.main
        connection, definition = self._job.connection, main.plan.definition
        self._gaps = self._gaps or IndexGaps(connection, main.class_name, main.tenant, "import", definition=definition)
        self._is_on = False
        with suppress(*CHECK_ERRORS):
            uuids = PackedUuids()  # which spells them as the server does
            uuids.extend([uuid for read in parts for uuid in read.valid_uuids()])
            given = vectors_in(parts[0].entries[0][2] if parts[0].entries else None)
            vectors = {name: get_vector(vector) for name, vector in given.items() if vector is not None}
            self._is_on = not (yield from self._gaps.has_any(sorted(set(uuids)), vectors))
        return self._is_on


def _find_gaps(connection: BaseConnection, destination: Destination, uuids: PackedUuids) -> Flow[list[str]]:
    """Return the objects that an index lacks. A check that fails is only logged, because nothing points to a cut."""
    name, tenant = destination.class_name, destination.tenant
    gaps = IndexGaps(connection, name, tenant, "import", definition=_stored_definition(destination))
    try:
        if len(uuids) <= _ONE_SEARCH and (yield from gaps.shows_all(list(uuids))):
            return []
        return (yield from gaps.find(uuids))
    except CHECK_ERRORS as error:
        level = logging.WARNING if isinstance(error, UnconfirmedGapsError) else logging.INFO
        log_gaps(name, tenant, f"The import could not check the vector index: {error}", level)
        return []


def _stored_definition(destination: Destination) -> JsonObject | None:
    """Return the class as the import has read it from the server, or None."""
    return destination.plan.definition if destination.may_have_objects else None


def _may_replace(destination: Destination) -> bool:
    """Return True if rows may have the uuids of stored objects. With `if_exists="skip"`, they are known to be new."""
    if destination.plan.request.if_exists == "skip" or not destination.reader.uuids.has_key:
        return False
    return (destination.may_have_objects and not destination.was_empty) or not destination.knows_class


def _may_get_vectors(destination: Destination) -> bool:
    """Return True if the server may compute a vector for a row."""
    definition = destination.plan.definition
    return definition is None or bool(vectorizers(definition))
