"""The parts of a class definition: properties, and vectors in one form whether they have a name or not."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from weaviate.arguments import PRIMITIVE_TYPES
from weaviate.types import is_list, is_object

if TYPE_CHECKING:
    from collections.abc import Collection, Mapping

    from weaviate.types import JsonObject

UNNAMED = ""
"""The name of the vector that has none."""

NAMED_VECTOR = "vectors."
"""The start of columns with named vectors. Inside an import, the one without a name is `vectors.` alone."""

ABOUT = "_additional"
"""The key with the uuid and vectors in rows of a query, and with class, tenant and error in failed rows."""

VECTOR_KEYS = ("vectorizer", "vectorIndexType", "vectorIndexConfig")

_ENGLISH = (
    "a an and are as at be but by for if in into is it no not of on or such that the their then there these they this"
    " to was will with"
)
STOPWORDS: Mapping[str, frozenset[str]] = {"en": frozenset(_ENGLISH.split()), "none": frozenset()}
"""The presets of `invertedIndexConfig.stopwords`."""

COMPUTED_SETTINGS = frozenset(
    {"actualCount", "actualVirtualCount", "desiredVirtualCount"}
    | {"bucketGeneration", "searchableBlockmax", "trackDefaultQuantization", "usingBlockMaxWAND"}
)
"""Settings that the server chooses."""


def section(definition: Mapping[str, Any], key: str) -> JsonObject:
    """Return a nested dict, such as a group of settings. It is empty if the key is missing or null."""
    return definition.get(key) or {}


def omit(settings: JsonObject, *keys: str) -> JsonObject:
    """Return a copy without these keys."""
    return {key: value for key, value in settings.items() if key not in keys}


def omit_everywhere(keys: Collection[str], value: Any) -> Any:
    """Return a copy of a definition without these settings, at any depth."""
    if is_object(value):
        return {key: omit_everywhere(keys, item) for key, item in value.items() if key not in keys}
    if is_list(value):
        return [omit_everywhere(keys, item) for item in value]
    return value


def has_tenants(definition: Mapping[str, Any]) -> bool:
    """Return True if the class has multi-tenancy."""
    return bool(section(definition, "multiTenancyConfig").get("enabled"))


def replication_factor(definition: Mapping[str, Any]) -> int:
    """Return the number of copies of each object."""
    return section(definition, "replicationConfig").get("factor") or 1


def vectorizers(definition: Mapping[str, Any]) -> list[str]:
    """Return the modules that make the vectors of a class."""
    vectors: dict[str, JsonObject] = definition.get("vectorConfig") or {}
    named: list[str] = [name for vector in vectors.values() for name in vector.get("vectorizer") or ()]
    return [name for name in dict.fromkeys([definition.get("vectorizer") or "none", *named]) if name != "none"]


def properties_by_name(definition: JsonObject) -> dict[str, JsonObject]:
    """Return the properties of a class, or the nested ones of a property."""
    items: list[JsonObject] = definition.get("properties") or definition.get("nestedProperties") or []
    return {item["name"]: item for item in items}


def reference_targets(definition: JsonObject) -> dict[str, list[str]]:
    """Return the classes that each cross-reference of a class leads to."""
    types = {name: item["dataType"] for name, item in properties_by_name(definition).items()}
    return {name: targets for name, targets in types.items() if targets[0] not in PRIMITIVE_TYPES}


def without_properties(definition: JsonObject, names: Collection[str]) -> JsonObject:
    """Return a class without these properties."""
    return {**definition, "properties": list(omit(properties_by_name(definition), *names).values())}


def vectors_by_name(definition: JsonObject) -> dict[str, JsonObject]:
    """Return the settings of all vectors in the form of `vectorConfig`."""
    unnamed = {key: definition[key] for key in VECTOR_KEYS if definition.get(key)}
    if module := unnamed.get("vectorizer"):
        unnamed["vectorizer"] = {module: section(section(definition, "moduleConfig"), module)}
    return ({UNNAMED: unnamed} if unnamed else {}) | section(definition, "vectorConfig")


def with_vectors(definition: JsonObject, vectors: Mapping[str, JsonObject]) -> JsonObject:
    """Return a class with these vectors. The reverse of `vectors_by_name`."""
    result = omit(definition, "vectorConfig", *VECTOR_KEYS)
    if UNNAMED in vectors:
        unnamed = vectors[UNNAMED]
        result |= {**unnamed, "vectorizer": module_of(unnamed)}
        if module_settings(unnamed):
            result["moduleConfig"] = section(result, "moduleConfig") | unnamed["vectorizer"]
    if named := omit(dict(vectors), UNNAMED):
        result["vectorConfig"] = named
    return result


def module_of(vector: JsonObject) -> str:
    """Return the module that computes a vector, or "none"."""
    return next(iter(section(vector, "vectorizer")), "none")


def module_settings(vector: JsonObject) -> JsonObject:
    """Return the settings of the module that computes a vector."""
    return section(section(vector, "vectorizer"), module_of(vector))


def without_named_vectors(definition: JsonObject) -> JsonObject:
    """Return a class without its named vectors if it also has one without a name. Servers refuse to create both."""
    has_both = definition.get("vectorConfig") and definition.get("vectorIndexType")
    return omit(definition, "vectorConfig") if has_both else definition


def creatable(definition: JsonObject) -> JsonObject:
    """Return a definition that a server reported in the form that it takes for a new class."""
    result: JsonObject = omit_everywhere(COMPUTED_SETTINGS, definition)
    return omit(result, "shardingConfig") if has_tenants(result) else result
