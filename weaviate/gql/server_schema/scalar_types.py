"""The custom scalars of the server's schema. Introspection has their names, but not the values that they take.

The server's scalars replace what they can't read by zero or by nothing, so that a filter matches other objects than
intended. These raise an error instead.
https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/handlers/graphql/local/common_filters/filters_types.go#L57-L85
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from graphql import GraphQLError, GraphQLScalarType, ListValueNode, ObjectValueNode, ValueNode, print_ast
from graphql.utilities import value_from_ast_untyped

from weaviate.types import is_list, is_object

_Test = Callable[[Any], bool]
_SHORT = 60


def _is_number(value: Any) -> bool:
    return type(value) is float or type(value) is int


def _is_vector(value: Any) -> bool:
    rows = value if is_list(value) and value and is_list(value[0]) else [value]
    return all(is_list(row) and len(row) == len(rows[0]) and all(map(_is_number, row)) for row in rows)


def _or_list(test: _Test) -> _Test:
    return lambda value: test(value) or (is_list(value) and all(map(test, value)))


def _by_name(test: _Test) -> _Test:
    return lambda value: is_object(value) and all(map(test, value.values()))


_KINDS: dict[str, tuple[str, _Test]] = {
    "BooleanOrList": ("a boolean, or a list of them", _or_list(lambda value: isinstance(value, bool))),
    "DateOrList": ("a string, or a list of them", _or_list(lambda value: isinstance(value, str))),
    "FloatOrList": ("a number, or a list of them", _or_list(_is_number)),
    "IntOrList": ("a 64-bit integer, or a list of them", _or_list(lambda n: type(n) is int and -(2**63) <= n < 2**63)),
    "TextOrList": ("a string, or a list of them", _or_list(lambda value: isinstance(value, str))),
    "Vector": ("a list of numbers, or a list of such lists of one length", _is_vector),
    "VectorPerTarget": ("an object of named vectors and their vectors", _by_name(_or_list(_is_vector))),
    "Weights": ("an object of named vectors and their weights", _by_name(_or_list(_is_number))),
}


def custom_scalar(name: str, kind: str) -> GraphQLScalarType:
    """Return a scalar of a kind that the generated tables name. The kind "Json" takes any value."""
    if kind == "Json":
        return GraphQLScalarType(name)
    expected, test = _KINDS[kind]

    def checked(value: Any, node: ValueNode | None = None) -> Any:
        if not test(value):
            raise GraphQLError(f"expected {expected}" + (f", found {_excerpt(node)}" if node else ""), node)
        return value

    def parse_literal(node: ValueNode, _variables: object = None) -> Any:
        return checked(_read(node), node)

    return GraphQLScalarType(name, parse_value=checked, parse_literal=parse_literal)


def _excerpt(node: ValueNode) -> str:
    text = print_ast(node)
    return text if len(text) <= _SHORT else f"{text[: _SHORT - 3]}..."


def _read(node: ValueNode) -> Any:
    """Return the value of a literal. Variables in it are refused, because the server ignores them."""
    if isinstance(node, ListValueNode):
        return [_read(entry) for entry in node.values]
    if isinstance(node, ObjectValueNode):
        return {field.name.value: _read(field.value) for field in node.fields}
    if node.kind in {"enum_value", "null_value", "variable"}:
        raise GraphQLError(f"{node.kind.replace('_', ' ')} is not allowed here", node)
    return value_from_ast_untyped(node)
