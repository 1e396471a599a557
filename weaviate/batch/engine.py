"""The base of the batch engines: settings, requests, errors, callbacks, and the end of the process.

An engine decides who sends and who waits: threads in `thread_engine.py`, asyncio tasks in `task_engine.py`.
"""

from __future__ import annotations

import atexit
import logging
import os
import sys
import time
import weakref
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import replace
from typing import TYPE_CHECKING, Any, Self

from weaviate._server.patience import Patience
from weaviate.batch.delivery import NO_RETRIES, Delivery, Result
from weaviate.batch.items import Item, State
from weaviate.batch.outcomes import failed_result
from weaviate.batch.queue import ItemQueue
from weaviate.batch.settings import DefaultRetries
from weaviate.batch.sizing import POLL_SECONDS, Pacer, Sizer, queue_seconds
from weaviate.connect.transport import Timeouts, extend_message
from weaviate.exceptions import WeaviateBaseError, item_error
from weaviate.util import check_batch_result
from weaviate.warnings import Warnings

if TYPE_CHECKING:
    from collections.abc import Callable, Generator, Sequence

    from weaviate.batch.failures import Report
    from weaviate.batch.settings import BatchSettings
    from weaviate.connect.connection import BaseConnection
    from weaviate.connect.flow import Steps
    from weaviate.types import JsonObject

EXIT_SECONDS = 5.0
"""The time that batches have to send what is left when the process ends."""

JOIN_SECONDS = 0.5
"""The time that worker threads have to end with the process. Those that wait for a server are not waited for."""

INTERRUPT_SECONDS = 1.5
"""The time that the end of a `with` block goes on sending after Ctrl-C."""

MAX_PRINTED = 10
"""The number of failures that the default callback prints for each outermost `with` block."""

calling_back: ContextVar[Engine | None] = ContextVar("weaviate_batch_callback", default=None)
"""The engine whose callback is running. What the callback does with the batch belongs to the same block."""

_LOG = logging.getLogger("weaviate")
_engines: weakref.WeakSet[Engine] = weakref.WeakSet()


class Engine:
    """The queue of a batch, and the rules for sending it."""

    def __init__(self, connection: BaseConnection, settings: BatchSettings) -> None:
        self.connection = connection
        self.settings = settings
        self.reset()
        _engines.add(self)

    def reset(self) -> None:
        """Start with an empty queue, as a forked child does. Its parent sends what was queued."""
        self.queue = ItemQueue()
        self.errors: list[Exception] = []
        self._pacer = Pacer()
        self._patience = self._patience_of_a_block()
        self._flushing = 0
        self._printed = 0
        self._stopped = False
        self._next_poll: float | None = self.connection.clock() + POLL_SECONDS
        self.use(self.settings)

    def with_settings(self, settings: BatchSettings, connection: BaseConnection | None = None) -> Self:
        """Return another engine for the same server, with an empty queue."""
        other = type(self)(connection or self.connection, settings)
        other._pacer = other.sizer.pacer = self._pacer
        return other

    @property
    def patience(self) -> Patience | None:
        """The wait for a server that restarts, or None if the program has chosen its retries."""
        return self._patience if isinstance(self.settings.connection_error_retries, DefaultRetries) else None

    def wait_as_import(self) -> None:
        """Wait for a restart from the first request on."""
        self._patience = Patience(self.connection, "the import")

    def _patience_of_a_block(self) -> Patience:
        """A block may be part of a web request, so it waits for a restart only after it has had a response itself."""
        return Patience(self.connection, "the batch", needs_response=True)

    def send_in_background(self) -> None:
        """Let the caller encode the next request while the server stores the last. Tasks always do."""

    def send_full(self) -> None:
        """Send full requests. Errors go to `errors`."""
        raise NotImplementedError

    def use(self, settings: BatchSettings) -> None:
        """Change all settings. Sizes and the retry budget start anew."""
        self.settings = settings
        self.sizer = Sizer(settings, self._pacer)
        self.retries = self.connection.retry_policy
        if retry := self.retries.settings:
            each = settings.timeout_retries + settings.connection_error_retries
            budget = max(retry.budget, settings.num_workers * each)
            self.retries = self.retries.with_settings(replace(retry, base=4 * retry.base, budget=budget))

    def switch_to(self, settings: BatchSettings) -> None:
        """Change all settings, but keep the sizes and the retry budget if the values are equal."""
        if settings != self.settings:
            self.use(settings)
        self.settings = settings  # `DefaultRetries(3)` equals 3

    @property
    def as_message(self) -> bool:
        """True if items are encoded as messages. Their replies lack what callbacks and `create_objects` return."""
        is_quiet = not self.settings.has_own_callback and self.settings.batch_size is not None
        return is_quiet and self.connection.apis.has_messages

    def forget_finished(self) -> Report:
        """Start to count and print failures anew, and return what is forgotten."""
        self._printed, self._patience = 0, self._patience_of_a_block()
        return self.queue.forget_finished()

    def start(self) -> None:
        """Allow requests again after the engine was stopped."""
        self._stopped = False

    def _warn_if_stopped(self) -> None:
        """Warn if items are going to be sent although the batch was shut down."""
        if self._stopped and self.queue.snapshot().pending:
            Warnings.batch_restarted()
            self._stopped = False

    def seconds_after(self, error: BaseException) -> float:
        """Return how long to go on sending after an exception."""
        return INTERRUPT_SECONDS if isinstance(error, KeyboardInterrupt) else self.connection.timeouts.read

    def abandon(self) -> None:
        """Send nothing more, and log what is lost with a batch that was garbage collected.

        Takes no lock of the batch: the collection may run in a thread that holds it. At the end of the process, it may
        be held by a thread that does not exist any more, and so may the locks of `logging`.
        """
        self._stopped = True
        if (lost := self.queue.abandon()) and not sys.is_finalizing():
            warn_of_loss(lost, "before the batch was dropped")

    def end(self, seconds: float) -> int:
        """End at the end of the process, after at most `seconds`. Returns the number of failures to report."""
        known = 0 if self.errors else self.queue.number_failed()
        if not self.queue.is_abandoned:
            self._send_rest(seconds)
            self.queue.give_up("the program ended")
        return self.queue.number_failed() - known

    def _send_rest(self, seconds: float) -> None:
        """Send what is left at the end of the process."""

    def raise_errors(self, hint: str = "") -> None:
        """Raise the first error since the last call, if there is one. `hint` is added to its text."""
        with self.queue.changed:
            errors, self.errors = self.errors, []
        if not errors:
            return
        error = errors[0]
        if len(errors) > 1:
            error.add_note(f"This is the first of {len(errors)} errors of this batch.")
        if hint and isinstance(error, WeaviateBaseError):
            extend_message(error, hint)
        raise error

    def drop_request_errors(self) -> None:
        """Forget the errors of requests, whose items are reported in another way."""
        with self.queue.changed:
            self.errors = [error for error in self.errors if not isinstance(error, WeaviateBaseError)]

    def _add_errors(self, errors: Sequence[Exception]) -> None:
        with self.queue.changed:
            self.errors += errors

    @property
    def _ahead(self) -> int:
        """The number of full requests that may wait while others are sent."""
        return min(self.settings.num_workers, 2)

    def _take_next_locked(self) -> list[Item]:
        return self.queue.take_next_locked(self.sizer, flush=self._flushing > 0)

    @contextmanager
    def _flush(self, *, in_callback: bool) -> Generator[Callable[[], bool]]:
        """Send requests that are not full too. Yields a function that returns True when all items are done."""
        last = self.queue.last_sequence
        with self.queue.changed:
            self._flushing += 1
        try:
            yield lambda: self.queue.is_done_locked(last, in_callback=in_callback)
        finally:
            with self.queue.changed:
                self._flushing -= 1

    @contextmanager
    def _delivery(self, items: list[Item]) -> Generator[None]:
        """Release items that were taken from the queue at the end. After an interruption they return to the queue."""
        try:
            yield
        except Exception as error:  # noqa: BLE001 - a bug must not lose the items, or end a worker
            self.queue.mark_failed(items, repr(error))
            self._add_errors([error])
        except BaseException:
            self.queue.put_back(items)
            raise
        finally:
            self.queue.release(items)

    def _steps(self, items: list[Item], until: float | None = None, *, keep_results: bool = False) -> Steps[Result]:
        """Send items that were taken from the queue, and ask the nodes from time to time how busy they are."""
        delivery = Delivery(
            self.connection,
            self.queue,
            self.sizer,
            self.settings,
            self.retries,
            until=until,
            keep_results=keep_results,
            patience=self.patience,
        )
        result = yield from delivery.run(items)
        self._add_errors(result.errors)
        if until is None and not result.errors:
            yield from self._poll_nodes()
        return result

    def _poll_nodes(self) -> Steps[None]:
        """Adapt to how busy the nodes are, unless the server does not say."""
        if self._next_poll is None or self.settings.mode != "dynamic" or self.connection.clock() < self._next_poll:
            return
        self._next_poll = self.connection.clock() + POLL_SECONDS
        connection = self.connection.with_options(timeouts=Timeouts(POLL_SECONDS, POLL_SECONDS), retry=NO_RETRIES)
        try:
            seconds = yield from connection.steps(queue_seconds())
        except WeaviateBaseError:
            seconds = None
        if seconds is None:
            self._next_poll = None
        else:
            self.sizer.busy(seconds)

    @contextmanager
    def _calling_back(self) -> Generator[None]:
        before = calling_back.get()
        calling_back.set(self)
        try:
            yield
        finally:
            calling_back.set(before)

    def _call_back(self, results: list[Any]) -> object:
        """Call the callback with the results of a request. The next call of the user raises its errors."""
        callback = self.settings.callback
        try:
            if callback is check_batch_result:
                results = [result for result in results if item_error(result)][: MAX_PRINTED - self._printed]
                self._printed += len(results)
            return callback and callback(results)
        except Exception as error:  # noqa: BLE001 - raised by the next call
            self._add_errors([error])
            return None


def results_of(items: Sequence[Item], result: Result) -> list[JsonObject]:
    """Return a result in the server's form for each item, also for those that were looked up or not sent."""
    return [result.by_item.get(item.sequence) or _default_result(item) for item in items]


def _default_result(item: Item) -> JsonObject:
    if item.state is State.STORED:
        return {**item.json, "result": {"status": "SUCCESS"}}
    return failed_result(item, item.json, item.reason)


def warn_of_loss(number: int, when: str) -> None:
    """Log that items were not stored. Without logging settings, the message goes to stderr."""
    _LOG.warning(
        "%d item(s) of a batch were not stored %s: use `with client.batch`, or call flush() at the end", number, when
    )


@atexit.register
def _at_exit() -> None:
    end = time.monotonic() + EXIT_SECONDS
    for engine in list(_engines):
        if lost := engine.end(max(0.0, end - time.monotonic())):
            warn_of_loss(lost, "before the program ended")


def _after_fork() -> None:
    for engine in list(_engines):
        engine.reset()


if sys.platform != "win32" and hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=_after_fork)
