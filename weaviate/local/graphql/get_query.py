"""`Get`: runs a search with what the query selects."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, cast

from graphql import get_named_type
from graphql.execution.values import get_argument_values

from weaviate.local.errors import Refusal, lacking
from weaviate.local.graphql.resolvers import (
    GroupResolver,
    RowResolver,
    fields,
    fragments,
    selections,
)
from weaviate.local.objects.beacons import parse as parse_beacon
from weaviate.local.search.generation import generate, rerank
from weaviate.local.search.object_search import ObjectSearch
from weaviate.local.search.result_rows import Row

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping, Sequence

    from graphql import FieldNode, GraphQLResolveInfo

    from weaviate.local.server import Server
    from weaviate.local.storage.collection import Collection


def get_results(
    server: Server, collection: Collection, arguments: Mapping[str, Any], info: GraphQLResolveInfo[Any]
) -> list[RowResolver | GroupResolver]:
    """Return the results of one class."""
    nodes = [node for node in fields(info, selections(info.field_nodes)) if node.name.value == "_additional"]
    additional = {node.name.value: node for node in fields(info, selections(nodes))}
    if "featureProjection" in additional:
        raise Refusal(lacking("featureProjection"))

    def check_references(rows: Sequence[Row]) -> None:
        if arguments.get("tenant"):
            _check_tenant(info, rows, list(_selected_below(info, info.field_nodes)))

    def is_returned(name: str) -> bool:
        return any(node.name.value == name for node in _selected_below(info, info.field_nodes))

    results = ObjectSearch(server, collection, arguments, set(additional), check_references).results(is_returned)
    if "rerank" in additional:
        results = rerank(server, results, _additional_arguments(info, additional["rerank"]))
    if "generate" in additional:
        results = generate(server, results, _additional_arguments(info, additional["generate"]))
    return [
        RowResolver(each) if isinstance(each, Row) else GroupResolver(each, "vector" in additional) for each in results
    ]


def _additional_arguments(info: GraphQLResolveInfo[Any], node: FieldNode) -> dict[str, Any]:
    """Return the arguments of a field of `_additional`."""
    row_type = cast("Any", get_named_type(cast("Any", info).return_type))
    return get_argument_values(row_type.fields["_additional"].type.fields[node.name.value], node, info.variable_values)


def _selected_below(info: GraphQLResolveInfo[Any], nodes: Sequence[FieldNode]) -> Iterator[FieldNode]:
    """Yield the fields selected of results, and of the hits of their groups."""
    for node in fields(info, selections(nodes)):
        yield node
        if node.name.value in ("_additional", "group", "hits"):
            yield from _selected_below(info, [node])


def _check_tenant(info: GraphQLResolveInfo[Any], rows: Sequence[Row], selected: Sequence[FieldNode]) -> None:
    """Refuse references to classes whose tenants lack that of the rows, at every level, as the server does."""
    steps = [
        (node.name.value, type_name, list(fields(info, inner.selections)))
        for node in selected
        if any(row.stored.properties.get(node.name.value) for row in rows)
        for type_name, inner in fragments(info, node)
    ]
    for name, type_name, inner in steps:
        target = rows[0].store.find(type_name)
        if target is not None and target.multi_tenant:
            target.partition(rows[0].tenant)
        below = [
            found
            for row in rows
            for reference in row.stored.properties.get(name, ())
            for found in row.target(type_name, parse_beacon(reference["beacon"]).id)
        ]
        _check_tenant(info, below, inner)
