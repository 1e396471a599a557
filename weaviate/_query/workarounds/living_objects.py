"""The rule for expired objects: a query of a class that hides them gives what it would give if they were deleted."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace
from typing import TYPE_CHECKING

from weaviate._core import server_faults
from weaviate._core.definitions import references_of
from weaviate._query.class_stage import check_request
from weaviate._query.conditions import (
    by_uuids,
    combined,
    condition,
    conditions,
    listed,
    narrowed,
    property_of,
    sort_key,
)
from weaviate._query.look_ups import UUID, uuids_of
from weaviate._query.staged_query import INVALID_QUERY, StagedQuery, answer_to
from weaviate._query.workaround import Workaround, rows_of
from weaviate._server.hidden_expiry import Expiry, current_expiry
from weaviate.search.thresholds import DEFAULT_LIMIT, MOST_RESULTS, THRESHOLD_LIMITS, asks_for_all
from weaviate.types import JsonObject

if TYPE_CHECKING:
    from weaviate._query.class_request import ClassRequest
    from weaviate._query.staged_query import StageFlow
    from weaviate._query.workaround import WorkaroundFlow

_OF_LISTS = frozenset({"after", "consistencyLevel", "limit", "offset", "tenant"})
_OF_FIRST_PAGES = (_OF_LISTS - {"offset"}) | {"nearObject", "nearVector"}


class LivingObjects(Workaround):
    """Restrict a query to the objects that have not expired, so that no later workaround meets an expired one.

    Symptom: the server hides expired objects only after it has chosen the page, only if it has loaded their date, and
    never from aggregates or from the hits of groups.
    Remedy: add the filter `Not (date <= now - duration)`, which keeps the objects without a date. A query by name gets
    it only where the client reads the class definition anyway, or ranks to a depth.
    Cost: a cached lookup of the class definition, and the server reads the index entries of the expired objects.
    https://github.com/weaviate/weaviate/blob/v1.39.0/usecases/traverser/explorer.go#L616
    """

    name = "expired objects"
    fault = server_faults.EXPIRED_OBJECTS
    kinds = frozenset({"Aggregate", "Get"})
    triggers = frozenset({"certainty", "distance", "groupBy"})

    def applies(self, request: ClassRequest) -> bool:
        apis = self.server.connection.apis
        may_look_up = apis.is_local_mode or not apis.may_be_mock  # a mock may not expect a lookup
        return request.declared is not None or (may_look_up and _reads_class_anyway(request))

    def run(self, request: ClassRequest) -> WorkaroundFlow:
        server, name = self.server, request.class_name
        if request.declared is not None:
            expiry = yield from current_expiry(server.connection, name, request.declared, fresh=server.is_retry)
        elif definition := (yield from server.definition_if_known()):
            expiry = Expiry.of(definition, server.connection)
        else:
            return (yield from self._without_filter(request))
        if expiry is None:
            return (yield from rows_of(request))
        server.has_guessed = True  # that the index exists, and that the server accepts a higher limit
        if advice := expiry.obstacle:
            text = f"queries can't leave out all expired objects, and their pages can lack living ones. {advice}."
            server.say_once("expiry", text, is_warning=True)
            if request.kind == "Aggregate":
                return (yield from rows_of(request))
            # The server drops expired objects from the page. Later workarounds must expect that, as in a query by name.
            return (yield from self._without_filter(replace(request, declared=None), expiry))
        if request.where is None and request.kind == "Get":
            return (yield from self._get_all(request, expiry))
        if request.where is None and not request.searches:
            return (yield from self._aggregate_all(request, expiry))
        return (yield from rows_of(_filtered(request, expiry)))

    def _get_all(self, request: ClassRequest, expiry: Expiry) -> WorkaroundFlow:
        """Answer a `Get` without a filter. A filter would slow down a vector search, and change the order of a list."""
        rows = None
        is_first_page = request.arguments.keys() <= _OF_FIRST_PAGES and not request.calls_models
        if is_first_page and request.limit and request.limit <= MOST_RESULTS and not self.server.is_retry:
            spare = request.selecting(expiry.dates).changed(limit=min(request.limit * 3 // 2 + 2, MOST_RESULTS))
            if len(rows := (yield from rows_of(spare))) >= request.limit:
                return rows[: request.limit]
        if not request.arguments.keys() <= _OF_LISTS:
            return (yield from rows_of(_filtered(request, expiry)))
        if "after" in request.arguments and (request.offset or not request.limit):  # the server rejects it
            return (yield from rows_of(request))
        if expired := (yield from self.server.count(_expired(expiry))):
            return (yield from rows_of((yield from self._listed(request, expiry, expired))))
        return (yield from rows_of(request)) if rows is None else rows

    def _listed(self, request: ClassRequest, expiry: Expiry, expired: int) -> StageFlow[ClassRequest]:
        """Return a request for a page of a list or a cursor, which is in the order of the uuids."""
        after = request.arguments.get("after")
        ordered = request.changed(after=None, sort=[sort_key("_id")])
        end = request.offset + (request.limit or DEFAULT_LIMIT)
        for size in sorted({end + min(end, expired), end + expired}):
            rows, limit = yield from self.server.first_rows(" ".join([*expiry.dates, UUID]), size, after=after)
            if len(rows) >= end or limit == end + expired:
                page = by_uuids(uuids_of(rows[request.offset : end]))
                return ordered.changed(where=page, offset=0 if "offset" in request.arguments else None)
        later = condition("_id", "GreaterThan", valueText=after) if after else None
        return _filtered(ordered.changed(where=later), expiry)

    def _aggregate_all(self, request: ClassRequest, expiry: Expiry) -> WorkaroundFlow:
        """Answer an aggregate of a whole class. With a filter, the server would read every living object."""
        names = {each.name for each in request.fields} - {"__typename"}
        if names == {"meta"} and "groupBy" not in request.arguments:
            rows = yield from rows_of(request)
            expired = yield from self.server.count(_expired(expiry))
            for row in rows:
                for meta, key in request.count_keys:
                    row[meta][key] = max(0, (row[meta][key] or 0) - expired)
            return rows
        if not (yield from self.server.count(_expired(expiry))):
            return (yield from rows_of(request))
        names.update(listed(request.arguments.get("groupBy")))
        if names.isdisjoint(item["name"] for item in references_of(expiry.definition)):
            return (yield from rows_of(_filtered(request, expiry)))
        text = "an aggregate of cross-references includes expired objects, because it fails with a filter."
        self.server.say_once("expired references", text, is_warning=True)
        return (yield from rows_of(request))

    def _without_filter(self, request: ClassRequest, expiry: Expiry | None = None) -> WorkaroundFlow:
        """Check a search within a distance by a count. Hidden objects make a full step of it look like the last one.

        Without `expiry`, the class may hide nothing. So only a result that nearly fills a step is checked.
        """
        search = {name: request.arguments[name] for name in request.searches if name in {"nearObject", "nearVector"}}
        is_open = asks_for_all(request.arguments)
        if is_open and (not search or request.calls_models):  # a second search would call a model again
            return (yield from rows_of(request))
        # With the date, the server would drop a whole group whose best hit has expired.
        if expiry and request.arguments.keys().isdisjoint({"group", "groupBy"}):
            request = request.selecting(expiry.dates)
        rows = yield from rows_of(request)
        found = request.offset + len(rows)
        if not (is_open and (expiry or not rows or any(found < limit <= 2 * found for limit in THRESHOLD_LIMITS))):
            return rows
        within = yield from self.server.count(request.where, **search, objectLimit=MOST_RESULTS)
        if within <= found:
            return rows
        _, most = yield from self.server.first_rows(UUID, within)
        return (yield from rows_of(request.changed(limit=most - request.offset)))


class ShownExpiry(Workaround[StagedQuery, JsonObject]):
    """Warn in local mode if a server would answer a query with expired objects, once there are any."""

    name = "expired objects in local mode"

    def run(self, query: StagedQuery) -> StageFlow[JsonObject]:
        with suppress(*INVALID_QUERY):
            for request in [each for _, each in query.classes() if each.kind in LivingObjects.kinds]:
                check_request(query, request)
                expiry = yield from current_expiry(self.server.connection, request.class_name, {})
                has_rule = request.declared is not None or _reads_class_anyway(request)
                if expiry and not has_rule and expiry.start not in map(property_of, conditions(request.where)):
                    expiry.warn_if_shown(request.kind, request.arguments, {each.name for each in request.fields})
        return (yield from answer_to(query))


def _reads_class_anyway(request: ClassRequest) -> bool:
    """Return True for a search within a distance, and for groups of keywords. The client completes these itself."""
    has_groups = "groupBy" in request.arguments and not request.arguments.keys().isdisjoint({"bm25", "hybrid"})
    return request.kind == "Get" and (has_groups or asks_for_all(request.arguments))


def _expired(expiry: Expiry) -> JsonObject:
    return condition(expiry.start, "LessThanEqual", valueDate=expiry.latest_date)


def _filtered(request: ClassRequest, expiry: Expiry) -> ClassRequest:
    return request.changed(where=narrowed(request.where, combined("Not", _expired(expiry))))
