"""A key, a token or the value of a header may be a function, which the client calls when it sends a request."""

import asyncio
import logging
import pickle
import threading
import traceback
from contextlib import nullcontext
from contextvars import ContextVar
from functools import partial
from itertools import count

import httpx
import pytest

import weaviate
from tests.support.blocking_facade import blocking_client
from tests.support.stand_ins import META, URL, client_by, client_of
from weaviate import AuthApiKey, AuthBearerToken, Config
from weaviate.config import Retry
from weaviate.exceptions import AuthenticationFailedException, UnauthorizedException, WeaviateConnectionError
from weaviate.local import serve

OK = httpx.Response(200, json={"classes": []})
KEYS = {"AUTHENTICATION_APIKEY_ENABLED": "true", "AUTHENTICATION_APIKEY_ALLOWED_KEYS": "q7Xc-1,q7Xc-2"}


def numbered(prefix):
    """Return a function that gives "prefix-1", "prefix-2" and so on."""
    numbers = count(1)
    return lambda: f"{prefix}-{next(numbers)}"


def sent(server, name="authorization"):
    return [request.headers.get(name) for request in server.requests]


def first_key():
    return "q7Xc-1"


async def second_key():
    await asyncio.sleep(0)
    return "q7Xc-2"


@pytest.fixture
def url():
    with serve(grpc_port=None, env=KEYS) as server:
        yield server.url


@pytest.mark.parametrize("kind", [AuthApiKey, AuthBearerToken])
def test_each_request_calls_the_function_once(kind):
    client, server = client_of(OK, auth_client_secret=kind(numbered("key")))

    client.schema.get()
    client.schema.get()

    assert sent(server) == ["Bearer key-2", "Bearer key-3"]  # the first was for the start of the client


def test_a_retry_gets_a_fresh_value():
    config = Config(retry=Retry(base=0.001))
    client, server = client_of(httpx.Response(503), OK, additional_config=config)

    client.with_options(headers={"X-Goog-Vertex-Api-Key": numbered("vertex")}).schema.get()

    assert sent(server, "x-goog-vertex-api-key") == ["vertex-1", "vertex-2"]


def test_a_rejected_write_is_sent_once_more_if_the_key_has_changed():
    client, server = client_of(httpx.Response(401), auth_client_secret=AuthApiKey(numbered("key")))

    with pytest.raises(UnauthorizedException, match="rejected the key or token that the function returned"):
        client.data_object.create({}, "Note")

    assert sent(server) == ["Bearer key-2", "Bearer key-3"]


def test_a_rejected_key_is_not_sent_twice():
    client, server = client_of(httpx.Response(401), auth_client_secret=AuthApiKey(first_key))

    with pytest.raises(UnauthorizedException):
        client.schema.get()

    assert len(server.requests) == 1


def test_with_options_replaces_texts_and_functions_by_each_other():
    headers = {"X-One": lambda: "function", "X-Two": "text", "X-Three": lambda: "kept", "X-Four": lambda: None}
    client, server = client_of(OK, additional_headers=headers)

    client.with_options(headers={"x-one": "text", "x-two": lambda: "function"}).schema.get()
    client.schema.get()

    assert [[request.headers.get(name) for name in headers] for request in server.requests] == [
        ["text", "function", "kept", None],
        ["function", "text", "kept", None],
    ]


@pytest.mark.parametrize(
    ("opened", "function"),
    [
        (lambda **arguments: nullcontext(weaviate.Client(**arguments)), first_key),
        (blocking_client, first_key),
        (blocking_client, second_key),
        (blocking_client, lambda: second_key()),  # a plain function that returns a coroutine
    ],
    ids=["blocking", "asyncio", "coroutine function", "awaitable"],
)
def test_all_kinds_of_calls_have_the_key_and_nothing_shows_it(url, opened, function, caplog):
    caplog.set_level(logging.DEBUG, "weaviate")
    with opened(url=url, auth_client_secret=AuthApiKey(function)) as client:
        result = client.batch.import_objects([{"title": "Tides"}], "Note")
        with client.batch as batch:
            batch.add_data_object({"title": "Bread"}, "Note")

        assert len(client.query.get("Note", ["title"]).do()["data"]["Get"]["Note"]) == 2
        assert len(list(client.data_object.iterate("Note"))) == 2
        assert len(client.data_object.export("Note").to_dicts()) == 2
        assert len(client.rest.schema.dump().classes) == 1
    assert "q7Xc" not in f"{caplog.text} {result!r}"


def test_a_pickle_has_the_function_and_no_result(url):
    with weaviate.Client(url, AuthApiKey(first_key)) as client:
        client.data_object.create({"title": "Tides"}, "Note")
        query = client.query.get("Note", ["title"])
        answer, stored = query.do(), pickle.dumps(query)

    assert b"q7Xc" not in stored
    assert pickle.loads(stored).do() == answer


def test_a_plain_function_does_not_block_the_event_loop(url):
    user, seen = ContextVar("user"), set()

    def key():
        seen.add((user.get(), threading.current_thread() is threading.main_thread()))
        return "q7Xc-1"

    async def main():
        user.set("ann")
        async with weaviate.AsyncClient(url, AuthApiKey(key)) as client:
            await client.schema.get()

    asyncio.run(main())

    assert seen == {("ann", False)}


def test_cached_classes_of_one_result_are_not_used_for_another():
    user = ContextVar("user", default="ann")

    def respond(request):
        if request.url.path == "/v1/schema":
            name = "Secret" if request.headers["authorization"] == "Bearer ann" else "Public"
            return httpx.Response(200, json={"classes": [{"class": name, "properties": [TITLE]}]})
        return httpx.Response(200, json={"data": {"Get": {"Secret": []}}})

    config = Config(validation="schema")
    client, server = client_by(respond, auth_client_secret=AuthApiKey(user.get), additional_config=config)
    query = client.query.get("Secret", ["title"])
    query.do()

    user.set("bob")
    with pytest.raises(weaviate.exceptions.QueryValueError, match="Secret"):
        query.do()
    user.set("ann")
    query.do()

    assert server.lines.count("GET /v1/schema") == 2


@pytest.mark.parametrize("workers", [1, 3])
def test_workers_of_a_batch_call_the_function_with_the_callers_context_variables(url, workers):
    user, callers = ContextVar("user", default="service"), set()

    def key():
        callers.add(user.get())
        return first_key()

    with weaviate.Client(url, AuthApiKey(key)) as client:
        callers.clear()
        user.set("ann")
        with client.batch(batch_size=2, num_workers=workers, callback=lambda _: None) as batch:
            for number in range(6):
                batch.add_data_object({"number": number}, "Note")
        client.batch.import_objects([{"number": number} for number in range(6)], "Note")

    assert callers == {"ann"}


TITLE = {"name": "title", "dataType": ["text"]}


@pytest.mark.parametrize(
    ("function", "complaint"),
    [
        (lambda: None, "None: it must return str"),
        (lambda: b"q7Xc", "bytes: it must return str"),
        (lambda: "", "an empty text"),
        (lambda: "q7Xc\r\nX-Admin: 1", "a text with control characters"),
        (second_key, "an awaitable: pass a plain function, or use AsyncClient"),
    ],
)
def test_an_invalid_result_is_an_error_that_does_not_show_it(function, complaint):
    with pytest.raises(AuthenticationFailedException, match=f"AuthApiKey.api_key returned {complaint}") as caught:
        client_of(OK, auth_client_secret=AuthApiKey(function))

    assert not isinstance(caught.value, WeaviateConnectionError)
    assert "q7Xc" not in "".join(traceback.format_exception(caught.value))


def fail(error):
    raise error


@pytest.mark.parametrize("error", [OSError("q7Xc"), StopIteration("q7Xc")])
@pytest.mark.parametrize("opened", [weaviate.Client, blocking_client])
def test_an_exception_of_the_function_is_the_cause_of_the_error(opened, error):
    transport = httpx.MockTransport(lambda _: httpx.Response(200, json=META))
    headers = {"X-Key": partial(fail, error)}

    with pytest.raises(AuthenticationFailedException, match="^the function for the header 'X-Key' raised") as caught:
        with opened(url=URL, transport=transport, additional_headers=headers):
            pass

    assert error in {caught.value.__cause__, caught.value.__cause__.__cause__}
    assert b"q7Xc" not in pickle.dumps(caught.value)


def test_a_function_that_fails_is_tried_again_unless_it_says_that_the_login_failed():
    client, server = client_of(OK, additional_config=Config(retry=Retry(base=0.001)))
    script = [partial(fail, OSError()), first_key, partial(fail, AuthenticationFailedException("revoked")), first_key]
    client = client.with_options(headers={"X-Key": lambda: script.pop(0)()})

    client.schema.get()
    with pytest.raises(AuthenticationFailedException, match="^revoked$"):
        client.schema.get()

    assert sent(server, "x-key") == ["q7Xc-1"]


def test_a_function_takes_no_refresh_token():
    with pytest.raises(ValueError, match="omit refresh_token"):
        AuthBearerToken(first_key, refresh_token="refresh")
