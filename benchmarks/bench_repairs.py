"""What the workarounds for the server's faults cost the server, next to the plain requests.

Needs Linux, and the binary of a server, as the tests do. The classes grow from one size to the next. Their objects are
small, and have neither vectors nor missing values. Every answer is compared with plain Python.

    python -m benchmarks.bench_repairs --version 1.37 --sizes 3000,30000 "newest|iterate"
"""

from __future__ import annotations

import argparse
import logging
import operator
import re
import sys
import tempfile
import time
import warnings
from collections.abc import Callable, Sequence
from contextlib import ExitStack
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from pathlib import Path
from statistics import median
from typing import TYPE_CHECKING, Any
from uuid import NAMESPACE_OID, uuid5

import weaviate
from benchmarks.harness import print_table
from tests.support import servers
from weaviate.embedded import EmbeddedDB

if TYPE_CHECKING:
    from weaviate.types import JsonObject

RUNS = 5
LIMIT = 10
FLUSH_SECONDS = 2
ITERATION_SECONDS = 15
"""An iteration that takes longer is stopped."""

PRICE = {"name": "price", "dataType": ["int"]}
STARS = {"name": "stars", "dataType": ["int"]}
ADDED = {"name": "added", "dataType": ["date"]}
CLASSES: dict[str, JsonObject] = {
    "Product": {"properties": [PRICE, STARS, ADDED]},
    "NullIndexed": {"properties": [PRICE, STARS], "invertedIndexConfig": {"indexNullState": True}},
    "Sharded": {"properties": [{**PRICE, "indexFilterable": False}, STARS], "shardingConfig": {"desiredCount": 3}},
}

OPERATORS: dict[str, Callable[[Any, Any], bool]] = {
    "Equal": operator.eq,
    "NotEqual": operator.ne,
    "GreaterThan": operator.gt,
    "LessThan": operator.lt,
    "IsNull": lambda value, is_null: (value is None) == is_null,
}


@dataclass(frozen=True)
class Filter:
    """A condition on one property."""

    name: str
    operator: str
    value: bool | int | str

    def where(self) -> JsonObject:
        """Return the filter for a request."""
        key = {bool: "valueBoolean", int: "valueInt", str: "valueDate"}[type(self.value)]
        return {"path": [self.name], "operator": self.operator, key: self.value}

    def matches(self, row: JsonObject) -> bool:
        """Return True if the filter means this row."""
        return OPERATORS[self.operator](row[self.name], self.value)


@dataclass(frozen=True)
class Query:
    """A list or a count. `sort` is a property and an order. With `has_pages`, each run reads the next page."""

    name: str
    class_name: str
    filter: Filter | None = None
    sort: tuple[str, str] | None = None
    has_limit: bool = True
    has_pages: bool = False
    is_count: bool = False


def product(number: int) -> JsonObject:
    """Return the properties of an object. Prices are unique and in no order, dates rise, and stars tie."""
    added = datetime(2020, 1, 1, tzinfo=UTC) + timedelta(minutes=number)
    stars = 5 if number < 3 * LIMIT else number % 5  # the first pages by stars have a small tie and a large one
    return {"price": number * 611_953 % 10_000_019, "stars": stars, "added": f"{added:%Y-%m-%dT%H:%M:%SZ}"}


def queries(size: int) -> list[Query]:
    """Return the queries for classes of this size."""
    cheapest = ("price", "asc")
    newest = ("added", "desc")
    three_stars = Filter("stars", "Equal", 3)
    newer_half = Filter("added", "GreaterThan", product(size // 2)["added"])
    after_first_page = Filter("added", "LessThan", product(size - LIMIT)["added"])
    return [
        Query("ascending", "Product", sort=cheapest),
        Query("ascending, with indexNullState", "NullIndexed", sort=cheapest),
        Query("ascending and Equal", "Product", three_stars, cheapest),
        Query("ascending and Equal, with indexNullState", "NullIndexed", three_stars, cheapest),
        Query("newest first with a limit", "Product", sort=newest),
        Query("newest first, no limit", "Product", sort=newest, has_limit=False),
        Query("newest first since a date", "Product", newer_half, newest),
        Query("newest first, next page by key", "Product", after_first_page, newest),
        Query("pages of a range", "Product", Filter("price", "GreaterThan", 1_000_000), has_pages=True),
        Query("count of IsNull", "NullIndexed", Filter("price", "IsNull", value=True), is_count=True),
        Query("count of NotEqual", "Product", Filter("stars", "NotEqual", 3), is_count=True),
        Query("pages of Equal, 3 shards", "Sharded", three_stars, has_pages=True),
        Query("pages of a sort with ties, 3 shards", "Sharded", sort=("stars", "desc"), has_pages=True),
    ]


def main() -> None:
    """Print a table of queries for each size, and one of iterations."""
    parser = argparse.ArgumentParser(description="Measure what the workarounds cost the server.")
    parser.add_argument("pattern", nargs="?", default="", help="a regular expression for the names of the rows")
    parser.add_argument("--version", default=servers.NEWEST, help="the server's version, by default the newest")
    parser.add_argument("--sizes", default="30000,300000", help="numbers of objects, separated by commas")
    options = parser.parse_args()
    release = servers.release_for(options.version)
    if release is None:
        sys.exit(f"there is no binary of Weaviate {options.version}: scripts/servers downloads it")
    warnings.simplefilter("ignore", UserWarning)  # the client warns of expensive sorts
    settings = {"PERSISTENCE_MEMTABLES_FLUSH_DIRTY_AFTER_SECONDS": str(FLUSH_SECONDS)}
    with tempfile.TemporaryDirectory() as folder, ExitStack() as running:
        database = EmbeddedDB(servers.options(release, Path(folder), settings))
        running.callback(database.stop)
        database.start()
        client = running.enter_context(weaviate.Client(database.url))
        sizes = sorted(int(size) for size in options.sizes.split(","))
        print_tables(client, Meter(database), sizes, options.pattern, f"Weaviate {release}")


def print_tables(client: weaviate.Client, meter: Meter, sizes: Sequence[int], pattern: str, server: str) -> None:
    """Fill the classes up to each size, and measure what the pattern selects."""
    for name, definition in CLASSES.items():
        client.schema.create_class({"class": name, "vectorIndexConfig": {"skip": True}, **definition})
    stored: list[JsonObject] = []
    iterations: list[list[str]] = []
    for size in sizes:
        added = [product(number) for number in range(len(stored), size)]
        store(client, added)
        stored += added
        meter.wait_until_quiet()
        rows = [compare(query, client, meter, stored) for query in queries(size) if re.search(pattern, query.name)]
        if rows:
            title = f"{server} with {size:,} objects, CPU time of the server, medians of {RUNS} runs in milliseconds"
            print_table(["", "plain", "requests", "answer", "default", "requests", "answer"], rows, title)
        for name, where in (("iterate", None), ("iterate over a range", Filter("price", "GreaterThan", -1).where())):
            if re.search(pattern, name):
                iterations.append([name, f"{size:,}", *iterate(client, where)])
    if iterations:
        title = f"{server}, wall time of iterations over all objects, stopped after {ITERATION_SECONDS} seconds"
        print_table(["", "objects", "read", "seconds", "ms per 1,000"], iterations, title)


def store(client: weaviate.Client, rows: Sequence[JsonObject]) -> None:
    """Add objects to all classes. Each class gets the properties that it has, and each run the same uuids."""
    uuids = [str(uuid5(NAMESPACE_OID, str(row["price"]))) for row in rows]
    with client.batch(batch_size=2000, dynamic=False, num_workers=2, raise_on_error=True) as batch:
        for class_name, definition in CLASSES.items():
            names = [each["name"] for each in definition["properties"]]
            for row, uuid in zip(rows, uuids, strict=True):
                batch.add_data_object({name: row[name] for name in names}, class_name, uuid)


class Meter(logging.Handler):
    """Measures the CPU time of a server, and counts the requests in the debug log of the clients."""

    def __init__(self, database: EmbeddedDB) -> None:
        super().__init__()
        assert database.process is not None
        supervisor = database.process.pid
        (pid,) = Path(f"/proc/{supervisor}/task/{supervisor}/children").read_text().split()
        self._threads = Path(f"/proc/{pid}/task")
        self.requests = 0
        logger = logging.getLogger("weaviate")
        logger.setLevel(logging.DEBUG)
        logger.addHandler(self)

    def emit(self, record: logging.LogRecord) -> None:
        """Count the record if it is that of a request."""
        if re.search(r" ms attempt \d+$", record.getMessage()):
            self.requests += 1

    def cpu(self) -> float:
        """Return the CPU time that the server has used, in milliseconds."""
        time.sleep(0.005)  # Linux adds a thread's time when it stops running
        return sum(int(path.read_text().split()[0]) for path in self._threads.glob("*/schedstat")) / 1e6

    def wait_until_quiet(self) -> None:
        """Wait until the server has flushed its memtables and compacted its segments, at most for about a minute."""
        time.sleep(FLUSH_SECONDS)
        for _ in range(20):
            before = self.cpu()
            time.sleep(3)
            if self.cpu() - before < 100:
                return
        print("the server is still busy, so the next figures are too high", file=sys.stderr)


def compare(query: Query, client: weaviate.Client, meter: Meter, stored: Sequence[JsonObject]) -> list[str]:
    """Return the row of a query: its figures as a plain request, and with the default settings."""
    matches = [row for row in stored if query.filter is None or query.filter.matches(row)]
    plain = measure(query, client.with_options(repairs=False), meter, matches)
    default = measure(query, client, meter, matches)
    return [query.name, *plain, *default]


def measure(query: Query, client: weaviate.Client, meter: Meter, matches: Sequence[JsonObject]) -> list[str]:
    """Return the server's CPU time for a query, the number of its requests, and whether the answers are right."""
    send(query, client, page=0)  # the client may read the class, once
    times: list[float] = []
    requests: list[int] = []
    answers: list[list[JsonObject]] = []
    for page in range(RUNS):
        meter.requests = 0
        before = meter.cpu()
        answers.append(send(query, client, page))
        times.append(meter.cpu() - before)
        requests.append(meter.requests)
    verdict = "right" if is_right(query, answers, matches) else "wrong"
    return [f"{median(times):.1f}", str(median(requests)), verdict]


def send(query: Query, client: weaviate.Client, page: int) -> list[JsonObject]:
    """Send a query, and return its rows."""
    builder: Any
    if query.is_count:
        builder = client.query.aggregate(query.class_name).with_meta_count()
    else:
        names = [each["name"] for each in CLASSES[query.class_name]["properties"]]
        builder = client.query.get(query.class_name, names)
        if query.has_limit:
            builder = builder.with_limit(LIMIT)
        if query.has_pages:
            builder = builder.with_offset(page * LIMIT)
    if query.filter is not None:
        builder = builder.with_where(query.filter.where())
    if query.sort is not None:
        name, order = query.sort
        builder = builder.with_sort({"path": [name], "order": order})
    answer = builder.do()
    if answer.get("errors"):
        sys.exit(f"{query.name} failed: {answer['errors']}")
    rows: list[JsonObject] = answer["data"]["Aggregate" if query.is_count else "Get"][query.class_name]
    return rows


def is_right(query: Query, answers: Sequence[list[JsonObject]], matches: Sequence[JsonObject]) -> bool:
    """Compare the answers of all runs with plain Python. Pages are checked together."""
    if query.is_count:
        return all(rows == [{"meta": {"count": len(matches)}}] for rows in answers)
    if query.has_limit and any(len(rows) != LIMIT for rows in answers):
        return False
    if query.has_pages:
        return is_start(query, [row for rows in answers for row in rows], matches)
    return all(rows == answers[0] for rows in answers) and is_start(query, answers[0], matches)


def is_start(query: Query, rows: Sequence[JsonObject], matches: Sequence[JsonObject]) -> bool:
    """Return True if the rows are matches, none of them twice, and the first ones in the order of the query."""
    prices = {row["price"] for row in rows}
    if not rows or len(prices) < len(rows) or not prices <= {row["price"] for row in matches}:
        return False
    if query.sort is None:
        return True
    name, order = query.sort
    values = sorted((row[name] for row in matches), reverse=order == "desc")
    return [row[name] for row in rows] == values[: len(rows)]


def iterate(client: weaviate.Client, where: JsonObject | None) -> list[str]:
    """Return how many objects an iteration has read, its seconds, and its milliseconds for 1,000 objects."""
    started = time.perf_counter()
    count = 0
    for _ in client.data_object.iterate("Product", where=where):
        count += 1
        if time.perf_counter() - started > ITERATION_SECONDS:
            break
    seconds = time.perf_counter() - started
    return [f"{count:,}", f"{seconds:.1f}", f"{1e6 * seconds / count:.0f}"]


if __name__ == "__main__":
    main()
