"""The server's message API: the messages of its gRPC API, sent over its HTTP port."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING, Any
from urllib.parse import unquote

from weaviate._core.pickles import former_names
from weaviate.connect.encoding import encode_json
from weaviate.connect.message_tables import INSTALLED, MessageTables
from weaviate.connect.operations import message_call, object_or_none, unexpected_status
from weaviate.connect.protobuf import decode
from weaviate.connect.retry import TRANSIENT_STATUSES
from weaviate.exceptions import ResponseCannotBeDecodedException, WeaviateConnectionError

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping

    from weaviate.connect.flow import Flow
    from weaviate.connect.protobuf import Shortcuts
    from weaviate.connect.retry import Outcome
    from weaviate.connect.transport import Request, Response
    from weaviate.types import JsonObject


FIRST_WITH_MESSAGES = (1, 38, 3)
MESSAGE_PATH = "/v1/grpc-web/"
MESSAGE_HEADERS = (("connect-protocol-version", "1"), ("content-type", "application/proto"))

ERROR_STATUSES = {
    "canceled": 499,
    "unknown": 500,
    "invalid_argument": 400,
    "deadline_exceeded": 504,
    "not_found": 404,
    "already_exists": 409,
    "permission_denied": 403,
    "resource_exhausted": 429,
    "failed_precondition": 400,
    "aborted": 409,
    "out_of_range": 400,
    "unimplemented": 501,
    "internal": 500,
    "unavailable": 503,
    "data_loss": 500,
    "unauthenticated": 401,
}
"""The error codes of messages with their statuses, in the order of their numbers in gRPC."""

_REST_STATUSES = {
    429: ((b'"max buffer size ', 413), (b" larger than max", 413)),
    # Refused credentials are a plain error of Go, without the code for them:
    # https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/handlers/grpc/v1/service.go#L290
    500: ((b'"extract auth: ', 401),),
}
"""For the statuses of the message API: texts of errors for which the REST API has another status."""


class RefusedCall(Exception):
    """The server rejected a call, for example because of an unknown class, a wrong filter or a failed module."""


class MessagesUnavailableError(Exception):
    """The response is neither a reply nor the server's reason to reject the call."""

    def __init__(self, response: Response) -> None:
        super().__init__(response.status_code)
        self.response = response


class ReplyTooLargeError(MessagesUnavailableError):
    """The reply to a call is larger than the server's setting GRPC_MAX_MESSAGE_SIZE."""


def call(
    method: str, message: Mapping[str, Any], shortcuts: Shortcuts = (), tables: MessageTables = INSTALLED
) -> Flow[JsonObject]:
    """Send a message to a method such as `Search`, and return the reply. `weaviate.connect.protobuf` has their form.

    Raises `RefusedCall`, `ReplyTooLargeError`, `MessagesUnavailableError` or `ResponseCannotBeDecodedException`.
    """
    response = yield message_call(method, message)
    if not _is_reply(response):
        raise error_of(response)
    try:
        return decode(f"{method}Reply", response.content, shortcuts, tables)
    except ValueError as error:
        raise ResponseCannotBeDecodedException(f"{method} ({error})", response) from error


def _is_reply(response: Response) -> bool:
    return response.status_code == 200 and response.headers.get("content-type", "").startswith("application/proto")


def with_rest_status(response: Response) -> Response:
    """Give an error of the message API the status that the REST API has for it.

    Messages get 500 for refused credentials, and 429 if they or their replies are too large.
    """
    for text, status in _REST_STATUSES.get(response.status_code, ()):
        if text in response.content:
            return replace(response, status_code=status)
    return response


def error_of(response: Response) -> Exception:
    """Return the error for a response without a reply. Servers have status 500 for most mistakes of the caller."""
    content = object_or_none(response) or {}
    if response.status_code == 500 and content.get("code") == "unknown":
        return RefusedCall(str(content.get("message")))
    if response.status_code in {401, 403} and is_from_message_api(response):
        return unexpected_status(response, "Query")
    return (ReplyTooLargeError if response.status_code == 413 else MessagesUnavailableError)(response)


def batch_errors(response: Response) -> list[JsonObject] | None:
    """Return the errors in a reply to objects or references, None if the response is no reply."""
    if not _is_reply(response):
        return None
    try:
        errors: list[JsonObject] = decode("BatchObjectsReply", response.content)["errors"]
    except ValueError:
        return None
    return errors


def needs_rest(response: Response, count: int) -> bool:
    """Return True if the REST API has to answer a batch of `count` items, because the message API did not.

    REST has a result for each item where messages are refused as a whole, and a status for missing permissions.
    """
    if response.status_code == 413:  # a proxy may allow larger requests for /v1/batch only
        return not is_from_message_api(response)
    if response.status_code != 200:
        return response.status_code not in TRANSIENT_STATUSES
    errors = batch_errors(response)
    return errors is None or (len(errors) == count and all("forbidden action" in item["error"] for item in errors))


def is_from_message_api(outcome: Outcome) -> bool:
    """Return False if nothing or something else answered, because the message API is off or behind a proxy."""
    if isinstance(outcome, WeaviateConnectionError):
        return False
    if outcome.status_code == 200:
        return _is_reply(outcome)
    # Proxies have errors with a code too. The server's name the forbidden action, and it has no status 404.
    if outcome.status_code == 404 or (outcome.status_code == 403 and b"forbidden action" not in outcome.content):
        return False
    return str((object_or_none(outcome) or {}).get("code")) in ERROR_STATUSES


def may_have_stored(response: Response) -> bool:
    """Return True if items may be stored although the message API did not say so. It checks requests as a whole before.

    The exceptions are a panic, a reply that can't be read, and errors of something between client and server.
    """
    if is_from_message_api(response) and (response.status_code != 200 or batch_errors(response) is not None):
        return b"panic" in response.content
    return response.status_code == 200 or response.status_code >= 500


if not TYPE_CHECKING:
    __getattr__ = former_names(__name__, ServerApis="weaviate.connect.server_apis")


# Messages in the framing of gRPC-Web, for proxies that don't pass the Connect protocol.
#
# Responses are converted to those of Connect, so that nothing else has to know both.
# See https://github.com/grpc/grpc/blob/master/doc/PROTOCOL-WEB.md


_HEADERS = (("content-type", "application/grpc-web+proto"), ("x-grpc-web", "1"))
_MESSAGE, _TRAILERS = 0, 0x80
_REFUSALS = frozenset({400, 403, 404, 405, 406, 415, 421, 426, 501, 505})
_CODES = {str(number): code for number, code in enumerate(ERROR_STATUSES, 1)}


def is_framing_refused(outcome: Outcome) -> bool:
    """Return True if a proxy may have refused a message for its headers. JSON with status 404 is about the path."""
    if isinstance(outcome, WeaviateConnectionError):
        return False
    return outcome.status_code in _REFUSALS and (outcome.status_code != 404 or object_or_none(outcome) is None)


def framed(request: Request) -> Request:
    """Return a request of Connect as one of gRPC-Web."""
    content = request.content or b""
    headers = (*(header for header in request.headers if header not in MESSAGE_HEADERS), *_HEADERS)
    return replace(request, headers=headers, content=bytes([_MESSAGE]) + len(content).to_bytes(4) + content)


def unframed(response: Response) -> Response:
    """Return a response of gRPC-Web as one of Connect. Other responses, and incomplete ones, stay as they are."""
    if not response.headers.get("content-type", "").startswith("application/grpc-web"):
        return response
    frames = dict(_frames(response.content))
    lines = (line.partition(":") for line in frames.get(_TRAILERS, b"").decode(errors="replace").splitlines())
    trailers = {**response.headers, **{name.lower(): value.strip() for name, _, value in lines}}
    status = trailers.get("grpc-status", "")
    if status == "0" and _MESSAGE in frames:
        headers = {**response.headers, "content-type": "application/proto"}
        return replace(response, headers=headers, content=frames[_MESSAGE])
    if status not in _CODES:
        return response
    error = encode_json({"code": _CODES[status], "message": unquote(trailers.get("grpc-message", ""))}, "error")
    headers = {**response.headers, "content-type": "application/json"}
    return replace(response, status_code=ERROR_STATUSES[_CODES[status]], headers=headers, content=error)


def _frames(content: bytes) -> Iterator[tuple[int, bytes]]:
    """Return the flag and the content of each complete frame."""
    start = 0
    while (end := start + 5 + int.from_bytes(content[start + 1 : start + 5])) <= len(content):
        yield content[start], content[start + 5 : end]
        start = end
