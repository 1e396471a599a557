"""Fallbacks for listing objects with an API key that may read only some tenants.

The REST API lists objects only for a key that may read all tenants. Queries and single-object reads need permission
only for the tenant that they name:
https://github.com/weaviate/weaviate/blob/v1.39.0/usecases/objects/query.go#L82
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import partial
from typing import TYPE_CHECKING, Any, Literal

from weaviate._core.definitions import expiry_filter, omit, properties_by_name, vectors_by_name
from weaviate._core.server_faults import EXPIRED_OBJECTS
from weaviate._objects.arrow_columns import ArrowColumns, unpacked
from weaviate._objects.object_messages import search_objects
from weaviate._server.catalog import visible_class, when_loaded
from weaviate._server.error_texts import lower_limit
from weaviate._server.listed_vectors import ListedVectors
from weaviate._server.objects import Pager, get_object
from weaviate._server.patience import may_pass
from weaviate.connect.connection import BaseConnection
from weaviate.connect.flow import Flow, concurrently
from weaviate.connect.message_api import RefusedCall
from weaviate.exceptions import UnexpectedStatusCodeException, WeaviateGraphQLError
from weaviate.search.refused_reads import read_with_fallback, unless_refused
from weaviate.types import ClassName, JsonObject

if TYPE_CHECKING:
    from weaviate.connect.protobuf import messages

_REQUESTS_AT_ONCE = 4


class TenantPager(Pager):
    """A pager that falls back to the message API after the REST API has returned 403 for the list of a tenant.

    If messages can't return all values, such as references, a query finds the uuids, and each object is fetched with
    its own request. `properties` names the properties that the caller needs, or is None for all.
    """

    def __init__(
        self,
        connection: BaseConnection,
        class_name: str,
        tenant: str | None,
        size: int | Literal["auto"],
        properties: Sequence[str] | None,
    ) -> None:
        super().__init__(class_name, tenant, size, vectors=ListedVectors.of(connection, raises=may_pass))
        self._connection, self._properties = connection, properties
        self._refusal: UnexpectedStatusCodeException | None = None
        self._definition: JsonObject | None = None

    @property
    def hides_expired(self) -> bool:
        """True if the pages are known to lack the expired objects, because they come from queries."""
        return expiry_filter(self._definition or {}) is not None

    def page(self, after: str, include: str | None = None, *, most: int | None = None) -> Flow[list[JsonObject]]:
        """Return the page of objects after the uuid `after`. Only the last page has fewer objects than the limit."""
        if (refusal := self._refusal) is None:
            try:
                return (yield from super().page(after, include, most=most))
            except UnexpectedStatusCodeException as error:
                if error.status_code != 403 or self.tenant is None:
                    raise
                self._definition = yield from visible_class(self.class_name, node_first=True)
                refusal = self._refusal = error
        limit = min(self.limit, most or self.limit)
        try:
            return (yield from unless_refused(self._by_queries(after, limit, include), refusal))
        except (RefusedCall, WeaviateGraphQLError) as error:
            if (lower := lower_limit(self.limit, error)) is None:
                raise WeaviateGraphQLError([{"message": str(error)}], None) from None
        self.limit = lower
        return (yield from self.page(after, include, most=most))

    def listed(self, uuids: Sequence[str], include: str | None) -> Flow[list[JsonObject]]:
        """Return the objects with these uuids, which must be sorted. Objects that no longer exist are left out."""
        if self._refusal is None:
            return super().listed(uuids, include)
        return get_each(self._connection, self.class_name, self.tenant, uuids, include)

    def _by_queries(self, after: str, limit: int, include: str | None) -> Flow[list[JsonObject]]:
        if (whole := (yield from self._by_message(after, limit, include))) is not None:
            return whole
        objects: list[JsonObject] = []
        while len(objects) < limit and (uuids := (yield from self._next_uuids(after, limit - len(objects)))):
            objects += yield from self.listed(uuids, include)
            after = uuids[-1]
        return objects

    def _by_message(self, after: str, limit: int, include: str | None) -> Flow[list[JsonObject] | None]:
        definition = self._definition
        if definition is None or expiry_filter(definition) or include not in {None, "vector"}:
            return None
        known = properties_by_name(definition)
        properties = [item for name, item in known.items() if self._properties is None or name in self._properties]
        columns = ArrowColumns(properties, list(vectors_by_name(definition)) if include else [])
        which: messages.SearchRequest = {
            "collection": self.class_name,
            "tenant": self.tenant or "",
            "after": after,
            "limit": limit,
        }
        _, found = yield from search_objects(self._connection.apis, definition["class"], columns, which)
        return found and unpacked(found)

    def _next_uuids(self, after: str, limit: int) -> Flow[list[str]]:
        """Return up to `limit` consecutive uuids after the uuid `after`. The list is empty only at the end."""
        arguments = {"class": self.class_name, "tenant": self.tenant, "after": after}
        uuids = yield from _find_uuids(self._connection, arguments | {"limit": limit})
        if uuids or not self._may_hide_objects():
            return uuids
        # Queries drop expired objects after the limit is applied, so an empty page may not be the end. Counts include
        # expired objects, so raise the limit until a uuid appears or the limit reaches the count.
        from weaviate._query.query_api import QueryApi

        where = {"path": ["id"], "operator": "GreaterThan", "valueText": after} if after else None
        rest = yield from QueryApi(self._connection).count(self.class_name, self.tenant, where, as_written=True)
        size = limit
        while not uuids and size < rest:
            size = min(2 * size, rest)
            uuids = yield from _find_uuids(self._connection, arguments | {"limit": size})
        return uuids[:limit]

    def _may_hide_objects(self) -> bool:
        if self._definition is None:  # the key may not read it
            return EXPIRED_OBJECTS.is_in(self._connection.apis.release)
        return expiry_filter(self._definition) is not None


def list_by_query(connection: BaseConnection, arguments: Mapping[str, Any], class_name: ClassName) -> Flow[JsonObject]:
    """Emulate the REST list of objects with a query and single-object reads. `arguments` are its query parameters."""
    uuids = yield from _find_uuids(connection, arguments, getattr(class_name, "__expiring__", None))
    objects = yield from get_each(connection, arguments["class"], arguments["tenant"], uuids, arguments.get("include"))
    return {"deprecations": [], "objects": objects} | ({"totalResults": len(objects)} if objects else {})


def _find_uuids(
    connection: BaseConnection, arguments: Mapping[str, Any], expiring: JsonObject | None = None
) -> Flow[list[str]]:
    """Return the uuids of a page. With the `__expiring__` of a typed class, the page is filled with living objects."""
    from weaviate._query.look_ups import uuids_of  # other lists need no graphql-core
    from weaviate._query.query_api import QueryApi
    from weaviate.gql.get import GetQuery

    name = arguments["class"]
    query = GetQuery[Any](name, None, None).with_additional("id").with_tenant(arguments["tenant"])
    query._expiring = {name: expiring} if expiring else None  # pyright: ignore[reportPrivateUsage]
    query.with_after(arguments.get("after") or None)
    if arguments.get("limit"):
        query.with_limit(arguments["limit"])
    if arguments.get("offset"):
        query.with_offset(arguments["offset"])
    if arguments.get("sort"):
        keys = zip(arguments["sort"].split(","), arguments["order"].split(","), strict=True)
        query.with_sort([{"path": [key], "order": order} for key, order in keys])
    answer = yield from QueryApi(connection).execute_as_list(query)
    if answer.get("errors"):
        raise WeaviateGraphQLError(answer["errors"], answer.get("data"))
    return uuids_of(answer["data"]["Get"][name])


def get_each(
    connection: BaseConnection, name: str, tenant: str | None, uuids: Sequence[str], include: str | None
) -> Flow[list[JsonObject]]:
    """Read each object with its own request. Objects that don't exist are left out."""
    reads = [partial(get_object, uuid, name, tenant=tenant) for uuid in uuids]
    flows = [when_loaded(name, read_with_fallback(connection, read, include, tenant)) for read in reads]
    found = (yield from concurrently(flows, _REQUESTS_AT_ONCE)) if flows else []
    return [omit(item, "tenant") for item in found if item is not None]
