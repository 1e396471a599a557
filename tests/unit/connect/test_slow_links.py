"""A distant server and a thin link: connecting, and transfers that outlast the timeouts."""

import asyncio
import os
import queue
import socket
import sys
import textwrap
import threading
import time
import warnings
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing, contextmanager, nullcontext, suppress
from dataclasses import replace

import pytest

import weaviate
from tests.support.loopback import Loopback, drip, reset, respond, server_context, silence
from tests.support.relay import AUTHORITY, Relay
from tests.support.stand_ins import ScriptedTransport, connection_over
from tests.support.tools import run_python
from tests.unit.connect.transports import InLoop
from weaviate.connect import Request
from weaviate.connect.async_http import AsyncHttpTransport
from weaviate.connect.encoding import ServerUrl
from weaviate.connect.http import HttpTransport
from weaviate.connect.network import Network
from weaviate.connect.transport import Deadline, Timeouts
from weaviate.exceptions import WeaviateConnectionError, WeaviateTimeoutError

pytestmark = pytest.mark.usefixtures("runner")

KEY = weaviate.AuthApiKey("key")
BODY = bytes(range(256)) * 8000
BITS_A_SECOND = len(BODY) * 8 / 7
"""A link on which `BODY` takes 7 seconds: longer than the total timeout that goes with a read timeout of 2."""


def like_weaviate(exchange):
    return respond(b'{"version": "1.39.0"}', 404 if "openid" in exchange.line else 200)(exchange)


def blocking_client(url, *arguments, **options):
    weaviate.Client(url, *arguments, verify=AUTHORITY, **options).close()


def asyncio_client(url, *arguments, **options):
    async def connect():
        async with weaviate.AsyncClient(url, *arguments, verify=AUTHORITY, **options):
            pass

    asyncio.run(connect())


sees_send_buffers = pytest.mark.skipif(
    sys.platform == "win32", reason="Windows does not tell what a socket has yet to send"
)
both_clients = pytest.mark.parametrize("connect", [blocking_client, asyncio_client])


def paths(server):
    return [exchange.line.split()[1].rpartition("/")[2] for exchange in server.exchanges]


@both_clients
@pytest.mark.parametrize("round_trip", [0.2, pytest.param(0.7, marks=pytest.mark.stress)])
def test_a_default_client_connects_to_a_distant_server(connect, round_trip):
    with Loopback(like_weaviate) as server, Relay(server.url, round_trip=round_trip, tls=True) as relay:
        connect(relay.url, KEY)

    assert sorted(paths(server)) == ["meta", "ready"]


@both_clients
@pytest.mark.parametrize(
    ("key", "asked"), [(KEY, ["meta", "ready"]), (None, ["meta", "openid-configuration", "ready"])]
)
def test_with_tls_the_first_requests_share_one_round_trip(connect, key, asked):
    all_have_arrived = threading.Barrier(len(asked), timeout=20)

    def answer(exchange):
        all_have_arrived.wait()
        return like_weaviate(exchange)

    with Loopback(answer, tls=server_context()) as server:
        connect(server.url, key)

    assert sorted(paths(server)) == asked


@both_clients
@pytest.mark.parametrize("failing", ["meta", pytest.param("ready", marks=pytest.mark.stress)])
def test_the_version_is_read_again_if_one_of_the_first_requests_fails(connect, failing):
    def fail_once(exchange):
        return (respond(status=503) if failing in exchange.line else like_weaviate)(exchange)

    with Loopback(fail_once, fail_once, like_weaviate, tls=server_context()) as server:
        connect(server.url, KEY)

    assert paths(server).count("meta") == 2


@both_clients
@pytest.mark.skipif(sys.platform != "linux", reason="only Linux has 127.0.0.2, and is silent if a backlog is full")
@pytest.mark.parametrize("first", ["refuses", pytest.param("is silent", marks=pytest.mark.stress)])
def test_the_next_address_of_a_host_is_tried(connect, first, monkeypatch):
    resolve = socket.getaddrinfo

    def two_addresses(_host, *rest, **options):
        return resolve("127.0.0.2", *rest, **options) + resolve("127.0.0.1", *rest, **options)

    with Loopback(like_weaviate) as server, ExitStack() as sockets, monkeypatch.context() as patch:
        if first == "is silent":
            sockets.enter_context(socket.create_server(("127.0.0.2", server.port), backlog=0))
            sockets.enter_context(socket.create_connection(("127.0.0.2", server.port)))
        patch.setattr(socket, "getaddrinfo", two_addresses)

        connect(f"http://localhost:{server.port}", KEY)

    assert paths(server) == ["ready", "meta"]


def slow_down_name_lookups(patch, seconds):
    resolve = socket.getaddrinfo

    def resolve_slowly(_host, *rest, **options):
        time.sleep(seconds)
        return resolve("127.0.0.1", *rest, **options)

    patch.setattr(socket, "getaddrinfo", resolve_slowly)


@pytest.mark.stress
@both_clients
def test_a_slow_name_lookup_needs_a_longer_startup_period(connect, monkeypatch):
    with Loopback(like_weaviate) as server, monkeypatch.context() as patch:
        slow_down_name_lookups(patch, 4)
        url = f"http://localhost:{server.port}"

        with pytest.raises(weaviate.WeaviateStartUpError, match="startup_period sets how long"):
            connect(url, KEY)
        connect(url, KEY, startup_period=20)

    assert paths(server) == ["ready", "meta"]


@both_clients
def test_the_longest_timeout_is_no_overflow(connect):
    with Loopback(like_weaviate) as server:
        connect(f"http://127.0.0.1:{server.port}", KEY, timeout_config=10**9, startup_period=None)

    assert paths(server) == ["meta"]


def test_a_short_read_timeout_does_not_shorten_the_connect_timeout(kind, monkeypatch):
    with Loopback(silence) as server, monkeypatch.context() as patch:
        slow_down_name_lookups(patch, 0.2)

        with pytest.raises(WeaviateTimeoutError, match="no response within 0.05 s"):
            send(kind, f"http://localhost:{server.port}", b"", Timeouts(60, 0.05, total=60))


@both_clients
def test_a_name_lookup_counts_toward_the_total_timeout(connect, monkeypatch):
    config = weaviate.Config(total_timeout=0.1)
    with Loopback(like_weaviate) as server, monkeypatch.context() as patch:
        slow_down_name_lookups(patch, 0.2)

        with pytest.raises(WeaviateTimeoutError):
            connect(f"http://localhost:{server.port}", KEY, startup_period=None, additional_config=config)

    assert paths(server) == []


@pytest.mark.stress
@pytest.mark.parametrize("last_error", [TimeoutError, ConnectionRefusedError])
def test_an_address_that_needs_two_seconds_gets_them(last_error, monkeypatch):
    connect = socket.create_connection

    def connect_slowly(address, timeout, **options):
        if timeout < 2:
            time.sleep(timeout)
            raise last_error  # that of the host's last address
        return connect(address, timeout, **options)

    with Loopback(like_weaviate) as server, monkeypatch.context() as patch:
        patch.setattr(socket, "create_connection", connect_slowly)

        blocking_client(server.url, KEY)

    assert paths(server) == ["ready", "meta"]


@pytest.mark.stress
def test_a_count_on_a_new_connection_is_not_taken_for_one_that_waits_for_a_node():
    body = b'{"version": "1.37.0", "data": {"Aggregate": {"Article": [{"meta": {"count": 3}}]}}}'

    with (
        Loopback(respond(body, headers=["date: today"], close=True)) as server,
        Relay(server.url, round_trip=0.7, tls=True) as relay,
        weaviate.Client(relay.url, KEY, verify=AUTHORITY) as client,
    ):
        client.query.aggregate("Article").with_meta_count().do()

    assert [b"limit" in exchange.body for exchange in server.exchanges if exchange.body] == [False]


def send(kind, url, content, timeouts):
    with closing(kind(ServerUrl.parse(url), Network(verify=AUTHORITY))) as transport:
        return transport.send(Request("POST", "/v1/x", content=content), timeouts.deadline(time.monotonic))


buffers_little = pytest.mark.skipif(sys.platform != "linux", reason="how much other systems buffer is not known")


@buffers_little
def test_an_upload_whose_connection_breaks_is_partial(kind):
    def reset_when_the_buffers_are_full(exchange):
        if kind is InLoop:  # its loop gets the next turn after the write
            asyncio.run_coroutine_threadsafe(asyncio.sleep(0), InLoop.runner.get_loop()).result(60)
        return reset(exchange)

    with (
        Loopback(reset_when_the_buffers_are_full, early=True) as server,
        pytest.raises(WeaviateConnectionError) as raised,
    ):
        send(kind, server.url, BODY, Timeouts(10, 20))

    assert (raised.value.sent, raised.value.is_partial) == (True, True)


@pytest.mark.skipif(sys.platform == "win32", reason="a socket of Windows can take a request of any size at once")
@pytest.mark.parametrize("tls", [None, server_context()], ids=["http", "https"])
def test_an_upload_whose_write_fails_is_partial_even_if_the_socket_has_sent_all_that_it_took(tls):
    larger_than_the_buffers = BODY * 10

    with Loopback(reset, tls=tls, early=True) as server:
        for _ in range(30):  # the reset comes at another point of the upload each time
            with pytest.raises(WeaviateConnectionError) as raised:
                send(HttpTransport, server.url, larger_than_the_buffers, Timeouts(10, 20))

            assert (raised.value.sent, raised.value.is_partial) == (True, True)


class LateReader:
    """A server that reads the body of an upload only when it is told to. It answers other requests at once."""

    def __init__(self):
        self.has_upload = threading.Event()
        self._may_read = threading.Event()
        self._sizes = queue.SimpleQueue()

    def __call__(self, exchange):
        if exchange.line.startswith("GET"):
            return respond()(exchange)
        self.has_upload.set()
        self._may_read.wait(60)
        self._may_read.clear()
        size = len(exchange.body)
        with suppress(OSError):
            while size < len(BODY) and (data := exchange.socket.recv(100_000)):
                size += len(data)
        self._sizes.put(size)
        return respond()(exchange)

    def start_reading(self):
        self._may_read.set()

    def size(self):
        """Return the number of bytes that have arrived when the upload or its connection ends."""
        return self._sizes.get(timeout=60)

    def read(self):
        self.start_reading()
        return self.size()


GET = Request("GET", "/v1/x")
UPLOAD = Request("POST", "/v1/x", content=BODY)


def within(seconds):
    return Timeouts(60, seconds, total=120).deadline(time.monotonic)


class ShortOnceBegun(Deadline):
    """Times out soon, but only after the first slice. A pause of the machine could otherwise prevent the upload."""

    def extend(self, _size, _seconds):
        object.__setattr__(self, "read", 0.1)


@contextmanager
def forked_child(last_act=lambda: None):
    """Keep a child alive, which has the sockets of this process, until the block ends."""
    from_parent, to_child = os.pipe()
    with warnings.catch_warnings(action="ignore", category=DeprecationWarning):  # of forking while threads run
        child = os.fork()
    if child == 0:
        try:
            os.close(to_child)
            os.read(from_parent, 1)
            last_act()
        finally:
            os._exit(0)
    os.close(from_parent)
    try:
        yield
    finally:
        os.close(to_child)
        os.waitpid(child, 0)


@buffers_little
@pytest.mark.parametrize("tls", [None, server_context()], ids=["http", "https"])
@pytest.mark.parametrize("meanwhile", [nullcontext, forked_child], ids=["alone", "with a child"])
def test_the_rest_of_an_upload_that_timed_out_never_arrives(kind, tls, meanwhile):
    reader = LateReader()
    with (
        Loopback(reader, tls=tls, early=True) as server,
        closing(kind(ServerUrl.parse(server.url), Network(verify=AUTHORITY), keep_alive=600)) as transport,
    ):
        transport.send(GET, within(60))

        with meanwhile():
            with pytest.raises(WeaviateTimeoutError) as raised:
                transport.send(UPLOAD, ShortOnceBegun(60, 60))
            reader.start_reading()  # the connection ends only with the child

        assert raised.value.is_partial
        assert reader.size() < len(BODY)


@buffers_little
@pytest.mark.parametrize("tls", [None, server_context()], ids=["http", "https"])
def test_the_rest_of_an_upload_does_not_arrive_while_the_event_loop_is_busy(tls):
    reader = LateReader()

    async def upload(url):
        transport = AsyncHttpTransport(ServerUrl.parse(url), Network(verify=AUTHORITY), keep_alive=600)
        await transport.send(GET, within(60))
        with pytest.raises(WeaviateTimeoutError) as raised:
            await transport.send(UPLOAD, ShortOnceBegun(60, 60))
        return raised.value.is_partial, reader.read()

    with Loopback(reader, tls=tls, early=True) as server:
        is_partial, size = asyncio.run(upload(server.url))

    assert is_partial
    assert size < len(BODY)


@buffers_little
@pytest.mark.tools
def test_an_upload_that_timed_out_never_arrives_with_a_python_that_lacks_the_socket_option():
    program = f"""
        import socket, sys
        vars(socket).pop("TCP_NOTSENT_LOWAT", None)
        socket.__all__ = [name for name in socket.__all__ if name in vars(socket)]  # trio reads them all
        from weaviate.connect import Deadline, Request, encoding, http

        transport = http.HttpTransport(encoding.ServerUrl.parse(sys.argv[1]))
        transport.send(Request("POST", "/v1/x", content=bytes({len(BODY)})), Deadline(60, 0.1))
    """
    reader = LateReader()
    with Loopback(reader, early=True) as server:
        done = run_python("-c", textwrap.dedent(program), server.url)

        assert "WeaviateTimeoutError" in done.stderr
        assert reader.read() < len(BODY)


@buffers_little
def test_a_child_that_closes_its_transport_leaves_the_upload_of_its_parent_alone():
    reader = LateReader()
    with (
        ThreadPoolExecutor(1) as thread,
        Loopback(reader, early=True) as server,
        closing(HttpTransport(ServerUrl.parse(server.url), keep_alive=600)) as transport,
    ):
        first = thread.submit(transport.send, UPLOAD, within(60))
        reader.read()
        first.result()
        reader.has_upload.clear()

        with forked_child(transport.close):
            second = thread.submit(transport.send, UPLOAD, within(60))
            reader.has_upload.wait(60)

        assert reader.read() == len(BODY)
        assert (second.result().status_code, server.connections) == (200, 1)


def test_a_call_is_not_partial_if_an_earlier_attempt_may_have_arrived():
    partial = WeaviateConnectionError("cut")
    partial.is_partial = True
    transport = ScriptedTransport([WeaviateTimeoutError("no response"), partial])
    connection = connection_over(transport, retry=weaviate.Retry(attempts=1))

    with pytest.raises(WeaviateConnectionError, match="cut") as raised:
        connection.send(replace(UPLOAD, repeatable=True))

    assert (raised.value.attempts, raised.value.is_partial) == (2, False)


@pytest.mark.parametrize("tls", [None, server_context()], ids=["http", "https"])
@pytest.mark.parametrize("content", [b"{}", BODY], ids=["small", "large"])
def test_a_request_that_has_arrived_is_not_partial(kind, content, tls):
    with Loopback(reset, tls=tls) as server, pytest.raises(WeaviateConnectionError) as raised:
        send(kind, server.url, content, Timeouts(10, 20))

    assert (raised.value.sent, raised.value.is_partial) == (True, False)


@pytest.mark.stress
@sees_send_buffers
@pytest.mark.parametrize("tls", [False, True], ids=["http", "https"])
def test_a_steady_upload_outlasts_the_read_timeout_and_the_default_total(kind, tls):
    with Loopback() as server, Relay(server.url, up=BITS_A_SECOND, tls=tls) as relay:
        send(kind, relay.url, BODY, Timeouts(10, 2))

    assert [exchange.body for exchange in server.exchanges] == [BODY]


@pytest.mark.stress
@sees_send_buffers
def test_an_upload_that_waits_in_the_buffer_of_the_system_makes_progress_too(kind):
    def read_slowly(exchange):
        left = len(BODY) - len(exchange.body)
        while left and (data := exchange.socket.recv(20_000)):
            left -= len(data)
            time.sleep(0.04)
        return respond()(exchange)

    with Loopback(read_slowly, early=True) as server:
        assert send(kind, server.url, BODY, Timeouts(10, 2)).status_code == 200


@pytest.mark.stress
def test_a_steady_download_outlasts_the_default_total(kind):
    with Loopback(respond(BODY)) as server, Relay(server.url, down=BITS_A_SECOND, tls=True) as relay:
        assert send(kind, relay.url, b"", Timeouts(10, 2)).content == BODY


@pytest.mark.parametrize("direction", ["up", "down"])
def test_a_total_timeout_of_the_user_ends_a_steady_transfer(kind, direction):
    with (
        Loopback(respond(BODY)) as server,
        Relay(server.url, **{direction: BITS_A_SECOND}) as relay,
        pytest.raises(WeaviateTimeoutError, match="the total timeout of 0.3 s"),
    ):
        send(kind, relay.url, BODY, Timeouts(10, 10, total=0.3))


def test_a_dripping_response_is_no_steady_transfer(kind):
    dripping = drip(b"HTTP/1.1 200 X\r\ncontent-length: 500\r\n\r\n" + bytes(500), pause=0.02)

    with Loopback(dripping) as server, pytest.raises(WeaviateTimeoutError):
        send(kind, server.url, b"", Timeouts(10, 0.15))


@pytest.mark.parametrize("behaviour", [silence, lambda exchange: exchange.stopped.wait()], ids=["read", "not read"])
def test_the_read_timeout_ends_an_upload_without_progress(kind, behaviour):
    with Loopback(behaviour, early=True, tls=server_context()) as server, pytest.raises(WeaviateTimeoutError) as caught:
        send(kind, server.url, BODY * 4, Timeouts(10, 0.1, total=60))

    assert "total" not in str(caught.value)


@pytest.mark.parametrize("body", [b"", BODY * 4], ids=["read", "write"])
@pytest.mark.parametrize(
    ("timeouts", "limit"), [(Timeouts(10, 0.1, total=60), "0.1 s"), (Timeouts(10, 60, total=1), "the total timeout")]
)
def test_a_timeout_over_tls_names_its_limit(kind, body, timeouts, limit):
    with (
        Loopback(lambda exchange: exchange.stopped.wait(), early=True, tls=server_context()) as server,
        pytest.raises(WeaviateTimeoutError, match=f"within {limit}"),
    ):
        send(kind, server.url, body, timeouts)


def test_a_large_request_arrives_whole_over_tls(kind):
    with Loopback(tls=server_context()) as server:
        send(kind, server.url, BODY * 3, Timeouts(20, 20))

    assert server.exchanges[0].body == BODY * 3
