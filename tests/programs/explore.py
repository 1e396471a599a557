"""Look for wrong answers for as long as you like, or record what the tests replay.

    python -m tests.programs.explore --minutes 10 --seed 1
    python -m tests.programs.explore --minutes 10 --version 1.30
    python -m tests.programs.explore --only python --maximum-results 40 --async-indexing
    python -m tests.programs.explore --only python --exact
    python -m tests.programs.explore --case 100017
    python -m tests.programs.explore --local
    python -m tests.programs.explore --only python --searches
    python -m tests.programs.explore --only python --expiry
    python -m tests.programs.explore --only python --first --shrink 0
    python -m tests.programs.explore --only copies
    python -m tests.programs.explore --record

It starts a server, by default the newest. It draws classes (`drawn_classes.py`), their histories (`histories.py`) and
calls (`drawn_calls.py`), and checks these against plain Python (`plain_answers.py`, `verdicts.py`, `blame.py`):

* Where the plain request is right, the client is, and an old client answers as a new one does.
* Where it is wrong, the client gets no other objects wrong.
* No write reaches an object that its filter does not mean.
* Reported counts are true.
* A typed read, and a search with a depth, give what they would give if the expired objects were deleted.
* So does a typed create, import or upsert, while a write by a filter reaches expired objects too.
* Local mode answers as the client does on the server, or one of them warns. Every fourth case checks this.

In most cases, the client has lower thresholds (`lowered_thresholds.py`), so that small classes take the paths of large
ones. `causes.py` lists the wrong answers that are accepted. Each other kind is printed once, as a program.

Two more checks get as much time each:

* After a copy, an export and import, and a migration, each filter and sort gives the source's answer (`copies.py`).
* If the server has both query APIs, they answer alike.
"""

import argparse
import gzip
import json
import logging
import re
import sys
import time
from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import replace
from itertools import count
from math import inf
from pathlib import Path
from typing import Any

from hypothesis import HealthCheck, Phase, given, seed, settings

from tests.search import library, modules
from tests.search.comparison import Server, difference
from tests.search.copies import CopyCase
from tests.search.drawn_classes import LOCAL_VERSION, Abilities
from tests.search.findings import Exploration
from tests.search.queries import queries
from tests.search.stage import settings_of
from tests.support import servers
from tests.support.stand_ins import exchange_with
from weaviate.exceptions import WeaviateBaseError

RECORDINGS = Path(__file__).parents[1] / "search" / "recordings.json.gz"
RECORDED = 250
ATTEMPTS = 8
"""How often both are asked before a difference counts: some answers change from one request to the next."""
CASES_OF_A_SEED = 100_000
ROUND = 20
"""The number of cases that share a restart."""


@contextmanager
def filled_server(version: str) -> Iterator[Server]:
    calls: list[str] = []
    with modules.serving(calls) as url, servers.temporary(version, modules.environment(url)) as started:
        library.load(exchange_with(started.url), url)
        yield Server(started.url, calls)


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
        if "error" in graphql or fails_for_relative_scores(query, graphql):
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


def fails_for_relative_scores(query: str, graphql: dict[str, Any]) -> bool:
    """Return True if the server took its marker for "all within a distance", which is -2, for a limit."""
    # https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/shard_combine_multi_target.go#L177-L181
    return "relativeScore" in query and "slice bounds out of range [:-2]" in str(graphql.get("errors"))


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--minutes", type=float, default=1)
    parser.add_argument("--seed", type=int, default=0)
    parser.add_argument("--version", choices=servers.VERSIONS, default=servers.NEWEST)
    parser.add_argument("--only", choices=["python", "copies", "apis"], help="run one of the three checks")
    parser.add_argument("--case", type=int, nargs="+", help="run only these cases")
    parser.add_argument("--local", action="store_true", help="check local mode, without a server")
    parser.add_argument("--maximum-results", type=int, default=10_000, help="the server's QUERY_MAXIMUM_RESULTS")
    parser.add_argument("--async-indexing", action="store_true", help="turn it on, and draw dynamic indexes")
    parser.add_argument("--exact", action="store_true", help="draw mostly calls with exact=True")
    parser.add_argument("--as-in-tests", action="store_true", help="draw for a shared server with default settings")
    parser.add_argument("--shrink", type=float, default=10, help="the seconds for shrinking each kind of finding")
    parser.add_argument("--searches", action="store_true", help="draw mostly keyword, hybrid and vector searches")
    parser.add_argument("--expiry", action="store_true", help="draw only expiring classes, and keys for one tenant")
    parser.add_argument("--first", action="store_true", help="stop at the first finding")
    parser.add_argument("--record", action="store_true")
    arguments = parser.parse_args()
    if arguments.local and arguments.maximum_results != 10_000:
        parser.error("--maximum-results needs a server")
    if arguments.local and arguments.only in ("copies", "apis"):
        parser.error(f"--only {arguments.only} needs a server")
    if arguments.only == "apis" and arguments.version < "1.39":
        parser.error("--only apis needs a server with both query APIs")
    return arguments


def main() -> None:
    arguments = parse_arguments()
    logging.getLogger("weaviate").setLevel(logging.CRITICAL)  # many calls are refused
    if arguments.record:
        with filled_server(arguments.version) as server:
            record(server)
        return
    checks = chosen_checks(arguments)
    seconds = arguments.minutes * 60 / len(checks)
    has_failed = "python" in checks and compare_with_python(arguments, seconds)
    if "copies" in checks:
        has_failed = compare_copies(arguments, seconds) or has_failed
    if "apis" in checks:
        counts = compare_apis(arguments.version, seconds, arguments.seed)
        print(counts.total(), "queries by both APIs:", dict(counts))
        has_failed = has_failed or counts["different"] > 0
    sys.exit(has_failed)


def chosen_checks(arguments: argparse.Namespace) -> list[str]:
    if arguments.only:
        return [arguments.only]
    if arguments.case or arguments.local:
        return ["python"]
    return ["python", "copies", "apis"] if arguments.version >= "1.39" else ["python", "copies"]


@contextmanager
def new_exploration(arguments: argparse.Namespace) -> Iterator[Exploration]:
    version = LOCAL_VERSION if arguments.local else arguments.version
    abilities = Abilities(version, arguments.maximum_results, arguments.async_indexing, not arguments.as_in_tests)
    abilities = replace(abilities, mostly_searches=arguments.searches, mostly_exact=arguments.exact)
    abilities = replace(abilities, mostly_expiring=arguments.expiry)
    if arguments.local:
        yield Exploration(None, abilities)
        return
    with servers.temporary(version, {} if arguments.as_in_tests else settings_of(abilities)) as server:

        def restart() -> None:
            server.database.stop()
            server.database.start()

        yield Exploration(server.url, abilities, restart)


def compare_with_python(arguments: argparse.Namespace, seconds: float) -> bool:
    """Run drawn cases, and print their outcomes. Return True if there are findings."""
    with new_exploration(arguments) as exploration:
        start = time.monotonic()
        end = inf if arguments.case else start + seconds
        first = arguments.seed * CASES_OF_A_SEED
        rounds = (range(number, number + ROUND) for number in count(first, ROUND))
        for seeds in [arguments.case] if arguments.case else rounds:
            for verdict in exploration.run(seeds, end=end, stops_at_first=arguments.first):
                elapsed = time.monotonic() - start
                print(f"{elapsed:4.0f} s, case {verdict.case.seed}: {verdict.outcome}: {verdict.cause}", flush=True)
            if time.monotonic() > end or (arguments.first and exploration.findings):
                break
        outcomes = exploration.outcomes
        print(
            f"{exploration.cases} cases, {outcomes.total()} calls against plain Python: {dict(outcomes)}\n", flush=True
        )
        for report in exploration.reports(arguments.shrink):
            print(report, flush=True)
    return bool(exploration.findings)


def compare_copies(arguments: argparse.Namespace, seconds: float) -> bool:
    """Copy drawn classes in each way, and print the answers that changed. Return True if there are any."""
    counts = Counter[str]()
    with servers.temporary(arguments.version) as server:
        end = inf if arguments.case else time.monotonic() + seconds
        for number in arguments.case or count(arguments.seed * CASES_OF_A_SEED):
            case = CopyCase(number, server.url, Abilities(arguments.version))
            try:
                changed = case.run()
            except (AssertionError, WeaviateBaseError) as error:
                changed = [f"fails with {type(error).__name__}: {error}"]
            counts.update(cases=1, answers=case.asked, findings=int(bool(changed)))
            if changed:
                again = f"python -m tests.programs.explore --only copies --case {number} --version {arguments.version}"
                print(f"# COPY: {len(changed)} in case {number}. Again: {again}", *changed[:3], sep="\n", flush=True)
            if time.monotonic() > end or (changed and arguments.first):
                break
    print(
        f"{counts['cases']} cases, {counts['answers']} answers of copies: {counts['findings']} findings\n", flush=True
    )
    return counts["findings"] > 0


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
        answer = server.ask_messages(query, repairs=False)  # `answer_recorded` expects no lookups among the messages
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
