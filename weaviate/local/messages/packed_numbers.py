"""Vectors and other lists of numbers as messages have them: in little-endian bytes."""

from __future__ import annotations

import struct
from math import isfinite
from typing import TYPE_CHECKING, Any, Literal

from weaviate.local.errors import Refusal, lacking

if TYPE_CHECKING:
    from collections.abc import Sequence

    from weaviate.types import JsonObject

MULTI_VECTOR = "VECTOR_TYPE_MULTI_FP32"


def pack(code: Literal["f", "d", "q"], numbers: Sequence[float]) -> bytes:
    """Encode numbers as float32, float64 or int64."""
    return struct.pack(f"<{len(numbers)}{code}", *numbers)


def unpack(code: Literal["f", "d"], data: bytes) -> list[float]:
    """Decode float32 or float64 numbers. The bytes of an incomplete one are dropped, as on the server."""
    return list(struct.unpack_from(f"<{len(data) // struct.calcsize(code)}{code}", data))


def int64(number: float) -> int:
    """Return a stored integer. Rounding to float64 may have moved it out of the range."""
    return max(-(2**63), min(int(number), 2**63 - 1))


def single_vector(message: JsonObject) -> list[float]:
    """Return the vector of a message with `vectorBytes`, or with the older `vector`. It is empty without both."""
    if message.get("type") == MULTI_VECTOR:
        raise Refusal(lacking("multi-vectors"))
    numbers: list[Any] = unpack("f", message["vectorBytes"]) or message.get("vector", [])
    if not isfinite(sum(numbers)):
        raise Refusal("a vector must have finite numbers, NaN or infinity was given")
    return numbers


def several_vectors(message: JsonObject) -> list[list[float]]:
    """Return the vectors of a message. Clients send several vectors for one target as a multi-vector."""
    if message.get("type") != MULTI_VECTOR:
        return [single_vector(message)]
    data: bytes = message["vectorBytes"]
    size = 4 * int.from_bytes(data[:2], "little")
    if not size:
        raise Refusal("the vectors of the search have no dimensions")
    return [single_vector({"vectorBytes": data[at : at + size]}) for at in range(2, len(data), size)]
