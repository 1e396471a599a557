"""Reads some values of many stored objects, by one query. A list of the REST API can take a request for each."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from functools import partial
from typing import TYPE_CHECKING, Any, NamedTuple

from weaviate._core.arguments import beacon_of
from weaviate._core.definitions import (
    ABOUT,
    data_type_of,
    is_reference,
    omit,
    properties_by_name,
    reference_targets,
    section,
    vectors_by_name,
    without_dropped_vectors,
)
from weaviate._core.objects import without_nulls
from weaviate._objects.arrow_columns import ArrowColumns
from weaviate._objects.object_messages import search_objects
from weaviate._query.all_properties import selection_of
from weaviate._query.query_api import QueryApi
from weaviate.connect.flow import Flow, concurrently
from weaviate.connect.message_api import RefusedCall
from weaviate.exceptions import WeaviateBaseError
from weaviate.files.rows import in_pages
from weaviate.files.steps.job_context import JobContext
from weaviate.files.steps.uuid_look_up import is_unanswerable
from weaviate.gql.get import GetQuery
from weaviate.search.filters import uuid_filter
from weaviate.types import JsonObject

if TYPE_CHECKING:
    from weaviate.connect.protobuf import messages


class Found(NamedTuple):
    """The objects that a query has shown, by uuid. `unclear` has the uuids of those that must be read one by one."""

    objects: dict[str, JsonObject]
    unclear: set[str]


class StoredValues:
    """Reads these properties and vectors of the objects of a class whose definition is known.

    A query spells some values in its own way. So read an object alone before you refuse a write because of it.
    """

    def __init__(
        self, job: JobContext, properties: Collection[str], vectors: Collection[str], *, with_times: bool = False
    ) -> None:
        self._connection = job.connection
        self._look_up = job.look_up
        self._destination = job.main
        self._level = job.look_up.level_for(job.main)
        self._definition = job.main.plan.definition or {}
        known = properties_by_name(self._definition)
        self._properties = {name: known[name] for name in sorted(properties)}
        self._vectors = sorted(vectors)
        self._with_times = with_times

    def read(self, uuids: Sequence[str]) -> Flow[Found]:
        """Return the objects with these uuids. What a stale replica or a lost shard may hide is unclear."""
        try:
            found = yield from self._look_up.retry(partial(self._query, uuids), self._destination.class_name)
        except WeaviateBaseError as error:
            if not is_unanswerable(error):
                raise
            found = yield from self._list(uuids)
        rest = [uuid for uuid in uuids if uuid not in found.objects and uuid not in found.unclear]
        overlooked = yield from self._look_up.overlooked(self._destination, rest)
        return Found(found.objects, found.unclear | overlooked)

    def read_most(self, uuids: Sequence[str], doubtful: Collection[str]) -> Flow[Found]:
        """Do as `read` for the `doubtful` uuids. Of the others, miss those that were not written in lower case.

        Nearly all are, and asking for every spelling takes the server twice as long.
        """
        filters: messages.Filters = {
            "operator": "OPERATOR_CONTAINS_ANY",
            "target": {"property": "_id"},
            "valueTextArray": {"values": list(uuids)},
        }
        search = partial(self._search, uuids, filters)
        objects = None if self._level else (yield from self._look_up.retry(search, self._destination.class_name))
        if objects is None:
            return (yield from self.read(uuids))
        rest = [uuid for uuid in doubtful if uuid not in objects]
        others = (yield from self.read(rest)) if rest else Found({}, set())
        return Found(objects | others.objects, others.unclear)

    def _query(self, uuids: Sequence[str]) -> Flow[Found]:
        destination, level = self._destination, self._level
        if not level and (objects := (yield from self._search(uuids, uuid_filter(uuids)))) is not None:
            return Found(objects, set())
        has_references = any(map(is_reference, self._properties.values()))
        if has_references and destination.tenant is not None and self._connection.apis.is_local_mode:
            return (yield from self._list(uuids))  # it warns of the targets without tenants, at which a server fails
        query = _ExactQuery(destination.class_name, self._properties)
        query.with_additional(["id", *(f"vectors{{{name}}}" if name else "vector" for name in self._vectors)])
        if self._with_times:
            query.with_additional("lastUpdateTimeUnix")
        if level:
            query.with_additional("isConsistent").with_consistency_level(level)
        rows = yield from QueryApi(self._connection, knows_names=True).with_uuids(query, destination.tenant, uuids)
        phones = [name for name, item in self._properties.items() if data_type_of(item) == "phoneNumber"]
        found = {
            row[ABOUT]["id"].lower(): row[ABOUT] | {"properties": without_nulls(omit(row, ABOUT), phones)}
            for row in rows
        }
        return Found(found, {uuid for uuid, item in found.items() if item.get("isConsistent") is False})

    def _search(self, uuids: Sequence[str], filters: messages.Filters) -> Flow[dict[str, JsonObject] | None]:
        """Read by a message, which takes a fraction of the CPU of a query. Return None if a query must do it."""
        name = self._definition["class"]
        which: messages.SearchRequest = {
            "collection": name,
            "tenant": self._destination.tenant or "",
            "filters": filters,
            "limit": len(uuids),
        }
        columns = ArrowColumns(list(self._properties.values()), self._vectors)
        try:
            _, objects = yield from search_objects(self._connection.apis, name, columns, which)
        except RefusedCall:  # the query reports the cause
            return None
        return None if objects is None else {item["id"]: item for item in objects}

    def _list(self, uuids: Sequence[str]) -> Flow[Found]:
        """Read by the REST API, which needs fewer permissions than GraphQL. Its lists come from one replica."""
        if self._level:
            return Found({}, set())  # `read` then asks the replicas which objects exist
        try:
            listed = yield from self._look_up.listed(self._destination, uuids, "vector" if self._vectors else None)
        except WeaviateBaseError as error:
            if self._destination.tenant is None or getattr(error, "status_code", None) != 403:
                raise
            # A list needs the permission for all tenants, a read by uuid only for one.
            existing = yield from self._look_up.find([(self._destination, uuids)])
            return Found({}, existing[self._destination])
        return Found(listed, set())


class _ExactQuery(GetQuery[Any]):
    """A query that declares its ints, as a typed one does. Otherwise GraphQL returns null for those beyond 32 bits."""

    def __init__(self, class_name: str, properties: dict[str, JsonObject]) -> None:
        super().__init__(class_name, [selection_of(item) for item in properties.values()] or None, None)
        ints = {name: item | {"required": False} for name, item in properties.items() if data_type_of(item) == "int"}
        self._ints = {class_name: ints} if ints else {}

    @property
    def _int_properties(self) -> dict[str, dict[str, JsonObject]]:
        return self._ints


def read_whole_objects(
    job: JobContext, uuids: Collection[str], doubtful: Collection[str], *, with_vectors: bool = True
) -> Flow[Found]:
    """Read all properties, the vectors and the update time. Missing an object that is not `doubtful` does no harm.

    Messages leave the vectors packed as bytes. Most are never used, and unpacking them would double a sync's work.
    """
    found = Found({}, set())
    if not uuids:
        return found
    definition = without_dropped_vectors(job.main.plan.definition or {})
    vectors = vectors_by_name(definition) if with_vectors else ()
    values = StoredValues(job, properties_by_name(definition), vectors, with_times=True)
    reads = [values.read_most(page, [it for it in page if it in doubtful]) for page in in_pages(sorted(uuids))]
    for objects, unclear in (yield from concurrently(reads, len(reads))):
        found.objects.update(objects)
        found.unclear.update(unclear)
    references = reference_targets(definition).keys()
    for item in found.objects.values():
        stored = item["properties"] = section(item, "properties")
        for name in references & stored.keys():
            stored[name] = list(map(_as_beacon, stored[name]))
    return found


def _as_beacon(target: JsonObject) -> JsonObject:
    """Return the target of a cross-reference as a write has it. A query has its uuid."""
    return {"beacon": beacon_of(target[ABOUT]["id"], None)} if ABOUT in target else target
