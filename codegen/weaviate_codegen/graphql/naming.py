"""Names of the object and enum types. Types with the same purpose and the same fields share one name.

A type is named after the field that takes it: `nearVector` takes a NearVector. The server's own names are not used,
because they contain class names and change between versions. If the types of one field differ, `Get` has the short name
and the others a prefix: AggregateNearVector, HybridNearText.
"""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from itertools import count

from weaviate_codegen.graphql.document import Tree
from weaviate_codegen.graphql.introspection import CUSTOM_SCALARS, JSON, parent, scalar_name, steps

_JOBS = {
    "bm25SearchOperator": "SearchOperator",
    "distance": "GeoDistance",
    "moveAwayFrom": "Move",
    "moveTo": "Move",
    "objects": "MoveObject",
    "operands": "Where",
    "searches": "HybridSearch",
    "valueGeoRange": "GeoRange",
}
"""Type names by field, for the types that are named after their purpose instead of their field."""

_VAGUE = frozenset({"operator", "order", "reasoningEffort", "type", "verbosity"})
"""Fields whose names are too generic for a type. The parent's name is prepended: `operator` gives WhereOperator."""

_ROOTS = ("Get", "Aggregate", "Explore", "_additional")
_TAKEN = frozenset({"Any", "Array", "Boolean", "False", "Float", "ID", "Int", JSON, "Literal", "Mapping", "None",
                    "Protocol", "Required", "Sequence", "String", "True", "TypeAlias", "TypedDict", "UUID",
                    *(name for name, _ in CUSTOM_SCALARS.values())})  # fmt: skip
"""The names that mean something else in the tables or in `types.py`."""

NAMED_TYPE = re.compile(r"\{\}|<.*>|scalar|\^[^\]!]*")


@dataclass(frozen=True)
class Named:
    """All named types, by name.

    `inputs` has the fields of each input object with their GraphQL types, `enums` the values of each enum, and
    `scalars` the types that each custom scalar accepts. `members` has the paths that use each input object or enum.
    """

    inputs: dict[str, dict[str, str]]
    enums: dict[str, tuple[str, ...]]
    scalars: dict[str, str]
    members: dict[str, list[str]]


class Naming:
    """Assigns a name to each input object and enum in a tree of facts."""

    def __init__(self, tree: Tree) -> None:
        self._tree = tree
        inputs = [path for path in tree.inputs() if re.search(r"\{\}|<", tree.facts[path].type)]
        self._members: dict[str, list[str]] = {}
        self._name_of: dict[str, str] = {}
        for paths in sorted(_alike(tree, inputs), key=lambda paths: min(map(_preference, paths))):
            self._give_name(sorted(paths, key=_preference))

    def named(self) -> Named:
        """Return all named types."""
        inputs: dict[str, dict[str, str]] = {}
        enums: dict[str, tuple[str, ...]] = {}
        for name, paths in sorted(self._members.items()):
            fact = self._tree.facts[paths[0]]
            if fact.values:
                enums[name] = tuple(sorted({value for path in paths for value in self._tree.facts[path].values}))
            else:
                fields = self._tree.fields(paths[0])
                inputs[name] = {field: self.reference(path) for field, path in fields.items()}
        scalars = dict(sorted(CUSTOM_SCALARS.values()))
        used = " ".join(fact.type for fact in self._tree.facts.values())
        return Named(inputs, enums, scalars if "scalar" in used else {}, self._members)

    def reference(self, path: str, type_: str | None = None) -> str:
        """Return the type at `path` in GraphQL notation, with the assigned names: "[{}]" becomes "[Sort]".

        Pass `type_` to convert another type of that path, such as the one from an older server version.
        """
        return NAMED_TYPE.sub(lambda found: self._named(path, found[0]), type_ or self._tree.facts[path].type)

    def name(self, path: str) -> str | None:
        """Return the name of the object or enum at `path`, or None if no argument takes it."""
        return self._name_of.get(path)

    def _named(self, path: str, text: str) -> str:
        if text == "scalar":
            return scalar_name(path)
        # A result has no name, and neither has the type that a path had in an older version.
        return self._name_of.get(text[1:] if text.startswith("^") else path, JSON)

    def _give_name(self, paths: list[str]) -> None:
        """Name the type that `paths` share, with the first candidate of the first path that is not taken."""
        name = next(each for each in _candidates(paths[0]) if each not in self._members and each not in _TAKEN)
        self._members[name] = paths
        self._name_of |= dict.fromkeys(paths, name)


def _alike(tree: Tree, paths: list[str]) -> list[list[str]]:
    """Group paths whose types have the same purpose and the same fields at all levels."""
    group = _numbered({path: _job(path) for path in paths})
    while True:
        finer = _numbered({path: (group[path], _shape(tree, path, group)) for path in paths})
        if len(set(finer.values())) == len(set(group.values())):
            return [[path for path in paths if finer[path] == number] for number in sorted(set(finer.values()))]
        group = finer


def _numbered(keys: Mapping[str, object]) -> dict[str, int]:
    """Return a number for each path. Paths with equal keys have the same number."""
    numbers: dict[object, int] = {}
    return {path: numbers.setdefault(key, len(numbers)) for path, key in keys.items()}


def _shape(tree: Tree, path: str, group: Mapping[str, int]) -> tuple[object, ...]:
    """Return a key for comparing types: the enum values and the fields, with nested types as their `group` numbers."""
    found: list[object] = [*tree.facts[path].values]
    for field, below in tree.fields(path).items():
        type_ = tree.facts[below].type
        repeated = re.search(r"\^([^\]!]*)", type_)
        of = group.get(repeated[1] if repeated else below)
        found.append((field, NAMED_TYPE.sub("", type_), scalar_name(below) if type_.strip("[]!") == "scalar" else of))
    return tuple(found)


def _job(path: str) -> str:
    """Return the base name of the type at `path`, derived from its field: "Get.nearText.moveTo" gives Move."""
    *above, last = steps(path)
    if last.startswith("("):
        return _pascal(above[-1]) + _pascal(last[1:-1])
    name = _JOBS.get(last, _pascal(last))
    if last in _VAGUE:
        return _job(parent(path)) + name
    field = next((above[index - 1] for index, step in enumerate(above) if step.startswith("(")), None)
    return name if field is None else _pascal(field) + name


def _candidates(path: str) -> Iterator[str]:
    """Yield names for the type at `path`, the shortest first."""
    root, owner = steps(path)[:2]
    job = _job(path)
    prefix = root if root in {"Aggregate", "Explore"} else ""
    yield job
    yield prefix + job
    yield _pascal(owner) + job
    yield prefix + _pascal(owner) + job
    whole = "".join(_pascal(step.strip("(_*)")) for step in steps(path))
    yield whole
    yield from (f"{whole}{number}" for number in count(2))


def _preference(path: str) -> tuple[int, int, str]:
    """Return a sort key that orders paths by root (`Get` first, see `_ROOTS`), then by depth, then alphabetically.

    A type is named after its first path in this order. If two types compete for a name, the earlier one gets it.
    """
    parts = steps(path)
    return (*_ROOTS, parts[0]).index(parts[0]), len(parts), path


def _pascal(name: str) -> str:
    return name[:1].upper() + name[1:]
