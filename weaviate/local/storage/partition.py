"""The objects of a tenant, or of a class without multi-tenancy, with their vectors and indexes."""

from __future__ import annotations

from bisect import bisect_left, bisect_right, insort
from collections import Counter
from dataclasses import dataclass
from itertools import islice
from typing import TYPE_CHECKING, Any
from zlib import crc32

from weaviate.local.errors import Refusal
from weaviate.local.storage.columns import LooseColumn, MultiVector, VectorColumn, dimensions_of
from weaviate.local.storage.sort_order import SortKey, SortOrder
from weaviate.local.storage.text_index import TextIndex

if TYPE_CHECKING:
    from array import array
    from collections.abc import Callable, Iterable, Iterator, Mapping

    from weaviate._core.tokenization import Analyzer

OPEN, CLOSED = "READY", "READONLY"
"""The statuses of a shard."""
READ_ONLY = "the shard is read-only: set its status to READY to write"

MAX_ORDERS = 16
MAX_UNREAD_WRITES = 1000
"""After so many writes without a query, a sorted order is dropped: it would slow down an import."""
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
        self._orders: dict[tuple[SortKey, ...], SortOrder] = {}
        self.left: dict[str, tuple[int, int]] = {}
        """By property: how many texts were replaced or removed, and how many tokens they had."""
        self.next_document = 0
        self._ids = SortedValues()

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
            if column is not None and column.dimensions not in (0, dimensions_of(vector)):
                raise Refusal(
                    f"vector {name or 'default'} has {dimensions_of(vector)} dimensions, the vectors before it have"
                    f" {column.dimensions}: vector dimensions must match",
                    500,
                )

    def put(self, stored: StoredObject, vectors: Mapping[str, array[float]], loose: frozenset[str]) -> None:
        """Add or replace an object. `loose` names the vectors that are stored without an index."""
        previous = self.objects.get(stored.id)
        if previous is None:
            self._ids.add(stored.id)
        else:
            self._remove_from_indexes(previous)
        self.objects[stored.id] = stored
        self.documents[stored.document] = stored
        self.next_document = max(self.next_document, stored.document + 1)
        for name, vector in vectors.items():
            column = self.columns.get(name)
            if column is None:
                is_loose = name in loose or isinstance(vector, MultiVector)
                column = self.columns[name] = LooseColumn() if is_loose else VectorColumn()
            column.put(stored.document, vector)
        for index in self._every_index():
            index.add(stored)

    def remove(self, id: str) -> None:
        """Remove an object."""
        self._ids.remove(id)
        self._remove_from_indexes(self.objects.pop(id))

    def _every_index(self) -> list[TermIndex | TextIndex | SortOrder]:
        if self._orders:
            self._orders = {keys: each for keys, each in self._orders.items() if each.unread_writes < MAX_UNREAD_WRITES}
        return [*self.indexes.values(), *self.texts.values(), *self._orders.values()]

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
        return self._ids.values

    def ordered(self, keys: tuple[SortKey, ...]) -> Iterable[StoredObject]:
        """Return all objects sorted by keys, of which the last is unique."""
        order = self._orders.pop(keys) if keys in self._orders else SortOrder(self, keys)
        self._orders[keys] = order
        if len(self._orders) > MAX_ORDERS:
            del self._orders[next(iter(self._orders))]
        order.unread_writes = 0
        return order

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
            self.texts[name] = TextIndex(name, analyzer, self.documents)
        return self.texts[name]


class SortedValues:
    """Different values that are sorted when they are read: a few new ones by bisection, many with one sort."""

    def __init__(self) -> None:
        self._sorted: list[Term] = []
        self._new: set[Term] = set()

    def add(self, value: Term) -> None:
        """Add a value that is not there."""
        self._new.add(value)

    def remove(self, value: Term) -> None:
        """Remove a value that is there."""
        if value in self._new:
            self._new.remove(value)
        else:
            del self._sorted[bisect_left(self._sorted, value)]

    @property
    def values(self) -> list[Term]:
        """All values in order."""
        if len(self._new) > 100:
            self._sorted = sorted([*self._sorted, *self._new])
        else:
            for value in self._new:
                insort(self._sorted, value)
        self._new.clear()
        return self._sorted


class TermIndex:
    """The documents that have a term. `terms_of` returns the terms of an object."""

    def __init__(self, terms_of: Callable[[StoredObject], Iterable[Term]]) -> None:
        self.terms_of = terms_of
        self.postings: dict[Term, set[int]] = {}
        self.terms = SortedValues()

    def add(self, stored: StoredObject) -> None:
        """Add an object."""
        for term in self.terms_of(stored):
            documents = self.postings.get(term)
            if documents is None:
                self.postings[term] = {stored.document}
                self.terms.add(term)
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
                self.terms.remove(term)

    def having(self, term: Term) -> set[int]:
        """Return the documents with a term. The caller must not change the set."""
        return self.postings.get(term, set())

    def having_any(self, terms: Iterable[Term], enough: int | None = None) -> set[int]:
        """Return the documents with one of some terms of the index. Terms are read until there are `enough`."""
        found: set[int] = set()
        for term in terms:
            found |= self.postings[term]
            if enough is not None and len(found) >= enough:
                break
        return found

    def between(
        self, low: Term | None, high: Term | None, *, with_low: bool, with_high: bool, enough: int | None = None
    ) -> set[int]:
        """Return the documents with a term in a range. None means no limit."""
        ordered = self.terms.values
        cut = bisect_left if with_low else bisect_right
        first = 0 if low is None else cut(ordered, low)
        cut = bisect_right if with_high else bisect_left
        last = len(ordered) if high is None else cut(ordered, high)
        return self.having_any(ordered[first:last], enough)
