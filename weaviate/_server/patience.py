"""Let a job wait for a server that restarts, a node that is starting, or a provider's rate limit.

Imports, updates, deletes, readers, copies and schema changes are jobs. A single call has only the retries of the
connection. While the server is down, a job polls the readiness endpoint, because its requests may pay for embeddings.
"""

from __future__ import annotations

import logging
import math
import random
from contextlib import suppress
from dataclasses import dataclass
from typing import TYPE_CHECKING, TypeVar

from weaviate._server.catalog import ClassNotLoadedError, is_loading, visible_class
from weaviate._server.error_texts import LONG_WAITS, is_class_missing, waits_for
from weaviate._server.replicas import ReplicasUnknownError
from weaviate.config import Retry
from weaviate.connect.flow import Pause, intercept
from weaviate.connect.operations import Operation, unexpected_status
from weaviate.connect.repeatable import is_repeatable
from weaviate.connect.retry import backoff, will_pass
from weaviate.connect.startup import READY
from weaviate.connect.transport import Request, Response
from weaviate.exceptions import (
    UnexpectedStatusCodeException,
    WeaviateBaseError,
    WeaviateConnectionError,
    WeaviateGraphQLError,
    WeaviateTimeoutError,
)

if TYPE_CHECKING:
    from collections.abc import Callable

    from weaviate.connect.base_connection import BaseConnection
    from weaviate.connect.flow import Flow, FlowStep
    from weaviate.connect.retry import Outcome

T = TypeVar("T")

RESTART_SECONDS = 180.0
"""The longest wait for a server that is down."""

PROBE_SECONDS = 2.0
"""The time between two readiness checks."""

_ROUNDS = 3
"""The number of retries while the server reports ready. A load balancer may still pick a node that is not."""

_DEFAULT_RETRY = Retry()
_LOG = logging.getLogger("weaviate")


@dataclass
class Attempts:
    """The failures of one request.

    With `class_name`, "not found" is not final, because a starting node says that of everything. `retries` are the
    client's, for a request that the connection does not repeat itself.
    """

    class_name: str | None = None
    retries: int = 0
    outages: int = 0
    refusals: int = 0


class Patience:
    """The waits of one job, which all its workers share. `job` names it in the log, as in "the import".

    After a wait in vain there is none until the server has responded again. With `needs_response`, there is also no
    wait for a restart before its first response. A program that chose its own `Retry` gets none at all.
    """

    def __init__(self, connection: BaseConnection, job: str, *, needs_response: bool = False) -> None:
        self._job = job
        self._clock = connection.clock
        self._policy = connection.retry_policy
        self._is_in_process = connection.is_in_process
        self._deadline = -math.inf if needs_response else math.inf
        self._waits_in_vain = 0  # for a provider or a node, since the last success
        self._successes = 0
        self._is_over = False

    def saw_response(self) -> None:
        """Report that a request succeeded."""
        self._deadline, self._waits_in_vain = math.inf, 0
        self._successes += 1

    def give_up(self) -> None:
        """End the waits of all workers, because nobody needs their results any more."""
        self._is_over = True

    def retry_flow(self, attempt: Callable[[], Flow[T]], class_name: str | None = None) -> Flow[T]:
        """Run a flow that is safe to repeat, again after each error that passes."""
        attempts = Attempts(class_name)
        while True:
            try:
                result = yield from attempt()
            except WeaviateBaseError as error:
                if not (yield from self.wait_after(error, attempts)):
                    raise
            else:
                self.saw_response()
                return result

    def retry_any_error(self, attempt: Callable[[], Flow[T]]) -> Flow[T]:
        """`retry_flow` for a job that needs all nodes, and that may leave a class unavailable if it gives up.

        A ready node fails in many ways while another one restarts. So every failure but a refusal is worth the waits,
        whatever `Retry` the program has. An attempt that gets further calls `saw_response`, and they start anew.
        """
        waits = 0
        while True:
            successes = self._successes
            try:
                result = yield from attempt()
            except WeaviateBaseError as error:
                waits = 1 if self._successes != successes else waits + 1
                if waits > LONG_WAITS:
                    self._waits_in_vain = LONG_WAITS
                if self._is_in_process or not _may_pass(error) or self._waits_in_vain >= LONG_WAITS:
                    raise
                if waits == 1:
                    _LOG.warning("a request of %s failed, and is tried again for a few minutes: %s", self._job, error)
                if (yield from self._wait_until_ready(1, is_outage=False)):
                    self._deadline = math.inf
                elif self._clock() < self._deadline:
                    yield Pause(seconds_before(waits, _DEFAULT_RETRY))
                else:
                    raise
            else:
                self.saw_response()
                return result

    def retry_requests(self, flow: Flow[T]) -> Flow[T]:
        """Run a flow once. Each of its requests is sent again after an error that passes, if that is safe."""
        return intercept(flow, self._send)

    def wait_after(self, error: WeaviateBaseError, attempts: Attempts) -> Flow[bool]:
        """Wait after the failure of a request that is safe to repeat. Return False if waiting does not help."""
        if self._policy.settings is None or self._is_over:
            return False
        if waits := _waits_for(error):
            return (yield from self.wait_for(waits, attempts))
        if attempts.class_name and not self._is_in_process and _is_not_found(error):
            if is_starting := (yield from _is_starting(attempts.class_name, error)):
                return (yield from self.wait_for(LONG_WAITS, attempts))
            attempts.class_name = None  # the node may have finished meanwhile, so the next answer counts
            return is_starting is not None
        attempts.outages += 1
        outage, rounds = outage_of(error), attempts.outages - attempts.retries
        if outage and rounds <= 0 and (wait := self._policy.wait_before(attempts.outages, outage)) is not None:
            yield Pause(wait)
            return True
        if rounds > _ROUNDS or not (may_be_restart(error) or isinstance(outage, Response)):
            return False
        return (yield from self._wait_until_ready(rounds, is_outage=outage is not None))

    def wait_for(self, waits: int, attempts: Attempts) -> Flow[bool]:
        """Wait after a refusal whose cause is worth so many `waits`. Return False if they are used up."""
        attempts.refusals += 1
        if attempts.refusals > waits:
            self._waits_in_vain = max(self._waits_in_vain, waits)
        if self._policy.settings is None or waits <= self._waits_in_vain:
            return False
        seconds = seconds_before(attempts.refusals, self._policy.settings)
        _LOG.info("a request of %s was refused for now: sending it again in %.1f s", self._job, seconds)
        yield Pause(seconds)
        return True

    def is_down(self) -> Flow[bool]:
        """Return True if the server is not ready, and there is time left to wait for it."""
        if not self._has_time:
            return False
        try:
            is_down = (yield READY).status_code >= 500
        except WeaviateBaseError as error:
            is_down = isinstance(error, WeaviateConnectionError) and not error.is_lasting
        if is_down and self._deadline == math.inf:
            self._deadline = self._clock() + RESTART_SECONDS
            _LOG.warning("Weaviate is unavailable: %s waits up to %.0f s for a restart", self._job, RESTART_SECONDS)
        return is_down

    @property
    def _has_time(self) -> bool:
        is_patient = self._policy.settings == _DEFAULT_RETRY and not (self._is_in_process or self._is_over)
        return is_patient and self._clock() < self._deadline

    def _wait_until_ready(self, rounds: int, *, is_outage: bool) -> Flow[bool]:
        """Return True if the server was down and is back, or if it is ready and the error was one of an outage."""
        was_down = False
        while (yield from self.is_down()):
            was_down = True
            yield Pause(PROBE_SECONDS)
        if not (self._has_time and (was_down or is_outage)):
            return False
        if not was_down and rounds > 1:
            yield Pause(PROBE_SECONDS)
        return True

    def _send(self, step: FlowStep) -> Flow[Response]:
        if not isinstance(step, (Operation, Request)):
            return (yield step)
        is_safe = step.repeatable if isinstance(step, Request) else is_repeatable(step)
        # Only for the list of a class, status 404 is not final. For other requests, it is an ordinary answer.
        name = None if isinstance(step, Request) else step.query.get("class")
        attempts = Attempts(name if isinstance(name, str) else None)
        while True:
            try:
                response = yield step
            except WeaviateConnectionError as error:
                if not ((is_safe or not error.sent) and (yield from self.wait_after(error, attempts))):
                    raise
                continue
            if response.status_code < 400:
                self.saw_response()
                return response
            refusal = unexpected_status(response, self._job)
            if not ((is_safe or _waits_for(refusal)) and (yield from self.wait_after(refusal, attempts))):
                return response


def outage_of(error: BaseException) -> Outcome | None:
    """Return the lost connection or the response behind an error, if the server or a provider is unavailable."""
    if isinstance(error, WeaviateConnectionError):
        return None if error.is_lasting else error
    response = getattr(error, "response", None)
    return response if isinstance(response, Response) and (will_pass(response) or _waits_for(error)) else None


def may_pass(error: BaseException) -> bool:
    """Return True for an error that a job waits out."""
    return outage_of(error) is not None or bool(_waits_for(error))


def may_be_restart(error: WeaviateBaseError) -> bool:
    """Return True for the errors of a server that is down or starting, and of a proxy in front of it."""
    if isinstance(error, WeaviateTimeoutError):
        return not error.sent
    return isinstance(error, WeaviateConnectionError) or getattr(error, "status_code", 0) >= 500


def may_be_stored(error: WeaviateBaseError) -> bool:
    """Return False if the error of a write proves that the server has stored nothing."""
    # Status 200 leaves it open too: after a panic, servers send that with an empty body.
    status = getattr(error, "status_code", 500)
    return error.sent if isinstance(error, WeaviateConnectionError) else status == 408 or not 300 <= status < 500


def seconds_before(number: int, retry: Retry) -> float:
    """Return the wait before a retry of a refused request. By default, it grows from 1 to 32 s."""
    return backoff(number, 2 * retry.base, 4 * retry.cap) * random.uniform(0.9, 1.0)  # noqa: S311 - spreads workers


def _waits_for(error: BaseException) -> int:
    if isinstance(error, ClassNotLoadedError):
        return LONG_WAITS
    if isinstance(error, ReplicasUnknownError):
        return LONG_WAITS if error.may_pass else 0
    if isinstance(error, WeaviateGraphQLError):
        return waits_for(str(error))
    response = getattr(error, "response", None)
    # With a lower status, the text may quote any value of the request.
    return waits_for(response.text) if isinstance(response, Response) and response.status_code >= 500 else 0


def _may_pass(error: WeaviateBaseError) -> bool:
    """Return False if no restart explains an error. A node that is starting causes 404 and 422, besides 500."""
    if isinstance(error, UnexpectedStatusCodeException):
        return error.status_code not in {400, 401, 403}
    return not error.is_lasting if isinstance(error, WeaviateConnectionError) else getattr(error, "may_pass", False)


def _is_starting(name: str, error: WeaviateBaseError) -> Flow[bool | None]:
    """`is_loading` after an error. If that denies a class that the leader has, no permission for nodes is needed."""
    with suppress(WeaviateBaseError):
        if is_class_missing(str(error), name) and (yield from visible_class(name)):
            return True
    return (yield from is_loading(name))


def _is_not_found(error: WeaviateBaseError) -> bool:
    """Return True for the errors that a node has for a class that it has not loaded."""
    is_404 = getattr(error, "status_code", None) == 404
    return is_404 or isinstance(error, WeaviateGraphQLError) or is_class_missing(str(error))
