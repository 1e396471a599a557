"""Searches by an array of shape (1, n), which is a multi-vector if its target is one.

Servers don't refuse a plain vector for such a target in GraphQL and in hybrid searches: they rank the objects wrongly.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from graphql import ListValueNode, ObjectValueNode, value_from_ast_untyped

from weaviate._server.catalog import Catalog, multi_vector_names
from weaviate.gql.document import VectorValueNode, list_node, object_node

if TYPE_CHECKING:
    from collections.abc import Collection, Mapping

    from graphql.language import ValueNode

    from weaviate.connect.connection import BaseConnection
    from weaviate.connect.flow import Flow

_FIRST_WITH_MULTI_VECTORS = (1, 29)


def fitted_searches(
    arguments: Mapping[str, ValueNode], class_name: str, connection: BaseConnection
) -> Flow[dict[str, ValueNode]]:
    """Return the arguments of a query that have to change, because their class has multi-vectors."""
    searches = [name for name in ("nearVector", "hybrid") if name in arguments and _has_single_row(arguments[name])]
    if not searches or connection.apis.release < _FIRST_WITH_MULTI_VECTORS:
        return {}
    if not (names := multi_vector_names((yield from Catalog.of(connection).recent_class(class_name)))):
        return {}
    return {search: _with_rows(arguments[search], names, [""]) for search in searches}


def _has_single_row(node: ValueNode) -> bool:
    if isinstance(node, VectorValueNode):
        return node.is_single_row
    if isinstance(node, ObjectValueNode):
        return any(_has_single_row(field.value) for field in node.fields)
    return isinstance(node, ListValueNode) and any(map(_has_single_row, node.values))


def _with_rows(node: ValueNode, names: Collection[str], targets: Collection[str]) -> ValueNode:
    if isinstance(node, VectorValueNode):
        is_multi_vector = node.is_single_row and all(target in names for target in targets)
        return VectorValueNode(vector=[node.vector]) if is_multi_vector else node
    if isinstance(node, ListValueNode):
        return list_node(_with_rows(each, names, targets) for each in node.values)
    if not isinstance(node, ObjectValueNode):
        return node
    fields = {field.name.value: field.value for field in node.fields}
    given: Any = {key: value_from_ast_untyped(fields[key]) for key in fields.keys() & {"targets", "targetVectors"}}
    targets = given.get("targets", given).get("targetVectors") or targets
    changed = {key: _with_rows(value, names, targets) for key, value in fields.items()}
    if isinstance(by_target := fields.get("vectorPerTarget"), ObjectValueNode):
        pairs = ((field.name.value, field.value) for field in by_target.fields)
        changed["vectorPerTarget"] = object_node((name, _with_rows(value, names, [name])) for name, value in pairs)
    return object_node(changed.items())
