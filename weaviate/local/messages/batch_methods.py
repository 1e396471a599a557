"""The methods `BatchObjects`, `BatchReferences` and `BatchDelete`."""

from __future__ import annotations

from math import isfinite
from typing import TYPE_CHECKING, Any

from weaviate.connect.floats import json_number
from weaviate.connect.message_api import RefusedCall
from weaviate.connect.protobuf import decode, encode, encode_field, field_key, read_varint, skip
from weaviate.local.batch import add_reference, find_ids, store_objects
from weaviate.local.exchange import Refusal
from weaviate.local.json_values import parse_uuid
from weaviate.local.messages.returned_fields import uuid_bytes
from weaviate.local.messages.search_arguments import linked_class, unpack, vector_of, where_of
from weaviate.local.objects.beacons import BeaconTarget, source_beacon
from weaviate.local.schema.properties import uncapitalised
from weaviate.local.storage.partition import READ_ONLY
from weaviate.types import is_list, is_object

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable, Iterator

    from weaviate.local.server_settings import ServerState
    from weaviate.local.storage.store import Store
    from weaviate.types import JsonObject


def answer_batch_objects(server: ServerState, request: JsonObject) -> JsonObject:
    """Add or replace objects. One that fails does not stop the others."""
    bodies: dict[int, JsonObject] = {}
    errors: dict[int, str] = {}
    for index, message in enumerate(request["objects"]):
        try:
            bodies[index] = _object_body(message, server.store)
        except Refusal as refusal:
            errors[index] = refusal.message
    items = store_objects(server, list(bodies.values()))
    errors |= {index: item.error for index, item in zip(bodies, items, strict=True) if item.error}
    return {"errors": [{"index": index, "error": errors[index]} for index in sorted(errors)]}


def _object_body(message: JsonObject, store: Store) -> JsonObject:
    """Return a `BatchObject` in the form of the REST API."""
    properties = _property_values(message["properties"])
    for name, value in properties.items():
        if not _has_finite_numbers(value):
            raise Refusal(f"property '{name}' must have finite numbers, NaN or infinity was given")
    return {
        "class": message["collection"],
        "id": parse_uuid(message["uuid"]),
        "tenant": message["tenant"],
        "properties": properties | _references_of(message, store),
        "vector": vector_of(message),
        "vectors": {each["name"]: vector_of(each) for each in message["vectors"]},
    }


def _property_values(message: JsonObject | None) -> JsonObject:
    """Return the properties of an object or a nested object, which messages have in a field for each type."""
    if message is None:
        return {}
    values: JsonObject = message["nonRefProperties"] or {}
    for each in (*message["booleanArrayProperties"], *message["textArrayProperties"], *message["intArrayProperties"]):
        values[each["propName"]] = each["values"]
    for each in message["numberArrayProperties"]:
        values[each["propName"]] = list(map(json_number, unpack("d", each["valuesBytes"]))) or each["values"]
    for each in message["objectProperties"]:
        values[each["propName"]] = _property_values(each["value"])
    for each in message["objectArrayProperties"]:
        values[each["propName"]] = list(map(_property_values, each["values"]))
    for name in message["emptyListProps"]:
        values[name] = []
    return values


def _has_finite_numbers(value: Any) -> bool:
    """Return False for a value that messages can have, but JSON can't."""
    if is_object(value):
        return all(map(_has_finite_numbers, value.values()))
    if is_list(value):
        return all(map(_has_finite_numbers, value))
    return not isinstance(value, float) or isfinite(value)


def _references_of(message: JsonObject, store: Store) -> JsonObject:
    """Return the reference properties of a `BatchObject`."""
    found: dict[str, list[dict[str, str]]] = {}
    given: JsonObject = message["properties"] or {}
    for each in (*given.get("singleTargetRefProps", ()), *given.get("multiTargetRefProps", ())):
        definition = store.require(message["collection"]).require_property(uncapitalised(each["propName"]))
        if "targetCollection" in each and len(definition["dataType"]) == 1:
            raise Refusal(f"reference '{definition['name']}' has a single target: leave out the target collection")
        linked = linked_class(definition, each.get("targetCollection", ""), store)
        beacons = [{"beacon": BeaconTarget("localhost", linked.name, id).beacon} for id in each["uuids"]]
        found.setdefault(definition["name"], []).extend(beacons)
    return found


def answer_batch_references(server: ServerState, request: JsonObject) -> JsonObject:
    """Add references. One that fails does not stop the others."""
    errors: list[JsonObject] = []
    for index, each in enumerate(request["references"]):
        body = {
            "from": source_beacon(each["fromCollection"], each["fromUuid"], each["name"]),
            "to": BeaconTarget("localhost", each["toCollection"] or "", each["toUuid"]).beacon,
            "tenant": each["tenant"],
        }
        if failed := add_reference(server.store, body)["result"].get("errors"):
            errors.append({"index": index, "error": failed["error"][0]["message"]})
    return {"errors": errors}


def answer_batch_delete(server: ServerState, request: JsonObject) -> JsonObject:
    """Delete what a filter finds. The objects of a dry run count as successful, unlike in the REST API."""
    store, tenant = server.store, request["tenant"] or ""
    collection = store.require(request["collection"])
    if request["filters"] is None:
        raise Refusal("deleting many objects needs a filter")
    ids = find_ids(store, collection, where_of(request["filters"], collection, store), tenant)
    partition = collection.partition(tenant)
    results: list[JsonObject] = []
    for id in ids[: server.settings.maximum_results]:
        is_writable = partition.is_writable(id)
        if is_writable and not request["dryRun"]:
            store.remove(collection, tenant, id)
        results.append({"uuid": uuid_bytes(id), "successful": is_writable, "error": "" if is_writable else READ_ONLY})
    successful = sum(each["successful"] for each in results)
    return {
        "failed": len(results) - successful,
        "matches": len(ids),
        "successful": successful,
        "objects": results if request["verbose"] else None,
    }


# The method `BatchStream`, made of calls of `BatchObjects` and `BatchReferences`, because HTTP has no such streams.


class BatchStream:
    """One stream. `call` takes a method and an encoded request, and returns the reply or raises `RefusedCall`."""

    def __init__(self, call: Callable[[str, bytes], bytes]) -> None:
        self.call = call
        self.options: JsonObject = {}

    def replies(self, requests: Iterable[bytes]) -> Iterator[bytes]:
        """Yield the replies to the requests, until one says stop."""
        for request in requests:
            if _contents("BatchStreamRequest", "stop", request):
                return
            for start in _contents("BatchStreamRequest", "start", request):
                self.options = decode("BatchStreamRequestStart", start)
                yield encode("BatchStreamReply", {"started": {}})
            for data in _contents("BatchStreamRequest", "data", request):
                yield from (encode("BatchStreamReply", reply) for reply in self.store(data))

    def store(self, data: bytes) -> Iterator[JsonObject]:
        """Confirm that objects and references have arrived, store them, and yield the result of each."""
        objects, references = _items_of("objects", data), _items_of("references", data)
        uuids = [b"".join(_contents("BatchObject", "uuid", each)).decode() for each in objects]
        sources = [decode("BatchReference", each) for each in references]
        beacons = [source_beacon(each["fromCollection"], each["fromUuid"], each["name"]) for each in sources]
        yield {"acks": {"uuids": uuids, "beacons": beacons}}
        if objects:
            yield _results("uuid", uuids, self.send("objects", objects))
        if references:
            yield _results("beacon", beacons, self.send("references", references))

    def send(self, kind: str, items: list[bytes]) -> dict[int, str]:
        """Store objects or references, and return the errors by position."""
        method = f"Batch{kind.title()}"
        fields = [encode_field(f"{method}Request", kind, each) for each in items]
        try:
            reply = self.call(method, b"".join([*fields, encode(f"{method}Request", self.options)]))
        except RefusedCall as error:
            return dict.fromkeys(range(len(items)), str(error))
        return {each["index"]: each["error"] for each in decode(f"{method}Reply", reply)["errors"]}


def _results(key: str, names: list[str], errors: dict[int, str]) -> JsonObject:
    """Return the reply that says which items were stored."""
    failed = [{key: names[index], "error": error} for index, error in errors.items()]
    stored = [{key: name} for index, name in enumerate(names) if index not in errors]
    return {"results": {"errors": failed, "successes": stored}}


def _items_of(kind: str, data: bytes) -> list[bytes]:
    """Return the objects or references of a request."""
    name = "BatchStreamRequestData"
    return _contents(f"{name}{kind.title()}", "values", b"".join(_contents(name, kind, data)))


def _contents(name: str, field: str, message: bytes) -> list[bytes]:
    """Return the values of a field without decoding them, so that a newer server gets all that its client sent."""
    wanted, end = field_key(name, field), 0
    found: list[bytes] = []
    while end < len(message):
        key, start = read_varint(message, end)
        end = skip(key, message, start)
        if key == wanted:
            found.append(message[read_varint(message, start)[1] : end])
    return found
