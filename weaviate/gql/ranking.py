"""Boost and diversity: arguments of `Get` that only search messages have, not the GraphQL API."""

from __future__ import annotations

from functools import cache
from typing import TYPE_CHECKING, Any, Literal, Required, TypeAlias, TypedDict

from weaviate.gql.argument_checker import ArgumentChecker, default_checker
from weaviate.gql.where import where_node

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from graphql.language import ValueNode

    from weaviate.gql.argument_checker import ResultField, Where
    from weaviate.types import AnyDict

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


class _Tables:
    """The types of the arguments, like the generated tables."""

    GET_ARGUMENTS: Mapping[str, str] = {"boost": "Boost", "mmr": "Mmr"}
    INPUTS: Mapping[str, Mapping[str, str]] = {
        "Boost": {"conditions": "[BoostCondition]!", "weight": "Float", "depth": "Int"},
        "BoostCondition": {
            "filter": "Where",
            "timeDecay": "TimeDecay",
            "numericDecay": "NumericDecay",
            "propertyValue": "PropertyValue",
            "weight": "Float",
        },
        "TimeDecay": {
            "property": "String!",
            "scale": "String!",
            "origin": "String",
            "offset": "String",
            "curve": "Curve",
            "decay": "Float",
        },
        "NumericDecay": {
            "property": "String!",
            "origin": "Float!",
            "scale": "Float!",
            "offset": "Float",
            "curve": "Curve",
            "decay": "Float",
        },
        "PropertyValue": {"property": "String!", "modifier": "Modifier"},
        "Mmr": {"limit": "Int!", "balance": "Float!"},
    }
    ENUMS: Mapping[str, tuple[str, ...]] = {"Curve": ("exp", "gauss", "linear"), "Modifier": ("log1p", "sqrt")}
    SCALARS: Mapping[str, str] = {}
    AGGREGATE_ARGUMENTS: Mapping[str, str] = {}
    ADDITIONAL: Mapping[str, ResultField] = {}


MESSAGE_ARGUMENTS = frozenset(_Tables.GET_ARGUMENTS)
"""The names of the arguments."""


def ranking_node(name: str, content: Any) -> ValueNode:
    """Check the content of one of `MESSAGE_ARGUMENTS` and return its node."""
    return _checker().argument(_Tables.GET_ARGUMENTS, name, content)


@cache
def _checker() -> ArgumentChecker:
    return ArgumentChecker(
        _Tables(),
        validation="schema",
        checks={"Where": lambda value, path: where_node(value, default_checker(), path)},
    )
