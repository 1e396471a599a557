"""Translate `where` to the filters of a search message."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta
from typing import TYPE_CHECKING, Any

from weaviate.exceptions import QueryValueError
from weaviate.search.fields import Content
from weaviate.types import is_list

if TYPE_CHECKING:
    from weaviate.types import JsonObject

_OPERATORS = {
    "And": "AND",
    "ContainsAll": "CONTAINS_ALL",
    "ContainsAny": "CONTAINS_ANY",
    "ContainsNone": "CONTAINS_NONE",
    "Equal": "EQUAL",
    "GreaterThan": "GREATER_THAN",
    "GreaterThanEqual": "GREATER_THAN_EQUAL",
    "IsNull": "IS_NULL",
    "LessThan": "LESS_THAN",
    "LessThanEqual": "LESS_THAN_EQUAL",
    "Like": "LIKE",
    "Not": "NOT",
    "NotEqual": "NOT_EQUAL",
    "Or": "OR",
    "WithinGeoRange": "WITHIN_GEO_RANGE",
}
_VALUES = {
    "valueBoolean": "valueBoolean",
    "valueDate": "valueText",
    "valueInt": "valueInt",
    "valueNumber": "valueNumber",
    "valueString": "valueText",
    "valueText": "valueText",
}
_TIMES = frozenset({"_creationTimeUnix", "_lastUpdateTimeUnix"})
_EPOCH = datetime(1970, 1, 1, tzinfo=UTC)
_FIRST, _LAST = -62_135_596_800_000, 253_402_300_799_999
"""The milliseconds of the years 1 to 9999, which dates can have."""


def filter_message(where: Any, name: str = "where") -> JsonObject:
    """Return the message for a filter, with its operands."""
    with Content(name, where) as content:
        operator = content.take("operator")
        if operator not in _OPERATORS:
            raise QueryValueError(f"{name}.operator is {operator!r}: it must be one of {', '.join(_OPERATORS)}")
        message: JsonObject = {"operator": f"OPERATOR_{_OPERATORS[operator]}"}
        operands = content.take_list("operands")
        if operands is not None:
            message["filters"] = [
                filter_message(item, f"{name}.operands[{index}]") for index, item in enumerate(operands)
            ]
            return message
        path = content.take_list("path")
        if not path:
            raise QueryValueError(f"{name} has neither a path nor operands")
        message["target"] = _target(path)
        for key, field in _VALUES.items():
            value = content.take(key)
            if value is not None:
                message.update(_value(field, value, is_time=path[-1] in _TIMES))
        geo_range = content.take("valueGeoRange")
        if geo_range is not None:
            message["valueGeo"] = _geo_range(geo_range, f"{name}.valueGeoRange")
    return message


def both_filters(first: JsonObject | None, second: JsonObject) -> JsonObject:
    """Combine two filters with And."""
    return second if first is None else {"operator": "OPERATOR_AND", "filters": [first, second]}


def _target(path: list[Any]) -> JsonObject:
    """Return the target of a path: a property, or `["writtenBy", "Author", "name"]` through references."""
    if len(path) < 3:
        return {"property": "_id" if path[0] == "id" else path[0]}
    return {"multiTarget": {"on": path[0], "targetCollection": path[1], "target": _target(path[2:])}}


def _value(field: str, value: Any, *, is_time: bool) -> JsonObject:
    values = value if is_list(value) else [value]
    if field == "valueInt":
        values = [_whole_number(item) for item in values]
    elif is_time:
        values = [_date(item) for item in values]
    return {f"{field}Array": {"values": values}} if is_list(value) else {field: values[0]}


def _whole_number(value: Any) -> int:
    try:
        return int(value)
    except (TypeError, ValueError):
        raise QueryValueError(f"valueInt must be a whole number, {value!r} was given") from None


def _date(value: Any) -> Any:
    """Convert milliseconds to an RFC 3339 date, because messages accept nothing else for the times of an object."""
    text = str(value)
    if not text.lstrip("-").isdigit():
        return value
    moment = _EPOCH + timedelta(milliseconds=min(max(int(text), _FIRST), _LAST))
    return moment.isoformat(timespec="milliseconds").replace("+00:00", "Z")


def _geo_range(content: Any, name: str) -> JsonObject:
    with Content(name, content) as geo_range:
        coordinates = Content(f"{name}.geoCoordinates", geo_range.take("geoCoordinates"))
        distance = Content(f"{name}.distance", geo_range.take("distance"))
        with coordinates, distance:
            return {
                "latitude": coordinates.take("latitude"),
                "longitude": coordinates.take("longitude"),
                "distance": distance.take("max"),
            }
