"""Cross-references of single objects: the arguments that name them, and the flows that change them."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import TYPE_CHECKING, Any, NamedTuple, cast

from weaviate._core.arguments import beacon_of, check_type, target_of
from weaviate._core.definitions import reference_targets, section
from weaviate._server.aliases import class_to_ask
from weaviate._server.catalog import Catalog, is_hidden
from weaviate._server.objects import classes_with_object, despite_other_writes, expect_object, get_object, scoped
from weaviate.connect.encoding import render_path
from weaviate.connect.flow import Flow
from weaviate.exceptions import UnexpectedStatusCodeException, WriteRefusedError
from weaviate.types import UUID, ClassName, TypedClass, is_list, is_object

if TYPE_CHECKING:
    from weaviate.classes.record import Model
    from weaviate.classes.relations import ReferenceExpression
    from weaviate.connect.operations import Operation


# Arguments


def reference_name(reference: str | ReferenceExpression[Any, Any]) -> str:
    """Return the server's name of a cross-reference: "hasAuthors" for both "hasAuthors" and `Article.has_authors`."""
    if isinstance(reference, str):
        return reference
    if not hasattr(reference, "on"):
        return check_type(reference, str, "from_property_name")
    from weaviate.classes.expressions import own_name

    return own_name(reference, "from_property_name")


def source_class(source: UUID | Model, reference: object, class_name: ClassName | None) -> ClassName | None:
    """Return `class_name`, or the class of a typed cross-reference if the call has only the uuid of its source."""
    declared: Any = getattr(reference, "_property", None)
    if declared is None or class_name is not None or isinstance(source, TypedClass):
        return class_name
    return cast("ClassName | None", declared.class_of(reference))


def has_one_target(reference: object) -> bool:
    """Return True for a typed cross-reference that leads to a single class, so that its targets need no class name.

    The server adds that name to the beacon. The module's name for it could be wrong, because the source may be in a
    copy of the class or behind an alias, where the property leads to another class.
    https://github.com/weaviate/weaviate/blob/v1.39.0/usecases/objects/references.go#L29-L45
    """
    return len(getattr(reference, "_targets", ())) == 1


def check_targets(reference: object, sources: Iterable[object], targets: Iterable[object]) -> None:
    """Raise `TypeError` if a typed cross-reference can't lead to a typed target. Servers would store it.

    `sources` and `targets` are the arguments of a call that give objects and their classes. Uuids and names of classes
    among them are skipped, because a name may be an alias.
    """
    models = _typed_classes(targets)
    if not models:
        return
    from weaviate.classes.record import properties_of

    declared: Any = getattr(reference, "_property", None)
    if isinstance(reference, str) and (owners := _typed_classes(sources)):
        declared = properties_of(owners[0]).get(reference)
    if declared is not None and declared.is_reference:
        for model in models:
            declared.check_target(model.__collection__)


def _typed_classes(values: Iterable[object]) -> list[type[Model]]:
    """Return the typed classes among `values`, and those of the typed objects."""
    found: list[type[Model]] = []
    for value in values:  # a batch calls this for each reference, and a comprehension costs more
        if not isinstance(value, str):
            kind = value if isinstance(value, type) else type(value)
            if issubclass(kind, TypedClass):
                found.append(cast("type[Model]", kind))
    return found


# Flows


class ReferenceSource(NamedTuple):
    """The object and property that references start from, with the consistency level and tenant of the request."""

    class_name: str | None
    uuid: str
    property_name: str
    consistency_level: str | None
    tenant: str | None


def change_references(
    build: Callable[..., Operation[Any]], source: ReferenceSource, body: Any, action: str, status: int
) -> Flow[None]:
    """Add, delete or replace references of a property. `build` creates the operation."""
    class_name, uuid, name, level, tenant = source
    class_name = class_name or (yield from class_to_ask(uuid, tenant))
    operation = build(class_name or "", uuid, name, body=body, consistency_level=level, tenant=tenant)
    response = yield from despite_other_writes(scoped(operation, class_name))
    expect_object(response, f"{action} of property {name}", class_name, uuid, tenant, status)


def stored_beacons(catalog: Catalog, source: ReferenceSource, uuid: str, class_name: str | None) -> Flow[list[str]]:
    """Return the beacons that delete the references to an object. The call or a stored beacon may lack its class.

    The server deletes only an equal beacon, and adds the class itself only if the property leads to a single one:
    https://github.com/weaviate/weaviate/blob/v1.41.3/usecases/objects/references_delete.go
    """
    given, classless = beacon_of(uuid, class_name), beacon_of(uuid)
    if class_name and source.tenant is not None:  # in a tenant, the server refuses a beacon without a class
        return [given]
    name = source.property_name
    render_path("/{propertyName}", {"propertyName": name})  # refuses a wrong name before the first request
    definition = (yield from catalog.recent_class(source.class_name)) if source.class_name else None
    targets = reference_targets(definition or {}).get(name, [])
    if (definition or class_name) and len(targets) < 2:
        return [given]
    found = yield from _beacons_to(source, uuid)
    if class_name is None:
        _refuse_several_classes(name, uuid, found)
        return found or [given]
    if classless in found and (yield from _classless_leads_to(class_name, uuid, source, targets, found)):
        return [given, classless]
    return [given]


def _refuse_several_classes(name: str, uuid: str, beacons: list[str]) -> None:
    """Refuse a delete without a target's class if the stored beacons of the property `name` name several classes."""
    classes = sorted({each for each, _ in map(target_of, beacons) if each})
    if len(classes) > 1:
        raise WriteRefusedError(
            f"{name} refers to an object {uuid} in each of {' and '.join(classes)}: "
            "pass to_class_name to say which reference to delete"
        )


def _classless_leads_to(
    class_name: str, uuid: str, source: ReferenceSource, targets: list[str], beacons: list[str]
) -> Flow[bool]:
    """Return True if a stored beacon without a class can't lead to any of `targets` other than `class_name`.

    Raises if it may lead to `class_name` or to another class, and none of the stored `beacons` names `class_name`.
    """
    is_named = beacon_of(uuid, class_name) in beacons
    try:
        classes = yield from classes_with_object(uuid, targets, source.consistency_level, source.tenant)
    except UnexpectedStatusCodeException as error:
        if not (is_hidden(error) and is_named):
            raise
        return False  # the beacon may lead to the class that this key can't read
    if set(classes) <= {class_name}:
        return True
    if class_name in classes and not is_named:
        raise WriteRefusedError(
            f"{source.property_name} refers to {uuid} without a class, and each of {' and '.join(classes)} has that "
            "uuid: call reference.update with the targets to keep"
        )
    return False


def _beacons_to(source: ReferenceSource, uuid: str) -> Flow[list[str]]:
    """Return the stored beacons of a property that end with `uuid`, or none if the source may not be read."""
    try:
        stored = yield from get_object(
            source.uuid, source.class_name, consistency_level=source.consistency_level, tenant=source.tenant
        )
    except UnexpectedStatusCodeException as error:
        if not is_hidden(error):
            raise
        return []
    references = section(stored, "properties").get(source.property_name)
    beacons = [item.get("beacon", "") for item in references if is_object(item)] if is_list(references) else []
    return sorted({beacon for beacon in beacons if beacon.lower().endswith(f"/{uuid}")})
