"""Threads that send the items of a batch."""

from __future__ import annotations

import contextlib
import threading
from contextvars import Context, copy_context
from dataclasses import replace
from typing import TYPE_CHECKING

from weaviate.batch.delivery import Result
from weaviate.batch.engine import JOIN_SECONDS, Engine, results_of
from weaviate.connect.transport import WAKE_SECONDS, short_waits

if TYPE_CHECKING:
    from collections.abc import Callable

    from weaviate.batch.items import Item, Kind
    from weaviate.connect.connection import Connection
    from weaviate.types import JsonObject

IDLE_SECONDS = 10.0
"""A worker thread ends after this time without work."""


class ThreadEngine(Engine):
    """Sends the items of a batch. Thread-safe.

    With one worker, the threads that add and flush send, one request at a time, as in v3. With more, worker threads do.
    """

    connection: Connection
    _in_background = False

    def reset(self) -> None:
        """Start with an empty queue and without threads, as a forked child does."""
        self._delivering: list[int] = []  # a `threading.local` from before gevent's patch is one for all greenlets
        self._callback_lock = threading.RLock()
        self._threads: set[threading.Thread] = set()
        self._caller = Context()
        self._is_crowded = False
        super().reset()

    def send_in_background(self) -> None:
        """Give even one worker a thread, unless that takes a callback, vectorizer or transport out of the user's."""
        runs_user_code = self.connection.is_in_process or self.connection.has_user_transport
        self._in_background = not (runs_user_code or self.settings.has_own_callback)

    def wait_for_room(self) -> None:
        """Wait while the worker threads have too many items to send."""
        if self._is_crowded:
            self._is_crowded = False
            self._wait(lambda: not self.queue.is_full(self.sizer, self._ahead), None)

    def send_full(self) -> None:
        """Send full requests, or let the worker threads do it. Errors go to `errors`."""
        if not self.queue.is_full(self.sizer):
            return
        self._warn_if_stopped()
        if self._has_workers:
            self._start_threads()
            self._is_crowded = True
        else:
            self._wait(lambda: not self.queue.is_full(self.sizer), None)

    def flush(self, until: float | None = None) -> int:
        """Send everything that is queued now. Return the number of items that are left at the time `until`."""
        self._warn_if_stopped()
        with self._flush(in_callback=self._is_delivering) as is_done:
            self._wait(is_done, until)
        counts = self.queue.snapshot()
        return counts.pending + counts.sent

    def flush_after(self, error: BaseException) -> None:
        """Send what is left for a limited time after an exception, and mark the rest as failed."""
        self.flush(self.connection.clock() + self.seconds_after(error))
        self.queue.give_up(f"the import ended with {type(error).__name__}")

    def send_all(self, kind: Kind) -> list[JsonObject]:
        """Send all waiting items of a kind in this thread, and return the result of each."""
        results: list[JsonObject] = []
        while True:
            with self.queue.changed:
                items = self.queue.take_locked(kind, self.queue.waiting(kind), self.sizer.max_bytes, ordered=False)
            if not items:
                return results
            results += results_of(items, self._deliver(items, None, keep_results=True))

    def stop(self, until: float | None = None) -> None:
        """End the worker threads once they have nothing to send."""
        with self.queue.changed:
            self._stopped = True
            threads = [thread for thread in self._threads if thread is not threading.current_thread()]
            self.queue.changed.notify_all()
        for thread in threads:
            for seconds in short_waits(None if until is None else max(0.0, until - self.connection.clock())):
                thread.join(seconds)
                if not thread.is_alive():
                    break

    def end(self, seconds: float) -> int:
        """End at the end of the process, after at most `seconds`. Returns the number of failures to report."""
        number = super().end(seconds)
        self.stop(self.connection.clock() + min(seconds, JOIN_SECONDS))
        return number

    def _send_rest(self, seconds: float) -> None:
        self.settings = replace(self.settings, num_workers=1)  # no threads start at the end of the process
        self._in_background = False
        self.start()
        if self.settings.mode != "manual" and self.queue.snapshot().pending:
            with contextlib.suppress(Exception):
                self.flush(self.connection.clock() + seconds)

    @property
    def _has_workers(self) -> bool:
        """True if worker threads send what this thread adds. Callbacks send themselves."""
        return (self.settings.num_workers > 1 or self._in_background) and not self._is_delivering

    @property
    def _is_delivering(self) -> bool:
        """True if this thread is inside of a delivery. Callbacks may use the batch."""
        return threading.get_ident() in self._delivering

    def _wait(self, done: Callable[[], bool], until: float | None) -> None:
        """Wait until `done()` is true or until the time `until`. Without worker threads, this thread sends."""
        changed = self.queue.changed
        threaded = self._has_workers
        if threaded:
            self._start_threads()
        while True:
            with changed:
                items: list[Item] = []
                while not items:
                    left = None if until is None else until - self.connection.clock()
                    if done() or (left is not None and left <= 0):
                        return
                    may_send = not self._threads if threaded else (self._is_delivering or self.queue.is_idle_locked())
                    if may_send:
                        items = self._take_next_locked()
                    if not items:
                        changed.wait(WAKE_SECONDS if left is None else min(left, WAKE_SECONDS))
            self._deliver(items, until)

    def _deliver(self, items: list[Item], until: float | None = None, *, keep_results: bool = False) -> Result:
        """Send items that were taken from the queue, and report the result."""
        result, thread = Result(), threading.get_ident()
        self._delivering += [thread]  # Ctrl-C could follow a call of `append`
        try:
            with self._delivery(items):
                result = self.connection.drive(self._steps(items, until, keep_results=keep_results))
                with self._callback_lock, self._calling_back():
                    for results in result.lists:
                        self._call_back(results)
        finally:
            self._delivering.remove(thread)
        return result

    def _start_threads(self) -> None:
        """Start the worker threads that are missing, and wake up the others."""
        with self.queue.changed:
            self._stopped = False
            # Workers outlive blocks, so each request takes the span of the caller who last had something sent.
            self._caller = copy_context() if self._in_background else self.connection.trace_context()
            self.queue.changed.notify_all()
            missing = self.settings.num_workers - len(self._threads)
        # Under gevent, a start lets other greenlets run. They would hang at a lock from before its patch.
        for _ in range(missing):
            counted = threading.Event()
            try:
                threading.Thread(target=self._work, args=(counted,), name="weaviate-batch", daemon=True).start()
            except RuntimeError:  # the interpreter is shutting down
                return
            counted.wait()

    def _work(self, counted: threading.Event) -> None:
        changed = self.queue.changed
        with changed:
            counted.set()
            if len(self._threads) >= self.settings.num_workers:
                return  # another caller has started one meanwhile
            self._threads.add(threading.current_thread())
        while True:
            with changed:
                while not (items := self._take_next_locked()):
                    if self._stopped or not changed.wait(IDLE_SECONDS):
                        self._threads.discard(threading.current_thread())
                        changed.notify_all()
                        return
                changed.notify_all()  # there is room in the queue
                context = self._caller.copy()
            context.run(self._deliver, items)
