"""Keyword, hybrid and vector searches: their source code, the objects that they find, and how they are drawn."""

from dataclasses import dataclass
from math import hypot
from typing import Literal

from tests.search.drawn_classes import STOPWORDS, WORDS, Abilities, CaseRandom
from tests.search.plain_answers import Contents, Row, terms_of
from tests.search.program_parts import vector


@dataclass(frozen=True)
class Search:
    kind: Literal["bm25", "hybrid", "near_vector"]
    arguments: Row

    @property
    def uses_vectors(self) -> bool:
        return self.kind == "near_vector" or self.arguments.get("alpha", 0) > 0

    def code(self, **more: object) -> str:
        """Return the call of a builder's method, such as `.with_bm25(query='sea')`."""
        arguments = ", ".join(f"{name}={value!r}" for name, value in (self.arguments | more).items())
        return f".with_{self.kind}({arguments})"

    def preparation(self, contents: Contents) -> str:
        """Return the lines that have to run before the search."""
        is_filled_later = self.uses_vectors and contents.definition["vectorIndexType"] == "hfresh"
        return "wait_for_vectors(other, NAME)\n" if is_filled_later else ""

    def matches(self, where: Row | None, contents: Contents) -> dict[str, Row]:
        """Return the rows that the search finds among those of a filter, by uuid."""
        return {key: row for key, row in contents.matches(where).items() if self._finds(row, contents)}

    def _finds(self, row: Row, contents: Contents) -> bool:
        if self.kind == "near_vector":
            return distance_of(row["n"]) <= self.arguments.get("distance", 2)
        if self.uses_vectors:  # the vector part of a hybrid search matches every object
            return True
        searchable = [name for name, item in contents.properties.items() if item.get("indexSearchable")]
        operator = self.arguments.get("search_operator", {}).get("operator")
        found = [self._words_in(row, name, contents) for name in self.arguments.get("properties", searchable)]
        if operator == "AndCross":
            return any(found) and all(any(each[word] for each in found) for word in found[0])
        return any(each and (all if operator == "And" else any)(each.values()) for each in found)

    def _words_in(self, row: Row, name: str, contents: Contents) -> dict[str, bool]:
        """Return each word of the search, and True if a property has it."""
        item = contents.properties[name]
        words = terms_of(self.arguments["query"], item)
        if item["tokenization"] == "word" and contents.definition["invertedIndexConfig"]["stopwords"]["preset"] == "en":
            words = [word for word in words if word not in STOPWORDS]
        return {word: word in terms_of(row.get(name), item) for word in words}


def distance_of(number: int) -> float:
    """Return the cosine distance of an object from [1, 0]."""
    return 1 - 1 / hypot(*vector(number))


class Searches:
    """Draws searches for a class. Each method returns None if the class can't have such a search."""

    def __init__(self, draw: CaseRandom, definition: Row, size: int, server: Abilities) -> None:
        self.draw = draw
        self.server = server
        self.texts = [item["name"] for item in definition["properties"] if item.get("indexSearchable")]
        index = definition["vectorIndexType"]
        # A larger graph can miss an object, and the results of asynchronous indexing lag.
        self.finds_all_vectors = not server.async_indexing and (index != "hnsw" or size <= 60)

    def any(self) -> Search | None:
        kinds = self.draw.sample([self.keywords, self.hybrid, self.near], 3)
        return next(filter(None, (kind() for kind in kinds)), None)

    def keywords(self, *more_operators: str) -> Search | None:
        draw = self.draw
        if not self.texts:
            return None
        arguments: Row = {"query": self._words() if draw.random() < 0.95 else "the"}
        if draw.random() < 0.7:
            arguments["properties"] = draw.sample(self.texts, draw.randint(1, len(self.texts)))
        if self.server.since("1.31") and draw.random() < 0.25:
            operators = ["And", *more_operators] if self.server.since("1.38") else ["And"]
            arguments["search_operator"] = {"operator": draw.choice(operators)}
        return Search("bm25", arguments)

    def hybrid(self) -> Search | None:
        draw = self.draw
        alphas = [0] * bool(self.texts)
        if self.finds_all_vectors:
            alphas += [1, 0.3, 0.75] if self.texts else [1]
        if not alphas:
            return None
        arguments = {
            "query": self._words(),
            "alpha": draw.choice(alphas),
            "vector": [1.0, draw.choice([0.0, 0.5])],
            "properties": draw.sample(self.texts, min(len(self.texts), 1)),
        }
        return Search("hybrid", arguments)

    def near(self) -> Search | None:
        if not self.finds_all_vectors:
            return None
        # Halfway between two objects, because servers compute with 32 bits.
        distances = sorted(map(distance_of, range(101)))
        index = self.draw.randrange(10, 100)
        distance = round((distances[index] + distances[index + 1]) / 2, 6)
        return Search("near_vector", {"content": [1, 0], "distance": distance})

    def _words(self) -> str:
        first, second = self.draw.sample(WORDS, 2)
        return f"{first} {self.draw.real_value('text') or second}"
