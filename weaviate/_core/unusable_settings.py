"""Find the settings that a server stores, although it can't build the index of a class with them.

A new class with such a setting can store nothing. An existing class works until the next restart, and is then not
loaded.
"""

from collections.abc import Iterator, Mapping
from enum import Enum
from functools import cache
from typing import Any, get_args, get_type_hints

from weaviate_rest import settings

from weaviate._core.definitions import has_tenants, section, vector_title, vectors_by_name
from weaviate.types import JsonObject, is_list_or_tuple, is_mapping

ASYNC_RANGES: dict[str, tuple[int, int | None]] = {
    **dict.fromkeys(("frequency", "frequencyWhilePropagating", "propagationDelay"), (0, None)),
    **dict.fromkeys(("diffPerNodeTimeout", "loggingFrequency"), (1, None)),
    **dict.fromkeys(("prePropagationTimeout", "propagationTimeout"), (1, None)),
    "diffBatchSize": (1, 10_000),
    "hashtreeHeight": (0, 20),
    "propagationBatchSize": (1, 1_000),
    "propagationConcurrency": (1, 20),
    "propagationLimit": (1, 100_000),
}
"""The lowest and the highest value of each setting in `replicationConfig.asyncConfig`.

https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/index_async_replication.go
"""

_FIRST_WITH_DICTIONARIES = (1, 34, 1)


def unusable_settings(definition: JsonObject, release: tuple[int, ...]) -> list[str]:
    """Describe each setting of a class that a server of this release stores, but can't use."""
    found = [*_unknown_distances(definition), *_zero_shards(definition)]
    if not () < release < _FIRST_WITH_DICTIONARIES:
        found += _unreadable_replacements(definition)
    # Earlier releases have other ranges. The other later ones check first, and skip a stored value that is invalid.
    if (1, 36, 6) <= release < (1, 38, 10) or release == (1, 39, 0):
        found += _out_of_range(definition)
    return found


def _unknown_distances(definition: JsonObject) -> Iterator[str]:
    # https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/shard_init_vector.go#L60-L75
    for name, vector in vectors_by_name(definition).items():
        given = section(vector, "vectorIndexConfig").get("distance")
        distance = given.value if isinstance(given, Enum) else given
        if isinstance(distance, str) and distance and distance not in _distances():
            yield f"the distance of {vector_title(name)} is {distance!r}, not one of {', '.join(_distances())}"


@cache
def _distances() -> tuple[str, ...]:
    return get_args(get_type_hints(settings.VectorIndexConfig)["distance"])


def _zero_shards(definition: JsonObject) -> Iterator[str]:
    """Describe each count of shards that is 0, or that the server reads as 0."""
    sharding = {} if has_tenants(definition) else section(definition, "shardingConfig")
    for key, value in sharding.items():
        if key in {"desiredCount", "virtualPerPhysical"} and (not value or isinstance(value, str)):
            yield f"shardingConfig.{key} is {value!r}, not a number above 0"


def _out_of_range(definition: JsonObject) -> Iterator[str]:
    given = section(section(definition, "replicationConfig"), "asyncConfig")
    for key, (lowest, highest) in ASYNC_RANGES.items():
        value = given.get(key) if is_mapping(given) else None
        if not isinstance(value, int):
            continue
        if value < lowest:
            yield f"asyncConfig.{key} is {value}, but must be at least {lowest}"
        elif highest is not None and value > highest:
            yield f"asyncConfig.{key} is {value}, but must be at most {highest}"


def _unreadable_replacements(definition: JsonObject) -> Iterator[str]:
    """Describe each replacement in `tokenizerUserDict` that the tokenizer can't read.

    The server passes the replacements on as lines of comma-separated values, without quoting them:
    https://github.com/weaviate/weaviate/blob/v1.39.0/entities/tokenizer/tokenizer_userdict.go#L36-L54
    """
    for dictionary in _dicts_in(section(definition, "invertedIndexConfig"), "tokenizerUserDict"):
        sources: set[str] = set()
        for replacement in _dicts_in(dictionary, "replacements"):
            source, target = str(replacement.get("source")), str(replacement.get("target"))
            if source.startswith("#"):  # the tokenizer skips that line as a comment
                continue
            if {",", "\n"} & {*source, *target}:
                yield f"tokenizerUserDict replaces {source!r} with {target!r}, but takes no comma or line break"
            elif source.strip() in sources:
                yield f"tokenizerUserDict replaces {source.strip()!r} twice"
            sources.add(source.strip())


def _dicts_in(owner: Mapping[str, Any], key: str) -> list[Mapping[str, Any]]:
    """Return the dicts in a list of settings. The server rejects anything else in time."""
    items = owner.get(key)
    return [item for item in items if is_mapping(item)] if is_list_or_tuple(items) else []
