"""The marks of a class that `schema.apply` made: as the copy for a request, and as the class behind its alias.

Names prove nothing, because users also call their classes "Article_v2". An alias has no field for a mark, and the
description of a class is the user's. So a mark is a word in `stopwords.removals`, where it has no effect. It ends with
the name of its class, and does not count in another class that was created from the same definition.
"""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, Any

from weaviate._core.definitions import section

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping

    from weaviate.types import JsonObject

# Servers have these stored, and weaviate-codegen reads them too.
_ALIAS, _COPY = "schema-apply-alias:", "schema-apply-copy:"

# The description of the class that holds a checkpoint, and the uuid of its only object.
CHECKPOINT_MARK = "The state of an unfinished `weaviate schema apply`. Run it again to finish."
CHECKPOINT_UUID = "00000000-0000-4000-8000-000000000001"


def alias_mark(alias: str, name: str) -> str:
    """Return the mark of the class behind an alias."""
    return f"{_ALIAS}{alias}={name}"


def copy_mark(request: str, name: str) -> str:
    """Return the mark of the copy for the digest of a wanted class."""
    return f"{_COPY}{request[:12]}={name}"


def marks_of(definition: Mapping[str, Any]) -> list[str]:
    """Return the marks of a class."""
    return [word for word in _removals(definition) if _is_mark(word) and word.endswith(f"={definition.get('class')}")]


def marked_alias(definition: Mapping[str, Any]) -> str | None:
    """Return the alias that `schema.apply` made for a class, or is about to."""
    marks = [word for word in marks_of(definition) if word.startswith(_ALIAS)]
    return marks[0].removeprefix(_ALIAS).partition("=")[0] if marks else None


def with_marks(definition: JsonObject, marks: Iterable[str]) -> JsonObject:
    """Return a class with these marks and no others."""
    words = [*(word for word in _removals(definition) if not _is_mark(word)), *marks]
    if words == _removals(definition):
        return definition
    index = section(definition, "invertedIndexConfig")
    stopwords = section(index, "stopwords") | {"removals": words or None}
    return definition | {"invertedIndexConfig": index | {"stopwords": stopwords}}


def under_alias(definition: JsonObject) -> JsonObject:
    """Return a class as programs know it: under the alias that `schema.apply` made, if any, and without marks."""
    return with_marks(definition, ()) | {"class": marked_alias(definition) or definition["class"]}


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
    return str(word).startswith((_ALIAS, _COPY))
