"""The memory of the gateway. It is separate for each credential, and expires."""

from __future__ import annotations

import hashlib
import threading
from collections import OrderedDict
from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from weaviate.connect.server_apis import credential_in
from weaviate.search.query_api import known_names

if TYPE_CHECKING:
    from collections.abc import Callable, Mapping

    from weaviate.connect.server_apis import ServerApis
    from weaviate.connect.transport import Request
    from weaviate.search.known_names import KnownNames

_LIFETIME = 10.0
"""Seconds until the server is asked again whether it accepts a caller."""

_MAX_CALLERS = 1000


@dataclass
class Caller:
    """A credential that the server accepted, and what the server showed to it."""

    expires: float
    is_graphql_off: bool = False
    cors_headers: Mapping[str, str] = field(default_factory=dict[str, str])
    names: KnownNames = field(default_factory=known_names)


class Callers:
    """The callers of the last seconds, by a hash of their credentials. Safe for use by several threads."""

    def __init__(self, clock: Callable[[], float], apis: ServerApis) -> None:
        self._apis = apis
        self._clock = clock
        self._lock = threading.Lock()
        self._callers: OrderedDict[bytes, Caller] = OrderedDict()

    def find(self, request: Request) -> Caller | None:
        """Return the caller of a request, None if the server has not accepted it lately."""
        with self._lock:
            self._drop_oldest()
            return self._callers.get(_key(request))

    def accept(self, request: Request) -> Caller:
        """Return the caller of a request whose credentials the server has just accepted."""
        with self._lock:
            self._drop_oldest()
            return self._callers.setdefault(
                _key(request), Caller(self._clock() + _LIFETIME, names=known_names(self._apis))
            )

    def forget(self, request: Request) -> None:
        """Forget the caller of a request."""
        with self._lock:
            self._callers.pop(_key(request), None)

    def _drop_oldest(self) -> None:
        callers, now = self._callers, self._clock()
        while callers and (len(callers) > _MAX_CALLERS or next(iter(callers.values())).expires <= now):
            callers.popitem(last=False)


def _key(request: Request) -> bytes:
    headers = credential_in(request.headers)
    parameters = request.target.partition("?")[2]  # servers take a key as `access_token` too
    return hashlib.sha256(ascii((headers, parameters)).encode()).digest()
