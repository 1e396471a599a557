"""The base class of the batch engines, which handles settings, errors, callbacks, and flushing at interpreter exit.

A subclass decides how requests run concurrently: with threads in `thread_engine.py`, and with asyncio tasks in
`task_engine.py`.
"""

import atexit
import logging
import math
import os
import sys
import time
import weakref
from collections.abc import Callable, Generator, Sequence
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import replace
from typing import Any, Self

from weaviate._server.patience import Patience
from weaviate.batch._engine.chunks import Result
from weaviate.batch._engine.cut_writes import CutWrites
from weaviate.batch._engine.delivery import Delivery
from weaviate.batch._engine.failures import Report
from weaviate.batch._engine.items import Item, State
from weaviate.batch._engine.outcomes import Answer, failed_result
from weaviate.batch._engine.queue import ItemQueue
from weaviate.batch._engine.sizing import Pacer, Sizer
from weaviate.batch.settings import BatchSettings, DefaultRetries
from weaviate.connect.connection import BaseConnection
from weaviate.connect.flow import Steps
from weaviate.connect.transport import extend_message
from weaviate.exceptions import WeaviateBaseError, item_error
from weaviate.types import JsonObject
from weaviate.util import check_batch_result
from weaviate.warnings import Warnings

EXIT_SECONDS = 5.0
"""The total time that all batches get to send their remaining items at interpreter exit, plus the measured latency."""

JOIN_SECONDS = 0.5
"""The time that worker threads get to finish at interpreter exit. A thread that still waits for a server is left."""

INTERRUPT_SECONDS = 1.5
"""The time for which a `with` block keeps sending its remaining items after Ctrl-C, plus the measured latency."""

MAX_PRINTED = 10
"""The number of failures that the default callback prints for each outermost `with` block."""

calling_back: ContextVar[Engine | None] = ContextVar("weaviate_batch_callback", default=None)
"""The engine whose callback is running. If the callback uses the batch, its calls belong to that engine's block."""

_LOG = logging.getLogger("weaviate")
_engines: weakref.WeakSet[Engine] = weakref.WeakSet()


class Engine:
    """The base class of the thread and asyncio engines. An engine owns a queue of items, and sends them to a server."""

    def __init__(self, connection: BaseConnection, settings: BatchSettings) -> None:
        self.connection = connection
        self.settings = settings
        self.reset()
        _engines.add(self)

    def reset(self) -> None:
        """Start over with an empty queue.

        This also runs in the child process after a fork, because the parent process sends the queued items.
        """
        self.queue = ItemQueue(CutWrites(self.connection))
        self.errors: list[BaseException] = []
        self._callback_errors: list[BaseException] = []
        self._pacer = Pacer()
        self._patience = self._new_block_patience()
        self._flushing = 0
        self._printed = 0
        self._stopped = False
        self.use(self.settings)

    def with_settings(self, settings: BatchSettings, connection: BaseConnection | None = None) -> Self:
        """Return a new engine with these settings and an empty queue. Both engines share one rate limiter."""
        other = type(self)(connection or self.connection, settings)
        other._pacer = other.sizer.pacer = self._pacer
        return other

    @property
    def patience(self) -> Patience | None:
        """The policy that waits for a restarting server, or None if the program has set `connection_error_retries`."""
        return self._patience if isinstance(self.settings.connection_error_retries, DefaultRetries) else None

    def wait_as_import(self) -> None:
        """Make this engine wait for a restarting server even if it has not received any response yet, as imports do."""
        self._patience = Patience(self.connection, "the import")

    def _new_block_patience(self) -> Patience:
        """Return a `with` block's retry policy, which waits for a server restart only once a request has succeeded.

        A block may be part of a web request, which should fail fast if the server is already down.
        """
        return Patience(self.connection, "the batch", needs_response=True)

    def send_in_background(self) -> None:
        """Send requests in the background, so that the caller can encode the next request in the meantime.

        This is a no-op in the base class, because the asyncio engine always sends in the background.
        """

    def send_full(self) -> None:
        """Send the queued items if there are enough to fill a request. Errors are collected in `errors`, not raised."""
        raise NotImplementedError

    @property
    def is_delivering(self) -> bool:
        """True if the caller is inside a delivery of this engine, as a callback or a user's transport is."""
        raise NotImplementedError

    def send_early(self) -> None:
        """Send the queued objects once none are in flight, even if they fill no request. Never waits for a server."""
        raise NotImplementedError

    def use(self, settings: BatchSettings) -> None:
        """Replace all settings, and reset the dynamic batch sizes and the retry budget."""
        self.settings = settings
        self.sizer = Sizer(settings, self._pacer)
        self.retries = self.connection.retry_policy
        if retry := self.retries.settings:
            retries_per_worker = settings.timeout_retries + settings.connection_error_retries
            budget = max(retry.budget, settings.num_workers * retries_per_worker)
            self.retries = self.retries.with_settings(replace(retry, base=4 * retry.base, budget=budget))

    def switch_to(self, settings: BatchSettings) -> None:
        """Replace all settings. Keep the dynamic batch sizes and the retry budget if the new settings are equal."""
        if settings != self.settings:
            self.use(settings)
        self.settings = settings  # equal settings can still differ, because `DefaultRetries(3)` equals 3

    @property
    def as_message(self) -> bool:
        """True if new items should be encoded as gRPC messages instead of JSON.

        That is not the case with a user's callback or in manual mode. Callbacks and `create_objects` need a result for
        each item, and a gRPC reply lists only errors.
        """
        needs_results = self.settings.has_own_callback or self.settings.batch_size is None
        return not needs_results and self.connection.apis.has_messages

    def forget_finished(self) -> Report:
        """Prepare for a new `with` block, and return the previous counts and failures.

        This resets the counts, the failures, the watch for late writes, and the policy that waits for a server restart.
        """
        self.queue.forget_late_writes()
        self._patience = self._new_block_patience()
        self._printed = 0
        return self.queue.forget_finished()

    def start(self) -> None:
        """Allow requests again after the engine was stopped."""
        self._stopped = False

    def end_idle_workers(self) -> None:
        """Let idle worker threads end. This is a no-op here, and the thread engine overrides it."""

    def _warn_if_stopped(self) -> None:
        """Warn if items are going to be sent although the batch was shut down."""
        if self._stopped and self.queue.snapshot().pending:
            Warnings.batch_restarted()
            self._stopped = False

    def seconds_after(self, error: BaseException) -> float:
        """Return for how many seconds a `with` block keeps sending its remaining items after this exception."""
        if isinstance(error, KeyboardInterrupt):
            return INTERRUPT_SECONDS + self.connection.apis.latency
        return self.connection.timeouts.read

    def abandon(self) -> None:
        """Stop sending, and log the number of lost items. This is called when the batch is garbage collected.

        This method takes no lock of the batch, because garbage collection can run in a thread that holds the lock. At
        interpreter exit, a thread that no longer exists may hold that lock, or the locks of `logging`.
        """
        self._stopped = True
        if (lost := self.queue.abandon()) and not sys.is_finalizing():
            _warn_of_loss(lost, "before the batch was dropped")

    def end(self, seconds: float) -> int:
        """Flush at interpreter exit for at most `seconds`, and mark the remaining items as failed.

        Return the number of failed items that the program has not been told about.
        """
        known = 0 if self.errors else self.queue.number_failed()
        if not self.queue.is_abandoned:
            self._send_rest(seconds)
            self.queue.give_up("the program ended")
        return self.queue.number_failed() - known

    def _send_rest(self, seconds: float) -> None:
        """Send the remaining items at interpreter exit. This is a no-op here, and the thread engine overrides it."""

    def raise_errors(self, hint: str = "") -> None:
        """Raise the first error that was collected since the last call, if any, and discard the other errors.

        `hint` is appended to the message of a `WeaviateBaseError`.
        """
        with self.queue.changed:
            errors, self.errors, self._callback_errors = self.errors, [], []
        if not errors:
            return
        error = errors[0]
        if len(errors) > 1:
            error.add_note(f"This is the first of {len(errors)} errors of this batch.")
        if hint and isinstance(error, WeaviateBaseError):
            extend_message(error, hint)
        raise error

    def drop_request_errors(self) -> None:
        """Discard the collected errors of requests, when their items are reported as failed instead.

        The errors of a callback are kept, and those that are not a `WeaviateBaseError`.
        """
        with self.queue.changed:
            kept = self._callback_errors
            self.errors = [error for error in self.errors if error in kept or not isinstance(error, WeaviateBaseError)]

    def _add_errors(self, errors: Sequence[BaseException]) -> None:
        with self.queue.changed:
            self.errors += errors

    @property
    def _ahead(self) -> int:
        """The number of full requests that may be queued while others are in flight, before adding an item blocks."""
        return min(self.settings.num_workers, 2)

    def _take_next_locked(self) -> list[Item]:
        return self.queue.take_next_locked(self.sizer, flush=self._flushing > 0)

    @contextmanager
    def _flush(self, *, in_callback: bool) -> Generator[Callable[[], bool]]:
        """Allow partly filled requests to be sent while this context manager is active.

        Yield a function that returns True once all items that were queued at the start are done. Call that function
        with the lock of the queue held.
        """
        last = self.queue.last_sequence
        with self.queue.changed:
            self._flushing += 1
        try:
            yield lambda: self.queue.is_done_locked(last, in_callback=in_callback)
        finally:
            with self.queue.changed:
                self._flushing -= 1

    @contextmanager
    def _delivery(self, items: list[Item], collected: type[BaseException]) -> Generator[None]:
        """Guard the delivery of items that were taken from the queue, and release the items when it ends.

        After an error of the type `collected`, the unfinished items are marked as failed, and the error is collected.
        After an interruption such as Ctrl-C, they return to the queue.
        """
        try:
            yield
        except collected as error:  # a bug must not lose the items, or end a worker
            self.queue.mark_failed(items, repr(error))
            self._add_errors([error])
        except BaseException:
            self.queue.put_back(items)
            raise
        finally:
            self.queue.release(items)

    def _steps(
        self, connection: BaseConnection, items: list[Item], until: float | None = None, *, keep_results: bool = False
    ) -> Steps[Result]:
        """Send items that were taken from the queue over `connection`, and return the result."""
        if items[-1].sender is not None:
            for each in filter(None, {item.sender for item in items}):
                each.fresh_until = -math.inf  # the next request gets a new token
        delivery = Delivery(
            connection,
            self.queue,
            self.sizer,
            self.settings,
            self.retries,
            until=until,
            keep_results=keep_results,
            patience=self.patience,
        )
        last_failure = self.queue.last_failure
        result = yield from delivery.run(items)
        if self.queue.last_failure != last_failure and not self.queue.has_given_up(items):
            result.add_final(_unanswered_failures(items, result))
            if keep_results and not result.errors:
                self.queue.mark_reported(items, last_failure)
        self._add_errors(result.errors)
        return result

    @contextmanager
    def _calling_back(self) -> Generator[None]:
        before = calling_back.get()
        calling_back.set(self)
        try:
            yield
        finally:
            calling_back.set(before)

    def _call_back(self, results: list[Any]) -> object:
        """Call the callback with the item results of one request, and return its return value.

        An exception from the callback is collected, and the user's next call of the batch raises it.
        """
        callback = self.settings.callback
        try:
            if callback is check_batch_result:
                results = [result for result in results if item_error(result)][: MAX_PRINTED - self._printed]
                self._printed += len(results)
            return callback and callback(results)
        except Exception as error:  # noqa: BLE001 - raised by the next call
            with self.queue.changed:
                self.errors.append(error)
                self._callback_errors.append(error)
            return None


def results_of(items: Sequence[Item], result: Result) -> list[JsonObject]:
    """Return a result in the format of the REST API for each item.

    A result is made up for an item that has none from the server, such as an item that was looked up or never sent.
    """
    return [result.by_item.get(item.sequence) or _default_result(item) for item in items]


def _unanswered_failures(items: Sequence[Item], result: Result) -> list[Answer]:
    """Return the failures that neither a response nor an error reports, such as refused values, for the callback."""
    failed = [item for item in items if item.state in {State.FAILED, State.UNKNOWN}]
    return [
        (item, _default_result(item), item.reason)
        for item in failed
        if item.sequence not in result.by_item and (not result.errors or (item.held and item.held.refusal))
    ]


def _default_result(item: Item) -> JsonObject:
    if item.state is State.STORED:
        return {**item.json, "result": {"status": "SUCCESS"}}
    return failed_result(item, item.json, item.reason)


def _warn_of_loss(number: int, when: str) -> None:
    """Log a warning that `number` items were not stored. If logging is not configured, the warning goes to stderr."""
    _LOG.warning(
        "%d item(s) of a batch were not stored %s: use `with client.batch`, or call flush() at the end", number, when
    )


@atexit.register
def end_program() -> None:
    """Send the remaining items of all batches, and log the number of those that were not stored."""
    engines = list(_engines)
    end = time.monotonic() + EXIT_SECONDS + max((engine.connection.apis.latency for engine in engines), default=0)
    for engine in engines:
        if lost := engine.end(max(0.0, end - time.monotonic())):
            _warn_of_loss(lost, "before the program ended")


def _after_fork() -> None:
    for engine in list(_engines):
        engine.reset()


if sys.platform != "win32" and hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=_after_fork)
