"""The methods `BatchObjects`, `BatchReferences` and `BatchDelete`."""

from collections.abc import Callable, Iterable, Iterator
from math import isfinite
from typing import Any

from weaviate._core.arguments import property_name_of
from weaviate.connect.floats import json_number
from weaviate.connect.message_api import RefusedCall
from weaviate.connect.protobuf import decode, encode, encode_field, field_key, read_varint, skip
from weaviate.local.batch import add_reference, find_ids, store_objects
from weaviate.local.exchange import Refusal
from weaviate.local.json_values import parse_uuid
from weaviate.local.messages.returned_fields import uuid_bytes
from weaviate.local.messages.search_arguments import linked_class, unpack, vector_of, where_of
from weaviate.local.objects.beacons import BeaconTarget, source_beacon
from weaviate.local.server_settings import ServerState
from weaviate.local.storage.partition import READ_ONLY
from weaviate.local.storage.store import Store
from weaviate.types import JsonObject, is_list, is_object


def answer_batch_objects(server: ServerState, request: JsonObject) -> JsonObject:
    """Answer a `BatchObjectsRequest`: add or replace objects.

    Each failed object gets an error, and the rest are stored.
    """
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
    """Convert a `BatchObject` message to an object body of the REST API."""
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
    """Merge the property values of an object or nested object into one dict. The message has a field for each type."""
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
    """Return False if a value contains NaN or infinity, which protobuf allows but JSON does not."""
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
        definition = store.require(message["collection"]).require_property(property_name_of(each["propName"]))
        if "targetCollection" in each and len(definition["dataType"]) == 1:
            raise Refusal(f"reference '{definition['name']}' has a single target: leave out the target collection")
        linked = linked_class(definition, each.get("targetCollection", ""), store)
        beacons = [{"beacon": BeaconTarget("localhost", linked.name, id).beacon} for id in each["uuids"]]
        found.setdefault(definition["name"], []).extend(beacons)
    return found


def answer_batch_references(server: ServerState, request: JsonObject) -> JsonObject:
    """Answer a `BatchReferencesRequest`. Each failed reference gets an error, and the rest are stored."""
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
    """Delete the objects that match a filter. In a dry run they count as successful, unlike in the REST API."""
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
        "matches": min(len(ids), server.settings.maximum_results + 1),  # the server stops counting there
        "successful": successful,
        "objects": results if request["verbose"] else None,
    }


# The method `BatchStream`. It is built on `BatchObjects` and `BatchReferences`, because the HTTP API has no streams.


class BatchStream:
    """One call of the streaming method `BatchStream`, implemented with unary batch calls.

    `call` takes a method name and an encoded request. It returns the encoded reply, or raises `RefusedCall`.
    """

    def __init__(self, call: Callable[[str, bytes], bytes]) -> None:
        self.call = call
        self.options: JsonObject = {}

    def replies(self, requests: Iterable[bytes]) -> Iterator[bytes]:
        """Yield the encoded replies to a stream of encoded requests, until a request has the field `stop`."""
        for request in requests:
            if _contents("BatchStreamRequest", "stop", request):
                return
            for start in _contents("BatchStreamRequest", "start", request):
                self.options = decode("BatchStreamRequestStart", start)
                yield encode("BatchStreamReply", {"started": {}})
            for data in _contents("BatchStreamRequest", "data", request):
                yield from (encode("BatchStreamReply", reply) for reply in self.store(data))

    def store(self, data: bytes) -> Iterator[JsonObject]:
        """Yield an acknowledgment for the objects and references in `data`, then store them and yield their results."""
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
        """Send encoded items in one batch call, and return the errors by index. `kind` is "objects" or "references"."""
        method = f"Batch{kind.title()}"
        fields = [encode_field(f"{method}Request", kind, each) for each in items]
        try:
            reply = self.call(method, b"".join([*fields, encode(f"{method}Request", self.options)]))
        except RefusedCall as error:
            return dict.fromkeys(range(len(items)), str(error))
        return {each["index"]: each["error"] for each in decode(f"{method}Reply", reply)["errors"]}


def _results(key: str, names: list[str], errors: dict[int, str]) -> JsonObject:
    """Build the stream reply that lists the stored and failed items.

    `key` is "uuid" or "beacon", and `names` its values.
    """
    failed = [{key: names[index], "error": error} for index, error in errors.items()]
    stored = [{key: name} for index, name in enumerate(names) if index not in errors]
    return {"results": {"errors": failed, "successes": stored}}


def _items_of(kind: str, data: bytes) -> list[bytes]:
    """Return the encoded items of a `BatchStreamRequestData` message. `kind` is "objects" or "references"."""
    name = "BatchStreamRequestData"
    return _contents(f"{name}{kind.title()}", "values", b"".join(_contents(name, kind, data)))


def _contents(name: str, field: str, message: bytes) -> list[bytes]:
    """Return the raw bytes of each occurrence of `field` in an encoded message of the type `name`.

    The values are not decoded, so that fields unknown to this package still reach a newer server.
    """
    wanted, end = field_key(name, field), 0
    found: list[bytes] = []
    while end < len(message):
        key, start = read_varint(message, end)
        end = skip(key, message, start)
        if key == wanted:
            found.append(message[read_varint(message, start)[1] : end])
    return found
