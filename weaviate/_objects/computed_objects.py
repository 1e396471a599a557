"""Remembers for a minute which stored vectors a vectorizer has computed. `own_vectors` needs no check for these."""

from collections.abc import Collection
from typing import NamedTuple

from weaviate._core.objects import vectors_of
from weaviate.connect.server_apis import ServerApis
from weaviate.types import JsonObject

_MOST_OBJECTS = 10_000


class _Entry(NamedTuple):
    stamp: tuple[int, float]
    names: frozenset[str] | None
    """None stands for all vectors of the object."""


class ComputedObjects:
    """The objects that this client has recently written or checked. Each method takes the body of a write."""

    def __init__(self, apis: ServerApis) -> None:
        self._apis = apis
        self._entries: dict[tuple[str, str | None, str], _Entry] = {}

    @classmethod
    def of(cls, apis: ServerApis) -> ComputedObjects:
        """Return the record that a client shares with its copies from `with_options`."""
        return apis.caches.for_credential((), cls, apis)

    def unknown(self, body: JsonObject, names: Collection[str]) -> list[str]:
        """Return those of these vectors that may be the program's own."""
        entry = self._entries.get(_place(body))
        if entry is None or not self._apis.caches.is_current(entry.stamp):
            return list(names)
        return [] if entry.names is None else [name for name in names if name not in entry.names]

    def note(self, body: JsonObject, names: Collection[str] | None) -> None:
        """Record that these vectors of an object are the vectorizer's. None means that it has no other vectors."""
        if len(self._entries) >= _MOST_OBJECTS:
            self._entries.clear()
        self._entries[_place(body)] = _Entry(self._apis.caches.stamp(), None if names is None else frozenset(names))

    def note_whole_write(self, body: JsonObject) -> None:
        """Record that an object was created or replaced."""
        if vectors_of(body):
            self.forget(body)
        elif self._apis.has_modules:
            self.note(body, None)

    def forget(self, body: JsonObject) -> None:
        """Remove the record of an object, because it may get vectors of the program."""
        self._entries.pop(_place(body), None)


def _place(body: JsonObject) -> tuple[str, str | None, str]:
    return body["class"], body.get("tenant"), body["id"]
