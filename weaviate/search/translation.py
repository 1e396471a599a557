"""Translate GraphQL documents to search messages, and the replies to the answer that `/v1/graphql` would give."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, TypeAlias

from weaviate.connect.message_api import RefusedCall
from weaviate.exceptions import (
    GraphQLRequiredError,
    QueryTypeError,
    QueryValueError,
    UnexpectedStatusCodeException,
)
from weaviate.search.aggregate_queries import AggregateTranslation
from weaviate.search.fields import selected_fields
from weaviate.search.graphql_errors import all_name_errors, error_of, has_all_values
from weaviate.search.object_queries import GetTranslation

if TYPE_CHECKING:
    from collections.abc import Mapping

    from graphql.language import DocumentNode

    from weaviate.connect.flow import Flow
    from weaviate.gql.validation import SchemaCheck
    from weaviate.search.fields import Field
    from weaviate.types import JsonObject

_Query: TypeAlias = AggregateTranslation | GetTranslation | QueryValueError
_ROOTS: dict[str, type[AggregateTranslation | GetTranslation]] = {
    "Aggregate": AggregateTranslation,
    "Get": GetTranslation,
}

FIRST_CHOICE = {
    "all objects within a distance": "messages",  # GraphQL cuts them off
    "boost or mmr": "messages",  # GraphQL has neither
    "hybrid search by a multi-vector": "messages",  # nor this
    "several or invalid queries": "graphql",  # one request, and the server's own errors
    "several messages": "graphql",  # one request
    "generated texts": "graphql",  # it keeps the texts of other objects if one fails
}
"""The API for a query with `query_api="auto"`. The first row that applies decides. Without one, messages answer."""


def answer_document(
    document: DocumentNode,
    variables: Mapping[str, Any] | None = None,
    operation_name: str | None = None,
    *,
    names: SchemaCheck[JsonObject] | None = None,
) -> Flow[JsonObject]:
    """Translate a document, send its messages, and return `{"data": ..., "errors": [...]}` as GraphQL has it.

    `names` finds unknown names. Raises `GraphQLRequiredError` for a clause that messages have no equivalent for.
    """
    try:
        translation = Translation(document, variables, operation_name)
    except (QueryTypeError, QueryValueError) as error:
        unknown = [] if names is None else (yield from _unknown_names(document, names, is_refused=True))
        return {"errors": unknown or [{"locations": [], "message": str(error), "path": None}]}
    return (yield from translation.answer(names))


def _unknown_names(
    document: DocumentNode, names: SchemaCheck[JsonObject], *, is_refused: bool
) -> Flow[list[JsonObject]]:
    try:
        errors = yield from names.errors(document)
        return errors or (all_name_errors(document, names.schema) if is_refused else [])
    except (UnexpectedStatusCodeException, ValueError):
        return []  # the user may not read the classes, or they have no GraphQL schema


class Translation:
    """A document as search messages.

    Raises `GraphQLRequiredError` for a clause that messages have no equivalent for, and `QueryTypeError` or
    `QueryValueError` for a document that GraphQL would refuse as a whole.
    """

    def __init__(
        self, document: DocumentNode, variables: Mapping[str, Any] | None = None, operation_name: str | None = None
    ) -> None:
        self._document = document
        self._roots = selected_fields(document, variables or {}, operation_name).of_any().fields
        self._queries = {root.key: _translate(root) for root in self._roots}

    @property
    def is_best_by_messages(self) -> bool:
        """True if messages are the first choice on a server that has both APIs."""
        queries = [query for root in self._queries.values() for query in root.values()]
        gets = [query.traits() for query in queries if isinstance(query, GetTranslation)]
        traits = {trait for each in gets for trait, applies in each.items() if applies}
        if len(queries) != 1 or isinstance(queries[0], QueryValueError):
            traits.add("several or invalid queries")
        return not traits or next(api for trait, api in FIRST_CHOICE.items() if trait in traits) == "messages"

    def answer(self, names: SchemaCheck[JsonObject] | None = None) -> Flow[JsonObject]:
        """Send the messages, and return `{"data": ..., "errors": [...]}` as GraphQL has it.

        If a query fails, or a selected field has no value, `names` finds out whether it exists.
        """
        data: JsonObject = {}
        errors: list[JsonObject] = []
        for root in self._roots:
            data[root.key] = yield from self._answer(root, errors)
        if names is not None and (errors or not self._has_all_values(data)):
            unknown = yield from _unknown_names(self._document, names, is_refused=bool(errors))
            if unknown:
                return {"errors": unknown}
        return {"data": data, "errors": errors} if errors else {"data": data}

    def _has_all_values(self, data: JsonObject) -> bool:
        queries = [(field, data[root.key][field.key]) for root in self._roots for field in root.fields]
        return all(
            field.selection is None or (field.name[0].isupper() and has_all_values(field.selection, found))
            for field, found in queries
        )

    def _answer(self, root: Field, errors: list[JsonObject]) -> Flow[Any]:
        """Return the answers of the queries below a root field. A rejected query is null and adds an error."""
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
                answers[field.key] = yield from query.answer()
            except (QueryValueError, RefusedCall) as refused:
                answers[field.key] = None
                errors.append(error_of(str(refused), self._document, root, field))
        return answers


def _translate(root: Field) -> dict[str, _Query]:
    """Return the queries below a root field by their keys. An invalid query is replaced by its error."""
    if root.name == "__typename":
        return {}
    if root.name not in _ROOTS:
        raise GraphQLRequiredError(root.name)
    if root.selection is None:
        raise QueryTypeError(f"{root.name} needs the classes to ask for")
    queries: dict[str, _Query] = {}
    for field in root.fields:
        if field.name != "__typename":
            try:
                queries[field.key] = _ROOTS[root.name](field)
            except QueryValueError as error:
                queries[field.key] = error
    return queries
