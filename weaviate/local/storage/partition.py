"""The objects of a tenant, or of a class without multi-tenancy, with their vectors and indexes."""

from array import array
from bisect import bisect_left, bisect_right, insort
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from functools import cmp_to_key
from itertools import islice
from typing import Any, NamedTuple
from zlib import crc32

from weaviate._core.tokenization import SEPARATOR, Analyzer, has_blank_text
from weaviate.local.exchange import Refusal
from weaviate.local.storage.columns import LooseColumn, MultiVector, VectorColumn, dimensions_of

OPEN, CLOSED = "READY", "READONLY"
"""The statuses of a shard."""
READ_ONLY = "the shard is read-only: set its status to READY to write"

_WRITTEN_IDS = "written _id"

MAX_ORDERS = 16
MAX_UNREAD_WRITES = 1000
"""A cached sort order is dropped after this many writes without a query, because it would slow down an import."""
Term = Any
"""A string, a number or a tuple. All terms of an index can be compared with each other."""


@dataclass(slots=True)
class StoredObject:
    """A stored object without its vectors.

    `document` is its document number, which follows the order of insertion. Times are in milliseconds. `properties` is
    replaced as a whole, and never changed in place.
    """

    id: str
    document: int
    created: int
    updated: int
    properties: Mapping[str, Any]


class Partition:
    """The objects of a tenant, or of a class without multi-tenancy, with indexes that are built on first use.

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
        """For each property: the number of replaced or removed texts, and their total number of tokens."""
        self.stale_states: dict[tuple[str, str], dict[int, set[int]]] = {}
        """The wrong entries in a real server's null and length indexes, by (index, property) and document."""
        self.spellings: dict[int, str] = {}
        """For each document: its uuid as a REST batch spelled it, if not canonical. A server indexes that spelling."""
        self.next_document = 0
        self._ids = SortedValues()

    @property
    def shard_names(self) -> str:
        """The names of all shards, joined by commas."""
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
        """Raise status 500 if a vector's number of dimensions differs from the stored vectors with the same name."""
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

    def note_spelling(self, stored: StoredObject, id: str) -> None:
        """Record that a batch spelled an object's uuid as `id`, for example in uppercase.

        A real server indexes this spelling, and not the canonical uuid.
        """
        self.spellings[stored.document] = id
        self.indexes.pop(_WRITTEN_IDS, None)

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
        """Return all objects sorted by `keys`, and cache the order. The last key must be unique for each object."""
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
        """Iterate over up to `limit` objects whose ids are greater than `id`, in id order. `id` need not exist."""
        first = bisect_right(self.ids, id) if id else 0
        return (self.objects[each] for each in self.ids[first : first + limit])

    def inserted(self, documents: Iterable[int]) -> Iterator[StoredObject]:
        """Iterate over the objects with these document numbers, in the order of their insertion."""
        return (self.documents[document] for document in sorted(documents))

    def written_ids(self) -> TermIndex:
        """Return the inverted index of the uuids as they were spelled when written, such as in uppercase."""
        return self.index(_WRITTEN_IDS, lambda stored: (self.spellings.get(stored.document, stored.id),))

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
    """A set of values that is sorted lazily when it is read.

    A few new values are inserted, and many cause a full sort.
    """

    def __init__(self) -> None:
        self._sorted: list[Term] = []
        self._new: set[Term] = set()

    def add(self, value: Term) -> None:
        """Add a value, which must not be in the set yet."""
        self._new.add(value)

    def remove(self, value: Term) -> None:
        """Remove a value, which must be in the set."""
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
    """An inverted index for filters, from each term to its document numbers. `terms_of` returns an object's terms."""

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
        """Return the document numbers of the objects with a term. The caller must not change the set."""
        return self.postings.get(term, set())

    def having_any(self, terms: Iterable[Term], enough: int | None = None) -> set[int]:
        """Return the document numbers of the objects that have any of `terms`, which must be in the index.

        Stops early at `enough` documents.
        """
        found: set[int] = set()
        for term in terms:
            found |= self.postings[term]
            if enough is not None and len(found) >= enough:
                break
        return found

    def between(
        self, low: Term | None, high: Term | None, *, with_low: bool, with_high: bool, enough: int | None = None
    ) -> set[int]:
        """Return the document numbers of the objects with a term between `low` and `high`. A bound of None is open.

        `with_low` and `with_high` include the bounds. The scan stops early when it has found `enough` documents.
        """
        ordered = self.terms.values
        cut = bisect_left if with_low else bisect_right
        first = 0 if low is None else cut(ordered, low)
        cut = bisect_right if with_high else bisect_left
        last = len(ordered) if high is None else cut(ordered, high)
        return self.having_any(ordered[first:last], enough)


# The inverted index for keyword searches. The first search builds it, and every write then updates it.


FEW = 500
"""Up to this number of objects, the index is built without numpy, which is slow to import."""


class Postings(NamedTuple):
    """The documents that have a word, in ascending order, and how often each has it."""

    documents: array[int]
    frequencies: array[int]

    def frequency(self, document: int) -> int:
        """Return how often a document has the word."""
        at = bisect_left(self.documents, document)
        return self.frequencies[at] if at < len(self.documents) and self.documents[at] == document else 0


def _pack(texts: Iterable[bytes]) -> tuple[bytes, Callable[[str], tuple[bytes, bytes]]]:
    """Index texts with numpy. Return their lengths, and the function that takes the postings of a word."""
    from weaviate.local.storage.packed_postings import PackedPostings

    packed = PackedPostings(texts)
    return packed.lengths, packed.take


class TextIndex:
    """The inverted index of one text property for BM25 searches. `objects` are keyed by document number."""

    def __init__(self, name: str, analyzer: Analyzer, objects: Mapping[int, StoredObject]) -> None:
        self.name = name
        self.analyzer = analyzer
        self.lengths = array("i")
        """The number of tokens by document number."""
        self.texts = self.total = 0
        """`texts` is the number of documents with tokens, and `total` is the number of all their tokens."""
        self.blanks = 0
        """The number of documents with a blank text that damages the index of a real server."""
        self._postings: dict[str, Postings] = {}
        self._take_packed: Callable[[str], tuple[bytes, bytes]] | None = None
        if len(objects) > FEW:
            with suppress(ImportError):
                lengths, self._take_packed = _pack(self._encoded(objects.get(each)) for each in range(max(objects) + 1))
                self.lengths.frombytes(lengths)
                self.texts, self.total = len(self.lengths) - self.lengths.count(0), sum(self.lengths)
                self.blanks = sum(map(self._has_blank, objects.values()))
        if self._take_packed is None:
            for document in sorted(objects):
                self.add(objects[document])

    def postings(self, word: str) -> Postings:
        """Return the documents that contain a word, with its frequencies. The result is empty for an unknown word."""
        found = self._postings.get(word)
        if found is None:
            documents, frequencies = (b"", b"") if self._take_packed is None else self._take_packed(word)
            found = Postings(array("i", documents), array("i", frequencies))
            if documents:
                self._postings[word] = found
        return found

    def add(self, stored: StoredObject) -> None:
        """Add an object."""
        document, known = stored.document, self._postings
        is_last = document >= len(self.lengths)
        self.blanks += self._has_blank(stored)
        for word, frequency in Counter(self._count_tokens(stored)).items():
            documents, frequencies = known.get(word) or known.setdefault(word, self.postings(word))
            at = len(documents) if is_last else bisect_left(documents, document)
            documents.insert(at, document)
            frequencies.insert(at, frequency)

    def remove(self, stored: StoredObject) -> None:
        """Remove an object."""
        tokens = tokens_of(stored.properties.get(self.name), self.analyzer)
        self.blanks -= self._has_blank(stored)
        self.texts -= bool(tokens)
        self.total -= len(tokens)
        for word in set(tokens):
            documents, frequencies = self.postings(word)
            at = bisect_left(documents, stored.document)
            del documents[at], frequencies[at]
            if not documents:
                del self._postings[word]

    def _has_blank(self, stored: StoredObject) -> bool:
        return self.analyzer.tokenization == "field" and has_blank_text(stored.properties.get(self.name))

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
        """Return the tokens of a new object's text, and add their number to the index's length statistics."""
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


# Sort orders that every write updates, so that a query for the first page does not need to sort.


SAMPLE_STEP, SAMPLE_RANK = 251, 2
"""At first only about 500 objects are sorted: the objects up to the second smallest in a sample of every 251st."""


class Split:
    """A partition step of sorting: collects the objects that `key` sorts before `pivot`, and those equal to `pivot`.

    `typical` is an object from about the middle of the order, which a faster scan can use as a hint.
    """

    def __init__(self, key: SortKey, pivot: StoredObject, typical: StoredObject) -> None:
        self.key, self.pivot, self.typical = key, pivot, typical
        self.before: list[StoredObject] = []
        self.equal: list[StoredObject] = []

    def scan(self, objects: Iterable[StoredObject]) -> None:
        """Add each object to `before` or `equal` by comparing it with the pivot.

        Objects after the pivot are skipped.
        """
        value_of, descending, bound = self.key.value, self.key.descending, self.key.value(self.pivot)
        for each in objects:
            value = value_of(each)
            if value == bound:
                self.equal.append(each)
            elif (value > bound) is descending:
                self.before.append(each)


@dataclass(frozen=True, slots=True)
class SortKey:
    """A property or metadata field to sort by.

    `value` returns an object's value to compare. `scan` is `Split.scan`, or a faster function with the same effect.
    """

    name: str
    value: Callable[[StoredObject], Any] = field(compare=False)
    descending: bool = False
    scan: Callable[[Split, Iterable[StoredObject]], None] = field(default=Split.scan, compare=False)


def sort(objects: Iterable[StoredObject], keys: Sequence[SortKey]) -> list[StoredObject]:
    """Return the objects sorted by `keys`. The sort is stable, also for descending keys."""
    result = list(objects)
    for key in reversed(keys):
        result.sort(key=key.value, reverse=key.descending)
    return result


def _beginning(partition: Partition, keys: Sequence[SortKey]) -> Iterable[StoredObject]:
    """Return the objects that come first in the order of `keys`, unsorted: about 500, or all of a small partition."""
    undecided: Iterable[StoredObject] = partition.documents.values()
    sample = sort(filter(None, map(partition.documents.get, range(0, partition.next_document, SAMPLE_STEP))), keys)
    if len(sample) <= SAMPLE_RANK:
        return undecided
    found: list[StoredObject] = []
    for key in keys:
        split = Split(key, sample[SAMPLE_RANK - 1], sample[len(sample) // 2])
        key.scan(split, undecided)
        found += split.before
        undecided = split.equal
    return [*found, *undecided]


class SortOrder:
    """The objects of a partition in sorted order, kept up to date on writes. The last key must be unique.

    Only the first objects are sorted, until a query reads beyond them.
    """

    def __init__(self, partition: Partition, keys: Sequence[SortKey]) -> None:
        def compare(one: StoredObject, other: StoredObject) -> int:
            for key in keys:
                mine, others = key.value(one), key.value(other)
                if mine != others:
                    return -1 if (mine < others) != key.descending else 1
            return 0

        self._objects, self._keys = partition.documents.values(), keys
        self._sorted = sort(_beginning(partition, keys), keys)
        self._is_complete = len(self._sorted) == len(self._objects)
        self.unread_writes = 0
        self._key = cmp_to_key(compare)

    def __iter__(self) -> Iterator[StoredObject]:
        yield from self._sorted
        if not self._is_complete:
            read = len(self._sorted)
            self._sorted, self._is_complete = sort(self._objects, self._keys), True
            yield from self._sorted[read:]

    def _is_in_sorted_part(self, stored: StoredObject) -> bool:
        return self._is_complete or bool(self._sorted and self._key(stored) <= self._key(self._sorted[-1]))

    def add(self, stored: StoredObject) -> None:
        """Add an object."""
        self.unread_writes += 1
        if self._is_in_sorted_part(stored):
            insort(self._sorted, stored, key=self._key)

    def remove(self, stored: StoredObject) -> None:
        """Remove an object."""
        self.unread_writes += 1
        if self._is_in_sorted_part(stored):
            del self._sorted[bisect_left(self._sorted, self._key(stored), key=self._key)]
