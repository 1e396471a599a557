# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from __future__ import annotations

from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from collections.abc import Mapping

    from ..models.namespace import Namespace
    from ..models.namespace_create_request import NamespaceCreateRequest
    from ..models.namespace_update_request import NamespaceUpdateRequest
    from ..operation import AsyncTransport


class AsyncNamespacesApi:
    """Operations with the tag `namespaces`."""

    __slots__ = ("_transport",)

    def __init__(self, transport: AsyncTransport) -> None:
        self._transport = transport

    async def create_namespace(
        self, namespace_id: str, *, body: NamespaceCreateRequest | Mapping[str, Any] | None = None
    ) -> Namespace:
        """Add a namespace to the cluster.

        `POST /namespaces/{namespace_id}`
        """
        from ..api.namespaces.create_namespace import build

        return await self._transport.execute(build(namespace_id, body=body))

    async def delete_namespace(self, namespace_id: str) -> None:
        """Remove a namespace from the cluster.

        `DELETE /namespaces/{namespace_id}`
        """
        from ..api.namespaces.delete_namespace import build

        return await self._transport.execute(build(namespace_id))

    async def get_namespace(self, namespace_id: str) -> Namespace:
        """Return one namespace.

        `GET /namespaces/{namespace_id}`
        """
        from ..api.namespaces.get_namespace import build

        return await self._transport.execute(build(namespace_id))

    async def list_namespaces(self) -> list[Namespace]:
        """Return all namespaces.

        `GET /namespaces`
        """
        from ..api.namespaces.list_namespaces import build

        return await self._transport.execute(build())

    async def resume_namespace(self, namespace_id: str) -> None:
        """Put a suspended namespace back into service.

        `POST /namespaces/{namespace_id}/resume`
        """
        from ..api.namespaces.resume_namespace import build

        return await self._transport.execute(build(namespace_id))

    async def suspend_namespace(self, namespace_id: str) -> None:
        """Take a namespace out of service.

        `POST /namespaces/{namespace_id}/suspend`
        """
        from ..api.namespaces.suspend_namespace import build

        return await self._transport.execute(build(namespace_id))

    async def update_namespace(
        self, namespace_id: str, *, body: NamespaceUpdateRequest | Mapping[str, Any]
    ) -> Namespace:
        """Change the settings of a namespace.

        `PUT /namespaces/{namespace_id}`
        """
        from ..api.namespaces.update_namespace import build

        return await self._transport.execute(build(namespace_id, body=body))
