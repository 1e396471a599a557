"""Connecting, searching and iterating on a distant server with TLS, next to weaviate-client 4.

Needs the binary of a server of 1.39, as the tests do. `server_client.py` has the works.
"""

from __future__ import annotations

from benchmarks.bench_server import Table, Work, print_tables

TABLE = Table(
    "with TLS, without GraphQL, 200 ms away",
    ("ours", "v4"),
    (
        Work("from a new client to its first result", 7),
        Work("a search after 12 idle seconds", 2, pause=12),
        Work("100 searches at once", 9),
        Work("iterate over 5,000 objects", 2, warms_up=False),
    ),
    round_trip=200,
)

if __name__ == "__main__":
    print_tables([TABLE])
