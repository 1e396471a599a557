"""Keyword search (BM25). As on the server, each property is scored separately, and the scores are added."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from collections.abc import Set as AbstractSet
from contextlib import suppress
from dataclasses import dataclass
from functools import cached_property
from heapq import nsmallest
from math import log
from typing import TYPE_CHECKING

from weaviate._core.server_faults import BLANK_TEXT
from weaviate._core.tokenization import Analyzer
from weaviate.local.exchange import Refusal
from weaviate.local.storage.collection import Collection
from weaviate.local.storage.columns import float32s
from weaviate.local.storage.partition import FEW, Partition, TextIndex
from weaviate.local.storage.store import Store

if TYPE_CHECKING:
    import numpy as np
    from numpy.typing import NDArray


@dataclass(frozen=True, slots=True)
class Keywords:
    """A keyword search: the text, the weights of the properties, and how many words must match."""

    text: str
    weights: Mapping[str, float]
    operator: str = "Or"
    minimum: int = 1


@dataclass(frozen=True, slots=True)
class TokenizedQuery:
    """A group of searched properties with the same tokenization and stopwords, and the query's token counts for it."""

    indexes: Sequence[TextIndex]
    words: Mapping[str, int]


def keywords(
    collection: Collection, text: str, properties: Sequence[str], operator: Mapping[str, object] | None
) -> Keywords:
    """Validate the arguments of a keyword search, and return them. A property may have a weight, as in `title^2`."""
    weights = dict(map(_weighted, properties)) or dict.fromkeys(collection.searchable, 1.0)
    if not weights:
        raise Refusal(f"class '{collection.name}' has no property with indexSearchable")
    for name in weights:
        collection.require_property(name)
        if name not in collection.searchable:
            raise Refusal(f"keyword search in '{name}' needs an index: set indexSearchable of the property to true")
    if operator is None:
        return Keywords(text, weights)
    if operator.get("operator") is None:
        raise Refusal("the search operator needs an operator: And or Or")
    minimum = operator.get("minimumOrTokensMatch")
    return Keywords(text, weights, str(operator["operator"]), minimum if isinstance(minimum, int) else 1)


def _weighted(given: str) -> tuple[str, float]:
    """Split `title^2` into name and weight. The default weight is 1."""
    name, *weights = given.split("^")
    try:
        return name, float(weights[0]) if weights else 1.0
    except ValueError:
        raise Refusal(f"the weight in '{given}' must be a number, as in '{name}^2'") from None


class Ranking:
    """Computes the BM25 scores of one keyword search for the documents of one partition."""

    def __init__(self, wanted: Keywords, collection: Collection, partition: Partition) -> None:
        self.wanted = wanted
        self.collection = collection
        self.partition = partition
        settings: Mapping[str, float] = collection.document["invertedIndexConfig"]["bm25"]
        self.k1 = settings.get("k1") or 0.0
        self.b = settings.get("b") or 0.0

    def best(self, limit: int, allowed: AbstractSet[int] | None = None) -> list[tuple[int, float]]:
        """Return up to `limit` (document number, float32 score) pairs, best first. Ties stay in insertion order.

        `allowed` restricts the results to these document numbers.
        """
        if len(self.partition.documents) > FEW:
            with suppress(ImportError):
                return _best_with_numpy(self, limit, allowed)
        scores = self.scores(allowed)
        singles = zip(scores, float32s(list(scores.values())), strict=True)
        return nsmallest(limit, singles, key=lambda pair: (-pair[1], pair[0]))

    def scores(self, allowed: AbstractSet[int] | None) -> dict[int, float]:
        """Return the score of every allowed document that matches. A filter does not change the scores."""
        scores: dict[int, float] = {}
        for query in self.queries:
            for index in query.indexes:
                kept, lengths = self.with_enough_words(query, index, allowed), index.lengths
                shortest, growth = self.length_terms(index)
                for word in query.words:
                    weight = self.weight(query, index, word)
                    for document, frequency in zip(*index.postings(word), strict=True):
                        if kept is None or document in kept:
                            score = weight * frequency / (frequency + shortest + growth * lengths[document])
                            scores[document] = scores.get(document, 0.0) + score
        return scores

    @cached_property
    def queries(self) -> list[TokenizedQuery]:
        """The tokenized query, once for each group of searched properties with the same tokenization and stopwords."""
        alike: dict[tuple[Analyzer, frozenset[str]], list[TextIndex]] = {}
        for name in self.wanted.weights:
            analyzer = Analyzer.of(self.collection.searchable[name])
            index = self.partition.text_index(name, analyzer)
            alike.setdefault((analyzer, self.collection.stopwords(name)), []).append(index)
        if self.wanted.operator == "AndCross" and len(alike) > 1:
            raise Refusal("the operator AndCross needs properties with the same tokenization")
        return [TokenizedQuery(indexes, self.words(*key)) for key, indexes in alike.items()]

    def note_faults(self, store: Store) -> None:
        """Note each property in which a real server could miss matches of this search."""
        for query in self.queries:
            for index in query.indexes:
                if index.blanks and any(index.postings(word).documents for word in query.words):
                    store.note_fault(BLANK_TEXT, self.collection.name, index.name)

    def words(self, analyzer: Analyzer, stopwords: frozenset[str]) -> Counter[str]:
        """Tokenize the query text, and count each token that is not a stopword."""
        return Counter(token for token in analyzer.tokens(self.wanted.text) if token and token not in stopwords)

    def rarity(self, query: TokenizedQuery, word: str) -> float:
        """Return a word's inverse document frequency (IDF).

        The number of objects with the word is counted per property, and averaged over the properties where it occurs.
        """
        counts = [count for index in query.indexes if (count := len(index.postings(word).documents))]
        # The server divides integers, so the mean is rounded down:
        # https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/inverted/bm25_searcher_block.go#L202
        frequency = sum(counts) // len(counts) if counts else 0
        return log(1 + (len(self.partition.documents) - frequency + 0.5) / (frequency + 0.5))

    def weight(self, query: TokenizedQuery, index: TextIndex, word: str) -> float:
        """Return a word's BM25 weight in one property: IDF * count in the query * weight of the property."""
        return self.rarity(query, word) * query.words[word] * self.wanted.weights[index.name]

    def length_terms(self, index: TextIndex) -> tuple[float, float]:
        """Return the two terms of BM25's length normalization: `k1 * (1 - b)` and `k1 * b / average_length`."""
        average = self.average_length(index)
        return self.k1 * (1 - self.b), self.k1 * self.b / average if average else 0.0

    def average_length(self, index: TextIndex) -> float:
        """Return the mean length of a property's texts. Deleted texts count, as on the server."""
        # The server's scores depend on texts that were replaced or deleted:
        # "changed texts" in tests/local/recordings/searches.json
        documents, tokens = self.partition.left.get(index.name, (0, 0))
        documents += index.texts
        return (index.total + tokens) / documents if documents else 0.0

    def least_words(self, query: TokenizedQuery) -> int:
        """Return how many words of the query a document must have."""
        return len(query.words) if self.wanted.operator in ("And", "AndCross") else self.wanted.minimum

    def counted(self, query: TokenizedQuery, index: TextIndex) -> Sequence[TextIndex]:
        """Return the indexes in which to count matching words: `query.indexes` for `AndCross`, else only `index`."""
        return query.indexes if self.wanted.operator == "AndCross" else [index]

    def with_enough_words(
        self, query: TokenizedQuery, index: TextIndex, allowed: AbstractSet[int] | None
    ) -> AbstractSet[int] | None:
        """Return the documents in `allowed` that contain as many query words as the search operator requires.

        None means all documents, both for `allowed` and for the result.
        """
        if (least := self.least_words(query)) <= 1:
            return allowed
        found = Counter[int]()
        for word in query.words:
            found.update(set[int]().union(*(each.postings(word).documents for each in self.counted(query, index))))
        return {each for each, count in found.items() if count >= least and (allowed is None or each in allowed)}

    def explained(self, document: int) -> str:
        """Return `explainScore`: frequency and length for each word, from the last property that has it."""
        parts: list[str] = []
        for query in self.queries:
            for word in query.words:
                having = [index for index in query.indexes if index.postings(word).frequency(document)]
                if having:
                    frequency, length = having[-1].postings(word).frequency(document), having[-1].lengths[document]
                    parts += [f", BM25F_{word}_frequency:{frequency}", f", BM25F_{word}_propLength:{length}"]
        return "".join(parts)


def _best_with_numpy(ranking: Ranking, limit: int, allowed: AbstractSet[int] | None) -> list[tuple[int, float]]:
    """Compute the same result as `Ranking.best`, but faster, with numpy."""
    import numpy as np

    size = ranking.partition.next_document
    scores, matches = np.zeros(size), np.zeros(size, np.bool_)
    for query in ranking.queries:
        least = ranking.least_words(query)
        for index in query.indexes:
            kept = _word_counts(ranking.counted(query, index), query.words, size) >= least if least > 1 else None
            shortest, growth = ranking.length_terms(index)
            damping = growth * np.array(index.lengths)
            for word in query.words:
                postings = index.postings(word)
                documents, frequencies = np.array(postings.documents, np.intp), np.array(postings.frequencies)
                if kept is not None:
                    documents, frequencies = documents[kept[documents]], frequencies[kept[documents]]
                weight = ranking.weight(query, index, word)
                scores[documents] += weight * frequencies / (frequencies + shortest + damping[documents])
                matches[documents] = True
    documents = np.flatnonzero(matches) if allowed is None else np.fromiter(allowed, np.intp, len(allowed))
    documents = documents[matches[documents]]
    found = scores[documents].astype(np.float32)
    if 0 < limit < len(found):
        is_good = found >= np.partition(found, -limit)[-limit]
        documents, found = documents[is_good], found[is_good]
    order = np.lexsort((documents, -found))[:limit]
    return list(zip(documents[order].tolist(), found[order].tolist(), strict=True))


def _word_counts(indexes: Iterable[TextIndex], words: Iterable[str], size: int) -> NDArray[np.int32]:
    """Count for each document number how many of `words` occur in at least one of `indexes`."""
    import numpy as np

    counts = np.zeros(size, np.int32)
    for word in words:
        has_word = np.zeros(size, np.bool_)
        for index in indexes:
            has_word[np.array(index.postings(word).documents, np.intp)] = True
        counts += has_word
    return counts
