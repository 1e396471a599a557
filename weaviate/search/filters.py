"""Translate a GraphQL `where` argument to the filters of a gRPC search message."""

from __future__ import annotations

import re
from collections.abc import Sequence
from contextlib import suppress
from datetime import UTC, datetime, timedelta
from typing import TYPE_CHECKING, Any

from weaviate._core.uuids import uuid_spellings
from weaviate.exceptions import QueryTypeError, QueryValueError
from weaviate.types import JsonObject, is_list

if TYPE_CHECKING:
    from weaviate.connect.protobuf import messages
    from weaviate.search.fields import Content

_OPERATORS: dict[str, messages.FiltersOperator] = {
    "And": "OPERATOR_AND",
    "ContainsAll": "OPERATOR_CONTAINS_ALL",
    "ContainsAny": "OPERATOR_CONTAINS_ANY",
    "ContainsNone": "OPERATOR_CONTAINS_NONE",
    "Equal": "OPERATOR_EQUAL",
    "GreaterThan": "OPERATOR_GREATER_THAN",
    "GreaterThanEqual": "OPERATOR_GREATER_THAN_EQUAL",
    "IsNull": "OPERATOR_IS_NULL",
    "LessThan": "OPERATOR_LESS_THAN",
    "LessThanEqual": "OPERATOR_LESS_THAN_EQUAL",
    "Like": "OPERATOR_LIKE",
    "Not": "OPERATOR_NOT",
    "NotEqual": "OPERATOR_NOT_EQUAL",
    "Or": "OPERATOR_OR",
    "WithinGeoRange": "OPERATOR_WITHIN_GEO_RANGE",
}
_VALUES = {
    "valueBoolean": "valueBoolean",
    "valueDate": "valueText",
    "valueInt": "valueInt",
    "valueNumber": "valueNumber",
    "valueString": "valueText",
    "valueText": "valueText",
}
_VALUE_KEYS = frozenset({*_VALUES, "valueGeoRange"})
_TIMES = frozenset({"_creationTimeUnix", "_lastUpdateTimeUnix"})
_EPOCH = datetime(1970, 1, 1, tzinfo=UTC)
# The range of a date, from the year 1 to the year 9999, in milliseconds since the Unix epoch.
_MIN_MILLISECONDS = -62_135_596_800_000
_MAX_MILLISECONDS = 253_402_300_799_999


def filter_message(where: Content) -> messages.Filters:
    """Translate a `where` filter, including its nested operands, to a `Filters` message."""
    operator = where.take_choice("operator", _OPERATORS, required=True)
    if "operands" in where:
        if keys := where.among({"path", *_VALUE_KEYS}):
            raise QueryTypeError(f"{where.name} has both operands and {keys[0]}: give each condition its own operand")
        return {"operator": operator, "filters": where.translate_each("operands", filter_message)}
    path = where.take_list("path")
    if not path:
        raise QueryValueError(f"{where.name} has neither a path nor operands")
    if len(path) % 2 == 0:
        raise QueryValueError(f"{where.name}.path is {path}: a reference is followed by a class and a property")
    keys = where.among(_VALUE_KEYS)
    if len(keys) > 1:
        raise QueryValueError(f"{where.name} has {' and '.join(keys)}: give one value")
    message: messages.Filters = {"operator": operator, "target": _target(path)}
    if keys and keys[0] in _VALUES:
        message.update(_value(_VALUES[keys[0]], where.take(keys[0]), is_time=path[-1] in _TIMES))
    message["valueGeo"] = where.translate("valueGeoRange", geo_range_message)
    return message


def deletion_message(name: str, tenant: str | None, level: str | None, where: JsonObject) -> JsonObject:
    """Return the gRPC message that deletes the objects of the class `name` that match a validated filter.

    `level` is the consistency level. The message asks the server to list each matching object in its reply.
    """
    from weaviate.search.fields import translated  # imports of objects load this module, and need no graphql-core

    return {
        "collection": name,
        "filters": translated("where", where, filter_message),
        "verbose": True,
        "tenant": tenant,
        "consistencyLevel": level and f"CONSISTENCY_LEVEL_{level}",
    }


def uuid_filter(uuids: Sequence[str], also: messages.Filters | None = None) -> messages.Filters:
    """Return a filter that matches the objects with these uuids. If `also` is given, they must match `also` too."""
    if also is not None:
        return {"operator": "OPERATOR_AND", "filters": [also, uuid_filter(uuids)]}
    values = uuid_spellings(uuids)
    return {"operator": "OPERATOR_CONTAINS_ANY", "target": {"property": "_id"}, "valueTextArray": {"values": values}}


def _target(path: list[Any]) -> messages.FilterTarget:
    """Translate the path of a filter to a `FilterTarget` message.

    The path is either one property name, or follows cross-references, as in `["writtenBy", "Author", "name"]`.
    """
    if len(path) < 3:
        return {"property": "_id" if path[0] == "id" else path[0]}
    return {"multiTarget": {"on": path[0], "targetCollection": path[1], "target": _target(path[2:])}}


def _value(field: str, value: Any, *, is_time: bool) -> Any:
    """Return the message field for the value of a filter, such as `{"valueInt": 1}`, or `valueIntArray` for a list.

    `is_time` is True for a filter on the creation time or update time of objects.
    """
    values = value if is_list(value) else [value]
    if field == "valueInt":
        values = [_whole_number(item) for item in values]
    elif is_time:
        values = [_date(item) for item in values]
    if field == "valueText" and not all(isinstance(item, str) for item in values):
        raise QueryTypeError(f"valueText and valueDate must be strings, {value!r:.80} was given")
    return {f"{field}Array": {"values": values}} if is_list(value) else {field: values[0]}


def _whole_number(value: Any) -> int:
    with suppress(OverflowError, TypeError, ValueError):
        number = int(value)
        is_lossless = isinstance(value, str) or number == value
        if is_lossless and type(value) is not bool and -(2**63) <= number < 2**63:
            return number
    raise QueryValueError(f"valueInt must be a whole number of 64 bits, {value!r:.80} was given")


def _date(value: Any) -> Any:
    """Convert a Unix time in milliseconds to an RFC 3339 date. Any other value is returned unchanged.

    In a gRPC message, a filter on the creation time or update time accepts only RFC 3339 dates.
    """
    text = str(value)
    if not re.fullmatch("-?[0-9]{1,100}", text):
        return value
    milliseconds = min(max(int(text), _MIN_MILLISECONDS), _MAX_MILLISECONDS)
    moment = _EPOCH + timedelta(milliseconds=milliseconds)
    return moment.isoformat(timespec="milliseconds").replace("+00:00", "Z")


def geo_range_message(geo_range: Content) -> messages.GeoCoordinatesFilter:
    """Translate `valueGeoRange` to a message with a latitude, a longitude and a maximum distance."""
    if "geoCoordinates" not in geo_range or "distance" not in geo_range:
        raise QueryTypeError(f"{geo_range.name} needs the keys geoCoordinates and distance")
    latitude, longitude = geo_range.translate("geoCoordinates", lambda at: (at.take("latitude"), at.take("longitude")))
    distance = geo_range.translate("distance", lambda distance: distance.take("max"))
    return {"latitude": latitude, "longitude": longitude, "distance": distance}
