"""The loops that run imports and updates. `scripts/codegen` writes their asyncio twins to `weaviate/aio/jobs.py`."""

from __future__ import annotations

import logging
import sys
from collections.abc import Callable, Iterator
from contextlib import suppress
from functools import partial
from typing import TYPE_CHECKING

from weaviate._gaps.index_flush import hurried_connection
from weaviate._gaps.index_gaps import checking_connection
from weaviate._scan.object_reader import WriteTargets
from weaviate._server.patience import Patience, is_refused_by_client
from weaviate.batch._engine.thread_engine import ThreadEngine
from weaviate.batch.results import ImportResult, UpdateResult
from weaviate.connect.connection import Connection
from weaviate.connect.flow import BackgroundThreads, Flow
from weaviate.exceptions import (
    WeaviateBaseError,
    WeaviateQueryError,
    WriteRefusedError,
)
from weaviate.files.jobs.missing_objects import missing_objects_of
from weaviate.files.jobs.waiting import ThreadWaiting, cleaning_up, reads_files
from weaviate.files.options.import_request import UpdateArguments
from weaviate.files.steps.destination import ReadPart
from weaviate.files.steps.key_spellings import read_ahead

if TYPE_CHECKING:
    from weaviate.files.jobs.bulk_import import BulkImport
    from weaviate.files.jobs.bulk_update import BulkUpdate
    from weaviate.files.jobs.row_import import RowImport
    from weaviate.files.sinks.lanes import Lane


_LOG = logging.getLogger("weaviate")


class JobRun:
    """Opens and reads the source of a job. With `patience`, its requests outlast a restart of the server."""

    def __init__(self, connection: Connection, rows: RowImport, patience: Patience | None) -> None:
        self._connection = connection
        self._rows = rows
        self._patience = patience
        self._waiting = ThreadWaiting()

    def _ask(self, flow: Flow[None]) -> None:
        self._connection.run(self._patience.retry_requests(flow) if self._patience else flow)

    def start(self) -> None:
        """Open the source, look up the class, survey the columns, and create what the schema lacks."""
        rows = self._rows
        may_block = reads_files(rows)
        self._waiting.call(partial(rows.open, is_async=self._waiting.is_async), may_block=may_block)
        self._ask(rows.find_class())
        may_block = may_block or not rows.source.layout.is_stream or bool(rows.request.options)
        self._waiting.call(rows.survey, may_block=may_block)
        self._ask(rows.start())

    def read_rows(self, size: int | None) -> Iterator[ReadPart]:
        """Yield all rows as objects, in chunks. If reading raises, the chunks that are ready are yielded first."""
        rows = self._rows
        try:
            for part in self._waiting.parts(rows, size):
                if rows.feed(part):
                    self._ask(rows.settle_if_ready())
                yield from self._ready_rows(is_last=False)
        except Exception as error:
            if _is_input_error(error):
                with suppress(Exception):
                    self._ask(rows.settle(is_last=True))
                    yield from self._ready_rows(is_last=True)
            yield from rows.steps.take_ready()
            raise
        self._ask(rows.settle(is_last=True))
        yield from self._ready_rows(is_last=True)
        rows.check_vectors_used()

    def _ready_rows(self, *, is_last: bool) -> Iterator[ReadPart]:
        """Yield the rows that are ready, and then those of each due call of the model."""
        yield from self._rows.steps.take_ready()
        for call in self._rows.steps.model_calls(is_last=is_last):
            self._ask(call)
            yield from self._rows.steps.take_ready()


class ImportRun(JobRun):
    """Runs an import with an engine that is used for nothing else."""

    def __init__(self, engine: ThreadEngine, bulk: BulkImport) -> None:
        engine.wait_as_import()
        super().__init__(engine.connection, bulk.rows, engine.patience)
        self._engine = engine
        self._bulk = bulk

    def run(self) -> ImportResult:
        """Send all rows, stop the engine, and return the result. An exception gets the attribute `result`."""
        missing = self._bulk.missing
        try:
            self._connection.run(read_ahead(self._rows.job))
            if missing:
                self._connection.run(self._rows.job.shared(missing.list_scope()))
            self.start()
            if rehearsal := self._bulk.rehearsal():
                with rehearsal:
                    for _ in self.read_rows(None):
                        pass
            self._send_rows()
            self._rows.check_vectors_used()
            if (earlier := self._bulk.earlier).is_due:
                checking = checking_connection(self._connection)
                level = self._engine.settings.consistency_level
                sizer = self._engine.sizer
                earlier.note_first_write(sizer.first_sent_at, sizer.last_seconds)
                failed = [item.uuid for item in self._bulk.queue.failed if item.kind == "object"]
                checking.run(earlier.finish(checking, level, sizer.last_seconds, failed))
            if missing:
                self._connection.run(self._bulk.delete_missing())
        except BaseException as error:
            self._end_early(error)
            raise
        finally:
            with cleaning_up(sys.exception()):
                self._engine.stop(self._connection.clock())
        return self._bulk.report()

    def _send_rows(self) -> None:
        with self._bulk.progress_bar() as advance:
            for part in self._waiting.parts(self._rows, self._engine.settings.batch_size):
                self._engine.wait_for_room()
                if self._rows.feed(part):
                    self._ask(self._rows.settle_if_ready())
                self._embed(is_last=False)
                if self._bulk.send_ready():
                    self._end_round()
                advance(len(part.rows) + len(part.skipped))
            self._ask(self._rows.settle(is_last=True))
            self._embed(is_last=True)
        self._bulk.send_ready()
        if self._connection.requests_at_once > 1:
            self._engine.send_early()
            hurried = hurried_connection(self._connection)
            hurried.run(self._bulk.earlier.prepare_finish(self._engine.settings.consistency_level))
        self._end_round()

    def _end_early(self, error: BaseException) -> None:
        """Send the rows that were read before an error, or count them as failed."""
        if _is_input_error(error):
            with suppress(Exception):
                self._ask(self._rows.settle(is_last=True))
                self._embed(is_last=True)
        self._bulk.queue_rest(error)
        if self._rows.steps.has_embeds and isinstance(error, KeyboardInterrupt) and not self._waiting.is_async:
            self._flush_after_interrupt()
        self._engine.flush_after(error)
        if _is_input_error(error):
            with suppress(Exception):
                self._add_references()
        with cleaning_up(error):
            self._with_spool(self._bulk.queue_last_references)
        self._engine.flush_after(error)
        with cleaning_up(error):
            self._with_spool(partial(self._bulk.explain, error))
        if (earlier := self._bulk.earlier).is_due and isinstance(error, Exception):
            hurried = hurried_connection(self._connection)
            level = self._engine.settings.consistency_level
            hurried.run(earlier.finish_after(error, level, self._engine.sizer.last_seconds))

    def _embed(self, *, is_last: bool) -> None:
        """Make the due calls of `Embed`, and queue the rows of each before the next. Older queued objects go first."""
        if block := self._rows.steps.take_overtaken_block():
            block.flush()
        for call in self._rows.steps.model_calls(is_last=is_last):
            self._engine.wait_for_room()
            started = self._connection.clock()
            self._connection.run(call)
            self._bulk.send_embedded(self._connection.clock() - started)

    def _flush_after_interrupt(self) -> None:
        """Wait for the queued rows after Ctrl-C, because their vectors are paid for. A second Ctrl-C ends the wait."""
        seconds = self._connection.timeouts.read
        with suppress(KeyboardInterrupt):
            if self._engine.queue.number_unfinished():
                _LOG.warning(
                    "The import sends its embedded rows for up to %g s. To stop now, press Ctrl-C again.", seconds
                )
            self._engine.flush(self._connection.clock() + seconds)
        self._engine.queue.give_up("the import ended with KeyboardInterrupt")

    def _end_round(self) -> None:
        """Send the cross-references of the rows queued so far, wait for all requests, and count the results."""
        self._engine.flush()
        self._bulk.raise_errors()
        self._add_references()
        self._engine.flush()
        self._bulk.raise_errors()
        self._with_spool(self._bulk.queue.end_round)

    def _add_references(self) -> None:
        """Send the cross-references that the stored rows lack. Some may still be queued afterward."""
        self._bulk.queue.collect_unlinked()
        remaining = self._bulk.queue.linked_rows()
        while linked := self._with_spool(lambda: next(remaining, None)):
            self._engine.wait_for_room()
            self._connection.run(self._bulk.link(linked))
            self._bulk.send_full()

    def _with_spool[T](self, function: Callable[[], T]) -> T:
        """Call a function that reads the rows with cross-references, which may be in a temporary file."""
        return self._waiting.call(function, may_block=self._bulk.queue.uses_file, must_finish=True)


class UpdateRun(JobRun):
    """Runs an update. The caller reads the rows, and lanes send them in the background."""

    _patience: Patience

    def __init__(self, connection: Connection, arguments: UpdateArguments) -> None:
        from weaviate.files.jobs.bulk_update import BulkUpdate, rows_of_update  # an import needs none of its modules

        super().__init__(connection, rows_of_update(connection, arguments), Patience(connection, "the update"))
        self._background: BackgroundThreads[Lane] = BackgroundThreads(connection.drive)
        self._begin = partial(BulkUpdate, arguments, self._rows, self._background.start)

    def run(self) -> UpdateResult:
        """Send all changes, and return the result."""
        missing = missing_objects_of(self._rows.job)
        if missing:
            self._connection.run(missing.list_scope())
        self.start()
        update = self._begin(self._patience, missing)
        lanes = update.lanes
        self._connection.run(update.prepare())
        try:
            with update.progress_bar() as advance:
                with lanes.keeping_error():
                    self._send_items(update, advance)
                with lanes.keeping_error():
                    self._run_steps(update, advance, is_last=True)
                lanes.end_input()
                while lanes.is_sending:
                    advance(lanes.end_turn(*self._background.wait()))
            if update.needs_finish and not lanes.error:
                checking = checking_connection(self._connection)
                checking.run(update.finish(checking))
            if missing and not lanes.error:
                self._connection.run(update.delete_missing())
        except BaseException as error:  # noqa: BLE001 - raised by `report`
            lanes.stop(error)
            self._background.cancel()
        if lanes.written and isinstance(lanes.error, Exception):
            hurried = hurried_connection(self._connection)
            hurried.run(update.finish_after(lanes.error))
        return update.report()

    def _send_items(self, update: BulkUpdate, advance: Callable[[int], None]) -> None:
        for item in self._items(update):
            if block := self._rows.steps.take_overtaken_block():
                block.flush()
            advance(update.add(item))
            self._run_steps(update, advance, is_last=False)
            self._end_turns(update, advance)
            if update.lanes.is_stopped:
                break

    def _run_steps(self, update: BulkUpdate, advance: Callable[[int], None], *, is_last: bool) -> None:
        """Make the due lookups and calls of the model, and keep the lanes busy between them."""
        for step in update.due_steps(is_last=is_last):
            advance(self._connection.run(step))
            self._end_turns(update, advance)

    def _end_turns(self, update: BulkUpdate, advance: Callable[[int], None]) -> None:
        """Wait for room in the lanes, and now and then restart the idle ones."""
        polls = update.should_poll()
        while update.lanes.is_full or (polls and self._background.has_outcome):
            advance(update.lanes.end_turn(*self._background.wait()))

    def _items(self, update: BulkUpdate) -> Iterator[ReadPart | str]:
        """Return the chunks of rows, or the uuids that the filter matches."""
        return self._uuids(update.matches) if update.matches else self.read_rows(update.size)

    def _uuids(self, matches: WriteTargets) -> Iterator[str]:
        while uuids := self._connection.run(matches.next_uuids()):
            yield from uuids


def _is_input_error(error: BaseException) -> bool:
    """Return True for an error or a refusal of the input, as opposed to a server's error or an interruption.

    After an input error, the rows that were already read can still be stored.
    """
    if isinstance(error, WeaviateBaseError):
        return is_refused_by_client(error, WriteRefusedError, WeaviateQueryError)
    return isinstance(error, Exception)
