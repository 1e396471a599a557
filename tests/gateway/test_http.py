"""The gateway as an HTTP server, in front of a server that shows what it received."""

import asyncio
import http.client
import json
import queue
import socket
import sys
import threading
import time
from contextlib import closing, suppress

import httpx
import pytest
from starlette.applications import Starlette
from starlette.routing import Mount

from tests.gateway.process import gateway_process
from tests.support.web_servers import QuietHandler, WebServer, running
from weaviate.gateway import GatewayApp, main
from weaviate.local import serve
from weaviate.search import introspection

pytestmark = pytest.mark.tools
needs_signals = pytest.mark.skipif(sys.platform == "win32", reason="Windows has no SIGTERM")
KEY = {"authorization": "Bearer key"}


class Echo(QuietHandler):
    """Responds with the request. A request for /v1/slow, or with the header x-slow, waits for the test."""

    def do_GET(self):
        content = self.read_body()
        if self.path == "/v1/slow" or (self.command == "POST" and self.headers["x-slow"]):
            self.server.waiting.put((self.connection, release := threading.Event()))
            release.wait(60)
        seen = {"target": self.path, "headers": dict(self.headers), "size": len(content)}
        body = json.dumps(seen | {"start": content[:100].decode("latin-1")}).encode()
        cookies = ("set-cookie", "a=1; Expires=Wed, 21 Oct 2026 07:28:00 GMT"), ("set-cookie", "b=2")
        with suppress(OSError):
            self.answer(200 if self.headers["authorization"] == "Bearer key" else 401, body, *cookies)

    do_POST = do_DELETE = do_GET


@pytest.fixture(scope="module")
def upstream():
    with running(WebServer(Echo)) as server:
        server.waiting = queue.Queue()
        yield server


@pytest.fixture(scope="module")
def port(upstream):
    limits = ["--max-body-bytes=20000000", "--max-query-bytes=1000"]
    with gateway_process(upstream.url, *limits) as (_, port):
        yield port


def connect(port):
    return closing(http.client.HTTPConnection("127.0.0.1", port, timeout=60))


def send(port, method, target, body=None, headers=KEY):
    with connect(port) as connection:
        connection.request(method, target, body, headers)
        response = connection.getresponse()
        return response, json.loads(response.read())


@pytest.mark.smoke
def test_a_request_arrives_as_it_was_sent(port):
    target = "/v1/objects/A%2FB?tenant=J%C3%BCrgen"

    response, seen = send(port, "POST", target, bytes(100_000), {**KEY, "x-user": "Jürgen".encode()})

    assert (response.status, seen["target"], seen["size"]) == (200, target, 100_000)
    assert seen["headers"]["x-user"].encode("latin-1").decode() == "Jürgen"
    assert "content-type" not in seen["headers"]


def test_a_deletion_by_a_filter_gets_the_time_unless_it_has_one(port):
    bodies = '{"match": {}}', '{"deletionTimeUnixMilli": 5}'

    without, given = (json.loads(send(port, "DELETE", "/v1/batch/objects?tenant=a", b)[1]["start"]) for b in bodies)

    assert without == {"match": {}, "deletionTimeUnixMilli": pytest.approx(time.time() * 1000, abs=60_000)}
    assert given == {"deletionTimeUnixMilli": 5}


def test_each_cookie_comes_back(port):
    response, _ = send(port, "GET", "/v1/meta")

    assert response.headers.get_all("set-cookie") == ["a=1; Expires=Wed, 21 Oct 2026 07:28:00 GMT", "b=2"]


@pytest.mark.parametrize(
    ("path", "length", "key", "status"),
    [
        ("/v1/batch/objects", 20_000_000, "key", 100),
        ("/v1/batch/objects", 20_000_001, "key", 413),
        ("/v1/batch/objects", 20_000_000, "wrong", 401),
        ("/v1/graphql", 1000, "key", 100),
        ("/v1/graphql", 1001, "key", 413),
    ],
)
def test_size_and_credentials_are_checked_before_the_body_is_sent(port, path, length, key, status):
    head = f"POST {path} HTTP/1.1\r\nHost: a\r\nAuthorization: Bearer {key}\r\nContent-Length: {length}\r\n"

    with socket.create_connection(("127.0.0.1", port), 60) as connection:
        connection.sendall(f"{head}Expect: 100-continue\r\n\r\n".encode())

        assert connection.recv(100).startswith(b"HTTP/1.1 %d" % status)


def test_a_caller_that_sends_its_body_anyway_reads_the_refusal(port):
    response, seen = send(port, "POST", "/v1/batch/objects", bytes(10_000_000), {})

    assert (response.status, seen["size"]) == (401, 0)


def test_a_body_in_chunks_has_the_same_limit(port):
    response, body = send(port, "POST", "/v1/graphql", iter([b" " * 600] * 2))

    assert response.status == 413
    assert "larger than 1000 bytes: send less, or raise the gateway's --max-query-bytes" in body["error"][0]["message"]


def test_a_request_whose_caller_has_left_is_canceled(upstream):
    with gateway_process(upstream.url, "--max-connections=1") as (_, port):
        with connect(port) as caller:
            caller.request("GET", "/v1/slow", headers=KEY)
            to_the_server, release = upstream.waiting.get(timeout=60)

        assert send(port, "GET", "/v1/meta")[0].status == 200
        assert to_the_server.recv(1) == b""
        release.set()


@needs_signals
@pytest.mark.parametrize("workers", [1, 2])
def test_sigterm_closes_the_port_and_lets_running_requests_finish(upstream, workers):
    started = gateway_process(upstream.url, f"--workers={workers}")
    with started as (process, port), connect(port) as caller:
        caller.request("GET", "/v1/slow", headers=KEY)
        _, release = upstream.waiting.get(timeout=60)

        process.terminate()
        assert any(is_closed(port) or release.wait(0.02) for _ in range(2000))
        release.set()

        assert json.load(caller.getresponse())["target"] == "/v1/slow"
        assert process.wait(60) == 0


def is_closed(port):
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) != 0


def test_the_access_log_has_no_keys(upstream):
    with gateway_process(upstream.url) as (process, port):
        send(port, "GET", "/v1/meta?access_token=secret")

        assert process.stderr.readline().endswith('"GET /v1/meta HTTP/1.1" 200\n')


@pytest.mark.smoke
def test_without_uvicorn_the_command_names_the_extra(upstream, monkeypatch, capsys):
    monkeypatch.setitem(sys.modules, "uvicorn", None)

    assert main(["--upstream", upstream.url, "--port=0"]) == 1

    message = capsys.readouterr().err
    assert "the gateway needs the package uvicorn: pip install" in message
    assert "[gateway]" in message


def test_the_application_can_be_mounted(upstream):
    app = Starlette(routes=[Mount("/search", GatewayApp(upstream.url))])

    async def get():
        async with httpx.AsyncClient(transport=httpx.ASGITransport(app)) as client:
            return await client.get("http://gateway.test/search/v1/objects?limit=1", headers=KEY)

    assert asyncio.run(get()).json()["target"] == "/v1/objects?limit=1"


def client_of(url):
    return httpx.AsyncClient(transport=httpx.ASGITransport(GatewayApp(url)), base_url="http://localhost/v1")


def test_others_get_answers_while_an_introspection_is_computed(monkeypatch):
    started, answered, execute = threading.Event(), threading.Event(), introspection.execute_sync

    def slowly(*args, **options):
        started.set()
        assert answered.wait(60)
        return execute(*args, **options)

    async def ask(url):
        async with client_of(url) as client:
            await client.post("/objects", json={"class": "Note", "properties": {"title": "Tides"}})
            slow = asyncio.create_task(client.post("/graphql", json={"query": '{__type(name: "Note") {name}}'}))
            await asyncio.to_thread(started.wait, 60)
            fast = await client.post("/graphql", json={"query": "{Get {Note {title}}}"})
            answered.set()
            return fast.json()["data"], (await slow).json()["data"]

    monkeypatch.setattr(introspection, "execute_sync", slowly)
    with serve(grpc_port=None, env={"DISABLE_GRAPHQL": "true"}) as server:
        assert asyncio.run(ask(server.url)) == ({"Get": {"Note": [{"title": "Tides"}]}}, {"__type": {"name": "Note"}})


def test_an_introspection_says_that_the_server_is_down():
    async def ask(port):
        async with client_of(f"http://127.0.0.1:{port}") as client:
            return await client.post("/graphql", json={"query": "{__schema {types {name}}}"})

    with socket.socket() as silent:
        silent.bind(("127.0.0.1", 0))
        assert asyncio.run(ask(silent.getsockname()[1])).status_code in {502, 504}  # macOS does not refuse


@pytest.mark.parametrize("method", ["BatchObjects", "BatchStream"])
def test_a_grpc_call_without_a_key_is_refused_before_its_message(upstream, method):
    grpc, unsent = pytest.importorskip("grpc"), queue.Queue()

    with (
        gateway_process(upstream.url, "--grpc-port=0") as (_, port),
        grpc.insecure_channel(f"127.0.0.1:{port}", [("grpc.enable_http_proxy", 0)]) as channel,
    ):
        code = channel.stream_stream(f"/weaviate.v1.Weaviate/{method}")(iter(unsent.get, None), timeout=60).code()
        unsent.put(None)

    assert code is grpc.StatusCode.UNAUTHENTICATED


def test_a_grpc_call_whose_caller_has_left_is_canceled(upstream):
    grpc = pytest.importorskip("grpc")

    with (
        gateway_process(upstream.url, "--grpc-port=0") as (_, port),
        grpc.insecure_channel(f"127.0.0.1:{port}", [("grpc.enable_http_proxy", 0)]) as channel,
    ):
        call = channel.unary_unary("/weaviate.v1.Weaviate/Search").future(
            b"a", metadata=[*KEY.items(), ("x-slow", "1")]
        )
        to_the_server, release = upstream.waiting.get(timeout=60)
        call.cancel()

        to_the_server.settimeout(50)
        assert to_the_server.recv(1) == b""
        release.set()


def status_for_browser(port, method="DELETE", **headers):
    return httpx.request(
        method, f"http://127.0.0.1:{port}/v1/schema/Note", headers=KEY | headers, timeout=60
    ).status_code


@pytest.mark.parametrize("method", ["GET", "OPTIONS", "DELETE"])
@pytest.mark.parametrize("origin", ["https://site.example", "http://203.0.113.5", "http://localhost.example", "null"])
def test_a_page_of_a_foreign_site_is_refused(port, method, origin):
    assert status_for_browser(port, method, origin=origin) == 403


def test_a_browser_is_refused_under_a_foreign_name_and_a_program_is_not(port):
    assert status_for_browser(port, "GET", host="site.example", **{"user-agent": "Gecko"}) == 403
    assert status_for_browser(port, "GET", host="site.example") == 200


@pytest.mark.parametrize("origin", ["http://localhost:3000", "http://127.0.0.1:3000", "http://[::1]"])
def test_a_page_of_this_machine_may_use_the_gateway(port, origin):
    assert status_for_browser(port, origin=origin) == 200


def test_the_option_that_the_refusal_names_lets_a_site_in(port, upstream):
    refusal = httpx.get(f"http://127.0.0.1:{port}/v1/meta", headers={"origin": "https://tool.example"})
    assert "--allow-host tool.example" in refusal.text

    with gateway_process(upstream.url, "--allow-host=tool.example", "--workers=2") as (_, allowing):
        assert status_for_browser(allowing, origin="https://tool.example") == 200
        assert status_for_browser(allowing, origin="https://tool.example", host="tool.example") == 200
        assert status_for_browser(allowing, origin="https://site.example") == 403
