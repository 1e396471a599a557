"""The workaround for IsNull on objects that the null index does not know."""

from __future__ import annotations

from dataclasses import replace
from enum import Enum, auto
from typing import TYPE_CHECKING, Any

from weaviate._core import server_faults
from weaviate._core.definitions import expiry_filter, properties_by_name
from weaviate._query.class_request import ALL_KINDS, Workaround, rows_of
from weaviate._query.conditions import (
    FIRST_WITH_NOT,
    by_uuids,
    combined,
    condition,
    has_any_value,
    property_of,
    replaced,
    signed_conditions,
    sort_key,
)
from weaviate._query.look_ups import FEW, UUID, LookUpError, uuids_of
from weaviate.search.thresholds import MOST_RESULTS

if TYPE_CHECKING:
    from weaviate._query.class_request import ClassRequest, WorkaroundFlow
    from weaviate._query.look_ups import LookUps
    from weaviate._query.staged_query import StageFlow
    from weaviate.types import JsonObject

_WITH_NULL_INDEX = frozenset({"boolean", "date", "int", "number", "text", "uuid"})


class _Share(Enum):
    """How many of the objects that the null index lacks the user means, if no filter has to choose among them."""

    ALL = auto()
    NONE = auto()


class NullFilter(Workaround):
    """Add the objects that the null index does not know to the matches of IsNull.

    Symptom: some objects match neither `IsNull true` nor `IsNull false`, so they also match Not of both. Those that
    are older than the property have no value. Others have one: if the name of the property begins with "_", if its
    index was added in place, or if an update has set a text without words.
    Remedy: count these objects. Usually there are none, and the filter stays as it is. Otherwise read their values, and
    add the right ones by their uuids. If there are many, tell them apart by the index of the values, or for a text by
    a sort.
    Cost: one count. With many such objects, a text property makes the server read them all.
    https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/shard_init_properties.go#L103-L105
    https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/shard_write_inverted_lsm.go#L38
    """

    name = "IsNull"
    fault = server_faults.LATE_PROPERTY
    kinds = ALL_KINDS
    triggers = frozenset({"IsNull"})

    def applies(self, request: ClassRequest) -> bool:
        return self.server.connection.apis.release >= FIRST_WITH_NOT and bool(null_conditions(request))

    def run(self, request: ClassRequest) -> WorkaroundFlow:
        replacements: list[tuple[JsonObject, JsonObject]] = []
        is_provisional = False
        for clause, is_negated in null_conditions(request):
            unindexed = _Unindexed(self.server, request, clause, is_negated=is_negated)
            if (right := (yield from unindexed.right_condition())) is not clause:
                replacements.append((clause, right))
            is_provisional |= unindexed.is_provisional
        changed = request.changed(where=replaced(request.where, replacements))
        return (yield from rows_of(replace(changed, is_provisional=True) if is_provisional else changed))


def null_conditions(request: ClassRequest) -> list[tuple[JsonObject, bool]]:
    """Return the IsNull conditions on properties of the class itself, and if they are negated."""
    return [
        (clause, is_negated)
        for clause, is_negated in signed_conditions(request.where)
        if clause.get("operator") == "IsNull"
        and isinstance(clause.get("valueBoolean"), bool)
        and (property_of(clause) or "").isidentifier()
    ]


def _is_null(value: Any) -> bool:
    """Return True for the values that IsNull matches."""
    return value is None or value in ("", [])


class _Unindexed:
    """The objects that the null index does not know, for one condition."""

    def __init__(self, server: LookUps, request: ClassRequest, clause: JsonObject, *, is_negated: bool) -> None:
        self._server = server
        self._request = request
        self._clause = clause
        self._is_negated = is_negated
        self._name = property_of(clause) or ""
        self._wants_null: bool = clause["valueBoolean"] != is_negated
        """True if objects without a value help the whole filter to match, False if those with a value do."""
        known = (condition(self._name, "IsNull", valueBoolean=value) for value in (False, True))
        self._filter = combined("Not", combined("Or", *known))
        self.is_provisional = False

    def right_condition(self) -> StageFlow[JsonObject]:
        """Return the condition to send. It is the same object if it is right as it is."""
        definition = yield from self._server.definition_if_known(self._name)
        item = properties_by_name(definition).get(self._name)
        data_type: str | None = None if item is None else item["dataType"][0].removesuffix("[]")
        if definition and data_type not in _WITH_NULL_INDEX:
            return self._clause
        if self._server.connection.apis.is_local_mode:
            return self._for_local_mode()
        try:
            wanted = yield from self._wanted(data_type)
        except LookUpError as error:
            if self._request.kind != "Write":
                raise
            # Below Not, the plain request would write to all of these objects. Leave them all out.
            self._server.skipped[NullFilter.name] = str(error)
            wanted = _Share.NONE
        if wanted is None:
            return self._clause
        # Below Not, the condition has to match the objects that the user does not mean.
        if isinstance(wanted, _Share):
            adds_all = wanted is (_Share.NONE if self._is_negated else _Share.ALL)
            return combined("Or", self._clause, self._filter) if adds_all else self._clause
        added = combined("Not", wanted) if self._is_negated else wanted
        return combined("Or", self._clause, combined("And", self._filter, added))

    def _for_local_mode(self) -> JsonObject:
        """Local mode knows all objects. It warns of `IsNull true`, unless the client shows that it works around it."""
        if not self._clause["valueBoolean"]:
            return self._clause
        return combined("Not", self._clause | {"valueBoolean": False})

    def _wanted(self, data_type: str | None) -> StageFlow[JsonObject | _Share | None]:
        """Return a filter for those of the objects that the user means. None if the index knows all objects."""
        server, among = self._server, self._request.among
        if among is None:
            where = self._filter
            number = yield from server.count_negated(where, f"unindexed {self._name}")
        else:
            where = combined("And", self._filter, by_uuids(among))
            number = len(among)
        if not number:
            return None
        if number <= FEW or among is not None:
            rows = yield from server.all_rows(f"{self._name} {UUID}", where, number)
            if rows is not None:
                wanted = uuids_of(row for row in rows if _is_null(row[self._name]) == self._wants_null)
                return by_uuids(wanted) if wanted else _Share.NONE
        if among is not None or data_type is None:
            yield from server.definition()  # which raises the reason for an unknown class
            raise LookUpError(f"the server does not list the {number:,} objects that the null index lacks")
        self.is_provisional = True
        if data_type == "text":
            return (yield from self._wanted_texts(number))
        with_value = has_any_value(self._name, data_type)
        return combined("Not", with_value) if self._wants_null else with_value

    def _wanted_texts(self, number: int) -> StageFlow[JsonObject | _Share]:
        """`_wanted` for many objects. No index has the texts without words, so the server has to read them."""
        if (yield from self._page_has_only_wanted()):
            return _Share.ALL
        remedy = f"They are not in the null index of {self._name}. A filter on its values avoids that."
        yield from self._server.warn_if_slow(remedy, number=number)
        sample, _ = yield from self._server.first_rows(self._name, 100, where=self._filter)
        most_are_null = 2 * sum(_is_null(row[self._name]) for row in sample) >= len(sample)
        exceptions = yield from find_exceptions(self._name, self._filter, self._server, most_are_null=most_are_null)
        are_most_wanted = most_are_null == self._wants_null
        if not exceptions:
            return _Share.ALL if are_most_wanted else _Share.NONE
        return combined("Not", by_uuids(exceptions)) if are_most_wanted else by_uuids(exceptions)

    def _page_has_only_wanted(self) -> StageFlow[bool]:
        """Return True if the user's page stays right when all of these objects match. A backfill job takes this way."""
        request = self._request
        is_first_page = request.kind == "Get" and request.is_page and not request.keys and not request.offset
        if not is_first_page or self._is_negated or len(null_conditions(request)) > 1:
            return False
        where = replaced(request.where, [(self._clause, combined("Or", self._clause, self._filter))])
        page = {name: request.arguments.get(name) for name in ("limit", "offset")}
        rows = yield from self._server.rows(self._name, where=where, **page)
        return all(_is_null(row[self._name]) == self._wants_null for row in rows)


def find_exceptions(name: str, where: JsonObject, server: LookUps, *, most_are_null: bool) -> StageFlow[list[str]]:
    """Return the uuids of the matches that have a text while most have none, or the reverse. A sort puts them first."""
    key = sort_key(name, "desc" if most_are_null else "asc")
    may_expire = bool(expiry_filter((yield from server.definition())))
    for most in (100, MOST_RESULTS):
        rows, limit = yield from server.first_rows(f"{name} {UUID}", most, where=where, sort=[key])
        exceptions = [row for row in rows if _is_null(row[name]) != most_are_null]
        if len(exceptions) < len(rows):
            return uuids_of(exceptions)
        if len(rows) < limit and (not may_expire or (yield from server.count(where)) <= limit):
            return uuids_of(exceptions)
    raise LookUpError(f"the null index of {name} lacks too many objects, with and without a value")
