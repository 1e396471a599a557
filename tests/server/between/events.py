"""What can happen between two requests of a call, and the transport that lets it happen."""

from dataclasses import dataclass
from typing import NamedTuple

import weaviate
from tests.server.combinations.workbench import messages
from tests.support.stand_ins import URL, answer
from weaviate.exceptions import WeaviateBaseError

LOOKUPS = "/v1/aliases", "/v1/schema"


class Write(NamedTuple):
    """Another program stores the object with this number, or deletes it if `values` is None."""

    name: str
    number: int
    values: dict | None


def server_error(_request):
    return answer(500, {"error": [{"message": "failed"}]})


def refusal(request):
    if request.target.endswith("/graphql"):
        return answer(200, {"data": None, "errors": [{"message": "failed", "path": None}]})
    return answer(403, {"error": [{"message": "forbidden"}]})


FAILURES = [server_error, refusal]


class EventTransport:
    """Calls `events[position]` before that request. If it returns a response, the request is not sent."""

    def __init__(self, transport):
        self.transport = transport
        self.requests = []
        self.events = {}

    def send(self, request, deadline):
        self.requests.append(request)
        event = self.events.pop(len(self.requests), None)
        response = event(request) if event else None
        return response or self.transport.send(request, deadline)

    def close(self):
        """Keep the connection for the next client."""


@dataclass
class Outcome:
    """What a call has returned or raised, the texts of its warnings, and its requests."""

    result: object
    error: WeaviateBaseError | None
    warnings: list
    requests: list

    @property
    def positions(self):
        return range(1, len(self.requests) + 1)

    @property
    def gaps(self):
        """The positions that follow a request for objects. No write changes the response to a lookup of the schema."""
        return [position for position, last in enumerate(self.requests[:-1], 2) if not last.target.startswith(LOOKUPS)]

    @property
    def requests_for_objects(self):
        return [request for request in self.requests if not request.target.startswith((*LOOKUPS, "/v1/meta"))]


def attempt(transport, call, events=(), *, is_warm=False):
    """Call a function with a new client. With `is_warm`, the client has made the same call before, without events."""
    wire = EventTransport(transport)
    config = weaviate.Config(retry=weaviate.Retry(base=0))
    result = error = None
    with weaviate.Client(URL, transport=wire, additional_config=config, startup_period=None) as client:
        if is_warm:
            call(client)
        wire.requests.clear()
        wire.events.update(events)
        with messages() as said:
            try:
                result = call(client)
            except WeaviateBaseError as raised:
                error = raised
    return Outcome(result, error, said.warned, wire.requests)


class Trial(NamedTuple):
    """The rules that a call has broken when an event came before one of its requests."""

    event: str
    position: int
    outcome: Outcome
    broken: set

    def __str__(self):
        found = self.outcome.error or self.outcome.result
        return f"{self.event} before request {self.position}: {sorted(self.broken)} in {found} {self.outcome.warnings}"
