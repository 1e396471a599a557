"""The request and response types of local mode's handlers, and the exceptions that become error responses."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

VERSION = "1.41.3"
"""The server version that local mode behaves like."""


# Errors that become the server's answer to a request. The server has four shapes of error bodies.
#
# | error                             | body                                              |
# |-----------------------------------|---------------------------------------------------|
# | `Refusal`                         | `{"error": [{"message": "..."}]}`                 |
# | `schema_refused`                  | the same with `"allowed": null`                   |
# | `router`: path, JSON, credentials | `{"code": 404, "message": "..."}`                 |
# | `invalid`: formats and enums      | `{"code": 601, "message": "..."}` with status 422 |


class ServerError(Exception):
    """An exception that becomes an HTTP error response. `body` is the JSON body, or None for an empty body."""

    def __init__(self, status: int, body: Any = None) -> None:
        super().__init__(status, body)
        self.status = status
        self.body = body


class Refusal(ServerError):
    """An error response with a message in Weaviate's usual format. The status is 422 by default."""

    def __init__(self, message: str, status: int = 422) -> None:
        super().__init__(status, {"error": [{"message": message}]})
        self.message = message


def router(status: int, message: str) -> ServerError:
    """Return the error for a request that fails before it reaches a handler: wrong path, JSON or credentials."""
    return ServerError(status, {"code": status, "message": message})


def invalid(code: int, message: str) -> ServerError:
    """Return a 422 error for a value with the wrong format. `code` is the server's validation code, such as 601."""
    return ServerError(422, {"code": code, "message": message})


def schema_refused(message: str) -> ServerError:
    """Return the 422 error for a rejected schema change."""
    return ServerError(422, {"allowed": None, "error": [{"message": message}]})


def or_404[T](value: T | None) -> T:
    """Return `value`. If it is None, raise an error with status 404 and no body."""
    if value is None:
        raise ServerError(404)
    return value


class DepthRefusal(Refusal):
    """The error of a request that is nested too deeply."""

    def __init__(self) -> None:
        super().__init__("the request is nested too deeply: local mode takes 95 levels")


def depth_refused(error: Exception) -> DepthRefusal | None:
    """Return a `DepthRefusal` if `error` is a recursion error of Python or orjson, and None otherwise."""
    is_too_deep = isinstance(error, RecursionError) or str(error) == "Recursion limit reached"
    return DepthRefusal() if is_too_deep else None


def lacking(what: str) -> str:
    """Return the error message that says that local mode lacks the feature `what`, which a real server has."""
    return f"local mode does not have {what}: connect to a real Weaviate server for it"


# The request and response types of handlers.


CONSISTENCY_LEVELS = ("ONE", "QUORUM", "ALL")


@dataclass(frozen=True, slots=True)
class LocalResponse:
    """A handler's response: a status, a JSON body or None for an empty body, and headers."""

    status: int
    body: Any = None
    headers: Mapping[str, str] = field(default_factory=dict[str, str])


@dataclass(frozen=True, slots=True)
class LocalRequest:
    """A request as a handler gets it: path parameters, query string parameters, and the decoded JSON body."""

    path: Mapping[str, str]
    query: Mapping[str, str]
    body: Any = None

    def integer(self, name: str) -> int | None:
        """Return a query string parameter as an integer, or None if it is missing.

        Raises status 422 if it is invalid.
        """
        text = self.query.get(name)
        if not text:
            return None
        digits = text.removeprefix("-").removeprefix("+")
        if not (digits.isascii() and digits.isdigit() and -(2**63) <= int(text) < 2**63):
            raise invalid(601, f"{name} must be an integer, '{text}' was given")
        return int(text)

    def listed(self, name: str) -> list[str]:
        """Return the items of a comma-separated query string parameter."""
        text = self.query.get(name, "")
        return text.split(",") if text else []

    @property
    def tenant(self) -> str:
        """The query string parameter `tenant`, or "" if it is missing."""
        return self.query.get("tenant", "")

    def check_consistency(self) -> None:
        """Raise status 400 if `consistency_level` is invalid. With one node, all valid levels have the same effect."""
        level = self.query.get("consistency_level")
        if level and level not in CONSISTENCY_LEVELS:
            raise Refusal(f"consistency_level must be one of {', '.join(CONSISTENCY_LEVELS)}, '{level}' was given", 400)
