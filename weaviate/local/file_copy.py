"""Consistent copies of a file of local mode."""

import os
import sqlite3
import tempfile
from contextlib import closing
from pathlib import Path

from weaviate.local.server import Server
from weaviate.local.storage.sqlite import SqliteJournal


def copy_file(source: str | os.PathLike[str], target: str | os.PathLike[str]) -> None:
    """Copy a file of local mode, also while clients or servers of this process write to it.

    The copy has every write that was acknowledged before the call, and appears only when it is complete.

    Raises `FileExistsError` if `target` exists, another `OSError` if it can't be written or `source` is missing, and
    `WeaviateConnectionError` if another process has `source` open.
    """
    if not Path(source).is_file():
        raise FileNotFoundError(f"there is no file {os.fspath(source)} to copy")
    # SQLite would apply a leftover write-ahead log to the copy.
    for taken in (Path(target), Path(f"{os.fspath(target)}-wal")):
        if taken.exists():
            raise FileExistsError(f"{taken} exists: delete it, or choose another name for the copy")
    with closing(Server(os.fspath(source))) as server, tempfile.TemporaryDirectory(dir=Path(target).parent) as folder:
        journal, part = server.store.journal, Path(folder, "copy")
        assert isinstance(journal, SqliteJournal)
        try:
            with server.store.lock, closing(sqlite3.connect(part)) as copy:
                journal.connection.backup(copy)
        except sqlite3.Error as error:
            raise OSError(f"can't write the copy {os.fspath(target)}: {error}") from error
        part.chmod(Path(source).stat().st_mode & 0o777 | 0o200)  # a private file stays private
        part.replace(target)
