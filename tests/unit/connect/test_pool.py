"""Idle connections: which requests take an old one, what a dead one costs, and how many there are."""

import asyncio
import ctypes
import pickle
import random
import select
import socket
import struct
import sys
import threading
import time
from collections import Counter
from contextlib import suppress
from dataclasses import replace

import pytest

import weaviate
from tests.support.loopback import Loopback, raw, reset, respond, silence
from tests.unit.connect.transports import blocking
from weaviate.connect import Deadline, Request
from weaviate.connect.async_http import AsyncHttpTransport
from weaviate.connect.encoding import ServerUrl
from weaviate.exceptions import WeaviateConnectionError, WeaviateTimeoutError

pytestmark = pytest.mark.usefixtures("runner")


def repeatable(method, path):
    return Request(method, f"/v1{path}", template=path, repeatable=True)


SEARCH = repeatable("POST", "/grpc-web/weaviate.v1.Weaviate/Search")
READS = {"get": repeatable("GET", "/schema"), "graphql": repeatable("POST", "/graphql"), "search": SEARCH}
OTHERS = {
    "paid query": replace(SEARCH, repeatable=False),
    "patch": Request("PATCH", "/v1/objects/A/1"),
    "delete": repeatable("DELETE", "/objects/A/1"),
    "batch": repeatable("POST", "/batch/objects"),
}
SOON = Deadline(20, 20)

reads = pytest.mark.parametrize("read", READS.values(), ids=READS)
others = pytest.mark.parametrize("other", OTHERS.values(), ids=OTHERS)
ends = pytest.mark.parametrize("end", [reset, raw(b"")], ids=["reset", "closed"])


@pytest.fixture
def pause(monkeypatch):
    """Move the clock on by some seconds."""
    clock, pauses = time.monotonic, []
    monkeypatch.setattr(time, "monotonic", lambda: clock() + sum(pauses))
    return pauses.append


def connections(server):
    return [exchange.connection for exchange in server.exchanges]


@reads
def test_a_read_takes_a_connection_that_was_idle_for_up_to_two_minutes(serve, pause, read):
    transport, server = serve()

    for seconds in (0, 12, 110, 121):
        pause(seconds)
        transport.send(read, SOON)

    assert connections(server) == [1, 1, 1, 2]


@others
def test_writes_and_paid_queries_take_no_old_connection(serve, pause, other):
    transport, server = serve()

    for seconds in (0, 1, 9):
        pause(seconds)
        transport.send(other, SOON)

    assert connections(server) == [1, 1, 2]


@ends
@reads
def test_a_read_leaves_a_dead_connection_for_a_new_one(serve, read, end):
    transport, server = serve(respond(), end, respond(b"[1]"))
    transport.send(read, SOON)

    response = transport.send(read, SOON)

    assert (response.json(), response.attempts) == ([1], 1)
    assert connections(server) == [1, 1, 2]


@ends
@others
def test_writes_and_paid_queries_are_not_sent_again(serve, other, end):
    transport, server = serve(respond(), end, respond())
    transport.send(other, SOON)

    with pytest.raises(WeaviateConnectionError) as caught:
        transport.send(other, SOON)

    assert caught.value.sent
    assert connections(server) == [1, 1]


@pytest.mark.parametrize(
    ("behaviour", "used"), [(reset, [1, 1, 2]), (raw(b"HTTP/1.1 2"), [1, 1])], ids=["new one too", "cut response"]
)
def test_other_failures_of_a_read_are_left_to_the_retries(serve, behaviour, used):
    transport, server = serve(respond(), behaviour)
    transport.send(SEARCH, SOON)

    with pytest.raises(WeaviateConnectionError):
        transport.send(SEARCH, SOON)

    assert connections(server) == used


def test_a_slow_query_on_an_old_connection_is_not_sent_again(serve, pause):
    transport, server = serve(respond(), silence)
    transport.send(SEARCH, SOON)
    pause(60)

    with pytest.raises(WeaviateTimeoutError):
        transport.send(SEARCH, Deadline(5, 0.05))

    assert server.connections == 1


def test_a_query_that_the_server_gives_up_on_after_a_while_is_not_sent_again(serve, pause):
    transport, server = serve(respond(), lambda _: pause(60))
    transport.send(SEARCH, SOON)

    with pytest.raises(WeaviateConnectionError, match="disconnected"):
        transport.send(SEARCH, Deadline())

    assert server.connections == 1


def test_each_request_on_a_connection_has_its_own_read_timeout(pause, parser):
    async def ask():
        transport = AsyncHttpTransport(ServerUrl.parse(server.url))
        await transport.send(SEARCH, Deadline(20, 100))
        slow = asyncio.create_task(transport.send(SEARCH, Deadline(20, 1000)))
        await asyncio.sleep(0)
        pause(200)
        for _ in range(5):
            await asyncio.sleep(0)
        assert not slow.done()
        pause(900)
        await asyncio.wait_for(slow, 20)

    with Loopback(respond(), silence) as server, pytest.raises(WeaviateTimeoutError, match="within 1000 s"):
        asyncio.run(ask())


@blocking
def test_connections_as_old_as_a_dead_one_are_not_tried(serve, pause):
    def open_another(exchange):
        transport.send(SEARCH, SOON)
        return respond()(exchange)

    transport, server = serve(open_another, respond(), reset, respond(close=True))
    transport.send(SEARCH, SOON)
    pause(60)

    transport.send(SEARCH, SOON)
    transport.send(SEARCH, SOON)

    assert connections(server) == [1, 2, 1, 3, 4]


def drop_packets(connection):
    """Let a socket of the test's server lose all that arrives, as a NAT gateway does that forgot the connection."""
    so_attach_filter, return_nothing = 26, ctypes.create_string_buffer(struct.pack("HBBI", 6, 0, 0, 0))
    try:
        connection.setsockopt(
            socket.SOL_SOCKET, so_attach_filter, struct.pack("HP", 1, ctypes.addressof(return_nothing))
        )
    except OSError:
        pytest.skip("this system has no socket filters")


@pytest.mark.stress
@pytest.mark.skipif(sys.platform != "linux", reason="only Linux has socket filters")
def test_a_connection_that_was_dropped_in_silence_is_left_before_the_read_timeout(serve, pause):
    transport, server = serve(respond(b"[1]"))
    transport.send(SEARCH, SOON)
    drop_packets(server.exchanges[0].socket)
    pause(60)

    assert transport.send(SEARCH, SOON).json() == [1]
    if connections(server) == [1, 1]:
        pytest.skip("this system ignores socket filters")
    assert connections(server) == [1, 2]


@pytest.mark.stress
def test_no_read_fails_and_no_write_is_applied_twice_while_idle_connections_are_closed(serve):
    """10,000 requests in all: 2,500 for each transport and parser."""
    chance, choice = random.Random(1), random.Random(2)

    def answer_and_maybe_close(exchange):
        respond(exchange.body)(exchange)
        if chance.random() < 0.8:
            return True
        has_request, _, _ = select.select([exchange.socket], [], [], chance.choice([0, chance.random() / 5000, 5]))
        if not has_request and sys.platform != "linux":
            return False  # there, a reset would also drop a response that the client has not read yet
        return chance.choice([reset, raw(b"")])(exchange)

    transport, server = serve(answer_and_maybe_close)
    confirmed = set()

    for number in range(2500):
        if choice.random() < 0.5:
            read = replace(choice.choice([*READS.values()]), content=b"read %d" % number)
            assert transport.send(read, SOON).content == read.content
        else:
            write = replace(choice.choice([*OTHERS.values()]), content=b"write %d" % number)
            with suppress(WeaviateConnectionError):
                confirmed.add(transport.send(write, SOON).content)

    applied = Counter(exchange.body for exchange in server.exchanges if exchange.body.startswith(b"write"))
    assert set(applied.values()) == {1}
    assert set(applied) >= confirmed
    assert len(confirmed) > 800
    assert server.connections > 300


@pytest.mark.parametrize(
    ("settings", "size"), [({}, 100), ({"session_pool_connections": 5}, 100), ({"session_pool_maxsize": 20}, 20)]
)
def test_the_pool_grows_to_100_connections_unless_its_size_is_set(settings, size):
    config = pickle.loads(pickle.dumps(weaviate.Config(connection_config=weaviate.ConnectionConfig(**settings))))
    all_in_flight = threading.Barrier(size, timeout=30)

    def answer(exchange):
        if "/schema" in exchange.line:
            all_in_flight.wait()
        return respond(b'{"version": "1.39.0", "classes": []}')(exchange)

    async def read_at_once():
        async with weaviate.AsyncClient(server.url, weaviate.AuthApiKey("k"), additional_config=config) as client:
            await asyncio.gather(*(client.schema.get() for _ in range(2 * size)))

    with Loopback(answer) as server:
        asyncio.run(read_at_once())

    assert server.connections == size
