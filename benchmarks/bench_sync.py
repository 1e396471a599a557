"""A sync in one call, next to an import, a loop and hand-written diffs. It needs the binary of the newest server.

* `tables`: a first sync of products, and one with 1% changed, beside an import, a loop of `create`, and
  weaviate-client 4. The index is flat, so that it does not hide the cost of the calls.
* `chunks`: an import and an update with `embed=` and `delete_missing`. Before each run, the source changes 1% of its
  texts, and loses one document. The index is hnsw, and the model is a stand-in that takes almost no time.

Each run has a process of its own.

    python -m benchmarks.bench_sync --only tables --sizes 5000 --rounds 1
"""

import argparse
import json
import sys
import tempfile
from collections import defaultdict
from contextlib import ExitStack
from dataclasses import replace
from itertools import count
from pathlib import Path
from statistics import median
from typing import NamedTuple

from weaviate_codegen.cli import main as codegen

import weaviate
from benchmarks import sync_client
from benchmarks.harness import Case, environment, print_table
from tests.support import servers
from tests.support.definitions import prop
from weaviate.embedded import EmbeddedDB
from weaviate.embedded.ports import free_ports

MOST_SINGLE_WRITES = 5_000
"""Calls that send a request for each row are left out above this size."""


class Step(NamedTuple):
    """A row of the table of products: a function of `sync_client.py`, and the edition of its rows."""

    title: str
    call: str
    edition: int = 0


class Series(NamedTuple):
    """Steps on one new class. With `has_note`, the class has a property of the application, which the rows lack."""

    steps: list[Step]
    has_note: bool = False
    writes_singly: bool = False


IMPORT = "import_objects"
SERIES = [
    Series([Step(IMPORT, "import_rows")]),
    Series([Step("first sync, whole rows", "sync"), Step("1% changed, whole rows", "sync", 1)]),
    Series([Step("first sync, beside a property", "sync")], has_note=True, writes_singly=True),
    Series([Step("", "import_rows"), Step("1% changed, beside a property", "sync", 1)], has_note=True),
    Series([Step("a loop of create", "create_each")], has_note=True, writes_singly=True),
    Series([Step("version 4, batch", "import_by_v4"), Step("version 4, 1% changed, by a diff", "sync_by_v4", 1)]),
]

CHUNK = {
    "class": "Chunk",
    "vectorizer": "none",
    "vectorIndexConfig": {"efConstruction": 16, "maxConnections": 16},  # so that filling the class takes less time
    "properties": [
        prop("doc", "text", tokenization="field"),
        prop("position", "int"),
        prop("title", "text"),
        prop("text", "text"),
    ],
}

PROGRAM = """
import resource
import sys
import time
from hashlib import shake_128

folder, url, way, size, night, dimensions = *sys.argv[1:4], *map(int, sys.argv[4:])
sys.path.insert(0, folder)
import sync_library
import weaviate
from sync_library import Chunk
from weaviate.connect.http import HttpTransport
from weaviate.util import key_uuid

KEY = [Chunk.doc, Chunk.position]
WORDS = "The tide rises twice a day, and the harbor fills with small boats. " * 6
texts_seen, requests = [], []

def model(texts):
    texts_seen.append(len(texts))
    return [[byte - 127.5 for byte in shake_128(text.encode()).digest(dimensions)] for text in texts]

def counted(transport, request, deadline, send=HttpTransport.send):
    requests.append(request.method)
    return send(transport, request, deadline)

def chunks():
    for number in range(20 * night, size):
        version = "edited" if number % 100 < night else "first"
        doc, position = divmod(number, 20)
        yield Chunk(doc=f"{doc}.md", position=position, title=f"Page {doc}", text=f"{version} {number}: {WORDS}")

def one_call(client):
    client.batch.import_objects(chunks(), Chunk, uuid=KEY, delete_missing="all")

def update(client):
    result = client.batch.update_objects(Chunk, chunks(), uuid=KEY, upsert=True, delete_missing="all")
    assert result.updated <= size // 100, result

def diff(client):
    stored = client.data_object.iterate(Chunk, properties=[Chunk.title, Chunk.text])
    hashes = {str(each.uuid): hash((each.title, each.text)) for each in stored}
    changed = [
        each
        for each in chunks()
        if hashes.pop(key_uuid(Chunk, each.doc, each.position), None) != hash((each.title, each.text))
    ]
    client.batch.import_objects(changed, Chunk, uuid=KEY, vector=embed, if_exists="replace")
    client.batch.delete_objects(Chunk, {"path": ["id"], "operator": "ContainsAny", "valueText": list(hashes)})

embed = weaviate.Embed(model, [Chunk.title, Chunk.text])
HttpTransport.send = counted
with weaviate.Client(url, embed={Chunk: embed} if way != "diff" else None) as client:
    client.schema.ensure(sync_library)
    requests.clear()
    started, cpu = time.perf_counter(), time.process_time()
    globals()[way](client)
    print(time.perf_counter() - started, time.process_time() - cpu, len(requests), len(texts_seen), sum(texts_seen))
    print(resource.getrusage(resource.RUSAGE_SELF).ru_maxrss / 1024)
    assert client.query.get(Chunk).count() == size - 20 * night
"""

WAYS = {"hand-written diff": "diff", "import_objects": "one_call", "update_objects": "update"}


class Run(NamedTuple):
    """The costs of one sync. `cpu` and `megabytes` are those of the client's process."""

    seconds: float
    cpu: float
    requests: float
    calls: float
    texts: float
    megabytes: float


def main() -> None:
    """Print a table for each size."""
    parser = argparse.ArgumentParser(description="Measure a sync in one call, next to other ways.")
    parser.add_argument("--only", choices=["tables", "chunks"], help="leave out the other part")
    parser.add_argument(
        "--sizes", type=int, nargs="+", help="default: 5,000 and 50,000 rows of tables, 20,000 and 200,000 chunks"
    )
    parser.add_argument("--rounds", type=int, default=3, help="the number of runs of each way")
    parser.add_argument("--dimensions", type=int, default=384, help="the length of a chunk's vector")
    options = parser.parse_args()
    if options.only != "chunks":
        for size in options.sizes or [5_000, 50_000]:
            print_products(size, options.rounds)
    if options.only == "tables":
        return
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "schema.json").write_text(json.dumps(CHUNK))
        codegen(["classes", f"--schema={folder}/schema.json", f"--out={folder}/sync_library.py"])
        for size in options.sizes or [20_000, 200_000]:
            with servers.temporary(servers.NEWEST) as server:
                print_costs(folder, server.url, size, options.dimensions, options.rounds)


def print_products(size: int, rounds: int) -> None:
    """Run each series on a new server, and print the medians of the steps."""
    release = servers.release_for(servers.NEWEST)
    assert release is not None, "no binary of the newest server"
    (grpc_port,) = free_ports(1)
    times = defaultdict[str, list[list[float]]](list)
    chosen = [series for series in SERIES if size <= MOST_SINGLE_WRITES or not series.writes_singly]
    with tempfile.TemporaryDirectory() as folder, ExitStack() as running:
        database = EmbeddedDB(replace(servers.options(release, Path(folder)), grpc_port=grpc_port))
        running.callback(database.stop)
        database.start()
        run_series(SERIES[0], database.url, grpc_port, min(size, 1000))  # a new server is slower at first
        for series in chosen * rounds:
            for title, costs in run_series(series, database.url, grpc_port, size).items():
                times[title].append(costs)
    medians = {title: [*map(median, zip(*runs, strict=True))] for title, runs in times.items() if title}
    rows = [
        [title, f"{wall:.2f}", f"{wall / medians[IMPORT][0]:.2f}", f"{cpu:.2f}"]
        for title, (wall, cpu) in medians.items()
    ]
    print_table(["", "seconds", "ratio", "CPU seconds"], rows, f"{size:,} products on Weaviate {release}")


def run_series(series: Series, url: str, grpc_port: int, size: int) -> dict[str, list[float]]:
    """Return the wall and CPU time of each step by its title."""
    properties = [prop("sku", "text", tokenization="field"), prop("title", "text")]
    properties += [prop("price", "number"), prop("stock", "int")]
    properties += [prop("note", "text")] if series.has_note else []
    name = sync_client.NAME
    costs: dict[str, list[float]] = {}
    with weaviate.Client(url) as client:
        client.schema.create_class(
            {"class": name, "vectorizer": "none", "vectorIndexType": "flat", "properties": properties}
        )
        for title, call, edition in series.steps:
            python = environment("v4" if call in sync_client.OF_V4 else "bench")
            case = Case(call, [python, "-I", sync_client.__file__, call, url, *map(str, (grpc_port, size, edition))])
            case.run()
            costs[title] = [float(number) for number in case.printed[0].split()]
            (total,) = client.query.aggregate(name).with_meta_count().do()["data"]["Aggregate"][name]
            assert total["meta"]["count"] == size, call
        client.schema.delete_class(name)
    return costs


def print_costs(folder: str, url: str, size: int, dimensions: int, rounds: int) -> None:
    """Fill the class, and print the medians of the ways, which take turns."""
    nights = count()
    measure(folder, url, "one_call", size, next(nights), dimensions)
    runs = [[measure(folder, url, way, size, next(nights), dimensions) for way in WAYS.values()] for _ in range(rounds)]
    medians = [Run(*map(median, zip(*of_way, strict=True))) for of_way in zip(*runs, strict=True)]
    rows = [
        [
            name,
            f"{run.seconds:.2f}",
            f"{run.seconds / medians[0].seconds:.2f}",
            f"{run.cpu:.2f}",
            *(f"{number:,.0f}" for number in (run.requests, run.calls, run.texts, run.megabytes)),
        ]
        for name, run in zip(WAYS, medians, strict=True)
    ]
    header = ["", "seconds", "ratio", "CPU seconds", "requests", "model calls", "texts", "peak MB"]
    print_table(header, rows, f"{size:,} chunks with {dimensions} dimensions, 1% changed and 20 removed")


def measure(folder: str, url: str, way: str, size: int, night: int, dimensions: int) -> Run:
    """Sync in a new process. The source has changed once in each night."""
    case = Case(way, [sys.executable, "-c", PROGRAM, folder, url, way, str(size), str(night), str(dimensions)])
    case.run()
    return Run(*map(float, case.printed[0].split()))


if __name__ == "__main__":
    main()
