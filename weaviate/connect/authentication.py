"""Validation of a client's credentials and headers."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field, replace
from typing import Any, cast

from weaviate._core.arguments import check_type, type_name
from weaviate.auth import AuthApiKey, AuthBearerToken, AuthCredentials, OidcAuth
from weaviate.connect.encoding import ServerUrl, check_headers
from weaviate.connect.header_functions import (
    CredentialsUnavailableError,
    GivenHeaders,
    HeaderFunction,
    Headers,
    check_given_headers,
)
from weaviate.connect.transport import Response
from weaviate.exceptions import UnauthorizedException
from weaviate.util import is_weaviate_domain
from weaviate.warnings import Warnings

_TOKEN_REFUSED = (
    "The server rejected the access token. Check auth_client_secret. If an AuthBearerToken has expired, "  # noqa: S105
    "pass a new token, a refresh_token, or a function that returns the current token."
)
_RESULT_REFUSED = "The server rejected the key or token that the function returned. It may have expired."
_KEY_REFUSED = (
    "The server rejected the API key. Check that the key is complete, still valid, and meant for this server. If the "
    "server has no authentication, pass no key."
)


class RenewalUnavailableError(UnauthorizedException, CredentialsUnavailableError):
    """The server has rejected the access token, and the identity provider can't issue a new one for now."""


@dataclass(frozen=True, slots=True)
class ClientAuth:
    """The headers that a client sends with every request, and its credentials for an OpenID Connect login.

    `headers` include the authorization header if no login is needed to get it, as with an API key. `auth_client_secret`
    takes precedence over an authorization header in `additional_headers`, and that header takes precedence over a user
    and password in the URL.
    """

    headers: GivenHeaders = field(repr=False)
    login: OidcAuth | None

    @classmethod
    def check(cls, additional: Any, credentials: Any, url: ServerUrl, defaults: GivenHeaders = ()) -> ClientAuth:
        """Validate a client's `additional_headers` and `auth_client_secret`, and add them to the `defaults`.

        Error messages never contain a secret.
        """
        if additional is not None and not isinstance(additional, Mapping):
            raise TypeError(f"additional_headers must be a dict, {type_name(additional)} was given")
        if credentials is not None and not isinstance(credentials, AuthCredentials):
            raise TypeError(
                f"auth_client_secret must be AuthApiKey or another class of weaviate.auth, {type_name(credentials)} "
                "was given"
            )
        # As in v3, a header without a value is left out: {"X-OpenAI-Api-Key": os.getenv("OPENAI_APIKEY")}.
        items = cast("Mapping[Any, Any]", additional or {}).items()
        given = check_given_headers((name, value) for name, value in items if value is not None)
        headers = dict((*defaults, *cluster_headers(url), *given))
        authorization = headers.pop("authorization", None)
        if credentials is not None and authorization is not None:
            Warnings.auth_header_and_auth_secret()
            authorization = None
        login = None
        if isinstance(credentials, AuthApiKey):
            authorization = _authorization(credentials.api_key, "AuthApiKey.api_key")
        elif isinstance(credentials, AuthBearerToken) and callable(credentials.access_token):
            authorization = _authorization(credentials.access_token, "AuthBearerToken.access_token")
        elif credentials is not None:
            login = credentials
            if isinstance(credentials, AuthBearerToken):
                bearer(credentials.access_token, "AuthBearerToken.access_token")
        if authorization := authorization or url.authorization:
            headers["authorization"] = authorization
        return cls(tuple(headers.items()), login)

    @property
    def may_need_login(self) -> bool:
        """True if the client has OpenID Connect credentials, or has no authorization header.

        The client then asks the server at startup whether it needs a login.
        """
        return self.login is not None or not any(name == "authorization" for name, _ in self.headers)


def with_advice_on_credentials(
    refusal: Response, headers: Headers, functions: GivenHeaders, *, has_login: bool
) -> Response:
    """Add advice to a response with status 401, unless the default advice fits, which is to pass an API key.

    `headers` are the client's headers with fixed values, and `functions` are those whose values come from functions.
    """
    if has_login:
        return replace(refusal, note=_TOKEN_REFUSED)
    if "authorization" in dict(functions):
        return replace(refusal, note=_RESULT_REFUSED)
    has_key = dict(headers).get("authorization", "").startswith("Bearer ")
    return replace(refusal, note=_KEY_REFUSED) if has_key else refusal


def cluster_headers(url: ServerUrl) -> tuple[tuple[str, str], ...]:
    """Return the header that tells a cluster of Weaviate Cloud its own URL. text2vec-weaviate needs it."""
    # The module takes the URL from each request, and fails without it:
    # https://github.com/weaviate/weaviate/blob/v1.39.0/usecases/modulecomponents/clients/weaviateembed/weaviate_embed.go#L149-L154
    return (("x-weaviate-cluster-url", f"https://{url.host}"),) if is_weaviate_domain(url.host) else ()


def _authorization(token: str | Callable[[], object], name: str) -> str | HeaderFunction:
    return HeaderFunction(token, name, is_token=True) if callable(token) else bearer(token, name)


def bearer(token: Any, name: str) -> str:
    """Return the header value "Bearer <token>".

    Raises `ValueError` if the token has characters that a header can't contain. The error shows `name`, never the
    token.
    """
    try:
        ((_, value),) = check_headers([("authorization", f"Bearer {check_type(token, str, name)}")])
    except ValueError:
        raise ValueError(f"{name} contains control characters or non-ASCII characters") from None
    return value
