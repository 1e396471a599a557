"""Decides which computed fields of a pydantic model an update writes. pydantic never counts them as set."""

from collections.abc import Mapping
from typing import Any

from weaviate._core.arguments import class_name_of, property_name_of
from weaviate._core.definitions import properties_by_name, reference_targets
from weaviate._core.log_once import log_once
from weaviate._server.catalog import ClassLookUp, look_up_class
from weaviate.connect.flow import Flow
from weaviate.types import ClassName


def computed_columns(item: Any, class_name: Any) -> dict[str, str]:
    """Return the key that `model_properties` gives each computed field, by the field's name.

    The result is empty for a model with unset fields, because it would compute from their defaults. It lacks a field
    that is None because of an unset private attribute. Only a model with such an attribute is computed here.
    """
    model = item.__class__
    fields: Mapping[str, Any] = getattr(model, "model_computed_fields", {})
    if not fields:
        return {}
    if not item.model_fields_set.issuperset(model.model_fields):
        _log_reason(model.__name__, "some fields of the model are not set. To write them, set all fields")
        return {}
    keys = {name: info.alias or name for name, info in fields.items() if not _is_unset(item, name)}
    if not isinstance(class_name, type):
        return keys
    from weaviate._given.row_names import names_in_python

    in_python = names_in_python(class_name)
    return {name: in_python.get(key, key) for name, key in keys.items()}


def _is_unset(item: Any, name: str) -> bool:
    """Return True if a computed field is None, and reads a private attribute that is None. It would erase a value."""
    private: dict[str, Any] = getattr(item, "__pydantic_private__", None) or {}
    if all(value is not None for value in private.values()) or getattr(item, name) is not None:
        return False
    probe = item.model_copy()
    probe.__pydantic_private__ = {key: value for key, value in private.items() if value is not None}
    try:
        getattr(probe, name)
    except AttributeError:
        return True
    return False


def takes_computed(name: str | None, class_name: Any, found: ClassLookUp) -> bool:
    """Return True if an update may write a computed field to the property `name`, because the class has it.

    A `--strict` typed class must have it too. If the client may not read the class, the typed class alone decides.
    """
    is_declared = _is_declared(name, class_name)
    if getattr(class_name, "__strict__", False) and not is_declared:
        return False
    if found.definition is not None:
        return name in properties_by_name(found.definition)
    if found.may_exist and not isinstance(class_name, type):
        _log_reason(class_name, "the client may not read that class. To write them, pass a typed class or a dict")
    return is_declared


def _is_declared(name: str | None, class_name: Any) -> bool:
    if not isinstance(class_name, type):
        return False
    from weaviate.classes.record import properties_of

    return name in properties_of(class_name)


def find_stored_fields(columns: Mapping[str, str], class_name: ClassName) -> Flow[list[str]]:
    """Read the class, and return those fields of `computed_columns` for which it has a property."""
    found = yield from look_up_class(class_name_of(class_name), node_first=True)
    fields = [name for name, key in columns.items() if takes_computed(property_name_of(key), class_name, found)]
    kept = [name for name in fields if not _is_appended(property_name_of(columns[name]), class_name, found)]
    if kept != fields:
        _log_reason(class_name_of(class_name), "they are references. To replace them, use batch.update_objects")
    return kept


def _is_appended(name: str, class_name: Any, found: ClassLookUp) -> bool:
    """Return True for a cross-reference that an update does not replace. Each update would add it again."""
    if not _is_declared(name, class_name):
        return name in reference_targets(found.definition or {})
    from weaviate.classes.record import properties_of

    return len(getattr(properties_of(class_name)[name], "targets", ())) > 1


def _log_reason(subject: str, reason: str) -> None:
    log_once(f"Computed fields of {subject} keep their stored values in an update, because {reason}")
