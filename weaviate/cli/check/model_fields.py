"""Compare the fields of models with the typed classes that they are read from or written to.

Field names are matched by the same functions that the client uses at run time. These functions get stand-in classes
that are rebuilt from the source.
"""

import ast
import re
from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import replace
from types import SimpleNamespace
from typing import Any, NamedTuple

from weaviate._core.arguments import class_name_of
from weaviate._core.definitions import ABOUT, omit, properties_by_name
from weaviate._core.hints import did_you_mean
from weaviate._given.row_names import names_in_python, unknown_fields
from weaviate._given.user_models import model_properties, properties_and_uuid
from weaviate.classes.record import Model, find_property, properties_of
from weaviate.classes.result_classes import source_by_name
from weaviate.classes.result_fields import Field
from weaviate.cli.check.assigned_fields import AssignedFields
from weaviate.cli.check.declared_classes import DeclaredClasses, DeclaredField, DeclaredModel
from weaviate.cli.check.declared_types import DeclaredQuery, DeclaredTypes, Dump, Many, argument, last_name
from weaviate.cli.check.known_values import Defined
from weaviate.cli.check.project_files import ParsedFile, Project, Scope
from weaviate.cli.check.vector_names import in_call, unknown_vectors
from weaviate.exceptions import QueryTypeError
from weaviate.files.options.import_request import ImportRequest
from weaviate.files.plan.row_edits import RowEdits
from weaviate.files.sources import FileOptions
from weaviate.files.values.column_names import ColumnNames
from weaviate.types import JsonObject

_MAY_HAVE_USE = re.compile(
    r"\binto\b[\s\\]*\(|data_object|(?:import|update)_objects|model_dump|model_validate|from_orm"
    r"|additional\s*\.\s*vectors"
)
_WRITES = {
    **dict.fromkeys(("create", "update", "replace", "add_data_object"), (0, "data_object", 1)),
    "import_objects": (0, "objects", 1),
    "update_objects": (1, "changes", 0),
}
"""For each write method: the position and keyword of its objects argument, and the position of its class argument."""

type _Rule = Callable[[Any, DeclaredModel, DeclaredField], str | None]


class _Unread(NamedTuple):
    """A field of a model that a typed class does not fill."""

    owner: DeclaredModel
    item: DeclaredField
    message: str


class ModelCheck:
    """Finds fields of pydantic models, dataclasses and attrs classes that have no property in the typed class.

    `definitions` are the server's class definitions, or None if they are unknown.
    """

    def __init__(self, project: Project, definitions: Mapping[str, JsonObject] | None) -> None:
        self._project, self._definitions = project, definitions
        self._types = DeclaredTypes(project)
        self._classes = DeclaredClasses(self._types)
        self._unfilled: list[tuple[ParsedFile, ast.Call, _Unread]] = []
        self._filled: set[str] = set()
        """The source locations of the fields that at least one query may fill."""
        self._validated_from_others: set[str] = set()
        """The source locations of the fields that `model_validate` may fill from anything but a typed object."""
        self._written: set[ast.AST] = set()
        """The syntax nodes of the values that the program writes to typed classes."""
        self.skipped: list[str] = []

    def problems(self) -> Iterator[tuple[ParsedFile, ast.Call, str]]:
        """Yield (file, call, message) for each mismatch between a model's fields and a typed class in the project."""
        for path, text in self._project.texts.items():
            if not _MAY_HAVE_USE.search(text):
                continue
            source = self._project.source(path)
            for call in source.calls:
                try:
                    yield from ((source, call, message) for message in self._of_call(source, call))
                except RecursionError:
                    self.skipped.append(f"{source.place(call.lineno)}: skipped, because it is nested too deeply")
        yield from self._always_none()

    def typed_class_name(self, source: ParsedFile, call: ast.Call) -> str | None:
        """Return the server's name for the first argument of a call, or None if that is not a typed class."""
        kind = self._typed(source.scope_of(call), argument(call, 0, "class_name"))
        return None if kind is None else kind.__collection__

    def _of_call(self, source: ParsedFile, call: ast.Call) -> Iterator[str]:
        name = last_name(call)
        yield from self._of_vectors(source, call)
        if isinstance(call.func, ast.Attribute) and name == "into":
            yield from self._of_into(source, call, call.func.value)
        elif isinstance(call.func, ast.Attribute) and name in {"from_orm", "model_validate"}:
            yield from self._of_validation(source, call, call.func.value)
        elif isinstance(call.func, ast.Attribute) and name in _WRITES:
            if "_" in name or last_name(call.func.value) == "data_object":
                yield from self._of_write(source.scope_of(call), call)
                yield from self._of_new_object(source.scope_of(call), call)
        elif call.keywords:
            yield from self._of_constructor(source.scope_of(call), call)

    def _typed(self, scope: Scope, node: ast.expr | None) -> type[Model] | None:
        found = self._types.of(scope, node)
        return self._classes.typed(found.scope) if isinstance(found, Defined) and not found.is_instance else None

    def _of_vectors(self, source: ParsedFile, call: ast.Call) -> Iterator[str]:
        """Yield a message for each name of a vector that a call writes out, and that its class does not have."""
        node, names = in_call(call)
        if not names or not self._definitions:
            return
        if isinstance(node, ast.Constant):
            name = class_name_of(node.value) if isinstance(node.value, str) and node.value.isidentifier() else None
        else:
            found = self._types.of(source.scope_of(call), node)
            kind = self._classes.typed(found.scope) if isinstance(found, Defined) else None
            name = kind.__collection__ if kind else None
        if name is not None and name in self._definitions:
            yield from unknown_vectors(names, f"class {name} has", self._definitions[name])

    # Reads

    def _of_into(self, source: ParsedFile, call: ast.Call, receiver: ast.expr) -> Iterator[str]:
        scope = source.scope_of(call)
        query, result = self._types.of(scope, receiver), self._types.of(scope, argument(call, 0, "result_class"))
        if not isinstance(result, Defined) or not (model := self._classes.model(result.scope)):
            return
        if not isinstance(query, DeclaredQuery) or not (kind := self._classes.typed(query.scope)):
            self._filled.update(item.place for item in model.fields.values())
            return
        yield from self._of_read(source, call, self._unread(kind, model, query.scope, _problem_of_into, set()))

    def _of_validation(self, source: ParsedFile, call: ast.Call, receiver: ast.expr) -> Iterator[str]:
        """Yield a message for each required field that a call like `Card.model_validate(ticket)` can't fill.

        `from_attributes` is assumed, because the call always fails without it.
        """
        scope = source.scope_of(call)
        result, given = self._types.of(scope, receiver), self._types.of(scope, argument(call, 0, "obj"))
        if not isinstance(result, Defined) or not (model := self._classes.model(result.scope)):
            return
        if not isinstance(given, Defined) or not (kind := self._classes.typed(given.scope)):
            self._validated_from_others.update(self._places_in(model))
            return
        yield from self._of_read(source, call, self._unread(kind, model, given.scope, _problem_of_attribute, set()))

    def _places_in(self, model: DeclaredModel) -> set[str]:
        """Return the source locations of a model's fields, including the fields of nested models."""
        models = [model]
        for outer in models:  # the list grows while it is read
            inner = (self._classes.model(item.inner) for item in outer.fields.values() if item.inner)
            models += [each for each in inner if each and each not in models]
        return {item.place for each in models for item in each.fields.values()}

    def _of_read(self, source: ParsedFile, call: ast.Call, unread: Iterable[_Unread]) -> Iterator[str]:
        """Yield the message of each required model field in `unread`, the fields that `call` does not fill.

        Fields whose default is None are saved for `_always_none`, unless their model has a validator or `__getattr__`.
        """
        for each in unread:
            if each.item.default is None:
                yield each.message
            elif ast.unparse(each.item.default) == "None" and not each.owner.has_own_input:
                self._unfilled.append((source, call, each))

    def _always_none(self) -> Iterator[tuple[ParsedFile, ast.Call, str]]:
        """Yield (file, call, message) for each model field that always keeps its default of None.

        No typed class fills such a field, and the program does not set it.
        """
        unfilled = [entry for entry in self._unfilled if entry[2].item.place not in self._filled]
        if not unfilled:
            return
        assigned = AssignedFields(self._project, self._types, {each.item.name for *_, each in unfilled}, self._written)
        for source, call, (owner, item, message) in unfilled:
            has_other_source = last_name(call) != "into" and item.place in self._validated_from_others
            if not has_other_source and not assigned.may_set(owner.scope, item.name):
                yield source, call, message

    def _unread(
        self, kind: Any, model: DeclaredModel, home: Scope, problem_of: _Rule, seen: set[tuple[Any, int]]
    ) -> Iterator[_Unread]:
        """Yield the fields of `model` that get no value when an object of the typed class `kind` is converted to it.

        Nested objects are checked too, and so are cross-references that have a single target class.
        """
        seen.add((kind, id(model)))
        for item in model.fields.values():
            if item.read_as is None:
                continue
            if problem := problem_of(kind, model, item):
                yield _Unread(model, item, f"{problem} ({item.place})")
                continue
            self._filled.add(item.place)
            inner, target = item.inner and self._classes.model(item.inner), self._behind(kind, item, home)
            if inner and target and (target, id(inner)) not in seen:
                yield from self._unread(target, inner, home, problem_of, seen)

    def _behind(self, kind: Any, item: DeclaredField, home: Scope) -> Any:
        found = find_property(kind, item.name) or find_property(kind, item.read_as or "")
        targets: list[str] = [*getattr(found, "targets", ())]
        if len(targets) != 1:
            return getattr(found, "kind", None)
        others = map(self._classes.typed, self._classes.beside(home))
        return next((other for other in others if other and other.__collection__ == targets[0]), None)

    # Writes

    def _of_constructor(self, scope: Scope, call: ast.Call) -> Iterator[str]:
        """Yield a message for each field in a call like `Ticket(**body.model_dump())` that the typed class rejects."""
        if not (kind := self._typed(scope, call.func)):
            return
        self._written.add(call)
        for given in (self._types.of(scope, keyword.value) for keyword in call.keywords if keyword.arg is None):
            if not isinstance(given, Dump) or (model := self._classes.model(given.scope)) is None:
                continue
            for item in _dumped(model, given):
                try:
                    kind(**{item.name: None})
                except TypeError as error:
                    yield f"{model.name}.{item.name} ({item.place}) is written, but {error}"

    def _of_new_object(self, scope: Scope, call: ast.Call) -> Iterator[str]:
        """Yield a message for each required property that a call like `create(Ticket(title="a"))` leaves out.

        An object in a variable is not checked, because the program may assign the property later.
        """
        node = argument(call, 0, "data_object")
        if last_name(call) not in {"add_data_object", "create", "replace"} or not isinstance(node, ast.Call):
            return
        found, kind = self._types.of(scope, node.func), self._typed(scope, node.func)
        if not kind or not isinstance(found, Defined) or node.args or any(each.arg is None for each in node.keywords):
            return
        given = [find_property(kind, each.arg or "") for each in node.keywords]
        for name in self._classes.required(found.scope):
            if find_property(kind, name) not in given:
                yield f"{kind.__name__}.{name} is required, but the object has no value for it: give it one"

    def _of_write(self, scope: Scope, call: ast.Call) -> Iterator[str]:
        position, keyword, class_position = _WRITES[last_name(call)]
        kind = self._typed(scope, argument(call, class_position, "class_name"))
        if kind is None:
            return
        node = argument(call, position, keyword)
        self._written.update(ast.walk(node) if node else ())
        for written in _written_rows(node):
            yield from (problem for _, problem in self._unknown(written, kind, scope, call))
        given = self._types.of(scope, node)
        if not isinstance(given, (Defined, Dump, Many)):
            return
        model = self._classes.model(given.scope)
        if model is None or model.has_own_output or (isinstance(given, Defined) and not given.is_instance):
            return
        if last_name(call) in {"update", "update_objects"} and not isinstance(given, Dump):
            # An update writes only the fields that were set, which a computed field never is.
            model = replace(model, fields={name: item for name, item in model.fields.items() if not item.is_computed})
        if isinstance(given, Dump):
            row: JsonObject = {item.name: [] for item in _dumped(model, given)}
        elif not model.is_pydantic:
            row = self._values(model, kind)
        elif isinstance(given, Many):
            row = model_properties(self._stand_in(model, kind), kind)
        else:
            row, _ = properties_and_uuid(self._stand_in(model, kind), kind)
        for path, problem in self._unknown(row, kind, scope, call):
            owner, item = self._field_at(model, kind, path)
            place = f"{owner.name}.{item.name} ({item.place})" if item else owner.name
            yield f"{place} is written, but {problem}"

    def _unknown(
        self, row: JsonObject, kind: type[Model], scope: Scope, call: ast.Call
    ) -> list[tuple[tuple[str, ...], str]]:
        """Return (path, error message) for each field of `row` that `call` would write and the class `kind` lacks."""
        definition = (self._definitions or {}).get(kind.__collection__)
        if _WRITES[last_name(call)][1] != "data_object":
            row = self._imported(row, kind, definition, scope, call)
        try:
            return unknown_fields(kind, row, definition)
        except ValueError:  # two fields for one property, of which the program may set only one
            return []

    def _nested(self, kind: Any, item: DeclaredField) -> tuple[DeclaredModel, Any] | None:
        """Return the model and the typed nested class for a field that holds a nested object.

        `kind` is the typed class that has the field's property. Return None if the field holds no nested object. Also
        return None if the nested model customizes its serialization, because the keys that it writes are then unknown.
        """
        found = find_property(kind, item.name) or find_property(kind, item.written_as or "")
        inner, nested = item.inner and self._classes.model(item.inner), getattr(found, "kind", None)
        return (inner, nested) if inner and nested and not inner.has_own_output else None

    def _values(self, model: DeclaredModel, kind: Any) -> JsonObject:
        """Return a sample dict with the keys that a model would write, including nested objects.

        Each value is an empty list, which any property accepts. None would be skipped by the check of names.
        """
        values: JsonObject = {}
        for item in model.fields.values():
            if item.written_as is not None:
                nested = self._nested(kind, item)
                is_same_kind = nested and nested[0].is_pydantic == model.is_pydantic
                key = item.written_as if model.is_pydantic else item.name
                values[key] = self._values(*nested) if nested and is_same_kind else []
        return values

    def _stand_in(self, model: DeclaredModel, kind: Any) -> object:
        """Return a fake instance of a pydantic model, with the `model_dump` and `model_fields` that writes use."""
        values, fields = self._values(model, kind), model.fields.values()

        def model_dump(*_: object, **__: object) -> JsonObject:
            return values

        members: dict[str, Any] = {
            item.name: self._stand_in(*nested) for item in fields if (nested := self._nested(kind, item))
        }
        members["model_fields"] = {item.name: SimpleNamespace(serialization_alias=item.written_as) for item in fields}
        members["model_dump"] = model_dump
        return type(model.name, (), members)()

    def _imported(
        self, row: JsonObject, kind: type[Model], definition: JsonObject | None, scope: Scope, call: ast.Call
    ) -> JsonObject:
        """Return the properties that an import would write for a row, or {} if the options are unknown."""
        options: dict[str | None, Any] = {}
        for keyword in call.keywords:
            node = keyword.value
            is_property = isinstance(node, ast.Attribute) and self._typed(scope, node.value)
            if keyword.arg in {"uuid", "vector"} and (is_property or self._is_function(scope, node)):
                options[keyword.arg] = str  # any function, which takes no column
            elif keyword.arg in {"uuid", "vector", "rename", "columns", "schema", None}:
                try:
                    options[keyword.arg] = ast.literal_eval(node)
                except TypeError, ValueError:
                    return {}
        if options.keys() & {"schema", None}:
            return {}
        row = omit(row, "vectors")  # may hold named vectors, which only its value tells
        known = {name: dict[str, Any]() for name in properties_of(kind)} | properties_by_name(definition or {})
        try:
            selection: FileOptions = {"rename": options.get("rename"), "columns": options.get("columns")}
            request = ImportRequest("", options.get("uuid"), options.get("vector"), options=selection)
            roles = replace(request.roles, in_python=names_in_python(kind))
            edits = RowEdits(roles.all_columns())
            row = edits.edit_row(row)
            names = ColumnNames(list(row), known, roles, edits.found_paths)
            stored = [name for name in row if not (names.is_excluded(name) or edits.has_path_into(name))]
            kept = [name for name in stored if not (names.may_be_uuid(name) or names.vectors_of(name))]
        except AttributeError, TypeError, ValueError:  # the call itself reports a wrong option
            return {}
        return {found: row[name] for name in kept if (found := names.property_of(name))}

    def _is_function(self, scope: Scope, node: ast.expr) -> bool:
        found = self._types.of(scope, node)
        return isinstance(node, ast.Lambda) or (isinstance(found, Defined) and not found.is_instance)

    def _field_at(
        self, model: DeclaredModel, kind: Any, path: tuple[str, ...]
    ) -> tuple[DeclaredModel, DeclaredField | None]:
        """Return the field that is written to a path of properties, and the model that has it."""
        for item in model.fields.values():
            if len(path) == 1 and path[0] in {item.name, item.written_as}:
                return model, item
            nested = self._nested(kind, item)
            if len(path) > 1 and nested and nested[1] is getattr(find_property(kind, path[0]), "kind", None):
                return self._field_at(*nested, path[1:])
        return model, None


def _problem_of_into(kind: Any, model: DeclaredModel, item: DeclaredField) -> str | None:
    """Return the reason why converting the typed class `kind` with `into` would not fill the model field `item`.

    Return None if the field would be filled.
    """
    name = f"{model.name}.{item.name}"
    try:
        found = source_by_name(kind, Field(item.name, item.read_as or "", Any, item.default is not None), name)
    except QueryTypeError as error:
        return str(error)
    return _not_a_property(kind, model, item) if found is None else None


def _problem_of_attribute(kind: Any, model: DeclaredModel, item: DeclaredField) -> str | None:
    """Return the reason why pydantic would find no attribute of the typed class `kind` for the model field `item`.

    Return None if `kind` has the attribute, or if the model has a validator that could replace its input.
    """
    if model.converts_input or {item.name, item.read_as}.intersection(dir(kind)):
        return None
    return _not_a_property(kind, model, item)


def _not_a_property(kind: Any, model: DeclaredModel, item: DeclaredField) -> str:
    hint = did_you_mean(item.name, [each.attribute for each in properties_of(kind).values()])
    consequence = "" if item.default is None else "always None, because it is "
    return f"{model.name}.{item.name} is {consequence}not a property of {kind.__name__}{hint}"


def _written_rows(node: ast.expr | None) -> Iterator[JsonObject]:
    """Yield a sample row for each dict literal in an argument. Dicts with the key "properties" are skipped."""
    match node:
        case ast.List(elts=items) | ast.Tuple(elts=items):
            yield from (row for item in items for row in _written_rows(item))
        case ast.ListComp(elt=item) | ast.GeneratorExp(elt=item):
            yield from _written_rows(item)
        case ast.Dict() if "properties" not in (row := _written_keys(node)):
            yield row
        case _:
            pass


def _written_keys(node: ast.Dict) -> JsonObject:
    """Return a sample row with the literal string keys of a dict literal.

    None and nested dicts are kept. Every other value becomes an empty list.
    """
    row: JsonObject = {}
    for key, value in zip(node.keys, node.values, strict=True):
        if isinstance(key, ast.Constant) and isinstance(key.value, str) and key.value != ABOUT:
            is_none = isinstance(value, ast.Constant) and value.value is None
            row[key.value] = _written_keys(value) if isinstance(value, ast.Dict) else None if is_none else []
    return row


def _dumped(model: DeclaredModel, dump: Dump) -> list[DeclaredField]:
    """Return the fields that a pydantic model's `model_dump` outputs under their own names, with or without aliases.

    Fields that the program removes from `dump` are left out.
    """
    fields = model.fields.values() if model.is_pydantic and not model.has_own_output else ()
    return [item for item in fields if item.written_as == item.name and item.name not in dump.removed]
