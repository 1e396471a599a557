"""Conversions between packed 32-bit floats, as in protobuf messages, and the numbers that JSON responses contain."""

import math
import struct
import sys
from array import array
from collections.abc import Callable, Iterator, Sequence
from functools import cache, lru_cache
from itertools import accumulate, pairwise
from typing import Any

import orjson

__all__ = [
    "PackedVector",
    "is_finite",
    "json_number",
    "pack_floats",
    "read_all_floats",
    "read_floats",
    "shortest_float",
]

_FLOAT = struct.Struct("<f")
_ONE = _FLOAT.pack(1.0)
_VECTORS_AT_ONCE = 16  # so that they stay in the cache of the processor
_ORDER = "" if sys.byteorder == "little" else "<"  # the native format takes less time


def pack_floats(numbers: Sequence[Any]) -> bytes | None:
    """Pack a vector into bytes, as little-endian 32-bit floats.

    Return None if the vector is empty or a multi-vector, or has a bool, a non-number, NaN, or a number beyond 1.7e38.
    `struct` accepts bools, but checking the type of each value would take five times as long as packing. So the types
    are only checked if a packed value is 0 or 1.
    """
    if not numbers or getattr(numbers[0], "shape", None):  # the second is a multi-vector
        return None
    try:
        packed = _format(len(numbers)).pack(*numbers)
    except struct.error, TypeError, OverflowError:
        return None
    highest = packed[3::4]  # as in `is_finite`. A search for one byte is much faster than one for several
    if 0x7F in highest or 0xFF in highest:
        return None
    has_0_or_1 = 0 in highest or (0x3F in highest and packed.rfind(_ONE) >= 0)
    return None if has_0_or_1 and _has_bools(numbers) else packed


class PackedVector(list[Any]):
    """A copy of a vector that caches the result of `pack_floats` in `packed`. The list must not be changed."""

    packed: bytes


def is_finite(packed: bytes) -> bool:
    """Return True if no 32-bit float is infinite, NaN or beyond 1.7e38."""
    highest = packed[3::4]  # the sign, and all but the last bit of the exponent
    return b"\x7f" not in highest and b"\xff" not in highest


def _has_bools(numbers: Sequence[Any]) -> bool:
    """Return True if there is a bool of Python or numpy."""
    return any(kind.__name__.startswith("bool") for kind in set(map(type, numbers)))


@lru_cache(16)
def _format(size: int) -> struct.Struct:
    return struct.Struct(f"{_ORDER}{size}f")


def json_number(value: float) -> float:
    """Return a float as it would be parsed from the server's JSON, which has 1 for 1.0.

    The result is an int if the number is whole and fits into 64 bits.
    """
    if not value.is_integer():
        return value
    if -(2.0**53) < value < 2.0**53:
        return int(value)
    from decimal import Decimal

    whole = int(Decimal(repr(value)))  # JSON has the shortest digits that stand for the number, then zeros
    return whole if -(2**63) <= whole < 2**64 else value


def shortest_float(value: float) -> float:
    """Return the shortest decimal that rounds to the same 32-bit float as `value`: 0.1 for 0.10000000149."""
    if abs(value) < 2**24 and value.is_integer():
        return int(value)
    exact = _FLOAT.pack(value)
    for digits in ("%.6g", "%.7g", "%.8g"):
        candidate = float(digits % value)
        if _FLOAT.pack(candidate) == exact:
            return json_number(candidate)
    return json_number(float(f"{value:.9g}"))


def read_floats(data: bytes) -> list[Any]:
    """Unpack bytes of 32-bit floats into a list of numbers.

    With numpy they are the shortest decimals, as in GraphQL and REST (0.1). Without numpy they are the exact values
    (0.10000000149011612), because finding the shortest ones would take 20 times as long.
    """
    return _vectors_reader()([data])[0]


def read_all_floats(vectors: Sequence[bytes]) -> Iterator[list[Any]]:
    """Yield what `read_floats` returns for each vector, in half the time."""
    read = _vectors_reader()
    for start in range(0, len(vectors), _VECTORS_AT_ONCE):
        yield from read(vectors[start : start + _VECTORS_AT_ONCE])


@cache
def _vectors_reader() -> Callable[[Sequence[bytes]], list[list[Any]]]:
    try:
        import numpy as np
    except ImportError:
        return _exact_floats
    from_buffer, rint = np.frombuffer, np.rint
    scales = np.array([_scale(exponent) for exponent in range(256)] * 2)  # for both signs

    def shortest_floats(vectors: Sequence[bytes]) -> list[list[Any]]:
        """Unpack vectors, and round each 32-bit float to the shortest decimal that identifies it.

        The number of decimal places depends on the float's exponent. If the rounded decimal would give another 32-bit
        float, one more decimal place is used.
        """
        floats = from_buffer(b"".join(vectors), "<f4")
        exact, scale = floats.astype(float), scales.take(floats.view("<u4") >> 23)
        needs_more = (rint(exact * scale) / scale).astype("<f4") != floats
        scale *= needs_more.view("u1") * 9 + 1  # `np.where` is slow for conditions without a pattern
        numbers = rint(exact * scale) / scale
        if (numbers.astype("<f4") != floats).any() or (floats == rint(floats)).any():
            return [through_text(from_buffer(vector, "<f4")) for vector in vectors]
        bounds = accumulate((len(vector) // 4 for vector in vectors), initial=0)
        return [numbers[start:end].tolist() for start, end in pairwise(bounds)]

    def through_text(floats: np.ndarray[Any, np.dtype[np.float32]]) -> list[Any]:
        """Find the shortest decimals by writing and parsing JSON, which is slower but works for floats of any size.

        Whole numbers become ints, as in the server's JSON.
        """
        text = orjson.dumps(floats, option=orjson.OPT_SERIALIZE_NUMPY)
        numbers: list[Any] = orjson.loads(text.replace(b".0,", b",").replace(b".0]", b"]"))
        return numbers

    return shortest_floats


def _scale(exponent: int) -> float:
    """Return 10**n, where n or n + 1 decimal places identify every 32-bit float with this biased exponent.

    Return NaN if rounding can't be used: large floats are whole numbers, and for tiny floats 10**n is not exact.
    """
    decimals = int((150 - exponent) * math.log10(2))
    return float(10**decimals) if 0 < decimals < 22 else math.nan


def _exact_floats(vectors: Sequence[bytes]) -> list[list[Any]]:
    arrays = [array("f", vector) for vector in vectors]
    if sys.byteorder == "big":
        for numbers in arrays:
            numbers.byteswap()
    return [numbers.tolist() for numbers in arrays]
