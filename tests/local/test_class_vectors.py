"""A class has only the vectors that it asks for, and a named vector can be dropped."""

import sqlite3
from contextlib import closing

import pytest

import weaviate
from tests.support.definitions import prop
from tests.support.expiring_classes import typed
from tests.support.stand_ins import exchange_with
from weaviate.local import HashingVectorizer, LocalTransport

ONE = "00000000-0000-0000-0000-000000000001"
OWN = {"vectorizer": {"none": {}}}


def test_a_program_of_v3_finds_the_vector_that_it_gave_to_auto_schema():
    client = weaviate.Client(":memory:")
    client.data_object.create({"title": "Tides"}, "Article", ONE, vector=[1, 0])
    client.data_object.create({"title": "Bread"}, "Article", vector=[0, 1])

    query = client.query.get("Article", ["title"]).with_near_vector({"vector": [1, 0.1]}).with_additional("vector")

    assert query.with_limit(1).do()["data"]["Get"]["Article"] == [{"title": "Tides", "_additional": {"vector": [1, 0]}}]
    assert client.data_object.get_by_id(ONE, class_name="Article", with_vector=True)["vector"] == [1, 0]
    assert list(client.schema.get("Article")["vectorConfig"]) == ["default"]


def test_a_class_that_declares_the_vector_of_auto_schema_needs_no_change():
    client = weaviate.Client(":memory:")
    client.data_object.create({"title": "Tides"}, "Article", vector=[1, 0])

    declared = {"class": "Article", "properties": [prop("title", "text")], "vectorConfig": {"default": OWN}}

    assert not client.schema.diff(declared)


def test_a_class_that_is_created_before_its_first_object_can_be_explored():
    client = weaviate.Client(":memory:")
    declared = {"class": "Article", "vectorizer": "none", "properties": [prop("title", "text")]}
    client.schema.ensure(declared)
    client.data_object.create({"title": "Tides"}, "Article", ONE, vector=[1, 0])

    found = client.query.raw("{Explore(nearVector: {vector: [1, 0]}) {beacon}}")

    assert found["data"]["Explore"] == [{"beacon": f"weaviate://localhost/Article/{ONE}"}]
    assert not client.schema.diff(declared)


def test_another_client_gets_a_vector_by_naming_the_vectorizer_none(exchange):
    exchange("POST", "/v1/schema", {"class": "Bare"})
    exchange("POST", "/v1/schema", {"class": "Own", "vectorizer": "none"})

    statuses = [exchange("POST", "/v1/objects", {"class": name, "vector": [1, 0]})[0] for name in ("Bare", "Own")]

    assert statuses == [422, 200]


@pytest.mark.parametrize("vectorizer", [None, HashingVectorizer()])
def test_a_class_with_an_empty_vector_config_takes_no_vector(vectorizer):
    client = weaviate.Client(":memory:", vectorizer=vectorizer)
    client.schema.create_class({"class": "Article", "vectorConfig": {}})
    client.data_object.create({"title": "Tides"}, "Article", ONE)

    with pytest.raises(weaviate.UnexpectedStatusCodeException, match="without a vector index"):
        client.data_object.create({"title": "Waves"}, "Article", vector=[1, 0])

    (stored,) = client.data_object.get(class_name="Article", with_vector=True)["objects"]
    assert (stored["id"], stored.get("vector")) == (ONE, None)


def test_a_class_without_a_vector_gets_a_named_one_in_place():
    client = weaviate.Client(":memory:")
    client.schema.create_class({"class": "Article", "vectorConfig": {}})

    client.schema.update_config("Article", {"vectorConfig": {"default": OWN}})
    client.data_object.create({"title": "Tides"}, "Article", ONE, vector=[1, 0])

    assert client.data_object.get_by_id(ONE, class_name="Article", with_vector=True)["vectors"] == {"default": [1, 0]}


@pytest.mark.parametrize("detect_types", [True, False])
def test_a_given_vectorizer_embeds_the_class_that_an_import_creates(tmp_path, detect_types):
    (tmp_path / "articles.csv").write_text("title,pages\nBread and salt,3\nTides of the sea,12\n")
    client = weaviate.Client(":memory:", vectorizer=HashingVectorizer())

    client.batch.import_objects(tmp_path / "articles.csv", "Article", detect_types=detect_types)

    query = client.query.get("Article", ["title"]).with_near_text("sea tides").with_limit(1)
    assert query.do()["data"]["Get"]["Article"] == [{"title": "Tides of the sea"}]


@pytest.mark.parametrize(
    ("settings", "is_from_server", "has_vector"),
    [({}, False, True), ({"vectorConfig": {}}, False, False), ({"vectorConfig": {}}, True, False)],
)
def test_a_typed_class_gets_the_vector_that_its_schema_gets(settings, is_from_server, has_vector):
    schema = {"class": "Article", "properties": [prop("title", "text")], **settings}
    first, second = weaviate.Client(":memory:"), weaviate.Client(":memory:")
    first.schema.ensure(schema)

    second.schema.ensure(typed(first.schema.get("Article") if is_from_server else schema))

    assert ["vectorizer" in each.schema.get("Article") for each in (first, second)] == [has_vector] * 2


def test_a_dropped_vector_leaves_the_file_and_the_objects_of_inactive_tenants(tmp_path):
    path = str(tmp_path / "library.db")
    definition = {"class": "Note", "multiTenancyConfig": {"enabled": True}, "vectorConfig": {"old": OWN, "new": OWN}}
    with closing(LocalTransport(path)) as server:
        exchange = exchange_with(server)
        exchange("POST", "/v1/schema", definition)
        exchange("POST", "/v1/schema/Note/tenants", [{"name": "anna"}, {"name": "bert"}])
        for tenant in ("anna", "bert"):
            vectors = {"old": [1, 2, 3], "new": [4, 5]}
            exchange("POST", "/v1/objects", {"class": "Note", "id": ONE, "tenant": tenant, "vectors": vectors})
        exchange("PUT", "/v1/schema/Note/tenants", [{"name": "bert", "activityStatus": "COLD"}])

        assert exchange("DELETE", "/v1/schema/Note/vectors/old/index")[0] == 200

    with closing(sqlite3.connect(path)) as file:
        assert file.execute("SELECT length(vectors) FROM objects").fetchall() == [(8,), (8,)]  # two float32 each
    with closing(LocalTransport(path)) as server:
        exchange = exchange_with(server)
        exchange("PUT", "/v1/schema/Note/tenants", [{"name": "bert", "activityStatus": "HOT"}])

        assert list(exchange("GET", "/v1/schema/Note")[1]["vectorConfig"]) == ["new"]
        assert exchange("GET", f"/v1/objects/Note/{ONE}?include=vector&tenant=bert")[1]["vectors"] == {"new": [4, 5]}
