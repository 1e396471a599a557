"""The objects of a tenant, or of a class without multi-tenancy, with their vectors and indexes."""

from __future__ import annotations

from bisect import bisect_left, bisect_right
from collections import Counter
from dataclasses import dataclass
from itertools import islice
from typing import TYPE_CHECKING, Any
from zlib import crc32

from weaviate.local.errors import Refusal
from weaviate.local.storage.columns import LooseColumn, VectorColumn
from weaviate.types import is_list

if TYPE_CHECKING:
    from array import array
    from collections.abc import Callable, Iterable, Iterator, Mapping

    from weaviate.local.tokenization import Analyzer

OPEN, CLOSED = "READY", "READONLY"
"""The statuses of a shard."""
READ_ONLY = "the shard is read-only: set its status to READY to write"

Term = Any
"""A string, a number or a tuple. All terms of an index can be compared with each other."""


@dataclass(slots=True)
class StoredObject:
    """An object without its vectors. `document` numbers objects in the order of their insertion, times are in ms.

    `properties` is replaced, never changed.
    """

    id: str
    document: int
    created: int
    updated: int
    properties: Mapping[str, Any]


class Partition:
    """The objects of a tenant, or of a class without multi-tenancy, and the indexes that were needed so far.

    A class can have several shards. All objects are stored together; a shard is only a name and a status.
    """

    def __init__(self, shard_names: str) -> None:
        self.shards = dict.fromkeys(shard_names.split(","), OPEN)
        """The status of each shard by its name."""
        self.objects: dict[str, StoredObject] = {}
        self.documents: dict[int, StoredObject] = {}
        self.columns: dict[str, VectorColumn | LooseColumn] = {}
        self.indexes: dict[str, TermIndex] = {}
        self.texts: dict[str, TextIndex] = {}
        self.left: dict[str, tuple[int, int]] = {}
        """By property: how many texts were replaced or removed, and how many tokens they had."""
        self.next_document = 0
        self._ids: list[str] | None = []
        self._new_ids: list[str] = []

    @property
    def shard_names(self) -> str:
        """The names of all shards, as the constructor takes them."""
        return ",".join(self.shards)

    def shard_of(self, id: str) -> str:
        """Return the shard of an object."""
        names = list(self.shards)
        return names[crc32(id.encode()) % len(names)]

    def counts(self) -> Counter[str]:
        """Return the number of objects in each shard."""
        if len(self.shards) == 1:
            return Counter({self.shard_names: len(self.objects)})
        return Counter(map(self.shard_of, self.objects))

    def open_shards(self) -> None:
        """Make all shards writable, as the server does when it loads them."""
        self.shards = dict.fromkeys(self.shards, OPEN)

    def is_writable(self, id: str) -> bool:
        """Return False if the shard of an object is read-only."""
        return CLOSED not in self.shards.values() or self.shards[self.shard_of(id)] != CLOSED

    def check_writable(self, id: str) -> None:
        """Raise status 500 if the shard of an object is read-only."""
        if not self.is_writable(id):
            raise Refusal(READ_ONLY, 500)

    def check_dimensions(self, vectors: Mapping[str, array[float]]) -> None:
        """Raise status 500 if a vector has another length than those before it."""
        for name, vector in vectors.items():
            column = self.columns.get(name)
            if isinstance(column, VectorColumn) and column.dimensions not in (0, len(vector)):
                raise Refusal(
                    f"vector {name or 'default'} has {len(vector)} dimensions, the vectors before it have"
                    f" {column.dimensions}: vector dimensions must match",
                    500,
                )

    def put(self, stored: StoredObject, vectors: Mapping[str, array[float]], loose: frozenset[str]) -> None:
        """Add or replace an object. `loose` names the vectors that are stored without an index."""
        previous = self.objects.get(stored.id)
        if previous is None:
            self._new_ids.append(stored.id)
        else:
            self._remove_from_indexes(previous)
        self.objects[stored.id] = stored
        self.documents[stored.document] = stored
        self.next_document = max(self.next_document, stored.document + 1)
        for name, vector in vectors.items():
            column = self.columns.get(name)
            if column is None:
                column = self.columns[name] = LooseColumn() if name in loose else VectorColumn()
            column.put(stored.document, vector)
        for index in self._every_index():
            index.add(stored)

    def remove(self, id: str) -> None:
        """Remove an object."""
        self._ids = None
        self._remove_from_indexes(self.objects.pop(id))

    def _every_index(self) -> list[TermIndex | TextIndex]:
        return [*self.indexes.values(), *self.texts.values()]

    def _remove_from_indexes(self, stored: StoredObject) -> None:
        del self.documents[stored.document]
        for index in self._every_index():
            index.remove(stored)
        for column in self.columns.values():
            column.remove(stored.document)

    def vectors(self, document: int) -> dict[str, array[float]]:
        """Return the vectors of an object by name. The default vector has the empty name."""
        found = ((name, column.get(document)) for name, column in self.columns.items())
        return {name: vector for name, vector in found if vector is not None}

    def vector(self, document: int, name: str) -> array[float] | None:
        """Return one vector of an object."""
        column = self.columns.get(name)
        return None if column is None else column.get(document)

    @property
    def ids(self) -> list[str]:
        """All ids in order."""
        if self._ids is None:
            self._ids = sorted(self.objects)
        elif self._new_ids:
            self._ids = sorted(self._ids + self._new_ids)
        self._new_ids = []
        return self._ids

    def listed(self, offset: int = 0, limit: int | None = None) -> Iterator[StoredObject]:
        """Iterate over the objects in the order of their ids."""
        end = None if limit is None else offset + limit
        return (self.objects[id] for id in islice(self.ids, offset, end))

    def after(self, id: str, limit: int) -> Iterator[StoredObject]:
        """Iterate over the objects with higher ids than `id`, which need not exist."""
        first = bisect_right(self.ids, id) if id else 0
        return (self.objects[each] for each in self.ids[first : first + limit])

    def inserted(self, documents: Iterable[int]) -> Iterator[StoredObject]:
        """Iterate over some objects in the order of their insertion."""
        return (self.documents[document] for document in sorted(documents))

    def index(self, name: str, terms_of: Callable[[StoredObject], Iterable[Term]]) -> TermIndex:
        """Return the inverted index with a name. The first call creates it."""
        if name not in self.indexes:
            self.indexes[name] = TermIndex(terms_of)
            for stored in self.documents.values():
                self.indexes[name].add(stored)
        return self.indexes[name]

    def text_index(self, name: str, analyzer: Analyzer) -> TextIndex:
        """Return the index for keyword searches in a property. The first call creates it."""
        if name not in self.texts:
            self.texts[name] = TextIndex(name, analyzer)
            for stored in self.documents.values():
                self.texts[name].add(stored)
        return self.texts[name]


class TermIndex:
    """The documents that have a term. `terms_of` returns the terms of an object."""

    def __init__(self, terms_of: Callable[[StoredObject], Iterable[Term]]) -> None:
        self.terms_of = terms_of
        self.postings: dict[Term, set[int]] = {}
        self._ordered: list[Term] | None = None
        self._new: list[Term] = []

    def add(self, stored: StoredObject) -> None:
        """Add an object."""
        for term in self.terms_of(stored):
            documents = self.postings.get(term)
            if documents is None:
                self.postings[term] = {stored.document}
                self._new.append(term)
            else:
                documents.add(stored.document)

    def remove(self, stored: StoredObject) -> None:
        """Remove an object."""
        for term in self.terms_of(stored):
            documents = self.postings.get(term)
            if documents is None:
                continue
            documents.discard(stored.document)
            if not documents:
                del self.postings[term]
                self._ordered = None

    def having(self, term: Term) -> set[int]:
        """Return the documents with a term. The caller must not change the set."""
        return self.postings.get(term, set())

    def matching(self, test: Callable[[Term], bool]) -> set[int]:
        """Return the documents with a term that passes a test."""
        return set[int]().union(*(documents for term, documents in self.postings.items() if test(term)))

    def between(self, low: Term | None, high: Term | None, *, with_low: bool, with_high: bool) -> set[int]:
        """Return the documents with a term in a range. None means no limit."""
        if self._ordered is None:
            self._ordered = sorted(self.postings)
        elif self._new:
            self._ordered = sorted(self._ordered + self._new)
        self._new = []
        ordered = self._ordered
        cut = bisect_left if with_low else bisect_right
        first = 0 if low is None else cut(ordered, low)
        cut = bisect_right if with_high else bisect_left
        last = len(ordered) if high is None else cut(ordered, high)
        return set[int]().union(*(self.postings[term] for term in ordered[first:last]))


class TextIndex:
    """The inverted index of one text property: token counts and lengths of all documents."""

    def __init__(self, name: str, analyzer: Analyzer) -> None:
        self.name = name
        self.analyzer = analyzer
        self.postings: dict[str, dict[int, int]] = {}
        self.lengths: dict[int, int] = {}
        self.total = 0

    def add(self, stored: StoredObject) -> None:
        """Add an object."""
        tokens = tokens_of(stored.properties.get(self.name), self.analyzer)
        if not tokens:
            return
        document, postings = stored.document, self.postings
        self.lengths[document] = len(tokens)
        self.total += len(tokens)
        for token in tokens:
            frequencies = postings.get(token)
            if frequencies is None:
                postings[token] = {document: 1}
            else:
                frequencies[document] = frequencies.get(document, 0) + 1

    def remove(self, stored: StoredObject) -> None:
        """Remove an object."""
        self.total -= self.lengths.pop(stored.document, 0)
        for token in set(tokens_of(stored.properties.get(self.name), self.analyzer)):
            frequencies = self.postings.get(token)
            if frequencies is not None:
                frequencies.pop(stored.document, None)
                if not frequencies:
                    del self.postings[token]


def tokens_of(value: Any, analyzer: Analyzer) -> list[str]:
    """Return the tokens of a text, or of all texts of a list."""
    split = analyzer.tokens
    if is_list(value):
        return [token for each in value for token in split(each)]
    return split(value) if value else []
