"""Chooses the ports of an embedded server, and keeps them free until the server listens.

A server binds its ports seconds after they were chosen. If the server of a parallel worker got the same HTTP port in
that time, both clients would use one database.
"""

import socket
from contextlib import ExitStack, suppress

LOOPBACK = "127.0.0.1"


def is_free(port: int) -> bool:
    """Return True if a server can listen on the port. Return False for port 0."""
    try:
        socket.create_server(("", port)).close()
    except OSError:
        return False
    return port != 0


def free_ports(count: int) -> list[int]:
    """Reserve and return `count` consecutive free ports. The server needs its data port to follow its gossip port."""
    # A node that was not told the data port of a member adds one to its gossip port:
    # https://github.com/weaviate/weaviate/blob/v1.39.0/usecases/cluster/state.go#L311
    while True:
        with ExitStack() as held:
            listeners = [held.enter_context(socket.create_server((LOOPBACK, 0)))]
            first = listeners[0].getsockname()[1]
            ports = list(range(first, first + count))
            try:
                listeners += [held.enter_context(_listen_unless_reserved(port)) for port in ports[1:]]
            except OSError, OverflowError:
                continue
            for listener in listeners:
                _reserve(listener)
            return ports


def renew_reservation(port: int) -> None:
    """Reserve a port of `free_ports` for another minute. Does nothing if the port is in use."""
    with suppress(OSError), socket.create_server((LOOPBACK, port)) as listener:
        _reserve(listener)


def _listen_unless_reserved(port: int) -> socket.socket:
    """Listen on a port. Raises `OSError` if it is in use or reserved."""
    with socket.socket() as probe:  # `create_server` sets SO_REUSEADDR, which ignores a reservation
        probe.bind((LOOPBACK, port))
    return socket.create_server((LOOPBACK, port))


def _reserve(listener: socket.socket) -> None:
    """Leave a connection in the TCP state TIME_WAIT on the port of a listener.

    For a minute, Linux then gives the port to no program that asks for any free one. Weaviate can still bind it,
    because it names the port and sets SO_REUSEADDR.
    """
    listener.settimeout(1)
    with suppress(OSError), socket.create_connection(listener.getsockname(), timeout=1):
        accepted, _ = listener.accept()
        accepted.close()  # the side that closes first enters TIME_WAIT
