"""The workaround for `_additional { vector }` in a class whose only vector is named `default`."""

import re
from collections.abc import Collection, Iterator
from dataclasses import replace

from weaviate._core.arguments import DEFAULT_VECTOR
from weaviate._core.definitions import has_only_default_vector, section
from weaviate._core.server_faults import EMPTY_VECTOR
from weaviate._query.staged_query import StagedQuery, StageFlow, answer_to
from weaviate._query.workaround import Workaround
from weaviate.search.answer_vectors import KeyPath, objects_at
from weaviate.search.fields import FRAGMENT, SelectedField, new_field
from weaviate.types import JsonObject

_SELECTS_VECTOR = re.compile(r"\bvector\b(?![\s,]*:)")
_ALIAS = "_default"
"""The alias under which the client selects `vectors { default }`."""


class DefaultVector(Workaround[StagedQuery, JsonObject]):
    """Fill `_additional { vector }` from the named vector `default`, for classes that have no other vector.

    Symptom: the server returns that vector only under `vectors`, so v3 code gets an empty `vector`.
    Remedy: also select `vectors { default }`, and move its value to `vector`.
    Cost: usually none for other classes. If an answer lacks vectors, the client reads the class definition and may send
    the query again.
    """

    name = "a vector named default"
    faults = (EMPTY_VECTOR,)
    triggers = frozenset({"vector"})

    def applies(self, query: StagedQuery) -> bool:
        if query.written_text is not None and not _SELECTS_VECTOR.search(query.written_text):
            return False
        gets = [(root, request) for root, request in query.classes() if request.kind == "Get"]
        self._places = [place for root, each in gets for place in _places(each, each.name, (root.key, each.key))]
        return bool(self._places)

    def run(self, query: StagedQuery) -> StageFlow[JsonObject]:
        """Send the query, and return the answer with `vector` filled from the named vector `default`.

        The first request relies on cached class definitions to know which classes have only that vector. If the answer
        has errors or lacks vectors, the definitions are read again. If they show different classes, the query is sent a
        second time. A query that called a paid model without errors is never sent again.
        """
        catalog, is_paid = query.context.catalog, query.is_paid()
        assumed: set[str] = set()  # the classes that seem to have only the vector `default`
        for name in dict.fromkeys(name for name, _ in self._places):
            cached = catalog.recall(name)
            # A query that calls a paid model can't be sent twice, so the class definition is needed first.
            definition = (yield from catalog.recent_class(name)) if is_paid else cached.value
            if has_only_default_vector(definition):
                assumed.add(name)
        answer = yield from self._ask(query, assumed)
        unsure = assumed if answer.get("errors") else self._without_vectors(answer) - assumed
        found = assumed - unsure
        for name in sorted(unsure):
            definition = yield from catalog.recent_class(name, fresh=True)
            # A user may be allowed to read objects, but not the class definition. Then try the opposite of the first
            # attempt.
            is_default = has_only_default_vector(definition) if definition else name not in assumed
            if is_default:
                found.add(name)
        if found == assumed or (is_paid and not answer.get("errors")):
            return answer
        second = yield from self._ask(query, found)
        only_second_failed = second.get("errors") and not answer.get("errors")
        return answer if only_second_failed else second

    def _ask(self, query: StagedQuery, classes: Collection[str]) -> StageFlow[JsonObject]:
        """Send the query, and fill `vector` from the named vector `default` for the given classes."""
        if not classes:
            return (yield from answer_to(query))
        answer: JsonObject = yield query.with_requests(
            lambda each: _with_default(each, each.name, classes) if each.kind == "Get" else each, self.name
        )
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


def _vector_keys(field: SelectedField) -> list[str]:
    return [each.key for each in field.fields if each.name == "vector"]


def _places(parent: SelectedField, class_name: str, keys: KeyPath) -> Iterator[tuple[str, KeyPath]]:
    """Yield the class name and the response path of each `_additional { vector }` below a field.

    The hits of a group are skipped, because they have no named vectors.
    """
    for each in parent.fields:
        if each.name.startswith(FRAGMENT):
            yield from _places(each, each.name.removeprefix(FRAGMENT) or class_name, keys)
        elif each.name == "_additional":
            yield from ((class_name, (*keys, each.key, key)) for key in _vector_keys(each))
        elif each.selection:
            yield from _places(each, class_name, (*keys, each.key))


def _with_default[F: SelectedField](field: F, class_name: str, classes: Collection[str]) -> F:
    """Return a copy of a field that also selects `vectors { default }` wherever one of `classes` selects `vector`."""
    if field.name.startswith(FRAGMENT):
        class_name = field.name.removeprefix(FRAGMENT) or class_name
        field = replace(field, name=FRAGMENT + class_name)
    if field.name != "_additional":
        return field.with_fields(_with_default(each, class_name, classes) for each in field.fields)
    keys = _vector_keys(field) if class_name in classes else ()
    added = (new_field("vectors", new_field(DEFAULT_VECTOR), key=_ALIAS + key) for key in keys)
    return field.with_fields([*field.fields, *added])
