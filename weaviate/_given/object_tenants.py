"""Chooses the tenant of a call from its argument, its objects and the client's default."""

from __future__ import annotations

from collections.abc import Iterable
from typing import TYPE_CHECKING, Any, cast

from weaviate._core.arguments import tenant_name_of
from weaviate._core.objects import ExtraRow
from weaviate.exceptions import WriteRefusedError
from weaviate.types import JsonObject, TypedClass, is_object

if TYPE_CHECKING:
    from weaviate.classes.record import Model


def tenant_of(tenant: str | None, default: str | None, *subjects: object, targets: Iterable[object] = ()) -> str | None:
    """Return the tenant of a call: `tenant` if given, else the typed object's tenant, else the client's `default`.

    `subjects` are the object and the class of the call. `targets` are the objects that a reference points to. For a
    typed class without multi-tenancy, the default is not used. Unless `tenant` is given, raises `ValueError` if the
    objects and the default disagree about the tenant.
    """
    if tenant is not None:
        return tenant_name_of(tenant)
    chosen = default
    for subject in subjects:
        if getattr(subject, "__multi_tenant__", None) is False:
            return None
        if isinstance(subject, TypedClass):
            if chosen is None:
                from weaviate.classes.record_writes import refuse_if_moved

                refuse_if_moved(cast("Model", subject), None)
            chosen = check_tenant(subject, chosen)
        elif type(subject) is ExtraRow:
            chosen = check_tenant(subject, chosen)
    for target in targets:
        if not isinstance(target, str):
            check_tenant(target, chosen)
    return chosen


def check_tenant(item: object, implied: str | None) -> str | None:
    """Return the tenant of a typed object or a row, or `implied` if the item has no tenant.

    This is for calls without an explicit tenant. `implied` is the tenant that the call would use otherwise, such as the
    client's default. Raises `ValueError` if the item belongs to a different tenant.
    """
    own: str | None = None
    if isinstance(item, TypedClass):
        own = cast("Any", item).additional.tenant
        if own and implied not in {None, own} and _is_seed(cast("Model", item)):
            return implied
    elif type(item) is ExtraRow:
        own = item.tenant
    elif is_object(item) and "tenant" in item and is_stored_object(item):
        own = tenant_name_of(cast("str", item["tenant"]))
    if own and implied not in {None, own}:
        raise WriteRefusedError(
            f"this object belongs to the tenant {own!r}, the call is for {implied!r}: pass tenant= to choose one"
        )
    return own or implied


def _is_seed(model: Model) -> bool:
    from weaviate.classes.record import origin_of

    return origin_of(model).is_seed


def is_stored_object(row: JsonObject) -> bool:
    """Return True if a dict is a complete object as `data_object.get` returns it, and not only its properties."""
    return {"class", "id", "properties"} <= row.keys()
