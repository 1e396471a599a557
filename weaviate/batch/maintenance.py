"""Batch operations on the server: delete objects, and wait until vectors are indexed."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING, Any, cast

from weaviate._core.arguments import check_type, class_name_of
from weaviate.connect import operations
from weaviate.connect.flow import Pause
from weaviate.connect.operations import decode_list, decode_object, expect
from weaviate.exceptions import WeaviateConnectionError

if TYPE_CHECKING:
    from collections.abc import Collection, Sequence

    from weaviate.classes.expressions import Condition
    from weaviate.connect.flow import Flow
    from weaviate.gql.argument_checker import Where
    from weaviate.types import AnyDict, ClassName, JsonObject

POLL_SECONDS = 0.25
_BUSY = frozenset({"INDEXING", "LOADING"})


@dataclass(frozen=True)
class Shard:
    """A class, or one tenant of it."""

    class_name: str
    tenant: str | None = None


def delete_objects(
    class_name: ClassName,
    where: Where | AnyDict | Condition[Any],
    *,
    output: str,
    dry_run: bool,
    tenant: str | None,
    consistency_level: str | None,
    repeat: bool,
) -> Flow[JsonObject]:
    """Delete the objects that match a filter. `repeat` goes on until none is left. Checks the arguments at once."""
    from weaviate.gql.where import refuse_misspelled_keys, rest_where  # imports of objects need no graphql-core

    refuse_misspelled_keys(where)
    check_type(output, str, "output")
    check_type(dry_run, bool, "dry_run")
    if output not in ("minimal", "verbose"):
        raise ValueError(f'output must be "minimal" or "verbose", {output!r} was given')
    body: JsonObject = {
        "match": {"class": class_name_of(class_name), "where": rest_where(where)},
        "output": output,
        "dryRun": dry_run,
    }
    delete = _delete_all if repeat and not dry_run else _delete
    return delete(body, tenant, consistency_level)


def _delete(body: JsonObject, tenant: str | None, consistency_level: str | None) -> Flow[JsonObject]:
    response = yield operations.batch_objects_delete.build(
        body=body, consistency_level=consistency_level, tenant=tenant
    )
    return decode_object(expect(response, "Delete in batch", 200), "Delete in batch")


def _delete_all(body: JsonObject, tenant: str | None, consistency_level: str | None) -> Flow[JsonObject]:
    """Repeat a deletion until no object matches, or until none of them can be deleted. Returns the totals."""
    deleted: list[Any] = []
    successful = 0
    while True:
        answer = yield from _delete(body, tenant, consistency_level)
        results: JsonObject = answer.get("results") or {}
        objects: list[Any] = results.get("objects") or []
        now: int = results.get("successful") or 0
        left: int = max(0, (results.get("matches") or 0) - now)
        successful += now
        if now and left:
            deleted += [item for item in objects if item.get("status") == "SUCCESS"]
            continue
        totals = {**results, "matches": successful + left, "successful": successful}
        if deleted:
            totals["objects"] = deleted + objects
        return {**answer, "results": totals}


def wait_until_indexed(shards: Sequence[Shard], how_many_failures: int) -> Flow[None]:
    """Poll each class until all nodes have indexed the vectors. Raises after more connection errors in a row."""
    tenants: dict[str, set[str | None]] = {}
    for shard in shards:
        tenants.setdefault(class_name_of(shard.class_name), set()).add(shard.tenant)
    for class_name, names in tenants.items():
        failures = 0
        while True:
            try:
                if (yield from _is_indexed(class_name, names)):
                    break
            except WeaviateConnectionError:
                failures += 1
                if failures > how_many_failures:
                    raise
                yield Pause(2.0**failures)
            else:
                failures = 0
                yield Pause(POLL_SECONDS)


def _is_indexed(class_name: str, tenants: Collection[str | None]) -> Flow[bool]:
    """Ask every node for the queues of a class. None in `tenants` stands for all shards."""
    response = yield operations.nodes_get_class.build(class_name, output="verbose")
    if response.status_code == 403:
        return (yield from _is_indexed_here(class_name, tenants))
    context = f"Get the nodes of class {class_name}"
    for node in cast("list[JsonObject]", decode_object(expect(response, context, 200), context).get("nodes") or []):
        if node.get("status") not in {None, "HEALTHY"}:
            raise WeaviateConnectionError(
                f"node {node.get('name')} is {node['status']}, so it is not known if it has indexed class {class_name}"
            )
        for shard in cast("list[JsonObject]", node.get("shards") or []):
            is_waited_for = None in tenants or shard.get("name") in tenants
            if is_waited_for and (shard.get("vectorQueueLength") or shard.get("vectorIndexingStatus") in _BUSY):
                return False
    return True


def _is_indexed_here(class_name: str, tenants: Collection[str | None]) -> Flow[bool]:
    """Ask one node, for users who may read the class and not the nodes."""
    context = f"Get the shards of class {class_name}"
    for tenant in tenants:
        response = yield operations.schema_objects_shards_get.build(class_name, tenant=tenant)
        for shard in cast("list[JsonObject]", decode_list(expect(response, context, 200), context)):
            if shard.get("vectorQueueSize") or shard.get("status") in _BUSY:
                return False
    return True
