"""The message `Boost`: reorder search results by their property values, without removing any results."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from math import log1p, sqrt
from typing import Any

from weaviate._core.arguments import decay_origin
from weaviate._core.definitions import data_type_of
from weaviate._core.objects import COMPARISONS
from weaviate.local.exchange import Refusal
from weaviate.local.json_values import seconds_of
from weaviate.local.messages.search_arguments import where_of
from weaviate.local.objects.property_values import nanoseconds
from weaviate.local.search.filters import WhereClause, parse_filter
from weaviate.local.search.near import normalized
from weaviate.local.search.result_rows import Row
from weaviate.local.storage.collection import Collection
from weaviate.local.storage.columns import float32s
from weaviate.local.storage.store import Store
from weaviate.types import JsonObject, is_list

type Scores = dict[int, float]
"""Scores from 0 to 1, keyed by the index of a row. A missing row has the score 0."""

DEFAULT_DEPTH = 100
"""The number of search results that are scored again."""
MAX_CONDITIONS = 20
MODIFIERS: Mapping[str, Callable[[float], float]] = {
    "PROPERTY_VALUE_MODIFIER_LOG1P": lambda value: log1p(max(value, 0)),
    "PROPERTY_VALUE_MODIFIER_SQRT": lambda value: sqrt(max(value, 0)),
}


class Boosting:
    """A validated `Boost` message, which rescores search results.

    `weight` is the boost's share of the new score, from 0 to 1. The rest comes from the search's own score.
    """

    def __init__(self, message: JsonObject, collection: Collection, store: Store) -> None:
        self.collection = collection
        self.store = store
        self.conditions: list[JsonObject] = message["conditions"]
        self.read: set[str] = set()
        """The properties whose values were used."""
        self.depth: int = message["depth"] or DEFAULT_DEPTH
        self.weight: float = 0.5 if message["weight"] is None else message["weight"]
        if not 0 <= self.weight <= 1:
            raise Refusal(f"the weight of a boost must be between 0 and 1, {self.weight} was given")
        if not 1 <= len(self.conditions) <= MAX_CONDITIONS:
            raise Refusal(f"a boost needs 1 to {MAX_CONDITIONS} conditions, {len(self.conditions)} were given")

    def rescore(self, rows: Sequence[Row], *, by_distance: bool) -> list[Row]:
        """Return the rows with boosted scores, normalized from 1 down to 0 and in that order. Ties are sorted by id.

        `by_distance` takes a row's original relevance from its distance instead of its score.
        """
        relevance = [-(row.distance or 0.0) if by_distance else row.score or 0.0 for row in rows]
        totals = [(1 - self.weight) * score for score in normalized(dict(enumerate(relevance))).values()]
        weights: list[float] = [condition["weight"] or 1.0 for condition in self.conditions]
        for condition, weight in zip(self.conditions, weights, strict=True):
            share = self.weight * weight / sum(map(abs, weights))
            for position, score in self.scores(condition, rows).items():
                totals[position] += share * score
        scores = normalized(dict(enumerate(float32s(totals))))
        order = sorted(scores, key=lambda position: (-scores[position], rows[position].stored.id))
        return [replace(rows[position], score=scores[position]) for position in order]

    def scores(self, condition: JsonObject, rows: Sequence[Row]) -> Scores:
        """Score the rows from 0 to 1 for one condition: a filter, a property value, or a numeric or time decay."""
        if "filter" in condition:
            where = where_of(condition["filter"], self.collection, self.store)
            clause = parse_filter(where, self.collection, self.store)
            self.read |= _properties_in(clause)
            return dict.fromkeys(_passing(clause, rows), 1.0)
        if function := condition.get("propertyValue"):
            modify = MODIFIERS.get(function["modifier"], float)
            return normalized({at: modify(value) for at, value in self.values(function, rows, "int", "number").items()})
        if function := condition.get("numericDecay"):
            return _decayed(self.values(function, rows, "int", "number"), function)
        if function := condition.get("timeDecay"):
            times = {at: nanoseconds(value) / 1e9 for at, value in self.values(function, rows, "date").items()}
            spans = {name: seconds_of(function[name] or "0") for name in ("scale", "offset")}
            origin = self.origin(function["origin"])
            return {} if origin is None else _decayed(times, {**function, **spans, "origin": origin})
        raise Refusal("a condition of a boost needs a filter, a decay or a property value")

    def values(self, function: JsonObject, rows: Sequence[Row], *data_types: str) -> dict[int, Any]:
        """Return the values of the property that a boost function names, by row index, for rows that have a value.

        Raises `Refusal` unless the property has one of `data_types`.
        """
        name = function["property"]
        data_type = data_type_of(self.collection.require_property(name))
        if data_type not in data_types:
            raise Refusal(f"this boost needs a property of type {' or '.join(data_types)}, '{name}' is {data_type}")
        self.read.add(name)
        return _values_of(name, rows)

    def origin(self, text: str) -> float | None:
        """Convert the origin of a time decay to seconds since 1970. "" and "now" mean now.

        Return None for an origin that the server can't read. The server then ignores the condition.
        """
        if text in ("", "now"):
            return self.store.now() / 1000
        moment = decay_origin(text)
        return None if moment is None else moment.timestamp()


def _values_of(name: str, rows: Sequence[Row]) -> dict[int, Any]:
    """Return the values of the property `name` by row index, for rows that have a value."""
    return {at: row.stored.properties[name] for at, row in enumerate(rows) if name in row.stored.properties}


def _properties_in(clause: WhereClause) -> set[str]:
    return set(clause.path[:1]).union(*map(_properties_in, clause.operands))


def _passing(clause: WhereClause, rows: Sequence[Row]) -> set[int]:
    """Return the indexes of the rows that match a boost's filter.

    Unlike `where`, a boost compares whole values instead of tokens, and does not support lists.
    """
    if clause.operands:
        first, *others = (_passing(each, rows) for each in clause.operands)
        if clause.operator == "Not":
            return set(range(len(rows))) - first
        return first.intersection(*others) if clause.operator == "And" else first.union(*others)
    compare = COMPARISONS.get(clause.operator)
    if compare is None or is_list(clause.value):
        raise Refusal(f"a boost compares one value by {', '.join(COMPARISONS)}, {clause.operator} was given")
    values = _values_of(clause.path[0], rows)
    return {at for at, value in values.items() if isinstance(value, str | int | float) and compare(value, clause.value)}


def _decayed(values: Mapping[int, float], function: JsonObject) -> Scores:
    """Score values by their distance from the decay function's `origin`.

    The score is 1 up to a distance of `offset`, and falls to `decayValue` at a distance of `offset + scale`.
    """
    scale, offset, remaining = function["scale"], function["offset"] or 0, function["decayValue"] or 0.5
    if not (scale > 0 and 0 < remaining <= 1):
        raise Refusal(
            f"a decay needs a scale above 0 and a decay value from 0 to 1, {scale} and {remaining} were given"
        )
    steps = {at: max(0, abs(value - function["origin"]) - offset) / scale for at, value in values.items()}
    match function["curve"]:
        case "DECAY_CURVE_LINEAR":
            return {at: max(0, 1 - (1 - remaining) * step) for at, step in steps.items()}
        case "DECAY_CURVE_GAUSS":
            return {at: remaining ** (step * step) for at, step in steps.items()}
        case _:
            return {at: remaining**step for at, step in steps.items()}
