"""Warnings for aggregates that the server has cut at a limit which the user did not set.

`OpenDistance` and `GeoFilter` warn about the limits of vector indexes and of geo filters.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from weaviate._core import server_faults
from weaviate._core.definitions import section
from weaviate._query.class_request import Workaround, rows_of

if TYPE_CHECKING:
    from weaviate._query.class_request import ClassRequest, WorkaroundFlow


class HybridCount(Workaround):
    """Warn of a hybrid aggregate without an object limit that may have reached the server's default limit.

    Symptom: the server aggregates only the best 100 results of the keyword search and of the vector search.
    Remedy: none without changing the request. The warning advises a depth, which `hybrid_depth.py` answers.
    https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/aggregator/filtered.go#L61-L64
    """

    name = "a hybrid aggregate without an object limit"
    fault = server_faults.HYBRID_COUNT
    kinds = frozenset({"Aggregate"})
    triggers = frozenset({"hybrid"})
    is_optional = False

    def applies(self, request: ClassRequest) -> bool:
        return "hybrid" in request.arguments and "objectLimit" not in request.arguments

    def run(self, request: ClassRequest) -> WorkaroundFlow:
        rows = yield from rows_of(request)
        if count_keys := request.count_keys:
            meta, count = count_keys[0]
            may_be_cut = sum(section(row, meta).get(count) or 0 for row in rows) >= server_faults.HYBRID_RESULTS
        else:  # without a count, the answer does not show if the limit was reached
            may_be_cut = bool(rows)
        if may_be_cut:
            server_faults.HYBRID_COUNT.warn(request.class_name)
        return rows


class ManyGroups(Workaround):
    """Warn of a grouped aggregate without a limit that has reached the server's default limit.

    Symptom: the server returns only the 100 largest groups of each shard.
    Remedy: none without changing the request.
    https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/aggregator/grouped.go#L64-L68
    """

    name = "groups without a limit"
    fault = server_faults.GROUP_LIMIT
    kinds = frozenset({"Aggregate"})
    triggers = frozenset({"groupBy"})
    is_optional = False

    def applies(self, request: ClassRequest) -> bool:
        return "groupBy" in request.arguments and request.limit is None

    def run(self, request: ClassRequest) -> WorkaroundFlow:
        rows = yield from rows_of(request)
        if len(rows) >= server_faults.DEFAULT_GROUPS:
            server_faults.GROUP_LIMIT.warn(request.class_name)
        return rows
