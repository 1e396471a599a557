# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from __future__ import annotations

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from ..models.meta import Meta
    from ..models.weaviate_root_response_200 import WeaviateRootResponse200
    from ..operation import AsyncTransport


class AsyncMetaApi:
    """Operations with the tag `meta`."""

    __slots__ = ("_transport",)

    def __init__(self, transport: AsyncTransport) -> None:
        self._transport = transport

    async def get(self) -> Meta:
        """Return the server's version and modules.

        `GET /meta`
        """
        from ..api.meta.meta_get import build

        return await self._transport.execute(build())

    async def root(self) -> WeaviateRootResponse200:
        """List links to the main endpoints.

        `GET /`
        """
        from ..api.meta.weaviate_root import build

        return await self._transport.execute(build())
