"""The stand-in for versions of Weaviate: it reports a version of your choice, in front of local mode."""

from __future__ import annotations

import json
from collections.abc import Callable
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from weaviate.connect.transport import Request, Response
from weaviate.types import JsonObject

if TYPE_CHECKING:
    Send = Callable[[Request], Response]


@dataclass
class VersionStandIn:
    """Answers as a server of `version` does. Its method `answer` is a script for `ScriptedLocalMode`."""

    version: str

    def answer(self, request: Request, send: Send) -> Response:
        response = send(request)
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
