"""Send or report the last items of a `multiprocessing` worker. A forked worker ends without its `atexit` handlers."""

from __future__ import annotations

import atexit
import os
import signal
import sys
import threading
from contextlib import suppress
from functools import cache
from typing import TYPE_CHECKING, TypeAlias

from weaviate.batch.engine import end_program, unfinished_items, warn_of_loss

if TYPE_CHECKING:
    from collections.abc import Callable

    Handler: TypeAlias = signal.Handlers | Callable[[int, object], None]

_EXIT_PRIORITY = 100
"""Above the priorities of `multiprocessing`, so that a callback can still use its queues and pools."""


def watch_worker() -> None:
    """Make sure that queued items don't vanish in silence if this process is a worker of `multiprocessing`."""
    if "multiprocessing" not in sys.modules:
        return
    import multiprocessing

    if multiprocessing.parent_process() is None:
        return
    _register_finalizer(os.getpid())
    # A pool ends its workers with SIGTERM, even at the normal end of `with Pool()`. A user's own handler stays.
    if multiprocessing.current_process().daemon:
        _replace_handler(signal.SIG_DFL, _report_termination)


def unwatch_worker() -> bool:
    """Remove the handler of SIGTERM if no item is left to report. Return True if it was removed.

    A handler delays the signal while the worker is in native code, so it stays no longer than needed.
    """
    if signal.getsignal(signal.SIGTERM) is not _report_termination or unfinished_items():
        return False
    return _replace_handler(_report_termination, signal.SIG_DFL)


def _replace_handler(old: Handler, new: Handler) -> bool:
    """Set the handler of SIGTERM if it is `old` now, and return True if it was set. Only the main thread can set it."""
    if threading.current_thread() is not threading.main_thread() or signal.getsignal(signal.SIGTERM) is not old:
        return False
    signal.signal(signal.SIGTERM, new)
    return True


def _report_termination(number: int, _frame: object) -> None:
    """Log the number of lost items, and end as the signal would. Nothing is sent, because the worker must stop now."""
    signal.signal(number, signal.SIG_DFL)
    try:
        if lost := unfinished_items():
            warn_of_loss(lost, "before the worker process was terminated")
    finally:
        signal.raise_signal(number)


@cache
def _register_finalizer(_process_id: int) -> None:
    from multiprocessing.util import Finalize

    Finalize(None, _end_worker, exitpriority=_EXIT_PRIORITY)


def _end_worker() -> None:
    """End the batches once the other threads of the worker have ended. Python may run finalizers before that."""
    atexit.unregister(end_program)  # some workers do run it, and it would report the same items again
    if _running_threads():
        with suppress(RuntimeError):  # the interpreter is shutting down, and has waited for its threads
            threading.Thread(target=_end_after_threads, name="weaviate-batch-exit").start()
            return
    end_program()


def _end_after_threads() -> None:
    while threads := _running_threads():
        threads[0].join()
    end_program()


def _running_threads() -> list[threading.Thread]:
    """Return the other threads that the process waits for before it ends."""
    own = (threading.main_thread(), threading.current_thread())
    return [thread for thread in threading.enumerate() if thread.is_alive() and not thread.daemon and thread not in own]
