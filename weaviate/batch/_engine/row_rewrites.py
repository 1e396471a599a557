"""Write the objects of a batch anew after a cut, so that the indexes take them: first nudged, and then as they are.

The server has no conditional write. So a batch writes only its own rows, whole, and before they count as stored. It
can then replace another program's write, as any batch can, but it never mixes the two.
"""

from collections.abc import Callable, Collection, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import partial
from hashlib import sha256

from weaviate._core.definitions import (
    module_of,
    names_of_hashes,
    replication_factor,
    section,
    vectors_by_name,
    without_dropped_vectors,
)
from weaviate._core.objects import ObjectContent, vector_fields, vectors_of, writable_vectors
from weaviate._gaps.index_gaps import CHECK_ERRORS, ISOLATED, IndexGaps, checking_connection, repair_call
from weaviate._gaps.index_nudges import harm_of_nudge, nudged
from weaviate._server.catalog import visible_class
from weaviate._server.objects import has_content
from weaviate._server.patience import Patience
from weaviate._server.written_vectors import takes_default_name
from weaviate.batch._engine.chunks import Chunk
from weaviate.batch._engine.cut_writes import CutWrites, by_place
from weaviate.batch._engine.items import Item, batch_request
from weaviate.batch._engine.outcomes import item_results
from weaviate.batch._engine.unclear_outcomes import LOOKUPS_AT_ONCE, may_land_late, read_item
from weaviate.connect.base_connection import BaseConnection
from weaviate.connect.encoding import encode_json
from weaviate.connect.flow import Flow, Steps, concurrently
from weaviate.connect.operations import expect
from weaviate.exceptions import WeaviateBaseError, item_error
from weaviate.types import JsonObject

_RETRIES = 2
_SHRINK_AFTER_TIMEOUT = 4

_CHANGED = "a vector index lacks it, and it is no longer stored as it was sent"
_BESIDE_ISOLATED = "it is stored, but vector searches miss it. An earlier cut has hit other objects too"


class RowRewrites:
    """Writes the objects in doubt of one request anew.

    `level` is their consistency level. `patience` waits for a server that restarts. `on_error` gets each write that has
    failed, with its error and its seconds, because it may still land.
    """

    def __init__(
        self,
        connection: BaseConnection,
        cuts: CutWrites,
        level: str | None,
        patience: Patience | None,
        on_error: Callable[[Chunk, WeaviateBaseError, float], None],
    ) -> None:
        self._connection = checking_connection(connection)
        self._cuts = cuts
        self._level = level
        self._patience = patience or Patience(connection, "the batch", needs_response=True)
        self._on_error = on_error
        self._size = 0  # the most objects in one request

    def run(self, items: Sequence[Item]) -> Steps[dict[Item, str]]:
        """Write stored objects anew. Return the reason for each that may be out of an index, or may stay nudged."""
        failed: dict[Item, str] = {}
        for some in by_place(items).values():
            try:
                failed |= yield from self._connection.steps(self._rewrite(some))
            except CHECK_ERRORS as error:
                failed |= {item: _unrepaired(item, str(error)) for item in some}
        for item in failed:
            item.doubtful = True  # so it is not reported as absent
        return failed

    def _rewrite(self, items: list[Item]) -> Flow[dict[Item, str]]:
        """Write the objects of one class or tenant anew, and return the reason for each failure."""
        rows = {item: item.json for item in items}
        rows = {item: row for item, row in rows.items() if _nudged_row(row) or not item.is_bare}
        if not rows:
            return {}
        definition = yield from self._read_class(items[0].class_name)
        gaps = IndexGaps(self._connection, items[0].class_name, items[0].tenant, "import", definition=definition)
        if (yield from _were_spared(rows, gaps)):
            return {}
        if definition is None:
            self._warn_of_unknown_embeddings(rows)
            return (yield from self._close_gaps(rows, gaps, {}))
        if replication_factor(definition) > 1:  # a cut does not reach the writes of replicas
            return {}
        complete = yield from self._with_stored_embeddings(rows, definition)
        failed = yield from self._close_gaps(complete, gaps, definition)
        changed = [item for item in rows if item not in complete]
        return failed | (yield from _failures_for_gaps(changed, gaps, f"{_CHANGED}: {_advice(items[0])}"))

    def _close_gaps(
        self, rows: dict[Item, JsonObject], gaps: IndexGaps, definition: JsonObject
    ) -> Flow[dict[Item, str]]:
        """Write the rows anew that have a vector or a place, unless that would do harm."""
        rows = {item: row for item, row in rows.items() if _nudged_row(row)}
        names = {name for row in rows.values() for name in vectors_of(row)}
        if harm := harm_of_nudge(definition, names, self._connection.apis.release):
            return (yield from _failures_for_gaps(rows, gaps, f"it is stored, but a vector index lacks it. {harm}"))
        if any(item.follows_gap for item in rows) and (left := (yield from self._beside_other_component(rows, gaps))):
            return left
        return (yield from self._write_and_probe(rows, gaps))

    def _beside_other_component(self, rows: Collection[Item], gaps: IndexGaps) -> Flow[dict[Item, str]]:
        """Return failures for the missing rows, if an earlier run has isolated part of the graph with other objects.

        Only `repair_index` may write the objects of other requests. Rows that are written anew would join that isolated
        component, and would close the gaps by which `repair_index` finds it.
        """
        uuids = [item.uuid for item in rows]
        try:
            isolated = yield from gaps.isolated(uuids)
            if isolated.issubset(uuids):
                return {}
            missing = isolated.union((yield from gaps.find(uuids, were_cut=True)))
        except CHECK_ERRORS:  # a key that may not search, or queued vectors
            return {}
        return {item: f"{_BESIDE_ISOLATED}: {_advice(item)}" for item in rows if item.uuid in missing}

    def _read_class(self, name: str) -> Flow[JsonObject | None]:
        """Return a class, or None if it can't be read. Rows with their own vectors do without it."""
        try:
            return (yield from self._retried(partial(visible_class, name)))
        except WeaviateBaseError:
            return None

    def _warn_of_unknown_embeddings(self, rows: dict[Item, JsonObject]) -> None:
        if self._connection.apis.has_modules:
            without_vectors = [item for item, row in rows.items() if not vectors_of(row)]
            self._cuts.warn(without_vectors, "A batch was cut off, and its class could not be read")

    def _with_stored_embeddings(
        self, rows: dict[Item, JsonObject], definition: JsonObject
    ) -> Flow[dict[Item, JsonObject]]:
        """Give the rows the vectors that the server has computed for them, so that none is paid for again.

        A row is left out if its object has other content by now: another program has written it since.
        """
        declared = vectors_by_name(without_dropped_vectors(definition))
        embedded = {name for name, settings in declared.items() if module_of(settings) != "none"}
        complete = {item: row for item, row in rows.items() if embedded <= vectors_of(row).keys()}
        lacking = [item for item in rows if item not in complete]
        reads = [self._retried(partial(read_item, item, self._level)) for item in lacking]
        found = yield from concurrently(reads, LOOKUPS_AT_ONCE)
        for item, stored in zip(lacking, found, strict=True):
            if stored and (yield from has_content(stored, _with_hashes(rows[item], definition), definition)):
                complete[item] = rows[item] | vector_fields(writable_vectors(stored, definition))
        return complete

    def _write_and_probe(self, rows: dict[Item, JsonObject], gaps: IndexGaps) -> Flow[dict[Item, str]]:
        """Write rows anew, and once more those that have lost their links among the many nodes that were just deleted.

        A healthy graph has some nodes that no search reaches too, so these don't fail. A row that has joined an
        isolated component does. Writing it again would not help, because the component is as near as before.
        """
        if not rows:
            return {}
        failed = yield from self._write_twice(rows)
        try:
            missed, isolated = yield from gaps.probe([item.uuid for item in rows])
        except CHECK_ERRORS:  # a key that only writes, or queued vectors
            return failed
        failed = {item: ISOLATED for item in rows if item.uuid in isolated} | failed
        if again := {item: row for item, row in rows.items() if item.uuid in missed and item not in failed}:
            failed |= yield from self._write_twice(again)
        return failed

    def _write_twice(self, rows: dict[Item, JsonObject]) -> Flow[dict[Item, str]]:
        """Write all rows nudged, and then as they are. A cut can meet the second write too, so a retry repeats both."""
        changed = [_with_row(item, _nudged_row(row) or row) for item, row in rows.items()]
        true = [_with_row(item, row) for item, row in rows.items()]
        self._size = len(rows)  # one request takes all old nodes out of a graph before it links a new one

        def write_both() -> Flow[dict[Item, str]]:
            first = yield from self._write(changed)
            second = yield from self._write(true)
            reasons = [later or earlier for earlier, later in zip(first, second, strict=True)]
            return {item: _unrepaired(item, reason) for item, reason in zip(rows, reasons, strict=True) if reason}

        return (yield from self._retried(write_both))

    def _write(self, items: list[Item]) -> Flow[list[str | None]]:
        """Send objects, and return the server's error or None for each. Requests shrink if they are too large."""
        reasons: list[str | None] = []
        while part := items[len(reasons) : len(reasons) + self._size]:
            chunk = Chunk(part)
            request = batch_request(part, self._level, names_vectors=takes_default_name(self._connection.apis))
            started = self._connection.clock()
            try:
                response = expect((yield request), chunk.context, 200)
            except WeaviateBaseError as error:
                if getattr(error, "status_code", None) == 413 and len(part) > 1:
                    self._size = len(part) // 2
                    continue
                seconds = self._connection.clock() - started
                self._on_error(chunk, error, seconds)
                if may_land_late(error, seconds):
                    self._size = max(1, len(part) // _SHRINK_AFTER_TIMEOUT)
                raise
            results = item_results(response, part)
            reasons += ["the response has no result" if each is None else item_error(each) for each in results]
        return reasons

    def _retried[T](self, attempt: Callable[[], Flow[T]]) -> Flow[T]:
        return self._patience.retry_flow(attempt, retries=_RETRIES)


def unrepaired_gaps(connection: BaseConnection, items: Sequence[Item]) -> Steps[dict[Item, str]]:
    """Check stored objects after a cut, if there is no time to write them anew. Return the reason for each failure.

    If an index lacks one object, all of its class or tenant fail, because its neighbors may lack their links.
    """
    failed: dict[Item, str] = {}
    indexed = (item for item in items if _nudged_row(item.json) or not item.is_bare)
    for place, some in by_place(indexed).items():
        gaps = IndexGaps(connection, *place, "import")
        try:
            if not (yield from connection.steps(gaps.has_any([item.uuid for item in some], vectors_of(some[0].json)))):
                continue
            cause = "a flush with a timeout does not begin one"
        except CHECK_ERRORS as error:
            cause = str(error)
        failed |= {item: _unrepaired(item, cause) for item in some}
    for item in failed:
        item.doubtful = True  # so it is not reported as absent
    return failed


def _were_spared(rows: dict[Item, JsonObject], gaps: IndexGaps) -> Flow[bool]:
    """Return True if the rows were only turned away by a busy server or its proxy, and each index has them.

    After any other failure, a search for all of them proves too little, because it also finds nodes without links.
    """
    if not all(item.was_only_refused and not item.follows_gap for item in rows):
        return False
    with suppress(*CHECK_ERRORS):
        if all(index.filter_shows_gaps for index in (yield from gaps.indexes())):
            return not (yield from gaps.has_any([item.uuid for item in rows], vectors_of(next(iter(rows.values())))))
    return False


def _failures_for_gaps(items: Collection[Item], gaps: IndexGaps, reason: str) -> Flow[dict[Item, str]]:
    """Return `reason` for each object that an index lacks. This is for objects that may not be written anew."""
    missing = set((yield from gaps.find([item.uuid for item in items], were_cut=True)))
    return {item: reason for item in items if item.uuid in missing}


def _advice(item: Item) -> str:
    return f"call {repair_call(item.class_name, item.tenant)}"


def _unrepaired(item: Item, cause: str) -> str:
    return (
        "it is stored, but a write was cut off, so vector searches may miss it. "
        f"Write it again, and then {_advice(item)}. The repair failed: {cause}"
    )


def _with_hashes(row: JsonObject, definition: JsonObject) -> JsonObject:
    """Return a row with each value of the type `blobHash` as the server stores it."""
    # https://github.com/weaviate/weaviate/blob/v1.39.0/entities/schema/data_type_hash.go#L27-L30
    properties = section(row, "properties")
    blobs = {name: properties[name] for name in names_of_hashes(definition) if isinstance(properties.get(name), str)}
    return row | {"properties": properties | {name: sha256(blob.encode()).hexdigest() for name, blob in blobs.items()}}


def _nudged_row(row: JsonObject) -> JsonObject | None:
    changed = nudged(ObjectContent(section(row, "properties"), vectors_of(row)))
    return None if changed is None else row | {"properties": changed.properties} | vector_fields(changed.vectors)


def _with_row(item: Item, row: JsonObject) -> Item:
    """Return a copy of an item with other content. It goes over REST, which needs no fallback."""
    return replace(item, payload=encode_json(row, "item"), form=replace(item.form, is_message=False))
