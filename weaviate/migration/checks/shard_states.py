"""Check the shards of a class on all nodes: read-only status, indexing, compression, and equality of replicas."""

import math
from collections.abc import Collection, Mapping, Sequence

from weaviate._core.arguments import count_text
from weaviate._core.definitions import enabled_compressions, has_tenants
from weaviate._core.objects import vectors_of
from weaviate._query.query_api import QueryApi
from weaviate._scan.reconciliation import consistent_in_page, repair_replicas, unrepaired
from weaviate._server import empty_rq, schema_calls
from weaviate._server.queued_vectors import VectorQueues, listed_replicas, waiting_in
from weaviate._server.replicas import (
    MatchesOnAnyReplica,
    Replica,
    ReplicasUnknownError,
    is_stored_once,
    on_all_nodes,
    read_replicas,
)
from weaviate.connect.connection import BaseConnection
from weaviate.connect.flow import Flow, Pause
from weaviate.exceptions import MigrationError, UnexpectedStatusCodeException
from weaviate.migration.checks import vector_queues
from weaviate.migration.migration_plan import LOG
from weaviate.migration.objects.object_access import ObjectAccess
from weaviate.types import JsonObject, is_list

_FIRST_PAUSE = 0.02
_LONGEST_PAUSE = 1.0

_STALL_SECONDS = 1_800
"""The timeout for a busy shard that shows no progress. It is long because training a compression shows none."""

_START_SECONDS = 60
"""The timeout for the server to start a compression."""

_FEW_VECTORS = 20
"""From this number on, different vectors count as real data, even if none has both positive and negative numbers."""


def is_read_only(definition: JsonObject, version: tuple[int, ...]) -> Flow[bool]:
    """Return True if every replica of every shard of a class is read-only.

    The result is False if a tenant is inactive, because that tenant would accept writes once it is activated.
    """
    tenants = yield from schema_calls.read_tenants(definition)
    if set(tenants.values()) - {"HOT"}:
        return False
    shards = yield from schema_calls.read_shards(definition["class"])
    # Servers before 1.25 set the status on one replica only, so the other replicas are not checked. These servers have
    # no aliases and always need a refill, for which the gate stops if it sees writes.
    replicas = (yield from read_replicas(definition["class"])) if version >= (1, 25) else None
    statuses = {*shards.values(), *(each.status for each in replicas or ())}
    return statuses <= {"READONLY"}


def compressions(definition: JsonObject) -> set[tuple[str, str]]:
    """Return the enabled compressions of a class as pairs of vector name and kind, such as ("default", "pq")."""
    return {(name, kind) for name, kind, _ in enabled_compressions(definition)}


def sq_vectors(definition: JsonObject) -> set[str]:
    """Return the names of the vectors that have SQ."""
    return {name for name, kind in compressions(definition) if kind == "sq"}


def _centered_vectors(definition: JsonObject) -> set[str]:
    """Return the names of the vectors that have RQ with centering. An update does not damage their empty indexes."""
    return {name for name, _, settings in enabled_compressions(definition) if settings.get("centering")}


def _has_uncentered_rq(definition: JsonObject) -> bool:
    """Return True if a class has RQ without centering, where an update of the class damages an empty index.

    Callers avoid the update even if the class has objects, because some shard or tenant may still have no vectors.
    """
    return bool(empty_rq.rq_vectors(definition) - _centered_vectors(definition))


def _trained_kinds(definition: JsonObject) -> set[str]:
    """Return the kinds of a class's compressions that need training. The others apply from the first object."""
    enabled = enabled_compressions(definition)
    return {kind for _, kind, settings in enabled if kind in {"pq", "sq"} or settings.get("centering")}


def _is_compressed_untrained(definition: JsonObject) -> bool:
    """Return True if a vector is compressed without training. The server then calls the whole shard compressed."""
    enabled = enabled_compressions(definition)
    return any(kind in {"bq", "rq"} and not settings.get("centering") for _, kind, settings in enabled)


def _required_kinds(source: JsonObject, replacement: JsonObject) -> set[str]:
    """Return the kinds of compression, such as "pq", that the new class must train before it replaces the source.

    The result is empty if the training could damage an index. It is also empty if the source has BQ or RQ too, because
    the server then reports a compressed shard whether or not anything was trained.
    """
    if _has_uncentered_rq(replacement) or _is_compressed_untrained(source):
        return set()
    return _trained_kinds(source) & _trained_kinds(replacement)


def read_compressed(source: JsonObject, replacement: JsonObject) -> Flow[list[str]]:
    """Return the tenants of the source that have a trained compression which its replacement needs too.

    PQ, SQ and RQ with centering are trained. "" stands for a class without tenants. If the status of the replicas can't
    be read, all active tenants are returned. The list is empty if the training would damage another tenant.
    """
    if not _required_kinds(source, replacement):
        return []
    replicas = yield from VectorQueues(source["class"]).replicas()  # a shard shows its compression only when loaded
    if replicas is None:
        return [tenant or "" for tenant in (yield from schema_calls.active_tenants(source))]
    compressed = {_tenant_of(source, each) for each in replicas} - _uncompressed(source, replicas)
    if compressed and not (yield from _may_train(replacement, compressed)):
        return []
    return sorted(compressed)


def start_new_compression(source: JsonObject, filled: JsonObject) -> Flow[None]:
    """Start to train a compression that the new class `filled` has, and that `source` did not have.

    The migration does not wait for the result, because the server may have too few vectors to train on. Beside BQ or
    RQ, every compression counts as new, because the server does not show there whether it is trained.
    """
    trained = _trained_kinds(filled)
    if not trained:
        return
    if trained <= _required_kinds(source, filled) and not _is_compressed_untrained(filled):
        return
    if empty_rq.starts_rq_late(filled) and empty_rq.rq_vectors(filled):  # the update that turned RQ on has started it
        return
    if _has_uncentered_rq(filled):
        LOG.warning(
            "The compression of %s is not trained, because that can damage an empty index with RQ. Unless the server "
            "has ASYNC_INDEXING, call schema.update_config(%r, {}) after the migration, once each vector with RQ has "
            "values in each shard and active tenant.",
            filled["class"],
            filled["class"],
        )
        return
    if (yield from _may_train(filled)):
        yield from _start_training(filled["class"])


def _may_train(filled: JsonObject, trained_before: Collection[str] = ()) -> Flow[bool]:
    """Return True if the compression of a class can be trained without harm. Otherwise log why not.

    An update trains all shards and tenants. SQ learns the smallest and the largest number, from any number of vectors,
    and cuts later vectors to that range. So it must not be trained on a few placeholders:
    https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/vector/compressionhelpers/scalar_quantization.go
    """
    names = sq_vectors(filled)
    if not names:
        return True
    for tenant in (yield from schema_calls.active_tenants(filled)):
        if (tenant or "") in trained_before:
            continue
        sample = yield from empty_rq.read_sample(filled, names, tenant)
        if any(_are_placeholders(sample or [], name, empty_rq.needed_values(filled)) for name in names):
            LOG.warning(
                "The compression of %s is not trained, because %s has only a few vectors that look like placeholders, "
                "and later searches would miss near objects. Unless the server has ASYNC_INDEXING, call "
                "schema.update_config(%r, {}) after the migration, once real vectors are stored there.",
                filled["class"],
                f"the tenant {tenant}" if tenant else "it",
                filled["class"],
            )
            return False
    return True


def _are_placeholders(objects: list[JsonObject], name: str, needed: int) -> bool:
    """Return True if the values of the vector `name` look like placeholders, and not like embeddings.

    An embedding has both positive and negative numbers. So the result is True if fewer than `needed` vectors have both
    signs, and a few have only one.
    """
    stored = [vector for item in objects if (vector := vectors_of(item).get(name))]
    # A multi-vector is a list of vectors.
    vectors = {tuple(row) for vector in stored for row in (vector if is_list(vector[0]) else [vector])}
    with_both_signs = sum(min(vector) < 0 < max(vector) for vector in vectors)
    with_one_sign = len(vectors) - with_both_signs
    return with_both_signs < needed and 0 < with_one_sign < _FEW_VECTORS


def _start_training(name: str) -> Flow[None]:
    # Without ASYNC_INDEXING, the server starts the training only when a class with objects is updated. So send an
    # update that changes nothing.
    # https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/vector/hnsw/config_update.go#L137-L149
    stored = yield from schema_calls.read_class(name)
    yield from empty_rq.warn_of_empty(stored, empty_rq.without_rq(stored, _centered_vectors(stored)))
    yield from schema_calls.store_definition(stored)


def wait_until_ready(
    definition: JsonObject, compressed: Collection[str] = (), *, blockers: Collection[str], is_in_use: bool = False
) -> Flow[None]:
    """Wait until a class accepts writes, has indexed its vectors, and has compressed the tenants in `compressed`.

    In `compressed`, "" stands for a class without tenants. Raises `MigrationError` if the server stops making progress.
    `blockers` are the classes that can stop all indexing while the run keeps them read-only. That ends the wait too.
    If the class `is_in_use`, so does a queue that other programs keep filling.
    """
    name = definition["class"]
    queues = VectorQueues(name)
    is_started = False
    smallest_backlog = math.inf
    waited = 0.0
    pause = _FIRST_PAUSE
    while True:
        replicas = yield from queues.replicas()
        if replicas is None:
            shards = yield from schema_calls.list_shards_when_created(name)
            replicas = [each._replace(is_compressed=is_started) for each in listed_replicas(shards)]
        busy = [each for each in replicas if each.status == "READONLY" or waiting_in([each])]
        backlog = sum(1 + each.queue for each in busy)
        is_indexing = {each.status for each in busy} == {"INDEXING"}
        is_overdue = is_indexing and waited > vector_queues.seconds_to_shrink(smallest_backlog)
        is_compressed = _uncompressed(definition, replicas).isdisjoint(compressed)
        if not busy and is_compressed:
            return
        if not busy and not is_started:
            yield from _start_training(name)
            is_started = True
            smallest_backlog = math.inf
        elif backlog < smallest_backlog:
            smallest_backlog = backlog
            waited = 0.0
        elif is_overdue and is_in_use and is_compressed and backlog > smallest_backlog:
            LOG.warning("Other programs keep the vector queue of %s filled. Searches miss the queued objects.", name)
            return
        elif is_overdue and (yield from vector_queues.are_blocked(busy, blockers)):
            LOG.warning("The last writes to %s are indexed after the switch. Searches miss them until then.", name)
            return
        elif waited > (_STALL_SECONDS if busy else _START_SECONDS):
            raise MigrationError(_why_not_ready(name, busy))
        yield Pause(pause)
        waited = waited + pause
        pause = min(2 * pause, _LONGEST_PAUSE)


def _why_not_ready(name: str, busy: Sequence[Replica]) -> str:
    if busy:
        return f"the shard {busy[0].shard} of {name} stays {busy[0].status}: see the server's log for the cause"
    return (
        f"the server does not compress the vectors of {name}, which may be too few to train on: lower trainingLimit "
        "or turn the compression off in the wanted schema"
    )


def _uncompressed(definition: JsonObject, replicas: Sequence[Replica]) -> set[str]:
    return {_tenant_of(definition, each) for each in replicas if not each.is_compressed}


def _tenant_of(definition: JsonObject, replica: Replica) -> str:
    return replica.shard if has_tenants(definition) else ""


# The replica checks of a migration. `weaviate._server.replicas` explains how replicas are compared.


class ReplicaError(MigrationError):
    """The replicas of a class differ, or can't be compared.

    `may_pass` is True if the error is transient, because it will end when a node is back.
    """

    may_pass = False

    def __init__(self, message: str = "", failed: Mapping[tuple[str | None, str], str] | None = None) -> None:
        super().__init__(f"{message}. --accept replicas takes the objects of one replica instead", failed)
        self.reason = message.partition(". ")[0]


class Replicas:
    """Compares and repairs the replicas of a class.

    `is_accepted` is True if the user accepts the risk "replicas". Replicas that differ then raise no error.
    """

    def __init__(self, connection: BaseConnection, *, is_accepted: bool = False) -> None:
        self._connection = connection
        self._queries = QueryApi(connection)
        self._is_accepted = is_accepted

    def repair(self, definition: JsonObject, tenants: Sequence[str | None] = ()) -> Flow[None]:
        """Bring every replica of a writable class up to date with the newest version of each object.

        `tenants` limits the repair to these tenants. By default, all active tenants are repaired.
        """
        try:
            yield from self._compare(definition, self._repair(definition, tenants))
        except ReplicaError, UnexpectedStatusCodeException:
            if not self._is_accepted:
                raise

    def check(self, definition: JsonObject) -> Flow[None]:
        """Raise `ReplicaError` unless all replicas of a read-only class have the same objects."""
        if not self._is_accepted:
            yield from self._compare(definition, self._check(definition, ()))

    def _compare(self, definition: JsonObject, comparison: Flow[None]) -> Flow[None]:
        if is_stored_once(self._connection):
            return
        try:
            yield from on_all_nodes(definition, self._connection.server_version, comparison)
        except ReplicasUnknownError as unknown:
            error = ReplicaError(unknown.message)
            error.may_pass = unknown.may_pass
            raise error from None

    def _repair(self, definition: JsonObject, tenants: Sequence[str | None]) -> Flow[None]:
        failed: dict[tuple[str | None, str], str] = {}
        for tenant in tenants or (yield from schema_calls.active_tenants(definition)):
            try:
                reasons = yield from repair_replicas(self._connection, definition["class"], tenant)
                failed |= {(tenant, uuid): reason for uuid, reason in reasons.items()}
            except ReplicasUnknownError:  # a shard that the user made read-only may need no repair
                yield from self._check(definition, [tenant])
        if failed:
            raise ReplicaError(f"{unrepaired(definition['class'], len(failed))}, then apply the schema again", failed)

    def _check(self, definition: JsonObject, tenants: Sequence[str | None]) -> Flow[None]:
        """Raise `ReplicaError` unless the replicas are equal.

        They are equal if they agree on every object that one replica lists, and no replica has more objects than that.
        """
        for tenant in tenants or (yield from schema_calls.active_tenants(definition)):
            access = ObjectAccess(definition, tenant)
            total = yield from MatchesOnAnyReplica(access.name, tenant).count()
            listed = 0
            equal = 0
            after = ""
            while page := (yield from access.next_page(vectors=False)):
                listed += len(page)
                equal += len((yield from consistent_in_page(self._queries, access.name, tenant, [*page], after)))
                after = max(page)
            if not total == listed == equal:
                raise ReplicaError(
                    f"the replicas of {access.name} differ: they agree on {equal:,} of {count_text(total)}. Pause the "
                    "programs that write to it, then apply the schema again"
                )
