"""Compares and repairs the replicas of a class before it is read. See `weaviate._server.replicas` for the requests."""

from collections import Counter
from collections.abc import Callable, Sequence
from functools import partial
from typing import Literal, NamedTuple

from weaviate._core.arguments import count_text
from weaviate._core.definitions import has_tenants, replication_factor
from weaviate._core.uuids import uuid_text
from weaviate._query.conditions import conditions
from weaviate._query.query_api import QueryApi
from weaviate._query.uuid_lists import in_parts
from weaviate._scan.dry_runs import fits_class, may_avoid_leader, try_dry_run
from weaviate._server import replicas
from weaviate._server.catalog import Catalog, look_up_class, read_class
from weaviate._server.error_texts import has_no_index, is_class_missing
from weaviate._server.patience import may_pass
from weaviate._server.replicas import Answering, ComparisonRefusedError, MatchesOnAnyReplica, ReplicasUnknownError
from weaviate.connect.connection import BaseConnection
from weaviate.connect.fallback import Fallback
from weaviate.connect.flow import Flow, Pause
from weaviate.connect.message_api import RefusedCall, call
from weaviate.connect.operations import unexpected_status
from weaviate.connect.retry import will_pass
from weaviate.connect.startup import READY
from weaviate.connect.transport import Response
from weaviate.exceptions import (
    UnexpectedStatusCodeException,
    WeaviateBaseError,
    WeaviateGraphQLError,
    WriteRefusedError,
)
from weaviate.gql.where import rest_where
from weaviate.search.filters import deletion_message
from weaviate.types import JsonObject
from weaviate.warnings import warn_caller

type Purpose = Literal["read", "list", "update"]
type _Rows = dict[str, JsonObject]

_UNKNOWN_NODES = Answering(frozenset(), is_complete=False)

_CONFIRMATION_PAUSES = (0.0, 0.0, 0.2, 1.0)
"""The seconds to wait before each extra query for matches that are still unconfirmed."""


class _Compared(NamedTuple):
    """A class whose replicas were compared while some did not respond. `loaded` are those that responded."""

    definition: JsonObject
    loaded: frozenset[tuple[str, str]]


class Reconciliation:
    """Repairs the replicas of a class, so that they agree on every object that matches a filter on any replica.

    After the repair, it does not matter which replica lists the objects. Even at QUORUM, all replicas are compared if
    they all respond, because a load balancer may pick any of them. Otherwise a majority is compared, and the comparison
    is repeated when a node comes back. Threads may share an instance.

    `purpose` decides what happens if the API key lacks a permission that the comparison needs: "read" and "list" warn,
    and "update" raises. Without `read_nodes`, only "read" warns, because the other callers list their matches twice.
    """

    def __init__(
        self,
        connection: BaseConnection,
        name: str,
        tenant: str | None,
        where: JsonObject | None,
        level: str,
        purpose: Purpose,
        factor: int,
    ) -> None:
        self._connection, self._name, self._tenant, self._where, self._level = connection, name, tenant, where, level
        self._incomplete: list[_Compared] | None = None  # None until the comparison
        self._purpose = purpose
        self.factor = factor
        """The replication factor of the class. `read` looks it up again, but a starting node may forbid that."""
        self.sees_nodes = True
        """False if the key may not read the nodes, so that `read` does not notice a node's return."""

    def forget(self) -> None:
        """Make the next `read` compare the replicas again."""
        self._incomplete = None

    def read[T](self, read_page: Callable[[], Flow[T]]) -> Flow[T]:
        """Compare and repair the replicas before the first page, and return the result of `read_page`.

        If a node that was down during the comparison has come back, the comparison and the read are repeated. Raises
        `ReplicasUnknownError` if too few replicas respond.
        """
        while True:
            if (incomplete := self._incomplete) is None:
                incomplete = self._incomplete = yield from self._reconcile(self._name, self._where)
            page = yield from read_page()
            if not (yield from self._has_node_returned(incomplete)):
                return page
            if self._incomplete is incomplete:
                self._incomplete = None

    def confirmed(self, find: Callable[[str], Flow[_Rows]], limit: int) -> Flow[_Rows]:
        """Repeat the query `find(level)`, and return only the rows whose newest versions match. Call it within `read`.

        A replica can be stale even after the comparison: it may have been left out, or get an old write late. A query
        at QUORUM repairs the replica that answers it, but still returns the outdated match, and calls it consistent:
        https://github.com/weaviate/weaviate/blob/v1.41.3/usecases/replica/finder_stream.go

        So each stale replica returns that match only once, and the stale replicas are fewer than a quorum. With a
        quorum of two, a row that is returned twice is therefore the newest, whichever nodes answer.

        A full page of `limit` rows is returned unconfirmed, because each query may cut off other matches.
        """
        quorum = self.factor // 2 + 1
        rows: _Rows | None = None
        times = Counter[str]()  # by whole rows, because the caller may compare their values
        for seconds in (0.0,) * quorum + _CONFIRMATION_PAUSES:
            if seconds:
                yield Pause(seconds)
            found = yield from find(self._level)
            if len(found) >= limit:
                return found
            rows = {uuid: row for uuid, row in found.items() if rows is None or uuid in rows}
            times.update(str(row) for row in rows.values() if row["_additional"].get("isConsistent") is not False)
            if all(times[str(row)] >= quorum for row in rows.values()):
                return rows
        raise ReplicasUnknownError(
            f"the replicas of {self._name} don't agree on the matches: try again when all nodes are healthy",
            may_pass=True,
        )

    def _has_node_returned(self, incomplete: Sequence[_Compared]) -> Flow[bool]:
        for definition, loaded in incomplete:  # a starting node loads its shards one after the other
            if not (yield from self._answering(definition)).loaded <= loaded:
                return True
        return False

    def _reconcile(self, name: str, where: JsonObject | None) -> Flow[list[_Compared]]:
        """Compare and repair the replicas of a class, and of the classes that its filter references.

        Returns the classes for which a replica did not respond.
        """
        found = yield from look_up_class(name, node_first=True)
        if found.definition is None and found.may_exist:
            self._go_on_without(name, f"comparing the replicas of {name} needs the permission read_collections")
            return []
        definition = found.definition or (yield from read_class(name))  # raises for a missing class
        if name == self._name:
            self.factor = replication_factor(definition)
        others = sorted({step for each in conditions(where) for step in each["path"][1::2]})
        incomplete: list[_Compared] = []
        for other in others:
            incomplete += yield from self._reconcile(other, None)
        # The comparison finds the matches with a dry run of a batch delete. A dry run finds nothing for a geo filter,
        # and resolves references only on its own replica. For these filters, the whole class is compared.
        is_exact = not others and all(each["operator"] != "WithinGeoRange" for each in conditions(where))
        if replication_factor(definition) > 1 and not replicas.is_stored_once(self._connection):
            try:
                incomplete += yield from self._compare(definition, where if is_exact else None)
            except ComparisonRefusedError as refusal:
                self._go_on_without(definition["class"], refusal.message)
        return incomplete

    def _compare(self, definition: JsonObject, where: JsonObject | None) -> Flow[list[_Compared]]:
        name = definition["class"]
        replicas.check_version(name, self._connection.server_version)
        if not self.sees_nodes:
            yield from self._repair_reachable(definition, where)
            return []
        try:
            before = yield from self._answering(definition)
        except ComparisonRefusedError as refusal:
            self.sees_nodes = False
            yield from self._repair_reachable(definition, where)
            if self._purpose == "read":
                self._warn(name, refusal.message, "Objects can come from a node that returns during the job")
            return []
        if before.is_complete:
            # A starting node lists its shards before it answers for them, and a dry run silently leaves it out.
            yield from replicas.check_level(name, self._tenant_of(definition), "ALL")
        try:
            yield from self._repair(definition, where, "ALL" if before.is_complete else self._level)
        except WeaviateBaseError as error:
            if (yield from self._answering(definition)) != before:
                raise ReplicasUnknownError(f"a replica of {name} stopped or started: {error}", may_pass=True) from None
            raise
        if _UNKNOWN_NODES in {before, (yield from self._answering(definition))}:
            yield from replicas.check_level(name, self._tenant_of(definition), self._level)
        return [] if before.is_complete else [_Compared(definition, before.loaded)]

    def _repair_reachable(self, definition: JsonObject, where: JsonObject | None) -> Flow[None]:
        """Repair every replica that could answer a query now. This is for an API key that may not list the nodes.

        The repair runs at the level ALL, which asks the nodes that are members of the cluster, even if one has left:
        https://github.com/weaviate/weaviate/blob/v1.41.3/cluster/router/types/replicaset.go#L136-L139

        That level fails while a member has crashed or is starting. A quorum is enough then, unless the starting node is
        the one that answers this client.
        """
        name, tenant = definition["class"], self._tenant_of(definition)
        try:
            yield from replicas.check_level(name, tenant, "ALL")  # a dry run leaves out members that don't answer
            yield from self._repair(definition, where, "ALL")
        except WeaviateBaseError as error:
            if self._level == "ALL" or isinstance(error, ComparisonRefusedError) or (yield READY).status_code >= 500:
                raise
            yield from self._repair(definition, where, self._level)
            yield from replicas.check_level(name, tenant, self._level)

    def _answering(self, definition: JsonObject) -> Flow[Answering]:
        try:
            return (yield from replicas.check_nodes(definition, self._level, self._tenant_of(definition)))
        except UnexpectedStatusCodeException as error:
            # The server returns 404 while a node has not loaded the class, and 1.30 returns 500 while a node is down.
            if error.status_code not in {404, 500} or self._level == "ALL":
                raise
            return _UNKNOWN_NODES

    def _repair(self, definition: JsonObject, where: JsonObject | None, level: str) -> Flow[None]:
        name, tenant = definition["class"], self._tenant_of(definition)
        by_message = may_avoid_leader(self._connection) and (
            where is None or (yield from fits_class(where, definition))
        )
        if failed := (yield from repair_replicas(self._connection, name, tenant, where, level, by_message=by_message)):
            raise ReplicasUnknownError(f"{unrepaired(name, len(failed))}. First: {': '.join(min(failed.items()))}")

    def _tenant_of(self, definition: JsonObject) -> str | None:
        return self._tenant if has_tenants(definition) else None

    def _go_on_without(self, name: str, reason: str) -> None:
        if self._purpose == "update":
            raise refused_write(reason)
        self._warn(name, reason)

    def _warn(self, name: str, reason: str, effect: str = "The objects come from one replica") -> None:
        if Catalog.of(self._connection).is_first_time((name, reason)):
            warn_caller(f"{effect}, so some may be missing after the restart of a node: {reason}")


def refused_write(reason: str) -> WriteRefusedError:
    """Return the error for a delete or update by a filter whose replicas can't be compared."""
    return WriteRefusedError(
        "Nothing was changed, because the filter could select objects by the outdated values of a restarted node: "
        f'{reason}. If you accept that, use client.with_options(accept=["stale-replica"])'
    )


def hides_replicas(connection: BaseConnection, name: str, tenant: str | None) -> Flow[bool]:
    """Return True if a class has replicas, for an API key that may not read the class definition.

    A query shows that, because only the rows of a class with replicas have a value for `isConsistent`:
    https://github.com/weaviate/weaviate/blob/v1.41.3/usecases/traverser/explorer.go#L702-L704
    """
    for is_last in (False, True):  # the node may become ready just after the first query
        try:
            first = yield from QueryApi(connection).consistency_after(name, tenant, "", 1, "ONE")
        except (UnexpectedStatusCodeException, WeaviateGraphQLError) as error:
            if may_pass(error):
                raise
            if not is_last and (yield READY).status_code >= 500:  # a starting node lacks its classes and roles
                raise ReplicasUnknownError(f"the node of {name} is not ready: {error}", may_pass=True) from None
        else:
            return any(is_consistent is not None for is_consistent in first.values())
    return False  # the call's own requests report an unknown tenant, or a missing permission


def matches_on_replicas(
    connection: BaseConnection,
    name: str,
    tenant: str | None,
    where: JsonObject | None,
    level: str,
    *,
    by_message: bool = False,
) -> MatchesOnAnyReplica:
    """Return a reader for the objects that match a validated filter on any replica that is asked at `level`.

    With `by_message`, the reader starts with the message API, which needs no leader. The filter must fit the class.
    """
    dry_run = _dry_run_without_leader if by_message else _dry_run
    send = partial(dry_run, connection, name, tenant, level)
    return MatchesOnAnyReplica(name, tenant, where, partial(_dry_run_in_parts, send))


def _dry_run_in_parts(send: replicas.DryRun, where: JsonObject) -> Flow[JsonObject]:
    """Return the `results` of a dry run. If its filter is too large, join those of its parts."""
    parts = yield from in_parts(where, send)
    objects: list[JsonObject] = []
    for results in parts:
        objects += results.get("objects") or []
    return parts[0] | {"matches": sum(results.get("matches") or 0 for results in parts), "objects": objects}


def _dry_run_without_leader(
    connection: BaseConnection, name: str, tenant: str | None, level: str, where: JsonObject
) -> Flow[JsonObject]:
    """Find the matches of a filter with a dry run over the message API. Fall back to the REST API."""
    fallback, reply = yield from try_dry_run(connection, deletion_message(name, tenant, level, where))
    if reply is not None:
        return _results_of(reply)
    results = yield from _dry_run(connection, name, tenant, level, where)
    fallback.report_success(connection.apis)
    return results


def _dry_run(
    connection: BaseConnection, name: str, tenant: str | None, level: str, where: JsonObject
) -> Flow[JsonObject]:
    """Find the matches of a filter with a dry run of a batch delete.

    The REST API rejects an API key that has permissions for only one tenant. In that case, use the message API.
    """
    try:
        return (yield from replicas.dry_run_by_rest(name, tenant, level, rest_where(where)))
    except ComparisonRefusedError:
        if tenant is None or not connection.apis.allows_messages:
            raise
        if (reply := (yield from _dry_run_by_message(connection, name, tenant, level, where))) is None:
            raise
    return _results_of(reply)


def _results_of(reply: JsonObject) -> JsonObject:
    listed = [{"id": uuid_text(int.from_bytes(item["uuid"]))} for item in reply["objects"]]
    return {"matches": reply["matches"], "objects": listed}


def _dry_run_by_message(
    connection: BaseConnection, name: str, tenant: str, level: str, where: JsonObject
) -> Flow[JsonObject | None]:
    """Send the dry run over the message API. Return None if that API is unreachable or also denies permission."""
    message = deletion_message(name, tenant, level, where) | {"dryRun": True}
    try:
        fallback, reply = yield from Fallback.attempt(connection.apis, call("BatchDelete", message))
    except UnexpectedStatusCodeException as error:
        if error.status_code != 403:
            raise
        return None
    except RefusedCall as refusal:
        raise WeaviateGraphQLError([{"message": str(refusal)}], None) from None
    if isinstance(fallback.failure, Response) and will_pass(fallback.failure):  # an outage is not a permission error
        raise unexpected_status(fallback.failure, f"Find the objects on the replicas of {name}")
    return reply


def repair_replicas(
    connection: BaseConnection,
    name: str,
    tenant: str | None,
    where: JsonObject | None = None,
    level: str = "ALL",
    *,
    by_message: bool = False,
) -> Flow[dict[str, str]]:
    """Update the replicas to the newest version of each object that matches a validated filter.

    Returns a dict from uuid to reason for the objects that could not be repaired. `matches_on_replicas` explains
    `by_message`.
    """
    failed: dict[str, str] = {}
    queries = QueryApi(connection)
    matches = matches_on_replicas(connection, name, tenant, where, level, by_message=by_message)
    while (part := (yield from matches.next_part())) is not None:
        if not all(part.uuids):
            raise ReplicasUnknownError(f"the replicas of {name} can't be compared while a shard is read-only")
        unequal = set(part.uuids) - (yield from consistent_uuids(queries, name, tenant, sorted(part.uuids), level))
        failed |= yield from replicas.repair_by_reading(name, tenant, sorted(unequal), level)
    return failed


def consistent_uuids(
    queries: QueryApi, name: str, tenant: str | None, uuids: Sequence[str], level: str = "ALL"
) -> Flow[set[str]]:
    """Return the subset of `uuids` for which the replicas have the same version of the object.

    This uses a filter, so it misses objects whose uuids a REST batch has indexed in mixed case or without hyphens.
    """
    try:
        return (yield from queries.among(name, tenant, uuids, level=level))
    except WeaviateGraphQLError as error:
        raise _not_comparable(name, error) from None


def consistent_in_page(
    queries: QueryApi, name: str, tenant: str | None, page: Sequence[str], after: str
) -> Flow[set[str]]:
    """Return the uuids of `page` on which all replicas agree. The page follows the uuid `after`, or "" at the start.

    The whole page is compared in one query, and an object that any answer calls inconsistent is left out. If a
    read-only shard refuses a repair, the server reports only one of its stale objects, and another query may report
    another one.
    """
    try:
        found = yield from queries.consistency_of(name, tenant, page, "ALL")
        unequal = {uuid for uuid, is_consistent in found.items() if is_consistent is False}
        if not all(map(found.get, page)):  # a cursor finds an object however its uuid was indexed
            found |= yield from queries.consistency_after(name, tenant, after, len(page), "ALL")
    except WeaviateGraphQLError as error:
        raise _not_comparable(name, error) from None
    return {uuid for uuid in page if found.get(uuid)} - unequal


def _not_comparable(name: str, error: WeaviateGraphQLError) -> ReplicasUnknownError:
    is_starting = is_class_missing(str(error), name) or has_no_index(str(error))
    return ReplicasUnknownError(f"the replicas of {name} can't be compared: {error}", may_pass=is_starting)


def unrepaired(name: str, count: int) -> str:
    """Return the error message for `count` objects whose replicas still differ after `repair_replicas`."""
    return (
        f"the replicas of {name} differ in {count_text(count)}, and the server does not decide which is right. "
        "Write or delete them again at the consistency level ALL"
    )
