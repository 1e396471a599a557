"""Decides what happens with each column of a source."""

from __future__ import annotations

import math
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any, NamedTuple, cast

from weaviate._core.arguments import CANONICAL_UUID, DEFAULT_VECTOR, get_valid_uuid
from weaviate._core.definitions import ABOUT, NAMED_VECTOR, has_only_default_vector, properties_by_name
from weaviate._core.uuids import CONTENT, is_uuid
from weaviate.files.column_names import (
    ALL_NAMED,
    KEPT_ID,
    UUID_COLUMN,
    UUID_NAMES,
    ColumnNames,
    ColumnRoles,
    PropertyKey,
    check_names,
    is_pandas_index,
    is_unnamed,
)
from weaviate.files.column_survey import CellSurvey, ColumnSurvey
from weaviate.files.decimal_marks import DecimalMarks
from weaviate.files.exported_schema import adapted
from weaviate.files.import_report import FileError, RepeatedKeys
from weaviate.files.row_edits import RowEdits
from weaviate.files.sources import ASSIGNED_ID, ROW_ERRORS, FileOptions
from weaviate.files.value_types import ValueType
from weaviate.files.values import DATABASE_NULL, NUMBER_TYPES, TEXT_TYPES, VECTOR, named_vectors
from weaviate.types import is_list_or_tuple, is_mapping

if TYPE_CHECKING:
    from collections.abc import Collection

    from weaviate._server.catalog import ClassLookUp
    from weaviate.classes.row_names import RowNames
    from weaviate.files.sources import IfExists, Source, UuidSource, VectorSource
    from weaviate.types import ClassName, JsonObject

ASSIGNED = f"{ABOUT}.{ASSIGNED_ID}"

MIXED = "Strings and other values, imported as text."
"""The description of such a property. Only for these, a program's number among strings is no mistake."""

_MAY_HOLD_STRINGS = frozenset({"text", "string", "text[]", "string[]", "object", "object[]"})


@dataclass(frozen=True, slots=True)
class ImportRequest:
    """The arguments of an import. `class_name` is empty if the rows have to name their classes."""

    class_name: str
    uuid: UuidSource | PropertyKey = None
    vector: VectorSource = None
    tenant: str | None = None
    options: FileOptions = field(default_factory=FileOptions)
    given_class: ClassName | None = None
    """The class as the user gave it. A typed class knows the properties for the fields of pydantic models."""
    is_tenant_implied: bool = False
    """True if the tenant is the client's, which refuses objects of other tenants."""
    if_exists: IfExists = "replace"
    patches: bool = False
    """True for the rows of an update."""
    creates: bool = True
    """False for those of an update without `upsert`."""

    row_names: RowNames | None = None
    """For a typed class, what maps and checks the names of rows."""
    is_strict: bool = False
    """True with `validation="schema"`."""

    def __post_init__(self) -> None:
        for name, source in dict[str, object](uuid=self.uuid, vector=self.vector).items():
            if not (source is None or callable(source) or isinstance(source, (str, Mapping, PropertyKey))):
                raise TypeError(
                    f"{name} must be the name of a key or column, or a function that takes an object, "
                    f"{type(source).__name__} was given: add each {name} to its row, or return it from a function"
                )
        if self.if_exists not in {"replace", "skip"}:
            raise ValueError(f'if_exists must be "replace" or "skip", {self.if_exists!r} was given')

    @property
    def defers_vectors(self) -> bool:
        """True if the user's function computes a vector only when its row is known to be new."""
        return self.if_exists == "skip" and callable(self.vector)

    @property
    def has_functions(self) -> bool:
        """True if functions of the user compute uuids or vectors."""
        return callable(self.uuid) or callable(self.vector)

    def finds_by_key(self, typed: Any) -> bool:
        """Return True if an update takes the uuid of a typed object from the key. One that was read has its own."""
        from weaviate.classes.record import given_uuid, knows_uuid

        if self.uuid in (None, UUID_COLUMN, CONTENT) or callable(self.uuid):
            return False
        return not knows_uuid(typed) or given_uuid(typed) is not None

    def compute(self, item: Any) -> tuple[Any, Any]:
        """Return the uuid and the vector from the user's functions. An error that fails the row is its uuid."""
        try:
            vector = self.vector(item) if callable(self.vector) and self.if_exists != "skip" else None
            uuid = self.uuid(item) if callable(self.uuid) else None
            is_ready = uuid is None or (uuid.__class__ is str and CANONICAL_UUID.fullmatch(uuid))
            return uuid if is_ready else get_valid_uuid(cast("str", uuid)), vector
        except ROW_ERRORS as error:
            return error, None

    @property
    def roles(self) -> ColumnRoles:
        """The columns that the user has named."""
        uuid, vector = self.uuid, self.vector
        key = uuid if isinstance(uuid, PropertyKey) else None
        column = uuid.name if isinstance(uuid, PropertyKey) else "" if uuid == CONTENT or callable(uuid) else uuid
        vectors = dict[str, str]() if callable(vector) else {"": vector} if isinstance(vector, str) else vector
        in_python = self.row_names.in_python if self.row_names else {}
        rename = self.options.get("rename") or {}
        renamed = {old: new for old, new in rename.items() if new is not None}
        dropped = [old for old, new in rename.items() if new is None]
        columns = self.options.get("columns")
        selected = [] if columns is None else list(columns)
        return ColumnRoles(column, vectors, renamed, in_python, key, selected or None, dropped)


def uuid_source(uuid: object, class_name: str) -> UuidSource | PropertyKey:
    """Return the argument `uuid` of an import or update. A property has to be one of the class."""
    if uuid is None or isinstance(uuid, str) or not hasattr(type(uuid), "path"):
        return cast("UuidSource", uuid)
    from weaviate.classes.row_names import key_property

    found = key_property(uuid, class_name)
    return PropertyKey(found.name, found.attribute)


class Target(NamedTuple):
    """The place for the values of a column: a property, `id`, or `vectors.` and the name of a vector.

    `name`: None if no property can have the column's name. `data_type`: None if the values don't tell it.
    `definition`: that of the property, as it is or will be.
    """

    name: str | None
    data_type: str | None
    definition: JsonObject | None = None


class ImportPlan:
    """The targets of each column, for one class and tenant. Show rows to `column`, then call `decide`."""

    def __init__(self, source: Source, request: ImportRequest, found: ClassLookUp) -> None:
        self.source, self.request = source, request
        self.columns: dict[str, ColumnSurvey] = {}
        self.targets: dict[str, list[Target]] = {}
        self.strings: dict[str, CellSurvey] = {}
        """The columns whose strings are read by their types: all of CSV and Excel, and elsewhere those of numbers."""
        self.decimals = DecimalMarks(source, request.options.get("decimal"), is_update=request.patches)
        self.refused_index: set[str] = set()
        """Levels of an index that the class can't take."""
        self.inferred: set[str] = set()
        """The properties whose data types come from the rows, and not from the user."""
        self.derives_uuids = self.drops_database_null = False
        self.merges_rows = False
        """True if rows with the same `id` are one object, because the class has them so."""
        self.is_hidden = found.definition is None and found.may_exist
        """True if the class may exist though the client can't read it."""
        self.creates_class = not found.may_exist
        """True if the class was not found before the first row. Updates always look for it."""
        is_checked = request.is_strict or request.row_names is not None
        self.is_closed = request.patches and is_checked and found.definition is not None
        """True for an update that refuses the properties that the class lacks."""
        self.detects = source.is_sheet or (source.has_cells and bool(request.options.get("detect_types")))
        if source.has_cells:  # cells have no nested values, and their source applies `null`
            self.edits = RowEdits(())
        else:
            self.edits = RowEdits(request.roles.all_columns(), request.options.get("null"), source.names)
        renamed = request.roles.renamed
        self.classes = adapted(source.classes, request.class_name, request.tenant, renamed) if source.classes else []
        self.use_class(found.definition)
        for name in self._names():
            self.column(name)

    def use_class(self, definition: JsonObject | None) -> None:
        """Take the class as the server has it. The definition of an export stands in for what that lacks."""
        self.definition = definition
        self.properties = properties_by_name(self.classes[0] if self.classes else {})
        self.properties |= properties_by_name(definition or {})
        self.names = self._column_names()

    def _names(self) -> Collection[str]:
        names = list[object](self.columns)
        if not names and self.source.names:
            names = [*self.source.names, *self.edits.paths]
        return [name for name in names if isinstance(name, str)]

    def _column_names(self) -> ColumnNames:
        names = [name for name in self._names() if name not in self.refused_index]
        roles = self.request.roles
        if names:  # a column is not in the rows any more if all of its nested values have moved
            names += [name for name in roles.all_columns() if name not in names and self._has_lost_values(name)]
        return ColumnNames(names, self.properties, roles, self.edits.found_paths, is_file=self.source.is_file)

    def _has_lost_values(self, name: str) -> bool:
        return any(path.startswith(f"{name}.") for path in self.edits.found_paths)

    def survey(self) -> None:
        """Read the source in advance, as far as that is possible, and survey the values of each column."""
        self.source.edit_rows = self.edits.edit_rows
        self.source.survey(self.edits.table_surveys(self.column) if self.source.names else self.column)

    def column(self, name: str) -> ColumnSurvey:
        """Return the survey of a column. It looks only for what the class does not tell."""
        if name not in self.columns:
            known = self.properties.get(self.names.property_of(name) or "")
            data_type: str | None = known["dataType"][0] if known else None
            is_key = self.names.may_be_uuid(name)
            is_chosen = name == self.names.uuid or (name == UUID_COLUMN and self.request.uuid is None)
            drops_uuids = is_chosen and not self.names.is_renamed(name)
            self.columns[name] = column = ColumnSurvey(is_key=is_key, drops_uuids=drops_uuids)
            if is_key and self._may_have_merged_rows():
                column.repeats = RepeatedKeys()
            if self.names.vectors_of(name) or name.startswith(ABOUT):
                return column
            if self.source.has_cells:
                column.cells = CellSurvey(
                    name, data_type, self.request.options, is_key=is_key, is_sheet=self.source.is_sheet
                )
            elif data_type in NUMBER_TYPES or data_type is None:  # the class may not be known yet
                column.strings = CellSurvey(name, data_type or "number", {}, is_key=is_key, is_sheet=False)
            if data_type is None and self.request.options.get("detect_types") and not self.source.has_cells:
                column.detection = CellSurvey(name, None, self.request.options, is_key=is_key, is_sheet=False)
            is_open = data_type in _MAY_HOLD_STRINGS and self.source.is_file and not self.source.has_cells
            if data_type is None or is_open or name in self.source.index:
                column.values = ValueType(keeps_digits=self.source.is_file or is_key)
            if name in self.source.index:
                column.test = {"int": _is_whole, "uuid": is_uuid}.get(data_type or "")
        return self.columns[name]

    def _may_have_merged_rows(self) -> bool:
        """Return True if version 0.3.0 may have imported this source, with one object for each `id`."""
        is_table = self.source.is_file or bool(self.source.names) or self.request.patches
        return is_table and not self.source.is_cut and self.definition is not None and self.request.uuid is None

    def decide(self) -> None:
        """Find the targets of all columns that were surveyed. Raises `FileError` if a file is unclear."""
        self.refused_index |= {name for name in self.source.index if not self._index_fits(name)}
        self.names = self._column_names()
        key = self.columns.get(self.names.uuid or "")
        self.derives_uuids = key is not None and key.first is not None and not is_uuid(key.first)
        self.strings = {name: found for name in self.columns if (found := self._strings_of(name))}
        cells = list(self.strings.values())
        self.decimals.decide(cells)
        self.drops_database_null = self._has_database_nulls(cells)
        self.targets = {name: self._find_targets(name) for name in self.columns}

    def _strings_of(self, name: str) -> CellSurvey | None:
        column = self.columns[name]
        if self.names.is_excluded(name):
            return None
        if column.strings is None or not self.properties:
            return column.cells
        target = self.names.property_of(name) or ""
        is_number = target in self.properties and self.properties[target]["dataType"][0] in NUMBER_TYPES
        return column.strings if is_number and target not in self.inferred else None

    def check(self) -> None:
        """Raise `FileError` for columns that would fail every row."""
        kept = {name: target.name for name, target in self.property_targets().items()}
        if self.source.is_file:
            self._check_unnamed()
            check_names(kept, is_table=self.source.has_cells)
        elif self.source.names and (key := kept.get(self.names.uuid or "")):
            check_names({name: target for name, target in kept.items() if target == key}, is_table=True)
        of_paths = {target for name, target in kept.items() if name in self.edits.found_paths}
        check_names({name: target for name, target in kept.items() if target in of_paths}, is_table=True)

    def property_targets(self) -> dict[str, Target]:
        """Return the property of each column that has one."""
        pairs = ((name, target) for name, targets in self.targets.items() for target in targets)
        return {name: to for name, to in pairs if to.name not in {UUID_COLUMN, ASSIGNED} and to.data_type != VECTOR}

    def vector_columns(self) -> dict[str, str]:
        """Return the column of each vector."""
        pairs = ((name, target) for name, targets in self.targets.items() for target in targets)
        return {(to.name or "").removeprefix(NAMED_VECTOR): name for name, to in pairs if to.data_type == VECTOR}

    def new_properties(self) -> dict[str, Target]:
        """Return the columns whose property the class lacks."""
        existing = properties_by_name(self.definition or {})
        return {name: to for name, to in self.property_targets().items() if to.name and to.name not in existing}

    def fitted(self, values: JsonObject) -> JsonObject:
        """Return properties with the names of a typed class, and report those that it lacks."""
        names = self.request.row_names
        return values if names is None else names.fit(values, None if self.is_hidden else self.definition or {})

    def refuse_old_names(self) -> None:
        """Raise `ValueError` for a property that the server has and a `--strict` module lacks."""
        if getattr(self.request.given_class, "__strict__", False):
            new, targets = self.new_properties(), self.property_targets().items()
            self.fitted({to.name: self.columns[name].first for name, to in targets if to.name and name not in new})

    def needs_definition(self, name: str) -> bool:
        """Return True if the property of a column can't be left to auto-schema."""
        values = self.columns[name].values
        if self.detects or self.classes or (name in self.source.index and self.definition is not None):
            return True
        # Imports at the same time see different rows, and each has to learn which type the server got.
        return values is not None and (values.misleads or self.source.share_inferred is not None)

    def fix_types(self) -> None:
        """Keep the data types of new properties, whatever later rows have."""
        for name, target in self.new_properties().items():
            if target.name and target.name not in self.properties:
                self.inferred.add(target.name)
                column = self.columns[name]
                column.is_fixed = target.definition is not None and column.first is not None
        if self.source.share_inferred:
            self.inferred = self.source.share_inferred(self.inferred)

    def _find_targets(self, name: str) -> list[Target]:
        column, names = self.columns[name], self.names
        vectors = names.vectors_of(name)
        if vectors and (self.request.vector is not None or is_vector(column.first)):
            return [Target(NAMED_VECTOR + vector, VECTOR) for vector in vectors]
        if self._has_named_vectors(name):
            return [Target(NAMED_VECTOR + ALL_NAMED, VECTOR)]
        if self.is_twin(name):
            return []
        if name == ASSIGNED:
            return [Target(name, "uuid")]
        found = [Target(UUID_COLUMN, "uuid")] if name == names.uuid else []
        is_metadata = name.partition(".")[0] == ABOUT and name not in self.edits.found_paths
        if is_metadata or name in self.refused_index or self.is_left_out(name):
            return found
        if names.is_excluded(name) or (column.first is None and self.edits.has_path_into(name)):
            return found
        if self.request.patches and self._is_unused_key(name):
            return found
        if not found or self.derives_uuids or names.is_renamed(name) or self._holds_uuids(name):
            found.append(self._property(name))
        return found

    def _has_named_vectors(self, name: str) -> bool:
        """Return True for a column `vectors` as in whole objects. Other imports have always stored it as a property."""
        is_meant = self.request.patches or bool((self.definition or {}).get("vectorConfig"))
        if not (is_meant and name == "vectors" and self.request.vector is None and self.names.is_free(name)):
            return False
        if self.names.is_dropped(name):
            return False
        first = self.columns[name].first
        return first is None or is_named_vectors(first)

    def is_unselected(self, name: str) -> bool:
        """Return True for a column that is left out entirely because the option `columns` does not list it."""
        is_used = bool(self.targets.get(name)) or name.startswith(ABOUT)
        return self.names.is_excluded(name) and not self.names.is_dropped(name) and not is_used

    def is_twin(self, name: str) -> bool:
        """Return True for a column in which an export has the vector `default`, if the user takes another one."""
        named = NAMED_VECTOR + DEFAULT_VECTOR
        if name not in {"vector", named} or self.names.vectors_of(name) or not self.names.is_free(name):
            return False
        if name == named:
            return bool(self.names.vectors_of("vector")) and is_vector(self.columns[name].first)
        definition = self.definition or next(iter(self.classes), None)
        return (named in self.columns or has_only_default_vector(definition)) and is_vector(self.columns[name].first)

    def _is_unused_key(self, name: str) -> bool:
        """Return True for a key that an update stores nowhere. An `id` that `sourceId` can't take fails no row."""
        column, target = self.columns[name], self.names.property_of(name)
        known = self.properties.get(target or "")
        if column.is_key and known is None:
            is_unasked = target == KEPT_ID and not self.names.is_renamed(name)
            if not self.request.creates or self.is_closed or (is_unasked and not self.creates_class):
                return True
        if not self.names.is_spare_id(name):
            return False
        is_misfit = known is not None and known["dataType"][0] not in TEXT_TYPES and is_uuid(column.first)
        is_unwanted = known is None and not self.creates_class
        return not self.request.creates or KEPT_ID in self.columns or is_misfit or is_unwanted

    def _holds_uuids(self, name: str) -> bool:
        """Return True if the class has a property for the column with the uuids. `sourceId` is for other keys."""
        known = self.properties.get(self.names.property_of(name) or "")
        return known is not None and known["dataType"][0] in TEXT_TYPES and name.strip().lower() not in UUID_NAMES

    def _property(self, name: str) -> Target:
        target, column = self.names.property_of(name), self.columns[name]
        definition = self.properties.get(target or "")
        if definition is None:
            definition = column.values.definition() if column.values else None
            if definition and column.values and column.values.needs_strings:
                definition["description"] = MIXED
            if column.cells and self.detects:
                detected = column.cells.data_type(self.decimals.of(name))
                if detected.endswith("[]") and not (self.request.options.get("detect_types") or self._is_export()):
                    detected = "text"  # Excel has no lists, so an export writes them as JSON
                is_instants = detected == "text" and definition == {"dataType": ["date"]}
                definition = definition if is_instants else {"dataType": [detected]}
        if definition is None:
            return Target(target, "text" if self.source.has_cells else None)
        return Target(target, definition["dataType"][0], {"name": target, **definition})

    def is_left_out(self, name: str) -> bool:
        """Return True for columns without a name that are empty, and for the index that pandas makes up."""
        if self.names.is_renamed(name) or name in self.properties or not (is_unnamed(name) or is_pandas_index(name)):
            return False
        column = self.columns[name]
        is_counted = column.cells.data_type(".") == "int" if column.cells else isinstance(column.first, int)
        return column.first is None or (is_pandas_index(name) and is_counted)

    def _index_fits(self, name: str) -> bool:
        """Return True if a level of an index makes no row fail."""
        target, values = self.names.property_of(name), self.columns[name].values
        others = {self.names.property_of(other) for other in self._names() if other != name}
        if name == self.request.roles.uuid or values is None:
            return True
        if target is None or target in others or (len(values.kinds) > 1 and values.kind != "text"):
            return False
        known = self.properties.get(target)
        found = (values.definition() or {}).get("dataType")
        return known is None or known["dataType"] in (["text"], found) or self.columns[name].test is not None

    def _check_unnamed(self) -> None:
        unnamed = [
            name
            for name in self.property_targets()
            if is_unnamed(name) and self.columns[name].cells and not self.names.is_renamed(name)
        ]
        if unnamed:
            name, column = unnamed[0], self.columns[unnamed[0]]
            line = column.first_line
            text = f"{name} has no name in the header, but {column.first!r} in line {line}"
            if len(unnamed) > 1:
                advice = f"If line {line} is the header, skip the lines before it"
                raise FileError(f"{text}. {advice}", "skip_lines", line - 1)
            raise FileError(f"{text}. Name the column", "rename", {name: "name"})

    def _has_database_nulls(self, cells: Collection[CellSurvey]) -> bool:
        r"""Return True if \N is no value also for texts, as in dumps of databases. In exports it is a string."""
        if not (cells and self.source.has_cells) or self.source.is_sheet or self.request.options.get("null") == "":
            return False
        if not self._is_export():
            return True
        with_nulls = (each.name for each in cells if DATABASE_NULL in each.null_lines)
        return any(self._property(name).data_type not in TEXT_TYPES for name in with_nulls)

    def _is_export(self) -> bool:
        source = self.source
        return source.is_like_export and source.names[0] == UUID_COLUMN and is_uuid(self.columns[UUID_COLUMN].first)

    def described(self) -> list[str]:
        """Return one line for each column: where it goes, and the data type."""
        return [f"{name} -> {', '.join(map(_place, targets)) or 'left out'}" for name, targets in self.targets.items()]


def _place(target: Target) -> str:
    name = target.name or ""
    place = f"vector {name.removeprefix(NAMED_VECTOR)}".strip() if target.data_type == VECTOR else name
    return f"{place} ({target.data_type or 'as in the file'})"


def _is_whole(value: Any) -> bool:
    return type(value) is int or (isinstance(value, float) and value.is_integer())


def is_named_vectors(value: Any) -> bool:
    """Return True for vectors by their names, also as JSON."""
    try:
        return is_vector(named_vectors(value))
    except ValueError:
        return False


def is_vector(value: Any) -> bool:
    """Return True if the first value of a column called `vector` is one. It can also be a property."""
    if isinstance(value, str):
        return value.lstrip().startswith("[") or value in {DATABASE_NULL, "NULL", "NaN", "nan"}
    if isinstance(value, float):
        return math.isnan(value)  # a missing vector, in a row of pandas
    if is_mapping(value):
        return all(map(is_vector, value.values()))
    if is_list_or_tuple(value):
        return not (value and isinstance(value[0], (str, bool, dict)))
    is_array = hasattr(value, "tolist") or hasattr(value, "numpy")
    return value is None or (is_array and getattr(value, "ndim", 1) > 0)
