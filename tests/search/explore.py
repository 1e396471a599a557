"""Look for wrong answers for as long as you like, or record what the tests replay.

    python -m tests.search.explore --minutes 10 --seed 1
    python -m tests.search.explore --minutes 10 --version 1.30
    python -m tests.search.explore --record

It starts a server, by default the newest, and compares its answers with those of `plain_answers.py`. If the server has
both query APIs, half of the time is for comparing these with each other.
"""

from __future__ import annotations

import argparse
import gzip
import json
import logging
import re
import sys
import tempfile
import time
from collections import Counter
from contextlib import contextmanager
from itertools import cycle
from pathlib import Path
from random import Random
from typing import TYPE_CHECKING, Any

from hypothesis import HealthCheck, Phase, given, seed, settings

import weaviate
from tests import servers
from tests.local.conftest import exchange_with
from tests.search import library, modules
from tests.search.comparison import Server, difference
from tests.search.plain_answers import Shop
from tests.search.queries import queries

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator

RECORDINGS = Path(__file__).with_name("recordings.json.gz")
RECORDED = 250
ATTEMPTS = 8
"""How often both are asked before a difference counts: some answers change from one request to the next."""


@contextmanager
def filled_server(version: str) -> Iterator[Server]:
    calls: list[str] = []
    with modules.serving(calls) as url, tempfile.TemporaryDirectory() as folder:
        started = servers.start(version, Path(folder), modules.environment(url))
        try:
            library.load(exchange_with(started.url), url)
            yield Server(started.url, calls)
        finally:
            started.database.stop()


def explored(visit: Callable[[str], None], number: int) -> None:
    """Call `visit` with one query after another until it raises `StopIteration`."""

    @seed(number)
    @settings(
        max_examples=10**9,
        deadline=None,
        database=None,
        phases=[Phase.generate],
        suppress_health_check=list(HealthCheck),
    )
    @given(queries())
    def run(query: str) -> None:
        visit(query)

    try:
        run()
    except KeyboardInterrupt:
        pass


def compare(server: Server, query: str) -> str:
    """Ask a query both ways: "equal", "both refused", "GraphQL failed", "needs GraphQL: ..." or "different: ..."."""
    found = None
    for _ in range(ATTEMPTS):
        answer = server.ask_messages(query)
        if "needs GraphQL" in answer:
            return f"needs GraphQL: {answer['needs GraphQL']}"
        paid = Counter(call for call in server.calls if call != "embed")
        graphql = server.ask_graphql(query)
        if "error" in graphql:
            return "GraphQL failed"
        if more := paid - Counter(server.calls):
            found = f"messages cost more: {dict(more)}"
            continue
        if "errors" in graphql and "errors" in answer:
            return "both refused"
        found = difference(graphql, answer)
        if found is None:
            return "equal, with modules" if paid else "equal"
    return f"different: {found}"


def main() -> None:
    parser = argparse.ArgumentParser()
    parser.add_argument("--minutes", type=float, default=1)
    parser.add_argument("--seed", type=int, default=0)
    parser.add_argument("--version", choices=servers.VERSIONS, default=servers.NEWEST)
    parser.add_argument("--record", action="store_true")
    arguments = parser.parse_args()
    logging.getLogger("weaviate").setLevel(logging.ERROR)  # many queries are refused
    if arguments.record:
        with filled_server(arguments.version) as server:
            record(server)
        return
    has_messages = arguments.version >= "1.39"
    seconds = arguments.minutes * (30 if has_messages else 60)
    counts = compare_with_python(arguments.version, seconds, arguments.seed, has_messages=has_messages)
    print(counts.total(), "queries against plain Python:", dict(counts), flush=True)
    if has_messages:
        counts += (by_api := compare_apis(arguments.version, seconds, arguments.seed))
        print(by_api.total(), "queries by both APIs:", dict(by_api))
    sys.exit(bool(counts["wrong"] or counts["different"]))


def compare_with_python(version: str, seconds: float, number: int, *, has_messages: bool) -> Counter[str]:
    """Count the outcomes of queries to new classes, by each API in turn."""
    draw, counts = Random(number), Counter[str]()
    apis = cycle(["graphql", "search"] if has_messages else ["graphql"])
    with tempfile.TemporaryDirectory() as folder:
        # Servers sort in another way once they have written their files.
        started = servers.start(version, Path(folder), {"PERSISTENCE_MEMTABLES_FLUSH_DIRTY_AFTER_SECONDS": "1"})
        try:
            end = time.monotonic() + seconds
            while time.monotonic() < end:
                with weaviate.Client(started.url, additional_config=weaviate.Config(query_api=next(apis))) as client:
                    shop = Shop(client, "Shop", draw)
                    for query, outcome in (ask_twice_if_wrong(shop) for _ in range(400)):
                        counts[outcome.partition(": ")[0]] += 1
                        if outcome.startswith("wrong"):
                            print(query, f"    {outcome}", sep="\n", flush=True)
                    client.schema.delete_class("Shop")
        finally:
            started.database.stop()
    return counts


def ask_twice_if_wrong(shop: Shop) -> tuple[str, str]:
    """Tell a lasting fault from one that passes, as while a server writes its files."""
    state = shop.draw.getstate()
    query, outcome = shop.ask()
    if outcome.startswith("wrong"):
        time.sleep(3)
        shop.draw.setstate(state)
        if shop.ask()[1] == "right":
            return query, outcome.replace("wrong", "wrong for a moment", 1)
    return query, outcome


def compare_apis(version: str, seconds: float, number: int) -> Counter[str]:
    """Count the outcomes of `compare`."""
    counts = Counter[str]()
    with filled_server(version) as server:
        end = time.monotonic() + seconds

        def visit(query: str) -> None:
            if time.monotonic() > end:
                raise KeyboardInterrupt
            outcome = compare(server, query)
            counts[outcome.partition(": ")[0]] += 1
            if outcome.startswith("different"):
                print(query, f"    {outcome}", sep="\n", flush=True)

        explored(visit, number)
    return counts


def record(server: Server) -> None:
    """Keep queries with what GraphQL answered, and with the messages and their replies."""
    found: list[Any] = []

    def visit(query: str) -> None:
        if len(found) == RECORDED:
            raise KeyboardInterrupt
        server.transport.exchanges = exchanges = []
        answer = server.ask_messages(query)
        graphql = server.ask_graphql(query)
        is_whole = (
            exchanges and None not in exchanges and not re.search(r"generate.*\bby\b", query)
        )  # these may read the class
        if is_whole and "errors" not in graphql and difference(graphql, answer) is None:
            found.append([query, graphql, exchanges])

    explored(visit, 0)
    content = json.dumps(found, ensure_ascii=False, separators=(",", ":")).encode()
    RECORDINGS.write_bytes(gzip.compress(content, mtime=0))
    print(len(found), "queries,", RECORDINGS.stat().st_size, "bytes")


if __name__ == "__main__":
    main()
