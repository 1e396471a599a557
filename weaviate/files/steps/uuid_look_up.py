"""Finds out which objects of an import or an update exist.

A wrong "does not exist" overwrites an object, and a wrong "exists" skips a row. So both answers need evidence from as
many replicas as the consistency level requires, because one replica may have missed writes or deletions:

* An object exists if a query finds it, and reports that these replicas have the same version.
* An object does not exist if the dry run of a batch delete finds it on none of these replicas.
* If the replicas differ, a HEAD request makes the server decide.

A node that is starting rejects queries and dry runs, but answers HEAD with 404:
https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/crud.go#L237-L248
"""

from __future__ import annotations

import logging
from contextlib import suppress
from functools import cached_property, partial
from itertools import compress
from typing import TYPE_CHECKING, Any, TypeVar

from weaviate._core.definitions import replication_factor
from weaviate._server.catalog import check_loaded, is_loading, when_loaded
from weaviate._server.error_texts import EXISTS, has_no_replicas, is_tenant_missing
from weaviate._server.listed_vectors import ListedVectors
from weaviate._server.objects import get_object, head_context
from weaviate._server.patience import Patience, may_pass
from weaviate._server.replicas import ComparisonRefusedError, ReplicasUnknownError, check_level, check_version
from weaviate._server.shard_check import ShardCheck
from weaviate.connect import operations
from weaviate.connect.flow import concurrently
from weaviate.connect.operations import expect
from weaviate.data.expired_objects import ExpiringClass
from weaviate.exceptions import (
    ResponseCannotBeDecodedException,
    UnexpectedStatusCodeException,
    WeaviateBaseError,
    WeaviateGraphQLError,
)

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable, Sequence

    from weaviate._query.stages import QueryApi
    from weaviate.connect.connection import BaseConnection
    from weaviate.connect.flow import Flow
    from weaviate.connect.transport import Response
    from weaviate.files.steps.destination import Destination
    from weaviate.types import JsonObject

T = TypeVar("T")

_UUIDS_PER_DRY_RUN = 1000
_UUIDS_PER_QUERY = 1000
_KEYS_PER_QUERY = 100
_VALUE_FIELDS = {"int": "valueInt", "number": "valueNumber", "date": "valueDate", "boolean": "valueBoolean"}
_REQUESTS_AT_ONCE = 4

_LOG = logging.getLogger("weaviate")

_REPLICAS_HIDDEN = "the key needs read_collections to see if the class has replicas, and delete_data only if it has"


def is_unanswerable(error: WeaviateBaseError) -> bool:
    """Return True if a read failed permanently, but writes may still work.

    This happens if a role or a proxy does not allow the read. Transient errors and 401 don't count.
    """
    answered = ResponseCannotBeDecodedException, UnexpectedStatusCodeException, WeaviateGraphQLError
    return isinstance(error, answered) and getattr(error, "status_code", None) != 401 and not may_pass(error)


class UuidLookUp:
    """Checks which uuids exist in a class, at the consistency level of the writes. Waits for a node that is starting.

    `find` and `read` raise `UnexpectedStatusCodeException` without the permission to read.
    """

    def __init__(self, connection: BaseConnection, level: str | None, patience: Patience | None = None) -> None:
        self.listed_vectors = ListedVectors.of(connection, raises=may_pass)
        self._connection = connection
        self._level = level
        self._patience = patience or Patience(connection, "the import")
        self._may_read = self._may_query = self._may_compare = True
        self._shards: dict[str, ShardCheck] = {}
        self._hidden: set[str] = set()
        """The classes whose definitions the key may not read."""

    def find(
        self, wanted: Iterable[tuple[Destination, Iterable[str]]], *, only_living: bool = False
    ) -> Flow[dict[Destination, set[str]]]:
        """Return the wanted uuids that exist, for each destination (a class and a tenant).

        `only_living` leaves out the expired objects of a typed class.
        """
        found: dict[Destination, set[str]] = {}
        for destination, some in wanted:
            found.setdefault(destination, set()).update(some)
        for destination, uuids in found.items():
            if uuids:
                model = destination.plan.request.given_class if only_living else None
                name, tenant = destination.class_name, destination.tenant
                if destination.plan.is_hidden:
                    self._hidden.add(name)
                found[destination] = yield from self._existing(
                    name,
                    tenant,
                    sorted(uuids),
                    asks_replicas=self._has_replicas(destination),
                    expiring=ExpiringClass.of(self._connection, destination.tenant, self._level, model),
                    shards=self._shards_of(destination),
                )
        return found

    def overlooked(self, destination: Destination, uuids: list[str]) -> Flow[set[str]]:
        """Return the uuids that exist although a query has not found them, on another replica or in a lost shard."""
        name, tenant = destination.class_name, destination.tenant
        asks_replicas = self._has_replicas(destination)
        return self._overlooked(name, tenant, uuids, asks_replicas=asks_replicas, shards=self._shards_of(destination))

    def level_for(self, destination: Destination) -> str | None:
        """Return the consistency level at which a query must compare replicas, or None if one replica is enough."""
        return (self._level or "QUORUM") if self._has_replicas(destination) else None

    def retry(self, read: Callable[[], Flow[T]], destination: Destination) -> Flow[T]:
        """Run a read of the class, and repeat it after transient errors, as the lookups do."""
        return self._patience.retry_flow(read, destination.class_name)

    def _shards_of(self, destination: Destination) -> ShardCheck:
        name = destination.class_name
        shards = ShardCheck(self._connection, name, destination.tenant, destination.plan.definition or {})
        return self._shards.setdefault(name, shards)

    def finds_in_bulk(self, destination: Destination, uuid: str) -> Flow[bool]:
        """Return True if many uuids can be looked up in one request, and False if each needs its own request.

        This tries the bulk requests with `uuid`.
        """
        name = destination.class_name
        tenant = destination.tenant
        apis = self._connection.apis
        if not (apis.has_graphql or apis.allows_messages):
            return False
        try:
            yield from self._patience.retry_flow(partial(self._queries.among, name, tenant, [uuid]), name)
            if self._has_replicas(destination):
                yield from self._patience.retry_flow(partial(self._dry_run, name, tenant, [uuid]), name)
        except WeaviateBaseError as error:
            if may_pass(error):
                raise
            return False
        return True

    def read(self, destination: Destination, uuid: str) -> Flow[JsonObject | None]:
        """Return an object, or None if it does not exist."""
        return self._read(destination.class_name, destination.tenant, uuid)

    def with_keys(self, destination: Destination, name: str, data_type: str, keys: Sequence[Any]) -> Flow[JsonObject]:
        """Return the values of the property `name` by uuid, for objects that have one of the keys, or its words.

        The answer comes from one replica. It lacks the keys for which the query failed, as it does without an index.
        """
        from weaviate._query.conditions import combined, condition

        found: JsonObject = {}
        field = _VALUE_FIELDS.get(data_type, "valueText")
        for start in range(0, len(keys), _KEYS_PER_QUERY):
            equal = [condition(name, "Equal", **{field: key}) for key in keys[start : start + _KEYS_PER_QUERY]]
            where = combined("Or", *equal)
            find = partial(self._queries.find, destination.class_name, destination.tenant, where, _UUIDS_PER_QUERY)
            with suppress(TypeError, ValueError, UnexpectedStatusCodeException, WeaviateGraphQLError):
                rows = yield from self._patience.retry_flow(partial(find, [name]), destination.class_name)
                found |= {uuid: row[name] for uuid, row in rows.items()}
        return found

    def living_targets(
        self, destination: Destination, uuids: Sequence[str], names: Sequence[str]
    ) -> Flow[dict[str, dict[str, list[str]]]]:
        """Return for each object the uuids of the existing objects that it refers to in the properties `names`.

        The answer comes from one replica. It lacks the objects for which the query failed.
        """
        from weaviate._query.conditions import by_uuids

        apis = self._connection.apis
        if not (self._may_query and (apis.has_graphql or apis.allows_messages)):
            return {}
        selected = [_selection(name, destination.reader.references[name]) for name in names]
        rows: dict[str, JsonObject] = {}
        with suppress(ResponseCannotBeDecodedException, UnexpectedStatusCodeException, WeaviateGraphQLError):
            for start in range(0, len(uuids), _UUIDS_PER_QUERY):
                some = uuids[start : start + _UUIDS_PER_QUERY]
                rows |= yield from self._queries.find(
                    destination.class_name, destination.tenant, by_uuids(some), len(some), selected
                )
        return {uuid: {name: _uuids_in(row, name) for name in names} for uuid, row in rows.items()}

    def _read(self, name: str, tenant: str | None, uuid: str) -> Flow[JsonObject | None]:
        get = partial(get_object, uuid, name, consistency_level=self._level, tenant=tenant)
        return self._patience.retry_flow(lambda: when_loaded(name, get()), name)

    def exists_after_all(self, name: str, tenant: str | None, uuid: str) -> Flow[bool]:
        """Double-check an object that an earlier request reported as missing. Return True if it does exist.

        The earlier request used the consistency level of the writes, so it is only wrong if it reached a node that was
        starting. If the object can't be read, for example without the permission, and no node is starting, the result
        is False.
        """
        try:
            if self._may_read:
                found = yield from self._existing(name, tenant, [uuid], asks_replicas=False)
                if found:
                    # One replica may have missed a delete.
                    return bool((yield from self._read(name, tenant, uuid)))
        except WeaviateBaseError as error:
            if getattr(error, "status_code", None) == 403:
                self._may_read = False
            elif not is_unanswerable(error) or (yield from is_loading(name)):
                raise
        return False

    def _has_replicas(self, destination: Destination) -> bool:
        """Return True if a write may need more than one replica. The server's default consistency level is QUORUM."""
        definition = destination.plan.definition
        return self._level != "ONE" and (definition is None or replication_factor(definition) > 1)

    def _existing(
        self,
        name: str,
        tenant: str | None,
        uuids: list[str],
        *,
        asks_replicas: bool,
        expiring: ExpiringClass | None = None,
        shards: ShardCheck | None = None,
    ) -> Flow[set[str]]:
        """Return the uuids that exist. Uses a query, and falls back to HEAD requests.

        With `asks_replicas`, the answer holds at the consistency level. Otherwise it may come from one replica.
        """
        apis = self._connection.apis
        found = None
        try:
            if self._may_query and (apis.has_graphql or apis.allows_messages):
                dates = (yield from expiring.dates()) if expiring else []
                among = self._agreed if asks_replicas else self._queries.among
                query = partial(among, name, tenant, uuids, selected=dates)
                found = yield from self._patience.retry_flow(query, name)
        except (ResponseCannotBeDecodedException, UnexpectedStatusCodeException, WeaviateGraphQLError) as error:
            if is_tenant_missing(str(error)):  # the first objects may create it
                return set()
            self._may_query = getattr(error, "status_code", None) != 403
        if found is None:
            found = set[str]()
            stored = yield from self._one_by_one(name, tenant, uuids)
        else:
            rest = [uuid for uuid in uuids if uuid not in found]
            stored = yield from self._overlooked(name, tenant, rest, asks_replicas=asks_replicas, shards=shards)
        if expiring and stored:
            stored = yield from self._patience.retry_flow(partial(self._living, expiring, name, sorted(stored)), name)
        return found | stored

    def _overlooked(
        self, name: str, tenant: str | None, uuids: list[str], *, asks_replicas: bool, shards: ShardCheck | None
    ) -> Flow[set[str]]:
        verdict = (yield from self._patience.retry_flow(shards.check, name)) if uuids and shards else "present"
        if verdict == "late":
            return (yield from self._existing(name, tenant, uuids, asks_replicas=False, shards=shards))
        if verdict == "away":
            return (yield from self._patience.retry_flow(partial(self._decide, name, tenant, {*uuids}), name))
        return (yield from self._stored_on_replicas(name, tenant, uuids if asks_replicas else []))

    def _living(self, expiring: ExpiringClass, name: str, uuids: list[str]) -> Flow[set[str]]:
        """Read stored objects, and return the uuids of those that have not expired."""
        flows = [when_loaded(name, expiring.has(uuid)) for uuid in uuids]
        return set(compress(uuids, (yield from concurrently(flows, _REQUESTS_AT_ONCE))))

    def _stored_on_replicas(self, name: str, tenant: str | None, uuids: list[str]) -> Flow[set[str]]:
        """Return the uuids that are stored at the consistency level, of those that a query has not found."""
        found = set[str]()
        for start in range(0, len(uuids), _UUIDS_PER_DRY_RUN):
            some = uuids[start : start + _UUIDS_PER_DRY_RUN]
            on_replicas = yield from self._on_replicas(name, tenant, some)
            if on_replicas is None:
                found |= yield from self._one_by_one(name, tenant, some)
            elif on_replicas:
                found |= yield from self._patience.retry_flow(partial(self._decide, name, tenant, on_replicas), name)
        return found

    def _decide(self, name: str, tenant: str | None, uuids: set[str]) -> Flow[set[str]]:
        """Return the uuids that exist, of objects about which the replicas differ, or whose shard may be down."""
        try:
            return (yield from self._by_heads(name, tenant, sorted(uuids)))
        except UnexpectedStatusCodeException as error:
            if error.status_code != 500:
                raise
            # The response to HEAD has no text. Its usual cause is a replica that has just stopped.
            raise ReplicasUnknownError(f"too few replicas of {name} answer: {error}", may_pass=True) from None

    def _agreed(
        self, name: str, tenant: str | None, uuids: Sequence[str], *, selected: Sequence[str]
    ) -> Flow[set[str]]:
        """Return the uuids that a query finds, except those of objects that differ between the replicas."""
        try:
            found = yield from self._queries.consistency_of(name, tenant, uuids, self._level or "QUORUM", selected)
        except WeaviateGraphQLError as error:
            if not has_no_replicas(str(error)):  # without its definition, any class may have replicas
                raise
            return (yield from self._queries.among(name, tenant, uuids, selected=selected))
        return {uuid for uuid, is_consistent in found.items() if is_consistent is not False}

    def _on_replicas(self, name: str, tenant: str | None, uuids: list[str]) -> Flow[set[str] | None]:
        """Return the uuids that any replica has, of those that the level asks. None if a dry run can't tell."""
        try:
            with suppress(WeaviateGraphQLError, UnexpectedStatusCodeException):
                if self._may_compare:
                    return (yield from self._patience.retry_flow(partial(self._dry_run, name, tenant, uuids), name))
        except ComparisonRefusedError as refusal:
            self._may_compare = False
            _LOG.warning(
                "Each new row of %s is looked up alone, which is slow, unless the consistency level is ONE: %s",
                name,
                _REPLICAS_HIDDEN if name in self._hidden else refusal.message,
            )
        return None

    def _dry_run(self, name: str, tenant: str | None, uuids: list[str]) -> Flow[set[str] | None]:
        """Return the uuids that the dry run of a batch delete matches, or None if a read-only shard hides them."""
        from weaviate._query.conditions import by_uuids
        from weaviate.data.reconciliation import matches_on_replicas

        check_version(name, self._connection.server_version)
        level = self._level or "QUORUM"
        found = set[str]()
        matches = matches_on_replicas(self._connection, name, tenant, by_uuids(uuids), level)
        while (part := (yield from matches.next_part())) is not None:
            if part.total and not all(part.uuids):  # a shard is read-only
                return None
            found.update(part.uuids)
        yield from check_level(name, tenant, level)  # a dry run leaves out replicas that don't answer
        return found.intersection(uuids)

    def _one_by_one(self, name: str, tenant: str | None, uuids: list[str]) -> Flow[set[str]]:
        """Return the uuids that exist, using one HEAD request for each. Retries transient errors."""
        return self._patience.retry_flow(partial(self._by_heads, name, tenant, uuids), name)

    def _by_heads(self, name: str, tenant: str | None, uuids: list[str]) -> Flow[set[str]]:
        """Return the uuids that HEAD requests find. Missing uuids are checked again if the class was still loading."""
        first = yield from self._head(name, tenant, uuids[0])
        if first.status_code == 422:  # there is no such tenant yet
            return set()
        missing = {uuids[0]: first} if first.status_code == 404 else {}
        missing |= yield from self._missing(name, tenant, uuids[1:])
        if missing:
            must_ask_again = yield from check_loaded(name, next(iter(missing.values())))
            if must_ask_again:
                missing = yield from self._missing(name, tenant, list(missing))
        return {*uuids} - missing.keys()

    def _missing(self, name: str, tenant: str | None, uuids: Sequence[str]) -> Flow[dict[str, Response]]:
        """Send a HEAD request for each uuid, and return the responses for the objects that were not found, by uuid."""
        flows = [self._head(name, tenant, uuid) for uuid in uuids]
        responses = (yield from concurrently(flows, _REQUESTS_AT_ONCE)) if flows else []
        return {uuid: each for uuid, each in zip(uuids, responses, strict=True) if each.status_code not in EXISTS}

    def _head(self, name: str, tenant: str | None, uuid: str) -> Flow[Response]:
        response = yield operations.objects_class_head.build(name, uuid, consistency_level=self._level, tenant=tenant)
        return expect(response, head_context(f"Look for object {uuid}", response), *EXISTS, 404, 422)

    @cached_property
    def _queries(self) -> QueryApi:
        from weaviate._query.stages import QueryApi  # other imports need no graphql-core

        return QueryApi(self._connection)


def _selection(name: str, classes: Iterable[str]) -> str:
    """Return the GraphQL that selects the uuids of the targets of a reference property."""
    fragments = " ".join(f"... on {each} {{ _additional {{ id }} }}" for each in classes)
    return f"{name} {{ {fragments} }}"


def _uuids_in(row: JsonObject, name: str) -> list[str]:
    targets: list[JsonObject] = row.get(name) or []
    return [target["_additional"]["id"] for target in targets]
