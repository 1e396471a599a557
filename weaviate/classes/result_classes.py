"""Convert query results to the user's result classes, and pydantic models to writes.

With `into(Hit)`, the fields of a result class are the selection of a query, and its rows become objects of that class.
"""

# Properties offer editors only what programs use, so the modules of this package share private members.
# pyright: reportPrivateUsage=false

from __future__ import annotations

import datetime
import inspect
import uuid
from contextlib import suppress
from dataclasses import dataclass
from functools import cached_property, lru_cache
from typing import TYPE_CHECKING, Any, TypeVar, cast

from weaviate._core.arguments import with_lists
from weaviate._core.definitions import omit, section
from weaviate.classes.additional import AdditionalField
from weaviate.classes.property import GeoCoordinates, PhoneNumber
from weaviate.classes.property_paths import Selectable, field
from weaviate.classes.record import Model, Record, additional_of, find_property, properties_of
from weaviate.classes.relations import ObjectExpression, ReferenceExpression
from weaviate.classes.result_fields import Field, assigned_names, fields_of, is_result_class
from weaviate.classes.result_values import MismatchError, check_value, converted, options_of
from weaviate.exceptions import QueryTypeError, ResultValueError
from weaviate.types import is_list, is_object

if TYPE_CHECKING:
    from collections.abc import Mapping

    from graphql.language import SelectionNode

    from weaviate.classes.expressions import HasValue
    from weaviate.types import JsonObject

T = TypeVar("T")

_SIMPLE_TYPES = (str, int, float, bool, bytes, datetime.datetime, uuid.UUID)


def require(source: HasValue[T]) -> T:
    """Fill a field of a result class from a property or additional value: `headline: str = require(Article.title)`.

    An object without that value raises `ResultValueError`. For references and nested objects, the field's annotation
    names their result class.
    """
    return cast("T", _Choice(source, is_required=True))


def pick(source: HasValue[T]) -> T | None:
    """Fill a result class's field from a value that may be missing: `words: int | None = pick(Article.word_count)`."""
    return cast("T", _Choice(source, is_required=False))


class _Choice:
    """The marker that `require` and `pick` return as a field's default.

    When the class is created, the marker registers itself in `__weaviate_fields__` and sets the real default.
    """

    def __init__(self, source: object, *, is_required: bool) -> None:
        if not isinstance(source, Selectable):
            raise TypeError(f"require and pick take a property such as Article.title, {source!r} was given")
        self.source = cast("Selectable[Any]", source)
        self.is_required = is_required

    def __set_name__(self, owner: Any, name: str) -> None:
        earlier: dict[str, _Choice] = owner.__dict__.get("__weaviate_fields__", {})
        owner.__weaviate_fields__ = {**earlier, name: self}
        # For pydantic and its JSON schemas, `...` means required. Dataclasses need one after another field's default.
        setattr(owner, name, ... if self.is_required else None)


def _choices(result_class: type[object]) -> dict[str, _Choice]:
    """Return the `require` and `pick` markers of a result class and its bases, by field name.

    A field that a subclass declares again loses the marker of the base class.
    """
    choices: dict[str, _Choice] = {}
    for base in reversed(result_class.__mro__):
        declared = inspect.get_annotations(base) if choices else {}
        choices = omit(choices, *declared) | vars(base).get("__weaviate_fields__", {})
    defaults: Mapping[str, object] = getattr(result_class, "_field_defaults", {})  # a NamedTuple keeps the markers
    return choices | {name: value for name, value in defaults.items() if isinstance(value, _Choice)}


@dataclass(frozen=True, slots=True, eq=False)
class ResultReader:
    """Selects the fields of a result class, and creates its objects from typed objects.

    `assigned` are the fields that the class assigns itself, in `__post_init__`.
    """

    result_class: Any
    selection: tuple[SelectionNode, ...]
    fields: tuple[_FieldReader, ...]
    assigned: frozenset[str]

    def read(self, record: Record, owner: Record | None = None) -> Any:
        """Convert a typed object to an instance of the result class. Raises `ResultValueError` if it does not fit.

        For a nested object, `owner` is the object that contains it, which error messages name.
        """
        owner = record if owner is None or isinstance(record, Model) else owner
        values: dict[str, Any] = {}
        try:
            for reader in self.fields:
                reader.fill(values, record, owner)
            return self._create(values)
        except ResultValueError:
            raise
        except (TypeError, ValueError) as error:
            name = f"{type(owner).__name__} {additional_of(owner).get('id')}"
            raise ResultValueError(f"{name} does not fit {self.result_class.__name__}: {error}") from error

    def _create(self, stored: dict[str, Any]) -> Any:
        """Call the result class with the values converted to the annotations of their fields.

        A class may convert values itself. So it gets the stored value of each field that can't be converted here, or
        that its `__post_init__` assigns. If it turns out to need the other form, it is called once more.
        """
        values = dict(stored)
        unconverted = [reader for reader in self.fields if not reader.convert(values)]
        changed = [reader for reader in self.fields if values.get(reader.key) is not stored.get(reader.key)]
        if own := [reader for reader in changed if reader.attribute in self.assigned]:
            try:
                return self._checked(values | {reader.key: stored[reader.key] for reader in own}, unconverted + own)
            except ValueError:  # the class rejects the object
                raise
            except Exception:  # noqa: BLE001 - the class does not convert these fields, it only adjusts them
                return self._checked(values, unconverted)
        try:
            return self._checked(values, unconverted)
        except Exception:
            if changed:  # the class may convert them elsewhere, such as in its own `__init__`
                with suppress(Exception):  # the first error is reported
                    return self._checked(stored, unconverted + changed)
            raise

    def _checked(self, values: dict[str, Any], unconverted: list[_FieldReader]) -> Any:
        """Call the result class. Raises `TypeError` unless the class has converted the fields of `unconverted`."""
        try:
            result = self.result_class(**values)
        except (AttributeError, TypeError):
            for reader in unconverted:  # a value of the wrong type is the likely cause
                reader.check(values[reader.key])
            raise
        for reader in unconverted:
            reader.check(result[reader.key] if is_object(result) else getattr(result, reader.attribute, None))
        return result


class _FieldReader:
    """Selects and reads one field of a result class. `parents` are the enclosing result classes, innermost last."""

    def __init__(
        self, target: Field, source: Selectable[Any], choice: _Choice | None, parents: tuple[type, ...]
    ) -> None:
        if choice and hasattr(parents[-1], "_field_defaults"):  # the default of a NamedTuple's field is the marker
            target = target._replace(has_default=False)
        self._field, self._source = target, source
        self._name = f"{parents[-1].__name__}.{target.name}"
        self._types, self._container = tuple(target.types), target.container
        self._is_required = choice.is_required if choice else not (target.has_default or target.allows_none)
        self._may_be_empty = choice is None and self._is_required and self._container is not None
        self._needs_list = target.needs_list
        self._is_simple = all(kind in _SIMPLE_TYPES for kind in self._types)
        self._checks_type = not hasattr(parents[-1], "__pydantic_validator__")
        self._readers = self._inner_readers(parents)

    @property
    def key(self) -> str:
        """The field's keyword in the constructor."""
        return self._field.key

    @property
    def attribute(self) -> str:
        """The field's name on an object."""
        return self._field.name

    @cached_property
    def _options(self) -> list[Any]:
        return options_of(self._field.annotation)

    def selection(self) -> list[SelectionNode]:
        """Return the GraphQL fields that a query must select to fill this field."""
        source: Any = self._source
        if not self._readers:
            return [source._node()]
        if isinstance(self._source, ReferenceExpression):
            steps = {source._step_to(model.__collection__): reader for model, reader in self._readers.items()}
            return [step.wrap(node) for step, reader in steps.items() for node in reader.selection]
        node = field(source._name, *self._readers[source._kind].selection)
        return [node if source._step is None else source._step.wrap(node)]

    def fill(self, values: dict[str, Any], record: Record, owner: Record) -> None:
        """Add the value of the field to `values`, unless its default applies."""
        value = self._shaped(self._stored(self._source, record), owner)
        if value is None and self._may_be_empty:  # servers don't distinguish empty and missing lists
            value = self._container()
        if value is None and self._is_required:
            failure = section(additional_of(record), "generate").get("error")
            hint = f"The generation failed: {failure}" if failure else "If it may be missing, use `| None` and pick"
            raise ValueError(f"{self._name} is required, but the object has no value for it. {hint}")
        if value is not None or not self._field.has_default:
            values[self._field.key] = value

    def convert(self, values: dict[str, Any]) -> bool:
        """Convert the field's entry in `values` to its annotation. Return False if that is impossible."""
        if self._checks_type and values.get(self.key) is not None:
            try:
                values[self.key] = converted(values[self.key], self._options)
            except MismatchError:
                return False
        return True

    def check(self, value: Any) -> None:
        """Raise `TypeError` unless a value has the type of the field's annotation."""
        try:
            check_value(value, self._options)
        except MismatchError as error:
            raise TypeError(f"{self._name} is {error}: change its annotation") from None

    def _stored(self, source: Selectable[Any], record: Any) -> Any:
        if (step := source._step) is not None:
            found: Any = self._stored(step._reference, record) or []
            items = found if is_list(found) else [found]
            record = self._only([item for item in items if getattr(item, "__collection__", "") == step._collection])
            if record is None:
                return None
        if isinstance(source, AdditionalField):
            value = source._read(record.additional)
            return value if self._container is None else with_lists(value)
        return None if record._data.get(source._name) is None else record._resolve(source._property)

    def _shaped(self, value: Any, owner: Record) -> Any:
        """Return one value or a container, as the field has it, with result classes in place of typed objects."""
        if value is None:
            return None
        if not is_list(value):
            if self._needs_list:
                raise TypeError(f"{self._name} is a list, but the value is {value!r:.80}: change its annotation")
            return self._item(value, owner)
        if self._readers:  # a reference may also lead to classes that the field does not ask for
            value = [item for item in value if item.__class__ in self._readers]
        items = [self._item(item, owner) for item in value]
        if self._container is not None:
            return self._container(items)
        return self._only(items) if self._readers or self._is_simple else items

    def _item(self, value: Any, owner: Record) -> Any:
        if self._readers:
            return self._readers[value.__class__].read(value, owner)
        if isinstance(value, Model) and (uuid.UUID in self._types or str in self._types):
            value = uuid.UUID(additional_of(value)["id"])
        if isinstance(value, uuid.UUID) and self._types == (str,):
            return str(value)
        return self._own_class(value) if isinstance(value, (GeoCoordinates, PhoneNumber)) else value

    def _own_class(self, value: GeoCoordinates | PhoneNumber) -> Any:
        """Return coordinates or a phone number as the first result class of the annotation that they can fill."""
        if self._checks_type and type(value) not in self._types:
            for kind in filter(is_result_class, self._types):
                fields = [item for item in fields_of(kind) if hasattr(value, item.name) or not item.has_default]
                if fields and all(hasattr(value, item.name) for item in fields):
                    parts = {item.key: (getattr(value, item.name), options_of(item.annotation)) for item in fields}
                    return kind(**{key: converted(*part) for key, part in parts.items()})
        return value

    def _only(self, items: list[Any]) -> Any:
        if len(items) > 1:
            raise ValueError(f"{self._name} takes one value, but there are {len(items)}: make it a list")
        return items[0] if items else None

    def _inner_readers(self, parents: tuple[type, ...]) -> Mapping[Any, ResultReader]:
        """Return a reader for each target class of a reference, or for the class of a nested object.

        Each reader uses the first matching result class in the field's annotation. Other kinds of fields have no
        readers.
        """
        source, classes = self._source, [kind for kind in self._types if is_result_class(kind)]
        if not classes or not isinstance(source, (ObjectExpression, ReferenceExpression)):
            return {}
        linked: Any = source._property
        readers: dict[Any, ResultReader] = {}
        errors: dict[type, QueryTypeError] = {}
        for kind in linked.models() if linked.is_reference else [linked.kind]:
            for result_class in classes:
                try:
                    readers.setdefault(kind, _reader(kind, result_class, parents))
                except QueryTypeError as error:
                    errors[result_class] = error
        for result_class, problem in errors.items():
            if all(reader.result_class is not result_class for reader in readers.values()):
                raise problem
        return readers


@lru_cache(maxsize=256)
def result_reader(model: Any, result_class: Any) -> ResultReader:
    """Return the reader that converts objects of the typed class `model` to instances of `result_class`.

    Raises `QueryTypeError` if a field of `result_class` can't be filled from `model`.
    """
    return _reader(model, result_class, ())


def _reader(kind: Any, result_class: type, parents: tuple[type, ...]) -> ResultReader:
    if result_class in parents:
        raise QueryTypeError(f"{result_class.__name__} contains itself: use another result class for the inner level")
    fields, choices = fields_of(result_class), _choices(result_class)
    readers: list[_FieldReader] = []
    for item in fields:
        choice, name = choices.get(item.name), f"{result_class.__name__}.{item.name}"
        source = _checked_source(kind, choice.source, name) if choice else source_by_name(kind, item, name)
        if source is not None:
            readers.append(_FieldReader(item, source, choice, (*parents, result_class)))
    if not readers:
        raise QueryTypeError(f"no field of {result_class.__name__} is a property of {kind.__name__}")
    identity = [field("_additional", field("id"))] if issubclass(kind, Model) else []  # errors name the object
    selection = (*(node for reader in readers for node in reader.selection()), *identity)
    return ResultReader(result_class, selection, tuple(readers), assigned_names(result_class))


def _checked_source(kind: Any, source: Selectable[Any], name: str) -> Selectable[Any]:
    if source._property is None and not isinstance(source, AdditionalField):
        raise QueryTypeError(f"{name} takes {source!r}, which is not a whole property or an additional value")
    first = source
    while first._step is not None:
        first = first._step._reference
    if first._property is not None and properties_of(kind).get(first._name) is not first._property:
        raise QueryTypeError(f"{name} takes a property of {first._property.owner}, not of {kind.__name__}")
    return source


def source_by_name(kind: Any, item: Field, name: str) -> Selectable[Any] | None:
    """Return the property or additional value of the typed class `kind` that has the name of the field `item`.

    If nothing has that name, return None for a field with a default, and raise `QueryTypeError` for any other field.
    `name` names the field in that error.
    """
    if found := find_property(kind, item.name) or find_property(kind, item.key):
        return cast("Selectable[Any]", getattr(kind, found.attribute))
    if (added := _additional_by_name(kind, "id" if item.name == "uuid" else item.name)) is not None:
        return added
    if item.has_default:
        return None
    from weaviate._core.hints import did_you_mean

    hint = did_you_mean(item.name, kind._attributes) or ": give it require(...), pick(...) or a default"
    raise QueryTypeError(f"{name} is not a property of {kind.__name__}{hint}")


def _additional_by_name(kind: Any, name: str) -> Selectable[Any] | None:
    added = getattr(getattr(kind, "additional", None), name, None)
    return cast("Selectable[Any]", added) if isinstance(added, Selectable) else None


def with_server_names(values: JsonObject, item: object, kind: Any) -> JsonObject:
    """Return the `values` of the pydantic object `item`, keyed by the server's property names.

    `kind` is the typed class that is written to, or None if there is none. Fields that a query fills from additional
    values such as scores and times, or from referenced or nested objects, are left out. Auto-schema would add them to
    the class.
    """
    choices = _choices(type(item))
    declared: Mapping[str, Any] = getattr(type(item), "model_fields", {})
    names = {info.serialization_alias: name for name, info in declared.items()}
    properties: JsonObject = {}
    for key, value in values.items():
        name = names.get(key, key)
        if choice := choices.get(name):
            if choice.source._step is None and (found := choice.source._property):
                properties[found.name] = _stored_value(found, value, getattr(item, name))
            elif key == "id" and choice.source._step is None:
                properties[key] = value
        elif found := kind and (find_property(kind, name) or find_property(kind, key)):
            properties[found.name] = _stored_value(found, value, getattr(item, name, None))
        elif name in {"id", "vector"} or _additional_by_name(kind, name) is None:
            properties[key] = value
    return properties


def _stored_value(property_: Any, value: Any, original: Any) -> Any:
    if value is None:
        return None
    if isinstance(original, PhoneNumber):
        return original.to_dict()
    if property_.is_reference:
        items = value if is_list(value) else [value]
        if all(is_object(item) and "beacon" in item for item in items):
            return items
        return property_.encode([item.get("id", item) if is_object(item) else item for item in items])
    if not hasattr(property_, "kind"):
        return value
    if is_list(value):
        originals = original or [None] * len(value)
        return [_stored_value(property_, *pair) for pair in zip(value, originals, strict=True)]
    return with_server_names(value, original, property_.kind) if is_object(value) else value
