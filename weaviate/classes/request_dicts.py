"""Lets pydantic validate the filters, sorts and property names that a web client or a language model sends."""

import json
from collections.abc import Callable, Sequence
from typing import Any

from weaviate._core.definitions import measured_property, omit, reference_targets
from weaviate._core.hints import REGENERATION
from weaviate._core.time_to_live import TIMESTAMPS
from weaviate.classes.class_definition import definition_of
from weaviate.classes.filter_rules import MILLISECONDS, filter_errors
from weaviate.classes.record import Model, Record, find_property, properties_of
from weaviate.classes.request_schemas import sort_schema, where_schema
from weaviate.exceptions import WeaviateQueryError
from weaviate.gql.argument_checker import default_checker
from weaviate.gql.searches import sort_content
from weaviate.gql.validation import argument_errors, is_date
from weaviate.gql.where import VALUE_KEYS, where_node
from weaviate.types import JsonObject, is_list_or_tuple, is_object

_ADDITIONAL = {
    "creation_time": "_creationTimeUnix",
    "id": "id",
    "last_update_time": "_lastUpdateTimeUnix",
    "uuid": "id",
}
"""The path for each additional value that filters and sorts can use, by its name in results."""


class RequestArgument:
    """The validation and the JSON schema of a filter or a sort for the typed class `model`.

    `argument` is "where" or "sort". `models` are the classes that cross-references may lead to.
    """

    def __init__(self, argument: str, model: type[Model], models: Sequence[type[Model]]) -> None:
        self._argument = argument
        self._name = model.__collection__
        self._models = {each.__collection__: each for each in models}
        self._classes = {each.__collection__: definition_of(each) for each in models}

    def core_schema(self, ref: str) -> Any:
        """Return the pydantic core schema, under the name `ref`."""
        from pydantic_core import core_schema

        any_dict = core_schema.dict_schema(core_schema.str_schema())
        return core_schema.no_info_after_validator_function(self._validated, any_dict, ref=ref)

    def json_schema(self, ref: str, handler: Callable[[Any], JsonObject]) -> JsonObject:
        """Return the JSON schema. `handler` resolves `ref`, the recursive reference for operands."""
        from pydantic_core import core_schema

        definition = self._classes[self._name]
        if self._argument == "sort":
            schema = sort_schema(definition)
        else:
            schema = where_schema(definition, self._classes, handler(core_schema.definition_reference_schema(ref)))
        unshared: JsonObject = json.loads(json.dumps(schema))  # pydantic and SDKs change each part in place
        return unshared

    def _validated(self, content: JsonObject) -> JsonObject:
        """Return a dict with the server's names. Raises `ValueError`, which pydantic turns into a validation error."""
        try:
            content = self._respelled(content)
            errors = self._where_errors(content) if self._argument == "where" else self._sort_errors(content)
        except WeaviateQueryError as error:
            errors = [str(error).removesuffix(REGENERATION).rstrip()]  # the sender can't follow that advice
        except RecursionError:
            errors = [f"{self._argument} is nested too deeply"]
        if any(f"class {self._name} has no property" in error and not error.endswith("?") for error in errors):
            errors.append(f"the properties of {self._name} are {', '.join(properties_of(self._models[self._name]))}")
        if errors:
            raise ValueError("; ".join(errors))
        return content

    def _where_errors(self, content: JsonObject) -> list[str]:
        node = where_node(content, default_checker("schema"))
        errors = list(argument_errors(self._name, {"where": node}, self._classes))
        return errors or list(filter_errors(node, self._name, self._classes))

    def _sort_errors(self, content: JsonObject) -> list[str]:
        node = default_checker("schema").check("[Sort]")(sort_content(content), "sort")
        return list(argument_errors(self._name, {"sort": node}, self._classes))

    def _respelled(self, content: JsonObject) -> JsonObject:
        """Return a filter or a sort as all APIs of the server take it. Malformed parts are left for the checks."""
        if is_list_or_tuple(operands := content.get("operands")):
            content = content | {"operands": [self._respelled(each) if is_object(each) else each for each in operands]}
        given = _as_list(content.get("path"))
        if not given or not all(isinstance(step, str) for step in given):
            return content
        path = self._server_path(given)
        if path != given:
            content = content | {"path": path}
        owner = self._classes.get(path[-2] if len(path) > 1 else self._name, {})
        if measured_property(path[-1]) or path[-1] in reference_targets(owner):
            return _with_count_key(content)
        return _with_timestamp_key(content) if path[-1] in TIMESTAMPS else content

    def _server_path(self, steps: list[str]) -> list[str]:
        """Replace the names that results have by those of the server. Properties and classes alternate in a path."""
        if len(steps) % 2 == 0 and steps[-2] == "additional":
            steps = [*steps[:-2], ".".join(steps[-2:])]
        path = list(steps)
        for index in range(0, len(steps), 2):
            if model := self._models.get(steps[index - 1] if index else self._name):
                path[index] = _server_step(model, steps[index])
        return path


def server_name(kind: type[Record], name: str) -> str | None:
    """Return the server's name for a property such as "word_count" or "details.page_count", or else None."""
    first, dot, rest = name.partition(".")
    item = properties_of(kind).get(first) or find_property(kind, first)
    if item is None:
        return None
    if nested := getattr(item, "kind", None):
        rest = server_name(nested, rest) or rest
    return item.name + dot + rest


def _server_step(model: type[Model], step: str) -> str:
    if measured := measured_property(step):
        return f"len({server_name(model, measured) or measured})"
    if step in _ADDITIONAL.values():  # even if it is also the Python name of a property
        return step
    return server_name(model, step) or _ADDITIONAL.get(step.removeprefix("additional."), step)


def _with_count_key(where: JsonObject) -> JsonObject:
    """Move the whole numbers of a length or a count from valueNumber to valueInt, which GraphQL requires."""
    key, values = _only_value(where)
    if VALUE_KEYS.get(key) != "valueNumber" or not all(type(it) in {int, float} and it % 1 == 0 for it in values):
        return where
    return omit(where, key) | {"valueInt": [*map(int, values)] if is_list_or_tuple(where[key]) else int(where[key])}


def _with_timestamp_key(where: JsonObject) -> JsonObject:
    """Move a date to valueDate and milliseconds to valueText, as GraphQL requires."""
    key, values = _only_value(where)
    texts = [str(each) for each in values]
    if VALUE_KEYS.get(key) in {"valueString", "valueText"} and all(map(is_date, texts)):
        return omit(where, key) | {"valueDate": where[key]}
    if VALUE_KEYS.get(key) == "valueDate" and all(map(MILLISECONDS.fullmatch, texts)):
        return omit(where, key) | {"valueText": where[key]}
    return where


def _only_value(where: JsonObject) -> tuple[str, list[Any]]:
    """Return the value key of a condition and its values. The key is "" unless the condition has exactly one."""
    keys = [key for key in VALUE_KEYS if where.get(key) is not None]
    return (keys[0], _as_list(where[keys[0]])) if len(keys) == 1 else ("", [])


def _as_list(value: Any) -> list[Any]:
    return list(value) if is_list_or_tuple(value) else [value]
