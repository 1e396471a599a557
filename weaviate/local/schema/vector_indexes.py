"""Validate vector index settings, fill in their defaults, and apply updates to them.

https://github.com/weaviate/weaviate/tree/v1.39.0/entities/vectorindex
"""

from __future__ import annotations

from functools import reduce
from operator import getitem
from typing import TYPE_CHECKING, Any

from weaviate.local.exchange import Refusal
from weaviate.local.json_values import check_unchanged, mapping, optional_object
from weaviate.types import is_object

if TYPE_CHECKING:
    from collections.abc import Mapping

Document = dict[str, Any]

DISTANCES = ("cosine", "dot", "l2-squared", "manhattan", "hamming")
QUANTIZERS = ("pq", "bq", "sq", "rq")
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
DYNAMIC: Document = {"distance": "cosine", "threshold": 10000, "hnsw": HNSW, "flat": FLAT}
DROPPED = "none"
"""The index type that newer servers give a named vector whose index was deleted. It can't be written or searched."""

INDEX_DEFAULTS = {"hnsw": HNSW, "flat": FLAT, "hfresh": HFRESH, "dynamic": DYNAMIC}
FIXED = {
    "hnsw": "distance efConstruction maxConnections cleanupIntervalSeconds"
    " multivector.enabled multivector.muvera.enabled",
    "flat": "distance pq.cache pq.enabled bq.enabled rq.enabled rq.bits",
    "hfresh": "distance replicas",
    "dynamic": "distance",
}


def new_index(config: Mapping[str, Any]) -> Document:
    """Return the type and the settings of a new vector index with all defaults."""
    index_type: str = config.get("vectorIndexType") or "hnsw"
    _check_choice("vectorIndexType", index_type, tuple(INDEX_DEFAULTS))
    settings = _with_defaults(index_type, config)
    _check_settings(index_type, settings)
    return {"vectorIndexType": index_type, "vectorIndexConfig": settings}


def updated_index(old: Mapping[str, Any], config: Mapping[str, Any]) -> Document:
    """Validate and return `vectorIndexConfig` after an update from `old` to `config`, with defaults filled in.

    Unchanged settings are not validated, because earlier releases stored settings that are invalid today.
    """
    settings = _with_defaults(old["vectorIndexType"], config)
    if settings != old["vectorIndexConfig"]:
        _check_settings(old["vectorIndexType"], settings)
        _check_fixed(old["vectorIndexType"], old["vectorIndexConfig"], settings)
    return settings


def _with_defaults(index_type: str, config: Mapping[str, Any]) -> Document:
    given = optional_object("vectorIndexConfig", config.get("vectorIndexConfig"))
    if index_type == "hfresh" and (others := sorted({"bq", "pq", "sq"} & given.keys())):
        raise Refusal(f"hfresh takes no settings of {others[0]}: leave them out, it always has rq with 1 bit")
    is_newer = index_type == "hfresh" and "multivector" in given  # servers support this in 1.40 and later
    return _merge(INDEX_DEFAULTS[index_type] | ({"multivector": HNSW["multivector"]} if is_newer else {}), given)


def _check_fixed(index_type: str, old: Document, new: Document) -> None:
    for path in FIXED[index_type].split():
        check_unchanged(path, *(reduce(getitem, path.split("."), each) for each in (old, new)))
    if index_type == "hfresh":
        muvera = (mapping(mapping(each.get("multivector")).get("muvera")) for each in (old, new))
        check_unchanged("multivector.muvera.enabled", *(bool(each.get("enabled")) for each in muvera))
    if index_type == "dynamic":
        for inner in ("hnsw", "flat"):
            _check_fixed(inner, old[inner], new[inner])
    elif old["rq"]["enabled"] and new["rq"]["enabled"]:
        check_unchanged("rq.bits", old["rq"]["bits"], new["rq"]["bits"])


def _check_settings(index_type: str, settings: Document) -> None:
    _check_choice("distance", settings["distance"], ("cosine", "l2-squared") if index_type == "hfresh" else DISTANCES)
    enabled = [name for name in QUANTIZERS if name in settings and settings[name]["enabled"]]
    if len(enabled) > 1:
        raise Refusal(f"an index takes one kind of compression, {' and '.join(enabled)} were given")
    if "rq" in enabled:
        _check_choice(
            "rq.bits", settings["rq"]["bits"], {"hnsw": (1, 4, 8), "flat": (1, 8), "hfresh": (1,)}[index_type]
        )
    if index_type == "hnsw":
        _check_hnsw(settings)
    elif index_type == "flat":
        _check_flat(settings)
    elif index_type == "hfresh":
        _check_choice("rq.enabled of hfresh", settings["rq"]["enabled"], (True,))
        check_range(settings, "maxPostingSizeKB", 8, 1024)
        check_range(settings, "replicas", 0, 10)
    else:
        for inner in ("hnsw", "flat"):
            _check_settings(inner, settings[inner])
        if settings["hnsw"]["multivector"]["enabled"]:
            raise Refusal("a dynamic index takes no multi-vectors: use hnsw")


def _check_flat(settings: Document) -> None:
    for name in QUANTIZERS:
        if settings[name]["enabled"]:
            _check_choice("the compression of a flat index", name, ("bq", "rq"))
        elif settings[name]["cache"]:
            raise Refusal(f"{name}.cache needs {name}.enabled")


def _check_hnsw(settings: Document) -> None:
    check_range(settings, "maxConnections", 4, 2047)
    check_range(settings, "efConstruction", 4)
    _check_choice("filterStrategy", settings["filterStrategy"], ("sweeping", "acorn", "pathseer"))
    if settings["pq"]["enabled"]:
        check_range(settings["pq"], "segments", 0)
        _check_choice("pq.encoder.type", settings["pq"]["encoder"]["type"], ("kmeans", "tile"))
        _check_choice("pq.encoder.distribution", settings["pq"]["encoder"]["distribution"], ("log-normal", "normal"))
    if settings["multivector"]["muvera"]["enabled"]:
        check_range(settings["multivector"]["muvera"], "ksim", 0, 10)


def _check_choice(name: str, value: object, choices: tuple[object, ...]) -> None:
    if value not in choices:
        raise Refusal(f"{name} must be one of {', '.join(map(str, choices))}, {value!r} was given")


def check_range(settings: Document, name: str, least: int, most: int | None = None) -> None:
    """Raise `Refusal` unless `settings[name]` is from `least` to `most`, inclusive. `most=None` sets no upper limit."""
    if settings[name] < least or (most is not None and settings[name] > most):
        upper = "" if most is None else f" and at most {most}"
        raise Refusal(f"{name} must be at least {least}{upper}, {settings[name]} was given")


def _merge(defaults: Mapping[str, Any], given: Mapping[str, Any]) -> Document:
    """Return `defaults` overridden by `given`, recursively.

    Unknown keys are ignored. `_merge_value` handles values of the wrong type.
    """
    if defaults is HNSW["rq"] and given.get("bits") == 1:
        defaults = {**defaults, "rescoreLimit": 512}
    return {key: _merge_value(key, default, given.get(key)) for key, default in defaults.items()}


def _merge_value(key: str, default: Any, given: Any) -> Any:
    """Return the given value of one setting, or its default if the value is missing or has the wrong type.

    Integer settings are different: a float raises `Refusal`, and any other wrong type gives 0.
    """
    if is_object(default):
        return _merge(default, given if is_object(given) else {})
    if given is None or type(given) is type(default):
        return default if given is None else given
    if type(default) is not int:
        return default
    if isinstance(given, float):
        raise Refusal(f"{key} must be an integer, {given} was given")
    return 0  # as on the server
