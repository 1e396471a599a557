"""Migrate with --keep-old while other programs write, and check that the new class has every acknowledged write.

    python -m tests.programs.keep_old_under_load VERSION FIRST_SEED LAST_SEED [--three-nodes] [--slow-vectorizer]

Each seed draws the shards, the kinds of write, the time that the model takes, and a signal that may end the command
while it waits for writes in flight. The command then runs again. Classes have no replicas, because nodes retry a
refused write only for those. No object is written twice, so that no later write hides a loss. A vector search must find
every object of the new class. After a failure, the exit status is 1.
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
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from itertools import count
from pathlib import Path
from random import Random
from typing import NamedTuple

import weaviate
from tests.programs.migrate_under_load import apply_command, checkpoint, class_names, is_read_only
from tests.programs.three_nodes import server_or_cluster
from tests.server import text_model
from tests.support import stand_ins
from tests.support.indexes import drawn_vector, missed_by_search
from weaviate.exceptions import WeaviateBaseError
from weaviate.util import generate_uuid5

KEPT = "Article_v2"
WANTED = {"class": "Article", "properties": [{"name": "words", "dataType": ["int"]}]}
OLD_BODY, NEW_BODY = "stored before", "written meanwhile"
OBJECTS = 300
DIMENSIONS = len(text_model.vector_of(NEW_BODY))
WRITERS = 6
NEW_OBJECT_WRITES = ("create", "upsert", "batch")
WRITES = (*NEW_OBJECT_WRITES, "replace", "update", "delete")
COMMAND_SECONDS = 900


class Run(NamedTuple):
    """A drawn migration. It gets `stop_signal` at `stop_seconds` after its switch."""

    shards: int
    writes: list[str]
    model_seconds: float
    stop_signal: signal.Signals | None
    stop_seconds: float

    @classmethod
    def draw(cls, seed, options):
        random = Random(seed)
        return cls(
            shards=random.choice([1, 2, 3]),
            writes=["create", *random.choices(WRITES, k=WRITERS - 1)],
            model_seconds=random.choice([0.5, 2, 8, 20]) if options.slow_vectorizer else 0,
            stop_signal=random.choice([None, None, signal.SIGINT, signal.SIGKILL]),
            stop_seconds=round(random.uniform(0, 2), 1),
        )


class SlowModel:
    """A model service that takes `seconds` for the texts of the writers."""

    seconds = 0.0

    def respond(self, request):
        if NEW_BODY.encode() in (request.content or b""):
            time.sleep(self.seconds)
        return text_model.respond(request)


class Writers:
    """A thread for each kind of write. `states` has the bodies that each uuid may have, with None for no object."""

    def __init__(self, url, kinds, *, with_vectors):
        self.url = url
        self.kinds = kinds
        self.with_vectors = with_vectors
        self.states = {generate_uuid5(number): {OLD_BODY} for number in range(OBJECTS)}
        self.unwritten = iter(list(self.states))
        self.numbers = count(OBJECTS)
        self.acknowledged = {}
        self.failures = []
        self.stop = threading.Event()

    @contextmanager
    def running(self):
        with ThreadPoolExecutor(len(self.kinds)) as pool:
            ends = pool.map(self.repeat, self.kinds)
            try:
                yield
            finally:
                self.stop.set()
            list(ends)  # raises their errors

    def repeat(self, kind):
        with weaviate.Client(self.url) as client:
            while not self.stop.wait(0.2):
                stored = None if kind in NEW_OBJECT_WRITES else next(self.unwritten, None)
                self.attempt(client, kind if stored or kind in NEW_OBJECT_WRITES else "create", stored)

    def attempt(self, client, kind, stored):
        uuid = stored or generate_uuid5(next(self.numbers))
        state = None if kind == "delete" else NEW_BODY
        self.states.setdefault(uuid, {None}).add(state)  # a write that fails may have happened
        try:
            write(client, kind, uuid, drawn_vector(uuid, DIMENSIONS) if self.with_vectors else None)
        except WeaviateBaseError:
            self.failures.append(kind)
        else:
            self.states[uuid] = {state}
            self.acknowledged[uuid] = kind

    def wrong_objects(self, client):
        """Return the acknowledged write, or "no write", for each object that the class in use has in a wrong state."""
        bodies = {item["id"]: item["properties"]["body"] for item in client.data_object.iterate("Article")}
        wrong = [uuid for uuid, states in self.states.items() if bodies.get(uuid) not in states]
        return {uuid: self.acknowledged.get(uuid, "no write") for uuid in wrong}


def write(client, kind, uuid, vector):
    properties = {"body": NEW_BODY}
    if kind == "create":
        client.data_object.create(properties, "Article", uuid, vector)
    elif kind == "update":
        client.data_object.update(properties, "Article", uuid)
    elif kind == "delete":
        client.data_object.delete(uuid, "Article")
    elif kind == "batch":
        with client.batch.configure(callback=None, raise_on_error=True) as batch:
            batch.add_data_object(properties, "Article", uuid, vector)
    else:
        client.data_object.replace(properties, "Article", uuid, vector, upsert=kind == "upsert")


def fill(client, run):
    definition = {
        "class": KEPT,
        "properties": [{"name": name, "dataType": ["text"]} for name in ("body", "words")],
        "shardingConfig": {"desiredCount": run.shards},
        "vectorIndexType": "flat",  # the model gives all writes the same vector, which can leave an hnsw node unlinked
        "vectorizer": text_model.MODULE if run.model_seconds else "none",
    }
    client.schema.create_class(definition)
    client.alias.create("Article", KEPT)
    with client.batch.configure(raise_on_error=True) as batch:
        for number in range(OBJECTS):
            vector = drawn_vector(number, DIMENSIONS)
            batch.add_data_object({"body": OLD_BODY, "words": str(number)}, KEPT, generate_uuid5(number), vector)


def apply_beside_writers(command, client, run, writers):
    """Run the command, and return its status and output. The writers begin no more writes soon after the switch."""
    give_up = time.monotonic() + COMMAND_SECONDS
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True) as process:
        try:
            while process.poll() is None and checkpoint(client).get("phase") != "clean up":
                assert time.monotonic() < give_up, "the command does not reach its switch"
                time.sleep(0.2)
            time.sleep(run.stop_seconds)
            if run.stop_signal:
                process.send_signal(run.stop_signal)
            writers.stop.set()
            output, _ = process.communicate(timeout=COMMAND_SECONDS)
        finally:
            process.kill()
    return process.returncode, output


def migrate(client, url, run, file):
    """Run one migration, print what happened, and return True if all is as promised."""
    fill(client, run)
    command = apply_command(file, url, "--keep-old")
    writers = Writers(url, run.writes, with_vectors=not run.model_seconds)
    started = time.monotonic()
    with writers.running():
        status, output = apply_beside_writers(command, client, run, writers)
        if status and run.stop_signal:
            print(f"  stopped with status {status}, and {KEPT} is read-only: {is_read_only(client, KEPT)}", flush=True)
            again = subprocess.run(command, capture_output=True, text=True, timeout=COMMAND_SECONDS, check=False)
            status, output = again.returncode, output + again.stdout + again.stderr
    wrong = writers.wrong_objects(client)
    missed = missed_by_search(client, "Article")
    is_tidy = sorted(class_names(client)) == [KEPT, "Article_v3"] and not is_read_only(client, KEPT)
    counts = f"{len(writers.acknowledged)} writes acknowledged, {len(writers.failures)} failed, {len(wrong)} lost"
    print(f"  {time.monotonic() - started:.0f} s, {counts}, {len(missed)} missed by searches", flush=True)
    is_right = is_tidy and not status and not wrong and not missed
    if not is_right:
        print(f"  FAILED with status {status}, {is_tidy=} and the wrong objects {wrong}:\n{output}", flush=True)
    return is_right


def run_seeds(url, model, options, file):
    """Yield the result of each migration."""
    for seed in range(options.first, options.last + 1):
        run = Run.draw(seed, options)
        model.seconds = run.model_seconds
        print(f"seed {seed}: {run}", flush=True)
        with weaviate.Client(url) as client:
            yield migrate(client, url, run, file)
            client.alias.delete("Article")
            client.schema.delete_all()


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("version", help="a server version with aliases, such as 1.39")
    parser.add_argument("first", type=int, help="the first seed")
    parser.add_argument("last", type=int, help="the last seed")
    parser.add_argument("--three-nodes", action="store_true")
    parser.add_argument("--slow-vectorizer", action="store_true")
    options = parser.parse_args()
    logging.getLogger("weaviate").setLevel(logging.CRITICAL)
    model = SlowModel()
    with tempfile.TemporaryDirectory() as folder, stand_ins.serving(model.respond) as model_url:
        file = Path(folder) / "wanted.json"
        file.write_text(json.dumps(WANTED))
        settings = {"ENABLE_MODULES": text_model.MODULE, "TRANSFORMERS_INFERENCE_API": model_url}
        with server_or_cluster(options.version, settings, three_nodes=options.three_nodes) as url:
            results = list(run_seeds(url, model, options, file))
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
