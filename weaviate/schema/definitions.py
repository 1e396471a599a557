"""Class definitions: check, compare and merge them."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import TYPE_CHECKING, Any

from weaviate.arguments import PRIMITIVE_TYPES, class_name_of, property_name_of
from weaviate.exceptions import SchemaValidationException
from weaviate.schema.types import CLASS_KEYS, NESTED_PROPERTY_KEYS, PROPERTY_KEYS, SETTINGS_KEYS
from weaviate.types import is_list_or_tuple, is_mapping

if TYPE_CHECKING:
    from weaviate.types import JsonObject

_PROPERTY = '{"name": "title", "dataType": ["text"]}'


def checked_class(definition: Mapping[str, Any]) -> JsonObject:
    """Return a copy of a class definition with capitalized class names.

    Only what this client relies on is checked, the server checks the rest. A class without properties gets an empty
    list, because the server would return null for it later. Raises `KeyError` without "class" and `TypeError` if a part
    has the wrong type.
    """
    if not isinstance(definition, Mapping):  # pyright: ignore[reportUnnecessaryIsInstance]
        raise TypeError(f"a class definition must be a dict, {type(definition).__name__} was given")
    if "class" not in definition:
        hint = "; to create several classes, call schema.create" if "classes" in definition else ""
        raise KeyError(f'a class definition needs its name under "class"{hint}')
    copy = dict(definition)
    copy["class"] = class_name_of(definition["class"], "class")
    properties: object = copy.get("properties")
    if properties is None:
        properties = []
    if not is_list_or_tuple(properties):
        raise TypeError(
            f"properties of class {copy['class']} must be a list, {type(properties).__name__} was given: "
            f"use [{_PROPERTY}]"
        )
    copy["properties"] = [_checked_property(item, copy["class"]) for item in properties]
    return copy


def _checked_property(definition: object, class_name: str) -> JsonObject:
    if not is_mapping(definition):
        raise TypeError(
            f"a property of class {class_name} must be a dict, {type(definition).__name__} was given: use {_PROPERTY}"
        )
    copy = dict(definition)
    types: object = copy.get("dataType")
    if isinstance(types, str):
        types = [types]
    if is_list_or_tuple(types):
        if any(name in (str, int, float, bool) for name in types):
            raise TypeError(f'dataType is {types}: use the names "text", "int", "number" and "boolean"')
        copy["dataType"] = [name if name in PRIMITIVE_TYPES else class_name_of(name, "dataType") for name in types]
    return copy


def unknown_keys(definition: Mapping[str, Any]) -> Iterator[str]:
    """Yield a description of each key that no server version knows, with the known key that is closest to it."""
    name = definition["class"]
    yield from _unknown(definition, CLASS_KEYS, f"class {name}")
    for part, keys in SETTINGS_KEYS.items():
        yield from _unknown(definition.get(part), keys, f"{part} of class {name}")
    for item in definition["properties"]:
        yield from _unknown_in_property(item, PROPERTY_KEYS, name)


def _unknown_in_property(definition: Any, keys: frozenset[str], owner: str) -> Iterator[str]:
    if is_mapping(definition):
        place = f"{owner}.{definition.get('name')}"
        yield from _unknown(definition, keys, f"property {place}")
        for nested in definition.get("nestedProperties") or ():
            yield from _unknown_in_property(nested, NESTED_PROPERTY_KEYS, place)


def _unknown(value: Any, known: frozenset[str], place: str) -> Iterator[str]:
    for key in value if is_mapping(value) else ():
        if key not in known:
            import difflib

            close = difflib.get_close_matches(str(key), known, n=1)
            yield f"{key!r} in {place}" + (f" (did you mean {close[0]!r}?)" if close else "")


def is_reference(definition: Mapping[str, Any]) -> bool:
    """Return True if a property is a cross-reference: a data type of it is a class."""
    return any(name not in PRIMITIVE_TYPES for name in definition.get("dataType") or ())


def references_of(definition: JsonObject) -> list[JsonObject]:
    """Return the cross-references of a class. They can be added once all classes exist."""
    return [item for item in definition.get("properties") or () if is_reference(item)]


def without_references(definition: JsonObject) -> JsonObject:
    """Return the class without its cross-references."""
    if not references_of(definition):
        return definition
    return {**definition, "properties": [item for item in definition["properties"] if not is_reference(item)]}


def is_contained(wanted: Mapping[str, Any], schema: Mapping[str, Any]) -> bool:
    """Return True if the server's schema has every class of `wanted`, with at least the same property names.

    `wanted` is `{"classes": [...]}` or one class. Data types are not compared. Raises `SchemaValidationException` for a
    class without "class", and `KeyError` for one without "properties".
    """
    classes = wanted.get("classes", [wanted])
    stored = {item.get("class"): _property_names(item.get("properties")) for item in schema.get("classes") or ()}
    return all(_is_class_contained(item, stored) for item in classes)


def _is_class_contained(wanted: Mapping[str, Any], stored: Mapping[str, set[str]]) -> bool:
    if "class" not in wanted:
        raise SchemaValidationException('a class definition needs its name under "class"')
    names = stored.get(class_name_of(wanted["class"], "class"))
    return names is not None and {property_name_of(item["name"]) for item in wanted["properties"] or ()} <= names


def _property_names(properties: list[JsonObject] | None) -> set[str]:
    return {item["name"] for item in properties or () if "name" in item}


def missing_references(classes: Sequence[JsonObject], schema: Mapping[str, Any]) -> list[JsonObject]:
    """Return the classes whose cross-references the server's schema lacks, with these as their only properties.

    The list is empty if anything else is missing.
    """
    if not is_contained({"classes": [without_references(definition) for definition in classes]}, schema):
        return []
    stored = {item["class"]: _property_names(item.get("properties")) for item in schema["classes"]}
    unfinished: list[JsonObject] = []
    for definition in classes:
        names = stored[definition["class"]]
        missing = [item for item in references_of(definition) if property_name_of(item["name"]) not in names]
        if missing:
            unfinished.append({**definition, "properties": missing})
    return unfinished


def merged(settings: Mapping[str, Any], changes: Mapping[str, Any]) -> JsonObject:
    """Return `settings` with the changes applied. Nested dicts are merged, all other values are replaced."""
    result = dict(settings)
    for key, change in changes.items():
        before: object = result.get(key)
        if is_mapping(before) and is_mapping(change):
            result[key] = merged(before, change)
        else:
            result[key] = change
    return result
