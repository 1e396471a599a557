"""Local mode behind an HTTP port and a gRPC port, for weaviate-client 4 and for other processes."""

import ipaddress
import os
from collections.abc import Callable, Generator, Iterable, Mapping
from contextlib import ExitStack, closing, contextmanager
from dataclasses import dataclass, replace
from functools import partial
from importlib import import_module
from importlib.util import find_spec
from typing import Any

import orjson

from weaviate.connect.transport import Request, Response
from weaviate.local.allowed_hosts import AllowedHosts
from weaviate.local.http_server import HttpServer
from weaviate.local.modules import echo_generator, word_reranker
from weaviate.local.server import Server
from weaviate.local.server_settings import Settings
from weaviate.local.vectorizer import StandInVectorizer
from weaviate.version import KEEP_BOTH


@dataclass(frozen=True, slots=True)
class RunningServer:
    """The addresses of a local server. `weaviate.Client(server.url)` connects this client to it."""

    url: str
    host: str
    port: int
    grpc_port: int | None

    def v4_client(self, **options: Any) -> Any:
        """Return a connected client of weaviate-client 4. `options` are those of its `connect_to_local`."""
        return _official_package().connect_to_local(**self._v4_options() | options)

    def v4_async_client(self, **options: Any) -> Any:
        """Return a client of weaviate-client 4 for asyncio. `async with` connects it."""
        return _official_package().use_async_with_local(**self._v4_options() | options)

    def _v4_options(self) -> dict[str, Any]:
        if self.grpc_port is None:
            raise ValueError("weaviate-client 4 needs a gRPC port: call serve() without grpc_port=None")
        # The client's startup checks would ask an outside host for its newest version.
        return {"host": self.host, "port": self.port, "grpc_port": self.grpc_port, "skip_init_checks": True}


def _official_package() -> Any:
    """Import weaviate-client 4."""
    name = "weaviate"  # the official client
    if __name__.startswith(f"{name}.") or find_spec(name) is None or find_spec(f"{name}.collections") is None:
        raise ImportError(f"weaviate-client 4 can't be imported. {KEEP_BOTH}")
    return import_module(name)


@contextmanager
def serve(
    path: str | os.PathLike[str] | None = None,
    *,
    vectorizer: Callable[[list[str]], Any] | None = None,
    generator: Callable[[str], str] | None = None,
    reranker: Callable[[str, list[str]], Any] | None = None,
    production_schema: bool = False,
    host: str = "127.0.0.1",
    port: int = 0,
    grpc_port: int | None = 0,
    allowed_hosts: Iterable[str] = (),
    env: Mapping[str, str] | None = None,
) -> Generator[RunningServer]:
    """Run a local server in threads of this process, until the `with` block ends.

    * `path`: the file for the data. By default the data is in memory.
    * `vectorizer`: turns a list of texts into a list of vectors, as for `Client`. Without it, `HashingVectorizer` makes
      the vectors of the classes that name a text2vec module, unless `grpc_port` is None without `production_schema`.
    * `generator`, `reranker`: as for `Client`. The defaults are `echo_generator` and `word_reranker`.
    * `production_schema`: accept classes with replication, a dynamic index, or any module.
    * `port`: the HTTP port. 0 picks a free port.
    * `grpc_port`: the gRPC port, which needs grpcio. 0 picks a free port if grpcio is installed. None turns gRPC off.
    * `allowed_hosts`: names under which browsers may use a server on loopback, besides `localhost` and IP addresses.
    * `env`: settings by the names of the server's environment variables: see `python -m weaviate.local --help`.

    If a `ProductionWarning` is raised as an error, as with `-W error`, the client gets an error response with its text.

    >>> import weaviate
    >>> from weaviate.local import serve
    >>> with serve() as server, weaviate.Client(server.url) as client:
    ...     client.is_ready()
    True
    """
    hosts = AllowedHosts(allowed_hosts)
    with ExitStack() as running:
        http = running.enter_context(HttpServer(host, port))
        if ipaddress.ip_address(http.socket.getsockname()[0]).is_loopback:
            limit_body = http.admit
            http.admit = lambda head: hosts.refusal(head) or limit_body(head)
        settings = replace(Settings.from_environment(env or {}, http.url), production_schema=production_schema)
        if vectorizer is None and (grpc_port is not None or production_schema):
            vectorizer = StandInVectorizer()
        server = Server(
            path,
            settings,
            vectorizer=vectorizer,
            generator=echo_generator if generator is None else generator,
            reranker=word_reranker if reranker is None else reranker,
        )
        running.enter_context(closing(server))
        if grpc_port is None or (grpc_port == 0 and find_spec("grpc") is None):
            http.respond, grpc_port = partial(_respond_without_grpc, server), None
        else:
            http.respond = server.respond
            grpc_port = _start_grpc(running, host, grpc_port, server)
        running.enter_context(http.serving())
        yield RunningServer(http.url, host, http.server_address[1], grpc_port)


def _start_grpc(running: ExitStack, host: str, port: int, server: Server) -> int:
    """Answer gRPC calls until `running` is closed. Return the port."""
    from weaviate.local.grpc_server import GrpcServer

    return running.enter_context(GrpcServer(host, port, server.respond)).port


def _respond_without_grpc(server: Server, request: Request) -> Response:
    """Answer a request on a server without a gRPC port.

    weaviate-client 4 gets status 501 with an explanation for its first request, `/v1/meta`. Otherwise it would retry
    its gRPC calls for a long time.
    """
    client = dict(request.headers).get("x-weaviate-client", "")
    if request.target != "/v1/meta" or not client.startswith("weaviate-client-python/4"):
        return server.respond(request)
    message = "weaviate-client 4 needs gRPC: start the local server with --grpc-port 50051"
    return Response(501, {"content-type": "application/json"}, orjson.dumps({"code": 501, "message": message}))
