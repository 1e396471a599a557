"""Make the replicas of a class equal before it is listed. `weaviate._server.replicas` explains the requests."""

from __future__ import annotations

from typing import TYPE_CHECKING

from weaviate._core.arguments import count_text
from weaviate._core.definitions import has_tenants
from weaviate._server.catalog import look_up_class, read_class
from weaviate._server.replicas import ReplicasUnknownError, find_on_any, on_all_nodes, read_at_all
from weaviate.exceptions import WeaviateGraphQLError
from weaviate.gql.where import rest_where
from weaviate.search.filter_repairs import conditions
from weaviate.search.query_api import QueryApi

if TYPE_CHECKING:
    from collections.abc import Sequence

    from weaviate.connect.connection import BaseConnection
    from weaviate.connect.flow import Flow
    from weaviate.types import JsonObject


def reconcile(connection: BaseConnection, name: str, tenant: str | None, where: JsonObject | None) -> Flow[None]:
    """Make the replicas of a class equal in the objects that match a filter on any of them.

    Then it does not matter which one lists them. Raises `ReplicasUnknownError` if that is not possible.
    """
    found = yield from look_up_class(name)
    if found.definition is None and found.may_exist:
        raise ReplicasUnknownError(f"comparing the replicas of {name} needs the permission read_collections")
    definition = found.definition or (yield from read_class(name))  # which raises
    others = sorted({step for each in conditions(where) for step in each["path"][1::2]})
    for other in others:
        yield from reconcile(connection, other, tenant, None)
    # A dry run finds nothing by a geo filter, and follows references on the replica that it runs on.
    is_exact = not others and all(each["operator"] != "WithinGeoRange" for each in conditions(where))
    tenant, matches = tenant if has_tenants(definition) else None, rest_where(where) if where and is_exact else None
    comparison = repair_replicas(QueryApi(connection), definition["class"], tenant, matches)
    if failed := (yield from on_all_nodes(definition, connection.server_version, comparison)):
        raise ReplicasUnknownError(f"{unrepaired(name, len(failed))}. First: {': '.join(min(failed.items()))}")


def repair_replicas(
    queries: QueryApi, name: str, tenant: str | None, where: JsonObject | None = None
) -> Flow[dict[str, str]]:
    """Give all replicas the newest version of each match of a REST filter. Return the reasons where that fails."""
    failed: dict[str, str] = {}
    prefixes = [""]
    while prefixes:
        prefix = prefixes.pop()
        _, uuids, is_cut = yield from find_on_any(name, tenant, where, prefix)
        if is_cut and len(prefix) < 36:
            hyphen = "-" * (len(prefix) in {8, 13, 18, 23})
            prefixes += [f"{prefix}{hyphen}{digit:x}" for digit in range(16)]
        elif not all(uuids):
            raise ReplicasUnknownError(f"the replicas of {name} can't be compared while a shard is read-only")
        else:
            unequal = set(uuids) - (yield from consistent_uuids(queries, name, tenant, uuids))
            failed |= yield from read_at_all(name, tenant, sorted(unequal))
    return failed


def consistent_uuids(queries: QueryApi, name: str, tenant: str | None, uuids: Sequence[str]) -> Flow[set[str]]:
    """Return those of the uuids of which all replicas have the same version."""
    try:
        return (yield from queries.among(name, tenant, uuids, consistent=True))
    except WeaviateGraphQLError as error:
        raise ReplicasUnknownError(f"the replicas of {name} can't be compared: {error}") from None


def unrepaired(name: str, count: int) -> str:
    """Return the error for objects that `repair_replicas` left different."""
    return (
        f"the replicas of {name} differ in {count_text(count)}, and the server does not decide which is right. "
        "Write or delete them again at the consistency level ALL"
    )
