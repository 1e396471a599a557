"""Remember who added an item, so that it goes out with that caller's credentials, whoever triggers the request.

Only a client with a function for credentials needs this. An item keeps what the function has returned for its caller,
because the user may be gone when the item is sent. It also keeps the caller's context variables, for the callback, and
for a new call of the function if the token has expired.
"""

from __future__ import annotations

import math
import threading
from contextlib import suppress
from contextvars import Context, copy_context
from dataclasses import dataclass, field, replace
from functools import partial
from typing import TYPE_CHECKING, TypeAlias, TypeVar
from weakref import WeakValueDictionary

from weaviate.connect.flow import Call, drive, run_in_thread
from weaviate.connect.header_functions import SENDER, HeaderSupply
from weaviate.connect.server_apis import credential_in
from weaviate.exceptions import AuthenticationFailedException

if TYPE_CHECKING:
    from collections.abc import Callable, Mapping

    from weaviate.connect.base_connection import BaseConnection
    from weaviate.connect.flow import Steps
    from weaviate.connect.header_functions import Headers

ConnectionT = TypeVar("ConnectionT", bound="BaseConnection")

_Caller: TypeAlias = tuple[threading.Thread, frozenset[tuple[object, int]]]
"""A thread, and each of its context variables with the `id` of the value. Values need not be hashable or comparable."""

_FRESH_SECONDS = 1.0
"""The time for which one result of the functions serves further items of its caller."""


@dataclass(slots=True, weakref_slot=True, eq=False)
class Sender:
    """The caller that has added an item. By default, that is the current caller.

    Items share a request only if their senders have equal `credentials`, a digest of `headers`. Without `headers`, the
    request calls the functions. Items that are added after `fresh_until` need a new sender.
    """

    credentials: object = None
    headers: Mapping[str, Headers] | None = field(default=None, repr=False)
    fresh_until: float = -math.inf
    context: Context = field(default_factory=copy_context)
    thread: threading.Thread = field(default_factory=threading.current_thread)

    def authorized(self, connection: ConnectionT) -> ConnectionT:
        """Return a copy of a connection that sends the headers of this sender."""
        fork = connection.with_options()
        fork.kept_headers = self.headers
        return fork


class Senders:
    """Finds the sender for each item of a batch. This class is thread-safe.

    The functions are called for a caller's first item of each request, and whenever its context variables are new. Many
    variables name no user, such as a tracing span for each item. So the results decide which items share a request.
    """

    def __init__(self, connection: BaseConnection) -> None:
        self._functions = connection.header_functions
        self._clock = connection.clock
        # A sender keeps the values of its context alive, so their ids are not reused while it is in here.
        self._by_caller: WeakValueDictionary[_Caller, Sender] = WeakValueDictionary()

    def identify(self) -> Steps[Sender]:
        """Return the sender for an item that is added now.

        If a function fails, the sender's credentials equal no others. The request for the item then tries again, and
        reports the error.
        """
        caller = _caller()
        sender = self._by_caller.get(caller)
        if sender is None or self._clock() > sender.fresh_until:
            # Tasks with equal variables get this sender while the functions run, and don't call them again.
            sender = self._by_caller[caller] = Sender(credentials=object(), fresh_until=math.inf)
            try:
                with suppress(AuthenticationFailedException):
                    sender.headers = yield from self._current_headers()
                    sender.credentials = SENDER.get()
            finally:
                sender.fresh_until = min(sender.fresh_until, self._clock() + _FRESH_SECONDS)
        return sender

    def forget(self) -> None:
        """Call the functions again for the next item of each caller. A thread's next block may serve another user."""
        self._by_caller = WeakValueDictionary()

    def _current_headers(self) -> Steps[dict[str, Headers]]:
        """Return the result of each function by its header's name, except for headers such as trace ids."""
        results = yield from HeaderSupply(self._functions).call()
        identifying = credential_in((name, "") for name, _ in self._functions)
        return {name: tuple(header for header in results if header[0] == name) for name, _ in identifying}


def _caller() -> _Caller:
    values = [(variable, id(value)) for variable, value in copy_context().items() if variable is not SENDER]
    return threading.current_thread(), frozenset(values)


def without_thread_data(connection: ConnectionT) -> ConnectionT:
    """Return a copy of a blocking connection that calls its functions for credentials in a new thread.

    A function that finds its user in thread-local data could otherwise lend this thread's key to the items of another.
    """
    headers = tuple(
        (name, replace(header, function=partial(_call_in_new_thread, header.function)))
        for name, header in connection.header_functions
    )
    return connection.with_options(headers=headers)


def _call_in_new_thread(function: Callable[[], object]) -> object:
    def steps() -> Steps[object]:
        return (yield Call(function))

    return run_in_thread(drive, steps(), None)
