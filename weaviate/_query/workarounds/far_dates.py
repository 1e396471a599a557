"""Ranges of dates beside dates before 1678 or after 2261, such as 9999-12-31 for "never"."""

from __future__ import annotations

from typing import TYPE_CHECKING

from weaviate._core.objects import COMPARISONS, RANGES, date_nanoseconds
from weaviate._core.server_faults import FAR_DATE, is_far_date, nearest_indexed_date
from weaviate._core.time_to_live import TIMESTAMPS
from weaviate._query.class_request import ALL_KINDS
from weaviate._query.conditions import (
    combined,
    condition,
    conditions,
    is_name,
    listed,
    property_of,
    read_whole,
    replaced,
    sort_key,
)
from weaviate._query.look_ups import NoAnswerError
from weaviate._query.workaround import Workaround, rows_of
from weaviate.exceptions import QueryValueError

if TYPE_CHECKING:
    from weaviate._query.class_request import ClassRequest
    from weaviate._query.staged_query import StageFlow
    from weaviate._query.workaround import WorkaroundFlow
    from weaviate.types import JsonObject

_SAMPLE = 100
_MOST_DATES = 10
_USUAL = ["0001-01-01T00:00:00Z", *(f"9999-12-31T{time}Z" for time in ("00:00:00", "23:59:59", "23:59:59.999999"))]


class FarDates(Workaround):
    """Correct a range whose limit is a far date, and any range beside stored far dates.

    Symptom: the index has 64-bit nanoseconds, so 9999-12-31 counts as a day in 1816. Equal is right all the same.
    Remedy: move a far limit to the edge of the index. Ask for the stored far dates, and include or exclude each by Equal.
    Cost: one lookup for each property, which a read caches. Beyond 100 matches, a write has the server sort them twice.
    Limit: a read sees only far dates that count as days before 1900, such as 0001-01-01, 3000-01-01 and 9999-12-31.
    Lists of dates can stay wrong, and dates behind a cross-reference do.
    """

    name = "dates before 1678 or after 2261"
    faults = (FAR_DATE,)
    kinds = ALL_KINDS
    triggers = RANGES

    def applies(self, request: ClassRequest) -> bool:
        return bool(self._ranges(request))

    def run(self, request: ClassRequest) -> WorkaroundFlow:
        ranges = self._ranges(request)
        near = [(clause, _with_near_limit(clause)) for clause in ranges]
        where = replaced(request.where, near)
        stored: dict[str, list[str]] = {}
        for name in {property_of(clause) or "" for clause in ranges}:
            # 9999-12-31 and 0001-01-01 count as days before 1900, so this finds them also if the filter misses them.
            early = condition(name, "LessThan", valueDate="1900-01-01T00:00:00Z")
            has_value = combined("Or", early, condition(name, "GreaterThanEqual", valueDate=early["valueDate"]))
            is_positive = where in [right for _, right in near]
            candidates = combined("Or", early, where if is_positive else combined("And", where, has_value))
            if not is_name(name):
                stored[name] = []
            elif request.kind == "Write":
                stored[name] = yield from self._far_dates(name, candidates)
            else:  # sorting the matches would be slow, so a read asks only for the early days, once a minute
                catalog, key = (
                    self.server.query.context.catalog,
                    ("far", request.class_name, request.arguments.get("tenant"), name),
                )
                known = catalog.recall(key)
                stored[name] = known.value if known.is_current else (yield from self._far_dates(name, early))
                if not known.is_current:
                    catalog.keep(key, stored[name])
        right = [(clause, _beside(clause, stored[property_of(clause) or ""])) for clause in ranges]
        changed = [(clause, new) for clause, new in right if new is not clause]
        return (yield from rows_of(request.changed(where=replaced(request.where, changed))))

    def _ranges(self, request: ClassRequest) -> list[JsonObject]:
        may_ask = not self.server.connection.apis.is_local_mode
        return [
            clause
            for clause in conditions(request.where)
            if clause.get("operator") in RANGES
            and date_nanoseconds(clause.get("valueDate")) is not None
            and listed(clause.get("path"))[-1] not in TIMESTAMPS
            and (may_ask or is_far_date(clause["valueDate"]))
        ]

    def _far_dates(self, name: str, where: JsonObject) -> StageFlow[list[str]]:
        """Return the different far dates that the matches of a filter have in a property."""
        try:
            rows, limit = yield from self.server.first_rows(name, _SAMPLE, where=read_whole(where))
            found = {date for row in rows if is_far_date(date := row[name])}
            for order in ("desc", "asc") if len(rows) == limit and isinstance(rows[0][name], str) else ():
                key = sort_key(name, order)  # with two keys, the server compares the stored dates, not their index
                while len(found) <= _MOST_DATES:
                    rest = combined("And", where, *(condition(name, "NotEqual", valueDate=date) for date in found))
                    rows = yield from self.server.rows(name, where=rest, sort=[key, key], limit=1)
                    if not (rows and is_far_date(rows[0][name]) and rows[0][name] not in found):
                        break
                    found.add(rows[0][name])
        except NoAnswerError:  # a key without read_collections may delete by a filter, but not query by one
            return _USUAL
        if len(found) > _MOST_DATES:
            raise QueryValueError(f"Weaviate {FAR_DATE.about(name)} Or select the objects in Python, by their uuids.")
        return sorted(found)


def _with_near_limit(clause: JsonObject) -> JsonObject:
    limit = clause["valueDate"]
    return clause | {"valueDate": nearest_indexed_date(limit)} if is_far_date(limit) else clause


def _beside(clause: JsonObject, stored: list[str]) -> JsonObject:
    """Return a range that is right although objects have the `stored` far dates."""
    name, limit = property_of(clause) or "", date_nanoseconds(clause["valueDate"])
    inside = [date for date in stored if COMPARISONS[clause["operator"]](date_nanoseconds(date), limit)]
    right = _with_near_limit(clause)
    if outside := [condition(name, "NotEqual", valueDate=date) for date in stored if date not in inside]:
        right = combined("And", right, *outside)
    return combined("Or", right, *(condition(name, "Equal", valueDate=date) for date in inside)) if inside else right
