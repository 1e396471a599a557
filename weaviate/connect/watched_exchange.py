"""One request over the client's own connections: its deadline, its upload, and the proof that the response is its own.

httpcore2 gives all reads of a response the same timeout, and keeps surplus bytes for the next request. So its extension
"trace" reports each new network stream, and the `read` and `write` of that stream are wrapped.
"""

import ssl
import time
import weakref
import zlib
from collections.abc import AsyncIterator, Iterator
from contextvars import ContextVar
from dataclasses import replace
from functools import partial
from gzip import GzipFile
from io import BytesIO
from itertools import islice, pairwise
from typing import Any, Self

import httpcore2
import httpx2

from weaviate.connect.exchange import Exchange
from weaviate.connect.retry import SLOW_SECONDS
from weaviate.exceptions import WeaviateConnectionError, WeaviateTimeoutError

SLICE = 64 * 1024
"""The bytes that are written at a time. Each slice restarts the timeout, so a slow upload goes on while it advances."""

_WAIT_FOR_REFUSAL = 1.0
"""The seconds for which an upload without its end waits for a response."""

_GZIP = frozenset({"gzip", "x-gzip"})

_CURRENT: ContextVar[WatchedExchange] = ContextVar("exchange")


class WatchedExchange(Exchange):
    """An exchange that the wrapped streams report to. Send its request inside `with exchange:`."""

    connects_beyond_read_timeout = True
    withholds_end = False
    """True to send all but the last slice. The server can then refuse the request, but can't carry it out."""
    is_connecting = False
    has_connected = False
    has_read = False
    holds_head = False
    new_stream: Any = None
    """The plain stream of a connection that this exchange has opened."""
    _head = b""
    _stream: Any = None
    _is_gzip = False
    _has_surplus = False

    def __enter__(self) -> Self:
        self._started = time.monotonic()
        self._token = _CURRENT.set(self)
        return self

    def __exit__(self, _kind: object, error: BaseException | None, _traceback: object) -> None:
        _CURRENT.reset(self._token)
        if self.is_connecting and isinstance(error, UnicodeError):  # `socket` raises it for an illegal host name
            raise self.error(error) from error

    def content(self) -> httpx2.ByteStream | _Upload:
        """Return the body of the request as a stream."""
        content = self.request.content or b""
        return _Upload(self) if len(content) > SLICE else httpx2.ByteStream(content)

    def next_write(self, data: bytes) -> tuple[bytes, float | None]:
        """Return what to write now, and its timeout. Of httpcore2's three writes for a small request, two are empty.

        A head waits for its small body, which saves an eighth of the time with asyncio.
        """
        if self.holds_head or not data:
            self.holds_head, self._head = False, data
            return b"", None
        data, self._head = self._head + data, b""
        return data, self.deadline.within(self.deadline.read)

    def slices(self) -> Iterator[bytes]:
        """Yield the body of a large request."""
        content = self.request.content or b""
        self.is_partial, self._progress_at = True, self.deadline.clock()
        # The last slice is a full one. If it had only a final newline, a server could act on the JSON before it.
        borders = [0, *reversed(range(len(content), 0, -SLICE))]
        for start, end in pairwise(borders):
            if end == len(content):
                if self.withholds_end:
                    self.deadline = replace(self.deadline, read=_WAIT_FOR_REFUSAL)
                    raise httpcore2.WriteError  # after which httpcore2 looks for a response
                self.is_partial = False
            yield content[start:end]
            self.saw_progress(end - start)

    def begin_response(self, answer: httpx2.Response) -> None:
        """Refuse a response that needed no read. It came behind an earlier one, and belongs to no request."""
        super().begin_response(answer)
        self._stream = answer.extensions.get("network_stream")
        if self._stream is None:  # another library has replaced the transport's method, and made the response
            return
        if not self.has_read:
            self._has_surplus = True
            raise httpx2.RemoteProtocolError("the server, or a proxy before it, has sent a response without a request")
        if not answer.is_stream_consumed:
            coding = self.headers.get("content-encoding", "").lower()
            self._is_gzip = coding in _GZIP  # httpx2 would accept a cut body, and drop all members but the first
            self.reads_raw = self._is_gzip or not coding

    def body(self, content: bytes) -> bytes:
        """Decompress the body, and stop soon after the limit."""
        if not self._is_gzip:
            return content
        parts = iter(partial(GzipFile(fileobj=BytesIO(content)).read, SLICE), b"")  # `read(n)` allocates n bytes
        try:
            return b"".join(islice(parts, self.max_bytes // SLICE + 1))
        except (EOFError, OSError, zlib.error) as error:
            if len(content) > self.max_bytes:  # the limit has cut it, and the caller says so
                return content
            raise self.error(error) from error

    def left_unread_records(self) -> bool:
        """Return True if asyncio holds TLS records that came behind the response. The next request would read them."""
        if self._stream is None or (tls := self._stream.get_extra_info("ssl_object")) is None:
            return False
        try:
            tls.read(1)
        except ssl.SSLError as error:
            return not isinstance(error, ssl.SSLWantReadError)
        return True

    def may_be_sent(self, error: Exception) -> bool:
        """Return False if the request was not sent. That includes each failure of a proxy's tunnel."""
        return not self.is_connecting and super().may_be_sent(error)

    def lost_used_connection(self, error: WeaviateConnectionError) -> bool:
        """Return True if the request has failed on a connection that an earlier request had used."""
        return not (self.has_connected or isinstance(error, WeaviateTimeoutError))

    def is_worth_resending(self, error: WeaviateConnectionError) -> bool:
        """Return True if an idempotent read has failed at once on a used connection, which was probably dead before."""
        if not (self.request.is_free_read and self.lost_used_connection(error)):
            return False
        is_unanswered = self.has_read and not self.status
        return self._has_surplus or (is_unanswered and time.monotonic() - self._started < SLOW_SECONDS)


class _Upload(httpx2.SyncByteStream, httpx2.AsyncByteStream):
    def __init__(self, exchange: WatchedExchange) -> None:
        self._exchange = exchange

    def __iter__(self) -> Iterator[bytes]:
        return self._exchange.slices()

    async def __aiter__(self) -> AsyncIterator[bytes]:
        for part in self._exchange.slices():
            yield part


def trace(event: str, info: dict[str, Any]) -> None:
    """Follow a request until it has a connection, as its extension "trace"."""
    exchange = _CURRENT.get()
    if event == "http11.send_request_headers.started":
        if exchange.deadline.remaining() == 0:  # a name lookup or a wait for the pool has used up the time
            raise httpcore2.ConnectTimeout
        exchange.is_connecting = info["request"].method == b"CONNECT"
        exchange.has_read = False
        exchange.holds_head = not exchange.is_connecting and 0 < len(exchange.request.content or b"") <= SLICE
        del info["request"].extensions["trace"]  # a dozen more events would only take time
    elif event == "connection.connect_tcp.started":
        exchange.is_connecting = exchange.has_connected = True
    elif event.endswith(".connect_tcp.complete"):
        exchange.new_stream = info["return_value"]
        _watch(exchange.new_stream)
    elif event.endswith(".start_tls.complete"):
        _watch(info["return_value"])


async def trace_async(event: str, info: dict[str, Any]) -> None:
    """`trace` for asyncio."""
    trace(event, info)


def _watch(stream: Any) -> None:
    """Make a network stream, blocking or not, obey the deadline of its current exchange, and report its reads."""
    # Bound methods would make a cycle, and a socket that httpcore2 drops would stay open until a garbage collection.
    kind: Any = stream.__class__
    same = weakref.proxy(stream)

    def read(max_bytes: int, timeout: float | None = None) -> Any:  # noqa: ARG001 - it is that of the first read
        exchange = _CURRENT.get()
        exchange.has_read = True
        return kind.read(same, max_bytes, exchange.deadline.within(exchange.deadline.read))

    def write(buffer: bytes, timeout: float | None = None) -> Any:  # noqa: ARG001 - likewise
        return kind.write(same, *_CURRENT.get().next_write(buffer))

    stream.read, stream.write = read, write
