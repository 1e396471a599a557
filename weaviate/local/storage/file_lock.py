"""The lock that keeps other processes out of an open file.

SQLite's own lock is enough on Windows, where it belongs to a handle. Elsewhere it belongs to the process, and ends when
that closes any handle of the file, for example after copying it: https://sqlite.org/howtocorrupt.html#posix_close_bug
So there is a second lock, on an empty file next to it.
"""

from __future__ import annotations

import os
import sys
from contextlib import suppress
from pathlib import Path


class FileLock:
    """The lock of a file that exists. Methods raise `BlockingIOError` if another process has it."""

    def __init__(self, path: str) -> None:
        real = Path(path).resolve()
        # With the inode in the name, a new file in the place of a deleted one has a lock of its own.
        self._path = real.with_name(f"{real.name}-lock{real.stat().st_ino}")
        self._descriptor: int | None = None

    def acquire(self) -> None:
        """Take the lock."""
        while self._descriptor is None and sys.platform != "win32":
            self._descriptor = _open_locked(self._path, os.O_RDWR | os.O_CREAT)
            if os.fstat(self._descriptor).st_nlink == 0:  # its last owner has just deleted it
                self.abandon()

    def check_free(self) -> None:
        """Check that nobody has the lock, without writing anything."""
        with suppress(FileNotFoundError):
            os.close(_open_locked(self._path, os.O_RDONLY))

    def release(self) -> None:
        """Give the lock back, and delete its file."""
        if self._descriptor is not None:
            with suppress(OSError):
                self._path.unlink()
            self.abandon()

    def abandon(self) -> None:
        """Close the handle. After a fork, the other process keeps the lock."""
        if self._descriptor is not None:
            os.close(self._descriptor)
            self._descriptor = None


def _open_locked(path: Path, flags: int) -> int:
    descriptor = os.open(path, flags, 0o666)
    if sys.platform != "win32":
        import fcntl

        try:
            fcntl.flock(descriptor, (fcntl.LOCK_EX if flags & os.O_RDWR else fcntl.LOCK_SH) | fcntl.LOCK_NB)
        except BlockingIOError:
            os.close(descriptor)
            raise
        except OSError:
            pass  # some network file systems have only the kind of lock that SQLite takes
    return descriptor
