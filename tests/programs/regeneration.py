"""Run the long form of tests/codegen/classes/regeneration: change drawn schemas, and generate their modules again.

    python -m tests.programs.regeneration 500 [--seed 1000]

The program needs no server. It prints each broken rule, and then exits with status 1.
"""

import argparse
import math
import sys
import tempfile
from pathlib import Path

from tests.codegen.classes.regeneration.schema_history import CHANGES, SOURCES, broken_rules


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("changes", type=int, help="the number of changes")
    parser.add_argument("--seed", type=int, default=1000, help="the seed of the first schema")
    args = parser.parse_args()
    histories = math.ceil(args.changes / CHANGES)
    failures = 0
    for seed in range(args.seed, args.seed + histories):
        with tempfile.TemporaryDirectory() as folder:
            for line in broken_rules(Path(folder), SOURCES[seed % len(SOURCES)], seed):
                print(line, flush=True)
                failures += 1
    print(f"{failures} broken rules in {histories * CHANGES} changes")
    return 1 if failures else 0


if __name__ == "__main__":
    sys.exit(main())
