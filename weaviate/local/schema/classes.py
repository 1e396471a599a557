"""Definitions of classes: defaults, rules, and what an update can change."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, Any

from weaviate.local.errors import Refusal, invalid, lacking
from weaviate.local.jsonvalues import excerpt, mapping, objects
from weaviate.local.modules import MODULE
from weaviate.local.schema.properties import CLASS, PROPERTY, capitalised, check_tokenizations, complete_all
from weaviate.local.schema.text_analysis import check_presets, stopword_settings
from weaviate.types import is_object

if TYPE_CHECKING:
    from collections.abc import Mapping

    from weaviate.local.server import Server
    from weaviate.local.storage.collection import Collection

Document = dict[str, Any]
TENANT = re.compile(r"[A-Za-z0-9_-]{1,64}")
STRATEGIES = ("NoAutomatedResolution", "DeleteOnConflict", "TimeBasedResolution")
DISTANCES = ("cosine", "dot", "l2-squared", "manhattan", "hamming")
VIRTUAL_PER_PHYSICAL = 128
MAX_SHARDS = 100_000

HNSW: Document = {
    "skip": False,
    "cleanupIntervalSeconds": 300,
    "maxConnections": 32,
    "efConstruction": 128,
    "ef": -1,
    "dynamicEfMin": 100,
    "dynamicEfMax": 500,
    "dynamicEfFactor": 8,
    "vectorCacheMaxObjects": 1000000000000,
    "flatSearchCutoff": 40000,
    "distance": "cosine",
    "pq": {
        "enabled": False,
        "bitCompression": False,
        "segments": 0,
        "centroids": 256,
        "trainingLimit": 100000,
        "encoder": {"type": "kmeans", "distribution": "log-normal"},
    },
    "bq": {"enabled": False},
    "sq": {"enabled": False, "trainingLimit": 100000, "rescoreLimit": 20},
    "rq": {"enabled": False, "bits": 8, "rescoreLimit": 20},
    "filterStrategy": "acorn",
    "multivector": {
        "enabled": False,
        "muvera": {"enabled": False, "ksim": 4, "dprojections": 16, "repetitions": 10},
        "aggregation": "maxSim",
    },
    "skipDefaultQuantization": False,
    "trackDefaultQuantization": False,
}
FLAT_QUANTIZER: Document = {"enabled": False, "rescoreLimit": -1, "cache": False}
FLAT: Document = {
    "distance": "cosine",
    "vectorCacheMaxObjects": 1000000000000,
    "pq": FLAT_QUANTIZER,
    "bq": FLAT_QUANTIZER,
    "sq": FLAT_QUANTIZER,
    "rq": {**FLAT_QUANTIZER, "bits": 8},
    "skipDefaultQuantization": False,
    "trackDefaultQuantization": False,
}
HFRESH: Document = {
    "maxPostingSizeKB": 48,
    "replicas": 4,
    "searchProbe": 256,
    "distance": "cosine",
    "rq": {"enabled": True, "bits": 1, "rescoreLimit": 350},
}
INDEX_DEFAULTS = {"hnsw": HNSW, "flat": FLAT, "hfresh": HFRESH}


def complete(body: Mapping[str, Any], server: Server) -> Document:
    """Return the definition of a new class with all defaults."""
    _check_enums(body)
    name = capitalised(body.get("class") or "")
    check_name(name)
    if conflict := server.store.name_conflict(name):
        raise Refusal(conflict)
    document: Document = {"class": name}
    document.update({key: body[key] for key in ("description", "moduleConfig") if body.get(key)})
    document["multiTenancyConfig"] = _multi_tenancy(mapping(body.get("multiTenancyConfig")))
    document.update(_vectors(body, server))
    document["invertedIndexConfig"] = _inverted_index(mapping(body.get("invertedIndexConfig")))
    document["properties"] = _properties(body, name, server)
    check_presets(document["properties"], document["invertedIndexConfig"])
    document["shardingConfig"] = _sharding(body.get("shardingConfig"), document["multiTenancyConfig"])
    document["replicationConfig"] = _replication(mapping(body.get("replicationConfig")))
    return document


def update(collection: Collection, body: Mapping[str, Any], server: Server) -> Document:
    """Return the definition of a class after an update. Settings that the body does not have are reset."""
    old = collection.document
    _check_unchanged("the name", old["class"], capitalised(body.get("class") or ""))
    new: Document = {"class": old["class"]}
    if body.get("description"):
        new["description"] = body["description"]
    if modules := body.get("moduleConfig") or old.get("moduleConfig"):
        new["moduleConfig"] = modules
    if given := mapping(body.get("multiTenancyConfig")):
        _check_unchanged("multiTenancyConfig.enabled", collection.multi_tenant, bool(given.get("enabled")))
        new["multiTenancyConfig"] = _multi_tenancy(given)
    new.update(_updated_vectors(old, body, server))
    shards = old["shardingConfig"]["desiredCount"]
    _check_unchanged("desiredCount", shards, _sharding_settings(body.get("shardingConfig")).get("desiredCount", shards))
    new["shardingConfig"] = old["shardingConfig"]
    new["properties"] = _updated_properties(old, body, server)
    new["invertedIndexConfig"] = _inverted_index(mapping(body.get("invertedIndexConfig")))
    check_presets(new["properties"], new["invertedIndexConfig"])
    copies = body.get("replicationConfig")
    new["replicationConfig"] = {"factor": 1, "asyncEnabled": False} if copies is None else _replication(copies)
    return new


def _check_enums(body: Mapping[str, Any]) -> None:
    """Check the settings that have fixed values."""
    check_tokenizations(objects(body.get("properties")))
    strategy = mapping(body.get("replicationConfig")).get("deletionStrategy")
    if strategy and strategy not in STRATEGIES:
        raise invalid(606, f"deletionStrategy must be one of {', '.join(STRATEGIES)}, '{strategy}' was given")


def check_name(name: str) -> None:
    """Check the name of a class or alias."""
    if not CLASS.fullmatch(name):
        raise Refusal(f"'{name}' is not a valid class name: use a capital letter and up to 254 letters, digits and _")


def check_tenant(name: str) -> None:
    """Check the name of a tenant."""
    if not TENANT.fullmatch(name):
        raise Refusal(f"'{name}' is not a valid tenant name: use 1 to 64 letters, digits, _ and -")


def _check_unchanged(what: str, old: Any, new: Any) -> None:
    """Raise an error if an update changes a setting that is fixed."""
    if old != new:
        raise Refusal(f"{what} can't be changed from {excerpt(old)} to {excerpt(new)}")


def _properties(body: Mapping[str, Any], name: str, server: Server) -> list[Document] | None:
    """Return the properties of a class with all defaults, None if the body has none."""
    given = body.get("properties")
    return None if given is None else complete_all(objects(given), (), {name, *server.store.collections}.__contains__)


def _updated_properties(old: Document, body: Mapping[str, Any], server: Server) -> list[Document] | None:
    """Return the properties after an update. Only descriptions can change."""
    before: list[Document] | None = old.get("properties")
    after = {each["name"]: each for each in _properties(body, old["class"], server) or []}
    fixed = [{**each, "description": None} for each in before or []]
    if fixed != [{**each, "description": None} for each in after.values()]:
        raise Refusal(
            "an update can only change the descriptions of properties: add new ones with schema.property.create"
        )
    return before and [
        {**each, "description": description} if (description := after[each["name"]].get("description")) else each
        for each in before
    ]


def _multi_tenancy(given: Mapping[str, Any]) -> Document:
    """Return the settings of multi-tenancy."""
    settings = {key: bool(given.get(key)) for key in ("enabled", "autoTenantCreation", "autoTenantActivation")}
    if any(settings.values()) and not settings["enabled"]:
        raise Refusal("autoTenantCreation and autoTenantActivation need multiTenancyConfig.enabled")
    return settings


def _vectors(body: Mapping[str, Any], server: Server) -> Document:
    """Return the settings of the default vector, or of the named vectors."""
    named: dict[str, Any] = mapping(body.get("vectorConfig"))
    if not named:
        return {"vectorizer": _vectorizer(body.get("vectorizer"), server), **_vector_index(body, named=False)}
    for name, config in named.items():
        if not config:
            raise invalid(602, f"vectorConfig.{name} is required")
    if any(body.get(key) for key in ("vectorizer", "vectorIndexType", "vectorIndexConfig")):
        raise Refusal("a class with vectorConfig can't have vectorizer, vectorIndexType or vectorIndexConfig")
    return {"vectorConfig": {name: _named_vector(name, config, server) for name, config in named.items()}}


def _named_vector(name: str, config: Mapping[str, Any], server: Server) -> Document:
    """Return the settings of a named vector."""
    if not PROPERTY.fullmatch(name) or len(name) > 230:
        raise Refusal(f"'{name}' is not a valid name for a vector: use up to 230 letters, digits and _")
    given = config.get("vectorizer")
    if not is_object(given) or len(given) != 1:
        raise Refusal(f"vectorizer of vector '{name}' must be an object with one key, {excerpt(given)} was given")
    _vectorizer(next(iter(given)), server)
    return {"vectorizer": given, **_vector_index(config, named=True)}


def _updated_vectors(old: Document, body: Mapping[str, Any], server: Server) -> Document:
    """Return the settings of vectors after an update, which may add named vectors."""
    new: Document = {}
    if "vectorIndexType" in old:
        _check_unchanged("vectorizer", old["vectorizer"], _vectorizer(body.get("vectorizer"), server))
        _check_unchanged("vectorIndexType", old["vectorIndexType"], body.get("vectorIndexType") or "hnsw")
        new = {key: old[key] for key in ("vectorizer", "vectorIndexType")}
        new["vectorIndexConfig"] = _updated_index(old, body)
    else:
        _check_unchanged("vectorizer", "", body.get("vectorizer") or "")
    before: dict[str, Document] = old.get("vectorConfig") or {}
    after: dict[str, Any] = mapping(body.get("vectorConfig"))
    if not before.keys() <= after.keys():
        _check_unchanged("the names of vectors", sorted(before), sorted(after))
    if after:
        new["vectorConfig"] = {
            name: {**before[name], "vectorIndexConfig": _updated_index(before[name], config)}
            if name in before
            else _named_vector(name, config, server)
            for name, config in after.items()
        }
    return new


def _updated_index(old: Mapping[str, Any], body: Mapping[str, Any]) -> Document:
    """Return the settings of a vector index after an update."""
    given = {"vectorIndexType": old["vectorIndexType"], "vectorIndexConfig": mapping(body).get("vectorIndexConfig")}
    settings: Document = _vector_index(given, named=False)["vectorIndexConfig"]
    for name in ("efConstruction", "maxConnections", "distance"):
        _check_unchanged(name, old["vectorIndexConfig"].get(name), settings.get(name))
    return settings


def _vectorizer(name: str | None, server: Server) -> str:
    """Return the vectorizer of a class. The function that the client was given stands in for all text2vec modules."""
    if not name:
        return MODULE if server.vectorizer is not None and server.vectorizer.is_default else "none"
    if name.startswith("text2vec-"):
        if server.vectorizer is None:
            raise Refusal(
                f"vectorizer '{name}' needs a function that makes vectors in local mode: pass"
                " vectorizer=weaviate.local.HashingVectorizer() or ModelVectorizer() to weaviate.Client, or start"
                " python -m weaviate.local with --vectorizer hashing or --model"
            )
    elif name != "none":
        raise Refusal(f"vectorizer '{name}' is not available in local mode: use none, or a text2vec module")
    return name


def _vector_index(config: Mapping[str, Any], *, named: bool) -> Document:
    """Return the type and the settings of a vector index with all defaults."""
    index_type: str = config.get("vectorIndexType") or "hnsw"
    if index_type not in INDEX_DEFAULTS:
        raise Refusal(f"vectorIndexType must be hnsw, flat or hfresh in local mode, '{index_type}' was given")
    given = config.get("vectorIndexConfig")
    if given is not None and not is_object(given):
        raise Refusal(f"vectorIndexConfig must be an object, {excerpt(given)} was given")
    settings = _merge(INDEX_DEFAULTS[index_type], mapping(given))
    distances = ("cosine", "l2-squared") if index_type == "hfresh" else DISTANCES
    if settings["distance"] not in distances:
        raise Refusal(f"distance must be one of {', '.join(distances)}, '{settings['distance']}' was given")
    if index_type == "hnsw":
        if min(settings["maxConnections"], settings["efConstruction"]) < 4:
            raise Refusal("maxConnections and efConstruction must be at least 4")
        if settings["filterStrategy"] not in ("sweeping", "acorn"):
            raise Refusal(f"filterStrategy must be sweeping or acorn, '{settings['filterStrategy']}' was given")
        if settings["multivector"]["enabled"]:
            what = "multi-vectors (multivector)"
            raise Refusal(lacking(what) if named else f"{what} must be named vectors")
    return {"vectorIndexType": index_type, "vectorIndexConfig": settings}


def _merge(defaults: Mapping[str, Any], given: Mapping[str, Any]) -> Document:
    """Return the defaults with the given settings in their place. Unknown keys and wrong types are ignored."""
    return {key: _merge_value(key, default, given.get(key)) for key, default in defaults.items()}


def _merge_value(key: str, default: Any, given: Any) -> Any:
    """Return the value of one setting."""
    if is_object(default):
        return _merge(default, given if is_object(given) else {})
    if given is None or type(given) is type(default):
        return default if given is None else given
    if type(default) is not int:
        return default
    if isinstance(given, float):
        raise Refusal(f"{key} must be an integer, {given} was given")
    return 0  # as on the server


def _inverted_index(given: Mapping[str, Any]) -> Document:
    """Return the settings of the inverted index with all defaults."""
    bm25: Mapping[str, Any] | None = given.get("bm25")
    if bm25 is not None and not (0 <= (bm25.get("b") or 0) <= 1 and (bm25.get("k1") or 0) >= 0):
        raise Refusal(f"bm25 needs b between 0 and 1 and k1 of at least 0, {excerpt(bm25)} was given")
    interval = given.get("cleanupIntervalSeconds") or 60
    if interval < 0:
        raise Refusal(f"cleanupIntervalSeconds must be greater than 0, {interval} was given")
    flags = ("indexNullState", "indexPropertyLength", "indexTimestamps")
    return {
        "bm25": {"b": 0.75, "k1": 1.2} if bm25 is None else {key: bm25[key] for key in ("b", "k1") if bm25.get(key)},
        "cleanupIntervalSeconds": interval,
        **stopword_settings(given),
        "usingBlockMaxWAND": True,
        **{flag: True for flag in flags if given.get(flag)},
    }


def _sharding(given: Any, tenancy: Mapping[str, Any]) -> Document:
    """Return the settings of sharding. A class with multi-tenancy has none."""
    if tenancy["enabled"]:
        if given:
            raise Refusal("a class can't have both shardingConfig and multiTenancyConfig")
        return {**_sharding_counts(0, 0), "key": "", "strategy": "", "function": ""}
    settings = _sharding_settings(given)
    fixed = {"key": "_id", "strategy": "hash", "function": "murmur3"}
    for name, value in fixed.items():
        if settings.get(name, value) != value:
            raise Refusal(f"{name} of shardingConfig must be {value}, {excerpt(settings[name])} was given")
    desired = settings.get("desiredCount", 1)
    if type(desired) is not int or not 1 <= desired <= MAX_SHARDS:
        raise Refusal(f"desiredCount must be an integer from 1 to {MAX_SHARDS}, {excerpt(desired)} was given")
    return {**_sharding_counts(VIRTUAL_PER_PHYSICAL, desired), **fixed}


def _sharding_counts(per_physical: int, desired: int) -> dict[str, int]:
    """Return the numbers in the settings of sharding."""
    virtual = {f"{name}VirtualCount": desired * per_physical for name in ("desired", "actual")}
    return {"virtualPerPhysical": per_physical, "desiredCount": desired, "actualCount": desired, **virtual}


def _sharding_settings(given: Any) -> Mapping[str, Any]:
    """Return the given settings of sharding."""
    if given is not None and not is_object(given):
        raise Refusal(f"shardingConfig must be an object, {excerpt(given)} was given")
    return mapping(given)


def _replication(given: Mapping[str, Any]) -> Document:
    """Return the settings of replication."""
    if (given.get("factor") or 1) > 1:
        raise Refusal(f"local mode has one node, so the replication factor can't be {given['factor']}")
    strategy = given.get("deletionStrategy") or "TimeBasedResolution"
    tuning = {} if given.get("asyncConfig") is None else {"asyncConfig": given["asyncConfig"]}
    return {"factor": 1, "asyncEnabled": False, "deletionStrategy": strategy, **tuning}
