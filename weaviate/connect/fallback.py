"""Try a message, and fall back to the other API: GraphQL for queries, REST for batches, deletes and exports."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING, TypeVar

from weaviate.connect.message_api import MessagesUnavailableError
from weaviate.exceptions import WeaviateConnectionError

if TYPE_CHECKING:
    from collections.abc import Callable

    from weaviate.connect.flow import Flow
    from weaviate.connect.retry import Outcome
    from weaviate.connect.server_apis import ServerApis

T = TypeVar("T")


@dataclass(frozen=True, slots=True)
class Fallback:
    """The turn of the other API after a message. `failure` is the outcome of that message, None if none has failed.

    Messages pause only if the other API works where they did not. So the caller reports that:

        fallback, result = yield from Fallback.attempt(apis, by_message())
        if result is None:
            result = yield from by_rest()
            fallback.report_success(apis)
    """

    failure: Outcome | None = None

    @classmethod
    def attempt(
        cls, apis: ServerApis, messages: Flow[T], falls_back: Callable[[Outcome], bool] | None = None
    ) -> Flow[tuple[Fallback, T | None]]:
        """Run a flow of messages. The result is None if the other API has to answer.

        `falls_back` decides that for a failure. By default, it does after a response that is no reply, and after a
        connection error if messages don't seem to arrive. Other failures are raised.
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
        """`attempt` for a caller that sends and retries its message itself. Return the fallback after one outcome."""
        return Fallback(outcome) if apis.needs_fallback(outcome) else self

    def report_success(self, apis: ServerApis) -> None:
        """Report that the other API has answered."""
        if self.failure is not None:
            apis.saw_fallback_work(self.failure)
