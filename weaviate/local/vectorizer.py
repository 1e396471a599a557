"""Vectors from texts: the user's function takes the place of a server's text2vec module."""

from __future__ import annotations

import math
import re
from dataclasses import dataclass
from hashlib import blake2b
from typing import TYPE_CHECKING, Any

from weaviate.arguments import FLOAT32_MAX
from weaviate.local.errors import Refusal
from weaviate.local.jsonvalues import mapping
from weaviate.local.modules import MODULE, ModuleFunction
from weaviate.local.storage.columns import float32s
from weaviate.types import is_object

if TYPE_CHECKING:
    from array import array
    from collections.abc import Callable, Iterator, Mapping, Sequence

    from weaviate.local.storage.collection import Collection
    from weaviate.local.storage.partition import Partition, StoredObject

WORD = re.compile(r"\w+")
CAMEL_CASE_WORDS = re.compile(r"[A-Z]+(?![a-z])|[A-Z]?[a-z]+|\d+|[^A-Za-z\d]+")


class HashingVectorizer:
    """Vectors without a model, for tests and first steps.

    Texts that share words, or parts of words, get similar vectors. It knows nothing about meaning. The same text has
    the same vector in every process.

    >>> from weaviate.local import HashingVectorizer
    >>> [len(vector) for vector in HashingVectorizer(dimensions=64)(["one text", "another"])]
    [64, 64]
    """

    def __init__(self, dimensions: int = 256) -> None:
        if dimensions < 1:
            raise ValueError(f"dimensions must be at least 1, {dimensions} was given")
        self.dimensions = dimensions

    def __call__(self, texts: Sequence[str]) -> list[list[float]]:
        """Return a vector of length 1 for each text."""
        return [self.vector(text) for text in texts]

    def vector(self, text: str) -> list[float]:
        """Return the vector of one text."""
        sums = [0.0] * self.dimensions
        for feature, weight in _features(text):
            digest = int.from_bytes(blake2b(feature.encode("utf-8", "surrogatepass"), digest_size=8).digest(), "big")
            sums[(digest >> 1) % self.dimensions] += weight if digest & 1 else -weight
        length = math.sqrt(sum(value * value for value in sums))
        if not length:
            sums[0] = length = 1.0
        return [value / length for value in sums]


class StandInVectorizer(HashingVectorizer):
    """The default of servers and fixtures. Only classes that name a module get its vectors."""


def _features(text: str) -> Iterator[tuple[str, float]]:
    """Yield each word with weight 1, and its trigrams, which weigh 1 together."""
    for word in WORD.findall(text.lower()):
        yield word, 1.0
        padded = f"<{word}>"
        trigrams = [padded[at : at + 3] for at in range(len(padded) - 2)]
        for trigram in trigrams:
            yield f"#{trigram}", 1 / len(trigrams)


class Vectorizer(ModuleFunction):
    """Calls the user's function and checks its result. Raises status 500 if the function fails."""

    def __init__(self, function: Callable[[list[str]], Any]) -> None:
        super().__init__("vectorizer", function)
        self.is_default = not isinstance(function, StandInVectorizer)
        """True if it also makes the vectors of classes that name no module."""

    def vectors(self, texts: Sequence[str]) -> list[array[float]]:
        """Return one vector for each text."""
        given: list[Any] = self.call(list, list(texts))
        if len(given) != len(texts):
            raise self.error(f"returned {len(given)} vectors for {len(texts)} texts")
        return [self._checked(vector) for vector in given]

    def mean_vector(self, texts: Sequence[str]) -> array[float]:
        """Return the mean of the vectors of some texts."""
        return mean(self.vectors(texts))

    def _checked(self, vector: Any) -> array[float]:
        try:
            numbers = [float(each) for each in vector]
        except (TypeError, ValueError) as error:
            raise self.error(f"must return lists of numbers: {error}") from error
        if not numbers or not all(abs(each) <= FLOAT32_MAX for each in numbers):
            raise self.error("returned a vector that is empty or has a number that is not finite")
        return float32s(numbers)


def mean(vectors: Sequence[array[float]]) -> array[float]:
    """Return the mean of some vectors."""
    if len({len(vector) for vector in vectors}) > 1:
        raise Refusal("can't combine vectors of different lengths")
    return float32s([sum(values) / len(vectors) for values in zip(*vectors, strict=True)])


def require_vectorizer(vectorizer: Vectorizer | None, collection: Collection) -> Vectorizer:
    """Return the vectorizer. Raises status 500 if a file was opened without one."""
    if vectorizer is None:
        raise Refusal(
            f"class {collection.name} has a vectorizer: pass vectorizer= to weaviate.Client, start"
            " python -m weaviate.local with --vectorizer or --model, or give objects and queries a vector",
            500,
        )
    return vectorizer


@dataclass(frozen=True, slots=True)
class Draft:
    """An object before it is stored. `add_vectors` fills `vectors`."""

    collection: Collection
    properties: Mapping[str, Any]
    vectors: dict[str, array[float]]

    def keep_vectors(self, partition: Partition, stored: StoredObject) -> None:
        """Take the vectors of the object that this one replaces, if their text is the same."""
        for name in self.collection.vectorized:
            vector = partition.vector(stored.document, name)
            same = text_of(self.collection, name, stored.properties) == text_of(self.collection, name, self.properties)
            if vector is not None and name not in self.vectors and same:
                self.vectors[name] = vector


def add_vectors(vectorizer: Vectorizer | None, drafts: Sequence[Draft]) -> None:
    """Make all missing vectors with one call of the vectorizer."""
    missing = [(draft, name) for draft in drafts for name in draft.collection.vectorized if name not in draft.vectors]
    if not missing:
        return
    texts = [text_of(draft.collection, name, draft.properties) for draft, name in missing]
    vectors = require_vectorizer(vectorizer, missing[0][0].collection).vectors(texts)
    for (draft, name), vector in zip(missing, vectors, strict=True):
        draft.vectors[name] = vector


def text_of(collection: Collection, vector: str, properties: Mapping[str, Any]) -> str:
    """Return the text of an object that its vector is made from, by the rules of the server's text2vec modules.

    It is the class name and the values of the text properties, ordered by name, in lower case. These keys of
    `moduleConfig` change it: `vectorizeClassName`, `properties`, `skip`, `vectorizePropertyName`.
    """
    module = collection.vectorized.get(vector, MODULE)
    if vector:
        settings = mapping(mapping(collection.vector_indexes[vector].get("vectorizer")).get(module))
    else:
        settings = mapping(mapping(collection.document.get("moduleConfig")).get(module))
    parts = list(_property_texts(collection, module, settings, properties))
    if settings.get("vectorizeClassName", True) is not False:
        parts.insert(0, _words(collection.name))
    return " ".join(parts) or _words(collection.name)


def _property_texts(
    collection: Collection, module: str, settings: Mapping[str, Any], properties: Mapping[str, Any]
) -> Iterator[str]:
    chosen: Any = settings.get("properties")
    for name in sorted(properties):
        definition = collection.properties[name]
        given = mapping(definition.get("moduleConfig")).get(module)
        config: Mapping[str, Any] = given if is_object(given) else {}
        skipped = name not in chosen if chosen else config.get("skip") is True
        if skipped or definition["dataType"][0] not in ("text", "text[]"):
            continue
        prefix = f"{_words(name)} " if config.get("vectorizePropertyName") is True else ""
        value = properties[name]
        for text in [value] if isinstance(value, str) else value:
            yield prefix + text.lower()


def _words(name: str) -> str:
    """Split a name in camel case into words."""
    return " ".join(CAMEL_CASE_WORDS.findall(name)).lower()
