"""The server's message API: the messages of its gRPC API, sent over its HTTP port."""

from collections.abc import Iterator, Mapping
from dataclasses import replace
from typing import Any
from urllib.parse import unquote

from weaviate.connect.encoding import encode_json
from weaviate.connect.flow import Flow
from weaviate.connect.message_tables import INSTALLED, MessageTables
from weaviate.connect.operations import message_call, object_or_none, unexpected_status
from weaviate.connect.protobuf import Shortcuts, decode
from weaviate.connect.retry import TRANSIENT_STATUSES, Outcome
from weaviate.connect.transport import Request, Response
from weaviate.exceptions import ResponseCannotBeDecodedException, WeaviateConnectionError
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
"""The HTTP status for each error code of the message API. The order is that of gRPC's numeric codes, from 1."""

_REST_STATUSES = {
    429: ((b'"max buffer size ', 413), (b" larger than max", 413)),
    # The server reports invalid credentials as a plain Go error, without the code "unauthenticated":
    # https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/handlers/grpc/v1/service.go#L290
    500: ((b'"extract auth: ', 401),),
}
"""For a status of the message API: pairs of an error text and the status that the REST API uses for that error."""


class RefusedCall(Exception):
    """The server rejected a call, for example because of an unknown class, a wrong filter or a failed module."""


class MessagesUnavailableError(Exception):
    """The message API did not handle the call, for example because it is disabled or a proxy answered instead.

    `response` is neither a protobuf reply nor the server's rejection of the call.
    """

    def __init__(self, response: Response) -> None:
        super().__init__(response.status_code)
        self.response = response


class ReplyTooLargeError(MessagesUnavailableError):
    """The reply to a call is larger than the server's setting GRPC_MAX_MESSAGE_SIZE."""


def call(
    method: str, message: Mapping[str, Any], shortcuts: Shortcuts = (), tables: MessageTables = INSTALLED
) -> Flow[JsonObject]:
    """Call a method of the message API, such as `Search`, and return the decoded reply.

    `message` and the reply are dicts, as described in `weaviate.connect.protobuf`.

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
    """Return an error response of the message API with the status that the REST API uses for the same error.

    The status for invalid credentials changes from 500 to 401. The status for a message or reply that is too large
    changes from 429 to 413. Other responses are returned unchanged.
    """
    for text, status in _REST_STATUSES.get(response.status_code, ()):
        if text in response.content:
            return replace(response, status_code=status)
    return response


def exceeds_message_size(text: str) -> bool:
    """Return True if the body of an error says that a message or its reply is above the server's own limit."""
    return any(words.decode() in text for words, _ in _REST_STATUSES[429])


def error_of(response: Response) -> Exception:
    """Return the exception to raise for a response of the message API that is not a successful reply.

    Status 500 with the code "unknown" gives `RefusedCall`, because servers report most invalid calls that way.
    """
    content = object_or_none(response) or {}
    if response.status_code == 500 and content.get("code") == "unknown":
        return RefusedCall(str(content.get("message")))
    if response.status_code in {401, 403} and is_from_message_api(response):
        return unexpected_status(response, "Query")
    return (ReplyTooLargeError if response.status_code == 413 else MessagesUnavailableError)(response)


def batch_errors(response: Response) -> list[JsonObject] | None:
    """Return the errors of the items in a batch reply, or None if the response is not a valid protobuf reply."""
    if not _is_reply(response):
        return None
    try:
        errors: list[JsonObject] = decode("BatchObjectsReply", response.content)["errors"]
    except ValueError:
        return None
    return errors


def needs_rest(response: Response, count: int) -> bool:
    """Return True if a batch of `count` items, sent as a message, should be sent again over REST.

    Where the message API rejects a whole batch, REST returns a result for each item. The result is also True if all
    `count` items failed for a missing permission, because REST reports that failure with a status code.
    """
    if response.status_code == 413:  # a proxy may allow larger requests for /v1/batch only
        return not is_from_message_api(response)
    if response.status_code != 200:
        return response.status_code not in TRANSIENT_STATUSES
    errors = batch_errors(response)
    return errors is None or (len(errors) == count and all("forbidden action" in item["error"] for item in errors))


def is_from_message_api(outcome: Outcome) -> bool:
    """Return True if the outcome is a reply or an error from the server's message API.

    Return False for a connection error, for a proxy's own response, and if the message API is disabled.
    """
    if isinstance(outcome, WeaviateConnectionError):
        return False
    if outcome.status_code == 200:
        return _is_reply(outcome)
    # Errors of proxies can have a code too. The message API never returns 404, and its 403 names the forbidden action.
    if outcome.status_code == 404 or (outcome.status_code == 403 and b"forbidden action" not in outcome.content):
        return False
    return str((object_or_none(outcome) or {}).get("code")) in ERROR_STATUSES


def may_have_stored(response: Response) -> bool:
    """Return True if a batch message may have stored items although the response does not confirm it.

    The server validates a request as a whole before it writes, so a normal error means that nothing was stored. The
    outcome is unknown after a server panic, an unreadable reply, or a 5xx error from a proxy.
    """
    if is_from_message_api(response) and (response.status_code != 200 or batch_errors(response) is not None):
        return b"panic" in response.content
    return response.status_code == 200 or response.status_code >= 500


# Messages in the framing of gRPC-Web, for proxies that don't pass the Connect protocol.
#
# Responses are converted to the Connect protocol, so that other modules handle only one protocol.
# See https://github.com/grpc/grpc/blob/master/doc/PROTOCOL-WEB.md


_HEADERS = (("content-type", "application/grpc-web+proto"), ("x-grpc-web", "1"))
_MESSAGE, _TRAILERS = 0, 0x80
_REFUSALS = frozenset({400, 403, 404, 405, 406, 415, 421, 426, 501, 505})
_CODES = {str(number): code for number, code in enumerate(ERROR_STATUSES, 1)}


def is_framing_refused(outcome: Outcome) -> bool:
    """Return True if a proxy may have rejected a message because of its protocol, Connect or gRPC-Web.

    Status 404 with a JSON body does not count, because it means that the path is unknown.
    """
    if isinstance(outcome, WeaviateConnectionError):
        return False
    return outcome.status_code in _REFUSALS and (outcome.status_code != 404 or object_or_none(outcome) is None)


def framed(request: Request) -> Request:
    """Convert a request from the Connect protocol to gRPC-Web: other headers, and a length prefix before the body."""
    content = request.content or b""
    headers = (*(header for header in request.headers if header not in MESSAGE_HEADERS), *_HEADERS)
    return replace(request, headers=headers, content=bytes([_MESSAGE]) + len(content).to_bytes(4) + content)


def unframed(response: Response) -> Response:
    """Convert a gRPC-Web response to the Connect protocol. Other and incomplete responses are returned unchanged."""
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
    """Yield the flag byte and the payload of each complete gRPC-Web frame."""
    start = 0
    while (end := start + 5 + int.from_bytes(content[start + 1 : start + 5])) <= len(content):
        yield content[start], content[start + 5 : end]
        start = end
