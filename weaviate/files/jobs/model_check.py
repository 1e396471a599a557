"""Finds out whether stored vectors come from the declared model, so that an import may use them again.

People change their model and repeat the import. Without this check, every old vector would stay. Nothing is stored
about the model, so the check embeds a few texts again. Its result is not remembered, because an interrupted change
leaves a class with the vectors of both models.
"""

from __future__ import annotations

import math
import struct
from typing import TYPE_CHECKING, Any, NamedTuple

from weaviate._core.arguments import has_rows

if TYPE_CHECKING:
    from collections.abc import Sequence

    from weaviate._server.declared_vectors import DeclaredVector
    from weaviate.connect.flow import Flow

_ROUNDING = 0.03
"""The share of its length by which a vector may differ without a reason. 16-bit floats stay below that."""


class StoredText(NamedTuple):
    """The text of a stored object, and its vector, which may be packed as bytes."""

    text: str
    vector: Any
    update_time: int


class Verdict(NamedTuple):
    """The result of a check. `computed` has the vectors that it has paid for, by their texts."""

    is_same_model: bool
    computed: dict[str, list[Any]]


def check_model(vector: DeclaredVector, stored: Sequence[StoredText]) -> Flow[Verdict]:
    """Embed up to three of the stored texts again, and compare their vectors.

    The oldest write shows a former model, even if other objects already have the new one. The newest write shows a
    program that changes texts without `embed`. The longest text shows another limit of tokens.
    """
    by_time = sorted(stored, key=lambda each: each.update_time)
    sample = [by_time[0], by_time[-1], max(by_time, key=lambda each: len(each.text))]
    first = yield from vector.compute(each.text for each in sample)
    difference = max(_difference(as_numbers(each.vector), first[each.text]) for each in sample)
    if difference <= _ROUNDING:
        return Verdict(is_same_model=True, computed=first)
    # A quantized model differs from itself by up to 20% in another batch. So measure that noise, in a full batch.
    texts = list(dict.fromkeys(each.text for each in [*sample, *by_time]))[: vector.embed.batch_size]
    if len(texts) <= len(first) or math.isinf(difference):
        return Verdict(is_same_model=False, computed=first)
    second = yield from vector.compute(texts)
    noise = max(_difference(first[text], second[text]) for text in first)
    return Verdict(is_same_model=difference <= 2 * noise < math.inf, computed=second)


def as_numbers(vector: Any) -> list[Any]:
    """Return a stored vector or multi-vector as lists of numbers. `read_floats` would load numpy to shorten them."""
    if isinstance(vector, bytes):
        return list(struct.unpack(f"<{len(vector) // 4}f", vector))
    return list(map(as_numbers, vector)) if isinstance(vector[0], bytes) else list(vector)


def _difference(old: list[Any], new: list[Any]) -> float:
    """Return the distance of two vectors or multi-vectors, as a share of the length of the first."""
    old, new = _flat(old), _flat(new)
    if not old or len(old) != len(new):
        return math.inf
    return math.dist(old, new) / (math.hypot(*old) or 1)


def _flat(vector: list[Any]) -> list[float]:
    return [number for row in vector for number in row] if has_rows(vector) else vector
