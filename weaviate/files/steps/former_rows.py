"""Refuses the rows of a sheet that the class already has, under uuids that can't be derived from them any more.

Version 0.23.0 gave the function of `uuid=` a padded number without its zeros, and a merged cell as empty. It can't be
called again with such a row, because it may count its calls. A row with a merged `id` got a random uuid. So these
objects are recognized by their values.

Limits: only the first 10,000 objects are compared, and earlier rows may have been sent before one of them is met.
"""

from __future__ import annotations

from collections import defaultdict
from typing import TYPE_CHECKING, TypeAlias

import orjson

from weaviate._core.definitions import data_type_of, omit, section
from weaviate._core.objects import ObjectContent, differences
from weaviate._server.error_texts import is_tenant_missing
from weaviate._write.write import Refusal
from weaviate.connect.encoding import encode_json
from weaviate.data.tenant_list import TenantPager
from weaviate.exceptions import WeaviateBaseError
from weaviate.files.import_report import ROW_ERRORS, CompactCounter
from weaviate.files.steps.existing_rows import note_on_unread
from weaviate.files.steps.uuid_look_up import is_unanswerable
from weaviate.files.values.cell_formats import ShownCell

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator, Sequence

    from weaviate.connect.connection import BaseConnection
    from weaviate.connect.flow import Flow
    from weaviate.files.import_report import Note
    from weaviate.files.steps.destination import Destination, ReadPart
    from weaviate.files.steps.existing_rows import OlderUuids
    from weaviate.types import JsonObject

_PAGE_SIZE = 1000
_MOST_PAGES = 10

_Index: TypeAlias = "dict[tuple[object, ...], list[JsonObject]]"


def may_have_former_rows(read: ReadPart) -> bool:
    """Return True for rows of a sheet whose uuids come from a function or a plain `id`, if the class exists."""
    destination = read.destination
    has_other_uuids = callable(destination.plan.request.uuid) or destination.renumbers
    return destination.plan.layout.is_sheet and has_other_uuids and destination.may_have_objects


class FormerRows:
    """Compares rows that would become new objects with the stored objects, which it reads when it first needs them."""

    def __init__(self, connection: BaseConnection, older: OlderUuids, say: Callable[[Note], None]) -> None:
        self._connection = connection
        self._older = older
        self._say = say
        self._indexes: dict[Destination, _Index] = {}
        self._owned = CompactCounter()
        """The uuids of the rows so far. A row whose cell is really empty has the same values, and owns its object."""

    def check(self, parts: Sequence[ReadPart]) -> Flow[None]:
        """Raise `Refusal` if the uuid of a row is new, and another object has the values that the row had then."""
        parts = list(filter(may_have_former_rows, parts))
        for read in parts:
            self._owned.add([uuid for _, uuid, _ in read.entries if uuid])
        for read in parts:
            destination = read.destination
            if not (rows := list(_former_rows(read))):
                continue
            existing = yield from self._older.find([(destination, [uuid for _, uuid, _ in rows])])
            new = [(position, values) for position, uuid, values in rows if uuid not in existing]
            if new and destination not in self._indexes:
                self._indexes[destination] = yield from self._read_objects(destination)
            for position, values in new:
                for stored in self._indexes[destination].get(_index_key(destination, values), ()):
                    if self._owned.add([stored["id"]], 0) == [0] and _has_values(destination, stored, values):
                        raise Refusal(_message(read, position, stored["id"]))

    def _read_objects(self, destination: Destination) -> Flow[_Index]:
        pager = TenantPager(self._connection, destination.class_name, destination.tenant, _PAGE_SIZE, None)
        index: _Index = defaultdict(list)
        after = ""
        try:
            for _ in range(_MOST_PAGES):
                objects = yield from pager.page(after)
                for stored in objects:
                    index[_index_key(destination, section(stored, "properties"))].append(stored)
                if len(objects) < pager.limit:
                    break
                after = objects[-1]["id"]
        except WeaviateBaseError as error:
            if is_tenant_missing(str(error)):
                return index
            if not is_unanswerable(error):
                raise
            self._say(note_on_unread(error))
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
        saved = {place: cell.saved for name, cell in cells.items() if (place := places.get(name))}
        former = omit(values, *(place for place, text in saved.items() if not text))
        former |= {place: text for place, text in saved.items() if isinstance(former.get(place), str)}
        yield position, uuid, former


def _index_key(destination: Destination, values: JsonObject) -> tuple[object, ...]:
    """Return the values that the server stores as they are: texts and numbers, in the properties of the columns."""
    known = destination.plan.properties
    places = (place for place in destination.reader.properties.values() if place in known)
    return tuple(values.get(place) for place in places if data_type_of(known[place]) in {"text", "int", "number"})


def _has_values(destination: Destination, stored: JsonObject, values: JsonObject) -> bool:
    try:
        row = orjson.loads(encode_json(values, "row"))
    except ROW_ERRORS:
        return False
    definition = destination.plan.definition or {}
    changed = differences(ObjectContent.of({"properties": row}), ObjectContent.of(stored), definition)
    return bool(row) and changed.isdisjoint(destination.reader.properties.values())


def _message(read: ReadPart, position: int, uuid: str) -> str:
    name, cell = next(iter(_shown_cells(read.part.rows[position]).items()))
    former = repr(cell.saved) if cell.saved else "empty"
    return (
        f"line {read.part.lines[position]} would be stored twice: the object {uuid} has its values from an import in "
        f"which {name} was {former} and not {str(cell)!r}, and the row now gets another uuid. "
        "Delete the objects of that import, or import into a new class. If the object is another record, "
        "unmerge the cell or save it as a text"
    )
