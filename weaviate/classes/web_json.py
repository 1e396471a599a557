"""Typed objects as the JSON of a web service, for pydantic and FastAPI. Keys are the names in Python."""

from collections.abc import Callable
from copy import deepcopy
from functools import cache
from typing import Any

from weaviate._core.arguments import with_lists
from weaviate.types import JsonObject, is_list

_STRING, _NUMBER, _OBJECT = {"type": "string"}, {"type": "number"}, {"type": "object"}
_TIME, _UUID = _STRING | {"format": "date-time"}, _STRING | {"format": "uuid"}
_DATA_TYPES: dict[str, JsonObject] = {
    "boolean": {"type": "boolean"},
    "date": _TIME,
    "geoCoordinates": {**_OBJECT, "properties": {"latitude": _NUMBER, "longitude": _NUMBER}},
    "int": {"type": "integer"},
    "number": _NUMBER,
    "phoneNumber": _OBJECT,
    "uuid": _UUID,
}
_ADDITIONAL: dict[str, tuple[str, JsonObject]] = {
    "id": ("id", _UUID),
    "certainty": ("certainty", _NUMBER),
    "creationTimeUnix": ("creation_time", _TIME),
    "distance": ("distance", _NUMBER),
    "explainScore": ("explain_score", _STRING),
    "generate": ("generate", _OBJECT),
    "group": ("group", _OBJECT),
    "lastUpdateTimeUnix": ("last_update_time", _TIME),
    "rerank": ("rerank_score", _NUMBER),
    "score": ("score", _NUMBER),
    "vector": ("vector", {"type": "array", "items": _NUMBER}),
    "vectors": ("vectors", _OBJECT),
}
"""The attribute and the JSON schema of each additional value."""


def core_schema(kind: type) -> Any:
    """Return a pydantic core schema that accepts instances of a typed class and serializes them with `to_json`."""
    from pydantic_core import core_schema

    return core_schema.is_instance_schema(kind, serialization=_json_serialization())


@cache
def own_serializer() -> Any:
    """Return the serializer for typed objects that no annotation declares: inside `Any`, or as the result of a tool."""
    try:
        from pydantic_core import SchemaSerializer, core_schema
    except ImportError:
        raise AttributeError("__pydantic_serializer__ needs pydantic") from None
    # Outside JSON, `unchanged` returns the object. A plain `any_schema` would call this serializer again, without end.
    unchanged = core_schema.any_schema(serialization=core_schema.to_string_ser_schema(when_used="json"))
    return SchemaSerializer(core_schema.nullable_schema(unchanged, serialization=_json_serialization()))


def _json_serialization() -> Any:
    from pydantic_core import core_schema

    # A plain serializer would ignore `include` and `exclude`, and with them FastAPI's `response_model_exclude`.
    return core_schema.wrap_serializer_function_ser_schema(
        _serialize, schema=core_schema.any_schema(), when_used="json"
    )


def _serialize(record: Any, serialize_dict: Callable[[JsonObject], Any]) -> Any:
    return serialize_dict(to_json(record))


def to_json(record: Any) -> JsonObject:
    """Return the known properties of a typed object, and under "additional" its uuid, scores and vectors."""
    data: JsonObject = record.to_dict()
    values: JsonObject = record._selected_extras()
    for name, item in record._properties.items():
        if data.get(name) is not None and (item.is_reference or hasattr(item, "kind")):
            inner = getattr(record, item.attribute)
            values[item.attribute] = [to_json(each) for each in inner] if is_list(inner) else to_json(inner)
        elif name in data or record._complete:
            values[item.attribute] = data.get(name)
    if added := data.get("_additional"):
        known = {name: getattr(record.additional, name) for key, (name, _) in _ADDITIONAL.items() if key in added}
        values["additional"] = {name: _additional(name, value) for name, value in known.items() if value is not None}
    return values


def _additional(name: str, value: Any) -> Any:
    if name == "group":
        return {"value": value.value, "count": value.count, "hits": [to_json(hit) for hit in value.hits]}
    return value._asdict() if name == "generate" else with_lists(value)


def json_schema(kind: Any) -> JsonObject:
    """Return the JSON schema of `to_json`. No key is required, because a query may select only some properties."""
    properties: JsonObject = {
        item.attribute: {"anyOf": [_property_schema(item), {"type": "null"}]} for item in kind._properties.values()
    }
    if hasattr(kind, "__collection__"):
        properties["additional"] = {**_OBJECT, "properties": dict(_ADDITIONAL.values())}
    return deepcopy({**_OBJECT, "title": kind.__name__, "properties": properties})


def _property_schema(item: Any) -> JsonObject:
    if item.is_reference:
        return {"type": "array", "items": _OBJECT | {"title": " or ".join(item.targets)}}
    name = item.data_type.removesuffix("[]")
    one = json_schema(item.kind) if name == "object" else _DATA_TYPES.get(name, _STRING)
    return one if name == item.data_type else {"type": "array", "items": one}
