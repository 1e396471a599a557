"""The time and memory from the start of a process to its first result, next to weaviate-client 4.

Each program imports its client, connects, and searches for ten objects. It runs in an environment with only what that
client needs. Needs the binary of the newest server, as the tests do.

    python -m benchmarks.bench_start --rounds 3
"""

import argparse
import sys
import time
from statistics import median

from benchmarks.bench_server import Table, server
from benchmarks.harness import Case, environment, print_table
from benchmarks.server_client import DIMENSIONS
from tests.support import servers

UNTYPED = """
import weaviate
client = weaviate.Client({url!r})
query = client.query.get("Article", ["title"]).with_near_vector({{"vector": [0.5] * {dimensions}}})
rows = query.with_limit(10).do()["data"]["Get"]["Article"]
"""
TYPED = """
import weaviate
from weaviate import classes as wv
class Article(wv.Model):
    __collection__ = "Article"
    additional = wv.Additional()
    title = wv.Text("title")
client = weaviate.Client({url!r})
rows = client.query.get(Article).with_near_vector([0.5] * {dimensions}).with_limit(10).do()
"""
VERSION_4 = """
import weaviate
client = weaviate.connect_to_local("127.0.0.1", {port}, {grpc_port}, skip_init_checks=True)
articles = client.collections.use("Article")
rows = articles.query.near_vector([0.5] * {dimensions}, limit=10, return_properties=["title"]).objects
"""
REPORT = """
import time
print(time.time(), time.process_time(), flush=True)
assert len(rows) == 10
import os, subprocess
subprocess.run(["ps", "-o", "rss=", "-p", str(os.getpid())], check=True)
client.close()
"""
PROGRAMS = {"ours": ("bench", UNTYPED), "ours, typed": ("bench", TYPED), "v4": ("v4", VERSION_4)}


def main() -> None:
    """Print a row for each program."""
    parser = argparse.ArgumentParser(description="Measure the start of a process, up to its first result.")
    parser.add_argument("--rounds", type=int, default=15)
    options = parser.parse_args()
    release = servers.release_for(servers.NEWEST)
    if release is None:
        sys.exit(f"there is no binary of Weaviate {servers.NEWEST}: scripts/servers downloads it")
    with server(release, Table("", (), ())) as (_, (url, grpc_port)):
        values = {"url": url, "port": url.rpartition(":")[2], "grpc_port": grpc_port, "dimensions": DIMENSIONS}
        cases = [
            Case(name, [environment(folder), "-I", "-c", program.format(**values) + REPORT])
            for name, (folder, program) in PROGRAMS.items()
        ]
        _, *rounds = [[figures_of(case) for case in cases] for _ in range(1 + options.rounds)]  # the first fills caches
    medians = [[median(each) for each in zip(*figures, strict=True)] for figures in zip(*rounds, strict=True)]
    rows = [[case.name, *_with_ratios(figures, medians[-1])] for case, figures in zip(cases, medians, strict=True)]
    title = f"Weaviate {release} without GraphQL, from the start of a process to its first result, medians"
    print_table(["", "wall ms", "ratio", "CPU ms", "ratio", "MB", "ratio"], rows, title)


def figures_of(case: Case) -> list[float]:
    """Run a program. Return its wall and CPU time up to its result in milliseconds, and its resident memory in MB."""
    started = time.time()
    case.run()
    finished, cpu, kilobytes = map(float, case.printed[-1].split())
    return [1000 * (finished - started), 1000 * cpu, kilobytes / 1024]


def _with_ratios(figures: list[float], theirs: list[float]) -> list[str]:
    return [cell for own, other in zip(figures, theirs, strict=True) for cell in (f"{own:.0f}", f"{own / other:.2f}")]


if __name__ == "__main__":
    main()
