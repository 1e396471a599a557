"""Create, update and delete on three nodes, through a rolling restart and a frozen node.

    python -m tests.programs.ledger_on_cluster VERSION SEED [--production]

A ledger has every write that was acknowledged. A minute after the last one, each replica must agree with it. The seed
chooses the calls and their nodes; which of them meet a fault depends on the timing. Two faults of the server, which no
client can prevent at QUORUM, are printed apart and don't fail the run: see `cause_of`. After
`schema.repair_index`, a vector search on each node must find every object. At the end, one node stays down for the calls
of `calls_with_node_down.py`.

With `--production`, the cluster has roles and no GraphQL. Calls name their class by an alias, and have an application's
key: it may do anything with objects and read classes, but not nodes or aliases.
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

import weaviate
from tests.programs.calls_with_node_down import CLASSES, LEVEL, SOURCE, failed_calls
from tests.programs.three_nodes import APPLICATION_KEY, NODES, ROOT_KEY, WITH_ROLES, ThreeNodes
from tests.support.indexes import drawn_vector, missed_by_search
from weaviate.exceptions import WeaviateBaseError
from weaviate.rbac import Permissions

CLASS = "Entry"
DEFINITION = {
    "class": CLASS,
    "vectorizer": "none",
    "vectorIndexType": "flat",  # a cut single write can leave an unlinked node in an hnsw graph, which no repair sees
    "properties": [{"name": "number", "dataType": ["int"]}, {"name": "cites", "dataType": ["Source"]}],
    "replicationConfig": {"factor": 3, "asyncEnabled": True, "deletionStrategy": "TimeBasedResolution"},
}
AT_ONCE = 4
"""The server's limit for one deletion, so that `all=True` needs several."""

COUNTS = {"create_in_batch": 10, "delete_by_filter": AT_ONCE, "delete_all": 2 * AT_ONCE + 1}
COUNTS |= {"import_new": 6, "import_again": 10, "import_few_again": 2}
RETRIES = [weaviate.Retry(base=0.1)] * 3 + [weaviate.Retry()]
"""One for each writer. The jobs of the last one wait for a node that is down, and so meet it while it starts."""

OF_SKIPPED_ROW = -1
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


class Deployment:
    """How programs reach a cluster. In production they have an application's key, and name classes by aliases."""

    def __init__(self, cluster, *, is_production):
        self.cluster, self.is_production = cluster, is_production
        if is_production:
            objects = Permissions.data("*", create=True, read=True, update=True, delete=True)
            with self.operator() as client:
                client.roles.create("application", [objects, Permissions.classes("*", read=True)])
                client.users.assign_roles("application", "application")

    def name_of(self, name):
        return f"Current{name}" if self.is_production else name

    def create_classes(self, definitions):
        with self.operator() as client:
            for definition in definitions:
                client.schema.create_class(definition)
                if self.is_production:
                    client.alias.create(self.name_of(definition["class"]), definition["class"])
        time.sleep(2)

    def client(self, node, **options):
        key = weaviate.AuthApiKey(APPLICATION_KEY) if self.is_production else None
        client = weaviate.Client(self.cluster.urls[node], key, **options)
        client.batch.configure(callback=None, raise_on_error=True, connection_error_retries=1, **LEVEL)
        return client

    def operator(self, node=0):
        return weaviate.Client(self.cluster.urls[node], weaviate.AuthApiKey(ROOT_KEY) if self.is_production else None)


class Writer:
    """Makes random calls, each by a random node, to objects of its own. Those of a failed call leave the ledger."""

    def __init__(self, deployment, seed, retry):
        self.random, self.ledger, self.calls = Random(seed), {}, Counter()
        self.history, self.timed_out, self.taken_for_new = defaultdict(list), set(), Counter()
        self.name = deployment.name_of(CLASS)
        options = {"timeout_config": (2, READ_TIMEOUT), "additional_config": weaviate.Config(retry=retry)}
        self.clients = [deployment.client(node, **options) for node in NODES]

    def run(self, is_over):
        creations = [self.create, self.create_in_batch, self.create_in_batch, self.import_new]
        changes = [self.update, self.replace, self.upsert, self.add_reference, self.delete_reference]
        deletions = [self.delete, self.delete_without_class, self.delete_by_filter, self.delete_all]
        imports = [self.import_few_again, self.import_again]
        while not is_over.wait(0.1):
            live = [uuid for uuid, entry in self.ledger.items() if entry.number is not None]
            call = self.random.choice(creations + changes + deletions + imports if len(live) > 50 else creations)
            count = COUNTS.get(call.__name__, 1)
            if call in imports:  # even a failed one must change nothing. A node may have missed the latest objects
                self.make(call, self.random.sample(live[-50:], count), None)
                continue
            uuids = [self.new_uuid() for _ in range(count)] if call in creations else self.random.sample(live, count)
            before, start = [self.ledger.pop(uuid, None) for uuid in uuids], time.time()
            if after := self.make(call, uuids, before[0]):
                self.ledger |= dict.fromkeys(uuids, Entry(*after, call.__name__, start))

    def make(self, call, uuids, entry):
        node, start = self.random.choice(NODES), time.time()
        try:
            after = call(self.clients[node], uuids, entry)
        except WeaviateBaseError:
            after = None
        for uuid in uuids:
            self.history[uuid].append(f"{shown(start)} to {shown(time.time())}: {call.__name__} by node {node}")
        if time.time() - start >= READ_TIMEOUT:
            self.timed_out.update(uuids)
        self.calls[call.__name__ if after else "failed"] += 1
        return after

    def new_uuid(self):
        return str(UUID(int=self.random.getrandbits(128), version=4))

    # Each call returns the number and the references of its objects, or None if it was not acknowledged for all.

    def create(self, client, uuids, _):
        client.data_object.create({"number": 0}, self.name, uuids[0], drawn_vector(uuids[0]), **LEVEL)
        return 0, 0

    def create_in_batch(self, client, uuids, _):
        with client.batch as batch:
            for uuid in uuids:
                batch.add_data_object({"number": 0}, self.name, uuid, drawn_vector(uuid))
        return 0, 0

    def import_new(self, client, uuids, _):
        rows = [{"id": uuid, "number": 0, "vector": drawn_vector(uuid)} for uuid in uuids]
        client.batch.import_objects(rows, self.name, if_exists="skip")
        return 0, 0

    def import_again(self, client, uuids, _):
        rows = [{"id": uuid, "number": OF_SKIPPED_ROW} for uuid in uuids]
        self.taken_for_new["skip"] += client.batch.import_objects(rows, self.name, if_exists="skip").stored
        return True

    def import_few_again(self, client, uuids, entry):
        """An import looks up a few uuids one by one."""
        return self.import_again(client, uuids, entry)

    def upsert(self, client, uuids, entry):
        rows = [{"id": uuids[0], "number": entry.number + 1}]
        self.taken_for_new["upsert"] += client.batch.update_objects(self.name, rows, upsert=True).created
        return entry.number + 1, entry.references

    def update(self, client, uuids, entry):
        client.data_object.update({"number": entry.number + 1}, self.name, uuids[0], **LEVEL)
        return entry.number + 1, entry.references

    def replace(self, client, uuids, entry):
        client.data_object.replace({"number": entry.number + 1}, self.name, uuids[0], drawn_vector(uuids[0]), **LEVEL)
        return entry.number + 1, 0

    def add_reference(self, client, uuids, entry):
        client.data_object.reference.add(uuids[0], "cites", SOURCE, self.name, "Source", **LEVEL)
        return entry.number, entry.references + 1

    def delete_reference(self, client, uuids, entry):
        self.add_reference(client, uuids, entry)
        client.data_object.reference.delete(uuids[0], "cites", SOURCE, self.name, "Source", **LEVEL)
        return entry.number, 0

    def delete(self, client, uuids, _):
        client.data_object.delete(uuids[0], self.name, **LEVEL)
        return None, 0

    def delete_without_class(self, client, uuids, _):
        client.data_object.delete(uuids[0], **LEVEL)
        return None, 0

    def delete_by_filter(self, client, uuids, _, **options):
        where = {"path": ["id"], "operator": "ContainsAny", "valueText": uuids}
        results = client.batch.delete_objects(self.name, where, **options)["results"]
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
        cluster.stop(node)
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
    with cluster.http() as http:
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
    if any(each.number == OF_SKIPPED_ROW for each in wrong):
        return LOST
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


def write_through_faults(deployment, seed):
    """Return the writers, after they have written while the nodes were disturbed."""
    writers = [Writer(deployment, f"{seed} {number}", retry) for number, retry in enumerate(RETRIES)]
    is_over = threading.Event()
    with ThreadPoolExecutor(len(writers)) as pool:
        running = [pool.submit(writer.run, is_over) for writer in writers]
        try:
            disturb(deployment.cluster, Random(seed))
        finally:
            is_over.set()
    for each in running:
        each.result()
    return writers


def check_ledger(deployment, seed):
    """Print how the replicas differ from the ledger, and return True if the client is to blame for nothing."""
    writers = write_through_faults(deployment, seed)
    time.sleep(60)
    wrong = sum((disagreements(deployment.cluster, writer) for writer in writers), Counter())
    print("calls:", dict(sum((writer.calls for writer in writers), Counter()).most_common()))
    total = sum(len(writer.ledger) for writer in writers)
    for cause in (LATE, MERGED, LOST):
        by_call = {call: number for (each, call), number in wrong.items() if each == cause}
        print(f"{sum(by_call.values())} of {total} objects {cause}:", by_call)
    taken_for_new = sum((writer.taken_for_new for writer in writers), Counter())
    print(f"{taken_for_new.total()} objects that existed were taken for new:", dict(taken_for_new))
    return not taken_for_new and all(cause != LOST for cause, _ in wrong)


def check_searches(deployment, _seed):
    """Print what searches miss on each node after the repair that replicas need, and return True if that is nothing."""
    results = []
    for node in NODES:
        with deployment.operator(node) as client:
            repaired = client.schema.repair_index(CLASS)
            missed = missed_by_search(client, CLASS)
        print(f"node {node}: {len(repaired)} objects were repaired, and vector searches miss {len(missed)}")
        results.append(not missed)
    return all(results)


def check_with_node_down(deployment, seed):
    """Print the calls that fail with one node down, and return True if there is none."""
    kills = seed % 2 == 1
    failed = failed_calls(deployment, kills=kills)
    print(f"{len(failed)} of {len(CLASSES)} calls fail at QUORUM with one node {'killed' if kills else 'stopped'}")
    for call, problem in failed.items():
        print(f"  {call}: {problem}")
    return not failed


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("version")
    parser.add_argument("seed", type=int)
    parser.add_argument("--production", action="store_true")
    arguments = parser.parse_args()
    warnings.simplefilter("ignore")
    logging.disable()
    settings = dict.fromkeys(["QUERY_MAXIMUM_RESULTS", "QUERY_HYBRID_MAXIMUM_RESULTS", "QUERY_DEFAULTS_LIMIT"], AT_ONCE)
    settings |= WITH_ROLES | {"DISABLE_GRAPHQL": "true"} if arguments.production else {}
    with tempfile.TemporaryDirectory() as folder, ThreeNodes(arguments.version, folder, settings=settings) as cluster:
        deployment = Deployment(cluster, is_production=arguments.production)
        deployment.create_classes([{"class": "Source", "replicationConfig": {"factor": 3}}, DEFINITION])
        with deployment.client(0) as client:
            client.data_object.create({}, "Source", SOURCE, consistency_level="ALL")
        passed = [check(deployment, arguments.seed) for check in (check_ledger, check_searches, check_with_node_down)]
    sys.exit(not all(passed))


if __name__ == "__main__":
    main()
