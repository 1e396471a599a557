"""What the rule for expired objects costs typed lookups, searches and counts, next to `repairs=False`.

Needs the binary of a server, as the tests do. The server deletes nothing meanwhile, and each object has its own date.

    python -m benchmarks.bench_expiry --version 1.37 --size 30000 --expired 0,1,50
"""

import argparse
import json
import runpy
import sys
import tempfile
import time
from collections.abc import Callable
from contextlib import ExitStack
from datetime import UTC, datetime, timedelta
from pathlib import Path
from random import Random
from statistics import median
from typing import Any

from weaviate_codegen.cli import main as codegen

import weaviate
from benchmarks.harness import print_table
from tests.support import servers
from weaviate.embedded import EmbeddedDB

RUNS = 200
LIMIT = 10
DIMENSIONS = 128
USERS = 30
WORDS = [f"word{number}" for number in range(200)]

MEMORY: dict[str, Any] = {
    "class": "Memory",
    "vectorizer": "none",
    "objectTtlConfig": {"enabled": True, "deleteOn": "until", "defaultTtl": 0, "filterExpiredObjects": True},
    "properties": [
        {"name": "key", "dataType": ["int"]},
        {"name": "text", "dataType": ["text"]},
        {"name": "user", "dataType": ["int"]},
        {"name": "until", "dataType": ["date"]},
    ],
}
SETTINGS = {"OBJECTS_TTL_DELETE_SCHEDULE": "@every 8760h", "PERSISTENCE_MEMTABLES_FLUSH_DIRTY_AFTER_SECONDS": "2"}


def main() -> None:
    """Print a table for each share of expired objects."""
    parser = argparse.ArgumentParser(description="Measure what the rule for expired objects costs.")
    parser.add_argument("--version", default=servers.NEWEST, help="the server's version, by default the newest")
    parser.add_argument("--size", type=int, default=30_000, help="the number of objects")
    parser.add_argument("--expired", default="0,1,50", help="percentages of expired objects, with commas")
    parser.add_argument("--range-index", action="store_true", help="set indexRangeFilters on the date")
    options = parser.parse_args()
    release = servers.release_for(options.version)
    if release is None:
        sys.exit(f"there is no binary of Weaviate {options.version}: scripts/servers downloads it")
    with tempfile.TemporaryDirectory() as folder, ExitStack() as running:
        database = EmbeddedDB(servers.options(release, Path(folder), SETTINGS))
        running.callback(database.stop)
        database.start()
        client = running.enter_context(weaviate.Client(database.url))
        first = datetime.now(UTC) + timedelta(days=1)
        store(client, options.size, first, has_range_index=options.range_index)
        model = typed_class(Path(folder))
        for percent in map(float, options.expired.split(",")):
            expired = round(options.size * percent / 100)
            # The dates are an hour apart. A negative duration lets the first ones expire.
            border = first + timedelta(hours=expired - 0.5)
            seconds = int((datetime.now(UTC) - border).total_seconds())
            client.schema.apply({"class": "Memory", "objectTtlConfig": {"defaultTtl": seconds}}, accept="expire")
            assert queries(model, options.size)["count"](client, Random()).do()[0].count == options.size - expired
            rows = [[name, *compare(client, query)] for name, query in queries(model, options.size).items()]
            title = f"Weaviate {release}, {options.size:,} objects, {expired:,} expired, medians of {RUNS} runs in ms"
            print_table(["", "repairs=False", "default", "factor"], rows, title)


def typed_class(folder: Path) -> Any:
    """Generate the module of the class, and return its typed class."""
    (folder / "schema.json").write_text(json.dumps({"classes": [MEMORY]}))
    codegen(["classes", f"--schema={folder / 'schema.json'}", f"--out={folder / 'memories.py'}"])
    return runpy.run_path(str(folder / "memories.py"))["Memory"]


def store(client: weaviate.Client, size: int, first: datetime, *, has_range_index: bool) -> None:
    """Create the class with its objects, and wait until the server has written them to disk."""
    draw = Random(0)
    *others, date = MEMORY["properties"]
    client.schema.create_class(MEMORY | {"properties": [*others, date | {"indexRangeFilters": has_range_index}]})
    rows = (
        {
            "key": number,
            "text": " ".join(draw.sample(WORDS, 8)),
            "user": draw.randrange(USERS),
            "until": first + timedelta(hours=number),
            "vector": vector(draw),
        }
        for number in range(size)
    )
    client.batch.import_objects(rows, "Memory", progress=False)
    time.sleep(15)


def vector(draw: Random) -> list[float]:
    """Return a random vector."""
    return [draw.gauss() for _ in range(DIMENSIONS)]


def queries(model: Any, size: int) -> dict[str, Callable[[weaviate.Client, Random], Any]]:
    """Return functions that build a query with drawn values, by the names of their rows."""

    def page(client: Any) -> Any:
        return client.query.get(model, [model.text]).with_limit(LIMIT)

    def count(client: Any) -> Any:
        return client.query.aggregate(model).with_meta_count()

    def of_user(query: Any, draw: Random) -> Any:
        return query.with_where(model.user == draw.randrange(USERS))

    def by_key(client: Any, draw: Random) -> Any:
        return client.query.get(model).with_where(model.key == draw.randrange(size))

    return {
        "lookup by key": by_key,
        "lookup by key, limit 1": lambda client, draw: by_key(client, draw).with_limit(1),
        "vector search": lambda client, draw: page(client).with_near_vector(vector(draw)),
        "vector search of one user": lambda client, draw: of_user(page(client).with_near_vector(vector(draw)), draw),
        "keyword search": lambda client, draw: page(client).with_bm25(draw.choice(WORDS)),
        "hybrid search": lambda client, draw: page(client).with_hybrid(draw.choice(WORDS), vector=vector(draw)),
        "count": lambda client, _: count(client),
        "count of one user": lambda client, draw: of_user(count(client), draw),
    }


def compare(client: weaviate.Client, query: Callable[[weaviate.Client, Random], Any]) -> list[str]:
    """Return the wall time of a query without workarounds and with them, and their ratio. The two take turns."""
    clients = [client.with_options(repairs=False), client]
    times: list[list[float]] = [[], []]
    draw = Random(1)
    for _ in range(RUNS):
        for each, taken in zip(clients, times, strict=True):
            built = query(each, draw)
            started = time.perf_counter()
            built.do()
            taken.append(1000 * (time.perf_counter() - started))
    plain, default = map(median, times)
    return [f"{plain:.2f}", f"{default:.2f}", f"{default / plain:.2f}"]


if __name__ == "__main__":
    main()
