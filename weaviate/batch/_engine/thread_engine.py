"""The synchronous batch engine, which sends items in the caller's thread or in worker threads."""

import contextlib
import queue
import threading
from collections.abc import Callable
from contextvars import Context, copy_context
from dataclasses import replace

from weaviate.batch._engine.chunks import Result
from weaviate.batch._engine.engine import JOIN_SECONDS, Engine, results_of
from weaviate.batch._engine.items import Item
from weaviate.batch._engine.senders import without_thread_data
from weaviate.batch.payloads import Kind
from weaviate.connect.connection import Connection
from weaviate.connect.transport import WAKE_SECONDS, short_waits
from weaviate.types import JsonObject

IDLE_SECONDS = 10.0
"""A worker thread ends after this time without work."""


class ThreadEngine(Engine):
    """The batch engine for synchronous code. This class is thread-safe.

    With `num_workers=1`, the thread that adds or flushes items also sends them, one request at a time, as in v3. With
    more workers, background threads send the requests.
    """

    connection: Connection
    _in_background = False

    def reset(self) -> None:
        """Start over with an empty queue and no threads. This also runs in the child process after a fork."""
        # The ids of the threads that are in a delivery. This is not a `threading.local`, because all greenlets would
        # share one that was created before gevent's monkey patch.
        self._delivering: list[int] = []
        self._callback_lock = threading.RLock()
        self._threads: set[threading.Thread] = set()
        self._caller = Context()
        self._is_crowded = False
        self._keeps_idle_workers = True
        super().reset()

    def send_in_background(self) -> None:
        """Use a worker thread even with `num_workers=1`, so that the caller can encode the next request meanwhile.

        This has no effect in local mode, or if the user has set a callback or a transport. The user's code would
        otherwise run in another thread.
        """
        has_own_transport = self.connection.is_in_process or self.connection.has_user_transport
        self._in_background = not (has_own_transport or self.settings.has_own_callback)

    def wait_for_room(self) -> None:
        """Block while too many items are queued for the worker threads."""
        if self._is_crowded:
            self._is_crowded = False
            self._wait(lambda: not self.queue.is_full(self.sizer, self._ahead), None)

    def send_full(self) -> None:
        """Send the queued items that fill a request, in this thread or through the worker threads.

        Errors are collected in `errors`, not raised.
        """
        if not self.queue.is_full(self.sizer):
            return
        self._warn_if_stopped()
        if self._has_workers:
            self._start_threads()
            self._is_crowded = True
        else:
            self._wait(lambda: not self.queue.is_full(self.sizer), None)

    def send_early(self) -> None:
        """Send the queued objects once none are in flight. No-op if this thread would have to wait for a server."""
        if self._has_workers:
            self.queue.last_urgent = self.queue.last_sequence
            self._start_threads()
        elif self.connection.is_in_process:
            self.flush()

    def flush(self, until: float | None = None) -> int:
        """Send all items that are queued now, and wait until they are done or the deadline `until` has passed.

        Return the number of items that are still queued or in flight.
        """
        self._warn_if_stopped()
        with self._flush(in_callback=self.is_delivering) as is_done:
            self._wait(is_done, until)
        return self.queue.number_unfinished()

    def flush_after(self, error: BaseException) -> None:
        """Flush for a limited time after the exception `error`, and then mark all unfinished items as failed."""
        self.flush(self.connection.clock() + self.seconds_after(error))
        self.queue.give_up(f"the import ended with {type(error).__name__}")

    def send_all(self, kind: Kind) -> list[JsonObject]:
        """Send all queued objects or all queued references in this thread, and return the result of each item."""
        results: list[JsonObject] = []
        while True:
            with self.queue.changed:
                items = self.queue.take_locked(kind, self.queue.waiting(kind), self.sizer.max_bytes, ordered=False)
            if not items:
                return results
            results += results_of(items, self._deliver(items, None, keep_results=True))

    def stop(self, until: float | None = None) -> None:
        """Tell the worker threads to exit once they have nothing to send, and wait for them until `until`."""
        with self.queue.changed:
            self._stopped = True
            threads = [thread for thread in self._threads if thread is not threading.current_thread()]
            self.queue.changed.notify_all()
        for thread in threads:
            left = None if until is None else max(0.0, until - self.connection.clock())
            for seconds in short_waits(left):
                thread.join(seconds)
                if not thread.is_alive():
                    break

    def end_idle_workers(self) -> None:
        """Let the worker threads end once they have nothing to send. Unlike after `stop`, new work gets no warning."""
        with self.queue.changed:
            self._keeps_idle_workers = False
            self.queue.changed.notify_all()

    def end(self, seconds: float) -> int:
        """Flush at interpreter exit for at most `seconds`, and stop the worker threads.

        Return the number of failed items that the program has not been told about.
        """
        number = super().end(seconds)
        self.stop(self.connection.clock() + min(seconds, JOIN_SECONDS))
        return number

    def _send_rest(self, seconds: float) -> None:
        """Send the remaining items at interpreter exit. A batch with `batch_size=None` sends nothing unasked."""
        self.settings = replace(self.settings, num_workers=1)  # new threads can't start at interpreter exit
        self._in_background = False
        self.start()
        if self.settings.mode != "manual" and self.queue.snapshot().pending:
            with contextlib.suppress(Exception):
                self.flush(self.connection.clock() + seconds)

    @property
    def _has_workers(self) -> bool:
        """True if worker threads send the items that the current thread adds. A callback sends its items itself."""
        return (self.settings.num_workers > 1 or self._in_background) and not self.is_delivering

    @property
    def is_delivering(self) -> bool:
        """True if the current thread is in a delivery, which is the case when a callback uses the batch."""
        return threading.get_ident() in self._delivering

    def _wait(self, done: Callable[[], bool], until: float | None) -> None:
        """Wait until `done()` is true or the deadline `until` has passed.

        If there are no worker threads, the current thread sends the queued items while it waits.
        """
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
                    may_send = not self._threads if threaded else (self.is_delivering or self.queue.is_idle_locked())
                    if may_send:
                        items = self._take_next_locked()
                    if not items:
                        changed.wait(WAKE_SECONDS if left is None else min(left, WAKE_SECONDS))
            self._deliver(items, until)

    def _deliver(
        self, items: list[Item], until: float | None = None, *, keep_results: bool = False, in_worker: bool = False
    ) -> Result:
        """Send items that were taken from the queue, call the callback, and return the result."""
        result = Result()
        thread = threading.get_ident()
        # This is not `append`, because Python can raise KeyboardInterrupt after any call, before the `try` begins.
        self._delivering += [thread]
        try:
            # A worker gets no Ctrl-C, and has no caller that would see `sys.exit` or `pytest.fail` in a callback.
            with self._delivery(items, BaseException if in_worker else Exception):
                if (sender := items[-1].sender) is None:
                    result = self._send(self.connection, items, until, keep_results=keep_results)
                else:
                    connection = self._connection_for(items)
                    result = sender.context.copy().run(self._send, connection, items, until, keep_results=keep_results)
        finally:
            self._delivering.remove(thread)
        return result

    def _connection_for(self, items: list[Item]) -> Connection:
        """Return the connection for items with senders. It hides the thread-local data of another caller."""
        thread = threading.current_thread()
        is_only_caller = all(item.sender and item.sender.thread is thread for item in items)
        return self.connection if is_only_caller or thread in self._threads else without_thread_data(self.connection)

    def _send(self, connection: Connection, items: list[Item], until: float | None, *, keep_results: bool) -> Result:
        result = connection.drive(self._steps(connection, items, until, keep_results=keep_results))
        with self._callback_lock:
            for sender, results in result.lists:
                if sender is None:
                    self._report(results)
                else:
                    sender.context.copy().run(self._report, results)
        return result

    def _report(self, results: list[JsonObject]) -> None:
        with self._calling_back():
            self._call_back(results)

    def _start_threads(self) -> None:
        """Start worker threads until there are `num_workers`, and wake up the existing workers."""
        with self.queue.changed:
            self._stopped = False
            self._keeps_idle_workers = True
            # Workers outlive blocks, so each request uses the tracing span of the last caller that triggered a send.
            self._caller = copy_context() if self._in_background else self.connection.trace_context()
            self.queue.changed.notify_all()
            missing = self.settings.num_workers - len(self._threads)
        # Start threads without holding the lock. Under gevent, starting a thread lets other greenlets run, and they
        # would deadlock on a lock that was created before the monkey patch.
        for _ in range(missing):
            counted: queue.SimpleQueue[None] = queue.SimpleQueue()  # Ctrl-C could leave the lock of an `Event` held
            try:
                threading.Thread(target=self._work, args=(counted,), name="weaviate-batch", daemon=True).start()
            except RuntimeError:  # the interpreter is shutting down
                return
            counted.get()

    def _work(self, counted: queue.SimpleQueue[None]) -> None:
        changed = self.queue.changed
        with changed:
            counted.put(None)
            if len(self._threads) >= self.settings.num_workers:
                return  # another caller has started a worker in the meantime
            self._threads.add(threading.current_thread())
        while True:
            with changed:
                while not (items := self._take_next_locked()):
                    if self._stopped or not self._keeps_idle_workers or not changed.wait(IDLE_SECONDS):
                        self._threads.discard(threading.current_thread())
                        changed.notify_all()
                        return
                changed.notify_all()  # there is room in the queue
                context = self._caller.copy()
            context.run(self._deliver, items, in_worker=True)
