"""No key, token or password is in the local variables of an error or its causes, where error reporters look."""

import asyncio
import base64
import inspect
import json
import traceback
from contextlib import ExitStack
from contextvars import ContextVar

import httpx2
import pytest

import weaviate
from tests.support.loopback import CERTIFICATES, Loopback, raw, reset, respond, server_context, silence
from tests.support.tools import run_python
from tests.support.web_servers import free_port
from weaviate.exceptions import AuthenticationFailedException, WeaviateBaseError
from weaviate.gateway import GatewayApp

SECRET = "s3cr3t-t0k3n"
SPELLINGS = SECRET, base64.b64encode(f"jo:{SECRET}".encode()).decode()
HEADERS = {"X-OpenAI-Api-Key": SECRET}
TOKEN = respond(json.dumps({"access_token": SECRET, "refresh_token": SECRET}).encode())
CONFIG = weaviate.Config(retry=None, max_response_bytes=1000)

CREDENTIALS = {
    "key": weaviate.AuthApiKey(SECRET),
    "function": weaviate.AuthApiKey(lambda: SECRET),
    "password": weaviate.AuthClientPassword("jo", SECRET),
}
FAILURES = {
    "timeout": silence,
    "reset": reset,
    "no http": raw(b"<html>\r\n\r\n"),
    "cut": raw(b"HTTP/1.1 200 X\r\ncontent-length: 9\r\n\r\n{"),
    "no gzip": respond(b"{}", headers=["content-encoding: gzip"]),
    "no json": respond(b"<html>"),
    "too large": respond(bytes(2000)),
    "redirects": respond(status=307, headers=["location: /v1/schema"]),
    "401": respond(status=401),
    "500": respond(status=500),
}


def leaks(error):
    """Return the places in an error and its causes that show the secret, other than the variables of this file."""
    if error is None:
        return []
    shown = {"the error": error} | {
        f"{frame.f_code.co_qualname}: {name}": value
        for frame, _ in traceback.walk_tb(error.__traceback__)
        if frame.f_globals is not globals()
        for name, value in frame.f_locals.items()
    }
    found = [place for place, value in shown.items() if any(text in repr(value) for text in SPELLINGS)]
    return found + leaks(error.__cause__) + leaks(error.__context__)


@pytest.fixture
def server_that():
    """Start a Weaviate that is its own identity provider, and that fails in some way after a client's start."""

    def start(fails, **others):
        def answer(exchange):
            links = {"href": f"{server.url}/provider", "token_endpoint": f"{server.url}/token"}
            usual = respond(json.dumps({"version": "1.39.0", "clientId": "wv", **links}).encode())
            known = dict.fromkeys(["ready", "meta", "openid-configuration", "provider"], usual) | {"token": TOKEN}
            return (known | others).get(exchange.line.split()[1].rpartition("/")[2], fails)(exchange)

        server = servers.enter_context(Loopback(answer))
        return server

    with ExitStack() as servers:
        yield start


@pytest.fixture(params=[weaviate.Client, weaviate.AsyncClient])
def client_class(request):
    return request.param


def read_schema(client):
    return client.with_options(timeout=(5, 0.1)).schema.get()


@pytest.fixture
def error_of(client_class):
    """Create a client, make a call, and return the error of either."""

    async def run(url, credentials, call, options):
        client = client_class(
            url, credentials, **{"additional_headers": HEADERS, "additional_config": CONFIG} | options
        )
        if client_class is weaviate.Client:
            with client:
                return call(client)
        async with client:
            return await result if inspect.isawaitable(result := call(client)) else result

    def error_of(url, credentials=CREDENTIALS["key"], call=read_schema, *, kind=WeaviateBaseError, **options):
        with pytest.raises(kind) as caught:
            asyncio.run(run(url, credentials, call, options))
        return caught.value

    return error_of


@pytest.mark.parametrize("credentials", CREDENTIALS)
@pytest.mark.parametrize("failure", FAILURES)
def test_a_failed_request(error_of, server_that, failure, credentials):
    assert leaks(error_of(server_that(FAILURES[failure]).url, CREDENTIALS[credentials])) == []


@pytest.mark.parametrize("failure", ["timeout", "reset", "no http", "too large"])
@pytest.mark.parametrize("way", ["proxy", "transport"])
def test_a_failed_request_on_another_way(error_of, client_class, server_that, failure, way):
    url = server_that(FAILURES[failure]).url
    transport = httpx2.HTTPTransport if client_class is weaviate.Client else httpx2.AsyncHTTPTransport
    proxy = url.replace("//", f"//jo:{SECRET}@")

    error = error_of(url, proxies=proxy) if way == "proxy" else error_of(url, transport=transport(verify=False))

    assert leaks(error) == []


def send_batch(client):
    async def send():
        await client.batch.add_data_object({}, "Article")
        await client.batch.flush()

    client.batch.configure(batch_size=10, dynamic=False, connection_error_retries=0, raise_on_error=True)
    if isinstance(client, weaviate.AsyncClient):
        return send()
    with client.batch as batch:
        return batch.add_data_object({}, "Article")


CALLS = {
    "query": lambda client: client.query.get("Article", ["title"]).do(),
    "write": lambda client: client.data_object.create({}, "Article"),
    "import": lambda client: client.batch.import_objects([{"title": "Tides"}], "Article"),
    "batch": send_batch,
}


@pytest.mark.parametrize("credentials", ["key", "function"])
@pytest.mark.parametrize("failure", ["reset", "401"])
@pytest.mark.parametrize("call", CALLS)
def test_other_calls(error_of, server_that, call, failure, credentials):
    assert leaks(error_of(server_that(FAILURES[failure]).url, CREDENTIALS[credentials], CALLS[call])) == []


@pytest.mark.parametrize("credentials", [CREDENTIALS["password"], weaviate.AuthClientCredentials(SECRET, "all")])
@pytest.mark.parametrize("failure", ["reset", "no json", "401", "500"])
@pytest.mark.parametrize("step", ["token", "meta"])
def test_a_failed_start(error_of, server_that, step, failure, credentials):
    server = server_that(respond(), **{step: FAILURES[failure]})

    assert leaks(error_of(server.url, credentials, timeout_config=(0.3, 20))) == []  # a reset leads to a try with TLS


def test_a_server_that_is_down(error_of):
    assert leaks(error_of(f"http://jo:{SECRET}@127.0.0.1:{free_port()}", startup_period=None)) == []


def test_failures_of_tls(error_of):
    locked = CERTIFICATES / "client_certificate.pem", CERTIFICATES / "client_key_encrypted.pem", SECRET

    with Loopback(tls=server_context()) as server:
        assert leaks(error_of(server.url)) == []
        assert leaks(error_of(server.url, cert=locked, kind=ValueError)) == []


@pytest.mark.parametrize(
    "mistake",
    [
        {"credentials": SECRET},
        {"credentials": weaviate.AuthApiKey(f"{SECRET}\0")},
        {"credentials": weaviate.AuthApiKey(lambda: f"{SECRET}\0")},
        {"additional_headers": {"X-Key": SECRET.encode()}},
        {"proxies": f"http://jo:{SECRET}@127.0.0.1:port"},
        {"timeout_config": -1},
        {"call": lambda client: client.with_options(headers=HEADERS, tenant="")},
    ],
)
def test_an_invalid_argument(error_of, server_that, mistake):
    kinds = TypeError, ValueError, AuthenticationFailedException

    assert leaks(error_of(server_that(respond()).url, kind=kinds, **mistake)) == []


@pytest.mark.parametrize("arguments", [(SECRET, "60"), (lambda: SECRET, 60, SECRET)])
def test_an_invalid_bearer_token(arguments):
    with pytest.raises((TypeError, ValueError)) as caught:
        weaviate.AuthBearerToken(*arguments)

    assert leaks(caught.value) == []


def test_a_document_whose_url_redirects_to_a_signed_one(error_of, server_that):
    url = server_that(reset, document=respond(status=302, headers=[f"location: /file?signature={SECRET}"])).url

    assert leaks(error_of(url, call=lambda client: client.schema.create(f"{url}/document"))) == []


def test_a_batch_whose_function_fails_when_it_renews_a_key(error_of, server_that):
    def key():
        if any("batch" in exchange.line.lower() for exchange in server.exchanges):
            raise OSError("the vault is closed")
        return SECRET

    server = server_that(FAILURES["401"])

    assert leaks(error_of(server.url, weaviate.AuthApiKey(key), send_batch)) == []


def test_a_batch_that_is_interrupted_while_it_asks_for_a_callers_key(error_of, server_that):
    callers_key = ContextVar("callers_key", default=None)

    class Interrupt(BaseException):
        pass

    def key():
        if callers_key.get():
            raise Interrupt
        return "key"

    def call(client):
        callers_key.set(SECRET)
        return send_batch(client)

    assert leaks(error_of(server_that(respond()).url, weaviate.AuthApiKey(key), call, kind=Interrupt)) == []


@pytest.mark.parametrize("path", ["/v1/objects", "/v1/graphql"])
def test_a_bug_that_the_gateway_logs(server_that, path, monkeypatch, caplog):
    async def ask(app):
        async with httpx2.AsyncClient(transport=httpx2.ASGITransport(app)) as http:
            await http.post(f"http://gateway.test{path}?access_token={SECRET}", json={"query": "{}"}, headers=HEADERS)

    monkeypatch.setattr("weaviate.connect.async_http.AsyncHttpTransport.send", lambda *_: 1 / 0)

    asyncio.run(ask(GatewayApp(server_that(reset).url)))

    assert leaks(caplog.records[-1].exc_info[1]) == []


@pytest.mark.parametrize("credentials", CREDENTIALS)
def test_a_canceled_request(server_that, credentials):
    async def give_up():
        async with weaviate.AsyncClient(server_that(silence).url, CREDENTIALS[credentials]) as client:
            await asyncio.wait_for(client.schema.get(), 0.05)

    with pytest.raises(TimeoutError) as caught:
        asyncio.run(give_up())

    assert leaks(caught.value) == []


def test_a_traceback_keeps_its_lines_and_the_variables_of_the_program(error_of):
    def interrupted(_request):
        attempt = 7
        raise ZeroDivisionError(attempt)

    error = error_of("http://weaviate.test", transport=httpx2.MockTransport(interrupted), kind=ZeroDivisionError)

    *_, (last, _) = traceback.walk_tb(error.__traceback__)
    assert last.f_locals["attempt"] == 7
    assert "transport.send(step.request, step.deadline)" in "".join(traceback.format_exception(error))
    assert leaks(error) == []


REPORTING = """
import sys, sentry_sdk, weaviate

class Printer(sentry_sdk.transport.Transport):
    def capture_envelope(self, envelope):
        print(envelope.serialize())

sentry_sdk.init(sys.argv[1].replace("//", "//a@") + "/1", transport=Printer, auto_enabling_integrations=False)
weaviate.Client(sys.argv[1], weaviate.AuthApiKey(input())).with_options(timeout=0.1, retry=False).schema.get()
"""


@pytest.mark.tools
def test_the_report_of_sentry(server_that):
    report = run_python("-c", REPORTING, server_that(silence).url, input=SECRET).stdout

    assert "WeaviateTimeoutError" in report
    assert '"vars"' in report
    assert SECRET not in report
