"""Each clause of a query: how to draw its arguments, and what they mean.

To cover a new clause, add a method of the same name to `Draft`, and list it in the tables below. The method notes the
clause's meaning in an attribute, and a rule in `clause_rules.py` checks that meaning.
"""

import base64
from collections.abc import Callable
from dataclasses import dataclass
from functools import partialmethod

from tests.search.modules import embedding
from tests.server.clauses.offers import SELLERS, SERVER_NAMES, SIZE, VECTOR_NAMES, WORDS, draw_vector
from tests.support.definitions import cosine_distance
from weaviate import boost

MEDIA_SEARCHES = [f"with_near_{kind}" for kind in ("audio", "depth", "image", "imu", "thermal", "video")]
VECTOR_SEARCHES = ["with_near_vector", "with_near_vectors", "with_near_object", "with_near_text", *MEDIA_SEARCHES]
SEARCHES = ["with_bm25", "with_hybrid", *VECTOR_SEARCHES]

SHARED_CLAUSES = ["with_where", "and_where", "with_limit", "with_argument", "with_tenant"]
GET_CLAUSES = [
    *SHARED_CLAUSES,
    "with_additional",
    "with_after",
    "with_alias",
    "with_all_properties",
    "with_autocut",
    "with_boost",
    "with_consistency_level",
    "with_generate",
    "with_group_by",
    "with_mmr",
    "with_offset",
    "with_rerank",
    "with_sort",
]
AGGREGATE_CLAUSES = [*SHARED_CLAUSES, "with_fields", "with_group_by_filter", "with_meta_count", "with_object_limit"]

GROUPS = 3
WEIGHTS = {"front": 1, "back": 3}


@dataclass
class Clause:
    """A call of a method, with the arguments for a typed query, and those for a query with strings and dicts."""

    method: str
    typed: tuple
    plain: tuple
    keywords: dict

    def __str__(self):
        arguments = [repr(getattr(value, "content", value)) for value in self.typed]
        arguments += [f"{name}={value!r}" for name, value in self.keywords.items()]
        return f".{self.method}({', '.join(arguments)})"


@dataclass
class Filter:
    typed: object
    matches: Callable
    needs_index: bool = False


def comparisons(draw, shelf):
    """Return the filters that a boost accepts."""
    model = shelf.model
    number = draw.randrange(SIZE // 2)
    topic = draw.choice(list(shelf.offers.values())).topic_name
    word = draw.choice(WORDS)
    uuid = draw.choice(list(shelf.offers))
    return [
        Filter(model.stock > number, lambda offer: offer.stock > number),
        Filter(model.price < 70.0, lambda offer: offer.price is not None and offer.price < 70),
        Filter(model.topic_name == topic, lambda offer: offer.topic_name == topic),
        Filter(model.topic_name != topic, lambda offer: offer.topic_name != topic),
        Filter((model.stock > 3) & ~(model.stock > 20), lambda offer: 3 < offer.stock <= 20),
        Filter(model.headline.has_words(word), lambda offer: word in offer.headline, needs_index=True),
        Filter(model.uuid == uuid, lambda offer: offer.uuid == uuid, needs_index=True),
        Filter(model.tags.length > 1, lambda offer: len(offer.tags) > 1, needs_index=True),
        Filter(shelf.seller.uuid == SELLERS["ada"], lambda offer: offer.seller == "ada", needs_index=True),
    ]


def all_filters(draw, shelf):
    model = shelf.model
    uuids = draw.sample(list(shelf.offers), 12)
    other = shelf.offers[uuids[0]]
    return [
        *comparisons(draw, shelf),
        Filter(model.made_at <= other.made_at, lambda offer: offer.made_at <= other.made_at),
        Filter(model.serial >= other.serial, lambda offer: offer.serial >= other.serial),
        Filter(model.headline.like("ti*"), lambda offer: "tide" in offer.headline),
        Filter(model.price.is_null(), lambda offer: offer.price is None),
        Filter(model.tags.contains_any(["red"]), lambda offer: "red" in offer.tags),
        Filter(model.uuid.contains_any(uuids), lambda offer: offer.uuid in uuids),
    ]


class Draft:
    """A drawn query. `clauses` has its calls, and the other attributes say what the calls mean."""

    def __init__(self, draw, shelf, methods):
        self.draw = draw
        self.shelf = shelf
        self.model = shelf.model
        self.target = draw.choice(VECTOR_NAMES) if shelf.tenant else None
        self.client_tenant = shelf.tenant
        self.clauses = []
        self.filters = []
        self.sort_keys = []
        self.keyword = self.depth = None
        self.minimum_match = 1
        self.weights = {}
        self.vector = self.max_distance = None
        self.searched_vectors = [self.target]
        self.limit = self.object_limit = self.mmr_limit = self.cursor = None
        self.offset = 0
        self.group = self.boost_filter = self.additional = None
        self.has_grouped_task = self.shows_prompt = False
        for method in methods:
            getattr(self, method)()

    def __str__(self):
        return f"{self.shelf.name}{''.join(map(str, self.clauses))}"

    def has(self, *methods):
        """Return True if the query has any of these clauses."""
        return any(clause.method in methods for clause in self.clauses)

    @property
    def searches(self):
        return [clause.method for clause in self.clauses if clause.method in SEARCHES]

    def distance(self, offer):
        """Return the distance of an object in the vector search. The distances of several vectors add up."""
        return sum(
            self.weights.get(name, 1) * cosine_distance(self.vector, offer.vectors[name])
            for name in self.searched_vectors
        )

    def _add(self, method, *typed, plain=None, **keywords):
        given = {name: value for name, value in keywords.items() if value is not None}
        self.clauses.append(Clause(method, typed, plain or typed, given))

    def _any_spelling(self, name):
        """Return a property as an expression, by its Python name, or by its name on the server."""
        return self.draw.choice([getattr(self.model, name), name, SERVER_NAMES[name]])

    # Filters

    def with_where(self):
        if self.filters:  # a query that has a filter refuses with_where
            self.and_where()
            return
        where = self.draw.choice(all_filters(self.draw, self.shelf))
        self.filters = [where]
        self._add("with_where", where.typed, plain=[where.typed.content])

    def and_where(self):
        where = self.draw.choice(all_filters(self.draw, self.shelf))
        self.filters.append(where)
        self._add("and_where", where.typed, plain=[where.typed.content])

    def with_tenant(self):
        self.client_tenant = self.draw.choice([None, "north", "south"])
        self._add("with_tenant", self.shelf.tenant)

    # Searches

    def with_bm25(self):
        self.keyword, self.minimum_match, operator = self._draw_words()
        depth = self._draw_depth()
        properties = [self._any_spelling("headline")]
        self._add("with_bm25", self.keyword, properties, plain=[self.keyword, ["title"]], depth=depth, **operator)

    def with_hybrid(self):
        text, _, operator = self._draw_words()
        vector = draw_vector(self.draw)
        depth = self._draw_depth()
        targets = {"weights": WEIGHTS} if self.target and depth else {"target": self.target}
        self._add("with_hybrid", text, alpha=0.45, vector=vector, depth=depth, **targets, **operator)

    def _draw_words(self):
        """Return the text of a search, how many of its words must match, and the keywords that say so."""
        choices = [(1, 1, {}), (2, 2, {"search_operator": "And"}), (3, 2, {"minimum_match": 2})]
        count, needed, operator = self.draw.choice(choices)
        return " ".join(self.draw.sample(WORDS, count)), needed, operator

    def _draw_combination(self):
        """Return the keywords that add up the distances of all named vectors."""
        self.searched_vectors = VECTOR_NAMES
        self.weights = self.draw.choice([{}, WEIGHTS])
        return {"weights": self.weights} if self.weights else {"combine": "sum"}

    def _draw_depth(self):
        depth = self.draw.choice([None, None, None, 7, 1000])
        self.depth = depth or self.depth
        return depth

    def with_near_vector(self):
        self.vector = draw_vector(self.draw)
        if self.target and self.draw.random() < 0.5:
            keywords = {"target": VECTOR_NAMES, **self._draw_combination()}
        else:
            self.max_distance = self.draw.choice([None, 0.9])
            keywords = {"target": self.target, "distance": self.max_distance}
        self._add("with_near_vector", self.vector, **keywords, depth=self._draw_depth())

    def with_near_vectors(self):
        self.vector = draw_vector(self.draw)
        vectors = dict.fromkeys(VECTOR_NAMES, self.vector)
        self._add("with_near_vectors", vectors, **self._draw_combination(), depth=self._draw_depth())

    def with_near_object(self):
        offer = self.draw.choice(list(self.shelf.offers.values()))
        self.vector = offer.vectors[self.target]
        depth = self._draw_depth()
        self._add("with_near_object", self.model.ref(offer.uuid), plain=[offer.uuid], target=self.target, depth=depth)

    def with_near_text(self):
        word = self.draw.choice(WORDS)
        self.vector = embedding(word)
        self._add("with_near_text", word, depth=self._draw_depth())

    def _with_media(self, method):
        content = base64.b64encode(self.draw.randbytes(6)).decode()
        self.vector = embedding(content)
        self._add(method, content, encode=False)

    with_near_audio = partialmethod(_with_media, "with_near_audio")
    with_near_depth = partialmethod(_with_media, "with_near_depth")
    with_near_image = partialmethod(_with_media, "with_near_image")
    with_near_imu = partialmethod(_with_media, "with_near_imu")
    with_near_thermal = partialmethod(_with_media, "with_near_thermal")
    with_near_video = partialmethod(_with_media, "with_near_video")

    # Pages

    def with_limit(self):
        self.limit = self.draw.choice([3, 8, 100])
        self._add("with_limit", self.limit)

    def with_argument(self):
        self.limit = 5
        self._add("with_argument", "limit", self.limit)

    def with_offset(self):
        self.offset = self.draw.choice([0, 2, 5])
        self._add("with_offset", self.offset)

    def with_after(self):
        self.cursor = self.draw.choice(list(self.shelf.offers))
        self._add("with_after", self.cursor)

    # Order and groups

    def with_sort(self):
        with_ties = [["topic_name", "stock"], ["made_at", "stock"], ["serial", "stock"]]
        for name in self.draw.choice([["stock"], ["price"], ["ends_at"], *with_ties]):
            order = self.draw.choice(["asc", "desc"])
            self.sort_keys.append((name, order))
            key = getattr(self.model, name)
            typed = key.asc() if order == "asc" else key.desc()
            self._add("with_sort", typed, plain=[{"path": [SERVER_NAMES[name]], "order": order}])

    def with_boost(self):
        """Draw a boost whose weight outdoes the search: by a filter, or by the stock."""
        if self.draw.random() < 0.7:
            self.boost_filter = self.draw.choice(comparisons(self.draw, self.shelf))
            where = self.boost_filter.typed
            plain = {"conditions": [{"filter": where}]}
            self._add("with_boost", boost.filter(where), plain=[plain], weight=0.9)
        else:
            plain = {"conditions": [{"propertyValue": {"property": "itemCount"}}]}
            self._add("with_boost", boost.property_value(self.model.stock), plain=[plain], weight=1.0)

    def with_autocut(self):
        self._add("with_autocut", 1)

    def with_mmr(self):
        self.mmr_limit = self.draw.choice([2, 3])
        self._add("with_mmr", self.mmr_limit)

    def with_rerank(self):
        self._add("with_rerank", self.model.headline, "long", plain=["title", "long"])

    def with_group_by(self):
        self.group = "topic_name"
        self._add("with_group_by", [self._any_spelling(self.group)], GROUPS, 2, plain=[["topicName"], GROUPS, 2])

    # Other values in the rows

    def with_all_properties(self):
        self._add("with_all_properties")

    def with_additional(self):
        if self.draw.random() < 0.5:
            self.additional = "distance"
            self._add("with_additional", self.model.additional.distance, plain=["distance"])
        elif self.target:
            self.additional = "named vector"
            typed = self.model.additional.vectors(self.target)
            self._add("with_additional", typed, plain=[{"vectors": [self.target]}])
        else:
            self.additional = "vector"
            self._add("with_additional", self.model.additional.vector, plain=["vector"])

    def with_generate(self):
        self.has_grouped_task = self.draw.random() < 0.5
        if self.has_grouped_task:
            properties = [self._any_spelling("topic_name")]
            self._add("with_generate", None, "Sum up", properties, plain=[None, "Sum up", ["topicName"]])
        else:
            self.shows_prompt = self.draw.random() < 0.5
            self._add("with_generate", "About {topicName}", metadata=self.shows_prompt, debug=self.shows_prompt)

    # Clauses that must not change the rows

    def with_alias(self):
        self._add("with_alias", self.draw.choice(["mine", "Seller"]))

    def with_consistency_level(self):
        self._add("with_consistency_level", self.draw.choice(["ONE", "ALL"]))

    # Only in aggregates

    def with_fields(self):
        self._add("with_fields", self.model.topic_name.agg.top_occurrences(9))

    def with_meta_count(self):
        self._add("with_meta_count")

    def with_group_by_filter(self):
        self.group = self.draw.choice(["topic_name", "is_open"])
        self._add("with_group_by_filter", [self._any_spelling(self.group)])

    def with_object_limit(self):
        self.object_limit = self.draw.choice([3, 8])
        self._add("with_object_limit", self.object_limit)
