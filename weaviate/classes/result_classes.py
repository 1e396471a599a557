"""Convert query results to the user's pydantic models, dataclasses and attrs classes, and pydantic models to writes."""

from __future__ import annotations

import dataclasses
import datetime
import inspect
import uuid
from collections.abc import Sequence
from dataclasses import dataclass
from functools import lru_cache
from types import NoneType, UnionType
from typing import TYPE_CHECKING, Annotated, Any, NamedTuple, TypeVar, Union, cast, get_args, get_origin, get_type_hints

from weaviate._core.arguments import with_lists
from weaviate._core.definitions import omit, section
from weaviate.classes.additional import AdditionalField
from weaviate.classes.property import PhoneNumber
from weaviate.classes.property_paths import Selectable, field
from weaviate.classes.record import Model, Record, additional_of, find_property, properties_of
from weaviate.classes.relations import ObjectExpression, ReferenceExpression
from weaviate.exceptions import QueryTypeError, ResultValueError
from weaviate.types import is_list, is_object

if TYPE_CHECKING:
    from collections.abc import Mapping

    from graphql.language import SelectionNode

    from weaviate.classes.expressions import HasValue
    from weaviate.types import JsonObject


# The fields of pydantic models, dataclasses and attrs classes, in one form.


class Field(NamedTuple):
    """A field of a result class.

    A result class is a user's pydantic model, dataclass or attrs class. `key` is the field's keyword in the
    constructor.
    """

    name: str
    key: str
    annotation: Any
    has_default: bool

    @property
    def allows_none(self) -> bool:
        """True if None is a valid value."""
        return any(option in (NoneType, Any, object) for option in _options(self.annotation))

    @property
    def container(self) -> Any:
        """The field's container type, such as `list` or `set`, or None if the field holds a single value."""
        return next((found for option in _options(self.annotation) if (found := _container(option))), None)

    @property
    def types(self) -> list[Any]:
        """The types that the field's value may have, except None. For a container, these are the types of its items."""
        inner = [(get_args(item) or (Any,))[0] if _container(item) else item for item in _options(self.annotation)]
        return [option for item in inner for option in _options(item) if option is not NoneType]


def is_result_class(kind: object) -> bool:
    """Return True for a pydantic model, a dataclass or an attrs class."""
    marks = ("model_validate", "__dataclass_fields__", "__attrs_attrs__")
    return isinstance(kind, type) and any(hasattr(kind, mark) for mark in marks)


def fields_of(kind: Any) -> list[Field]:
    """Return the fields that the constructor of a result class takes."""
    if not is_result_class(kind):
        raise QueryTypeError(f"into takes a pydantic model, a dataclass or an attrs class, {kind!r} was given")
    if hasattr(kind, "model_validate"):
        kind.model_rebuild()
        fields = kind.model_fields.items()
        return [Field(name, _alias(item) or name, item.annotation, not item.is_required()) for name, item in fields]
    try:
        hints = get_type_hints(kind)
    except NameError as error:
        raise QueryTypeError(
            f"the annotations of {kind.__name__} can't be read, {error}: define or import it at the top of the module"
        ) from None
    if dataclasses.is_dataclass(kind):
        return [
            Field(item.name, item.name, hints[item.name], item.default is not item.default_factory)  # or both MISSING
            for item in dataclasses.fields(kind)
            if item.init
        ]
    import attrs

    return [
        Field(
            item.name,
            item.alias,
            Any if item.converter else hints.get(item.name, Any),
            item.default is not attrs.NOTHING,
        )
        for item in attrs.fields(kind)
        if item.init
    ]


def _alias(field: Any) -> str | None:
    choices = getattr(field.validation_alias, "choices", [field.validation_alias])
    return next((choice for choice in choices if isinstance(choice, str)), None)


def _options(annotation: Any) -> list[Any]:
    origin, arguments = get_origin(annotation), get_args(annotation)
    if origin is Annotated:
        return _options(arguments[0])
    return [option for item in arguments for option in _options(item)] if origin in (Union, UnionType) else [annotation]


def _container(annotation: Any) -> Any:
    origin = get_origin(annotation) or annotation
    return list if origin is Sequence else origin if origin in (list, tuple, set, frozenset) else None


# `into(Hit)`: the fields of a result class are the selection of a query, and its rows become objects of that class.


# Properties offer editors only what programs use, so the modules of this package share private members.
# pyright: reportPrivateUsage=false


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
    return choices


@dataclass(frozen=True, slots=True, eq=False)
class ResultReader:
    """Selects the fields of a result class, and creates its objects from typed objects."""

    result_class: Any
    selection: tuple[SelectionNode, ...]
    fields: tuple[_FieldReader, ...]

    def read(self, record: Record, owner: Record | None = None) -> Any:
        """Convert a typed object to an instance of the result class. Raises `ResultValueError` if it does not fit.

        For a nested object, `owner` is the object that contains it, which error messages name.
        """
        owner = record if owner is None or isinstance(record, Model) else owner
        values: dict[str, Any] = {}
        try:
            for reader in self.fields:
                reader.fill(values, record, owner)
            return self.result_class(**values)
        except ResultValueError:
            raise
        except (TypeError, ValueError) as error:
            name = f"{type(owner).__name__} {additional_of(owner).get('id')}"
            raise ResultValueError(f"{name} does not fit {self.result_class.__name__}: {error}") from error


class _FieldReader:
    """Selects and reads one field of a result class. `parents` are the enclosing result classes, innermost last."""

    def __init__(
        self, target: Field, source: Selectable[Any], choice: _Choice | None, parents: tuple[type, ...]
    ) -> None:
        self._field, self._source = target, source
        self._name = f"{parents[-1].__name__}.{target.name}"
        self._types, self._container = tuple(target.types), target.container
        self._is_required = choice.is_required if choice else not (target.has_default or target.allows_none)
        self._may_be_empty = choice is None and self._is_required and self._container is not None
        self._is_simple = all(kind in _SIMPLE_TYPES for kind in self._types)
        self._checks_type = self._is_simple and not hasattr(parents[-1], "__pydantic_validator__")
        self._readers = self._inner_readers(parents)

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
        value = self._converted(self._stored(self._source, record), owner)
        if value is None and self._may_be_empty:  # servers don't distinguish empty and missing lists
            value = self._container()
        if value is None and self._is_required:
            failure = section(additional_of(record), "generate").get("error")
            hint = f"The generation failed: {failure}" if failure else "If it may be missing, use `| None` and pick"
            raise ValueError(f"{self._name} is required, but the object has no value for it. {hint}")
        if value is not None or not self._field.has_default:
            values[self._field.key] = value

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

    def _converted(self, value: Any, owner: Record) -> Any:
        if value is None:
            return None
        if not is_list(value):
            if self._container is not None:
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
        fits = not self._checks_type or isinstance(value, self._types) or (type(value) is int and float in self._types)
        if not fits:
            expected = " or ".join(kind.__name__ for kind in self._types)
            raise TypeError(f"{self._name} is {expected}, but the value is {value!r:.80}: change its annotation")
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

    `result_class` is a pydantic model, a dataclass or an attrs class. Raises `QueryTypeError` if one of its fields
    can't be filled from `model`.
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
    return ResultReader(result_class, selection, tuple(readers))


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
