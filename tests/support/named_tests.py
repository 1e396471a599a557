"""Checks the names in a table of tests or functions against the source, without importing or collecting anything."""

import ast
from functools import cache
from pathlib import Path

from tests.support.paths import ROOT


@cache
def functions_in(path: Path) -> dict[str, ast.FunctionDef | ast.AsyncFunctionDef]:
    """Return the functions and methods of a file by their names, such as "run" and "Gate.check"."""
    tree = ast.parse(path.read_text("utf-8"))
    owners = {"": tree} | {f"{node.name}.": node for node in tree.body if isinstance(node, ast.ClassDef)}
    return {
        prefix + node.name: node
        for prefix, owner in owners.items()
        for node in owner.body
        if isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef)
    }


def exists(test_id: str) -> bool:
    """Return True if a folder, a file or a test exists. `test_id` is written as for pytest, without parameters."""
    file, *names = test_id.split("::")
    path = ROOT / file
    return path.exists() and (not names or ".".join(names) in functions_in(path))
