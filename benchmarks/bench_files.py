"""Imports of large CSV files next to an earlier release: `python -m benchmarks.bench_files [--rows N...] [COMMIT]`.

Needs the binary of a server of 1.39, as the tests do. The rows have texts, numbers, a boolean and a date. They go into
a class that has these types, and into a new class. Each import runs in a new process, and the releases take turns.
Only the client is measured: its CPU time during the import, and the peak of its memory.
"""

from __future__ import annotations

import argparse
import csv
import random
import subprocess
import sys
import tempfile
from datetime import date, timedelta
from itertools import product
from pathlib import Path
from statistics import median
from typing import NamedTuple

import weaviate
from benchmarks.bench_release import LAST_RELEASE, write_sources
from benchmarks.harness import ROOT, print_table
from tests.support import servers

TYPES = {"name": "text", "city": "text", "quantity": "int", "price": "number", "fresh": "boolean", "delivered": "date"}
CITIES = ("Leeds", "Málaga", "Köln", "York", "Åre")

PROGRAM = """
import resource, sys, time

url, path, *sys.path[:0] = sys.argv[1:]
import weaviate

client = weaviate.Client(url)
started = time.process_time()
result = client.batch.import_objects(path, "Stock", progress=False)
seconds = time.process_time() - started
peak = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss / (2**20 if sys.platform == "darwin" else 2**10)
print(result.stored, seconds, peak)
"""


class Cost(NamedTuple):
    """The CPU seconds of an import, and the megabytes of its process."""

    seconds: float
    megabytes: float


def write_rows(path: Path, count: int) -> None:
    """Write a CSV file of `count` mixed rows, which are the same in each run."""
    chance = random.Random(1)
    with path.open("w", encoding="utf-8", newline="") as file:
        writer = csv.writer(file)
        writer.writerow(TYPES)
        for number in range(count):
            price = chance.randrange(100_000) / 100
            day = date(2015, 1, 1) + timedelta(days=chance.randrange(3650))
            fresh = chance.choice(["true", "false"])
            writer.writerow([f"Tea, blend {number}", chance.choice(CITIES), chance.randrange(5000), price, fresh, day])


def measure(url: str, root: Path, path: Path, count: int, *, is_typed: bool) -> Cost:
    """Import a file with the release whose sources are in `root`, and delete the class again."""
    with weaviate.Client(url) as client:
        if is_typed:
            properties = [{"name": name, "dataType": [data_type]} for name, data_type in TYPES.items()]
            client.schema.create_class({"class": "Stock", "vectorizer": "none", "properties": properties})
        command: list[str | Path] = [sys.executable, "-c", PROGRAM, url, path, root, root / "generated"]
        stored, seconds, megabytes = subprocess.run(command, capture_output=True, check=True).stdout.split()
        assert int(stored) == count
        client.schema.delete_class("Stock")
    return Cost(float(seconds), float(megabytes))


def compare(url: str, roots: list[Path], path: Path, count: int, rounds: int, *, is_typed: bool) -> list[str]:
    """Return the row of the table for one file and one kind of class."""
    costs: dict[Path, list[Cost]] = {root: [] for root in roots}
    for _, root in product(range(rounds), roots):
        costs[root].append(measure(url, root, path, count, is_typed=is_typed))
    ours, theirs = (Cost(*map(median, zip(*costs[root], strict=True))) for root in roots)
    title = f"{count:,} rows, {'typed' if is_typed else 'new'} class"
    times = [f"{figure:.2f}" for figure in (ours.seconds, theirs.seconds, ours.seconds / theirs.seconds)]
    return [title, *times, f"{ours.megabytes:.0f}", f"{theirs.megabytes:.0f}"]


def main() -> None:
    parser = argparse.ArgumentParser(description="Measure imports of CSV files next to an earlier release.")
    parser.add_argument("commit", nargs="?", default=LAST_RELEASE)
    parser.add_argument("--rows", type=int, nargs="+", default=[100_000, 1_000_000], help="the sizes of the files")
    parser.add_argument("--rounds", type=int, default=3, help="the number of imports for each figure")
    options = parser.parse_args()
    rows: list[list[str]] = []
    with tempfile.TemporaryDirectory() as temporary, servers.temporary("1.39") as server:
        roots = [ROOT, write_sources(Path(temporary), options.commit)]
        path = Path(temporary) / "stock.csv"
        for count in options.rows:
            write_rows(path, count)
            rows += [compare(server.url, roots, path, count, options.rounds, is_typed=each) for each in (True, False)]
    header = ["", "CPU seconds", options.commit, "ratio", "MB", options.commit]
    print_table(header, rows, f"The client's costs with Weaviate 1.39 on loopback, medians of {options.rounds} rounds")


if __name__ == "__main__":
    main()
