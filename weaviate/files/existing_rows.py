"""Finds the rows of an import whose objects exist, so that they can be skipped."""

from __future__ import annotations

from dataclasses import replace
from functools import cached_property
from itertools import compress
from typing import TYPE_CHECKING

from weaviate._core.objects import ObjectContent, differences
from weaviate._core.uuids import derived_uuid
from weaviate._server.error_texts import is_tenant_missing
from weaviate._server.objects import get_object
from weaviate.connect import operations
from weaviate.connect.operations import expect
from weaviate.exceptions import UnexpectedStatusCodeException, WeaviateGraphQLError
from weaviate.files.import_report import CompactCounter, Note

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable, Mapping, Sequence

    from weaviate._query.stages import QueryApi
    from weaviate.connect.connection import BaseConnection
    from weaviate.connect.flow import Flow
    from weaviate.files.row_reader import Destination, ReadPart
    from weaviate.types import JsonObject


_FEW = 3


class UuidLookUp:
    """Asks which uuids a class has: many in one query, or one by one where queries fail."""

    def __init__(self, connection: BaseConnection) -> None:
        self._connection = connection
        self._can_query = True

    def find(self, wanted: Iterable[tuple[Destination, Iterable[str]]]) -> Flow[dict[Destination, set[str]]]:
        """Return the uuids that exist. Raises `UnexpectedStatusCodeException` without the permission to read."""
        found: dict[Destination, set[str]] = {}
        for destination, some in wanted:
            found.setdefault(destination, set()).update(some)
        for destination, uuids in found.items():
            found[destination] = yield from self._existing(destination, sorted(uuids))
        return found

    def _existing(self, destination: Destination, uuids: list[str]) -> Flow[set[str]]:
        name, tenant, found = destination.class_name, destination.tenant, set[str]()
        if self._can_query and len(uuids) > _FEW:
            try:
                return (yield from self._queries.among(name, tenant, uuids))
            except (UnexpectedStatusCodeException, WeaviateGraphQLError) as error:
                if is_tenant_missing(str(error)):  # the first objects may create it
                    return found
                self._can_query = False
        for uuid in uuids:
            response = yield operations.objects_class_head.build(name, uuid, tenant=tenant)
            if response.status_code == 422:  # there is no such tenant yet
                break
            if expect(response, f"Look for object {uuid}", 204, 404).status_code == 204:
                found.add(uuid)
        return found

    @cached_property
    def _queries(self) -> QueryApi:
        from weaviate._query.stages import QueryApi  # other imports need no graphql-core

        return QueryApi(self._connection)


class ExistingRows:
    """Leaves out the rows whose uuid existed before the import. Its own rows replace each other as usual."""

    def __init__(self, look_up: UuidLookUp) -> None:
        self._look_up = look_up
        self._sent: dict[Destination, CompactCounter] = {}

    def without(self, parts: Sequence[ReadPart]) -> Flow[list[ReadPart]]:
        """Return each part with only its other rows."""
        wanted = [(read.destination, _uuids(read)) for read in parts if read.destination.may_have_objects]
        existing = yield from self._look_up.find(wanted)
        for destination, found in existing.items():
            if destination in self._sent:
                uuids = list(found)
                found.difference_update(compress(uuids, self._sent[destination].add(uuids, 0)))
        return [
            self._rest(read, existing[read.destination]) if read.destination in existing else read for read in parts
        ]

    def _rest(self, read: ReadPart, existing: set[str]) -> ReadPart:
        kept = [uuid not in existing for _, uuid, _ in read.entries]
        if not all(kept):
            part = read.part
            rows, lines, items = (list(compress(each, kept)) for each in (part.rows, part.lines, part.items))
            entries, repeats = list(compress(read.entries, kept)), list(compress(read.repeats, kept))
            part = replace(part, rows=rows, lines=lines, items=items)
            read = replace(read, part=part, entries=entries, repeats=repeats, numbers=[*compress(read.numbers, kept)])
        if read.entries:
            self._sent.setdefault(read.destination, CompactCounter()).add(_uuids(read))
        return read


def _uuids(read: ReadPart) -> list[str]:
    return [uuid for _, uuid, _ in read.entries if uuid]


# Keeps the uuids that released versions gave to rows, so that a repeated import stores nothing twice.


def repeat_uuid(uuid: str, earlier: int) -> str:
    """Return the uuid of a row whose `id` so many earlier rows have."""
    return derived_uuid(earlier + 1, f"{uuid}/")


class OlderUuids:
    """Looks for objects under the other uuids that their rows may have."""

    def __init__(self, look_up: UuidLookUp, say: Callable[[Note], None]) -> None:
        self._look_up, self._say = look_up, say
        self._taken = CompactCounter()
        self._can_read = True

    def restore(self, parts: Sequence[tuple[ReadPart, dict[int, list[str]]]]) -> Flow[None]:
        """Give rows their older uuid if the class has it. Each part comes with the candidates by position."""
        rows = [(read, position, uuids) for read, older in parts for position, uuids in older.items()]
        existing = yield from self._find([(read.destination, uuids) for read, _, uuids in rows])
        rows = [row for row in rows if not existing.isdisjoint(row[2])]
        # If a row is there under today's uuid too, the other object may belong to another row.
        current = yield from self._find([(read.destination, [read.entries[place][1]]) for read, place, _ in rows])
        for read, position, uuids in rows:
            values, uuid, vector = read.entries[position]
            if uuid not in current:
                found = next((each for each in uuids if each in existing and self._take(each, uuid)), uuid)
                read.entries[position] = values, found, vector

    def were_merged(self, destination: Destination, first_rows: Mapping[str, JsonObject]) -> Flow[bool]:
        """Return True if the class has one object for rows with the same `id`, as version 0.3.0 stored them.

        `first_rows`: the properties of the first row for some ids that repeat, by uuid. Later versions store that row
        under this uuid, and the second under its own.
        """
        seconds = {repeat_uuid(uuid, 1) for uuid in first_rows}
        existing = yield from self._find([(destination, [*first_rows, *seconds])])
        plan = destination.plan
        if existing and existing.isdisjoint(seconds) and not plan.request.creates:
            return True
        names = {target.name for target in plan.property_targets().values()} - {*destination.reader.references}
        for uuid in sorted(existing) if existing.isdisjoint(seconds) else ():
            stored = yield from get_object(uuid, destination.class_name, tenant=destination.tenant)
            first = ObjectContent.of({"properties": first_rows[uuid]})
            if stored and names & differences(first, ObjectContent.of(stored), plan.definition or {}):
                return True
        return False

    def _find(self, wanted: Sequence[tuple[Destination, Iterable[str]]]) -> Flow[set[str]]:
        try:
            found = yield from self._look_up.find(wanted if self._can_read else ())
        except UnexpectedStatusCodeException as error:
            if error.status_code != 403:
                raise
            self._can_read = False
            self._say(Note("without the permission to read, rows that an older version stored may be stored again"))
            return set()
        return set[str]().union(*found.values())

    def _take(self, older: str, uuid: str) -> bool:
        """Return True unless another row has this older uuid. Rows that were one object may be several now."""
        if self._taken.add([older]) == [0]:
            self._taken.add([older + uuid])
            return True
        return self._taken.add([older + uuid], 0) != [0]
