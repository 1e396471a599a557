"""The inverted index for keyword searches. It is built by the first search, and then follows every write."""

from __future__ import annotations

from array import array
from bisect import bisect_left
from collections import Counter
from contextlib import suppress
from typing import TYPE_CHECKING, Any, NamedTuple

from weaviate._core.tokenization import SEPARATOR

if TYPE_CHECKING:
    from collections.abc import Mapping

    from weaviate._core.tokenization import Analyzer
    from weaviate.local.storage.packed_postings import PackedPostings
    from weaviate.local.storage.partition import StoredObject

FEW = 500
"""Up to this number of objects, numpy is not worth its import."""


class Postings(NamedTuple):
    """The documents that have a word, in ascending order, and how often each has it."""

    documents: array[int]
    frequencies: array[int]

    def frequency(self, document: int) -> int:
        """Return how often a document has the word."""
        at = bisect_left(self.documents, document)
        return self.frequencies[at] if at < len(self.documents) and self.documents[at] == document else 0


class TextIndex:
    """The words of one text property. `objects` are by document number."""

    def __init__(self, name: str, analyzer: Analyzer, objects: Mapping[int, StoredObject]) -> None:
        self.name = name
        self.analyzer = analyzer
        self.lengths = array("i")
        """The number of tokens by document number."""
        self.texts = self.total = 0
        """The number of documents with tokens, and of all their tokens."""
        self._postings: dict[str, Postings] = {}
        self._packed: PackedPostings | None = None
        if len(objects) > FEW:
            with suppress(ImportError):
                from weaviate.local.storage.packed_postings import PackedPostings

                self._packed = PackedPostings(self._encoded(objects.get(each)) for each in range(max(objects) + 1))
                self.lengths.frombytes(self._packed.lengths)
                self.texts, self.total = len(self.lengths) - self.lengths.count(0), sum(self.lengths)
        if self._packed is None:
            for document in sorted(objects):
                self.add(objects[document])

    def postings(self, word: str) -> Postings:
        """Return the postings of a word, which are empty for an unknown one."""
        found = self._postings.get(word)
        if found is None:
            documents, frequencies = (b"", b"") if self._packed is None else self._packed.take(word)
            found = Postings(array("i", documents), array("i", frequencies))
            if documents:
                self._postings[word] = found
        return found

    def add(self, stored: StoredObject) -> None:
        """Add an object."""
        document, known = stored.document, self._postings
        is_last = document >= len(self.lengths)
        for word, frequency in Counter(self._count_tokens(stored)).items():
            documents, frequencies = known.get(word) or known.setdefault(word, self.postings(word))
            at = len(documents) if is_last else bisect_left(documents, document)
            documents.insert(at, document)
            frequencies.insert(at, frequency)

    def remove(self, stored: StoredObject) -> None:
        """Remove an object."""
        tokens = tokens_of(stored.properties.get(self.name), self.analyzer)
        self.texts -= bool(tokens)
        self.total -= len(tokens)
        for word in set(tokens):
            documents, frequencies = self.postings(word)
            at = bisect_left(documents, stored.document)
            del documents[at], frequencies[at]
            if not documents:
                del self._postings[word]

    def _encoded(self, stored: StoredObject | None) -> bytes:
        value = None if stored is None else stored.properties.get(self.name)
        if not value:
            return b""
        return (
            self.analyzer.encoded(value)
            if isinstance(value, str)
            else SEPARATOR.join(map(self.analyzer.encoded, value))
        )

    def _count_tokens(self, stored: StoredObject) -> list[str]:
        """Return the tokens of a new object, and note their number."""
        tokens = tokens_of(stored.properties.get(self.name), self.analyzer)
        self.lengths.extend([0] * (stored.document + 1 - len(self.lengths)))
        self.lengths[stored.document] = len(tokens)
        self.texts += bool(tokens)
        self.total += len(tokens)
        return tokens


def tokens_of(value: Any, analyzer: Analyzer) -> list[str]:
    """Return the tokens of a text, or of all texts of a list."""
    if isinstance(value, str):
        return analyzer.tokens(value) if value else []
    return [token for each in value or () for token in analyzer.tokens(each)]
