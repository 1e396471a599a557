"""A node of the simulated cluster that has two notes, and the faults of some conditions."""

from collections import Counter
from typing import NamedTuple
from uuid import UUID

from tests.support.cluster import ALIAS, CLASS, LACKS, LIST, QUERY, READY, Asked, ClusterNode, without_leader
from tests.support.definitions import typed
from tests.support.stand_ins import answer, disguised
from weaviate.exceptions import WeaviateConnectionError
from weaviate.local import LocalTransport

TENANT = "anna"
ONE, TWO, NEW = (str(UUID(int=number)) for number in (1, 2, 3))
FAULTS = {
    "tenant": "the class has tenants",
    "inactive": "the tenant is not active",
    "role": "the key may not read the class or its alias",
    "app": "the key may read classes, and do anything with objects",
    "viewer": "the key may read classes and objects",
    "own": "the key may read one class, and do anything with the objects of one tenant",
    "429": "the provider refuses three times",
    "503": "a proxy refuses the first request of each kind, so the look-ups and also the write",
    "restart": "twenty connections are refused, from the call's last request on",
    "starting": "the node has not loaded its classes and aliases, until it gets some request for the sixth time",
    "stale": "the node has missed two writes: it lacks the first object, and has a draft of the second",
    "down": "one of the other two nodes is down",
    "election": "the leader has stopped, so the first three requests that need it fail",
    "shards": "the class has a shard on each of three nodes, and no replicas",
    "away": "the unreplicated shard of the first object is away, until three requests have failed for that reason",
    "leaves": "that shard goes away in the middle of the call, just before its first list, query or write",
}
RATE_LIMIT = "connection to Cohere failed with status: 429 error: too many requests"


def embedding(title):
    return [1.0, float(title.lower().count("tides"))]


class Stored(NamedTuple):
    """An object. `vector` is None if it is the embedding of the title."""

    title: str
    links: tuple[str, ...] = ()
    vector: list[float] | None = None


BEFORE = {ONE: Stored("Tides", (TWO,)), TWO: Stored("Waves")}
DRAFT = "Draft"


class NodeWithFaults(ClusterNode):
    """The node has no faults but a stale replica until `begin` is called."""

    leaves_at = None
    """The number of the call's request before which the shard of the first object goes away."""

    def __init__(self, conditions, *, has_replicas, restarts_at):
        tenant = TENANT if conditions & {"tenant", "inactive", "own"} else None
        self._shards = 3 if "shards" in conditions else 1
        if "shards" in conditions:
            self.version = "1.39.0"  # later servers skip no shard
        if "stale" in conditions:
            majority = LocalTransport(vectorizer=self._embed)
            super().__init__(majority, tenant, vectorizer=lambda texts: list(map(embedding, texts)))
            self._fill(self.own, {TWO: Stored(DRAFT)})
        else:
            super().__init__(None, tenant, vectorizer=self._embed)
        self.nodes, self.embeddings = 3 if has_replicas else 1, 0
        self._restarts_at, self._conditions, self._refused = restarts_at, set(), set()
        self._fill(self.majority, BEFORE)
        if "inactive" in conditions:
            self._set_status("COLD")

    def begin(self, conditions):
        """Let the faults begin, after a client has connected."""
        self._conditions, self.asked, self.embeddings = conditions, [], 0
        (self.key,) = conditions & LACKS.keys() or [None]
        self.lost = int("down" in conditions)
        if "away" in conditions:
            self.leaves_at = 1

    def objects(self):
        """Return what the majority has."""
        self.restore_shard()
        if "inactive" in self._conditions:
            self._set_status("HOT")
        found = {}
        for uuid, (properties, vector) in self.majority.objects().items():
            title, links = properties["title"], tuple(link["beacon"][-36:] for link in properties.get("next") or ())
            found[uuid] = Stored(title, links, None if vector == embedding(title) else vector)
        return found

    @property
    def is_starting(self):
        """Only a call that waits sees the end, however many other requests it makes."""
        repeats = Counter((each.kind, each.path, each.is_from_leader) for each in self.asked)
        return "starting" in self._conditions and max(repeats.values()) < 6

    def outage(self, asked):
        if "leaves" in self._conditions and (asked.is_write or asked.is_one_of(f"{LIST}|{QUERY}")):
            self.leaves_at = self.leaves_at or len(self.asked)
        if len(self.asked) == self.leaves_at:
            self.lose_shard({ONE})
        if "restart" in self._conditions and 0 <= len(self.asked) - self._restarts_at < 20:
            refused = WeaviateConnectionError("connection refused")
            refused.sent = False
            raise refused
        if "503" in self._conditions and asked.kind != READY and (asked.kind, asked.is_write) not in self._refused:
            self._refused.add((asked.kind, asked.is_write))
            return answer(503)
        if "election" in self._conditions and asked.needs_leader and sum(a.needs_leader for a in self.asked) <= 3:
            return without_leader(asked)
        return None

    def script(self, request, send):
        response = super().script(request, send)
        if self.nodes > 1 and response.status_code == 200 and Asked.of(request).kind == "GET /schema/{className}":
            definition = response.json()
            return answer(200, definition | {"replicationConfig": definition["replicationConfig"] | {"factor": 3}})
        return disguised(response) if self._shards > 1 else response  # the client never checks local mode's shards

    def _embed(self, texts):
        self.embeddings += 1
        if "429" in self._conditions and self.embeddings <= 3:
            raise RuntimeError(RATE_LIMIT)
        return list(map(embedding, texts))

    def _fill(self, replica, objects):
        properties = typed(title="text", number="int", next=CLASS)
        settings = {"vectorizer": "text2vec-cohere", "multiTenancyConfig": {"enabled": bool(self.tenant)}}
        if self._shards > 1:
            settings["shardingConfig"] = {"desiredCount": self._shards}
        replica.ask("POST", "/schema", {"class": CLASS, "properties": properties, **settings})
        replica.ask("POST", "/aliases", {"alias": ALIAS, "class": CLASS})
        if self.tenant:
            replica.ask("POST", f"/schema/{CLASS}/tenants", [{"name": self.tenant}])
        for uuid, stored in reversed(objects.items()):  # the first refers to the second
            links = [{"beacon": f"weaviate://localhost/{CLASS}/{target}"} for target in stored.links]
            values = {"title": stored.title, "number": UUID(uuid).int} | ({"next": links} if links else {})
            replica.put(uuid, values, embedding(stored.title))

    def _set_status(self, status):
        self.majority.ask("PUT", f"/schema/{CLASS}/tenants", [{"name": self.tenant, "activityStatus": status}])
