"""Import objects while their server is killed and restarted twice, then read back what was stored.

    python -m tests.programs.import_under_faults VERSION [COUNT] [--asyncio]

Every object must be stored or reported as failed. A vector search must find those that were reported as stored, unless the
log has named `schema.repair_index`. After that call, it must find all that the server has. Takes a minute or two.
"""

from __future__ import annotations

import argparse
import asyncio
import contextlib
import sys
import tempfile
import threading
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from random import Random
from typing import TYPE_CHECKING, Any

import weaviate
from tests.server.combinations.workbench import messages
from tests.support.indexes import assert_searchable, missed_by_search
from tests.support.servers import options, release_for
from weaviate.aio.batch import AsyncBatch
from weaviate.batch import Batch
from weaviate.embedded import EmbeddedDB
from weaviate.exceptions import WeaviateBaseError
from weaviate.util import generate_uuid5

if TYPE_CHECKING:
    AddAll = Callable[["FragileServer", dict[str, list[float]]], tuple[Batch | AsyncBatch, int]]

SETTINGS: dict[str, Any] = {"batch_size": 100, "dynamic": False, "num_workers": 4}

KILL_AT = (0.3, 0.6)
"""Shares of the import after which the server is killed."""

DOWN_SECONDS = (2.0, 20.0)
"""The first outage ends within the retries of a request, the second does not."""


class FragileServer:
    """A server on one port and one data folder, which can be killed and started again."""

    def __init__(self, version: str, folder: Path) -> None:
        release = release_for(version)
        if release is None:
            sys.exit(f"server {version}: no binary")
        self._database = EmbeddedDB(options(release, folder))
        self.url = self._database.url

    def start(self) -> None:
        self._database.start()

    def kill(self) -> None:
        """Kill the guard, which takes the server with it."""
        assert self._database.process is not None
        self._database.process.kill()
        self._database.process.wait()


@contextlib.contextmanager
def killing(server: FragileServer, batch: Batch | AsyncBatch, count: int) -> Iterator[None]:
    """Kill the server twice during an import of `count` objects."""
    killer = threading.Thread(target=torment, args=(server, batch, count), daemon=True)
    killer.start()
    yield
    killer.join(60)


def torment(server: FragileServer, batch: Batch | AsyncBatch, count: int) -> None:
    """Kill the server when the import has come so far, and start it again a moment later."""
    for share, seconds in zip(KILL_AT, DOWN_SECONDS, strict=True):
        while batch.snapshot().stored < share * count:
            time.sleep(0.01)
        print(f"killed with {batch.snapshot()}", flush=True)
        server.kill()
        time.sleep(seconds)
        server.start()


def read_back(client: weaviate.Client, class_name: str) -> set[str]:
    found: set[str] = set()
    after = "00000000-0000-0000-0000-000000000000"
    while page := client.data_object.get(class_name=class_name, limit=1000, after=after)["objects"]:
        found.update(item["id"] for item in page)
        after = page[-1]["id"]
    return found


def main() -> None:
    arguments = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    arguments.add_argument("version", help="a server version, such as 1.39")
    arguments.add_argument("count", type=int, nargs="?", default=100_000, help="the number of objects")
    arguments.add_argument("--asyncio", action="store_true", help="import with AsyncClient")
    given = arguments.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        server = FragileServer(given.version, Path(folder))
        server.start()
        try:
            sys.exit(1 if lost_objects(server, given.count, add_all_async if given.asyncio else add_all) else 0)
        finally:
            server.kill()


def lost_objects(server: FragileServer, count: int, add: AddAll) -> set[str]:
    """Import objects with a faulty server, print what became of them, and return those that were lost in silence."""
    reader = weaviate.Client(server.url)
    reader.schema.create_class({"class": "Article", "properties": [{"name": "number", "dataType": ["int"]}]})
    numbers = Random(1)
    objects = {generate_uuid5(number): [numbers.uniform(-1, 1) for _ in range(8)] for number in range(count)}
    started = time.monotonic()
    with messages() as said:
        batch, raised = add(server, objects)
    print(*said.warned, *said.logged, sep="\n")
    seconds = time.monotonic() - started
    counts = batch.snapshot()
    named = {item.uuid for item in batch.failed_objects}
    refused = {item.uuid for item in batch.failed_objects if item.stored is False}
    there = read_back(reader, "Article")
    lost = set(objects) - there - named
    print(f"{count} objects in {seconds:.1f} s, {counts}, errors raised: {raised}")
    print(
        f"read back {len(there)}, named {len(named)}, neither {len(lost)}, said to be missing but there {len(refused & there)}"
    )
    unfound = missed_by_search(reader, "Article")
    print(f"vector searches miss {len(unfound)}, of which {len(unfound - named)} were reported as stored", flush=True)
    print(f"repair_index has repaired {len(reader.schema.repair_index('Article'))}", flush=True)
    assert_searchable(reader, "Article")
    is_advised = any("schema.repair_index" in line for line in said.logged)
    return lost if is_advised else lost | (unfound - named)


def add_all(server: FragileServer, objects: dict[str, list[float]]) -> tuple[Batch, int]:
    """Add objects with `Client` while the server is killed. Return the batch and the number of errors raised."""
    batch, raised = weaviate.Client(server.url).batch.configure(**SETTINGS), 0
    with killing(server, batch, len(objects)), contextlib.suppress(WeaviateBaseError), batch:
        for number, (uuid, vector) in enumerate(objects.items()):
            try:
                batch.add_data_object({"number": number}, "Article", uuid, vector)
            except WeaviateBaseError:
                raised += 1
    return batch, raised


def add_all_async(server: FragileServer, objects: dict[str, list[float]]) -> tuple[AsyncBatch, int]:
    """`add_all` with `AsyncClient`."""

    async def run() -> tuple[AsyncBatch, int]:
        async with weaviate.AsyncClient(server.url) as client:
            batch, raised = client.batch.configure(**SETTINGS), 0
            with killing(server, batch, len(objects)), contextlib.suppress(WeaviateBaseError):
                async with batch:
                    for number, (uuid, vector) in enumerate(objects.items()):
                        try:
                            await batch.add_data_object({"number": number}, "Article", uuid, vector)
                        except WeaviateBaseError:
                            raised += 1
            return batch, raised

    return asyncio.run(run())


if __name__ == "__main__":
    main()
