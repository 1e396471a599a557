"""The groups of a vector search on one node. tests/server/cluster_reads has those on three nodes."""

from uuid import uuid4

import httpx2
import pytest

import weaviate
from tests.support import local_mode
from tests.support.definitions import declare, prop, rows, typed
from tests.support.servers import WITHOUT_GRAPHQL

pytestmark = pytest.mark.not_for("file", "reopened", "http", reason="the same as other forms")


@pytest.fixture
def chunks(client, make_class):
    """Chunks on a line, so that each of 40 documents has one near chunk and two far ones."""
    settings = {"shardingConfig": {"desiredCount": 3}, "vectorIndexConfig": {"distance": "manhattan"}}
    name = make_class(prop("document", "int"), prop("n", "int"), **settings)
    with client.batch as batch:
        for n in range(120):
            batch.add_data_object({"document": n % 40, "n": n}, name, vector=[n, 0])
    return name


def best_group(client, name, near):
    query = client.query.get(name).with_near_vector(near).with_limit(100).with_group_by(["document"], 1, 2)
    [row] = rows(query.with_additional("group { minDistance maxDistance hits { n } }"))
    return row["_additional"]["group"]


def test_a_group_has_its_nearest_hits_from_all_shards(client, chunks):
    for n in range(10):
        expected = {"minDistance": 0, "maxDistance": 40, "hits": [{"n": n}, {"n": n + 40}]}
        assert best_group(client, chunks, {"vector": [n, 0]}) == expected


def test_a_far_hit_on_another_shard_does_not_remove_a_group(client, chunks):
    for n in range(10):
        assert best_group(client, chunks, {"vector": [n, 0], "distance": 0.5})["hits"][0] == {"n": n}


def hits_of(client, name, selection):
    query = client.query.get(name).with_near_vector({"vector": [1, 0]}).with_group_by(["document"], 1, 3)
    [row] = rows(query.with_additional(f"group {{ hits {{ {selection} }} }}"))
    return row["_additional"]["group"]["hits"]


@pytest.mark.not_for(*local_mode.BACK_ENDS, WITHOUT_GRAPHQL, reason="only the GraphQL API of a server has the bug")
def test_a_nested_object_that_only_the_hits_select_has_its_value(connect, make_class):
    client = connect(additional_config=weaviate.Config(query_api="graphql"))
    name = make_class(prop("document", "int"), declare("source", "object", prop("page", "int")))
    client.data_object.create({"document": 1, "source": {"page": 3}}, name, vector=[1, 0])

    assert hits_of(client, name, "source { page }") == [{"source": {"page": 3}}]


class CountingTransport(httpx2.HTTPTransport):
    requests = 0

    def handle_request(self, request):
        self.requests += 1
        return super().handle_request(request)


@pytest.mark.parametrize("api", ["auto", "graphql"])
def test_hits_with_references_and_some_empty_lists_take_one_request_on_one_node(weaviate_server, api):
    transport, config = CountingTransport(), weaviate.Config(query_api=api)
    name = f"Test{uuid4().hex}"
    selection = f"tags parent {{ ... on {name} {{ document }} }}"
    with weaviate.Client(weaviate_server.url, transport=transport, additional_config=config) as client:
        client.schema.create_class({"class": name, "properties": typed(document="int", tags="text[]", parent=name)})
        parent = [{"beacon": f"weaviate://localhost/{name}/{client.data_object.create({'document': 9}, name)}"}]
        for n in range(3):
            client.data_object.create({"document": 1, "tags": ["sea"] * n, "parent": parent}, name, vector=[1, n])
        hits_of(client, name, selection)  # caches the class definition
        transport.requests = 0

        hits = hits_of(client, name, selection)

        assert transport.requests == 1
        assert hits == [{"tags": ["sea"] * n, "parent": [{"document": 9}]} for n in range(3)]
        client.schema.delete_class(name)
