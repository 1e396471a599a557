"""The rule for expired objects: a query of a class that hides them gives what it would give if they were deleted."""

from __future__ import annotations

from typing import TYPE_CHECKING

from weaviate._core import server_faults
from weaviate._core.definitions import references_of, section
from weaviate._query.class_request import Workaround, rows_of
from weaviate._query.conditions import by_uuids, combined, condition, listed, narrowed, no_object, sort_key
from weaviate._query.look_ups import UUID, uuids_of
from weaviate._query.query_nodes import calls_models
from weaviate._server.hidden_expiry import Expiry, current_definition
from weaviate.gql.document import fields_of
from weaviate.search.thresholds import DEFAULT_LIMIT, MOST_RESULTS, THRESHOLD_LIMITS

if TYPE_CHECKING:
    from weaviate._query.class_request import ClassRequest, WorkaroundFlow
    from weaviate._query.staged_query import StageFlow
    from weaviate.types import JsonObject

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
        # A mock may not expect a lookup before a query that works.
        return request.declared is not None or (request.needs_class and (apis.is_local_mode or not apis.may_be_mock))

    def run(self, request: ClassRequest) -> WorkaroundFlow:
        server = self.server
        if request.declared is not None:
            name = request.class_name
            definition = yield from current_definition(server.connection, name, request.declared, fresh=server.is_retry)
        elif not (definition := (yield from server.definition_if_known())):
            return (yield from self._without_class(request))
        if (expiry := Expiry.of(definition, server.connection)) is None:
            return (yield from rows_of(request))
        server.has_guessed = True  # that the index exists, and that the server accepts a higher limit
        if setting := expiry.missing_index:
            server.say_once("expiry", f"queries can't leave out all expired objects. Set {setting}.", is_warning=True)
            return (yield from rows_of(request.selecting(expiry.dates) if request.kind == "Get" else request))
        if request.where is None and request.kind == "Get":
            return (yield from self._get_all(request, expiry))
        if request.where is None and not request.searches:
            return (yield from self._aggregate_all(request, expiry))
        return (yield from rows_of(_filtered(request, expiry)))

    def _get_all(self, request: ClassRequest, expiry: Expiry) -> WorkaroundFlow:
        """Answer a `Get` without a filter. A filter would slow down a vector search, and change the order of a list."""
        rows = None
        is_first_page = request.arguments.keys() <= _OF_FIRST_PAGES and not calls_models(request.given)
        if is_first_page and request.limit and not self.server.is_retry:
            spare = request.selecting(expiry.dates).changed(limit=request.limit * 3 // 2 + 2)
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
        names = {each.name.value for each in fields_of(request.given)} - {"__typename"}
        if names == {"meta"} and "groupBy" not in request.arguments:
            rows = yield from rows_of(request)
            expired = yield from self.server.count(_expired(expiry))
            for row in rows:
                for meta, key in request.count_keys:
                    row[meta][key] = max(0, row[meta][key] - expired)
            return rows
        if not (yield from self.server.count(_expired(expiry))):
            return (yield from rows_of(request))
        names.update(listed(request.arguments.get("groupBy")))
        if names.isdisjoint(item["name"] for item in references_of(expiry.definition)):
            return (yield from rows_of(_filtered(request, expiry)))
        text = "an aggregate of cross-references includes expired objects, because it fails with a filter."
        self.server.say_once("expired references", text, is_warning=True)
        return (yield from rows_of(request))

    def _without_class(self, request: ClassRequest) -> WorkaroundFlow:
        """Check a search within a distance by a count. Hidden objects make a full step of it look like the last one."""
        rows = yield from rows_of(request)
        found = request.offset + len(rows)
        may_be_short = not rows or any(found < limit <= 2 * found for limit in THRESHOLD_LIMITS)
        search = {name: section(request.arguments, name) for name in {"nearObject", "nearVector"} & {*request.searches}}
        if not (may_be_short and search) or calls_models(request.given):
            return rows
        within = yield from self.server.count(request.where, **search, objectLimit=MOST_RESULTS)
        if within <= found:
            return rows
        _, most = yield from self.server.first_rows(UUID, within, where=no_object())
        return (yield from rows_of(request.changed(limit=most - request.offset)))


def _expired(expiry: Expiry) -> JsonObject:
    return condition(expiry.start, "LessThanEqual", valueDate=expiry.latest_date)


def _filtered(request: ClassRequest, expiry: Expiry) -> ClassRequest:
    return request.changed(where=narrowed(request.where, combined("Not", _expired(expiry))))
