"""Puts stored objects back into an index that lacks them, by patching them. `index_gaps` finds these objects.

The server has no conditional write, so a patch can put an older vector under another program's newer text. Therefore
only `schema.repair_index` patches, and a migration in its private copy, to which no other program writes.
"""

from __future__ import annotations

import logging
from collections.abc import Callable, Collection, Mapping, Sequence
from functools import partial
from itertools import islice
from typing import TYPE_CHECKING, Any

from weaviate._core.arguments import batched, count_text
from weaviate._core.definitions import module_of, section, vectors_by_name, without_dropped_vectors
from weaviate._core.objects import ObjectContent, vector_fields, writable_vectors
from weaviate._core.terminal import progress_bar
from weaviate._core.uuids import PackedUuids
from weaviate._gaps.index_flush import try_to_flush
from weaviate._gaps.index_gaps import ISOLATED, IndexGaps, Occasion, missing_from_any
from weaviate._gaps.index_nudges import harm_of_nudge, nudged
from weaviate._scan.object_reader import ObjectReader
from weaviate._server.objects import get_object
from weaviate._server.patience import Patience
from weaviate.connect import operations
from weaviate.connect.base_connection import BaseConnection
from weaviate.connect.flow import Flow, concurrently
from weaviate.connect.operations import expect
from weaviate.exceptions import WeaviateBaseError
from weaviate.types import JsonObject

if TYPE_CHECKING:
    from weaviate._gaps.index_searches import Probe, VectorIndex


_REPAIRS_PER_ROUND = 20
_REPAIRS_AT_ONCE = 4
_MOST_LISTED = 1000

_COMPONENT_ROUNDS = 8
"""The most rounds of writes that dissolve an isolated component. In each, a few objects can join what is left of it."""

_UNREPAIRED = "it is stored, but a vector index lacks it, and writing it again does not repair that"
_UNLINKED = "it is stored, but an hnsw graph does not link it to the other objects. Rebuild the index"
_RACED = "another program changed it during the repair, which may have undone its new vector. Write it again"
_LOG = logging.getLogger("weaviate")


class IndexRepair(IndexGaps):
    """Checks and repairs the indexes of one class or tenant. `level` is the consistency level of the patches."""

    def __init__(
        self,
        connection: BaseConnection,
        name: str,
        tenant: str | None,
        occasion: Occasion,
        *,
        level: str | None = None,
        run: Callable[[Callable[[], Flow[Any]]], Flow[Any]] | None = None,
    ) -> None:
        super().__init__(connection, name, tenant, occasion, run=run)
        self._level = level
        self.rewritten: dict[str, None] = {}
        """The uuids of all objects that were written again, also by a repair that has failed."""

    def repair(self, uuids: Collection[str], *, were_cut: bool = False) -> Flow[dict[str, str]]:
        """Write those objects again that an index lacks. Return the reason, by uuid, for each that is still missing."""
        gaps = yield from self._find_by_index(uuids, were_cut=were_cut)
        missing = missing_from_any(gaps)
        before = len(self.rewritten)
        failed: dict[str, str] = {}
        if missing:
            # The graphs come first, because the missing objects would join their isolated components.
            failed |= yield from self._repair_graphs(gaps, missing, uuids)
            failed |= yield from self._close_gaps(gaps, missing)
        if self._occasion == "call" and not failed:
            for index in self._probed_graphs(gaps):
                failed |= yield from self._repair_small_graph(index, uuids)
        if repaired := sum(uuid not in failed for uuid in islice(self.rewritten, before, None)):
            _LOG.warning("%s: repaired %s that a vector index lacked", self._name, count_text(repaired))
        return failed

    def _close_gaps(self, gaps: dict[VectorIndex, list[str]], missing: list[str]) -> Flow[dict[str, str]]:
        """Write the `missing` objects again, and return the reason for each that an index still lacks.

        Each object gets two tries, because a restart can cut off a repair too.
        """
        failed: dict[str, str] = {}
        for _ in range(2):
            failed |= yield from self._rewrite_all(missing)
            for index, uuids in gaps.items():
                gaps[index] = yield from self._still_missing(index, [uuid for uuid in uuids if uuid not in failed])
            missing = missing_from_any(gaps)
        # A patch that has succeeded puts a place into its index. Among many equal places, no search reaches some.
        lacking = {index: uuids for index, uuids in gaps.items() if index.proves_gaps}
        return failed | dict.fromkeys(missing_from_any(lacking), _UNREPAIRED)

    # Nodes without links

    def _repair_graphs(
        self, gaps: dict[VectorIndex, list[str]], missing: list[str], uuids: Collection[str]
    ) -> Flow[dict[str, str]]:
        """Repair the links in hnsw graphs of the objects that were written together with the `missing` ones.

        The request that was cut off may have left them without links. Return the reason for each failure, by uuid.
        """
        graphs = self._probed_graphs(gaps)
        if not graphs:
            return {}
        suspects = yield from self.with_neighbors(missing, uuids)
        failed: dict[str, str] = {}
        for index in graphs:
            lacking = set(gaps[index])
            if self._occasion == "call":
                yield from index.unreached(uuids)
            yield from index.find_main_component(gaps[index])
            failed |= yield from self._repair_graph(index, [uuid for uuid in suspects if uuid not in lacking], uuids)
        return failed

    def _repair_small_graph(self, index: VectorIndex, uuids: Collection[str]) -> Flow[dict[str, str]]:
        """Write the objects of a small class again that the index has, but that searches miss. Return the failures.

        A crash can end the commit log of an index after its last nodes, and before their links. And after a restart, no
        search passes through the node of a deleted object. An object that is written again can take the only link to
        another one, so each round looks at the whole class.
        """
        unreached = yield from index.unreached(uuids)
        if not (yield from index.stored(unreached)):
            return {}
        probes = yield from index.probe_after_cut(list(uuids))
        left = _unlinked(probes) | {uuid: _UNLINKED for uuid, probe in probes.items() if probe.is_missed}
        for _ in range(_COMPONENT_ROUNDS):
            if not left:
                break
            if failed := (yield from self._rewrite_all(list(left))):
                return failed
            yield from self._queue.wait()
            yield from index.unreached(uuids)
            left = _unlinked((yield from index.probe_after_cut(list(uuids))))
        return left

    def _repair_graph(self, index: VectorIndex, suspects: list[str], uuids: Collection[str]) -> Flow[dict[str, str]]:
        """Search for each of the `suspects` by its own vector, and repair what the searches show. Return the failures.

        Each round writes the missed objects again, and the members of isolated components. The rounds end when no
        search ends in such a component. `repair_index` also goes on until no search misses its object.
        """
        is_strict = self._occasion == "call"
        for _ in range(_COMPONENT_ROUNDS):
            probes = yield from index.probe_after_cut(suspects)
            missed = [uuid for uuid, probe in probes.items() if probe.is_missed]
            diverted = [uuid for uuid, probe in probes.items() if probe.isolated]
            isolated = {member for probe in probes.values() for member in probe.isolated}
            # A migration tracks the update times of its page, so it must not write any other object.
            if self._occasion == "job" and not isolated.issubset(uuids):
                return dict.fromkeys(sorted(isolated.intersection(uuids)), ISOLATED)
            # The first node of an isolated component is a suspect. Once it is gone, the others can leave.
            members = sorted(isolated, key=lambda member: member not in probes)
            failed = yield from self._rewrite_all(list(dict.fromkeys(members + missed)))
            if failed or not (isolated or (is_strict and _unlinked(probes))):
                return failed
            yield from self._queue.wait()
            if is_strict:
                yield from index.unreached(uuids)
            suspects = list(dict.fromkeys(members + missed + diverted))
        probes = yield from index.probe_after_cut(suspects)
        return _unlinked(probes) if is_strict else _isolated(probes)

    # Writes

    def _rewrite_all(self, uuids: Sequence[str]) -> Flow[dict[str, str]]:
        """Write objects again, and return the reason for each failure.

        Unless the user has asked for the repair, give up after a round in which all have failed.
        """
        failed: dict[str, str] = {}
        with self._bar("Repairing", len(uuids)) as advance:
            for number, some in enumerate(batched(uuids, _REPAIRS_PER_ROUND), 1):
                reasons = yield from concurrently([self._rewrite(uuid) for uuid in some], _REPAIRS_AT_ONCE)
                failures = {uuid: reason for uuid, reason in zip(some, reasons, strict=True) if reason}
                failed |= failures
                if len(failures) == len(some) and self._occasion != "call":
                    return failed | dict.fromkeys(uuids[number * _REPAIRS_PER_ROUND :], failures[some[0]])
                advance(len(some))
        return failed

    def _rewrite(self, uuid: str) -> Flow[str | None]:
        """Make the server index an object again, by a tiny change and its reversal. Return the reason if that fails.

        Both writes are patches, which leave the other values and the references alone, and create no object that was
        deleted meanwhile. They undo a vector that another program writes after the read. That is noticed only if the
        program changes a property too.
        """
        try:
            before = yield from self._read(uuid)
            changed = before and nudged(before)
            if not (before and changed):
                return None
            if harm := self._harm_of_rewrite(before.vectors.keys()):
                return f"{_UNREPAIRED}. {harm}"
            self.rewritten[uuid] = None
            yield from self._change_and_restore(uuid, _patch_from(before, changed), _patch_from(changed, before))
            after = yield from self._read(uuid)
        except WeaviateBaseError as error:
            return f"{_UNREPAIRED}. The repair failed: {error}"
        return _RACED if after and after.properties != before.properties else None

    def _read(self, uuid: str) -> Flow[ObjectContent | None]:
        read = partial(
            get_object, uuid, self._name, include="vector", consistency_level=self._level, tenant=self._tenant
        )
        stored: JsonObject | None = yield from self._run(read)
        return (
            ObjectContent(section(stored, "properties"), writable_vectors(stored, self._definition)) if stored else None
        )

    def _harm_of_rewrite(self, names: Collection[str]) -> str | None:
        """Return the reason not to write an object that has the vectors with these names, or None."""
        declared = vectors_by_name(without_dropped_vectors(self._definition))
        if any(module_of(settings) != "none" and name not in names for name, settings in declared.items()):
            return "A repair would pay for the embedding that it lacks"
        return harm_of_nudge(self._definition, names, self._connection.apis.release)

    def _change_and_restore(self, uuid: str, change: JsonObject, original: JsonObject) -> Flow[None]:
        restore = partial(self._patch, uuid, original)
        try:
            yield from self._run(partial(self._patch, uuid, change))
        except WeaviateBaseError as error:
            if getattr(error, "status_code", None) != 403:  # any other failed patch may have been stored
                yield from self._run(restore)
            raise
        yield from self._run(restore)

    def _patch(self, uuid: str, fields: JsonObject) -> Flow[None]:
        body: JsonObject = {"class": self._name, "id": uuid, **fields}
        if self._tenant is not None:
            body["tenant"] = self._tenant
        patch = operations.objects_class_patch.build(self._name, uuid, body=body, consistency_level=self._level)
        expect((yield patch), "Repair object", 204, 404)


def _isolated(probes: Mapping[str, Probe]) -> dict[str, str]:
    return {member: ISOLATED for probe in probes.values() for member in probe.isolated}


def _unlinked(probes: Mapping[str, Probe]) -> dict[str, str]:
    """Return a reason, by uuid, for each object that is in an isolated component or lacks its links."""
    return _isolated(probes) | {uuid: _UNLINKED for uuid, probe in probes.items() if probe.needs_links}


def _patch_from(old: ObjectContent, new: ObjectContent) -> JsonObject:
    """Return the fields of a patch: the properties that differ, and all vectors, so that none is computed again."""
    properties = {name: value for name, value in new.properties.items() if value != old.properties[name]}
    return {"properties": properties, **vector_fields(new.vectors)}


def _describe_failures(failed: dict[str, str]) -> str:
    """Return the text of an error for the objects that could not be repaired. `failed` has at least one."""
    (uuid, reason), *others = failed.items()
    text = f"{count_text(len(failed))} could not be repaired. The first is {uuid}: {reason}"
    listed = ", ".join(uuid for uuid, _ in others[:_MOST_LISTED])
    more = f", and {len(others) - _MOST_LISTED} more" if len(others) > _MOST_LISTED else ""
    return f"{text.rstrip('.')}. The others are {listed}{more}" if others else text


def repair_class(connection: BaseConnection, name: str, tenant: str | None) -> Flow[list[str]]:
    """Repair all objects of a class or tenant that an index lacks, and return their uuids."""
    patience = Patience(connection, "the repair", needs_response=True)
    reader = ObjectReader(
        connection,
        name,
        where=None,
        exact=False,
        tenant=tenant,
        consistency_level=None,
        batch_size="auto",
        properties=[],
        patience=patience,
    )
    reader.read_only_uuids()

    def run[T](attempt: Callable[[], Flow[T]]) -> Flow[T]:
        return patience.retry_flow(partial(reader.shards.read, attempt), name)

    repair = IndexRepair(connection, name, tenant, "call", run=run)
    has_indexes = (yield from repair.indexes()) and not connection.apis.is_local_mode
    uuids = PackedUuids()
    with progress_bar(f"Listing {name}", None, wanted=None) as advance:
        while (page := (yield from reader.next_page())) and has_indexes:  # the first page raises for a wrong tenant
            uuids.extend([item["id"] for item in page])
            advance(len(page))
    failed = yield from repair.repair(uuids)
    if repair.rewritten:
        yield from try_to_flush(connection, repair.class_name, {tenant: repair.rewritten})
    if failed:
        raise WeaviateBaseError(f"Repair the vector index of {name}: {_describe_failures(failed)}")
    return sorted(repair.rewritten)  # their repairs ran side by side, in no fixed order
