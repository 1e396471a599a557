"""Which way imports may point, read from the source without running it.

    weaviate -> generated, through seam modules alone
    codegen  -> weaviate.console and weaviate.version alone
    inside weaviate: foundations <- connect <- resources, gql, classes <- local, embedded <- clients <- entry points

Imports inside functions count. Those for type checkers alone count between packages, but not inside weaviate: an
annotation may name what stands below it, since nothing is loaded.
"""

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

# Everything that weaviate uses of the generated packages is listed in these.
SEAMS = frozenset(
    {
        "weaviate/connect/message_tables.py",
        "weaviate/connect/operations.py",
        "weaviate/connect/protobuf.py",
        "weaviate/gql/argument_checker.py",
        "weaviate/gql/server_schema/server_types.py",
        "weaviate/local/bodies.py",
        "weaviate/responses.py",
        "weaviate/schema/types.py",
    }
)

# What a folder or module of weaviate may import is what stands on its own line or above. Names that are not listed, such
# as `types` and `exceptions`, are foundations and stand above all.
LAYERS = (
    ("connect",),
    (
        "schema",
        "data",
        "batch",
        "alias",
        "rbac",
        "backup",
        "cluster",
        "classification",
        "contextionary",
        "gql",
        "classes",
        "search",
        "files",
        "migration",
        "display",
    ),
    ("local", "embedded"),
    ("client", "gateway", "ray"),
    ("aio",),
    ("async_client",),
    ("__init__", "__main__", "cli", "compat", "pytest_plugin"),
)

# Libraries that speak HTTP. Inside weaviate, only `connect` imports them.
HTTP_LIBRARIES = ("httpx2", "httpcore2", "httpx", "httpcore")
INPUT_AND_OUTPUT = frozenset(
    {*HTTP_LIBRARIES, "asyncio", "http", "requests", "select", "selectors", "socket", "socketserver", "sqlite3", "ssl"}
    | {"subprocess", "urllib"}
)
ROOMS_WITH_INPUT_AND_OUTPUT = frozenset({"connect", "local", "embedded", "gateway", "async_client"})


@dataclass(frozen=True)
class Module:
    """One source file: its path from the folder of its package on, and the dotted names that it imports.

    `loads` leaves out what is under `if TYPE_CHECKING`.
    """

    path: str
    imports: frozenset[str]
    loads: frozenset[str]

    @property
    def name(self) -> str:
        """The dotted name."""
        return self.path.removesuffix(".py").replace("/", ".").removesuffix(".__init__")

    @property
    def package(self) -> str:
        return self.path.partition("/")[0]

    @property
    def room(self) -> str:
        """The folder or module right inside the package."""
        return self.path.split("/")[1].removesuffix(".py")


def read(folders: dict[str, Path]) -> list[Module]:
    """Every module of the packages in these folders."""
    return [
        _module(f"{package}/{file.relative_to(folder).as_posix()}", file.read_bytes())
        for package, folder in folders.items()
        for file in sorted(folder.rglob("*.py"))
    ]


def violations(modules: list[Module]) -> list[str]:
    """One line for each import that points the wrong way, and for each library that is imported in several places."""
    rooms = {module.room for module in modules if module.package == "weaviate"}
    wrong = [
        f"{module.path} imports {name}: {reason}"
        for module in modules
        for name in sorted(module.imports)
        if (reason := _objection(module, name, rooms))
    ]
    return wrong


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


def _objection(module: Module, name: str, rooms: set[str]) -> str | None:
    target = name.partition(".")[0]
    if target == "weaviate_codegen" and module.package != "weaviate_codegen":
        return "nothing imports codegen"
    if module.package in GENERATED:
        if target in PACKAGES and target != module.package:
            return "a generated package stands on its own"
        return "a generated package does no input or output" if target in INPUT_AND_OUTPUT else None
    if module.package == "weaviate_codegen":
        if target in GENERATED or (
            target == "weaviate" and not f"{name}.".startswith(("weaviate.console.", "weaviate.version."))
        ):
            return "codegen uses weaviate.console and weaviate.version alone"
        return None
    if target in GENERATED and module.path not in SEAMS:
        return "generated packages are reached through a seam module"
    if name not in module.loads:
        return None
    if target in HTTP_LIBRARIES and module.room != "connect":
        return "only connect imports an HTTP library"
    if (target, module.room) == ("asyncio", "batch"):  # its tasks, which send through `connect`
        return None
    if target in INPUT_AND_OUTPUT and module.room not in ROOMS_WITH_INPUT_AND_OUTPUT:
        return "input and output happen in connect, local and embedded"
    if target == "weaviate":
        room = name.split(".")[1] if "." in name else "__init__"
        if _level(room if room in rooms else "__init__") > _level(module.room):
            return f"{module.room} stands below it"
    return None


def _level(room: str) -> int:
    return next((level for level, names in enumerate(LAYERS, 1) if room in names), 0)


@cache
def _module(path: str, source: bytes) -> Module:
    tree = ast.parse(source)
    folder = path.split("/")[:-1]
    every = frozenset(_imports(tree, folder))
    for node in ast.walk(tree):
        if isinstance(node, ast.If) and ast.unparse(node.test) in {"TYPE_CHECKING", "typing.TYPE_CHECKING"}:
            node.body.clear()
    return Module(path, every, frozenset(_imports(tree, folder)))


def _imports(tree: ast.Module, folder: list[str]) -> Iterator[str]:
    for node in ast.walk(tree):
        if isinstance(node, ast.Import):
            yield from (alias.name for alias in node.names)
        elif isinstance(node, ast.ImportFrom):
            base = folder[: len(folder) - node.level + 1] if node.level else []
            origin = ".".join([*base, *([node.module] if node.module else [])])
            yield from (f"{origin}.{alias.name}" for alias in node.names)
