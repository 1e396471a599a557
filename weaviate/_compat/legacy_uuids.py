"""Computes the uuids that earlier releases of this client gave to a row with `uuid="content"`.

These uuids differ from today's uuid where a release read the row differently. An import looks these uuids up. If the
class has an object with such an older uuid, the row replaces that object and creates no duplicate.
"""

from __future__ import annotations

from contextlib import suppress
from typing import TYPE_CHECKING

from weaviate._compat.unsorted_sets import UNSORTED_COLUMN
from weaviate.files.plan.content_uuids import hashed_names
from weaviate.files.sources.base_source import ROW_ERRORS, Source
from weaviate.files.sources.excel_sheets import EscapedCell
from weaviate.files.sources.file_sources import DelimitedSource
from weaviate.files.sources.object_source import ObjectSource
from weaviate.files.sources.table_sources import ArrowSource, PolarsSource
from weaviate.files.values.cell_formats import ShownCell
from weaviate.files.values.column_names import is_pandas_index
from weaviate.files.values.conversions import DATABASE_NULL

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping, Sequence

    from weaviate.files.plan.content_uuids import ContentUuids
    from weaviate.files.plan.import_plan import ImportPlan
    from weaviate.types import JsonObject


class LegacyUuids:
    """Rebuilds the content that earlier releases hashed for a row, and derives the uuids of that content.

    `properties`: the name of the property of each column. `current`: derives the content uuids of this version.
    """

    def __init__(self, plan: ImportPlan, properties: Mapping[str, str | None], current: ContentUuids) -> None:
        self._plan = plan
        self._source = source = plan.source
        is_polars = isinstance(source, PolarsSource) or (isinstance(source, ArrowSource) and source.is_polars)
        self._hashed_nulls = is_polars or isinstance(source, ObjectSource)
        self._properties = properties
        self._current = current
        unnamed_index = (name for name in plan.columns if name.startswith("__") and is_pandas_index(name))
        self._index_columns = {*plan.source.index, *unnamed_index}
        self._unselected = [name for name in plan.columns if plan.is_unselected(name)]

    def uuids(
        self, row: JsonObject, original: JsonObject, content: JsonObject, names: Sequence[str], *, is_converted: bool
    ) -> list[str]:
        """Return the uuids that earlier releases may have given to a row. For most rows, the list is empty.

        `original`: the row before `RowEdits` changed it. `content`: the dict that this version hashes.
        `names`: other names of the class, such as aliases. Each name gives another uuid.
        `is_converted`: False if the stored values are known to equal the row's values.
        """
        contents: list[JsonObject] = []
        if UNSORTED_COLUMN in original:  # all earlier releases hashed the row with these values
            content = self.unsorted_content(original)
            original = original | original[UNSORTED_COLUMN]
            row = self._plan.edits.edit_row(original)
            contents.append(content)
        contents += self._older_contents(row, content, is_converted=is_converted)
        if not self._source.has_cells and (self._unselected or original is not row):
            contents.append(self._content_without_options(row, original, content))
        if self._plan.edits.is_null(""):
            contents.append(self._content_with_empty_strings(original, content))
        uuids: list[str] = []
        for older in contents:
            with suppress(*ROW_ERRORS):  # no release could store a row whose content is not valid JSON
                uuids += [self._current.uuid(older, name) for name in (self._plan.request.class_name, *names)]
        return uuids

    def unsorted_content(self, original: JsonObject) -> JsonObject:
        """Return the dict that releases up to 0.20.0 hashed for a row that has the `UNSORTED_COLUMN`."""
        row = self._plan.edits.edit_row(original | original[UNSORTED_COLUMN])
        return self._current.content(row, {}, is_converted=True)

    def _older_contents(self, row: JsonObject, content: JsonObject, *, is_converted: bool) -> Iterator[JsonObject]:
        """Yield the dicts that versions 0.1.0 to 0.3.0 hashed for a row, where they may differ from `content`."""
        if index := self._index_columns:
            # 0.2.0 left out the named index of a dataframe. 0.3.0 left out the unnamed index in a file.
            left_out = index | {self._properties.get(name) for name in index}
            yield {name: value for name, value in content.items() if name not in left_out}
            yield content | {name: row[name] for name in index if row.get(name) is not None}
        if self._source.has_cells:
            yield from self._older_contents_of_cells(row, content)
        elif self._source.is_file:
            # 0.2.0 did not convert the values of JSON and Parquet files.
            if is_converted and any(row.get(name) is not value for name, value in content.items() if name in row):
                yield {name: row[name] for name in self._properties if row.get(name) is not None}
        elif len(content) < len(row) and self._hashed_nulls:
            # 0.1.0 hashed the properties that are None too, in dicts and in polars.
            nulls = {name: None for name, value in row.items() if value is None and name in self._properties}
            if nulls:
                yield content | nulls

    def _older_contents_of_cells(self, row: JsonObject, content: JsonObject) -> Iterator[JsonObject]:
        r"""Yield the two dicts that earlier releases of this client may have hashed for a CSV or Excel row.

        Yields nothing unless the row has the cell \N, or a cell that these releases read differently. Both dicts have
        the cells as they were read then. The first keeps \N as a string, as in 0.2.0. The second leaves the \N cells
        out, as in 0.3.0.
        """
        shown = {name: cell.saved for name, cell in row.items() if isinstance(cell, ShownCell)}
        if shown:  # up to 0.23.0, merged cells were empty, and numbers had no leading zeros
            content = dict(content)
            for name, saved in shown.items():
                place = self._properties.get(name) or ""
                place = self._current.hashed_names.get(place, place)
                if not saved:
                    content.pop(place, None)
                elif isinstance(content.get(place), str):
                    content[place] = saved
            yield content
        cells = _older_cells(self._source, row)
        if cells or DATABASE_NULL in row.values():
            cells |= {name: cell for name, cell in row.items() if cell == DATABASE_NULL}
            places = {place: cells[name] for name, place in self._properties.items() if place and name in cells}
            older = content | {self._current.hashed_names.get(place, place): cell for place, cell in places.items()}
            yield older
            yield {name: value for name, value in older.items() if value != DATABASE_NULL}

    def _content_without_options(self, row: JsonObject, original: JsonObject, content: JsonObject) -> JsonObject:
        """Return the dict that this client hashed for a row in 0.5.0 and earlier.

        For sources other than CSV and Excel, these releases ignored the options `columns` and `null`, and dotted paths
        to nested values. `original` is the row as the source has it, and `row` is the row after `null` and the paths
        were applied.
        """
        plan = self._plan
        edited = [name for name, value in original.items() if row.get(name) is not value]
        moved = {self._properties.get(path) for path in plan.edits.found_paths}
        older = {name: value for name, value in content.items() if name not in moved}
        restored = {name: plan.names.property_of(name) for name in (*self._unselected, *edited)}
        spellings = hashed_names(restored, is_file=self._source.is_file)
        for name, place in restored.items():
            if place and original.get(name) is not None:
                older[spellings.get(place, place)] = original[name]
        return older

    def _content_with_empty_strings(self, original: JsonObject, content: JsonObject) -> JsonObject:
        """Return the dict that 0.6.0 hashed for a row. That release ignored `null=""`, but no other option."""
        row = self._plan.edits.with_moved_values(original)
        empty = [place for name, place in self._properties.items() if place and self._plan.edits.is_null(row.get(name))]
        return content | {self._current.hashed_names.get(place, place): "" for place in empty}


def _older_cells(source: Source, row: JsonObject) -> dict[str, str]:
    """Return the cells of a row that earlier releases parsed differently, with the values they got, by column."""
    if isinstance(source, DelimitedSource) and not source.layout.has_quotes:
        return {name: cell[1:-1].replace('""', '"') for name, cell in row.items() if cell[:1] == cell[-1:] == '"'}
    return {name: cell.written for name, cell in row.items() if isinstance(cell, EscapedCell)}  # as 0.3.0 read Excel
