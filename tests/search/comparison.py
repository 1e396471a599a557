"""The same query through `/v1/graphql` and through search messages, and how the answers differ."""

import re
import warnings
from base64 import b64decode, b64encode
from dataclasses import dataclass, field
from typing import Any, TypeAlias

from graphql import parse

import weaviate
from tests.support.messages import run
from weaviate.connect.encoding import ServerUrl
from weaviate.connect.http import HttpTransport
from weaviate.connect.protobuf import decode, encode
from weaviate.connect.transport import Deadline, Request, Response
from weaviate.exceptions import GraphQLRequiredError, QueryValueError, UnexpectedStatusCodeException
from weaviate.search.translation import answer_document

Reply: TypeAlias = "dict[str, Any]"
POINTER = re.compile(r"\{(.*) 0x[0-9a-f]+\}")
INT32 = range(-(2**31), 2**31)


class Server:
    """A server that has both APIs, and a client for each. `calls` are those of its modules."""

    def __init__(self, url: str, calls: list[str] | None = None) -> None:
        self.url = url
        self.calls = [] if calls is None else calls
        self.transport = RecordingTransport(HttpTransport(ServerUrl.parse(url)))
        self._graphql = weaviate.Client(url, additional_config=weaviate.Config(query_api="graphql"))
        config = weaviate.Config(query_api="search")
        self._search = weaviate.Client(url, additional_config=config, transport=self.transport)

    def ask_graphql(self, query: str) -> Reply:
        self.calls.clear()
        return _ask(self._graphql, query)

    def ask_messages(self, query: str, *, repairs: bool = True) -> Reply:
        self.calls.clear()
        return _ask(self._search if repairs else self._search.with_options(repairs=False), query)


def _ask(client: weaviate.Client, query: str) -> Reply:
    with warnings.catch_warnings():
        warnings.simplefilter("ignore")  # more objects are within a distance than the server returns
        try:
            return client.query.raw(query)
        except GraphQLRequiredError as error:
            return {"needs GraphQL": error.clause}
        except UnexpectedStatusCodeException as error:
            return {"error": str(error)}
        except QueryValueError as error:
            if "with_options(repairs=False)" not in str(error):
                raise
            return _ask(client.with_options(repairs=False), query)  # the APIs must agree on what that sends, too


@dataclass
class RecordingTransport:
    """Passes requests on, and keeps messages with their replies. Refused ones are kept as None."""

    inner: HttpTransport
    exchanges: list[Any] = field(default_factory=list)

    def send(self, request: Request, deadline: Deadline) -> Response:
        response = self.inner.send(request, deadline)
        method = request.target.rpartition("/")[2]
        if request.template.startswith("/grpc-web/") and response.status_code == 200:
            parts = (request.content or b"", response.content)
            self.exchanges.append([method, *(b64encode(part).decode() for part in parts)])
        elif request.method != "GET":
            self.exchanges.append(None)
        return response

    def close(self) -> None:
        self.inner.close()


def answer_recorded(query: str, exchanges: list[Any]) -> Reply:
    """Answer a query with recorded replies. The messages must be those that were recorded."""
    rest = [(decode(f"{method}Request", b64decode(message)), reply) for method, message, reply in exchanges]

    def reply_to(call: Any) -> Response:
        name = f"{call.operation_id}Request"
        sent, recorded = decode(name, encode(name, call.body)), [message for message, _ in rest]
        assert sent in recorded, query  # generations run at the same time, in any order
        return Response(200, {"content-type": "application/proto"}, b64decode(rest.pop(recorded.index(sent))[1]))

    answer = run(answer_document(parse(query)), reply_to)
    assert not rest, query
    return answer


def difference(graphql: Any, messages: Any, path: str = "") -> str | None:
    """The first difference with its path, or None. Types of numbers and the order of keys count, texts of errors don't.

    Known are: GraphQL gives null for integers beyond 32 bits, and no vectors of grouped hits. Groups and the parts of
    explainScore come in any order, and values that are equally frequent take turns as the mode. Errors of generative
    modules have the address of an object in GraphQL.
    """
    if path == ".errors" or messages is None and graphql is None:
        return None
    if isinstance(graphql, dict) and isinstance(messages, dict):
        if list(graphql) != list(messages):
            return f"{path} has the keys {list(graphql)} and {list(messages)}"
        found = (
            difference(value, messages[key], f"{path}.{key}")
            for key, value in graphql.items()
            if key != "mode" and not (key == "vector" and ".hits" in path)
        )
        return next(filter(None, found), None)
    if isinstance(graphql, list) and isinstance(messages, list):
        if len(graphql) != len(messages):
            return f"{path} has {len(graphql)} and {len(messages)} items"
        pairs = zip(_in_order(graphql), _in_order(messages), strict=True)
        found = (difference(*pair, f"{path}[{index}]") for index, pair in enumerate(pairs))
        return next(filter(None, found), None)
    if path.endswith(".explainScore"):
        graphql, messages = (sorted(str(text).split(", ")) for text in (graphql, messages))
    if path.endswith(".error"):
        graphql, messages = (POINTER.sub(r"\1", str(text)) for text in (graphql, messages))
    if graphql is None and type(messages) is int and messages not in INT32:
        return None
    return None if repr(graphql) == repr(messages) else f"{path} is {graphql!r} and {messages!r}"


def _in_order(items: list[Any]) -> list[Any]:
    if all(isinstance(item, dict) and item.get("groupedBy") for item in items):
        return sorted(items, key=lambda item: str(item["groupedBy"]))
    return items
