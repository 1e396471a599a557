"""A sync creates its new rows in batches where that can erase nothing, and otherwise with one request each."""

from collections import Counter

import pytest

import weaviate
from tests.support.cluster import Asked, error
from tests.support.declared_models import Model, assert_vectors_fit, chunk_class, vector_of
from tests.support.definitions import prop
from tests.support.stand_ins import URL, ScriptedLocalMode
from weaviate import Embed
from weaviate.exceptions import BatchError, WriteRefusedError
from weaviate.util import key_uuid

BATCH, CREATE, PATCH = "BatchObjects", "POST /objects", "PATCH /objects/{className}/{id}"


class Chunks(ScriptedLocalMode):
    """A class of chunks. `before` has a function for a kind of request, which runs before the first one of them."""

    def __init__(self, **settings):
        super().__init__()
        self.before = {}
        self.forbidden = ""
        self.other = weaviate.Client(URL, transport=self.local)
        self.other.schema.create_class(chunk_class(**settings))
        self.client = weaviate.Client(URL, transport=self)

    def script(self, request, send):
        asked = Asked.of(request)
        self.before.pop(asked.kind, lambda: None)()
        if asked.is_one_of(self.forbidden):
            return error(asked, 403, "rbac: authorization, forbidden action: user 'app' has insufficient permissions")
        return send(request)

    def sync(self, rows, client=None, **options):
        arguments = {"uuid": "doc", "upsert": True, "delete_missing": "all"} | options
        return (client or self.client).batch.update_objects("Chunk", rows, **arguments)

    def counts(self):
        return Counter(Asked.of(request).kind for request in self.requests)

    def create(self, doc, vector=None, **values):
        self.other.data_object.create({"doc": doc, **values}, "Chunk", key_uuid("Chunk", doc), vector)

    def stored(self):
        objects = self.other.data_object.iterate("Chunk", include=["vector"])
        return {item["properties"]["doc"]: item for item in objects}


def whole_rows(count, first=0):
    return [
        {
            "doc": f"d{number}",
            "position": number,
            "title": None,
            "text": f"t{number}",
            "vector": vector_of(f"t{number}"),
        }
        for number in range(first, first + count)
    ]


def lacking(name, rows):
    return [{key: value for key, value in row.items() if key != name} for row in rows]


@pytest.mark.parametrize("container", [list, iter])
@pytest.mark.parametrize("scope", ["all", {"path": ["position"], "operator": "GreaterThan", "valueInt": -1}], ids=str)
def test_whole_rows_go_in_batches_and_changed_rows_stay_patches(container, scope):
    chunks = Chunks()
    chunks.create("d0", text="old")
    created_at = chunks.stored()["d0"]["creationTimeUnix"]

    result = chunks.sync(container(whole_rows(30)), delete_missing=scope)

    assert (result.created, result.updated) == (29, 1)
    assert (chunks.counts()[CREATE], chunks.counts()[PATCH]) == (0, 1)
    assert len(assert_vectors_fit(chunks.other, "Chunk")) == 30
    assert chunks.stored()["d0"]["creationTimeUnix"] == created_at


def test_the_vector_of_a_declared_model_makes_a_row_whole():
    chunks = Chunks()
    client = weaviate.Client(URL, transport=chunks, embed={"Chunk": Embed(Model(), "text")})

    assert chunks.sync(lacking("vector", whole_rows(10)), client).created == 10

    assert chunks.counts()[CREATE] == 0
    assert_vectors_fit(chunks.other, "Chunk")


@pytest.mark.parametrize("options", [{}, {"delete_missing": None}], ids=["sync", "upsert"])
def test_any_other_new_row_takes_one_request(options):
    chunks = Chunks()
    chunks.create("d0")
    chunks.sync(lacking("title", whole_rows(3)), **options)
    few = chunks.counts().total()
    chunks.requests.clear()

    assert chunks.sync(lacking("title", whole_rows(15)), **options).created == 12

    assert (chunks.counts()[CREATE], chunks.counts()[BATCH]) == (12, 0)
    assert chunks.counts().total() <= few + 12


def test_a_row_with_cross_references_goes_alone():
    chunks = Chunks(properties=[*chunk_class()["properties"], prop("see", "Chunk")])

    chunks.sync([row | {"see": None} for row in whole_rows(3)])

    assert (chunks.counts()[CREATE], chunks.counts()[BATCH]) == (3, 0)


class TestAnObjectThatAnotherProgramCreatesAfterTheLookup:
    def sync_beside(self, chunks, rows, **values):
        def source():
            chunks.create("d1", **values)
            yield from rows

        result = chunks.sync(source())
        assert (result.created, result.updated) == (2, 1)
        assert chunks.stored()["d1"]["properties"]["text"] == "t1"
        return chunks.stored()["d1"]

    def test_keeps_a_property_that_the_rows_lack(self):
        assert self.sync_beside(Chunks(), lacking("title", whole_rows(3)), title="kim")["properties"]["title"] == "kim"

    def test_keeps_a_vector_that_the_rows_lack(self):
        assert self.sync_beside(Chunks(), lacking("vector", whole_rows(3)), vector=[1.0, 2.0])["vector"] == [1.0, 2.0]

    def test_keeps_a_property_that_the_class_has_got_since(self):
        assert self.sync_beside(Chunks(), whole_rows(3), pinned=True)["properties"]["pinned"] is True


def test_a_later_row_with_the_key_of_a_new_one_wins():
    chunks = Chunks()

    result = chunks.sync([*whole_rows(20), {"doc": "d19", "position": -1}])

    assert (result.created, result.updated) == (20, 1)
    assert chunks.stored()["d19"]["properties"] == {"doc": "d19", "position": -1, "text": "t19"}


def test_a_row_that_the_server_rejects_fails_alone_with_its_status():
    chunks, rows = Chunks(), whole_rows(5)
    rows[2]["vector"] = [1.0]

    with pytest.raises(BatchError) as caught:
        chunks.sync(rows)

    assert [(item.index, item.status >= 400) for item in caught.value.failed] == [(2, True)]
    assert caught.value.result.created == 4


def test_rows_go_alone_if_the_key_may_not_send_batches():
    chunks = Chunks()
    chunks.forbidden = f"{BATCH}|POST /batch/objects"

    assert chunks.sync(whole_rows(5)).created == 5

    assert chunks.counts()[CREATE] == 5
    assert len(assert_vectors_fit(chunks.other, "Chunk")) == 5


def test_a_dry_run_sends_no_batch():
    chunks = Chunks()

    assert chunks.sync(whole_rows(5), dry_run=True).created == 5

    assert chunks.stored() == {}


@pytest.mark.stress
@pytest.mark.each_commit
@pytest.mark.parametrize("job", ["import", "update"])
def test_a_refused_sync_keeps_a_new_object_to_which_the_application_has_added_a_value(job):
    chunks = Chunks()
    chunks.sync(whole_rows(20))
    rows = lacking("title", whole_rows(20, first=20))
    chunks.before["GET /objects/{className}/{id}"] = lambda: chunks.other.data_object.update(
        {"title": "kim"}, "Chunk", key_uuid("Chunk", "d20")
    )

    with pytest.raises(WriteRefusedError, match="mass-delete"):
        if job == "import":
            chunks.client.batch.import_objects(rows, "Chunk", uuid="doc", delete_missing="all")
        else:
            chunks.sync(rows)

    assert chunks.stored().keys() == {f"d{number}" for number in range(21)}
