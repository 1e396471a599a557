"""Validate class definitions, fill in their defaults, and apply updates to them."""

import re
from collections.abc import Mapping
from typing import Any

from weaviate._core.arguments import DEFAULT_VECTOR
from weaviate._core.definitions import MULTI_VECTORIZERS, UNNAMED, omit, replication_factor
from weaviate._core.unusable_settings import ASYNC_RANGES
from weaviate.local.exchange import Refusal, invalid
from weaviate.local.expiry import ttl_settings
from weaviate.local.json_values import check_unchanged, excerpt, mapping, objects, optional_object
from weaviate.local.modules import MODULE, check_module
from weaviate.local.schema.properties import (
    CLASS,
    PROPERTY,
    capitalised,
    check_presets,
    check_suffixes,
    check_tokenizations,
    complete_all,
    stopword_settings,
    updated_properties,
    user_dictionaries,
)
from weaviate.local.schema.vector_indexes import DROPPED, check_range, new_index, updated_index
from weaviate.local.server_settings import ServerState
from weaviate.local.storage.collection import Collection
from weaviate.types import is_list, is_object

Document = dict[str, Any]
TENANT = re.compile(r"[A-Za-z0-9_-]{1,64}")
STRATEGIES = ("NoAutomatedResolution", "DeleteOnConflict", "TimeBasedResolution")
INDEX_FLAGS = ("indexNullState", "indexPropertyLength", "indexTimestamps")
VIRTUAL_PER_PHYSICAL = 128
MAX_SHARDS = 100_000
AS_IT_IS = "To take the class as it is, set production_schema=True, or --production-schema on the command line"


def complete(body: Mapping[str, Any], server: ServerState) -> Document:
    """Validate the definition of a new class, and return it with all defaults filled in."""
    _check_enums(body)
    name = capitalised(body.get("class") or "")
    check_name(name)
    if conflict := server.store.name_conflict(name):
        raise Refusal(conflict)
    _check_module_settings(body.get("moduleConfig"))
    document: Document = {"class": name}
    document.update({key: body[key] for key in ("description", "moduleConfig") if body.get(key)})
    document["multiTenancyConfig"] = _multi_tenancy(mapping(body.get("multiTenancyConfig")))
    document.update(_vectors(body, server))
    document["invertedIndexConfig"] = _inverted_index(mapping(body.get("invertedIndexConfig")))
    document["properties"] = _properties(body, name, server)
    check_suffixes(document["properties"] or [])
    check_presets(document["properties"], document["invertedIndexConfig"])
    document["shardingConfig"] = _sharding(body.get("shardingConfig"), document["multiTenancyConfig"])
    document["replicationConfig"] = _replication(mapping(body.get("replicationConfig")), server)
    if body.get("objectTtlConfig") is not None:
        document["objectTtlConfig"] = ttl_settings(body["objectTtlConfig"], document, server.settings, is_new=True)
    return document


def update(collection: Collection, body: Mapping[str, Any], server: ServerState) -> Document:
    """Validate an update of a class, and return the new definition. Most settings that `body` omits are reset."""
    old = collection.document
    if (name := capitalised(body.get("class") or "")) != old["class"]:
        raise Refusal(f"a class can't be renamed from '{old['class']}' to '{name}'")
    new: Document = {"class": old["class"]}
    if body.get("description"):
        new["description"] = body["description"]
    if modules := _updated_modules(_modules(old.get("moduleConfig")), body.get("moduleConfig"), server):
        new["moduleConfig"] = modules
    tenancy = _multi_tenancy(mapping(body.get("multiTenancyConfig")))
    if tenancy["enabled"] != collection.multi_tenant:
        raise Refusal("multiTenancyConfig.enabled can't be turned on or off: import the objects into another class")
    if body.get("multiTenancyConfig"):
        new["multiTenancyConfig"] = tenancy
    new.update(_updated_vectors(old, body, server))
    new["shardingConfig"] = _updated_sharding(old["shardingConfig"], body.get("shardingConfig"), tenancy)
    new["properties"] = updated_properties(old.get("properties"), objects(body.get("properties")))
    new["invertedIndexConfig"] = _inverted_index(mapping(body.get("invertedIndexConfig")))
    for flag in INDEX_FLAGS:
        check_unchanged(flag, *(flag in each["invertedIndexConfig"] for each in (old, new)))
    check_presets(new["properties"], new["invertedIndexConfig"])
    new["replicationConfig"] = _updated_replication(collection, mapping(body.get("replicationConfig")), server)
    if body.get("objectTtlConfig") is not None:
        new["objectTtlConfig"] = ttl_settings(body["objectTtlConfig"], new, server.settings, is_new=False)
    return new


def _check_enums(body: Mapping[str, Any]) -> None:
    """Raise status 422 if a class definition has an unknown tokenization or deletion strategy."""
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


def _properties(body: Mapping[str, Any], name: str, server: ServerState) -> list[Document] | None:
    """Validate the properties of the new class `name`, and return them with defaults, or None if `body` has none."""
    given = body.get("properties")
    return None if given is None else complete_all(objects(given), (), {name, *server.store.collections}.__contains__)


def _multi_tenancy(given: Mapping[str, Any]) -> Document:
    """Validate a `multiTenancyConfig`, and return it with defaults filled in."""
    settings = {key: bool(given.get(key)) for key in ("enabled", "autoTenantCreation", "autoTenantActivation")}
    if any(settings.values()) and not settings["enabled"]:
        raise Refusal("autoTenantCreation and autoTenantActivation need multiTenancyConfig.enabled")
    return settings


def _vectors(body: Mapping[str, Any], server: ServerState) -> Document:
    """Validate and return a new class's vector settings: `vectorConfig`, the keys for the unnamed vector, or nothing.

    A class gets only the vectors that it asks for, unless the user's vectorizer is the default for all classes.
    """
    named: dict[str, Any] = mapping(body.get("vectorConfig"))
    has_default_vector = default_module(server) != "none" and body.get("vectorConfig") is None
    if not named and (_asks_for_unnamed_vector(body) or has_default_vector):
        module = _vectorizer(body.get("vectorizer"), server)
        return {"vectorizer": module, **_vector_index(body, module, server, named=False)}
    if not named:
        return {}
    if not server.settings.production_schema:
        for module in _modules(body.get("moduleConfig")):  # servers check these only if there are named vectors
            check_module(module)
    for name, config in named.items():
        if not config:
            raise invalid(602, f"vectorConfig.{name} is required")
    if _asks_for_unnamed_vector(body):
        raise Refusal("a class with vectorConfig can't have vectorizer, vectorIndexType or vectorIndexConfig")
    return {"vectorConfig": {name: _named_vector(name, config, server) for name, config in named.items()}}


def _asks_for_unnamed_vector(body: Mapping[str, Any]) -> bool:
    return bool(body.get("vectorizer") or body.get("vectorIndexType")) or body.get("vectorIndexConfig") is not None


def _named_vector(name: str, config: Mapping[str, Any], server: ServerState) -> Document:
    """Validate the settings of a new named vector, and return them with defaults filled in."""
    if not PROPERTY.fullmatch(name) or len(name) > 230:
        raise Refusal(f"'{name}' is not a valid name for a vector: use up to 230 letters, digits and _")
    given = config.get("vectorizer")
    if not is_object(given) or len(given) != 1:
        raise Refusal(f"vectorizer of vector '{name}' must be an object with one key, {excerpt(given)} was given")
    module = _vectorizer(next(iter(given)), server)
    _check_module_settings(given)
    if config.get("vectorIndexType") == DROPPED:
        raise Refusal(f"vector '{name}' has the vectorIndexType none, which marks a dropped vector: leave it out")
    return {"vectorizer": given, **_vector_index(config, module, server, named=True)}


def _updated_vectors(old: Document, body: Mapping[str, Any], server: ServerState) -> Document:
    """Validate and return a class's vector settings after an update. An update may add named vectors."""
    new: Document = {}
    if "vectorIndexType" in old:
        check_unchanged("vectorizer", old["vectorizer"], body.get("vectorizer") or default_module(server))
        check_unchanged("vectorIndexType", old["vectorIndexType"], body.get("vectorIndexType") or "hnsw")
        new = {key: old[key] for key in ("vectorizer", "vectorIndexType")}
        new["vectorIndexConfig"] = updated_index(old, body)
        if DEFAULT_VECTOR in mapping(body.get("vectorConfig")).keys() - mapping(old.get("vectorConfig")).keys():
            raise Refusal(f"a class with a vector without a name can't get one named '{DEFAULT_VECTOR}': rename it")
    elif _asks_for_unnamed_vector(body):
        raise Refusal("an update can't add vectorizer, vectorIndexType or vectorIndexConfig: add a named vector")
    before: dict[str, Document] = old.get("vectorConfig") or {}
    after: dict[str, Any] = mapping(body.get("vectorConfig"))
    if not before.keys() <= after.keys():
        check_unchanged("the names of vectors", sorted(before), sorted(after))
    _check_own_files([*before, *([UNNAMED] if new else [])], sorted(after.keys() - before.keys()))
    if after:
        new["vectorConfig"] = {
            name: _updated_named_vector(name, before[name], mapping(config))
            if name in before
            else _named_vector(name, config, server)
            for name, config in after.items()
        }
    return new


def _check_own_files(existing: list[str], added: list[str]) -> None:
    """Raise `Refusal` if a server would keep an added vector in a file of another vector. It checks only updates."""
    for position, name in enumerate(added):
        for other in (*existing, *added[:position]):
            if _files_of(name) & _files_of(other):
                raise Refusal(f"vector '{name}' would share a file with '{other or DEFAULT_VECTOR}': rename it")


def _files_of(vector: str) -> set[str]:
    """Return the parts of a vector's file names that can be equal to those of another vector."""
    if vector == UNNAMED:
        return {"compressed"}
    compressed = f"compressed_{vector}"
    return {vector, f"{vector}_muvera_vectors", f"{vector}_mv_mappings", compressed, f"{compressed}_centroids"}


def _updated_named_vector(name: str, old: Document, config: Mapping[str, Any]) -> Document:
    """Return the settings of a named vector after an update."""
    if old["vectorIndexType"] == DROPPED:
        return old
    check_unchanged(f"vectorIndexType of '{name}'", old["vectorIndexType"], config.get("vectorIndexType") or "hnsw")
    modules = [
        {key: mapping(value) for key, value in _modules(each.get("vectorizer")).items()} for each in (old, config)
    ]
    check_unchanged(f"the vectorizer of '{name}'", *modules)
    return {**old, "vectorIndexConfig": _with_old_defaults(updated_index(old, config), old["vectorIndexConfig"])}


def _with_old_defaults(index: Document, old: Document) -> Document:
    """Return a named vector's updated `index` settings, with the default-quantization flags taken from `old`.

    Servers ignore changes to `skipDefaultQuantization` and `trackDefaultQuantization`.
    """
    kept = {key: old[key] for key in ("skipDefaultQuantization", "trackDefaultQuantization") if key in old}
    return index | kept | {key: _with_old_defaults(index[key], old[key]) for key in ("flat", "hnsw") if key in old}


def default_module(server: ServerState) -> str:
    """Return the vectorizer module of a class that names none: "none", unless the user passed a vectorizer function."""
    return MODULE if server.vectorizer is not None and server.vectorizer.is_default else "none"


def _vectorizer(name: str | None, server: ServerState) -> str:
    """Validate a vectorizer module's name and return it, or return the default module if `name` is empty.

    The vectorizer function that the client was given takes the place of every text vectorizer module.
    """
    if not name:
        return default_module(server)
    if name == "none" or server.settings.production_schema:
        return name
    if not name.startswith("text2"):
        raise Refusal(f"vectorizer '{name}' is not available in local mode: use none, or a text2vec module. {AS_IT_IS}")
    check_module(name)
    if server.vectorizer is None:
        raise Refusal(
            f"vectorizer '{name}' needs a function that makes vectors in local mode: pass"
            " vectorizer=weaviate.local.HashingVectorizer() or ModelVectorizer() to weaviate.Client, or start"
            " python -m weaviate.local with --vectorizer hashing or --model"
        )
    return name


def _vector_index(config: Mapping[str, Any], module: str, server: ServerState, *, named: bool) -> Document:
    """Validate and return the type and settings of a new vector index for the vectorizer `module`."""
    index = new_index(config)
    if index["vectorIndexType"] == "dynamic" and not server.settings.production_schema:
        raise Refusal(f"the vectorIndexType dynamic needs a server with ASYNC_INDEXING. {AS_IT_IS}")
    multi = mapping(index["vectorIndexConfig"].get("multivector"))
    if module.startswith(MULTI_VECTORIZERS):
        if not multi:
            raise Refusal(f"vectorizer '{module}' makes multi-vectors, which need the vectorIndexType hnsw or hfresh")
        multi["enabled"] = True
        multi["muvera"]["enabled"] |= index["vectorIndexType"] == "hfresh"
    if multi.get("enabled") and not (named and module.startswith(("none", *MULTI_VECTORIZERS))):
        raise Refusal(
            "multi-vectors (multivector) must be named vectors, with the vectorizer none or one that makes them"
        )
    return index


def _modules(given: Any) -> Document:
    """Return a `moduleConfig` as a dict by module name.

    As on the server, a value that is not an object counts as empty.
    """
    return given if is_object(given) else {}


def _check_module_settings(modules: Any) -> None:
    """Check `moduleConfig`, or the `vectorizer` of a named vector."""
    for name, given in _modules(modules).items():
        settings = optional_object(f"the settings of {name}", given)
        chosen = settings.get("properties", [""]) if name.startswith("text2") else [""]
        if not (is_list(chosen) and chosen and all(isinstance(each, str) for each in chosen)):
            raise Refusal(f"properties of {name} must be a list of at least one name, {excerpt(chosen)} was given")


def _updated_modules(old: Document, given: Any, server: ServerState) -> Document:
    """Return `moduleConfig` after an update.

    A new generative or reranker module replaces the old module of its kind.
    """
    if given == old:
        return old
    _check_module_settings(given)
    new = _modules(given)
    if not server.settings.production_schema:
        for module in new.keys() - old.keys() - {"none"}:
            check_module(module)
    replaced = tuple(kind for kind in ("generative-", "reranker-") if any(name.startswith(kind) for name in new))
    kept = {name: settings for name, settings in old.items() if not name.startswith(replaced)}
    for name in kept.keys() & new:
        check_unchanged(f"moduleConfig.{name}", kept[name], new[name])
    return kept | new


def _inverted_index(given: Mapping[str, Any]) -> Document:
    """Return the settings of the inverted index with all defaults."""
    bm25: Mapping[str, Any] | None = given.get("bm25")
    if bm25 is not None and not (0 <= (bm25.get("b") or 0) <= 1 and (bm25.get("k1") or 0) >= 0):
        raise Refusal(f"bm25 needs b between 0 and 1 and k1 of at least 0, {excerpt(bm25)} was given")
    interval = given.get("cleanupIntervalSeconds") or 60
    if interval < 0:
        raise Refusal(f"cleanupIntervalSeconds must be greater than 0, {interval} was given")
    return {
        "bm25": {"b": 0.75, "k1": 1.2} if bm25 is None else {key: bm25.get(key) or 0 for key in ("b", "k1")},
        "cleanupIntervalSeconds": interval,
        **stopword_settings(given),
        **user_dictionaries(given),
        "usingBlockMaxWAND": True,
        **{flag: True for flag in INDEX_FLAGS if given.get(flag)},
    }


def _sharding(given: Any, tenancy: Mapping[str, Any]) -> Document:
    """Validate a `shardingConfig`, and return it with defaults.

    With multi-tenancy, all its values are zero or empty.
    """
    if tenancy["enabled"]:
        if given:
            raise Refusal("a class can't have both shardingConfig and multiTenancyConfig")
        return {**_sharding_counts(0, 0), "key": "", "strategy": "", "function": ""}
    settings = optional_object("shardingConfig", given)
    fixed = {"key": "_id", "strategy": "hash", "function": "murmur3"}
    for name, value in fixed.items():
        if settings.get(name, value) != value:
            raise Refusal(f"{name} of shardingConfig must be {value}, {excerpt(settings[name])} was given")
    desired = settings.get("desiredCount", 1)
    if type(desired) is not int or not 1 <= desired <= MAX_SHARDS:
        raise Refusal(f"desiredCount must be an integer from 1 to {MAX_SHARDS}, {excerpt(desired)} was given")
    per_physical = settings.get("virtualPerPhysical", VIRTUAL_PER_PHYSICAL)
    if type(per_physical) is not int or per_physical < 0:
        raise Refusal(f"virtualPerPhysical must be a positive integer, {excerpt(per_physical)} was given")
    return {**_sharding_counts(per_physical or VIRTUAL_PER_PHYSICAL, desired), **fixed}


def _updated_sharding(old: Document, given: Any, tenancy: Mapping[str, Any]) -> Document:
    """Check that an update leaves the shard counts in `shardingConfig` unchanged, and return `old`.

    As on servers, the check is skipped for a class with multi-tenancy.
    """
    if not tenancy["enabled"]:
        new = _sharding(given, tenancy)
        for key in ("desiredCount", "virtualPerPhysical"):
            check_unchanged(key, old[key], new[key])
    return old


def _sharding_counts(per_physical: int, desired: int) -> dict[str, int]:
    """Return the shard counts of a `shardingConfig`, for `desired` shards with `per_physical` virtual shards each."""
    virtual = {f"{name}VirtualCount": desired * per_physical for name in ("desired", "actual")}
    return {"virtualPerPhysical": per_physical, "desiredCount": desired, "actualCount": desired, **virtual}


def _replication(given: Mapping[str, Any], server: ServerState, old: Document | None = None) -> Document:
    """Validate a `replicationConfig`, and return it with defaults. `old` is the class definition before an update.

    Local mode stores each object once, regardless of the replication factor.
    """
    factor = max(given.get("factor") or 1, 1)
    if factor > replication_factor(old or {}) and not server.settings.production_schema:
        raise Refusal(f"local mode has one node, so the replication factor can't be {factor}. {AS_IT_IS}")
    strategy = given.get("deletionStrategy") or "TimeBasedResolution"
    tuning = {} if given.get("asyncConfig") is None else {"asyncConfig": given["asyncConfig"]}
    stored = mapping(mapping((old or {}).get("replicationConfig")).get("asyncConfig"))
    for key, value in mapping(given.get("asyncConfig")).items():
        # Earlier releases stored values without checking them.
        if key in ASYNC_RANGES and value not in (None, stored.get(key)):
            check_range(given["asyncConfig"], key, *ASYNC_RANGES[key])
    return {
        "factor": factor,
        "asyncEnabled": factor > 1 and bool(given.get("asyncEnabled")),
        "deletionStrategy": strategy,
        **tuning,
    }


def _updated_replication(collection: Collection, given: Mapping[str, Any], server: ServerState) -> Document:
    """Validate and return `replicationConfig` after an update.

    The factor can't increase, unless the class has multi-tenancy and no tenants yet. Unlike for a new class,
    `deletionStrategy` gets no default.
    """
    new, factor = _replication(given, server, collection.document), replication_factor(collection.document)
    if new["factor"] > factor and (collection.tenants or not collection.multi_tenant):
        raise Refusal(f"not enough replicas to increase the replication factor from {factor} to {new['factor']}")
    return new if given.get("deletionStrategy") else omit(new, "deletionStrategy")
