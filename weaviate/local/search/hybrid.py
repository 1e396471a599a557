"""hybrid: a vector search and a keyword search whose results are fused."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from weaviate.local.errors import Refusal
from weaviate.local.jsonvalues import objects
from weaviate.local.search import fusion
from weaviate.local.search.near import Near

if TYPE_CHECKING:
    from collections.abc import Callable, Mapping, Sequence

DEFAULT_ALPHA = 0.75
# The server has this as a setting. Fused scores depend on it:
# https://github.com/weaviate/weaviate/blob/v1.39.0/usecases/traverser/explorer_hybrid.go#L90-L91
DEPTH = 100
"""The least number of results of each search that are fused."""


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
    ) -> list[fusion.Fused]:
        """Fuse documents with distances and documents with scores."""
        lists = [
            fusion.Results(self.vector_name, self.alpha, [(document, 1 - distance) for document, distance in near]),
            fusion.Results("keyword,bm25", 1 - self.alpha, keywords),
        ]
        return fusion.fuse([each for each in lists if each.weight and each.scores], id_of, ranked=self.ranked)


def hybrid_argument(argument: Mapping[str, Any]) -> HybridSearch:
    """Check the `hybrid` argument of a query. Without a vector, its text is vectorized."""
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
    """Return the vector search of a hybrid one."""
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
