"""Warns of a module that is too large for pyright.

pyright builds one code flow graph for a module and the bodies of all its classes. If that graph is too large, pyright
infers no types there, so programs that import the module lose their checks.
"""

import ast
import math
from pathlib import Path

from weaviate_codegen.output import parse_module, read_source

_MAX_FLOW_NODES = 30_720
"""pyright 1.1.414 has a `maxCodeComplexity` of 768, and its binder adds 0.025 for each node."""


def size_warning(module: Path) -> str | None:
    """Return a warning if pyright will give up on a generated module."""
    if module.with_suffix(".pyi").exists():  # programs get their types from the stub, which works beyond the limit
        return None
    excess = _flow_nodes(parse_module(read_source(module))) / _MAX_FLOW_NODES - 1
    if excess <= 0:
        return None
    return (
        f"warning: {module} is {math.ceil(100 * excess)}% too large for pyright, which will miss mistakes with its "
        "classes. Split the schema into several files, and generate a module from each with --schema"
    )


def _flow_nodes(node: ast.AST) -> int:
    """Count the nodes that a piece of generated code adds to the graph of its module."""
    if isinstance(node, ast.FunctionDef):
        return 2  # its body has a graph of its own
    inner = sum(map(_flow_nodes, ast.iter_child_nodes(node)))
    if isinstance(node, (ast.alias, ast.Assign, ast.Call, ast.ClassDef)):
        return inner + 1
    if isinstance(node, ast.AnnAssign):
        return inner + (1 if node.value is None else 2)
    if isinstance(node, ast.If):
        return inner + 4  # always `if typing.TYPE_CHECKING`, which costs less than a real branch
    return inner
