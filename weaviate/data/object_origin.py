"""The origin of an object in reads and writes: its uuid, its tenant, and whether it was read."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, cast

from weaviate._core.arguments import DEFAULT_VECTOR
from weaviate._core.definitions import has_only_default_vector, section
from weaviate._core.objects import as_array, with_default_vector, with_each_vector
from weaviate._server.catalog import Catalog
from weaviate._server.objects import found_object
from weaviate.exceptions import UnexpectedStatusCodeException
from weaviate.types import TypedClass, is_object
from weaviate.warnings import Warnings

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable, Sequence

    from weaviate.classes.record import Model
    from weaviate.connect.connection import BaseConnection
    from weaviate.connect.flow import Flow
    from weaviate.connect.operations import Operation
    from weaviate.types import ClassName, JsonObject


def tenant_of(tenant: str | None, default: str | None, *subjects: object, targets: Iterable[object] = ()) -> str | None:
    """Return the tenant of a call: the given one, that of its object, or `default`, which is that of the client.

    `subjects` are the object and the class of the call, `targets` the objects that it refers to. A typed class without
    tenants does not get the default. Only a given tenant may differ from that of an object: see `check_tenant`.
    """
    if tenant is not None:
        return tenant
    chosen = default
    for subject in subjects:
        if getattr(subject, "__multi_tenant__", None) is False:
            return None
        if isinstance(subject, TypedClass):
            chosen = check_tenant(subject, chosen)
    for target in targets:
        check_tenant(target, chosen)
    return chosen


def check_tenant(item: object, implied: str | None) -> str | None:
    """Return the tenant for a typed object or a row, in a call that names none. `implied` is that of the client.

    Raises `ValueError` if the item belongs to another tenant.
    """
    own: str | None = None
    if isinstance(item, TypedClass):
        own = cast("Any", item).additional.tenant
    elif is_object(item) and "tenant" in item and is_stored_object(item):
        own = item["tenant"]
    if own and implied not in {None, own}:
        raise ValueError(
            f"this object belongs to the tenant {own!r}, the call is for {implied!r}: pass tenant= to choose one"
        )
    return own or implied


def is_stored_object(row: JsonObject) -> bool:
    """Return True for an object as `data_object.get` and exports return it, rather than its properties."""
    return {"class", "id", "properties"} <= row.keys()


def with_tenant(page: list[JsonObject], tenant: str | None, connection: BaseConnection) -> list[JsonObject]:
    """Add the key "tenant", which servers leave out in lists. Clients without a tenant return the server's dicts."""
    return page if tenant is None or connection.tenant is None else [item | {"tenant": tenant} for item in page]


def warn_of_copy(data_object: object, tenant: str | None) -> None:
    """Warn if a typed object that was read is added to a batch without a uuid, unless it goes to another tenant."""
    if isinstance(data_object, TypedClass):
        from weaviate.classes.record import origin_of

        origin = origin_of(cast("Model", data_object))
        if origin.was_read and tenant in {None, origin.tenant}:
            Warnings.read_object_copied(type(data_object).__name__)


def mark_stored(data_object: object, uuid: str, tenant: str | None = None) -> None:
    """Let an object of a typed class know its uuid and tenant."""
    if isinstance(data_object, TypedClass):
        from weaviate.classes.record import mark_stored as mark

        mark(cast("Model", data_object), uuid, tenant)


def page_with_default_vectors(page: list[JsonObject], connection: BaseConnection) -> Flow[list[JsonObject]]:
    """Return objects that were read, with `vector` where the only vector of their class is `default`."""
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
    """Return `read(include=include)`, as an object of `class_name` if that is a typed class."""
    try:
        found = yield from read(include=include)
    except UnexpectedStatusCodeException as error:
        from weaviate.data.tenant_list import vectors_after_refusal

        found = yield from vectors_after_refusal(connection, read, include, tenant, error)
    page = yield from page_with_default_vectors([] if found is None else [found], connection)
    return next(iter(typed_page(class_name, page, tenant, arrays=connection.returns_arrays)), None)


def list_as(
    class_name: ClassName | None, operation: Operation[Any], tenant: str | None, connection: BaseConnection
) -> Flow[Any]:
    """Return a page of objects, or None if the class does not exist. For a typed class, return a list of objects."""
    try:
        page = found_object((yield operation), "List objects")
    except UnexpectedStatusCodeException as error:
        if error.status_code != 403 or tenant is None or class_name is None:
            raise
        from weaviate.data.tenant_list import list_by_query, unless_refused

        page = yield from unless_refused(list_by_query(connection, operation.query), error)
    listed = yield from page_with_default_vectors(
        with_tenant((page or {}).get("objects") or [], tenant, connection), connection
    )
    found = typed_page(class_name, listed, tenant, arrays=connection.returns_arrays)
    if isinstance(class_name, type):
        return found
    return page | {"objects": found} if page and found else page


def typed_page(
    class_name: ClassName | None,
    page: list[JsonObject],
    tenant: str | None,
    *,
    arrays: bool = False,
    selected: Sequence[str] | None = None,
) -> list[Any]:
    """Return the objects of a page, as objects of `class_name` if that is a typed class.

    `arrays` is for vectors. `selected` names the properties that were read, if these are not all.
    """
    if arrays:
        page = [with_each_vector(item, as_array) for item in page]
    if not isinstance(class_name, type):
        return page
    from weaviate.classes.record import from_stored

    return [from_stored(cast("type[Model]", class_name), item, tenant, selected) for item in page]
