"""Store drawn sets of metadata by each kind of write, and read them with `with_all_properties` on each API.

    python -m tests.programs.open_keys 1.39 [--sets 500] [--seed 2] [--three-nodes]

Each value must be stored as it was given, and a query must return what `get_by_id` does. The only exceptions are those
that the manual names. The program prints each other difference, and then exits with status 1.
"""

import argparse
import sys
from contextlib import ExitStack

import weaviate
from tests.programs.three_nodes import server_or_cluster
from tests.server.classes.metadata_sets import WRITES, differences
from tests.support.servers import FIRST_WITHOUT_GRAPHQL


def run(url, args):
    """Try each kind of write, and return the exit status."""
    apis = ["search", "graphql"] if args.version >= FIRST_WITHOUT_GRAPHQL else ["graphql"]
    status = 0
    with ExitStack() as stack:
        clients = {
            api: stack.enter_context(weaviate.Client(url, additional_config=weaviate.Config(query_api=api)))
            for api in apis
        }
        for number, write in enumerate(WRITES):
            name = f"Note{number}"
            lines = differences(clients, name, write, count=args.sets, seed=args.seed)
            clients["graphql"].schema.delete_class(name)
            print(*lines, f"{write}: {len(lines)} differences in {args.sets} sets", sep="\n", flush=True)
            if lines:
                status = 1
    return status


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("version")
    parser.add_argument("--sets", type=int, default=500)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--three-nodes", action="store_true")
    args = parser.parse_args()
    with server_or_cluster(args.version, {}, three_nodes=args.three_nodes) as url:
        return run(url, args)


if __name__ == "__main__":
    sys.exit(main())
