"""Uuids: random ones, those derived from a value, and their checks."""

import math
import os
from collections.abc import Collection, Iterable, Iterator, Sequence
from hashlib import sha1
from typing import Any
from uuid import NAMESPACE_DNS, UUID

from weaviate._core.arguments import get_valid_uuid

_VARIANTS = dict(zip("0123456789abcdef", "89ab" * 4, strict=True))
_VERSION_BITS = bytes(0x40 | byte & 0x0F for byte in range(256))
_VARIANT_BITS = bytes(0x80 | byte & 0x3F for byte in range(256))
_DIGIT_PLACES = tuple(place for place in range(36) if place not in {8, 13, 18, 23})
_NAMESPACE = NAMESPACE_DNS.bytes
_AS_ZEROS = bytes.maketrans(b"123456789abcdef", b"0" * 15)
_ZERO_UUID = b"00000000-0000-0000-0000-000000000000"
_AT_ONCE = 256
_UUID_BYTES = 16
_PART_BYTES = 2**12


CONTENT = "content"
"""The value of `uuid` that derives uuids from the objects."""


def random_uuid() -> str:
    """Return a random version 4 uuid, in half the time of `str(uuid.uuid4())`."""
    return _formatted(os.urandom(16).hex(), "4")


def random_uuid_stream() -> Iterator[str]:
    """Yield random version 4 uuids without end. They are generated 256 at a time, which is faster than one by one."""
    text = bytearray((b"-" * 36 + b" ") * _AT_ONCE)
    while True:
        content = bytearray(os.urandom(16 * _AT_ONCE))
        content[6::16] = content[6::16].translate(_VERSION_BITS)
        content[8::16] = content[8::16].translate(_VARIANT_BITS)
        digits = content.hex().encode()
        for number, place in enumerate(_DIGIT_PLACES):
            text[place::37] = digits[number::32]
        yield from text.decode().split()


def derived_uuid(value: Any, namespace: str) -> str:
    """Return the version 5 uuid of `namespace + str(value)`. This is a faster equivalent of `generate_uuid5`."""
    return _formatted(sha1(_NAMESPACE + (namespace + str(value)).encode(), usedforsecurity=False).hexdigest(), "5")


def _formatted(text: str, version: str) -> str:
    return f"{text[:8]}-{text[8:12]}-{version}{text[13:16]}-{_VARIANTS[text[16]]}{text[17:20]}-{text[20:32]}"


def are_canonical(uuids: Sequence[str]) -> bool:
    """Return True if all strings match `CANONICAL_UUID`, in far less time than matching each."""
    shapes = " ".join(uuids).encode("ascii", "replace").translate(_AS_ZEROS)
    return shapes == b" ".join([_ZERO_UUID] * len(uuids))


def is_uuid(value: Any) -> bool:
    """Return True for a `uuid.UUID`, and for a string that is a uuid, a beacon or the URL of an object."""
    if isinstance(value, UUID):
        return True
    try:
        return isinstance(value, str) and len(value) >= 32 and bool(get_valid_uuid(value.strip()))
    except ValueError:
        return False


def is_blank(key: Any) -> bool:
    """Return True if a key counts as missing: None, an empty or whitespace string, NaN, or NA or NaT of pandas."""
    if isinstance(key, str):
        return not key.strip()
    if isinstance(key, float):
        return math.isnan(key)
    return key is None or type(key).__name__ in {"NAType", "NaTType"}


def read_uuid(value: Any) -> str:
    """Return a value from a uuid column as a canonical uuid. Raises `ValueError` if it is not a uuid."""
    try:
        return get_valid_uuid(value.strip() if isinstance(value, str) else value)
    except TypeError, ValueError:
        raise ValueError("a uuid, as in the first row") from None


def uuid_spellings(uuids: Iterable[str]) -> list[str]:
    """Return uuids, or prefixes of uuids, in lower and in upper case, and with and without hyphens.

    A filter by `_id` needs all of these. Servers return a uuid in lower case with hyphens, but a REST batch indexes it
    as it was written. Programs that use an MD5 digest as the uuid write no hyphens.
    https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/inverted/objects.go#L167

    >>> uuid_spellings(["0000000a-1"])
    ['0000000a-1', '0000000A-1', '0000000a1', '0000000A1']
    """
    cases = [spelling for uuid in uuids for spelling in (uuid, uuid.upper())]
    return [*dict.fromkeys([*cases, *(each.replace("-", "") for each in cases)])]


class PackedUuids:
    """A growing list of uuids, in which each takes 16 bytes.

    >>> uuids = PackedUuids()
    >>> uuids.extend(["6F1C3E8A-3C1D-4D7E-9F6A-2B8A8D5E4C11"])
    >>> len(uuids), list(uuids)
    (1, ['6f1c3e8a-3c1d-4d7e-9f6a-2b8a8d5e4c11'])
    """

    def __init__(self) -> None:
        self._parts: list[bytes] = []
        self._count = 0

    def extend(self, uuids: Collection[str]) -> None:
        """Add uuids. Raises `ValueError` if one is invalid, and then adds none."""
        packed = bytes.fromhex("".join(uuids).replace("-", ""))
        if len(packed) != _UUID_BYTES * len(uuids):
            raise ValueError("a uuid must have 32 hexadecimal digits")
        if self._parts and len(self._parts[-1]) < _PART_BYTES:
            self._parts[-1] += packed
        else:
            self._parts.append(packed)
        self._count += len(uuids)

    def __len__(self) -> int:
        return self._count

    def __contains__(self, uuid: object) -> bool:
        try:
            wanted = bytes.fromhex(str(uuid).replace("-", ""))
        except ValueError:
            return False
        return any(wanted in part and str(uuid) in _unpacked(part) for part in self._parts)

    def __iter__(self) -> Iterator[str]:
        for part in self._parts:
            yield from _unpacked(part)


def _unpacked(part: bytes) -> Iterator[str]:
    for digits in part.hex(" ", _UUID_BYTES).split():
        yield f"{digits[:8]}-{digits[8:12]}-{digits[12:16]}-{digits[16:20]}-{digits[20:]}"


def uuid_text(number: int) -> str:
    """Format a 128-bit integer as a uuid string."""
    text = f"{number:032x}"
    return f"{text[:8]}-{text[8:12]}-{text[12:16]}-{text[16:20]}-{text[20:]}"


def uuid_number(text: str) -> int:
    """Parse a uuid string into a 128-bit integer."""
    return int(text.replace("-", ""), 16)


def uuid_before(number: int) -> str:
    """Return the `after` cursor for a page that starts at the uuid `number`: the previous uuid, or "" for 0."""
    return uuid_text(number - 1) if number else ""
