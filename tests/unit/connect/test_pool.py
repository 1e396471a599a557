"""Idle connections: how long they are reused, what a dead one costs, and how many there are."""

import asyncio
import pickle
import random
import select
import sys
import threading
import time
from collections import Counter
from contextlib import suppress
from dataclasses import replace

import pytest

import weaviate
from tests.support.loopback import Loopback, raw, reset, respond, silence
from tests.unit.connect.transports import send_together
from weaviate.connect import Deadline, Request
from weaviate.connect.async_http import AsyncHttpTransport
from weaviate.connect.encoding import ServerUrl
from weaviate.connect.transport import Timeouts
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


def connections(server):
    return [exchange.connection for exchange in server.exchanges]


def wait_for(together):
    def behave(exchange):
        together.wait()
        return respond()(exchange)

    return behave


@others
def test_no_write_or_paid_query_takes_a_connection_that_weaviate_is_about_to_close(serve, pause, other):
    transport, server = serve()

    for seconds in (0, 1, 9):
        pause(seconds)
        transport.send(other, SOON)

    assert connections(server) == [1, 1, 2]


@reads
def test_a_read_takes_a_connection_for_three_minutes(serve, pause, read):
    transport, server = serve()

    for seconds in (0, 12, 170, 181):
        pause(seconds)
        transport.send(read, SOON)

    assert connections(server) == [1, 1, 1, 2]


def test_a_write_closes_an_old_connection_before_it_opens_one(serve, pause):
    def answer_when_the_first_is_closed(exchange):
        while server.exchanges[0].socket.fileno() != -1 and not exchange.stopped.wait(0.001):
            pass
        return respond()(exchange)

    transport, server = serve(respond(), answer_when_the_first_is_closed)
    transport.send(SEARCH, SOON)
    pause(12)

    transport.send(OTHERS["patch"], SOON)

    assert connections(server) == [1, 2]


@pytest.mark.parametrize(("idle_seconds", "opened"), [(0, 0), (100, 1)])
def test_after_a_timeout_only_recent_connections_are_reused(serve, pause, idle_seconds, opened):
    """A firewall drops old connections in silence, and each retry would wait for another one."""
    transport, server = serve(*[wait_for(threading.Barrier(3, timeout=60))] * 3, silence, respond())
    send_together(transport, [SEARCH] * 3, SOON)
    pause(idle_seconds)
    with pytest.raises(WeaviateTimeoutError):
        transport.send(SEARCH, Deadline(5, 0.02))

    transport.send(SEARCH, SOON)

    assert server.connections == 3 + opened


def test_the_connections_of_a_past_burst_are_closed(pause):
    async def search_after_a_burst():
        transport = AsyncHttpTransport(ServerUrl.parse(server.url))
        await asyncio.gather(*(transport.send(SEARCH, SOON) for _ in range(3)))
        for _ in range(2):
            pause(100)
            await transport.send(SEARCH, SOON)
        while sum(exchange.socket.fileno() != -1 for exchange in server.exchanges[:3]) > 1:
            await asyncio.sleep(0.001)

    with Loopback(*[wait_for(threading.Barrier(3, timeout=60))] * 3, respond()) as server:
        asyncio.run(asyncio.wait_for(search_after_a_burst(), 260))


@ends
@reads
def test_a_read_leaves_a_dead_connection_for_a_new_one(serve, read, end):
    transport, server = serve(respond(), end, respond(b"[1]"))
    transport.send(read, SOON)

    response = transport.send(read, SOON)

    assert (response.json(), response.attempts) == ([1], 1)
    assert connections(server) == [1, 1, 2]


@ends
def test_a_read_tries_only_one_of_several_dead_connections(serve, end):
    def end_if_old(exchange):
        return (end if exchange.connection <= 3 else respond(b"[1]"))(exchange)

    transport, server = serve(*[wait_for(threading.Barrier(3, timeout=60))] * 3, end_if_old)
    send_together(transport, [SEARCH] * 3, SOON)

    assert transport.send(SEARCH, SOON).json() == [1]
    assert connections(server)[4:] == [4]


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
    ("behaviour", "used"),
    [(reset, [1, 1, 2]), (raw(b"HTTP/1.1 200 X\r\ncontent-length: 2\r\n\r\n1"), [1, 1])],
    ids=["new one too", "cut response"],
)
def test_other_failures_of_a_read_are_left_to_the_retries(serve, behaviour, used):
    transport, server = serve(respond(), behaviour)
    transport.send(SEARCH, SOON)

    with pytest.raises(WeaviateConnectionError):
        transport.send(SEARCH, SOON)

    assert connections(server) == used


@pytest.mark.parametrize("total", [None, 60])
def test_a_read_that_fails_on_a_new_connection_is_left_to_the_retries(serve, total):
    transport, server = serve(reset)

    with pytest.raises(WeaviateConnectionError):
        transport.send(SEARCH, Timeouts(20, 20, total).deadline(time.monotonic))

    assert server.connections == 1


def test_a_slow_query_on_a_used_connection_is_not_sent_again(serve):
    transport, server = serve(respond(), silence)
    transport.send(SEARCH, SOON)

    with pytest.raises(WeaviateTimeoutError):
        transport.send(SEARCH, Deadline(5, 0.05))

    assert server.connections == 1


def test_a_query_that_the_server_gives_up_on_after_a_while_is_not_sent_again(serve, pause):
    transport, server = serve(respond(), lambda _: pause(60))
    transport.send(SEARCH, SOON)

    with pytest.raises(WeaviateConnectionError, match="disconnected"):
        transport.send(SEARCH, Deadline())

    assert server.connections == 1


def test_each_request_on_a_connection_has_its_own_read_timeout(pause):
    async def ask():
        transport = AsyncHttpTransport(ServerUrl.parse(server.url))
        await transport.send(SEARCH, Deadline(20, 100))
        slow = asyncio.create_task(transport.send(SEARCH, Deadline(20, 1000)))
        while len(server.exchanges) < 2:
            await asyncio.sleep(0.001)
        await asyncio.sleep(0.01)
        pause(200)
        for _ in range(5):
            await asyncio.sleep(0)
        assert not slow.done()
        pause(900)
        await asyncio.wait_for(slow, 20)

    with Loopback(respond(), silence) as server, pytest.raises(WeaviateTimeoutError, match="within 1000 s"):
        asyncio.run(ask())


@pytest.mark.stress
def test_no_read_fails_and_no_write_is_applied_twice_while_idle_connections_are_closed(serve):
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


@pytest.mark.stress
@pytest.mark.each_commit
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
