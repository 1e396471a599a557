"""Remember who added an item, so that it goes out with that caller's credentials, whoever triggers the request.

Only a client with a function for credentials needs this. Such a function can find its user in context variables, so an
item keeps the context of its caller, and its request runs in that context. The function is called again then, because a
token may expire while the item is queued.
"""

from __future__ import annotations

import threading
from contextvars import Context, copy_context
from dataclasses import dataclass, field, replace
from functools import partial
from typing import TYPE_CHECKING, TypeAlias, TypeVar
from weakref import WeakValueDictionary

from weaviate.connect.flow import Call, drive, run_in_thread
from weaviate.connect.header_functions import SENDER, HeaderSupply

if TYPE_CHECKING:
    from collections.abc import Callable

    from weaviate.connect.base_connection import BaseConnection
    from weaviate.connect.flow import Steps

ConnectionT = TypeVar("ConnectionT", bound="BaseConnection")

_Caller: TypeAlias = tuple[threading.Thread, frozenset[tuple[object, int]]]
"""A thread, and each of its context variables with the `id` of the value. Values need not be hashable or comparable."""


@dataclass(slots=True, weakref_slot=True, eq=False)
class Sender:
    """The caller that has added an item. By default, that is the current caller.

    Items share a request only if their senders have equal `credentials`, a digest of the results of the functions.
    """

    credentials: object = None
    context: Context = field(default_factory=copy_context)
    thread: threading.Thread = field(default_factory=threading.current_thread)


class Senders:
    """Finds the sender for each item of a batch. This class is thread-safe.

    The functions are called only for a caller whose context variables are new. Many variables name no user, such as a
    tracing span for each item. So the results of the functions decide which items share a request, not the variables.
    """

    def __init__(self, connection: BaseConnection) -> None:
        self._functions = connection.header_functions
        # A sender keeps the values of its context alive, so their ids are not reused while it is in here.
        self._by_caller: WeakValueDictionary[_Caller, Sender] = WeakValueDictionary()
        self._latest: Sender | None = None  # keeps the usual only sender while the queue is empty

    def identify(self) -> Steps[Sender]:
        """Return the sender for an item that is added now.

        If a function fails, the sender's credentials equal no others. The request for the item then tries again, and
        reports the error.
        """
        caller = _caller()
        sender = self._by_caller.get(caller)
        if sender is None:
            # Tasks with equal variables get this sender while the functions run, and don't call them again.
            sender = self._by_caller[caller] = Sender(credentials=object())
            yield from HeaderSupply(self._functions).prepare()
            sender.credentials = SENDER.get()
        self._latest = sender
        return sender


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
