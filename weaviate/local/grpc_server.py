"""The gRPC port of local mode and of the gateway. Each call is converted to the equivalent HTTP request."""

from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from importlib import import_module
from typing import Any, Self

from weaviate.connect.message_api import MESSAGE_HEADERS, RefusedCall
from weaviate.connect.operations import object_or_none
from weaviate.connect.transport import Request, Response
from weaviate.local.http_server import MAX_BODY_BYTES, host_and_port
from weaviate.local.messages.batch_methods import BatchStream
from weaviate.local.messages.methods import METHODS
from weaviate.local.server import HEALTH_CHECK, MESSAGE_PATH, SERVICE
from weaviate.version import install_command

type AtEnd = Callable[[Callable[[], object]], bool]

MAX_CALLS = 256
"""The maximum number of concurrent calls. Each takes a thread. More are rejected, because they might wait forever."""
CODES = {401: "UNAUTHENTICATED", 403: "PERMISSION_DENIED", 502: "UNAVAILABLE", 503: "UNAVAILABLE"}
"""The gRPC status names for HTTP error statuses, for errors that are not from the message API."""
MAX_ERROR_BYTES = 2000
"""The limit for error messages, which are sent in a header. A byte takes up to 3 characters, and clients allow 8 kB."""


class FailedGrpcCall(RefusedCall):
    """The error of a gRPC call, built from an HTTP response. `code` is the name of the gRPC status."""

    def __init__(self, response: Response) -> None:
        body = object_or_none(response) or {}
        if isinstance(body.get("code"), str):
            self.code, message = body["code"].upper(), body.get("message")
        elif response.status_code in {200, 404}:
            self.code = "UNIMPLEMENTED"
            message = "the server takes no messages over HTTP: it needs version 1.38.3 or later, and grpc_web_enabled"
        else:
            self.code = CODES.get(response.status_code, "UNKNOWN")
            message = f"status {response.status_code}: {response.text}"
        super().__init__(str(message).encode()[:MAX_ERROR_BYTES].decode(errors="ignore"))


class GrpcServer:
    """A gRPC server that answers calls with `respond` until the `with` block ends. Port 0 picks a free port.

    Raises `ValueError` if it can't listen, and `ImportError` without grpcio.

    Two attributes are hooks. `admit` gets each call before its messages are read, and rejects the call by returning a
    response. `respond_or_cancel` answers unary calls. Its second argument registers a callback for the end of the call,
    and returns False if the call has already ended. Streams are not canceled, because they have already acknowledged
    their objects.
    """

    def __init__(
        self,
        host: str,
        port: int,
        respond: Callable[[Request], Response],
        max_message_bytes: int = MAX_BODY_BYTES,
        shutdown_timeout: float | None = None,
    ) -> None:
        try:
            self._grpc: Any = import_module("grpc")
        except ImportError as error:
            raise ImportError(f"a gRPC port needs the package grpcio: {install_command('grpc')}") from error
        if not 0 <= port <= 65535:
            raise ValueError(f"the gRPC port must be from 0 to 65535, {port} was given")
        self.admit: Callable[[Request], object] = lambda _head: None
        self.respond_or_cancel: Callable[[Request, AtEnd], Response] = lambda request, _at_end: respond(request)
        self._respond = respond
        self._shutdown_timeout = shutdown_timeout
        options = (
            ("grpc.max_receive_message_length", min(max_message_bytes, 2**31 - 1)),
            ("grpc.so_reuseport", 0),  # or a second server would share the port, and get some of the calls
        )
        self._threads = ThreadPoolExecutor(MAX_CALLS, "weaviate-grpc")
        self._server = self._grpc.server(self._threads, [self], options=options, maximum_concurrent_rpcs=MAX_CALLS)
        address = host_and_port(host, port)
        try:
            self.port: int = self._server.add_insecure_port(address)
        except RuntimeError as error:
            raise ValueError(f"can't listen at {address} for gRPC: choose a port that is free") from error

    def __enter__(self) -> Self:
        self._server.start()
        return self

    def __exit__(self, *_: object) -> None:
        self._server.stop(self._shutdown_timeout).wait()
        self._threads.shutdown()

    def service(self, details: Any) -> Any:
        """Return the handler that grpcio calls for a method, or None for an unknown method."""
        path: str = details.method
        if path == f"{SERVICE}BatchStream":
            return self._grpc.stream_stream_rpc_method_handler(self._answer_stream)
        if path == HEALTH_CHECK or path.removeprefix(SERVICE) in METHODS:
            # With a unary handler, grpcio would read the message before `admit` has checked the call.
            return self._grpc.stream_unary_rpc_method_handler(partial(self._answer, path))
        return None

    def _answer(self, path: str, requests: Iterator[bytes], context: Any) -> Any:
        try:
            if path == HEALTH_CHECK:  # it needs no credentials, and servers ignore its message
                return self._call(path, b"", context)
            self._check(path, context)
            if (content := next(requests, None)) is None:
                return context.abort(self._grpc.StatusCode.INVALID_ARGUMENT, "the call has no message")
            return _reply(self.respond_or_cancel(_request(path, content, context), context.add_callback))
        except FailedGrpcCall as error:
            return self._abort(error, context)

    def _answer_stream(self, requests: Iterator[bytes], context: Any) -> Iterator[bytes]:
        try:
            self._check(f"{SERVICE}BatchObjects", context)
        except FailedGrpcCall as error:
            self._abort(error, context)
        return BatchStream(lambda method, content: self._call(SERVICE + method, content, context)).replies(requests)

    def _abort(self, error: FailedGrpcCall, context: Any) -> Any:
        codes = self._grpc.StatusCode
        return context.abort(codes.__members__.get(error.code, codes.UNKNOWN), str(error))

    def _check(self, path: str, context: Any) -> None:
        """Ask the `admit` hook to check a call before its messages are read.

        Raises `FailedGrpcCall` if it is rejected.
        """
        refusal = self.admit(
            Request("POST", MESSAGE_PATH + path, (*_headers(context), ("transfer-encoding", "chunked")))
        )
        if isinstance(refusal, Response):
            if refusal.status_code == 401:
                self._call(f"{SERVICE}Search", b"", context)  # raises the server's own gRPC error
            raise FailedGrpcCall(refusal)

    def _call(self, path: str, content: bytes, context: Any) -> bytes:
        return _reply(self._respond(_request(path, content, context)))


def _request(path: str, content: bytes, context: Any) -> Request:
    return Request("POST", MESSAGE_PATH + path, _headers(context), content)


def _reply(response: Response) -> bytes:
    if response.status_code != 200 or not response.headers.get("content-type", "").startswith("application/proto"):
        raise FailedGrpcCall(response)
    return response.content


def _headers(context: Any) -> tuple[tuple[str, str], ...]:
    given = {name: value for name, value in context.invocation_metadata() if isinstance(value, str)}
    return tuple((given | dict(MESSAGE_HEADERS)).items())
