"""Class definitions on their way from one server to another: what is copied, and what counts as different."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, cast

from weaviate.class_parts import omit_everywhere, replication_factor, vectorizers
from weaviate.types import is_object

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator

    from weaviate.types import JsonObject

_CHOSEN_BY_THE_SERVER = frozenset({"bucketGeneration", "searchableBlockmax", "shardingConfig", "usingBlockMaxWAND"})

_COMPRESSION = frozenset({"bq", "pq", "rq", "sq", "skipDefaultQuantization", "trackDefaultQuantization"})
_ANY_INDEX = frozenset({"distance", "multivector"})
"""The settings of a vector index that decide what it finds."""

# What doesn't change the contents of a class.
_NOT_COMPARED = _CHOSEN_BY_THE_SERVER | _COMPRESSION | {"description", "replicationConfig", "vectorIndexType"}


def names_of_hashes(definition: JsonObject) -> list[str]:
    """Return the names of the properties that take a blob and keep its hash."""
    properties: list[JsonObject] = definition.get("properties") or []
    return [item["name"] for item in properties if item["dataType"] == ["blobHash"]]


def portable(definition: JsonObject, nodes: int, modules: Collection[str]) -> JsonObject:
    """Return a definition for a server with this number of nodes and these modules."""
    copy = cast("JsonObject", omit_everywhere(_CHOSEN_BY_THE_SERVER, definition))
    factor = min(replication_factor(definition), nodes)
    if factor > 1:
        copy["replicationConfig"]["factor"] = factor
    else:  # the server may have a higher minimum
        copy.pop("replicationConfig", None)
    missing = {name for name in vectorizers(definition) if name not in modules}
    if copy.get("vectorizer") in missing:
        copy["vectorizer"] = "none"
    vectors: dict[str, JsonObject] = copy.get("vectorConfig") or {}
    for vector in vectors.values():
        if missing.intersection(vector["vectorizer"]):
            vector["vectorizer"] = {"none": {}}
    return copy


def as_allowed(definition: JsonObject, refusal: JsonObject) -> JsonObject:
    """Return a definition without the vector indexes, or without the compression, that a server does not allow.

    `refusal` is the body of its error. The server then takes its default. Returns an equal one if that can't help.
    """
    if refusal.get("errorCode") != "CONFIG_NOT_ALLOWED":
        return definition
    is_index = refusal.get("restriction") == "vector_index_type"
    change = partial(_with_allowed_index, refusal["allowed"]) if is_index else _without_compression
    vectors: dict[str, JsonObject] = definition.get("vectorConfig") or {}
    changed = change(definition)
    return (
        {**changed, "vectorConfig": {name: change(vector) for name, vector in vectors.items()}} if vectors else changed
    )


def _with_allowed_index(allowed: Collection[str], vector: JsonObject) -> JsonObject:
    if vector.get("vectorIndexType") in {None, *allowed}:
        return vector
    settings: JsonObject = vector.get("vectorIndexConfig") or {}
    copy = {key: value for key, value in vector.items() if key != "vectorIndexType"}
    return {**copy, "vectorIndexConfig": {key: value for key, value in settings.items() if key in _ANY_INDEX}}


def _without_compression(vector: JsonObject) -> JsonObject:
    if "vectorIndexConfig" not in vector:
        return vector
    return {**vector, "vectorIndexConfig": omit_everywhere(_COMPRESSION, vector["vectorIndexConfig"])}


def differences(wanted: JsonObject, existing: JsonObject, place: str = "") -> Iterator[str]:
    """Yield what is different in two definitions of a class, such as "title.tokenization is 'field', not 'word'".

    Settings that only one of them has are ignored, because each version of the server has its own.
    """
    for key in dict.fromkeys([*wanted, *existing]):
        new, old = wanted.get(key), existing.get(key)
        if key in {"nestedProperties", "properties"}:
            yield from _named_differences(_by_name(new), _by_name(old), place)
        elif key == "vectorConfig" or (key == "vectorizer" and is_object(new)):
            named = cast("JsonObject", new or {})
            yield from _named_differences(named, cast("JsonObject", old or {}), f"{place}{key}.")
        elif key in _NOT_COMPARED or key not in wanted or key not in existing:
            continue
        elif is_object(new) and is_object(old):
            yield from differences(new, old, f"{place}{key}.")
        elif (new or None) != (old or None):
            yield f"{place}{key} is {old!r}, not {new!r}"


def _named_differences(wanted: JsonObject, existing: JsonObject, place: str) -> Iterator[str]:
    """Compare properties, vectors or modules, which must have the same names."""
    for name in dict.fromkeys([*wanted, *existing]):
        if name in wanted and name in existing:
            yield from differences(wanted[name] or {}, existing[name] or {}, f"{place}{name}.")
        else:
            yield f"{place}{name} {'is missing' if name in wanted else 'is new'}"


def _by_name(items: list[JsonObject] | None) -> JsonObject:
    return {item["name"]: item for item in items or ()}
