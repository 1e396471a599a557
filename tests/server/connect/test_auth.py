"""API keys and logins by OpenID Connect on servers."""

import pytest

import weaviate
from tests.server.connect.issuer import running_issuer
from tests.support.local_mode import BACK_ENDS, IN_PROCESS
from tests.support.servers import NEWEST, with_keys
from weaviate.auth import AuthApiKey, AuthBearerToken, AuthClientCredentials, AuthClientPassword
from weaviate.exceptions import AuthenticationFailedException, UnexpectedStatusCodeException

UUID = "00000000-0000-0000-0000-00000000000a"
KEYS = with_keys({"ann": "right-key"})


@pytest.fixture(scope="module")
def issuer():
    with running_issuer() as issuer:
        yield issuer


@pytest.fixture
def url(url_with, issuer):
    """A server that takes keys, and tokens of the issuer."""
    issuer.lifetimes.clear()
    issuer.forms.clear()
    oidc = {
        "AUTHENTICATION_OIDC_ENABLED": "true",
        "AUTHENTICATION_OIDC_ISSUER": issuer.url,
        "AUTHENTICATION_OIDC_CLIENT_ID": "wv",
        "AUTHENTICATION_OIDC_USERNAME_CLAIM": "sub",
        "AUTHENTICATION_OIDC_SKIP_CLIENT_ID_CHECK": "true",
        "AUTHENTICATION_OIDC_SCOPES": "openid,offline_access",
    }
    return url_with(KEYS | oidc)


def status_of(url, credentials, advice="auth_client_secret", **arguments):
    with pytest.raises(UnexpectedStatusCodeException, match=advice) as caught:
        weaviate.Client(url, credentials, **arguments)
    assert isinstance(caught.value, AuthenticationFailedException)
    return caught.value.status_code


@pytest.mark.not_for(*IN_PROCESS, reason="a server inside the process has no keys")
def test_the_right_key(url):
    with weaviate.Client(url, AuthApiKey("right-key")) as client:
        assert client.is_ready()
        assert client.schema.get()["classes"] == []


@pytest.mark.not_for(*IN_PROCESS, reason="a server inside the process has no keys")
def test_a_wrong_key(url):
    assert status_of(url, AuthApiKey("wrong-key"), "The server rejected the API key") == 401


@pytest.mark.not_for(*IN_PROCESS, reason="a server inside the process has no keys")
@pytest.mark.same_on_all_versions
def test_a_header_in_place_of_a_key(url):
    with weaviate.Client(url, additional_headers={"Authorization": "Bearer right-key"}) as client:
        assert client.get_meta()["version"]


@pytest.mark.only("1.24")
def test_no_key_for_a_server_that_has_only_keys(url_with):
    assert status_of(url_with(KEYS), None) == 401


@pytest.fixture
def url_with_roles(server):
    """A server with the class Article. Ann may do everything, Bob nothing, and Eve may read articles."""
    names = {"AUTHENTICATION_APIKEY_ALLOWED_KEYS": "ann,bob,eve", "AUTHENTICATION_APIKEY_USERS": "ann,bob,eve"}
    roles = {"AUTHORIZATION_RBAC_ENABLED": "true", "AUTHORIZATION_RBAC_ROOT_USERS": "ann"}
    url = server(NEWEST, env=KEYS | names | roles).url
    articles = {"collection": "Article", "tenant": "*", "object": "*"}
    with weaviate.Client(url, AuthApiKey("ann")) as client:
        if not client.schema.exists("Article"):
            client.schema.create_class({"class": "Article", "properties": [{"name": "title", "dataType": ["text"]}]})
            role = {"name": "reader", "permissions": [{"action": "read_data", "data": articles}]}
            client._connection.post("/authz/roles", role)
            client._connection.post("/authz/users/eve/assign", {"roles": ["reader"], "userType": "db"})
    return url


@pytest.mark.parametrize("query_api", ["auto", "graphql"])
@pytest.mark.parametrize(
    "call",
    [
        lambda client: client.query.get("Article", ["title"]).do(),
        lambda client: client.query.get("Article", ["title"]).with_additional("vector").do(),
        lambda client: client.query.aggregate("Article").with_meta_count().do(),
        lambda client: client.query.raw("{Get{Article{title}}}"),
        lambda client: client.batch.add_data_object({"title": "Tides"}, "Article"),
        lambda client: client.batch.add_reference(UUID, "Article", "by", UUID, "Author"),
    ],
    ids=["get", "vectors", "aggregate", "raw", "object", "reference"],
)
def test_missing_permissions_raise_the_same_error_with_each_api(url_with_roles, call, query_api):
    config = weaviate.Config(query_api=query_api)
    with weaviate.Client(url_with_roles, AuthApiKey("bob"), additional_config=config) as client:
        with pytest.raises(UnexpectedStatusCodeException, match="forbidden action: user 'bob'") as caught:
            call(client)
            client.batch.flush()
        failed = [*client.batch.failed_objects, *client.batch.failed_references]

    assert (type(caught.value), caught.value.status_code) == (UnexpectedStatusCodeException, 403)
    assert "forbidden action" in caught.value.json["error"][0]["message"]
    assert [(item.status, item.stored, item.attempts) for item in failed] in ([], [(403, False, 1)])


def test_the_permission_to_read_one_class_is_enough_to_query_it(url_with_roles):
    with weaviate.Client(url_with_roles, AuthApiKey("eve")) as client:
        assert client.query.get("Article", ["title"]).do() == {"data": {"Get": {"Article": []}}}


@pytest.mark.not_for(*BACK_ENDS, reason="local mode has no login by OpenID Connect")
def test_what_the_server_says_of_its_login(url, issuer):
    with weaviate.Client(url, AuthApiKey("right-key")) as client:
        assert client.get_open_id_configuration() == {
            "href": f"{issuer.url}/.well-known/openid-configuration",
            "clientId": "wv",
            "scopes": ["openid", "offline_access"],
        }


@pytest.mark.not_for(*BACK_ENDS, reason="local mode has no login by OpenID Connect")
def test_no_credentials(url):
    with pytest.raises(AuthenticationFailedException, match="requires a login, and no credentials were given"):
        weaviate.Client(url)


@pytest.mark.parametrize(
    ("credentials", "form"),
    [
        (
            AuthClientPassword("ann", "secret"),
            {"grant_type": "password", "username": "ann", "password": "secret"},
        ),
        (
            AuthClientCredentials("secret"),
            {"grant_type": "client_credentials", "client_secret": "secret"},
        ),
    ],
    ids=["password", "application"],
)
class TestLogin:
    @pytest.mark.not_for(*BACK_ENDS, reason="local mode has no login by OpenID Connect")
    def test_it_gives_a_token_that_the_server_takes(self, url, issuer, credentials, form):
        with weaviate.Client(url, credentials) as client:
            assert client.schema.get()["classes"] == []

        assert issuer.forms == [form | {"client_id": "wv", "scope": "openid offline_access"}]

    @pytest.mark.not_for(*BACK_ENDS, reason="local mode has no login by OpenID Connect")
    def test_a_token_that_the_server_finds_expired_is_renewed(self, url, issuer, credentials, form):
        issuer.lifetimes[:] = [-60, 300]

        with weaviate.Client(url, credentials) as client:
            assert client.schema.get()["classes"] == []

        assert len(issuer.forms) == 2

    @pytest.mark.not_for(*BACK_ENDS, reason="local mode has no login by OpenID Connect")
    def test_a_server_that_takes_no_token_says_so(self, url, issuer, credentials, form):
        issuer.lifetimes[:] = [-60] * 10

        assert status_of(url, credentials) == 401
        assert len(issuer.forms) == 2


@pytest.mark.not_for(*BACK_ENDS, reason="local mode has no login by OpenID Connect")
def test_a_token_that_was_obtained_elsewhere(url, issuer):
    with (
        pytest.warns(UserWarning, match="Auth002"),
        weaviate.Client(url, AuthBearerToken(issuer.access_token())) as client,
    ):
        assert client.get_meta()["version"]

    assert issuer.forms == []


@pytest.mark.not_for(*BACK_ENDS, reason="local mode has no login by OpenID Connect")
def test_a_token_of_another_issuer(url, issuer):
    with pytest.warns(UserWarning, match="Auth002"):
        assert status_of(url, AuthBearerToken(issuer.access_token(iss="http://127.0.0.1:1"))) == 401


@pytest.mark.same_on_all_versions
def test_credentials_for_a_server_without_a_login(connect):
    with (
        pytest.warns(UserWarning, match="^Auth001"),
        connect(auth_client_secret=AuthClientPassword("ann", "")) as client,
    ):
        assert client.get_meta()["version"]
        assert client.get_open_id_configuration() is None
