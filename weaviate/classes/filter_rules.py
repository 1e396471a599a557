"""The rules by which a server rejects a filter whose names and value keys are right.

They cover the shape of a value, the operators of each data type, missing indexes, and texts without words. A rule must
never reject a filter that some server runs.
"""

import re
from collections.abc import Iterator, Mapping
from typing import Any

from graphql import ObjectValueNode, value_from_ast_untyped

from weaviate._core.definitions import (
    base_type_of,
    has_any_index,
    has_class_index,
    is_list_property,
    is_reference,
    measured_property,
    properties_by_name,
    reference_targets,
    section,
)
from weaviate._core.objects import COMPARISONS
from weaviate._core.server_faults import WITHOUT_NULL_INDEX
from weaviate._core.time_to_live import TIMESTAMPS
from weaviate._core.tokenization import TOKENIZERS, Analyzer, stopwords_of
from weaviate.gql.validation import is_date
from weaviate.gql.where import COMBINING_OPERATORS
from weaviate.types import JsonObject, is_list

MILLISECONDS = re.compile(r"[+-]?[0-9]+")

_UUID = re.compile(r"(urn:uuid:|\{)?[0-9a-f]{8}(-?[0-9a-f]{4}){3}-?[0-9a-f]{12}\}?", re.IGNORECASE)
_USE_COMPARISON = f"use one of {', '.join(COMPARISONS)}"
_LEAVE_OUT = "leave this condition out"


# What a class definition allows


def is_text_or_list(item: JsonObject) -> bool:
    """Return True for a property whose values have a length."""
    return base_type_of(item) == "text" or is_list_property(item)


# Errors


def filter_errors(
    where: ObjectValueNode, class_name: str, classes: Mapping[str, JsonObject], place: str = "where"
) -> Iterator[str]:
    """Yield a message with a correction for each part of a filter that can't run."""
    parts: dict[str, Any] = {item.name.value: item.value for item in where.fields}
    if "operands" not in parts:
        if error := _condition_error(value_from_ast_untyped(where), class_name, classes):
            yield f"{place}: {error}"
        return
    operator, operands = parts["operator"].value, parts["operands"].values
    if operator not in COMBINING_OPERATORS:
        yield f"{place}: {operator} takes a path and a value. To combine operands, use And or Or"
    elif operator == "Not" and len(operands) > 1:
        yield f"{place}: Not takes one operand, {len(operands)} were given: combine them with And or Or first"
    for index, operand in enumerate(operands):
        yield from filter_errors(operand, class_name, classes, f"{place}.operands[{index}]")


def _condition_error(where: JsonObject, class_name: str, classes: Mapping[str, JsonObject]) -> str | None:
    path, operator = where["path"], where["operator"]
    value = next(value for key, value in where.items() if key.startswith("value"))
    if operator.startswith("Contains") and not is_list(value):
        return f"{operator} takes a list, {value!r:.80} was given: put the value in a list"
    if not operator.startswith("Contains") and is_list(value):
        return f"{operator} takes one value, a list was given: give one value, or use ContainsAny"
    definition = classes[class_name]
    while len(path) > 2 and path[0] in reference_targets(definition):
        if path[1] not in classes:  # the module leaves that class out
            return None
        definition, path = classes[path[1]], path[2:]
    # Servers ignore the steps after another property, provided that the value fits both ends of the path.
    if len(path) > 1 and _data_type(path[0], definition) != _data_type(path[-1], classes.get(path[-2], {})):
        return f"{path[0]} is not a reference: end the path there"
    return _path_error(path[0], operator, value if is_list(value) else [value], definition)


def _data_type(name: str, definition: JsonObject) -> str | None:
    item = properties_by_name(definition).get(name)
    return None if item is None else base_type_of(item)


def _path_error(name: str, operator: str, values: list[Any], definition: JsonObject) -> str | None:
    """Return the error of a condition on `name`, the last step of its path."""
    if name in {"id", "_id", *TIMESTAMPS}:
        if operator == "IsNull":
            return f"{name} is never null: {_LEAVE_OUT}"
        return _timestamp_error(name, values, definition) if name in TIMESTAMPS else None
    measured = measured_property(name)
    root, separator, *_ = [*re.split(r"([.\[])", measured or name), ""]
    item = properties_by_name(definition).get(root)
    if item is not None and base_type_of(item) == "object" and (separator or operator == "IsNull"):
        return None  # a setting of the server decides whether it filters by nested properties
    if item is None or separator == "[":
        return f"filters can't use {name}: give the name of a property"
    if measured:
        return _length_error(item, operator, values, definition)
    return _property_error(item, operator, values, definition)


def _timestamp_error(name: str, values: list[Any], definition: JsonObject) -> str | None:
    if not has_class_index(definition, "indexTimestamps"):
        return f"class {definition['class']} has no index for {name} (indexTimestamps): {_LEAVE_OUT}"
    for text in values:
        if not (is_date(text) or MILLISECONDS.fullmatch(text)):
            return f'{name} takes a valueDate such as "2024-05-17T00:00:00Z", {text!r:.80} was given'
    return None


def _length_error(item: JsonObject, operator: str, values: list[Any], definition: JsonObject) -> str | None:
    name = item["name"]
    if not (is_text_or_list(item) or is_reference(item) or base_type_of(item) == "uuid"):
        return f"{name} is of type {base_type_of(item)} and has no length: compare its value"
    if not (has_class_index(definition, "indexPropertyLength") and has_any_index(item)):
        return f"class {definition['class']} has no index for len({name}) (indexPropertyLength): {_LEAVE_OUT}"
    if operator not in {*COMPARISONS, "IsNull"}:
        return f"len({name}) does not take {operator}: {_USE_COMPARISON}"
    if values[0] < 0 or values[0] % 1:
        return f"len({name}) takes a valueInt of 0 or more, {values[0]} was given"
    return None


def _property_error(item: JsonObject, operator: str, values: list[Any], definition: JsonObject) -> str | None:
    name, data_type = item["name"], base_type_of(item)
    if is_reference(item) and operator != "IsNull":
        return _count_error(item, operator, values)
    if not has_any_index(item):
        return f"{name} has no index for filters (indexFilterable): {_LEAVE_OUT}"
    if operator == "IsNull" and data_type in WITHOUT_NULL_INDEX:
        return f"{name} is of type {data_type}, which has no index for IsNull: {_LEAVE_OUT}"
    if operator == "IsNull":
        missing = f"class {definition['class']} has no index for IsNull (indexNullState): compare {name} with a value"
        return None if has_class_index(definition, "indexNullState") else missing
    if data_type == "text":
        return _text_error(item, operator, values, definition)
    return _type_error(name, data_type, operator, values)


def _type_error(name: str, data_type: str, operator: str, values: list[Any]) -> str | None:
    if data_type in {"blob", "blobHash", "object", "phoneNumber"}:
        return f"{name} is of type {data_type}, which filters can't compare: {_LEAVE_OUT}"
    if operator == "Like" and data_type != "boolean":
        return f"Like is for texts, and {name} is of type {data_type}: {_USE_COMPARISON}"
    if data_type == "uuid" and not all(map(_UUID.fullmatch, values)):
        return f"{name} takes uuids in groups of 8, 4, 4, 4 and 12 digits, {', '.join(values):.80} was given"
    return None


def _count_error(item: JsonObject, operator: str, values: list[Any]) -> str | None:
    """Return the error of a condition on the number of cross-references."""
    if any(value % 1 for value in values):
        return f"a filter on {item['name']} compares the number of references: give a valueInt"
    if operator == "Like" and (values[0] < 0 or not has_any_index(item)):
        return f"Like is for texts, and {item['name']} is a reference: {_USE_COMPARISON}"
    return None


def _text_error(item: JsonObject, operator: str, texts: list[str], definition: JsonObject) -> str | None:
    """Return an error if the tokenization leaves nothing of a text. `ContainsAny` needs only one text with a token."""
    settings = {"tokenization": "word"} | {key: value for key, value in item.items() if value}
    if settings["tokenization"] not in TOKENIZERS:
        return None
    analyzer = Analyzer.of(settings)
    split = analyzer.patterns if operator == "Like" else analyzer.tokens
    has_stopwords = analyzer.tokenization == "word" and operator != "Like"
    stopwords = stopwords_of(settings, section(definition, "invertedIndexConfig")) if has_stopwords else ()
    empty = [text for text in texts if all(token in stopwords for token in split(text))]
    if not empty or (operator == "ContainsAny" and len(empty) < len(texts)):
        return None
    needed = "three letters or digits" if analyzer.tokenization == "trigram" else "one word"
    exception = " that is not a stopword" if has_stopwords else ""
    return f"{empty[0]!r:.80} has nothing to look up in {item['name']}: give at least {needed}{exception}"
