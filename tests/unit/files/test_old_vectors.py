"""Imports of rows that have the vectors with which they were read."""

import pytest

import weaviate
from tests.support.definitions import prop
from tests.support.expiring_classes import typed
from weaviate.local import HashingVectorizer

ROWS = [{"title": "Tides", "vector": [1.0, 2.0]}]


def stored(client):
    return [(each["properties"], each["vector"]) for each in client.data_object.iterate("Note", include=["vector"])]


@pytest.mark.parametrize("form", [list, iter])
def test_an_old_vector_adds_no_property_to_a_new_class(client, form):
    rows = form([*ROWS * 60, ROWS[0] | {"later": "column"}])

    client.batch.import_objects(rows, "Note", vector=lambda _: [3, 4])

    assert [("vector" in values, vector) for values, vector in stored(client)] == [(False, [3, 4])] * 61


@pytest.mark.parametrize("declared", [{}, {"vector": [1.0, 2.0]}])
def test_a_new_typed_class_keeps_an_old_vector_only_if_it_declares_the_property(client, declared):
    properties = [prop("title", "text"), *(prop(name, "number[]") for name in declared)]

    client.batch.import_objects(ROWS, typed({"class": "Note", "properties": properties}), vector=[[3, 4]])

    assert stored(client) == [({"title": "Tides", **declared}, [3, 4])]


@pytest.mark.parametrize("exists", [False, True])
@pytest.mark.parametrize("options", [{"rename": {"vector": "vector"}}, {"columns": ["title", "vector"]}])
def test_an_option_keeps_an_old_vector_as_a_property(client, exists, options):
    if exists:
        client.schema.create_class({"class": "Note"})

    client.batch.import_objects(ROWS, "Note", vector=[[3, 4]], **options)

    assert stored(client) == [(ROWS[0], [3, 4])]


def test_an_old_vector_adds_no_property_to_an_existing_class(client, caplog):
    client.schema.create_class({"class": "Note"})

    client.batch.import_objects(ROWS, "Note", vector=[[3, 4]])

    assert stored(client) == [({"title": "Tides"}, [3, 4])]
    assert "vector is left out" in caplog.text


@pytest.mark.parametrize(("options", "vector"), [({}, [1, 2]), ({"vector": [[3, 4]]}, [3, 4])])
def test_an_edited_export_keeps_its_old_vectors_unless_new_ones_are_passed(client, options, vector):
    client.batch.import_objects([{"title": "Tides"}], "Note", vector=[[1, 2]])
    edited = client.data_object.export("Note", vectors=True).to_pandas().assign(title="Bread")

    client.batch.import_objects(edited, "Note", **options)

    assert stored(client) == [({"title": "Bread"}, vector)]


def test_an_edited_typed_object_keeps_its_own_vector_and_is_embedded_again():
    modules = {"own": "none", "text": "text2vec-openai"}
    vectors = {name: {"vectorizer": {module: {}}, "vectorIndexType": "hnsw"} for name, module in modules.items()}
    definition = {"class": "Note", "vectorConfig": vectors, "properties": [prop("title", "text")]}
    model = typed(definition)
    with weaviate.Client(":memory:", vectorizer=HashingVectorizer()) as client:
        client.schema.create_class(definition)
        client.data_object.create(model(title="Tides"), vector={"own": [1, 2]})
        (before,) = client.data_object.iterate(model, include=["vector"])
        before.title = "Bread"

        client.batch.import_objects([before], model, uuid=lambda note: note.uuid)

        (after,) = client.data_object.iterate(model, include=["vector"])
    assert after.additional.vectors["own"] == [1, 2]
    assert after.additional.vectors["text"] != before.additional.vectors["text"]
