"""Class definitions: check, compare and merge them."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import TYPE_CHECKING, Any

from weaviate.arguments import PRIMITIVE_TYPES, class_name_of, property_name_of
from weaviate.exceptions import SchemaValidationException
from weaviate.schema.types import KEYS
from weaviate.types import is_list_or_tuple, is_mapping
from weaviate.warnings import Warnings

if TYPE_CHECKING:
    from collections.abc import Collection

    from weaviate.types import JsonObject

_PROPERTY = '{"name": "title", "dataType": ["text"]}'
_CLOSED = frozenset(
    {"Class", "InvertedIndexConfig", "MultiTenancyConfig", "NestedProperty", "Property", "ReplicationConfig"}
)
"""Other objects get new keys with most versions and modules. There, only a key close to a known one is a mistake."""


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


def warn_of_unknown_keys(
    definition: Mapping[str, Any], kind: str, place: str, *, only_misspelled: bool = False
) -> None:
    """Warn of the keys that no server version knows, each with the closest known key. `kind` is a name in `KEYS`."""
    found = [(text, close) for text, close in _unknown(definition, kind, place, "") if close or not only_misspelled]
    if found:
        lines = [f"{text} (did you mean {close!r}?)" if close else text for text, close in found]
        Warnings.unknown_schema_keys("; ".join(lines))


def _unknown(value: Any, kind: str, owner: str, path: str) -> Iterator[tuple[str, str | None]]:
    if is_list_or_tuple(value):
        for item in value:
            if kind.endswith("Property") and is_mapping(item):
                yield from _unknown(item, kind, f"property {owner.partition(' ')[2]}.{item.get('name')}", "")
            else:
                yield from _unknown(item, kind, owner, path)
    elif is_mapping(value):
        known = dict.fromkeys(value, kind[1:]) if kind.startswith("*") else KEYS[kind]
        for key in (key for key in value if key not in known):
            is_module = "-" in str(key)  # their names are all alike
            close = _closest(str(key), known, 0.6 if kind in _CLOSED else 0.92 if is_module else 0.72)
            if close or kind in _CLOSED:
                yield f"{key!r} in {path and f'{path} of '}{owner}", close
        for key, inner in known.items():
            if inner and key in value:
                yield from _unknown(value[key], inner, owner, f"{path}.{key}".lstrip("."))


def _closest(key: str, known: Collection[str], cutoff: float) -> str | None:
    import difflib

    same_letters = [name for name in known if sorted(name.lower()) == sorted(key.lower())]
    return next(iter(same_letters or difflib.get_close_matches(key, known, 1, cutoff)), None)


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
