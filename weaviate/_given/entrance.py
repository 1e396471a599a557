"""`convert`, which turns the object of a write into a `Given`. No later step sees the user's object.

`create`, `update`, `replace`, `validate` and `add_data_object` all call it. It is made of steps, and is no flow, so
that an object which needs no lookup opens no span and calls no header function.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import TYPE_CHECKING, Any, NamedTuple

from weaviate._core.arguments import get_valid_uuid
from weaviate._given.object_kinds import Fields, WriteCall, fields_of
from weaviate._given.object_tenants import tenant_of
from weaviate._given.typed_checks import check_declared
from weaviate._given.typed_objects import (
    Sent,
    class_after_object,
    class_of_typed,
    model_of,
    uuid_of_typed,
    whole_values,
)
from weaviate._given.user_models import row_names
from weaviate._write.write import Traits
from weaviate.connect.base_connection import BaseConnection
from weaviate.connect.flow import Steps
from weaviate.types import UUID, AnyDict, JsonObject, VectorInput, is_mapping

if TYPE_CHECKING:
    from weaviate.classes.record import Model


class Given(NamedTuple):
    """One object to write, whatever the program has passed for it."""

    class_name: str
    properties: AnyDict
    """The values by the server's names. It may be the user's own dict, so no step changes it in place."""
    uuid: str | None
    vector: VectorInput | None
    tenant: str | None
    model: type[Model] | None
    """The typed class of the call, if it has one."""
    traits: Traits
    sent: Sent | None
    """The typed object on which the write is recorded."""
    references: Mapping[str, list[JsonObject]]
    """The cross-references that an update replaces. They are not among the `properties`."""


def convert(
    data_object: object,
    call: WriteCall,
    send_queued: Callable[[BaseConnection, object, str | None], Steps[None]] | None = None,
) -> Steps[Given]:
    """Convert the argument `data_object` of a call, and check it against its typed class.

    `send_queued` sends the earlier writes of a batch to the same object. That comes before the values of a typed
    object are taken, because a write that fails makes its changes unsaved again.
    """
    fields = yield from fields_of(data_object, call)
    typed, model = fields.traits.typed, model_of(data_object, call.class_name)
    if model and not typed:
        fields = fields._replace(values=(yield from _with_server_names(fields.values, call)))
    uuid = fields.uuid if call.uuid is None else call.uuid
    tenant = tenant_of(call.tenant, call.connection.tenant, data_object, call.class_name)
    if send_queued:
        yield from send_queued(call.connection, uuid if call.name == "create" else uuid or typed, tenant)
    given = _of_typed(typed, fields, call, uuid, tenant) if typed else _of_values(model, fields, call, uuid, tenant)
    if model and call.name != "validate":  # which returns this error as its answer
        check_declared(model, given.properties, given.vector, is_update=call.name == "update")
    return given


def _with_server_names(values: Any, call: WriteCall) -> Steps[Any]:
    """For a typed class, check the keys, and convert the keys and the values. `validate` does not read the class."""
    names = row_names(call.class_name, call.connection)
    if names is None or not is_mapping(values):
        return values
    if call.name == "validate":
        return names.encode(names.fit(values, None))
    return (yield from call.connection.steps(names.look_up_and_fit(values)))


def _of_values(
    model: type[Model] | None, fields: Fields, call: WriteCall, uuid: UUID | None, tenant: str | None
) -> Given:
    identity, class_name, values = _valid_uuid(uuid, call), class_after_object(call.class_name), fields.values
    references = {name: values.pop(name) for name in fields.replaced_references if values.get(name) is not None}
    return Given(class_name, values, identity, call.vector, tenant, model, fields.traits, None, references)


def _of_typed(typed: Model, fields: Fields, call: WriteCall, uuid: UUID | None, tenant: str | None) -> Given:
    """An update has only the changes of a typed object, and every other call has all its values."""
    class_name, sent = class_of_typed(typed, call.class_name, tenant), Sent.of(typed)
    identity: str | None
    if call.name == "update":
        from weaviate.classes.record_writes import patch_of

        identity = get_valid_uuid(uuid or uuid_of_typed(typed, tenant))
        patch = patch_of(typed, (tenant, identity), has_vector=call.vector is not None)
        patch.refuse(typed)
        values, references = patch.values, patch.references
    elif call.name == "replace":
        values, references = whole_values(typed), {}
        identity = get_valid_uuid(uuid or uuid_of_typed(typed, tenant))
    else:
        from weaviate.classes.record import payload_of

        values, references, identity = payload_of(typed), {}, _valid_uuid(uuid, call)
    return Given(class_name, values, identity, call.vector, tenant, type(typed), fields.traits, sent, references)


def _valid_uuid(uuid: UUID | None, call: WriteCall) -> str | None:
    if uuid is not None:
        return get_valid_uuid(uuid)
    if call.name in {"update", "replace"}:  # a missing argument, which is no refused value
        raise TypeError("uuid must be str or UUID, None was given")
    return None
