"""The stage for the `depth` of hybrid and keyword searches, which gives pages, totals and facets the same ranking.

Symptom: the ranking of these searches depends on the limit, so their pages repeat and skip objects. A hybrid search
fuses only the best `max(100, limit)` results of its two parts. A keyword search adds the scores of only a few more
candidates than offset plus limit for each property, and it cuts off equal scores before it sorts them.
Remedy: the client implements the key `depth`, which the server does not know. A first request runs the search with
`limit=depth`, and returns only uuids and scores. A second request reads or aggregates the objects by their uuids.
Cost: each page repeats the search to the full depth, and usually needs the second request.
https://github.com/weaviate/weaviate/blob/v1.39.0/usecases/traverser/explorer_hybrid.go#L240-L253
https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/inverted/bm25_searcher_block.go#L249-L254
"""

from __future__ import annotations

from dataclasses import replace
from functools import partial
from typing import TYPE_CHECKING, Any, TypeAlias

from graphql import NullValueNode, ObjectValueNode

from weaviate._core import server_faults
from weaviate._core.definitions import section
from weaviate._query.conditions import by_uuids, narrowed
from weaviate._query.distance_searches import UUID, FailedRequestError, selecting, with_rows, without_queries
from weaviate._query.query_nodes import count_keys
from weaviate._query.short_rankings import warn_if_cut_short
from weaviate._query.staged_query import INVALID_QUERY, answer_to
from weaviate.exceptions import QueryValueError
from weaviate.gql.document import query_document
from weaviate.gql.searches import SCORED_SEARCHES, SEARCHES, checked_depth
from weaviate.search.argument_types import check_query
from weaviate.search.fields import SelectedField, Selection, entries, node_of, selected_fields
from weaviate.search.thresholds import DEFAULT_LIMIT, MOST_RESULTS
from weaviate.types import is_object
from weaviate.warnings import Warnings

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable, Sequence

    from graphql import DocumentNode, FieldNode, ValueNode

    from weaviate._query.staged_query import StagedQuery, StageFlow
    from weaviate.types import JsonObject

Ask: TypeAlias = "Callable[[Sequence[SelectedField]], StageFlow[JsonObject]]"
"""A function that sends the document with the given root fields, and returns its answer."""

CheckEnd: TypeAlias = "Callable[[SelectedField, int], StageFlow[None]]"
"""A function that gets a search and its number of results, and warns if the server may have left others out."""

_REASON = "a search with a depth"

_ADDITIONAL = "_additional"
_ID = SelectedField("id", "id", {}, None)
_SCORE = SelectedField("score", "score", {}, None)
_RERANK_SCORE = SelectedField("score", "_score", {}, None)

_SEARCH_VALUES = frozenset({"certainty", "distance", "explainScore", "id", "queryProfile", "score"})
"""The fields of `_additional` whose values come from the search request, not from the request for the objects."""

_CONFLICTS = {
    "after": "a cursor can't be combined with a search. Use with_offset",
    "group": "the server can't merge the objects of a given ranking",
    "groupBy": "the server can't group a given ranking. Leave depth out, and set with_limit to the objects to group",
    "mmr": "MMR chooses among the results of one request. Leave depth out, and set with_limit to the candidates",
    "sort": "the results are in the order of their scores",
    **dict.fromkeys((*SCORED_SEARCHES, *SEARCHES), "a query can have only one search"),
}
"""The arguments of `Get` that can't be combined with a depth, each with the reason."""


def with_search_depth(query: StagedQuery) -> StageFlow[JsonObject] | None:
    """Answer a query that has a hybrid or keyword search with a depth. For any other query, return None.

    Also warn if such a search without a depth asks for a page that may not continue the previous page. This stage comes
    first, so that the workarounds for filters apply to both of its requests.
    """
    text = query.written_text
    if text is not None and not (("bm25" in text or "hybrid" in text) and ("depth" in text or "offset" in text)):
        return None
    try:
        has_depth = False
        for _, node in query.classes():
            for argument in node.arguments or ():
                if argument.name.value == "offset":
                    _warn_of_page(node)
                elif argument.name.value in SCORED_SEARCHES and _has_depth(argument.value):
                    has_depth = True
        if not has_depth:
            return None
        roots = selected_fields(query_document(*query.roots()), {}, None).fields
    except INVALID_QUERY:
        return None
    if query.expiring is None:  # a ranking selects no property, so the server would hide less than without a depth
        query.expiring = {field.name: {} for root in roots for field in root.fields}

    def ask(changed: Sequence[SelectedField]) -> StageFlow[JsonObject]:
        return answer_to(query.with_roots([node_of(root) for root in changed], _REASON))

    return answer_with_depth(roots, ask, partial(warn_if_cut_short, query))


def _has_depth(search: ValueNode) -> bool:
    for each in search.fields if isinstance(search, ObjectValueNode) else ():
        if each.name.value == "depth":
            return not isinstance(each.value, NullValueNode)
    return False


def _warn_of_page(node: FieldNode) -> None:
    """Warn if the page of a search without a depth may come from another ranking than the first page."""
    arguments = {each.name.value: each for each in node.arguments or ()}
    searches = arguments.keys() & SCORED_SEARCHES
    if not searches or any(_has_depth(arguments[name].value) for name in searches):
        return
    page = entries([arguments[name] for name in arguments.keys() & {"autocut", "limit", "offset"}], {})
    offset = page.get("offset")
    limit = page.get("limit", 1)
    if type(offset) is not int or type(limit) is not int or offset <= 0:
        return
    if "bm25" in searches:
        if not page.get("autocut") and "groupBy" not in arguments:  # these pages have their own warnings
            server_faults.KEYWORD_PAGE.warn(node.name.value)
    elif offset + limit > server_faults.HYBRID_RESULTS:
        server_faults.HYBRID_PAGE.warn(node.name.value)


def answer_with_depth(
    roots: Sequence[SelectedField], ask: Ask, check_end: CheckEnd | None = None
) -> StageFlow[JsonObject] | None:
    """Return the flow that answers a document, or None if no search in the document has a depth.

    `roots` are the root fields of the document, and `ask` sends the requests. Raises `QueryValueError` or
    `QueryTypeError` for an invalid depth, or for an argument that can't be combined with a depth.
    """
    searches = [_DepthSearch(root, field, name, ask, check_end) for root, field, name in _checked_searches(roots)]
    return _answer(roots, searches, ask) if searches else None


def check_depths(document: DocumentNode) -> None:
    """Raise the errors of `answer_with_depth` for a document, without sending anything."""
    _checked_searches(selected_fields(document, {}, None).of_any().fields)


def _checked_searches(roots: Sequence[SelectedField]) -> list[tuple[SelectedField, SelectedField, str]]:
    """Check each search that has a depth, and return its root field, its class field and the name of its argument."""
    queries = [(root, field) for root in roots if root.name in {"Aggregate", "Get"} for field in root.fields]
    searches = [
        (root, field, name)
        for root, field in queries
        for name in SCORED_SEARCHES
        if is_object(search := field.arguments.get(name)) and search.get("depth") is not None
    ]
    for root, field, name in searches:
        checked_depth(field.arguments[name]["depth"], name)
        check_query(root.name, field)
        _check_arguments(root.name, field, name)
    return searches


def _check_arguments(root_name: str, field: SelectedField, search: str) -> None:
    arguments = {name: value for name, value in field.arguments.items() if value is not None and name != search}
    conflicts = arguments.keys() & _CONFLICTS.keys()
    if root_name == "Aggregate":
        conflicts.discard("groupBy")
    if conflicts:
        name = min(conflicts)
        raise QueryValueError(f"a {search} search with depth can't be combined with {name}: {_CONFLICTS[name]}")
    for name, minimum in ("limit", 1), ("objectLimit", 1), ("offset", 0):
        if arguments.get(name, minimum) < minimum:
            raise QueryValueError(f"{name} is {arguments[name]}: it must be at least {minimum}")


def _answer(roots: Sequence[SelectedField], searches: Sequence[_DepthSearch], ask: Ask) -> StageFlow[JsonObject]:
    """Answer a document: send the queries without a depth in one request, and then run each of the `searches`."""
    answer: JsonObject = {"data": {}}
    if others := without_queries(roots, {(search.root.key, search.field.key) for search in searches}):
        answer = yield from ask(others)
    for search in searches:
        if is_object(answer.get("data")):
            try:
                rows = yield from search.rows()
                answer = with_rows(answer, search.root, search.field, rows)
            except FailedRequestError as failed:
                answer = failed.added_to(answer, search.root, search.field)
    return answer


class _DepthSearch:
    """The query for one class, in `Get` or `Aggregate`, whose search has a depth. `name` is "bm25" or "hybrid"."""

    def __init__(
        self, root: SelectedField, field: SelectedField, name: str, ask: Ask, check_end: CheckEnd | None
    ) -> None:
        self.root = root
        self.field = field
        self._name = name
        self._ask = ask
        self._check_end = check_end
        self._search = dict(field.arguments[name])
        self._depth: int = self._search.pop("depth")
        self._arguments = {key: value for key, value in field.arguments.items() if value is not None and key != name}

    def rows(self) -> StageFlow[list[JsonObject]]:
        """Return the objects of the page, or the results of the aggregate. Raises `FailedRequestError`."""
        return self._page() if self.root.name == "Get" else self._aggregate()

    def _page(self) -> StageFlow[list[JsonObject]]:
        """Run the search, take the requested page from its ranking, and fetch the objects of that page."""
        selection = _PageSelection(self.field)
        arguments = {name: value for name, value in self._arguments.items() if name != "offset"}
        offset = self._arguments.get("offset", 0)
        end = offset + self._arguments.get("limit", DEFAULT_LIMIT)
        hits = (yield from self._ranking(arguments, selection.search_values, end))[offset:]
        if not hits or not selection.needs_objects:
            return selection.rows_of_hits(hits)
        # The user's filter is sent again. An object that has changed since the search may no longer match it.
        where = narrowed(self._arguments.get("where"), by_uuids(hit["id"] for hit in hits))
        arguments = {**self._arguments_named("consistencyLevel", "tenant"), "where": where, "limit": len(hits)}
        objects = yield from self._send("Get", replace(selection.objects_query, arguments=arguments))
        return selection.joined(hits, objects)

    def _aggregate(self) -> StageFlow[list[JsonObject]]:
        """Run the search, and aggregate the objects in its ranking."""
        end = self._arguments.get("objectLimit", self._depth)
        ranking = yield from self._ranking(self._arguments_named("tenant", "where"), (), end)
        uuids = [hit["id"] for hit in ranking]
        arguments = {name: value for name, value in self._arguments.items() if name != "objectLimit"}
        query = replace(self.field, arguments={**arguments, "where": by_uuids(uuids)})
        rows = yield from self._send("Aggregate", query)
        _cap_counts(rows, query, len(uuids))
        return rows

    def _ranking(self, arguments: JsonObject, values: Iterable[SelectedField], end: int) -> StageFlow[list[JsonObject]]:
        """Run the search to its full depth, and return the `_additional` of the best `end` results, best first.

        Each `_additional` has the id, the score and the fields in `values`.
        """
        selected = {each.name: each for each in (_ID, _SCORE, *values)}
        additional = SelectedField(_ADDITIONAL, _ADDITIONAL, {}, Selection(tuple(selected.values())))
        search = replace(self.field, arguments={**arguments, self._name: self._search, "limit": self._depth})
        rows = yield from self._send("Get", selecting(search, [additional]))
        # A hybrid search with only keywords silently stops at the server's maximum. Other searches fail instead.
        if self._name == "hybrid" and len(rows) == MOST_RESULTS < self._depth:
            Warnings.depth_cut_off(self._depth, MOST_RESULTS)
        elif self._check_end is not None and len(rows) < min(end, self._depth):
            yield from self._check_end(search, len(rows))
        # Servers order equal scores differently from version to version, and 1.24 from request to request:
        # https://github.com/weaviate/weaviate/blob/v1.24.26/usecases/traverser/hybrid/hybrid_fusion.go#L149-L155
        ranking = sorted((row[_ADDITIONAL] for row in rows), key=lambda hit: (-float(hit["score"]), hit["id"]))[:end]
        # The server returns the profile only in the first row. Copy it to every hit, because any hit can start a page.
        if rows and "queryProfile" in selected:
            profile = rows[0][_ADDITIONAL]["queryProfile"]
            return [hit | {"queryProfile": profile} for hit in ranking]
        return ranking

    def _arguments_named(self, *names: str) -> JsonObject:
        return {name: self._arguments[name] for name in names if name in self._arguments}

    def _send(self, root_name: str, field: SelectedField) -> StageFlow[list[JsonObject]]:
        """Send the query for one class under the root `root_name`, and return its rows. Raises `FailedRequestError`.

        The query keeps the user's response keys, so the paths in its errors match the user's query.
        """
        answer = yield from self._ask([selecting(replace(self.root, name=root_name), [field])])
        if answer.get("errors"):
            raise FailedRequestError(answer)
        return list(section(answer.get("data"), self.root.key).get(field.key) or ())


def _cap_counts(rows: Sequence[JsonObject], query: SelectedField, most: int) -> None:
    """Cap each `meta { count }` in `rows` at `most`, the number of uuids in the filter.

    The server may count too many objects: see `server_faults.COUNT_BY_UUIDS`.
    """
    places = count_keys(node_of(replace(query, arguments={})))
    for row in rows:
        for meta, count in places:
            if (section(row, meta).get(count) or 0) > most:
                row[meta][count] = most


class _PageSelection:
    """Splits the selection of a `Get` query between the search and the object request, and merges their results.

    `search_values` are the fields of `_additional` that the search returns. `objects_query` selects all other fields. A
    "hit" is the `_additional` of one search result.
    """

    def __init__(self, query: SelectedField) -> None:
        self._additional = [field for field in query.fields if field.name == _ADDITIONAL]
        properties = [field for field in query.fields if field.name != _ADDITIONAL]
        inner = [item for field in self._additional for item in field.fields]
        self.search_values = [replace(item, key=item.name) for item in inner if item.name in _SEARCH_VALUES]
        self.needs_objects = bool(properties) or len(self.search_values) < len(inner)
        # Every `_additional` selects the uuid, because the GraphQL API reads only one `_additional` if there are
        # several.
        additional = self._additional or [SelectedField(_ADDITIONAL, _ADDITIONAL, {}, None)]
        with_uuids = [_for_objects(field) for field in additional]
        self._uuid_keys = [field.key for field in with_uuids]
        self.objects_query = selecting(query, [*properties, *with_uuids])

    def rows_of_hits(self, hits: Sequence[JsonObject]) -> list[JsonObject]:
        """Build the result rows from the hits alone, for a query that selects only what the search returns.

        A hit is the `_additional` of one search result, with values such as the uuid and the score.
        """
        return self._completed([({field.key: {} for field in self._additional}, hit) for hit in hits])

    def joined(self, hits: Sequence[JsonObject], objects: Sequence[JsonObject]) -> list[JsonObject]:
        """Merge the fetched objects with their hits, and return the rows in the order of the hits or of the reranker.

        A hit is the `_additional` of one search result. A hit whose object was not returned is left out.
        """
        by_uuid = {row[self._uuid_keys[0]][UUID.key]: row for row in objects}
        pairs = [(by_uuid[hit["id"]], hit) for hit in hits if hit["id"] in by_uuid]
        for key, rerank in self._selected("rerank"):
            _sort_by_reranker(pairs, key, rerank)
        for key, generate in self._selected("generate"):
            if pairs and generate.arguments.get("groupedResult") is not None:
                first_row, _ = pairs[0]
                _move_grouped_result([row[key] for row in objects], first_row[key], generate)
        if not self._additional:
            return [{key: value for key, value in row.items() if key != _ADDITIONAL} for row, _ in pairs]
        return self._completed(pairs)

    def _selected(self, name: str) -> list[tuple[str, SelectedField]]:
        """Return (response key of `_additional`, subfield) for each subfield of `_additional` with the given name."""
        return [(field.key, item) for field in self._additional for item in field.fields if item.name == name]

    def _completed(self, pairs: Sequence[tuple[JsonObject, JsonObject]]) -> list[JsonObject]:
        """Fill each row's `_additional` with exactly the fields that the user selected, and return the rows.

        `pairs` has each row with its hit: the `_additional` of its search result, which supplies values such as the
        score.
        """
        for position, (row, hit) in enumerate(pairs):
            found = {**hit, "queryProfile": None} if position else hit
            for field in self._additional:
                values = {
                    item.key: found.get(item.name) if item.name in _SEARCH_VALUES else row[field.key].get(item.key)
                    for item in field.fields
                }
                # Like a server, return null for an `_additional` without any value.
                row[field.key] = values if any(value is not None for value in values.values()) else None
        return [row for row, _ in pairs]


def _for_objects(additional: SelectedField) -> SelectedField:
    """Return the `_additional` field to select in the request for the objects.

    The field omits the values that come from the search request, such as the score and the distance. It adds the uuid
    and the reranker's score, which the client needs to order the rows.
    """
    kept = [item for item in additional.fields if item.name not in _SEARCH_VALUES]
    scored = [selecting(item, [*item.fields, _RERANK_SCORE]) if item.name == "rerank" else item for item in kept]
    return selecting(additional, [UUID, *scored])


def _sort_by_reranker(pairs: list[tuple[JsonObject, JsonObject]], key: str, rerank: SelectedField) -> None:
    """Sort (row, hit) pairs in place by the reranker's score, highest first. Ties keep their order.

    Also remove the score field that the client selected for this purpose. `key` is the response key of `_additional`.
    """
    scores: dict[str, float] = {}
    for row, hit in pairs:
        results: list[JsonObject] = row[key].get(rerank.key) or [{}]
        scores[hit["id"]] = results[0].pop(_RERANK_SCORE.key, None) or 0
    pairs.sort(key=lambda pair: -scores[pair[1]["id"]])


def _move_grouped_result(additionals: Sequence[JsonObject], first: JsonObject, generate: SelectedField) -> None:
    """Move the text or the error of a grouped task to `first`, which is the `_additional` of the page's first row.

    The server puts that result into the first row of its response, but the client reorders the rows. `additionals` has
    the `_additional` of each row in the server's order.
    """
    if generate.arguments.get("singleResult") is None:
        source = next((each for each in additionals if each.get(generate.key) is not None), first)
        grouped = source.get(generate.key)
        source[generate.key] = first.get(generate.key)
        first[generate.key] = grouped
        return

    def keys_of(name: str) -> list[str]:
        return [item.key for item in generate.fields if item.name == name]

    def has(result: JsonObject, name: str) -> bool:
        return any(result.get(key) is not None for key in keys_of(name))

    results = [section(each, generate.key) for each in additionals]
    source = next((result for result in results if has(result, "groupedResult")), results[0])
    target: Any = first.get(generate.key)
    if not source or target is None or source is target:
        return
    if has(source, "groupedResult"):
        for key in keys_of("groupedResult"):
            target[key] = source[key]
            source[key] = None
    elif not has(target, "error"):
        # The field `error` is shared by both prompts. If the source row lacks its single result, the error may be about
        # that prompt, so the source row keeps the error too.
        for key in keys_of("error"):
            target[key] = source[key]
            if has(source, "singleResult"):
                source[key] = None
