"""The query for one class, as workarounds read and change it, and the base class of workarounds."""

from __future__ import annotations

from abc import ABC, abstractmethod
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, Any, ClassVar, Literal, TypeAlias

from weaviate._query.conditions import listed
from weaviate._query.query_nodes import calls_models, with_arguments, with_selections
from weaviate.gql.document import field_node, fields_of, key_of, selections

if TYPE_CHECKING:
    from collections.abc import Generator, Iterable, Sequence

    from graphql import FieldNode

    from weaviate._core.server_faults import Fault
    from weaviate._query.look_ups import LookUps
    from weaviate._query.staged_query import StagedQuery
    from weaviate.connect.flow import FlowStep
    from weaviate.types import JsonObject

Kind: TypeAlias = Literal["Aggregate", "Get", "Read", "Write"]
"""The root of a query. "Read" is the filter of an iteration or export, "Write" that of a delete or update."""

ALL_KINDS: frozenset[Kind] = frozenset({"Aggregate", "Get", "Read", "Write"})

Rows: TypeAlias = "list[JsonObject]"
WorkaroundFlow: TypeAlias = "Generator[FlowStep | StagedQuery | ClassRequest, Any, Rows]"

HIDDEN = "_workaround_"
"""The start of the alias of a field that a workaround selects. The answer does not have these fields."""


@dataclass(frozen=True, slots=True)
class ClassRequest:
    """A query or a filter for one class. `given` is the field as the user wrote it."""

    kind: Kind
    given: FieldNode
    arguments: JsonObject
    hidden: tuple[FieldNode, ...] = ()
    reasons: tuple[str, ...] = ()
    """The names of the workarounds that have changed the request."""
    among: Sequence[str] | None = None
    """The uuids of all objects that a "Write" can match, if they are known."""
    is_provisional: bool = False
    """True if the filter may match objects that are written after it was made, although the user's does not."""
    checks_texts: bool = False
    """True if a "Write" should warn of matches whose texts differ from those of its filter."""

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
        """The size of the page. None leaves it to a setting of the server."""
        limit: int = self.arguments.get("limit") or 0
        return limit if limit > 0 else None

    @property
    def searches(self) -> list[str]:
        """The names of the arguments that search by keywords or vectors."""
        return [name for name in self.arguments if name.startswith(("ask", "bm25", "hybrid", "near"))]

    @property
    def is_page(self) -> bool:
        """True if the rows are the objects from the offset to the limit, and not groups or a new ranking of them."""
        return self.arguments.keys() <= {"consistencyLevel", "limit", "offset", "sort", "tenant", "where"}

    @property
    def is_repeatable(self) -> bool:
        """True for a page that can be asked for again without paying for a model."""
        return self.is_page and not calls_models(self.given)

    @property
    def count_keys(self) -> list[tuple[str, str]]:
        """The keys of each `meta { count }` that an aggregate selects: the key of `meta`, and the key of `count`."""
        metas = [each for each in fields_of(self.given) if each.name.value == "meta"]
        return [
            (key_of(meta), key_of(each)) for meta in metas for each in fields_of(meta) if each.name.value == "count"
        ]

    def key_of(self, name: str) -> str | None:
        """Return the key under which rows have a property, None if it is not selected."""
        return next((key_of(each) for each in (*fields_of(self.given), *self.hidden) if each.name.value == name), None)

    def changed(self, **arguments: Any) -> ClassRequest:
        """Return the request with other arguments. Those that are None are left out."""
        if all(value is self.arguments.get(name) for name, value in arguments.items()):
            return self
        kept = {name: value for name, value in (self.arguments | arguments).items() if value is not None}
        return replace(self, arguments=kept)

    def selecting(self, names: Iterable[str]) -> ClassRequest:
        """Return a request that selects these properties too, as hidden fields."""
        added = [field_node(name, alias=HIDDEN + name) for name in dict.fromkeys(names) if not self.key_of(name)]
        return replace(self, hidden=(*self.hidden, *added)) if added else self

    def node(self) -> FieldNode:
        """Return the request as a field of a query."""
        if not self.reasons:
            return self.given
        return with_arguments(with_selections(self.given, [*selections(self.given), *self.hidden]), self.arguments)


class Workaround(ABC):
    """The remedy for one fault of the server. Its docstring has the symptom, the remedy, the cost and a link.

    `run` yields the request that it wants answered, and gets the rows. The later workarounds may change it further.
    If a look-up raises `LookUpError`, the request is sent without this workaround, and the user gets a warning.
    """

    name: ClassVar[str]
    """The subject of the workaround, for the log and for warnings."""
    fault: ClassVar[Fault | None]
    """The fault, which has the affected versions. None for all versions."""
    kinds: ClassVar[frozenset[Kind]]
    triggers: ClassVar[frozenset[str]]
    """Arguments, keys of a search, operators, or `topOccurrences`. A query that has none of them is not even read."""
    is_optional: ClassVar[bool] = True
    """False if `repairs=False` does not turn it off, because it only warns or the server can't do without it."""

    def __init__(self, server: LookUps) -> None:
        self.server = server

    @abstractmethod
    def applies(self, request: ClassRequest) -> bool:
        """Return False if the request itself shows that the fault does not touch it."""

    @abstractmethod
    def run(self, request: ClassRequest) -> WorkaroundFlow:
        """Return the right rows for a request."""


def rows_of(request: ClassRequest) -> WorkaroundFlow:
    """Pass a request on to the later workarounds, and return its rows."""
    rows: Rows = yield request
    return rows
