"""Check the vector indexes of a migration's new class, for the objects whose write may have been cut off.

These are the objects of a request that this run has seen fail, and all that an earlier run has written. They equal
their originals even if an index lacks them. See `weaviate.data.index_gaps`.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from weaviate._server.patience import may_be_restart
from weaviate.data.index_gaps import CHECK_ERRORS, IndexGaps, checks_indexes, first_failure, log_gaps
from weaviate.exceptions import MigrationError, WeaviateBaseError, WeaviateConnectionError

if TYPE_CHECKING:
    from collections.abc import Collection

    from weaviate.connect.base_connection import BaseConnection
    from weaviate.connect.flow import Flow
    from weaviate.migration.object_access import ObjectAccess
    from weaviate.migration.object_transfer import ObjectTransfer


class IndexChecks:
    """The checks of one run. In each call, `page` has the uuids at hand, and `earlier` those that the run has found."""

    def __init__(self, connection: BaseConnection, transfer: ObjectTransfer) -> None:
        self._connection = connection
        self._transfer = transfer
        self._gaps: dict[tuple[str, str | None], IndexGaps] = {}
        self._given_up: set[str | None] = set()

    def repair_copy(self, copy: ObjectAccess, page: Collection[str], earlier: Collection[str]) -> Flow[dict[str, str]]:
        """Repair objects of the copy, and return the reason for each that stays out of an index.

        Raises if the check fails, so that the original stays.
        """
        try:
            return (yield from self._repair(copy, page, earlier))
        except WeaviateBaseError as error:
            if isinstance(error, WeaviateConnectionError) or may_be_restart(error):
                raise  # the round is retried
            raise MigrationError(
                f"The vector index of {copy.name} may lack objects of a cut-off write, and its check failed: {error}. "
                "Apply the schema again. To do without the check, apply the old schema first, which removes the copy"
            ) from error

    def repair_refill(self, target: ObjectAccess, page: Collection[str], earlier: Collection[str]) -> Flow[None]:
        """Repair objects of a refilled class, or log that it may have gaps. It must not stay incomplete for that."""
        if target.tenant in self._given_up:
            return
        try:
            failed = yield from self._repair(target, page, earlier)
            cause = first_failure(failed) if failed else None
        except CHECK_ERRORS as error:
            cause = f"The migration could not check the vector index: {error}"
        if cause:
            self._given_up.add(target.tenant)
            log_gaps(target.name, target.tenant, cause)

    def rewritten(self, objects: ObjectAccess, page: Collection[str]) -> list[str]:
        """Return the uuids of a page whose objects a repair has given a new update time."""
        gaps = self._gaps.get((objects.name, objects.tenant))
        return [uuid for uuid in page if gaps and uuid in gaps.rewritten]

    def _repair(self, objects: ObjectAccess, page: Collection[str], earlier: Collection[str]) -> Flow[dict[str, str]]:
        cut = self._transfer.cut.intersection(page)
        if not (checks_indexes(self._connection) and (cut or earlier)):
            return {}
        place = objects.name, objects.tenant
        if place not in self._gaps:  # only the latest is kept, because a class can have a million tenants
            self._gaps = {place: IndexGaps(self._connection, *place, objects.level, "job")}
        failed = yield from self._gaps[place].repair(sorted(cut.union(earlier)), were_cut=True)
        self._transfer.cut -= cut
        return failed
