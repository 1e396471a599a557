"""Vectorization in local mode: the user's function takes the place of a server's text2vec module."""

import math
import re
from array import array
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from hashlib import blake2b
from itertools import islice
from typing import Any

from weaviate._core.arguments import FLOAT32_MAX
from weaviate._core.definitions import data_type_of
from weaviate._core.tokenization import lower_case
from weaviate.local.exchange import Refusal
from weaviate.local.json_values import json_text, mapping, value_text
from weaviate.local.modules import MODULE, ModuleFunction
from weaviate.local.storage.collection import Collection
from weaviate.local.storage.columns import MultiVector, float32s, unit
from weaviate.local.storage.partition import Partition, StoredObject
from weaviate.types import is_list, is_object

WORD = re.compile(r"\w+")


class HashingVectorizer:
    """Vectors without a model, for tests and first steps.

    Texts that share words, or parts of words, get similar vectors. It knows nothing about meaning. The same text has
    the same vector in every process. If a class sets `dimensions` for its module, the vectors have that size.

    >>> from weaviate.local import HashingVectorizer
    >>> [len(vector) for vector in HashingVectorizer(dimensions=64)(["one text", "another"])]
    [64, 64]
    """

    def __init__(self, dimensions: int = 256) -> None:
        if dimensions < 1:
            raise ValueError(f"dimensions must be at least 1, {dimensions} was given")
        self.dimensions = dimensions

    def __call__(self, texts: Sequence[str]) -> list[list[float]]:
        """Return a normalized vector (Euclidean length 1) for each text."""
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
    """The default vectorizer of `serve` and the test fixtures. It vectorizes only classes that name a module."""


def _features(text: str) -> Iterator[tuple[str, float]]:
    """Yield (feature, weight) pairs for a text: each word with weight 1, and its trigrams with a total weight of 1."""
    for word in WORD.findall(text.lower()):
        yield word, 1.0
        padded = f"<{word}>"
        trigrams = [padded[at : at + 3] for at in range(len(padded) - 2)]
        for trigram in trigrams:
            yield f"#{trigram}", 1 / len(trigrams)


@dataclass(frozen=True, slots=True)
class VectorForm:
    """The kind of vector that a class expects: multi-vector or not, and the number of dimensions, or 0 for any."""

    is_multi: bool
    dimensions: int

    @classmethod
    def of(cls, collection: Collection, name: str) -> VectorForm:
        """Return the kind of vector that a class expects for the vector `name`: multi-vector or not, and its length.

        The length is the vectorizer module's `dimensions` setting. The setting is ignored if stored vectors have
        another length. It is also ignored for classes created by version 0.3 or earlier of this package, and for their
        copies.
        """
        given = vectorizer_settings(collection, name).get("dimensions") if collection.history.text_rule > 1 else 0
        wanted = max(int(given), 0) if isinstance(given, int | float) else 0
        stored = (each.columns[name].dimensions for each in collection.partitions.values() if name in each.columns)
        return cls(collection.is_multi_vector(name), wanted if wanted and next(stored, 0) in (0, wanted) else 0)


class Vectorizer(ModuleFunction):
    """Calls the user's function and checks its result. Raises status 500 if the function fails."""

    def __init__(self, function: Callable[[list[str]], Any]) -> None:
        super().__init__("vectorizer", function)
        self.is_default = not isinstance(function, StandInVectorizer)
        """True if this vectorizer also vectorizes classes that name no module."""

    def vectors(self, texts: Sequence[str], form: VectorForm) -> list[array[float]]:
        """Return a vector for each text. If `form` is a multi-vector, each result holds one vector for each word."""
        if not form.is_multi:
            return self._embed(texts, form.dimensions)
        words = [text.split() or [text] for text in texts]
        parts = iter(self._embed([word for each in words for word in each], form.dimensions))
        return [MultiVector.of(list(islice(parts, len(each)))) for each in words]

    def query_vector(self, texts: tuple[str, ...], form: VectorForm) -> array[float]:
        """Return one vector for all concepts of a query: their mean, or the multi-vector of the joined texts."""
        return self.vectors([" ".join(texts)], form)[0] if form.is_multi else mean(self.vectors(texts, form))

    def _embed(self, texts: Sequence[str], dimensions: int) -> list[array[float]]:
        if dimensions and type(self.function) in (HashingVectorizer, StandInVectorizer):
            return list(map(float32s, HashingVectorizer(dimensions)(texts)))  # truncating its vectors would drop words
        given: list[Any] = self.call(list, list(texts))
        if len(given) != len(texts):
            raise self.error(f"returned {len(given)} vectors for {len(texts)} texts")
        return [_resized(self._checked(vector), dimensions) for vector in given]

    def _checked(self, vector: Any) -> array[float]:
        try:
            numbers = [float(each) for each in vector]
        except (TypeError, ValueError) as error:
            raise self.error(f"must return lists of numbers: {error}") from error
        if not numbers or not all(abs(each) <= FLOAT32_MAX for each in numbers):
            raise self.error("returned a vector that is empty or has a number that is not finite")
        return float32s(numbers)


def _resized(vector: array[float], dimensions: int) -> array[float]:
    """Truncate and normalize a vector, or pad it with zeros, to get `dimensions` numbers. 0 keeps the length."""
    if 0 < dimensions < len(vector):
        return unit(vector[:dimensions])
    return vector + float32s([0.0] * (dimensions - len(vector)))


def mean(vectors: Sequence[array[float]]) -> array[float]:
    """Return the mean of some vectors."""
    if len({len(vector) for vector in vectors}) > 1:
        raise Refusal("can't combine vectors of different lengths")
    return float32s([sum(values) / len(vectors) for values in zip(*vectors, strict=True)])


def require_vectorizer(vectorizer: Vectorizer | None, collection: Collection) -> Vectorizer:
    """Return `vectorizer`. Raises status 500 if it is None, as when a file is reopened without a vectorizer."""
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
        """Reuse the vectors of `stored`, the object that this draft replaces, if the text to embed has not changed.

        Vectors that the draft already has are kept.
        """
        for name in self.collection.vectorized:
            vector = partition.vector(stored.document, name)
            same = text_of(self.collection, name, stored.properties) == text_of(self.collection, name, self.properties)
            if vector is not None and name not in self.vectors and same:
                self.vectors[name] = vector

    def fill_vectors_without_source(
        self, vectorizer: Vectorizer | None, partition: Partition, stored: StoredObject
    ) -> None:
        """Fill the vectors whose last source an update has removed from `stored`. Call it after `add_vectors`.

        A vector of the user stays, as with `update` on a server. A computed one becomes the vector of the class name,
        as with `update_objects`. Only the vectorizer can tell them apart, so the vector also stays if that fails.
        """
        removed = {name: value for name, value in stored.properties.items() if name not in self.properties}
        for name in self.collection.vectorized:
            vector = partition.vector(stored.document, name)
            if vector is None or name in self.vectors or not text_of(self.collection, name, removed):
                continue
            self.vectors[name] = vector
            texts = [text_of(self.collection, name, stored.properties), self.collection.name]
            with suppress(Refusal):
                form = VectorForm.of(self.collection, name)
                of_old_text, of_class_name = require_vectorizer(vectorizer, self.collection).vectors(texts, form)
                if _is_same_embedding(vector, of_old_text):
                    self.vectors[name] = of_class_name


def _is_same_embedding(one: array[float], other: array[float]) -> bool:
    """Compare two vectors loosely, because a model's last digits depend on the other texts of its batch."""
    return len(one) == len(other) and math.dist(one, other) <= math.hypot(*other) / 1000


def add_vectors(vectorizer: Vectorizer | None, drafts: Sequence[Draft]) -> None:
    """Compute the missing vectors of the drafts, in one call for each `VectorForm`. Empty texts get no vector."""
    missing: dict[VectorForm, list[tuple[Draft, str, str]]] = {}
    for draft in drafts:
        for name in draft.collection.vectorized:
            if name not in draft.vectors and (text := text_of(draft.collection, name, draft.properties)):
                missing.setdefault(VectorForm.of(draft.collection, name), []).append((draft, name, text))
    for form, wanted in missing.items():
        vectors = require_vectorizer(vectorizer, wanted[0][0].collection).vectors([text for *_, text in wanted], form)
        for (draft, name, _), vector in zip(wanted, vectors, strict=True):
            draft.vectors[name] = vector


# Build the text that is embedded for an object. `history.text_rule` selects one of two rules.
#
# Rule 2 is that of the server:
# https://github.com/weaviate/weaviate/blob/v1.39.0/usecases/modulecomponents/vectorizer/object_texts.go
# Rule 1 is for classes that versions up to 0.3 created: only text properties, and all in lower case.


CAMEL_CASE_WORDS = re.compile(r"[A-Z]+(?![a-z])|[A-Z]?[a-z]+|\d+|[^A-Za-z\d]+")
WITHOUT_CLASS_NAME = re.compile(r"text2vec-(aws|google|jinaai|model2vec|morph|nvidia|ollama|palm)|multi2.*")
"""The modules whose `vectorizeClassName` is false by default."""


def vectorizer_settings(collection: Collection, vector: str) -> Mapping[str, Any]:
    """Return the settings of the vectorizer module for the vector named `vector`, or "" for the unnamed vector."""
    modules = collection.vector_indexes[vector]["vectorizer"] if vector else collection.document.get("moduleConfig")
    return mapping(mapping(modules).get(collection.vectorized.get(vector, MODULE)))


def text_of(collection: Collection, vector: str, properties: Mapping[str, Any]) -> str:
    """Return the text to embed for an object's vector, or an empty string if there is nothing to embed.

    The text is usually the class name, followed by the values of the text properties in the order of their names. These
    keys of `moduleConfig` change it: `vectorizeClassName`, `properties`, `skip`, `vectorizePropertyName`.
    """
    module, settings = collection.vectorized.get(vector, MODULE), vectorizer_settings(collection, vector)
    is_first_rule = collection.history.text_rule == 1
    chosen = settings.get("textFields" if module.startswith("multi2") else "properties")
    parts = list(_property_texts(collection, module, chosen, properties))
    has_name = settings.get("vectorizeClassName", is_first_rule or not WITHOUT_CLASS_NAME.fullmatch(module))
    # With no text and no `properties`, the server embeds the class name even if `vectorizeClassName` is false.
    if has_name is not False or not (parts or chosen):
        parts.insert(0, _words(collection.name))
    text = " ".join(parts)
    if is_first_rule:
        return (text or _words(collection.name)).lower()
    return lower_case(text) if module == "text2vec-contextionary" else text


def _property_texts(collection: Collection, module: str, chosen: Any, properties: Mapping[str, Any]) -> Iterator[str]:
    for name in sorted(properties):
        definition = collection.properties[name]
        given = mapping(definition.get("moduleConfig")).get(module)
        config: Mapping[str, Any] = given if is_object(given) else {}
        if name not in chosen if chosen else config.get("skip") is True:
            continue
        data_type = data_type_of(definition)
        if data_type.startswith("text") or (collection.history.text_rule > 1 and (chosen or data_type == "blob")):
            prefix = f"{_words(name)} " if config.get("vectorizePropertyName") is True else ""
            yield from (prefix + text for text in _value_texts(properties[name], data_type))


def _value_texts(value: Any, data_type: str) -> list[str]:
    items = value if is_list(value) else [value]
    match data_type:
        case "text" | "text[]" | "blob" | "int" | "int[]" | "number" | "number[]" | "boolean" | "boolean[]":
            return list(map(value_text, items))
        case "date":
            # The server reformats the date, without fractional seconds.
            return [re.sub(r"\.\d+", "", str(value))]
        case "object" | "object[]" if items:
            return [json_text(value)]
        case _:
            return []


def _words(name: str) -> str:
    """Split a name in camel case into words."""
    return " ".join(CAMEL_CASE_WORDS.findall(name))
