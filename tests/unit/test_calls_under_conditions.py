"""Each call that reads, writes or deletes objects, under each condition that one call may know and another forget.

A cell of the table has the number of requests. With "!" the call raises and has changed nothing; otherwise it gives
the result of `CALLS`. A letter says why a condition does not apply. Both clients have the same table.
"""

import asyncio
import re
import warnings
from contextlib import contextmanager
from dataclasses import dataclass
from typing import Any
from uuid import UUID

import numpy as np
import pytest

import weaviate
from tests.blocking_facade import blocking_client
from tests.unit.support import URL, answer
from weaviate import classes as wv
from weaviate.exceptions import WeaviateBaseError, WeaviateConnectionError
from weaviate.local import LocalTransport

TABLE = """
call                           plain  tenant   alias   typed   numpy    role     429     503 restart
data_object.create                 1       1       1       1       1       1      1!       2      3!
data_object.update                 1       1       1       1       1       1      1!      1!      1!
data_object.replace                1       1       1       1       1       1      1!       2      3!
data_object.delete                 1       1       1       1       1       1       P       2      3!
data_object.validate               1       1       1       1       1       1       P       2      3!
data_object.exists                 1       1       1       1       1       1       P       2      3!
data_object.get_by_id              1       1       1       1       1       1       P       2      3!
data_object.get                    1       1       1       1       1       1       P       2      3!
data_object.iterate                2       2       2       2       2       2       P       3      23
data_object.iterate:where          4       4       4       4       4       5       P       5      27
data_object.export                 3       3       3       3       3      1!       P       4      25
reference.add                      1       1       1       1       1       1       P      1!      1!
reference.update                   1       1       1       1       1       1       P      1!      1!
reference.delete                   1       1       1       1       1       1       P      1!      1!
batch.add_data_object              1       1       1       1       1       1       4       2      4!
batch.add_reference                1       1       1       1       1       1       P       3      4!
batch.create_object                1       1       1       1       1       1       4       2      4!
batch.create_objects               1       1       1       1       1       1       4       2      4!
batch.create_references            1       1       1       1       1       1       P       3      4!
batch.flush                        1       1       1       1       1       1       4       2      4!
batch.import_objects               2       2       2       2       2       2       5       3      23
batch.update_objects               2       3       2       2       2       2       5       3      23
batch.update_objects:where         4       5       4       4       4       5       7       5      25
batch.delete_objects               2       2       2       2       2       3       P       3      2!
batch.delete_objects:all           2       2       2       2       2       3       P       3      24
query.get                          1       1       1       1       1       1      3!       2      3!
query.multi_get                    1       1       1       1       1       1      3!       2      3!
query.aggregate                    1       1       1       1       1       1       P       2      3!
query.raw                          1       T       1       C       1       1      3!       2      3!
"""
NOT_APPLICABLE = {
    "T": "the call takes no tenant from its client",
    "C": "the call takes no typed class",
    "P": "the call asks no provider",
}
NOT_ABOUT_OBJECTS = {
    *("data_object.reference", "batch.wait_for_vector_indexing"),
    *("batch.configure", "batch.start", "batch.shutdown", "batch.snapshot", "batch.settings", "batch.shape"),
    *("batch.batch_size", "batch.creation_time", "batch.dynamic", "batch.consistency_level"),
    *("batch.timeout_retries", "batch.connection_error_retries", "batch.number_errors"),
    *(
        f"batch.{name}_{kind}"
        for name in ("empty", "is_empty", "num", "recommended_num", "failed")
        for kind in ("objects", "references")
    ),
    *("batch.pop_object", "batch.pop_reference"),
}

ONE, TWO, NEW = (str(UUID(int=number)) for number in (1, 2, 3))
FIRST = {"path": ["number"], "operator": "Equal", "valueInt": 1}
RATE_LIMIT = "connection to Cohere failed with status: 429 error: too many requests"
BEFORE = {ONE: ("Tides", [TWO]), TWO: ("Waves", [])}


class NoteProperties(wv.Properties):
    additional = wv.Additional()
    number: wv.Int = wv.Int("number")
    title: wv.Text = wv.Text("title")


class Note(NoteProperties, wv.Model):
    __collection__ = "Note"


class Server(LocalTransport):
    """Local mode behind a network, with the faults of a condition."""

    def __init__(self, *, has_tenants):
        super().__init__(vectorizer=self.embed)
        self.condition, self.requests, self.refusals, self.last_request = "", 0, 0, 0
        self.tenant = "anna" if has_tenants else None
        self.owner = weaviate.Client(":memory:", transport=self).with_options(tenant=self.tenant)
        kinds = {"title": "text", "number": "int", "next": "Note"}
        properties = [{"name": name, "dataType": [kind]} for name, kind in kinds.items()]
        settings = {"vectorizer": "text2vec-cohere", "multiTenancyConfig": {"enabled": has_tenants}}
        self.owner.schema.create_class({"class": "Note", "properties": properties, **settings})
        self.owner.alias.create("Memo", "Note")
        if has_tenants:
            self.owner.schema.add_class_tenants("Note", ["anna"])
        for uuid, (title, _) in BEFORE.items():
            self.owner.data_object.create({"title": title, "number": UUID(uuid).int}, "Note", uuid)
        self.owner.data_object.reference.add(ONE, "next", TWO, "Note", "Note")

    def embed(self, texts):
        if self.condition == "429" and self.refusals < 3:
            self.refusals += 1
            raise RuntimeError(RATE_LIMIT)
        return [[1.0, float(text.lower().count("tides"))] for text in texts]

    def send(self, request, deadline):
        self.requests += 1
        if self.condition == "503" and self.requests == 1:
            return answer(503)
        if self.condition == "restart" and 0 <= self.requests - self.last_request < 20:
            refused = WeaviateConnectionError("connection refused")
            refused.sent = False
            raise refused
        if self.condition == "role" and re.match("/v1/(schema|aliases)", request.target):
            return answer(403, {"error": [{"message": "forbidden"}]})
        return super().send(request, deadline)

    def close(self):
        """Stay open, because several clients use it."""

    def objects(self):
        """Return the title and the targets of the references of each object."""
        self.condition = ""
        stored = {each["id"]: each["properties"] for each in self.owner.data_object.iterate("Note")}
        return {
            uuid: (values["title"], [item["beacon"][-36:] for item in values.get("next") or ()])
            for uuid, values in stored.items()
        }


class AsyncServer:
    def __init__(self, server):
        self._server = server

    async def send(self, request, deadline):
        return self._server.send(request, deadline)

    async def close(self):
        pass


@dataclass
class Caller:
    """A client, and the arguments that it gives under a condition."""

    client: Any
    name: Any
    vector: Any

    def __getattr__(self, resource):
        return getattr(self.client, resource)

    def values(self, title):
        return Note(title=title) if self.name is Note else {"title": title}

    def search(self):
        query = self.query.get(self.name, [Note.title] if self.name is Note else ["title"]).with_limit(1)
        return query.with_near_text("tides") if self.vector is None else query.with_near_vector({"vector": self.vector})


def titles(result):
    """Return the titles in a result of any call, and raise the errors in it."""
    if isinstance(result, Note):
        return [result.title]
    if isinstance(result, dict):
        if result.get("errors"):
            raise WeaviateBaseError(str(result["errors"]))
        return [result["title"]] if "title" in result else titles(list(result.values()))
    return [title for item in result for title in titles(item)] if isinstance(result, (list, tuple)) else []


def count(result):
    return result[0].count if isinstance(result, list) else titles(result) or int(re.search(r"\d+", str(result))[0])


def add_object(c):
    return c.batch.add_data_object(c.values("Gulls"), c.name, NEW, c.vector)


def add_reference(c):
    return c.batch.add_reference(TWO, c.name, "next", ONE, "Note")


def in_block(c, add):
    with c.batch as batch:
        add(Caller(type("Block", (), {"batch": batch}), c.name, c.vector))


def by_hand(c, add, send):
    c.batch.configure(batch_size=None, callback=None)
    add(c)
    with warnings.catch_warnings(action="ignore", category=DeprecationWarning):
        send(c.batch)


def rows(c, uuid):
    return [{"id": uuid, "title": "Gulls"} | ({} if c.vector is None else {"vector": c.vector})]


ADDED, LINKED = BEFORE | {NEW: ("Gulls", [])}, BEFORE | {TWO: ("Waves", [ONE])}
CHANGED, UNLINKED, DELETED = BEFORE | {ONE: ("Gulls", [TWO])}, BEFORE | {ONE: ("Tides", [])}, {TWO: BEFORE[TWO]}
RAW = '{ Get { %s(nearText: {concepts: ["tides"]}, limit: 1) { title } } }'

CALLS = {
    "data_object.create": (lambda c: c.data_object.create(c.values("Gulls"), c.name, NEW, c.vector), ADDED),
    "data_object.update": (lambda c: c.data_object.update(c.values("Gulls"), c.name, ONE, c.vector), CHANGED),
    "data_object.replace": (
        lambda c: c.data_object.replace(c.values("Gulls"), c.name, TWO, c.vector),
        BEFORE | {TWO: ("Gulls", [])},
    ),
    "data_object.delete": (lambda c: c.data_object.delete(ONE, c.name), DELETED),
    "data_object.validate": (lambda c: c.data_object.validate(c.values("Gulls"), c.name, NEW, c.vector)["valid"], True),
    "data_object.exists": (lambda c: c.data_object.exists(ONE, c.name), True),
    "data_object.get_by_id": (lambda c: titles(c.data_object.get_by_id(ONE, None, True, c.name)), ["Tides"]),
    "data_object.get": (lambda c: sorted(titles(c.data_object.get(class_name=c.name))), ["Tides", "Waves"]),
    "data_object.iterate": (lambda c: titles([*c.data_object.iterate(c.name, include=["vector"])]), ["Tides", "Waves"]),
    "data_object.iterate:where": (
        lambda c: titles([*c.data_object.iterate(c.name, where=FIRST, include=["vector"])]),
        ["Tides"],
    ),
    "data_object.export": (
        lambda c: titles(c.data_object.export(c.name, vectors=True, parallel=1).to_dicts()),
        ["Tides", "Waves"],
    ),
    "reference.add": (lambda c: c.data_object.reference.add(TWO, "next", ONE, c.name, "Note"), LINKED),
    "reference.update": (lambda c: c.data_object.reference.update(TWO, "next", [ONE], c.name, "Note"), LINKED),
    "reference.delete": (lambda c: c.data_object.reference.delete(ONE, "next", TWO, c.name, "Note"), UNLINKED),
    "batch.add_data_object": (lambda c: in_block(c, add_object), ADDED),
    "batch.add_reference": (lambda c: in_block(c, add_reference), LINKED),
    "batch.create_object": (lambda c: by_hand(c, add_object, lambda batch: batch.create_object()), ADDED),
    "batch.create_objects": (lambda c: by_hand(c, add_object, lambda batch: batch.create_objects()), ADDED),
    "batch.create_references": (lambda c: by_hand(c, add_reference, lambda batch: batch.create_references()), LINKED),
    "batch.flush": (lambda c: by_hand(c, add_object, lambda batch: batch.flush()), ADDED),
    "batch.import_objects": (lambda c: c.batch.import_objects(rows(c, NEW), c.name), ADDED),
    "batch.update_objects": (lambda c: c.batch.update_objects(c.name, rows(c, ONE)), CHANGED),
    "batch.update_objects:where": (lambda c: c.batch.update_objects(c.name, {"title": "Gulls"}, where=FIRST), CHANGED),
    "batch.delete_objects": (lambda c: c.batch.delete_objects(c.name, FIRST), DELETED),
    "batch.delete_objects:all": (lambda c: c.batch.delete_objects(c.name, FIRST, all=True), DELETED),
    "query.get": (lambda c: titles(c.search().do()), ["Tides"]),
    "query.multi_get": (lambda c: titles(c.query.multi_get([c.search()]).do()), ["Tides"]),
    "query.aggregate": (lambda c: count(c.query.aggregate(c.name).with_meta_count().do()), 2),
    "query.raw": (lambda c: titles(c.query.raw(RAW % c.name)), ["Tides"]),
}
"""Each call with its result: the objects that the server has afterwards, or what it returns."""

(_, *CONDITIONS), *_ROWS = map(str.split, TABLE.strip().splitlines())
CELLS = {call: dict(zip(CONDITIONS, cells, strict=True)) for call, *cells in _ROWS}


@pytest.fixture(autouse=True)
def _waits_take_no_time(monkeypatch):
    sleep = asyncio.sleep
    monkeypatch.setattr(asyncio, "sleep", lambda _: sleep(0))
    monkeypatch.setitem(weaviate.connect.Connection.__init__.__kwdefaults__, "sleep", lambda _: None)


@contextmanager
def connected(server, condition, *, is_asyncio):
    config = weaviate.Config(vectors="numpy" if condition == "numpy" else "list")
    connect, transport = (blocking_client, AsyncServer(server)) if is_asyncio else (weaviate.Client, server)
    with connect(url=URL, transport=transport, additional_config=config) as client:
        client._connection.apis.prefers_messages = True  # as it does over a network
        name = {"alias": "Memo", "typed": Note}.get(condition, "Note")
        vector = np.array([1, 1], np.float32) if condition == "numpy" else None
        yield Caller(client.with_options(tenant=server.tenant), name, vector)


def cell_of(call, condition, last_request, *, is_asyncio):
    """Make a call, check its result, and return its cell. A restart begins with `last_request`."""
    (function, expected), server = CALLS[call], Server(has_tenants=condition == "tenant")
    with connected(server, condition, is_asyncio=is_asyncio) as caller:
        server.condition, server.requests, server.last_request = condition, 0, last_request
        try:
            result = function(caller)
        except WeaviateBaseError:
            cell, result, expected = f"{server.requests}!", None, BEFORE
        else:
            cell = str(server.requests)
    assert (server.objects() if isinstance(expected, dict) else result) == expected
    return "P" if condition == "429" and not server.refusals else cell


@pytest.mark.parametrize("is_asyncio", [False, True], ids=["blocking", "asyncio"])
@pytest.mark.parametrize("call", CALLS)
def test_a_call_under_each_condition(call, is_asyncio):
    expected = {condition: cell for condition, cell in CELLS[call].items() if cell not in {"T", "C"}}

    found = {each: cell_of(call, each, int(expected["plain"]), is_asyncio=is_asyncio) for each in expected}

    assert found == expected


def test_each_public_call_has_a_row_with_a_count_or_a_reason():
    client = weaviate.Client(":memory:")
    resources = {name: getattr(client, name) for name in ("data_object", "batch", "query")}
    resources["reference"] = client.data_object.reference
    public = {f"{owner}.{name}" for owner, each in resources.items() for name in dir(type(each)) if name[0] != "_"}

    assert public - NOT_ABOUT_OBJECTS == {call.partition(":")[0] for call in CELLS}
    assert {cell for row in CELLS.values() for cell in row.values() if cell.isalpha()} == NOT_APPLICABLE.keys()
