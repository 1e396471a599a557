"""Credentials and headers of a client, validated."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any, cast

from weaviate._core.arguments import check_type, type_name
from weaviate.auth import AuthApiKey, AuthBearerToken, AuthCredentials
from weaviate.connect.encoding import check_headers
from weaviate.util import is_weaviate_domain
from weaviate.warnings import Warnings

if TYPE_CHECKING:
    from weaviate.auth import OidcAuth
    from weaviate.connect.encoding import ServerUrl


@dataclass(frozen=True, slots=True)
class ClientAuth:
    """The headers of a client, and credentials that need a login.

    `headers` include the authorization, if it is known without a login. Credentials take precedence over an
    authorization header, and a header over the user in the URL.
    """

    headers: tuple[tuple[str, str], ...] = field(repr=False)
    login: OidcAuth | None

    @classmethod
    def check(cls, additional: Any, credentials: Any, url: ServerUrl) -> ClientAuth:
        """Validate the arguments of a client. Error messages never contain a secret."""
        if additional is not None and not isinstance(additional, Mapping):
            raise TypeError(f"additional_headers must be a dict, {type_name(additional)} was given")
        if credentials is not None and not isinstance(credentials, AuthCredentials):
            raise TypeError(
                f"auth_client_secret must be AuthApiKey or another class of weaviate.auth, {type_name(credentials)} "
                "was given"
            )
        # As in v3, a header without a value is left out: {"X-OpenAI-Api-Key": os.getenv("OPENAI_APIKEY")}.
        items = cast("Mapping[Any, Any]", additional or {}).items()
        given = check_headers((name, value) for name, value in items if value is not None)
        headers = {**dict(cluster_headers(url)), **dict(given)}
        authorization = headers.pop("authorization", None)
        if credentials is not None and authorization is not None:
            Warnings.auth_header_and_auth_secret()
            authorization = None
        login = None
        if isinstance(credentials, AuthApiKey):
            authorization = bearer(credentials.api_key, "AuthApiKey.api_key")
        elif credentials is not None:
            login = credentials
            if isinstance(credentials, AuthBearerToken):
                bearer(credentials.access_token, "AuthBearerToken.access_token")
        if authorization := authorization or url.authorization:
            headers["authorization"] = authorization
        return cls(tuple(headers.items()), login)

    @property
    def may_need_login(self) -> bool:
        """True if the server may need a login. An API key or an authorization header replaces it."""
        return self.login is not None or not any(name == "authorization" for name, _ in self.headers)


def cluster_headers(url: ServerUrl) -> tuple[tuple[str, str], ...]:
    """Return the header that tells a cluster of Weaviate Cloud its own URL. text2vec-weaviate needs it."""
    # The module takes the URL from each request, and fails without it:
    # https://github.com/weaviate/weaviate/blob/v1.39.0/usecases/modulecomponents/clients/weaviateembed/weaviate_embed.go#L149-L154
    return (("x-weaviate-cluster-url", f"https://{url.host}"),) if is_weaviate_domain(url.host) else ()


def bearer(token: Any, name: str) -> str:
    """Return the authorization header for a token. Raises without showing it if it is not valid in a header."""
    try:
        ((_, value),) = check_headers([("authorization", f"Bearer {check_type(token, str, name)}")])
    except ValueError:
        raise ValueError(f"{name} contains control characters or non-ASCII characters") from None
    return value
