"""The few steps in which a blocking job differs from its asyncio twin, apart from `await`."""

from __future__ import annotations

import asyncio
import time
from collections.abc import AsyncIterator, Callable, Iterator
from contextlib import AbstractContextManager, nullcontext, suppress
from typing import TYPE_CHECKING

from weaviate.connect.flow import finish_in_thread
from weaviate.files.rows import Part, is_batch
from weaviate.files.sources.object_source import ObjectSource
from weaviate.files.sources.row_groups import RowGroups
from weaviate.files.sources.table_sources import is_arrow

if TYPE_CHECKING:
    from weaviate.files.jobs.row_import import RowImport


_READ_SECONDS = 0.005
"""The time for which a thread reads parts. Switching threads for each row would take longer than reading the row."""


class ThreadWaiting:
    """Does everything in the caller's thread."""

    is_async = False

    def call[T](self, function: Callable[[], T], *, may_block: bool, must_finish: bool = False) -> T:
        """Call a function."""
        del may_block, must_finish
        return function()

    def parts(self, rows: RowImport, size: int | None) -> Iterator[Part]:
        """Return the rows of the source, in chunks."""
        return rows.parts(size)


class TaskWaiting:
    """Keeps what may block out of the event loop."""

    is_async = True

    async def call[T](self, function: Callable[[], T], *, may_block: bool, must_finish: bool = False) -> T:
        """Call a function, in a thread if it `may_block`. With `must_finish`, a cancellation waits for its end."""
        if not may_block:
            return function()
        return await (finish_in_thread(function) if must_finish else asyncio.to_thread(function))

    def parts(self, rows: RowImport, size: int | None) -> AsyncIterator[Part]:
        """Return the rows of the source, in chunks. Files are read in a thread."""
        return _read_in_thread(rows.parts(size)) if reads_files(rows) else _parts_of_objects(rows, size)


def reads_files(rows: RowImport) -> bool:
    """Return True if reading may block on I/O, because the source is a file or an Arrow table, stream or dataset."""
    return rows.path is not None or is_arrow(rows.objects)


def cleaning_up(error: BaseException | None) -> AbstractContextManager[None]:
    """Return a context for a step after `error`. If that is a cancellation, the context suppresses a second one.

    An anyio cancel scope cancels every later await too. The caller must get the first error, which has the `result`.
    """
    return suppress(asyncio.CancelledError) if isinstance(error, asyncio.CancelledError) else nullcontext()


async def _parts_of_objects(rows: RowImport, batch_size: int | None) -> AsyncIterator[Part]:
    """Yield the rows of a sync or async iterable in parts (chunks of consecutive rows).

    The iterable is read in the event loop's thread, because a sqlite3 cursor can't be used from another thread.
    """
    source = rows.source
    if isinstance(source, ObjectSource) and source.is_async:
        groups = RowGroups(source.row_of, rows.request, batch_size)
        is_first = True
        try:
            async for item in rows.objects:
                objects = item if is_batch(item) else (item,)
                for each in objects:
                    if groups.add(each) or is_first:  # the first row makes the plan
                        is_first = False
                        yield groups.take()
        except BaseException:
            rest = groups.take()
            if rest.rows:  # not yielded, because a cancelled task must not wait for room in the queue
                rows.feed(rest)
            raise
        yield groups.take()
    else:
        for part in rows.parts(batch_size):
            yield part


async def _read_in_thread[T](parts: Iterator[T]) -> AsyncIterator[T]:
    """Iterate over `parts` (chunks of rows) in a thread. If the iterator raises, first yield the earlier chunks."""
    while True:
        some, error = await asyncio.to_thread(_read_some, parts)
        for part in some:
            yield part
        if error is not None:
            raise error
        if not some:
            return


def _read_some[T](parts: Iterator[T]) -> tuple[list[T], Exception | None]:
    """Read chunks of rows for about `_READ_SECONDS`. Return the chunks, and the exception if the iterator raised."""
    some: list[T] = []
    end = time.monotonic() + _READ_SECONDS
    try:
        for part in parts:
            some.append(part)
            if time.monotonic() > end:
                break
    except Exception as error:  # noqa: BLE001 - raised by the caller
        return some, error
    return some, None
