"""Where a client has several credentials, each request has those of its own user, and no others."""

import asyncio

import httpx
import pytest

import weaviate
from tests.support.definitions import prop
from tests.support.stand_ins import ScriptedLocalMode, answer
from tests.unit.connect.login_world import TOKEN_ENDPOINT, WEAVIATE, World, failing, status
from weaviate import AuthApiKey, AuthBearerToken, AuthClientPassword
from weaviate._server.catalog import Catalog
from weaviate.exceptions import (
    AuthenticationFailedException,
    QueryValueError,
    UnauthorizedException,
    WeaviateConnectionError,
)

LOGIN = AuthClientPassword("ann", "secret")
WITH_PASSWORD = WEAVIATE.replace("//", "//a:b@")
SCHEMA = f"GET {WEAVIATE}/v1/schema"
CREDENTIALS = {
    "login": (LOGIN, "Bearer access-1"),
    "token": (AuthBearerToken("ann", 300, "refresh"), "Bearer ann"),
    "key": (AuthApiKey("ann"), "Bearer ann"),
    "function for a key": (AuthApiKey(lambda: "ann"), "Bearer ann"),
    "function for a token": (AuthBearerToken(lambda: "ann"), "Bearer ann"),
}
each_credential = pytest.mark.parametrize(("credentials", "own"), CREDENTIALS.values(), ids=CREDENTIALS)
each_other_user = pytest.mark.parametrize("other", ["Bearer ben", lambda: "Bearer ben"], ids=["text", "function"])


def copies_of(client, other):
    """Return two copies for another user, and then a copy for the same user, and the client itself."""
    for_other = client.with_options(headers={"Authorization": other})
    return for_other, for_other.with_options(timeout=5), client.with_options(headers={"X-Team": "a"}), client


@each_credential
@each_other_user
def test_a_copy_for_another_user_sends_only_that_user_s_key(credentials, own, other):
    world = World()

    for each in copies_of(world.client(credentials), other):
        each.schema.get()

    assert world.authorizations[-4:] == ["Bearer ben", "Bearer ben", own, own]


@each_credential
@each_other_user
@pytest.mark.parametrize("is_connected", [False, True])
def test_so_does_the_copy_of_an_asyncio_client(credentials, own, other, is_connected):
    world = World()

    async def main():
        client = weaviate.AsyncClient(WEAVIATE, credentials, transport=httpx.MockTransport(world))
        early = copies_of(client, other)
        async with client:
            for each in copies_of(client, other) if is_connected else early:
                await each.schema.get()

    asyncio.run(main())

    assert world.authorizations[-4:] == ["Bearer ben", "Bearer ben", own, own]


@each_credential
@pytest.mark.parametrize("other", ["Bearer ben", lambda: None], ids=["wrong key", "no key"])
def test_a_user_who_is_rejected_does_not_get_the_client_s_credentials(credentials, own, other):
    world = World()
    client = world.client(credentials)
    world.accepted = own

    with pytest.raises(UnauthorizedException):
        client.with_options(headers={"Authorization": other}).schema.get()


@each_credential
def test_credentials_win_over_a_header_and_over_the_password_in_the_url(credentials, own):
    world = World()

    with pytest.warns(UserWarning, match="auth_client_secret"):
        client = world.client(credentials, WITH_PASSWORD, additional_headers={"Authorization": "ben", "X-Team": "a"})
    client.schema.get()

    assert (world.authorizations[-1], world.requests[-1].headers["x-team"]) == (own, "a")
    assert "ben" not in {request.headers.get("authorization") for request in world.requests}


@pytest.mark.parametrize(("header", "sent"), [("Bearer ben", "Bearer ben"), (None, "Basic YTpi")])
def test_a_header_wins_over_the_password_in_the_url(header, sent):
    world = World()

    world.client(None, WITH_PASSWORD, additional_headers={"Authorization": header}).schema.get()

    assert set(world.authorizations) == {sent}


@pytest.mark.parametrize(
    ("arguments", "text"),
    [
        ({"credentials": "key"}, "auth_client_secret must be"),
        ({"additional_headers": [("a", "b")]}, "additional_headers must be"),
        ({"credentials": AuthApiKey("a\nb")}, r"^AuthApiKey\.api_key contains"),
        ({"credentials": AuthBearerToken("a\nb")}, r"^AuthBearerToken\.access_token contains"),
    ],
)
def test_invalid_credentials_are_refused_before_any_request(arguments, text):
    world = World()

    with pytest.raises((TypeError, ValueError), match=text):
        world.client(**arguments)

    assert not world.requests


@each_credential
@pytest.mark.parametrize("location", ["http://other.test/v1/a", f"{WEAVIATE}.other.test/v1/a", f"{WEAVIATE}:81/v1/a"])
def test_credentials_do_not_follow_a_redirect_to_another_server(credentials, own, location):
    world = World({SCHEMA: status(307, location=location)})

    with pytest.raises(weaviate.UnexpectedStatusCodeException, match="307"):
        world.client(credentials).schema.get()

    assert (world.lines[-1], world.authorizations[-1]) == (SCHEMA, own)


@pytest.mark.parametrize("credentials", [LOGIN, AuthBearerToken("old", 300, "refresh")], ids=["login", "token"])
def test_a_write_whose_token_is_rejected_is_sent_again_as_it_was_with_a_new_token(credentials, caplog):
    caplog.set_level("DEBUG", "weaviate")
    world = World()
    client = world.client(credentials)
    world.accepted = f"Bearer access-{world.issued + 1}"

    client.rest.graphql.post(body={"query": "{a}"})

    assert world.requests[-1].content == b'{"query":"{a}"}'
    assert caplog.messages[-1].endswith("attempt 1")


@pytest.mark.parametrize(
    ("provider", "may_pass"), [(status(400, {"error": "invalid_grant"}), False), (status(503), True)]
)
@pytest.mark.filterwarnings("ignore::UserWarning")
def test_a_rejected_token_that_is_not_renewed_is_an_error(provider, may_pass):
    world = World()
    client = world.client(LOGIN)
    world.accepted = "nobody"
    world.answers[f"POST {TOKEN_ENDPOINT}"] = provider

    with pytest.raises(UnauthorizedException) as caught:
        client.schema.get()

    assert isinstance(caught.value, WeaviateConnectionError) == may_pass
    assert ("can't be refreshed for now" in str(caught.value)) == may_pass


@each_credential
def test_a_read_is_retried_after_a_lost_connection(credentials, own):
    world = World({SCHEMA: [failing(httpx.ReadError("reset")), {"classes": []}]})
    client = world.client(credentials, additional_config=weaviate.Config(retry=weaviate.Retry(base=1e-9, cap=1e-9)))

    assert client.schema.get() == {"classes": []}
    assert world.authorizations[-2:] == [own, own]


def test_a_redirect_does_not_lead_to_a_service_whose_prefix_starts_alike():
    world = World({f"GET {WEAVIATE}/team/v1/schema": status(307, location="/team2/v1/schema")})
    world.answers[f"GET {WEAVIATE}/team/v1/meta"] = {"version": "1.39.0"}

    with pytest.raises(weaviate.UnexpectedStatusCodeException, match="307"):
        world.client(AuthApiKey("ann"), f"{WEAVIATE}/team").schema.get()


def test_a_login_removes_the_password_in_the_url_from_the_headers():
    connection = World().client(LOGIN, WITH_PASSWORD)._connection

    assert "authorization" not in dict(connection.headers)


# Cached classes


class Roles(ScriptedLocalMode):
    """Only Ann sees the class Secret."""

    def script(self, request, send):
        if request.target == "/v1/graphql":
            return answer(200, {"data": {"Get": {"Secret": []}}})
        if request.target != "/v1/schema":
            return send(request)
        name = "Secret" if ("authorization", "ann") in request.headers else "Public"
        return answer(200, {"classes": [{"class": name, "properties": [prop("title", "text")]}]})

    def client(self, key):
        config = weaviate.Config(validation="schema", retry=weaviate.Retry(base=1e-9, cap=1e-9))
        return weaviate.Client(
            WEAVIATE, additional_headers={"Authorization": key}, transport=self, additional_config=config
        )


def ask(client):
    return client.query.get("Secret", ["title"]).do()


def test_a_copy_for_another_user_does_not_see_the_cached_classes():
    client = Roles().client("ann")
    ask(client)

    with pytest.raises(QueryValueError, match="Secret"):
        ask(client.with_options(headers={"Authorization": "ben"}))


def test_a_caller_whose_function_fails_once_does_not_see_the_classes_of_the_caller_before():
    errors = []

    def key():
        if errors:
            raise errors.pop()
        return name

    name = "ann"
    client = Roles().client(key)
    ask(client)

    name = "ben"
    errors.append(OSError())

    with pytest.raises(QueryValueError, match="Secret"):
        ask(client)


def test_an_entry_of_the_cache_is_not_found_by_another_key_or_by_another_unknown_caller():
    client = Roles().client("ann").with_options(headers={"Authorization": [].pop}, retry=False)
    catalog = Catalog.of(client._connection)

    for _ in range(2):
        with pytest.raises(AuthenticationFailedException):
            client.schema.get()
        assert not catalog.recall("Secret").is_current
        catalog.keep("Secret", {})
        assert [catalog.recall(key).is_current for key in ("Secret", "Public")] == [True, False]


def test_users_keep_one_copy_of_a_class_only_if_each_has_read_the_same():
    def read(user):
        connection = client.with_options(headers={"X-User": user})._connection
        return connection.run(Catalog.of(connection).recent_class("Note"))

    with weaviate.Client(":memory:") as client:
        client.schema.create_class({"class": "Note", "properties": [prop("title", "text")]})
        first = read("ann")
        assert read("ben") is first

        client.schema.property.create("Note", prop("text", "text"))
        assert [len(each["properties"]) for each in (first, read("ben"))] == [1, 2]


def test_a_class_with_another_order_of_vectors_is_not_the_same():
    with weaviate.Client(":memory:") as client:
        connection = client._connection
        for names in ["title", "body"], ["body", "title"]:
            vectors = {name: {"vectorizer": {"none": {}}, "vectorIndexType": "hnsw"} for name in names}
            client.schema.create_class({"class": "Note", "vectorConfig": vectors})

            assert list(connection.run(Catalog.of(connection).recent_class("Note"))["vectorConfig"]) == names
            client.schema.delete_class("Note")


def test_a_copy_with_a_function_does_not_share_the_cache_of_a_client_without_credentials():
    client = Roles().client(None)
    client.query.get("Public", ["title"]).do()
    ask(client.with_options(headers={"Authorization": lambda: "ann"}))

    with pytest.raises(QueryValueError, match="Secret"):
        ask(client)
