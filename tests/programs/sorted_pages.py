"""Run the long form of tests/server/query/test_drawn_sorts.py: drawn sorted pages, compared with plain Python.

    python -m tests.programs.sorted_pages 1.41 [--api graphql] [--seed 1] [--lists 30] [--objects 600] [--many-missing]

There is a class with one shard and one with three for each share of missing values: 0%, 2%, 90% and 100%. Their lists
are drawn with and without filters and vector searches, and are read before and after the server has flushed the class.
`--many-missing` reads some pages of classes with 30,000 missing values instead, also in a property without an index.
The version "memory" is local mode, and a URL is a server that may lose its class SortedOffer.
The program prints each difference, and then exits with status 1.
"""

import argparse
import sys
import time
import warnings
from contextlib import contextmanager, nullcontext
from itertools import product

import weaviate
from tests.programs.three_nodes import server_or_cluster
from tests.server.query import drawn_sorts
from tests.server.query.drawn_sorts import SHARES_MISSING, SortedList
from weaviate.local import ProductionWarning

NAME = "SortedOffer"
SHARDS = (1, 3)
FLUSH_SECONDS = 2


@contextmanager
def stored(client, given, shards, **options):
    client.schema.delete_class(NAME)
    client.schema.create_class({"class": NAME, "properties": drawn_sorts.PROPERTIES, **drawn_sorts.settings(shards)})
    drawn_sorts.store(client, NAME, given, **options)
    yield
    client.schema.delete_class(NAME)


def of_drawn_lists(client, args):
    for share, shards in product(SHARES_MISSING, SHARDS):
        given = [*drawn_sorts.drawn_rows(args.objects, share)]
        with stored(client, given, shards):
            for moment in ("fresh", "flushed"):  # the server reads an index only for a class that has files
                case = f"seed {args.seed}, {share:.0%} missing, {shards} shards, {moment}"
                for line in drawn_sorts.differences(client, NAME, given, case, args.lists // 2):
                    yield f"{case}: {line}"
                time.sleep(2 * FLUSH_SECONDS if moment == "fresh" and args.version != "memory" else 0)


def of_many_missing(client, _args):
    """Neither direction reaches the lowest of 12,000 values. Of the 3,000 that a filter leaves, pages reach the end."""
    with_values = [*drawn_sorts.drawn_rows(12_000, 0)]
    given = with_values + [{"n": n, "kind": n % 3} for n in range(12_000, 42_000)]
    lists = [(None, [0, 20, 9980]), (range(9000, 42_000), [0, 2990])]
    for shards in SHARDS:
        with stored(client, given, shards, with_vectors=False):
            for key, (numbers, offsets) in product(["loose", "price"], lists):
                drawn, seen = SortedList([(key, "asc")], numbers), []
                for offset in offsets:
                    found = drawn.page(client, NAME, offset, 20)
                    seen += found
                    if problem := drawn.page_problem(given, found, offset, 20):
                        yield f"{shards} shards: {drawn}: {problem}"
                if len(set(seen)) < len(seen):
                    yield f"{shards} shards: {drawn}: the pages repeat objects"


def server_for(version):
    if version == "memory" or "://" in version:
        return nullcontext(":memory:" if version == "memory" else version)
    settings = {"PERSISTENCE_MEMTABLES_FLUSH_DIRTY_AFTER_SECONDS": str(FLUSH_SECONDS)}
    return server_or_cluster(version, settings, three_nodes=False)


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("version")
    parser.add_argument("--api", choices=["auto", "graphql", "search"], default="auto", help="the API for queries")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--lists", type=int, default=30, help="the number of lists for each class")
    parser.add_argument("--objects", type=int, default=600, help="the number of objects in each class")
    parser.add_argument("--many-missing", action="store_true")
    args = parser.parse_args()
    warnings.simplefilter("ignore", ProductionWarning)
    config, found = weaviate.Config(query_api=args.api), 0
    with server_for(args.version) as url, weaviate.Client(url, additional_config=config) as client:
        for line in (of_many_missing if args.many_missing else of_drawn_lists)(client, args):
            print(line, flush=True)
            found += 1
    print(f"{found} differences")
    return int(found > 0)


if __name__ == "__main__":
    sys.exit(main())
