"""The workaround for `_additional { vector }` in a class whose only vector is named `default`.

Symptom: the server returns that vector only under `vectors`, so v3 code gets an empty `vector`.
Remedy: also select `vectors { default }`, and move its value to `vector`.
Cost: usually none for other classes. If an answer lacks vectors, the client reads the class definition and may send the
query again.
"""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from graphql import FieldNode, InlineFragmentNode

from weaviate._core.arguments import DEFAULT_VECTOR
from weaviate._core.definitions import has_only_default_vector, section
from weaviate._query.query_nodes import with_selections
from weaviate._query.staged_query import INVALID_QUERY, answer_to
from weaviate.gql.document import field_node, fields_of, fragment_node, key_of, selections
from weaviate.search.answer_vectors import objects_at

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator

    from graphql import SelectionNode

    from weaviate._query.staged_query import StagedQuery, StageFlow
    from weaviate.search.answer_vectors import KeyPath
    from weaviate.types import JsonObject

_SELECTS_VECTOR = re.compile(r"\bvector\b(?![\s,]*:)")
_ALIAS = "_default"
"""The alias under which the client selects `vectors { default }`."""


def with_default_vectors(query: StagedQuery) -> StageFlow[JsonObject] | None:
    """Fill `_additional { vector }` from the named vector `default`, for classes that have no other vector.

    Return None if the query selects no vector.
    """
    if query.written_text is not None and not _SELECTS_VECTOR.search(query.written_text):
        return None
    try:
        places = [
            place
            for root, node in query.classes()
            if root.name.value == "Get"
            for place in _places(node, node.name.value, (key_of(root), key_of(node)))
        ]
    except INVALID_QUERY:
        return None
    return _VectorQuery(query, places).answer() if places else None


class _VectorQuery:
    """A query that selects `_additional { vector }` at least once.

    `places` has a pair for each selected vector: the class name, and the path of keys to the vector in the response.
    """

    def __init__(self, query: StagedQuery, places: list[tuple[str, KeyPath]]) -> None:
        self._query = query
        self._places = places
        self._catalog = query.context.catalog
        self._is_paid = query.is_paid()

    def answer(self) -> StageFlow[JsonObject]:
        """Send the query, and return the answer with `vector` filled from the named vector `default`.

        The first request relies on cached class definitions to know which classes have only that vector. If the answer
        has errors or lacks vectors, the definitions are read again. If they show different classes, the query is sent a
        second time. A query that called a paid model without errors is never sent again.
        """
        assumed: set[str] = set()  # the classes that seem to have only the vector `default`
        for name in dict.fromkeys(name for name, _ in self._places):
            cached = self._catalog.recall(name)
            # A query that calls a paid model can't be sent twice, so the class definition is needed first.
            definition = (yield from self._catalog.recent_class(name)) if self._is_paid else cached.value
            if has_only_default_vector(definition):
                assumed.add(name)
        answer = yield from self._ask(assumed)
        unsure = assumed if answer.get("errors") else self._without_vectors(answer) - assumed
        found = assumed - unsure
        for name in sorted(unsure):
            definition = yield from self._catalog.recent_class(name, fresh=True)
            # A user may be allowed to read objects, but not the class definition. Then try the opposite of the first
            # attempt.
            is_default = has_only_default_vector(definition) if definition else name not in assumed
            if is_default:
                found.add(name)
        if found == assumed or (self._is_paid and not answer.get("errors")):
            return answer
        second = yield from self._ask(found)
        only_second_failed = second.get("errors") and not answer.get("errors")
        return answer if only_second_failed else second

    def _ask(self, classes: Collection[str]) -> StageFlow[JsonObject]:
        """Send the query, and fill `vector` from the named vector `default` for the given classes."""
        if not classes:
            return (yield from answer_to(self._query))
        roots = [
            with_selections(root, (_with_default(node, node.name.value, classes) for node in fields_of(root)))
            if root.name.value == "Get"
            else root
            for root in self._query.roots()
        ]
        answer: JsonObject = yield self._query.with_roots(roots, "a vector named default")
        for _, (*keys, last) in self._places:
            for owner in objects_at(section(answer, "data"), keys):
                vectors: JsonObject = owner.pop(_ALIAS + last, None) or {}
                if vectors.get(DEFAULT_VECTOR) is not None:
                    owner[last] = vectors[DEFAULT_VECTOR]
        return answer

    def _without_vectors(self, answer: JsonObject) -> set[str]:
        """Return the classes whose objects in an answer all lack a vector.

        Behind a cross-reference, one missing vector is enough, because the targets may belong to several classes.
        """
        found: set[str] = set()
        for name, (*keys, last) in self._places:
            vectors = (owner.get(last) for owner in objects_at(section(answer, "data"), keys))
            gaps = [vector is None or not len(vector) for vector in vectors]
            is_reference = len(keys) > 3
            if any(gaps) and (is_reference or all(gaps)):
                found.add(name)
        return found


def _vectors(node: FieldNode) -> list[FieldNode]:
    if node.name.value != "_additional":
        return []
    return [each for each in fields_of(node) if each.name.value == "vector"]


def _places(node: FieldNode | InlineFragmentNode, class_name: str, keys: KeyPath) -> Iterator[tuple[str, KeyPath]]:
    """Yield the class name and the response path of each `_additional { vector }` below a node.

    The hits of a group are skipped, because they have no named vectors.
    """
    for each in selections(node):
        if isinstance(each, InlineFragmentNode):
            yield from _places(each, _class_of(each, class_name), keys)
        elif isinstance(each, FieldNode) and each.selection_set is not None:
            yield from ((class_name, (*keys, key_of(each), key_of(vector))) for vector in _vectors(each))
            if each.name.value != "_additional":
                yield from _places(each, class_name, (*keys, key_of(each)))


def _with_default(node: SelectionNode, class_name: str, classes: Collection[str]) -> SelectionNode:
    """Return a copy of a node that also selects `vectors { default }` wherever one of `classes` selects `vector`."""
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
