"""Runs the translator or a batch with prepared replies in the place of a server."""

from typing import Any

from graphql import parse

from tests.support.stand_ins import ScriptedTransport, connection_over
from weaviate.batch import Batch
from weaviate.config import Retry
from weaviate.connect.flow import Concurrent
from weaviate.connect.protobuf import decode, encode
from weaviate.connect.transport import Response
from weaviate.search.translation import answer_document
from weaviate.types import JsonObject


def translate(text: str, *replies: JsonObject | Exception, **variables: Any) -> tuple[JsonObject, list[JsonObject]]:
    """The answer to a query, and the messages that were sent. After `replies`, nothing is found."""
    messages: list[JsonObject] = []
    rest = list(replies)

    def reply_to(call: Any) -> Response | Exception:
        name = call.operation_id
        messages.append(given(decode(f"{name}Request", encode(f"{name}Request", call.body))))
        reply = rest.pop(0) if rest else {}
        return reply if isinstance(reply, Exception) else reply_with(f"{name}Reply", reply)

    return run(answer_document(parse(text), variables), reply_to), messages


def run(flow: Any, reply_to: Any) -> Any:
    """The result of a flow. Concurrent flows run one after another."""
    try:
        call = next(flow)
        while True:
            reply = [run(each, reply_to) for each in call.flows] if isinstance(call, Concurrent) else reply_to(call)
            call = flow.throw(reply) if isinstance(reply, Exception) else flow.send(reply)
    except StopIteration as stop:
        return stop.value


def reply_with(name: str, reply: JsonObject) -> Response:
    """A response with a binary message."""
    return Response(200, {"content-type": "application/proto"}, encode(name, reply))


def given(message: Any) -> Any:
    """A decoded message without the fields that have their defaults, except in lists."""
    if isinstance(message, dict):
        defaults = (None, 0, "", b"", [], {}, False)
        return {
            key: given(value)
            for key, value in message.items()
            if value not in defaults and not str(value).endswith("_UNSPECIFIED")
        }
    return [given(item) for item in message] if isinstance(message, list) else message


def message_for(text: str, **variables: Any) -> JsonObject:
    """The only message for a query."""
    _, (message,) = translate(text, **variables)
    return message


def found(*objects: JsonObject, **more: Any) -> JsonObject:
    """The reply to a search: for each object the values of its properties, or a whole result."""
    results = [item if "properties" in item else row(item) for item in objects]
    return {"results": results, **more}


def row(values: JsonObject, *, references: JsonObject | None = None, **metadata: Any) -> JsonObject:
    """One result."""
    refs = [{"propName": name, "properties": targets} for name, targets in (references or {}).items()]
    properties = {"nonRefProps": {"fields": values}, "refProps": refs}
    return {"properties": properties, "metadata": metadata}


STORED = reply_with("BatchObjectsReply", {"took": 0.1})


def batch_and_server(*script, version="1.39.0", **settings):
    server = ScriptedTransport(script)
    connection = connection_over(server, retry=Retry())
    connection.server_version = version
    batch = Batch(connection)
    return batch.configure(**{"dynamic": False, "callback": None} | settings), server


def objects_of(server):
    return decode("BatchObjectsRequest", server.requests[0].content)["objects"]
