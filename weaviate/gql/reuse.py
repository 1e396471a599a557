"""The rules that keep the callers of a shared builder apart.

Clauses change a builder in place, as in v3. So a builder refuses a change that could give one caller the rows of
another:

* It takes one filter by `with_where`, and one value for each clause in `_ONE_VALUE`.
* From the call that sends it, only its page can change. After `count`, the clauses that were not counted can too.
* If that call fails, the builder can be corrected. Only the filter and the sort that it sent take no additions.
* A thread does not send the page that another thread has put in place of its own.

The errors don't name the earlier value, which may be another user's.
"""

from __future__ import annotations

from threading import Lock, get_ident
from typing import TYPE_CHECKING, Any

from weaviate.exceptions import QueryValueError

if TYPE_CHECKING:
    from collections.abc import Container, Iterable, Mapping

    from graphql import ValueNode

SELECTION = "selection"
"""The name for all clauses that select something, such as `with_additional`."""

_PAGE = ("after", "limit", "offset")
_ONE_VALUE = frozenset({"bm25", "hybrid", "tenant"})
_ADDED_UP = ("sort", "where")


class _AllButThePage:
    def __contains__(self, name: object, /) -> bool:
        return name not in _PAGE


ALL_CLAUSES: Container[str] = _AllButThePage()


class Usage:
    """What the callers of one builder have set and sent. A copy of the builder starts with a new one."""

    __slots__ = ("_chosen", "_ended", "_running", "_unsent_pages", "filter_lock")

    def __init__(self) -> None:
        self.filter_lock = Lock()
        """Keeps a thread from overwriting the filter that another thread is adding."""
        self._chosen: dict[str, ValueNode] = {}
        self._unsent_pages: dict[tuple[int, str], ValueNode] = {}  # by thread and clause
        self._running: list[Container[str]] = []  # the clauses that each call has fixed
        self._ended: set[Container[str]] = set()

    def __reduce__(self) -> tuple[Any, ...]:
        return Usage, ()  # an unpickled builder is a copy

    def is_fixed(self, name: str) -> bool:
        """Return True if a clause can no longer change, because the builder was sent."""
        if not (self._running or self._ended):
            return False
        return any(name in clauses for clauses in (*self._running, *self._ended))

    def accept(self, name: str, node: ValueNode, earlier: ValueNode | None) -> None:
        """Record that a clause changes from `earlier` to `node`. Raises `QueryValueError` if it may not."""
        if name in _PAGE:
            self._unsent_pages[get_ident(), name] = node
        elif self.is_fixed(name) and node != earlier:
            raise already_sent(name)
        # `setdefault` is atomic, so only one of two threads gets its value in.
        elif name in _ONE_VALUE and self._chosen.setdefault(name, node) != node:
            raise QueryValueError(
                f"this query already has another {name}, and with_{name} would change it for all who share the query: "
                f"use query.copy().with_{name}(...)"
            )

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

    def begin(self, clauses: Container[str]) -> None:
        """Fix these clauses while a call runs."""
        self._running.append(clauses)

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
        for usage, _ in self._parts:
            usage.begin(clauses)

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
    return QueryValueError(
        f"this query was sent, so its {name} can't change, only its limit, offset and cursor: change query.copy()"
    )


def second_filter() -> QueryValueError:
    """Return the error for a `with_where` that would replace a filter."""
    return QueryValueError(
        "this query already has a filter. To apply both, use and_where. For another filter, build a new query, or "
        "copy() one that has no filter yet"
    )
