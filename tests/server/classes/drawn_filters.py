"""Draw objects and typed filters, and compare what the calls by each filter reach with plain Python.

`test_drawn_filters.py` runs a few seeds, and `tests/programs/typed_filters.py` many. All values are model-written.
"""

import operator
import re
from collections.abc import Callable
from dataclasses import dataclass
from datetime import UTC, date, datetime, time
from random import Random
from typing import Any
from uuid import uuid4

from tests.support.definitions import prop, uid
from tests.support.expiring_classes import typed
from weaviate.exceptions import WeaviateBaseError

FIRST_WITH_NOT = "1.33"

WORDS = ["verified", "pdf", "work", "report", "größe"]
KEYS = [
    *("Verified", "Not Verified", "verified", "Verified!"),
    *("a.pdf", "b.pdf", "A.pdf", "pdf a", "report.pdf", "old report.pdf", "manual.pdf"),
    *("work", "after-work", "work after", "work work", "R&D", "Größe", "größe", '27"'),
    *("the", "The", "a", "A", "B", "to be", "?", "!"),
]
"""Texts that share their words, or have only stop words or punctuation."""
TEXTS = [*KEYS, "", " ", " work"]
"""With the tokenization "field", the server trims a text, and a blank one damages its index. So `KEYS` lacks them."""
INTS = [-(2**40), -3, 0, 1, 2, 7, 2**31, 1_767_000_000_000]
NUMBERS = [-1e9, -2.5, 0.0, 0.1, 0.30000000000000004, 0.3, 7.0, 1e21]
DATES = [
    *(datetime(year, 1, 1, tzinfo=UTC) for year in (1700, 1816, 1970, 2024, 2200)),
    *(datetime(2024, 3, 31, hour, tzinfo=UTC) for hour in (0, 12)),
    datetime(2024, 4, 1, tzinfo=UTC),
    *(datetime(year, 1, 1, tzinfo=UTC) for year in (1, 1601, 2300, 3000)),
    datetime(9999, 12, 31, tzinfo=UTC),
    datetime.max.replace(tzinfo=UTC),
]
LIMITS = [*DATES, date(2024, 3, 31), date.min, date.max, date(1500, 1, 1), date(2500, 1, 1)]
"""The last two overflow to usual days. They are right as limits, but the manual names them as wrong when stored."""

EQUALITIES = {"==": operator.eq, "!=": operator.ne}
RANGES = {"<": operator.lt, "<=": operator.le, ">": operator.gt, ">=": operator.ge}


@dataclass(frozen=True)
class Column:
    """A property, with the values that objects can have in it."""

    name: str
    data_type: str
    pool: list[Any]
    tokenization: str | None = None
    has_word_ranges: bool = False

    @property
    def is_list(self):
        return self.data_type.endswith("[]")

    def definition(self):
        return prop(self.name, self.data_type, **({"tokenization": self.tokenization} if self.tokenization else {}))

    def draw_value(self, draw, pool):
        if draw.random() < 0.15:
            return None
        return draw.choices(pool, k=draw.randint(0, 3)) if self.is_list else draw.choice(pool)


COLUMNS = [
    Column("title", "text", TEXTS, "word"),
    Column("key", "text", KEYS, "field"),
    Column("tags", "text[]", TEXTS, "word"),
    Column("codes", "text[]", KEYS, "field"),
    Column("size", "int", INTS),
    Column("sizes", "int[]", INTS[1:6]),
    Column("price", "number", NUMBERS),
    Column("done", "boolean", [False, True]),
    Column("at", "date", DATES),
    Column("until", "date", DATES),
    Column("days", "date[]", DATES),
]
DAYS = ["2025-01-11", "2025-11-01", "2025-11-11", "2025-11-30", "2024-12-31", "2026-01-01", "2025-11", "it", ""]
SPLIT_TEXTS = [
    Column("title", "text", TEXTS, "word", has_word_ranges=True),
    Column("plan", "text", ["Pro", "pro", "Pro Plus", "Pro Free", "Free", "IT", "IT desk", "item", ""], "word"),
    Column("day", "text", DAYS, "word", has_word_ranges=True),
    Column("tags", "text[]", TEXTS, "word", has_word_ranges=True),
    Column("size", "int", INTS[1:6]),
]


@dataclass(frozen=True)
class Filter:
    """A typed filter, its source code, and what it means for the values of an object."""

    typed: Any
    code: str
    matches: Callable[[dict[str, Any]], bool]


def items(value):
    return [] if value is None else value if isinstance(value, list) else [value]


def plain(value):
    """Return the value that a limit stands for: a `date` is its midnight in UTC."""
    return datetime.combine(value, time(), UTC) if type(value) is date else value


def words_of(text):
    return re.findall(r"[^\W_]+", text.lower())


def words_in(value):
    return {word for text in items(value) for word in words_of(text)}


def draw_condition(draw, model, columns, *, has_not):
    column = draw.choice(columns)
    name = column.name
    expression = getattr(model, name)
    pool = LIMITS if column.pool is DATES else column.pool
    value, values = draw.choice(pool), draw.sample(pool, draw.randint(1, 2))
    wanted = {*map(plain, values)}

    def compared(symbol, compare, matches):
        return Filter(compare(expression, value), f"{name} {symbol} {value!r}", lambda row: matches(row[name]))

    def called(method, argument, matches):
        code = f"{name}.{method}({argument!r})"
        return Filter(getattr(expression, method)(argument), code, lambda row: matches(row[name]))

    def equality():
        symbol, compare = draw.choice([*EQUALITIES.items()])
        return compared(symbol, compare, lambda stored: compare(stored, plain(value)))

    def in_range():
        symbol, compare = draw.choice([*RANGES.items()])
        return compared(symbol, compare, lambda stored: any(compare(each, plain(value)) for each in items(stored)))

    def in_word_range():
        symbol, compare = draw.choice([*RANGES.items()])

        def matches(stored):
            return any(words and compare(words, words_of(value)) for words in map(words_of, items(stored)))

        return compared(symbol, compare, matches)

    def has_words():
        word = draw.choice(WORDS)
        return called("has_words", word, lambda stored: word in words_in(stored))

    def is_null():
        wants_null = draw.choice([True, False])
        return called("is_null", wants_null, lambda stored: (stored in (None, "", [])) == wants_null)

    def contains():
        meanings = {"contains_any": lambda stored: not wanted.isdisjoint(items(stored))}
        if column.is_list:
            meanings["contains_all"] = lambda stored: wanted.issubset(items(stored))
        if has_not:
            meanings["contains_none"] = lambda stored: wanted.isdisjoint(items(stored))
        method = draw.choice([*meanings])
        return called(method, values, meanings[method])

    kinds = [contains, contains, is_null]
    if not column.is_list:
        kinds += [equality] * 3
    if column.tokenization == "word":
        kinds += [has_words] + [in_word_range] * 2 * column.has_word_ranges
    elif column.data_type != "boolean":
        kinds += [in_range] * (6 if column.pool is DATES else 2)
    return draw.choice(kinds)()


def draw_filter(draw, model, columns, *, has_not, depth=3):
    kind = draw.choice(["condition", "condition", "&", "|", "~" if has_not else "&"]) if depth else "condition"
    if kind == "condition":
        return draw_condition(draw, model, columns, has_not=has_not)
    left = draw_filter(draw, model, columns, has_not=has_not, depth=depth - 1)
    if kind == "~":
        return Filter(~left.typed, f"~({left.code})", lambda row: not left.matches(row))
    right = draw_filter(draw, model, columns, has_not=has_not, depth=depth - 1)
    join = operator.and_ if kind == "&" else operator.or_
    code = f"({left.code}) {kind} ({right.code})"
    return Filter(join(left.typed, right.typed), code, lambda row: join(left.matches(row), right.matches(row)))


class Scene:
    """A class with drawn objects. Each call returns the numbers `n` of the objects that a filter has reached."""

    def __init__(self, client, definition, draw, objects, columns):
        self.client, self.model = client, typed(definition)
        self.name = definition["class"]
        # A part of each pool lets some classes have no far date, and no texts that share their words.
        pools = {each.name: draw.sample(each.pool, draw.randint(2, len(each.pool))) for each in columns}
        self.rows = [
            {"n": n} | {each.name: each.draw_value(draw, pools[each.name]) for each in columns} for n in range(objects)
        ]
        self.updates = 0

    def store(self, numbers):
        rows = [{key: value for key, value in self.rows[n].items() if value is not None} for n in numbers]
        objects = [{"class": self.name, "id": uid(row["n"]), "properties": row} for row in rows]
        if objects:
            results = self.client.rest.batch.objects_create(body={"objects": objects}, consistency_level="ALL")
            assert not any(each.result.errors for each in results)

    def stored(self):
        return [each["properties"] for each in self.client.data_object.iterate(self.name)]

    def read(self, where):
        return sorted(each.n for each in self.client.query.get(self.model).with_where(where).do())

    def page(self, where):
        query = self.client.query.get(self.model).with_where(where).with_sort(self.model.n.asc())
        return [each.n for each in query.with_offset(2).with_limit(5).do()]

    def count(self, where):
        return self.client.query.get(self.model).with_where(where).count()

    def total(self, where):
        total = self.model.n.agg.sum
        return self.client.query.aggregate(self.model).with_where(where).with_fields(total).do()[0][total] or 0

    def iterate(self, where):
        return sorted(each.n for each in self.client.data_object.iterate(self.model, where=where))

    def update(self, where):
        self.updates += 1
        self.client.batch.update_objects(self.model, {"mark": self.updates}, where=where)
        return sorted(row["n"] for row in self.stored() if row.get("mark") == self.updates)

    def delete(self, where):
        try:
            results = self.client.batch.delete_objects(self.model, where)["results"]
        finally:
            gone = sorted({*range(len(self.rows))} - {row["n"] for row in self.stored()})
            self.store(gone)
        return gone if results["successful"] == len(gone) else f"{gone}, but the results {results}"

    def differences(self, drawn):
        """Yield a line for each call that does not reach what the filter means."""
        meant = [row["n"] for row in self.rows if drawn.matches(row)]
        expected = {self.page: meant[2:7], self.count: len(meant), self.total: sum(meant)}
        for call in self.read, self.page, self.count, self.total, self.iterate, self.update, self.delete:
            try:
                reached = call(drawn.typed)
            except WeaviateBaseError as error:
                reached = repr(error)
            if reached != expected.get(call, meant):
                yield f"{call.__name__} by {drawn.code}: {reached}, and not {expected.get(call, meant)}"


def differences(client, version, seed, *, filters, objects=24, columns=COLUMNS, **settings):
    """Return a line for each call that disagrees with Python. `settings` are those of the class."""
    draw = Random(seed)
    definition = {
        "class": f"Test{uuid4().hex}",
        "vectorizer": "none",
        "invertedIndexConfig": {"indexNullState": True},
        "properties": [prop("n", "int"), prop("mark", "int"), *(each.definition() for each in columns)],
        **settings,
    }
    client.schema.create_class(definition)
    try:
        client.batch.consistency_level = "ALL"  # a query asks only one replica
        scene = Scene(client, definition, draw, objects, columns)
        scene.store(range(objects))
        drawn = [draw_filter(draw, scene.model, columns, has_not=version >= FIRST_WITH_NOT) for _ in range(filters)]
        return [f"seed {seed}: {line}" for each in drawn for line in scene.differences(each)]
    finally:
        client.schema.delete_class(definition["class"])
