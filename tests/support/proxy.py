"""Local mode behind a proxy whose faults a test chooses, and clients whose waits take no time."""

from collections import Counter
from dataclasses import replace
from types import SimpleNamespace
from urllib.parse import quote

from tests.support.stand_ins import Clock, ScriptedLocalMode, answer, connection_over
from weaviate._query.query_api import QueryApi
from weaviate.batch import Batch
from weaviate.config import Retry
from weaviate.connect.transport import Response, connection_error
from weaviate.data import DataObject
from weaviate.gql.execute import QuerySettings
from weaviate.gql.query import Query
from weaviate.schema import Schema

FAULTS = {
    "403": answer(403, {"code": "forbidden", "message": "not on the list"}),
    "404": answer(404, b"no route"),
    "413": answer(413, b"too large"),
    "500": answer(500, b"oops"),
    "502": answer(502, b"bad gateway"),
    "503": answer(503, b"no backend"),
    "504": answer(504, b"timeout"),
    "page": answer(200, b"<html>"),
    "closed": "ConnectionError",
    "silent": "ReadTimeout",
}


def is_message(request):
    return "/grpc-web/" in request.target


class Proxy(ScriptedLocalMode):
    """`before` and `after` return the name of a fault for a request: in place of the server's work, or after it."""

    def __init__(self):
        super().__init__(generator=self._generate, reranker=self._rerank)
        self.clock, self.calls = Clock(), []
        self.before = self.after = lambda _: None
        self.has_graphql = self.passes_connect = True

    def client(self, retry=Retry(), choice="auto"):  # noqa: B008
        connection = connection_over(self, clock=self.clock, retry=retry)
        connection.server_version, connection.apis.choice = "1.39.0", choice
        query = Query(connection, settings=QuerySettings(send=QueryApi(connection).execute))
        batch = Batch(connection).configure(batch_size=100, dynamic=False)
        return SimpleNamespace(query=query, schema=Schema(connection), data_object=DataObject(connection), batch=batch)

    def break_messages(self, fault):
        self.before = lambda request: fault if is_message(request) else None

    def asked(self):
        """The last parts of the paths since the last call."""
        requests, self.requests = self.requests, []
        return Counter(request.target.partition("?")[0].rpartition("/")[2] for request in requests)

    def script(self, request, send):
        if not (fault := self.before(request)):
            response = self._pass_on(request, send)
            if not (fault := self.after(request)):
                return response
        if isinstance(FAULTS[fault], str):
            raise connection_error(fault, FAULTS[fault])
        return FAULTS[fault]

    def _pass_on(self, request, send):
        if request.target == "/v1/graphql" and not self.has_graphql:
            return answer(422, {"error": [{"message": "graphql api is disabled"}]})
        if "grpc-web" not in dict(request.headers)["content-type"]:
            is_refused = is_message(request) and not self.passes_connect
            return answer(415) if is_refused else send(request)
        assert request.content[:5] == (len(request.content) - 5).to_bytes(5)
        inner = replace(request, headers=(("content-type", "application/proto"),), content=request.content[5:])
        reply, headers = send(inner), {"content-type": "application/grpc-web+proto"}
        if reply.status_code != 200:
            return Response(200, headers | {"grpc-status": "2", "grpc-message": quote(reply.json()["message"])})
        return Response(
            200, headers, len(reply.content).to_bytes(5) + reply.content + b"\x80\0\0\0\x10Grpc-Status: 0\r\n"
        )

    def _generate(self, prompt):
        self.calls.append("generate")
        return prompt

    def _rerank(self, _query, texts):
        self.calls += ["rerank"] * len(texts)
        return [float(len(text)) for text in texts]


def first_times(count, fault, matches):
    """A fault for the first requests that match."""
    left = iter([fault] * count)
    return lambda request: next(left, None) if matches(request) else None
