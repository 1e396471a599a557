"""Find out if a program itself sets a field of a model, so that the field needs no property in a typed class."""

import ast
import re
from collections.abc import Collection, Iterator
from typing import NamedTuple

from weaviate.cli.check.declared_types import DeclaredTypes, argument, last_name
from weaviate.cli.check.known_values import Defined, Imported
from weaviate.cli.check.project_files import ParsedFile, Project, Scope

_COMPUTED = "*"
"""Stands for the name of a field in code such as `setattr(hit, name, value)`."""
_COPIES = frozenset({"copy", "model_copy"})
_REPLACES = frozenset({"evolve", "replace"})
_VALIDATES = frozenset({"model_validate", "parse_obj"})
_SETATTR = frozenset({"__setattr__", "setattr"})
_MAY_COMPUTE_NAMES = re.compile(r"\*\*|setattr|update ?=|model_validate|parse_obj|__dict__|vars\(")


class _Assignment(NamedTuple):
    """Code that sets the field `name` in an object of the class `owner`. `owner` is None if the class is unknown."""

    owner: Scope | None
    name: str


class AssignedFields:
    """The assignments of a project to fields with the given names.

    `unrelated` has the dicts and calls that write to typed classes. Their keys and keywords set no field of a model.

    Unclear code counts as setting the field. An object of an unknown class may be the model, and a computed name may be
    any dict key or keyword argument of the project.
    """

    def __init__(
        self, project: Project, types: DeclaredTypes, names: Collection[str], unrelated: Collection[ast.AST]
    ) -> None:
        self._types, self._unrelated = types, unrelated
        self._assignments: set[_Assignment] = set()
        self._keys: set[str] = set()
        for path, text in project.texts.items():
            if not set(names).isdisjoint(re.findall(r"\w+", text)) or _MAY_COMPUTE_NAMES.search(text):
                self._read(project.source(path))

    def may_set(self, model: Scope, name: str) -> bool:
        """Return True if any code in the program could set the field `name` in an object of the class `model`.

        An assignment with a computed field name counts only if `name` is a key of some dict in the program.
        """
        names = {name, _COMPUTED} if name in self._keys else {name}
        return any(each.name in names and self._may_be(each.owner, model) for each in self._assignments)

    def _may_be(self, owner: Scope | None, model: Scope) -> bool:
        if owner is None or "Protocol" in map(last_name, getattr(owner.node, "bases", ())):
            return True
        return owner in self._types.ancestors(model) or model in self._types.ancestors(owner)

    def _read(self, source: ParsedFile) -> None:
        for node in source.parents:
            if node not in self._unrelated:
                self._keys.update(_keys_of(node))
            try:
                for target, name in self._targets(source, node):
                    owner = self._types.of(source.scope_of(node), target)
                    is_class = isinstance(owner, Defined) and isinstance(owner.scope.node, ast.ClassDef)
                    self._assignments.add(_Assignment(getattr(owner, "scope", None) if is_class else None, name))
            except RecursionError:
                self._assignments.add(_Assignment(None, _COMPUTED))

    def _targets(self, source: ParsedFile, node: ast.AST) -> Iterator[tuple[ast.expr | None, str]]:
        """Yield the object or class in which a node sets a field, with the name of the field."""
        match node:
            case ast.Attribute(value=target, attr=name, ctx=ast.Store()):
                yield target, name
            case ast.Attribute(value=target, attr="__dict__") | ast.Call(func=ast.Name(id="vars"), args=[target]):
                yield target, _COMPUTED
            case ast.Call(args=[*target, name_node, _]) if last_name(node) in _SETATTR:
                yield next(iter(target), None), _name_in(name_node)
            case ast.Call(func=ast.Attribute(value=target, attr=method)) if method in _COPIES:
                yield from ((target, name) for name in _names_in(argument(node, None, "update")))
            case ast.Call(func=ast.Attribute(value=target, attr=method)) if method in _VALIDATES:
                given = argument(node, 0, "obj")
                if not isinstance(self._types.of(source.scope_of(node), given), Defined):
                    yield from ((target, name) for name in _names_in(given))
            case ast.Call(args=[target, *_]) if last_name(node) in {*_REPLACES, "partial"}:
                yield from ((target, name) for name in _keywords(node))
            case ast.Call(keywords=[_, *_]) if self._may_be_constructor(source.scope_of(node), node):
                yield from ((node.func, name) for name in _keywords(node))
            case _:
                pass

    def _may_be_constructor(self, scope: Scope, call: ast.Call) -> bool:
        """Return True if a call creates an object of a class of the project, or of a class in a variable."""
        called = self._types.of(scope, call.func)
        if isinstance(called, Defined):
            return isinstance(called.scope.node, ast.ClassDef)
        if isinstance(call.func, ast.Attribute):
            return call.func.attr in {"__class__", "model_construct"}
        return not isinstance(called, Imported) and last_name(call) != "dict"


def _keys_of(node: ast.AST) -> list[str]:
    """Return the keys that a node gives a dict: in `{"a": 1}`, `dict(a=1)`, `row["a"] = 1`, or through `**options`."""
    match node:
        case ast.Dict(keys=keys):
            return [_name_in(key) for key in keys]
        case ast.Subscript(slice=key, ctx=ast.Store()):
            return [_name_in(key)]
        case ast.Call():
            return _keywords(node)
        case _:
            return []


def _names_in(values: ast.expr | None) -> list[str]:
    """Return the keys of a dict of values."""
    if values is None:
        return []
    is_written = isinstance(values, ast.Dict) or (isinstance(values, ast.Call) and last_name(values) == "dict")
    return _keys_of(values) if is_written else [_COMPUTED]


def _keywords(call: ast.Call) -> list[str]:
    return [keyword.arg or _COMPUTED for keyword in call.keywords]


def _name_in(node: ast.expr | None) -> str:
    return node.value if isinstance(node, ast.Constant) and isinstance(node.value, str) else _COMPUTED
