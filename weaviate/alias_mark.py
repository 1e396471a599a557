"""The mark of a class whose old name `schema.apply` turned into an alias.

Names prove nothing, because users also call their classes "Article_v2". An alias has no field for a mark, and the
description of a class is the user's. So the mark is a word in `stopwords.removals`, where it has no effect.
"""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, Any

from weaviate.class_parts import section

if TYPE_CHECKING:
    from collections.abc import Mapping

    from weaviate.types import JsonObject

# Servers have this stored, and weaviate-codegen reads it too.
_PREFIX = "schema-apply-alias:"


def marked_alias(definition: Mapping[str, Any]) -> str | None:
    """Return the alias that `schema.apply` made for a class. A class that was created from its definition has none."""
    ending = f"={definition.get('class')}"
    marks = [word for word in _removals(definition) if _is_mark(word) and word.endswith(ending)]
    return marks[0].removeprefix(_PREFIX).removesuffix(ending) if marks else None


def with_mark(definition: JsonObject, alias: str | None) -> JsonObject:
    """Return a class with the mark for an alias, or with None without any mark."""
    words = [word for word in _removals(definition) if not _is_mark(word)]
    if alias is not None:
        words.append(f"{_PREFIX}{alias}={definition['class']}")
    if words == _removals(definition):
        return definition
    index = section(definition, "invertedIndexConfig")
    stopwords = section(index, "stopwords") | {"removals": words or None}
    return definition | {"invertedIndexConfig": index | {"stopwords": stopwords}}


def under_alias(definition: JsonObject) -> JsonObject:
    """Return a class as programs know it: under the alias that `schema.apply` made, if any, and without the mark."""
    return with_mark(definition, None) | {"class": marked_alias(definition) or definition["class"]}


def split_version(name: str) -> tuple[str, int]:
    """Return ("Article", 2) for "Article_v2", and ("Article", 1) for "Article"."""
    match = re.fullmatch(r"(.+)_v(\d+)", name)
    return (match[1], int(match[2])) if match else (name, 1)


def is_later_version(name: str, of: str) -> bool:
    """Return True if `schema.apply` could have given this name to a copy of the class `of`."""
    (stem, number), (old_stem, old_number) = split_version(name), split_version(of)
    return stem == old_stem and number > old_number


def _removals(definition: Mapping[str, Any]) -> list[str]:
    return list(section(section(definition, "invertedIndexConfig"), "stopwords").get("removals") or ())


def _is_mark(word: object) -> bool:
    return str(word).startswith(_PREFIX)
