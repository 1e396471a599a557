"""Local mode as a server for tests: in memory, in a file, in a file that is reopened after each write, and over HTTP."""

import threading
from collections.abc import Callable, Iterator, Mapping
from contextlib import ExitStack, contextmanager
from functools import partial
from pathlib import Path
from typing import Self

import weaviate
from weaviate.connect.transport import Deadline, Request, Response
from weaviate.local import LocalTransport, serve

VERSION = "1.41"
"""The server version that local mode behaves like."""

BACK_ENDS = ("memory", "file", "reopened", "http", "http_without_graphql")
IN_PROCESS = BACK_ENDS[:3]


class Reopening:
    """A transport that reopens the file after each write, so that all reads come from the file."""

    def __init__(self, path: str) -> None:
        self._open: Callable[[], LocalTransport] = partial(LocalTransport, path)
        self._current: LocalTransport | None = None
        self._lock = threading.Lock()

    def send(self, request: Request, deadline: Deadline) -> Response:
        with self._lock:
            self._current = self._current or self._open()
            answer = self._current.send(request, deadline)
            if request.method != "GET" and not request.target.endswith(("/graphql", "/Aggregate", "/Search")):
                self._close()
            return answer

    def close(self) -> None:
        with self._lock:
            self._close()

    def _close(self) -> None:
        if self._current is not None:
            self._current.close()
            self._current = None


def connected(back_end: str, folder: Path) -> partial[weaviate.Client]:
    """Return a function that creates a client of local mode, and takes the other arguments of a client."""
    path = str(folder / "library.db")
    if back_end == "memory":
        return partial(weaviate.Client, url=":memory:")
    if back_end == "file":
        return partial(weaviate.Client, path=path)
    return partial(weaviate.Client, path=path, transport=Reopening(path))


@contextmanager
def serving(environ: Mapping[str, str]) -> Iterator[str]:
    """Serve local mode on a free port with the settings of these environment variables, and return the URL."""
    with serve(grpc_port=None, env=environ) as server:
        yield server.url


class HttpServers:
    """Local mode over HTTP. There is one server for each set of environment variables, until the `with` block ends."""

    def __init__(self, backups: Path) -> None:
        self._common = {"BACKUP_FILESYSTEM_PATH": str(backups), "CLUSTER_HOSTNAME": "node1"}
        self._running = ExitStack()
        self._urls: dict[frozenset[tuple[str, str]], str] = {}

    def url(self, env: Mapping[str, str]) -> str:
        key = frozenset(env.items())
        if key not in self._urls:
            self._urls[key] = self._running.enter_context(serving({**self._common, **env}))
        return self._urls[key]

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self._running.close()
