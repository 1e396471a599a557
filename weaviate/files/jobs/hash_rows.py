"""Finds the rows of an import that have a hash in place of a blob. See `data.blob_hashes`."""

from __future__ import annotations

from typing import TYPE_CHECKING

from weaviate._core.definitions import names_of_hashes
from weaviate.data.blob_hashes import hash_warning, is_blob_hash

if TYPE_CHECKING:
    from collections.abc import Callable

    from weaviate.files.plan.row_reader import ReadPart, RowReader


class HashRows:
    """Finds the first hash of each `blobHash` property in the rows of one job, and warns about it.

    As in `BlankRows`, the rows wait between the two steps. If the warning is raised as an error, the job then reports
    them as not stored.
    """

    def __init__(self, warn: Callable[[str], None]) -> None:
        self.pending: list[str] = []
        """The properties whose warning must be issued before more rows are sent."""
        self._warn = warn
        self._reader: RowReader | None = None
        self._watched: list[str] = []

    def find(self, read: ReadPart) -> bool:
        """Look for hashes in a chunk of rows. Return True if the rows must wait for `warn`."""
        destination = read.destination
        if destination.reader is not self._reader:  # the plan has changed, and may know the class now
            self._reader = destination.reader
            self._watched = names_of_hashes(destination.plan.definition or {})
        for name in self._watched.copy():
            rows = (values for values, _, _ in read.entries if not isinstance(values, Exception))
            if any(is_blob_hash(values.get(name)) for values in rows):
                self._watched.remove(name)
                self.pending.append(name)
        return bool(self.pending)

    def warn(self) -> None:
        """Issue the pending warnings. One that is raised as an error stays pending, so that its rows are never sent."""
        for name in self.pending:
            self._warn(hash_warning(name))
        self.pending.clear()
