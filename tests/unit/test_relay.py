"""The slow link of the tests is as slow as it says. Only lower bounds of times hold on a busy machine."""

import socket
import ssl
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from http.client import HTTPConnection, HTTPSConnection

import pytest

from tests.support.loopback import Loopback, raw, respond
from tests.support.relay import AUTHORITY, Relay


def post(connection, body=b""):
    connection.request("POST", "/", body)
    return connection.getresponse().read()


def test_the_first_response_over_tls_takes_three_round_trips():
    context = ssl.create_default_context(cafile=AUTHORITY)
    with Loopback() as server, Relay(server.url, round_trip=0.05, tls=True) as relay:
        start = time.monotonic()
        with closing(HTTPSConnection("127.0.0.1", relay.port, context=context)) as connection:
            assert post(connection) == b"{}"

        assert time.monotonic() - start > 0.125
        assert relay.connections == 1


@pytest.mark.parametrize("direction", ["up", "down"])
def test_connections_share_the_bandwidth(direction):
    body = bytes(range(250)) * 200

    def exchange(port):
        with closing(HTTPConnection("127.0.0.1", port)) as connection:
            return post(connection, body)

    with Loopback(respond(body)) as server, Relay(server.url, **{direction: 4e6}) as relay:
        start = time.monotonic()
        with ThreadPoolExecutor() as pool:
            assert list(pool.map(exchange, [relay.port] * 2)) == [body] * 2

        assert time.monotonic() - start > 0.18
        assert [relay.bytes_up, relay.bytes_down] == pytest.approx([100_000] * 2, abs=500)


def round_trips(connection, body, round_trip):
    start = time.monotonic()
    post(connection, body)
    return (time.monotonic() - start) / round_trip


@pytest.mark.parametrize(("request_size", "response_size"), [(200_000, 0), (0, 200_000)], ids=["up", "down"])
def test_a_new_connection_needs_four_round_trips_for_200_kilobytes(request_size, response_size):
    with (
        Loopback(respond(bytes(response_size))) as server,
        Relay(server.url, round_trip=0.03) as relay,
        closing(HTTPConnection("127.0.0.1", relay.port)) as connection,
    ):
        assert round_trips(connection, bytes(request_size), 0.03) > 1 + 3.5  # after the handshake


@pytest.mark.stress
def test_the_window_stays_open_while_it_is_used_and_closes_when_it_is_idle():
    body = bytes(200_000)
    with (
        Loopback() as server,
        Relay(server.url, round_trip=0.2) as relay,
        closing(HTTPConnection("127.0.0.1", relay.port)) as connection,
    ):
        busy = [round_trips(connection, body, 0.2) for _ in range(6)]
        time.sleep(2.5)
        after_pause = round_trips(connection, body, 0.2)

    assert min(busy) < 3.5 < after_pause


def test_a_fast_sender_has_to_wait():
    def send_for_long(sender):
        for _ in range(500):
            sender.sendall(bytes(10_000))

    with (
        Loopback() as server,
        Relay(server.url, up=1e4) as relay,
        socket.create_connection(("127.0.0.1", relay.port), timeout=0.1) as sender,
        pytest.raises(TimeoutError),
    ):
        send_for_long(sender)


@pytest.mark.parametrize("keeps_idle", [False, True])
def test_a_client_learns_that_the_server_closed_without_a_response(keeps_idle):
    with (
        Loopback(raw(b"")) as server,
        Relay(server.url, keeps_idle=keeps_idle) as relay,
        closing(HTTPConnection("127.0.0.1", relay.port)) as connection,
        pytest.raises(ConnectionError),
    ):
        post(connection)
