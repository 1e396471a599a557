"""The HTTP transports over real sockets on 127.0.0.1: deadlines, limits, broken answers, threads, forks and copies."""

import asyncio
import gc
import gzip
import os
import pickle
import selectors
import signal
import socket
import sys
import textwrap
import threading
import time
import warnings
import zlib
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from pathlib import Path

import httpx2
import pytest

from tests.support.loopback import Loopback, drip, raw, reset, respond, server_context, silence
from tests.support.relay import AUTHORITY
from tests.support.stand_ins import sends_signals
from tests.support.tools import run_python
from tests.support.web_servers import free_port
from tests.unit.connect.transports import blocking
from weaviate.connect import Deadline, Request
from weaviate.connect.async_http import AsyncHttpTransport
from weaviate.connect.encoding import ServerUrl
from weaviate.connect.network import Network
from weaviate.exceptions import ResponseCannotBeDecodedException, WeaviateConnectionError, WeaviateTimeoutError
from weaviate.version import __version__

GET = Request("GET", "/v1/schema", (("content-type", "application/json"),), template="/schema", repeatable=True)
POST = Request("POST", "/v1/objects", (("x-key", "k"),), b'{"class":"A"}', "/objects")
DEFAULTS = [("user-agent", f"weaviate-typed/{__version__}"), ("accept", "*/*")]
SOON = Deadline(20, 20)


pytestmark = pytest.mark.usefixtures("runner")


def test_a_request_and_its_response(serve):
    transport, server = serve(respond(b"[1]", 201, ["X-Thing: a", "X-Other: é"]), prefix="/gate")

    response = transport.send(POST, SOON)

    assert (response.status_code, response.content) == (201, b"[1]")
    assert response.headers["x-thing"] == "a"
    (exchange,) = server.exchanges
    assert exchange.line == "POST /gate/v1/objects HTTP/1.1"
    assert exchange.headers == [
        ("host", f"127.0.0.1:{server.port}"),
        *DEFAULTS,
        ("x-key", "k"),
        ("content-length", "13"),
    ]
    assert exchange.body == b'{"class":"A"}'


def test_repeated_headers_are_joined_and_values_are_sent_as_latin_1(serve):
    transport, server = serve(respond(headers=["Vary: a", "vary: b", "set-cookie: a=1, 2", "set-cookie: b=3"]))

    headers = transport.send(Request("GET", "/v1/x", (("x-name", "ü"),)), SOON).headers

    assert (headers["vary"], headers["set-cookie"]) == ("a, b", "a=1, 2\nb=3")
    assert server.exchanges[0].head.endswith(b"x-name: \xfc")


def test_a_host_header_of_the_user_replaces_ours(serve):
    transport, server = serve()

    transport.send(Request("GET", "/v1/x", (("host", "tenant.example.org"),)), SOON)

    assert server.exchanges[0].headers == [("host", "tenant.example.org"), *DEFAULTS]


@pytest.mark.parametrize("status", [204, 307, 401, 599])
def test_every_status_is_a_response_and_no_redirect_is_followed(serve, status):
    transport, server = serve(respond(b"", status, ["location: http://127.0.0.1:1/"]))

    assert transport.send(GET, SOON).status_code == status
    assert len(server.exchanges) == 1


def test_a_connection_is_reused(serve):
    transport, server = serve()

    for request in (GET, POST, GET):
        transport.send(request, SOON)

    assert [exchange.connection for exchange in server.exchanges] == [1, 1, 1]


def test_a_connection_that_was_idle_for_too_long_is_replaced(serve, monkeypatch):
    monkeypatch.setattr(time, "monotonic", time.perf_counter)  # on Windows, the first has steps of 16 ms
    transport, server = serve(keep_alive=1e-9)

    for _ in range(3):
        transport.send(POST, SOON)

    assert [exchange.connection for exchange in server.exchanges] == [1, 2, 3]


def test_connections_are_left_before_weaviate_closes_them(serve, monkeypatch):
    now = time.monotonic()
    monkeypatch.setattr(time, "monotonic", lambda: now)
    transport, server = serve()

    for pause in (0, 7, 9.5):
        now += pause
        transport.send(POST, SOON)

    assert [exchange.connection for exchange in server.exchanges] == [1, 1, 2]


def test_a_connection_that_the_server_closed_is_replaced(serve):
    transport, server = serve(respond(b"[1]", close=True))

    for _ in range(3):
        assert transport.send(POST, SOON).json() == [1]

    assert server.connections == 3


def test_a_response_without_a_request_is_never_taken_for_the_next_one(serve):
    twice = b"HTTP/1.1 200 X\r\ncontent-length: 3\r\n\r\n[1]HTTP/1.1 200 X\r\ncontent-length: 3\r\n\r\n[2]"
    transport, server = serve(raw(twice, keep=True))

    for _ in range(3):
        assert transport.send(GET, SOON).json() == [1]

    assert server.connections == 3


@pytest.mark.parametrize("size", [0, 65537, 5_000_000])
def test_bodies_of_any_size_arrive_whole(serve, size):
    transport, server = serve(lambda exchange: respond(exchange.body)(exchange))
    content = os.urandom(size)

    assert transport.send(Request("POST", "/v1/x", content=content), SOON).content == content


@pytest.mark.parametrize(
    ("coding", "compress"),
    [
        ("gzip", gzip.compress),
        ("X-GZIP", gzip.compress),
        ("deflate", zlib.compress),
        ("deflate", lambda data: zlib.compress(data, wbits=-15)),
        ("deflate, identity, gzip", lambda data: gzip.compress(zlib.compress(data))),
    ],
)
def test_a_body_that_a_proxy_has_compressed(serve, coding, compress):
    data = os.urandom(100_000) + bytes(1_000_000)
    transport, _ = serve(respond(compress(data), headers=[f"content-encoding: {coding}"]))

    assert transport.send(GET, SOON).content == data


CAP = 10_000
CHUNKED = b"HTTP/1.1 200 X\r\ntransfer-encoding: chunked\r\n\r\n"


@pytest.mark.parametrize(
    "behaviour",
    [
        respond(b"x" * (CAP + 1)),
        respond(gzip.compress(b"x" * 50_000_000), headers=["content-encoding: gzip"]),
        raw(CHUNKED + b"1000\r\n" + b"x" * 4096 + b"\r\n1f40\r\n" + b"x" * 8000),
    ],
    ids=["plain", "gzip bomb", "chunked"],
)
def test_a_response_that_is_too_large_is_refused_with_its_status_and_beginning(serve, behaviour):
    transport, server = serve(behaviour, respond(b"[1]"), max_response_bytes=CAP)

    with pytest.raises(ResponseCannotBeDecodedException, match=r"more than max_response_bytes \(10000\)") as caught:
        transport.send(GET, SOON)

    assert caught.value.status_code == 200
    assert caught.value.response.content == b"x" * 500
    assert "GET /schema" in str(caught.value)
    assert transport.send(GET, SOON).json() == [1]


def test_a_response_as_large_as_the_limit_is_read(serve):
    transport, _ = serve(respond(b"x" * CAP), max_response_bytes=CAP)

    assert len(transport.send(GET, SOON).content) == CAP


@pytest.mark.parametrize(
    "behaviour",
    [
        reset,
        raw(b""),
        raw(b"HTTP/1.1 200 X\r\ncontent-length: 10\r\n\r\n[1"),
        raw(CHUNKED + b"5\r\n[1"),
        raw(CHUNKED + b"zz\r\n[1]"),
        raw(b"HTTP/1.1 200 X\r\ncontent-le"),
        raw(b"<html>\r\n\r\n"),
        raw(b"HTTP/1.1 200 X\r\nx: " + b"y" * 200_000 + b"\r\n\r\n"),
        raw(b"HTTP/1.1 200 X\r\ncontent-length: 1\r\ncontent-length: 2\r\n\r\n12"),
        respond(gzip.compress(bytes(1000))[:-9], headers=["content-encoding: gzip"]),
        raw(b"HTTP/1.1 200 X\r\ncontent-encoding: gzip\r\n\r\n" + gzip.compress(bytes(range(256)) * 999)[:500]),
        respond(b"no gzip", headers=["content-encoding: gzip"]),
    ],
    ids=["reset", "closed", "cut", "cut chunk", "bad chunk", "cut head", "html", "huge head", "two lengths"]
    + ["cut gzip", "cut gzip without a length", "no gzip"],
)
def test_an_incomplete_or_malformed_response_is_a_connection_error(serve, behaviour):
    transport, _ = serve(behaviour, respond(b"[1]"))

    with pytest.raises(WeaviateConnectionError, match=r"^GET /schema of http://127.0.0.1:\d+ failed: .") as caught:
        transport.send(GET, SOON)

    assert not isinstance(caught.value, WeaviateTimeoutError)
    assert caught.value.sent
    assert transport.send(GET, SOON).json() == [1]


OK = b"HTTP/1.1 200 X\r\n"
USUAL = OK + b"x: a b\r\ncontent-length: 3\r\n\r\n[1]"
IN_CHUNKS = OK + b"x: a b\r\ntransfer-encoding: chunked\r\n\r\n"
FORMS = {
    "length": USUAL,
    "chunks": IN_CHUNKS + b"1\r\n[\r\n2;a=b\r\n1]\r\n0\r\n\r\n",
    "space after a size": IN_CHUNKS + b"3 \r\n[1]\r\n0\r\n\r\n",
    "trailer": IN_CHUNKS + b"3\r\n[1]\r\n0\r\nx: late\r\n\r\n",
    "length and chunks": IN_CHUNKS[:-2] + b"content-length: 1\r\n\r\n3\r\n[1]\r\n0\r\n\r\n",
    "same length twice": USUAL.replace(b"x:", b"content-length: 3\r\nx:"),
    "early hints": b"HTTP/1.1 103 X\r\nx: early\r\n\r\n" + USUAL,
    "no carriage returns": USUAL.replace(b"\r", b""),
    "no reason": USUAL.replace(b" X", b""),
    "folded header": USUAL.replace(b"a b", b"a\r\n b"),
    "padded header": USUAL.replace(b"x: a b", b"X:\t a b \t"),
}


@pytest.mark.parametrize("data", FORMS.values(), ids=FORMS)
def test_every_form_of_a_response_is_read_whole_or_in_pieces_and_keeps_the_connection(serve, data):
    transport, server = serve(raw(data, keep=True), drip(data, 0), raw(USUAL, keep=True))

    responses = [transport.send(POST, SOON) for _ in range(3)]

    assert [(each.status_code, each.headers["x"], each.content) for each in responses] == [(200, "a b", b"[1]")] * 3
    assert server.connections == 1


@pytest.mark.parametrize("version", [b"1.0", b"1.1"])
def test_a_body_without_a_length_ends_with_the_connection(serve, version):
    transport, _ = serve(raw(b"HTTP/%b 200 X\r\n\r\n" % version + bytes(200_000)))

    assert [transport.send(POST, SOON).content for _ in range(2)] == [bytes(200_000)] * 2


@pytest.mark.parametrize(
    ("method", "status"), [("HEAD", 200), ("HEAD", 404), ("HEAD", 204), ("GET", 204), ("GET", 304)]
)
@pytest.mark.parametrize("header", [b"x: y", b"content-length: 7", b"transfer-encoding: chunked"])
def test_no_body_is_awaited_where_http_has_none(serve, method, status, header):
    transport, server = serve(raw(b"HTTP/1.1 %d X\r\n%b\r\n\r\n" % (status, header), keep=True), respond(b"[1]"))

    response = transport.send(Request(method, "/v1/x"), SOON)

    assert (response.status_code, response.content) == (status, b"")
    assert transport.send(POST, SOON).json() == [1]
    assert server.connections == 1


@pytest.mark.parametrize("head", [b"HTTP/1.0 404 X", b"HTTP/1.1 404 X\r\nConnection: Close"])
def test_the_response_to_head_can_end_its_connection(serve, head):
    transport, server = serve(raw(head + b"\r\n\r\n", keep=True))

    for _ in range(2):
        transport.send(Request("HEAD", "/v1/x"), SOON)

    assert server.connections == 2


def test_a_body_after_the_response_to_head_is_not_taken_for_the_next_response(serve):
    transport, _ = serve(respond(USUAL), respond(b"[2]"))

    assert transport.send(Request("HEAD", "/v1/x"), SOON).content == b""
    assert transport.send(GET, SOON).json() == [2]


def test_a_write_that_meets_a_surplus_response_raises_and_is_not_sent_again(serve):
    transport, server = serve(raw(USUAL + USUAL, keep=True), respond(b"[2]"))
    transport.send(GET, SOON)

    with pytest.raises(WeaviateConnectionError, match="a response without a request") as caught:
        transport.send(POST, SOON)

    assert caught.value.sent
    assert server.connections == 1


@pytest.mark.skipif(not hasattr(socket, "TCP_CORK"), reason="only Linux can send two records in one packet")
def test_a_surplus_response_in_a_tls_record_of_its_own_is_not_taken_for_the_next_one(kind):
    def answer_twice(exchange):
        exchange.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_CORK, 1)
        respond(b"[1]")(exchange)
        respond(b'["of another user"]')(exchange)
        exchange.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_CORK, 0)
        return True

    with (
        Loopback(answer_twice, respond(b"[2]"), tls=server_context()) as server,
        closing(kind(ServerUrl.parse(server.url), Network(verify=AUTHORITY))) as transport,
    ):
        answers = [transport.send(POST, SOON).json() for _ in range(3)]

    assert answers == [[1], [2], [2]]
    assert server.connections == 2


def test_trailers_without_an_end_are_refused(serve):
    transport, _ = serve(raw(CHUNKED + b"0\r\nx: " + b"y" * 2**20, keep=True))

    with pytest.raises(WeaviateConnectionError, match="too long"):
        transport.send(GET, SOON)


@pytest.mark.parametrize(
    "broken",
    [
        Request("GET", "/v1/x", (("authorization", "a\r\nx: y"),)),
        Request("GET", "/v1/x", (("x: y", "z"),)),
        Request("GET", "/v1/x y"),
        Request("GET /", "/v1/x"),
    ],
    ids=["value", "name", "path", "method"],
)
def test_no_value_changes_the_structure_of_a_request(serve, broken):
    transport, server = serve()

    with pytest.raises(WeaviateConnectionError, match="(?i)illegal"):
        transport.send(broken, SOON)

    assert server.exchanges == []


@pytest.mark.parametrize(
    ("host", "asked"),
    [("weaviate.test", "gzip"), ("localhost.test", "gzip"), ("localhost", None), ("db.localhost", None)],
)
def test_gzip_is_asked_for_unless_the_server_is_on_this_machine(kind, monkeypatch, host, asked):
    resolve = socket.getaddrinfo
    monkeypatch.setattr(socket, "getaddrinfo", lambda _, *rest, **options: resolve("127.0.0.1", *rest, **options))

    with Loopback() as server:
        transport = kind(ServerUrl.parse(f"http://{host}:{server.port}"))
        transport.send(GET, SOON)
        transport.send(Request("GET", "/v1/x", (("accept-encoding", "identity"),)), SOON)
        transport.close()

    assert [dict(each.headers).get("accept-encoding") for each in server.exchanges] == [asked, "identity"]


def test_all_members_of_a_gzip_body_are_read(serve):
    transport, _ = serve(respond(gzip.compress(b"[1,") + gzip.compress(b"2]"), headers=["content-encoding: gzip"]))

    assert transport.send(GET, SOON).json() == [1, 2]


def test_nobody_listens(kind):
    port = free_port()
    transport = kind(ServerUrl.parse(f"http://127.0.0.1:{port}"))

    with pytest.raises(WeaviateConnectionError, match=rf"^can't connect to http://127.0.0.1:{port}: .*") as caught:
        transport.send(GET, SOON)

    assert not caught.value.sent
    transport.close()


@blocking
@pytest.mark.parametrize("host", ["weaviate.invalid", "a" * 64 + ".invalid", "a..b"])
def test_a_host_that_does_not_resolve(monkeypatch, kind, host):
    def resolve(name, *_, **__):
        name.encode("idna")
        raise socket.gaierror(socket.EAI_NONAME, "Name or service not known")

    monkeypatch.setattr(socket, "getaddrinfo", resolve)

    with pytest.raises(WeaviateConnectionError, match=f"can't connect to http://{host}") as caught:
        kind(ServerUrl.parse(f"http://{host}")).send(GET, SOON)
    assert not caught.value.sent


def answer_only_posts(exchange):
    """A busy server may see a request that timed out only after the next one."""
    return respond(b"[1]")(exchange) if exchange.line.startswith("POST") else silence(exchange)


def test_a_silent_server_is_left_after_the_read_timeout(serve):
    transport, _ = serve(answer_only_posts)

    with pytest.raises(WeaviateTimeoutError, match="^GET /schema of .* timed out: no response within 0.03 s") as caught:
        transport.send(GET, Deadline(5, 0.03))

    assert isinstance(caught.value, TimeoutError)
    assert caught.value.sent
    assert transport.send(POST, Deadline()).json() == [1]


DRIPPED = b"HTTP/1.1 200 X\r\ncontent-length: 1000\r\n\r\n" + b"x" * 1000


@pytest.mark.parametrize("data", [DRIPPED, b"HTTP/1.1 200 X\r\nx: " + b"y" * 1000], ids=["body", "head"])
@pytest.mark.parametrize("earlier", [[], [respond()]], ids=["new connection", "used connection"])
@pytest.mark.parametrize("extension", [None, 0], ids=["total timeout", "default"])
def test_a_dripping_server_is_left_at_the_deadline(serve, data, earlier, extension):
    transport, _ = serve(*earlier, drip(data, pause=0.04))  # 40 s in all, and each pause is shorter than the deadline
    for _ in earlier:
        transport.send(GET, SOON)
    started = time.monotonic()

    with pytest.raises(WeaviateTimeoutError, match="timed out"):
        transport.send(GET, Deadline(60, 60, time.monotonic() + 0.05, extension=extension))

    assert time.monotonic() - started < 20


def test_a_server_that_does_not_read_is_left_at_the_deadline(serve):
    transport, _ = serve(lambda exchange: exchange.stopped.wait() and False, early=True)
    large = Request("POST", "/v1/batch/objects", content=bytes(32 * 2**20), template="/batch/objects")
    started = time.monotonic()

    with pytest.raises(WeaviateTimeoutError, match="POST /batch/objects of .* timed out"):
        transport.send(large, Deadline(60, 60, time.monotonic() + 0.5))

    assert time.monotonic() - started < 30


def test_after_the_deadline_nothing_is_sent(serve):
    transport, server = serve()

    with pytest.raises(WeaviateTimeoutError) as caught:
        transport.send(GET, Deadline(5, 5, time.monotonic() - 1))

    assert not caught.value.sent
    assert server.exchanges == []


@pytest.mark.parametrize("status", [401, 413])
def test_a_refusal_that_comes_while_the_body_is_being_sent_is_read(serve, status):
    def refuse(exchange):
        exchange.socket.sendall(b"HTTP/1.1 %d X\r\ncontent-length: 2\r\nconnection: close\r\n\r\nno" % status)
        exchange.socket.shutdown(socket.SHUT_WR)
        if sys.platform == "win32":  # there, a reset can overtake the response. Servers in Go wait as long
            time.sleep(0.5)
        return False

    transport, _ = serve(refuse, early=True)

    response = transport.send(Request("POST", "/v1/batch/objects", content=bytes(32 * 2**20)), SOON)

    assert (response.status_code, response.text) == (status, "no")


@pytest.mark.stress
@pytest.mark.skipif(sys.platform == "win32", reason="a socket of Windows can take a request of any size at once")
def test_a_cut_upload_never_lands_although_the_server_would_take_it_now(serve):
    document = b'"%b"' % bytes(2**23 - 2)
    arrived = bytearray()

    def read_all(exchange):
        arrived.extend(exchange.body)
        while data := exchange.socket.recv(2**20):
            arrived.extend(data)
        return False

    transport, server = serve(reset, read_all, early=True)

    with pytest.raises(WeaviateConnectionError) as caught:
        transport.send(Request("POST", "/v1/objects", content=document + b"\n"), SOON)
    server.stop()

    assert caught.value.is_partial
    assert len(arrived) < len(document)


def test_a_path_is_sent_as_it_is(serve):
    transport, server = serve()

    transport.send(Request("DELETE", "/v1/schema/A/tenants/.."), SOON)

    assert server.exchanges[0].line == "DELETE /v1/schema/A/tenants/.. HTTP/1.1"


@blocking
def test_waiting_for_a_connection_of_the_pool_ends_at_the_deadline(serve):
    arrived, over = threading.Event(), threading.Event()

    def hold(exchange):
        arrived.set()
        over.wait(10)
        return respond(b"[1]")(exchange)

    transport, _ = serve(hold, max_connections=1)
    with ThreadPoolExecutor(1) as pool:
        first = pool.submit(transport.send, GET, Deadline(10, 10))
        assert arrived.wait(10)

        with pytest.raises(
            WeaviateTimeoutError, match="GET /schema .* timed out: all 1 connections are busy"
        ) as caught:
            transport.send(GET, Deadline(10, 10, time.monotonic() + 0.03))

        assert not caught.value.sent
        over.set()
        assert first.result().json() == [1]


def echo(exchange):
    return respond(exchange.body)(exchange)


def numbered(number):
    return Request("POST", "/v1/x", content=b"%d" % number)


@blocking
def test_threads_get_their_own_responses(serve):
    transport, server = serve(echo, max_connections=4)

    with ThreadPoolExecutor(8) as pool:
        responses = list(pool.map(lambda number: transport.send(numbered(number), Deadline(5, 60)).content, range(200)))

    assert responses == [b"%d" % number for number in range(200)]
    assert server.connections <= 4


@blocking
def test_threads_that_send_the_first_requests_at_once_share_one_pool(serve, monkeypatch):
    together = threading.Barrier(2, timeout=60)
    limits = httpx2.Limits

    def when_both_make_a_pool(**options):
        together.wait()
        return limits(**options)

    monkeypatch.setattr(httpx2, "Limits", when_both_make_a_pool)
    transport, server = serve(max_connections=1, keep_alive=600)

    with ThreadPoolExecutor(2) as pool:
        list(pool.map(transport.send, [GET, GET], [SOON, SOON]))

    assert server.connections == 1


@pytest.mark.stress
@pytest.mark.each_commit
def test_tasks_get_their_own_responses_and_a_cancelled_one_breaks_no_other():
    async def send_all(transport):
        tasks = [asyncio.create_task(transport.send(numbered(number), Deadline(60, 60))) for number in range(200)]
        await asyncio.sleep(0)
        for task in tasks[::5]:
            task.cancel()
        responses = await asyncio.gather(*tasks, return_exceptions=True)
        await transport.close()
        return responses

    with Loopback(echo) as server:
        transport = AsyncHttpTransport(ServerUrl.parse(server.url), max_connections=4)
        for _ in range(2):  # each run has an event loop of its own
            responses = asyncio.run(send_all(transport))

            finished = {number for number, each in enumerate(responses) if not isinstance(each, BaseException)}
            assert all(responses[number].content == b"%d" % number for number in finished)
            assert finished >= {number for number in range(200) if number % 5}


def test_a_closed_transport_can_be_closed_and_used_again(serve):
    transport, server = serve()

    transport.send(GET, SOON)
    transport.close()
    transport.close()
    transport.send(GET, SOON)

    assert [exchange.connection for exchange in server.exchanges] == [1, 2]


@blocking
def test_a_copy_has_its_own_connections(serve):
    transport, server = serve(respond(b"x" * 78), max_response_bytes=77)
    copy = pickle.loads(pickle.dumps(transport))

    for each in (transport, copy):
        with pytest.raises(ResponseCannotBeDecodedException):
            each.send(GET, SOON)
    copy.close()

    assert server.connections == 2


@blocking
@pytest.mark.skipif(not hasattr(os, "fork"), reason="there is no fork here")
def test_a_forked_child_has_its_own_connections(serve):
    transport, server = serve()
    transport.send(GET, SOON)

    with warnings.catch_warnings():
        warnings.simplefilter("ignore", DeprecationWarning)  # of forking while the server's threads run
        child = os.fork()
    if child == 0:
        try:
            transport.send(POST, SOON)
            transport.close()
            os._exit(0)
        except BaseException:
            os._exit(1)
    _, status = os.waitpid(child, 0)
    transport.send(GET, SOON)

    assert os.waitstatus_to_exitcode(status) == 0
    assert [exchange.connection for exchange in server.exchanges] == [1, 2, 1]


@pytest.mark.skipif(sys.platform != "linux", reason="elsewhere, an event loop does not survive a fork")
def test_a_forked_child_that_keeps_the_event_loop_has_its_own_connections():
    loop = asyncio.SelectorEventLoop(selectors.PollSelector())

    with Loopback() as server, closing(loop):
        transport = AsyncHttpTransport(ServerUrl.parse(server.url))
        loop.run_until_complete(transport.send(GET, SOON))
        with warnings.catch_warnings(action="ignore", category=DeprecationWarning):  # of forking while threads run
            child = os.fork()
        if child == 0:
            try:
                loop.run_until_complete(transport.send(POST, SOON))
                loop.run_until_complete(transport.close())
                loop.run_until_complete(loop.shutdown_asyncgens())
            finally:
                os._exit(0)
        os.waitpid(child, 0)
        loop.run_until_complete(transport.send(POST, SOON))
        loop.run_until_complete(transport.close())

    assert [exchange.connection for exchange in server.exchanges] == [1, 2, 1]


@blocking
@sends_signals
def test_an_interrupted_exchange_leaves_the_pool_clean(serve):
    def interrupt(exchange):
        exchange.socket.sendall(b"HTTP/1.1 200 X\r\n")
        signal.pthread_kill(threading.main_thread().ident, signal.SIGINT)
        return silence(exchange)

    transport, _ = serve(interrupt, respond(b"[1]"), max_connections=1)
    before = signal.signal(signal.SIGINT, signal.default_int_handler)  # shells let background jobs ignore it

    try:
        with pytest.raises(KeyboardInterrupt):
            transport.send(GET, SOON)
    finally:
        signal.signal(signal.SIGINT, before)
    assert transport.send(GET, SOON).json() == [1]


@pytest.mark.skipif(sys.platform != "linux", reason="only /proc of Linux shows the open files of this process")
@pytest.mark.parametrize("behaviour", [respond(), reset, raw(b"HTTP/1.1 200 X\r\ncontent-length: 9\r\n\r\n1"), silence])
@pytest.mark.stress
def test_nothing_is_left_open(serve, behaviour):
    transport, server = serve(behaviour)
    with_server = open_files()

    for _ in range(5):
        try:
            transport.send(GET, Deadline(1, 0.02))
        except WeaviateConnectionError:
            pass
    transport.close()
    server.stop()
    gc.collect()

    assert open_files() < with_server


def open_files():
    return len(list(Path("/proc/self/fd").iterdir()))


@pytest.mark.tools
@blocking
def test_a_program_that_ends_without_closing_its_client_ends_quietly(serve):
    _, server = serve(respond(b'{"version":"1.39.0"}'))
    program = f"""
        import weaviate
        client = weaviate.Client({server.url!r}, weaviate.AuthApiKey("k"))
        print(client.get_meta()["version"])
    """

    done = run_python("-W", "always", "-c", textwrap.dedent(program))

    assert (done.returncode, done.stdout, done.stderr) == (0, "1.39.0\n", "")


def test_no_log_or_error_shows_a_secret(kind, caplog):
    caplog.set_level("DEBUG")
    with Loopback(respond(b"[1]"), reset) as server:
        transport = kind(ServerUrl.parse(server.url.replace("//", "//jane:s3cret@")))
        request = Request("POST", "/v1/x", (("authorization", "Bearer s3cret"),), b"s3cret")

        transport.send(request, SOON)
        with pytest.raises(WeaviateConnectionError) as caught:
            transport.send(request, SOON)
        transport.close()

    assert "s3cret" not in f"{caught.value} {caught.value!r} {caught.value.__cause__!r} {transport!r}"
    assert "s3cret" not in "".join(f"{vars(record)} {record.getMessage()}" for record in caplog.records)


@pytest.mark.tools
def test_a_program_with_an_open_connection_ends_quietly_whatever_python_clears_first():
    program = """
        import atexit, sys
        from weaviate.connect import Deadline, Request, http
        from weaviate.connect.encoding import ServerUrl

        transport = http.HttpTransport(ServerUrl.parse(sys.argv[1]))
        transport.send(Request("GET", "/"), Deadline())
        # as it happens in a program packed by PyInstaller
        atexit.register(vars(sys.modules["httpcore2._sync.connection"]).update, Trace=None)
    """
    with Loopback(respond()) as server:
        done = run_python("-c", textwrap.dedent(program), server.url, check=True)

    assert "Traceback" not in done.stderr
