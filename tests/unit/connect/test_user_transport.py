"""Transports of httpx2 and httpx can replace ours: same requests, same responses, same errors."""

import asyncio

import httpx
import httpx2
import pytest

import weaviate
from tests.support.loopback import Loopback, drip, respond, silence
from tests.support.stand_ins import URL, Clock, ScriptedTransport, answer, client_of
from weaviate.connect import Deadline, Request
from weaviate.connect.encoding import ServerUrl
from weaviate.connect.user_transport import AsyncUserTransport, UserTransport
from weaviate.exceptions import ResponseCannotBeDecodedException, WeaviateConnectionError, WeaviateTimeoutError
from weaviate.version import __version__

REQUEST = Request(
    "POST",
    "/v1/objects/A%2FB?tenant=a%26b",
    (("content-type", "application/json"), ("x-key", "k")),
    b"{}",
    "/objects/{x}",
)


@pytest.fixture(params=[httpx2, httpx], ids=["httpx2", "httpx"])
def library(request):
    return request.param


@pytest.fixture(params=["blocking", "asyncio"])
def send(request, library):
    """Send a request through a mock transport of the library."""

    def send(handle, url=f"{URL}:8080/prefix", deadline=None):
        deadline = deadline or Deadline()
        transport, address = library.MockTransport(handle), ServerUrl.parse(url)
        if request.param == "blocking":
            return UserTransport(transport, address).send(REQUEST, deadline)
        return asyncio.run(AsyncUserTransport(transport, address).send(REQUEST, deadline))

    return send


def test_the_request_arrives_as_it_is(library, send):
    seen = []

    response = send(lambda request: seen.append(request) or library.Response(201, headers={"X-A": "b"}, content=b"[1]"))

    (request,) = seen
    assert request.method == "POST"
    assert str(request.url) == f"{URL}:8080/prefix/v1/objects/A%2FB?tenant=a%26b"
    assert request.content == b"{}"
    assert (request.headers["x-key"], request.headers["content-length"]) == ("k", "2")
    assert (response.status_code, response.headers["x-a"], response.json()) == (201, "b", [1])


def test_the_last_value_of_a_header_counts(library):
    seen = []
    request = Request("POST", "/v1/x", (("content-type", "application/json"), ("content-type", "application/proto")))

    transport = library.MockTransport(lambda request: seen.append(request) or library.Response(200))
    UserTransport(transport, ServerUrl.parse(URL)).send(request, Deadline())

    assert seen[0].headers.get_list("content-type") == ["application/proto"]


def test_a_user_in_the_url_is_not_sent_by_httpx_on_its_own(library, send):
    seen = []

    send(lambda request: seen.append(request) or library.Response(200), url="http://jane:pw@weaviate.test")

    assert "authorization" not in seen[0].headers


@pytest.mark.parametrize(
    ("deadline", "connect", "read"),
    [
        (Deadline(), None, None),
        (Deadline(2, 5), 2, 5),
        (Deadline(9, 5), 5, 5),
        (Deadline(2, 5, 1003, Clock(1000)), 2, 3),
        (Deadline(2, 5, 1001, Clock(1000)), 1, 1),
        (Deadline(2, 5, 999, Clock(1000)), 0, 0),
    ],
)
def test_the_deadline_bounds_every_phase(library, send, deadline, connect, read):
    seen = []

    send(lambda request: seen.append(request) or library.Response(200), deadline=deadline)

    assert seen[0].extensions["timeout"] == {"connect": connect, "read": read, "write": read, "pool": read}


@pytest.mark.parametrize(
    ("name", "expected", "sent"),
    [
        ("ConnectTimeout", WeaviateTimeoutError, False),
        ("ReadTimeout", WeaviateTimeoutError, True),
        ("PoolTimeout", WeaviateTimeoutError, False),
        ("ConnectError", WeaviateConnectionError, False),
        ("RemoteProtocolError", WeaviateConnectionError, True),
        ("DecodingError", WeaviateConnectionError, True),
    ],
)
def test_errors_of_httpx_become_ours(library, send, name, expected, sent):
    error = getattr(library, name)("slow")

    def fail(_):
        raise error

    with pytest.raises(expected, match=f"{URL}:8080/prefix.*slow") as caught:
        send(fail)
    assert isinstance(caught.value, WeaviateTimeoutError) == (expected is WeaviateTimeoutError)
    assert (caught.value.__cause__, caught.value.sent) == (error, sent)


def test_a_body_that_breaks_off_is_a_connection_error_and_is_closed(library, send):
    closed = []

    class Cut(library.SyncByteStream, library.AsyncByteStream):
        def __iter__(self):
            yield b'{"a":'
            raise library.ReadError("reset")

        async def __aiter__(self):
            yield b'{"a":'
            raise library.ReadError("reset")

        def close(self):
            closed.append(True)

        async def aclose(self):
            closed.append(True)

    with pytest.raises(WeaviateConnectionError, match="POST /objects/{x} of .* failed: reset"):
        send(lambda _: library.Response(200, stream=Cut()))
    assert closed == [True]


def test_a_broken_gzip_body_is_a_connection_error(library, send):
    with pytest.raises(WeaviateConnectionError, match="POST /objects/{x} of .* failed"):
        send(
            lambda _: library.Response(200, headers={"content-encoding": "gzip"}, stream=library.ByteStream(b"no gzip"))
        )


def test_closing_the_client_closes_the_transport(library):
    class Closing(library.MockTransport):
        closed = 0

        def close(self):
            self.closed += 1

    transport = Closing(lambda _: library.Response(200, json={"version": "1.39.0"}))

    with pytest.raises(weaviate.AuthenticationFailedException):
        weaviate.Client(URL, transport=transport)
    assert transport.closed == 1


def test_a_client_on_it_works():
    client, server = client_of(httpx.Response(200, json={"classes": []}))

    assert client.schema.get() == {"classes": []}
    assert server.lines == ["GET /v1/schema"]


@pytest.fixture(params=["blocking", "asyncio"])
def connect(request, library):
    """Start a client with the library's HTTP transport."""

    async def connect_async(url, options):
        async with weaviate.AsyncClient(url, transport=library.AsyncHTTPTransport(verify=False), **options):
            pass

    def connect(url, **options):
        options |= {"auth_client_secret": weaviate.AuthApiKey("key"), "startup_period": None}
        if request.param == "blocking":
            weaviate.Client(url, transport=library.HTTPTransport(verify=False), **options).close()
        else:
            asyncio.run(connect_async(url, options))

    return connect


def test_requests_name_this_client_unless_the_program_names_itself(connect):
    with Loopback() as server:
        connect(server.url)
        connect(server.url, additional_headers={"User-Agent": "shop/1"})

    names = [value for each in server.exchanges for name, value in each.headers if name == "user-agent"]
    assert names == [f"weaviate-typed/{__version__}", "shop/1"]


def test_a_transport_of_the_user_gets_compressed_responses_only_if_the_program_asks_for_them(library):
    asked = []

    def gateway(request):
        asked.append(request.headers.get("accept-encoding"))
        return library.Response(200, json={})

    options = {"transport": library.MockTransport(gateway), "startup_period": None}
    key = weaviate.AuthApiKey("key")

    weaviate.Client("https://weaviate.test", key, **options)
    weaviate.Client("https://weaviate.test", key, additional_headers={"Accept-Encoding": "gzip"}, **options)

    assert asked == [None, "gzip"]


def test_a_class_of_the_user_gets_the_user_agent():
    transport = ScriptedTransport([answer(200, {})])

    weaviate.Client(URL, weaviate.AuthApiKey("key"), transport=transport)

    assert {dict(each.headers)["user-agent"] for each in transport.requests} == {f"weaviate-typed/{__version__}"}


def test_the_total_timeout_ends_a_dripping_response(connect):
    def drip_body(exchange):
        exchange.socket.sendall(b"HTTP/1.1 200 X\r\ncontent-length: 1000\r\n\r\n")
        return drip(bytes(1000))(exchange)

    with Loopback(drip_body) as server, pytest.raises(WeaviateTimeoutError, match="total timeout of 0.2 s"):
        connect(server.url, additional_config=weaviate.Config(total_timeout=0.2))


def test_a_deadline_that_has_passed_before_the_request_is_a_timeout(library):
    with Loopback(silence) as server, library.HTTPTransport(verify=False) as given:
        transport = UserTransport(given, ServerUrl.parse(server.url))

        with pytest.raises(WeaviateTimeoutError, match="within the total timeout of 3 s"):
            transport.send(REQUEST, Deadline(2, 5, 999, Clock(1000), total=3))


def test_the_size_of_a_response_is_limited(connect):
    too_large = pytest.raises(ResponseCannotBeDecodedException, match=r"max_response_bytes \(1000\)")

    with Loopback(respond(b"{}".ljust(1001))) as server, too_large:
        connect(server.url, additional_config=weaviate.Config(max_response_bytes=1000))


def test_arguments_that_the_transport_replaces_get_a_warning(connect):
    config = weaviate.Config(connection_config=weaviate.ConnectionConfig(session_pool_maxsize=5))
    names = "proxies, trust_env, verify, cert, session_pool_maxsize"

    with Loopback() as server, pytest.warns(UserWarning, match=f"that transport= sends: {names}. Configure"):
        connect(server.url, proxies=server.url, trust_env=True, verify=False, cert="a.pem", additional_config=config)


def test_a_mock_gets_the_warning_of_any_other_transport(library):
    mock = library.MockTransport(lambda _: library.Response(200, json={}))

    with pytest.warns(UserWarning, match="that transport= sends: verify"):
        weaviate.Client(URL, weaviate.AuthApiKey("key"), verify="ca.pem", transport=mock)
