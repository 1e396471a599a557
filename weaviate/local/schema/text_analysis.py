"""The settings that decide how texts become tokens: `stopwords`, `stopwordPresets` and `textAnalyzer`."""

from __future__ import annotations

import unicodedata
from typing import TYPE_CHECKING, Any

from weaviate._core.definitions import STOPWORDS
from weaviate.local.errors import Refusal
from weaviate.local.jsonvalues import excerpt, mapping, objects, sequence

if TYPE_CHECKING:
    from collections.abc import Mapping

    from weaviate.types import JsonObject


def stopword_settings(given: Mapping[str, Any]) -> JsonObject:
    """Return `stopwords` and `stopwordPresets` of an inverted index."""
    presets = mapping(given.get("stopwordPresets"))
    for name, words in presets.items():
        if not words or not all((word or "").strip() for word in (name, *words)):
            raise Refusal(f"a stopword preset needs a name and no empty words, {excerpt({name: words})} was given")
    return {"stopwords": _stopwords(mapping(given.get("stopwords")))} | (
        {"stopwordPresets": presets} if presets else {}
    )


def _stopwords(given: Mapping[str, Any]) -> JsonObject:
    """Return the settings of stop words. Additions that the preset has are dropped."""
    preset: str = given.get("preset") or "en"
    if preset not in STOPWORDS:
        raise Refusal(f"the stopwords preset must be {' or '.join(STOPWORDS)}, '{preset}' was given")
    additions: list[str] | None = given.get("additions")
    removals: list[str] | None = given.get("removals")
    if not all((word or "").strip() for word in (additions or []) + (removals or [])):
        raise Refusal("additions and removals of stopwords can't be empty words")
    if both := set(additions or []) & set(removals or []):
        raise Refusal(f"additions and removals of stopwords have the same words: {', '.join(sorted(both))}")
    kept = None if additions is None else [word for word in additions if word not in STOPWORDS[preset]]
    return {"preset": preset, "additions": kept, "removals": removals}


def analyzer_settings(given: Any) -> JsonObject:
    """Return a `textAnalyzer` without the settings that are off."""
    settings = {
        key: given[key] for key in ("asciiFold", "asciiFoldIgnore", "stopwordPreset") if mapping(given).get(key)
    }
    for letter in sequence(settings.get("asciiFoldIgnore")):
        if "asciiFold" not in settings or len(unicodedata.normalize("NFC", letter or "")) != 1:
            raise Refusal(
                f"asciiFoldIgnore needs asciiFold, and takes single characters, {excerpt(settings)} was given"
            )
    return settings


def check_presets(definitions: Any, inverted_index: Mapping[str, Any]) -> None:
    """Refuse properties with a stopword preset that does not exist."""
    known = STOPWORDS.keys() | mapping(inverted_index.get("stopwordPresets"))
    for definition in objects(definitions):
        preset = mapping(definition.get("textAnalyzer")).get("stopwordPreset")
        if preset and preset not in known:
            raise Refusal(f"unknown stopword preset '{preset}': add it to stopwordPresets, or use en or none")
        check_presets(definition.get("nestedProperties"), inverted_index)
