"""Run random sequences of writes by several writers around timeouts, and compare each with a plain client.

    python -m tests.programs.timeout_histories 3000

Each sequence runs with threads and with asyncio, and with and without requests that land late.
"""

import argparse
import itertools
import sys
from collections import Counter
from contextlib import closing

from tests.support.histories.calls import draw
from tests.support.histories.play import Stage
from tests.support.histories.verdict import describe, judge


def count(stage, seeds, *, in_threads, may_be_late):
    """Print how many histories have each fault and each limit. Return the outcomes that have a fault."""
    counts, faulty = Counter(), []
    for seed in seeds:
        outcome = stage.play(draw(seed), in_threads=in_threads, may_be_late=may_be_late)
        verdict = judge(outcome)
        counts.update(map(str, verdict.faults | verdict.limits))
        if verdict.faults:
            faulty.append((outcome, verdict))
    print(f"{in_threads=}, {may_be_late=}: {len(faulty)} of {len(seeds)} histories have a fault")
    for name, number in sorted(counts.items()):
        print(f"    {name} {number}")
    return faulty


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("histories", type=int)
    parser.add_argument("--first-seed", type=int, default=0)
    arguments = parser.parse_args()
    seeds = range(arguments.first_seed, arguments.first_seed + arguments.histories)
    faulty = []
    with closing(Stage()) as stage:
        for in_threads, may_be_late in itertools.product([False, True], repeat=2):
            faulty += count(stage, seeds, in_threads=in_threads, may_be_late=may_be_late)
    for outcome, verdict in faulty[:5]:
        print("", *(fault.value for fault in verdict.faults), describe(outcome), sep="\n")
    return 1 if faulty else 0


if __name__ == "__main__":
    sys.exit(main())
