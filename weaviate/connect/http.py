"""The HTTP transport, on httpcore2, the engine of httpx2. `async_http.py` has the one for asyncio.

httpcore2 implements HTTP/1.1, TLS and proxies. This module adds a total deadline for each exchange, a limit for the
size of responses, and connections that are not shared with forked processes or other event loops.
"""

from __future__ import annotations

import os
import threading
import zlib
from contextlib import closing, suppress
from dataclasses import replace
from typing import TYPE_CHECKING, Any, ClassVar, Self, cast

import httpcore2

from weaviate.connect.network import Network
from weaviate.connect.transport import LARGE_BODY, Deadline, Response, keep_freed_memory, request_error, shortest
from weaviate.exceptions import SNIPPET_LENGTH, ResponseCannotBeDecodedException, WeaviateConnectionError

if TYPE_CHECKING:
    from ssl import SSLContext

    from weaviate.connect.encoding import ServerUrl
    from weaviate.connect.transport import Request

_SMALL_REQUEST = 64 * 1024
"""Bytes. Headers and body of a smaller request are sent in one piece."""

_SLICE = 1024 * 1024
"""Bytes. A larger body is sent in slices, with a check of the deadline before each."""

_LARGE_READ = 256 * 1024
"""Bytes. A large body is read in pieces of this size, because httpcore2 takes time for each piece."""

_KEEP_ALIVE = 8.0
"""Seconds. Weaviate closes connections that are idle for 10 s, and a request may already be on its way then."""

_TIMEOUTS = (httpcore2.TimeoutException, TimeoutError)
_NOT_SENT = (
    httpcore2.ConnectError,
    httpcore2.ConnectTimeout,
    httpcore2.PoolTimeout,
    httpcore2.ProxyError,
    UnicodeError,
)
ERRORS = (*_TIMEOUTS, *_NOT_SENT, httpcore2.NetworkError, httpcore2.ProtocolError, OSError, zlib.error)


class Exchange:
    """The current exchange of a connection: its deadline, what is not sent yet, and the size of the body so far.

    httpcore2 takes one fixed timeout for each phase. The streams below ask for the time that is left before each wait.
    """

    def __init__(self) -> None:
        self.deadline = Deadline()
        self.unsent: list[bytes] = []
        self.received = 0

    def count(self, part: bytes) -> int:
        """Count a part of the response's body, and return the bytes of all parts."""
        self.received += len(part)
        if self.received > LARGE_BODY:
            keep_freed_memory()
        return self.received

    def connect_timeout(self) -> float | None:
        """Return the seconds for connecting. Raises `httpcore2.ConnectTimeout` after the deadline."""
        try:
            return self.deadline.within(self.deadline.connect)
        except TimeoutError as error:
            raise httpcore2.ConnectTimeout(str(error)) from None

    def read_timeout(self) -> float | None:
        """Return the seconds for one read or write. Raises `TimeoutError` after the deadline."""
        return self.deadline.within(self.deadline.read)


class HttpTranslation:
    """Translates between this package and httpcore2.

    An idle connection is used again for `keep_alive` seconds. 0 closes it after each exchange.
    """

    _new_pools: ClassVar[type]
    _pools: Any

    def __init__(
        self,
        url: ServerUrl,
        network: Network | None = None,
        *,
        max_connections: int = 20,
        max_response_bytes: int = 2**30,
        keep_alive: float = _KEEP_ALIVE,
    ) -> None:
        self._pools = self._new_pools()
        self._url = url
        self._network = network or Network()
        self._proxy = self._network.proxy_for(url)
        self._max_connections = max_connections
        self._max_response_bytes = max_response_bytes
        self._keep_alive = keep_alive

    @property
    def proxies(self) -> dict[str, str]:
        """The proxies for "http" and "https"."""
        return self._network.proxies_by_scheme()

    def over_tls(self) -> Self:
        """Return a transport to the same port by https that trusts every certificate. Don't send secrets over it."""
        return type(self)(replace(self._url, scheme="https"), self._network.without_verification(), keep_alive=0)

    def _new_connection(self, pool: Any, backend: object) -> Any:
        """Create a connection. Only the pools of httpcore2 know how to create one through a proxy."""
        url, proxy, through = self._url, self._proxy, None
        context = self._network.ssl_context() if "https" in {url.scheme, proxy and proxy.scheme} else None
        if proxy is not None:
            address = httpcore2.URL(scheme=proxy.scheme, host=proxy.host, port=proxy.port)
            headers = [("proxy-authorization", proxy.authorization)] if proxy.authorization else []
            through = httpcore2.Proxy(
                address, headers=headers, ssl_context=context if proxy.scheme == "https" else None
            )
        origin = httpcore2.Origin(url.scheme.encode(), url.host.encode(), url.port)
        options = {"ssl_context": context, "proxy": through, "network_backend": backend}
        return pool(keepalive_expiry=self._keep_alive, **options).create_connection(origin)

    def _encode(self, request: Request) -> httpcore2.Request:
        url, content = self._url, request.content
        # A proxy needs the whole URL in a request for http. httpcore2 would write IPv6 addresses without brackets.
        prefix = str(url) if self._proxy is not None and url.scheme == "http" else url.prefix
        target = httpcore2.URL(scheme=url.scheme, host=url.host, port=url.port, target=prefix + request.target)
        headers = {"host": url.netloc, **dict(request.headers)}
        if content is not None or request.method in {"POST", "PUT", "PATCH"}:
            headers["content-length"] = str(len(content or b""))
        return httpcore2.Request(request.method, target, headers=list(headers.items()), content=content)

    def _decode(self, request: Request, answer: httpcore2.Response, content: bytes) -> Response:
        headers = {name.decode("latin-1").lower(): value.decode("latin-1") for name, value in answer.headers}
        limit, encoding = self._max_response_bytes, headers.get("content-encoding", "").strip().lower()
        if content and encoding in {"gzip", "x-gzip", "deflate"}:  # not requested, but a proxy may add it
            decoder = zlib.decompressobj(wbits=47)
            content = decoder.decompress(content, limit + 1)
            if len(content) <= limit and not decoder.eof:
                raise zlib.error(f"the {encoding} body is incomplete")
        if len(content) > limit:
            raise ResponseCannotBeDecodedException(
                f"{request.method} {request.template}, a response of more than max_response_bytes ({limit})",
                Response(answer.status, headers, content[:SNIPPET_LENGTH]),
            )
        return Response(answer.status, headers, content)

    def _error(self, request: Request, deadline: Deadline, error: Exception) -> WeaviateConnectionError:
        sent, timeout = not isinstance(error, _NOT_SENT), isinstance(error, _TIMEOUTS)
        proxy = str(self._proxy) if self._proxy is not None and self._proxy.scheme == "https" else None
        return request_error(request, str(self._url), deadline, error, timeout=timeout, sent=sent, secure_proxy=proxy)


class HttpTransport(HttpTranslation):
    """Sends requests to one server over pooled connections. Can be used by several threads, and after a fork."""

    _new_pools = dict
    _pools: dict[int, _Pool]

    def send(self, request: Request, deadline: Deadline) -> Response:
        """Send a request and return its response, whatever the status."""
        pool = self._pool()
        try:
            if not pool.places.acquire(timeout=shortest(deadline.read, deadline.remaining())):
                raise httpcore2.PoolTimeout(f"all {self._max_connections} connections are busy")
            try:
                answer, content = self._exchange(request, deadline, pool)
            finally:
                pool.places.release()
            return self._decode(request, answer, content)
        except ERRORS as error:
            raise self._error(request, deadline, error) from error

    def close(self) -> None:
        """Close idle connections now, and the others after their exchange."""
        pools, self._pools = self._pools, {}
        for pool in pools.values():
            while pool.idle:
                pool.idle.pop()[0].close()

    def _exchange(self, request: Request, deadline: Deadline, pool: _Pool) -> tuple[httpcore2.Response, bytes]:
        while True:
            connection, exchange = pool.take() or self._open()
            exchange.deadline, exchange.received = deadline, 0
            with suppress(httpcore2.ConnectionNotAvailable):  # the server has closed it while it was idle
                answer = connection.handle_request(self._encode(request))
                if not exchange.unsent:
                    break
                answer.close()  # the server sent it without a request
                exchange.unsent.clear()
                connection.close()
        parts: list[bytes] = []
        with closing(answer):
            for part in answer.iter_stream():
                parts.append(part)
                if exchange.count(part) > self._max_response_bytes:
                    break
        if connection.is_idle() and self._keep_alive and self._pools.get(os.getpid()) is pool:
            pool.idle.append((connection, exchange))
        else:
            connection.close()
        return answer, b"".join(parts)

    def _open(self) -> tuple[httpcore2.ConnectionInterface, Exchange]:
        exchange = Exchange()
        return self._new_connection(httpcore2.ConnectionPool, _Backend(exchange)), exchange

    def _pool(self) -> _Pool:
        pool = self._pools.get(os.getpid())
        if pool is None:
            self.close()  # connections of the parent process
            pool = self._pools.setdefault(os.getpid(), _Pool(self._max_connections))
        return pool

    def __del__(self) -> None:
        self.close()

    def __getstate__(self) -> dict[str, Any]:
        return {**self.__dict__, "_pools": {}}


class _Pool:
    """Places for connections, and those that are idle. The connection that was used last is taken first."""

    def __init__(self, size: int) -> None:
        self.places = threading.Semaphore(size)
        self.idle: list[tuple[httpcore2.ConnectionInterface, Exchange]] = []

    def take(self) -> tuple[httpcore2.ConnectionInterface, Exchange] | None:
        with suppress(IndexError):
            while True:
                connection, exchange = self.idle.pop()
                if not connection.has_expired():
                    return connection, exchange
                connection.close()
        return None


class _Backend(httpcore2.SyncBackend):
    def __init__(self, exchange: Exchange) -> None:
        self._exchange = exchange

    def connect_tcp(self, *arguments: Any, **options: Any) -> httpcore2.NetworkStream:
        options["timeout"] = self._exchange.connect_timeout()
        return _Stream(super().connect_tcp(*arguments, **options), self._exchange)


class _Stream(httpcore2.NetworkStream):
    """A stream that stops every wait at the deadline.

    It sends a request when its response is read. So a response that is there before can't be the answer to it.
    """

    def __init__(self, stream: httpcore2.NetworkStream, exchange: Exchange) -> None:
        self._stream, self._exchange = stream, exchange

    def write(self, buffer: bytes, *_: Any, **__: Any) -> None:
        self._exchange.unsent.append(buffer)  # deferred to `read`

    def read(self, max_bytes: int, *_: Any, **__: Any) -> bytes:
        exchange = self._exchange
        if unsent := exchange.unsent:
            exchange.unsent = []
            if sum(map(len, unsent)) <= _SMALL_REQUEST:
                unsent = [b"".join(unsent)]
            with suppress(httpcore2.WriteError):  # the server may have answered before it closed the connection
                for buffer in unsent:
                    for start in range(0, len(buffer), _SLICE):
                        part = cast("bytes", memoryview(buffer)[start : start + _SLICE])
                        self._stream.write(part, exchange.read_timeout())
        return self._stream.read(_LARGE_READ if exchange.received > LARGE_BODY else max_bytes, exchange.read_timeout())

    def close(self) -> None:
        self._stream.close()

    def start_tls(self, ssl_context: SSLContext, server_hostname: str | None = None, *_: Any, **__: Any) -> _Stream:
        timeout = self._exchange.connect_timeout()
        return _Stream(self._stream.start_tls(ssl_context, server_hostname, timeout), self._exchange)

    def get_extra_info(self, info: str) -> Any:
        return self._stream.get_extra_info(info)
