"""Calls with `exact=True`, and the filters that are drawn for them.

Plain Python compares the whole texts, and replaces each such condition by a list of the numbers `n` of its matches. The
call must then do what a call without `exact` does with that filter.
"""

from __future__ import annotations

from dataclasses import dataclass, fields, replace
from typing import TYPE_CHECKING, Any

from tests.search.calls import Call, Delete, Export, Iterate, Update
from tests.search.drawn_classes import WORDS, draw_value
from tests.search.plain_answers import Contents, Row, filter_for, value_of

if TYPE_CHECKING:
    from tests.search.drawn_calls import Filters

OPERATORS = ["Equal", "NotEqual", "ContainsAny", "ContainsAll", "ContainsNone"]


def is_exact_match(kind: str, stored: Any, wanted: Any) -> bool:
    texts = stored if isinstance(stored, list) else [stored]
    results = [each in texts for each in (wanted if isinstance(wanted, list) else [wanted])]
    if kind == "ContainsAll":
        return all(results)
    return any(results) == (kind in ("Equal", "ContainsAny"))


def by_numbers(where: Row, contents: Contents) -> Row:
    """Return a filter without `exact` that means the same objects."""
    if "operands" in where:
        return where | {"operands": [by_numbers(operand, contents) for operand in where["operands"]]}
    name = where["path"][0]
    is_text = contents.properties.get(name, {}).get("dataType") in (["text"], ["text[]"])
    if not is_text or where["operator"] not in OPERATORS:
        return where
    rows = contents.rows.values()
    listed = filter_for(row for row in rows if is_exact_match(where["operator"], row.get(name), value_of(where)))
    item = contents.properties[name]
    if item["tokenization"] != "field" or item["indexFilterable"] or not item["indexSearchable"]:
        return listed
    # This index can lose objects, so the plain request has to read it too. The filter still means the same objects.
    return {
        "operator": "Or" if where["operator"] in ("ContainsNone", "NotEqual") else "And",
        "operands": [listed, where],
    }


@dataclass(frozen=True, kw_only=True)
class Exact(Call):
    """The first base of a call with `exact=True`. The second base is the same call without it."""

    def _inexact(self, contents: Contents) -> Any:
        _, base = type(self).__bases__
        return replace(_as(base, self), where=self.where and by_numbers(self.where, contents))

    def code(self, contents: Contents) -> str:
        return super().code(contents).replace("exact=False, ", "").replace("tenant=TENANT", "exact=True, tenant=TENANT")

    def problem(self, result: Any, before: Contents, after: Contents) -> str | None:
        return self._inexact(before).problem(result, before, after)

    def wrong_objects(self, result: Any, before: Contents, after: Contents) -> set[str]:
        return self._inexact(before).wrong_objects(result, before, after)

    def optional(self, contents: Contents) -> set[str]:
        return self._inexact(contents).optional(contents)

    def listing(self, contents: Contents) -> Call:
        return self._inexact(contents).listing(contents)

    def plain(self, contents: Contents) -> Call | None:
        return self._inexact(contents).plain(contents)

    def meant(self, contents: Contents) -> set[str]:
        return self._inexact(contents).meant(contents)


@dataclass(frozen=True, kw_only=True)
class ExactIterate(Exact, Iterate): ...


@dataclass(frozen=True, kw_only=True)
class ExactExport(Exact, Export): ...


@dataclass(frozen=True, kw_only=True)
class ExactDelete(Exact, Delete): ...


@dataclass(frozen=True, kw_only=True)
class ExactUpdate(Exact, Update): ...


_EXACT = {Iterate: ExactIterate, Export: ExactExport, Delete: ExactDelete, Update: ExactUpdate}


def _as(kind: type[Call], call: Call) -> Call:
    return kind(**{each.name: getattr(call, each.name) for each in fields(call)})


def with_exact(call: Call, filters: Filters) -> Call:
    """Return the call with `exact=True` and a filter on texts. A call that can't have these stays as it is."""
    texts = [item for item in filters.properties if item["dataType"][0].startswith("text")]
    if type(call) not in _EXACT or not texts:
        return call
    where = _draw_filter(filters, texts, depth=2)
    # With exact=True, a write is refused if a pattern fits only the words of a text.
    while type(call) in (Delete, Update) and "'Like'" in repr(where):
        where = _draw_filter(filters, texts, depth=2)
    return replace(_as(_EXACT[type(call)], call), where=where)


def _draw_filter(filters: Filters, texts: list[Row], depth: int) -> Row:
    """Return conditions on whole texts, mixed with any others."""
    draw = filters.draw
    if depth == 0 or draw.random() < 0.4:
        return filters.any() if depth < 2 and draw.random() < 0.4 else _draw_condition(filters, draw.choice(texts))
    kind = draw.choice(["And", "Or", "Not"] if filters.server.since("1.33") else ["And", "Or"])
    count = 1 if kind == "Not" else draw.choice([1, 2, 2, 3])
    return {"operator": kind, "operands": [_draw_filter(filters, texts, depth - 1) for _ in range(count)]}


def _draw_condition(filters: Filters, item: Row) -> Row:
    draw = filters.draw

    def text() -> str:
        unstored = ["the", " ", f" {draw.choice(WORDS)}", draw.choice(WORDS).upper()]
        return draw_value(draw, "text") if draw.random() < 0.85 else draw.choice(unstored)

    where = {"path": [item["name"]], "operator": draw.choice(["Equal", *OPERATORS])}
    if where["operator"].startswith("Contains"):
        return where | {"valueTextArray": [text() for _ in range(draw.randint(1, 3))]}
    return where | {"valueText": text()}
