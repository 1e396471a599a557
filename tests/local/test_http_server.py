"""Local mode over HTTP: connections, bodies, API keys, and malformed requests."""

import http.client
import json
import socket
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager

import pytest

from tests.support.stand_ins import exchange_with
from tests.support.web_servers import running
from weaviate.local.http_server import HttpServer
from weaviate.local.server import Server
from weaviate.local.server_settings import Settings


@contextmanager
def serving(settings: Settings | None = None) -> Iterator[HttpServer]:
    with running(HttpServer("127.0.0.1", 0)) as front:
        front.respond = Server(settings=settings).respond
        yield front


@pytest.fixture
def front() -> Iterator[HttpServer]:
    with serving() as made:
        yield made


def send(front: HttpServer, request: bytes) -> bytes:
    """Send bytes, and return what comes back until the server closes the connection."""
    with socket.create_connection(front.server_address[:2], timeout=10) as connection:
        connection.sendall(request)
        connection.shutdown(socket.SHUT_WR)
        return b"".join(iter(lambda: connection.recv(65536), b""))


@pytest.mark.parametrize(
    "request_",
    [
        b"POST /v1/schema HTTP/1.1\r\nHost: a\r\nContent-Length: x\r\n\r\n",
        b"POST /v1/schema HTTP/1.1\r\nHost: a\r\nContent-Length: -1\r\n\r\n",
        b'POST /v1/schema HTTP/1.1\r\nHost: a\r\nContent-Length: 50\r\n\r\n{"class": "A"}',
        b'POST /v1/schema HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\n\r\ne\r\n{"class": "A"}\r\n',
        b"POST /v1/schema HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\n\r\nzz\r\n",
    ],
)
def test_malformed_requests_are_refused(request_: bytes, front: HttpServer) -> None:
    answer = send(front, request_)

    assert b" 400 " in answer.partition(b"\r\n")[0]
    assert json.loads(answer.partition(b"\r\n\r\n")[2])["code"] == 400
    assert exchange_with(front.url)("GET", "/v1/schema") == (200, {"classes": []})


def test_a_connection_is_kept_open(front: HttpServer) -> None:
    connection = http.client.HTTPConnection(*front.server_address[:2], timeout=10)
    used = set()
    for method, path, status in [
        ("GET", "/v1/meta", 200),
        ("GET", "/v1/nothing", 404),
        ("HEAD", "/v1/nothing", 404),
        ("DELETE", "/v1/objects/A/00000001-1111-4111-8111-000000000001", 500),
        ("GET", "/v1/.well-known/live", 200),
    ]:
        connection.request(method, path)
        response = connection.getresponse()
        response.read()
        used.add(connection.sock)
        assert response.status == status
    connection.close()

    assert len(used) == 1


def test_a_body_in_chunks(front: HttpServer) -> None:
    answer = send(
        front,
        b"POST /v1/schema HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\n\r\n"
        b'b;name=x\r\n{"class":"A\r\n2\r\n"}\r\n0\r\nChecksum: 5\r\n\r\n'
        b"HEAD /v1/meta HTTP/1.1\r\nHost: a\r\n\r\n",
    )

    assert answer.startswith(b"HTTP/1.1 200 OK")
    assert answer.count(b"HTTP/1.1 ") == 2
    assert exchange_with(front.url)("GET", "/v1/schema/A")[0] == 200


def test_a_body_that_is_too_large(front: HttpServer, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("weaviate.local.http_server.MAX_BODY_BYTES", 10)

    for body in (b"Content-Length: 11\r\n\r\n", b"Transfer-Encoding: chunked\r\n\r\n6\r\n123456\r\n5\r\n"):
        answer = send(front, b"POST /v1/schema HTTP/1.1\r\nHost: a\r\n" + body)

        assert answer.startswith(b"HTTP/1.1 413 ")
        assert "larger than 10 bytes" in json.loads(answer.partition(b"\r\n\r\n")[2])["message"]


def test_a_client_that_asks_first_is_told_to_continue(front: HttpServer) -> None:
    answer = send(
        front,
        b'POST /v1/schema HTTP/1.1\r\nHost: a\r\nContent-Length: 13\r\nExpect: 100-continue\r\n\r\n{"class":"A"}',
    )

    assert answer.startswith(b"HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 200 OK\r\n")


def test_an_idle_connection_is_closed(front: HttpServer, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("weaviate.local.http_server.Handler.timeout", 0.05)

    with socket.create_connection(front.server_address[:2], timeout=10) as connection:
        connection.sendall(b"GET /v1/me")

        assert connection.recv(65536) == b""


@pytest.mark.stress
@pytest.mark.each_commit
def test_many_connections_at_once(front: HttpServer) -> None:
    exchange_with(front.url)("POST", "/v1/schema", {"class": "A"})

    with ThreadPoolExecutor(8) as threads:
        answers = threads.map(lambda _: exchange_with(front.url)("POST", "/v1/objects", {"class": "A"}), range(80))

    assert {status for status, _ in answers} == {200}
    assert exchange_with(front.url)("GET", "/v1/nodes?output=verbose")[1]["nodes"][0]["stats"]["objectCount"] == 80


KEYS = Settings(keys=frozenset({"k1", "k2"}), anonymous=False)
BOTH = Settings(keys=frozenset({"k1"}), anonymous=True)


@pytest.mark.parametrize(
    ("settings", "authorization", "path", "status"),
    [
        (KEYS, "", "/v1/meta", 401),
        (KEYS, "Bearer k1", "/v1/meta", 200),
        (KEYS, "Bearer k2", "/v1/meta", 200),
        (KEYS, "Bearer nope", "/v1/meta", 401),
        (KEYS, "k1", "/v1/meta", 401),
        (KEYS, "Basic eDp5", "/v1/meta", 401),
        (KEYS, "", "/v1", 200),
        (KEYS, "", "/v1/.well-known/openid-configuration", 404),
        (KEYS, "Bearer nope", "/v1/.well-known/openid-configuration", 401),
        (KEYS, "Bearer nope", "/v1/.well-known/ready", 200),
        (KEYS, "", "/v1/nothing", 404),
        (Settings(), "Bearer k1", "/v1/meta", 401),
        (Settings(), "Basic eDp5", "/v1/meta", 200),
        (BOTH, "", "/v1/meta", 200),
        (BOTH, "Bearer nope", "/v1/meta", 401),
    ],
)
def test_api_keys(settings: Settings, authorization: str, path: str, status: int) -> None:
    with serving(settings) as front:
        connection = http.client.HTTPConnection(*front.server_address[:2], timeout=10)
        connection.request("GET", path, headers={"Authorization": authorization} if authorization else {})

        assert connection.getresponse().status == status
        connection.close()
