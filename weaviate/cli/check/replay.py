"""Replay a query's recorded calls on the real builder, and collect errors from the builder, translation and schema."""

from __future__ import annotations

import inspect
import re
import warnings
from annotationlib import Format, get_annotations
from collections.abc import Callable, Collection, Iterator, Sequence
from dataclasses import dataclass, field, replace
from functools import cache
from itertools import combinations, count
from typing import TYPE_CHECKING, Any

from graphql import DocumentNode, GraphQLError

from weaviate._core.arguments import class_name_of
from weaviate._core.definitions import omit
from weaviate._core.hints import did_you_mean
from weaviate._query.class_request import merged_roots
from weaviate._query.search_depth import depth_searches
from weaviate.cli.check.bounds import spend
from weaviate.cli.check.known_values import HOLE, BuilderCall, Computed, Trace, computed, is_known, is_unknown
from weaviate.cli.check.project_files import Project
from weaviate.cli.check.query_calls import SENDS, TYPED_SENDS
from weaviate.cli.check.query_rules import CURSOR_CONFLICT, cursor_errors, missing_name, name_errors
from weaviate.connect.repeatable import STRING_OR_COMMENT
from weaviate.exceptions import GraphQLRequiredError, QueryAttributeError, WeaviateBaseError
from weaviate.gql.aggregate import AggregateBuilder
from weaviate.gql.argument_checker import default_checker
from weaviate.gql.document import print_node
from weaviate.gql.execute import QueryText
from weaviate.gql.get import GetBuilder
from weaviate.gql.multi_get import MultiGetBuilder
from weaviate.gql.validation import ServerClasses, without_depths
from weaviate.gql.where import VALUE_KEYS
from weaviate.search.graphql_errors import is_unknown_class
from weaviate.search.introspection import is_introspection
from weaviate.search.translation import Translation
from weaviate.types import is_list_or_tuple, is_object

if TYPE_CHECKING:
    from weaviate.gql.argument_checker import Where

_ERRORS = (WeaviateBaseError, GraphQLError, KeyError, TypeError, ValueError)
_ABOUT_A_NAME = re.compile("Cannot query field|Unknown (argument|type)|is not defined|has no (property|key)")
_MOST_HOLES = 5
_STEPS_OF_A_CALL = 10

ABOUT_STAND_IN = re.compile("standin|__typename", re.IGNORECASE)
"""Matches error messages that a placeholder (a stand-in) caused. These messages name its value or its type."""

_STEPS_OF_AN_ENTRY = 10
"""The steps that each argument costs. They pay in advance for the builder's work, which is not counted."""
_SELECTIONS = frozenset({"field", "gql_query", "properties"})
_NAMES = {
    "class_name": "the class",
    "gql_query": "a part of the text",
    **dict.fromkeys(("field", "path", "properties"), "a property"),
}
_BY_VECTOR_NAME = {"vectors": "Vector", "weights": "Float"}
"""The type of the values in the dicts whose keys are names of vectors."""
_ALIASES = {"str": "String", "Media": "String", "int": "Int", "float": "Float", "bool": "Boolean"}


@dataclass(frozen=True)
class Problem:
    """A mistake in a builder call. `is_conflict` is True if it clashes with another call, such as a second search."""

    step: BuilderCall
    message: str
    is_conflict: bool = False


@dataclass
class Judge:
    """Validates built queries against the schema and the translation to search messages, and caches the results.

    `may_have_tenant` is True if the program may set a tenant on a client, so a missing tenant is not an error.
    `may_embed` is True if it may pass `embed` to a client, so `nearText` needs no vectorizer.
    """

    classes: ServerClasses | None = None
    may_have_tenant: bool = False
    defined_properties: frozenset[str] = frozenset()
    may_embed: bool = False
    _known: dict[str, tuple[list[str], list[str]]] = field(default_factory=dict[str, Any])

    def errors(self, query: Any, *, is_complete: bool) -> list[str]:
        """Return the error messages for a query.

        If `is_complete` is False, other code may add clauses. Then errors that a clause could fix are left out.
        """
        text = query.build() if isinstance(query, QueryText) else print_node(query.ast())
        spend(len(text) // (_STEPS_OF_A_CALL if text in self._known else 1))
        if text not in self._known:
            self._known[text] = self._errors(query.ast())
        sure, if_complete = self._known[text]
        return [*sure, *if_complete] if is_complete else sure

    def _errors(self, document: DocumentNode) -> tuple[list[str], list[str]]:
        found = [*cursor_errors(document)]
        if self.classes is not None:
            found += self.classes.errors(document, embeds=self.may_embed)
            found += name_errors(document, self.classes.definitions, self.defined_properties)
        sure = [error for error in found if "use with_tenant" not in error]
        others = [] if self.may_have_tenant else [error for error in found if error not in sure]
        try:
            refused = [] if is_introspection(document) else _refusals(document)
        except GraphQLRequiredError as error:
            return [*sure, re.sub(r"^\w*[sS]tandIn\w*", "Get", str(error))], others
        except _ERRORS as error:
            # An aggregate's keywords become a filter before the translation, which takes the server's classes.
            refused = [] if str(error).endswith("has no key 'bm25'") else [str(error)]
        # The schema says the same in other words, but nothing about the inside of an unknown class.
        is_explained = any(not ABOUT_STAND_IN.search(each) and not is_unknown_class({"message": each}) for each in sure)
        return sure, others if is_explained else [*others, *refused]


def _refusals(document: DocumentNode) -> list[str]:
    """Return the reasons why a query can't be sent. Raises the errors of the builders and of the translation."""
    _, classes = merged_roots(document, {}, None)
    depth_searches(classes)
    return [*map(str, Translation(without_depths(document)).refusals())]


def _get(class_name: str, properties: str | Sequence[str] | None = None) -> GetBuilder:
    return GetBuilder(class_name, properties, None)


def _aggregate(class_name: str) -> AggregateBuilder:
    return AggregateBuilder(class_name, None)


def _raw(gql_query: str) -> QueryText:
    query = QueryText(gql_query)
    query.ast()  # raises for a wrong syntax
    return query


def _delete_objects(class_name: str, where: Where) -> GetBuilder:
    return _get(class_name, "__typename").with_where(where)


_STARTS: dict[str, Callable[..., Any]] = {
    "get": _get,
    "aggregate": _aggregate,
    "raw": _raw,
    "delete_objects": _delete_objects,
}


def class_argument(start: BuilderCall) -> Any:
    """Return the class that the first call of a query names."""
    return start.args[0] if start.args else start.keywords.get("class_name")


def _misplaced_sends(start: BuilderCall, steps: Sequence[BuilderCall]) -> list[Problem]:
    """Report `first`, `count` and `page` on a query that lacks them."""
    if start.name == "get" and is_unknown(class_argument(start)):  # a computed class may be a typed one
        return []
    return [
        Problem(step, f"this query has no method {step.name}: use do(), or a typed class as in query.get(Article)")
        for step in steps
        if step.name in TYPED_SENDS
    ]


def replay_with_default(trace: Trace, judge: Judge, project: Project) -> Replay:
    """Replay a query. For a class name such as `os.getenv("INDEX", "Note")`, check it against the default class.

    If the query has fewer problems with some other class of the schema, it is replayed with an unknown class, and not
    with that other class.

    When every problem is a missing property, only classes whose names are string literals in the program are tried.
    Otherwise all classes are tried, because generic code has options, such as a tenant or a search, that the default
    class does not support.
    """
    start = trace.steps[0]
    given = class_argument(start)
    default, classes = getattr(given, "default", None), judge.classes.definitions if judge.classes else {}
    if not default or start.name == "raw" or class_name_of(default) not in classes:
        return Replay(trace, judge)

    def replay_as(name: str) -> Replay:
        changes: Any = (
            {"args": [name, *start.args[1:]]} if start.args else {"keywords": start.keywords | {"class_name": name}}
        )
        return Replay(Trace([replace(start, **changes), *trace.steps[1:]]), judge)

    replay = replay_as(default)
    is_about_names = all(missing_name(problem.message) for problem in replay.problems)
    others = [name for name in classes if not is_about_names or name in project.quoted_words] if replay.problems else []
    if any(len(replay_as(name).problems) < len(replay.problems) for name in others):
        return Replay(trace, judge)
    return replay


def for_typed_class(trace: Trace, name: str) -> Trace:
    """Convert the recorded query of a typed class to a query on the class name `name`, so its clauses are checked.

    The selected properties are treated as unknown, because type checkers already check them.
    """
    start, *clauses = trace.steps
    steps = [_without_typed_tuple(step) for step in clauses]
    if start.name == "get":
        steps = [replace(step, name="do") if step.name in TYPED_SENDS else step for step in steps]
        return Trace([BuilderCall("get", [name, computed()], {}, start.place), *steps])
    return Trace(
        [BuilderCall("aggregate", [name], {}, start.place), BuilderCall("with_fields", [computed()], {}), *steps]
    )


def _without_typed_tuple(step: BuilderCall) -> BuilderCall:
    """Return the call, with an unknown argument if it is `with_additional` with a tuple that has an unknown item.

    Typed queries take a tuple of additional values, which the untyped builder would reject. It takes only a tuple of
    two dicts.
    """
    given = step.args[0] if step.name == "with_additional" and len(step.args) == 1 else None
    if is_list_or_tuple(given) and isinstance(given, tuple) and any(map(is_unknown, given)):
        return replace(step, args=[computed(given)])
    return step


class Replay:
    """Replays the recorded calls of one query on the real builder, for one execution path.

    `problems` has the mistakes that were found. `reasons` explain why parts of the query could not be checked.
    """

    def __init__(self, trace: Trace, judge: Judge) -> None:
        self.problems: list[Problem] = []
        self.reasons: list[str] = []
        self.is_checked = False
        self.builder: Any = None
        self._judge, self._numbers, self._hides_syntax = judge, count(1), False
        start, *steps = trace.steps
        self.problems += _misplaced_sends(start, steps)
        if start.name == "multi_get":
            self._replay_several(start)
            return
        if start.name == "delete_objects":
            keywords = {key: value for key, value in start.keywords.items() if key in {"class_name", "where"}}
            start = BuilderCall(start.name, start.args[:2], keywords, start.place)
        # A builder that was sent, or given to unknown code, is used again with new clauses: each use is one query.
        ends = [index for index, step in enumerate(steps) if step.name in SENDS or not step.name]
        for first, end in zip([0, *(index + 1 for index in ends)], [*ends, len(steps)], strict=True):
            if first == 0 or first < end:
                is_sent = start.name in {"raw", "delete_objects"} or (end < len(steps) and steps[end].name in SENDS)
                self.reasons += [] if is_sent else ["other code may finish it"]
                self._replay(start, steps[first:end], is_complete=first == 0 and start.name != "delete_objects")

    @property
    def is_whole(self) -> bool:
        """True if the whole query was checked: only plain values were unknown, and no class, property or clause."""
        return not self.reasons

    def _replay(self, start: BuilderCall, steps: Sequence[BuilderCall], *, is_complete: bool) -> None:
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
            elif step.name == "with_generate" and "provider" in step.keywords:
                # The provider may be one of a newer server. The prompts can be checked without it.
                prompts = replace(step, keywords=omit(step.keywords, "provider", "model", "options"))
                if self._call(method, prompts, may_conflict=False) is not None:
                    states.append((step, builder))
        self.builder = builder
        # Clauses that are missing here may be in a computed part, or in code that is not followed.
        errors = self._errors(builder, is_complete=is_complete and self.is_whole)
        for message in errors:
            if message.startswith(CURSOR_CONFLICT) and self._add_cursor_conflict(message, steps):
                continue
            step = next((step for step, state in states if message in self._errors(state, is_complete=True)), start)
            self.problems.append(Problem(step, message))

    def _add_cursor_conflict(self, message: str, steps: Sequence[BuilderCall]) -> bool:
        """Record that `with_after` conflicts with a filter, sort or offset. Return False if `with_after` is not called.

        Nothing is recorded if the conflicting argument is unknown, because callers may avoid the conflict, for example
        with an offset of 0. Without `with_after`, the cursor comes from a raw GraphQL text.
        """
        name = message.removeprefix(CURSOR_CONFLICT).partition(":")[0]
        cursors = [step for step in steps if step.name == "with_after"]
        given = [value for step in steps if step.name.endswith(name) for value in (*step.args, *step.keywords.values())]
        if cursors and not all(map(is_unknown, given)):
            self.problems.append(Problem(cursors[-1], message, is_conflict=True))
        return bool(cursors)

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

    def _unknown_method(self, builder: Any, step: BuilderCall) -> None:
        from weaviate.classes.queries import TypedAggregate, TypedGet

        self.reasons.append(f"{step.name} is not followed")
        known = {*dir(builder), *dir(TypedGet), *dir(TypedAggregate)}
        if step.name not in known:  # a computed class may be a typed one
            hint = did_you_mean(step.name, [name for name in dir(builder) if name[0] != "_"])
            self.problems.append(Problem(step, f"{type(builder).__name__} has no method {step.name}{hint}"))

    def _replay_several(self, start: BuilderCall) -> None:
        """Check that the queries in a `multi_get` can be combined, with distinct names.

        The content of each query is checked separately, where the query starts.
        """
        arguments = [*start.args, *start.keywords.values()]
        given = [item for argument in arguments if is_list_or_tuple(argument) for item in argument]
        traces = [item for item in given if isinstance(item, Trace)]
        parts = [Replay(Trace([*trace.steps, BuilderCall("do", [], {})]), self._judge) for trace in traces]
        self.is_checked = bool(parts)
        if not parts or len(parts) < len(given) or not all(part.is_whole for part in parts):
            self.reasons.append("its queries are not written out")
        if self.is_whole:
            try:
                MultiGetBuilder([part.builder for part in parts], None)
            except _ERRORS as error:
                self.problems.append(Problem(start, str(error)))

    def _call(self, method: Callable[..., Any], step: BuilderCall, *, may_conflict: bool = True) -> Any:
        """Call a builder method with placeholders for unknown arguments. Return None if it fails or can't be called.

        An unknown value may be None at run time, so a problem is recorded only if the call also fails with None in
        place of some unknown values.
        """
        first = StandIns(self._numbers)
        try:
            return self._attempt(method, step, first)
        except NoStandInError:
            failure = None
        except _ERRORS as error:
            failure = error
        is_unknown_key = "has no key" in str(failure)  # only None would get past it, and then has no effect either
        holes = range(0 if is_unknown_key else min(first.holes, _MOST_HOLES))
        for omitted in (each for size in holes for each in combinations(holes, size + 1)):
            try:
                result = self._attempt(method, step, StandIns(self._numbers, omitted))
            except (NoStandInError, *_ERRORS):
                continue
            self.reasons.append(f"an argument of {step.name} is computed")
            return result
        message = str(getattr(failure, "message", None) or failure or "")
        is_conflict = isinstance(failure, QueryAttributeError)
        is_unsure = first.hides_syntax or (first.holes > _MOST_HOLES and not _ABOUT_A_NAME.search(message))
        if message and not ABOUT_STAND_IN.search(message) and not is_unsure and (may_conflict or not is_conflict):
            self.problems.append(Problem(step, message, is_conflict))
            self.is_checked = True
            self.reasons.append(f"the builder refuses {step.name}")
        else:
            self.reasons.append(f"an argument of {step.name} is computed")
        return None

    def _attempt(self, method: Callable[..., Any], step: BuilderCall, stand_ins: StandIns) -> Any:
        if not is_known([*step.keywords]) or (step.name == "raw" and any(map(is_unknown, step.args))):
            raise NoStandInError
        spend(_STEPS_OF_A_CALL)
        signature = inspect.signature(method, annotation_format=Format.STRING)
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
        self.reasons += [f"{each} is computed" for each in stand_ins.hidden]
        self._hides_syntax |= stand_ins.hides_syntax
        self.is_checked |= not (step.args or step.keywords) or not all(
            map(is_unknown, [*step.args, *step.keywords.values()])
        )
        return result


def _returns_builder(method: Callable[..., Any]) -> bool:
    return get_annotations(method, format=Format.STRING).get("return", "").startswith("Self")


# Replace a query's unknown arguments with placeholders of the right type, so that the builder can check the rest.


class NoStandInError(Exception):
    """No placeholder is available for an unknown argument, so the call can't be replayed."""


class _StandInText(str):
    __slots__ = ()


class _StandInInt(int):
    pass


class _StandInFloat(float):
    pass


class StandIns:
    """Replaces the unknown values in the arguments of one call with placeholders (stand-ins) of the right type.

    Unknown arguments and dict entries are numbered from 0. If the number is in `omitted`, the value becomes None.
    """

    def __init__(self, numbers: Iterator[int], omitted: Collection[int] = ()) -> None:
        self._numbers, self._omitted = numbers, omitted
        self.holes = 0
        self.hidden: list[str] = []
        """Descriptions of the unknown parts that limit the check, such as "the class", "a property" or "a filter"."""
        self.hides_syntax = False
        """True if a part of a GraphQL text is computed, outside of its strings."""

    def entry(self, key: str, value: Any, types: str | None = None) -> Any:
        """Return the value of an argument or dict entry, with its unknown parts replaced by placeholders.

        `types` is the parameter's type annotation. By default, the type of `key` in the generated tables is used.
        """
        spend(_STEPS_OF_AN_ENTRY)
        if is_unknown(value):
            self.holes += 1
            if self.holes - 1 in self._omitted:
                return None
        return self._filled(key, value, types or _types_of_keys().get(key, "String"))

    def _filled(self, key: str, value: Any, types: str) -> Any:
        if is_unknown(value):
            return self._stand_in(key, types)
        if isinstance(value, Computed):
            self.hidden += [_NAMES[key]] if key in _NAMES else []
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
            if key == "weights" and "ByName" in types and any(map(is_list_or_tuple, value.values())):
                raise NoStandInError  # noqa: TRY301 - a placeholder can't have the right number of query vectors
            return {name: self.entry(name, item, _BY_VECTOR_NAME.get(key)) for name, item in value.items()}
        except NoStandInError:
            if "Where" not in types:
                raise
            return self._stand_in(key, types)

    def _stand_in(self, key: str, types: str) -> Any:
        if key in _NAMES or "Where" in types or "AnyDict" in types:
            self.hidden.append(_NAMES.get(key) or ("a filter" if "Where" in types else "a dict"))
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
        """Return a unique placeholder name, so that two unknown filters or aliases don't look equal."""
        return f"standIn{next(self._numbers)}"


@cache
def _types_of_keys() -> dict[str, str]:
    """Return the type of each key of all GraphQL input objects, in one dict.

    A key may have different types in different inputs. A wrong choice causes an error that names the placeholder, and
    such errors are ignored.
    """
    tables = default_checker().tables
    inputs = [item for name in sorted(tables.INPUTS, reverse=True) for item in tables.INPUTS[name].items()]
    types = {key: type_.replace("!", "") for key, type_ in inputs}
    types = {key: tables.SCALARS.get(type_, type_) for key, type_ in types.items()} | {"id": "UUID", "vector": "Vector"}
    return types | {key: types[plain].rpartition("|")[2] for key, plain in VALUE_KEYS.items() if key != plain}
