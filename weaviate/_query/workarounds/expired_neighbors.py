"""The workaround for a search for all objects within a distance, in a class that hides expired objects."""

from __future__ import annotations

from typing import TYPE_CHECKING

from weaviate._core import server_faults
from weaviate._core.definitions import expiry_filter, expiry_property
from weaviate._query.class_request import Workaround, rows_of
from weaviate._query.conditions import by_uuids, narrowed, operators_in
from weaviate._query.look_ups import UUID, uuids_of
from weaviate._query.query_nodes import calls_models
from weaviate.gql.document import fields_of
from weaviate.search.thresholds import (
    FIRST_STEP,
    FIRST_STEP_WITH_EMBEDDING,
    MOST_RESULTS,
    THRESHOLD_LIMITS,
    asks_for_all,
    needs_embedding,
)
from weaviate.warnings import Warnings

if TYPE_CHECKING:
    from weaviate._query.class_request import ClassRequest, WorkaroundFlow
    from weaviate._query.staged_query import StageFlow
    from weaviate.types import JsonObject

_THRESHOLDS = frozenset({"certainty", "distance"})
_SHORTENING = frozenset({"autocut", "group", "groupBy"})


class ExpiredNeighbors(Workaround):
    """Find all objects within a distance, also if some of the nearest objects have expired.

    Symptom: the client raises the limit of such a search until an answer is shorter than its limit. But the server
    removes expired objects after it has applied the limit, so a short answer may not be complete.
    Remedy: list the nearest objects until one is beyond the distance. If that takes more than one step, restrict the
    search to the listed objects, which have not expired. A search by text or media only gets a warning, because each
    list would cost an embedding.
    Cost: a cached lookup of the class definition. If the class hides expired objects, at least one more search.
    Without the definition, that search is only sent for an answer that is empty or more than half of a limit.
    https://github.com/weaviate/weaviate/blob/v1.39.0/usecases/traverser/explorer.go#L616
    """

    name = "expired objects within a distance"
    fault = server_faults.EXPIRED_NEIGHBORS
    kinds = frozenset({"Get"})
    triggers = _THRESHOLDS

    def applies(self, request: ClassRequest) -> bool:
        apis = self.server.connection.apis
        # A mock may not expect a lookup before a query that works.
        return asks_for_all(request.arguments) and (apis.is_local_mode or not apis.may_be_mock)

    def run(self, request: ClassRequest) -> WorkaroundFlow:
        is_embedded = needs_embedding(request.arguments)
        # A model must not run twice, and groups or an autocut hide how many objects were found.
        if not is_embedded and (calls_models(request.given) or not _SHORTENING.isdisjoint(request.arguments)):
            definition = yield from self.server.definition_if_known()
            return (yield from rows_of((yield from self._restricted(request, definition))))
        rows = yield from rows_of(request)
        found = request.offset + len(rows)
        definition = yield from self.server.definition_if_known()
        if is_embedded:
            yield from self._warn_if_cut_off(request, found, definition)
            return rows
        if rows and not definition and not any(found < limit <= 2 * found for limit in THRESHOLD_LIMITS):
            return rows
        restricted = yield from self._restricted(request, definition)
        return rows if restricted is request else (yield from rows_of(restricted))

    def _restricted(self, request: ClassRequest, definition: JsonObject) -> StageFlow[ClassRequest]:
        """Restrict a search to the objects that have not expired. Return the request itself if it doesn't need that."""
        if definition and not expiry_filter(definition):
            return request
        living = yield from self._living_neighbors(request, definition)
        return request if living is None else request.changed(where=narrowed(request.where, by_uuids(living)))

    def _living_neighbors(self, request: ClassRequest, definition: JsonObject) -> StageFlow[list[str] | None]:
        """Return the uuids of the objects within the distance, or None if no expired object can cut the search off."""
        kind = next(name for name in request.arguments if name.startswith("near"))
        near = request.arguments[kind]
        furthest = 2 * (1 - near["certainty"]) if near.get("certainty") else near["distance"]
        search = {kind: {key: value for key, value in near.items() if key not in _THRESHOLDS}, "where": request.where}
        selection = " ".join([*_expiry_dates(request, definition), "_additional{id distance}"])
        within: list[JsonObject] = []
        candidates = None
        for step in THRESHOLD_LIMITS:
            rows, limit = yield from self.server.first_rows(selection, step, **search)
            within = [row for row in rows if _is_within(row, furthest)]
            is_complete = len(within) < len(rows)
            if not is_complete and len(rows) < limit:
                candidates = candidates or (yield from self._count_matches(request))
                is_complete = candidates <= limit
            if is_complete or limit < step:
                if len(rows) == limit or (is_complete and step == FIRST_STEP):
                    return None
                if not is_complete:
                    Warnings.results_cut_off(limit)
                break
        return uuids_of(within)

    def _count_matches(self, request: ClassRequest) -> StageFlow[int]:
        if "WithinGeoRange" not in operators_in(request.where):
            return (yield from self.server.count(request.where))
        # A count is unreliable with a geo filter: see `GeoFilter`.
        rows, _ = yield from self.server.first_rows(UUID, where=request.where)
        return len(rows)

    def _warn_if_cut_off(self, request: ClassRequest, found: int, definition: JsonObject) -> StageFlow[None]:
        """Warn if there are enough expired objects to fill up the `found` results to a limit that the search had."""
        if not expiry_filter(definition):
            return
        limits = [FIRST_STEP_WITH_EMBEDDING, MOST_RESULTS]
        if not self.server.connection.apis.has_search_messages:
            limits.append(FIRST_STEP)
        expired = yield from self.server.count_expired(found)
        if any(found < limit <= found + expired for limit in limits):
            server_faults.EXPIRED_NEIGHBORS.warn(request.class_name)


def _expiry_dates(request: ClassRequest, definition: JsonObject) -> list[str]:
    """Return the properties that a lookup must select so that the server hides the expired objects from it.

    Without the class definition, these are all plain properties of the request: see `server_faults.EXPIRED_OBJECTS`.
    """
    if expiry_filter(definition):
        date = expiry_property(definition)
        return [date] if date else []
    return [field.name.value for field in (*fields_of(request.given), *request.hidden) if field.selection_set is None]


def _is_within(row: JsonObject, furthest: float) -> bool:
    """Return True if a row is within a distance, with a margin for 32-bit rounding. An infinite distance is null."""
    distance: float | None = row["_additional"]["distance"]
    return distance is not None and distance <= furthest + 1e-5 * max(abs(furthest), 1)
