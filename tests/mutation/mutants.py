"""Make the mutants of a function: copies with one small change each.

The changes are those of mutmut, and three that it lacks: a forgotten operand, element or statement.
"""

import ast
import inspect
import pkgutil
import re
from collections import Counter
from dataclasses import dataclass
from fnmatch import fnmatchcase
from itertools import takewhile
from pathlib import Path
from textwrap import indent

import libcst as cst
import libcst.matchers as m
from libcst.metadata import WhitespaceInclusivePositionProvider
from mutmut.mutation.mutators import mutation_operators

TOKEN = re.compile(r"\w+|\W")


@dataclass
class Function:
    """A function of the client. `text` is its source with one statement a line, and without its docstring."""

    module: str
    name: str
    text: str
    lines: dict[int, range]
    """The lines of the file for each line of `text`."""

    @property
    def original(self):
        found = pkgutil.resolve_name(f"{self.module}:{self.name}")
        for attribute in ("fget", "func", "__func__"):  # of a property, a cached property, and a class method
            found = getattr(found, attribute, found)
        return inspect.unwrap(found)

    def clear_cache(self):
        """Make a function with `lru_cache` run again. Its earlier results would hide a mutant."""
        getattr(pkgutil.resolve_name(f"{self.module}:{self.name}"), "cache_clear", lambda: None)()


@dataclass
class Mutant:
    function: Function
    name: str
    text: str
    lines: range

    def activate(self):
        """Give the function the changed code, for the rest of this process."""
        self.function.clear_cache()
        original = self.function.original
        scope = dict(original.__globals__)
        exec(f"class Holder:\n{indent(self.text, ' ')}", scope)  # `super()` needs a class
        for attribute in ("__code__", "__defaults__", "__kwdefaults__"):
            setattr(original, attribute, getattr(vars(scope["Holder"])[original.__name__], attribute))


def functions_of(module, patterns):
    """Return the functions and methods of a module whose names match a pattern, such as "Gate.*"."""
    tree = ast.parse(Path(pkgutil.resolve_name(module).__file__).read_text("utf-8"))
    owners = {"": tree} | {f"{node.name}.": node for node in tree.body if isinstance(node, ast.ClassDef)}
    nodes = {
        prefix + node.name: node
        for prefix, owner in owners.items()
        for node in owner.body
        if isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef)
    }
    for pattern in patterns:
        names = [name for name in nodes if fnmatchcase(name, pattern)]
        assert names, f"{module} has no function {pattern}: correct subjects.toml"
        yield from (_function(module, name, nodes[name]) for name in names)


def _function(module, name, node):
    node.decorator_list = []
    if ast.get_docstring(node):
        node.body = node.body[1:] or [ast.copy_location(ast.Pass(), node)]
    text = ast.unparse(node)
    lines = {}
    for old, new in zip(ast.walk(node), ast.walk(ast.parse(text).body[0]), strict=True):
        if hasattr(new, "lineno"):
            lines.setdefault(new.lineno, range(old.lineno, old.end_lineno + 1))
    return Function(module, name, text + "\n", lines)


def mutants_of(function, settings):
    wrapper = cst.MetadataWrapper(cst.parse_module(function.text), unsafe_skip_copy=True)
    positions = wrapper.resolve(WhitespaceInclusivePositionProvider)
    lines = function.text.splitlines(keepends=True)
    seen = {function.text}
    names = Counter()
    for node, changed in _changes(wrapper.module, settings):
        start, end = positions[node].start, positions[node].end
        old = lines[start.line - 1]
        new = old[: start.column] + wrapper.module.code_for_node(changed) + old[end.column :]
        text = "".join([*lines[: start.line - 1], new, *lines[start.line :]])
        name = f"{function.name}: {_difference(old.strip(), new.strip())}"
        if text in seen or any(re.search(pattern, name) for pattern in settings["skipped_mutants"]):
            continue
        seen.add(text)
        names[name] += 1
        yield Mutant(function, name + f" #{names[name]}" * (names[name] > 1), text, function.lines[start.line])


def _changes(node, settings):
    """Yield each node below this one with each of its replacements, except in annotations and messages."""
    if isinstance(node, cst.Annotation) or _is_message(node, settings):
        return
    for kind, name, operator in mutation_operators:
        if isinstance(node, kind) and name not in settings["skipped_operators"]:
            yield from ((node, changed) for changed in operator(node))
    yield from ((node, changed) for changed in _with_a_part_forgotten(node))
    if not isinstance(node, cst.Raise):
        for child in node.children:
            yield from _changes(child, settings)


def _is_message(node, settings):
    node = node.value if isinstance(node, cst.Expr) else node
    if isinstance(node, cst.Call):
        return cst.helpers.get_full_name_for_node(node) in settings["message_calls"]
    return isinstance(node, cst.BaseString) and re.search(r"\w \w", cst.Module([]).code_for_node(node))


def _with_a_part_forgotten(node):
    if isinstance(node, cst.BooleanOperation):
        for operand in (node.left, node.right):
            yield operand.with_changes(lpar=[*node.lpar, *operand.lpar], rpar=[*operand.rpar, *node.rpar])
    elif m.matches(node, m.Return(m.Tuple()) | m.Assign(value=m.Tuple())):
        for element in node.value.elements:
            yield node.with_deep_changes(element, value=cst.Name("None"))
    elif m.matches(node, m.Raise() | m.Break() | m.Continue() | m.Del() | m.Expr(m.Call() | m.Yield() | m.Await())):
        yield cst.Pass()


def _common_start(old, new):
    return [token for token, _ in takewhile(lambda pair: pair[0] == pair[1], zip(old, new, strict=False))]


def _difference(old, new):
    """Show a change with some of its line, as in `if size «< → <=» limit:`."""
    old, new = TOKEN.findall(old), TOKEN.findall(new)
    before = _common_start(old, new)
    old, new = old[len(before) :], new[len(before) :]
    after = _common_start(old[::-1], new[::-1])[::-1]
    old, new = old[: len(old) - len(after)], new[: len(new) - len(after)]
    return "".join([*before[-10:], "«", *old, " → ", *new, "»", *after[:6]]).strip()
