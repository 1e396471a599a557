"""The package of query types: `arguments.pyi`, `features.py`, `tables.py` and `types.py`."""

from collections.abc import Sequence
from pathlib import Path

from weaviate_codegen.graphql.arguments_stub import arguments_stub
from weaviate_codegen.graphql.document import Document, Tree, merge
from weaviate_codegen.graphql.introspection import BY_PROPERTY, PROPERTY_KINDS, parent, steps
from weaviate_codegen.graphql.naming import Naming
from weaviate_codegen.graphql.types_module import types_module
from weaviate_codegen.output import Files, braces, constant, header, strings, table

_INIT = '''"""The arguments and results of Weaviate's GraphQL queries.

`tables` has them as data, `types` as TypedDicts, and `features` says which server versions have what. The modules are
imported when they are first used.
"""

from importlib import import_module
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from . import features, tables, types

__all__ = ["features", "tables", "types"]


def __getattr__(name: str) -> Any:
    if name in __all__:
        return import_module(f".{name}", __name__)
    raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
'''


def generate(documents: Sequence[Document], known: Sequence[Document] = ()) -> Files:
    """Return the files of the package. `known` documents fill in facts that `documents` lack, see `merge`."""
    tree = Tree(merge(documents, known))
    naming = Naming(tree)
    modules = {
        "__init__.py": _INIT,
        "arguments.pyi": arguments_stub(tree, naming),
        "features.py": features_module(tree, naming),
        "tables.py": tables_module(tree, naming),
        "types.py": types_module(tree, naming),
    }
    start = header("graphql")
    return {"py.typed": b""} | {name: (start + text).encode() for name, text in modules.items()}


def known_to(folder: Path, documents: Sequence[Document]) -> list[Document]:
    """Return those of `documents` that the existing package in `folder` was generated with.

    `--check` uses only these, so that a snapshot from a later release does not count as a difference. Without a
    readable package, all are returned.
    """
    try:
        text = (folder / "features.py").read_text("utf-8")
    except OSError, ValueError:
        return list(documents)
    versions = text.partition("VERSIONS: ")[2].partition(")")[0]
    return [each for each in documents if f'"{each.version}"' in versions]


_FEATURES_TOP = '''"""Which server versions have what.

A key is an argument ("Get.autocut"), a field of an object ("Hybrid.searches"), a value of an enum
("Where.operator.ContainsNone"), a field of a result ("_additional.queryProfile") or an argument of such a field
("_additional.rerank(query)"). Only the versions in `VERSIONS` were compared: something "since 1.30" may have come with
any version after the one before it in the list.
"""

from collections.abc import Mapping
from typing import Final
'''


_TABLE = "Mapping[str, str]"


def features_module(tree: Tree, naming: Naming) -> str:
    by_key: dict[str, list[str]] = {}
    for path in tree.facts:
        by_key.setdefault(_key(path, naming), []).append(path)
    maps = _Maps(tree, naming)
    for key, paths in sorted(by_key.items()):
        maps.add(key, paths)
    return "\n".join(
        [
            _FEATURES_TOP,
            constant(
                "VERSIONS",
                "tuple[str, ...]",
                strings(tree.versions),
                "The server versions that were compared.",
            ),
            constant(
                "SINCE",
                _TABLE,
                table(maps.since),
                "The first version that has it. What is not listed is in the first of `VERSIONS` already.",
            ),
            constant("UNTIL", _TABLE, table(maps.until), "The last version that has it, if later versions do not."),
            constant(
                "CHANGED",
                f"Mapping[str, {_TABLE}]",
                braces(maps.changed),
                "Types that changed, by the first version that has each.",
            ),
            constant(
                "REQUIRES",
                _TABLE,
                table(maps.requires),
                "What only some classes or servers have, and what they need for it.",
            ),
        ]
    )


class _Maps:
    """Collects the tables SINCE, UNTIL, CHANGED and REQUIRES of `features.py`.

    A key such as "Hybrid.searches" covers that field at every path that uses the type Hybrid.
    """

    def __init__(self, tree: Tree, naming: Naming) -> None:
        self._tree = tree
        self._naming = naming
        self._order = tree.versions.index
        self.since: dict[str, str] = {}
        self.until: dict[str, str] = {}
        self.changed: dict[str, str] = {}
        self.requires: dict[str, str] = {}

    def add(self, key: str, paths: list[str]) -> None:
        """Add a key to the tables, combining the facts of all `paths` that it covers."""
        facts = [self._tree.facts[path] for path in paths]
        self._since(key, [fact.since for fact in facts])
        for value in sorted({value for fact in facts for value in fact.values}):
            self._since(f"{key}.{value}", [fact.values[value] for fact in facts if value in fact.values])
        ends = [fact.until for fact in facts if fact.until]
        if len(ends) == len(facts):
            self.until[key] = max(ends, key=self._order)
        for path, fact in zip(paths, facts, strict=True):
            if fact.types and key not in self.changed:
                types = {version: self._naming.reference(path, type_) for version, type_ in fact.types.items()}
                self.changed[key] = table(types, 1)
        condition = facts[0].condition
        if condition is not None and condition != BY_PROPERTY and not self._tree.is_conditional(parent(paths[0])):
            self.requires[key] = condition

    def _since(self, key: str, versions: list[str]) -> None:
        first = min(versions, key=self._order)
        if first != self._tree.versions[0]:
            self.since[key] = first


def _key(path: str, naming: Naming) -> str:
    """Return the key of a path in `features.py`: "Hybrid.searches" for a field of a named type, or else the path."""
    owner = naming.name(parent(path))
    return path if owner is None else f"{owner}.{steps(path)[-1]}"


_TABLES_TOP = '''"""The arguments and results of queries.

Types are written as in GraphQL, with the names in these tables: "[String]" is a list, "Float!" is required.
"""

from collections.abc import Mapping
from typing import Final, NamedTuple


class Field(NamedTuple):
    """A field of a result: its arguments, and the fields that can be selected from it, or None.

    The field "*" stands for names that users choose: properties and named vectors.
    """

    arguments: Mapping[str, str]
    selection: Mapping[str, Field] | None


LEAF: Final = Field({}, None)
"""A field without arguments and selection."""
'''
_FIELDS = "Mapping[str, Field]"


def tables_module(tree: Tree, naming: Naming) -> str:
    named = naming.named()
    inputs = {name: table(fields, 1) for name, fields in named.inputs.items()}
    enums = {name: strings(values, 1) for name, values in named.enums.items()}
    kinds = {kind: path for kind in PROPERTY_KINDS.values() if (path := f"AggregateProperty.{kind}") in tree.facts}
    properties = {kind: _selection(tree, naming, path, 1) for kind, path in sorted(kinds.items())}
    return "\n".join(
        [
            _TABLES_TOP,
            constant("INPUTS", f"Mapping[str, {_TABLE}]", braces(inputs), "The fields of each object."),
            constant("ENUMS", "Mapping[str, tuple[str, ...]]", braces(enums), "The values of each enum."),
            constant(
                "SCALARS",
                _TABLE,
                table(named.scalars),
                'The types that a custom scalar takes, separated by "|". "{X}" is an object with values of type X.',
            ),
            _arguments(tree, naming, "Get", "The arguments of a class in `Get`."),
            _arguments(tree, naming, "Aggregate", "The arguments of a class in `Aggregate`."),
            _arguments(tree, naming, "Explore", "The arguments of `Explore`."),
            _result(tree, naming, "_additional", "ADDITIONAL", "The fields of `_additional` of an object in `Get`."),
            _result(tree, naming, "AggregateResult", "AGGREGATE", "The fields of `Aggregate` that are no properties."),
            constant(
                "AGGREGATE_PROPERTY",
                f"Mapping[str, {_FIELDS}]",
                braces(properties),
                "The fields of a property in `Aggregate`, by its kind. Blobs count as text, integers as numbers.",
            ),
            _result(tree, naming, "ExploreResult", "EXPLORE", "The fields of a result of `Explore`."),
        ]
    )


def _arguments(tree: Tree, naming: Naming, root: str, meaning: str) -> str:
    types = {name: naming.reference(path) for name, path in tree.fields(root).items()}
    return constant(f"{root.upper()}_ARGUMENTS", _TABLE, table(types), meaning)


def _result(tree: Tree, naming: Naming, root: str, name: str, meaning: str) -> str:
    return constant(name, _FIELDS, _selection(tree, naming, root, 0), meaning)


def _selection(tree: Tree, naming: Naming, path: str, depth: int) -> str:
    fields = tree.fields(path).items()
    return braces({name: _field(tree, naming, below, depth + 1) for name, below in fields}, depth)


def _field(tree: Tree, naming: Naming, path: str, depth: int) -> str:
    types = {name: naming.reference(below) for name, below in tree.arguments(path).items()}
    selection = _selection(tree, naming, path, depth) if tree.fields(path) else "None"
    return "LEAF" if not types and selection == "None" else f"Field({table(types, depth)}, {selection})"
