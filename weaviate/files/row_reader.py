"""Carries out a plan: turns each row into the properties, the uuid and the vector of an object."""

from __future__ import annotations

from collections import Counter
from contextlib import suppress
from dataclasses import dataclass
from functools import partial
from itertools import repeat
from types import NoneType
from typing import TYPE_CHECKING, Any, Protocol, TypeAlias

from weaviate._core.arguments import CANONICAL_UUID, PRIMITIVE_TYPES, get_valid_uuid
from weaviate._core.definitions import ABOUT, NAMED_VECTOR
from weaviate._core.objects import ColumnVector
from weaviate._core.uuids import CONTENT, are_canonical, derived_uuid, is_blank, is_uuid, random_uuid_stream, read_uuid
from weaviate.files.column_names import ALL_NAMED, UUID_COLUMN
from weaviate.files.content_uuids import ContentUuids
from weaviate.files.exported_schema import retargeted, without_hash
from weaviate.files.import_plan import ASSIGNED, MIXED
from weaviate.files.sources import ROW_ERRORS
from weaviate.files.spreadsheet import TypedCell
from weaviate.files.value_types import with_strings
from weaviate.files.values import (
    DATABASE_NULL,
    NULLS,
    TEXT_TYPES,
    VECTOR,
    NestedReader,
    Notation,
    always_fits,
    checked,
    converter,
    expected_type,
    fit_test,
    has_fields,
    named_vectors,
    references,
    shortened,
)
from weaviate.types import is_object

if TYPE_CHECKING:
    from collections.abc import Collection, Mapping, Sequence

    from weaviate.files.import_plan import ImportPlan, Target
    from weaviate.files.sources import Part
    from weaviate.files.values import Reader
    from weaviate.types import JsonObject

Entry: TypeAlias = "tuple[Any, str, Any]"
"""Properties, uuid and vector. A row that is no object has an exception as its properties, and may have no uuid."""

_Steps: TypeAlias = "tuple[tuple[str, Reader | None], ...]"

KEY_ADVICE = 'add the key or column id, or name another with uuid="isbn" (--uuid isbn)'

_LEFT_OUT: _Steps = (("", lambda _: None),)


class Spellings(Protocol):
    """Knows the other uuids of a key, and the `other_names` of a class."""

    other_names: list[str]

    def uuids_of(self, key: Any) -> list[str]: ...


class RowReader:
    """Reads rows by a plan that is decided.

    `inferred`: the properties to whose data types nothing is converted.
    `properties`: the property of each column. `vector_columns`: the column of each vector.
    `references`: the classes that each cross-reference leads to.
    `older`: for rows of the last part, by their position, the other uuids that they may have. It needs `spellings`.
    `keyless`: the positions of those that got a random uuid, because their key is blank.
    """

    def __init__(self, plan: ImportPlan, inferred: Collection[str] = ()) -> None:
        self._inferred = inferred
        self._plan, request = plan, plan.request
        self._class_name, self._tenant = request.class_name, request.tenant
        self._is_file, self._has_cells = plan.source.is_file, plan.source.has_cells
        self._compute = request.compute if request.has_functions else None
        self._needs_key = request.if_exists == "skip" or request.patches
        self._has_content_uuids = request.uuid == CONTENT
        self._required = [] if self._is_file else plan.names.named_columns()
        self.properties = {name: target.name for name, target in plan.property_targets().items()}
        self.vector_columns = plan.vector_columns()
        self._shared = {name for name, count in Counter(self.properties.values()).items() if count > 1}
        self._vectors = {name: NAMED_VECTOR + name for name in self.vector_columns}
        self._has_one_vector = list(self._vectors) == [""]
        self._unchanged: dict[str, type] = {}
        self._steps: dict[tuple[str, type], _Steps] = {}
        self._plain_key = plan.names.uuid if not (plan.derives_uuids or plan.names.uuid in self.properties) else None
        self._random = random_uuid_stream()
        self._without_key = _missing_key if self._needs_key else self._random.__next__
        self._content = ContentUuids(plan, self.properties)
        self.references: dict[str, list[str]] = {
            name: item["dataType"]
            for name, item in plan.properties.items()
            if item["dataType"][0] not in PRIMITIVE_TYPES
        }
        self.has_uuids = bool(request.uuid or plan.names.uuid)
        self._computes_uuids = self._has_content_uuids or plan.derives_uuids or ASSIGNED in plan.columns
        self._plain_vector = self.vector_columns.get("")
        self._nested = request.row_names.nested & set(self.properties.values()) if request.row_names else set[str]()
        self._fields = {
            target.name: NestedReader(target.definition, self._notation(name), is_file=self._is_file)
            for name, target in plan.property_targets().items()
            if target.name in plan.properties and target.name not in inferred
            if target.definition and has_fields(target.definition)
        }
        self._has_inner_values = bool(self.references or self._nested or self._fields)
        has_columns = all(name in plan.columns for _, name in self._required)
        self._is_plain = has_columns and not (
            self._computes_uuids or self._compute or self._shared or self._has_inner_values
        )
        self.older: dict[int, list[str]] = {}
        self.keyless: list[int] = []
        self.spellings: Spellings | None = None

    def read(self, part: Part) -> list[Entry]:
        """Return an entry for each row."""
        if part.types and (by_column := self._read_columns(part.rows, part.types)):
            return by_column
        entries: list[Entry] = []
        has_only_properties = self._is_plain and not (self.has_uuids or self._vectors)
        for row in part.rows:
            if row.__class__ is not dict:
                entries.append((row, "", None))
                continue
            try:
                if has_only_properties:  # this takes less time
                    entries.append((self.values(row), self._without_key(), None))
                else:
                    entries.append(self._entry(row, part, len(entries)))
            except ROW_ERRORS as error:
                entries.append((error, self.key_of(row), None))
        return entries

    def _read_columns(self, rows: list[JsonObject], types: Mapping[str, Collection[Any]]) -> list[Entry] | None:
        """Return the entries of a table whose values are stored as they are, or None. This takes less time."""
        key, vector = self._plain_key, self._plain_vector
        if (
            not self._is_plain
            or (self._needs_key and not key)
            or not all(name in types for name in (key, vector) if name)
        ):
            return None
        for name, kinds in types.items():  # `_steps` has what earlier rows have shown
            kept = ((NAMED_VECTOR if name == vector else name, None),)
            if name != key and any(kind is not NoneType and self._steps.get((name, kind)) != kept for kind in kinds):
                return None
        uuids: list[str] = [row[key] for row in rows] if key else []
        if key and not (types[key] == {str} and are_canonical(uuids)):
            return None
        copies = list(map(dict[str, Any].copy, rows))
        for name, kinds in types.items():
            is_moved = name in {key, vector}
            for values in copies if is_moved or NoneType in kinds else ():
                if is_moved or values[name] is None:
                    del values[name]
        vectors = [row[vector] for row in rows] if vector else repeat(None)
        return list(zip(copies, uuids or self._random, vectors, strict=False))

    def _entry(self, row: JsonObject, part: Part, position: int) -> Entry:
        for argument, name in self._required:
            if name not in row:
                raise ValueError(f"{argument}={name!r} is not a key of the object, which has {', '.join(row)}")
        values = self.values(row)
        uuid: Any = None
        vector: Any = None
        if self._compute:
            uuid, vector = part.computed[position] if part.computed else self._compute(part.original_row(position))
            if isinstance(uuid, Exception):
                raise uuid
        if self._has_one_vector:
            vector = values.pop(NAMED_VECTOR, None)
        elif self._vectors:
            vector = self._pop_vectors(values)
        uuid = values.pop(UUID_COLUMN, uuid)
        if self._computes_uuids:
            uuid = self._uuid(row, part.original_row(position), values, uuid, position)
        if self._has_inner_values:  # only now, because the uuids of the content have these values as they were given
            self._read_inner_values(values)
        return values, uuid or self._in_place_of_key(position), vector

    def _pop_vectors(self, values: JsonObject) -> Any:
        vectors = {name: values.pop(place) for name, place in self._vectors.items() if place in values}
        if ALL_NAMED in vectors:
            vectors = vectors.pop(ALL_NAMED) | vectors
        return vectors[""] if vectors.keys() == {""} else vectors or None

    def _in_place_of_key(self, position: int) -> str:
        uuid = self._without_key()
        if self.has_uuids:
            self.keyless.append(position)
        return uuid

    def _read_inner_values(self, values: JsonObject) -> None:
        for name in self.references.keys() & values.keys():
            values[name] = self._references(values[name], self.references[name])
        values |= self._plan.fitted({name: values[name] for name in self._nested & values.keys()})
        for name in self._fields.keys() & values.keys():
            values[name] = self._fields[name].read(values[name], name)

    def values(self, row: JsonObject) -> JsonObject:
        """Return the values of a row by their targets: properties, `id` and vectors."""
        values: JsonObject = {}
        errors: tuple[str, ...] = ()
        unchanged = self._unchanged
        for name, value in row.items():
            kind = value.__class__
            if unchanged.get(name) is kind:
                values[name] = value
            elif name == self._plain_key and kind is str and CANONICAL_UUID.fullmatch(value):
                values[UUID_COLUMN] = value
            elif value is not None and (not self._has_cells or value):
                try:
                    for place, read in self._steps.get((name, kind)) or self._find_steps(name, kind):
                        stored = value if read is None else read(value)
                        if place in values:
                            errors += (f"{name} and another key are both the property {place}",)
                        elif stored is not None:
                            values[place] = stored
                except ValueError as error:
                    errors += (self._reason(name, value, error),)
        if errors:
            raise ValueError("; ".join(errors))
        return values

    def converts(self, name: str, value: Any) -> bool:
        """Return True if the plan stores a value, or leaves it out as the user asked.

        Returns False for an `id`, and for a value that can't be converted, such as "" or "NA" for a number.
        """
        if name not in self.properties:
            return name in self.vector_columns.values() or self._plan.names.is_excluded(name)
        try:
            values = self.values({name: value})
            self._read_inner_values(values)
        except ValueError:
            return False
        return self.properties[name] in values

    def _reason(self, name: str, value: Any, error: ValueError) -> str:
        is_whole = name == self._plan.names.uuid and not self._is_file  # as all calls that take a uuid say it
        return str(error) if is_whole else f"{name} is {shortened(value)}, expected {error}"

    def _find_steps(self, name: str, kind: type) -> _Steps:
        """Return the place and the reader for each target of a column's values of one Python type."""
        targets = self._plan.targets.get(name)
        if targets is None and self._plan.names.is_excluded(str(name)):  # a key that is not a string
            targets = []
        if targets is None or any(target.name is None for target in targets):
            raise ValueError("a key with the name of a property: letters, digits and _")
        steps = tuple((target.name or "", self._reader(name, target, kind)) for target in targets)
        if steps == ((name, None),) and not self._has_cells and name not in self._shared:
            self._unchanged.setdefault(name, kind)
        self._steps[name, kind] = steps = steps or _LEFT_OUT
        return steps

    def _reader(self, name: str, target: Target, kind: type) -> Reader | None:
        if target.name in {UUID_COLUMN, ASSIGNED}:
            return self._key_reader(name, kind)
        if target.name == NAMED_VECTOR + ALL_NAMED:
            return named_vectors
        if self._has_cells:
            read = self._converter(name, target, kind)
            return self._checked_cells(name, target, read) if self._plan.source.is_cut else read
        as_text = None if str in kind.__mro__ else self._text_writer(name, target)
        if target.name in self._inferred:
            return self._checked_values(name, target, kind, as_text)
        is_known = target.name in self._plan.properties or target.data_type == VECTOR
        return as_text or (self._converter(name, target, kind) if is_known else None)

    def _text_writer(self, name: str, target: Target) -> Reader | None:
        """Return the reader for a column whose numbers and booleans are stored as text."""
        column = self._plan.columns[name]
        is_label = target.data_type == "text" and (column.is_key or name in self._plan.source.index)
        is_mixed = self._is_file and column.values and column.values.needs_strings
        if target.definition and (is_label or is_mixed or target.definition.get("description") == MIXED):
            return partial(with_strings, target.definition)
        return None

    def _checked_values(self, name: str, target: Target, kind: type, as_text: Reader | None) -> Reader | None:
        """Return the reader for a property whose data type was inferred."""
        column = self._plan.columns[name]
        keeps_digits = self._is_file or column.is_key
        all_fit = not (self._plan.source.is_cut or column.values is None or column.values.misleads)
        if all_fit or target.definition is None or always_fits(kind, target.data_type, keeps_digits=keeps_digits):
            return as_text
        check = checked(fit_test(target.definition, keeps_digits=keeps_digits), expected_type(target.data_type))
        return (lambda value: check(as_text(value))) if as_text else check

    def _checked_cells(self, name: str, target: Target, read: Reader | None) -> Reader | None:
        """Return the reader for a column of which the survey saw only the first cells."""
        plan, cells = self._plan, self._plan.columns[name].cells
        if cells is None:
            return read
        data_type = target.data_type if target.definition else None
        if target.name in self._inferred and data_type != "text":
            if plan.detects and data_type:
                read = checked(partial(cells.fits, data_type, plan.decimals.of(name)), expected_type(data_type), read)
            else:
                fits = fit_test(target.definition, keeps_digits=True)
                read = checked(lambda cell: cell == DATABASE_NULL or fits(cell), expected_type(data_type), read)
        return read

    def _converter(self, name: str, target: Target, kind: type) -> Reader | None:
        """Return the reader that converts values to the data type of their property."""
        plan, data_type = self._plan, target.data_type
        is_exported = bool(self._is_file and plan.source.classes)
        if str in kind.__mro__:
            if data_type == "blobHash" and plan.source.classes:
                return without_hash
            if data_type is None or data_type in TEXT_TYPES:
                return _without_database_null if plan.drops_database_null else None
        elif is_exported and target.definition and data_type in {"text[]", "object", "object[]"}:
            return partial(with_strings, target.definition)  # tables take every list of beacons for references
        if data_type is None:
            return None
        notation = self._notation(name)
        if kind is TypedCell:
            notation = Notation(date_order=notation.date_order)
        return converter(data_type, kind, notation, is_file=self._is_file)

    def _notation(self, name: str) -> Notation:
        return Notation(partial(self._plan.decimals.reader, name), self._plan.request.options.get("date_order"))

    def _references(self, value: Any, classes: list[str]) -> list[Any]:
        found, exported = references(value, classes), self._plan.source.classes
        if exported and exported[0]["class"] not in classes and self._class_name in classes:
            return retargeted(found, exported[0]["class"], self._class_name)
        return found

    # Uuids

    def _key_reader(self, name: str, kind: type) -> Reader:
        """Return the reader for a key. It returns None for a blank one."""
        read, plan = self._uuid_reader(name), self._plan
        if kind is int:
            return read
        known = plan.properties.get(self.properties.get(name) or "")
        nulls = {DATABASE_NULL.lower()} if plan.drops_database_null else set[str]()
        if known and known["dataType"][0] not in TEXT_TYPES:
            nulls |= NULLS
        if nulls and str in kind.__mro__:
            return lambda text: None if is_blank(text) or text.strip().lower() in nulls else read(text)
        return lambda value: None if is_blank(value) else read(value)

    def _uuid_reader(self, name: str) -> Reader:
        plan = self._plan
        if name == ASSIGNED or not plan.derives_uuids:
            return read_uuid if self._is_file else self._any_key if name in plan.source.index else _given_uuid
        if self._is_file:
            return lambda value: derived_uuid(value.strip() if isinstance(value, str) else value, self._class_name)
        is_column = plan.source.names and plan.request.uuid is None
        return (lambda value: derived_uuid(value, self._class_name)) if is_column else self._any_key

    def _any_key(self, value: Any) -> str:
        return read_uuid(value) if is_uuid(value) else derived_uuid(value, self._class_name)

    def key_of(self, row: JsonObject) -> str:
        """Return the uuid that the key of a failed row gives. It keeps its place among the rows with that key."""
        with suppress(*ROW_ERRORS):
            values = self.values({name: row.get(name) for name in (self._plan.names.uuid or "", ASSIGNED)})
            return values.get(ASSIGNED) or values.get(UUID_COLUMN) or ""
        return ""

    def _uuid(
        self, row: JsonObject, original: JsonObject, values: JsonObject, key: str | None, position: int
    ) -> str | None:
        assigned: str | None = values.pop(ASSIGNED, key)
        if callable(self._plan.request.uuid):
            return key
        if self._has_content_uuids:
            return self._content_uuid(row, original, values, position)
        if self.spellings and assigned == key and (key or not self._needs_key):
            self._keep_older(position, key, self.spellings.uuids_of(row.get(self._plan.names.uuid or "")))
        return assigned

    def _content_uuid(self, row: JsonObject, original: JsonObject, values: JsonObject, position: int) -> str:
        is_converted = len(self._steps) > len(self._unchanged)
        content = self._content.content(row, values, is_converted=is_converted)
        uuid = self._content.uuid(content)
        if self.spellings:
            names = self.spellings.other_names
            self._keep_older(
                position, uuid, self._content.others(row, original, content, names, is_converted=is_converted)
            )
        return uuid

    def _keep_older(self, position: int, uuid: str | None, candidates: Sequence[str]) -> None:
        if others := [each for each in candidates if each != uuid]:
            self.older[position] = others

    def readable(self, row: Any) -> Any:
        """Return a failed row as users know it. Cells that can be read are values, so that it can be imported again."""
        if not is_object(row):
            return getattr(row, "content", row)
        found = {
            name: value.tolist() if isinstance(value, ColumnVector) else value
            for name, value in row.items()
            if not str(name).startswith(f"{ABOUT}.")
        }
        for name, cell in row.items() if self._has_cells else ():
            found[name] = cell or None
            if name != self._plan.names.uuid:
                with suppress(*ROW_ERRORS):
                    found[name] = next(iter(self.values({name: cell}).values()), None)
        return found


class Destination:
    """A class and tenant, with the plan for its rows. Only lists of failed objects have more than one."""

    def __init__(self, plan: ImportPlan, *, knows_class: bool, may_have_objects: bool) -> None:
        self.plan = plan
        self.class_name, self.tenant = plan.request.class_name, plan.request.tenant
        self.knows_class, self.may_have_objects = knows_class, may_have_objects
        self.reader = RowReader(plan)
        self.planned: set[Any] = set()
        """The columns whose targets are known. `seen` also has those without a value so far."""
        self.seen: set[Any] = set()
        self.renumbers = False
        """True if rows whose key repeats get their own uuids, because the user has not said that it is one."""
        self.spellings: Spellings | None = None
        """Set if uuids are derived, and the class may have the rows under other ones."""

    def covers(self, part: Part) -> bool:
        """Return True if the plan has a target for each value."""
        planned = self.planned
        if not self.knows_class and self.plan.source.is_stream and _has_strings(part):
            return False
        if part.types and planned.issuperset(part.types):
            return True
        for row in part.rows:
            if row.__class__ is dict and not planned.issuperset(row):
                for name in row.keys() - planned:
                    if isinstance(name, str) and (row[name] is not None or name not in self.seen):
                        return False
        return True

    def follow_plan(self) -> None:
        """Read rows by the plan as it is now."""
        plan = self.plan
        sees_class = self.knows_class and (plan.definition is not None or not self.may_have_objects)
        self.reader = RowReader(plan, plan.inferred if sees_class else ())
        self.reader.spellings = self.spellings
        self.seen = set(plan.columns)
        self.planned = {name for name, it in plan.columns.items() if it.first is not None or plan.source.has_cells}
        self.renumbers = plan.derives_uuids and plan.request.uuid is None and not plan.merges_rows


@dataclass(slots=True)
class ReadPart:
    """The rows of a part as objects.

    `numbers`: the number of rows before each. `repeats`: that of those with its uuid, where references need it.
    """

    destination: Destination
    part: Part
    entries: list[Entry]
    numbers: Sequence[int]
    repeats: Sequence[int] = ()


def _has_strings(part: Part) -> bool:
    return str in {value.__class__ for row in part.rows if row.__class__ is dict for value in row.values()}


def _missing_key() -> str:
    raise ValueError(f"the row has no uuid: {KEY_ADVICE}")


def _given_uuid(value: Any) -> str:
    try:
        return get_valid_uuid(value)
    except TypeError:
        raise ValueError(f"the key of the first row is a uuid, but {value!r} is not one") from None


def _without_database_null(cell: str) -> str | None:
    return None if cell == DATABASE_NULL else cell
