"""Transports of httpx2 and httpx that a user passes to the client, such as `httpx2.MockTransport`."""

import sys
from typing import Any, Protocol

from weaviate._core.arguments import type_name
from weaviate.connect.encoding import ServerUrl
from weaviate.connect.exchange import Exchange, parse_url
from weaviate.connect.network import default_headers
from weaviate.connect.transport import Deadline, Request, Response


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


def _comes_from(library: str, transport: object) -> bool:
    """Return True if a transport inherits from a class of this library, which is then imported already."""
    # The package openai exports `BaseTransport` too, and sets its `__module__` to "openai".
    renamed = getattr(sys.modules.get(library), "BaseTransport", None)
    return any(base is renamed or base.__module__.partition(".")[0] == library for base in type(transport).__mro__)


class _UserTransport:
    def __init__(self, transport: Any, url: ServerUrl, max_response_bytes: int = 2**30) -> None:
        libraries = [name for name in ("httpx", "httpx2") if _comes_from(name, transport)]
        if not libraries:
            raise TypeError(f"transport must be a transport of httpx2 or httpx, {type_name(transport)} was given")
        self._transport, self._url, self._library = transport, url, libraries[0]
        self._max_response_bytes = max_response_bytes

    def _begin(self, request: Request, deadline: Deadline) -> tuple[Exchange, Any]:
        library = sys.modules[self._library]
        exchange = Exchange(library, self._url, request, deadline, self._max_response_bytes)
        return exchange, library.Request(
            request.method,
            parse_url(library.URL, f"{self._url}{request.target}"),
            headers=default_headers() | dict(request.headers),  # the last value of a name counts
            content=request.content,
            extensions={"timeout": exchange.timeouts()},
        )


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
        exchange, encoded = self._begin(request, deadline)
        return exchange.run(self._transport.handle_request, encoded)

    def close(self) -> None:
        """Close the transport."""
        self._transport.close()


class AsyncUserTransport(_UserTransport):
    """`UserTransport` for asyncio."""

    async def send(self, request: Request, deadline: Deadline) -> Response:
        """Send a request and return its response, whatever the status."""
        exchange, encoded = self._begin(request, deadline)
        return await exchange.run_async(self._transport.handle_async_request, encoded)

    async def close(self) -> None:
        """Close the transport."""
        await self._transport.aclose()
