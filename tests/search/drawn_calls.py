"""Draw filters and calls for a class. The shapes that the client has workarounds for come most often."""

from dataclasses import replace
from functools import partial

from tests.search.aggregate_calls import Count
from tests.search.calls import (
    DEFAULT_LIMIT,
    VALUE_KEYS,
    Call,
    CursorWalk,
    Delete,
    DryRun,
    Export,
    Import,
    Iterate,
    KeyWalk,
    OffsetWalk,
    Page,
    Update,
)
from tests.search.drawn_classes import (
    EXPIRY_DATE,
    NUMERIC,
    PLACES,
    STOPWORDS,
    WORDS,
    Abilities,
    CaseRandom,
    draw_row,
    draw_value,
    hiding_date,
)
from tests.search.exact_calls import with_exact
from tests.search.expiry_calls import WAYS_TO_REFILL, Refill
from tests.search.plain_answers import RANGES, Row, Sort, terms_of
from tests.search.program_parts import uid
from tests.search.search_calls import DepthWalk, Groups, Nearby, SearchWalk
from tests.search.searches import Searches

WITH_LENGTH = ("text", "text[]", "int[]")


def type_of(item: Row) -> str:
    return item["dataType"][0]


def has_index(item: Row) -> bool:
    is_searchable = item.get("indexSearchable", type_of(item).startswith("text"))
    return item.get("indexFilterable", True) or is_searchable or item.get("indexRangeFilters", False)


class Filters:
    """Draws filters. A few need an index that the class lacks, so that refusals are compared too."""

    def __init__(self, draw: CaseRandom, definition: Row, size: int, server: Abilities, changed: str | None) -> None:
        self.draw = draw
        self.size = size
        self.server = server
        self.indexes = definition["invertedIndexConfig"]
        self.properties = [item for item in definition["properties"] if item["name"] not in ("mark", EXPIRY_DATE)]
        self.changed = changed
        """The property that the history has changed last. Most filters use it."""

    def any(self) -> Row:
        shapes = [self.condition, self.condition, self.range, self.range, self.null, self.null, self.negation]
        where = self.draw.choice([*shapes, self.tree, self.tree, self.area])()
        return self._maybe_negated(where, 0.4) if where["operator"] == "IsNull" else where

    def risky(self) -> Row:
        """Return a filter by which a plain write can reach objects that it does not mean."""
        where = self.draw.choice([self.area, self.area, self.length, self.length, self.null, self._uuids, self.any])()
        return self._maybe_negated(where, 0.6)

    def _maybe_negated(self, where: Row, chance: float) -> Row:
        if self.server.since("1.33") and self.draw.random() < chance:
            return {"operator": "Not", "operands": [where]}
        return where

    def area(self) -> Row:
        if all(item["name"] != "place" for item in self.properties):
            return self.condition()
        area = {"geoCoordinates": self.draw.choice(PLACES), "distance": {"max": 1000}}
        return {"path": ["place"], "operator": "WithinGeoRange", "valueGeoRange": area}

    def length(self) -> Row:
        has_lengths = any(type_of(item) in WITH_LENGTH and has_index(item) for item in self.properties)
        if not (has_lengths and self.indexes["indexPropertyLength"]):
            return self.null()
        return self._length(self.property(*WITH_LENGTH))

    def _length(self, item: Row) -> Row:
        # Without the null index, an object without a value has no length.
        kinds = ["Equal", "GreaterThan", *(["LessThan", "NotEqual"] if self.indexes["indexNullState"] else [])]
        kind = self.draw.choice(kinds)
        return {"path": [f"len({item['name']})"], "operator": kind, "valueInt": self.draw.randint(1, 4)}

    def _uuids(self) -> Row:
        uuids = [uid(number) for number in self.draw.sample(range(self.size), 2)]
        kind = self.draw.choice(["NotEqual", "ContainsAny", "ContainsNone" if self.server.since("1.33") else "Equal"])
        value = {"valueTextArray": uuids} if kind.startswith("Contains") else {"valueText": uuids[0]}
        return {"path": ["_id"], "operator": kind} | value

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
        item = self.property(*NUMERIC)
        if item["name"] == "n":  # it has no ties and lacks no value, so it shows fewer faults
            item = self.property(*NUMERIC)
        return self._comparison(item, self.draw.choice(list(RANGES)))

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
            return self.area()
        if data_type in WITH_LENGTH and self.indexes["indexPropertyLength"] and draw.random() < 0.4:
            return self._length(item)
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
        return self.draw.choice(changed if changed and self.draw.random() < 0.7 else fitting)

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
            tokens = terms_of(self.draw.real_value("text"), {"tokenization": item.get("tokenization", "word")})
            return self.draw.choice([token for token in tokens if token not in STOPWORDS] or WORDS)
        return draw_value(self.draw, type_of(item).removesuffix("[]"))


class Calls:
    """Draws calls for a class as it is at one point of its history."""

    def __init__(self, draw: CaseRandom, definition: Row, size: int, server: Abilities, changed: str | None) -> None:
        self.draw = draw
        self.definition = definition
        self.size = size
        self.server = server
        self.filters = Filters(draw, definition, size, server, changed)
        self.searches = Searches(draw, definition, size, server)
        self.fits_one_answer = 2 * size + 10 < server.maximum_results

    def read(self) -> Call:
        call = self._reader() if self.server.mostly_exact else self._any_read()
        return self._maybe_exact(self._maybe_typed(call) if hiding_date(self.definition) else call)

    def _maybe_typed(self, call: Call) -> Call:
        """By name, a page of only expired objects has no last key, and a server's groups follow their first hit."""
        if self.draw.random() < 0.05:
            return CursorWalk(way="typed", returned=self._returned(), limit=self.draw.choice([3, 5, 15]))
        needs_rule = isinstance(call, Groups | KeyWalk)
        return replace(call, way="typed") if not call.writes and (needs_rule or self.draw.random() < 0.7) else call

    def write(self, *, may_fail: bool = False) -> Call:
        return self._maybe_exact(self._any_write(may_fail=may_fail))

    def _maybe_exact(self, call: Call) -> Call:
        return with_exact(call, self.filters) if self.server.mostly_exact or self.draw.random() < 0.3 else call

    def _any_read(self) -> Call:
        weights = {self._page: 8, self._offset_walk: 4, self._key_walk: 1, self._count: 5, self._reader: 6}
        weights |= {self._dry_run: 4, self._facets: 1}
        searches = {self._depth_walk: 3, self._search_walk: 1, self._groups: 1.5, self._nearby: 1}
        factor = 50 if self.server.mostly_searches else 1
        weights |= {kind: weight * factor for kind, weight in searches.items()}
        return self.draw.choices(list(weights), list(weights.values()))[0]() or self._page()

    def _any_write(self, *, may_fail: bool) -> Call:
        draw = self.draw
        mark = {"mark": draw.randrange(10**9)}
        if hiding_date(self.definition) and not may_fail and draw.random() < 0.45:
            numbers = draw.sample(range(self.size + 2), 8)
            rows = [draw_row(draw, number, self.definition, 0.3) | mark for number in numbers]
            return Refill(rows=rows, if_exists=draw.choice(WAYS_TO_REFILL))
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
            numbers = self._names(*NUMERIC)
            names = [draw.choice(numbers + [name for name in numbers if name != "n"] * 2)]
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

    def _depth_walk(self) -> Call | None:
        draw = self.draw
        search = draw.choice([self.searches.keywords, self.searches.hybrid])()
        if search is None:
            return None
        if search.kind == "hybrid":
            fusion = draw.choice(["rankedFusion", "relativeScoreFusion"])
            search = replace(search, arguments=search.arguments | {"fusion_type": fusion})
        # If the ranking ends among equal scores, 1.24 chooses among those objects at random.
        depths = [1000, 1000, self.size // 3, self.size * 2 // 3] if self.server.since("1.30") else [1000]
        return DepthWalk(
            **self._query(),
            returned=self._returned(),
            search=search,
            depth=min(draw.choice(depths), self.server.maximum_results),
            pages=draw.randint(2, 5),
            group=draw.choice([None, *(name for name in self._names("int") if name != "n")]),
        )

    def _search_walk(self) -> Call | None:
        search = self.searches.keywords()
        pages = self.draw.randint(2, 5)
        return search and SearchWalk(**self._query(), returned=self._returned(), search=search, pages=pages)

    def _groups(self) -> Call | None:
        if not self.fits_one_answer:
            return None
        search = self.searches.any() if self.server.since("1.30") else self.searches.near()  # 1.24 groups no others
        if search and search.kind == "near_vector":  # a distance applies only to the first hit of each group
            search = replace(search, arguments={"content": search.arguments["content"]})
        group = self.draw.choice(self._names(*VALUE_KEYS) + self._names("text") * 2)
        return search and Groups(**self._query(), search=search, group=group)

    def _nearby(self) -> Call | None:
        search = self.searches.near() if self.fits_one_answer else None
        is_boosted = self.server.since("1.38") and self.draw.random() < 0.3
        boost = {"path": ["n"], "operator": "LessThan", "valueInt": self.size // 2} if is_boosted else None
        return search and Nearby(**self._query(), returned=self._returned(), search=search, boost=boost)

    def _key_walk(self) -> Call:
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
        if draw.random() < 0.35:
            kinds = [partial(self.searches.keywords, "AndCross"), self.searches.near]
            query["search"] = draw.choice([*kinds, self.searches.hybrid] if self.fits_one_answer else kinds)()
        chance = draw.random()
        if chance < 0.2:
            query |= {"group": draw.choice(self._names("int")), "most_groups": draw.choice([None, None, 3])}
        elif chance < 0.35:
            query["measured"] = draw.choice(self._names("int", "number"))
        elif chance < 0.45 and self._names("text"):
            query["frequent"] = draw.choice(self._names("text"))
        return Count(**query)

    def _facets(self) -> Call | None:
        """Return the most frequent texts of all objects, which servers read in another way than those of a filter."""
        names = self._names("text")
        return Count(way=self._query()["way"], frequent=self.draw.choice(names)) if names else None

    def _dry_run(self) -> Call | None:
        return DryRun(where=self.filters.risky()) if self.fits_one_answer else None

    def _reader(self) -> Call:
        draw = self.draw
        where = draw.choice([None, self.filters.range(), self.filters.range(), self.filters.any(), self.filters.any()])
        options: Row = {"batch_size": draw.choice([self.size // 6 + 2, self.size // 6 + 2, self.size // 3, 1000])}
        if draw.random() < 0.4:
            names = [item["name"] for item in self.definition["properties"]]
            options["properties"] = draw.sample(names, draw.randint(1, 3))
        has_vectors = draw.random() < 0.3
        if draw.random() < 0.5:
            return Iterate(where=where, options=options | ({"include": ["vector"]} if has_vectors else {}))
        return Export(where=where, options=options | {"vectors": has_vectors, "parallel": draw.choice([1, 4])})
