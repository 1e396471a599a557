"""Encode and decode the binary messages of the server's message API (protobuf), by generated tables.

A message is a dict with the names of the JSON form, such as `{"collection": "Article", "limit": 5}`. Integers are int,
bytes are bytes, and values of enums are their names. Decoded messages have a value for each field, except for groups of
fields of which a message has one.
"""

from __future__ import annotations

import struct
from functools import cache, lru_cache
from typing import TYPE_CHECKING, Any, TypeAlias

from weaviate.connect.floats import json_number, shortest_float
from weaviate.connect.message_tables import INSTALLED

if TYPE_CHECKING:
    from collections.abc import Callable, Mapping

    from weaviate_messages import types

    from weaviate.connect.message_tables import MessageTables
    from weaviate.types import JsonObject

    messages = types
    """A `TypedDict` for each message."""

    Write: TypeAlias = Callable[[Any], bytes]
    Read: TypeAlias = Callable[[bytes, int], tuple[Any, int]]
    Add: TypeAlias = Callable[[Any, Any], None] | None
    ReadMessage: TypeAlias = Callable[[bytes, int, int], Any]
    Shortcuts: TypeAlias = tuple[tuple[str, ReadMessage], ...]
    """Types of messages, each with a function that reads one between two positions in place of the general way."""

_SMALL = [bytes([number]) for number in range(128)]
_DOUBLE, _FLOAT = struct.Struct("<d"), struct.Struct("<f")
_VARINT, _FIXED_64, _SIZED, _FIXED_32 = 0, 1, 2, 5
"""The wire types: how the end of a field is found."""

_WIRE_TYPES = {
    "double": _FIXED_64,
    "float": _FIXED_32,
    **dict.fromkeys(("bool", "int32", "int64", "null", "uint32", "uint64"), _VARINT),
}
_DEFAULTS: dict[str, Any] = {
    "bool": False,
    "bytes": b"",
    "string": "",
    **dict.fromkeys(("double", "float", "int32", "int64", "uint32", "uint64"), 0),
}


def encode(name: str, message: Mapping[str, Any], version: str = "", tables: MessageTables = INSTALLED) -> bytes:
    """Encode a message of this type. Raises `ValueError` for fields that it does not have, and wrong values.

    `version` is that of the server. Servers ignore fields and values that they don't know, so newer ones are refused.
    """
    writers = _writers(name, version, tables)
    try:
        return b"".join([writers[key](value) for key, value in message.items() if value is not None])
    except KeyError as error:
        place = next((place for place in tables.since if place.endswith(f".{error.args[0]}")), None)
        reason = "" if place is None else f": it needs Weaviate {tables.since[place]}, the server has {version}"
        raise ValueError(f"{name} has no field or value {error}{reason}") from None
    except (AttributeError, TypeError, struct.error, OverflowError) as error:
        raise ValueError(f"{name} can't have these values: {error}") from error


def decode(name: str, data: bytes, shortcuts: Shortcuts = (), tables: MessageTables = INSTALLED) -> JsonObject:
    """Decode a message of this type. Unknown fields are left out. Raises `ValueError` if the data are damaged."""
    try:
        return message_reader(name, shortcuts, tables)(data, 0, len(data))
    except (IndexError, RecursionError, UnicodeDecodeError, struct.error) as error:
        raise ValueError(f"the data are no {name}, or were cut off: {error}") from error


def field_key(name: str, field: str) -> int:
    """Return the number that stands before a field of a message: its own, and the wire type."""
    return INSTALLED.numbers[name][field] << 3 | _wire_type(INSTALLED.fields[name][field].removesuffix("?"), INSTALLED)


def encode_field(name: str, field: str, content: bytes) -> bytes:
    """Return an encoded text or message as a field of a message."""
    return b"".join((encoded_key(name, field), varint(len(content)), content))


@cache
def encoded_key(name: str, field: str) -> bytes:
    """Return what stands before the length and the content of a field."""
    return varint(field_key(name, field))


def varint(number: int) -> bytes:
    """Encode a number with 7 bits in each byte."""
    if 0 <= number < 128:
        return _SMALL[number]
    if 0 <= number < 16384:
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
    """Return a number, and the position behind it."""
    value = data[position]
    position += 1
    if value < 128:
        return value, position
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
    """Return the position behind a field whose key was read."""
    wire_type = key & 7
    if wire_type == _VARINT:
        return read_varint(data, position)[1]
    if wire_type == _SIZED:
        size, position = read_varint(data, position)
        return position + size
    if wire_type in {_FIXED_32, _FIXED_64}:
        return position + (4 if wire_type == _FIXED_32 else 8)
    raise IndexError(f"unknown wire type {wire_type}")


# Encoding


@cache
def _writers(name: str, version: str, tables: MessageTables) -> dict[str, Write]:
    """Return the function for each field of a message, which returns the field with its key."""
    return {
        field: _writer(tables.numbers[name][field], kind, version, tables)
        for field, kind in tables.fields[name].items()
        if tables.is_known(f"{name}.{field}", version)
    }


def _writer(number: int, kind: str, version: str, tables: MessageTables) -> Write:
    kind = kind.removesuffix("?")
    if kind.startswith("["):
        return _list_writer(number, kind[1:-1], version, tables)
    if kind.startswith("{"):
        key, value = _writer(1, "string", version, tables), _writer(2, kind[1:-1], version, tables)
        entry = _sized(number, lambda item: key(item[0]) + value(item[1]))
        return lambda values: b"".join(map(entry, values.items()))
    write = _value_writer(kind, version, tables)
    wire_type = _wire_type(kind, tables)
    if wire_type == _SIZED:
        return _sized(number, write)
    prefix = varint(number << 3 | wire_type)
    return lambda value: prefix + write(value)


def _list_writer(number: int, kind: str, version: str, tables: MessageTables) -> Write:
    if _wire_type(kind, tables) == _SIZED:
        write = _writer(number, kind, version, tables)
        return lambda values: b"".join(map(write, values))
    write_one = _value_writer(kind, version, tables)
    return _sized(number, lambda values: b"".join(map(write_one, values)))


def _sized(number: int, write: Write) -> Write:
    prefix = varint(number << 3 | _SIZED)

    def write_sized(value: Any) -> bytes:
        content = write(value)
        return b"".join((prefix, varint(len(content)), content))

    return write_sized


def _value_writer(kind: str, version: str, tables: MessageTables) -> Write:
    match kind:
        case "string":
            return str.encode
        case "bytes":
            return bytes
        case "double":
            return _DOUBLE.pack
        case "float":
            return _FLOAT.pack
        case "json":
            return encode_struct
        case "null":
            return lambda _: b"\0"
        case _ if kind in _WIRE_TYPES:
            return varint
        case _ if kind in tables.enums:
            numbers = {
                value: varint(number)
                for value, number in tables.numbers[kind].items()
                if tables.is_known(f"{kind}.{value}", version)
            }
            return numbers.__getitem__
        case _:
            return lambda value: encode(kind, value, version, tables)


def _wire_type(kind: str, tables: MessageTables) -> int:
    return _VARINT if kind in tables.enums else _WIRE_TYPES.get(kind, _SIZED)


def encode_struct(value: Mapping[str, Any]) -> bytes:
    """Encode a JSON object as `google.protobuf.Struct`. Its values must have the types that a JSON parser returns."""
    parts: list[bytes] = []
    for key, item in value.items():
        name, content = _struct_key(key), _JSON_WRITERS[type(item)](item)
        size = varint(len(content))
        parts += (b"\n", varint(len(name) + len(size) + len(content)), name, size, content)
    return b"".join(parts)


@lru_cache(4096)
def _struct_key(key: str) -> bytes:
    """Return the key of an entry of a struct, and the beginning of its value."""
    content = key.encode()
    return b"".join((b"\n", varint(len(content)), content, b"\x12"))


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
    int: lambda value: b"\x11" + _DOUBLE.pack(value),
    float: lambda value: b"\x11" + _DOUBLE.pack(value),
    bool: lambda value: b" \1" if value else b" \0",
    type(None): lambda _: b"\x08\0",
    list: _encode_json_list,
    dict: _encode_json_object,
}
"""How values of `google.protobuf.Value` are encoded, with the keys of their fields."""


# Decoding

_REPEATED = {("MetadataResult", "vector")}
"""Fields that servers send beside a shorter form of the same, here `vectorBytes`. They are not read."""


@cache
def message_reader(
    name: str, shortcuts: Shortcuts = (), tables: MessageTables = INSTALLED, *, sparse: bool = False
) -> Callable[[bytes, int, int], JsonObject]:
    """Return the function that decodes a message of this type between two positions.

    `sparse` leaves out fields that were not sent, except lists and dicts.
    """
    groups = tables.groups.get(name, {})
    kinds = {field: kind for field, kind in tables.fields[name].items() if (name, field) not in _REPEATED}
    empty = [field for field, kind in kinds.items() if kind[0] in "[{"]
    shown = empty if sparse else kinds.keys() - groups.keys()
    defaults = {field: _default(kind, tables) for field, kind in kinds.items() if field in shown}
    fields: dict[int, tuple[str, Add, Read]] = {}
    for field, kind in kinds.items():
        for key, how, read_field in _field_readers(
            tables.numbers[name][field], kind.removesuffix("?"), shortcuts, tables
        ):
            fields[key] = (field, how, read_field)

    def read(data: bytes, position: int, end: int) -> JsonObject:
        found = defaults.copy()
        for field in empty:
            found[field] = defaults[field].copy()
        while position < end:
            key = data[position]
            position += 1
            if key > 127:
                key, position = read_varint(data, position - 1)
            known = fields.get(key)
            if known is None:
                position = skip(key, data, position)
                continue
            field, how, read_value = known
            value, position = read_value(data, position)
            if how is None:
                found[field] = value
            else:
                how(found[field], value)
        if position > end:
            raise IndexError(f"{name} ends inside a field")
        return found

    return read


def _default(kind: str, tables: MessageTables) -> Any:
    if kind.endswith("?"):
        return None
    if kind[0] in "[{":
        return [] if kind[0] == "[" else {}
    if kind in tables.enums:
        return next(name for name, number in tables.numbers[kind].items() if number == 0)
    return _DEFAULTS.get(kind)


def _field_readers(number: int, kind: str, shortcuts: Shortcuts, tables: MessageTables) -> list[tuple[int, Add, Read]]:
    """Return the keys that a field may have, the method that adds to its list or dict, and how it is read."""
    inner = kind.strip("[]{}")
    read, wire_type = _value_reader(inner, shortcuts, tables), _wire_type(inner, tables)
    if kind.startswith("{"):
        read_entry = _sized_reader(_entry_reader(read, 2 << 3 | wire_type, _default(inner, tables)))
        return [(number << 3 | _SIZED, dict[str, Any].update, read_entry)]
    if not kind.startswith("["):
        return [(number << 3 | wire_type, None, read)]
    readers: list[tuple[int, Add, Read]] = [(number << 3 | wire_type, list[Any].append, read)]
    if wire_type != _SIZED:

        def read_packed(data: bytes, position: int, end: int) -> list[Any]:
            values: list[Any] = []
            while position < end:
                value, position = read(data, position)
                values.append(value)
            return values

        readers.append((number << 3 | _SIZED, list[Any].extend, _sized_reader(read_packed)))
    return readers


def _entry_reader(read: Read, key_of_value: int, default: Any = None) -> Callable[[bytes, int, int], JsonObject]:
    def read_entry(data: bytes, position: int, end: int) -> JsonObject:
        name, value = "", default
        while position < end:
            key, position = read_varint(data, position)
            if key == 1 << 3 | _SIZED:
                name, position = _read_text(data, position)
            elif key == key_of_value:
                value, position = read(data, position)
            else:
                position = skip(key, data, position)
        return {name: value}

    return read_entry


def _sized_reader(read: ReadMessage) -> Read:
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


_read_text: Read = _sized_reader(lambda data, start, end: data[start:end].decode())


def _value_reader(kind: str, shortcuts: Shortcuts, tables: MessageTables) -> Read:
    if kind in _READERS:
        return _READERS[kind]
    if kind in tables.enums:
        return _enum_reader(kind, tables)

    def read(data: bytes, start: int, end: int) -> JsonObject:
        return message_reader(kind, shortcuts, tables)(data, start, end)  # looked up late: a message may contain itself

    return _sized_reader(dict(shortcuts).get(kind, read))


def _read_signed(data: bytes, position: int) -> tuple[int, int]:
    value, position = read_varint(data, position)
    return (value - (1 << 64) if value >> 63 else value), position


def _enum_reader(kind: str, tables: MessageTables) -> Read:
    names = {number: name for name, number in tables.numbers[kind].items()}

    def read_enum(data: bytes, position: int) -> tuple[Any, int]:
        number, position = read_varint(data, position)
        return names.get(number, number), position

    return read_enum


def _read_struct(data: bytes, position: int, end: int) -> JsonObject:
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
            return json_number(_DOUBLE.unpack_from(data, position)[0])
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


_read_json_value = _sized_reader(_read_json)
_read_json_object = _sized_reader(_read_struct)
_read_json_list = _sized_reader(_read_json_values)
_read_json_entry = _sized_reader(_entry_reader(_read_json_value, 2 << 3 | _SIZED))
_READERS: dict[str, Read] = {
    "bool": lambda data, position: (data[position] == 1, position + 1),
    "bytes": _sized_reader(lambda data, start, end: data[start:end]),
    "double": lambda data, position: (json_number(_DOUBLE.unpack_from(data, position)[0]), position + 8),
    "float": lambda data, position: (shortest_float(_FLOAT.unpack_from(data, position)[0]), position + 4),
    "int32": _read_signed,
    "int64": _read_signed,
    "json": _read_json_object,
    "null": lambda data, position: (None, read_varint(data, position)[1]),
    "string": _read_text,
    "uint32": read_varint,
    "uint64": read_varint,
}
