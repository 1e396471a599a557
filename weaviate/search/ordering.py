"""Hand objects to a generative module in a given order.

A message can't combine sorting and generation, and a filter for uuids has the order of insertion. But servers apply a
boost before they call modules, so a boost that scores each object by its place restores any order. Its filters see only
strings, numbers and booleans among the properties, no uuid:
https://github.com/weaviate/weaviate/blob/v1.39.0/usecases/traverser/boost_scorer.go
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from collections.abc import Sequence

    from weaviate.types import JsonObject

_VALUE_FIELDS: dict[type[Any], str] = {str: "valueText", bool: "valueBoolean", int: "valueNumber", float: "valueNumber"}


def distinguishing(objects: Sequence[JsonObject]) -> JsonObject:
    """Return few and short properties that tell objects apart, each with one of its values."""
    examples = {name: value for item in objects for name, value in item.items() if type(value) in _VALUE_FIELDS}
    chosen: JsonObject = {}
    distinct = 1
    for name in sorted(examples, key=lambda name: (sum(len(str(item.get(name))) for item in objects), name)):
        count = len({tuple(map(item.get, (*chosen, name))) for item in objects})
        if count > distinct:
            chosen[name], distinct = examples[name], count
    return chosen


def ordering_boost(objects: Sequence[JsonObject], examples: JsonObject) -> JsonObject:
    """Return a boost that puts objects into this order. `examples` is the result of `distinguishing`.

    A boost has 20 conditions at most, so there is one for each binary digit of the score.
    """
    kinds = dict.fromkeys(tuple(map(item.get, examples)) for item in objects)
    filters = [_joined("AND", list(map(_equals, examples, values, examples.values()))) for values in reversed(kinds)]
    weights = [2**digit for digit in range((len(filters) - 1).bit_length())]
    conditions = [
        {"weight": weight, "filter": _joined("OR", [item for score, item in enumerate(filters) if score & weight])}
        for weight in weights
    ]
    return {"weight": 1, "depth": len(objects), "conditions": conditions}


def _equals(name: str, value: Any, example: Any) -> JsonObject:
    if value is not None:
        return _compared(name, "EQUAL", value)
    # Boosts have no IsNull. A missing value is neither equal nor unequal to another.
    return _joined("NOT", [_joined("OR", [_compared(name, "EQUAL", example), _compared(name, "NOT_EQUAL", example)])])


def _compared(name: str, operator: str, value: object) -> JsonObject:
    return {"operator": f"OPERATOR_{operator}", "target": {"property": name}, _VALUE_FIELDS[type(value)]: value}


def _joined(operator: str, filters: list[JsonObject]) -> JsonObject:
    return {"operator": f"OPERATOR_{operator}", "filters": filters}
