"""Detects a server's APIs from the responses that callers report."""

from __future__ import annotations

import logging
import time
from math import inf
from typing import TYPE_CHECKING, Any, Literal, TypeVar

from weaviate._core.pickles import State, upgrade_pickles
from weaviate.connect.message_api import FIRST_WITH_MESSAGES, MESSAGE_PATH, is_framing_refused, is_from_message_api
from weaviate.connect.message_tables import INSTALLED
from weaviate.connect.retry import backoff
from weaviate.exceptions import WeaviateConnectionError, WeaviateTimeoutError

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable

    from weaviate.connect.retry import Outcome

T = TypeVar("T")

MEMORY_SECONDS = 60.0
"""How long a client relies on what it learned about a server's settings and classes."""

_FIRST_PAUSE, _LONGEST_PAUSE = 30.0, 600.0
_MOST_CREDENTIALS = 1000
_OF_ONE_REQUEST = frozenset(
    {"b3", "cf-ray", "content-length", "sentry-trace", "traceparent", "tracestate", "x-amzn-trace-id"}
    | {"x-b3-parentspanid", "x-b3-spanid", "x-b3-traceid", "x-cloud-trace-context", "x-request-id"}
)
"""Any other header may be a credential, for Weaviate or for a proxy in front of it."""

_LOG = logging.getLogger("weaviate")


def _with_defaults(stored: State) -> State:
    return {name: stored.get(name, default) for name, default in vars(ServerApis()).items()}


@upgrade_pickles(_with_defaults)
class ServerApis:
    """The APIs of a server that a client uses. All its connections, queries, batches and exports share what one learns.

    `choice` is `Config.query_api`, `release` the numbers of the server's version. Without `prefers_messages`, messages
    are sent only where GraphQL can't answer. "The fallback" is GraphQL for queries, and REST for batches and exports.
    """

    def __init__(self, clock: Callable[[], float] = time.monotonic) -> None:
        self.choice: Literal["auto", "graphql", "search"] = "auto"
        self.release: tuple[int, ...] = ()
        self.is_local_mode = False  # in this process or over HTTP. It has none of the faults of a real server
        self.message_tables = INSTALLED
        self.prefers_messages = True
        self.uses_grpc_web = False
        self._by_credential: dict[object, Any] = {}
        self._clock = clock
        self._lost_messages = 1  # messages in a row that did not arrive, and one more until the first did
        self._pauses = 0
        self._excuses_a_failure = False
        self._paused_until = -inf
        self._graphql_off_until = -inf
        self._schema_changes = 0

    @property
    def has_graphql(self) -> bool:
        """False for a while after the GraphQL API refused to answer."""
        return self._clock() >= self._graphql_off_until

    @property
    def allows_messages(self) -> bool:
        """True if a query that GraphQL can't answer is to try messages, whatever became of earlier ones."""
        return self.choice != "graphql" and self.release >= FIRST_WITH_MESSAGES

    @property
    def has_messages(self) -> bool:
        """True if messages are the first choice. Set it only to what is known before the first request."""
        if not self.allows_messages or self._clock() < self._paused_until:
            return False
        return self.prefers_messages or self.choice == "search" or (self.messages_arrive and not self.has_graphql)

    @has_messages.setter
    def has_messages(self, value: bool) -> None:
        self.prefers_messages, self._lost_messages = value, 0 if value else 1

    @property
    def pauses_messages(self) -> bool:
        """True while the fallback answers what a new client would send as messages."""
        return self.prefers_messages and self._clock() < self._paused_until

    @property
    def messages_arrive(self) -> bool:
        """True if the message API answered the last message."""
        return not self._lost_messages

    def needs_fallback(self, failure: Outcome) -> bool:
        """Return True if a message that failed is not worth a retry: none has arrived yet, or two in a row did not."""
        return self._lost_messages > 1 and _is_lost(failure)

    def leaves_time_to_fallback(self, failure: Outcome) -> bool:
        """Return True if a message that timed out is not retried, so that the fallback gets the rest of the time."""
        has_fallback = self.choice == "auto" and self.has_graphql
        return has_fallback and isinstance(failure, WeaviateTimeoutError) and self.needs_fallback(failure)

    def needs_other_framing(self, outcome: Outcome, *, repeatable: bool) -> bool:
        """Return True if a message is worth sending by gRPC-Web in place of Connect, or the other way around."""
        if not _is_lost(outcome) or isinstance(outcome, WeaviateTimeoutError):
            return False
        is_last_chance = self.choice == "search" or not self.has_graphql
        return is_framing_refused(outcome) or (repeatable and is_last_chance)

    def saw_message(self, outcome: Outcome, *, by_grpc_web: bool) -> None:
        """Report the outcome of a message."""
        if is_from_message_api(outcome):
            self._lost_messages, self._pauses, self._paused_until, self.uses_grpc_web = 0, 0, -inf, by_grpc_web
            self._excuses_a_failure = True
        elif _is_lost(outcome):
            self._lost_messages += 1

    def saw_fallback_work(self, failure: Outcome) -> None:
        """Report that the fallback answered after a message failed. Messages pause, each time for twice as long."""
        if not _is_lost(failure) or self.messages_arrive or self._clock() < self._paused_until:
            return
        # Where messages have worked, one failure is taken for an accident, unless it says that the path is gone.
        is_excused, self._excuses_a_failure = self._excuses_a_failure, False
        if is_excused and getattr(failure, "status_code", None) != 404:
            return
        self._pauses += 1
        seconds = backoff(self._pauses, _FIRST_PAUSE, _LONGEST_PAUSE)
        self._paused_until = self._clock() + seconds
        _LOG.info(
            "a request to %s got %s: using GraphQL and REST for %.0f s. If there is a proxy, let it pass that path",
            MESSAGE_PATH,
            "no response" if isinstance(failure, WeaviateConnectionError) else f"status {failure.status_code}",
            seconds,
        )

    def saw_graphql(self, *, is_on: bool) -> None:
        """Report whether the GraphQL API takes queries."""
        self._graphql_off_until = -inf if is_on else self._clock() + MEMORY_SECONDS

    def for_credential(self, headers: Iterable[tuple[str, str]], create: Callable[[ServerApis], T]) -> T:
        """Return the object that `create` made for the connections with these headers, and for no others."""
        key = create, credential_in(headers)
        if (known := self._by_credential.get(key)) is None:
            if len(self._by_credential) >= _MOST_CREDENTIALS:
                self._by_credential.clear()
            known = self._by_credential[key] = create(self)
        return known

    def saw_schema_change(self) -> None:
        """Report a request that may have changed classes or aliases."""
        self._schema_changes += 1

    def stamp(self) -> tuple[int, float]:
        """Return the stamp for class definitions that are fetched now."""
        return self._schema_changes, self._clock()

    def is_current(self, stamp: tuple[int, float]) -> bool:
        """Return False if definitions with this stamp have expired, or if the client has changed the schema since."""
        return stamp[0] == self._schema_changes and 0 <= self._clock() - stamp[1] < MEMORY_SECONDS

    def __getstate__(self) -> dict[str, object]:
        """Leave out the times, which mean nothing on another machine."""
        return {**vars(self), "_by_credential": {}, "_paused_until": -inf, "_graphql_off_until": -inf}


def credential_in(headers: Iterable[tuple[str, str]]) -> tuple[tuple[str, str], ...]:
    """Return the headers that may tell who sends a request."""
    return tuple(header for header in headers if header[0] not in _OF_ONE_REQUEST)


def _is_lost(outcome: Outcome) -> bool:
    """Return True if a message left, and the message API did not answer."""
    return outcome.sent if isinstance(outcome, WeaviateConnectionError) else not is_from_message_api(outcome)
