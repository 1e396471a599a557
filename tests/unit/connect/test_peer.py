"""Only the signs of a test in the reference's table take a protection away, here the shard check of a job."""

import logging
import pickle

import httpx2
import pytest

import weaviate
from tests.support.cassettes import imported_vcr  # noqa: F401 - a fixture
from tests.support.stand_ins import DisguisedLocalMode, serving
from weaviate.connect import Deadline
from weaviate.connect.peer import Peer
from weaviate.connect.server_apis import ServerApis


class WithHook(httpx2.HTTPTransport):
    """A subclass, which the manual recommends for event hooks."""


class Spy(httpx2.HTTPTransport):
    only_forwards = False


class MockWithDate(httpx2.MockTransport):
    def __init__(self):
        self._network = httpx2.HTTPTransport()
        super().__init__(self._network.handle_request)

    def close(self):
        self._network.close()


class WithoutDate(httpx2.HTTPTransport):
    only_forwards = True

    def handle_request(self, request):
        response = super().handle_request(request)
        del response.headers["date"]
        return response


def checks_shards(transport):
    server = DisguisedLocalMode()
    with (
        serving(lambda request: server.send(request, Deadline())) as url,
        weaviate.Client(url, transport=transport) as client,
    ):
        client.schema.create_class({"class": "Note", "shardingConfig": {"desiredCount": 3}})
        client.data_object.create({"title": "Tides"}, "Note")
        assert len(client.data_object.export("Note").to_dicts()) == 1
    return any("/shards" in request.target for request in server.requests)


@pytest.mark.parametrize("transport", [httpx2.HTTPTransport, WithHook])
def test_a_transport_that_reaches_a_server_is_protected(transport):
    assert checks_shards(transport())


@pytest.mark.parametrize("transport", [Spy, MockWithDate, WithoutDate])
def test_a_mock_gets_no_lookup(transport):
    assert not checks_shards(transport())


@pytest.mark.large_package
@pytest.mark.usefixtures("vcr")
def test_with_vcrpy_a_subclass_counts_as_a_mock():
    assert checks_shards(httpx2.HTTPTransport())
    assert not checks_shards(WithHook())


@pytest.mark.parametrize(("transport", "is_logged"), [(WithoutDate, True), (WithHook, False), (Spy, False)])
def test_a_missing_date_is_logged(transport, is_logged, caplog):
    with caplog.at_level(logging.INFO, "weaviate"):
        checks_shards(transport())

    assert ("has no header Date" in caplog.text) == is_logged


@pytest.mark.parametrize(
    ("flags", "peer"),
    [
        ({"only_forwards": True, "has_seen_server": True}, Peer("forwarding", "server", has_version=True)),
        ({"has_seen_server": True, "is_local_mode": True}, Peer("unknown", "local mode", has_version=True)),
        ({"only_forwards": True, "has_seen_server": False}, Peer("forwarding", "unknown", has_version=True)),
    ],
)
def test_a_pickle_of_0_17_0_keeps_what_it_knew(flags, peer):
    apis = ServerApis()

    apis.__setstate__({"release": (1, 39, 0), **flags})

    assert apis.peer == pickle.loads(pickle.dumps(apis)).peer == peer
