"""The sink of an import: puts objects into the queue of a batch engine, and traces each failure back to its row."""

import pickle
from array import array
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from itertools import chain
from tempfile import SpooledTemporaryFile
from typing import Any, NamedTuple

from weaviate._core.arguments import batched, beacon_of, target_of
from weaviate._core.error_causes import Cause, cause_of
from weaviate._core.hints import describe_vectors, is_about_vector_names, with_advice
from weaviate._core.objects import links_of
from weaviate._given.typed_checks import check_declared
from weaviate._given.typed_objects import Sent, model_of
from weaviate._objects.late_references import Linked, Unlinked, is_batch_enough, link_before_batch
from weaviate._server.error_texts import is_tenancy_wrong
from weaviate.batch._engine.engine import Engine
from weaviate.batch._engine.item_encoding import Form, beacon_uuids, encode_object, encode_reference
from weaviate.batch._engine.senders import Sender
from weaviate.batch.payloads import item_of
from weaviate.batch.results import FailedItem
from weaviate.connect.flow import Flow
from weaviate.files.import_report import ROW_ERRORS
from weaviate.files.options.import_request import ImportRequest
from weaviate.types import JsonObject

LINKED_ROWS = 2000
"""A round ends, and its cross-references are sent, once this many rows were stored without them."""

_MAX_FAILURES = 1000
_SPOOLED_BYTES = 2**24


class LinkedRow(NamedTuple):
    """A row that was stored without its cross-references, because one of their targets was missing.

    `number` counts such rows in a round, and `position` is its index among all rows of the round. `key` is its class,
    tenant and uuid. `payload` is the whole object, and `beacons` has the references that it lacks, by property.
    """

    number: int
    position: int
    key: tuple[str, str | None, str]
    payload: bytes
    beacons: dict[str, list[str]]


class Writes(NamedTuple):
    """A chunk of objects for one class and tenant. Each entry has properties or an error, a uuid and a vector.

    `numbers`, `lines`, `repeats` and `given` have an item for each entry, if they are not empty. `given` has the user's
    objects. `deferrable` names the references that may have later targets, and is None if the class has no references.
    """

    request: ImportRequest
    definition: JsonObject | None
    entries: Sequence[tuple[Any, str, Any]]
    numbers: Sequence[int]
    lines: Sequence[int]
    repeats: Sequence[int]
    given: Sequence[Any]
    sent_at: Callable[[int], Sent | None]
    deferrable: list[str] | None
    is_stream: bool
    is_unchanged: bool


class RowQueue:
    """Queues rows in rounds. Each round sends the objects first, and then the cross-references that they still lack.

    References go with their object. If the server refuses that for a missing target, the engine stores the object
    without them. With tenants, and in a class that needs more than the reference batch, they are best added when all
    targets exist, so there is only one round.

    If `on_failure` is given, it is called with each failed row instead of collecting the rows in `failed`. Memory then
    does not grow with the number of failures.
    """

    def __init__(
        self,
        engine: Engine,
        on_failure: Callable[[FailedItem], None] | None,
        count_failures: Callable[[list[tuple[str, str | None, str]]], None],
    ) -> None:
        self._engine = engine
        self._count_failures = count_failures
        self._on_failure = on_failure
        self.failed: list[FailedItem] = []
        self.accepted = 0
        """The number of rows that the server stored in finished rounds, including rows that were replaced later."""
        self._definitions: dict[str, JsonObject] = {}
        self._start_round()

    def _start_round(self) -> None:
        self._size = 0
        self.linked = 0  # the number of rows in the spool
        self._references = 0
        self._spooled_bytes = 0
        self._linked_until = -1  # the number of the last row whose cross-references were queued
        self._link_errors: dict[int, str] = {}
        self._is_only_round = False
        self._lines = array("I")
        self._numbers: list[Sequence[int]] = []
        self._latest: dict[tuple[str, str | None, str], int] = {}
        self._spool: SpooledTemporaryFile[bytes] | None = None

    @property
    def is_full(self) -> bool:
        """Return True if the queued rows should be completed now, by sending their references and counting results.

        That is the case after `LINKED_ROWS` rows that lack cross-references. With `on_failure`, it is also the case
        after `_MAX_FAILURES` failures. The result is always False if references wait for the end of the import.
        """
        has_failures = self._on_failure is not None and self._engine.queue.number_failed() >= _MAX_FAILURES
        return (self.linked >= LINKED_ROWS or has_failures) and not self._is_only_round

    @property
    def uses_file(self) -> bool:
        """Return True if the rows with cross-references have spilled from memory to a temporary file."""
        return self._spooled_bytes > _SPOOLED_BYTES

    def put(self, writes: Writes, refuse: Callable[[int, Exception], FailedItem]) -> None:
        """Encode and queue objects. `refuse` returns the failure for the position of one that can't be sent."""
        tenant = writes.request.tenant
        if writes.is_unchanged:
            self.accepted += len(writes.entries)
            typed = [position for position, item in enumerate(writes.given) if item.__class__ is not dict]
            for position in typed:
                if sent := writes.sent_at(position):
                    sent.mark_stored(writes.entries[position][1], tenant, None)
            return
        self._record_source_positions(writes)
        self._definitions[writes.request.class_name] = writes.definition or {}
        if writes.deferrable is not None:
            self._engine.queue.deferrable[writes.request.class_name] = writes.deferrable
        self._encode(writes, refuse)

    def _encode(self, writes: Writes, refuse: Callable[[int, Exception], FailedItem]) -> None:
        name, tenant, given_class = writes.request.class_name, writes.request.tenant, writes.request.given_class
        items, later, repeats = writes.given, writes.deferrable, writes.repeats
        as_message = self._engine.as_message
        may_be_typed = bool(items) or isinstance(given_class, type)
        encoded: list[tuple[str, bytes, Form]] = []
        for position, (values, uuid, vector) in enumerate(writes.entries):
            try:
                if values.__class__ is not dict:
                    raise values
                if later:
                    links_of(values, later)  # raises for an invalid reference
                if may_be_typed and vector is not None:
                    check_declared(model_of(items[position] if items else None, given_class), vector=vector)
                payload, form = encode_object(values, name, uuid, vector, tenant, "properties", as_message=as_message)
            except (*ROW_ERRORS, InterruptedError) as error:
                self._queue(writes, encoded)
                self._fail(refuse(position, error))
                continue
            if later and repeats and repeats[position]:
                self._latest[name, tenant, uuid] = self._size + len(encoded)
            if items and items[position].__class__ is not dict:
                self._mark_taken(writes, position)
            encoded.append((uuid, payload, form))
        self._queue(writes, encoded)

    def _fail(self, failed: FailedItem) -> None:
        self._engine.queue.add_failed(failed)
        self._size += 1
        if self._on_failure:
            self._on_failure(failed)

    def _mark_taken(self, writes: Writes, position: int) -> None:
        """Record the write on the user's object, if that is a typed object."""
        if sent := writes.sent_at(position):
            request = writes.request
            _, uuid, vector = writes.entries[position]
            new_vector = None if request.vector is None else vector
            if undo := sent.undo(uuid, request.tenant):
                self._engine.queue.undo[uuid, request.tenant] = undo
            sent.mark_stored(uuid, request.tenant, new_vector, skips_existing=request.if_exists == "skip")

    def _record_source_positions(self, writes: Writes) -> None:
        """Remember the lines and numbers of a chunk's rows, for the report of those that fail."""
        if writes.lines:
            self._lines.extend(writes.lines)
        numbers = writes.numbers
        last = self._numbers[-1] if self._numbers else None
        if isinstance(numbers, range) and isinstance(last, range) and last.stop == numbers.start:
            self._numbers[-1] = range(last.start, numbers.stop)  # so that memory grows only if rows are skipped
        else:
            self._numbers.append(numbers)

    def _queue(self, writes: Writes, encoded: list[tuple[str, bytes, Form]]) -> None:
        """Pass the encoded objects to the engine's queue, and empty the list `encoded`."""
        name, tenant = writes.request.class_name, writes.request.tenant
        queue, sender = self._engine.queue, self._sender()
        # A stream can't add references at its end, so the engine must know each row's earlier targets.
        names_targets = writes.is_stream and writes.deferrable == []
        if names_targets or len(encoded) == 1:
            for uuid, payload, form in encoded:
                targets = beacon_uuids(payload) if names_targets else ()
                self._size += 1
                queue.add("object", name, uuid, tenant, payload, form, refers_to=targets, sender=sender)
        else:
            self._size += len(encoded)
            queue.add_objects(name, tenant, encoded, sender)
        encoded.clear()

    def _sender(self) -> Sender | None:
        """Return the caller of the import, if a function for credentials needs its context variables."""
        return Sender() if self._engine.connection.header_functions else None

    def collect_unlinked(self) -> None:
        """Save the rows that the engine has stored without their cross-references, for the end of the round."""
        queue = self._engine.queue
        while queue.unlinked:
            position, item = queue.unlinked[0]
            payload = item.whole or item.payload
            properties = item_of(payload, "object")["properties"]
            beacons: dict[str, list[str]] = {}
            for name, class_name, uuid in links_of(properties, queue.deferrable[item.class_name]):
                beacons.setdefault(name, []).append(beacon_of(uuid, class_name))
            row = LinkedRow(self.linked, position, (item.class_name, item.tenant, item.uuid), payload, beacons)
            self._spool = self._spool or SpooledTemporaryFile(_SPOOLED_BYTES)  # noqa: SIM115 - `end_round` closes it
            self._spool.seek(self._spooled_bytes)
            self._spooled_bytes += self._spool.write(pickle.dumps(row))
            self.linked += 1
            queue.unlinked.popleft()
            self._is_only_round |= item.tenant is not None or not is_batch_enough(self._definitions[item.class_name])

    def linked_rows(self) -> Iterator[list[LinkedRow]]:
        """Yield the rows of this round that were stored without their cross-references, in lists of up to 100."""
        spool = self._spool
        if spool is not None:
            spool.seek(0)
            rows = (pickle.load(spool) for _ in range(self.linked))  # noqa: S301 - written by `collect_unlinked`
            yield from batched(rows, 100)

    def add_references(self, rows: list[LinkedRow]) -> Flow[None]:
        """Store those cross-references of the rows that need requests of their own, and queue the others."""
        rows = self._open_rows(rows)
        objects = [Unlinked(self._definitions[row.key[0]], row.key[1], row.key[2], row.beacons) for row in rows]
        results = yield from link_before_batch(objects, self._engine.settings.consistency_level)
        for row, result in zip(rows, results, strict=True):
            self._queue_references(row, result)

    def add_batch_references(self, rows: list[LinkedRow]) -> None:
        """Do as `add_references` for an import that must end now. Rows that need requests of their own fail."""
        for row in self._open_rows(rows):
            is_enough = is_batch_enough(self._definitions[row.key[0]])
            self._queue_references(row, Linked(row.beacons) if is_enough else Linked({}, "the import ended"))

    def _open_rows(self, rows: list[LinkedRow]) -> list[LinkedRow]:
        """Return the rows whose references are not queued yet, unless a later row has the same uuid."""
        return [row for row in rows if row.number > self._linked_until and self._is_latest(row)]

    def _queue_references(self, row: LinkedRow, result: Linked) -> None:
        name, tenant, uuid = row.key
        sender = self._sender()
        if result.error:
            self._link_errors[row.number] = result.error
        for property_name, beacons in result.rest.items():
            for target in map(target_of, beacons):
                payload, form = encode_reference(
                    uuid, name, property_name, target, tenant, as_message=self._engine.as_message
                )
                self._engine.queue.add("reference", name, uuid, tenant, payload, form, target, sender=sender)
                self._references += 1
        self._linked_until = row.number

    def _is_latest(self, row: LinkedRow) -> bool:
        """Return True if no later row of this round has the same uuid."""
        return self._latest.get(row.key, row.position) == row.position

    def end_round(self) -> None:
        """Count the stored and the failed rows of this round, and start a new round.

        Call this when all queued items have a result. A row fails if one of its cross-references failed.
        """
        self.collect_unlinked()
        queue = self._engine.queue
        items = queue.failed()
        stored = queue.snapshot().stored
        queue.forget_finished()
        refused = [item for item in items if isinstance(item.payload, dict)]
        sent = {item.index: item for item in items if item.kind == "object" and isinstance(item.payload, bytes)}
        references = [item for item in items if item.kind == "reference"]
        self.accepted += stored - (self._references - len(references))
        by_source = {(item.class_name, item.tenant, item.uuid): item for item in reversed(references)}
        for rows in self.linked_rows():
            for row in rows:
                failure = sent.get(row.position) or self._lost_references(row, by_source.get(row.key))
                if failure:
                    self.accepted -= row.position not in sent
                    sent[row.position] = replace(failure, kind="object", payload=row.payload)
        placed = list(map(self._with_advice, self._with_source_positions(sent)))
        self._count_failures([(item.class_name, item.tenant, item.uuid) for item in refused + placed])
        if self._spool:
            self._spool.close()
        self._start_round()
        if self._on_failure is None:
            self.failed += sorted(refused + placed, key=lambda item: item.index)
        else:
            for item in placed:
                self._on_failure(item)

    def _with_source_positions(self, failures: dict[int, FailedItem]) -> list[FailedItem]:
        """Return failures, given by their position in the round, with the index and the line of their source row."""
        if not failures:  # the usual case needs no list of all row numbers
            return []
        numbers = array("Q", chain.from_iterable(self._numbers))
        placed: list[FailedItem] = []
        for position, item in sorted(failures.items()):
            line = self._lines[position] if self._lines else None
            placed.append(replace(item, index=numbers[position], line=line))
        return placed

    def _with_advice(self, item: FailedItem) -> FailedItem:
        """Return a failure with advice, if its reason is its tenant, or the name of a vector."""
        if cause_of(item.reason) in {Cause.TENANT_NOT_FOUND, Cause.TENANT_NOT_ACTIVE} or is_tenancy_wrong(item.reason):
            return replace(item, reason=with_advice(item.reason))
        if not is_about_vector_names(item.reason):
            return item
        names = describe_vectors(self._definitions.get(item.class_name))
        return replace(item, reason=f"{with_advice(item.reason)}. {names}".rstrip(". "))

    def _lost_references(self, row: LinkedRow, failure: FailedItem | None) -> FailedItem | None:
        """Return a failure for a stored row whose cross-references failed or were never sent, or else None.

        `failure` is the first failed reference of the row, if there is one.
        """
        if not self._is_latest(row):
            return None
        if failure:
            return replace(failure, reason=f"stored without a reference: {failure.reason}", stored=None)
        cause = self._link_errors.get(row.number) if row.number <= self._linked_until else "the import ended"
        if cause is None:
            return None
        name, tenant, uuid = row.key
        reason = f"stored without its references, because {cause}"
        return FailedItem("object", name, uuid, tenant, row.payload, reason, None, 1, None, row.position)
