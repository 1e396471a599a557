"""Run the long form of tests/server/combinations: the matrix of arguments, the lives of objects, and shared tenants.

    python -m tests.programs.combinations 1.39 [--without-graphql]
    python -m tests.programs.combinations memory --deep

Each call meets each pair of values, with all containers. With --deep, each container meets each value and each pair.
The program prints what fails, and then exits with status 1.
"""

import argparse
import random
import sys
import time
import traceback
from itertools import product

from tests.server.combinations import tenant_runs
from tests.server.combinations.life_data import life_workbench
from tests.server.combinations.life_history import HABITS, failing_histories
from tests.server.combinations.matrix_calls import failing_cells
from tests.server.combinations.matrix_data import CLASSES
from tests.server.combinations.matrix_rules import refusals
from tests.server.combinations.matrix_scene import Matrix
from tests.server.combinations.matrix_table import ROWS, TABLE, all_pairs, single_values
from tests.server.combinations.tenant_owner import DEFINITION
from tests.server.combinations.workbench import MEMORY, workbench
from tests.server.text_model import serving_model
from tests.support import servers
from tests.support.back_ends import NO_GRAPHQL


def matrix(address, args):
    cells = []
    for call, row in TABLE.items():
        cells += all_pairs(call, refusals, args.seed)
        if args.deep:
            cells += single_values(call)
        for container in row.factors.get("container", ()):
            if args.deep and container in ROWS:
                cells += all_pairs(call, refusals, args.seed, [container])
    cells = random.Random(args.seed).sample(cells, len(cells))[: args.cells]
    with workbench(address, list(CLASSES.values())) as bench:
        return len(cells), failing_cells(Matrix(bench), cells)


def lives(address, args):
    first = 1000 * args.seed
    seeds = range(first, first + (200 if args.deep else 10))
    with life_workbench(address) as bench:
        return len(HABITS) * len(seeds), [each for habit in HABITS for each in failing_histories(bench, habit, seeds)]


def isolation(address, args):
    def at_once(workers, settings):
        seed = f"{args.seed} {workers} {settings}"
        tenant_runs.check_tenants_at_once(address, workers, settings, seed=seed, rounds=30 if args.deep else 3)

    def lookups():
        with workbench(address, [DEFINITION]) as bench:
            tenant_runs.check_cached_lookups(bench.admin, bench.wire.requests, tenant_runs.CACHING_QUERIES)

    runs = [(at_once, each) for each in product(tenant_runs.WORKERS, tenant_runs.settings_for(args.version, args.env))]
    if address != MEMORY:
        runs.append((lookups, ()))
    failures = []
    for check, arguments in runs:
        try:
            check(*arguments)
        except Exception:
            failures.append(f"{arguments}: {traceback.format_exc()}")
    return len(runs), failures


PARTS = {"matrix": matrix, "lives": lives, "isolation": isolation}


def run(address, args):
    """Run the chosen parts, and return the exit status."""
    status = 0
    for name in args.only:
        start = time.monotonic()
        cases, failures = PARTS[name](address, args)
        summary = f"{name}: {len(failures)} of {cases} cases failed in {time.monotonic() - start:.0f} s"
        print(*failures, summary, sep="\n", flush=True)
        if failures:
            status = 1
    return status


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("version", choices=["memory", "1.37", "1.39", servers.NEWEST])
    parser.add_argument("--without-graphql", dest="env", action="store_const", const=NO_GRAPHQL, default={})
    parser.add_argument("--only", nargs="+", choices=PARTS, default=PARTS)
    parser.add_argument("--cells", type=int, help="run only a sample of the matrix")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--deep", action="store_true", help="run many more cases")
    args = parser.parse_args()
    if args.version == "memory":
        if args.env:
            parser.error("--without-graphql needs the version of a server")
        return run(MEMORY, args)
    with serving_model() as model_env, servers.temporary(args.version, args.env | model_env) as server:
        return run(server.url, args)


if __name__ == "__main__":
    sys.exit(main())
