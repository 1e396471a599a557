"""The postings of many texts, built by numpy without a Python object for each token.

All texts are one string of bytes. The positions of its tokens are sorted by a hash of the token. The first search for a
word compares it with the bytes at the positions of its hash, so collisions change no result.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import TYPE_CHECKING
from zlib import crc32

import numpy as np

from weaviate._core.tokenization import SEPARATOR, encoded_token

if TYPE_CHECKING:
    from numpy.typing import NDArray

BLOCK = 2**18
"""The number of bytes that are processed at once, chosen so that the arrays fit the CPU cache."""
POSITION_BITS = 36
POSITION_MASK = 2**POSITION_BITS - 1
PADDING = SEPARATOR * 8
MULTIPLIER = 0x1E3779B97F4A7C15
"""The hash multiplier: an odd number with mixed bits, so that all input bytes affect the product's upper bits."""


class PackedPostings:
    """A compact inverted index of many texts. `texts` has one result of `Analyzer.encoded` for each document number."""

    def __init__(self, texts: Iterable[bytes]) -> None:
        self._taken: set[str] = set()
        self._data, ends = bytearray(SEPARATOR), list[int]()
        for text in texts:
            self._data += text + SEPARATOR
            ends.append(len(self._data))
        self._ends = np.array(ends, np.int64)
        self._tokens = _hashed_positions(self._data)
        tokens_before = np.searchsorted(self._tokens & POSITION_MASK, self._ends)
        self.lengths: bytes = np.diff(tokens_before, prepend=0).astype(np.int32).tobytes()
        """The number of tokens of each document, as 32-bit integers."""
        self._tokens.sort()

    def take(self, word: str) -> tuple[bytes, bytes]:
        """Return the documents that contain `word`, and its frequency in each, as bytes of 32-bit integers.

        Each word can be taken only once. Later calls return empty bytes, because the caller now maintains its postings.
        """
        if word in self._taken:
            return b"", b""
        wanted = encoded_token(word) + SEPARATOR
        lowest = int(_hashed_positions(bytearray(SEPARATOR + wanted))[0]) & ~POSITION_MASK
        first, end = self._tokens.searchsorted([lowest, lowest | POSITION_MASK])
        if first == end:
            return b"", b""
        self._taken.add(word)
        positions = self._tokens[first:end] & POSITION_MASK
        positions = positions[positions + len(wanted) <= len(self._data)]
        if len(positions):
            kind = f"S{len(wanted)}"
            strings: NDArray[np.bytes_] = np.ndarray(len(self._data) - len(wanted) + 1, kind, self._data, strides=(1,))
            positions = positions[strings[positions] == wanted]
        documents, frequencies = np.unique(self._ends.searchsorted(positions, "right"), return_counts=True)
        return documents.astype(np.int32).tobytes(), frequencies.astype(np.int32).tobytes()


def _hashed_positions(data: bytearray) -> NDArray[np.int64]:
    """Return the position of each token, with a hash of the token in the upper bits."""
    found: list[NDArray[np.int64]] = []
    offset = 0
    while offset < len(data) - 1:
        end = data.index(SEPARATOR, min(offset + BLOCK, len(data) - 1))
        block = data[offset:end] + PADDING
        is_letter = np.frombuffer(block, np.uint8) != SEPARATOR[0]
        edges = np.flatnonzero(is_letter[1:] != is_letter[:-1]).astype(np.int64) + 1
        starts, sizes = edges[::2], edges[1::2] - edges[::2]
        eights: NDArray[np.int64] = np.ndarray(len(block) - 7, "<i8", block, strides=(1,))
        beyond = 8 * np.maximum(8 - sizes, 0)  # the bits that follow a short token
        head, tail = (eights[at] << beyond >> beyond for at in (starts, starts + np.maximum(sizes - 8, 0)))
        is_long = sizes > 16  # `head` and `tail` would miss the middle of these tokens
        spans = zip(starts[is_long].tolist(), edges[1::2][is_long].tolist(), strict=True)
        tail[is_long] = [crc32(block[start:stop]) for start, stop in spans]
        mixed = (head + sizes) * MULTIPLIER
        found.append((mixed ^ mixed >> 32 ^ tail) * MULTIPLIER & ~POSITION_MASK | starts + offset)
        offset = end
    return np.concatenate(found)
