"""The dialects of CSV and Excel files, whose cells are strings that are parsed by the type of their column."""

from collections.abc import Callable, Collection, Mapping
from dataclasses import replace
from functools import partial
from typing import Any

from weaviate._core.uuids import derived_uuid, is_uuid, read_uuid
from weaviate.files.dialect import Detection, NewColumn, PlannedColumn
from weaviate.files.import_report import Note
from weaviate.files.sources.dialects import FileValues
from weaviate.files.values.cell_formats import TypedCell, check_key_digits
from weaviate.files.values.cell_survey import CellSurvey, SheetSurvey
from weaviate.files.values.column_names import UUID_COLUMN
from weaviate.files.values.column_survey import ColumnSurvey, was_empty
from weaviate.files.values.conversions import DATABASE_NULL, Notation, Reader, checked, fit_test
from weaviate.types import JsonObject


class _Cells(FileValues):
    default_type = "text"
    is_empty_missing = True
    tells_number_types = False

    _open_types: Collection[str] = ()
    _survey_class = CellSurvey

    def paths_among(self, names: Collection[str]) -> Collection[str]:
        return ()

    def survey(self, survey: ColumnSurvey, column: NewColumn) -> ColumnSurvey:
        new = partial(self._survey_class, column.name)
        wanted = column.data_type or ("text" if column.is_embedded else None)
        cells = new(wanted, column.options, is_key=survey.is_key or column.is_key_part, proves=column.proves)
        survey = replace(survey, values=self._value_type(survey, column), cells=cells)
        may_expect_other = column.options.get("detect_types") or was_empty(column.known)
        if column.data_type == "text" and may_expect_other and not survey.is_key:
            return replace(survey, as_new=new(None, {**column.options, "detect_types": True}, is_key=False))
        return survey

    def is_export(self, columns: Mapping[str, ColumnSurvey]) -> bool:
        return next(iter(columns)) == UUID_COLUMN and is_uuid(columns[UUID_COLUMN].first)

    def notes_on_new_properties(self, missing: str, *, are_doubted: bool) -> list[Note]:
        return [Note(f"{missing}New properties are texts. To find numbers, dates and booleans", "detect_types")]

    def reader(self, column: PlannedColumn, kind: type) -> Reader | None:
        read = self._converted(column, kind)
        cells = column.survey.cells
        data_type = column.data_type if column.definition else None
        if cells is None or not (column.is_cut and column.is_inferred) or data_type == "text":
            return read
        # Only the first rows have chosen the data type.
        if column.is_detected and data_type:
            return checked(partial(cells.fits, data_type, column.decimal), data_type, read)
        fits = fit_test(column.definition, keeps_digits=True)
        return checked(lambda cell: cell == DATABASE_NULL or fits(cell), data_type, read)

    def readable(self, row: JsonObject, read: Callable[[str, Any], Any]) -> JsonObject:
        return {name: read(name, cell or None) for name, cell in row.items()}

    def key_reader(self, class_name: str, *, derives: bool, is_index: bool, is_id_of_table: bool) -> Reader:
        return partial(_derive_from_cell, class_name) if derives else read_uuid

    def key_check(self) -> Callable[[Any], None] | None:
        return check_key_digits


def _derive_from_cell(class_name: str, cell: str) -> str:
    check_key_digits(cell)
    return derived_uuid(cell.strip(), class_name)


class TextCells(_Cells):
    r"""The cells of a CSV file. \N is null, as in the dumps of databases, except in an export of this client."""

    def __init__(self, separator: str, *, has_crlf: bool) -> None:
        self.likely_decimal = {",": ".", ";": ","}.get(separator)
        self._is_like_export = separator == "," and has_crlf  # database dumps have LF line ends

    def detection(self, wish: bool | None, *, sees_all: bool) -> Detection:
        return Detection(detects=bool(wish), proves=sees_all and wish is None)

    def is_export(self, columns: Mapping[str, ColumnSurvey]) -> bool:
        return self._is_like_export and super().is_export(columns)

    def drops_database_null(self, columns: Mapping[str, ColumnSurvey], *, is_proven: bool) -> bool:
        return is_proven or not self.is_export(columns)


class SheetCells(_Cells):
    """The cells of an Excel file. Its numbers, dates and booleans are `TypedCell`s."""

    _survey_class = SheetSurvey

    def detection(self, wish: bool | None, *, sees_all: bool) -> Detection:
        return Detection(detects=True, proves=sees_all and wish is None)

    def converter(self, data_type: str, kind: type, notation: Notation) -> Reader | None:
        if TypedCell in kind.__mro__:  # a number cell always has a decimal point
            notation = Notation(date_order=notation.date_order, date_format=notation.date_format)
        return super().converter(data_type, kind, notation)
