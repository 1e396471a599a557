"""The asyncio client."""

from __future__ import annotations

import asyncio
import threading
from functools import partial
from inspect import iscoroutinefunction
from typing import TYPE_CHECKING, Any, Self, cast

from weaviate.arguments import type_name
from weaviate.client import LIVE, BaseClient
from weaviate.connect import startup
from weaviate.connect.connection import AsyncConnection
from weaviate.connect.operations import AsyncRestTransport, decode_object, expect
from weaviate.connect.retry import RetryPolicy
from weaviate.connect.transport import READY, ThreadTransport
from weaviate.exceptions import WeaviateConnectionError
from weaviate.types import resource

if TYPE_CHECKING:
    from collections.abc import Callable
    from types import TracebackType
    from typing import TypeAlias

    from typing_extensions import TypeIs, TypeVar

    from weaviate.aio.backup import AsyncBackup
    from weaviate.aio.batch import AsyncBatch
    from weaviate.aio.classification import AsyncClassification
    from weaviate.aio.cluster import AsyncCluster
    from weaviate.aio.contextionary import AsyncContextionary
    from weaviate.aio.data import AsyncDataObject
    from weaviate.aio.query import AsyncQuery
    from weaviate.aio.schema import AsyncSchema
    from weaviate.client import ServerArguments
    from weaviate.config import Config
    from weaviate.connect.authentication import ClientAuth
    from weaviate.connect.oidc import TransportFactory
    from weaviate.connect.operations import AsyncRestApi
    from weaviate.connect.transport import AsyncTransport, Timeouts
    from weaviate.connect.user_transport import AsyncHttpxTransport
    from weaviate.gql.bridge import AsyncGraphQLBridge
    from weaviate.types import JsonObject

    AsyncioTransport: TypeAlias = AsyncTransport | AsyncHttpxTransport
    AsyncRestT_co = TypeVar("AsyncRestT_co", covariant=True, default=AsyncRestApi)
else:
    from typing import TypeVar

    AsyncRestT_co = TypeVar("AsyncRestT_co", covariant=True)


class AsyncClient(BaseClient[AsyncConnection, "AsyncioTransport", AsyncRestT_co]):
    """`weaviate.Client` for asyncio: the same arguments and methods, and every method that sends requests is awaited.

    Connect it by `async with`, or by `connect` and `close`. `transport` is an asynchronous transport of httpx2 or
    httpx, or a `weaviate.connect.AsyncTransport`.

        async with weaviate.AsyncClient("http://localhost:8080") as client:
            article = await client.data_object.get_by_id(uuid, class_name="Article")
            answer = await client.query.get("Article", ["title"]).with_limit(3).do()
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
            url=str(server.address()), headers=auth.headers, timeouts=timeouts, retry=RetryPolicy(self._config.retry)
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
        server, connection = self._server, self._connection
        connection.open(await _open_transport(server, self._config))
        transports = partial(_provider_transports, server)
        steps = startup.start(connection, server.address(), self._auth, transports, self._startup_period)
        try:
            await connection.drive(steps)
        except BaseException:
            await connection.close()
            raise

    async def close(self) -> None:
        """Close all connections. `async with` does it at the end."""
        await self._connection.close()

    async def __aenter__(self) -> Self:
        await self.connect()
        return self

    async def __aexit__(
        self, kind: type[BaseException] | None, error: BaseException | None, traceback: TracebackType | None
    ) -> None:
        await self.close()

    @resource
    def schema(self) -> AsyncSchema:
        """Create, read, change and delete classes."""
        from weaviate.aio.schema import AsyncSchema

        return AsyncSchema(self._connection, check_keys=self._config.validation != "off")

    @resource
    def data_object(self) -> AsyncDataObject:
        """Create, read, update and delete single objects."""
        from weaviate.aio.data import AsyncDataObject

        return AsyncDataObject(self._connection)

    @resource
    def batch(self) -> AsyncBatch:
        """Import, update and delete many objects and references."""
        from weaviate.aio.batch import AsyncBatch

        return AsyncBatch(self._connection)

    @resource
    def backup(self) -> AsyncBackup:
        """Create and restore backups."""
        from weaviate.aio.backup import AsyncBackup

        return AsyncBackup(self._connection)

    @resource
    def cluster(self) -> AsyncCluster:
        """Get the status of the nodes."""
        from weaviate.aio.cluster import AsyncCluster

        return AsyncCluster(self._connection)

    @resource
    def classification(self) -> AsyncClassification:
        """Let the server fill in properties, by kNN or zero-shot classification."""
        from weaviate.aio.classification import AsyncClassification

        return AsyncClassification(self._connection)

    @resource
    def contextionary(self) -> AsyncContextionary:
        """Read and extend the vocabulary of the module text2vec-contextionary."""
        from weaviate.aio.contextionary import AsyncContextionary

        return AsyncContextionary(self._connection)

    @resource
    def query(self) -> AsyncQuery:
        """Search, filter and aggregate objects."""
        from weaviate.aio.query import AsyncQuery

        return AsyncQuery(self._connection, settings=self._query_settings)

    @resource
    def graphql(self) -> AsyncGraphQLBridge:
        """Run GraphQL documents with the package gql: `async with client.graphql.session() as session: ...`."""
        from weaviate.gql.bridge import AsyncGraphQLBridge

        return AsyncGraphQLBridge(self._connection, self._query_settings)

    @resource
    def rest(self) -> AsyncRestT_co:
        """Call any operation of the REST API, typed: `await client.rest.schema.dump()`.

        `AsyncClient(url, rest=my_rest.AsyncRestApi)` uses an API generated for another server version.
        """
        from weaviate.connect.operations import AsyncRestApi

        facade = cast("Callable[[Any], AsyncRestT_co]", self._rest or AsyncRestApi)
        return facade(AsyncRestTransport(self._connection))

    async def is_ready(self) -> bool:
        """Return True if the server is ready. Return False if it is not, or can't be reached."""
        try:
            return (await self._connection.send(READY)).status_code == 200
        except WeaviateConnectionError:
            return False

    async def is_live(self) -> bool:
        """Return True if the server is running. Raises `WeaviateConnectionError` if it can't be reached."""
        return (await self._connection.send(LIVE)).status_code == 200

    async def get_meta(self) -> JsonObject:
        """Return the server's version and modules."""
        return decode_object(await self._connection.send(startup.META), "Meta endpoint")

    async def get_open_id_configuration(self) -> JsonObject | None:
        """Return the OpenID Connect configuration of the server, or None."""
        response = await self._connection.send(startup.OPENID)
        if response.status_code == 404:
            return None
        return decode_object(expect(response, "Meta endpoint", 200), "Meta endpoint")


async def _open_transport(server: ServerArguments, config: Config) -> AsyncTransport:
    if server.is_local:
        return ThreadTransport(await asyncio.to_thread(server.open_transport, config))
    if server.transport is not None:
        if _is_custom(server.transport):
            return server.transport
        from weaviate.connect.user_transport import AsyncUserTransport

        return AsyncUserTransport(server.transport, server.address())
    from weaviate.connect.async_http import AsyncHttpTransport

    transport = server.server_http(AsyncHttpTransport, config)
    if server.database is None:
        return transport
    from weaviate.embedded.database import AsyncEmbeddedTransport

    await asyncio.to_thread(server.database.start)
    return AsyncEmbeddedTransport(server.database, transport)


def _provider_transports(server: ServerArguments) -> TransportFactory:
    """Return what creates transports to identity providers. A user's httpx transport is used for them as well."""
    if server.transport is not None and not _is_custom(server.transport):
        from weaviate.connect.user_transport import AsyncUserTransport

        return partial(AsyncUserTransport, server.transport)
    from weaviate.connect.async_http import AsyncHttpTransport

    return server.provider_http(AsyncHttpTransport)


def _is_custom(transport: object) -> TypeIs[AsyncTransport]:
    """Return True for a `weaviate.connect.AsyncTransport`, False for the transports of httpx2 and httpx."""
    return iscoroutinefunction(getattr(transport, "send", None))
