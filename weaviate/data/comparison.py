"""Compare an object that was sent with the one that the server stored."""

from __future__ import annotations

import json
from array import array
from typing import Any

from weaviate._core.arguments import get_valid_uuid
from weaviate.connect.encoding import encode_json
from weaviate.types import JsonObject, is_list, is_object

_SINGLE_PRECISION = frozenset({"latitude", "longitude"})


def is_same_object(sent: JsonObject, stored: JsonObject) -> bool:
    """Return True if the server stored the object that was sent. Vectors are compared only if some were sent.

    Servers drop null, write the first letter of a property in lower case, normalize uuids, complete beacons and phone
    numbers, and round vectors and coordinates to 32-bit floats.
    """
    plain: JsonObject = json.loads(encode_json(sent, "object"))
    properties = {name[:1].lower() + name[1:]: raw for name, raw in plain["properties"].items() if raw is not None}
    kept: JsonObject = stored.get("properties") or {}
    if properties.keys() != kept.keys() or not all(_is_same(value, kept[name]) for name, value in properties.items()):
        return False
    return all(_is_same(plain[key], stored.get(key), True) for key in ("vector", "vectors") if plain.get(key))


def _is_same(sent: Any, stored: Any, is_rounded: bool = False) -> bool:
    if is_object(sent) and is_object(stored):
        keys = ["input"] if "input" in sent and "internationalFormatted" in stored else list(sent)  # a phone number
        return all(_is_same(sent[key], stored.get(key), is_rounded or key in _SINGLE_PRECISION) for key in keys)
    if is_list(sent) and is_list(stored):
        return len(sent) == len(stored) and all(map(_is_same, sent, stored, [is_rounded] * len(sent)))
    if isinstance(sent, str):
        return sent == stored or (isinstance(stored, str) and _uuid_in(sent) == _uuid_in(stored) != "")
    pair: list[Any] = [sent, stored]
    if {*map(type, pair)} <= {int, float}:
        first, second = array("f" if is_rounded else "d", pair)
        return bool(first == second)
    return sent is stored


def _uuid_in(text: str) -> str:
    """Return the uuid that a text or a beacon has, or ""."""
    try:
        return get_valid_uuid(text)
    except ValueError:
        return ""
