"""Resolve names from other scopes, attributes and imports. A value is known only if exactly one place sets it."""

import ast
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field, replace
from typing import Any

from weaviate.cli.check.known_values import Defined, Imported, computed, is_unfinished, is_unknown
from weaviate.cli.check.long_blocks import Gap
from weaviate.cli.check.project_files import Project, Scope
from weaviate.cli.check.ways import Way


@dataclass
class Frame:
    """The variables of a module, class or function, with the values that the interpreter has found for them."""

    scope: Scope
    names: dict[str, Any]
    is_running: bool = True
    gaps: list[Gap] = field(default_factory=list["Gap"])
    """The ranges of statements in long blocks that the interpreter skipped."""


class NameLookup:
    """Resolves variables, attributes and imports for one execution path of the checked code.

    `run` evaluates a scope with the given arguments, and stores the scope's frame in `frames`.
    """

    def __init__(self, project: Project, way: Way, run: Callable[[Scope, dict[str, Any]], Any]) -> None:
        self._project, self._way, self._run = project, way, run
        self.frames: dict[Scope, Frame] = {}

    def local(self, frame: Frame, name: str) -> Any:
        """Return the value of a variable in the scope that is being evaluated, or in an enclosing scope."""
        self._recall(frame, name)
        return self.name(frame.scope, name, frame.names)

    def unbind(self, frame: Frame, name: str, gap: Gap) -> bool:
        """Mark a variable as unknown if a skipped statement in `gap` binds it. Return True if one does."""
        statement = gap.last_binding(name)
        if statement is not None:
            frame.names[name] = computed(cause=statement)
            self._way.note_binding(name, statement)
            self._way.passed_over.add(statement)
        return statement is not None

    def _recall(self, frame: Frame, name: str) -> None:
        """If a variable has no value yet, mark it as unknown because of the last skipped statement that binds it."""
        if name not in frame.names:
            any(self.unbind(frame, name, gap) for gap in reversed(frame.gaps))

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
        """Return the value of an attribute of a module, class or object in the checked code.

        The result is a `Computed` if the value can't be determined.
        """
        if name == "value" and type(owner) is str:  # the member of an enum
            return owner
        if not isinstance(owner, (Defined, Imported)) or not self._way.follows(f".{name}"):
            return computed(owner if is_unknown(owner) else None, cause=f".{name}")
        if isinstance(owner, Imported):
            return self._imported(owner, name)
        if not isinstance(node := owner.scope.node, ast.ClassDef) or name in self._project.changed_attributes:
            return computed()
        if any(name in subclass.places for subclass in self._project.subclasses(node.name)):
            return computed()
        return self._member(owner, owner.scope, name)

    def _shared(self, scope: Scope, name: str) -> Any:
        """Return the value of a variable that `scope` defines, evaluating the scope first if necessary.

        After the scope has finished, the value is known only if exactly one statement sets the variable.
        """
        if scope not in self.frames:
            self._run(scope, {})
        frame = self.frames[scope]
        if name not in scope.bound and len(scope.changes.get("*", ())) == 1:
            self._recall(frame, "*")
            value = frame.names.get("*")
            return self._imported(value, name) if isinstance(value, Imported) else computed(value)
        self._recall(frame, name)
        if name not in frame.names:
            default = parameter_defaults(scope.node).get(name)
            return computed(default=default and self._constant(scope, default))
        value = frame.names[name]
        # None, "" and [] are usually placeholders for values that other code sets later.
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
        """Return the value of an attribute that exactly one scope of a class sets, or else an unknown value.

        If the class does not set the attribute at all, look in its first base class.
        """
        node, places = class_.node, class_.places.get(name, [])
        if not isinstance(node, ast.ClassDef) or len(places) > 1:
            return computed()
        if not places:
            base = self._constant(class_, node.bases[0]) if node.bases else None
            if isinstance(base, Defined) and base.scope is not class_:
                inherited = self._member(owner, base.scope, name)
                # A constructor of its own may give the base another value than the default.
                return computed(inherited) if is_unknown(inherited) and "__init__" in class_.bound else inherited
            return computed(base)
        is_annotated = any(isinstance(each, ast.AnnAssign) for each in class_.changes.get(name, ()))
        value = self._shared(*places[0])
        if owner.is_instance and is_annotated and (node.bases or node.decorator_list):
            return computed(default=value)  # of a field, which arguments or the environment replace
        if not isinstance(value, Defined) or isinstance(value.scope.node, ast.ClassDef):
            return value
        marks, frame = decorators(value.scope.node), self.frames.get(value.scope)
        if marks in ({"property"}, {"cached_property"}):
            return computed() if frame and frame.is_running else self._run(value.scope, {"self": owner})
        return replace(value, receiver=owner) if owner.is_instance or "classmethod" in marks else value

    def _constant(self, scope: Scope, node: ast.expr) -> Any:
        """Evaluate a base class or a parameter's default. Anything but a literal or a dotted name is unknown."""
        if isinstance(node, ast.Attribute):
            return self.attribute(self._constant(scope, node.value), node.attr)
        if isinstance(node, ast.Name):
            return self.name(scope.parent or scope, node.id, {})
        return node.value if isinstance(node, ast.Constant) else computed()


def parameter_defaults(function: ast.AST) -> dict[str, ast.expr]:
    """Return the defaults of a function's parameters."""
    if not isinstance(function, (ast.FunctionDef, ast.AsyncFunctionDef)):
        return {}
    args = function.args
    positional = zip([*args.posonlyargs, *args.args][::-1], args.defaults[::-1], strict=False)
    pairs = [*positional, *zip(args.kwonlyargs, args.kw_defaults, strict=True)]
    return {parameter.arg: default for parameter, default in pairs if default is not None}


def decorators(node: ast.AST) -> set[str]:
    """Return the names of a function's decorators, without their modules."""
    given: list[ast.expr] = getattr(node, "decorator_list", [])
    return {ast.unparse(getattr(each, "func", each)).rpartition(".")[2] for each in given}
