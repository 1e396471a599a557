"""Makes ports on loopback seem far away, like a server behind the load balancer of a cloud.

    python -m benchmarks.relay MILLISECONDS PORT...

Prints a port of its own for each, and runs until its standard input ends. Bytes take half of the round trip each way,
and a new connection takes two round trips, as TCP and TLS 1.3 do. Bandwidth has no limit. The connection of a client
stays open when the server closes an idle one.
"""

from __future__ import annotations

import asyncio
import sys
from collections import deque
from functools import partial
from typing import TYPE_CHECKING, cast

if TYPE_CHECKING:
    from collections.abc import Callable


class Delay:
    """Hands on pieces of data later, in their order."""

    def __init__(self, seconds: float, deliver: Callable[[bytes], None], *, setup: float = 0) -> None:
        self._loop = asyncio.get_running_loop()
        self._seconds, self._deliver, self._ready = seconds, deliver, self._loop.time() + setup
        self._pieces: deque[bytes] = deque()

    def put(self, data: bytes) -> None:
        """Take a piece. It sets out when the time for the setup is over."""
        self._pieces.append(data)
        arrival = max(self._loop.time(), self._ready) + self._seconds
        self._loop.call_at(arrival, lambda: self._deliver(self._pieces.popleft()))


class ServerSide(asyncio.Protocol):
    """The relay's connection to the server, which is opened whenever there is something to send."""

    def __init__(self, port: int, to_client: Delay) -> None:
        self._port, self._to_client = port, to_client
        self._transport: asyncio.Transport | None = None
        self._waiting: list[bytes] = []

    def send(self, data: bytes) -> None:
        """Send data, or close the connection for b""."""
        if self._transport is None or self._transport.is_closing():
            if not self._waiting:
                connect = asyncio.get_running_loop().create_connection(lambda: self, "127.0.0.1", self._port)
                self._connecting = asyncio.create_task(connect)
            self._waiting.append(data)
        elif data:
            self._transport.write(data)
        else:
            self._transport.close()

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        """Send what has waited."""
        self._transport = cast("asyncio.Transport", transport)
        waiting, self._waiting = self._waiting, []
        for data in waiting:
            self.send(data)

    def data_received(self, data: bytes) -> None:
        """Pass data on to the client."""
        self._to_client.put(data)


class ClientSide(asyncio.Protocol):
    """A client's connection to the relay."""

    def __init__(self, port: int, round_trip: float) -> None:
        server = ServerSide(port, Delay(round_trip / 2, self._send))
        self._to_server = Delay(round_trip / 2, server.send, setup=2 * round_trip)

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        """Keep the transport."""
        self._transport = cast("asyncio.Transport", transport)

    def data_received(self, data: bytes) -> None:
        """Pass data on to the server."""
        self._to_server.put(data)

    def connection_lost(self, exc: Exception | None) -> None:  # noqa: ARG002 - any end is passed on
        """Close the connection to the server."""
        self._to_server.put(b"")

    def _send(self, data: bytes) -> None:
        if not self._transport.is_closing():
            self._transport.write(data)


async def main(milliseconds: int, *ports: int) -> None:
    """Relay until the standard input ends."""
    listen = partial(asyncio.get_running_loop().create_server, host="127.0.0.1", port=0, backlog=512)
    servers = [await listen(partial(ClientSide, port, milliseconds / 1000)) for port in ports]
    print(*(server.sockets[0].getsockname()[1] for server in servers), flush=True)
    await asyncio.to_thread(sys.stdin.read)


if __name__ == "__main__":
    asyncio.run(main(*map(int, sys.argv[1:])))
