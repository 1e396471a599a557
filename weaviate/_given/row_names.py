"""Check field names in rows that are written to a typed class. Auto-schema would add unknown names permanently."""

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from functools import cached_property, partial
from typing import Any, NamedTuple

from weaviate._core.arguments import class_name_of, property_name_of, with_lists
from weaviate._core.definitions import properties_by_name
from weaviate._core.hints import did_you_mean
from weaviate._core.objects import EXTRA_KEYS_ADVICE, ExtraRow
from weaviate._core.value_errors import RefusedValueError
from weaviate._server.catalog import Catalog, look_up_class
from weaviate.classes.dict_values import encode_value, encode_values, is_other_iterable
from weaviate.classes.property import MutableProperty, TypedProperty
from weaviate.classes.record import Model, Record, find_property, properties_of
from weaviate.classes.typed_conditions import check_owner
from weaviate.connect.base_connection import BaseConnection
from weaviate.connect.flow import Flow
from weaviate.exceptions import WeaviateBaseError
from weaviate.types import ClassName, JsonObject, is_list_or_tuple, is_mapping
from weaviate.warnings import Warnings, warn_caller

type _Problem = tuple[tuple[str, ...], str]
"""The path of a field that a typed class lacks, and the sentence that says so."""


class _Unknown(NamedTuple):
    """A field that a typed class lacks. `path` ends with the field's name, and `kind` is the class that lacks it."""

    path: tuple[str, ...]
    kind: type[Record]


class RowNames:
    """Renames the fields of rows to the server's names, and reports fields unknown to both typed class and server.

    With a `--strict` module, every field that the typed class lacks is an error, because the server may still have the
    old name of a renamed property. `encode` converts the values of a row that has the server's names.
    """

    def __init__(self, model: Any, connection: BaseConnection) -> None:
        self._model: type[Model] = model
        self._connection = connection

    @cached_property
    def in_python(self) -> dict[str, str]:
        """The server's property name for each Python attribute name that differs from it."""
        return names_in_python(self._model)

    @property
    def declared(self) -> Collection[str]:
        """The server's names of all properties."""
        return properties_of(self._model).keys()

    @cached_property
    def nested(self) -> set[str]:
        """The server's names of the properties that hold nested objects."""
        return {name for name, item in properties_of(self._model).items() if hasattr(item, "kind")}

    @cached_property
    def references(self) -> set[str]:
        """The server's names of the cross-references."""
        return {name for name, item in properties_of(self._model).items() if item.is_reference}

    def encode(self, values: Mapping[str, Any]) -> JsonObject:
        """Return a row with the JSON for the values that the class's constructor converts, such as a `Decimal`."""
        return encode_values(self._model, values)

    def list_encoder(self, name: str, kind: type) -> Callable[[Any], Any] | None:
        """Return the function that converts values of a property if their type is an iterable that JSON lacks."""
        found = properties_of(self._model).get(name)
        if found is None or not is_other_iterable(kind):
            return None
        return partial(encode_value, found)

    def fit(
        self, row: Mapping[Any, Any], definition: JsonObject | None, messages: Mapping[str, str] | None = None
    ) -> JsonObject:
        """Return a row with the server's property names, and warn or raise `ValueError` for unknown fields.

        `definition` is the server's class definition, or None if the client has no permission to read it.
        `messages` has the text to report for each field whose name the user has not chosen.
        """
        unknown: list[_Unknown] = []
        values = _mapped(row, self._model, (), unknown)
        self._report(unknown, definition, messages)
        return values

    def refused(self, row: JsonObject, definition: JsonObject | None) -> dict[str, str]:
        """Return the message for each top-level field for which `fit` raises."""
        if not self._is_strict or self._connection.validation == "off":
            return {}
        return {path[0]: text for path, text in unknown_fields(self._model, row, definition) if len(path) == 1}

    def look_up_and_fit(self, row: Mapping[Any, Any]) -> Flow[JsonObject]:
        """Do `fit` and `encode` for a row. Fetch the class definition only if the typed class lacks a field."""
        unknown: list[_Unknown] = []
        values = _mapped(row, self._model, (), unknown)
        if self._model.__strict__:
            self._report(unknown, None)
        elif unknown and self._connection.validation != "off":
            catalog, key = Catalog.of(self._connection), ("written", self._model.__collection__)
            known = catalog.recall(key)
            # A batch may warn for each of its rows, and must not ask each time. An error needs a fresh answer.
            is_usable = known.is_current and not (self._is_strict and _missing(unknown, known.value[0]))
            (definition,) = known.value if is_usable else (yield from catalog.learn(key, self._definition()))
            self._report(unknown, definition)
        return self.encode(values)

    @property
    def _is_strict(self) -> bool:
        return self._model.__strict__ or self._connection.validation == "schema"

    def _definition(self) -> Flow[tuple[JsonObject | None]]:
        try:
            found = yield from look_up_class(self._model.__collection__)
        except WeaviateBaseError:
            if self._is_strict:
                raise
            return ({},)  # a batch survives a server restart, so a lookup that is only for a warning must not fail it
        return (found.definition if found.may_exist else {},)

    def _report(
        self, unknown: Sequence[_Unknown], definition: JsonObject | None, messages: Mapping[str, str] | None = None
    ) -> None:
        if self._connection.validation == "off":
            return
        for path, problem in _problems(self._model, unknown, definition):
            message = (messages or {}).get(".".join(path))
            if self._is_strict:
                raise RefusedValueError(message or f"{problem} {self._advice(path)}")
            if message:
                warn_caller(message)
            else:
                Warnings.unknown_property(problem)

    def _advice(self, path: Sequence[str]) -> str:
        """Return the ways to write a field that is refused. `with_extra_properties` adds no nested fields."""
        advice = "Correct the name, leave the field out, or add the property to the class"
        if self._model.__strict__:
            advice += " and generate the module again"
        if len(path) == 1:
            advice += f". {EXTRA_KEYS_ADVICE}, or name the class with a string"
        return advice


def names_in_python(model: type[Model]) -> dict[str, str]:
    """Return a dict from Python attribute names to the server's property names, for the names that differ."""
    names = {item.attribute: _server_name(model, item.attribute) for item in properties_of(model).values()}
    return {attribute: name for attribute, name in names.items() if attribute != name}


def unknown_fields(model: type[Model], row: JsonObject, definition: JsonObject | None) -> list[_Problem]:
    """Return (path, message) for each unknown field that writing this row would report. Sends no request."""
    unknown: list[_Unknown] = []
    _mapped(row, model, (), unknown)
    return list(_problems(model, unknown, definition))


def _problems(model: type[Model], unknown: Sequence[_Unknown], definition: JsonObject | None) -> Iterator[_Problem]:
    wrong = unknown if model.__strict__ else _missing(unknown, definition)
    for path, kind in wrong:
        hint = did_you_mean(path[-1], [item.attribute for item in properties_of(kind).values()]) or "."
        yield path, f"{model.__collection__} has no property {'.'.join(path)!r}{hint}"


def key_property(key: Any, given_class: ClassName) -> TypedProperty:
    """Return the property from which uuids are derived, as named by an argument such as `uuid=Ticket.number`.

    Raises `TypeError` unless it is a top-level property with a single value, and `ValueError` if it is of another
    class.
    """
    found: TypedProperty | None = getattr(key, "_property", None)
    if found is None or isinstance(found, MutableProperty) or key.path() != [found.name]:
        raise TypeError(
            f"uuid must be a property of {class_name_of(given_class)} with one value, {key!r} was given: "
            "choose another, or leave uuid out for objects that have their own. To save objects that were read, "
            "call update_objects without uuid"
        )
    check_owner(found, given_class, f"uuid={found.owner}.{found.attribute}")
    return found


def check_column(column: Any, given_class: ClassName) -> None:
    """Raise unless an expression in `columns` is a top-level property of the class."""
    class_name = class_name_of(given_class)
    found: TypedProperty | None = getattr(column, "_property", None)
    if found is None or found.class_of(column) is None:
        raise TypeError(
            f"columns takes only top-level properties of {class_name}, {column!r} was given: "
            "name the column, or the path of a nested value, with a string"
        )
    check_owner(found, given_class, f"{found.owner}.{found.attribute} in columns")


def column_spellings(column: Any) -> tuple[str, str]:
    """Return the server's name and the Python name of a typed property in `columns`.

    If the Python name is the server's name of another property, return the server's name twice.
    """
    found: TypedProperty = column._property
    is_own = _server_name(found.class_of(column), found.attribute) == found.name
    return found.name, found.attribute if is_own else found.name


def _server_name(kind: type[Record], name: str) -> str:
    found = properties_of(kind).get(name) or find_property(kind, name)
    return name if found is None else found.name


def _mapped(row: Mapping[Any, Any], kind: type[Record], path: tuple[str, ...], unknown: list[_Unknown]) -> JsonObject:
    known = properties_of(kind)
    extra_names = row.extra_names if type(row) is ExtraRow else ()
    values: JsonObject = {}
    capitalized: list[str] = []
    for key, value in row.items():
        name = key if key in known or key in extra_names else _server_name(kind, key)
        if name in values:
            raise RefusedValueError(f"two fields of the row are the property {'.'.join((*path, name))}: leave one out")
        stored = name
        if name not in known and not path and isinstance(key, str):
            stored = property_name_of(name)
            if stored != name:
                capitalized.append(name)
        # None stores no value, so only strict modules raise for it, although auto-schema may add its property.
        if stored not in known and key not in extra_names and (value is not None or kind.__strict__):
            unknown.append(_Unknown((*path, str(stored)), kind))
        inner = getattr(known.get(stored), "kind", None)
        values[name] = value if inner is None else _nested(value, inner, (*path, stored), unknown)
    for name in capitalized:
        _check_spellings(values, name)
    return values


def _check_spellings(values: JsonObject, capitalized: str) -> None:
    """Raise `ValueError` if "Title" and "title" have different values. The server would store one at random."""
    stored = property_name_of(capitalized)
    if values[capitalized] is None or values.get(stored) is None:  # the server keeps the other value
        return
    if with_lists(values[stored]) != with_lists(values[capitalized]):
        raise RefusedValueError(
            f"the fields {capitalized!r} and {stored!r} of the row are the property {stored}: leave one out"
        )


def _nested(value: Any, kind: type[Record], path: tuple[str, ...], unknown: list[_Unknown]) -> Any:
    if is_list_or_tuple(value):
        return [_nested(item, kind, path, unknown) for item in value]
    return _mapped(value, kind, path, unknown) if is_mapping(value) else value


def _missing(unknown: Sequence[_Unknown], definition: JsonObject | None) -> list[_Unknown]:
    if definition is None:
        return []
    return [item for item in dict.fromkeys(unknown) if not _has(definition, item.path)]


def _has(owner: JsonObject, path: Sequence[str]) -> bool:
    found = properties_by_name(owner).get(path[0])
    return found is not None and (len(path) == 1 or _has(found, path[1:]))
