"""Boost and diversity: the arguments of `Get` that only search messages have, and the GraphQL API lacks."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from datetime import date, timedelta
from functools import cache
from types import SimpleNamespace
from typing import (
    TYPE_CHECKING,
    Any,
    Literal,
    Protocol,
    Required,
    TypeAlias,
    TypedDict,
    get_args,
    get_origin,
    get_type_hints,
)

from graphql import ValueNode

from weaviate._core.arguments import decay_origin
from weaviate._core.tokenization import Alternatives, Words
from weaviate.connect.message_tables import INSTALLED, MessageTables
from weaviate.exceptions import QueryValueError
from weaviate.gql.argument_checker import ArgumentChecker, Check, default_checker, string_value, wrong_type
from weaviate.gql.where import METADATA, where_node
from weaviate.types import AnyDict, is_list_or_tuple, is_mapping

if TYPE_CHECKING:
    from weaviate.gql.argument_checker import Where


Curve: TypeAlias = Literal["exp", "gauss", "linear"]
Modifier: TypeAlias = Literal["log1p", "sqrt"]


class PropertyExpression(Protocol):
    """A property of a typed class, such as `Article.published_at`."""

    def path(self) -> list[str]:
        """Return the names that lead to the property."""
        ...


class TimeDecay(TypedDict, total=False):
    """A boost condition that favors dates near `origin`, which defaults to now.

    At the distance `scale`, the boost has dropped to the fraction `decay`. `scale` and `offset` are each a `timedelta`,
    or a text such as "7d", with the units d, h, m, s and ms.
    """

    property: Required[str | PropertyExpression]
    scale: Required[str | timedelta]
    origin: str | date
    offset: str | timedelta
    curve: Curve
    decay: float


class NumericDecay(TypedDict, total=False):
    """A boost condition that favors numbers near `origin`.

    At the distance `scale`, the boost has dropped to the fraction `decay`.
    """

    property: Required[str | PropertyExpression]
    origin: Required[float]
    scale: Required[float]
    offset: float
    curve: Curve
    decay: float


class PropertyValue(TypedDict, total=False):
    """A boost condition that favors objects with a high value in a numeric property."""

    property: Required[str | PropertyExpression]
    modifier: Modifier


class BoostCondition(TypedDict, total=False):
    """A condition of a boost: either `filter`, `timeDecay`, `numericDecay` or `propertyValue`.

    `weight` is the weight of this condition relative to the other conditions.
    """

    filter: Where | AnyDict
    timeDecay: TimeDecay
    numericDecay: NumericDecay
    propertyValue: PropertyValue
    weight: float


class Boost(TypedDict, total=False):
    """The argument of `with_boost`: conditions that rank objects higher.

    `weight` is the share of the conditions in the score. `depth` is the number of results that are ranked again.
    """

    conditions: Required[Sequence[BoostCondition]]
    weight: float
    depth: int


class Mmr(TypedDict):
    """The options of maximal marginal relevance (MMR), which picks `limit` diverse search results.

    `balance` is between 0 and 1. Higher values favor similarity to the search, and lower values favor diversity.
    """

    limit: Required[int]
    balance: Required[float]


_ARGUMENTS = {"boost": Boost, "mmr": Mmr}
_TYPE_NAMES: dict[Any, str] = {
    int: "Int",
    float: "Float",
    str | date: "String",
    str | timedelta: "Duration",
    str | PropertyExpression: "Property",
    AnyDict: "Where",
}

MESSAGE_ARGUMENTS = frozenset(_ARGUMENTS)
"""The names of the `Get` arguments that only search messages support, and the GraphQL API does not."""

_DURATION = re.compile(r"\d+(\.\d+)?d|\+?((\d+\.?\d*|\.\d+)(h|m|s|ms|us|\u00b5s|\u03bcs|ns))+", re.ASCII)
"""Days, or a duration of Go such as "1h30m". The server reads a bare number as nanoseconds, and drops all else.

https://github.com/weaviate/weaviate/blob/v1.39.0/usecases/traverser/boost_scorer.go#L619-L648
"""

_WHOLE_VALUES = (
    "a boost compares only the whole value of a property that is no list. Compare such a property with ==, != or a "
    "range."
)
_UNITS = 'Give a number above 0 and one of the units d, h, m, s and ms: "28d".'


def ranking_node(name: str, content: Any, connection: object = None) -> ValueNode:
    """Check the dict of a "boost" or "mmr" argument and return its AST node.

    If the connection uses messages generated for a newer server, with more fields for boosts, selections or filters,
    unknown keys pass here. They are checked when the query is translated to a search message.
    """
    tables: MessageTables = getattr(connection, "message_tables", INSTALLED)
    has_more = any(owner.startswith(("Boost", "Selection", "Filters")) for owner in tables.additions)
    node = _check(name, has_more)(content, name)
    conditions = content.get("conditions")
    if not is_list_or_tuple(conditions):
        conditions = [conditions]
    for index, condition in enumerate(conditions):
        if not is_mapping(condition):
            continue
        _check_filter(condition.get("filter"), f"{name}.conditions[{index}].filter")
        _check_zero_decay(condition, f"{name}.conditions[{index}]")
        if is_mapping(decay := condition.get("timeDecay")):
            path = f"{name}.conditions[{index}].timeDecay"
            _check_durations(decay, path)
            _check_origin(decay.get("origin"), path)
    return node


def _check_filter(content: Any, path: str) -> None:
    """Refuse each part of a boost's filter that needs an index. The server compares only whole property values.

    https://github.com/weaviate/weaviate/blob/v1.39.0/usecases/traverser/boost_scorer.go#L352
    """
    where = getattr(content, "content", content)  # a `Condition` of a typed class holds its dict
    if not is_mapping(where):
        return
    for operand in where.get("operands") or ():
        _check_filter(operand, path)
    steps = where.get("path") or ""
    name = steps if isinstance(steps, str) else ".".join(steps)
    if not _is_own_property(name):
        raise QueryValueError(f"{path} can't match by {name}: {_WHOLE_VALUES}")
    if isinstance(where.get("valueText"), Words):
        raise QueryValueError(f"{path} can't match by the words of {name}: {_WHOLE_VALUES}")


def _with_equalities(content: Any) -> Any:
    """Return a filter with each `==` that `any_of` has joined, because the server refuses ContainsAny in a boost."""
    where = getattr(content, "content", content)
    if not is_mapping(where):
        return content
    if isinstance(texts := where.get("valueText"), Alternatives):
        return {"operator": "Or", "operands": [{**where, "operator": "Equal", "valueText": text} for text in texts]}
    if is_list_or_tuple(operands := where.get("operands")):
        return {**where, "operands": [*map(_with_equalities, operands)]}
    return content


def _is_own_property(name: str) -> bool:
    """Return False for the path of a uuid, a timestamp, a length, and a nested or referenced property."""
    return not (name in METADATA or name.startswith("len(") or "." in name)


def _check_zero_decay(condition: Mapping[str, Any], path: str) -> None:
    """Refuse `decay=0`, which the server takes for its default."""
    for kind in ("numericDecay", "timeDecay"):
        function = condition.get(kind)
        if is_mapping(function) and function.get("decay") == 0:
            raise QueryValueError(f"{path}.{kind}.decay is 0, which the server reads as 0.5: give a small number.")


def _check_durations(decay: Mapping[str, Any], path: str) -> None:
    """Refuse a scale or an offset of a time decay that the server would drop without an error."""
    scale = _duration_text(decay.get("scale"))
    if scale and not (_DURATION.fullmatch(str(scale)) and re.search("[1-9]", str(scale))):
        raise QueryValueError(f"{path}.scale is {scale!r:.80}, so the server would ignore this condition. {_UNITS}")
    offset = _duration_text(decay.get("offset"))
    if offset and offset != "0" and not _DURATION.fullmatch(str(offset)):
        raise QueryValueError(f"{path}.offset is {offset!r:.80}, so the server would ignore the offset. {_UNITS}")


def _check_origin(origin: object, path: str) -> None:
    """Refuse an origin for which the server would drop a time decay without an error."""
    if isinstance(origin, str) and origin not in {"", "now"} and decay_origin(origin) is None:
        raise QueryValueError(
            f"{path}.origin is {origin!r:.80}, so the server would ignore this condition. Give a datetime with a time "
            'zone, or a text such as "now", "2024-01-31" or "2024-01-31T12:00:00Z".'
        )


def _duration_text(value: Any) -> Any:
    """Return a `timedelta` as a text that the server reads, and any other value unchanged."""
    return f"{value.total_seconds():f}s" if isinstance(value, timedelta) else value


def _duration_value(value: Any, path: str) -> ValueNode:
    """Check the scale or the offset of a time decay, and return its AST node."""
    if isinstance(value, int | float):
        raise wrong_type(value, 'a timedelta or a str such as "7d"', path)
    return string_value(_duration_text(value), path)


def _property_value(value: Any, path: str) -> ValueNode:
    """Check the property of a boost condition, given by name or as a typed property, and return its AST node."""
    if not callable(getattr(value, "path", None)):
        return string_value(value, path)
    name = ".".join(value.path())
    if "." in name:
        raise QueryValueError(f"{path} is {name}, but a boost takes only properties of the class itself")
    return string_value(name, path)


@cache
def _check(name: str, has_more: bool) -> Check:
    tables: Any = SimpleNamespace(INPUTS={}, ENUMS={}, SCALARS={})
    filters = default_checker("off") if has_more else default_checker()
    checks: dict[str, Check] = {
        "Duration": _duration_value,
        "Property": _property_value,
        "Where": lambda value, path: where_node(_with_equalities(value), filters, path),
    }
    checker = ArgumentChecker(tables, validation="off" if has_more else "schema", checks=checks)
    return checker.check(_add_type(_ARGUMENTS[name], tables))


def _add_type(annotation: Any, tables: Any) -> str:
    """Add the input objects and enums of a Python type annotation to `tables`, and return its GraphQL-style type.

    For example, `Required[Sequence[int]]` returns "[Int]!". `tables` has the layout of the generated tables.
    """
    origin = get_origin(annotation)
    arguments = get_args(annotation)
    if origin is Required:
        return f"{_add_type(arguments[0], tables)}!"
    if origin is Sequence:
        return f"[{_add_type(arguments[0], tables)}]"
    if origin is Literal:
        tables.ENUMS[str(annotation)] = arguments
    elif annotation not in _TYPE_NAMES:
        keys = get_type_hints(annotation, localns={"Where": AnyDict}, include_extras=True)
        tables.INPUTS[str(annotation)] = {key: _add_type(inner, tables) for key, inner in keys.items()}
    return _TYPE_NAMES.get(annotation, str(annotation))
