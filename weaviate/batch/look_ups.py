"""Requests whose outcome is unclear: look-ups of their items, and what they may still change."""

from __future__ import annotations

import threading
from collections import Counter
from math import inf
from typing import TYPE_CHECKING, Any, NamedTuple, TypeAlias, cast

from weaviate._core.arguments import target_of
from weaviate._server.objects import get_object, is_stored, object_exists
from weaviate.connect.flow import Together
from weaviate.exceptions import WeaviateBaseError
from weaviate.types import is_list

if TYPE_CHECKING:
    from collections.abc import Iterable

    from weaviate.batch.items import Item
    from weaviate.connect.connection import BaseConnection
    from weaviate.connect.flow import Flow, Steps
    from weaviate.types import JsonObject

Source: TypeAlias = tuple[str, str, str | None]

LOOKUPS_AT_ONCE = 4
"""The number of objects that are looked up at the same time after an unclear outcome."""


class Reference(NamedTuple):
    """A reference: the object that it starts from, its property, and the class and uuid that it points to."""

    source: Source
    name: str
    target: tuple[str | None, str]


class LateWrites:
    """The items of requests that timed out, which a stalled node may still carry out. Thread-safe.

    A late reference doubles the one that was sent again. A late object replaces what was written to it since: its
    references, and later objects with its uuid.
    """

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._expected: dict[str | int, tuple[int, float]] = {}  # the sequence number and the end of the wait

    def expect(self, items: Iterable[Item], until: float) -> None:
        """Report items that may be stored at any time up to `until`."""
        with self._lock:
            self._expected |= {_late_key(item): (item.sequence, until) for item in items}

    def arrived(self, items: Iterable[Item]) -> None:
        """Report items that were found before they were sent again."""
        with self._lock:
            for item in items:
                if self._expected.get(_late_key(item), (0, 0.0))[0] == item.sequence:
                    del self._expected[_late_key(item)]

    def threatened(self, items: Iterable[Item], now: float) -> dict[Item, float]:
        """Return the items that a late write can still double or undo, each with the time when that ends."""
        if not self._expected:
            return {}
        with self._lock:
            self._expected = {key: late for key, late in self._expected.items() if late[1] > now}
            ends = {item: self._end(item) for item in items}
        return {item: end for item, end in ends.items() if end > now}

    def _end(self, item: Item) -> float:
        sequence, undone = self._expected.get(item.uuid, (0, -inf))
        _, doubled = self._expected.get(item.sequence, (0, -inf))
        return max(undone if sequence < item.sequence else -inf, doubled)


def _late_key(item: Item) -> str | int:
    return item.uuid if item.kind == "object" else item.sequence


def has_object(connection: BaseConnection, item: Item, consistency_level: str | None) -> Steps[bool]:
    """Return True if the server has an object as it was sent, and False if it does not or if the look-up fails."""
    try:
        exists = object_exists(item.uuid, item.class_name, consistency_level=consistency_level, tenant=item.tenant)
        if not (yield from connection.steps(exists)):
            return False
        return (yield from connection.steps(is_stored(item.json, consistency_level)))
    except (WeaviateBaseError, AttributeError, TypeError):  # no response, or one that is not an object
        return False


def count_references(
    connection: BaseConnection, items: list[Item], consistency_level: str | None
) -> Steps[Counter[Reference]]:
    """Return how often the server has each of these references. They are a list, not a set."""
    sources = {_source(item): item for item in items}
    look_ups = [connection.steps(_properties(item, consistency_level)) for item in sources.values()]
    found = dict(zip(sources, (yield Together(look_ups, LOOKUPS_AT_ONCE)), strict=True))
    references = map(reference_of, items)
    return Counter({each: _count(found[each.source].get(each.name), each.target) for each in references})


def reference_of(item: Item) -> Reference:
    """Return what equal references have in common."""
    name = cast("str", item.json["from"]).rpartition("/")[2]
    return Reference(_source(item), name[0].lower() + name[1:], item.target or (None, ""))


def _source(reference: Item) -> Source:
    """Return the object that a reference starts from."""
    return reference.class_name, reference.uuid, reference.tenant


def _properties(item: Item, consistency_level: str | None) -> Flow[JsonObject]:
    stored = yield from get_object(item.uuid, item.class_name, consistency_level=consistency_level, tenant=item.tenant)
    return (stored or {}).get("properties") or {}


def _count(references: Any, target: tuple[str | None, str]) -> int:
    """Return how many references of a property point to the target."""
    return sum(_points_to(str(item.get("beacon")), *target) for item in references) if is_list(references) else 0


def _points_to(beacon: str, class_name: str | None, uuid: str) -> bool:
    try:
        found_class, found = target_of(beacon)
    except ValueError:
        return False
    return found == uuid and (class_name is None or found_class in {None, class_name})
