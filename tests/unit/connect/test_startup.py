"""The first requests of a client: ready, openid-configuration, meta; each bounded, each failure told."""

import asyncio
import socket

import pytest

import weaviate
from tests.support.loopback import Loopback, server_context
from tests.support.stand_ins import META, URL, Clock, ScriptedTransport, answer, connection_over
from weaviate.connect import startup
from weaviate.connect.connection import check_startup_period
from weaviate.connect.startup import READY
from weaviate.exceptions import (
    AuthenticationFailedException,
    ResponseCannotBeDecodedException,
    UnexpectedStatusCodeException,
    WeaviateConnectionError,
    WeaviateStartUpError,
    WeaviateTimeoutError,
)

LOGIN = answer(200, {"href": "http://idp.test/.well-known/openid-configuration", "clientId": "wcs"})


def client_over(transport, **arguments):
    config = weaviate.Config(retry=None)
    return weaviate.Client(URL, transport=transport, additional_config=config, **arguments)


def test_the_order_of_the_first_requests_is_v3_s():
    transport = ScriptedTransport([answer(200), answer(404), answer(200, META)])

    client = client_over(transport, additional_headers={"X-Cohere-Api-Key": "k"})

    assert [f"{request.method} {request.target}" for request in transport.requests] == [
        "GET /v1/.well-known/ready",
        "GET /v1/.well-known/openid-configuration",
        "GET /v1/meta",
    ]
    assert all(("x-cohere-api-key", "k") in request.headers for request in transport.requests)
    assert client._connection.server_version == "1.39.0"


def test_without_a_period_nobody_asks_whether_the_server_is_ready():
    transport = ScriptedTransport([answer(404), answer(200, META)])

    client_over(transport, startup_period=None)

    assert [request.target for request in transport.requests] == [startup.OPENID.target, startup.META.target]


@pytest.mark.parametrize(
    "arguments",
    [
        {"auth_client_secret": weaviate.AuthApiKey("key")},
        {"additional_headers": {"Authorization": "Bearer key"}},
    ],
)
def test_with_an_authorization_nobody_asks_about_a_login(arguments):
    transport = ScriptedTransport([answer(200), answer(200, META)])

    client_over(transport, **arguments)

    assert [request.target for request in transport.requests] == [READY.target, startup.META.target]
    assert all(("authorization", "Bearer key") in request.headers for request in transport.requests)


def test_a_server_with_a_login_needs_credentials():
    with pytest.raises(
        AuthenticationFailedException, match=rf"^Weaviate at {URL} requires a login, and no credentials were given"
    ):
        client_over(ScriptedTransport([answer(200), LOGIN]))


@pytest.mark.parametrize("status", [401, 403, 404, 500, 503, 302])
def test_any_other_answer_about_a_login_means_anonymous_use(status):
    transport = ScriptedTransport([answer(200), answer(status, b"<html>"), answer(200, META)])

    assert client_over(transport)._connection.server_version == "1.39.0"


@pytest.mark.parametrize(
    ("options", "advice"),
    [
        ({}, "The server needs valid credentials: pass auth_client_secret="),
        ({"additional_headers": {"Authorization": "Basic wrong"}}, "The server needs valid credentials"),
        ({"auth_client_secret": weaviate.AuthApiKey("wrong")}, "The server rejected the API key"),
        ({"additional_headers": {"Authorization": "Bearer wrong"}}, "The server rejected the API key"),
    ],
)
@pytest.mark.parametrize("kind", [UnexpectedStatusCodeException, AuthenticationFailedException])
def test_a_server_that_rejects_the_credentials(options, advice, kind):
    transport = ScriptedTransport([answer(200), answer(401, {"code": 401, "message": "no such key"})])

    with pytest.raises(kind, match=rf"Weaviate at {URL}.* 401.*no such key'}}. {advice}") as caught:
        client_over(transport, **options)

    assert caught.value.status_code == 401
    assert "wrong" not in str(caught.value)


@pytest.mark.parametrize(
    ("meta", "error"),
    [
        (answer(500, b"<html>"), UnexpectedStatusCodeException),
        (answer(204), UnexpectedStatusCodeException),
        (answer(200, b""), ResponseCannotBeDecodedException),
        (answer(200, b"<html>"), ResponseCannotBeDecodedException),
        (answer(200, []), ResponseCannotBeDecodedException),
        (WeaviateTimeoutError("slow"), WeaviateTimeoutError),
    ],
)
def test_a_meta_endpoint_that_does_not_answer_well(meta, error):
    transport = ScriptedTransport([answer(200), answer(404), meta])

    with pytest.raises(error):
        client_over(transport)
    assert transport.closed == 1


@pytest.mark.parametrize(("meta", "version"), [({}, ""), ({"version": None}, ""), ({"version": "1.24.26"}, "1.24.26")])
def test_the_version_is_read(meta, version):
    client = client_over(ScriptedTransport([answer(200), answer(404), answer(200, meta)]))

    assert client._connection.server_version == version


def wait(script, period, clock):
    transport = ScriptedTransport(script)
    connection_over(transport, clock=clock, headers=(("x", "y"),)).wait_for_weaviate(period)
    return transport


@pytest.mark.parametrize("status", [200, 204])
def test_a_ready_server_is_asked_once(status, clock):
    transport = wait([answer(status)], 5, clock)

    assert len(transport.requests) == 1
    assert clock.slept == []


def test_a_server_is_asked_each_second_until_it_is_ready(clock):
    transport = wait([WeaviateConnectionError("refused"), answer(503), answer(404), answer(200)], 5, clock)

    assert len(transport.requests) == 4
    assert clock.slept == [1, 1, 1]
    assert all(("x", "y") in request.headers for request in transport.requests)


@pytest.mark.parametrize(("period", "timeouts"), [(1, (1, 1)), (5, (2, 3)), (60, (2, 5))])
def test_each_step_of_a_probe_has_the_user_s_timeout_or_about_half_the_period(period, timeouts, clock):
    transport = wait([answer(503), answer(200)], period, clock)

    assert [(each.connect, each.read) for each in transport.deadlines] == [timeouts] * 2


@pytest.mark.parametrize(("period", "seconds"), [(1, 1), (2, 3.5), (5, 7), (60, 65)])
def test_a_silent_server_is_given_up_soon_after_the_period(period, seconds):
    clock = Clock(0)

    def stay_silent(_request):
        clock.sleep(transport.deadlines[-1].connect)
        raise WeaviateTimeoutError("no connection")

    transport = ScriptedTransport([stay_silent])
    with pytest.raises(WeaviateStartUpError, match="no connection"):
        connection_over(transport, clock=clock, timeout=(10, 60)).wait_for_weaviate(period)

    assert clock.now == seconds


@pytest.mark.parametrize(
    ("last", "reason"),
    [
        (WeaviateConnectionError("no route to it"), "no route to it"),
        (WeaviateTimeoutError("no answer in time"), "no answer in time"),
        (answer(503), "status 503"),
        (answer(302), "status 302"),
        (answer(503, b"no healthy upstream\n"), "status 503. The response is 'no healthy upstream'. Check"),
    ],
)
def test_a_server_that_is_never_ready_is_named_with_the_last_reason(last, reason, clock):
    transport = ScriptedTransport([answer(500), answer(500), answer(500), last])

    with pytest.raises(WeaviateStartUpError, match=f"^Weaviate at {URL} did not become ready in 3 s: {reason}"):
        connection_over(transport, clock=clock).wait_for_weaviate(3)

    assert len(transport.requests) == 4
    assert clock.slept == [1, 1, 1]


def test_an_unreachable_server_without_a_period_is_a_connection_error():
    transport = ScriptedTransport([WeaviateConnectionError("refused")])

    with pytest.raises(ConnectionError, match="refused"):
        client_over(transport, startup_period=None)
    assert transport.closed == 1


@pytest.mark.parametrize("period", [1, 5, None])
def test_periods(period):
    assert check_startup_period(period) == period


@pytest.mark.parametrize(
    ("period", "error"), [(0, ValueError), (-1, ValueError), (1.5, TypeError), ("5", TypeError), (True, TypeError)]
)
def test_refused_periods(period, error):
    with pytest.raises(error, match="startup_period"):
        check_startup_period(period)


def start(url, period):
    weaviate.Client(url, startup_period=period, additional_config=weaviate.Config(retry=None))


def start_with_asyncio(url, period):
    async def connect():
        async with weaviate.AsyncClient(url, startup_period=period, additional_config=weaviate.Config(retry=None)):
            pass

    asyncio.run(connect())


class LikeGo(Loopback):
    """Answers requests of the wrong protocol as servers written in Go do: with status 400, in plain text."""

    def _serve(self, connection, number):
        speaks_tls = connection.recv(1, socket.MSG_PEEK) == b"\x16"
        if speaks_tls == bool(self._tls):
            return super()._serve(connection, number)
        connection.recv(65536)
        connection.sendall(b"HTTP/1.0 400 Bad Request\r\n\r\nwrong protocol")
        connection.close()


@pytest.fixture(params=[Loopback, LikeGo])
def secure_server(request):
    with request.param(tls=server_context()) as server:
        yield server


@pytest.mark.parametrize("connect", [start, start_with_asyncio])
@pytest.mark.parametrize(("period", "error"), [(600, WeaviateStartUpError), (None, WeaviateConnectionError)])
class TestAWrongUrlIsReportedWithoutWaiting:
    def test_http_instead_of_https(self, connect, period, error, secure_server):
        url = secure_server.url.replace("https", "http")

        with pytest.raises(error, match=f"^can't connect to {url}: the server speaks https, not http. Use https://"):
            connect(url, period)

    def test_https_instead_of_http(self, connect, period, error):
        with LikeGo() as server:
            url = server.url.replace("http", "https")

            with pytest.raises(error, match=f"^can't connect to {url}: the server speaks http, not https. Use http://"):
                connect(url, period)

    def test_a_certificate_that_is_not_trusted(self, connect, period, error, secure_server):
        with pytest.raises(error, match=f"^can't connect to {secure_server.url}: its certificate is not trusted"):
            connect(secure_server.url, period)


@pytest.mark.parametrize("status", [301, 302, 307, 308])
def test_a_redirect_to_https_is_reported_without_waiting(status, clock):
    transport = ScriptedTransport([answer(status, location=f"https://weaviate.test{READY.target}")])

    with pytest.raises(WeaviateStartUpError, match="redirects to https://.*: use 'https://weaviate.test' as the URL"):
        connection_over(transport, clock=clock).wait_for_weaviate(5)

    assert clock.slept == []


def test_a_login_page_may_go_away(clock):
    transport = ScriptedTransport([answer(302, location="https://sso.test/login?state=secret")])

    with pytest.raises(WeaviateStartUpError, match="status 302. The server redirects to https://sso.test/login: check"):
        connection_over(transport, clock=clock).wait_for_weaviate(2)

    assert clock.slept == [1, 1]
