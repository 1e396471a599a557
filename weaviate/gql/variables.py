"""Write the values of GraphQL variables into the document, because servers ignore or alter most variables.

For example, `valueText` reads a list only as a literal. From a variable, it becomes the string "[a b]":
https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/handlers/graphql/local/common_filters/filters_types.go#L30-L45

JSON has no enum values, so some strings must be converted. The generated tables show whether the argument or key that
uses a variable expects an enum. The variable's declared type can't be used for this, because type names depend on the
class and the server.
"""

import math
from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple, cast

from graphql import (
    REMOVE,
    SKIP,
    ArgumentNode,
    DocumentNode,
    FieldNode,
    FragmentDefinitionNode,
    FragmentSpreadNode,
    ListValueNode,
    NonNullTypeNode,
    ObjectValueNode,
    OperationDefinitionNode,
    ValueNode,
    VariableDefinitionNode,
    VariableNode,
    Visitor,
    visit,
)

from weaviate.exceptions import QueryValueError
from weaviate.gql.argument_checker import ArgumentChecker, QueryTables, ResultField, json_value
from weaviate.gql.document import VectorValueNode, argument_node, checked_name, list_node, object_node
from weaviate.types import is_list_or_tuple, is_mapping

_UNKNOWN = ""
"""The type of an argument or key that is not in the generated tables. Its value is written as plain JSON data."""


class _Place(NamedTuple):
    """The argument types and subfields of a field, in the format that the generated tables use for `_additional`."""

    arguments: Mapping[str, str]
    selection: Mapping[str, ResultField] | None


_UNKNOWN_FIELD = _Place({}, None)
_DIRECTIVE = _Place({"if": "Boolean!"}, None)
"""The arguments of @include and @skip."""


def inline_variables(
    document: DocumentNode, values: Mapping[str, Any], operation_name: str | None, checker: ArgumentChecker
) -> DocumentNode:
    """Return the chosen operation and its fragments, with values in place of the variables.

    A variable that is None or omitted takes its default. Without a default, its argument or key is left out.
    Raises `QueryValueError` or `QueryTypeError` if a required value is missing, or if GraphQL can't express a value.
    """
    operations = [node for node in document.definitions if isinstance(node, OperationDefinitionNode)]
    if not any(node.variable_definitions for node in operations):
        return document
    if operation_name:
        operations = [node for node in operations if node.name and node.name.value == operation_name]
    if len(operations) != 1:
        return document  # the server reports the error
    inliner = _Inliner(_Variables(operations[0], values, checker))
    definitions = [inliner.rewrite(operations[0], _query_root(checker.tables))]
    fragments = [node for node in document.definitions if isinstance(node, FragmentDefinitionNode)]
    for name, place in inliner.spreads:  # the list grows, because fragments use other fragments
        definitions += [inliner.rewrite(node, place) for node in fragments if node.name.value == name]
    return DocumentNode(definitions=tuple(definitions))


def _query_root(tables: QueryTables) -> ResultField:
    """Return the tree of query fields with the types of their arguments, for finding enums. "*" matches any name."""
    of_object: dict[str, ResultField] = {"_additional": _Place({}, tables.ADDITIONAL)}
    of_object["*"] = _Place({}, of_object)  # a cross-reference
    get = _Place({}, {"*": _Place(tables.GET_ARGUMENTS, of_object)})
    aggregate = _Place({}, {"*": _Place(tables.AGGREGATE_ARGUMENTS, None)})
    return _Place({}, {"Aggregate": aggregate, "Get": get})


class _Variables:
    """Converts the variables of one operation to literal AST nodes.

    In all methods, `type_` is the type that the generated tables expect where the value is used.
    """

    def __init__(self, operation: OperationDefinitionNode, values: Mapping[str, Any], checker: ArgumentChecker) -> None:
        self._values = values
        self._checker = checker
        self._literals: dict[tuple[str, str], ValueNode] = {}
        self._definitions: dict[str, VariableDefinitionNode] = {}
        for definition in operation.variable_definitions or ():
            name = definition.variable.name.value
            is_required = isinstance(definition.type, NonNullTypeNode) and definition.default_value is None
            if is_required and values.get(name) is None:
                raise _no_value(name, "the operation requires it")
            self._definitions[name] = definition

    def inlined(self, node: ValueNode, type_: str) -> ValueNode | None:
        """Return `node` with its variables replaced by values, or None if `node` is a variable without a value."""
        if isinstance(node, VariableNode):
            return self._variable(node, type_)
        if isinstance(node, VectorValueNode) and node.vector is not None:
            return node
        if isinstance(node, ListValueNode):
            return list_node(self._item(item, type_) for item in node.values)
        if not isinstance(node, ObjectValueNode):
            return node
        entries: list[tuple[str, ValueNode]] = []
        for field in node.fields:
            key = field.name.value
            value = self.inlined(field.value, self._type_of_key(type_, key))
            if value is not None:
                entries.append((key, value))
        return object_node(entries)

    def _item(self, node: ValueNode, list_type: str) -> ValueNode:
        value = self.inlined(node, _named(list_type))
        if value is None:  # leaving it out would change the meaning of a filter or a vector
            raise _no_value(cast("VariableNode", node).name.value, "a list can't have null")
        return value

    def _variable(self, node: VariableNode, type_: str) -> ValueNode | None:
        name = node.name.value
        if name not in self._definitions:
            return node  # the server reports the error
        if self._values.get(name) is not None:
            return self._given(name, type_)
        default: ValueNode | None = self._definitions[name].default_value
        if default is None and type_.endswith("!"):
            raise _no_value(name, "the argument or key that uses it is required")
        return default

    def _given(self, name: str, type_: str) -> ValueNode:
        """Return the node of a variable's value. A value that is used many times is converted once."""
        if (name, type_) not in self._literals:
            try:
                self._literals[name, type_] = self._literal(self._values[name], type_, f"${name}")
            except RecursionError:
                raise QueryValueError(f"the value of ${name} is nested too deeply") from None
        return self._literals[name, type_]

    def _literal(self, value: Any, type_: str, path: str) -> ValueNode:
        """Convert a Python value to an AST node. Unlike builders, keep unknown keys for the server to report."""
        if hasattr(value, "tolist"):  # an array or a number of numpy
            value = value.tolist()
        if value is None:
            raise QueryValueError(f"{path} is null, and a list can't have null: remove that item")
        if is_list_or_tuple(value) and _is_vector(value):
            return VectorValueNode(vector=list(value))
        if is_list_or_tuple(value):
            return list_node(self._literal(item, type_, f"{path}[{index}]") for index, item in enumerate(value))
        if _named(type_) in self._checker.tables.ENUMS:
            return self._checker.check(_named(type_))(value, path)
        if not is_mapping(value):
            return json_value(value, path)
        entries: list[tuple[str, ValueNode]] = []
        for key, item in value.items():
            checked_name(key, f"a key of {path}")
            if item is not None:
                entries.append((key, self._literal(item, self._type_of_key(type_, key), f"{path}.{key}")))
        return object_node(entries)

    def _type_of_key(self, type_: str, key: str) -> str:
        return self._checker.tables.INPUTS.get(_named(type_), {}).get(key, _UNKNOWN)


def _named(type_: str) -> str:
    """Return a type's name without list brackets and "!": "Sort" for "[Sort]!"."""
    return type_.strip("[]!")


def _is_vector(items: Sequence[Any]) -> bool:
    """Return True for a list of finite floats, which needs no node for each number."""
    return bool(items) and all(type(item) is float and math.isfinite(item) for item in items)


def _no_value(name: str, reason: str) -> QueryValueError:
    return QueryValueError(f"the variable ${name} has no value, and {reason}: give it one")


class _Inliner(Visitor):
    """Replaces the variables in an operation or a fragment with their values.

    `spreads` collects the name of each fragment in use, with the field in which it is first used.
    """

    def __init__(self, variables: _Variables) -> None:
        super().__init__()
        self.spreads: list[tuple[str, ResultField]] = []
        self._variables = variables
        self._places: list[ResultField] = []

    def rewrite(self, definition: FragmentDefinitionNode | OperationDefinitionNode, place: ResultField) -> Any:
        self._places = [place]
        return visit(definition, self)

    def enter_variable_definition(self, *_: object) -> object:
        return REMOVE

    def enter_fragment_spread(self, node: FragmentSpreadNode, *_: object) -> None:
        if all(name != node.name.value for name, _place in self.spreads):
            self.spreads.append((node.name.value, self._places[-1]))

    def enter_field(self, node: FieldNode, *_: object) -> None:
        fields = self._places[-1].selection or {}
        self._places.append(fields.get(node.name.value) or fields.get("*") or _UNKNOWN_FIELD)

    def leave_field(self, *_: object) -> None:
        self._places.pop()

    def enter_directive(self, *_: object) -> None:
        self._places.append(_DIRECTIVE)

    def leave_directive(self, *_: object) -> None:
        self._places.pop()

    def enter_argument(self, node: ArgumentNode, *_: object) -> object:
        name = node.name.value
        value = self._variables.inlined(node.value, self._places[-1].arguments.get(name, _UNKNOWN))
        return REMOVE if value is None else argument_node(name, value)

    def enter_list_value(self, *_: object) -> object:
        return SKIP  # it has no variables anymore, and may be a long vector
