"""Track the `with client.batch` blocks of threads and tasks, so that several blocks can share one batch.

A block is the outermost `with` statement of a thread or task. Each block has its own queue, settings and failures.

Which block a call belongs to:

* A call belongs to the block that its thread or task has opened. A callback belongs to the block that calls it.
* Otherwise, it belongs to the block that was passed to the caller, through `as batch` or an inherited context.
* Otherwise, it belongs to the first open block.

A block that replaces or references an object which another block has not sent yet waits until that object is sent.

Who sees failures and counts:

* A new block is nested in the block that was passed to its caller, or else in the block of the main thread. Its
  failures and counts are added to that outer block too.
* After a block has ended, its caller still sees its results. A caller without a block sees the results of all blocks.

Where settings apply:

* New settings apply to the caller's open block or to its next block, and never to the open block of another caller.
* Settings from `configure`, or from the main thread, also apply to all later blocks.
* Until two blocks have overlapped, settings and unread failures carry over from each block to the next, as in v3.
* An import takes the settings that a new block would get.
* A callback gets the objects, so it never carries over to another request. If a task or a worker thread has passed it
  to `client.batch(...)`, later blocks, imports and items get it only from inside the function that made that call.
"""

from __future__ import annotations

import os
import sys
import threading
import weakref
from collections.abc import Generator, Iterable
from contextlib import contextmanager, suppress
from contextvars import ContextVar
from dataclasses import dataclass, replace
from types import FrameType
from typing import TYPE_CHECKING, Any

from weaviate._objects.queued_writes import BLOCKS, OPEN_BLOCKS
from weaviate.batch._engine.engine import Engine, calling_back
from weaviate.batch._engine.failures import Failure, Report
from weaviate.batch._engine.queue import CallerResults
from weaviate.batch._engine.worker_exit import watch_worker
from weaviate.batch.settings import BatchSettings

if TYPE_CHECKING:
    from weaviate.batch.settings import Callback


@dataclass(slots=True, eq=False)
class Block:
    """The state of one outermost `with client.batch` statement of a thread or task.

    Context variables keep a block alive after its end, so it must not hold a strong reference to an engine or client.
    """

    blocks: weakref.ref[Any]
    owner: weakref.ref[Any]
    report: Report  # in this order: unread failures of earlier blocks, failures of nested blocks, and its own failures
    earlier: int  # the number of failures in `report` that come from earlier blocks
    outer: Block | None
    levels: list[tuple[object, int]]  # for each open `with`: its frame, and `last_failure` at its start
    is_outdated: bool = False  # True once its caller has moved on, and sees the failures of all blocks instead
    frame: object = None  # distinguishes a later block in the same function call from a worker thread's next request


@dataclass(slots=True, eq=False)
class _NextBlockSettings:
    """Settings that a thread or task has set outside of `with client.batch`, and that apply to its next such block."""

    blocks: weakref.ref[Any]
    owner: weakref.ref[Any]
    settings: BatchSettings
    after: BatchSettings  # the batch-wide settings at the time when `settings` were set
    is_deferred: bool  # True if they are not applied yet, because another caller's block was using the engine
    callback: Callback | None  # the owner's own. `change` can put another caller's into `settings`
    frame: object  # of the function that called `client.batch(...)` in a worker thread, or None
    has_begun: bool = False  # True once a block has taken them
    has_imported: bool = False


_entered: ContextVar[tuple[Block, ...]] = OPEN_BLOCKS
_next_block_settings: ContextVar[_NextBlockSettings | None] = ContextVar("weaviate_batch_settings", default=None)
_only_for_block: ContextVar[object] = ContextVar("weaviate_batch_call", default=None)
_instances: weakref.WeakSet[Blocks[Any]] = weakref.WeakSet()


class Blocks[EngineT: Engine]:
    """The blocks of one batch, and the engines that send their items. This class is thread-safe.

    A block is the outermost `with client.batch` statement of a thread or task. The first open block uses the batch's
    default engine, which is called the shared engine, and each block that overlaps with it gets an engine of its own.

    Many methods have the argument `bound`. If the user's call was made on the object from `with client.batch as batch`,
    `bound` is the block of that statement. Otherwise it is None.
    """

    def __init__(self, shared: EngineT) -> None:
        self._shared = shared
        self._weak_self = weakref.ref(self)
        self._lock = threading.RLock()
        self._open: dict[Block, EngineT] = {}
        self._first: Block | None = None  # the open block that has the shared engine
        self._unowned: set[EngineT] = set()  # engines with items of an unknown block, which every block flushes
        self._history = Report()  # the results of finished blocks and engines
        self._last_of_main: Block | None = None
        self._latest = self.configured = shared.settings
        self._latest_caller: weakref.ref[Any] | None = None  # the thread or task that last set a callback
        self._latest_frame: object = None  # the function call to which that callback is limited, if any
        self._is_latest_of_notebook = False
        self._offered: BatchSettings | None = None  # from a `client.batch(...)` call that no block has used yet
        self.have_overlapped = False
        self._inherited: set[Block] = set()  # the blocks that were open at a fork. A worker never ends them
        self._is_flushed = True  # True until the first item after a flush is added
        _instances.add(self)
        BLOCKS[shared.connection] = self._weak_self

    def __del__(self) -> None:
        """Log the number of unsent items when the batch is garbage collected.

        At interpreter exit, an `atexit` handler has already tried to send them.
        """
        for engine in self._engines():
            engine.abandon()

    def end_idle_workers(self) -> None:
        """Let the worker threads of all engines end once they have nothing to send."""
        with self._lock:
            engines = self._engines()
        for engine in engines:
            engine.end_idle_workers()

    def reset(self) -> None:
        """Discard all failures, and the blocks of other threads. This is called in the child process after a fork."""
        self._lock = threading.RLock()
        self._open = {block: engine for block, engine in self._open.items() if block in _entered.get()}
        self._first = self._first if self._first in self._open else None
        self._history = Report()
        self._inherited = set(self._open)
        self._is_flushed = True
        for block in self._in_context():
            block.report = Report()
            block.earlier = 0

    # The block of a call

    def engine(self, bound: Block | None) -> EngineT:
        """Return the engine (the queue and its sender) of the caller's `with client.batch` block.

        A caller without a block gets the engine of the only open block, or else the batch's default engine.
        """
        if not self.have_overlapped:
            return self._shared
        with self._lock:
            block = self._known_block(bound) or self._fallback_block()
            return self._shared if block is None else self._open[block]

    def engine_for_adding(self, bound: Block | None) -> EngineT:
        """Return the engine that a new item must be added to.

        If two `with` blocks were ever open at the same time (`have_overlapped`), the caller must call `added` after it
        has added the item.
        """
        if self._is_flushed:
            self._is_flushed = False
            if self._inherited.issuperset(self._open):  # no block will flush this item
                watch_worker()
        if self._latest_frame is not None and not self._open:
            self._use_own_callback()
        if not self.have_overlapped:
            entered = _entered.get()
            if not entered or entered[-1] is self._first or entered[-1].is_outdated:
                return self._shared
        with self._lock:
            engine = self.engine(bound)
            for block in (bound, *self._in_context()[:1]):
                if block is not None and not block.levels:
                    block.is_outdated = True
            if (choice := self._own_choice()) and choice.is_deferred:
                choice.is_deferred = False
                engine.use(choice.settings)
            return engine

    def _use_own_callback(self) -> None:
        """Give the shared engine the callback of a caller that adds items outside of any block."""
        with self._lock:
            self._forget_ended_request()
            callback = self._own_settings(None).callback
            if not self._open and callback is not self._shared.settings.callback:
                self._shared.settings = replace(self._shared.settings, callback=callback)

    def added(self, engine: EngineT, bound: Block | None) -> None:
        """Record that an item was added to `engine`, so that the item is sent even if no open block is responsible.

        If the block of the item is unknown or has ended in the meantime, the engine is marked as unowned. Every block
        flushes the unowned engines.
        """
        with self._lock:
            block = self._known_block(bound) or (self._fallback_block() if len(self._open) == 1 else None)
            if block is None or self._open[block] is not engine:
                self._unowned.add(engine)

    def flushed(self) -> None:
        """Record a flush, so that the next item checks again whether a block will send it."""
        self._is_flushed = True

    def sending(self, uuids: Iterable[str], tenant: str | None, bound: Block | None) -> list[EngineT]:
        """Return the engines of other blocks that have an object with one of these uuids queued or in flight."""
        with self._lock:
            found = {each for uuid in uuids for each in self._engines() if each.queue.has_object(uuid, tenant)}
            return self._to_wait_for(found, bound) if found else []

    def unowned(self, bound: Block | None) -> list[EngineT]:
        """Return the other engines that have unsent items which may belong to the caller.

        For a caller in a `with` block, the result has the engines with items that no open block is responsible for. For
        a caller without a block, all other engines count.
        """
        with self._lock:
            return self._to_wait_for(self._unowned if self._known_block(bound) else self._engines(), bound)

    def overtaken(self, bound: Block | None) -> EngineT | None:
        """Return the caller's engine if it has unsent items, which a direct write would overtake.

        A call must not wait for the requests of another thread's block. Without a `batch_size`, the program decides
        when the items are sent, as in v3.
        """
        with self._lock:
            engine = self.engine(bound)
            if engine.queue.is_empty or engine.settings.batch_size is None:
                return None
            if calling_back.get() is not None or engine.is_delivering:  # it would wait for its own request
                return None
            return None if self._open and self._known_block(bound) is None else engine

    def is_in_block(self, engine: EngineT) -> bool:
        """Return True if an open block uses this engine, and will therefore report its failures when it ends."""
        with self._lock:
            return engine in self._open.values()

    def _to_wait_for(self, engines: Iterable[EngineT], bound: Block | None) -> list[EngineT]:
        """Return the engines that have unfinished items, except the caller's own. Inside a callback, return none."""
        if calling_back.get() is not None:  # the callbacks of two blocks could otherwise deadlock
            return []
        own = self.engine(bound)
        return [engine for engine in engines if engine is not own and not engine.queue.is_empty]

    def _engines(self) -> list[EngineT]:
        return list(dict.fromkeys([self._shared, *self._open.values(), *self._unowned]))

    def _in_context(self) -> list[Block]:
        """Return the blocks of this batch in the current context, the most recent first."""
        return [block for block in reversed(_entered.get()) if block.blocks is self._weak_self]

    def _own_block(self) -> Block | None:
        """Return the open block that the current thread or task has opened, or whose callback is running, or None."""
        if (called := calling_back.get()) is not None:
            for block, engine in self._open.items():
                if engine is called:
                    return block
        caller = _caller()
        return next((block for block in self._in_context() if block.levels and block.owner() is caller), None)

    def _known_block(self, bound: Block | None) -> Block | None:
        """Return the open `with` block that a call belongs to, or None if no such block is known.

        The block that the caller's thread or task has opened comes first. The next choice is `bound`, the block of the
        object from `with client.batch as batch`. The last choice is a block in the caller's inherited context.
        """
        candidates = self._in_context()
        if candidates and bound in {None, candidates[0]} and candidates[0].levels and calling_back.get() is None:
            return candidates[0]
        return self._own_block() or next((block for block in (bound, *candidates) if block in self._open), None)

    def _fallback_block(self) -> Block | None:
        """Return the `with` block for a caller that has none, or None if no block is suitable.

        If exactly one block is open, return that block. Otherwise return the open block that uses the batch's default
        engine.
        """
        if len(self._open) == 1:
            return next(iter(self._open))
        return self._first if self._first in self._open else None  # Ctrl-C may have interrupted its start or end

    # Settings

    def settings(self, bound: Block | None) -> BatchSettings:
        """Return the settings of the caller's open block. Outside of a block, return the settings of its next block."""
        with self._lock:
            block = self._known_block(bound)
            choice = _next_block_settings.get()
            if self.have_overlapped and choice and choice.blocks is self._weak_self and not self._own_block():
                is_inherited = block is None and choice.after is self.configured and _is_running_task(choice.owner())
                if is_inherited or choice.owner() is _caller():
                    return choice.settings
            return self._defaults() if block is None else self._open[block].settings

    def import_settings(self, bound: Block | None) -> BatchSettings:
        """Return the settings for an import."""
        with self._lock:
            self._forget_ended_request()
            if choice := self._own_choice():
                choice.has_imported = True
            return self._own_settings(bound)

    def _own_settings(self, bound: Block | None) -> BatchSettings:
        """Return the caller's settings. Their callback gets the objects, so it must not be another request's."""
        settings = self.settings(bound)
        if settings.callback is self.configured.callback or self._known_block(bound):
            return settings
        if not self.have_overlapped and _is_inside(self._latest_frame):
            return settings
        return replace(settings, callback=self._own_callback())

    def _forget_ended_request(self) -> None:
        """Drop the settings that an earlier request of this pool thread has set for its import, and not for a block."""
        choice = self._own_choice()
        if choice and choice.has_imported and choice.frame is not None and not _is_inside(choice.frame):
            _next_block_settings.set(None)

    def _own_callback(self) -> Callback | None:
        """Return the callback that the caller has chosen, or else the one for all callers.

        A task also inherits the callback that its running parent has set without opening a block.
        In a notebook, each cell is a task, and takes the callback of the cells that have ended.
        """
        choice = _next_block_settings.get()
        if choice and choice.blocks is self._weak_self:
            owner = choice.owner()
            if owner is _caller() or (_is_running_task(owner) and not choice.has_begun):
                return choice.callback
        has_ended = not (self._latest_caller and _is_running_task(self._latest_caller()))
        if self._is_latest_of_notebook and has_ended and _is_notebook() and not self.have_overlapped:
            return self._latest.callback
        return self.configured.callback

    def configurable(self, bound: Block | None) -> EngineT | None:
        """Return the engine to which the caller's new settings would apply immediately.

        Return None if only other callers have open blocks, because these blocks keep their settings.
        """
        with self._lock:
            return self.engine(bound) if self._own_block() or not self._open else None

    def configure(self, settings: BatchSettings, bound: Block | None) -> EngineT | None:
        """Set the settings of the caller's open block, or of its next block.

        The settings also become `self.configured`, the default for all later blocks. The exception is a call of
        `client.batch(...)` from an asyncio task, or from a thread other than the main thread. `bound` is the block of
        the object from `with client.batch as batch`, if the call was made on that object.

        Return the engine that now uses the settings, or None if they are deferred because another caller's block is
        open.
        """
        with self._lock:
            caller = _caller()
            engine = self.configurable(bound)
            is_inside = self._own_block() is not None
            self._latest = settings
            self._latest_caller = weakref.ref(caller)
            self._is_latest_of_notebook = _is_notebook()
            frame = None if caller is threading.main_thread() else _only_for_block.get()
            has_callback = settings.callback is not self.configured.callback
            self._latest_frame = frame if has_callback else None  # a frame keeps the variables of its function alive
            if frame is None:
                self.configured = settings
                self._offered = None
            elif not (self.have_overlapped or is_inside):
                self._offered = settings
            choice = _NextBlockSettings(
                self._weak_self,
                weakref.ref(caller),
                settings,
                self.configured,
                is_deferred=engine is None,
                callback=settings.callback,
                frame=self._latest_frame if _is_worker_thread(caller) else None,
            )
            _next_block_settings.set(None if is_inside else choice)
            if engine is None:
                self.have_overlapped = True
            else:
                engine.use(settings)
            return engine

    def change(self, bound: Block | None, **changes: Any) -> EngineT:
        """Change individual settings of the caller's engine, and return that engine."""
        with self._lock:
            engine = self.engine(bound)
            self._latest = replace(self.settings(bound), **changes)
            engine.settings = replace(engine.settings, **changes)
            if choice := self._own_choice():
                choice.settings = self._latest
            if self._known_block(bound) is None or _caller() is threading.main_thread():
                callback = self.configured.callback  # the offered one is a single request's
                self.configured = replace(self._offered or self.configured, callback=callback, **changes)
                self._offered = None
            return engine

    def _own_choice(self) -> _NextBlockSettings | None:
        choice = _next_block_settings.get()
        return choice if choice and choice.blocks is self._weak_self and choice.owner() is _caller() else None

    def _defaults(self) -> BatchSettings:
        return (self._offered or self.configured) if self.have_overlapped else self._latest

    def _take_settings(self, caller: object, bound: Block | None) -> BatchSettings:
        """Return the settings for a block that is starting, and consume the settings that its caller has set for it."""
        self._forget_ended_request()
        if (choice := self._own_choice()) is None:
            return self._own_settings(bound)
        choice.is_deferred = False
        choice.has_begun = True
        if choice.settings is self._offered:
            self._offered = None
        # In a thread pool, the next block of this thread belongs to another request, which must not get these settings.
        if isinstance(caller, threading.Thread) or choice.settings is self.configured:
            _next_block_settings.set(None)
        return self.configured if caller is threading.main_thread() and not self._open else choice.settings

    # The start and the end of a block

    def enter(self, frame: object, bound: Block | None) -> Block:
        """Handle the start of a `with` statement in `frame`, and return its block.

        If the caller already has an open block, the statement becomes a nested level of that block.
        """
        with self._lock:
            block = self._own_block() or self._begin(frame, bound)
            block.levels.append((frame, self._open[block].queue.last_failure))
            return block

    def _begin(self, frame: object, bound: Block | None) -> Block:
        self.have_overlapped = self.have_overlapped or bool(self._open)
        caller = _caller()
        outer = self._known_block(bound) or self._last_of_main
        settings = self._take_settings(caller, bound)
        earlier = self._earlier_failures(caller, frame).unread()
        block = Block(self._weak_self, weakref.ref(caller), earlier, len(earlier.failures), outer, [])
        if self._open:
            engine = self._shared.with_settings(settings)
        else:
            engine = self._shared
            self._first = block
            self._add_to_history(engine.forget_finished())
            self._history = self._history.unread()
            for last in filter(None, (self._last_of_main, *self._in_context())):
                last.is_outdated = True
            engine.switch_to(settings)
        if caller is threading.main_thread():
            self._last_of_main = block
        engine.queue.expect_again(earlier.failures)
        self._open[block] = engine
        self._put_in_context(block)
        return block

    def _earlier_failures(self, caller: object, frame: object) -> Report:
        """Return the report that a new `with` block starts with: the earlier failures that its caller may see."""
        last = next(iter(self._in_context()), None)
        is_main = caller is threading.main_thread()
        outside = Report(self._shared.queue.failures())
        if not self._open and (is_main or (last and last.is_outdated and not self.have_overlapped)):
            return self._history + outside
        if not self.have_overlapped:
            return last.report + outside if last else outside
        is_same = last and last.owner() is caller and (last.frame is frame or not _is_worker_thread(caller))
        return last.report if last and is_same else Report()

    def _add_to_history(self, report: Report) -> None:
        """Add a report to the history that callers without a block see.

        Once two `with` blocks have been open at the same time, the history lists only the most recent failures. A web
        service never reads the history, so it would otherwise grow without limit.
        """
        is_growing = self.have_overlapped and report.failures
        self._history = (self._history.trimmed() if is_growing else self._history) + report

    def _put_in_context(self, block: Block) -> None:
        """Make a block the most recent one in the current context, and drop the ended blocks of this batch from it."""
        others = (each for each in _entered.get() if each is not block and each.blocks() is not None)
        kept = [each for each in others if each.levels or each.blocks is not self._weak_self]
        _entered.set((*kept, block))

    def resume(self, frame: object, bound: Block | None) -> Block:
        """Return the block that the `with` statement in `frame` is about to end, and make the caller its owner.

        The frame identifies a block that ends in a different context than it began in, as in a FastAPI dependency.
        """
        with self._lock:
            if not self._open:
                raise RuntimeError("no `with` block of this batch is open")
            known = self._known_block(bound)
            found = (each for each in (known, *self._open) if each and each.levels[-1][0] is frame)
            block = next(found, known or next(reversed(self._open)))
            if block is not self._own_block():
                block.owner = weakref.ref(_caller())
                self._put_in_context(block)
            return block

    def leave(self, block: Block) -> tuple[tuple[Failure, ...], tuple[Failure, ...]]:
        """End the innermost `with` statement of a block. The block itself ends with its outermost statement.

        Return two tuples: the failures of this statement, and the failures of items that belong to no block.
        """
        with self._lock:
            engine = self._open[block]
            frame, last_failure = block.levels.pop()
            if block.levels:
                return engine.queue.failures(after=last_failure), ()
            del self._open[block]
            engine.queue.forget_late_writes()
            if not engine.queue.is_empty:
                self._unowned.add(engine)
            report = engine.queue.take_report()
            self._add_to_history(report)
            block.report += report
            own = Report(block.report.failures[block.earlier :], block.report.counts)
            if block.outer is not None and block.outer in self._open:
                block.outer.report += own
            block.outer = None
            if block.report.unread().failures and not engine.settings.raise_on_error and _is_worker_thread(_caller()):
                block.frame = frame
            block.is_outdated = block is self._last_of_main and not self.have_overlapped
            if block is self._first:
                self._first = None
                engine.switch_to(self._defaults())
            unowned = self._release_unowned() if self._unowned else ()
            return own.failures, unowned

    def _release_unowned(self) -> tuple[Failure, ...]:
        """Stop tracking the engines that had items outside of any `with` block and have now sent all their items.

        Return the failures of these engines. An engine that an open block uses keeps its failures for that block.
        """
        done = [engine for engine in self._unowned if engine.queue.is_empty]
        self._unowned.difference_update(done)
        report = sum((engine.queue.take_report() for engine in done if not self.is_in_block(engine)), Report())
        self._add_to_history(report)
        return report.failures

    # Results

    def results(self, bound: Block | None) -> CallerResults:
        """Return the failures and counts of the caller's open block, or of its most recent block.

        A caller that has no block sees the results of all blocks.
        """
        with self._lock:
            caller = _caller()
            inherited = (each for each in self._in_context() if each.levels or each.owner() is caller)
            block = self._own_block()
            if block is None:
                block = next((each for each in (bound, *inherited) if each and not each.is_outdated), None)
            if block is None and caller is not threading.main_thread():
                block = self._fallback_block()
            if block is None:
                return CallerResults(self._history, [engine.queue for engine in self._engines()])
            return CallerResults(block.report, [self._open[block].queue] if block in self._open else [])


@contextmanager
def only_for_block(frame: object) -> Generator[None]:
    """Mark the settings that are set inside this context manager as coming from `client.batch(...)` in `frame`.

    Such settings are meant for the caller's own `with` block, whereas settings from a direct call of `configure` also
    apply to the later blocks of other threads. A context variable is needed because `client.batch(...)` calls
    `configure`, which users can override.
    """
    token = _only_for_block.set(frame)
    try:
        yield
    finally:
        _only_for_block.reset(token)


def calling_frame() -> object:
    """Return the stack frame of the user's code. Call this directly from `__call__`, `__enter__` or `__exit__`."""
    return sys._getframe(1).f_back  # pyright: ignore[reportPrivateUsage]


def _is_inside(frame: object) -> bool:
    """Return True if the function call of `frame` has led to this one. The next request of a pool thread is outside."""
    current: FrameType | None = sys._getframe()  # pyright: ignore[reportPrivateUsage]
    while current is not None and current is not frame:
        current = current.f_back
    return current is not None


def _caller() -> object:
    """Return the current asyncio task, or the current thread if no task is running."""
    if current_task := getattr(sys.modules.get("asyncio"), "current_task", None):  # an import would take 20 ms
        with suppress(RuntimeError):
            return current_task() or threading.current_thread()
    return threading.current_thread()


def _is_worker_thread(caller: object) -> bool:
    return isinstance(caller, threading.Thread) and caller is not threading.main_thread()


def _is_notebook() -> bool:
    """Return True in the main thread of a running IPython, such as the kernel of a notebook."""
    get_shell = getattr(sys.modules.get("IPython"), "get_ipython", None)
    return bool(get_shell and get_shell()) and threading.current_thread() is threading.main_thread()


def _is_running_task(caller: Any) -> bool:
    return hasattr(caller, "done") and not caller.done()


def _after_fork() -> None:
    for blocks in list(_instances):
        blocks.reset()


if sys.platform != "win32" and hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=_after_fork)
