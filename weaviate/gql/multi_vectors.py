"""Fit the query vectors of a search to the multi-vectors of its class, where their shape alone is ambiguous."""

from collections.abc import Collection, Mapping
from typing import Any, cast

from graphql import ListValueNode, ObjectValueNode, ValueNode, value_from_ast_untyped

from weaviate._core.definitions import multi_vector_names
from weaviate._server.catalog import Catalog
from weaviate.connect.connection import BaseConnection
from weaviate.connect.flow import Flow
from weaviate.exceptions import QueryValueError
from weaviate.gql.argument_checker import json_value
from weaviate.gql.document import VectorValueNode, list_node, object_node
from weaviate.types import is_list

# An array of shape (1, n) is ambiguous. It must be sent as a multi-vector if the target vector is a multi-vector.
#
# In GraphQL and in hybrid searches, servers accept a plain vector for such a target, and rank the objects wrongly.


_FIRST_WITH_MULTI_VECTORS = (1, 29)
SEARCHES_WITH_VECTORS = ("nearVector", "hybrid")


def fitted_searches(
    arguments: Mapping[str, ValueNode], class_name: str, connection: BaseConnection
) -> Flow[dict[str, ValueNode]]:
    """Rewrite the searches that have an array of shape (1, n) for a multi-vector target, to send a multi-vector.

    Returns only the rewritten arguments, by name. The dict is empty if the query has no array of that shape, or if the
    class has no multi-vectors.
    """
    searches = [name for name in SEARCHES_WITH_VECTORS if name in arguments and _has_single_row(arguments[name])]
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
    fields = _entries(node)
    given: Any = {key: value_from_ast_untyped(fields[key]) for key in fields.keys() & {"targets", "targetVectors"}}
    targets = given.get("targets", given).get("targetVectors") or targets
    changed = {key: _with_rows(value, names, targets) for key, value in fields.items()}
    if isinstance(by_target := fields.get("vectorPerTarget"), ObjectValueNode):
        pairs = ((field.name.value, field.value) for field in by_target.fields)
        changed["vectorPerTarget"] = object_node((name, _with_rows(value, names, [name])) for name, value in pairs)
    return object_node(changed.items())


# In `with_near_vectors`, a list of vectors is one query vector if its target is a multi-vector, and otherwise several.


def joined_rows(search: ValueNode, class_name: str, connection: BaseConnection) -> Flow[ValueNode]:
    """Return the search of `with_near_vectors`, with the rows of each multi-vector as one query vector."""
    fields = _entries(search)
    vectors = _entries(fields["vectorPerTarget"])
    with_rows = {name for name, node in vectors.items() if _has_rows(node)}
    if not with_rows or connection.apis.release < _FIRST_WITH_MULTI_VECTORS:
        return search
    targets = _entries(fields["targets"])
    definition = yield from Catalog.of(connection).recent_class(class_name)
    if definition is None and "weights" in targets:  # a wrong guess would give the weights to other vectors
        raise QueryValueError(
            f"can't tell whether {min(with_rows)!r} is a multi-vector, because the class {class_name} is missing or "
            "may not be read: allow reading it, or give with_near_vector a dict"
        )
    names = with_rows & multi_vector_names(definition)
    vectors |= {name: list_node([vectors[name]]) for name in names}
    fields["vectorPerTarget"] = object_node(vectors.items())
    fields["targets"] = _named_once(targets, names)
    return object_node(fields.items())


def _named_once(targets: Mapping[str, ValueNode], names: Collection[str]) -> ValueNode:
    """Return the `targets` of a search, with one entry and one weight for each of `names`."""
    given: list[str] = value_from_ast_untyped(targets["targetVectors"])
    kept = [name for place, name in enumerate(given) if name not in names or place == given.index(name)]
    changed = {**targets, "targetVectors": json_value(kept, "targetVectors")}
    if "weights" in targets:
        weights: dict[str, Any] = value_from_ast_untyped(targets["weights"])
        for name in names:
            if is_list(numbers := weights[name]):
                if len(set(numbers)) > 1:
                    raise QueryValueError(f"weights[{name!r}] is {numbers}, but a multi-vector takes one number")
                weights[name] = numbers[0]
        changed["weights"] = json_value(weights, "weights")
    return object_node(changed.items())


def _has_rows(node: ValueNode) -> bool:
    if isinstance(node, VectorValueNode) and node.vector:
        return is_list(node.vector[0])
    return isinstance(node, ListValueNode) and isinstance(node.values[0], ListValueNode)


def _entries(node: ValueNode) -> dict[str, ValueNode]:
    return {field.name.value: field.value for field in cast("ObjectValueNode", node).fields}
