"""Finds the objects that a class has for the rows of an import under other uuids than these rows get today."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any

from weaviate._core.definitions import data_type_of, section
from weaviate._core.objects import ObjectContent
from weaviate._objects.tenant_list import TenantPager
from weaviate._server.error_texts import is_tenant_missing
from weaviate._write.imported_rows import changed_properties
from weaviate.connect.flow import Flow
from weaviate.exceptions import WeaviateBaseError, WriteRefusedError
from weaviate.files.import_report import CompactCounter, Note
from weaviate.files.plan.content_uuids import FormerUuid, with_saved_cells
from weaviate.files.steps.destination import Destination, ReadPart
from weaviate.files.steps.job_context import JobContext
from weaviate.files.steps.uuid_look_up import is_unanswerable
from weaviate.files.values.cell_formats import ShownCell
from weaviate.types import JsonObject

_PAGE_SIZE = 1000
_MOST_PAGES = 10

type _Index = dict[tuple[object, ...], list[JsonObject]]


def report_unread(job: JobContext, error: WeaviateBaseError) -> None:
    """Warn of duplicates if an import can go on after a lookup has failed with `error`. Otherwise raise that."""
    if not is_unanswerable(error):
        raise error
    is_forbidden = getattr(error, "status_code", None) == 403
    cause = "without the permission to read" if is_forbidden else f"after a failed look-up ({error})"
    job.say(Note(f"{cause}, rows that the class has under other uuids may be stored again"))


class OlderUuids:
    """Finds objects that are stored under another uuid than their row gets today."""

    def __init__(self, job: JobContext) -> None:
        self._job = job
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
        owned = {uuid for read in parts for _, uuid, _ in read.entries} if rows else set[str]()
        stored = yield from self._job.look_up.read_each(self._job.main, _unclear_uuids(rows, existing))
        for read, position, uuids in rows:
            values, uuid, vector = read.entries[position]
            for older in filter(existing.__contains__, uuids):
                if isinstance(older, FormerUuid) and (older in owned or _is_other_row(stored, older, read, values)):
                    continue
                if self._claim(older, uuid):
                    read.change(position, values, str(older), vector)
                    break

    def find(self, wanted: Sequence[tuple[Destination, Iterable[str]]]) -> Flow[set[str]]:
        """Return the wanted uuids that exist.

        If the server does not allow the lookup, report a note, and return an empty set from then on.
        """
        try:
            found = yield from self._job.look_up.find(wanted if self._can_read else ())
        except WeaviateBaseError as error:
            report_unread(self._job, error)
            self._can_read = False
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


def _unclear_uuids(rows: Sequence[tuple[ReadPart, int, list[str]]], existing: set[str]) -> list[str]:
    """Return the uuids that don't tell which row their object holds. Only the main destination has such rows."""
    former = (uuid for _, _, uuids in rows for uuid in uuids if isinstance(uuid, FormerUuid) and uuid.unhashed)
    return list(dict.fromkeys(str(uuid) for uuid in former if uuid in existing))


def _is_other_row(objects: Mapping[str, JsonObject | None], uuid: FormerUuid, read: ReadPart, values: Any) -> bool:
    """Return True if the object with a former uuid has another value than the row in a property that was not hashed."""
    stored = section(objects.get(uuid), "properties")
    old = {name: stored[name] for name in uuid.unhashed if stored.get(name) is not None}
    new = {name: values.get(name) for name in old}
    return bool(changed_properties(new, old, read.destination.plan.definition or {}))


def may_have_former_rows(destination: Destination) -> bool:
    """Return True for rows with shown cells whose uuids come from a function or a plain `id`, if the class exists."""
    has_other_uuids = callable(destination.plan.request.uuid) or destination.renumbers
    return destination.plan.layout.has_shown_cells and has_other_uuids and destination.may_have_objects


class FormerRows:
    """Refuses the rows of a sheet that the class already has, under uuids that can't be derived from them any more.

    Version 0.23.0 gave the function of `uuid=` a padded number without its zeros, and a merged cell as empty. It can't
    be called again with such a row, because it may count its calls. A row with a merged `id` got a random uuid. So
    these objects are recognized by their values.

    Limits: only the first 10,000 objects are compared, and earlier rows may have been sent before one of them is met.
    """

    def __init__(self, job: JobContext, older: OlderUuids) -> None:
        self._job = job
        self._older = older
        self._index: _Index | None = None
        self._owned = CompactCounter()
        """The uuids of the rows so far. A row whose cell is really empty has the same values, and owns its object."""

    def check(self, parts: Sequence[ReadPart]) -> Flow[None]:
        """Refuse a row if its uuid is new, and another object has the values that the row had then."""
        destination = self._job.main
        if not may_have_former_rows(destination):
            return
        for read in parts:
            self._owned.add(read.uuids())
        for read in parts:
            if not (rows := list(_former_rows(read))):
                continue
            existing = yield from self._older.find([(destination, [uuid for _, uuid, _ in rows])])
            names, definition = destination.reader.properties.values(), destination.plan.definition or {}
            for position, _, values in (row for row in rows if row[1] not in existing):
                index = yield from self._read_objects(destination)
                for stored in index.get(_index_key(destination, values), ()):
                    is_free = self._owned.add([stored["id"]], 0) == [0]
                    changed = changed_properties(values, ObjectContent.of(stored).properties, definition)
                    if is_free and values and changed.isdisjoint(names):
                        raise WriteRefusedError(_message(read, position, stored["id"]))

    def _read_objects(self, destination: Destination) -> Flow[_Index]:
        if self._index is not None:
            return self._index
        pager = TenantPager(self._job.connection, destination.class_name, destination.tenant, _PAGE_SIZE, None)
        index: _Index = defaultdict(list)
        try:
            for _ in range(_MOST_PAGES):
                objects = yield from pager.next_page()
                if not objects:
                    break
                for stored in objects:
                    index[_index_key(destination, section(stored, "properties"))].append(stored)
        except WeaviateBaseError as error:
            if not is_tenant_missing(str(error)):
                report_unread(self._job, error)
        self._index = index
        return index


def _shown_cells(row: object) -> dict[str, ShownCell]:
    cells: JsonObject = row if isinstance(row, dict) else {}  # pyright: ignore[reportUnknownVariableType]
    return {name: cell for name, cell in cells.items() if isinstance(cell, ShownCell)}


def _former_rows(read: ReadPart) -> Iterator[tuple[int, str, JsonObject]]:
    """Yield the position, the uuid and the former values of each valid row whose uuid a shown cell may change."""
    places = read.destination.reader.properties
    key = read.destination.plan.names.uuid if read.destination.renumbers else None
    for position, (values, uuid, _) in enumerate(read.entries):
        cells = _shown_cells(read.part.rows[position])
        if not cells or isinstance(values, Exception):
            continue
        if key and (key not in cells or cells[key].saved):  # an `id` of its own leads to the row's object
            continue
        yield position, uuid, with_saved_cells(values, cells, places)


def _index_key(destination: Destination, values: JsonObject) -> tuple[object, ...]:
    """Return the values that the server stores as they are: texts and numbers, in the properties of the columns."""
    known = destination.plan.properties
    places = (place for place in destination.reader.properties.values() if place and place in known)
    return tuple(values.get(place) for place in places if data_type_of(known[place]) in {"text", "int", "number"})


def _message(read: ReadPart, position: int, uuid: str) -> str:
    name, cell = next(iter(_shown_cells(read.part.rows[position]).items()))
    former = repr(cell.saved) if cell.saved else "empty"
    return (
        f"line {read.part.lines[position]} would be stored twice: the object {uuid} has its values from an import in "
        f"which {name} was {former} and not {str(cell)!r}, and the row now gets another uuid. "
        "Delete the objects of that import, or import into a new class. If the object is another record, "
        "unmerge the cell or save it as a text"
    )
