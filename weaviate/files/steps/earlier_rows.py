"""Keep the rows of an import searchable: after an earlier run was killed, and if the server crashes."""

from __future__ import annotations

import logging
from collections import defaultdict
from contextlib import suppress
from typing import TYPE_CHECKING

from weaviate._core.arguments import count_text
from weaviate._core.definitions import has_places, vectorizers
from weaviate._core.uuids import PackedUuids
from weaviate.data.index_gaps import CHECK_ERRORS, IndexGaps, checks_indexes, log_gaps, repair_call
from weaviate.data.index_ledger import IndexLedger
from weaviate.data.index_queue import UnconfirmedGapsError
from weaviate.exceptions import WeaviateBaseError

if TYPE_CHECKING:
    from weaviate.batch.cut_writes import CutWrites
    from weaviate.connect.base_connection import BaseConnection
    from weaviate.connect.flow import Flow
    from weaviate.files.steps.destination import Destination, ReadPart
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
        if cuts and may_have_vectors and _may_replace(destination):
            cuts.watch(destination.class_name, destination.tenant, _stored_definition(destination))

    def note_skipped(self, destination: Destination, uuids: list[str], *, has_vectors: bool) -> None:
        """Record the rows that are skipped, because their objects exist."""
        if uuids and (has_vectors or destination.plan.request.vector is not None or _may_get_vectors(destination)):
            with suppress(TypeError, ValueError):  # a row with an invalid uuid fails
                self._skipped[destination].extend(uuids)

    @property
    def is_due(self) -> bool:
        """True if `finish` may have something to do."""
        return bool(self._written or self._skipped)

    def finish(self, connection: BaseConnection, level: str | None, request_seconds: float) -> Flow[None]:
        """Flush the indexes that the import has written to. Raise if an index lacks the object of a row."""
        if not checks_indexes(connection):
            return
        yield from self._written.finish(level, request_seconds)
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
