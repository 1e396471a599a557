"""Finds out which objects of an import or an update exist.

A wrong "does not exist" overwrites an object, and a wrong "exists" skips a row. So both answers need evidence from as
many replicas as the consistency level requires, because one replica may have missed writes or deletions:

* An object exists if a query finds it, and reports that these replicas have the same version.
* An object does not exist if the dry run of a batch delete finds it on none of these replicas.
* If the replicas differ, a HEAD request makes the server decide.

A node that is starting rejects queries and dry runs, but answers HEAD with 404:
https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/crud.go#L237-L248

Cost: in a replicated class, a lookup of uuids takes two more requests for every 1,000 new rows. Without the permission
`delete_data`, it takes two requests for each new row. If the replicas differ about an object, one more request makes
the server decide whether the object exists.
"""

from __future__ import annotations

import logging
from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from functools import cached_property, partial
from itertools import compress
from typing import TYPE_CHECKING, NamedTuple

from weaviate._core.arguments import batched
from weaviate._core.definitions import ABOUT, replication_factor
from weaviate._objects.expired_objects import ExpiringClass
from weaviate._server.catalog import check_loaded, is_loading, when_loaded
from weaviate._server.error_texts import EXISTS, has_no_replicas, is_tenant_missing
from weaviate._server.listed_vectors import ListedVectors
from weaviate._server.objects import Pager, get_object, head_context
from weaviate._server.patience import Patience, may_pass
from weaviate._server.replicas import ComparisonRefusedError, ReplicasUnknownError, check_level, check_version
from weaviate._server.shard_check import ShardCheck
from weaviate.connect import operations
from weaviate.connect.connection import BaseConnection
from weaviate.connect.flow import Flow, concurrently
from weaviate.connect.operations import expect
from weaviate.connect.transport import Response
from weaviate.exceptions import (
    ResponseCannotBeDecodedException,
    UnexpectedStatusCodeException,
    WeaviateBaseError,
    WeaviateGraphQLError,
)
from weaviate.files.steps.destination import Destination
from weaviate.types import JsonObject

if TYPE_CHECKING:
    from weaviate._query.query_api import QueryApi

_UUIDS_PER_QUERY = 1000
_KEYS_PER_QUERY = 100
_VALUE_FIELDS = {"int": "valueInt", "number": "valueNumber", "date": "valueDate", "boolean": "valueBoolean"}
_REQUESTS_AT_ONCE = 4
_PAGE_SIZE = 500
_ANSWERED = ResponseCannotBeDecodedException, UnexpectedStatusCodeException, WeaviateGraphQLError

_LOG = logging.getLogger("weaviate")

_REPLICAS_HIDDEN = "the key needs read_collections to see if the class has replicas, and delete_data only if it has"


def is_unanswerable(error: WeaviateBaseError) -> bool:
    """Return True if a read failed permanently, but writes may still work.

    This happens if a role or a proxy does not allow the read. Transient errors and 401 don't count.
    """
    return isinstance(error, _ANSWERED) and getattr(error, "status_code", None) != 401 and not may_pass(error)


class _Place(NamedTuple):
    """A class and a tenant. With `asks_replicas`, answers hold at the consistency level, and else for one replica."""

    name: str
    tenant: str | None
    asks_replicas: bool = False
    shards: ShardCheck | None = None


class UuidLookUp:
    """Checks which uuids exist in a class, at the consistency level of the writes. Waits for a node that is starting.

    `find` and `read` raise `UnexpectedStatusCodeException` without the permission to read.
    """

    def __init__(self, connection: BaseConnection, level: str | None, patience: Patience | None = None) -> None:
        self._listed_vectors = ListedVectors.of(connection, raises=may_pass)
        self._connection = connection
        self._level = level
        self.retry = (patience or Patience(connection, "the import")).retry_flow
        """Runs a read of a class, and repeats it after transient errors."""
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
                if destination.plan.is_hidden:
                    self._hidden.add(destination.class_name)
                expiring = ExpiringClass.of(self._connection, destination.tenant, self._level, model)
                found[destination] = yield from self._existing(self._place_of(destination), sorted(uuids), expiring)
        return found

    def overlooked(self, destination: Destination, uuids: list[str]) -> Flow[set[str]]:
        """Return the uuids that exist although a query has not found them, on another replica or in a lost shard."""
        return self._overlooked(self._place_of(destination), uuids)

    def level_for(self, destination: Destination) -> str | None:
        """Return the consistency level at which a query must compare replicas, or None if one replica is enough."""
        definition = destination.plan.definition
        has_replicas = definition is None or replication_factor(definition) > 1
        return (self._level or "QUORUM") if has_replicas and self._level != "ONE" else None

    def _place_of(self, destination: Destination) -> _Place:
        name, tenant = destination.class_name, destination.tenant
        shards = ShardCheck(self._connection, name, tenant, destination.plan.definition or {})
        return _Place(name, tenant, bool(self.level_for(destination)), self._shards.setdefault(name, shards))

    def finds_in_bulk(self, destination: Destination, uuid: str) -> Flow[bool]:
        """Return True if many uuids can be looked up in one request, and False if each needs its own request.

        This tries the bulk requests with `uuid`.
        """
        name, tenant = destination.class_name, destination.tenant
        if not self._has_queries:
            return False
        try:
            yield from self.retry(partial(self._queries.among, name, tenant, [uuid]), name)
            if self.level_for(destination):
                yield from self.retry(partial(self._dry_run, name, tenant, [uuid]), name)
        except WeaviateBaseError as error:
            if may_pass(error):
                raise
            return False
        return True

    def read(self, name: str, tenant: str | None, uuid: str, include: str | None = None) -> Flow[JsonObject | None]:
        """Return an object, or None if it does not exist."""
        get = partial(get_object, uuid, name, include=include, consistency_level=self._level, tenant=tenant)
        return self.retry(lambda: when_loaded(name, get()), name)

    def read_each(
        self,
        destination: Destination,
        uuids: Sequence[str],
        at_once: int = _REQUESTS_AT_ONCE,
        include: str | None = None,
    ) -> Flow[dict[str, JsonObject | None]]:
        """Do as `read` for several objects, and return them by uuid."""
        flows = [self.read(destination.class_name, destination.tenant, uuid, include) for uuid in uuids]
        return dict(zip(uuids, (yield from concurrently(flows, at_once)), strict=True)) if flows else {}

    def listed(
        self, destination: Destination, uuids: Iterable[str], include: str | None
    ) -> Flow[dict[str, JsonObject]]:
        """Return the objects that the lists of the REST API show, by uuid. They come from one replica."""
        pager = Pager(destination.class_name, destination.tenant, _PAGE_SIZE, vectors=self._listed_vectors)
        return {item["id"]: item for item in (yield from pager.listed(sorted(set(uuids)), include))}

    def with_keys(
        self, destination: Destination, types: Mapping[str, str], keys: Iterable[JsonObject]
    ) -> Flow[dict[str, JsonObject] | None]:
        """Return the objects that have one of the keys, or its words. `types` has the data types of its properties.

        The answer comes from one replica. It is None if a query reaches its limit, or fails as it does for a stopword.
        """
        from weaviate._query.conditions import combined, condition

        found: dict[str, JsonObject] = {}
        fields = {name: _VALUE_FIELDS.get(data_type, "valueText") for name, data_type in types.items()}
        find = partial(self._queries.find, destination.class_name, destination.tenant)
        for some in batched(keys, _KEYS_PER_QUERY):
            equal = ([condition(name, "Equal", **{fields[name]: key[name]}) for name in fields] for key in some)
            where = combined("Or", *(combined("And", *parts) if parts[1:] else parts[0] for parts in equal))
            try:
                rows = yield from self.retry(partial(find, where, _UUIDS_PER_QUERY, [*fields]), destination.class_name)
            except (TypeError, ValueError, *_ANSWERED):
                return None
            if len(rows) == _UUIDS_PER_QUERY:
                return None
            found |= rows
        return found

    def living_targets(
        self, destination: Destination, uuids: Sequence[str], names: Sequence[str]
    ) -> Flow[dict[str, dict[str, list[str]]]]:
        """Return for each object the uuids of the existing objects that it refers to in the properties `names`.

        The answer comes from one replica. It lacks the objects for which the query failed.
        """
        from weaviate._query.all_properties import selection_of
        from weaviate._query.conditions import by_uuids

        if not (self._may_query and self._has_queries):
            return {}
        selected = [selection_of(destination.plan.properties[name]) for name in names]
        rows: dict[str, JsonObject] = {}
        with suppress(*_ANSWERED):
            for some in batched(uuids, _UUIDS_PER_QUERY):
                rows |= yield from self._queries.find(
                    destination.class_name, destination.tenant, by_uuids(some), len(some), selected
                )
        return {
            uuid: {name: [it[ABOUT]["id"] for it in row.get(name) or ()] for name in names}
            for uuid, row in rows.items()
        }

    def exists_after_all(self, name: str, tenant: str | None, uuid: str) -> Flow[bool]:
        """Double-check an object that an earlier request reported as missing. Return True if it does exist.

        The earlier request used the consistency level of the writes, so it is only wrong if it reached a node that was
        starting. If the object can't be read, for example without the permission, and no node is starting, the result
        is False.
        """
        try:
            if self._may_read and (yield from self._existing(_Place(name, tenant), [uuid])):
                return bool((yield from self.read(name, tenant, uuid)))  # one replica may have missed a delete
        except WeaviateBaseError as error:
            if getattr(error, "status_code", None) == 403:
                self._may_read = False
            elif not is_unanswerable(error) or (yield from is_loading(name)):
                raise
        return False

    def _existing(self, place: _Place, uuids: list[str], expiring: ExpiringClass | None = None) -> Flow[set[str]]:
        """Return the uuids that exist. Uses a query, and falls back to HEAD requests."""
        name, tenant, asks_replicas, _ = place
        found = None
        try:
            if self._may_query and self._has_queries:
                dates = (yield from expiring.dates()) if expiring else []
                among = self._agreed if asks_replicas else self._queries.among
                query = partial(among, name, tenant, uuids, selected=dates)
                found = yield from self.retry(query, name)
        except _ANSWERED as error:
            if is_tenant_missing(str(error)):  # the first objects may create it
                return set()
            self._may_query = getattr(error, "status_code", None) != 403
        if found is None:
            found = set[str]()
            stored = yield from self.retry(partial(self._by_heads, name, tenant, uuids), name)
        else:
            stored = yield from self._overlooked(place, [uuid for uuid in uuids if uuid not in found])
        if expiring and stored:
            stored = yield from self.retry(partial(self._living, expiring, name, sorted(stored)), name)
        return found | stored

    def _overlooked(self, place: _Place, uuids: list[str]) -> Flow[set[str]]:
        name, tenant, asks_replicas, shards = place
        verdict = (yield from self.retry(shards.check, name)) if uuids and shards else "present"
        if verdict == "late":
            return (yield from self._existing(place._replace(asks_replicas=False), uuids))
        if verdict == "away":
            return (yield from self.retry(partial(self._decide, name, tenant, {*uuids}), name))
        return (yield from self._stored_on_replicas(name, tenant, uuids if asks_replicas else []))

    def _living(self, expiring: ExpiringClass, name: str, uuids: list[str]) -> Flow[set[str]]:
        """Read stored objects, and return the uuids of those that have not expired."""
        flows = [when_loaded(name, expiring.has(uuid)) for uuid in uuids]
        return set(compress(uuids, (yield from concurrently(flows, _REQUESTS_AT_ONCE))))

    def _stored_on_replicas(self, name: str, tenant: str | None, uuids: list[str]) -> Flow[set[str]]:
        """Return the uuids that are stored at the consistency level, of those that a query has not found."""
        found = set[str]()
        for some in batched(uuids, _UUIDS_PER_QUERY):
            on_replicas = yield from self._on_replicas(name, tenant, some)
            if on_replicas is None:
                found |= yield from self.retry(partial(self._by_heads, name, tenant, some), name)
            elif on_replicas:
                found |= yield from self.retry(partial(self._decide, name, tenant, on_replicas), name)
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
                    return (yield from self.retry(partial(self._dry_run, name, tenant, uuids), name))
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
        from weaviate._scan.reconciliation import matches_on_replicas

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

    @property
    def _has_queries(self) -> bool:
        return self._connection.apis.has_graphql or self._connection.apis.allows_messages

    @cached_property
    def _queries(self) -> QueryApi:
        from weaviate._query.query_api import QueryApi  # other imports need no graphql-core

        return QueryApi(self._connection)
