"""The files by which programs find the server of a data folder: its key, and a lock that says where it runs.

The key's file is a stored format. The lock's text means something only while a server holds the lock.
"""

import json
import os
import secrets
import sys
from collections.abc import Generator
from contextlib import contextmanager, suppress
from dataclasses import asdict, dataclass
from pathlib import Path
from typing import BinaryIO, Literal

from weaviate.exceptions import WeaviateStartUpError

_KEY_FILE = "weaviate-embedded.key"
_KEY_FORMAT = 1
_LOCK_FILE = "weaviate-embedded.lock"


def key_of(folder: Path) -> str:
    """Return the API key of a data folder. The first call creates it, in a file that only this user can read."""
    path = folder / _KEY_FILE
    with _open_for_user(path) as file:
        _lock(file, "wait")  # programs that start at once must get the same key
        if os.fstat(file.fileno()).st_mode & 0o077:  # a copy of the folder may have lost the mode
            with suppress(PermissionError):  # some mounted disks have no modes
                path.chmod(0o600)
        if not (content := file.read()):
            content = json.dumps({"format": _KEY_FORMAT, "key": secrets.token_urlsafe()}).encode()
            file.write(content)
    with suppress(ValueError):
        match json.loads(content):
            case {"format": number, "key": str(key)} if number == _KEY_FORMAT and key:
                return key
            case _:
                pass
    raise WeaviateStartUpError(
        f"{path} is damaged, or from a newer release: delete it while the embedded server is stopped. The data stays, "
        "and gets a new key"
    )


@dataclass(frozen=True, slots=True)
class Run:
    """One run of a folder's server, from its start to its end."""

    host: str
    port: int
    has_key: bool
    mark: str
    """A random word that only this run's server sends. It is no secret."""

    @classmethod
    def of(cls, folder: Path) -> Run | None:
        """Return the run that holds a folder's lock, or None if there is none, or if it has not written itself yet."""
        with suppress(OSError, TypeError, ValueError), (folder / _LOCK_FILE).open("rb") as file:
            if not _lock(file, "test"):
                return cls(**json.loads(file.read()))
        return None

    def save(self, lock: BinaryIO) -> None:
        """Write the run into the file that `claim` has given."""
        lock.write(json.dumps(asdict(self)).encode())


@contextmanager
def claim(folder: Path) -> Generator[BinaryIO | None]:
    """Lock a folder for a new server, and give the lock's file. Give None if another server has the lock.

    A child process that inherits the file keeps the lock until it ends, however it ends.
    """
    with _open_for_user(folder / _LOCK_FILE) as file:
        if _lock(file, "take"):
            file.truncate()
            yield file
        else:
            yield None


def _open_for_user(path: Path) -> BinaryIO:
    """Open a file to read and write. A new one is closed to other users from its first moment."""
    try:
        return os.fdopen(os.open(path, os.O_RDWR | os.O_CREAT, 0o600), "r+b", buffering=0)
    except OSError as error:
        raise WeaviateStartUpError(
            f"can't open {path}: {error.strerror}. A data folder belongs to one user: pass a persistence_data_path of "
            "your own to EmbeddedOptions, or delete that file while the embedded server is stopped"
        ) from error


def _lock(file: BinaryIO, how: Literal["wait", "take", "test"]) -> bool:
    """Lock a file until it is closed. Return False if it is locked already. A "test" does not fail another test."""
    if sys.platform != "win32":  # Weaviate has no binary for Windows, and the start says so
        import fcntl

        flags = {"wait": fcntl.LOCK_EX, "take": fcntl.LOCK_EX | fcntl.LOCK_NB, "test": fcntl.LOCK_SH | fcntl.LOCK_NB}
        try:
            fcntl.flock(file, flags[how])
        except BlockingIOError:
            return False
    return True
