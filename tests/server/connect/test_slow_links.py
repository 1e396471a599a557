"""The everyday calls of both clients, over TLS and a slow link."""

import pytest

import weaviate
from tests.support import servers
from tests.support.blocking_facade import blocking_client
from tests.support.indexes import assert_searchable
from tests.support.relay import AUTHORITY, Relay
from weaviate.util import generate_uuid5

TITLE = {"name": "title", "dataType": ["text"]}
NUMBER = {"name": "number", "dataType": ["int"]}

pytestmark = pytest.mark.stress
with_both_clients = pytest.mark.parametrize("connect_to", [weaviate.Client, blocking_client])
on_the_newest_server = pytest.mark.only(servers.NEWEST)


@pytest.fixture
def articles(weaviate_server):
    """The name of a class that is gone after the test."""
    with weaviate.Client(weaviate_server.url) as near:
        yield "FarArticle"
        near.schema.delete_class("FarArticle")


def rows(count, dimensions=2):
    return [{"title": f"tides {n}", "number": n, "vector": [n + 0.5] + [0.25] * (dimensions - 1)} for n in range(count)]


def count_of(client, name):
    return client.query.aggregate(name).with_meta_count().do()["data"]["Aggregate"][name][0]["meta"]["count"]


@with_both_clients
@pytest.mark.since("1.24", usually=["1.24", servers.NEWEST])
def test_everyday_calls_work_from_far_away(weaviate_server, articles, connect_to):
    uuid = generate_uuid5("moon")
    low = {"path": ["number"], "operator": "LessThan", "valueInt": 3}
    with (
        Relay(weaviate_server.url, round_trip=0.3, up=2e6, down=2e7, tls=True) as relay,
        connect_to(url=relay.url, verify=AUTHORITY) as client,
    ):
        client.schema.create_class({"class": articles, "properties": [TITLE]})
        client.schema.apply({"classes": [{"class": articles, "properties": [TITLE, NUMBER]}]})

        assert not client.data_object.exists(uuid, articles)
        client.data_object.create({"title": "moon"}, articles, uuid)
        client.data_object.update({"number": 99}, articles, uuid)
        assert client.data_object.get_by_id(uuid, class_name=articles)["properties"] == {"title": "moon", "number": 99}
        client.data_object.delete(uuid, articles)

        assert client.batch.import_objects(rows(9), articles, vector="vector").stored == 9
        with client.batch as batch:
            batch.add_data_object({"title": "sun", "number": 9}, articles, vector=[0, 1])

        by_vector = client.query.get(articles, ["title"]).with_near_vector({"vector": [0, 1]})
        by_words = client.query.get(articles, ["title"]).with_bm25("sun")
        by_number = client.query.get(articles, ["title"]).with_sort({"path": ["number"], "order": "desc"})
        for query in (by_vector, by_words, by_number):
            assert query.with_limit(1).do()["data"]["Get"][articles] == [{"title": "sun"}]

        assert len(list(client.data_object.iterate(articles))) == 10
        assert len(client.data_object.export(articles, vectors=True).to_dicts()) == 10
        assert client.batch.update_objects(articles, {"title": "ebb"}, where=low).updated == 3
        client.batch.delete_objects(articles, low)
        assert count_of(client, articles) == 7


@with_both_clients
def test_an_import_halves_an_upload_that_the_server_cuts_off(impatient_url, connect_to):
    name = f"Upload_{connect_to.__name__}"
    with Relay(impatient_url, up=2e6, tls=True) as relay, connect_to(url=relay.url, verify=AUTHORITY) as client:
        client.batch.configure(batch_size=100)

        result = client.batch.import_objects(rows(100, 1536), name, vector="vector")  # at least 2.4 s in one request

        assert result.stored == count_of(client, name) == 100
        assert relay.bytes_up > 1_000_000
    with weaviate.Client(impatient_url) as near:
        assert_searchable(near, name)


@pytest.fixture(scope="module")
def impatient_url(weaviate_server):
    """A server that stops receiving a request after 2 s in place of 30 s."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr("weaviate.embedded.database.LIMITS", ("--read-timeout=2s",))
        with servers.temporary(weaviate_server.version) as server:
            patch.undo()
            yield server.url


@with_both_clients
@on_the_newest_server
def test_an_export_halves_a_page_that_outlasts_the_total_timeout(weaviate_server, articles, connect_to):
    with weaviate.Client(weaviate_server.url) as near:
        near.batch.import_objects(rows(100, 1536), articles, vector="vector")
    config = weaviate.Config(total_timeout=4)
    with (
        Relay(weaviate_server.url, down=1e6, tls=True) as relay,
        connect_to(url=relay.url, verify=AUTHORITY, additional_config=config) as client,
    ):
        batches = [each.to_dicts() for each in client.data_object.export(articles, vectors=True, batch_size=100)]

    assert sorted(item["properties"]["number"] for each in batches for item in each) == list(range(100))
    assert max(map(len, batches)) <= 50
