"""Asyncio tasks that send the items of a batch."""

import asyncio
from collections.abc import Callable
from contextlib import suppress
from inspect import isawaitable
from typing import Any

from weaviate.batch._engine.chunks import Result
from weaviate.batch._engine.engine import Engine, results_of
from weaviate.batch._engine.failures import arose_in_async_generator
from weaviate.batch._engine.items import Item
from weaviate.batch._engine.senders import Sender
from weaviate.batch.payloads import Kind
from weaviate.connect.connection import AsyncConnection
from weaviate.types import JsonObject

TURN_SECONDS = 0.005
"""A task that keeps adding items yields to the event loop after this many seconds."""

POLL_SECONDS = 0.01
"""The polling interval while waiting for requests that run in another event loop."""

_INTERRUPTIONS = (asyncio.CancelledError, GeneratorExit, KeyboardInterrupt, SystemExit)
"""The exceptions that asyncio passes on by itself. It would only log any other, such as that of `pytest.fail`."""


class TaskEngine(Engine):
    """The batch engine for asyncio. Each request runs in its own task, and at most `num_workers` run at once.

    A user's task that adds or flushes items only waits for these tasks, so canceling it does not interrupt a request.

    With a user's callback, parsing a response blocks the event loop: tens of milliseconds for 500 objects of 768
    dimensions. A smaller `batch_size` shortens that.
    """

    connection: AsyncConnection

    def reset(self) -> None:
        """Start over with an empty queue and no tasks. This also runs in the child process after a fork."""
        self._tasks: dict[asyncio.Task[Result], list[Item]] = {}
        self._in_callbacks: set[asyncio.Task[Any] | None] = set()
        self._requests_of_callbacks: dict[object, asyncio.Task[Any] | None] = {}
        self._turn_ends = 0.0
        self._is_crowded = False
        super().reset()

    async def wait_for_room(self) -> None:
        """Wait while too many items are queued. Also yield to the event loop from time to time."""
        if self.connection.clock() >= self._turn_ends:
            await asyncio.sleep(0)
            self._turn_ends = self.connection.clock() + TURN_SECONDS
        if self._is_crowded:
            await self._wait(lambda: not self.queue.is_full(self.sizer, self._ahead))
            self._is_crowded = False

    def send_full(self) -> None:
        """Start tasks if the queued items fill a request. Errors are collected in `errors`, not raised."""
        if self.queue.is_full(self.sizer):
            self._warn_if_stopped()
            self._start_tasks()
            self._is_crowded = True

    def send_early(self) -> None:
        """Send the queued objects once none are in flight, even if they fill no request."""
        self.queue.last_urgent = self.queue.last_sequence
        self._start_tasks()

    async def flush(self, until: float | None = None) -> int:
        """Send all items that are queued now, and wait until they are done or the deadline `until` has passed.

        Return the number of items that are still queued or in flight.
        """
        self._warn_if_stopped()
        with self._flush(in_callback=self.is_delivering) as is_done:
            await self._wait(is_done, until)
        return self.queue.number_unfinished()

    async def flush_after(self, error: BaseException) -> None:
        """Flush for a limited time after the exception `error`, and then mark all unfinished items as failed."""
        await self.flush(self.connection.clock() + self.seconds_after(error))
        self.queue.give_up(f"the import ended with {type(error).__name__}")

    def seconds_after(self, error: BaseException) -> float:
        """Return for how many seconds to keep sending after this exception. That is 0 for a canceled task."""
        is_canceled = isinstance(error, (asyncio.CancelledError, GeneratorExit))
        if isinstance(error, GeneratorExit) and arose_in_async_generator(error):  # unlike a coroutine, it may await
            task = asyncio.current_task()
            is_canceled = task is None or task.cancelling() > 0
        return 0.0 if is_canceled else super().seconds_after(error)

    async def send_all(self, kind: Kind) -> list[JsonObject]:
        """Send all queued objects or all queued references, and return the result of each item."""
        results: list[JsonObject] = []
        while True:
            with self.queue.changed:
                items = self.queue.take_locked(kind, self.queue.waiting(kind), self.sizer.max_bytes, ordered=False)
            if not items:
                return results
            try:
                result = await self._start(items, keep_results=True)
            except _INTERRUPTIONS:
                raise
            except BaseException:  # noqa: BLE001 - `_end` adds it to `errors`
                result = Result()
            results += results_of(items, result)

    async def stop(self, until: float | None = None) -> None:
        """Wait for the requests in flight. Cancel them at the deadline `until`, which puts their items back."""
        self._stopped = True
        if tasks := self._other_tasks():
            left = None if until is None else max(0.0, until - self.connection.clock())
            if left != 0:
                await asyncio.wait(tasks, timeout=left)
            for task in tasks:
                task.cancel()
            await asyncio.wait(tasks)

    async def _wait(self, done: Callable[[], bool], until: float | None = None) -> None:
        """Start tasks for queued items, and wait until `done()` is true or the deadline `until` has passed."""
        while True:
            left = None if until is None else until - self.connection.clock()
            if left is not None and left <= 0:
                return
            self._start_tasks()
            if done():
                return
            if tasks := self._other_tasks():
                await asyncio.wait(tasks, timeout=left, return_when=asyncio.FIRST_COMPLETED)
            else:
                await asyncio.sleep(POLL_SECONDS)

    def _other_tasks(self) -> list[asyncio.Task[Result]]:
        """Return the request tasks that run in the current event loop, except the current task."""
        loop = asyncio.get_running_loop()
        current = self._current_task()
        return [task for task in list(self._tasks) if task.get_loop() is loop and task is not current]

    def _start_tasks(self) -> None:
        """Start a task for each request that can be sent now."""
        try:
            asyncio.get_running_loop()
        except RuntimeError:  # a setting was changed outside of the event loop, so the next call will send
            return
        for task, items in list(self._tasks.items()):
            # The loop of another thread may have removed the task since it was listed.
            if task.get_loop().is_closed() and self._tasks.pop(task, None) is not None:
                self.queue.put_back(items)
                self.queue.release(items)
        while len(self._tasks) - len(self._in_callbacks) < self.settings.num_workers:
            with self.queue.changed:
                items = self._take_next_locked()
            if not items:
                return
            self._start(items)

    def _start(self, items: list[Item], *, keep_results: bool = False) -> asyncio.Task[Result]:
        sender = items[-1].sender
        context = None if sender is None else sender.context.copy()
        task = asyncio.create_task(self._send(items, keep_results=keep_results), context=context)
        self._tasks[task] = items
        task.add_done_callback(self._end)
        return task

    async def _send(self, items: list[Item], *, keep_results: bool) -> Result:
        result = await self.connection.drive(self._steps(self.connection, items, keep_results=keep_results))
        self._in_callbacks.add(asyncio.current_task())
        try:
            for sender, results in result.lists:
                if sender is None:
                    await self._report(results)
                else:
                    await self._report_as(sender, results)
        finally:
            self._in_callbacks.discard(asyncio.current_task())
        return result

    async def _report(self, results: list[JsonObject]) -> None:
        with self._calling_back():
            called = self._call_back(results)
            if isawaitable(called):
                await called

    async def _report_as(self, sender: Sender, results: list[JsonObject]) -> None:
        """Call the callback with the context variables of a sender, which takes a task of its own."""
        request = asyncio.current_task()

        async def report() -> None:
            task = asyncio.current_task()
            self._requests_of_callbacks[task] = request
            try:
                await self._report(results)
            finally:
                del self._requests_of_callbacks[task]

        await asyncio.create_task(report(), context=sender.context.copy())

    @property
    def is_delivering(self) -> bool:
        """True if the current task sends a request or runs its callback. False outside of an event loop."""
        with suppress(RuntimeError):
            return self._current_task() in self._tasks
        return False

    def _current_task(self) -> asyncio.Task[Any] | None:
        """Return the current task. In a callback, return the task of its request."""
        task = asyncio.current_task()
        return self._requests_of_callbacks.get(task, task)

    def _end(self, task: asyncio.Task[Result]) -> None:
        """Release the items of a finished task, and start the next tasks unless the task was interrupted.

        This is a done callback, so it also runs for a task that was canceled before it started.
        """
        items = self._tasks.pop(task)
        if task.cancelled() or isinstance(task.exception(), _INTERRUPTIONS):
            # asyncio has passed it on. A second `SystemExit` would cut off the program's `finally` blocks.
            self.queue.put_back(items)
            self.queue.release(items)
            return
        with self._delivery(items, BaseException):
            task.result()
        self._start_tasks()
