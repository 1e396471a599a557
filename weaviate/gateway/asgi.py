"""The gateway as an ASGI application."""

import asyncio
from collections.abc import Awaitable, Callable, MutableMapping
from concurrent.futures import ThreadPoolExecutor
from contextvars import copy_context
from dataclasses import replace
from functools import partial
from typing import Any
from urllib.parse import quote

from weaviate.connect.async_http import AsyncHttpTransport
from weaviate.connect.flow import Steps, drive_async
from weaviate.connect.network import Network
from weaviate.connect.transport import Request, Response
from weaviate.gateway.limits import Limits
from weaviate.gateway.proxy import Gateway, takes_long, upstream_url
from weaviate.local.http_server import IDLE_TIMEOUT, BodyLimit, header_lines

type Event = MutableMapping[str, Any]
type Receive = Callable[[], Awaitable[Event]]
type Send = Callable[[Event], Awaitable[None]]


class GatewayApp:
    """The GraphQL gateway for the server at the URL `upstream`, as an ASGI application on asyncio.

    Run it with an ASGI server, or mount it in FastAPI or Starlette. A request is canceled when its caller disconnects.
    """

    def __init__(self, upstream: str, limits: Limits | None = None) -> None:
        url, limits = upstream_url(upstream), limits or Limits()
        self._transport = AsyncHttpTransport(url, Network(trust_env=True), max_connections=limits.max_connections)
        self._gateway = Gateway(str(url), self._transport, limits)
        # The event loop's own threads stay free for DNS lookups.
        self._threads = ThreadPoolExecutor(2, "weaviate-gateway")

    async def __call__(self, scope: Event, receive: Receive, send: Send) -> None:
        if scope["type"] == "lifespan":
            await receive()
            await send({"type": "lifespan.startup.complete"})
            await receive()
            await self._transport.close()
            await send({"type": "lifespan.shutdown.complete"})
        elif scope["type"] == "websocket":
            await send({"type": "websocket.close"})
        elif response := await self._respond(_head(scope), receive):
            lines = header_lines(scope["method"], response)
            headers = [(name.encode("latin-1"), value.encode("latin-1")) for name, value in lines]
            await send({"type": "http.response.start", "status": response.status_code, "headers": headers})
            await send({"type": "http.response.body", "body": response.content})

    async def _respond(self, head: Request, receive: Receive) -> Response | None:
        """Return the response to a request, or None if the client has disconnected."""
        admission = await drive_async(self._gateway.admit(head))
        if isinstance(admission, Response):
            # A client that waits for "100 Continue" sends no body, so its next request would be read as the body.
            closing = {"connection": "close"} if "expect" in dict(head.headers) else {}
            return replace(admission, headers={**admission.headers, **closing})
        body = await _read_body(receive, admission)
        if not isinstance(body, bytes):
            return body
        request = replace(head, content=body)
        steps = self._gateway.answer(request)
        answer = asyncio.create_task(self._drive_in_threads(steps) if takes_long(request) else drive_async(steps))
        disconnect = asyncio.ensure_future(receive())  # no other event follows the body
        try:
            await asyncio.wait((answer, disconnect), return_when=asyncio.FIRST_COMPLETED)
            return answer.result() if answer.done() else None
        finally:
            answer.cancel()
            disconnect.cancel()

    async def _drive_in_threads(self, steps: Steps[Response]) -> Response:
        """Run the steps' CPU work in a thread, so that other clients don't wait. Their I/O stays on the event loop."""
        run, context = asyncio.get_running_loop().run_in_executor, copy_context()
        outcome: object = None
        while not isinstance(
            step := await run(self._threads, context.run, partial(_next_step, steps, outcome)), Response
        ):
            try:
                outcome = await drive_async(_only(step))
            except Exception as error:  # noqa: BLE001 - the steps handle it
                outcome = error
        return step


def _next_step(steps: Steps[Response], outcome: object) -> Any:
    """Resume `steps` with the result or exception of the last step. Return the next step, or the final response."""
    try:
        return steps.throw(outcome) if isinstance(outcome, Exception) else steps.send(outcome)
    except StopIteration as stop:
        return stop.value


def _only(step: Any) -> Steps[object]:
    return (yield step)


def _head(scope: Event) -> Request:
    """Build a request without a body from an ASGI scope. Removes the application's mount path from the URL."""
    raw_path: bytes = scope.get("raw_path") or quote(scope["path"]).encode()
    path = raw_path.decode("latin-1").removeprefix(quote(scope.get("root_path", "").rstrip("/")))
    parameters: str = scope["query_string"].decode("latin-1")
    headers = tuple((name.decode("latin-1").lower(), value.decode("latin-1")) for name, value in scope["headers"])
    if not scope["http_version"].startswith("1") and "content-length" not in dict(headers) and scope["method"] != "GET":
        headers += (("transfer-encoding", "chunked"),)  # in HTTP/2, no header announces a body of unknown size
    return Request(scope["method"], f"{path}?{parameters}" if parameters else path, headers)


async def _read_body(receive: Receive, limit: BodyLimit) -> bytes | Response | None:
    """Read the request body.

    Returns an error response if the body is too large or times out, and None if the client has disconnected.
    """
    parts: list[bytes] = []
    size = 0
    while True:
        try:
            async with asyncio.timeout(IDLE_TIMEOUT):
                event = await receive()
        except TimeoutError:
            return Response(408, {"connection": "close"})
        if event["type"] == "http.disconnect":
            return None
        parts.append(event.get("body", b""))
        size += len(parts[-1])
        if size > limit.size:
            return limit.refusal
        if not event.get("more_body"):
            return b"".join(parts)
