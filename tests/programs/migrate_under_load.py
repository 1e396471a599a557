"""Change a large class while another program writes and reads, then compare it with what was acknowledged.

    python -m tests.programs.migrate_under_load VERSION [COUNT] [--kills N] [--changes NAME...]
    python -m tests.programs.migrate_under_load VERSION COUNT --async-indexing RUNS [--seed FIRST] [--three-nodes]

VERSION is that of a real server, or "local". `weaviate schema apply` runs in its own process, once for each of the
changes. A vector search must then find every object. With the default of 100,000 objects, each takes some minutes.

Servers acknowledge the delete of a missing object, so a refill under writers needs --accept writers. The writer
deletes only objects that are back. With --blind-deletes it deletes any, and those that come back are counted.

With --async-indexing, each seed draws an index, a kind of switch, a writer, and a signal that may end the run while the
class is read-only. A command must end within two minutes, so take a COUNT of some hundred. A vector search must then
find every object of each class, unless the output has named that class. The program then follows the output's advice.
"""

import argparse
import json
import logging
import signal
import subprocess
import sys
import tempfile
import threading
import time
from collections import defaultdict
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path
from random import Random
from typing import NamedTuple

import weaviate
from tests.programs.three_nodes import server_or_cluster
from tests.server.text_model import MODULE, serving_model, vector_of
from tests.support import servers, stand_ins
from tests.support.indexes import assert_searchable, missed_by_search
from weaviate.exceptions import WeaviateBaseError
from weaviate.local.server import Server
from weaviate.migration.checkpoints import CHECKPOINT_UUID
from weaviate.util import generate_uuid5

PROPERTIES = [
    {"name": "body", "dataType": ["text"], "tokenization": "field"},
    {"name": "headline", "dataType": ["text"]},
    {"name": "words", "dataType": ["int"]},
]
FLAT = {"vectorIndexType": "flat", "vectorIndexConfig": {"distance": "dot"}}
COMPUTED = {"vectorizer": {MODULE: {"properties": ["body"], "vectorizeClassName": False}}, **FLAT}
CHANGES = {
    # Add a property, and change a setting.
    "calls": {"properties": [{"name": "tag", "dataType": ["text"]}], "invertedIndexConfig": {"bm25": {"b": 0.5}}},
    # Rename, drop and retype properties, and change a tokenization and the distance.
    "properties": {"properties": PROPERTIES, **FLAT},
    # Give the vector a name and a vectorizer.
    "vectorizer": {"vectorConfig": {"default": COMPUTED}},
}
WRITES = ("create", "batch", "update", "delete")
SWITCHES = {
    "moved alias": [],
    "kept class": ["--keep-old"],
    "kept class despite writers": ["--keep-old", "--accept", "writers"],
    "alias to class": ["--no-alias", "--accept", "writers"],
    "new alias": ["--accept", "writers"],
}
COMMAND_SECONDS = 120


def given_vector(number):
    return [float(number), 1.0, 2.0, 3.0]


class Load:
    """A writer and a reader. `states` has what each uuid may be: the number in its body, or None if it is deleted."""

    def __init__(self, url, options, kinds=WRITES):
        self.url, self.options, self.kinds = url, options, kinds
        self.states = {generate_uuid5(number): {number} for number in range(options.count)}
        self.first = {uuid: number for number, uuid in enumerate(self.states)}
        self.last_uuid = max(self.states)  # it is refilled last, and never written
        self.uuids = [uuid for uuid in self.states if uuid != self.last_uuid]
        self.number = options.count
        self.written_early, self.history = set(), defaultdict(list)
        self.random = Random(options.seed)

    @contextmanager
    def running(self, *, with_vectors):
        self.with_vectors, self.outcomes, self.stop = with_vectors, {"write": [], "read": []}, threading.Event()
        with ThreadPoolExecutor() as pool:
            ends = pool.map(self.repeat, [self.write, self.read])
            try:
                yield
            finally:
                self.stop.set()
            list(ends)  # raises their errors

    def repeat(self, action):
        with weaviate.Client(self.url) as client:
            while not self.stop.wait(1 / self.options.rate):
                worked = False
                with suppress(WeaviateBaseError):
                    worked = action(client)
                if worked is not None:
                    self.outcomes[action.__name__].append((time.monotonic(), worked))

    def read(self, client):
        where = {"path": ["id"], "operator": "Equal", "valueText": self.last_uuid}
        answer = client.query.get("Article", ["body"]).with_where(where).do()
        return "errors" not in answer and len(answer["data"]["Get"]["Article"]) == 1

    def write(self, client):
        self.number += 1
        kind = self.random.choice(self.kinds)
        uuid = generate_uuid5(self.number) if kind == "create" else self.random.choice(self.uuids)
        is_missing = kind != "create" and not client.data_object.exists(uuid, class_name="Article")
        if is_missing and kind == "batch":
            self.written_early.add(uuid)
        is_unsafe = kind == "delete" and (is_missing or uuid in self.written_early)
        if (is_unsafe and not self.options.blind_deletes) or (kind == "update" and is_missing):
            return None
        self.history[uuid].append(f"{time.strftime('%X')} {kind}{' while missing' * is_missing}")
        state = None if kind == "delete" else self.number
        self.states.setdefault(uuid, {None}).add(state)  # a write that fails may have happened
        properties, vector = {"body": f"text {state}"}, given_vector(self.number) if self.with_vectors else None
        if kind == "create":
            client.data_object.create(properties, "Article", uuid, vector)
            self.uuids.append(uuid)
        elif kind == "update":
            client.data_object.update(properties, "Article", uuid, vector)
        elif kind == "delete":
            client.data_object.delete(uuid, "Article")
        else:
            item = {"class": "Article", "id": uuid, "properties": properties, "vector": vector}
            if client.rest.batch.objects_create(body={"objects": [item]})[0].to_dict()["result"].get("errors"):
                return False
        self.states[uuid] = {state}
        return True

    def longest_failure(self, action):
        """Return the most seconds from a failure to the next success."""
        longest, since = 0.0, None
        for moment, worked in self.outcomes[action]:
            longest = max(longest, moment - (since or moment))
            since = None if worked else since or moment
        return longest


def wrong_objects(client, load, done):
    """Return the uuids of the objects that are not as acknowledged, by what is wrong."""
    found = {item["id"]: item for item in client.data_object.iterate("Article", include=["vector"], batch_size=1000)}
    wrong = {"lost": [], "came back": [], "wrong vector": [], "not converted": []}
    for uuid in load.states.keys() | found.keys():
        item, states = found.get(uuid), load.states.get(uuid, {None})
        number = item and int(item["properties"]["body"].split()[1])
        if number not in states:
            wrong["came back" if None in states else "lost"].append(uuid)
        elif item:
            vector = item["vectors"]["default"] if "vectorizer" in done else item["vector"]
            if vector != (vector_of(f"text {number}") if "vectorizer" in done else given_vector(number)):
                wrong["wrong vector"].append(uuid)
            converted = {"body": f"text {number}", "headline": "tides", "words": number}
            if "properties" in done and number == load.first.get(uuid) and item["properties"] != converted:
                wrong["not converted"].append(uuid)
        load.states[uuid] = {number}
    return wrong


def apply_command(file, url, *flags):
    return [sys.executable, "-m", "weaviate", "schema", "apply", str(file), "--url", url, "--yes", *flags]


def apply_with_kills(command, client, options):
    """Run the command until it ends. Kills are spread over copy, read-only time, switch, and what follows."""
    random, moments = Random(options.seed), []
    for number in range(options.kills):
        part = 4 * number // options.kills
        with subprocess.Popen(command, stdout=subprocess.DEVNULL) as process:
            before = checkpoint(client).get("owner")
            while process.poll() is None and not has_reached(checkpoint(client), before, part):
                time.sleep(0.02 if part >= 2 else 0.1)
            is_brief = checkpoint(client).get("phase") in {"switch", "clean up"}
            with suppress(subprocess.TimeoutExpired):
                process.wait(random.uniform(0, 0.02 if is_brief else options.count / (20_000 if part else 10_000)))
            process.kill()
        assert process.returncode in {0, -9}, "the command failed"
        if process.returncode:
            state = checkpoint(client)
            phase = state.get("phase", "end")
            moments.append("read-only" if phase == "copy" and state["is_read_only"] else phase)
    subprocess.run(command, stdout=subprocess.DEVNULL, check=True)
    return moments


def checkpoint(client):
    with suppress(WeaviateBaseError):
        if item := client.data_object.get_by_id(CHECKPOINT_UUID, class_name="Article_migration"):
            return json.loads(item["properties"]["state"]) | item["properties"]
    return {}


def has_reached(state, old_owner, part):
    is_running = state.get("owner", old_owner) != old_owner
    return is_running and [True, state["is_read_only"], state["phase"] != "copy", state["is_source_gone"]][part]


def migrate(client, load, done, folder):
    """Apply the last of the changes under load, print what happened, and return True if all is as promised."""
    name, options, file = done[-1], load.options, folder / "wanted.json"
    is_combined = options.together and name == "vectorizer" and "properties" in done
    file.write_text(json.dumps({"class": "Article", "properties": PROPERTIES if is_combined else [], **CHANGES[name]}))
    command = apply_command(file, load.url, "--accept", "writers", "--accept", "vectors")
    arguments = {}
    if name == "properties" or is_combined:
        command += ["--rename", "Article.title=headline", "--drop", "Article.subtitle"]
        arguments = {"rename": {"Article.title": "headline"}, "drop": ["Article.subtitle"]}
    (plan,), started, kills = client.schema.diff(file, **arguments).classes, time.monotonic(), []
    with load.running(with_vectors="vectorizer" not in done):
        if len(done) == len(set(options.changes)):
            kills = apply_with_kills(command, client, options)
        else:
            subprocess.run(command, stdout=subprocess.DEVNULL, check=True)
        seconds = time.monotonic() - started
        time.sleep(1)
    wrong, reads, writes = wrong_objects(client, load, done), *map(load.longest_failure, ("read", "write"))
    print(f"{name}: {seconds:.0f} s, {sum(worked for _, worked in load.outcomes['write'])} acknowledged writes")
    print("  " + ", ".join(f"{kind} {len(uuids)}" for kind, uuids in wrong.items()))
    print(f"  reads failed for {reads:.2f} s (plan: {plan.unavailable_seconds})", end=", ")
    print(f"writes for {writes:.1f} s (plan: {plan.read_only_seconds}); {len(kills)} kills {kills}", flush=True)
    for kind, uuids in wrong.items():
        for uuid in uuids[:20]:
            print(f"  {kind}: {uuid} after {', '.join(load.history[uuid])}", flush=True)
    assert_searchable(client, "Article")
    is_in_time = kills or reads <= max(plan.unavailable_seconds, 1)
    return is_in_time and not any(wrong.values()) and not client.schema.diff(file, **arguments)


@contextmanager
def serving(version, folder):
    """Run a server that has the vectorizer, and yield its URL."""
    with ExitStack() as stack:
        if version == "local":
            local = Server(vectorizer=lambda texts: [vector_of(text) for text in texts])
            yield stack.enter_context(stand_ins.serving(local.respond))
        else:
            server = servers.start(version, folder, stack.enter_context(serving_model()))
            stack.callback(server.database.stop)
            yield server.url


def fill(client, options, settings=None):
    properties = [{"name": name, "dataType": ["text"]} for name in ("body", "title", "subtitle", "words")]
    definition = {"class": "Article", "properties": properties, "vectorizer": "none", "vectorIndexType": "flat"}
    definition |= settings or {}
    client.schema.create_class(definition)
    if definition["class"] != "Article":
        client.alias.create("Article", definition["class"])
    if options.referenced:
        client.schema.create_class({"class": "Book", "properties": [{"name": "about", "dataType": ["Article"]}]})
    with client.batch.configure(batch_size=1000, dynamic=False) as batch:
        for number in range(options.count):
            values = {"body": f"text {number}", "title": "tides", "subtitle": "moon", "words": str(number)}
            batch.add_data_object(values, "Article", generate_uuid5(number), given_vector(number))


class QueuedRun(NamedTuple):
    """A migration on a server with ASYNC_INDEXING. If `stop_signal` ends it, it is abandoned."""

    index: str
    switch: str
    writes: tuple[str, ...]
    stop_signal: signal.Signals | None
    shards: int
    replicas: int

    @classmethod
    def draw(cls, options):
        random = Random(options.seed)
        return cls(
            index=random.choice(["flat", "flat", "dynamic", "dynamic", "upgraded dynamic", "hnsw"]),
            switch=random.choice(list(SWITCHES)),
            writes=random.choice([WRITES, WRITES, ("create",)]),
            stop_signal=random.choice([None, None, None, signal.SIGINT, signal.SIGKILL]),
            shards=random.choice([1, 2]),
            replicas=random.choice([1, 3]) if options.three_nodes else 1,
        )

    def settings(self):
        index = {"distance": "l2-squared"}
        if self.index == "upgraded dynamic":
            index["threshold"] = 20
        return {
            "class": "Article" if self.switch == "new alias" else "Article_v2",
            "vectorIndexType": self.index.removeprefix("upgraded "),
            "vectorIndexConfig": index,
            "shardingConfig": {"desiredCount": self.shards},
            "replicationConfig": {"factor": self.replicas},
        }


def retype_words(client, url, data_type, flags=(), stop_signal=None):
    """Run the command, and return its status and output. It gets `stop_signal` once the class is read-only."""
    source = client.schema.get("Article")["class"]
    with tempfile.TemporaryDirectory() as folder:
        file = Path(folder) / "wanted.json"
        file.write_text(json.dumps({"class": "Article", "properties": [{"name": "words", "dataType": [data_type]}]}))
        command = apply_command(file, url, *flags)
        give_up = time.monotonic() + COMMAND_SECONDS
        with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True) as process:
            try:
                while stop_signal and process.poll() is None and time.monotonic() < give_up:
                    if is_read_only(client, source):
                        process.send_signal(stop_signal)
                        break
                    time.sleep(0.05)
                output, _ = process.communicate(timeout=give_up - time.monotonic())
            finally:
                process.kill()
    return process.returncode, output


def is_read_only(client, name):
    with suppress(WeaviateBaseError):
        return all(shard["status"] == "READONLY" for shard in client.schema.get_class_shards(name))
    return False


def class_names(client):
    return [each["class"] for each in client.schema.get()["classes"]]


def rebuild_index(client, name):
    """Follow the advice for a class that has dropped vectors, and return the name of the class that replaces it."""
    if client.schema.get("Article")["class"] != name:
        client.alias.update("Article", name)
    client.schema.apply({"class": "Article", "invertedIndexConfig": {"indexTimestamps": True}}, accept="times")
    return client.schema.get("Article")["class"]


def check_searches(client, output):
    """Return True if searches find all objects of each class, at least after the advice in `output` is followed."""
    results = []
    for name in class_names(client):
        missed = missed_by_search(client, name)
        is_named = f"searches in {name} can miss" in output
        print(f"  a search in {name} misses {len(missed)}{', and the output warns of it' * is_named}", flush=True)
        if missed and is_named:
            missed = missed_by_search(client, rebuild_index(client, name))
            print(f"  after the rebuild, it misses {len(missed)}", flush=True)
        results.append(not missed)
    return all(results)


def migrate_with_queues(client, url, options):
    """Run the migration that `options.seed` draws, print what happened, and return True if all is as promised."""
    run = QueuedRun.draw(options)
    print(f"seed {options.seed}: {run}", flush=True)
    fill(client, options, run.settings())
    client.batch.wait_for_vector_indexing([weaviate.Shard("Article")])
    load, started = Load(url, options, run.writes), time.monotonic()
    with load.running(with_vectors=True):
        status, output = retype_words(client, url, "int", SWITCHES[run.switch], run.stop_signal)
        print(f"  status {status} after {time.monotonic() - started:.0f} s", flush=True)
    if status and run.stop_signal:
        status, later_output = retype_words(client, url, "text", ["--accept", "writers"])
        output += later_output
    elif status and "Pause the programs that write" in output:  # the writer has paused now
        status, later_output = retype_words(client, url, "int", SWITCHES[run.switch])
        output += later_output
    wrong = {kind: uuids for kind, uuids in wrong_objects(client, load, []).items() if uuids}
    is_right = not status and not wrong and check_searches(client, output)
    if not is_right:
        print(f"  FAILED with status {status} and the wrong objects {wrong}:\n{output}", flush=True)
    return is_right


def run_with_queues(options):
    """Run the drawn migrations on one server or cluster, and return their results."""
    results = []
    with server_or_cluster(options.version, {"ASYNC_INDEXING": "true"}, three_nodes=options.three_nodes) as url:
        for _ in range(options.async_indexing):
            with weaviate.Client(url) as client:
                results.append(migrate_with_queues(client, url, options))
                for each in client.rest.aliases.get().aliases:
                    client.alias.delete(each.alias)
                client.schema.delete_all()
            options.seed += 1
    return results


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("version", help='a server version such as 1.39, or "local"')
    parser.add_argument("count", type=int, nargs="?", default=100_000, help="the number of objects")
    parser.add_argument("--changes", nargs="+", choices=list(CHANGES), default=list(CHANGES))
    parser.add_argument("--together", action="store_true", help="change the properties along with the vectorizer")
    parser.add_argument("--kills", type=int, default=0, help="how often the last change gets SIGKILL")
    parser.add_argument("--rate", type=float, default=20, help="the most writes and reads per second")
    parser.add_argument("--referenced", action="store_true", help="let another class refer to it, so it is refilled")
    parser.add_argument("--blind-deletes", action="store_true", help="also delete objects that are missing")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--async-indexing", type=int, metavar="RUNS", help="draw migrations with queued vectors")
    parser.add_argument("--three-nodes", action="store_true", help="run those on a cluster")
    options = parser.parse_args()
    if options.three_nodes and not options.async_indexing:
        parser.error("--three-nodes needs --async-indexing")
    logging.getLogger("weaviate").setLevel(logging.ERROR)
    if options.async_indexing:
        sys.exit(0 if all(run_with_queues(options)) else 1)
    names = [name for name in CHANGES if name in options.changes]
    with (
        tempfile.TemporaryDirectory() as folder,
        serving(options.version, Path(folder) / "data") as url,
        weaviate.Client(url) as client,
    ):
        fill(client, options)
        load = Load(url, options)
        results = [
            migrate(client, load, names[: index + 1], Path(folder))
            for index, name in enumerate(names)
            if not (options.together and name == "properties" != names[-1])
        ]
    sys.exit(0 if all(results) else 1)


if __name__ == "__main__":
    main()
