"""The addresses of stand-ins for the providers of models, which a class names in a setting such as `baseURL`.

Newer servers refuse such an address unless `MODULES_ALLOWED_BASE_URLS` lists it with its port. They read that list at
their start, often before a test starts its stand-in. So these stand-ins take their ports from a fixed range.
"""

import random
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from functools import partial

from weaviate.connect.transport import Request, Response
from weaviate.local.http_server import HttpServer

_PORTS = range(28_400, 28_500)
"""These are below the ports that Linux and macOS give to a program that asks for any free one."""

ALLOWED_HOSTS = {"MODULES_ALLOWED_BASE_URLS": ",".join(f"http://127.0.0.1:{port}" for port in _PORTS)}
"""The setting that each server of the tests gets."""


def on_allowed_port[T](listen: Callable[[int], T]) -> T:
    """Return the web server that `listen` creates for a free port that `ALLOWED_HOSTS` has."""
    # The order is random, so that a server's late request for an earlier stand-in rarely reaches the next one.
    for port in random.SystemRandom().sample(_PORTS, len(_PORTS)):
        with suppress(OSError, ValueError):  # the port is in use
            return listen(port)
    raise OSError(f"the ports {_PORTS[0]} to {_PORTS[-1]} are all in use")


@contextmanager
def serving_provider(respond: Callable[[Request], Response]) -> Iterator[str]:
    """Serve what `respond` answers, and return a URL that a class may name as the address of a module."""
    front = on_allowed_port(partial(HttpServer, "127.0.0.1"))
    front.respond = respond
    with front.serving():  # its end closes all connections, or a server would reuse them for the port's next stand-in
        yield front.url
