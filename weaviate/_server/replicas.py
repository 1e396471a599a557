"""Find out if the replicas of a class agree, and let the server repair them.

A list of objects comes from one replica, and a count from one or from the majority. Three requests ask all of them:

* The dry run of a batch delete at ALL finds the objects that any replica has:
  https://github.com/weaviate/weaviate/blob/v1.24.26/usecases/replica/finder.go#L130
* A query at ALL tells for each object that it lists if all replicas have the same version.
* Reading an object at ALL gives all replicas its newest version.
"""

from __future__ import annotations

from collections import Counter
from typing import TYPE_CHECKING, NamedTuple, TypeVar

from weaviate._core.arguments import release_numbers
from weaviate._core.definitions import has_tenants, replication_factor, section
from weaviate._server.catalog import read_nodes
from weaviate.connect import operations
from weaviate.connect.flow import Pause
from weaviate.connect.operations import decode_object
from weaviate.exceptions import WeaviateBaseError

if TYPE_CHECKING:
    from collections.abc import Sequence

    from weaviate.connect.flow import Flow
    from weaviate.types import JsonObject

T = TypeVar("T")

_FIRST_THAT_ASKS_ALL = (1, 24, 26)
"""The oldest release whose dry run is known to ask all replicas."""

_REPAIR_PAUSES = (0.0, 0.2, 1.0)
"""A repair fails while another program writes the same object."""

_FIRST_UUID = "00000000-0000-0000-0000-000000000000"


class ReplicasUnknownError(WeaviateBaseError):
    """The replicas of a class can't be compared. `may_pass` is True if a node that returns would change that."""

    def __init__(self, message: str = "", *, may_pass: bool = False) -> None:
        super().__init__(message)
        self.may_pass = may_pass


class Replica(NamedTuple):
    """A shard on one node."""

    shard: str
    status: str
    is_compressed: bool = False
    queue: int = 0


class Found(NamedTuple):
    """The result of a dry run. Uuids from read-only shards are "". `is_cut` is True if the response was full."""

    total: int
    uuids: list[str]
    is_cut: bool


def read_replicas(name: str) -> Flow[list[Replica] | None]:
    """Return the shards of a class on all healthy nodes, or None if the caller's role may not read them."""
    if (nodes := (yield from read_nodes(name))) is None:
        return None
    # The request succeeds while nodes are down. Servers list these as UNAVAILABLE or TIMEOUT, without shards:
    # https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/nodes.go#L75-L94
    shards: list[JsonObject] = [
        item for node in nodes if node.get("status") == "HEALTHY" for item in node.get("shards") or ()
    ]
    return [
        Replica(
            item["name"], item["vectorIndexingStatus"], bool(item.get("compressed")), item.get("vectorQueueLength") or 0
        )
        for item in shards
    ]


def on_all_nodes(definition: JsonObject, version: str, comparison: Flow[T]) -> Flow[T | None]:
    """Run a comparison if a class has replicas. Raises `ReplicasUnknownError` unless all answer, before and after.

    A dry run leaves out nodes that are down, silently.
    """
    name = definition["class"]
    if replication_factor(definition) == 1:
        return None
    if release_numbers(version) < _FIRST_THAT_ASKS_ALL:
        raise ReplicasUnknownError(f"the replicas of {name} can't be compared on Weaviate {version}: upgrade it")
    yield from _check_nodes(definition)
    try:
        result = yield from comparison
    except WeaviateBaseError:
        yield from _check_nodes(definition)  # a node that left is the better explanation
        raise
    yield from _check_nodes(definition)
    return result


def _check_nodes(definition: JsonObject) -> Flow[None]:
    name, factor = definition["class"], replication_factor(definition)
    for seconds in _REPAIR_PAUSES:  # nodes create shards one after the other
        yield Pause(seconds)
        replicas = yield from read_replicas(name)
        if replicas is None:
            raise ReplicasUnknownError(f"comparing the replicas of {name} needs the permission read_nodes (verbose)")
        counts = Counter(each.shard for each in replicas if each.status != "LOADING")
        if (counts or has_tenants(definition)) and all(count >= factor for count in counts.values()):
            return
    raise ReplicasUnknownError(
        f"not all {factor} replicas of {name} answer: try again when all nodes are healthy", may_pass=True
    )


def find_on_any(name: str, tenant: str | None, where: JsonObject | None = None, prefix: str = "") -> Flow[Found]:
    """Return the matches that any replica has, of those whose uuids begin with `prefix`."""
    # Servers refuse a batch delete without a filter, so "all objects" is a filter that every uuid matches:
    # https://github.com/weaviate/weaviate/blob/v1.39.0/usecases/objects/batch_delete.go#L138-L140
    operator, value = ("Like", f"{prefix}*") if prefix else ("GreaterThanEqual", _FIRST_UUID)
    by_uuid: JsonObject = {"path": ["id"], "operator": operator, "valueText": value}
    if where is not None:
        by_uuid = {"operator": "And", "operands": [where, by_uuid]} if prefix else where
    body = {"dryRun": True, "output": "verbose", "match": {"class": name, "where": by_uuid}}
    response = yield operations.batch_objects_delete.build(body=body, consistency_level="ALL", tenant=tenant)
    if response.status_code == 403:
        raise ReplicasUnknownError(f"comparing the replicas of {name} needs the permission delete_data, for a dry run")
    results = section(decode_object(response, f"Find the objects on all replicas of {name}"), "results")
    objects: list[JsonObject] = results.get("objects") or []
    # Servers count all matches, but list at most QUERY_MAXIMUM_RESULTS. A read-only shard lists one error instead:
    # https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/shard_write_batch_delete.go#L34-L38
    total, uuids = results.get("matches") or 0, [item.get("id") or "" for item in objects]
    return Found(total, uuids, total > len(uuids) or len(uuids) == results.get("limit"))


def read_at_all(name: str, tenant: str | None, uuids: Sequence[str]) -> Flow[dict[str, str]]:
    """Give all replicas the newest version of some objects. Return the reasons where that fails."""
    failed = dict.fromkeys(uuids, "")
    for seconds in _REPAIR_PAUSES:
        if failed:
            yield Pause(seconds)
        for uuid in list(failed):
            response = yield operations.objects_class_get.build(name, uuid, consistency_level="ALL", tenant=tenant)
            if response.status_code in {200, 404}:
                del failed[uuid]
            else:
                failed[uuid] = response.text.strip()
    return failed
