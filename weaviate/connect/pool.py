"""The connection pool: the state of an exchange, and the rules for reusing idle connections."""

from __future__ import annotations

import errno
import math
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
"""Seconds. Weaviate closes connections that are idle for 10 s, and a request may already be on its way then."""

_KEEP_ALIVE_FOR_READS = 120.0
"""Seconds. Load balancers keep idle connections for minutes. NAT gateways forget them later, and tell nobody."""

_ACKNOWLEDGMENT_TIMEOUT = 2.0
"""Seconds. The other end of a connection acknowledges data after one round trip, however long the query takes."""

_DEAD_WITHIN = 10.0
"""Seconds. A connection that ends later was alive: the server gave up on the request, as with its write timeout."""

_ACKNOWLEDGMENT_OPTIONS = {"linux": (18, 1000), "darwin": (0x80, 1), "win32": (5, 1)}
"""TCP_USER_TIMEOUT, TCP_RXT_CONNDROPTIME and TCP_MAXRT, with their units per second. `socket` names only the first."""


class Head(NamedTuple):
    """The request line and the headers of a request as they are sent, without Content-Length."""

    method: str
    target: str
    headers: tuple[tuple[str, str], ...]


RawResponse: TypeAlias = tuple[int, list[tuple[bytes, bytes]], bytes]
"""Status, headers and body as they arrived."""


class Exchange:
    """The current exchange of a connection: its deadline, what is not sent yet, and the size of the body so far.

    httpcore2 takes one fixed timeout for each phase. Our streams ask for the time that is left before each wait.
    `idle_since` is the end of the exchange before, None on a new connection.
    """

    def __init__(self, max_response_bytes: int) -> None:
        self.deadline = Deadline()
        self.unsent: list[bytes] = []
        self.received = 0
        self.is_answered = False
        self.idle_since: float | None = None
        self.socket: socket.socket | None = None
        self._max_response_bytes = max_response_bytes
        self._idle_before = 0.0

    def begin(self, deadline: Deadline) -> None:
        """Start an exchange. If the connection is old, the system ends it unless the request is soon acknowledged."""
        self.deadline, self.received, self.is_answered = deadline, 0, False
        was_old, self._idle_before = self._idle_before > KEEP_ALIVE, self.idle_seconds()
        if self._idle_before > KEEP_ALIVE:
            self._expect_acknowledgment(min(_ACKNOWLEDGMENT_TIMEOUT, (deadline.read or math.inf) / 2))
        elif was_old:
            self._expect_acknowledgment(0)

    def _expect_acknowledgment(self, seconds: float) -> None:
        """Set the time after which the system ends a connection that loses data. 0 is the system's default."""
        if self.socket is not None and sys.platform in _ACKNOWLEDGMENT_OPTIONS:
            option, units = _ACKNOWLEDGMENT_OPTIONS[sys.platform]
            with suppress(OSError):  # the socket is closed, or a sandbox lacks the option
                self.socket.setsockopt(socket.IPPROTO_TCP, option, math.ceil(seconds * units))

    def idle_seconds(self) -> float:
        """Return the time since the exchange before."""
        return 0 if self.idle_since is None else time.monotonic() - self.idle_since

    def count(self, size: int) -> bool:
        """Count bytes of the response's body. Return False if it is too large to read on."""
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
        """Return True if a connection that was idle ended at once, before any byte of a response."""
        if self.idle_since is None or self.is_answered or self.idle_seconds() - self._idle_before > _DEAD_WITHIN:
            return False
        if isinstance(error, httpcore2.TimeoutException):  # only a timeout of the system has a number
            return getattr(error.__cause__, "errno", None) == errno.ETIMEDOUT
        return isinstance(error, (httpcore2.NetworkError, httpcore2.RemoteProtocolError))


class Pooled(Protocol):
    """The interface of a pooled connection."""

    exchange: Exchange

    def is_idle(self) -> bool:
        """Return True if the last response was read whole, and the connection can take another request."""
        ...

    def close(self) -> None:
        """Close the socket. Does not block."""
        ...


C = TypeVar("C", bound=Pooled)


class IdleConnections(Generic[C]):
    """Connections that wait for a request. The one that was used last is taken first. Safe for several threads.

    Any request takes a connection that was idle for up to `keep_alive` seconds. An older one may end just when the
    request is on its way, so that only free reads take it, which can be sent again.
    """

    def __init__(self, keep_alive: float) -> None:
        self._keep_alive = keep_alive
        self._connections: deque[C] = deque()

    def take(self, request: Request) -> C | None:
        """Return a connection for a request, or None if it needs a new one."""
        self._close_older(_KEEP_ALIVE_FOR_READS)
        try:
            connection = self._connections.pop()
        except IndexError:
            return None
        if connection.exchange.idle_seconds() <= self._keep_alive or request.is_free_read:
            return connection
        connection.close()  # the new one takes its place
        return None

    def put(self, connection: C) -> None:
        """Keep a connection after an exchange, or close it if it can't be used again."""
        if not connection.is_idle():
            connection.close()
            return
        connection.exchange.idle_since = time.monotonic()
        self._connections.append(connection)
        if not self._keep_alive:
            self.close()

    def discard(self, connection: C, request: Request, error: BaseException) -> bool:
        """Close a connection whose exchange failed. Return True if the request goes to a new one at once."""
        connection.close()
        if isinstance(error, Exception) and not connection.exchange.is_answered:
            self._close_older(self._keep_alive)  # what ended this one has probably ended those
        if isinstance(error, httpcore2.ConnectionNotAvailable):  # it was seen to be closed, and nothing was sent
            return True
        return request.is_free_read and connection.exchange.found_dead(error)

    def close(self) -> None:
        """Close all connections, also those that are put here later."""
        self._keep_alive = 0
        self._close_older(-math.inf)

    def _close_older(self, seconds: float) -> None:
        connections = self._connections
        try:
            while connections and connections[0].exchange.idle_seconds() > seconds:
                connections.popleft().close()
        except IndexError:  # another thread took the last one
            pass
