"""Requests to servers: the connection, retries, authentication and transports.

HTTP, local mode and tests implement the protocol `Transport`. `Client(transport=...)` accepts any implementation.
"""

from typing import TYPE_CHECKING

from weaviate._core.imports import lazy_names

if TYPE_CHECKING:
    from weaviate.connect.connection import Connection
    from weaviate.connect.transport import AsyncTransport, Deadline, Request, Response, Transport
else:
    __getattr__, __dir__ = lazy_names(
        __name__,
        connection=["Connection"],
        transport=["AsyncTransport", "Deadline", "Request", "Response", "Transport"],
    )

__all__ = ["AsyncTransport", "Connection", "Deadline", "Request", "Response", "Transport"]
