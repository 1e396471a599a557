"""Make the replicas of a class equal before it is listed. `weaviate._server.replicas` explains the requests."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from weaviate._core.arguments import count_text
from weaviate._core.definitions import has_tenants
from weaviate._query.conditions import conditions
from weaviate._query.stages import QueryApi
from weaviate._server.catalog import look_up_class, read_class
from weaviate._server.replicas import MatchesOnAnyReplica, ReplicasUnknownError, on_all_nodes, read_at_all
from weaviate.exceptions import WeaviateGraphQLError
from weaviate.gql.get import GetQuery
from weaviate.gql.where import rest_where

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
    matches = MatchesOnAnyReplica(name, tenant, where)
    while (part := (yield from matches.next_part())) is not None:
        if not all(part.uuids):
            raise ReplicasUnknownError(f"the replicas of {name} can't be compared while a shard is read-only")
        unequal = set(part.uuids) - (yield from consistent_uuids(queries, name, tenant, part.uuids))
        failed |= yield from read_at_all(name, tenant, sorted(unequal))
    return failed


def consistent_uuids(queries: QueryApi, name: str, tenant: str | None, uuids: Sequence[str]) -> Flow[set[str]]:
    """Return those of the uuids of which all replicas have the same version.

    This uses a filter, so it misses objects whose uuids a REST batch has indexed in mixed case or without hyphens.
    """
    try:
        return (yield from queries.among(name, tenant, uuids, consistent=True))
    except WeaviateGraphQLError as error:
        raise _not_comparable(name, error) from None


def consistent_after(queries: QueryApi, name: str, tenant: str | None, after: str, limit: int) -> Flow[set[str]]:
    """Return the uuids on which all replicas agree, of the `limit` objects that follow the uuid `after`.

    The first ones follow "". This uses a cursor, so it does not matter how a uuid was indexed.
    """
    query = GetQuery[Any](name, None, None).with_additional(["id", "isConsistent"]).with_consistency_level("ALL")
    query.with_limit(limit)
    if after:
        query.with_after(after)
    if tenant is not None:
        query.with_tenant(tenant)
    answer = yield from queries.execute(query)
    if answer.get("errors"):
        raise _not_comparable(name, WeaviateGraphQLError(answer["errors"], answer.get("data")))
    found = [row["_additional"] for row in answer["data"]["Get"][name]]
    return {each["id"] for each in found if each["isConsistent"]}


def _not_comparable(name: str, error: WeaviateGraphQLError) -> ReplicasUnknownError:
    return ReplicasUnknownError(f"the replicas of {name} can't be compared: {error}")


def unrepaired(name: str, count: int) -> str:
    """Return the error for objects that `repair_replicas` left different."""
    return (
        f"the replicas of {name} differ in {count_text(count)}, and the server does not decide which is right. "
        "Write or delete them again at the consistency level ALL"
    )
