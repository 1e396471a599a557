"""The calls that aggregate: counts, groups, sums, and the most frequent texts."""

from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass, replace
from typing import Any

import pytest

from tests.search.calls import STILL_ESCAPED, Call, uuids_of
from tests.search.plain_answers import Contents, Row, set_problem
from tests.search.program_parts import uid
from tests.search.search_calls import Nearby
from tests.search.searches import Search
from tests.support.real_values import escaped

DEFAULT_OCCURRENCES = 5


@dataclass(frozen=True, kw_only=True)
class Count(Call):
    """An aggregate. It may have a search, and groups or the metrics of a property."""

    search: Search | None = None
    group: str | None = None
    most_groups: int | None = None
    measured: str | None = None
    """A number to add up."""
    frequent: str | None = None
    """A text whose most frequent values are counted."""

    def matches(self, contents: Contents) -> dict[str, Row]:
        return self.search.matches(self.where, contents) if self.search else super().matches(contents)

    def plain(self, contents: Contents) -> Call | None:
        return None if self.search and self.search.kind == "bm25" else super().plain(contents)

    def listing(self, contents: Contents) -> Call:
        if self.search and self.search.kind == "near_vector":
            return Nearby(where=self.where, search=self.search, way="plain")
        return super().listing(contents)

    def plain_search(self, contents: Contents) -> Call | None:
        if not self.search or self.search.kind == "near_vector":
            return None
        if self.search.kind == "bm25":
            return Nearby(where=self.where, search=self.search, way="plain")
        return Counted(where=self.where, search=self.search, most_groups=contents.maximum_results)

    def problem_given(self, result: Any, found: Any, contents: Contents) -> str | None:
        uuids = uuids_of(found) if self.search.kind == "bm25" else _counted_uuids(found)
        return self._figures_problem(result, [contents.rows[key] for key in uuids])

    def is_announced(self, problem: str, warned: frozenset[str]) -> bool:
        if problem.endswith(STILL_ESCAPED) and not super().is_announced(STILL_ESCAPED, warned):
            return False
        return problem == STILL_ESCAPED

    def simpler(self) -> Iterator[Call]:
        yield from super().simpler()
        for name in ("search", "most_groups", "group", "measured", "frequent"):
            if getattr(self, name):
                yield replace(self, **{name: None})

    def code(self, contents: Contents) -> str:
        start = self.search.preparation(contents) if self.search else ""
        query = "query.with_meta_count()"
        if self.search:
            query += self.search.code()
        if self.search and self._needs_object_limit(self.search):
            query += f".with_object_limit({contents.maximum_results})"
        if self.group:
            query += f".with_group_by_filter([{self.group!r}])"
        if self.group and self.most_groups:
            query += f".with_limit({self.most_groups})"
        query += self._typed_fields() if self.way == "typed" else self._fields()
        code = f"{start}{self._query('aggregate(NAME)')}\nresult = {self.way}(client, {query})"
        if self.group:  # groups of equal size come in any order
            code += "\nresult.sort(key=lambda group: group['groupedBy']['value'])"
        return code

    def _fields(self) -> str:
        fields = [
            self.group and "groupedBy { value }",
            self.measured and f"{self.measured} {{ count sum }}",
            self.frequent and f"{self.frequent} {{ topOccurrences {{ value occurs }} }}",
        ]
        return "".join(f".with_fields({each!r})" for each in fields if each)

    def _typed_fields(self) -> str:
        metrics = [(self.measured, "count"), (self.measured, "sum"), (self.frequent, "top_occurrences()")]
        return "".join(f".with_fields({self._properties([name])}[0].agg.{metric})" for name, metric in metrics if name)

    def _needs_object_limit(self, search: Search) -> bool:
        """Without one, a plain search within a distance may never end, and 1.39 refuses a hybrid one with alpha 1."""
        return search.arguments.get("alpha") == 1 or (search.kind == "near_vector" and self.way == "plain")

    def problem(self, result: Any, before: Contents, after: Contents) -> str | None:
        """By name, a count may have the expired objects or lack them."""
        rows = list(self.matches(before).values())
        living = [row for row in rows if row["_id"] not in before.expired]
        problem = self._figures_problem(result, rows)
        return problem and self._figures_problem(result, living) and problem

    def _figures_problem(self, result: Any, rows: list[Row]) -> str | None:
        if self.group:
            counts = {float(each["groupedBy"]["value"]): each["meta"]["count"] for each in result}
            return _largest_problem(counts, Counter(_values(rows, self.group)), self.most_groups)
        (figures,) = result
        got = [figures["meta"]["count"]]
        wanted = [len(rows)]
        if self.measured:
            values = _values(rows, self.measured)
            got += [figures[self.measured]["count"] or 0, figures[self.measured]["sum"] or 0]
            wanted += [len(values), _sum_of(values)]
        if got != wanted:
            return f"has other figures: {got}, not {wanted}"
        if self.frequent:
            counts = {each["value"]: each["occurs"] for each in figures[self.frequent]["topOccurrences"] or ()}
            return self._facets_problem(counts, _values(rows, self.frequent))
        return None

    def _facets_problem(self, counts: dict[str, int], texts: list[str]) -> str | None:
        """Say what is wrong with the most frequent texts. A plain request may escape them."""
        escaped_texts = Counter(map(escaped, texts))
        is_escaped = counts.keys() <= escaped_texts.keys() and not counts.keys() <= set(texts)
        wanted = escaped_texts if is_escaped else Counter(texts)
        problem = _largest_problem(counts, wanted, DEFAULT_OCCURRENCES)
        if is_escaped and self.way != "plain":
            return f"{problem}, and {STILL_ESCAPED}" if problem else STILL_ESCAPED
        return problem


@dataclass(frozen=True, kw_only=True)
class Counted(Count):
    """A plain aggregate with one group for each object. It shows which objects the server counts."""

    way: str = "plain"
    group: str | None = "n"

    def problem(self, result: Any, before: Contents, after: Contents) -> str | None:
        return set_problem(_counted_uuids(result), self.matches(before), before)


def _counted_uuids(groups: list[Row]) -> list[str]:
    return [uid(int(group["groupedBy"]["value"])) for group in groups]


def _values(rows: list[Row], name: str) -> list[Any]:
    return [row[name] for row in rows if name in row]


def _sum_of(values: list[float]) -> Any:
    """Return the sum, with room for the rounding errors of adding floats in any order."""
    magnitude = sum(map(abs, values))
    is_exact = magnitude < 2**53 and all(value == int(value) for value in values)
    return sum(values) if is_exact else pytest.approx(sum(values), abs=magnitude * 1e-14)


def _largest_problem(counts: dict[Any, int], wanted: Counter[Any], most: int | None) -> str | None:
    """Say what is wrong with the counts of the `most` frequent values. Among equal counts, any values may be chosen."""
    if _has_largest(counts, wanted, most):
        return None
    return f"has other figures: {counts!r:.150}, not {dict(wanted.most_common(most))!r:.150}"


def _has_largest(counts: dict[Any, int], wanted: Counter[Any], most: int | None) -> bool:
    largest = [count for _, count in wanted.most_common(most)]
    return counts.items() <= wanted.items() and sorted(counts.values(), reverse=True)[:most] == largest
