"""Imports with `Embed`: next to a function of one row, next to the last release on a distant server, and their memory.

The provider is a stand-in that waits in each call, and the server is `stub_server.c`. Each import has a process of its
own, and runs once. For the memory, the provider does not wait. The imports to the distant server run several times.
That server is a real one behind a relay, so it needs the binary of the newest server.

    python -m benchmarks.bench_embed --rows 200 --distant 500 --rounds 1 --streamed 1000 5000
"""

import argparse
import sys
import tempfile
from pathlib import Path
from statistics import median
from typing import NamedTuple

import weaviate
from benchmarks.bench_release import LAST_RELEASE, write_sources
from benchmarks.bench_server import WITHOUT_SLOW_INDEXES
from benchmarks.harness import ROOT, Case, print_table, stub_server
from tests.support import servers
from tests.support.relay import Relay

CALL_SECONDS = 0.05
FAST_CALL_SECONDS = (0.001, 0.01)
ROUND_TRIP = 0.2
DIMENSIONS = 384
EMBED = 'weaviate.Embed(provider, "title")'
ONE_ROW = 'lambda row: provider([row["title"]])[0]'

IMPORT = """
import resource
import sys
import time

sys.path[:0] = sys.argv[1:]
import weaviate

calls = 0

def provider(texts):
    global calls
    calls += 1
    time.sleep({wait})
    return [[len(text) / 64] * {dimensions} for text in texts]

with weaviate.Client({url!r}) as client:
    client.batch.import_objects([dict(title="Warm-up")], "Article")
    rows = (dict(title=f"Article {{number}} about the tides") for number in range({rows}))
    started = time.perf_counter()
    assert client.batch.import_objects(rows, "Article", vector={vector}).stored == {rows}
    print(calls, time.perf_counter() - started, resource.getrusage(resource.RUSAGE_SELF).ru_maxrss / 1024)
"""


class Run(NamedTuple):
    """The calls of the provider, the wall time and the peak memory of one import."""

    calls: int
    seconds: float
    megabytes: float


def main() -> None:
    """Print the three tables."""
    parser = argparse.ArgumentParser(description="Measure imports that call an embedding provider.")
    parser.add_argument("--rows", type=int, default=2000, help="the number of rows for the time")
    parser.add_argument("--streamed", type=int, nargs="+", default=[10_000, 100_000], help="those for the memory")
    parser.add_argument("--distant", type=int, default=3000, help="those for the distant server")
    parser.add_argument("--rounds", type=int, default=3, help="the number of rounds for the distant server")
    options = parser.parse_args()
    with stub_server() as url:
        print_times(url, options.rows)
        print_memory(url, options.streamed)
    with servers.temporary(servers.NEWEST) as server, weaviate.Client(server.url) as client:
        client.schema.create_class({"class": "Article", **WITHOUT_SLOW_INDEXES})
        print_distant(server.url, options.distant, options.rounds)


def print_times(url: str, count: int) -> None:
    """Print the calls and the time of both ways to embed."""
    base = measure(url, ONE_ROW, count, CALL_SECONDS)
    runs = {"function of one row": base, "Embed": measure(url, EMBED, count, CALL_SECONDS)}
    rows = [
        [name, f"{run.calls:,}", f"{run.seconds:.2f}", f"{run.seconds / base.seconds:.3f}"]
        for name, run in runs.items()
    ]
    title = f"{count:,} rows, with a provider that takes {1000 * CALL_SECONDS:.0f} ms for each call"
    print_table(["", "calls", "seconds", "ratio"], rows, title)


def print_distant(url: str, count: int, rounds: int) -> None:
    """Print the time with fast models and a distant server, next to the last release. The releases take turns."""
    rows: list[list[str]] = []
    with tempfile.TemporaryDirectory() as folder, Relay(url, round_trip=ROUND_TRIP, keeps_idle=True) as relay:
        roots = ROOT, write_sources(Path(folder), LAST_RELEASE)
        for wait in FAST_CALL_SECONDS:
            pairs = [[measure(relay.url, EMBED, count, wait, root).seconds for root in roots] for _ in range(rounds)]
            ours, theirs = (median(seconds) for seconds in zip(*pairs, strict=True))
            rows.append([f"{1000 * wait:.0f} ms", f"{ours:.2f}", f"{theirs:.2f}", f"{ours / theirs:.2f}"])
    title = f"{count:,} rows, with a fast model and a server that is {1000 * ROUND_TRIP:.0f} ms away, in seconds"
    print_table(["each call", "ours", LAST_RELEASE, "ratio"], rows, title)


def print_memory(url: str, counts: list[int]) -> None:
    """Print the peak memory for each number of rows, and its growth since the first."""
    peaks = {count: measure(url, EMBED, count, wait=0).megabytes for count in counts}
    rows = [[f"{count:,}", f"{peak:.1f}", f"{peak - peaks[counts[0]]:.1f}"] for count, peak in peaks.items()]
    print_table(["rows", "peak", "growth"], rows, f"Streamed rows with Embed and {DIMENSIONS} floats, memory in MB")


def measure(url: str, vector: str, count: int, wait: float, root: Path = ROOT) -> Run:
    """Import rows in a new process, with the sources in `root`. `vector` is the code of that argument."""
    program = IMPORT.format(url=url, vector=vector, rows=count, wait=wait, dimensions=DIMENSIONS)
    case = Case(vector, [sys.executable, "-c", program, root, root / "generated"])
    case.run()
    calls, seconds, megabytes = case.printed[0].split()
    return Run(int(calls), float(seconds), float(megabytes))


if __name__ == "__main__":
    main()
