"""A slow link to a port on loopback: delay, bandwidth, slow start and TLS, as on the way to a server in a cloud.

    with Relay(server.url, round_trip=0.3, up=2e6, tls=True) as relay:
        weaviate.Client(relay.url, verify=AUTHORITY).get_meta()
        print(relay.connections, relay.bytes_up, relay.bytes_down)

The kernel still accepts a connection and acknowledges bytes at once. So the round trip of TCP's handshake delays the
first bytes, not `connect()`, and `_Window` stands in for TCP's congestion window. There is no loss.
"""

import asyncio
import socket
import threading
import time
from asyncio import StreamReader, StreamWriter
from collections import deque
from collections.abc import Awaitable, Callable
from concurrent.futures import Future
from contextlib import closing, suppress
from functools import partial
from typing import Self
from urllib.parse import urlsplit

from tests.support.loopback import CERTIFICATES, server_context

type Handler = Callable[[StreamReader, StreamWriter], Awaitable[None]]

AUTHORITY = str(CERTIFICATES / "authority.pem")
"""What a client must trust to use a relay with TLS."""

_HOST = "127.0.0.1"
_PACKET = 1400
_BUFFER = 16 * 1024
_LARGEST_PIECE = 256 * 1024
_PIECE_SECONDS = 0.02
_PIECES_IN_FLIGHT = 256
_FIRST_WINDOW = 10 * _PACKET
_LARGEST_WINDOW = 3 * 2**20
"""What the largest default send buffer of Linux can keep in flight."""
_LEAST_VARIANCE = 0.2
"""The seconds that Linux adds to a steady round trip for its retransmission timeout."""


class Relay:
    """Relays connections to `target`, a port or a URL on loopback, from a thread of its own.

    Args:
        round_trip: Seconds. Bytes take half of it each way.
        up, down: Bits a second to the server and back, shared by all connections. A faster sender has to wait.
        tls: Clients speak TLS. It ends beyond the link, so its handshake is delayed and counted.
        protocol: What TLS offers by ALPN. gRPC needs "h2".
        keeps_idle: Like a load balancer, keep a client's connection open if the server closes it after a response.
    """

    def __init__(
        self,
        target: int | str,
        *,
        round_trip: float = 0,
        up: float | None = None,
        down: float | None = None,
        tls: bool = False,
        protocol: str = "http/1.1",
        keeps_idle: bool = False,
    ) -> None:
        self.port = 0
        self.connections = 0
        self._target = target if isinstance(target, int) else urlsplit(target).port
        self._round_trip = round_trip
        self._up, self._down = _Direction(round_trip / 2, up), _Direction(round_trip / 2, down)
        self._keeps_idle = keeps_idle
        self._tls = server_context() if tls else None
        if self._tls:
            self._tls.set_alpn_protocols([protocol])
        self._stopped: Future[None] = Future()
        self._handlers: set[asyncio.Task[None]] = set()

    @property
    def url(self) -> str:
        return f"{'https' if self._tls else 'http'}://{_HOST}:{self.port}"

    @property
    def bytes_up(self) -> int:
        return self._up.carried

    @property
    def bytes_down(self) -> int:
        return self._down.carried

    def __enter__(self) -> Self:
        near = _listener(is_thin=self._up.rate is not None)
        self.port = near.getsockname()[1]
        self._thread = threading.Thread(target=lambda: asyncio.run(self._run(near)), name="relay", daemon=True)
        self._thread.start()
        return self

    def __exit__(self, *_: object) -> None:
        self._stopped.set_result(None)
        self._thread.join()

    async def _run(self, near: socket.socket) -> None:
        far = _listener(is_thin=False)
        cross = partial(self._start, partial(self._cross, far.getsockname()[1]))
        forward = partial(self._start, self._forward)
        with (
            closing(await asyncio.start_server(forward, sock=far, backlog=512, ssl=self._tls)),
            closing(await asyncio.start_server(cross, sock=near, backlog=512, limit=_BUFFER)),
        ):
            await asyncio.wrap_future(self._stopped)
            await _stop_accepting(near, far)

    def _start(self, handler: Handler, reader: StreamReader, writer: StreamWriter) -> None:
        async def handle() -> None:
            with suppress(OSError):
                with closing(writer):
                    await handler(reader, writer)
                await writer.wait_closed()

        task = asyncio.create_task(handle())
        self._handlers.add(task)
        task.add_done_callback(self._handlers.discard)
        task.add_done_callback(lambda _: writer.transport.abort() if task.cancelled() else None)

    async def _cross(self, far_port: int, from_client: StreamReader, to_client: StreamWriter) -> None:
        """Carry a connection over the link."""
        self.connections += 1
        await asyncio.sleep(self._round_trip)  # TCP's handshake
        from_far, to_far = await asyncio.open_connection(_HOST, far_port)
        upload = asyncio.create_task(self._up.carry(from_client, to_far))
        try:
            await self._down.carry(from_far, to_client)
        finally:
            upload.cancel()
            to_far.transport.abort()

    async def _forward(self, from_link: StreamReader, to_link: StreamWriter) -> None:
        """Connect the far end of the link to the server."""
        with closing(_ServerSide(self._target, to_link, keeps_idle=self._keeps_idle)) as server:
            while data := await _read(from_link):
                await server.send(data)


class _Direction:
    """One direction of the link."""

    def __init__(self, delay: float, rate: float | None) -> None:
        self.rate = rate
        self.carried = 0
        self._delay = delay
        self._piece = _LARGEST_PIECE if rate is None else max(int(rate / 8 * _PIECE_SECONDS), 1)
        self._free_at = 0.0

    async def carry(self, reader: StreamReader, writer: StreamWriter) -> None:
        """Pass on bytes, and then their end. Stops early if the receiver is gone."""
        in_flight: asyncio.Queue[tuple[float, bytes]] = asyncio.Queue(_PIECES_IN_FLIGHT)
        taking = asyncio.create_task(self._take(reader, in_flight))
        try:
            with suppress(OSError):
                while data := await _arrived(*await in_flight.get()):
                    writer.write(data)
                    await writer.drain()
                writer.write_eof()
        finally:
            taking.cancel()

    async def _take(self, reader: StreamReader, in_flight: asyncio.Queue[tuple[float, bytes]]) -> None:
        window = _Window(2 * self._delay)
        while unsent := await _read(reader, self._piece):
            while unsent:
                room = await window.room()
                data, unsent = unsent[:room], unsent[room:]
                self.carried += len(data)
                start = max(self._free_at, time.monotonic())
                self._free_at = start + (len(data) * 8 / self.rate if self.rate else 0)
                window.add(len(data), self._free_at)
                await in_flight.put((self._free_at + self._delay, data))
                await asyncio.sleep(start - time.monotonic())
        await in_flight.put((time.monotonic() + self._delay, b""))


class _Window:
    """The congestion window of one connection in one direction: the bytes that may be unacknowledged.

    As in Linux, it starts at ten packets, and doubles with each round trip in which the sender fills it. It halves for
    each retransmission timeout in which nothing is sent (RFC 2861).
    """

    def __init__(self, round_trip: float) -> None:
        self._round_trip = round_trip
        self._size = _FIRST_WINDOW
        self._acknowledgments: deque[tuple[float, int]] = deque()
        self._unacknowledged = 0
        self._most_used = 0
        self._sent_at = time.monotonic()

    async def room(self) -> int:
        """Wait until the sender may send, and return how many bytes."""
        if not self._round_trip:
            return _LARGEST_WINDOW
        self._take_acknowledgments()
        if not self._unacknowledged:
            timeouts = int((time.monotonic() - self._sent_at) / (self._round_trip + _LEAST_VARIANCE))
            self._size = max(_FIRST_WINDOW, self._size >> timeouts)
            self._most_used = 0
        while self._unacknowledged >= self._size:
            arrival, _ = self._acknowledgments[0]
            await asyncio.sleep(arrival - time.monotonic())
            self._take_acknowledgments()
        return self._size - self._unacknowledged

    def add(self, size: int, sent_at: float) -> None:
        """Record bytes whose last one enters the link at `sent_at`."""
        self._take_acknowledgments()
        self._acknowledgments.append((sent_at + self._round_trip, size))
        self._unacknowledged += size
        self._most_used = max(self._most_used, self._unacknowledged)
        self._sent_at = sent_at

    def _take_acknowledgments(self) -> None:
        while self._acknowledgments and self._acknowledgments[0][0] <= time.monotonic():
            _, size = self._acknowledgments.popleft()
            self._unacknowledged -= size
            grown = min(self._size + size, 2 * self._most_used, _LARGEST_WINDOW)
            self._size = max(self._size, grown)


class _ServerSide:
    """A connection to the server, which is opened whenever there is something to send."""

    def __init__(self, port: int | None, to_link: StreamWriter, *, keeps_idle: bool) -> None:
        self._port, self._to_link, self._keeps_idle = port, to_link, keeps_idle
        self._writer: StreamWriter | None = None
        self._has_responded = False

    async def send(self, data: bytes) -> None:
        if self._writer is None:
            reader, self._writer = await asyncio.open_connection(_HOST, self._port)
            self._responses = asyncio.create_task(self._pass_back(reader))
        self._has_responded = False
        try:
            self._writer.write(data)
            await self._writer.drain()
        except OSError:
            await self._responses  # the server may have responded before it closed
            raise

    def close(self) -> None:
        if self._writer is not None:
            self._writer.close()

    async def _pass_back(self, reader: StreamReader) -> None:
        with suppress(OSError):
            while data := await _read(reader):
                self._has_responded = True
                self._to_link.write(data)
                await self._to_link.drain()
        self.close()
        if self._keeps_idle and self._has_responded:
            self._writer = None
        elif not self._to_link.is_closing():
            self._to_link.close()


def _listener(*, is_thin: bool) -> socket.socket:
    listener = socket.socket(proto=socket.IPPROTO_TCP)  # asyncio sets TCP_NODELAY only if the protocol is named
    if is_thin:
        # With the large packets of loopback, the kernel would buffer megabytes for each sender.
        listener.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, _BUFFER)
        with suppress(OSError, AttributeError):
            listener.setsockopt(socket.IPPROTO_TCP, socket.TCP_MAXSEG, _PACKET)
    listener.bind((_HOST, 0))
    listener.listen(512)
    return listener


async def _stop_accepting(*listeners: socket.socket) -> None:
    """Let the connections that were just accepted reach their handlers. asyncio leaks them if its server closes first."""
    for listener in listeners:
        with suppress(NotImplementedError):  # on Windows
            asyncio.get_running_loop().remove_reader(listener)
    for _ in range(10):
        await asyncio.sleep(0)


async def _read(reader: StreamReader, most: int = _LARGEST_PIECE) -> bytes:
    """Return the next bytes, or b"" at any end of the connection."""
    try:
        return await reader.read(most)
    except OSError:
        return b""


async def _arrived(arrival: float, data: bytes) -> bytes:
    await asyncio.sleep(arrival - time.monotonic())
    return data
