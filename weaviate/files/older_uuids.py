"""Keeps the uuids that released versions gave to rows, so that a repeated import stores nothing twice."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from weaviate.connect import operations
from weaviate.connect.operations import expect
from weaviate.exceptions import UnexpectedStatusCodeException, WeaviateGraphQLError
from weaviate.files.notes import Note
from weaviate.files.tally import CompactCounter

if TYPE_CHECKING:
    from collections.abc import Callable, Sequence

    from weaviate.connect.connection import BaseConnection
    from weaviate.connect.flow import Flow
    from weaviate.files.row_import import Destination, ReadPart

_AT_ONCE = 200
_FEW = 3


class OlderUuids:
    """Looks for objects under the other uuids that their rows may have."""

    def __init__(self, connection: BaseConnection, say: Callable[[Note], None]) -> None:
        self._connection, self._say = connection, say
        self._taken = CompactCounter()
        self._can_query = self._can_read = True

    def restore(self, parts: Sequence[tuple[ReadPart, dict[int, list[str]]]]) -> Flow[None]:
        """Give rows their older uuid if the class has it. Each part comes with the candidates by position."""
        rows = [(read, position, uuids) for read, older in parts for position, uuids in older.items()]
        existing = yield from self._find([(read.destination, uuid) for read, _, uuids in rows for uuid in uuids])
        rows = [row for row in rows if not existing.isdisjoint(row[2])]
        # If a row is there under today's uuid too, the other object may belong to another row.
        current = yield from self._find([(read.destination, read.entries[position][1]) for read, position, _ in rows])
        for read, position, uuids in rows:
            values, uuid, vector = read.entries[position]
            if uuid not in current:
                found = next((each for each in uuids if each in existing and self._take(each, uuid)), uuid)
                read.entries[position] = values, found, vector

    def _find(self, wanted: Sequence[tuple[Destination, str]]) -> Flow[set[str]]:
        found: set[str] = set()
        for destination in {each for each, _ in wanted}:
            uuids = sorted({uuid for each, uuid in wanted if each is destination})
            for start in range(0, len(uuids), _AT_ONCE):
                found |= yield from self._existing(destination, uuids[start : start + _AT_ONCE])
        return found

    def _take(self, older: str, uuid: str) -> bool:
        """Return True unless another row has this older uuid. Rows that were one object may be several now."""
        if self._taken.add([older]) == [0]:
            self._taken.add([older + uuid])
            return True
        return self._taken.add([older + uuid], 0) != [0]

    def _existing(self, destination: Destination, uuids: list[str]) -> Flow[set[str]]:
        if self._can_query and self._can_read and len(uuids) > _FEW:
            try:
                return (yield from self._query(destination, uuids))
            except (UnexpectedStatusCodeException, WeaviateGraphQLError) as error:
                self._can_query = "tenant" in str(error)  # which the first objects may create
        found: set[str] = set()
        for uuid in uuids if self._can_read else ():
            response = yield operations.objects_class_head.build(
                destination.class_name, uuid, tenant=destination.tenant
            )
            if response.status_code == 403:
                self._can_read = False
                self._say(Note("without the permission to read, rows that an older version stored may be stored again"))
            if response.status_code in {403, 422}:  # 422: there is no such tenant yet
                break
            if expect(response, f"Look for object {uuid}", 204, 404).status_code == 204:
                found.add(uuid)
        return found

    def _query(self, destination: Destination, uuids: list[str]) -> Flow[set[str]]:
        from weaviate.gql.get import GetQuery
        from weaviate.search.query_api import QueryApi

        name = (destination.plan.definition or {}).get("class", destination.class_name)
        where = {"path": ["id"], "operator": "ContainsAny", "valueTextArray": uuids}
        query = GetQuery[Any](name, None, None).with_additional("id").with_where(where).with_limit(len(uuids))
        if destination.tenant is not None:
            query.with_tenant(destination.tenant)
        answer = yield from QueryApi(self._connection).execute(query)
        if answer.get("errors"):
            raise WeaviateGraphQLError(answer["errors"], answer.get("data"))
        return {item["_additional"]["id"] for item in answer["data"]["Get"][name]}
