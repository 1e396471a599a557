"""Keeps the uuids that released versions gave to rows, so that a repeated import stores nothing twice."""

from __future__ import annotations

from typing import TYPE_CHECKING

from weaviate._core.objects import ObjectContent, differences
from weaviate._core.uuids import derived_uuid
from weaviate._server.objects import get_object
from weaviate.exceptions import UnexpectedStatusCodeException
from weaviate.files.notes import Note
from weaviate.files.tally import CompactCounter

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable, Mapping, Sequence

    from weaviate.connect.flow import Flow
    from weaviate.files.existing_rows import UuidLookUp
    from weaviate.files.row_import import Destination, ReadPart
    from weaviate.types import JsonObject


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
