"""Searches, batches, exports and deletes on a distant server with TLS, next to weaviate-client 4.

Needs the binary of the newest server, as the tests do. `server_client.py` has the works.
"""

from concurrent.futures import ThreadPoolExecutor

from benchmarks.bench_server import HEADER, Table, Work, measure_table, print_tables
from benchmarks.harness import print_table
from benchmarks.server_client import DRAFTS, REPORTS

SEARCHES = Table(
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

TRANSFERS = [
    Table(
        f"with TLS, without GraphQL, {round_trip} ms away",
        ("ours", "v4"),
        (
            Work("a default batch of 1,200 objects", 2, imports=REPORTS, warms_up=False, has_new_client=True),
            Work("an export of 1,200 objects", 2, warms_up=False, has_new_client=True),
            Work("a first delete by a filter", 2, deletes=DRAFTS, warms_up=False, has_new_client=True),
        ),
        round_trip=round_trip,
        has_reports=True,
    )
    for round_trip in (300, 700)
]

if __name__ == "__main__":
    print_tables([SEARCHES])
    # These works mostly wait for the link, so the tables can be measured side by side, each with its own server.
    with ThreadPoolExecutor() as pool:
        for title, rows in pool.map(measure_table, TRANSFERS):
            print_table(HEADER, rows, title)
