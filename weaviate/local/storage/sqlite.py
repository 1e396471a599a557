"""A store in one SQLite file. Changes are in the file before they are acknowledged, so a killed process loses nothing.

All reads are answered from memory. The file is read when it is opened, and again after a failed write, to undo it in
memory. One process at a time can open a file; its clients share one store. Objects are stored in the order of their
insertion, so that writes don't slow down as the file grows.

SQLite connections must not be used after a fork, not even to close them: closing one in the child deletes the
write-ahead log of the parent. A forked child therefore never touches the connection, see `OpenFiles.abandon`.
"""

import ctypes
import os
import shutil
import sqlite3
import sys
import tempfile
import threading
from array import array
from collections.abc import Callable, Mapping
from contextlib import ExitStack, closing, suppress
from pathlib import Path
from typing import Any

import orjson

from weaviate.exceptions import WeaviateConnectionError
from weaviate.local.exchange import Refusal
from weaviate.local.storage.collection import ONLY, Collection, History
from weaviate.local.storage.columns import MultiVector
from weaviate.local.storage.partition import Partition, StoredObject
from weaviate.local.storage.store import Journal, Store

APPLICATION = 0x57564C4D
FORMAT = 1
SEVERAL = "To use it in several processes, run `python -m weaviate.local --path {}` and connect to its URL"
TABLES = """
CREATE TABLE classes (name TEXT PRIMARY KEY, document BLOB NOT NULL);
CREATE TABLE aliases (alias TEXT PRIMARY KEY, class TEXT NOT NULL);
CREATE TABLE partitions (
    class TEXT NOT NULL, tenant TEXT NOT NULL, status TEXT NOT NULL, shard TEXT NOT NULL, texts_left BLOB NOT NULL,
    PRIMARY KEY (class, tenant)
);
CREATE TABLE classifications (id TEXT PRIMARY KEY, document BLOB NOT NULL);
CREATE TABLE objects (
    class TEXT NOT NULL, tenant TEXT NOT NULL, document INTEGER NOT NULL, id TEXT NOT NULL,
    created INTEGER NOT NULL, updated INTEGER NOT NULL, properties BLOB NOT NULL,
    lengths BLOB NOT NULL, vectors BLOB NOT NULL, PRIMARY KEY (class, tenant, document)
);
"""
HISTORIES = (
    "CREATE TABLE IF NOT EXISTS histories (class TEXT PRIMARY KEY, document BLOB NOT NULL)",
    (
        "CREATE TRIGGER IF NOT EXISTS forget_history AFTER DELETE ON classes"
        " BEGIN DELETE FROM histories WHERE class = old.name; END"
    ),
)
"""The optional table for `History`.

Releases up to 0.3 ignore it, and the trigger cleans it when they delete a class.
"""


class SqliteJournal(Journal):
    """Writes changes to a file. The changes between two commits are one transaction."""

    def __init__(self, path: str, connection: sqlite3.Connection, lock: FileLock, *, is_read_only: bool) -> None:
        self.path = path
        self.lock = lock
        self.is_read_only = is_read_only
        self._has_dropped = False
        self.connection = connection
        self._error: sqlite3.Error | None = None
        """The first error since the last commit. Nothing is written after it."""

    def save_class(self, collection: Collection) -> None:
        """Write a new or changed definition."""
        self._write(
            "INSERT INTO classes VALUES (?, ?) ON CONFLICT (name) DO UPDATE SET document = excluded.document",
            (collection.name, orjson.dumps(collection.document)),
        )
        for statement in HISTORIES:
            self._write(statement, ())
        self._write(
            "INSERT OR REPLACE INTO histories VALUES (?, ?)", (collection.name, orjson.dumps(collection.history))
        )

    def drop_class(self, name: str) -> None:
        """Delete a class with all its objects."""
        self._has_dropped = True
        self._write("DELETE FROM classes WHERE name = ?", (name,))
        self._write("DELETE FROM partitions WHERE class = ?", (name,))
        self._write("DELETE FROM objects WHERE class = ?", (name,))

    def save_partition(self, class_name: str, tenant: str, status: str, partition: Partition) -> None:
        """Insert or update the row of a partition, which is a tenant or a class without multi-tenancy.

        The row has the status, the shard names, and the counts of removed texts that BM25 needs.
        """
        self._write(
            "INSERT INTO partitions VALUES (?, ?, ?, ?, ?) ON CONFLICT (class, tenant)"
            " DO UPDATE SET status = excluded.status, texts_left = excluded.texts_left",
            (class_name, tenant, status, partition.shard_names, orjson.dumps(partition.left)),
        )

    def drop_partition(self, class_name: str, tenant: str) -> None:
        """Delete a tenant with all its objects."""
        self._has_dropped = True
        self._write("DELETE FROM partitions WHERE class = ? AND tenant = ?", (class_name, tenant))
        self._write("DELETE FROM objects WHERE class = ? AND tenant = ?", (class_name, tenant))

    def save_object(
        self, class_name: str, tenant: str, stored: StoredObject, vectors: Mapping[str, array[float]]
    ) -> None:
        """Write a new or changed object."""
        lengths = orjson.dumps(_lengths(vectors))
        values = b"".join(vector.tobytes() for vector in vectors.values())
        times = (stored.created, stored.updated)
        row = (class_name, tenant, stored.document, stored.id, *times, orjson.dumps(stored.properties), lengths, values)
        self._write("INSERT OR REPLACE INTO objects VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)", row)

    def drop_object(self, class_name: str, tenant: str, document: int) -> None:
        """Delete an object."""
        row = (class_name, tenant, document)
        self._write("DELETE FROM objects WHERE class = ? AND tenant = ? AND document = ?", row)

    def save_alias(self, alias: str, class_name: str | None) -> None:
        """Write a new or changed alias. None deletes it."""
        if class_name is None:
            self._write("DELETE FROM aliases WHERE alias = ?", (alias,))
        else:
            self._write(
                "INSERT INTO aliases VALUES (?, ?) ON CONFLICT (alias) DO UPDATE SET class = excluded.class",
                (alias, class_name),
            )

    def save_classification(self, id: str, document: Mapping[str, Any]) -> None:
        """Write a finished classification."""
        self._write("INSERT INTO classifications VALUES (?, ?)", (id, orjson.dumps(document)))

    def commit(self) -> None:
        """Commit the transaction. If the commit or an earlier write failed, roll back and raise status 500."""
        try:
            if self._error is None and self.connection.in_transaction:
                self.connection.execute("COMMIT")
        except sqlite3.Error as error:
            self._error = error
        if self._error is not None:
            cause, self._error = self._error, None
            with suppress(sqlite3.Error):
                if self.connection.in_transaction:
                    self.connection.execute("ROLLBACK")
            raise Refusal(
                f"can't write to {self.path}: {cause}. Nothing was changed. Check the free space and the permissions of"
                " the file, and send the request again",
                500,
            ) from cause
        if self._has_dropped:
            self._has_dropped = False
            self._shrink()

    def _shrink(self) -> None:
        """Compact the file with VACUUM if more than half of it is free space. Errors are ignored."""
        with suppress(sqlite3.Error):
            (free,) = self.connection.execute("PRAGMA freelist_count").fetchone()
            (pages,) = self.connection.execute("PRAGMA page_count").fetchone()
            if 2 * free > pages:
                self.connection.execute("VACUUM")
                self.connection.execute("PRAGMA wal_checkpoint(TRUNCATE)")

    def load(self, store: Store) -> None:
        """Read everything into an empty store. Raises status 500 if that fails."""
        try:
            _load(store, self.connection)
        except sqlite3.Error as error:
            raise Refusal(f"can't read {self.path} again after a failed write: {error}", 500) from error

    def close(self) -> None:
        """Close the file."""
        self.connection.close()
        self.lock.release()

    def _write(self, statement: str, values: tuple[Any, ...]) -> None:
        if self._error is not None:
            return
        try:
            if not self.connection.in_transaction:
                self.connection.execute("BEGIN")
            self.connection.execute(statement, values)
        except sqlite3.Error as error:
            self._error = error


class OpenFiles:
    """A registry of the database files that this process has open, so that clients of one file share one store."""

    def __init__(self) -> None:
        self._opening = threading.Lock()
        self._stores: dict[tuple[int, int] | None, Store] = {}

    def open(self, path: str, now: Callable[[], int]) -> Store:
        """Return the shared store of a file. The file is opened unless this process already has it open.

        Each call needs a matching call of `close`.
        """
        while True:
            with self._opening:
                store = self._stores.get(_identity(path))
                if store is None:
                    store = open_store(path, now)
                    self._stores[_identity(path)] = store
            with store.lock:
                if not store.refusal:
                    store.users += 1
                    return store

    def close(self, store: Store) -> None:
        """Release one client's use of a store, and close its file if that was the last client."""
        with store.lock:
            store.users -= 1
            if store.users == 0 and not store.refusal:
                store.refusal = "the file is closed"
                store.journal.close()
                for key in [key for key, each in self._stores.copy().items() if each is store]:
                    del self._stores[key]

    def abandon(self) -> None:
        """Mark all open stores as unusable in a forked child process, without calling SQLite."""
        for store in self._stores.values():
            assert isinstance(store.journal, SqliteJournal)
            # Leak a reference on purpose, so that Python's garbage collection does not close the connection either.
            ctypes.pythonapi.Py_IncRef(ctypes.py_object(store.journal.connection))
            store.journal.lock.abandon()
            path = store.journal.path
            store.refusal = (
                f"{path} was opened before this process was forked, so only the parent process can use it."
                f" {SEVERAL.format(path)}"
            )
            store.journal = Journal()
            store.lock = threading.RLock()
        self._opening = threading.Lock()
        self._stores = {}


FILES = OpenFiles()
if sys.platform != "win32" and hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=FILES.abandon)


def _identity(path: str) -> tuple[int, int] | None:
    """Return the device and inode of a file, or None if it does not exist."""
    try:
        status = Path(path).stat()
    except OSError:
        return None
    return status.st_dev, status.st_ino


def open_store(path: str, now: Callable[[], int]) -> Store:
    """Open or create a database file, and load it into a store. A file that is not writable is opened read-only."""
    file = Path(path).resolve()
    is_read_only = file.is_file() and not (os.access(file, os.W_OK) and os.access(file.parent, os.W_OK))
    try:
        with ExitStack() as on_failure:
            connection = _connect_for_reading(file) if is_read_only else _connect(path)
            on_failure.callback(connection.close)
            lock = FileLock(path)
            if is_read_only:
                lock.check_free()
                _check_format(connection, path)
            else:
                lock.acquire()
                on_failure.callback(lock.release)
                _prepare(connection, path)
            store = Store(now, SqliteJournal(path, connection, lock, is_read_only=is_read_only))
            _load(store, connection)
            on_failure.pop_all()
    except (sqlite3.Error, OSError) as error:
        raise WeaviateConnectionError(_explained(path, error)) from error
    return store


def _connect(name: str, *, uri: bool = False) -> sqlite3.Connection:
    return sqlite3.connect(name, timeout=0, isolation_level=None, check_same_thread=False, uri=uri)


def _connect_for_reading(file: Path) -> sqlite3.Connection:
    """Open a file without writing to it or next to it."""
    log = Path(f"{file}-wal")
    if not log.exists():
        return _connect(f"{file.as_uri()}?immutable=1", uri=True)
    # A killed process has left writes in the log. SQLite needs write access to read the log, so use a copy.
    with tempfile.TemporaryDirectory() as folder:
        for each in (file, log):
            shutil.copyfile(each, Path(folder, each.name))
        connection = _connect(":memory:")
        with closing(_connect(str(Path(folder, file.name)))) as copy:
            copy.backup(connection)
    connection.execute("PRAGMA query_only = ON")
    return connection


def _explained(path: str, error: sqlite3.Error | OSError) -> str:
    """Return the message for a file that can't be opened."""
    if isinstance(error, BlockingIOError) or getattr(error, "sqlite_errorcode", None) == sqlite3.SQLITE_BUSY:
        return f"{path} is in use by another process: close it there first, or use another file. {SEVERAL.format(path)}"
    if Path(path).is_dir():
        return f"{path} is a folder: give the path of a file in it"
    folder = Path(path).absolute().parent
    if not folder.is_dir():
        return f"{path} can't be opened, because the folder {folder} does not exist: create it first"
    return f"{path} can't be opened as a local mode file: {error}"


def _prepare(connection: sqlite3.Connection, path: str) -> None:
    """Lock the file, check that it is a local-mode database, and create its tables if it is new."""
    connection.execute("PRAGMA locking_mode = EXCLUSIVE")
    connection.execute("BEGIN EXCLUSIVE")
    is_new = _check_format(connection, path)
    connection.execute("COMMIT")  # the lock stays
    connection.execute("PRAGMA journal_mode = WAL")  # changes the file, so it comes after the check
    connection.execute("PRAGMA synchronous = NORMAL")
    if is_new:
        connection.execute("BEGIN EXCLUSIVE")
        for statement in TABLES.split(";"):
            connection.execute(statement)
        connection.execute(f"PRAGMA application_id = {APPLICATION}")
        connection.execute(f"PRAGMA user_version = {FORMAT}")
        connection.execute("COMMIT")


def _check_format(connection: sqlite3.Connection, path: str) -> bool:
    """Return True if the file is empty.

    Raises `WeaviateConnectionError` for another program's file or format version.
    """
    (tables,) = connection.execute("SELECT count(*) FROM sqlite_master").fetchone()
    (application,) = connection.execute("PRAGMA application_id").fetchone()
    (version,) = connection.execute("PRAGMA user_version").fetchone()
    if application != APPLICATION and (tables or application):
        raise WeaviateConnectionError(f"{path} is a SQLite file of another program: use another file")
    if tables and version != FORMAT:
        raise WeaviateConnectionError(
            f"{path} has format {version} of local mode, and this version of weaviate-typed reads format {FORMAT}:"
            " use the version that wrote it, or another file"
        )
    return not tables


def _load(store: Store, connection: sqlite3.Connection) -> None:
    """Read everything into an empty store."""
    for name, document in connection.execute("SELECT name, document FROM classes ORDER BY rowid"):
        store.collections[name] = Collection(orjson.loads(document))
    if connection.execute("SELECT 1 FROM sqlite_master WHERE name = 'histories'").fetchone():
        for name, document in connection.execute("SELECT class, document FROM histories"):
            store.collections[name].history = History(**orjson.loads(document))
    store.aliases.update(connection.execute("SELECT alias, class FROM aliases ORDER BY rowid"))
    for id, document in connection.execute("SELECT id, document FROM classifications"):
        store.classifications[id] = orjson.loads(document)
    partitions = connection.execute("SELECT class, tenant, status, shard, texts_left FROM partitions ORDER BY rowid")
    for name, tenant, status, shard, left in partitions:
        collection = store.collections[name]
        partition = collection.partitions[tenant] = Partition(shard)
        partition.left.update((name, (texts, tokens)) for name, (texts, tokens) in orjson.loads(left).items())
        if tenant != ONLY:
            collection.tenants[tenant] = status
    rows = connection.execute(
        "SELECT class, tenant, document, id, created, updated, properties, lengths, vectors FROM objects"
        " ORDER BY class, tenant, document"
    )
    for name, tenant, document, id, created, updated, properties, lengths, values in rows:
        collection = store.collections[name]
        stored = StoredObject(id, document, created, updated, orjson.loads(properties))
        collection.partitions[tenant].put(stored, _split(orjson.loads(lengths), values), collection.unindexed_vectors)
    store.version += 1


def _lengths(vectors: Mapping[str, array[float]]) -> dict[str, int]:
    """Return the lengths of vectors by name. The parts of a multi-vector are named `name/0`, `name/1` and so on."""
    lengths: dict[str, int] = {}
    for name, vector in vectors.items():
        if isinstance(vector, MultiVector):
            lengths |= {f"{name}/{part}": vector.dimensions for part in range(len(vector) // vector.dimensions)}
        else:
            lengths[name] = len(vector)
    return lengths


def _split(lengths: Mapping[str, int], values: bytes) -> dict[str, array[float]]:
    """Decode an object's concatenated float32 vectors, and return them by name. `lengths` comes from `_lengths`."""
    every = array("f")
    every.frombytes(values)
    vectors: dict[str, array[float]] = {}
    start = 0
    for key, length in lengths.items():
        name, _, part = key.partition("/")
        vector = every[start : start + length]
        if name in vectors:
            vectors[name].extend(vector)
        else:
            vectors[name] = MultiVector.of([vector]) if part else vector
        start += length
    return vectors


# The lock that keeps other processes out of an open file.
#
# SQLite's own lock is enough on Windows, where it belongs to a handle. Elsewhere it belongs to the process, and ends
# when that closes any handle of the file, for example after copying it. So there is a second lock, on an empty file
# next to it. See https://sqlite.org/howtocorrupt.html#posix_close_bug


class FileLock:
    """An inter-process lock for an existing database file. Raises `BlockingIOError` if another process holds it."""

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
        """Raise `BlockingIOError` if another process holds the lock. Writes nothing."""
        with suppress(FileNotFoundError):
            os.close(_open_locked(self._path, os.O_RDONLY))

    def release(self) -> None:
        """Release the lock, and delete the lock file."""
        if self._descriptor is not None:
            with suppress(OSError):
                self._path.unlink()
            self.abandon()

    def abandon(self) -> None:
        """Close the lock file's descriptor without deleting the file.

        After a fork, the other process keeps the lock.
        """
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
