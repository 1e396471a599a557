"""`client.data_object.export`: read all objects of a class or of a filter, as dicts, Arrow tables or dataframes."""

from __future__ import annotations

import logging
import weakref
from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack
from typing import TYPE_CHECKING, Any, Generic, Self, TypeVar, cast

from weaviate._core.arguments import check_minimum, check_type, count_text
from weaviate._core.imports import optional_package
from weaviate._core.objects import as_array, with_default_vector, with_each_vector
from weaviate._core.terminal import is_shown, progress_bar
from weaviate._objects.arrow_columns import ArrowColumns, ArrowTable, unpacked
from weaviate._objects.object_origin import typed_page
from weaviate._query.uuid_ranges import UuidRange, UuidRanges
from weaviate._scan.object_reader import ObjectReader, Page
from weaviate.connect.connection import AsyncConnection, Connection
from weaviate.connect.flow import BackgroundTasks, BackgroundThreads
from weaviate.types import ClassName, JsonObject

if TYPE_CHECKING:
    import pandas as pd  # pyright: ignore[reportMissingTypeStubs]
    import polars as pl

    from weaviate.data.vector_map import Figure, Reducer

_LOG = logging.getLogger("weaviate")

T = TypeVar("T")
B = TypeVar("B", bound="BackgroundThreads[UuidRange | None] | BackgroundTasks[UuidRange | None]")


class ObjectBatch(Generic[T]):
    """One batch of objects from an export. Iterate over the objects, or convert the batch to a table.

    All batches of an export have the same columns.
    """

    def __init__(
        self,
        class_name: ClassName,
        objects: list[JsonObject],
        columns: ArrowColumns,
        *,
        arrays: bool = False,
        tenant: str | None = None,
        selected: Sequence[str] | None = None,
    ) -> None:
        self._arrays = arrays
        self._selected = selected
        self._class_name = class_name
        self._tenant = tenant
        self._objects = objects
        self._columns = columns

    def __len__(self) -> int:
        return len(self._objects)

    def __iter__(self) -> Iterator[T]:
        objects = typed_page(self._class_name, self.to_dicts(), self._tenant, selected=self._selected)
        return iter(cast("list[T]", objects))

    def __repr__(self) -> str:
        return f"<{type(self).__name__} of {count_text(len(self))}>"

    def _repr_html_(self) -> str:
        from weaviate.display.html_tables import MOST_ROWS, objects_html

        return objects_html(unpacked(self._objects[:MOST_ROWS]), len(self))

    def to_dicts(self) -> list[JsonObject]:
        """Return the objects as `data_object.get` does: `{"id": ..., "class": ..., "properties": {...}, ...}`.

        >>> [batch] = client.data_object.export(Author, properties=[Author.name])
        >>> batch.to_dicts()[0]["properties"]
        {'name': 'Rachel Carson'}
        """
        objects = (
            [with_each_vector(item, as_array) for item in self._objects] if self._arrays else unpacked(self._objects)
        )
        return [with_default_vector(item) for item in objects] if self._columns.has_twin else objects

    def to_arrow(self) -> ArrowTable:
        """Return a `pyarrow.Table` with the columns `id`, the properties, and `vector` or `vectors.NAME`.

        >>> [batch] = client.data_object.export(Author, properties=[Author.name])
        >>> batch.to_arrow().column_names
        ['id', 'name']
        """
        return self._columns.table(self._objects)

    def to_pandas(self) -> pd.DataFrame:
        """Return a pandas dataframe with the columns of `to_arrow`.

        >>> [batch] = client.data_object.export(Author, properties=[Author.name])
        >>> batch.to_pandas()["name"].tolist()
        ['Rachel Carson']
        """
        return _to_pandas(self.to_arrow())

    def to_polars(self) -> pl.DataFrame:
        """Return a polars dataframe with the columns of `to_arrow`.

        >>> [batch] = client.data_object.export(Author, properties=[Author.name])
        >>> batch.to_polars()["name"].to_list()
        ['Rachel Carson']
        """
        return _to_polars(self.to_arrow())


class BaseExport(Generic[T, B]):
    """The shared logic of `Export` and `AsyncExport`, which differ only in how they wait for reads."""

    def __init__(
        self, background: B, reader: ObjectReader, parallel: int, resume: str | None, progress: bool | None
    ) -> None:
        check_minimum(parallel, "parallel", 1)
        self._background = background
        self._reader = reader
        self._ranges = UuidRanges(parallel) if resume is None else _resumed(reader, resume, parallel)
        self._progress = progress
        self._bar = ExitStack()
        weakref.finalize(self, self._bar.close)  # if closed later, the bar may wait for a thread that has ended
        self._advance: Callable[[int], None] | None = None
        self._returned = 0
        self._has_started = self._is_closed = self._is_converted = False

    @property
    def position(self) -> str | None:
        """The position after the last returned batch, for `export(..., resume=position)`. None if nothing is left."""
        ranges = self._ranges.position
        return None if ranges is None else f"{_source_of(self._reader)}:{ranges}"

    def _read_ahead(self) -> bool:
        """Start the next reads. Return False if the export is closed or complete."""
        if self._is_closed:
            return False
        for part in self._background.take_lost():
            if part is not None:
                part.is_active = False
        if not self._has_started:
            self._has_started = True
            if is_shown(self._progress):
                self._background.start(None, self._reader.count())
        while (part := self._ranges.take()) is not None:
            self._background.start(part, self._reader.read(part))
        if self._ranges.position is None:
            if self._advance is None and is_shown(self._progress):  # the export finished before the count
                self._show_progress(self._returned)
            self._stop()
        return not self._is_closed

    def _accept(self, part: UuidRange | None, result: Any, error: BaseException | None) -> ObjectBatch[T] | None:
        """Process the result of a background read, and return its batch, or None if it has no objects.

        If `part` is None, the result is the object count for the progress bar. If reading a range failed, its error is
        raised, and the range is read again when the iteration continues.
        """
        if part is None:
            self._show_progress(result)
            return None
        if error is not None:
            part.is_active = False
            raise error
        page: Page = result
        self._ranges.advance(part, page.end, page.step)
        columns = self._reader.columns
        if not page.objects or columns is None:
            return None
        columns.learn_dimensions(page.objects)
        self._returned += len(page.objects)
        if self._advance is not None:
            self._advance(len(page.objects))
        self._read_ahead()
        return ObjectBatch(
            self._reader.class_name,
            page.objects,
            columns,
            arrays=self._reader.returns_arrays,
            tenant=self._reader.tenant,
            selected=self._reader.selected,
        )

    def _show_progress(self, total: int | None) -> None:
        """Show a progress bar, once the objects are counted."""
        bar = progress_bar(f"Exporting {self._reader.name}", total, wanted=self._progress)
        self._advance = self._bar.enter_context(bar)
        self._advance(self._returned)

    def _stop(self) -> None:
        self._is_closed = True
        self._reader.patience.give_up()
        self._background.cancel()
        self._bar.close()

    def _start_conversion(self) -> None:
        """Raise if an earlier conversion or `close` has ended the export. After a loop, the rest may be wanted."""
        was_converted = self._is_converted and self._returned > 0
        was_closed_early = self._is_closed and self.position is not None
        if was_converted or was_closed_early:
            raise ValueError(
                f"this export of {self._reader.name} was already converted or closed, so the result would lack "
                "objects: keep the first result, or call export again"
            )
        if self._is_closed and self._returned:
            _LOG.warning("The result is empty, because the export of %s has returned all objects.", self._reader.name)
        self._is_converted = True

    def _joined(self, tables: Sequence[ArrowTable]) -> ArrowTable:
        """Concatenate the tables. If there are none, return an empty table with the columns of the class."""
        if tables or self._reader.columns is None:
            return optional_package("pyarrow").concat_tables(tables)
        return self._reader.columns.table([])


class Export(BaseExport[T, "BackgroundThreads[UuidRange | None]"]):
    """An iterator over the batches of an export. To stop early, use it in a `with` statement or call `close`.

    >>> for batch in client.data_object.export(Author):
    ...     print([author.name for author in batch])
    ['Rachel Carson']

    You can read an export only once. `to_pandas` and its siblings return the objects that are left, so after a complete
    loop they return none. Leaving a `with` block stops the requests for later batches.
    """

    def __init__(
        self, connection: Connection, reader: ObjectReader, parallel: int, resume: str | None, progress: bool | None
    ) -> None:
        super().__init__(BackgroundThreads(connection.run), reader, parallel, resume, progress)

    def __iter__(self) -> Self:
        return self

    def __next__(self) -> ObjectBatch[T]:
        ranges, returned, is_closed = self._ranges.idle_copy(), self._returned, self._is_closed
        try:
            while self._read_ahead():
                batch = self._accept(*self._background.wait())
                if batch is not None:
                    return batch
        except KeyboardInterrupt:
            self._reader.patience.give_up()  # or its threads would wait minutes for a restart, for nobody
            # The interrupt may have dropped a page or kept a read from starting, so a later call reads those again.
            self._background.cancel()
            self._ranges, self._returned, self._is_closed = ranges, returned, is_closed
            raise
        raise StopIteration

    def to_dicts(self) -> list[JsonObject]:
        """Return all objects that the export has not returned yet. See `ObjectBatch.to_dicts`.

        >>> [row["properties"] for row in client.data_object.export(Author).to_dicts()]
        [{'name': 'Rachel Carson'}]
        """
        self._start_conversion()
        return [item for batch in self for item in batch.to_dicts()]

    def to_arrow(self) -> ArrowTable:
        """Return all remaining objects as one `pyarrow.Table`. See `ObjectBatch.to_arrow`.

        >>> client.data_object.export(Article, properties=[Article.title], vectors=True).to_arrow().column_names
        ['id', 'title', 'vector']
        """
        self._start_conversion()
        return self._joined([batch.to_arrow() for batch in self])

    def to_pandas(self) -> pd.DataFrame:
        """Return all remaining objects as one pandas dataframe.

        >>> sorted(client.data_object.export(Article).to_pandas()["title"])
        ['Eels', 'Tides']
        """
        return _to_pandas(self.to_arrow())

    def to_polars(self) -> pl.DataFrame:
        """Return all remaining objects as one polars dataframe.

        >>> client.data_object.export(Article).to_polars()["wordCount"].sum()
        3000
        """
        return _to_polars(self.to_arrow())

    def plot(
        self, color: str | None = None, *, vector: str | None = None, limit: int = 5000, reducer: Reducer | None = None
    ) -> Figure:
        """Draw the vectors as a map, and return a plotly figure. This needs the extra "plot".

        >>> figure = client.data_object.export(Article).plot(color="section")

        * `color`: the property that colors the points. Only its ten most frequent values get their own colors, unless
          they are numbers.
        * `vector`: the name of the vector, if the class has several. A multi-vector is drawn at the mean of its
          vectors.
        * `limit`: the maximum number of points, 5,000 by default. The rest of the class is not read.
        * `reducer`: an algorithm that places the points instead of PCA, such as `sklearn.manifold.TSNE()` or
          `umap.UMAP()`.

        The map has only two dimensions, so two points can be close although their vectors are far apart. A point shows
        at most 8 properties, which `properties` of `export` chooses. Outside a notebook, call the figure's `show()`.
        """
        from weaviate.data.vector_map import VectorMap

        points = VectorMap(self._reader, color, vector, limit, reducer)
        with self:
            for batch in self:
                points.add(batch._objects, batch._columns)  # pyright: ignore[reportPrivateUsage]
                if points.is_full:
                    break
        return points.figure()

    def close(self) -> None:
        """Stop reading. To continue later, pass `position` as `resume`.

        >>> export = client.data_object.export(Article, batch_size=1)
        >>> first = next(export)
        >>> export.close()
        >>> len(client.data_object.export(Article, resume=export.position).to_dicts())
        1
        """
        self._stop()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()


class AsyncExport(BaseExport[T, "BackgroundTasks[UuidRange | None]"]):
    """`Export` for asyncio: `async for batch in client.data_object.export("Article")`."""

    def __init__(
        self,
        connection: AsyncConnection,
        reader: ObjectReader,
        parallel: int,
        resume: str | None,
        progress: bool | None,
    ) -> None:
        super().__init__(BackgroundTasks(connection.run), reader, parallel, resume, progress)

    def __aiter__(self) -> Self:
        return self

    async def __anext__(self) -> ObjectBatch[T]:
        while self._read_ahead():
            batch = self._accept(*await self._background.wait())
            if batch is not None:
                return batch
        raise StopAsyncIteration

    async def to_dicts(self) -> list[JsonObject]:
        """Return all objects that the export has not returned yet. See `ObjectBatch.to_dicts`."""
        self._start_conversion()
        return [item async for batch in self for item in batch.to_dicts()]

    async def to_arrow(self) -> ArrowTable:
        """Return all remaining objects as one `pyarrow.Table`. See `ObjectBatch.to_arrow`."""
        self._start_conversion()
        return self._joined([batch.to_arrow() async for batch in self])

    async def to_pandas(self) -> pd.DataFrame:
        """Return all remaining objects as one pandas dataframe."""
        return _to_pandas(await self.to_arrow())

    async def to_polars(self) -> pl.DataFrame:
        """Return all remaining objects as one polars dataframe."""
        return _to_polars(await self.to_arrow())

    async def plot(
        self, color: str | None = None, *, vector: str | None = None, limit: int = 5000, reducer: Reducer | None = None
    ) -> Figure:
        """Draw the vectors as a map. See `Export.plot`."""
        from weaviate.data.vector_map import VectorMap

        points = VectorMap(self._reader, color, vector, limit, reducer)
        async with self:
            async for batch in self:
                points.add(batch._objects, batch._columns)  # pyright: ignore[reportPrivateUsage]
                if points.is_full:
                    break
        return points.figure()

    async def close(self) -> None:
        """Stop reading. To continue later, pass `position` as `resume`."""
        self._stop()

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, *_: object) -> None:
        await self.close()


def _source_of(reader: ObjectReader) -> str:
    return f"{reader.name}/{reader.tenant}" if reader.tenant else reader.name


def _resumed(reader: ObjectReader, position: str, parallel: int) -> UuidRanges:
    """Parse a `position` into the ranges left to read. Raises `ValueError` if it is of another class or tenant."""
    source, _, ranges = check_type(position, str, "resume").partition(":")
    try:
        if source in {_source_of(reader), reader.name}:  # a position that 0.24.0 gave has no tenant
            return UuidRanges(parallel, ranges)
    except ValueError:
        pass
    raise ValueError(
        f"resume={position!r} is not a position in an export of {_source_of(reader)}: "
        "pass the `position` of an export of the same class and tenant"
    )


def _to_pandas(table: ArrowTable) -> pd.DataFrame:
    """Convert an Arrow table to a pandas dataframe, with nullable dtypes for integers and booleans."""
    pandas, arrow = optional_package("pandas"), optional_package("pyarrow")
    types = {arrow.int64(): pandas.Int64Dtype(), arrow.bool_(): pandas.BooleanDtype()}
    return cast("pd.DataFrame", table.to_pandas(types_mapper=types.get))


def _to_polars(table: ArrowTable) -> pl.DataFrame:
    return cast("pl.DataFrame", optional_package("polars").from_arrow(table))
