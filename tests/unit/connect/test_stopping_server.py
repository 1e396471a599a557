"""What a client does when a server that shuts down refuses its messages, before it runs them."""

import math
from functools import partial

import pytest

import weaviate
from tests.support.definitions import prop
from tests.support.proxy import Proxy, is_message
from tests.support.stand_ins import answer, disguised, serving
from weaviate.connect.transport import Deadline
from weaviate.exceptions import UnexpectedStatusCodeException

TIDES = {"path": ["title"], "operator": "Equal", "valueText": "Tides"}
NAMES_ITS_LIMIT = answer(
    500, {"code": "unknown", "message": "query maximum results exceeded: QUERY_MAXIMUM_RESULTS '9'"}
)


class StoppingServer(Proxy):
    """Local mode with three notes. It refuses the next `refusals` messages whose path or body has `marker`."""

    marker, refusals = b"", 0

    def __init__(self):
        super().__init__()
        client = self.client()
        client.schema.create_class({"class": "Note", "properties": [prop("title", "text", tokenization="field")]})
        for _ in range(3):
            client.data_object.create({"title": "Tides"}, "Note")

    def script(self, request, send):
        if not self.passes_connect and ("content-type", "application/proto") in request.headers:
            return answer(415)  # from a proxy, so the server does not see the request
        if self.refusals and is_message(request) and self.marker in request.target.encode() + request.content:
            self.refusals -= 1
            return answer(503, b"server is shutting down\n", content_type="text/plain; charset=utf-8")
        return super().script(request, lambda inner: disguised(send(inner)))


@pytest.fixture(params=["connect", "grpc-web"])
def server(request):
    server = StoppingServer()
    server.passes_connect = request.param == "connect"
    return server


@pytest.fixture
def notes(server):
    return server.client(choice="search").query.get("Note", ["title"])


def test_a_generation_is_sent_again_and_paid_once(server, notes):
    server.marker, server.refusals = b"Summarize", 1

    (row,) = notes.with_limit(1).with_generate(grouped_task="Summarize").do()["data"]["Get"]["Note"]

    assert row["_additional"]["generate"]["groupedResult"].startswith("Summarize")
    assert (server.refusals, server.calls) == (0, ["generate"])


def test_a_free_query_is_sent_again(server, notes):
    server.marker, server.refusals = b"Tides", 1

    assert notes.with_bm25("Tides").do() == {"data": {"Get": {"Note": [{"title": "Tides"}] * 3}}}
    assert server.refusals == 0


def test_the_error_of_a_shutdown_that_outlasts_the_retries_blames_no_proxy(server, notes):
    server.marker, server.refusals = b"Tides", math.inf

    with pytest.raises(UnexpectedStatusCodeException, match="shutting down") as raised:
        notes.with_bm25("Tides").do()

    assert "proxy" not in str(raised.value)


def test_a_refused_delete_does_not_report_that_nothing_matched(server):
    server.answers["/Search"] = NAMES_ITS_LIMIT  # the client then deletes by one message, without a dry run
    server.marker, server.refusals = b"/BatchDelete", 1

    with serving(partial(server.send, deadline=Deadline())) as url, weaviate.Client(url) as client:
        with pytest.raises(UnexpectedStatusCodeException, match="shutting down"):
            client.batch.delete_objects("Note", TIDES)

        assert len(client.data_object.get(class_name="Note")["objects"]) == 3
