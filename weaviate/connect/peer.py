"""Tells a server from a test's mock, and says which requests each of them gets.

A transport that reaches a server gets every protection. Only the signs of a test in this module take any away.
The table under "Mocks" in `docs/reference/connection-rules.md` lists them for users.
"""

from __future__ import annotations

import logging
import sys
from dataclasses import dataclass
from typing import TYPE_CHECKING, Literal, TypeAlias, TypeVar

from weaviate.connect import operations
from weaviate.connect.flow import intercept

if TYPE_CHECKING:
    from weaviate.connect.flow import Flow, FlowStep
    from weaviate.connect.transport import Response

T = TypeVar("T")

TransportKind: TypeAlias = Literal["forwarding", "mock", "unknown"]

_LOG = logging.getLogger("weaviate")


@dataclass
class Peer:
    """The other end of a connection: a server, or a test's mock. Ask the properties, and not the fields."""

    transport: TransportKind = "unknown"
    responder: Literal["server", "local mode", "unknown"] = "unknown"
    has_version: bool = False

    def saw_meta(self, response: Response, *, is_local_mode: bool) -> None:
        """Record what has answered the first request for the server's version."""
        if is_local_mode:
            self.responder = "local mode"
        else:
            # Libraries such as pytest-httpx patch the transports of httpx. Unlike a server, they send no date.
            self.responder = "server" if "date" in response.headers else "unknown"

    @property
    def invents_responses(self) -> bool:
        """True if no server is behind the responses. There is no data to protect, and the version means nothing."""
        return self.has_version and self.responder == "unknown"

    @property
    def expects_fixed_requests(self) -> bool:
        """True if a test may fail for a lookup that it did not plan. That includes all that `invents_responses`."""
        if self.takes_any_api:
            return False
        return self.responder != "server" or self.transport == "mock" or _uses_vcrpy()

    @property
    def takes_extra_searches(self) -> bool:
        """True if a query may be sent again to check its result. A cassette would play the rows of another query."""
        return not (self.expects_fixed_requests or _uses_vcrpy())

    @property
    def takes_any_api(self) -> bool:
        """True if a faster request may replace the usual one, because the transport passes on all, to any path."""
        return self.transport == "forwarding" and self.responder != "unknown"


def transport_kind(transport: object) -> TransportKind:
    """Return what the client's argument `transport` tells about itself. None stands for our own transport."""
    if transport is None or only_forwards(transport):
        return "forwarding"
    if is_mock_transport(transport) or getattr(transport, "only_forwards", None) is False:
        return "mock"
    return "unknown"


def only_forwards(transport: object) -> bool:
    """Return True if a user's transport passes every request to a server, whatever its path is.

    That holds for the HTTP transports of httpx2 and httpx, and for a class that sets `only_forwards = True`. It does
    not hold for their subclasses, because tests write those to watch or change certain requests.
    """
    kind = type(transport)
    if kind.__module__.partition(".")[0] in {"httpx", "httpx2"}:
        return kind.__name__ in {"AsyncHTTPTransport", "HTTPTransport"}
    return vars(kind).get("only_forwards") is True


def is_mock_transport(transport: object) -> bool:
    """Return True for a `MockTransport` of httpx2 or httpx, and for its subclasses."""
    return any(kind.__name__ == "MockTransport" for kind in type(transport).__mro__)


def mock_refusals() -> tuple[type[Exception], ...]:
    """Return the exceptions by which a mock refuses a request: that of vcrpy, if the program has imported it."""
    error = getattr(sys.modules.get("vcr.errors"), "CannotOverwriteExistingCassetteException", None)
    return (error,) if error else ()


def unless_mock_refuses(check: Flow[T]) -> Flow[T | None]:
    """Run a check, and return its result. Return None if a cassette of vcrpy lacks one of its requests.

    By default, vcrpy tells requests apart only by their method and URL, and plays each response once. So a check could
    use up the response of a later call, or get the rows of another query. Its requests therefore have a URL of their
    own in a program that has imported vcrpy. Servers ignore the extra parameter.
    """
    if not _uses_vcrpy():
        return (yield from check)
    try:
        return (yield from intercept(check, _with_own_url))
    except mock_refusals() as error:
        _LOG.info("A check is skipped, because the cassette lacks its request: %s", error)
        return None


def _uses_vcrpy() -> bool:
    return bool(mock_refusals())


def _with_own_url(step: FlowStep) -> Flow[Response]:
    if isinstance(step, operations.Operation):
        step = operations.amended(step, query={"check": True})
    return (yield step)
