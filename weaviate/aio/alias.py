# Made by `scripts/codegen`. Not to be edited: change the source and run it again.
# Source: alias.py
# pyright: reportPrivateUsage=false
"""`client.alias`: aliases, which are alternative names for classes."""

from __future__ import annotations

from weaviate._core.arguments import class_name_of
from weaviate.alias import Alias, T, _find
from weaviate.connect import operations
from weaviate.connect.connection import AsyncConnection
from weaviate.connect.flow import Flow
from weaviate.connect.operations import require_server, typed_or_none, typed_result
from weaviate.types import ClassName


class AsyncAliases:
    """Create, read, switch and delete aliases (server 1.32 and later). Queries and writes accept them as class names."""

    def __init__(self, connection: AsyncConnection) -> None:
        self._connection = connection

    async def create(self, alias: ClassName, class_name: ClassName) -> None:
        """Create an alias for a class. The name must not be in use by a class or another alias."""
        body = {"alias": class_name_of(alias, "alias"), "class": class_name_of(class_name)}
        await self._run(typed_result(operations.aliases_create.build(body=body), f"Create alias {body['alias']}"))

    async def get(self, alias: ClassName) -> Alias | None:
        """Return an alias, or None if it does not exist.

        If the API key may not read such an alias for all classes, it needs `read_collections` for the name to learn
        that the alias is missing. An alias that it may not read then also counts as missing if its class is deleted.
        """
        return await self._run(_find(class_name_of(alias, "alias")))

    async def get_all(self, class_name: ClassName | None = None) -> list[Alias]:
        """Return all aliases, or only the aliases of `class_name`, ordered by name."""
        wanted = None if class_name is None else class_name_of(class_name)
        found = (await self._run(typed_result(operations.aliases_get.build(), "Get aliases"))).aliases or []
        pairs = sorted((each.alias or "", each.class_ or "") for each in found)
        return [Alias(name, target) for name, target in pairs if wanted in {None, target}]

    async def exists(self, alias: ClassName) -> bool:
        """Return True if an alias has this name. The name of a class gives False."""
        return await self.get(alias) is not None

    async def update(self, alias: ClassName, class_name: ClassName) -> None:
        """Point an existing alias to another class, in one step."""
        name, body = class_name_of(alias, "alias"), {"class": class_name_of(class_name)}
        await self._run(typed_result(operations.aliases_update.build(name, body=body), f"Update alias {name}"))

    async def delete(self, alias: ClassName) -> None:
        """Delete an alias, but not its class. Does nothing if the alias does not exist."""
        name = class_name_of(alias, "alias")
        await self._run(typed_or_none(operations.aliases_delete.build(name), f"Delete alias {name}"))

    async def _run(self, flow: Flow[T]) -> T:
        require_server("1.32", "client.alias", self._connection.server_version)
        return await self._connection.run(flow)
