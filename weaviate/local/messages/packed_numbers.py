"""Vectors and other lists of numbers as messages have them: in little-endian bytes."""

from __future__ import annotations

import struct
from math import isfinite
from typing import TYPE_CHECKING, Any, Literal

from weaviate.local.errors import Refusal
from weaviate.local.storage.columns import MultiVector

if TYPE_CHECKING:
    from array import array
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


def vector_of(message: JsonObject) -> list[Any]:
    """Return the vector or multi-vector in `vectorBytes`, or in the older `vector`. It is empty without both."""
    if message.get("type") == MULTI_VECTOR:
        return several_vectors(message)
    numbers: list[Any] = unpack("f", message["vectorBytes"]) or message.get("vector", [])
    if not isfinite(sum(numbers)):
        raise Refusal("a vector must have finite numbers, NaN or infinity was given")
    return numbers


def several_vectors(message: JsonObject) -> list[list[float]]:
    """Return the vectors of a message. Clients send several vectors for one target as a multi-vector."""
    if message.get("type") != MULTI_VECTOR:
        return [vector_of(message)]
    data: bytes = message["vectorBytes"]
    size = 4 * int.from_bytes(data[:2], "little")
    if not size:
        raise Refusal("the multi-vector has no dimensions")
    return [vector_of({"vectorBytes": data[at : at + size]}) for at in range(2, len(data), size)]


def vector_message(name: str, vector: array[float]) -> JsonObject:
    """Return the message `Vectors`."""
    if isinstance(vector, MultiVector):
        data = vector.dimensions.to_bytes(2, "little") + pack("f", vector)
        return {"name": name, "vectorBytes": data, "type": MULTI_VECTOR}
    return {"name": name, "vectorBytes": pack("f", vector), "type": "VECTOR_TYPE_SINGLE_FP32"}
