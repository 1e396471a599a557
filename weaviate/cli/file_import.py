"""`weaviate import`: write the objects of a file, or show what they would be."""

from __future__ import annotations

import sys
from contextlib import nullcontext
from functools import partial
from typing import TYPE_CHECKING

from weaviate._core.objects import ColumnVector
from weaviate.batch.thread_engine import ThreadEngine
from weaviate.cli.object_rows import NewObject, failed_row, new_object, row_of
from weaviate.cli.run_report import json_line
from weaviate.files.bulk import BulkImport, import_objects, read_rows, start_rows
from weaviate.files.row_queue import refused_row
from weaviate.types import printable

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator
    from contextlib import AbstractContextManager

    from weaviate.batch.results import FailedItem
    from weaviate.cli.run_report import RunReport
    from weaviate.client import Client
    from weaviate.files.import_plan import ImportRequest
    from weaviate.files.notes import Note
    from weaviate.files.row_import import ReadPart

_SHOWN_ROWS = 5
_WORKERS = 4


class FileImport(BulkImport):
    """The import of `client.batch.import_objects`, which reports to a terminal."""

    def __init__(
        self, client: Client, path: str, request: ImportRequest, report: RunReport, objects_per_minute: float | None
    ) -> None:
        batch = client.batch.configure(100, num_workers=_WORKERS, callback=None, objects_per_minute=objects_per_minute)
        self._threads = ThreadEngine(client._connection, batch.settings)  # pyright: ignore[reportPrivateUsage]
        self._report = report
        self._has_ended_early = False
        super().__init__(self._threads, path, request, on_failure=self._fail)

    def say(self, note: Note) -> None:
        """Print a note with the options of the command."""
        self._report.say(note.for_shell())

    def progress_bar(self) -> AbstractContextManager[Callable[[int], None]]:
        """Show the number of rows."""
        return nullcontext(partial(self._report.advance, self.rows.request.class_name or "import"))

    def queue_rest(self, error: BaseException) -> None:
        """Remember that objects without a response are not refused from now on."""
        self._has_ended_early = True
        super().queue_rest(error)

    def _fail(self, failed: FailedItem) -> None:
        was_sent = "id" in failed.item
        row = failed_row(new_object(failed.item, failed.tenant), failed.reason) if was_sent else failed.object
        if was_sent and self._has_ended_early and failed.status is None:
            self._report.leave(row)
        else:
            self._report.fail(row, f"line {failed.line}: {failed.reason}")

    def store(self) -> None:
        """Store all objects."""
        try:
            import_objects(self._threads, self)
        finally:
            self._report.account(self.rows.final_tally())

    def check(self) -> None:
        """Print where each column goes with its data type, and the first objects. Check all others."""
        shown = 0
        for read in self._read_all():
            name, tenant = read.destination.class_name, read.destination.tenant
            for position, (values, uuid, vector) in enumerate(read.entries):
                if isinstance(values, Exception):
                    self._fail(refused_row(read, position, values, is_command=True))
                    self.rows.count_failures([(name, tenant, uuid)])
                elif (shown := shown + 1) <= _SHOWN_ROWS:
                    row = row_of(NewObject(name, tenant, uuid, values, vector))
                    plain = {key: it.tolist() if isinstance(it, ColumnVector) else it for key, it in row.items()}
                    _print(json_line(plain).decode().rstrip("\n"))
            self._report.advance("check", len(read.entries))
        self.queue.end_round()
        self.report()
        self._report.account(self.rows.final_tally())

    def _read_all(self) -> Iterator[ReadPart]:
        rows, ask = self.rows, self._threads.connection.run
        rows.is_dry = True
        start_rows(rows, ask)
        for line in rows.main.plan.described():
            _print(line)
        return read_rows(rows, ask, None)


def _print(line: str) -> None:
    encoding = sys.stdout.encoding or "utf-8"
    sys.stdout.write(printable(line).encode(encoding, "backslashreplace").decode(encoding) + "\n")
