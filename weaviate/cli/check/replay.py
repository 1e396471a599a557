"""Replay the calls of a query on the real builder, and collect what it, the translation and the schema check say."""

from __future__ import annotations

import inspect
import re
import warnings
from dataclasses import dataclass, field
from functools import cache
from itertools import combinations, count, pairwise
from typing import TYPE_CHECKING, Any, cast

from graphql import GraphQLError

from weaviate._core.hints import did_you_mean
from weaviate.cli.check.known_values import HOLE, Computed, Step, Trace, is_known, is_unknown
from weaviate.cli.check.query_calls import SENDS
from weaviate.connect.repeatable import STRING_OR_COMMENT
from weaviate.exceptions import GraphQLRequiredError, QueryAttributeError, WeaviateBaseError
from weaviate.gql.aggregate import AggregateBuilder
from weaviate.gql.argument_checker import default_checker
from weaviate.gql.execute import QueryText
from weaviate.gql.get import GetBuilder
from weaviate.gql.multi_get import MultiGetBuilder
from weaviate.gql.where import VALUE_KEYS, refuse_misspelled_keys
from weaviate.search.graphql_errors import is_unknown_class
from weaviate.search.introspection import is_introspection
from weaviate.search.translation import Translation
from weaviate.types import is_list_or_tuple, is_object

if TYPE_CHECKING:
    from collections.abc import Callable, Collection, Iterator, Sequence

    from graphql import DocumentNode

    from weaviate.gql.argument_checker import Where


_ERRORS = (WeaviateBaseError, GraphQLError, KeyError, TypeError, ValueError)
_ABOUT_A_NAME = re.compile("Cannot query field|Unknown (argument|type)|is not defined|has no (property|key)")
_REPLACED = "replaces the earlier"
_MOST_HOLES = 5


@dataclass(frozen=True)
class Problem:
    """A mistake in a call. A conflict is an error that other calls cause, such as a second search."""

    step: Step
    message: str
    is_conflict: bool = False


@dataclass
class Judge:
    """Checks whole queries, each text once. `may_have_tenant`: the program gives some client a tenant."""

    schema_errors: Callable[[DocumentNode], list[str]] | None = None
    may_have_tenant: bool = False
    _known: dict[str, tuple[list[str], list[str]]] = field(default_factory=dict[str, Any])

    def errors(self, query: Any, *, is_complete: bool) -> list[str]:
        """Return the errors of a query. If it may have more clauses, only those that no clause can repair."""
        text = query.build()
        if text not in self._known:
            self._known[text] = self._errors(query.ast())
        sure, if_complete = self._known[text]
        return [*sure, *if_complete] if is_complete else sure

    def _errors(self, document: DocumentNode) -> tuple[list[str], list[str]]:
        found = self.schema_errors(document) if self.schema_errors else []
        sure = [error for error in found if "use with_tenant" not in error]
        others = [] if self.may_have_tenant else [error for error in found if error not in sure]
        try:
            refused = [] if is_introspection(document) else [*map(str, Translation(document).refusals())]
        except GraphQLRequiredError as error:
            return [*sure, str(error)], others
        except _ERRORS as error:
            # An aggregate's keywords become a filter before the translation, which takes the server's classes.
            refused = [] if str(error).endswith("has no key 'bm25'") else [str(error)]
        # The schema says the same in other words, but nothing about the inside of an unknown class.
        is_explained = any(not ABOUT_STAND_IN.search(each) and not is_unknown_class({"message": each}) for each in sure)
        return sure, others if is_explained else [*others, *refused]


def _get(class_name: str, properties: str | Sequence[str] | None = None) -> GetBuilder:
    return GetBuilder(class_name, properties, None)


def _aggregate(class_name: str) -> AggregateBuilder:
    return AggregateBuilder(class_name, None)


def _raw(gql_query: str) -> QueryText:
    query = QueryText(gql_query)
    query.ast()  # raises for a wrong syntax
    return query


def _delete_objects(class_name: str, where: Where) -> GetBuilder:
    refuse_misspelled_keys(where)
    return _get(class_name, "__typename").with_where(where)


_STARTS: dict[str, Callable[..., Any]] = {
    "get": _get,
    "aggregate": _aggregate,
    "raw": _raw,
    "delete_objects": _delete_objects,
}


class Replay:
    """The replay of one query on one way. `is_whole` and `is_checked` say how much of it was written out."""

    def __init__(self, trace: Trace, judge: Judge) -> None:
        self.problems: list[Problem] = []
        self.is_whole, self.is_checked = True, False
        self.builder: Any = None
        self._judge, self._numbers, self._hides_syntax = judge, count(1), False
        start, *steps = trace.steps
        if start.name == "multi_get":
            self._replay_several(start)
            return
        if start.name == "delete_objects":
            keywords = {key: value for key, value in start.keywords.items() if key in {"class_name", "where"}}
            start = Step(start.name, start.args[:2], keywords, start.place)
        # A builder that was sent, or given to unknown code, is used again with new clauses: each use is one query.
        ends = [index for index, step in enumerate(steps) if step.name in SENDS or not step.name]
        for first, end in zip([0, *(index + 1 for index in ends)], [*ends, len(steps)], strict=True):
            if first == 0 or first < end:
                is_sent = start.name in {"raw", "delete_objects"} or (end < len(steps) and steps[end].name in SENDS)
                self.is_whole &= is_sent
                self._replay(start, steps[first:end], is_complete=first == 0 and start.name != "delete_objects")

    def _replay(self, start: Step, steps: Sequence[Step], *, is_complete: bool) -> None:
        builder = self._call(_STARTS[start.name], start)
        if builder is None:
            return
        states = [(start, builder)]
        for index, step in enumerate(steps):
            builder = builder.copy()
            method = getattr(builder, step.name, None)
            if not callable(method) or not _returns_builder(method):
                self._unknown_method(builder, step)
                break
            if self._call(method, step, may_conflict=is_complete and len(states) > index) is not None:
                states.append((step, builder))
        self.builder = builder
        filters = [step for step in steps if step.name == "with_where" and step.args]
        keeping = [later for earlier, later in pairwise(filters) if _has_operand(later.args[0], earlier.args[0])]
        self.problems = [each for each in self.problems if each.step not in keeping or _REPLACED not in each.message]
        # Clauses that are missing here may be in a computed part, or in code that is not followed.
        errors = self._errors(builder, is_complete=is_complete and self.is_whole)
        for message in errors:
            step = next((step for step, state in states if message in self._errors(state, is_complete=True)), start)
            self.problems.append(Problem(step, message))

    def _errors(self, builder: Any, *, is_complete: bool) -> list[str]:
        is_text = hasattr(builder, "text")  # its holes are all that is missing
        try:
            errors = self._judge.errors(builder, is_complete=is_complete or is_text)
        except QueryAttributeError as error:  # it selects nothing
            fork = builder.copy()
            fork = fork.with_meta_count() if isinstance(fork, AggregateBuilder) else fork.with_additional("id")
            errors = [*self._judge.errors(fork, is_complete=False), *([str(error)] if is_complete else [])]
        except _ERRORS as error:
            errors = [str(error)]
        if self._hides_syntax:
            errors = [error for error in errors if _ABOUT_A_NAME.search(error) or "needs the GraphQL API" in error]
        return [error for error in errors if not ABOUT_STAND_IN.search(error)]

    def _unknown_method(self, builder: Any, step: Step) -> None:
        from weaviate.classes.queries import TypedAggregate, TypedGet

        self.is_whole = False
        known = {*dir(builder), *dir(TypedGet), *dir(TypedAggregate)}
        if step.name not in known:  # a computed class may be a typed one
            hint = did_you_mean(step.name, [name for name in dir(builder) if name[0] != "_"])
            self.problems.append(Problem(step, f"{type(builder).__name__} has no method {step.name}{hint}"))

    def _replay_several(self, start: Step) -> None:
        """Check the names of the queries of `multi_get`. The queries are checked where they start."""
        arguments = [*start.args, *start.keywords.values()]
        given = [item for argument in arguments if is_list_or_tuple(argument) for item in argument]
        traces = [item for item in given if isinstance(item, Trace)]
        parts = [Replay(Trace([*trace.steps, Step("do", [], {})]), self._judge) for trace in traces]
        self.is_checked = bool(parts)
        self.is_whole = bool(parts) and len(parts) == len(given) and all(part.is_whole for part in parts)
        if self.is_whole:
            try:
                MultiGetBuilder([part.builder for part in parts], None)
            except _ERRORS as error:
                self.problems.append(Problem(start, str(error)))

    def _call(self, method: Callable[..., Any], step: Step, *, may_conflict: bool = True) -> Any:
        """Return the result of a call with stand-ins, None if it fails or can't be made.

        A computed value may be None, so a call is wrong only if it also fails without some of them.
        """
        first = StandIns(self._numbers)
        try:
            return self._attempt(method, step, first)
        except NoStandInError:
            failure = None
        except _ERRORS as error:
            failure = error
        holes = range(min(first.holes, _MOST_HOLES))
        for omitted in (each for size in holes for each in combinations(holes, size + 1)):
            try:
                result = self._attempt(method, step, StandIns(self._numbers, omitted))
            except (NoStandInError, *_ERRORS):
                continue
            self.is_whole = False
            return result
        self.is_whole = False
        message = str(getattr(failure, "message", None) or failure or "")
        is_conflict = isinstance(failure, QueryAttributeError)
        is_unsure = first.hides_syntax or (first.holes > _MOST_HOLES and not _ABOUT_A_NAME.search(message))
        if message and not ABOUT_STAND_IN.search(message) and not is_unsure and (may_conflict or not is_conflict):
            self.problems.append(Problem(step, message, is_conflict))
            self.is_checked = True
        return None

    def _attempt(self, method: Callable[..., Any], step: Step, stand_ins: StandIns) -> Any:
        if not is_known([*step.keywords]) or (step.name == "raw" and any(map(is_unknown, step.args))):
            raise NoStandInError
        signature = inspect.signature(method)
        try:
            bound = signature.bind(*step.args, **step.keywords)
        except TypeError as error:
            if len(step.args) > 1 and all(map(is_unknown, step.args)):  # the builder of a typed class may take them
                raise NoStandInError from None
            raise TypeError(f"{step.name}(): {error}") from None
        for name, value in bound.arguments.items():
            parameter = signature.parameters[name]
            types = None if parameter.kind is parameter.VAR_KEYWORD else str(parameter.annotation)
            bound.arguments[name] = stand_ins.entry(name, value, types)
        if "encode" in signature.parameters:  # the file that it names is not opened
            bound.apply_defaults()
            bound.arguments["encode"] = False
        with warnings.catch_warnings(record=True) as caught:
            warnings.simplefilter("ignore")
            warnings.simplefilter("always", UserWarning)
            result = method(*bound.args, **bound.kwargs)
        messages = [str(warning.message) for warning in caught]
        self.problems += [Problem(step, message) for message in messages if not ABOUT_STAND_IN.search(message)]
        self.is_whole &= not stand_ins.hides_names
        self._hides_syntax |= stand_ins.hides_syntax
        self.is_checked |= not (step.args or step.keywords) or not all(
            map(is_unknown, [*step.args, *step.keywords.values()])
        )
        return result


def _has_operand(where: Any, operand: Any) -> bool:
    """Return True if a filter repeats another one, so that replacing that one drops nothing."""
    operands = where.get("operands") if is_object(where) else None
    return is_list_or_tuple(operands) and any(each == operand or _has_operand(each, operand) for each in operands)


def _returns_builder(method: Callable[..., Any]) -> bool:
    return cast("dict[str, Any]", getattr(method, "__annotations__", {})).get("return") == "Self"


# Values of the right type in place of the computed arguments of a query, so that the builder checks all the others.


ABOUT_STAND_IN = re.compile("standin|__typename", re.IGNORECASE)
"""Finds errors that a stand-in has caused. They name its value or its type."""

_SELECTIONS = frozenset({"field", "gql_query", "properties"})
_NAMES = _SELECTIONS | {"class_name", "path"}
_ALIASES = {"str": "String", "Media": "String", "int": "Int", "float": "Float", "bool": "Boolean"}


class NoStandInError(Exception):
    """Nothing can take the place of a computed value."""


class _StandInText(str):
    __slots__ = ()


class _StandInInt(int):
    pass


class _StandInFloat(float):
    pass


class StandIns:
    """Fills the holes in the arguments of one call. Those whose numbers are in `omitted` become None."""

    def __init__(self, numbers: Iterator[int], omitted: Collection[int] = ()) -> None:
        self._numbers, self._omitted = numbers, omitted
        self.holes = 0
        self.hides_names = False
        """True if a class, a property, a filter or a whole dict is computed, not only a value."""
        self.hides_syntax = False
        """True if a part of a GraphQL text is computed, outside of its strings."""

    def entry(self, key: str, value: Any, types: str | None = None) -> Any:
        """Fill an argument or an entry of a dict. `types` is an annotation; by default, the generated tables say."""
        if is_unknown(value):
            self.holes += 1
            if self.holes - 1 in self._omitted:
                return None
        return self._filled(key, value, types or _types_of_keys().get(key, "String"))

    def _filled(self, key: str, value: Any, types: str) -> Any:
        if is_unknown(value):
            return self._stand_in(key, types)
        if isinstance(value, Computed):
            self.hides_names |= key in _NAMES
            self.hides_syntax |= key in _SELECTIONS and HOLE in re.sub(STRING_OR_COMMENT, "", value)
            return _StandInText(value.replace(HOLE, self._word()))
        if is_list_or_tuple(value):
            item = "Float" if "Vector" in types else re.sub(r"Sequence|[\[\]]", "", types)
            items = [self._filled(key, each, item) for each in value]
            return tuple(items) if isinstance(value, tuple) else items
        if not is_object(value):
            return value
        try:
            # The operator decides which keys a filter needs.
            if any(isinstance(name, Computed) for name in value) or is_unknown(value.get("operator")):
                raise NoStandInError  # noqa: TRY301
            return {name: self.entry(name, item) for name, item in value.items()}
        except NoStandInError:
            if "Where" not in types:
                raise
            return self._stand_in(key, types)

    def _stand_in(self, key: str, types: str) -> Any:
        self.hides_names |= key in _NAMES or "Where" in types or "AnyDict" in types
        if key in _SELECTIONS and key != "gql_query":
            return "__typename"
        number = next(self._numbers)
        by_type: dict[str, Any] = {name: choices[0] for name, choices in default_checker().tables.ENUMS.items()} | {
            "String": _StandInText(self._word()),
            "Int": _StandInInt(number),
            "Float": _StandInFloat(1 / (1 + number)),
            "Boolean": True,
            "Vector": [0.5],
            "UUID": "00000000-0000-0000-0000-000000000001",
            "Where": {"path": [self._word()], "operator": "Equal", "valueText": self._word()},
        }
        for name in re.split(r"\s*\|\s*", types):
            if (inner := re.fullmatch(r"(?:Sequence)?\[(\w+)\]", name)) is not None:
                return [self._stand_in(key, inner[1])]
            if _ALIASES.get(name, name) in by_type:
                return by_type[_ALIASES.get(name, name)]
        raise NoStandInError

    def _word(self) -> str:
        """Return a name that no other stand-in has, so that two computed filters or aliases differ."""
        return f"standIn{next(self._numbers)}"


@cache
def _types_of_keys() -> dict[str, str]:
    """Return the type of each key of any input. Where inputs differ, an error names the stand-in."""
    tables = default_checker().tables
    inputs = [item for name in sorted(tables.INPUTS, reverse=True) for item in tables.INPUTS[name].items()]
    types = {key: type_.replace("!", "") for key, type_ in inputs}
    types = {key: tables.SCALARS.get(type_, type_) for key, type_ in types.items()} | {"id": "UUID", "vector": "Vector"}
    return types | {key: types[plain].rpartition("|")[2] for key, plain in VALUE_KEYS.items() if key != plain}
