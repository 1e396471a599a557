"""Remember who added an item, so that it goes out with that caller's credentials, whoever triggers the request.

Only a client with a function for credentials needs this. An item keeps what the function has returned for its caller,
because the user may be gone when the item is sent. It also keeps the caller's context variables, for the callback, and
for a new call of the function before a retry or after a rejection.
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

from weaviate._server.error_texts import is_forbidden, is_key_refused
from weaviate.connect.flow import Call, InContext, drive, run_in_thread
from weaviate.connect.header_functions import SENDER, HeaderSupply
from weaviate.connect.server_apis import credential_in
from weaviate.exceptions import AuthenticationFailedException
from weaviate.warnings import Warnings

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable, Mapping, Sequence

    from weaviate.batch.chunks import Chunk
    from weaviate.batch.items import Item
    from weaviate.connect.base_connection import BaseConnection
    from weaviate.connect.flow import Steps
    from weaviate.connect.header_functions import HeaderFunction, Headers
    from weaviate.connect.transport import Response

ConnectionT = TypeVar("ConnectionT", bound="BaseConnection")

_Caller: TypeAlias = tuple[threading.Thread, frozenset[tuple[object, str | int]]]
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
                    sender.credentials, sender.headers = yield from _current_results(self._functions)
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


def renew_if_refused(connection: BaseConnection, chunk: Chunk, response: Response) -> Steps[bool]:
    """Renew the credentials of a chunk if the server or a gateway has just rejected them. Return True if they changed.

    If a role lacks a permission, its key is not outdated.
    """
    chunk.sent_as = SENDER.get()
    is_refused = response.status_code == 401 or (response.status_code == 403 and not is_forbidden(response.text))
    if chunk.is_renewed or not is_refused:
        return False
    yield from renew(connection, chunk.items, keeps_login=False)
    chunk.is_renewed = any(_has_new_key(item, chunk) for item in chunk.items)
    return chunk.is_renewed


def renew_provider_keys(
    connection: BaseConnection, chunk: Chunk, rejected: Mapping[Item, str]
) -> Steps[dict[Item, str]]:
    """Renew the credentials of the items whose key a provider has rejected. Return the items that have new ones."""
    if chunk.is_renewed:
        return {}
    items = [item for item, reason in rejected.items() if item.sender and is_key_refused(reason)]
    with suppress(AuthenticationFailedException):
        yield from renew(connection, items, keeps_login=True)
    return {item: rejected[item] for item in items if _has_new_key(item, chunk)}


def _has_new_key(item: Item, chunk: Chunk) -> bool:
    return item.sender is not None and item.sender.headers is not None and item.sender.credentials != chunk.sent_as


def renew(connection: BaseConnection, items: Sequence[Item], *, keeps_login: bool) -> Steps[None]:
    """Call the functions again for each caller of these items, and give the items senders with the new results.

    With `keeps_login`, the items keep their key for Weaviate. If their user is gone, the function may return the key of
    another, so it is asked only after that key was rejected.

    If a function fails, its caller's items stay as they are. If it fails for all callers, its error is raised.
    """
    renewed: dict[object, Sender] = {}
    senders = {item.sender.caller: item.sender for item in items if item.sender}
    for number, (caller, sender) in enumerate(senders.items(), 1):
        try:
            renewed[caller] = yield InContext(_renewed(connection, sender, keeps_login=keeps_login), sender.context)
        except AuthenticationFailedException:
            if number == len(senders) and not renewed:
                raise
    for item in items:
        item.sender = item.sender and renewed.get(item.sender.caller, item.sender)


def _renewed(connection: BaseConnection, sender: Sender, *, keeps_login: bool) -> Steps[Sender]:
    kept = {name: each for name, each in (sender.headers or {}).items() if keeps_login and name == "authorization"}
    credentials, headers = yield from _current_results(connection.header_functions, kept)
    if any(each and not headers[name] for name, each in (sender.headers or {}).items()):
        return sender  # a function no longer knows this caller
    return replace(sender, credentials=credentials, headers=headers)


def _current_results(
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
