"""The server's message API: the messages of its gRPC API, sent over its HTTP port."""

from __future__ import annotations

import re
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any, Literal

from weaviate.connect.operations import message_call, object_or_none, unexpected_status
from weaviate.connect.protobuf import decode
from weaviate.connect.retry import TRANSIENT_STATUSES
from weaviate.exceptions import ResponseCannotBeDecodedException

if TYPE_CHECKING:
    from collections.abc import Mapping

    from weaviate.connect.flow import Flow
    from weaviate.connect.protobuf import Shortcuts
    from weaviate.connect.transport import Response
    from weaviate.types import JsonObject

FIRST_WITH_MESSAGES = (1, 38, 3)
MESSAGE_HEADERS = (("connect-protocol-version", "1"), ("content-type", "application/proto"))
_PASSING = TRANSIENT_STATUSES | {413}


@dataclass
class ServerApis:
    """The APIs of a server that a client uses. All its connections, queries, batches and exports share what one learns.

    `choice` is `Config.query_api`, `release` the numbers of the server's version.
    """

    choice: Literal["auto", "graphql", "search"] = "auto"
    has_graphql: bool = True
    release: tuple[int, ...] = ()
    _has_messages: bool = True

    @property
    def has_messages(self) -> bool:
        """True if the server takes messages and the client is to use them. Set it to what a response showed."""
        return self._has_messages and self.choice != "graphql" and self.release >= FIRST_WITH_MESSAGES

    @has_messages.setter
    def has_messages(self, value: bool) -> None:
        self._has_messages = value


class RefusedCall(Exception):
    """The server rejected a call, for example because of an unknown class, a wrong filter or a failed module."""


class MessagesUnavailableError(Exception):
    """The response is not from the message API. `is_lasting` is False for temporary errors."""

    def __init__(self, response: Response) -> None:
        super().__init__(response.status_code)
        self.response = response
        self.is_lasting = response.status_code not in _PASSING


class ReplyTooLargeError(MessagesUnavailableError):
    """The reply to a call is larger than the server's setting GRPC_MAX_MESSAGE_SIZE."""


def call(method: str, message: Mapping[str, Any], shortcuts: Shortcuts = ()) -> Flow[JsonObject]:
    """Send a message to a method such as `Search`, and return the reply. `weaviate.connect.protobuf` has their form.

    Raises `RefusedCall`, `ReplyTooLargeError`, `MessagesUnavailableError` or `ResponseCannotBeDecodedException`.
    """
    response = yield message_call(method, message)
    if not _is_reply(response):
        raise error_of(response)
    try:
        return decode(f"{method}Reply", response.content, shortcuts)
    except ValueError as error:
        raise ResponseCannotBeDecodedException(f"{method} ({error})", response) from error


def _is_reply(response: Response) -> bool:
    return response.status_code == 200 and response.headers.get("content-type", "").startswith("application/proto")


def error_of(response: Response) -> Exception:
    """Return the error for a response without a reply. Servers have status 500 for most mistakes of the caller."""
    content = object_or_none(response) or {}
    if response.status_code == 500 and content.get("code") == "unknown":
        return RefusedCall(str(content.get("message")))
    if response.status_code in {401, 403} and isinstance(content.get("code"), str):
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
    if response.status_code != 200:
        return response.status_code not in _PASSING
    errors = batch_errors(response)
    return errors is None or (len(errors) == count and all("forbidden action" in item["error"] for item in errors))


def is_from_message_api(response: Response) -> bool:
    """Return False if something else answered, because the message API is off or behind a proxy."""
    return batch_errors(response) is not None or isinstance((object_or_none(response) or {}).get("code"), str)


def may_have_stored(response: Response) -> bool:
    """Return True if items may be stored although the message API did not say so. It checks requests as a whole before.

    The exceptions are a panic, a reply that can't be read, and errors of something between client and server.
    """
    if is_from_message_api(response):
        return b"panic" in response.content
    return response.status_code == 200 or response.status_code >= 500


TOO_MANY_RESULTS = "query maximum results exceeded"
"""Part of a server's error for a limit that is above its setting QUERY_MAXIMUM_RESULTS."""

_MAXIMUM = re.compile(rf"{TOO_MANY_RESULTS}.*QUERY_MAXIMUM_RESULTS '(\d+)'", re.DOTALL)


def maximum_results(error: str) -> int | None:
    """Return the number that an error for a limit that is too high names, else None. The REST API names none."""
    found = _MAXIMUM.search(error)
    return None if found is None else int(found[1])
