"""Enumerate the execution paths (ways) through the branches around a query, and decide which errors are certain."""

import ast
from collections.abc import Callable, Collection, Hashable, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property

from weaviate.cli.check.bounds import spend
from weaviate.cli.check.known_values import Cause, Trace, causes_of
from weaviate.cli.check.project_files import EXITS, ParsedFile, name_of

type Branch = tuple[Hashable, bool]
"""One side of a condition: the key of the condition, and its result."""

_MOST_WAYS, _MOST_ROUNDS = 64, 60
_STEPS_OF_A_TEST = 15
_FORKS = (ast.If, ast.IfExp, ast.Match)
_OPPOSITES: dict[type[ast.cmpop], type[ast.cmpop]] = {ast.IsNot: ast.Is, ast.NotEq: ast.Eq, ast.NotIn: ast.In}


class TooLongError(Exception):
    """There are too many execution paths to a query, or one path has too many statements."""


@dataclass
class Goal:
    """The query to analyze, identified by the call that starts it.

    Execution paths begin in the function that contains `call`, or in the function that contains `caller` if it is
    given.
    """

    source: ParsedFile
    call: ast.Call
    caller: ast.Call | None = None
    for_tests: set[Cause] = field(default_factory=set["Cause"])
    """The skipped statements of long blocks that may decide a condition on some path, and so must be evaluated."""

    @cached_property
    def around(self) -> set[ast.AST]:
        """The syntax nodes `call` and `caller`, and all of their ancestors."""
        return {node for call in (self.call, self.caller or self.call) for node in (call, *self.source.ancestors(call))}


class Way:
    """One execution path through the code around a query, with the results of the conditions along it.

    `given` fixes the results of some conditions. Other unknown conditions are assumed to be true, and listed in `open`.
    `followed` has the statements, calls and names to evaluate.
    """

    def __init__(self, goal: Goal, followed: set[Cause], given: Mapping[Hashable, bool]) -> None:
        self.goal, self.around = goal, goal.around
        self.traces: list[Trace] = []
        self.needs: dict[Cause, set[Cause]] = {}
        """For each skipped call or statement, the other causes that must be evaluated together with it."""
        self.passed_over: set[Cause] = set()
        """The skipped statements of long blocks that bind a variable which this path reads or has set."""
        self.results: dict[Hashable, bool] = {}
        self.open: list[Hashable] = []
        """The conditions that were assumed to be true, and whose false branch still needs a path of its own."""
        self.written: set[Branch] = set()
        """The branches on this path that contain code. A missing `else` does not count."""
        self.tested: set[str] = set()
        """The strings in the conditions on this path, such as "Draft" in `if client.schema.exists("Draft")`."""
        self.subjects: dict[Hashable, set[str]] = {}
        self.followed, self._given = followed, given
        self._origins: dict[str, ast.AST] = {}

    def follows(self, cause: Cause) -> bool:
        """Return True if the interpreter should evaluate this name, statement or call and not leave it unknown."""
        return cause in self.followed or cause in self.around

    def note_query(self, trace: Trace) -> None:
        """Add a recorded query to `traces` if it starts at the call that is being analyzed."""
        if trace.steps[0].place == (self.goal.source, self.goal.call):
            self.traces.append(trace)

    def note_binding(self, name: str, origin: ast.AST) -> None:
        """Record the syntax node that last gave a variable its value."""
        self._origins[name] = origin

    def decide(self, node: ast.If | ast.IfExp) -> bool | None:
        """Choose the result of an unknown `if` condition on this path. Equal conditions get the same result.

        Return None if the branches don't affect the query so far, and can be skipped.
        """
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
        """Return True if this execution path takes the optional step `node`, and False if it does not.

        For a case of `match`, the step is entering the case. For a loop, it is running the body a second time.
        """
        if node not in self.results:
            self._take(node, subject, True if subject and node in self.around else None)
        if self.results[node]:
            self.written.add((node, True))
        return self.results[node]

    def _only_side(self, node: ast.AST, blocks: Mapping[bool, Sequence[ast.AST]]) -> bool | None:
        """Return the branch of an `if` that a path must take to reach the query, or None if both branches are possible.

        True is the body, and False is the `else`. A branch is required if it contains the query, or if the other branch
        raises or exits before the query.
        """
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
        """Return the variables and lookups that a condition depends on, as source text.

        For example, `mode == "a"` gives `mode`, and `not args.get("year")` gives `args.get('year')`.
        """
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
    """Return a condition without its negation, and True if it was negated: `a != b` gives `a == b` and True."""
    match test:
        case ast.UnaryOp(op=ast.Not()):
            inner, is_negated = _positive(test.operand)
            return inner, not is_negated
        case ast.Compare(ops=[kind]) if type(kind) in _OPPOSITES:
            return ast.Compare(test.left, [_OPPOSITES[type(kind)]()], test.comparators), True
        case _:
            return test, False


def all_ways(goal: Goal, follow: Callable[[Way], object], before: Sequence[Way] = ()) -> list[Way]:
    """Return the execution paths that reach a query. `follow` evaluates one path.

    The analysis runs in rounds. Each round also evaluates the code that left a part of the query unknown in the
    previous round, until nothing is left or there are too many paths. `before` has earlier paths to the same query,
    which save rounds.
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
        except TooLongError, RecursionError:  # also if a value contains itself, or imports form a cycle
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
    """Return True if a line fails on all execution paths that reach it, or on all such paths through one branch.

    Conditions may depend on each other invisibly, so one failing path may be impossible and proves nothing. But each
    branch that has code is assumed to run sometimes. A branch does not count if its condition depends on the same
    variable as a condition that guards the line.
    """
    if len(failing) == len(reaching):
        return True
    first = reaching[0]
    guards = [key for key in first.results if all(way.results.get(key) == first.results[key] for way in reaching)]
    guarded = {subject for key in guards for subject in first.subjects[key]}
    branches = {branch for way in failing for branch in way.written if not _overlap(guarded, way.subjects[branch[0]])}
    return any(all(way in failing for way in reaching if branch in way.written) for branch in branches)


def _overlap(first: set[str], second: set[str]) -> bool:
    """Return True if two sets of expressions share an expression, or have a pair such as `job` and `job.kind`."""
    pairs = (sorted((one, other), key=len) for one in first for other in second)
    return any(f"{long}.".startswith((f"{short}.", f"{short}[")) for short, long in pairs)
