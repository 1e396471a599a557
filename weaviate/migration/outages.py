"""Wait for a node or a server that went away while a class is read-only, missing or incomplete."""

from __future__ import annotations

from typing import TYPE_CHECKING, TypeVar

from weaviate.connect.flow import Pause, respond
from weaviate.connect.operations import expect
from weaviate.connect.startup import READY
from weaviate.exceptions import MigrationError, UnexpectedStatusCodeException, WeaviateConnectionError
from weaviate.migration.migration_plan import LOG

if TYPE_CHECKING:
    from collections.abc import Callable

    from weaviate.connect.connection import BaseConnection
    from weaviate.connect.flow import Steps

T = TypeVar("T")

_WAIT_SECONDS = 60
_PAUSE_SECONDS = 2

_REFUSALS = (400, 401, 403)
"""Waiting does not change these. A node that is starting causes 404 and 422, besides 500."""


class IncompleteError(MigrationError):
    """The server refused the new class or its objects, after the old class was deleted."""


SERVER_ERRORS = (UnexpectedStatusCodeException, WeaviateConnectionError, IncompleteError)


def despite_outage(connection: BaseConnection, goal: str, attempt: Callable[[], Steps[T]]) -> Steps[T]:
    """Repeat steps for up to a minute after their first failure. Then raise the last error."""
    end: float | None = None
    while True:
        try:
            if end is not None:  # a server that is starting may not know its classes yet
                expect((yield from connection.steps(respond(READY))), "Check if the server is ready", 200)
            return (yield from attempt())
        except SERVER_ERRORS as error:
            is_refusal = isinstance(error, UnexpectedStatusCodeException) and error.status_code in _REFUSALS
            if is_refusal or connection.is_in_process or (end is not None and connection.clock() >= end):
                raise
            if end is None:
                end = connection.clock() + _WAIT_SECONDS
                LOG.warning("The server failed a request. Trying for %d seconds to %s.", _WAIT_SECONDS, goal)
        yield Pause(_PAUSE_SECONDS)
