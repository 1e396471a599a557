"""Everyday calls on a real server, next to an earlier release: `python -m benchmarks.bench_release [COMMIT]`.

Needs the binary of the newest server, as the tests do. The two releases take turns, as in `bench_server.py`.
The vectorizer is a stand-in on loopback that answers at once.
`--only dicts` runs only the works whose names match, and `--rounds` replaces their numbers of rounds.
"""

from __future__ import annotations

import argparse
import json
import re
import shutil
import subprocess
import sys
import tempfile
from contextlib import ExitStack
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import TYPE_CHECKING
from uuid import UUID

from weaviate_codegen.cli import main as codegen

import weaviate
from benchmarks.bench_server import HEADER, Work, Worker, measure
from benchmarks.harness import ROOT, print_table
from tests.support import servers
from tests.support.providers import serving_provider
from tests.support.stand_ins import answer

if TYPE_CHECKING:
    from weaviate.connect import Request, Response

LAST_RELEASE = "c841c492"
VECTORIZER = "text2vec-ollama"

PROPERTIES = [{"name": "title", "dataType": ["text"]}, {"name": "number", "dataType": ["int"]}]
WORKS = (
    Work("10 rows", 40, 20),
    Work("10 rows, 1,000 times from 200 threads", 15),
    Work("100 later pages with combined vectors", 15),
    Work("a grouped search", 40, 20),
    Work("a typed page", 40, 20),
    Work("10 rows since a date", 40, 20),
    Work("10 rows since a creation time", 40, 20),
    Work("1,000 typed rows", 40, 2),
    Work("import of 20,000 typed objects", 8, imports=20_000, warms_up=False),
    Work("import of 5,000 dicts", 15, imports=5000, warms_up=False),
    Work("import of 5,000 streamed dicts", 15, imports=5000, warms_up=False),
    Work("100,000 keyed rows again", 5),
    Work("100,000 keyed rows again, which lack an empty property", 5),
    Work("100,000 keyed rows again, by a column id", 5),
    Work("10 keyed rows again", 40, 5),
    Work("update of 1,000 dicts", 15),
    Work("update of 1,000 streamed dicts", 15),
    Work("update of 1,000 dicts, with a tenant and a vectorizer", 8),
    Work("a single update", 40, 20),
    Work("two updates that set and remove an embedded text", 40, 5),
)

PROGRAM = """
import functools, random, sys, time, uuid
from concurrent.futures import ThreadPoolExecutor

url, *sys.path[:0] = sys.argv[1:]
import weaviate
from library import Article, Imported

client = weaviate.Client(url)
client.batch.configure(raise_on_error=True)
rows = [{"title": "Tides", "number": number} for number in range(5000)]
changes = [{"id": str(uuid.UUID(int=number + 1)), "number": number} for number in range(1000)]
threads = ThreadPoolExecutor(200)

def ten_rows(_=None):
    return client.query.get("Article", ["title", "number"]).with_limit(10).do()["data"]["Get"]["Article"][9]

def film_page(page):
    search = client.query.get("Film", ["title"]).with_near_vectors({"plot": [1, 0], "cover": [1, 0]}, combine="sum")
    return search.with_limit(10).with_offset(10 * page).do()["data"]["Get"]["Film"][9]

def events_since(name):
    where = {"path": [name], "operator": "GreaterThan", "valueDate": "2021-06-01T00:00:00Z"}
    return client.query.get("Event", ["day"]).with_where(where).with_limit(10).do()["data"]["Get"]["Event"][9]

@functools.cache
def keyed_rows(count):
    draw = random.Random(1).random
    return [{"title": f"Part {number}", "vector": [draw() for _ in range(32)]} for number in range(count)]

def import_keyed(count):
    client.batch.import_objects(keyed_rows(count), "Keyed", uuid="title", progress=False)

@functools.cache
def numbered_rows(key):
    return [{key: f"part {number}", "title": "Tides"} for number in range(100_000)]

def set_and_remove_text():
    for summary in "Ebb and flow", None:
        client.data_object.update({"summary": summary}, "Memo", changes[0]["id"], tenant="anna")

works = {
    "10 rows": ten_rows,
    "10 rows, 1,000 times from 200 threads": lambda: list(threads.map(ten_rows, range(1000))),
    "100 later pages with combined vectors": lambda: [film_page(1 + number % 4) for number in range(100)],
    "a grouped search": lambda: (
        client.query.get("Article")
        .with_near_vector({"vector": [1, 0]})
        .with_group_by(["title"], 5, 3)
        .with_additional("group { minDistance hits { title number } }")
        .do()["data"]["Get"]["Article"][4]
    ),
    "a typed page": lambda: client.query.get(Article).with_where(Article.number > 10).with_limit(20).do()[19],
    "10 rows since a date": lambda: events_since("day"),
    "10 rows since a creation time": lambda: events_since("_creationTimeUnix"),
    "1,000 typed rows": lambda: [(row.title, row.number) for row in client.query.get(Article).with_limit(1000).do()],
    "import of 20,000 typed objects": lambda: client.batch.import_objects(
        [Imported(title="Tides", number=number) for number in range(20_000)], Imported, progress=False
    ),
    "import of 5,000 dicts": lambda: client.batch.import_objects(rows, "Imported", progress=False),
    "import of 5,000 streamed dicts": lambda: client.batch.import_objects(iter(rows), "Imported", progress=False),
    "100,000 keyed rows again": lambda: import_keyed(100_000),
    "100,000 keyed rows again, which lack an empty property": lambda: client.batch.import_objects(
        numbered_rows("sku"), "Sparse", uuid="sku", progress=False
    ),
    "100,000 keyed rows again, by a column id": lambda: client.batch.import_objects(
        numbered_rows("id"), "Numbered", progress=False
    ),
    "10 keyed rows again": lambda: import_keyed(10),
    "update of 1,000 dicts": lambda: client.batch.update_objects("Article", changes, progress=False),
    "update of 1,000 streamed dicts": lambda: client.batch.update_objects("Article", iter(changes), progress=False),
    "update of 1,000 dicts, with a tenant and a vectorizer": lambda: client.batch.update_objects(
        "Memo", changes, tenant="anna", progress=False
    ),
    "a single update": lambda: client.data_object.update({"number": 0}, "Article", changes[0]["id"]),
    "two updates that set and remove an embedded text": set_and_remove_text,
}
for line in sys.stdin:
    runs, name = line.strip().split(" ", 1)
    wall, cpu = time.perf_counter(), time.process_time()
    for _ in range(int(runs)):
        works[name]()
    print(1000 * (time.perf_counter() - wall) / int(runs), 1000 * (time.process_time() - cpu) / int(runs), flush=True)
"""


def write_sources(folder: Path, commit: str) -> Path:
    """Write the sources of a commit, and return their root."""
    archive = folder / "release.zip"
    subprocess.run(["git", "archive", "--output", archive, commit, "weaviate", "generated"], cwd=ROOT, check=True)
    shutil.unpack_archive(archive, folder / "release")
    return folder / "release"


def write_classes(folder: Path) -> None:
    """Write the typed classes that both releases use."""
    classes = [{"class": name, "properties": PROPERTIES} for name in ("Article", "Imported")]
    (folder / "schema.json").write_text(json.dumps({"classes": classes}))
    codegen(["classes", f"--schema={folder / 'schema.json'}", f"--out={folder / 'library.py'}"])


def store_films(client: weaviate.Client) -> None:
    """Store objects whose two vectors give the same ranking. No page shifts, so no warning ends the checks of pages."""
    vectors = {name: {"vectorizer": {"none": {}}, "vectorIndexType": "flat"} for name in ("plot", "cover")}
    client.schema.create_class({"class": "Film", "properties": PROPERTIES, "vectorConfig": vectors})
    with client.batch(raise_on_error=True) as batch:
        for number in range(200):
            batch.add_data_object({"title": f"Part {number}"}, "Film", vector={name: [99, number] for name in vectors})


def store_events(client: weaviate.Client) -> None:
    """Store an object for each of 1,000 days."""
    day = {"name": "day", "dataType": ["date"], "indexRangeFilters": True}
    client.schema.create_class(
        {"class": "Event", "properties": [day], "invertedIndexConfig": {"indexTimestamps": True}}
    )
    with client.batch(raise_on_error=True) as batch:
        for number in range(1000):
            batch.add_data_object({"day": datetime(2020, 1, 1, tzinfo=UTC) + timedelta(days=number)}, "Event")


def store_memos(client: weaviate.Client, provider: str) -> None:
    """Store a tenant's objects in a class whose vectorizer calls the URL `provider`."""
    client.schema.create_class(
        {
            "class": "Memo",
            "properties": [*PROPERTIES, {"name": "summary", "dataType": ["text"]}],
            "multiTenancyConfig": {"enabled": True},
            "vectorizer": VECTORIZER,
            "moduleConfig": {VECTORIZER: {"apiEndpoint": provider}},
            "vectorIndexType": "flat",
        }
    )
    client.schema.add_class_tenants("Memo", ["anna"])
    with client.batch(raise_on_error=True) as batch:
        for number in range(1000):
            batch.add_data_object({"title": "Tides", "number": number}, "Memo", UUID(int=number + 1), tenant="anna")


def embed(request: Request) -> Response:
    """Answer as Ollama does, with 768 floats for each text."""
    texts = json.loads(request.content or b"")["input"]
    return answer(200, {"embeddings": [[1 / (len(text) + index) for index in range(768)] for text in texts]})


def main() -> None:
    parser = argparse.ArgumentParser(description="Measure everyday calls next to an earlier release.")
    parser.add_argument("commit", nargs="?", default=LAST_RELEASE)
    parser.add_argument("--only", default="", help="a regular expression for the names of the works")
    parser.add_argument("--rounds", type=int, help="the number of rounds of each work")
    options = parser.parse_args()
    works = [work for work in WORKS if re.search(options.only, work.name)]
    compare([replace(work, rounds=options.rounds or work.rounds) for work in works], options.commit)


def compare(works: list[Work], commit: str) -> None:
    """Measure the works with both releases, and print the table."""
    with tempfile.TemporaryDirectory() as temporary, serving_provider(embed) as provider, ExitStack() as running:
        server = running.enter_context(servers.temporary(servers.NEWEST, {"ENABLE_MODULES": VECTORIZER}))
        folder = Path(temporary)
        write_classes(folder)
        client = running.enter_context(weaviate.Client(server.url))
        client.schema.create_class({"class": "Article", "properties": PROPERTIES})
        with client.batch(raise_on_error=True) as batch:
            for number in range(1000):
                values = {"title": f"Part {number % 20}", "number": number}
                batch.add_data_object(values, "Article", UUID(int=number + 1), vector=[9, number])
        client.schema.create_class({"class": "Keyed", "properties": PROPERTIES[:1]})  # the warm-up fills it
        for name, key in ("Sparse", "sku"), ("Numbered", "sourceId"):
            client.schema.create_class(
                {"class": name, "properties": [*PROPERTIES, {"name": key, "dataType": ["text"]}]}
            )
        store_films(client)
        store_events(client)
        store_memos(client, provider)
        workers: dict[str, Worker] = {}
        for name, root in ("ours", ROOT), (commit, write_sources(folder, commit)):
            worker = Worker([sys.executable, "-c", PROGRAM, server.url, root, root / "generated", folder])
            workers[name] = running.enter_context(worker)
        rows = [row for work in works for row in measure(work, workers, client)]
    print_table(HEADER, rows, f"Weaviate {servers.NEWEST} on loopback, medians in milliseconds")


if __name__ == "__main__":
    main()
