"""Fallbacks for listing objects and reading vectors with an API key that has limited permissions.

Such a key may read only some tenants, or only data and no class definitions. The REST API lists objects only for a key
that may read all tenants. Queries and single-object reads need permission only for the tenant that they name:
https://github.com/weaviate/weaviate/blob/v1.39.0/usecases/objects/query.go#L82
"""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Any, Literal, TypeVar

from weaviate._core.definitions import UNNAMED, expiry_filter, omit, properties_by_name, vectors_by_name
from weaviate._server.catalog import ClassNotLoadedError, visible_class, when_loaded
from weaviate._server.error_texts import RACES, is_forbidden, lower_limit
from weaviate._server.objects import Pager, get_object
from weaviate.connect.flow import concurrently
from weaviate.connect.message_api import RefusedCall
from weaviate.data.arrow_columns import ArrowColumns, unpacked
from weaviate.data.object_messages import search_objects
from weaviate.exceptions import UnexpectedStatusCodeException, WeaviateGraphQLError
from weaviate.search.filters import uuid_filter

if TYPE_CHECKING:
    from collections.abc import Callable, Mapping, Sequence

    from weaviate.connect.connection import BaseConnection
    from weaviate.connect.flow import Flow
    from weaviate.connect.protobuf import messages
    from weaviate.types import JsonObject

T = TypeVar("T")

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
        super().__init__(class_name, tenant, size)
        self._connection, self._properties = connection, properties
        self._refusal: UnexpectedStatusCodeException | None = None
        self._definition: JsonObject | None = None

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
        return _get_each(self._connection, self.class_name, self.tenant, uuids, include)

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
        if uuids or not expiry_filter(self._definition or {}):
            return uuids
        # Queries drop expired objects after the limit is applied, so an empty page may not be the end. Counts include
        # expired objects, so raise the limit until a uuid appears or the limit reaches the count.
        from weaviate._query.stages import QueryApi

        where = {"path": ["id"], "operator": "GreaterThan", "valueText": after} if after else None
        rest = yield from QueryApi(self._connection).count(self.class_name, self.tenant, where, as_written=True)
        size = limit
        while not uuids and size < rest:
            size = min(2 * size, rest)
            uuids = yield from _find_uuids(self._connection, arguments | {"limit": size})
        return uuids[:limit]


def list_by_query(connection: BaseConnection, arguments: Mapping[str, Any]) -> Flow[JsonObject]:
    """Emulate the REST list of objects with a query and single-object reads. `arguments` are its query parameters."""
    uuids = yield from _find_uuids(connection, arguments)
    objects = yield from _get_each(connection, arguments["class"], arguments["tenant"], uuids, arguments.get("include"))
    return {"deprecations": [], "objects": objects} | ({"totalResults": len(objects)} if objects else {})


def unless_refused(flow: Flow[T], refusal: UnexpectedStatusCodeException) -> Flow[T]:
    """Run a fallback flow and return its result. If the fallback is also forbidden or unavailable, raise `refusal`.

    `refusal` is the error of the original REST request.
    """
    try:
        return (yield from flow)
    except UnexpectedStatusCodeException as error:
        if error.status_code in {403, 404, 405, 422} and not isinstance(error, ClassNotLoadedError):
            raise refusal from error
        raise
    except (RefusedCall, WeaviateGraphQLError) as error:
        if is_forbidden(str(error)):
            raise refusal from error
        raise


def _find_uuids(connection: BaseConnection, arguments: Mapping[str, Any]) -> Flow[list[str]]:
    from weaviate._query.look_ups import uuids_of  # other lists need no graphql-core
    from weaviate._query.stages import QueryApi
    from weaviate.gql.get import GetQuery

    name = arguments["class"]
    query = GetQuery[Any](name, None, None).with_additional("id").with_tenant(arguments["tenant"])
    query.with_after(arguments.get("after") or None)
    if arguments.get("limit"):
        query.with_limit(arguments["limit"])
    if arguments.get("offset"):
        query.with_offset(arguments["offset"])
    if arguments.get("sort"):
        keys = zip(arguments["sort"].split(","), arguments["order"].split(","), strict=True)
        query.with_sort([{"path": [key], "order": order} for key, order in keys])
    answer = yield from QueryApi(connection).execute(query)
    if answer.get("errors"):
        raise WeaviateGraphQLError(answer["errors"], answer.get("data"))
    return uuids_of(answer["data"]["Get"][name])


def _get_each(
    connection: BaseConnection, name: str, tenant: str | None, uuids: Sequence[str], include: str | None
) -> Flow[list[JsonObject]]:
    flows = [when_loaded(name, _get_one(connection, name, tenant, uuid, include)) for uuid in uuids]
    found = (yield from concurrently(flows, _REQUESTS_AT_ONCE)) if flows else []
    return [omit(item, "tenant") for item in found if item is not None]


def _get_one(
    connection: BaseConnection, name: str, tenant: str | None, uuid: str, include: str | None
) -> Flow[JsonObject | None]:
    read = partial(get_object, uuid, name, tenant=tenant)
    try:
        return (yield from read(include=include))
    except UnexpectedStatusCodeException as error:
        return (yield from vectors_after_refusal(connection, read, include, tenant, error))


def vectors_after_refusal(
    connection: BaseConnection,
    read: Callable[[], Flow[JsonObject | None]],
    include: str | None,
    tenant: str | None,
    refusal: UnexpectedStatusCodeException,
) -> Flow[JsonObject | None]:
    """Read an object again after the REST API denied `include="vector"`, and fetch its vectors over the message API.

    `refusal` is the error of the first read. It is raised if it has another cause, or if the fallback fails too.

    For any `include`, the REST API requires the permission to read the class. A message only requires the permission to
    read data:
    https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/handlers/rest/handlers_objects.go#L166-L178
    """
    if not (include == "vector" and refusal.status_code == 400 and is_forbidden(str(refusal))):
        raise refusal
    for _ in range(RACES):  # another program may write the object between the two requests
        if (found := (yield from read())) is None:
            return None
        with_vectors = yield from unless_refused(_search_vectors(connection, found, tenant), refusal)
        if with_vectors is None:
            break
        if with_vectors["lastUpdateTimeUnix"] == found["lastUpdateTimeUnix"]:
            return found | {key: with_vectors[key] for key in ("vector", "vectors") if key in with_vectors}
    raise refusal


def _search_vectors(connection: BaseConnection, item: JsonObject, tenant: str | None) -> Flow[JsonObject | None]:
    """Fetch `item` over the message API, with all its vectors and no properties.

    Return None if the object is not found, or if the message API is unavailable.
    """
    which: messages.SearchRequest = {
        "collection": item["class"],
        "tenant": tenant or "",
        "filters": uuid_filter([item["id"]]),
        "limit": 1,
    }
    all_vectors = ArrowColumns([], [UNNAMED])  # the server returns the named vectors along with the unnamed vector
    _, found = yield from search_objects(connection.apis, item["class"], all_vectors, which)
    return unpacked(found)[0] if found else None
