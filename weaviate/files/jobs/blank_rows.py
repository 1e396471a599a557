"""Finds the rows of an import or update whose blank texts would damage a keyword index. See `data.blank_texts`."""

from __future__ import annotations

from contextlib import suppress
from typing import TYPE_CHECKING

from weaviate.data.blank_texts import blank_properties, exposed_properties, remember_class, warn_once
from weaviate.data.objects import typed_object
from weaviate.files.sources.base_source import ROW_ERRORS

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator, Sequence

    from weaviate.classes.record import Model
    from weaviate.connect.connection import BaseConnection
    from weaviate.files.plan.row_reader import ReadPart, RowReader
    from weaviate.files.sources.import_request import ImportRequest
    from weaviate.types import JsonObject


class BlankRows:
    """Finds the first blank text of each property in the rows of one job, and warns about it.

    These are two steps, so that the rows can wait in between. If the warning is raised as an error, the job then
    reports them as not stored.
    """

    def __init__(self, connection: BaseConnection, request: ImportRequest, warn: Callable[[str], None]) -> None:
        self.pending: list[tuple[str, str]] = []
        """The class and the property of each warning that must be issued before more rows are sent."""
        self._connection = connection
        self._request = request
        self._warn = warn
        self._found = set[tuple[str, str]]()
        self._reader: RowReader | None = None
        self._watched: list[str] = []

    def exposed(self, definition: JsonObject | None) -> Sequence[str]:
        """Return the properties in which a blank text does harm. `definition` is None if the class can't be read."""
        return exposed_properties(self._connection, definition, self._request.given_class)

    def find(self, read: ReadPart) -> bool:
        """Look for blank texts in a chunk of rows. Return True if the rows must wait for `warn`."""
        destination = read.destination
        name = destination.class_name
        if destination.reader is not self._reader:  # the plan has changed, and may know the class now
            self._reader = destination.reader
            if destination.plan.definition is not None:
                remember_class(self._connection, name, destination.plan.definition)
            exposed = self.exposed(destination.plan.definition)
            self._watched = [each for each in exposed if (name, each) not in self._found]
        for values in self._written_values(read) if self._watched else ():
            for found in blank_properties(values, self._watched):
                self._watched.remove(found)
                self._found.add((name, found))
                self.pending.append((name, found))
        return bool(self.pending)

    def warn(self, *, is_dry: bool) -> None:
        """Issue the pending warnings. One that is raised as an error stays pending, so that its rows are never sent."""
        for class_name, name in self.pending:
            warn_once(self._connection, class_name, name, self._warn, is_dry=is_dry)
        self.pending.clear()

    def _written_values(self, read: ReadPart) -> Iterator[JsonObject]:
        """Yield the properties that each valid row writes."""
        items = read.part.items if self._request.patches else ()
        for position, (values, _, _) in enumerate(read.entries):
            if items and (typed := typed_object(items[position])):
                yield self._changes_of(typed, read)
            elif not isinstance(values, Exception):
                yield values

    def _changes_of(self, typed: Model, read: ReadPart) -> JsonObject:
        """Return what an update writes of a typed object, which is not read as a row. An upsert may write all of it."""
        from weaviate.classes.record import payload_of
        from weaviate.classes.record_writes import unsaved_values

        is_null = read.destination.plan.edits.is_null
        with suppress(*ROW_ERRORS):  # the update reports the object as failed
            values = payload_of(typed) if self._request.creates else unsaved_values(typed)
            return {name: value for name, value in values.items() if not is_null(value)}
        return {}
