"""Converts pydantic models to the properties of a write. pydantic is imported only if the program uses it."""

from __future__ import annotations

import datetime
from collections import deque
from collections.abc import Collection, Iterable, Iterator, Mapping
from decimal import Decimal
from functools import lru_cache
from typing import TYPE_CHECKING, Any, cast

from weaviate._core.log_once import log_once
from weaviate._core.objects import Base64, in_fixed_order
from weaviate._given.orm_rows import is_table_model, log_unwritten, reload_expired
from weaviate.connect.base_connection import BaseConnection
from weaviate.types import UUID, ClassName, JsonObject, TypedClass, is_list_or_tuple, is_mapping

if TYPE_CHECKING:
    from weaviate._given.row_names import RowNames


def is_pydantic(value: object) -> bool:
    """Return True for an object of a pydantic model."""
    return type(value) is not dict and hasattr(type(value), "model_dump")


def properties_and_uuid(
    item: object, class_name: ClassName | None, *, only_given: bool = False, computed: Collection[str] = ()
) -> tuple[JsonObject, UUID | None]:
    """Split a pydantic model into its properties and its own uuid. `model_properties` describes the keywords."""
    is_typed = isinstance(class_name, type)
    properties = model_properties(item, class_name, only_given=only_given, computed=computed, has_ints=is_typed)
    uuid = properties.pop("id", None)
    if uuid is None and has_uuid_field(properties, class_name):
        uuid = properties.pop("uuid")
    return properties, uuid


def has_uuid_field(values: JsonObject, class_name: ClassName | None) -> bool:
    """Return True if a model has a field `uuid` that is no property of the typed class. `into` puts the uuid there."""
    if not (isinstance(class_name, type) and "uuid" in values):
        return False
    from weaviate.classes.record import find_property

    return find_property(cast("Any", class_name), "uuid") is None


def row_names(class_name: object, connection: BaseConnection) -> RowNames | None:
    """Return the `RowNames` that converts and checks dict keys for a typed class, or None for a plain class name."""
    if not (isinstance(class_name, type) and issubclass(class_name, TypedClass)):
        return None
    from weaviate._given.row_names import RowNames

    return RowNames(class_name, connection)


def model_properties(
    item: Any,
    class_name: ClassName | None = None,
    *,
    only_given: bool = False,
    computed: Collection[str] = (),
    has_ints: bool = False,
    iterators: list[object] | None = None,
) -> JsonObject:
    """Return a pydantic model as a dict whose keys are the aliases of its fields.

    Python names are converted to the server's property names if `class_name` is a typed class, or if the model uses
    `require` or `pick`. `only_given` leaves out the fields that were not set explicitly, and the computed fields
    that `computed` does not name.

    With `has_ints`, a whole `Decimal` becomes an int, which fits `int` properties too. Imports get a float, because
    they derive uuids from it, and convert it later.

    The iterators that the conversion reads are appended to `iterators`.
    """
    include = {*item.model_fields_set, *changed_in_place(item), *computed} if only_given else None
    if is_table_model(item.__class__):
        reload_expired(item, include)
        log_unwritten(item, include)
    if _declares_iterable(item.__class__):
        for iterator in _kept_iterators(item):
            iterator.position = 0
    values: JsonObject = _plain(item.model_dump(by_alias=True, include=include), has_ints, iterators)
    if not isinstance(class_name, type) and not hasattr(item, "__weaviate_fields__"):
        return values
    from weaviate.classes.result_classes import with_server_names

    return with_server_names(values, item, class_name if isinstance(class_name, type) else None)


def _plain(value: Any, has_ints: bool, iterators: list[object] | None) -> Any:
    """Convert a value of a pydantic model to a value that the client can serialize as JSON.

    Floats and datetimes are unchanged, so that NaN and a missing time zone raise the same errors as in a dict.
    """
    if value is None or isinstance(value, (str, int, float, datetime.date)) or hasattr(value, "tolist"):
        return value
    if is_mapping(value):
        return {key: _plain(item, has_ints, iterators) for key, item in value.items()}
    if isinstance(value, (set, frozenset)):
        members = cast("Collection[object]", value)
        return in_fixed_order(members, [_plain(item, has_ints, iterators) for item in members])
    if isinstance(value, (list, tuple)):
        return [_plain(item, has_ints, iterators) for item in cast("Iterable[object]", value)]
    if isinstance(value, bytes):
        return Base64.of(value)
    if isinstance(value, Decimal):
        number = float(value)
        if Decimal(str(number)) != value:  # it would lose precision, so it is treated as in a dict
            return value
        is_small_int = number.is_integer() and abs(number) <= 2**53
        return int(number) if has_ints and is_small_int else number
    if iterators is not None and (hasattr(value, "__next__") or value.__class__ is deque):  # a deque may hold one
        iterators.append(value)
    from pydantic_core import to_jsonable_python

    from weaviate.classes.record import Ref

    return cast("Any", value) if isinstance(value, Ref) else to_jsonable_python(value)


# pydantic stores a field of the type `Iterable` as an iterator, even for a list. A second write of the model
# would find it empty. Only pydantic's own iterators are replaced: any other is the program's, and may be an open file.


class _KeptIterator(Iterator[object]):
    """An iterator that keeps its items, and the error that has ended it, so that it can be read again."""

    def __init__(self, source: Iterator[object]) -> None:
        self.position = 0
        self._source = source
        self._items: list[object] = []
        self._end: Exception | None = None

    def __next__(self) -> object:
        if self.position == len(self._items):
            if self._end is not None:  # pydantic would go on after an invalid item
                raise self._end
            try:
                self._items.append(next(self._source))
            except Exception as error:
                self._end = error
                raise
        self.position += 1
        return self._items[self.position - 1]


@lru_cache(maxsize=256)
def _declares_iterable(model: type) -> bool:
    """Return True if a model, or one inside it, may have a field of the type `Iterable`."""
    return "'type': 'generator'" in repr(getattr(model, "__pydantic_core_schema__", None))


def _kept_iterators(value: object) -> Iterator[_KeptIterator]:
    """Put a `_KeptIterator` in place of each of pydantic's iterators in a model and its nested models, and yield it."""
    if isinstance(value, _KeptIterator):
        yield value
    elif is_pydantic(value):
        fields = vars(value)
        for name, item in fields.items():
            if type(item).__name__ == "ValidatorIterator":
                fields[name] = _KeptIterator(item)
            yield from _kept_iterators(fields[name])
    elif is_mapping(value) or is_list_or_tuple(value):
        for item in value.values() if is_mapping(value) else value:
            yield from _kept_iterators(item)


# Finds the defaults of a pydantic model that the program has changed in place, as by `hit.tags.append("seen")`.
#
# pydantic does not count such a field as set, so an update would leave it out.


def changed_in_place(item: Any) -> list[str]:
    """Return the unset fields whose default list, dict, set or nested model the program has changed."""
    model = item.__class__
    fields: Mapping[str, Any] = {} if is_table_model(model) else getattr(model, "model_fields", {})
    unset = sorted(fields.keys() - item.model_fields_set)
    changed = [name for name in unset if _differs_from_default(item.__dict__.get(name), fields[name])]
    if changed and _may_change_defaults(model):
        log_once(f"An update leaves out the unset {', '.join(changed)} of {model.__name__}. To send one, assign it")
        return []
    return changed


def _differs_from_default(value: Any, field: Any) -> bool:
    """Return True if a value is known to differ from the field's default. No factory of the user is called."""
    kind: Any = value.__class__
    is_model = hasattr(kind, "__pydantic_decorators__") and hasattr(kind, "model_fields")
    is_nested_model = is_model and not _may_change_defaults(kind)
    if not (is_nested_model or kind in {dict, list, set}):
        return False
    if field.default_factory is not kind:
        return type(field.default) is kind and value != field.default
    if is_nested_model:
        return bool(value.model_fields_set or changed_in_place(value))
    return len(value) > 0


def _may_change_defaults(model: Any) -> bool:
    """Return True if a model runs code that can fill a default. That value must not replace a stored one."""
    hooks = model.__pydantic_decorators__
    has_validators = hooks.model_validators or hooks.root_validators
    has_own_init = model.__pydantic_post_init__ or model.__pydantic_custom_init__
    validates_defaults = model.model_config.get("validate_default") or any(
        field.validate_default for field in model.model_fields.values()
    )
    return bool(has_validators or has_own_init or validates_defaults)
