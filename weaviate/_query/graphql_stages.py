"""The last stages for a query that is sent over GraphQL: two workarounds, and the HTTP request.

Both workarounds edit the document itself, so that the server gets its variables and fragments as they were written.
"""

from collections.abc import Collection, Mapping
from itertools import dropwhile
from typing import Any

from graphql import (
    SKIP,
    DirectiveNode,
    FieldNode,
    FragmentDefinitionNode,
    SelectionNode,
    SelectionSetNode,
    Visitor,
    visit,
)

from weaviate._core.definitions import section
from weaviate._core.server_faults import ALIAS_IN_FILTER, REFERENCE_AFTER_MODULE
from weaviate._query.staged_query import StagedQuery, StageFlow, answer_to
from weaviate._query.workaround import Workaround
from weaviate._server.catalog import resolve_all
from weaviate._server.error_texts import alias_in_filter, graphql_refusal
from weaviate.connect.flow import Flow
from weaviate.connect.message_api import FIRST_WITH_MESSAGES
from weaviate.connect.operations import decode_object
from weaviate.connect.repeatable import PAID_FIELDS
from weaviate.connect.transport import Response
from weaviate.gql.document import argument_node, boolean_node, fields_of, name_node, selections
from weaviate.gql.execute import post_graphql
from weaviate.types import JsonObject, is_list, is_object


class GraphQLOffError(Exception):
    """The GraphQL API of the server is disabled, or this client is not allowed to use it."""

    def __init__(self, reason: str, response: Response) -> None:
        super().__init__(reason)
        self.response = response


def post(query: StagedQuery) -> Flow[JsonObject]:
    """Send a query to `/v1/graphql`, and return the decoded response. This is the last stage.

    Raises `GraphQLOffError` if the response shows that this client can't use the GraphQL API. The exception is a 403
    from a server that is too old for search messages, the alternative to GraphQL. That response is handled like any
    other unexpected status.
    """
    apis = query.context.connection.apis
    request = post_graphql(query, query.operation_name)
    if query.paid_calls is not None:
        request = query.paid_calls.watch(request)
    response = yield from request
    reason = graphql_refusal(response)
    if reason is not None or response.status_code == 200:
        apis.saw_graphql(is_on=reason is None)
    if reason is None or (response.status_code == 403 and apis.release < FIRST_WITH_MESSAGES):
        return decode_object(response, "Query")
    raise GraphQLOffError(reason, response)


class AliasInFilter(Workaround[StagedQuery, JsonObject]):
    """Retry a filtered query that failed because it names its class by an alias.

    Symptom: the GraphQL API looks up the properties of the filter under the alias, and returns an error.
    Remedy: send the failed parts again with the real class names. The parts that succeeded are not sent again, because
    they may call a paid model.
    Cost: two more requests, and only after that error.
    """

    name = "a filter on an alias"
    faults = (ALIAS_IN_FILTER,)

    def run(self, query: StagedQuery) -> StageFlow[JsonObject]:
        answer: JsonObject = yield query
        if not is_list(errors := answer.get("errors")):
            return answer
        names = [(error, name) for error in errors if (name := _unknown_class(error))]
        classes = yield from resolve_all([name for _, name in names], node_first=True)
        failed = [error for error, name in names if classes[name] != name]
        if not failed:
            return answer
        paths = {tuple(error["path"]) for error in failed}
        failed_parts = visit(query.ast(), _FailedFields(paths, classes))
        second = yield query.with_document(failed_parts, self.name)
        for root, key in paths:
            answer["data"][root][key] = section(section(second, "data"), root).get(key)
        errors = [error for error in errors if error not in failed] + list(second.get("errors") or ())
        return {"data": answer["data"], "errors": errors} if errors else {"data": answer["data"]}


def _unknown_class(error: object) -> str | None:
    """Return the class name that a filter error reports as unknown, or None for any other error."""
    # The error of a filter has the path [root, class]. Errors of the whole query have the path null.
    if not is_object(error) or len(error.get("path") or ()) != 2:
        return None
    return alias_in_filter(str(error.get("message")))


class _FailedFields(Visitor):
    """Rewrites a document so that only the failed class queries run, with real class names instead of aliases.

    The other fields get `@skip`. Removing them could leave a fragment unused, which GraphQL rejects.
    """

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


class ReferenceAfterModule(Workaround[StagedQuery, JsonObject]):
    """Reorder a selection so that cross-references come before module fields such as `generate`.

    Earlier stages sort the fields, so this stage must run just before the request is sent.

    Symptom: the GraphQL API adds the properties that a module uses to the selection, and only the first mention of a
    cross-reference counts. So a cross-reference that is selected after the module is null.
    Remedy: select `_additional` last.
    Cost: none.
    https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/handlers/graphql/local/get/class_builder_fields.go#L728
    """

    name = "a reference after a module"
    faults = (REFERENCE_AFTER_MODULE,)
    triggers = frozenset(PAID_FIELDS)

    def applies(self, query: StagedQuery) -> bool:
        if "..." not in query.build():
            return False
        self._document = visit(query.ast(), _ModulesLast())
        return self._document is not query.ast()

    def run(self, query: StagedQuery) -> StageFlow[JsonObject]:
        return answer_to(query.with_document(self._document, self.name))


class _ModulesLast(Visitor):
    def enter_argument(self, *_: object) -> object:
        # An argument may hold a long vector, which is slow to visit.
        return SKIP

    def leave_selection_set(self, node: SelectionSetNode, *_: object) -> SelectionSetNode | None:
        from_module = dropwhile(lambda each: not _is_module_call(each), node.selections)
        if not any(map(_is_reference, from_module)):
            return None
        return SelectionSetNode(selections=tuple(sorted(node.selections, key=_is_module_call)))


def _is_module_call(node: SelectionNode) -> bool:
    is_additional = isinstance(node, FieldNode) and node.name.value == "_additional"
    return is_additional and any(each.name.value in PAID_FIELDS for each in fields_of(node))


def _is_reference(node: SelectionNode) -> bool:
    return any(not isinstance(each, FieldNode) for each in selections(node))
