"""Boost and diversity: arguments of `Get` that only search messages have, not the GraphQL API."""

from __future__ import annotations

from collections.abc import Sequence
from functools import cache
from types import SimpleNamespace
from typing import TYPE_CHECKING, Any, Literal, Required, TypeAlias, TypedDict, get_args, get_origin, get_type_hints

from weaviate.connect.message_tables import INSTALLED, MessageTables
from weaviate.gql.argument_checker import ArgumentChecker, default_checker
from weaviate.gql.where import where_node
from weaviate.types import AnyDict

if TYPE_CHECKING:
    from graphql.language import ValueNode

    from weaviate.gql.argument_checker import Check, Where

Curve: TypeAlias = Literal["exp", "gauss", "linear"]


class TimeDecay(TypedDict, total=False):
    """Prefers dates near `origin`, which is now by default. At the distance `scale`, such as "7d", `decay` is left."""

    property: Required[str]
    scale: Required[str]
    origin: str
    offset: str
    curve: Curve
    decay: float


class NumericDecay(TypedDict, total=False):
    """Prefers numbers near `origin`. At the distance `scale`, `decay` is left."""

    property: Required[str]
    origin: Required[float]
    scale: Required[float]
    offset: float
    curve: Curve
    decay: float


class PropertyValue(TypedDict, total=False):
    """Prefers high numbers."""

    property: Required[str]
    modifier: Literal["log1p", "sqrt"]


class BoostCondition(TypedDict, total=False):
    """One of `filter`, `timeDecay`, `numericDecay` and `propertyValue`, with its weight among the conditions."""

    filter: Where | AnyDict
    timeDecay: TimeDecay
    numericDecay: NumericDecay
    propertyValue: PropertyValue
    weight: float


class Boost(TypedDict, total=False):
    """Conditions that move objects up. `weight` is their share of the score, `depth` how many objects are compared."""

    conditions: Required[Sequence[BoostCondition]]
    weight: float
    depth: int


class Mmr(TypedDict):
    """Chooses `limit` objects that differ. `balance` is the weight of the similarity to the search."""

    limit: Required[int]
    balance: Required[float]


_ARGUMENTS = {"boost": Boost, "mmr": Mmr}
_TYPE_NAMES: dict[Any, str] = {str: "String", int: "Int", float: "Float", AnyDict: "Where"}

MESSAGE_ARGUMENTS = frozenset(_ARGUMENTS)
"""The names of the arguments."""


def ranking_node(name: str, content: Any, connection: object = None) -> ValueNode:
    """Check the content of one of `MESSAGE_ARGUMENTS` and return its node.

    If the connection's messages have gained keys for them, unknown keys are left to the translation, which knows those.
    """
    tables: MessageTables = getattr(connection, "message_tables", INSTALLED)
    has_more = any(owner.startswith(("Boost", "Selection", "Filters")) for owner in tables.additions)
    return _check(name, has_more)(content, name)


@cache
def _check(name: str, has_more: bool) -> Check:
    tables: Any = SimpleNamespace(INPUTS={}, ENUMS={}, SCALARS={})
    filters = default_checker("off") if has_more else default_checker()
    checks: dict[str, Check] = {"Where": lambda value, path: where_node(value, filters, path)}
    checker = ArgumentChecker(tables, validation="off" if has_more else "schema", checks=checks)
    return checker.check(_add_type(_ARGUMENTS[name], tables))


def _add_type(annotation: Any, tables: Any) -> str:
    """Add an annotation of this module to tables like the generated ones, and return how they write it."""
    origin, arguments = get_origin(annotation), get_args(annotation)
    if origin in {Required, Sequence}:
        return ("{}!" if origin is Required else "[{}]").format(_add_type(arguments[0], tables))
    if origin is Literal:
        tables.ENUMS[str(annotation)] = arguments
    elif annotation not in _TYPE_NAMES:
        keys = get_type_hints(annotation, localns={"Where": AnyDict}, include_extras=True)
        tables.INPUTS[str(annotation)] = {key: _add_type(inner, tables) for key, inner in keys.items()}
    return _TYPE_NAMES.get(annotation, str(annotation))
