"""Find out if the replicas of a class agree, and let the server repair them.

A list of objects comes from one replica, and a count from one or from the majority. Two requests ask all of them:

* A query at the consistency level ALL tells for each object that it lists if all replicas have the same version.
* The dry run of a batch delete at ALL finds the objects that any replica has:
  https://github.com/weaviate/weaviate/blob/v1.24.26/usecases/replica/finder.go#L130

If the dry run counts no more objects than the query lists, and all of these are consistent, the replicas are equal.
"""

from __future__ import annotations

from bisect import bisect_left, bisect_right
from collections import Counter
from typing import TYPE_CHECKING, Any

from weaviate._core.arguments import count_text, release_numbers
from weaviate._core.definitions import has_tenants, replication_factor, section
from weaviate._server import schema_calls
from weaviate._server.replicas import read_replicas
from weaviate.connect import operations
from weaviate.connect.flow import Pause
from weaviate.connect.operations import decode_object
from weaviate.data.uuid_ranges import uuid_text
from weaviate.exceptions import MigrationError
from weaviate.gql.get import GetQuery
from weaviate.migration.object_access import ObjectAccess
from weaviate.search.query_api import QueryApi

if TYPE_CHECKING:
    from collections.abc import Mapping

    from weaviate.connect.connection import BaseConnection
    from weaviate.connect.flow import Flow
    from weaviate.types import JsonObject

_LAST_UUID = 2**128 - 1

_FIRST_THAT_ASKS_ALL = (1, 24, 26)
"""The oldest release whose dry run is known to ask all replicas."""

_REPAIR_PAUSES = (0.0, 0.2, 1.0)
"""A repair fails while another program writes the same object."""


class ReplicaError(MigrationError):
    """Replicas differ, or can't be compared."""

    def __init__(self, message: str = "", failed: Mapping[tuple[str | None, str], str] | None = None) -> None:
        super().__init__(f"{message}. --accept replicas takes the objects of one replica instead", failed)
        self.reason = message


class Replicas:
    """Compares replicas. With `is_accepted`, what stays different is no error."""

    def __init__(self, connection: BaseConnection, *, is_accepted: bool = False) -> None:
        self._queries = QueryApi(connection)
        self._version = connection.server_version
        self._is_accepted = is_accepted

    def repair(self, definition: JsonObject) -> Flow[None]:
        """Give all replicas of a class that takes writes the newest version of each object."""
        if replication_factor(definition) == 1:
            return
        try:
            yield from self.check_nodes(definition)
            failed: dict[tuple[str | None, str], str] = {}
            for tenant in (yield from schema_calls.active_tenants(definition)):
                failed |= yield from self.repair_objects(ObjectAccess(definition, tenant))
            yield from self.check_nodes(definition)
        except ReplicaError:
            if self._is_accepted:
                return
            raise
        if failed and not self._is_accepted:
            raise ReplicaError(
                f"the replicas of {definition['class']} differ in {count_text(len(failed))}, and the server does not "
                "decide which is right. Write or delete them again at the consistency level ALL, then apply the "
                "schema again",
                failed,
            )

    def check(self, definition: JsonObject) -> Flow[None]:
        """Raise `ReplicaError` unless all replicas of a read-only class have the same objects."""
        if replication_factor(definition) == 1 or self._is_accepted:
            return
        yield from self.check_nodes(definition)
        for tenant in (yield from schema_calls.active_tenants(definition)):
            access = ObjectAccess(definition, tenant)
            total, _ = yield from _find_on_any(access, 0, _LAST_UUID)
            listed = yield from self._list(access)
            if total != len(listed) or not all(listed.values()):
                raise ReplicaError(
                    f"the replicas of {access.name} differ: they agree on {sum(listed.values()):,} of "
                    f"{count_text(total)}. Pause the programs that write to it, then apply the schema again"
                )
        yield from self.check_nodes(definition)

    def check_nodes(self, definition: JsonObject) -> Flow[None]:
        """Raise `ReplicaError` unless all replicas can be asked. A dry run leaves out nodes that are down, silently."""
        name, factor = definition["class"], replication_factor(definition)
        if release_numbers(self._version) < _FIRST_THAT_ASKS_ALL:
            raise ReplicaError(f"the replicas of {name} can't be compared on Weaviate {self._version}: upgrade it")
        for seconds in _REPAIR_PAUSES:  # nodes create shards one after the other
            yield Pause(seconds)
            replicas = yield from read_replicas(name)
            if replicas is None:
                raise ReplicaError(f"comparing the replicas of {name} needs the permission read_nodes (verbose)")
            counts = Counter(each.shard for each in replicas if each.status != "LOADING")
            if (counts or has_tenants(definition)) and all(count >= factor for count in counts.values()):
                return
        raise ReplicaError(f"not all {factor} replicas of {name} answer: repeat the command when all nodes are healthy")

    def repair_objects(self, access: ObjectAccess) -> Flow[dict[tuple[str | None, str], str]]:
        """Repair the objects of a class or tenant by reading them at ALL. Return the reasons where that fails."""
        listed = yield from self._list(access)
        unlisted = yield from _find_unlisted(access, sorted(listed), 0, _LAST_UUID)
        failed = dict.fromkeys([*unlisted, *(uuid for uuid, is_consistent in listed.items() if not is_consistent)], "")
        for seconds in _REPAIR_PAUSES:
            if failed:
                yield Pause(seconds)
            for uuid in list(failed):
                response = yield operations.objects_class_get.build(
                    access.name, uuid, consistency_level="ALL", tenant=access.tenant
                )
                if response.status_code in {200, 404}:
                    del failed[uuid]
                else:
                    failed[uuid] = response.text.strip()
        return {(access.tenant, uuid): reason for uuid, reason in failed.items()}

    def _list(self, access: ObjectAccess) -> Flow[dict[str, bool]]:
        """Return the uuids that one replica has, and for each if all others have the same version."""
        yield from access.page("", vectors=False)  # finds the largest limit that the server takes
        listed: dict[str, bool] = {}
        while True:
            query = GetQuery[Any](access.name, None, None).with_additional(["id", "isConsistent"])
            query.with_consistency_level("ALL").with_limit(access.limit)
            if listed:
                query.with_after(next(reversed(listed)))
            if access.tenant is not None:
                query.with_tenant(access.tenant)
            answer = yield from self._queries.execute(query)
            if answer.get("errors"):
                raise ReplicaError(f"the replicas of {access.name} can't be compared: {answer['errors'][0]['message']}")
            rows: list[JsonObject] = [row["_additional"] for row in answer["data"]["Get"][access.name]]
            listed.update(sorted((row["id"], bool(row["isConsistent"])) for row in rows))
            if len(rows) < access.limit:
                return listed


def _find_unlisted(access: ObjectAccess, listed: list[str], first: int, last: int) -> Flow[set[str]]:
    """Return the uuids in a range that only other replicas have. A range with more than a response holds is halved."""
    known = listed[bisect_left(listed, uuid_text(first)) : bisect_right(listed, uuid_text(last))]
    total, uuids = yield from _find_on_any(access, first, last)
    if total <= len(uuids) or not any(uuids):
        return set(uuids).difference(known, [""])
    if total == len(known):
        return set()
    middle = (first + last) // 2
    return (yield from _find_unlisted(access, known, first, middle)) | (
        yield from _find_unlisted(access, known, middle + 1, last)
    )


def _find_on_any(access: ObjectAccess, first: int, last: int) -> Flow[tuple[int, list[str]]]:
    """Return the number of objects in a range that any replica has, and uuids of them: "" from read-only shards."""
    bounds = {"GreaterThanEqual": first, "LessThanEqual": last}
    operands = [{"path": ["id"], "operator": name, "valueText": uuid_text(number)} for name, number in bounds.items()]
    match = {"class": access.name, "where": {"operator": "And", "operands": operands}}
    response = yield operations.batch_objects_delete.build(
        body={"dryRun": True, "output": "verbose", "match": match}, consistency_level="ALL", tenant=access.tenant
    )
    if response.status_code != 200:
        raise ReplicaError(f"the objects on all replicas of {access.name} can't be counted: {response.text.strip()}")
    results = section(decode_object(response, f"Count the objects of {access.name}"), "results")
    objects: list[JsonObject] = results.get("objects") or []
    return results.get("matches") or 0, [item.get("id") or "" for item in objects]
