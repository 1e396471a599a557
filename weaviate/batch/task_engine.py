"""Asyncio tasks that send the items of a batch."""

from __future__ import annotations

import asyncio
from contextlib import suppress
from inspect import isawaitable
from typing import TYPE_CHECKING, Any

from weaviate.batch.delivery import Result
from weaviate.batch.engine import Engine, results_of

if TYPE_CHECKING:
    from collections.abc import Callable

    from weaviate.batch.items import Item, Kind
    from weaviate.connect.connection import AsyncConnection
    from weaviate.types import JsonObject

TURN_SECONDS = 0.005
"""A task that adds items lets others run after this time."""

POLL_SECONDS = 0.01
"""The time between two looks at what another event loop sends."""


class TaskEngine(Engine):
    """Sends the items of a batch. Each request is a task, and at most `num_workers` run at once.

    A task that adds or flushes only waits for them, so cancelling it does not interrupt requests.
    """

    connection: AsyncConnection

    def reset(self) -> None:
        """Start with an empty queue and without tasks, as a forked child does."""
        self._tasks: dict[asyncio.Task[Result], list[Item]] = {}
        self._in_callbacks: set[asyncio.Task[Any] | None] = set()
        self._turn_ends = 0.0
        self._is_crowded = False
        super().reset()

    async def wait_for_room(self) -> None:
        """Wait while too many items are queued. Also lets other tasks run from time to time."""
        if self.connection.clock() >= self._turn_ends:
            await asyncio.sleep(0)
            self._turn_ends = self.connection.clock() + TURN_SECONDS
        if self._is_crowded:
            await self._wait(lambda: not self.queue.is_full(self.sizer, self._ahead))
            self._is_crowded = False

    def send_full(self) -> None:
        """Start to send full requests. Errors go to `errors`."""
        if self.queue.is_full(self.sizer):
            self._warn_if_stopped()
            self._start_tasks()
            self._is_crowded = True

    async def flush(self, until: float | None = None) -> int:
        """Send everything that is queued now. Return the number of items that are left at the time `until`."""
        self._warn_if_stopped()
        with self._flush(in_callback=asyncio.current_task() in self._tasks) as is_done:
            await self._wait(is_done, until)
        counts = self.queue.snapshot()
        return counts.pending + counts.sent

    async def flush_after(self, error: BaseException) -> None:
        """Send what is left for a limited time after an exception, and mark the rest as failed."""
        await self.flush(self.connection.clock() + self.seconds_after(error))
        self.queue.give_up(f"the import ended with {type(error).__name__}")

    def seconds_after(self, error: BaseException) -> float:
        """Return how long to go on sending after an exception. A cancelled task ends at once."""
        return 0.0 if isinstance(error, (asyncio.CancelledError, GeneratorExit)) else super().seconds_after(error)

    async def send_all(self, kind: Kind) -> list[JsonObject]:
        """Send all waiting items of a kind, and return the result of each."""
        results: list[JsonObject] = []
        while True:
            with self.queue.changed:
                items = self.queue.take_locked(kind, self.queue.waiting(kind), self.sizer.max_bytes, ordered=False)
            if not items:
                return results
            result = Result()
            with suppress(Exception):  # it is in `errors`
                result = await self._start(items, keep_results=True)
            results += results_of(items, result)

    async def stop(self, until: float | None = None) -> None:
        """Wait for requests, and cancel them at the time `until`. Their items return to the queue."""
        self._stopped = True
        if tasks := self._others():
            left = None if until is None else max(0.0, until - self.connection.clock())
            if left != 0:
                await asyncio.wait(tasks, timeout=left)
            for task in tasks:
                task.cancel()
            await asyncio.wait(tasks)

    async def _wait(self, done: Callable[[], bool], until: float | None = None) -> None:
        """Wait until `done()` is true or until the time `until`."""
        while True:
            left = None if until is None else until - self.connection.clock()
            if left is not None and left <= 0:
                return
            self._start_tasks()
            if done():
                return
            if tasks := self._others():
                await asyncio.wait(tasks, timeout=left, return_when=asyncio.FIRST_COMPLETED)
            else:
                await asyncio.sleep(POLL_SECONDS)

    def _others(self) -> list[asyncio.Task[Result]]:
        """Return the requests of this event loop, except the one whose callback is running."""
        loop, current = asyncio.get_running_loop(), asyncio.current_task()
        return [task for task in list(self._tasks) if task.get_loop() is loop and task is not current]

    def _start_tasks(self) -> None:
        """Start a task for each request that can be sent now."""
        try:
            asyncio.get_running_loop()
        except RuntimeError:  # a setting was changed outside of the event loop: the next call sends
            return
        for task, items in list(self._tasks.items()):
            if task.get_loop().is_closed():
                del self._tasks[task]
                self.queue.put_back(items)
                self.queue.release(items)
        while len(self._tasks) - len(self._in_callbacks) < self.settings.num_workers:
            with self.queue.changed:
                items = self._take_next_locked()
            if not items:
                return
            self._start(items)

    def _start(self, items: list[Item], *, keep_results: bool = False) -> asyncio.Task[Result]:
        task = asyncio.create_task(self._send(items, keep_results=keep_results))
        self._tasks[task] = items
        task.add_done_callback(self._end)
        return task

    async def _send(self, items: list[Item], *, keep_results: bool) -> Result:
        result = await self.connection.drive(self._steps(items, keep_results=keep_results))
        self._in_callbacks.add(asyncio.current_task())
        try:
            with self._calling_back():
                for results in result.lists:
                    called = self._call_back(results)
                    if isawaitable(called):
                        await called
        finally:
            self._in_callbacks.discard(asyncio.current_task())
        return result

    def _end(self, task: asyncio.Task[Result]) -> None:
        """Release the items of a task, which may have been cancelled before it began, and send the next ones."""
        with suppress(asyncio.CancelledError), self._delivery(self._tasks.pop(task)):
            task.result()
        if not task.cancelled():
            self._start_tasks()
