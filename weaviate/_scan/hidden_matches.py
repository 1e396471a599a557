"""Finds the expired matches of a delete or an update, which are still stored although queries hide them.

The dry run of a batch delete lists their uuids, and the REST API returns their properties. An update leaves them out
if they expire by their update time, because it would bring them back.
"""

import logging
from collections.abc import Collection, Sequence
from contextlib import suppress

from weaviate._core.arguments import count_text
from weaviate._core.definitions import expiry_filter, has_tenants, section
from weaviate._objects.tenant_list import get_each
from weaviate._query.conditions import conditions, has_doubtful_index, listed
from weaviate._query.query_api import QueryApi
from weaviate._scan.reconciliation import matches_on_replicas
from weaviate._server.catalog import Catalog
from weaviate._server.replicas import ComparisonRefusedError
from weaviate.connect.base_connection import BaseConnection
from weaviate.connect.flow import Flow
from weaviate.types import JsonObject
from weaviate.warnings import Warnings

_LOG = logging.getLogger("weaviate")


class HiddenMatches:
    """Finds the expired objects that match the filter `where` of one delete or update. Queries don't return them.

    `definition` is the class that an update has just read, or None if it may not read it. A delete needs none.
    """

    def __init__(
        self,
        connection: BaseConnection,
        name: str,
        tenant: str | None,
        where: JsonObject | None,
        *,
        deletes: bool,
        definition: JsonObject | None,
    ) -> None:
        self._connection = connection
        self._name = name
        self._tenant = tenant
        # The workarounds for such a filter can't check hidden objects. To delete one too early does no harm.
        is_doubtful = any(map(has_doubtful_index, conditions(where)))
        self._is_unchecked = is_doubtful and not (deletes or connection.apis.is_local_mode)
        self.would_return = not deletes and expiry_filter(definition or {}) == "_lastUpdateTimeUnix"
        """True if the write would renew the expired matches, because they expire by their update time."""
        self.may_return = not deletes and definition is None
        """True if the class can't be read, so that it is unknown whether the write would renew the expired matches."""
        self._last_found: set[str] = set()
        self._left_out: dict[str, int] = {}  # by the filter of a page, because a page may be read again

    def rows(
        self, where: JsonObject | None, shown: Collection[str], paths: Sequence[list[str]]
    ) -> Flow[dict[str, JsonObject]]:
        """Return the expired matches that the write may change, by uuid. Warn if they can't be listed.

        `shown` has the uuids that a query has returned. Each row has the form of a query's row, with the values at the
        `paths` of a filter.
        """
        if self.would_return:
            self._left_out[str(where)] = yield from self._count_besides(where, shown)
            return {}
        if self.may_return:
            advice = "The update might bring them back. To find out, your role needs the permission read_collections"
        elif self._is_unchecked:
            advice = "The client can't check them against IsNull, len() or a geo filter: use another filter"
        else:
            advice = "To find them, your role needs the permission delete_data, and no shard may be read-only"
            with suppress(ComparisonRefusedError):
                self._last_found = (yield from self._stored_matches(where)).difference(shown)
                if all(self._last_found):
                    return (yield from self._read(self._name, self._tenant, sorted(self._last_found), paths))
        if number := (yield from self._count_besides(where, shown)):
            Warnings.expired_matches_left(self._name, count_text(number), advice)
        return {}

    def _count_besides(self, where: JsonObject | None, shown: Collection[str]) -> Flow[int]:
        number = yield from QueryApi(self._connection).count(self._name, self._tenant, where, as_written=True)
        return max(0, number - len(shown))

    def log_left_out(self) -> None:
        """Log how many objects `rows` has left out because the update would have brought them back."""
        if number := sum(self._left_out.values()):
            _LOG.warning(
                "Update of %s: left out %s, which it would renew", self._name, count_text(number, "expired object")
            )

    def among(self, where: JsonObject, uuids: Collection[str]) -> Flow[set[str]]:
        """Return those of the `uuids` that are expired matches by the last call of `rows`, and also match `where`."""
        hidden = self._last_found.intersection(uuids)
        return hidden and hidden & (yield from self._stored_matches(where))

    def _stored_matches(self, where: JsonObject | None) -> Flow[set[str]]:
        """Return the uuids of all matches. A read-only shard has "" in place of its uuids."""
        matches = matches_on_replicas(self._connection, self._name, self._tenant, where, "ONE")
        found = set[str]()
        while (part := (yield from matches.next_part())) is not None:
            found.update(part.uuids)
        return found

    def _read(
        self, name: str, tenant: str | None, uuids: list[str], paths: Sequence[list[str]]
    ) -> Flow[dict[str, JsonObject]]:
        if not paths:
            return {uuid: {} for uuid in uuids}
        rows: dict[str, JsonObject] = {}
        for item in (yield from get_each(self._connection, name, tenant, uuids, None)):
            stored = section(item, "properties")
            row: JsonObject = {path[0]: stored.get(path[0]) for path in paths if len(path) == 1}
            for reference, target in sorted({(path[0], path[1]) for path in paths if len(path) > 1}):
                rest = [path[2:] for path in paths if path[:2] == [reference, target]]
                targets = yield from self._targets(target, listed(stored.get(reference)), rest)
                row.setdefault(reference, []).extend(targets)
            rows[item["id"]] = row
        return rows

    def _targets(self, name: str, references: list[JsonObject], paths: Sequence[list[str]]) -> Flow[list[JsonObject]]:
        """Return the rows of the objects of the class `name` that some cross-references point to."""
        places = [each["beacon"].split("/")[3:] for each in references]  # an old beacon has no class
        uuids = [uuid for *owner, uuid in places if owner in ([], [name])]
        definition = yield from Catalog.of(self._connection).recent_class(name)
        tenant = self._tenant if has_tenants(definition or {}) else None  # the target's class may have no tenants
        rows = yield from self._read(name, tenant, uuids, paths)
        return [row | {"__typename": name} for row in rows.values()]
