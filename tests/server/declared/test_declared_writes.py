"""With `embed=`, every write of a declared class gets its vector, and no text is stored without it."""

import threading
from dataclasses import dataclass

import pytest

from tests.support.declared_models import OWN, ProviderDownError, assert_vectors_fit, stored_vectors, vector_of
from tests.support.definitions import ONE, TWO
from weaviate import Embed
from weaviate.exceptions import BatchError
from weaviate.util import key_uuid

BOTH = "title", "text"
MINE = vector_of("my own")


@dataclass
class Row:
    doc: str
    text: str


def vectors(client, name, uuid):
    return stored_vectors(client.data_object.get_by_id(uuid, class_name=name, with_vector=True))


def test_each_whole_write_embeds_its_text_once(declare, chunk, class_name, model):
    client = declare()
    data = client.data_object
    first = data.create(chunk(text="typed"))
    data.create({"text": "dict"}, chunk)
    client.with_options(repairs=False).data_object.create({"Text": "by name"}, class_name)
    data.replace({"text": "replaced"}, chunk, first)
    data.replace(chunk(uuid=ONE, text="upserted"), upsert=True)
    client.batch.import_objects([Row("a", "dataclass")], chunk, uuid=chunk.doc)

    assert model.paid() == ["typed", "dict", "by name", "replaced", "upserted", "dataclass"]
    assert len(assert_vectors_fit(client, class_name)) == 5


def test_blocks_and_imports_embed_in_batches(declare, chunk, class_name, model):
    client = declare(Embed(model, "text", batch_size=10))
    with client.batch(batch_size=100) as batch:
        for number in range(25):
            batch.add_data_object({"text": f"block {number}"}, class_name)
    client.batch.import_objects((chunk(text=f"import {number}") for number in range(25)), chunk)

    assert list(map(len, model.calls)) == [10, 10, 5, 10, 10, 5]
    assert len(assert_vectors_fit(client, class_name)) == 50


def test_a_block_embeds_the_values_that_were_added_and_keeps_their_order(declare, chunk, class_name):
    client = declare()
    row = {"text": "first"}
    with client.batch as batch:
        batch.add_data_object(row, class_name, ONE)
        row["text"] = "second"
        batch.add_data_object(row, class_name, TWO)
        batch.add_data_object(chunk(text="last"), uuid=TWO)
        row["text"] = "never added"

    assert [item["properties"]["text"] for item in assert_vectors_fit(client, class_name)] == ["first", "last"]


def test_a_vector_that_the_call_gives_or_names_wins(declare, chunk, class_name, model):
    client = declare()
    uuids = [client.data_object.create(chunk(text="created"), vector=MINE), ONE, key_uuid(chunk, "x")]
    client.data_object.update({"text": "updated"}, chunk, uuids[0], vector=MINE)
    with client.batch as batch:
        batch.add_data_object(chunk(text="added"), uuid=ONE, vector=MINE)
    rows = [{"doc": "x", "text": "has one", "vector": MINE}, {"doc": "y", "text": "has none", "vector": None}]
    client.batch.import_objects(rows, chunk, uuid="doc", vector="vector")
    client.batch.update_objects(chunk, rows[:1], uuid="doc", vector="vector")

    assert model.paid() == ["has none"]
    assert [vectors(client, class_name, uuid) for uuid in uuids] == [{"": MINE}] * 3


def test_a_blank_text_gets_no_vector(declare, chunk, class_name, model):
    client = declare()
    client.data_object.create(chunk(text="  "))
    client.batch.import_objects([{"doc": "no text"}, {"doc": "text", "text": "tides"}], chunk, uuid="doc")
    with client.batch as batch:
        batch.add_data_object({"doc": "added"}, class_name)

    assert model.paid() == ["tides"]
    assert len(assert_vectors_fit(client, class_name)) == 4


def test_an_update_embeds_exactly_if_it_writes_a_source(declare, chunk, class_name, model):
    client = declare(Embed(model, [chunk.title, chunk.text]))
    data = client.data_object
    uuid = data.create(chunk(title="Sea", text="tides"))
    read_earlier = data.get_by_id(uuid, class_name=chunk)

    data.update({"position": 1}, chunk, uuid)
    data.update(chunk(uuid=uuid, title="Ocean"))
    read_earlier.text = "waves"
    data.update(read_earlier)  # the stored title counts, and not the one that was read
    data.update({"title": None}, class_name, uuid)

    assert model.paid() == ["Sea\ntides", "Ocean\ntides", "Ocean\nwaves", "waves"]
    assert_vectors_fit(client, class_name, BOTH)


def test_updates_of_many_take_the_other_sources_from_the_stored_objects(declare, chunk, class_name, model):
    client = declare(Embed(model, BOTH))
    update = client.batch.update_objects
    client.batch.import_objects([chunk(doc=doc, title="Sea", text=doc) for doc in "xyz"], chunk, uuid=chunk.doc)
    model.paid()

    rows = [{"doc": "x", "position": 5}, {"doc": "y", "text": "eels"}, {"doc": "new", "text": "fresh"}]
    result = update(chunk, rows, uuid=chunk.doc, upsert=True)
    two = chunk.doc.contains_any(["x", "y"])
    update(chunk, {"position": 9}, where=two)
    update(chunk, {"title": "River"}, where=two, dry_run=True)
    update(chunk, {"title": "River"}, where=two)

    assert (result.updated, result.created) == (2, 1)
    assert sorted(model.paid()) == ["River\neels", "River\nx", "Sea\neels", "fresh"]
    assert_vectors_fit(client, class_name, BOTH)


def test_an_upsert_embeds_the_whole_typed_object_that_it_creates(declare, chunk, class_name, model):
    client = declare(Embed(model, BOTH))
    client.batch.update_objects(chunk, [chunk(uuid=ONE, title="Sea", text="tides"), chunk(uuid=TWO)], upsert=True)
    assert len(assert_vectors_fit(client, class_name, BOTH)) == 2


@pytest.mark.stress
@pytest.mark.each_commit
def test_two_rows_for_one_object_end_with_the_vector_of_both(declare, class_name, model):
    client = declare(Embed(model, BOTH))
    docs = [f"d{number}" for number in range(70)]
    client.batch.import_objects([{"doc": doc, "title": "Sea", "text": doc} for doc in docs], class_name, uuid="doc")
    model.paid()
    rows = [{"doc": doc, "title": "River"} for doc in docs] + [{"doc": doc, "text": f"new {doc}"} for doc in docs[::-1]]

    assert client.batch.update_objects(class_name, rows, uuid="doc").updated == 140

    assert len(model.calls) <= 3
    assert_vectors_fit(client, class_name, BOTH)


def test_a_blocking_update_calls_the_model_in_the_callers_thread(declare, class_name, model, back_end):
    threads = set()
    client = declare(Embed(lambda texts: threads.add(threading.current_thread()) or model(texts), "text"))
    client.batch.update_objects(class_name, [{"id": ONE, "text": "tides"}], upsert=True)
    assert (threads == {threading.current_thread()}) != back_end.is_asyncio


def add_in_block(client, each):
    with client.batch as batch:
        batch.add_data_object(each, uuid=each.uuid)


WRITES = {
    "replace": lambda client, each: client.data_object.replace(each),
    "update": lambda client, each: client.data_object.update(each),
    "update_objects": lambda client, each: client.batch.update_objects(type(each), [each]),
    "import": lambda client, each: client.batch.import_objects([each], type(each), uuid=lambda row: row.uuid),
    "block": add_in_block,
}


@pytest.mark.parametrize("write", WRITES)
def test_a_vector_that_was_read_does_not_outlive_its_text(declare, chunk, class_name, write):
    client = declare()
    uuid = client.data_object.create(chunk(text="old"))
    read = client.data_object.get_by_id(uuid, class_name=chunk, with_vector=True)
    read.text = "new"

    WRITES[write](client, read)

    assert vectors(client, class_name, uuid) == {"": vector_of("new")}


@pytest.mark.parametrize("write", WRITES)
@pytest.mark.parametrize("blank", [None, " "])
def test_a_write_that_leaves_no_text_leaves_no_vector(declare, chunk, class_name, back_end, write, blank):
    client = declare()
    client.data_object.create(chunk(text="neighbor"))
    uuid = client.data_object.create(chunk(doc="x", text="old"))
    read = client.data_object.get_by_id(uuid, class_name=chunk, with_vector=True)
    read.text = blank

    if write.startswith("update") and back_end.version < "1.30":
        with pytest.raises((BatchError, ValueError), match=r"with data_object\.replace"):
            WRITES[write](client, read)
        write = "replace"
    WRITES[write](client, read)

    assert_vectors_fit(client, class_name)
    assert [hit.text for hit in client.query.get(chunk).with_near_vector(vector_of("old")).do()] == ["neighbor"]


class TestNamedVectors:
    @pytest.fixture
    def client(self, declare, model):
        declared = {"head": Embed(model, "title"), "body": Embed(model, "text")}
        return declare(declared, vectorConfig=dict.fromkeys(["head", "body", "image"], OWN))

    def test_each_has_its_own_sources_and_an_undeclared_one_stays_the_callers(self, client, class_name, model):
        client.data_object.create({"title": "Sea", "text": "tides"}, class_name, ONE, vector={"image": MINE})
        client.data_object.create({"title": "Bread", "text": "flour"}, class_name, TWO, vector={"body": MINE})
        client.data_object.update({"text": "waves"}, class_name, ONE)

        assert model.paid() == ["Sea", "tides", "Bread", "waves"]
        assert vectors(client, class_name, ONE) == {"head": vector_of("Sea"), "body": vector_of("waves"), "image": MINE}
        assert vectors(client, class_name, TWO) == {"head": vector_of("Bread"), "body": MINE}

    def test_an_update_can_not_remove_one_and_names_the_call_that_can(self, client, class_name):
        client.data_object.create({"title": "Sea", "text": "tides"}, class_name, ONE, vector={"image": MINE})
        advice = r"with data_object\.replace, and pass any vectors that embed= does not compute as vector="
        with pytest.raises(ValueError, match=advice):
            client.data_object.update({"text": None}, class_name, ONE)
        with pytest.raises(BatchError, match=advice):
            client.batch.update_objects(class_name, [{"id": ONE, "text": None}])
        assert vectors(client, class_name, ONE)["body"] == vector_of("tides")

        client.data_object.replace({"title": "Sea"}, class_name, ONE, vector={"image": MINE})

        assert vectors(client, class_name, ONE) == {"head": vector_of("Sea"), "image": MINE}

    def test_a_blank_text_passes_if_there_is_no_vector_to_remove(self, client, class_name):
        rows = [{"id": ONE, "title": "Sea", "text": ""}]
        for _ in range(2):
            client.batch.update_objects(class_name, rows, upsert=True)
        client.data_object.update({"text": " "}, class_name, ONE)
        assert vectors(client, class_name, ONE) == {"head": vector_of("Sea")}


@pytest.mark.same_on_all_versions
class TestAFailingModel:
    @pytest.mark.parametrize(("text", "error"), [("raises", ProviderDownError), ("rejected", ValueError)])
    def test_a_single_call_raises_and_sends_nothing(self, declare, chunk, class_name, model, text, error):
        client = declare()
        data = client.data_object
        read = data.get_by_id(data.create(chunk(text="good")), class_name=chunk)
        read.text, read.position = text, 7
        calls = [
            lambda: data.create(chunk(text=text)),
            lambda: data.replace({"text": text}, chunk, read.uuid),
            lambda: data.update(read),
            lambda: client.query.get(chunk).with_hybrid(text).do(),
        ]
        for call in calls:
            with pytest.raises(error):
                call()
        assert model.paid() == ["good", *[text] * 4]

        read.text = "mended"
        data.update(read)
        assert [item["properties"] for item in assert_vectors_fit(client, class_name)] == [
            {"position": 7, "text": "mended"}
        ]

    @pytest.mark.parametrize("job", ["import", "update"])
    def test_a_job_stores_the_earlier_rows_and_reports_the_others(self, declare, class_name, model, job):
        client = declare(Embed(model, "text", batch_size=2))
        rows = [{"doc": text, "text": text} for text in ("one", "rejected", "raises", "four")]
        jobs = {
            "import": lambda: client.batch.import_objects(rows, class_name, uuid="doc"),
            "update": lambda: client.batch.update_objects(class_name, rows, uuid="doc", upsert=True),
        }
        with pytest.raises(ProviderDownError) as caught:
            jobs[job]()

        assert model.paid() == ["one", "rejected", "raises", "four"]
        assert [item.index for item in caught.value.result.failed] == [1, 2, 3]
        assert [item["properties"]["text"] for item in assert_vectors_fit(client, class_name)] == ["one"]

    def test_an_update_embeds_the_rows_that_a_failing_source_has_given(self, declare, class_name):
        def rows():
            yield {"id": ONE, "text": "tides"}
            raise OSError

        client = declare()
        with pytest.raises(OSError):
            client.batch.update_objects(class_name, rows(), upsert=True)
        assert len(assert_vectors_fit(client, class_name)) == 1

    def test_a_block_raises_and_lists_what_it_has_not_stored(self, declare, chunk, class_name, model):
        client = declare(Embed(model, "text", batch_size=2))
        texts = ["one", "rejected", "raises", "four", "five"]
        with pytest.raises(ProviderDownError), client.batch as batch:
            added = {batch.add_data_object(chunk(text=text)) for text in texts}

        stored = {item["id"] for item in assert_vectors_fit(client, class_name)}
        assert {item.uuid for item in client.batch.failed_objects} == added - stored
        assert len(stored) == 1
        assert model.paid().count("raises") == 1
