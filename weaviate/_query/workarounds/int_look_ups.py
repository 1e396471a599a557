"""The lookups that tell `LargeInts` whether an int property has values beyond 32 bits. Results last for a minute."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from enum import Enum, auto
from typing import NamedTuple

from weaviate._core.definitions import has_any_index, has_filterable_index, properties_by_name, section
from weaviate._query.class_request import ClassRequest, Rows
from weaviate._query.conditions import condition, listed
from weaviate._query.look_ups import UUID, parsed_fields
from weaviate._query.staged_query import StagedQuery, StageFlow
from weaviate._server.error_texts import is_forbidden, takes_no_int
from weaviate.exceptions import WeaviateGraphQLError, WeaviateTimeoutError
from weaviate.search.fields import SelectedField, Selection, new_field
from weaviate.types import JsonObject

REASON = "integers beyond 32 bits"

SMALLEST = -(2**31)
LARGEST = 2**31 - 1


class FilterForbiddenError(Exception):
    """The server refuses filters to this key."""


class Values(Enum):
    """The kinds of values that an int property has in one tenant."""

    ONLY_SMALL = auto()
    SOME_LARGE = auto()
    NONE_YET = auto()
    UNKNOWN = auto()
    """The property has no index, or its lookup failed for another reason."""


@dataclass
class _LookUpResults:
    """What the lookups of the last minute have shown about the int properties of one class and tenant."""

    values: dict[str, Values]
    may_filter: bool = True


class Reply(NamedTuple):
    """The server's answer to one filter. If the filter failed, it has errors and no rows."""

    rows: Rows
    errors: list[JsonObject]

    @property
    def has_match(self) -> bool:
        """True if a `Get` has a row, or an aggregate has counted an object."""
        return any("meta" not in row or count_of(row, "meta") for row in self.rows)

    def aggregate(self) -> JsonObject:
        """Return the only row of an aggregate. Raise `WeaviateGraphQLError` if the aggregate failed."""
        if self.errors:
            raise WeaviateGraphQLError(self.errors[:1])
        return self.rows[0] if self.rows else {}


class IntLookUps:
    """Sends the lookups for one class and tenant, and keeps their results for later queries."""

    def __init__(self, query: StagedQuery, request: ClassRequest) -> None:
        self._query = query
        self._request = request
        self._tenant = request.arguments.get("tenant")
        self._results = _recent_results(query, request.name, self._tenant)
        self.known = self._results.values
        """The kind of values that each property has, once it was looked up."""

    @property
    def may_filter(self) -> bool:
        """False if the server has refused a filter to this key in the last minute."""
        return self._results.may_filter

    def by_ranges(self, fields: list[SelectedField]) -> StageFlow[None]:
        """Look up by range filters whether the fields have values beyond 32 bits, and record that in `known`.

        Raises `FilterForbiddenError` if the API key may not use filters.
        """
        if not (names := self._to_look_up(fields, has_any_index)):
            return
        try:
            replies = iter((yield from self._first_matches([where for name in names for where in _ranges(name)])))
        except WeaviateTimeoutError:  # the index may be missing after all, so the next queries must not wait too
            self.known.update(dict.fromkeys(names, Values.UNKNOWN))
            raise
        for name in names:
            self.known[name] = _values_by_ranges(above=next(replies), below=next(replies), others=next(replies))

    def by_extremes(self, fields: list[SelectedField]) -> StageFlow[None]:
        """Look up by minimum and maximum whether the fields have values beyond 32 bits, and record that in `known`.

        This needs no filter. It is slower than `by_ranges`, because the server reads all values.
        """
        if self.may_filter:  # a lookup that has failed with a filter may work without
            self.known = {name: kind for name, kind in self.known.copy().items() if kind is not Values.UNKNOWN}
            self._results.values = self.known
            self._results.may_filter = False
        if not (names := self._to_look_up(fields, has_filterable_index)):
            return
        selections = [f"{name}{{type count minimum maximum}}" for name in names]
        replies = yield from self.send("Aggregate", [(selection, None) for selection in selections])
        for name, reply in zip(names, replies, strict=True):
            self.known[name] = _values_by_extremes(name, reply)

    def send(self, root: str, questions: Sequence[tuple[str, JsonObject | None]]) -> StageFlow[list[Reply]]:
        """Send a `Get` or an `Aggregate` for each pair (selection, filter), all in one request."""
        selections = {text for text, _ in questions}
        parsed = {text: Selection(parsed_fields(text)) for text in selections}
        parts: list[SelectedField] = []
        for number, (text, where) in enumerate(questions):
            arguments = {"where": where, "tenant": self._tenant, "limit": 1}
            parts.append(SelectedField(self._request.name, f"a{number}", arguments, parsed[text]))
        answer: JsonObject = yield self._query.with_roots([new_field(root, *parts)], REASON)
        replies = [_reply_at(answer, root, part.key) for part in parts]
        if parts[0].arguments["where"] and is_forbidden(str(replies[0].errors)):
            raise FilterForbiddenError
        return replies

    def _to_look_up(self, fields: list[SelectedField], has_index: Callable[[JsonObject], bool]) -> list[str]:
        """Return the properties that need a lookup. Those without an index for it become `UNKNOWN` instead.

        Their lookup would fail in each shard, and the server retries a shard on another node for about 25 seconds.
        """
        names = [field.name for field in fields if self.known.get(field.name) in {None, Values.NONE_YET}]
        if not names:
            return []
        cached = self._query.context.catalog.known_class(self._request.name) or {}
        definitions = {**self._query.int_properties[self._request.name], **properties_by_name(cached)}
        self.known.update({name: Values.UNKNOWN for name in names if not has_index(definitions[name])})
        return [name for name in names if has_index(definitions[name])]

    def _first_matches(self, filters: list[JsonObject]) -> StageFlow[list[Reply]]:
        """Ask for each filter whether it has a match."""
        hides_expired = self._request.name in (self._query.expiring or ())
        # A Get is faster. But an expired object could take its only place and be hidden, and local mode warns about it.
        if hides_expired or self._query.context.connection.apis.is_local_mode:
            return self.send("Aggregate", [("meta{count}", where) for where in filters])
        return self.send("Get", [(UUID, where) for where in filters])


def is_large(value: float) -> bool:
    """Return True for a value beyond 32 bits."""
    return not SMALLEST <= value <= LARGEST


def count_of(aggregate: JsonObject, name: str) -> int:
    """Return the number of values of a property in an aggregate, or with "meta" the number of objects."""
    return section(aggregate, name).get("count") or 0


def _reply_at(answer: JsonObject, root: str, key: str) -> Reply:
    """Return the rows or the errors of one aliased part of an answer. An error without a path counts for all parts."""
    rows = section(answer.get("data"), root).get(key)
    if rows is not None:
        return Reply(rows, [])
    errors = [error for error in listed(answer.get("errors")) if key in (error.get("path") or [key])]
    return Reply([], errors or [{"message": "the answer has no rows"}])


def _recent_results(query: StagedQuery, class_name: str, tenant: str | None) -> _LookUpResults:
    """Return the cached results of the lookups for a class and tenant. The caller adds its own to them.

    All tenants of a class share one entry of the catalog, because hundreds of entries would clear the catalog.
    """
    catalog = query.context.catalog
    recalled = catalog.recall((REASON, class_name))
    by_tenant: dict[str | None, _LookUpResults] = recalled.value if recalled.is_current else {}
    if not recalled.is_current:
        catalog.keep((REASON, class_name), by_tenant)
    return by_tenant.setdefault(tenant, _LookUpResults({}))


def large_ranges(name: str) -> list[JsonObject]:
    """Return two filters on an int property: for values above the 32-bit range, and for values below it."""
    return [condition(name, "GreaterThan", valueInt=LARGEST), condition(name, "LessThan", valueInt=SMALLEST)]


def _ranges(name: str) -> list[JsonObject]:
    """Return three filters on an int property: above the 32-bit range, below it, and not below it.

    They are separate, because the server stops reading a single range at the limit, but reads all matches of an Or.
    """
    return [*large_ranges(name), condition(name, "GreaterThanEqual", valueInt=SMALLEST)]


def _values_by_ranges(above: Reply, below: Reply, others: Reply) -> Values:
    """Return the kind of values that an int property has, from the replies to its three `_ranges` filters."""
    if above.has_match or below.has_match:
        return Values.SOME_LARGE
    if takes_no_int(str(above.errors)):  # the property has got another type, which hides nothing
        return Values.ONLY_SMALL
    if above.errors or below.errors or others.errors:
        return Values.UNKNOWN
    return Values.ONLY_SMALL if others.has_match else Values.NONE_YET


def _values_by_extremes(name: str, reply: Reply) -> Values:
    """Return the kind of values that an int property has, from an aggregate with their count, minimum and maximum."""
    if reply.errors:
        return Values.UNKNOWN
    metrics = section(reply.aggregate(), name)
    if not metrics.get("count"):
        return Values.NONE_YET
    has_large = is_large(float(metrics["minimum"])) or is_large(float(metrics["maximum"]))
    return Values.SOME_LARGE if has_large and metrics["type"] == "int" else Values.ONLY_SMALL
