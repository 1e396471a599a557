"""Build, inspect and rewrite filters and sort keys. They are plain dicts with the keys of GraphQL."""

from collections.abc import Iterable, Iterator, Sequence
from math import inf
from typing import Any

from weaviate._core.definitions import measured_property
from weaviate._core.objects import RANGES, date_nanoseconds, stored_date
from weaviate._core.uuids import uuid_spellings, uuid_text
from weaviate.gql.where import METADATA
from weaviate.search.fields import EnumName
from weaviate.types import JsonObject, is_list, is_object

FIRST_WITH_NOT = (1, 33)

NEGATIONS = frozenset({"ContainsNone", "Not", "NotEqual"})

OPPOSITES = {
    "Equal": "NotEqual",
    "NotEqual": "Equal",
    "LessThan": "GreaterThanEqual",
    "LessThanEqual": "GreaterThan",
    "GreaterThan": "LessThanEqual",
    "GreaterThanEqual": "LessThan",
}

VALUE_KEYS = {"date": "valueDate", "int": "valueInt", "number": "valueNumber"}
"""The data types that the server can sort by an index, each with the key for its values in a filter."""

_EXACT_BELOW = {"date": 2**63, "int": 2**53}
_NEED_A_VALUE = RANGES | {"ContainsAll", "ContainsAny", "Equal", "Like"}
_KNOWN_KEYS = frozenset(
    {"operands", "operator", "path"}
    | {"valueBoolean", "valueDate", "valueGeoRange", "valueInt", "valueNumber", "valueString", "valueText"}
    | {"distance", "geoCoordinates", "latitude", "longitude", "max"}
)
"""The keys of filters whose meaning the workarounds know. Generated tables can have more, so they are no source."""

_SOME_VALUES: dict[str, JsonObject] = {
    "date": {"valueDate": "1970-01-01T00:00:00Z"},
    "int": {"valueInt": 0},
    "number": {"valueNumber": 0.0},
    "uuid": {"valueText": uuid_text(0)},
}


# Building


def condition(name: str, operator: str, **value: Any) -> JsonObject:
    """Return a filter on one property: `condition("title", "Equal", valueText="Tides")`."""
    return {"path": [name], "operator": EnumName(operator), **value}


def combined(operator: str, *operands: JsonObject) -> JsonObject:
    """Return a filter that joins `operands` with the operator And, Or or Not."""
    return {"operator": EnumName(operator), "operands": list(operands)}


def negation(where: JsonObject) -> JsonObject:
    """Return the negation of a filter. For a Not, return its operand, because older servers lack that operator."""
    if where["operator"] == "Not":
        operand: JsonObject = where["operands"][0]
        return operand
    return combined("Not", where)


def narrowed(where: JsonObject | None, more: JsonObject) -> JsonObject:
    """Return the filter `where And more`, or only `more` if `where` is None."""
    return more if where is None else combined("And", where, more)


def no_object() -> JsonObject:
    """Return a filter that matches nothing. It costs the server one index lookup."""
    return condition("_id", "Equal", valueText="none")


def every_object() -> JsonObject:
    """Return a filter that matches all objects. The server reads every uuid of the class to evaluate it."""
    return condition("_id", "Like", valueText="*")


def by_uuids(uuids: Iterable[str]) -> JsonObject:
    """Return a filter for the objects with these uuids, also if they were written in upper case or without hyphens."""
    values = uuid_spellings(uuids)
    return condition("_id", "ContainsAny", valueText=values) if values else no_object()


def read_whole(where: JsonObject) -> JsonObject:
    """Return an equivalent filter for which the server reads all matches.

    The server stops reading a single range early (see `RangePage`). A second operand that matches nothing prevents
    that.
    """
    return combined("Or", where, no_object())


def has_any_value(name: str, data_type: str) -> JsonObject:
    """Return a filter for the objects that have any value in the index of a property.

    `data_type` must be boolean, date, int, number or uuid. Texts are not supported.
    """
    if data_type == "boolean":
        return combined("Or", *(condition(name, "Equal", valueBoolean=value) for value in (False, True)))
    value = _SOME_VALUES[data_type]
    return combined("Or", condition(name, "LessThan", **value), condition(name, "GreaterThanEqual", **value))


def sort_key(name: str, order: str = "asc") -> JsonObject:
    """Return a key for the argument `sort`."""
    return {"path": [name], "order": EnumName(order)}


def with_orders(keys: list[Any]) -> list[JsonObject]:
    """Return sort keys with the default order filled in, or `keys` itself if none lacks it."""
    if not any(map(_lacks_order, keys)):
        return keys
    return [key | {"order": EnumName("asc")} if _lacks_order(key) else key for key in keys]


def _lacks_order(key: Any) -> bool:
    # With the key of a newer server, the default may be another one.
    return is_object(key) and not key.get("order") and key.keys() <= {"order", "path"}


def without_index(keys: Sequence[JsonObject]) -> list[JsonObject]:
    """Return equivalent sort keys that make the server sort by the stored values, and not by an index.

    The server may read the index of the first key, which lacks the objects without a value. So a dummy key goes first:
    a nested path of that property. The server accepts it, but has no index and no value for it, so all objects tie.

    https://github.com/weaviate/weaviate/blob/v1.41.3/entities/filters/sort_validator.go#L41-L84
    """
    name = property_of(keys[0])
    if not is_name(name) or name in METADATA:
        return [*keys]
    return [sort_key(f"{name}.none", "desc" if is_descending(keys[0]) else "asc"), *keys]


def replaced(where: Any, replacements: Sequence[tuple[JsonObject, JsonObject]]) -> Any:
    """Return a copy of a filter with conditions replaced. `replacements` has pairs (old, new).

    Conditions are compared by identity. Without replacements, return `where` itself.
    """
    if replacements and is_object(where) and where.get("operands") is not None:
        return where | {"operands": [replaced(operand, replacements) for operand in listed(where["operands"])]}
    return next((new for old, new in replacements if old is where), where)


def with_enum_names(where: JsonObject) -> JsonObject:
    """Return a copy of a validated filter whose operators are `EnumName`s, which print without quotes."""
    named = where | {"operator": EnumName(where["operator"])}
    if "operands" in where:
        named["operands"] = [with_enum_names(operand) for operand in where["operands"]]
    return named


# Inspecting. The filters may come from a query's text, so they may be malformed.


def listed(value: Any) -> list[Any]:
    """Return a value as a list: [] for None, and `[value]` for a single value, which GraphQL accepts as a list."""
    if value is None:
        return []
    return value if is_list(value) else [value]


def property_of(clause: Any) -> str | None:
    """Return the only element of the `path` of a condition or sort key. Return None if there is not exactly one."""
    path = listed(clause.get("path")) if is_object(clause) else []
    return path[0] if len(path) == 1 and isinstance(path[0], str) else None


def counted_path(clause: JsonObject) -> list[str]:
    """Return the path of a condition without `len(...)`: "len(author)" becomes "author"."""
    return [measured_property(step) or step for step in listed(clause["path"])]


def is_name(path: str | None) -> bool:
    """Return True if a path is a plain property name, and False for `len(title)`, a nested path or None."""
    return path is not None and path.isidentifier() and path.isascii()


def is_descending(key: JsonObject) -> bool:
    """Return True for a sort key with the order `desc`."""
    return key.get("order") == "desc"


def conditions(where: Any) -> Iterator[JsonObject]:
    """Yield the leaf conditions of a filter, at any depth."""
    return (clause for clause, _ in signed_conditions(where))


def signed_conditions(where: Any, *, is_negated: bool = False) -> Iterator[tuple[JsonObject, bool]]:
    """Yield (condition, is_negated) for each leaf of a filter.

    `is_negated` is True if an odd number of Not operators enclose the condition.
    """
    if not is_object(where):
        return
    if where.get("operands") is None:
        yield where, is_negated
        return
    for operand in listed(where["operands"]):
        yield from signed_conditions(operand, is_negated=is_negated != (where.get("operator") == "Not"))


def required_filters(where: JsonObject) -> Iterator[JsonObject]:
    """Yield the parts of a filter that every match must satisfy. For `a And (b Or c)`, yield `a` and `b Or c`."""
    operands = listed(where.get("operands"))
    if where.get("operator") == "And" or (where.get("operator") == "Or" and len(operands) == 1):
        for operand in filter(is_object, operands):
            yield from required_filters(operand)
    else:
        yield where


def operators_in(where: Any) -> set[str]:
    """Return the operators of a filter, at any depth."""
    if not is_object(where):
        return set()
    return {str(where.get("operator"))}.union(*map(operators_in, listed(where.get("operands"))))


def has_unknown_keys(where: Any) -> bool:
    """Return True if a filter has a key of a newer server, at any depth. The client can't tell what it matches."""
    if not is_object(where):
        return False
    parts = [*listed(where.get("operands")), *filter(is_object, where.values())]
    return not where.keys() <= _KNOWN_KEYS or any(map(has_unknown_keys, parts))


def has_doubtful_index(clause: JsonObject) -> bool:
    """Return True for a condition on null, a geo range or a length. The server's index for these can be wrong."""
    return clause.get("operator") in {"IsNull", "WithinGeoRange"} or (property_of(clause) or "").startswith("len(")


def lone_range(where: Any) -> JsonObject | None:
    """Return the condition of a filter that consists of a single range or Like condition, and otherwise None.

    An And or Or with only one operand is unwrapped. The server stops reading such a filter early: see `RangePage`.
    """
    while is_object(where) and str(where.get("operator")) in {"And", "Or"} and len(listed(where.get("operands"))) == 1:
        (where,) = listed(where["operands"])
    return where if property_of(where) and str(where.get("operator")) in {*RANGES, "Like"} else None


def needs_value(where: Any, name: str) -> bool:
    """Return True if a filter matches only objects that have a value for a property."""
    if not is_object(where):
        return False
    if where.get("operator") == "And":
        return any(needs_value(operand, name) for operand in listed(where.get("operands")))
    if where.get("operator") == "Or":
        operands = [operand for operand in listed(where.get("operands")) if operand != no_object()]
        return all(needs_value(operand, name) for operand in operands)
    if where.get("operator") == "IsNull":
        return property_of(where) == name and where.get("valueBoolean") is False
    return property_of(where) == name and str(where.get("operator")) in _NEED_A_VALUE


def may_be_from_index(value: Any) -> bool:
    """Return True if a value is a number or a date, which are the types that the server sorts by an index."""
    return type(value) in {float, int} or stored_date(value) is not None


def order_value(value: Any, data_type: str) -> float | None:
    """Return the number by which a value sorts: the number itself, or the nanoseconds of a date.

    Return None if the value is missing or does not fit `data_type`.
    """
    if data_type == "date":
        return date_nanoseconds(value)
    return value if type(value) in {float, int} else None


def comparable(value: Any, data_type: str) -> float | None:
    """Return the `order_value` of a value if the server's index stores the value exactly, and otherwise None.

    The index stores dates as 64-bit nanoseconds, which can overflow. It stores integers as floats, which round.
    """
    number = order_value(value, data_type)
    return number if number is not None and abs(number) < _EXACT_BELOW.get(data_type, inf) else None
