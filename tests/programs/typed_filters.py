"""Run the long form of tests/server/classes/test_drawn_filters.py: drawn typed filters, compared with plain Python.

    python -m tests.programs.typed_filters 1.39 [--api graphql] [--first 1000] [--seeds 50] [--three-nodes]
        [--lowered] [--texts]

Each seed draws a class and 20 filters, and runs each in a list, a page, a count, a sum, an iteration, an update and
a delete. Every fourth class has more objects than a workaround's sample. On three nodes, the classes have three shards with two
replicas each. With `--lowered`, the client has the thresholds of `lowered_thresholds.py`, so that these classes take
the paths of large ones. `--texts` draws only texts that the server splits, also in ranges.
The version "memory" is local mode. The program prints each difference, and then exits with status 1.
"""

import argparse
import sys
import warnings
from contextlib import nullcontext

import weaviate
from tests.programs.three_nodes import server_or_cluster
from tests.search.lowered_thresholds import LOWERED
from tests.search.program_parts import lowered
from tests.server.classes.drawn_filters import SPLIT_TEXTS, differences
from weaviate.local.exchange import VERSION

FILTERS = 20
ON_A_CLUSTER = {"shardingConfig": {"desiredCount": 3}, "replicationConfig": {"factor": 2}}


def run(client, version, seeds, settings):
    """Print the differences, and return the exit status."""
    found = 0
    for seed in seeds:
        objects = 24 if seed % 4 else 260
        for line in differences(client, version, seed, filters=FILTERS, objects=objects, **settings):
            print(line, flush=True)
            found += 1
    print(f"{found} differences in {len(seeds) * FILTERS} filters")
    return int(found > 0)


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("version")
    parser.add_argument("--api", choices=["auto", "graphql", "search"], default="auto", help="the API for queries")
    parser.add_argument("--first", type=int, default=1000, help="the first seed")
    parser.add_argument("--seeds", type=int, default=50, help="the number of seeds")
    parser.add_argument("--three-nodes", action="store_true")
    parser.add_argument("--lowered", action="store_true", help="lower the client's thresholds")
    parser.add_argument("--texts", action="store_true", help="draw only conditions on split texts and on one int")
    args = parser.parse_args()
    warnings.filterwarnings("ignore", "Weaviate can count a few old versions")  # before 1.37. The count is checked
    is_local = args.version == "memory"
    server = nullcontext(":memory:") if is_local else server_or_cluster(args.version, {}, three_nodes=args.three_nodes)
    seeds = range(args.first, args.first + args.seeds)
    with server as url, weaviate.Client(url, additional_config=weaviate.Config(query_api=args.api)) as client:
        settings = (ON_A_CLUSTER if args.three_nodes else {}) | ({"columns": SPLIT_TEXTS} if args.texts else {})
        with lowered(LOWERED if args.lowered else {}):
            return run(client, VERSION if is_local else args.version, seeds, settings)


if __name__ == "__main__":
    sys.exit(main())
