"""The gRPC port of the gateway. Its requests run on an event loop, because blocking ones can't be canceled."""

from __future__ import annotations

import asyncio
import threading
from concurrent.futures import CancelledError
from contextlib import closing, contextmanager
from typing import TYPE_CHECKING

from weaviate.connect.async_http import AsyncHttpTransport
from weaviate.connect.flow import drive_async
from weaviate.connect.network import Network
from weaviate.connect.transport import Request, Response
from weaviate.gateway.proxy import Gateway
from weaviate.local.grpc_server import AtEnd, GrpcServer

if TYPE_CHECKING:
    from collections.abc import Generator

    from weaviate.connect.encoding import ServerUrl
    from weaviate.gateway.limits import Limits

_CLIENT_CLOSED_REQUEST = 499


@contextmanager
def serving_grpc(host: str, port: int, upstream: ServerUrl, limits: Limits, shutdown_timeout: int) -> Generator[int]:
    """Answer calls at the port that is returned. The end of the `with` block waits for those that are running."""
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
