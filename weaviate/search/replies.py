"""Decode the replies to searches: results with the values that GraphQL has, vectors, and numbers in texts.

Results and their properties are most of a reply. They have readers of their own, which make no dict for each message
and read numbers below 128 without a call. Everything else takes the general way of `weaviate.connect.protobuf`.
"""

from __future__ import annotations

import struct
from decimal import Decimal
from functools import cache, partial
from types import MappingProxyType
from typing import TYPE_CHECKING, Any

from weaviate.connect.floats import json_number
from weaviate.connect.message_api import call
from weaviate.connect.message_tables import INSTALLED, MessageTables
from weaviate.connect.protobuf import field_key, message_reader, read_varint, skip

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from weaviate.connect.flow import Flow
    from weaviate.connect.protobuf import Shortcuts
    from weaviate.types import JsonObject

_PROPERTIES, _METADATA = (field_key("SearchResult", field) for field in ("properties", "metadata"))
_VALUES, _CLASS = (field_key("PropertiesResult", field) for field in ("nonRefProps", "targetCollection"))
_ENTRY = field_key("Properties", "fields")
_ENTRY_NAME, _ENTRY_VALUE = 1 << 3 | 2, 2 << 3 | 2  # the same in all maps of protobuf
_INTEGER, _NUMBER, _BOOLEAN, _NULL = (
    field_key("Value", field) for field in ("intValue", "numberValue", "boolValue", "nullValue")
)
_TEXTS = frozenset(field_key("Value", field) for field in ("textValue", "dateValue", "uuidValue"))
_read_double = struct.Struct("<d").unpack_from
_NOTHING: Mapping[str, Any] = MappingProxyType({})


class FoundObject:
    """An object in a reply.

    `metadata` has only the fields that were sent. `kinds` says which values are a "geoValue" or a "phoneValue", which
    look like nested objects. Only referenced objects have a `class_name`.
    """

    values: JsonObject = {}  # noqa: RUF012 - replaced, never changed. A constructor would cost time for each object
    metadata: Mapping[str, Any] = _NOTHING
    references: Mapping[str, Sequence[FoundObject]] = _NOTHING
    kinds: Mapping[str, str] = _NOTHING
    generated: JsonObject | None = None
    class_name = ""

    @property
    def uuid(self) -> str:
        """The uuid, "" if it was not requested."""
        return str(self.metadata.get("id", ""))

    def add_metadata(self, **fields: Any) -> None:
        """Add fields to the metadata, or replace them."""
        self.metadata = {**self.metadata, **fields}


def search(message: Mapping[str, Any], tables: MessageTables = INSTALLED) -> Flow[JsonObject]:
    """Send a search, and return its reply. Each result in it is a `FoundObject`."""
    return call("Search", message, _SHORTCUTS if tables is INSTALLED else _shortcuts_for(tables), tables)


def _read_result(data: bytes, position: int, end: int) -> FoundObject:
    found = FoundObject()
    while position < end:
        key, size, start = data[position], data[position + 1], position + 2
        if key != _PROPERTIES and key != _METADATA:  # noqa: PLR1714 - faster than a set
            position = _read_other("SearchResult", data, position, found)
            continue
        if size > 127:
            size, start = read_varint(data, position + 1)
        position = start + size
        if key == _PROPERTIES:
            _read_properties(data, start, position, found)
        elif size:
            found.metadata = message_reader("MetadataResult", sparse=True)(data, start, position)
    if position > end:
        raise IndexError("a result ends inside a field")
    return found


def _read_properties(data: bytes, position: int, end: int, found: FoundObject, unused: int = _CLASS) -> FoundObject:
    """Read a `PropertiesResult`. The field with the key `unused` is left out."""
    while position < end:
        key, size, start = data[position], data[position + 1], position + 2
        if key != _VALUES and key != unused:  # noqa: PLR1714 - faster than a set
            position = _read_other("PropertiesResult", data, position, found)
            continue
        if size > 127:
            size, start = read_varint(data, position + 1)
        position = start + size
        if key == _VALUES:
            _read_values(data, start, position, found)
    if position > end:
        raise IndexError("the properties of a result end inside a field")
    return found


def _read_other(name: str, data: bytes, position: int, found: FoundObject) -> int:
    """Read one field of a message the general way, and return the position behind it."""
    key, start = read_varint(data, position)
    end = skip(key, data, start)
    _add_fields(message_reader(name, _SHORTCUTS, sparse=True)(data, position, end), found)
    return end


def _add_fields(message: JsonObject, found: FoundObject) -> None:
    for item in message.get("refProps", ()):
        found.references = {item["propName"]: item["properties"], **found.references}
    found.metadata = message.get("metadata", found.metadata)
    found.generated = message.get("generative", found.generated)
    found.class_name = message.get("targetCollection", found.class_name)


def _read_values(data: bytes, position: int, end: int, found: FoundObject) -> JsonObject:
    """Read `Properties`, a map in which servers write each name before its value."""
    values: JsonObject = {}
    found.values = values
    while position < end:
        if data[position] != _ENTRY:
            key, position = read_varint(data, position)
            position = skip(key, data, position)
            continue
        size, start = data[position + 1], position + 2
        if size > 127:
            size, start = read_varint(data, position + 1)
            length, first = read_varint(data, start + 1)
            last = first + length
            value = read_varint(data, last + 1)[1]
        else:
            first = start + 2
            last = first + data[start + 1]
            value = last + 2
        position = start + size
        if data[start] != _ENTRY_NAME or data[last] != _ENTRY_VALUE or not value <= position <= end:
            raise IndexError("a property lacks its name or its value")
        name, key = data[first:last].decode(), data[value] if value < position else _NULL
        if key in _TEXTS:
            length, first = (data[value + 1], value + 2) if size < 128 else read_varint(data, value + 1)
            values[name] = data[first : first + length].decode()
        elif key == _INTEGER:
            number = read_varint(data, value + 1)[0]
            values[name] = number - (1 << 64) if number >> 63 else number
        elif key == _NUMBER:
            values[name] = json_number(_read_double(data, value + 1)[0])
        else:
            values[name] = None if key == _NULL else _read_value(data, value, position, name, found)
    return values


def _read_value(data: bytes, position: int, end: int, name: str, found: FoundObject) -> Any:
    if data[position] == _BOOLEAN:
        return data[position + 1] == 1
    for kind, content in message_reader("Value", _SHORTCUTS)(data, position, end).items():
        if kind in {"geoValue", "phoneValue"}:
            found.kinds = {**found.kinds, name: kind}
        return _list(content) if kind == "listValue" else content
    raise IndexError(f"{name} has a data type that this client does not know")


def _list(content: JsonObject) -> Any:
    for kind, items in content.items():
        values = items["values"]
        if kind == "intValues":
            return list(struct.unpack(f"<{len(values) // 8}q", values))
        if kind == "numberValues":
            return list(map(json_number, struct.unpack(f"<{len(values) // 8}d", values)))
        return values
    return []


_SHORTCUTS: Shortcuts = (
    ("SearchReply.took", None),  # its shortest decimal takes as long as three results
    ("SearchResult", _read_result),
    ("PropertiesResult", lambda data, start, end: _read_properties(data, start, end, FoundObject(), -1)),
    ("Properties", lambda data, start, end: _read_values(data, start, end, FoundObject())),
)


@cache
def _shortcuts_for(tables: MessageTables) -> Shortcuts:
    """Return readers that also find the metadata of a newer server. They take the general way, except for values."""

    def read_values(data: bytes, start: int, end: int) -> FoundObject:
        _read_values(data, start, end, found := FoundObject())
        return found

    def read_object(name: str, data: bytes, start: int, end: int) -> FoundObject:
        message = message_reader(name, shortcuts, tables, sparse=True)(data, start, end)
        found: FoundObject = message.get("properties") or message.get("nonRefProps") or FoundObject()
        _add_fields(message, found)
        return found

    shortcuts: Shortcuts = (
        ("SearchResult", partial(read_object, "SearchResult")),
        ("PropertiesResult", partial(read_object, "PropertiesResult")),
        ("Properties", read_values),
        ("MetadataResult", message_reader("MetadataResult", (), tables, sparse=True)),
    )
    return shortcuts


def inner_list(message: Mapping[str, Any] | None, key: str) -> list[Any]:
    """Return a nested list, or an empty one if it is missing or null."""
    found: list[Any] | None = None if message is None else message.get(key)
    return found or []


def packed_vector(vector: JsonObject) -> bytes | list[bytes]:
    """Return a named vector as 32-bit floats. A multi-vector begins with its dimensions, and becomes a list."""
    data: bytes = vector["vectorBytes"]
    if vector["type"] != "VECTOR_TYPE_MULTI_FP32":
        return data
    size = 4 * int.from_bytes(data[:2], "little")
    return [data[start : start + size] for start in range(2, len(data), size or 1)]


def certainty_of(distance: float) -> float:
    """Compute the certainty from a distance, rounded as in GraphQL."""
    (exact,) = struct.unpack("<f", struct.pack("<f", distance))
    return json_number(1 - exact / 2)


def number_text(value: float) -> str:
    """Format a number as GraphQL does: whole ones have no point, small and large ones have an exponent."""
    number = Decimal(repr(value)).normalize()
    if not number or -4 <= number.adjusted() < 6:
        return f"{number:f}"
    digits = "".join(map(str, number.as_tuple().digits))
    fraction = f".{digits[1:]}" if len(digits) > 1 else ""
    exponent = number.adjusted()
    return f"{'-' if value < 0 else ''}{digits[0]}{fraction}e{'-' if exponent < 0 else '+'}{abs(exponent):02}"
