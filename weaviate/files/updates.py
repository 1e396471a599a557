"""`batch.update_objects`: patch many objects in parallel, and report each one that failed.

Servers patch one object for each request. Changes wait in lanes, and each lane sends one request after the other. An
object always takes the same lane, so that two rows for it arrive in their order.
"""

from __future__ import annotations

import math
import time
import warnings
from collections.abc import Sized
from dataclasses import dataclass, field
from os import PathLike
from typing import TYPE_CHECKING, Any

from weaviate._core.arguments import check_count, check_type, class_name_of, count_text, type_name
from weaviate._core.terminal import is_shown, progress_bar
from weaviate._server.patience import Attempts, Patience, outage_of
from weaviate.batch.results import FailedItem, UpdateResult
from weaviate.batch.sizing import Pacer
from weaviate.connect.background import BackgroundTasks, BackgroundThreads
from weaviate.connect.flow import Pause
from weaviate.data.objects import typed_object
from weaviate.exceptions import BatchError, UnauthorizedException, WeaviateBaseError, WeaviateConnectionError
from weaviate.files.update_changes import ChangeReader, Matches, apply_change, class_properties, rows_of, try_change
from weaviate.gql.argument_checker import default_checker
from weaviate.gql.where import plain_where, where_node
from weaviate.types import is_mapping

if TYPE_CHECKING:
    from collections.abc import AsyncIterator, Callable, Iterator
    from contextlib import AbstractContextManager

    from weaviate.batch.settings import BatchSettings
    from weaviate.connect.connection import AsyncConnection, BaseConnection, Connection
    from weaviate.connect.flow import Flow, Steps
    from weaviate.files.update_changes import Change
    from weaviate.types import UUID, ClassName, JsonObject

_TURN = 50
"""A lane reports after this many objects. Four turns of each lane may wait."""

_MOST_OUTAGES = 10
"""The update stops after this many objects in a row for which the server was unavailable, in spite of retries."""

_MOST_REFUSALS = 1000
"""An update by a filter stops if this many objects fail before one succeeds: they all get the same values."""

_CAN_NOT_BE_SENT = (TypeError, ValueError, LookupError, AttributeError)


@dataclass(frozen=True, slots=True)
class UpdateArguments:
    """The arguments of `Batch.update_objects`, and the settings of the batch that apply to it."""

    class_name: ClassName
    changes: Any
    where: Any
    all_objects: bool
    uuid: str | Callable[[Any], UUID] | None
    upsert: bool
    tenant: str | None
    dry_run: bool
    parallel: int
    progress: bool | None
    consistency_level: str | None
    settings: BatchSettings

    def __post_init__(self) -> None:
        for name in ("all_objects", "upsert", "dry_run"):
            check_type(getattr(self, name), bool, name)
        check_count(check_type(self.parallel, int, "parallel"), "parallel", 1)
        check_type(self.tenant, str | None, "tenant")
        if not callable(self.uuid):
            check_type(self.uuid, str | None, "uuid")
        kind, is_one = type_name(self.changes), is_mapping(self.changes) or typed_object(self.changes) is not None
        if self.where is not None:  # without a misspelled key, the filter would match more
            where_node(self.where, default_checker("schema"))
        if self.where is not None and self.all_objects:
            raise TypeError("where and all_objects=True can't be used together")
        if is_one and self.has_rows:
            raise TypeError("say which objects to update: where=..., all_objects=True, or a list of rows with uuids")
        if not is_one and not self.has_rows:
            raise TypeError(f"with where or all_objects, changes must be one dict of new values, {kind} was given")
        if is_one and (self.upsert or self.uuid is not None):
            raise TypeError("upsert and uuid are for rows: a filter finds only objects that exist")
        if isinstance(self.changes, (str, bytes, PathLike)):
            raise TypeError(f"changes must be a dict, rows or a dataframe, {kind} was given")

    @property
    def has_rows(self) -> bool:
        """True if each object has its own changes."""
        return self.where is None and not self.all_objects


def update_objects(connection: Connection, arguments: UpdateArguments) -> UpdateResult:
    """Run an update in threads. Rows are read in the thread of the caller."""
    threads = BackgroundThreads[_Lane](connection.drive)
    update = connection.run(_prepare(connection, arguments, threads.start))

    try:
        with update.progress_bar() as advance:
            try:
                for item in _items(connection, arguments.changes, update.matches):
                    advance(update.add(item))
                    while update.is_full:
                        advance(update.end_turn(*threads.wait()))
                    if update.is_stopped:
                        break
            except Exception as error:  # noqa: BLE001 - raised when the rows before it are sent
                update.error = error
            while update.is_sending:
                advance(update.end_turn(*threads.wait()))
    except BaseException as error:  # noqa: BLE001 - raised by `report`
        update.stop(error)
    return update.report()


async def update_objects_async(connection: AsyncConnection, arguments: UpdateArguments) -> UpdateResult:
    """`update_objects` for asyncio."""
    tasks = BackgroundTasks[_Lane](connection.drive)
    update = await connection.run(_prepare(connection, arguments, tasks.start))

    try:
        with update.progress_bar() as advance:
            try:
                async for item in _async_items(connection, arguments.changes, update.matches):
                    advance(update.add(item))
                    while update.is_full:
                        advance(update.end_turn(*await tasks.wait()))
                    if update.is_stopped:
                        break
            except Exception as error:  # noqa: BLE001 - raised when the rows before it are sent
                update.error = error
            while update.is_sending:
                advance(update.end_turn(*await tasks.wait()))
    except BaseException as error:  # noqa: BLE001 - raised by `report`
        update.stop(error)
        tasks.cancel()
    return update.report()


def _items(connection: Connection, rows: Any, matches: Matches | None) -> Iterator[Any]:
    if matches is None:
        yield from rows_of(rows)
    while matches and (uuids := connection.run(matches.next_uuids())):
        yield from uuids


async def _async_items(connection: AsyncConnection, rows: Any, matches: Matches | None) -> AsyncIterator[Any]:
    if hasattr(rows, "__aiter__"):
        async for item in rows:
            for row in rows_of([item]):
                yield row
    elif matches is None:
        for row in rows_of(rows):
            yield row
    while matches and (uuids := await connection.run(matches.next_uuids())):
        for uuid in uuids:
            yield uuid


def _prepare(
    connection: BaseConnection, arguments: UpdateArguments, start: Callable[[_Lane, Steps[None]], None]
) -> Flow[_Update]:
    where = None if arguments.where is None else plain_where(arguments.where)
    patience, name = Patience(connection, "the update"), class_name_of(arguments.class_name)
    known = yield from patience.repeat(lambda: class_properties(name, may_be_missing=arguments.upsert))
    reader = ChangeReader(arguments.class_name, arguments.tenant, connection.tenant, arguments.uuid, known)
    update = _Update(connection, arguments, reader, start, patience)
    if not arguments.has_rows:
        change = reader.for_all(arguments.changes)
        update.matches = Matches(connection, where, change, arguments.consistency_level, patience)
        update.total = (yield from update.matches.reader.count()) if is_shown(arguments.progress) else None
    elif isinstance(arguments.changes, Sized):
        update.total = len(arguments.changes)
    return update


@dataclass(eq=False, slots=True)
class _Lane:
    """Changes in their order. `outcomes` has those of the first ones: True if the object was created, or a failure.

    The thread of a lane only appends to `outcomes`. Everything else belongs to the caller's thread.
    """

    changes: list[Change] = field(default_factory=list["Change"])
    outcomes: list[bool | _Failure] = field(default_factory=list["bool | _Failure"])
    is_sending: bool = False


@dataclass(frozen=True, slots=True)
class _Failure:
    error: Exception
    attempts: int
    stored: bool | None


class _Update:
    """The lanes and counts of one update, without I/O. `start` runs steps in the background."""

    def __init__(
        self,
        connection: BaseConnection,
        arguments: UpdateArguments,
        reader: ChangeReader,
        start: Callable[[_Lane, Steps[None]], None],
        patience: Patience,
    ) -> None:
        self.matches: Matches | None = None
        self.total: int | None = None
        self.error: BaseException | None = None
        self.is_stopped = False
        self._connection, self._arguments, self._reader, self._start = connection, arguments, reader, start
        self._name = class_name_of(arguments.class_name)
        self._lanes = [_Lane() for _ in range(arguments.parallel)]
        self._pacer = Pacer()
        self._patience = patience
        self._failed: list[FailedItem] = []
        self._read = self._waiting = self._updated = self._created = self._unchanged = self._outages = 0
        self._room = 1  # the first object goes alone, because auto-schema may have to add its properties
        self._started = time.monotonic()

    @property
    def is_full(self) -> bool:
        return self._waiting >= self._room and not self.is_stopped

    @property
    def is_sending(self) -> bool:
        return any(lane.is_sending for lane in self._lanes)

    def progress_bar(self) -> AbstractContextManager[Callable[[int], None]]:
        verb = "Checking" if self._arguments.dry_run else "Updating"
        return progress_bar(f"{verb} {self._name}", self.total, wanted=self._arguments.progress)

    def add(self, item: Any) -> int:
        """Queue a row, or the uuid of a match. Return 1 if it needs no request."""
        number = self._read
        self._read += 1
        if self.matches is None:
            change = self._read_row(number, item)
        elif self._arguments.dry_run:
            change = None
            self._updated += 1
        else:
            change = self.matches.change._replace(number=number, body={**self.matches.change.body, "id": item})
        if change is None:
            return 1
        lane = self._lanes[hash(change.body["id"]) % len(self._lanes)]
        lane.changes.append(change)
        self._waiting += 1
        self._begin_turn(lane)
        return 0

    def _read_row(self, number: int, row: Any) -> Change | None:
        uuid = None
        try:
            uuid = self._reader.uuid_of(row)
            change = self._reader.of_row(number, row, uuid)
        except _CAN_NOT_BE_SENT as error:
            body = {
                "class": self._name,
                "id": str(uuid or ""),
                "tenant": self._arguments.tenant or self._connection.tenant,
                "properties": row,
            }
            self._fail(number, body, _Failure(error, 0, stored=False))
            return None
        if change.is_empty and not self._arguments.upsert:
            self._unchanged += 1
            return None
        return change

    def _begin_turn(self, lane: _Lane) -> None:
        if lane.changes and not lane.is_sending and not self.is_stopped:
            lane.is_sending = True
            self._start(lane, self._turn(lane.changes[:_TURN], lane.outcomes))

    def _turn(self, changes: list[Change], outcomes: list[bool | _Failure]) -> Steps[None]:
        rate = None if self._arguments.dry_run else self._arguments.settings.objects_per_minute
        for change in changes:
            if rate is not None:
                yield Pause(self._pacer.reserve(60 / rate, self._connection.clock(), math.inf))
            if self.is_stopped:
                return
            outcome = yield from self._send(change)
            outcomes.append(outcome)
            if isinstance(outcome, _Failure):
                return  # the caller decides whether to go on

    def _send(self, change: Change) -> Steps[bool | _Failure]:
        """Send a change, again after errors that pass. Connections repeat no patch, but this one is safe to repeat."""
        arguments, retry = self._arguments, self._connection.retry_policy.settings
        flow = try_change if arguments.dry_run else apply_change
        attempts = Attempts(self._name, retries=0 if retry is None or arguments.dry_run else retry.attempts)
        attempt, may_be_stored = 0, bool(change.references)  # which take requests of their own
        while True:
            attempt += 1
            try:
                sending = flow(change, arguments.consistency_level, upsert=arguments.upsert)
                is_created = yield from self._connection.steps(sending)
            except WeaviateBaseError as error:
                may_be_stored |= _may_have_arrived(error)
                may_pass = yield from self._connection.steps(self._patience.wait_after(error, attempts))
                if not may_pass or self.is_stopped:
                    return _Failure(error, attempt, None if may_be_stored and not arguments.dry_run else False)
            except _CAN_NOT_BE_SENT as error:
                return _Failure(error, 0, stored=False)
            else:
                self._patience.saw_response()
                return is_created

    def end_turn(self, lane: _Lane, _result: None, error: BaseException | None) -> int:
        """Count what a lane has sent, and start its next turn. Return the number of objects."""
        lane.is_sending = False
        self._room = 4 * _TURN * len(self._lanes)
        done = self._count(lane)
        if error is not None:
            self.stop(error)
        self._begin_turn(lane)
        return done

    def _count(self, lane: _Lane) -> int:
        done = list(zip(lane.changes, lane.outcomes, strict=False))
        lane.changes, lane.outcomes = lane.changes[len(done) :], []
        self._waiting -= len(done)
        for change, outcome in done:
            if isinstance(outcome, bool):
                self._created += outcome
                self._updated += not outcome
                self._outages = 0
                continue
            self._fail(change.number, change.whole_body, outcome)
            self._outages = 0 if outage_of(outcome.error) is None else self._outages + 1
            is_hopeless = self.matches is not None and not self._updated and len(self._failed) >= _MOST_REFUSALS
            if is_hopeless or self._outages >= _MOST_OUTAGES or isinstance(outcome.error, UnauthorizedException):
                self.stop(self.error or outcome.error)
        return len(done)

    def _fail(self, number: int, body: JsonObject, failure: _Failure) -> None:
        item = FailedItem(
            kind="object",
            class_name=self._name,
            uuid=body["id"],
            tenant=body.get("tenant"),
            payload=body,
            reason=str(failure.error),
            status=getattr(failure.error, "status_code", None),
            attempts=failure.attempts,
            stored=failure.stored,
            index=number,
        )
        self._failed.append(item)

    def stop(self, error: BaseException) -> None:
        """Send nothing more. `report` raises the error."""
        self.is_stopped, self.error = True, error

    def report(self) -> UpdateResult:
        """Return the result, and warn of objects that failed. Raises what stopped the update, with its `result`."""
        result = self._result()
        error = self.error
        if error is None and result.failed and self._arguments.settings.raise_on_error and not result.dry_run:
            error = BatchError(result.failed)
        if error is not None:
            vars(error)["result"] = result
            counts = f"{result.updated + result.created} were written, {len(result.failed)} failed"
            if result.matches and not result.dry_run:
                error.add_note(
                    f"The update ended after {count_text(result.matches)}: {counts}. See error.result.failed"
                )
            raise error
        if result.failed:
            first, verb = result.failed[0], "would not be" if result.dry_run else "were not"
            warnings.warn(
                f"{len(result.failed)} of {count_text(result.matches)} {verb} updated, see result.failed. "
                f"First: {first.uuid or f'row {first.index}'}: {first.reason}",
                stacklevel=4,
            )
        return result

    def _result(self) -> UpdateResult:
        in_flight = _Failure(WeaviateBaseError("the update stopped before the server's response"), 1, stored=None)
        waiting = _Failure(WeaviateBaseError("the update stopped before this object was sent"), 0, stored=False)
        for lane in self._lanes:
            self._count(lane)
            for place, change in enumerate(lane.changes):
                self._fail(change.number, change.whole_body, in_flight if lane.is_sending and not place else waiting)
        failed, seconds = sorted(self._failed, key=lambda item: item.index), time.monotonic() - self._started
        counts = self._read, self._updated, self._created, self._unchanged
        return UpdateResult(*counts, failed, self._arguments.dry_run, seconds)


def _may_have_arrived(error: WeaviateBaseError) -> bool:
    return error.sent if isinstance(error, WeaviateConnectionError) else getattr(error, "status_code", 500) >= 500
