"""`AsyncClient`: the entry point for using a Weaviate server from asyncio code."""

from __future__ import annotations

import asyncio
import threading
from functools import partial
from inspect import iscoroutinefunction
from typing import TYPE_CHECKING, Self, TypeAlias, TypeIs

from weaviate._core.arguments import type_name
from weaviate.aio.client_members import AsyncClientMembers
from weaviate.client import ServerArguments
from weaviate.config import Config
from weaviate.connect import startup
from weaviate.connect.authentication import ClientAuth
from weaviate.connect.connection import AsyncConnection
from weaviate.connect.identity_provider import TransportFactory
from weaviate.connect.retry import RetryPolicy
from weaviate.connect.tracebacks import HiddenSecrets
from weaviate.connect.transport import AsyncTransport, ThreadTransport, Timeouts

if TYPE_CHECKING:
    from typing import TypeVar

    from weaviate.connect.operations import AsyncRestApi
    from weaviate.connect.user_transport import AsyncHttpxTransport

    AsyncioTransport: TypeAlias = AsyncTransport | AsyncHttpxTransport
    AsyncRestT_co = TypeVar("AsyncRestT_co", covariant=True, default=AsyncRestApi)
else:
    from typing import TypeVar

    AsyncRestT_co = TypeVar("AsyncRestT_co", covariant=True)


class AsyncClient(AsyncClientMembers["AsyncioTransport", AsyncRestT_co]):
    """`weaviate.Client` for asyncio: the same arguments and methods, and every method that sends requests is awaited.

    Connect it by `async with`, or by `connect` and `close`. `transport` is an asynchronous transport of httpx2 or
    httpx, or a `weaviate.connect.AsyncTransport`. For example::

        async with weaviate.AsyncClient("http://localhost:8080") as client:
            article = await client.data_object.get_by_id(uuid, class_name="Article")
            answer = await client.query.get("Article", ["title"]).with_limit(3).do()

    `weaviate-codegen classes --strict` writes a module whose `AsyncTypedClient` and `AsyncTenantClient` are this class,
    with more checks of types. For a module `library` with the class `Article`::

        async with library.AsyncTypedClient(":memory:") as client:
            await client.schema.ensure(library)
            await client.data_object.create(Article(title="Tides", word_count=1200))
            articles = await client.query.get(Article).with_where(Article.word_count > 1000).do()
    """

    def _open(self, server: ServerArguments, auth: ClientAuth, timeouts: Timeouts, startup_period: int | None) -> None:
        transport = server.transport
        if transport is not None and not (_is_custom(transport) or hasattr(transport, "handle_async_request")):
            raise TypeError(
                f"transport must be asynchronous, such as httpx2.AsyncHTTPTransport(), {type_name(transport)} was given"
            )
        self._server = server
        self._auth = auth
        self._startup_period = startup_period
        self._connecting = threading.Lock()
        self._connection = AsyncConnection(
            url=server.address(), headers=auth.headers, timeouts=timeouts, retry=RetryPolicy(self._config.retry)
        )

    async def connect(self) -> None:
        """Connect to the server, and log in if it needs that. Does nothing if the client is connected.

        Raises `WeaviateStartUpError` if the server is not ready within `startup_period` seconds.
        """
        try:
            asyncio.get_running_loop()
        except RuntimeError:
            raise RuntimeError(
                "AsyncClient needs asyncio, and no asyncio event loop is running. With trio, use weaviate.Client in "
                "threads: await trio.to_thread.run_sync(...)"
            ) from None
        # A lock of asyncio would belong to one event loop.
        while not self._connecting.acquire(blocking=False):  # noqa: ASYNC110
            await asyncio.sleep(0.01)
        try:
            if not self._connection.is_open:
                await self._start()
        finally:
            self._connecting.release()

    async def _start(self) -> None:
        server, connection = self._server, self._connection.origin
        with HiddenSecrets():
            connection.open(await _open_transport(server, self._config))
        if server.database is not None:
            self._take_address(server)
        transports = partial(_provider_transports, server)
        steps = startup.start(connection, self._auth, transports, self._startup_period)
        try:
            await connection.drive(steps)
        except BaseException:
            await connection.close()
            raise

    async def __aenter__(self) -> Self:
        await self.connect()
        return self

    async def __aexit__(self, *_: object) -> None:
        await self.close()


async def _open_transport(server: ServerArguments, config: Config) -> AsyncTransport:
    if server.is_local:
        return ThreadTransport(await asyncio.to_thread(server.open_transport, config))
    if server.database is None:
        return _network_transport(server, config)
    from weaviate.embedded.database import AsyncEmbeddedTransport

    transport = AsyncEmbeddedTransport(server.database, partial(_network_transport, server, config))
    await asyncio.to_thread(server.database.start)
    return transport


def _network_transport(server: ServerArguments, config: Config) -> AsyncTransport:
    if server.transport is not None:
        if _is_custom(server.transport):
            return server.transport
        from weaviate.connect.user_transport import AsyncUserTransport

        return AsyncUserTransport(server.transport, server.address(), config.max_response_bytes)
    from weaviate.connect.async_http import AsyncHttpTransport

    return server.server_http(AsyncHttpTransport, config)


def _provider_transports(server: ServerArguments) -> TransportFactory:
    """Return a factory of transports to identity providers. It uses the user's httpx transport, if there is one."""
    if server.transport is not None and not _is_custom(server.transport):
        from weaviate.connect.user_transport import AsyncUserTransport

        return partial(AsyncUserTransport, server.transport)
    from weaviate.connect.async_http import AsyncHttpTransport

    return server.provider_http(AsyncHttpTransport)


def _is_custom(transport: object) -> TypeIs[AsyncTransport]:
    """Return True for a `weaviate.connect.AsyncTransport`, False for the transports of httpx2 and httpx."""
    return iscoroutinefunction(getattr(transport, "send", None))
