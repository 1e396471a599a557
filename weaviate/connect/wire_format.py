"""Protobuf encodings that all message types share: numbers, sizes, maps, and JSON as `google.protobuf.Struct`."""

import struct
from collections.abc import Callable, Mapping
from functools import lru_cache
from typing import Any

from weaviate.connect.floats import json_number
from weaviate.types import JsonObject

type Write = Callable[[Any], bytes]
type Read = Callable[[bytes, int], tuple[Any, int]]
type ReadMessage = Callable[[bytes, int, int], Any]

DOUBLE, FLOAT = struct.Struct("<d"), struct.Struct("<f")
VARINT, FIXED_64, SIZED, FIXED_32 = 0, 1, 2, 5
"""The protobuf wire types, which determine the length of a field's value. `SIZED` is length-delimited."""


@lru_cache(8192, typed=True)  # most numbers are sizes, which come again
def varint(number: int) -> bytes:
    """Encode an integer as a protobuf varint, which has 7 bits in each byte."""
    if 0 <= number < 128:
        return number.to_bytes()
    if 128 <= number < 16384:
        return (number >> 7 << 8 | number & 127 | 128).to_bytes(2, "little")
    if number < 0:
        number += 1 << 64
    encoded = bytearray()
    while number > 127:
        encoded.append(number & 127 | 128)
        number >>= 7
    encoded.append(number)
    return bytes(encoded)


def read_varint(data: bytes, position: int) -> tuple[int, int]:
    """Decode the varint at `position`. Return its value and the position after it."""
    value = data[position]
    position += 1
    if value < 128:
        return value, position
    if (byte := data[position]) < 128:
        return value & 127 | byte << 7, position + 1
    value &= 127
    shift = 7
    while True:
        byte = data[position]
        position += 1
        value |= (byte & 127) << shift
        if byte < 128:
            return value, position
        shift += 7
        if shift > 63:
            raise IndexError("a number has more than 64 bits")


def skip(key: int, data: bytes, position: int) -> int:
    """Skip the value at `position`, which belongs to a field with the tag `key`. Return the position after it."""
    wire_type = key & 7
    if wire_type == VARINT:
        return read_varint(data, position)[1]
    if wire_type == SIZED:
        size, position = read_varint(data, position)
        return position + size
    if wire_type in {FIXED_32, FIXED_64}:
        return position + (4 if wire_type == FIXED_32 else 8)
    raise IndexError(f"unknown wire type {wire_type}")


def entry_reader(read: Read, key_of_value: int, default: Any = None) -> Callable[[bytes, int, int], JsonObject]:
    """Return a function that decodes one entry of a protobuf map as `{name: value}`.

    `read` decodes the value, `key_of_value` is the tag of the value's field, and `default` replaces a missing value.
    """

    def read_entry(data: bytes, position: int, end: int) -> JsonObject:
        name, value = "", default
        while position < end:
            key, position = read_varint(data, position)
            if key == 1 << 3 | SIZED:
                name, position = _read_text(data, position)
            elif key == key_of_value:
                value, position = read(data, position)
            else:
                position = skip(key, data, position)
        return {name: value}

    return read_entry


def sized_reader(read: ReadMessage) -> Read:
    """Return a function that reads a length prefix, and then decodes that many bytes with `read`."""

    def read_sized(data: bytes, position: int) -> tuple[Any, int]:
        size = data[position]
        position += 1
        if size > 127:
            size, position = read_varint(data, position - 1)
        end = position + size
        if end > len(data):
            raise IndexError("a field is longer than the message")
        return read(data, position, end), end

    return read_sized


def bytes_between(data: bytes, start: int, end: int) -> bytes:
    """Return `data[start:end]`. This is the reader for fields of type bytes."""
    return data[start:end]


def text_between(data: bytes, start: int, end: int) -> str:
    """Decode `data[start:end]` as UTF-8. This is the reader for fields of type string."""
    return data[start:end].decode()


_read_text = sized_reader(text_between)


def encode_struct(value: Mapping[str, Any]) -> bytes:
    """Encode a JSON object as `google.protobuf.Struct`. Its values must have the types that a JSON parser returns."""
    parts: list[bytes] = []
    for key, item in value.items():
        kind = item.__class__
        if kind is str:
            content = item.encode()
            parts += (_text_entry(key, len(content)), content)
        elif kind is float or kind is int:
            parts += (_number_entry(key), DOUBLE.pack(item))
        elif kind is bool:
            parts.append(_boolean_entry(key, item))
        else:
            content = _JSON_WRITERS[kind](item)
            parts += (_struct_entry(key, len(content)), content)
    return b"".join(parts)


@lru_cache(4096)
def _struct_entry(key: str, size: int) -> bytes:
    """Return the bytes that precede a value of `size` bytes in a `Struct` entry: the tags, the lengths and `key`."""
    name = key.encode()
    start = b"".join((b"\n", varint(len(name)), name, b"\x12", varint(size)))
    return b"".join((b"\n", varint(len(start) + size), start))


@lru_cache(8192)
def _text_entry(key: str, size: int) -> bytes:
    start = b"\x1a" + varint(size)
    return _struct_entry.__wrapped__(key, len(start) + size) + start


@lru_cache(4096)
def _number_entry(key: str) -> bytes:
    return _struct_entry(key, 1 + DOUBLE.size) + b"\x11"


@lru_cache(4096)
def _boolean_entry(key: str, value: object) -> bytes:
    content = _JSON_WRITERS[bool](value)
    return _struct_entry(key, len(content)) + content


def _encode_text(value: str) -> bytes:
    content = value.encode()
    return b"".join((b"\x1a", varint(len(content)), content))


def _encode_json_list(values: list[Any]) -> bytes:
    parts: list[bytes] = []
    for item in values:
        content = _JSON_WRITERS[type(item)](item)
        parts += (b"\n", varint(len(content)), content)
    items = b"".join(parts)
    return b"".join((b"2", varint(len(items)), items))


def _encode_json_object(value: dict[str, Any]) -> bytes:
    content = encode_struct(value)
    return b"".join((b"*", varint(len(content)), content))


_JSON_WRITERS: dict[type, Write] = {
    str: _encode_text,
    int: lambda value: b"\x11" + DOUBLE.pack(value),
    float: lambda value: b"\x11" + DOUBLE.pack(value),
    bool: lambda value: b" \1" if value else b" \0",
    type(None): lambda _: b"\x08\0",
    list: _encode_json_list,
    dict: _encode_json_object,
}
"""For each JSON type, the function that encodes a value as a `google.protobuf.Value`, including the field's tag."""


def read_struct(data: bytes, position: int, end: int) -> JsonObject:
    """Decode `google.protobuf.Struct` to a JSON object."""
    found: JsonObject = {}
    while position < end:
        entry, position = _read_json_entry(data, position + 1)  # there is one field, whose key has one byte
        found |= entry
    return found


def _read_json(data: bytes, position: int, end: int) -> Any:
    if position == end:
        return None
    key = data[position]
    position += 1
    match key >> 3:
        case 2:
            return json_number(DOUBLE.unpack_from(data, position)[0])
        case 3:
            return _read_text(data, position)[0]
        case 4:
            return data[position] == 1
        case 5:
            return _read_json_object(data, position)[0]
        case 6:
            return _read_json_list(data, position)[0]
        case _:
            return None


def _read_json_values(data: bytes, position: int, end: int) -> list[Any]:
    values: list[Any] = []
    while position < end:
        value, position = _read_json_value(data, position + 1)
        values.append(value)
    return values


_read_json_value = sized_reader(_read_json)
_read_json_object = sized_reader(read_struct)
_read_json_list = sized_reader(_read_json_values)
_read_json_entry = sized_reader(entry_reader(_read_json_value, 2 << 3 | SIZED))
