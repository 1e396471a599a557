"""GraphQL filters on a class that is named by an alias. Servers look for their properties under the alias, and fail."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from graphql import DirectiveNode, FieldNode, FragmentDefinitionNode, Visitor, visit

from weaviate._core.definitions import section
from weaviate._server.aliases import resolve_all
from weaviate._server.error_texts import alias_in_filter
from weaviate.gql.document import argument_node, boolean_node, name_node
from weaviate.gql.execute import QueryDocument
from weaviate.types import is_list, is_object

if TYPE_CHECKING:
    from collections.abc import Callable, Collection, Mapping

    from weaviate.connect.flow import Flow
    from weaviate.gql.execute import QueryLike
    from weaviate.types import JsonObject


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
