"""The postings of many texts, built with one sort of numpy instead of a Python statement for each token."""

from __future__ import annotations

from collections import defaultdict
from itertools import chain, count
from typing import TYPE_CHECKING

import numpy as np

if TYPE_CHECKING:
    from array import array
    from collections.abc import Iterable


class PackedPostings:
    """All tokens as sorted numbers: that of the word in the upper half, that of the document in the lower one.

    `lengths` has the number of tokens by document number, once `texts` are read.
    """

    def __init__(self, texts: Iterable[list[str]], lengths: array[int]) -> None:
        self._words: defaultdict[str, int] = defaultdict(count().__next__)
        tokens = np.fromiter(map(self._words.__getitem__, chain.from_iterable(texts)), np.int64)
        tokens <<= 32
        tokens |= np.repeat(np.arange(len(lengths), dtype=np.int32), np.array(lengths))
        tokens.sort()
        self._starts = np.searchsorted(tokens, np.arange(len(self._words) + 1, dtype=np.int64) << 32)
        self._documents = tokens.astype(np.int32)

    def take(self, word: str) -> tuple[bytes, bytes]:
        """Remove a word, and return its documents and its frequencies as 32-bit integers."""
        number = self._words.pop(word, None)
        if number is None:
            return b"", b""
        repeated = self._documents[self._starts[number] : self._starts[number + 1]]
        documents, frequencies = np.unique(repeated, return_counts=True)
        return documents.tobytes(), frequencies.astype(np.int32).tobytes()
