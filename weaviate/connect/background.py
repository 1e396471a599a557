"""Run flows at the same time and take their results as they finish: in threads, or in tasks of asyncio."""

from __future__ import annotations

import os
import threading
from contextvars import copy_context
from queue import Empty, SimpleQueue
from typing import TYPE_CHECKING, Any, Generic, TypeVar

if TYPE_CHECKING:
    import asyncio
    from collections.abc import Callable, Coroutine, Generator
    from typing import TypeAlias


K = TypeVar("K")

if TYPE_CHECKING:
    Work: TypeAlias = Generator[Any, Any, Any]
    """A flow, if `run` is that of a connection, or steps, if it is a driver."""
    Outcome: TypeAlias = tuple[K, Any, BaseException | None]


class BackgroundThreads(Generic[K]):
    """Runs each flow in a daemon thread, so that the program can end while a server does not answer."""

    def __init__(self, run: Callable[[Work], object]) -> None:
        self._run = run
        self._finished: SimpleQueue[Outcome[K]] = SimpleQueue()
        self._running: set[K] = set()
        self._process = os.getpid()

    def start(self, key: K, flow: Work) -> None:
        """Start a flow."""
        drive, finished = self._run, self._finished
        self._running.add(key)

        def run() -> None:
            try:
                finished.put((key, drive(flow), None))
            except BaseException as error:  # noqa: BLE001 - raised by the thread that waits
                finished.put((key, None, error))

        try:
            threading.Thread(target=copy_context().run, args=(run,), name="weaviate-read", daemon=True).start()
        except RuntimeError:  # the interpreter is shutting down and starts no threads
            run()

    def wait(self, seconds: float | None = None) -> Outcome[K]:
        """Wait for one of the flows, and return its key, its result and its error. Raises `Empty` after `seconds`."""
        outcome = self._finished.get(timeout=seconds)
        self._running.discard(outcome[0])
        return outcome

    def take_lost(self) -> set[K]:
        """Return the keys of flows that ran when this process was forked. Their threads are in the parent process."""
        if self._process == os.getpid():
            return set()
        self._process = os.getpid()
        lost, self._running = self._running, set()
        self._finished = SimpleQueue()
        return lost

    def cancel(self) -> None:
        """Forget the flows that run. Their threads end with the response."""
        self._finished = SimpleQueue()
        self._running.clear()


class BackgroundTasks(Generic[K]):
    """Runs each flow in a task."""

    def __init__(self, run: Callable[[Work], Coroutine[Any, Any, object]]) -> None:
        self._run = run
        self._tasks: dict[asyncio.Task[Any], K] = {}

    def start(self, key: K, flow: Work) -> None:
        """Start a flow."""
        import asyncio

        task = asyncio.create_task(self._run(flow))
        task.add_done_callback(_retrieve)  # asyncio logs the errors of a task that nobody waits for
        self._tasks[task] = key

    async def wait(self) -> Outcome[K]:
        """Wait for one of the flows, and return its key, its result and its error."""
        import asyncio

        done, _ = await asyncio.wait(self._tasks, return_when=asyncio.FIRST_COMPLETED)
        task = done.pop()
        error = task.exception()
        return self._tasks.pop(task), None if error else task.result(), error

    def take_lost(self) -> set[K]:
        """Return nothing: event loops do not go on in a forked process."""
        return set()

    def cancel(self) -> None:
        """Cancel the flows that run."""
        for task in self._tasks:
            task.cancel()
        self._tasks.clear()


def run_in_thread(run: Callable[[Work], object], flow: Work, seconds: float | None) -> object:
    """Return the result of a flow, or None after `seconds`. The flow goes on then, and after an interruption."""
    threads = BackgroundThreads[None](run)
    threads.start(None, flow)
    try:
        _, result, error = threads.wait(seconds)
    except Empty:
        return None
    if error is not None:
        raise error
    return result


async def run_in_task(run: Callable[[Work], Coroutine[Any, Any, object]], flow: Work, seconds: float | None) -> object:
    """`run_in_thread` for asyncio. The flow goes on if the caller is canceled."""
    import asyncio

    task = asyncio.create_task(run(flow))
    task.add_done_callback(_retrieve)
    await asyncio.wait([task], timeout=seconds)
    return task.result() if task.done() else None


def _retrieve(task: asyncio.Task[Any]) -> None:
    if not task.cancelled():
        task.exception()
