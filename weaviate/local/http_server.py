"""The HTTP/1.1 server of local mode and of the GraphQL gateway."""

from __future__ import annotations

import logging
import signal
import socket
import socketserver
import sys
import threading
import time
from contextlib import contextmanager, suppress
from http.server import BaseHTTPRequestHandler
from typing import TYPE_CHECKING, Any

from weaviate.connect.transport import Request

if TYPE_CHECKING:
    from collections.abc import Callable, Generator

    from weaviate.connect.transport import Response

MAX_BODY_BYTES = 2**30


def host_and_port(host: str, port: int) -> str:
    """Return an address as URLs have it."""
    return f"[{host}]:{port}" if ":" in host else f"{host}:{port}"


def wait_for_signal(message: str) -> None:
    """Print a message, and return at SIGTERM or SIGINT."""
    received: list[int] = []
    for number in (signal.SIGINT, signal.SIGTERM):
        signal.signal(number, lambda number, _frame: received.append(number))
    print(message, flush=True)  # noqa: T201
    while not received:
        time.sleep(0.05)  # a signal does not end the wait for a lock on all systems


class HttpServer(socketserver.ThreadingTCPServer):
    """Listens at an address; port 0 picks a free port. `ValueError` if that fails.

    Set `respond` to the function that answers requests, then enter `serving`. The names of headers are lower-case.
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
        self._connections: set[socket.socket] = set()

    @contextmanager
    def serving(self) -> Generator[None]:
        """Answer requests in other threads. The end of the `with` block also ends the open connections."""
        threading.Thread(target=self.serve_forever, kwargs={"poll_interval": 0.02}, daemon=True).start()
        try:
            yield
        finally:
            self.shutdown()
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
        """Log the error of a connection. A client that has gone away is no reason for a warning."""
        level = logging.DEBUG if isinstance(sys.exception(), OSError) else logging.ERROR
        logging.getLogger("weaviate").log(level, "an HTTP connection failed", exc_info=sys.exception())


class Handler(BaseHTTPRequestHandler):
    """Answers the requests of one connection."""

    server: HttpServer  # pyright: ignore[reportIncompatibleVariableOverride]
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True
    wbufsize = -1
    timeout = 120.0
    error_content_type = "application/json"
    error_message_format = '{"code": %(code)d, "message": "%(message)s"}'

    def answer(self) -> None:
        """Answer one request."""
        try:
            content = self.read_body()
        except ValueError:
            self.send_error(400, "malformed request body")
            return
        except OverflowError as error:
            self.send_error(413, str(error))
            return
        headers = tuple((name.lower(), value) for name, value in self.headers.items())
        response = self.server.respond(Request(self.command, self.path, headers, content))
        self.send_response(response.status_code)
        for name, value in response.headers.items():
            if name != "content-length" or self.command == "HEAD":
                self.send_header(name, value)
        if self.command != "HEAD" and response.status_code not in {204, 304}:
            self.send_header("content-length", str(len(response.content)))
        self.end_headers()
        self.wfile.write(response.content)

    do_GET = do_HEAD = do_POST = do_PUT = do_PATCH = do_DELETE = do_OPTIONS = answer  # noqa: N815 - names of the base class

    def read_body(self) -> bytes:
        """Read a body with a length or in chunks.

        Raises `ValueError` if it is malformed or cut off, and `OverflowError` if it is larger than `MAX_BODY_BYTES`.
        """
        if not self.headers.get("Transfer-Encoding"):
            return self.read(int(self.headers.get("Content-Length") or 0), MAX_BODY_BYTES)
        chunks: list[bytes] = []
        left = MAX_BODY_BYTES
        while size := int(self.rfile.readline(100).partition(b";")[0], 16):
            chunks.append(self.read(size, left))
            left -= size
            self.rfile.readline(100)
        while self.rfile.readline(65536).strip():
            pass  # trailers
        return b"".join(chunks)

    def read(self, size: int, limit: int) -> bytes:
        """Read exactly `size` bytes."""
        if size > limit:
            raise OverflowError(f"the request body is larger than {MAX_BODY_BYTES} bytes: send smaller batches")
        content = self.rfile.read(size) if size > 0 else b""
        if len(content) != size:
            raise ValueError("the request body is incomplete")
        return content

    def log_message(self, format: str, *args: Any) -> None:
        """Do not log requests."""
