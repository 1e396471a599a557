"""Filters and objects that are nested too deeply are refused with a clear error."""

import pytest

import weaviate
from weaviate.exceptions import QueryValueError, UnexpectedStatusCodeException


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


@pytest.mark.parametrize("depth", [300, 3000])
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

    with pytest.raises(QueryValueError, match="nested too deeply"):
        use(client, deep_filter(depth))


@pytest.mark.parametrize("depth", [126, 252, 260, 3000])
def test_a_deep_object(client, depth):
    with pytest.raises((UnexpectedStatusCodeException, ValueError), match="nested too deeply"):
        client.data_object.create(deep_object(depth), "Deep")
    with pytest.warns(UserWarning, match="1 of 2 objects were not stored.*nested too deeply"):
        client.batch.import_objects([deep_object(depth), {"title": "Tides"}], "Deep")

    assert [item["properties"] for item in client.data_object.iterate("Deep")] == [{"title": "Tides"}]
    assert [item["name"] for item in client.schema.get()["classes"][0]["properties"]] == ["title"]


def test_deep_lists_fail_only_their_own_object(client):
    lists = []
    for _ in range(252):
        lists = [lists]

    with pytest.warns(UserWarning, match="1 of 2 objects were not stored.*nested too deeply"):
        client.batch.import_objects([{"a": lists}, {"title": "Tides"}], "Deep")


@pytest.mark.parametrize("item", [deep_object(125), deep_object(125, lambda item: [item])], ids=["objects", "lists"])
def test_the_deepest_object_that_is_stored_can_be_read_with_its_class(client, item):
    client.batch.import_objects([item], "Deep")

    assert [found["properties"] for found in client.data_object.iterate("Deep")] == [item]
    assert [found["class"] for found in client.schema.get()["classes"]] == ["Deep"]
