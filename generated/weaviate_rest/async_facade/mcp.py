# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from __future__ import annotations

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from ..operation import AsyncTransport


class AsyncMcpApi:
    """Operations with the tag `mcp`."""

    __slots__ = ("_transport",)

    def __init__(self, transport: AsyncTransport) -> None:
        self._transport = transport

    async def delete(self) -> None:
        """End a session of the Model Context Protocol.

        `DELETE /mcp`
        """
        from ..api.mcp.mcp_delete import build

        return await self._transport.execute(build())

    async def post(self) -> None:
        """Send a message of the Model Context Protocol.

        `POST /mcp`
        """
        from ..api.mcp.mcp_post import build

        return await self._transport.execute(build())
