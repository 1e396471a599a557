"""Definitions of properties: names, data types, defaults and rules."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, Any

from weaviate.local.errors import Refusal, invalid, lacking
from weaviate.local.jsonvalues import objects, sequence
from weaviate.local.schema.text_analysis import analyzer_settings

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable, Mapping

Definition = dict[str, Any]
CLASS = re.compile(r"[A-Z][_0-9A-Za-z]{0,254}")
PROPERTY = re.compile(r"[_A-Za-z][_0-9A-Za-z]{0,230}")
RESERVED = frozenset({"id", "_id", "_additional"})
INDEX_SUFFIXES = ("_searchable", "_rangeable", "_temp", "__meta_count", "_propertyLength", "_nullState")
TEXT = frozenset({"text", "text[]"})
STRING = frozenset({"string", "string[]"})
NESTED = frozenset({"object", "object[]"})
SCALARS = frozenset(
    {*TEXT, *NESTED, "int", "int[]", "number", "number[]", "boolean", "boolean[]", "date", "date[]"}
    | {"uuid", "uuid[]", "blob", "blobHash"}
)
TOP_LEVEL = frozenset({*STRING, "geoCoordinates", "phoneNumber"})
"""Data types that can't be inside of objects."""
RANGED = frozenset({"int", "number", "date"})
TOKENIZATIONS = ("word", "lowercase", "whitespace", "field", "trigram")
ASIAN_TOKENIZATIONS = ("gse", "kagome_kr", "kagome_ja", "gse_ch")
FLAGS = ("indexFilterable", "indexSearchable", "indexRangeFilters")


def capitalised(name: str) -> str:
    """Return the name of a class as it is stored."""
    return name[:1].upper() + name[1:]


def uncapitalised(name: str) -> str:
    """Return the name of a property as it is stored."""
    return name[:1].lower() + name[1:]


def check_tokenizations(bodies: Iterable[Mapping[str, Any]]) -> None:
    """Check that all properties have tokenizations that exist."""
    for body in bodies:
        if body.get("tokenization") and body["tokenization"] not in TOKENIZATIONS + ASIAN_TOKENIZATIONS:
            raise invalid(
                606, f"tokenization must be one of {', '.join(TOKENIZATIONS)}, '{body['tokenization']}' was given"
            )
        check_tokenizations(objects(body.get("nestedProperties")))


def check_suffixes(definitions: list[Definition]) -> None:
    """Refuse new properties whose names servers need for indexes. Stored ones can have such names."""
    for each in definitions:
        if each["name"].endswith(INDEX_SUFFIXES):
            raise Refusal(
                f"'{each['name']}' is not a valid property name: it can't end with {', '.join(INDEX_SUFFIXES)}"
            )


def complete_all(
    bodies: Iterable[Mapping[str, Any]], existing: Iterable[str], class_exists: Callable[[str], bool]
) -> list[Definition]:
    """Return new properties with all defaults. `existing` are the names that the class already has."""
    taken = {name.lower() for name in existing}
    finished: list[Definition] = []
    for body in bodies:
        name = uncapitalised(body.get("name") or "")
        if name in RESERVED or not PROPERTY.fullmatch(name):
            raise Refusal(f"'{name}' is not a valid property name: use up to 231 letters, digits and _, but not id")
        if name.lower() in taken:
            raise Refusal(f"property '{name}' already exists")
        taken.add(name.lower())
        finished.append(_complete(body, name, name, class_exists))
        if body.get("moduleConfig"):
            finished[-1]["moduleConfig"] = body["moduleConfig"]
    return finished


def complete_nested(body: Mapping[str, Any], parent: str) -> Definition:
    """Return a property inside of an object property with all defaults."""
    name: str = body.get("name") or ""
    if not PROPERTY.fullmatch(name):
        raise Refusal(f"'{name}' is not a valid name for a nested property of '{parent}': use letters, digits and _")
    return _complete(body, name, f"{parent}.{name}", None)


def _complete(body: Mapping[str, Any], name: str, path: str, class_exists: Callable[[str], bool] | None) -> Definition:
    """Return a property with all defaults. Only properties with `class_exists` can be references."""
    data_type = [each or "" for each in sequence(body.get("dataType"))]
    _check_data_type(data_type, path, class_exists)
    definition: Definition = {"name": name, "dataType": data_type}
    _complete_indexes(definition, body, path)
    _complete_tokenization(definition, body, path)
    if analyzer := analyzer_settings(body.get("textAnalyzer")):
        tokenization = definition.get("tokenization")
        if tokenization is None or ("stopwordPreset" in analyzer and tokenization != "word"):
            raise Refusal(f"property '{path}': textAnalyzer is for texts, its stopwordPreset for the tokenization word")
        definition["textAnalyzer"] = analyzer
    nested = objects(body.get("nestedProperties"))
    if bool(nested) != (data_type[0] in NESTED):
        raise Refusal(f"property '{path}': object and object[] need nestedProperties, other data types can't have them")
    if nested:
        definition["nestedProperties"] = [complete_nested(each, path) for each in nested]
    if body.get("description"):
        definition["description"] = body["description"]
    return definition


def _check_data_type(data_type: list[str], path: str, class_exists: Callable[[str], bool] | None) -> None:
    """Check that a data type exists."""
    if len(data_type) == 1 and (data_type[0] in SCALARS or (class_exists and data_type[0] in TOP_LEVEL)):
        return
    for each in data_type or [""]:
        if not CLASS.fullmatch(each):
            raise Refusal(f"property '{path}' has the unknown dataType {data_type}")
        if class_exists is None:
            raise Refusal(f"property '{path}' can't be a reference, because it is inside of an object")
        if not class_exists(each):
            raise Refusal(f"property '{path}' refers to class '{each}', which does not exist")


def _complete_indexes(definition: Definition, body: Mapping[str, Any], path: str) -> None:
    """Add the flags for the indexes of a property."""
    data_type = definition["dataType"][0]
    inverted = body.get("indexInverted")
    if inverted is not None and any(body.get(flag) is not None for flag in FLAGS):
        raise Refusal(f"property '{path}': indexInverted is deprecated, and can't be used with {', '.join(FLAGS)}")
    if body.get("indexSearchable") and data_type not in TEXT | STRING:
        raise Refusal(f"property '{path}': indexSearchable is only for text and text[]")
    if body.get("indexRangeFilters") and data_type not in RANGED:
        raise Refusal(f"property '{path}': indexRangeFilters is only for int, number and date")
    wanted = inverted is not False
    for flag, default in zip(FLAGS, (wanted, wanted and data_type in TEXT | STRING, False), strict=True):
        definition[flag] = default if body.get(flag) is None else body[flag]


def _complete_tokenization(definition: Definition, body: Mapping[str, Any], path: str) -> None:
    """Add the tokenization. The old data type `string` becomes `text` with the tokenization of the same meaning."""
    given: str = body.get("tokenization") or ""
    data_type: str = definition["dataType"][0]
    if given in ASIAN_TOKENIZATIONS:
        raise Refusal(lacking(f"the tokenization '{given}'"))
    if data_type in STRING and given in ("", "word", "field"):
        definition["dataType"] = [data_type.replace("string", "text")]
        definition["tokenization"] = "field" if given == "field" else "whitespace"
    elif data_type in TEXT:
        definition["tokenization"] = given or "word"
    elif given:
        raise Refusal(f"property '{path}': data type {data_type} can't have the tokenization '{given}'")
