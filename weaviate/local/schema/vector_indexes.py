"""Validate vector index settings, fill in their defaults, and apply updates to them.

https://github.com/weaviate/weaviate/tree/v1.41.3/entities/vectorindex
"""

from collections.abc import Mapping
from functools import reduce
from operator import getitem
from typing import Any

from weaviate.local.exchange import Refusal
from weaviate.local.json_values import check_unchanged, excerpt, mapping, optional_object
from weaviate.types import is_object

Document = dict[str, Any]

DISTANCES = ("cosine", "dot", "l2-squared", "manhattan", "hamming")
QUANTIZERS = ("pq", "bq", "sq", "rq")
RESCORING: Document = {"rescoreLimit": -1, "rescoreFactor": -1}
MUVERA: Document = {"enabled": False, "ksim": 4, "dprojections": 16, "repetitions": 10}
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
        **RESCORING,
        "encoder": {"type": "kmeans", "distribution": "log-normal"},
    },
    "bq": {"enabled": False, **RESCORING},
    "sq": {"enabled": False, "trainingLimit": 100000, **RESCORING},
    "rq": {"enabled": False, "bits": 8, **RESCORING, "centering": False, "trainingLimit": 10000},
    "filterStrategy": "acorn",
    "multivector": {"enabled": False, "muvera": MUVERA, "aggregation": "maxSim"},
    "skipDefaultQuantization": False,
    "trackDefaultQuantization": False,
}
FLAT_QUANTIZER: Document = {"enabled": False, **RESCORING, "cache": False}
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
    "rq": {"enabled": True, "bits": 1, "rescoreLimit": 350, "centering": False},
    "multivector": {"enabled": False, "muvera": MUVERA},
}
DYNAMIC: Document = {"distance": "cosine", "threshold": 10000, "hnsw": HNSW, "flat": FLAT}
DROPPED = "none"
"""The index type of a named vector while a server drops it. It can't be written or searched."""
MAX_MUVERA_LENGTH = 2**20

INDEX_DEFAULTS = {"hnsw": HNSW, "flat": FLAT, "hfresh": HFRESH, "dynamic": DYNAMIC}
FIXED = {
    "hnsw": "distance efConstruction maxConnections cleanupIntervalSeconds"
    " multivector.enabled multivector.muvera.enabled",
    "flat": "distance pq.cache pq.enabled bq.enabled rq.enabled rq.bits",
    "hfresh": "distance replicas multivector.muvera.enabled",
    "dynamic": "distance",
}


def new_index(config: Mapping[str, Any]) -> Document:
    """Return the type and the settings of a new vector index with all defaults."""
    index_type: str = config.get("vectorIndexType") or "hnsw"
    _check_choice("vectorIndexType", index_type, tuple(INDEX_DEFAULTS))
    settings = _with_defaults(index_type, config)
    _check_settings(index_type, settings)
    _check_rq_distance(settings)
    return {"vectorIndexType": index_type, "vectorIndexConfig": settings}


def updated_index(old: Mapping[str, Any], config: Mapping[str, Any]) -> Document:
    """Validate and return `vectorIndexConfig` after an update from `old` to `config`, with defaults filled in.

    Unchanged settings are not validated, because earlier releases stored settings that are invalid today. They also
    stored fewer settings.
    """
    index_type = old["vectorIndexType"]
    before, settings = _with_defaults(index_type, old), _with_defaults(index_type, config)
    if settings != before:
        _check_settings(index_type, settings)
        _check_fixed(index_type, before, settings)
        if not _has_rq(before):
            _check_rq_distance(settings)
    return settings


def _with_defaults(index_type: str, config: Mapping[str, Any]) -> Document:
    given = optional_object("vectorIndexConfig", config.get("vectorIndexConfig"))
    if index_type == "hfresh" and (others := sorted({"bq", "pq", "sq"} & given.keys())):
        raise Refusal(f"hfresh takes no settings of {others[0]}: leave them out, it always has rq with 1 bit")
    settings = _merge(INDEX_DEFAULTS[index_type], given)
    if index_type == "hfresh":
        _complete_hfresh(settings)
    return settings


def _complete_hfresh(settings: Document) -> None:
    """Add the settings that a server shows for an hfresh index, but does not read, and those that it derives."""
    rq, multi = settings["rq"], settings["multivector"]
    rq.update(rescoreFactor=0, trainingLimit=0)
    if rq["rescoreLimit"] < 0:
        rq["rescoreLimit"] = HFRESH["rq"]["rescoreLimit"]
    multi.update(aggregation="", enabled=multi["enabled"] or multi["muvera"]["enabled"])


def _check_fixed(index_type: str, old: Document, new: Document) -> None:
    for path in FIXED[index_type].split():
        check_unchanged(path, *(reduce(getitem, path.split("."), each) for each in (old, new)))
    if index_type == "dynamic":
        for inner in ("hnsw", "flat"):
            _check_fixed(inner, old[inner], new[inner])
    elif old["rq"]["enabled"] and new["rq"]["enabled"]:
        for key in ("bits", "centering"):
            check_unchanged(f"rq.{key}", old["rq"].get(key), new["rq"].get(key))


def _has_rq(settings: Document) -> bool:
    """Return True if an index, or a part of a dynamic index, is compressed with RQ."""
    parts = (settings, mapping(settings.get("hnsw")), mapping(settings.get("flat")))
    return any(mapping(part.get("rq")).get("enabled") for part in parts)


def _check_rq_distance(settings: Document) -> None:
    if _has_rq(settings):
        _check_choice("the distance of an index with rq", settings["distance"], ("cosine", "dot", "l2-squared"))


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
        _check_hfresh(settings)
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


def _check_hfresh(settings: Document) -> None:
    _check_choice("rq.enabled of hfresh", settings["rq"]["enabled"], (True,))
    _check_choice("rq.centering of hfresh", settings["rq"]["centering"], (False,))
    check_range(settings, "maxPostingSizeKB", 8, 1024)
    check_range(settings, "replicas", 0, 10)
    if not settings["multivector"]["enabled"]:
        return
    muvera = settings["multivector"]["muvera"]
    if not muvera["enabled"]:
        raise Refusal("multi-vectors in an hfresh index need multivector.muvera.enabled")
    for name, most in {"ksim": 10, "dprojections": 1024, "repetitions": 256}.items():
        check_range(muvera, name, 1, most)
    length = muvera["repetitions"] * 2 ** muvera["ksim"] * muvera["dprojections"]
    if length > MAX_MUVERA_LENGTH:
        raise Refusal(f"repetitions * 2**ksim * dprojections must be at most {MAX_MUVERA_LENGTH}, it is {length}")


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
    for name in QUANTIZERS:
        check_range(settings[name], "rescoreLimit", -1)
    if settings["rq"]["enabled"] and settings["rq"]["centering"]:
        _check_choice("rq.bits with centering", settings["rq"]["bits"], (1, 4))
        check_range(settings["rq"], "trainingLimit", 1)
        if settings["multivector"]["enabled"] and not settings["multivector"]["muvera"]["enabled"]:
            raise Refusal("rq.centering takes multi-vectors only with multivector.muvera.enabled")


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
    return {key: _merge_value(key, default, given) for key, default in defaults.items()}


def _rescore_factor(given: Any) -> float:
    if type(given) not in (int, float) or not (given in (-1, 0) or given >= 1):
        raise Refusal(f"rescoreFactor must be -1, for automatic, or at least 1, {excerpt(given)} was given")
    factor: float = given
    return factor


def _merge_value(key: str, default: Any, settings: Mapping[str, Any]) -> Any:
    """Return the given value of one setting, or its default if the value is missing or has the wrong type.

    Integer settings are different: a float raises `Refusal`, and any other wrong type gives 0.
    """
    given = settings.get(key)
    if key == "rescoreFactor" and key in settings:
        return _rescore_factor(given)
    if is_object(default):
        return _merge(default, given if is_object(given) else {})
    if given is None or type(given) is type(default):
        return default if given is None else given
    if type(default) is not int:
        return default
    if isinstance(given, float):
        raise Refusal(f"{key} must be an integer, {given} was given")
    return 0  # as on the server
