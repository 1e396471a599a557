"""Make the replicas of three real nodes differ, run calls that should change nothing, and look at every replica.

A read repairs what it returns, so each call has a class of its own, unless its level is ONE.
One outage serves them all.
"""

import json
from contextlib import ExitStack, contextmanager, nullcontext
from typing import NamedTuple
from unittest.mock import patch
from uuid import UUID

import weaviate
from tests.programs.three_nodes import NODES, ThreeNodes
from tests.server.cluster_reads.cluster_data import wait_for_schema
from tests.support.definitions import typed
from tests.support.stand_ins import answer, serving
from tests.unit.conditions.calls import BOTH, CALLS, FIRST, TIDES, Call, Caller, deleted, hits, imported
from tests.unit.conditions.faults import BEFORE, ONE, embedding

UUIDS = [ONE, *(str(UUID(int=number)) for number in range(101, 124))]
"""So many that the client compares them with a cursor."""

STALE_NODE = 2


def titles(c):
    query = c.query.get(c.name, "title")
    return query.with_consistency_level(c.level) if c.level else query


READS = {name: call for name, call in CALLS.items() if call.stores == BEFORE and not name.startswith("schema.")} | {
    "query.get:where": Call(lambda c: hits(c, titles(c).with_where(FIRST).do()), ["Tides"]),
    "query.get:sort": Call(lambda c: hits(c, titles(c).with_sort({"path": ["title"]}).do()), BOTH),
    "query.get:depth": Call(lambda c: hits(c, titles(c).with_bm25("tides", depth=30).do()), ["Tides"]),
    "batch.delete_objects:dry_run": Call(lambda c: deleted(c, TIDES, exact=True, dry_run=True), 0),
    "batch.import_objects:skip_all": Call(
        lambda c: imported(c, *UUIDS[::2], if_exists="skip"), {"stored": 0, "skipped": 12}
    ),
}
"""The calls of the conditions table that should change nothing, and five more."""


class Case(NamedTuple):
    """A call of `READS` at a level. `repairs=False` turns the workaround off, also for the client's own queries."""

    call: str
    level: str | None
    repairs: bool = True


def without_workaround():
    return patch("weaviate._query.workarounds.whole_repairs.compares_replicas", return_value=False)


def embed(request):
    """Answer as the container of text2vec-transformers does."""
    text = json.loads(request.content or "{}").get("text", "")
    return answer(200, {"vector": embedding(text)})


@contextmanager
def notes_on_cluster(version, folder, cases):
    """Start three nodes on free ports, with an empty class for each case."""
    with ExitStack() as opened:
        settings = {
            "ASYNC_REPLICATION_DISABLED": "true",
            "DISK_USE_READONLY_PERCENTAGE": "0",
            "ENABLE_MODULES": "text2vec-transformers",
            "TRANSFORMERS_INFERENCE_API": opened.enter_context(serving(embed)),
        }
        nodes = opened.enter_context(ThreeNodes(version, folder, offset=None, settings=settings))
        notes = Notes(nodes, opened.enter_context(nodes.http()), cases)
        for name, call in {name: case.call for case, name in notes.classes.items()}.items():
            # A vector search compares replicas only if it reads several shards.
            notes.create_class(name, shards=2 if call in {"query.get", "query.multi_get", "query.raw"} else 1)
        wait_for_schema(nodes)
        yield notes


class Notes:
    """The classes of the cases. They are written and inspected by plain requests."""

    def __init__(self, nodes, http, cases):
        self.nodes = nodes
        self.classes = {case: "NoteAtOne" if case.level == "ONE" else f"Note{n}" for n, case in enumerate(cases)}
        self._http = http
        self._edition = 0

    def create_class(self, name, shards, factor=3):
        definition = {
            "class": name,
            "properties": typed(title="text", number="int", edition="int", next=name),
            "vectorizer": "text2vec-transformers",
            "vectorIndexType": "flat",
            "replicationConfig": {"factor": factor},
            "shardingConfig": {"desiredCount": shards},
        }
        self.post("/schema", definition)

    def post(self, path, body):
        return self._http.post(f"{self.nodes.urls[0]}/v1{path}", json=body).raise_for_status().json()

    def write(self, name, uuids, level):
        """Store a new edition of the objects, because a replica ignores a write that changes nothing."""
        self._edition += 1
        objects = []
        for uuid in uuids:
            title = "Tides" if uuid == ONE else "Waves"
            properties = {"title": title, "number": UUID(uuid).int, "edition": self._edition}
            objects.append({"class": name, "id": uuid, "properties": properties, "vector": embedding(title)})
        self._batch("objects", {"objects": objects}, level)

    def _batch(self, kind, body, level):
        results = self.post(f"/batch/{kind}?consistency_level={level}", body)
        assert [each["result"] for each in results if each["result"].get("errors")] == []

    def begin_outage(self):
        """Let a node miss an update of half of the objects, and the creation of the others."""
        for name in set(self.classes.values()):
            self.write(name, UUIDS[:12], "ALL")
        self.nodes.stop(STALE_NODE)
        self.nodes.wait_for_leader([0, 1])
        for name in set(self.classes.values()):
            self.write(name, UUIDS, "QUORUM")

    def end_outage(self):
        self.nodes.start(STALE_NODE)
        self.nodes.wait_until_healthy()
        wait_for_schema(self.nodes)

    def add_references(self, case):
        """Make the objects whole and equal, and link them. On older servers, each replica sets its own timestamps."""
        name = self.classes[case]
        self.write(name, UUIDS, "ALL")
        beacon = f"weaviate://localhost/{name}"
        links = [{"from": f"{beacon}/{uuid}/next", "to": f"{beacon}/{ONE}"} for uuid in UUIDS]
        self._batch("references", links, "ALL")

    def run(self, case, node):
        """Make the call of a case through a node, and check its result."""
        call = READS[case.call]
        with weaviate.Client(self.nodes.urls[node]) as client, nullcontext() if case.repairs else without_workaround():
            client.batch.configure(callback=None, raise_on_error=True, consistency_level=case.level)
            result = call.make(Caller(client, self.classes[case], None, case.level, None))
        assert (sorted(set(result)) if isinstance(result, list) else result) == call.returns, (case, result)

    def replicas(self, case):
        """Return the objects of each node, by uuid. Without a level, a node lists its own replica."""
        path = f"/v1/objects?class={self.classes[case]}&include=vector&limit=100"
        lists = [self._http.get(self.nodes.urls[node] + path).raise_for_status().json()["objects"] for node in NODES]
        return [{item["id"]: item for item in objects} for objects in lists]

    def damage_by(self, case, nodes):
        """Run a case through each of the nodes in turn, until one of these runs has done damage."""
        before = self.replicas(case)
        stale = {uuid for uuid in UUIDS if len({each.get(uuid, {}).get("lastUpdateTimeUnix") for each in before}) > 1}
        for node in nodes:
            self.run(case, node)
            if damaged := damaged_uuids(before, self.replicas(case)):
                break
        return Outcome(stale, damaged)


class Outcome(NamedTuple):
    """The uuids whose replicas differed before a call, and those that have lost values on some replica."""

    stale: set[str]
    damaged: set[str]


def damaged_uuids(before, after):
    """Return the uuids for which a node has neither its earlier values, nor those of the first node, which is fresh."""

    def values(replica, uuid):
        return [replica.get(uuid, {}).get(key) for key in ("properties", "vector")]

    return {
        uuid
        for uuid in UUIDS
        for node in NODES
        if values(after[node], uuid) not in (values(before[node], uuid), values(before[0], uuid))
    }
