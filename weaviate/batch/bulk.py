"""`batch.import_objects`: import any number of objects, and report each one that was not stored."""

from __future__ import annotations

import asyncio
import time
import warnings
from collections.abc import Sized
from dataclasses import dataclass, field
from os import PathLike
from typing import TYPE_CHECKING, Any

from weaviate.arguments import count_text
from weaviate.batch.delivery import extend_message
from weaviate.batch.import_rows import read_object, read_part, read_rows, readable
from weaviate.batch.item_encoding import encode_object
from weaviate.batch.results import FailedItem, ImportResult
from weaviate.data.objects import mark_stored
from weaviate.exceptions import BatchError, WeaviateBaseError
from weaviate.files.import_file import ImportFile, find_class
from weaviate.files.tables import TablePart
from weaviate.progress import progress_bar

if TYPE_CHECKING:
    from collections.abc import AsyncIterator, Callable, Iterable, Iterator
    from contextlib import AbstractContextManager

    from weaviate.batch.engine import Engine
    from weaviate.batch.import_rows import Source, VectorSource
    from weaviate.batch.task_engine import TaskEngine
    from weaviate.batch.thread_engine import ThreadEngine
    from weaviate.files.records import FileOptions
    from weaviate.types import JsonObject

_CAN_NOT_BE_SENT = (TypeError, ValueError, LookupError, AttributeError)
_READ_SECONDS = 0.005  # a change of threads for each row would take longer than reading it


def import_objects(engine: ThreadEngine, run: BulkImport) -> ImportResult:
    """Send all objects with an engine that is used for nothing else."""
    if run.is_file:
        file = run.open_file(engine.connection.run(find_class(run.class_name)))
        engine.connection.run(file.start())
    rows = run.rows()
    try:
        with run.progress_bar() as advance:
            for item in rows:
                engine.wait_for_room()
                advance(run.add(item))
        engine.flush()
        run.raise_failures()
    except BaseException as error:
        engine.flush_after(error)
        run.explain(error)
        raise
    finally:
        engine.stop(engine.connection.clock())
    return run.report()


async def import_objects_async(engine: TaskEngine, run: BulkImport) -> ImportResult:
    """`import_objects` for asyncio."""
    reads_files = run.is_file or hasattr(run.objects, "__arrow_c_stream__") or hasattr(run.objects, "to_batches")
    if run.is_file:
        file = await asyncio.to_thread(run.open_file, await engine.connection.run(find_class(run.class_name)))
        await engine.connection.run(file.start())
    rows: Any = run.objects
    if reads_files:
        rows = _read_in_thread(iter(await asyncio.to_thread(run.rows)))
    elif not hasattr(rows, "__aiter__"):  # stays in this thread, which a cursor of sqlite3 needs
        rows = _async_rows(run.rows())
    try:
        with run.progress_bar() as advance:
            async for item in rows:
                await engine.wait_for_room()
                advance(run.add(item))
        await engine.flush()
        run.raise_failures()
    except BaseException as error:
        await engine.flush_after(error)
        run.explain(error)
        raise
    finally:
        await engine.stop(engine.connection.clock())
    return run.report()


async def _async_rows(rows: Iterable[Any]) -> AsyncIterator[Any]:
    for row in rows:
        yield row


async def _read_in_thread(rows: Iterator[Any]) -> AsyncIterator[Any]:
    """Yield rows without blocking the event loop. Those that were read before an error are yielded before it."""
    while True:
        some, error = await asyncio.to_thread(_read_some, rows)
        for row in some:
            yield row
        if error is not None:
            raise error
        if not some:
            return


def _read_some(rows: Iterator[Any]) -> tuple[list[Any], Exception | None]:
    some: list[Any] = []
    end = time.monotonic() + _READ_SECONDS
    try:
        for row in rows:
            some.append(row)
            if type(row) is TablePart or time.monotonic() > end:
                break
    except Exception as error:  # noqa: BLE001 - raised by the caller
        return some, error
    return some, None


@dataclass(slots=True)
class BulkImport:
    """Encodes and queues the objects of an import, and reports the result."""

    engine: Engine
    objects: Any
    class_name: str
    uuid: Source
    vector: VectorSource
    tenant: str | None
    progress: bool | None
    total: int | None
    options: FileOptions
    read: int = 0
    started: float = field(default_factory=time.monotonic)

    @property
    def is_file(self) -> bool:
        """True if the objects are given by a path."""
        return isinstance(self.objects, (str, PathLike))

    def open_file(self, definition: JsonObject | None) -> ImportFile:
        """Read a file in advance, which decides where uuids and vectors come from."""
        given: JsonObject = {"uuid": self.uuid, "vector": self.vector, "tenant": self.tenant, "options": self.options}
        file = ImportFile(self.objects, self.class_name, definition, **given)
        self.objects, self.uuid, self.vector = file, file.uuid, file.vector
        return file

    def rows(self) -> Iterable[Any]:
        """Return the objects, or the parts of a table."""
        return read_rows(self.objects, self.class_name, self.uuid, self.vector)

    def progress_bar(self) -> AbstractContextManager[Callable[[int], None]]:
        """Show a progress bar. It needs the number of objects, which is only found out if it is shown."""
        total = self.total or (lambda: len(self.objects) if isinstance(self.objects, Sized) else None)
        return progress_bar(f"Importing {self.class_name}", total, wanted=self.progress)

    def add(self, item: Any) -> int:
        """Queue an object, or the rows of a table, and return how many these are. Raises errors of earlier requests.

        Objects that can't be sent count as failed.
        """
        size = 1
        if type(item) is not TablePart:
            self._add_object(item)
        else:
            size = item.size
            try:
                self._add_part(item)
            except _CAN_NOT_BE_SENT:  # one by one, so that only rows with an error fail
                for row in item.rows():
                    self._add_object(row)
        self.engine.send_full()
        self._raise_errors()
        return size

    def _add_part(self, part: TablePart) -> None:
        name, tenant, as_message = self.class_name, self.tenant, self.engine.as_message
        encoded = [
            (uuid, *encode_object(properties, name, uuid, vector, tenant, "properties", as_message=as_message))
            for properties, uuid, vector in read_part(part, name, tenant, self.uuid, self.vector)
        ]
        self.read += part.size
        self.engine.queue.add_objects(name, tenant, encoded)

    def _add_object(self, item: Any) -> None:
        name, tenant, as_message = self.class_name, self.tenant, self.engine.as_message
        index, uuid = self.read, ""
        self.read += 1
        try:
            properties, uuid, vector = read_object(item, name, tenant, self.uuid, self.vector)
            payload, plain = encode_object(properties, name, uuid, vector, tenant, "properties", as_message=as_message)
        except _CAN_NOT_BE_SENT as error:
            reason = f"objects[{index}] can't be sent: {type(error).__name__}: {error}"
            given = {"class": name, "properties": readable(item)}
            self.engine.queue.add_failed(FailedItem("object", name, uuid, tenant, given, reason, None, 0, False, index))
            return
        mark_stored(item, uuid)
        self.engine.queue.add("object", name, uuid, tenant, payload, None, plain)

    def raise_failures(self) -> None:
        """Raise errors of requests, and `BatchError` for objects that were not stored, if the batch is set to."""
        self._raise_errors()
        if self.engine.settings.raise_on_error and self.engine.queue.number_failed():
            raise BatchError(self.engine.queue.failed())

    def report(self) -> ImportResult:
        """Return the result, and warn of objects that were not stored."""
        result = self._result()
        if result.failed:
            first = result.failed[0]
            reason = f"{first.uuid}: {first.reason}" if first.uuid else first.reason
            warnings.warn(
                f"{len(result.failed)} of {result.read} objects were not stored, first: {reason}. See result.failed",
                stacklevel=4,
            )
        return result

    def explain(self, error: BaseException) -> None:
        """Set `error.result`, and add to the error's text how much was not stored."""
        result = self._result()
        counts = f"{result.stored} were stored, {len(result.failed)} were not"
        text = f"The import stopped after {count_text(result.read)}: {counts}. See error.result.failed"
        if isinstance(error, WeaviateBaseError):
            error.result = result
            extend_message(error, text)
        else:  # KeyboardInterrupt, or an error of the iterable
            vars(error)["result"] = result
            error.add_note(text)

    def _result(self) -> ImportResult:
        queue = self.engine.queue
        return ImportResult(self.read, queue.snapshot().stored, queue.failed(), time.monotonic() - self.started)

    def _raise_errors(self) -> None:
        """Raise errors of requests, unless a `BatchError` at the end reports their items."""
        if self.engine.errors:
            if self.engine.settings.raise_on_error:
                self.engine.drop_request_errors()
            self.engine.raise_errors()
