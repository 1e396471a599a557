"""The calls that need several round trips, on a server that is 20 and 200 ms away, next to weaviate-client 4.

Needs the binary of the newest server, as the tests do. `round_trip_client.py` has the calls, and
`tests/server/connect/test_sequential_round_trips.py` counts their round trips.

    python -m benchmarks.bench_round_trips --rounds 1 --distances 20
"""

import argparse
import sys
import tempfile
from contextlib import ExitStack
from dataclasses import replace
from pathlib import Path

import weaviate
from benchmarks.bench_server import HEADER, Work, Worker, at_distance, measure
from benchmarks.harness import ROOT, environment, print_table
from benchmarks.round_trip_client import AFTER_A_PAUSE, CALLS, CONNECT, PAUSE, SIZE, pages, vector_of
from tests.support import servers
from tests.support.definitions import prop
from weaviate.embedded import EmbeddedDB
from weaviate.embedded.ports import free_ports

PAGE = {
    "vectorizer": "none",
    "vectorIndexType": "flat",
    "properties": [prop("slug", "text", tokenization="field"), prop("title", "text"), prop("number", "int")],
}
ENVIRONMENTS = {"ours": "bench", "v4": "v4"}


def main() -> None:
    """Print a table for each distance."""
    parser = argparse.ArgumentParser(description="Measure calls with several round trips on a distant server.")
    parser.add_argument("--distances", type=int, nargs="+", default=[20, 200], help="round trips in milliseconds")
    parser.add_argument("--rounds", type=int, default=3, help="the number of runs of each call")
    parser.add_argument("--only", default="", metavar="TEXT", help="run only the calls whose title has this text")
    options = parser.parse_args()
    release = servers.release_for(servers.NEWEST)
    if release is None:
        sys.exit(f"there is no binary of Weaviate {servers.NEWEST}: scripts/servers downloads it")
    (grpc_port,) = free_ports(1)
    with tempfile.TemporaryDirectory() as folder, ExitStack() as running:
        database = EmbeddedDB(replace(servers.options(release, Path(folder), {}), grpc_port=grpc_port))
        running.callback(database.stop)
        database.start()
        near = running.enter_context(weaviate.Client(database.url))
        works = [work_of(title, options.rounds) for title in CALLS if options.only in title]
        for distance in options.distances:
            rows = measure_calls(near, [database.url, str(grpc_port)], distance, works)
            place = f"with TLS, {distance} ms away" if distance else "on the same machine"
            print_table(HEADER, rows, f"Weaviate {release} {place}, medians in milliseconds")


def work_of(title: str, rounds: int) -> Work:
    """Return the work for a call. Before a pause, the call runs once, so that its connections are open."""
    pause = PAUSE if title in AFTER_A_PAUSE else 0
    return Work(title, rounds, pause=pause, warms_up=title == CONNECT or bool(pause))


def measure_calls(near: weaviate.Client, address: list[str], distance: int, works: list[Work]) -> list[list[str]]:
    """Give each client a class of its own, and return the rows of the table."""
    with ExitStack() as running:
        far = running.enter_context(at_distance(address, distance))
        workers: dict[str, Worker] = {}
        for kind, folder in ENVIRONMENTS.items():
            name = f"Page{kind}{distance}"
            near.schema.create_class({"class": name, **PAGE})
            rows = [row | {"vector": vector_of(row["title"])} for row in pages(range(SIZE))]
            near.batch.import_objects(rows, name, uuid="slug", vector="vector", progress=False)
            command: list[str | Path] = [
                environment(folder),
                "-I",
                ROOT / "benchmarks" / "round_trip_client.py",
                kind,
                *far,
                name,
            ]
            workers[kind] = running.enter_context(Worker(command))
        return [row for work in works for row in measure(work, workers, near)]


if __name__ == "__main__":
    main()
