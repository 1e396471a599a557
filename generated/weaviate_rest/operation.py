# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

"""An operation of the REST API as data, and the protocol of the transport that sends it."""

from collections.abc import Callable, Mapping, Sequence
from typing import Any, Protocol

type QueryValue = str | int | float | bool | Sequence[str] | Sequence[int] | Sequence[float]


class Operation[T]:
    """A request, and the function that reads its response. Immutable.

    The transport encodes names and values. A list in `query` is one value, joined by commas. `body` is a model, a list
    of models, JSON, or None. `parse` takes one of the statuses in `success` and the decoded JSON of the response, or
    None. It raises `ValueError` if the response has the wrong type.
    """

    __slots__ = ("body", "headers", "method", "operation_id", "parse", "path", "path_values", "query", "success")

    operation_id: str
    method: str
    path: str
    path_values: Mapping[str, str]
    query: Mapping[str, QueryValue]
    headers: Mapping[str, str | bool | int]
    body: object
    success: tuple[int, ...]
    parse: Callable[[int, Any], T]

    def __init__(
        self,
        *,
        operation_id: str,
        method: str,
        path: str,
        path_values: Mapping[str, str],
        query: Mapping[str, QueryValue],
        headers: Mapping[str, str | bool | int],
        body: object,
        success: tuple[int, ...],
        parse: Callable[[int, Any], T],
    ) -> None:
        put = object.__setattr__
        put(self, "operation_id", operation_id)
        put(self, "method", method)
        put(self, "path", path)
        put(self, "path_values", path_values)
        put(self, "query", query)
        put(self, "headers", headers)
        put(self, "body", body)
        put(self, "success", success)
        put(self, "parse", parse)

    def __setattr__(self, name: str, value: object) -> None:
        raise AttributeError(f"{name!r} cannot be set: operations are immutable")

    def __delattr__(self, name: str) -> None:
        raise AttributeError(f"{name!r} cannot be deleted: operations are immutable")

    def __repr__(self) -> str:
        return f"<Operation {self.operation_id}: {self.method} {self.path}>"


class Transport(Protocol):
    """Sends operations for `RestApi`: encodes them, raises errors, and returns the result of `parse`."""

    def execute[T](self, operation: Operation[T]) -> T: ...


class AsyncTransport(Protocol):
    """`Transport` for `AsyncRestApi`."""

    async def execute[T](self, operation: Operation[T]) -> T: ...


def expect(operation_id: str, status: int, value: Any, kind: type) -> Any:
    """Return the value if it is a JSON object (`dict`) or array (`list`), else raise `ValueError`."""
    if not isinstance(value, kind):
        found = "has no body" if value is None else f"holds a {type(value).__name__}"
        due = "object" if kind is dict else "array"
        raise ValueError(f"{operation_id}: expected a JSON {due}, but the response with status {status} {found}")
    return value
