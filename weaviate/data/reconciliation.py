"""Make the replicas of a class equal before it is listed. `weaviate._server.replicas` explains the requests."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Any

from weaviate._core.arguments import count_text
from weaviate._core.definitions import has_tenants, replication_factor
from weaviate._server import replicas
from weaviate._server.catalog import read_class, visible_class
from weaviate._server.error_texts import lower_limit
from weaviate.exceptions import WeaviateBaseError

if TYPE_CHECKING:
    from collections.abc import Sequence

    from weaviate.connect.connection import BaseConnection
    from weaviate.connect.flow import Flow
    from weaviate.types import JsonObject


def reconcile(
    connection: BaseConnection, name: str, tenant: str | None, where: JsonObject | None, level: str | None
) -> Flow[None]:
    """At QUORUM and ALL, make the replicas of a class equal in the objects that match a filter on any of them.

    Then it does not matter which one lists them. Raises `ReplicasUnknownError` if that is not possible.
    """
    if level not in {"QUORUM", "ALL"}:
        return
    from weaviate.search.filter_repairs import conditions

    if (definition := (yield from visible_class(name))) is None:
        raise replicas.ReplicasUnknownError(f"comparing the replicas of {name} needs the permission read_collections")
    definition = definition or (yield from read_class(name))  # which raises
    others = sorted({step for each in conditions(where) for step in each["path"][1::2]})
    for other in others:
        yield from reconcile(connection, other, tenant, None, level)
    if replication_factor(definition) == 1:
        return
    # A dry run finds nothing by a geo filter, and follows references on the replica that it runs on.
    is_exact = not others and all(each["operator"] != "WithinGeoRange" for each in conditions(where))
    tenant = tenant if has_tenants(definition) else None
    if failed := (yield from repair_replicas(connection, definition, tenant, where if is_exact else None)):
        raise replicas.ReplicasUnknownError(
            f"the replicas of {name} differ in {count_text(len(failed))}, and the server does not decide which is "
            f"right. Write or delete them again at the consistency level ALL. First: {': '.join(min(failed.items()))}"
        )


def repair_replicas(
    connection: BaseConnection, definition: JsonObject, tenant: str | None, where: JsonObject | None = None
) -> Flow[dict[str, str]]:
    """Give all replicas the newest version of each match. Return the reason for each uuid where that fails."""
    from weaviate.gql.where import rest_where

    name, version = definition["class"], connection.server_version
    consistent = partial(consistent_uuids, connection, name, tenant)
    yield from replicas.check_nodes(definition, version)
    try:
        failed = yield from replicas.repair(name, tenant, where and rest_where(where), consistent)
    except WeaviateBaseError:
        yield from replicas.check_nodes(definition, version)  # a node that left is the better explanation
        raise
    yield from replicas.check_nodes(definition, version)
    return failed


def consistent_uuids(connection: BaseConnection, name: str, tenant: str | None, uuids: Sequence[str]) -> Flow[set[str]]:
    """Return those of the uuids of which all replicas have the same version."""
    from weaviate.gql.get import GetQuery
    from weaviate.search.query_api import QueryApi

    query = GetQuery[Any](name, None, None).with_additional(["id", "isConsistent"]).with_consistency_level("ALL")
    query.with_where({"path": ["id"], "operator": "ContainsAny", "valueText": list(uuids)}).with_limit(len(uuids))
    if tenant is not None:
        query.with_tenant(tenant)
    answer = yield from QueryApi(connection).execute(query)
    if not answer.get("errors"):
        rows: list[JsonObject] = [row["_additional"] for row in answer["data"]["Get"][name]]
        return {row["id"] for row in rows if row["isConsistent"]}
    if size := lower_limit(len(uuids), answer["errors"]):
        first = yield from consistent_uuids(connection, name, tenant, uuids[:size])
        return first | (yield from consistent_uuids(connection, name, tenant, uuids[size:]))
    raise replicas.ReplicasUnknownError(f"the replicas of {name} can't be compared: {answer['errors'][0]['message']}")
