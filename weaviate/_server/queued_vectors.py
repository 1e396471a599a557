"""Find out whether vectors still wait for their index, as they do with ASYNC_INDEXING, and about how many.

The server has two reports, and neither is enough:

* The status of the nodes needs the permission read_nodes. It has each replica, with the length of its queue. But a
  shard that is not loaded is LAZY_LOADING there, with a length of 0 whatever its queue holds:
  https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/nodes.go#L293-L307
* The list of a class's shards needs read_tenants, and before 1.39.8 loads them. It has the status of one replica, or
  from 1.40 on of each. Its `vectorQueueSize` is always 0 from 1.25 to 1.39.7:
  https://github.com/weaviate/weaviate/blob/v1.39.0/usecases/schema/executor.go#L375
"""

from collections.abc import Collection, Iterable

from weaviate._server.catalog import read_nodes
from weaviate._server.replicas import Replica, check_level, replicas_of
from weaviate._server.schema_calls import list_shards
from weaviate.connect import operations
from weaviate.connect.flow import Flow, concurrently
from weaviate.exceptions import UnexpectedStatusCodeException, WeaviateConnectionError
from weaviate.types import JsonObject

_NOT_LOADED = "LAZY_LOADING"
_UNAVAILABLE = "UNAVAILABLE"

_BUSY_STATUSES = frozenset({"INDEXING", "LOADING", _UNAVAILABLE})
"""The statuses of a replica whose vector index may still lack stored vectors."""

_LOADS_AT_ONCE = 4


def waiting_in(replicas: Iterable[Replica]) -> int:
    """Return 0 if these replicas have indexed all their vectors, and otherwise about the number that wait."""
    return sum(each.queue or int(each.status in _BUSY_STATUSES) for each in replicas)


def listed_replicas(shards: Iterable[JsonObject]) -> list[Replica]:
    """Return the replicas that the list of a class's shards describes."""
    replicas: list[Replica] = []
    for shard in shards:
        # 1.40.0-dev lists a shard without a status if its node does not answer, or does not have the new class yet.
        statuses: dict[str, str] = shard.get("per_node_status") or {"": shard.get("status") or _UNAVAILABLE}
        queue: int = shard.get("vectorQueueSize") or 0
        replicas += [
            Replica(shard.get("name", ""), status, queue=queue, node=node) for node, status in statuses.items()
        ]
    return replicas


class VectorQueues:
    """Reads the vector queues of a class, for one wait. None in `tenants` stands for all of its shards."""

    def __init__(self, name: str, tenants: Collection[str | None] = (None,)) -> None:
        self._name = name
        self._tenants = tenants
        self._hides_lengths = False
        self._unloadable: set[str] = set()
        """The shards with a replica that no request of this key can load. It counts as empty."""

    def are_empty(self) -> Flow[bool]:
        """Return True if all nodes have indexed their vectors. Raise `WeaviateConnectionError` if one does not answer.

        Before 1.40, a key without read_nodes sees only one replica of each shard.
        """
        replicas = yield from self.replicas(needs_all_nodes=True)
        if replicas is not None:
            return not waiting_in(replicas)
        for tenant in self._tenants:
            replicas = listed_replicas((yield from list_shards(self._name, tenant)))
            if shards := _not_loaded(replicas) - self._unloadable:
                yield from concurrently([self._load_all_replicas(shard) for shard in sorted(shards)], _LOADS_AT_ONCE)
                replicas = listed_replicas((yield from list_shards(self._name, tenant)))
                self._unloadable |= _not_loaded(replicas)
            if lost := [each.shard for each in replicas if each.status == _UNAVAILABLE]:
                raise WeaviateConnectionError(
                    f"the shard {lost[0]} does not answer, so it is not known if it has indexed class {self._name}"
                )
            if waiting_in(replicas):
                return False
        return True

    def look_empty(self) -> Flow[bool]:
        """Return True if the list of shards shows no waiting vector. The nodes are not asked."""
        return not (yield from self._waiting_in_list())

    def count(self) -> Flow[int]:
        """Return 0 if the queues `look_empty`, and otherwise about the number of vectors that wait.

        Only a busy shard costs a request for the nodes. If a role or a proxy refuses that, it counts as one vector.
        """
        waiting = yield from self._waiting_in_list()
        if not waiting or self._hides_lengths:
            return waiting
        try:
            replicas = yield from self._read(needs_all_nodes=False)
        except UnexpectedStatusCodeException:
            replicas = None
        self._hides_lengths = replicas is None
        return max(waiting, waiting_in(replicas or ()))

    def replicas(self, *, needs_all_nodes: bool = False) -> Flow[list[Replica] | None]:
        """Return the replicas on the healthy nodes, or None if the key may not read the nodes.

        Shards that are not loaded are loaded first. Waiting would not do, because an empty one may never be loaded.
        """
        replicas = yield from self._read(needs_all_nodes=needs_all_nodes)
        if replicas is None:
            return None
        for load in (self._load_one_replica, self._load_all_replicas):
            if shards := _not_loaded(replicas) - self._unloadable:
                yield from concurrently([load(shard) for shard in sorted(shards)], _LOADS_AT_ONCE)
                replicas = yield from self._read(needs_all_nodes=needs_all_nodes)
        self._unloadable = _not_loaded(replicas)
        return replicas

    def _waiting_in_list(self) -> Flow[int]:
        shards: list[JsonObject] = []
        for tenant in self._tenants:
            shards += yield from list_shards(self._name, tenant)
        return waiting_in(listed_replicas(shards))

    def _read(self, *, needs_all_nodes: bool) -> Flow[list[Replica] | None]:
        nodes = yield from read_nodes(self._name)
        if nodes is None:
            return None
        unhealthy = [node for node in nodes if node.get("status") not in {None, "HEALTHY"}]
        if unhealthy and needs_all_nodes:
            node = unhealthy[0]
            raise WeaviateConnectionError(
                f"node {node.get('name')} is {node['status']}, so it is not known if it has indexed class {self._name}"
            )
        replicas = replicas_of([node for node in nodes if node not in unhealthy], self._name)
        return [each for each in replicas if None in self._tenants or each.shard in self._tenants]

    def _load_one_replica(self, shard: str) -> Flow[None]:
        """Ask for the status of a shard, which needs read_tenants, and loads the shard before 1.39.8."""
        # `tenant` also selects a shard of a class without tenants. Without it, an inactive tenant fails the request.
        yield operations.schema_objects_shards_get.build(self._name, tenant=shard)

    def _load_all_replicas(self, shard: str) -> Flow[None]:
        """Ask each replica of a tenant for an object, which needs read_data. Raise if the server fails to load one."""
        return check_level(self._name, shard, "ALL")


def _not_loaded(replicas: Iterable[Replica] | None) -> set[str]:
    return {each.shard for each in replicas or () if each.status == _NOT_LOADED}
