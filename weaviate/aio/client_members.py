# Made by `scripts/codegen`. Not to be edited: change the source and run it again.
# Source: client.py
# pyright: reportPrivateUsage=false
"""The base class of `AsyncClient`."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING, Any, cast

from weaviate.client import BaseClient, RestT_co, TransportT
from weaviate.connect import startup
from weaviate.connect.connection import AsyncConnection, AsyncRestTransport
from weaviate.connect.generated_api import AsyncGeneratedApi
from weaviate.connect.operations import found_object
from weaviate.exceptions import WeaviateConnectionError
from weaviate.types import JsonObject, resource

if TYPE_CHECKING:
    from weaviate import responses
    from weaviate.aio.alias import AsyncAliases
    from weaviate.aio.backup import AsyncBackup
    from weaviate.aio.batch import AsyncBatch
    from weaviate.aio.classification import AsyncClassification
    from weaviate.aio.cluster import AsyncCluster
    from weaviate.aio.contextionary import AsyncContextionary
    from weaviate.aio.data import AsyncDataObject
    from weaviate.aio.query import AsyncQuery
    from weaviate.aio.roles import AsyncRoles
    from weaviate.aio.schema import AsyncSchema
    from weaviate.aio.users import AsyncUsers
    from weaviate.gql.bridge import AsyncGraphQLBridge


class AsyncClientMembers(BaseClient[AsyncConnection, TransportT, AsyncGeneratedApi[RestT_co], RestT_co]):
    """The resources and methods that `AsyncClient` has from `Client`."""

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

        batch = AsyncBatch(self._connection)
        self._configure_batch(batch)
        return batch

    @resource
    def backup(self) -> AsyncBackup:
        """Create and restore backups."""
        from weaviate.aio.backup import AsyncBackup

        return AsyncBackup(self._connection)

    @resource
    def alias(self) -> AsyncAliases:
        """Create, switch and delete aliases, which are alternative names for classes."""
        from weaviate.aio.alias import AsyncAliases

        return AsyncAliases(self._connection)

    @resource
    def roles(self) -> AsyncRoles:
        """Create roles, and change their permissions."""
        from weaviate.aio.roles import AsyncRoles

        return AsyncRoles(self._connection)

    @resource
    def users(self) -> AsyncUsers:
        """Create users, rotate their API keys, and assign roles to users and OIDC groups."""
        from weaviate.aio.users import AsyncUsers

        return AsyncUsers(self._connection)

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
        """Run GraphQL documents with the package gql, in a `client.graphql.session()`."""
        from weaviate.gql.bridge import AsyncGraphQLBridge

        return AsyncGraphQLBridge(self._connection, self._query_settings)

    @resource
    def rest(self) -> RestT_co:
        """Call any operation of the REST API, typed: `client.rest.schema.dump()`.

        `Client(url, api=my_api)` uses the operations generated for another server version. The type of that client is
        `weaviate.Client[my_api.RestApi]`, which type checkers accept wherever they expect a `weaviate.Client`.
        """
        from weaviate.connect.operations import AsyncRestApi

        facade: Callable[[Any], RestT_co] = self._generated.rest_class(AsyncRestApi)
        return facade(AsyncRestTransport(self._connection))

    async def is_ready(self) -> bool:
        """Return True if the server is ready. Return False if it is not, or can't be reached."""
        try:
            return (await self._connection.send(startup.READY)).status_code == 200
        except WeaviateConnectionError:
            return False

    async def is_live(self) -> bool:
        """Return True if the server is running. Raises `WeaviateConnectionError` if it can't be reached."""
        return (await self._connection.send(startup.LIVE)).status_code == 200

    async def get_meta(self) -> responses.Meta:
        """Return the server's version and modules."""
        return cast("responses.Meta", await self._connection.get_meta())

    async def get_open_id_configuration(self) -> JsonObject | None:
        """Return the OpenID Connect configuration of the server, or None if the server has none."""
        return found_object(await self._connection.send(startup.OPENID), "Meta endpoint")

    async def close(self) -> None:
        """Close all connections. A client in a `with` statement does it at the end."""
        self._end_idle_workers()
        await self._connection.close()
