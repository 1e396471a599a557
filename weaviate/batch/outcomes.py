"""Find out which items of a request were stored: from its response, or by look-ups if that is unclear."""

from __future__ import annotations

import threading
from collections import Counter
from contextlib import suppress
from math import inf
from typing import TYPE_CHECKING, Any, NamedTuple, TypeAlias, cast

from weaviate._core.arguments import property_name_of, target_of
from weaviate._server.catalog import visible_class, when_loaded
from weaviate._server.error_texts import (
    LONG_WAITS,
    RACES,
    SHORT_WAITS,
    is_name_taken,
    is_refused_for_content,
    may_lack_alias,
    waits_for,
)
from weaviate._server.objects import get_object, is_stored, object_exists
from weaviate.connect.flow import Together
from weaviate.connect.message_api import batch_errors
from weaviate.exceptions import WeaviateBaseError
from weaviate.types import is_list, is_object

if TYPE_CHECKING:
    from collections.abc import Collection, Iterable, Mapping, Sequence

    from weaviate.batch.items import Item
    from weaviate.batch.settings import WeaviateErrorRetryConf
    from weaviate.batch.sizing import Sizer
    from weaviate.connect.connection import BaseConnection
    from weaviate.connect.flow import Flow, Steps
    from weaviate.connect.transport import Response
    from weaviate.types import JsonObject


# What the response to a batch says about each item, and which rejected items are sent again.


Answer: TypeAlias = tuple["Item", "JsonObject", str | None]
"""An item, its result in the form of the REST API, and the error in that result."""

_STORED = b'"result":{"status":"SUCCESS"}'

_MOST_SPLITS_IN_VAIN = 32
"""After this many, the provider refuses everything, as for the wrong name of a model."""


def all_stored(items: Sequence[Item], response: Response) -> bool:
    """Return True if the response says that every item was stored.

    The REST API repeats the objects, so their results are counted without parsing. The message API lists only errors.
    """
    errors = batch_errors(response)
    if errors is not None:
        return not errors
    return response.content.count(_STORED) == len(items) and all(item.plain for item in items)


def item_results(response: Response, items: Sequence[Item]) -> list[JsonObject | None]:
    """Return the result of each item, None where there is none, as in the empty response after a panic.

    An empty list reports no errors, so every item was stored.
    """
    errors = batch_errors(response)
    if errors is not None:
        return _message_results(errors, items)
    try:
        answer: Any = response.json()
    except ValueError:
        answer = None
    if answer == []:
        return [{} for _ in items]
    results = [result if is_object(result) else None for result in answer[: len(items)]] if is_list(answer) else []
    return results + [None] * (len(items) - len(results))


def _message_results(errors: Sequence[JsonObject], items: Sequence[Item]) -> list[JsonObject | None]:
    """Return the result of each item in the form of the REST API, {} for those that were stored."""
    results: list[JsonObject | None] = [{} for _ in items]
    for error in errors:
        index: int = error["index"]
        results[index] = failed_result(items[index], {}, error["error"])
    return results


def failed_result(item: Item, result: JsonObject, reason: str) -> JsonObject:
    """Return the result of an item as a failure. Those of the message API are empty, and get what names the item."""
    sent = result or ({"id": item.uuid} if item.kind == "object" else item.json)
    return {**sent, "result": {"status": "FAILED", "errors": {"error": [{"message": reason}]}}}


class Rejections:
    """The rules for items that the server rejected. `waits` counts the waits for them since an item was stored."""

    def __init__(self, sizer: Sizer, conf: WeaviateErrorRetryConf | None, *, may_wait: bool) -> None:
        self._sizer, self._conf, self._may_wait = sizer, conf, may_wait
        self.waits = 0

    def worth_repeating(
        self, rejected: Mapping[Item, str], earlier_rejections: int, unloaded: Collection[str]
    ) -> dict[Item, int]:
        """Return the rejected items to send again, each with the number of waits that its error is worth."""
        conf = self._conf
        again: dict[Item, int] = {}
        for item, reason in rejected.items():
            is_excluded = _is_excluded(reason, conf)
            is_early = item.class_name in unloaded and may_lack_alias(reason)
            waits = 0 if is_excluded or not self._may_wait else LONG_WAITS if is_early else waits_for(reason)
            if waits and self.waits >= waits:
                self._sizer.hopeless.add((item.class_name, waits))
            if waits and (item.class_name, waits) not in self._sizer.hopeless:
                again[item] = waits
            elif earlier_rejections < _retries_for(reason, conf) and not is_excluded:
                again[item] = 0
        return again

    def refused_together(self, rejected: Mapping[Item, str]) -> list[Item]:
        """Return the objects to send again in halves. Servers fail a whole group if a provider refuses one text."""
        conf, in_vain = self._conf, self._sizer.splits_in_vain
        shared = {reason for reason, count in Counter(rejected.values()).items() if count > 1}
        reasons = {reason for reason in shared if is_refused_for_content(reason) and not _is_excluded(reason, conf)}
        items = [item for item, reason in rejected.items() if reason in reasons]
        in_vain.update({item.class_name for item in items})
        return [item for item in items if in_vain[item.class_name] <= _MOST_SPLITS_IN_VAIN]

    def saw_stored(self, items: Sequence[Item]) -> None:
        """Give the classes of stored items their waits and splits back."""
        if items:
            self.waits = 0
        for name in {item.class_name for item in items} if self._sizer.splits_in_vain else ():
            self._sizer.splits_in_vain.pop(name, None)
        if hopeless := self._sizer.hopeless:
            hopeless -= {(item.class_name, waits) for item in items for waits in (SHORT_WAITS, LONG_WAITS)}


def rejected_items(answers: Sequence[Answer]) -> dict[Item, str]:
    """Return the rejected items with their reasons, except those that a later item with their uuid has replaced."""
    rejected = {item: reason for item, _, reason in answers if reason is not None}
    stored = {item.key: item.sequence for item, _, reason in answers if reason is None} if rejected else {}
    return {item: reason for item, reason in rejected.items() if stored.get(item.key, 0) <= item.sequence}


def unloaded_classes(connection: BaseConnection, rejected: Mapping[Item, str]) -> Steps[set[str]]:
    """Return the classes that exist although a node has not found them for an item, because it is starting."""
    names = {item.class_name for item, reason in rejected.items() if may_lack_alias(reason)}
    unloaded: set[str] = set()
    for name in sorted(names):
        with suppress(WeaviateBaseError):
            if (yield from connection.steps(visible_class(name))):
                unloaded.add(name)
    return unloaded


def _is_excluded(reason: str, conf: WeaviateErrorRetryConf | None) -> bool:
    return conf is not None and conf.errors_to_exclude is not None and not conf.admits(reason)


def _retries_for(reason: str, conf: WeaviateErrorRetryConf | None) -> int:
    """Return how often to send a rejected item again without a wait."""
    if conf is not None and conf.admits(reason):
        return conf.number_retries
    return RACES if is_name_taken(reason) else 0


# Requests whose outcome is unclear: look-ups of their items, and what they may still change.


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


def has_object(connection: BaseConnection, item: Item, consistency_level: str | None) -> Steps[bool | None]:
    """Return True if the server has an object as it was sent, False if it does not, and None if the look-up fails."""
    try:
        exists = object_exists(item.uuid, item.class_name, consistency_level=consistency_level, tenant=item.tenant)
        if not (yield from connection.steps(exists)):
            return False
        return (yield from connection.steps(is_stored(item.json, consistency_level)))
    except (WeaviateBaseError, AttributeError, TypeError):  # no response, or one that is not an object
        return None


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
    return Reference(_source(item), property_name_of(name), item.target or (None, ""))


def _source(reference: Item) -> Source:
    """Return the object that a reference starts from."""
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
