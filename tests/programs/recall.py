"""Measure recall after each call that may update a class with RQ: the long form of `test_recall.py`.

    python -m tests.programs.recall 1.39 SEED [--three-nodes] [--async-indexing] [--bits 1] [--only NAME]
    python -m tests.programs.recall 1.39 SEED --kills

A call may cost recall only if it is known to, and warns. With --kills, migrations are killed after each of their
writes, and must then finish with RQ, its recall, and all objects in their indexes. After a failure, the exit status is 1.
"""

import argparse
import logging
import sys
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from functools import partial

import httpx2

import weaviate
from tests.programs.three_nodes import server_or_cluster
from tests.server.migration import rq_cases
from tests.server.migration.rq_cases import HARMLESS, NEEDS_COPY, REFILL, TOLERANCE, WARNED, Case
from tests.support import servers
from tests.support.definitions import stored
from tests.support.indexes import missed_by_search
from tests.support.migrations import Crash

KILLED = [("both kinds, one empty", {"alias": True}), ("both kinds", REFILL), ("empty tenant", REFILL)]


def run_calls(new_case, expected, only):
    """Yield the outcome of each call."""
    for call, shape in rq_cases.pairs(HARMLESS) + rq_cases.pairs(WARNED):
        title = f"{call.__name__}, {shape}"
        if only not in title:
            continue
        with new_case(shape) as case:
            try:
                is_warned = rq_cases.warns(call, case)
                recall = case.lasting_recall(expected)
            except Exception as error:
                print(f"{title}: failed with {error!r}", flush=True)
                yield "failed"
                continue
        if recall >= expected - TOLERANCE:
            outcome = "whole, with a warning" if is_warned else "whole"
        else:
            outcome = "lost, with a warning" if is_warned and shape in WARNED.get(call, ()) else "failed"
        print(f"{title}: {recall} {outcome}", flush=True)
        yield outcome


class Killed(httpx2.HTTPTransport):
    """Sends nothing after a number of writes. A kill after a read leaves what a kill before that read leaves."""

    def __init__(self, last_write):
        super().__init__()
        self.last_write = last_write
        self.writes = 0

    def handle_request(self, request):
        if self.writes >= self.last_write:
            raise Crash
        is_read = request.method in {"GET", "HEAD"} or request.url.path.endswith(("graphql", "Search", "Aggregate"))
        is_heartbeat = request.url.path.endswith("-000000000002")
        self.writes += not (is_read or is_heartbeat)
        return super().handle_request(request)


def kill_and_resume(new_case, expected, shape, options, transport):
    with new_case(shape) as case:
        case.create()
        tenant = "used" if case.has_tenants else None
        read = partial(stored, case.client, case.name, "vector", tenant)
        before = read()
        with weaviate.Client(case.url, transport=transport) as first, suppress(Crash):
            first.schema.apply(case.wanted | NEEDS_COPY, **options)
        try:
            case.client.schema.apply(case.wanted | NEEDS_COPY, **options)
        except weaviate.exceptions.MigrationError as error:
            if "may still be under way" not in str(error):  # this error asks for another run
                raise
            case.client.schema.apply(case.wanted | NEEDS_COPY, **options)
        has_rq = case.client.schema.get(case.name)["vectorIndexConfig"]["rq"]["enabled"]
        is_equal = read() == before
        missed = len(missed_by_search(case.client, case.name, tenant))
        recall = case.lasting_recall(expected)
    if has_rq and is_equal and not missed and recall >= expected - TOLERANCE:
        return "whole"
    print(f"{shape}, {options}, write {transport.last_write}: {has_rq=}, {is_equal=}, {missed=}, {recall=}", flush=True)
    return "failed"


def run_kills(new_case, expected):
    """Yield the outcome of each kill. Most of its time, a run waits for the heartbeat of the killed one to end."""
    for shape, options in KILLED:
        run = partial(kill_and_resume, new_case, expected, shape, options)
        whole_run = Killed(sys.maxsize)
        yield run(whole_run)
        with ThreadPoolExecutor(6) as pool:
            yield from pool.map(run, map(Killed, range(1, whole_run.writes)))


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("version", choices=["1.39", servers.NEWEST])
    parser.add_argument("seed", type=int)
    parser.add_argument("--three-nodes", action="store_true")
    parser.add_argument("--async-indexing", action="store_true")
    parser.add_argument("--bits", type=int, choices=[1, 8], default=8)
    parser.add_argument("--only", default="", help="a part of the name of a call or a shape")
    parser.add_argument("--kills", action="store_true")
    args = parser.parse_args()
    logging.getLogger("weaviate").setLevel(logging.ERROR)
    settings = {"ASYNC_INDEXING": "true", "QUEUE_SCHEDULER_INTERVAL": "50ms"} if args.async_indexing else {}
    with server_or_cluster(args.version, settings, three_nodes=args.three_nodes) as url:
        new_case = partial(Case, url, seed=args.seed, bits=args.bits)
        expected = rq_cases.direct_recall(url, args.seed, args.bits)
        outcomes = Counter(run_kills(new_case, expected) if args.kills else run_calls(new_case, expected, args.only))
    print(f"recall without an update: {expected}, {dict(outcomes)}")
    return 1 if outcomes["failed"] else 0


if __name__ == "__main__":
    sys.exit(main())
