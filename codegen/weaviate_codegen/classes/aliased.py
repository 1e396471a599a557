"""Classes whose names `schema.apply` turned into aliases. Programs know them by the alias, and so do typed classes."""

from __future__ import annotations

from copy import deepcopy
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from collections.abc import Callable

_PREFIX, _ALIAS = "schema-apply-", "schema-apply-alias:"
"""The starts of the marks that `weaviate/_core/marks.py` describes."""


def under_aliases(schema: Any, read_aliases: Callable[[], Any] | None) -> Any:
    """Return a schema with such classes under their aliases. `read_aliases` asks the server if they still hold.

    A class that references lead to keeps its name, because queries have to use it.
    """
    if _PREFIX not in str(schema):
        return schema
    schema = deepcopy(schema)
    classes: list[dict[str, Any]] = schema.get("classes", [schema])
    taken = {item.get("class") for item in classes}
    referenced = {
        name for item in classes for each in item.get("properties") or () for name in each.get("dataType", ())
    }
    aliases: list[Any] | None = None if read_aliases is None else read_aliases().get("aliases") or []
    for item in classes:
        for alias, _, name in (mark.partition("=") for mark in _take_marks(item)):
            holds = aliases is None or {"alias": alias, "class": name} in aliases
            if holds and name == item.get("class") and alias not in taken and name not in referenced:
                item["class"] = alias
                taken.add(alias)
    return schema


def _take_marks(definition: dict[str, Any]) -> list[str]:
    """Remove the marks of a class, and return those for aliases: "Article=Article_v2"."""
    index: dict[str, Any] = definition.get("invertedIndexConfig") or {}
    stopwords: dict[str, Any] = index.get("stopwords") or {}
    words: list[str] = stopwords.get("removals") or []
    if marks := [word for word in words if word.startswith(_PREFIX)]:
        stopwords["removals"] = [word for word in words if word not in marks] or None
    return [mark.removeprefix(_ALIAS) for mark in marks if mark.startswith(_ALIAS)]
