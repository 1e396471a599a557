"""The stage that keeps a count of all objects from waiting for a node that has stopped."""

from __future__ import annotations

from typing import TYPE_CHECKING

from graphql import FieldNode

from weaviate._core.server_faults import COUNT_OF_ALL_REPLICAS
from weaviate._query.look_ups import count_limit
from weaviate._query.query_nodes import with_arguments, with_selections
from weaviate._query.staged_query import INVALID_QUERY
from weaviate.connect.flow import ShortWait, SlowResponseError
from weaviate.gql.document import fields_of
from weaviate.search.fields import entries

if TYPE_CHECKING:
    from weaviate._query.staged_query import StagedQuery, StageFlow
    from weaviate.types import JsonObject

_SECONDS_FOR_ALL_REPLICAS = 2.0

_LEAST_TOTAL_SECONDS = 10.0
"""With a shorter total timeout, a count that is merely slow could not make up for the abandoned request."""


def with_one_replica_if_slow(query: StagedQuery) -> StageFlow[JsonObject] | None:
    """Answer a query that only counts all objects of classes or tenants. For any other query, return None.

    Symptom: such a count asks all replicas, and waits a minute for a node that has just stopped.
    Remedy: after two seconds without a response, count again on one replica, as every other aggregate does. The plain
    count comes first, because it gives the number of the majority while one replica lags behind.
    Cost: none, unless the count is slow.
    https://github.com/weaviate/weaviate/blob/v1.39.0/usecases/replica/finder.go#L617
    """
    if query.written_text is not None and "Aggregate" not in query.written_text:
        return None
    try:
        for root, node in query.classes():
            if root.name.value != "Aggregate" or not _counts_all_objects(node):
                return None
    except INVALID_QUERY:
        return None
    connection = query.context.connection
    has_time = connection.timeouts.total is None or connection.timeouts.total >= _LEAST_TOTAL_SECONDS
    return _answer(query) if has_time and COUNT_OF_ALL_REPLICAS.is_in(connection.apis.release) else None


def _counts_all_objects(node: FieldNode) -> bool:
    """Return True if an aggregate has no argument but a tenant, and selects no property."""
    for argument in node.arguments or ():
        if argument.name.value != "tenant":
            return False
    selected = node.selection_set.selections if node.selection_set else ()
    return {isinstance(each, FieldNode) and each.name.value for each in selected} - {"__typename"} == {"meta"}


def _answer(query: StagedQuery) -> StageFlow[JsonObject]:
    yield ShortWait(_SECONDS_FOR_ALL_REPLICAS)
    try:
        answer: JsonObject = yield query
    except SlowResponseError:
        yield ShortWait(None)
        roots = [with_selections(root, map(_on_one_replica, fields_of(root))) for root in query.roots()]
        answer = yield query.with_roots(roots, "a count that waits for a node")
    except Exception:
        yield ShortWait(None)
        raise
    else:
        yield ShortWait(None)
    return answer


def _on_one_replica(node: FieldNode) -> FieldNode:
    return with_arguments(node, entries(node.arguments or (), {}) | {"limit": count_limit(None)})
