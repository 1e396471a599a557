"""The conditions of `with_boost`, which rank some results of a search higher."""

# Each second overload takes a curve or a modifier in a `str` variable. `by_checker.pyi` explains its types.
# pyright: reportInvalidTypeVarUse=false
# ruff: noqa: PYI011

from datetime import date, timedelta
from typing import Any, TypeVar, overload

from weaviate.classes._typing.by_checker import COMPUTED, Computed, Variable
from weaviate.classes.expressions import DateExpression, IntExpression, NumberExpression
from weaviate.classes.typed_conditions import Condition
from weaviate.gql.ranking_arguments import Curve, Modifier
from weaviate.types import AnyDict, JsonObject

__all__ = ["filter", "numeric_decay", "property_value", "time_decay"]

_String = TypeVar("_String")

def filter(filter: Condition[Any] | AnyDict, *, weight: float | None = None) -> JsonObject: ...
@overload
def time_decay(
    property: DateExpression[Any] | str,
    *,
    scale: timedelta | str,
    origin: date | str | None = None,
    offset: timedelta | str | None = None,
    curve: Curve | None = None,
    decay: float | None = None,
    weight: float | None = None,
) -> JsonObject: ...
@overload
def time_decay(
    property: DateExpression[Any] | str,
    *,
    scale: timedelta | str,
    origin: date | str | None = None,
    offset: timedelta | str | None = None,
    curve: Computed | Variable[_String] | None,
    decay: float | None = None,
    weight: float | None = None,
    _1: Computed = COMPUTED,
    _2: Computed = COMPUTED,
    _3: Computed = COMPUTED,
) -> JsonObject: ...
@overload
def numeric_decay(
    property: IntExpression[Any] | NumberExpression[Any] | str,
    *,
    origin: float,
    scale: float,
    offset: float | None = None,
    curve: Curve | None = None,
    decay: float | None = None,
    weight: float | None = None,
) -> JsonObject: ...
@overload
def numeric_decay(
    property: IntExpression[Any] | NumberExpression[Any] | str,
    *,
    origin: float,
    scale: float,
    offset: float | None = None,
    curve: Computed | Variable[_String] | None,
    decay: float | None = None,
    weight: float | None = None,
    _1: Computed = COMPUTED,
    _2: Computed = COMPUTED,
    _3: Computed = COMPUTED,
) -> JsonObject: ...
@overload
def property_value(
    property: IntExpression[Any] | NumberExpression[Any] | str,
    *,
    modifier: Modifier | None = None,
    weight: float | None = None,
) -> JsonObject: ...
@overload
def property_value(
    property: IntExpression[Any] | NumberExpression[Any] | str,
    *,
    modifier: Computed | Variable[_String] | None,
    weight: float | None = None,
    _1: Computed = COMPUTED,
    _2: Computed = COMPUTED,
    _3: Computed = COMPUTED,
) -> JsonObject: ...
