"""Index long blocks of statements, so that checking a query evaluates only the statements that it depends on."""

import ast
from bisect import bisect_left
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from itertools import islice
from typing import Any

from weaviate.cli.check.bounds import spend
from weaviate.cli.check.known_values import READERS
from weaviate.cli.check.project_files import EXITS, SCOPES, bound_by, name_of, own_nodes
from weaviate.cli.check.query_calls import is_clause, query_kind
from weaviate.cli.check.ways import Way
from weaviate.types import is_list_or_tuple

_LONG = 600
"""A block with more syntax nodes than this is long. That is about 50 lines."""
_MOST_GUARDS = 5
_DISPLAYS = (ast.BinOp, ast.Dict, ast.List, ast.Starred, ast.Tuple, ast.keyword)


class LongBlock:
    """An index of the statements in a block that bind each name, may mutate its value, or exit the block."""

    def __init__(self, statements: Sequence[ast.stmt], parents: Mapping[ast.AST, ast.AST]) -> None:
        self.statements = statements
        self._positions: dict[object, int] = {statement: index for index, statement in enumerate(statements)}
        self.bindings: dict[str, list[int]] = defaultdict(list)
        self.assignments: dict[str, list[int]] = defaultdict(list)
        """For each name, the positions of the statements that assign it unconditionally."""
        self.changes: dict[str, list[int]] = defaultdict(list)
        self.changes_of_strings: dict[str, list[int]] = defaultdict(list)
        """Like `changes`, for a variable that holds a list of strings. A loop over such a list can't mutate it."""
        self._exits: list[int] = []
        for index, statement in enumerate(statements):
            nodes = [*own_nodes(statement)]
            spend(len(nodes) // 2)
            for name in {*filter(None, map(bound_by, nodes))}:
                self.bindings[name].append(index)
            for name in _assigned_by(statement):
                self.assignments[name].append(index)
            uses = [(name, node) for name, node in _earlier_values([statement], set()) if _may_change(node, parents)]
            for name in {name for name, _ in uses}:
                self.changes[name].append(index)
            for name in {name for name, node in uses if getattr(parents[node], "iter", None) is not node}:
                self.changes_of_strings[name].append(index)
            if any(isinstance(node, EXITS) for node in nodes):
                self._exits.append(index)

    def needed(self, way: Way, *, all_exits: bool) -> list[int]:
        """Return the positions of the statements to evaluate for an execution path, in order.

        These are the statements that the query depends on, and the nearest earlier statements that may exit the block.
        `all_exits` adds every statement that may exit the block.
        """
        positions = {self._positions[each] for each in (*way.around, *way.followed) if each in self._positions}
        for end in [bisect_left(self._exits, position) for position in positions]:
            positions.update(self._exits[max(end - _MOST_GUARDS, 0) : end])
        positions.update(self._positions[each] for each in way.goal.for_tests if each in self._positions)
        if all_exits:
            positions.update(self._exits)
        elif isinstance(self.statements[-1], EXITS):
            positions.add(len(self.statements) - 1)
        return sorted(positions)


@dataclass(frozen=True)
class Gap:
    """A range of statements in a long block that the interpreter skips. `end` is exclusive."""

    block: LongBlock
    start: int
    end: int

    def last_binding(self, name: str) -> ast.stmt | None:
        """Return the last skipped statement that binds `name`, or None if no statement in this range binds it."""
        positions = self.block.bindings.get(name, ())
        index = bisect_left(positions, self.end) - 1
        return self.block.statements[positions[index]] if index >= 0 and positions[index] >= self.start else None

    def changes(self, name: str, value: Any, most: int) -> list[ast.stmt]:
        """Return up to `most` skipped statements that may mutate the value of `name` or pass it to other code.

        `value` is the variable's value at the start of the range. The search ends where the variable is reassigned.
        """
        is_flat = is_list_or_tuple(value) and all(isinstance(item, str) for item in value)
        changes = (self.block.changes_of_strings if is_flat else self.block.changes).get(name, [])
        assignments = self.block.assignments.get(name, [])
        first, replaced = bisect_left(changes, self.start), bisect_left(assignments, self.start)
        end = min([self.end, *(position + 1 for position in assignments[replaced : replaced + 1])])
        return [self.block.statements[position] for position in changes[first : first + most] if position < end]


class LongBlocks:
    """A cache of the `LongBlock` index of each long block of statements in a project."""

    def __init__(self) -> None:
        self._known: dict[ast.stmt, LongBlock | None] = {}

    def get(self, statements: Sequence[ast.stmt], parents: Mapping[ast.AST, ast.AST]) -> LongBlock | None:
        """Return the cached index of a block, or None if the block is short enough to evaluate every statement."""
        if len(statements) < 2:
            return None
        if statements[0] not in self._known:
            nodes = (node for statement in statements for node in own_nodes(statement))
            self._known[statements[0]] = LongBlock(statements, parents) if any(islice(nodes, _LONG, None)) else None
        return self._known[statements[0]]


def _assigned_by(node: ast.AST) -> set[str]:
    return {*filter(None, map(bound_by, node.targets))} if isinstance(node, ast.Assign) else set()


def _earlier_values(block: Sequence[ast.AST], assigned: set[str]) -> Iterator[tuple[str, ast.AST]]:
    """Yield (name, node) for each use of a variable that may still have its value from before the block.

    `assigned` has the names that the block has assigned so far, and is updated in place.
    """
    for part in block:
        if isinstance(part, (ast.stmt, ast.excepthandler, ast.match_case)) and not isinstance(part, SCOPES):
            for _, child in ast.iter_fields(part):
                children = child if is_list_or_tuple(child) else [child]
                nodes = [each for each in children if isinstance(each, ast.AST)]
                yield from _earlier_values(nodes, {*assigned} if hasattr(part, "body") else assigned)
            assigned |= _assigned_by(part)
        else:
            yield from ((name, node) for node in own_nodes(part) if (name := name_of(node)) and name not in assigned)


def _may_change(node: ast.AST, parents: Mapping[ast.AST, ast.AST]) -> bool:
    """Return True if this use of a variable may mutate its value.

    Return False if the variable is only assigned, compared, printed, or passed to a query, which copies the value.
    """
    parent = parents[node]
    if bound_by(node):
        return isinstance(parent, ast.AugAssign)
    while isinstance(parent, _DISPLAYS):
        node, parent = parent, parents[parent]
    if not isinstance(parent, ast.Call) or parent.func is node:
        return not isinstance(parent, (ast.Compare, ast.FormattedValue))
    called = getattr(parent.func, "attr", None) or name_of(parent.func) or ""
    return not (query_kind(parent) not in {None, "multi_get"} or is_clause(called) or called in READERS)
