"""The pages of a list in a web application, on loopback and 20 ms from the server, next to weaviate-client 4.

Each run reads the next of a query's first ten pages. The rows of those pages are also compared with plain Python. Needs
the binary of the newest server, as the tests do. `server_client.py` has the works.

    python -m benchmarks.bench_pages "filtered|references"
"""

from __future__ import annotations

import re
import sys
import time
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from typing import TYPE_CHECKING

from benchmarks.bench_server import HEADER, Table, Work, Worker, at_distance, measure, server, workers
from benchmarks.harness import print_table
from benchmarks.server_client import CATEGORY, HIGHEST_PRICE, PAGE_SIZE, PAGES
from tests.support import servers
from weaviate.util import generate_uuid5

if TYPE_CHECKING:
    import weaviate
    from weaviate.types import JsonObject

OFFERS, SELLERS = 10_000, 500
CATEGORIES = (CATEGORY, "desks", "lamps", "shelves", "tables")
DISTANCES = {"without GraphQL, on loopback": (0, 25), "with TLS, without GraphQL, 20 ms away": (20, 9)}
"""The round trip in milliseconds and the number of rounds, by the title of the table."""


@dataclass(frozen=True)
class Query:
    """What the pages of a work should have."""

    name: str
    matches: Callable[[JsonObject], bool] = lambda _: True
    is_newest_first: bool = False
    has_sellers: bool = False
    size: int = PAGE_SIZE


QUERIES = (
    Query("a filtered page", lambda row: row["category"] == CATEGORY),
    Query("a sorted page", is_newest_first=True),
    Query("a page of a price range", lambda row: row["price"] <= HIGHEST_PRICE),
    Query("a page of a price range, with indexRangeFilters", lambda row: row["price"] <= HIGHEST_PRICE),
    Query("20 rows with references", has_sellers=True),
    Query("200 rows with references", has_sellers=True, size=200),
)


def main(pattern: str = "") -> None:
    """Print a table for each distance, with the works whose names match a pattern."""
    release = servers.release_for(servers.NEWEST)
    if release is None:
        sys.exit(f"there is no binary of Weaviate {servers.NEWEST}: scripts/servers downloads it")
    queries = [query for query in QUERIES if re.search(pattern, query.name)]
    table = Table(f"pages of {OFFERS:,} objects", ("ours", "v4"), (), sorts=True)
    with server(release, table) as (client, near):
        fill_offers(client)
        for title, (round_trip, rounds) in DISTANCES.items():
            with at_distance(near, round_trip) as address, workers(table.clients, address) as clients:
                rows = [row for query in queries for row in compare(query, rounds, clients, client)]
            print_table(
                [*HEADER, "answer"], rows, f"Weaviate {release} {title}, {table.title}, medians in milliseconds"
            )


def offer(number: int) -> JsonObject:
    """Return the properties of an offer. Prices are unique and in no order, and dates rise."""
    return {
        "number": number,
        "title": f"Offer {number}",
        "category": CATEGORIES[number % len(CATEGORIES)],
        "price": number * 7919 % 10_007 / 100,
        "added": datetime(2024, 1, 1, tzinfo=UTC) + timedelta(hours=number),
    }


def sellers_of(number: int) -> list[int]:
    """Return the numbers of the two sellers of an offer."""
    return [number % SELLERS, (number + 1) % SELLERS]


def fill_offers(client: weaviate.Client) -> None:
    """Store the sellers, and the offers in a class without a range index and in one with it."""
    sellers = [{"number": number, "name": f"Seller {number}"} for number in range(SELLERS)]
    types = {"number": "int", "title": "text", "category": "text", "added": "date", "sellers": "Seller"}
    with client.batch(raise_on_error=True) as batch:
        for seller in sellers:
            batch.add_data_object(seller, "Seller", generate_uuid5(seller["number"]))
    for name, has_range_index in (("Offer", False), ("RangeIndexed", True)):
        price = {"name": "price", "dataType": ["number"], "indexRangeFilters": has_range_index}
        properties = [{"name": key, "dataType": [data_type]} for key, data_type in types.items()]
        client.schema.create_class({"class": name, "properties": [*properties, price]})
        with client.batch(raise_on_error=True) as batch:
            for number in range(OFFERS):
                links = [
                    {"beacon": f"weaviate://localhost/Seller/{generate_uuid5(each)}"} for each in sellers_of(number)
                ]
                batch.add_data_object(offer(number) | {"sellers": links}, name, generate_uuid5(number, name))
    time.sleep(10)  # a sort is slower until the server has flushed its memtables


def compare(query: Query, rounds: int, clients: Mapping[str, Worker], client: weaviate.Client) -> list[list[str]]:
    """Return a row for each client, with its times and a verdict on its pages. Exit if our pages are wrong."""
    work = Work(query.name, rounds, runs=PAGES)
    verdicts = {name: verdict(query, worker.answers(work)) for name, worker in clients.items()}
    if verdicts["ours"] != "right":
        sys.exit(f"{query.name} is {verdicts['ours']}")
    return [[*row, verdicts[row[1]]] for row in measure(work, clients, client)]


def verdict(query: Query, rows: Sequence[list[int]]) -> str:
    """Return "right", or what is wrong with all pages. A row has the numbers of an offer and its sellers."""
    numbers = [number for number, *_ in rows]
    if len(rows) != PAGES * query.size:
        return f"wrong: {len(rows)} of {PAGES * query.size} rows"
    if repeats := len(rows) - len(set(numbers)):
        return f"wrong: {repeats} of {len(rows)} rows repeat"
    if not all(query.matches(offer(number)) for number in numbers):
        return "wrong: rows don't match"
    if query.is_newest_first and numbers != [*reversed(range(OFFERS))][: len(rows)]:
        return "wrong: rows are out of order"
    if query.has_sellers and any(sellers != sellers_of(number) for number, *sellers in rows):
        return "wrong: references differ"
    return "right"


if __name__ == "__main__":
    main(*sys.argv[1:])
