"""Credentials for `Client(auth_client_secret=...)`. Their `repr` does not show secrets.

Use `AuthApiKey` for API keys. The other classes are for servers with an OpenID Connect login.

A function can take the place of an API key or an access token. If the server rejects the key or token and the function
then returns another one, the client sends the request once more. If the function raises an exception, the request is
not sent, and that exception is the `__cause__` of the final `AuthenticationFailedException`.

A pickled client contains its functions for keys, tokens and headers. `pickle` needs them at the top level of a module,
whereas Ray also takes a lambda.
"""

from collections.abc import Awaitable, Callable
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any, TypeAlias

from weaviate.warnings import Warnings

SCOPES: TypeAlias = str | list[str] | tuple[str, ...]
Secret: TypeAlias = str | Callable[[], str | Awaitable[str]]

# The constructors take a `Secret`. Their attributes are `str | Any`, so that programs can read them as `str`.


@dataclass
class AuthApiKey:
    """An API key, or a function that returns the current key.

    The client calls the function for each request. For `AsyncClient`, it may be a coroutine function.

    >>> from weaviate.auth import AuthApiKey
    >>> AuthApiKey("my-key")
    AuthApiKey()
    """

    api_key: str | Any = field(repr=False)

    if TYPE_CHECKING:

        def __init__(self, api_key: Secret) -> None: ...


@dataclass
class AuthBearerToken:
    """An existing OpenID Connect access token, which is valid for `expires_in` seconds.

    If `refresh_token` is given, the client refreshes the access token. Otherwise the client sends the access token
    until the server rejects it.

    `access_token` may be a function that returns the current token. The client calls it for each request, and ignores
    `expires_in`. For `AsyncClient`, it may be a coroutine function.
    """

    access_token: str | Any = field(repr=False)
    expires_in: int = 60
    refresh_token: str | None = field(default=None, repr=False)

    def __init__(self, access_token: Secret, expires_in: int = 60, refresh_token: str | None = None) -> None:
        self.access_token = access_token
        self.expires_in = expires_in
        self.refresh_token = refresh_token
        del access_token, refresh_token  # the traceback of a failed check would show them
        self.__post_init__()

    def __post_init__(self) -> None:
        if callable(self.access_token) and self.refresh_token is not None:
            raise ValueError("access_token is a function, which has to refresh the token itself: omit refresh_token")
        if self.expires_in and self.expires_in < 0:
            Warnings.auth_negative_expiration_time(self.expires_in)


@dataclass
class AuthClientPassword:
    """User name and password for a login at the identity provider.

    `scope` is a list of scopes, or a text with spaces between them. Many providers return a refresh token only for the
    scope "offline_access".
    """

    username: str
    password: str = field(repr=False)
    scope: SCOPES | None = None

    @property
    def scope_list(self) -> list[str]:
        """The scopes as a list."""
        return _scope_list(self.scope)


@dataclass
class AuthClientCredentials:
    """The client secret of an application for a login at the identity provider.

    `scope` is a list of scopes, or a text with spaces between them. Azure needs none.

    The client sends the secret either in the form body or with HTTP Basic authentication. It uses the method that the
    identity provider's discovery document lists. If the document lists both methods or neither, the client tries the
    form body first, and then HTTP Basic authentication.
    """

    client_secret: str = field(repr=False)
    scope: SCOPES | None = None

    @property
    def scope_list(self) -> list[str]:
        """The scopes as a list."""
        return _scope_list(self.scope)


OidcAuth: TypeAlias = AuthBearerToken | AuthClientPassword | AuthClientCredentials
AuthCredentials: TypeAlias = OidcAuth | AuthApiKey


def _scope_list(scope: SCOPES | None) -> list[str]:
    if scope is None:
        return []
    return scope.split() if isinstance(scope, str) else list(scope)
