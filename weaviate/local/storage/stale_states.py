"""Track the writes that leave stale entries in a real server's null and length indexes, so that filters can warn.

This is kept in memory only, so it is lost when a file is closed.
"""

from __future__ import annotations

from collections import Counter
from functools import partial
from typing import TYPE_CHECKING, Any, Literal, TypeAlias

from weaviate._core.definitions import data_type_of
from weaviate._core.tokenization import Analyzer
from weaviate.local.storage.partition import tokens_of

if TYPE_CHECKING:
    from collections.abc import Callable, Mapping

    from weaviate.local.storage.collection import Collection
    from weaviate.local.storage.partition import Partition, StoredObject

StateIndex: TypeAlias = Literal["indexNullState", "indexPropertyLength"]
_STATE_INDEXES: tuple[StateIndex, ...] = ("indexNullState", "indexPropertyLength")


def follow_write(collection: Collection, partition: Partition, old: StoredObject, new: StoredObject | None) -> None:
    """Update `partition.stale_states` for an object that is replaced by `new`, or deleted if `new` is None.

    A server does not update its null and length indexes if an update keeps the tokens of a property. Later writes
    remove only the entries of the stored value, so the stale entries stay, even after a delete:
    https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/inverted/delta_analyzer.go#L78
    """
    settings = collection.document["invertedIndexConfig"]
    for index in filter(settings.get, _STATE_INDEXES):
        entries_of = partial(_entries_of, index, has_null_index=bool(settings.get("indexNullState")))
        for name, item in collection.properties.items():
            data_type = data_type_of(item)
            if (data_type == "text" or data_type.endswith("[]")) and not name.startswith("_"):
                wrong = partition.stale_states.setdefault((index, name), {})
                _follow_property(wrong, entries_of, item, old, new)


def _follow_property(
    wrong: dict[int, set[int]],
    entries_of: Callable[[Any], set[int]],
    item: Mapping[str, Any],
    old: StoredObject,
    new: StoredObject | None,
) -> None:
    before = old.properties.get(item["name"])
    entries = wrong.pop(old.document, entries_of(before))
    if new is None or new.document != old.document:
        right = set[int]()
        entries -= entries_of(before)
    else:
        after = new.properties.get(item["name"])
        right = entries_of(after)
        if before != after:
            keeps_tokens = _have_same_tokens(item, before, after)
            if before is None or not keeps_tokens:
                entries -= entries_of(before)
            if after is None or not keeps_tokens:
                entries |= right
    if entries != right:
        wrong[old.document] = entries


def _entries_of(index: StateIndex, value: Any, *, has_null_index: bool) -> set[int]:
    """Return the correct index entries for a value: its null state (True if null or empty), or its length.

    The set is empty for None if the class has no null index.
    """
    if value is None and not has_null_index:
        return set()
    return {not value} if index == "indexNullState" else {len(value or "")}


def _have_same_tokens(item: Mapping[str, Any], before: Any, after: Any) -> bool:
    if data_type_of(item).startswith("text"):
        analyzer = Analyzer.of(item)
        return Counter(tokens_of(before, analyzer)) == Counter(tokens_of(after, analyzer))
    return set(map(str, before or ())) == set(map(str, after or ()))
