# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from __future__ import annotations

from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from collections.abc import Mapping

    from ..models.classification import Classification
    from ..operation import AsyncTransport


class AsyncClassificationsApi:
    """Operations with the tag `classifications`."""

    __slots__ = ("_transport",)

    def __init__(self, transport: AsyncTransport) -> None:
        self._transport = transport

    async def get(self, id: str) -> Classification:
        """Return the status of a classification.

        `GET /classifications/{id}`
        """
        from ..api.classifications.classifications_get import build

        return await self._transport.execute(build(id))

    async def post(self, *, body: Classification | Mapping[str, Any]) -> Classification:
        """Start to classify objects.

        `POST /classifications/`
        """
        from ..api.classifications.classifications_post import build

        return await self._transport.execute(build(body=body))
