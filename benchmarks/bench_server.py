"""Searches and imports on a real server: next to weaviate-client 4, and with GraphQL next to version 3.

Needs the binary of the newest server, as the tests do. `server_client.py` has the works. Each client is a process of
its own, and works of all clients alternate. `python -m benchmarks.bench_server "loopback.*10 rows"` runs only the works
where a regular expression matches the title of the table followed by the name.

Where the client's time goes, for whoever wants to reduce it:

* In a small search, httpx2 with httpcore2 and h11 runs about half of the Python instructions. Next comes decoding the
  rows, which version 4 leaves to protobuf's C code. `bench_counts.py --explain` lists the instructions of each file.
* Forwarding a message from the HTTP port to the gRPC service adds about a tenth to the server's CPU time for a count.
* An import spends a third of its CPU time on converting lists of floats to bytes. Copying the rows of a generator,
  which may reuse a list, takes another sixth.
"""

import json
import random
import re
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Generator, Mapping, Sequence
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass, replace
from functools import partial
from pathlib import Path
from statistics import median
from typing import Any, Self

import weaviate
from benchmarks.harness import ROOT, clean_environ, environment, installed, print_table
from benchmarks.server_client import (
    ALL_PROPERTIES,
    ANSWERS,
    DIMENSIONS,
    NEW_CLIENT,
    NOTES,
    REPORTS,
    WITH_AIOHTTP,
    reports,
)
from tests.support import servers
from tests.support.relay import AUTHORITY, Relay
from weaviate.embedded import EmbeddedDB
from weaviate.embedded.ports import free_ports

HEADER = ("", "client", "wall", "ratio", "CPU", "ratio")
WITHOUT_SLOW_INDEXES = {
    "vectorizer": "none",
    "vectorIndexType": "flat",
    "properties": [{"name": "body", "dataType": ["text"], "indexFilterable": False, "indexSearchable": False}],
}
TRUST = {"SSL_CERT_FILE": AUTHORITY, "GRPC_DEFAULT_SSL_ROOTS_FILE_PATH": AUTHORITY}


@dataclass(frozen=True)
class Work:
    """In each round, every client runs the work `runs` times. All are idle for `pause` seconds before.

    With `has_new_client`, each round uses a client that has only connected and sent one search, which is not timed.
    """

    name: str
    rounds: int
    runs: int = 1
    pause: float = 0
    imports: int = 0
    deletes: int = 0
    warms_up: bool = True
    has_new_client: bool = False


@dataclass(frozen=True)
class Table:
    """Works for several clients. Ratios are to the last client. With a `round_trip` in milliseconds, they use TLS.

    With `has_reports`, the server also has a class with long texts.
    With `sorts`, it flushes its memtables after two seconds, because a sort is slower until then.
    """

    title: str
    clients: Sequence[str]
    works: Sequence[Work]
    has_graphql: bool = False
    round_trip: int = 0
    has_reports: bool = False
    sorts: bool = False


TABLES = (
    Table(
        "without GraphQL, on loopback",
        ("ours", "v4"),
        (
            Work("10 rows", 45, 20),
            Work("10 rows, filtered", 45, 20),
            Work("10 rows near a vector", 45, 20),
            Work(ALL_PROPERTIES, 45, 20),
            Work("count", 30, 20),
            Work("500 searches, 50 in flight", 15),
            Work(WITH_AIOHTTP, 15),
            Work("1,000 rows", 30),
            Work("1,000 rows with vectors", 15),
            Work("1,000 rows with vectors, as arrays", 15),
            Work("import of 20,000 objects", 5, imports=20_000, warms_up=False),
            Work("20,000 objects added to a batch", 2, imports=20_000, warms_up=False),
        ),
    ),
    Table(
        "with TLS, without GraphQL, 20 ms away",
        ("ours", "v4"),
        (
            Work("10 rows", 15, 5),
            Work("count", 15, 5),
            Work("500 searches, 50 in flight", 9),
            Work(WITH_AIOHTTP, 9),
            Work("1,000 rows", 15),
            Work("import of 20,000 objects", 3, imports=20_000, warms_up=False),
        ),
        round_trip=20,
    ),
    Table(
        "with GraphQL",
        ("messages", "graphql", "v3"),
        (
            Work("10 rows", 15, 10),
            Work("10 rows near a vector", 15, 5),
            Work("count", 15, 10),
            Work("1,000 rows", 12),
            Work("100 rows with vectors", 6),
            Work("3 queries in one", 15, 5),
            Work("sorted search", 15, 5),
            Work("import of 2,000 objects", 2, imports=2000, warms_up=False),
        ),
        has_graphql=True,
    ),
)


def print_tables(tables: Sequence[Table], pattern: str = "") -> None:
    """Measure and print the works that match a pattern."""
    for table in tables:
        if works := [work for work in table.works if re.search(pattern, f"{table.title} {work.name}")]:
            title, rows = measure_table(replace(table, works=works))
            print_table(HEADER, rows, title)


def measure_table(table: Table) -> tuple[str, list[list[str]]]:
    """Measure the works of a table on a server of their own, and return the title and the rows."""
    release = servers.release_for(servers.NEWEST)
    if release is None:
        sys.exit(f"there is no binary of Weaviate {servers.NEWEST}: scripts/servers downloads it")
    with_aiohttp = any(work.name == WITH_AIOHTTP for work in table.works)
    with (
        server(release, table) as (client, address),
        workers(table.clients, address, with_aiohttp=with_aiohttp) as clients,
    ):
        rows = [row for work in table.works for row in measure(work, clients, client)]
    return f"Weaviate {release} {table.title}, medians in milliseconds", rows


@contextmanager
def server(release: str, table: Table) -> Generator[tuple[weaviate.Client, list[str]]]:
    """Start a server with objects. Yield a client of it, and the URL and the port for gRPC at the table's distance."""
    settings = {"DISABLE_GRAPHQL": "false" if table.has_graphql else "true"}
    if table.sorts:
        settings["PERSISTENCE_MEMTABLES_FLUSH_DIRTY_AFTER_SECONDS"] = "2"
    (grpc_port,) = free_ports(1)
    with tempfile.TemporaryDirectory() as folder, ExitStack() as running:
        database = EmbeddedDB(replace(servers.options(release, Path(folder), settings), grpc_port=grpc_port))
        running.callback(database.stop)
        database.start()
        client = running.enter_context(weaviate.Client(database.url))
        fill(client)
        if table.has_reports:
            client.schema.create_class({"class": "Report", **WITHOUT_SLOW_INDEXES})
            fill_reports(client)
        yield client, running.enter_context(at_distance([database.url, str(grpc_port)], table.round_trip))


@contextmanager
def at_distance(address: Sequence[str], round_trip: int) -> Generator[list[str]]:
    """Yield a server's URL and port for gRPC, behind relays with TLS if the round trip in milliseconds is not 0."""
    url, grpc_port = address
    if not round_trip:
        yield [url, grpc_port]
        return
    relay = partial(Relay, round_trip=round_trip / 1000, tls=True, keeps_idle=True)
    with relay(url) as http, relay(int(grpc_port), protocol="h2") as grpc:
        yield [http.url, str(grpc.port)]


def fill(client: weaviate.Client) -> None:
    """Store the objects to search, and those to iterate over."""
    # Auto-schema would name the vector, and version 3 would then get an empty list for it.
    client.schema.create_class({"class": "Article", "vectorizer": "none"})
    random.seed(1)
    with client.batch(raise_on_error=True) as batch:
        for number in range(1000):
            vector = [random.gauss(0, 1) for _ in range(DIMENSIONS)]
            batch.add_data_object({"title": f"Article {number}", "number": number}, "Article", vector=vector)
        for number in range(NOTES):
            batch.add_data_object({"title": f"Note {number}", "number": number}, "Note")


def fill_reports(client: weaviate.Client) -> None:
    """Store the objects to export and to delete, or those of them that are missing."""
    rows = [properties | {"vector": vector} for properties, vector in reports()]
    client.batch.import_objects(rows, "Report", uuid="number", vector="vector", if_exists="skip", progress=False)
    assert count(client, "Report") == REPORTS


def count(client: weaviate.Client, class_name: str) -> int:
    """Return the number of objects in a class."""
    (group,) = client.query.aggregate(class_name).with_meta_count().do()["data"]["Aggregate"][class_name]
    return int(group["meta"]["count"])


@contextmanager
def workers(
    names: Sequence[str], address: Sequence[str], *, with_aiohttp: bool = False
) -> Generator[dict[str, Worker]]:
    """Start a process for each client. All can import numpy."""
    program = ROOT / "benchmarks" / "server_client.py"
    folders = [installed("numpy"), installed("aiohttp")] if with_aiohttp else [installed("numpy")]
    with ExitStack() as running:
        started: dict[str, Worker] = {}
        for name in names:
            python = environment(name if name in {"v3", "v4"} else "bench")
            started[name] = running.enter_context(Worker([python, "-I", program, name, *address, *folders]))
        yield started


class Worker:
    """A process that runs works when it is told to."""

    def __init__(self, command: Sequence[str | Path]) -> None:
        self._process = subprocess.Popen(
            command, env=clean_environ() | TRUST, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True
        )

    def run(self, work: Work) -> list[float]:
        """Run a round of a work, and return the wall and CPU time of one run in milliseconds."""
        return [float(number) for number in self._ask(str(work.runs), work).split()]

    def answers(self, work: Work) -> list[Any]:
        """Return the rows of all pages of a work that reads pages of offers."""
        rows: list[Any] = json.loads(self._ask(ANSWERS, work))
        return rows

    def _ask(self, command: str, work: Work) -> str:
        assert self._process.stdin is not None
        assert self._process.stdout is not None
        print(command, work.name, file=self._process.stdin, flush=True)
        line: str = self._process.stdout.readline() or sys.exit(f"{work.name} failed")
        return line

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self._process.communicate()


def measure(work: Work, clients: Mapping[str, Worker], client: weaviate.Client) -> list[list[str]]:
    """Run a work with all clients, in an order that turns, and return a row for each."""
    if work.warms_up:
        for worker in clients.values():
            worker.run(work)
    medians = take_turns(work, clients, lambda worker: run_round(work, worker, client))
    their_wall, their_cpu = [*medians.values()][-1]
    return [
        [work.name, name, *(f"{figure:.2f}" for figure in (wall, wall / their_wall, cpu, cpu / their_cpu))]
        for name, (wall, cpu) in medians.items()
    ]


def take_turns(
    work: Work, clients: Mapping[str, Worker], run: Callable[[Worker], list[float]]
) -> dict[str, list[float]]:
    """Call `run` for each client in each round of a work, and return the medians of its figures for each client."""
    names = list(clients)
    times: dict[str, list[list[float]]] = {name: [] for name in names}
    for number in range(work.rounds):
        time.sleep(work.pause)
        turn = number % len(names)
        for name in names[turn:] + names[:turn]:
            times[name].append(run(clients[name]))
    return {name: [median(values) for values in zip(*figures, strict=True)] for name, figures in times.items()}


def run_round(work: Work, worker: Worker, client: weaviate.Client) -> list[float]:
    """Prepare a round of a work, and return its wall and CPU time."""
    if work.has_new_client:
        worker.run(Work(NEW_CLIENT, 1))
    if work.imports:
        return run_import(work, worker, client)
    if work.deletes:
        return run_delete(work, worker, client)
    return worker.run(work)


def run_delete(work: Work, worker: Worker, client: weaviate.Client) -> list[float]:
    """Run a delete, check how many objects are gone, and store them again."""
    figures = worker.run(work)
    if (deleted := REPORTS - count(client, "Report")) != work.deletes:
        sys.exit(f"{work.name} deleted {deleted}")
    fill_reports(client)
    return figures


def run_import(work: Work, worker: Worker, client: weaviate.Client) -> list[float]:
    """Run an import into a new class, and check that all objects are stored."""
    client.schema.create_class({"class": "Imported", **WITHOUT_SLOW_INDEXES})
    figures = worker.run(work)
    if (stored := count(client, "Imported")) != work.imports:
        sys.exit(f"{work.name} stored {stored}")
    client.schema.delete_class("Imported")
    return figures


if __name__ == "__main__":
    print_tables(TABLES, *sys.argv[1:])
