"""Six everyday reads next to weaviate-client 4, on loopback and 20 ms away, in one class on one server.

The filters, words, offsets and vectors change with each call. Needs the binary of the newest server, as the tests do.
`server_client.py` has the works.

    python -m benchmarks.bench_everyday --objects 2000 --rounds 2
"""

import argparse
import sys

from benchmarks.bench_facets import fill_cases
from benchmarks.bench_server import HEADER, Table, Work, at_distance, measure, server, workers
from benchmarks.harness import print_table
from benchmarks.server_client import EVERYDAY
from tests.support import servers

PLACES = {0: "without GraphQL, on loopback", 20: "with TLS, without GraphQL, 20 ms away"}


def main() -> None:
    """Print a table for each distance."""
    parser = argparse.ArgumentParser(description="Measure everyday reads next to weaviate-client 4.")
    parser.add_argument("--objects", type=int, default=7000, help="the size of the class, at least 2000")
    parser.add_argument("--rounds", type=int, default=15)
    options = parser.parse_args()
    release = servers.release_for(servers.NEWEST)
    if release is None:
        sys.exit(f"there is no binary of Weaviate {servers.NEWEST}: scripts/servers downloads it")
    table = Table(PLACES[0], ("ours", "v4"), ())
    with server(release, table) as (client, address):
        fill_cases(client, options.objects)
        for round_trip, place in PLACES.items():
            runs = 5 if round_trip else 20
            works = [Work(name, options.rounds, 2 if name == EVERYDAY[-1] else runs) for name in EVERYDAY]
            with at_distance(address, round_trip) as far, workers(table.clients, far) as clients:
                rows = [row for work in works for row in measure(work, clients, client)]
            title = f"Weaviate {release} {place}, {options.objects:,} objects, medians in milliseconds"
            print_table(HEADER, rows, title)


if __name__ == "__main__":
    main()
