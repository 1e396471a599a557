"""Check that the vector indexes of a migration's new class have the objects whose write may have been cut off.

These are the objects of a request that this run has seen fail, all that an earlier run has written, and all that were
written before a restart of the server. They equal their originals even if an index lacks them. See
`weaviate._gaps.index_gaps`.

No program uses the copy yet, so it is repaired by patches. A refilled class is in use, so it is repaired only by
writing whole objects, as a batch does.
"""

from collections.abc import Collection, Mapping

from weaviate._core.definitions import reference_targets
from weaviate._core.objects import ObjectContent
from weaviate._gaps.index_gaps import CHECK_ERRORS, checks_indexes, log_gaps, repair_call
from weaviate._gaps.index_nudges import harm_of_nudge, nudged
from weaviate._gaps.index_repair import IndexRepair
from weaviate._server.patience import may_be_restart
from weaviate.connect.base_connection import BaseConnection
from weaviate.connect.flow import Flow
from weaviate.exceptions import MigrationError, WeaviateBaseError, WeaviateConnectionError
from weaviate.migration.objects.object_access import ObjectAccess
from weaviate.migration.objects.object_transfer import ObjectTransfer


class IndexChecks:
    """Finds and repairs the objects that a vector index lacks, during one run of a migration.

    In each method, `page` has the objects at hand. `earlier` has the uuids of those that were stored before this
    attempt, and so are checked even if no write has failed.
    """

    def __init__(self, connection: BaseConnection, transfer: ObjectTransfer) -> None:
        self._connection = connection
        self._transfer = transfer
        self._gaps: dict[tuple[str, str | None], IndexRepair] = {}
        self._given_up: set[str | None] = set()

    def repair_copy(self, copy: ObjectAccess, page: Collection[str], earlier: Collection[str]) -> Flow[dict[str, str]]:
        """Add objects of the copy to the vector indexes that lack them. Return the reason for each that failed.

        Raises if the indexes can't be checked, so that the source is not deleted.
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
        """Rewrite the objects of a refilled class that a vector index lacks, and record those that stay missing.

        `page` has the objects that no other program has changed. `may_overwrite` is False once another program has
        written to the class. A failed check is only logged, because an error would leave the class incomplete.
        """
        suspects = self._suspects(page, [uuid for uuid in earlier if uuid in page])
        if not suspects or target.tenant in self._given_up:
            return
        gaps = self._gaps_of(target)
        try:
            missing = yield from gaps.find(suspects, were_cut=True)
            if missing and may_overwrite:
                cut = yield from gaps.with_neighbors(missing, suspects)
                yield from rewrite_objects(target, {uuid: page[uuid] for uuid in cut}, self._connection.apis.release)
                missing = yield from gaps.find(cut, were_cut=True)
        except CHECK_ERRORS as error:
            self._given_up.add(target.tenant)
            log_gaps(target.name, target.tenant, f"The migration could not check the vector index: {error}")
            return
        self._transfer.cut.difference_update(page)
        if missing:
            log_gaps(target.name, target.tenant, "A write of the migration was cut off")  # the run may not end
            self._transfer.half_stored.add(target.name, target.tenant, unindexed_reasons(target, missing))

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


def unindexed_reasons(target: ObjectAccess, uuids: Collection[str]) -> dict[str, str]:
    """Return the text for a report, by uuid, for objects that a vector index still lacks."""
    reason = f"it is stored, but a vector index lacks it: call {repair_call(target.name, target.tenant)}"
    return dict.fromkeys(uuids, reason)


def rewrite_objects(target: ObjectAccess, objects: Mapping[str, ObjectContent], release: tuple[int, ...]) -> Flow[None]:
    """Make the server index objects again: write each with a slightly changed vector, and then as it was.

    The server does not index an unchanged object again. Objects that another program has changed or deleted are
    skipped.
    """
    references = reference_targets(target.definition).keys()
    original: dict[str, ObjectContent] = {}
    changed: dict[str, ObjectContent] = {}
    for uuid, item in (yield from target.read(objects)).items():
        content = target.content(item)
        is_own = target.differences(item, objects[uuid]) <= references
        is_safe = is_own and not harm_of_nudge(target.definition, content.vectors, release)
        if is_safe and (other := nudged(content)):
            original[uuid] = content
            changed[uuid] = other
    try:
        yield from target.write(changed)
    except WeaviateBaseError:
        yield from target.write(original)  # the failed request may have stored the nudged ones
        raise
    yield from target.write(original)
