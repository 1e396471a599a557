"""Draw filters and calls for a class. The shapes that the client has workarounds for come most often."""

from __future__ import annotations

from typing import TYPE_CHECKING

from tests.search.calls import (
    DEFAULT_LIMIT,
    VALUE_KEYS,
    Count,
    Delete,
    Export,
    Import,
    Iterate,
    KeyWalk,
    OffsetWalk,
    Page,
    Update,
    distance_of,
)
from tests.search.drawn_classes import EXPIRY_DATE, NUMERIC, PLACES, WORDS, draw_row, draw_value
from tests.search.exact_calls import with_exact
from tests.search.hybrid_calls import draw_hybrid_walk
from tests.search.plain_answers import RANGES
from tests.search.program_parts import uid

if TYPE_CHECKING:
    from random import Random

    from tests.search.calls import Call
    from tests.search.drawn_classes import Abilities
    from tests.search.plain_answers import Row, Sort


def type_of(item: Row) -> str:
    return item["dataType"][0]


def has_index(item: Row) -> bool:
    is_searchable = item.get("indexSearchable", type_of(item).startswith("text"))
    return item.get("indexFilterable", True) or is_searchable or item.get("indexRangeFilters", False)


class Filters:
    """Draws filters. A few need an index that the class lacks, so that refusals are compared too."""

    def __init__(self, draw: Random, definition: Row, size: int, server: Abilities, changed: str | None) -> None:
        self.draw = draw
        self.size = size
        self.server = server
        self.indexes = definition["invertedIndexConfig"]
        self.properties = [item for item in definition["properties"] if item["name"] not in ("mark", EXPIRY_DATE)]
        self.changed = changed
        """The property that the history has changed last. Half of the filters use it."""

    def any(self) -> Row:
        shapes = [self.condition, self.condition, self.range, self.range, self.null, self.null, self.negation]
        return self.draw.choice([*shapes, self.tree, self.tree])()

    def tree(self, depth: int = 2) -> Row:
        draw = self.draw
        if depth == 0 or (depth == 1 and draw.random() < 0.7):
            return draw.choice([self.condition, self.condition, self.null, self.range])()
        kind = draw.choice(["And", "Or", "Not"] if self.server.since("1.33") else ["And", "Or"])
        count = 1 if kind == "Not" else draw.choice([1, 2, 2, 2, 3])
        return {"operator": kind, "operands": [self.tree(depth - 1) for _ in range(count)]}

    def negation(self) -> Row:
        if self.server.since("1.33") and self.draw.random() < 0.4:
            return {"operator": "Not", "operands": [self.draw.choice([self.condition, self.null])()]}
        return self._comparison(self.property(*VALUE_KEYS), "NotEqual")

    def range(self) -> Row:
        return self._comparison(self.property(*NUMERIC), self.draw.choice(list(RANGES)))

    def null(self) -> Row:
        if not self.indexes["indexNullState"] and self.draw.random() < 0.95:
            return self.condition()
        item = self.property(*VALUE_KEYS, "text[]", "int[]")
        return {"path": [item["name"]], "operator": "IsNull", "valueBoolean": self.draw.random() < 0.8}

    def condition(self) -> Row:
        draw = self.draw
        if draw.random() < 0.06:
            return self._metadata()
        item = self.property()
        data_type = type_of(item)
        if data_type == "geoCoordinates":
            area = {"geoCoordinates": draw.choice(PLACES), "distance": {"max": 1000}}
            return {"path": [item["name"]], "operator": "WithinGeoRange", "valueGeoRange": area}
        has_length = data_type == "text" or data_type.endswith("[]")
        if has_length and self.indexes["indexPropertyLength"] and draw.random() < 0.4:
            # Without the null index, an object without a value has no length.
            kinds = ["Equal", "GreaterThan", "LessThan"] if self.indexes["indexNullState"] else ["Equal", "GreaterThan"]
            return {"path": [f"len({item['name']})"], "operator": draw.choice(kinds), "valueInt": draw.randint(1, 4)}
        kinds = ["Equal", "Equal", "NotEqual", "ContainsAny", "ContainsAll"]
        if self.server.since("1.33"):
            kinds.append("ContainsNone")
        if data_type.startswith("text") and item.get("tokenization") != "trigram":
            kinds += ["Like", "Like", "GreaterThan"]
        if data_type == "int[]":
            kinds += RANGES
        return self._comparison(item, draw.choice(kinds))

    def property(self, *data_types: str) -> Row:
        """Return a property of one of these types, or of any type."""
        fitting = [item for item in self.properties if not data_types or type_of(item) in data_types]
        if self.draw.random() < 0.97:
            fitting = [item for item in fitting if has_index(item)]
        changed = [item for item in fitting if item["name"] == self.changed]
        return self.draw.choice(changed if changed and self.draw.random() < 0.5 else fitting)

    def _metadata(self) -> Row:
        draw = self.draw
        if self.indexes["indexTimestamps"] and draw.random() < 0.6:
            return {"path": ["_creationTimeUnix"], "operator": draw.choice(list(RANGES)), "valueText": "1500000000000"}
        kind = draw.choice(["Equal", "NotEqual", "GreaterThan"])
        return {"path": ["_id"], "operator": kind, "valueText": uid(draw.randrange(self.size))}

    def _comparison(self, item: Row, kind: str) -> Row:
        key = VALUE_KEYS[type_of(item).removesuffix("[]")]
        where = {"path": [item["name"]], "operator": kind}
        if kind == "Like":
            return where | {key: self.draw.choice(["s*", "*e*", "sea?"])}
        if kind.startswith("Contains"):
            return where | {f"{key}Array": [self._value(item), self._value(item)]}
        return where | {key: self._value(item)}

    def _value(self, item: Row) -> object:
        """A text is one token, because servers compare each token of a longer one by itself."""
        if item["name"] == "n":
            return self.draw.randrange(self.size)
        if item.get("tokenization") == "trigram":
            return self.draw.choice(["sea", "eal", "Tid", "afe"])
        if type_of(item).startswith("text"):
            return self.draw.choice(WORDS)
        return draw_value(self.draw, type_of(item).removesuffix("[]"))


class Calls:
    """Draws calls for a class as it is at one point of its history."""

    def __init__(self, draw: Random, definition: Row, size: int, server: Abilities, changed: str | None) -> None:
        self.draw = draw
        self.definition = definition
        self.size = size
        self.server = server
        self.filters = Filters(draw, definition, size, server, changed)

    def read(self) -> Call:
        return self._maybe_exact(self._reader() if self.server.mostly_exact else self._any_read())

    def write(self, *, may_fail: bool = False) -> Call:
        return self._maybe_exact(self._any_write(may_fail=may_fail))

    def _maybe_exact(self, call: Call) -> Call:
        return with_exact(call, self.filters) if self.server.mostly_exact or self.draw.random() < 0.3 else call

    def _any_read(self) -> Call:
        weights = {self._page: 8, self._offset_walk: 4, self._key_walk: 1, self._count: 5, self._reader: 3}
        weights[self._hybrid_walk] = 200 if self.server.mostly_hybrid else 2
        return self.draw.choices(list(weights), list(weights.values()))[0]()

    def _any_write(self, *, may_fail: bool) -> Call:
        draw = self.draw
        mark = {"mark": draw.randrange(10**9)}
        chance = draw.random()
        if chance < 0.4:
            return Delete(where=self.filters.any(), repeats=draw.random() < 0.4, may_fail=may_fail)
        if chance < 0.75 and self.size <= 60:  # each object takes a request
            item = self.filters.property()
            changes = {} if item["name"] == "n" else {item["name"]: draw_value(draw, type_of(item))}
            return Update(where=self.filters.any(), changes=changes | mark, may_fail=may_fail)
        numbers = draw.sample(range(self.size * 2), min(self.size, 20))
        rows = [draw_row(draw, number, self.definition, 0.15) | mark for number in numbers]
        return Import(rows=rows, if_exists=draw.choice(["replace", "skip"]), may_fail=may_fail)

    def _query(self) -> Row:
        """Return the arguments that all queries have."""
        where = self.filters.any() if self.draw.random() < 0.75 else None
        return {"where": where, "way": self.draw.choice(["built", "built", "built", "raw"])}

    def _names(self, *data_types: str) -> list[str]:
        properties = self.definition["properties"]
        return [item["name"] for item in properties if type_of(item) in data_types and item["name"] != "mark"]

    def _sort(self, where: Row | None) -> Sort:
        draw = self.draw
        filtered = (where or {}).get("path", [""])[0]
        chance = draw.random()
        if chance < 0.15:
            names = []
        elif chance < 0.4 and filtered in self._names(*NUMERIC):
            names = [filtered]
        elif chance < 0.8:
            names = [draw.choice(self._names(*NUMERIC))]
        else:
            names = draw.sample([*self._names(*VALUE_KEYS), "_id", "_creationTimeUnix"], draw.randint(1, 2))
        return tuple((name, draw.choice(["asc", "desc"])) for name in names)

    def _returned(self) -> tuple[str, ...]:
        return self.draw.choice([(), ("n",), tuple(self._names(*VALUE_KEYS)), tuple(self._names(*VALUE_KEYS))])

    def _page(self) -> Call:
        draw = self.draw
        query = self._query()
        limit = draw.choice([None, 1, 3, 5, 10, 30])
        if self.server.maximum_results < DEFAULT_LIMIT:  # servers refuse their own default then
            limit = limit or 20
        offset = draw.choice([None, None, None, 0, 3, -2, -7])
        return Page(**query, sort=self._sort(query["where"]), returned=self._returned(), limit=limit, offset=offset)

    def _offset_walk(self) -> Call:
        query = self._query()
        sort = self._sort(query["where"]) if self.draw.random() < 0.7 else ()
        return OffsetWalk(**query, sort=sort, returned=self._returned(), pages=self.draw.randint(2, 5))

    def _hybrid_walk(self) -> Call:
        return draw_hybrid_walk(self, self._query(), self._returned()) or self._offset_walk()

    def _key_walk(self) -> Call:
        if "objectTtlConfig" in self.definition:  # a page of only expired objects has no last key
            return self._offset_walk()
        where = self.filters.range()
        name = where["path"][0]
        if name != "n":
            where["operator"] = where["operator"].removesuffix("Equal") + "Equal"
        order = "asc" if where["operator"].startswith("Greater") else "desc"
        return KeyWalk(where=where, sort=((name, order),), returned=(name,), pages=self.draw.randint(2, 5))

    def _count(self) -> Call:
        draw = self.draw
        query = self._query()
        if draw.random() < 0.35:
            query["where"] = self.filters.negation()
        if draw.random() < 0.3:
            query |= self._search()
        groups = [name for name in self._names("int") if name != "n"]
        chance = draw.random()
        if chance < 0.15 and groups:
            query["group"] = draw.choice(groups)
        elif chance < 0.3:
            query["measured"] = draw.choice(self._names("int", "number"))
        return Count(**query)

    def _search(self) -> Row:
        draw = self.draw
        texts = [item for item in self.filters.properties if item.get("indexSearchable")]
        if texts and draw.random() < 0.6:
            return {"keywords": (draw.choice(texts)["name"], " ".join(draw.sample(WORDS, 2)))}
        if self.definition["vectorIndexType"] == "hfresh" or self.server.async_indexing:  # their results lag
            return {}
        # Halfway between two objects, because servers compute with 32 bits.
        distances = sorted(map(distance_of, range(101)))
        index = draw.randrange(10, 100)
        if self.definition["vectorIndexType"] == "hnsw" and self.size > 60:  # a larger graph can miss an object
            return {}
        return {"distance": round((distances[index] + distances[index + 1]) / 2, 6)}

    def _reader(self) -> Call:
        draw = self.draw
        where = draw.choice([None, self.filters.range(), self.filters.range(), self.filters.any(), self.filters.any()])
        options: Row = {"batch_size": draw.choice([self.size // 8 + 2, self.size // 3, 1000])}
        has_vectors = draw.random() < 0.3
        if draw.random() < 0.5:
            return Iterate(where=where, options=options | ({"include": ["vector"]} if has_vectors else {}))
        return Export(where=where, options=options | {"vectors": has_vectors, "parallel": draw.choice([1, 4])})
