"""Change one property of 100,000 objects on a real server, next to a loop of `update` of weaviate-client 4.

Needs the binary of the newest server, as the tests do. Each run is a process of its own. Version 4 is given the uuids;
`update_objects` has to find them by a filter, which its change makes them leave. Each process first updates a few
objects of another class, so that the time has no loading of modules.

To save time, the loop changes a tenth as many objects, in the same class. The ratio compares the time for one object.
For another number of objects, run `python -m benchmarks.bench_update 20000`.
"""

import sys
import tempfile
from contextlib import ExitStack
from dataclasses import replace
from pathlib import Path
from uuid import NAMESPACE_DNS, uuid5

import weaviate
from benchmarks.harness import Case, environment, print_table
from tests.support import servers
from weaviate.embedded import EmbeddedDB
from weaviate.embedded.ports import free_ports

OBJECTS = int(sys.argv[1]) if len(sys.argv) > 1 else 100_000
WARM_UP = 20

BY_FILTER = """
import time, weaviate
client = weaviate.Client("http://127.0.0.1:{port}")
live = {{"path": ["status"], "operator": "Equal", "valueText": "live"}}
assert client.batch.update_objects("WarmUp", {{"status": "archived"}}, where=live).updated == {warm_up}
started = time.perf_counter(), time.process_time()
assert client.batch.update_objects("Article", {{"status": "archived"}}, where=live).updated == {objects}
"""
LOOP = """
import time, uuid, weaviate
with weaviate.connect_to_local(port={port}, grpc_port={grpc_port}, skip_init_checks=True) as client:
    articles, others = client.collections.get("Article"), client.collections.get("WarmUp")
    for number in range({warm_up}):
        others.data.update(uuid.uuid5(uuid.NAMESPACE_DNS, str(number)), {{"status": "archived"}})
    started = time.perf_counter(), time.process_time()
    for number in range({objects}):
        articles.data.update(uuid.uuid5(uuid.NAMESPACE_DNS, str(number)), {{"status": "archived"}})
"""
REPORT = """
import os, subprocess
print(time.perf_counter() - started[0], time.process_time() - started[1], flush=True)
subprocess.run(["ps", "-o", "rss=", "-p", str(os.getpid())], check=True)
"""


def main() -> None:
    """Start a server, and print a row for each client. A tenth of the objects shows whether memory grows."""
    release = servers.release_for(servers.NEWEST)
    if release is None:
        sys.exit(f"there is no binary of Weaviate {servers.NEWEST}: scripts/servers downloads it")
    tenth = OBJECTS // 10
    runs = [  # with the number of objects to update, and the size of a new class for them
        ("update_objects", Path(sys.executable), BY_FILTER, tenth, tenth),
        ("weaviate-client 4, loop", environment("v4"), LOOP, tenth, tenth + OBJECTS),
        ("update_objects", Path(sys.executable), BY_FILTER, OBJECTS, None),
    ]
    (grpc_port,) = free_ports(1)
    figures: list[list[float]] = []
    with tempfile.TemporaryDirectory() as folder, ExitStack() as running:
        database = EmbeddedDB(replace(servers.options(release, Path(folder)), grpc_port=grpc_port))
        running.callback(database.stop)
        database.start()
        client = running.enter_context(weaviate.Client(database.url))
        for name, python, program, objects, size in runs:
            if size is not None:
                fill(client, "Article", size)
            fill(client, "WarmUp", WARM_UP)
            before = archived(client)
            port = database.url.rpartition(":")[2]
            source = program.format(port=port, grpc_port=grpc_port, objects=objects, warm_up=WARM_UP)
            case = Case(name, [python, "-I", "-c", source + REPORT])
            case.run()
            assert archived(client) == before + objects
            figures.append([float(word) for word in case.printed[0].split()])
    v4 = figures[1][0] / tenth
    rows = [
        [name, f"{objects:,}", f"{wall:.1f}", f"{cpu:.1f}", f"{memory / 1024:.0f}", f"{wall / objects / v4:.2f}"]
        for (name, _, _, objects, _), (wall, cpu, memory) in zip(runs, figures, strict=True)
    ]
    header = ["", "objects", "wall", "client CPU", "MB at the end", "wall per object to v4"]
    print_table(header, rows, f"One property changed on Weaviate {release}, in seconds")


def fill(client: weaviate.Client, name: str, objects: int) -> None:
    """Store the objects to update, in a new class."""
    client.schema.delete_class(name)
    client.schema.create_class({"class": name, "vectorIndexType": "flat"})
    rows = (
        {"id": uuid5(NAMESPACE_DNS, str(n)), "title": f"Article {n}", "status": "live", "vector": [n + 1.0] * 64}
        for n in range(objects)
    )
    assert client.batch.import_objects(rows, name).stored == objects


def archived(client: weaviate.Client) -> int:
    """Count the objects that were updated."""
    query = client.query.aggregate("Article").with_meta_count()
    answer = query.with_where({"path": ["status"], "operator": "Equal", "valueText": "archived"}).do()
    return int(answer["data"]["Aggregate"]["Article"][0]["meta"]["count"])


if __name__ == "__main__":
    main()
