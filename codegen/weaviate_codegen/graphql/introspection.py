"""Introspections: what a server says of its GraphQL schema, reduced to facts that hold for all classes.

Facts are paths with types. They name no class: "Get.where.operator" is the field `operator` of the argument `where` of
any class in `Get`, and "_additional.rerank(query)" an argument of a field. A type is written as GraphQL does, "[Int]!",
with "{}" for an object (its fields are facts too), "<a|b>" for an enum, "scalar" for a custom scalar, and "^path" for
an object that repeats the one at that path.

The server's names of these types are kept by path too, with placeholders for what users choose: "{class}" for the
class, and the kind of a property or "{vector}" for their names, as in "Aggregate{class}{text}Obj".
"""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from functools import cached_property
from typing import Any, cast

from weaviate_codegen.errors import CodegenError
from weaviate_codegen.omissions import omit

Json = dict[str, Any]
Facts = dict[str, str]

ANY_NAME = "*"
"""The wildcard in a path for a name that users choose: a property or a named vector."""

JSON = "Json"
"""The type that accepts any value: for the maps and structs of messages, and for what can't be translated."""

_BUILT_IN = frozenset({"Boolean", "Float", "ID", "Int", "String"})
_OF_EVERY_CLASS = frozenset({"groupedBy", "meta"})

_VERSION = re.compile(r"(?<![\d.])(\d+\.\d+)(?!\d)")

BY_PROPERTY = "a property of the kind"
MODULES = "modules"

# What modules add, and a pattern for the names of the modules that do.
MODULE_ARGUMENTS = {
    "ask": "qna-.*",
    "nearAudio": "multi2vec-bind",
    "nearDepth": "multi2vec-bind",
    "nearIMU": "multi2vec-bind",
    "nearImage": "(img2|multi2).*",
    "nearText": "(text2|multi2).*",
    "nearThermal": "multi2vec-bind",
    "nearVideo": "multi2vec-(bind|google|palm)",
}
MODULE_FIELDS = {
    "answer": "qna-.*",
    "featureProjection": "text2.*",
    "generate": "generative-.*",
    "interpretation": "text2vec-contextionary",
    "nearestNeighbors": "text2vec-contextionary",
    "rerank": "reranker-.*",
    "semanticPath": "text2vec-contextionary",
    "spellCheck": "text-spellcheck",
    "summary": "sum-.*",
    "tokens": "ner-.*",
}

_OBJECT_DATA_TYPES = {"GeoCoordinatesObj": "geoCoordinates", "PhoneNumberObj": "phoneNumber"}
"""Data types whose values have fields that the server defines, by the end of their type's name."""

PROPERTY_KINDS = {
    "topOccurrences": "text",
    "totalTrue": "boolean",
    "pointingTo": "reference",
    "mean": "number",
    "mode": "date",
}
"""The kinds of properties in `Aggregate`, by a field that identifies them. The first matching entry wins."""

# An introspection cannot say why only some classes or servers have something. Differences that are not listed here are
# omissions.
CONDITIONS = {
    "Aggregate.tenant": "multi-tenancy",
    "Explore": "at most one vectorizer",
    "ExploreResult": "at most one vectorizer",
    "Get.consistencyLevel": "replication",
    "Get.tenant": "multi-tenancy",
    "_additional.isConsistent": "replication",
    "_additional.vectors": "named vectors",
    **{f"Property.{data_type}": BY_PROPERTY for data_type in _OBJECT_DATA_TYPES.values()},
    **{f"AggregateProperty.{kind}": BY_PROPERTY for kind in PROPERTY_KINDS.values()},
    **{f"{root}.{name}": MODULES for root in ("Get", "Aggregate", "Explore") for name in MODULE_ARGUMENTS},
    **{f"_additional.{name}": MODULES for name in MODULE_FIELDS},
}

CUSTOM_SCALARS = {
    "*": ("Vector", "[Float]|[[Float]]"),
    "valueBoolean": ("BooleanOrList", "Boolean|[Boolean]"),
    "valueDate": ("DateOrList", "String|[String]"),
    "valueInt": ("IntOrList", "Int|[Int]"),
    "valueNumber": ("FloatOrList", "Float|[Float]"),
    "valueString": ("TextOrList", "String|[String]"),
    "valueText": ("TextOrList", "String|[String]"),
    "vector": ("Vector", "[Float]|[[Float]]"),
    "vectorPerTarget": ("VectorPerTarget", "{[Float]|[[Float]]}"),
    "weights": ("Weights", "{Float|[Float]}"),
}
"""The custom scalars by the fields that take them: a name, and the accepted types, which introspections lack."""


@dataclass(frozen=True)
class Introspection:
    """The types of a GraphQL schema by name. `where` is the file or URL, for error messages."""

    types: Mapping[str, Json]
    query_type: str
    version: str | None
    where: str

    def type(self, name: str) -> Json:
        """Return the type with this name."""
        if name not in self.types:
            raise CodegenError(f"incomplete introspection: the type {name!r} is used but missing", self.where)
        return self.types[name]

    @cached_property
    def root(self) -> dict[str, Json]:
        """The fields of a query by name: Get, Aggregate and, on some servers, Explore."""
        return {field["name"]: field for field in self.type(self.query_type)["fields"]}


def parse(document: object, where: str, version: str | None) -> Introspection:
    """Read the answer to an introspection query, with or without "data" around it."""
    answer = _object(document)
    errors = answer.get("errors") or answer.get("error")
    if errors:
        raise CodegenError(f"the server refused the introspection: {_first_message(errors)}", where)
    schema = _object(_object(answer.get("data") or answer).get("__schema"))
    if not schema:
        raise CodegenError("not an introspection: expected an answer with __schema", where)
    try:
        types = {type_["name"]: type_ for type_ in schema["types"]}
        query_type = types[schema["queryType"]["name"]]
        return Introspection(types, query_type["name"], version, where)
    except (KeyError, TypeError) as error:
        raise CodegenError(f"incomplete introspection: {error}", where) from error


def version_in(text: str) -> str | None:
    """Return the first version in a text such as a file's name: "1.39"."""
    found = _VERSION.search(text)
    return None if found is None else found[1]


def _object(value: object) -> Json:
    return cast("Json", value) if isinstance(value, dict) else {}


def _first_message(errors: object) -> str:
    first = cast("list[object]", errors)[0] if isinstance(errors, list) else errors
    return str(_object(first).get("message", first))


def condition_of(path: str) -> str | None:
    """Return the feature that a class or server needs to have this path, such as "replication", or None."""
    root = conditional_root(path)
    return None if root is None else CONDITIONS[root]


def conditional_root(path: str) -> str | None:
    """Return the longest prefix of `path` that is a key of `CONDITIONS`, or None."""
    parts = steps(path)
    candidates = (".".join(parts[:length]) for length in (2, 1))
    return next((candidate for candidate in candidates if candidate in CONDITIONS), None)


def steps(path: str) -> list[str]:
    """Split a path: "_additional.rerank(query)" has the steps "_additional", "rerank" and "(query)"."""
    return re.findall(r"\([^)]*\)|[^.(]+", path)


def parent(path: str) -> str:
    """Return the path above: the object of a field, or the field of an argument."""
    return path[: -len(steps(path)[-1])].removesuffix(".")


def shared_shape(source: Introspection) -> tuple[Facts, dict[str, str], int]:
    """Return the facts that hold for all classes of a server, the names of their types, and the number of classes."""
    get, aggregate = _classes(source, "Get"), _classes(source, "Aggregate")
    classes = sorted(get.keys() & aggregate.keys())
    if not classes:
        raise CodegenError("not the introspection of a Weaviate server: Get and Aggregate share no class", source.where)
    for name in sorted(get.keys() ^ aggregate.keys()):
        omit(f"Ignored the class {name}", CodegenError("Get and Aggregate differ in classes", source.where))
    walk = _Walk(source)
    shared: Facts = {}
    for name in classes:
        shape: Facts = {}
        for path, type_ in walk.of_class(name, get[name], aggregate[name]):
            if shape.setdefault(path, type_) not in {type_, JSON}:
                reason = f"class {name} has two shapes of {path}: {shape[path]} and {type_}"
                shape[path] = untyped(path, CodegenError(reason, source.where))
        difference = f"class {name} differs from the classes before it"
        shared = united(shared or shape, shape, difference, source.where)
    shared |= walk.of_explore()
    return dict(sorted(shared.items())), walk.names(), len(classes)


def is_unknown_scalar(path: str, type_: str) -> bool:
    """Return True if the type at `path` is a custom scalar for which `scalar_name` has no name."""
    return type_.strip("[]!") == "scalar" and steps(path)[-1] not in CUSTOM_SCALARS


def scalar_name(path: str) -> str:
    """Return the name of the custom scalar at `path`."""
    field = steps(path)[-1]
    if field not in CUSTOM_SCALARS:
        error = CodegenError(f"{path} has a custom scalar type")
        error.add_note("Add its field to CUSTOM_SCALARS in graphql/introspection.py")
        return untyped(path, error)
    return CUSTOM_SCALARS[field][0]


def untyped(path: str, reason: CodegenError) -> str:
    """Report that the type at `path` can't be translated, and return the type that takes its place."""
    omit(f"Typed {path} as Any", reason)
    return JSON


def united(one: Facts, other: Facts, message: str, where: str, *, modules_differ: bool = False) -> Facts:
    """Return the facts of both sides, and report their differences to `omissions`. A path with two types gets `JSON`.

    One side may lack an entry of `CONDITIONS` with all paths below it. With `modules_differ`, it may also lack single
    paths below an entry that depends on modules.
    """
    facts: Facts = {}
    below_untyped: list[str] = []
    partial: set[str] = set()
    for path in sorted(one.keys() | other.keys()):
        if path.startswith(tuple(below_untyped)):
            continue
        mine, theirs = one.get(path), other.get(path)
        facts[path] = mine or other[path]
        if mine not in {theirs, JSON}:
            reason = f"{message}: {path} is {theirs or 'missing'}, before it was {mine or 'missing'}"
            if mine and theirs:
                facts[path] = untyped(path, CodegenError(reason, where))
            elif not _may_lack(other if mine else one, path, modules_differ=modules_differ):
                partial.add(path)
                if parent(path) not in partial:
                    error = CodegenError(reason, where)
                    error.add_note("If only some classes have it, add it to CONDITIONS in graphql/introspection.py")
                    omit(f"Allowed {path} for all classes", error)
        if facts[path] == JSON:
            below_untyped.append(f"{path}.")
    return facts


def _may_lack(facts: Facts, path: str, *, modules_differ: bool) -> bool:
    root = conditional_root(path)
    return root is not None and (root not in facts or (modules_differ and CONDITIONS[root] == MODULES))


def _classes(source: Introspection, root: str) -> dict[str, Json]:
    """Return the fields of `Get` or `Aggregate` by class, without aliases, which have the type of their class."""
    if root not in source.root:
        raise CodegenError(f"not the introspection of a Weaviate server: its query has no field {root}", source.where)
    found: dict[str, Json] = {}
    for field in sorted(source.type(_named(source.root[root]["type"])[1])["fields"], key=_name):
        found.setdefault(_named(field["type"])[1].removeprefix(root if root == "Aggregate" else "_"), field)
    return found


def _name(described: Json) -> str:
    name: str = described["name"]
    return name


def _named(reference: Json) -> tuple[str, str]:
    """Split a type reference into its wrappers and its name: `[Int]!` gives ("[%]!", "Int")."""
    if reference["kind"] == "LIST":
        text, name = _named(reference["ofType"])
        return f"[{text}]", name
    if reference["kind"] == "NON_NULL":
        text, name = _named(reference["ofType"])
        return f"{text}!", name
    return "%", reference["name"]


class _Walk:
    """Walks the types of an introspection, yields facts as (path, type), and collects the server's type names.

    In the methods, `above` has the names of the enclosing types, to detect recursive types. For inputs, it has their
    paths too.
    """

    def __init__(self, source: Introspection) -> None:
        self._source = source
        self._chosen = ("", "")
        """The user's part of the current type names, and its placeholder, such as ("Article", "{class}")."""
        self._readings: dict[str, set[str]] = {}

    def names(self) -> dict[str, str]:
        """Return the server's type names by path, with placeholders for the user's names.

        An ambiguous name is left out. For a class called "Get", GetObjectsGetSortInpObj has two places that could be
        the class name.
        """
        names: dict[str, str] = {}
        for path, readings in sorted(self._readings.items()):
            likely = {reading for reading in readings if "{" in reading} or readings
            if len(likely) == 1:
                (names[path],) = likely
        return names

    def of_class(self, name: str, get: Json, aggregate: Json) -> Iterator[tuple[str, str]]:
        """Yield the facts about one class, from its fields in `Get` and `Aggregate`."""
        self._chosen = (name, "{class}")
        for argument in sorted(get["args"], key=_name):
            yield from self._input(f"Get.{argument['name']}", argument["type"], {})
        for argument in sorted(aggregate["args"], key=_name):
            yield from self._input(f"Aggregate.{argument['name']}", argument["type"], {})
        yield from self._object(get)
        for field in self._fields(aggregate["type"]):
            if field["name"] in _OF_EVERY_CLASS:
                yield from self._result(f"AggregateResult.{field['name']}", field)
            elif kind := self._kind(field):
                yield from self._of_user(f"AggregateProperty.{kind}", field)

    def of_explore(self) -> Iterator[tuple[str, str]]:
        """Yield the facts about `Explore`, if the server has it."""
        explore = self._source.root.get("Explore")
        if explore is None:
            return
        self._chosen = ("", "")
        yield "Explore", _named(explore["type"])[0].replace("%", "{}")
        for argument in sorted(explore["args"], key=_name):
            yield from self._input(f"Explore.{argument['name']}", argument["type"], {})
        for field in self._fields(explore["type"]):
            yield from self._result(f"ExploreResult.{field['name']}", field)

    def _object(self, get: Json) -> Iterator[tuple[str, str]]:
        for field in self._fields(get["type"]):
            if field["name"] == "_additional":
                for entry in self._fields(field["type"]):
                    yield from self._result(f"_additional.{entry['name']}", entry)
            for end, data_type in _OBJECT_DATA_TYPES.items():
                if field["type"]["kind"] == "OBJECT" and field["type"]["name"].endswith(end):
                    yield from self._of_user(f"Property.{data_type}", field)

    def _of_user(self, path: str, field: Json) -> Iterator[tuple[str, str]]:
        """Yield the facts about a property or a named vector. In names of types, its name follows that of the class."""
        name, placeholder = self._chosen
        kind = steps(path)[-1].replace(ANY_NAME, "vector")
        self._chosen = (name + field["name"], f"{placeholder}{{{kind}}}")
        yield from self._result(path, field)
        self._chosen = (name, placeholder)

    def _type(self, path: str, name: str) -> Json:
        """Return the type called `name`, and narrow down where the user's names occur in the type name at `path`.

        A reading is the type name with a placeholder in one possible place, or with none. Only the readings that fit
        all classes so far are kept.
        """
        if name not in _BUILT_IN:
            chosen, placeholder = self._chosen
            starts = [start for start in range(len(name)) if chosen and name.startswith(chosen, start)]
            readings = {name, *(name[:start] + placeholder + name[start + len(chosen) :] for start in starts)}
            self._readings[path] = self._readings.get(path, readings) & readings
        return self._source.type(name)

    def _kind(self, field: Json) -> str | None:
        names = {entry["name"] for entry in self._fields(field["type"])}
        for name, kind in PROPERTY_KINDS.items():
            if name in names:
                return kind
        reason = (
            f"the aggregated property {field['name']} is of an unknown kind with the fields {', '.join(sorted(names))}"
        )
        omit(f"Left out the metrics of {field['name']}", CodegenError(reason, self._source.where))
        return None

    def _fields(self, reference: Json) -> list[Json]:
        return sorted(self._source.type(_named(reference)[1])["fields"] or (), key=_name)

    def _input(self, path: str, reference: Json, above: Mapping[str, str]) -> Iterator[tuple[str, str]]:
        text, name = _named(reference)
        if name.endswith("GenerativeOptions") and self._source.type(name)["kind"] == "SCALAR":
            return  # local mode takes any options for a provider, so it tells nothing about them
        if name in above:
            yield path, text.replace("%", f"^{above[name]}")
            return
        type_ = self._type(path, name)
        yield path, text.replace("%", self._leaf(type_) or "{}")
        for field in sorted(type_.get("inputFields") or (), key=_name):
            yield from self._input(f"{path}.{field['name']}", field["type"], {**above, name: path})

    def _result(self, path: str, field: Json, above: tuple[str, ...] = ()) -> Iterator[tuple[str, str]]:
        for argument in sorted(field["args"], key=_name):
            yield from self._input(f"{path}({argument['name']})", argument["type"], {})
        text, name = _named(field["type"])
        type_ = self._type(path, name)
        yield path, text.replace("%", self._leaf(type_) or "{}")
        if type_["kind"] == "UNION" or name in above:
            problem = "contains its own type" if name in above else "is a union, which is only supported for properties"
            yield f"{path}.{ANY_NAME}", untyped(path, CodegenError(f"{path} {problem}", self._source.where))
            return
        fields = self._fields(field["type"])
        if any(entry["name"] == "_additional" for entry in fields):
            yield f"{path}.{ANY_NAME}", "property"
            fields = [entry for entry in fields if entry["name"] == "_additional"]
        for entry in fields:
            if path == "_additional.vectors":
                yield from self._of_user(f"{path}.{ANY_NAME}", entry)
            else:
                yield from self._result(f"{path}.{entry['name']}", entry, (*above, name))

    def _leaf(self, type_: Json) -> str | None:
        if type_["kind"] == "ENUM":
            return f"<{'|'.join(sorted(value['name'] for value in type_['enumValues']))}>"
        if type_["kind"] == "SCALAR":
            return type_["name"] if type_["name"] in _BUILT_IN else "scalar"
        return None
