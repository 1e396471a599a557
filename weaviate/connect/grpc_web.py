"""Messages in the framing of gRPC-Web, for proxies that don't pass the Connect protocol.

Responses are converted to those of Connect, so that nothing else has to know both.
See https://github.com/grpc/grpc/blob/master/doc/PROTOCOL-WEB.md
"""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING
from urllib.parse import unquote

from weaviate.connect.encoding import encode_json
from weaviate.connect.message_api import ERROR_STATUSES, MESSAGE_HEADERS
from weaviate.connect.operations import object_or_none
from weaviate.exceptions import WeaviateConnectionError

if TYPE_CHECKING:
    from collections.abc import Iterator

    from weaviate.connect.retry import Outcome
    from weaviate.connect.transport import Request, Response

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
