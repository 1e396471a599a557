"""The workaround for geo filters in requests that work on all matches."""

from __future__ import annotations

from typing import TYPE_CHECKING

from weaviate._core import server_faults
from weaviate._core.objects import meters_between
from weaviate._query.class_request import Workaround, rows_of
from weaviate._query.conditions import by_uuids, property_of, replaced, signed_conditions, sort_key
from weaviate._query.look_ups import UUID, LookUpError, uuids_of
from weaviate.exceptions import QueryValueError

if TYPE_CHECKING:
    from weaviate._query.class_request import ClassRequest, WorkaroundFlow
    from weaviate._query.staged_query import StageFlow
    from weaviate.types import JsonObject


class GeoFilter(Workaround):
    """Find the objects of an area for an aggregate, a delete, an update or an export.

    Symptoms: up to 1.39, a geo filter matches nothing in aggregates and deletes, so Not of it matches everything. In
    all versions, it finds only the 800 nearest objects of each shard.
    Remedy: search the area first. Send the uuids in place of the area where the server needs that. Warn from 800
    objects on, and refuse a write by Not that would reach an object inside the area.
    Cost: one search for each area.
    https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/shard_write_batch_delete.go#L175
    https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/vector/geo/geo.go#L154
    """

    name = "a geo filter"
    fault = server_faults.GEO_LIMIT
    kinds = frozenset({"Aggregate", "Read", "Write"})
    triggers = frozenset({"WithinGeoRange"})

    def applies(self, request: ClassRequest) -> bool:
        return bool(_areas(request))

    def run(self, request: ClassRequest) -> WorkaroundFlow:
        is_negated_write = request.kind == "Write" and any(is_negated for _, is_negated in _areas(request))
        try:
            where = yield from self._right_filter(request)
        except LookUpError as error:
            if is_negated_write:  # the plain request could delete the objects inside the area
                raise QueryValueError(
                    f"can't write by a negated geo filter, because its search failed: {error}"
                ) from None
            raise
        return (yield from rows_of(request.changed(where=where)))

    def _right_filter(self, request: ClassRequest) -> StageFlow[JsonObject]:
        replacements: list[tuple[JsonObject, JsonObject]] = []
        unsafe_areas: list[JsonObject] = []
        for area, is_negated in _areas(request):
            rows, limit = yield from self.server.first_rows(UUID, where=area)
            if len(rows) == limit and self.server.connection.is_in_process:
                continue  # local mode answers the filter itself
            if self.server.has(server_faults.GEO_FILTER):
                if len(rows) == limit:
                    raise _too_many_uuids(area, limit)
                inside = by_uuids(uuids_of(rows))
                replacements.append((area, inside))
                # The filter misses a uuid that another program wrote in an unusual way.
                if is_negated and request.kind == "Write" and (yield from self.server.count(inside)) < len(rows):
                    unsafe_areas.append(area)
            if len(rows) < min(limit, server_faults.GEO_MATCHES):
                continue
            if is_negated and request.kind == "Write":
                unsafe_areas.append(area)
            else:
                server_faults.GEO_LIMIT.warn(property_of(area))
        where: JsonObject = replaced(request.where, replacements)
        for area in unsafe_areas:
            yield from self._refuse_matches_inside(where, area)
        return where

    def _refuse_matches_inside(self, where: JsonObject, area: JsonObject) -> StageFlow[None]:
        """Raise unless all matches are outside the area. Its own search does not tell which shard was cut off."""
        name = property_of(area) or ""
        selection = f"{name}{{latitude longitude}}"
        rows, limit = yield from self.server.first_rows(selection, where=where, sort=[sort_key("_id")])
        center, radius = area["valueGeoRange"]["geoCoordinates"], area["valueGeoRange"]["distance"]["max"]
        if len(rows) == limit or any(row[name] and meters_between(center, row[name]) <= radius for row in rows):
            problem = server_faults.GEO_LIMIT.about(name)
            raise QueryValueError(f"Not would delete objects inside the area, or change them: Weaviate {problem}")


def _areas(request: ClassRequest) -> list[tuple[JsonObject, bool]]:
    """Return the geo conditions on the class itself, and if they are negated. Those behind a reference work."""
    signed = signed_conditions(request.where)
    return [(each, sign) for each, sign in signed if each.get("operator") == "WithinGeoRange" and property_of(each)]


def _too_many_uuids(area: JsonObject, limit: int) -> QueryValueError:
    return QueryValueError(
        f"the geo filter on {property_of(area)} matches {limit:,} objects or more, which is all that the server"
        " returns (QUERY_MAXIMUM_RESULTS). This request needs their uuids: use smaller areas"
    )
