"""Waits for a server that restarts during an import.

The wait polls the readiness endpoint. Sending the objects instead could pay for their embeddings again and again.
"""

from __future__ import annotations

import logging
import math
from typing import TYPE_CHECKING, Any, TypeVar

from weaviate.connect.flow import Pause
from weaviate.connect.operations import Operation
from weaviate.connect.repeatable import is_repeatable
from weaviate.connect.startup import READY
from weaviate.exceptions import WeaviateBaseError, WeaviateConnectionError, WeaviateTimeoutError

if TYPE_CHECKING:
    from collections.abc import Callable

    from weaviate.connect.flow import Flow
    from weaviate.connect.transport import Response

T = TypeVar("T")

RESTART_SECONDS = 180.0
"""The longest wait for a server that is down."""

PROBE_SECONDS = 2.0
"""The time between two readiness checks."""

_LOG = logging.getLogger("weaviate")


class RestartWatch:
    """Limits the wait for a restart. All workers, blocks and imports of a batch share one deadline.

    There is no wait before the server's first response, and none after a wait in vain until it responds again.
    """

    def __init__(self, clock: Callable[[], float]) -> None:
        self._clock = clock
        self._deadline = -math.inf

    def saw_response(self) -> None:
        """Report that the server works."""
        self._deadline = math.inf

    def should_wait(self) -> Flow[bool]:
        """Return True if the server is not ready, and there is time left to wait for it."""
        if self._clock() >= self._deadline:
            return False
        try:
            is_down = (yield READY).status_code >= 500
        except WeaviateBaseError as error:
            is_down = isinstance(error, WeaviateConnectionError) and not error.is_lasting
        if is_down and self._deadline == math.inf:
            self._deadline = self._clock() + RESTART_SECONDS
            _LOG.warning("Weaviate is unavailable: the import waits up to %.0f s for a restart", RESTART_SECONDS)
        return is_down

    def outlast(self, flow: Flow[T]) -> Flow[T]:
        """Run a flow. An operation that fails because of a restart is sent again after it, if that is safe."""
        try:
            step = next(flow)
            while True:
                try:
                    response = (yield from self._send(step)) if isinstance(step, Operation) else (yield step)
                except Exception as error:  # noqa: BLE001 - raised again, unless the flow handles it
                    step = flow.throw(error)
                else:
                    step = flow.send(response)
        except StopIteration as stop:
            result: T = stop.value
            return result
        finally:
            flow.close()

    def _send(self, operation: Operation[Any]) -> Flow[Response]:
        try:
            response = yield operation
        except WeaviateConnectionError as error:
            is_safe = not error.sent or is_repeatable(operation)
            if not (is_safe and may_be_restart(error) and (yield from self._wait())):
                raise
        else:
            if response.status_code < 500:
                self.saw_response()
                return response
            if not (is_repeatable(operation) and (yield from self._wait())):
                return response
        return (yield operation)

    def _wait(self) -> Flow[bool]:
        """Wait until the server is ready. Return False if the deadline has passed."""
        while (yield from self.should_wait()):
            yield Pause(PROBE_SECONDS)
        return self._clock() < self._deadline


def may_be_restart(error: WeaviateBaseError) -> bool:
    """Return True for the errors of a server that is down or starting, and of a proxy in front of it."""
    if isinstance(error, WeaviateTimeoutError):
        return not error.sent
    return isinstance(error, WeaviateConnectionError) or getattr(error, "status_code", 0) >= 500
