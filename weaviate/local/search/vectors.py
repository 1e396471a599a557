"""Vector search: distances in float32, with numpy for larger collections if it is installed."""

from array import array
from collections.abc import Callable, Iterable, Mapping, Sequence
from collections.abc import Set as AbstractSet
from contextlib import suppress
from heapq import nsmallest
from math import hypot
from operator import mul, ne, sub

from weaviate.local.storage.columns import LooseColumn, MultiVector, VectorColumn, float32s, parts_of
from weaviate.local.storage.partition import Partition

FEW = 4096
"""Up to this many vector components in total, a search takes under a millisecond, so numpy is not imported."""


def nearest(
    partition: Partition,
    name: str,
    metric: str,
    query: array[float],
    allowed: AbstractSet[int] | None = None,
    within: float | None = None,
    limit: int | None = None,
) -> list[tuple[int, float]]:
    """Return up to `limit` (document number, distance) pairs, nearest first. Ties stay in the order of insertion.

    `name` is the vector to search. `allowed` restricts the search to these document numbers, and `within` is the
    maximum distance.
    """
    column = partition.columns.get(name)
    if isinstance(column, LooseColumn) and isinstance(query, MultiVector):
        documents = [each for each in column.vectors if allowed is None or each in allowed]
        found = _multi_vector_distances([column.vectors[each] for each in documents], query)
        pairs = sorted(zip(float32s(found), documents, strict=True))[:limit]
        return [(document, distance) for distance, document in pairs if within is None or distance <= within]
    if not isinstance(column, VectorColumn) or not column.documents:
        return []
    if limit is None:
        limit = len(column.documents)
    if len(column.values) > FEW:
        try:
            from weaviate.local.search import numpy_search
        except ImportError:
            pass
        else:
            return numpy_search.nearest(column, metric, query, allowed, within, limit)
    return nearest_without_numpy(column, metric, query, allowed, within, limit)


def _multi_vector_distances(vectors: Sequence[array[float]], query: MultiVector) -> list[float]:
    """Return the distance from `query` to each multi-vector, as the negative MaxSim score.

    MaxSim is the sum, over the query's vectors, of the largest dot product with any vector of the object.
    """
    # Servers take the dot product whatever the metric is:
    # https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/vector/hnsw/index.go#L442
    if sum(map(len, vectors)) > FEW:
        with suppress(ImportError):
            from weaviate.local.search import numpy_search

            return numpy_search.multi_vector_distances(vectors, query)
    wanted, *objects = map(parts_of, (query, *vectors))
    return [-sum(max(_product(one, part) for part in parts) for one in wanted) for parts in objects]


def nearest_without_numpy(
    column: VectorColumn,
    metric: str,
    query: array[float],
    allowed: AbstractSet[int] | None,
    within: float | None,
    limit: int,
) -> list[tuple[int, float]]:
    """Return the nearest documents with their distances, as `nearest` does, but in plain Python."""
    pairs = (
        (distance, document)
        for document, distance in zip(column.documents, distances(column, metric, query), strict=True)
        if (allowed is None or document in allowed) and (within is None or distance <= within)
    )
    return [(document, distance) for distance, document in nsmallest(limit, pairs)]


def distances(column: VectorColumn, metric: str, query: array[float]) -> Iterable[float]:
    """Return the distance from `query` to each vector in a column, in the column's order."""
    size = column.dimensions
    rows = (column.values[row * size : (row + 1) * size] for row in range(len(column.documents)))
    if metric == "cosine":
        cosines = float32s([_cosine(vector, query) for vector in rows])
        return float32s([max(0.0, 1.0 - each) for each in cosines])
    measure = METRICS[metric]
    return float32s([measure(vector, query) for vector in rows])


def _cosine(vector: array[float], query: array[float]) -> float:
    """Return the cosine of two vectors, 0 for a zero vector."""
    norms = hypot(*vector) * hypot(*query)
    return _product(vector, query) / norms if norms else 0.0


def _product(one: Sequence[float], other: Sequence[float]) -> float:
    """Return the dot product."""
    return float(sum(map(mul, one, other)))


def _squared_distance(one: Sequence[float], other: Sequence[float]) -> float:
    """Return the squared Euclidean distance."""
    differences = list(map(sub, one, other))
    return _product(differences, differences)


METRICS: Mapping[str, Callable[[Sequence[float], Sequence[float]], float]] = {
    "dot": lambda one, other: -_product(one, other),
    "l2-squared": _squared_distance,
    "manhattan": lambda one, other: float(sum(map(abs, map(sub, one, other)))),
    "hamming": lambda one, other: float(sum(map(ne, one, other))),
}
