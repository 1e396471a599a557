"""Items and requests of a batch. Items are encoded when they are added, so later changes don't matter.

The bytes are copies of what orjson returns, which takes up to eight times as much memory as it shows.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass
from enum import Enum
from functools import lru_cache
from typing import TYPE_CHECKING, Any, Literal, TypeAlias, cast

import orjson

from weaviate._core.arguments import (
    FLOAT32_MAX,
    beacon_of,
    get_valid_uuid,
    get_vector,
    is_single_row,
    reference_source,
    type_name,
    without_twin,
)
from weaviate._core.definitions import multi_vector_names
from weaviate._core.objects import ColumnVector
from weaviate._server.catalog import visible_class, with_rows
from weaviate.connect import operations
from weaviate.connect.encoding import encode_json, encode_properties
from weaviate.connect.floats import is_finite, pack_floats, read_floats
from weaviate.connect.protobuf import decode, encode, encode_struct, encoded_key, varint
from weaviate.connect.transport import LARGE_BODY, keep_freed_memory

if TYPE_CHECKING:
    from collections.abc import Sequence

    from typing_extensions import TypeIs

    from weaviate.connect.flow import Flow
    from weaviate.connect.operations import Operation
    from weaviate.types import JsonObject, Vector, VectorInput

_RESULT_KEY = b'"result"'
_BEACON = re.compile(rb"weaviate://localhost/(?:[\w:]+/)?([0-9a-fA-F-]{36})")
_END_WITH_SINGLE_ROW = b" }"  # JSON ignores the space, which marks the object until its class is known
_FLOAT_BYTES = 4
_ANY_UUID = "00000000-0000-0000-0000-000000000000"
_BRACE, _QUOTE, _SPACE, _E, _U = b'{" eu'  # bytes are searched and compared faster as numbers
_UNNAMED = frozenset({list, tuple, ColumnVector})  # `isinstance` takes longer


def encode_object(
    properties: Mapping[str, Any],
    class_name: str,
    uuid: str,
    vector: VectorInput | None,
    tenant: str | None,
    where: str = "",
    *,
    as_message: bool = False,
) -> tuple[bytes, bool]:
    """Return an encoded object, and False if it contains something that looks like the result of a batch.

    `class_name` and `uuid` must be in the form that is sent. `where` starts the path that errors name. `as_message`
    encodes for the message API, unless only the REST API takes the vector.
    """
    if type(properties) is not dict and not isinstance(properties, Mapping):  # pyright: ignore[reportUnnecessaryIsInstance]
        raise TypeError(f"data_object must be a dict, {type_name(properties)} was given")
    values = encode_properties(properties, where or f"object {uuid}.properties")
    is_plain = values.find(_RESULT_KEY) < 0  # `in` takes longer, because it first tries an int
    if vector is None and tenant is None and not as_message:
        return b"".join((_class_part(class_name), values, b',"id":"', uuid.encode(), b'"}')), is_plain
    has_single_row = vector is not None and _is_named(vector) and _has_single_row(vector := without_twin(vector))
    vectors = _message_vectors(vector) if as_message and not has_single_row else None
    if vectors is not None:
        return _object_message(values, class_name, uuid, vectors, tenant), is_plain
    parts = [_class_part(class_name), values, b',"id":"', uuid.encode(), b'"', *_rest_vectors(vector)]
    if tenant is not None:
        parts += (b',"tenant":', encode_json(tenant, "tenant"))
    parts.append(_END_WITH_SINGLE_ROW if has_single_row else b"}")
    return b"".join(parts), is_plain


def beacon_uuids(payload: bytes) -> Sequence[str]:
    """Return the uuids that an encoded object refers to. Both APIs have beacons as plain text."""
    if payload.find(b"weaviate://") < 0:
        return ()
    return [uuid.decode().lower() for uuid in _BEACON.findall(payload)]


def _has_single_row(vectors: Mapping[str, Vector]) -> bool:
    return any(name and is_single_row(vector) for name, vector in vectors.items())


def fit_single_rows(items: Sequence[Item]) -> Flow[None]:
    """Encode objects again whose named vectors of shape (1, n) are multi-vectors in their class."""
    names: dict[str, set[str]] = {}
    for item in items:
        if item.class_name not in names:
            names[item.class_name] = multi_vector_names((yield from visible_class(item.class_name)))
        if multi_vectors := names[item.class_name]:
            item.payload = encode_json(with_rows(item.json, multi_vectors), "item")


def with_single_rows(items: Sequence[Item]) -> list[Item]:
    """Return the items that need `fit_single_rows`."""
    return [item for item in items if item.payload[-2] == _SPACE and not is_message(item.payload)]


def without_uuid(payload: bytes, uuid: str) -> bytes:
    """Return what two encodings of one object have in common if each got a random uuid."""
    return payload.replace(uuid.encode(), b"")


def content_keys(
    properties: Mapping[str, Any], class_name: str, uuid: str, vector: VectorInput | None, tenant: str | None
) -> list[bytes]:
    """Return `without_uuid` of an object for both APIs: the batch may change the API before it is added again."""
    forms = (encode_object(properties, class_name, uuid, vector, tenant, as_message=each) for each in (False, True))
    return [without_uuid(payload, uuid) for payload, _ in forms]


def _object_message(values: bytes, class_name: str, uuid: str, vectors: list[bytes], tenant: str | None) -> bytes:
    start, before_properties, before_values = _object_frame(class_name, tenant)
    content = encode_struct(orjson.loads(values))
    head = before_values + varint(len(content))
    size = varint(len(head) + len(content))
    return b"".join([start, uuid.encode(), before_properties, size, head, content, *vectors])


@lru_cache(256)
def _object_frame(class_name: str, tenant: str | None) -> tuple[bytes, bytes, bytes]:
    """Return what stands before the uuid, the properties and their values in all objects of a shard."""
    shard = encode("BatchObject", {"collection": class_name, "tenant": tenant})
    uuid, properties = encoded_key("BatchObject", "uuid") + varint(36), encoded_key("BatchObject", "properties")
    return uuid, shard + properties, encoded_key("BatchObjectProperties", "nonRefProperties")


def encode_reference(
    uuid: str,
    class_name: str,
    property_name: str,
    target: tuple[str | None, str],
    tenant: str | None,
    *,
    as_message: bool = False,
) -> bytes:
    """Return an encoded reference, for the REST API or `as_message`."""
    if as_message:
        message = {"fromCollection": class_name, "fromUuid": uuid, "name": property_name, "tenant": tenant}
        return encode("BatchReference", {**message, "toCollection": target[0], "toUuid": target[1]})
    start, middle = _reference_frame(class_name, property_name, target[0])
    parts = [start, get_valid_uuid(uuid).encode(), middle, get_valid_uuid(target[1]).encode(), b'"']
    if tenant is not None:
        parts += (b',"tenant":', encode_json(tenant, "tenant"))
    parts.append(b"}")
    return b"".join(parts)


@lru_cache(256, typed=True)
def _reference_frame(class_name: str, property_name: str, to_class: str | None) -> tuple[bytes, bytes]:
    """Check the names of a reference, and return what stands before each uuid. Beacons need no escapes in JSON."""
    source, beacon = reference_source(_ANY_UUID, class_name, property_name), beacon_of(_ANY_UUID, to_class)
    start, middle, _ = f'{{"from":"{source}","to":"{beacon}'.split(_ANY_UUID)
    return start.encode(), middle.encode()


def is_message(payload: bytes) -> bool:
    """Return True if an item is encoded for the message API, and False if it is for the REST API, which takes JSON."""
    return not payload or payload[0] != _BRACE


def item_of(payload: bytes, kind: Kind) -> JsonObject:
    """Return an encoded item in the form of the REST API. Vectors of messages have the precision of 32-bit floats."""
    if not is_message(payload):
        json: JsonObject = orjson.loads(payload)
        return json
    item = decode("BatchObject" if kind == "object" else "BatchReference", payload)
    rest: JsonObject
    if kind == "reference":
        source = reference_source(item["fromUuid"], item["fromCollection"], item["name"])
        rest = {"from": source, "to": beacon_of(item["toUuid"], item["toCollection"])}
    else:
        rest = {"class": item["collection"], "properties": item["properties"]["nonRefProperties"], "id": item["uuid"]}
        if item["vectors"]:
            rest["vectors"] = {vector["name"]: read_floats(vector["vectorBytes"]) for vector in item["vectors"]}
        elif item["vectorBytes"]:
            rest["vector"] = read_floats(item["vectorBytes"])
    return rest | {"tenant": item["tenant"]} if item["tenant"] else rest


def batch_request(items: Sequence[Item], consistency_level: str | None, *, as_message: bool = False) -> Operation[Any]:
    """Return the request that creates these items, which are all of one kind. `as_message` needs encoded messages."""
    if sum([len(item.payload) for item in items]) > LARGE_BODY:
        keep_freed_memory()
    is_object = items[0].kind == "object"
    if as_message:
        method, field = ("BatchObjects", "objects") if is_object else ("BatchReferences", "references")
        key = encoded_key(f"{method}Request", field)
        parts = [part for item in items for part in (key, varint(len(item.payload)), item.payload)]
        if consistency_level is not None:
            parts.append(encode(f"{method}Request", {"consistencyLevel": f"CONSISTENCY_LEVEL_{consistency_level}"}))
        return operations.message_call(method, b"".join(parts))
    payloads = [encode_json(item.json, "item") if is_message(item.payload) else item.payload for item in items]
    payloads[0] = (b'{"fields":["ALL"],"objects":[' if is_object else b"[") + payloads[0]
    payloads[-1] += b"]}" if is_object else b"]"
    body = operations.encoded(b",".join(payloads))  # one join: the body may have megabytes
    if is_object:
        return operations.batch_objects_create.build(body=body, consistency_level=consistency_level)
    return operations.batch_references_create.build(body=body, consistency_level=consistency_level)


@lru_cache(256)
def _class_part(class_name: str) -> bytes:
    return b'{"class":' + encode_json(class_name, "class_name") + b',"properties":'


def _rest_vectors(vector: VectorInput | None) -> list[bytes]:
    if vector is None:
        return []
    if not _is_named(vector):
        return [b',"vector":', _json_vector(vector)]
    if "" in vector:
        return _rest_vectors(vector[""]) + _rest_vectors({name: each for name, each in vector.items() if name})
    named = [encode_json(name, "vector name") + b":" + _json_vector(each) for name, each in vector.items()]
    return [b',"vectors":{', b",".join(named), b"}"]


def _message_vectors(vector: VectorInput | None) -> list[bytes] | None:
    """Return the fields of a message with the vectors, or None if it can't have them."""
    if vector is None:
        return []
    if not _is_named(vector):
        packed = _packed_vector(vector)
        return None if packed is None else [encoded_key("BatchObject", "vectorBytes"), varint(len(packed)), packed]
    named = [{"name": name, "vectorBytes": _packed_vector(value)} for name, value in vector.items()]
    return [encode("BatchObject", {"vectors": named})] if named and all(all(each.values()) for each in named) else None


def _is_named(vector: VectorInput) -> TypeIs[Mapping[str, Vector]]:
    return type(vector) not in _UNNAMED and isinstance(vector, Mapping)


def _packed_vector(vector: Any) -> bytes | None:
    """Return a vector as 32-bit floats, or None for vectors that only the REST API takes or refuses."""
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
    """Return the JSON of a list or array of finite numbers, or None for everything else.

    orjson accepts NaN as null, texts and booleans. All of them leave a character that numbers don't have.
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
            return None  # false, or large numbers, which `get_vector` checks
    return encoded


def _json_vector(vector: Vector) -> bytes:
    """Return the JSON of any vector or multi-vector. Raises for what is not a vector."""
    return _flat_vector(vector) or encode_json(get_vector(vector), "vector")


Kind: TypeAlias = Literal["object", "reference"]


# An item on its way through the queue.


class State(Enum):
    """The state of an item in the queue."""

    PENDING = "pending"
    """Waits to be sent, or to be sent again."""

    SENT = "sent"
    """Part of a request that has no response yet."""

    STORED = "stored"
    """The server stored it."""

    FAILED = "failed"
    """The server rejected it, or never got it."""

    UNKNOWN = "unknown"
    """It was sent, but no response says whether it was stored."""


# Python 3.11 takes several times as long to find a member in its enum, and each item needs these often.
SENT, STORED = State.SENT, State.STORED


@dataclass(slots=True, eq=False)
class Item:
    """An object or reference in the queue. Only the queue, and the delivery that the item is part of, change it.

    `payload` is its JSON for the REST API or the message API, encoded when it was added. `target` is what a reference
    points to: a class, if it was given, and a uuid. `plain` is False if the item contains something that looks like the
    result of a batch. `doubtful` is True after a request whose response did not say whether the item was stored.
    `refers_to` has the uuids in the beacons of an object.
    """

    sequence: int
    kind: Kind
    class_name: str
    uuid: str
    tenant: str | None
    payload: bytes
    target: tuple[str | None, str] | None = None
    plain: bool = True
    refers_to: Sequence[str] = ()
    attempts: int = 0
    state: State = State.PENDING
    doubtful: bool = False
    reason: str = ""

    @property
    def json(self) -> JsonObject:
        """The item as the REST API takes it."""
        return item_of(self.payload, self.kind)

    @property
    def key(self) -> tuple[str, str | None, str, tuple[str | None, str] | None]:
        """Of two items with the same key, the last one wins."""
        return self.class_name, self.tenant, self.uuid, self.target


def in_rounds(items: list[Item]) -> list[list[Item]]:
    """Divide objects into as few requests as possible, so that each comes after the earlier ones that it refers to.

    Servers check the references of all objects of a request before they store the first.
    """
    if not any(item.refers_to for item in items):
        return [items]
    rounds: dict[int, list[Item]] = {}
    round_of: dict[str, int] = {}
    for item in items:
        after_targets = (round_of[uuid] + 1 for uuid in item.refers_to if uuid in round_of)
        round_of[item.uuid] = max([round_of.get(item.uuid, 0), *after_targets])
        rounds.setdefault(round_of[item.uuid], []).append(item)
    return list(rounds.values())
