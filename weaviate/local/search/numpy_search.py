"""Vector searches with numpy. This module is imported only when a search is large enough to need it."""

from __future__ import annotations

from array import array
from collections.abc import Sequence
from collections.abc import Set as AbstractSet
from typing import TYPE_CHECKING, Any

import numpy as np

from weaviate.local.storage.columns import MultiVector, VectorColumn

if TYPE_CHECKING:
    from numpy.typing import NDArray


# Vector search with numpy.


def nearest(
    column: VectorColumn,
    metric: str,
    query: array[float],
    allowed: AbstractSet[int] | None,
    within: float | None,
    limit: int,
) -> list[tuple[int, float]]:
    """Return the nearest documents with their distances. Equal distances stay in the order of insertion."""
    found = distances(column, metric, query)
    documents = np.frombuffer(column.documents, dtype=np.int64)
    if allowed is not None:
        kept = np.isin(documents, np.fromiter(allowed, np.int64, len(allowed)))
        found, documents = found[kept], documents[kept]
    if within is not None:
        kept = found <= within
        found, documents = found[kept], documents[kept]
    if 0 < limit < len(found):
        last: NDArray[np.float32] = np.partition(found, limit - 1)[limit - 1 : limit]
        kept = np.less_equal(found, last)
        found, documents = found[kept], documents[kept]
    order = np.lexsort((documents, found))[:limit]
    return list(zip(documents[order].tolist(), found[order].tolist(), strict=True))


def distances(column: VectorColumn, metric: str, query: array[float]) -> NDArray[np.float32]:
    """Return the distance from `query` to each vector in a column, in the column's order."""
    matrix = np.frombuffer(column.values, dtype=np.float32).reshape(-1, column.dimensions)
    wanted = np.array(query, dtype=np.float32)
    found: NDArray[Any]
    if metric == "cosine":
        found = _cosine_distances(column, matrix, wanted)
    elif metric == "dot":
        found = -(matrix @ wanted)
    elif metric == "hamming":
        found = (matrix != wanted).sum(axis=1)
    elif metric == "manhattan":
        found = np.abs(matrix - wanted).sum(axis=1)
    else:
        difference = matrix - wanted
        found = np.einsum("ij,ij->i", difference, difference)
    return found.astype(np.float32, copy=False)


def _cosine_distances(
    column: VectorColumn, matrix: NDArray[np.float32], query: NDArray[np.float32]
) -> NDArray[np.float32]:
    """Return cosine distances, never negative, and 1 for zero vectors. The norms of rows are cached."""
    norms = np.frombuffer(column.norms, dtype=np.float32)
    unknown = np.isnan(norms)
    if unknown.any():
        fresh = matrix[unknown] if not unknown.all() else matrix
        norms[unknown] = np.sqrt(np.einsum("ij,ij->i", fresh, fresh))
    lengths = norms * np.float32(np.sqrt(query @ query))
    found = np.where(lengths > 0, 1 - matrix @ query / np.where(lengths > 0, lengths, 1), 1)
    return np.asarray(np.maximum(found, 0), np.float32)


def multi_vector_distances(vectors: Sequence[array[float]], query: MultiVector) -> list[float]:
    """Return the distance from `query` to each multi-vector, as the negative MaxSim score."""
    wanted, *objects = (
        np.frombuffer(each, dtype=np.float32).reshape(-1, query.dimensions) for each in (query, *vectors)
    )
    return [-float((each @ wanted.T).max(axis=0).sum()) for each in objects]
