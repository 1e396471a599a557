"""The jobs that promise all objects of a class, for `drawn_outages.py`. Each has its own class without replicas."""

import json
import subprocess
import sys
from contextlib import suppress

import weaviate
from tests.support.definitions import classes_like, prop
from tests.support.indexes import drawn_vector, missed_by_search
from weaviate.exceptions import MigrationError
from weaviate.util import generate_uuid5

SETTINGS = {"QUERY_MAXIMUM_RESULTS": 100}
"""With these, a small class has several pages."""

OLD = {"path": ["state"], "operator": "Equal", "valueText": "old"}


class ReportedFailureError(Exception):
    """A job has said that it failed, by its result or its exit status."""


def rows_of(numbers, state="old"):
    return [{"id": generate_uuid5(n), "number": n, "state": state, "vector": drawn_vector(n)} for n in numbers]


def numbers_of(objects):
    return [item["properties"]["number"] for item in objects]


class Job:
    """`run` meets the outage. The other methods use `client`, while all nodes are healthy."""

    size = 330

    def __init__(self, client, folder):
        self.client, self.folder = client, folder
        self.name = type(self).__name__
        self.numbers = range(self.size)

    def definition(self):
        """The index is flat, because no repair sees the unlinked nodes that a cut leaves in several hnsw shards."""
        properties = [prop("number", "int"), prop("state", "text")]
        return {"class": self.name, "vectorizer": "none", "vectorIndexType": "flat", "properties": properties}

    def create(self):
        self.client.schema.create_class(self.definition())
        self.fill()

    def fill(self):
        assert self.client.batch.import_objects(rows_of(self.numbers), self.name).stored == self.size

    def prepare(self):
        """Undo the last run."""

    def note_request(self, method, path):
        """Learn of a request of the run, before the node does."""

    def has_begun(self):
        """Return True while the requests belong to the part of the call that is tested."""
        return True

    def waits_for_return(self, _path):
        """Return True for a request that does harm only if the node is back."""
        return False

    def run(self, client, url):
        raise NotImplementedError

    def recover(self):
        """Do what a user does after the run has failed."""

    def missed(self, result):
        """Return the number of objects that a successful run has missed or repeated."""
        return len(set(self.numbers) ^ set(result)) + len(result) - len(set(result))

    def destroyed(self):
        """Return the number of objects that a run has lost. No error excuses that."""
        return 0

    def missed_by_search(self):
        """Return the uuids of the objects that a run has written, and that a vector search does not find."""
        return set()

    def still_old(self):
        objects = self.client.data_object.iterate(self.name)
        return sum(item["properties"]["state"] == "old" for item in objects)


class Iteration(Job):
    def run(self, client, _url):
        return numbers_of(client.data_object.iterate(self.name))


class FilteredIteration(Job):
    def run(self, client, _url):
        return numbers_of(client.data_object.iterate(self.name, where=OLD))


class Export(Job):
    def run(self, client, _url):
        return numbers_of(client.data_object.export(self.name, vectors=True, progress=False).to_dicts())


class RayRead(Job):
    size = 1100  # enough for two tasks

    def run(self, client, _url):
        import ray

        from weaviate.ray import WeaviateDatasource

        try:
            dataset = ray.data.read_datasource(WeaviateDatasource(client, self.name), override_num_blocks=2)
            return dataset.count(), [row["number"] for row in dataset.take_all()]
        except ray.exceptions.RayTaskError as error:
            raise ReportedFailureError(repr(error.cause)) from error

    def missed(self, result):
        count, numbers = result
        return super().missed(numbers) or abs(self.size - count)


class WriteOfMatches(Job):
    def prepare(self):
        self.fill()

    def missed(self, _result):
        return self.still_old()


class Update(WriteOfMatches):
    size = 150

    def run(self, client, _url):
        result = client.batch.update_objects(self.name, {"state": "new"}, where=OLD, progress=False)
        if result.failed:
            raise ReportedFailureError(f"{len(result.failed)} updates failed")

    def missed_by_search(self):
        self.client.schema.repair_index(self.name)  # an update checks no index
        return missed_by_search(self.client, self.name)


class Delete(WriteOfMatches):
    is_exact = False

    def run(self, client, _url):
        results = client.batch.delete_objects(self.name, OLD, all=True, exact=self.is_exact)["results"]
        if results["failed"]:
            raise ReportedFailureError(f"{results['failed']} deletes failed")


class ExactDelete(Delete):
    is_exact = True


class ImportThatSkips(Job):
    added = 30

    def prepare(self):
        self.fill()
        self.client.batch.delete_objects(self.name, OLD | {"valueText": "new"}, all=True)

    def waits_for_return(self, path):
        return path.startswith("/v1/batch/objects") or path.endswith("/BatchObjects")

    def run(self, client, _url):
        rows = rows_of(range(self.size + self.added), "new")
        result = client.batch.import_objects(rows, self.name, if_exists="skip", progress=False)
        if result.failed:
            raise ReportedFailureError(f"{len(result.failed)} rows failed")

    def missed_by_search(self):
        self.client.schema.repair_index(self.name)  # a small import does not check the rows that it skips
        return missed_by_search(self.client, self.name)

    def missed(self, _result):
        return self.size + self.added - len([*self.client.data_object.iterate(self.name)])

    def destroyed(self):
        return self.size - self.still_old()


class Copy(Job):
    """Copies to an empty file."""

    options = ()

    @property
    def target(self):
        return self.folder / f"{self.name}.db"

    def prepare(self):
        self.target.unlink(missing_ok=True)

    def run(self, _client, url):
        arguments = ["copy", "--from", url, "--to", self.target, "--class", self.name, *self.options]
        command = [sys.executable, "-m", "weaviate", *arguments]
        process = subprocess.run(command, capture_output=True, text=True, check=False)
        assert "Traceback" not in process.stderr, process.stderr
        if process.returncode:
            raise ReportedFailureError((process.stdout + process.stderr).splitlines()[-1])
        return self.copied()

    def copied(self):
        with weaviate.Client(path=self.target) as target:
            return numbers_of(target.data_object.iterate(self.name))


class MirrorWithDelete(Copy):
    """Copies to a file that has all objects, and six more."""

    options = ("--delete", "--any-definition")

    def prepare(self):
        with weaviate.Client(path=self.target) as target:
            target.batch.import_objects(rows_of(range(self.size + 6)), self.name)

    def destroyed(self):
        return len(set(self.numbers) - set(self.copied()))


class BackupOfMigration(Job):
    """Stops before the switch, so the class serves the next run too."""

    @property
    def file(self):
        return self.folder / "backup.jsonl"

    def prepare(self):
        for name in set(classes_like(self.client, self.name)) - {self.name}:
            self.client.schema.delete_class(name)
        for file in self.folder.glob("backup.*"):
            file.unlink()

    def has_begun(self):
        return self.file.with_suffix(".jsonl.part").exists()

    def run(self, client, _url):
        drop = [f"{self.name}.state"]
        client.schema.apply({"class": self.name}, drop=drop, backup=self.file, switch=False, progress=False)
        return self.saved()

    def saved(self):
        return [json.loads(line)["number"] for line in self.file.read_text("utf-8").splitlines()]

    def destroyed(self):
        return self.missed(self.saved()) if self.file.exists() else 0


class Migration(Job):
    """Changes the type of a property, for which the class is copied."""

    size = 230
    makes_alias: bool

    def own_classes(self):
        return [name for name in classes_like(self.client, self.name) if name.partition("_")[0] == self.name]

    def prepare(self):
        for alias in self.client.rest.aliases.get().aliases:
            if alias.alias.partition("_")[0] == self.name:
                self.client.rest.aliases.delete(alias.alias)
        for name in self.own_classes():
            self.client.schema.delete_class(name)
        self.create()
        self.is_finished = False

    def apply(self, client, **options):
        wanted = {"class": self.name, "properties": [prop("number", "number")]}
        client.schema.apply(wanted, alias=self.makes_alias, progress=False, **options)
        self.is_finished = True

    def run(self, client, _url):
        self.apply(client)

    def recover(self):
        with suppress(MigrationError):  # it may keep the copy
            self.apply(self.client, accept=["writers"])

    def is_whole(self, properties):
        return properties.get("state") == "old"

    def numbers_in(self, name):
        return numbers_of(item for item in self.client.data_object.iterate(name) if self.is_whole(item["properties"]))

    def missed(self, _result):
        return super().missed(self.numbers_in(self.name))

    def destroyed(self):
        kept = {number for name in self.own_classes() for number in self.numbers_in(name)}
        return len(set(self.numbers) - kept)

    def missed_by_search(self):
        if not self.is_finished:
            return set()
        self.client.schema.repair_index(self.name)  # a killed node loses vectors of writes that it has acknowledged
        return missed_by_search(self.client, self.name)


class SwitchToAlias(Migration):
    makes_alias = True


class Refill(Migration):
    """Meets the outage between the deletes of the class and of its copy, while only the copy has all objects."""

    makes_alias = False

    def prepare(self):
        super().prepare()
        self.deleted_classes = set()

    def note_request(self, method, path):
        if method == "DELETE" and path.startswith("/v1/schema/"):
            self.deleted_classes.add(path.removeprefix("/v1/schema/"))

    def has_begun(self):
        return self.name in self.deleted_classes and f"{self.name}_v2" not in self.deleted_classes


class TwoShardRefill(Refill):
    """The copy can have a shard on a node that the new class does not need, so no write notices the outage."""

    def definition(self):
        return super().definition() | {"shardingConfig": {"desiredCount": 2}}


class LinkedRefill(Refill):
    """Each object refers to the next one."""

    def definition(self):
        definition = super().definition()
        definition["properties"].append(prop("next", self.name))
        return definition

    def next_uuid(self, number):
        return generate_uuid5((int(number) + 1) % self.size)

    def fill(self):
        super().fill()
        with self.client.batch as batch:
            for number in self.numbers:
                batch.add_reference(generate_uuid5(number), self.name, "next", self.next_uuid(number), self.name)

    def is_whole(self, properties):
        targets = [link["beacon"].rpartition("/")[2] for link in properties.get("next") or ()]
        return super().is_whole(properties) and targets == [self.next_uuid(properties["number"])]


JOBS = (
    Iteration,
    FilteredIteration,
    Export,
    RayRead,
    Update,
    Delete,
    ExactDelete,
    ImportThatSkips,
    Copy,
    MirrorWithDelete,
    BackupOfMigration,
    SwitchToAlias,
    Refill,
    TwoShardRefill,
    LinkedRefill,
)
