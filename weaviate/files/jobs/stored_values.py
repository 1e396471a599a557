"""Reads some values of many stored objects, by one query. The reader of exports can take a request for each object."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Any, NamedTuple

from weaviate._core.definitions import ABOUT, data_type_of, is_reference, omit, properties_by_name
from weaviate._core.objects import without_nulls
from weaviate._query.all_properties import SUBFIELDS
from weaviate._query.conditions import by_uuids
from weaviate._query.stages import QueryApi
from weaviate.data.object_reader import ObjectReader
from weaviate.exceptions import WeaviateBaseError, WeaviateGraphQLError
from weaviate.files.jobs.uuid_look_up import is_unanswerable
from weaviate.gql.get import GetQuery

if TYPE_CHECKING:
    from collections.abc import Collection, Sequence

    from weaviate.connect.base_connection import BaseConnection
    from weaviate.connect.flow import Flow
    from weaviate.files.jobs.uuid_look_up import UuidLookUp
    from weaviate.files.plan.row_reader import Destination
    from weaviate.types import JsonObject


class Found(NamedTuple):
    """The objects that a query has shown, by uuid. `unclear` has the uuids of those that must be read one by one."""

    objects: dict[str, JsonObject]
    unclear: set[str]


class StoredValues:
    """Reads these properties and vectors of the objects of a class whose definition is known.

    A query spells some values in its own way. So read an object alone before you refuse a write because of it.
    """

    def __init__(
        self,
        connection: BaseConnection,
        look_up: UuidLookUp,
        destination: Destination,
        properties: Collection[str],
        vectors: Collection[str],
        *,
        with_times: bool = False,
    ) -> None:
        self._connection = connection
        self._look_up = look_up
        self._destination = destination
        self._definition = destination.plan.definition or {}
        known = properties_by_name(self._definition)
        self._properties = {name: known[name] for name in sorted(properties)}
        self._vectors = sorted(vectors)
        self._with_times = with_times

    def read(self, uuids: Sequence[str]) -> Flow[Found]:
        """Return the objects with these uuids. What a stale replica or a lost shard may hide is unclear."""
        try:
            found = yield from self._look_up.retry(partial(self._query, uuids), self._destination)
        except WeaviateBaseError as error:
            if not is_unanswerable(error):
                raise
            found = yield from self._list(uuids)  # GraphQL needs more permissions
        rest = [uuid for uuid in uuids if uuid not in found.objects]
        overlooked = yield from self._look_up.overlooked(self._destination, rest)
        return Found(found.objects, found.unclear | overlooked)

    def _query(self, uuids: Sequence[str]) -> Flow[Found]:
        destination = self._destination
        query = _ExactQuery(destination.class_name, self._properties)
        query.with_additional(["id", *(f"vectors{{{name}}}" if name else "vector" for name in self._vectors)])
        if self._with_times:
            query.with_additional("lastUpdateTimeUnix")
        query.with_where(by_uuids(uuids)).with_limit(len(uuids))
        if destination.tenant is not None:
            query.with_tenant(destination.tenant)
        if level := self._look_up.level_for(destination):
            query.with_additional("isConsistent").with_consistency_level(level)
        answer = yield from QueryApi(self._connection).execute(query)
        if answer.get("errors") or not answer.get("data"):
            raise WeaviateGraphQLError(answer.get("errors") or [{"message": "no data"}], answer.get("data"))
        (rows,) = answer["data"]["Get"].values()
        phones = [name for name, item in self._properties.items() if data_type_of(item) == "phoneNumber"]
        objects: dict[str, JsonObject] = {}
        for row in rows:
            item = row[ABOUT]
            item["properties"] = without_nulls(omit(row, ABOUT), phones)
            objects[item["id"].lower()] = item
        return Found(objects, {uuid for uuid, item in objects.items() if item.get("isConsistent") is False})

    def _list(self, uuids: Sequence[str]) -> Flow[Found]:
        reader = ObjectReader(
            self._connection,
            self._destination.class_name,
            where=by_uuids(uuids),
            exact=False,
            tenant=self._destination.tenant,
            consistency_level=self._look_up.level_for(self._destination),
            batch_size=len(uuids),
            properties=list(self._properties),
            vectors=self._vectors or False,
        )
        reader.use_class(self._definition)
        objects: dict[str, JsonObject] = {}
        while page := (yield from reader.next_page()):
            objects |= {item["id"]: item for item in page}
        return Found(objects, set())


class _ExactQuery(GetQuery[Any]):
    """A query that declares its ints, as a typed one does. Otherwise GraphQL returns null for those beyond 32 bits."""

    def __init__(self, class_name: str, properties: dict[str, JsonObject]) -> None:
        super().__init__(class_name, [_selection(item) for item in properties.values()] or None, None)
        ints = {name: item | {"required": False} for name, item in properties.items() if data_type_of(item) == "int"}
        self._ints = {class_name: ints} if ints else {}

    @property
    def _int_properties(self) -> dict[str, dict[str, JsonObject]]:
        return self._ints


def _selection(definition: JsonObject) -> str:
    """Return the GraphQL that selects the whole value of a property."""
    if is_reference(definition):
        fields = [f"... on {target} {{{ABOUT} {{id}}}}" for target in definition["dataType"]]
    else:
        nested = map(_selection, properties_by_name(definition).values())
        fields = [*SUBFIELDS.get(data_type_of(definition), ()), *nested]
    name: str = definition["name"]
    return f"{name} {{{' '.join(fields)}}}" if fields else name
