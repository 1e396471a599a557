"""Edits rows before a plan reads them: moves nested values into columns of their own, and applies `null=`."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import replace
from functools import partial
from typing import Any

from weaviate.files.rows import Part, Survey
from weaviate.files.values.column_survey import Columns, ColumnSurvey, survey_rows
from weaviate.types import JsonObject, is_mapping


class RowEdits:
    """The changes that the options of an import make to each row, for all sources except CSV and Excel.

    With the path `payload.city`, the row `{"payload": {"city": "Bonn", "zip": 1}}` becomes
    `{"payload": {"zip": 1}, "payload.city": "Bonn"}`. Later steps treat the path like any other column.

    `named`: the columns that the options name. A name with a dot is a path, unless a row has a key with that name.
    `null`: a string that is replaced by None.
    `table_columns`: the columns of the source, if all of its rows have the same columns.
    """

    def __init__(self, named: Iterable[str], null: str | None = None, table_columns: Collection[str] = ()) -> None:
        paths = [name for name in dict.fromkeys(named) if "." in str(name) and name not in table_columns]
        if table_columns:
            paths = [path for path in paths if any(path.startswith(f"{name}.") for name in table_columns)]
        self.paths = sorted(paths, key=lambda path: -path.count("."))
        """The longest paths come first, so that `a.b.c` is taken out of `a.b` before `a.b` moves."""
        self.found_paths: set[str] = set()
        """The paths that led to a nested value in at least one row so far."""
        self._null = null
        self._is_table = bool(table_columns)
        self.is_needed = bool(self.paths) or null is not None

    def has_path_into(self, column: str) -> bool:
        """Return True if an option names a dotted path into this column, such as `payload.city` for `payload`."""
        return any(path.startswith(f"{column}.") for path in self.paths)

    def is_null(self, value: object) -> bool:
        """Return True for the string that the option `null` names."""
        return isinstance(value, str) and value == self._null

    def with_moved_values(self, row: JsonObject) -> JsonObject:
        """Return a row whose named nested values are columns. The option `null` is not applied."""
        for path in self.paths:
            if path not in row and (taken := _take(row, path)):
                value, rest = taken
                row = rest | {path: value}
                self.found_paths.add(path)
        return row

    def edit_row(self, row: JsonObject) -> JsonObject:
        """Return the edited row. The given row and its nested values are not modified."""
        row = self.with_moved_values(row)
        if self._null is None:
            return row
        return {name: None if self.is_null(value) else value for name, value in row.items()}

    def edit_rows(self, rows: list[Any]) -> list[Any]:
        """Return the edited rows. An exception in the place of a row stays as it is."""
        return [self.edit_row(row) if row.__class__ is dict else row for row in rows]

    def edit_part(self, part: Part) -> Part:
        """Return a chunk of rows with the edits applied. The result keeps the unedited rows as `originals`."""
        if not self.is_needed:
            return part
        rows = self.edit_rows(part.rows)
        if self._is_table:  # a missing nested value is an empty cell
            empty_cells = dict.fromkeys(self.paths)
            rows = [empty_cells | row if row.__class__ is dict else row for row in rows]
        return replace(part, rows=rows, originals=part.rows, types=None)

    def survey(self, columns: Columns) -> Survey:
        """Return a survey that passes edited values to `columns`."""
        if not self.is_needed:
            return Survey(columns, partial(survey_rows, columns=columns))

        def survey_of(name: str) -> ColumnSurvey:
            is_edited = self._null is not None or self.has_path_into(name)
            return _EditingSurvey(name, self, columns) if is_edited else columns(name)

        def add_rows(rows: list[Any]) -> bool:
            return survey_rows(self.edit_rows(rows), columns)

        return Survey(survey_of, add_rows)


class _EditingSurvey(ColumnSurvey):
    """Edits the values of one column of a table, and passes them on to the surveys of the resulting columns."""

    def __init__(self, name: str, edits: RowEdits, columns: Columns) -> None:
        super().__init__(is_key=False, drops_uuids=False)
        self._name = name
        self._edits = edits
        self._columns = columns

    @property
    def needs_all(self) -> bool:
        return True

    def add(self, values: Sequence[Any]) -> None:
        rows = [{self._name: value} for value in values]
        survey_rows(self._edits.edit_rows(rows), self._columns)

    def declare(self, example: Any) -> None:
        for name, value in self._edits.edit_row({self._name: example}).items():
            self._columns(name).declare(value)


def _take(values: Mapping[str, Any], path: str) -> tuple[Any, JsonObject] | None:
    """Return the value at a dotted path and a copy of `values` without it, or None if there is no such value.

    A key may contain dots itself. A nested object that has no keys left is removed too.
    """
    if path in values:
        rest = dict(values)
        return rest.pop(path), rest
    dot = len(path)
    while (dot := path.rfind(".", 0, dot)) >= 0:
        key = path[:dot]
        nested = values.get(key)
        if is_mapping(nested) and (taken := _take(nested, path[dot + 1 :])):
            value, nested_rest = taken
            rest = {**values, key: nested_rest}
            if not nested_rest:
                del rest[key]
            return value, rest
    return None
