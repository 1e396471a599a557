"""Repair the gaps of cut writes beside a program that saves new texts with new vectors, and look for mixed objects.

    python -m tests.programs.jobs_beside_writer 1.39 100 [--three-nodes] [--async-indexing]

Each round has three calls: an import and a `copy` that follow a killed run, and a block whose first request is cut
off. Every object must have the vector of its own text, both while the call runs and afterward. Otherwise the program
exits with status 1. With --three-nodes, the class has three replicas.
"""

import argparse
import io
import logging
import sys
import tempfile
import threading
import time
import warnings
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from contextlib import redirect_stderr, redirect_stdout
from functools import partial
from pathlib import Path
from random import Random
from unittest.mock import patch

import weaviate
from tests.programs.three_nodes import server_or_cluster
from tests.support.cut_writes import cut_batch, cutting_proxy, is_batch, long_text, wait_until_stored
from tests.support.definitions import prop, uid
from tests.support.indexes import drawn_vector
from weaviate.cli.command_line import main as command

NAME = "BesideWriter"
ROWS = [{"id": uid(number), "text": long_text(number)} for number in range(100)]
ROWS = [row | {"vector": drawn_vector(row["text"], 64)} for row in ROWS]
CLASS = {"class": NAME, "vectorizer": "none", "properties": [prop("text", "text")]}


def is_mixed(item, tolerance):
    pairs = zip(item["vector"], drawn_vector(item["properties"]["text"], 64), strict=True)
    return any(abs(stored - own) > tolerance for stored, own in pairs)


def write_block(client):
    with client.batch(batch_size=len(ROWS), dynamic=False) as batch:
        for row in ROWS:
            batch.add_data_object({"text": row["text"]}, NAME, row["id"], row["vector"])


class Rounds:
    def __init__(self, url, source, replicas):
        self.url, self.source, self.replicas = url, source, replicas
        self.client = weaviate.Client(url)
        self.random = Random(1)
        self.counts = Counter()

    def create_class(self):
        self.client.schema.delete_class(NAME)
        layout = {"shardingConfig": {"desiredCount": 1}, "replicationConfig": {"factor": self.replicas}}
        self.client.schema.create_class(CLASS | layout)
        list(self.client.data_object.iterate(NAME, consistency_level="ALL"))  # it waits until the class is loaded

    def kill_first_run(self):
        objects = [
            {"class": NAME, "id": row["id"], "properties": {"text": row["text"]}, "vector": row["vector"]}
            for row in ROWS
        ]
        cut_batch(self.url, objects, waits_for_all=self.replicas == 1)

    def save_until(self, is_over):
        """Look at an object, and save it with a new text. A nudged vector is right while its call runs."""
        while not is_over.wait(0.01):
            uuid = self.random.choice(ROWS)["id"]
            if item := self.client.data_object.get_by_id(uuid, class_name=NAME, with_vector=True):
                self.counts["mixed"] += is_mixed(item, 1e-6)
                text = f"saved {self.counts['saves']}"
                self.client.data_object.replace({"text": text}, NAME, uuid, vector=drawn_vector(text, 64))
                self.counts["saves"] += 1

    def beside_writer(self, call, *, cuts=False):
        """Make a call through a proxy while the other program writes, and check all objects afterward."""
        is_over = threading.Event()
        wait = partial(wait_until_stored, self.client, NAME, uid(0)) if cuts else None
        with cutting_proxy(self.url, wait) as proxy, ThreadPoolExecutor(1) as pool:
            writer = pool.submit(self.save_until, is_over)
            try:
                call(proxy.url)
            finally:
                is_over.set()
            writer.result()
        items = self.client.data_object.iterate(NAME, include=["vector"], consistency_level="ALL")
        self.counts["mixed"] += sum(is_mixed(item, 0) for item in items)
        self.counts["calls"] += 1
        self.counts["patches"] += sum(method == "PATCH" for method, _ in proxy.requests)
        batches = sum(method == "POST" and is_batch(path) for method, path in proxy.requests)
        self.counts["calls that wrote anew"] += batches > 2

    def import_rows(self, url):
        with weaviate.Client(url) as client:
            client.batch.configure(batch_size=len(ROWS), dynamic=False).import_objects(ROWS, NAME)

    def copy(self, url):
        with redirect_stdout(io.StringIO()), redirect_stderr(io.StringIO()):  # it reports the writer's objects
            command(["copy", "--from", str(self.source), "--to", url])

    def block(self, url):
        with weaviate.Client(url) as client:
            write_block(client)

    def run_one(self):
        for call in self.import_rows, self.copy:
            self.create_class()
            self.kill_first_run()
            self.beside_writer(call)
        self.create_class()
        self.beside_writer(self.block, cuts=True)


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("version")
    parser.add_argument("rounds", type=int)
    parser.add_argument("--three-nodes", action="store_true")
    parser.add_argument("--async-indexing", action="store_true")
    arguments = parser.parse_args()
    logging.disable(logging.WARNING)
    warnings.simplefilter("ignore")
    settings = {"ASYNC_INDEXING": str(arguments.async_indexing).lower()}
    with (
        tempfile.TemporaryDirectory() as folder,
        server_or_cluster(arguments.version, settings, three_nodes=arguments.three_nodes) as url,
        patch("weaviate._gaps.index_gaps._QUIET_SECONDS", 0.05),  # otherwise the writer closes all gaps first
    ):
        source = Path(folder, "source.db")
        with weaviate.Client(path=source) as client:
            client.schema.create_class(CLASS)
            write_block(client)
        rounds = Rounds(url, source, 3 if arguments.three_nodes else 1)
        started = time.monotonic()
        for _ in range(arguments.rounds):
            rounds.run_one()
    counts = ", ".join(f"{number} {name}" for name, number in sorted(rounds.counts.items()))
    print(f"{counts} in {time.monotonic() - started:.0f} s")
    return int(bool(rounds.counts["mixed"] or rounds.counts["patches"]))


if __name__ == "__main__":
    sys.exit(main())
