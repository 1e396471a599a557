"""The workaround for GraphQL searches with a distance or certainty, and for the modules of such searches."""

import re
from collections.abc import Callable
from dataclasses import replace

from weaviate._core.definitions import section
from weaviate._core.server_faults import WHOLE_DISTANCE
from weaviate._query.class_request import ADDITIONAL, OWN_UUID, ClassRequest, Rows, merged_roots
from weaviate._query.separate_searches import Ask, FailedRequestError, SeparateSearch, answer_without
from weaviate._query.staged_query import StagedQuery, StageFlow, answer_to
from weaviate._query.workaround import Workaround
from weaviate._server.error_texts import lower_limit
from weaviate.connect.message_api import FIRST_WITH_MESSAGES
from weaviate.connect.repeatable import PAID_FIELDS
from weaviate.gql.clause_traits import Trait, clauses_with
from weaviate.search.fields import SelectedField, new_field
from weaviate.search.generative import with_shared_settings
from weaviate.search.thresholds import (
    FIRST_STEP,
    FIRST_STEP_WITH_EMBEDDING,
    MOST_RESULTS,
    asks_for_all,
    has_threshold,
    needs_embedding,
)
from weaviate.types import JsonObject, is_object
from weaviate.warnings import Warnings

_SCORE = new_field("score", key="_score")

_WHOLE_RESULT_ARGUMENTS = clauses_with(Trait.CUTS, Trait.GROUPS)
"""The arguments that work on the whole result. They need the number of objects within the distance as the limit."""


class WholeDistance(Workaround[StagedQuery, JsonObject]):
    """Find all objects within a distance over GraphQL, and run modules such as rerank and generate only for those.

    Symptom: without a limit, the GraphQL API stops after 1,100 objects, or after 100 with some vector indexes. With a
    limit, it continues up to the server's QUERY_MAXIMUM_RESULTS, but it sorts, applies autocut, groups and runs modules
    before it applies the distance. Some servers before 1.38.3, such as 1.30, also run modules for all 100 candidates of
    a hybrid search.
    Remedy: repeat the search with growing limits, and run the modules in a second query for the objects that were
    found. Each follow-up request is for a single class, so that the modules of the other classes don't run again.
    Cost: one more search if there are 100 or more results.
    """

    name = "a search within a distance, or its modules"
    faults = (WHOLE_DISTANCE,)
    triggers = frozenset({"certainty", "distance", "hybrid"})

    def applies(self, query: StagedQuery) -> bool:
        # Local mode returns all objects within a distance at once.
        if self.server.connection.is_in_process or not _may_take_several_requests(query.build()):
            return False
        has_limits = all(
            type(limit := each.arguments.get("limit")) is int and limit >= 0 for _, each in query.classes()
        )
        if has_limits and query.words.isdisjoint(PAID_FIELDS):
            return False
        release = self.server.connection.apis.release
        self._roots, classes = merged_roots(query.ast(), {}, query.operation_name)
        self._searches = [
            _DistanceSearch(root, request, query.asking(self.name))
            for root, request in classes
            if request.kind == "Get"
            and (has_threshold(request.arguments) or ("hybrid" in request.arguments and release < FIRST_WITH_MESSAGES))
        ]
        return bool(self._searches)

    def run(self, query: StagedQuery) -> StageFlow[JsonObject]:
        apart = [search for search in self._searches if search.is_sent_separately]
        answer = yield from answer_without(apart, self._roots, query.asking(self.name)) if apart else answer_to(query)
        # All searches come before their modules, because an unknown name in one of them discards the whole answer.
        for step in (_DistanceSearch.find, _DistanceSearch.run_modules):
            for search in self._searches:
                if is_object(answer.get("data")):
                    answer = yield from search.update(answer, step)
        return answer


def _may_take_several_requests(text: str) -> bool:
    """Return False if the query text shows that one request is enough."""
    if "hybrid" in text and ("generate" in text or "rerank" in text):
        return True
    return any(word in text and re.search(rf"{word}[\s,]*:", text) for word in ("certainty", "distance"))


def _paid_fields(query: ClassRequest) -> list[SelectedField]:
    """Return the fields of `_additional` for which a module calls a model."""
    return [item for field in _additional(query) for item in field.fields if item.name in PAID_FIELDS]


def _additional(query: ClassRequest) -> list[SelectedField]:
    return [field for field in query.fields if field.name == "_additional"]


class _LaterModules:
    """Splits a query in two, so that modules run only for the objects that the search returns.

    The first query, `search`, finds the objects. The second query, from `query_for`, reranks them and runs the single
    prompt. A grouped task stays in the first query, because it is always one call and needs the order of the search.
    """

    def __init__(self, query: ClassRequest) -> None:
        self._query = query
        (self._additional,) = _additional(query)
        first = [OWN_UUID]
        self._later = [OWN_UUID]
        for field in self._additional.fields:
            if field.name == "rerank":
                self._later.append(field.with_fields([*field.fields, _SCORE]))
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
        self.search = query.with_fields([*others, self._additional.with_fields(first)])
        self._grouped = next((field for field in first if field.name == "generate"), None)
        self._inputs = [field for field in others if field.selection is None]  # "{ title }" reads only what is selected

    @staticmethod
    def fits(query: ClassRequest) -> bool:
        """Return True if a query reranks or has a single prompt, and can be split into a search and a module query."""
        tasks = {name for item in _paid_fields(query) if item.name == "generate" for name in item.arguments}
        if not tasks <= {"groupedResult", "singleResult"}:  # an argument of a newer server may belong to either query
            return False
        is_for_each = any(item.name == "rerank" or "singleResult" in item.arguments for item in _paid_fields(query))
        return is_for_each and len(_additional(query)) == 1 and not query.has_groups

    def has_uuids(self, rows: Rows) -> bool:
        """Return True if all rows have the uuid that `search` selects."""
        return all(OWN_UUID.key in section(row, self._additional.key) for row in rows)

    def query_for(self, rows: Rows) -> ClassRequest:
        """Return the query that runs the modules for the rows of the search."""
        uuids = [row[self._additional.key][OWN_UUID.key] for row in rows]
        query = self._query.for_uuids(uuids)
        return query.with_fields([*self._inputs, self._additional.with_fields(self._later)])

    def joined(self, rows: Rows, results: Rows) -> Rows:
        """Merge the `results` of the module query into the `rows` of the search, in reranked order if there is one.

        Objects that were deleted between the two queries are left out.
        """
        key = self._additional.key
        # Servers put the result of a grouped task into the first row. After reranking, that may be another object.
        grouped = None if self._grouped is None else rows[0][key][self._grouped.key]
        by_uuid = {result[key].pop(OWN_UUID.key): result[key] for result in results}
        joined: Rows = []
        for row in rows:
            if (result := by_uuid.get(row[key].pop(OWN_UUID.key))) is not None:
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


class _DistanceSearch(SeparateSearch):
    """A search of one class that may need several requests.

    `is_sent_separately` is True if the search must be left out of the first request, because the query as written would
    waste calls to a model.
    """

    def __init__(self, root: SelectedField, field: ClassRequest, ask: Ask) -> None:
        super().__init__(root, field)
        self._ask = ask
        self._offset = field.offset
        self._is_open = asks_for_all(field.arguments)
        self._later = _LaterModules(field) if _LaterModules.fits(field) else None
        self._search = field if self._later is None else self._later.search
        is_paid = bool(_paid_fields(self._search))
        is_later_sorted_page = bool(self._offset and "sort" in field.arguments)
        needs_whole_result = is_later_sorted_page or not _WHOLE_RESULT_ARGUMENTS.isdisjoint(field.arguments)
        self._needs_count = self._is_open and (is_paid or needs_whole_result)
        is_counted_first = self._needs_count and (is_paid or needs_embedding(field.arguments))
        self.is_sent_separately = self._later is not None or is_counted_first

    def update(
        self, answer: JsonObject, step: Callable[[_DistanceSearch, Rows | None], StageFlow[Rows | None]]
    ) -> StageFlow[JsonObject]:
        """Run `step` on the rows of this search, and return `answer` with the new rows or with the step's errors."""
        rows = section(answer["data"], self.root.key).get(self.request.key)
        if not self.is_sent_separately and (rows is None or not self._is_open):
            return answer
        return (yield from self.added_to(answer, step(self, rows)))

    def run_modules(self, rows: Rows | None) -> StageFlow[Rows | None]:
        """Run the reranker and the single prompt for `rows` in a second query, and return the rows with the results.

        Return the rows unchanged if the search was not split into two queries.
        """
        if not rows or self._later is None or not self._later.has_uuids(rows):
            return rows
        results = yield from self._rows(self._later.query_for(rows))
        return self._later.joined(rows, results)

    def find(self, first: Rows | None) -> StageFlow[Rows]:
        """Return all rows of the search. `first` has the rows of the query as written, or None if it was not sent."""
        search = self._search
        if self._needs_count and (first != [] or self._offset):
            dropped = _WHOLE_RESULT_ARGUMENTS | {"offset", "sort"}
            kept = {key: value for key, value in search.arguments.items() if key not in dropped}
            uuid_search = replace(search, arguments=kept).with_fields([new_field(ADDITIONAL.name, OWN_UUID)])
            within_distance = yield from self._all(uuid_search, None)
            count = len(within_distance)
            if count >= FIRST_STEP and count > self._offset:
                return (yield from self._rows(search, limit=count - self._offset))
        elif self._is_open and (first is None or len(first) + self._offset >= FIRST_STEP):
            return (yield from self._all(search, first))
        if first is None:
            return (yield from self._rows(search))
        return first

    def _all(self, field: ClassRequest, first: Rows | None) -> StageFlow[Rows]:
        """Repeat a search with growing limits until it returns fewer rows than the limit, and return those rows.

        If the rows fill the highest limit that the server accepts, warn that the results are cut off.
        """
        offset = field.offset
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

    def _rows(self, field: ClassRequest, **changes: int) -> StageFlow[Rows]:
        return self.send(field.changed(**changes), self._ask)
