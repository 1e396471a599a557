"""Functions with fixed results that stand in for a language model and a reranker in tests."""

from __future__ import annotations

from typing import TYPE_CHECKING

from weaviate._core.tokenization import TOKENIZERS

if TYPE_CHECKING:
    from collections.abc import Sequence


def echo_generator(prompt: str) -> str:
    """Return the prompt, so that a test can check what a language model would get."""
    return prompt


def word_reranker(query: str, texts: Sequence[str]) -> list[float]:
    """Score each text by the share of the query's words that it has.

    >>> from weaviate.local import word_reranker
    >>> word_reranker("sea tides", ["Bread", "The sea", "Tides of the sea"])
    [0.0, 0.5, 1.0]
    """
    split = TOKENIZERS["word"]
    wanted = set(split(query))
    return [len(wanted.intersection(split(text))) / max(len(wanted), 1) for text in texts]
