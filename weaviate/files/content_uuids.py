"""The uuids of `uuid="content"`, and the other ones that released versions gave to the same rows."""

from __future__ import annotations

from contextlib import suppress
from typing import TYPE_CHECKING

from weaviate._core.arguments import PROPERTY_NAME
from weaviate._core.uuids import derived_uuid
from weaviate.connect.encoding import encode_json
from weaviate.files.column_names import is_pandas_index, property_name
from weaviate.files.sources import ROW_ERRORS
from weaviate.files.values import DATABASE_NULL

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping, Sequence

    from weaviate.files.import_plan import ImportPlan
    from weaviate.types import JsonObject


class ContentUuids:
    """Derives uuids from the values of rows. `properties`: the property of each column.

    `is_converted`: the values may differ from those of the row.
    """

    def __init__(self, plan: ImportPlan, properties: Mapping[str, str | None]) -> None:
        self._source, self._properties = plan.source, properties
        self._class_name, self._tenant = plan.request.class_name, plan.request.tenant
        self._index = {
            *plan.source.index,
            *(name for name in plan.columns if name.startswith("__") and is_pandas_index(name)),
        }
        self._names = _content_names(properties, is_file=plan.source.is_file)
        self._plan = plan
        self._unselected = [name for name in plan.columns if plan.is_unselected(name)]

    def content(self, row: JsonObject, values: JsonObject, *, is_converted: bool) -> JsonObject:
        """Return the content of 0.3.0: the values as they are read from a file, or as a program gave them."""
        content = values
        if is_converted and not self._source.is_file:
            places = self._properties.items()
            content = {place: row[name] for name, place in places if place and row.get(name) is not None}
        return {self._names.get(place, place): value for place, value in content.items()} if self._names else content

    def uuid(self, content: JsonObject) -> str:
        """Return the uuid that a new object gets."""
        return content_uuid(content, self._class_name, self._tenant)

    def others(
        self, row: JsonObject, original: JsonObject, content: JsonObject, names: Sequence[str], *, is_converted: bool
    ) -> list[str]:
        """Return the uuids that the row may have from a released version, or from the other `names` of its class."""
        uuids = [content_uuid(content, name, self._tenant) for name in names]
        contents = list(self._older_contents(row, content, is_converted=is_converted))
        if not self._source.has_cells and (self._unselected or original is not row):
            contents.append(self._content_without_options(row, original, content))
        for other in contents:
            with suppress(*ROW_ERRORS):  # then no version stored it
                uuids += [content_uuid(other, name, self._tenant) for name in (self._class_name, *names)]
        return uuids

    def _content_without_options(self, row: JsonObject, original: JsonObject, content: JsonObject) -> JsonObject:
        """Return the content in 0.5.0 and earlier, which ignored `columns`, `null` and paths for this source."""
        plan = self._plan
        edited = [name for name, value in original.items() if row.get(name) is not value]
        moved = {self._properties.get(path) for path in plan.edits.found_paths}
        older = {name: value for name, value in content.items() if name not in moved}
        restored = {name: plan.names.property_of(name) for name in (*self._unselected, *edited)}
        spellings = _content_names(restored, is_file=self._source.is_file)
        for name, place in restored.items():
            if place and original.get(name) is not None:
                older[spellings.get(place, place)] = original[name]
        return older

    def _older_contents(self, row: JsonObject, content: JsonObject, *, is_converted: bool) -> Iterator[JsonObject]:
        """Yield what released versions took for the content of a row, where that may be something else."""
        if self._index:  # 0.2.0 left out a named index, and 0.3.0 the unnamed one of a file
            left_out = self._index | {self._properties.get(name) for name in self._index}
            yield {name: value for name, value in content.items() if name not in left_out}
            yield content | {name: row[name] for name in self._index if row.get(name) is not None}
        if self._source.has_cells:
            yield from self._older_cells(row, content)
        elif self._source.is_file:  # 0.2.0 did not convert values that have a type
            if is_converted and any(row.get(name) is not value for name, value in content.items() if name in row):
                yield {name: row[name] for name in self._properties if row.get(name) is not None}
        elif len(content) < len(row) and self._source.had_nulls:  # 0.1.0 counted None
            nulls = {name: None for name, value in row.items() if value is None and name in self._properties}
            if nulls:
                yield content | nulls

    def _older_cells(self, row: JsonObject, content: JsonObject) -> Iterator[JsonObject]:
        r"""Yield the content with \N as a string, as in 0.2.0, and as no value, as in 0.3.0."""
        cells = self._source.older_cells(row)
        if cells or DATABASE_NULL in row.values():
            cells |= {name: cell for name, cell in row.items() if cell == DATABASE_NULL}
            places = {place: cells[name] for name, place in self._properties.items() if place and name in cells}
            older = content | {self._names.get(place, place): cell for place, cell in places.items()}
            yield older
            yield {name: value for name, value in older.items() if value != DATABASE_NULL}


def _content_names(kept: Mapping[str, str | None], *, is_file: bool) -> dict[str, str]:
    """Return the properties whose column is spelled in another way, which uuids of the content have always included."""
    return {
        place: name
        for name, place in kept.items()
        if place and place != name and PROPERTY_NAME.fullmatch(name) and (not is_file or property_name(name) == place)
    }


def content_uuid(properties: JsonObject, class_name: str, tenant: str | None) -> str:
    """Return the same uuid for the same properties, class and tenant."""
    try:
        content = encode_json(sorted(properties.items()), "properties").decode()
    except (TypeError, ValueError):
        encode_json(properties, "properties")  # raises the same error with the name of the property
        raise
    return derived_uuid(content, f"{class_name}/{tenant or ''}/")
