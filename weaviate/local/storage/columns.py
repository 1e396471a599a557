"""Vectors as float32 numbers, and columns that store them."""

from array import array
from collections.abc import Iterator, Sequence
from math import hypot, nan
from typing import Any, Self

import orjson

from weaviate.connect.floats import shortest_float
from weaviate.local.exchange import Refusal

FloatArray = array[float]

FEW = 32
"""Vectors with up to this many numbers are formatted without numpy, which is slow to import."""


def float32s(vector: Sequence[float]) -> array[float]:
    """Return a vector as float32 numbers."""
    return array("f", vector)


def unit(vector: array[float]) -> array[float]:
    """Scale a vector to length 1, unless it is zero."""
    length = hypot(*vector) or 1.0
    return float32s([number / length for number in vector])


class MultiVector(FloatArray):
    """A multi-vector: several vectors of `dimensions` numbers each, concatenated in one float32 array."""

    dimensions: int

    @classmethod
    def of(cls, parts: Sequence[Sequence[float]]) -> Self:
        """Build a multi-vector from its vectors. Raises `Refusal` unless they all have the same length above 0."""
        lengths = set(map(len, parts))
        if len(lengths) != 1 or 0 in lengths:
            message = f"the vectors of a multi-vector need one length above 0, {sorted(lengths)} was given"
            raise Refusal(message, 422 if 0 in lengths else 500)
        joined = cls("f", [number for part in parts for number in part])
        (joined.dimensions,) = lengths
        return joined


def dimensions_of(vector: array[float]) -> int:
    """Return the number of dimensions of a vector, or of each vector in a multi-vector."""
    return vector.dimensions if isinstance(vector, MultiVector) else len(vector)


def parts_of(vector: array[float]) -> list[array[float]]:
    """Return the vectors in a multi-vector."""
    size = dimensions_of(vector)
    return [vector[start : start + size] for start in range(0, len(vector), size)]


def shortest(vector: array[float]) -> list[Any]:
    """Convert a float32 vector to a list, with each number in its shortest decimal form, as the server writes it."""
    if isinstance(vector, MultiVector):
        return list(map(shortest, parts_of(vector)))
    if len(vector) > FEW:
        try:
            import numpy as np
        except ImportError:
            pass
        else:
            text = orjson.dumps(np.frombuffer(vector, dtype=np.float32), option=orjson.OPT_SERIALIZE_NUMPY)
            numbers: list[float] = orjson.loads(text)
            return [int(number) if number.is_integer() and abs(number) < 1e15 else number for number in numbers]
    return [shortest_float(value) for value in vector]


class VectorColumn:
    """The vectors of one name for all documents, in one contiguous block of memory for fast searches.

    The first vector sets the number of dimensions, which stays even if all vectors are removed, as on the server. When
    a vector is removed, the last vector moves into its place. `norms` has the Euclidean length of each vector, or NaN
    until a search needs it.
    """

    def __init__(self) -> None:
        self.dimensions = 0
        self.values: array[float] = array("f")
        self.norms: array[float] = array("f")
        self.documents: array[int] = array("q")
        self.rows: dict[int, int] = {}

    def put(self, document: int, vector: array[float]) -> None:
        """Add or replace the vector of a document."""
        self.dimensions = size = len(vector)
        row = self.rows.get(document)
        if row is None:
            self.rows[document] = len(self.documents)
            self.documents.append(document)
            self.values.extend(vector)
            self.norms.append(nan)
        else:
            self.values[row * size : (row + 1) * size] = vector
            self.norms[row] = nan

    def remove(self, document: int) -> None:
        """Remove the vector of a document, if it has one."""
        row = self.rows.pop(document, None)
        if row is None:
            return
        size = self.dimensions
        last = self.documents.pop()
        if last != document:
            self.values[row * size : (row + 1) * size] = self.values[-size:]
            self.norms[row] = self.norms[-1]
            self.documents[row] = last
            self.rows[last] = row
        del self.values[-size:]
        self.norms.pop()

    def get(self, document: int) -> array[float] | None:
        """Return the vector of a document."""
        row = self.rows.get(document)
        return None if row is None else self.values[row * self.dimensions : (row + 1) * self.dimensions]

    def __iter__(self) -> Iterator[int]:
        return iter(self.documents)


class LooseColumn:
    """Vector storage in a dict, for multi-vectors and for vectors of any length without an index (`skip`)."""

    def __init__(self) -> None:
        self.dimensions = 0
        self.vectors: dict[int, array[float]] = {}

    def put(self, document: int, vector: array[float]) -> None:
        """Add or replace the vector of a document."""
        self.vectors[document] = vector
        if isinstance(vector, MultiVector):
            self.dimensions = vector.dimensions

    def remove(self, document: int) -> None:
        """Remove the vector of a document, if it has one."""
        self.vectors.pop(document, None)

    def get(self, document: int) -> array[float] | None:
        """Return the vector of a document."""
        return self.vectors.get(document)
