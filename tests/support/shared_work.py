"""Work that the processes of a test run share, so that it is done once."""

import sqlite3
from collections.abc import Generator
from contextlib import closing, contextmanager
from pathlib import Path

import pytest

from tests.support.tools import run_python


@contextmanager
def locked(file: Path) -> Generator[None]:
    """Let one process at a time run the block. SQLite has a lock that works on all systems."""
    with closing(sqlite3.connect(file, timeout=1800)) as lock:
        lock.execute("BEGIN EXCLUSIVE")
        yield


def build_once(folder: Path, project: Path, *command: str) -> Path:
    """Return the wheel in `folder`. The first process that needs it runs a module of Python with that folder."""
    with locked(folder.with_suffix(".lock")):
        if not any(folder.glob("*.whl")):
            built = run_python("-m", *command, str(folder), cwd=project)
            if built.returncode:
                pytest.fail(f"the wheel could not be built:\n{built.stdout}{built.stderr}", pytrace=False)
    return next(folder.glob("*.whl"))
