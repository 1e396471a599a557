"""The connection pool: the state of an exchange (a request and its response), and the reuse of idle connections."""

from __future__ import annotations

import errno
import math
import os
import socket
import sys
import time
from collections import deque
from contextlib import suppress
from typing import TYPE_CHECKING, Generic, NamedTuple, Protocol, TypeAlias, TypeVar

import httpcore2

from weaviate.connect.transport import LARGE_BODY, Deadline, keep_freed_memory

if TYPE_CHECKING:
    from weaviate.connect.transport import Request

KEEP_ALIVE = 8.0
"""The seconds for which any request may reuse an idle connection.

Weaviate closes a connection after 10 idle seconds. The margin avoids that a request is in flight at that moment.
"""

SMALL_REQUEST = 64 * 1024
"""The size in bytes up to which a request is sent in one write. The streams watch the progress of a larger one."""

_FIRST_WINDOW = 14_000
"""The bytes that a new or long idle TCP connection sends in one round trip. It doubles that with each further one."""

_KEEP_ALIVE_FOR_READS = 120.0
"""The seconds for which an idempotent read may reuse an idle connection.

Load balancers keep idle connections for minutes. After a longer time, NAT gateways drop them silently.
"""

_ACKNOWLEDGMENT_TIMEOUT = 2.0
"""The seconds to wait for the TCP acknowledgment of a request on an old connection, plus three round trips.

A live peer acknowledges data after one round trip, however long the query takes.
"""

_DEAD_WITHIN = 10.0
"""A reused connection that fails within this many seconds counts as dead before the request was sent.

A later failure means that the server gave up on the request, for example at its write timeout.
"""

_ACKNOWLEDGMENT_OPTIONS = {"linux": (18, 1000), "darwin": (0x80, 1), "win32": (5, 1)}
"""For each platform, the number of the socket option for the acknowledgment timeout, and its units per second.

The options are TCP_USER_TIMEOUT, TCP_RXT_CONNDROPTIME and TCP_MAXRT. `socket` has a constant only for the first.
"""


class Head(NamedTuple):
    """The request line and the headers of a request as they are sent, without Content-Length."""

    method: str
    target: str
    headers: tuple[tuple[str, str], ...]


RawResponse: TypeAlias = tuple[int, list[tuple[bytes, bytes]], bytes]
"""Status, headers and body as they arrived."""


class Exchange:
    """The state of the current request on a connection: its deadline, unsent data, and the body bytes received.

    httpcore2 takes one fixed timeout for each phase. To enforce a total deadline, our streams ask this object for the
    remaining time before each wait. `idle_since` is the time when the previous request ended, or None on a new
    connection. `round_trip` is the seconds that connecting took. `backlog` is the number of bytes of a large request
    that were written, and are not known to have arrived. `is_upload` is True if the latest request is a large one.
    `is_partial` is True if the end of the latest request is known not to have left this machine.
    """

    def __init__(self, max_response_bytes: int) -> None:
        self.deadline = Deadline()
        self.unsent: list[bytes] = []
        self.received = 0
        self.is_answered = False
        self.idle_since: float | None = None
        self.socket: socket.socket | None = None
        self.round_trip = 0.0
        self.backlog = 0
        self.is_upload = False
        self.is_partial = False
        self._process = os.getpid()
        self._progress_at = 0.0
        self._max_response_bytes = max_response_bytes
        self._idle_before = 0.0

    def begin(self, deadline: Deadline) -> None:
        """Reset the state for a new request.

        If the connection was idle for longer than `KEEP_ALIVE`, set a short TCP acknowledgment timeout, so that a
        silently dropped connection fails fast.
        """
        self.deadline, self.received, self.is_answered = deadline, 0, False
        self.backlog = 0
        self.is_upload = False
        self.is_partial = False
        was_old, self._idle_before = self._idle_before > KEEP_ALIVE, self.idle_seconds()
        if self._idle_before > KEEP_ALIVE:
            longest = min(_DEAD_WITHIN, deadline.read or math.inf) / 2
            self._expect_acknowledgment(min(_ACKNOWLEDGMENT_TIMEOUT + 3 * self.round_trip, longest))
        elif was_old:
            self._expect_acknowledgment(0)

    def _expect_acknowledgment(self, seconds: float) -> None:
        """Make the operating system close the connection if sent data is not acknowledged within `seconds`.

        0 restores the system's default.
        """
        if self.socket is not None and sys.platform in _ACKNOWLEDGMENT_OPTIONS:
            option, units = _ACKNOWLEDGMENT_OPTIONS[sys.platform]
            with suppress(OSError):  # the socket is closed, or a sandbox lacks the option
                self.socket.setsockopt(socket.IPPROTO_TCP, option, math.ceil(seconds * units))

    def idle_seconds(self) -> float:
        """Return the seconds since the previous request on this connection ended, or 0 for a new connection."""
        return 0 if self.idle_since is None else time.monotonic() - self.idle_since

    def begin_upload(self) -> None:
        """Start to watch the progress of a large request."""
        self.is_upload = True
        self._progress_at = time.monotonic()

    def saw_written(self, size: int) -> None:
        """Record that the socket has taken `size` bytes of a large request."""
        self.backlog += size
        self._saw_progress(size)

    def upload_has_advanced(self, buffered: int = 0) -> bool:
        """Return True if more of a large request has arrived since the last call. asyncio holds `buffered` bytes."""
        if not self.backlog or self.socket is None:
            return False
        before, self.backlog = self.backlog, buffered + _unacknowledged(self.socket)
        if self.backlog >= before:
            return False
        self._saw_progress(before - self.backlog)
        return True

    def drop_unsent(self) -> None:
        """Call this before the socket is closed. Otherwise the system would go on with an upload that was given up."""
        if not self.is_upload or self.socket is None:
            return
        if self._process != os.getpid():  # after a fork, the upload is the parent's
            return
        # The socket may be closed, a sandbox may lack the call, and no import works while Python shuts down.
        with suppress(OSError, ValueError, ImportError):
            if _reset_if_unsent(self.socket):
                self.is_partial = True

    def saw_read(self, data: bytes) -> None:
        """Record bytes of the response. The wait for the first ones is the server's time, and no transfer."""
        if self.is_answered:
            self._saw_progress(len(data))
        elif data:
            self.is_answered, self._progress_at = True, time.monotonic()

    def _saw_progress(self, size: int) -> None:
        before, self._progress_at = self._progress_at, time.monotonic()
        self.deadline.extend(size, self._progress_at - before)

    def count(self, size: int) -> bool:
        """Add `size` to the body bytes received. Return False if the total exceeds `max_response_bytes`."""
        self.received += size
        if self.received > LARGE_BODY:
            keep_freed_memory()
        return self.received <= self._max_response_bytes

    def connect_timeout(self) -> float | None:
        """Return the seconds for connecting. Raises `httpcore2.ConnectTimeout` after the deadline."""
        try:
            return self.deadline.within(self.deadline.connect)
        except TimeoutError as error:
            raise httpcore2.ConnectTimeout(str(error)) from None

    def read_timeout(self) -> float | None:
        """Return the seconds for one read or write. Raises `TimeoutError` after the deadline."""
        return self.deadline.within(self.deadline.read)

    def found_dead(self, error: BaseException) -> bool:
        """Return True if `error` shows that a reused connection was already dead: it failed early, with no response."""
        if self.idle_since is None or self.is_answered or self.idle_seconds() - self._idle_before > _DEAD_WITHIN:
            return False
        if isinstance(error, httpcore2.TimeoutException):  # only a timeout of the operating system has an errno
            return getattr(error.__cause__, "errno", None) == errno.ETIMEDOUT
        return isinstance(error, (httpcore2.NetworkError, httpcore2.RemoteProtocolError))


def _unacknowledged(connected: socket.socket) -> int:
    """Return the number of bytes in a socket's send buffer, which can be megabytes. 0 if the system does not tell."""
    with suppress(OSError, ValueError):  # the socket is closed, or a sandbox lacks the call
        if sys.platform == "linux":
            import fcntl
            import termios

            return int.from_bytes(fcntl.ioctl(connected.fileno(), termios.TIOCOUTQ, bytes(4)), sys.byteorder)
        if sys.platform == "darwin":
            return connected.getsockopt(socket.SOL_SOCKET, 0x1024)  # SO_NWRITE
    return 0


def _reset_if_unsent(connected: socket.socket) -> bool:
    """Reset the connection and return True if a socket has bytes that it has never sent. Only Linux tells.

    Closing would come too late: asyncio does it in a later turn of its loop, and a forked child keeps the socket open.
    """
    if sys.platform == "linux":
        import ctypes
        import fcntl

        connect = ctypes.CDLL(None).connect  # loaded first, so that the reset follows the check at once
        nowhere = bytes(16)  # an address of the family AF_UNSPEC, which `socket` can't express
        has_unsent = any(fcntl.ioctl(connected.fileno(), 0x894B, bytes(4)))  # SIOCOUTQNSD
        return has_unsent and connect(connected.fileno(), nowhere, len(nowhere)) == 0
    return False


class Pooled(Protocol):
    """The methods that a connection must have, so that the pool can reuse it and close it."""

    exchange: Exchange

    def is_idle(self) -> bool:
        """Return True if the last response was read whole, and the connection can take another request."""
        ...

    def close(self) -> None:
        """Close the socket. Does not block."""
        ...


C = TypeVar("C", bound=Pooled)


class IdleConnections(Generic[C]):
    """A thread-safe stack of idle connections. The most recently used connection is reused first.

    An upload prefers the connection of an earlier upload, where TCP has left its slow start. Small requests avoid it.

    Any request may reuse a connection that was idle for up to `keep_alive` seconds. The server may close an older
    connection while a request is in flight, so only idempotent reads reuse one, because they can be sent again.
    """

    def __init__(self, keep_alive: float) -> None:
        self._keep_alive = keep_alive
        self._connections: deque[C] = deque()

    def take(self, request: Request) -> C | None:
        """Remove and return an idle connection that the request may reuse, or None if it needs a new connection."""
        self._close_older(_KEEP_ALIVE_FOR_READS)
        if preferred := self._take_preferred(request):
            return preferred
        try:
            connection = self._connections.pop()
        except IndexError:
            return None
        if connection.exchange.idle_seconds() <= self._keep_alive or request.is_free_read:
            return connection
        connection.close()  # the new one takes its place
        return None

    def has_two(self) -> bool:
        """Return True if two requests can reuse connections that the server has surely not closed for idleness."""
        try:
            return self._connections[-2].exchange.idle_seconds() <= self._keep_alive
        except IndexError:
            return False

    def _take_preferred(self, request: Request) -> C | None:
        needs_window = len(request.content or b"") > _FIRST_WINDOW
        for connection in reversed(self._connections.copy()):
            if connection.exchange.idle_seconds() > self._keep_alive:
                break
            if connection.exchange.is_upload == needs_window:
                try:
                    self._connections.remove(connection)
                except ValueError:  # another thread took it
                    continue
                return connection
        return None

    def put(self, connection: C) -> None:
        """Return a connection to the pool after a request, or close it if it can't be reused."""
        if not connection.is_idle():
            connection.close()
            return
        connection.exchange.idle_since = time.monotonic()
        self._connections.append(connection)
        if not self._keep_alive:
            self.close()

    def discard(self, connection: C, request: Request, error: BaseException) -> bool:
        """Close a connection whose request failed. Return True if the request should be resent on a new connection."""
        connection.close()
        vars(error)["received"] = connection.exchange.received  # for `WeaviateConnectionError.received`
        vars(error)["is_partial"] = connection.exchange.is_partial
        if isinstance(error, Exception) and not connection.exchange.is_answered:
            self._close_older(self._keep_alive)  # the other old connections are probably dead too
        if isinstance(error, httpcore2.ConnectionNotAvailable):  # it was seen to be closed, and nothing was sent
            return True
        return request.is_free_read and connection.exchange.found_dead(error)

    def close(self) -> None:
        """Close all idle connections. Connections that are returned to the pool later are closed too."""
        self._keep_alive = 0
        self._close_older(-math.inf)

    def _close_older(self, seconds: float) -> None:
        connections = self._connections
        try:
            while connections and connections[0].exchange.idle_seconds() > seconds:
                connections.popleft().close()
        except IndexError:  # another thread took the last one
            pass
