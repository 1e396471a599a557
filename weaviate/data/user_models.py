"""Objects of pydantic models as the properties of writes. pydantic is imported only by programs that use it."""

from __future__ import annotations

import base64
import datetime
from decimal import Decimal
from typing import TYPE_CHECKING, Any, cast

from weaviate.types import TypedClass, is_mapping

if TYPE_CHECKING:
    from collections.abc import Iterable

    from weaviate.classes.row_names import RowNames
    from weaviate.connect.base_connection import BaseConnection
    from weaviate.types import UUID, ClassName, JsonObject


def is_pydantic(value: object) -> bool:
    """Return True for an object of a pydantic model."""
    return type(value) is not dict and hasattr(type(value), "model_dump")


def plain_object(
    data_object: object, class_name: ClassName | None, uuid: UUID | None, *, only_given: bool = False
) -> tuple[Any, UUID | None]:
    """Return the properties of a pydantic model, or any other object as it is. `uuid` comes before its own."""
    if not is_pydantic(data_object):
        return data_object, own_uuid(data_object) if uuid is None else uuid
    properties = model_properties(data_object, class_name, only_given=only_given)
    own = properties.pop("id", None)
    if own is None and isinstance(class_name, type) and "uuid" in properties:  # as `into` fills it
        from weaviate.classes.record import find_property

        own = None if find_property(cast("Any", class_name), "uuid") else properties.pop("uuid")
    return properties, own if uuid is None else uuid


def own_uuid(data_object: object) -> str | None:
    """Return the uuid of `Ticket(uuid=...)`, and None for any other object."""
    if type(data_object) is dict or not isinstance(data_object, TypedClass):
        return None
    from weaviate.classes.record import given_uuid

    return given_uuid(cast("Any", data_object))


def row_names(class_name: object, connection: BaseConnection) -> RowNames | None:
    """Return what maps and checks the names of rows, if the class is a typed one."""
    if not (isinstance(class_name, type) and issubclass(class_name, TypedClass)):
        return None
    from weaviate.classes.row_names import RowNames

    return RowNames(class_name, connection)


def pop_references(properties: JsonObject, data_object: object, class_name: Any) -> dict[str, list[JsonObject]]:
    """Remove and return the references that an update by a pydantic model replaces. Servers would append them.

    Those to several classes stay, because a result of `into` has only the targets of the classes that it names.
    """
    if not (is_pydantic(data_object) and isinstance(class_name, type)):
        return {}
    from weaviate.classes.record import properties_of

    known = properties_of(cast("Any", class_name)).items()
    names = [name for name, item in known if len(getattr(item, "targets", ())) == 1]
    return {name: properties.pop(name) for name in names if properties.get(name) is not None}


def model_properties(item: Any, class_name: ClassName | None = None, *, only_given: bool = False) -> JsonObject:
    """Return an object of a pydantic model as a dict, with the aliases of its fields.

    A typed class turns Python's names into the server's, as do `require` and `pick`. `only_given` leaves out the fields
    that have their default.
    """
    include = item.model_fields_set if only_given else None
    values: JsonObject = _plain(item.model_dump(by_alias=True, include=include))
    if not isinstance(class_name, type) and not hasattr(item, "__weaviate_fields__"):
        return values
    from weaviate.classes.result_classes import with_server_names

    return with_server_names(values, item, class_name if isinstance(class_name, type) else None)


def _plain(value: Any) -> Any:
    """Return JSON values. Floats and datetimes stay, so that NaN and a missing time zone are refused as in dicts."""
    if value is None or isinstance(value, (str, int, float, datetime.date)) or hasattr(value, "tolist"):
        return value
    if is_mapping(value):
        return {key: _plain(item) for key, item in value.items()}
    if isinstance(value, (list, tuple, set, frozenset)):
        return [_plain(item) for item in cast("Iterable[object]", value)]
    if isinstance(value, bytes):
        return base64.b64encode(value).decode()
    if isinstance(value, Decimal):  # one that a float would change is refused, as in dicts
        return float(value) if Decimal(str(float(value))) == value else value
    from pydantic_core import to_jsonable_python

    return to_jsonable_python(value)
