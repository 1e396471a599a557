"""Send or report the last items of a `multiprocessing` worker. A forked worker ends without its `atexit` handlers."""

from __future__ import annotations

import atexit
import os
import signal
import sys
import threading
import time
from contextlib import suppress
from functools import cache

from weaviate.batch.engine import end_program, unfinished_items, warn_of_loss

_EXIT_PRIORITY = 100
"""Above the priorities of `multiprocessing`, so that a callback can still use its queues and pools."""

_HANDLER_SECONDS = 0.2
"""The time that the main thread gets to handle SIGTERM."""

_NO_FILE = -1


def watch_worker() -> None:
    """Make sure that queued items don't vanish in silence if this process is a worker of `multiprocessing`."""
    if "multiprocessing" not in sys.modules:
        return
    import multiprocessing

    if multiprocessing.parent_process() is None:
        return
    _register_finalizer(os.getpid())
    if multiprocessing.current_process().daemon and sys.platform != "win32":
        _handle_termination()


def unwatch_worker() -> bool:
    """Give SIGTERM its default action again if no item is left to report. Return True if that was done."""
    if not _is_handler(_report_termination) or unfinished_items():
        return False
    signal.signal(signal.SIGTERM, signal.SIG_DFL)
    _replace_wakeup_file(_wakeup_file(os.getpid()), _NO_FILE)
    return True


# A worker that returns


@cache
def _register_finalizer(_process_id: int) -> None:
    from multiprocessing import util

    util.Finalize(None, _end_worker, exitpriority=_EXIT_PRIORITY)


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


# A worker that is terminated. A pool ends its workers with SIGTERM, even at the normal end of `with Pool()`.


def _handle_termination() -> None:
    """Log the number of lost items at SIGTERM, unless the program handles signals itself."""
    if _is_handler(signal.SIG_DFL) and _replace_wakeup_file(_NO_FILE, _wakeup_file(os.getpid())):
        signal.signal(signal.SIGTERM, _report_termination)


def _is_handler(handler: object) -> bool:
    """Return True if this is the handler of SIGTERM, and the caller can replace it. Only the main thread can."""
    return signal.getsignal(signal.SIGTERM) is handler and threading.current_thread() is threading.main_thread()


def _replace_wakeup_file(old: int, new: int) -> bool:
    """Let Python announce signals in the file `new` instead of `old`. Return False if it used another file."""
    found = signal.set_wakeup_fd(new)
    if found != old:
        signal.set_wakeup_fd(found)
    return found == old


def _report_termination(number: int, _frame: object) -> None:
    """Log the number of lost items, and end as the signal would. Nothing is sent, because the worker must stop now."""
    signal.signal(number, signal.SIG_DFL)
    try:
        _report_loss()
    finally:
        signal.raise_signal(number)


def _report_loss() -> None:
    if lost := unfinished_items():
        warn_of_loss(lost, "before the worker process was terminated")


@cache
def _wakeup_file(_process_id: int) -> int:
    """Start the thread that ends the worker if the handler is late. Return the pipe that tells it of signals."""
    reading, writing = os.pipe()
    if sys.platform != "win32":
        os.set_blocking(writing, False)
    threading.Thread(target=_end_if_handler_is_late, args=[reading], name="weaviate-batch-signals", daemon=True).start()
    return writing


def _end_if_handler_is_late(pipe: int) -> None:
    """Report and end the worker after SIGTERM if its main thread does not.

    Python runs no handler while the main thread is in native code, or if the signal arrives just before that thread
    waits for a lock. The pool would then wait for its worker forever.
    """
    while numbers := os.read(pipe, 256):
        if signal.SIGTERM in numbers:
            time.sleep(_HANDLER_SECONDS)
            if signal.getsignal(signal.SIGTERM) is _report_termination:
                _report_loss()
                os._exit(128 + signal.SIGTERM)
