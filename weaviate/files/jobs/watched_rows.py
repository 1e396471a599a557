"""Warns of blank texts and of hashes in the rows of an import or update, before these rows are sent."""

from __future__ import annotations

from abc import ABC, abstractmethod
from typing import TYPE_CHECKING

from weaviate._core.definitions import names_of_hashes
from weaviate._write.values import is_blob_hash
from weaviate.data.blob_hashes import hash_warning
from weaviate.data.objects import typed_object

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator, Sequence

    from weaviate.files.plan.row_reader import Destination, ReadPart, RowReader
    from weaviate.files.sources.import_request import ImportRequest
    from weaviate.types import JsonObject


class WatchedRows(ABC):
    """Finds the first suspect value of each property in the rows of one job, and warns about it.

    These are two steps, so that the rows can wait in between. If the warning is raised as an error, the job then
    reports them as not stored.
    """

    def __init__(self, request: ImportRequest, warn: Callable[[str], None]) -> None:
        self.pending: list[tuple[str, str]] = []
        """The class and the property of each warning that must be issued before more rows are sent."""
        self._request = request
        self._warn = warn
        self._found = set[tuple[str, str]]()
        self._reader: RowReader | None = None
        self._watched: list[str] = []

    def find(self, read: ReadPart) -> None:
        """Look for suspect values in a chunk of rows, and add their properties to `pending`."""
        destination = read.destination
        class_name = destination.class_name
        if destination.reader is not self._reader:  # the plan has changed, and may know the class now
            self._reader = destination.reader
            names = self._properties_to_watch(destination)
            self._watched = [name for name in names if (class_name, name) not in self._found]
        if not self._watched:
            return
        for values in self._values_of(read):
            for name in self._suspect_properties(values):
                self._watched.remove(name)
                self._found.add((class_name, name))
                self.pending.append((class_name, name))

    def warn(self, *, is_dry: bool) -> None:
        """Issue the pending warnings. One that is raised as an error stays pending, so that its rows are never sent."""
        for class_name, name in self.pending:
            self._warn_of(class_name, name, is_dry=is_dry)
        self.pending.clear()

    @abstractmethod
    def _properties_to_watch(self, destination: Destination) -> Sequence[str]:
        """Return the properties of a class that can have a suspect value."""

    @abstractmethod
    def _values_of(self, read: ReadPart) -> Iterator[JsonObject]:
        """Yield the values of each valid row, by property."""

    @abstractmethod
    def _suspect_properties(self, values: JsonObject) -> list[str]:
        """Return the watched properties for which a row has a suspect value."""

    @abstractmethod
    def _warn_of(self, class_name: str, name: str, *, is_dry: bool) -> None:
        """Issue the warning about one property."""


class HashRows(WatchedRows):
    """Watches for a hash in place of a blob. See `data.blob_hashes`."""

    def _properties_to_watch(self, destination: Destination) -> Sequence[str]:
        if destination.plan.source.classes or not self._request.patches:  # an export's hashes are left out
            return ()
        return names_of_hashes(destination.plan.definition or {})

    def _values_of(self, read: ReadPart) -> Iterator[JsonObject]:
        for position, (values, _, _) in enumerate(read.entries):
            if not isinstance(values, Exception):
                yield _given_in_update(read, position) if self._request.patches else values

    def _suspect_properties(self, values: JsonObject) -> list[str]:
        return [name for name in self._watched if is_blob_hash(values.get(name))]

    def _warn_of(self, class_name: str, name: str, *, is_dry: bool) -> None:
        del class_name, is_dry
        self._warn(hash_warning(name, is_left_out=self._request.patches))


def _given_in_update(read: ReadPart, position: int) -> JsonObject:
    """Return the values of a row by property, including the hashes that an update leaves out."""
    part = read.part
    if part.items and typed_object(part.items[position]):  # it sends its changes, and not its row
        return {}
    properties = read.destination.reader.properties
    row: JsonObject = part.rows[position]
    return {name: value for column, value in row.items() if (name := properties.get(column))}
