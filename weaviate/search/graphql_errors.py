"""Build errors in GraphQL's format for queries that were sent as gRPC messages.

There are two kinds: calls that the server rejected, and unknown class or field names. For an unknown name, the gRPC API
may return no value instead of an error.
"""

import re
from collections.abc import Iterator, Sequence
from typing import Any, cast

from graphql import (
    DocumentNode,
    GraphQLError,
    GraphQLSchema,
    GraphQLUnionType,
    Node,
    get_location,
    get_named_type,
    is_object_type,
    is_union_type,
    validate,
)
from graphql.language import FieldNode, OperationDefinitionNode
from graphql.validation import FieldsOnCorrectTypeRule, KnownTypeNamesRule, PossibleFragmentSpreadsRule, ScalarLeafsRule

from weaviate.gql.document import parse_document, print_node, selections
from weaviate.gql.selection import ALL_PROPERTIES
from weaviate.search.fields import SelectedField, Selection
from weaviate.types import JsonObject, is_list, is_object

_PREFIXES = ("aggregate: ", "parse params: ", "extract filters: ")
_UNKNOWN_IN_FILTER = "no such prop with name"


def error_of(reason: str, document: DocumentNode, root: SelectedField, query: SelectedField) -> JsonObject:
    """Return the GraphQL error for a query that was rejected with the text `reason`.

    The prefixes that only the gRPC API adds are removed from the text. `root` and `query` give the path of the error.
    """
    for prefix in _PREFIXES:
        reason = reason.removeprefix(prefix)
    if reason.startswith(_UNKNOWN_IN_FILTER) and query.arguments.get("where"):
        reason = f"invalid 'where' filter: {reason}"
    return {"locations": _locations(document, query.key), "message": reason, "path": [root.key, query.key]}


def _locations(document: DocumentNode, key: str) -> list[JsonObject]:
    """Return a list with the line and column of the first field that has this alias or name, or an empty list."""
    if document.definitions[0].loc is None:
        document = parse_document(print_node(document))
    for definition in document.definitions:
        if isinstance(definition, OperationDefinitionNode):
            for field in _fields(definition):
                if key in {field.name.value, field.alias and field.alias.value} and field.loc is not None:
                    place = get_location(field.loc.source, field.loc.start)
                    return [{"column": place.column, "line": place.line}]
    return []


def _fields(node: Node) -> Iterator[FieldNode]:
    for item in selections(node):
        if isinstance(item, FieldNode):
            yield item
        yield from _fields(item)


def fields_without_values(
    selection: Selection, objects: Sequence[JsonObject], *, is_nested: bool = False
) -> Iterator[bool]:
    """Yield a flag for each selected field that is null in all `objects`, and therefore may not exist.

    The flag is True if the server would not have reported the field as unknown, so that the class definition must be
    checked. That applies to the fields of nested objects, and to names that begin with an uppercase letter, which the
    server lowercases. The flag is False for other properties, because the server rejects them if they are unknown.
    """
    for field in selection.every_field():
        if field.selection is None:
            if objects and objects[0].get(field.key) is not None:
                continue
            if field.name != "__typename" and all(item.get(field.key) is None for item in objects):
                yield is_nested or field.name[0].isupper()
            continue
        values = [item.get(field.key) for item in objects]
        inner = [item for value in values for item in (value if is_list(value) else [value]) if is_object(item)]
        if field.name == "_additional":
            yield from (False for _ in fields_without_values(field.selection, inner))
        else:
            yield from fields_without_values(field.selection, inner, is_nested=not field.selection.by_class)
    if len(selection.by_class) > 1:
        yield False  # the objects don't show their class, so a fragment may have matched none of them


def is_unknown_class(error: JsonObject) -> bool:
    """Return True if an error from `name_errors` reports an unknown class."""
    return _UNKNOWN_CLASS.match(error["message"]) is not None


def name_errors(document: DocumentNode, schema: GraphQLSchema | None) -> list[JsonObject]:
    """Validate the names in a document, and return GraphQL errors for unknown classes, properties and other fields.

    `schema` is None if the server has no classes, which is reported as an error too.
    """
    if schema is None:
        return [{"locations": [], "message": "the server has no classes: create a class first", "path": None}]
    errors = validate(schema, document, _RULES)
    if errors and document.definitions[0].loc is None:
        errors = validate(schema, parse_document(print_node(document)), _RULES)
    mistakes = [error for error in errors if f"'{ALL_PROPERTIES}'" not in error.message]  # no schema has that field
    return [{"path": None, **error.formatted} for error in mistakes]


_UNKNOWN_CLASS = re.compile(
    "Unknown type .[A-Z]|Cannot query field .[A-Z][0-9A-Za-z_]*. on type .(Get|Aggregate)ObjectsObj"
)


class _SelectionsRule(ScalarLeafsRule):
    """A validation rule that requires subfields for a cross-reference, and forbids them for a scalar.

    Unlike GraphQL's own rule, it allows a nested object, geo coordinates or a phone number without subfields, because
    the gRPC API returns these values as a whole.
    """

    def enter_field(self, node: FieldNode, *args: Any) -> None:
        type_ = cast("Any", self.context).get_type()
        named: Any = None if type_ is None else cast("Any", get_named_type(type_))
        if node.selection_set is None and is_union_type(named):
            name = node.name.value
            example = _example(named)
            reason = f'Field "{name}" is a cross-reference: select fields of its class, as in "{name} {{ {example} }}".'
            self.report_error(GraphQLError(reason, node))
        elif node.selection_set is not None or not is_object_type(named):
            super().enter_field(node, *args)


def _example(reference: GraphQLUnionType) -> str:
    target = reference.types[0]
    field = next((name for name in target.fields if name != "_additional"), "_additional { id }")
    return f"... on {target.name} {{ {field} }}"


_RULES = (FieldsOnCorrectTypeRule, KnownTypeNamesRule, PossibleFragmentSpreadsRule, _SelectionsRule)
