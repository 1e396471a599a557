"""Consistency levels, by name or as a member of the enum."""

import pytest

import weaviate
from tests.support.cluster import Asked
from tests.support.definitions import ONE, TWO, prop
from tests.support.stand_ins import ScriptedLocalMode
from weaviate import ConsistencyLevel
from weaviate.data.replication import consistency_value


@pytest.mark.parametrize("name", ["ALL", "ONE", "QUORUM"])
def test_levels(name):
    assert consistency_value(name) == name
    assert consistency_value(ConsistencyLevel[name]) == name
    assert type(consistency_value(ConsistencyLevel[name])) is str
    assert ConsistencyLevel[name] == name


def test_no_level():
    assert consistency_value(None) is None


@pytest.mark.parametrize("level", ["all", "", "TWO", 5, True, ["ALL"]])
def test_refused_levels(level):
    with pytest.raises(ValueError, match="is not a valid ConsistencyLevel"):
        consistency_value(level)


def levels_of_writes(write):
    """Call `write` with a client that has one page, and return the method and the level of each write."""
    server = ScriptedLocalMode()
    client = weaviate.Client(":memory:", transport=server)
    client.schema.create_class({"class": "Page", "properties": [prop("title", "text"), prop("parent", "Page")]})
    client.data_object.create({"title": "home"}, "Page", ONE)
    server.requests.clear()
    write(client)
    return [(request.method, asked.level) for request in server.requests if (asked := Asked.of(request)).is_write]


def test_the_references_of_an_update_have_its_level():
    def update(client):
        client.batch.configure(consistency_level="ALL")
        client.batch.update_objects("Page", [{"id": ONE, "title": "start", "parent": [ONE]}])

    assert levels_of_writes(update) == [("PATCH", "ALL"), ("PUT", "ALL")]


def test_an_upsert_creates_its_object_at_its_level():
    def upsert(client):
        client.data_object.replace({"title": "news"}, "Page", TWO, consistency_level="ALL", upsert=True)

    assert levels_of_writes(upsert) == [("PUT", "ALL"), ("POST", "ALL")]
