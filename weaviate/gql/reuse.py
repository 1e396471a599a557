"""The rules that keep the callers of a shared builder apart.

Clauses change a builder in place, as in v3. So a builder refuses a change that could give one caller the rows of
another:

* A builder is built until it is sent, or until a second thread, greenlet or task uses it. A tenant or filter that is
  added later goes only into the next call or copy of a caller who has named it, and into later ones until the function
  that has named it returns. After that, the worker of a pool may serve another request.
* It takes one filter by `with_where`, and one value for each clause with a `second_value` in `clause_traits.py`.
* From the call that sends it, only its page can change. After `count`, the clauses that were not counted can too.
* If that call fails, the builder can be corrected. Only the filter and the sort that it sent take no additions.
* A thread does not send the page that another thread has put in place of its own.

v3 programs also loop over one builder. So while an untyped, blocking builder has had only one caller, that caller can
change it between its calls. Each call then takes one value for each clause, a filter gives way only to one with the
same paths and operators, and a filter or sort that was sent still takes no additions.

The errors don't name the earlier value, which may be another user's.
"""

import sys
from collections.abc import Container, Iterable, Mapping
from contextlib import suppress
from contextvars import ContextVar
from dataclasses import dataclass, field
from inspect import currentframe
from threading import RLock, get_ident, local
from traceback import walk_stack
from types import FrameType
from typing import Any

from graphql import ValueNode

from weaviate.exceptions import QueryValueError
from weaviate.gql.clause_traits import CLAUSES
from weaviate.gql.where import differs_only_in_values, has_filter, is_same_filter
from weaviate.warnings import _caller  # pyright: ignore[reportPrivateUsage]

SELECTION = "selection"
"""The name for all clauses that select something, such as `with_additional`."""

_PAGE = ("after", "limit", "offset")
_ONE_VALUE = {name: clause.second_value for name, clause in CLAUSES.items() if clause.second_value}
"""The clauses that take no second value, each with the advice for a program that gives one."""
_ADDED_UP = ("sort", "where")


class _AllButThePage:
    def __contains__(self, name: object, /) -> bool:
        return name not in _PAGE


ALL_CLAUSES: Container[str] = _AllButThePage()


class _Thread(local):
    """Tells threads apart. Their ids can't, because a new thread often gets the id of one that has ended."""

    def __init__(self) -> None:
        self.token = object()


_THREAD = _Thread()

type _Caller = tuple[object, object, Any]

_NAMER: ContextVar[_Caller | None] = ContextVar("weaviate_query_caller", default=None)
"""The caller that has named a tenant or filter in this context. Its tasks and `to_thread` act on its behalf."""


def _current_caller() -> _Caller:
    """Return the running thread, greenlet and task. A library that is not loaded runs none, so none is imported."""
    greenlet: Any = None
    task: Any = None
    if get_greenlet := getattr(sys.modules.get("greenlet"), "getcurrent", None):
        greenlet = get_greenlet()
        if greenlet.parent is None:  # the thread itself, which may have used the builder before that import
            greenlet = None
    for module in "asyncio", "trio.lowlevel":
        if task is None and (get_task := getattr(sys.modules.get(module), "current_task", None)):
            with suppress(RuntimeError):  # no loop is running
                task = get_task()
    return _THREAD.token, greenlet, task


def _is_next_cell(earlier: _Caller, caller: _Caller) -> bool:
    """Return True if a task goes on in the context of one that has ended, as the cells of a notebook do."""
    ended, task = earlier[2], caller[2]
    if earlier[:2] != caller[:2] or not (hasattr(ended, "get_context") and hasattr(task, "get_context")):
        return False
    return bool(ended.done()) and ended.get_context() is task.get_context()


@dataclass(slots=True, eq=False)
class _Addition:
    """A tenant or a filter that a builder got after it was built. In a copy, it starts without callers."""

    name: str
    node: ValueNode
    callers: set[_Caller | None] = field(default_factory=set[_Caller | None])
    """Those who have named it since their last call."""
    frame: FrameType | None = None
    """The call of the program's function that has named it last."""

    def is_for(self, own: set[_Caller | None]) -> bool:
        """Return True if one of these callers has just named it, or if the function that did so leads to this call."""
        return not self.callers.isdisjoint(own) or any(each is self.frame for each, _ in walk_stack(currentframe()))


def _includes(name: str, whole: ValueNode, part: ValueNode) -> bool:
    return has_filter(whole, part) if name == "where" else whole == part


class Usage:
    """A record of what the callers of one builder have set and sent. A copy of the builder starts with a new one."""

    __slots__ = (
        "_additions",
        "_chosen",
        "_ended",
        "_given_filter",
        "_is_reusable",
        "_named",
        "_only_caller",
        "_running",
        "_sent",
        "_unsent_pages",
        "lock",
    )

    def __init__(self, is_reusable: bool, additions: Iterable[_Addition] = ()) -> None:
        self.lock = RLock()
        """Held from the check of a change until the builder has it."""
        self._is_reusable = is_reusable
        self._only_caller: _Caller | None = _current_caller()
        self._additions = list(additions)
        self._chosen: dict[str, ValueNode] = {}
        self._given_filter: ValueNode | None = None  # by `with_where`
        self._named: set[str] = set()  # the clauses that were set or repeated since the last call
        self._sent: Container[str] = ()  # the arguments of the last call
        self._unsent_pages: dict[tuple[int, str], ValueNode] = {}  # by thread and clause
        self._running: list[Container[str]] = []  # the clauses that each call has fixed
        self._ended: set[Container[str]] = set()

    def __reduce__(self) -> tuple[Any, ...]:
        return Usage, (self._is_reusable, self.for_copy()._additions)  # an unpickled builder is a copy

    def touch(self) -> None:
        """Record that the current caller uses the builder. From a second caller on, it counts as shared for good."""
        known = self._only_caller
        if known is None or known == (caller := _current_caller()):
            return
        with self.lock:
            earlier = self._only_caller  # another thread may have changed it meanwhile
            self._only_caller = caller if earlier is not None and _is_next_cell(earlier, caller) else None

    def _is_between_own_calls(self) -> bool:
        self.touch()
        return self._is_reusable and self._only_caller is not None and bool(self._ended) and not self._running

    def is_fixed(self, name: str) -> bool:
        """Return True if a clause can no longer change, because the builder was sent."""
        if self._is_between_own_calls():
            return name in _ADDED_UP and name in self._sent
        if not (self._running or self._ended):
            return False
        return any(name in clauses for clauses in (*self._running, *self._ended))

    def accept(self, name: str, node: ValueNode, earlier: ValueNode | None) -> None:
        """Record that a clause changes from `earlier` to `node`. Raises `QueryValueError` if it may not.

        The caller holds `lock`.
        """
        if self.is_fixed(name) and node != earlier:
            raise already_sent(name)
        if name in _PAGE:
            self._unsent_pages[get_ident(), name] = node
        elif name in _ONE_VALUE:
            if self._chosen.get(name, node) != node and not self._may_replace(name):
                raise QueryValueError(
                    f"this query already has another {name}, and a second would replace it for all who share the "
                    f"query: {_ONE_VALUE[name]}"
                )
            self._chosen[name] = node
        if name == "tenant":
            self.note_addition(name, node, earlier, replaces=node != earlier)
        self._named.add(name)

    def accept_filter(self, node: ValueNode, earlier: ValueNode | None) -> None:
        """Do what `accept` does, for the filter of a `with_where`."""
        if earlier is None or is_same_filter(earlier, node):
            self.accept("where", node, earlier)
            self.note_addition("where", node, earlier)
        elif self._may_replace("where") and earlier is self._given_filter and differs_only_in_values(earlier, node):
            self._named.add("where")
            self.note_addition("where", node, earlier, replaces=True)
        else:
            raise QueryValueError(
                "this query already has a filter. To apply both, use and_where. For another filter, build a new query, "
                "or copy() one that has no filter yet"
            )
        self._given_filter = node

    def _may_replace(self, name: str) -> bool:
        return self._is_between_own_calls() and name not in self._named

    def note_addition(self, name: str, node: ValueNode, earlier: ValueNode | None, *, replaces: bool = False) -> None:
        """Record that the current caller has named a tenant or a filter. The caller holds `lock`."""
        if replaces:
            self._additions = [each for each in self._additions if each.name != name]
        repeated = [each for each in self._additions if each.name == name and _includes(name, node, each.node)]
        if self._only_caller is not None and not (self._running or self._ended):  # it is still being built
            self._additions = [each for each in self._additions if each not in repeated]
            return
        if replaces or earlier is None or not _includes(name, earlier, node):
            self._additions.append(added := _Addition(name, node))
            repeated.append(added)
        _NAMER.set(caller := _current_caller())
        for each in repeated:
            each.callers.add(caller)
            each.frame, _ = _caller()

    def for_copy(self) -> Usage:
        """Return the usage of a copy, which can't be sent with the additions that the current caller has not named."""
        with self.lock:
            self.touch()
            if not self._additions:
                return Usage(self._is_reusable)
            own = {_current_caller(), _NAMER.get()}
            foreign = [_Addition(each.name, each.node) for each in self._foreign() if not each.is_for(own)]
            for each in self._additions:
                each.callers -= own
            return Usage(self._is_reusable, foreign)

    def _foreign(self) -> list[_Addition]:
        """Return the additions that another caller may have made."""
        return [each for each in self._additions if self._only_caller is None or each.frame is None]

    def refuse_foreign_additions(self) -> None:
        """Raise `QueryValueError` if the builder has a tenant or filter that is not for the current caller."""
        if not self._additions:
            return
        self.touch()
        own = {_current_caller(), _NAMER.get()}
        for each in self._foreign():
            if not each.is_for(own):
                clause = "filter" if each.name == "where" else each.name
                raise QueryValueError(
                    f"this query has a {clause} that was added for another thread, task or call. Copy a query that is "
                    "shared or handed over before you add to it, as in query = query.copy()"
                )
            each.callers -= own  # the text of a query can be sent too

    def take_page(self, arguments: Mapping[str, ValueNode]) -> None:
        """Record that this thread sends `arguments`. Raises `QueryValueError` if it has asked for another page."""
        for name in _PAGE:
            if name not in arguments:
                continue
            own = self._unsent_pages.pop((get_ident(), name), None)
            if own is None:  # threads may take turns, so that one sends the page that another has set
                self._forget_page(arguments[name])
            elif own != arguments[name]:
                raise QueryValueError(
                    f"another thread has changed the {name} of this query before it was sent: give each thread its "
                    f"own query, as in query.copy().with_{name}(...)"
                )

    def _forget_page(self, node: ValueNode) -> None:
        for key, unsent in self._unsent_pages.copy().items():
            if unsent is node:
                self._unsent_pages.pop(key, None)

    def begin(self, clauses: Container[str], arguments: Container[str]) -> None:
        """Fix these clauses while a call runs that sends `arguments`."""
        self._running.append(clauses)
        self._sent = arguments
        self._named.clear()

    def end(self, clauses: Container[str], kept: Container[str]) -> None:
        """End a call that began with `clauses`. Those in `kept` stay fixed."""
        self._ended.add(kept)
        self._running.remove(clauses)


class Sending:
    """One call that sends builders, as a context manager. `parts` has the usage and the arguments of each builder.

    The clauses are fixed at once, because `gather` makes all its calls before the first one runs.
    """

    __slots__ = ("_clauses", "_parts")

    def __init__(self, clauses: Container[str], parts: Iterable[tuple[Usage, Container[str]]]) -> None:
        self._clauses = clauses
        self._parts = list(parts)
        for usage, arguments in self._parts:
            usage.begin(clauses, arguments)

    def __enter__(self) -> None:
        pass

    def __exit__(self, error_type: object, *_: object) -> None:
        self.end(has_failed=error_type is not None)

    def end(self, *, has_failed: bool) -> None:
        """Record the outcome of the call. Only the first outcome counts."""
        parts, self._parts = self._parts, []
        for usage, arguments in parts:
            kept = self._clauses
            if has_failed:  # the next caller's filter must not be added to this caller's
                kept = frozenset(name for name in _ADDED_UP if name in arguments and name in self._clauses)
            usage.end(self._clauses, kept)


def already_sent(name: str) -> QueryValueError:
    """Return the error for the change of a clause that is fixed."""
    return QueryValueError(f"this query was sent, so its {name} can't change: change query.copy()")
