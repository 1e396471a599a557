"""Warn about queries that servers are known to answer wrongly."""

from __future__ import annotations

from contextlib import suppress
from typing import TYPE_CHECKING, Any

from graphql import GraphQLError
from graphql.language import FieldNode, ObjectFieldNode, ObjectValueNode, Visitor, visit
from graphql.utilities import value_from_ast_untyped

from weaviate._core.far_dates import DATE_KEYS, may_have_far_date, warn_of_far_dates
from weaviate.gql.parsing import parse_document
from weaviate.warnings import Warnings

if TYPE_CHECKING:
    from collections.abc import Mapping

    from graphql.language import ValueNode


def warn_of_hybrid_filter(class_name: str, arguments: Mapping[str, ValueNode]) -> None:
    """Warn if the arguments of an aggregate have a filter and a hybrid search in which keywords count."""
    if "where" in arguments and isinstance(hybrid := arguments.get("hybrid"), ObjectValueNode):
        alpha = [value_from_ast_untyped(item.value) for item in hybrid.fields if item.name.value == "alpha"]
        if alpha != [1]:
            Warnings.hybrid_aggregate_filtered(class_name)


def warn_of_text(text: str) -> None:
    """Give the text of a query the warnings that builders have for their arguments."""
    if may_have_far_date(text) or ("Aggregate" in text and "hybrid" in text):
        with suppress(GraphQLError, RecursionError):  # the answer has the error
            visit(parse_document(text), _Warner())


class _Warner(Visitor):
    def enter_field(self, node: FieldNode, *context: Any) -> None:
        if [item.name.value for item in context[-1] if isinstance(item, FieldNode)] == ["Aggregate"]:
            warn_of_hybrid_filter(node.name.value, {item.name.value: item.value for item in node.arguments or ()})

    def enter_object_field(self, node: ObjectFieldNode, *_: Any) -> Any:
        if node.name.value in DATE_KEYS:
            warn_of_far_dates(value_from_ast_untyped(node.value), f"where.{node.name.value}")
        return self.SKIP if node.name.value.startswith("vector") else None
