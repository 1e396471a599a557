"""Searches and imports on a real server: without GraphQL next to weaviate-client 4, then with it next to version 3.

Needs the binary of a server of 1.39, as the tests do. `server_client.py` has the works. Each client is a process of its
own, and works of all clients alternate.
"""

from __future__ import annotations

import random
import subprocess
import sys
import tempfile
from contextlib import ExitStack
from dataclasses import replace
from pathlib import Path
from statistics import median
from typing import TYPE_CHECKING, Self

import weaviate
from benchmarks.harness import ROOT, clean_environ, environment, installed, print_table
from tests import servers
from weaviate.embedded import EmbeddedDB
from weaviate.embedded.database import free_ports

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

ROUNDS = {
    "10 rows": 200,
    "1000 rows": 40,
    "10 rows near a vector": 200,
    "100 rows with vectors": 40,
    "1000 rows with vectors": 20,
    "count": 200,
    "1000 searches, 50 at once": 5,
    "import of 20000 objects": 5,
}
ROUNDS_WITH_GRAPHQL = {work: rounds // 4 for work, rounds in ROUNDS.items()} | {
    "3 queries in one": 50,
    "sorted search": 50,
}


def main() -> None:
    """Print a table for a server without GraphQL, and one for a server with it."""
    compare(["ours", "http", "v4"], ROUNDS, has_graphql=False)
    compare(["messages", "graphql", "v3"], ROUNDS_WITH_GRAPHQL, has_graphql=True)


def compare(names: Sequence[str], works: Mapping[str, int], *, has_graphql: bool) -> None:
    """Start a server with 1,000 objects, and print a row for each work and client. Ratios are to the last client."""
    release = servers.newest_release("1.39")
    if release is None:
        sys.exit("there is no binary of Weaviate 1.39: CONTRIBUTING.md says how to get it")
    pythons = {name: environment(name if name in {"v3", "v4"} else "bench") for name in names}
    settings = {"DISABLE_GRAPHQL": "false" if has_graphql else "true"}
    numpy, (grpc_port,) = installed("numpy"), free_ports(1)
    with tempfile.TemporaryDirectory() as folder, ExitStack() as running:
        database = EmbeddedDB(replace(servers.options(release, Path(folder), settings), grpc_port=grpc_port))
        running.callback(database.stop)
        database.start()
        client = running.enter_context(weaviate.Client(database.url))
        fill(client)
        program = ROOT / "benchmarks" / "server_client.py"
        clients = {
            name: running.enter_context(Worker([python, "-I", program, name, database.url, str(grpc_port), numpy]))
            for name, python in pythons.items()
        }
        rows = [row for work, rounds in works.items() for row in measure(work, rounds, clients, client)]
    title = f"Weaviate {release} {'with' if has_graphql else 'without'} GraphQL, medians in milliseconds"
    print_table(["", "client", "wall", "ratio", "CPU", "ratio"], rows, title)


def fill(client: weaviate.Client) -> None:
    """Store the objects to search."""
    random.seed(1)
    with client.batch(raise_on_error=True) as batch:
        for number in range(1000):
            vector = [random.gauss(0, 1) for _ in range(768)]
            batch.add_data_object({"title": f"Article {number}", "number": number}, "Article", vector=vector)


class Worker:
    """A process that runs works when it is told to."""

    def __init__(self, command: Sequence[str | Path]) -> None:
        self._process = subprocess.Popen(
            command, env=clean_environ(), stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True
        )

    def run(self, work: str) -> list[float]:
        """Run a work, and return its wall and CPU time in milliseconds."""
        assert self._process.stdin is not None
        assert self._process.stdout is not None
        print(work, file=self._process.stdin, flush=True)
        return [float(number) for number in self._process.stdout.readline().split()]

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self._process.communicate()


def measure(work: str, rounds: int, clients: Mapping[str, Worker], client: weaviate.Client) -> list[list[str]]:
    """Run a work with all clients in turn, and return a row for each."""
    times: dict[str, list[list[float]]] = {name: [] for name in clients}
    for number in range(rounds + 1):
        for name, worker in clients.items():
            if work.startswith("import"):
                client.schema.create_class({"class": "Imported", "vectorizer": "none", "vectorIndexType": "flat"})
            figures = worker.run(work)
            if work.startswith("import"):
                client.schema.delete_class("Imported")
            if number:  # the first round is for caches
                times[name].append(figures)
    medians = {name: [median(values) for values in zip(*figures, strict=True)] for name, figures in times.items()}
    return [
        [
            work,
            name,
            *(
                text
                for own, base in zip(own_times, medians[[*clients][-1]], strict=True)
                for text in (f"{own:.2f}", f"{own / base:.2f}")
            ),
        ]
        for name, own_times in medians.items()
    ]


if __name__ == "__main__":
    main()
