"""Evaluate one execution path through the function around a query, on its syntax tree. The program is not run.

Calls, branches, loops and names from other scopes are evaluated only if they are in `Way.followed`. Otherwise they give
an unknown value (`Computed`) that names them as its cause. So only the branches that a query depends on take time. The
statements of a long block are skipped in the same way, so that the time for a script is linear in the number of its
queries.
"""

import ast
import builtins
from collections.abc import Sequence
from typing import Any

from weaviate.cli.check import known_values as values
from weaviate.cli.check.bounds import spend
from weaviate.cli.check.known_values import (
    BuilderCall,
    Defined,
    Imported,
    Trace,
    computed,
    forget,
    is_unknown,
    snapshot,
)
from weaviate.cli.check.long_blocks import Gap, LongBlocks
from weaviate.cli.check.name_lookup import Frame, NameLookup, decorators, parameter_defaults
from weaviate.cli.check.project_files import SCOPES, Project, Scope, body_of, bound_by, name_of
from weaviate.cli.check.query_calls import SENDS, query_kind
from weaviate.cli.check.ways import TooLongError, Way
from weaviate.types import is_list, is_list_or_tuple, is_object

_MOST_STATEMENTS, _MOST_ITEMS, _MOST_CALLS = 20_000, 20, 5
_PLAIN_DECORATORS = frozenset({"cache", "classmethod", "lru_cache", "staticmethod"})


class _Exit(Exception):
    """Signals that the interpreter reached a `return`, `raise`, `break` or `continue` in the checked code."""

    def __init__(self, node: ast.stmt, value: Any = None) -> None:
        self.node, self.value = node, value


class Interpreter:
    """Evaluates one execution path of the checked code, and records the calls of the target query in the `Way`."""

    def __init__(self, project: Project, blocks: LongBlocks, way: Way) -> None:
        self._way, self._blocks = way, blocks
        self._lookup = NameLookup(project, way, self.run)
        self._stack: list[Frame] = []
        self._statements = 0

    @property
    def _frame(self) -> Frame:
        return self._stack[-1]

    def run(self, scope: Scope, arguments: dict[str, Any] | None = None) -> Any:
        """Evaluate the body of a module, class or function, and return its return value.

        Parameters that are not in `arguments` have unknown values.
        """
        frame = self._lookup.frames[scope] = Frame(scope, dict(arguments or {}))
        if scope.parent and isinstance(scope.parent.node, ast.ClassDef):
            for name in scope.bound & {"self", "cls"}:
                frame.names.setdefault(name, Defined(scope.parent, is_instance=name == "self"))
        self._stack.append(frame)
        try:
            self._block(body_of(scope.node))
        except _Exit as end:
            return end.value
        finally:
            self._stack.pop().is_running = False
        return computed()  # code that uses a result does not get here

    # Statements

    def _block(self, statements: Sequence[ast.stmt]) -> None:
        scope = self._frame.scope
        block = self._blocks.get(statements, scope.source.parents)
        if block is None:
            for node in statements:
                self._statement(node)
            return
        is_called = len(self._stack) > 1 and scope.parent is not None  # any of its exits may give the result
        start = 0
        for position in block.needed(self._way, all_exits=is_called):
            self._pass_over(Gap(block, start, position))
            self._statement(statements[position])
            start = position + 1
        self._pass_over(Gap(block, start, len(statements)))

    def _pass_over(self, gap: Gap) -> None:
        """Skip a range of statements in a long block, and mark the variables that they may change as unknown.

        If the query turns out to depend on such a variable, the path is evaluated again, with the skipped statements
        that change the variable.
        """
        if gap.start == gap.end:
            return
        frame = self._frame
        frame.gaps.append(gap)
        spend(1 + len(frame.names))
        for name, value in [*frame.names.items()]:
            changes = gap.changes(name, value, most=1 + len(self._way.followed))  # twice as many in each round
            if changes and values.can_be_changed(value):
                forget(value, changes[0])
                self._way.needs.setdefault(changes[0], set()).update(changes)
            self._lookup.unbind(frame, name, gap)

    def _statement(self, node: ast.stmt) -> None:  # noqa: C901, PLR0912 - a table of cases
        spend()
        self._statements += 1
        if self._statements > _MOST_STATEMENTS:
            raise TooLongError
        match node:
            case ast.Expr(value=value) | ast.Assert(test=value):
                self._value(value)
            case ast.Assign() | ast.AnnAssign() if node.value is not None:
                result = self._value(node.value)
                targets = node.targets if isinstance(node, ast.Assign) else [node.target]
                for target in targets:
                    self._assign(target, result, node.value)
            case ast.AugAssign():
                old = self._value(node.target)
                new = values.operate(node.op, old, self._value(node.value))
                if is_list(old) and is_list(new):  # `+=` changes a list in place, so its other names see that
                    old[:] = new
                    new = old
                else:
                    forget(old, node)
                self._assign(node.target, new)
            case ast.If():
                self._if(node)
            case ast.With() | ast.AsyncWith():
                for item in node.items:
                    self._assign(item.optional_vars, computed(self._value(item.context_expr)))
                self._block(node.body)
            case ast.For() | ast.AsyncFor() | ast.While() if self._way.follows(node):
                self._loop(node)
            case ast.Try() | ast.TryStar():
                self._try(node)
            case ast.Match() if self._way.follows(node):
                self._match(node)
            case ast.Return() | ast.Raise() | ast.Break() | ast.Continue():
                results = [self._value(child) for child in ast.iter_child_nodes(node)]
                if isinstance(node, ast.Return) and results:
                    raise _Exit(node, results[0])
                raise _Exit(node, computed())
            case ast.Import() | ast.ImportFrom():
                self._import(node)
            case ast.FunctionDef() | ast.AsyncFunctionDef() | ast.ClassDef():
                self._bind(node.name, Defined(self._frame.scope.source.scopes[node]))
            case _:
                self._skip(node)

    def _skip(self, node: ast.AST) -> Any:
        """Skip a statement or expression, and mark the variables it may change as unknown. Return an unknown value."""
        names, unknown = self._frame.names, computed(cause=node)
        used, bound = self._frame.scope.source.names_in(node)
        spend(len(used) + len(bound))
        for name in used & names.keys():
            forget(names[name], node)
        for name in bound:
            names[name] = unknown
            self._way.note_binding(name, node)
        return unknown

    def _if(self, node: ast.If) -> None:
        holds = self._decide(node)
        if holds is None:
            self._skip(node)
        elif holds:
            self._block(node.body)
        else:
            self._block(node.orelse)

    def _decide(self, node: ast.If | ast.IfExp) -> bool | None:
        """Return the result of an `if` condition on this execution path, or None if both branches are to be skipped."""
        holds = self._truth(node.test)
        if holds is not None:
            return holds
        if (holds := self._way.decide(node)) is not None:
            parts = [getattr(part, "value", self._frame.names.get(name_of(part) or "")) for part in ast.walk(node.test)]
            self._way.tested.update(part for part in parts if isinstance(part, str))
            self._way.goal.for_tests |= values.causes_of(parts) & self._way.passed_over
        return holds

    def _truth(self, test: ast.expr) -> bool | None:
        if isinstance(test, ast.UnaryOp) and isinstance(test.op, ast.Not):
            holds = self._truth(test.operand)
            return None if holds is None else not holds
        if not isinstance(test, ast.BoolOp):
            return values.truth(self._value(test))
        # One true operand decides an `or`, and one false operand an `and`, even if the others are unknown.
        decisive = isinstance(test.op, ast.Or)
        results = [self._truth(operand) for operand in test.values]
        if decisive in results:
            return decisive
        if None in results:
            return None
        return not decisive

    def _loop(self, node: ast.For | ast.AsyncFor | ast.While) -> None:
        head = node.test if isinstance(node, ast.While) else node.iter
        given = self._value(head)
        is_listed = (is_list_or_tuple(given) or is_object(given)) and len(given) <= _MOST_ITEMS
        if is_listed and not isinstance(node, ast.While):
            items = [*given]
        else:  # evaluate an arbitrary iteration, in which variables may have values from the previous iteration
            names = self._frame.names
            used, bound = self._frame.scope.source.names_in(node)
            has_query = any(isinstance(value, Trace) for name, value in names.items() if name in used)
            items = [computed(given)]
            if has_query and self._way.choose(node):  # a second iteration finds the clauses that the first has added
                items *= 2
            for name, value in [*names.items()]:
                if name in bound and not isinstance(value, (Trace, list)):
                    names[name] = computed()
            if not isinstance(node, ast.While):
                forget(given, node)
        for item in items:
            self._assign(getattr(node, "target", None), item)
            try:
                self._block(node.body)
            except _Exit as end:
                if isinstance(end.node, ast.Break):
                    return
                if not isinstance(end.node, ast.Continue):
                    raise
        self._block(node.orelse)

    def _try(self, node: ast.Try | ast.TryStar) -> None:
        """Evaluate a `try` statement as if nothing raises.

        If the query is in an `except` block, skip the body and evaluate that block.
        """
        handler = next((handler for handler in node.handlers if handler in self._way.around), None)
        try:
            if handler is None:
                self._block(node.body)
                self._block(node.orelse)
            else:
                for statement in node.body:
                    self._skip(statement)
                self._frame.names[handler.name or ""] = computed()
                self._block(handler.body)
        finally:
            self._block(node.finalbody)

    def _match(self, node: ast.Match) -> None:
        forget(self._value(node.subject), node)
        for case in [case for case in node.cases if case in self._way.around] or node.cases:
            if self._way.choose(case, node.subject):
                self._skip(case.pattern)
                self._block(case.body)
                return

    def _import(self, node: ast.Import | ast.ImportFrom) -> None:
        source = self._frame.scope.source
        for alias in node.names:
            name = bound_by(alias) or ""
            if isinstance(node, ast.Import):
                module = alias.name if alias.asname else name  # `import a.b` binds the package `a`
                self._bind(name, Imported(source, module))
            else:
                self._bind(name, Imported(source, node.module or "", node.level, alias.name))

    def _bind(self, name: str, value: Any) -> None:
        scope = self._frame.scope
        self._frame.names[name] = computed() if name in scope.changed_inside else value
        if name in scope.used_inside and values.is_unfinished(value):
            forget(value, name)

    def _assign(self, target: ast.expr | None, value: Any, origin: ast.expr | None = None) -> None:
        if isinstance(target, (ast.Tuple, ast.List)):
            self._unpack(target, value)
        elif isinstance(target, ast.Subscript):
            container = self._value(target.value)
            key = self._value(target.slice)
            if is_object(container) and (isinstance(key, str) or is_unknown(key)):
                if not values.is_known(key):
                    key = computed(key)
                container[key] = value
            else:
                forget([container, value], target)
        elif target is not None and (name := name_of(target)):
            self._bind(name, value)
            self._way.note_binding(name, origin or target)
            if isinstance(value, Trace) and name[0] == ".":  # other methods may add clauses to the query
                forget(value, name)
        elif target is not None:
            forget(value, target)

    def _unpack(self, target: ast.Tuple | ast.List, value: Any) -> None:
        """Evaluate `a, b = value`. Unless each name gets exactly one item, all become unknown."""
        has_star = any(isinstance(item, ast.Starred) for item in target.elts)
        if is_list_or_tuple(value) and len(value) == len(target.elts) and not has_star:
            for item, part in zip(target.elts, value, strict=True):
                self._assign(item, part)
            return
        for item in target.elts:
            inner = item.value if isinstance(item, ast.Starred) else item
            self._assign(inner, computed(value))
        forget(value, target)

    # Expressions

    def _value(self, node: ast.AST) -> Any:  # noqa: C901, PLR0912 - a table of cases
        spend()
        match node:
            case ast.Constant():
                return node.value
            case ast.Name():
                return self._lookup.local(self._frame, node.id)
            case ast.Attribute():
                forget(owner := self._value(node.value), node)  # a method that is called later may change it
                return self._lookup.attribute(owner, node.attr)
            case ast.Call():
                return self._call(node)
            case ast.List():
                return self._items(node.elts)
            case ast.Tuple():
                return tuple(self._items(node.elts))
            case ast.Dict():
                keys = [key and [self._value(key)] for key in node.keys]
                return self._entries(list(zip(keys, node.values, strict=True)))
            case ast.JoinedStr():
                return values.joined([self._value(part) for part in node.values])
            case ast.FormattedValue():
                value = values.as_text(self._value(node.value))
                if node.format_spec or node.conversion > 0:  # as in `{price:.2f}` and `{name!r}`
                    return computed(value)
                return values.attempt(format, value)
            case ast.BinOp():
                return values.operate(node.op, self._value(node.left), self._value(node.right))
            case ast.Compare(ops=[kind], comparators=[right]):
                return values.operate(kind, self._value(node.left), self._value(right))
            case ast.UnaryOp(op=ast.Not()):
                holds = self._truth(node)
                return computed() if holds is None else holds
            case ast.UnaryOp(op=ast.USub(), operand=ast.Constant(value=int(number) | float(number))):
                return -number
            case ast.BoolOp():
                parts = self._items(node.values)
                first = next((part for part in parts if values.truth(part) != isinstance(node.op, ast.And)), parts[-1])
                if values.truth(first) is not None:
                    return first
                if isinstance(node.op, ast.Or) and all(isinstance(part, str) for part in parts):
                    return computed(parts, default=getattr(first, "default", None) or parts[-1])
            case ast.IfExp():
                holds = self._decide(node)
                if holds is None:
                    return self._skip(node)
                return self._value(node.body if holds else node.orelse)
            case ast.Await():
                return self._value(node.value)
            case ast.NamedExpr():
                self._assign(node.target, value := self._value(node.value))
                return value
            case ast.ListComp() | ast.GeneratorExp() | ast.SetComp() | ast.DictComp() if self._way.follows(node):
                return self._comprehension(node)
            case ast.Subscript():
                parts = [self._value(node.value), self._value(node.slice)]
                if (item := values.item_of(*parts)) is not NotImplemented:
                    return item
            case _ if node in self._way.around and not isinstance(node, SCOPES):
                parts = [self._value(child) for child in ast.iter_child_nodes(node)]
            case _:
                return self._skip(node)
        result = computed(parts)
        forget(parts, node)
        self._way.needs.setdefault(node, set()).update(result.causes)
        return result

    def _items(self, nodes: Sequence[ast.expr]) -> list[Any]:
        items: list[Any] = []
        for node in nodes:
            if isinstance(node, ast.Starred):
                value = self._value(node.value)
                items += value if is_list_or_tuple(value) else [computed(value)]
                spend(len(items))
            else:
                items.append(self._value(node))
        return items

    def _entries(self, pairs: Sequence[tuple[Any, ast.expr]]) -> dict[Any, Any]:
        """Evaluate the entries of a dict literal, or the keyword arguments of a call, and return them as a dict.

        Each pair has an evaluated key in a one-item list, or None for `**`, and the node of the value.
        """
        entries: dict[Any, Any] = {}
        for key, node in pairs:
            value = self._value(node)
            if key is None and is_object(value):
                entries |= value
            elif key is None:  # an unknown key stands for any number of entries
                entries[computed(value)] = computed()
            elif type(key[0]) in {str, int}:
                entries[key[0]] = value
            else:
                entries[computed(key)] = value
        return entries

    def _comprehension(self, node: ast.ListComp | ast.GeneratorExp | ast.SetComp | ast.DictComp) -> Any:
        """Evaluate a comprehension as a list of one sample item and an unknown value that stands for the other items.

        Set and dict comprehensions give an unknown value.
        """
        before = dict(self._frame.names)
        for loop in node.generators:
            self._assign(loop.target, computed(self._value(loop.iter)))
            self._items(loop.ifs)
        sample = [node.key, node.value] if isinstance(node, ast.DictComp) else [node.elt]
        items = self._items(sample)
        self._frame.names = before  # the variables of a comprehension are its own
        if isinstance(node, (ast.ListComp, ast.GeneratorExp)):
            return [*items, computed()]
        return computed()

    # Calls

    def _call(self, node: ast.Call) -> Any:
        is_method = isinstance(node.func, ast.Attribute)
        if isinstance(node.func, ast.Attribute):
            name = node.func.attr
            owner = self._value(node.func.value)
        else:
            name = name_of(node.func) or ""
            owner = self._value(node.func)
        args = self._items(node.args)
        keywords = self._entries([(item.arg and [item.arg], item.value) for item in node.keywords])
        if any(isinstance(item, ast.Starred) for item in node.args):  # the positions are not known
            keywords[computed()] = computed()
        if query_kind(node) or (isinstance(owner, Trace) and is_method):
            step = BuilderCall(name, snapshot(args), snapshot(keywords), (self._frame.scope.source, node))
            return self._record(owner, step, args)

        # Try a method of a known value, then the project's own code, then a well-known function.
        result: Any = NotImplemented
        if is_method:
            result = values.call_method(owner, name, args, keywords)
        if result is NotImplemented and self._way.follows(node):
            callee = self._lookup.attribute(owner, name) if is_method else owner
            result = self._enter(callee, args, keywords)
            owner = [owner, callee]  # an unknown result depends on both
        is_namesake = is_method and hasattr(builtins, name)  # such as `model.dict()`
        if result is NotImplemented and not is_namesake:
            result = values.call_function(name, args, keywords)
        if result is NotImplemented:
            result = computed(owner, cause=node, default=values.default_of(name, args, keywords))
            forget([owner, args, keywords], node)
            self._way.needs.setdefault(node, set()).update(result.causes)
        return result

    def _record(self, owner: Any, step: BuilderCall, args: list[Any]) -> Any:
        assert step.place is not None
        if query_kind(step.place[1]):
            trace = Trace([step])
            for inner in values.leaves(args):
                if isinstance(inner, Trace) and step.name == "multi_get":
                    inner.steps.append(BuilderCall("do", [], {}))
        elif step.name == "copy":
            trace = snapshot(owner)
        else:
            owner.steps.append(step)
            return computed() if step.name in SENDS else owner
        self._way.note_query(trace)
        if step.name in {"raw", "delete_objects"}:  # these return a response, not a builder
            return computed()
        return trace

    def _enter(self, callee: Any, args: list[Any], keywords: dict[str, Any]) -> Any:
        """Evaluate a call of a function or class that the project defines. Return `NotImplemented` if unsupported."""
        if not isinstance(callee, Defined) or callee.is_instance:
            return NotImplemented
        node = callee.scope.node
        running = self._lookup.frames.get(callee.scope)
        if isinstance(node, ast.ClassDef):
            forget([args, keywords], node)
            return Defined(callee.scope, is_instance=True)
        if not isinstance(node, (ast.FunctionDef, ast.AsyncFunctionDef)) or not values.is_known([*keywords]):
            return NotImplemented
        is_nested = len(self._stack) > _MOST_CALLS or (running is not None and running.is_running)
        has_stars = node.args.vararg or node.args.kwarg
        if callee.scope.is_generator or is_nested or has_stars or decorators(node) - _PLAIN_DECORATORS:
            return NotImplemented
        names = [item.arg for item in (*node.args.posonlyargs, *node.args.args)]
        if callee.receiver and "staticmethod" not in decorators(node):
            args = [callee.receiver, *args]
        given = {
            name: value.value for name, value in parameter_defaults(node).items() if isinstance(value, ast.Constant)
        }
        return self.run(callee.scope, given | dict(zip(names, args, strict=False)) | keywords)
