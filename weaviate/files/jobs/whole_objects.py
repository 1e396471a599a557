"""Reads whole objects for an import with `embed`. One read serves the rules for writes and the reuse of vectors."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from weaviate._core.arguments import beacon_of
from weaviate._core.definitions import (
    ABOUT,
    properties_by_name,
    reference_targets,
    vectors_by_name,
    without_dropped_vectors,
)
from weaviate.connect.message_api import RefusedCall
from weaviate.data.arrow_columns import ArrowColumns
from weaviate.data.object_messages import search_objects
from weaviate.files.jobs.stored_values import Found, StoredValues

if TYPE_CHECKING:
    from collections.abc import Collection, Sequence

    from weaviate.connect.base_connection import BaseConnection
    from weaviate.connect.flow import Flow
    from weaviate.connect.protobuf import messages
    from weaviate.files.jobs.uuid_look_up import UuidLookUp
    from weaviate.files.plan.row_reader import Destination
    from weaviate.types import JsonObject


class WholeObjects:
    """Reads all properties, all vectors and the update time, in a class whose definition is known.

    Messages leave the vectors packed as bytes. Most are never used, and unpacking them would double a sync's work.
    """

    def __init__(self, connection: BaseConnection, look_up: UuidLookUp, destination: Destination) -> None:
        self._connection = connection
        self._look_up = look_up
        self._destination = destination
        self._definition = without_dropped_vectors(destination.plan.definition or {})
        self._properties = properties_by_name(self._definition)
        self._vectors = list(vectors_by_name(self._definition))

    def read(self, uuids: Sequence[str], doubtful: Collection[str]) -> Flow[Found]:
        """Do as `StoredValues.read`. An object may be missed unless it is `doubtful`, which only costs its embedding."""
        look_up, destination = self._look_up, self._destination
        if look_up.level_for(destination):  # only a query compares replicas
            return (yield from self._query(uuids))
        # Nearly all uuids were written in lower case. Asking for every spelling takes the server twice as long.
        objects = yield from look_up.retry(partial(self._search, uuids), destination)
        if objects is None:
            return (yield from self._query(uuids))
        rest = [uuid for uuid in doubtful if uuid not in objects]
        others = (yield from self._query(rest)) if rest else Found({}, set())
        return Found(objects | others.objects, others.unclear)

    def _search(self, uuids: Sequence[str]) -> Flow[dict[str, JsonObject] | None]:
        """Return the objects by uuid, or None if messages can't give them whole."""
        name = self._destination.class_name
        columns = ArrowColumns(list(self._properties.values()), self._vectors, self._definition)
        which: messages.SearchRequest = {
            "collection": name,
            "tenant": self._destination.tenant or "",
            "limit": len(uuids),
            "filters": {
                "operator": "OPERATOR_CONTAINS_ANY",
                "target": {"property": "_id"},
                "valueTextArray": {"values": list(uuids)},
            },
        }
        try:
            _, found = yield from search_objects(self._connection.apis, name, columns, which)
        except RefusedCall:  # as for a missing tenant, or a low QUERY_MAXIMUM_RESULTS
            return None
        return None if found is None else {item["id"].lower(): item for item in found}

    def _query(self, uuids: Sequence[str]) -> Flow[Found]:
        values = StoredValues(
            self._connection, self._look_up, self._destination, self._properties, self._vectors, with_times=True
        )
        found = yield from values.read(uuids)
        for name in reference_targets(self._definition):
            for item in found.objects.values():
                if targets := item["properties"].get(name):
                    item["properties"][name] = list(map(_as_beacon, targets))
        return found


def _as_beacon(target: JsonObject) -> JsonObject:
    """Return the target of a cross-reference as a write has it."""
    return {"beacon": beacon_of(target[ABOUT]["id"], None)} if ABOUT in target else target
