"""The retry policy of jobs, which wait for a server restart, a starting node, a new leader, or a rate limit.

Jobs are long-running calls: imports, bulk updates and deletes, iterations, exports, copies and schema changes. A single
call has only the short retries of the connection.

While the server is down, a job polls the readiness endpoint instead of repeating its request, because the request may
pay for embeddings.
"""

from __future__ import annotations

import logging
import math
import random
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass
from typing import TYPE_CHECKING

from weaviate._server.catalog import ClassNotLoadedError, is_loading, visible_class
from weaviate._server.error_texts import (
    LONG_WAITS,
    is_class_missing,
    is_half_stored,
    is_node_away,
    is_tenant_busy,
    is_upload_cut,
    lacks_leader,
    lacks_node,
    waits_for,
)
from weaviate._server.replicas import ReplicasUnknownError
from weaviate.config import Retry
from weaviate.connect.flow import Flow, FlowStep, Pause, intercept
from weaviate.connect.operations import Operation, unexpected_status
from weaviate.connect.repeatable import is_repeatable
from weaviate.connect.retry import (
    SLOW_SECONDS,
    Outcome,
    backoff,
    is_overload,
    is_proxy_timeout,
    says_overload,
    will_pass,
)
from weaviate.connect.startup import META, READY
from weaviate.connect.transport import Request, Response, is_unreachable, mark_sent_earlier
from weaviate.exceptions import (
    AuthenticationFailedException,
    ClassNotFoundError,
    UnexpectedStatusCodeException,
    WeaviateBaseError,
    WeaviateConnectionError,
    WeaviateGraphQLError,
    WeaviateTimeoutError,
)

if TYPE_CHECKING:
    from weaviate.connect.base_connection import BaseConnection


RESTART_SECONDS = 180.0
"""The maximum number of seconds that a job waits for a server that is down."""

PROBE_SECONDS = 2.0
"""The number of seconds between two readiness checks."""

_ROUNDS = 3
"""The number of retries while the server reports ready. A load balancer may still route to a starting node."""

_QUICK_SECONDS = 1.0
"""A request that fails sooner than this, and before its timeouts, was not too large."""

_WAITING = "%s is unavailable: %s waits up to %.0f s for a restart, unless its client has with_options(retry=False)"
_DEFAULT_RETRY = Retry()
_LOG = logging.getLogger("weaviate")


@dataclass
class Attempts:
    """The retry state of one request of a job, which is a long-running call such as an import or an export.

    * `class_name`: if set, a "not found" error is checked before it is raised, because a node that is still loading
      this class also returns that error.
    * `retries`: the number of ordinary retries to make before waiting for a restart. It is set for requests that the
      connection does not retry itself.
    * `outages`: the number of failures so far that may mean that the server is unavailable.
    * `refusals`: the number of failures so far because of a provider or a starting node.
    * `was_sent`: True if any attempt so far was sent.
    """

    class_name: str | None = None
    retries: int = 0
    outages: int = 0
    refusals: int = 0
    was_sent: bool = False


class Patience:
    """The retry policy of one job (a long-running call such as an import), shared by all workers of the job.

    `job` names the job in the log, for example "the import". After one wait has timed out, later requests fail without
    that wait, until a request succeeds again.

    With `needs_response`, the job waits for a restart only after its first successful response. With any other
    `Retry` than the default, the job does not wait for a restart at all.

    `retries_timeouts` is for a job whose requests the connection does not retry. Each is then sent again after one
    timeout, because a request for a leader that has stopped may never get a response.
    """

    def __init__(
        self, connection: BaseConnection, job: str, *, needs_response: bool = False, retries_timeouts: bool = False
    ) -> None:
        self._job = job
        self._retries_timeouts = retries_timeouts
        self._clock = connection.clock
        self._login = connection.origin.login
        self._outages = connection.outages
        self._policy = connection.retry_policy
        self._is_in_process = connection.is_in_process
        self._deadline = -math.inf if needs_response else math.inf
        self._exhausted_retries = 0  # the highest retry limit that was reached since the last success
        self._successes = 0
        self._is_over = False

    def saw_response(self) -> None:
        """Record that a request succeeded. This resets the time limits, so the job may wait again."""
        self._deadline = math.inf
        self._exhausted_retries = 0
        self._successes += 1

    def give_up(self) -> None:
        """Stop all workers from waiting and retrying, because the job no longer needs their results."""
        self._is_over = True

    def retry_flow[T](self, attempt: Callable[[], Flow[T]], class_name: str | None = None, retries: int = 0) -> Flow[T]:
        """Run the idempotent flow `attempt()`, and run it again from the start after each transient error.

        With `class_name`, a "not found" error is also retried while a node is loading that class. `retries` is for a
        flow whose connection does not retry, as in `Attempts`.
        """
        attempts = Attempts(class_name, retries)
        while True:
            try:
                result = yield from attempt()
            except WeaviateBaseError as error:
                if not (yield from self.wait_after(error, attempts)):
                    raise
            else:
                self.saw_response()
                return result

    def retry_any_error[T](self, attempt: Callable[[], Flow[T]], *, may_be_refused: bool = False) -> Flow[T]:
        """Run the idempotent flow `attempt()`, and retry it after any error that a restarting node could cause.

        This is for jobs that need all nodes, and that may leave a class unavailable if they give up. While one node
        restarts, the other nodes fail in many ways. So every error status except 400, 401 and 403 is retried, whatever
        `Retry` the program has set. An attempt that makes progress calls `saw_response`, which resets the number of
        retries.

        `may_be_refused` is for a flow that the server can refuse for good. It is not retried after a status below 500.
        """
        waits = 0
        while True:
            successes = self._successes
            try:
                result = yield from attempt()
            except WeaviateBaseError as error:
                waits = 1 if self._successes != successes else waits + 1
                if waits > LONG_WAITS:
                    self._exhausted_retries = LONG_WAITS
                is_transient = _may_be_node_restart(error, may_be_refused=may_be_refused)
                if self._is_in_process or not is_transient or self._exhausted_retries >= LONG_WAITS:
                    raise
                self._outages.note()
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

    def retry_requests[T](self, flow: Flow[T]) -> Flow[T]:
        """Run a flow once, and retry its individual requests after transient errors, where a retry is safe."""
        return intercept(flow, self._send)

    def wait_after(self, error: WeaviateBaseError, attempts: Attempts) -> Flow[bool]:
        """Wait after an idempotent request failed with `error`. Return True if the caller should send it again.

        Return False if the error is permanent, or if the retries are used up. This method updates `attempts`.
        """
        if attempts.was_sent:
            mark_sent_earlier(error)
        attempts.was_sent = not isinstance(error, WeaviateConnectionError) or error.sent
        if lacks_node(str(error)) or isinstance(error, ReplicasUnknownError):
            self._outages.note()
        is_too_early = self._deadline == -math.inf and is_node_away(str(error))  # the job needs a first response
        if self._policy.settings is None or self._is_over or is_too_early or is_half_stored(str(error)):
            return False
        if waits := _retry_limit(error):
            return (yield from self.wait_for(waits, attempts))
        if attempts.class_name and not self._is_in_process and _is_not_found(error):
            if is_starting := (yield from _is_starting(attempts.class_name, error)):
                return (yield from self.wait_for(LONG_WAITS, attempts))
            attempts.class_name = None  # the node may have just finished loading, so retry one last time
            return is_starting is not None
        attempts.outages += 1
        outage = outage_of(error)
        rounds = attempts.outages - attempts.retries  # the failures beyond the ordinary retries
        if outage and rounds <= 0:
            wait = self._policy.wait_before(attempts.outages, outage)
            if wait is not None:
                yield Pause(wait)
                return True
        is_first_timeout = self._retries_timeouts and rounds == 1 and isinstance(error, WeaviateTimeoutError)
        if rounds > _ROUNDS or not (may_be_restart(error) or isinstance(outage, Response) or is_first_timeout):
            return False
        return (yield from self._wait_until_ready(rounds, is_outage=outage is not None))

    def wait_for(self, waits: int, attempts: Attempts) -> Flow[bool]:
        """Back off before the next retry of a rejected request, and return True.

        `waits` is the maximum number of retries for this kind of error. Return False without waiting if this request,
        or another request of the job since the last success, has used up that many retries.
        """
        attempts.refusals += 1
        if attempts.refusals > waits:
            self._exhausted_retries = max(self._exhausted_retries, waits)
        if self._policy.settings is None or waits <= self._exhausted_retries:
            return False
        seconds = seconds_before(attempts.refusals, self._policy.settings)
        _LOG.info("a request of %s was refused for now: sending it again in %.1f s", self._job, seconds)
        yield Pause(seconds)
        return True

    def is_down(self) -> Flow[bool]:
        """Return True if the server fails a readiness check and the job may still wait for a restart.

        The first failed check starts the timeout for the restart, and logs a warning.
        """
        if not self._has_time:
            return False
        probe = META if self._login and self._login.outage else READY  # a server is ready for an invalid token too
        subject = "Weaviate"
        try:
            is_down = (yield probe).status_code >= 500
        except WeaviateBaseError as error:
            is_down = isinstance(error, WeaviateConnectionError) and not error.is_lasting
            subject = "The login" if isinstance(error, AuthenticationFailedException) else subject
        if is_down and self._deadline == math.inf:
            self._deadline = self._clock() + RESTART_SECONDS
            _LOG.warning(_WAITING, subject, self._job, RESTART_SECONDS)
        return is_down

    @property
    def _has_time(self) -> bool:
        """True if the job is allowed to wait for a restart, and that wait has not timed out."""
        is_patient = self._policy.settings == _DEFAULT_RETRY and not (self._is_in_process or self._is_over)
        return is_patient and self._clock() < self._deadline

    def _wait_until_ready(self, rounds: int, *, is_outage: bool) -> Flow[bool]:
        """Poll the readiness endpoint while the server is down. Return True if the request should be sent again.

        That is the case if the server was down and is back. With `is_outage`, which means that the error itself
        indicated an outage, it is also the case if the server was ready all along. `rounds` counts these retries for
        the request: from the second retry on, a ready server gets a short pause.
        """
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
        """Send one request of a flow, with retries after transient errors. Return the last response, even an error."""
        if not isinstance(step, (Operation, Request)):
            return (yield step)
        is_safe = step.repeatable if isinstance(step, Request) else is_repeatable(step)
        # Status 404 is retried only when listing the objects of a class. For other requests, it is a normal result.
        name = None if isinstance(step, Request) else step.query.get("class")
        attempts = Attempts(name if isinstance(name, str) else None)
        while True:
            try:
                response = yield step
            except WeaviateConnectionError as error:
                may_retry = is_safe or is_unreachable(error)
                if not may_retry or not (yield from self.wait_after(error, attempts)):
                    raise
                continue
            if response.status_code < 400:
                self.saw_response()
                return response
            rejection = unexpected_status(response, self._job)
            may_retry = is_safe or _retry_limit(rejection) > 0
            if not may_retry or not (yield from self.wait_after(rejection, attempts)):
                return response


def outage_of(error: BaseException) -> Outcome | None:
    """Return an error's cause, a connection error or a response, if the server or a provider is temporarily down.

    Return None for any other error.
    """
    if isinstance(error, WeaviateConnectionError):
        return None if error.is_lasting else error
    response = getattr(error, "response", None)
    return response if isinstance(response, Response) and (will_pass(response) or _retry_limit(error)) else None


def may_pass(error: BaseException) -> bool:
    """Return True if an error is transient, so that a long-running call such as an import retries after it."""
    return outage_of(error) is not None or bool(_retry_limit(error))


def may_be_restart(error: WeaviateBaseError) -> bool:
    """Return True if an error may come from a server that is down or starting, or from a proxy in front of it."""
    if isinstance(error, WeaviateTimeoutError):
        return is_unreachable(error)
    return isinstance(error, WeaviateConnectionError) or getattr(error, "status_code", 0) >= 500


def may_be_stored(error: WeaviateBaseError) -> bool:
    """Return True if a write may have been stored in spite of this error, and False if it certainly was not."""
    if isinstance(error, WeaviateConnectionError):
        return error.sent
    # Status 200 proves nothing either: after a panic, servers return status 200 with an empty body.
    status = getattr(error, "status_code", 500)
    return status == 408 or not 300 <= status < 500


def is_refused_by_client(error: WeaviateBaseError, *kinds: type[WeaviateBaseError]) -> bool:
    """Return True if the client itself has raised one of these `kinds`. A rejection by the server can have them too."""
    return isinstance(error, kinds) and not isinstance(error, UnexpectedStatusCodeException | WeaviateGraphQLError)


def took_too_long(outcome: Outcome, seconds: float, read_timeout: float = math.inf) -> bool:
    """Return True if the client, a proxy or the server gave up on a request, which a smaller one may avoid."""
    if is_unreachable(outcome):
        return False
    if isinstance(outcome, WeaviateTimeoutError):
        return outcome.is_total or seconds >= min(_QUICK_SECONDS, read_timeout)
    if isinstance(outcome, WeaviateConnectionError):
        return seconds >= SLOW_SECONDS
    is_too_slow_for_server = outcome.status_code == 408 or is_upload_cut(outcome)
    return seconds >= _QUICK_SECONDS and (is_too_slow_for_server or is_proxy_timeout(outcome.status_code, seconds))


def seconds_before(number: int, retry: Retry) -> float:
    """Return the backoff in seconds before retry `number`, counted from 1. By default, it grows from 1 to 32 s."""
    return backoff(number, 2 * retry.base, 4 * retry.cap) * random.uniform(0.9, 1.0)  # noqa: S311 - spreads workers


def _retry_limit(error: BaseException) -> int:
    """Return the maximum number of retries for an error of a provider, or of a busy or unavailable node, or 0."""
    if isinstance(error, ClassNotLoadedError):
        return LONG_WAITS
    if isinstance(error, ReplicasUnknownError):
        return LONG_WAITS if error.may_pass else 0
    if isinstance(error, WeaviateGraphQLError):
        return LONG_WAITS if says_overload(error.errors) else waits_for(str(error))
    response = getattr(error, "response", None)
    if not isinstance(response, Response):
        return 0
    if (response.status_code == 429 and is_overload(response)) or is_tenant_busy(response.text):
        return LONG_WAITS
    # Below status 500, the text may quote a user's value that looks like a provider's error.
    return waits_for(response.text) if response.status_code >= 500 or lacks_leader(response.text) else 0


def _may_be_node_restart(error: WeaviateBaseError, *, may_be_refused: bool) -> bool:
    """Return True if the restart of a node could explain an error. A starting node causes 404, 422 and 500."""
    if isinstance(error, WeaviateConnectionError):
        return not error.is_lasting
    if may_be_refused:
        return may_be_restart(error)
    if isinstance(error, UnexpectedStatusCodeException):
        return error.status_code not in {400, 401, 403}
    return getattr(error, "may_pass", False)


def _is_starting(name: str, error: WeaviateBaseError) -> Flow[bool | None]:
    """Return True if a "not found" error comes from a node that is still loading the class `name`.

    Return None if the class does not exist. If the error says that the class is missing although the cluster's leader
    has it, return True without reading the status of the nodes, which needs a separate permission.
    """
    is_of_lookup = is_class_missing(str(error), name)
    with suppress(WeaviateBaseError):
        if is_of_lookup or isinstance(error, ClassNotFoundError):
            definition = yield from visible_class(name)
            # A query reports an alias that its node lacks as an unknown name. For a class, that has other causes too.
            if definition and (is_of_lookup or definition["class"] != name):
                return True
    return (yield from is_loading(name))


def _is_not_found(error: WeaviateBaseError) -> bool:
    """Return True if a node that has not loaded the class could have returned this error."""
    is_404 = getattr(error, "status_code", None) == 404
    return is_404 or isinstance(error, WeaviateGraphQLError) or is_class_missing(str(error))
