"""The questions that workarounds ask the server before or after a query: the class, a few rows, a count.

Look-ups are free and have no effect. They are sent as they are written here, without workarounds.
"""

from __future__ import annotations

from contextlib import suppress
from typing import TYPE_CHECKING, Any, cast

from weaviate._core.definitions import expiry_filter, has_several_shards, has_tenants, properties_by_name, section
from weaviate._query.conditions import METADATA, is_name, listed, sort_key
from weaviate._query.query_nodes import with_arguments
from weaviate._query.staged_query import answer_to
from weaviate._server.catalog import find_class
from weaviate._server.error_texts import lower_limit
from weaviate._server.patience import may_pass
from weaviate.exceptions import WeaviateBaseError, WeaviateConnectionError, WeaviateGraphQLError
from weaviate.gql.document import field_node
from weaviate.gql.selection import parse_selection
from weaviate.search.thresholds import MOST_RESULTS
from weaviate.types import is_list
from weaviate.warnings import Warnings

if TYPE_CHECKING:
    from collections.abc import Iterable

    from weaviate._core.server_faults import Fault
    from weaviate._query.staged_query import StagedQuery, StageFlow
    from weaviate.types import JsonObject

UUID = "_additional{id}"

FEW = 1000
"""A server reads this number of objects in a few milliseconds."""

_SLOW_FROM = 20_000
"""The number of objects from which the user is told that a workaround reads them all."""

_WITH_SUBFIELDS = frozenset({"geoCoordinates", "object", "object[]", "phoneNumber"})


class LookUpError(Exception):
    """A workaround can't learn what it needs. The message says why."""


class LookUps:
    """Asks about the class of one request. The methods raise `LookUpError`, unless they say otherwise."""

    def __init__(self, query: StagedQuery, kind: str, class_name: str, tenant: Any) -> None:
        self.connection = query.context.connection
        self.reason = ""
        """The name of the workaround that asks, for the log."""
        self.skipped: dict[str, str] = {}
        """The names of the workarounds that could not do their work, each with the cause."""
        self._query = query
        self._catalog = query.context.catalog
        self._class_name = class_name
        self._tenant = tenant
        self._may_remember = kind != "Write"
        self._is_job = kind in {"Read", "Write"}
        self._definition: JsonObject | LookUpError | None = None
        self._is_remembered = False
        self._has_guessed = False
        self._may_guess = True

    def has(self, fault: Fault) -> bool:
        """Return True if the version of the server has a fault."""
        return fault.is_in(self.connection.apis.release)

    # The class

    def definition(self, *needed: str, fresh: bool = False) -> StageFlow[JsonObject]:
        """Return the class. It may be a minute old, except if `fresh`, for a write, or if it seems outdated."""
        if self._definition is None and self._may_remember:
            known = self._catalog.recall(self._class_name)
            if known.is_current:
                self._definition, self._is_remembered = known.value, True
        if self._definition is None or (self._is_remembered and (fresh or self._seems_outdated(needed))):
            yield from self._read_definition()
        if not isinstance(self._definition, dict):
            raise LookUpError(str(self._definition))
        return self._definition

    def definition_if_known(self, *needed: str, fresh: bool = False) -> StageFlow[JsonObject]:
        """`definition` for a workaround that can do without. It is empty if the look-up fails."""
        with suppress(LookUpError):
            return (yield from self.definition(*needed, fresh=fresh))
        return {}

    def recent_class(self, name: str) -> StageFlow[JsonObject]:
        """Return any class for a warning, from the cache also for a write. It is empty if the lookup fails."""
        known = self._catalog.recall(name)
        if known.is_current:
            return cast("JsonObject", known.value)
        if name == self._class_name:
            return (yield from self.definition_if_known())
        return (yield from LookUps(self._query, "Write", name, self._tenant).definition_if_known())

    def has_several_shards(self) -> StageFlow[bool]:
        """Return True if the class has several shards.

        A workaround for several shards is right for one too, so only "several" is taken from memory. Nothing in an
        answer would show that another program has replaced a class with one shard.
        """
        if has_several_shards((yield from self.definition())):
            return True
        return has_several_shards((yield from self.definition(fresh=True)))

    def selectable(self, names: Iterable[str]) -> StageFlow[list[str]]:
        """Return the properties that can be selected without subfields. Raises nothing.

        At first this guesses that all can, which saves a request. The server refuses a wrong guess before it searches.
        """
        names = [name for name in names if is_name(name) and name not in METADATA]
        if self._may_guess or not names:
            self._has_guessed = self._has_guessed or bool(names)
            return names
        known = properties_by_name((yield from self.definition_if_known(*names)))
        data_types = {name: known[name]["dataType"][0] for name in names if name in known}
        return [name for name, kind in data_types.items() if kind[0].islower() and kind not in _WITH_SUBFIELDS]

    def read_class_again(self) -> StageFlow[bool]:
        """Read the class if a remembered one was used. Return True if it has changed. Raises nothing."""
        if not self._is_remembered:
            return False
        remembered = self._definition
        yield from self._read_definition()
        return self._definition != remembered

    def reconsider(self) -> StageFlow[bool]:
        """Stop guessing and remembering after an error. Return True if workarounds may now decide otherwise."""
        self._may_guess = False
        has_changed = yield from self.read_class_again()
        return has_changed or self._has_guessed

    def _seems_outdated(self, names: Iterable[str]) -> bool:
        """Return True if the request does not fit the class: by the properties that it names, or by its tenant."""
        definition = self._definition if isinstance(self._definition, dict) else {}
        known = properties_by_name(definition)
        lacks_property = any(name not in known and name not in METADATA for name in names)
        return lacks_property or has_tenants(definition) != bool(self._tenant)

    def _read_definition(self) -> StageFlow[None]:
        self._is_remembered = False
        look_up = self._catalog.learn(self._class_name, find_class(self._class_name, from_leader=False))
        try:
            found = yield from look_up
        except WeaviateBaseError as error:
            if _is_unreachable(error):
                raise
            self._definition = LookUpError(str(error))
            return
        is_class = found is not None and "class" in found
        self._definition = found if is_class else LookUpError(f"the class {self._class_name} was not found")

    # Objects

    def rows(self, selection: str, **arguments: Any) -> StageFlow[list[JsonObject]]:
        """Return the rows of a query for objects."""
        return self._ask("Get", selection, arguments)

    def first_rows(
        self, selection: str, limit: int = MOST_RESULTS, **arguments: Any
    ) -> StageFlow[tuple[list[JsonObject], int]]:
        """`rows` with a limit that the server's QUERY_MAXIMUM_RESULTS may lower. Also return the limit that worked."""
        while True:
            try:
                return (yield from self.rows(selection, limit=limit, **arguments)), limit
            except LookUpError as error:
                if (lower := lower_limit(limit, error)) is None:
                    raise
                limit = lower

    def has_more_than(self, number: int, where: JsonObject, *, sort: JsonObject | None = None) -> StageFlow[bool]:
        """Return True if a filter surely has more matches. It reads only that many, unless it has a sort key."""
        try:
            return bool((yield from self.rows(UUID, where=where, sort=sort and [sort], offset=number, limit=1)))
        except LookUpError as error:
            if lower_limit(number + 1, error) is None:
                raise
            return False

    def count(self, where: JsonObject | None = None, **arguments: Any) -> StageFlow[int]:
        """Return the number of matches, with the expired ones. The server reads each match of a filter."""
        groups = yield from self._ask("Aggregate", "meta{count}", {"where": where, **arguments})
        return sum(section(group, "meta").get("count") or 0 for group in groups)

    def count_negated(self, where: JsonObject, subject: str | None) -> StageFlow[int]:
        """`count` for a negated filter that usually matches nothing. The number may be too high.

        Counting many matches is slow, so a number above `FEW` is remembered under `subject`. The caller must then take
        a way that is right for any number.
        """
        key = "many", self._class_name, self._tenant, subject
        if subject is not None and self._may_remember and (known := self._catalog.recall(key)).is_current:
            return int(known.value)
        number = yield from self.count(where)
        # After a restart, negated filters also count deleted objects, until a query without a sort has passed them.
        # Such a query also discards an object that is being written at that moment, so it is sent only if the server
        # has many others to pass first:
        # https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/inverted/searcher.go#L283
        if number > FEW:
            rows, limit = yield from self.first_rows(UUID, FEW, where=where)
            number = number if len(rows) == limit else (yield from self.count(where))
        if subject is not None and number > FEW:
            self._catalog.keep(key, number)
        return number

    def stays_empty(self, where: JsonObject, subject: str) -> StageFlow[bool]:
        """Return True if a filter has no match. That is remembered, so no later write must be able to change it."""
        key = "empty", self._class_name, self._tenant, subject
        if self._may_remember and self._catalog.recall(key).is_current:
            return True
        if (yield from self.rows(UUID, where=where, limit=1)):
            return False
        if expiry_filter((yield from self.definition())) and (yield from self.count(where)):
            return False
        self._catalog.keep(key, value=True)
        return True

    def all_rows(self, selection: str, where: JsonObject, number: int) -> StageFlow[list[JsonObject] | None]:
        """Return all matches of a filter that has at most `number`. None if the server does not return that many."""
        # The sort avoids the side effect that `count_negated` describes.
        rows, limit = yield from self.first_rows(selection, number, where=where, sort=[sort_key("_id")])
        return rows if limit == number else None

    def _ask(self, root: str, selection: str, arguments: JsonObject) -> StageFlow[list[JsonObject]]:
        node = field_node(self._class_name, parse_selection(selection))
        node = with_arguments(node, {**arguments, "tenant": self._tenant})
        query = self._query.with_roots([field_node(root, [node])], f"{self.reason} (look-up)")
        try:
            answer = yield from answer_to(query)
            if answer.get("errors"):
                raise WeaviateGraphQLError(listed(answer["errors"]))
        except WeaviateBaseError as error:
            # A job waits for a restart. It must not go on with the plain filter afterwards.
            if _is_unreachable(error) or (self._is_job and may_pass(error)):
                raise
            raise LookUpError(str(error)) from None
        rows = section(answer.get("data"), root).get(self._class_name)
        if not is_list(rows):
            raise LookUpError("the answer has no rows")
        return rows

    # Cost

    def warn_if_slow(
        self, remedy: str, where: JsonObject | None = None, *, number: int | None = None
    ) -> StageFlow[None]:
        """Warn once for the class if the workaround makes the server read many objects: the matches of `where`.

        `number` saves counting them. Otherwise they are counted once a minute, until the warning is given.
        """
        stored_name = self._definition["class"] if isinstance(self._definition, dict) else self._class_name
        warning = stored_name, self.reason
        if warning in self._catalog.warned or self.connection.apis.is_local_mode:
            return
        if number is None:
            key = "size", *warning, where is None
            if self._catalog.recall(key).is_current:
                return
            self._catalog.keep(key, value=True)
            try:
                number = yield from self.count(where)
            except LookUpError:
                return  # the answer does not depend on it
        if number >= _SLOW_FROM:
            self._catalog.warned.add(warning)
            Warnings.slow_workaround(self.reason, self._class_name, number, remedy)


def uuids_of(rows: Iterable[JsonObject]) -> list[str]:
    """Return the uuids of rows that select `UUID`."""
    return [row["_additional"]["id"] for row in rows]


def _is_unreachable(error: WeaviateBaseError) -> bool:
    """Return True if there is no connection, so that the plain request would fail too."""
    return isinstance(error, WeaviateConnectionError) and not error.sent
