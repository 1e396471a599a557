"""Maximal marginal relevance (MMR): choose results that are relevant, and unlike each other."""

from __future__ import annotations

from math import inf
from typing import TYPE_CHECKING

from weaviate.local.errors import Refusal
from weaviate.local.search.near import metric_of, normalized
from weaviate.local.search.vectors import METRICS

if TYPE_CHECKING:
    from array import array
    from collections.abc import Iterator, Mapping, Sequence

    from weaviate.local.search.result_rows import Row


def diversify(rows: Sequence[Row], target: str, limit: int, balance: float, *, by_distance: bool) -> list[Row]:
    """Choose `limit` rows. A balance of 1 looks only at relevance, 0 only at diversity.

    Rows without the vector `target` keep their places.
    """
    if not 0 <= balance <= 1:
        raise Refusal(f"MMR balance must be between 0 and 1, {balance} was given")
    if rows and rows[0].collection.is_multi_vector(target):
        raise Refusal(f"MMR can't be used with the multi-vector '{target}'")
    by_document = {row.stored.document: row for row in rows}
    found = ((document, row.partition.vector(document, target)) for document, row in by_document.items())
    vectors = {document: vector for document, vector in found if vector}
    if by_distance:
        relevance = {document: -(by_document[document].distance or 0.0) for document in vectors}
    else:
        relevance = normalized({document: by_document[document].score or 0.0 for document in vectors})
    chosen = _in_diverse_order(by_document, vectors, relevance, target, balance)
    return [next(chosen) if row.stored.document in vectors else row for row in rows[:limit]]


def _in_diverse_order(
    rows: Mapping[int, Row],
    vectors: Mapping[int, array[float]],
    relevance: Mapping[int, float],
    target: str,
    balance: float,
) -> Iterator[Row]:
    """Yield the most relevant row, then always the best one by relevance and by its distance from those before."""
    gaps: dict[int, float] = dict.fromkeys(vectors, inf)
    worth: Mapping[int, float] = relevance
    while gaps:
        best = max(gaps, key=worth.__getitem__)
        row = rows[best]
        yield row
        del gaps[best]
        metric = metric_of(row.collection, target)
        gaps = {each: min(gap, _distance(metric, vectors[best], vectors[each])) for each, gap in gaps.items()}
        worth = {document: balance * relevance[document] + (1 - balance) * gap for document, gap in gaps.items()}


def _distance(metric: str, one: array[float], other: array[float]) -> float:
    """Return the distance of two results. For the cosine, the server takes their length for 1."""
    return max(0.0, 1 + METRICS["dot"](one, other)) if metric == "cosine" else METRICS[metric](one, other)
