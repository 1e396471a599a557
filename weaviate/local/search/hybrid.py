"""Hybrid search: a vector search and a keyword search whose results are fused."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cmp_to_key
from typing import Any

from weaviate.connect.floats import shortest_float
from weaviate.local.exchange import Refusal
from weaviate.local.json_values import objects
from weaviate.local.search.near import Near
from weaviate.local.storage.columns import float32s

DEFAULT_ALPHA = 0.75


@dataclass(frozen=True, slots=True)
class HybridSearch:
    """The `hybrid` argument of a query. `near` is None if alpha is 0."""

    argument: Mapping[str, Any]
    alpha: float
    near: Near | None
    vector_name: str
    """The name of the vector search in `explainScore`."""

    @property
    def text(self) -> str:
        """The text for the keyword search."""
        return self.argument.get("query") or ""

    @property
    def ranked(self) -> bool:
        """True to fuse by rank, False to fuse by score."""
        return self.argument.get("fusionType") == "rankedFusion"

    def fuse(
        self, near: Sequence[tuple[int, float]], keywords: Sequence[tuple[int, float]], id_of: Callable[[int], str]
    ) -> list[Fused]:
        """Fuse vector results, as (document, distance), and keyword results, as (document, score), into one ranking."""
        lists = [
            WeightedResults(self.vector_name, self.alpha, [(document, 1 - distance) for document, distance in near]),
            WeightedResults("keyword,bm25", 1 - self.alpha, keywords),
        ]
        return fuse([each for each in lists if each.weight and each.scores], id_of, ranked=self.ranked)


def hybrid_argument(argument: Mapping[str, Any]) -> HybridSearch:
    """Validate and parse the `hybrid` argument of a query. Without a vector or sub-search, its text is vectorized."""
    given: float | None = argument.get("alpha")
    alpha = DEFAULT_ALPHA if given is None else given
    if not 0 <= alpha <= 1:
        raise Refusal(f"alpha must be between 0 and 1, {alpha} was given")
    if argument.get("searches") == []:
        raise Refusal("searches of hybrid must not be empty")
    search = (objects(argument.get("searches")) or [{}])[0]
    near_vector, near_text = search.get("nearVector"), search.get("nearText")
    if (near_vector is not None) + (near_text is not None) + (argument.get("vector") is not None) > 1:
        raise Refusal("hybrid takes only one of vector, nearVector and nearText")
    own: Mapping[str, Any] = near_vector or near_text or {}
    if own.get("targetVectors") or own.get("targets"):
        raise Refusal("set targetVectors of hybrid, not of the search in it")
    name = "vector,hybridVector" if near_vector is None and near_text is None else "vector,nearVector"
    return HybridSearch(argument, alpha, _near_of(argument, near_vector, near_text) if alpha > 0 else None, name)


def _near_of(
    argument: Mapping[str, Any], near_vector: Mapping[str, Any] | None, near_text: Mapping[str, Any] | None
) -> Near:
    """Return the vector part of a hybrid search, from its `vector`, its sub-search, or else its query text."""
    if argument.get("vector") is not None:
        near_vector = {"vector": argument["vector"]}
    elif near_vector is None and near_text is None:
        near_text = {"concepts": [argument.get("query") or ""]}
    own: Mapping[str, Any] = near_vector or near_text or {}
    furthest: float | None = argument.get("maxVectorDistance")
    changed = {
        "certainty": None,
        "distance": own.get("distance") if furthest is None else furthest,
        "targets": argument.get("targets"),
        "targetVectors": argument.get("targetVectors"),
    }
    return Near("nearText" if near_vector is None else "nearVector", {**own, **changed})


# Fuse the results of several searches, and cut off results after a jump in their scores.


# The server compares the square of the difference with 1e-14:
# https://github.com/weaviate/weaviate/blob/v1.39.0/usecases/traverser/hybrid/hybrid_fusion.go#L70-L75
CLOSE = 1e-7
"""Scores that differ by less than this count as equal, as on the server."""
RANK_OFFSET = 60


@dataclass(frozen=True, slots=True)
class WeightedResults:
    """The results of one search: its name in `explainScore`, its weight, and documents with scores, best first."""

    name: str
    weight: float
    scores: Sequence[tuple[int, float]]


@dataclass(slots=True)
class Fused:
    """A document with its fused score.

    `parts` has (name, original score, contribution) for each search that found it.
    """

    document: int
    score: float = 0.0
    last_score: float = 0.0
    parts: list[tuple[str, float, float]] = field(default_factory=list[tuple[str, float, float]])


def fuse(lists: Sequence[WeightedResults], id_of: Callable[[int], str], *, ranked: bool) -> list[Fused]:
    """Fuse result lists by adding up each document's contributions, and return the documents best first.

    A list contributes by rank if `ranked` is True, and otherwise by score, scaled between its worst and best score.
    Ties are sorted by the score in the last list, then by id. All sums are float32, as on the server.
    """
    found: dict[int, Fused] = {}
    for results in lists:
        best, worst = results.scores[0][1], results.scores[-1][1]
        for position, (document, score) in enumerate(results.scores):
            if ranked:
                # Ranks count from 0, and the offset is not configurable:
                # https://github.com/weaviate/weaviate/blob/v1.39.0/usecases/traverser/hybrid/hybrid_fusion.go#L31
                share = 1 / (RANK_OFFSET + position)
            else:
                # If all scores are equal, each result gets the whole weight:
                # https://github.com/weaviate/weaviate/blob/v1.39.0/usecases/traverser/hybrid/hybrid_fusion.go#L133-L134
                share = (score - worst) / (best - worst) if best != worst else 1.0
            contribution = single(results.weight * share)
            each = found.setdefault(document, Fused(document))
            each.score = single(each.score + contribution)
            each.last_score = score
            each.parts.append((results.name, single(score), contribution))
    by_id = sorted(found.values(), key=lambda each: id_of(each.document))
    return sorted(by_id, key=cmp_to_key(_compare))


def single(value: float) -> float:
    """Round a number to float32."""
    return float32s((value,))[0]


def _compare(one: Fused, other: Fused) -> int:
    """Compare two documents for sorting, better ones first."""
    for mine, others in ((one.score, other.score), (one.last_score, other.last_score)):
        if abs(mine - others) >= CLOSE:
            return -1 if mine > others else 1
    return 0


def explained(each: Fused, id: str, *, ranked: bool) -> str:
    """Return `explainScore`: the contribution of each search."""
    if ranked:
        return "".join(
            f"\nHybrid (Result Set {name}) Document {id} contributed {shortest_float(contribution)} to the score"
            for name, _, contribution in each.parts
        )
    # For this fusion, the server names the last search first:
    # https://github.com/weaviate/weaviate/blob/v1.39.0/usecases/traverser/hybrid/hybrid_fusion.go#L138-L141
    return " - ".join(
        f"\nHybrid (Result Set {name}) Document {id}: original score {shortest_float(score)}, normalized score:"
        f" {shortest_float(contribution)}"
        for name, score, contribution in reversed(each.parts)
    )


def autocut(values: Sequence[float], jumps: int) -> int:
    """Return how many results autocut keeps: those before the `jumps`-th jump in their scores or distances.

    If `jumps` is 0 or negative, all results are kept.
    """
    last = len(values) - 1
    if jumps <= 0 or last < 1 or values[-1] == values[0]:
        return len(values)
    heights = _heights_above_line(values)
    found = 0
    for position in range(1, len(heights)):
        before = heights[position - 1]
        # The last value has no successor, so the server compares it with the two values before it:
        # https://github.com/weaviate/weaviate/blob/v1.39.0/entities/autocut/autocut.go#L34-L35
        after = heights[position + 1] if position < last else heights[position - 2] if position > 1 else before
        if heights[position] > before and heights[position] > after:
            found += 1
            if found == jumps:
                return position
    return len(values)


def _heights_above_line(values: Sequence[float]) -> Sequence[float]:
    """Scale values from 0 to 1, and return how far each is above the straight line from the first to the last.

    The computation is in float32, because ties depend on the rounding.
    """
    rises = float32s([value - values[0] for value in values])
    shares = float32s([rise / rises[-1] for rise in rises])
    step = single(1 / (len(values) - 1))
    line = float32s([position * step for position in range(len(values))])
    return float32s([share - place for share, place in zip(shares, line, strict=True)])
