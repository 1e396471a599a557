"""The later pages of a keyword or hybrid search that has no depth."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from weaviate._core import server_faults
from weaviate._core.definitions import section
from weaviate._query.class_request import ADDITIONAL, OWN_UUID, merged_roots
from weaviate._query.search_depth import SEARCH_VALUES, PageSelection
from weaviate._query.separate_searches import FailedRequestError, SeparateSearch, answer_without
from weaviate._query.staged_query import StagedQuery
from weaviate._query.workaround import Workaround
from weaviate._server.error_texts import lower_limit
from weaviate.gql.searches import SCORED_SEARCHES
from weaviate.search.fields import document_of, new_field
from weaviate.search.thresholds import MOST_RESULTS
from weaviate.types import JsonObject, is_object

if TYPE_CHECKING:
    from collections.abc import Sequence

    from weaviate._query.class_request import ClassRequest, Rows
    from weaviate._query.separate_searches import Ask
    from weaviate._query.staged_query import StageFlow
    from weaviate.search.fields import SelectedField

_OF_PAGES = frozenset({"boost", "consistencyLevel", "limit", "offset", "tenant", "where", *SCORED_SEARCHES})

_MOST_WHOLE_ROWS = 200
"""Beyond this number of results, a request for the objects of the page costs less than their transfer."""


class LaterPage(Workaround[StagedQuery, JsonObject]):
    """Make each later page of a keyword or hybrid search continue the pages before it.

    Symptom: the ranking depends on offset plus limit, so pages repeat and skip objects.
    Remedy: the first page is the server's own. The results that follow are those that a search with twice the limit
    adds, then those of a search with four times the limit, and so on. A hybrid search starts with its best 100.
    Cost: none for the first page, and for hybrid pages within 100 results. Then one more search for each doubling.
    Limit: all pages need the same limit. Pages of different sizes need a depth.
    """

    name = "a later page of a search"
    faults = (server_faults.KEYWORD_PAGE, server_faults.HYBRID_PAGE)
    triggers = frozenset({"offset"})

    def applies(self, query: StagedQuery) -> bool:
        return not query.words.isdisjoint(SCORED_SEARCHES) and any(_is_later(each) for _, each in query.classes())

    def run(self, query: StagedQuery) -> StageFlow[JsonObject]:
        roots, classes = merged_roots(document_of(query.roots()), {}, None)
        pages = [_Page(root, request) for root, request in classes if _is_later(request)]
        ask = query.asking(self.name)
        answer = yield from answer_without(pages, roots, ask)
        for page in pages:
            if is_object(answer.get("data")):
                answer = yield from page.added_to(answer, page.rows(ask))
        return answer


def _is_later(request: ClassRequest) -> bool:
    arguments = request.arguments
    offset, limit = arguments.get("offset"), arguments.get("limit", 1)
    if request.kind != "Get" or not arguments.keys() <= _OF_PAGES or len(request.searches) != 1:
        return False
    if type(offset) is not int or type(limit) is not int or min(offset, limit) <= 0:
        return False
    return "bm25" in arguments or offset + limit > server_faults.HYBRID_RESULTS


class _Page(SeparateSearch):
    def rows(self, ask: Ask) -> StageFlow[Rows]:
        request = self.request
        size = request.limit
        if size is None:  # a setting of the server
            size = len((yield from self.send(_uuids(request.changed(offset=0)), ask)))
        end, most = request.offset + size, MOST_RESULTS
        first = max(size, server_faults.HYBRID_RESULTS) if "hybrid" in request.arguments else size
        while size:
            limits = _limits(first, end, most)
            try:
                return (yield from self._rows(limits, end, ask))
            except FailedRequestError as failed:
                most = lower_limit(limits[-1], failed.answer["errors"]) or 0
                if most < end:
                    raise
        return []

    def _rows(self, limits: Sequence[int], end: int, ask: Ask) -> StageFlow[Rows]:
        request = self.request
        # A key for one tenant may not use filters.
        is_far = limits[-1] > _MOST_WHOLE_ROWS and "tenant" not in request.arguments
        if not (request.calls_models or is_far):
            own = [each for each in request.fields if each.name == ADDITIONAL.name]
            with_uuids = [each.with_fields([*each.fields, OWN_UUID]) for each in own or [ADDITIONAL]]
            others = [each for each in request.fields if each.name != ADDITIONAL.name]
            rows = yield from self._continued(limits, end, [*others, *with_uuids], ask)
            for row in rows:
                for each in with_uuids:
                    del row[each.key][OWN_UUID.key]
                    if not own:
                        del row[each.key]
                    elif all(value is None for value in row[each.key].values()):
                        row[each.key] = None
            return rows
        selection = PageSelection(request, SEARCH_VALUES)
        values = {each.name: each for each in (new_field("id"), *selection.search_values)}
        fields = [ADDITIONAL.with_fields([OWN_UUID, *values.values()])]
        hits = [row[ADDITIONAL.key] for row in (yield from self._continued(limits, end, fields, ask))]
        if not (hits and selection.needs_objects):
            return selection.rows_of_hits(hits)
        objects = selection.objects_query.for_uuids([hit["id"] for hit in hits], request.where)
        return selection.joined(hits, (yield from self.send(objects, ask)))

    def _continued(self, limits: Sequence[int], end: int, fields: list[SelectedField], ask: Ask) -> StageFlow[Rows]:
        """Return the rows of the page. Each search adds its new results, until there are as many as its limit."""
        offset = self.request.offset
        shown: dict[str, JsonObject] = {}
        for limit in limits:
            search = self.request.changed(offset=None, limit=limit)
            search = search.with_fields(fields) if limit > offset else _uuids(search)
            key = next(each.key for each in search.fields if each.name == ADDITIONAL.name)
            for row in (yield from self.send(search, ask)):
                if len(shown) < limit:
                    shown.setdefault(section(row, key)[OWN_UUID.key], row)
        return list(shown.values())[offset:end]


def _uuids(request: ClassRequest) -> ClassRequest:
    return replace(request.with_fields([ADDITIONAL.with_fields([OWN_UUID])]), hidden=())


def _limits(first: int, end: int, most: int) -> list[int]:
    """Return the limits of the searches up to the result `end`. They stop at `most`, unless `end` is beyond it."""
    limits = [first]
    while (last := limits[-1]) < end:
        limits.append(most if last < most < 2 * last else 2 * last)
    return limits
