"""The workaround for GraphQL searches with a distance or certainty.

It returns all objects within the distance, and runs modules such as rerank and generate only for those objects.

Symptom: without a limit, the GraphQL API stops after 1,100 objects, or after 100 with some vector indexes. With a
limit, it continues up to the server's QUERY_MAXIMUM_RESULTS, but it sorts, applies autocut, groups and runs modules
before it applies the distance.
Remedy: repeat the search with growing limits, and run the modules in a second query for the objects that were found.
Cost: one more search if there are 100 or more results.
"""

from __future__ import annotations

import re
from dataclasses import replace
from typing import TYPE_CHECKING, TypeAlias

from weaviate._core.definitions import section
from weaviate._query.conditions import by_uuids
from weaviate._query.staged_query import INVALID_QUERY
from weaviate._server.error_texts import lower_limit
from weaviate.connect.message_api import FIRST_WITH_MESSAGES
from weaviate.connect.repeatable import PAID_FIELDS
from weaviate.search.argument_types import check_query
from weaviate.search.fields import SelectedField, Selection, node_of, selected_fields
from weaviate.search.generative import with_shared_settings
from weaviate.search.thresholds import (
    FIRST_STEP,
    FIRST_STEP_WITH_EMBEDDING,
    MOST_RESULTS,
    asks_for_all,
    has_threshold,
    needs_embedding,
)
from weaviate.types import is_object
from weaviate.warnings import Warnings

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable

    from weaviate._query.staged_query import StagedQuery, StageFlow
    from weaviate.types import JsonObject


# Run rerank and generate over GraphQL for exactly the objects that a search has found. `module_calls` does the same for
# search messages.


UUID = SelectedField("id", "_uuid", {}, None)
_SCORE = SelectedField("score", "_score", {}, None)


def selecting(field: SelectedField, fields: Iterable[SelectedField]) -> SelectedField:
    """Return a copy of `field` that selects `fields` instead of its own subfields."""
    return replace(field, selection=Selection(tuple(fields)))


def paid_fields(query: SelectedField) -> list[SelectedField]:
    """Return the fields of `_additional` for which a module calls a model."""
    return [item for field in _additional(query) for item in field.fields if item.name in PAID_FIELDS]


def runs_for_candidates(query: SelectedField, release: tuple[int, ...]) -> bool:
    """Return True for a hybrid search on a server older than 1.38.3.

    Some of those servers, such as 1.30, run modules like `generate` for all 100 candidates of the search, instead of
    only for the results that they return.
    """
    return "hybrid" in query.arguments and release < FIRST_WITH_MESSAGES


def _additional(query: SelectedField) -> list[SelectedField]:
    return [field for field in query.fields if field.name == "_additional"]


class LaterModules:
    """Splits a query in two, so that modules run only for the objects that the search returns.

    The first query, `search`, finds the objects. The second query, from `query_for`, reranks them and runs the single
    prompt. A grouped task stays in the first query, because it is always one call and needs the order of the search.
    """

    def __init__(self, query: SelectedField) -> None:
        self._query = query
        (self._additional,) = _additional(query)
        first = [UUID]
        self._later = [UUID]
        for field in self._additional.fields:
            if field.name == "rerank":
                self._later.append(selecting(field, [*field.fields, _SCORE]))
            elif field.name == "generate" and field.arguments:
                for name, value in with_shared_settings(field.arguments).items():
                    part = replace(field, arguments={name: value})
                    if name == "singleResult":
                        self._later.append(part)
                    else:
                        first.append(part)
            else:
                first.append(field)
        others = [field for field in query.fields if field.name != "_additional"]
        self.search = selecting(query, [*others, selecting(self._additional, first)])
        self._grouped = next((field for field in first if field.name == "generate"), None)
        self._inputs = [field for field in others if field.selection is None]  # "{ title }" reads only what is selected

    @staticmethod
    def fits(query: SelectedField) -> bool:
        """Return True if a query reranks or has a single prompt, and can be split into a search and a module query."""
        is_for_each = any(item.name == "rerank" or "singleResult" in item.arguments for item in paid_fields(query))
        return is_for_each and len(_additional(query)) == 1 and query.arguments.keys().isdisjoint({"group", "groupBy"})

    def has_uuids(self, rows: list[JsonObject]) -> bool:
        """Return True if all rows have the uuid that `search` selects. A mock with a fixed answer may omit the uuid."""
        return all(UUID.key in section(row, self._additional.key) for row in rows)

    def query_for(self, rows: list[JsonObject]) -> SelectedField:
        """Return the query that runs the modules for the rows of the search."""
        uuids = [row[self._additional.key][UUID.key] for row in rows]
        scope = {key: value for key, value in self._query.arguments.items() if key in {"consistencyLevel", "tenant"}}
        where = by_uuids(uuids)
        query = replace(self._query, arguments={**scope, "where": where, "limit": len(uuids)})
        return selecting(query, [*self._inputs, selecting(self._additional, self._later)])

    def joined(self, rows: list[JsonObject], results: list[JsonObject]) -> list[JsonObject]:
        """Merge the `results` of the module query into the `rows` of the search, in reranked order if there is one.

        Objects that were deleted between the two queries are left out.
        """
        key = self._additional.key
        # Servers put the result of a grouped task into the first row. After reranking, that may be another object.
        grouped = None if self._grouped is None else rows[0][key][self._grouped.key]
        by_uuid = {result[key].pop(UUID.key): result[key] for result in results}
        joined: list[JsonObject] = []
        for row in rows:
            if (result := by_uuid.get(row[key].pop(UUID.key))) is not None:
                cleared = {} if self._grouped is None else {self._grouped.key: None}
                joined.append({**row, key: dict(sorted({**row[key], **cleared, **result}.items()))})
        for name in (field.key for field in self._later if field.name == "rerank"):
            order = sorted((-row[key][name][0].pop(_SCORE.key), place) for place, row in enumerate(joined))
            joined = [joined[place] for _, place in order]
        if self._grouped is not None and grouped and joined:
            first = joined[0][key]
            task = self._grouped
            task_keys = [item.key for item in task.fields if item.name in {"error", "groupedResult"}]
            generated = first[task.key] or grouped
            first[task.key] = generated | {name: grouped[name] for name in task_keys if grouped[name] is not None}
        return joined


# Find the searches that have a threshold, and answer them in several requests.


_Rows: TypeAlias = "list[JsonObject] | None"

_REASON = "a search within a distance, or its modules"

_WHOLE_RESULT_ARGUMENTS = frozenset({"autocut", "group", "groupBy"})
"""The arguments that work on the whole result. They need the number of objects within the distance as the limit."""

_ONLY_UUIDS = Selection((SelectedField("_additional", "_additional", {}, Selection((UUID,))),))


class FailedRequestError(Exception):
    """The server returned errors for one of the requests that answer the query for a class."""

    def __init__(self, answer: JsonObject) -> None:
        super().__init__()
        self.answer = answer

    def added_to(self, answer: JsonObject, root: SelectedField, field: SelectedField) -> JsonObject:
        """Return `answer` with the errors of the failed request added, and with null as the rows of `field`.

        If the failed request returned no data at all, return the answer of that request instead.
        """
        if not self.answer.get("data"):
            return self.answer
        errors = [*(answer.get("errors") or ()), *self.answer["errors"]]
        return with_rows({**answer, "errors": errors}, root, field, None)


def with_rows(answer: JsonObject, root: SelectedField, field: SelectedField, rows: _Rows) -> JsonObject:
    """Return a copy of `answer` with `rows` as the result of one class. Keys are sorted, as the server sorts them."""
    by_class = dict(sorted({**section(answer["data"], root.key), field.key: rows}.items()))
    return {**answer, "data": dict(sorted({**answer["data"], root.key: by_class}.items()))}


def with_whole_distance(query: StagedQuery) -> StageFlow[JsonObject] | None:
    """Find all objects within a distance over GraphQL, and run modules only for the results.

    Return None if the query has no search that needs this workaround.
    """
    connection = query.context.connection
    # Local mode returns all objects within a distance at once.
    if connection.is_in_process or not _may_take_several_requests(query.build()):
        return None
    try:
        roots = selected_fields(query.ast(), {}, query.operation_name).of_any().fields
        gets = [(root, field) for root in roots if root.name == "Get" for field in root.fields]
        searches = [
            _DistanceSearch(root, field, query)
            for root, field in gets
            if has_threshold(field.arguments) or runs_for_candidates(field, connection.apis.release)
        ]
    except INVALID_QUERY:
        return None
    return _answer_whole(query, roots, searches) if searches else None


def _may_take_several_requests(text: str) -> bool:
    """Return False if the query text shows that one request is enough, so the query need not be parsed."""
    if "hybrid" in text and ("generate" in text or "rerank" in text):
        return True
    return any(word in text and re.search(rf"{word}[\s,]*:", text) for word in ("certainty", "distance"))


def _answer_whole(
    query: StagedQuery, roots: tuple[SelectedField, ...], searches: list[_DistanceSearch]
) -> StageFlow[JsonObject]:
    """Answer a document that contains `searches`, over GraphQL.

    Each follow-up request is for a single class, so that the modules of the other classes don't run again.
    """
    answer: JsonObject = {"data": {}}
    apart = {(search.root.key, search.field.key) for search in searches if search.is_sent_separately}
    if not apart:
        answer = yield query
    elif rest := without_queries(roots, apart):
        answer = yield query.with_roots([*map(node_of, rest)], _REASON)
    # All searches come before their modules, because an unknown name in one of them discards the whole answer.
    for step in (_DistanceSearch.find, _DistanceSearch.run_modules):
        for search in searches:
            if is_object(answer.get("data")):
                answer = yield from search.update(answer, step)
    return answer


def without_queries(roots: Iterable[SelectedField], keys: set[tuple[str, str]]) -> list[SelectedField]:
    """Return the root fields without the class queries in `keys`, which are pairs (root key, class key).

    A root field that has no class query left is dropped.
    """
    kept = [(root, [field for field in root.fields if (root.key, field.key) not in keys]) for root in roots]
    return [selecting(root, fields) if fields else root for root, fields in kept if fields or root.selection is None]


class _DistanceSearch:
    """A search of one class that may need several requests.

    `is_sent_separately` is True if the search must be left out of the first request, because the query as written would
    waste calls to a model.
    """

    def __init__(self, root: SelectedField, field: SelectedField, query: StagedQuery) -> None:
        check_query(root.name, field)
        self.root = root
        self.field = field
        self._query = query
        release = query.context.connection.apis.release
        self._offset: int = field.arguments.get("offset") or 0
        self._is_open = asks_for_all(field.arguments)
        # The filter ContainsAny came with 1.21.
        self._later = LaterModules(field) if release >= (1, 21) and LaterModules.fits(field) else None
        self._search = field if self._later is None else self._later.search
        is_paid = bool(paid_fields(self._search))
        is_later_sorted_page = bool(self._offset and "sort" in field.arguments)
        needs_whole_result = is_later_sorted_page or not _WHOLE_RESULT_ARGUMENTS.isdisjoint(field.arguments)
        self._needs_count = self._is_open and (is_paid or needs_whole_result)
        is_counted_first = self._needs_count and (is_paid or needs_embedding(field.arguments))
        self.is_sent_separately = self._later is not None or is_counted_first

    def update(
        self, answer: JsonObject, step: Callable[[_DistanceSearch, _Rows], StageFlow[_Rows]]
    ) -> StageFlow[JsonObject]:
        """Run `step` on the rows of this search, and return `answer` with the new rows or with the step's errors."""
        rows = section(answer["data"], self.root.key).get(self.field.key)
        if not self.is_sent_separately and (rows is None or not self._is_open):
            return answer
        try:
            rows = yield from step(self, rows)
        except FailedRequestError as failed:
            return failed.added_to(answer, self.root, self.field)
        return with_rows(answer, self.root, self.field, rows)

    def run_modules(self, rows: _Rows) -> StageFlow[_Rows]:
        """Run the reranker and the single prompt for `rows` in a second query, and return the rows with the results.

        Return the rows unchanged if the search was not split into two queries.
        """
        if not rows or self._later is None or not self._later.has_uuids(rows):
            return rows
        results = yield from self._rows(self._later.query_for(rows))
        return self._later.joined(rows, results)

    def find(self, first: _Rows) -> StageFlow[list[JsonObject]]:
        """Return all rows of the search. `first` has the rows of the query as written, or None if it was not sent."""
        search = self._search
        if self._needs_count and (first != [] or self._offset):
            dropped = _WHOLE_RESULT_ARGUMENTS | {"offset", "sort"}
            kept = {key: value for key, value in search.arguments.items() if key not in dropped}
            uuid_search = replace(search, arguments=kept, selection=_ONLY_UUIDS)
            within_distance = yield from self._all(uuid_search, None)
            count = len(within_distance)
            if count >= FIRST_STEP and count > self._offset:
                return (yield from self._rows(search, limit=count - self._offset))
        elif self._is_open and (first is None or len(first) + self._offset >= FIRST_STEP):
            return (yield from self._all(search, first))
        if first is None:
            return (yield from self._rows(search))
        return first

    def _all(self, field: SelectedField, first: _Rows) -> StageFlow[list[JsonObject]]:
        """Repeat a search with growing limits until it returns fewer rows than the limit, and return those rows.

        If the rows fill the highest limit that the server accepts, warn that the results are cut off.
        """
        offset: int = field.arguments.get("offset") or 0
        rows = first or []
        was_rejected = False
        total = FIRST_STEP_WITH_EMBEDDING + offset if first is None else max(MOST_RESULTS, len(rows) + offset + 1)
        while total > len(rows) + offset:
            try:
                rows = yield from self._rows(field, limit=total - offset)
            except FailedRequestError as failed:
                lower = lower_limit(total, failed.answer["errors"])
                if lower is None or (lower <= offset and first is None):
                    raise
                total = lower
                was_rejected = True
                continue
            if len(rows) + offset < total:
                return rows
            if not was_rejected:
                total = MOST_RESULTS if total < MOST_RESULTS else total * 10
        Warnings.results_cut_off(len(rows) + offset)
        return rows

    def _rows(self, field: SelectedField, **changes: int) -> StageFlow[list[JsonObject]]:
        root = selecting(self.root, [replace(field, arguments={**field.arguments, **changes})])
        answer = yield self._query.with_roots([node_of(root)], _REASON)
        if answer.get("errors"):
            raise FailedRequestError(answer)
        return list(section(answer.get("data"), root.key).get(field.key) or ())
