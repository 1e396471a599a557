"""The modules of our packages and what they import, read without running them. `.importlinter` has the layers."""

from __future__ import annotations

import ast
from dataclasses import dataclass
from functools import cache
from graphlib import CycleError, TopologicalSorter
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from collections.abc import Iterator
    from pathlib import Path

GENERATED = ("weaviate_rest", "weaviate_graphql", "weaviate_messages")
PACKAGES = ("weaviate", *GENERATED, "weaviate_codegen")


@dataclass(frozen=True)
class Module:
    """One source file: its path from the folder of its package on, and the dotted names that it imports.

    `loads` leaves out what is under `if TYPE_CHECKING`.
    """

    path: str
    loads: frozenset[str]

    @property
    def name(self) -> str:
        """The dotted name."""
        return self.path.removesuffix(".py").replace("/", ".").removesuffix(".__init__")


def read(folders: dict[str, Path]) -> list[Module]:
    """Every module of the packages in these folders."""
    return [
        _module(f"{package}/{file.relative_to(folder).as_posix()}", file.read_bytes())
        for package, folder in folders.items()
        for file in sorted(folder.rglob("*.py"))
    ]


def import_circle(modules: list[Module]) -> list[str]:
    """Return the names of modules that import each other in a circle, also inside functions, or an empty list."""
    names = {module.name for module in modules}
    imported = {
        module.name: {name if name in names else name.rpartition(".")[0] for name in module.loads} - {module.name}
        for module in modules
    }
    try:
        TopologicalSorter(imported).prepare()
    except CycleError as error:
        circle: list[str] = error.args[1]
        return circle
    return []


@cache
def _module(path: str, source: bytes) -> Module:
    tree = ast.parse(source)
    folder = path.split("/")[:-1]
    for node in ast.walk(tree):
        if isinstance(node, ast.If) and ast.unparse(node.test) in {"TYPE_CHECKING", "typing.TYPE_CHECKING"}:
            node.body.clear()
    return Module(path, frozenset(_imports(tree, folder)))


def _imports(tree: ast.Module, folder: list[str]) -> Iterator[str]:
    for node in ast.walk(tree):
        if isinstance(node, ast.Import):
            yield from (alias.name for alias in node.names)
        elif isinstance(node, ast.ImportFrom):
            base = folder[: len(folder) - node.level + 1] if node.level else []
            origin = ".".join([*base, *([node.module] if node.module else [])])
            yield from (f"{origin}.{alias.name}" for alias in node.names)
