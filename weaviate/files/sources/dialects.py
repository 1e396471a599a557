"""The dialects of typed values: those of a program, and those of JSON and Parquet files."""

from collections.abc import Collection, Mapping
from dataclasses import replace
from functools import partial
from typing import Any

from weaviate._core.arguments import PROPERTY_NAME, get_valid_uuid
from weaviate._core.uuids import derived_uuid, is_uuid, read_uuid
from weaviate.files.dialect import Dialect, NewColumn, PlannedColumn
from weaviate.files.import_report import FileError, Note
from weaviate.files.options import FileOptions
from weaviate.files.values.cell_survey import DETECTED, CellSurvey
from weaviate.files.values.column_names import UUID_NAMES, ColumnNames, check_names, is_reserved, property_name
from weaviate.files.values.column_survey import ColumnSurvey
from weaviate.files.values.conversions import (
    NUMBER_LISTS,
    NUMBER_TYPES,
    TEXT_TYPES,
    Notation,
    Reader,
    always_fits,
    checked,
    converter,
    fit_test,
    value_reader,
)
from weaviate.files.values.date_formats import DateShape, short_year_advice
from weaviate.files.values.type_inference import ValueType, with_strings
from weaviate.types import JsonObject

_MAY_HOLD_STRINGS = frozenset({"text", "string", "text[]", "string[]", "object", "object[]"})


class PythonValues(Dialect):
    """The values of dicts, models and dataframes. They are stored as in other calls, and a mistake fails its row."""

    noun = "rows"

    _keeps_digits = False
    """True if a new property is a text where the server would round an integer. That of a key always is."""
    _open_types: Collection[str] = ()
    """The types of existing properties whose values are surveyed too, because they may have to become strings."""

    def required_columns(self, names: ColumnNames) -> list[tuple[str, str]]:
        return names.named_columns()

    def check_properties(self, properties: Mapping[str, str | None], key: str | None) -> None:
        if key:
            check_names({name: target for name, target in properties.items() if target == key}, is_table=True)

    def is_like_key(self, name: str) -> bool:
        return name.strip().lower() in UUID_NAMES

    def doubt(self, error: FileError) -> Note:
        return error.note

    def survey(self, survey: ColumnSurvey, column: NewColumn) -> ColumnSurvey:
        strings = partial(CellSurvey, column.name, is_key=survey.is_key)
        survey = replace(survey, values=self._value_type(survey, column))
        if column.data_type in NUMBER_TYPES or column.data_type is None:  # the class may not be known yet
            survey = replace(survey, strings=strings(column.data_type or "number", {}))
        if column.data_type is None and column.options.get("detect_types"):
            survey = replace(survey, detection=strings(None, column.options))
        return survey

    def _value_type(self, survey: ColumnSurvey, column: NewColumn) -> ValueType | None:
        if not (column.data_type is None or column.data_type in self._open_types or column.is_index):
            return None
        # In an existing class, an empty list is no reason for a new field, which auto-schema may not allow.
        sees_all = column.sees_all and column.data_type is None
        return ValueType(keeps_digits=self._keeps_digits or survey.is_key, sees_all=sees_all)

    def notes_on_new_properties(self, missing: str, *, are_doubted: bool) -> list[Note]:
        return [Note(f"{missing}The server adds what is missing")] if missing and are_doubted else []

    def reader(self, column: PlannedColumn, kind: type) -> Reader | None:
        as_text = None
        if column.definition and str not in kind.__mro__ and self._needs_strings(column):
            as_text = partial(with_strings, column.definition)
        if column.is_inferred:
            return self._checked(column, kind, as_text)
        return as_text or (self._converted(column, kind) if column.is_known else None)

    def _needs_strings(self, column: PlannedColumn) -> bool:
        return column.takes_texts

    def _checked(self, column: PlannedColumn, kind: type, as_text: Reader | None) -> Reader | None:
        """Return a function that applies `as_text`, and raises for values that don't fit the inferred data type."""
        values = column.survey.values
        keeps_digits = self._keeps_digits or column.survey.is_key
        all_fit = not (column.is_cut or values is None or values.misleads)
        if all_fit or column.definition is None or always_fits(kind, column.data_type, keeps_digits=keeps_digits):
            return as_text
        check = checked(fit_test(column.definition, keeps_digits=keeps_digits), column.data_type)
        if as_text:
            return lambda value: check(as_text(value))
        return check

    def _converted(self, column: PlannedColumn, kind: type) -> Reader | None:
        if str in kind.__mro__ and (column.data_type is None or column.data_type in TEXT_TYPES):
            return column.read_text
        return self.converter(column.data_type, kind, column.notation) if column.data_type else None

    def encoded(self, names: set[str]) -> set[str]:
        return names

    def key_reader(self, class_name: str, *, derives: bool, is_index: bool, is_id_of_table: bool) -> Reader:
        if derives and is_id_of_table:
            return lambda value: derived_uuid(value, class_name)
        return partial(_read_or_derive, class_name) if derives or is_index else _validate_uuid

    def key_error(self, problem: str, error: ValueError) -> str:
        return str(error)  # the same message as from every other call that takes a uuid

    def content(self, row: JsonObject, values: JsonObject, properties: Mapping[str, str | None]) -> JsonObject:
        return {place: row[name] for name, place in properties.items() if place and row.get(name) is not None}

    def is_hashed_by_column(self, column: str, name: str) -> bool:
        return True

    def former_keys(self, respelled: Collection[str]) -> dict[str, str]:
        return {name: property_name(name) or name for name in respelled if not PROPERTY_NAME.fullmatch(name)}


def _read_or_derive(class_name: str, key: Any) -> str:
    """Return the key itself if it is a uuid, and otherwise a uuid derived from it."""
    return read_uuid(key) if is_uuid(key) else derived_uuid(key, class_name)


def _validate_uuid(value: Any) -> str:
    try:
        return get_valid_uuid(value)
    except TypeError:
        raise ValueError(f"the key of the first row is a uuid, but {value!r} is not one") from None


class FileValues(PythonValues):
    """The values of JSON and Parquet files. No program can adapt them, so they are converted more freely.

    A mistake that concerns a whole column stops the import before its first write.
    """

    noun = "file"

    _keeps_digits = True
    _open_types: Collection[str] = _MAY_HOLD_STRINGS

    def new_name(self, column: str, name: str) -> str:
        is_capitals = column.isupper() and column[0].isalpha() and PROPERTY_NAME.fullmatch(column)
        return column.lower() if is_capitals and not is_reserved(column) else name

    def check_named(self, names: ColumnNames, columns: Collection[str]) -> None:
        roles = names.roles
        named = {
            "rename": [*roles.renamed, *roles.dropped],
            "uuid": [roles.uuid] if roles.uuid else [],
            "vector": list((roles.vectors or {}).values()),
        }
        for option, wanted in named.items():
            for column in wanted:
                if column not in columns:
                    raise FileError(f"{option}: the file has no column {column!r}, it has {', '.join(columns)}")

    def required_columns(self, names: ColumnNames) -> list[tuple[str, str]]:
        return []

    def check_properties(self, properties: Mapping[str, str | None], key: str | None) -> None:
        check_names(properties, is_table=False)

    def is_like_key(self, name: str) -> bool:
        return False

    def doubt(self, error: FileError) -> Note:
        raise error

    def check_strings(self, strings: CellSurvey, definition: JsonObject, options: FileOptions) -> None:
        if options.get("null") is None:
            _refuse_placeholder(strings)
        if strings.date_shapes.keys() == {DateShape.SHORT_YEAR}:
            line, cell = strings.date_shapes[DateShape.SHORT_YEAR]
            raise FileError(f"{strings.name} is {cell} in line {line}. Give {short_year_advice(cell)}")
        if not options.get("detect_types"):
            _refuse_losses(strings, definition)

    def notes_on_new_properties(self, missing: str, *, are_doubted: bool) -> list[Note]:
        return super().notes_on_new_properties(missing, are_doubted=True)

    def _needs_strings(self, column: PlannedColumn) -> bool:
        return column.takes_texts or bool(column.survey.values and column.survey.values.needs_strings)

    def _converted(self, column: PlannedColumn, kind: type) -> Reader | None:
        may_have_beacons = column.has_schema and column.data_type in {"text[]", "object", "object[]"}
        if may_have_beacons and column.definition and str not in kind.__mro__:
            # Tables read every list of beacon strings as cross-references. For these types, restore the strings.
            return partial(with_strings, column.definition)
        return super()._converted(column, kind)

    def converter(self, data_type: str, kind: type, notation: Notation) -> Reader | None:
        if kind is int or (kind is list and data_type in NUMBER_LISTS):  # the server may round these
            return value_reader(data_type, notation)
        return converter(data_type, kind, notation)

    def encoded(self, names: set[str]) -> set[str]:
        return set()

    def key_reader(self, class_name: str, *, derives: bool, is_index: bool, is_id_of_table: bool) -> Reader:
        if not derives:
            return read_uuid
        return lambda key: derived_uuid(key.strip() if isinstance(key, str) else key, class_name)

    def bare_key(self, key: Any) -> Any:
        return key.strip() if isinstance(key, str) else key

    def key_error(self, problem: str, error: ValueError) -> str:
        return problem

    def content(self, row: JsonObject, values: JsonObject, properties: Mapping[str, str | None]) -> JsonObject:
        return values

    def is_hashed_by_column(self, column: str, name: str) -> bool:
        return property_name(column) == name

    def former_keys(self, respelled: Collection[str]) -> dict[str, str]:
        return {}


def _refuse_placeholder(column: CellSurvey) -> None:
    """Raise `FileError` if a column has one sign such as `<1`, whose rows would fail after the others are stored."""
    if placeholder := column.placeholder:
        line, cell = placeholder
        place = f" in line {line}" if line else ""
        raise FileError(
            f"{column.name} is {cell!r}{place}, which its property can't hold. Correct it, or if it means no value",
            "null",
            cell,
        )


def _refuse_losses(column: CellSurvey, definition: JsonObject) -> None:
    """Raise `FileError` if a number property that an import has chosen would drop zeros, or mix currencies."""
    description: str = definition.get("description") or ""
    if not description.startswith(DETECTED):
        return
    if column.padded:
        line, cell = column.padded
        lost = f"the leading zero of {cell} in line {line}"
    elif signs := column.currencies - {"", description.removeprefix(DETECTED)}:
        lost = f"the sign {min(signs)}"
    else:
        return
    raise FileError(
        f"{column.name} would lose {lost}, because an earlier file has made {definition['name']} a number without "
        "that. Import all files into a class in which it is a text, or to store only the number",
        "detect_types",
    )
