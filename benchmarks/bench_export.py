"""Read a class of 100,000 objects with vectors from a real server, next to the iterator of weaviate-client 4.

Needs the binary of the newest server, as the tests do. Each run is a process of its own.
"""

import sys
import tempfile
from contextlib import ExitStack
from dataclasses import replace
from pathlib import Path
from statistics import median

import numpy as np

import weaviate
from benchmarks.harness import Case, environment, print_table, run_rounds
from tests.support import servers
from weaviate.embedded import EmbeddedDB
from weaviate.embedded.ports import free_ports

OBJECTS = int(sys.argv[1]) if len(sys.argv) > 1 else 100_000
DIMENSIONS = 768
ROUNDS = 3

EXPORT = """
import weaviate
export = weaviate.Client({url!r}).data_object.export("Article", vectors=True)
assert sum(len(batch.{form}()) for batch in export) == {objects}
"""
ITERATOR = """
import weaviate
with weaviate.connect_to_local(port={port}, grpc_port={grpc_port}, skip_init_checks=True) as client:
    articles = client.collections.get("Article").iterator(include_vector=True)
    assert sum(len(article.vector["default"]) == {dimensions} for article in articles) == {objects}
"""


def main() -> None:
    """Start a server, fill it, and print a row for each way to read it."""
    release = servers.release_for(servers.NEWEST)
    if release is None:
        sys.exit(f"there is no binary of Weaviate {servers.NEWEST}: scripts/servers downloads it")
    (grpc_port,) = free_ports(1)
    with tempfile.TemporaryDirectory() as folder, ExitStack() as running:
        database = EmbeddedDB(replace(servers.options(release, Path(folder)), grpc_port=grpc_port))
        running.callback(database.stop)
        database.start()
        with weaviate.Client(database.url) as client:
            fill(client)
        port = database.url.rpartition(":")[2]
        iterator = ITERATOR.format(port=port, grpc_port=grpc_port, dimensions=DIMENSIONS, objects=OBJECTS)
        cases = [
            Case(name, [sys.executable, "-c", EXPORT.format(url=database.url, form=form, objects=OBJECTS)])
            for name, form in (("export, Arrow tables", "to_arrow"), ("export, dicts", "to_dicts"))
        ]
        cases.append(Case("weaviate-client 4, iterator", [environment("v4"), "-I", "-c", iterator]))
        run_rounds(cases, ROUNDS)
    v4 = cases[-1]
    rows = [
        [
            case.name,
            *(f"{median(own):.1f}" for own in (case.wall, case.cpu)),
            *(f"{median(own) / median(theirs):.2f}" for own, theirs in ((case.wall, v4.wall), (case.cpu, v4.cpu))),
        ]
        for case in cases
    ]
    title = (
        f"{OBJECTS:,} objects with {DIMENSIONS} floats from Weaviate {release}, medians of {ROUNDS} rounds in seconds"
    )
    print_table(["", "wall", "client CPU", "wall to v4", "CPU to v4"], rows, title)


def fill(client: weaviate.Client) -> None:
    """Store the objects to read."""
    client.schema.create_class({"class": "Article", "vectorIndexType": "flat"})
    chance = np.random.default_rng(1)
    rows = (
        {"title": f"Article {number}", "number": number, "vector": chance.standard_normal(DIMENSIONS, np.float32)}
        for number in range(OBJECTS)
    )
    assert client.batch.import_objects(rows, "Article", vector="vector").stored == OBJECTS


if __name__ == "__main__":
    main()
