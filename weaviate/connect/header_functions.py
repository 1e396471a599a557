"""Credentials that change: keys, tokens and headers whose values come from functions of the user.

A result is used for one request, and only a batch keeps it until then. Errors show neither a result nor the text
of a function's exception, which may contain a secret.
"""

from collections.abc import Awaitable, Callable, Coroutine, Iterable, Mapping
from contextvars import ContextVar
from dataclasses import dataclass, field, replace
from typing import Any, Self

from weaviate._core.arguments import type_name
from weaviate.connect.caches import credential_in
from weaviate.connect.encoding import check_headers
from weaviate.connect.flow import Call, Steps
from weaviate.connect.retry import Outcome
from weaviate.connect.transport import Deadline, Request
from weaviate.exceptions import AuthenticationFailedException, WeaviateConnectionError

type Attempt = Callable[[Request, Deadline, int], Steps[Outcome]]

type Headers = tuple[tuple[str, str], ...]
type GivenHeaders = tuple[tuple[str, str | HeaderFunction], ...]

SENDER: ContextVar[object] = ContextVar("weaviate_sender", default=None)
"""A digest of the latest results in this thread or task. Caches use it, because a function may serve several users."""


class CredentialsUnavailableError(AuthenticationFailedException, WeaviateConnectionError):
    """The identity provider or a function has failed to supply credentials for now.

    It counts as a failed connection, so requests are retried and jobs wait.
    """

    sent = False


@dataclass(frozen=True, slots=True)
class HeaderFunction:
    """A function that returns the value of a header, or with `is_token` the token after "Bearer".

    `argument` names the function in errors.
    """

    function: Callable[[], object] = field(repr=False)
    argument: str
    is_token: bool = False

    def call(self, name: str) -> Steps[Headers]:
        """Call the function, and return the header `name`. Return no header if a header's function returns None."""
        try:
            value = yield Call(self.function)
        except AuthenticationFailedException:
            raise
        except Exception as error:
            raise CredentialsUnavailableError(f"the function for {self.argument} raised {type_name(error)}") from error
        if value is None and not self.is_token:
            return ()
        if not isinstance(value, str):
            raise self._invalid(_describe(value))
        if self.is_token and not value.strip():
            raise self._invalid("an empty text")
        try:
            return check_headers([(name, f"Bearer {value}" if self.is_token else value)])
        except ValueError:
            raise self._invalid("a text with control characters or non-ASCII characters") from None

    def _invalid(self, result: str) -> AuthenticationFailedException:
        return AuthenticationFailedException(f"the function for {self.argument} returned {result}")


def _describe(result: object) -> str:
    """Describe a result of the wrong type, and say how to correct it."""
    if isinstance(result, Coroutine):
        result.close()  # or Python warns that it was never awaited
    if isinstance(result, Awaitable):
        return "an awaitable: pass a plain function, or use AsyncClient"
    return f"{type_name(result)}: it must return str"


def check_given_headers(headers: Iterable[tuple[Any, Any]]) -> GivenHeaders:
    """Validate headers whose values are texts or functions, and return them with lowercase names."""
    checked: list[tuple[str, str | HeaderFunction]] = []
    for name, value in headers:
        ((lowercase, text),) = check_headers([(name, "" if callable(value) else value)])
        checked.append((lowercase, HeaderFunction(value, f"the header {name!r}") if callable(value) else text))
    return tuple(checked)


class HeaderSupply:
    """Adds the results of a connection's functions to each attempt of one request.

    `kept` has earlier results by the header's name. They are used in place of a call, and the batch renews them.
    """

    def __init__(
        self, functions: Iterable[tuple[str, HeaderFunction]], kept: Mapping[str, Headers] | None = None
    ) -> None:
        self._functions = dict(functions)
        self._kept = kept or {}
        self._prepared: Headers | AuthenticationFailedException | None = None

    def prepare(self) -> Steps[Self]:
        """Call the functions for the next attempt, unless that was done. An error is kept for that attempt."""
        if self._prepared is None:
            try:
                self._prepared = yield from self.call()
            except AuthenticationFailedException as error:
                self._prepared = error
        return self

    def call(self) -> Steps[Headers]:
        """Call the functions, set `SENDER`, and return the headers."""
        from hashlib import sha256

        SENDER.set(object())  # if a function fails, nothing in a cache belongs to this sender
        headers: Headers = ()
        for name, function in self._functions.items():
            headers += self._kept[name] if name in self._kept else (yield from function.call(name))
        SENDER.set(sha256(ascii(credential_in(headers)).encode()).digest())
        return headers

    def attempt(self, send: Attempt, request: Request, deadline: Deadline, number: int) -> Steps[Outcome]:
        """Send a request with the current headers. After status 401, send it once more if the key has changed since."""
        try:
            headers = yield from self._take()
            outcome = yield from send(_with_headers(request, headers), deadline, number)
            is_refused = not isinstance(outcome, WeaviateConnectionError) and outcome.status_code == 401
            if is_refused and "authorization" in self._functions and not self._kept:
                newer = yield from self.call()
                if newer != headers:
                    outcome = yield from send(_with_headers(request, newer), deadline, number)
        except CredentialsUnavailableError as error:
            return error.with_traceback(None)
        return outcome

    def _take(self) -> Steps[Headers]:
        prepared, self._prepared = self._prepared, None
        if isinstance(prepared, AuthenticationFailedException):
            raise prepared
        return (yield from self.call()) if prepared is None else prepared


def _with_headers(request: Request, headers: Headers) -> Request:
    return replace(request, headers=(*headers, *request.headers))  # the last value counts, so an operation's own wins
