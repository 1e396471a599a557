"""Logins by OpenID Connect: discovery, the requests for tokens, and what a client does at its start."""

import base64
import logging
import traceback
import warnings

import httpx
import pytest

import weaviate
from tests.support.stand_ins import Clock, ScriptedTransport, answer
from tests.unit.connect.login_world import (
    CONFIGURATION,
    HREF,
    PROVIDER,
    TOKEN_ENDPOINT,
    WEAVIATE,
    World,
    failing,
    status,
)
from weaviate.auth import AuthApiKey, AuthBearerToken, AuthClientCredentials, AuthClientPassword
from weaviate.connect.encoding import ServerUrl
from weaviate.connect.flow import drive
from weaviate.connect.identity_provider import MAX_RESPONSE_BYTES, Endpoint, GrantRefusedError, IdentityProvider
from weaviate.exceptions import (
    AuthenticationFailedException,
    MissingScopeException,
    ResponseCannotBeDecodedException,
    UnexpectedStatusCodeException,
    WeaviateConnectionError,
    WeaviateStartUpError,
    WeaviateTimeoutError,
)

OPENID = f"GET {WEAVIATE}/v1/.well-known/openid-configuration"
READY = f"GET {WEAVIATE}/v1/.well-known/ready"
META = f"GET {WEAVIATE}/v1/meta"
PASSWORD = AuthClientPassword("ann", "secret")


def codes(world, credentials, **arguments):
    """The codes of the warnings that a client gives in this world."""
    with warnings.catch_warnings(record=True) as caught:
        warnings.simplefilter("always")
        world.client(credentials, **arguments).close()
    assert {warning.filename for warning in caught} <= {world.client.__code__.co_filename}
    return [str(warning.message).partition(":")[0] for warning in caught]


@pytest.mark.parametrize(
    ("configuration", "credentials", "expected"),
    [
        (status(404), PASSWORD, ["Auth001"]),
        (status(404), AuthClientPassword("ann", ""), ["Auth001"]),
        (status(404), AuthClientCredentials("secret"), ["Auth001"]),
        (status(404), AuthBearerToken("mine"), ["Auth001"]),
        (status(404), None, []),
        (status(200, "<html>log in</html>"), PASSWORD, ["Auth005"]),
        (status(200, "<html>log in</html>"), None, ["Auth005"]),
        (status(200, ""), None, ["Auth005"]),
        (status(200, '["no", "object"]'), None, ["Auth005"]),
        (status(200, "[" * 200_000), None, ["Auth005"]),
        (status(204), PASSWORD, []),
        (status(401), PASSWORD, []),
        (status(500), PASSWORD, []),
        (status(500), None, []),
        (status(301, location=HREF), PASSWORD, []),
    ],
)
def test_use_without_a_login(configuration, credentials, expected):
    world = World({OPENID: configuration})

    assert codes(world, credentials) == expected

    assert world.lines == [READY, OPENID, META]
    assert world.authorizations == [None]


def test_a_failure_of_a_proxy_does_not_drop_the_credentials_silently():
    assert codes(World({OPENID: status(502)}), PASSWORD) == ["Auth005"]


def test_credentials_are_needed_for_a_server_with_a_login():
    world = World()

    with pytest.raises(
        AuthenticationFailedException, match="requires a login, and no credentials were given"
    ) as caught:
        world.client()

    assert "cloud" not in str(caught.value)
    assert world.lines == [READY, OPENID]


@pytest.mark.parametrize("host", ["demo.weaviate.cloud", "a.b.weaviate.io", "x.semi.technology"])
def test_for_the_cloud_it_is_said_which_credentials(host):
    world = World({f"GET https://{host}/v1/.well-known/openid-configuration": CONFIGURATION})

    with pytest.raises(AuthenticationFailedException, match="AuthApiKey"):
        world.client(url=f"https://{host}")


def test_a_login_by_password():
    world = World()

    assert codes(world, PASSWORD) == []

    assert world.lines == [READY, OPENID, f"GET {HREF}", f"POST {TOKEN_ENDPOINT}", META]
    assert world.authorizations == ["Bearer access-1"]


def test_a_password_without_a_refresh_token_warns():
    with pytest.warns(UserWarning, match="^Auth002: .* lifetime is 300 s"):
        World(refreshes=False).client(PASSWORD)


@pytest.mark.parametrize(
    "credentials", [AuthBearerToken("mine"), AuthBearerToken("mine", 3600), AuthBearerToken("mine", None)]
)
def test_a_bare_token_is_sent_as_it_is_and_the_provider_is_left_alone(credentials):
    world = World()

    assert codes(world, credentials) == ["Auth002"]

    assert world.lines == [READY, OPENID, META]
    assert world.authorizations == ["Bearer mine"]


def test_a_token_with_a_refresh_token_is_used_first():
    world = World()

    assert codes(world, AuthBearerToken("mine", 60, "refresh-0")) == []

    assert world.lines == [READY, OPENID, f"GET {HREF}", META]
    assert world.authorizations == ["Bearer mine"]


def test_a_token_that_has_expired_is_refreshed_before_it_is_used():
    world = World()
    with pytest.warns(UserWarning, match="Auth003"):
        credentials = AuthBearerToken("mine", -1, "refresh-0")

    world.client(credentials)

    assert world.authorizations == ["Bearer access-1"]
    assert world.forms == ["grant_type=refresh_token&refresh_token=refresh-0&client_id=wv"]


@pytest.mark.parametrize(
    ("credentials", "arguments", "sent"),
    [
        (AuthApiKey("key"), {}, "Bearer key"),
        (None, {"additional_headers": {"Authorization": "Basic abc"}}, "Basic abc"),
        (None, {"url": "http://ann:secret@weaviate.test"}, "Basic YW5uOnNlY3JldA=="),
        (AuthApiKey("key"), {"url": "http://ann:secret@weaviate.test"}, "Bearer key"),
        (
            None,
            {"url": "http://ann:secret@weaviate.test", "additional_headers": {"AUTHORIZATION": "Bearer own"}},
            "Bearer own",
        ),
    ],
)
def test_what_stands_for_itself_is_sent_from_the_beginning_and_asks_for_no_login(credentials, arguments, sent):
    world = World()

    assert codes(world, credentials, **arguments) == []

    assert world.lines == [READY, META]
    assert [request.headers["authorization"] for request in world.requests] == [sent, sent]


@pytest.mark.parametrize(("credentials", "sent"), [(AuthApiKey("key"), "Bearer key"), (PASSWORD, "Bearer access-1")])
def test_credentials_go_before_a_header_with_a_warning(credentials, sent):
    world = World()

    assert codes(world, credentials, additional_headers={"Authorization": "Bearer own"}) == ["Auth004"]

    assert world.authorizations == [sent]
    assert all(request.headers.get("authorization") != "Bearer own" for request in world.requests)


def test_the_user_in_the_url_is_shown_to_the_server_until_there_is_a_token():
    world = World()

    world.client(PASSWORD, "http://bob:pw@weaviate.test")

    assert [request.headers.get("authorization") for request in world.requests] == [
        "Basic Ym9iOnB3",
        "Basic Ym9iOnB3",
        None,
        None,
        "Bearer access-1",
    ]


def test_the_callers_headers_stay_with_weaviate():
    world = World()

    client = world.client(PASSWORD, additional_headers={"X-OpenAI-Api-Key": "canary", "Cookie": "canary"})
    client.get_meta()

    to_provider = [request for request in world.requests if request.url.host == "idp.test"]
    assert len(to_provider) == 2
    assert not any("canary" in f"{request.headers.raw}{request.content}" for request in to_provider)
    assert all("x-openai-api-key" in request.headers for request in world.requests if request not in to_provider)


def test_a_login_that_is_not_reached_is_an_error_of_the_network():
    world = World({f"POST {TOKEN_ENDPOINT}": failing(httpx.ReadTimeout("too slow"))})

    with pytest.raises(WeaviateTimeoutError, match=f"POST /realm/token of {PROVIDER}"):
        world.client(PASSWORD)


def test_a_failed_start_closes_the_transport():
    transport = ScriptedTransport([answer(200, CONFIGURATION)])

    with pytest.raises(AuthenticationFailedException):
        weaviate.Client(WEAVIATE, transport=transport)

    assert transport.closed == 1


class TestOpenIdConfiguration:
    def test_it_is_returned_as_it_came(self):
        client = World().client(AuthApiKey("key"))

        assert client.get_open_id_configuration() == CONFIGURATION

    def test_none_without_a_login(self):
        client = World({OPENID: status(404)}).client()

        assert client.get_open_id_configuration() is None

    def test_any_other_status_raises(self):
        client = World({OPENID: status(503, {"message": "not now"})}).client()

        with pytest.raises(UnexpectedStatusCodeException, match="Unexpected status code: 503") as caught:
            client.get_open_id_configuration()

        assert caught.value.status_code == 503


@pytest.mark.parametrize("version", ["1.13.2", "1.9.0"])
def test_a_server_before_1_14_is_refused(version):
    world = World({META: {"version": version}})

    with pytest.raises(WeaviateStartUpError, match=rf"has version {version}, and this client needs 1\.14 or newer"):
        world.client(AuthApiKey("key"))


@pytest.mark.parametrize("version", ["1.14.0", "1.101.0", ""])
def test_newer_and_unknown_servers_are_accepted(version):
    world = World({META: {"version": version}})

    assert codes(world, AuthApiKey("key")) == []


@pytest.mark.parametrize(
    ("credentials", "token"),
    [(None, ""), (AuthApiKey("key"), "Bearer key"), (PASSWORD, "Bearer access-1")],
)
def test_the_current_token_can_be_asked_for_as_in_v3(credentials, token):
    world = World() if credentials else World({OPENID: status(404)})

    assert world.client(credentials)._connection.get_current_bearer_token() == token


def refusal(world, url=WEAVIATE, credentials=PASSWORD):
    """Why there is no login; no form was sent before that."""
    with pytest.raises(AuthenticationFailedException) as caught:
        world.log_in(credentials, Clock(), url)
    assert world.forms == []
    return str(caught.value)


@pytest.mark.parametrize(
    ("configuration", "complaint"),
    [
        ({}, "has no clientId"),
        ({"href": HREF}, "has no clientId"),
        ({"href": HREF, "clientId": 5}, "has no clientId"),
        ({"href": HREF, "clientId": ""}, "has no clientId"),
        ({"clientId": "wv"}, "has no OpenID configuration"),
        ({"clientId": "wv", "href": ["x"]}, "has no OpenID configuration"),
        ({"clientId": "wv", "href": "realm/x"}, "the OpenID configuration must look like http"),
        ({"clientId": "wv", "href": "file:///etc/passwd"}, "the OpenID configuration must look like http"),
        ({"clientId": "wv", "href": "https://idp.test:99999/x"}, "the OpenID configuration must look like http"),
    ],
)
def test_a_configuration_that_lacks_something(configuration, complaint):
    world = World({OPENID: configuration})

    assert complaint in refusal(world)
    assert world.requests == []


@pytest.mark.parametrize(
    "endpoint",
    [
        "https://ann:pw@idp.test/token",
        "https://idp.test/token#fragment",
        "https://idp.test/to ken",
        "https://idp.test/to\r\nken",
        "https://idp.test/tokén",
    ],
)
def test_an_address_with_something_that_does_not_belong_there(endpoint):
    world = World({f"GET {HREF}": {"token_endpoint": endpoint}})

    assert "the URL of the token endpoint contains a user, a fragment" in refusal(world)


@pytest.mark.parametrize(
    ("metadata", "complaint"),
    [
        ({}, "has no token endpoint"),
        ({"token_endpoint": None}, "has no token endpoint"),
        ({"token_endpoint": "ftp://idp.test/token"}, "must look like http"),
        (["no", "object"], "is not a JSON object"),
        (status(200, "<html>"), "is not a JSON object"),
        (status(200, "[" * 100_000), "is not a JSON object"),
        (status(200, ""), "is not a JSON object"),
        (status(404, {"error": "not here"}), f"{HREF} responded with status 404"),
        (status(500), "status 500"),
        (status(302, location="http://elsewhere.test/"), "redirects to http://elsewhere.test/, which must use https"),
        (status(302, location="https://localhost/"), "is an address of this machine"),
        (status(302, location="https://["), "invalid login"),
        (status(200, " " * (2**20 + 1)), "larger than 1048576 bytes"),
    ],
)
def test_metadata_of_the_provider_that_cannot_be_used(metadata, complaint):
    world = World({f"GET {HREF}": metadata})

    assert complaint in refusal(world)
    assert world.lines == [f"GET {HREF}"]


def test_the_metadata_of_the_provider_may_have_moved():
    moved = {"GET https://idp.test/new": {"token_endpoint": TOKEN_ENDPOINT}}
    world = World({f"GET {HREF}": status(301, location="/new"), **moved})

    assert world.log_in(APPLICATION, Clock()).header() == "Bearer access-1"


def test_metadata_that_redirects_to_itself():
    assert "too many redirects" in refusal(World({f"GET {HREF}": status(302, location=HREF)}))


@pytest.mark.parametrize(("timeouts", "seconds"), [((10, 60), 5), ((1, 1), 5), ((40, 60), 20)])
def test_a_longer_connect_timeout_gives_the_provider_more_time(timeouts, seconds):
    world = World()

    world.client(APPLICATION, timeout_config=timeouts)

    assert {each.extensions["timeout"]["read"] for each in world.requests if each.url.host == "idp.test"} == {seconds}


class TestOnHttps:
    URL = "https://weaviate.test"

    def test_an_unprotected_token_endpoint_is_refused(self):
        world = World({f"GET {HREF}": {"token_endpoint": "http://idp.test/token"}})

        assert "http://idp.test/token of Weaviate at https://weaviate.test must use https" in refusal(world, self.URL)

    def test_unprotected_metadata_are_not_even_read(self):
        world = World({OPENID: CONFIGURATION | {"href": "http://idp.test/x"}})

        assert "http://idp.test/x of Weaviate at https://weaviate.test must use https" in refusal(world, self.URL)
        assert world.requests == []

    def test_https_all_the_way_is_fine(self):
        world = World()

        assert world.log_in(PASSWORD, Clock(), self.URL).header() == "Bearer access-1"


def test_an_unprotected_weaviate_may_have_an_unprotected_provider():
    world = World(
        {f"GET {HREF}": {"token_endpoint": "http://idp.test/token"}, "POST http://idp.test/token": World().issue}
    )

    assert world.log_in(PASSWORD, Clock()).header() == "Bearer access-1"


LOCAL = [
    "localhost",
    "LOCALHOST.",
    "x.localhost",
    "127.0.0.1",
    "127.9.9.9",
    "0.0.0.0",
    "[::1]",
    "[::]",
    "[::ffff:127.0.0.1]",
    "169.254.169.254",
    "[fe80::1]",
]


@pytest.mark.parametrize("host", LOCAL)
def test_a_server_elsewhere_cannot_send_secrets_to_this_machine(host):
    world = World({f"GET {HREF}": {"token_endpoint": f"https://{host}/token"}})

    assert "is an address of this machine" in refusal(world)


@pytest.mark.parametrize("host", LOCAL)
@pytest.mark.parametrize("url", ["http://localhost:8080", "http://127.0.0.1:8080", "http://[::1]:8080"])
def test_a_server_on_this_machine_may_have_its_provider_here(host, url):
    endpoint = f"https://{host}/token"
    world = World({f"GET {HREF}": {"token_endpoint": endpoint}})
    world.answers |= dict.fromkeys((f"POST {endpoint}", f"POST {endpoint.lower()}"), world.issue)

    world.log_in(PASSWORD, Clock(), url)

    assert len(world.forms) == 1


@pytest.mark.parametrize("host", ["10.0.0.5", "192.168.1.1", "idp", "[2001:db8::1]", "localhost.test", "mylocalhost"])
def test_hosts_of_a_private_network_are_fine(host):
    endpoint = f"https://{host}/token"
    world = World({f"GET {HREF}": {"token_endpoint": endpoint}})
    world.answers[f"POST {endpoint}"] = world.issue

    world.log_in(PASSWORD, Clock())

    assert len(world.forms) == 1


def test_addresses_may_have_a_query():
    href, endpoint = f"{HREF}?p=policy", f"{TOKEN_ENDPOINT}?p=a%20b&x"
    world = World({OPENID: CONFIGURATION | {"href": href}, f"GET {HREF}": {"token_endpoint": endpoint}})

    world.log_in(PASSWORD, Clock())

    assert [str(request.url) for request in world.requests] == [href, endpoint]


def provider_that_takes(*accepted, named=None):
    """A provider that takes client secrets "form" or by "Basic", and names these methods in its metadata."""

    def issue(request):
        authorization = request.headers.get("authorization")
        way = "form" if b"client_secret=" in request.content else "Basic" if authorization == SECRET_BY_BASIC else None
        ways.append(way)
        if way in accepted:
            return world.issue(request)
        return httpx.Response(401, json={"error": "invalid_client", "error_description": "use another way"})

    metadata = {"token_endpoint": TOKEN_ENDPOINT}
    if named is not None:
        metadata["token_endpoint_auth_methods_supported"] = named
    ways = []
    world = World({f"GET {HREF}": metadata, f"POST {TOKEN_ENDPOINT}": issue})
    return world, ways


APPLICATION = AuthClientCredentials("s&cret +", "a")
SECRET_BY_BASIC = f"Basic {base64.b64encode(b'wv:s%26cret+%2B').decode()}"
POST, BASIC = "client_secret_post", "client_secret_basic"


@pytest.mark.parametrize(
    ("accepted", "named", "tried"),
    [
        (["Basic"], [BASIC], ["Basic"]),
        (["Basic"], ["private_key_jwt", BASIC], ["Basic"]),
        (["form"], [POST], ["form"]),
        (["form", "Basic"], [BASIC, POST], ["form"]),
        (["Basic"], [BASIC, POST], ["form", "Basic"]),
        (["form", "Basic"], None, ["form"]),
        (["Basic"], None, ["form", "Basic"]),
        (["Basic"], ["private_key_jwt"], ["form", "Basic"]),
        (["form"], "no list", ["form"]),
    ],
)
def test_a_client_secret_is_sent_as_the_provider_takes_it(accepted, named, tried, clock):
    world, ways = provider_that_takes(*accepted, named=named)

    login = world.log_in(APPLICATION, clock)
    clock.now += 1000

    assert login.header() == "Bearer access-2"
    assert ways == [*tried, tried[-1]]


@pytest.mark.parametrize(("named", "tried"), [([POST], ["form"]), ([BASIC], ["Basic"]), (None, ["form", "Basic"])])
def test_a_wrong_client_secret_is_refused_with_the_provider_s_reason(named, tried):
    world, ways = provider_that_takes(named=named)

    with pytest.raises(AuthenticationFailedException, match="status 401, 'invalid_client: use another way'"):
        world.log_in(APPLICATION, Clock())

    assert ways == tried


@pytest.mark.parametrize("refused", [status(401), status(400, {"error": "unauthorized_client"}), status(403, "<html>")])
def test_basic_is_tried_however_the_provider_refuses_the_form(refused):
    world = World({f"POST {TOKEN_ENDPOINT}": [refused, {"access_token": "by-basic"}]})

    assert world.log_in(APPLICATION, Clock()).header() == "Bearer by-basic"
    assert world.requests[-1].headers["authorization"] == SECRET_BY_BASIC


def test_by_basic_the_secret_is_not_in_the_form():
    world, _ = provider_that_takes("Basic", named=[BASIC])

    world.log_in(APPLICATION, Clock())

    assert world.forms == ["grant_type=client_credentials&scope=a"]


AZURE = "https://login.microsoftonline.com/tenant/oauth2/v2.0/token"


def world_with_scopes(scopes, **settings):
    return World({OPENID: CONFIGURATION | {"scopes": scopes}}, **settings)


def azure():
    return World({f"GET {HREF}": {"token_endpoint": AZURE}, f"POST {AZURE}": {"access_token": "access-1"}})


@pytest.mark.parametrize(
    ("credentials", "scopes", "form"),
    [
        (
            AuthClientPassword("ann", "secret"),
            [],
            "grant_type=password&username=ann&password=secret&client_id=wv",
        ),
        (
            AuthClientPassword("ann", "secret", "a b"),
            ["offline_access"],
            "grant_type=password&username=ann&password=secret&scope=offline_access+a+b&client_id=wv",
        ),
        (
            AuthClientPassword("ann", "secret"),
            None,
            "grant_type=password&username=ann&password=secret&client_id=wv",
        ),
        (
            AuthClientPassword("ann", "secret"),
            "openid email",
            "grant_type=password&username=ann&password=secret&scope=openid+email&client_id=wv",
        ),
        (
            AuthClientPassword("a nn&x=1", "p=w#~(*)ö\n"),
            [],
            "grant_type=password&username=a+nn%26x%3D1&password=p%3Dw%23~%28%2A%29%C3%B6%0A&client_id=wv",
        ),
        (
            AuthClientPassword("ann", ""),
            [],
            "grant_type=password&username=ann&password=&client_id=wv",
        ),
        (
            AuthClientCredentials("secret", ("x", "y")),
            ["d"],
            "grant_type=client_credentials&scope=d+x+y&client_id=wv&client_secret=secret",
        ),
        (
            AuthClientCredentials("secret"),
            ["d", 5, None],
            "grant_type=client_credentials&scope=d&client_id=wv&client_secret=secret",
        ),
    ],
)
def test_the_first_form(credentials, scopes, form):
    world = world_with_scopes(scopes)

    world.log_in(credentials, Clock())

    assert world.forms == [form]


@pytest.mark.parametrize(
    ("credentials", "form"),
    [
        (
            AuthClientPassword("ann", "secret", "a"),
            "grant_type=refresh_token&refresh_token=refresh-1&scope=d+a&client_id=wv",
        ),
        (
            AuthClientCredentials("secret", "a"),
            "grant_type=client_credentials&scope=d+a&client_id=wv&client_secret=secret",
        ),
        (
            AuthBearerToken("mine", 300, "refresh-0"),
            "grant_type=refresh_token&refresh_token=refresh-0&client_id=wv",
        ),
    ],
)
def test_the_form_of_a_renewal(credentials, form, clock):
    world = world_with_scopes(["d"])
    login = world.log_in(credentials, clock)

    clock.sleep(270)
    login.header()

    assert world.forms[-1] == form


def test_a_form_is_sent_with_nothing_else():
    world = World()

    world.log_in(AuthClientPassword("ann", "secret"), Clock())

    sent = world.requests[-1]
    assert sent.headers["accept"] == "application/json"
    assert sent.headers["content-type"] == "application/x-www-form-urlencoded"
    assert set(sent.headers) == {"host", "accept", "user-agent", "content-type", "content-length"}


class TestWithoutAnyScope:
    def test_client_credentials_are_refused(self):
        world = World()

        with pytest.raises(MissingScopeException, match="AuthClientCredentials"):
            world.log_in(AuthClientCredentials("secret"), Clock())

        assert world.forms == []

    def test_azure_has_one_of_its_own(self):
        world = azure()

        world.log_in(AuthClientCredentials("secret"), Clock())

        assert world.forms == [
            "grant_type=client_credentials&scope=wv%2F.default&client_id=wv&client_secret=secret",
        ]


def test_azure_takes_no_password():
    world = azure()

    with pytest.raises(AuthenticationFailedException, match="Azure"):
        world.log_in(AuthClientPassword("ann", "secret"), Clock())

    assert world.forms == []


@pytest.mark.parametrize(
    ("credentials", "field"),
    [
        (AuthClientPassword("ann", None), "AuthClientPassword.password must be str, None"),
        (AuthClientPassword(5, "secret"), "AuthClientPassword.username must be str, int"),
        (AuthClientCredentials(b"secret", "a"), "AuthClientCredentials.client_secret must be str, bytes"),
    ],
)
def test_what_is_no_text_is_refused(credentials, field):
    with pytest.raises(TypeError, match=field):
        World().log_in(credentials, Clock())


def test_a_password_that_is_no_text_in_unicode_is_refused_without_showing_it():
    with pytest.raises(ValueError, match="contain a lone surrogate") as caught:
        World().log_in(AuthClientPassword("ann", "canary\udc80"), Clock())

    assert "canary" not in str(caught.value)
    assert not isinstance(caught.value, UnicodeError)


ENDPOINT = Endpoint.parse(TOKEN_ENDPOINT, "token endpoint", ServerUrl.parse(PROVIDER))
FORM = (("grant_type", "password"), ("username", "ann"), ("password", "canary"), ("client_id", "wv"))


def posted(*script, clock=None):
    """The transport of an exchange, and its answer or what was raised instead."""
    transport = ScriptedTransport(script)
    provider = IdentityProvider(lambda _: transport, clock or Clock())
    try:
        return transport, drive(provider.post(ENDPOINT, FORM))
    except (AuthenticationFailedException, WeaviateConnectionError) as error:
        return transport, error


class TestTime:
    def test_an_exchange_is_bounded(self):
        clock = Clock(now=100)

        transport, _ = posted(answer(200, {}), clock=clock)

        (deadline,) = transport.deadlines
        assert (deadline.connect, deadline.read, deadline.at, deadline.clock) == (5, 5, 110, clock)


@pytest.mark.parametrize("code", [400, 401, 403])
def test_a_refusal_is_told_apart(code):
    _, error = posted(answer(code, {"error": "invalid_grant", "error_description": "Wrong name or password"}))

    assert type(error) is GrantRefusedError
    assert str(error) == (
        f"login failed: {TOKEN_ENDPOINT} responded with status {code}, 'invalid_grant: Wrong name or password'"
    )


@pytest.mark.parametrize(
    "body",
    [
        {"error": "invalid_grant", "error_description": "'canary' is no password of ann"},
        {"error": "canary"},
        {"error": {"password": "canary"}},
        {"error_description": "password=%63anary"},
        {"error_description": "x" * 499 + "canary"},
        ["canary"],
        "canary",
        b"canary",
        b"\xff",
        None,
    ],
)
def test_a_refusal_that_repeats_the_secret_is_not_shown(body):
    _, error = posted(answer(400, body))

    assert str(error) == f"login failed: {TOKEN_ENDPOINT} responded with status 400"


class TestSize:
    def test_too_large_an_answer_is_not_shown(self):
        body = b'{"access_token": "canary", "x": "' + b"x" * MAX_RESPONSE_BYTES + b'"}'

        _, error = posted(answer(200, body))

        assert str(error) == f"the response of {TOKEN_ENDPOINT} is larger than 1048576 bytes"

    def test_nor_when_the_transport_stopped_reading_it(self):
        beginning = answer(200, b'{"access_token": "canary"')

        transport, error = posted(ResponseCannotBeDecodedException("too large", beginning))

        assert "is larger than 1048576 bytes" in str(error)
        assert "canary" not in f"{error}{error.__context__}{error.__cause__}"


def test_the_log_tells_of_exchanges_without_what_was_in_them(caplog):
    caplog.set_level(logging.DEBUG, "weaviate")

    posted(answer(200, {"access_token": "canary"}))

    assert caplog.messages == [f"POST {TOKEN_ENDPOINT} 200 0.0 ms"]


POST = f"POST {TOKEN_ENDPOINT}"

CREDENTIALS = [
    AuthApiKey("canary-key"),
    AuthBearerToken("canary-access", 300),
    AuthBearerToken("canary-access", 300, "canary-refresh"),
    AuthBearerToken("canary-access", 300, "canary-refresh"),
    AuthClientPassword("ann", "canary-password", "scope"),
    AuthClientCredentials("canary-secret", "scope"),
]


def tokens(_):
    body = {"access_token": "canary-access", "refresh_token": "canary-refresh", "expires_in": 300}
    return httpx.Response(200, json=body, headers={"set-cookie": "session=canary-cookie"})


def echo(request):
    """A provider that shows what it was sent, as badly configured ones do."""
    return httpx.Response(400, json={"error": "bad_form", "error_description": request.content.decode()})


WORLDS = {
    "fine": {},
    "no login": {OPENID: status(404)},
    "broken login": {OPENID: status(200, "<html>")},
    "incomplete login": {OPENID: {"href": HREF}},
    "unreachable metadata": {f"GET {HREF}": failing(httpx.ConnectError("refused"))},
    "unusable metadata": {f"GET {HREF}": {"token_endpoint": "https://ann:canary@idp.test/"}},
    "unreachable provider": {POST: failing(httpx.ReadTimeout("slow"))},
    "refusing provider": {POST: status(401, {"error": "invalid_grant"})},
    "echoing provider": {POST: echo},
    "failing provider": {POST: status(500, '{"access_token": "canary-access"')},
    "odd token": {POST: status(200, {"access_token": "canary-access\r\n"})},
    "endless token": {POST: status(200, '{"access_token": "canary-access"' + " " * 2**20 + "}")},
    "refusing server": {META: status(401, {"message": "no"})},
    "renewal that is refused": {META: status(401), POST: [tokens, echo]},
    "server that is cut off": {META: failing(httpx.RemoteProtocolError("cut"))},
}


# Apart from the call that takes them: a traceback shows the source of that.
URL = "http://ann:canary-url@weaviate.test"
HEADERS = {"x-openai-api-key": "canary-openai", "authorization": "Bearer canary-header"}


@pytest.mark.parametrize("credentials", CREDENTIALS, ids=lambda each: type(each).__name__)
@pytest.mark.parametrize("answers", WORLDS.values(), ids=WORLDS.keys())
def test_nothing_shows_a_secret(credentials, answers, caplog):
    caplog.set_level(logging.DEBUG)
    shown = []
    world = World({POST: tokens} | answers)
    with warnings.catch_warnings(record=True) as caught:
        warnings.simplefilter("always")
        try:
            client = world.client(credentials, URL, additional_headers=HEADERS)
            shown += [repr(client), str(client), repr(client._connection), repr(client._connection.login)]
            client.get_meta()
            client.get_open_id_configuration()
        except weaviate.WeaviateBaseError as error:
            while error is not None:
                shown += [str(error), repr(error), repr(vars(error))]
                error = error.__cause__ or error.__context__
            shown.append(traceback.format_exc())
    shown += [str(warning.message) for warning in caught]
    shown += [repr(credentials), str(credentials), caplog.text]

    assert "canary" not in "\n".join(shown)
    assert any("canary" in str(request.headers.raw) for request in world.requests)


@pytest.mark.parametrize("secret", ["canary\n", "canary\0", "canary\u2028"])
def test_a_header_that_is_refused_is_not_shown(secret):
    with pytest.raises(ValueError) as caught:
        World().client(additional_headers={"authorization": secret})

    assert "canary" not in "".join(traceback.format_exception(caught.value))
