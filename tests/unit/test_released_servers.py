"""What a client does when a newer server shuts down, and the parts of the stand-in that need no real server."""

from functools import partial

import pytest

import weaviate
from tests.support import servers
from tests.support.definitions import prop
from tests.support.providers import serving_provider
from tests.support.proxy import Proxy, first_times
from tests.support.server_versions import VersionStandIn, as_released
from tests.support.stand_ins import ScriptedLocalMode, answer, disguised, serving
from weaviate.connect.transport import Deadline
from weaviate.exceptions import UnexpectedStatusCodeException
from weaviate.local import serve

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


@pytest.mark.parametrize("api", ["connect", "grpc-web"])
def test_the_stand_in_caps_the_count_of_a_message_in_either_framing(server, api):
    server.stand_in.delete_limit = 1

    deleted = server.client_by(api).batch.delete_objects("Note", TIDES)

    assert deleted["results"]["matches"] == 2


def test_a_server_other_than_the_build_of_august_gets_no_stand_in():
    with serve(grpc_port=None) as released, as_released(released.url, {}) as url:
        assert url == released.url


@pytest.fixture
def client_of_test_server(tmp_path):
    """A client of a release that has a list of allowed hosts, and the settings that the tests give to their servers."""
    settings = servers.options("1.41.3", tmp_path).additional_env_vars
    stand_in = VersionStandIn("1.41.3", allowed_hosts=settings.get("MODULES_ALLOWED_BASE_URLS", ""))
    return weaviate.Client(":memory:", transport=ScriptedLocalMode(stand_in.answer))


def with_host(url):
    return {"moduleConfig": {"generative-mistral": {"baseURL": f"{url}/v1"}}}


def test_the_servers_of_the_tests_allow_the_stand_ins_for_providers(client_of_test_server):
    with serving_provider(lambda _: answer(200)) as url:
        client_of_test_server.schema.create_class({"class": "Note", **with_host(url)})

    assert client_of_test_server.schema.get("Note")["moduleConfig"] == with_host(url)["moduleConfig"]


def test_a_host_on_another_port_is_refused_in_a_new_class_and_in_an_update(client_of_test_server):
    schema = client_of_test_server.schema
    schema.create_class({"class": "Note"})

    with serving(lambda _: answer(200)) as url:
        with pytest.raises(UnexpectedStatusCodeException, match="is not allowed"):
            schema.create_class({"class": "Memo", **with_host(url)})
        with pytest.raises(UnexpectedStatusCodeException, match="is not allowed"):
            schema.update_config("Note", with_host(url))
