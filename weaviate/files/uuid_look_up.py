"""Finds out which objects of an import or an update exist."""

from __future__ import annotations

from functools import cached_property
from typing import TYPE_CHECKING

from weaviate._server.error_texts import is_tenant_missing
from weaviate._server.objects import get_object
from weaviate.connect import operations
from weaviate.connect.operations import expect
from weaviate.exceptions import UnexpectedStatusCodeException, WeaviateGraphQLError

if TYPE_CHECKING:
    from collections.abc import Iterable

    from weaviate._query.stages import QueryApi
    from weaviate.connect.connection import BaseConnection
    from weaviate.connect.flow import Flow
    from weaviate.files.row_reader import Destination
    from weaviate.types import JsonObject

_FEW = 3


class UuidLookUp:
    """Asks which uuids a class has: many in one query, or one by one where queries fail."""

    def __init__(self, connection: BaseConnection, level: str | None) -> None:
        self._connection = connection
        self._level = level
        self._can_query = True

    def find(self, wanted: Iterable[tuple[Destination, Iterable[str]]]) -> Flow[dict[Destination, set[str]]]:
        """Return the uuids that exist. Raises `UnexpectedStatusCodeException` without the permission to read."""
        found: dict[Destination, set[str]] = {}
        for destination, some in wanted:
            found.setdefault(destination, set()).update(some)
        for destination, uuids in found.items():
            found[destination] = yield from self._existing(destination, sorted(uuids))
        return found

    def read(self, destination: Destination, uuid: str) -> Flow[JsonObject | None]:
        """Return an object, or None if it does not exist."""
        return get_object(uuid, destination.class_name, consistency_level=self._level, tenant=destination.tenant)

    def _existing(self, destination: Destination, uuids: list[str]) -> Flow[set[str]]:
        name, tenant, found = destination.class_name, destination.tenant, set[str]()
        if self._can_query and len(uuids) > _FEW:
            try:
                return (yield from self._queries.among(name, tenant, uuids))
            except (UnexpectedStatusCodeException, WeaviateGraphQLError) as error:
                if is_tenant_missing(str(error)):  # the first objects may create it
                    return found
                self._can_query = False
        for uuid in uuids:
            response = yield operations.objects_class_head.build(
                name, uuid, consistency_level=self._level, tenant=tenant
            )
            if response.status_code == 422:  # there is no such tenant yet
                break
            if expect(response, f"Look for object {uuid}", 204, 404).status_code == 204:
                found.add(uuid)
        return found

    @cached_property
    def _queries(self) -> QueryApi:
        from weaviate._query.stages import QueryApi  # other imports need no graphql-core

        return QueryApi(self._connection)
