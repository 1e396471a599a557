"""The time of one page of a hybrid search at the depths 100, 1,000 and 10,000, next to weaviate-client 4.

Both clients read the last 20 results of the same ranking. Version 4 has no depth, so it asks for `limit=depth` and
keeps the last 20 objects. Needs the binary of a server, as the tests do. `server_client.py` has the works.

    python -m benchmarks.bench_hybrid --objects 2000 --rounds 2 --depths 100,1000
"""

from __future__ import annotations

import argparse
import random
import sys
from typing import TYPE_CHECKING

from benchmarks.bench_server import Table, Work, measure, server, workers
from benchmarks.harness import print_table
from benchmarks.server_client import DEPTHS, TICKET_DIMENSIONS, page_name
from tests.support import servers

if TYPE_CHECKING:
    import weaviate

WORDS_IN_A_TICKET = 150
"""A ticket has about 1 KB of text."""


def main() -> None:
    """Print the table."""
    parser = argparse.ArgumentParser(description="Measure a page of a hybrid search at several depths.")
    parser.add_argument("--version", default=servers.NEWEST, help="the server's version")
    parser.add_argument("--objects", type=int, default=20_000)
    parser.add_argument("--rounds", type=int, default=15)
    parser.add_argument("--depths", default=",".join(map(str, DEPTHS)), help="some of 100,1000,10000")
    options = parser.parse_args()
    release = servers.release_for(options.version)
    if release is None:
        sys.exit(f"there is no binary of Weaviate {options.version}: scripts/servers downloads it")
    depths = [int(depth) for depth in options.depths.split(",")]
    works = [Work(page_name(depth), options.rounds, runs=max(1000 // depth, 1)) for depth in depths]
    table = Table(f"without GraphQL, hybrid pages of {options.objects:,} objects", ("ours", "v4"), works)
    with server(release, table) as (client, address):
        fill_tickets(client, options.objects)
        with workers(table.clients, address) as clients:
            rows = [row for work in works for row in measure(work, clients, client)]
    title = f"Weaviate {release} {table.title}, medians in milliseconds"
    print_table(["", "client", "wall", "ratio", "CPU", "ratio"], rows, title)


def fill_tickets(client: weaviate.Client, count: int) -> None:
    """Store tickets with random words and vectors. Two of three have the keyword "printer"."""
    chance = random.Random(1)
    words = [f"word{number}" for number in range(5000)]
    tickets = (
        {
            "title": f"{'Printer' if number % 3 else 'Desk'} {' '.join(chance.sample(words, chance.randint(1, 9)))}",
            "body": " ".join(chance.choices(words, k=WORDS_IN_A_TICKET)),
            "vector": [chance.gauss(0, 1) for _ in range(TICKET_DIMENSIONS)],
        }
        for number in range(count)
    )
    assert client.batch.import_objects(tickets, "Ticket", vector="vector", progress=False).stored == count


if __name__ == "__main__":
    main()
