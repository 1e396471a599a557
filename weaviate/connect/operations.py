"""The operations of the generated REST API, and checks of their responses.

Other modules import generated operations from here.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from datetime import datetime
from enum import Enum
from functools import cache
from importlib import import_module
from typing import TYPE_CHECKING, Any

from weaviate._core.arguments import release_numbers
from weaviate.connect.encoding import encode_json
from weaviate.connect.flow import Flow
from weaviate.connect.transport import Response
from weaviate.exceptions import (
    ResponseCannotBeDecodedException,
    ServerTooOldError,
    UnauthorizedException,
    UnexpectedStatusCodeException,
)
from weaviate.types import is_list, is_list_or_tuple, is_mapping, is_object

if TYPE_CHECKING:
    from weaviate_rest import AsyncRestApi as AsyncRestApi  # noqa: PLC0414
    from weaviate_rest import Operation as Operation  # noqa: PLC0414
    from weaviate_rest import RestApi as RestApi  # noqa: PLC0414
    from weaviate_rest.operation import QueryValue
    from weaviate_rest.operations import *  # noqa: F403

else:  # hidden from type checkers, which would accept every misspelled operation

    def __getattr__(name: str) -> Any:
        """Import an operation or a class at its first use, because a program needs only a few."""
        if name.startswith("_"):  # every `from ... import` asks for `__path__`
            raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
        value = getattr(import_module("weaviate_rest.operations" if name.islower() else "weaviate_rest"), name)
        globals()[name] = value
        return value


def typed_result[T](operation: Operation[T], context: str = "") -> Flow[T]:
    """Send an operation of the generated API, and parse its response. Errors start with `context`."""
    return _parsed(operation, (yield operation), context or f"{operation.method} {operation.path}")


def typed_or_none[T](operation: Operation[T], context: str) -> Flow[T | None]:
    """Send an operation and parse its response, like `typed_result`. Return None if the resource is not found."""
    response = yield operation
    return None if is_not_found(response) else _parsed(operation, response, context)


def is_not_found(response: Response) -> bool:
    """Return True if the server answered 404 because a resource does not exist.

    Return False for a 404 about an unknown endpoint, and for the 404 page of a proxy.
    """
    if response.status_code != 404:
        return False
    return not response.content.strip() or (
        "error" in (object_or_none(response) or {}) and "path /v1/" not in response.text
    )


def require_server(minimum: str, feature: str, version: str) -> None:
    """Raise `ServerTooOldError` if a server's version is below `minimum`. An unknown version counts as new.

    For a feature that was backported, `minimum` lists the first patch of each minor version, in order. For example,
    "1.30.9, 1.31.2" accepts 1.30.9 and 1.32.0, but not 1.31.0.
    """
    release, firsts = release_numbers(version), minimum.split(", ")
    needed = next((first for first in firsts if release[:2] <= release_numbers(first)[:2]), firsts[-1])
    if () < release < release_numbers(needed):
        raise ServerTooOldError(f"{feature} needs Weaviate {needed} or newer, the server is {version}")


def _parsed[T](operation: Operation[T], response: Response, context: str) -> T:
    expect(response, context, *operation.success)
    try:
        value = response.json() if response.content.strip() else None
        return operation.parse(response.status_code, value)
    except ValueError as error:
        raise ResponseCannotBeDecodedException(context, response) from error


def encoded(body: bytes) -> Any:
    """Return already encoded JSON unchanged, typed as `Any` so that generated operations accept it as a body."""
    return body


def message_call(method: str, message: Mapping[str, Any] | bytes) -> Operation[Any]:
    """Build the operation that calls a method of the message API, which is the gRPC API sent over HTTP.

    `message` is a dict, or bytes that are already encoded as protobuf.
    """
    return _operation_class()(
        operation_id=method,
        method="POST",
        path=f"/grpc-web/weaviate.v1.Weaviate/{method}",
        path_values={},
        query={},
        headers={},
        body=message,
        success=(200,),
        parse=lambda _, value: value,
    )


@cache
def _operation_class() -> type[Operation[Any]]:
    """Return the class `Operation`, which is imported at its first use.

    The result is cached, because an import statement takes as long as creating an operation.
    """
    from weaviate_rest.operation import Operation

    return Operation


def amended[T](
    operation: Operation[T],
    *,
    path: str | None = None,
    query: dict[str, QueryValue | None] | None = None,
    body: object = None,
) -> Operation[T]:
    """Return a copy of a generated operation with another path or body, or with additional query parameters."""
    from weaviate_rest.operation import Operation

    more = {name: value for name, value in (query or {}).items() if value is not None}
    if not more and path is None and body is None:
        return operation
    return Operation(
        operation_id=operation.operation_id,
        method=operation.method,
        path=operation.path if path is None else path,
        path_values=operation.path_values,
        query={**operation.query, **more},
        headers=operation.headers,
        body=operation.body if body is None else body,
        success=operation.success,
        parse=operation.parse,
    )


def without_unset[T](operation: Operation[T]) -> Operation[T]:
    """Return an operation whose dicts omit `UNSET`, as models do. It would be encoded as the text "UNSET"."""
    return amended(operation, body=_present(operation.body))


def _present(value: Any) -> Any:
    if isinstance(value, (str, int, float, Enum)):
        return value
    if is_mapping(value):
        return {key: _present(item) for key, item in value.items() if not _is_unset(item)}
    if is_list_or_tuple(value):
        is_vector = bool(value) and isinstance(value[0], float)
        return value if is_vector else [_present(item) for item in value]
    return _present(value.to_dict()) if hasattr(value, "to_dict") else value  # a model can hold a dict


def _is_unset(value: object) -> bool:
    # Each regenerated package has its own `UNSET`. A user's enum with this value is truthy.
    return isinstance(value, Enum) and value.value == "UNSET" and not value


def expect(response: Response, context: str, *statuses: int) -> Response:
    """Return `response` if its status is one of `statuses`, else raise `UnexpectedStatusCodeException`.

    The error message starts with `context`, the name of the call.
    """
    if response.status_code in statuses:
        return response
    raise unexpected_status(response, context)


def expect_success(response: Response, context: str) -> Response:
    """Return `response` if its status is 2xx, else raise `UnexpectedStatusCodeException`."""
    if 200 <= response.status_code < 300:
        return response
    raise unexpected_status(response, context)


def unexpected_status(response: Response, context: str) -> UnexpectedStatusCodeException:
    """Create the exception for a response whose status is an error."""
    kind = UnauthorizedException if response.status_code == 401 else UnexpectedStatusCodeException
    return kind(context, _in_rest_form(response))


def _in_rest_form(response: Response) -> Response:
    """Rewrite an error body of the message API in the REST API's format. Other responses are returned unchanged."""
    content = object_or_none(response) or {}
    if not isinstance(content.get("code"), str):
        return response
    message = str(content.get("message")).removeprefix("extract auth: ")
    body = {"code": 401, "message": message} if response.status_code == 401 else {"error": [{"message": message}]}
    return replace(response, content=encode_json(body, "error"))


def decode(response: Response, context: str) -> Any:
    """Return the JSON value of a successful response. An empty body is an error: servers send one after a panic."""
    # The server logs a panic and writes nothing, which Go sends as status 200:
    # https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/handlers/rest/panics_middleware.go#L36-L57
    try:
        return expect_success(response, context).json()
    except ValueError as error:
        raise ResponseCannotBeDecodedException(context, response) from error


def decode_object(response: Response, context: str) -> dict[str, Any]:
    """Return the JSON object of a successful response."""
    value = decode(response, context)
    if is_object(value):
        return value
    raise ResponseCannotBeDecodedException(context, response)


def found_object(response: Response, context: str) -> dict[str, Any] | None:
    """Return the object in a response, or None for status 404.

    Any other error status is raised, with `context` at the start of the message.
    """
    if expect(response, context, 200, 404).status_code == 404:
        return None
    return decode_object(response, context)


def object_or_none(response: Response) -> dict[str, Any] | None:
    """Return the JSON object of a response with any status, or None if the body is something else."""
    try:
        value = response.json()
    except ValueError:
        return None
    return value if is_object(value) else None


def decode_list(response: Response, context: str) -> list[Any]:
    """Return the JSON list of a successful response."""
    value = decode(response, context)
    if is_list(value):
        return value
    raise ResponseCannotBeDecodedException(context, response)


def moment_of(text: str | None) -> datetime | None:
    """Parse a timestamp from a response. Return None if it is missing or is Go's zero time, in the year 1."""
    return datetime.fromisoformat(text) if text and not text.startswith("0001-") else None
