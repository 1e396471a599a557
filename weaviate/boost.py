"""The conditions of `with_boost`, which rank some results of a search higher (server 1.38.3 and later).

A property is that of a typed class, such as `Article.published_at`, or its name in the schema. `weight` is the weight
of a condition among the others, 1 by default. A negative weight ranks objects lower. Each function returns a dict.

>>> from weaviate import boost
>>> boost.property_value("likes", modifier="log1p", weight=2)
{'propertyValue': {'property': 'likes', 'modifier': 'log1p'}, 'weight': 2}
"""

from __future__ import annotations

from datetime import date, timedelta
from typing import TYPE_CHECKING, Any

from weaviate.classes.expressions import DateExpression, IntExpression, NumberExpression
from weaviate.classes.typed_conditions import Condition
from weaviate.exceptions import QueryTypeError
from weaviate.types import AnyDict, JsonObject

if TYPE_CHECKING:
    from weaviate.gql.ranking_arguments import Curve, Modifier

__all__ = ["filter", "numeric_decay", "property_value", "time_decay"]


def filter(filter: Condition[Any] | AnyDict, *, weight: float | None = None) -> JsonObject:
    """Favor the objects that match a filter.

    >>> from weaviate import boost
    >>> condition = boost.filter(Article.section == "nature")
    >>> client.query.get(Article).with_near_vector([1.0, 0.0]).with_boost(condition, weight=0.8).first().title
    'Eels'

    The filter compares whole values, with `==`, `!=` or a range. So "Tides" does not match "Spring tides" here, even
    with the `Equal` of a dict.

    It can't match words, items of lists, lengths, uuids or references. The client refuses most such filters. But one on
    a list property matches nothing, and one on the number of cross-references makes the query fail.

    The server compares dates as texts, so `==` can miss the same instant if it is written differently. Compare with `<`
    or `>` in the time zone of the stored dates, or use `time_decay`.
    """
    if filter is None:  # pyright: ignore[reportUnnecessaryComparison]
        raise QueryTypeError("boost.filter needs a filter, None was given: leave out this condition")
    return _given(filter=filter, weight=weight)


def time_decay(
    property: DateExpression[Any] | str,
    *,
    scale: timedelta | str,
    origin: date | str | None = None,
    offset: timedelta | str | None = None,
    curve: Curve | None = None,
    decay: float | None = None,
    weight: float | None = None,
) -> JsonObject:
    """Favor dates near `origin`, by default now.

    >>> from datetime import timedelta
    >>> from weaviate import boost
    >>> recent = boost.time_decay(Article.published_at, scale=timedelta(days=7))
    >>> articles = client.query.get(Article).with_bm25("sea").with_boost(recent, weight=0.4).do()

    Dates within `offset` of the origin get the full boost. At `scale` beyond that, it has dropped to the fraction
    `decay`, by default 0.5. Both durations can also be texts such as "7d", with the units d, h, m, s and ms.

    `origin` is a `date`, or a `datetime` with a time zone.
    """
    function = _given(property=property, scale=scale, origin=origin, offset=offset, curve=curve, decay=decay)
    return _given(timeDecay=function, weight=weight)


def numeric_decay(
    property: IntExpression[Any] | NumberExpression[Any] | str,
    *,
    origin: float,
    scale: float,
    offset: float | None = None,
    curve: Curve | None = None,
    decay: float | None = None,
    weight: float | None = None,
) -> JsonObject:
    """Favor numbers near `origin`.

    >>> from weaviate import boost
    >>> condition = boost.numeric_decay(Article.word_count, origin=2000, scale=200)
    >>> client.query.get(Article).with_near_vector([1.0, 0.0]).with_boost(condition, weight=0.8).first().title
    'Eels'

    Numbers within `offset` of the origin get the full boost. At `scale` beyond that, it has dropped to the fraction
    `decay`, by default 0.5.
    """
    function = _given(property=property, origin=origin, scale=scale, offset=offset, curve=curve, decay=decay)
    return _given(numericDecay=function, weight=weight)


def property_value(
    property: IntExpression[Any] | NumberExpression[Any] | str,
    *,
    modifier: Modifier | None = None,
    weight: float | None = None,
) -> JsonObject:
    """Favor high numbers. A `modifier` keeps the highest from dominating.

    >>> from weaviate import boost
    >>> condition = boost.property_value(Article.word_count, modifier="log1p")
    >>> client.query.get(Article).with_near_vector([1.0, 0.0]).with_boost(condition, weight=0.8).first().title
    'Eels'
    """
    return _given(propertyValue=_given(property=property, modifier=modifier), weight=weight)


def _given(**values: object) -> JsonObject:
    return {key: value for key, value in values.items() if value is not None}
