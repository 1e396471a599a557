"""Class definitions on their way from one server to another, which may have fewer nodes, modules and indexes."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, cast

from weaviate.class_parts import omit_everywhere, replication_factor, vectorizers

if TYPE_CHECKING:
    from collections.abc import Collection

    from weaviate.types import JsonObject

CHOSEN_BY_THE_SERVER = frozenset({"bucketGeneration", "searchableBlockmax", "shardingConfig", "usingBlockMaxWAND"})

COMPRESSION = frozenset({"bq", "pq", "rq", "sq", "skipDefaultQuantization", "trackDefaultQuantization"})
_ANY_INDEX = frozenset({"distance", "multivector"})
"""The settings of a vector index that decide what it finds."""


def portable(definition: JsonObject, nodes: int, modules: Collection[str]) -> JsonObject:
    """Return a definition for a server with this number of nodes and these modules."""
    copy = cast("JsonObject", omit_everywhere(CHOSEN_BY_THE_SERVER, definition))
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
    return {**vector, "vectorIndexConfig": omit_everywhere(COMPRESSION, vector["vectorIndexConfig"])}
