"""The ways through the branches around a query, and which of them a program surely can take."""

from __future__ import annotations

import ast
from dataclasses import dataclass, field
from functools import cached_property
from typing import TYPE_CHECKING, TypeAlias

from weaviate.cli.check.bounds import spend
from weaviate.cli.check.known_values import causes_of
from weaviate.cli.check.project_files import EXITS, name_of

if TYPE_CHECKING:
    from collections.abc import Callable, Collection, Hashable, Mapping, Sequence

    from weaviate.cli.check.known_values import Cause, Trace
    from weaviate.cli.check.project_files import Source

Branch: TypeAlias = "tuple[Hashable, bool]"
"""A test and its result."""

_MOST_WAYS, _MOST_ROUNDS = 64, 60
_STEPS_OF_A_TEST = 15
_FORKS = (ast.If, ast.IfExp, ast.Match)
_OPPOSITES: dict[type[ast.cmpop], type[ast.cmpop]] = {ast.IsNot: ast.Is, ast.NotEq: ast.Eq, ast.NotIn: ast.In}


class TooLongError(Exception):
    """There are too many ways, or one has too many statements."""


@dataclass
class Goal:
    """The call that starts a query. Ways to it begin in its own function, or in the one that has `caller`."""

    source: Source
    call: ast.Call
    caller: ast.Call | None = None
    for_tests: set[Cause] = field(default_factory=set["Cause"])
    """The statements of long blocks that may decide a test on some way."""

    @cached_property
    def around(self) -> set[ast.AST]:
        """The calls, and all nodes that contain them."""
        return {node for call in (self.call, self.caller or self.call) for node in (call, *self.source.ancestors(call))}


class Way:
    """One way to a goal and beyond it. `given` has the results of some tests; the others hold at first."""

    def __init__(self, goal: Goal, followed: set[Cause], given: Mapping[Hashable, bool]) -> None:
        self.goal, self.around = goal, goal.around
        self.traces: list[Trace] = []
        self.needs: dict[Cause, set[Cause]] = {}
        """For each call, the others that must be followed with it."""
        self.passed_over: set[Cause] = set()
        """The statements of long blocks that this way did not follow, although they bind a name that it has read."""
        self.results: dict[Hashable, bool] = {}
        self.open: list[Hashable] = []
        """The tests whose other result is still to be taken."""
        self.written: set[Branch] = set()
        """The branches on this way that have code, unlike a missing `else`."""
        self.tested: set[str] = set()
        """The strings in the tests on this way, as in `if client.schema.exists("Draft")`."""
        self.subjects: dict[Hashable, set[str]] = {}
        self.followed, self._given = followed, given
        self._origins: dict[str, ast.AST] = {}

    def follows(self, cause: Cause) -> bool:
        """Return True if a name is to be looked up, or a statement or call to be entered."""
        return cause in self.followed or cause in self.around

    def note_query(self, trace: Trace) -> None:
        """Keep a query if it starts at the call of this way."""
        if trace.steps[0].place == (self.goal.source, self.goal.call):
            self.traces.append(trace)

    def note_binding(self, name: str, origin: ast.AST) -> None:
        """Note where a variable got its value."""
        self._origins[name] = origin

    def decide(self, node: ast.If | ast.IfExp) -> bool | None:
        """Return whether an unknown test holds on this way, None if that does not matter to the query so far."""
        spend(_STEPS_OF_A_TEST)
        test, is_negated = _positive(node.test)
        names = [inner.id for inner in ast.walk(test) if isinstance(inner, ast.Name)]
        key = (ast.dump(test), *map(self._origins.get, names))
        sides = {True: node.body, False: node.orelse}
        blocks: dict[bool, Sequence[ast.AST]] = {k: v if isinstance(v, list) else [v] for k, v in sides.items()}
        if key not in self.results:
            only = self._only_side(node, blocks)
            has_exit = any(isinstance(block[-1], EXITS) for block in blocks.values() if block)
            if only is None and not has_exit and not self.follows(node):
                return None
            self._take(key, test, None if only is None else only != is_negated)
        holds = self.results[key] != is_negated
        if blocks[holds]:
            self.written.add((key, self.results[key]))
        return holds

    def choose(self, node: ast.AST, subject: ast.expr | None = None) -> bool:
        """Return whether this way takes a case of `match`, or the second round of a loop."""
        if node not in self.results:
            self._take(node, subject, True if subject and node in self.around else None)
        if self.results[node]:
            self.written.add((node, True))
        return self.results[node]

    def _only_side(self, node: ast.AST, blocks: Mapping[bool, Sequence[ast.AST]]) -> bool | None:
        """Return the side that has the query, or the other one of a side that raises or leaves before the query."""
        parents = self.goal.source.parents
        siblings = [each for each in self.around if node in parents and parents.get(each) is parents[node]]
        is_before = any(_position(each) > _position(node) for each in siblings)
        for side, block in blocks.items():
            if not self.around.isdisjoint(block):
                return side
        for side, block in blocks.items():
            if block and isinstance(block[-1], EXITS if is_before else ast.Raise):
                return not side
        return None

    def _take(self, key: Hashable, test: ast.expr | None, only: bool | None) -> None:
        self.results[key] = self._given.get(key, True) if only is None else only
        self.subjects[key] = set() if test is None else self._subjects(test, set())
        if only is None and key not in self._given:
            self.open.append(key)

    def _subjects(self, node: ast.AST, seen: set[str]) -> set[str]:
        """Return what a test is about: `mode` for `mode == "a"`, `args.get("year")` for `not args.get("year")`."""
        spend()
        match node:
            case ast.Name(id=name):
                origin = self._origins.get(name)
                is_derived = isinstance(origin, (ast.BoolOp, ast.Compare, ast.UnaryOp, ast.Name, ast.If))
                if origin is None or not is_derived or name in seen:
                    return {name}
                return {name} | self._subjects(getattr(origin, "test", origin), seen | {name})
            case ast.Attribute() | ast.Subscript() | ast.Call(func=ast.Attribute(attr="get")):
                return {ast.unparse(node)}
            case ast.Call(func=function, args=args):
                parts = [function.value] if isinstance(function, ast.Attribute) else args[:1] or [function]
                return self._subjects(parts[0], seen)
            case _:
                return {subject for child in ast.iter_child_nodes(node) for subject in self._subjects(child, seen)}


def _position(node: ast.AST) -> tuple[int, int]:
    return getattr(node, "lineno", 0), getattr(node, "col_offset", 0)


def _positive(test: ast.expr) -> tuple[ast.expr, bool]:
    """Return a test without its negation, and whether it had one."""
    match test:
        case ast.UnaryOp(op=ast.Not()):
            inner, is_negated = _positive(test.operand)
            return inner, not is_negated
        case ast.Compare(ops=[kind]) if type(kind) in _OPPOSITES:
            return ast.Compare(test.left, [_OPPOSITES[type(kind)]()], test.comparators), True
        case _:
            return test, False


def all_ways(goal: Goal, follow: Callable[[Way], object], before: Sequence[Way] = ()) -> list[Way]:
    """Return the ways that reach a goal. `follow` goes one.

    Each round follows what made a part of the query unknown in the round before, until there would be too many ways.
    The ways `before` to the same query save rounds.
    """
    called = getattr(goal.caller, "func", None)
    followed: set[Cause] = {name_of(called) or ""} if called else set()
    followed.update(cause for way in before[:1] for cause in way.followed if not isinstance(cause, _FORKS))
    ways: list[Way] = []
    for _ in range(_MOST_ROUNDS):
        for_tests = len(goal.for_tests)
        try:
            found = _round(goal, followed, follow)
            causes = causes_of([way.traces for way in found])
        except (TooLongError, RecursionError):  # also if a value contains itself, or imports form a cycle
            break
        ways = found
        causes |= {need for way in ways for cause in causes for need in way.needs.get(cause, ())}
        if causes <= followed and len(goal.for_tests) == for_tests:
            break
        forks = [cause for cause in causes - followed if isinstance(cause, _FORKS)]
        forks.sort(key=_position)
        followed = followed | (causes - {*forks[1:]})
    return ways


def _round(goal: Goal, followed: set[Cause], follow: Callable[[Way], object]) -> list[Way]:
    ways = [Way(goal, followed, {})]
    for way in ways:
        if len(ways) > _MOST_WAYS:
            raise TooLongError
        follow(way)
        taken = [*way.results.items()]
        for index, (key, _) in enumerate(taken):
            if key in way.open:
                ways.append(Way(goal, followed, {**dict(taken[:index]), key: False}))
    return [way for way in ways if way.traces]


def is_certain(failing: Collection[Way], reaching: Sequence[Way]) -> bool:
    """Return True if a line is wrong on all ways that reach it, or on all of those through one branch.

    Tests may depend on each other in ways that can't be seen, so a single way proves nothing. But someone wrote each
    branch for a case that occurs. A branch is no proof if its test is about the same thing as one that guards the line.
    """
    if len(failing) == len(reaching):
        return True
    first = reaching[0]
    guards = [key for key in first.results if all(way.results.get(key) == first.results[key] for way in reaching)]
    guarded = {subject for key in guards for subject in first.subjects[key]}
    branches = {branch for way in failing for branch in way.written if not _overlap(guarded, way.subjects[branch[0]])}
    return any(all(way in failing for way in reaching if branch in way.written) for branch in branches)


def _overlap(first: set[str], second: set[str]) -> bool:
    """Return True if two tests have a subject in common, or one is about a part of the other's: `job`, `job.kind`."""
    pairs = (sorted((one, other), key=len) for one in first for other in second)
    return any(f"{long}.".startswith((f"{short}.", f"{short}[")) for short, long in pairs)
