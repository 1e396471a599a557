"""The HTTP transport for asyncio. It is separate from `http.py` because importing asyncio takes time."""

from __future__ import annotations

import asyncio
import select
import sys
from contextlib import aclosing, asynccontextmanager, suppress
from math import inf
from typing import TYPE_CHECKING, Any, TypeAlias, cast
from weakref import WeakKeyDictionary

import httpcore2

from weaviate.connect.http import ERRORS, BaseH11Connection, HttpTranslation
from weaviate.connect.pool import Exchange, IdleConnections
from weaviate.connect.transport import shortest

if TYPE_CHECKING:
    from collections.abc import AsyncGenerator
    from ssl import SSLContext

    from weaviate.connect.pool import Head, RawResponse
    from weaviate.connect.speedups import AsyncHttptoolsConnection
    from weaviate.connect.transport import Deadline, Request, Response

_READ_SIZE = 64 * 1024
"""Bytes."""

_MAX_UNREAD = 100
"""Pieces of data that are received before reading is paused."""


class AsyncHttpTransport(HttpTranslation):
    """`HttpTransport` for asyncio. Each event loop has its own connections."""

    _new_pools = WeakKeyDictionary
    _pools: WeakKeyDictionary[asyncio.AbstractEventLoop, _AsyncPool]

    async def send(self, request: Request, deadline: Deadline) -> Response:
        """Send a request and return its response, whatever the status."""
        pool = self._pools.get(asyncio.get_running_loop()) or await self._open_pool()
        try:
            if pool.places.locked():
                await self._wait_for_place(pool, deadline)
            else:
                await pool.places.acquire()
            try:
                response = await self._exchange(request, deadline, pool.idle)
            finally:
                pool.places.release()
            return self._decode(request, response)
        except ERRORS as error:
            raise self._error(request, deadline, error) from error

    async def _wait_for_place(self, pool: _AsyncPool, deadline: Deadline) -> None:
        try:
            async with asyncio.timeout(shortest(deadline.read, deadline.remaining())):
                await pool.places.acquire()
        except TimeoutError:
            raise httpcore2.PoolTimeout(f"all {self._max_connections} connections are busy") from None

    async def close(self) -> None:
        """Close idle connections now, and the others after their exchange. Other event loops close their own."""
        for loop, pool in list(self._pools.items()):
            if loop is asyncio.get_running_loop():
                await pool.lifetime.aclose()
            else:
                with suppress(RuntimeError):  # it is closed
                    loop.call_soon_threadsafe(_close_soon, pool.lifetime)

    async def _open_pool(self) -> _AsyncPool:
        pool = _AsyncPool(self._max_connections, self._keep_alive)
        pool.lifetime = self._lifetime(pool)
        await anext(pool.lifetime)
        self._pools[asyncio.get_running_loop()] = pool
        return pool

    async def _lifetime(self, pool: _AsyncPool) -> AsyncGenerator[None]:
        """Close the idle connections of an event loop before it ends: `asyncio.run` closes all generators then."""
        try:
            yield
        finally:
            self._pools.pop(asyncio.get_running_loop(), None)  # the garbage collector may have removed it
            pool.idle.close()
            await asyncio.sleep(0)  # sockets are closed in the next turn of the loop

    async def _exchange(self, request: Request, deadline: Deadline, idle: IdleConnections[_Connection]) -> RawResponse:
        head, content = self._encode(request)
        connection = idle.take(request) or await self._open()
        while True:
            try:
                connection.exchange.begin(deadline)
                response = await connection.send(head, content)
            except BaseException as error:
                if not idle.discard(connection, request, error):
                    raise
            else:
                idle.put(connection)
                return response
            connection = await self._open()

    async def _open(self) -> _Connection:
        if self._is_secure and not self._network.has_ssl_context:
            await asyncio.to_thread(self._network.ssl_context)  # reads the files of certificates
        backend = AsyncBackend(Exchange(self._max_response_bytes))
        if self._uses_httptools():
            from weaviate.connect.speedups import AsyncHttptoolsConnection

            return AsyncHttptoolsConnection(self._url, self._ssl_context(), backend)
        return _AsyncH11Connection(self._url, self._new_connection(httpcore2.AsyncConnectionPool, backend), backend)


class _AsyncPool:
    lifetime: AsyncGenerator[None]

    def __init__(self, size: int, keep_alive: float) -> None:
        self.places = asyncio.Semaphore(size)
        self.idle: IdleConnections[_Connection] = IdleConnections(keep_alive)


class _AsyncH11Connection(BaseH11Connection):
    async def send(self, head: Head, content: bytes | None) -> RawResponse:
        parts: list[bytes] = []
        async with aclosing(await self._connection.handle_async_request(self._request(head, content))) as answer:
            if self.exchange.unsent:  # the server sent this without a request
                raise httpcore2.ConnectionNotAvailable
            async for part in answer.stream:
                parts.append(part)
                if not self.exchange.count(len(part)):
                    break
        return answer.status, answer.headers, b"".join(parts)


_Connection: TypeAlias = "_AsyncH11Connection | AsyncHttptoolsConnection"


def _close_soon(lifetime: AsyncGenerator[None]) -> None:
    async def close() -> None:
        with suppress(RuntimeError):  # the event loop is ending, and closes it already
            await lifetime.aclose()

    task = asyncio.create_task(close())
    task.add_done_callback(lambda _: task)  # refers to it until it is done


class AsyncBackend(httpcore2.AsyncNetworkBackend):
    """Opens the stream of one connection."""

    def __init__(self, exchange: Exchange) -> None:
        self.exchange = exchange
        self.stream: _AsyncStream | None = None

    async def connect_tcp(self, host: str, port: int, *_: Any, **__: Any) -> _AsyncStream:
        """Connect before the deadline."""
        stream = _AsyncStream(self.exchange)
        async with _connecting(self.exchange):
            await asyncio.get_running_loop().create_connection(lambda: stream, host, port)
        self.stream = stream
        return stream

    def close(self) -> None:
        """Close the stream."""
        if self.stream is not None:
            self.stream.close()


@asynccontextmanager
async def _connecting(exchange: Exchange) -> AsyncGenerator[None]:
    try:
        async with asyncio.timeout(exchange.connect_timeout()):
            yield
    except TimeoutError as error:
        raise httpcore2.ConnectTimeout(str(error)) from error
    except OSError as error:
        raise httpcore2.ConnectError(str(error)) from error


class _AsyncStream(httpcore2.AsyncNetworkStream, asyncio.BufferedProtocol):
    """The bytes of an asyncio transport. The streams of httpcore2, which use anyio, need twice the CPU time.

    Without a buffer of its own, asyncio allocates 256 KiB for each read, which the system has to map and to clear.
    """

    _transport: asyncio.Transport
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

    async def write(self, buffer: bytes, *_: Any, **__: Any) -> None:
        if buffer:  # Python 3.12 and 3.13 would try to send an empty one forever
            self._exchange.unsent.append(buffer)

    async def read(self, *_: Any, **__: Any) -> bytes:
        exchange = self._exchange
        if exchange.unsent:
            unsent, exchange.unsent = exchange.unsent, []
            self._transport.writelines(unsent)
        while not self._has_news:
            unsent_bytes = self._transport.get_write_buffer_size()
            await self._wait(exchange.read_timeout())
            if not self._has_news and self._transport.get_write_buffer_size() >= unsent_bytes:
                raise TimeoutError
        received, self._received = self._received, []
        if len(received) > _MAX_UNREAD:
            self._transport.resume_reading()
        if self._error and not received:
            raise httpcore2.ReadError(str(self._error))
        exchange.is_answered |= bool(received)
        return b"".join(received)

    @property
    def _has_news(self) -> bool:
        """True if `read` does not have to wait."""
        return bool(self._received) or self._is_lost

    def _wait(self, seconds: float | None) -> asyncio.Future[None]:
        """Wait for news. Waits share one timer, because setting and canceling one takes as long as parsing a head."""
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
            self._transport.abort()

    async def aclose(self) -> None:
        self.close()

    async def start_tls(self, ssl_context: SSLContext, server_hostname: str | None = None, *_: Any, **__: Any) -> Any:
        start = asyncio.get_running_loop().start_tls
        async with _connecting(self._exchange):
            transport = await start(self._transport, self, ssl_context, server_hostname=server_hostname)
        self._transport = cast("asyncio.Transport", transport)
        return self

    def get_extra_info(self, info: str) -> Any:
        if info != "is_readable":
            return self._transport.get_extra_info(info)
        # The event loop may not have run since the server closed the connection.
        return self._has_news or _has_input(self._transport.get_extra_info("socket").fileno())

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        self._transport = cast("asyncio.Transport", transport)
        self._exchange.socket = transport.get_extra_info("socket")

    def get_buffer(self, sizehint: int) -> memoryview:  # noqa: ARG002 - reads are small
        return self._buffer

    def buffer_updated(self, nbytes: int) -> None:
        self._received.append(bytes(self._buffer[:nbytes]))
        self._wake()
        if len(self._received) > _MAX_UNREAD:
            self._transport.pause_reading()

    def connection_lost(self, exc: Exception | None) -> None:
        self._error, self._is_lost = exc, True
        self._exchange.socket = None
        self._set_timer(inf)
        self._wake()


def _has_input(descriptor: int) -> bool:
    if descriptor < 0:
        return True
    if sys.platform == "win32":
        return bool(select.select([descriptor], [], [], 0)[0])
    poll = select.poll()
    poll.register(descriptor, select.POLLIN)
    return bool(poll.poll(0))
