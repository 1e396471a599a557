"""`Config(query_api=...)`: the API of the server that answers queries."""

from __future__ import annotations

from contextlib import suppress
from typing import TYPE_CHECKING, Any, TypeVar

from graphql import DirectiveNode, FieldNode, FragmentDefinitionNode, GraphQLError, Visitor, visit

from weaviate._core.definitions import section
from weaviate._server.catalog import Catalog, resolve_all
from weaviate._server.error_texts import alias_in_filter, graphql_refusal, lower_limit
from weaviate.connect.flow import Concurrent, intercept
from weaviate.connect.message_api import (
    FIRST_WITH_MESSAGES,
    MESSAGE_PATH,
    MessagesUnavailableError,
    RefusedCall,
    call,
    is_from_message_api,
)
from weaviate.connect.operations import Operation, decode_object, unexpected_status
from weaviate.connect.repeatable import is_paid, may_have_run
from weaviate.exceptions import (
    UnexpectedStatusCodeException,
    WeaviateBaseError,
    WeaviateConnectionError,
    WeaviateGraphQLError,
    WeaviateQueryError,
    WeaviateTimeoutError,
)
from weaviate.gql.document import argument_node, boolean_node, field_node, name_node
from weaviate.gql.execute import QueryDocument, QueryText, post_graphql
from weaviate.gql.get import GetQuery
from weaviate.search.answer_vectors import KeyPath, convert_vectors, vector_paths
from weaviate.search.class_repairs import ClassRepair
from weaviate.search.default_vector import answer_with_default_vectors
from weaviate.search.fields import selected_fields
from weaviate.search.introspection import answer_introspection, is_introspection
from weaviate.search.known_names import KnownNames
from weaviate.search.prepared_queries import PreparedQuery, prepared
from weaviate.search.query_nodes import with_arguments
from weaviate.search.repairs import answer_repaired, with_modules_last
from weaviate.search.thresholds import answer_whole, may_take_several_requests
from weaviate.search.translation import Translation, answer_document
from weaviate.types import is_list, is_object

if TYPE_CHECKING:
    from collections.abc import Callable, Collection, Mapping, Sequence

    from weaviate.connect.connection import BaseConnection
    from weaviate.connect.flow import Flow, FlowStep
    from weaviate.connect.retry import Outcome
    from weaviate.connect.transport import Response
    from weaviate.gql.builder import ClassQuery
    from weaviate.gql.execute import QueryLike
    from weaviate.types import JsonObject


T = TypeVar("T")

_NO_MESSAGES = "the server accepts no search messages"


class _GraphQLOffError(Exception):
    def __init__(self, reason: str, response: Response) -> None:
        super().__init__(reason)
        self.response = response


class _Spending:
    """Watches the requests of one query. Once a paid one may have run, the query must not start again."""

    has_paid = False

    def watch(self, flow: Flow[T]) -> Flow[T]:
        return intercept(flow, self._send)

    def _send(self, step: FlowStep) -> Flow[Response]:
        before = self.has_paid or isinstance(step, Concurrent)  # only generations run concurrently
        self.has_paid = before or (isinstance(step, Operation) and is_paid(step))
        response = yield step
        self.has_paid = before or (self.has_paid and may_have_run(response))
        return response


class QueryApi:
    """Sends the queries of one client, and reports to `ServerApis` what it sees.

    With "auto", `FIRST_CHOICE` decides while the server has both APIs.
    """

    _uuids_at_once = 1000

    def __init__(self, connection: BaseConnection) -> None:
        self._connection, self._apis = connection, connection.apis
        self._is_in_process = connection.is_in_process  # then all objects within a distance come at once
        self._arrays = connection.returns_arrays
        self._names = KnownNames(connection.apis, Catalog.of(connection))

    def execute(self, query: QueryLike, operation_name: str | None = None) -> Flow[JsonObject]:
        """Send a query and return the right answer: `{"data": ..., "errors": [...]}`."""
        return answer_repaired(query, operation_name, self._send_for_vectors, self._connection)

    def right_filter(
        self, name: str, where: JsonObject, tenant: str | None, *, deletes: bool = False
    ) -> Flow[JsonObject]:
        """Return the filter that finds the right objects of a class in a batch delete or an export.

        Raises `WeaviateGraphQLError` if it needs a search, and that fails.
        """
        repair = ClassRepair(with_arguments(field_node(name), {"tenant": tenant}), self._send, self._connection)
        return repair.right_filter(where, deletes=deletes)

    def count(self, name: str, tenant: str | None, where: Any) -> Flow[int]:
        """Return the number of matches. This and the next methods raise `WeaviateGraphQLError` if a query fails."""
        from weaviate.gql.aggregate import AggregateQuery

        groups = yield from self._rows(AggregateQuery[Any](name, None).with_meta_count().with_where(where), tenant)
        return sum(group["meta"]["count"] for group in groups)

    def find(
        self, name: str, tenant: str | None, where: Any, limit: int, *, consistent: bool = False
    ) -> Flow[list[str]]:
        """Return the uuids of some matches. With `consistent`, only of those on which all replicas agree."""
        query = GetQuery[Any](name, None, None).with_additional("id").with_where(where).with_limit(limit)
        if consistent:
            query.with_additional("isConsistent").with_consistency_level("ALL")
        found = [row["_additional"] for row in (yield from self._rows(query, tenant))]
        return [each["id"] for each in found if not consistent or each["isConsistent"]]

    def among(self, name: str, tenant: str | None, uuids: Sequence[str], *, consistent: bool = False) -> Flow[set[str]]:
        """`find` for any number of objects with known uuids."""
        found: set[str] = set()
        while some := list(uuids[: self._uuids_at_once]):
            where = {"path": ["id"], "operator": "ContainsAny", "valueText": some}
            try:
                found.update((yield from self.find(name, tenant, where, len(some), consistent=consistent)))
                uuids = uuids[len(some) :]
            except WeaviateGraphQLError as error:
                if (lower := lower_limit(len(some), error)) is None:
                    raise
                self._uuids_at_once = lower
        return found

    def _rows(self, query: ClassQuery[Any], tenant: str | None) -> Flow[list[JsonObject]]:
        answer = yield from self.execute(query if tenant is None else query.with_tenant(tenant))
        if answer.get("errors"):
            raise WeaviateGraphQLError(answer["errors"], answer.get("data"))
        return [row for root in answer["data"].values() for rows in root.values() for row in rows]

    def _send_for_vectors(self, query: QueryLike, operation_name: str | None) -> Flow[JsonObject]:
        return answer_with_default_vectors(query, operation_name, self._send, self._connection)

    def _send(self, query: QueryLike, operation_name: str | None) -> Flow[JsonObject]:
        apis, spending = self._apis, _Spending()
        if apis.choice == "search":
            return (yield from self._answer(query, operation_name, _NO_MESSAGES))
        text = None if apis.has_messages else query.build()
        translation = self._preferred_translation(query, operation_name, text)
        failure: Outcome | None = None
        if translation is not None:
            try:
                answer = yield from self._send_messages(translation, spending)
            except MessagesUnavailableError as error:
                if spending.has_paid or translation.needs_messages:
                    raise _unavailable(error.response, "a search message failed") from None
                failure = error.response
            except WeaviateConnectionError as error:
                if spending.has_paid or translation.needs_messages or not self._falls_back_after(error):
                    raise
                failure = error.with_traceback(None)
            else:
                if "errors" not in answer or spending.has_paid or translation.is_best_by_messages:
                    return answer
                return (yield from _unless_it_fails(self._post_whole(query, operation_name, query.build()), answer))
        if text is not None and apis.pauses_messages:
            return (yield from self._answer_in_pause(query, operation_name, text))
        return (yield from self._answer_by_graphql(query, operation_name, text or query.build(), failure))

    def _falls_back_after(self, error: WeaviateConnectionError) -> bool:
        """Return True if GraphQL is worth a try after a message without a response."""
        if not error.sent or not isinstance(error, WeaviateTimeoutError):
            return error.sent
        if error.is_total and self._apis.needs_fallback(error) and self._apis.has_graphql:
            self._apis.saw_fallback_work(error)  # no time is left to try it, so the next query begins with it
        return not error.is_total and self._apis.needs_fallback(error)

    def _answer_in_pause(self, query: QueryLike, operation_name: str | None, text: str) -> Flow[JsonObject]:
        answer = yield from self._answer_by_graphql(query, operation_name, text, None)
        if answer.get("errors") and self._apis.has_graphql:
            translation = self._preferred_translation(query, operation_name, None)
            if translation is not None and not (translation.is_paid and answer.get("data")):
                return (yield from _unless_it_fails(self._send_messages(translation, _Spending()), answer))
        return answer

    def _send_messages(self, translation: Translation | PreparedQuery, spending: _Spending) -> Flow[JsonObject]:
        if isinstance(translation, Translation) and translation.is_paid:
            return spending.watch(self._answer_paid(translation))
        return translation.answer(self._names, arrays=self._arrays)

    def _answer_paid(self, translation: Translation) -> Flow[JsonObject]:
        if not self._apis.messages_arrive:
            # A free message finds out, because a paid one that gets lost can't be sent by GraphQL.
            with suppress(RefusedCall):
                yield from call("Search", translation.probe())
        return (yield from translation.answer(self._names, arrays=self._arrays))

    def _answer_by_graphql(
        self, query: QueryLike, operation_name: str | None, text: str, failure: Outcome | None
    ) -> Flow[JsonObject]:
        """Answer by GraphQL, or by messages if it is off. `failure` is the outcome of a message for this query."""
        spending = _Spending()
        try:
            answer = yield from spending.watch(self._post_whole(query, operation_name, text))
        except _GraphQLOffError as off:
            if self._apis.choice == "graphql":
                raise unexpected_status(off.response, f'Query: {off}, and query_api="graphql" needs it') from None
            if spending.has_paid:
                raise unexpected_status(off.response, f"Query: {off}") from None
            reason = f"{off}, and {_NO_MESSAGES}"
        else:
            if failure is not None:
                self._apis.saw_fallback_work(failure)
            return answer
        if isinstance(failure, WeaviateTimeoutError):
            raise failure
        return (yield from self._answer(query, operation_name, reason))

    def _post_whole(self, query: QueryLike, operation_name: str | None, text: str) -> Flow[JsonObject]:
        if self._is_in_process or not may_take_several_requests(text):
            answer = yield from self._post(QueryText(text), operation_name)
        else:
            answer = yield from answer_whole(query, operation_name, self._post, self._apis.release)
        if self._arrays and "vector" in text and is_object(answer.get("data")):
            convert_vectors(answer["data"], _selected_vectors(query, operation_name), arrays=True)
        return answer

    def _post(self, query: QueryLike, operation_name: str | None) -> Flow[JsonObject]:
        answer = yield from self._post_once(query, operation_name)
        if answer.get("errors"):
            return (yield from complete_for_aliases(query, answer, lambda rest: self._post_once(rest, operation_name)))
        return answer

    def _post_once(self, query: QueryLike, operation_name: str | None) -> Flow[JsonObject]:
        response = yield from post_graphql(with_modules_last(query, self._apis.release), operation_name)
        reason = graphql_refusal(response)
        if reason is not None or response.status_code == 200:
            self._apis.saw_graphql(is_on=reason is None)
        if reason is None or (response.status_code == 403 and self._apis.release < FIRST_WITH_MESSAGES):
            return decode_object(response, "Query")
        raise _GraphQLOffError(reason, response)

    def _answer(self, query: QueryLike, operation_name: str | None, reason: str) -> Flow[JsonObject]:
        return answer_by_messages(query, self._names, operation_name=operation_name, reason=reason, arrays=self._arrays)

    def _preferred_translation(
        self, query: QueryLike, operation_name: str | None, text: str | None
    ) -> Translation | PreparedQuery | None:
        """Translate a query if messages are the first choice for it. With `text`, only if GraphQL can't answer it."""
        apis = self._apis
        if text is not None:
            may_need_messages = apis.message_tables.additions or any(
                word in text for word in ("boost", "mmr", "hybrid")
            )
            if not (apis.allows_messages and may_need_messages):
                return None
        try:
            document = query.ast()
            translation = prepared(document, operation_name) or Translation(
                document, None, operation_name, apis.message_tables
            )
        except (GraphQLError, RecursionError, WeaviateQueryError):
            return None  # GraphQL may have an answer
        is_first_choice = text is None and (not apis.has_graphql or translation.is_best_by_messages)
        return translation if is_first_choice or translation.needs_messages else None


def _unless_it_fails(first_choice: Flow[JsonObject], answer: JsonObject) -> Flow[JsonObject]:
    """Ask the API that a new client would have asked, after errors from the other one. They word them differently."""
    try:
        return (yield from first_choice)
    except (MessagesUnavailableError, WeaviateBaseError, _GraphQLOffError):
        return answer


def _selected_vectors(query: QueryLike, operation_name: str | None) -> list[KeyPath]:
    try:
        return [*vector_paths(selected_fields(query.ast(), {}, operation_name).every_field())]
    except (GraphQLError, RecursionError, WeaviateQueryError):
        return []  # only the server can read this query


def answer_by_messages(
    query: QueryLike,
    names: KnownNames,
    variables: Mapping[str, Any] | None = None,
    operation_name: str | None = None,
    *,
    reason: str = f"the GraphQL API is off, and {_NO_MESSAGES}",
    arrays: bool = False,
) -> Flow[JsonObject]:
    """Answer a query without the GraphQL API: `{"data": ..., "errors": [...]}`.

    Raises `GraphQLRequiredError` for a clause that needs GraphQL, and `UnexpectedStatusCodeException` with `reason` if
    the server does not accept the messages.
    """
    try:
        document = query.ast()
        if (known := None if variables else prepared(document, operation_name)) is not None:
            return (yield from known.answer(names, arrays=arrays))
        if is_introspection(document):
            return (yield from answer_introspection(document, variables, operation_name))
        return (yield from answer_document(document, variables, operation_name, names=names, arrays=arrays))
    except GraphQLError as error:
        return {"errors": [{"path": None, **error.formatted}]}
    except RecursionError:
        return {"errors": [{"locations": [], "message": "the query is nested too deeply", "path": None}]}
    except MessagesUnavailableError as error:
        raise _unavailable(error.response, reason) from None


def _unavailable(response: Response, reason: str) -> UnexpectedStatusCodeException:
    if not is_from_message_api(response):
        reason += (
            f". Messages need server 1.38.3 or later with its setting grpc_web_enabled, and any proxy must pass POST "
            f"requests to {MESSAGE_PATH}"
        )
    elif response.status_code == 413:
        reason = "the answer is larger than the server's GRPC_MAX_MESSAGE_SIZE: lower the limit or select less"
    else:
        reason = "a search message failed"
    return unexpected_status(response, f"Query: {reason}")


# GraphQL filters on a class that is named by an alias. Servers look for their properties under the alias, and fail.


def complete_for_aliases(
    query: QueryLike, answer: JsonObject, ask: Callable[[QueryLike], Flow[JsonObject]]
) -> Flow[JsonObject]:
    """Return an answer in which the parts that failed for an alias are asked again for its class.

    The other parts are not repeated, because they may cost money.
    """
    errors: list[Any] = answer["errors"] if is_list(answer.get("errors")) else []
    names = [(error, name) for error in errors if (name := _unknown_class(error))]
    classes = yield from resolve_all(name for _, name in names)
    failed = [error for error, name in names if classes[name] != name]
    if not failed:
        return answer
    paths = {tuple(error["path"]) for error in failed}
    second = yield from ask(QueryDocument(visit(query.ast(), _FailedFields(paths, classes))))
    for root, key in paths:
        answer["data"][root][key] = section(section(second, "data"), root).get(key)
    errors = [error for error in errors if error not in failed] + list(second.get("errors") or ())
    return {"data": answer["data"], "errors": errors} if errors else {"data": answer["data"]}


def _unknown_class(error: object) -> str | None:
    # The error of a filter has the path [root, class]. Errors of the whole query have the path null.
    if not is_object(error) or len(error.get("path") or ()) != 2:
        return None
    return alias_in_filter(str(error.get("message")))


class _FailedFields(Visitor):
    """Gives the failed fields the names of their classes, and skips the others, so that fragments stay in use."""

    def __init__(self, paths: Collection[tuple[str, ...]], classes: Mapping[str, str]) -> None:
        super().__init__()
        self._paths = paths
        self._classes = classes

    def leave_field(
        self, node: FieldNode, _key: object, _parent: object, _path: object, ancestors: list[Any]
    ) -> FieldNode | None:
        path = tuple((each.alias or each.name).value for each in (*ancestors, node) if isinstance(each, FieldNode))
        owner = next(
            (each.type_condition.name.value for each in ancestors if isinstance(each, FragmentDefinitionNode)), None
        )
        if owner in {"GetObjectsObj", "AggregateObjectsObj"} and len(path) == 1:
            has_failed = any(each[1:] == path for each in self._paths)
        elif owner in {None, "WeaviateObj"} and len(path) <= 2:
            has_failed = any(each[: len(path)] == path for each in self._paths)
        else:
            return None
        skip = DirectiveNode(name=name_node("skip"), arguments=(argument_node("if", boolean_node(value=True)),))
        return FieldNode(
            alias=node.alias or node.name,
            name=name_node(self._classes.get(node.name.value, node.name.value)),
            arguments=node.arguments,
            directives=node.directives if has_failed else (skip,),
            selection_set=node.selection_set,
        )
