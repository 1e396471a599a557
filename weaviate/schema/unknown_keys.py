"""Warn of keys in a class definition that no server knows."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from weaviate.schema.types import KEYS
from weaviate.types import is_list_or_tuple, is_mapping
from weaviate.warnings import Warnings

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator, Mapping


_CLOSED = frozenset(
    {"Class", "InvertedIndexConfig", "MultiTenancyConfig", "NestedProperty", "Property", "ReplicationConfig"}
)
"""The parts of a definition in which every unknown key causes a warning.

Other parts gain keys with most versions and modules, so there only a key similar to a known key causes a warning.
"""


def warn_of_unknown_keys(
    definition: Mapping[str, Any], kind: str, place: str, *, only_misspelled: bool = False
) -> None:
    """Warn about the keys of a definition that no server version knows, and suggest the closest known keys.

    `kind` is a name in `KEYS`, such as "Class". `place` describes the definition in the warning. With
    `only_misspelled`, only keys that are similar to a known key are reported.
    """
    found = [(text, close) for text, close in _unknown(definition, kind, place, "") if close or not only_misspelled]
    if found:
        lines = [f"{text} (did you mean {close!r}?)" if close else text for text, close in found]
        Warnings.unknown_schema_keys("; ".join(lines))


def _unknown(value: Any, kind: str, owner: str, path: str) -> Iterator[tuple[str, str | None]]:
    if is_list_or_tuple(value):
        for item in value:
            if kind.endswith("Property") and is_mapping(item):
                yield from _unknown(item, kind, f"property {owner.partition(' ')[2]}.{item.get('name')}", "")
            else:
                yield from _unknown(item, kind, owner, path)
    elif is_mapping(value):
        known = dict.fromkeys(value, kind[1:]) if kind.startswith("*") else KEYS[kind]
        for key in (key for key in value if key not in known):
            is_module = "-" in str(key)  # their names are all alike
            close = _closest(str(key), known, 0.6 if kind in _CLOSED else 0.92 if is_module else 0.72)
            if close or kind in _CLOSED:
                yield f"{key!r} in {path and f'{path} of '}{owner}", close
        for key, inner in known.items():
            if inner and key in value:
                yield from _unknown(value[key], inner, owner, f"{path}.{key}".lstrip("."))


def _closest(key: str, known: Collection[str], cutoff: float) -> str | None:
    import difflib

    same_letters = [name for name in known if sorted(name.lower()) == sorted(key.lower())]
    return next(iter(same_letters or difflib.get_close_matches(key, known, 1, cutoff)), None)
