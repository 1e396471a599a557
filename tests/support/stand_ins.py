"""What tests put in the place of the world: a clock, transports that follow a script, servers made of a function."""

from __future__ import annotations

import asyncio
import json
import re
import signal
import sys
import threading
import time
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field, replace
from email.utils import formatdate
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any

import httpx
import pytest

import weaviate
from tests.support.server_versions import VersionStandIn
from tests.support.web_servers import running
from weaviate.config import Retry
from weaviate.connect import Connection, Response
from weaviate.connect.encoding import ServerUrl
from weaviate.connect.http import HttpTransport
from weaviate.connect.retry import RetryPolicy
from weaviate.connect.transport import Deadline, Request, Timeouts, Transport
from weaviate.local import LocalTransport
from weaviate.local.http_server import HttpServer

if TYPE_CHECKING:
    from weaviate.connect import Deadline, Request

URL = "http://weaviate.test"
UUID = "6f1c3e8a-3c1d-4d7e-9f6a-2b8a8d5e4c11"
META = {"version": "1.39.0", "hostname": "http://[::]:8080", "modules": {}}
NO_MESSAGES = weaviate.Config(query_api="graphql")
"""The settings for a script that reads or answers JSON."""
HIDDEN_CLASS = httpx.Response(403, json={"error": [{"message": "forbidden"}]})
"""The `definition` for a script that has no answer to the lookup of a query's class."""


class Clock:
    """A clock that only moves when somebody sleeps on it, and remembers for how long they did."""

    def __init__(self, now: float = 1000.0) -> None:
        self.now = now
        self.slept: list[float] = []

    def __call__(self) -> float:
        return self.now

    def sleep(self, seconds: float) -> None:
        self.slept.append(seconds)
        self.now += seconds


@dataclass
class ScriptedTransport:
    """Answers each request with the next line of a script: a response, an exception to raise, or a function of both.

    What follows the script's end is its last line.
    """

    script: Iterable[Any] = ()
    requests: list[Request] = field(default_factory=list)
    deadlines: list[Deadline] = field(default_factory=list)
    closed: int = 0

    def __post_init__(self) -> None:
        self._lines = list(self.script) or [Response(200, {}, b"{}")]

    def send(self, request: Request, deadline: Deadline) -> Response:
        self.requests.append(request)
        self.deadlines.append(deadline)
        line = self._lines.pop(0) if len(self._lines) > 1 else self._lines[0]
        if isinstance(line, BaseException):
            raise line
        return line(request) if callable(line) else line

    def close(self) -> None:
        self.closed += 1


class ScriptedLocalMode:
    """Local mode behind a network that a test controls. `exchanges` has the requests that got a response.

    `answers` has the responses to requests whose target or body contains some text. All other requests go to
    `script(request, send)`, which returns the response, and may ask local mode with `send(request)`. A script with a
    state is a method of a subclass.
    """

    def __init__(self, script=None, answers=(), **options: Any) -> None:
        self.local = LocalTransport(**options)
        self.script, self.answers = script or self.script, dict(answers)
        self.requests: list[Request] = []
        self.exchanges: list[tuple[Request, Response]] = []

    def script(self, request: Request, send: Callable[[Request], Response]) -> Response:
        return send(request)

    def send(self, request: Request, deadline: Deadline) -> Response:
        self.requests.append(request)
        text = request.target.encode() + (request.content or b"")
        fixed = next((response for part, response in self.answers.items() if part.encode() in text), None)
        response = fixed or self.script(request, partial(self.local.send, deadline=deadline))
        self.exchanges.append((request, response))
        return response

    def close(self) -> None:
        """Stay open, because several clients may use it."""


def disguised(response: Response) -> Response:
    """Return a response of local mode with the headers of a real server."""
    headers = {"content-type": response.headers.get("content-type", ""), "date": formatdate(usegmt=True)}
    return replace(response, headers=headers)


class DisguisedLocalMode(ScriptedLocalMode):
    """Local mode that a client takes for a real server. It does not merge shards by uuid.

    `version` is the version that it reports, if that is not the one of local mode.
    """

    version: str | None = None

    def script(self, request: Request, send: Callable[[Request], Response]) -> Response:
        return disguised(VersionStandIn(self.version).answer(request, send) if self.version else send(request))

    def client(self, **settings: Any) -> weaviate.Client:
        return weaviate.Client(URL, transport=self, additional_config=weaviate.Config(**settings))


class AsyncTransport:
    """A blocking transport for an asyncio client."""

    def __init__(self, transport: Transport) -> None:
        self._transport = transport

    async def send(self, request: Request, deadline: Deadline) -> Response:
        await asyncio.sleep(0)
        return self._transport.send(request, deadline)

    async def close(self) -> None:
        pass


def not_on_windows(reason: str) -> pytest.MarkDecorator:
    return pytest.mark.skipif(sys.platform == "win32", reason=f"Windows: {reason}")


forks = not_on_windows("there is no fork")
sends_signals = not_on_windows("a signal can't be sent to one process or thread")
runs_embedded_server = not_on_windows("Weaviate has no binary")


def answer(status: int = 200, body: Any = None, **headers: str) -> Response:
    """A response with a JSON body, or with the bytes that are given."""
    content = body if isinstance(body, bytes) else b"" if body is None else json.dumps(body).encode()
    return Response(status, {name.replace("_", "-"): value for name, value in headers.items()}, content)


def no_matches(request: Request) -> Response:
    """The response to the dry run of a delete by which a job flushes the vector index."""
    body = json.loads(request.content or b"")
    assert body["dryRun"]
    return answer(
        200, body | {"results": {"failed": 0, "limit": 10000, "matches": 0, "objects": None, "successful": 0}}
    )


def connection_over(
    transport: Any,
    *,
    clock: Clock | None = None,
    retry: Retry | None = None,
    headers: tuple[tuple[str, str], ...] = (),
    timeout: Any = (2, 5),
    total: float | None = None,
) -> Connection:
    """A connection whose waits take no time and have no jitter; it does not retry unless it is told to."""
    clock = clock or Clock()
    return Connection(
        transport,
        url=ServerUrl.parse(URL),
        headers=headers,
        timeouts=Timeouts.parse(timeout, total),
        retry=RetryPolicy(retry, now=clock, jitter=lambda: 0.0),
        sleep=clock.sleep,
        clock=clock,
    )


@dataclass
class Server:
    """A server that is one function; it keeps what it was asked after the start of the client.

    `definition` answers the lookups of a class, which are then not kept.
    """

    handle: Callable[[httpx.Request], httpx.Response]
    requests: list[httpx.Request] = field(default_factory=list)
    definition: httpx.Response | None = None

    def __call__(self, request: httpx.Request) -> httpx.Response:
        if request.url.path == "/v1/meta":
            return httpx.Response(200, json=META)
        if request.url.path.startswith("/v1/.well-known/"):
            return httpx.Response(404)
        if self.definition and request.method == "GET" and re.fullmatch(r"/v1/schema/\w+", request.url.path):
            return httpx.Response(self.definition.status_code, content=self.definition.content)
        self.requests.append(request)
        return self.handle(request)

    @property
    def lines(self) -> list[str]:
        """Method and target of each request."""
        return [f"{request.method} {request.url.raw_path.decode()}" for request in self.requests]

    @property
    def bodies(self) -> list[Any]:
        """The JSON of each request, None where it had none."""
        return [json.loads(request.content) if request.content else None for request in self.requests]


def client_of(*answers: httpx.Response | BaseException, **arguments: Any) -> tuple[weaviate.Client, Server]:
    """A client and its server, which gives these answers in order, and the last of them for ever."""
    rest = list(answers) or [httpx.Response(200, json={})]

    def handle(_: httpx.Request) -> httpx.Response:
        line = rest.pop(0) if len(rest) > 1 else rest[0]
        if isinstance(line, BaseException):
            raise line
        return httpx.Response(line.status_code, headers=line.headers, content=line.content)

    return client_by(handle, **arguments)


def client_by(handle: Callable[[httpx.Request], httpx.Response], **arguments: Any) -> tuple[weaviate.Client, Server]:
    """A client and its server, which answers as the function does. There are no retries.

    The function gets REST and GraphQL, unless `additional_config` asks for search messages. `definition` goes to
    the `Server`, and all other arguments to the client.
    """
    server = Server(handle, definition=arguments.pop("definition", None))
    config = arguments.pop("additional_config", weaviate.Config(retry=None)) or weaviate.Config()
    if config.query_api == "auto":
        config = replace(config, query_api="graphql")
    transport = httpx.MockTransport(server)
    client = weaviate.Client(URL, startup_period=None, transport=transport, additional_config=config, **arguments)
    return client, server


def press_ctrl_c(process) -> None:
    """Interrupt a program once it waits. asyncio does not wake up for a signal that arrives just before a wait."""
    status = Path(f"/proc/{process.pid}/status")
    while status.exists() and "(running)" in status.read_text():
        time.sleep(0.01)
    process.send_signal(signal.SIGINT)


def wait_for_reader_of_pipe() -> None:
    """Wait for the thread that reads standard input. It would fail on a closed pipe, perhaps during a later test."""
    for thread in threading.enumerate():
        if thread.name.endswith("(_read)"):
            thread.join(60)


Exchange = Callable[..., tuple[int, Any]]


def exchange_with(server: Transport | str) -> Exchange:
    """Return a function that sends a request and returns status and decoded body, None for an empty one."""
    transport = HttpTransport(ServerUrl.parse(server)) if isinstance(server, str) else server

    def exchange(method: str, path: str, body: Any = None) -> tuple[int, Any]:
        content = None if body is None else (body if isinstance(body, str) else json.dumps(body)).encode()
        request = Request(method, path, (("Content-Type", "application/json"),), content)
        response = transport.send(request, Deadline())
        return response.status_code, response.json() if response.content else None

    return exchange


@contextmanager
def serving(respond: Callable[[Request], Response]) -> Iterator[str]:
    """Serve what `respond` answers, and return the URL."""
    with running(HttpServer("127.0.0.1", 0)) as front:
        front.respond = respond
        yield front.url


@contextmanager
def client_behind(script: Callable[..., Response]) -> Iterator[weaviate.Client]:
    """A client that reaches local mode over HTTP. Each request goes to `script`, as in `ScriptedLocalMode`."""
    with serving(partial(ScriptedLocalMode(script).send, deadline=Deadline())) as url, weaviate.Client(url) as client:
        yield client
