"""Derives the uuid of a row from several properties, as in `uuid=[Chunk.doc, Chunk.position]`."""

from __future__ import annotations

from datetime import datetime
from typing import TYPE_CHECKING, Any, NamedTuple
from uuid import UUID

from weaviate._core.uuids import is_blank
from weaviate.files.import_report import FileError
from weaviate.files.values.cell_formats import check_key_digits
from weaviate.util import key_uuid

if TYPE_CHECKING:
    from collections.abc import Callable, Mapping, Sequence

    from weaviate.files.plan.import_plan import ImportPlan
    from weaviate.types import JsonObject

_PARSERS: Mapping[str | None, Callable[[Any], object]] = {"date": datetime.fromisoformat, "uuid": UUID}
"""The data types whose values have several spellings as strings."""


class _KeyPart(NamedTuple):
    """A property of the key. `column` is None as long as no row has had a value for it."""

    name: str
    column: str | None
    parse: Callable[[Any], object] | None


class CompoundKeyReader:
    """Reads the key of a row from its converted values, so that the spelling of the source does not count.

    Raises `FileError` if a table stores no column for one of the `names`.
    """

    def __init__(self, plan: ImportPlan, names: Sequence[str]) -> None:
        self._has_cells = plan.source.has_cells
        self._parts = [_find_part(plan, name) for name in names]
        self.columns = [part.column for part in self._parts if part.column]
        """The columns of the key."""

    def uuid(self, row: JsonObject, values: JsonObject, class_name: str) -> str:
        """Return the uuid of a row. Raises `ValueError` for a part of the key that identifies nothing."""
        found: list[object] = []
        for name, column, parse in self._parts:
            value = values.get(name)
            if is_blank(value):
                raise ValueError(f"{name} is a part of the key, but it is blank: give each row a value")
            if self._has_cells and column:
                _check_cell(column, row[column])
            found.append(parse(value) if parse and isinstance(value, str) else value)
        return key_uuid(class_name, *found)


def _check_cell(column: str, cell: str) -> None:
    try:
        check_key_digits(cell)
    except ValueError as error:
        raise ValueError(f"{column} is {cell!r}, expected {error}") from None


def _find_part(plan: ImportPlan, name: str) -> _KeyPart:
    """Return the part of the key that `name` means: a column, or else a property."""
    targets = plan.property_targets()
    stored_name = plan.names.property_of(name) or name
    column = name if name in targets else next((each for each in targets if targets[each].name == stored_name), None)
    if column is not None:
        return _KeyPart(targets[column].name or name, column, _PARSERS.get(targets[column].data_type))
    if plan.source.names and plan.targets:
        raise FileError(f"uuid names {name!r}, but each part of a key must be a stored column: {', '.join(targets)}")
    return _KeyPart(stored_name, None, None)
