"""The items of a batch: their state, the changes that they get before they are sent, and their requests."""

from __future__ import annotations

from collections.abc import Callable, Collection, Sequence
from dataclasses import dataclass, replace
from enum import Enum
from typing import TYPE_CHECKING, Any

from weaviate._core.definitions import multi_vector_names, omit
from weaviate._core.objects import has_rival_vectors, links_of, vector_argument, vectors_of, with_vector_names
from weaviate._server.catalog import visible_class
from weaviate._server.error_texts import is_target_missing, is_target_tenant_missing
from weaviate._server.written_vectors import with_rows, without_stray_vector
from weaviate._write.held_writes import HeldWrite
from weaviate._write.write import Write
from weaviate.batch._engine.item_encoding import AS_JSON, Form, encode_object
from weaviate.batch._engine.senders import Sender
from weaviate.batch.payloads import Kind, item_of
from weaviate.connect import operations
from weaviate.connect.encoding import encode_json
from weaviate.connect.flow import Flow
from weaviate.connect.protobuf import encode, encoded_key, varint
from weaviate.connect.transport import LARGE_BODY, keep_freed_memory
from weaviate.types import JsonObject

if TYPE_CHECKING:
    from weaviate.connect.operations import Operation


class State(Enum):
    """The state of an item in the queue."""

    PENDING = "pending"
    """The item is queued, to be sent for the first time or again."""

    SENT = "sent"
    """The item is in flight: it was taken from the queue, and has no result yet."""

    STORED = "stored"
    """The server has stored the item."""

    FAILED = "failed"
    """The server has rejected the item, or never received it."""

    UNKNOWN = "unknown"
    """The item was sent, but no response says whether it was stored."""


# These two are used several times per item, and an enum attribute is slower than a global.
SENT = State.SENT
STORED = State.STORED


@dataclass(slots=True, eq=False)
class Item:
    """An object or reference in the queue. Only the queue and the delivery that sends the item may change it.

    * `payload` is the item as JSON or as a gRPC message. It was encoded when the item was added.
    * `form` says which of the two it is, and what else its request must know about it.
    * `target` is the object that a reference points to: its class name, if one was given, and its uuid.
    * `refers_to` has the uuids of the objects that the properties of an object refer to.
    * `sender` is the caller that added the item. It is None unless the client has a function for credentials.
    * `doubtful` is True after a request that left it unclear whether the item was stored.
    * `was_only_refused` is True if each such request got a quick status 503, which seldom follows a cut.
    * `is_acknowledged` is True if the server has stored the item, which stays in flight because of a late write.
    * `follows_gap` is True if an index lacked an object of its request, before that was sent.
    * `is_bare` is True if the lookup after its last cut has found no object with a vector under its uuid.
    * `whole` is the payload with its references, if a job sends the object without them. `form` holds for it too.
    * `held` is the write of an object that has yet to pass the rules, which may change `payload` before it is sent.
    * `undo` marks the changes of a typed object as unsaved again, if the item fails or is removed.
    """

    sequence: int
    kind: Kind
    class_name: str
    uuid: str
    tenant: str | None
    payload: bytes
    form: Form
    target: tuple[str | None, str] | None = None
    refers_to: Sequence[str] = ()
    sender: Sender | None = None
    held: HeldWrite | None = None
    undo: Callable[[], None] | None = None
    attempts: int = 0
    state: State = State.PENDING
    doubtful: bool = False
    reason: str = ""
    whole: bytes | None = None
    is_acknowledged: bool = False
    follows_gap: bool = False
    is_bare: bool = False
    was_only_refused: bool = False

    @property
    def json(self) -> JsonObject:
        """The item as a dict in the format of the REST API."""
        return item_of(self.payload, self.kind)

    @property
    def key(self) -> tuple[str, str | None, str, tuple[str | None, str] | None]:
        """The deduplication key. If several objects have the same key, the last one overwrites the others."""
        return self.class_name, self.tenant, self.uuid, self.target


def in_rounds(items: list[Item]) -> list[list[Item]]:
    """Split objects into as few requests as possible, so that each is sent after the earlier objects it refers to.

    The server validates the cross-references of all objects in a request before it stores any of them, so an object
    can't refer to another object of the same request. A held write comes after an earlier write of its uuid, whose
    result its rules must read.
    """
    if not any(item.refers_to or item.held for item in items):
        return [items]
    rounds: dict[int, list[Item]] = {}
    round_of: dict[str, int] = {}
    for item in items:
        needed = [*item.refers_to, item.uuid] if item.held else item.refers_to
        after_needed = (round_of[uuid] + 1 for uuid in needed if uuid in round_of)
        round_of[item.uuid] = max([round_of.get(item.uuid, 0), *after_needed])
        rounds.setdefault(round_of[item.uuid], []).append(item)
    return list(rounds.values())


def lacks_target(reason: str, uuids: Sequence[str]) -> bool:
    """Return True if the server's error says that one of these targets of references, or their tenant, is missing."""
    return any(is_target_missing(reason, uuid) or is_target_tenant_missing(reason) for uuid in uuids)


def leave_out_references(item: Item, names: Collection[str], reason: str) -> bool:
    """Remove the references in the properties `names` from an object, if it was refused for the target of one.

    `reason` is the server's error. Return True if the object was changed, and should be sent again.
    """
    if item.kind != "object" or not names:
        return False
    whole = item.json
    links = links_of(whole["properties"], names)
    if not lacks_target(reason, [uuid for _, _, uuid in links]):
        return False
    properties = omit(whole["properties"], *(name for name, _, _ in links))
    item.whole = item.payload
    if item.form.is_message:  # the vectors decide the format, and they stay the same
        vector = vector_argument(vectors_of(whole))
        item.payload, _ = encode_object(properties, item.class_name, item.uuid, vector, item.tenant, as_message=True)
    else:
        item.payload = encode_json(whole | {"properties": properties}, "item")
    return True


def stop_holding(item: Item, write: Write) -> None:
    """Re-encode a held object as its `write`, which has passed the rules."""
    item.payload, form = encode_object(
        write.values, item.class_name, item.uuid, write.vector, item.tenant, as_message=item.form.is_message
    )
    item.form = replace(form, has_single_row=True) if item.form.has_single_row else form
    item.held = None


def fit_single_rows(items: Sequence[Item]) -> Flow[None]:
    """Look up the class of each item, and re-encode named vectors of shape (1, n) that it defines as multi-vectors.

    Without the class definition, such an array could be a normal vector or a multi-vector with one row.
    """
    names: dict[str, set[str]] = {}
    for item in items:
        if item.class_name not in names:
            definition = yield from visible_class(item.class_name)
            names[item.class_name] = multi_vector_names(definition)
        if multi_vectors := names[item.class_name]:
            item.payload = encode_json(with_rows(item.json, multi_vectors), "item")
            item.form = replace(item.form, has_single_row=False)


def drop_stray_vectors(items: Sequence[Item]) -> Flow[None]:
    """Look up the class of each item with mixed vectors, and re-encode the item `without_stray_vector`."""
    definitions: dict[str, JsonObject | None] = {}
    for item in items:
        if not item.form.has_mixed_vectors or not has_rival_vectors(item.json):
            continue
        if item.class_name not in definitions:
            definitions[item.class_name] = yield from visible_class(item.class_name)
        item.payload = encode_json(without_stray_vector(item.json, definitions[item.class_name]), "item")


def batch_request(
    items: Sequence[Item], consistency_level: str | None, *, as_message: bool = False, names_vectors: bool = False
) -> Operation[Any]:
    """Build the request that creates these items, which must be either all objects or all references.

    With `as_message=True`, the request is a gRPC call, and all payloads must be gRPC messages. Otherwise it is a REST
    request, and gRPC payloads are converted to JSON. With `names_vectors`, JSON is sent `with_vector_names`.
    """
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
    payloads = [
        item.payload if item.form is AS_JSON else _rest_payload(item, names_vectors=names_vectors) for item in items
    ]
    payloads[0] = (b'{"fields":["ALL"],"objects":[' if is_object else b"[") + payloads[0]
    payloads[-1] += b"]}" if is_object else b"]"
    body = operations.encoded(b",".join(payloads))  # join only once, because the body may be megabytes long
    if is_object:
        return operations.batch_objects_create.build(body=body, consistency_level=consistency_level)
    return operations.batch_references_create.build(body=body, consistency_level=consistency_level)


def _rest_payload(item: Item, *, names_vectors: bool) -> bytes:
    """Return the JSON to send for an item whose payload may need a change."""
    if item.form.is_message:  # it never has mixed vectors
        return encode_json(item.json, "item")
    if names_vectors and item.form.has_mixed_vectors:
        return encode_json(with_vector_names(item.json), "item")
    return item.payload
