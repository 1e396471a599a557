"""Send or report the last items of a `multiprocessing` worker. A forked worker ends without its `atexit` handlers."""

import atexit
import os
import sys
import threading
from contextlib import suppress
from functools import cache

from weaviate.batch._engine.engine import end_program

_EXIT_PRIORITY = 100
"""Above the priorities of `multiprocessing`, so that a callback can still use its queues and pools."""


def watch_worker() -> None:
    """Make sure that queued items don't vanish in silence if this process is a worker of `multiprocessing`."""
    if "multiprocessing" not in sys.modules:
        return
    import multiprocessing

    if multiprocessing.parent_process() is not None:
        _register_finalizer(os.getpid())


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
