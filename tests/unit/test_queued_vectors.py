"""How the client reads vector queues, from what servers really report.

`tests/server/batch/test_lazy_shards.py` shows the same reports on real servers.
"""

import re

import pytest

from tests.support.cut_writes import DamagedIndex, note_rows, refusing
from tests.support.definitions import uid
from tests.support.migrations import CONVERTED, Scene, Worker
from tests.support.stand_ins import Clock, ScriptedTransport, answer, connection_over
from weaviate import Shard
from weaviate._gaps.index_gaps import IndexGaps
from weaviate._gaps.index_queue import QueuedVectorsError
from weaviate.batch import Batch
from weaviate.exceptions import WeaviateBaseError, WeaviateConnectionError
from weaviate.schema import Schema

FORBIDDEN = answer(403, {"error": [{"message": "forbidden"}]})
NODES = "/v1/nodes/Note?output=verbose"


def wait(server, tenant=None, **options):
    """Wait for the class Note, and return the pauses."""
    clock = Clock()
    Batch(connection_over(server, clock=clock)).wait_for_vector_indexing([Shard("Note", tenant)], **options)
    return clock.slept


# Shards that are not loaded


class Restarted:
    """Two nodes with a replica of each tenant, none of them loaded. A loaded one indexes a vector for each report."""

    def __init__(self, queues, refused=()):
        self.queues = {(node, tenant): queue for node in ("node1", "node2") for tenant, queue in queues.items()}
        self.refused = refused
        self.loaded = set()
        self.targets = []

    def send(self, request, deadline):
        self.targets.append(request.target)
        if request.target == NODES:
            return answer(200, {"nodes": [self._node("node1"), self._node("node2")]})
        if any(part in request.target for part in self.refused):
            return FORBIDDEN
        tenant = re.search(r"tenant=(\w+)", request.target)[1]
        self.loaded.add(("node1", tenant))
        if "/shards" in request.target:
            return answer(200, [{"name": tenant, "status": "READY", "vectorQueueSize": 0}])
        if "consistency_level=ALL" in request.target:
            self.loaded.add(("node2", tenant))
        return answer(404)

    def _node(self, name):
        return {"name": name, "status": "HEALTHY", "shards": [self._shard(key) for key in self.queues if name in key]}

    def _shard(self, key):
        status, length = "LAZY_LOADING", 0
        if key in self.loaded:
            length = self.queues[key] = max(self.queues[key] - 1, 0)
            status = "INDEXING" if length else "READY"
        return {"class": "Note", "name": key[1], "vectorIndexingStatus": status, "vectorQueueLength": length}


@pytest.mark.parametrize("refused", [[], ["/shards"]], ids=["all permissions", "without read_tenants"])
@pytest.mark.parametrize("tenant", [None, "anna"])
def test_a_wait_covers_the_queues_of_replicas_that_are_not_loaded(tenant, refused):
    server = Restarted({"anna": 5, "empty": 0}, refused)

    wait(server, tenant)

    assert set(server.queues.values()) == {0}


def test_a_wait_loads_only_its_own_tenants():
    server = Restarted({"anna": 5, "bert": 5})

    wait(server, "anna")

    assert server.loaded == {("node1", "anna"), ("node2", "anna")}


def test_a_wait_ends_if_the_key_can_load_no_shard_and_tries_only_once():
    server = Restarted({"anna": 9, "empty": 0}, refused=["/shards", "/objects"])
    server.loaded = {("node1", "anna"), ("node2", "anna")}

    wait(server)

    assert set(server.queues.values()) == {0}
    assert len([target for target in server.targets if target != NODES]) == 2


def test_a_shard_that_the_server_fails_to_load_does_not_count_as_indexed():
    server = Restarted({"anna": 5})
    send = server.send
    server.send = lambda request, deadline: send(request, deadline) if request.target == NODES else answer(500)

    with pytest.raises(WeaviateBaseError, match="too few replicas of Note answer"):
        wait(server)


def test_loaded_shards_without_a_queue_take_one_request():
    server = Restarted({"anna": 0, "bert": 0})
    server.loaded = set(server.queues)

    assert (wait(server), server.targets) == ([], [NODES])


def test_a_migration_waits_for_the_queue_of_a_copy_that_is_not_loaded():
    copy = {"is_loaded": False, "queue": 3, "queue_at_switch": None}

    def respond(request, send):
        response = send(request)
        if request.target.startswith("/v1/schema/Article_v3/shards?tenant="):
            copy["is_loaded"] = True
        if (request.method, request.target) == ("PUT", "/v1/aliases/Article"):
            copy["queue_at_switch"] = copy["queue"]
        if not request.target.startswith("/v1/nodes/Article_v3") or not copy["queue"]:
            return response
        body = response.json()
        (shard,) = body["nodes"][0]["shards"]
        if copy["is_loaded"]:
            shard |= {"vectorIndexingStatus": "INDEXING", "vectorQueueLength": copy["queue"]}
            copy["queue"] -= 1
        else:
            shard |= {"vectorIndexingStatus": "LAZY_LOADING", "loaded": False}
        return answer(200, body)

    scene = Scene("moved alias")
    Worker(scene, respond).apply()

    assert (copy["queue_at_switch"], scene.objects()) == (0, CONVERTED)


# A key without read_nodes


def listed(**fields):
    return [FORBIDDEN, answer(200, [{"name": "Qf3kTz8LmN2a", "vectorQueueSize": 0} | fields])]


@pytest.mark.parametrize(
    "busy",
    [
        listed(status="READY", vectorQueueSize=7),
        listed(status="INDEXING"),
        listed(status="READY", per_node_status={"node1": "READY", "node2": "INDEXING"}),
    ],
    ids=["1.24", "1.39", "1.40"],
)
def test_the_list_of_shards_shows_a_queue_in_the_way_of_its_version(busy):
    server = ScriptedTransport([*busy, *listed(status="READY")])

    assert wait(server) == [0.25]


def test_a_shard_without_a_status_does_not_count_as_indexed():
    server = ScriptedTransport(listed() * 2)

    with pytest.raises(WeaviateConnectionError, match="the shard Qf3kTz8LmN2a does not answer"):
        wait(server, how_many_failures=1)


# The check of an index


def queued(seconds_each, length):
    """Return a server that indexes one of 10 objects every so many seconds. `length` gets the number that is left."""
    server, clock = DamagedIndex(), Clock()
    server.fill(note_rows(10))
    server.gaps = {uid(number) for number in range(10)}

    def queue():
        indexed = int((clock() - start) // seconds_each)
        server.gaps -= {uid(number) for number in range(min(indexed, 10))}
        return length(len(server.gaps))

    start = clock()
    server.queue = queue
    connection = connection_over(server, clock=clock)
    connection.server_version, connection.apis.choice = "1.39.0", "graphql"
    return server, connection


def requests_for_nodes(server):
    return [each for each in server.requests if each.target == NODES]


@pytest.mark.stress
@pytest.mark.each_commit
@pytest.mark.parametrize("status", [403, 404], ids=["a role", "a proxy"])
def test_without_the_nodes_a_repair_waits_while_fewer_objects_are_missing(status):
    server, connection = queued(65, lambda left: left)
    server.fault = refusing("GET", "/nodes", status)

    assert (Schema(connection).repair_index("Note"), server.patched(), server.gaps) == ([], [], set())
    assert len(requests_for_nodes(server)) == 1


@pytest.mark.stress
@pytest.mark.each_commit
def test_a_repair_ends_once_its_objects_are_indexed_although_others_keep_the_queue_filled():
    server, connection = queued(5, lambda _: 50)

    assert (Schema(connection).repair_index("Note"), server.patched()) == ([], [])


def test_without_the_nodes_a_repair_gives_up_if_no_object_is_indexed():
    server, connection = queued(10**6, lambda left: left)
    server.fault = refusing("GET", "/nodes")

    with pytest.raises(WeaviateBaseError, match="Note has queued vectors"):
        Schema(connection).repair_index("Note")

    assert server.patched() == []


def test_a_repair_without_a_queue_does_not_ask_the_nodes():
    server, connection = queued(10**6, lambda _: 0)

    assert (len(Schema(connection).repair_index("Note")), requests_for_nodes(server)) == (10, [])


def test_a_check_that_may_not_wait_does_not_ask_for_the_length_of_the_queue():
    server, connection = queued(65, lambda left: left)

    with pytest.raises(QueuedVectorsError):
        connection.run(IndexGaps(connection, "Note", None, "import").find([uid(0)]))

    assert requests_for_nodes(server) == []
