"""Run the long form of tests/server/restores: drawn data comes back from exports, backups and files of failed rows.

    python -m tests.programs.restores 1.39 [--first 1000] [--count 100]

Each seed is one restore. The program prints what fails, and then exits with status 1.
"""

import argparse
import sys
import time
import traceback

from tests.server.restores.bad_days import BAD_DAYS, check_restore
from tests.server.text_model import serving_model
from tests.support import local_mode, servers

MANY_BOOKS = 1100
"""More rows than an import buffers."""


def run(url, seeds, *, has_module):
    """Restore once for each seed, and return the exit status."""
    start = time.monotonic()
    failures = 0
    for seed in seeds:
        bad_day = list(BAD_DAYS)[seed % len(BAD_DAYS)]
        books = MANY_BOOKS if seed % 11 == 10 else 8
        try:
            check_restore(url, bad_day, seed, has_module=has_module, books=books)
        except Exception:
            failures += 1
            print(f"seed {seed}, {bad_day}: {traceback.format_exc()}", flush=True)
    print(f"{failures} of {len(seeds)} restores failed in {time.monotonic() - start:.0f} s")
    return 1 if failures else 0


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("version", choices=["memory", "1.39", servers.NEWEST])
    parser.add_argument("--first", type=int, default=1000, help="the first seed")
    parser.add_argument("--count", type=int, default=100)
    args = parser.parse_args()
    seeds = range(args.first, args.first + args.count)
    if args.version == "memory":
        with local_mode.serving({}) as url:
            return run(url, seeds, has_module=False)
    with serving_model() as settings, servers.temporary(args.version, settings) as server:
        return run(server.url, seeds, has_module=True)


if __name__ == "__main__":
    sys.exit(main())
