"""Change each setting of a class in place, and note whether a server refuses, applies or ignores that.

The settings come from the generated types. `python -m tests.local.changed_settings http://127.0.0.1:8080` records the
outcomes of a real server, and deletes its class `Changed`. Start that server with this environment:

    API_BASED_MODULES_DISABLED=true ASYNC_INDEXING=true OBJECTS_TTL_DELETE_SCHEDULE=@hourly
    ENABLE_MODULES=generative-dummy,reranker-dummy,text2vec-bigram
"""

from __future__ import annotations

import json
import lzma
import sys
from collections.abc import Iterator, Mapping, Sequence
from copy import deepcopy
from pathlib import Path
from typing import Any, Literal, get_args, get_origin, get_type_hints, is_typeddict

from weaviate_rest.settings import Class

from tests.support.definitions import prop
from tests.support.stand_ins import Exchange, exchange_with

Place = tuple[str | int, ...]

RECORDING = Path(__file__).parent / "recordings" / "changed_settings.json.xz"
URL = "/v1/schema/Changed"
LEFT_OUT = "left out"

MODULES = {"none", "generative-dummy", "reranker-dummy", "text2vec-bigram"}
"""The modules that need no provider."""

MODULE_SETTINGS = {"model", "properties", "skip", "vectorizeClassName", "vectorizePropertyName"}
"""Servers compare the settings of a module as a whole, so these stand for all."""

EXAMPLES: dict[str, list[Any]] = {
    "asciiFoldIgnore": [["é"]],
    "b": [0.5, 2],
    "dataType": [["int"], ["text[]"]],
    "defaultTtl": [7200, 1, -1],
    "deleteOn": ["_creationTimeUnix", "_lastUpdateTimeUnix", "published", "other"],
    "preset": ["none", "other"],
    "properties": [["title"]],
    "stopwordPreset": ["none", "other"],
    "stopwordPresets": [{"own": ["sea"]}],
    "tokenizerUserDict": [
        [{"tokenizer": name, "replacements": [{"source": "a", "target": "b"}]}] for name in ("kagome_kr", "word")
    ],
}
"""Values for the settings that don't take any value of their type."""

INDEX = ("vectorIndexConfig",)
TITLE = prop("title", "text")
DATED = [prop("published", "date")]
FLAGS = dict.fromkeys(("indexNullState", "indexPropertyLength", "indexTimestamps"), True)
EMBEDDED = {"text2vec-bigram": {"vectorizeClassName": True}}
EMBEDDED_TITLE = TITLE | {"moduleConfig": {"text2vec-bigram": {"skip": False, "vectorizePropertyName": False}}}
TUNED = {"bm25": {"b": 0.6, "k1": 1.1}, "cleanupIntervalSeconds": 30, "stopwordPresets": {"own": ["tide"]}}
TUNED |= {"stopwords": {"preset": "none", "additions": ["tide"], "removals": ["wave"]}}
OTHERS = ("description", "invertedIndexConfig", "multiTenancyConfig", "objectTtlConfig", "replicationConfig")


def indexed(kind: str, **settings: Any) -> dict[str, Any]:
    return {"vectorIndexType": kind, "vectorIndexConfig": settings}


def named(index: dict[str, Any], vectorizer: dict[str, Any] | None = None) -> dict[str, Any]:
    return {"vectorConfig": {"body": {"vectorizer": vectorizer or {"none": {}}, **index}}}


ON = {"enabled": True}
CLASSES: dict[str, tuple[dict[str, Any], Sequence[str]]] = {
    "plain": ({"vectorizer": "none", "properties": [*DATED, TITLE]}, tuple(get_type_hints(Class))),
    "without a vector": ({}, ("vectorConfig", "vectorizer", "vectorIndexType", "moduleConfig")),
    "tuned": (
        {
            "description": "Tides",
            "invertedIndexConfig": FLAGS | TUNED,
            "objectTtlConfig": ON | {"deleteOn": "_creationTimeUnix", "defaultTtl": 3600},
            "properties": DATED,
            "replicationConfig": {"deletionStrategy": "DeleteOnConflict", "asyncConfig": {"hashtreeHeight": 8}},
            "shardingConfig": {"desiredCount": 2, "virtualPerPhysical": 64},
        },
        (*OTHERS, "shardingConfig"),
    ),
    "tenants": (
        {"multiTenancyConfig": ON | {"autoTenantCreation": True}},
        ("multiTenancyConfig", "replicationConfig", "shardingConfig"),
    ),
    "number": ({"properties": [prop("words", "int", indexRangeFilters=True, description="Count")]}, ["properties"]),
    "object": ({"properties": [prop("details", "object", nestedProperties=[TITLE])]}, ["properties"]),
    "reference": ({"properties": [prop("next", "Changed")]}, ["properties"]),
    "modules": (
        {
            "vectorizer": "text2vec-bigram",
            "moduleConfig": EMBEDDED | {"generative-dummy": {"model": "a"}, "reranker-dummy": {"model": "a"}},
            "properties": [EMBEDDED_TITLE],
        },
        ("vectorizer", "moduleConfig", "properties"),
    ),
    **{f"hnsw with {name}": (indexed("hnsw", **{name: ON}), INDEX) for name in ("bq", "pq", "rq", "sq")},
    "flat": (indexed("flat"), (*INDEX, "vectorIndexType")),
    **{f"flat with {name}": (indexed("flat", **{name: ON}), INDEX) for name in ("bq", "rq")},
    "hfresh": (indexed("hfresh"), INDEX),
    "dynamic": (indexed("dynamic"), INDEX),
    "named": (named(indexed("hnsw")), ("vectorConfig", "vectorizer", "vectorIndexType", *INDEX)),
    "named flat": (named(indexed("flat")), ["vectorConfig"]),
    "named dynamic": (named(indexed("dynamic")), ["vectorConfig"]),
    "named with module": (named(indexed("hfresh"), EMBEDDED) | {"properties": [EMBEDDED_TITLE]}, ["vectorConfig"]),
    "multi-vector": (named(indexed("hnsw", multivector=ON | {"muvera": ON})), ["vectorConfig"]),
}
"""Each class to start from, and the parts of it to change."""


def changes(kind: Any, stored: Any, place: Place) -> Iterator[tuple[Place, Any]]:
    """Yield each place below one with this type, with other values for it."""
    origin = get_origin(kind) or kind
    if stored is not None:
        yield place, LEFT_OUT
    if is_typeddict(origin):
        for key, inner in get_type_hints(origin).items():
            if is_tried(key, place, stored or {}):
                yield from changes(inner, (stored or {}).get(key), (*place, key))
    elif place[-1] == "vectorConfig":
        yield from changes(get_args(kind)[1], stored["body"], (*place, "body")) if stored else ()
        yield from (((*place, name), named(indexed("hnsw"))["vectorConfig"]["body"]) for name in ("new", "default"))
    elif place == ("properties",) or place[-1] == "nestedProperties":
        last = len(stored or ()) - 1
        yield from changes(get_args(kind)[0], stored[last], (*place, last)) if stored else ()
        yield from [((*place, last + 1), prop("new", "text"))] if stored else ()
    else:
        yield from ((place, value) for value in EXAMPLES.get(str(place[-1])) or values(kind, stored) if value != stored)


def is_tried(key: str, place: Place, stored: dict[str, Any]) -> bool:
    if place[-1] in MODULES:
        return key in MODULE_SETTINGS
    return key in stored if key in {"flat", "hnsw"} else "-" not in key or key in MODULES


def values(kind: Any, stored: Any) -> list[Any]:
    if get_origin(kind) is Literal:
        return [each for each in get_args(kind) if "2" not in each or each in {*MODULES, "l2-squared"}]
    if kind in {int, float}:
        return [(stored or 0) + 1, 1, -1]
    return {bool: [True, False], Sequence: [["sea"]], Mapping: [{"a": 1}]}.get(get_origin(kind) or kind, ["other"])


def with_change(definition: dict[str, Any], place: Place, value: Any) -> dict[str, Any]:
    owner = changed = deepcopy(definition)
    for key in place[:-1]:
        if isinstance(key, str) and owner.get(key) is None:
            owner[key] = {}
        owner = owner[key]
    if value == LEFT_OUT:
        del owner[place[-1]]
    elif isinstance(place[-1], int):
        owner.append(value)
    else:
        owner[place[-1]] = value
    return changed


def flat(value: Any, path: str = "") -> dict[str, Any]:
    """Return the values in a definition by their paths. Servers leave out many that are empty or zero."""
    if isinstance(value, list) and path.endswith("roperties") and all(isinstance(each, dict) for each in value):
        value = {each["name"]: each for each in value}
    if isinstance(value, dict):
        return {place: item for key in value for place, item in flat(value[key], f"{path}.{key}".lstrip(".")).items()}
    return {path: value} if value else {}


def create(exchange: Exchange, definition: dict[str, Any]) -> dict[str, Any]:
    exchange("DELETE", URL)
    status, answer = exchange("POST", "/v1/schema", {"class": "Changed", **definition})
    assert status == 200, answer
    return exchange("GET", URL)[1]


def outcomes(exchange: Exchange, name: str) -> dict[str, Any]:
    """Return "refused" for each change of a class, or else the settings that are different afterward."""
    definition, parts = CLASSES[name]
    stored, found = create(exchange, definition), {}
    before, kinds = flat(stored), get_type_hints(Class)
    for place, value in (each for part in parts for each in changes(kinds[part], stored.get(part), (part,))):
        status, _ = exchange("PUT", URL, with_change(stored, place, value))
        changed = exchange("GET", URL)[1]
        after = flat(changed)
        different = [path for path in sorted(before | after) if before.get(path) != after.get(path)]
        found[f"{'.'.join(map(str, place))}: {json.dumps(value)}"] = different if status == 200 else "refused"
        if changed != stored and (exchange("PUT", URL, stored)[0] != 200 or exchange("GET", URL)[1] != stored):
            create(exchange, definition)
    exchange("DELETE", URL)
    return found


def record(exchange: Exchange) -> None:
    recorded = {name: outcomes(exchange, name) for name in CLASSES}
    RECORDING.write_bytes(lzma.compress(json.dumps(recorded, indent=1).encode()))


if __name__ == "__main__":
    record(exchange_with(sys.argv[1]))
