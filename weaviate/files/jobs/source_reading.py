"""Opens and reads the source of an import or an update, blocking or with asyncio. `RowImport` converts the rows."""

from __future__ import annotations

import asyncio
import time
from contextlib import suppress
from functools import partial
from typing import TYPE_CHECKING, TypeVar

from weaviate.exceptions import WeaviateBaseError
from weaviate.files.sources.object_source import ObjectSource, is_batch
from weaviate.files.sources.table_sources import is_arrow

if TYPE_CHECKING:
    from collections.abc import AsyncIterator, Awaitable, Callable, Iterator

    from weaviate.connect.flow import Flow
    from weaviate.files.jobs.row_import import RowImport
    from weaviate.files.plan.row_reader import ReadPart
    from weaviate.files.sources.base_source import Part

T = TypeVar("T")

_READ_SECONDS = 0.005
"""The time for which a thread reads parts. Switching threads for each row would take longer than reading the row."""


def is_input_error(error: BaseException) -> bool:
    """Return True for an error from reading the input, as opposed to a Weaviate error, an interrupt or a cancellation.

    After an input error, the rows that were already read can still be stored.
    """
    return isinstance(error, Exception) and not isinstance(error, WeaviateBaseError)


def start_rows(rows: RowImport, ask: Callable[[Flow[None]], None]) -> None:
    """Prepare an import: open the source, look up the class, survey the columns, and create what the schema lacks.

    `ask` runs a flow, which sends requests to the server.
    """
    rows.planner.open()
    ask(rows.planner.find_class())
    rows.planner.survey()
    ask(rows.planner.start())


async def start_rows_async(rows: RowImport, ask: Callable[[Flow[None]], Awaitable[None]]) -> None:
    """Prepare an import with asyncio: open the source, look up the class, survey the columns, and extend the schema.

    `ask` runs a flow, which sends requests to the server. Steps that may block run in a thread.
    """
    await _call(partial(rows.planner.open, is_async=True), in_thread=_reads_files(rows))
    await ask(rows.planner.find_class())
    may_block = _reads_files(rows) or not rows.source.is_stream or bool(rows.request.options)
    await _call(rows.planner.survey, in_thread=may_block)
    await ask(rows.planner.start())


def rehearse(rows: RowImport, ask: Callable[[Flow[None]], None]) -> None:
    """Read and check all rows before the first write, if a later refusal would do harm. Call `start_rows` first."""
    if rehearsal := rows.rehearsal():
        for _ in read_rows(rehearsal, ask, None):
            pass


async def rehearse_async(rows: RowImport, ask: Callable[[Flow[None]], Awaitable[None]]) -> None:
    """Do the same as `rehearse` with asyncio."""
    if rehearsal := rows.rehearsal():
        async for _ in read_rows_async(rehearsal, ask, None):
            pass


def read_rows(rows: RowImport, ask: Callable[[Flow[None]], None], size: int | None) -> Iterator[ReadPart]:
    """Yield all rows converted to objects, in chunks, for callers that don't use a batch engine.

    `ask` runs a flow, and `size` is the batch size. If reading raises, the chunks that are ready are yielded first.
    """
    try:
        for part in rows.parts(size):
            if rows.feed(part):
                ask(rows.settle())
            yield from _ready_rows(rows, ask)
    except Exception as error:
        if is_input_error(error):
            with suppress(Exception):
                ask(rows.settle(is_last=True))
                yield from _ready_rows(rows, ask, is_last=True)
        yield from rows.take_ready()
        raise
    ask(rows.settle(is_last=True))
    yield from _ready_rows(rows, ask, is_last=True)
    rows.check_vectors_used()


async def read_rows_async(
    rows: RowImport, ask: Callable[[Flow[None]], Awaitable[None]], size: int | None
) -> AsyncIterator[ReadPart]:
    """Yield all rows converted to objects, in chunks, for asyncio callers that don't use a batch engine.

    `ask` runs a flow, and `size` is the batch size. This is the async version of `read_rows`.
    """
    try:
        async for part in async_parts(rows, size):
            if rows.feed(part):
                await ask(rows.settle())
            async for read in _ready_rows_async(rows, ask):
                yield read
    except Exception as error:
        if is_input_error(error):
            with suppress(Exception):
                await ask(rows.settle(is_last=True))
                async for read in _ready_rows_async(rows, ask, is_last=True):
                    yield read
        for read in rows.take_ready():
            yield read
        raise
    await ask(rows.settle(is_last=True))
    async for read in _ready_rows_async(rows, ask, is_last=True):
        yield read
    rows.check_vectors_used()


def _ready_rows(rows: RowImport, ask: Callable[[Flow[None]], None], *, is_last: bool = False) -> Iterator[ReadPart]:
    """Yield the rows that are ready, and then those of each due call of the model."""
    yield from rows.take_ready()
    for call in rows.model_calls(is_last=is_last):
        ask(call)
        yield from rows.take_ready()


async def _ready_rows_async(
    rows: RowImport, ask: Callable[[Flow[None]], Awaitable[None]], *, is_last: bool = False
) -> AsyncIterator[ReadPart]:
    for read in rows.take_ready():
        yield read
    for call in rows.model_calls(is_last=is_last):
        await ask(call)
        for read in rows.take_ready():
            yield read


def _reads_files(rows: RowImport) -> bool:
    """Return True if reading may block on I/O, because the source is a file or an Arrow table, stream or dataset."""
    return rows.planner.is_file or is_arrow(rows.planner.objects)


def async_parts(rows: RowImport, size: int | None) -> AsyncIterator[Part]:
    """Return an async iterator over the rows of the source, in chunks. Files are read in a thread."""
    return _read_in_thread(rows.parts(size)) if _reads_files(rows) else _parts_of_objects(rows, size)


async def _call(function: Callable[[], None], *, in_thread: bool) -> None:
    if in_thread:
        await asyncio.to_thread(function)
    else:
        function()


async def _parts_of_objects(rows: RowImport, batch_size: int | None) -> AsyncIterator[Part]:
    """Yield the rows of a sync or async iterable in parts (chunks of consecutive rows).

    The iterable is read in the event loop's thread, because a sqlite3 cursor can't be used from another thread.
    """
    if isinstance(rows.source, ObjectSource) and rows.source.is_async:
        groups = rows.groups(batch_size)
        is_first = True
        try:
            async for item in rows.planner.objects:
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


async def _read_in_thread(parts: Iterator[T]) -> AsyncIterator[T]:
    """Iterate over `parts` (chunks of rows) in a thread. If the iterator raises, first yield the earlier chunks."""
    while True:
        some, error = await asyncio.to_thread(_read_some, parts)
        for part in some:
            yield part
        if error is not None:
            raise error
        if not some:
            return


def _read_some(parts: Iterator[T]) -> tuple[list[T], Exception | None]:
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
