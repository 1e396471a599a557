"""Requests to an OpenID Connect identity provider, written as steps without I/O. Errors and logs show no secrets."""

import base64
import ipaddress
import logging
import time
from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import dataclass
from typing import Any, Self
from urllib.parse import unquote_plus, urlencode, urljoin, urlsplit

from weaviate.connect.encoding import ServerUrl
from weaviate.connect.flow import Send, Steps
from weaviate.connect.header_functions import CredentialsUnavailableError
from weaviate.connect.operations import object_or_none
from weaviate.connect.retry import TRANSIENT_STATUSES
from weaviate.connect.transport import AsyncTransport, Deadline, Request, Response, Transport
from weaviate.exceptions import SNIPPET_LENGTH, AuthenticationFailedException, ResponseCannotBeDecodedException

type TransportFactory = Callable[[ServerUrl], Transport | AsyncTransport]

type Form = tuple[tuple[str, str], ...]

MAX_RESPONSE_BYTES = 2**20
_LEAST_SECONDS = 10.0
_MAX_REDIRECTS = 5
_ACCEPT = ("accept", "application/json")
_FORM = ("content-type", "application/x-www-form-urlencoded")
_PUBLIC_FIELDS = frozenset({"grant_type", "username", "scope", "client_id"})
_ERRORS_OF_GRANTS = ("invalid_grant", "invalid_scope", "unsupported_grant_type")
"""The errors that are not about the client secret. For that, providers use many other codes, or none."""

_LOG = logging.getLogger("weaviate")


class GrantRefusedError(AuthenticationFailedException):
    """The identity provider rejected the credentials or the refresh token."""


class ClientRefusedError(GrantRefusedError):
    """The identity provider may have rejected the client secret, or the way in which it was sent."""


@dataclass(frozen=True, slots=True)
class Endpoint:
    """The URL of an identity provider: the origin to connect to, and the path with its query."""

    origin: ServerUrl
    target: str

    @classmethod
    def parse(cls, url: Any, name: str, server: ServerUrl) -> Self:
        """Parse a URL that the Weaviate `server` or its identity provider has sent. `name` describes it in errors.

        Raises `AuthenticationFailedException` if the URL is invalid or is not safe for credentials: it uses http
        although the server uses https, or it is a local address although the server is remote.
        """
        try:
            endpoint = cls._split(url, name)
        except ValueError as error:
            raise AuthenticationFailedException(f"invalid login of Weaviate at {server}: {error}") from None
        if server.scheme == "https" and endpoint.origin.scheme != "https":
            raise AuthenticationFailedException(
                f"the {name} {endpoint} of Weaviate at {server} must use https: correct the OIDC issuer of the server"
            )
        if _is_local(endpoint.origin.host) and not _is_local(server.host):
            raise AuthenticationFailedException(
                f"the {name} {endpoint} of Weaviate at {server} is an address of this machine: correct the OIDC issuer "
                "of the server"
            )
        return endpoint

    @classmethod
    def _split(cls, url: Any, name: str) -> Self:
        if not isinstance(url, str):
            raise ValueError(f"it has no {name}")  # noqa: TRY004 - not an argument
        parts = urlsplit(url)
        if "#" in url or "@" in parts.netloc or not all("!" <= char <= "~" for char in url):
            raise ValueError(f"the URL of the {name} contains a user, a fragment or invalid characters")
        origin = ServerUrl.parse(f"{parts.scheme}://{parts.netloc}", f"the {name}")
        path = parts.path or "/"
        return cls(origin, f"{path}?{parts.query}" if parts.query else path)

    def redirected(self, location: str, server: ServerUrl) -> Self:
        """Return the target of a redirect. It must be safe as in `parse`, and must not leave https."""
        with suppress(ValueError):  # `parse` reports it
            location = urljoin(str(self), location)
        target = self.parse(location, "OpenID configuration", server)
        if self.origin.scheme == "https" and target.origin.scheme != "https":
            raise AuthenticationFailedException(f"login failed: {self} redirects to {target}, which must use https")
        return target

    @property
    def path(self) -> str:
        """The path without its query."""
        return self.target.partition("?")[0]

    def __str__(self) -> str:
        return f"{self.origin}{self.path}"


def _is_local(host: str) -> bool:
    """Return True for localhost, and for loopback, link-local and unspecified addresses.

    These hosts mean a different machine depending on who connects to them.
    """
    name = host.rstrip(".").lower()
    if name == "localhost" or name.endswith(".localhost"):
        return True
    try:
        address = ipaddress.ip_address(name.partition("%")[0])
    except ValueError:
        return False
    address = getattr(address, "ipv4_mapped", None) or address
    return address.is_loopback or address.is_link_local or address.is_unspecified


@dataclass(frozen=True, slots=True)
class IdentityProvider:
    """Sends requests to an identity provider, with none of the client's headers.

    A request may take the client's `connect_timeout`, and at least 10 seconds. Each of its steps may take half of that.
    The read timeout would be too long, because a call waits for a refresh although its token is still valid.
    """

    transports: TransportFactory
    clock: Callable[[], float] = time.monotonic
    connect_timeout: float = 0

    def get(self, endpoint: Endpoint, server: ServerUrl) -> Steps[dict[str, Any]]:
        """Return the JSON object at a URL. Follows redirects to URLs that are safe for a login at `server`."""
        for _ in range(_MAX_REDIRECTS + 1):
            request = Request("GET", endpoint.target, (_ACCEPT,), template=endpoint.path)
            response = yield from self._send(endpoint, request)
            location = response.headers.get("location")
            if not location or not 300 <= response.status_code < 400:
                return _document(response, endpoint)
            endpoint = endpoint.redirected(location, server)
        raise AuthenticationFailedException(f"login failed: too many redirects to {endpoint}")

    def post(self, endpoint: Endpoint, form: Form, *, basic: bool = False) -> Steps[dict[str, Any]]:
        """Post a form and return the JSON object of the response. Raises `GrantRefusedError` if it is rejected.

        With `basic`, the client id and secret are sent in an HTTP Basic authorization header instead of the form.
        """
        login: Form = ()
        sent = form
        if basic:
            login = (("authorization", _basic_authorization(dict(form))),)
            sent = tuple(item for item in form if item[0] not in {"client_id", "client_secret"})
        request = Request("POST", endpoint.target, (_ACCEPT, _FORM, *login), _encode_form(sent), endpoint.path)
        response = yield from self._send(endpoint, request)
        if response.status_code in {400, 401, 403}:
            reason = _reason(response, form)
            kind = GrantRefusedError if _error_code(response) in _ERRORS_OF_GRANTS else ClientRefusedError
            raise kind(f"login failed: {endpoint} responded with status {response.status_code}{reason}")
        return _document(response, endpoint)

    def _send(self, endpoint: Endpoint, request: Request) -> Steps[Response]:
        started, total = self.clock(), max(self.connect_timeout, _LEAST_SECONDS)
        limits = Deadline(total / 2, total / 2, started + total, self.clock, total)
        try:
            response: Response | None = yield Send(self.transports(endpoint.origin), request, limits)
        except ResponseCannotBeDecodedException:
            response = None
        if response is None or len(response.content) > MAX_RESPONSE_BYTES:  # not shown, it may begin with a token
            raise AuthenticationFailedException(f"the response of {endpoint} is larger than {MAX_RESPONSE_BYTES} bytes")
        milliseconds = (self.clock() - started) * 1000
        _LOG.debug("%s %s %s %.1f ms", request.method, endpoint, response.status_code, milliseconds)
        return response


def _encode_form(form: Form) -> bytes:
    try:
        return urlencode(form).encode()
    except UnicodeEncodeError:
        pass  # its message would show the secret
    raise ValueError("user name, password or scope contain a lone surrogate, which can't be sent")


def _basic_authorization(fields: Mapping[str, str]) -> str:
    """Return the HTTP Basic header value for a client id and secret, both form-encoded (RFC 6749, 2.3.1)."""
    login = b":".join(_encode_form((("", fields[name]),))[1:] for name in ("client_id", "client_secret"))
    return f"Basic {base64.b64encode(login).decode()}"


def _document(response: Response, endpoint: Endpoint) -> dict[str, Any]:
    if response.status_code != 200:
        hint = ", redirects are not followed" if 300 <= response.status_code < 400 else ""
        may_pass = response.status_code in TRANSIENT_STATUSES or response.status_code >= 500
        kind = CredentialsUnavailableError if may_pass else AuthenticationFailedException
        raise kind(f"login failed: {endpoint} responded with status {response.status_code}{hint}")
    value = object_or_none(response)
    if value is None:
        raise AuthenticationFailedException(f"login failed: the response of {endpoint} is not a JSON object")
    return value


def _error_code(response: Response) -> object:
    return (object_or_none(response) or {}).get("error")


def _reason(response: Response, form: Form) -> str:
    """Return the provider's error text as a suffix for a message, or "" if the text contains a secret from `form`."""
    fields = object_or_none(response) or {}
    text = ": ".join(str(fields[name]) for name in ("error", "error_description") if name in fields)
    secrets = [value for name, value in form if value and name not in _PUBLIC_FIELDS]
    if not text or any(secret in shown for secret in secrets for shown in (text, unquote_plus(text))):
        return ""
    return f", {text[:SNIPPET_LENGTH]!r}"
