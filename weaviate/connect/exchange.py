"""One request through a transport of httpx2 or httpx, whether it is the client's own or a user's."""

from __future__ import annotations

from contextlib import aclosing, closing
from typing import TYPE_CHECKING, Any

from weaviate.connect.transport import (
    LARGE_BODY,
    Response,
    keep_freed_memory,
    request_error,
    shortest,
    too_large_error,
)

if TYPE_CHECKING:
    from weaviate.connect.encoding import ServerUrl
    from weaviate.connect.transport import Deadline, Request
    from weaviate.exceptions import WeaviateConnectionError


class Exchange:
    """Sends a request, collects its response within the limits of size and time, and converts errors.

    `library` is the module httpx2 or httpx. `is_partial` is True while the end of the request has not been handed over.
    """

    is_partial = False
    secure_proxy: str | None = None

    def __init__(self, library: Any, url: ServerUrl, request: Request, deadline: Deadline, max_bytes: int) -> None:
        self.library, self.url, self.request, self.deadline = library, url, request, deadline
        self.max_bytes = max_bytes
        self._parts: list[bytes] = []
        self._received = 0
        self._progress_at = 0.0

    def timeouts(self) -> dict[str, float | None]:
        """Return the seconds for each wait, as the extension "timeout" has them."""
        wait = shortest(self.deadline.read, self.deadline.remaining())
        return {"connect": shortest(self.deadline.connect, wait), "read": wait, "write": wait, "pool": wait}

    def run(self, transport: Any, encoded: Any) -> Response:
        """Send `encoded`, a request of the library, through a blocking transport."""
        try:
            with closing(transport.handle_request(encoded)) as answer:
                self.begin_response(answer)
                for part in answer.iter_bytes():
                    self._add(answer, part)
        except (self.library.RequestError, TimeoutError, UnicodeError) as error:  # the last for an illegal host name
            raise self.error(error) from error
        return self._finish(answer)

    async def run_async(self, transport: Any, encoded: Any) -> Response:
        """`run` for asyncio."""
        import asyncio

        limit = self.hard_limit()
        try:
            async with (
                asyncio.timeout(limit and limit + 0.01),  # after the library's timeouts, which tell what was sent
                aclosing(await transport.handle_async_request(encoded)) as answer,
                aclosing(answer.aiter_bytes()) as parts,
            ):
                self.begin_response(answer)
                async for part in parts:
                    self._add(answer, part)
        except (self.library.RequestError, TimeoutError) as error:
            raise self.error(error) from error
        return self._finish(answer)

    def begin_response(self, answer: Any) -> None:  # noqa: ARG002 - for subclasses
        """Record that the head of the response has arrived. The wait for it is the server's time, and no transfer."""
        self._progress_at = self.deadline.clock()

    def body(self, content: bytes) -> bytes:
        """Return the body for the bytes that the library has delivered."""
        return content

    def saw_progress(self, size: int) -> None:
        """Give the time in which `size` bytes were transferred back to the default deadline."""
        before, self._progress_at = self._progress_at, self.deadline.clock()
        self.deadline.extend(size, self._progress_at - before)

    def error(self, error: Exception) -> WeaviateConnectionError:
        """Convert an error of the library to this package's connection error or timeout error."""
        library = self.library
        not_sent = (library.ConnectError, library.ConnectTimeout, library.PoolTimeout, library.ProxyError, UnicodeError)
        if isinstance(error, library.PoolTimeout) and not str(error):
            error = library.PoolTimeout("all connections are busy")
        ours = request_error(
            self.request,
            str(self.url),
            self.deadline,
            error,
            timeout=isinstance(error, (library.TimeoutException, TimeoutError)),
            sent=not isinstance(error, not_sent),
            secure_proxy=self.secure_proxy,
        )
        ours.received, ours.is_partial = self._received, self.is_partial
        return ours

    def hard_limit(self) -> float | None:
        """Return the seconds until a hard deadline, or None for the default one, which transfers move."""
        return self.deadline.remaining() if self.deadline.extension is None else None

    def _add(self, answer: Any, part: bytes) -> None:
        if self._parts and self.hard_limit() == 0:
            raise TimeoutError
        self._parts.append(part)
        self._received += len(part)
        if self._received > self.max_bytes:
            raise too_large_error(self.request, self._response(answer, b"".join(self._parts)), self.max_bytes)
        if self._received > LARGE_BODY:
            keep_freed_memory()
        self.saw_progress(len(part))

    def _finish(self, answer: Any) -> Response:
        response = self._response(answer, self.body(b"".join(self._parts)))
        if len(response.content) > self.max_bytes:
            raise too_large_error(self.request, response, self.max_bytes)
        return response

    def _response(self, answer: Any, content: bytes) -> Response:
        self._parts.clear()
        return Response(answer.status_code, dict(answer.headers.items()), content)
