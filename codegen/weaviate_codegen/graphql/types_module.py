"""`types.py`: a TypedDict or a Literal for each type that the arguments of queries have."""

import json
from collections.abc import Iterable, Sequence
from collections.abc import Set as AbstractSet
from keyword import iskeyword

from weaviate_codegen.graphql.document import Tree
from weaviate_codegen.graphql.introspection import JSON
from weaviate_codegen.graphql.naming import Named, Naming
from weaviate_codegen.output import base_for_keywords

_TYPES_TOP = '''"""Types for the arguments of queries. Keys may be left out unless they are required."""

from collections.abc import Mapping, Sequence
from datetime import date
from typing import Any, Literal, Protocol, Required, TypeAlias, TypedDict
from uuid import UUID


class Array(Protocol):
    """An array of numpy, torch or another library."""

    def tolist(self) -> Any:
        """Return the numbers as a list, or as a list of lists."""
        ...

'''

_SCALARS = {
    "BooleanOrList": "bool | Sequence[bool]",
    "DateOrList": "str | date | Sequence[str | date]",
    "FloatOrList": "float | Sequence[float]",
    "IntOrList": "int | Sequence[int]",
    "TextOrList": "str | UUID | Sequence[str | UUID]",
    "Vector": "Sequence[float] | Sequence[Sequence[float]] | Array",
    "VectorPerTarget": "Mapping[str, Vector]",
    "Weights": "Mapping[str, float | Sequence[float]]",
}
BUILT_IN = {"Boolean": "bool", "Float": "float", "ID": "str", "Int": "int", JSON: "Any", "String": "str"}


_LINE = 90


def types_module(tree: Tree, naming: Naming) -> str:
    named = naming.named()
    return "\n".join(
        [
            _TYPES_TOP,
            "".join(f"{name}: TypeAlias = {_SCALARS[name]}\n" for name in named.scalars),
            *(_literal(name, values, named.members[name], tree) for name, values in named.enums.items()),
            *(_typed_dict(name, named, tree) for name in named.inputs),
        ]
    )


def _literal(name: str, values: Iterable[str], paths: Sequence[str], tree: Tree) -> str:
    lines = [f"{name}: TypeAlias = Literal["]
    for value in values:
        since = _since([tree.facts[path].values[value] for path in paths if value in tree.facts[path].values], tree)
        lines.append(f"    {json.dumps(value)},{since}")
    return "\n".join([*lines, "]", f'"""{_taken_by(paths)}"""', ""])


def _typed_dict(name: str, named: Named, tree: Tree) -> str:
    paths = named.members[name]
    later = frozenset(other for other in named.inputs if other >= name)
    keys = {field: _annotation(reference, later) for field, reference in named.inputs[name].items()}
    base, definition = base_for_keywords(name, keys, total=False)
    lines = ["", f"{definition}class {name}({base}, total=False):", f'    """{_taken_by(paths)}"""', ""]
    for field, annotation in keys.items():
        if not iskeyword(field):
            since = _since([fact.since for path in paths if (fact := tree.facts.get(f"{path}.{field}"))], tree)
            lines.append(f"    {field}: {annotation}{since}")
    return "\n".join([*lines, ""])


def _taken_by(paths: Sequence[str]) -> str:
    """Return a docstring with the places where a type is used, as many as fit into a line."""
    text = f"Taken by `{paths[0]}`"
    for position, path in enumerate(paths[1:], start=1):
        if len(text) + len(path) > _LINE:
            return f"{text} and {len(paths) - position} more."
        text += f", `{path}`"
    return f"{text}."


def _since(versions: Sequence[str], tree: Tree) -> str:
    """Return a comment with the first version, unless that is the oldest version that was compared."""
    first = min(versions, key=tree.versions.index)
    return "" if first == tree.versions[0] else f"  # since {first}"


def _annotation(reference: str, later: AbstractSet[str]) -> str:
    """Return the annotation of a TypedDict key. Types in `later` are not defined yet, so they are quoted."""
    text = python_type(reference.removesuffix("!"))
    quoted = json.dumps(text) if reference.strip("[]!") in later else text
    return f"Required[{quoted}]" if reference.endswith("!") else quoted


def python_type(reference: str, module: str = "") -> str:
    """Return a GraphQL type as a Python type. `module` is put before the names that `types.py` defines."""
    if reference == "[Float]":
        return f"Sequence[float] | {module}Array"
    if reference.startswith("["):
        return f"Sequence[{python_type(reference[1:-1].removesuffix('!'), module)}]"
    return BUILT_IN.get(reference, module + reference)
