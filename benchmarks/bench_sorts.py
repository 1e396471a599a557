"""Sorted pages of a growing class, with and without a range index, next to the plain request and weaviate-client 4.

Each run reads the next of a query's first ten pages. No value is missing, so all clients must return the same rows as
plain Python. Needs the binary of the newest server, as the tests do. `server_client.py` has the works.

    python -m benchmarks.bench_sorts --sizes 1000,3000
"""

from __future__ import annotations

import argparse
import heapq
import sys
import time
from collections.abc import Mapping
from typing import TYPE_CHECKING

from benchmarks.bench_pages import offer
from benchmarks.bench_server import HEADER, Table, Work, Worker, measure, server, workers
from benchmarks.harness import print_table
from benchmarks.server_client import PAGE_SIZE, PAGES
from tests.support import servers

if TYPE_CHECKING:
    import weaviate

NEWEST_FIRST = Work("newest first", 15, PAGES)
TABLE = Table(
    "without GraphQL, sorted pages",
    ("ours", "plain", "v4"),
    (
        Work("cheapest first", 3, PAGES, warms_up=False),
        Work("cheapest first, with indexRangeFilters", 15, PAGES),
        Work("cheapest first, by a required property", 15, PAGES),
        NEWEST_FIRST,
    ),
    sorts=True,
)
WITHOUT_INDEX = {"indexFilterable": False, "indexSearchable": False}
PROPERTIES = [
    {"name": "number", "dataType": ["int"], **WITHOUT_INDEX},
    {"name": "title", "dataType": ["text"], **WITHOUT_INDEX},
    {"name": "category", "dataType": ["text"], **WITHOUT_INDEX},
    {"name": "added", "dataType": ["date"]},
    {"name": "price", "dataType": ["number"]},
    {"name": "indexedPrice", "dataType": ["number"], "indexRangeFilters": True},
]


def main() -> None:
    """Print a table for each size."""
    parser = argparse.ArgumentParser(description="Measure sorted pages in classes of several sizes.")
    parser.add_argument("--sizes", default="30000,300000", help="numbers of objects, separated by commas")
    sizes = sorted(int(size) for size in parser.parse_args().sizes.split(","))
    release = servers.release_for(servers.NEWEST)
    if release is None:
        sys.exit(f"there is no binary of Weaviate {servers.NEWEST}: scripts/servers downloads it")
    with server(release, TABLE) as (client, address), workers(TABLE.clients, address) as clients:
        client.schema.create_class({"class": "Offer", "properties": PROPERTIES})
        for stored, size in zip([0, *sizes], sizes, strict=False):
            add_offers(client, range(stored, size))
            rows = [row for work in TABLE.works for row in compare(work, size, clients, client)]
            print_table(HEADER, rows, f"Weaviate {release} {TABLE.title}, medians in milliseconds")


def price_of(number: int) -> float:
    """Return the price of an offer. Prices are unique and in no order."""
    return number * 611_953 % 10_000_019 / 100


def add_offers(client: weaviate.Client, numbers: range) -> None:
    """Store offers, and give the server time to flush and compact its indexes, because a sort is slower until then."""
    with client.batch(batch_size=2000, dynamic=False, num_workers=2, raise_on_error=True) as batch:
        for number in numbers:
            price = price_of(number)
            batch.add_data_object(offer(number) | {"price": price, "indexedPrice": price}, "Offer")
    time.sleep(5 + len(numbers) / 10_000)


def compare(work: Work, size: int, clients: Mapping[str, Worker], client: weaviate.Client) -> list[list[str]]:
    """Return a row with the times of each client. Exit if the pages of a client are wrong."""
    if work is NEWEST_FIRST:
        expected = heapq.nlargest(PAGES * PAGE_SIZE, range(size))
    else:
        expected = heapq.nsmallest(PAGES * PAGE_SIZE, range(size), key=price_of)
    for name, worker in clients.items():
        if [number for (number,) in worker.answers(work)] != expected:
            sys.exit(f"{work.name} is wrong for the client {name}")
    return [[f"{size:,} objects, {name}", *cells] for name, *cells in measure(work, clients, client)]


if __name__ == "__main__":
    main()
