"""A process that is killed during an import: its file has every object that was acknowledged, and only whole batches."""

import subprocess
import sys
from pathlib import Path

import pytest

import weaviate
from tests.support.definitions import uid
from tests.support.tools import environment

pytestmark = pytest.mark.tools

# Imports batches of 20 objects until it is killed, and prints how many objects the server has acknowledged.
WRITER = """
import itertools, sys, weaviate

path, count = sys.argv[1], int(sys.argv[2])
client = weaviate.Client(path=path)
for first in itertools.count(count, 20):
    with client.batch(batch_size=20) as batch:
        for n in range(first, first + 20):
            batch.add_data_object({"n": n}, "A", f"{n:08d}-1111-4111-8111-000000000001", vector=[n, 1])
    assert not batch.failed_objects
    print(first + 20, flush=True)
"""


@pytest.mark.each_commit
def test_acknowledged_objects_survive(tmp_path: Path) -> None:
    path = str(tmp_path / "library.db")
    stored = 0
    for number in (1, 5, 30):
        command = [sys.executable, "-c", WRITER, path, str(stored)]
        with subprocess.Popen(command, stdout=subprocess.PIPE, env=environment(), text=True) as writer:
            assert writer.stdout is not None
            lines = [writer.stdout.readline() for _ in range(number)]
            writer.kill()
            lines += writer.stdout.readlines()
        acknowledged = max(int(line) for line in lines if line.endswith("\n"))

        with weaviate.Client(path=path) as client:
            meta = client.query.aggregate("A").with_meta_count().do()["data"]["Aggregate"]["A"][0]["meta"]
            last = client.data_object.get_by_id(uid(acknowledged - 1), class_name="A", with_vector=True)

        stored = meta["count"]
        assert stored in (acknowledged, acknowledged + 20)
        assert last is not None
        assert (last["properties"], last["vector"]) == ({"n": acknowledged - 1}, [acknowledged - 1, 1])
