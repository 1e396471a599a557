"""Encode the objects and references of a batch, as JSON or as gRPC messages.

An item is encoded when it is added, so later changes to the user's data have no effect. The encoded bytes are copies of
orjson's output, because that output can occupy up to eight times its length in memory.
"""

import re
import struct
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from functools import lru_cache
from typing import Any, TypeIs, cast

import orjson

from weaviate._core.arguments import (
    FLOAT32_MAX,
    beacon_of,
    check_type,
    get_valid_uuid,
    get_vector,
    is_single_row,
    reference_source,
    type_name,
    without_twin,
)
from weaviate._core.objects import ColumnVector
from weaviate._core.value_errors import RefusedValueError
from weaviate.connect.encoding import encode_json
from weaviate.connect.floats import is_finite, pack_floats
from weaviate.connect.protobuf import encode, encode_struct, encoded_key, varint
from weaviate.types import Vector, VectorInput

_RESULT_KEY = b'"result"'
_BEACON = re.compile(rb"weaviate://localhost/(?:[\w:]+/)?([0-9a-fA-F-]{36})")
_FLOAT_BYTES = 4
_ANY_UUID = "00000000-0000-0000-0000-000000000000"
_BRACE, _QUOTE, _E, _U = b'{"eu'  # bytes are searched and compared faster as numbers
_SCALARS = frozenset({str, int, float, bool, type(None)})
_UNNAMED = frozenset({list, tuple, ColumnVector})  # a lookup by type is faster than `isinstance`


@dataclass(frozen=True, slots=True)
class Form:
    """The facts about a payload that its request depends on."""

    is_message: bool = False
    """True for a gRPC message, and False for JSON."""

    is_plain: bool = True
    """False if the properties contain the text `"result"`, which could be mistaken for an item result in a response."""

    has_single_row: bool = False
    """True if a named vector was given with the shape (1, n), which can mean a vector or a multi-vector."""

    has_mixed_vectors: bool = False
    """True if the object has an unnamed vector beside named ones."""


# Nearly all items share one of these, because a new form for each would slow down a batch.
AS_JSON = Form()
AS_MESSAGE = Form(is_message=True)


def encode_object(
    properties: Mapping[str, Any],
    class_name: str,
    uuid: str,
    vector: VectorInput | None,
    tenant: str | None,
    where: str = "",
    *,
    as_message: bool = False,
) -> tuple[bytes, Form]:
    """Encode an object for a batch request, and return its payload and the form of that payload.

    `class_name` and `uuid` must already be normalized. `where` is the prefix of the paths in error messages.

    The payload is JSON. With `as_message=True` it is a gRPC message, unless only the REST API accepts the vector.
    """
    if type(properties) is not dict and not isinstance(properties, Mapping):  # pyright: ignore[reportUnnecessaryIsInstance]
        raise TypeError(f"data_object must be a dict, {type_name(properties)} was given")
    values = encode_json(properties, where or f"object {uuid}.properties")
    if tenant is not None:
        check_type(tenant, str, "tenant")
    form = AS_JSON
    if vector is not None and _is_named(vector):
        vector = without_twin(vector)
        form = _json_form(vector)
    vectors = _message_vectors(vector) if as_message and not form.has_single_row else None
    if vectors is not None:
        content = _struct_of(cast("Mapping[str, Any]", properties), values)
        payload = _object_message(content, class_name, uuid, vectors, tenant)
        form = AS_MESSAGE
    elif vector is None and tenant is None:  # a shortcut for speed
        payload = b"".join((_class_part(class_name), values, b',"id":"', uuid.encode(), b'"}'))
    else:
        payload = _object_json(values, class_name, uuid, vector, tenant)
    if values.find(_RESULT_KEY) >= 0:  # `in` is slower, because it first tries to convert to an int
        form = replace(form, is_plain=False)
    return payload, form


def _json_form(vectors: Mapping[str, Vector]) -> Form:
    """Return the form that an object with these named vectors has as JSON."""
    has_single_row = any(name and is_single_row(vector) for name, vector in vectors.items())
    has_mixed_vectors = "" in vectors and len(vectors) > 1
    if has_single_row or has_mixed_vectors:
        return Form(has_single_row=has_single_row, has_mixed_vectors=has_mixed_vectors)
    return AS_JSON


def _object_json(values: bytes, class_name: str, uuid: str, vector: VectorInput | None, tenant: str | None) -> bytes:
    parts = [_class_part(class_name), values, b',"id":"', uuid.encode(), b'"', *_rest_vectors(vector)]
    if tenant is not None:
        parts += (b',"tenant":', encode_json(tenant, "tenant"))
    parts.append(b"}")
    return b"".join(parts)


@lru_cache(256)
def _class_part(class_name: str) -> bytes:
    return b'{"class":' + encode_json(class_name, "class_name") + b',"properties":'


def _struct_of(properties: Mapping[str, Any], values: bytes) -> bytes:
    """Encode properties as a `Struct`. `values` is their JSON, which has the plain form of dates, tuples and such."""
    if _SCALARS.issuperset(map(type, properties.values())):
        try:
            return encode_struct(properties)
        except struct.error:  # an integer beyond all floats, which the parser reports
            pass
    return encode_struct(orjson.loads(values))


def _object_message(content: bytes, class_name: str, uuid: str, vectors: list[bytes], tenant: str | None) -> bytes:
    start, middle = _object_frame(class_name, tenant, len(content))
    return b"".join([start, uuid.encode(), middle, content, *vectors])


@lru_cache(4096)
def _object_frame(class_name: str, tenant: str | None, size: int) -> tuple[bytes, bytes]:
    """Return the bytes of a `BatchObject` message before its uuid, and before its `size` bytes of property values."""
    start, before_properties, before_values = _class_frame(class_name, tenant)
    head = before_values + varint(size)
    return start, before_properties + varint(len(head) + size) + head


@lru_cache(256)
def _class_frame(class_name: str, tenant: str | None) -> tuple[bytes, bytes, bytes]:
    """Return the constant bytes of a `BatchObject` message for a class and tenant.

    The three parts come before the uuid, before the properties, and before the property values.
    """
    shard = encode("BatchObject", {"collection": class_name, "tenant": tenant})
    uuid = encoded_key("BatchObject", "uuid") + varint(36)
    properties = encoded_key("BatchObject", "properties")
    return uuid, shard + properties, encoded_key("BatchObjectProperties", "nonRefProperties")


def encode_reference(
    uuid: str,
    class_name: str,
    property_name: str,
    target: tuple[str | None, str],
    tenant: str | None,
    *,
    as_message: bool = False,
) -> tuple[bytes, Form]:
    """Encode a cross-reference for a batch request, and return its payload and the form of that payload.

    The payload is JSON, or with `as_message=True` a gRPC message.

    `target` is the class name, which may be None, and the uuid of the object that the reference points to.
    """
    if tenant is not None:
        check_type(tenant, str, "tenant")
    if as_message:
        message = {"fromCollection": class_name, "fromUuid": uuid, "name": property_name, "tenant": tenant}
        return encode("BatchReference", {**message, "toCollection": target[0], "toUuid": target[1]}), AS_MESSAGE
    start, middle = _reference_frame(class_name, property_name, target[0])
    parts = [start, get_valid_uuid(uuid).encode(), middle, get_valid_uuid(target[1]).encode(), b'"']
    if tenant is not None:
        parts += (b',"tenant":', encode_json(tenant, "tenant"))
    parts.append(b"}")
    return b"".join(parts), AS_JSON


@lru_cache(256, typed=True)
def _reference_frame(class_name: str, property_name: str, to_class: str | None) -> tuple[bytes, bytes]:
    """Validate the names of a reference, and return the JSON that comes before its source uuid and its target uuid.

    The JSON is built as a string, because beacons contain no characters that need escaping.
    """
    source = reference_source(_ANY_UUID, class_name, property_name)
    beacon = beacon_of(_ANY_UUID, to_class)
    start, middle, _ = f'{{"from":"{source}","to":"{beacon}'.split(_ANY_UUID)
    return start.encode(), middle.encode()


def beacon_uuids(payload: bytes) -> Sequence[str]:
    """Return the uuids of the objects that an encoded object refers to. Beacons are plain text in JSON and in gRPC."""
    if payload.find(b"weaviate://") < 0:
        return ()
    return [uuid.decode().lower() for uuid in _BEACON.findall(payload)]


def without_uuid(payload: bytes, uuid: str) -> bytes:
    """Return an encoded object with its uuid removed.

    The result identifies an object that is added again with a different random uuid.
    """
    return payload.replace(uuid.encode(), b"")


def content_keys(
    properties: Mapping[str, Any], class_name: str, uuid: str, vector: VectorInput | None, tenant: str | None
) -> list[bytes]:
    """Return the JSON and gRPC encodings of an object without its uuid, as keys to recognize the object by content.

    Both are needed, because the batch may switch to the other API before the object is added again.
    """
    encoded = (encode_object(properties, class_name, uuid, vector, tenant, as_message=each) for each in (False, True))
    return [without_uuid(payload, uuid) for payload, _ in encoded]


def _rest_vectors(vector: VectorInput | None) -> list[bytes]:
    if vector is None:
        return []
    if not _is_named(vector):
        encoded = _json_vector(vector)
        if encoded.startswith(b"[["):  # the server would reject the whole request
            raise RefusedValueError(
                "vector must be a list of numbers, a list of lists was given: pass one row, such as vectors[0]. "
                'A multi-vector needs its name, as in {"tokens": vectors}'
            )
        return [b',"vector":', encoded]
    if "" in vector:
        return _rest_vectors(vector[""]) + _rest_vectors({name: each for name, each in vector.items() if name})
    named = [encode_json(name, "vector name") + b":" + _json_vector(each) for name, each in vector.items()]
    return [b',"vectors":{', b",".join(named), b"}"]


def _message_vectors(vector: VectorInput | None) -> list[bytes] | None:
    """Encode the vectors of an object as gRPC message fields. Return None if they must be sent over REST instead."""
    if vector is None:
        return []
    if not _is_named(vector):
        packed = _packed_vector(vector)
        return None if packed is None else [encoded_key("BatchObject", "vectorBytes"), varint(len(packed)), packed]
    named = [{"name": name, "vectorBytes": _packed_vector(value)} for name, value in vector.items()]
    if named and all(all(each.values()) for each in named):
        return [encode("BatchObject", {"vectors": named})]
    return None


def _is_named(vector: VectorInput) -> TypeIs[Mapping[str, Vector]]:
    return type(vector) not in _UNNAMED and isinstance(vector, Mapping)


def _packed_vector(vector: Any) -> bytes | None:
    """Pack a vector as 32-bit floats. Return None if it can't be packed, so that the REST encoding handles it."""
    kind = vector.__class__
    if kind is list or kind is tuple:
        return pack_floats(vector)
    if kind is ColumnVector:
        return cast("ColumnVector", vector).packed()
    if kind.__module__ == "numpy" and vector.ndim == 1 and vector.dtype.kind in "fiu" and vector.size:
        if vector.itemsize > _FLOAT_BYTES and not float(abs(vector).max()) <= FLOAT32_MAX:
            return None
        packed = vector.astype("<f4").tobytes()
        return packed if is_finite(packed) else None
    return pack_floats(get_vector(vector))


def _flat_vector(vector: Any) -> bytes | None:
    """Serialize a flat list or array of finite numbers to JSON. Return None for any other value.

    orjson also accepts strings, booleans, and NaN, which it writes as null. Each of these leaves a character in the
    output that a number does not have, so scanning the output is enough to validate it.
    """
    if type(vector) is ColumnVector:
        return vector.json()
    if not isinstance(vector, (list, tuple)) and getattr(vector, "ndim", None) != 1:
        return None
    try:
        encoded = orjson.dumps(vector, None, orjson.OPT_SERIALIZE_NUMPY)
    except TypeError:
        return None
    if _U in encoded or _QUOTE in encoded or _BRACE in encoded or encoded.rfind(b"[") != 0:
        return None
    if _E in encoded:
        part = encoded[encoded.find(_E) : encoded.rfind(_E) + 2]  # counting takes far longer than finding
        if part.count(b"e") != part.count(b"e-"):
            return None  # the "e" is from `false`, or from a large number that `get_vector` must check
    return encoded


def _json_vector(vector: Vector) -> bytes:
    """Serialize a vector or multi-vector to JSON. Raises an error if the value is not a valid vector."""
    return _flat_vector(vector) or encode_json(get_vector(vector), "vector")
