"""A module that is older than the schema, crossed with each data type, each read, and each way to write back.

"A module that is older than the schema" in docs/reference/typed-classes.md states the rule. Each case makes the
same edit to a typed object and to plain values, and compares what is stored with those.
"""

import json
import random
from itertools import product
from types import SimpleNamespace
from typing import NamedTuple

import pytest

from tests.support.definitions import ONE, declare
from tests.support.tools import generated_module
from weaviate.exceptions import BatchError

SCALARS = {"text": "a b", "int": 0, "number": 1.5, "boolean": False, "date": "2024-01-02T03:04:05Z", "uuid": ONE}
LISTS = {f"{kind}[]": [value] for kind, value in SCALARS.items()}
NESTABLE = SCALARS | LISTS | {"blob": "aGk=", "object": {"note": "a"}, "object[]": [{"note": "a"}]}
VECTORS = {"first": [1, 0], "second": [0, 1]}


def values_by_type(name):
    """Return a value of each data type. The name of the class stands for a cross-reference."""
    return NESTABLE | {
        "blobHash": "aGk=",
        "geoCoordinates": {"latitude": 1.5, "longitude": 2.5},
        "phoneNumber": {"input": "020 1234567", "defaultCountry": "nl"},
        name: [{"beacon": f"weaviate://localhost/{name}/{ONE}"}],
    }


def added_name(kind):
    return "new_" + kind.replace("[]", "s")


def added_property(kind):
    nested = [declare("note", "text")] if kind.startswith("object") else []
    return declare(added_name(kind), kind, *nested)


def definition(name, *, hours, vectors, added=()):
    """Return the class of one release. It has a property and a nested field for each of the `added` data types."""
    nested = [declare("low", "int")] + [added_property(kind) for kind in added if kind in NESTABLE]
    properties = [
        declare("title", "text"),
        declare("hours", hours),
        declare("days", f"{hours}[]"),
        declare("pay", "object", *nested),
        declare("steps", "object[]", *nested),
        *map(added_property, added),
    ]
    settings = {"vectorizer": {"none": {}}, "vectorIndexType": "flat"}
    return {"class": name, "properties": properties, "vectorConfig": dict.fromkeys(vectors, settings)}


def add_to_batch(client, job):
    with client.batch as batch:
        batch.add_data_object(job, type(job), job.uuid)


def iterate(client, model, key):
    (job,) = client.data_object.iterate(model, where=model.uuid == key, include=["vector"])
    return job


READS = {
    "get_by_id": lambda client, model, key: client.data_object.get_by_id(key, class_name=model, with_vector=True),
    "iterate": iterate,
    "query": lambda client, model, key: client.query.get(model).with_where(model.uuid == key).first(),
}
UPDATES = {
    "update": lambda client, job: client.data_object.update(job),
    "update_objects": lambda client, job: client.batch.update_objects(type(job), [job]),
    "update_objects, upsert": lambda client, job: client.batch.update_objects(type(job), [job], upsert=True),
}
WHOLE_WRITES = {
    "replace": lambda client, job: client.data_object.replace(job),
    "replace, upsert": lambda client, job: client.data_object.replace(job, upsert=True),
    "batch": add_to_batch,
    "import_objects": lambda client, job: client.batch.import_objects([job], type(job), uuid=lambda each: each.uuid),
}
WRITES = UPDATES | WHOLE_WRITES

NEW_TITLE = "job.title = 'new'"
FIELD_EDITS = ["job.pay.low = 5", "job.steps[0].low = 5"]
LIST_EDITS = ["job.steps.pop()", "job.steps = job.steps[:1]"]
NUMBER_EDITS = ["job.hours += 1", "job.days.append(3)"]
EDITS = [NEW_TITLE, *FIELD_EDITS, *LIST_EDITS, *NUMBER_EDITS]


class Case(NamedTuple):
    """`properties` and `fields` are the values that only the newer release knows."""

    read: str
    write: str
    edit: str
    properties: dict = {}
    fields: dict = {}
    hours: float = 37

    def values(self):
        nested = {"low": 1} | self.fields
        declared = {"title": "old", "hours": self.hours, "days": [self.hours], "pay": nested, "steps": [nested] * 2}
        return declared | self.properties


class Outcome(NamedTuple):
    """A refused write has raised or failed."""

    properties: dict
    vectors: dict
    is_refused: bool = False


def halves(draw, values):
    """Split the values of all data types at random, and give them the names of their properties."""
    named = [(added_name(kind), value) for kind, value in values.items()]
    draw.shuffle(named)
    return dict(named[::2]), dict(named[1::2])


def drawn_cases(draw, values):
    for read, write in product(READS, WRITES):
        for properties in halves(draw, values):
            yield Case(read, write, draw.choice(EDITS), properties=properties)
        for fields, edits in zip(halves(draw, NESTABLE), (FIELD_EDITS, LIST_EDITS), strict=True):
            yield Case(read, write, draw.choice(edits), fields=fields)
        yield Case(read, write, NEW_TITLE, fields=fields)
        yield Case(read, write, draw.choice(NUMBER_EDITS), hours=37.5)
        yield Case(read, write, NEW_TITLE, hours=37.5)
        yield Case(read, write, draw.choice(EDITS))


def must_be_refused(case, *, is_strict):
    if case.hours == 37.5 and case.edit in NUMBER_EDITS:
        return True
    if case.read == "query":  # as with a current module
        is_erasing = case.write in WHOLE_WRITES and bool(case.properties or case.fields)
        return is_erasing or case.edit in FIELD_EDITS or case.write.startswith("replace")
    if case.write in WHOLE_WRITES and case.properties:
        return True
    return is_strict and case.write == "import_objects" and bool(case.fields)


def edited(properties, edit):
    job = json.loads(json.dumps(properties), object_hook=lambda values: SimpleNamespace(**values))
    exec(edit, {"job": job})
    return json.loads(json.dumps(job, default=vars))


def expected_outcome(case, before, *, is_strict):
    if must_be_refused(case, is_strict=is_strict):
        return Outcome(before, VECTORS, is_refused=True)
    properties = edited(before, case.edit)
    if case.read == "query" and case.edit in LIST_EDITS:  # the limit: a query reads no undeclared field
        properties["steps"] = [{"low": step["low"]} for step in properties["steps"]]
    return Outcome(properties, VECTORS)


def edit_and_write(case, client, job):
    """Return False if the client refuses the edit or the write."""
    try:
        exec(case.edit, {"job": job})
        result = WRITES[case.write](client, job)
    except AttributeError, BatchError, TypeError, ValueError:
        return False
    return result is None or not result.failed


def outcome_of(case, client, model, key):
    is_written = edit_and_write(case, client, READS[case.read](client, model, key))
    stored = client.data_object.get_by_id(key, class_name=model.__collection__, with_vector=True)
    return Outcome(stored["properties"], stored.get("vectors") or {}, is_refused=not is_written)


@pytest.mark.since("1.37")
@pytest.mark.not_for("file", "reopened", "http", "http_without_graphql", reason="one form of local mode is enough")
@pytest.mark.parametrize("seed", [0, pytest.param(1, marks=pytest.mark.exhaustive)])
def test_an_update_keeps_newer_values_and_a_whole_write_refuses_to_erase_them(client, name, tmp_path, seed):
    is_strict = seed % 2 == 1
    values = values_by_type(name)
    client.schema.create_class(definition(name, hours="number", vectors=VECTORS, added=values))
    client.data_object.create({}, name, ONE)
    older = definition(name, hours="int", vectors=["first"])
    options = ["--strict"] if is_strict else []
    model = getattr(generated_module(tmp_path / "older.py", {"classes": [older]}, *options), name)

    for case in drawn_cases(random.Random(seed), values):
        key = client.data_object.create(case.values(), name, vector=VECTORS)
        before = client.data_object.get_by_id(key, class_name=name)["properties"]

        assert outcome_of(case, client, model, key) == expected_outcome(case, before, is_strict=is_strict), case
