"""Filtered searches and deletes of the stores for LangChain, Haystack and LlamaIndex, next to the official stores.

A plain key has values of one type. The mixed key `page` is a number, but "iv" in one of 20 documents. The official
stores can't hold that, so their documents lack the key there. Needs the binary of a server, as the tests do.
`store_client.py` has the works.

    python -m benchmarks.bench_stores --documents 2000 --rounds 2 --frameworks haystack
"""

import argparse
import sys
import tempfile
from contextlib import ExitStack
from dataclasses import replace
from pathlib import Path

import weaviate
from benchmarks.bench_server import Work, Worker, measure
from benchmarks.harness import ROOT, environment, installed, print_table
from benchmarks.store_client import CLASS, DELETE, FILL, FRAMEWORKS, OPEN, SEARCHES
from tests.support import servers
from weaviate.embedded import EmbeddedDB
from weaviate.embedded.ports import free_ports

CHEAP_INDEX = {"efConstruction": 16, "maxConnections": 8}


def main() -> None:
    """Print a table for each number of documents."""
    parser = argparse.ArgumentParser(description="Measure the filters of the stores for frameworks.")
    parser.add_argument("--version", default=servers.NEWEST, help="the server's version")
    parser.add_argument("--documents", default="20000,200000")
    parser.add_argument("--frameworks", default=",".join(FRAMEWORKS))
    parser.add_argument("--rounds", type=int, default=9)
    options = parser.parse_args()
    release = servers.release_for(options.version)
    if release is None:
        sys.exit(f"there is no binary of Weaviate {options.version}: scripts/servers downloads it")
    pythons = {"ours": environment("bench"), "official": environment("official-stores")}
    names = options.frameworks.split(",")
    for count in map(int, options.documents.split(",")):
        rows = [row for name in names for row in measure_framework(release, pythons, name, count, options.rounds)]
        title = f"Weaviate {release}, stores with {count:,} documents, medians in milliseconds"
        print_table(["", "store", "wall", "ratio", "CPU", "ratio"], rows, title)


def measure_framework(
    release: str, pythons: dict[str, Path], framework: str, count: int, rounds: int
) -> list[list[str]]:
    """Fill both stores of a framework on a new server, and return the rows of its works."""
    (grpc_port,) = free_ports(1)
    with tempfile.TemporaryDirectory() as folder, ExitStack() as running:
        # A class at rest has its indexes in files.
        settings = {"PERSISTENCE_MEMTABLES_FLUSH_DIRTY_AFTER_SECONDS": "2"}
        database = EmbeddedDB(replace(servers.options(release, Path(folder), settings), grpc_port=grpc_port))
        running.callback(database.stop)
        database.start()
        client = running.enter_context(weaviate.Client(database.url))
        arguments: list[str | Path] = [framework, str(count), database.url, str(grpc_port), installed("frameworks")]
        stores: dict[str, Worker] = {}
        for name, python in pythons.items():
            command: list[str | Path] = [python, "-I", ROOT / "benchmarks" / "store_client.py", name, *arguments]
            stores[name] = running.enter_context(Worker(command))
            stores[name].run(Work(OPEN, 1))
            make_index_cheap(client, CLASS + name.title())
            stores[name].run(Work(FILL, 1))
        works = [Work(name, rounds, runs=5) for name in SEARCHES]
        if framework != "langchain":  # its official store can't delete by a filter
            works.append(Work(DELETE, rounds))
        return [[f"{framework}: {name}", *cells] for work in works for name, *cells in measure(work, stores, client)]


def make_index_cheap(client: weaviate.Client, class_name: str) -> None:
    """Create the empty class of a store again, with a vector index that is quick to fill."""
    definition = client.schema.get(class_name)
    if not definition.get("vectorConfig") and "vectorIndexConfig" not in definition:
        # The official stores name no vector settings, and from Weaviate 1.40 on, such a class has no vector.
        definition |= {"vectorizer": "none", "vectorIndexType": "hnsw", "vectorIndexConfig": {}}
    for vector in definition.get("vectorConfig", {}).values() or [definition]:
        vector["vectorIndexConfig"] |= CHEAP_INDEX
    client.schema.delete_class(class_name)
    client.schema.create_class(definition)


if __name__ == "__main__":
    main()
