"""Filters: parse a `where` clause, and check it against the schema."""

from __future__ import annotations

import re
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from weaviate._core.definitions import is_reference
from weaviate.local.errors import Refusal
from weaviate.local.jsonvalues import excerpt, objects, sequence
from weaviate.local.schema.properties import CLASS, NESTED, PROPERTY

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from weaviate.local.storage.collection import Collection
    from weaviate.local.storage.store import Store

BRANCHES = frozenset({"And", "Or", "Not"})
COMPARISONS = frozenset({"Equal", "NotEqual", "GreaterThan", "GreaterThanEqual", "LessThan", "LessThanEqual"})
CONTAINS = frozenset({"ContainsAny", "ContainsAll", "ContainsNone"})
KINDS = ("int", "number", "boolean", "text", "string", "date", "geoCoordinates")
VALUES: Mapping[str, str] = {
    "valueGeoRange": "geoCoordinates",
    **{f"value{kind.capitalize()}{suffix}": kind for kind in KINDS[:-1] for suffix in ("", "Array")},
}
"""The keys of values, and the data type that each stands for."""
IDS = frozenset({"id", "_id"})
TIMES = frozenset({"_creationTimeUnix", "_lastUpdateTimeUnix"})


@dataclass(frozen=True, slots=True)
class WhereClause:
    """A parsed `where` clause: operands, or a path with a value.

    A path is a property, or property, class, property and so on through references. `kind` is the data type that the
    value's key stands for.
    """

    operator: str
    operands: tuple[WhereClause, ...] = ()
    path: tuple[str, ...] = ()
    kind: str = ""
    value: Any = None


def parse_filter(where: Mapping[str, Any], collection: Collection, store: Store) -> WhereClause:
    """Parse a `where` clause and check that it fits the schema."""
    parsed = _parse(where)
    _check(parsed, collection, store)
    return parsed


def _parse(where: Mapping[str, Any]) -> WhereClause:
    """Parse a `where` clause of the REST API, or a `where` argument of GraphQL, which has the same keys."""
    from weaviate.gql.argument_checker import WHERE_OPERATORS  # loads graphql-core, which is slow

    operator: str = where.get("operator") or ""
    if operator not in WHERE_OPERATORS:
        raise Refusal(f"unknown filter operator '{operator}': use one of {', '.join(WHERE_OPERATORS)}")
    given = [key for key in VALUES if where.get(key) not in (None, [])]
    if operator in BRANCHES:
        operands = objects(where.get("operands"))
        if where.get("path") is not None or given or not operands:
            raise Refusal(f"operator {operator} needs operands, and takes no path and no value")
        return WhereClause(operator, tuple(map(_parse, operands)))
    if len(given) != 1:
        raise Refusal(f"operator {operator} needs exactly one value, {', '.join(given) or 'none'} was given")
    value = where[given[0]]
    if given[0] == "valueGeoRange" and value["distance"]["max"] < 0:
        raise Refusal("distance.max of valueGeoRange must not be negative")
    return WhereClause(operator, (), parse_path(sequence(where.get("path"))), VALUES[given[0]], value)


def parse_path(path: Sequence[str | None]) -> tuple[str, ...]:
    """Check that a path ends with a property and that properties and classes alternate."""
    names = tuple(each or "" for each in path)
    nested = len(names) == 1 and ("." in names[0] or "[" in names[0])
    properties = all(PROPERTY.fullmatch(measured_property(name) or name) for name in names[::2])
    if not nested and not (len(names) % 2 and properties and all(map(CLASS.fullmatch, names[1::2]))):
        raise Refusal(f'invalid path {excerpt(path)}: use ["property"] or ["reference", "Class", "property"]')
    return names


def measured_property(element: str) -> str | None:
    """Return the property of a path element like `len(title)`, None for other elements."""
    return element[4:-1] if element.startswith("len(") and element.endswith(")") else None


def value_key(kind: str) -> str:
    """Return the key for values of a data type."""
    return f"value{kind[0].upper()}{kind[1:]}"


def _check(clause: WhereClause, collection: Collection, store: Store) -> None:
    """Refuse a filter that does not fit the schema."""
    for operand in clause.operands:
        _check(operand, collection, store)
    if clause.operands:
        return
    element = clause.path[-1]
    if element in IDS | TIMES:
        if clause.kind not in ("text", "string") and not (element in TIMES and clause.kind == "date"):
            raise Refusal(f"'{element}' needs valueText, {value_key(clause.kind)} was given")
        return
    measured = measured_property(element)
    definition = definition_at(clause.path, measured or element, collection, store)
    if clause.operator == "IsNull":
        if clause.kind != "boolean":
            raise Refusal(f"IsNull needs valueBoolean, {value_key(clause.kind)} was given")
    elif measured is not None:
        if clause.kind != "int" or clause.operator not in COMPARISONS or clause.value < 0:
            raise Refusal(f"'{element}' needs a comparison with a valueInt that is not negative")
    else:
        _check_kind(clause, definition)


def definition_at(path: Sequence[str], element: str, collection: Collection, store: Store) -> Mapping[str, Any]:
    """Return the definition of the property at the end of a path."""
    target = collection if len(path) == 1 else store.collections.get(path[-2])
    if target is None:
        raise Refusal(f"class '{path[-2]}' does not exist")
    name = re.split(r"[.\[]", element, maxsplit=1)[0]
    definition = target.require_property(name)
    if definition["dataType"][0] in NESTED:
        raise Refusal(f"'{name}' is an object property: filters can't use it")
    return definition


def _check_kind(clause: WhereClause, definition: Mapping[str, Any]) -> None:
    """Refuse a value of another type than the property has."""
    name, data_type = definition["name"], definition["dataType"][0]
    if is_reference(definition):
        if clause.kind != "int":
            raise Refusal(
                f"'{name}' is a reference: use valueInt to filter by the number of references, or a path like"
                f' ["{name}", "{data_type}", "<property>"] to filter by a property of the target'
            )
        return
    base = data_type.removesuffix("[]")
    if base == "uuid" and clause.operator not in COMPARISONS | CONTAINS:
        raise Refusal(f"'{name}' is of type {data_type}: filters can't use {clause.operator}")
    wanted = "text" if base == "uuid" else base
    if clause.kind != wanted and not (clause.kind == "string" and wanted == "text"):
        raise Refusal(f"'{name}' is of type {data_type}: use {value_key(wanted)}, not {value_key(clause.kind)}")
