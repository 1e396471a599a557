"""Change small classes on three nodes, with blind deletes, overwrites, a restarted node and `kill -9` of the command.

    python -m tests.programs.migrate_on_cluster VERSION FIRST_SEED LAST_SEED [--named-vectors [--plain-list]]
    python -m tests.programs.migrate_on_cluster VERSION FIRST_SEED LAST_SEED --self-references

A run must succeed with every acknowledged write and delete in effect, or stop with an error and a class that takes
writes. Then the writer pauses and does what the error says, and the command must succeed with everything in effect.
In a class with replicas, each object is read from each node. A second class is present, because older nodes list
its shards among those of the first. At the end, a vector search on each node must find every object. The indexes are
flat, because a cut write can leave an unlinked node in an hnsw graph, which no repair sees.

With `--named-vectors`, the classes have two named vectors, one shard or three, and no replicas. Run that on 1.35, whose
list lacks the named vectors of other nodes. `--plain-list` turns the workaround for this bug off. A run may then stop for
good, if it leaves the class as it was.

With `--self-references`, the classes have three replicas, and each object refers to the next one. Run that on 1.30 and
1.35, where a batch of references makes replicas differ, and a query that compares them can empty the older ones.
"""

import argparse
import json
import logging
import re
import subprocess
import sys
import tempfile
import threading
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from pathlib import Path
from random import Random

import httpx

import weaviate
from tests.programs.three_nodes import NODES, ThreeNodes
from tests.support.definitions import typed
from tests.support.indexes import missed_by_search
from weaviate.util import generate_uuid5

COUNT = 120
OTHER_CLASS = "Author"
MOMENTS = {
    "copy": bool,
    "read-only": lambda state: state.get("is_read_only"),
    "switch": lambda state: state.get("phase", "copy") != "copy",
    "after the switch": lambda state: state.get("is_source_gone"),
}
CAUSES = {
    "other programs write to": "writers, before the switch",
    "may be lost: repeat them": "writers, during the switch",
    "--accept replicas": "replicas",
    "The old class": "old class kept",
    "the server lists objects without": "sample",
    "can't be copied": "comparison",
}
WITH_PLAIN_LIST = """
import runpy
from unittest.mock import patch

with patch("weaviate._server.listed_vectors.VECTORS_ON_OTHER_NODE") as fault:
    fault.is_in.return_value = False
    runpy.run_module("weaviate", run_name="__main__")
"""


def cause_of(error):
    return next((cause for text, cause in CAUSES.items() if text in error), "the server")


class Run:
    """One seeded run. `states` has what each uuid may be: the number in its body, or None if it is deleted."""

    def __init__(self, cluster, http, options, seed):
        self.cluster, self.http, self.name, self.random = cluster, http, f"Article{seed}", Random(seed)
        self.has_named_vectors, self.has_plain_list = options.named_vectors, options.plain_list
        self.factor = 1 if self.has_named_vectors else (1, 3)[seed % 2]
        self.shards = (1, 3)[seed % 2] if self.has_named_vectors else 3
        self.way = ("refill", "new alias", "moved alias")[seed // 2 % 3] if options.version >= "1.32" else "refill"
        self.has_references = options.self_references
        if self.has_references:
            self.factor, self.way = 3, "refill"  # a reference can't point to an alias
        self.writer = self.random.choice(["before", "before", "always", "always", "from the switch"])
        self.restart = self.random.choice(["before", "before", *MOMENTS])
        self.kill = self.random.choice(list(MOMENTS))
        self.node = self.random.choice([1, 2])
        self.url = cluster.urls[self.node if self.restart == "before" else 0]
        self.states = {generate_uuid5(number): {number} for number in range(COUNT)}
        self.number, self.acknowledged, self.is_over = COUNT, 0, threading.Event()
        self.kept_copies = set()

    def call(self, method, path, body=None, node=0, **options):
        return self.http.request(method, f"{self.cluster.urls[node]}/v1{path}", json=body, **options)

    def create(self):
        stored = f"{self.name}_v2" if self.way == "moved alias" else self.name
        properties = [{"name": name, "dataType": ["text"]} for name in ("body", "words")]
        definition = {"class": stored, "properties": properties, "replicationConfig": {"factor": self.factor}}
        if self.has_references:
            properties.append({"name": "next", "dataType": [stored]})
        if self.has_named_vectors:
            settings = {"vectorizer": {"none": {}}, "vectorIndexType": "flat"}
            definition["vectorConfig"] = {"cover": settings, "plot": settings}
            definition["shardingConfig"] = {"desiredCount": self.shards}
        else:
            definition["vectorIndexType"] = "flat"
        self.call("POST", "/schema", {"class": OTHER_CLASS, "properties": typed(name="text")}).raise_for_status()
        self.call("POST", "/schema", definition).raise_for_status()
        if stored != self.name:
            self.call("POST", "/aliases", {"alias": self.name, "class": stored}).raise_for_status()
        objects = [self.item(uuid, number, words=str(number)) for uuid, (number,) in self.states.items()]
        for _ in range(30):  # a node that was just restarted learns of the class late
            text = self.call("POST", "/batch/objects?consistency_level=ALL", {"objects": objects}).text
            if "error" not in text:
                return
            time.sleep(1)
        raise AssertionError(text[:1000])

    def beacon(self, number):
        return f"weaviate://localhost/{self.name}/{generate_uuid5(number % COUNT)}"

    def link(self):
        references = [{"from": f"{self.beacon(number)}/next", "to": self.beacon(number + 1)} for number in range(COUNT)]
        text = self.call("POST", "/batch/references?consistency_level=ALL", references).text
        assert "error" not in text, text[:1000]

    def item(self, uuid, number, **more):
        return {"class": self.name, "id": uuid, "properties": {"body": f"n{number}", **more}, **self.vectors(number)}

    def vectors(self, number):
        if self.has_named_vectors:
            return {"vectors": {"cover": [number, 1], "plot": [1, 2, number]}}
        return {"vector": [number, 1]}

    def put(self, uuid, state, level="QUORUM", node=0, timeout=60):
        """Write or blindly delete an object. Return True if that was acknowledged."""
        self.states.setdefault(uuid, {None}).add(state)  # a write that fails may have happened
        options = {"node": node, "params": {"consistency_level": level}, "timeout": timeout}
        with suppress(httpx.TransportError):
            if state is None:
                response = self.call("DELETE", f"/objects/{self.name}/{uuid}", **options)
            else:
                response = self.call("POST", "/batch/objects", {"objects": [self.item(uuid, state)]}, **options)
            if response.status_code == 204 or '"SUCCESS"' in response.text:
                self.states[uuid] = {state}
                self.acknowledged += 1
                return True
        return False

    def write(self):
        self.number += 1
        kind = self.random.choice(["add", "overwrite", "delete"])
        settled = [uuid for uuid, states in self.states.items() if len(states) == 1]  # a failed write may yet arrive
        uuid = self.random.choice(settled) if settled and kind != "add" else generate_uuid5(self.number)
        node = self.random.choice([0, 3 - self.node])
        if not self.put(uuid, None if kind == "delete" else self.number, node=node, timeout=0.5):
            time.sleep(0.2)

    def keep_writing(self):
        if self.writer == "always" or (self.writer == "from the switch" and self.wait_for("switch")):
            while not self.is_over.wait(0.05):
                self.write()

    def wait_for(self, moment, has_ended=lambda: False):
        while not self.is_over.wait(0.02) and not has_ended():
            with suppress(httpx.TransportError, ValueError, LookupError):
                found = self.call("GET", f"/objects?class={self.name}_migration", timeout=1).json()["objects"][0]
                if MOMENTS[moment](json.loads(found["properties"]["state"])):
                    return True
        return False

    def restart_node(self, writes=0):
        self.cluster.kill(self.node)
        for _ in range(writes):
            self.write()
        time.sleep(10 if writes else 1)  # until the other nodes no longer retry these writes
        self.cluster.start(self.node)
        self.cluster.wait_until_healthy()

    def restart_at_moment(self):
        if self.restart != "before" and self.wait_for(self.restart):
            self.restart_node()
        elif self.restart != "before":
            self.restart = "not reached"

    def start(self, *more):
        file = self.cluster.folder / "wanted.json"
        file.write_text(json.dumps({"class": self.name, "properties": [{"name": "words", "dataType": ["int"]}]}))
        program = ["-c", WITH_PLAIN_LIST] if self.has_plain_list else ["-m", "weaviate"]
        command = [sys.executable, *program, "schema", "apply", file, "--url", self.url, "--yes", *more]
        command += ["--no-alias"] * (self.way == "refill")
        return subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)

    def error_of(self, process):
        """Wait for the command, and return its error. Record a copy that it keeps because a delete may land late."""
        log, text = process.communicate()
        assert "Traceback" not in text, text
        self.kept_copies.update(re.findall(r"(\w+) is kept, because a request to delete", log))
        return text if process.returncode else ""

    def apply_with_faults(self):
        """Run the command, kill it, and run it again. Return its error."""
        with ThreadPoolExecutor() as pool:
            others = [pool.submit(self.keep_writing), pool.submit(self.restart_at_moment)]
            try:
                first = process = self.start()
                if self.wait_for(self.kill, lambda: first.poll() is not None):
                    time.sleep(self.random.uniform(0, 0.1))
                    first.kill()
                if first.wait() < 0:
                    process = self.start()
                else:
                    self.kill = "not reached"
                return self.error_of(process)
            finally:
                self.is_over.set()
                for each in others:
                    each.result()

    def follow(self, error):
        """Do what an error says, and return the error of the next run."""
        for kept in re.findall(r"The old class (\w+) is kept", error):
            self.call("DELETE", f"/schema/{kept}").raise_for_status()
        may_be_lost = "may be lost: repeat them" in error
        for uuid in self.wrong() if may_be_lost else re.findall(r"^([\da-f-]{36}):", error, re.MULTILINE):
            assert self.put(uuid, next(iter(self.states[uuid])), "ALL")
        return self.error_of(self.start(*["--accept", "writers"] * may_be_lost))

    def wrong(self, type_of_words=int):
        """Return the uuids that are not as acknowledged in the list of one of the nodes, or when read by uuid."""
        for uuid in self.states if self.factor > 1 else ():  # a write at QUORUM may have missed the restarted node
            if self.call("GET", f"/objects/{self.name}/{uuid}?consistency_level=ALL").status_code == 500:
                assert None in self.states[uuid], "only a delete can be in conflict"
                self.put(uuid, None, "ALL")
        views = [{uuid: self.read(uuid) for uuid in self.states}]  # the copy was made from the list
        for node in NODES if self.factor > 1 else ():
            views.append({uuid: self.read(uuid, node_name=f"weaviate-{node}") for uuid in self.states})
        for url in self.cluster.urls:
            with weaviate.Client(url) as client:
                views.append({item["id"]: item for item in client.data_object.iterate(self.name, include=["vector"])})
        uuids = set().union(*views)
        return {uuid for uuid in uuids for view in views if not self.is_right(uuid, view.get(uuid), type_of_words)}

    def read(self, uuid, **parameters):
        response = self.call("GET", f"/objects/{self.name}/{uuid}", params={"include": "vector", **parameters})
        return None if response.status_code == 404 else response.raise_for_status().json()

    def is_right(self, uuid, item, type_of_words):
        states = self.states.get(uuid, {None})
        if item is None:
            return None in states
        properties = item.get("properties") or {}
        if "body" not in properties:
            return False
        number = int(properties["body"][1:])
        if any(item.get(key) != value for key, value in self.vectors(number).items()):
            return False
        if number < COUNT and properties.get("words") != type_of_words(number):
            return False
        beacons = [link["beacon"] for link in properties.get("next") or ()]
        if number < COUNT and self.has_references and beacons != [self.beacon(number + 1)]:
            return False
        return number in states

    def missed(self):
        """Return the uuids that a search misses on some node, after the repair that a killed node needs."""
        missed = set()
        for url in self.cluster.urls:
            with weaviate.Client(url) as client:
                client.schema.repair_index(self.name)
                missed |= missed_by_search(client, self.name)
        return missed

    def is_usable(self, error):
        """Return True if a stopped run has left a class that takes writes, and does not call it incomplete."""
        is_left_unusable = re.search("still read-only|may be read-only|may be missing", error)
        return not is_left_unusable and self.put(generate_uuid5("last"), self.number)

    def clear(self):
        """Delete all classes, and return their number, without the second class and the copies that were kept."""
        names = [item["class"] for item in self.call("GET", "/schema").json()["classes"]]
        for name in names:
            self.call("DELETE", f"/schema/{name}")
        return len(set(names) - self.kept_copies - {OTHER_CLASS})

    def has_noticed_plain_list(self, error):
        return self.has_plain_list and cause_of(error) in {"comparison", "sample"}

    def outcome_of_stop(self, error):
        """Check a migration that can't go on. Its copy and its checkpoint may stay."""
        is_locked = not self.is_usable(error)
        wrong = self.wrong(type_of_words=str)
        missed = self.missed()
        self.clear()
        outcome = f"stop ({cause_of(error)})"
        if wrong or missed or is_locked:
            return (
                f"WRONG: {len(wrong)} objects, {len(missed)} missed by searches, locked: {is_locked}, after {outcome}"
            )
        return outcome

    def outcome_of_end(self, errors, *, is_locked):
        """Check a migration that should be finished."""
        wrong = () if errors[-1] else self.wrong()
        missed = () if errors[-1] else self.missed()
        classes = self.clear()
        outcome = f"error ({cause_of(errors[0])})" if errors[0] else "success"
        if wrong or missed or errors[-1] or classes != 1 or is_locked:
            counts = f"{len(wrong)} objects, {len(missed)} missed by searches, {classes} classes"
            return f"WRONG: {counts}, locked: {is_locked}, after {outcome}"
        return outcome

    def run(self):
        """Print what happened, and return the outcome."""
        self.create()
        if self.has_references:
            self.link()
        for _ in range(15):
            self.write()
        if self.restart == "before":
            self.restart_node(writes=15)
        errors = [self.apply_with_faults()]
        is_locked = bool(errors[0]) and not self.is_usable(errors[0])
        while errors[-1] and len(errors) < 5 and not self.has_noticed_plain_list(errors[-1]):
            errors.append(self.follow(errors[-1]))
        if self.has_noticed_plain_list(errors[-1]):
            outcome = self.outcome_of_stop(errors[-1])
        else:
            outcome = self.outcome_of_end(errors, is_locked=is_locked)
        print(f"{self.name}: factor {self.factor}, shards: {self.shards}, {self.way}", end="; ")
        print(f"writer: {self.writer}; restart: {self.restart}", end="; ")
        print(f"kill: {self.kill}; {self.acknowledged} acknowledged -> {outcome}", flush=True)
        for error in filter(None, errors):
            print("    " + " ".join(error.splitlines()[-2:]), flush=True)
        return outcome


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("version", help="a server version such as 1.39")
    parser.add_argument("first", type=int, help="the first seed")
    parser.add_argument("last", type=int, help="the last seed")
    parser.add_argument("--offset", type=int, default=0, help="is added to all ports")
    parser.add_argument("--named-vectors", action="store_true", help="use named vectors, and no replicas")
    parser.add_argument("--plain-list", action="store_true", help="turn off the workaround for listed vectors")
    parser.add_argument("--self-references", action="store_true", help="use replicas, and references within the class")
    options = parser.parse_args()
    logging.getLogger("weaviate").setLevel(logging.ERROR)
    with (
        tempfile.TemporaryDirectory() as folder,
        ThreeNodes(options.version, Path(folder), options.offset) as cluster,
        httpx.Client(trust_env=False, timeout=120) as http,
    ):
        seeds = range(options.first, options.last + 1)
        outcomes = Counter(Run(cluster, http, options, seed).run() for seed in seeds)
    print(dict(outcomes))
    sys.exit(any(outcome.startswith("WRONG") for outcome in outcomes))


if __name__ == "__main__":
    main()
