"""The connections of blocking and asyncio clients, which run the steps of `BaseConnection`."""

from __future__ import annotations

import time
from collections.abc import Callable, Mapping
from typing import TYPE_CHECKING, Any, Self

from weaviate._core.arguments import check_type
from weaviate.connect.base_connection import BaseConnection, encode_body
from weaviate.connect.encoding import ServerUrl, check_call_path, encode_query
from weaviate.connect.flow import Flow, Steps, drive, drive_async, respond
from weaviate.connect.header_functions import GivenHeaders, HeaderSupply
from weaviate.connect.operations import decode_object, typed_result, without_unset
from weaviate.connect.repeatable import is_repeatable
from weaviate.connect.retry import RetryPolicy
from weaviate.connect.startup import META, wait_until_ready
from weaviate.connect.transport import AsyncTransport, Deadline, Request, Response, Timeouts, Transport
from weaviate.exceptions import WeaviateBaseError
from weaviate.types import JsonObject

if TYPE_CHECKING:
    from weaviate.connect.operations import Operation
    from weaviate.embedded import EmbeddedDB

__all__ = ["AsyncConnection", "BaseConnection", "Connection", "check_startup_period", "is_repeatable"]


class Connection(BaseConnection):
    """Sends the requests of a blocking client.

    Resources such as `client.schema` call `run`. The methods `get`, `post` and so on exist for v3 programs that call
    them directly.
    """

    _transport: Transport
    wait_until_ready = wait_until_ready

    def __init__(
        self,
        transport: Transport,
        *,
        url: ServerUrl,
        headers: GivenHeaders = (),
        timeouts: Timeouts,
        retry: RetryPolicy,
        sleep: Callable[[float], object] = time.sleep,
        clock: Callable[[], float] = time.monotonic,
    ) -> None:
        super().__init__(transport, url=url, headers=headers, timeouts=timeouts, retry=retry, clock=clock)
        self._sleep = sleep
        self.grpc_stub = None

    def run[T](self, flow: Flow[T]) -> T:
        """Run the flow of a resource, and return its result."""
        return drive(self.steps(flow), self._sleep)

    def send(self, request: Request | Operation[Any]) -> Response:
        """Send a request, retry it if that is safe, and return the last response whatever its status."""
        return self.run(respond(request))

    def drive[T](self, steps: Steps[T]) -> T:
        """Run steps, and return their result."""
        return drive(steps, self._sleep)

    def pause(self, seconds: float) -> None:
        """Wait between two requests."""
        self._sleep(seconds)

    def close(self) -> None:
        """Close the transport. Do nothing for a copy from `with_options`, which shares the original's transport."""
        if self._owns_transport:
            self._transport.close()

    def get(self, path: str, params: Mapping[str, Any] | None = None, external_url: bool = False) -> Response:
        """Send a GET request. `path` is relative to /v1, or is a full URL if `external_url` is True."""
        if external_url:
            from weaviate.connect.http import fetch

            return fetch(f"{path}{encode_query(params)}", self.timeouts.deadline(self.clock))
        return self._call("GET", path, None, params)

    def head(self, path: str, params: Mapping[str, Any] | None = None) -> Response:
        """Send a HEAD request."""
        return self._call("HEAD", path, None, params)

    def post(self, path: str, weaviate_object: Any, params: Mapping[str, Any] | None = None) -> Response:
        """Send a POST request with a JSON body."""
        return self._call("POST", path, weaviate_object, params)

    def put(self, path: str, weaviate_object: Any, params: Mapping[str, Any] | None = None) -> Response:
        """Send a PUT request with a JSON body."""
        return self._call("PUT", path, weaviate_object, params)

    def patch(self, path: str, weaviate_object: Any, params: Mapping[str, Any] | None = None) -> Response:
        """Send a PATCH request with a JSON body."""
        return self._call("PATCH", path, weaviate_object, params)

    def delete(self, path: str, weaviate_object: Any = None, params: Mapping[str, Any] | None = None) -> Response:
        """Send a DELETE request, with a JSON body if one is given."""
        return self._call("DELETE", path, weaviate_object, params)

    def _call(self, method: str, path: str, body: Any, params: Mapping[str, Any] | None) -> Response:
        target = f"/v1{check_call_path(path)}{encode_query(params)}"
        content = encode_body(body, path)
        return self.send(Request(method, target, (), content, path, repeatable=method in {"GET", "HEAD"}))

    def get_meta(self) -> JsonObject:
        """Return the server's version and modules."""
        return decode_object(self.send(META), "Meta endpoint")

    def wait_for_weaviate(self, startup_period: int) -> None:
        """Wait until the server is ready. Raises `WeaviateStartUpError` after `startup_period` seconds."""
        drive(wait_until_ready(self, check_startup_period(startup_period) or 0), self._sleep)

    def get_current_bearer_token(self) -> str:
        """Return the value of the authorization header, "" if there is none."""
        if self.login is None:
            supplied = self.drive(HeaderSupply(self.header_functions).call())
            return dict((*self.headers, *supplied)).get("authorization", "")
        return drive(self.login.header(self.timeouts.deadline(self.clock)), self._sleep)

    @property
    def proxies(self) -> Mapping[str, str]:
        """The proxies for "http" and "https"."""
        return getattr(self._transport, "proxies", {})

    @property
    def embedded_db(self) -> EmbeddedDB | None:
        """The embedded server, or None if the client has no `embedded_options`."""
        return getattr(self._transport, "database", None)


class AsyncConnection(BaseConnection):
    """Sends the requests of an asyncio client. It has no transport before `open` and after `close`."""

    _transport: AsyncTransport
    wait_until_ready = wait_until_ready

    def __init__(self, *, url: ServerUrl, headers: GivenHeaders = (), timeouts: Timeouts, retry: RetryPolicy) -> None:
        super().__init__(_NotConnected(), url=url, headers=headers, timeouts=timeouts, retry=retry)

    def __copy__(self) -> Self:
        fork = super().__copy__()
        fork._origin = self.origin
        return fork

    def request(
        self, request: Request | Operation[Any], deadline: Deadline | None = None, supply: HeaderSupply | None = None
    ) -> Steps[Response]:
        """Return the steps that send and retry a request.

        A copy made by `with_options` first takes the current transport, server version and login from the original
        connection, which may have connected after the copy was made.
        """
        if (origin := self._origin) is not None:
            self._transport, self._server_version = origin._transport, origin._server_version
            if origin.login is not None and origin.login is not self.login and not self._has_own_authorization:
                self.use_login(origin.login)
        return super().request(request, deadline, supply)

    @property
    def is_open(self) -> bool:
        """True if the connection is open."""
        return not isinstance(self.origin._transport, _NotConnected)

    def open(self, transport: AsyncTransport) -> None:
        """Start to send requests over `transport`. `close` closes the transport."""
        self._transport = transport

    async def run[T](self, flow: Flow[T]) -> T:
        """Run the flow of a resource, and return its result."""
        return await drive_async(self.steps(flow))

    async def send(self, request: Request | Operation[Any]) -> Response:
        """Send a request, retry it if that is safe, and return the last response whatever its status."""
        return await self.run(respond(request))

    async def get_meta(self) -> JsonObject:
        """Return the server's version and modules."""
        return decode_object(await self.send(META), "Meta endpoint")

    async def drive[T](self, steps: Steps[T]) -> T:
        """Run steps, and return their result."""
        return await drive_async(steps)

    async def close(self) -> None:
        """Close the transport. Do nothing for a copy from `with_options`, which shares the original's transport."""
        if self._owns_transport:
            transport, self._transport = self._transport, _NotConnected()
            await transport.close()


class _NotConnected:
    """A placeholder transport for an asyncio client that is not connected. Every request raises an error."""

    async def send(self, request: Request, deadline: Deadline) -> Response:  # noqa: ARG002 - nothing is sent
        raise WeaviateBaseError(
            f"can't send {request.method} {request.template}: the client is not connected. Use `async with "
            "weaviate.AsyncClient(...) as client`, or call `await client.connect()` first"
        )

    async def close(self) -> None:
        pass


def check_startup_period(period: int | None) -> int | None:
    """Check the argument `startup_period`: the seconds to wait for the server, or None."""
    check_type(period, int | None, "startup_period")
    if period is not None and period <= 0:
        raise ValueError(f"startup_period must be greater than 0 seconds, {period} was given")
    return period


class RestTransport:
    """Sends the operations of `client.rest` over a connection."""

    def __init__(self, connection: Connection) -> None:
        self._connection = connection

    def execute[T](self, operation: Operation[T]) -> T:
        """Send an operation and return its typed result. Raises if the status is not one of `operation.success`."""
        return self._connection.run(typed_result(without_unset(operation)))


class AsyncRestTransport:
    """`RestTransport` for asyncio."""

    def __init__(self, connection: AsyncConnection) -> None:
        self._connection = connection

    async def execute[T](self, operation: Operation[T]) -> T:
        """Send an operation and return its typed result. Raises if the status is not one of `operation.success`."""
        return await self._connection.run(typed_result(without_unset(operation)))
