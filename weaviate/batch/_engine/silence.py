"""Detect items that a batch response reports as stored although they were not.

For some failures, such as a read-only shard, the server returns an error for only one of the affected items. The other
items are then in doubt, and are looked up. `weaviate._server.error_texts` lists these cases. A response without such an
error causes no extra request.
"""

from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress

from weaviate._core.definitions import section
from weaviate._core.hints import with_advice
from weaviate._server.catalog import visible_class
from weaviate._server.error_texts import (
    concerns_one_item,
    is_half_stored,
    is_of_storage,
    is_shard_refusal,
    lacks_resources,
)
from weaviate.batch._engine.items import Item
from weaviate.batch._engine.outcomes import Answer, failed_result
from weaviate.batch._engine.sizing import Sizer
from weaviate.batch._engine.unclear_outcomes import LOOKUPS_AT_ONCE, count_references, has_object, reference_of
from weaviate.batch.settings import BatchSettings
from weaviate.connect.connection import BaseConnection
from weaviate.connect.flow import Steps, Together
from weaviate.exceptions import WeaviateBaseError

MAX_MISSED_LOOKUPS = 1000
"""The number of lookups that may find nothing, after which possibly failed items are reported as unknown.

These items are not looked up. Without this limit, a full disk would cause a request for every row.
"""


class SilenceCheck:
    """Verifies the items of one batch response that have no error, but may have failed along with another item.

    `end` is the deadline for the lookups. `connect(end)` returns a connection whose timeouts end at that deadline.
    """

    def __init__(
        self, connect: Callable[[float], BaseConnection], end: float, settings: BatchSettings, sizer: Sizer
    ) -> None:
        self._connect = connect
        self._end = end
        self._level = settings.consistency_level
        self._sizer = sizer
        # The first failed lookup stops all others, because without the permission to read they would all fail.
        self._has_failed = False

    def corrected(self, answers: list[Answer]) -> Steps[list[Answer]]:
        """Return the answers, with an error added for each item that was reported as stored but is not found.

        Only items that may have failed along with another item are checked. A missing item gets the error of that other
        item, so it is retried only if that error is retried. If an item gets the error because its lookup failed, the
        item is also marked as possibly stored (`doubtful`).
        """
        doubts = _in_doubt(answers)
        if not doubts or self._connect(self._end).apis.is_local_mode:  # local mode has an error for each item
            self._sizer.missed_lookups = 0
            return _with_errors(answers, {})
        rejected = yield from self._rejected_by_shard(answers)
        found: dict[Item, bool | None] = dict.fromkeys(rejected, False)
        if rest := [item for item in doubts if item not in found]:
            if rest[0].kind == "object":
                found |= yield from self._look_up_objects(rest, answers)
            else:
                found |= yield from self._look_up_references(rest)
        missing = {item: reason for item, reason in doubts.items() if not found[item]}
        has_missed_any = self._sizer.missed_lookups or False in found.values()
        if not (self._connect(self._end).repairs or has_missed_any):
            # Without workarounds, the server's results count as in v3, unless its error may come from the storage.
            of_storage = set(filter(is_of_storage, set(missing.values())))
            missing = {item: reason for item, reason in missing.items() if reason in of_storage}
        for item in missing:
            item.doubtful = item.doubtful or found[item] is None
        return _with_errors(answers, missing)

    def _rejected_by_shard(self, answers: Sequence[Answer]) -> Steps[list[Item]]:
        """Return the items that are known to have failed without a lookup.

        These items come after an item whose shard rejected it, and must be in the same shard, because they have the
        same tenant or their class has only one shard.
        """
        is_alone: dict[tuple[str, str | None], bool] = {}
        refused: list[Item] = []
        for item, _, reason in answers:
            place = item.class_name, item.tenant
            if reason is None and is_alone.get(place):
                refused.append(item)
            elif reason is not None and place not in is_alone and is_shard_refusal(reason):
                is_alone[place] = item.tenant is not None or (yield from self._has_one_shard(item.class_name))
        return refused

    def _has_one_shard(self, class_name: str) -> Steps[bool]:
        try:
            definition = yield from self._connect(self._end).steps(visible_class(class_name))
        except WeaviateBaseError:
            return False
        return section(definition or {}, "shardingConfig").get("actualCount") == 1

    def _look_up_objects(self, items: list[Item], answers: Sequence[Answer]) -> Steps[dict[Item, bool | None]]:
        """Look up objects, and map each item to True if it was found, False if not, and None if that is unknown.

        If several items have the same uuid, only the last one without an error is looked up. Its result applies to all.
        """
        if not self._may_look_up(self._connect(self._end)):
            return dict.fromkeys(items)
        last = {item.key: item for item, _, reason in answers if reason is None}
        keys = list(dict.fromkeys(item.key for item in items))
        found = yield Together([self._look_up_object(last[key]) for key in keys], LOOKUPS_AT_ONCE)
        by_key = dict(zip(keys, found, strict=True))
        return {item: by_key[item.key] for item in items}

    def _look_up_object(self, item: Item) -> Steps[bool | None]:
        connection = self._connect(self._end)
        if not self._may_look_up(connection):
            return None
        is_found = yield from has_object(connection, item, self._level)
        self._has_failed |= is_found is None
        self._sizer.missed_lookups += is_found is False
        return is_found

    def _look_up_references(self, items: list[Item]) -> Steps[dict[Item, bool | None]]:
        """Look up references, and map each item to True if it was found, False if not, and None if that is unknown.

        Equal references are counted: if the server has one copy, only one of the items is found.
        """
        connection = self._connect(self._end)
        found: dict[Item, bool | None] = dict.fromkeys(items)
        if not self._may_look_up(connection):
            return found
        with suppress(WeaviateBaseError):
            left = yield from count_references(connection, items, self._level)
            for item in items:
                found[item] = left[reference_of(item)] > 0
                left[reference_of(item)] -= 1
        self._sizer.missed_lookups += sum(is_found is False for is_found in found.values())
        return found

    def _may_look_up(self, connection: BaseConnection) -> bool:
        is_worth_it = self._sizer.missed_lookups < MAX_MISSED_LOOKUPS and not self._has_failed
        return is_worth_it and connection.clock() < self._end


def _in_doubt(answers: Sequence[Answer]) -> dict[Item, str]:
    """Return the items that have no error, but may have failed along with another item.

    The result maps each of these items to the error of the other item.
    """
    errors = {item: reason for item, _, reason in answers if reason is not None}
    if not errors:
        return {}
    reasons = dict.fromkeys(errors.values())
    common_error = next(
        (reason for reason in reasons if not (concerns_one_item(reason) or is_shard_refusal(reason))), None
    )
    # Don't compare class names here, because an alias and its class have different names but the same shards.
    by_tenant = {item.tenant: reason for item, reason in errors.items() if is_shard_refusal(reason)}
    last = {item.key: reason for item, _, reason in answers if item.kind == "object"}
    silent = [item for item, _, reason in answers if reason is None]
    return {
        item: cause for item in silent if (cause := by_tenant.get(item.tenant) or common_error or last.get(item.key))
    }


def _with_errors(answers: Sequence[Answer], missing: Mapping[Item, str]) -> list[Answer]:
    """Return the answers with the errors from `missing` filled in. Add advice on a full disk or a missing index."""
    reasons = {reason for _, _, reason in answers if reason is not None}
    texts = {each: with_advice(each) if lacks_resources(each) or is_half_stored(each) else each for each in reasons}
    corrected: list[Answer] = []
    for item, result, given in answers:
        reason = missing.get(item, given)
        if reason is None or texts[reason] == given:
            corrected.append((item, result, given))
        else:
            corrected.append((item, failed_result(item, result, texts[reason]), texts[reason]))
    return corrected
