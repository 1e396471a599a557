"""Class definitions on their way from one server to another: what is copied, and what counts as different."""

from __future__ import annotations

from typing import TYPE_CHECKING, cast

from weaviate.migration.portable_class import as_allowed, portable
from weaviate.types import is_object

if TYPE_CHECKING:
    from collections.abc import Iterator

    from weaviate.types import JsonObject

__all__ = ["as_allowed", "differences", "names_of_hashes", "portable"]

_CHOSEN_BY_THE_SERVER = frozenset({"bucketGeneration", "searchableBlockmax", "shardingConfig", "usingBlockMaxWAND"})

_COMPRESSION = frozenset({"bq", "pq", "rq", "sq", "skipDefaultQuantization", "trackDefaultQuantization"})

# What doesn't change the contents of a class.
_NOT_COMPARED = _CHOSEN_BY_THE_SERVER | _COMPRESSION | {"description", "replicationConfig", "vectorIndexType"}


def names_of_hashes(definition: JsonObject) -> list[str]:
    """Return the names of the properties that take a blob and keep its hash."""
    properties: list[JsonObject] = definition.get("properties") or []
    return [item["name"] for item in properties if item["dataType"] == ["blobHash"]]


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
