"""Sorted pages of a growing class, next to the plain request and weaviate-client 4.

2% of the prices are missing. The filter matches 45% of the objects. This client must return the same rows as plain
Python, and so must the others, except among few matches: there the server puts the missing prices first.
Needs the binary of the newest server, as the tests do. `server_client.py` has the works.

    python -m benchmarks.bench_sorts --sizes 5000,10000
    python -m benchmarks.bench_sorts --sizes 30000 --before COMMIT    # also times an earlier release
"""

from __future__ import annotations

import argparse
import sys
import tempfile
import time
from collections.abc import Generator, Mapping, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import TYPE_CHECKING

from benchmarks.bench_pages import offer
from benchmarks.bench_release import write_sources
from benchmarks.bench_server import HEADER, Table, Work, Worker, measure, server, workers
from benchmarks.harness import ROOT, print_table
from benchmarks.server_client import CHEAPEST, PAGE_SIZE, PAGES
from tests.support import servers

if TYPE_CHECKING:
    import weaviate
    from weaviate.types import JsonObject

NEWEST_FIRST = Work("newest first", 9, PAGES)
TABLE = Table(
    "without GraphQL, sorted pages",
    ("ours", "plain", "v4"),
    (
        *(Work(name, 9, 3) for name in CHEAPEST),
        Work("cheapest first, by a required property", 9, 3),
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
    {"name": "inStock", "dataType": ["boolean"]},
    {"name": "isRare", "dataType": ["boolean"]},
]
RARE = 68


def main() -> None:
    """Print a table for each size."""
    parser = argparse.ArgumentParser(description="Measure sorted pages in classes of several sizes.")
    parser.add_argument("--sizes", default="30000,300000", help="numbers of objects, separated by commas")
    parser.add_argument("--before", metavar="COMMIT", help="an earlier release to time as well")
    options = parser.parse_args()
    sizes = sorted(int(size) for size in options.sizes.split(","))
    release = servers.release_for(servers.NEWEST)
    if release is None:
        sys.exit(f"there is no binary of Weaviate {servers.NEWEST}: scripts/servers downloads it")
    with (
        server(release, TABLE) as (client, address),
        earlier_release(options.before, address) as earlier,
        workers(TABLE.clients, address) as current,
    ):
        clients = earlier | current
        client.schema.create_class({"class": "Offer", "properties": PROPERTIES})
        for stored, size in zip([0, *sizes], sizes, strict=False):
            add_offers(client, range(stored, size))
            offers = [offer_at(number) for number in range(size)]
            rows = [row for work in TABLE.works for row in compare(work, offers, clients, client)]
            print_table(HEADER, rows, f"Weaviate {release} {TABLE.title}, medians in milliseconds")


@contextmanager
def earlier_release(commit: str | None, address: Sequence[str]) -> Generator[dict[str, Worker]]:
    """Start a process with the sources of a commit, if there is one."""
    if commit is None:
        yield {}
        return
    with tempfile.TemporaryDirectory() as folder:
        root = write_sources(Path(folder), commit)
        program = ROOT / "benchmarks" / "server_client.py"
        sources = f"PYTHONPATH={root}:{root / 'generated'}"
        with Worker(["env", sources, sys.executable, program, commit, *address]) as worker:
            yield {commit: worker}


def offer_at(number: int) -> JsonObject:
    """Return the properties of an offer. Prices are unique and in no order."""
    price = None if number % 50 == 7 else number * 611_953 % 10_000_019 / 100
    return offer(number) | {"price": price, "inStock": number % 20 < 9, "isRare": number < RARE}


def add_offers(client: weaviate.Client, numbers: range) -> None:
    """Store offers, and give the server time to flush and compact its indexes, because a sort is slower until then."""
    with client.batch(batch_size=2000, dynamic=False, num_workers=2, raise_on_error=True) as batch:
        for number in numbers:
            batch.add_data_object(offer_at(number), "Offer")
    time.sleep(5 + len(numbers) / 10_000)


def expected_numbers(work: Work, offers: Sequence[JsonObject]) -> list[int]:
    """Return the numbers of the offers that a work reads. Those without a price are in any order."""
    if work is NEWEST_FIRST:
        return [each["number"] for each in offers[::-1][: PAGES * PAGE_SIZE]]
    flag, offset = CHEAPEST.get(work.name, (None, 0))
    matches = [each for each in offers if flag is None or each[flag]]
    matches.sort(key=lambda each: (each["price"] is None, each["price"]))
    return [each["number"] for each in matches[offset : offset + PAGE_SIZE]]


def compare(
    work: Work, offers: Sequence[JsonObject], clients: Mapping[str, Worker], client: weaviate.Client
) -> list[list[str]]:
    """Return a row with the times of each client. Exit if the pages of a client are wrong."""
    expected = expected_numbers(work, offers)
    for name in ["ours"] if f"{RARE} matches" in work.name else TABLE.clients:
        found = [number for (number,) in clients[name].answers(work)]
        if [offers[number]["price"] for number in found] != [offers[number]["price"] for number in expected]:
            sys.exit(f"{work.name} is wrong for the client {name}")
    return [[f"{len(offers):,} objects, {name}", *cells] for name, *cells in measure(work, clients, client)]


if __name__ == "__main__":
    main()
