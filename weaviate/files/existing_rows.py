"""Finds the rows of an import whose objects exist, so that they can be skipped."""

from __future__ import annotations

from dataclasses import replace
from itertools import compress
from typing import TYPE_CHECKING

from weaviate._core.objects import ObjectContent, differences
from weaviate._core.uuids import derived_uuid
from weaviate.exceptions import WeaviateBaseError
from weaviate.files.import_report import CompactCounter, Note
from weaviate.files.uuid_look_up import is_unanswerable

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable, Mapping, Sequence

    from weaviate.connect.flow import Flow
    from weaviate.files.row_reader import Destination, ReadPart
    from weaviate.files.uuid_look_up import UuidLookUp
    from weaviate.types import JsonObject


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
            originals = list(compress(part.originals, kept))
            part = replace(part, rows=rows, lines=lines, items=items, originals=originals)
            read = replace(read, part=part, entries=entries, repeats=repeats, numbers=[*compress(read.numbers, kept)])
        if read.entries:
            self._sent.setdefault(read.destination, CompactCounter()).add(_uuids(read))
        return read


def _uuids(read: ReadPart) -> list[str]:
    return [uuid for _, uuid, _ in read.entries if uuid]


# Keeps the uuids that released versions gave to rows, so that a repeated import stores nothing twice.


def note_on_unread(error: WeaviateBaseError) -> Note:
    """Return what an import says if it goes on after this error of a look-up."""
    risk = "rows that the class has under other uuids may be stored again"
    if getattr(error, "status_code", None) == 403:
        return Note(f"without the permission to read, {risk}")
    return Note(f"{risk}, because a look-up failed: {error}")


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
        existing = yield from self.find([(read.destination, uuids) for read, _, uuids in rows])
        rows = [row for row in rows if not existing.isdisjoint(row[2])]
        # If a row is there under today's uuid too, the other object may belong to another row.
        current = yield from self.find([(read.destination, [read.entries[place][1]]) for read, place, _ in rows])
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
        existing = yield from self.find([(destination, [*first_rows, *seconds])])
        plan = destination.plan
        if existing and existing.isdisjoint(seconds) and not plan.request.creates:
            return True
        names = {target.name for target in plan.property_targets().values()} - {*destination.reader.references}
        for uuid in sorted(existing) if existing.isdisjoint(seconds) else ():
            stored = yield from self._look_up.read(destination, uuid)
            first = ObjectContent.of({"properties": first_rows[uuid]})
            if stored and names & differences(first, ObjectContent.of(stored), plan.definition or {}):
                return True
        return False

    def find(self, wanted: Sequence[tuple[Destination, Iterable[str]]]) -> Flow[set[str]]:
        """Return the uuids that exist. If they can't be read, say so and return none."""
        try:
            found = yield from self._look_up.find(wanted if self._can_read else ())
        except WeaviateBaseError as error:
            if not is_unanswerable(error):
                raise
            self._can_read = False
            self._say(note_on_unread(error))
            return set()
        return set[str]().union(*found.values())

    def _take(self, older: str, uuid: str) -> bool:
        """Return True unless another row has this older uuid. Rows that were one object may be several now."""
        if self._taken.add([older]) == [0]:
            self._taken.add([older + uuid])
            return True
        return self._taken.add([older + uuid], 0) != [0]
