"""Keeps a client's caches apart by credential, and decides when their entries are stale."""

from collections.abc import Callable, Iterable
from typing import Any

MEMORY_SECONDS = 60.0
"""The seconds for which a client caches a server's settings and class definitions."""

_MOST_CREDENTIALS = 1000
_OF_ONE_REQUEST = frozenset(
    {"b3", "cf-ray", "content-length", "sentry-trace", "traceparent", "tracestate", "x-amzn-trace-id"}
    | {"x-b3-parentspanid", "x-b3-spanid", "x-b3-traceid", "x-cloud-trace-context", "x-request-id"}
)
"""Headers that differ for each request. Any other header may be a credential, for Weaviate or for a proxy."""


class Caches:
    """The caches of a client, which its copies from `with_options` share."""

    def __init__(self, clock: Callable[[], float]) -> None:
        self.classes_with_ttl: set[str] = set()
        """The classes in any catalog that have a time to live. Cross-references from others skip the catalog."""
        self._by_credential: dict[object, Any] = {}
        self._clock = clock
        self._schema_changes = 0

    def for_credential[T, *A](self, headers: Iterable[tuple[str, str]], create: Callable[[*A], T], *arguments: *A) -> T:
        """Return the result of `create(*arguments)`, cached separately for each set of credentials in `headers`.

        This keeps cached data of one user, such as class definitions, from being shown to another user.
        """
        key = create, credential_in(headers)
        if (known := self._by_credential.get(key)) is None:
            if len(self._by_credential) >= _MOST_CREDENTIALS:
                self._by_credential.clear()
            known = self._by_credential[key] = create(*arguments)
        return known

    def saw_schema_change(self) -> None:
        """Record a request that may have changed classes or aliases, which makes cached class definitions stale."""
        self._schema_changes += 1

    def stamp(self) -> tuple[int, float]:
        """Return a stamp to store with class definitions that are fetched now. `is_current` checks it later."""
        return self._schema_changes, self._clock()

    def is_current(self, stamp: tuple[int, float]) -> bool:
        """Return True if class definitions that were cached with this stamp are still fresh.

        They are stale after `MEMORY_SECONDS`, and after this client has changed the schema.
        """
        return stamp[0] == self._schema_changes and 0 <= self._clock() - stamp[1] < MEMORY_SECONDS

    def __getstate__(self) -> dict[str, object]:
        """Return the state to copy or pickle, without the cached data."""
        return {**vars(self), "_by_credential": {}, "classes_with_ttl": set()}


def credential_in(headers: Iterable[tuple[str, str]]) -> tuple[tuple[str, str], ...]:
    """Return the headers that may identify the sender: all except per-request headers, such as trace ids."""
    return tuple(header for header in headers if header[0] not in _OF_ONE_REQUEST)
