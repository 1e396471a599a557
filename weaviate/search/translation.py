"""Translate GraphQL documents to gRPC messages, and their replies to the response that `/v1/graphql` would give."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from graphql import DocumentNode

from weaviate._core.arguments import DEFAULT_VECTOR, target_of
from weaviate._core.definitions import UNNAMED, section
from weaviate._core.objects import vectors_of
from weaviate._core.server_faults import Release
from weaviate._server.objects import get_object
from weaviate.connect.flow import Flow
from weaviate.connect.message_api import RefusedCall
from weaviate.connect.message_tables import INSTALLED, MessageTables
from weaviate.exceptions import (
    GraphQLRequiredError,
    QueryTypeError,
    QueryValueError,
    UnauthorizedException,
    UnexpectedStatusCodeException,
    WeaviateBaseError,
)
from weaviate.gql.ranking_arguments import MESSAGE_ARGUMENTS
from weaviate.search.aggregate_queries import AggregateTranslation
from weaviate.search.answer_vectors import convert_vectors, vector_paths
from weaviate.search.argument_types import check_query
from weaviate.search.fields import SelectedField, Selection, selected_fields
from weaviate.search.graphql_errors import error_of, fields_without_values
from weaviate.search.known_names import KnownNames
from weaviate.search.new_fields import NewFieldError
from weaviate.search.object_queries import GetTranslation
from weaviate.types import JsonObject, is_list

type _Query = AggregateTranslation | GetTranslation | QueryValueError
_ROOTS = frozenset({"Aggregate", "Get"})

FIRST_CHOICE = {
    "boost or mmr": "messages",  # GraphQL has neither
    "hybrid search by a multi-vector": "messages",  # GraphQL does not have this search
    "new fields": "messages",  # the fields of newer servers, with `Client(api=...)`
    "all objects within a distance": "messages",  # GraphQL truncates the results
    "a task before groups": "messages",  # GraphQL loses the text unless the best result is the first hit of a group
    "several or invalid queries": "graphql",  # one request, and the server's own errors
    "several messages": "graphql",  # one request
    "modules after the search": "graphql",  # fewer requests
    "an object of another class": "graphql",  # one request
}
"""The API that `query_api="auto"` prefers for a query with each trait.

The first trait that applies decides. If no trait applies, the query is sent as gRPC messages.
"""

_SENT_IN_SEVERAL_STEPS = frozenset({"modules after the search", "several messages", "several or invalid queries"})
_ONLY_MESSAGES = frozenset({"boost or mmr", "hybrid search by a multi-vector", "new fields"})


def answer_document(
    document: DocumentNode,
    variables: Mapping[str, Any] | None = None,
    operation_name: str | None = None,
    *,
    names: KnownNames | None = None,
    arrays: bool = False,
) -> Flow[JsonObject]:
    """Answer a GraphQL document with gRPC messages, and return the response `{"data": ..., "errors": [...]}`.

    If `names` is given, it checks for unknown class and property names. `arrays=True` returns vectors as numpy arrays.
    Raises `GraphQLRequiredError` for a clause that the gRPC API does not support.
    """
    tables, release = (INSTALLED, ()) if names is None else (names.tables, names.apis.release)
    try:
        translation = Translation(document, variables, operation_name, tables, release)
    except (QueryTypeError, QueryValueError) as error:
        unknown = yield from _unknown_names(document, names, fresh=True)
        return {"errors": unknown or [{"locations": [], "message": str(error), "path": None}]}
    return (yield from translation.answer(names, arrays=arrays))


def _unknown_names(
    document: DocumentNode, names: KnownNames | None, *, fresh: bool = False, is_needed: bool = False
) -> Flow[list[JsonObject]]:
    """Return the GraphQL errors for unknown names in a document, or an empty list if `names` is None.

    `is_needed=True` means that the document has names that the server does not check. `fresh=True` bypasses the cache.

    If the class lookup fails, the result is an empty list, so the caller keeps the server's own answer or error. There
    are two exceptions. `UnauthorizedException` is always raised. With `is_needed=True`, any other lookup error is
    raised too, except a 403, which means that the user may not read the classes.
    """
    if names is None or (names.only_if_needed and not is_needed):
        return []
    try:
        return (yield from names.errors(document, fresh=fresh))
    except UnauthorizedException:
        raise
    except WeaviateBaseError as error:
        is_forbidden = isinstance(error, UnexpectedStatusCodeException) and error.status_code == 403
        if is_needed and not is_forbidden:
            raise
    except ValueError:
        pass  # no GraphQL schema can be built from the classes
    return []


def check_names(
    document: DocumentNode,
    roots: Sequence[SelectedField],
    names: KnownNames | None,
    data: JsonObject,
    *,
    fresh: bool = False,
    is_paid: bool = False,
) -> Flow[list[JsonObject]]:
    """Return the GraphQL errors for unknown names in a document, or an empty list.

    `data` is the data of the answer, and is empty if the query has not been sent yet. If every selected field has a
    value there, all names exist, and no lookup is made. `fresh=True` bypasses the cache. `is_paid=True` does so only
    for names that the server does not check, such as nested fields.
    """
    gaps: set[bool] = set()
    for root in roots:
        for field in root.fields:
            if field.selection is not None:
                found = fields_without_values(field.selection, data[root.key][field.key] if data else [])
                if not _selects_only_uuid(field.selection):
                    gaps.update(is_nested and root.name == "Get" for is_nested in found)
                if not field.name[0].isupper():
                    gaps.add(True)
    if not gaps:
        return []
    is_needed = True in gaps
    return (yield from _unknown_names(document, names, fresh=fresh or (is_paid and is_needed), is_needed=is_needed))


def _selects_only_uuid(selection: Selection) -> bool:
    """Return True for `_additional { id }`, which every class has. Many lookups select it, and find nothing."""
    names = [(field.name, [inner.name for inner in field.fields]) for field in selection.fields]
    return names == [("_additional", ["id"])] and not selection.by_class


class Translation:
    """A GraphQL document that is translated to gRPC messages. `answer()` sends them.

    `is_paid` is True if a query calls a generative or reranker module, which may cost money. `release` is the
    server's version.

    The constructor raises `GraphQLRequiredError` for a clause that the gRPC API does not support. It raises
    `QueryTypeError` or `QueryValueError` for a document that the GraphQL API would reject as a whole.
    """

    def __init__(
        self,
        document: DocumentNode,
        variables: Mapping[str, Any] | None = None,
        operation_name: str | None = None,
        tables: MessageTables = INSTALLED,
        release: Release = (),
    ) -> None:
        self._release = release
        self._document = document
        self._roots = selected_fields(document, variables or {}, operation_name, tables).of_any().fields
        self._queries = {root.key: _translate(root, release) for root in self._roots}
        queries = [query for root in self._queries.values() for query in root.values()]
        self._traits = self._find_traits(queries)
        self.is_paid = any(isinstance(query, GetTranslation) and query.is_paid for query in queries)

    def _find_traits(self, queries: list[_Query]) -> set[str]:
        gets = [query.traits() for query in queries if isinstance(query, GetTranslation)]
        traits = {trait for each in gets for trait, applies in each.items() if applies}
        if len(queries) != 1 or isinstance(queries[0], QueryValueError):
            traits.add("several or invalid queries")
        elif any(foreign_object(field) for root in self._roots for field in root.fields):
            traits.add("an object of another class")
        if any(not MESSAGE_ARGUMENTS.isdisjoint(field.arguments) for root in self._roots for field in root.fields):
            traits.add("boost or mmr")
        if any(isinstance(each, NewFieldError) or getattr(each, "has_new_fields", False) for each in queries):
            traits.add("new fields")
        return traits

    @property
    def needs_messages(self) -> bool:
        """True if the document has a clause that only the gRPC API supports."""
        return not _ONLY_MESSAGES.isdisjoint(self._traits)

    @property
    def is_best_by_messages(self) -> bool:
        """True if the document should be sent as gRPC messages when the server offers both gRPC and GraphQL."""
        return next((api for trait, api in FIRST_CHOICE.items() if trait in self._traits), "messages") == "messages"

    def refusals(self) -> list[QueryValueError]:
        """Return the errors of the invalid queries in the document. `answer` still answers the valid queries."""
        return [each for root in self._queries.values() for each in root.values() if isinstance(each, QueryValueError)]

    def only_query(self) -> tuple[SelectedField, AggregateTranslation | GetTranslation | None]:
        """Return the first root field and its query, for use as the template of a prepared query.

        The query is None if it is invalid, or if it calls a generative or reranker module. It is also None if it has
        one of the features that `FIRST_CHOICE` lists, such as a boost or the need for several messages.
        """
        root = self._roots[0]
        query = next(iter(self._queries[root.key].values()), None)
        if self._traits or self.is_paid or isinstance(query, QueryValueError):
            return root, None
        return root, query

    def probe(self) -> JsonObject:
        """Return a minimal search message, to test whether the gRPC API works before a paid query is sent.

        The message calls no module, and needs no permission beyond those of the document's queries.
        """
        field = next(field for root in self._roots for field in root.fields if field.selection is not None)
        return {"collection": field.name, "tenant": field.arguments.get("tenant"), "limit": 1, "properties": {}}

    def answer(self, names: KnownNames | None = None, *, arrays: bool = False) -> Flow[JsonObject]:
        """Send the messages, and return the GraphQL response `{"data": ..., "errors": [...]}`.

        If a query fails, or a selected field has no value, `names` checks the document for unknown names. A paid query
        is checked before it is sent, because an error afterwards would discard results that cost money. That check
        bypasses the cache if the query takes several messages, or selects nested fields.

        `arrays=True` returns vectors as numpy arrays.
        """
        data: JsonObject = {}
        errors: list[JsonObject] = []
        if self.is_paid:
            fresh = not self._traits.isdisjoint(_SENT_IN_SEVERAL_STEPS)
            unknown = yield from check_names(self._document, self._roots, names, data, fresh=fresh, is_paid=True)
            if unknown:
                return {"errors": unknown}
        for root in self._roots:
            data[root.key] = yield from self._answer(root, errors)
        convert_vectors(data, vector_paths(self._roots), arrays=arrays)
        if errors:
            unknown = yield from _unknown_names(self._document, names, fresh=True)
            return {"errors": unknown} if unknown else {"data": data, "errors": errors}
        if not self.is_paid:
            unknown = yield from check_names(self._document, self._roots, names, data)
            if unknown:
                return {"errors": unknown}
        return {"data": data}

    def _answer(self, root: SelectedField, errors: list[JsonObject]) -> Flow[Any]:
        """Send the queries below a root field, and return their results by key.

        The result of a rejected query is None, and its error is appended to `errors`.
        """
        if root.selection is None:
            return "WeaviateObj"  # __typename
        answers: JsonObject = {}
        for field in root.fields:
            if field.name == "__typename":
                answers[field.key] = f"{root.name}ObjectsObj"
                continue
            try:
                query = self._queries[root.key][field.key]
                if isinstance(query, QueryValueError):
                    raise query
                if target := foreign_object(field):
                    by_vector = yield from by_vector_of(field, *target)
                    query = _translate_class(root.name, by_vector, self._release)
                answers[field.key] = yield from query.answer()
            except (QueryValueError, RefusedCall) as refused:
                answers[field.key] = None
                errors.append(error_of(str(refused), self._document, root, field))
        return answers


def _translate_class(kind: str, field: SelectedField, release: Release) -> AggregateTranslation | GetTranslation:
    return GetTranslation(field, release) if kind == "Get" else AggregateTranslation(field)


def _translate(root: SelectedField, release: Release) -> dict[str, _Query]:
    """Translate the queries below a root field, and return them by key.

    A query with an invalid value is returned as its `QueryValueError`, so that the other queries can still be answered.
    """
    if root.name == "__typename":
        return {}
    if root.name not in _ROOTS:
        raise GraphQLRequiredError(root.name)
    if root.selection is None:
        raise QueryTypeError(f"{root.name} needs the classes to ask for")
    if root.arguments:
        raise QueryTypeError(f"{root.name} has no argument {min(root.arguments)!r}: give it to a class")
    queries: dict[str, _Query] = {}
    for field in root.fields:
        if field.name != "__typename":
            check_query(root.name, field)
            try:
                foreign_object(field)
                queries[field.key] = _translate_class(root.name, field, release)
            except QueryValueError as error:
                queries[field.key] = error
    return queries


# `nearObject` with an object of another class. The gRPC API accepts only a uuid, and looks it up in the searched class.
# The workaround is to fetch the vector of the object, and to search with `nearVector`.


def foreign_object(query: SelectedField) -> tuple[str, str] | None:
    """Return the class name and uuid from the beacon of `nearObject`, if it points to another class than the query's.

    Return None for all other queries. Raises `QueryValueError` for a malformed beacon.
    """
    near = query.arguments.get("nearObject")
    # Servers ignore the beacon if there is an id too.
    if not near or near.get("id") or not near.get("beacon"):
        return None
    try:
        class_name, uuid = target_of(near["beacon"])
    except ValueError as error:
        raise QueryValueError(f"nearObject.beacon is {near['beacon']!r}: {error}") from None
    return (class_name, uuid) if class_name and class_name != query.name else None


def by_vector_of(query: SelectedField, class_name: str, uuid: str) -> Flow[SelectedField]:
    """Fetch the vector of an object, and return a copy of the query with `nearVector` in place of `nearObject`."""
    arguments = dict(query.arguments)
    near = {key: value for key, value in arguments.pop("nearObject").items() if key not in {"beacon", "id"}}
    try:
        found = yield from get_object(uuid, class_name, include="vector", tenant=arguments.get("tenant"))
    except UnexpectedStatusCodeException as error:
        if error.status_code != 422:
            raise
        raise QueryValueError(f"nearObject: {error}") from None
    if found is None:
        raise QueryValueError(f"nearObject: vector not found, because {class_name} has no object {uuid}")
    given: Any = section(near, "targets").get("targetVectors") or near.get("targetVectors") or []
    names: list[str] = given if is_list(given) else [given]
    if names:
        near["vectorPerTarget"] = {name: [_vector(found, name)] * names.count(name) for name in names}
    else:
        near["vector"] = _vector(found, None)
    return replace(query, arguments={**arguments, "nearVector": near})


def _vector(found: JsonObject, name: str | None) -> Any:
    """Return the vector `name` of an object, or its default vector for None. Raises `QueryValueError` if missing."""
    vectors = vectors_of(found)
    # As on the server, "default" also names the unnamed vector, and a single named vector needs no name:
    # https://github.com/weaviate/weaviate/blob/v1.39.0/usecases/traverser/near_params_vector.go#L268-L297
    if (unnamed := vectors.pop(UNNAMED, None)) and name in {None, DEFAULT_VECTOR}:
        return unnamed
    if name is None and len(vectors) == 1:
        (name,) = vectors
    if name is None or name not in vectors:
        fix = f"name one of {', '.join(vectors)} as target=" if vectors else "it has none of that name"
        raise QueryValueError(f"nearObject: vector {name or 'default'!r} not found in object {found['id']}: {fix}")
    return vectors[name]
