"""Migrate drawn pairs of class definitions: the long form of tests/server/migration/test_drawn_pairs.py.

    python -m tests.programs.migrate_pairs 1.39 FIRST_SEED LAST_SEED [--three-nodes]

`apply` must end with the wanted class and equal data, or delete nothing. The program prints each refusal and each
failure. After a failure, it exits with status 1.
"""

import argparse
import logging
import sys
import traceback
import warnings
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from functools import partial

import weaviate
from tests.programs.three_nodes import server_or_cluster
from tests.server.migration.class_pairs import Pair
from tests.server.migration.pair_runs import EXPECTED_WARNINGS, FINISHED, OBJECTS_ON_ONE_NODE, check_migration
from tests.server.migration.two_models import serving_models
from tests.support import servers

OBJECTS_ON_THREE_NODES = 31
"""A migration turns RQ on once there are ten values for each of several shards. Some pairs delete an object."""


def run(url, count, pair):
    try:
        with weaviate.Client(url) as client:
            outcome = check_migration(client, pair, count)
    except Exception:
        print(f"FAILED {pair}\n{traceback.format_exc()}", flush=True)
        return "failed"
    if outcome == FINISHED:
        return FINISHED
    print(f"refused {pair}: {outcome}", flush=True)
    return "refused"


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("version", choices=servers.VERSIONS)
    parser.add_argument("first", type=int, help="the first seed")
    parser.add_argument("last", type=int, help="the last seed")
    parser.add_argument("--three-nodes", action="store_true")
    parser.add_argument("--at-once", type=int, default=3, help="the number of migrations that run at the same time")
    args = parser.parse_args()
    logging.getLogger("weaviate").setLevel(logging.ERROR)
    warnings.filterwarnings("ignore", EXPECTED_WARNINGS)
    with (
        serving_models() as models,
        server_or_cluster(args.version, models.server_settings(args.version), three_nodes=args.three_nodes) as url,
        ThreadPoolExecutor(args.at_once) as pool,
    ):
        pairs = [Pair(seed, args.version, models) for seed in range(args.first, args.last + 1)]
        count = OBJECTS_ON_THREE_NODES if args.three_nodes else OBJECTS_ON_ONE_NODE
        outcomes = Counter(pool.map(partial(run, url, count), pairs))
    print(dict(outcomes))
    return 1 if outcomes["failed"] else 0


if __name__ == "__main__":
    sys.exit(main())
