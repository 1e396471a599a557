"""Redirects: only those that repeat the request at the same origin."""

from dataclasses import replace

import httpx
import pytest

import weaviate
from tests.support.stand_ins import ScriptedTransport, answer, client_by, connection_over
from weaviate.connect.encoding import ServerUrl
from weaviate.exceptions import UnexpectedStatusCodeException, WeaviateConnectionError


@pytest.mark.parametrize(
    ("status", "location", "target"),
    [
        (307, "/v1/other", "/v1/other"),
        (308, "http://server:8080/v1/other?y=2", "/v1/other?y=2"),
        (308, "other", "/v1/other"),
        (301, "/v1/other", None),
        (302, "/v1/other", None),
        (303, "/v1/other", None),  # the write has been carried out, and would be repeated
        (200, "/v1/other", None),
        (307, "", None),
        (307, "http://elsewhere:8080/v1/other", None),
        (307, "https://server:8080/v1/other", None),
        (307, "http://server/v1/other", None),
        (307, "//elsewhere/v1/other", None),
        (307, "ftp://server:8080/v1", None),
        (307, "http://[bad/v1", None),
    ],
)
def test_where_a_redirect_leads(status, location, target):
    assert redirected("http://server:8080", status, location) == target


@pytest.mark.parametrize(("location", "target"), [("/weaviate/v1/other", "/v1/other"), ("/v1/other", None)])
def test_a_redirect_stays_below_the_prefix_of_the_server(location, target):
    assert redirected("http://server/weaviate", 307, location) == target


def redirected(url, status, location):
    """The target of the second request, None if there was only one."""
    transport = ScriptedTransport([answer(status, location=location), answer(200)])
    connection = connection_over(transport)
    connection.address = ServerUrl.parse(url)

    connection.post("/objects", {"class": "A"}, {"x": 1})

    first, *others = transport.requests
    assert all(replace(other, target=first.target) == first for other in others)
    return others[0].target if others else None


def client_of(handle) -> weaviate.Client:
    client, _ = client_by(handle, auth_client_secret=weaviate.AuthApiKey("key"), additional_config=weaviate.Config())
    return client


def test_a_write_is_repeated_as_it_was():
    bodies = []

    def handle(request):
        bodies.append((request.method, request.content))
        if request.url.path == "/v1/schema":
            return httpx.Response(308, headers={"location": "/v1/elsewhere"})
        return httpx.Response(200, json={})

    client_of(handle).schema.create_class({"class": "A"})

    assert len(bodies) == 2
    assert bodies[0] == bodies[1]
    assert bodies[0][0] == "POST"


def test_a_permanent_redirect_is_no_success_and_never_turns_a_write_into_a_read():
    with pytest.raises(UnexpectedStatusCodeException) as caught:
        client_of(lambda _: httpx.Response(301, headers={"location": "/v1/x"})).schema.create_class({"class": "A"})

    assert caught.value.status_code == 301


def test_a_loop_ends_with_one_error():
    client = client_of(lambda _: httpx.Response(307, headers={"location": "/v1/schema"}))

    with pytest.raises(WeaviateConnectionError, match="too many redirects"):
        client.with_options(retry=False).schema.create_class({"class": "A"})
