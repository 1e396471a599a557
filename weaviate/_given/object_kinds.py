"""The kinds of objects that a program can write. `fields_of` tells them apart, and reads each as `Fields`."""

from __future__ import annotations

from collections.abc import Collection
from functools import partial
from typing import TYPE_CHECKING, Any, Literal, NamedTuple, cast

from weaviate._core.arguments import class_name_of
from weaviate._core.objects import ExtraRow
from weaviate._given.computed_fields import computed_columns, find_stored_fields
from weaviate._given.orm_rows import is_table_model, omitted_columns
from weaviate._given.typed_objects import class_after_object
from weaviate._given.user_models import is_pydantic, properties_and_uuid
from weaviate._write import marks
from weaviate._write.write import Traits
from weaviate.connect.base_connection import BaseConnection
from weaviate.connect.flow import Call, Steps
from weaviate.connect.json_source import json_object
from weaviate.types import UUID, ClassName, TypedClass, VectorInput, is_mapping

if TYPE_CHECKING:
    from weaviate.classes.record import Model

DICT_TRAITS = Traits()


class WriteCall(NamedTuple):
    """A call that writes one object, with its arguments as they were given. "add" is `add_data_object`."""

    connection: BaseConnection
    name: Literal["create", "update", "replace", "validate", "add"]
    class_name: ClassName | None
    uuid: UUID | None
    vector: VectorInput | None
    tenant: str | None


class Fields(NamedTuple):
    """The values and traits of the object itself, before the arguments of the call apply."""

    values: Any
    """The properties, as a program would write them in a dict. None for a typed object, which is read later."""
    uuid: UUID | None = None
    """The object's own uuid. The argument `uuid` takes precedence."""
    traits: Traits = Traits()
    replaced_references: Collection[str] = ()
    """The cross-references that an update replaces. The server appends the others."""


def fields_of(item: object, call: WriteCall) -> Steps[Fields]:
    """Read the argument `data_object`. Each kind of object has one branch."""
    if type(item) is ExtraRow:
        return _of_extra_row(item, call)
    if isinstance(item, TypedClass):
        return _of_typed(cast("Model", item))
    if is_pydantic(item):
        return (yield from _of_pydantic(item, call))
    if is_mapping(item) or call.name == "add":  # a batch reads no files, and its encoder refuses what is no dict
        return Fields(item, traits=DICT_TRAITS)
    return (yield from _of_json_file(item, call))


def traits_of(item: object) -> Traits:
    """Return the traits of a typed object or of a row of `with_extra_properties`. The jobs need no others."""
    if type(item) is ExtraRow:
        extra = {name: value for name, value in item.items() if name in item.extra_names}
        return Traits(marks.marks_of_extra_values(extra), extra_values=extra)
    if isinstance(item, TypedClass):
        typed: Any = item
        return Traits(marks.READ if typed._origin.was_read else 0, typed)
    return DICT_TRAITS


def _of_extra_row(row: ExtraRow, call: WriteCall) -> Fields:
    row.check_class(None if call.class_name is None else class_name_of(call.class_name))
    return Fields(row, row.uuid, traits_of(row), _replaced_references(call, has_all_targets=True))


def _of_typed(typed: Model) -> Fields:
    from weaviate.classes.record import given_uuid

    return Fields(None, given_uuid(typed), traits_of(typed))


def _of_pydantic(item: object, call: WriteCall) -> Steps[Fields]:
    """An update has only the fields that were set, and the computed fields for which the class has a property."""
    class_name, is_update = call.class_name, call.name == "update"
    traits = Traits()
    if not is_update and is_table_model(type(item)) and (unloaded := omitted_columns(item, class_name)):
        traits = Traits(marks.PARTIAL, unloaded=unloaded)
    computed: list[str] = []
    if is_update and class_name is not None and (columns := computed_columns(item, class_name)):
        computed = yield from call.connection.steps(find_stored_fields(columns, class_name))
    values, uuid = properties_and_uuid(item, class_name, only_given=is_update, computed=computed)
    return Fields(values, uuid, traits, _replaced_references(call, has_all_targets=False))


def _of_json_file(item: object, call: WriteCall) -> Steps[Fields]:
    """Read a path or a URL. Raises `TypeError` for anything else, and if the object and the class are swapped."""
    if isinstance(item, list):
        raise TypeError("data_object must be a dict, list was given: for many objects, use batch.import_objects")
    class_after_object(call.class_name)
    return Fields((yield Call(partial(json_object, item, "data_object"))))


def _replaced_references(call: WriteCall, *, has_all_targets: bool) -> list[str]:
    """Return the cross-references of the typed class that an update can replace without a loss.

    A result of `into` has only the targets of the classes that its model names. So without `has_all_targets`, a
    reference to several classes is left out.
    """
    if call.name != "update" or not isinstance(call.class_name, type):
        return []
    from weaviate.classes.record import properties_of

    known = properties_of(cast("Any", call.class_name)).items()
    if has_all_targets:
        return [name for name, item in known if item.is_reference]
    return [name for name, item in known if len(getattr(item, "targets", ())) == 1]
