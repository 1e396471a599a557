"""A batch whose connection closes on three real nodes."""

from functools import partial

import pytest

import weaviate
from tests.programs.three_nodes import ThreeNodes
from tests.support.cut_writes import cut_batch, cutting_proxy, drawn_vectors, long_text, wait_until_stored
from tests.support.definitions import prop, uid
from tests.support.indexes import assert_searchable
from tests.support.servers import NEWEST

pytestmark = pytest.mark.starts_server(NEWEST)

VECTORS = drawn_vectors(300)
LAYOUTS = {
    # No probe is safe with several shards, so an hnsw index could keep a few objects without links.
    "Shards": {"shardingConfig": {"desiredCount": 3}, "vectorIndexType": "flat"},
    "Replicas": {"shardingConfig": {"desiredCount": 1}, "replicationConfig": {"factor": 3}},
}
each_layout = pytest.mark.parametrize("layout", LAYOUTS)


@pytest.fixture(scope="module")
def cluster(tmp_path_factory):
    with ThreeNodes(NEWEST, tmp_path_factory.mktemp("nodes"), offset=None) as cluster:
        yield cluster


def create(cluster, name, layout):
    with weaviate.Client(cluster.urls[0]) as client:
        client.schema.create_class(
            {"class": name, "vectorizer": "none", "properties": [prop("text", "text")], **LAYOUTS[layout]}
        )
    for url in cluster.urls:
        with weaviate.Client(url) as client:
            list(client.data_object.iterate(name))  # it waits until the node has loaded the class


def assert_searchable_on_each_node(cluster, name):
    for url in cluster.urls:
        with weaviate.Client(url) as client:
            assert len(list(client.data_object.iterate(name, consistency_level="ALL"))) == len(VECTORS)
            assert_searchable(client, name)


@each_layout
def test_a_block_that_is_cut_off_is_searchable_after_its_retry(cluster, layout):
    name = f"Retried{layout}"
    create(cluster, name, layout)

    with (
        weaviate.Client(cluster.urls[0]) as reader,
        cutting_proxy(cluster.urls[0], partial(wait_until_stored, reader, name, uid(0))) as proxy,
        weaviate.Client(proxy.url) as client,
        client.batch(batch_size=len(VECTORS), dynamic=False, consistency_level="ALL") as batch,
    ):
        for number, vector in enumerate(VECTORS):
            batch.add_data_object({"text": long_text(number)}, name, uid(number), vector)

    assert_searchable_on_each_node(cluster, name)
    if layout == "Replicas":
        assert [request for request in proxy.requests if request[0] == "PATCH"] == []


@each_layout
def test_repair_index_follows_a_killed_batch_and_its_second_run(cluster, layout):
    name = f"Killed{layout}"
    create(cluster, name, layout)
    objects = [
        {"class": name, "id": uid(number), "properties": {"text": long_text(number)}, "vector": vector}
        for number, vector in enumerate(VECTORS)
    ]
    cut_batch(cluster.urls[0], objects, waits_for_all=False)

    with weaviate.Client(cluster.urls[1]) as client:
        client.rest.batch.objects_create(body={"objects": objects}, consistency_level="ALL")
        client.schema.repair_index(name)

        assert client.schema.repair_index(name) == []
    assert_searchable_on_each_node(cluster, name)
