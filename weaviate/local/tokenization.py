"""Tokenizations of text properties, and stopwords."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, Any

from weaviate.class_parts import STOPWORDS

if TYPE_CHECKING:
    from collections.abc import Callable, Mapping

ASCII_WORD = re.compile(r"[a-z0-9]+")


def stopwords_of(class_document: Mapping[str, Any]) -> frozenset[str]:
    """Return the stopwords of a class."""
    settings: Mapping[str, Any] = class_document["invertedIndexConfig"]["stopwords"]
    return (STOPWORDS[settings["preset"]] | set(settings["additions"] or ())) - set(settings["removals"] or ())


def _word(text: str) -> list[str]:
    """Split at everything but letters and digits, in lower case."""
    return ASCII_WORD.findall(text.lower()) if text.isascii() else _alphanumeric(text)


def _alphanumeric(text: str, also: str = "") -> list[str]:
    """Split at all characters that are no letters, digits or in `also`, in lower case."""
    return "".join(each if each.isalnum() or each in also else " " for each in text).lower().split()


def _trigram(text: str, also: str = "") -> list[str]:
    """Return every three adjacent letters or digits, in lower case."""
    letters = "".join(_alphanumeric(text, also))
    return [letters[at : at + 3] for at in range(len(letters) - 2)]


TOKENIZERS: Mapping[str, Callable[[str], list[str]]] = {
    "word": _word,
    "lowercase": lambda text: text.lower().split(),
    "whitespace": str.split,
    "field": lambda text: [text.strip()],
    "trigram": _trigram,
}
PATTERN_TOKENIZERS: Mapping[str, Callable[[str], list[str]]] = {
    **TOKENIZERS,
    "word": lambda text: _alphanumeric(text, "*?"),
    "trigram": lambda text: _trigram(text, "*?"),
}
"""The tokenizers for the patterns of `Like`, which keep wildcards."""
