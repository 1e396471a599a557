"""Refuses wrong names that the server accepts without an error: in a filter's path, a group or a grouped task."""

from typing import Any

from weaviate._core import server_faults
from weaviate._core.definitions import properties_by_name, reference_targets, section
from weaviate._query.class_request import ALL_KINDS, ClassRequest
from weaviate._query.conditions import conditions, is_name, listed, required_filters
from weaviate._query.look_ups import LookUps
from weaviate._query.staged_query import StageFlow
from weaviate._query.workaround import REFERENCE_PATH, Workaround, WorkaroundFlow, refusal, rows_of
from weaviate.exceptions import QueryValueError
from weaviate.gql.validation import no_property
from weaviate.gql.where import METADATA
from weaviate.types import JsonObject


def through_references(where: JsonObject | None) -> list[JsonObject]:
    """Return the conditions of a filter whose path names a class, such as `["author", "Person", "age"]`."""
    return [clause for clause in conditions(where) if len(listed(clause.get("path"))) > 2]


class ClassInPath(Workaround):
    """Refuse a filter whose path names a class that its cross-reference does not lead to.

    Symptom: the condition matches nothing, so its negation matches every object.
    Remedy: none, because the client can't know which class was meant.
    Cost: a cached lookup of the class definition, unless the results show that the condition has matches.
    Limit: a class that the key may not read is not checked.
    """

    name = "the class in a path"
    faults = (server_faults.CLASS_IN_PATH,)
    kinds = ALL_KINDS
    triggers = frozenset({REFERENCE_PATH})

    def applies(self, request: ClassRequest) -> bool:
        return bool(through_references(request.where))

    def run(self, request: ClassRequest) -> WorkaroundFlow:
        clauses = through_references(request.where)
        is_free = self.server.connection.apis.is_local_mode or bool(self.server.cached_class(request.class_name))
        if not is_free and _rows_prove_matches(request, clauses):
            rows = yield from rows_of(request)
            if not rows:
                yield from self._check(request, clauses)
            return rows
        yield from self._check(request, clauses)
        return (yield from rows_of(request))

    def _check(self, request: ClassRequest, clauses: list[JsonObject]) -> StageFlow[None]:
        for path in dict.fromkeys(tuple(clause["path"]) for clause in clauses):
            owners = [request.class_name, *path[1::2]]
            for owner, reference, target in zip(owners, path[:-1:2], path[1:-1:2], strict=False):
                if owner == request.class_name and request.among is None:  # a write reads it anew
                    definition = yield from self.server.definition_if_known()
                else:
                    definition = yield from self.server.recent_class(owner)
                if target not in reference_targets(definition).get(reference, [target]):
                    yield from self._refuse_other_class(owner, reference, target)

    def _refuse_other_class(self, owner: str, reference: str, target: str) -> StageFlow[None]:
        """Raise `QueryValueError` because a cross-reference does not lead to the class `target`.

        First read the class `owner` again. Don't raise if its cached definition was stale, or if one of the two class
        names is an alias of the other.
        """
        definition = yield from LookUps(self.server.query, "Write", owner).definition_if_known()
        targets = reference_targets(definition).get(reference, [target])
        named = yield from self.server.recent_class(target)
        if not named:  # the server reports a class that is missing
            return
        for name in targets:
            if (yield from self.server.recent_class(name)).get("class") == named["class"]:
                return
        raise refusal(server_faults.CLASS_IN_PATH, target, reference, owner, " or ".join(targets))


def _rows_prove_matches(request: ClassRequest, clauses: list[JsonObject]) -> bool:
    """Return True if any returned row would prove that the paths of these conditions are valid.

    That holds if each row must satisfy all of them, because a condition with a wrong class matches nothing.
    """
    required = [*required_filters(request.where)]
    return request.kind == "Get" and all(
        each in required and each.get("operator") != "ContainsNone" for each in clauses
    )


class GroupName(Workaround):
    """Refuse a query that groups by a property which its class lacks.

    Symptom: the server returns no groups, and no error.
    Remedy: none.
    Cost: a cached lookup of the class definition, if there are no groups.
    """

    name = "the property of a group"
    faults = (server_faults.UNKNOWN_GROUP,)
    kinds = frozenset({"Aggregate", "Get"})
    triggers = frozenset({"groupBy"})

    def applies(self, request: ClassRequest) -> bool:
        path = _group_path(request)
        return len(path) == 1 and is_name(path[0]) and path[0] not in METADATA

    def run(self, request: ClassRequest) -> WorkaroundFlow:
        rows = yield from rows_of(request)
        if not rows:
            [name] = _group_path(request)
            definition = yield from self.server.definition_if_known(name)
            if definition and name not in properties_by_name(definition):
                raise QueryValueError(no_property("groupBy", [name], definition))
        return rows


def _group_path(request: ClassRequest) -> list[Any]:
    arguments = request.arguments
    return listed(section(arguments, "groupBy").get("path") if request.kind == "Get" else arguments.get("groupBy"))


class TaskNames(Workaround):
    """Refuse a grouped task whose `properties` are all missing from its class.

    Symptom: the model gets no values, and answers anyway.
    Remedy: none.
    Cost: a cached lookup of the class definition, unless the query selects one of these properties.
    """

    name = "the properties of a grouped task"
    faults = (server_faults.UNKNOWN_TASK_PROPERTIES,)
    kinds = frozenset({"Get"})
    triggers = frozenset({"generate"})

    def applies(self, request: ClassRequest) -> bool:
        return bool(_unselected_task_names(request))

    def run(self, request: ClassRequest) -> WorkaroundFlow:
        for names in _unselected_task_names(request):
            definition = yield from self.server.definition_if_known()
            if properties_by_name(definition).keys().isdisjoint(names):  # the cached class may lack a new property
                definition = yield from self.server.definition_if_known(*names)
            if definition and properties_by_name(definition).keys().isdisjoint(names):
                raise QueryValueError(no_property("grouped_properties", names[:1], definition))
        return (yield from rows_of(request))


def _unselected_task_names(request: ClassRequest) -> list[list[str]]:
    """Return the `properties` of each grouped task that the client must check.

    A task is left out if the query also selects one of its properties, because the server checks selected names.
    """
    tasks = (section(field.arguments, "groupedResult") for _, field in request.nested({"generate"}))
    lists = (listed(task.get("properties")) for task in tasks if task.get("task"))
    return [names for names in lists if names and not any(map(request.key_of, names))]
