"""What a typed object knows about itself, in reads and writes: its uuid, its tenant, and whether it was read."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, cast

from weaviate.connect.vector_arrays import with_arrays
from weaviate.types import TypedClass
from weaviate.warnings import Warnings

if TYPE_CHECKING:
    from weaviate.classes.record import Model
    from weaviate.connect.flow import Flow
    from weaviate.types import ClassName, JsonObject


def tenant_of(tenant: str | None, default: str | None, *subjects: object) -> str | None:
    """Return the tenant of a call: the given one, that of a typed object, or `default`, which is that of the client.

    `subjects` are the object and the class of the call. A typed class without tenants does not get the default.
    """
    if tenant is not None:
        return tenant
    for subject in subjects:
        kind = subject if isinstance(subject, type) else type(subject)
        if not issubclass(kind, TypedClass):
            continue
        if not cast("type[Model]", kind).__multi_tenant__:
            return None
        own: str | None = None if subject is kind else cast("Any", subject).additional.tenant
        if own is not None and default not in {None, own}:
            raise ValueError(
                f"this {kind.__name__} belongs to the tenant {own!r}, the client is for {default!r}: pass tenant= to "
                "choose one"
            )
        return own or default
    return default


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


def typed(
    class_name: ClassName | None, flow: Flow[JsonObject | None], tenant: str | None, *, arrays: bool
) -> Flow[Any]:
    """Return the object that a flow returns, as an object of `class_name` if that is a typed class."""
    found = yield from flow
    return None if found is None else typed_page(class_name, [found], tenant, arrays=arrays)[0]


def typed_list(
    class_name: ClassName | None, flow: Flow[JsonObject | None], tenant: str | None, *, arrays: bool
) -> Flow[Any]:
    """Return the page that a flow returns, as a list of objects if `class_name` is a typed class."""
    page = yield from flow
    found = typed_page(class_name, (page or {}).get("objects") or [], tenant, arrays=arrays)
    if isinstance(class_name, type):
        return found
    return page | {"objects": found} if page and found else page


def typed_page(
    class_name: ClassName | None, page: list[JsonObject], tenant: str | None, *, arrays: bool = False
) -> list[Any]:
    """Return the objects of a page, as objects of `class_name` if that is a typed class. `arrays` is for vectors."""
    if arrays:
        page = [with_arrays(item) for item in page]
    if not isinstance(class_name, type):
        return page
    from weaviate.classes.record import from_stored

    return [from_stored(cast("type[Model]", class_name), item, tenant) for item in page]
