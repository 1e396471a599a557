"""What a client does when a newer server shuts down."""

from functools import partial

import pytest

import weaviate
from tests.support.definitions import prop
from tests.support.proxy import Proxy, first_times
from tests.support.server_versions import VersionStandIn
from tests.support.stand_ins import answer, disguised, serving
from weaviate.connect.transport import Deadline
from weaviate.exceptions import UnexpectedStatusCodeException

TIDES = {"path": ["title"], "operator": "Equal", "valueText": "Tides"}
APIS = ["graphql", "connect", "grpc-web"]
NAMES_ITS_LIMIT = answer(
    500, {"code": "unknown", "message": "query maximum results exceeded: QUERY_MAXIMUM_RESULTS '9'"}
)


class ReleasedServer(Proxy):
    """Local mode behind the stand-in, with three notes. It takes either framing of messages, and counts generations."""

    def __init__(self):
        super().__init__()
        self.stand_in = VersionStandIn("1.41.3")
        client = self.client()
        client.schema.create_class({"class": "Note", "properties": [prop("title", "text", tokenization="field")]})
        for _ in range(3):
            client.data_object.create({"title": "Tides"}, "Note")

    def script(self, request, send):
        if not self.passes_connect and ("content-type", "application/proto") in request.headers:
            return answer(415)  # from a proxy, so the server does not see the request
        behind = partial(super().script, send=lambda inner: disguised(send(inner)))
        return self.stand_in.answer(request, behind)

    def client_by(self, api):
        self.passes_connect = api != "grpc-web"
        return self.client(choice="graphql" if api == "graphql" else "search")


@pytest.fixture
def server():
    return ReleasedServer()


def has_text(text):
    return lambda request: text in (request.content or b"")


@pytest.mark.parametrize("api", APIS)
def test_a_generation_is_not_paid_twice_at_a_shutdown(server, api):
    query = server.client_by(api).query.get("Note", ["title"]).with_limit(1).with_generate(grouped_task="Summarize")
    server.stand_in.shuts_down_during = first_times(1, True, has_text(b"Summarize"))

    with pytest.raises(UnexpectedStatusCodeException, match=r"shutting down.*not sent again") as raised:
        query.do()

    assert server.calls == ["generate"]
    assert "proxy" not in str(raised.value)


@pytest.mark.parametrize("api", APIS)
def test_a_free_query_is_sent_again_after_a_shutdown(server, api):
    query = server.client_by(api).query.get("Note", ["title"]).with_bm25("Tides")
    server.stand_in.shuts_down_during = first_times(1, True, has_text(b"Tides"))

    assert query.do() == {"data": {"Get": {"Note": [{"title": "Tides"}] * 3}}}


@pytest.mark.parametrize("api", APIS)
def test_the_error_of_a_shutdown_that_outlasts_the_retries_blames_no_proxy(server, api):
    query = server.client_by(api).query.get("Note", ["title"]).with_bm25("Tides")
    server.stand_in.shuts_down_during = has_text(b"Tides")

    with pytest.raises(UnexpectedStatusCodeException, match="shutting down") as raised:
        query.do()

    assert "proxy" not in str(raised.value)


@pytest.mark.parametrize("api", ["connect", "grpc-web"])
def test_a_delete_that_meets_a_shutdown_does_not_report_that_nothing_matched(server, api):
    server.passes_connect = api == "connect"
    server.answers["/Search"] = NAMES_ITS_LIMIT  # the client then deletes by one message, without a dry run
    server.stand_in.shuts_down_during = first_times(1, True, lambda request: request.target.endswith("/BatchDelete"))

    with serving(partial(server.send, deadline=Deadline())) as url, weaviate.Client(url) as client:
        with pytest.raises(UnexpectedStatusCodeException, match="shutting down"):
            client.batch.delete_objects("Note", TIDES)

        assert client.data_object.get(class_name="Note")["objects"] == []
