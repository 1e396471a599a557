"""Where GraphQL and search messages differ, every default client gets the values of the messages."""

import httpx2
import pytest

import weaviate
from tests.support.definitions import prop, rows

pytestmark = pytest.mark.since("1.38")
MILLISECONDS = 1_700_000_000_000
SIZE = {"name": "size", "dataType": ["object"], "nestedProperties": [prop("bytes", "int")]}


@pytest.fixture
def name(client, make_class):
    properties = prop("title", "text"), prop("at", "int"), prop("times", "int[]"), SIZE
    name = make_class(*properties, vectorIndexConfig={"distance": "l2-squared"})
    values = {"title": "Tides", "at": MILLISECONDS, "times": [1, MILLISECONDS], "size": {"bytes": 2**40}}
    client.data_object.create(values, name, vector=[1.0, 0.5])
    return name


def test_integers_have_64_bits(client, name):
    query = client.query.get(name, ["at", "times", "size { bytes }"])

    assert rows(query) == [{"at": MILLISECONDS, "times": [1, MILLISECONDS], "size": {"bytes": 2**40}}]


def test_the_hits_of_a_group_have_their_vectors(client, name):
    query = client.query.get(name).with_near_vector([1.0, 0.0]).with_group_by(["title"], 1, 1)

    (row,) = rows(query.with_additional("group { hits { _additional { vector } } }"))

    assert row["_additional"]["group"]["hits"] == [{"_additional": {"vector": [1.0, 0.5]}}]


def test_queries_that_only_messages_accept_are_answered(client, name):
    as_text = {"path": ["at"], "operator": "GreaterThan", "valueText": "400"}
    near = client.query.get(name).with_near_vector([1.0, 0.0]).with_additional(["certainty", "distance"])

    assert rows(client.query.get(name, ["title"]).with_where(as_text)) == [{"title": "Tides"}]
    assert rows(client.query.get(name, ["size"])) == [{"size": {"bytes": 2**40}}]
    assert rows(near) == [{"_additional": {"certainty": None, "distance": 0.25}}]


@pytest.mark.not_for("memory", "file", "reopened", reason="it has no URL")
def test_a_transport_of_the_user_does_not_choose_the_api(weaviate_url, name):
    class Spy(httpx2.HTTPTransport):
        """A subclass, as tests write them to watch requests."""

    for transport in httpx2.HTTPTransport(), Spy():
        with weaviate.Client(weaviate_url, transport=transport) as client:
            assert rows(client.query.get(name, ["times"])) == [{"times": [1, MILLISECONDS]}]


def test_local_mode_keeps_the_order_of_the_selection():
    with weaviate.Client(":memory:") as client:
        client.data_object.create({"title": "Tides", "at": 1}, "Event")

        (row,) = rows(client.query.get("Event", ["title", "at"]).with_additional("id"))

    assert list(row) == ["title", "at", "_additional"]
