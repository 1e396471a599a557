# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from __future__ import annotations

from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from collections.abc import Mapping

    from ..models.alias import Alias
    from ..models.alias_response import AliasResponse
    from ..models.aliases_update_body import AliasesUpdateBody
    from ..operation import AsyncTransport


class AsyncAliasesApi:
    """Operations with the tag `aliases`."""

    __slots__ = ("_transport",)

    def __init__(self, transport: AsyncTransport) -> None:
        self._transport = transport

    async def create(self, *, body: Alias | Mapping[str, Any]) -> Alias:
        """Give a class a second name.

        `POST /aliases`
        """
        from ..api.aliases.aliases_create import build

        return await self._transport.execute(build(body=body))

    async def delete(self, alias_name: str) -> None:
        """Delete an alias and keep its class.

        `DELETE /aliases/{aliasName}`
        """
        from ..api.aliases.aliases_delete import build

        return await self._transport.execute(build(alias_name))

    async def get(self, *, class_: str | None = None) -> AliasResponse:
        """Return all aliases, or those of one class.

        `GET /aliases`
        """
        from ..api.aliases.aliases_get import build

        return await self._transport.execute(build(class_=class_))

    async def get_alias(self, alias_name: str) -> Alias:
        """Return an alias with its class.

        `GET /aliases/{aliasName}`
        """
        from ..api.aliases.aliases_get_alias import build

        return await self._transport.execute(build(alias_name))

    async def update(self, alias_name: str, *, body: AliasesUpdateBody | Mapping[str, Any]) -> Alias:
        """Point an alias to another class.

        `PUT /aliases/{aliasName}`
        """
        from ..api.aliases.aliases_update import build

        return await self._transport.execute(build(alias_name, body=body))
