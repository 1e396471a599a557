"""Transports of httpx2 and httpx that a user passes to the client, such as `httpx2.MockTransport`."""

from __future__ import annotations

import sys
from contextlib import aclosing, closing
from typing import TYPE_CHECKING, Any, Protocol

from weaviate._compat.pickles import upgrade_pickles
from weaviate._core.arguments import type_name
from weaviate.connect.network import default_headers
from weaviate.connect.transport import Response, request_error, shortest, too_large_error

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


class _Body:
    """Collects the body of a response, within the limits of size and time."""

    def __init__(self, answer: Any, request: Request, deadline: Deadline, max_bytes: int) -> None:
        self._answer, self._request, self._deadline, self._max_bytes = answer, request, deadline, max_bytes
        self._parts: list[bytes] = []
        self.size = 0
        self._progress_at = deadline.clock()

    def add(self, part: bytes) -> None:
        """Add the next part. Raises `TimeoutError` if parts keep coming after a hard deadline."""
        if self._parts and _hard_limit(self._deadline) == 0:
            raise TimeoutError
        self._parts.append(part)
        self.size += len(part)
        if self.size > self._max_bytes:
            raise too_large_error(self._request, self.response(), self._max_bytes)
        before, self._progress_at = self._progress_at, self._deadline.clock()
        self._deadline.extend(len(part), self._progress_at - before)

    def response(self) -> Response:
        return Response(self._answer.status_code, dict(self._answer.headers.items()), b"".join(self._parts))


def _hard_limit(deadline: Deadline) -> float | None:
    """Return the seconds until a hard deadline. The default one is not enforced, because uploads can't be watched."""
    return deadline.remaining() if deadline.extension is None else None


def _comes_from(library: str, transport: object) -> bool:
    """Return True if a transport inherits from a class of this library, which is then imported already."""
    # The package openai exports `BaseTransport` too, and sets its `__module__` to "openai".
    renamed = getattr(sys.modules.get(library), "BaseTransport", None)
    return any(base is renamed or base.__module__.partition(".")[0] == library for base in type(transport).__mro__)


@upgrade_pickles
class _UserTransport:
    def __init__(self, transport: Any, url: ServerUrl, max_response_bytes: int = 2**30) -> None:
        libraries = [name for name in ("httpx", "httpx2") if _comes_from(name, transport)]
        if not libraries:
            raise TypeError(f"transport must be a transport of httpx2 or httpx, {type_name(transport)} was given")
        self._transport, self._url, self._library = transport, url, libraries[0]
        self._max_response_bytes = max_response_bytes

    def _encode(self, request: Request, deadline: Deadline) -> Any:
        wait = shortest(deadline.read, deadline.remaining())
        timeout = {"connect": shortest(deadline.connect, wait), "read": wait, "write": wait, "pool": wait}
        return sys.modules[self._library].Request(
            request.method,
            f"{self._url}{request.target}",
            headers=default_headers() | dict(request.headers),  # the last value of a name counts
            content=request.content,
            extensions={"timeout": timeout},
        )

    def _error(
        self, request: Request, deadline: Deadline, error: Exception, body: _Body | None
    ) -> WeaviateConnectionError:
        """Convert a `RequestError` of httpx2 or httpx to this package's connection error or timeout error."""
        library = sys.modules[self._library]
        sent = not isinstance(error, (library.ConnectTimeout, library.PoolTimeout, library.ConnectError))
        timeout = isinstance(error, (library.TimeoutException, TimeoutError))
        ours = request_error(request, str(self._url), deadline, error, timeout=timeout, sent=sent)
        ours.received = body.size if body else 0
        return ours


class UserTransport(_UserTransport):
    """Sends requests through a transport of httpx2 or httpx, which manages its own connections."""

    def __init__(self, transport: Any, url: ServerUrl, max_response_bytes: int = 2**30) -> None:
        super().__init__(transport, url, max_response_bytes)
        if not hasattr(transport, "handle_request"):
            raise TypeError(
                f"transport must be blocking, such as httpx2.HTTPTransport(), {type_name(transport)} was given: "
                "an asynchronous transport needs AsyncClient"
            )

    def send(self, request: Request, deadline: Deadline) -> Response:
        """Send a request and return its response, whatever the status."""
        body = None
        try:
            with closing(self._transport.handle_request(self._encode(request, deadline))) as answer:
                body = _Body(answer, request, deadline, self._max_response_bytes)
                for part in answer.iter_bytes():
                    body.add(part)
        except (sys.modules[self._library].RequestError, TimeoutError) as error:
            raise self._error(request, deadline, error, body) from error
        return body.response()

    def close(self) -> None:
        """Close the transport."""
        self._transport.close()


class AsyncUserTransport(_UserTransport):
    """`UserTransport` for asyncio."""

    async def send(self, request: Request, deadline: Deadline) -> Response:
        """Send a request and return its response, whatever the status."""
        import asyncio

        body = None
        try:
            async with (
                asyncio.timeout(_hard_limit(deadline)),
                aclosing(await self._transport.handle_async_request(self._encode(request, deadline))) as answer,
                aclosing(answer.aiter_bytes()) as parts,
            ):
                body = _Body(answer, request, deadline, self._max_response_bytes)
                async for part in parts:
                    body.add(part)
        except (sys.modules[self._library].RequestError, TimeoutError) as error:
            raise self._error(request, deadline, error, body) from error
        return body.response()

    async def close(self) -> None:
        """Close the transport."""
        await self._transport.aclose()
