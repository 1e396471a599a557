"""Execute GraphQL queries."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, Any

from graphql import (
    FieldNode,
    GraphQLError,
    InlineFragmentNode,
    execute_sync,  # pyright: ignore[reportUnknownVariableType] - the library leaves one of its types open
)

from weaviate.connect.floats import json_number
from weaviate.gql.document import extract_vectors
from weaviate.gql.server_schema import ServerFeatures, build_server_schema
from weaviate.local.errors import Refusal, lacking
from weaviate.local.graphql.explore import explore
from weaviate.local.graphql.get_query import get_results
from weaviate.local.graphql.query_parser import InvalidQuery, insert_vectors, parse_query
from weaviate.local.graphql.resolvers import AggregateResolver, selected_names, selections
from weaviate.local.meta import information
from weaviate.local.search.aggregation import aggregate
from weaviate.types import is_list, is_object

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from graphql import DocumentNode, GraphQLResolveInfo, GraphQLSchema, SelectionNode

    from weaviate.local.server import Server

CACHED_DOCUMENTS = 100


class Queries:
    """The GraphQL schema of one server, and the documents that were parsed with it."""

    def __init__(self, server: Server) -> None:
        self.server = server
        self.version = -1
        self.schema: GraphQLSchema
        self.documents: dict[str, DocumentNode] = {}

    def run(self, text: str, variables: Mapping[str, Any], operation: str | None) -> dict[str, Any]:
        """Return the result of a query."""
        self._update_schema()
        short, vectors = extract_vectors(text)
        try:
            document = self.documents.get(short) or self._parse(text, short)
            return _execute(self.schema, document, Root(self.server), variables, operation, vectors)
        except InvalidQuery as invalid:
            return {"errors": [{**_formatted(error), "path": None} for error in invalid.errors]}
        except RecursionError:
            return {"errors": [_formatted(GraphQLError(lacking("queries that are nested so deeply")))]}

    def _update_schema(self) -> None:
        """Build the GraphQL schema again if a class has changed."""
        store = self.server.store
        if self.version == store.version:
            return
        classes = [each.document for each in store.collections.values()]
        features = ServerFeatures.from_meta(information(self.server))
        # Also without a generator or a reranker the fields exist, so that their errors can say what is missing.
        features = replace(features, modules=features.modules | {"generative-dummy", "reranker-local"})
        try:
            self.schema = build_server_schema({"classes": classes}, features, aliases=store.aliases)
        except ValueError as error:
            raise Refusal(str(error)) from error
        self.version = store.version
        self.documents.clear()

    def _parse(self, text: str, short: str) -> DocumentNode:
        """Parse a query without its long vectors. Errors are about the whole query."""
        try:
            document = parse_query(self.schema, short)
        except InvalidQuery:
            return parse_query(self.schema, text)
        if len(self.documents) >= CACHED_DOCUMENTS:
            del self.documents[next(iter(self.documents))]
        self.documents[short] = document
        return document


def _formatted(error: GraphQLError) -> dict[str, Any]:
    """Return an error in the server's form."""
    locations = [{"line": each.line, "column": each.column} for each in error.locations or ()]
    return {"locations": locations, "message": error.message, "path": error.path}


def _execute(
    schema: GraphQLSchema,
    document: DocumentNode,
    root: Root,
    variables: Mapping[str, Any],
    operation: str | None,
    vectors: list[list[float]],
) -> dict[str, Any]:
    """Return the result of a document."""
    executed = execute_sync(
        schema,
        document,
        root,
        vectors,
        dict(variables),
        operation,
        field_resolver=_resolve,
        type_resolver=lambda value, _info, _type: value.type_name,
    )
    errors = [_formatted(error) for error in executed.errors or ()]
    if executed.data is None and errors and errors[0]["path"] is None:
        return {"errors": errors}
    data = _plain_numbers(executed.data)
    return {"data": data, "errors": errors} if errors else {"data": data}


def _resolve(source: Any, info: GraphQLResolveInfo[Any], **arguments: Any) -> Any:
    """Resolve a field with the method `resolve` of its parent."""
    try:
        return source.resolve(
            info.field_name, info, insert_vectors(arguments, info.context) if info.context else arguments
        )
    except Refusal as refusal:
        raise GraphQLError(refusal.message) from refusal


def _plain_numbers(value: Any) -> Any:
    """Return JSON with numbers as the server writes them."""
    if type(value) is float:
        return json_number(value)
    if is_object(value):
        return {name: _plain_numbers(each) for name, each in value.items()}
    if is_list(value):
        return [_plain_numbers(each) for each in value]
    return value


@dataclass(frozen=True, slots=True)
class Root:
    """The query. Its fields are `Get`, `Aggregate` and `Explore`."""

    server: Server

    def resolve(self, name: str, info: GraphQLResolveInfo[Any], arguments: Mapping[str, Any]) -> Any:
        """Return the objects for `Explore`, or the classes for `Get` and `Aggregate`."""
        if name == "Explore":
            return explore(self.server, arguments, selected_names(info, info.field_nodes))
        return Classes(self.server, aggregated=name == "Aggregate")


@dataclass(frozen=True, slots=True)
class Classes:
    """`Get` or `Aggregate`. Its fields are the classes."""

    server: Server
    aggregated: bool

    def resolve(self, name: str, info: GraphQLResolveInfo[Any], arguments: Mapping[str, Any]) -> Sequence[Any]:
        """Return the results of one class."""
        _check_fragments(list(selections(info.field_nodes)))
        collection = self.server.store.require(name)
        if self.aggregated:
            selected = selected_names(info, info.field_nodes)
            return list(map(AggregateResolver, aggregate(self.server, collection, arguments, selected)))
        return get_results(self.server, collection, arguments, info)


def _check_fragments(selected: Sequence[SelectionNode]) -> None:
    """Refuse fragments that the server can't follow: directly inside a class, and on Beacon."""
    if not all(isinstance(node, FieldNode) for node in selected):
        raise Refusal("fragments directly inside a class are not supported: select its properties")
    if any(map(_has_beacon_fragment, selected)):
        raise Refusal("fragments on Beacon are not supported: use a fragment on the class of the target")


def _has_beacon_fragment(node: SelectionNode) -> bool:
    """Return True for a selection with a fragment on Beacon inside."""
    if isinstance(node, InlineFragmentNode) and node.type_condition and node.type_condition.name.value == "Beacon":
        return True
    inner = node.selection_set if isinstance(node, FieldNode | InlineFragmentNode) else None
    return inner is not None and any(map(_has_beacon_fragment, inner.selections))
