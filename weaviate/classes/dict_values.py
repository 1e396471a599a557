"""Converts the values in a dict that is written to a typed class, as the constructor of that class does.

A dict may also hold the server's own JSON, such as a date as text or a beacon. So a value that the constructor would
refuse stays as it is, and the JSON encoder or the server decides on it.
"""

from collections.abc import Iterable, Mapping
from decimal import Decimal
from types import NoneType
from typing import Any
from uuid import UUID

from weaviate._core.arguments import is_uuid, property_name_of
from weaviate.classes.property import TypedProperty
from weaviate.classes.record import Model, Record, Ref, properties_of, uuid_of
from weaviate.classes.relations import ObjectList, Reference
from weaviate.classes.scalars import ListProperty
from weaviate.types import JsonObject, is_list_or_tuple, is_mapping

_JSON_SCALARS = frozenset({str, int, float, bool, NoneType})
_TARGETS: tuple[type, ...] = (Model, Ref, UUID)


def encode_values(kind: type[Record], values: Mapping[Any, Any]) -> JsonObject:
    """Return a copy of `values`, which has the server's names, with the JSON for each Python value."""
    encoded = dict(values)
    known = properties_of(kind)
    for name, value in values.items():
        if value.__class__ in _JSON_SCALARS:
            continue
        property_ = known.get(name) or known.get(property_name_of(str(name)))
        if property_ is not None:
            encoded[name] = encode_value(property_, value)
    return encoded


def encode_value(property_: TypedProperty, value: Any) -> Any:
    """Return the JSON for the value of a property. Raises `TypeError` for a wrong decimal or a wrong reference."""
    if is_list_or_tuple(value):
        if not property_.is_reference and _JSON_SCALARS.issuperset(map(type, value)):
            return value
        return [_encode_item(property_, item) for item in value]
    if not _takes_list(property_):
        return _encode_item(property_, value)
    if is_other_iterable(value.__class__) or isinstance(value, (Decimal, *_TARGETS)):
        return property_.encode(value)  # for a single value, this raises the constructor's error
    return value


def is_other_iterable(kind: type[object]) -> bool:
    """Return True for a type that a constructor takes as a list, but JSON does not, such as a set or a queryset."""
    if issubclass(kind, (list, tuple, str, bytes, Mapping)) or hasattr(kind, "tolist") or hasattr(kind, "to_dict"):
        return False
    return issubclass(kind, Iterable)


def with_target_uuids(value: Any) -> Any:
    """Return the value of a cross-reference with the uuid in place of each typed object or `Author.ref(uuid)`."""
    if is_list_or_tuple(value):
        return [with_target_uuids(item) for item in value]
    if isinstance(value, Model):
        return uuid_of(value)
    return value.id if isinstance(value, Ref) else value


def _takes_list(property_: TypedProperty) -> bool:
    return isinstance(property_, (ListProperty, ObjectList, Reference))


def _encode_item(property_: TypedProperty, item: Any) -> Any:
    """Return the JSON for a single value, or for one item of a list."""
    if property_.is_reference:
        is_target = isinstance(item, _TARGETS) or (isinstance(item, str) and is_uuid(item))
        return property_.encode([item])[0] if is_target else item
    if item.__class__ in _JSON_SCALARS:
        return item
    if nested := getattr(property_, "kind", None):
        return encode_values(nested, item) if is_mapping(item) else item
    raw = property_.codec.encode(item)
    if raw is None and isinstance(item, Decimal):
        raise property_.wrong_type(item, property_.codec.expected)
    return item if raw is None else raw
