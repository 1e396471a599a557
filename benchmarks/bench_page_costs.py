"""What right pages, facets, grouped tasks and geo filters cost, next to the plain request in the same run.

Needs the binary of the newest server, as the tests do. The classes grow from one size to the next. A stand-in embeds
texts and answers prompts at once, so add the time of your own model for each embedding.

    python -m benchmarks.bench_page_costs --sizes 24000,240000 "keyword|Like"
"""

from __future__ import annotations

import argparse
import logging
import random
import re
import sys
import tempfile
import time
from collections.abc import Callable
from contextlib import ExitStack
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path
from statistics import median
from typing import TYPE_CHECKING, Any

import weaviate
from benchmarks.bench_repairs import FLUSH_SECONDS, Meter
from benchmarks.harness import print_table
from tests.search import modules
from tests.support import servers
from tests.support.definitions import prop
from weaviate.embedded import EmbeddedDB

if TYPE_CHECKING:
    from weaviate.types import JsonObject

PAGE_SIZE = 20
WORDS = [f"w{number}" for number in range(300)]

SHOPS = 3000
"""The size of the class with places. It does not grow: the client can check a crowded area only in a small class."""

HEADER = ["", "requests", "embeddings", "plain", "default", "ratio", "more CPU time"]


def where(name: str, operator: str, **value: Any) -> JsonObject:
    """Return a filter with one condition."""
    return {"path": [name], "operator": operator, **value}


def open_shops_within(meters: int) -> JsonObject:
    """Return the filter for the open shops of an area. There is a shop every 11 meters, and 1 in 100 is open."""
    circle = {"geoCoordinates": {"latitude": 50, "longitude": 8}, "distance": {"max": meters}}
    area = where("place", "WithinGeoRange", valueGeoRange=circle)
    return {"operator": "And", "operands": [area, where("open", "Equal", valueBoolean=True)]}


def page(number: int, search: Callable[[Any], Any], client: weaviate.Client) -> Any:
    """Return a page of a search. The first one has no offset."""
    query = search(client.query.get("Article", ["code"])).with_limit(PAGE_SIZE)
    return query.with_offset((number - 1) * PAGE_SIZE) if number > 1 else query


def first_matches(class_name: str, condition: JsonObject | None, limit: int, client: weaviate.Client) -> Any:
    """Return a list with a limit and no offset."""
    return client.query.get(class_name, ["code"]).with_where(condition).with_limit(limit)


def task(client: weaviate.Client) -> Any:
    """Return a grouped task within a distance."""
    search = client.query.get("Article", ["code"]).with_near_text("tides", distance=0.2).with_limit(5)
    return search.with_generate(grouped_task="Sum up")


def top_values(client: weaviate.Client) -> Any:
    """Return the most frequent values of a class with several shards."""
    return client.query.aggregate("Sharded").with_fields("topic { topOccurrences(limit: 5) { value occurs } }")


def top_groups(client: weaviate.Client) -> Any:
    """Return the largest groups of a class with several shards."""
    return client.query.aggregate("Sharded").with_group_by_filter(["topic"]).with_meta_count().with_limit(5)


def sorted_shops(client: weaviate.Client) -> Any:
    """Return a sorted page of an area that has all shops."""
    return first_matches("Shop", open_shops_within(50_000), PAGE_SIZE, client).with_sort({"path": ["code"]})


def by_keywords(query: Any) -> Any:
    """Add a keyword search."""
    return query.with_bm25("w1 w2")


def by_hybrid(query: Any) -> Any:
    """Add a hybrid search whose text the server embeds."""
    return query.with_hybrid("w1 w2")


ONE_TOPIC = where("topic", "Equal", valueText="t3")
PATTERN = where("code", "Like", valueText="*1*")

QUERIES: dict[str, Callable[[weaviate.Client], Any]] = {
    **{f"keyword page {number}": partial(page, number, by_keywords) for number in (1, 2, 3, 5, 10)},
    "hybrid page 5, within 100": partial(page, 5, by_hybrid),
    "hybrid page 6": partial(page, 6, by_hybrid),
    "hybrid page 11": partial(page, 11, by_hybrid),
    "Equal with a limit": partial(first_matches, "Article", ONE_TOPIC, PAGE_SIZE),
    "a range with a limit": partial(first_matches, "Article", where("price", "GreaterThan", valueNumber=50), PAGE_SIZE),
    "Equal with a limit, 3 shards": partial(first_matches, "Sharded", ONE_TOPIC, PAGE_SIZE),
    "Like with the limit 20": partial(first_matches, "Article", PATTERN, 20),
    "Like with the limit 100": partial(first_matches, "Article", PATTERN, 100),
    "top values, 3 shards": top_values,
    "top groups, 3 shards": top_groups,
    "a task within a distance": task,
    "a short geo page": partial(first_matches, "Shop", open_shops_within(3000), PAGE_SIZE),
    f"a sorted geo page among {SHOPS:,} places": sorted_shops,
    "a query by a class's name": partial(first_matches, "Article", None, PAGE_SIZE),
}


def main() -> None:
    """Print a table for each size."""
    parser = argparse.ArgumentParser(description="Measure what right pages cost, next to the plain request.")
    parser.add_argument("pattern", nargs="?", default="", help="a regular expression for the names of the rows")
    parser.add_argument("--sizes", default="24000,240000", help="numbers of objects, separated by commas")
    parser.add_argument("--rounds", type=int, default=9, help="how often each query is timed")
    options = parser.parse_args()
    release = servers.release_for(servers.NEWEST)
    if release is None:
        sys.exit(f"there is no binary of Weaviate {servers.NEWEST}: scripts/servers downloads it")
    queries = {name: query for name, query in QUERIES.items() if re.search(options.pattern, name)}
    model_calls: list[str] = []
    with tempfile.TemporaryDirectory() as folder, ExitStack() as running:
        provider = running.enter_context(modules.serving(model_calls))
        settings = modules.environment(provider) | {
            "PERSISTENCE_MEMTABLES_FLUSH_DIRTY_AFTER_SECONDS": f"{FLUSH_SECONDS}"
        }
        database = EmbeddedDB(servers.options(release, Path(folder), settings))
        running.callback(database.stop)
        database.start()
        client = running.enter_context(weaviate.Client(database.url))
        comparison = Comparison(client, Meter(database), model_calls, options.rounds)
        create_classes(client, provider)
        stored = 0
        for size in sorted(map(int, options.sizes.split(","))):
            store(client, range(stored, size))
            stored = size
            comparison.meter.wait_until_quiet()
            rows = [[name, *comparison.row(query)] for name, query in queries.items()]
            title = f"Weaviate {release} with {size:,} objects, medians of {options.rounds} rounds in milliseconds"
            print_table(HEADER, rows, title)


def create_classes(client: weaviate.Client, provider: str) -> None:
    """Create the classes, and store the shops."""
    keys = [prop(name, "text", tokenization="field", indexSearchable=False) for name in ("code", "topic")]
    models = {"multi2vec-bind": {"textFields": ["body"]}, "generative-mistral": {"baseURL": provider}}
    article = {
        "class": "Article",
        "vectorizer": "multi2vec-bind",
        "moduleConfig": models,
        "vectorIndexType": "flat",
        "properties": [*keys, prop("body", "text", indexFilterable=False), prop("price", "number")],
    }
    no_vectors = {"vectorizer": "none", "vectorIndexConfig": {"skip": True}}
    sharded = {"class": "Sharded", "properties": keys, "shardingConfig": {"desiredCount": 3}, **no_vectors}
    shop = {"class": "Shop", "properties": [*keys, prop("place", "geoCoordinates"), prop("open", "boolean")]}
    client.schema.create({"classes": [article, sharded, shop | no_vectors]})
    with client.batch(raise_on_error=True) as batch:
        for number in range(SHOPS):
            place = {"latitude": 50 + number / 10_000, "longitude": 8}
            batch.add_data_object({"code": f"c{number}", "place": place, "open": number % 100 == 0}, "Shop")


def store(client: weaviate.Client, numbers: range) -> None:
    """Add objects to the two classes that grow. Articles bring their vectors, so the import embeds nothing."""
    draw = random.Random(numbers.start)
    with client.batch(batch_size=2000, dynamic=False, num_workers=2, raise_on_error=True) as batch:
        for number in numbers:
            keys = {"code": f"c{number}", "topic": f"t{draw.randrange(30)}"}
            body = " ".join(draw.choices(WORDS, k=draw.randint(5, 20)))
            vector = [draw.uniform(-1, 1) for _ in modules.embedding("")]
            batch.add_data_object(keys | {"body": body, "price": draw.uniform(0, 100)}, "Article", vector=vector)
            batch.add_data_object(keys, "Sharded")


@dataclass
class Times:
    """The wall times and the CPU times of a client's rounds, in milliseconds."""

    wall: list[float] = field(default_factory=list[float])
    cpu: list[float] = field(default_factory=list[float])


@dataclass
class Comparison:
    """Sends a query with the default settings and as the plain request, in turns."""

    client: weaviate.Client
    meter: Meter
    model_calls: list[str]
    rounds: int

    def row(self, query: Callable[[weaviate.Client], Any]) -> list[str]:
        """Return the figures of a query. A plain request is one request, with at most one embedding."""
        logger = logging.getLogger("weaviate")
        plain_client = self.client.with_options(repairs=False)
        logger.setLevel(logging.DEBUG)  # `Meter` counts the requests in the log
        send(query(plain_client))
        send(query(self.client))  # it may read the class, once a minute
        self.meter.requests = 0
        self.model_calls.clear()
        send(query(self.client))
        counts = [str(self.meter.requests), str(self.model_calls.count("embed"))]
        logger.setLevel(logging.WARNING)  # the log would add to the times
        plain, default = Times(), Times()
        for client, times in [(plain_client, plain), (self.client, default)] * self.rounds:
            wall, cpu = time.perf_counter(), time.thread_time()
            send(query(client))
            times.wall.append(1000 * (time.perf_counter() - wall))
            times.cpu.append(1000 * (time.thread_time() - cpu))
        before, after = median(plain.wall), median(default.wall)
        more_cpu = median(default.cpu) - median(plain.cpu)
        return [*counts, f"{before:.1f}", f"{after:.1f}", f"{after / before:.1f}", f"{more_cpu:.2f}"]


def send(query: Any) -> None:
    """Send a query, and exit if it fails."""
    if errors := query.do().get("errors"):
        sys.exit(f"{query.build()} failed: {errors}")


if __name__ == "__main__":
    main()
