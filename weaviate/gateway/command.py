"""The command `python -m weaviate.gateway`."""

import argparse
import asyncio
import sys
import threading
from collections.abc import Generator, Iterable, Sequence
from concurrent.futures import CancelledError
from contextlib import ExitStack, closing, contextmanager

from weaviate._core.imports import optional_package
from weaviate._core.terminal import CommandParser, escape_unknown_characters
from weaviate.connect.async_http import AsyncHttpTransport
from weaviate.connect.encoding import ServerUrl
from weaviate.connect.flow import drive_async
from weaviate.connect.network import Network
from weaviate.connect.transport import Request, Response
from weaviate.gateway.limits import Limits
from weaviate.gateway.proxy import Gateway, upstream_url
from weaviate.local.allowed_hosts import AllowedHosts
from weaviate.local.grpc_server import AtEnd, GrpcServer
from weaviate.local.http_server import wait_for_signal

DESCRIPTION = """\
Answer GraphQL queries for a Weaviate server whose GraphQL API is off.

Connect programs and tools to the gateway instead of the server. It translates
their GraphQL queries to search messages, which servers have since version 1.38.3.
All other requests go to the server unchanged, and queries too while GraphQL is on.
"""
EPILOG = """\
Requests need the same credentials and headers as without the gateway. It passes
them on, and does not store or log them.

The gateway runs on uvicorn, which comes with the extra "gateway".

example: python -m weaviate.gateway --upstream https://my-cluster.weaviate.network
"""

_SHUTDOWN_TIMEOUT = 600
_LIMITS = {
    "max_body_bytes": "size of a request body",
    "max_query_bytes": "size of a body with GraphQL queries",
    "max_query_tokens": "names, values and brackets in the queries of a request",
    "max_connections": "connections of each worker to the server",
}


def serve(
    upstream: str,
    host: str,
    port: int,
    grpc_port: int | None = None,
    *,
    limits: Limits | None = None,
    workers: int = 1,
    access_log: bool = True,
    shutdown_timeout: int = _SHUTDOWN_TIMEOUT,
    allowed_hosts: Iterable[str] = (),
) -> None:
    """Run the gateway until SIGTERM or SIGINT, then finish the requests in flight."""
    url, limits = upstream_url(upstream), limits or Limits()
    optional_package("uvicorn", "the gateway", "gateway")
    from weaviate.gateway.workers import WorkerSettings, serving

    hosts = AllowedHosts(allowed_hosts)
    http = serving(host, port, WorkerSettings(str(url), limits, workers, access_log, shutdown_timeout, hosts))
    with ExitStack() as running:
        grpc = ""
        if grpc_port is not None:
            calls = serving_grpc(host, grpc_port, url, limits, shutdown_timeout)
            grpc = f" and at gRPC port {running.enter_context(calls)}"
        wait_for_signal(f"The GraphQL gateway for {url} is ready at {running.enter_context(http)}{grpc}")


def _positive(text: str) -> int:
    if not text.isdecimal() or int(text) < 1:
        raise argparse.ArgumentTypeError(f"must be a whole number of at least 1, {text!r} was given")
    return int(text)


def _parser() -> argparse.ArgumentParser:
    escape_unknown_characters()
    parser = CommandParser(
        prog="python -m weaviate.gateway",
        description=DESCRIPTION,
        epilog=EPILOG,
        formatter_class=argparse.RawDescriptionHelpFormatter,
    )
    add = parser.add_argument
    add("--upstream", required=True, metavar="URL", help="the Weaviate server")
    add("--port", type=int, default=8080, help="default: 8080; 0 picks a free port")
    add("--grpc-port", type=int, help="also take the gRPC calls of weaviate-client 4, usually at 50051")
    add("--host", default="127.0.0.1", help="address to listen at, default: 127.0.0.1")
    sites = "a site whose pages may use the gateway, or a name of the gateway for browsers; can be repeated"
    add("--allow-host", dest="allowed_hosts", metavar="NAME", action="append", default=[], help=sites)
    add("--workers", type=_positive, default=1, metavar="N", help="processes, default: 1")
    add("--no-access-log", dest="access_log", action="store_false", help="do not log requests to standard error")
    finishing = "time for running requests after SIGTERM, default: %(default)s"
    add("--shutdown-timeout", type=_positive, default=_SHUTDOWN_TIMEOUT, metavar="SECONDS", help=finishing)
    for name, text in _LIMITS.items():
        option, default = f"--{name.replace('_', '-')}", getattr(Limits(), name)
        add(option, type=_positive, default=default, metavar="N", help=f"{text}, default: {default}")
    return parser


def main(arguments: Sequence[str] | None = None) -> int:
    """Run the command and return its exit code."""
    given = vars(_parser().parse_args(arguments))
    limits = Limits(**{name: given.pop(name) for name in _LIMITS})
    try:
        serve(**given, limits=limits)
    except (ImportError, ValueError) as error:
        sys.stderr.write(f"python -m weaviate.gateway: {error}\n")
        return 1
    return 0


# The gRPC port of the gateway. Its requests run on an event loop, because blocking ones can't be canceled.


_CLIENT_CLOSED_REQUEST = 499


@contextmanager
def serving_grpc(host: str, port: int, upstream: ServerUrl, limits: Limits, shutdown_timeout: int) -> Generator[int]:
    """Serve gRPC during a `with` block, and yield the port. Leaving the block waits for the calls in flight."""
    transport = AsyncHttpTransport(upstream, Network(trust_env=True), max_connections=limits.max_connections)
    gateway = Gateway(str(upstream), transport, limits)

    def respond(request: Request, at_end: AtEnd | None = None) -> Response:
        answer = asyncio.run_coroutine_threadsafe(drive_async(gateway.answer(request)), loop)
        if at_end is not None and not at_end(answer.cancel):
            answer.cancel()
        try:
            return answer.result()
        except CancelledError:
            return Response(_CLIENT_CLOSED_REQUEST, {})

    server = GrpcServer(host, port, respond, limits.max_body_bytes, shutdown_timeout)
    server.respond_or_cancel = respond
    server.admit = lambda head: asyncio.run_coroutine_threadsafe(drive_async(gateway.admit(head)), loop).result()
    with closing(asyncio.new_event_loop()) as loop:
        thread = threading.Thread(target=loop.run_forever, name="weaviate-grpc-requests", daemon=True)
        thread.start()
        try:
            with server:
                yield server.port
        finally:
            asyncio.run_coroutine_threadsafe(transport.close(), loop).result()
            loop.call_soon_threadsafe(loop.stop)
            thread.join()
