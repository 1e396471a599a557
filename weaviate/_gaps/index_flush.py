"""Make the server write the logs of its vector and geo indexes to disk, at the end of a job.

A batch flushes them before it fills them, so a crash loses the last vectors of acknowledged writes:
https://github.com/weaviate/weaviate/blob/v1.41.3/adapters/repos/db/shard_write_batch_objects.go#L113-L123

The dry run of a batch delete flushes them too, on each replica of the shards that it reaches. Older servers send it to
all shards, so its filter matches nothing. Newer ones leave out the shards without a match, and those beyond their limit
of matches. No API tells the shard of a uuid. So with several shards, the filters name every uuid that the job has
written, in pages within that limit. That takes one request for each 1,000 objects.

Such a filter would delete objects if a proxy dropped `dryRun`. It is sent only after the server has confirmed that flag
for a filter that matches nothing. Otherwise the job logs a warning, and saves nothing.

A flush can't save what a crash before it has lost, and a restart between two requests fails none of them. So a job that
has lasted as long as a restart also calls `find_lost_vectors`, after its flush.
"""

import logging
from collections.abc import Collection, Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from itertools import islice

from weaviate._core.arguments import batched
from weaviate._core.definitions import has_several_shards, section
from weaviate._core.server_faults import FLUSH_NEEDS_MATCH
from weaviate._gaps.index_gaps import CHECK_ERRORS, IndexGaps, checks_indexes, log_gaps
from weaviate._server.catalog import Catalog
from weaviate._server.own_permissions import may_delete, recent_permissions
from weaviate._server.patience import may_pass
from weaviate._server.schema_calls import list_tenants, read_class, tenant_status
from weaviate.connect import operations
from weaviate.connect.base_connection import BaseConnection
from weaviate.connect.flow import Flow, concurrently
from weaviate.connect.operations import decode_object
from weaviate.connect.retry import RetryPolicy
from weaviate.exceptions import WeaviateBaseError, WeaviateConnectionError
from weaviate.types import JsonObject

_RESTART_SECONDS = 0.5
"""The least time in which a server can restart. 1.41.3 needs about this much CPU time, and waits for no timer."""

_TENANTS_AT_ONCE = 32
_PAGES_AT_ONCE = 4
_PAGE_SIZE = 1000
_SECONDS_AFTER_ERROR = 5.0

_CONFIRMED_LIMIT = ("limit of a confirmed dry run",)
_NOT_FLUSHED = "The vector indexes of %s were not flushed: %s"
_NOT_CHECKED = "The vector indexes of %s were not checked: %s"
_LOG = logging.getLogger("weaviate")


class LostDryRunError(WeaviateBaseError):
    """A dry run has really deleted its matches, because a proxy dropped the flag `dryRun`."""


def flush_indexes(
    connection: BaseConnection,
    name: str,
    written: Mapping[str | None, Collection[str]],
    level: str | None = None,
    definition: JsonObject | None = None,
) -> Flow[None]:
    """Make the server write the vector indexes to disk, in the shards that have the `written` uuids of each tenant.

    The flush is a dry run of a batch delete, so it is skipped if the API key or a proxy allows no delete. Raises only
    for a temporary failure, and `LostDryRunError`.

    `name` must not be an alias, because permissions name classes. `definition` is the class as the server has it, and
    saves its lookup.
    """
    if not (any(written.values()) and checks_indexes(connection)):
        return
    try:
        permissions = yield from recent_permissions(connection)
        allowed = [tenant for tenant, uuids in written.items() if uuids and may_delete(permissions, name, tenant)]
        if tenants := (yield from _still_active(name, allowed, connection.apis.release)):
            yield from _Flush(connection, name, level).run({tenant: written[tenant] for tenant in tenants}, definition)
    except WeaviateBaseError as error:
        if may_pass(error) or isinstance(error, LostDryRunError):
            raise
        _LOG.info(_NOT_FLUSHED, name, error)


def prepare_flush(connection: BaseConnection, name: str, tenant: str | None, level: str | None) -> Flow[None]:
    """Send the lookups of a flush ahead of the job's last write. Their answers are cached for the flush."""
    with suppress(WeaviateBaseError):  # the flush meets the error again
        permissions = yield from recent_permissions(connection)
        if FLUSH_NEEDS_MATCH.is_in(connection.apis.release) and may_delete(permissions, name, tenant):
            yield from _Flush(connection, name, level).confirmed_limit(tenant)


def try_to_flush(
    connection: BaseConnection,
    name: str,
    written: Mapping[str | None, Collection[str]],
    level: str | None = None,
    definition: JsonObject | None = None,
) -> Flow[bool]:
    """Call `flush_indexes`, and return False instead of raising for a temporary failure.

    Use this only in a job that deletes nothing afterward.
    """
    try:
        yield from flush_indexes(connection, name, written, level, definition)
    except WeaviateBaseError as error:
        if isinstance(error, LostDryRunError):
            raise
        _LOG.info(_NOT_FLUSHED, name, error)
        return False
    return True


def find_lost_vectors(
    connection: BaseConnection,
    started: float,
    name: str,
    written: Mapping[str | None, Collection[str]],
    definition: JsonObject | None = None,
    *,
    checks_links: bool = False,
) -> Flow[dict[str | None, list[str]]]:
    """Return by tenant the `written` uuids that an index lacks, in case the server has restarted unnoticed.

    Nothing is checked if too little time for a restart has passed since `started`, a time of the connection's clock.
    There is no sign of a crash, so the check does not wait for queued vectors, and its failure is only logged.

    With `checks_links`, objects without links in an hnsw graph are logged. They are not returned, because a graph can
    have some without a crash.
    """
    if connection.clock() - started < _RESTART_SECONDS or not (any(written.values()) and checks_indexes(connection)):
        return {}
    try:
        definition = definition or (yield from read_class(name))
        tenants = yield from _still_active(name, [each for each in written if written[each]], connection.apis.release)
    except WeaviateBaseError as error:
        _LOG.info(_NOT_CHECKED, name, error)
        return {}

    def find(tenant: str | None) -> Flow[list[str]]:
        gaps = IndexGaps(connection, name, tenant, "import", definition=definition)
        uuids = written[tenant]
        try:
            if not (yield from gaps.looks_whole(uuids)) and (missing := (yield from gaps.find(uuids))):
                return missing
            if checks_links and (unlinked := (yield from gaps.without_links(uuids))):
                log_gaps(name, tenant, f"Its graph has no link to {unlinked[0]}, as can happen after a crash")
        except CHECK_ERRORS as error:
            _LOG.info(_NOT_CHECKED, name, error)
        return []

    lost = yield from concurrently([find(tenant) for tenant in tenants], _PAGES_AT_ONCE)
    return {tenant: uuids for tenant, uuids in zip(tenants, lost, strict=True) if uuids}


def flush_after_error(connection: BaseConnection, error: BaseException, outages: int, flush: Flow[None]) -> Flow[None]:
    """Run the `flush` of a job that ends with `error`, and give up at the first failure. The caller raises `error`.

    Nothing is sent after Ctrl-C or a cancellation, or if the job has lost its server. `outages` is the count at the
    job's start: a connection error can also come from the job's source. Run this on a `hurried_connection`.
    """
    is_away = isinstance(error, WeaviateConnectionError) and connection.outages.count != outages
    if is_away or not isinstance(error, Exception):
        return
    try:
        yield from flush
    except LostDryRunError as loss:
        error.add_note(str(loss))
    except Exception as failure:  # noqa: BLE001 - it must not hide `error`
        _LOG.info(_NOT_FLUSHED, "a failed job", failure)


def hurried_connection[ConnectionT: BaseConnection](connection: ConnectionT) -> ConnectionT:
    """Return a connection without retries and with short timeouts, so that a flush does not hold an error back."""
    given = connection.timeouts
    connect, read = min(given.connect, _SECONDS_AFTER_ERROR), min(given.read, _SECONDS_AFTER_ERROR)
    return connection.with_options(timeouts=replace(given, connect=connect, read=read), retry=RetryPolicy(None))


def _still_active(name: str, tenants: list[str | None], release: tuple[int, ...]) -> Flow[list[str | None]]:
    """Return the tenants that are still active.

    Deactivating a tenant has flushed its indexes, and a request could activate it again.
    """
    if not any(tenants):
        return tenants
    if len(tenants) == 1:
        try:
            status = yield from tenant_status(name, tenants[0] or "", release)
        except WeaviateBaseError as error:
            if may_pass(error):
                raise
            return tenants  # a key that may only write to its tenant needs the flush too
        return tenants if status in {"HOT", None} else []
    statuses = yield from list_tenants(name)
    return [tenant for tenant in tenants if statuses.get(tenant or "", "HOT") == "HOT"]


class _Flush:
    """Flushes the vector indexes of one class, by dry runs of a batch delete."""

    def __init__(self, connection: BaseConnection, name: str, level: str | None) -> None:
        self._apis = connection.apis
        self._catalog = Catalog.of(connection)
        self._name = name
        self._level = level

    def run(self, written: Mapping[str | None, Collection[str]], definition: JsonObject | None) -> Flow[None]:
        first, *others = written
        if not FLUSH_NEEDS_MATCH.is_in(self._apis.release):
            yield from self._dry_run(first, ())  # a proxy that refuses deletes sees only one
            yield from concurrently([self._dry_run(tenant, ()) for tenant in others], _TENANTS_AT_ONCE)
            return
        limit = yield from self.confirmed_limit(first)
        if limit is None:
            _LOG.warning(_NOT_FLUSHED, self._name, "a proxy drops dryRun from a batch delete, so dry runs delete")
            return
        size = min(limit, _PAGE_SIZE)
        if first is None and has_several_shards(definition or (yield from read_class(self._name))):
            for pages in batched(batched(written[None], size), _PAGES_AT_ONCE):
                yield from concurrently([self._matches(None, page) for page in pages], _PAGES_AT_ONCE)
        else:
            flushes = [self._reach_one_shard(tenant, uuids, size) for tenant, uuids in written.items()]
            yield from concurrently(flushes, _TENANTS_AT_ONCE)

    def confirmed_limit(self, tenant: str | None) -> Flow[int | None]:
        """Check that the flag `dryRun` reaches the server, and return the server's limit of matches for a batch delete.

        Return None if a proxy drops the flag. The check uses a filter that matches nothing, and a success is cached.
        """
        known = self._catalog.recall(_CONFIRMED_LIMIT)
        if known.is_current:
            limit: int = known.value
            return limit
        reply = yield from self._dry_run(tenant, ())
        if reply.get("dryRun") is not True:
            return None
        limit = max(section(reply, "results").get("limit") or 1, 1)
        self._catalog.keep(_CONFIRMED_LIMIT, limit)
        return limit

    def _reach_one_shard(self, tenant: str | None, uuids: Iterable[str], size: int) -> Flow[None]:
        """Flush a single shard, by a dry run that matches one of the `uuids`.

        The first request names one object. The others are tried only if it is missing, because its row has failed or it
        was deleted.
        """
        rest = iter(uuids)
        page = list(islice(rest, 1))
        while page and not (yield from self._matches(tenant, page)):
            page = list(islice(rest, size))

    def _matches(self, tenant: str | None, uuids: Sequence[str]) -> Flow[int]:
        reply = yield from self._dry_run(tenant, uuids)
        if reply.get("dryRun") is not True:
            self._catalog.forget(_CONFIRMED_LIMIT)
            raise LostDryRunError(
                f"Objects of {self._name} may be deleted, such as {uuids[0]}, because a proxy has begun to drop dryRun "
                "from a batch delete. Correct the proxy, and write the objects again"
            )
        matches: int = section(reply, "results").get("matches") or 0
        return matches

    def _dry_run(self, tenant: str | None, uuids: Sequence[str]) -> Flow[JsonObject]:
        from weaviate._query.conditions import condition, no_object  # an import without a flush needs no graphql-core

        # One spelling is enough, because a job's own write has indexed each uuid in lower case.
        where = condition("_id", "ContainsAny", valueTextArray=list(uuids)) if uuids else no_object()
        body = {"dryRun": True, "output": "minimal", "match": {"class": self._name, "where": where}}
        delete = operations.batch_objects_delete.build(body=body, consistency_level=self._level, tenant=tenant)
        return decode_object((yield delete), "Flush the indexes")
