"""Workarounds that keep a delete or an update from the objects that match only because the length index is wrong."""

from __future__ import annotations

from typing import TYPE_CHECKING

from weaviate._core import server_faults
from weaviate._core.definitions import (
    data_type_of,
    expiry_filter,
    expiry_property,
    has_class_index,
    is_reference,
    properties_by_name,
)
from weaviate._core.objects import COMPARISONS
from weaviate._query.conditions import (
    FIRST_WITH_NOT,
    NEGATIONS,
    by_uuids,
    combined,
    condition,
    counted_path,
    negation,
    property_of,
    replaced,
    required_filters,
    signed_conditions,
    sort_key,
)
from weaviate._query.look_ups import UUID, NoAnswerError, uuids_of
from weaviate._query.workaround import Workaround, rows_of
from weaviate._query.workarounds.null_filters import null_conditions

if TYPE_CHECKING:
    from weaviate._query.class_request import ClassRequest
    from weaviate._query.staged_query import StageFlow
    from weaviate._query.workaround import WorkaroundFlow
    from weaviate.types import JsonObject

_TEXTS = frozenset({"text", "text[]"})
_OTHER_LISTS = frozenset({"boolean[]", "date[]", "int[]", "number[]", "uuid[]"})


class UnindexedLength(Workaround):
    """Protect the objects that match a negated `len(...)` condition only because the length index lacks them.

    Symptom: the length index lacks the objects that are older than the property, and all objects if the property name
    begins with "_". Those objects match no condition on the length, so they match every negated condition.
    Remedy: read those objects, and exclude the objects whose real length does not satisfy the filter. If the server
    can't list them all, exclude them all and warn.
    Cost: one count, and one search if any object is unindexed.
    https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/shard_write_inverted_lsm.go#L38
    """

    name = "a negated length"
    faults = (server_faults.LATE_PROPERTY, server_faults.UNDERSCORE_NAME)
    kinds = frozenset({"Write"})
    triggers = NEGATIONS

    def applies(self, request: ClassRequest) -> bool:
        apis = self.server.connection.apis
        return apis.release >= FIRST_WITH_NOT and not apis.is_local_mode and bool(_negated_lengths(request))

    def run(self, request: ClassRequest) -> WorkaroundFlow:
        replacements: list[tuple[JsonObject, JsonObject]] = []
        for clause, is_negated in _negated_lengths(request):
            unindexed = combined("Not", condition(property_of(clause) or "", "GreaterThanEqual", valueInt=0))
            try:
                satisfying = yield from self._satisfying_uuids(clause, unindexed, is_negated=is_negated)
            except NoAnswerError as error:
                self.server.skipped[self.name] = str(error)
                satisfying = []
            if satisfying is not None:
                spared = combined("And", unindexed, combined("Not", by_uuids(satisfying)))
                if is_negated:
                    kept = combined("Or", clause, spared)
                else:
                    kept = combined("And", clause, combined("Not", spared))
                replacements.append((clause, kept))
        return (yield from rows_of(request.changed(where=replaced(request.where, replacements))))

    def _satisfying_uuids(
        self, clause: JsonObject, unindexed: JsonObject, *, is_negated: bool
    ) -> StageFlow[list[str] | None]:
        """Read the objects that the length index lacks, and return the uuids of the objects that satisfy `clause`.

        `unindexed` is the filter for those objects. With `is_negated`, return the uuids of the objects that don't
        satisfy `clause`.

        Return None if the condition needs no change, because the index lacks no object, or because the result would
        list every object that it lacks.
        """
        number = yield from self.server.count_negated(unindexed, None)
        if not number:
            return None
        [name] = counted_path(clause)
        item = properties_by_name((yield from self.server.definition_if_known())).get(name)
        if item is not None and is_reference(item):  # `StaleReferences` has added the count
            return None
        rows = yield from self.server.all_rows(f"{name} {UUID}", unindexed, number)
        if rows is None:
            raise NoAnswerError(f"the server does not list the {number:,} objects that the index of lengths lacks")
        satisfying = [row for row in rows if _fits(clause, len(row[name] or ())) != is_negated]
        return None if len(satisfying) == len(rows) else uuids_of(satisfying)


def _negated_lengths(request: ClassRequest) -> list[tuple[JsonObject, bool]]:
    """Return (condition, is_negated) for each `len(...)` condition that the filter uses as a negation.

    An object that is missing from the length index matches every negation. The result has each NotEqual that no Not
    negates, and each other comparison that a Not negates.
    """
    return [
        (clause, is_negated)
        for clause, is_negated in _lengths(request)
        if is_negated != (clause["operator"] == "NotEqual")
    ]


def _lengths(request: ClassRequest) -> list[tuple[JsonObject, bool]]:
    """Return (condition, is_negated) for each comparison of `len(...)` of a property of the request's own class."""
    return [
        (clause, is_negated)
        for clause, is_negated in signed_conditions(request.where)
        if (property_of(clause) or "").startswith("len(")
        and clause["operator"] in COMPARISONS
        and type(clause.get("valueInt")) is int
    ]


class CheckedLengths(Workaround):
    """Protect the objects that wrongly match `len(...)` or IsNull on servers before 1.33, and in local mode.

    Symptom: objects that the length index lacks match every negation. Without indexNullState, it also lacks those
    without a value. Before 1.28.5, an updated object can match by its old length too (`STALE_AFTER_RESIZE`).
    Remedy: read the matches. If one has a wrong length, restrict the condition to the uuids of the others. The cheaper
    lookups of `UnindexedLength` need Not, and would make local mode warn.
    Cost: one search for each condition, which returns the property of the matches.
    Limit: if the first 10,000 matches are right, or the search fails, the condition is sent unchanged. That is logged.
    If one of them is wrong, all later matches are skipped, with a warning.
    A condition inside an Or is not checked, because another operand may mean the objects that it wrongly matches.
    https://github.com/weaviate/weaviate/blob/v1.30.23/adapters/repos/db/shard_write_inverted.go
    """

    name = "wrong lengths in the index"
    faults = (server_faults.LATE_PROPERTY, server_faults.UNDERSCORE_NAME, server_faults.STALE_AFTER_RESIZE)
    kinds = frozenset({"Write"})
    triggers = frozenset({"IsNull", *COMPARISONS})

    def applies(self, request: ClassRequest) -> bool:
        apis = self.server.connection.apis
        is_old = bool(apis.release) and apis.release < FIRST_WITH_NOT
        return (is_old or apis.is_local_mode) and bool(self._suspects(request))

    def run(self, request: ClassRequest) -> WorkaroundFlow:
        replacements: list[tuple[JsonObject, JsonObject]] = []
        for clause, is_negated in self._suspects(request):
            try:
                right = yield from self._right_matches(request.where, clause, is_negated=is_negated)
            except NoAnswerError as error:
                self.server.say_once(self.name, f"the check for {self.name} is incomplete: {error}", is_warning=False)
                continue
            if right is not None:
                kept = combined("Or", clause, negation(right)) if is_negated else combined("And", clause, right)
                replacements.append((clause, kept))
        return (yield from rows_of(request.changed(where=replaced(request.where, replacements))))

    def _suspects(self, request: ClassRequest) -> list[tuple[JsonObject, bool]]:
        """Return (condition, is_negated) for each required condition that can match wrong objects on this server."""
        found = _negated_lengths(request)
        if self.server.has(server_faults.STALE_AFTER_RESIZE):
            nulls = [(clause, is_negated) for clause, is_negated in null_conditions(request) if clause["valueBoolean"]]
            found = _lengths(request) + nulls
        required = list(required_filters(request.where))
        return [
            (clause, is_negated)
            for clause, is_negated in found
            if (negation(clause) if is_negated else clause) in required
        ]

    def _needs_check(self, clause: JsonObject, definition: JsonObject) -> bool:
        """Return False if the class shows that the index is right, or that another workaround covers the condition."""
        if self.server.connection.apis.is_local_mode and has_class_index(definition, "indexNullState"):
            return False  # that index lacks no object
        [name] = counted_path(clause)
        item = properties_by_name(definition).get(name)
        # `StaleNullState` has checked IsNull on texts, and `StaleReferences` all conditions on cross-references.
        data_types = _OTHER_LISTS if clause["operator"] == "IsNull" else _OTHER_LISTS | _TEXTS
        return item is not None and data_type_of(item) in data_types

    def _right_matches(
        self, where: JsonObject, clause: JsonObject, *, is_negated: bool
    ) -> StageFlow[JsonObject | None]:
        """Return a filter for the matches of `where` that rightly match by `clause`, or None if none is wrong."""
        definition = yield from self.server.definition()
        if not self._needs_check(clause, definition):
            return None
        [name] = counted_path(clause)
        # Local mode warns if a query leaves out the date of a time to live. `LookUps.all_rows` explains the sort.
        selection = " ".join(filter(None, [name, expiry_property(definition), UUID]))
        rows, limit = yield from self.server.first_rows(selection, where=where, sort=[sort_key("_id")])
        right = [row for row in rows if _fits(clause, len(row[name] or ())) != is_negated]
        if len(right) == limit:
            raise NoAnswerError(f"the server lists only {limit:,} matches")
        if len(right) == len(rows):
            return None
        if expiry_filter(definition):  # only in local mode. The rows lack expired matches, which a write must reach
            return negation(by_uuids(sorted({*uuids_of(rows)} - {*uuids_of(right)})))
        if len(rows) == limit:
            self.server.skipped[self.name] = f"some matches are wrong, so all beyond the first {limit:,} were skipped"
        return by_uuids(uuids_of(right))


def _fits(clause: JsonObject, length: int) -> bool:
    """Return True if a value of this length satisfies `IsNull true`, or a comparison of `len(...)`."""
    if clause["operator"] == "IsNull":
        return length == 0
    return COMPARISONS[clause["operator"]](length, clause["valueInt"])
