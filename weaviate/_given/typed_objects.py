"""What a write takes from an object of a typed class: its class, its uuid, its values and its revision."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import TYPE_CHECKING, Any, NamedTuple, cast

from weaviate._core.arguments import class_name_of
from weaviate.types import AnyDict, ClassName, JsonObject, TypedClass, VectorInput

if TYPE_CHECKING:
    from weaviate.classes.record import Model


def typed_object(value: object) -> Model | None:
    """Return `value` if it is an object of a typed class, and None otherwise."""
    return cast("Model", value) if isinstance(value, TypedClass) else None


def model_of(data_object: object, class_name: object) -> type[Model] | None:
    """Return the typed class of a call, or None."""
    kind = type(data_object) if isinstance(data_object, TypedClass) else class_name
    return cast("type[Model]", kind) if isinstance(kind, type) and issubclass(kind, TypedClass) else None


def class_and_properties(
    data_object: AnyDict | Model, class_name: ClassName | None, tenant: str | None
) -> tuple[str, AnyDict]:
    """Return the class name and the properties to write.

    For an object of a typed class, raises `ValueError` if `class_name` names another class or a required tenant is
    missing.
    """
    if not isinstance(data_object, TypedClass):
        return class_after_object(class_name), data_object
    from weaviate.classes.record import payload_of

    return class_of_typed(data_object, class_name, tenant), payload_of(data_object)


def whole_values(typed: Model) -> JsonObject:
    """Return the properties that replace a stored object. Raises `ValueError` if the object has only some of them."""
    from weaviate.classes.record import payload_of, require_complete

    require_complete(typed)
    return payload_of(typed)


def class_after_object(class_name: Any) -> str:
    """Return the class name. Raises `TypeError` for a dict, which suggests that the arguments were swapped."""
    if type(class_name) is dict:
        raise TypeError('class_name must be str, dict was given: the object comes first, as in ({...}, "Article")')
    return class_name_of(class_name)


def class_of_typed(typed: Model, class_name: ClassName | None, tenant: str | None) -> str:
    """Return the class name of a typed object. Raises `ValueError` if `class_name` differs or a tenant is missing."""
    name = type(typed).__collection__
    if class_name is not None and class_name_of(class_name) != name:
        other = class_name_of(class_name)
        raise ValueError(
            f"the object is of class {name}, not {other}: create it with a typed class for {other}, from your module "
            f"or from weaviate.classes.with_class_name. To copy stored objects, import the result of "
            f"data_object.export({name!r}, vectors=True). If you mean to change {name}, pass {name} as the class"
        )
    if tenant is None and type(typed).__multi_tenant__:
        raise ValueError(f"{name} is multi-tenant: tenant is required")
    return name


def uuid_of_typed(typed: Model, tenant: str | None) -> str:
    """Return the uuid of a typed object. Raises `ValueError` if it is a copy's, and `tenant` has the original."""
    from weaviate.classes.record import uuid_of
    from weaviate.classes.record_writes import refuse_if_moved

    refuse_if_moved(typed, tenant)
    return uuid_of(typed)


def read_uuid_of(data_object: object, tenant: str | None) -> str | None:
    """Return the uuid of a typed object that was read from this tenant, and None for any other object."""
    if not isinstance(data_object, TypedClass):
        return None
    from weaviate.classes.record import knows_uuid, origin_of, uuid_of

    model = cast("Model", data_object)
    is_read = origin_of(model).was_read and tenant in {None, origin_of(model).tenant}
    return uuid_of(model) if is_read and knows_uuid(model) else None


class Sent(NamedTuple):
    """A typed object, and its revision when a write took its values. Later changes stay unsaved."""

    model: Model
    revision: int

    @classmethod
    def of(cls, data_object: object) -> Sent | None:
        """Note the revision of a typed object. Return None for other objects."""
        if not isinstance(data_object, TypedClass):
            return None
        from weaviate.classes.record import revision_of

        model = cast("Model", data_object)
        return cls(model, revision_of(model))

    def undo(self, uuid: str, tenant: str | None) -> Callable[[], None] | None:
        """Return a function that undoes the next `mark_stored`, or None if the object has no changes to lose."""
        log = cast("Any", self.model)._log
        if log is None:
            return None
        place = tenant, uuid
        return partial(log.undo_write, place, self.revision, log.saved, log.saved_before, log.places.get(place, 0))

    def mark_stored(
        self, uuid: str, tenant: str | None, vector: VectorInput | None, *, skips_existing: bool = False
    ) -> None:
        """Record the write on the object. `skips_existing` is True in an import with `if_exists="skip"`."""
        from weaviate.classes.record_writes import mark_stored

        mark_stored(self.model, (tenant, uuid), self.revision, vector, skips_existing=skips_existing)
