"""Classes with RQ, and each call that may update them. The rule: only an update that warns may cost recall."""

import tempfile
import time
import warnings
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from uuid import uuid4

import weaviate
from tests.server.migration.recall import COUNT, UNNAMED, DrawnVectors
from tests.support.definitions import classes_like, prop
from tests.support.indexes import assert_searchable
from tests.support.servers import wait_until_writable
from weaviate.cli.command_line import main
from weaviate.exceptions import ClassNotFoundError, MigrationError

ON = {"enabled": True}
NEEDS_COPY = {"invertedIndexConfig": {"indexNullState": True}}
REFILL = {"alias": False, "accept": ["writers"]}
WARNING = "damages an empty index with RQ"
TOLERANCE = 0.1

SHAPES = {  # the vectors of the class, and those that have values before the call
    "empty": ([UNNAMED], []),
    "filled": ([UNNAMED], [UNNAMED]),
    "empty tenant": ([UNNAMED], [UNNAMED]),
    "empty named": (["first", "second"], ["first"]),
    "empty beside SQ": (["first", "second"], ["first"]),
    "both kinds": ([UNNAMED, "second"], [UNNAMED, "second"]),
    "both kinds, one empty": ([UNNAMED, "second"], [UNNAMED]),
    "both kinds, empty shards": ([UNNAMED, "second"], [UNNAMED, "second"]),
}


def index(**compression):
    return {"vectorIndexType": "hnsw", "vectorIndexConfig": {"distance": "l2-squared", **compression}}


def named(**compression):
    return {"vectorizer": {"none": {}}, **index(**compression)}


class Case:
    """A class of one of the `SHAPES`, which exists until the end of a `with` block."""

    def __init__(self, url, shape, seed, bits=8):
        self.url = url
        self.shape = shape
        self.client = weaviate.Client(url)
        self.name = f"Recall{uuid4().hex[:8]}"
        self.rq = ON | {"bits": bits}
        self.drawn = DrawnVectors(seed, 256 if bits == 8 else 1024)  # with one bit, a damaged index uses 256
        self.targets, self.filled = SHAPES[shape]
        self.has_tenants = shape == "empty tenant"
        self.wanted = self._definition()

    def __enter__(self):
        return self

    def __exit__(self, *_):
        with self.client:
            for name in classes_like(self.client, self.wanted["class"]):
                self.client.schema.delete_class(name)

    def _definition(self):
        definition = {"class": self.name, "properties": [prop("n", "int")]}
        if UNNAMED in self.targets:
            definition |= {"vectorizer": "none", **index(rq=self.rq)}
        if names := [name for name in self.targets if name != UNNAMED]:
            definition["vectorConfig"] = {name: named(rq=self.rq) for name in names}
        if self.has_tenants:
            definition["multiTenancyConfig"] = ON
        if self.shape == "empty beside SQ":
            definition["vectorConfig"]["first"] = named(sq=ON)
        if self.shape == "both kinds, empty shards":
            definition["shardingConfig"] = {"desiredCount": 3}
        return definition

    def create(self, client=None):
        """Create the class with its first objects, in a way that damages no index."""
        client = client or self.client
        first = dict(self.wanted)
        if UNNAMED in self.targets:
            first.pop("vectorConfig", None)
        elif self.shape == "empty beside SQ":  # the update that adds the second vector also trains the first
            first["vectorConfig"] = {"first": named(sq=ON)}
        client.schema.create_class(first)
        if self.has_tenants:
            client.schema.add_class_tenants(self.name, ["used", "empty"])
        if self.filled:
            self.store(client, self.filled[:1], 60, "used")
        if first != self.wanted:
            client.schema.apply(self.wanted)
            self.store(client, self.filled, 60, "used")
        if self.shape == "both kinds, empty shards":
            client.batch.delete_objects(self.name, {"path": ["n"], "operator": "GreaterThan", "valueInt": 0})

    def store(self, client, targets, count, tenant):
        """Store objects, and wait until they are indexed."""
        with suppress(ClassNotFoundError):  # a node of a cluster may not have the new class yet
            wait_until_writable(client, self.name)
        self.drawn.store(client, self.name, targets, range(count), tenant if self.has_tenants else None)
        client.batch.wait_for_vector_indexing()

    def recall(self):
        """Fill all indexes that were empty, and return the lowest recall."""
        self.store(self.client, self.targets, COUNT, "empty")
        tenant = "empty" if self.has_tenants else None
        return min(self.drawn.recall(self.client, self.name, target, tenant) for target in self.targets)

    def lasting_recall(self, expected):
        """Return the recall. If it is too low, measure again: it can dip for a moment after the first writes."""
        recall = self.recall()
        if recall < expected - TOLERANCE:
            time.sleep(1)
            return self.recall()
        return recall


def direct_recall(url, seed, bits=8):
    """Return the recall of a class that was never updated."""
    with Case(url, "empty", seed, bits) as case:
        case.create()
        return case.lasting_recall(1)


def warns(call, case):
    """Run a call, and return True if it warned of the damage, or refused it. Any other warning is an error."""
    with warnings.catch_warnings(record=True) as caught:
        warnings.filterwarnings("error", category=weaviate.warnings.WeaviateWarning)
        warnings.filterwarnings("always", f".*{WARNING}")
        try:
            call(case)
        except (MigrationError, ValueError) as error:
            if WARNING not in str(error):
                raise
            return True
    return any(WARNING in str(each.message) for each in caught)


# Calls that create the class


def ensure(case):
    case.client.schema.ensure(case.wanted)


def ensure_in_workers(case):
    def start_worker(_):
        with weaviate.Client(case.url) as worker:
            worker.schema.ensure(case.wanted)

    # A worker may find the class before another one has added its named vectors.
    warnings.filterwarnings("ignore", "schema.ensure left .*add the vector")
    with ThreadPoolExecutor(3) as pool:
        list(pool.map(start_worker, range(3)))


def apply_twice(case):
    case.client.schema.apply(case.wanted)
    case.client.schema.apply(case.wanted)


@contextmanager
def local_file(case):
    with tempfile.TemporaryDirectory() as folder:
        with weaviate.Client(path=f"{folder}/source.db") as local:
            case.create(local)
        yield f"{folder}/source.db"


def copy_twice(case):
    with local_file(case) as file:
        for _ in range(2):
            assert main(["copy", "--from", file, "--to", case.url]) == 0
    if case.filled:
        assert_searchable(case.client, case.name, "used" if case.has_tenants else None)


def export_and_import(case):
    with local_file(case) as file:
        options = ["--class", case.name, "--schema", f"{file}.json"]
        assert main(["export", "--url", file, "--out", f"{file}.jsonl", "--vectors", *options]) == 0
        assert main(["import", f"{file}.jsonl", "--url", case.url, *options]) == 0


# Calls that change the class


def add_property(case):
    case.create()
    case.client.schema.apply(case.wanted | {"properties": [prop("n", "int"), prop("title", "text")]})


def migrate_by_alias(case):
    case.create()
    case.client.schema.apply(case.wanted | NEEDS_COPY, alias=True)


def refill(case):
    case.create()
    case.client.schema.apply(case.wanted | NEEDS_COPY, **REFILL)


def resume_with_a_new_setting(case):
    case.create()
    case.client.schema.apply(case.wanted | NEEDS_COPY, switch=False)
    case.client.with_options(accept=["empty-rq"]).schema.update_config(case.name, {"description": "new"})
    case.client.schema.apply(case.wanted | NEEDS_COPY)
    assert case.client.schema.get(case.name)["description"] == "new"


def go_back_to_the_kept_class(case):
    migrate_by_alias(case)
    case.client.schema.apply(
        case.wanted | {"invertedIndexConfig": {"indexTimestamps": True}}, keep_old=True, accept="times"
    )
    case.name += "_v2"
    assert not case.client.schema.get(case.name)["invertedIndexConfig"]["stopwords"]["removals"]


def update_config(case):
    case.create()
    case.client.schema.update_config(case.name, {"description": "new"})


def change_in_place(case):
    case.create()
    case.client.schema.apply(case.wanted | {"description": "new"})


def turn_rq_on(case):
    with_rq = case.wanted
    case.wanted = with_rq | index()
    case.create()
    case.client.schema.apply(with_rq)


def add_named_vector(case):
    case.create()
    case.client.schema.apply(case.wanted | {"vectorConfig": {"second": named(rq=case.rq)}})
    case.targets = [UNNAMED, "second"]


HARMLESS = {
    ensure: ["empty", "empty named", "both kinds"],
    ensure_in_workers: ["both kinds"],
    apply_twice: ["empty", "both kinds"],
    copy_twice: ["empty tenant", "empty named", "both kinds"],
    export_and_import: ["empty named", "both kinds"],
    add_property: ["empty"],
    migrate_by_alias: list(SHAPES),
    refill: list(SHAPES),
    resume_with_a_new_setting: ["empty", "filled", "empty tenant"],
    go_back_to_the_kept_class: ["filled", "empty tenant", "empty named"],
    update_config: ["filled"],
    change_in_place: ["filled"],
    turn_rq_on: ["filled"],
    add_named_vector: ["filled", "empty"],
}
WARNED = {
    update_config: ["empty", "empty tenant", "empty named"],
    change_in_place: ["empty", "empty tenant", "empty named"],
    turn_rq_on: ["empty tenant"],
    add_named_vector: ["empty tenant"],
}


def pairs(table):
    return [(call, shape) for call, shapes in table.items() for shape in shapes]
