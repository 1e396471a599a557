"""The sink of an update: patches many objects in parallel, and records each that fails.

The server patches one object per request. Changes wait in queues that are called lanes, and each lane has at most one
request in flight. An object is always assigned to the same lane, so two rows for the same object are applied in order.
A lane sends its changes in turns: after each turn in the background, the caller's thread counts the results.
While the caller is busy with reading or embedding rows, a lane takes its next turn without reporting.

Lanes overtake each other, so in an upsert a row may arrive before the earlier row that creates its target. Its lane
then holds it until all earlier rows are finished, and sends it once more.

The new objects of a sync that can go in batches have a lane of their own, which later rows for them take too.
"""

import math
from collections.abc import Callable, Generator, Iterable, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field, replace
from typing import Protocol

from weaviate._core.uuids import PackedUuids
from weaviate._gaps.index_ledger import IndexLedger
from weaviate._objects.kept_vectors import ReadRefusedError
from weaviate._server.error_texts import is_target_missing
from weaviate._server.patience import Attempts, Patience, is_refused_by_client, may_be_stored, outage_of
from weaviate.batch._engine.sizing import Pacer
from weaviate.batch._engine.unclear_outcomes import log_late_write, may_land_late
from weaviate.batch.results import FailedItem
from weaviate.connect.flow import Flow, Pause, Steps
from weaviate.exceptions import (
    UnauthorizedException,
    WeaviateBaseError,
    WriteRefusedError,
)
from weaviate.files.import_report import ROW_ERRORS
from weaviate.files.options.import_request import UpdateArguments
from weaviate.files.sinks.new_objects import NewObjects
from weaviate.files.sinks.patches import IN_FLIGHT, Change, Failure, Outcome, Patches
from weaviate.types import JsonObject

_TURN = 50
"""The maximum number of changes that a lane sends in one turn. Four turns per lane may be queued."""

_TURN_OF_BATCHES = 1000

NOT_SENT = "the update stopped before this object was sent"

_MOST_OUTAGES = 10
"""The update stops after this many objects in a row have failed because the server was unavailable, despite retries."""

_MOST_REJECTIONS = 1000
"""An update by a filter stops if this many objects fail before the first success, since all get the same values."""

_WAITING_BYTES = 2**25
"""Reading pauses while the queued changes have at least this size."""


@dataclass(eq=False, slots=True)
class Lane:
    """A queue of changes that are sent in order.

    `outcomes` has the result of each change that was sent so far. The lane's thread only reads `changes` and appends to
    `outcomes`. The rest belongs to the caller's thread. `held` is the last change that was kept for a second attempt,
    because its target was missing.
    """

    changes: list[Change] = field(default_factory=list["Change"])
    outcomes: list[Outcome] = field(default_factory=list["Outcome"])
    is_sending: bool = False
    held: Change | None = None
    turn: int = _TURN

    def hold_if_target_missing(self) -> None:
        """Keep the last change of a turn for a second attempt, if it arrived before the row of its target."""
        last = len(self.outcomes) - 1
        change = self.changes[last]
        outcome = self.outcomes[last]
        if not isinstance(outcome, Failure) or change is self.held:
            return
        if any(is_target_missing(str(outcome.error), uuid) for uuid in change.queued_targets):
            self.held = change
            self.outcomes.pop()


class ChangeFilter(Protocol):
    """Takes out of changes what their objects have already."""

    def compare(self, changes: list[Change]) -> Flow[list[Change]]:
        """Return the changes without the values that are stored."""
        ...

    def count_unchanged(self, changes: Sequence[Change]) -> None:
        """Record the changes that needed no request."""
        ...


class Lanes:
    """Does no I/O itself. It calls `start` to run the requests of a lane in a background thread or task."""

    def __init__(
        self,
        arguments: UpdateArguments,
        patches: Patches,
        stored: ChangeFilter,
        start: Callable[[Lane, Steps[None]], None],
        patience: Patience,
    ) -> None:
        self.error: BaseException | None = None
        self.is_stopped = False
        self.failed: list[FailedItem] = []
        self.updated = 0
        self.created = PackedUuids()
        self.written = IndexLedger(patches.target.connection, "the update")
        # With expiring objects, each turn costs a query. Short turns are worth that only for the vectors of `Embed`.
        self.needs_long_turns = False
        self._connection = patches.target.connection
        self._arguments = arguments
        self._patches = patches
        self._stored = stored
        self._start = start
        self._patience = patience
        self._name = patches.request.class_name
        self._batch_lane = Lane(turn=_TURN_OF_BATCHES)
        self._lanes = [*(Lane() for _ in range(arguments.parallel)), self._batch_lane]
        self._in_batch_lane: dict[str, int] = {}  # the number of the last unfinished change of each uuid
        self._last_queued: dict[str, Change] = {}  # the last unfinished change of each uuid in an upsert
        self._pacer = Pacer()
        settings = replace(arguments.settings, callback=None, consistency_level=arguments.consistency_level)
        self._new_objects = NewObjects(patches, settings, self._pacer, patience)
        self._waiting = self._waiting_bytes = self._outages = 0
        self._is_reading = True
        self._is_first = True  # the first object is sent alone, because auto-schema may have to add its properties

    @property
    def has_sent_batches(self) -> bool:
        """True if some objects went in batches, whose vectors the server does not flush by itself."""
        return self._new_objects.has_sent

    def unfinished(self) -> list[Change]:
        """Return the changes that may not be stored yet."""
        return [change for lane in self._lanes for change in lane.changes]

    def refuse(self, change: Change, error: Exception) -> None:
        """Record a change as failed without sending it."""
        self._fail(change, change.body, Failure(error, 0, stored=False))

    def end_input(self) -> None:
        """Note that the caller now only waits, so that lanes report each turn."""
        self._is_reading = False

    def halt(self) -> None:
        """Start no more turns."""
        self.is_stopped = True
        self._new_objects.stop()

    def close(self, held: Iterable[Change]) -> None:
        """Count the changes that are queued or in flight as failed, and the `held` ones, which never came here."""
        waiting = Failure(WeaviateBaseError(NOT_SENT), 0, stored=False)
        for change in held:
            self._fail(change, change.whole_body, waiting)
        for lane in self._lanes:
            self._count(lane)
            for place, change in enumerate(lane.changes):
                was_sent = (lane.is_sending and place == 0) or change is lane.held
                self._record(change, self._new_objects.outcomes.get(change.number, IN_FLIGHT if was_sent else waiting))

    @property
    def is_full(self) -> bool:
        """True if so many changes are queued that the caller must wait for some to be sent before it adds more."""
        room = 1 if self._is_first else 4 * _TURN * self._arguments.parallel
        if self._batch_lane.changes and not self._is_first:
            room = max(room, 2 * _TURN_OF_BATCHES)
        return (self._waiting >= room or self._waiting_bytes >= _WAITING_BYTES) and not self.is_stopped

    @property
    def is_sending(self) -> bool:
        """True if a lane has a turn in the background."""
        return any(lane.is_sending for lane in self._lanes)

    @contextmanager
    def keeping_error(self) -> Generator[None]:
        """Keep an exception in `error`, so that the queued changes are sent first."""
        try:
            yield
        except Exception as error:  # noqa: BLE001
            self.error = self.error or error

    def link_to_queued_rows(self, change: Change) -> Change:
        """Return the change with its `queued_targets`, and record it for the rows that follow."""
        queued = [uuid for uuid in change.targets() if uuid.lower() in self._last_queued]
        change = change._replace(queued_targets=queued)
        self._last_queued[change.body["id"]] = change
        return change

    def put(self, change: Change) -> None:
        """Queue a change in the lane of its object."""
        uuid = change.body["id"]
        if uuid in self._in_batch_lane or self._new_objects.takes(change):
            self._in_batch_lane[uuid] = change.number
            lane = self._batch_lane
        else:
            lane = self._lanes[hash(uuid) % self._arguments.parallel]
        self.needs_long_turns |= change.expiring is not None and not self._patches.request.given_vectors.embeds
        lane.changes.append(change)
        self._waiting += 1
        self._waiting_bytes += change.size
        self._begin_turn(lane)

    def _begin_turn(self, lane: Lane) -> None:
        if not lane.changes or lane.is_sending or self.is_stopped:
            return
        if self._is_first and self.is_sending:
            return
        if self._waits_for_earlier_rows(lane):
            return
        lane.is_sending = True
        self._start(lane, self._turns(lane, lane.changes[: lane.turn], lane.changes, lane.outcomes))

    def _waits_for_earlier_rows(self, lane: Lane) -> bool:
        """Return True if the next change of a lane is held, and another lane has not finished an earlier row."""
        change = lane.changes[0]
        if change is not lane.held:
            return False
        return any(other.changes[0].number < change.number for other in self._lanes if other.changes)

    def _turns(self, lane: Lane, changes: list[Change], queued: list[Change], outcomes: list[Outcome]) -> Steps[None]:
        """Send `changes`, and then more of the growing list `queued` while the caller is in its source or its model."""
        while changes:
            if lane is self._batch_lane:
                yield from self._new_objects.send(changes)
            yield from self._turn(changes, outcomes)
            caller_waits = self.is_full or not self._is_reading
            if caller_waits or self.needs_long_turns or self.is_stopped or isinstance(outcomes[-1], Failure):
                return
            changes = queued[len(outcomes) : len(outcomes) + lane.turn]

    def _turn(self, changes: list[Change], outcomes: list[Outcome]) -> Steps[None]:
        """Send the changes in order and append each result to `outcomes`. Stop at the first failure."""
        rate = None if self._arguments.dry_run else self._arguments.settings.objects_per_minute
        if any(change.expiring for change in changes):
            changes = yield from self._connection.steps(self._patches.find_living(changes))
        if any(change.needs_look_up for change in changes):
            changes = yield from self._connection.steps(self._stored.compare(changes))
        for change in changes:
            outcome = "unchanged" if change.is_unchanged else self._new_objects.outcomes.get(change.number)
            if outcome is None:
                if rate is not None:
                    yield Pause(self._pacer.reserve(60 / rate, self._connection.clock(), math.inf))
                if self.is_stopped:
                    return
                outcome = yield from self._send(change)
            outcomes.append(outcome)
            if isinstance(outcome, Failure):
                return  # the caller decides whether to go on

    def _send(self, change: Change) -> Steps[Outcome]:
        """Send one change, and retry after transient errors.

        The connection does not retry PATCH requests in general, but this patch is idempotent.
        """
        arguments = self._arguments
        retry = self._connection.retry_policy.settings
        placeholders: JsonObject = {}  # `apply` adds those that it has stored
        retries = 0 if retry is None or arguments.dry_run else retry.attempts
        attempts = Attempts(self._name, retries=retries)
        attempt = 0
        is_doubtful = bool(change.references)  # references need extra requests, so a part may be stored
        while True:
            attempt += 1
            started = self._connection.clock()
            try:
                flow = self._patches.check(change) if arguments.dry_run else self._patches.apply(change, placeholders)
                is_created = yield from self._connection.steps(flow)
            except WeaviateBaseError as error:
                if is_refused_by_client(error, WriteRefusedError):
                    return Failure(error, 0, stored=False)
                is_doubtful |= may_be_stored(error) or bool(placeholders)
                if may_land_late(error, self._connection.clock() - started) and not arguments.dry_run:
                    log_late_write([self._name], [change.body["id"]])
                should_retry = yield from self._connection.steps(self._patience.wait_after(error, attempts))
                if not should_retry or self.is_stopped:
                    stored = None if is_doubtful and not arguments.dry_run else False
                    return Failure(error, attempt, stored, placeholders)
            except ROW_ERRORS as error:
                return Failure(error, 0, stored=False)
            else:
                self._patience.saw_response()
                return "created" if is_created else "updated"

    def end_turn(self, lane: Lane, _result: None, error: BaseException | None) -> int:
        """Count the results of the changes that a lane has just sent, and start sending more changes.

        A lane is a queue of changes that are sent in order. Returns the number of finished objects.
        """
        lane.is_sending = False
        self._is_first = False
        if lane.outcomes and not self.is_stopped:
            lane.hold_if_target_missing()
        done = self._count(lane)
        if isinstance(error, ReadRefusedError):  # only the caller's thread can warn before the write
            self._patches.vectors.stop_reading()
        elif error is not None:
            self.stop(error)
        for each in self._lanes:
            self._begin_turn(each)
        return done

    def _count(self, lane: Lane) -> int:
        """Remove the finished changes from the queue `lane`, record their outcomes, and return their number.

        Stops the update if the failures show that the remaining objects would fail too.
        """
        done = list(zip(lane.changes, lane.outcomes, strict=False))
        lane.changes = lane.changes[len(done) :]
        lane.outcomes = []
        self._waiting -= len(done)
        self._stored.count_unchanged([change for change, outcome in done if outcome == "unchanged"])
        for change, outcome in done:
            self._waiting_bytes -= change.size
            if self._last_queued.get(change.body["id"]) is change:
                del self._last_queued[change.body["id"]]
            if self._in_batch_lane.get(change.body["id"]) == change.number:
                del self._in_batch_lane[change.body["id"]]
            self._record(change, outcome)
            if not isinstance(outcome, Failure):
                self._outages = 0
                continue
            self._outages = 0 if outage_of(outcome.error) is None else self._outages + 1
            is_hopeless = not self._arguments.has_rows and not self.updated and len(self.failed) >= _MOST_REJECTIONS
            if is_hopeless or self._outages >= _MOST_OUTAGES or isinstance(outcome.error, UnauthorizedException):
                self.stop(self.error or outcome.error)
        return len(done)

    def _record(self, change: Change, outcome: Outcome) -> None:
        self._new_objects.outcomes.pop(change.number, None)
        if isinstance(outcome, Failure):
            self._fail(change, change.whole_body, outcome)
            return
        if outcome == "created":
            self.created.extend([change.body["id"]])
        self.updated += outcome == "updated"
        if outcome != "unchanged" and not self._arguments.dry_run:
            uuids = [change.body["id"], *change.own_uuids]
            self.written.note(self._name, change.body.get("tenant"), self._patches.definition, uuids)

    def _fail(self, change: Change, body: JsonObject, failure: Failure) -> None:
        item = FailedItem(
            kind="object",
            class_name=self._name,
            uuid=body["id"],
            tenant=body.get("tenant"),
            payload=body,
            reason=failure.reason,
            status=getattr(failure.error, "status_code", None),
            attempts=failure.attempts,
            stored=failure.stored,
            index=change.number,
            line=change.line,
        )
        self.failed.append(item)

    def stop(self, error: BaseException) -> None:
        """Stop sending changes, and keep the error for the report."""
        self.halt()
        self.error = error
        self._patience.give_up()
