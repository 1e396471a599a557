"""Compare the two query APIs for as long as you like, or record what the tests replay.

    python -m tests.search.explore --minutes 10 --seed 1
    python -m tests.search.explore --record

Both start a server of 1.39 and the stand-in for its modules.
"""

from __future__ import annotations

import argparse
import gzip
import json
import logging
import re
import tempfile
import time
from collections import Counter
from contextlib import contextmanager
from pathlib import Path
from typing import TYPE_CHECKING, Any

from hypothesis import HealthCheck, Phase, given, seed, settings

from tests import servers
from tests.local.conftest import exchange_with
from tests.search import library, modules
from tests.search.comparison import Server, difference
from tests.search.queries import queries

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator

RECORDINGS = Path(__file__).with_name("recordings.json.gz")
RECORDED = 250
ATTEMPTS = 8
"""How often both are asked before a difference counts: some answers change from one request to the next."""


@contextmanager
def filled_server() -> Iterator[Server]:
    calls: list[str] = []
    with modules.serving(calls) as url, tempfile.TemporaryDirectory() as folder:
        started = servers.start("1.39", Path(folder), modules.environment(url))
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
    parser.add_argument("--record", action="store_true")
    arguments = parser.parse_args()
    logging.getLogger("weaviate").setLevel(logging.ERROR)  # many queries are refused
    with filled_server() as server:
        if arguments.record:
            record(server)
            return
        end = time.monotonic() + arguments.minutes * 60
        counts: Counter[str] = Counter()

        def visit(query: str) -> None:
            if time.monotonic() > end:
                raise KeyboardInterrupt
            outcome = compare(server, query)
            counts[outcome.partition(": ")[0]] += 1
            if outcome.startswith("different"):
                print(query, f"    {outcome}", sep="\n", flush=True)

        explored(visit, arguments.seed)
        print(sum(counts.values()), "queries:", dict(counts))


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
