"""What the response to a batch says about each item, and which rejected items are sent again."""

from __future__ import annotations

from collections import Counter
from typing import TYPE_CHECKING, Any

from weaviate._server.error_texts import (
    LONG_WAITS,
    RACES,
    SHORT_WAITS,
    is_name_taken,
    is_refused_for_content,
    waits_for,
)
from weaviate.connect.message_api import batch_errors
from weaviate.types import is_list, is_object

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from weaviate.batch.items import Item
    from weaviate.batch.settings import WeaviateErrorRetryConf
    from weaviate.batch.sizing import Sizer
    from weaviate.connect.transport import Response
    from weaviate.types import JsonObject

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
        item = items[index]
        sent = {"id": item.uuid} if item.kind == "object" else item.json
        results[index] = {**sent, "result": {"status": "FAILED", "errors": {"error": [{"message": error["error"]}]}}}
    return results


class Rejections:
    """The rules for items that the server rejected. `waits` counts the waits for them since an item was stored."""

    def __init__(self, sizer: Sizer, conf: WeaviateErrorRetryConf | None, *, may_wait: bool) -> None:
        self._sizer, self._conf, self._may_wait = sizer, conf, may_wait
        self.waits = 0

    def worth_repeating(self, rejected: Mapping[Item, str], earlier_rejections: int) -> dict[Item, int]:
        """Return the rejected items to send again, each with the number of waits that its error is worth."""
        conf = self._conf
        again: dict[Item, int] = {}
        for item, reason in rejected.items():
            is_excluded = _is_excluded(reason, conf)
            waits = 0 if is_excluded or not self._may_wait else waits_for(reason)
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


def rejected_items(answers: Sequence[tuple[Item, JsonObject, str | None]]) -> dict[Item, str]:
    """Return the rejected items with their reasons, except those that a later item with their uuid has replaced."""
    rejected = {item: reason for item, _, reason in answers if reason is not None}
    stored = {item.key: item.sequence for item, _, reason in answers if reason is None} if rejected else {}
    return {item: reason for item, reason in rejected.items() if stored.get(item.key, 0) <= item.sequence}


def _is_excluded(reason: str, conf: WeaviateErrorRetryConf | None) -> bool:
    return conf is not None and conf.errors_to_exclude is not None and not conf.admits(reason)


def _retries_for(reason: str, conf: WeaviateErrorRetryConf | None) -> int:
    """Return how often to send a rejected item again without a wait."""
    if conf is not None and conf.admits(reason):
        return conf.number_retries
    return RACES if is_name_taken(reason) else 0
