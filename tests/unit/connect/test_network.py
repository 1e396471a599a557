"""Proxies, certificate authorities and client certificates.

The certificates in `certificates/` are for these tests alone, made with OpenSSL, and valid for a hundred years: an
authority, a server's for 127.0.0.1, one for another host, an expired one, and a client's with and without a password
("open-sesame") on its key.
"""

import asyncio
import base64
import pickle
import socket
import ssl
import threading
import time
from contextlib import suppress
from pathlib import Path

import pytest

import weaviate
from tests.support.loopback import CERTIFICATES, Loopback, respond, server_context
from tests.unit.connect.transports import answer_in_plain_text, listening
from weaviate.connect import Deadline, Request
from weaviate.connect.async_http import AsyncHttpTransport
from weaviate.connect.encoding import ServerUrl
from weaviate.connect.http import HttpTransport, open_url
from weaviate.connect.network import Network
from weaviate.exceptions import WeaviateConnectionError, WeaviateTimeoutError

AUTHORITY = str(CERTIFICATES / "authority.pem")
AUTHORITY_HASH = "f20e0b1e"  # how OpenSSL finds it in a folder: `openssl x509 -hash`
CLIENT = str(CERTIFICATES / "client.pem")
CLIENT_CERTIFICATE = str(CERTIFICATES / "client_certificate.pem")
ENCRYPTED_KEY = str(CERTIFICATES / "client_key_encrypted.pem")
GET = Request("GET", "/v1/schema", template="/schema")
CA_VARIABLES = ["SSL_CERT_FILE", "REQUESTS_CA_BUNDLE", "CURL_CA_BUNDLE"]
PROXY_VARIABLES = ["http_proxy", "https_proxy", "all_proxy", "no_proxy"]


@pytest.fixture(autouse=True)
def environment(monkeypatch):
    for name in [*CA_VARIABLES, *PROXY_VARIABLES, *map(str.upper, PROXY_VARIABLES), "REQUEST_METHOD"]:
        monkeypatch.delenv(name, raising=False)
    return monkeypatch


@pytest.fixture
def serve():
    servers = []

    def start(name="server", *, ask_client=False):
        servers.append(Loopback(respond(b"[1]"), tls=server_context(name, ask_client=ask_client)))
        return servers[-1]

    yield start
    for server in servers:
        server.stop()


def send_in_thread(url, network, request, deadline):
    transport = HttpTransport(ServerUrl.parse(url), network)
    try:
        return transport.send(request, deadline)
    finally:
        transport.close()


def send_in_task(url, network, request, deadline):
    async def send():
        transport = AsyncHttpTransport(ServerUrl.parse(url), network)
        try:
            return await transport.send(request, deadline)
        finally:
            await transport.close()

    return asyncio.run(send())


@pytest.fixture(params=[send_in_thread, send_in_task], ids=["blocking", "asyncio"])
def send(request):
    return request.param


@pytest.fixture
def get(send):
    def get(server, verify=True, cert=None, host="127.0.0.1"):
        url = server.url.replace("127.0.0.1", host)
        return send(url, Network(verify=verify, cert=cert), GET, Deadline(5, 5)).json()

    return get


def test_an_authority_in_a_file(serve, get):
    assert get(serve(), AUTHORITY) == [1]


def test_an_authority_in_a_folder(serve, tmp_path, get):
    (tmp_path / f"{AUTHORITY_HASH}.0").write_bytes(Path(AUTHORITY).read_bytes())

    assert get(serve(), str(tmp_path)) == [1]


def test_a_ready_context(serve, get):
    context = ssl.create_default_context(cafile=AUTHORITY)

    assert Network(verify=context).ssl_context() is context
    assert get(serve(), context) == [1]


@pytest.mark.parametrize("variable", CA_VARIABLES)
def test_authorities_of_the_environment(serve, environment, variable, get):
    environment.setenv(variable, AUTHORITY)

    assert get(serve()) == [1]


def test_a_given_authority_goes_before_the_environment(serve, environment, get):
    environment.setenv("SSL_CERT_FILE", "/nowhere")

    assert get(serve(), AUTHORITY) == [1]


@pytest.mark.parametrize(
    ("name", "verify", "host", "reason"),
    [
        ("server", True, "127.0.0.1", r'unable to get local issuer certificate\. Pass .* as verify="ca.pem"'),
        ("expired", AUTHORITY, "127.0.0.1", r"certificate has expired\. Renew it"),
        ("elsewhere", AUTHORITY, "127.0.0.1", r"IP address mismatch.*\. Use the host that the certificate is for"),
        ("elsewhere", AUTHORITY, "localhost", r"Hostname mismatch.*\. Use the host that the certificate is for"),
    ],
)
def test_a_server_that_can_t_be_trusted_is_refused_with_the_reason(serve, name, verify, host, reason, get):
    with pytest.raises(
        WeaviateConnectionError, match=f"^can't connect to https://.*: its certificate is not trusted: {reason}"
    ):
        get(serve(name), verify, host=host)


@pytest.fixture
def dotted_localhost(monkeypatch):
    """The host "localhost.", which not every resolver knows."""
    resolve = socket.getaddrinfo
    monkeypatch.setattr(socket, "getaddrinfo", lambda _, *rest, **options: resolve("127.0.0.1", *rest, **options))
    return "localhost."


def test_a_host_with_a_final_dot_matches_its_certificate(serve, get, dotted_localhost):
    assert get(serve(), AUTHORITY, host=dotted_localhost) == [1]


def test_a_host_with_a_final_dot_matches_no_other_certificate(serve, get, dotted_localhost):
    with pytest.raises(WeaviateConnectionError, match="Hostname mismatch"):
        get(serve("elsewhere"), AUTHORITY, host=dotted_localhost)


@pytest.mark.parametrize("name", ["server", "expired", "elsewhere"])
def test_verify_false_trusts_everybody(serve, name, get):
    assert get(serve(name), verify=False) == [1]


@pytest.mark.parametrize(
    "cert", [CLIENT, (CLIENT,), (CLIENT_CERTIFICATE, CLIENT), (CLIENT_CERTIFICATE, ENCRYPTED_KEY, "open-sesame")]
)
@pytest.mark.parametrize("verify", [AUTHORITY, False])
def test_a_client_shows_its_certificate(serve, cert, verify, get):
    assert get(serve(ask_client=True), verify, cert) == [1]


@pytest.mark.parametrize("cert", [Path(CLIENT), (Path(CLIENT_CERTIFICATE), Path(CLIENT))])
def test_the_files_may_be_path_objects(serve, cert, get):
    assert get(serve(ask_client=True), Path(AUTHORITY), cert) == [1]


@pytest.mark.parametrize(
    ("verify", "cert", "message"),
    [
        ("/nowhere/ca.pem", None, "can't load the certificate authorities of verify from '/nowhere/ca.pem'"),
        (__file__, None, "can't load the certificate authorities of verify from"),
        (AUTHORITY, "/nowhere/me.pem", "can't load the client certificate from /nowhere/me.pem"),
        (AUTHORITY, AUTHORITY, "can't load the client certificate from"),
        (
            AUTHORITY,
            (CLIENT_CERTIFICATE, str(CERTIFICATES / "server.pem")),
            "can't load the client certificate from",
        ),
        # OpenSSL would ask on the terminal.
        (AUTHORITY, (CLIENT_CERTIFICATE, ENCRYPTED_KEY), "can't load the client certificate from"),
        (AUTHORITY, (CLIENT_CERTIFICATE, ENCRYPTED_KEY, "s3cret"), "can't load the client certificate from"),
    ],
)
def test_files_that_can_t_be_read_are_named(verify, cert, message):
    with pytest.raises(ValueError, match=message) as caught:
        Network(verify=verify, cert=cert).ssl_context()

    assert "s3cret" not in str(caught.value)


def test_a_bad_file_of_the_environment_is_told_with_the_variable(environment):
    environment.setenv("REQUESTS_CA_BUNDLE", "/nowhere")

    with pytest.raises(
        ValueError, match="can't load the certificate authorities of REQUESTS_CA_BUNDLE from '/nowhere'"
    ):
        Network().ssl_context()


@pytest.mark.parametrize("verify", [None, 1, b"ca.pem", ["ca.pem"]])
def test_refused_types_of_verify(verify):
    with pytest.raises(TypeError, match="verify must be"):
        Network(verify=verify)


@pytest.mark.parametrize("cert", [5, True, (), ("a", "b", "c", "d"), ["a", "b"], ("a", None), (b"a",)])
def test_refused_types_of_cert(cert):
    with pytest.raises(TypeError, match="cert must be"):
        Network(cert=cert)


def test_defaults_are_strict():
    context = Network().ssl_context()

    assert context.verify_mode is ssl.CERT_REQUIRED
    assert context.check_hostname
    assert context.minimum_version >= ssl.TLSVersion.TLSv1_2


def test_there_is_one_context_and_a_copy_builds_its_own():
    settings = Network(verify=AUTHORITY, cert=CLIENT)

    copy = pickle.loads(pickle.dumps(settings))

    assert settings.ssl_context() is settings.ssl_context()
    assert copy.ssl_context() is not settings.ssl_context()
    assert len(copy.ssl_context().get_ca_certs()) == 1


def stall(_, over):
    over.wait(60)


def drip(connection, over):
    for byte in b"\x16\x03\x03\x40\x00" + bytes(10_000):
        connection.sendall(bytes([byte]))
        if over.wait(0.005):
            return


def test_a_handshake_that_has_no_time_left_is_a_timeout(monkeypatch):
    def give_up(connection, handshake=ssl.SSLSocket.do_handshake):
        connection.settimeout(0)
        handshake(connection)

    monkeypatch.setattr(ssl.SSLSocket, "do_handshake", give_up)
    with listening(stall) as url, pytest.raises(WeaviateTimeoutError):
        send_in_thread(url, Network(verify=AUTHORITY), GET, Deadline(5, 5))


@pytest.mark.parametrize("behave", [stall, drip])
def test_a_server_that_does_not_get_on_with_its_hello_is_left_at_the_deadline(behave, send):
    settings = Network(verify=AUTHORITY)
    settings.ssl_context()  # loading it must not use up the time
    with listening(behave) as url:
        started = time.monotonic()

        with pytest.raises(WeaviateTimeoutError, match="GET /schema of .* timed out: no connection within") as caught:
            send(url, settings, GET, Deadline(60, 60, time.monotonic() + 0.2))

        assert not caught.value.sent
        assert time.monotonic() - started < 20


def test_a_call_that_is_canceled_during_the_handshake_closes_its_connection():
    has_hello, has_end = threading.Event(), threading.Event()

    def wait_for_the_end(connection, _):
        while connection.recv(65536):
            has_hello.set()
        has_end.set()

    async def cancel(url):
        transport = AsyncHttpTransport(ServerUrl.parse(url), Network(verify=AUTHORITY))
        call = asyncio.create_task(transport.send(GET, Deadline(60, 60)))
        await asyncio.to_thread(has_hello.wait, 60)
        call.cancel()
        with suppress(asyncio.CancelledError):
            await call
        return await asyncio.to_thread(has_end.wait, 20)

    with listening(wait_for_the_end) as url:
        assert asyncio.run(cancel(url))


PROXY = "http://proxy.test:3128"
OTHER = "http://other.test:3128"


def proxy_for(url, proxies, *, trust_env):
    proxy = Network(proxies, trust_env=trust_env).proxy_for(ServerUrl.parse(url))
    return None if proxy is None else str(proxy)


@pytest.mark.parametrize(
    ("proxies", "trust_env", "shown"),
    [
        (None, False, {}),
        (None, True, {"http": OTHER}),
        (PROXY, True, {"http": PROXY, "https": PROXY}),
        ({"https": PROXY}, True, {"https": PROXY}),
    ],
)
def test_proxies_are_shown_by_scheme(proxies, trust_env, shown, environment):
    environment.setenv("http_proxy", OTHER)
    environment.setenv("no_proxy", "s.test")

    assert Network(proxies, trust_env=trust_env).proxies_by_scheme() == shown


@pytest.mark.parametrize(
    ("url", "proxies", "used"),
    [
        ("http://s.test", None, None),
        ("http://s.test", PROXY, PROXY),
        ("https://s.test", PROXY, PROXY),
        ("https://s.test", "proxy.test:3128", PROXY),
        ("http://s.test", {"http": PROXY, "https": OTHER}, PROXY),
        ("https://s.test", {"http": PROXY, "https": OTHER}, OTHER),
        ("https://s.test", {"http": PROXY}, None),
        ("https://s.test", {"all": PROXY, "http": OTHER}, PROXY),
        ("http://s.test", {"http": None, "all": PROXY}, None),
        ("https://s.test", {"http://": OTHER, "https://": PROXY}, PROXY),
        ("https://s.test", {"all://": PROXY}, PROXY),
        ("https://s.test", {"https": OTHER, "https://s.test": PROXY}, PROXY),
        ("https://s.test", {"https://s.test/": PROXY}, PROXY),
        ("https://s.test:8", {"https://s.test": OTHER, "all://s.test:8": PROXY}, PROXY),
        ("https://a.s.test", {"all://*.s.test": PROXY}, PROXY),
        ("https://s.test", {"all://*.s.test": OTHER, "https://t.test": OTHER}, None),
        ("https://s.test", {"all": OTHER, "all://*s.test": None}, None),
        ("http://s.test", {}, None),
        ("http://s.test", "", None),
    ],
)
@pytest.mark.parametrize("trust_env", [False, True])
def test_given_proxies(environment, url, proxies, used, trust_env):
    if proxies is not None:
        environment.setenv("HTTP_PROXY", "http://environment.test")

    assert proxy_for(url, proxies, trust_env=trust_env) == used


@pytest.mark.parametrize(
    ("variables", "url", "used"),
    [
        ({}, "http://s.test", None),
        ({"HTTP_PROXY": PROXY}, "http://s.test:8080", PROXY),
        ({"http_proxy": PROXY}, "http://s.test:8080", PROXY),
        ({"HTTP_PROXY": PROXY}, "https://s.test", None),
        ({"HTTPS_PROXY": OTHER, "HTTP_PROXY": PROXY}, "https://s.test", OTHER),
        ({"HTTP_PROXY": "proxy.test:3128"}, "http://s.test", PROXY),
        ({"ALL_PROXY": PROXY}, "https://s.test", PROXY),
        ({"HTTP_PROXY": PROXY, "NO_PROXY": "s.test"}, "http://s.test:8080", None),
        ({"HTTP_PROXY": PROXY, "NO_PROXY": "s.test:8080"}, "http://s.test:8080", None),
        ({"HTTP_PROXY": PROXY, "NO_PROXY": "s.test:9"}, "http://s.test:8080", PROXY),
        ({"HTTP_PROXY": PROXY, "NO_PROXY": ".test"}, "http://s.test", None),
        ({"HTTP_PROXY": PROXY, "NO_PROXY": "other.test,localhost"}, "http://s.test", PROXY),
        ({"HTTP_PROXY": PROXY, "NO_PROXY": "*"}, "http://s.test", None),
        ({"HTTP_PROXY": PROXY, "NO_PROXY": "s.test"}, "http://s.test.", None),
        ({"HTTP_PROXY": PROXY, "NO_PROXY": "a.test, 10.0.0.0/8"}, "http://10.1.2.3:8080", None),
        ({"HTTP_PROXY": PROXY, "NO_PROXY": "10.0.0.0/8"}, "http://11.1.2.3:8080", PROXY),
        ({"HTTP_PROXY": PROXY, "NO_PROXY": "10.0.0.0/8"}, "http://10.test", PROXY),
        ({"HTTP_PROXY": PROXY, "NO_PROXY": "fd00::5"}, "http://[fd00::5]:8080", None),
        ({"HTTP_PROXY": PROXY, "NO_PROXY": "[fd00::5]:8080"}, "http://[fd00::5]:8080", None),
        ({"HTTP_PROXY": PROXY, "NO_PROXY": "[fd00::5]:9"}, "http://[fd00::5]:8080", PROXY),
        ({"HTTPS_PROXY": PROXY, "NO_PROXY": "fd00::/8"}, "https://[fd12::1]", None),
        ({"HTTP_PROXY": PROXY, "REQUEST_METHOD": "GET"}, "http://s.test", None),
    ],
)
def test_the_environment_counts_only_when_it_is_trusted(environment, variables, url, used):
    for name, value in variables.items():
        environment.setenv(name, value)

    assert proxy_for(url, None, trust_env=True) == used
    assert proxy_for(url, None, trust_env=False) is None


def test_a_url_in_a_network_without_proxy_is_opened_directly(environment):
    environment.setenv("no_proxy", "127.0.0.0/8")
    with Loopback(respond(b"proxy")) as proxy, Loopback(respond(b"server")) as server:
        environment.setenv("http_proxy", proxy.url)

        with open_url(server.url) as response:
            assert response.read() == b"server"


@pytest.mark.parametrize("proxies", [5, [PROXY], True, {"http": 5}])
def test_refused_types(proxies):
    with pytest.raises(TypeError, match="prox"):
        Network(proxies)


SECRET_GET = Request("GET", "/v1/schema?x=1", (("authorization", "Bearer s3cret"),), template="/schema")
BASIC = f"Basic {base64.b64encode(b'jane:p@w').decode()}"


@pytest.fixture
def through(send):
    def through(proxy, url):
        return send(url, Network(proxy, verify=AUTHORITY), SECRET_GET, Deadline(5, 5))

    return through


def test_http_goes_through_a_proxy(through):
    with Loopback(respond(b"[1]")) as proxy:
        response = through(proxy.url, "http://weaviate.test:8080/prefix")

    (exchange,) = proxy.exchanges
    assert response.json() == [1]
    assert exchange.line == "GET http://weaviate.test:8080/prefix/v1/schema?x=1 HTTP/1.1"
    assert ("host", "weaviate.test:8080") in exchange.headers
    assert "proxy-authorization" not in dict(exchange.headers)


def test_credentials_for_the_proxy(through):
    with Loopback(respond(b"[1]")) as proxy:
        through(proxy.url.replace("//", "//jane:p%40w@"), "http://weaviate.test")

    assert dict(proxy.exchanges[0].headers)["proxy-authorization"] == BASIC


def test_a_proxy_that_speaks_tls_is_verified_like_the_server(through):
    with Loopback(respond(b"[1]"), tls=server_context()) as proxy:
        assert through(proxy.url, "http://weaviate.test").json() == [1]


def tunnel(heads):
    """What a proxy does for https: it connects, here to a server of its own, and sees nothing of what follows."""

    def behave(exchange):
        exchange.socket.sendall(b"HTTP/1.1 200 X\r\n\r\n")
        with server_context().wrap_socket(exchange.socket, server_side=True) as inner:
            heads.append(inner.recv(65536).decode())
            inner.sendall(b"HTTP/1.1 200 X\r\ncontent-length: 3\r\n\r\n[1]")
        return False

    return behave


def test_https_goes_through_a_tunnel_and_the_proxy_sees_no_header_of_it(through):
    heads = []
    with Loopback(tunnel(heads)) as proxy:
        response = through(proxy.url.replace("//", "//jane:p%40w@"), "https://localhost:9999")

    (exchange,) = proxy.exchanges
    assert response.json() == [1]
    assert exchange.line == "CONNECT localhost:9999 HTTP/1.1"
    assert dict(exchange.headers)["proxy-authorization"] == BASIC
    assert "authorization" not in dict(exchange.headers)
    assert heads[0].startswith("GET /v1/schema?x=1 HTTP/1.1\r\n")
    assert "authorization: Bearer s3cret" in heads[0]
    assert "proxy-authorization" not in heads[0].lower()


@pytest.mark.parametrize("size", [0, 200_000])
def test_https_goes_through_a_tunnel_of_a_proxy_that_speaks_tls(send, size):
    post = Request("POST", "/v1/x", content=bytes(size) + b"end")

    def behave(exchange):
        exchange.socket.sendall(b"HTTP/1.1 200 X\r\n\r\n")
        incoming, outgoing = ssl.MemoryBIO(), ssl.MemoryBIO()
        inner, request = server_context().wrap_bio(incoming, outgoing, server_side=True), b""
        while not request.endswith(post.content) and incoming.write(exchange.socket.recv(65536)):
            with suppress(ssl.SSLWantReadError):
                while part := inner.read(65536):
                    request += part
            exchange.socket.sendall(outgoing.read())
        inner.write(b"HTTP/1.1 200 X\r\ncontent-length: 3\r\n\r\n[1]")
        exchange.socket.sendall(outgoing.read())
        return False

    with Loopback(behave, tls=server_context()) as proxy:
        assert send("https://localhost:9999", Network(proxy.url, verify=AUTHORITY), post, Deadline(5, 5)).json() == [1]


def test_a_proxy_without_tls_is_named_instead_of_the_server(through):
    with listening(answer_in_plain_text) as proxy, pytest.raises(WeaviateConnectionError) as caught:
        through(proxy.replace("//", "//jane:s3cret@"), "https://weaviate.test")

    reason = f"the proxy {proxy} speaks http, not https. Use {proxy.replace('https', 'http')}"
    assert str(caught.value) == f"can't connect to https://weaviate.test: {reason}"


@pytest.mark.parametrize("status", [403, 407, 502])
def test_a_proxy_that_refuses_is_no_complete_answer(status, through):
    with (
        Loopback(respond(b"no", status, close=True)) as proxy,
        pytest.raises(WeaviateConnectionError, match=f"can't connect to https://localhost: {status}") as caught,
    ):
        through(proxy.url.replace("//", "//jane:s3cret@"), "https://localhost")

    assert "s3cret" not in f"{caught.value} {caught.value.__cause__!r}"


@pytest.mark.parametrize("proxy", ["socks5://jane:s3cret@proxy.test:1080", "http://jane:s3cret@"])
def test_a_proxy_whose_address_can_t_be_used_is_refused_without_its_password(proxy, through):
    with pytest.raises(ValueError, match="^the URL of the proxy must look like http://host:port") as caught:
        through(proxy, "http://weaviate.test")

    assert "s3cret" not in str(caught.value)


@pytest.mark.stress
def test_a_response_that_takes_a_while_arrives_over_tls(get):
    def late(exchange):
        exchange.stopped.wait(0.7)
        return respond(b"[1]")(exchange)

    with Loopback(late, tls=server_context()) as server:
        assert get(server, verify=AUTHORITY) == [1]


@pytest.mark.parametrize("other", [CLIENT_CERTIFICATE, "missing.pem"])
@pytest.mark.parametrize("right", CA_VARIABLES[:2])
def test_the_variables_of_httpx_and_of_requests_both_count(serve, environment, right, other, get):
    for name in CA_VARIABLES:
        environment.setenv(name, AUTHORITY if name == right else other)

    assert get(serve()) == [1]


def test_a_client_certificate_beside_a_context(serve, get):
    assert get(serve(ask_client=True), ssl.create_default_context(cafile=AUTHORITY), CLIENT) == [1]


def test_clients_share_a_context_only_if_they_have_the_same_certificate(serve, get):
    server, context = serve(ask_client=True), ssl.create_default_context(cafile=AUTHORITY)
    get(server, context, CLIENT)

    with pytest.raises(ValueError, match="create a context for each certificate"):
        get(server, context, CERTIFICATES / "server.pem")

    assert get(server, context, CLIENT) == [1]


def test_a_context_keeps_its_certificate_if_cert_can_t_be_loaded(serve, get):
    context = ssl.create_default_context(cafile=AUTHORITY)
    context.load_cert_chain(CLIENT)
    server = serve(ask_client=True)

    with pytest.raises(ValueError, match=r"can't load the client certificate.*omit cert"):
        get(server, context, (CLIENT_CERTIFICATE, ENCRYPTED_KEY))

    assert get(server, context) == [1]


def test_a_certificate_without_effect_gets_a_warning():
    with pytest.warns(UserWarning, match="cert has no effect: http://s.test does not use TLS"):
        weaviate.AsyncClient("http://s.test", cert=CLIENT)


@pytest.mark.parametrize(
    ("key", "usable"),
    [
        ("http_proxy", "http"),
        ("HTTP", "http"),
        ("http:", "http"),
        ("ALL_PROXY", "all"),
        ("s.test", "all://s.test"),
        ("http://s.test/v1", "http://s.test"),
    ],
)
def test_a_key_that_would_let_requests_bypass_its_proxy_is_refused(key, usable):
    with pytest.raises(ValueError, match=f"would bypass the proxy: write '{usable}'"):
        weaviate.AsyncClient("http://s.test", proxies={key: PROXY, "https": OTHER})


def test_an_exception_that_would_not_keep_requests_from_the_proxy_is_refused():
    with pytest.raises(ValueError, match="add 'all://s.test': None"):
        weaviate.AsyncClient("http://s.test", proxies={"http": PROXY, "no_proxy": "a.test, s.test"})


@pytest.mark.parametrize(
    "proxies",
    [
        {"http": PROXY, "ftp": OTHER, "no": "s.test"},
        {"https": PROXY, "ftp": OTHER, "socks": OTHER, "no": "localhost"},
        {"https_proxy": PROXY, "other.test": PROXY, "http_proxy": ""},
        {"http_proxy": OTHER, "http": PROXY},
        {"http_proxy": PROXY, "all://s.test": None},
        {"http": PROXY, "no_proxy": "s.test", "all://s.test": None},
        {"http": PROXY, "no_proxy": "est"},
    ],
)
def test_other_keys_of_proxies_pass(proxies, recwarn):
    weaviate.AsyncClient("http://s.test", proxies=proxies)

    assert recwarn.list == []
