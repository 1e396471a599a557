"""The client's function calls and bytecode instructions in everyday calls, next to an earlier release.

Unlike times, counts don't depend on the machine's load, so they show a change of 1%. They do depend on the versions of
Python, the dependencies and the server, so compare only the figures of one run. Work inside C functions is not counted.
Needs the binary of the newest server, as the tests do. `counts_client.py` has the works.

    python -m benchmarks.bench_counts [COMMIT] --max-growth 1 --explain "a sorted page"

`--guards` compares each call with its plain request (`repairs=False`) instead, in a class where no guard has anything
to do. It counts this version, or the given commit.
"""

import argparse
import json
import subprocess
import sys
import tempfile
from collections.abc import Callable
from functools import partial
from pathlib import Path

import weaviate
from benchmarks.bench_release import LAST_RELEASE, write_sources
from benchmarks.counts_client import WORKS, Counts, store_offers
from benchmarks.harness import ROOT, clean_environ, print_table
from tests.support import servers


def count_works(root: Path, url: str, pattern: str, *modes: str) -> dict[str, Counts]:
    """Count the works that match a pattern in a new process, with the sources under `root`."""
    environ = clean_environ() | {"PYTHONPATH": f"{root}:{root / 'generated'}"}
    command: list[str | Path] = [sys.executable, ROOT / "benchmarks" / "counts_client.py", url, pattern, *modes]
    printed = subprocess.check_output(command, env=environ)
    return {name: Counts(*counts) for name, counts in json.loads(printed).items()}


def compare_with_plain(count: Callable[..., dict[str, Counts]], explained: str | None) -> None:
    """Print the requests and instructions of each work, with workarounds and without them."""
    ours, plain, ours_async, plain_async = count(), count("plain"), count("asyncio"), count("asyncio", "plain")
    rows = [
        [name, *_beside_plain(ours[name], plain[name]), *_beside_plain(ours_async[name], plain_async[name])]
        for name in ours
    ]
    header = ["work", "requests", "instructions", "ratio", "asyncio: requests", "instructions", "ratio"]
    print_table(header, rows, f"Weaviate {servers.NEWEST} on loopback, counts of one call / with repairs=False")
    if explained:
        explain(ours[explained], plain[explained], "plain")


def _beside_plain(ours: Counts, plain: Counts) -> list[str]:
    instructions = f"{ours.instructions:,} / {plain.instructions:,}"
    return [f"{ours.requests} / {plain.requests}", instructions, f"{ours.instructions / plain.instructions:.2f}"]


def report(ours: dict[str, Counts], theirs: dict[str, Counts], commit: str) -> None:
    rows = [
        [name, *_cells(counts.calls, theirs[name].calls), *_cells(counts.instructions, theirs[name].instructions)]
        for name, counts in ours.items()
    ]
    header = ["work", "calls", commit, "change", "instructions", commit, "change"]
    print_table(header, rows, f"Weaviate {servers.NEWEST} on loopback, counts of one call")


def _cells(ours: int, theirs: int) -> list[str]:
    return [f"{ours:,}", f"{theirs:,}", f"{ours / theirs - 1:+.1%}"]


def explain(ours: Counts, theirs: Counts, commit: str) -> None:
    """Print the instructions of one work for each file."""
    files = sorted(ours.by_file | theirs.by_file, key=lambda file: ours.by_file.get(file, 0), reverse=True)
    rows = [[file, f"{ours.by_file.get(file, 0):,}", f"{theirs.by_file.get(file, 0):,}"] for file in files]
    print_table(["file", "instructions", commit], rows)


def growth(ours: Counts, theirs: Counts) -> float:
    """Return the growth of the calls or of the instructions in percent, whichever is higher."""
    return 100 * (max(ours.calls / theirs.calls, ours.instructions / theirs.instructions) - 1)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("commit", nargs="?")
    parser.add_argument("--guards", action="store_true", help="compare with repairs=False, also in asyncio")
    parser.add_argument("--only", default="", metavar="PATTERN", help="count the works whose name matches")
    parser.add_argument("--max-growth", type=float, metavar="PERCENT", help="fail if a count has grown by more")
    parser.add_argument("--explain", choices=WORKS, help="list the instructions of this work for each file")
    options = parser.parse_args()
    commit = options.commit or LAST_RELEASE

    with tempfile.TemporaryDirectory() as folder, servers.temporary(servers.NEWEST) as server:
        with weaviate.Client(server.url) as client:
            store_offers(client)
        if options.guards:
            root = write_sources(Path(folder), commit) if options.commit else ROOT
            compare_with_plain(partial(count_works, root, server.url, options.only), options.explain)
            return
        ours = count_works(ROOT, server.url, options.only)
        theirs = count_works(write_sources(Path(folder), commit), server.url, options.only)
    report(ours, theirs, commit)
    if options.explain:
        explain(ours[options.explain], theirs[options.explain], commit)
    if options.max_growth is not None:
        grown = [name for name in ours if growth(ours[name], theirs[name]) > options.max_growth]
        if grown:
            sys.exit(f"grown by more than {options.max_growth}%: {', '.join(grown)}")


if __name__ == "__main__":
    main()
