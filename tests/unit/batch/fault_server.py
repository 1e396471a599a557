"""A server for batches: it stores what it gets, and fails as the test tells it to."""

import asyncio
import json
import time
from collections import Counter, deque
from collections.abc import Callable
from typing import Any
from urllib.parse import parse_qs, urlsplit

from tests.support.messages import reply_with
from tests.support.stand_ins import URL, Clock, connection_over, no_matches
from weaviate.aio.batch import AsyncBatch
from weaviate.batch import Batch
from weaviate.batch.payloads import item_of
from weaviate.config import Retry
from weaviate.connect import Deadline, Request, Response
from weaviate.connect.connection import AsyncConnection
from weaviate.connect.encoding import ServerUrl
from weaviate.connect.protobuf import decode, encode
from weaviate.connect.retry import RetryPolicy
from weaviate.connect.transport import Timeouts, connection_error
from weaviate.exceptions import WeaviateConnectionError, WeaviateTimeoutError, item_error

TRANSIENT = ("500", "502 html", "503", "reset", "timeout", "empty", "no list", "cut json", "short")
"""Faults after which the items may have been stored. With " stored" behind its name, the server has stored them."""

FAULTS = (*TRANSIENT, *(f"{fault} stored" for fault in TRANSIENT), "429", "refused", "422", "400", "401", "items fail")

LOST = "no such class"
NO_SOURCE = "no object with id"
CUT = Response(200, {"content-type": "application/proto"}, b"\x12\x40\x08")


def _refusal(reason: str) -> Response:
    return Response(500, {}, json.dumps({"code": "unknown", "message": reason}).encode())


REFUSED_MESSAGES = {
    "500": _refusal("panic occurred: nil map"),
    "422": _refusal("tenant name missing"),
    "400": _refusal("invalid consistency level"),
    "401": _refusal("extract auth: unauthorized: invalid api key"),
    "empty": Response(200),
    "no list": Response(200, {}, b'{"error":[]}'),
    "cut json": CUT,
    "short": CUT,
}
"""The responses of the message API to faults after which clients send the same items to the REST API."""


class FaultServer:
    """A transport. Each batch takes the next fault of `plan`, or is stored if there is none.

    A fault that refuses a message stays for the REST API. `has_messages` is False while the message API is off.
    """

    def __init__(self, *plan: str, max_bytes: int = 10**9) -> None:
        self.plan = deque(plan)
        self.max_bytes = max_bytes
        self.has_messages = True
        self.rejection = "read-only"
        self.lines: list[str] = []
        self.batches: list[list[dict[str, Any]]] = []
        self.objects: dict[tuple[str, str | None, str], dict[str, Any]] = {}
        self.references: Counter[tuple[str, str | None, str, str, str]] = Counter()
        self.before_batch: Callable[[list[dict[str, Any]]], object] = lambda items: None
        self.before_lookup: Callable[[str], object] = lambda uuid: None

    @property
    def sent(self) -> list[list[str]]:
        """The uuid of each object, and the source of each reference, by request."""
        return [[item.get("id") or item["from"] for item in items] for items in self.batches]

    def send(self, request: Request, deadline: Deadline) -> Response:
        parts = urlsplit(request.target)
        self.lines.append(f"{request.method} {request.target}")
        if parts.path.startswith("/v1/grpc-web/"):
            return self._message(parts.path.rpartition("/")[2], request.content or b"")
        if request.method == "DELETE":
            return no_matches(request)
        if parts.path.startswith("/v1/batch/"):
            body = json.loads(request.content or b"")
            return self._batch(body["objects"] if isinstance(body, dict) else body, len(request.content or b""))
        if parts.path.startswith("/v1/objects/"):
            _, _, _, class_name, uuid = parts.path.split("/")
            self.before_lookup(uuid)
            found = self._object((class_name, parse_qs(parts.query).get("tenant", [None])[0], uuid))
            return Response(204) if request.method == "HEAD" and found.status_code == 200 else found
        return Response(404)

    def carry_out(self, items: list[dict[str, Any]]) -> None:
        """Store the items of a request that has timed out."""
        for item in items:
            self._store(item)

    def close(self) -> None:
        pass

    def _message(self, method: str, content: bytes) -> Response:
        if not self.has_messages:
            return Response(404, {}, b'{"code":404,"message":"path /v1/grpc-web/... was not found"}')
        message = decode(f"{method}Request", content)
        kind = "object" if method == "BatchObjects" else "reference"
        items = [item_of(encode(f"Batch{kind.title()}", item), kind) for item in message[f"{kind}s"]]
        fault = self.plan[0] if self.plan else ""
        if len(content) <= self.max_bytes and (refused := REFUSED_MESSAGES.get(fault.removesuffix(" stored"))):
            self.before_batch(items)
            for item in items if fault.endswith(" stored") else ():
                self._store(item)
            return refused
        response = self._batch(items, len(content))
        if response.status_code == 413:
            return Response(429, {}, b'{"code":"resource_exhausted","message":"max buffer size exceeded"}')
        if response.status_code != 200:
            return response
        reasons = [item_error(result) for result in response.json()]
        errors = [{"index": index, "error": reason} for index, reason in enumerate(reasons) if reason]
        return reply_with(f"{method}Reply", {"took": 0.1, "errors": errors})

    def _batch(self, items: list[dict[str, Any]], size: int) -> Response:
        self.batches.append(items)
        self.before_batch(items)
        if size > self.max_bytes:
            return Response(413, {}, b"too large")
        fault = self.plan.popleft() if self.plan else ""
        if fault == "items fail":
            return _json([_result(items[0], self.rejection)] + [self._store(item) for item in items[1:]])
        if fault == "short":
            return _json([self._store(item) for item in items[:-1]] or [None])
        results = [self._store(item) for item in items] if not fault or fault.endswith(" stored") else []
        if not fault:
            return _json(results)
        if fault == "short stored":
            return _json(results[:-1] or [None])
        return _fail(fault.removesuffix(" stored"))

    def _store(self, item: dict[str, Any]) -> dict[str, Any]:
        if "from" not in item:
            if item["class"] == "Nowhere":
                return _result(item, LOST)
            key = item["class"], item.get("tenant"), item["id"]
            self.objects[key] = item
            for reference in [each for each in self.references if each[:3] == key]:
                del self.references[reference]
            return _result(item)
        class_name, uuid, name = item["from"].split("/")[3:]
        source = (class_name, item.get("tenant"), uuid)
        if source not in self.objects:
            return _result(item, NO_SOURCE)
        self.references[*source, name, item["to"]] += 1
        return _result(item)

    def _object(self, key: tuple[str, str | None, str]) -> Response:
        item = self.objects.get(key)
        if item is None:
            return Response(404)
        properties = dict(item["properties"])
        for (*source, name, target), count in self.references.items():
            if tuple(source) == key:
                properties.setdefault(name, []).extend([{"beacon": target}] * count)
        return _json({**item, "properties": properties})


def batch_on(
    server: Any, *, clock: Clock | None = None, retry: Any = None, use_messages: bool = False, **settings: Any
) -> Batch:
    """A batch on a server, whose waits take no time. It does not retry unless `retry` is given."""
    connection = connection_over(server, clock=clock, retry=retry)
    connection.server_version = "1.39.0"
    connection.apis.has_messages = use_messages
    return Batch(connection).configure(**settings)


def _result(item: dict[str, Any], *errors: str) -> dict[str, Any]:
    if not errors:
        return {**item, "result": {"status": "SUCCESS"}}
    return {**item, "result": {"status": "FAILED", "errors": {"error": [{"message": text} for text in errors]}}}


def _json(value: Any) -> Response:
    return Response(200, {}, json.dumps(value, separators=(",", ":")).encode())


def _fail(fault: str) -> Response:
    if fault == "timeout":
        raise WeaviateTimeoutError("POST /batch/objects timed out")
    if fault == "reset":
        raise WeaviateConnectionError("reset")
    if fault == "refused":
        raise connection_error("refused", "ConnectionError", sent=False)
    if fault in {"empty", "no list", "cut json"}:
        return Response(200, {}, {"no list": b'{"error":[]}', "cut json": b'[{"result":'}.get(fault, b""))
    status = int(fault.split()[0])
    headers = {"retry-after": "7"} if status in {429, 503} else {}
    return Response(status, headers, b"<html>" if "html" in fault else b"{}")


class AsyncServer:
    """A transport over a `FaultServer`, which finishes requests also if the client does not wait for them.

    Each request takes `turns()` turns of the event loop, before and after the server handles it.
    """

    def __init__(self, *plan, turns=lambda: 0):
        self.faults, self.turns = FaultServer(*plan), turns
        self.requests, self.current, self.most = [], 0, 0
        self.may_answer = None

    async def send(self, request, deadline):
        self.requests.append(asyncio.ensure_future(self.handle(request, deadline)))
        return await asyncio.shield(self.requests[-1])

    async def handle(self, request, deadline):
        self.current += 1
        self.most = max(self.most, self.current)
        try:
            for _ in range(self.turns()):
                await asyncio.sleep(0)
            if self.may_answer:
                await self.may_answer.wait()
            return self.faults.send(request, deadline)
        finally:
            for _ in range(self.turns()):
                await asyncio.sleep(0)
            self.current -= 1

    async def close(self):
        await asyncio.gather(*self.requests, return_exceptions=True)


def async_batch_on(server, *, use_messages=False, clock=time.monotonic, **settings):
    retry = RetryPolicy(Retry(base=1e-9, cap=1e-9))
    connection = AsyncConnection(url=ServerUrl.parse(URL), timeouts=Timeouts(2, 5), retry=retry)
    connection.clock = clock
    connection.open(server)
    connection.server_version = "1.39.0"
    connection.apis.has_messages = use_messages
    return AsyncBatch(connection).configure(**{"dynamic": False, "callback": None} | settings)
