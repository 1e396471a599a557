"""Create, update and delete on three nodes, through a rolling restart and a frozen node.

    python -m tests.server.ledger_on_cluster VERSION SEED

A ledger has every write that was acknowledged. A minute after the last one, each replica must agree with it. The seed
chooses the calls and their nodes; which of them meet a fault depends on the timing. Two faults of the server, which no
client can prevent at QUORUM, are printed apart and don't fail the run: see `cause_of`.
"""

import argparse
import logging
import signal
import sys
import tempfile
import threading
import time
import warnings
from collections import Counter, defaultdict
from concurrent.futures import ThreadPoolExecutor
from random import Random
from typing import NamedTuple
from uuid import UUID

import httpx

import weaviate
from tests.server.three_nodes import NODES, ThreeNodes
from weaviate.exceptions import WeaviateBaseError

CLASS = "Entry"
DEFINITION = {
    "class": CLASS,
    "vectorizer": "none",
    "properties": [{"name": "number", "dataType": ["int"]}, {"name": "cites", "dataType": ["Source"]}],
    "replicationConfig": {"factor": 3, "asyncEnabled": True, "deletionStrategy": "TimeBasedResolution"},
}
SOURCE = "00000000-0000-0000-0000-000000000001"
AT_ONCE = 4
"""The server's limit for one deletion, so that `all=True` needs several."""

COUNTS = {"create_in_batch": 10, "delete_by_filter": AT_ONCE, "delete_all": 2 * AT_ONCE + 1}
LEVEL = {"consistency_level": "QUORUM"}
WRITERS = 3
READ_TIMEOUT = 4

LOST = "differ from the ledger"
LATE = "were overwritten by a request that had timed out"
MERGED = "were changed on a replica that had missed a write"


class Entry(NamedTuple):
    """The last acknowledged write of an object. Its number is None if it was deleted."""

    number: int | None
    references: int
    call: str
    start: float


class Stored(NamedTuple):
    """An object on one replica, with the time of its last write."""

    number: int | None
    references: int = 0
    time: float = 0.0

    def __repr__(self):
        return "nothing" if self.number is None else f"{self[:2]} of {shown(self.time)}"


class Writer:
    """Makes random calls, each by a random node, to objects of its own. Those of a failed call leave the ledger."""

    def __init__(self, urls, seed):
        self.random, self.ledger, self.calls = Random(seed), {}, Counter()
        self.history, self.timed_out = defaultdict(list), set()
        config = weaviate.Config(retry=weaviate.Retry(base=0.1))
        self.clients = [
            weaviate.Client(url, timeout_config=(2, READ_TIMEOUT), additional_config=config) for url in urls
        ]
        for client in self.clients:
            client.batch.configure(callback=None, raise_on_error=True, connection_error_retries=1, **LEVEL)

    def run(self, is_over):
        changes = [self.update, self.replace, self.add_reference, self.delete_reference]
        deletions = [self.delete, self.delete_without_class, self.delete_by_filter, self.delete_all]
        while not is_over.wait(0.1):
            live = [uuid for uuid, entry in self.ledger.items() if entry.number is not None]
            creations = [self.create, self.create_in_batch, self.create_in_batch]
            call = self.random.choice(creations + changes + deletions if len(live) > 50 else creations)
            count = COUNTS.get(call.__name__, 1)
            uuids = [self.new_uuid() for _ in range(count)] if call in creations else self.random.sample(live, count)
            before = [self.ledger.pop(uuid, None) for uuid in uuids]
            node, start = self.random.choice(NODES), time.time()
            try:
                after = call(self.clients[node], uuids, before[0])
            except WeaviateBaseError:
                after = None
            for uuid in uuids:
                self.history[uuid].append(f"{shown(start)} to {shown(time.time())}: {call.__name__} by node {node}")
            if time.time() - start >= READ_TIMEOUT:
                self.timed_out.update(uuids)
            self.calls[call.__name__ if after else "failed"] += 1
            self.ledger |= dict.fromkeys(uuids, Entry(*after, call.__name__, start)) if after else {}

    def new_uuid(self):
        return str(UUID(int=self.random.getrandbits(128), version=4))

    # Each call returns the number and the references of its objects, or None if it was not acknowledged for all.

    def create(self, client, uuids, _):
        client.data_object.create({"number": 0}, CLASS, uuids[0], **LEVEL)
        return 0, 0

    def create_in_batch(self, client, uuids, _):
        with client.batch as batch:
            for uuid in uuids:
                batch.add_data_object({"number": 0}, CLASS, uuid)
        return 0, 0

    def update(self, client, uuids, entry):
        client.data_object.update({"number": entry.number + 1}, CLASS, uuids[0], **LEVEL)
        return entry.number + 1, entry.references

    def replace(self, client, uuids, entry):
        client.data_object.replace({"number": entry.number + 1}, CLASS, uuids[0], **LEVEL)
        return entry.number + 1, 0

    def add_reference(self, client, uuids, entry):
        client.data_object.reference.add(uuids[0], "cites", SOURCE, CLASS, "Source", **LEVEL)
        return entry.number, entry.references + 1

    def delete_reference(self, client, uuids, entry):
        self.add_reference(client, uuids, entry)
        client.data_object.reference.delete(uuids[0], "cites", SOURCE, CLASS, "Source", **LEVEL)
        return entry.number, 0

    def delete(self, client, uuids, _):
        client.data_object.delete(uuids[0], CLASS, **LEVEL)
        return None, 0

    def delete_without_class(self, client, uuids, _):
        client.data_object.delete(uuids[0], **LEVEL)
        return None, 0

    def delete_by_filter(self, client, uuids, _, **options):
        where = {"path": ["id"], "operator": "ContainsAny", "valueText": uuids}
        results = client.batch.delete_objects(CLASS, where, **options)["results"]
        return (None, 0) if results["successful"] == len(uuids) else None

    def delete_all(self, client, uuids, entry):
        return self.delete_by_filter(client, uuids, entry, all=True)


def shown(seconds):
    return f"{seconds % 10_000:.2f}"


def disturb(cluster, random):
    """Restart each node in turn, and then freeze one."""
    time.sleep(5)
    for node in random.sample(NODES, len(NODES)):
        print(shown(time.time()), "node", node, "stops")
        cluster.processes[node].terminate()
        cluster.processes[node].wait()
        time.sleep(5)
        cluster.start(node)
        cluster.wait_until_healthy()
        print(shown(time.time()), "node", node, "is back")
        time.sleep(5)
    node = random.choice(NODES)
    print(shown(time.time()), "node", node, "freezes for 20 s")
    frozen = cluster.processes[node]
    frozen.send_signal(signal.SIGSTOP)
    time.sleep(20)
    frozen.send_signal(signal.SIGCONT)
    cluster.wait_until_healthy()


def disagreements(cluster, writer):
    """Count by cause and last call the objects that a replica has otherwise. Reads of one node repair nothing."""
    wrong = Counter()
    with httpx.Client(trust_env=False, timeout=60) as http:
        for uuid, entry in writer.ledger.items():
            found = [on_replica(http, cluster.urls[node], node, uuid) for node in NODES]
            if cause := cause_of(entry, found, has_timed_out=uuid in writer.timed_out):
                wrong[cause, entry.call] += 1
                if wrong[cause, entry.call] <= 2:
                    print(f"Of those that {cause}: {entry[:2]}, but the replicas have {found}, after:")
                    print(*(f"  {line}" for line in writer.history[uuid]), sep="\n")
    return wrong


def cause_of(entry, found, *, has_timed_out):
    """Return why replicas disagree with the ledger, or None. A write that was merely lost leaves an older time."""
    wrong = [each for each in found if each[:2] != entry[:2]]
    if not wrong:
        return None
    # A replica applies a partial update to the version that it has. With equal times, no repair sees the difference.
    if len(wrong) == 1 and len({each.time for each in found}) == 1:
        return MERGED
    # A node dates a write when it carries it out, also if the client has left long ago.
    if has_timed_out and all(each.time > entry.start for each in wrong):
        return LATE
    return LOST


def on_replica(http, url, node, uuid):
    response = http.get(f"{url}/v1/objects/{CLASS}/{uuid}", params={"node_name": f"weaviate-{node}"})
    if response.status_code == 404:
        return Stored(None)
    item = response.raise_for_status().json()
    properties = item["properties"]
    return Stored(properties["number"], len(properties.get("cites") or ()), item["lastUpdateTimeUnix"] / 1000)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("version")
    parser.add_argument("seed", type=int)
    arguments = parser.parse_args()
    warnings.simplefilter("ignore")
    logging.disable()
    settings = {"QUERY_MAXIMUM_RESULTS": AT_ONCE, "QUERY_DEFAULTS_LIMIT": AT_ONCE}
    with tempfile.TemporaryDirectory() as folder, ThreeNodes(arguments.version, folder, settings=settings) as cluster:
        with weaviate.Client(cluster.urls[0]) as client:
            client.schema.create({"classes": [{"class": "Source", "replicationConfig": {"factor": 3}}, DEFINITION]})
            time.sleep(2)
            client.data_object.create({}, "Source", SOURCE, consistency_level="ALL")
        writers = [Writer(cluster.urls, f"{arguments.seed} {number}") for number in range(WRITERS)]
        is_over = threading.Event()
        with ThreadPoolExecutor(WRITERS) as pool:
            running = [pool.submit(writer.run, is_over) for writer in writers]
            try:
                disturb(cluster, Random(arguments.seed))
            finally:
                is_over.set()
        for each in running:
            each.result()
        time.sleep(60)
        wrong = sum((disagreements(cluster, writer) for writer in writers), Counter())
    print("calls:", dict(sum((writer.calls for writer in writers), Counter()).most_common()))
    total = sum(len(writer.ledger) for writer in writers)
    for cause in (LATE, MERGED, LOST):
        by_call = {call: number for (each, call), number in wrong.items() if each == cause}
        print(f"{sum(by_call.values())} of {total} objects {cause}:", by_call)
    sys.exit(any(cause == LOST for cause, _ in wrong))


if __name__ == "__main__":
    main()
