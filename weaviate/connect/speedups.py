"""Faster HTTP connections that parse responses in C, with httptools. They are used only without a proxy.

httptools is installed on the platforms for which it has wheels. These connections use the same streams as the httpcore2
connections, and raise the same errors.
"""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, Generic, TypeVar

import h11
import httpcore2
import httptools

from weaviate.connect.encoding import HEADER_NAME, PRINTABLE
from weaviate.connect.pool import Head

if TYPE_CHECKING:
    from ssl import SSLContext

    from weaviate.connect.async_streams import AsyncBackend
    from weaviate.connect.encoding import ServerUrl
    from weaviate.connect.pool import RawResponse
    from weaviate.connect.streams import Backend

B = TypeVar("B", bound="Backend | AsyncBackend")

_ILLEGAL_IN_VALUES = re.compile(r"[\0\n-\r]")

_READ_SIZE = 64 * 1024
"""The maximum number of bytes for one read from the socket."""

_MAX_HEAD = 100 * 1024
"""The maximum size in bytes of a response's headers or trailers, as in httpcore2."""


class _DirectConnection(Generic[B]):
    """The base of both httptools connections. It serializes requests and parses responses, and does no I/O."""

    def __init__(self, url: ServerUrl, context: SSLContext | None, backend: B) -> None:
        if context is not None:
            context.set_alpn_protocols(["http/1.1"])
        self.exchange = backend.exchange
        self._url, self._context, self._backend = url, context, backend
        self._parser: _Parser | _UnusualParser = _Parser()
        self._head = Head("", "", ())
        self._encoded_head = b""

    def is_idle(self) -> bool:
        """Return True if the last response was read whole, and the connection can take another request."""
        return self._parser.is_complete and self._parser.keeps_alive

    def close(self) -> None:
        """Close the socket."""
        self._backend.close()
        self._parser.parts.clear()  # httptools and the parser refer to each other, and are freed late

    def _write(self, head: Head, content: bytes | None) -> None:
        if head != self._head:
            self._head, self._encoded_head = head, _encode_head(head)
        end = b"\r\n" if content is None else b"content-length: %d\r\n\r\n" % len(content)
        self.exchange.unsent = [self._encoded_head + end, content] if content else [self._encoded_head + end]
        if not isinstance(self._parser, _Parser) or self._parser.skips_body:
            self._parser = _Parser()
        self._parser.begin(skips_body=head.method == "HEAD")

    def _read(self, data: bytes) -> bool:
        """Parse the next bytes, b"" at the end of the stream. Return True if more are needed."""
        if not self.exchange.is_answered:
            raise httpcore2.RemoteProtocolError("Server disconnected without sending a response.")
        try:
            size = self._parser.feed(data)
        except _UnusualHead as unusual:
            self._parser = _UnusualParser(self._head.method)
            size = self._parser.feed(unusual.received)
        return self.exchange.count(size) and not self._parser.is_complete

    def _response(self) -> RawResponse:
        parser = self._parser
        body = b"".join(parser.parts)
        parser.parts.clear()
        return parser.status, parser.headers, body


class HttptoolsConnection(_DirectConnection["Backend"]):
    """A blocking connection, which connects at its first request."""

    def send(self, head: Head, content: bytes | None) -> RawResponse:
        """Send a request and read its response. Raises `httpcore2.ConnectionNotAvailable` if nothing was sent."""
        stream = self._backend.stream
        if stream is None:
            stream = self._backend.connect_tcp(self._url.host, self._url.port)
            if self._context is not None:
                stream.start_tls(self._context, self._url.host)
        elif stream.get_extra_info("is_readable"):
            raise httpcore2.ConnectionNotAvailable
        self._write(head, content)
        while self._read(stream.read(_READ_SIZE)):
            pass
        return self._response()


class AsyncHttptoolsConnection(_DirectConnection["AsyncBackend"]):
    """`HttptoolsConnection` for asyncio."""

    async def send(self, head: Head, content: bytes | None) -> RawResponse:
        """Send a request and read its response. Raises `httpcore2.ConnectionNotAvailable` if nothing was sent."""
        stream = self._backend.stream
        if stream is None:
            stream = await self._backend.connect_tcp(self._url.host, self._url.port)
            if self._context is not None:
                await stream.start_tls(self._context, self._url.host)
        elif stream.get_extra_info("is_readable"):
            raise httpcore2.ConnectionNotAvailable
        self._write(head, content)
        while self._read(await stream.read()):
            pass
        return self._response()


def _encode_head(head: Head) -> bytes:
    """Serialize the request line and the headers.

    Like h11, raise `httpcore2.LocalProtocolError` for characters that would allow header injection. They could come
    from a token, or from a caller of the gateway.
    """
    if not HEADER_NAME.fullmatch(head.method) or not PRINTABLE.fullmatch(head.target):
        raise httpcore2.LocalProtocolError("illegal characters in the method or the path")
    lines = [f"{head.method} {head.target} HTTP/1.1\r\n"]
    for name, value in head.headers:
        if not HEADER_NAME.fullmatch(name) or _ILLEGAL_IN_VALUES.search(value):
            raise httpcore2.LocalProtocolError(f"illegal characters in the header {name!r}")
        lines.append(f"{name}: {value}\r\n")
    return "".join(lines).encode("latin-1")


class _UnusualHead(Exception):
    """Raised when `_Parser` can't handle a response, so that `_UnusualParser` parses the bytes in `received`."""

    def __init__(self, received: bytes) -> None:
        self.received = received


class _StopParsing(Exception):
    """Raised by a callback, which is the only way to stop httptools."""


class _Parser:
    """Parses responses that have a length, chunks or no body. httptools calls the methods `on_...`."""

    def __init__(self) -> None:
        self.parts: list[bytes] = []
        self.on_body = self.parts.append
        self.begin(skips_body=False)
        self._httptools = httptools.HttpResponseParser(self)
        self._httptools.set_dangerous_leniencies(lenient_spaces_after_chunk_size=True)  # as h11

    def begin(self, *, skips_body: bool) -> None:
        self.status = 0
        self.headers: list[tuple[bytes, bytes]] = []
        self.skips_body = skips_body
        self.is_complete = self.keeps_alive = False
        self._beginning = b""
        self._without_body = 0

    def feed(self, data: bytes) -> int:
        """Parse the next bytes of the response, and return the number of body bytes among them."""
        if not data:
            raise httpcore2.RemoteProtocolError("peer closed connection without sending a complete response")
        known = len(self.parts)
        error = self._parse(data)
        if not self.status:
            self._beginning += data
            if error or len(self._beginning) > _MAX_HEAD:
                raise _UnusualHead(self._beginning)
        elif self.is_complete:
            if self.skips_body and (self.parts or not data.endswith(b"\r\n\r\n")):
                self.parts.clear()
                self.keeps_alive = False
            if error:  # more has arrived than was asked for
                self.keeps_alive = False
        elif error:
            raise httpcore2.RemoteProtocolError(error)
        size = sum(map(len, self.parts[known:]))
        self._without_body = 0 if size or self.is_complete else self._without_body + len(data)
        if self._without_body > 2 * _MAX_HEAD:
            raise httpcore2.RemoteProtocolError("the trailers of the response are too long")
        return size

    def _parse(self, data: bytes) -> str | None:
        """Feed bytes to httptools. Return its error message if it stopped parsing, else None."""
        try:
            self._httptools.feed_data(data)
        except httptools.HttpParserCallbackError as error:
            if error.__context__ is not None and not isinstance(error.__context__, _StopParsing):
                raise error.__context__ from None  # of a signal handler, such as KeyboardInterrupt
            return str(error)
        except (httptools.HttpParserError, httptools.HttpParserUpgrade) as error:
            return str(error)
        return None

    def on_message_begin(self) -> None:
        if self.is_complete:
            raise _StopParsing

    def on_header(self, name: bytes, value: bytes) -> None:
        if not self.status:  # later ones are trailers
            self.headers.append((name.lower(), value.rstrip()))

    def on_headers_complete(self) -> None:
        status, headers = self._httptools.get_status_code(), dict(self.headers)
        if b"transfer-encoding" in headers:
            has_end = headers[b"transfer-encoding"] == b"chunked"
        else:
            has_end = b"content-length" in headers or status == 204 or self.skips_body
        if status < 200 or not has_end:
            raise _StopParsing
        self.status, self.keeps_alive = status, self._httptools.should_keep_alive()
        if self.skips_body:
            self.is_complete = True
            # httptools does not know the method. Without a length, it expects a body that ends with the connection.
            closes = any(name == b"connection" and b"close" in value.lower() for name, value in self.headers)
            self.keeps_alive |= self._httptools.get_http_version() == "1.1" and not closes

    def on_message_complete(self) -> None:
        self.is_complete = True


class _UnusualParser:
    """Parses one response with h11, so that a server or proxy that works without httptools also works with it.

    httptools rejects some headers that h11 accepts, such as a duplicate Content-Length. httptools also can't be told
    that the stream has ended, which marks the end of a body without a length.
    """

    def __init__(self, method: str) -> None:
        self.status = 0
        self.headers: list[tuple[bytes, bytes]] = []
        self.parts: list[bytes] = []
        self.is_complete = self.keeps_alive = False
        self._h11 = h11.Connection(h11.CLIENT, _MAX_HEAD)
        self._h11.send(h11.Request(method=method, target="/", headers=[("host", "")]))

    def feed(self, data: bytes) -> int:
        """Parse the next bytes of the response, and return the number of body bytes among them."""
        known = len(self.parts)
        self._h11.receive_data(data)
        try:
            while not self.is_complete and (event := self._h11.next_event()) is not h11.NEED_DATA:
                if isinstance(event, h11.Response):
                    self.status, self.headers = event.status_code, list(event.headers)
                elif isinstance(event, h11.Data):
                    self.parts.append(event.data)
                elif isinstance(event, h11.EndOfMessage):
                    self.is_complete = True
                    self.keeps_alive = self._h11.their_state is h11.DONE and not any(self._h11.trailing_data)
        except h11.RemoteProtocolError as error:
            raise httpcore2.RemoteProtocolError(error) from error
        return sum(map(len, self.parts[known:]))
