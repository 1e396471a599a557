"""JSON in a file or at a URL: read as v3 did, without anything that belongs to the connection to the server."""

import gzip
import json
import re
import time

import pytest

import weaviate
from tests.support.loopback import Loopback, drip, respond, silence
from tests.support.stand_ins import client_of
from weaviate.connect.json_source import json_object
from weaviate.exceptions import WeaviateConnectionError, WeaviateTimeoutError

ARTICLE = {"class": "Article", "vectorConfig": {"title": {"vectorizer": {"none": {}}}}, "properties": []}
DOCUMENT = json.dumps(ARTICLE).encode()


@pytest.fixture
def proxyless(monkeypatch):
    """The environment names no proxy."""
    for name in ("http_proxy", "https_proxy", "all_proxy"):
        monkeypatch.delenv(name, raising=False)
        monkeypatch.delenv(name.upper(), raising=False)


pytestmark = pytest.mark.usefixtures("proxyless")


def redirect(location, status=302):
    return respond(b"", status, [f"location: {location}"])


def test_a_mapping_is_taken_as_it_is():
    assert json_object(ARTICLE, "schema_class") is ARTICLE


def test_a_file(tmp_path):
    file = tmp_path / "schön.json"
    file.write_text('{"title": "größe 🌊"}', encoding="utf-8")

    assert json_object(str(file), "data_object") == {"title": "größe 🌊"}


@pytest.mark.parametrize(
    ("content", "message"),
    [
        (b"{", "is not valid JSON"),
        (b"", "is not valid JSON"),
        (b"\xff", "is not valid JSON"),
        (b"[1]", "must contain a JSON object, it contains list"),
    ],
)
def test_a_file_that_holds_something_else(tmp_path, content, message):
    file = tmp_path / "x.json"
    file.write_bytes(content)

    with pytest.raises(ValueError, match=f"^schema: .*x.json {message}"):
        json_object(str(file), "schema")


@pytest.mark.parametrize("path", ["/no/such/file.json", "", "/", "a\0b"])
def test_a_file_that_can_not_be_read(path):
    with pytest.raises(ValueError, match=r"^schema: can't read the file"):
        json_object(path, "schema")


@pytest.mark.parametrize("value", [None, 3, [ARTICLE], b"{}", ("class", "Article")])
def test_other_types(value):
    with pytest.raises(TypeError, match="^schema must be a dict, the path of a JSON file or a URL"):
        json_object(value, "schema")


def test_a_url():
    with Loopback(respond(DOCUMENT)) as server:
        assert json_object(f"{server.url}/some%20folder/ä.json?version=1&x=a b", "schema_class") == ARTICLE

    (exchange,) = server.exchanges
    assert exchange.line == "GET /some%20folder/%C3%A4.json?version=1&x=a%20b HTTP/1.1"


def test_nothing_of_the_client_goes_along():
    client, weaviate_server = client_of(
        auth_client_secret=weaviate.AuthApiKey("secret-key"), additional_headers={"X-OpenAI-Api-Key": "secret-key"}
    )

    with Loopback(respond(DOCUMENT)) as server:
        client.schema.create_class(f"{server.url}/article.json")

    (exchange,) = server.exchanges
    assert "secret-key" not in exchange.head.decode()
    assert {name for name, _ in exchange.headers} == {"accept", "accept-encoding", "connection", "host", "user-agent"}
    assert weaviate_server.bodies == [ARTICLE]


def test_a_user_in_the_url_logs_in_there():
    with Loopback(respond(DOCUMENT)) as server:
        json_object(server.url.replace("://", "://user:pw@") + "/x.json", "schema")

    assert ("authorization", "Basic dXNlcjpwdw==") in server.exchanges[0].headers


@pytest.mark.parametrize("status", [301, 302, 303, 307, 308])
def test_redirects_are_followed_and_another_host_gets_no_password(status):
    with Loopback(respond(DOCUMENT)) as other, Loopback(redirect("/b.json?a=1", status)) as server:
        server.behaviours.append(redirect(f"{other.url}/c.json"))

        assert json_object(server.url.replace("//", "//jane:pw@") + "/a.json", "schema") == ARTICLE

    assert [exchange.line for exchange in server.exchanges] == ["GET /a.json HTTP/1.1", "GET /b.json?a=1 HTTP/1.1"]
    assert all("authorization" in dict(exchange.headers) for exchange in server.exchanges)
    assert "authorization" not in dict(other.exchanges[0].headers)


def test_redirects_come_to_an_end():
    with Loopback(redirect("/again.json")) as server, pytest.raises(WeaviateConnectionError, match="redirects"):
        json_object(f"{server.url}/x.json", "schema")

    assert len(server.exchanges) == 21


@pytest.mark.parametrize("status", [201, 204, 401, 404, 500])
def test_other_statuses(status):
    with Loopback(respond(b"{}", status)) as server, pytest.raises(ValueError, match=f"status {status}") as caught:
        json_object(f"{server.url.replace('://', '://user:secret@')}/x.json?token=secret", "schema")

    assert "secret" not in str(caught.value)


@pytest.mark.parametrize(
    ("content", "message"), [(b"<html>", "is not valid JSON"), (b"[]", "must contain a JSON object, it contains list")]
)
def test_what_is_no_object(content, message):
    with Loopback(respond(content)) as server, pytest.raises(ValueError, match=re.escape(message)) as caught:
        json_object(f"{server.url}/x.json?token=secret", "schema")

    assert "secret" not in str(caught.value)


def test_it_takes_a_minute_at_most():
    times = iter([0.0])

    with Loopback(silence) as server, pytest.raises(WeaviateTimeoutError, match="timed out"):
        json_object(f"{server.url}/x.json", "schema", clock=lambda: next(times, 60.0))


@pytest.mark.parametrize("start", [b"x: ", b"content-length: 1000\r\n\r\n"], ids=["head", "body"])
def test_a_server_that_drips_behind_a_redirect_gets_no_more_time(start):
    dripping = drip(b"HTTP/1.1 200 X\r\n" + start + b"y" * 1000, pause=0.04)

    with Loopback(dripping) as other, Loopback(redirect(other.url)) as server, pytest.raises(WeaviateTimeoutError):
        json_object(f"{server.url}/x.json", "schema", clock=lambda: time.monotonic() * 200)


def test_a_compressed_document():
    with Loopback(respond(gzip.compress(DOCUMENT), headers=["content-encoding: gzip"])) as server:
        assert json_object(f"{server.url}/x.json", "schema") == ARTICLE


def test_the_log_has_neither_the_password_nor_the_token_of_a_url(caplog):
    caplog.set_level("INFO")

    with Loopback(redirect("/b.json?token=secret"), respond(DOCUMENT)) as server:
        json_object(f"{server.url.replace('://', '://user:secret@')}/a.json?token=secret", "schema")

    assert "secret" not in caplog.text


def test_a_server_that_is_not_there():
    with Loopback() as server:
        url = server.url

    with pytest.raises(WeaviateConnectionError):
        json_object(f"{url}/x.json", "schema")


def test_the_proxy_of_the_environment_is_used(monkeypatch):
    with Loopback(respond(DOCUMENT)) as proxy:
        monkeypatch.setenv("http_proxy", proxy.url)
        assert json_object("http://files.test/x.json", "schema") == ARTICLE

    assert proxy.exchanges[0].line == "GET http://files.test/x.json HTTP/1.1"


@pytest.mark.parametrize("scheme", ["socks", "socks5"])
def test_a_proxy_for_other_urls_is_not_used(monkeypatch, scheme):
    monkeypatch.setenv("HTTPS_PROXY", f"{scheme}://127.0.0.1:1080")

    with Loopback(respond(DOCUMENT)) as server:
        assert json_object(server.url, "schema_class") == ARTICLE
