"""Transports of httpx2 and httpx that a user passes to the client, such as `httpx2.MockTransport`."""

from __future__ import annotations

import sys
from typing import TYPE_CHECKING, Any, Protocol

from weaviate._core.arguments import type_name
from weaviate.connect.transport import Response, request_error, shortest

if TYPE_CHECKING:
    from weaviate.connect.encoding import ServerUrl
    from weaviate.connect.transport import Deadline, Request
    from weaviate.exceptions import WeaviateConnectionError


class HttpxTransport(Protocol):
    """The type of a transport that a user passes to a client: `httpx2.BaseTransport` or `httpx.BaseTransport`."""

    def handle_request(self, request: Any, /) -> Any:
        """Send a request."""
        ...

    def close(self) -> None:
        """Release connections."""
        ...


class AsyncHttpxTransport(Protocol):
    """The type of a user's asyncio transport: `httpx2.AsyncBaseTransport` or `httpx.AsyncBaseTransport`."""

    async def handle_async_request(self, request: Any, /) -> Any:
        """Send a request."""
        ...

    async def aclose(self) -> None:
        """Release connections."""
        ...


class _UserTransport:
    def __init__(self, transport: Any, url: ServerUrl) -> None:
        # Neither library is imported here: the one that the transport comes from is loaded already.
        libraries = {base.__module__.partition(".")[0] for base in type(transport).__mro__} & {"httpx", "httpx2"}
        if not libraries:
            raise TypeError(f"transport must be a transport of httpx2 or httpx, {type_name(transport)} was given")
        self._transport, self._url, self._library = transport, url, libraries.pop()

    def _encode(self, request: Request, deadline: Deadline) -> Any:
        wait = shortest(deadline.read, deadline.remaining())
        timeout = {"connect": shortest(deadline.connect, wait), "read": wait, "write": wait, "pool": wait}
        return sys.modules[self._library].Request(
            request.method,
            f"{self._url}{request.target}",
            headers=dict(request.headers),  # the last value of a name counts
            content=request.content,
            extensions={"timeout": timeout},
        )

    def _error(self, request: Request, deadline: Deadline, error: Exception) -> WeaviateConnectionError:
        """Convert a `RequestError` of httpx2 or httpx to this package's connection error or timeout error."""
        library = sys.modules[self._library]
        sent = not isinstance(error, (library.ConnectTimeout, library.PoolTimeout, library.ConnectError))
        timeout = isinstance(error, library.TimeoutException)
        return request_error(request, str(self._url), deadline, error, timeout=timeout, sent=sent)


class UserTransport(_UserTransport):
    """Sends requests through a transport of httpx2 or httpx, which manages its own connections."""

    def send(self, request: Request, deadline: Deadline) -> Response:
        """Send a request and return its response, whatever the status."""
        try:
            answer = self._transport.handle_request(self._encode(request, deadline))
            try:
                content = answer.read()
            finally:
                answer.close()
        except sys.modules[self._library].RequestError as error:
            raise self._error(request, deadline, error) from error
        return Response(answer.status_code, dict(answer.headers.items()), content)

    def close(self) -> None:
        """Close the transport."""
        self._transport.close()


class AsyncUserTransport(_UserTransport):
    """`UserTransport` for asyncio."""

    async def send(self, request: Request, deadline: Deadline) -> Response:
        """Send a request and return its response, whatever the status."""
        try:
            answer = await self._transport.handle_async_request(self._encode(request, deadline))
            try:
                content = await answer.aread()
            finally:
                await answer.aclose()
        except sys.modules[self._library].RequestError as error:
            raise self._error(request, deadline, error) from error
        return Response(answer.status_code, dict(answer.headers.items()), content)

    async def close(self) -> None:
        """Close the transport."""
        await self._transport.aclose()
