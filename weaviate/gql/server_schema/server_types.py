"""The parts of a server's GraphQL schema: its features, its scalars, and the types of the generated table."""

import re
from collections.abc import Callable
from dataclasses import dataclass
from functools import cache, partial
from typing import Any

import graphql
from graphql import GraphQLError, GraphQLScalarType, ListValueNode, ObjectValueNode, ValueNode, print_ast
from graphql.utilities import value_from_ast_untyped
from weaviate_graphql.schema import KINDS, MEMBERS, Member

from weaviate._core.arguments import parse_version_string
from weaviate._core.definitions import has_tenants, replication_factor, vectorizers
from weaviate.types import is_list, is_object

# The features of a server and of its classes, read from `/v1/meta` and from class definitions.


@dataclass(frozen=True, slots=True)
class ServerFeatures:
    """The version and the modules of a server. Versions before 1.24 are treated as 1.24."""

    version: tuple[int, int]
    modules: frozenset[str] = frozenset()

    @classmethod
    def from_meta(cls, meta: dict[str, Any]) -> ServerFeatures:
        """Read the answer of `GET /v1/meta`."""
        return cls(parse_version_string(str(meta.get("version"))), frozenset(meta.get("modules") or ()))

    def since(self, major: int, minor: int) -> bool:
        """Return True if the server has this version or a newer one."""
        return self.version >= (major, minor)

    def modules_of(self, kind: str) -> list[str]:
        """Return the enabled modules of one kind, such as ["generative-openai"] for "generative"."""
        return sorted(name for name in self.modules if name.startswith(kind + "-"))

    def traits(self, class_: dict[str, Any]) -> frozenset[str]:
        """Return the modules and settings of a class that give it more arguments and fields."""
        found = {*vectorizers(class_), *self.modules_of("generative"), *(self.modules & {"text-spellcheck"})}
        # These modules serve the classes that configure them, or all classes if there is only one of their kind:
        # https://github.com/weaviate/weaviate/blob/v1.39.0/usecases/modules/modules.go#L335-L373
        for enabled in map(self.modules_of, ("qna", "ner", "sum", "reranker")):
            found.update(name for name in enabled if len(enabled) == 1 or name in (class_.get("moduleConfig") or ()))
        settings = {"multi-tenancy": has_tenants(class_), "replication": replication_factor(class_) > 1}
        return frozenset(found.union(name for name, is_on in settings.items() if is_on))

    @property
    def explore(self) -> bool:
        """True if the server's GraphQL schema has the root field `Explore`, which searches across classes.

        A server omits `Explore` if it has enabled a text module that supports several vectors. It also omits `Explore`
        if two enabled modules offer the same argument, such as `nearText`:
        https://github.com/weaviate/weaviate/blob/v1.39.0/usecases/modules/modules.go#L265-L280
        """
        texts = [name for name in self.modules if name.startswith(("text2", "multi2"))]
        images = [name for name in self.modules if name.startswith(("img2vec-", "multi2vec-"))]
        counts = len(texts), len(images), len(self.modules_of("qna")), len(self.modules_of("reranker"))
        return max(counts) <= 1 and not any(name in _WITH_SEVERAL_VECTORS for name in texts)


_WITH_SEVERAL_VECTORS = frozenset(
    "text2vec-" + provider
    for provider in (
        "cohere", "databricks", "digitalocean", "huggingface", "jinaai", "mistral",
        "morph", "nvidia", "octoai", "openai", "voyageai", "weaviate",
    )
)  # fmt: skip


# The custom scalars of the server's schema. Introspection has their names, but not the values that they take.
#
# The server's scalars replace what they can't read by zero or by nothing, so that a filter matches other objects than
# intended. The scalars below raise an error instead.
# https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/handlers/graphql/local/common_filters/filters_types.go#L57-L85


_Test = Callable[[Any], bool]
_SHORT = 60


def _is_number(value: Any) -> bool:
    return type(value) is float or type(value) is int


def _is_vector(value: Any) -> bool:
    rows = value if is_list(value) and value and is_list(value[0]) else [value]
    return all(is_list(row) and len(row) == len(rows[0]) and all(map(_is_number, row)) for row in rows)


def _or_list(test: _Test) -> _Test:
    return lambda value: test(value) or (is_list(value) and all(map(test, value)))


def _by_name(test: _Test) -> _Test:
    return lambda value: is_object(value) and all(map(test, value.values()))


_KINDS: dict[str, tuple[str, _Test]] = {
    "BooleanOrList": ("a boolean, or a list of them", _or_list(lambda value: isinstance(value, bool))),
    "DateOrList": ("a string, or a list of them", _or_list(lambda value: isinstance(value, str))),
    "FloatOrList": ("a number, or a list of them", _or_list(_is_number)),
    "IntOrList": ("a 64-bit integer, or a list of them", _or_list(lambda n: type(n) is int and -(2**63) <= n < 2**63)),
    "TextOrList": ("a string, or a list of them", _or_list(lambda value: isinstance(value, str))),
    "Vector": ("a list of numbers, or a list of such lists of one length", _is_vector),
    "VectorPerTarget": ("an object of named vectors and their vectors", _by_name(_or_list(_is_vector))),
    "Weights": ("an object of named vectors and their weights", _by_name(_or_list(_is_number))),
}


def custom_scalar(name: str, kind: str) -> GraphQLScalarType:
    """Create a GraphQL scalar type that validates values of `kind`, such as "IntOrList". "Json" accepts any value."""
    if kind == "Json":
        return GraphQLScalarType(name)
    expected, test = _KINDS[kind]

    def checked(value: Any, node: ValueNode | None = None) -> Any:
        if not test(value):
            raise GraphQLError(f"expected {expected}" + (f", found {_excerpt(node)}" if node else ""), node)
        return value

    def parse_literal(node: ValueNode, _variables: object = None) -> Any:
        return checked(_read(node), node)

    return GraphQLScalarType(name, parse_value=checked, parse_literal=parse_literal)


def _excerpt(node: ValueNode) -> str:
    text = print_ast(node)
    return text if len(text) <= _SHORT else f"{text[: _SHORT - 3]}..."


def _read(node: ValueNode) -> Any:
    """Return the Python value of a GraphQL literal. Raises `GraphQLError` if it has enum values, nulls or variables.

    The server would silently ignore variables inside a literal.
    """
    if isinstance(node, ListValueNode):
        return [_read(entry) for entry in node.values]
    if isinstance(node, ObjectValueNode):
        return {field.name.value: _read(field.value) for field in node.fields}
    if node.kind in {"enum_value", "null_value", "variable"}:
        raise GraphQLError(f"{node.kind.replace('_', ' ')} is not allowed here", node)
    return value_from_ast_untyped(node)


# Make graphql-core types from the generated table of the server's types, `weaviate_graphql.schema`.


SHARED = "_"
"""The placeholder for the class name in the names of types that all classes share. No class name starts with it."""

_PLACEHOLDER = re.compile(r"\{.*\}")
_VECTOR = "_Vector"


class ServerTypes:
    """Creates and caches the graphql-core types for one server version and its modules.

    In all methods, `key` is a key of the generated table `MEMBERS`: a type, or a place in a query such as "Get".
    `traits` come from `ServerFeatures.traits` for a class. `owner` is the class name to use in type names, and `label`
    is the property, named vector or provider to use in type names.
    """

    def __init__(self, features: ServerFeatures) -> None:
        self._features = features
        self._types: dict[str, Any] = {**graphql.specified_scalar_types, _VECTOR: custom_scalar(_VECTOR, "Vector")}
        self._members = cache(self._find_members)
        self.fields = cache(self._fields)
        self.field = cache(self._field)
        self.arguments = cache(partial(self._inputs, graphql.GraphQLArgument))
        self.templates = cache(self._templates)

    def _find_members(self, key: str, traits: frozenset[str] | None) -> dict[str, Member]:
        """Return the fields, arguments or enum values of `key` that exist in this server version, by name.

        Members that need a module or a setting are included only if it is in `traits`. If `traits` is None, the
        server's modules are used.
        """
        version, present = self._features.version, self._features.modules if traits is None else traits
        return {
            trait.partition("-")[2] if member.name == "{provider}" else member.name: member
            for member in MEMBERS.get(key, ())
            if member.since <= version and (member.until is None or version < member.until)
            for trait in (sorted(present) if member.needs else [""])
            if not member.needs or re.fullmatch(member.needs, trait)
        }

    def _fields(self, key: str, traits: frozenset[str] | None, owner: str, label: str = "") -> dict[str, Any]:
        """Return the GraphQL output fields of the table entry `key`, by name."""
        members = self._members(key, traits).items()
        return {name: self._output(member, owner, label if name == member.name else name) for name, member in members}

    def _field(self, key: str, name: str, owner: str, label: str) -> graphql.GraphQLField:
        """Return the GraphQL output field `name` of the table entry `key`."""
        return self._output(self._members(key, None)[name], owner, label)

    def _output(self, member: Member, owner: str, label: str) -> graphql.GraphQLField:
        # Local mode executes queries on shared types. graphql-core would copy a list number by number, but no scalar.
        reference = _VECTOR if owner == SHARED and member.name in {"vector", "*"} else member.type
        type_, arguments = self._type(reference, owner, label), self.arguments(member.arguments, None, owner)
        return graphql.GraphQLField(type_, arguments, deprecation_reason=member.deprecation)

    def _inputs(self, kind: type[Any], key: str, traits: frozenset[str] | None, owner: str) -> dict[str, Any]:
        """Return the arguments or input fields of the table entry `key`, as instances of the class `kind`."""
        return {name: kind(self._type(member.type, owner, "")) for name, member in self._members(key, traits).items()}

    def _type(self, reference: str, owner: str, label: str) -> Any:
        if reference in self._types:
            return self._types[reference]
        if reference.endswith("!"):
            return graphql.GraphQLNonNull(self._type(reference[:-1], owner, label))
        if reference.startswith("["):
            return graphql.GraphQLList(self._type(reference[1:-1], owner, label))
        name = _PLACEHOLDER.sub(label, reference.replace("{class}", owner))
        # If two threads make a type, both get the first one: a schema can't have two types of one name.
        return self._types.get(name) or self._types.setdefault(name, self._named(name, reference, owner, label))

    def _named(self, name: str, key: str, owner: str, label: str) -> graphql.GraphQLNamedType:
        if KINDS[key] == "object":
            return graphql.GraphQLObjectType(name, partial(self._fields, key, None, owner, label))
        if KINDS[key] == "input":
            fields = partial(self._inputs, graphql.GraphQLInputField, key, None, owner)
            return graphql.GraphQLInputObjectType(name, fields)
        if KINDS[key] == "enum":
            return graphql.GraphQLEnumType(name, {value: value for value in self._members(key, None)})
        return custom_scalar(name, KINDS[key])

    def _templates(self, keys: tuple[str, ...], traits: frozenset[str] | None, only: str = "") -> list[tuple[str, ...]]:
        """Return name templates for all types that the table entries `keys` use, directly or indirectly.

        Each template is a type name, split where the server inserts the class name and the property name. `only` limits
        the search to the field with that name.
        """
        waiting = [each for key in keys for each in self._members(key, traits).values() if only in {"", each.name}]
        found: set[str] = set()
        while waiting:
            member = waiting.pop()
            if (key := member.type.strip("[]!")) in KINDS and key not in found and "{" not in member.name:
                found.add(key)
                waiting += [*self._members(key, None).values(), *self._members(member.arguments, None).values()]
        return [tuple(_PLACEHOLDER.split(key)) for key in sorted(found)]
