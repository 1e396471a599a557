"""The nodes of a query, for code that changes a part of it. Unlike `fields.py`, this keeps the order of the rest."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from graphql import FieldNode, OperationDefinitionNode, OperationType

from weaviate.connect.repeatable import PAID_FIELDS
from weaviate.gql.document import argument_node, field_node, fields_of, selections
from weaviate.gql.execute import QueryDocument, QueryText
from weaviate.search.fields import Field, Selection, document_of, selected_fields, value_node

if TYPE_CHECKING:
    from collections.abc import Iterable, Sequence

    from graphql import DocumentNode, SelectionNode

    from weaviate.gql.execute import QueryLike
    from weaviate.types import JsonObject

_LEVELS = 3
"""The operation, its roots and their classes have one type each, so a fragment there only lists more fields."""


class ParsedQuery:
    """A query whose document is made only once.

    `roots` have no variables, directives or named fragments, and inline ones only below the fields of a class.
    """

    def __init__(self, query: QueryLike, document: DocumentNode, roots: Sequence[FieldNode]) -> None:
        self.query, self.document, self.roots = query, document, roots
        self.classes = [(root, node) for root in roots for node in selections(root) if isinstance(node, FieldNode)]
        """The query for each class, after its root."""

    @classmethod
    def of(cls, query: QueryLike, operation_name: str | None) -> ParsedQuery:
        """Read a query. Raises `graphql.GraphQLError` or `WeaviateQueryError` if it is not valid."""
        if isinstance(query, ParsedQuery):
            return query
        document = query.ast()
        text = written_text(query)
        if text is None or (not operation_name and _is_plain(document, text)):
            return cls(query, document, _roots(document))
        whole = Field("", "", {}, selected_fields(document, {}, operation_name))
        return cls(query, document, _roots(document_of(_without_fragments(whole, _LEVELS).fields)))

    @property
    def is_paid(self) -> bool:
        """True if a module may call a model for the query: to embed a search, to rerank or to generate."""
        queries = [node for _, node in self.classes]
        names = {each.name.value for node in queries for each in node.arguments or ()} - {"nearObject", "nearVector"}
        return any(name.startswith(("ask", "hybrid", "near")) for name in names) or any(map(calls_models, queries))

    def ast(self) -> DocumentNode:
        """Return the query as a graphql-core document."""
        return self.document

    def build(self) -> str:
        """Return the query as text."""
        return self.query.build()


def written_text(query: QueryLike) -> str | None:
    """Return the text of a query that the user wrote, None for one of a builder."""
    return query.build() if isinstance(query, (QueryDocument, QueryText)) else None


def _is_plain(document: DocumentNode, text: str) -> bool:
    operation, *others = document.definitions
    if others or "@" in text or "$" in text or not isinstance(operation, OperationDefinitionNode):
        return False
    return operation.operation is OperationType.QUERY and _has_only_fields(operation, _LEVELS)


def _has_only_fields(node: FieldNode | OperationDefinitionNode, levels: int) -> bool:
    return not levels or all(
        isinstance(each, FieldNode) and _has_only_fields(each, levels - 1) for each in selections(node)
    )


def _without_fragments(item: Field, levels: int) -> Field:
    if item.selection is None or not levels:
        return item
    return replace(item, selection=Selection(tuple(_without_fragments(each, levels - 1) for each in item.fields)))


def _roots(document: DocumentNode) -> list[FieldNode]:
    operation = document.definitions[0]
    return fields_of(operation) if isinstance(operation, OperationDefinitionNode) else []


def calls_models(query: FieldNode) -> bool:
    """Return True if the query for a class selects a field for which a module calls a model."""
    return any(map(is_module_call, selections(query)))


def is_module_call(node: SelectionNode) -> bool:
    """Return True for an `_additional` that has a field for which a module calls a model."""
    is_additional = isinstance(node, FieldNode) and node.name.value == "_additional"
    return is_additional and any(each.name.value in PAID_FIELDS for each in fields_of(node))


def with_selections(node: FieldNode, chosen: Iterable[SelectionNode]) -> FieldNode:
    """Return a field that selects something else."""
    alias = None if node.alias is None else node.alias.value
    return field_node(node.name.value, [*chosen] or None, arguments=node.arguments or (), alias=alias)


def with_arguments(node: FieldNode, arguments: JsonObject) -> FieldNode:
    """Return a field with other arguments. Those that are None are left out."""
    nodes = [argument_node(name, value_node(value)) for name, value in arguments.items() if value is not None]
    alias = None if node.alias is None else node.alias.value
    return field_node(node.name.value, selections(node) or None, arguments=nodes, alias=alias)
