"""Filters and objects that are nested too deeply are refused with a clear error."""

import pytest

import weaviate
from weaviate.connect.encoding import encode_json
from weaviate.exceptions import QueryValueError, UnexpectedStatusCodeException
from weaviate.gql.where import rest_where


def deep_filter(depth):
    where = {"path": ["title"], "operator": "Equal", "valueText": "Tides"}
    for _ in range(depth):
        where = {"operator": "And", "operands": [where]}
    return where


def deep_object(depth, wrap=lambda item: item):
    item = 1
    for _ in range(depth):
        item = {"a": wrap(item)}
    return item


@pytest.fixture(params=["memory", "file"])
def client(request, tmp_path):
    arguments = {"path": tmp_path / "deep.db"} if request.param == "file" else {"url": ":memory:"}
    with weaviate.Client(**arguments) as client:
        yield client


@pytest.mark.parametrize("depth", [256, 3000])
@pytest.mark.parametrize(
    "use",
    [
        lambda client, where: client.query.get("Article", ["title"]).with_where(where).do(),
        lambda client, where: client.query.aggregate("Article").with_where(where).with_meta_count().build(),
        lambda client, where: client.data_object.export("Article", where=where),
        lambda client, where: client.batch.delete_objects("Article", where),
    ],
    ids=["get", "aggregate", "export", "delete"],
)
def test_a_deep_filter(client, use, depth):
    client.schema.create_class({"class": "Article", "properties": [{"name": "title", "dataType": ["text"]}]})

    with pytest.raises(QueryValueError, match="nested too deeply: it may have 255 levels"):
        use(client, deep_filter(depth))


def test_the_deepest_filter_finds_its_objects():
    where = deep_filter(255)
    with weaviate.Client(":memory:", additional_config=weaviate.Config(query_api="search")) as client:
        client.batch.import_objects([{"title": "Tides"}, {"title": "Bread"}], "Article")

        found = client.query.get("Article", ["title"]).with_where(where).do()
        counted = client.query.aggregate("Article").with_where(where).with_meta_count().do()

        assert found["data"]["Get"]["Article"] == [{"title": "Tides"}]
        assert counted["data"]["Aggregate"]["Article"] == [{"meta": {"count": 1}}]
        assert len(list(client.data_object.iterate("Article", where=where))) == 1
        assert client.batch.update_objects("Article", {"title": "Tides"}, where=where).updated == 1
        assert client.batch.delete_objects("Article", where)["results"]["successful"] == 1
        assert client.query.get("Article", ["title"]).with_where(where).do()["data"]["Get"]["Article"] == []


def test_the_deepest_filter_can_be_sent_as_graphql_and_as_json(client):
    where = deep_filter(255)

    assert client.query.get("Article", ["title"]).with_where(where).build().count("operands") == 255
    assert encode_json(rest_where(where), "where").count(b"operands") == 255


@pytest.mark.parametrize("depth", [126, 252, 260, 3000])
def test_a_deep_object(client, depth):
    with pytest.raises((UnexpectedStatusCodeException, ValueError), match="nested too deeply"):
        client.data_object.create(deep_object(depth), "Deep")
    result = client.batch.import_objects([deep_object(depth), {"title": "Tides"}], "Deep", raise_on_error=False)

    assert (result.read, len(result.failed)) == (2, 1)
    assert "nested too deeply" in result.failed[0].reason
    assert [item["properties"] for item in client.data_object.iterate("Deep")] == [{"title": "Tides"}]
    assert [item["name"] for item in client.schema.get()["classes"][0]["properties"]] == ["title"]


def test_deep_lists_fail_only_their_own_object(client):
    lists = []
    for _ in range(252):
        lists = [lists]

    result = client.batch.import_objects([{"a": lists}, {"title": "Tides"}], "Deep", raise_on_error=False)

    assert (result.read, len(result.failed)) == (2, 1)
    assert "no list inside a list" in result.failed[0].reason


@pytest.mark.parametrize("item", [deep_object(125), deep_object(125, lambda item: [item])], ids=["objects", "lists"])
def test_the_deepest_object_that_is_stored_can_be_read_with_its_class(client, item):
    client.batch.import_objects([item], "Deep")

    assert [found["properties"] for found in client.data_object.iterate("Deep")] == [item]
    assert [found["class"] for found in client.schema.get()["classes"]] == ["Deep"]
