"""Read all objects within a distance or certainty, which the server searches in steps and may cut off.

The GraphQL API stops after 1,100 objects, and after 100 with some vector indexes. A query with a limit goes on to the
server's setting QUERY_MAXIMUM_RESULTS.
"""

from __future__ import annotations

from contextlib import suppress
from typing import TYPE_CHECKING, Any, cast

from graphql.language import FieldNode, Visitor, visit

from weaviate.connect.server_apis import ServerApis
from weaviate.exceptions import QueryValueError
from weaviate.gql.document import argument_node, int_node
from weaviate.gql.execute import QueryDocument
from weaviate.search.fields import selected_fields
from weaviate.search.replies import inner
from weaviate.types import is_object
from weaviate.warnings import Warnings

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator, Mapping

    from graphql.language import DocumentNode

    from weaviate.connect.flow import Flow
    from weaviate.gql.execute import QueryLike
    from weaviate.types import JsonObject

MOST_RESULTS = 10_000
"""The default of QUERY_MAXIMUM_RESULTS."""

FIRST_STEP = 100
"""Servers search this many objects first. Fewer results are complete."""

_PARTS = frozenset({"autocut", "groupBy"})
"""Arguments that return a part of the objects found. They need the number of objects within the distance as limit."""


def read_whole(
    query: QueryLike, operation_name: str | None, answer: JsonObject, send: Callable[[QueryLike], Flow[JsonObject]]
) -> Flow[JsonObject]:
    """Return the answer of the GraphQL API to a query, or ask again with a limit if it may be cut off."""
    data = inner(answer.get("data"), "Get")
    if not any(data.values()):
        return answer
    document = query.ast()
    found = {
        key: arguments
        for key, arguments in _open_queries(document, operation_name)
        if _may_be_cut_off(arguments, data.get(key))
    }
    if not found:
        return answer
    offsets = {key: arguments.get("offset") or 0 for key, arguments in found.items()}
    rows = yield from _read_limited(document, offsets, send, max(len(data.get(key) or ()) for key in found))
    if rows is None:
        return answer
    if all(_PARTS.isdisjoint(arguments) for arguments in found.values()):
        return {**answer, "data": {**answer["data"], "Get": data | rows}}
    if any(offsets.values()) or max(map(len, rows.values())) < FIRST_STEP:
        return answer  # with a limit, servers apply the offset before autocut
    return (yield from send(_limited(document, {key: len(rows[key]) for key in found}, without=frozenset())))


def _read_limited(
    document: DocumentNode, offsets: Mapping[str, int], send: Callable[[QueryLike], Flow[JsonObject]], known: int
) -> Flow[JsonObject | None]:
    """Return the rows up to the highest limit that the server accepts, None if that is not more than `known`."""
    rows: JsonObject | None = None
    maximum, was_refused = MOST_RESULTS, False
    known += max(offsets.values())
    while maximum > known:
        answer = yield from send(_limited(document, {key: maximum - offset for key, offset in offsets.items()}))
        if reason := str(answer.get("errors") or ""):
            if (lower := ServerApis.lower_limit(maximum, reason)) is None:
                return rows
            was_refused = True
            maximum = lower
            continue
        rows = cast("JsonObject", answer["data"]["Get"])
        if all(len(rows[key]) + offset < maximum for key, offset in offsets.items()):
            return rows
        known = maximum
        if not was_refused:
            maximum *= 10
    Warnings.results_cut_off(known)
    return rows


def asks_for_all(arguments: Mapping[str, Any]) -> bool:
    """Return True if arguments have a search with a distance or certainty, and no limit."""
    limit = arguments.get("limit")
    has_threshold = any(_has_threshold(content) for name, content in arguments.items() if name.startswith("near"))
    return has_threshold and (limit is None or limit < 0)


def _has_threshold(content: Any) -> bool:
    near = content if is_object(content) else {}
    return near.get("distance") is not None or bool(near.get("certainty"))  # 0 is no certainty, as servers see it


def _open_queries(document: DocumentNode, operation_name: str | None) -> Iterator[tuple[str, JsonObject]]:
    """Return the arguments of the queries for all objects within a distance, by their keys."""
    with suppress(QueryValueError):  # a document that the server answers and that can't be read here
        for root in selected_fields(document, {}, operation_name).of_any().fields:
            queries = root.fields if root.name == "Get" else ()
            yield from ((query.key, {**query.arguments}) for query in queries if asks_for_all(query.arguments))


def _may_be_cut_off(arguments: JsonObject, rows: list[JsonObject] | None) -> bool:
    return not _PARTS.isdisjoint(arguments) or len(rows or ()) + (arguments.get("offset") or 0) >= FIRST_STEP


def _limited(document: DocumentNode, limits: Mapping[str, int], without: frozenset[str] = _PARTS) -> QueryDocument:
    """Return a query with limits for the classes with these keys, which returns all objects up to them."""
    return QueryDocument(cast("DocumentNode", visit(document, _Limiter(limits, without))))


class _Limiter(Visitor):
    def __init__(self, limits: Mapping[str, int], without: frozenset[str]) -> None:
        super().__init__()
        self._limits = limits
        self._removed = without | {"limit"}

    def enter_field(self, node: FieldNode, *_: Any) -> FieldNode | None:
        key = (node.alias or node.name).value
        if key not in self._limits or not node.arguments:
            return None
        others = [item for item in node.arguments if item.name.value not in self._removed]
        return FieldNode(
            alias=node.alias,
            name=node.name,
            arguments=(*others, argument_node("limit", int_node(self._limits[key]))),
            directives=node.directives,
            selection_set=node.selection_set,
        )
