"""What filters and sorts mean, in plain Python. It shares no code with the client or with local mode."""

import operator
import re
import unicodedata
from collections import Counter
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from datetime import datetime
from fnmatch import fnmatchcase
from functools import cached_property
from typing import Any, TypeAlias

from tests.search.drawn_classes import PAST, TIMESTAMPS, hiding_date
from tests.support.real_values import LARGE_INTS, escaped

Row: TypeAlias = dict[str, Any]
Sort: TypeAlias = tuple[tuple[str, str], ...]
"""Pairs of a property and "asc" or "desc"."""

RANGES = {
    "GreaterThan": operator.gt,
    "GreaterThanEqual": operator.ge,
    "LessThan": operator.lt,
    "LessThanEqual": operator.le,
}
_FOLDED = str.maketrans({"é": "e", "É": "E", "ß": "ss"})


@dataclass(frozen=True)
class Contents:
    """A class and its objects, as the plain REST list returns them.

    A row has the properties of an object, and its `_id` and its two timestamps.
    """

    definition: Row
    rows: dict[str, Row]
    neighbors: dict[str, Row]
    """The objects of another tenant, which no call may touch."""
    maximum_results: int
    misjudged: frozenset[str] = frozenset()
    """The objects for which every filter gives the opposite result. They let a check follow a fault of the server."""
    border: float = 0
    """The time up to which objects have expired, if they expire by a timestamp."""
    hides_definition: bool = False
    """True if the client may not read the class. It then hides no object by itself, as for a call by name."""
    uses_graphql: bool = True
    """False if the client sends the drawn queries as search messages."""
    repairs_large_ints: bool = True
    """False if a typed query over GraphQL may have None for an integer beyond 32 bits, as other queries do."""
    sorts_escaped: bool = False
    """True if sorts compare the escaped form of texts. Like `misjudged`, it lets a check follow the server."""

    @cached_property
    def properties(self) -> dict[str, Row]:
        return {item["name"]: item for item in self.definition["properties"]}

    @property
    def has_shards(self) -> bool:
        return (self.definition.get("shardingConfig") or {}).get("actualCount", 1) > 1

    @cached_property
    def expired(self) -> set[str]:
        """The objects that the server hides, and has not yet deleted. A read by name may have them or lack them."""
        date = hiding_date(self.definition)
        if date in TIMESTAMPS:
            return {key for key, row in self.rows.items() if int(row[date]) <= 1000 * self.border}
        return {key for key, row in self.rows.items() if row.get(date) == PAST}

    @cached_property
    def living(self) -> Contents:
        """The class as it would be if its expired objects were deleted."""
        if self.hides_definition:
            return self
        return replace(self, rows={key: row for key, row in self.rows.items() if key not in self.expired})

    def matches(self, where: Row | None) -> dict[str, Row]:
        """Return the rows that a filter means, by uuid."""
        if (known := repr(where)) not in self._matches:
            self._matches[known] = {
                key: row
                for key, row in self.rows.items()
                if (where is None or self._holds(where, row)) != (key in self.misjudged)
            }
        return self._matches[known]

    def sort_key(self, row: Row, name: str) -> tuple[Any, ...]:
        """A missing value is the lowest, and case does not count."""
        value = meaning_of(row.get(name), self.properties.get(name, {}))
        if isinstance(value, str):
            return (escaped(value.lower()) if self.sorts_escaped else value.lower(),)
        return () if value is None else (value,)

    def sort_keys(self, rows: list[Row], sort: Sort) -> list[tuple[Any, ...]]:
        return [tuple(self.sort_key(row, name) for name, _ in sort) for row in rows]

    def in_order(self, rows: list[Row], sort: Sort) -> list[Row]:
        for name, order in reversed(sort):
            rows = sorted(rows, key=lambda row, name=name: self.sort_key(row, name), reverse=order == "desc")
        if sort and self.properties.get(sort[0][0], {}).get("dataType") in (["date"], ["int"], ["number"]):
            return sorted(rows, key=lambda row: not self.sort_key(row, sort[0][0]))  # missing values come last
        return rows

    @cached_property
    def _matches(self) -> dict[str, dict[str, Row]]:
        return {}

    def _holds(self, where: Row, row: Row) -> bool:
        kind = where["operator"]
        if "operands" in where:
            results = [self._holds(operand, row) for operand in where["operands"]]
            return {"And": all(results), "Or": any(results), "Not": not any(results)}[kind]
        name = name_of(where)
        stored = row.get(name)
        wanted = value_of(where)
        if kind == "IsNull":
            return (stored in (None, "", [])) == wanted
        if kind == "WithinGeoRange":
            return stored is not None and abs(stored["latitude"] - wanted["geoCoordinates"]["latitude"]) < 1
        if where["path"] != [name]:
            return _compares(kind, [len(stored or "")], [wanted])
        item = self.properties.get(name, {})
        terms = terms_of(stored, item)
        if kind == "ContainsAny" and name == "n":  # the lists of `exact_calls.py` are long
            return any(term in wanted for term in terms)
        if kind.startswith("Contains"):
            results = [_compares("Equal", terms, terms_of(each, item)) for each in wanted]
            return {"ContainsAll": all(results), "ContainsAny": any(results), "ContainsNone": not any(results)}[kind]
        if kind == "Like":
            return any(fnmatchcase(term, wanted) for term in terms)
        return _compares(kind, terms, terms_of(wanted, item))


def _compares(kind: str, terms: list[Any], wanted: list[Any]) -> bool:
    if kind in RANGES:
        return any(RANGES[kind](term, wanted[0]) for term in terms)
    return set(wanted).issubset(terms) == (kind == "Equal")


def meaning_of(value: Any, item: Row) -> Any:
    """Return the seconds since 1970 for a date, which has many spellings. Return any other value as it is."""
    return datetime.fromisoformat(value).timestamp() if value and item.get("dataType") == ["date"] else value


def terms_of(value: Any, item: Row) -> list[Any]:
    """Return what a filter compares: the items of a list, and the tokens of a text."""
    if value is None:
        return []
    if isinstance(value, list):
        return [term for each in value for term in terms_of(each, item)]
    if not item.get("tokenization"):
        return [meaning_of(value, item)]
    if (item.get("textAnalyzer") or {}).get("asciiFold"):
        value = unicodedata.normalize("NFC", value).translate(_FOLDED)
    match item["tokenization"]:
        case "field":
            return [value.strip()]
        case "whitespace":
            return value.split()
        case "lowercase":
            return value.lower().split()
        case "word":
            return re.findall(r"\w+", value.lower())
    letters = re.sub(r"\W", "", value.lower())
    return [letters[start : start + 3] for start in range(len(letters) - 2)]


def with_empty_token(contents: Contents) -> Iterator[str]:
    """Yield the properties whose searchable index has an empty text as a token."""
    for name, item in contents.properties.items():
        if item.get("indexSearchable") and any("" in terms_of(row.get(name), item) for row in contents.rows.values()):
            yield name


def with_large_ints(contents: Contents) -> set[str]:
    """Return the properties that have an integer beyond 32 bits."""
    return {name for row in contents.rows.values() for name, value in row.items() if value in LARGE_INTS}


def token_changes(before: Contents, after: Contents) -> Iterator[str]:
    """Yield "same tokens NAME" and "resized NAME" for the changed values. `Circumstances` explains these facts."""
    for name, item in after.properties.items():
        if item["dataType"] == ["geoCoordinates"]:
            continue
        for key in before.rows.keys() & after.rows.keys():
            old = before.rows[key].get(name)
            new = after.rows[key].get(name)
            if old == new:
                continue
            old_terms, new_terms = set(terms_of(old, item)), set(terms_of(new, item))
            if old_terms == new_terms:
                yield f"same tokens {name}"
            elif None not in (old, new) and (old_terms < new_terms or new_terms < old_terms):
                yield f"resized {name}"


def conditions(where: Row | None) -> Iterator[Row]:
    """Yield the conditions of a filter, at any depth."""
    if where is None:
        return
    if "operands" not in where:
        yield where
    for operand in where.get("operands", ()):
        yield from conditions(operand)


def filter_for(rows: Iterable[Row]) -> Row:
    """Return a filter for just these rows, which no bug of a server affects."""
    return {"path": ["n"], "operator": "ContainsAny", "valueIntArray": [-1, *(row["n"] for row in rows)]}


def name_of(condition: Row) -> str:
    """Return the property of a condition, also of one on its length."""
    return condition["path"][0].removeprefix("len(").removesuffix(")")


def value_of(condition: Row) -> Any:
    return next(value for key, value in condition.items() if key.startswith("value"))


def set_problem(found: list[str], matches: dict[str, Row], contents: Contents, *, is_whole: bool = True) -> str | None:
    """Say what is wrong with some uuids: each must be a match, and come once. If `is_whole`, none may be missing."""
    if extra := [key for key in found if key not in matches]:
        return f"has objects that don't match: {numbers_of(extra, contents)}"
    if repeated := [key for key, count in Counter(found).items() if count > 1]:
        return f"repeats objects: {numbers_of(repeated, contents)}"
    required = matches.keys() - contents.expired
    if is_whole and (missing := required - set(found)):
        return f"lacks objects: {numbers_of(sorted(missing), contents)} of {len(required)} matches"
    return None


def page_problem(found: list[str], matches: dict[str, Row], contents: Contents, sort: Sort, page: slice) -> str | None:
    """Say what is wrong with a page. It compares the values to sort by, because tied objects come in any order."""
    if problem := set_problem(found, matches, contents, is_whole=False):
        return problem
    got = contents.sort_keys([matches[key] for key in found], sort)
    ordered = contents.in_order(list(matches.values()), sort)
    wanted = contents.sort_keys(ordered[page], sort)
    living = [row for row in ordered if row["_id"] not in contents.expired]
    if got in (wanted, contents.sort_keys(living[page], sort)):
        return None
    # Servers drop expired objects from the finished page.
    expired = contents.sort_keys([row for row in ordered if row["_id"] in contents.expired], sort)
    remaining = iter(wanted)
    if all(key in remaining for key in got) and Counter(wanted) - Counter(got) <= Counter(expired):
        return None
    if not sort:
        return f"has another length: {len(got)}, not {len(wanted)}"
    return f"has other values: {_shown(got)}, not {_shown(wanted)}"


def _shown(keys: list[tuple[Any, ...]]) -> str:
    values = [[part[0] if part else None for part in key] for key in keys]
    return f"{[each[0] if len(each) == 1 else each for each in values]!r:.150} ({len(keys)})"


def numbers_of(keys: list[str], contents: Contents) -> str:
    """Name a few objects by their property `n`."""
    numbers = [str(contents.rows[key]["n"]) if key in contents.rows else "deleted" for key in keys]
    return f"n = {', '.join(numbers[:8])} ({len(keys)})"
