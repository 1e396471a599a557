"""Errors that become the server's answer to a request. The server has four shapes of error bodies.

| error                             | body                                              |
|-----------------------------------|---------------------------------------------------|
| `Refusal`                         | `{"error": [{"message": "..."}]}`                 |
| `schema_refused`                  | the same with `"allowed": null`                   |
| `router`: path, JSON, credentials | `{"code": 404, "message": "..."}`                 |
| `invalid`: formats and enums      | `{"code": 601, "message": "..."}` with status 422 |
"""

from __future__ import annotations

from typing import Any, TypeVar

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
