"""The settings of a class: all of its definition that the names and types of its properties don't say."""

from __future__ import annotations

import json
from typing import TYPE_CHECKING, Any, cast

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping

Json = dict[str, Any]

_COMPUTED = frozenset(
    {"actualCount", "actualVirtualCount", "desiredVirtualCount"}
    | {"bucketGeneration", "searchableBlockmax", "trackDefaultQuantization", "usingBlockMaxWAND"}
)
"""Settings that the server chooses."""

_DEFAULTS = {"distance": "cosine", "tokenization": "word"}
"""Settings that change the results of queries, and whose default is the same on all servers."""


def stored_name(name: str) -> str:
    """Return the name of a property as the server stores it. Those of nested properties stay as they are."""
    return name[:1].lower() + name[1:]


def settings_of(definition: Mapping[str, Any], key: str = "properties") -> Json:
    """Return the settings of a class, or of a property. Those of its properties are under `key`, by name."""
    own = {name: value for name, value in definition.items() if name not in {"class", "name", "dataType", key}}
    if definition.get("dataType") in (["string"], ["string[]"]):  # a text with another tokenization
        own["tokenization"] = "field" if own.get("tokenization") == "field" else "whitespace"
    items: list[Json] = definition.get(key) or []
    inner = {
        stored_name(item["name"]) if key == "properties" else item["name"]: settings
        for item in items
        if (settings := settings_of(item, "nestedProperties"))
    }
    return {**_chosen(own), **({key: inner} if inner else {})}


def _chosen(settings: Json) -> Json:
    return {
        key: _chosen(cast("Json", value)) if isinstance(value, dict) else value
        for key, value in settings.items()
        if key not in _COMPUTED
    }


def settings_text(value: Any, indent: int, used: int = 0) -> str:
    """Return JSON that has an object on one line if that fits after `used` columns."""
    line = json.dumps(value, sort_keys=True)
    if not isinstance(value, dict) or not value or 0 < used < 119 - len(line):
        return line
    starts = {f"{' ' * (indent + 4)}{json.dumps(key)}: ": item for key, item in sorted(cast("Json", value).items())}
    entries = [start + settings_text(item, indent + 4, len(start)) for start, item in starts.items()]
    return "{\n" + ",\n".join(entries) + f"\n{' ' * indent}}}"


def settings_differences(name: str, module: Json, schema: Json) -> Iterator[str]:
    """Yield a line for each setting that differs.

    Servers add their defaults, and newer ones add more. So if one side is from a server, a setting that only one side
    has is no difference.
    """
    here, there = dict(_leaves(module, name)), dict(_leaves(schema, name))
    is_from_server = any(
        {"invertedIndexConfig", "replicationConfig", "multiTenancyConfig"} <= side.keys() for side in (module, schema)
    )
    for path in sorted(here.keys() | there.keys()):
        default = _DEFAULTS.get(path.rpartition(".")[2])
        mine, theirs = here.get(path, default), there.get(path, default)
        if mine != theirs and not (is_from_server and None in (mine, theirs)):
            yield f"{path} is {json.dumps(theirs)} in the schema, {json.dumps(mine)} in the module"


def _leaves(value: Any, path: str) -> Iterator[tuple[str, Any]]:
    if isinstance(value, dict) and value:
        for key, item in cast("Json", value).items():
            yield from _leaves(item, f"{path}.{key}")
    elif "." in path:
        yield path, cast("Any", value)
