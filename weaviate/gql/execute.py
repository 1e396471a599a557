"""Send queries and handle errors in their answers. Builders, `query.raw` and gql sessions all use `send_query`."""

from __future__ import annotations

import logging
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass, field
from functools import cache
from types import ModuleType
from typing import TYPE_CHECKING, Any, Protocol, TypeAlias, cast

from graphql import DocumentNode

from weaviate._core.hints import is_about_vector_names
from weaviate._server.catalog import Catalog, read_vector_names
from weaviate.config import Config
from weaviate.connect import operations
from weaviate.connect.flow import Flow, OneDeadline
from weaviate.connect.operations import decode_object
from weaviate.connect.retry import with_advice_on_overload
from weaviate.connect.transport import Response, extend_message
from weaviate.exceptions import (
    QueryValueError,
    UnexpectedStatusCodeException,
    WeaviateConnectionError,
    WeaviateGraphQLError,
)
from weaviate.gql.argument_checker import ArgumentChecker, QueryTables, default_checker
from weaviate.gql.document import fields_of, parse_document, print_node, selections
from weaviate.types import JsonObject, printable

if TYPE_CHECKING:
    from weaviate.gql.validation import SchemaCheck

    SendQuery: TypeAlias = "Callable[[QueryLike, str | None], Flow[JsonObject]]"

_LOG = logging.getLogger("weaviate")


@dataclass(frozen=True, slots=True)
class QuerySettings:
    """The settings of a client for checking queries and reading answers.

    `checker` checks arguments, `validation` checks whole queries against the server's schema, and `raise_errors` raises
    the errors of an answer instead of returning them. `send` is the function that sends a query. If `send` is None,
    queries are posted to `/v1/graphql`.
    """

    checker: ArgumentChecker = field(default_factory=default_checker)
    raise_errors: bool = False
    validation: SchemaCheck | None = None
    send: SendQuery | None = None

    @classmethod
    def of(
        cls, config: Config, query_types: ModuleType | None, send: SendQuery, catalog: Catalog, *, embeds: bool = False
    ) -> QuerySettings:
        """Return the settings for a client's `Config` and its `query_types`, which replace the built-in tables."""
        level = config.validation
        tables = None if query_types is None else cast("QueryTables", query_types.tables)
        checker = default_checker(level) if tables is None else ArgumentChecker(tables, validation=level)
        validation = None
        if level == "schema":
            from weaviate.gql.validation import SchemaCheck

            validation = SchemaCheck(catalog, embeds=embeds)
        return cls(checker, config.raise_graphql_errors, validation, send)


@cache
def default_settings() -> QuerySettings:
    """Return the settings of builders that are made without a client."""
    return QuerySettings()


class QueryLike(Protocol):
    """A query that is available as text and as an AST: any builder, `QueryText` or `QueryDocument`."""

    def ast(self) -> DocumentNode:
        """Return the query as a graphql-core document."""
        ...

    def build(self) -> str:
        """Return the query as text."""
        ...


@dataclass(frozen=True, slots=True)
class QueryText:
    """A query that is given as GraphQL text, as in `query.raw`."""

    text: str

    def ast(self) -> DocumentNode:
        """Parse the text. Raises `graphql.GraphQLError` if the syntax is wrong."""
        return parse_document(self.text)

    def build(self) -> str:
        """Return the text."""
        return self.text


@dataclass(frozen=True, slots=True)
class QueryDocument:
    """A query that is given as a graphql-core document."""

    document: DocumentNode

    def ast(self) -> DocumentNode:
        """Return the graphql-core document (the syntax tree of the query) as it was given."""
        return self.document

    def build(self) -> str:
        """Return the document as text."""
        return print_node(self.document)


def send_query(query: QueryLike, settings: QuerySettings, operation_name: str | None = None) -> Flow[JsonObject]:
    """Send a query and return the server's answer: `{"data": ..., "errors": [...]}`."""
    if settings.send is not None:
        return (yield from settings.send(query, operation_name))
    return decode_object((yield from post_graphql(query, operation_name)), "Query")


def post_graphql(query: QueryLike, operation_name: str | None = None) -> Flow[Response]:
    """Send a query to the GraphQL API and return its response."""
    body: JsonObject = {"query": query.build()}
    if operation_name is not None:
        body["operationName"] = operation_name
    return (yield operations.graphql_post.build(body=body))


def run_query(query: QueryLike, settings: QuerySettings, *, raise_errors: bool = False) -> Flow[JsonObject]:
    """Validate a query if the settings ask for it, send it, and return the server's answer.

    Errors in the answer are logged, or raised if `raise_errors` is set here or in the settings.
    """
    yield OneDeadline()
    validation = None if isinstance(query, QueryText) else settings.validation
    if validation is not None:
        _refuse((yield from validation.errors(query.ast())))
    result = yield from send_query(query, settings)
    if result.get("errors"):
        if validation is not None:  # the schema may have changed. If it can't be fetched, report the server's errors
            with suppress(UnexpectedStatusCodeException, WeaviateConnectionError):
                _refuse((yield from validation.errors(query.ast(), fresh=True)))
        error = WeaviateGraphQLError(cast("list[dict[str, Any]]", result["errors"]), result.get("data"))
        if is_about_vector_names(str(error)):
            for name in _class_names(query):
                extend_message(error, (yield from read_vector_names(name)))
        if raise_errors or settings.raise_errors:
            raise with_advice_on_overload(error)
        _LOG.warning("the server answered a query with errors: %s", printable(str(error)))
    return result


def _class_names(query: QueryLike) -> list[str]:
    """Return the classes that a query reads: the names of the fields inside `Get` and `Aggregate`."""
    roots = (root for definition in query.ast().definitions for root in selections(definition))
    return list(dict.fromkeys(node.name.value for root in roots for node in fields_of(root)))


def _refuse(mistakes: list[str]) -> None:
    if mistakes:
        raise QueryValueError(f"the query does not fit the server's schema: {'; '.join(mistakes)}")
