"""The socket of an asyncio connection, with the deadline and the limits of its request."""

from __future__ import annotations

import asyncio
import select
import socket
import sys
import time
from collections import deque
from contextlib import asynccontextmanager
from functools import partial
from math import inf
from typing import TYPE_CHECKING, Any, cast

import httpcore2

from weaviate.connect.network import parse_address
from weaviate.connect.pool import SMALL_REQUEST
from weaviate.connect.transport import WAKE_SECONDS

if TYPE_CHECKING:
    from collections.abc import AsyncGenerator, Callable
    from ssl import SSLContext

    from weaviate.connect.pool import Exchange

_READ_SIZE = 64 * 1024
"""The size of a stream's read buffer, in bytes."""

_NEXT_ADDRESS_SECONDS = 0.25
"""The wait for one address of a host before the next one is tried too, as in RFC 8305."""

_MAX_UNREAD = 100
"""The number of received chunks that may be unread before the stream pauses reading."""


class AsyncBackend(httpcore2.AsyncNetworkBackend):
    """A network backend for httpcore2 that opens the asyncio stream of one connection."""

    def __init__(self, exchange: Exchange) -> None:
        self.exchange = exchange
        self.stream: _AsyncStream | None = None

    async def connect_tcp(self, host: str, port: int, *_: Any, **__: Any) -> _AsyncStream:
        """Open a TCP connection, and return its stream. Raises `httpcore2.ConnectTimeout` on a timeout."""
        stream = _AsyncStream(self.exchange)
        loop = asyncio.get_running_loop()
        addresses = None
        if not parse_address(host):
            # As in a blocking socket, the connect timeout starts after the name lookup. A resolver needs five seconds
            # if its first name server is down.
            async with _connecting(self.exchange.deadline.remaining()):
                addresses = await loop.getaddrinfo(host, port, type=socket.SOCK_STREAM)
        started = time.monotonic()
        async with _connecting(self.exchange.connect_timeout()):
            if addresses is None:
                await loop.create_connection(lambda: stream, host, port)
            else:
                await loop.create_connection(lambda: stream, sock=await _connect_to_any(deque(addresses)))
        self.exchange.round_trip = time.monotonic() - started
        self.stream = stream
        return stream

    def close(self) -> None:
        """Close the stream."""
        if self.stream is not None:
            self.stream.close()


class _AsyncStream(httpcore2.AsyncNetworkStream, asyncio.BufferedProtocol):
    """A network stream for httpcore2 that uses an asyncio transport directly.

    httpcore2's own streams use anyio, and need twice the CPU time. This stream also reuses one read buffer. Otherwise
    asyncio allocates 256 KiB for each read, which the operating system has to map and clear.
    """

    _transport: asyncio.Transport
    _poll: Callable[[], object]
    _waiter: asyncio.Future[None] | None = None
    _timer: asyncio.TimerHandle | None = None
    _waits_until = _timer_at = inf
    _error: Exception | None = None
    _is_lost = False

    def __init__(self, exchange: Exchange) -> None:
        self._exchange = exchange
        self._loop = asyncio.get_running_loop()
        self._buffer = memoryview(bytearray(_READ_SIZE))
        self._received: list[bytes] = []
        self._below_tls: list[asyncio.Transport] = []

    async def write(self, buffer: bytes, *_: Any, **__: Any) -> None:
        if buffer:  # Python 3.12 and 3.13 would try to send an empty buffer forever
            self._exchange.unsent.append(buffer)

    async def read(self, *_: Any, **__: Any) -> bytes:
        exchange = self._exchange
        if exchange.unsent:
            unsent, exchange.unsent = exchange.unsent, []
            if (size := sum(map(len, unsent))) <= SMALL_REQUEST:
                self._transport.write(b"".join(unsent))
            else:
                self._transport.writelines(unsent)
                exchange.begin_upload()
                exchange.saw_written(size)
        if exchange.backlog:
            await self._wait_for_upload()
        if not self._has_news:
            await self._wait(exchange.read_timeout())
            if not (self._received or self._is_lost):
                raise TimeoutError
        received, self._received = self._received, []
        if len(received) > _MAX_UNREAD:
            self._transport.resume_reading()
        if self._error and not received:
            raise httpcore2.ReadError(str(self._error))
        data = b"".join(received)
        exchange.saw_read(data)
        return data

    async def _wait_for_upload(self) -> None:
        """Wait until a large request has arrived or is answered. Progress restarts the read timeout."""
        exchange, now = self._exchange, self._loop.time
        end = now() + (exchange.read_timeout() or inf)
        while not self._has_news:
            buffered = sum(layer.get_write_buffer_size() for layer in (*self._below_tls, self._transport))
            if exchange.upload_has_advanced(buffered):
                end = now() + (exchange.read_timeout() or inf)
            if not exchange.backlog:
                return
            if now() >= end:
                raise TimeoutError
            await self._wait(min(WAKE_SECONDS, end - now()))

    @property
    def _has_news(self) -> bool:
        """True if data has arrived or the connection is lost, so that `read` does not have to wait."""
        return bool(self._received) or self._is_lost

    def _wait(self, seconds: float | None) -> asyncio.Future[None]:
        """Return a future that completes when data arrives, the connection is lost, or `seconds` have passed.

        All waits share one timer, because setting and canceling a timer takes as long as parsing the response headers.
        """
        self._waiter = self._loop.create_future()
        self._waits_until = inf if seconds is None else self._loop.time() + seconds
        if self._waits_until < self._timer_at:
            self._set_timer(self._waits_until)
        return self._waiter

    def _set_timer(self, at: float) -> None:
        if self._timer is not None:
            self._timer.cancel()
        self._timer_at, self._timer = at, None if at == inf else self._loop.call_at(at, self._on_timer)

    def _on_timer(self) -> None:
        if self._waits_until > self._timer_at:  # it was set for an earlier wait
            self._set_timer(self._waits_until)
        else:
            self._set_timer(inf)
            self._wake()

    def _wake(self) -> None:
        if self._waiter is not None and not self._waiter.done():
            self._waiter.set_result(None)

    def close(self) -> None:
        if not self._is_lost:
            self._is_lost = True
            self._exchange.drop_unsent()
            self._transport.abort()

    async def aclose(self) -> None:
        self.close()

    async def start_tls(self, ssl_context: SSLContext, server_hostname: str | None = None, *_: Any, **__: Any) -> Any:
        start = asyncio.get_running_loop().start_tls
        name = server_hostname and server_hostname.removesuffix(".")  # certificates have no final dot
        async with _connecting(self._exchange.connect_timeout()):
            transport = await start(self._transport, self, ssl_context, server_hostname=name)
        self._below_tls.append(self._transport)
        self._transport = cast("asyncio.Transport", transport)
        return self

    def get_extra_info(self, info: str) -> Any:
        if info != "is_readable":
            return self._transport.get_extra_info(info)
        # The event loop may not have run since the server closed the connection.
        lowest = self._below_tls[0] if self._below_tls else self._transport
        return self._has_news or lowest.is_closing() or bool(self._poll())

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        self._transport = cast("asyncio.Transport", transport)
        self._exchange.socket = transport.get_extra_info("socket")
        self._poll = _poller(transport.get_extra_info("socket").fileno())

    def get_buffer(self, sizehint: int) -> memoryview:  # noqa: ARG002 - reads are small
        return self._buffer

    def buffer_updated(self, nbytes: int) -> None:
        self._received.append(bytes(self._buffer[:nbytes]))
        self._wake()
        if len(self._received) > _MAX_UNREAD:
            self._transport.pause_reading()

    def connection_lost(self, exc: Exception | None) -> None:
        self._error, self._is_lost = exc, True
        self._exchange.drop_unsent()
        self._exchange.socket = None
        self._set_timer(inf)
        self._wake()


async def _connect_to_any(addresses: deque[Any]) -> socket.socket:
    """Return a socket to the address of a host that answers first. uvloop lacks asyncio's `happy_eyeballs_delay`."""
    attempts: set[asyncio.Task[socket.socket]] = set()
    errors: list[str] = []
    try:
        while addresses or attempts:
            if addresses:
                family, *_, address = addresses.popleft()
                attempts.add(asyncio.create_task(_connect_to(family, address)))
            timeout = _NEXT_ADDRESS_SECONDS if addresses else None
            done, _pending = await asyncio.wait(attempts, timeout=timeout, return_when=asyncio.FIRST_COMPLETED)
            for attempt in done:
                attempts.remove(attempt)
                try:
                    return attempt.result()
                except OSError as error:
                    errors.append(str(error))
    finally:
        for attempt in attempts:
            if not attempt.cancel() and not attempt.cancelled() and attempt.exception() is None:
                attempt.result().close()
    raise OSError(", ".join(dict.fromkeys(errors)))


async def _connect_to(family: int, address: tuple[Any, ...]) -> socket.socket:
    connected = socket.socket(family, proto=socket.IPPROTO_TCP)  # asyncio sets TCP_NODELAY only if TCP is named
    try:
        connected.settimeout(0)
        await asyncio.get_running_loop().sock_connect(connected, address)
    except BaseException:
        connected.close()
        raise
    return connected


def _poller(descriptor: int) -> Callable[[], object]:
    """Return a function whose result is true if a socket has input. It does not block."""
    if sys.platform == "win32":
        return lambda: select.select([descriptor], [], [], 0)[0]
    poll = select.poll()
    poll.register(descriptor, select.POLLIN)
    return partial(poll.poll, 0)


@asynccontextmanager
async def _connecting(seconds: float | None) -> AsyncGenerator[None]:
    try:
        async with asyncio.timeout(seconds):
            yield
    except TimeoutError as error:
        raise httpcore2.ConnectTimeout(str(error)) from error
    except OSError as error:
        raise httpcore2.ConnectError(str(error)) from error
