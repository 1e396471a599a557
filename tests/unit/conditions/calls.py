"""Each call that reads, writes or deletes objects, with what it returns and what the server has afterwards."""

import warnings
from dataclasses import dataclass, field
from typing import Any

import numpy as np

from tests.support.cluster import CLASS
from tests.unit.conditions.faults import BEFORE, NEW, ONE, TWO, Stored, embedding
from weaviate import classes as wv
from weaviate.exceptions import WeaviateBaseError

VECTOR = [0.5, 0.75]
"""The caller's own vector. It is the embedding of no title, and nearest to that of "Tides"."""

FIRST = {"path": ["number"], "operator": "Equal", "valueInt": 1}
TIDES = {"path": ["title"], "operator": "Equal", "valueText": "Tides"}


class NoteProperties(wv.Properties):
    additional = wv.Additional()
    number: wv.Int = wv.Int("number")
    title: wv.Text = wv.Text("title")


class Note(NoteProperties, wv.Model):
    __collection__ = CLASS


class NoteOfTenant(Note):
    __multi_tenant__ = True


@dataclass
class Caller:
    """A client, and the arguments that it gives under some conditions."""

    client: Any
    name: Any
    vector: Any
    level: str | None
    tenant: str | None

    def __getattr__(self, resource):
        return getattr(self.client, resource)

    @property
    def at_level(self):
        return {"consistency_level": self.level}

    @property
    def is_typed(self):
        return not isinstance(self.name, str)

    @property
    def uses_numpy(self):
        return self.vector is not None

    def values(self):
        return self.name(title="Gulls") if self.is_typed else {"title": "Gulls"}

    def rows(self, *uuids):
        values = {"title": "Gulls"} | ({"vector": self.vector} if self.uses_numpy else {})
        return [{"id": uuid} | values for uuid in uuids]

    def titles(self, result, *, with_vectors=True):
        """Return the titles in a result of any call, and check that each comes with its vector in the right form."""
        found = objects_in(result)
        for title, vector in found if with_vectors else ():
            assert type(vector) is (np.ndarray if self.uses_numpy else list)
            assert list(vector) == embedding(title)
        return sorted(title for title, _ in found)


def objects_in(result):
    """Return the title and the vector of each object in a result, and raise the errors in it."""
    if isinstance(result, Note):
        return [(result.title, result.additional.vector)]
    if isinstance(result, (list, tuple)):
        return [found for item in result for found in objects_in(item)]
    if not isinstance(result, dict):
        return []
    if result.get("errors"):
        raise WeaviateBaseError(str(result["errors"]))
    if "properties" in result:
        return [(result["properties"]["title"], result["vector"])]
    if "title" in result:
        return [(result["title"], result.get("_additional", {}).get("vector"))]
    return objects_in(list(result.values()))


@dataclass
class Call:
    """A call with its result. A call that `gives_vector` stores the caller's own with each "Gulls"."""

    make: Any
    returns: Any = None
    stores: dict[str, Stored] = field(default_factory=BEFORE.copy)
    gives_vector: bool = True
    takes_level: bool = True

    def stored_by(self, caller):
        if not (caller.uses_numpy and self.gives_vector):
            return self.stores
        return {
            uuid: each._replace(vector=VECTOR) if each.title == "Gulls" else each for uuid, each in self.stores.items()
        }


ADDED, CHANGED = BEFORE | {NEW: Stored("Gulls")}, BEFORE | {ONE: Stored("Gulls", (TWO,))}
LINKED, UNLINKED = BEFORE | {TWO: Stored("Waves", (ONE,))}, BEFORE | {ONE: Stored("Tides")}
DELETED, BOTH = {TWO: BEFORE[TWO]}, ["Tides", "Waves"]


# Single objects, and readers


def is_valid(c, values):
    return c.data_object.validate(values, c.name, NEW, c.vector)["valid"]


def iterated(c, **options):
    return c.titles([*c.data_object.iterate(c.name, include=["vector"], **options, **c.at_level)])


def exported(c, **options):
    return c.titles(c.data_object.export(c.name, vectors=True, parallel=1, **options, **c.at_level).to_dicts())


OBJECTS = {
    "create": Call(lambda c: c.data_object.create(c.values(), c.name, NEW, c.vector, c.level), NEW, ADDED),
    "update": Call(lambda c: c.data_object.update(c.values(), c.name, ONE, c.vector, c.level), stores=CHANGED),
    "replace": Call(
        lambda c: c.data_object.replace(c.values(), c.name, ONE, c.vector, c.level),
        stores=BEFORE | {ONE: Stored("Gulls")},
    ),
    "replace:upsert": Call(
        lambda c: c.data_object.replace(c.values(), c.name, NEW, c.vector, c.level, upsert=True), stores=ADDED
    ),
    "delete": Call(lambda c: c.data_object.delete(ONE, c.name, c.level), stores=DELETED),
    "validate": Call(lambda c: is_valid(c, c.values()), returns=True, takes_level=False),
    "validate:wrong": Call(lambda c: is_valid(c, {"number": "one"}), returns=False, takes_level=False),
    "exists": Call(lambda c: c.data_object.exists(ONE, c.name, c.level), returns=True),
    "exists:missing": Call(lambda c: c.data_object.exists(NEW, c.name, c.level), returns=False),
    "get_by_id": Call(lambda c: c.titles(c.data_object.get_by_id(ONE, None, True, c.name, **c.at_level)), ["Tides"]),
    "get": Call(lambda c: c.titles(c.data_object.get(class_name=c.name, with_vector=True, **c.at_level)), BOTH),
    "iterate": Call(iterated, BOTH),
    "iterate:where": Call(lambda c: iterated(c, where=FIRST), ["Tides"]),
    "iterate:exact": Call(lambda c: iterated(c, where=TIDES, exact=True), ["Tides"]),
    "iterate:properties": Call(lambda c: iterated(c, properties=["title"]), BOTH),
    "export": Call(exported, BOTH),
    "export:where": Call(lambda c: exported(c, where=FIRST), ["Tides"]),
    "export:exact": Call(lambda c: exported(c, where=TIDES, exact=True), ["Tides"]),
}

REFERENCES = {
    "add": Call(lambda c: c.data_object.reference.add(TWO, "next", ONE, c.name, CLASS, c.level), stores=LINKED),
    "update": Call(lambda c: c.data_object.reference.update(TWO, "next", [ONE], c.name, CLASS, c.level), stores=LINKED),
    "delete": Call(lambda c: c.data_object.reference.delete(ONE, "next", TWO, c.name, CLASS, c.level), stores=UNLINKED),
}


# Batches


def add_object(c, batch):
    batch.add_data_object(c.values(), c.name, NEW, c.vector)


def add_reference(c, batch):
    batch.add_reference(TWO, c.name, "next", ONE, CLASS)


def in_block(c, add):
    with c.batch as batch:
        add(c, batch)


def by_hand(c, add, send):
    results = []
    c.batch.configure(batch_size=None, callback=results.extend, consistency_level=c.level)
    add(c, c.batch)
    with warnings.catch_warnings(action="ignore", category=DeprecationWarning):
        results += getattr(c.batch, send)() or ()
    objects_in([item["result"] for item in results])


def imported(c, *uuids, **options):
    result = c.batch.import_objects(c.rows(*uuids), c.name, **options)
    return {"stored": result.stored, "skipped": result.skipped}


def updated(c, changes, **options):
    result = c.batch.update_objects(c.name, changes, parallel=1, **options)
    return {"updated": result.updated, "created": result.created}


def deleted(c, where=FIRST, **options):
    return c.batch.delete_objects(c.name, where, **options)["results"]["successful"]


MANY = [f"{NEW[:-2]}{number}" for number in range(10, 14)]
"""An import looks up a few uuids one by one, and more of them together."""

BATCHES = {
    "add_data_object": Call(lambda c: in_block(c, add_object), stores=ADDED),
    "add_reference": Call(lambda c: in_block(c, add_reference), stores=LINKED),
    "create_object": Call(lambda c: by_hand(c, add_object, "create_object"), stores=ADDED),
    "create_objects": Call(lambda c: by_hand(c, add_object, "create_objects"), stores=ADDED),
    "create_references": Call(lambda c: by_hand(c, add_reference, "create_references"), stores=LINKED),
    "flush": Call(lambda c: by_hand(c, add_object, "flush"), stores=ADDED),
    "import_objects": Call(lambda c: imported(c, NEW), {"stored": 1, "skipped": 0}, ADDED),
    "import_objects:skip": Call(lambda c: imported(c, ONE, NEW, if_exists="skip"), {"stored": 1, "skipped": 1}, ADDED),
    "import_objects:skip_many": Call(
        lambda c: imported(c, ONE, TWO, *MANY, if_exists="skip"),
        {"stored": 4, "skipped": 2},
        BEFORE | dict.fromkeys(MANY, Stored("Gulls")),
    ),
    "update_objects": Call(lambda c: updated(c, c.rows(ONE)), {"updated": 1, "created": 0}, CHANGED),
    "update_objects:upsert": Call(
        lambda c: updated(c, c.rows(ONE, NEW), upsert=True), {"updated": 1, "created": 1}, CHANGED | {NEW: ADDED[NEW]}
    ),
    "update_objects:where": Call(
        lambda c: updated(c, {"title": "Gulls"}, where=FIRST), {"updated": 1, "created": 0}, CHANGED, gives_vector=False
    ),
    "update_objects:exact": Call(
        lambda c: updated(c, {"title": "Gulls"}, where=TIDES, exact=True),
        {"updated": 1, "created": 0},
        CHANGED,
        gives_vector=False,
    ),
    "delete_objects": Call(deleted, 1, DELETED),
    "delete_objects:all": Call(lambda c: deleted(c, all=True), 1, DELETED),
    "delete_objects:words": Call(lambda c: deleted(c, TIDES), 1, DELETED),
    "delete_objects:exact": Call(lambda c: deleted(c, TIDES, exact=True), 1, DELETED),
}


# Queries


def near_tides(c, query):
    return query.with_near_vector({"vector": c.vector}) if c.uses_numpy else query.with_near_text("tides")


def search(c):
    query = c.query.get(c.name, [c.name.title] if c.is_typed else ["title"]).with_limit(1)
    query = query.with_additional("vector") if c.uses_numpy else query
    return near_tides(c, query.with_consistency_level(c.level) if c.level else query)


def hits(c, result):
    return c.titles(result, with_vectors=c.uses_numpy)


def counted(c):
    result = near_tides(c, c.query.aggregate(c.name)).with_object_limit(1).with_meta_count().do()
    if isinstance(result, list):
        return result[0].count
    objects_in(result)
    return result["data"]["Aggregate"][c.name][0]["meta"]["count"]


def raw(c):
    """Send a text, which has the class, the tenant and the level in it."""
    arguments = ['nearText: {concepts: ["tides"]}', "limit: 1"]
    arguments += [f'tenant: "{c.tenant}"'] if c.tenant else []
    arguments += [f"consistencyLevel: {c.level}"] if c.level else []
    fields = "title _additional { vector }" if c.uses_numpy else "title"
    return hits(c, c.query.raw(f"{{ Get {{ {c.name}({', '.join(arguments)}) {{ {fields} }} }} }}"))


QUERIES = {
    "get": Call(lambda c: hits(c, search(c).do()), ["Tides"]),
    "multi_get": Call(lambda c: hits(c, c.query.multi_get([search(c)]).do()), ["Tides"]),
    "aggregate": Call(counted, 1, takes_level=False),
    "raw": Call(raw, ["Tides"]),
}

_BY_RESOURCE = {"data_object": OBJECTS, "reference": REFERENCES, "batch": BATCHES, "query": QUERIES}
CALLS = {f"{resource}.{name}": call for resource, calls in _BY_RESOURCE.items() for name, call in calls.items()}
