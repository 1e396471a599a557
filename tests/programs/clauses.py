"""Run the long form of tests/server/clauses: drawn clauses, crossed with the calls that run a query.

    python -m tests.programs.clauses 1.39 [--api graphql] [--without-graphql]
    python -m tests.programs.clauses http --pairs

"file" and "http" are forms of local mode. The program prints what fails, and then exits with status 1.
"""

import argparse
import sys

from tests.search import modules
from tests.server.clauses.offers import LOCAL_FORMS, open_shop, server_settings
from tests.server.clauses.query_calls import AggregateTrial, GetTrial, basic_plans, drawn_plans, pair_plans, try_plans
from tests.support import servers
from tests.support.back_ends import NO_GRAPHQL


def run(address, providers, args):
    """Try queries and aggregates, and return the exit status."""
    status = 0
    with open_shop(address, providers, seed=args.seed, api=args.api) as shop:
        for name, kind in {"queries": GetTrial, "aggregates": AggregateTrial}.items():
            plans = [*basic_plans(shop, kind), *drawn_plans(kind, args.queries, seed=args.seed)]
            if args.pairs:
                plans += pair_plans(kind)
            report = try_plans(shop, kind, plans, seed=args.seed)
            print(*report.failures, f"calls of {len(plans)} {name}: {dict(report.outcomes)}", sep="\n", flush=True)
            if report.failures:
                status = 1
    return status


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("version", choices=[*LOCAL_FORMS, "1.39", servers.NEWEST])
    parser.add_argument("--without-graphql", dest="env", action="store_const", const=NO_GRAPHQL, default={})
    parser.add_argument("--api", choices=["auto", "graphql", "search"], default="auto")
    parser.add_argument("--queries", type=int, default=400)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--pairs", action="store_true", help="also try each pair of clauses with each kind of search")
    args = parser.parse_args()
    if args.env and args.version in LOCAL_FORMS:
        parser.error("--without-graphql needs the version of a server")
    with modules.serving() as providers:
        if args.version in LOCAL_FORMS:
            return run(args.version, providers, args)
        with servers.temporary(args.version, server_settings(providers) | args.env) as server:
            return run(server.url, providers, args)


if __name__ == "__main__":
    sys.exit(main())
