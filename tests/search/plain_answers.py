"""Filters with sorts, offsets and aggregates by chance, and their answers computed in plain Python.

The objects are model-written. They lack values, and some were changed, deleted, or written before a property existed.
"""

from __future__ import annotations

import operator
import warnings
from collections import Counter
from datetime import date, timedelta
from fnmatch import fnmatchcase
from math import hypot
from typing import TYPE_CHECKING, Any, TypeAlias

from tests.local.conftest import prop, uid

if TYPE_CHECKING:
    from collections.abc import Callable
    from random import Random

    import weaviate

Row: TypeAlias = dict[str, Any]
Filter: TypeAlias = "tuple[Row | None, Callable[[Row], bool]]"

WORDS = ["sea", "seal", "salt", "tide", "moon", "wave", "reef", "kelp"]
VALUES: dict[str, tuple[str, str, Callable[[Random], Any]]] = {
    "year": ("int", "valueInt", lambda draw: draw.randrange(-3, 9)),
    "price": ("number", "valueNumber", lambda draw: draw.randrange(-400, 4000) / 4),
    "day": ("date", "valueDate", lambda draw: f"{date(1965, 1, 1) + timedelta(draw.randrange(9000))}T00:00:00Z"),
    "word": ("text", "valueText", lambda draw: draw.choice(WORDS)),
    "late": ("int", "valueInt", lambda draw: draw.randrange(4)),
}
"""The data type of each property, the key for its values in a filter, and a value."""

COMPARISONS = {
    "Equal": operator.eq,
    "GreaterThan": operator.gt,
    "GreaterThanEqual": operator.ge,
    "LessThan": operator.lt,
    "LessThanEqual": operator.le,
}
PLACES = [{"latitude": 10 * number, "longitude": 5} for number in range(4)]


class Shop:
    """A class on a server, and the same objects in `rows`."""

    def __init__(self, client: weaviate.Client, name: str, draw: Random) -> None:
        self.client, self.name, self.draw = client, name, draw
        self.has_not = client.get_meta()["version"] >= "1.33"
        *early, late = (prop(each, kind) for each, (kind, _, _) in VALUES.items())
        definition = {
            "properties": [*early, prop("place", "geoCoordinates"), prop("body", "text")],
            "invertedIndexConfig": {"indexNullState": True},
            "shardingConfig": {"desiredCount": draw.choice([1, 1, 2])},
            "vectorIndexType": draw.choice(["flat", "hnsw"]),
        }
        client.schema.create_class({"class": name, **definition})
        self.rows: dict[str, Row] = {}
        size = draw.choice([12, 80, 400])
        self._write(range(size), without="late")
        client.schema.property.create(name, late)
        self._write(draw.sample(range(size * 5 // 4), size // 3))
        for key in draw.sample(sorted(self.rows), size // 20):
            client.data_object.delete(self.rows.pop(key)["id"], name)

    def _write(self, numbers: Any, without: str = "") -> None:
        draw = self.draw
        with self.client.batch(batch_size=200, dynamic=False, raise_on_error=True) as batch:
            for number in numbers:
                row = {each: value(draw) for each, (_, _, value) in VALUES.items() if draw.random() < 0.85}
                row.pop(without, None)
                row |= {"place": draw.choice(PLACES), "body": " ".join(draw.sample(WORDS, 2))}
                vector = [1, draw.random()]
                batch.add_data_object(row, self.name, uid(number), vector)
                self.rows[uid(number)] = row | {"id": uid(number), "vector": vector}

    def ask(self) -> tuple[str, str]:
        """Return a query and its outcome: "right", "warned", or "wrong: ..."."""
        where, matches = self.draw.choice([(None, lambda _: True), *(self._filter(depth) for depth in (0, 0, 0, 2))])
        rows = [row for row in self.rows.values() if matches(row)]
        with warnings.catch_warnings(record=True, action="always") as caught:
            query, got, wanted = self.draw.choice([self._sorted, self._sorted, self._pages, self._metrics])(where, rows)
        outcome = "right" if got == wanted else "warned" if caught else f"wrong: {got!r:.300}, not {wanted!r:.300}"
        return query.build(), outcome

    def _filter(self, depth: int) -> Filter:
        draw = self.draw
        if not depth or draw.random() < 0.3:
            return self._condition()
        name = draw.choice(["And", "Or", *["Not"] * self.has_not])
        parts = [self._filter(depth - 1) for _ in range(1 if name == "Not" else draw.randint(1, 2))]
        combine = {"And": all, "Or": any, "Not": lambda found: not any(found)}[name]
        where = {"operator": name, "operands": [each for each, _ in parts]}
        return where, lambda row: combine(matches(row) for _, matches in parts)

    def _condition(self) -> Filter:
        draw = self.draw
        name = draw.choice(list(VALUES))
        _, key, drawn = VALUES[name]
        kind = draw.choice([*COMPARISONS, "NotEqual", "ContainsAny", "IsNull", "Like", "WithinGeoRange"])
        where, value = {"path": [name], "operator": kind}, drawn(draw)
        if kind == "Like":
            pattern = draw.choice(["s*", "*e*", "sea?", "*"])
            return where | {
                "path": ["word"],
                "valueText": pattern,
            }, lambda row: "word" in row and fnmatchcase(row["word"], pattern)
        if kind == "WithinGeoRange":
            place = draw.choice(PLACES)
            area = {"geoCoordinates": place, "distance": {"max": 1000}}
            return where | {"path": ["place"], "valueGeoRange": area}, lambda row: row["place"] == place
        if kind == "IsNull":
            # Without Not, the fault LATE_PROPERTY has no repair, and the query alone does not show it.
            is_null = draw.random() < 0.6 and (self.has_not or name != "late")
            return where | {"valueBoolean": is_null}, lambda row: (name not in row) == is_null
        if kind == "ContainsAny":
            values = [value, drawn(draw)]
            return where | {key: values}, lambda row: row.get(name) in values
        if kind == "NotEqual":
            return where | {key: value}, lambda row: row.get(name) != value
        return where | {key: value}, lambda row: name in row and COMPARISONS[kind](row[name], value)

    def _answer(self, query: Any) -> Any:
        answer = self.client.query.raw(query.build()) if self.draw.random() < 0.2 else query.do()
        return answer.get("errors") or next(iter(answer["data"].values()))[self.name]

    def _sorted(self, where: Row | None, rows: list[Row]) -> tuple[Any, Any, Any]:
        """Compare the values to sort by, because equal objects come in any order."""
        draw = self.draw
        keys = [(name, draw.choice(["asc", "desc"])) for name in draw.sample(list(VALUES), draw.choice([1, 1, 1, 2]))]
        if where and where.get("path", [""])[0] in VALUES and draw.random() < 0.3:
            keys[0] = (where["path"][0], keys[0][1])
        offset, limit = draw.choice([0, 0, 3, max(len(rows) - 4, 0), len(rows) * 5 // 6]), draw.choice([1, 5, 30])
        query = (
            self.client.query.get(self.name, draw.choice([[], list(VALUES)])).with_additional("id").with_where(where)
        )
        query.with_sort([{"path": [name], "order": order} for name, order in keys]).with_limit(limit)
        if offset:
            query.with_offset(offset)
        for name, order in reversed(keys):
            rows = sorted(rows, key=lambda row, name=name: [row[name]] if name in row else [], reverse=order == "desc")
        values = {row["id"]: [row.get(name) for name, _ in keys] for row in rows}
        found = dict.fromkeys(row.get("_additional", {}).get("id") for row in self._answer(query))
        return query, [values.get(each, "no match") for each in found], [*values.values()][offset : offset + limit]

    def _pages(self, where: Row | None, rows: list[Row]) -> tuple[Any, Any, Any]:
        """All pages together have each match once."""
        limit = len(rows) // 3 + 1
        query = self.client.query.get(self.name).with_additional("id").with_where(where).with_limit(limit)
        pages = [self._answer(query.with_offset(number * limit)) for number in range(3)]
        found = [row.get("_additional", {}).get("id", "") for page in pages for row in page]
        return query, sorted(found), sorted(row["id"] for row in rows)

    def _metrics(self, where: Row | None, rows: list[Row]) -> tuple[Any, Any, Any]:
        draw = self.draw
        query = self.client.query.aggregate(self.name).with_where(where).with_meta_count()
        if (way := draw.choice(["", "", "keywords", "distance"])) == "keywords":
            words = draw.sample(WORDS, 2)
            query.with_bm25(" ".join(words), ["body"])
            rows = [row for row in rows if set(words) & set(row["body"].split())]
        elif way == "distance":
            distances = {key: 1 - 1 / hypot(*row["vector"]) for key, row in self.rows.items()}
            most = draw.uniform(0.01, 0.3)
            while any(abs(each - most) < 1e-5 for each in distances.values()):  # servers compute with 32 bits
                most += 1e-4
            query.with_near_vector([1, 0], distance=most)
            rows = [row for row in rows if distances[row["id"]] <= most]
        if draw.random() < 0.4:
            groups = self._answer(query.with_group_by_filter(["word"]).with_fields("groupedBy { value }"))
            got = {each.get("groupedBy", {}).get("value"): each.get("meta", {}).get("count") for each in groups}
            return query, got, dict(Counter(row["word"] for row in rows if "word" in row))
        prices = [row["price"] for row in rows if "price" in row]
        figures = {"count": len(prices), "maximum": max(prices), "sum": sum(prices)} if prices else {"count": 0}
        got = self._answer(query.with_fields(f"price {{ {' '.join(figures)} }}"))
        return query, got, [{"meta": {"count": len(rows)}, "price": figures}]
