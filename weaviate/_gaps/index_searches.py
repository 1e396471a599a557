"""The searches that show which objects a vector index lacks. `index_gaps` decides when to make them.

* A *filtered search* asks for a page of uuids, and returns those that the index has. It is exact and cheap, but hfresh
  and multi-vector indexes answer it from the stored objects, and an hnsw index also returns nodes that have no links.
* A *probe* is an unfiltered search for one object by its own vector.

An hnsw index links a new node layer by layer, from the top. If the write is cut off after an upper layer, every search
that comes near the node ends there, and so does every insert. Such a node and those that join it are an *isolated
component* of the graph, with no link to its *main component*. A probe that ends in an isolated component misses healthy
objects, and writing those again would only move them into it.
https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/vector/hnsw/neighbor_connections.go#L87-L96
"""

import math
from collections import Counter
from collections.abc import Callable, Collection, Sequence
from contextlib import suppress
from functools import partial
from typing import Any, NamedTuple

from weaviate._core.definitions import (
    UNNAMED,
    data_type_of,
    has_filterable_index,
    has_index,
    indexes_each_row,
    properties_by_name,
    section,
    vectors_by_name,
)
from weaviate._core.objects import vectors_of
from weaviate._query.conditions import by_uuids, condition
from weaviate._query.query_api import QueryApi
from weaviate._server.error_texts import lower_limit
from weaviate._server.objects import get_object
from weaviate.connect.base_connection import BaseConnection
from weaviate.connect.flow import Flow, concurrently
from weaviate.exceptions import UnexpectedStatusCodeException, WeaviateGraphQLError
from weaviate.gql.aggregate import AggregateQuery
from weaviate.gql.get import GetQuery
from weaviate.types import JsonObject

_AT_ONCE = 4
"""The number of concurrent requests."""

_PAGE_SIZE = 1000
"""The number of uuids in a filter, and the limit of the widest vector search."""

_NARROW = 10
"""The limit of the first search for an object by its own vector. That is enough to find a healthy object."""

_LIMIT_AFTER_CUT = 100
"""The limit of that search after a write was cut off. Fewer results point to an isolated component of the graph."""

_MOST_CUT_LINKS = 16
"""The most nodes that a crash leaves without links. More mean that a vector near all others has displaced them."""

_MANY_DUPLICATES = 16
"""The number of equal vectors from which they link only to each other, so that a healthy index misses some."""

_SAMPLED = 50
"""The number of objects that are read for a vector to search with. A small request then needs no second read."""

_GEO_METERS = 1
"""The radius of the filter that looks for one place."""

_ORIGINS = 30
"""The most searches for the main component of a graph. In a small graph, half of all can end in an isolated one."""


class ClassSearches:
    """Sends the queries that check the indexes of one class or tenant.

    `run` gets a function for each request, and may retry it.

    With `doubts_filter`, an object that a filter by its uuid does not find is also read over the REST API. A server
    that crashes can store an object without any of its indexes.
    """

    def __init__(
        self,
        connection: BaseConnection,
        name: str,
        tenant: str | None,
        run: Callable[[Callable[[], Flow[Any]]], Flow[Any]],
        *,
        doubts_filter: bool,
    ) -> None:
        self._doubts_filter = doubts_filter
        self._connection = connection
        self._queries = QueryApi(connection)
        self._name = name
        self._tenant = tenant
        self._run = run
        self.most = _PAGE_SIZE
        """The highest limit of a query. It shrinks if the server's QUERY_MAXIMUM_RESULTS is lower."""

    def query(self, *fields: str) -> GetQuery[Any]:
        """Return a query for the uuid and these other `_additional` fields."""
        return GetQuery[Any](self._name, None, None).with_additional(["id", *fields])

    def among(
        self, query: GetQuery[Any], uuids: Sequence[str], filter_for: Callable[[Sequence[str]], JsonObject] = by_uuids
    ) -> Flow[dict[str, JsonObject]]:
        """Run a query restricted to these uuids, and return the `_additional` fields of its results by uuid."""
        while uuids:
            size = min(self.most, len(uuids))
            pages = [uuids[start : start + size] for start in range(0, len(uuids), size)]
            reads = [self._rows(query, len(page), filter_for(page)) for page in pages]
            try:
                results = yield from concurrently(reads, _AT_ONCE)
            except WeaviateGraphQLError as error:
                self._lower_limit(size, error)
            else:
                return {uuid: fields for rows in results for uuid, fields in rows.items()}
        return {}

    def count(self, uuids: Sequence[str], near: JsonObject | None = None) -> Flow[int]:
        """Return how many of the objects exist, or how many a filtered search with the clause `near` finds."""
        query = AggregateQuery[Any](self._name, None).with_meta_count()
        if near:
            query.with_near_vector(near).with_object_limit(self.most)
        pages = [uuids[start : start + self.most] for start in range(0, len(uuids), self.most)]
        reads = [self._run(partial(self._queries.rows, query, self._tenant, _by_lower_case(page))) for page in pages]
        results: list[list[JsonObject]] = yield from concurrently(reads, _AT_ONCE)
        return sum(row["meta"]["count"] for rows in results for row in rows)

    def counts_agree(self, uuids: Sequence[str], near: JsonObject) -> Flow[tuple[int, bool]]:
        """Return how many of the objects the vector search `near` finds, and True if it finds all that exist."""
        if len(uuids) <= self.most and self._connection.requests_at_once > 1:
            indexed, stored = yield from concurrently([self.count(uuids, near), self.count(uuids)], 2)
            return indexed, indexed == stored
        indexed = yield from self.count(uuids, near)
        return indexed, indexed == len(uuids) or indexed == (yield from self.count(uuids))

    def first(self, query: GetQuery[Any], limit: int) -> Flow[dict[str, JsonObject]]:
        """Run a query with a limit, and return the `_additional` fields of its results by uuid.

        The limit is lowered to the highest one that the server accepts.
        """
        while True:
            size = min(self.most, limit)
            try:
                return (yield from self._rows(query, size, None))
            except WeaviateGraphQLError as error:
                self._lower_limit(size, error)

    def vectors(self, name: str, uuids: Sequence[str]) -> Flow[dict[str, Any]]:
        """Return by uuid the vector with this name, for those objects that exist and have it."""
        objects = yield from self.among(self.query("vector" if name == UNNAMED else f"vectors{{{name}}}"), uuids)
        unseen = [uuid for uuid in uuids if uuid not in objects]
        if unseen and self._doubts_filter:
            reads = [partial(get_object, uuid, self._name, include="vector", tenant=self._tenant) for uuid in unseen]
            found = yield from concurrently([self._run(read) for read in reads], _AT_ONCE)
            objects |= {uuid: item for uuid, item in zip(unseen, found, strict=True) if item}
        return {uuid: vectors[name] for uuid, item in objects.items() if name in (vectors := vectors_of(item))}

    def places(self, name: str, uuids: Sequence[str]) -> Flow[dict[str, JsonObject]]:
        """Return by uuid the value of the geo property `name`, for those objects that have one."""
        query = GetQuery[Any](self._name, [f"{name}{{latitude longitude}}"], None).with_additional("id")
        while True:
            size = min(self.most, len(uuids))
            read = partial(self._queries.rows, query.copy().with_limit(size), self._tenant, by_uuids(uuids[:size]))
            try:
                rows: list[JsonObject] = yield from self._run(read)
            except WeaviateGraphQLError as error:
                self._lower_limit(size, error)
            else:
                places = {row["_additional"]["id"].lower(): row[name] for row in rows if row[name]}
                return places | ((yield from self.places(name, uuids[size:])) if uuids[size:] else {})

    def around(self, name: str, place: JsonObject) -> Flow[Collection[str]]:
        """Return the uuids that a geo filter finds at the coordinates `place`, up to `_MANY_DUPLICATES` of them."""
        geo_range = {"geoCoordinates": place, "distance": {"max": _GEO_METERS}}
        where = condition(name, "WithinGeoRange", valueGeoRange=geo_range)
        return (yield from self._rows(self.query(), min(_MANY_DUPLICATES, self.most), where))

    def update_times(self, uuids: Sequence[str]) -> Flow[dict[str, object]]:
        """Return the update time of each object that exists. All objects of one batch request have the same."""
        rows = yield from self.among(self.query("lastUpdateTimeUnix"), uuids)
        return {uuid: fields["lastUpdateTimeUnix"] for uuid, fields in rows.items()}

    def _rows(self, query: GetQuery[Any], limit: int, where: JsonObject | None) -> Flow[dict[str, JsonObject]]:
        rows = yield from self._run(partial(self._queries.rows, query.copy().with_limit(limit), self._tenant, where))
        return {row["_additional"]["id"].lower(): row["_additional"] for row in rows}

    def _lower_limit(self, refused: int, error: WeaviateGraphQLError) -> None:
        lower = lower_limit(refused, error)
        if lower is None:
            raise error
        self.most = lower


class Probe(NamedTuple):
    """The result of a search for one object by its own vector.

    * `is_missed`: the search has left the object out, although it should be among the results.
    * `has_node`: a search with a filter does find the missed object in a graph, so it lacks only its links.
    * `isolated`: the uuids of the results, if the search has ended in an isolated component of the graph. The search
      then proves nothing about the object.
    * `is_outranked`: many others are nearer to the object than it is itself, as the distance `dot` allows. Even a
      healthy graph may have no link to it.
    """

    is_missed: bool = False
    has_node: bool = False
    isolated: Collection[str] = ()
    is_outranked: bool = False

    @property
    def needs_links(self) -> bool:
        """True if the search has missed the object, although a healthy graph would have a link to it."""
        return self.is_missed and not self.is_outranked


class VectorIndex:
    """Searches the index of the vector `name`, whose definition is `settings`."""

    proves_gaps = True
    """False if `missing` also returns objects that the index has, but that no search reaches."""

    def __init__(self, searches: ClassSearches, name: str, settings: JsonObject) -> None:
        self._searches = searches
        self.name = name
        self._target = {} if name == UNNAMED else {"targetVectors": [name]}
        self._sample: Any = None  # any stored value of the vector, to search with
        self._is_sampled = False
        self._main_component: Collection[str] = ()  # the results of a search that has found most objects
        self._unreached: list[str] = []  # the objects of a small class that are not among those results
        self._is_small = False  # True if all objects fit into one result
        config = section(settings, "vectorIndexConfig")
        kind = settings.get("vectorIndexType")
        reads_objects = kind == "hfresh" or indexes_each_row(settings)
        # Beyond the cutoff, a filtered search walks the graph instead of looking up each uuid.
        is_walked = (section(config, "hnsw") or config).get("flatSearchCutoff", math.inf) <= _PAGE_SIZE
        self.filter_shows_gaps = not (reads_objects or is_walked)
        self.is_graph = not reads_objects and kind != "flat"
        """True if each object is one node of an hnsw graph."""

    def stored(self, uuids: Sequence[str]) -> Flow[list[str]]:
        """Return those objects that exist, and have this vector."""
        vectors = yield from self._searches.vectors(self.name, uuids)
        if self._sample is None:
            self._sample = next(iter(vectors.values()), None)
        return list(vectors)

    def missing(self, uuids: Sequence[str]) -> Flow[list[str]]:
        """Return those of the objects that have this vector, but are not in its index.

        If a filtered search can't show that for this kind of index, each object takes a search of its own.
        """
        if self.filter_shows_gaps:
            return (yield from self._filtered_out(uuids))
        probes = yield from self._probe_all((yield from self.stored(uuids)), _NARROW)
        # A large graph has some nodes that no search reaches, also without a cut.
        return [uuid for uuid, probe in probes.items() if probe.is_missed and not probe.has_node]

    def lacks_any(self, uuids: Sequence[str], vector: Any) -> Flow[bool]:
        """Return True if one of the objects has this vector, but is not in its index. The objects need not exist.

        `vector` is any value to search by, or None. The check starts with counts, which are enough for healthy objects,
        and take half the time of a search that returns the uuids.
        """
        origin = self._sample if self._is_sampled else vector
        if origin is not None:
            with suppress(WeaviateGraphQLError):  # `vector` may have the wrong length
                self._is_sampled = True
                indexed, is_whole = yield from self._searches.counts_agree(uuids, {"vector": origin, **self._target})
                if indexed:
                    self._sample = origin
                if is_whole:
                    return False
        return bool((yield from self._filtered_out(uuids)))

    def has_all(self, uuids: Sequence[str], vector: Any) -> Flow[bool]:
        """Return True if the index has all these objects, by counting them. `vector` is any value to search by."""
        return (yield from self._searches.count(uuids, {"vector": vector, **self._target})) == len(uuids)

    def shows_all(self, uuids: Sequence[str]) -> Flow[bool]:
        """Return True if the index has all these objects, by one search that starts from the first of them."""
        try:
            found = yield from self._searches.among(self._query_near(uuids[0]), uuids, _by_lower_case)
        except WeaviateGraphQLError:  # that object has no vector
            return False
        return all(uuid in found for uuid in uuids)

    def probe_after_cut(self, uuids: Sequence[str]) -> Flow[dict[str, Probe]]:
        """Search for each object by its own vector, and return the results by uuid. Skip objects without this vector.

        Each search asks for enough results to notice if it ends in an isolated component of the graph.
        """
        return (yield from self._probe_all((yield from self.stored(uuids)), _LIMIT_AFTER_CUT))

    def unreached(self, uuids: Collection[str]) -> Flow[list[str]]:
        """Return the objects that are outside the main component of the graph, and remember them for later searches.

        `uuids` are all objects of the class. Return [] if they don't fit into the result of one search.
        """
        if len(uuids) >= self._searches.most:
            return []
        self._main_component = ()  # a repair may have changed it
        self._is_small = True
        yield from self.find_main_component([])
        self._unreached = [uuid for uuid in uuids if self._main_component and uuid not in self._main_component]
        return self._unreached

    def without_links(self, uuids: Sequence[str]) -> Flow[list[str]]:
        """Return those of the objects that the index has, but that searches miss because the graph lacks their links.

        Return [] if the class is too large for one search to list it.
        """
        near = yield from self._unless_deleted(uuids[0], self._near(uuids[0], _PAGE_SIZE))
        if not near or len(near) >= self._searches.most or all(uuid in near for uuid in uuids):
            return []
        if max(Counter(round(distance, 5) for distance in near.values()).values()) >= _MANY_DUPLICATES:
            return []  # equal vectors cut others off too, and no write repairs that
        unreached = yield from self.unreached(uuids)
        if len(self._main_component) >= self._searches.most or len(unreached) > _MOST_CUT_LINKS:
            return []
        probes = yield from self.probe_after_cut(unreached)
        return [uuid for uuid, probe in probes.items() if probe.needs_links or uuid in probe.isolated]

    def isolated_near(self, uuids: Sequence[str]) -> Flow[set[str]]:
        """Search from each object, and return the members of the isolated components in which these searches end.

        Only a search with too few results is repeated with a high limit, so objects that the index lacks cost little.
        """
        stored = yield from self.stored(uuids)
        yield from self.find_main_component(stored)
        searches = [self._unless_deleted(uuid, self._near(uuid, _LIMIT_AFTER_CUT)) for uuid in stored]
        results = yield from concurrently(searches, _AT_ONCE)
        suspects = [
            uuid
            for uuid, near in zip(stored, results, strict=True)
            if near is not None and self._may_be_isolated(near, _LIMIT_AFTER_CUT)
        ]
        probes = yield from self._probe_all(suspects, _LIMIT_AFTER_CUT)
        return {member for probe in probes.values() for member in probe.isolated}

    def find_main_component(self, origins: Sequence[str]) -> Flow[None]:
        """Find and remember the main component of the graph: the result of a search that has over half of the objects.

        Later searches are compared with it, to notice if they end in an isolated component. The first search starts at
        one of `origins`, which have this vector. Further ones start anywhere in the class.
        """
        yield from self._search_main_component(origins[:1], self._searches.most)
        if 2 * len(self._main_component) <= self._searches.most:
            objects = list((yield from self._searches.first(self._searches.query(), _PAGE_SIZE)))
            if 2 * len(self._main_component) <= len(objects):
                others = yield from self.stored(objects[:_SAMPLED])
                yield from self._search_main_component([*others, *origins[1:_ORIGINS]][:_ORIGINS], len(objects))

    def _search_main_component(self, origins: Sequence[str], count: int) -> Flow[None]:
        """Search from each origin until one result has over half of `count` objects, and keep the largest result."""
        for uuid in origins:
            if 2 * len(self._main_component) > count:
                return
            near = yield from self._unless_deleted(uuid, self._near(uuid, _PAGE_SIZE))
            self._main_component = max(self._main_component, near or (), key=len)

    def _filtered_out(self, uuids: Sequence[str]) -> Flow[list[str]]:
        """Return those of the objects that have this vector, but that a search filtered by their uuids misses."""
        if not self._is_sampled:
            self._is_sampled = True
            uuids = [*(yield from self.stored(uuids[:_SAMPLED])), *uuids[_SAMPLED:]]
        if self._sample is None:
            uuids = yield from self.stored(uuids)
        if not uuids:
            return []
        query = self._searches.query().with_near_vector({"vector": self._sample, **self._target})
        # Nearly all uuids were written in lower case. Asking for every spelling takes more than twice as long.
        found = yield from self._searches.among(query, uuids, _by_lower_case)
        suspects = yield from self.stored([uuid for uuid in uuids if uuid not in found])
        found = yield from self._searches.among(query, suspects)
        return [uuid for uuid in suspects if uuid not in found]

    def _probe_all(self, uuids: Sequence[str], limit: int) -> Flow[dict[str, Probe]]:
        if not uuids:
            return {}
        if self.is_graph and not self._main_component:
            yield from self.find_main_component(uuids)
        flows = [self._unless_deleted(uuid, self._probe(uuid, limit)) for uuid in uuids]
        probes = yield from concurrently(flows, _AT_ONCE)
        return {uuid: probe for uuid, probe in zip(uuids, probes, strict=True) if probe is not None}

    def _unless_deleted[T](self, uuid: str, search: Flow[T]) -> Flow[T | None]:
        """Run a search by an object's vector. Return None if it fails because the object or its vector is gone."""
        try:
            return (yield from search)
        except WeaviateGraphQLError:
            if (yield from self.stored([uuid])):
                raise
            return None

    def _probe(self, uuid: str, limit: int) -> Flow[Probe]:
        """Search for an object by its own vector, and return whether the search finds it.

        A search with a low `limit` misses healthy objects too. So a miss counts only after a second search with a high
        limit.
        """
        near = yield from self._near(uuid, limit)
        if uuid in near and not self._may_be_isolated(near, limit):
            # An upper layer can lead to a node that nothing links to. Only the searches that start there find it.
            is_missed = uuid in self._unreached and _belongs_among(near[uuid], near.values())
            return Probe(is_missed=is_missed, has_node=True, is_outranked=_is_outranked(near[uuid], near.values()))
        near = yield from self._near(uuid, _PAGE_SIZE)
        if self._may_be_isolated(near, _PAGE_SIZE):
            # Dead vectors shorten a result too, and equal vectors link only to each other. No write repairs those.
            is_short = len(near) <= self._searches.most // 2
            are_distinct = 2 * len(set(near.values())) > len(near)
            return Probe(isolated=list(near)) if is_short and are_distinct else Probe()
        if uuid in near:
            return Probe()
        own = yield from self._own_distance(uuid)
        return Probe(
            is_missed=_belongs_among(own, near.values()),
            has_node=self.is_graph and own is not None,
            is_outranked=_is_outranked(own, near.values()),
        )

    def _may_be_isolated(self, near: Collection[str], limit: int) -> bool:
        """Return True if a search with the results `near` may have ended in an isolated component of the graph."""
        is_short = len(near) < min(limit, self._searches.most) and len(near) < len(self._main_component)
        # Links can lead into an isolated component, but not back. That shows only if one result has the whole graph.
        is_dead_end = self._is_small and 2 * len(near) <= len(self._main_component)
        return is_short and (is_dead_end or not any(uuid in self._main_component for uuid in near))

    def _own_distance(self, uuid: str) -> Flow[float | None]:
        """Return the distance that the index reports from an object to itself, or None if it lacks the object."""
        try:
            rows = yield from self._searches.among(self._query_near(uuid), [uuid])
        except UnexpectedStatusCodeException as error:
            if "+Inf" not in str(error):  # GraphQL can't write the distance of a multi-vector that the index lacks
                raise
            return None
        return section(rows, uuid).get("distance")

    def _near(self, uuid: str, limit: int) -> Flow[dict[str, float]]:
        """Return the distances of the objects that a search by an object's vector finds."""
        rows = yield from self._searches.first(self._query_near(uuid), limit)
        return {found: fields["distance"] or 0.0 for found, fields in rows.items()}

    def _query_near(self, uuid: str) -> GetQuery[Any]:
        return self._searches.query("distance").with_near_object({"id": uuid, **self._target})


class GeoIndex(VectorIndex):
    """Searches the index of the geo property `name`. The server builds it as a vector index of two dimensions."""

    proves_gaps = False

    def __init__(self, searches: ClassSearches, name: str) -> None:
        super().__init__(searches, name, {})
        self.filter_shows_gaps = False
        self.is_graph = False

    def missing(self, uuids: Sequence[str]) -> Flow[list[str]]:
        """Return those of the objects that have coordinates, but that a geo filter around these coordinates misses.

        Each object takes a search of its own, because a large area finds at most 800 objects, even in a healthy index.
        """
        if not uuids:
            return []
        places = yield from self._searches.places(self.name, uuids)
        searches = [self._searches.around(self.name, place) for place in places.values()]
        found = yield from concurrently(searches, _AT_ONCE)
        return [
            uuid for uuid, near in zip(places, found, strict=True) if uuid not in near and len(near) < _MANY_DUPLICATES
        ]


def indexes_of(definition: JsonObject, searches: ClassSearches) -> list[VectorIndex]:
    """Return the vector and geo indexes of a class, which lack an object if its write was cut off."""
    vectors = vectors_by_name(definition)
    indexes = [VectorIndex(searches, name, settings) for name, settings in vectors.items() if has_index(settings)]
    for name, item in properties_by_name(definition).items():
        if data_type_of(item) == "geoCoordinates" and has_filterable_index(item):
            indexes.append(GeoIndex(searches, name))
    return indexes


def _belongs_among(own: float | None, distances: Collection[float]) -> bool:
    """Return True if a healthy index would return an object in a search by its own vector.

    `own` is the object's distance from itself, and `distances` are those of the search's results. The object may
    rightly be missing if many objects have the same vector, or if all results are nearer than `own`, as the distance
    `dot` allows.
    """
    duplicates = sum(math.isclose(distance, own or 0.0, abs_tol=1e-5) for distance in distances)
    if duplicates >= _MANY_DUPLICATES:
        return False
    return own is None or len(distances) < _NARROW or own < max(distances)


def _is_outranked(own: float | None, distances: Collection[float]) -> bool:
    return own is not None and sum(distance < own for distance in distances) >= _NARROW


def _by_lower_case(uuids: Sequence[str]) -> JsonObject:
    return condition("_id", "ContainsAny", valueText=list(uuids))
