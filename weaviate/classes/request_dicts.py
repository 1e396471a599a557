"""Filters and sorts in the requests of a web service: their checks and JSON schemas, for pydantic and FastAPI."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Any

from weaviate.classes.class_definition import definition_of
from weaviate.exceptions import WeaviateQueryError
from weaviate.gql.argument_checker import default_checker
from weaviate.gql.searches import sort_content
from weaviate.gql.validation import argument_errors
from weaviate.gql.where import VALUE_KEYS, where_node

if TYPE_CHECKING:
    from collections.abc import Callable, Mapping, Sequence

    from graphql.language import ValueNode

    from weaviate.classes.record import Model
    from weaviate.types import JsonObject

_STRING, _NUMBER = {"type": "string"}, {"type": "number"}
_VALUES: dict[str, JsonObject] = {
    "valueBoolean": {"type": "boolean"},
    "valueDate": _STRING | {"format": "date-time"},
    "valueInt": {"type": "integer"},
    "valueNumber": _NUMBER,
    "valueString": _STRING,
    "valueText": _STRING,
}


def checked_schema(argument: str, model: type[Model], models: Sequence[type[Model]], ref: str) -> Any:
    """Return a pydantic core schema that validates a filter or sort dict against the typed class `model`.

    `argument` is "where" or "sort". `models` are the classes that cross-references may lead to.
    """
    from pydantic_core import core_schema

    classes = {each.__collection__: definition_of(each) for each in models}
    check = partial(_checked, argument, model.__collection__, classes)
    return core_schema.no_info_after_validator_function(
        check, core_schema.dict_schema(core_schema.str_schema()), ref=ref
    )


def _checked(argument: str, class_name: str, classes: Mapping[str, JsonObject], content: JsonObject) -> JsonObject:
    """Check a filter or sort dict as `validation="schema"` does, and return it.

    Every mistake raises `ValueError`, which pydantic turns into a validation error.
    """
    try:
        errors = list(argument_errors(class_name, {argument: _node(argument, content)}, classes))
    except WeaviateQueryError as error:
        errors = [str(error)]
    except RecursionError:
        errors = [f"{argument} is nested too deeply"]
    if errors:
        raise ValueError("; ".join(errors))
    return content


def _node(argument: str, content: JsonObject) -> ValueNode:
    checker = default_checker("schema")
    if argument == "where":
        return where_node(content, checker)
    return checker.check("[Sort]")(sort_content(content), argument)


def json_schema(argument: str, ref: str, handler: Callable[[Any], JsonObject]) -> JsonObject:
    """Return the JSON schema of a filter or a sort. `handler` resolves `ref`, the recursive reference for operands."""
    from pydantic_core import core_schema

    path = {"type": "array", "items": _STRING, "minItems": 1}
    if argument == "sort":
        return _object({"path": path | {"maxItems": 1}, "order": _enum("SortOrder")}, "path")
    operands = {"type": "array", "items": handler(core_schema.definition_reference_schema(ref)), "minItems": 1}
    values = {key: _value_schema(key) for key in VALUE_KEYS}
    return _object({"path": path, "operator": _enum("WhereOperator"), "operands": operands, **values}, "operator")


def _value_schema(key: str) -> JsonObject:
    if key == "valueGeoRange":
        center = _object({"latitude": _NUMBER, "longitude": _NUMBER}, "latitude", "longitude")
        parts = {"geoCoordinates": center, "distance": _object({"max": _NUMBER}, "max")}
        return _object(parts, *parts)
    one = _VALUES[VALUE_KEYS[key]]
    many = {"type": "array", "items": one}
    return {"anyOf": [one, many]} if key in _VALUES else many


def _enum(name: str) -> JsonObject:
    return _STRING | {"enum": list(default_checker().tables.ENUMS[name])}


def _object(properties: JsonObject, *required: str) -> JsonObject:
    return {"type": "object", "properties": properties, "required": list(required), "additionalProperties": False}
