"""The interface by which a plan asks a source what its values mean. `sources/dialects.py` has the implementations."""

from abc import ABC, abstractmethod
from collections.abc import Callable, Collection, Mapping
from dataclasses import dataclass
from typing import Any, NamedTuple

from weaviate.files.import_report import FileError, Note
from weaviate.files.options import FileOptions
from weaviate.files.values.cell_survey import CellSurvey
from weaviate.files.values.column_names import ColumnNames
from weaviate.files.values.column_survey import ColumnSurvey
from weaviate.files.values.conversions import Notation, Reader, converter
from weaviate.types import JsonObject


class Detection(NamedTuple):
    """How new properties get other types than the values have. By default, they don't."""

    detects: bool = False
    """True if the import creates each new property, with the type that its cells fit."""
    proves: bool = False
    """True if a new property gets the type that all its cells prove. A sheet's texts prove only dates."""


@dataclass(frozen=True, slots=True, kw_only=True)
class NewColumn:
    """What a plan knows of a column before its survey."""

    name: str
    options: FileOptions
    known: JsonObject | None
    """The definition of its property, if the class has one."""
    data_type: str | None
    is_index: bool
    is_key_part: bool
    is_embedded: bool
    sees_all: bool
    """True if the class is new, and the survey sees all values."""
    proves: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class PlannedColumn:
    """What a plan has decided for the values of a column, on their way to one property or vector."""

    survey: ColumnSurvey
    data_type: str | None
    definition: JsonObject | None
    notation: Notation
    decimal: str
    read_text: Reader | None
    """Reads a string that stays a text."""
    is_known: bool
    """True for a vector, and if the class has the property."""
    is_inferred: bool
    """True if this import has inferred the data type."""
    is_detected: bool
    is_cut: bool
    has_schema: bool
    """True if the rows came with the definition of their class."""
    takes_texts: bool
    """True if the property stores numbers and booleans as strings, from any source."""


class Dialect(ABC):
    """The meaning of a source's names and values. It never changes, and nothing calls it for each cell."""

    noun: str
    """What messages call the input: "file" or "rows"."""
    default_type: str | None = None
    """The data type of a column that has no value so far, or None if only its values can tell."""
    is_empty_missing = False
    """True if every false value, such as "", is a missing one. Otherwise only None is."""
    likely_decimal: str | None = None
    """The decimal mark that the input suggests apart from its numbers, if any."""
    tells_number_types = True
    """True if the input, and not the property, decides whether a whole number is hashed as 1 or as 1.0."""

    # Names and options

    def paths_among(self, names: Collection[str]) -> Collection[str]:
        """Return those of the names in the options that may lead into nested values."""
        return names

    def new_name(self, column: str, name: str) -> str:
        """Return the name of a new property, for which the rules of all sources have chosen `name`."""
        return name

    def check_named(self, names: ColumnNames, columns: Collection[str]) -> None:
        """Raise `FileError` if an option names none of the `columns`, and no later row can have that column."""

    @abstractmethod
    def required_columns(self, names: ColumnNames) -> list[tuple[str, str]]:
        """Return the options and their columns without which a row fails, such as `("uuid", "isbn")`."""

    @abstractmethod
    def check_properties(self, properties: Mapping[str, str | None], key: str | None) -> None:
        """Raise `FileError` if the properties of columns without a header are unusable. `key` is that of a table."""

    @abstractmethod
    def is_like_key(self, name: str) -> bool:
        """Return True if the user may take this column for the key, although the class has it as a property."""

    @abstractmethod
    def doubt(self, error: FileError) -> Note:
        """Raise `error` if the input is refused for it as a whole. Otherwise return it as a note."""

    # Data types

    def detection(self, wish: bool | None, *, sees_all: bool) -> Detection:
        """Return how data types are found. `wish` is the option `detect_types`."""
        return Detection()

    @abstractmethod
    def survey(self, survey: ColumnSurvey, column: NewColumn) -> ColumnSurvey:
        """Return a copy of an empty survey that also collects what the class does not tell about the column."""

    def is_export(self, columns: Mapping[str, ColumnSurvey]) -> bool:
        """Return True if the strings of these columns seem to be spelled by an export of this client."""
        return False

    def drops_database_null(self, columns: Mapping[str, ColumnSurvey], *, is_proven: bool) -> bool:
        r"""Return True if \N means null in text columns too. `is_proven` is True if another column has \N."""
        return False

    def check_strings(self, strings: CellSurvey, definition: JsonObject, options: FileOptions) -> None:
        """Raise `FileError` if a column needs an option to fill the existing property `definition`."""

    @abstractmethod
    def notes_on_new_properties(self, missing: str, *, are_doubted: bool) -> list[Note]:
        """Return the notes on new properties whose types are not detected. `missing` names them if the class exists."""

    # Values

    @abstractmethod
    def reader(self, column: PlannedColumn, kind: type) -> Reader | None:
        """Return the function that converts or checks the values of a Python type, or None if none is needed."""

    def converter(self, data_type: str, kind: type, notation: Notation) -> Reader | None:
        """Return the function that converts values of a Python type to `data_type`, or None if they need none."""
        return converter(data_type, kind, notation)

    @abstractmethod
    def encoded(self, names: set[str]) -> set[str]:
        """Return those of a typed class's references and object properties whose values that class converts."""

    def readable(self, row: JsonObject, read: Callable[[str, Any], Any]) -> JsonObject:
        """Return the values that a failed row should show in place of its own. `read` converts that of a column."""
        return {}

    # Uuids. Each source has to keep those that released versions gave to its rows.

    @abstractmethod
    def key_reader(self, class_name: str, *, derives: bool, is_index: bool, is_id_of_table: bool) -> Reader:
        """Return a function that turns a key that is not blank into a uuid. Without `derives`, it should be one."""

    def bare_key(self, key: Any) -> Any:
        """Return the part of a key from which its uuid is derived."""
        return key

    def key_check(self) -> Callable[[Any], None] | None:
        """Return a function that raises `ValueError` for a damaged part of a key, if the input can have such parts."""
        return None

    @abstractmethod
    def key_error(self, problem: str, error: ValueError) -> str:
        """Return the message for an invalid key. `problem` is that for any other value."""

    @abstractmethod
    def content(self, row: JsonObject, values: JsonObject, properties: Mapping[str, str | None]) -> JsonObject:
        """Return the values that a content uuid hashes: those of `row`, or the converted `values`."""

    @abstractmethod
    def is_hashed_by_column(self, column: str, name: str) -> bool:
        """Return True if the property `name` is hashed under the name of its column, which is valid too."""

    @abstractmethod
    def former_keys(self, respelled: Collection[str]) -> dict[str, str]:
        """Return the keys under which 0.24.0 hashed the columns that `rename` spells in another way."""
