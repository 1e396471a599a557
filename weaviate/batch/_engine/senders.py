"""Remember who added an item, so that it goes out with that caller's credentials, whoever triggers the request.

Only a client with a function for credentials needs this. An item keeps what the function has returned for its caller,
because the user may be gone when the item is sent. It also keeps the caller's context variables, for the callback, and
for a new call of the function before a retry or after a rejection.
"""

import math
import threading
from collections.abc import Callable, Iterable, Mapping
from contextlib import suppress
from contextvars import Context, copy_context
from dataclasses import dataclass, field, replace
from functools import partial
from weakref import WeakValueDictionary

from weaviate.connect.base_connection import BaseConnection
from weaviate.connect.caches import credential_in
from weaviate.connect.flow import Call, Steps, drive, run_in_thread
from weaviate.connect.header_functions import SENDER, HeaderFunction, Headers, HeaderSupply
from weaviate.exceptions import AuthenticationFailedException
from weaviate.warnings import Warnings

type _Caller = tuple[threading.Thread, frozenset[tuple[object, str | int]]]
"""A thread, and each of its context variables with its text, or the `id` of another value, which may be unhashable."""

_FRESH_SECONDS = 1.0
"""The time for which one result of the functions serves further items of its caller."""

# A batch warns if this many items cause that many calls of the functions, besides the call for each request.
_WATCHED_ITEMS = 100
_TOO_MANY_CALLS = 90


@dataclass(slots=True, weakref_slot=True, eq=False)
class Sender:
    """The caller that has added an item. By default, that is the current caller.

    Items share a request only if their senders have equal `credentials`, a digest of `headers`. Without `headers`, the
    request calls the functions. Items that are added after `fresh_until` need a new sender. Senders with an equal
    `caller` have the same context variables. It is None in an import, which has one caller.
    """

    credentials: object = None
    headers: Mapping[str, Headers] | None = field(default=None, repr=False)
    fresh_until: float = -math.inf
    caller: _Caller | None = field(default=None, repr=False)
    context: Context = field(default_factory=copy_context)
    thread: threading.Thread = field(default_factory=threading.current_thread)

    def authorized[ConnectionT: BaseConnection](self, connection: ConnectionT) -> ConnectionT:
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
        self._last_caller: _Caller | None = None
        self._items = self._extra_calls = 0
        self._has_warned = False

    def identify(self) -> Steps[Sender]:
        """Return the sender for an item that is added now.

        If a function fails, the sender's credentials equal no others. The request for the item then tries again, and
        reports the error.
        """
        caller = _caller()
        sender = earlier = self._by_caller.get(caller)
        if sender is None or self._clock() > sender.fresh_until:
            # Tasks with equal variables get this sender while the functions run, and don't call them again.
            sender = self._by_caller[caller] = Sender(credentials=object(), fresh_until=math.inf, caller=caller)
            try:
                with suppress(AuthenticationFailedException):
                    sender.credentials, sender.headers = yield from current_results(self._functions)
            finally:
                sender.fresh_until = min(sender.fresh_until, self._clock() + _FRESH_SECONDS)
            is_waiting = earlier is not None and earlier.fresh_until > -math.inf
            splits_request = is_waiting and (earlier and earlier.credentials) != sender.credentials
            self._extra_calls += splits_request or caller != self._last_caller
        self._last_caller = caller
        self._count_item()
        return sender

    def _count_item(self) -> None:
        """Warn once if nearly every item costs a call of the functions, or a request."""
        self._items += 1
        if self._items < _WATCHED_ITEMS:
            return
        is_costly = self._extra_calls >= _TOO_MANY_CALLS
        self._items = self._extra_calls = 0
        if is_costly and not self._has_warned:
            self._has_warned = True
            Warnings.function_called_for_each_item(" and ".join(each.argument for _, each in self._functions))

    def forget(self) -> None:
        """Call the functions again for the next item of each caller. A thread's next block may serve another user."""
        self._by_caller = WeakValueDictionary()
        self._items = self._extra_calls = 0


def current_results(
    functions: Iterable[tuple[str, HeaderFunction]], kept: Mapping[str, Headers] | None = None
) -> Steps[tuple[object, dict[str, Headers]]]:
    """Return a digest, and the result of each function by its header's name, except for headers such as trace ids."""
    results = yield from HeaderSupply(functions, kept).call()
    identifying = credential_in((name, "") for name, _ in functions)
    return SENDER.get(), {name: tuple(header for header in results if header[0] == name) for name, _ in identifying}


def _caller() -> _Caller:
    values = [
        (variable, value if type(value) is str else id(value))
        for variable, value in copy_context().items()
        if variable is not SENDER
    ]
    return threading.current_thread(), frozenset(values)


def without_thread_data[ConnectionT: BaseConnection](connection: ConnectionT) -> ConnectionT:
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
