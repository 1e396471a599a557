"""Look up what a name of another scope, an attribute or an import stands for, if only one place sets it."""

from __future__ import annotations

import ast
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, Any

from weaviate.cli.check.known_values import Defined, Imported, computed, is_unfinished, is_unknown

if TYPE_CHECKING:
    from collections.abc import Callable, Mapping

    from weaviate.cli.check.project_files import Project, Scope
    from weaviate.cli.check.ways import Way


@dataclass
class Frame:
    """The values of the names of a scope."""

    scope: Scope
    names: dict[str, Any]
    is_running: bool = True


class NameLookup:
    """The look-ups of one way. `run` follows a scope with some arguments, and puts its frame into `frames`."""

    def __init__(self, project: Project, way: Way, run: Callable[[Scope, dict[str, Any]], Any]) -> None:
        self._project, self._way, self._run = project, way, run
        self.frames: dict[Scope, Frame] = {}

    def name(self, scope: Scope, name: str, local: Mapping[str, Any]) -> Any:
        """Return the value of a variable, as code in `scope` sees it."""
        if name in local and not isinstance(local[name], Imported):
            return local[name]
        if not self._way.follows(name):
            return computed(cause=name)
        while name not in scope.bound and scope.parent is not None:
            scope = scope.parent
            while isinstance(scope.node, ast.ClassDef) and scope.parent is not None:
                scope = scope.parent
        return self._shared(scope, name)

    def attribute(self, owner: Any, name: str) -> Any:
        """Return an attribute of a module, a class or an object."""
        if name == "value" and type(owner) is str:  # the member of an enum
            return owner
        if not isinstance(owner, (Defined, Imported)) or not self._way.follows(f".{name}"):
            return computed(owner if is_unknown(owner) else None, cause=f".{name}")
        if isinstance(owner, Imported):
            return self._imported(owner, name)
        if not isinstance(node := owner.scope.node, ast.ClassDef) or name in self._project.changed_attributes:
            return computed()
        if any(_places(subclass, name) for subclass in self._project.subclasses(node.name)):
            return computed()
        return self._member(owner, owner.scope, name)

    def _shared(self, scope: Scope, name: str) -> Any:
        """Return a name of a scope. Once the scope has ended, only a name that one statement sets is constant."""
        if scope not in self.frames:
            self._run(scope, {})
        frame = self.frames[scope]
        value = frame.names.get(name, computed())
        if name not in scope.bound and len(scope.changes.get("*", ())) == 1:
            value = frame.names.get("*")
            return self._imported(value, name) if isinstance(value, Imported) else computed()
        # None, "" and [] are placeholders for what is set in ways that can't be seen.
        if not frame.is_running and (len(scope.changes.get(name, ())) != 1 or not value or is_unfinished(value)):
            return computed()
        return self._imported(value, value.name) if isinstance(value, Imported) and value.name else value

    def _imported(self, module: Imported, name: str) -> Any:
        inner = Imported(module.importer, f"{module.module}.{name}".lstrip("."), module.level)
        source = self._project.module(module.module, module.level, module.importer)
        if source is None or source is module.importer:
            return inner
        scope = source.scopes[source.tree]
        if name not in scope.bound and self._project.module(inner.module, inner.level, inner.importer):
            return inner
        return computed() if name in self._project.changed_attributes else self._shared(scope, name)

    def _member(self, owner: Defined, class_: Scope, name: str) -> Any:
        """Return an attribute that one place in a class sets, or else in its first base."""
        node, places = class_.node, _places(class_, name)
        if not isinstance(node, ast.ClassDef) or len(places) > 1:
            return computed()
        if not places:
            base = self._base(class_, node.bases[0]) if node.bases else None
            if isinstance(base, Defined) and base.scope is not class_:
                return self._member(owner, base.scope, name)
            return computed(base)
        is_annotated = any(isinstance(each, ast.AnnAssign) for each in class_.changes.get(name, ()))
        if owner.is_instance and is_annotated and (node.bases or node.decorator_list):
            return computed()  # the default of a field, which arguments or the environment replace
        value = self._shared(*places[0])
        if not isinstance(value, Defined) or isinstance(value.scope.node, ast.ClassDef):
            return value
        marks, frame = decorators(value.scope.node), self.frames.get(value.scope)
        if marks in ({"property"}, {"cached_property"}):
            return computed() if frame and frame.is_running else self._run(value.scope, {"self": owner})
        return replace(value, receiver=owner) if owner.is_instance or "classmethod" in marks else value

    def _base(self, class_: Scope, node: ast.expr) -> Any:
        if isinstance(node, ast.Attribute):
            return self.attribute(self._base(class_, node.value), node.attr)
        return self.name(class_.parent or class_, node.id, {}) if isinstance(node, ast.Name) else computed()


def _places(class_: Scope, name: str) -> list[tuple[Scope, str]]:
    """Return the scopes of a class that set or change an attribute, each with its name there."""
    places = [(class_, name)] if name in class_.changes else []
    methods = [*class_.children]
    for method in methods:
        methods += method.children
        if f".{name}" in method.changes:
            places.append((method, f".{name}"))
    return places


def decorators(node: ast.AST) -> set[str]:
    """Return the names of a function's decorators, without their modules."""
    given: list[ast.expr] = getattr(node, "decorator_list", [])
    return {ast.unparse(getattr(each, "func", each)).rpartition(".")[2] for each in given}
