"""Simulated time for programs with several threads or tasks: it jumps ahead whenever all of them wait.

Only one thread or task runs at a time, in a fixed order, so a run can be repeated. Both kinds of program are written as
coroutines. In a thread, they never give way to an event loop: `finish` runs them to their end.
"""

import asyncio
import itertools
import math
import queue
import selectors
import threading
import time
from contextlib import contextmanager
from dataclasses import dataclass, field

import pytest

from weaviate.connect import Connection
from weaviate.connect.base_connection import BaseConnection

START = 1000.0


def finish(coroutine):
    """Run a coroutine that never waits for an event loop, and return its result."""
    try:
        coroutine.send(None)
    except StopIteration as stop:
        return stop.value
    raise AssertionError("the coroutine waits for an event loop")


@contextmanager
def clients_with(clock):
    """Give this clock to all new clients. Yield the patch, which is undone at the end."""
    with pytest.MonkeyPatch.context() as patch:
        for connection in Connection, BaseConnection:
            patch.setitem(connection.__init__.__kwdefaults__, "clock", clock)
        yield patch


class SimulatedTasks:
    """An event loop on a simulated clock. Nothing runs in a thread."""

    def __init__(self):
        self.now = START

    def run(self, program):
        with clients_with(lambda: self.now), asyncio.Runner(loop_factory=lambda: _Loop(self)) as runner:
            return runner.run(program)

    def start(self, program):
        """Start a coroutine beside the caller, and return what `join` takes."""
        return asyncio.create_task(program)

    async def join(self, task):
        await task

    async def sleep(self, seconds):
        await asyncio.sleep(seconds)


class _Selector(selectors.SelectSelector):
    def __init__(self, tasks):
        super().__init__()
        self._tasks = tasks

    def select(self, timeout=None):
        assert timeout is not None, "deadlock: all tasks wait for each other"
        self._tasks.now += timeout
        return []


class _Loop(asyncio.SelectorEventLoop):
    def __init__(self, tasks):
        super().__init__(_Selector(tasks))
        self._tasks = tasks

    def time(self):
        return self._tasks.now

    def run_in_executor(self, _executor, function, *arguments):
        future = self.create_future()
        try:
            future.set_result(function(*arguments))
        except Exception as error:
            future.set_exception(error)
        return future


def _held_lock():
    lock = threading.Lock()
    lock.acquire()
    return lock


@dataclass(order=True)
class _Waiter:
    """A thread that waits until the time `due`, or until `cause` is notified. Releasing `turn` lets it go on."""

    due: float
    number: int
    cause: object = field(compare=False, default=None)
    turn: object = field(compare=False, default_factory=_held_lock)


class SimulatedThreads:
    """Real threads that take turns on a simulated clock. That includes the threads that they start."""

    def __init__(self):
        self.now = START
        self._waiters = []
        self._numbers = itertools.count()
        self._simulated = set()
        self._unfinished = []
        self._errors = []

    def run(self, program):
        self._simulated.add(threading.get_ident())
        with clients_with(lambda: self.now) as patch:
            patch.setitem(Connection.__init__.__kwdefaults__, "sleep", self._wait)
            patch.setattr(queue, "SimpleQueue", queue.Queue)  # which waits on a condition
            self._replace(patch, threading.Condition, "wait", self._wait_for_condition)
            self._replace(patch, threading.Condition, "notify", self._notify)
            self._replace(patch, threading.Thread, "join", self._join)
            self._replace(patch, threading.Thread, "start", self._start, real=threading.Thread.start)
            result = finish(program)
            while self._unfinished:
                self._join(self._unfinished[0])
        if self._errors:
            raise self._errors[0]
        return result

    def start(self, program):
        """Start a coroutine in a new thread, and return what `join` takes."""
        thread = threading.Thread(target=finish, args=[program], daemon=True)
        thread.start()
        return thread

    async def join(self, thread):
        thread.join()

    async def sleep(self, seconds):
        self._wait(seconds)

    def _replace(self, patch, owner, name, simulated, **options):
        """Replace a method, but only for the threads of this simulation."""
        real = getattr(owner, name)

        def method(*arguments, **keywords):
            if threading.get_ident() in self._simulated:
                return simulated(*arguments, **keywords, **options)
            return real(*arguments, **keywords)

        patch.setattr(owner, name, method)

    def _add_waiter(self, seconds, cause=None):
        waiter = _Waiter(math.inf if seconds is None else self.now + seconds, next(self._numbers), cause)
        self._waiters.append(waiter)
        return waiter

    def _pass_turn(self):
        waiter = min(self._waiters)
        assert waiter.due < math.inf, "deadlock: all threads wait for each other"
        self._waiters.remove(waiter)
        self.now = max(self.now, waiter.due)
        waiter.turn.release()

    def _wait(self, seconds, cause=None):
        """Let the other threads run. Return True if `cause` was notified within `seconds`."""
        waiter = self._add_waiter(seconds, cause)
        self._pass_turn()
        assert waiter.turn.acquire(timeout=120), "a thread blocks outside of the simulation"
        return waiter.cause is None

    def _notify(self, cause, _number=1):
        for waiter in self._waiters:
            if waiter.cause is cause:
                waiter.cause = None
                waiter.due = self.now

    def _wait_for_condition(self, condition, timeout=None):
        condition.release()
        try:
            return self._wait(timeout, condition)
        finally:
            condition.acquire()

    def _join(self, thread, timeout=None):
        if thread in self._unfinished and not self._wait(timeout, thread):
            return
        while thread.is_alive():  # it has passed its turn, and is about to end
            time.sleep(0.0001)

    def _start(self, thread, real):
        waiter, work = self._add_waiter(0), thread.run

        def run():
            waiter.turn.acquire()
            self._simulated.add(threading.get_ident())
            try:
                work()
            except BaseException as error:
                self._errors.append(error)
            self._simulated.remove(threading.get_ident())
            self._unfinished.remove(thread)
            self._notify(thread)
            self._pass_turn()

        thread.run = run
        self._unfinished.append(thread)
        # The real `start` waits for an event of the new thread, which does not take turns yet.
        self._simulated.remove(threading.get_ident())
        real(thread)
        self._simulated.add(threading.get_ident())
