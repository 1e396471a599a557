"""v3 code on a class whose only vector is named `default`, as auto-schema after 1.39.0 and weaviate-client 4 make it."""

from array import array
from uuid import uuid4

import pytest

from tests.support.definitions import prop, rows, uid
from weaviate.exceptions import BatchError

pytestmark = [pytest.mark.since("1.31"), pytest.mark.not_for("file", "reopened", reason="the same as memory")]
VECTOR = [0.5, 0.25]
ALL = {"path": ["n"], "operator": "GreaterThan", "valueInt": 0}


def vectors(client, *names, index_type="hnsw"):
    """Return the settings of a class with these named vectors. Newer servers choose the index."""
    index = {"vectorIndexType": index_type} if client.get_meta()["version"] < "1.40" else {}
    return {"vectorConfig": {name: {"vectorizer": {"none": {}}, **index} for name in names}}


@pytest.fixture
def name(client, make_class):
    name = make_class(prop("n", "int"), **vectors(client, "default"))
    client.data_object.create({"n": 1}, name, uid(1), vector=VECTOR)
    return name


def test_queries_return_it_as_vector(client, name, make_class):
    note = make_class(prop("about", name))
    client.data_object.create({"about": [{"beacon": f"weaviate://localhost/{name}/{uid(1)}"}]}, note, vector=[1, 1])
    selected = f"about {{ ... on {name} {{ _additional {{ vector }} }} }} _additional {{ vector }}"
    both = client.query.get(name, "_additional { numbers: vector vectors { default } }")

    assert rows(client.query.get(note, selected)) == [
        {"about": [{"_additional": {"vector": VECTOR}}], "_additional": {"vector": [1, 1]}}
    ]
    assert rows(both) == [{"_additional": {"numbers": VECTOR, "vectors": {"default": VECTOR}}}]
    assert client.query.raw(both.build()) == both.do()


@pytest.mark.parametrize(
    "text",
    [
        "{Get{a: NAME{_additional{vector}} ...More}} fragment More on GetObjectsObj{b: NAME{_additional{vector}}}",
        '{Get{... on GetObjectsObj{a: NAME{_additional{vector}} b: NAME(sort:{path:["n"]}){_additional{vector}}}}}',
    ],
)
def test_classes_in_fragments_get_it_too(client, name, text):
    found = [{"_additional": {"vector": VECTOR}}]

    assert client.query.raw(text.replace("NAME", name)) == {"data": {"Get": {"a": found, "b": found}}}


def test_reads_of_objects_have_it_in_both_places(client, name):
    objects = client.data_object
    found = [
        objects.get_by_id(uid(1), class_name=name, with_vector=True),
        *objects.get(class_name=name, with_vector=True)["objects"],
        *objects.iterate(name, include=["vector"]),
        *objects.iterate(name, include=["vector"], where=ALL),
        *objects.export(name, vectors=True).to_dicts(),
    ]

    assert [(item["vector"], item["vectors"]) for item in found] == [(VECTOR, {"default": VECTOR})] * 5
    (row,) = objects.export(name, vectors=True).to_arrow().to_pylist()
    assert row["vector"] == row["vectors.default"] == VECTOR


def test_what_was_read_can_be_written(client, name):
    table, copy = client.data_object.export(name, vectors=True).to_arrow(), f"{name}Copy"

    client.batch.import_objects(table, copy)
    copied = client.data_object.get_by_id(uid(1), class_name=copy, with_vector=True)
    client.schema.delete_class(copy)
    edited = [table.to_pylist()[0] | {"vector": [1.0, 0.0]}]
    with pytest.raises(BatchError, match="stand for the same vector"):
        client.batch.update_objects(name, edited, raise_on_error=True)
    with pytest.raises(BatchError, match="stand for the same vector"):
        client.batch.import_objects(edited, name, raise_on_error=True)
    client.batch.update_objects(name, edited, vector="vector")

    assert (copied["vector"], copied["properties"]) == (VECTOR, {"n": 1})
    assert client.data_object.get_by_id(uid(1), class_name=name, with_vector=True)["vector"] == [1, 0]


def test_both_columns_may_have_one_vector_in_two_precisions(client, name):
    row = {"id": uid(1), "n": 1, "vector": [0.1, 0.7], "vectors.default": array("f", [0.1, 0.7]).tolist()}

    client.batch.import_objects([row], name, raise_on_error=True)

    assert client.data_object.get_by_id(uid(1), class_name=name, with_vector=True)["vector"] == pytest.approx(
        [0.1, 0.7]
    )


def test_settings_reach_its_index(client, name):
    kind = client.schema.get(name)["vectorConfig"]["default"]["vectorIndexType"]
    setting = {"hnsw": "ef", "hfresh": "searchProbe"}[kind]

    client.schema.update_config(name, {"vectorIndexConfig": {setting: 77}})

    assert client.schema.get(name)["vectorConfig"]["default"]["vectorIndexConfig"][setting] == 77


def test_a_class_with_further_vectors_has_no_vector(client, make_class):
    name = make_class(**vectors(client, "default", "title"))
    client.data_object.create({}, name, uid(1), vector={"default": VECTOR})

    assert rows(client.query.get(name).with_additional("vector")) == [{"_additional": {"vector": []}}]
    assert "vector" not in client.data_object.get_by_id(uid(1), class_name=name, with_vector=True)


@pytest.mark.not_for("memory", reason="each client has a server of its own")
def test_a_client_notices_that_another_one_has_replaced_the_class(client, connect, name, back_end):
    named = vectors(client, "default", index_type=back_end.env.get("DEFAULT_VECTOR_INDEX", "hnsw"))
    query, other = client.query.get(name).with_additional("vector"), connect()
    assert rows(query) == [{"_additional": {"vector": VECTOR}}]

    for settings, vector in ({"vectorizer": "none"}, [1, 2]), (named, [3, 4]):
        other.schema.delete_class(name)
        other.schema.create_class({"class": name, **settings})
        other.data_object.create({}, name, vector=vector)

        assert rows(query) == [{"_additional": {"vector": vector}}]


def test_an_import_gives_the_shape_of_auto_schema(client):
    by_server, by_import = (f"Test{uuid4().hex}" for _ in range(2))

    client.data_object.create({"n": 1}, by_server, vector=VECTOR)
    client.batch.import_objects([{"n": 1, "vector": VECTOR}, {"n": "two", "vector": VECTOR}], by_import)

    shapes = [client.schema.get(name).get("vectorConfig") for name in (by_server, by_import)]
    for name in by_server, by_import:
        client.schema.delete_class(name)
    assert shapes[0] == shapes[1]


@pytest.mark.parametrize("empty", [[], {"default": []}], ids=repr)
def test_an_update_refuses_to_remove_it_and_replace_does_that(client, name, empty):
    with pytest.raises(ValueError, match="can't remove the vector default .* data_object.replace"):
        client.data_object.update({"n": 2}, name, uid(1), vector=empty)
    assert client.data_object.get_by_id(uid(1), class_name=name)["properties"] == {"n": 1}

    client.data_object.replace({"n": 2}, name, uid(1), vector=empty)
    client.data_object.update({"n": 3}, name, uid(1), vector=empty)  # nothing is left to remove

    assert rows(client.query.get(name, "n")) == [{"n": 3}]
    assert not client.data_object.get_by_id(uid(1), class_name=name, with_vector=True).get("vector")


def test_the_results_of_a_batch_have_it_as_vector(client, name):
    results = []

    with client.batch.configure(callback=results.extend) as batch:
        batch.add_data_object({"n": 2}, name, uid(2), vector=VECTOR)

    assert [result["vector"] for result in results] == [VECTOR]
