"""A whole write of an object that was read keeps a vector that another program has added to its class."""

import pytest

import weaviate
from tests.support.definitions import ONE, prop, stored
from tests.support.expiring_classes import typed
from tests.support.stand_ins import DisguisedLocalMode, answer
from weaviate.exceptions import BatchError

SMALL, LARGE = [1.0, 2.0], [3.0, 4.0, 5.0]


def definition(module="none", *added):
    modules = {"small": module} | dict.fromkeys(added, "none")
    vectors = {name: {"vectorizer": {each: {}}, "vectorIndexType": "flat"} for name, each in modules.items()}
    return {"class": "Note", "properties": [prop("text", "text")], "vectorConfig": vectors}


def replace(client, note, vector=None):
    client.data_object.replace(note, vector=vector)


def in_block(client, note, vector=None):
    with client.batch as batch:
        batch.add_data_object(note, uuid=note.uuid, vector=vector)


@pytest.fixture
def server():
    return DisguisedLocalMode(vectorizer=lambda texts: [SMALL for _ in texts])


@pytest.fixture
def other(server):
    return weaviate.Client(":memory:", transport=server.local)


@pytest.mark.parametrize(("write", "module"), [(replace, "none"), (in_block, "none"), (replace, "text2vec-openai")])
def test_a_vector_that_is_newer_than_the_lookup_of_the_class_stays(server, other, write, module):
    client, model = server.client(), typed(definition(module))
    other.schema.create_class(definition(module))
    client.data_object.create(model(text="tides"), uuid=ONE, vector={"small": SMALL})
    other.schema.apply(definition(module, "large"))
    other.data_object.update({}, "Note", ONE, vector={"large": LARGE})

    write(client, client.data_object.get_by_id(ONE, class_name=model))

    assert stored(other, "Note", "vectors") == {ONE: {"small": SMALL, "large": LARGE}}


@pytest.mark.parametrize("write", [replace, in_block])
def test_a_key_that_may_not_read_the_class_must_give_a_vector_that_its_module_lacks(server, other, write):
    other.schema.create_class(definition("none", "large"))
    other.data_object.create({"text": "tides"}, "Note", ONE, {"small": SMALL, "large": LARGE})
    server.answers = {"/v1/schema": answer(403)}
    client = server.client()
    note = client.data_object.get_by_id(ONE, class_name=typed(definition()))

    with pytest.raises((ValueError, BatchError), match="lacks its vector large"):
        write(client, note)
    assert stored(other, "Note", "vectors") == {ONE: {"small": SMALL, "large": LARGE}}

    write(client, note, {"large": []})
    assert stored(other, "Note", "vectors") == {ONE: {"small": SMALL}}


def test_an_import_into_a_hidden_class_keeps_the_vectors_that_the_module_of_its_objects_has(server, other):
    other.schema.create_class(definition())
    other.data_object.create({"text": "tides"}, "Note", ONE, {"small": SMALL})
    server.answers = {"/v1/schema": answer(403)}
    client = server.client()
    note = client.data_object.get_by_id(ONE, class_name=typed(definition()))

    client.batch.import_objects([note], "Note", uuid=lambda item: item.uuid, if_exists="replace")

    assert stored(other, "Note", "vectors") == {ONE: {"small": SMALL}}
