"""The time of a page with its total and two facets, 20 ms away, next to weaviate-client 4.

This client calls `page`. Version 4 sends its query and then its aggregate. That has no keyword search, so it gets a
filter for the same word. Needs the binary of a server, as the tests do. `server_client.py` has the works.

    python -m benchmarks.bench_facets --objects 1000 --rounds 2
"""

from __future__ import annotations

import argparse
import random
import sys
from typing import TYPE_CHECKING

from benchmarks.bench_server import HEADER, Table, Work, measure, server, workers
from benchmarks.harness import print_table
from benchmarks.server_client import FACETS, TICKET_DIMENSIONS
from tests.support import servers

if TYPE_CHECKING:
    import weaviate


def main() -> None:
    """Print the table."""
    parser = argparse.ArgumentParser(description="Measure a page with its total and two facets.")
    parser.add_argument("--objects", type=int, default=5000)
    parser.add_argument("--rounds", type=int, default=15)
    options = parser.parse_args()
    release = servers.release_for(servers.NEWEST)
    if release is None:
        sys.exit(f"there is no binary of Weaviate {servers.NEWEST}: scripts/servers downloads it")
    works = [Work(name, options.rounds, runs=5) for name in FACETS]
    title = f"with TLS, without GraphQL, 20 ms away, {options.objects:,} objects"
    table = Table(title, ("ours", "v4"), works, round_trip=20)
    with server(release, table) as (client, address):
        fill_cases(client, options.objects)
        with workers(table.clients, address) as clients:
            rows = [row for work in works for row in measure(work, clients, client)]
    print_table(HEADER, rows, f"Weaviate {release} {title}, medians in milliseconds")


def fill_cases(client: weaviate.Client, count: int) -> None:
    """Store support cases. One of ten is open, and one of twenty has the keyword "refund"."""
    facets = [{"name": name, "dataType": ["text"], "tokenization": "field"} for name in ("product", "status")]
    properties = [{"name": "title", "dataType": ["text"]}, *facets]
    client.schema.create_class({"class": "Case", "vectorizer": "none", "properties": properties})
    chance = random.Random(1)
    words = [f"word{number}" for number in range(5000)]
    cases = (
        {
            "title": f"{'Login' if number % 20 else 'Refund'} {' '.join(chance.sample(words, chance.randint(1, 9)))}",
            "product": f"Product {chance.randrange(30)}",
            "status": "closed" if number % 10 else "open",
            "vector": [chance.gauss(0, 1) for _ in range(TICKET_DIMENSIONS)],
        }
        for number in range(count)
    )
    assert client.batch.import_objects(cases, "Case", vector="vector", progress=False).stored == count


if __name__ == "__main__":
    main()
