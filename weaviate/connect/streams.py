"""The socket of a blocking connection, with the deadline and the limits of its request."""

from __future__ import annotations

import math
import ssl
import time
from socket import gaierror
from ssl import SSLContext
from typing import TYPE_CHECKING, Any, TypeVar

import httpcore2

from weaviate.connect.pool import SMALL_REQUEST
from weaviate.connect.transport import LARGE_BODY, WAKE_SECONDS, shortest

if TYPE_CHECKING:
    from collections.abc import Callable
    from socket import socket

    from weaviate.connect.pool import Exchange

T = TypeVar("T")
ArgumentT = TypeVar("ArgumentT")

_NEXT_ADDRESS_SECONDS = 1.0
"""The first wait for each address of a host. After this time, TCP too takes its first packet for lost."""

_SLICE = 1024 * 1024
"""The size in bytes of the slices in which a large body is sent."""

_LARGE_READ = 256 * 1024
"""The size in bytes of each read from a large body. Large reads reduce httpcore2's overhead per chunk."""


class Backend(httpcore2.SyncBackend):
    """A network backend for httpcore2 that opens the blocking stream of one connection."""

    def __init__(self, exchange: Exchange) -> None:
        self.exchange = exchange
        self.stream: _Stream | None = None

    def connect_tcp(self, host: str, port: int, *_: Any, **__: Any) -> _Stream:
        """Open a TCP connection, and return its stream. Raises `httpcore2.ConnectTimeout` on a timeout."""
        started = time.monotonic()
        self.stream = _Stream(self._connect_to_any(host, port), self.exchange)
        self.exchange.round_trip = time.monotonic() - started
        return self.stream

    def _connect_to_any(self, host: str, port: int) -> httpcore2.NetworkStream:
        """Try each address of a host briefly, and then each for the rest of the timeout, unless that is short."""
        timeout, started = self.exchange.connect_timeout(), time.monotonic()
        if timeout is not None and timeout >= 3 * _NEXT_ADDRESS_SECONDS:
            try:
                return super().connect_tcp(host, port, _NEXT_ADDRESS_SECONDS)
            except httpcore2.ConnectTimeout:
                pass
            except httpcore2.ConnectError as error:  # of the last address: an earlier one may have timed out
                if isinstance(error.__cause__, gaierror) or time.monotonic() - started < _NEXT_ADDRESS_SECONDS:
                    raise
            timeout = shortest(timeout - _NEXT_ADDRESS_SECONDS, self.exchange.connect_timeout())
        return super().connect_tcp(host, port, timeout)

    def close(self) -> None:
        """Close the stream."""
        if self.stream is not None:
            self.stream.close()


def _slices(buffers: list[bytes], size: int) -> list[memoryview]:
    return [memoryview(buffer)[start : start + size] for buffer in buffers for start in range(0, len(buffer), size)]


class _SocketIo(httpcore2.NetworkStream):
    """Reads and writes a socket like httpcore2's stream, but without its slow context manager for mapping errors.

    The timeout is set only if it changes, because that takes a system call.
    """

    def __init__(self, connected: socket) -> None:
        self._socket = connected

    def read(self, max_bytes: int, timeout: float | None = None) -> bytes:
        try:
            if timeout != self._socket.gettimeout():
                self._socket.settimeout(timeout)
            return self._socket.recv(max_bytes)
        except OSError as error:
            raise (httpcore2.ReadTimeout if isinstance(error, TimeoutError) else httpcore2.ReadError)(error) from error

    def write_some(self, buffer: bytes | memoryview, timeout: float | None) -> int:
        """Write the beginning of a buffer, and return its size. After a timeout, the call can be repeated."""
        try:
            if timeout != self._socket.gettimeout():
                self._socket.settimeout(timeout)
            return self._socket.send(buffer)
        except OSError as error:
            raise (httpcore2.WriteTimeout if isinstance(error, TimeoutError) else httpcore2.WriteError)(
                error
            ) from error


class _Stream(httpcore2.NetworkStream):
    """A network stream whose reads and writes time out at the request's deadline.

    Writes are buffered, and sent at the next read. So if httpcore2 returns a response while the request is still
    unsent, that response is known not to belong to the request.
    """

    def __init__(self, stream: httpcore2.NetworkStream, exchange: Exchange) -> None:
        self._stream, self._exchange = stream, exchange
        exchange.socket = stream.get_extra_info("socket")
        self._io: httpcore2.NetworkStream = _SocketIo(stream.get_extra_info("socket"))

    def write(self, buffer: bytes, *_: Any, **__: Any) -> None:
        self._exchange.unsent.append(buffer)  # deferred to `read`

    def read(self, max_bytes: int, *_: Any, **__: Any) -> bytes:
        exchange = self._exchange
        if unsent := exchange.unsent:
            exchange.unsent = []
            exchange.is_partial = True  # until the socket has taken the last byte
            try:
                if sum(map(len, unsent)) <= SMALL_REQUEST:
                    rest = b"".join(unsent)
                    while rest:
                        rest = rest[self._write_some(rest) :]
                else:
                    self._upload(unsent)
                exchange.is_partial = False
            except httpcore2.WriteError:
                pass  # the server may have answered before it closed the connection
        data = self._wait_for(self._io.read, _LARGE_READ if exchange.received > LARGE_BODY else max_bytes)
        exchange.saw_read(data)
        return data

    def _upload(self, buffers: list[bytes]) -> None:
        exchange = self._exchange
        exchange.begin_upload()
        # With TLS, a write may not return before the whole slice is sent.
        for part in _slices(buffers, SMALL_REQUEST if isinstance(exchange.socket, ssl.SSLSocket) else _SLICE):
            rest = part
            while rest:
                size = self._write_some(rest)
                exchange.saw_written(size)
                rest = rest[size:]

    def _write_some(self, buffer: bytes | memoryview) -> int:
        if isinstance(self._io, _SocketIo):
            return self._wait_for(self._io.write_some, buffer)
        self._io.write(bytes(buffer), self._exchange.read_timeout())  # httpcore2 can't repeat a write after a timeout
        return len(buffer)

    def _wait_for(self, transfer: Callable[[ArgumentT, float], T], argument: ArgumentT) -> T:
        """Read or write in short waits. The read timeout starts again whenever more of the request has arrived."""
        left = self._exchange.read_timeout() or math.inf
        end = time.monotonic() + left
        while True:
            is_last = left <= 2 * WAKE_SECONDS
            try:
                return transfer(argument, left if is_last else WAKE_SECONDS)
            except (httpcore2.TimeoutException, httpcore2.NetworkError) as error:
                if not is_end_of_wait(error.__cause__):
                    raise
                if self._exchange.upload_has_advanced():
                    end = time.monotonic() + (self._exchange.read_timeout() or math.inf)
                elif is_last:
                    raise
            left = max(end - time.monotonic(), 0.001)  # 0 would make the socket non-blocking

    def close(self) -> None:
        self._exchange.drop_unsent()
        self._stream.close()

    def start_tls(self, ssl_context: SSLContext, server_hostname: str | None = None, *_: Any, **__: Any) -> _Stream:
        is_inside_tls = isinstance(self._exchange.socket, ssl.SSLSocket)  # of a proxy: then httpcore2 encrypts
        name = server_hostname and server_hostname.removesuffix(".")  # certificates have no final dot
        self._stream = self._stream.start_tls(ssl_context, name, self._exchange.connect_timeout())
        self._exchange.socket = self._stream.get_extra_info("socket")
        self._io = self._stream if is_inside_tls else _SocketIo(self._stream.get_extra_info("socket"))
        return self

    def get_extra_info(self, info: str) -> Any:
        return self._stream.get_extra_info(info)


def is_end_of_wait(error: BaseException | None) -> bool:
    """Return True if `error` only means that the timeout of `socket.settimeout` has passed.

    A TCP timeout of the operating system gives False. That error has an errno, and the socket is unusable after it.
    """
    # With the coarse clock of Windows, `ssl` can report the end of a timeout by these errors.
    is_of_tls = isinstance(error, (ssl.SSLWantReadError, ssl.SSLWantWriteError))
    return is_of_tls or (isinstance(error, TimeoutError) and error.errno is None)
