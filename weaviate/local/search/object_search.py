"""Listings, vector searches, keyword searches and hybrid searches of one class."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from collections.abc import Set as AbstractSet
from dataclasses import dataclass
from functools import partial
from heapq import nsmallest
from typing import Any

from weaviate._core import server_faults
from weaviate._core.definitions import data_type_of, has_filterable_index, is_reference
from weaviate._query.conditions import property_of
from weaviate._query.workarounds.search_groups import is_grouped_by_server
from weaviate.local.exchange import Refusal
from weaviate.local.expiry import has_expired
from weaviate.local.json_values import objects, sequence
from weaviate.local.objects.property_values import nanoseconds
from weaviate.local.search import bm25, grouping
from weaviate.local.search.filters import Evaluation, parse_filter
from weaviate.local.search.hybrid import autocut, explained, hybrid_argument
from weaviate.local.search.near import (
    Near,
    check_certainty,
    check_has_vector,
    check_targets,
    near_argument,
    vector_search,
)
from weaviate.local.search.result_rows import DISTANCES, SCORES, STORED_FIELDS, Row
from weaviate.local.search.sorting import check_cursor, check_page, first_sorted, sort_keys
from weaviate.local.server_settings import ServerState
from weaviate.local.storage.collection import Collection
from weaviate.local.storage.partition import StoredObject, sort

Found = list[tuple[int, float]]
"""Documents with distances or scores."""


@dataclass(frozen=True, slots=True)
class ReturnedNames:
    """The names of the fields that a query returns. Some bugs of the server depend on them."""

    in_row: AbstractSet[str]
    in_hits: AbstractSet[str] = frozenset()
    """The names in the hits of the row's group."""


class ObjectSearch:
    """A search in one class, for GraphQL and for messages. `arguments` has the same keys as the arguments of `Get`.

    `additional_fields` are the names of the requested metadata fields. `check_references` is called with the rows whose
    references a real server would read, and may raise `Refusal`.
    """

    def __init__(
        self,
        server: ServerState,
        collection: Collection,
        arguments: Mapping[str, Any],
        additional_fields: set[str],
        check_references: Callable[[Sequence[Row]], None] = lambda _rows: None,
    ) -> None:
        self.server = server
        self.collection = collection
        self.arguments = arguments
        self.additional_fields = additional_fields
        self.check_references = check_references
        self.tenant: str = arguments.get("tenant") or ""
        self.offset: int = arguments.get("offset") or 0
        self.near = near_argument(arguments)
        self.sort_keys = sort_keys(
            collection,
            [(sequence(each.get("path")), each.get("order") or "asc") for each in objects(arguments.get("sort"))],
        )
        searches = [name for name in ("bm25", "hybrid") if arguments.get(name) is not None]
        if self.near is not None and "bm25" in searches:
            raise Refusal(f"a query takes either bm25 or {self.near.kind}, both were given")
        if self.near is None and searches and arguments.get("sort"):
            raise Refusal(f"{searches[0]} can't be used with sort: its results are sorted by score")
        where: Mapping[str, Any] | None = arguments.get("where")
        alone = self.near is None and where is None and not searches and not arguments.get("sort")
        self.after = check_cursor(arguments.get("after"), arguments.get("limit"), self.offset, alone=alone)
        if "certainty" in additional_fields:
            check_has_vector(collection)
        self.partition = collection.partition(self.tenant)
        self.clause = None if where is None else parse_filter(where, collection, server.store)
        self.evaluation = Evaluation(collection, self.tenant, server.store)
        self.allowed = None if self.clause is None else self.evaluation.found(self.clause)
        self.too_far: list[Row] = []
        """The results of a vector search that its threshold has removed from the page."""

    def results(self, returned: ReturnedNames) -> Sequence[Row | grouping.RowGroup]:
        """Run the query, and return its results.

        With `filterExpiredObjects`, expired objects are removed after pagination, as on the server.
        """
        results, settings = self.all_results(returned), self.collection.time_to_live
        if not settings.get("filterExpiredObjects") or self.is_uuid_lookup(returned, settings["deleteOn"]):
            return results
        now = self.server.store.now()
        kept = [each for each in results if not has_expired(grouping.first_row(each).stored, settings, now)]
        name = settings["deleteOn"]
        # This is for other clients. Ours adds the date, and its own lookups select the date or no property.
        is_search = self.near is not None or any(map(self.arguments.get, ("where", "hybrid")))
        left_out = self.collection.properties.keys() - returned.in_row - returned.in_hits
        is_partial = name in left_out and len(left_out) < len(self.collection.properties)
        if len(kept) < len(results) and is_search and is_partial and not self.arguments.get("bm25"):
            self.server.store.note_fault(server_faults.EXPIRED_OBJECTS, name)
        return kept

    def is_uuid_lookup(self, returned: ReturnedNames, start: str) -> bool:
        """Return True if a query only asks which uuids are taken, and a server would not load the date `start` for it.

        An import by name skips the row of an expired object, so local mode must find that object too.
        """
        properties = self.collection.properties.keys()
        is_by_uuids = property_of(self.arguments.get("where")) in {"_id", "id"}
        is_search = self.near is not None or any(map(self.arguments.get, ("bm25", "hybrid")))
        selected = returned.in_row | returned.in_hits
        return is_by_uuids and not is_search and start in properties and properties.isdisjoint(selected)

    def all_results(self, returned: ReturnedNames) -> Sequence[Row | grouping.RowGroup]:
        """Run the search that the arguments ask for."""
        if self.near is not None:
            return self.near_results(self.near)
        if self.arguments.get("bm25") is not None:
            return self.keyword_results(self.arguments["bm25"], returned)
        if self.arguments.get("hybrid") is not None:
            return self.hybrid_results(self.arguments["hybrid"], returned)
        rows = self.listing()
        self.check_references(rows)
        return self.merged(rows)

    def listing(self) -> list[Row]:
        """Return a page of objects without a search."""
        grouped = self.arguments.get("groupBy") is not None
        return [self.row(stored, has_additional=grouped) for stored in self.page()]

    def page(self) -> Iterable[StoredObject]:
        """Return a page of a listing. Without `sort`, it is in id order, or in insertion order with a filter."""
        limit, offset = self.limit(), self.offset
        if offset < 0:
            raise Refusal(f"offset must not be negative, {offset} was given")
        if self.after is not None:
            return self.partition.after(self.after, limit)
        end = offset + limit
        first = self.first_objects(self.allowed, end)
        if self.clause is not None and len(self.allowed or ()) > end:
            name, read = self.evaluation.found_by_server(self.clause, end) or ("", None)
            if name and self.first_objects(read, end)[offset:] != first[offset:]:
                self.server.store.note_fault(server_faults.RANGE_PAGE, name)
        self.note_sort_faults(first, end)
        return first[offset:]

    def first_objects(self, allowed: set[int] | None, count: int) -> list[StoredObject]:
        """Return the first `count` objects of a listing. `allowed` has the filter's matches, or is None without one."""
        if self.sort_keys:
            return first_sorted(self.partition, self.sort_keys, count, allowed)
        if allowed is None:
            return list(self.partition.listed(0, count))
        return list(self.partition.inserted(nsmallest(count, allowed)))

    def note_sort_faults(self, first: Sequence[StoredObject], limit: int) -> None:
        """Record warnings for the bugs that a real server has when it sorts by reading an inverted index.

        `first` has the first `limit` objects in the correct order.
        """
        if len(self.sort_keys) != 1 or len(objects(self.arguments["sort"])) != 1 or self.allowed is None:
            return
        (key,) = self.sort_keys
        definition = self.collection.properties.get(key.name)
        if definition is None or not has_filterable_index(definition):
            return
        if data_type_of(definition) not in ("int", "number", "date"):
            return
        # The server reads the index if that costs less than reading the objects:
        # https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/sorter/query_planner.go
        matches, index_cost = len(self.allowed), 200 * limit + 200 if key.descending else 100 * limit
        if index_cost > 590 * min(limit, matches) + 1700 * max(matches - limit, 0):
            return
        if any(key.name not in each.properties for each in first):
            self.server.store.note_fault(server_faults.SORT_WITHOUT_VALUE, key.name)
        if definition["dataType"] == ["date"]:
            index = self.partition.index(f"far {key.name}", partial(_far_dates, key.name))
            if not index.having_any(index.postings).isdisjoint(self.allowed):
                self.server.store.note_fault(server_faults.FAR_DATE, key.name)

    def near_results(self, near: Near) -> Sequence[Row | grouping.RowGroup]:
        """Search by vector: take the nearest objects up to the end of the page, apply the threshold, then sort."""
        if near.argument.get("certainty") is not None or "certainty" in self.additional_fields:
            check_certainty(self.collection, near)
        search = vector_search(near, self.server, self.collection, self.tenant)
        limit = self.limit()
        # With a limit, the server applies the threshold after the limit, unless it combines several vectors.
        late = self.arguments.get("limit") is not None and len(search.names) == 1
        found = (search.unlimited() if late else search).run(self.partition, self.allowed, self.offset + limit)
        search.note_faults(self.server.store)
        group_by: Mapping[str, Any] | None = self.arguments.get("groupBy")
        if group_by is not None:
            rows = [self.document_row(document, distance=distance) for document, distance in found]
            self.check_references(rows)
            groups = grouping.group_by_property(rows, group_by, self.collection)
            near_groups = [each for each in groups if search.reaches(each.hits[0].distance or 0.0)]
            return near_groups[self.offset : self.offset + limit]
        page = found if self.sort_keys else found[self.offset :]
        self.check_references([self.document_row(document) for document, _ in page])
        rows = list[Row]()
        for document, distance in self.cut(page):
            (rows if search.reaches(distance) else self.too_far).append(self.document_row(document, distance=distance))
        if self.sort_keys:
            by_document = {row.stored.document: row for row in rows}
            rows = [by_document[each.document] for each in sort((row.stored for row in rows), self.sort_keys)]
            del rows[: self.offset]
        return self.merged(rows)

    def keyword_results(
        self, argument: Mapping[str, Any], returned: ReturnedNames
    ) -> Sequence[Row | grouping.RowGroup]:
        """Search by keywords."""
        if not argument.get("query"):
            raise Refusal("bm25 needs a query")
        if self.offset < 0:
            raise Refusal(f"offset must not be negative, {self.offset} was given")
        limit = self.limit()
        ranking = self.ranking(argument["query"], argument, argument.get("searchOperator"))
        found = self.cut(self.ranked(ranking, self.offset + limit))[self.offset :]
        rows = [
            self.document_row(document, score=score, explain=partial(ranking.explained, document))
            for document, score in found
        ]
        results = self.grouped(rows)
        if self.arguments.get("groupBy") is not None:
            self.note_group_faults(results, frozenset(), returned)
        return results

    def hybrid_results(self, argument: Mapping[str, Any], returned: ReturnedNames) -> Sequence[Row | grouping.RowGroup]:
        """Run a hybrid search."""
        hybrid = hybrid_argument(argument)
        limit, offset = self.hybrid_limit(), max(self.offset, 0)
        check_targets(self.collection, argument.get("targetVectors") or argument.get("targets") or ())
        depth = max(server_faults.HYBRID_RESULTS, limit)  # as on the server, the offset does not count: see HYBRID_PAGE
        furthest: float | None = argument.get("maxVectorDistance")
        every: Found = []
        near: Found = []
        if hybrid.near is not None:
            search = vector_search(hybrid.near, self.server, self.collection, self.tenant)
            whole = furthest is not None
            every = search.unlimited().run(self.partition, self.allowed, None if whole else depth)
            near = [(document, distance) for document, distance in every if search.reaches(distance)]
            search.note_faults(self.server.store)
        scored: Found = []
        if hybrid.alpha < 1:
            scored = self.ranked(self.ranking(hybrid.text, argument, argument.get("bm25SearchOperator")), depth)
            if hybrid.near is not None and furthest is not None:
                within = {document for document, _ in near}
                scored = [(document, score) for document, score in scored if document in within]
        self.check_references([self.document_row(document) for document in dict([*every[:depth], *scored])])
        documents = self.partition.documents
        fused = hybrid.fuse(near[:depth], scored, lambda document: documents[document].id)[: offset + limit]
        kept = fused[: self.autocut([each.score for each in fused])][offset:]
        # With alpha 1 the server returns distances, but only if no other metadata is selected.
        selected = self.additional_fields
        has_distance = (
            hybrid.alpha == 1 and not selected.isdisjoint(DISTANCES) and selected.isdisjoint(STORED_FIELDS | SCORES)
        )
        distances = dict(near) if has_distance and not hybrid.ranked else {}
        having = dict(scored)
        vector_only = {document: distance for document, distance in near if document not in having}
        rows = [
            self.document_row(
                each.document,
                group_distance=vector_only.get(each.document),
                distance=distances.get(each.document),
                score=each.score,
                explain=partial(explained, each, documents[each.document].id, ranked=hybrid.ranked),
                has_additional=has_distance,
            )
            for each in kept
        ]
        if self.arguments.get("groupBy") is None:
            return rows
        groups = self.grouped(rows)
        self.note_group_faults(groups, vector_only.keys(), returned)
        return groups

    def note_group_faults(
        self, results: Sequence[Row | grouping.RowGroup], vector_only: AbstractSet[int], returned: ReturnedNames
    ) -> None:
        """Record warnings if `HYBRID_GROUPS` or `GROUP_HITS` would change the groups of a keyword or hybrid search.

        `vector_only` has the documents that lack the keywords.
        """
        groups = [each for each in results if isinstance(each, grouping.RowGroup)]
        properties = self.collection.properties
        # For other properties, `KEYWORD_GROUPS` is the warning, and returning them does not help.
        if not groups or not is_grouped_by_server(properties[groups[0].name]):
            return
        hits = [hit.stored for group in groups for hit in group.hits]
        without_keywords = [hit for hit in hits if hit.document in vector_only]
        if without_keywords and groups[0].name not in returned.in_row:
            self.server.store.note_fault(server_faults.HYBRID_GROUPS, groups[0].name)
        only_in_hits = returned.in_hits - returned.in_row - {groups[0].name}
        for name in sorted(properties.keys() & only_in_hits):
            affected = hits if is_reference(properties[name]) else without_keywords
            if any(name in hit.properties for hit in affected):
                self.server.store.note_fault(server_faults.GROUP_HITS, name)

    def ranking(self, text: str, argument: Mapping[str, Any], operator: Mapping[str, Any] | None) -> bm25.Ranking:
        """Prepare a keyword search."""
        wanted = bm25.keywords(self.collection, text, argument.get("properties") or (), operator)
        ranking = bm25.Ranking(wanted, self.collection, self.partition)
        ranking.note_faults(self.server.store)
        return ranking

    def ranked(self, ranking: bm25.Ranking, limit: int) -> Found:
        """Return the best `limit` (document, score) pairs of a keyword search.

        Among equal scores, the documents that were inserted first are kept, and are then sorted by id.
        """
        found = ranking.best(limit, self.allowed)
        return sorted(found, key=lambda pair: (-pair[1], self.partition.documents[pair[0]].id))

    def row(self, stored: StoredObject, **more: Any) -> Row:
        """Build a result row for a stored object. `more` sets other fields of the row, such as `distance`."""
        return Row(self.server.store, self.collection, self.partition, self.tenant, stored, **more)

    def document_row(self, document: int, **more: Any) -> Row:
        """Build a result row for the object with this document number."""
        return self.row(self.partition.documents[document], **more)

    @property
    def default_limit(self) -> int:
        """The limit for a query that sets none.

        It is QUERY_DEFAULTS_LIMIT (10 by default) for a query with `offset` or `autocut`, and otherwise
        QUERY_DEFAULTS_LIMIT_GRAPHQL (100 by default).
        """
        settings = self.server.settings
        paged = self.arguments.get("offset") is not None or self.arguments.get("autocut") is not None
        return settings.default_limit if paged else settings.default_query_limit

    def limit(self) -> int:
        """Return the query's effective limit. Raises `Refusal` for 0, or for a page beyond QUERY_MAXIMUM_RESULTS."""
        settings, given = self.server.settings, self.arguments.get("limit")
        if given == 0:
            raise Refusal("limit must not be 0")
        limit: int = self.default_limit if given is None else given
        if limit < 0 or (given is None and self.near is not None and self.near.within is not None):
            limit = settings.maximum_results - self.offset
        check_page(self.offset, limit, settings.maximum_results)
        return limit

    def hybrid_limit(self) -> int:
        """Return the effective limit of a hybrid search. A negative limit becomes the server's default limit."""
        settings, given = self.server.settings, self.arguments.get("limit")
        limit: int = self.default_limit if given is None else given
        limit = settings.default_limit if limit < 0 else limit
        check_page(self.offset, limit, settings.maximum_results)
        return limit

    def autocut(self, values: Sequence[float]) -> int:
        """Return how many results `autocut` keeps."""
        return autocut(values, self.arguments.get("autocut") or 0)

    def cut(self, found: Found) -> Found:
        """Apply the query's `autocut` to (document, score or distance) pairs, and return the pairs that are kept."""
        return found[: self.autocut([value for _, value in found])]

    def grouped(self, rows: list[Row]) -> Sequence[Row | grouping.RowGroup]:
        """Apply `groupBy`, if the query has it, to the results of a keyword or hybrid search."""
        self.check_references(rows)
        group_by: Mapping[str, Any] | None = self.arguments.get("groupBy")
        if group_by is None:
            return rows
        return grouping.group_by_words(rows, group_by, self.collection, is_hybrid=self.arguments.get("bm25") is None)

    def merged(self, rows: list[Row]) -> list[Row]:
        """Apply the argument `group`, if the query has it, which reduces rows with similar vectors to one row."""
        group: Mapping[str, Any] | None = self.arguments.get("group")
        return rows if group is None else grouping.merge_similar(rows, group)


def _far_dates(name: str, stored: StoredObject) -> tuple[int, ...]:
    """Return a date property's nanoseconds in a tuple if they overflow 64 bits on a server, and otherwise `()`.

    The year is checked as text first, because parsing all dates would slow down the first sort.
    """
    text: str | None = stored.properties.get(name)
    if text is None or "1678" <= text < "2262":
        return ()
    instant = nanoseconds(text)
    return () if instant == server_faults.overflowed(instant) else (instant,)
