"""Matches the rows of an import with stored objects, to skip the rows or to reuse the objects' uuids."""

from __future__ import annotations

from itertools import compress
from typing import TYPE_CHECKING, Any

import orjson

from weaviate._core.definitions import section
from weaviate._core.objects import ObjectContent, differences
from weaviate.connect.encoding import encode_json
from weaviate.connect.flow import concurrently
from weaviate.data.objects import typed_object
from weaviate.exceptions import WeaviateBaseError
from weaviate.files.import_report import ROW_ERRORS, CompactCounter, Note
from weaviate.files.plan.content_uuids import FormerUuid
from weaviate.files.steps.uuid_look_up import is_unanswerable

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable, Mapping, Sequence

    from weaviate.connect.flow import Flow
    from weaviate.files.steps.destination import Destination, ReadPart
    from weaviate.files.steps.earlier_rows import EarlierRows
    from weaviate.files.steps.uuid_look_up import UuidLookUp
    from weaviate.types import JsonObject

_READS_AT_ONCE = 4


class ExistingRows:
    """Drops the rows whose uuid existed before the import started, for `if_exists="skip"`.

    A row whose uuid was first stored by this import is kept, and replaces the earlier row as usual. For a typed class,
    an expired object does not exist.
    """

    def __init__(self, look_up: UuidLookUp, earlier: EarlierRows) -> None:
        self._look_up = look_up
        self._earlier = earlier
        self._sent = CompactCounter()

    def without(self, parts: Sequence[ReadPart]) -> Flow[list[ReadPart]]:
        """Look up the uuids of the rows, and return the parts (chunks of rows) without the rows that already exist."""
        wanted = [(read.destination, _uuids(read)) for read in parts if read.destination.may_have_objects]
        existing = yield from self._look_up.find(wanted, only_living=True)
        for destination, found in existing.items():
            uuids = list(found)
            found.difference_update(compress(uuids, self._sent.add(_keys(destination, uuids), 0)))
        for read in parts:
            self._earlier.note_skipped(read, existing.get(read.destination, ()))
        return [
            self._without_existing(read, existing[read.destination]) if read.destination in existing else read
            for read in parts
        ]

    def _without_existing(self, read: ReadPart, existing: set[str]) -> ReadPart:
        """Return a chunk of rows without the rows whose uuid is in `existing`.

        The remaining uuids are recorded as sent.
        """
        kept = [uuid not in existing for _, uuid, _ in read.entries]
        if not all(kept):
            _mark_skipped(read, existing)
            read = read.select(lambda column: list(compress(column, kept)))
        self._sent.add(_keys(read.destination, _uuids(read)))
        return read


def _mark_skipped(read: ReadPart, existing: set[str]) -> None:
    """Give each skipped typed object its uuid, because later objects may refer to it."""
    for item, (_, uuid, _) in zip(read.part.items, read.entries, strict=False):
        if uuid in existing and (typed := typed_object(item)):
            from weaviate.classes.record_writes import mark_skipped

            mark_skipped(typed, (read.destination.tenant, uuid))


def _keys(destination: Destination, uuids: Sequence[str]) -> list[str]:
    return [f"{destination.class_name}/{destination.tenant}/{uuid}" for uuid in uuids]


def _uuids(read: ReadPart) -> list[str]:
    return [uuid for _, uuid, _ in read.entries if uuid]


def note_on_unread(error: WeaviateBaseError) -> Note:
    """Return the note for an import that continues after a lookup failed with `error`. It warns of duplicates."""
    risk = "rows that the class has under other uuids may be stored again"
    if getattr(error, "status_code", None) == 403:
        return Note(f"without the permission to read, {risk}")
    return Note(f"{risk}, because a look-up failed: {error}")


class OlderUuids:
    """Finds objects that are stored under another uuid than their row gets today."""

    def __init__(self, look_up: UuidLookUp, say: Callable[[Note], None]) -> None:
        self.look_up = look_up
        self._say = say
        self._claimed = CompactCounter()
        self._can_read = True

    def restore(self, parts: Sequence[ReadPart]) -> Flow[None]:
        """Change the uuid of each row, in place, to an older uuid under which its object is already stored.

        A row is not changed if an object is also stored under the row's current uuid.
        """
        rows = [(read, position, uuids) for read in parts for position, uuids in read.older.items()]
        existing = yield from self.find([(read.destination, uuids) for read, _, uuids in rows])
        rows = [row for row in rows if not existing.isdisjoint(row[2])]
        # If a row is there under today's uuid too, the other object may belong to another row.
        current = yield from self.find([(read.destination, [read.entries[place][1]]) for read, place, _ in rows])
        rows = [(read, place, uuids) for read, place, uuids in rows if read.entries[place][1] not in current]
        owned = {uuid for read in parts for uuid in _uuids(read)} if rows else set[str]()
        stored = yield from self._read_former_objects(rows, existing)
        for read, position, uuids in rows:
            values, uuid, vector = read.entries[position]
            for older in filter(existing.__contains__, uuids):
                if isinstance(older, FormerUuid) and (older in owned or _is_other_row(stored, older, read, values)):
                    continue
                if self._claim(older, uuid):
                    read.change(position, values, str(older), vector)
                    break

    def _read_former_objects(
        self, rows: Sequence[tuple[ReadPart, int, list[str]]], existing: set[str]
    ) -> Flow[dict[str, JsonObject | None]]:
        """Read the objects whose uuid does not tell which row they hold, and return them by uuid."""
        wanted: dict[str, Destination] = {
            str(uuid): read.destination
            for read, _, uuids in rows
            for uuid in uuids
            if isinstance(uuid, FormerUuid) and uuid.unhashed and uuid in existing
        }
        flows = [self.look_up.read(destination, uuid) for uuid, destination in wanted.items()]
        objects = (yield from concurrently(flows, _READS_AT_ONCE)) if flows else []
        return dict(zip(wanted, objects, strict=True))

    def find(self, wanted: Sequence[tuple[Destination, Iterable[str]]]) -> Flow[set[str]]:
        """Return the wanted uuids that exist.

        If the server does not allow the lookup, report a note, and return an empty set from then on.
        """
        try:
            found = yield from self.look_up.find(wanted if self._can_read else ())
        except WeaviateBaseError as error:
            if not is_unanswerable(error):
                raise
            self._can_read = False
            self._say(note_on_unread(error))
            return set()
        return set[str]().union(*found.values())

    def _claim(self, older: str, uuid: str) -> bool:
        """Claim the uuid `older` for the row with `uuid`. Return False if a row with another uuid has claimed it.

        Several rows can have the same former content, and must not replace each other.
        """
        if self._claimed.add([older]) == [0]:
            self._claimed.add([older + uuid])
            return True
        return self._claimed.add([older + uuid], 0) != [0]


def _is_other_row(objects: Mapping[str, JsonObject | None], uuid: FormerUuid, read: ReadPart, values: Any) -> bool:
    """Return True if the object with a former uuid has another value than the row in a property that was not hashed."""
    stored = objects.get(uuid) or {}
    names = [name for name in uuid.unhashed if section(stored, "properties").get(name) is not None]
    if not names:
        return False
    try:
        row = orjson.loads(encode_json({name: values.get(name) for name in names}, "row"))
    except ROW_ERRORS:
        return True
    definition = read.destination.plan.definition or {}
    changed = differences(ObjectContent.of({"properties": row}), ObjectContent.of(stored), definition)
    return not changed.isdisjoint(names)
