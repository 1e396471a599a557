"""A typed query without a limit or a search returns all of its matches."""

from __future__ import annotations

from typing import TYPE_CHECKING

from weaviate._core.definitions import section
from weaviate._query.look_ups import UUID, LookUps, NoAnswerError
from weaviate._query.staged_query import StagedQuery
from weaviate._query.workaround import Workaround
from weaviate.exceptions import QueryValueError
from weaviate.search.thresholds import DEFAULT_LIMIT
from weaviate.types import JsonObject

if TYPE_CHECKING:
    from weaviate._query.class_request import ClassRequest
    from weaviate._query.staged_query import StageFlow

_OF_LISTS = frozenset({"consistencyLevel", "sort", "tenant", "where"})


class AllMatches(Workaround[StagedQuery, JsonObject]):
    """Repeat a typed list that fills the server's default limit, with a limit above the number of its matches.

    Cost: none below 100 objects. Otherwise the uuids of the matches, and the second query. A model never runs twice,
    and never on more than 100 objects, so its query is checked first.
    """

    name = "a list without a limit"

    def applies(self, query: StagedQuery) -> bool:
        return query.is_typed and any(_is_list(request) for _, request in query.classes())

    def run(self, query: StagedQuery) -> StageFlow[JsonObject]:
        lists = [(root, request) for root, request in query.classes() if _is_list(request)]
        for _, request in lists:
            if request.calls_models:
                yield from self._limit_for(request, DEFAULT_LIMIT + 1)
        answer: JsonObject = yield query
        for root, request in lists:
            by_class = section(answer.get("data"), root.key)
            if len(by_class.get(request.key) or ()) == DEFAULT_LIMIT and not request.calls_models:
                whole = request.changed(limit=(yield from self._limit_for(request)))
                again: JsonObject = yield query.with_roots([root.with_fields([whole])], self.name)
                if again.get("errors"):
                    return again
                by_class[request.key] = again["data"][root.key][request.key]
        return answer

    def _limit_for(self, request: ClassRequest, *most: int) -> StageFlow[int]:
        """Return a limit that is above the number of matches, or raise if there is none."""
        server = LookUps(self.server.query, "Get", request.name, request.arguments.get("tenant"))
        server.reason = self.name
        try:
            rows, limit = yield from server.first_rows(UUID, *most, where=request.where)
        except NoAnswerError as error:
            raise error.__cause__ or error from None
        if len(rows) == limit:
            raise QueryValueError(
                f"this query of {request.name} has {limit:,} matches or more: say with with_limit how many you need, "
                "or read all with data_object.iterate"
            )
        return limit


def _is_list(request: ClassRequest) -> bool:
    return request.kind == "Get" and request.arguments.keys() <= _OF_LISTS
