"""Keyword searches and sorts in local mode, beside its vector search and beside other databases in a process.

    python -m benchmarks.bench_local_search [OBJECTS [DATABASE...]]

LanceDB and qdrant-client are measured if they are installed. LanceDB gets a text index, and none has a vector index.
The data are in a file: 384 floats, 50 words of 50,000 with a Zipf distribution, a number, a date, and one of five
categories. Queries have six such words and return ten objects. qdrant-client can't sort by strings.
"""

import gc
import os
import sys
import tempfile
import time
import warnings
from collections.abc import Callable, Iterable, Iterator
from datetime import UTC, datetime
from functools import partial
from importlib import import_module
from importlib.util import find_spec
from statistics import median
from typing import Any

import weaviate
from benchmarks.harness import print_table
from benchmarks.local_library import ONE_THREAD

type Row = dict[str, Any]
type Searches = dict[str, Callable[[Row], list[Any]]]
DIMENSIONS, WORDS, BLOCK, QUERIES = 384, 50_000, 1000, 11
CATEGORIES = ("Books", "Films", "Games", "Music", "Tools")
SORTS = {
    "sort by a number": "price",
    "sort by a date": "at",
    "sort by a long string": "body",
    "sort by a category": "kind",
}


def blocks(count: int, words: int) -> Iterator[list[Row]]:
    """Yield the same rows in every run."""
    import numpy as np

    draw = np.random.default_rng(words)
    vocabulary, weights = np.array([f"word{rank}" for rank in range(WORDS)], object), 1 / np.arange(1, WORDS + 1)
    for _ in range(0, count, BLOCK):
        texts = draw.choice(vocabulary, (BLOCK, words), p=weights / weights.sum())
        vectors = draw.standard_normal((BLOCK, DIMENSIONS), np.float32)
        pairs = zip(texts, vectors, strict=True)
        yield [
            {
                "body": " ".join(text),
                "price": draw.random(),
                "at": datetime.fromtimestamp(int(draw.random() * 2**31), UTC).isoformat(),
                "kind": CATEGORIES[draw.integers(len(CATEGORIES))],
                "vector": vector,
            }
            for text, vector in pairs
        ]


def sorts(first_ten: Callable[[str], list[Any]], *names: str) -> Searches:
    """Return the sorts by some properties, or by all."""

    def search(name: str, _query: Row) -> list[Any]:
        return first_ten(name)

    return {title: partial(search, name) for title, name in SORTS.items() if not names or name in names}


def local_mode(folder: str, data: Iterable[list[Row]]) -> Callable[[], Searches]:
    """Store the rows, and return a function that opens them again."""
    with weaviate.Client(path=f"{folder}/library.db") as client, client.batch as batch:
        for block in data:
            for row in block:
                batch.add_data_object({name: row[name] for name in SORTS.values()}, "Doc", vector=row["vector"])

    def reopen() -> Searches:
        query = weaviate.Client(path=f"{folder}/library.db").query

        def find(method: str, argument: object) -> Any:
            return getattr(query.get("Doc", ["body"]).with_limit(10), method)(argument).do()["data"]["Get"]["Doc"]

        return {
            "vector search": lambda row: find("with_near_vector", {"vector": row["vector"]}),
            "BM25": lambda row: find("with_bm25", row["body"]),
            **sorts(lambda name: find("with_sort", {"path": [name], "order": "desc"})),
        }

    return reopen


def lancedb(folder: str, data: Iterable[list[Row]]) -> Callable[[], Searches]:
    """The same for LanceDB."""
    connect = import_module("lancedb").connect
    connect(folder).create_table("doc", [row for block in data for row in block]).create_fts_index("body")

    def reopen() -> Searches:
        table = connect(folder).open_table("doc")
        return {
            "vector search": lambda row: table.search(row["vector"]).distance_type("cosine").limit(10).to_list(),
            "BM25": lambda row: table.search(row["body"], query_type="fts").limit(10).to_list(),
            **sorts(
                lambda name: (
                    table.search()
                    .select(["body"])
                    .order_by([{"column_name": name, "ascending": False}])
                    .limit(10)
                    .to_list()
                )
            ),
        }

    return reopen


def qdrant_client(folder: str, data: Iterable[list[Row]]) -> Callable[[], Searches]:
    """The same for the local mode of qdrant-client, which needs a model for BM25."""
    package, models = import_module("qdrant_client"), import_module("qdrant_client.models")
    writer = package.QdrantClient(path=folder)
    writer.create_collection("doc", models.VectorParams(size=DIMENSIONS, distance="Cosine"))
    for number, block in enumerate(data):
        ids, vectors = list(range(number * BLOCK, (number + 1) * BLOCK)), [row.pop("vector").tolist() for row in block]
        writer.upsert("doc", models.Batch(ids=ids, vectors=vectors, payloads=block))
    writer.close()

    def reopen() -> Searches:
        client = package.QdrantClient(path=folder)
        return {
            "vector search": lambda row: client.query_points("doc", row["vector"], limit=10).points,
            **sorts(
                lambda name: client.scroll("doc", limit=10, order_by=models.OrderBy(key=name, direction="desc"))[0],
                "price",
                "at",
            ),
        }

    return reopen


def measure(reopen: Callable[[], Searches]) -> dict[str, float]:
    """Return the CPU seconds of opening, of the first search of each kind, and the median of the others."""
    queries = next(blocks(1, 6))[: QUERIES + 1]
    gc.collect()
    started = time.process_time()
    searches = reopen()
    figures = {"open": time.process_time() - started}
    for name, search in searches.items():
        laps: list[float] = []
        for row in queries:
            started = time.process_time()
            if len(search(row)) != 10:
                sys.exit(f"{name} did not find ten objects")
            laps.append(time.process_time() - started)
        figures |= {f"first {name}": laps[0], name: median(laps[1:])}
    return figures


def main(count: str = "100000", *names: str) -> None:
    os.environ.update(dict.fromkeys(ONE_THREAD, "1"))
    warnings.simplefilter("ignore")
    results: dict[str, dict[str, float]] = {}
    for store in (local_mode, lancedb, qdrant_client):
        if store is local_mode or (find_spec(store.__name__) and (not names or store.__name__ in names)):
            with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as folder:
                results[store.__name__] = measure(store(folder, blocks(int(count), 50)))
    ours = results["local_mode"]
    print(f"{count} objects in a file, CPU ms")
    rows = [[name, *(f"{1000 * each[name]:.1f}" if name in each else "" for each in results.values())] for name in ours]
    print_table(["", *results], rows)
    units = dict.fromkeys(["BM25", *(f"first {title}" for title in SORTS)], "vector search") | {"first BM25": "open"}
    for name, unit in units.items():
        print(f"local mode, {name} / {unit}: {ours[name] / ours[unit]:.2f}")


if __name__ == "__main__":
    main(*sys.argv[1:])
