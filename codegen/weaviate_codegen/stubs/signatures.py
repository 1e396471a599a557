"""Reads the signatures of the client from its source code, so that a stub can repeat them with other types."""

import ast
import builtins
import re
import textwrap
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from enum import Enum

from weaviate_codegen.wrapping import wrap


class Checker(Enum):
    """The type checkers that have stubs of their own. `OTHERS` are ty and pyrefly."""

    MYPY = "mypy"
    PYRIGHT = "pyright"
    OTHERS = "others"


@dataclass(frozen=True, slots=True)
class Parameter:
    """A parameter. The name of one that collects arguments starts with its stars."""

    name: str
    type: str
    default: str | None
    is_keyword: bool

    def __str__(self) -> str:
        return f"{self.name}: {self.type}" + ("" if self.default is None else f" = {self.default}")


@dataclass(frozen=True, slots=True)
class Signature:
    """A method. Its own methods return changed copies."""

    name: str
    parameters: tuple[Parameter, ...]
    returns: str
    is_async: bool
    self_type: str = ""
    docstring: str = field(default="", compare=False)  # without the examples

    @property
    def summary(self) -> str:
        """The docstring of an overload that is not the first."""
        if any(item.default == "COMPUTED" for item in self.parameters):
            return "For a computed value."
        return re.split(r"(?<=\.)\s", self.docstring)[0]

    @property
    def lists_arguments(self) -> bool:
        """True if the docstring has a list with an entry for each argument."""
        return "\n* `" in self.docstring

    @property
    def call(self) -> str:
        """The name and the parameters with their defaults, without types, for a docstring."""
        untyped = self.typed(**{item.name: "" for item in self.parameters})
        listed = str(untyped.on("")).partition("(self, ")[2].rpartition(") ->")[0]
        return textwrap.fill(f"`{self.name}({listed.replace(':  = ', '=').replace(': ', '')})`", 108)

    def type_of(self, name: str) -> str:
        """Return the type of a parameter, or ""."""
        return next((item.type for item in self.parameters if item.name == name), "")

    def typed(self, returns: str | None = None, /, **types: str) -> Signature:
        """Change the types of the result and of parameters."""
        parameters = (replace(item, type=types[item.name]) if item.name in types else item for item in self.parameters)
        return replace(self, parameters=tuple(parameters), returns=returns or self.returns)

    def replaced(self, old: str, new: str) -> Signature:
        """Replace a name in the types of the result and of all parameters."""
        name = re.compile(rf"(?<![\w.]){re.escape(old)}(?!\w)")
        types = {item.name: name.sub(new, item.type) for item in self.parameters}
        return self.typed(name.sub(new, self.returns), **types)

    def on(self, self_type: str) -> Signature:
        """Annotate `self`. Checkers drop the overload for an object of another type."""
        return replace(self, self_type=self_type)

    def for_computed(self, checker: Checker, variable: str = "Computed") -> Signature:
        """Mark an overload for computed arguments. For pyright, it gets the keywords that `for_pyright.pyi` explains.

        pyright reports the overload with the fewest wrong arguments. With three such keywords, it picks another.
        """
        if checker is not Checker.PYRIGHT:
            return self
        guards = (Parameter(f"_{number}", variable, "COMPUTED", is_keyword=True) for number in (1, 2, 3))
        return replace(self, parameters=tuple(sorted((*self.parameters, *guards), key=lambda item: "**" in item.name)))

    def required_up_to(self, name: str) -> Signature:
        """Remove the defaults of a parameter and of those before it."""
        end = self._index(name) + 1
        required = (replace(item, default=None) for item in self.parameters[:end])
        return replace(self, parameters=(*required, *self.parameters[end:]))

    def required_keyword(self, name: str, type_: str) -> Signature:
        """Make a parameter a required keyword."""
        others = self.without(name).parameters
        start = self._index(name)
        return replace(
            self, parameters=(*others[:start], Parameter(name, type_, None, is_keyword=True), *others[start:])
        )

    def required(self, name: str, type_: str) -> Signature:
        """Make a parameter required. It becomes a keyword if optional ones come before it."""
        if any(item.default for item in self.parameters[: self._index(name)]):
            return self.required_keyword(name, type_)
        return self.typed(**{name: type_}).required_up_to(name)

    def optional(self, name: str, type_: str, default: str) -> Signature:
        """Change the type and the default of an optional parameter."""
        changed = (
            replace(item, type=type_, default=default) if item.name == name else item for item in self.parameters
        )
        return replace(self, parameters=tuple(changed))

    def without(self, name: str) -> Signature:
        """Remove a parameter. Those after it become keywords."""
        start = self._index(name)
        keywords = (replace(item, is_keyword=True) for item in self.parameters[start + 1 :])
        return replace(self, parameters=(*self.parameters[:start], *keywords))

    def _index(self, name: str) -> int:
        return [item.name for item in self.parameters].index(name)

    def __str__(self) -> str:
        parts = [f"self: {self.self_type}" if self.self_type else "self"]
        for item in self.parameters:
            if item.is_keyword and not any(part.startswith("*") for part in (*parts, item.name)):
                parts.append("*")
            parts.append(str(item))
        return f"{'async ' * self.is_async}def {self.name}({', '.join(parts)}) -> {self.returns}: ..."


def overloads(signatures: Sequence[Signature], checker: Checker, *, is_override: bool = False) -> Iterator[str]:
    """Yield the lines of a method in a class.

    Editors show the docstring of one overload at a time. Only the first has the details, and the last of
    a clause, which jedi and pyrefly show. A list of arguments is in every overload, because pyright shows the one that
    fits the call. No editor reads the stubs for mypy, and pyright shows the docstring of the base class for an
    override.
    """
    distinct = dict.fromkeys(signatures)
    for index, signature in enumerate(distinct):
        if len(distinct) > 1:
            yield "    @overload"
        if not signature.docstring or checker is Checker.MYPY or (checker is Checker.PYRIGHT and is_override):
            yield wrap(f"    {signature}")
            continue
        yield wrap(f"    {str(signature).removesuffix(' ...')}")
        has_details = index == 0 or signature.self_type == "_Self" or signature.lists_arguments
        yield quoted(signature.docstring if has_details else signature.summary, indent=8)


def quoted(docstring: str, indent: int) -> str:
    """Return the source code of a docstring."""
    return textwrap.indent('"""' + docstring.replace("\\", "\\\\") + '"""', " " * indent)


class Sources:
    """The modules of the client. `read` returns the source code for a path such as "gql/get.py"."""

    def __init__(self, read: Callable[[str], bytes]) -> None:
        self._read = read
        self.homes: dict[str, str] = {}
        """The module from which a stub imports each name that a signature has."""

    def methods(self, module: str, class_name: str) -> dict[str, list[Signature]]:
        """Return the public methods of a class: the overloads of each, then its implementation."""
        tree = self._tree(module)
        own = f"weaviate.{module}"
        homes = dict(_imported(tree))
        self.homes[class_name] = own
        methods: dict[str, list[Signature]] = {}
        for node in _public_methods(tree, class_name):
            for name in (item for part in (node.args, node.returns) if part for item in ast.walk(part)):
                if isinstance(name, ast.Name) and not hasattr(builtins, name.id):
                    self.homes.setdefault(name.id, homes.get(name.id, own))
            methods.setdefault(node.name, []).append(_signature(node))
        return methods

    def docstring(self, module: str, class_name: str, name: str) -> str | None:
        """Return the docstring of a property."""
        members = _class(self._tree(module), class_name).body
        return next(
            ast.get_docstring(node) for node in members if isinstance(node, ast.FunctionDef) and node.name == name
        )

    def _tree(self, module: str) -> ast.Module:
        return ast.parse(self._read(f"{module.replace('.', '/')}.py"))


def _class(tree: ast.Module, name: str) -> ast.ClassDef:
    return next(node for node in tree.body if isinstance(node, ast.ClassDef) and node.name == name)


def _imported(tree: ast.Module) -> Iterator[tuple[str, str]]:
    """Yield each name that a module imports, with its module. A module that is imported as a whole is its own."""
    for node in ast.walk(tree):
        if isinstance(node, ast.ImportFrom):
            yield from ((alias.name, str(node.module)) for alias in node.names)
        elif isinstance(node, ast.Import):
            yield from ((alias.name, alias.name) for alias in node.names)


def _public_methods(tree: ast.Module, class_name: str) -> Iterator[ast.FunctionDef | ast.AsyncFunctionDef]:
    for node in _class(tree, class_name).body:
        if isinstance(node, (ast.FunctionDef, ast.AsyncFunctionDef)):
            is_property = any(ast.unparse(decorator) != "overload" for decorator in node.decorator_list)
            if not is_property and not node.name.startswith("_"):
                yield node


def _signature(node: ast.FunctionDef | ast.AsyncFunctionDef) -> Signature:
    given = node.args
    defaults = [*[None] * (len(given.args) - len(given.defaults)), *given.defaults, *given.kw_defaults]
    parameters = [
        Parameter(item.arg, _text(item.annotation), _default(default), item in given.kwonlyargs)
        for item, default in zip([*given.args, *given.kwonlyargs], defaults, strict=True)
    ]
    if given.vararg:
        more = Parameter(f"*{given.vararg.arg}", _text(given.vararg.annotation), None, is_keyword=False)
        parameters.insert(len(given.args), more)
    if given.kwarg:
        parameters.append(Parameter(f"**{given.kwarg.arg}", _text(given.kwarg.annotation), None, is_keyword=True))
    is_async, paragraphs = isinstance(node, ast.AsyncFunctionDef), (ast.get_docstring(node) or "").split("\n\n")
    docstring = "\n\n".join(each for each in paragraphs if not each.startswith(">>>"))
    returns = re.sub(r"^Self\w+$", "Self", _text(node.returns))  # a variable such as `SelfGet`
    self_type = parameters[0].type if parameters[0].type.endswith(("[NeedsNoTenant]", "[MultiTenant]")) else ""
    return Signature(node.name, tuple(parameters[1:]), returns, is_async, self_type, docstring)


def _text(annotation: ast.expr | None) -> str:
    return "Any" if annotation is None else ast.unparse(annotation)


def _default(value: ast.expr | None) -> str | None:
    if value is None or ast.unparse(value) == "REQUIRED":
        return None
    return ast.unparse(value).replace("'", '"') if isinstance(value, ast.Constant) else "..."
