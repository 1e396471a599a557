"""Add properties to a class with `indexNullState` while it is written, and search for what was reported as stored.

    python -m tests.programs.writes_beside_new_properties 1.39 [--runs 20] [--three-nodes] [--async-indexing]

The runs take turns with the kinds of writes in `WRITES`. Each object that was reported as stored must be found by a
vector search, by a keyword and by a filter. Otherwise the program exits with status 1. A run in which nothing was half
stored proves little, so the program prints that count too.

With `--replicas 3`, the writes use the consistency level `ALL`. With `--level QUORUM`, or on three nodes without
replicas, the program finds the cases in which the server itself hides the error. The manual names them.
"""

import argparse
import asyncio
import logging
import sys
import threading
import time
from contextlib import contextmanager, suppress
from itertools import cycle, islice

import weaviate
from tests.programs.three_nodes import server_or_cluster
from tests.support.definitions import prop, rows_in, uid
from weaviate.exceptions import MigrationError, WeaviateBaseError

PROPERTIES = 15
RETRIES = {"batch_size": 20, "dynamic": False, "num_workers": 2, "callback": None}
RETRIES["weaviate_error_retries"] = weaviate.WeaviateErrorRetryConf(3)


class Run:
    """One class. `written` has the uuids that were sent, and `failed` the reason for each that was reported."""

    def __init__(self, client, name, args):
        self.client, self.name, self.args = client, name, args
        self.written, self.failed = set(), {}
        self.is_adding = False
        self.level = args.level if args.replicas > 1 else None
        self.settings = RETRIES | {"consistency_level": self.level}
        client.schema.create_class(self.definition("int"))

    def definition(self, type_of_size):
        return {
            "class": self.name,
            "vectorizer": "none",
            "vectorIndexType": "flat",
            "invertedIndexConfig": {"indexNullState": True},
            "replicationConfig": {"factor": self.args.replicas},
            "properties": [prop("size", type_of_size), prop("text", "text"), prop("n", "int"), prop("next", self.name)],
        }

    @contextmanager
    def adding_properties(self, may_begin=lambda: True):
        has_ended = threading.Event()

        def add():
            while not (may_begin() or has_ended.wait(0.05)):
                pass
            for number in range(PROPERTIES):
                with suppress(WeaviateBaseError):  # a migration may have the name
                    self.client.schema.property.create(self.name, prop(f"added{number}", "text"))
                if has_ended.wait(0.01):
                    break
            self.is_adding = False

        self.is_adding = True
        thread = threading.Thread(target=add)
        thread.start()
        try:
            yield
        finally:
            has_ended.set()
            thread.join()

    def rows(self, count=None):
        """Yield the uuid, values and vector of new objects: `count` of them, or as long as properties are added."""
        while len(self.written) < (count or 3000) and (count or self.is_adding):
            number = len(self.written)
            self.written.add(uid(number))
            yield uid(number), {"text": "tides", "n": number, "size": 1}, [1.0, number + 1.0]

    def dicts(self, count=None):
        return ({"id": uuid, **values, "vector": vector} for uuid, values, vector in self.rows(count))

    def report(self, items):
        self.failed |= {str(item.uuid): item.reason for item in items}

    def unfound(self):
        """Return the uuids that were reported as stored, and that one of the three searches misses."""
        searches = [
            lambda query: query.with_near_vector({"vector": [1.0, 1.0]}),
            lambda query: query.with_bm25("tides", ["text"]),
            lambda query: query.with_where({"path": ["n"], "operator": "GreaterThanEqual", "valueInt": 0}),
        ]
        missing = set()
        for search in searches:
            query = search(self.client.query.get(self.name, ["n"])).with_limit(9000)
            missing |= self.written - self.failed.keys() - {uid(row["n"]) for row in rows_in(query.do())}
        return missing

    def count_lost(self):
        give_up = time.monotonic() + (15 if self.args.async_indexing or self.args.three_nodes else 0)
        while (missing := self.unfound()) and time.monotonic() < give_up:
            time.sleep(1)
        return len(missing)


def batch_with_retries(run, url):
    with (
        weaviate.Client(url) as client,
        run.adding_properties(),
        client.batch(**run.settings, raise_on_error=False) as batch,
    ):
        for uuid, values, vector in run.rows():
            batch.add_data_object(values, run.name, uuid, vector)
    run.report(batch.failed_objects)


def asyncio_batch_with_retries(run, url):
    async def write():
        async with weaviate.AsyncClient(url) as client:
            async with client.batch(**run.settings, raise_on_error=False) as batch:
                for uuid, values, vector in run.rows():
                    await batch.add_data_object(values, run.name, uuid, vector)
            run.report(batch.failed_objects)

    with run.adding_properties():
        asyncio.run(write())


def import_with_retries(run, url):
    with weaviate.Client(url) as client, run.adding_properties():
        client.batch.configure(**run.settings)
        run.report(client.batch.import_objects(run.dicts(), run.name).failed)


def bulk_upsert(run, url):
    with weaviate.Client(url) as client, run.adding_properties():
        client.batch.configure(**run.settings)
        run.report(client.batch.update_objects(run.name, run.dicts(200), upsert=True).failed)


def single_upserts(run, url):
    with weaviate.Client(url) as client, run.adding_properties():
        for uuid, values, vector in run.rows():
            try:
                client.data_object.replace(values, run.name, uuid, vector, run.level, upsert=True)
            except WeaviateBaseError as error:
                run.failed[uuid] = str(error)


def migration_to_alias(run, url):
    migrate(run, url, alias=True, may_begin=lambda: is_being_filled(run.client, f"{run.name}_v2"))


def migration_with_refill(run, url):
    migrate(run, url, alias=False, may_begin=lambda: is_being_filled(run.client, run.name))


def is_being_filled(client, name):
    with suppress(WeaviateBaseError):
        is_new = client.schema.get(name)["properties"][0]["dataType"] == ["number"]
        return is_new and client.data_object.exists(uid(0), class_name=name)
    return False


def migrate(run, url, *, alias, may_begin):
    """Change a data type, and apply the schema again for as long as an error says so."""
    with weaviate.Client(url) as client:
        assert not client.batch.import_objects(run.dicts(800), run.name).failed
        with run.adding_properties(may_begin):
            for attempts_left in (2, 1, 0):
                try:
                    client.schema.apply(run.definition("number"), alias=alias, accept=["writers"], progress=False)
                    break
                except MigrationError as error:
                    if "has the new schema" in str(error):
                        run.failed |= {uuid: reason for (_, uuid), reason in error.failed.items()}
                        break
                    if not attempts_left:
                        raise
                    print(f"  applying again after: {str(error)[:300]}")


WRITES = [
    batch_with_retries,
    asyncio_batch_with_retries,
    migration_with_refill,
    import_with_retries,
    bulk_upsert,
    single_upserts,
    migration_to_alias,
]


def run_all(url, args):
    writes = [each for each in WRITES if each is not migration_to_alias or args.version >= "1.32"]
    total = 0
    with weaviate.Client(url) as client:
        for number, write in enumerate(islice(cycle(writes), args.runs)):
            run = Run(client, f"Note{number}", args)
            write(run, url)
            lost = run.count_lost()
            total += lost
            half_stored = sum("half stored" in reason for reason in run.failed.values())
            counts = f"{len(run.written)} written, {len(run.failed)} failed, {half_stored} half stored, {lost} lost"
            print(f"{write.__name__}: {counts}", flush=True)
            if other := next((reason for reason in run.failed.values() if "half stored" not in reason), None):
                print(f"  first other failure: {other}")
    return int(total > 0)


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("version")
    parser.add_argument("--runs", type=int, default=20)
    parser.add_argument("--three-nodes", action="store_true")
    parser.add_argument("--replicas", type=int, default=1)
    parser.add_argument("--level", default="ALL")
    parser.add_argument("--async-indexing", action="store_true")
    args = parser.parse_args()
    logging.getLogger("weaviate").setLevel(logging.ERROR)
    settings = {"ASYNC_INDEXING": str(args.async_indexing).lower()}
    with server_or_cluster(args.version, settings, three_nodes=args.three_nodes) as url:
        return run_all(url, args)


if __name__ == "__main__":
    sys.exit(main())
