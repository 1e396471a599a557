"""Changes an object as little as possible, so that writing it makes the server index it again. That is a *nudge*.

The server leaves its indexes alone if a write has the stored vectors and places. If one number of them differs, it
builds all entries of the object again:
https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/shard_write_put.go#L649-L669
"""

import struct
from collections.abc import Collection, Sequence
from typing import Any

from weaviate._core.definitions import indexes_each_row, section, vectors_by_name
from weaviate._core.objects import ObjectContent
from weaviate._core.server_faults import DEAD_MULTI_VECTOR
from weaviate.types import JsonObject, is_object

_NEGATIVE_ZERO = 0x8000_0000


def nudged(content: ObjectContent) -> ObjectContent | None:
    """Return an object with the first number of a vector, or else a longitude, changed by one step of float32.

    Return None if the object has neither, so that no index can lack it.

    >>> nudged(ObjectContent({}, {"": [1.0, 2.0]})).vectors
    {'': [0.9999999403953552, 2.0]}
    >>> nudged(ObjectContent({"at": {"latitude": 50.0, "longitude": 180.0}}, {})).properties
    {'at': {'latitude': 50.0, 'longitude': 179.99998474121094}}
    """
    properties, vectors = content
    if vectors:
        name, vector = next(iter(vectors.items()))
        return ObjectContent(properties, vectors | {name: _nudged_vector(vector)})
    for name, value in properties.items():
        if _is_place(value):
            return ObjectContent(properties | {name: value | {"longitude": _next_float(value["longitude"])}}, vectors)
    return None


def harm_of_nudge(definition: JsonObject, names: Collection[str], release: tuple[int, ...]) -> str | None:
    """Return why it is unsafe to reindex an object by writing a slightly changed vector, or None if it is safe.

    `names` are the names of the object's vectors. Some servers would keep the changed multi-vector in their index.
    """
    declared = vectors_by_name(definition)
    if any(indexes_each_row(section(declared, name)) for name in names) and DEAD_MULTI_VECTOR.is_in(release):
        return f"Rebuild the index, or upgrade the server: this Weaviate {DEAD_MULTI_VECTOR.about()}"
    return None


def _is_place(value: Any) -> bool:
    is_pair = is_object(value) and value.keys() == {"latitude", "longitude"}
    return is_pair and isinstance(value["longitude"], (int, float))


def _nudged_vector(vector: Sequence[Any]) -> list[Any]:
    first, *rest = vector
    is_multi_vector = not isinstance(first, (int, float))
    return [_nudged_vector(first) if is_multi_vector else _next_float(first), *rest]


def _next_float(number: float) -> float:
    """Return the next float32 toward 0, so that a longitude stays in range. For 0, return the smallest positive one."""
    (bits,) = struct.unpack("I", struct.pack("f", number))
    is_zero = bits in {0, _NEGATIVE_ZERO}
    changed: float = struct.unpack("f", struct.pack("I", 1 if is_zero else bits - 1))[0]
    return changed
