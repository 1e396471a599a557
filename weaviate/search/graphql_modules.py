"""Rerank and generate by GraphQL for exactly the objects that a search has found: `module_calls`, for the other API."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from weaviate.connect.message_api import FIRST_WITH_MESSAGES
from weaviate.connect.repeatable import PAID_FIELDS
from weaviate.search.fields import EnumName, Field, Selection
from weaviate.search.generative import with_shared_settings
from weaviate.search.replies import inner

if TYPE_CHECKING:
    from collections.abc import Iterable

    from weaviate.types import JsonObject

UUID = Field("id", "_uuid", {}, None)
_SCORE = Field("score", "_score", {}, None)


def selecting(field: Field, fields: Iterable[Field]) -> Field:
    """Return a field with another selection."""
    return replace(field, selection=Selection(tuple(fields)))


def paid_fields(query: Field) -> list[Field]:
    """Return the fields of `_additional` for which a module calls a model."""
    return [item for field in _additional(query) for item in field.fields if item.name in PAID_FIELDS]


def runs_for_candidates(query: Field, release: tuple[int, ...]) -> bool:
    """Return True for a hybrid search whose modules would also run for its 100 candidates, as they do on 1.30."""
    return "hybrid" in query.arguments and release < FIRST_WITH_MESSAGES


def _additional(query: Field) -> list[Field]:
    return [field for field in query.fields if field.name == "_additional"]


class LaterModules:
    """A query in two parts: `search` finds the objects, and `query_for` reranks and runs the single prompt for them.

    A grouped task stays in the search: it is one call in any case, and needs the order.
    """

    def __init__(self, query: Field) -> None:
        self._query = query
        (self._additional,) = _additional(query)
        first, self._later = [UUID], [UUID]
        for field in self._additional.fields:
            if field.name == "rerank":
                self._later.append(selecting(field, [*field.fields, _SCORE]))
            elif field.name == "generate" and field.arguments:
                for name, value in with_shared_settings(field.arguments).items():
                    part = replace(field, arguments={name: value})
                    (self._later if name == "singleResult" else first).append(part)
            else:
                first.append(field)
        others = [field for field in query.fields if field.name != "_additional"]
        self.search = selecting(query, [*others, selecting(self._additional, first)])
        self._grouped = next((field for field in first if field.name == "generate"), None)
        self._inputs = [field for field in others if field.selection is None]  # "{ title }" reads only what is selected

    @staticmethod
    def fits(query: Field) -> bool:
        """Return True if a query runs a module for each object, and can be divided."""
        is_for_each = any(item.name == "rerank" or "singleResult" in item.arguments for item in paid_fields(query))
        return is_for_each and len(_additional(query)) == 1 and query.arguments.keys().isdisjoint({"group", "groupBy"})

    def has_uuids(self, rows: list[JsonObject]) -> bool:
        """Return False if rows are not those of `search`, as from a mock that has one answer for all queries."""
        return all(UUID.key in inner(row, self._additional.key) for row in rows)

    def query_for(self, rows: list[JsonObject]) -> Field:
        """Return the query that runs the modules for the rows of the search."""
        uuids = [row[self._additional.key][UUID.key] for row in rows]
        scope = {key: value for key, value in self._query.arguments.items() if key in {"consistencyLevel", "tenant"}}
        where = {"path": ["id"], "operator": EnumName("ContainsAny"), "valueText": uuids}
        query = replace(self._query, arguments={**scope, "where": where, "limit": len(uuids)})
        return selecting(query, [*self._inputs, selecting(self._additional, self._later)])

    def joined(self, rows: list[JsonObject], results: list[JsonObject]) -> list[JsonObject]:
        """Return the rows of the search with the results of the modules. Objects that were deleted are missing."""
        key = self._additional.key
        grouped = None if self._grouped is None else rows[0][key][self._grouped.key]
        by_uuid = {result[key].pop(UUID.key): result[key] for result in results}
        joined: list[JsonObject] = []
        for row in rows:
            if (result := by_uuid.get(row[key].pop(UUID.key))) is not None:
                cleared = {} if self._grouped is None else {self._grouped.key: None}
                joined.append({**row, key: dict(sorted({**row[key], **cleared, **result}.items()))})
        for name in (field.key for field in self._later if field.name == "rerank"):
            order = sorted((-row[key][name][0].pop(_SCORE.key), place) for place, row in enumerate(joined))
            joined = [joined[place] for _, place in order]
        if self._grouped is not None and grouped and joined:
            first, task = joined[0][key], self._grouped
            own = [item.key for item in task.fields if item.name in {"error", "groupedResult"}]
            first[task.key] = (first[task.key] or grouped) | {k: grouped[k] for k in own if grouped[k] is not None}
        return joined
