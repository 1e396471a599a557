"""Keyword scores with numpy. They are equal to those of `Ranking.scores`."""

from __future__ import annotations

from typing import TYPE_CHECKING

import numpy as np

if TYPE_CHECKING:
    from collections.abc import Iterable
    from collections.abc import Set as AbstractSet

    from numpy.typing import NDArray

    from weaviate.local.search.bm25 import Ranking
    from weaviate.local.storage.text_index import TextIndex


def best(ranking: Ranking, limit: int, allowed: AbstractSet[int] | None) -> list[tuple[int, float]]:
    """Return the best documents with their scores. Equal scores stay in the order of insertion."""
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
    """Return how many of the words each document has in some properties."""
    counts = np.zeros(size, np.int32)
    for word in words:
        has_word = np.zeros(size, np.bool_)
        for index in indexes:
            has_word[np.array(index.postings(word).documents, np.intp)] = True
        counts += has_word
    return counts
