"""Find the names of vectors that a class does not have: in searches, writes, exports and typed selections."""

import ast
from collections.abc import Iterable, Iterator
from typing import Any

from graphql import FieldNode, value_from_ast_untyped

from weaviate._core.arguments import DEFAULT_VECTOR
from weaviate._core.definitions import UNNAMED, section, vectors_by_name
from weaviate._core.hints import did_you_mean
from weaviate.cli.check.declared_types import argument, last_name
from weaviate.gql.searches import SEARCHES
from weaviate.types import JsonObject, is_list, is_object

_KEYWORD_ONLY = 99
_CALLS = {
    **dict.fromkeys(("create", "update", "replace", "validate", "add_data_object"), (1, 3, "vector")),
    "import_objects": (1, _KEYWORD_ONLY, "vector"),
    "update_objects": (0, _KEYWORD_ONLY, "vector"),
    "export": (0, _KEYWORD_ONLY, "vectors"),
}
"""For each call that takes names of vectors: the position of its class, and the position and keyword of the names."""


def in_searches(query: FieldNode) -> Iterator[str]:
    """Yield the names of the vectors that a query searches in."""
    for each in query.arguments or ():
        if each.name.value in {*SEARCHES, "hybrid"}:
            yield from _targets(value_from_ast_untyped(each.value))


def _targets(value: Any) -> Iterator[str]:
    """Yield the names in a search, also in its `targets`."""
    if is_list(value):
        for item in value:
            yield from _targets(item)
    elif is_object(value):
        for key, item in value.items():
            if key in {"targetVectors", "vectorPerTarget", "weights"}:
                yield from (
                    name for name in (item if is_list(item) or is_object(item) else [item]) if type(name) is str
                )
            elif key != "vector":
                yield from _targets(item)


def in_call(call: ast.Call) -> tuple[ast.expr | None, list[str]]:
    """Return the argument of a call that gives the class, and the names of vectors that the call writes out.

    The class is given by its name, as a typed class, or by a typed object.
    """
    match call.func:
        case ast.Attribute(attr="vectors", value=ast.Attribute(attr="additional", value=owner)):
            return owner, _texts(call.args)
        case ast.Attribute(attr=name, value=receiver) if name in _CALLS:
            if "_" not in name and last_name(receiver) != "data_object":
                return None, []
        case _:
            return None, []
    class_position, position, keyword = _CALLS[name]
    owner_node = argument(call, class_position, "class_name") or argument(call, 0, "data_object")
    match argument(call, position, keyword):
        case ast.Dict(keys=keys):
            return owner_node, _texts(keys)
        case ast.List(elts=items) | ast.Tuple(elts=items) if keyword == "vectors":
            return owner_node, _texts(items)
        case _:
            return None, []


def _texts(nodes: Iterable[ast.expr | None]) -> list[str]:
    return [node.value for node in nodes if isinstance(node, ast.Constant) and isinstance(node.value, str)]


def unknown_vectors(names: Iterable[str], subject: str, *definitions: JsonObject) -> Iterator[str]:
    """Yield a message that starts with `subject` for each name that none of the classes has for a vector."""
    known = sorted({name for each in definitions for name in section(each, "vectorConfig")})
    # A server may store a class without named vectors with the vector `default`, and writes take either name for it.
    has_unnamed = any(UNNAMED in vectors_by_name(each) or not section(each, "vectorConfig") for each in definitions)
    for name in dict.fromkeys(names):
        if name not in {*known, UNNAMED} and not (has_unnamed and name == DEFAULT_VECTOR):
            hint = did_you_mean(name, known) or f": it has {', '.join(known) or 'no named vectors'}"
            yield f"{subject} no vector named {name!r}{hint}"
