"""The `with` blocks of a batch: which one a call belongs to, its settings, and whose failures a caller sees.

A block that begins while no other is open uses the shared engine, as do calls outside of blocks. A block that overlaps
with another gets an engine of its own, and with it its own queue, errors, callback and settings.
"""

from __future__ import annotations

import os
import sys
import threading
import weakref
from contextlib import contextmanager, suppress
from contextvars import ContextVar
from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING, Any, Generic, TypeVar

from weaviate.batch.engine import Engine, calling_back
from weaviate.batch.failures import Failure, Report, Results

if TYPE_CHECKING:
    from collections.abc import Generator, Iterable

    from weaviate.batch.settings import BatchSettings

EngineT = TypeVar("EngineT", bound=Engine)


@dataclass(slots=True, eq=False)
class Block:
    """An outermost `with` block of a thread or task. Contexts keep it after its end, so it holds no engine or client.

    `levels` has the frame of each open `with` statement, and the number of the last failure before it. `report` has
    the unread failures of earlier blocks, and after the end also the block's own. Only while a worker thread has
    such failures, `frame` is kept to recognize the next block of the same function call.
    """

    blocks: weakref.ref[Any]
    owner: weakref.ref[Any]
    report: Report
    levels: list[tuple[object, int]] = field(default_factory=list[tuple[object, int]])
    is_outdated: bool = False
    frame: object = None


@dataclass(slots=True, eq=False)
class _Choice:
    """Settings that a thread or task chose for its next block. `is_deferred` if a block of another had the engine."""

    blocks: weakref.ref[Any]
    owner: weakref.ref[Any]
    settings: BatchSettings
    after: BatchSettings  # those for everybody at that time
    is_deferred: bool


_entered: ContextVar[tuple[Block, ...]] = ContextVar("weaviate_batch_blocks", default=())
"""The open blocks of this context, and the last one of each batch. A new task inherits them."""

_chosen: ContextVar[_Choice | None] = ContextVar("weaviate_batch_settings", default=None)
_only_for_block = ContextVar("weaviate_batch_call", default=False)
_instances: weakref.WeakSet[Blocks[Any]] = weakref.WeakSet()


class Blocks(Generic[EngineT]):
    """The blocks and engines of one batch. Thread-safe.

    The argument `bound` is the block that a `with` statement has bound the called batch to, if it has.
    """

    def __init__(self, shared: EngineT) -> None:
        self._shared = shared
        self._self = weakref.ref(self)
        self._lock = threading.RLock()
        self._open: dict[Block, EngineT] = {}
        self._first: Block | None = None  # the open block that has the shared engine
        self._unowned: set[EngineT] = set()  # have items that may belong to any block, so that each one sends them
        self._history = Report()  # of the engines and blocks that are gone
        self._last_of_main: Block | None = None
        self._latest = self._configured = shared.settings
        self._offered: BatchSettings | None = None  # by a `client.batch(...)` that no block has followed
        self._has_deferred = False
        self.have_overlapped = False
        _instances.add(self)

    def __del__(self) -> None:
        """Log how many items are lost with the batch. At the end of the program they are sent before."""
        for engine in self._engines():
            engine.abandon()

    def reset(self) -> None:
        """Forget failures and the blocks of other threads, as a forked child does."""
        self._lock = threading.RLock()
        self._open = {block: engine for block, engine in self._open.items() if block in _entered.get()}
        self._first = self._first if self._first in self._open else None
        self._history = Report()
        for block in self._in_context():
            block.report = Report()

    # The block of a call

    def engine(self, bound: Block | None) -> EngineT:
        """Return the engine of the caller's block. A caller without a block joins the only open one, or the first."""
        if not self.have_overlapped:
            return self._shared
        with self._lock:
            block = self._known(bound) or self._guessed()
            return self._shared if block is None else self._open[block]

    def engine_for_adding(self, bound: Block | None) -> EngineT:
        """Return what `engine` does, for a caller that adds an item. If blocks have overlapped, call `added` too."""
        if not (self.have_overlapped or self._has_deferred):
            entered = _entered.get()
            if not entered or entered[-1] is self._first or entered[-1].is_outdated:
                return self._shared
        with self._lock:
            engine = self.engine(bound)
            for block in (bound, *self._in_context()[:1]):
                if block is not None and not block.levels:
                    block.is_outdated = True
            if (choice := self._choice()) and choice.is_deferred and choice.owner() is _caller():
                choice.is_deferred = False
                engine.use(choice.settings)
            return engine

    def added(self, engine: EngineT, bound: Block | None) -> None:
        """Make sure that an item is sent whose block is not known, or has ended in the meantime."""
        with self._lock:
            block = self._known(bound) or (self._guessed() if len(self._open) == 1 else None)
            if block is None or self._open[block] is not engine:
                self._unowned.add(engine)

    def sending(self, uuids: Iterable[str], tenant: str | None, bound: Block | None) -> list[EngineT]:
        """Return the engines of others that have yet to send one of these objects."""
        with self._lock:
            found = {each for uuid in uuids for each in self._engines() if each.queue.has_object(uuid, tenant)}
            return self._to_wait_for(found, bound) if found else []

    def unowned(self, bound: Block | None) -> list[EngineT]:
        """Return the other engines with items that may be the caller's. Without a block, these are all."""
        with self._lock:
            return self._to_wait_for(self._unowned if self._known(bound) else self._engines(), bound)

    def is_in_block(self, engine: EngineT) -> bool:
        """Return True if the end of a block will report the failures of an engine."""
        with self._lock:
            return engine in self._open.values()

    def _to_wait_for(self, engines: Iterable[EngineT], bound: Block | None) -> list[EngineT]:
        if calling_back.get() is not None:  # the callbacks of two blocks could wait for each other
            return []
        own = self.engine(bound)
        return [engine for engine in engines if engine is not own and not engine.queue.is_empty]

    def _engines(self) -> list[EngineT]:
        return list(dict.fromkeys([self._shared, *self._open.values(), *self._unowned]))

    def _in_context(self) -> list[Block]:
        return [block for block in reversed(_entered.get()) if block.blocks is self._self]

    def _own(self) -> Block | None:
        """Return the open block that the caller has begun, or whose callback it is."""
        if (called := calling_back.get()) is not None:
            for block, engine in self._open.items():
                if engine is called:
                    return block
        caller = _caller()
        return next((block for block in self._in_context() if block.levels and block.owner() is caller), None)

    def _known(self, bound: Block | None) -> Block | None:
        candidates = self._in_context()
        if candidates and bound in {None, candidates[0]} and candidates[0].levels and calling_back.get() is None:
            return candidates[0]
        return self._own() or next((block for block in (bound, *candidates) if block in self._open), None)

    def _guessed(self) -> Block | None:
        return next(iter(self._open)) if len(self._open) == 1 else self._first

    # Settings

    def settings(self, bound: Block | None) -> BatchSettings:
        """Return the settings of the caller's block, or those that its next block will have."""
        with self._lock:
            block, choice = self._known(bound), self._choice()
            if choice and not self._own():
                owner = choice.owner()
                is_of_parent = block is None and choice.after is self._configured and _is_running_task(owner)
                if (owner is _caller() or is_of_parent) and (self.have_overlapped or choice.is_deferred):
                    return choice.settings
            return self._defaults() if block is None else self._open[block].settings

    def configurable(self, bound: Block | None) -> EngineT | None:
        """Return the engine that new settings of the caller apply to at once. Blocks of others keep theirs."""
        with self._lock:
            return self.engine(bound) if self._own() or not self._open else None

    def configure(self, settings: BatchSettings, bound: Block | None) -> EngineT | None:
        """Set the settings of the caller's block or its next one, and return the engine that has them now."""
        with self._lock:
            caller, engine, is_inside = _caller(), self.configurable(bound), self._own() is not None
            self._latest = settings
            if not _only_for_block.get() or caller is threading.main_thread():
                self._configured, self._offered = settings, None
            elif not (self.have_overlapped or is_inside):
                self._offered = settings
            choice = _Choice(self._self, weakref.ref(caller), settings, self._configured, is_deferred=engine is None)
            _chosen.set(None if is_inside else choice)
            if engine is None:
                self._has_deferred = True
            else:
                engine.use(settings)
            return engine

    def change(self, bound: Block | None, **changes: Any) -> EngineT:
        """Change single settings of the caller's engine, and return it."""
        with self._lock:
            engine, settings = self.engine(bound), replace(self.settings(bound), **changes)
            engine.settings = replace(engine.settings, **changes)
            if choice := self._choice():
                choice.settings = settings if choice.owner() is _caller() else choice.settings
            self._latest = settings
            if self._known(bound) is None or _caller() is threading.main_thread():
                self._configured, self._offered = replace(self._offered or self._configured, **changes), None
            return engine

    def _choice(self) -> _Choice | None:
        choice = _chosen.get()
        return choice if choice is not None and choice.blocks is self._self else None

    def _defaults(self) -> BatchSettings:
        """As in v3, the settings of one block stay for the next. That ends once blocks have overlapped."""
        return (self._offered or self._configured) if self.have_overlapped else self._latest

    def _take_settings(self, bound: Block | None) -> BatchSettings:
        choice, caller = self._choice(), _caller()
        if choice is None or choice.owner() is not caller:
            return self.settings(bound)
        choice.is_deferred = False
        if choice.settings is self._offered:
            self._offered = None
        # The next block of a pool's thread is another request.
        if isinstance(caller, threading.Thread) or choice.settings is self._configured:
            _chosen.set(None)
        is_replaced = caller is threading.main_thread() and not self._open and self._latest is self._configured
        return self._latest if is_replaced else choice.settings

    # The start and the end of a block

    def enter(self, frame: object, bound: Block | None) -> Block:
        """Begin a block for the `with` statement in a frame, or another level of the caller's block."""
        with self._lock:
            block = self._own() or self._begin(frame, bound)
            block.levels.append((frame, self._open[block].queue.last_failure))
            return block

    def _begin(self, frame: object, bound: Block | None) -> Block:
        self.have_overlapped = self.have_overlapped or bool(self._open)
        caller, settings = _caller(), self._take_settings(bound)
        block = Block(self._self, weakref.ref(caller), self._earlier(caller, frame).unread())
        if self._open:
            engine = self._shared.with_settings(settings)
        else:
            engine, self._first = self._shared, block
            self._start_anew()
            engine.switch_to(settings)
        if caller is threading.main_thread():
            self._last_of_main = block
        engine.queue.expect_again(block.report.failures)
        self._open[block] = engine
        self._remember(block)
        return block

    def _earlier(self, caller: object, frame: object) -> Report:
        """Return the failures from before a block that are the caller's."""
        last, is_main = next(iter(self._in_context()), None), caller is threading.main_thread()
        if not self._open and (is_main or (last and last.is_outdated and not self.have_overlapped)):
            return Report(self._everything().failures())
        if self.have_overlapped:
            is_same = last and last.owner() is caller and (last.frame is frame or not _is_worker_thread(caller))
            return last.report if last and is_same else Report()
        outside = Report(self._shared.queue.failures(after=self._shared.last_reported))
        return outside if last is None else last.report + outside

    def _start_anew(self) -> None:
        """Forget the counts and the failures that were read, because no block is open."""
        self._history = (self._history + self._shared.forget_finished()).unread()
        if self.have_overlapped:
            self._history = self._history.trimmed()
        for block in (self._last_of_main, *self._in_context()):
            if block is not None:
                block.is_outdated = True

    def _remember(self, block: Block) -> None:
        others = (each for each in _entered.get() if each is not block and each.blocks() is not None)
        _entered.set((*(each for each in others if each.levels or each.blocks is not self._self), block))

    def resume(self, frame: object, bound: Block | None) -> Block:
        """Return the block that a `with` statement ends, and make it the caller's.

        The frame finds a block that ends in another context than it began, as those in dependencies of FastAPI do.
        """
        with self._lock:
            if not self._open:
                raise RuntimeError("no `with` block of this batch is open")
            known = self._known(bound)
            found = (each for each in (known, *self._open) if each and each.levels[-1][0] is frame)
            block = next(found, known or next(reversed(self._open)))
            if block is not self._own():
                block.owner = weakref.ref(_caller())
                self._remember(block)
            return block

    def leave(self, block: Block) -> tuple[tuple[Failure, ...], tuple[Failure, ...]]:
        """End a level of a block. Return its failures, and those of items that belong to no block."""
        with self._lock:
            engine = self._open[block]
            frame, last_failure = block.levels.pop()
            failures = engine.queue.failures(after=last_failure)
            if block.levels:
                return failures, ()
            del self._open[block]
            block.report += engine.queue.report()
            if block.report.unread().failures and not engine.settings.raise_on_error and _is_worker_thread(_caller()):
                block.frame = frame
            is_alone = block is self._last_of_main or not engine.queue.is_empty
            block.is_outdated = is_alone and not self.have_overlapped
            engine.last_reported = engine.queue.last_failure
            if block is self._first:
                self._first, self._has_deferred = None, False
                engine.switch_to(self._defaults())
            self._unowned.add(engine)
            return failures, self._collect()

    def _collect(self) -> tuple[Failure, ...]:
        """Let go of engines that have sent everything. Return their failures that no block reports."""
        unreported: tuple[Failure, ...] = ()
        for engine in [each for each in self._unowned if each.queue.is_empty]:
            self._unowned.remove(engine)
            if self.is_in_block(engine):
                continue
            unreported += engine.queue.failures(after=engine.last_reported)
            if self.have_overlapped:
                report = engine.forget_finished()
                self._history = (self._history.trimmed() if report.failures else self._history) + report
        return unreported

    # Results

    def results(self, bound: Block | None) -> Results:
        """Return the results of the caller's block or its last one. A caller that had none sees those of all."""
        with self._lock:
            caller = _caller()
            inherited = (each for each in self._in_context() if each.levels or each.owner() is caller)
            block = self._own() or next((each for each in (bound, *inherited) if each and not each.is_outdated), None)
            if block is None and caller is not threading.main_thread():
                block = self._guessed()
            if block is None:
                return self._everything()
            return Results(block.report, [self._open[block].queue] if block in self._open else [])

    def _everything(self) -> Results:
        return Results(self._history, [engine.queue for engine in self._engines()])


@contextmanager
def only_for_block() -> Generator[None]:
    """Mark settings as those of `client.batch(...)`, which has to pass them through any override of `configure`."""
    token = _only_for_block.set(True)
    try:
        yield
    finally:
        _only_for_block.reset(token)


def calling_frame() -> object:
    """Return the frame with the `with` statement, when called by `__enter__` or `__exit__`."""
    return sys._getframe(1).f_back  # pyright: ignore[reportPrivateUsage]


def _caller() -> object:
    """Return the running asyncio task, or else the thread."""
    if current_task := getattr(sys.modules.get("asyncio"), "current_task", None):  # importing it takes 20 ms
        with suppress(RuntimeError):
            return current_task() or threading.current_thread()
    return threading.current_thread()


def _is_worker_thread(caller: object) -> bool:
    return isinstance(caller, threading.Thread) and caller is not threading.main_thread()


def _is_running_task(caller: Any) -> bool:
    return hasattr(caller, "done") and not caller.done()


def _after_fork() -> None:
    for blocks in list(_instances):
        blocks.reset()


if sys.platform != "win32" and hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=_after_fork)
