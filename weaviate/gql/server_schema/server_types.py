"""Make graphql-core types from the generated table of the server's types, `weaviate_graphql.schema`."""

from __future__ import annotations

import re
from functools import cache, partial
from typing import TYPE_CHECKING, Any

import graphql
from weaviate_graphql.schema import KINDS, MEMBERS, Member

from weaviate.gql.server_schema.scalar_types import custom_scalar

if TYPE_CHECKING:
    from weaviate.gql.server_schema.server_features import ServerFeatures

SHARED = "_"
"""The owner of types that all classes share. Names of classes never begin with it."""

_PLACEHOLDER = re.compile(r"\{.*\}")
_VECTOR = "_Vector"


class ServerTypes:
    """The types of one server version with its modules. Each is made once, when it is first needed.

    In all methods, `key` is one of `MEMBERS`, and `traits` are those of a class: see `ServerFeatures.traits`. `owner`
    is the class in the names of types, and `label` the property, named vector or provider in them.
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
        """Return the members that a class with these traits has. Below the top level, the server's modules decide."""
        version, present = self._features.version, self._features.modules if traits is None else traits
        return {
            trait.partition("-")[2] if member.name == "{provider}" else member.name: member
            for member in MEMBERS.get(key, ())
            if member.since <= version and (member.until is None or version < member.until)
            for trait in (sorted(present) if member.needs else [""])
            if not member.needs or re.fullmatch(member.needs, trait)
        }

    def _fields(self, key: str, traits: frozenset[str] | None, owner: str, label: str = "") -> dict[str, Any]:
        """Return the fields of a type or a place."""
        members = self._members(key, traits).items()
        return {name: self._output(member, owner, label if name == member.name else name) for name, member in members}

    def _field(self, key: str, name: str, owner: str, label: str) -> graphql.GraphQLField:
        """Return one field of a place."""
        return self._output(self._members(key, None)[name], owner, label)

    def _output(self, member: Member, owner: str, label: str) -> graphql.GraphQLField:
        # Local mode executes queries on shared types. graphql-core would copy a list number by number, but no scalar.
        reference = _VECTOR if owner == SHARED and member.name in {"vector", "*"} else member.type
        type_, arguments = self._type(reference, owner, label), self.arguments(member.arguments, None, owner)
        return graphql.GraphQLField(type_, arguments, deprecation_reason=member.deprecation)

    def _inputs(self, kind: type[Any], key: str, traits: frozenset[str] | None, owner: str) -> dict[str, Any]:
        """Return the arguments of a place, or the fields of an input type."""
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
        """Return the names of all types that these places use, or `only` one field of them.

        A name is split where the server puts in the class, and the property after it.
        """
        waiting = [each for key in keys for each in self._members(key, traits).values() if only in {"", each.name}]
        found: set[str] = set()
        while waiting:
            member = waiting.pop()
            if (key := member.type.strip("[]!")) in KINDS and key not in found and "{" not in member.name:
                found.add(key)
                waiting += [*self._members(key, None).values(), *self._members(member.arguments, None).values()]
        return [tuple(_PLACEHOLDER.split(key)) for key in sorted(found)]
