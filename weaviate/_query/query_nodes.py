"""Helpers that read and change the graphql-core nodes of a query.

Unlike `search/fields.py`, the helpers that change a node keep the order of its fields.
"""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING, Any

from graphql import FieldNode, OperationDefinitionNode, OperationType

from weaviate.connect.repeatable import PAID_FIELDS
from weaviate.gql.document import argument_node, field_node, fields_of, key_of, selections
from weaviate.search.fields import SelectedField, Selection, document_of, selected_fields, value_node
from weaviate.types import is_list, is_object

if TYPE_CHECKING:
    from collections.abc import Iterable

    from graphql import DocumentNode, SelectionNode

    from weaviate.types import JsonObject

_LEVELS = 3
"""The top levels of a query: the operation, the root fields and the class fields.

Each of these levels has a single type, so a fragment there can be replaced by its fields.
"""


def plain_roots(document: DocumentNode, written_text: str | None, operation_name: str | None) -> list[FieldNode]:
    """Return the root fields of a query, with its variables, directives and named fragments resolved.

    Inline fragments remain only below the fields of a class. `written_text` is None if the client generated the
    document, which then needs no normalizing.
    """
    if written_text is None or (not operation_name and _is_plain(document, written_text)):
        return _roots(document)
    whole = SelectedField("", "", {}, selected_fields(document, {}, operation_name))
    return _roots(document_of(_without_fragments(whole, _LEVELS).fields))


def _is_plain(document: DocumentNode, text: str) -> bool:
    """Return True if a document is a single query that needs no normalizing.

    Such a document has no variables, directives or named fragments. Its inline fragments, if any, are below the fields
    that it selects from a class.
    """
    operation, *others = document.definitions
    if others or "@" in text or "$" in text or not isinstance(operation, OperationDefinitionNode):
        return False
    return operation.operation is OperationType.QUERY and _has_only_fields(operation, _LEVELS)


def _has_only_fields(node: FieldNode | OperationDefinitionNode, levels: int) -> bool:
    return not levels or all(
        isinstance(each, FieldNode) and _has_only_fields(each, levels - 1) for each in selections(node)
    )


def _without_fragments(item: SelectedField, levels: int) -> SelectedField:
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
    """Return True if a node is `_additional` and selects a field that calls a model, such as `generate`."""
    is_additional = isinstance(node, FieldNode) and node.name.value == "_additional"
    return is_additional and any(each.name.value in PAID_FIELDS for each in fields_of(node))


def count_keys(query: FieldNode) -> list[tuple[str, str]]:
    """Return the response keys of each `meta { count }` in an aggregate, as pairs (key of `meta`, key of `count`)."""
    metas = [each for each in fields_of(query) if each.name.value == "meta"]
    return [(key_of(meta), key_of(each)) for meta in metas for each in fields_of(meta) if each.name.value == "count"]


def in_selected_order(data: JsonObject, roots: Iterable[FieldNode]) -> JsonObject:
    """Return a copy of the data of an answer, with the keys of each object in the order of the query's fields."""
    ordered: JsonObject = _ordered(data, _key_order(roots))
    return ordered


def _key_order(nodes: Iterable[SelectionNode], order: JsonObject | None = None) -> JsonObject:
    """Return the response keys of a selection and of its fragments, each with the keys below it. Adds to `order`."""
    order = {} if order is None else order
    for node in nodes:
        _key_order(selections(node), order.setdefault(key_of(node), {}) if isinstance(node, FieldNode) else order)
    return order


def _ordered(value: Any, order: JsonObject) -> Any:
    if is_list(value):
        return [_ordered(item, order) for item in value]
    if not is_object(value):
        return value
    result: JsonObject = {}
    for key, below in order.items():
        if key in value:
            result[key] = _ordered(value[key], below) if below else value[key]
    return result


def with_selections(node: FieldNode, chosen: Iterable[SelectionNode]) -> FieldNode:
    """Return a copy of a field that selects `chosen` instead of its own subfields."""
    alias = None if node.alias is None else node.alias.value
    return field_node(node.name.value, [*chosen] or None, arguments=node.arguments or (), alias=alias)


def with_arguments(node: FieldNode, arguments: JsonObject) -> FieldNode:
    """Return a copy of a field with `arguments` instead of its own. Arguments that are None are left out."""
    nodes = [argument_node(name, value_node(value)) for name, value in arguments.items() if value is not None]
    alias = None if node.alias is None else node.alias.value
    return field_node(node.name.value, selections(node) or None, arguments=nodes, alias=alias)
