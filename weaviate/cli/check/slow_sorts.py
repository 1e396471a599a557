"""Find the ascending sorts for which the workaround makes the server read every match, for lack of an index."""

from __future__ import annotations

import ast
from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING

from weaviate._core.arguments import release_numbers
from weaviate._query.class_request import ClassRequest, merged_roots
from weaviate._query.conditions import property_of, sort_key
from weaviate._query.staged_query import INVALID_QUERY
from weaviate._query.workarounds.sorts import AscendingSort
from weaviate.cli.check.known_values import BuilderCall, Trace, is_known
from weaviate.cli.check.project_files import ParsedFile, Project, Scope
from weaviate.cli.check.query_calls import SENDS
from weaviate.cli.check.replay import Judge, class_argument, replay_with_default
from weaviate.cli.check.ways import Way

if TYPE_CHECKING:
    from weaviate.cli.check.model_fields import ModelCheck

_NOTE = (
    "the ascending sort by {}.{} makes the server read every match, which is slow in a large class. {} "
    'See "Slow queries" in docs/reference/server-faults.md.'
)
_FILTERS = frozenset({"and_where", "with_where"})
_WITHOUT_EFFECT = frozenset(
    {"count", "into", "with_additional", "with_generate", "with_limit", "with_offset", "with_rerank"}
)
"""The calls that don't change what a sort reads, so their arguments may be unknown."""


class SlowSorts:
    """Rebuilds sorted queries, and asks `AscendingSort` about them. A query with an unknown clause gets no note."""

    def __init__(self, project: Project, judge: Judge, models: ModelCheck) -> None:
        self._project = project
        self._judge = judge
        self._models = models

    def notes(self, way: Way) -> Iterator[tuple[tuple[ParsedFile, ast.Call], str]]:
        """Yield (place, text) for each slow sort on one execution path. Without a schema, there are none."""
        if (classes := self._judge.classes) is None:
            return
        release = release_numbers(classes.meta.get("version", ""))
        for trace in way.traces:
            place = next((step.place for step in trace.steps if _may_sort(step)), None)
            if place is None:
                continue
            for request in self._requests(way, trace):
                definition = classes.definitions.get(request.class_name, {})
                if advice := AscendingSort.advice_if_slow(request, definition, release):
                    yield place, _NOTE.format(request.class_name, property_of(request.keys[0]), advice)

    def _requests(self, way: Way, trace: Trace) -> list[ClassRequest]:
        """Return the request for each class of a query, or none if the query is wrong or partly unknown."""
        source, call = way.goal.source, way.goal.call
        start, *clauses = trace.steps
        if start.name == "get":
            class_name = self._models.typed_class_name(source, call) or class_argument(start)
            start = replace(start, args=[class_name, "__typename"], keywords={})
            clauses = self._untyped(_until_sent(clauses))
        if not all(is_known([step.args, step.keywords]) for step in clauses if step.name == "with_sort"):
            return []
        replay = replay_with_default(Trace([start, *clauses]), self._judge, self._project)
        if replay.builder is None or replay.problems or not replay.is_whole:
            return []
        try:
            _, classes = merged_roots(replay.builder.ast(), {}, None)
        except INVALID_QUERY:
            return []
        required = self._models.required_names(source, call)
        return [replace(request, required=required) for _, request in classes]

    def _untyped(self, clauses: Sequence[BuilderCall]) -> list[BuilderCall]:
        """Return the clauses with a dict for a typed ascending sort, and without typed filters on other properties."""
        sorts = {step: name for step in clauses if step.name == "with_sort" and (name := self._ascending_by(step))}
        untyped: list[BuilderCall] = []
        for step in clauses:
            if step in sorts:
                untyped.append(replace(step, args=[sort_key(sorts[step])]))
            elif not (sorts and self._filters_by_others(step, {*sorts.values()})):
                untyped.append(step)
        return untyped

    def _ascending_by(self, step: BuilderCall) -> str | None:
        """Return "price" for `with_sort(Offer.price.asc())`, and None for any other kind of argument."""
        if (argument := _only_argument(step)) is None:
            return None
        scope, node = argument
        if isinstance(node, (ast.List, ast.Tuple)) and len(node.elts) == 1:
            node = node.elts[0]
        match node:
            case ast.Call(func=ast.Attribute(value=owner, attr="asc")):
                return self._models.property_name(scope, owner)
            case _:
                return None

    def _filters_by_others(self, step: BuilderCall, names: set[str]) -> bool:
        """Return True for a typed filter that is written out, and has no condition on one of these properties."""
        if step.name not in _FILTERS or (argument := _only_argument(step)) is None:
            return False
        scope, node = argument
        filtered = {self._models.property_name(scope, subject) for subject in _subjects(node)}
        return None not in filtered and filtered.isdisjoint(names)


def _may_sort(step: BuilderCall) -> bool:
    texts = (each for each in (*step.args, *step.keywords.values()) if isinstance(each, str))
    return step.name == "with_sort" or (step.name == "raw" and any("sort" in text for text in texts))


def _until_sent(clauses: Sequence[BuilderCall]) -> list[BuilderCall]:
    """Return the calls that matter for a sort, up to the first call that fetches rows."""
    kept: list[BuilderCall] = []
    for step in clauses:
        if step.name in _WITHOUT_EFFECT:
            continue
        if step.name in SENDS:
            return [*kept, BuilderCall("do", [], {})]
        kept.append(step)
    return kept


def _only_argument(step: BuilderCall) -> tuple[Scope, ast.expr] | None:
    if step.place is None:
        return None
    source, call = step.place
    return (source.scope_of(call), call.args[0]) if len(call.args) == 1 else None


def _subjects(node: ast.expr) -> list[ast.expr]:
    """Return what each condition of a typed filter is about, such as `Offer.price` for `Offer.price > 5`."""
    match node:
        case ast.BinOp(left=left, right=right):
            return [*_subjects(left), *_subjects(right)]
        case ast.UnaryOp(operand=operand):
            return _subjects(operand)
        case ast.Compare(left=subject) | ast.Call(func=ast.Attribute(value=subject)):
            return [subject]
        case _:
            return [node]
