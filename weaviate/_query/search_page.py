"""Answers the two parts of `page()`, the hits and the metrics, side by side.

A filter takes one round trip, and a search takes two. Without a depth, a vector search with over 100 results takes
more, and so does a keyword search for words beyond ASCII. Workarounds can add round trips.
"""

from collections.abc import Sequence
from functools import partial
from typing import cast

from weaviate._query.class_request import Rows, merged_roots
from weaviate._query.search_depth import DepthSearch, aggregate_by_uuids
from weaviate._query.separate_searches import Ask, FailedRequestError, SeparateSearch
from weaviate._query.short_rankings import warn_if_cut_short
from weaviate._query.staged_query import Stage, StagedQuery, StageFlow, answered_by
from weaviate._query.workarounds.whole_repairs import has_safe_read_repair
from weaviate.connect.base_connection import BaseConnection
from weaviate.connect.flow import Concurrent, Flow
from weaviate.exceptions import WeaviateBaseError
from weaviate.search.fields import document_of
from weaviate.types import JsonObject


def side_by_side(connection: BaseConnection, *flows: Flow[JsonObject]) -> Flow[JsonObject]:
    """Run queries with different root fields at the same time, and return one answer with the data of all.

    If several fail, the result is the failure of the first in `flows`, and not that of the fastest.
    """
    outcomes: list[JsonObject | WeaviateBaseError] = []
    if connection.is_in_process:  # nothing waits for a network
        for flow in flows:
            outcomes += [(yield from _outcome(flow))]
    else:
        step = Concurrent([*map(_outcome, flows)], len(flows), shares_deadline=True)
        outcomes += cast("list[JsonObject | WeaviateBaseError]", (yield step))
    data: JsonObject = {}
    for outcome in outcomes:
        if isinstance(outcome, WeaviateBaseError):
            raise outcome
        if outcome.get("errors"):
            return outcome
        data |= outcome.get("data") or {}
    return {"data": data}


def _outcome(flow: Flow[JsonObject]) -> Flow[JsonObject | WeaviateBaseError]:
    try:
        return (yield from flow)
    except WeaviateBaseError as error:
        return error


def answer_ranked_page(stages: Sequence[Stage], query: StagedQuery) -> Flow[JsonObject]:
    """Answer a `Get` whose search has a depth or a distance, and an `Aggregate` of all results of that search.

    The search runs once. Both parts then ask for objects of its ranking by their uuids.
    """
    connection = query.context.connection
    _, classes = merged_roots(document_of(query.roots()), {}, None)
    by_kind = {request.kind: (root, request) for root, request in classes}
    root, request = by_kind["Get"]
    additions = connection.apis.message_tables.additions
    search = DepthSearch(root, request, request.searches[0], partial(warn_if_cut_short, query), additions)
    metrics = SeparateSearch(*by_kind["Aggregate"])
    ask = query.asking("a page with its total")
    compares_ranking = has_safe_read_repair(connection.apis.release)
    try:
        ranking = yield from answered_by(stages, search.ranking(query, ask, compares_ranking=compares_ranking))
    except FailedRequestError as failed:
        return failed.answer
    hits = search.added_to({"data": {}}, search.page_of(ranking, ask, compares_ranking=compares_ranking))
    counted = metrics.added_to({"data": {}}, _metrics_of(ranking, metrics, ask))
    return (yield from side_by_side(connection, answered_by(stages, hits), answered_by(stages, counted)))


def _metrics_of(ranking: Rows, metrics: SeparateSearch, ask: Ask) -> StageFlow[Rows]:
    if all(field.name == "meta" for field in metrics.request.fields):
        return [{"meta": {"count": len(ranking)}}]
    return (yield from aggregate_by_uuids(metrics, metrics.request, ranking, ask))
