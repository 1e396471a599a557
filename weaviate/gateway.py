"""`python -m weaviate.gateway`: an HTTP proxy that answers GraphQL queries for servers whose GraphQL API is off."""

from __future__ import annotations

import argparse
import logging
import sys
from contextlib import ExitStack
from dataclasses import replace
from typing import TYPE_CHECKING, Any

import orjson

from weaviate.connect.authentication import cluster_headers
from weaviate.connect.connection import Connection
from weaviate.connect.encoding import ServerUrl
from weaviate.connect.http import HttpTransport
from weaviate.connect.network import Network
from weaviate.connect.retry import RetryPolicy
from weaviate.connect.transport import Response, Timeouts
from weaviate.exceptions import (
    GraphQLRequiredError,
    ResponseCannotBeDecodedException,
    UnauthorizedException,
    UnexpectedStatusCodeException,
    WeaviateConnectionError,
    WeaviateTimeoutError,
)
from weaviate.gql.execute import QueryText
from weaviate.local.grpc_server import GrpcServer
from weaviate.local.http_server import MAX_BODY_BYTES, HttpServer, wait_for_signal
from weaviate.search.query_api import answer_by_messages, graphql_refusal, known_names
from weaviate.types import is_list, is_object

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from weaviate.connect.transport import Request, Transport
    from weaviate.types import JsonObject

DESCRIPTION = """\
Answer GraphQL queries for a Weaviate server whose GraphQL API is off.

Connect programs and tools to the gateway instead of the server. It translates
their GraphQL queries to search messages, which servers have since version 1.38.3.
All other requests go to the server unchanged, and queries too while GraphQL is on.
"""
EPILOG = """\
Requests need the same credentials and headers as without the gateway. It passes
them on, and does not store or log them.

example: python -m weaviate.gateway --upstream https://my-cluster.weaviate.network
"""

_QUERIES = frozenset({"/v1/graphql", "/v1/graphql/batch"})
_TIMEOUTS = Timeouts(connect=10, read=600)
_MAX_CONNECTIONS = 100
_NOT_PASSED_ON = frozenset(
    {"accept-encoding", "connection", "content-encoding", "date", "expect", "host", "keep-alive"}
    | {"proxy-authorization", "proxy-connection", "server", "te", "trailer", "transfer-encoding", "upgrade"}
)
"""Headers about one connection, or set by the HTTP server and the transport."""


class InvalidBodyError(Exception):
    """The body of a GraphQL request is not what servers accept."""


class Gateway:
    """Answers requests with the help of the server at `url`, which `transport` leads to."""

    def __init__(self, url: str, transport: Transport) -> None:
        server = ServerUrl.parse(url)
        self._connection = Connection(
            transport, url=server, headers=cluster_headers(server), timeouts=_TIMEOUTS, retry=RetryPolicy(None)
        )
        self._names = known_names()
        self._is_graphql_off = False
        self._cors_headers: Mapping[str, str] = {}

    def respond(self, request: Request) -> Response:
        """Answer a request. The status is 502 or 504 if the server doesn't respond."""
        path = request.target.partition("?")[0]
        headers = tuple(header for header in request.headers if header[0] not in _NOT_PASSED_ON)
        request = replace(request, headers=headers, content=request.content or None, template=path)
        try:
            if request.method == "POST" and path.rstrip("/") in _QUERIES:
                return self._answer_queries(request)
            return self._pass_on(request)
        except WeaviateTimeoutError as error:
            return self._error(504, str(error))
        except WeaviateConnectionError as error:
            return self._error(502, f"{error}. Check that Weaviate is running, and the gateway's option --upstream")
        except ResponseCannotBeDecodedException as error:
            return self._error(502, str(error))
        except Exception as error:
            logging.getLogger("weaviate").exception("the gateway failed at %s %s", request.method, path)
            return self._error(500, f"this is a bug of the gateway, please report it: {type(error).__name__}: {error}")

    def _pass_on(self, request: Request) -> Response:
        response = self._connection.send(request)
        headers = {name: value for name, value in response.headers.items() if name not in _NOT_PASSED_ON}
        return replace(response, headers=headers)

    def _answer_queries(self, request: Request) -> Response:
        """Let the server answer queries until it says that GraphQL is off, then translate them."""
        if self._is_graphql_off:
            return self._translate_queries(request)
        response = self._pass_on(request)
        if graphql_refusal(response) is None:
            return response
        if response.status_code == 403:  # other users may be allowed to read all classes
            translated = self._translate_queries(request)
            return response if translated.status_code == 422 else translated
        self._is_graphql_off = True
        self._cors_headers = {
            name: value for name, value in response.headers.items() if name.startswith("access-control-")
        }
        return self._translate_queries(request)

    def _translate_queries(self, request: Request) -> Response:
        """Answer queries by messages. The status is 422 if they are invalid, or the server has no messages."""
        try:
            body = orjson.loads(request.content or b"null")
            if not request.template.rstrip("/").endswith("/batch"):
                return self._json(200, self._answer(body, request))
            if not is_list(body):
                return self._error(422, "the body must be a list of queries")
            return self._json(200, [self._answer(query, request) for query in body])
        except orjson.JSONDecodeError as error:
            return self._error(400, f"the body is not JSON: {error}")
        except InvalidBodyError as error:
            return self._error(422, str(error))
        except UnauthorizedException:
            return self._pass_on(request)  # the server has its own error for this
        except UnexpectedStatusCodeException as error:
            return self._error(422 if error.status_code in {200, 404} else error.status_code, str(error))

    def _answer(self, query: Any, request: Request) -> JsonObject:
        """Answer one query. Errors have the form of GraphQL."""
        if not is_object(query) or not isinstance(text := query.get("query"), str) or not text:
            raise InvalidBodyError('query cannot be empty: send JSON like {"query": "{ Get { Article { title } } }"}')
        variables: Any = query.get("variables") or {}
        if not is_object(variables):
            raise InvalidBodyError("variables must be a JSON object")
        headers = tuple(header for header in request.headers if header[0] not in {"content-length", "content-type"})
        connection = self._connection.with_options(headers=headers)
        try:
            return connection.run(
                answer_by_messages(QueryText(text), self._names, variables, query.get("operationName"))
            )
        except GraphQLRequiredError as error:
            self._is_graphql_off = False  # the next request shows if it is back
            return {"errors": [{"locations": [], "message": str(error), "path": None}]}

    def _error(self, status: int, message: str) -> Response:
        return self._json(status, {"error": [{"message": message}]})

    def _json(self, status: int, body: Any) -> Response:
        return Response(status, {**self._cors_headers, "content-type": "application/json"}, orjson.dumps(body))


def serve(upstream: str, host: str, port: int, grpc_port: int | None = None) -> None:
    """Answer requests until SIGTERM or SIGINT."""
    url = ServerUrl.parse(upstream.rstrip("/").removesuffix("/v1"), "the upstream server")
    if url.authorization:
        raise ValueError("--upstream must not contain a user: each request brings its own credentials")
    transport = HttpTransport(
        url, Network(trust_env=True), max_connections=_MAX_CONNECTIONS, max_response_bytes=MAX_BODY_BYTES
    )
    with HttpServer(host, port) as front, ExitStack() as running:
        front.respond = Gateway(str(url), transport).respond
        message = f"The GraphQL gateway for {url} is ready at {front.url}"
        if grpc_port is not None:
            message += f" and at gRPC port {running.enter_context(GrpcServer(host, grpc_port, front.respond)).port}"
        running.enter_context(front.serving())
        wait_for_signal(message)


def main(arguments: Sequence[str] | None = None) -> int:
    """Run the command and return its exit code."""
    parser = argparse.ArgumentParser(
        prog="python -m weaviate.gateway",
        description=DESCRIPTION,
        epilog=EPILOG,
        formatter_class=argparse.RawDescriptionHelpFormatter,
    )
    parser.add_argument("--upstream", required=True, metavar="URL", help="the Weaviate server")
    parser.add_argument("--port", type=int, default=8080, help="default: 8080; 0 picks a free port")
    parser.add_argument("--grpc-port", type=int, help="also take the gRPC calls of weaviate-client 4, usually at 50051")
    parser.add_argument("--host", default="127.0.0.1", help="address to listen at, default: 127.0.0.1")
    given = parser.parse_args(arguments)
    try:
        serve(given.upstream, given.host, given.port, given.grpc_port)
    except (ImportError, ValueError) as error:
        sys.stderr.write(f"python -m weaviate.gateway: {error}\n")
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
