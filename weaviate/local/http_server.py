"""The HTTP/1.1 server of local mode."""

import logging
import signal
import socket
import socketserver
import sys
import threading
import time
from collections.abc import Callable, Generator, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass, replace
from http.server import BaseHTTPRequestHandler
from typing import Any

import orjson

from weaviate.connect.transport import Request, Response

MAX_BODY_BYTES = 2**30
IDLE_TIMEOUT = 120
"""Seconds until a connection that sends nothing is closed."""

_LINGER = 10
"""The number of seconds for which the rest of a rejected request body is read and discarded."""


@dataclass(frozen=True, slots=True)
class BodyLimit:
    """The maximum size of a request body in bytes, and the error response for a larger body."""

    size: int
    refusal: Response


def _default_limit(_head: Request) -> BodyLimit:
    body = {"code": 413, "message": f"the request body is larger than {MAX_BODY_BYTES} bytes: send smaller batches"}
    return BodyLimit(MAX_BODY_BYTES, Response(413, {"content-type": "application/json"}, orjson.dumps(body)))


def header_lines(method: str, response: Response) -> Iterator[tuple[str, str]]:
    """Yield a response's headers as (name, value), with a line for each cookie and a correct `content-length`."""
    for name, values in response.headers.items():
        if name != "content-length" or method == "HEAD":
            yield from ((name, value) for value in values.split("\n"))
    if method != "HEAD" and response.status_code not in {204, 304}:
        yield "content-length", str(len(response.content))


def host_and_port(host: str, port: int) -> str:
    """Return "host:port" for a URL, with brackets around an IPv6 address."""
    return f"[{host}]:{port}" if ":" in host else f"{host}:{port}"


def wait_for_signal(message: str) -> None:
    """Print a message, and block until SIGTERM or SIGINT. After that, Ctrl-C ends the process at once."""
    received: list[int] = []
    for number in (signal.SIGINT, signal.SIGTERM):
        signal.signal(number, lambda number, _frame: received.append(number))
    print(message, flush=True)  # noqa: T201
    while not received:
        time.sleep(0.05)  # on some systems, a signal does not interrupt the wait for a lock
    signal.signal(signal.SIGINT, signal.SIG_DFL)


class HttpServer(socketserver.ThreadingTCPServer):
    """A threaded HTTP server. Port 0 picks a free port. Raises `ValueError` if it can't listen at the address.

    Set `respond` to the function that answers requests, then enter `serving`. Header names are lowercase. `admit` gets
    each request before its body is read, and returns a size limit for the body or an error response.
    """

    daemon_threads = True
    block_on_close = False
    allow_reuse_address = True
    request_queue_size = 128
    respond: Callable[[Request], Response]

    def __init__(self, host: str, port: int) -> None:
        self.address_family = socket.AF_INET6 if ":" in host else socket.AF_INET
        try:
            super().__init__((host, port), Handler)
        except (OSError, OverflowError) as error:
            raise ValueError(f"can't listen at {host}:{port}: {error}") from error
        self.url = f"http://{host_and_port(host, self.server_address[1])}"
        self.admit: Callable[[Request], BodyLimit | Response] = _default_limit
        self._connections: set[socket.socket] = set()

    @contextmanager
    def serving(self) -> Generator[None]:
        """Answer requests in other threads. The end of the `with` block ends all connections."""
        threading.Thread(target=self.serve_forever, kwargs={"poll_interval": 0.02}, daemon=True).start()
        try:
            yield
        finally:
            self.shutdown()
            self.server_close()
            for connection in self._connections.copy():
                with suppress(OSError):
                    connection.shutdown(socket.SHUT_RDWR)

    def process_request(self, request: Any, client_address: Any) -> None:
        """Start the thread of a new connection."""
        self._connections.add(request)
        super().process_request(request, client_address)

    def close_request(self, request: Any) -> None:
        """Close a connection."""
        self._connections.discard(request)
        super().close_request(request)

    def handle_error(self, request: Any, client_address: Any) -> None:  # noqa: ARG002 - as the base class calls it
        """Log the error of a connection. Socket errors, such as a client's disconnect, are logged at debug level."""
        level = logging.DEBUG if isinstance(sys.exception(), OSError) else logging.ERROR
        logging.getLogger("weaviate").log(level, "an HTTP connection failed", exc_info=sys.exception())


class Handler(BaseHTTPRequestHandler):
    """Answers the requests of one connection."""

    server: HttpServer  # pyright: ignore[reportIncompatibleVariableOverride]
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True
    wbufsize = -1
    timeout = IDLE_TIMEOUT
    error_content_type = "application/json"
    error_message_format = '{"code": %(code)d, "message": "%(message)s"}'

    def answer(self) -> None:
        """Answer one request."""
        try:
            request = self.read_request()
        except ValueError:
            self.send_error(400, "malformed request body")
        else:
            if isinstance(request, Response):
                self.refuse(request)
            else:
                self.write(self.server.respond(request), is_last=False)

    do_GET = do_HEAD = do_POST = do_PUT = do_PATCH = do_DELETE = do_OPTIONS = answer  # noqa: N815 - names of the base class

    def handle_expect_100(self) -> bool:
        """Don't send "100 Continue" yet.

        `read_request` sends it after the server's `admit` hook accepts the request.
        """
        return True

    def read_request(self) -> Request | Response:
        """Read the request with its body.

        Return an error response instead if it is rejected or the body is too large.
        """
        head = Request(self.command, self.path, tuple((name.lower(), value) for name, value in self.headers.items()))
        admission = self.server.admit(head)
        if isinstance(admission, Response):
            return admission
        if self.headers.get("Expect", "").lower() == "100-continue":
            super().handle_expect_100()
            self.wfile.flush()
        try:
            return replace(head, content=self.read_body(admission.size))
        except OverflowError:
            return admission.refusal

    def write(self, response: Response, *, is_last: bool) -> None:
        """Send a response. If `is_last` is True, the connection is closed afterward."""
        self.send_response(response.status_code)
        for name, value in header_lines(self.command, response):
            self.send_header(name, value)
        if is_last:
            self.send_header("connection", "close")
        self.end_headers()
        self.wfile.write(response.content)
        self.wfile.flush()

    def refuse(self, response: Response) -> None:
        """Send an error response, then read and discard the request body.

        Closing a socket with unread data resets the connection, and the client would lose the response.
        """
        self.write(response, is_last=True)
        self.connection.shutdown(socket.SHUT_WR)
        self.connection.settimeout(_LINGER)
        end = time.monotonic() + _LINGER
        while time.monotonic() < end and self.connection.recv(2**16):
            pass

    def read_body(self, limit: int) -> bytes:
        """Read a body with a length or in chunks.

        Raises `ValueError` if it is malformed or cut off, and `OverflowError` if it has more than `limit` bytes.
        """
        if not self.headers.get("Transfer-Encoding"):
            return self.read(int(self.headers.get("Content-Length") or 0), limit)
        chunks: list[bytes] = []
        left = limit
        while size := int(self.rfile.readline(100).partition(b";")[0], 16):
            chunks.append(self.read(size, left))
            left -= size
            self.rfile.readline(100)
        while self.rfile.readline(65536).strip():
            pass  # trailers
        return b"".join(chunks)

    def read(self, size: int, limit: int) -> bytes:
        """Read exactly `size` bytes.

        Raises `OverflowError` if `size` exceeds `limit`, and `ValueError` if data is missing.
        """
        if size > limit:
            raise OverflowError
        content = self.rfile.read(size) if size > 0 else b""
        if len(content) != size:
            raise ValueError("the request body is incomplete")
        return content

    def log_message(self, format: str, *args: Any) -> None:
        """Do not log requests."""
