"""The objects of a file, ready to be stored."""

from __future__ import annotations

import logging
import os
from collections.abc import Callable, Mapping
from functools import cached_property
from typing import TYPE_CHECKING, Any, NamedTuple, TypeAlias

from weaviate.arguments import PROPERTY_NAME, get_valid_uuid
from weaviate.connect import operations
from weaviate.connect.operations import decode_object, expect
from weaviate.files.column_names import NAMED_VECTOR, UUID_COLUMN, ColumnRoles, property_name
from weaviate.files.file_survey import ABOUT, is_stored_row
from weaviate.files.identity import CONTENT, content_uuid, random_uuid
from weaviate.files.import_plan import ImportPlan
from weaviate.files.notes import RecordError
from weaviate.files.records import ParquetRecords, open_records
from weaviate.files.tables import TablePart
from weaviate.files.values import references
from weaviate.schema.definitions import references_of
from weaviate.schema.properties.crud_properties import add_property

if TYPE_CHECKING:
    from collections.abc import Iterator

    from weaviate.connect.flow import Flow
    from weaviate.files.records import FileOptions
    from weaviate.types import JsonObject, VectorInput

UuidSource: TypeAlias = str | Callable[[Any], Any] | None
VectorSource: TypeAlias = UuidSource | Mapping[str, str]

_LOG = logging.getLogger("weaviate")
_SHOWN_LETTERS = 100
_CAN_NOT_BE_READ = (TypeError, ValueError, LookupError, AttributeError)


def find_class(class_name: str) -> Flow[JsonObject | None]:
    """Return the definition of a class, or None if it does not exist or the user may only write objects."""
    response = yield operations.schema_objects_get.build(class_name)
    if response.status_code in {403, 404}:
        return None
    return decode_object(response, f"Get class {class_name}")


class FileRow(NamedTuple):
    """An object of a file."""

    line: int
    properties: JsonObject
    uuid: str
    vector: VectorInput | None


class BadRow(NamedTuple):
    """A row that is no object. `content` is what a list of failed rows gets."""

    line: int
    content: Any
    reason: str


class StoredRow(NamedTuple):
    """An object that a server refused, from a list of failed objects. It has its class and tenant as `_additional`."""

    line: int
    content: JsonObject


class ImportFile:
    """The objects of a file. Iterating yields rows, and for most Parquet files parts of a table.

    `uuid`, `vector`: where a `TablePart` has the uuid and the vectors.
    """

    def __init__(
        self,
        path: str | os.PathLike[str],
        class_name: str | None,
        definition: JsonObject | None,
        *,
        uuid: UuidSource = None,
        vector: VectorSource = None,
        tenant: str | None = None,
        options: FileOptions | None = None,
    ) -> None:
        options = options or {}
        self._path = os.fspath(path)
        self._records = open_records(self._path, options)
        self._class_name, self._tenant = class_name or "", tenant
        self._uuid_of = uuid if callable(uuid) else None
        self._vector_of = vector if callable(vector) else None
        self._has_content_uuids = uuid == CONTENT
        column = uuid if isinstance(uuid, str) and uuid != CONTENT else None
        vectors = {} if callable(vector) else {"": vector} if isinstance(vector, str) else vector
        roles = ColumnRoles(column, vectors, options.get("rename") or {})
        takes_uuids = not (self._has_content_uuids or callable(uuid))
        self.plan = ImportPlan(self._records, class_name, definition, roles, options, takes_uuids=takes_uuids)
        self._references = {item["name"]: item["dataType"] for item in references_of(definition or {})}
        self.uuid = CONTENT if self._has_content_uuids else None
        self.vector = {target.removeprefix(NAMED_VECTOR): target for target in self.plan.names.vectors.values()}
        if isinstance(self._records, ParquetRecords):
            self._records.vectors = set(self.plan.names.vectors)

    def __len__(self) -> int:
        return self.plan.survey.count

    def missing_types(self) -> JsonObject | None:
        """Return the class with the properties to create, if their data types were found in a table."""
        properties = self.plan.typed_properties()
        if not (properties and self._class_name):
            return None
        definition: JsonObject = {"class": self._class_name, "properties": properties}
        if self._tenant:
            definition["multiTenancyConfig"] = {"enabled": True, "autoTenantCreation": True}
        return definition

    def start(self) -> Flow[None]:
        """Log what the user must know, and create the missing types."""
        for note in self.plan.notes():
            _LOG.warning("%s: %s", self._path, note)
        definition = self.missing_types()
        if definition and self.plan.names.has_class:
            for item in definition["properties"]:
                yield from add_property(self._class_name, item)
        elif definition:
            response = yield operations.schema_objects_create.build(body=definition)
            expect(response, f"Create class {self._class_name}", 200)

    def __iter__(self) -> Iterator[FileRow | BadRow | TablePart | JsonObject]:
        if isinstance(self._records, ParquetRecords) and self._fits_columns():
            yield from self._parts(self._records)
            return
        for row in self.rows():
            if isinstance(row, StoredRow):
                yield {name: value for name, value in row.content.items() if name != ABOUT}
            else:
                yield row

    def rows(self) -> Iterator[FileRow | BadRow | StoredRow]:
        """Yield the objects one by one."""
        for line, record in self._records.read(in_advance=False):
            if isinstance(record, RecordError):
                yield BadRow(line, record.content, str(record))
            elif ABOUT in record and is_stored_row(record):
                yield StoredRow(line, record)
            else:
                record.pop(ABOUT, None)
                yield self._row(line, record)

    def _row(self, line: int, record: JsonObject) -> FileRow | BadRow:
        errors: list[str] = []
        row = self._values(record, errors)
        if errors:
            return BadRow(line, self._readable(record), "; ".join(errors))
        try:
            return self._object(line, row, record)
        except _CAN_NOT_BE_READ as error:
            return BadRow(line, record, str(error))

    def _values(self, record: JsonObject, errors: list[str]) -> JsonObject:
        """Return the values of a row by their targets: properties, `id` and vectors."""
        row: JsonObject = {}
        has_cells, targets = self._records.has_cells, self.plan.targets
        for name, value in record.items():
            if value is None or (has_cells and not value):
                continue
            try:
                for place, _, read in targets(name):
                    stored = value if read is None else read(value)
                    if place in row:
                        errors.append(f"{name} and another key are both the property {place}")
                    elif stored is not None:
                        row[place] = stored
            except ValueError as error:
                errors.append(f"{name} is {_short(value)}, expected {error}")
        return row

    def _readable(self, record: JsonObject) -> JsonObject:
        """Return the values that can be read, and the others as they are, so that corrected rows can be imported."""
        if not self._records.has_cells:
            return record
        uuid = self.plan.names.uuid
        found = {name: {} if name == uuid else self._values({name: cell}, []) for name, cell in record.items()}
        return {name: next(iter(found[name].values()), cell or None) for name, cell in record.items()}

    def _object(self, line: int, row: JsonObject, record: JsonObject) -> FileRow:
        """Return the object with this row. Functions of the user get the record of the file."""
        vector: Any = None
        if self._vector_of:
            vector = self._vector_of(record)
        elif self.vector:
            vectors = {name: row.pop(target) for name, target in self.vector.items() if target in row}
            vector = vectors[""] if vectors.keys() == {""} else vectors or None
        uuid = self._uuid_of(record) if self._uuid_of else row.pop(UUID_COLUMN, None)
        if self._has_content_uuids:
            content = {self._content_names.get(name, name): value for name, value in row.items()}
            uuid = content_uuid(content, self._class_name, self._tenant)
        for name in self._references.keys() & row.keys():
            row[name] = references(row[name], self._references[name])
        return FileRow(line, row, random_uuid() if uuid is None else get_valid_uuid(uuid), vector)

    @cached_property
    def _content_names(self) -> dict[str, str]:
        """Return the properties whose column starts with a capital, which uuids of the content have always included."""
        columns = {property_name(name): name for name in self.plan.survey.first if PROPERTY_NAME.fullmatch(name)}
        return {target: name for target, name in columns.items() if target and target != name}

    # Parquet

    def _fits_columns(self) -> bool:
        """Return True if the rows can be read by column, which takes less time."""
        is_plain = not (self._uuid_of or self._vector_of or self._references)
        return is_plain and not (self._has_content_uuids and self._content_names)

    def _parts(self, records: ParquetRecords) -> Iterator[FileRow | BadRow | TablePart]:
        line = 1
        for part in records.parts():
            try:
                yield self._part(part)
            except ValueError:  # one by one, so that only rows with an error fail
                yield from (self._row(number, row) for number, row in enumerate(part.rows(), line))
            line += part.size

    def _part(self, part: TablePart) -> TablePart:
        columns: dict[str, list[Any]] = {target: [None] * part.size for target in self.vector.values()}
        for name, values in part.columns.items():
            for target in self.plan.targets(name):
                columns[target.name] = target.read_all(values)
        return TablePart(columns, part.size)


def _short(value: Any) -> str:
    """Return a value for an error message."""
    text = repr(value)
    return text if len(text) <= _SHOWN_LETTERS else f"{text[:_SHOWN_LETTERS]}..."
