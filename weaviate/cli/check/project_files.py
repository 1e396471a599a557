"""Find and parse the Python files and notebooks of a project, and index their scopes."""

import ast
import os
import re
from bisect import bisect_left
from collections import defaultdict
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from functools import cache, cached_property
from importlib.util import decode_source
from itertools import islice
from pathlib import Path

import orjson

from weaviate.cli.check.bounds import MOST_BYTES, MOST_CHARACTERS, MOST_NODES

SCOPES = (ast.FunctionDef, ast.AsyncFunctionDef, ast.ClassDef, ast.Lambda)
EXITS = (ast.Return, ast.Raise, ast.Continue, ast.Break)
MUTATORS = frozenset({"append", "clear", "extend", "insert", "pop", "remove", "setdefault", "update"})

_INSTALLED = frozenset({"node_modules", "site-packages"})
_MAGIC = re.compile(r"(?m)^([ \t]*)(\w+ *= *)?[!%].*")
_CHANGED_ATTRIBUTE = re.compile(
    rf"\.(?<!self\.)(?<!cls\.)(\w+)(?:\[[^\]\n]{{0,200}}\])*(?: *[+|]?=[^=]|\.(?:{'|'.join(MUTATORS)})\()"
)
_BASES = re.compile(r"class \w+\(([^)]*)")
_DEFINED_NAME = re.compile(r"""["']name["']\s*:\s*["'](\w+)["']""")
_QUOTED_NAME = re.compile(r"""(["']class["']:|\.get\(|\.aggregate\()?\s?["'](\w+)["']""")


class UnreadableError(Exception):
    """A file can't be read as Python source or as a notebook."""


@dataclass(eq=False)
class Scope:
    """A module, class or function in the checked code, with an index of the names that it binds and changes.

    A name is a variable, or an attribute of `self` or `cls`, which is written as ".name".
    """

    source: ParsedFile
    node: ast.AST
    parent: Scope | None
    changes: dict[str, set[ast.AST]] = field(default_factory=lambda: defaultdict(set))
    """For each name, the outermost statements that bind it or change its content."""
    bound: set[str] = field(default_factory=set[str])
    changed_inside: set[str] = field(default_factory=set[str])
    """Names that inner functions change, which can happen at any time."""
    is_generator: bool = False
    children: list[Scope] = field(default_factory=list["Scope"])

    @cached_property
    def used_inside(self) -> set[str]:
        """The names that functions and classes nested in this scope use without binding them."""
        uses = ((child, self.source.names_in(each)[0]) for child in self.children for each in body_of(child.node))
        return {name for child, names in uses for name in names - child.bound}

    @cached_property
    def places(self) -> dict[str, list[tuple[Scope, str]]]:
        """For each attribute of a class, the scopes that set or change it.

        Each scope is paired with the attribute's name in that scope: "x" in the class body, ".x" in a method.
        """
        places: dict[str, list[tuple[Scope, str]]] = {name: [(self, name)] for name in self.changes}
        methods = [*self.children]
        for method in methods:
            methods += method.children
            for name in method.changes:
                if name[0] == ".":
                    places.setdefault(name[1:], []).append((method, name))
        return places

    @cached_property
    def strings(self) -> list[str]:
        """The string literals in this scope, without those in nested functions and classes."""
        nodes = (node for statement in body_of(self.node) for node in own_nodes(statement))
        return [node.value for node in nodes if isinstance(node, ast.Constant) and isinstance(node.value, str)]


class ParsedFile:
    """A parsed file. The cells of a notebook form one module."""

    def __init__(self, path: Path, cells: dict[int, str]) -> None:
        self.path = path
        self.skipped: list[str] = []
        self.lines: list[str] = []
        self._starts: list[tuple[int, int]] = []
        self.names_in = cache(_names_in)
        self.mentions = cache(self._mentions)
        self.tree = ast.Module([], [])
        for number, text in cells.items():
            self._add_cell(number, text)
        is_long = sum(map(len, self.lines)) > MOST_NODES // 4  # counting the nodes of all files would take long
        if is_long and any(islice(ast.walk(self.tree), MOST_NODES, None)):
            self.tree.body.clear()
            self.skipped.append(f"{path}: skipped, because its syntax tree has more than {MOST_NODES:,} nodes")

    def _add_cell(self, number: int, text: str) -> None:
        offset = len(self.lines)
        self._starts.append((offset, number))
        self.lines += text.split("\n")
        problem = ""
        for code in (text, _MAGIC.sub(r"\1\2magic()", text)) if number else (text,):
            try:
                tree = ast.parse(code)
            except (SyntaxError, ValueError, RecursionError, MemoryError) as error:
                place = self.place(offset + (getattr(error, "lineno", None) or 1))
                problem = (
                    f"{place}: skipped, because it does not parse: {getattr(error, 'msg', error) or 'too complex'}"
                )
            else:
                self.tree.body += (ast.increment_lineno(tree, offset) if offset else tree).body
                return
        self.skipped.append(problem)

    def place(self, line: int) -> str:
        """Return the location of a line for messages, such as "app.py:12" or "tour.ipynb:cell 3:2"."""
        start, cell = self._starts[bisect_left(self._starts, (line,)) - 1]
        return f"{self.path}:cell {cell}:{line - start}" if cell else f"{self.path}:{line}"

    def _mentions(self, pattern: str) -> bool:
        return re.search(pattern, "\n".join(self.lines)) is not None

    @cached_property
    def parents(self) -> dict[ast.AST, ast.AST]:
        """The parent of each node."""
        return {child: node for node in ast.walk(self.tree) for child in ast.iter_child_nodes(node)}

    def ancestors(self, node: ast.AST) -> Iterator[ast.AST]:
        """Yield the ancestors of a syntax node, from its parent up to the module."""
        while node is not self.tree:
            node = self.parents[node]
            yield node

    def scope_of(self, node: ast.AST) -> Scope:
        """Return the innermost scope around a node."""
        return self.scopes[next((each for each in self.ancestors(node) if each in self.scopes), self.tree)]

    @cached_property
    def calls(self) -> list[ast.Call]:
        """All calls in the file."""
        return [node for node in self.parents if isinstance(node, ast.Call)]

    @cached_property
    def calls_by_name(self) -> dict[str, list[ast.Call]]:
        """The calls in the file, by the name of the called function.

        `f()`, `self.f()` and `cls.f()` are listed under "f". Other method calls, such as `client.f()`, are under "".
        """
        found: dict[str, list[ast.Call]] = defaultdict(list)
        for call in self.calls:
            found[(name_of(call.func) or "").removeprefix(".")].append(call)
        return found

    @cached_property
    def scopes(self) -> dict[ast.AST, Scope]:
        """The `Scope` of the module and of each function and class in it, by syntax node."""
        return {scope.node: scope for scope in _indexed(Scope(self, self.tree, None))}


def body_of(node: ast.AST) -> list[ast.stmt]:
    """Return the statements of a module, class or function."""
    return [ast.Expr(node.body)] if isinstance(node, ast.Lambda) else getattr(node, "body", [])


def own_nodes(root: ast.AST) -> Iterator[ast.AST]:
    """Yield a syntax node and its descendants, without descending into functions and classes."""
    waiting = [root]
    while waiting:
        yield (node := waiting.pop())
        if not isinstance(node, SCOPES):
            waiting += ast.iter_child_nodes(node)


def name_of(node: ast.AST) -> str | None:
    """Return the variable that an expression refers to: "x" for `x` or `x[0]`, ".x" for `self.x`, otherwise None."""
    match node:
        case ast.Name(id=name):
            return name
        case ast.Attribute(value=ast.Name(id="self" | "cls"), attr=name):
            return f".{name}"
        case ast.Subscript(value=container):
            return name_of(container)
        case _:
            return None


def bound_by(node: ast.AST) -> str | None:
    """Return the name that an assignment target, import, definition or pattern binds, or None for other nodes."""
    if isinstance(node, (ast.Name, ast.Attribute)):
        return None if isinstance(node.ctx, ast.Load) else name_of(node)
    if isinstance(node, ast.alias):
        return node.asname or node.name.partition(".")[0]
    name = getattr(node, "name", None)  # of a function, a class, an exception or a pattern
    return name if isinstance(name, str) else None


def _names_in(root: ast.AST) -> tuple[set[str], set[str]]:
    """Return the names that a statement or an expression uses, and the names that it binds."""
    nodes = [*own_nodes(root)]
    return {*filter(None, map(name_of, nodes))}, {*filter(None, map(bound_by, nodes))}


def _mutated_by(node: ast.AST) -> str | None:
    if isinstance(node, ast.Subscript) and not isinstance(node.ctx, ast.Load):
        return name_of(node)
    return name_of(node.value) if isinstance(node, ast.Attribute) and node.attr in MUTATORS else None


def _indexed(scope: Scope) -> Iterator[Scope]:
    """Index the names that a scope binds and changes. Yield all nested scopes, also indexed, and then the scope."""
    shared: set[str] = set()
    for statement in body_of(scope.node):
        for node in own_nodes(statement):
            if name := bound_by(node):
                scope.bound.add(name)
            if name := name or _mutated_by(node):
                scope.changes[name].add(statement)
            scope.is_generator |= isinstance(node, (ast.Yield, ast.YieldFrom))
            if isinstance(node, (ast.Global, ast.Nonlocal)):
                shared.update(node.names)
            elif isinstance(node, SCOPES):
                scope.children.append(Scope(scope.source, node, scope))
    if arguments := getattr(scope.node, "args", None):
        scope.bound.update(node.arg for node in ast.walk(arguments) if isinstance(node, ast.arg))
    scope.bound -= shared
    for child in scope.children:
        yield from _indexed(child)
        scope.changed_inside |= {*child.changes, *child.changed_inside} - child.bound
    yield scope


class Project:
    """The files below some paths, and the modules that they import."""

    def __init__(self, paths: Sequence[Path]) -> None:
        self.unreadable: list[str] = []
        self._cells: dict[Path, dict[int, str]] = {}
        self._sources: dict[str, ParsedFile] = {}
        self._modules: dict[tuple[Path, str, int], ParsedFile | None] = {}
        self.texts: dict[Path, str] = {}
        self.subclasses = cache(self._subclasses)
        found = (path for given in paths for path in _files(given, lambda error: self._skip(error.filename, error)))
        for path in {os.path.realpath(path): path for path in found}.values():
            try:
                if path not in paths and path.exists() and not path.is_file():
                    raise UnreadableError("it is no regular file")  # noqa: TRY301 - a pipe would block
                self._cells[path] = _read_cells(path)
                self.texts[path] = "\n".join(self._cells[path].values())
            except (OSError, UnreadableError) as error:
                self._skip(path, error)

    def _skip(self, path: object, error: Exception) -> None:
        self.unreadable.append(f"{path}: skipped, because it can't be read: {error}")

    def source(self, path: Path, *, keep: bool = True) -> ParsedFile:
        """Return a parsed file, and cache it if `keep` is True.

        Raises `UnreadableError` if the file can't be read. The files being checked were already read, so this applies
        only to other files, such as imported modules.
        """
        key = os.path.realpath(path)
        source = self._sources.get(key) or ParsedFile(path, self._cells.get(path) or _read_cells(path))
        if path in self.texts:
            source.path = path
        if keep:
            self._sources[key] = source
        return source

    def module(self, name: str, level: int, importer: ParsedFile) -> ParsedFile | None:
        """Resolve an import to a parsed file, or return None if the module is not part of the project.

        `level` is the number of leading dots of a relative import.
        """
        key = importer.path.absolute().parent, name, level
        if key not in self._modules:
            self._modules[key] = None
            if path := next(filter(os.path.isfile, _module_paths(*key)), None):
                with suppress(UnreadableError):
                    self._modules[key] = self.source(path)
        return self._modules[key]

    @cached_property
    def changed_attributes(self) -> frozenset[str]:
        """The attributes that some code changes from outside of their class or module."""
        return frozenset(name for text in self.texts.values() for name in _CHANGED_ATTRIBUTE.findall(text))

    @cached_property
    def quoted_words(self) -> frozenset[str]:
        """The project's one-word string literals, which the program could pass as a class name.

        Their first letter is converted to uppercase. Strings that directly follow `"class":`, `.get(` or `.aggregate(`
        don't count.
        """
        found = (each for text in self.texts.values() for each in _QUOTED_NAME.findall(text))
        return frozenset(word[0].upper() + word[1:] for before, word in found if not before)

    @cached_property
    def defined_properties(self) -> frozenset[str]:
        """The names of the properties in the class definitions of the code."""
        texts = (text for text in self.texts.values() if "dataType" in text)
        return frozenset(name[0].lower() + name[1:] for text in texts for name in _DEFINED_NAME.findall(text))

    @cached_property
    def defines_with_ask(self) -> bool:
        """True if the checked project defines its own function or method named `with_ask`."""
        return any("def with_ask(" in text for text in self.texts.values())

    @cached_property
    def _files_by_base(self) -> dict[str, set[Path]]:
        found: dict[str, set[Path]] = defaultdict(set)
        for path, text in self.texts.items():
            for name in re.findall(r"\w+", " ".join(_BASES.findall(text))):
                found[name].add(path)
        return found

    def _subclasses(self, name: str) -> list[Scope]:
        """Return the classes that inherit from a class of this name, directly or not."""
        names, found = [name], list[Scope]()
        for base in names:
            for path in self._files_by_base.get(base, ()):
                for node, scope in self.source(path).scopes.items():
                    is_new = isinstance(node, ast.ClassDef) and scope not in found
                    if is_new and any(re.search(rf"\b{base}\b", ast.unparse(each)) for each in vars(node)["bases"]):
                        found.append(scope)
                        names.append(vars(node)["name"])
        return found


def _module_paths(folder: Path, name: str, level: int) -> Iterator[Path]:
    """Yield the candidate paths of a module that a file in `folder` imports, most likely first.

    For an absolute import, `folder` and each folder above it may be the root. Folders that are not packages go first.
    """
    above = [folder, *folder.parents]
    if level:
        roots = above[level - 1 : level]
    else:
        roots = sorted(above, key=lambda root: os.path.isfile(root / "__init__.py"))  # noqa: PTH113 - never raises
        roots += [root / "src" for root in roots]
    for root in roots:
        path = root.joinpath(*name.split("."))
        yield path / "__init__.py"
        if name:
            yield path.with_suffix(".py")


def _files(path: Path, on_error: Callable[[OSError], None]) -> Iterator[Path]:
    if not path.is_dir():
        yield path
        return
    for folder, folders, names in os.walk(path, onerror=on_error):
        if "pyvenv.cfg" in names or "conda-meta" in folders:
            if Path(folder) != path:
                folders.clear()
                continue
            folders[:] = {*folders} - {"bin", "Scripts", "lib", "Lib"}  # `python -m venv .` in the project itself
        folders[:] = sorted(name for name in folders if not name.startswith(".") and name not in _INSTALLED)
        yield from (Path(folder, name) for name in sorted(names) if name.endswith((".py", ".ipynb")))


def _read_cells(path: Path) -> dict[int, str]:
    """Return the code of a notebook by the numbers of its cells, or that of a Python file as cell 0."""
    cells = _cells_of(path)
    if sum(map(len, cells.values())) > MOST_CHARACTERS:
        raise UnreadableError(f"it has more than {MOST_CHARACTERS:,} characters of code")
    return {number: re.sub(r"\r\n?", "\n", text) for number, text in cells.items()}  # as Python counts lines


def _cells_of(path: Path) -> dict[int, str]:
    try:
        if path.stat().st_size > MOST_BYTES:
            raise UnreadableError(f"it has more than {MOST_BYTES:,} bytes")
        with path.open("rb") as file:
            content = file.read(MOST_BYTES)
        if path.suffix != ".ipynb":
            return {0: decode_source(content)}
        cells = enumerate(orjson.loads(content)["cells"], 1)
        texts = {number: "".join(cell["source"]) for number, cell in cells if cell["cell_type"] == "code"}
    except (OSError, SyntaxError, ValueError) as error:
        raise UnreadableError(str(error)) from None
    except LookupError, TypeError:
        raise UnreadableError("it has no cells of a notebook") from None
    # Other magics for a whole cell, such as %%bash, hold no Python.
    return {number: text for number, text in texts.items() if not re.match(r"\s*%%(?!time|capture)", text)}
