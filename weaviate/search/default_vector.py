"""`_additional { vector }` of a class whose only vector is named `default`. Servers return it under `vectors` alone.

Other classes cost no request: only an answer without vectors makes the client read the class.
"""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from graphql import FieldNode, GraphQLError, InlineFragmentNode

from weaviate._core.arguments import DEFAULT_VECTOR
from weaviate._core.definitions import has_only_default_vector, section
from weaviate._server.catalog import Catalog
from weaviate.exceptions import WeaviateQueryError
from weaviate.gql.document import field_node, fields_of, fragment_node, key_of, query_document, selections
from weaviate.gql.execute import QueryDocument
from weaviate.search.answer_vectors import objects_at
from weaviate.search.query_nodes import ParsedQuery, with_selections, written_text

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator

    from graphql import SelectionNode

    from weaviate.connect.base_connection import BaseConnection
    from weaviate.connect.flow import Flow
    from weaviate.gql.execute import QueryLike
    from weaviate.search.answer_vectors import KeyPath
    from weaviate.search.thresholds import Send
    from weaviate.types import JsonObject

_SELECTS_VECTOR = re.compile(r"\bvector\b(?![\s,]*:)")
_ALIAS = "_default"
"""The alias under which the client selects `vectors { default }`."""


def answer_with_default_vectors(
    query: QueryLike, operation_name: str | None, send: Send, connection: BaseConnection
) -> Flow[JsonObject]:
    """Return the answer to a query, in which `vector` is the vector `default` where a class has no other."""
    text = written_text(query)
    if text is not None and not _SELECTS_VECTOR.search(text):
        return send(query, operation_name)
    try:
        parsed = ParsedQuery.of(query, operation_name)
        places = [
            place
            for root, node in parsed.classes
            if root.name.value == "Get"
            for place in _places(node, node.name.value, (key_of(root), key_of(node)))
        ]
    except (GraphQLError, RecursionError, WeaviateQueryError):
        return send(query, operation_name)  # the answer has the error
    if not places:
        return send(parsed, operation_name)
    return _Query(parsed, operation_name, places, send, Catalog.of(connection)).answer()


class _Query:
    """A query that selects vectors. `places` has the class and the keys of each."""

    def __init__(
        self,
        query: ParsedQuery,
        operation_name: str | None,
        places: list[tuple[str, KeyPath]],
        send: Send,
        catalog: Catalog,
    ) -> None:
        self._query, self._operation_name, self._places = query, operation_name, places
        self._send, self._catalog = send, catalog
        self._is_paid = query.is_paid

    def answer(self) -> Flow[JsonObject]:
        known: set[str] = set()
        for name in dict.fromkeys(name for name, _ in self._places):
            recalled = self._catalog.recall(name)
            # A query that costs money can't be sent twice.
            definition = (yield from self._catalog.recent_class(name)) if self._is_paid else recalled.value
            known |= {name} if has_only_default_vector(definition) else set()
        answer = yield from self._ask(known)
        unsure = known if answer.get("errors") else self._without_vectors(answer) - known
        found = known - unsure
        for name in sorted(unsure):
            definition = yield from self._catalog.recent_class(name, fresh=True)
            # A user may be allowed to read objects, but not their class. Then the query shows what it has.
            is_default = has_only_default_vector(definition) if definition else name not in known
            found |= {name} if is_default else set()
        if found == known or (self._is_paid and not answer.get("errors")):
            return answer
        second = yield from self._ask(found)
        return answer if second.get("errors") and not answer.get("errors") else second

    def _ask(self, classes: Collection[str]) -> Flow[JsonObject]:
        """Send the query, with the vector `default` for these classes."""
        if not classes:
            return (yield from self._send(self._query, self._operation_name))
        roots = [
            with_selections(root, (_with_default(node, node.name.value, classes) for node in fields_of(root)))
            if root.name.value == "Get"
            else root
            for root in self._query.roots
        ]
        answer = yield from self._send(QueryDocument(query_document(*roots)), None)
        for _, (*keys, last) in self._places:
            for owner in objects_at(section(answer, "data"), keys):
                vectors: JsonObject = owner.pop(_ALIAS + last, None) or {}
                if vectors.get(DEFAULT_VECTOR) is not None:
                    owner[last] = vectors[DEFAULT_VECTOR]
        return answer

    def _without_vectors(self, answer: JsonObject) -> set[str]:
        """Return the classes of which an answer has objects, but no vector. A reference may lead to several."""
        found: set[str] = set()
        for name, (*keys, last) in self._places:
            vectors = (owner.get(last) for owner in objects_at(section(answer, "data"), keys))
            gaps = [vector is None or not len(vector) for vector in vectors]
            is_reference = len(keys) > 3
            found |= {name} if any(gaps) and (is_reference or all(gaps)) else set()
        return found


def _vectors(node: FieldNode) -> list[FieldNode]:
    return [each for each in fields_of(node) if each.name.value == "vector"] if node.name.value == "_additional" else []


def _places(node: FieldNode | InlineFragmentNode, class_name: str, keys: KeyPath) -> Iterator[tuple[str, KeyPath]]:
    """Yield the class and the keys of each vector that is selected below a node. Groups have no named vectors."""
    for each in selections(node):
        if isinstance(each, InlineFragmentNode):
            yield from _places(each, _class_of(each, class_name), keys)
        elif isinstance(each, FieldNode) and each.selection_set is not None:
            yield from ((class_name, (*keys, key_of(each), key_of(vector))) for vector in _vectors(each))
            if each.name.value != "_additional":
                yield from _places(each, class_name, (*keys, key_of(each)))


def _with_default(node: SelectionNode, class_name: str, classes: Collection[str]) -> SelectionNode:
    """Return a node that selects the vector `default` beside each `vector` of these classes."""
    if isinstance(node, InlineFragmentNode):
        name = _class_of(node, class_name)
        return fragment_node(name, (_with_default(each, name, classes) for each in selections(node)))
    if not isinstance(node, FieldNode):
        return node
    if node.name.value != "_additional":
        return with_selections(node, (_with_default(each, class_name, classes) for each in selections(node)))
    keys = map(key_of, _vectors(node) if class_name in classes else ())
    added = (field_node("vectors", [field_node(DEFAULT_VECTOR)], alias=_ALIAS + key) for key in keys)
    return with_selections(node, [*selections(node), *added])


def _class_of(fragment: InlineFragmentNode, default: str) -> str:
    condition = getattr(fragment.type_condition, "name", None)  # graphql-core 3.3 does not say that it may be None
    return default if condition is None else condition.value
