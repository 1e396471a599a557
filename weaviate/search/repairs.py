"""Send the query that gives the right answer where a server would answer the given one wrongly, or warn.

`_core/server_faults.py` lists the faults. A query that none of them can touch is sent as it is.
"""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, Any

from graphql import EnumValueNode, GraphQLError, ListValueNode, ObjectValueNode

from weaviate._core.far_dates import DATE_KEYS, may_have_far_date, warn_of_far_dates
from weaviate.exceptions import WeaviateGraphQLError, WeaviateQueryError
from weaviate.gql.document import query_document
from weaviate.gql.execute import QueryDocument
from weaviate.search.class_repairs import AggregateRepair, GetRepair
from weaviate.search.filter_repairs import REPAIRED_OPERATORS, listed
from weaviate.search.query_nodes import ParsedQuery, fields_of, key_of, with_selections, written_text
from weaviate.search.replies import inner
from weaviate.types import is_list, is_object

if TYPE_CHECKING:
    from collections.abc import Sequence

    from graphql import FieldNode, ValueNode

    from weaviate.connect.base_connection import BaseConnection
    from weaviate.connect.flow import Flow
    from weaviate.gql.execute import QueryLike
    from weaviate.search.thresholds import Send
    from weaviate.types import JsonObject

_REPAIRS: dict[str, type[AggregateRepair | GetRepair]] = {"Aggregate": AggregateRepair, "Get": GetRepair}
_IN_ANY_QUERY = ("boost", "offset", "sort", *REPAIRED_OPERATORS)
_IN_AGGREGATES = re.compile(r"bm25|certainty|distance|hybrid")


def answer_repaired(
    query: QueryLike, operation_name: str | None, send: Send, connection: BaseConnection
) -> Flow[JsonObject]:
    """Return the right answer to a query: `{"data": ..., "errors": [...]}`. `send` sends a query as it is."""
    text = written_text(query)
    if text is not None and not _is_suspicious_text(text):
        return send(query, operation_name)
    try:
        parsed = ParsedQuery.of(query, operation_name)
        repairs = [
            (root, _REPAIRS[root.name.value](node, send, connection))
            for root in parsed.roots
            for node in fields_of(root)
            if root.name.value in _REPAIRS and (text is not None or _is_suspicious(root, node))
        ]
    except (GraphQLError, RecursionError, WeaviateQueryError):
        return send(query, operation_name)  # the answer has the error
    for _, repair in () if text is None else repairs:  # builders have warned already
        _warn_of_far_dates(repair.arguments)
    return _answer(parsed, operation_name, send, repairs) if repairs else send(parsed, operation_name)


def _answer(
    query: ParsedQuery,
    operation_name: str | None,
    send: Send,
    repairs: Sequence[tuple[FieldNode, AggregateRepair | GetRepair]],
) -> Flow[JsonObject]:
    try:
        for _, repair in repairs:
            yield from repair.prepare()
        if changed := {id(repair.given): repair.field() for _, repair in repairs if repair.is_changed}:
            roots = [
                with_selections(root, (changed.get(id(each), each) for each in fields_of(root))) for root in query.roots
            ]
            answer = yield from send(QueryDocument(query_document(*roots)), None)
        else:
            answer = yield from send(query, operation_name)
        for root, repair in repairs:
            if is_list(rows := inner(answer.get("data"), key_of(root)).get(key_of(repair.given))):
                yield from repair.complete(rows)
    except WeaviateGraphQLError as failed:  # of a further query, without which the answer would be wrong
        if not failed.data:
            return {"errors": failed.errors}
        data = {key_of(root): dict.fromkeys(map(key_of, fields_of(root))) for root in query.roots}
        return {"data": data, "errors": failed.errors}
    return answer


def _is_suspicious_text(text: str) -> bool:
    """Return False if the text of a query shows that no fault touches it. That saves parsing it."""
    is_search = "Aggregate" in text and _IN_AGGREGATES.search(text) is not None
    return is_search or any(word in text for word in _IN_ANY_QUERY) or may_have_far_date(text)


def _is_suspicious(root: FieldNode, node: FieldNode) -> bool:
    """Return False if a builder's query for a class shows that no fault touches it. That saves reading its values."""
    arguments = {each.name.value: each.value for each in node.arguments or ()}
    if "where" in arguments and ("offset" in arguments or _has_repaired_operator(arguments["where"])):
        return True
    if root.name.value == "Get":
        return "sort" in arguments or "boost" in arguments
    return any(name.startswith(("bm25", "hybrid", "near")) for name in arguments)


def _has_repaired_operator(where: ValueNode) -> bool:
    for each in where.fields if isinstance(where, ObjectValueNode) else ():
        if isinstance(each.value, EnumValueNode) and each.value.value in REPAIRED_OPERATORS:
            return True
        if each.name.value == "operands" and isinstance(each.value, ListValueNode):
            return any(map(_has_repaired_operator, each.value.values))
    return False


def _warn_of_far_dates(value: Any) -> None:
    """Warn about the dates in the filters of some arguments."""
    for key, item in value.items() if is_object(value) else ():
        if key in DATE_KEYS:
            warn_of_far_dates(item, f"where.{key}")
        elif not key.startswith("vector"):
            for each in listed(item):
                _warn_of_far_dates(each)
