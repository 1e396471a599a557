"""An object as a search has found it."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from weaviate._core.server_faults import TARGET_WITHOUT_TENANTS

if TYPE_CHECKING:
    from array import array
    from collections.abc import Callable, Iterator, Mapping

    from weaviate.local.storage.collection import Collection
    from weaviate.local.storage.partition import Partition, StoredObject
    from weaviate.local.storage.store import Store

STORED_FIELDS = frozenset({"creationTimeUnix", "id", "lastUpdateTimeUnix", "vector", "vectors"})
SCORES = frozenset({"explainScore", "score"})
DISTANCES = frozenset({"certainty", "distance"})
"""Fields of `_additional`: those of every object, those of every result, and those of vector searches."""


@dataclass(frozen=True, slots=True)
class Generated:
    """A filled prompt, and the generator's text for it or an error."""

    prompt: str
    text: str | None = None
    error: str | None = None


@dataclass(frozen=True, slots=True)
class Row:
    """One object of a result."""

    store: Store
    collection: Collection
    partition: Partition
    tenant: str
    stored: StoredObject
    distance: float | None = None
    score: float | None = 0.0
    """None for the target of a reference."""
    explain: Callable[[], str] | None = None
    vector: array[float] | None = None
    """Returned in place of the object's own vector."""
    has_additional: bool = False
    """True if `_additional` is an object even without values."""
    group_distance: float | None = None
    """The distance that a result of a hybrid search has in a group."""
    rerank_score: float | None = None
    generated: Mapping[str, Generated] | None = None
    """`singleResult` and `groupedResult`."""

    def target(self, type_name: str, id: str) -> Iterator[Row]:
        """Yield the object of a type if it exists."""
        collection = self.store.collections.get(type_name) or self.store.collections.get(type_name.removeprefix("_"))
        if collection is None:
            return
        tenant = self.tenant if collection.multi_tenant else ""
        partition = collection.partitions.get(tenant)
        if partition is not None and id in partition.objects:
            if tenant != self.tenant:
                self.store.faults.append(TARGET_WITHOUT_TENANTS.about(collection.name))
            yield Row(self.store, collection, partition, tenant, partition.objects[id], score=None)
