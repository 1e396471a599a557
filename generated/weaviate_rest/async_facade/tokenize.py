# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from __future__ import annotations

from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from collections.abc import Mapping

    from ..models.tokenize_request import TokenizeRequest
    from ..models.tokenize_response import TokenizeResponse
    from ..operation import AsyncTransport


class AsyncTokenizeApi:
    """Operations with the tag `tokenize`."""

    __slots__ = ("_transport",)

    def __init__(self, transport: AsyncTransport) -> None:
        self._transport = transport

    async def tokenize(self, *, body: TokenizeRequest | Mapping[str, Any]) -> TokenizeResponse:
        """Split a string into tokens.

        `POST /tokenize`
        """
        from ..api.tokenize.tokenize import build

        return await self._transport.execute(build(body=body))
