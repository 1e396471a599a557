"""The rows of search results: an object with its distance, score and generated texts."""

from array import array
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass

from weaviate._core.server_faults import TARGET_WITHOUT_TENANTS
from weaviate.local.storage.collection import Collection
from weaviate.local.storage.partition import Partition, StoredObject
from weaviate.local.storage.store import Store

STORED_FIELDS = frozenset({"creationTimeUnix", "id", "lastUpdateTimeUnix", "vector", "vectors"})
SCORES = frozenset({"explainScore", "score"})
DISTANCES = frozenset({"certainty", "distance"})
"""These sets are the fields of `_additional` for every object, for every search result, and for vector searches."""


@dataclass(frozen=True, slots=True)
class GeneratorOutput:
    """The result of one generator call: the filled-in prompt, and the generated text or an error message."""

    prompt: str
    text: str | None = None
    error: str | None = None


@dataclass(frozen=True, slots=True)
class Row:
    """One object in the results of a search, with its distance, score and other search metadata."""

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
    """If set, this vector is returned instead of the object's own vector."""
    has_additional: bool = False
    """True if `_additional` is an object even without values."""
    group_distance: float | None = None
    """The distance that a result of a hybrid search has in a group."""
    rerank_score: float | None = None
    generated: Mapping[str, GeneratorOutput] | None = None
    """The generated texts, under the keys `singleResult` and `groupedResult`."""

    def target(self, type_name: str, id: str) -> Iterator[Row]:
        """Yield the row for a cross-reference's target `id` in the class `type_name`, if that object exists."""
        collection = self.store.collections.get(type_name) or self.store.collections.get(type_name.removeprefix("_"))
        if collection is None:
            return
        tenant = self.tenant if collection.multi_tenant else ""
        partition = collection.partitions.get(tenant)
        if partition is not None and id in partition.objects:
            if tenant != self.tenant:
                self.store.note_fault(TARGET_WITHOUT_TENANTS, collection.name)
            yield Row(self.store, collection, partition, tenant, partition.objects[id], score=None)
