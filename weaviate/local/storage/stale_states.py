"""Track the writes of cross-references that leave stale entries in a real server's indexes, for warnings.

This is kept in memory only, so it is lost when a file is closed.
"""

from functools import partial
from typing import Any, Literal

from weaviate.local.storage.collection import Collection
from weaviate.local.storage.partition import Partition, StoredObject

type StateIndex = Literal["count", "indexNullState", "indexPropertyLength"]
_REFERENCE_INDEXES: tuple[StateIndex, ...] = ("count", "indexNullState", "indexPropertyLength")


def _entries_of(index: StateIndex, references: Any) -> set[int]:
    """Return the correct index entries for cross-references: their null state (True if there are none), or number."""
    return {not references} if index == "indexNullState" else {len(references or ())}


def follow_references(
    collection: Collection, partition: Partition, old: StoredObject | None, new: StoredObject | None, *, reindex: bool
) -> None:
    """Update `partition.stale_states` for the cross-references of an object that is created, replaced or deleted.

    `reindex` is False for a batch of references, which updates only their count. A server reads an empty list from its
    disk as another type, and then neither removes nor adds its entries:
    https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/inverted/objects.go#L455
    """
    for name in collection.references:
        before = old.properties.get(name) if old else None
        after = new.properties.get(name) if new else None
        for index in _REFERENCE_INDEXES:
            entries_of = partial(_entries_of, index)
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
