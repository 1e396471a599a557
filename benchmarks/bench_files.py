"""Large imports next to an earlier release: `python -m benchmarks.bench_files [COMMIT] [--rows N...]`.

Needs the binary of the newest server, as the tests do. The rows have texts, numbers, a boolean and a date. They go into
a class that has these types, and into a new class. Each import runs in a new process, and the releases take turns.
Only the client is measured: its CPU time during the import, and the peak of its memory. That peak includes the dicts or
the dataframe, so the table also has how much the import adds to the peak. `--sources` chooses the sources.
"""

import argparse
import compileall
import csv
import json
import random
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from datetime import date, timedelta
from importlib import import_module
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

FILES = {
    "dicts": "stock.jsonl",
    "csv": "stock.csv",
    "excel": "stock.xlsx",
    "parquet": "stock.parquet",
    "pandas": "stock.parquet",
    "polars": "stock.parquet",
}
"""The file of each source. Dicts and dataframes are read from it before the clock starts."""

PROGRAM = """
import json, resource, sys, time

url, kind, source, *sys.path[:0] = sys.argv[1:]
import weaviate

def peak():
    if sys.platform == "darwin":
        return resource.getrusage(resource.RUSAGE_SELF).ru_maxrss / 2**20
    with open("/proc/self/status") as status:  # on Linux, ru_maxrss starts at the memory of the parent
        return next(int(line.split()[1]) for line in status if line.startswith("VmHWM")) / 2**10

if kind == "dicts":
    with open(source) as file:
        source = [json.loads(line) for line in file]
elif kind in ("pandas", "polars"):
    source = __import__(kind).read_parquet(source)

client = weaviate.Client(url)
before, started = peak(), time.process_time()
result = client.batch.import_objects(source, "Stock", progress=False)
print(result.stored, time.process_time() - started, peak(), peak() - before)
"""


class Source(NamedTuple):
    """A key of `FILES`, its file, and the number of rows."""

    kind: str
    path: Path
    rows: int


class Cost(NamedTuple):
    """The CPU seconds of an import, the megabytes of its process, and how many of them the import has added."""

    seconds: float
    megabytes: float
    added: float


def mixed_rows(count: int) -> Iterator[dict[str, object]]:
    """Yield `count` rows, which are the same in each run."""
    chance = random.Random(1)
    for number in range(count):
        price = chance.randrange(100_000) / 100
        day = date(2015, 1, 1) + timedelta(days=chance.randrange(3650))
        fresh = chance.choice([True, False])
        values = [f"Tea, blend {number}", chance.choice(CITIES), chance.randrange(5000), price, fresh, day]
        yield dict(zip(TYPES, values, strict=True))


def write_rows(path: Path, count: int) -> None:
    """Write `count` mixed rows in the format that the suffix of `path` names."""
    rows = mixed_rows(count)
    if path.suffix == ".parquet":
        arrow, parquet = import_module("pyarrow"), import_module("pyarrow.parquet")
        parquet.write_table(arrow.Table.from_pylist(list(rows)), path)
    elif path.suffix == ".xlsx":
        book = import_module("openpyxl").Workbook(write_only=True)
        sheet = book.create_sheet()
        sheet.append(list(TYPES))
        for row in rows:
            sheet.append(list(row.values()))
        book.save(path)
    elif path.suffix == ".jsonl":
        with path.open("w", encoding="utf-8") as file:
            file.writelines(json.dumps(row | {"delivered": f"{row['delivered']}T00:00:00Z"}) + "\n" for row in rows)
    else:
        with path.open("w", encoding="utf-8", newline="") as file:
            writer = csv.DictWriter(file, list(TYPES))
            writer.writeheader()
            writer.writerows(row | {"fresh": json.dumps(row["fresh"])} for row in rows)


def source_in(folder: Path, kind: str, count: int) -> Source:
    """Return a source of `count` rows. Write its file unless another source has."""
    path = folder / f"{count}-{FILES[kind]}"
    if not path.exists():
        write_rows(path, count)
    return Source(kind, path, count)


def measure(url: str, root: Path, source: Source, *, is_typed: bool) -> Cost:
    """Import a source with the release whose sources are in `root`, and delete the class again."""
    with weaviate.Client(url) as client:
        if is_typed:
            properties = [{"name": name, "dataType": [data_type]} for name, data_type in TYPES.items()]
            client.schema.create_class({"class": "Stock", "vectorizer": "none", "properties": properties})
        arguments: list[str | Path] = [url, source.kind, source.path, root, root / "generated"]
        done = subprocess.run([sys.executable, "-c", PROGRAM, *arguments], capture_output=True, check=True)
        stored, *figures = done.stdout.split()
        assert int(stored) == source.rows
        client.schema.delete_class("Stock")
    return Cost(*map(float, figures))


def compare(url: str, roots: list[Path], source: Source, rounds: int, *, is_typed: bool) -> list[str]:
    """Return the row of the table for one source and one kind of class."""
    costs: dict[Path, list[Cost]] = {root: [] for root in roots}
    for _, root in product(range(rounds), roots):
        costs[root].append(measure(url, root, source, is_typed=is_typed))
    ours, theirs = (Cost(*map(median, zip(*costs[root], strict=True))) for root in roots)
    title = f"{source.kind}, {source.rows:,} rows, {'typed' if is_typed else 'new'} class"
    times = [f"{figure:.2f}" for figure in (ours.seconds, theirs.seconds, ours.seconds / theirs.seconds)]
    sizes = [f"{figure:.1f}" for figure in (ours.megabytes, theirs.megabytes, ours.added, theirs.added)]
    return [title, *times, *sizes]


def main() -> None:
    parser = argparse.ArgumentParser(description="Measure large imports next to an earlier release.")
    parser.add_argument("commit", nargs="?", default=LAST_RELEASE)
    parser.add_argument("--rows", type=int, nargs="+", default=[100_000], help="the sizes of the sources")
    parser.add_argument("--sources", nargs="+", choices=FILES, default=list(FILES), help="default: all")
    parser.add_argument("--rounds", type=int, default=3, help="the number of imports for each figure")
    options = parser.parse_args()
    rows: list[list[str]] = []
    with tempfile.TemporaryDirectory() as temporary, servers.temporary(servers.NEWEST) as server:
        roots = [ROOT, write_sources(Path(temporary), options.commit)]
        for root, package in product(roots, ("weaviate", "generated")):
            compileall.compile_dir(root / package, quiet=1)  # or the release without bytecode would seem slower
        for count, kind in product(options.rows, options.sources):
            source = source_in(Path(temporary), kind, count)
            rows += [compare(server.url, roots, source, options.rounds, is_typed=each) for each in (True, False)]
    header = ["", "CPU seconds", options.commit, "ratio", "MB", options.commit, "added MB", options.commit]
    print_table(
        header,
        rows,
        f"The client's costs with Weaviate {servers.NEWEST} on loopback, medians of {options.rounds} rounds",
    )


if __name__ == "__main__":
    main()
