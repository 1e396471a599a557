"""Decide which objects of a batch an index may lack, because a write of them was cut off. See `index_gaps`.

The cut may have met a request of this batch, or of an earlier run that was killed. `row_rewrites` closes the gaps.
"""

import logging
from collections.abc import Iterable, Sequence

from weaviate._core.objects import vectors_of
from weaviate._gaps.index_gaps import (
    CHECK_ERRORS,
    IndexGaps,
    checking_connection,
    checks_indexes,
    log_gaps,
    may_have_gaps,
)
from weaviate._server.error_texts import is_tenant_missing
from weaviate._server.patience import may_pass
from weaviate.batch._engine.items import Item
from weaviate.connect.base_connection import BaseConnection
from weaviate.connect.flow import Steps
from weaviate.exceptions import WeaviateTimeoutError
from weaviate.types import JsonObject

type Place = tuple[str, str | None]
"""A class name, and a tenant or None."""


class CutWrites:
    """The knowledge of one block or job about cuts. It tells the user once for each place to repair the index."""

    def __init__(self, connection: BaseConnection) -> None:
        self._connection = connection
        self._warned: set[Place] = set()
        self._watched: dict[Place, IndexGaps | None] = {}  # None after a check has failed
        self._suspects: set[tuple[str, str | None, str]] = set()

    def forget(self) -> None:
        """Start over for the next block."""
        self._warned = set()

    def watch(self, name: str, tenant: str | None, definition: JsonObject | None) -> None:
        """Have each request to a class or tenant search first, because a killed run may have stored its objects."""
        if (name, tenant) not in self._watched and checks_indexes(self._connection):
            self._watched[name, tenant] = IndexGaps(self._connection, name, tenant, "import", definition=definition)

    def suspect(self, name: str, tenant: str | None, uuids: Iterable[str]) -> None:
        """Have the next write of each of these objects index it anew, because a cut has met it."""
        self._suspects.update((name, tenant, uuid) for uuid in uuids)

    def look_before(self, connection: BaseConnection, items: Sequence[Item]) -> Steps[None]:
        """Mark the objects of a request that an earlier run may have left out of an index.

        If an index lacks one object of a watched place, all are marked, because its neighbors may lack their links.
        """
        if self._suspects:
            self._mark_suspects(items)
        if not self._watched:
            return
        for place, some in by_place(item for item in items if not (item.doubtful or item.follows_gap)).items():
            if (yield from self._has_gap(connection, place, some)):
                for item in some:
                    item.follows_gap = True

    def _mark_suspects(self, items: Sequence[Item]) -> None:
        for item in items:
            key = item.class_name, item.tenant, item.uuid
            if key in self._suspects:
                self._suspects.discard(key)
                item.follows_gap = True

    def _has_gap(self, connection: BaseConnection, place: Place, items: Sequence[Item]) -> Steps[bool]:
        gaps = self._watched.get(place)
        if gaps is None:
            return False
        check = gaps.has_any(list({item.uuid for item in items}), vectors_of(items[0].json))
        try:
            return (yield from checking_connection(connection).steps(check))
        except CHECK_ERRORS as error:
            # Most often nothing points to a cut: vectors are queued, or the key is one that only writes.
            if isinstance(error, WeaviateTimeoutError) or not may_pass(error):
                self._watched[place] = None
            if not is_tenant_missing(str(error)):
                log_gaps(*place, f"The import could not check the vector index: {error}", logging.INFO)
            return False

    def in_doubt(self, items: Iterable[Item]) -> list[Item]:
        """Return the objects that were in a request which may have been cut off."""
        doubtful = [
            item
            for item in items
            if (item.doubtful or item.follows_gap) and item.kind == "object" and not item.is_acknowledged
        ]
        return doubtful if doubtful and may_have_gaps(self._connection) else []

    def latest_in_doubt(self, stored: Sequence[Item]) -> list[Item]:
        """Return the last of the `stored` objects for each uuid that is in doubt. An earlier one would undo it."""
        keys = {item.key for item in self.in_doubt(stored)}
        if not keys:
            return []
        return list({item.key: item for item in stored if item.key in keys}.values())

    def warn(self, items: Iterable[Item], cause: str = "A batch was cut off") -> None:
        """Log a line for each class and tenant of the objects in doubt, which may never be written anew."""
        for place in by_place(self.in_doubt(items)):
            if place not in self._warned:
                self._warned.add(place)
                log_gaps(*place, cause)


def by_place(items: Iterable[Item]) -> dict[Place, list[Item]]:
    """Group items by their class and tenant."""
    places: dict[Place, list[Item]] = {}
    for item in items:
        places.setdefault((item.class_name, item.tenant), []).append(item)
    return places
