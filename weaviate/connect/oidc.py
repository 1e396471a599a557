"""OpenID Connect: discovery of the identity provider, token requests, and token refresh. No I/O of its own."""

import math
import os
import time
from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import dataclass, field, replace
from typing import Any, Self

from weaviate._core.arguments import check_type
from weaviate.auth import AuthBearerToken, AuthClientCredentials, AuthClientPassword, OidcAuth
from weaviate.connect.authentication import bearer
from weaviate.connect.encoding import ServerUrl
from weaviate.connect.flow import Detached, Pause, Steps
from weaviate.connect.identity_provider import (
    ClientRefusedError,
    Endpoint,
    Form,
    GrantRefusedError,
    IdentityProvider,
    TransportFactory,
)
from weaviate.connect.retry import backoff
from weaviate.connect.transport import Deadline
from weaviate.exceptions import (
    AuthenticationFailedException,
    MissingScopeException,
    WeaviateConnectionError,
    WeaviateTimeoutError,
)
from weaviate.types import is_list
from weaviate.warnings import Warnings

_REFRESH_MARGIN = 30.0
_LONGEST_WAIT = 60.0
_FREE_REFUSALS = 3
"""The number of tokens that the server may reject before the client backs off between token requests."""

_AZURE = "login.microsoftonline.com"


def log_in(
    credentials: OidcAuth,
    configuration: Mapping[str, Any],
    server: ServerUrl,
    transports: TransportFactory,
    *,
    clock: Callable[[], float] = time.monotonic,
    connect_timeout: float = 0,
) -> Steps[Login]:
    """Log in at the server's identity provider, and return a `Login` that holds and refreshes the access token.

    `configuration` is the server's answer to `/.well-known/openid-configuration`. Raises
    `AuthenticationFailedException` or `MissingScopeException` if the login fails.
    """
    if isinstance(credentials, AuthBearerToken) and not credentials.refresh_token:
        Warnings.auth_no_refresh_token(_seconds(credentials.expires_in))
        return Login(None, Token(bearer(credentials.access_token, "AuthBearerToken.access_token")), clock=clock)
    client_id = configuration.get("clientId")
    if not isinstance(client_id, str) or not client_id:
        raise AuthenticationFailedException(
            f"the OpenID Connect configuration of Weaviate at {server} has no clientId: "
            "set AUTHENTICATION_OIDC_CLIENT_ID on the server"
        )
    metadata_url = Endpoint.parse(configuration.get("href"), "OpenID configuration", server)
    provider = IdentityProvider(transports, clock, connect_timeout)
    metadata = yield from provider.get(metadata_url, server)
    endpoint = Endpoint.parse(metadata.get("token_endpoint"), "token endpoint", server)
    scopes = _scopes(configuration.get("scopes"))
    if isinstance(credentials, AuthBearerToken):
        issuer = TokenIssuer(provider, endpoint, None, (("client_id", client_id),))
        header = bearer(credentials.access_token, "AuthBearerToken.access_token")
        token = Token.issue(header, credentials.refresh_token, credentials.expires_in, clock())
    else:
        form = _credentials_form(credentials, client_id, scopes, endpoint)
        issuer = TokenIssuer(provider, endpoint, *form)
        if isinstance(credentials, AuthClientCredentials):
            issuer, token = yield from _log_in_client(issuer, metadata.get("token_endpoint_auth_methods_supported"))
        else:
            token = yield from issuer.log_in()
        if isinstance(credentials, AuthClientPassword) and token.refresh_token is None:
            Warnings.auth_no_refresh_token(_seconds(token.lifetime))
    return Login(issuer, token, clock=clock)


def _log_in_client(issuer: TokenIssuer, methods: Any) -> Steps[tuple[TokenIssuer, Token]]:
    """Log in with a client secret. Return the token, and an issuer that sends the secret in the way that worked.

    The secret is sent in the form or in an HTTP Basic header. `methods` lists the ways that the provider advertises. If
    it advertises both or neither, the form is tried first.
    """
    named = methods if is_list(methods) else []
    in_form, in_header = "client_secret_post" in named, "client_secret_basic" in named
    if in_form or not in_header:
        try:
            return issuer, (yield from issuer.log_in())
        except ClientRefusedError:
            if in_form and not in_header:
                raise
    issuer = replace(issuer, uses_basic=True)
    return issuer, (yield from issuer.log_in())


def _seconds(lifetime: float | None) -> str:
    return "unknown" if lifetime is None else f"{lifetime} s"


def _scopes(value: Any) -> list[str]:
    if isinstance(value, str):
        return value.split()
    items = value if is_list(value) else []
    return [item for item in items if isinstance(item, str)]


def _credentials_form(
    credentials: AuthClientPassword | AuthClientCredentials, client_id: str, scopes: list[str], endpoint: Endpoint
) -> tuple[Form, Form | None]:
    """Return the form that requests a token with these credentials, and the extra fields of a refresh request.

    The second value is None for client credentials, which don't use refresh tokens (RFC 6749).
    """
    scopes = [*scopes, *credentials.scope_list]
    azure = endpoint.origin.host == _AZURE
    client = ("client_id", client_id)
    if isinstance(credentials, AuthClientPassword):
        if azure:
            raise AuthenticationFailedException(
                "Azure does not support a login by user name and password: use AuthClientCredentials, or "
                "AuthBearerToken with an existing token"
            )
        ending = (("scope", " ".join(scopes)), client) if scopes else (client,)
        username = check_type(credentials.username, str, "AuthClientPassword.username")
        password = check_type(credentials.password, str, "AuthClientPassword.password")
        return (("grant_type", "password"), ("username", username), ("password", password), *ending), ending
    if not scopes:
        if not azure:
            raise MissingScopeException(
                "client credentials need a scope: pass AuthClientCredentials(secret, scope=...), or set "
                "AUTHENTICATION_OIDC_SCOPES on the server"
            )
        scopes = [f"{client_id}/.default"]
    secret = check_type(credentials.client_secret, str, "AuthClientCredentials.client_secret")
    scope = ("scope", " ".join(scopes))
    return (("grant_type", "client_credentials"), scope, client, ("client_secret", secret)), None


class Login:
    """The access token of an OpenID Connect login, which is refreshed on demand by one thread or task at a time.

    Other threads and tasks keep using the current token until it expires. A refresh continues even if the request that
    started it is canceled, because the provider may already have replaced the refresh token.

    After a failed refresh, the login backs off for 1 to 60 seconds. The first failure emits the warning Con001. An
    unpickled login uses its token until the server rejects it.
    """

    def __init__(
        self, issuer: TokenIssuer | None, token: Token, *, clock: Callable[[], float] = time.monotonic
    ) -> None:
        self._issuer = issuer
        self._token = token
        self._clock = clock
        self._reset()

    @property
    def outage(self) -> WeaviateConnectionError | None:
        """The error of the last refresh, if the identity provider was unavailable."""
        return self._failure if isinstance(self._failure, WeaviateConnectionError) else None

    def header(self, deadline: Deadline) -> Steps[str]:
        """Return the authorization header. Refreshes a token that expires soon."""
        token, now = self._token, self._clock()
        if not token.is_due(now):
            return token.header
        expired = token.is_expired(now)
        yield from self._refresh(token, deadline, wait=expired)
        token = self._token
        if not expired or not token.is_expired(self._clock()):
            return token.header
        if self._failure is not None:
            raise type(self._failure)(str(self._failure))
        raise WeaviateTimeoutError("the access token has expired, and its refresh timed out")

    def renew(self, refused: str, deadline: Deadline) -> Steps[bool]:
        """Refresh the token after the server answered the authorization header `refused` with status 401.

        Return True if a different token is available now, so that the request is worth sending again.
        """
        token = self._token
        if token.header == refused:
            if self._clock() - token.issued_at > 2 * _LONGEST_WAIT:
                self._refusals.reset()
            yield from self._refresh(token, deadline, wait=True, is_refused=True)
        return self._token.header != refused

    def __getstate__(self) -> dict[str, Any]:
        token = Token(self._token.header, self._token.refresh_token)  # its times are those of this process's clock
        return {"_issuer": self._issuer, "_token": token, "_clock": self._clock}

    def __setstate__(self, state: dict[str, Any]) -> None:
        self.__dict__.update(state)
        self._reset()

    def _reset(self) -> None:
        self._failures = _Backoff()
        self._failure: AuthenticationFailedException | WeaviateConnectionError | None = None
        self._refusals = _Backoff(free=_FREE_REFUSALS)
        self._unreported: list[Exception] = []
        self._turns: dict[int, object] = {}  # a refresh lock per pid: a forked child lacks the holding thread

    def _refresh(self, token: Token, deadline: Deadline, *, wait: bool, is_refused: bool = False) -> Steps[None]:
        """Refresh `token` in the background, and wait for that refresh until the deadline.

        If another request is already refreshing the token, wait for it only if `wait` is True. `is_refused` means that
        the server rejected the token.
        """
        while self._issuer is not None and self._may_replace(token, is_refused=is_refused):
            if os.getpid() not in self._turns:
                yield Detached(self._replace(self._issuer, token, is_refused=is_refused), deadline.remaining())
            elif wait:
                yield Pause(0.01)
            if not wait or deadline.remaining() == 0:
                break
        with suppress(IndexError):  # warn in the caller's thread, so that the warning shows the user's line
            Warnings.token_refresh_failed(self._unreported.pop())

    def _may_replace(self, token: Token, *, is_refused: bool) -> bool:
        """Return True if `token` is still the current token, and the login is not backing off."""
        now = self._clock()
        return self._token is token and self._failures.allows(now) and (not is_refused or self._refusals.allows(now))

    def _replace(self, issuer: TokenIssuer, token: Token, *, is_refused: bool) -> Steps[None]:
        """Request and store a new token, unless another thread or task of this process is already doing so."""
        me, now = object(), self._clock()
        if self._turns.setdefault(os.getpid(), me) is not me:
            return
        try:
            if self._may_replace(token, is_refused=is_refused):
                renewed = yield from issuer.renew(token)
                if is_refused:
                    self._refusals.add(now)
                self._token, self._failure = renewed, None
                self._failures.reset()
        except (AuthenticationFailedException, WeaviateConnectionError) as error:
            self._failure = type(error)(str(error))  # without its traceback, whose frames hold the credentials
            if not self._failures.count:
                self._unreported.append(self._failure)
            self._failures.add(self._clock())
        finally:
            self._turns.pop(os.getpid(), None)


class _Backoff:
    """Exponential backoff of 1, 2, 4 and up to 60 seconds. The first `free` attempts cause no wait."""

    def __init__(self, free: int = 0) -> None:
        self.count = 0
        self._free = free
        self._until = 0.0

    def allows(self, now: float) -> bool:
        return self.count <= self._free or now >= self._until

    def add(self, now: float) -> None:
        self._until = now + backoff(max(0, self.count - self._free) + 1, 1.0, _LONGEST_WAIT)
        self.count += 1

    def reset(self) -> None:
        self.count = 0


@dataclass(frozen=True, slots=True)
class Token:
    """An access token. Its times come from a monotonic clock, and are None if the lifetime is unknown."""

    header: str = field(repr=False)
    refresh_token: str | None = field(default=None, repr=False)
    issued_at: float = 0.0
    due_at: float | None = None
    expires_at: float | None = None

    @classmethod
    def issue(cls, header: str, refresh_token: str | None, lifetime: float | None, now: float) -> Self:
        """Create a token that is valid for `lifetime` seconds from `now`.

        The token is due for a refresh 30 seconds before it expires, or after half its lifetime if that is later.
        """
        if lifetime is None:
            return cls(header, refresh_token, now)
        margin = min(_REFRESH_MARGIN, max(0.0, lifetime) / 2)
        return cls(header, refresh_token, now, due_at=now + lifetime - margin, expires_at=now + lifetime)

    @classmethod
    def read(cls, document: Mapping[str, Any], previous_refresh_token: str | None, now: float) -> Self:
        """Read the response of a token endpoint. Without a new refresh token, the previous one remains valid."""
        access_token, refresh_token = document.get("access_token"), document.get("refresh_token")
        if not isinstance(access_token, str) or not access_token:
            raise AuthenticationFailedException("the response of the identity provider has no access_token")
        if not isinstance(refresh_token, str) or not refresh_token:
            refresh_token = previous_refresh_token
        try:
            header = bearer(access_token, "the identity provider's access_token")
        except ValueError as error:
            raise AuthenticationFailedException(str(error)) from None
        return cls.issue(header, refresh_token, _lifetime(document.get("expires_in")), now)

    @property
    def lifetime(self) -> int | None:
        """The lifetime in seconds, None if it is unknown."""
        return None if self.expires_at is None else round(self.expires_at - self.issued_at)

    def is_due(self, now: float) -> bool:
        """Return True if it is time to refresh the token."""
        return self.due_at is not None and now >= self.due_at

    def is_expired(self, now: float) -> bool:
        """Return True if the token has expired."""
        return self.expires_at is not None and now >= self.expires_at


def _lifetime(expires_in: Any) -> float | None:
    if isinstance(expires_in, bool) or not isinstance(expires_in, (int, float, str)):
        return None
    try:
        seconds = float(expires_in)  # some providers send a string
    except ValueError, OverflowError:
        return None
    return seconds if math.isfinite(seconds) and seconds > 0 else None


@dataclass(frozen=True, slots=True)
class TokenIssuer:
    """Requests tokens for one login from a token endpoint.

    `login_form` is the form with the credentials, or None for an `AuthBearerToken`. `refresh_fields` are sent with a
    refresh token, and are None if refresh tokens are not used. `uses_basic` sends the client secret by HTTP Basic.
    """

    provider: IdentityProvider
    endpoint: Endpoint
    login_form: Form | None = field(repr=False)
    refresh_fields: Form | None = field(repr=False)
    uses_basic: bool = False

    def log_in(self) -> Steps[Token]:
        """Request a token with the credentials."""
        if self.login_form is None:
            raise AuthenticationFailedException("the access token has expired: pass a new AuthBearerToken")
        return (yield from self._request(self.login_form, None))

    def renew(self, token: Token) -> Steps[Token]:
        """Request a new token with the refresh token. If that is missing or rejected, log in with the credentials."""
        if self.refresh_fields is None or token.refresh_token is None:
            return (yield from self.log_in())
        form = (("grant_type", "refresh_token"), ("refresh_token", token.refresh_token), *self.refresh_fields)
        try:
            return (yield from self._request(form, token.refresh_token))
        except GrantRefusedError:
            if self.login_form is None:
                raise
        return (yield from self.log_in())

    def _request(self, form: Form, refresh_token: str | None) -> Steps[Token]:
        now = self.provider.clock()
        answer = yield from self.provider.post(self.endpoint, form, basic=self.uses_basic)
        return Token.read(answer, refresh_token, now)
