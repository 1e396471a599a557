"""A page that is too large for the link is halved, and is never requested again as it was."""

from uuid import UUID

import pytest

import weaviate
from tests.support.blocking_facade import blocking_client
from tests.support.loopback import Loopback, raw, respond
from tests.support.proxy import Proxy
from weaviate.exceptions import WeaviateConnectionError, WeaviateTimeoutError

UUIDS = [str(UUID(int=(number + 1) << 120)) for number in range(120)]
ALL = {"path": ["title"], "operator": "Equal", "valueText": "tides"}
READS = {
    "export": lambda data: data.export("Article", vectors=True, batch_size=100).to_dicts(),
    "export by a filter": lambda data: data.export("Article", where=ALL, vectors=True, batch_size=100).to_dicts(),
    "iterate": lambda data: data.iterate("Article"),
    "iterate with a size": lambda data: data.iterate("Article", batch_size=100),
    "iterate over properties": lambda data: data.iterate("Article", properties=["title"], batch_size=100),
    "iterate by a filter": lambda data: data.iterate("Article", where=ALL, batch_size=100),
}


class ThinLink(Proxy):
    """Ends a response with more than `fitting` objects by `error`, after `seconds` and `received` bytes."""

    def __init__(self, choice="auto", fitting=15, error=WeaviateConnectionError, seconds=12, received=1000):
        super().__init__()
        self.fitting, self.error, self.seconds, self.received = len(UUIDS), error, seconds, received
        self.cut = []
        client = self.client(choice=choice)
        with client.batch as batch:
            for uuid in UUIDS:
                batch.add_data_object({"title": "tides"}, "Article", uuid, [1, 2])
        self.data, self.fitting = client.data_object, fitting

    def script(self, request, send):
        response = super().script(request, send)
        if response.content.count(b"tides") <= self.fitting:
            return response
        self.cut.append((request.target, request.content))
        self.clock.sleep(self.seconds)
        error = self.error("gave up")
        error.received = self.received
        raise error


@pytest.mark.parametrize("choice", ["auto", "graphql"])
@pytest.mark.parametrize(("error", "seconds"), [(WeaviateConnectionError, 12), (WeaviateTimeoutError, 15)])
@pytest.mark.parametrize("read", READS)
def test_a_reader_halves_its_pages_and_returns_each_object_once(read, error, seconds, choice):
    link = ThinLink(choice, error=error, seconds=seconds)

    assert sorted(item["id"] for item in READS[read](link.data)) == UUIDS
    assert 0 < len(link.cut) == len(set(link.cut)) <= 6


@pytest.mark.parametrize(
    ("error", "seconds", "received"),
    [(WeaviateTimeoutError, 15, 0), (WeaviateTimeoutError, 1, 1000), (WeaviateConnectionError, 0, 1000)],
    ids=["no response", "a response that stalls", "a connection that breaks at once"],
)
def test_other_failures_do_not_shrink_a_page(error, seconds, received):
    link = ThinLink(error=error, seconds=seconds, received=received)

    with pytest.raises(error):
        list(link.data.iterate("Article"))

    assert len(set(link.cut)) == 1


def test_a_reader_fails_if_a_single_object_is_too_large():
    with pytest.raises(WeaviateConnectionError, match="gave up"):
        READS["export"](ThinLink(fitting=0).data)


@pytest.mark.parametrize("connect", [weaviate.Client, blocking_client])
def test_an_error_tells_how_much_of_the_response_had_arrived(connect):
    key = weaviate.AuthApiKey("key")
    with (
        Loopback(respond(b'{"version": "1.39.0"}')) as server,
        connect(url=server.url, auth_client_secret=key) as client,
    ):
        server.behaviours = [raw(b"HTTP/1.1 200 OK\r\ncontent-length: 100\r\n\r\n12345")]

        with pytest.raises(WeaviateConnectionError) as raised:
            client.with_options(retry=False).schema.get()

    assert raised.value.received == 5
