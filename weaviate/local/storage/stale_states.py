"""Track the writes that leave stale entries in a real server's indexes of null, length and count, for warnings.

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

StateIndex: TypeAlias = Literal["count", "indexNullState", "indexPropertyLength"]
_STATE_INDEXES: tuple[StateIndex, ...] = ("indexNullState", "indexPropertyLength")
_REFERENCE_INDEXES: tuple[StateIndex, ...] = ("count", *_STATE_INDEXES)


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

    The set is empty for None if the class has no null index, except for the count of cross-references.
    """
    if value is None and not has_null_index and index != "count":
        return set()
    return {not value} if index == "indexNullState" else {len(value or "")}


def _have_same_tokens(item: Mapping[str, Any], before: Any, after: Any) -> bool:
    if data_type_of(item).startswith("text"):
        analyzer = Analyzer.of(item)
        return Counter(tokens_of(before, analyzer)) == Counter(tokens_of(after, analyzer))
    return set(map(str, before or ())) == set(map(str, after or ()))


def follow_references(
    collection: Collection, partition: Partition, old: StoredObject | None, new: StoredObject | None, *, reindex: bool
) -> None:
    """Update `partition.stale_states` for the cross-references of an object that is created, replaced or deleted.

    `reindex` is False for a batch of references, which updates only their count. A server reads an empty list from its
    disk as another type, and then neither removes nor adds its entries:
    https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/inverted/objects.go#L455
    """
    has_null_index = bool(collection.document["invertedIndexConfig"].get("indexNullState"))
    for name in collection.references:
        before = old.properties.get(name) if old else None
        after = new.properties.get(name) if new else None
        for index in _REFERENCE_INDEXES:
            entries_of = partial(_entries_of, index, has_null_index=has_null_index)
            wrong = partition.stale_states.setdefault((index, name), {})
            entries = wrong.pop(old.document, entries_of(before)) if old else set[int]()
            if new is None:
                continue
            if old is None or old.document != new.document:
                is_indexed = after != [] or (index == "count" and after is not before)
                entries = entries_of(after) if is_indexed else set[int]()
            elif after is not before:
                removes, adds = _updates_of(index, before, after, reindex=reindex)
                if removes:
                    entries -= entries_of(before)
                if adds:
                    entries |= entries_of(after)
            if entries != entries_of(after):
                wrong[new.document] = entries


def _updates_of(index: StateIndex, before: Any, after: Any, *, reindex: bool) -> tuple[bool, bool]:
    """Return whether a write of cross-references removes the old entry from an index, and whether it adds the new."""
    if index == "count":
        return before != [], reindex or before != []  # a batch fails on an empty list
    keeps_targets = bool(before) and _targets(before) == _targets(after)
    is_changed = reindex and before != after and not keeps_targets
    return is_changed, is_changed and not (before is None and after == [])


def _targets(references: list[dict[str, str]] | None) -> set[str]:
    return {each["beacon"] for each in references or ()}
