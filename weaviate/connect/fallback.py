"""Fallback from the message API to the other API: GraphQL for queries, REST for batches, deletes and exports."""

from collections.abc import Callable
from dataclasses import dataclass

from weaviate.connect.flow import Flow
from weaviate.connect.message_api import MessagesUnavailableError
from weaviate.connect.retry import Outcome
from weaviate.connect.server_apis import ServerApis
from weaviate.exceptions import WeaviateConnectionError


@dataclass(frozen=True, slots=True)
class Fallback:
    """The record of a fallback from the message API to GraphQL or REST.

    `failure` is the response or error of the failed message, or None if no message has failed. The client stops using
    messages for a while only if the other API then succeeds, so the caller has to report that success:

        fallback, result = yield from Fallback.attempt(apis, by_message())
        if result is None:
            result = yield from by_rest()
            fallback.report_success(apis)
    """

    failure: Outcome | None = None

    @classmethod
    def attempt[T](
        cls, apis: ServerApis, messages: Flow[T], falls_back: Callable[[Outcome], bool] | None = None
    ) -> Flow[tuple[Fallback, T | None]]:
        """Run a flow that sends messages. Return a `Fallback` and the flow's result, which is None to fall back.

        `falls_back` gets a failed response or a connection error, and returns True to fall back. By default, the caller
        falls back after `MessagesUnavailableError`, and after a connection error if the message API has never answered
        or did not answer the previous message either. Other failures are raised.
        """
        try:
            return cls(), (yield from messages)
        except MessagesUnavailableError as error:
            if falls_back is not None and not falls_back(error.response):
                raise
            return cls(error.response), None
        except WeaviateConnectionError as error:
            if not (falls_back or apis.needs_fallback)(error):
                raise
            # The traceback would keep the client alive until the next garbage collection.
            return cls(error.with_traceback(None)), None

    def after(self, apis: ServerApis, outcome: Outcome) -> Fallback:
        """Return a new `Fallback` that records `outcome` if the caller should now use GraphQL or REST, else `self`.

        This replaces `attempt` for a caller that sends and retries its own messages.
        """
        return Fallback(outcome) if apis.needs_fallback(outcome) else self

    def report_success(self, apis: ServerApis) -> None:
        """Report that GraphQL or REST succeeded in place of the message whose failure this object records.

        If the message API did not answer that message, the client stops sending messages for 30 seconds to 10 minutes.
        `ServerApis.saw_fallback_work` has the exceptions. This method does nothing if `failure` is None.
        """
        if self.failure is not None:
            apis.saw_fallback_work(self.failure)
