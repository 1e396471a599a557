"""Check the vector indexes of a migration's new class, for the objects whose write may have been cut off.

These are the objects of a request that this run has seen fail, all that an earlier run has written, and all that were
written before a restart of the server. They equal their originals even if an index lacks them. See
`weaviate._gaps.index_gaps`.

The copy is private, so it gets patches. A refilled class is in use, so it gets only whole objects, as from a batch.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import TYPE_CHECKING

from weaviate._core.definitions import reference_targets
from weaviate._core.objects import ObjectContent
from weaviate._gaps.index_gaps import CHECK_ERRORS, checks_indexes, log_gaps, repair_call
from weaviate._gaps.index_nudges import harm_of_nudge, nudged
from weaviate._gaps.index_repair import IndexRepair
from weaviate._server.patience import may_be_restart
from weaviate.connect.base_connection import BaseConnection
from weaviate.connect.flow import Flow
from weaviate.exceptions import MigrationError, WeaviateBaseError, WeaviateConnectionError
from weaviate.migration.objects.object_transfer import ObjectTransfer

if TYPE_CHECKING:
    from weaviate.migration.objects.object_access import ObjectAccess


class IndexChecks:
    """The checks of one run. In each call, `page` has the uuids at hand, and `earlier` those that the run has found."""

    def __init__(self, connection: BaseConnection, transfer: ObjectTransfer) -> None:
        self._connection = connection
        self._transfer = transfer
        self._gaps: dict[tuple[str, str | None], IndexRepair] = {}
        self._given_up: set[str | None] = set()

    def repair_copy(self, copy: ObjectAccess, page: Collection[str], earlier: Collection[str]) -> Flow[dict[str, str]]:
        """Repair objects of the copy, and return the reason for each that stays out of an index.

        Raises if the check fails, so that the original stays.
        """
        suspects = self._suspects(page, earlier)
        if not suspects:
            return {}
        try:
            failed = yield from self._gaps_of(copy).repair(suspects, were_cut=True)
        except WeaviateBaseError as error:
            if isinstance(error, WeaviateConnectionError) or may_be_restart(error):
                raise  # the round is retried
            raise MigrationError(
                f"The vector index of {copy.name} may lack objects of a cut-off write, and its check failed: {error}. "
                "Apply the schema again. To do without the check, apply the old schema first, which removes the copy"
            ) from error
        self._transfer.cut.difference_update(page)
        return failed

    def check_refill(
        self, target: ObjectAccess, page: Mapping[str, ObjectContent], earlier: Collection[str], *, may_overwrite: bool
    ) -> Flow[None]:
        """Write the objects of a refilled class anew that an index lacks. The end of the run reports the others.

        `page` has the objects that no other program has changed. `may_overwrite` is False once one has written to the
        class. The class must not stay incomplete for an index, so nothing raises here.
        """
        suspects = self._suspects(page, [uuid for uuid in earlier if uuid in page])
        if not suspects or target.tenant in self._given_up:
            return
        gaps = self._gaps_of(target)
        try:
            missing = yield from gaps.find(suspects, were_cut=True)
            if missing and may_overwrite:
                cut = yield from gaps.with_neighbors(missing, suspects)
                yield from write_anew(target, {uuid: page[uuid] for uuid in cut}, self._connection.apis.release)
                missing = yield from gaps.find(cut, were_cut=True)
        except CHECK_ERRORS as error:
            self._given_up.add(target.tenant)
            log_gaps(target.name, target.tenant, f"The migration could not check the vector index: {error}")
            return
        self._transfer.cut.difference_update(page)
        if missing:
            log_gaps(target.name, target.tenant, "A write of the migration was cut off")  # the run may not end
            reason = f"it is stored, but a vector index lacks it: call {repair_call(target.name, target.tenant)}"
            self._transfer.half_stored.add(target.name, target.tenant, dict.fromkeys(missing, reason))

    def rewritten(self, objects: ObjectAccess, page: Collection[str]) -> list[str]:
        """Return the uuids of a page whose objects a repair has given a new update time."""
        gaps = self._gaps.get((objects.name, objects.tenant))
        return [uuid for uuid in page if gaps and uuid in gaps.rewritten]

    def _suspects(self, page: Collection[str], earlier: Collection[str]) -> list[str]:
        if not checks_indexes(self._connection):
            return []
        return sorted(self._transfer.cut.intersection(page).union(earlier))

    def _gaps_of(self, objects: ObjectAccess) -> IndexRepair:
        place = objects.name, objects.tenant
        if place not in self._gaps:  # only the latest is kept, because a class can have a million tenants
            self._gaps = {place: IndexRepair(self._connection, *place, "job", level=objects.level)}
        return self._gaps[place]


def write_anew(target: ObjectAccess, objects: Mapping[str, ObjectContent], release: tuple[int, ...]) -> Flow[None]:
    """Write objects nudged, and then as they are. Those that another program has changed or deleted stay so."""
    references = reference_targets(target.definition).keys()
    true: dict[str, ObjectContent] = {}
    changed: dict[str, ObjectContent] = {}
    for uuid, item in (yield from target.read(objects)).items():
        content = target.content(item)
        is_own = target.differences(item, objects[uuid]) <= references
        is_safe = is_own and not harm_of_nudge(target.definition, content.vectors, release)
        if is_safe and (other := nudged(content)):
            true[uuid] = content
            changed[uuid] = other
    try:
        yield from target.write(changed)
    except WeaviateBaseError:
        yield from target.write(true)  # the failed request may have stored the nudged ones
        raise
    yield from target.write(true)
