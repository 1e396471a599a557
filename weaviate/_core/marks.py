"""Marks that `schema.apply` stores in the classes that it creates, so that it can recognize them later.

A copy mark says that a class is the copy for a certain migration. An alias mark says that `schema.apply` made an alias
for the class.

The class name can't serve as a mark, because users also call their classes "Article_v2". An alias has no spare field,
and the class description belongs to the user. So a mark is a word in `stopwords.removals`, where it has no effect. A
mark ends with the name of its class, so it is ignored in another class that was created from the same definition.
"""

import re
from collections.abc import Iterable, Mapping
from typing import Any

from weaviate._core.arguments import split_namespace
from weaviate._core.definitions import section
from weaviate.types import JsonObject

# Servers have these stored, and weaviate-codegen reads them too.
_ALIAS, _COPY = "schema-apply-alias:", "schema-apply-copy:"

# The description of the class that holds a checkpoint, and the uuid of the checkpoint in it.
CHECKPOINT_MARK = "The state of an unfinished `weaviate schema apply`. Run it again to finish."
CHECKPOINT_UUID = "00000000-0000-4000-8000-000000000001"


def checkpoint_class(name: str) -> str:
    """Return the name of the class that stores the checkpoint for the migration of the class `name`."""
    return f"{name}_migration"


def alias_mark(alias: str, name: str) -> str:
    """Return the mark that says that `schema.apply` made `alias` for the class `name`.

    A mark is a word that `schema.apply` stores in the stopword settings of a class, to recognize the class later.
    """
    return f"{_ALIAS}{alias}={name}"


def copy_mark(request: str, name: str) -> str:
    """Return the mark that says that the class `name` is a migration's copy.

    A mark is a word that `schema.apply` stores in the stopword settings of a class. `request` is a hash that identifies
    the migration by its wanted class definition.
    """
    return f"{_COPY}{request[:12]}={name}"


def marks_of(definition: Mapping[str, Any]) -> list[str]:
    """Return the marks that `schema.apply` stored in a class's stopword removals, if they name this class."""
    # A user of a namespace writes the marks, so their names lack the prefix that an operator sees.
    _, name = split_namespace(str(definition.get("class")))
    return [word for word in _removals(definition) if _is_mark(word) and word.endswith(f"={name}")]


def marked_alias(definition: Mapping[str, Any]) -> str | None:
    """Return the alias that `schema.apply` made or will make for a class, as the class's definition records it.

    Return None if the definition records no alias.
    """
    marks = [word for word in marks_of(definition) if word.startswith(_ALIAS)]
    if not marks:
        return None
    prefix, _ = split_namespace(definition["class"])
    return prefix + marks[0].removeprefix(_ALIAS).partition("=")[0]


def has_unmarked_copy(checkpoint: Mapping[str, Any]) -> bool:
    """Return True for a stored checkpoint of format 1. It lacks that number, and its copy has no mark."""
    return "format" not in checkpoint


def with_marks(definition: JsonObject, marks: Iterable[str]) -> JsonObject:
    """Return a class definition whose `schema.apply` marks are replaced by `marks`.

    A mark is a word in `stopwords.removals` by which `schema.apply` recognizes a class that it has created.
    """
    words = [*(word for word in _removals(definition) if not _is_mark(word)), *marks]
    if words == _removals(definition):
        return definition
    index = section(definition, "invertedIndexConfig")
    stopwords = section(index, "stopwords") | {"removals": words or None}
    return definition | {"invertedIndexConfig": index | {"stopwords": stopwords}}


def under_alias(definition: JsonObject) -> JsonObject:
    """Return a class definition without the marker words that `schema.apply` stores in its stopword settings.

    If `schema.apply` made an alias for the class, the alias replaces the class name.
    """
    return with_marks(definition, ()) | {"class": marked_alias(definition) or definition["class"]}


def split_version(name: str) -> tuple[str, int]:
    """Return ("Article", 2) for "Article_v2", and ("Article", 1) for "Article"."""
    match = re.fullmatch(r"(.+)_v(\d+)", name)
    return (match[1], int(match[2])) if match else (name, 1)


def is_later_version(name: str, of: str) -> bool:
    """Return True if `name` is `of` with a higher version suffix, such as "Article_v2" for "Article".

    `schema.apply` gives such names to the copies of a class.
    """
    (stem, number), (old_stem, old_number) = split_version(name), split_version(of)
    return stem == old_stem and number > old_number


def _removals(definition: Mapping[str, Any]) -> list[str]:
    return list(section(section(definition, "invertedIndexConfig"), "stopwords").get("removals") or ())


def _is_mark(word: object) -> bool:
    return str(word).startswith((_ALIAS, _COPY))
