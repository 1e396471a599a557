"""A sync in one call, by an import and by an update with `embed=` and `delete_missing`, next to a hand-written diff.

Before each run, the source changes 1% of its texts, and loses one document. The server is a real one with an hnsw
index, so the benchmark needs the binary of the newest server. The model is a stand-in that takes almost no time.
Each run has a process of its own.

    python -m benchmarks.bench_sync --sizes 5000 --rounds 1
"""

import argparse
import json
import sys
import tempfile
from itertools import count
from pathlib import Path
from statistics import median
from typing import NamedTuple

from weaviate_codegen.cli import main as codegen

from benchmarks.harness import Case, print_table
from tests.support import servers
from tests.support.definitions import prop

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
    parser = argparse.ArgumentParser(description="Measure a sync in one call, next to a hand-written diff.")
    parser.add_argument("--sizes", type=int, nargs="+", default=[20_000, 200_000], help="the numbers of chunks")
    parser.add_argument("--rounds", type=int, default=3, help="the number of runs of each way")
    parser.add_argument("--dimensions", type=int, default=384, help="the length of a vector")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "schema.json").write_text(json.dumps(CHUNK))
        codegen(["classes", f"--schema={folder}/schema.json", f"--out={folder}/sync_library.py"])
        for size in options.sizes:
            with servers.temporary(servers.NEWEST) as server:
                print_costs(folder, server.url, size, options.dimensions, options.rounds)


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
