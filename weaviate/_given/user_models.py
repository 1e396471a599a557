"""Converts pydantic models to the properties of a write. pydantic is imported only if the program uses it."""

from __future__ import annotations

import datetime
import uuid as uuid_lib
from decimal import Decimal
from numbers import Number
from typing import TYPE_CHECKING, Any, cast

from weaviate._core.arguments import class_name_of
from weaviate._core.objects import Base64, ExtraRow
from weaviate._given.changed_defaults import changed_in_place
from weaviate._given.orm_rows import is_table_model, log_unwritten, reload_expired
from weaviate.types import TypedClass, is_mapping

if TYPE_CHECKING:
    from collections.abc import Collection, Iterable, Mapping

    from weaviate._given.row_names import RowNames
    from weaviate.connect.base_connection import BaseConnection
    from weaviate.types import UUID, ClassName, JsonObject


def is_pydantic(value: object) -> bool:
    """Return True for an object of a pydantic model."""
    return type(value) is not dict and hasattr(type(value), "model_dump")


def plain_object(
    data_object: object,
    class_name: ClassName | None,
    uuid: UUID | None,
    *,
    only_given: bool = False,
    computed: Collection[str] = (),
) -> tuple[Any, UUID | None]:
    """Return the data to write and its uuid. A pydantic model becomes a dict, and other objects are unchanged.

    The argument `uuid` takes precedence over the object's own uuid. `model_properties` describes the keywords.
    """
    if type(data_object) is ExtraRow:
        data_object.check_class(None if class_name is None else class_name_of(class_name))
    if not is_pydantic(data_object):
        if uuid is None:
            return data_object, own_uuid(data_object)
        return data_object, uuid
    is_typed = isinstance(class_name, type)
    properties = model_properties(data_object, class_name, only_given=only_given, computed=computed, has_ints=is_typed)
    own = properties.pop("id", None)
    if own is None and has_uuid_field(properties, class_name):
        own = properties.pop("uuid")
    if uuid is None:
        return properties, own
    return properties, uuid


def has_uuid_field(values: JsonObject, class_name: ClassName | None) -> bool:
    """Return True if a model has a field `uuid` that is no property of the typed class. `into` puts the uuid there."""
    if not (isinstance(class_name, type) and "uuid" in values):
        return False
    from weaviate.classes.record import find_property

    return find_property(cast("Any", class_name), "uuid") is None


def own_uuid(data_object: object) -> str | None:
    """Return the uuid of an `ExtraRow`, or that of a typed object if it was given, as in `Ticket(uuid=...)`."""
    if type(data_object) is ExtraRow:
        return data_object.uuid
    if type(data_object) is dict or not isinstance(data_object, TypedClass):
        return None
    from weaviate.classes.record import given_uuid

    return given_uuid(cast("Any", data_object))


def row_names(class_name: object, connection: BaseConnection) -> RowNames | None:
    """Return the `RowNames` that converts and checks dict keys for a typed class, or None for a plain class name."""
    if not (isinstance(class_name, type) and issubclass(class_name, TypedClass)):
        return None
    from weaviate._given.row_names import RowNames

    return RowNames(class_name, connection)


def check_typed_arguments(class_name: object, *arguments: object) -> None:
    """Raise `ValueError` if a typed class gets a filter or a property of another one. A plain name may be an alias."""
    if isinstance(class_name, type) and issubclass(class_name, TypedClass):
        from weaviate.classes.typed_conditions import check_own_properties

        check_own_properties(cast("Any", class_name), arguments)


def has_required(class_name: object) -> bool:
    """Return True for a typed class that has required properties, also inside its nested objects."""
    return bool(getattr(class_name, "_checked", None))


def check_required(
    properties: Mapping[str, Any], data_object: object, class_name: object, *, is_update: bool = False
) -> None:
    """Raise `ValueError` if the `properties` of a write leave a required property without a value.

    The typed class is that of `data_object`, or else `class_name`. Without a typed class, nothing is required.
    """
    model: Any = type(data_object) if isinstance(data_object, TypedClass) else class_name
    if has_required(model):
        from weaviate.classes.required import check_values

        check_values(model._checked, properties, is_update=is_update)


def pop_references(properties: JsonObject, data_object: object, class_name: Any) -> dict[str, list[JsonObject]]:
    """Remove the references from the `properties` of an update, and return them so that they can be replaced.

    The server would append references that stay in a patch. References to several classes are not removed: a result of
    `into` has only the targets of the classes that its model names, so replacing would lose the other targets. The
    result is empty unless `data_object` is a pydantic model or an `ExtraRow`, and `class_name` is a typed class.
    """
    is_extra_row = type(data_object) is ExtraRow
    if not (isinstance(class_name, type) and (is_extra_row or is_pydantic(data_object))):
        return {}
    from weaviate.classes.record import properties_of

    known = properties_of(cast("Any", class_name)).items()
    if is_extra_row:  # it has the targets of all classes
        names = [name for name, item in known if item.is_reference]
    else:
        names = [name for name, item in known if len(getattr(item, "targets", ())) == 1]
    return {name: properties.pop(name) for name in names if properties.get(name) is not None}


def model_properties(
    item: Any,
    class_name: ClassName | None = None,
    *,
    only_given: bool = False,
    computed: Collection[str] = (),
    has_ints: bool = False,
) -> JsonObject:
    """Return a pydantic model as a dict whose keys are the aliases of its fields.

    Python names are converted to the server's property names if `class_name` is a typed class, or if the model uses
    `require` or `pick`. `only_given` leaves out the fields that were not set explicitly, and the computed fields
    that `computed` does not name.

    With `has_ints`, a whole `Decimal` becomes an int, which fits `int` properties too. Imports get a float, because
    they derive uuids from it, and convert it later.
    """
    dump = dump_model(item, only_given=only_given, computed=computed)
    return properties_of_dump(dump, item, class_name, has_ints=has_ints)


def dump_model(item: Any, *, only_given: bool, computed: Collection[str]) -> JsonObject:
    """Return the `model_dump` of the fields that `model_properties` describes."""
    include = {*item.model_fields_set, *changed_in_place(item), *computed} if only_given else None
    if is_table_model(item.__class__):
        reload_expired(item, include)
        log_unwritten(item, include)
    dump: JsonObject = item.model_dump(by_alias=True, include=include)
    return dump


def properties_of_dump(
    dump: JsonObject, item: Any, class_name: ClassName | None, *, has_ints: bool = False
) -> JsonObject:
    """Convert the dump of the pydantic model `item` to properties, as `model_properties` describes."""
    values: JsonObject = _plain(dump, has_ints)
    if not isinstance(class_name, type) and not hasattr(item, "__weaviate_fields__"):
        return values
    from weaviate.classes.result_classes import with_server_names

    return with_server_names(values, item, class_name if isinstance(class_name, type) else None)


def _has_same_hash_everywhere(value: object) -> bool:
    """Return True for a number, a uuid or a time with a zone. A set of these has the same order in every process."""
    return isinstance(value, (Number, uuid_lib.UUID)) or getattr(value, "tzinfo", None) is not None


def _list_of_set(values: Collection[object], has_ints: bool) -> list[Any]:
    """Sort a set whose order differs between processes. Other sets keep theirs, because uuids are derived from it."""
    items = [_plain(item, has_ints) for item in values]
    return items if all(map(_has_same_hash_everywhere, values)) else sorted(items, key=str)


def _plain(value: Any, has_ints: bool) -> Any:
    """Convert a value of a pydantic model to a value that the client can serialize as JSON.

    Floats and datetimes are unchanged, so that NaN and a missing time zone raise the same errors as in a dict.
    """
    if value is None or isinstance(value, (str, int, float, datetime.date)) or hasattr(value, "tolist"):
        return value
    if is_mapping(value):
        return {key: _plain(item, has_ints) for key, item in value.items()}
    if isinstance(value, (set, frozenset)):
        return _list_of_set(cast("Collection[object]", value), has_ints)
    if isinstance(value, (list, tuple)):
        return [_plain(item, has_ints) for item in cast("Iterable[object]", value)]
    if isinstance(value, bytes):
        return Base64.of(value)
    if isinstance(value, Decimal):
        number = float(value)
        if Decimal(str(number)) != value:  # it would lose precision, so it is treated as in a dict
            return value
        is_small_int = number.is_integer() and abs(number) <= 2**53
        return int(number) if has_ints and is_small_int else number
    from pydantic_core import to_jsonable_python

    from weaviate.classes.record import Ref

    return cast("Any", value) if isinstance(value, Ref) else to_jsonable_python(value)
