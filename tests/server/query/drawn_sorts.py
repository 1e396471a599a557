"""Drawn sorted lists and vector searches, whose pages are compared with plain Python. All values are model-written.

`test_drawn_sorts.py` runs a few of them, and `tests/programs/sorted_pages.py` many.
"""

import random
from dataclasses import dataclass
from datetime import UTC, datetime

from tests.support.definitions import prop, rows, typed
from weaviate import classes
from weaviate.util import generate_uuid5

SHARES_MISSING = (0, 0.02, 0.9, 1)
KEYS = ("price", "stars", "size", "due", "loose")
PROPERTIES = [
    *typed(n="int", kind="int", price="number", stars="int", size="int", due="date"),
    prop("loose", "number", indexFilterable=False),
]


class Offer(classes.Model):
    __collection__ = "Offer"
    n = classes.Int("n")
    kind = classes.Int("kind")
    price = classes.Number("price")
    stars = classes.Int("stars")
    size = classes.Int("size")
    due = classes.Date("due")
    loose = classes.Number("loose")


def settings(shards):
    """Return the settings of a class whose vector searches are exact."""
    return {
        "vectorizer": "none",
        "vectorIndexType": "flat",
        "vectorIndexConfig": {"distance": "l2-squared"},
        "shardingConfig": {"desiredCount": shards},
    }


def drawn_rows(number, share_missing):
    """Return rows with many ties, integers beyond 32 bits, and a few dates that the server's index misplaces."""
    draw = random.Random(number)
    for n in range(number):
        values = {
            "price": draw.randrange(-80, 400) / 4,
            "stars": draw.randrange(5),
            "size": draw.choice([1, 2**33]) * draw.randrange(-50, 50),
            "due": datetime(9999 if n % 97 == 5 else 2026, 1, draw.randrange(1, 29), tzinfo=UTC),
            "loose": draw.randrange(50) / 2,
        }
        yield {"n": n, "kind": n % 3} | {key: value for key, value in values.items() if draw.random() >= share_missing}


def store(client, name, given, *, with_vectors=True):
    """Store rows so that the row `n` is the nth nearest to the origin."""
    objects = [
        row | {"id": generate_uuid5(row["n"])} | ({"vector": [row["n"], 0]} if with_vectors else {}) for row in given
    ]
    writer = client.with_options(accept=["far-date"])
    writer.batch.import_objects(objects, name, uuid="id", vector="vector" if with_vectors else None, progress=False)


@dataclass
class SortedList:
    """A query for the rows whose `n` is in `numbers`, or for all rows."""

    keys: list[tuple[str, str]]
    numbers: range | None = None
    is_typed: bool = False
    is_search: bool = False

    def page(self, client, name, offset, limit):
        """Return the `n` of each row on a page."""
        if self.is_typed:
            model = classes.with_class_name(Offer, name)
            query = client.query.get(model, [model.n])
            query.with_sort([getattr(getattr(model, key), order)() for key, order in self.keys])
        else:
            query = client.query.get(name, ["n"]).with_sort([{"path": [key], "order": way} for key, way in self.keys])
        if self.numbers is not None:
            ends = {"GreaterThanEqual": self.numbers.start, "LessThan": self.numbers.stop}
            operands = [{"path": ["n"], "operator": operator, "valueInt": end} for operator, end in ends.items()]
            query.with_where({"operator": "And", "operands": operands})
        if self.is_search:
            query.with_near_vector({"vector": [0, 0]})
        (query.with_offset(offset) if offset else query).with_limit(limit)
        return [each.n for each in query.do()] if self.is_typed else [each["n"] for each in rows(query)]

    def matches(self, given):
        return [row for row in given if self.numbers is None or row["n"] in self.numbers]

    def in_order(self, given):
        """Sort rows. Those without the first key come last. For later keys, a missing value is the lowest."""
        for key, order in reversed(self.keys):
            given = sorted(given, key=lambda row, key=key: (key in row, row.get(key, 0)), reverse=order == "desc")
        return sorted(given, key=lambda row: self.keys[0][0] not in row)

    def values(self, given):
        return [[row.get(key) for key, _ in self.keys] for row in given]

    def page_problem(self, given, found, offset, limit):
        """Say what is wrong with a page, whose ties may have any order."""
        matches = self.matches(given)
        if not self.is_search:
            wanted = self.in_order(matches)
        elif offset % limit:  # the sort covers the nearest objects up to the end of the page
            wanted = self.in_order(matches[: offset + limit])
        else:  # each doubling of the limit adds its objects to those of the pages before
            wanted, end = [], limit
            while len(wanted) < len(matches):
                wanted += self.in_order(matches[len(wanted) : end])
                end *= 2
        got, expected = self.values(given[n] for n in found), self.values(wanted[offset : offset + limit])
        return None if got == expected else f"the page at {offset} has {got!s:.200}, not {expected!s:.200}"

    def problems(self, client, name, given, limit):
        """Yield what is wrong with all pages of the list, and with one that begins between two others."""
        matches, seen = self.matches(given), []
        for offset in [*range(0, len(matches) + 1, limit), limit // 2]:
            found = self.page(client, name, offset, limit)
            seen += [] if offset % limit else found
            if problem := self.page_problem(given, found, offset, limit):
                yield problem
        if sorted(seen) != [row["n"] for row in matches]:
            yield "the pages repeat or skip objects"


def differences(client, name, given, seed, lists):
    """Yield a line for each wrong page of some drawn lists of the class `name`, which has the `given` rows."""
    draw = random.Random(seed)
    for _ in range(lists):
        keys = [(draw.choice(KEYS), draw.choice(["asc", "asc", "desc"]))]
        keys += draw.choice([[], [], [("kind", "desc")], [("n", "asc")]])
        start = draw.randrange(len(given) // 4)
        numbers = draw.choice([None, None, *(range(start, start + size) for size in (0, 8, 40, len(given) // 2))])
        if keys[0] == ("due", "desc"):  # the index misplaces far dates there: see `FAR_DATE`
            keys[0] = ("due", "asc")
        drawn = SortedList(keys, numbers, is_typed=draw.random() < 0.5, is_search=draw.random() < 0.3)
        limit = max(draw.choice([2, 7, 20]), len(drawn.matches(given)) // 6)
        for problem in drawn.problems(client, name, given, limit):
            yield f"{drawn}, {limit} a page: {problem}"
