"""A request as handlers see it, their answer, and the errors that become one."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any, TypeVar

if TYPE_CHECKING:
    from collections.abc import Mapping


# Errors that become the server's answer to a request. The server has four shapes of error bodies.
#
# | error                             | body                                              |
# |-----------------------------------|---------------------------------------------------|
# | `Refusal`                         | `{"error": [{"message": "..."}]}`                 |
# | `schema_refused`                  | the same with `"allowed": null`                   |
# | `router`: path, JSON, credentials | `{"code": 404, "message": "..."}`                 |
# | `invalid`: formats and enums      | `{"code": 601, "message": "..."}` with status 422 |


T = TypeVar("T")


class ProductionWarning(UserWarning):
    """Local mode has given the right result, but a real server has a fault in this case and gives another one."""


class ServerError(Exception):
    """An answer with an error status. `body` is JSON, None for an empty body."""

    def __init__(self, status: int, body: Any = None) -> None:
        super().__init__(status, body)
        self.status = status
        self.body = body


class Refusal(ServerError):
    """An error with a message."""

    def __init__(self, message: str, status: int = 422) -> None:
        super().__init__(status, {"error": [{"message": message}]})
        self.message = message


def router(status: int, message: str) -> ServerError:
    """Return the error of a request that no handler can read."""
    return ServerError(status, {"code": status, "message": message})


def invalid(code: int, message: str) -> ServerError:
    """Return the error of a value with the wrong format."""
    return ServerError(422, {"code": code, "message": message})


def schema_refused(message: str) -> ServerError:
    """Return the error of a change of the schema."""
    return ServerError(422, {"allowed": None, "error": [{"message": message}]})


def empty(status: int) -> ServerError:
    """Return an error without a body."""
    return ServerError(status)


def or_404(value: T | None) -> T:
    """Return what a path names. If it does not exist, the answer has status 404 and no body."""
    if value is None:
        raise empty(404)
    return value


class DepthRefusal(Refusal):
    """The error of a request that is nested too deeply."""

    def __init__(self) -> None:
        super().__init__("the request is nested too deeply: local mode takes 95 levels")


def depth_refused(error: Exception) -> DepthRefusal | None:
    """Return a refusal if an error comes from the depth of a request, in Python or in orjson."""
    is_too_deep = isinstance(error, RecursionError) or str(error) == "Recursion limit reached"
    return DepthRefusal() if is_too_deep else None


def lacking(what: str) -> str:
    """Return the message for a feature that only a real server has."""
    return f"local mode does not have {what}: connect to a real Weaviate server for it"


# What a handler takes and returns.


CONSISTENCY_LEVELS = ("ONE", "QUORUM", "ALL")


@dataclass(frozen=True, slots=True)
class LocalResponse:
    """A status and a JSON body, None for an empty body."""

    status: int
    body: Any = None
    headers: Mapping[str, str] = field(default_factory=dict[str, str])


@dataclass(frozen=True, slots=True)
class LocalRequest:
    """The parameters of the path, the parameters of the query, and the decoded body."""

    path: Mapping[str, str]
    query: Mapping[str, str]
    body: Any = None

    def integer(self, name: str) -> int | None:
        """Return an integer of the query, or None if it is missing."""
        text = self.query.get(name)
        if not text:
            return None
        digits = text.removeprefix("-").removeprefix("+")
        if not (digits.isascii() and digits.isdigit() and -(2**63) <= int(text) < 2**63):
            raise invalid(601, f"{name} must be an integer, '{text}' was given")
        return int(text)

    def listed(self, name: str) -> list[str]:
        """Return a list of the query, whose items are separated by commas."""
        text = self.query.get(name, "")
        return text.split(",") if text else []

    @property
    def tenant(self) -> str:
        """The tenant of the query, "" if it is missing."""
        return self.query.get("tenant", "")

    def check_consistency(self) -> None:
        """Check that the consistency level exists. With one node, all levels are equal."""
        level = self.query.get("consistency_level")
        if level and level not in CONSISTENCY_LEVELS:
            raise Refusal(f"consistency_level must be one of {', '.join(CONSISTENCY_LEVELS)}, '{level}' was given", 400)
