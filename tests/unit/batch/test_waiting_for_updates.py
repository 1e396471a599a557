"""`wait_for_vector_indexing` after `update_objects`."""

import pytest

import weaviate
from tests.support.blocking_facade import blocking_client
from tests.support.definitions import ONE, prop
from tests.support.expiring_classes import typed
from tests.support.stand_ins import URL, AsyncTransport, ScriptedLocalMode, answer
from weaviate import Shard
from weaviate.exceptions import ClassNotFoundError

DEFINITION = {"class": "Chunk", "multiTenancyConfig": {"enabled": True}, "properties": [prop("text", "text")]}
ROWS = [{"id": ONE, "vector": [1, 2]}]


class Indexing(ScriptedLocalMode):
    """Local mode with `queued` vectors in the tenant north. It indexes one for each look at the nodes."""

    queued = 0

    def script(self, request, send):
        if not (self.queued and request.target.startswith("/v1/nodes/Chunk")):
            return send(request)
        self.queued -= 1
        return answer(200, {"nodes": [{"shards": [{"name": "north", "vectorQueueLength": self.queued}]}]})


@pytest.fixture
def server(monkeypatch):
    monkeypatch.setattr("weaviate.batch.maintenance.POLL_SECONDS", 0)
    return Indexing()


@pytest.fixture(params=["blocking", "asyncio"])
def client(request, server):
    if request.param == "blocking":
        connected = weaviate.Client(URL, transport=server)
    else:
        connected = blocking_client(url=URL, transport=AsyncTransport(server))
    with connected as client:
        client.schema.create_class(DEFINITION)
        client.schema.add_class_tenants("Chunk", ["north", "south"])
        client.data_object.create({"text": "tides"}, "Chunk", ONE, tenant="north")
        yield client


def waits_for_north(client, server):
    server.queued = 3
    client.batch.wait_for_vector_indexing()
    return server.queued == 0


def test_the_wait_covers_the_tenants_that_were_really_updated(client, server):
    client.batch.update_objects("Chunk", ROWS, tenant="north", dry_run=True)
    client.batch.update_objects("Chunk", ROWS, tenant="south", upsert=True)
    assert not waits_for_north(client, server)

    client.batch.update_objects("Chunk", ROWS, tenant="north")
    assert waits_for_north(client, server)


def test_the_wait_covers_an_update_of_all_objects_in_the_default_tenant(client, server):
    north = client.with_options(tenant="north")

    north.batch.update_objects("Chunk", {"text": "waves"}, all_objects=True)

    assert waits_for_north(north, server)


def test_the_wait_covers_no_other_tenant_than_the_default_one(client, server):
    south = client.with_options(tenant="south")

    south.batch.update_objects("Chunk", ROWS, upsert=True)

    assert not waits_for_north(south, server)


def test_the_wait_covers_the_tenant_of_a_typed_object(client, server):
    model = typed(DEFINITION)
    chunks = list(client.data_object.iterate(model, tenant="north"))

    client.batch.update_objects(model, chunks, vector=[[1, 2]])

    assert waits_for_north(client, server)


def test_a_deleted_class_is_an_error_only_if_the_call_names_it(client, server):
    client.batch.update_objects("Draft", ROWS, upsert=True)
    client.batch.update_objects("Chunk", ROWS, tenant="north")
    client.schema.delete_class("Draft")

    assert waits_for_north(client, server)
    with pytest.raises(ClassNotFoundError):
        client.batch.wait_for_vector_indexing([Shard("Draft")])
