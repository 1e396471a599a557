# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from __future__ import annotations

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from ..operation import Transport


class McpApi:
    """Operations with the tag `mcp`."""

    __slots__ = ("_transport",)

    def __init__(self, transport: Transport) -> None:
        self._transport = transport

    def delete(self) -> None:
        """End a session of the Model Context Protocol.

        `DELETE /mcp`
        """
        from ..api.mcp.mcp_delete import build

        return self._transport.execute(build())

    def post(self) -> None:
        """Send a message of the Model Context Protocol.

        `POST /mcp`
        """
        from ..api.mcp.mcp_post import build

        return self._transport.execute(build())
