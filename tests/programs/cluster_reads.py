"""Run the long form of tests/server/cluster_reads: drawn reads on three nodes, compared with plain Python.

    python -m tests.programs.cluster_reads 1.39 [--first 1000] [--seeds 125] [--only vector_groups facets]

Each seed draws one read of each of the 16 kinds. The program prints what fails, and then exits with status 1.
On 1.24, searches within a distance fail by a known bug of the server.
"""

import argparse
import logging
import sys
import tempfile
from collections import Counter
from pathlib import Path

from tests.server.cluster_reads.cluster_data import filled_cluster
from tests.server.cluster_reads.drawn_reads import KINDS, run_read


def run(cluster, kinds, seeds):
    """Print the failures and the number of each verdict, and return the exit status."""
    verdicts = Counter()
    status = 0
    for seed in seeds:
        for kind in kinds:
            outcome = run_read(cluster, kind, seed)
            verdicts[outcome.verdict] += 1
            if outcome.problem:
                print(outcome.problem, flush=True)
                status = 1
    print(f"{verdicts.total()} reads on {cluster.version}:")
    for verdict, count in verdicts.most_common():
        print(f"{count:6} {verdict}")
    return status


def main():
    kinds = {kind.__name__: kind for kind in KINDS}
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("version")
    parser.add_argument("--first", type=int, default=1000, help="the first seed")
    parser.add_argument("--seeds", type=int, default=125, help="the number of seeds")
    parser.add_argument("--only", nargs="+", choices=kinds, default=kinds, metavar="KIND")
    args = parser.parse_args()
    logging.disable(logging.WARNING)  # the client logs the errors of the known limits
    with tempfile.TemporaryDirectory() as folder, filled_cluster(args.version, Path(folder)) as cluster:
        return run(cluster, [kinds[name] for name in args.only], range(args.first, args.first + args.seeds))


if __name__ == "__main__":
    sys.exit(main())
