"""`wait_for_vector_indexing` after a restart, when the server has not loaded the shards that have queued vectors."""

import time
from contextlib import contextmanager

import httpx
import pytest

import weaviate
from tests.support.indexes import assert_searchable, drawn_vector
from tests.support.servers import NEWEST, since, start
from weaviate import Shard
from weaviate._core.arguments import release_numbers

TENANTS = [f"shop{number}" for number in range(8)]
ASYNC = {"ASYNC_INDEXING": "true", "DISABLE_LAZY_LOAD_SHARDS": "false"}


class WithoutReadTenants(httpx.HTTPTransport):
    def handle_request(self, request):
        return httpx.Response(403) if request.url.path.endswith("/shards") else super().handle_request(request)


class WithoutReadNodes(httpx.HTTPTransport):
    def handle_request(self, request):
        return httpx.Response(403) if "/nodes" in request.url.path else super().handle_request(request)


@contextmanager
def running(version, folder, **settings):
    server = start(version, folder, ASYNC | settings)
    try:
        with weaviate.Client(server.url) as client:
            yield client, server.url
    finally:
        server.database.stop()


def not_loaded(client):
    give_up = time.monotonic() + 120
    while not (shards := client.cluster.get_nodes_status("Lazy", "verbose")[0]["shards"]):
        assert time.monotonic() < give_up, "the server lists no shard"
        time.sleep(0.05)
    return sorted(shard["name"] for shard in shards if shard["vectorIndexingStatus"] == "LAZY_LOADING")


@pytest.mark.parametrize("version", since("1.30", usually=["1.30", "1.39", NEWEST]))
@pytest.mark.usefixtures("cached_release")
def test_a_wait_covers_tenants_that_are_not_loaded_and_ends_for_an_empty_one(version, tmp_path):
    with running(version, tmp_path, QUEUE_SCHEDULER_INTERVAL="1h") as (client, _):
        client.schema.create_class({"class": "Lazy", "vectorizer": "none", "multiTenancyConfig": {"enabled": True}})
        client.schema.add_class_tenants("Lazy", [*TENANTS, "empty", "inactive"])
        client.schema.update_class_tenants("Lazy", [weaviate.Tenant("inactive", weaviate.TenantActivityStatus.COLD)])
        with client.batch as batch:
            for tenant in TENANTS:
                for number in range(20):
                    batch.add_data_object({"number": number}, "Lazy", vector=drawn_vector(number), tenant=tenant)

    with running(version, tmp_path, LAZY_LOAD_SHARD_COUNT_THRESHOLD="0") as (client, url):
        first, second, third, *_ = reversed([tenant for tenant in not_loaded(client) if tenant in TENANTS])
        client.batch.wait_for_vector_indexing([Shard("Lazy", first)])
        assert_searchable(client, "Lazy", first)

        with weaviate.Client(url, transport=WithoutReadTenants()) as restricted:
            restricted.batch.wait_for_vector_indexing([Shard("Lazy", second)])
        assert_searchable(client, "Lazy", second)

        with weaviate.Client(url, transport=WithoutReadNodes()) as restricted:
            restricted.batch.wait_for_vector_indexing([Shard("Lazy", third)])
        assert third not in not_loaded(client)
        assert_searchable(client, "Lazy", third)

        client.batch.wait_for_vector_indexing([Shard("Lazy")])
        assert not_loaded(client) == []
        for tenant in TENANTS:
            assert_searchable(client, "Lazy", tenant)


@pytest.mark.parametrize("version", since("1.30", usually=["1.30", "1.39", NEWEST]))
@pytest.mark.usefixtures("cached_release")
def test_a_wait_ends_for_the_empty_shards_of_a_class_without_tenants(version, tmp_path):
    with running(version, tmp_path, LAZY_LOAD_SHARD_COUNT_THRESHOLD="0") as (client, url):
        client.schema.create_class({"class": "Lazy", "vectorizer": "none", "shardingConfig": {"desiredCount": 3}})

        with weaviate.Client(url, transport=WithoutReadTenants()) as restricted:
            restricted.batch.wait_for_vector_indexing([Shard("Lazy")])
        client.batch.wait_for_vector_indexing([Shard("Lazy")])

        loads_them = release_numbers(client.get_meta()["version"]) < (1, 39, 8)
        assert len(not_loaded(client)) == (0 if loads_them else 3)
