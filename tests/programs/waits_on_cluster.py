"""Check that no workaround stalls a cluster: time the queries of tests/server/between on three nodes.

    python -m tests.programs.waits_on_cluster 1.37 [--only LargeInts "DescendingSort: all"]

Each query reads shards on other nodes, and then a tenant on another node, while one writer changes the objects.
It does both again without the indexes that the plain request does not need.

A query may take one second longer than with `repairs=False`. Each measurement has a new client, which has cached no
lookup. A slower one is repeated, because the machine may be busy. If it stays slow, or if only the query with
workarounds fails, the program exits with status 1.
"""

import argparse
import itertools
import logging
import re
import statistics
import sys
import tempfile
import threading
import time
import warnings
from collections import defaultdict
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager
from dataclasses import replace
from typing import NamedTuple

import weaviate
from tests.programs.three_nodes import ThreeNodes
from tests.server.between.posts import TYPES, Posts
from tests.server.between.read_cases import READS
from tests.server.cluster_reads.cluster_data import url_for, wait_for_schema
from tests.support.expiring_classes import NO_CLEAN_UP
from weaviate.connect.encoding import ServerUrl
from weaviate.connect.http import HttpTransport
from weaviate.exceptions import WeaviateBaseError

MOST_EXTRA_SECONDS = 1
REPEATS = 2
SETTINGS = NO_CLEAN_UP | {"DISK_USE_READONLY_PERCENTAGE": "0"}


class ClusterPosts(Posts):
    def __init__(self, transport, layout, nodes):
        super().__init__(transport, layout)
        self.nodes = nodes

    def change_schema(self, path, body):
        super().change_schema(path, body)
        wait_for_schema(self.nodes)

    def remote_url(self):
        """Return the URL of a node that has to ask other nodes."""
        return url_for(self.nodes, self.name, is_remote=self.layout.shards == 1)


def unfiltered_properties(case):
    """Return the properties whose index the plain request does not need. Searches need that of "text"."""
    with weaviate.Client(":memory:") as client:
        text = case.query(Posts(None, case.layout), client).build()
    filtered = re.findall(r'path: ?\["(\w+)"\],? ?operator', text)
    return tuple(name for name in (*TYPES, "team") if name not in {"text", *filtered})


def cases_by_layout(cases):
    found = defaultdict(list)
    for case in cases:
        for unindexed in case.layout.unindexed, unfiltered_properties(case):
            found[replace(case.layout, unindexed=unindexed, tenant=None)].append(case)
            found[replace(case.layout, unindexed=unindexed, tenant="anna", shards=1)].append(case)
    return found


@contextmanager
def busy_writer(posts):
    """Make the writes of the test and undo them, without a pause."""
    stop = threading.Event()
    numbers = [number for number in posts.originals if number > 2]  # one post stays older than an added property

    def write_all():
        for write in itertools.cycle(posts.writes(numbers)):
            posts.apply(write)
            posts.store(write.number, posts.originals.get(write.number))
            if stop.is_set():
                return

    with ThreadPoolExecutor(1) as pool:
        writer = pool.submit(write_all)
        try:
            yield
        finally:
            stop.set()
        writer.result()


class Timing(NamedTuple):
    seconds: float
    error: WeaviateBaseError | None


def timed(case, posts, url, *, repairs):
    with weaviate.Client(url, additional_config=weaviate.Config(repairs=repairs)) as client:
        start = time.perf_counter()
        try:
            case.run(posts, client)
        except WeaviateBaseError as error:
            return Timing(time.perf_counter() - start, error)
        return Timing(time.perf_counter() - start, None)


def measure(case, posts, url):
    """Print the times of a query. Return what the workarounds add: seconds, and an error."""
    place = "tenant" if posts.tenant else "shards"
    label = f"{case.name} ({place}, {len(posts.layout.unindexed)} unindexed)"
    for _ in range(1 + REPEATS):
        plain = timed(case, posts, url, repairs=False)
        repaired = timed(case, posts, url, repairs=True)
        print(f"{plain.seconds:7.3f} {repaired.seconds:7.3f}  {label}", flush=True)
        if repaired.seconds - plain.seconds <= MOST_EXTRA_SECONDS:
            break
    if repaired.error:
        print(f"    fails {'also without' if plain.error else 'only with'} workarounds: {repaired.error}")
    return Timing(repaired.seconds - plain.seconds, None if plain.error else repaired.error)


def run(nodes, cases):
    """Print the times, and return the exit status."""
    added = []
    print("  plain   usual  seconds")
    with closing(HttpTransport(ServerUrl.parse(nodes.urls[0]))) as transport:
        for layout, its_cases in cases_by_layout(cases).items():
            with ClusterPosts(transport, layout, nodes) as posts, busy_writer(posts):
                url = posts.remote_url()
                added += [measure(case, posts, url) for case in its_cases]
    seconds = [each.seconds for each in added]
    slow = sum(each > MOST_EXTRA_SECONDS for each in seconds)
    failed = sum(each.error is not None for each in added)
    print(f"{len(added)} queries: {slow} are too slow, and {failed} fail only with workarounds.")
    print(f"Workarounds add {statistics.median(seconds):.3f} s in the median, and at most {max(seconds):.3f} s.")
    return 1 if slow or failed else 0


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("version")
    parser.add_argument("--only", nargs="+", default=[""], metavar="TEXT", help="a part of the names of cases")
    args = parser.parse_args()
    cases = [case for case in READS if any(text in case.name for text in args.only)]
    if not cases:
        parser.error(f"no case of read_cases.py has one of {args.only} in its name")
    logging.disable(logging.WARNING)
    warnings.simplefilter("ignore")
    with tempfile.TemporaryDirectory() as folder, ThreeNodes(args.version, folder, None, SETTINGS) as nodes:
        return run(nodes, cases)


if __name__ == "__main__":
    sys.exit(main())
