"""Batch requests with an unclear outcome: look up their items, and track the writes that may still arrive."""

import logging
import math
from collections import Counter
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import replace
from typing import Any, NamedTuple, cast

from weaviate._core.arguments import property_name_of, target_of
from weaviate._core.objects import vectors_of
from weaviate._server.catalog import when_loaded
from weaviate._server.objects import get_object, has_content, object_exists
from weaviate._server.patience import may_be_stored
from weaviate.batch._engine.items import Item
from weaviate.connect.connection import BaseConnection
from weaviate.connect.flow import Flow, Steps, Together
from weaviate.connect.retry import SLOW_SECONDS, is_proxy_timeout
from weaviate.exceptions import WeaviateBaseError, WeaviateConnectionError, WeaviateTimeoutError
from weaviate.types import JsonObject, is_list

type Source = tuple[str, str, str | None]

LOOKUPS_AT_ONCE = 4
"""The number of objects that are looked up at the same time after an unclear outcome."""

_WATCHED_DELAYS = 64
"""The time for which a late write is expected, as a multiple of the client's first retry delay."""

_LOGGED_UUIDS = 10
"""The number of objects that the log names for a request that has timed out."""

_MAY_LAND = "a write to %s has timed out. If the server still carries it out, that can undo later changes of %s"
_LOG = logging.getLogger("weaviate")


class ReferenceKey(NamedTuple):
    """The identity of a cross-reference: its source object, its property name, and the class and uuid of its target."""

    source: Source
    name: str
    target: tuple[str | None, str]


class _LateRequest(NamedTuple):
    """A request that has timed out, and that the server is not expected to carry out after the time `end`.

    `objects` has its objects by tenant and uuid, in their order. The keys have no class, because an alias and its class
    have different names.
    """

    end: float
    objects: Mapping[tuple[str, str], Sequence[Item]]
    references: Collection[Item]

    def object_before(self, item: Item) -> Item | None:
        """Return the object of this request that would overwrite a later item, if there is one."""
        objects = self.objects.get(_place(item.tenant, item.uuid))
        if not objects:
            return None
        of_same_class = [each for each in objects if each.class_name == item.class_name]
        stored_last = (of_same_class or objects)[-1]
        return stored_last if stored_last.sequence < item.sequence else None


def _place(tenant: str | None, uuid: str) -> tuple[str, str]:
    return tenant or "", uuid  # the server reads an empty name as no tenant


class LateWrites:
    """Tracks the requests of one block or job that timed out, but that may still be carried out. This is thread-safe.

    If the node stores an item after the timeout, that is a late write. A late write of a reference duplicates the
    reference that was sent again. A late write of an object overwrites all that was written to the object since: its
    cross-references, and later objects with the same uuid.

    Only time ends the watch. A lookup that finds an object proves nothing, because it may have been stored before.

    Limits:

    * If the wait for the end of the watch is cut short, as by Ctrl-C, an acknowledged item counts as stored.
    * Items that are added outside of a block count as one block, until a block begins.
    * Another program's write is overwritten if it has the same content as the timed-out request, which deleting an
      object's only cross-reference can produce. So is a write between the lookup and the second send.
    * If the late request and another program both write an object, the lookup sees only the last of the two.
    * Items that are queued behind the wait go out late. An overlapping block with the same object can wait too.
    """

    def __init__(self) -> None:
        # Each access is one atomic operation. A lock could stay held in a child process after a fork.
        self._requests: dict[object, _LateRequest] = {}

    def expect(self, items: Sequence[Item], until: float) -> None:
        """Record that a timed-out request may still store these items, at any time up to `until`."""
        objects: dict[tuple[str, str], list[Item]] = {}
        for item in items:
            if item.kind == "object":
                objects.setdefault(_place(item.tenant, item.uuid), []).append(item)
        references = {item for item in items if item.kind == "reference"}
        self._requests[object()] = _LateRequest(until, objects, references)

    def threatened(self, items: Sequence[Item], now: float, *, by_duplicates: bool = True) -> dict[Item, float]:
        """Return the items that an earlier, timed-out request can still overwrite, or with `by_duplicates` duplicate.

        Each item maps to the time after which the server is no longer expected to carry out that request.
        """
        threatened: dict[Item, float] = {}
        for request in self._expected(now):
            for item in items:
                if request.object_before(item) or (by_duplicates and item in request.references):
                    threatened[item] = max(request.end, threatened.get(item, now))
        return threatened

    def overwriting(self, item: Item, now: float) -> list[Item]:
        """Return the objects of timed-out requests that can still overwrite this item.

        They get the class name of the item, so that a lookup finds them only where they have overwritten it.
        """
        objects: list[Item] = []
        for request in self._expected(now):
            if late := request.object_before(item):
                is_same_class = late.class_name == item.class_name
                objects.append(late if is_same_class else replace(late, class_name=item.class_name))
        return objects

    def _expected(self, now: float) -> list[_LateRequest]:
        """Forget the requests whose time is over, and return the others."""
        for key, request in self._requests.copy().items():
            if request.end <= now:
                self._requests.pop(key, None)
        return list(self._requests.copy().values())


def watch_seconds(connection: BaseConnection) -> float:
    """Return for how long a late write is expected: 32 s by default, at most `total_timeout`, and 0 without retries."""
    retry = connection.retry_policy.settings
    if retry is None:
        return 0.0
    return min(_WATCHED_DELAYS * retry.base, connection.timeouts.total or math.inf)


def log_late_write(class_names: Iterable[str], uuids: Iterable[str]) -> None:
    """Name the objects of a request that has timed out, because nothing protects the writes of other calls from it."""
    distinct = list(dict.fromkeys(uuids))
    objects = ", ".join(distinct[:_LOGGED_UUIDS])
    if len(distinct) > _LOGGED_UUIDS:
        objects += f" and {len(distinct) - _LOGGED_UUIDS} more"
    _LOG.warning(_MAY_LAND, ", ".join(sorted(set(class_names))), objects)


def has_timed_out(error: WeaviateBaseError, seconds: float) -> bool:
    """Return True if a request timed out, or lost its connection after so many `seconds` that a proxy may have."""
    if isinstance(error, WeaviateTimeoutError):
        return True
    return isinstance(error, WeaviateConnectionError) and error.sent and seconds >= SLOW_SECONDS


def may_land_late(error: WeaviateBaseError, seconds: float) -> bool:
    """Return True if the server may still carry out a request that has failed after `seconds`."""
    status = getattr(error, "status_code", None)
    return may_be_stored(error) and (has_timed_out(error, seconds) or is_proxy_timeout(status, seconds))


def has_object(connection: BaseConnection, item: Item, consistency_level: str | None) -> Steps[bool | None]:
    """Look up an object. Return True if the server has it with the content that was sent, and False if not.

    Return None if the lookup fails.
    """
    try:
        exists = object_exists(item.uuid, item.class_name, consistency_level=consistency_level, tenant=item.tenant)
        stored = None
        if (yield from connection.steps(exists)):
            stored = yield from connection.steps(read_item(item, consistency_level))
        item.is_bare = not vectors_of(stored or {})
        sent = {**item.json, "class": item.class_name}
        return stored is not None and (yield from connection.steps(has_content(stored, sent)))
    except WeaviateBaseError, AttributeError, TypeError:  # no response, or one that is not an object
        return None


def read_item(item: Item, consistency_level: str | None) -> Flow[JsonObject | None]:
    """Return the stored object that has the uuid of an item, with its vectors."""
    return get_object(
        item.uuid, item.class_name, include="vector", consistency_level=consistency_level, tenant=item.tenant
    )


def count_references(
    connection: BaseConnection, items: list[Item], consistency_level: str | None
) -> Steps[Counter[ReferenceKey]]:
    """Fetch the source objects of these references, and return how many copies of each reference the server has.

    The server stores references in a list, so the same reference can occur several times.
    """
    sources = {_source(item): item for item in items}
    look_ups = [connection.steps(_properties(item, consistency_level)) for item in sources.values()]
    properties = yield Together(look_ups, LOOKUPS_AT_ONCE)
    found = dict(zip(sources, properties, strict=True))
    references = map(reference_of, items)
    return Counter({each: _count(found[each.source].get(each.name), each.target) for each in references})


def reference_of(item: Item) -> ReferenceKey:
    """Return a hashable key for a reference item. Equal references have the same key."""
    name = cast("str", item.json["from"]).rpartition("/")[2]
    return ReferenceKey(_source(item), property_name_of(name), item.target or (None, ""))


def _source(reference: Item) -> Source:
    """Return the class name, uuid and tenant of the object that a reference starts from."""
    return reference.class_name, reference.uuid, reference.tenant


def _properties(item: Item, consistency_level: str | None) -> Flow[JsonObject]:
    read = get_object(item.uuid, item.class_name, consistency_level=consistency_level, tenant=item.tenant)
    stored = yield from when_loaded(item.class_name, read)
    return (stored or {}).get("properties") or {}


def _count(references: Any, target: tuple[str | None, str]) -> int:
    """Return how many references of a property point to the target."""
    return sum(_points_to(str(item.get("beacon")), *target) for item in references) if is_list(references) else 0


def _points_to(beacon: str, class_name: str | None, uuid: str) -> bool:
    try:
        found_class, found = target_of(beacon)
    except ValueError:
        return False
    # A stored beacon may lack the class: servers add it only if the property has a single target class.
    return found == uuid and (class_name is None or found_class in {None, class_name})
