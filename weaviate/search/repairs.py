"""Send the query that gives the right answer where a server would answer the given one wrongly, or warn.

`_core/server_faults.py` lists the faults. A query that none of them can touch is sent as it is.
"""

from __future__ import annotations

from itertools import dropwhile
from typing import TYPE_CHECKING, Any

from graphql import (
    SKIP,
    EnumValueNode,
    FieldNode,
    GraphQLError,
    ListValueNode,
    ObjectValueNode,
    SelectionSetNode,
    Visitor,
    visit,
)

from weaviate._core.definitions import section
from weaviate._core.server_faults import DATE_KEYS, REFERENCE_AFTER_MODULE, may_have_far_date, warn_of_far_dates
from weaviate.connect.repeatable import PAID_FIELDS
from weaviate.exceptions import WeaviateGraphQLError, WeaviateQueryError
from weaviate.gql.document import fields_of, key_of, query_document, selections
from weaviate.gql.execute import QueryDocument
from weaviate.search.class_repairs import AggregateRepair, GetRepair
from weaviate.search.filter_repairs import NEGATIONS, listed, repaired_operators
from weaviate.search.query_nodes import ParsedQuery, is_module_call, with_selections, written_text
from weaviate.types import is_list, is_object

if TYPE_CHECKING:
    from collections.abc import Sequence

    from graphql import SelectionNode, ValueNode

    from weaviate.connect.base_connection import BaseConnection
    from weaviate.connect.flow import Flow
    from weaviate.gql.execute import QueryLike
    from weaviate.search.thresholds import Send
    from weaviate.types import JsonObject

_REPAIRS: dict[str, type[AggregateRepair | GetRepair]] = {"Aggregate": AggregateRepair, "Get": GetRepair}
_IN_ANY_QUERY = ("boost", "offset", "sort")
_IN_AGGREGATES = ("bm25", "certainty", "distance", "hybrid", *NEGATIONS)


def answer_repaired(
    query: QueryLike, operation_name: str | None, send: Send, connection: BaseConnection
) -> Flow[JsonObject]:
    """Return the right answer to a query: `{"data": ..., "errors": [...]}`. `send` sends a query as it is."""
    text, operators = written_text(query), repaired_operators(connection.apis.release)
    if text is not None and not _is_suspicious_text(text, operators):
        return send(query, operation_name)
    try:
        parsed = ParsedQuery.of(query, operation_name)
        repairs = [
            (root, _REPAIRS[root.name.value](node, send, connection))
            for root, node in parsed.classes
            if root.name.value in _REPAIRS and (text is not None or _is_suspicious(root, node, operators))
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
        answer = yield from _send_changed(query, operation_name, send, [repair for _, repair in repairs])
        # A key to sort by may not exist, or need subfields. Then the server refuses the query before it runs.
        sorts = [repair for _, repair in repairs if isinstance(repair, GetRepair) and repair.added]
        if sorts and answer.get("errors") and not (answer.get("data") and query.is_paid):
            for repair in sorts:
                repair.added.clear()
            answer = yield from _send_changed(query, operation_name, send, [repair for _, repair in repairs])
        for root, repair in repairs:
            if is_list(rows := section(answer.get("data"), key_of(root)).get(key_of(repair.given))):
                yield from repair.complete(rows)
    except WeaviateGraphQLError as failed:  # of a further query, without which the answer would be wrong
        if not failed.data:
            return {"errors": failed.errors}
        data = {key_of(root): dict.fromkeys(map(key_of, fields_of(root))) for root in query.roots}
        return {"data": data, "errors": failed.errors}
    return answer


def _send_changed(
    query: ParsedQuery, operation_name: str | None, send: Send, repairs: Sequence[AggregateRepair | GetRepair]
) -> Flow[JsonObject]:
    changed = {id(repair.given): repair.field() for repair in repairs if repair.is_changed}
    if not changed:
        return send(query, operation_name)
    roots = [with_selections(root, (changed.get(id(each), each) for each in fields_of(root))) for root in query.roots]
    return send(QueryDocument(query_document(*roots)), None)


def _is_suspicious_text(text: str, operators: frozenset[str]) -> bool:
    """Return False if the text of a query shows that no fault touches it. That saves parsing it."""
    words = (*_IN_ANY_QUERY, *operators, *(_IN_AGGREGATES if "Aggregate" in text else ()))
    return any(word in text for word in words) or may_have_far_date(text)


def _is_suspicious(root: FieldNode, node: FieldNode, operators: frozenset[str]) -> bool:
    """Return False if a builder's query for a class shows that no fault touches it. That saves reading its values."""
    if not node.arguments:
        return False
    arguments = {each.name.value: each.value for each in node.arguments}
    is_get = root.name.value == "Get"
    operators = operators if is_get else operators | NEGATIONS
    if "where" in arguments and ("offset" in arguments or _has_operator(arguments["where"], operators)):
        return True
    if is_get:
        return "sort" in arguments or "boost" in arguments
    return any(name.startswith(("bm25", "hybrid", "near")) for name in arguments)


def _has_operator(where: ValueNode, operators: frozenset[str]) -> bool:
    for each in where.fields if isinstance(where, ObjectValueNode) else ():
        if isinstance(each.value, EnumValueNode) and each.value.value in operators:
            return True
        if each.name.value == "operands" and isinstance(each.value, ListValueNode):
            return any(_has_operator(operand, operators) for operand in each.value.values)
    return False


def _warn_of_far_dates(value: Any) -> None:
    """Warn about the dates in the filters of some arguments."""
    for key, item in value.items() if is_object(value) else ():
        if key in DATE_KEYS:
            warn_of_far_dates(item, f"where.{key}")
        elif not key.startswith("vector"):
            for each in listed(item):
                _warn_of_far_dates(each)


# GraphQL adds the properties that a module names to the selection, and only the first mention of a reference counts:
# https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/handlers/graphql/local/get/class_builder_fields.go#L728


def with_modules_last(query: QueryLike, release: tuple[int, ...]) -> QueryLike:
    """Return a query that selects its references before its modules.

    This is the last step before a GraphQL request, because the earlier ones sort the fields of the queries they make.
    """
    text = query.build()
    if "..." not in text or not any(name in text for name in PAID_FIELDS) or not REFERENCE_AFTER_MODULE.is_in(release):
        return query
    try:
        document = query.ast()
        changed = visit(document, _ModulesLast())
    except (GraphQLError, RecursionError, WeaviateQueryError):
        return query  # the answer has the error
    return query if changed is document else QueryDocument(changed)


class _ModulesLast(Visitor):
    def enter_argument(self, *_: object) -> object:
        return SKIP  # it may have a long vector

    def leave_selection_set(self, node: SelectionSetNode, *_: object) -> SelectionSetNode | None:
        from_module = dropwhile(lambda each: not is_module_call(each), node.selections)
        if not any(map(_is_reference, from_module)):
            return None
        return SelectionSetNode(selections=tuple(sorted(node.selections, key=is_module_call)))


def _is_reference(node: SelectionNode) -> bool:
    return any(not isinstance(each, FieldNode) for each in selections(node))
