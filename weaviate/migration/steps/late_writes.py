"""Guard against late writes: those of a run that was taken over, and those that got no response and may still land."""

from collections.abc import Callable, Iterable
from dataclasses import replace
from typing import Any

from weaviate.connect.flow import Concurrent, Flow, FlowStep, Send, Steps, Together, intercept
from weaviate.connect.operations import Operation
from weaviate.connect.repeatable import may_be_timeout
from weaviate.connect.retry import Outcome
from weaviate.connect.startup import READY
from weaviate.connect.transport import QUERY_PATHS, Request, Response
from weaviate.exceptions import WeaviateConnectionError, WeaviateTimeoutError
from weaviate.migration.checkpoints import SERVER_ERRORS


def while_owner[T](flow: Flow[T], check_owner: Callable[[], Flow[None]]) -> Flow[T]:
    """Run a flow, and call `check_owner()` before each of its writes. That raises if another run has taken over."""

    def send(step: FlowStep) -> Flow[Response]:
        if isinstance(step, Concurrent):
            step = replace(step, flows=[while_owner(each, check_owner) for each in step.flows])
        elif isinstance(step, Operation) and _is_write(step.method, step.path):
            try:
                yield from check_owner()
            except SERVER_ERRORS:
                if step.body != {"status": "READY"}:  # a class must become writable even if the checkpoint is down
                    raise
        return (yield step)

    return intercept(flow, send)


class UnansweredWrites:
    """Records the writes of a run that got no response, even if a retry succeeded. They may still land later."""

    def __init__(self, clock: Callable[[], float]) -> None:
        self._clock = clock
        self._classes: set[str] = set()
        self._timed_out: set[str] = set()
        self._cut_off: set[str] = set()

    def watch[T](self, steps: Steps[T], classes: Iterable[str]) -> Steps[T]:
        """Run the steps that migrate these classes, and record their unanswered writes."""
        self._classes.update(classes)
        return intercept(steps, self._send)

    def describe(self) -> str:
        """Return the sentences that say what these writes may undo and what to do, or "" if there are none."""
        requests = ", ".join(sorted(self._timed_out | self._cut_off))
        if not requests:
            return ""
        classes = ", ".join(sorted(self._classes))
        return (
            f"Some requests for {classes} got no response, and the server may still carry them out ({requests}). They "
            "would undo what programs have changed or deleted by then. Wait a minute before programs write. If a proxy "
            "may hold the requests, restart it first. If programs have written already, check the objects that they "
            "changed or deleted."
        )

    def _send(self, step: Any) -> Steps[Any]:
        if isinstance(step, Together):
            step = replace(step, steps=[intercept(each, self._send) for each in step.steps])
        if not isinstance(step, Send):
            return (yield step)
        started = self._clock()
        try:
            response = yield step
        except WeaviateConnectionError as error:
            self._record(step.request, error, started)
            raise
        self._record(step.request, response, started)
        return response

    def _record(self, request: Request, outcome: Outcome, started: float) -> None:
        is_unanswered = may_be_timeout(outcome, self._clock() - started)
        if isinstance(outcome, WeaviateConnectionError):
            is_down = not outcome.sent
            is_cut_off = not isinstance(outcome, WeaviateTimeoutError)
            is_partial = outcome.is_partial
        else:
            is_down = request.template == READY.template and outcome.status_code >= 500
            is_cut_off = outcome.status_code == 502
            is_partial = outcome.status_code == 408  # "the request did not arrive whole"
        if is_down:  # a server that has stopped explains the lost connections, and its requests have ended with it
            self._cut_off.clear()
        elif is_unanswered and not is_partial and _is_write(request.method, request.template):
            requests = self._cut_off if is_cut_off else self._timed_out
            requests.add(f"{request.method} {request.template}")


def _is_write(method: str, template: str) -> bool:
    """Return True for a write, except an update of the checkpoint, which is the only PATCH of a migration."""
    return method not in {"GET", "HEAD", "PATCH"} and template not in QUERY_PATHS
