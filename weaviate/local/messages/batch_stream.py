"""The method `BatchStream`, made of calls of `BatchObjects` and `BatchReferences`, because HTTP has no such streams."""

from __future__ import annotations

from typing import TYPE_CHECKING

from weaviate.connect.message_api import RefusedCall
from weaviate.connect.protobuf import decode, encode, encode_field, field_key, read_varint, skip
from weaviate.local.objects.beacons import source_beacon

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable, Iterator

    from weaviate.types import JsonObject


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
