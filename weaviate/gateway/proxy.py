"""The gateway's request handling, as generators without I/O. The ASGI application and the gRPC port run them."""

from __future__ import annotations

import hashlib
import logging
import re
import string
import threading
import time
from collections import OrderedDict
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING, Any, cast
from urllib.parse import quote, unquote

import orjson
from graphql import GraphQLError

from weaviate._core.arguments import release_numbers
from weaviate._query.api_choice import answer_by_messages
from weaviate._query.class_request import merged_roots
from weaviate._query.query_api import QueryApi
from weaviate._query.search_depth import answer_with_depth, depth_searches
from weaviate._query.staged_query import INVALID_QUERY, QueryContext, StagedQuery, run_stages
from weaviate._query.workarounds.whole_repairs import compare_safely, has_safe_read_repair
from weaviate._server.catalog import Catalog, read_meta
from weaviate._server.error_texts import graphql_refusal
from weaviate.connect.authentication import cluster_headers
from weaviate.connect.caches import credential_in
from weaviate.connect.connection import BaseConnection
from weaviate.connect.encoding import ServerUrl
from weaviate.connect.flow import Flow, Steps, respond
from weaviate.connect.retry import RetryPolicy
from weaviate.connect.server_apis import ServerApis
from weaviate.connect.server_clock import SERVER_DATE_HEADER
from weaviate.connect.tracebacks import hide_secrets
from weaviate.connect.transport import AsyncTransport, Request, Response, Timeouts, Transport
from weaviate.exceptions import (
    GraphQLRequiredError,
    QueryTypeError,
    QueryValueError,
    ResponseCannotBeDecodedException,
    UnauthorizedException,
    UnexpectedStatusCodeException,
    WeaviateConnectionError,
    WeaviateTimeoutError,
)
from weaviate.gateway.limits import Limits, has_more_tokens
from weaviate.gql.argument_checker import default_checker
from weaviate.gql.execute import QueryDocument, QueryLike, QueryText
from weaviate.gql.searches import DEPTH_SEARCHES
from weaviate.gql.variables import inline_variables
from weaviate.local.http_server import BodyLimit
from weaviate.search.fields import SelectedField, document_of
from weaviate.search.known_names import KnownNames
from weaviate.types import JsonObject, is_list, is_object

if TYPE_CHECKING:
    from weaviate.search.fields import SelectedField


_QUERIES = frozenset({"/v1/graphql", "/v1/graphql/batch"})
_INTROSPECTION = re.compile(rb"__(?:schema|type)\b|\\u00[5-7]")  # JSON may spell these names with Unicode escapes
_TIMEOUTS = Timeouts(connect=10, read=600)
_SMALL_BODY = 2**16
"""A size in bytes. A larger body is read only after the server has accepted the credentials."""

_REFUSED_BY_A_PROXY = frozenset({301, 302, 303, 307, 308, 403})
"""Proxies that check credentials redirect to a login page, or answer "Forbidden"."""

_NOT_PASSED_ON = frozenset(
    {"accept-encoding", "connection", "content-encoding", "date", "expect", "host", "keep-alive"}
    | {"proxy-authorization", "proxy-connection", "server", "te", "trailer", "transfer-encoding", "upgrade"}
)
"""Headers that are not forwarded: hop-by-hop headers, and headers that the HTTP server or the transport sets."""

_LISTS = {"accept": ", ", "cookie": "; ", "forwarded": ", ", "via": ", ", "x-forwarded-for": ", "}
"""Headers that may come in several lines, with their separators. The transport sends one line for each name."""


def upstream_url(upstream: str) -> ServerUrl:
    """Parse the URL of the server behind the gateway. Raises `ValueError` if it is invalid or contains credentials."""
    url = ServerUrl.parse(upstream.rstrip("/").removesuffix("/v1"), "the upstream server")
    if url.authorization:
        raise ValueError("--upstream must not contain a user: each request brings its own credentials")
    return url


class InvalidBodyError(Exception):
    """The body of a GraphQL request does not have the form that Weaviate accepts."""


@dataclass(frozen=True, slots=True)
class _Query:
    text: str
    variables: JsonObject
    operation_name: str | None

    @classmethod
    def read(cls, body: Any) -> _Query:
        if not is_object(body) or not isinstance(text := body.get("query"), str) or not text:
            raise InvalidBodyError('query cannot be empty: send JSON like {"query": "{ Get { Article { title } } }"}')
        variables: Any = body.get("variables") or {}
        if not is_object(variables):
            raise InvalidBodyError("variables must be a JSON object")
        if not isinstance(name := body.get("operationName"), str | None):
            raise InvalidBodyError("operationName must be a string")
        return cls(text, variables, name)

    def answer(self, context: QueryContext) -> Flow[JsonObject]:
        """Translate the GraphQL query to search messages, send them, and return the result as a GraphQL response."""
        query: QueryLike = QueryText(self.text)
        if "$" in self.text:
            # Search messages may accept enum values that the checker does not know, so the translation checks them.
            checker = default_checker("off")
            try:
                query = QueryDocument(inline_variables(query.ast(), self.variables, self.operation_name, checker))
            except GraphQLError, RecursionError:
                pass  # `answer_by_messages` reports the error
            except (QueryTypeError, QueryValueError) as error:
                return {"errors": [{"locations": [], "message": str(error), "path": None}]}
        is_safe = "consistencyLevel" not in self.text or has_safe_read_repair((yield from _release(context.catalog)))
        try:
            with_depth = self._with_depth(query, context, is_safe=is_safe) if self._may_have_depth() else None
            if with_depth is not None:
                return (yield from with_depth)
        except (QueryTypeError, QueryValueError) as error:
            return {"errors": [{"locations": [], "message": str(error), "path": None}]}
        return (yield from self._send(query, self.operation_name, context, is_safe=is_safe))

    def _may_have_depth(self) -> bool:
        """Return False if the text shows that no search has a `depth`, so that the query need not be read for one."""
        has_search = any(name in self.text for name in DEPTH_SEARCHES)
        return has_search and ("depth" in self.text or bool(self.variables))

    def _send(
        self, query: QueryLike, operation_name: str | None, context: QueryContext, *, is_safe: bool
    ) -> Flow[JsonObject]:
        """Answer a query with search messages. `is_safe` is True if the plain messages can't damage a replica."""

        def by_messages(staged: StagedQuery) -> Flow[JsonObject]:
            return answer_by_messages(staged, context.names, self.variables, staged.operation_name)

        if is_safe:
            return answer_by_messages(query, context.names, self.variables, operation_name)
        return run_stages((compare_safely, by_messages), StagedQuery(query, operation_name, context))

    def _with_depth(self, query: QueryLike, context: QueryContext, *, is_safe: bool) -> Flow[JsonObject] | None:
        """Return the flow that answers a query with a search that sets `depth`, or None for other queries."""

        def ask(roots: Sequence[SelectedField]) -> Flow[JsonObject]:
            return self._send(QueryDocument(document_of(roots)), None, context, is_safe=is_safe)

        try:
            roots, classes = merged_roots(query.ast(), self.variables, self.operation_name)
        except INVALID_QUERY:
            return None  # `answer_by_messages` reports the error
        searches = depth_searches(classes)
        if not searches:
            return None
        staged = StagedQuery(query, self.operation_name, context)
        return cast("Flow[JsonObject]", answer_with_depth(staged, roots, searches, ask, compares_ranking=is_safe))


def _release(catalog: Catalog) -> Flow[tuple[int, ...]]:
    """Return the server's version, or () if the caller can't read it. A gateway outlives upgrades and rollbacks."""
    meta, is_current = catalog.recall(read_meta)
    if not is_current:
        try:
            meta = yield from catalog.learn(read_meta, read_meta())
        except ResponseCannotBeDecodedException, UnexpectedStatusCodeException:
            return ()
    return release_numbers(str(meta.get("version") or ""))


class Gateway:
    """A proxy for the Weaviate server at `url`. It translates GraphQL queries if the server rejects GraphQL.

    An HTTP server runs `admit` when it has read the headers of a request, and `answer` when it has read the body.
    """

    def __init__(
        self,
        url: str,
        transport: Transport | AsyncTransport,
        limits: Limits | None = None,
        clock: Callable[[], float] = time.monotonic,
    ) -> None:
        self._url, self._transport = ServerUrl.parse(url), transport
        self._limits = limits or Limits()
        self._apis = ServerApis(clock)
        self._callers = Callers(clock, self._apis)
        self._unchanged = self._connect(())
        # Omit the default content type. Any web page can send a body without a content type, so servers reject it.
        self._unchanged.headers = cluster_headers(self._url)

    def admit(self, head: Request) -> Steps[BodyLimit | Response]:
        """Check a request before its body is read. Return the size limit for the body, or an error response."""
        headers, request = dict(head.headers), _for_the_server(head)
        if not self._is_on_the_server(request.template):
            return _error(400, f"the path must begin with '/' and have no '..', {request.template!r:.200} was given")
        length = None if "transfer-encoding" in headers else int(headers.get("content-length") or 0)
        limit = self._body_limit(request)
        if length is not None and length > limit.size:
            return limit.refusal
        if self._callers.find(request):
            return limit
        if length is not None and length <= _SMALL_BODY:
            return replace(limit, size=min(limit.size, _SMALL_BODY))
        return (yield from self._check_credentials(request)) or limit

    def answer(self, request: Request) -> Steps[Response]:
        """Answer a request. The status is 502 or 504 if the server doesn't respond."""
        request = _with_deletion_time(_for_the_server(request))
        steps = self._answer_queries(request) if _is_query(request) else self._pass_on(request)
        return self._with_errors(request, steps)

    def _is_on_the_server(self, path: str) -> bool:
        """Return False for a path that could lead to another host or service if it is appended to the server's URL."""
        return path.startswith("/") and not (self._url.prefix and ".." in re.split(r"[/\\;]", unquote(path)))

    def _check_credentials(self, request: Request) -> Steps[Response | None]:
        """Ask the server, or a proxy in front of it, to check the request's credentials.

        Returns None if they are accepted. Otherwise returns the error response for the client.
        """
        parameters = request.target.removeprefix(request.template)
        check = Request("GET", f"/v1/meta{parameters}", _without_content(request), template="/v1/meta", repeatable=True)
        response = yield from self._with_errors(check, self._pass_on(check))
        # Status 500 is from a module that is down, and comes after the check of the credentials.
        if response.status_code in {401, 407, 429} or response.status_code > 500:
            return response
        if response.status_code in _REFUSED_BY_A_PROXY:  # the proxy may block /v1/meta for everybody
            check = replace(check, method="HEAD", target=request.target, template=request.template)
            status = (yield from self._with_errors(check, self._pass_on(check))).status_code
            if status in {401, *_REFUSED_BY_A_PROXY} or status > 501:
                return response
        self._callers.accept(request)
        return None

    def _with_errors(self, request: Request, steps: Steps[Response]) -> Steps[Response]:
        """Run `steps`, and convert an exception to a response with status 500, 502 or 504."""
        try:
            return (yield from steps)
        except WeaviateTimeoutError as error:
            status, message = 504, str(error)
        except WeaviateConnectionError as error:
            reason = str(error).replace('as verify="ca.pem", or name it in', "to the gateway in")
            status, message = 502, f"{reason}. Check that Weaviate is running, and the gateway's option --upstream"
        except ResponseCannotBeDecodedException as error:
            status, message = 502, str(error)
        except Exception as error:
            hide_secrets(error)
            logging.getLogger("weaviate").exception("the gateway failed at %s %s", request.method, request.template)
            status, message = 500, f"this is a bug of the gateway, please report it: {type(error).__name__}: {error}"
        return _for_browsers(_error(status, message), self._callers.find(request))

    def _connect(self, headers: tuple[tuple[str, str], ...]) -> BaseConnection:
        headers = (*cluster_headers(self._url), *headers)
        connection = BaseConnection(
            self._transport, url=self._url, headers=headers, timeouts=_TIMEOUTS, retry=RetryPolicy(None)
        )
        connection.apis = self._apis
        return connection

    def _body_limit(self, request: Request) -> BodyLimit:
        size, option = self._limits.max_body_bytes, "--max-body-bytes"
        if _is_query(request) and self._limits.max_query_bytes < size:
            size, option = self._limits.max_query_bytes, "--max-query-bytes"
        message = f"the request body is larger than {size} bytes: send less, or raise the gateway's {option}"
        return BodyLimit(size, _error(413, message))

    def _pass_on(self, request: Request) -> Steps[Response]:
        response = yield from self._unchanged.steps(respond(request))
        if response.status_code == 401:
            self._callers.forget(request)
        headers = {name: value for name, value in response.headers.items() if name not in _NOT_PASSED_ON}
        headers.setdefault(SERVER_DATE_HEADER, response.headers.get("date", ""))
        return replace(response, headers=headers)

    def _answer_queries(self, request: Request) -> Steps[Response]:
        """Forward GraphQL queries, or translate them if the server has rejected GraphQL for these credentials.

        The server checks credentials before it rejects GraphQL, so only queries of authenticated callers are
        translated.
        """
        caller = self._callers.find(request)
        if caller is not None and caller.is_graphql_off:
            return (yield from self._translate(request, caller))
        response = yield from self._pass_on(request)
        if graphql_refusal(response) is None:
            return response
        caller = self._callers.accept(request)
        caller.cors_headers = {
            name: value for name, value in response.headers.items() if name.startswith("access-control-")
        }
        caller.is_graphql_off = response.status_code != 403  # a role can get the permission at any time
        translated = yield from self._translate(request, caller)
        return response if (response.status_code, translated.status_code) == (403, 422) else translated

    def _translate(self, request: Request, caller: Caller) -> Steps[Response]:
        """Answer GraphQL queries by translating them to search messages.

        The status is 422 if the body has the wrong form, or the server does not support search messages.
        """
        try:
            response = yield from self._answer_body(request, caller)
        except orjson.JSONDecodeError as error:
            response = _error(400, f"the body is not JSON: {error}")
        except InvalidBodyError as error:
            response = _error(422, str(error))
        except UnauthorizedException:
            return (yield from self._pass_on(request))  # let the server return its own error
        except UnexpectedStatusCodeException as error:
            caller.is_graphql_off = False  # the next request checks if GraphQL is on again
            response = _error(422 if error.status_code in {200, 404} else error.status_code, str(error))
        return _for_browsers(response, caller)

    def _answer_body(self, request: Request, caller: Caller) -> Steps[Response]:
        body = orjson.loads(request.content or b"null")
        is_batch = request.template.rstrip("/").endswith("/batch")
        if is_batch and not is_list(body):
            raise InvalidBodyError("the body must be a list of queries")
        queries = [_Query.read(each) for each in (body if is_batch else [body])]
        limit = self._limits.max_query_tokens
        if has_more_tokens(limit, (each.text for each in queries), [each.variables for each in queries]):
            fix = "split it, or raise the gateway's --max-query-tokens"
            return _error(413, f"the query is too large, it has more than {limit} tokens: {fix}")
        connection = self._connect(_without_content(request))
        answers: list[JsonObject] = []
        for query in queries:
            flow = query.answer(QueryContext(connection, caller.catalog, caller.names, QueryApi))
            try:
                answers.append((yield from connection.steps(flow)))
            except GraphQLRequiredError as error:
                caller.is_graphql_off = False
                answers.append({"errors": [{"locations": [], "message": str(error), "path": None}]})
        return _json(200, answers if is_batch else answers[0])


def _for_the_server(request: Request) -> Request:
    """Return the request to forward upstream: with a percent-encoded target, and without hop-by-hop headers.

    HTTP servers decode the bytes of a target as Latin-1, so the target is encoded as Latin-1 here.
    """
    target = quote(request.target, safe=string.punctuation, encoding="latin-1")
    headers: dict[str, str] = {}
    for name, value in request.headers:
        if name in headers and name in _LISTS:
            headers[name] += _LISTS[name] + value
        elif name not in _NOT_PASSED_ON:
            headers[name] = value
    path, is_read = target.partition("?")[0], request.method in {"GET", "HEAD"}
    return Request(request.method, target, tuple(headers.items()), request.content or None, path, is_read)


def _with_deletion_time(request: Request) -> Request:
    """Add the current time to a batch delete that has no timestamp. Other requests are returned unchanged.

    v3 clients send no timestamp. Without it, replication can bring deleted objects back.
    """
    if request.method != "DELETE" or request.template.rstrip("/") != "/v1/batch/objects":
        return request
    try:
        body = orjson.loads(request.content or b"")
    except orjson.JSONDecodeError:
        return request  # let the server return its own error
    if not is_object(body) or body.get("deletionTimeUnixMilli") is not None:
        return request
    return replace(request, content=orjson.dumps(body | {"deletionTimeUnixMilli": time.time_ns() // 10**6}))


def takes_long(request: Request) -> bool:
    """Return True for queries that may take seconds of CPU time: large ones, and introspection."""
    content = request.content or b""
    return _is_query(request) and (len(content) > _SMALL_BODY or _INTROSPECTION.search(content) is not None)


def _is_query(request: Request) -> bool:
    return request.method == "POST" and request.target.partition("?")[0].rstrip("/") in _QUERIES


def _without_content(request: Request) -> tuple[tuple[str, str], ...]:
    return tuple(header for header in request.headers if header[0] not in {"content-length", "content-type"})


def _for_browsers(response: Response, caller: Caller | None) -> Response:
    """Add the CORS headers that the server earlier sent to `caller`, so that a web page can read the response.

    If `caller` is None, the response is returned unchanged.
    """
    return response if caller is None else replace(response, headers={**caller.cors_headers, **response.headers})


def _error(status: int, message: str) -> Response:
    return _json(status, {"error": [{"message": message}]})


def _json(status: int, body: Any) -> Response:
    return Response(status, {"content-type": "application/json", SERVER_DATE_HEADER: ""}, orjson.dumps(body))


# The gateway's cache. Each credential has its own entry, which expires.


_LIFETIME = 10.0
"""Seconds until the server is asked again whether it accepts a caller."""

_MAX_CALLERS = 1000


@dataclass
class Caller:
    """Cached state for a credential that the server accepted: schema names, GraphQL availability and CORS headers."""

    expires: float
    catalog: Catalog
    names: KnownNames
    is_graphql_off: bool = False
    cors_headers: Mapping[str, str] = field(default_factory=dict[str, str])


class Callers:
    """A thread-safe cache of recently accepted callers, keyed by a hash of their credentials."""

    def __init__(self, clock: Callable[[], float], apis: ServerApis) -> None:
        self._apis = apis
        self._clock = clock
        self._lock = threading.Lock()
        self._callers: OrderedDict[bytes, Caller] = OrderedDict()

    def find(self, request: Request) -> Caller | None:
        """Return the cached caller for a request's credentials, or None if they were not accepted recently."""
        with self._lock:
            self._drop_oldest()
            return self._callers.get(_key(request))

    def accept(self, request: Request) -> Caller:
        """Record that the server accepted a request's credentials, and return the cached caller."""
        with self._lock:
            self._drop_oldest()
            catalog = Catalog(self._apis)
            caller = Caller(self._clock() + _LIFETIME, catalog, KnownNames(self._apis, catalog))
            return self._callers.setdefault(_key(request), caller)

    def forget(self, request: Request) -> None:
        """Remove a request's credentials from the cache."""
        with self._lock:
            self._callers.pop(_key(request), None)

    def _drop_oldest(self) -> None:
        callers, now = self._callers, self._clock()
        while callers and (len(callers) > _MAX_CALLERS or next(iter(callers.values())).expires <= now):
            callers.popitem(last=False)


def _key(request: Request) -> bytes:
    headers = credential_in(request.headers)
    parameters = request.target.partition("?")[2]  # servers also accept an API key in `access_token`
    return hashlib.sha256(ascii((headers, parameters)).encode()).digest()
