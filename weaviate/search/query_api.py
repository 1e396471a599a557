"""`Config(query_api=...)`: the API of the server that answers queries."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, Any

from graphql import GraphQLError

from weaviate.connect.message_api import FIRST_WITH_MESSAGES, MessagesUnavailableError
from weaviate.connect.operations import decode_object, unexpected_status
from weaviate.exceptions import WeaviateQueryError
from weaviate.gql.execute import QueryText, post_graphql
from weaviate.gql.validation import SchemaCheck
from weaviate.search.graphql_errors import name_errors
from weaviate.search.introspection import answer_introspection, is_introspection
from weaviate.search.thresholds import read_whole
from weaviate.search.translation import Translation, answer_document

if TYPE_CHECKING:
    from collections.abc import Mapping

    from weaviate.connect.connection import BaseConnection
    from weaviate.connect.flow import Flow
    from weaviate.connect.transport import Response
    from weaviate.gql.execute import QueryLike
    from weaviate.types import JsonObject

_NO_MESSAGES = "the server accepts no search messages"


class QueryApi:
    """Sends the queries of one client, and remembers which APIs its server has.

    With "auto", `FIRST_CHOICE` decides while the server has both. `is_local` is True for local mode, which returns all
    objects within a distance at once.
    """

    def __init__(self, connection: BaseConnection, *, is_local: bool = False) -> None:
        self._apis = connection.apis
        self._is_local = is_local
        self._names = known_names()

    def execute(self, query: QueryLike, operation_name: str | None = None) -> Flow[JsonObject]:
        """Send a query and return the server's answer: `{"data": ..., "errors": [...]}`."""
        if self._apis.choice == "search":
            return (yield from self._answer(query, operation_name, _NO_MESSAGES))
        translation = self._preferred_translation(query, operation_name)
        failure = None
        if translation is not None:
            try:
                return (yield from translation.answer(self._names))
            except MessagesUnavailableError as error:
                failure = error.response
        response = yield from post_graphql(query, operation_name)
        reason = graphql_refusal(response)
        self._apis.saw_graphql(is_on=reason is None)
        if reason is None or (response.status_code == 403 and self._apis.release < FIRST_WITH_MESSAGES):
            answer = decode_object(response, "Query")
            if failure is not None:
                self._apis.saw_fallback_work(failure)
            return (yield from self._whole(query, answer, operation_name))
        if self._apis.choice == "graphql":
            raise unexpected_status(response, f'Query: {reason}, and query_api="graphql" needs it')
        return (yield from self._answer(query, operation_name, f"{reason}, and {_NO_MESSAGES}"))

    def _answer(self, query: QueryLike, operation_name: str | None, reason: str) -> Flow[JsonObject]:
        return answer_by_messages(query, self._names, operation_name=operation_name, reason=reason)

    def _whole(self, query: QueryLike, answer: JsonObject, operation_name: str | None) -> Flow[JsonObject]:
        """Return the answer of the GraphQL API with all objects within a distance."""
        if self._is_local or (isinstance(query, QueryText) and not _THRESHOLD.search(query.text)):
            return answer

        def ask(limited: QueryLike) -> Flow[JsonObject]:
            return decode_object((yield from post_graphql(limited, operation_name)), "Query")

        return (yield from read_whole(query, operation_name, answer, ask))

    def _preferred_translation(self, query: QueryLike, operation_name: str | None) -> Translation | None:
        """Translate a query if messages are the first choice for it."""
        if not self._apis.has_messages:
            return None
        try:
            translation = Translation(query.ast(), operation_name=operation_name)
        except (GraphQLError, WeaviateQueryError):
            return None  # GraphQL may have an answer
        return translation if not self._apis.has_graphql or translation.is_best_by_messages else None


_THRESHOLD = re.compile("distance|certainty")


def graphql_refusal(response: Response) -> str | None:
    """Return why the GraphQL API answers no queries of this client, None if it does."""
    if response.status_code in {410, 422} and "graphql api is " in response.text:  # 410 on clusters with namespaces
        return "the GraphQL API is off"
    if response.status_code == 403 and "due to GraphQL introspection" in response.text:
        return "the GraphQL API needs the permission to read all classes"
    return None


def known_names() -> SchemaCheck[JsonObject]:
    """Return a check for the names in queries, which remembers what exists."""
    return SchemaCheck(name_errors)


def answer_by_messages(
    query: QueryLike,
    names: SchemaCheck[JsonObject],
    variables: Mapping[str, Any] | None = None,
    operation_name: str | None = None,
    *,
    reason: str = f"the GraphQL API is off, and {_NO_MESSAGES}",
) -> Flow[JsonObject]:
    """Answer a query without the GraphQL API: `{"data": ..., "errors": [...]}`.

    Raises `GraphQLRequiredError` for a clause that needs GraphQL, and `UnexpectedStatusCodeException` with `reason` if
    the server does not accept the messages.
    """
    try:
        document = query.ast()
        if is_introspection(document):
            return (yield from answer_introspection(document, variables, operation_name))
        return (yield from answer_document(document, variables, operation_name, names=names))
    except GraphQLError as error:
        return {"errors": [{"path": None, **error.formatted}]}
    except MessagesUnavailableError as error:
        if error.response.status_code == 413:
            reason = "the answer is larger than the server's GRPC_MAX_MESSAGE_SIZE: lower the limit or select less"
        else:
            reason += ", which need server 1.38.3 or later and its setting grpc_web_enabled"
        raise unexpected_status(error.response, f"Query: {reason}") from None
