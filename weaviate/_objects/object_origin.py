"""Reads one object or a page by the REST API, and gives the results their tenant and their typed class."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial
from math import inf
from typing import TYPE_CHECKING, Any, cast

from weaviate._core.arguments import DEFAULT_VECTOR
from weaviate._core.definitions import has_only_default_vector, section
from weaviate._core.objects import as_array, with_default_vector, with_each_vector
from weaviate._core.server_faults import SORT_WITHOUT_VALUE
from weaviate._objects.expired_objects import living_objects
from weaviate._server.catalog import Catalog
from weaviate._server.error_texts import lower_limit
from weaviate._server.hidden_expiry import expiry_for
from weaviate._server.listed_vectors import ListedVectors
from weaviate.connect.connection import BaseConnection
from weaviate.connect.flow import Flow
from weaviate.connect.operations import amended, found_object
from weaviate.exceptions import QueryValueError, UnexpectedStatusCodeException
from weaviate.search.refused_reads import read_with_fallback, unless_refused
from weaviate.types import ClassName, JsonObject

if TYPE_CHECKING:
    from weaviate.classes.record import Model
    from weaviate.connect.operations import Operation


def with_tenant(page: list[JsonObject], tenant: str | None, connection: BaseConnection) -> list[JsonObject]:
    """Add the key "tenant" to each object, because the server omits it in lists.

    If the client has no default tenant, the objects are returned unchanged.
    """
    return page if tenant is None or connection.tenant is None else [item | {"tenant": tenant} for item in page]


def page_with_default_vectors(page: list[JsonObject], connection: BaseConnection) -> Flow[list[JsonObject]]:
    """Return the objects with the named vector `default` also under `vector`, if it is their class's only vector."""
    names = {item["class"] for item in page if section(item, "vectors").keys() == {DEFAULT_VECTOR}}
    for name in sorted(names):
        catalog = Catalog.of(connection)
        if not ((known := catalog.recall(name)).is_current and has_only_default_vector(known.value)):
            definition = yield from catalog.recent_class(name, fresh=True)
            if definition and not has_only_default_vector(definition):
                names.remove(name)
    return [with_default_vector(item) if item["class"] in names else item for item in page] if names else page


def read_as(
    class_name: ClassName | None,
    read: Callable[..., Flow[JsonObject | None]],
    include: str | None,
    tenant: str | None,
    connection: BaseConnection,
) -> Flow[Any]:
    """Read one object with `read(include=include)`, and return it, or None if it does not exist.

    If `class_name` is a typed class, the result is an instance of that class.
    """
    found = yield from read_with_fallback(connection, read, include, tenant)
    living = [] if found is None else (yield from living_objects([found], class_name, tenant, connection))
    page = yield from page_with_default_vectors(living, connection)
    return next(iter(typed_page(class_name, page, tenant, arrays=connection.returns_arrays)), None)


def list_as(
    class_name: ClassName | None, operation: Operation[Any], tenant: str | None, connection: BaseConnection
) -> Flow[Any]:
    """Return a page of objects, or None if the class does not exist. For a typed class, return a list of objects."""
    page = yield from _list(class_name, operation, tenant, connection)
    objects: list[JsonObject] = (page or {}).get("objects") or []
    seen = None if operation.query.get("offset") else objects
    if objects and (yield from expiry_for(class_name, connection, seen)):
        read = partial(_list, class_name, tenant=tenant, connection=connection)
        keep_living = partial(living_objects, class_name=class_name, tenant=tenant, connection=connection)
        objects = yield from _living_page(objects, operation, read, keep_living)
    if vectors := ListedVectors.of(connection, raises=lambda _: False):
        objects = yield from vectors.complete(objects, operation.query.get("include"), tenant)
    listed = yield from page_with_default_vectors(with_tenant(objects, tenant, connection), connection)
    found = typed_page(class_name, listed, tenant, arrays=connection.returns_arrays)
    if isinstance(class_name, type):
        return found
    return page | {"objects": found} if page and found else page


def _list(
    class_name: ClassName | None, operation: Operation[Any], tenant: str | None, connection: BaseConnection
) -> Flow[JsonObject | None]:
    try:
        return found_object((yield _with_missing_values(operation, connection)), "List objects")
    except UnexpectedStatusCodeException as error:
        if error.status_code != 403 or tenant is None or class_name is None:
            raise
        from weaviate._objects.tenant_list import list_by_query

        return (yield from unless_refused(list_by_query(connection, operation.query, class_name), error))


def _with_missing_values(operation: Operation[Any], connection: BaseConnection) -> Operation[Any]:
    """Return a list whose sort by several keys keeps the objects without a value, as `SeveralKeys` does for a query."""
    names = str(operation.query.get("sort")).split(",")
    if len(names) < 2 or not (connection.repairs and SORT_WITHOUT_VALUE.is_in(connection.apis.release)):
        return operation
    from weaviate._query.conditions import sort_key, without_index  # other lists need no graphql-core

    keys = without_index([*map(sort_key, names, str(operation.query.get("order")).split(","))])
    sort = ",".join(key["path"][0] for key in keys)
    return amended(operation, query={"sort": sort, "order": ",".join(key["order"] for key in keys)})


def _living_page(
    objects: list[JsonObject],
    operation: Operation[Any],
    read: Callable[[Operation[Any]], Flow[JsonObject | None]],
    keep_living: Callable[[list[JsonObject]], Flow[list[JsonObject]]],
) -> Flow[list[JsonObject]]:
    """Return the page that a list would have without the expired objects. `objects` is the page with them.

    The list takes no filter. So it is read from its start, with growing limits.
    """
    offset = int(cast("int | None", operation.query.get("offset")) or 0)
    if not offset and len((yield from keep_living(objects))) == len(objects):
        return objects
    end = limit = offset + len(objects)
    most = inf
    while True:
        limit = int(min(2 * limit, most))
        try:
            page = yield from read(amended(operation, query={"offset": 0, "limit": limit}))
        except UnexpectedStatusCodeException as error:
            if (lower := lower_limit(limit, error)) is None:
                raise
            most = lower
            continue
        objects = (page or {}).get("objects") or []
        living = yield from keep_living(objects)
        if len(living) < end and len(objects) == most:
            raise QueryValueError(
                f"The page can't be filled: the server lists at most {limit:,} objects (QUERY_MAXIMUM_RESULTS), and "
                "too many of them have expired. Use data_object.iterate or query.get."
            )
        if len(living) < end and len(objects) == limit:
            continue
        return living[offset:end]


def typed_page(
    class_name: ClassName | None,
    page: list[JsonObject],
    tenant: str | None,
    *,
    arrays: bool = False,
    selected: Sequence[str] | None = None,
) -> list[Any]:
    """Return the objects of a page, as instances of `class_name` if that is a typed class.

    `arrays` converts the vectors to numpy arrays. `selected` names the properties that were read, or is None for all.
    """
    if arrays:
        page = [with_each_vector(item, as_array) for item in page]
    if not isinstance(class_name, type):
        return page
    from weaviate.classes.record import from_stored

    return [from_stored(cast("type[Model]", class_name), item, tenant, selected) for item in page]
