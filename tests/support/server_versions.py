"""The stand-in for versions of Weaviate: it reports a version of your choice, in front of local mode."""

from __future__ import annotations

import json
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from tests.support.stand_ins import answer
from weaviate.connect.transport import Request, Response

if TYPE_CHECKING:
    from collections.abc import Callable

    from weaviate.types import JsonObject

    Send = Callable[[Request], Response]


@dataclass
class VersionStandIn:
    """Answers as a server of `version` does. Its method `answer` is a script for `ScriptedLocalMode`."""

    version: str

    shuts_down_during: Callable[[Request], object] | None = None
    """Chooses the requests that run while the server shuts down."""

    def answer(self, request: Request, send: Send) -> Response:
        response = send(request)
        if self.shuts_down_during and self.shuts_down_during(request):
            return _shutdown_error(request)
        if request.target == "/v1/meta" and response.status_code == 200:
            return replace(response, content=json.dumps(response.json() | {"version": self.version}).encode())
        return response


# Classes


def asks_for_vector(definition: JsonObject) -> bool:
    """Return True if a class with this definition has a vector on a release from 1.40 on."""
    has_value = any(_setting(definition, key) for key in ("vectorConfig", "vectorIndexType", "vectorizer"))
    return has_value or _setting(definition, "vectorIndexConfig") is not None


def _setting(definition: JsonObject, key: str) -> object:
    """Go's JSON decoder ignores the case of keys."""
    return next((value for name, value in definition.items() if name.lower() == key.lower()), None)


# Shutdowns


def _shutdown_error(request: Request) -> Response:
    """The error that replaces the answer of a request which has run. The first release that sends it is unknown.

    https://github.com/weaviate/weaviate/blob/0ebd03dffad98f701fd26d611e8c634a41d0295b/adapters/handlers/rest/inflight_cancel.go
    Later versions of that file answer gRPC-Web in its own form.
    """
    message = "server is shutting down"
    content_type = dict(request.headers).get("content-type", "")
    if content_type.startswith("application/grpc-web"):
        return answer(200, content_type=content_type, grpc_status="14", grpc_message=message)
    return _error(503, message)


def _error(status: int, message: str) -> Response:
    return answer(status, {"error": [{"message": message}]}, content_type="application/json")
