"""`ClassRequest`, the query for one class that workarounds read and change, and the base class `Workaround`."""

from __future__ import annotations

from abc import ABC, abstractmethod
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, Any, ClassVar, Literal, TypeAlias

from weaviate._core.definitions import section
from weaviate._query.conditions import listed, needs_value
from weaviate._query.query_nodes import calls_models, count_keys, with_arguments, with_selections
from weaviate.gql.document import field_node, fields_of, key_of, selections
from weaviate.search.thresholds import needs_embedding

if TYPE_CHECKING:
    from collections.abc import Generator, Iterable, Sequence

    from graphql import FieldNode

    from weaviate._core.server_faults import Fault
    from weaviate._query.look_ups import LookUps
    from weaviate._query.staged_query import StagedQuery
    from weaviate.connect.flow import FlowStep
    from weaviate.types import JsonObject

Kind: TypeAlias = Literal["Aggregate", "Get", "Read", "Write"]
"""The purpose of a request. "Get" and "Aggregate" are the root fields of a query.

"Read" is the filter of an iteration or export. "Write" is the filter of a delete or update.
"""

ALL_KINDS: frozenset[Kind] = frozenset({"Aggregate", "Get", "Read", "Write"})

Rows: TypeAlias = "list[JsonObject]"
WorkaroundFlow: TypeAlias = "Generator[FlowStep | StagedQuery | ClassRequest, Any, Rows]"

HIDDEN = "_workaround_"
"""The alias prefix of fields that a workaround selects for itself. They are removed from the user's answer."""


@dataclass(frozen=True, slots=True)
class ClassRequest:
    """An immutable query or filter for one class.

    `given` is the class field as the user wrote it. `arguments` are the current arguments, which workarounds may have
    changed. `hidden` are the fields that workarounds have added to the selection.
    """

    kind: Kind
    given: FieldNode
    arguments: JsonObject
    hidden: tuple[FieldNode, ...] = ()
    reasons: tuple[str, ...] = ()
    """The names of the workarounds that have changed the request."""
    among: Sequence[str] | None = None
    """The uuids to which a "Write" is restricted, or None if it is not restricted to known objects."""
    is_provisional: bool = False
    """True if the rewritten filter may match objects that are written later and don't match the user's filter."""
    checks_texts: bool = False
    """True if a "Write" should warn when it matches objects whose texts differ from the texts in its filter."""
    required: frozenset[str] = frozenset()
    """The properties that the query's typed class requires, so that every object has a value for them."""
    declared: JsonObject | None = None
    """The class's entry in `StagedQuery.expiring`."""

    @property
    def class_name(self) -> str:
        """The name of the class, or its alias."""
        return self.given.name.value

    @property
    def where(self) -> Any:
        """The filter, or None."""
        return self.arguments.get("where")

    @property
    def keys(self) -> list[JsonObject]:
        """The sort keys."""
        return listed(self.arguments.get("sort"))

    @property
    def offset(self) -> int:
        """The number of objects before the page."""
        return self.arguments.get("offset") or 0

    @property
    def limit(self) -> int | None:
        """The page size, or None if the request has no positive limit and the server's default applies."""
        limit: int = self.arguments.get("limit") or 0
        return limit if limit > 0 else None

    @property
    def searches(self) -> list[str]:
        """The names of the arguments that search by keywords or vectors."""
        return [name for name in self.arguments if name.startswith(("ask", "bm25", "hybrid", "near"))]

    @property
    def embeds(self) -> bool:
        """True if the server may have to embed a text or media for the search, so that repeating it costs money."""
        hybrid = section(self.arguments, "hybrid")
        needs_vector = bool(hybrid) and not hybrid.get("vector") and hybrid.get("alpha") != 0
        return needs_vector or bool(hybrid.get("searches")) or needs_embedding(self.arguments)

    @property
    def is_page(self) -> bool:
        """True if the request only filters, sorts and paginates. False if it searches or groups, for example."""
        return self.arguments.keys() <= {"consistencyLevel", "limit", "offset", "sort", "tenant", "where"}

    @property
    def is_repeatable(self) -> bool:
        """True if the request is a plain page (`is_page`) and calls no paid model, so it is safe to send again."""
        return self.is_page and not calls_models(self.given)

    @property
    def count_keys(self) -> list[tuple[str, str]]:
        """The response keys of each `meta { count }` in an aggregate, as pairs (key of `meta`, key of `count`)."""
        return count_keys(self.given)

    def may_lack(self, name: str) -> bool:
        """Return True if the request may match objects that have no value for a property."""
        return name not in self.required and not needs_value(self.where, name)

    def key_of(self, name: str) -> str | None:
        """Return the key of a property in the result rows (its alias or name), or None if it is not selected."""
        return next((key_of(each) for each in (*fields_of(self.given), *self.hidden) if each.name.value == name), None)

    def changed(self, **arguments: Any) -> ClassRequest:
        """Return a copy of the request with the given arguments set. The value None removes an argument.

        If nothing changes, return the request itself.
        """
        if all(value is self.arguments.get(name) for name, value in arguments.items()):
            return self
        kept = {name: value for name, value in (self.arguments | arguments).items() if value is not None}
        return replace(self, arguments=kept)

    def selecting(self, names: Iterable[str]) -> ClassRequest:
        """Return a request that also selects the named properties. Missing ones are added as hidden fields."""
        added = [field_node(name, alias=HIDDEN + name) for name in dict.fromkeys(names) if not self.key_of(name)]
        return replace(self, hidden=(*self.hidden, *added)) if added else self

    def node(self) -> FieldNode:
        """Return the GraphQL field to send for this request, with the changes of all workarounds."""
        if not self.reasons:
            return self.given
        return with_arguments(with_selections(self.given, [*selections(self.given), *self.hidden]), self.arguments)


class Workaround(ABC):
    """The base class of workarounds for server bugs.

    The docstring of each subclass gives the symptom, the remedy, the cost and a link to the server's source.

    `run` yields a `ClassRequest` and receives its rows. The later workarounds may change that request further. If a
    lookup raises `LookUpError`, the request is sent without this workaround, and the user gets a warning.
    """

    name: ClassVar[str]
    """The subject of the workaround, for the log and for warnings."""
    fault: ClassVar[Fault | None]
    """The server bug, which lists the affected versions. None means that the workaround runs on all versions."""
    kinds: ClassVar[frozenset[Kind]]
    triggers: ClassVar[frozenset[str]]
    """The words that make the workaround relevant: arguments, keys of a search, operators, or `topOccurrences`.

    A query that has no trigger of any workaround skips the workarounds, which keeps it fast.
    """
    is_optional: ClassVar[bool] = True
    """True if `repairs=False` turns the workaround off. False for most warnings, and for required rewrites."""

    def __init__(self, server: LookUps) -> None:
        self.server = server

    @abstractmethod
    def applies(self, request: ClassRequest) -> bool:
        """Return True if the server bug may affect a request. This check sends nothing to the server."""

    @abstractmethod
    def run(self, request: ClassRequest) -> WorkaroundFlow:
        """Yield the requests that avoid the server bug, and return the correct rows for `request`."""


def rows_of(request: ClassRequest) -> WorkaroundFlow:
    """Pass a request on to the later workarounds, and return its rows."""
    rows: Rows = yield request
    return rows
