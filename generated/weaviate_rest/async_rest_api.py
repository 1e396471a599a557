# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from __future__ import annotations

from functools import cached_property
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from .async_facade.aggregate import AsyncAggregateApi
    from .async_facade.aliases import AsyncAliasesApi
    from .async_facade.authz import AsyncAuthzApi
    from .async_facade.backups import AsyncBackupsApi
    from .async_facade.batch import AsyncBatchApi
    from .async_facade.classifications import AsyncClassificationsApi
    from .async_facade.cluster import AsyncClusterApi
    from .async_facade.distributed_tasks import AsyncDistributedTasksApi
    from .async_facade.experimental import AsyncExperimentalApi
    from .async_facade.export import AsyncExportApi
    from .async_facade.graphql import AsyncGraphqlApi
    from .async_facade.mcp import AsyncMcpApi
    from .async_facade.meta import AsyncMetaApi
    from .async_facade.namespaces import AsyncNamespacesApi
    from .async_facade.nodes import AsyncNodesApi
    from .async_facade.objects import AsyncObjectsApi
    from .async_facade.replication import AsyncReplicationApi
    from .async_facade.schema import AsyncSchemaApi
    from .async_facade.search import AsyncSearchApi
    from .async_facade.tokenize import AsyncTokenizeApi
    from .async_facade.users import AsyncUsersApi
    from .async_facade.well_known import AsyncWellKnownApi
    from .operation import AsyncTransport


class AsyncRestApi:
    """All operations of the server, by tag, for asyncio."""

    def __init__(self, transport: AsyncTransport) -> None:
        self._transport = transport

    @cached_property
    def aggregate(self) -> AsyncAggregateApi:
        from .async_facade.aggregate import AsyncAggregateApi

        return AsyncAggregateApi(self._transport)

    @cached_property
    def aliases(self) -> AsyncAliasesApi:
        from .async_facade.aliases import AsyncAliasesApi

        return AsyncAliasesApi(self._transport)

    @cached_property
    def authz(self) -> AsyncAuthzApi:
        from .async_facade.authz import AsyncAuthzApi

        return AsyncAuthzApi(self._transport)

    @cached_property
    def backups(self) -> AsyncBackupsApi:
        from .async_facade.backups import AsyncBackupsApi

        return AsyncBackupsApi(self._transport)

    @cached_property
    def batch(self) -> AsyncBatchApi:
        from .async_facade.batch import AsyncBatchApi

        return AsyncBatchApi(self._transport)

    @cached_property
    def classifications(self) -> AsyncClassificationsApi:
        from .async_facade.classifications import AsyncClassificationsApi

        return AsyncClassificationsApi(self._transport)

    @cached_property
    def cluster(self) -> AsyncClusterApi:
        from .async_facade.cluster import AsyncClusterApi

        return AsyncClusterApi(self._transport)

    @cached_property
    def distributed_tasks(self) -> AsyncDistributedTasksApi:
        from .async_facade.distributed_tasks import AsyncDistributedTasksApi

        return AsyncDistributedTasksApi(self._transport)

    @cached_property
    def experimental(self) -> AsyncExperimentalApi:
        from .async_facade.experimental import AsyncExperimentalApi

        return AsyncExperimentalApi(self._transport)

    @cached_property
    def export(self) -> AsyncExportApi:
        from .async_facade.export import AsyncExportApi

        return AsyncExportApi(self._transport)

    @cached_property
    def graphql(self) -> AsyncGraphqlApi:
        from .async_facade.graphql import AsyncGraphqlApi

        return AsyncGraphqlApi(self._transport)

    @cached_property
    def mcp(self) -> AsyncMcpApi:
        from .async_facade.mcp import AsyncMcpApi

        return AsyncMcpApi(self._transport)

    @cached_property
    def meta(self) -> AsyncMetaApi:
        from .async_facade.meta import AsyncMetaApi

        return AsyncMetaApi(self._transport)

    @cached_property
    def namespaces(self) -> AsyncNamespacesApi:
        from .async_facade.namespaces import AsyncNamespacesApi

        return AsyncNamespacesApi(self._transport)

    @cached_property
    def nodes(self) -> AsyncNodesApi:
        from .async_facade.nodes import AsyncNodesApi

        return AsyncNodesApi(self._transport)

    @cached_property
    def objects(self) -> AsyncObjectsApi:
        from .async_facade.objects import AsyncObjectsApi

        return AsyncObjectsApi(self._transport)

    @cached_property
    def replication(self) -> AsyncReplicationApi:
        from .async_facade.replication import AsyncReplicationApi

        return AsyncReplicationApi(self._transport)

    @cached_property
    def schema(self) -> AsyncSchemaApi:
        from .async_facade.schema import AsyncSchemaApi

        return AsyncSchemaApi(self._transport)

    @cached_property
    def search(self) -> AsyncSearchApi:
        from .async_facade.search import AsyncSearchApi

        return AsyncSearchApi(self._transport)

    @cached_property
    def tokenize(self) -> AsyncTokenizeApi:
        from .async_facade.tokenize import AsyncTokenizeApi

        return AsyncTokenizeApi(self._transport)

    @cached_property
    def users(self) -> AsyncUsersApi:
        from .async_facade.users import AsyncUsersApi

        return AsyncUsersApi(self._transport)

    @cached_property
    def well_known(self) -> AsyncWellKnownApi:
        from .async_facade.well_known import AsyncWellKnownApi

        return AsyncWellKnownApi(self._transport)
