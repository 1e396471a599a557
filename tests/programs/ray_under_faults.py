"""Import a Ray dataset while one of two workers is killed, then read it back with Ray and compare.

    python -m tests.programs.ray_under_faults VERSION [COUNT]

VERSION is a server version, such as 1.39. Every row must be stored once, with its vector, and a vector search must find
it. Takes a minute or two.
"""

import os
import signal
import sys
import tempfile
import threading
import time
from pathlib import Path
from typing import Any

import numpy as np
import ray.data

import weaviate
from tests.support import ray_cluster, servers
from tests.support.indexes import assert_searchable
from weaviate.ray import WeaviateDatasink, WeaviateDatasource

DIMENSIONS = 128
TASKS = 20
KILL_AFTER = 0.2
"""Seconds that a task runs before its worker is killed."""


class WatchedDatasink(WeaviateDatasink):
    """Has a file for each task that runs. Its name is the id of the process."""

    def __init__(self, folder: Path, *arguments: Any, **options: Any) -> None:
        super().__init__(*arguments, **options)
        self._folder = folder

    def write(self, blocks: Any, ctx: Any) -> Any:
        file = self._folder / str(os.getpid())
        file.touch()
        result = super().write(blocks, ctx)
        file.unlink()
        return result


def embed(batch: dict[str, Any]) -> dict[str, Any]:
    """Return rows whose vectors follow from their numbers."""
    return {"number": batch["id"], "embedding": vectors(batch["id"])}


def vectors(numbers: Any) -> Any:
    return np.sin(np.outer(numbers + 1, np.arange(1, DIMENSIONS + 1))).astype("float32")


def kill_a_worker(folder: Path) -> None:
    while True:
        running = set(folder.iterdir())
        time.sleep(KILL_AFTER)
        if still_running := running & set(folder.iterdir()):
            os.kill(int(still_running.pop().name), signal.SIGKILL)
            return


def main() -> None:
    version, count = sys.argv[1], int(sys.argv[2]) if len(sys.argv) > 2 else 200_000
    with servers.temporary(version) as server, tempfile.TemporaryDirectory() as tasks:
        with ray_cluster.running(500 * 2**20), weaviate.Client(server.url) as client:
            write(client, count, Path(tasks))
            is_whole = read(client, count)
            if count <= 1000 * TASKS:  # only a larger task checks the index when it is repeated
                client.schema.repair_index("Article")
            assert_searchable(client, "Article")
    sys.exit(0 if is_whole else 1)


def write(client: weaviate.Client, count: int, tasks: Path) -> None:
    client.schema.create_class({"class": "Article", "vectorIndexType": "flat"})
    killer = threading.Thread(target=kill_a_worker, args=(tasks,), daemon=True)
    killer.start()
    sink = WatchedDatasink(tasks, client, "Article", vector="embedding")
    started = time.monotonic()
    ray.data.range(count, override_num_blocks=TASKS).map_batches(embed).write_datasink(sink, concurrency=2)
    killer.join()
    print(f"{count} rows written in {time.monotonic() - started:.1f} s, {len(list(tasks.iterdir()))} task was killed")


def read(client: weaviate.Client, count: int) -> bool:
    """Return True if each row is stored once, with its vector."""
    started = time.monotonic()
    source = WeaviateDatasource(client, "Article", vectors=True)
    rows = ray.data.read_datasource(source, concurrency=2).map_batches(compare).to_pandas()
    times = np.bincount(rows["number"].astype(int), minlength=count)
    print(
        f"{len(rows)} rows read in {time.monotonic() - started:.1f} s: {(times == 1).sum()} once, {(times == 0).sum()} "
        f"missing, {(times > 1).sum()} several times, {(~rows['is_equal']).sum()} with another vector"
    )
    return bool((times == 1).all() and len(times) == count and rows["is_equal"].all())


def compare(batch: dict[str, Any]) -> dict[str, Any]:
    return {"number": batch["number"], "is_equal": (batch["vector"] == vectors(batch["number"])).all(axis=1)}


if __name__ == "__main__":
    main()
