"""Cancel imports at a drawn moment, run them again, and count the objects that a vector search misses.

    python -m tests.programs.cut_imports 1.39 100 [--first SEED] [--cores 16] [--shards 3] [--max-connections 8]

Each class is searched after the second run, after `schema.repair_index`, and after the index's cleanup. The second run
sends --workers requests at once, and makes no repair with --without-repairs.

A server cuts off as many inserts as it has workers, so --cores lets it behave like a larger machine. With fewer
connections, more nodes of an hnsw graph have upper layers, and so more cuts isolate a node. The exit status is 1 if
`repair_index` or the cleanup has made a loss larger.
"""

import argparse
import asyncio
import logging
import sys
import time
import warnings
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from functools import partial
from random import Random
from uuid import UUID

import weaviate
from tests.support import servers
from tests.support.definitions import prop, rows

OBJECTS, DIMENSIONS = 1400, 64
CLEANUP_SECONDS = 30


class Trial:
    def __init__(self, url, arguments, seed):
        self.arguments = arguments
        self.url, self.name = url, f"Cut{seed}"
        self.client = weaviate.Client(url)
        self.random = Random(seed)
        self.losses = []
        self.has_failed = False
        self.client.schema.create_class(
            {
                "class": self.name,
                "vectorizer": "none",
                "vectorIndexConfig": {
                    "cleanupIntervalSeconds": CLEANUP_SECONDS,
                    "maxConnections": arguments.max_connections,
                },
                "shardingConfig": {"desiredCount": arguments.shards},
                "properties": [prop("number", "int")],
            }
        )

    def vector(self):
        return [self.random.random() - 0.5 for _ in range(DIMENSIONS)]

    def count_loss(self):
        """Search for all objects from three places. A search in an isolated component misses nearly all."""
        query = self.client.query.get(self.name, ["number"]).with_limit(2 * OBJECTS)
        found = max(len(rows(query.copy().with_near_vector(self.vector()))) for _ in range(3))
        self.losses.append(OBJECTS - found)

    async def cancel_import(self, objects):
        async with weaviate.AsyncClient(self.url) as client:
            task = asyncio.create_task(client.batch.import_objects(objects, self.name, vector="vector"))
            last = objects[self.random.randrange(100, 1000)]["id"]
            while not await client.data_object.exists(last, class_name=self.name):
                await asyncio.sleep(0.002)
            await asyncio.sleep(0.08 * self.random.random())
            task.cancel()
            with suppress(asyncio.CancelledError):
                await task
        await asyncio.sleep(0.2)

    def run(self):
        objects = [
            {"id": str(UUID(int=self.random.getrandbits(128))), "number": number, "vector": self.vector()}
            for number in range(OBJECTS)
        ]
        asyncio.run(self.cancel_import(objects))
        second = self.client.with_options(repairs=not self.arguments.without_repairs)
        second.batch.configure(num_workers=self.arguments.workers, callback=None)
        self.has_failed = bool(second.batch.import_objects(objects, self.name, vector="vector").failed)
        self.count_loss()
        repaired = self.client.schema.repair_index(self.name)
        self.count_loss()
        lost = f"{self.losses[0]} lost{' and reported' if self.has_failed else ''}"
        print(f"{self.name}: {lost}, {len(repaired)} written, {self.losses[1]} left", flush=True)
        return self


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("version")
    parser.add_argument("cuts", type=int)
    parser.add_argument("--first", type=int, default=0)
    parser.add_argument("--cores", default="2")
    parser.add_argument("--shards", type=int, default=1)
    parser.add_argument("--max-connections", type=int, default=32)
    parser.add_argument("--workers", type=int, default=1)
    parser.add_argument("--without-repairs", action="store_true")
    arguments = parser.parse_args()
    logging.disable(logging.WARNING)
    warnings.simplefilter("ignore")
    with servers.temporary(arguments.version, {"GOMAXPROCS": arguments.cores}) as server:
        new_trial = partial(Trial, server.url, arguments)
        seeds = range(arguments.first, arguments.first + arguments.cuts)
        with ThreadPoolExecutor(2) as pool:  # one repairs while the other confirms its gaps
            trials = list(pool.map(lambda seed: new_trial(seed).run(), seeds))
        time.sleep(2 * CLEANUP_SECONDS)
        for trial in trials:
            trial.count_loss()
    silent = [trial.losses[0] for trial in trials if not trial.has_failed]
    print(f"{len(trials) - len(silent)} second runs reported failed rows. The others lack {sum(silent)} objects")
    for stage, title in enumerate(["after the second run", "after repair_index", "after the cleanup"]):
        losses = [trial.losses[stage] for trial in trials]
        print(
            f"{title}: {sum(map(bool, losses))} of {len(losses)} lack objects, {sum(losses)} in all, at most {max(losses)}"
        )
    return int(any(max(trial.losses[1:]) > trial.losses[0] for trial in trials))


if __name__ == "__main__":
    sys.exit(main())
