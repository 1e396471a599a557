"""Read the result of each item from the response to a batch request, and decide which rejected items to retry."""

from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from typing import Any

from weaviate._core.arguments import DEFAULT_VECTOR, has_rows
from weaviate._core.definitions import section
from weaviate._core.objects import with_default_vector
from weaviate._server.catalog import ClassNotLoadedError, visible_class
from weaviate._server.error_texts import (
    LONG_WAITS,
    RACES,
    SHORT_WAITS,
    hides_after_rewrite,
    is_name_taken,
    is_refused_for_content,
    may_lack_alias,
    waits_for,
)
from weaviate.batch._engine.items import STORED, Item
from weaviate.batch._engine.sizing import Sizer
from weaviate.batch.settings import WeaviateErrorRetryConf
from weaviate.connect.connection import BaseConnection
from weaviate.connect.flow import Steps
from weaviate.connect.message_api import batch_errors
from weaviate.connect.transport import Response
from weaviate.exceptions import WeaviateBaseError
from weaviate.types import JsonObject, is_list, is_object

type Answer = tuple[Item, JsonObject, str | None]
"""A tuple of an item, its result in the format of the REST API, and the error message in that result or None."""

_STORED = b'"result":{"status":"SUCCESS"}'

_MAX_FAILED_SPLITS = 32
"""The maximum number of splits of rejected objects that store nothing.

After that, the provider is assumed to reject every text, as it does if the name of the model is wrong.
"""


def all_stored(items: Sequence[Item], response: Response) -> bool:
    """Return True if the response says that every item was stored. After False, the caller must parse the response.

    A REST response repeats all objects, so for speed its success markers are counted without parsing the JSON. A gRPC
    reply lists only errors.
    """
    errors = batch_errors(response)
    if errors is not None:
        return not errors
    return response.content.count(_STORED) == len(items) and all(item.form.is_plain for item in items)


def item_results(response: Response, items: Sequence[Item]) -> list[JsonObject | None]:
    """Return the result of each item in the format of the REST API, or None for an item that the response omits.

    Results are missing, for example, in the empty response after a panic of the server. A response that is an empty
    JSON list reports no errors, so all items count as stored.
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
    results: list[JsonObject | None] = []
    if is_list(answer):
        results = [_with_vector(result) if is_object(result) else None for result in answer[: len(items)]]
    return results + [None] * (len(items) - len(results))


def _with_vector(result: JsonObject) -> JsonObject:
    """Return a result with its only vector also under `vector` if that is named `default`, as reads do."""
    vectors = section(result, "vectors")
    is_plain = vectors.keys() == {DEFAULT_VECTOR} and not has_rows(vectors[DEFAULT_VECTOR])
    return with_default_vector(result) if is_plain else result


def _message_results(errors: Sequence[JsonObject], items: Sequence[Item]) -> list[JsonObject | None]:
    """Convert the errors of a gRPC reply to a result for each item in REST format. A stored item gets `{}`."""
    results: list[JsonObject | None] = [{} for _ in items]
    for error in errors:
        index: int = error["index"]
        results[index] = failed_result(items[index], {}, error["error"])
    return results


def failed_result(item: Item, result: JsonObject, reason: str) -> JsonObject:
    """Return a copy of an item's result in REST format, with the status "FAILED" and the error `reason`.

    If `result` is empty, as for a gRPC reply, the fields that identify the item are added.
    """
    sent = result or ({"id": item.uuid} if item.kind == "object" else item.json)
    return {**sent, "result": {"status": "FAILED", "errors": {"error": [{"message": reason}]}}}


class Rejections:
    """Decides which of the items that the server has rejected are retried.

    `waits` is the number of backoff waits since an item was last stored.
    """

    def __init__(self, sizer: Sizer, conf: WeaviateErrorRetryConf | None, *, may_wait: bool) -> None:
        self._sizer = sizer
        self._conf = conf
        self._may_wait = may_wait
        self.waits = 0

    def worth_repeating(
        self, rejected: Mapping[Item, str], earlier_rejections: int, unloaded: Collection[str]
    ) -> dict[Item, int]:
        """Return the rejected items to retry. Each maps to the number of backoff waits that its error allows.

        0 means a retry without a wait. `earlier_rejections` is how often these items were rejected before. `unloaded`
        has the classes that a starting node has not loaded yet, and the names that may be aliases.
        """
        conf = self._conf
        again: dict[Item, int] = {}
        for item, reason in rejected.items():
            is_excluded = _is_excluded(reason, conf) or hides_after_rewrite(reason)
            is_node_starting = item.class_name in unloaded and may_lack_alias(reason)
            if is_excluded or not self._may_wait:
                waits = 0
            elif is_node_starting:
                waits = LONG_WAITS
            else:
                waits = waits_for(reason)
            if waits and self.waits >= waits:
                self._sizer.exhausted_waits.add((item.class_name, waits))
            if waits and (item.class_name, waits) not in self._sizer.exhausted_waits:
                again[item] = waits
            elif earlier_rejections < _retries_for(reason, conf) and not is_excluded:
                again[item] = 0
        return again

    def refused_together(self, rejected: Mapping[Item, str]) -> list[Item]:
        """Return the rejected objects that should be split in halves and sent again.

        If a vectorizer's provider rejects one text, the server fails all objects of its group with the same error.
        Splitting them repeatedly isolates the bad object.
        """
        conf = self._conf
        failed_splits = self._sizer.failed_splits
        shared = {reason for reason, count in Counter(rejected.values()).items() if count > 1}
        reasons = {reason for reason in shared if is_refused_for_content(reason) and not _is_excluded(reason, conf)}
        items = [item for item, reason in rejected.items() if reason in reasons]
        failed_splits.update({item.class_name for item in items})
        return [item for item in items if failed_splits[item.class_name] <= _MAX_FAILED_SPLITS]

    def saw_stored(self, items: Sequence[Item]) -> None:
        """Reset the limits for backoff waits and splits for the classes of these items, which were just stored."""
        if items:
            self.waits = 0
        if self._sizer.failed_splits:
            for name in {item.class_name for item in items}:
                self._sizer.failed_splits.pop(name, None)
        if exhausted_waits := self._sizer.exhausted_waits:
            exhausted_waits -= {(item.class_name, waits) for item in items for waits in (SHORT_WAITS, LONG_WAITS)}


def outdated(items: Sequence[Item]) -> list[Item]:
    """Return the objects that must not be sent again, because they would overwrite a later one that is stored."""
    stored = {item.key: item.sequence for item in items if item.state is STORED and item.kind == "object"}
    return [item for item in items if stored.get(item.key, 0) > item.sequence]


def unloaded_classes(connection: BaseConnection, rejected: Mapping[Item, str]) -> Steps[set[str]]:
    """Return the classes that an item's error reports as missing, but that a lookup shows to exist.

    A node reports such errors while it is starting, so these items are worth retrying.
    """
    names = {item.class_name for item, reason in rejected.items() if may_lack_alias(reason)}
    unloaded: set[str] = set()
    for name in sorted(names):
        try:
            if (yield from connection.steps(visible_class(name))):
                unloaded.add(name)
        except ClassNotLoadedError:
            unloaded.add(name)
        except WeaviateBaseError:
            continue
    return unloaded


def _is_excluded(reason: str, conf: WeaviateErrorRetryConf | None) -> bool:
    return conf is not None and conf.errors_to_exclude is not None and not conf.admits(reason)


def _retries_for(reason: str, conf: WeaviateErrorRetryConf | None) -> int:
    """Return how many times an item that was rejected with the message `reason` is retried without a wait."""
    if conf is not None and conf.admits(reason):
        return conf.number_retries
    return RACES if is_name_taken(reason) else 0
