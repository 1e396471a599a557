"""Run the long form of tests/server/graphs: drawn selections of cross-references, against plain Python.

    python -m tests.programs.graphs 1.39 [--without-graphql] [--seed 2] [--cases 400]

From 1.39 on, some targets expire, and the program waits a minute for that. With --plain, the client has no workarounds,
which shows whether a server has the bug. The program prints the wrong answers, and then exits with status 1.
"""

import argparse
import sys
import tempfile
import time
from collections import Counter
from pathlib import Path

import weaviate
from tests.server.graphs import graph_data
from tests.server.graphs.graph_queries import run_case, wrong_cases
from tests.support import servers
from tests.support.back_ends import NO_GRAPHQL
from tests.support.tools import generated_module

KEEPS_EXPIRED_OBJECTS = {"OBJECTS_TTL_DELETE_SCHEDULE": "@every 24h"}


def run(client, folder, args):
    """Return the outcome of each case, by its seed."""
    has_expiry = args.version >= "1.35"
    families = [graph_data.PLAIN, graph_data.TENANTS, graph_data.TWINS]
    if has_expiry:
        families += [graph_data.EXPIRED_BY_DATE, graph_data.EXPIRED_BY_AGE]
    schema = {"classes": graph_data.definitions_of(families)}
    module = generated_module(folder / "graph_models.py", schema)
    client.schema.create(schema)
    graphs = graph_data.store_graphs(client, families, args.seed)
    if has_expiry:
        time.sleep(graph_data.SECONDS_TO_LIVE + 1)
    reader = client.with_options(repairs=not args.plain)
    first = 10_000 * args.seed
    return {seed: run_case(reader, module, graphs, seed) for seed in range(first, first + args.cases)}


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("version", choices=servers.VERSIONS)
    parser.add_argument("--without-graphql", dest="env", action="store_const", const=NO_GRAPHQL, default={})
    parser.add_argument("--plain", action="store_true")
    parser.add_argument("--cases", type=int, default=400)
    parser.add_argument("--seed", type=int, default=1)
    args = parser.parse_args()
    with (
        servers.temporary(args.version, args.env | KEEPS_EXPIRED_OBJECTS) as server,
        weaviate.Client(server.url) as client,
        tempfile.TemporaryDirectory() as folder,
    ):
        outcomes = run(client, Path(folder), args)
    wrong = wrong_cases(outcomes)
    print(*wrong, dict(Counter(outcome.verdict for outcome in outcomes.values())), sep="\n")
    return 1 if wrong else 0


if __name__ == "__main__":
    sys.exit(main())
