"""Wait for the vector queues of a server with ASYNC_INDEXING, and detect what a read-only source does to them.

From 1.37 on, a read-only shard also refuses the writes of its own vector index, unless that is plain hnsw:

* With `DROPPED_QUEUE`, a flat index, and a dynamic one below its threshold, drops the queued inserts. The objects keep
  their vectors, but no search finds them. That matters only if the class outlives the migration:
  https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/vector/flat/index.go#L218-L222
* Other tasks are retried until the shard is writable or deleted. Meanwhile they hold the workers of all classes:
  https://github.com/weaviate/weaviate/pull/10927
"""

from collections.abc import Iterable, Sequence

from weaviate._core.definitions import has_tenants, is_multi_vector, section, vectors_by_name, without_dropped_vectors
from weaviate._server.queued_vectors import VectorQueues
from weaviate._server.replicas import Replica, read_replicas
from weaviate.connect.flow import Flow, Pause
from weaviate.migration.checkpoints import SERVER_ERRORS, CopyOrder
from weaviate.types import JsonObject

_FIRST_THAT_REFUSES = (1, 37)

_POLL_SECONDS = 0.2

_STALL_SECONDS = 60
"""How long to wait for a queue that keeps its length. It shrinks by thousands of vectors at a time."""

_SHORT_QUEUE_SECONDS = 5
"""The time that even the shortest queue gets to show progress."""

_SLOW_VECTORS_PER_SECOND = 100
"""The speed of a slow index. A long queue gets more time, because it shrinks only when a whole chunk is indexed."""

_CHUNK_SECONDS = 120
"""The most time that a long queue gets for one chunk."""


def needs_writes(definition: JsonObject, version: tuple[int, ...]) -> bool:
    """Return True if the class may be unable to index its queued vectors while it is read-only."""
    vectors = vectors_by_name(without_dropped_vectors(definition)).values()
    has_such_index = any(_index_type(vector) != "hnsw" or is_multi_vector(vector) for vector in vectors)
    return version >= _FIRST_THAT_REFUSES and has_such_index


def drops_inserts(definition: JsonObject, objects: int) -> bool:
    """Return True if a read-only class would drop its queued vectors, because some shard has a flat index.

    A dynamic index is flat below its threshold, so the result depends on the number of `objects`.
    """
    shards = section(definition, "shardingConfig").get("desiredCount") or 1
    smallest_shard = 0 if has_tenants(definition) else objects // shards
    for vector in vectors_by_name(definition).values():
        is_small = smallest_shard <= section(vector, "vectorIndexConfig").get("threshold", 0)
        if _index_type(vector) == "flat" or (_index_type(vector) == "dynamic" and is_small):
            return True
    return False


def _index_type(vector: JsonObject) -> str:
    return vector.get("vectorIndexType") or "hnsw"


def drain(name: str, quiet_seconds: float = 0.0) -> Flow[bool]:
    """Wait until the queue of a class has been empty for `quiet_seconds`. Return False if it grows or stalls."""
    queues = VectorQueues(name)
    length = yield from _read_backlog(queues)
    waited = 0.0
    while waited < (_STALL_SECONDS if length else quiet_seconds):
        yield Pause(_POLL_SECONDS)
        before = length
        length = yield from _read_backlog(queues)
        if length > before:
            return False
        waited = waited + _POLL_SECONDS if length == before else 0.0
    return not length


def _read_backlog(queues: VectorQueues) -> Flow[int]:
    """Count the queued vectors of the writable replicas. The result is 0 if the client may not read the nodes."""
    replicas = yield from queues.replicas()
    return sum(each.queue for each in replicas or () if each.status == "INDEXING")


def seconds_to_shrink(length: float) -> float:
    """Return the time within which a queue of this length gets shorter, unless it is blocked or gets more vectors."""
    return min(_SHORT_QUEUE_SECONDS + length / _SLOW_VECTORS_PER_SECOND, _CHUNK_SECONDS)


def are_blocked(busy: Sequence[Replica], blockers: Iterable[str]) -> Flow[bool]:
    """Return True if all `busy` replicas seem to wait for a read-only shard of one of the classes in `blockers`.

    Such a shard has queued vectors, and holds only the workers of its own node.
    """
    blocked_nodes: set[str] = set()
    for name in blockers:
        replicas = yield from _try_to_read_replicas(name)  # the switch may have deleted the class
        blocked_nodes |= {each.node for each in replicas or () if each.status == "READONLY" and each.queue}
    return all(each.node in blocked_nodes for each in busy)


def _try_to_read_replicas(name: str) -> Flow[list[Replica] | None]:
    try:
        return (yield from read_replicas(name, only_healthy=False))
    except SERVER_ERRORS:
        return None


class DroppedVectors:
    """Records whether the source of a migration may have dropped queued vectors when it became read-only.

    The queue is empty a moment later, so the end of the run is too late to ask. For the same reason, the answer is
    unknown if an earlier run has left the source read-only.
    """

    def __init__(self, order: CopyOrder, *, is_affected: bool, was_read_only: bool) -> None:
        index_types = {_index_type(vector) for vector in vectors_by_name(order.source_definition).values()}
        self._name = order.name
        self._source = order.source
        self._are_possible = is_affected and not index_types.isdisjoint({"flat", "dynamic"})
        self._had_queue = False
        self._is_unknown = self._are_possible and was_read_only

    def watch(self, freeze: Flow[None]) -> Flow[None]:
        """Run the flow that makes the source read-only, and read the queue before and after it."""
        if not self._are_possible or self._had_queue:
            yield from freeze
            return
        was_unknown = self._is_unknown
        # The queue of the first shard can be empty again by the time that the last shard is read-only.
        before = yield from _try_to_read_replicas(self._source)
        self._is_unknown = True  # an error or Ctrl-C may prevent the second read
        yield from freeze
        after = yield from _try_to_read_replicas(self._source)
        self._had_queue = any(each.queue for each in (before or []) + (after or []))
        self._is_unknown = was_unknown or after is None

    def describe(self, *, is_kept: bool = False) -> str:
        """Return the sentences that say what searches can miss and what to do, or "" if no vectors were queued.

        `is_kept` is True if the alias has left the source. The advice always names the alias. A migration by the
        source's own name would not resume an unfinished run, or would leave no class to move the alias back to.
        """
        if self._had_queue:
            cause = f"{self._source} had vectors queued when it became read-only."
        elif self._is_unknown:
            cause = f"If the server has ASYNC_INDEXING, {self._source} may have become read-only with vectors queued."
        else:
            return ""
        condition = " after you have moved the alias back" if is_kept else ""
        return (
            f"{cause} A flat or small dynamic index drops those, so vector searches in {self._source} can miss their "
            f"objects. To rebuild the index{condition}, finish a migration that copies {self._name}, such as one that "
            "changes invertedIndexConfig.indexTimestamps."
        )
