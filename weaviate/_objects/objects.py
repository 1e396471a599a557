"""Requests for single objects: their bodies, and the flows that send them."""

from __future__ import annotations

from collections.abc import Mapping
from contextlib import suppress
from dataclasses import replace
from typing import TYPE_CHECKING, Any, TypeGuard, cast

import orjson

from weaviate._core.arguments import check_type, class_name_of, get_valid_uuid, split_vectors
from weaviate._core.definitions import has_tenants, section
from weaviate._core.hints import is_about_vector_names
from weaviate._core.marks import split_version
from weaviate._core.objects import ClasslessTarget, vectors_of, with_vector_names
from weaviate._given.typed_objects import Sent, class_of_typed, uuid_of_typed
from weaviate._objects.computed_objects import ComputedObjects
from weaviate._objects.expired_objects import ExpiredObjectError, ExpiringClass
from weaviate._objects.references import ReferenceSource, change_references
from weaviate._server.catalog import read_classes, read_vector_names
from weaviate._server.error_texts import RACES, is_name_taken, is_object_missing, is_uuid_taken
from weaviate._server.objects import (
    classes_with_object,
    despite_other_writes,
    expect_object,
    is_stored,
    object_exists,
    scoped,
)
from weaviate._server.written_vectors import fit_vectors, takes_default_name
from weaviate._write import rules
from weaviate._write.write import Target, Traits, way_to_accept
from weaviate.connect import operations
from weaviate.connect.encoding import encode_json
from weaviate.connect.flow import Flow
from weaviate.connect.operations import decode_object, expect, object_or_none
from weaviate.connect.server_apis import ServerApis
from weaviate.connect.transport import Response
from weaviate.exceptions import (
    ObjectAlreadyExistsException,
    ResponseCannotBeDecodedException,
    TenantNotFoundError,
    UnexpectedStatusCodeException,
    WriteRefusedError,
)
from weaviate.types import (
    UUID,
    AnyDict,
    ClassName,
    JsonObject,
    TypedClass,
    VectorInput,
    is_list_or_tuple,
)
from weaviate.warnings import Warnings

if TYPE_CHECKING:
    from weaviate.classes.record import Model
    from weaviate.classes.record_writes import Patch
    from weaviate.connect.operations import Operation


# Arguments


def optional_class(class_name: ClassName | None, argument: str = "class_name") -> str | None:
    """Return the name of a class. If `class_name` is None, emit a deprecation warning and return None."""
    if class_name is None:
        Warnings.class_name_missing(argument)
        return None
    return class_name_of(class_name, argument)


def uuid_and_class(
    uuid: UUID | Model, class_name: ClassName | None, tenant: str | None
) -> tuple[str, ClassName | None]:
    """Return the uuid and the class of an object that is given by its uuid, or as an object of a typed class."""
    if not isinstance(uuid, TypedClass):
        return get_valid_uuid(uuid), class_name
    return uuid_of_typed(uuid, tenant), class_of_typed(uuid, class_name, tenant)


def has_guessed_class(uuid: UUID | Model) -> TypeGuard[Model]:
    """Return True for the target of a reference to several classes, if its beacon names none of them."""
    return isinstance(uuid, TypedClass) and isinstance(uuid._data, ClasslessTarget)  # pyright: ignore[reportPrivateUsage]


def find_target(target: Model, level: str | None, tenant: str | None) -> Flow[tuple[UUID | Model, str | None]]:
    """Look for an object with a guessed class in each possible class. Return the `uuid` and `class_name` to use.

    The object stands for itself if the guess was right, or if no class has it.
    """
    row = cast("ClasslessTarget", target._data)  # pyright: ignore[reportPrivateUsage]
    uuid, guess = uuid_and_class(target, None, tenant)
    for name in row.possible_classes:
        if (yield from object_exists(uuid, name, consistency_level=level, tenant=tenant)):
            row.possible_classes = [name]  # a reference to the object now names this class
            return (target, None) if name == guess else (uuid, name)
    return target, None


def object_body(
    properties: AnyDict, class_name: str, uuid: str | None, vector: VectorInput | None, tenant: str | None
) -> JsonObject:
    """Return the body that writes an object. `uuid` must be valid."""
    body: JsonObject = {"class": class_name, "properties": properties}
    if uuid is not None:
        body["id"] = uuid
    if vector is not None:
        unnamed, named = split_vectors(vector)
        body |= {} if unnamed is None else {"vector": unnamed}
        body |= {} if named is None else {"vectors": named}
    if tenant is not None:
        body["tenant"] = tenant
    return body


def typed_update_body(
    typed: Model, class_name: str, uuid: UUID, vector: VectorInput | None, tenant: str | None
) -> tuple[JsonObject, Patch]:
    """Return the body that updates the object `uuid` with the changes of a typed object, and these changes."""
    from weaviate.classes.record_writes import patch_of

    name = class_of_typed(typed, class_name, tenant)
    identity = get_valid_uuid(uuid)
    patch = patch_of(typed, (tenant, identity), has_vector=vector is not None)
    return object_body(patch.values, name, identity, vector, tenant), patch


def include_value(names: Any, argument: str, *, with_vector: bool = False) -> str | None:
    """Return the value of the query parameter `include`, such as "classification,vector", or None if it is empty.

    `names` are the parts of an object that the server omits by default. `argument` is their name in error messages.
    """
    if isinstance(names, (str, type)) and argument == "additional_properties":
        name = f'"{names}"' if isinstance(names, str) else names.__name__
        raise TypeError(
            f'{argument} must be a list such as ["vector"], {name} was given. For a class, use class_name={name}'
        )
    names = [*(check_type(names, (list, tuple, type(None)), argument) or ())]
    for name in names:
        check_type(name, str, f"each of {argument}")
    if with_vector:
        names.append("vector")
    return ",".join(dict.fromkeys(names)) or None


def sort_values(sort: AnyDict | None) -> tuple[str | None, str | None]:
    """Return the parameters `sort` and `order` for `{"properties": name or names, "order_asc": bool or bools}`."""
    if sort is None:
        return None, None
    if not isinstance(sort, Mapping) or "properties" not in sort:  # pyright: ignore[reportUnnecessaryIsInstance]
        raise ValueError(
            'sort must be a dict with the key "properties": {"properties": ["title"], "order_asc": [True]}'
        )
    if "order_asc" not in sort and (unknown := [key for key in sort if key != "properties"]):
        raise ValueError(f'sort has no key {unknown[0]!r}: to sort in descending order, write "order_asc": False')
    names = _listed(sort["properties"], str, 'sort["properties"]')
    if not names:
        raise ValueError('sort["properties"] is empty: name a property, or leave sort out')
    ascending = sort.get("order_asc", True)
    orders = [ascending] * len(names) if isinstance(ascending, bool) else _listed(ascending, bool, 'sort["order_asc"]')
    if len(orders) != len(names):
        raise ValueError(f'sort["order_asc"] has {len(orders)} values for {len(names)} properties: give one for each')
    directions = ["asc" if order else "desc" for order in orders]
    return ",".join(names), ",".join(directions)


def _listed[T](value: Any, kind: type[T], argument: str) -> list[T]:
    items = value if is_list_or_tuple(value) else [value]
    return [check_type(item, kind, argument) for item in items]


# Flows


def create_object(
    apis: ServerApis,
    body: JsonObject,
    consistency_level: str | None,
    sent: Sent | None = None,
    expiring: ExpiringClass | None = None,
) -> Flow[str]:
    """Create an object and return its uuid. If a typed object is `sent`, record the uuid on it.

    Raises `ObjectAlreadyExistsException` if the uuid is taken. If the request was retried, an earlier attempt may have
    stored the object. So after a retry, the call succeeds if the stored object equals `body`. In an `expiring` class,
    an expired object gives up its uuid.
    """
    body = yield from fit_vectors(body, apis)
    operation = operations.objects_create.build(body=_as_sent(body, apis), consistency_level=consistency_level)
    response = yield from _write(operation, body)
    try:
        if expiring and _is_taken(response, body) and (yield from expiring.make_room(body["id"])):
            response = yield from _write(operation, body)
    except ExpiredObjectError as error:
        raise _already_exists(body["id"], str(error)) from error.__cause__
    if _is_taken(response, body):
        if response.attempts == 1 or not (yield from is_stored(body, consistency_level)):
            note = "To change the object with this uuid, use data_object.update or data_object.replace."
            raise _already_exists(body["id"], f"{note} It is not known to have expired." if expiring else note)
        uuid = body["id"]
    else:
        created = decode_object(expect(response, "Create object", 200), "Create object")
        uuid = created.get("id") or body.get("id")
        if uuid is None:
            raise ResponseCannotBeDecodedException("Create object", response)
    ComputedObjects.of(apis).note_whole_write(body | {"id": uuid})
    if sent:
        sent.mark_stored(uuid, body.get("tenant"), vectors_of(body))
    return str(uuid)


def checked_body(target: Target, body: JsonObject, vector: Any, traits: Traits) -> Flow[tuple[JsonObject, bool]]:
    """Run the rules on the body of a single write. Return it as they leave it, and whether it must be a batch."""
    write = rules.marked(target.kind, target.model, body.get("id"), body["properties"], vector, traits)
    if write is None:
        return body, False
    encode_json(write.values, "properties")  # an invalid value raises before a rule sends a request
    yield from rules.check(target, write)
    if write.vector is not vector:
        return object_body(write.values, body["class"], write.uuid, write.vector, body.get("tenant")), write.as_batch
    return body | {"properties": write.values}, write.as_batch


def _as_sent(body: JsonObject, apis: ServerApis) -> JsonObject:
    return with_vector_names(body) if takes_default_name(apis) else body


def _is_taken(response: Response, body: JsonObject) -> bool:
    return response.status_code >= 400 and "id" in body and is_uuid_taken(response.text, body["id"])


def _already_exists(uuid: str, note: str) -> ObjectAlreadyExistsException:
    error = ObjectAlreadyExistsException(uuid)  # its text is the uuid, as in v3
    error.add_note(note)
    return error


def _write(operation: Operation[Any], body: JsonObject) -> Flow[Response]:
    """Send a write, and retry if another request created the class while auto-schema tried to create it.

    The retry is safe, because this error occurs before anything is stored.
    """
    for _ in range(RACES):
        response = yield from despite_other_writes(operation)
        if response.status_code < 400 or not is_name_taken(response.text):
            return (yield from _explained(response, body))
    return (yield from despite_other_writes(operation))


def _explained(response: Response, body: JsonObject) -> Flow[Response]:
    """Return the response to a write. An error about the name of a vector gets a note with the names of the class."""
    if response.status_code >= 400 and is_about_vector_names(response.text):
        return replace(response, note=(yield from read_vector_names(body["class"])))
    return response


def update_object(
    apis: ServerApis,
    body: JsonObject,
    references: Mapping[str, list[JsonObject]],
    consistency_level: str | None,
    sent: Sent | None = None,
) -> Flow[None]:
    """Merge the properties in `body` into an object, and replace the references of each property in `references`.

    The server appends the references in a merge, so each reference property is replaced by a separate request.
    """
    body = _as_sent((yield from fit_vectors(body, apis)), apis)
    class_name, uuid, tenant = body["class"], body["id"], body.get("tenant")
    has_vectors = "vector" in body or "vectors" in body
    if has_vectors:
        ComputedObjects.of(apis).forget(body)
    if body["properties"] or has_vectors or not references:
        response = yield from _write(
            operations.objects_class_patch.build(class_name, uuid, body=body, consistency_level=consistency_level), body
        )
        expect_object(response, "Update object", class_name, uuid, tenant, 204)
    for name, beacons in references.items():
        source = ReferenceSource(class_name, uuid, name, consistency_level, tenant)
        yield from change_references(
            operations.objects_class_references_put.build, source, beacons, "Replace references", 200
        )
    if sent:
        sent.mark_stored(uuid, body.get("tenant"), vectors_of(body))


def replace_object(
    apis: ServerApis,
    body: JsonObject,
    consistency_level: str | None,
    sent: Sent | None = None,
    expiring: ExpiringClass | None = None,
    *,
    as_batch: bool = False,
) -> Flow[None]:
    """Replace an object. `as_batch` takes its former vectors out of their indexes, and renews its creation time."""
    class_name, uuid = body["class"], body["id"]
    body = _as_sent((yield from fit_vectors(body, apis)), apis)
    computed = ComputedObjects.of(apis)
    computed.forget(body)  # also for a request that fails, because it may be stored
    if as_batch:
        response = yield from _explained((yield from _replace_by_batch(body, consistency_level)), body)
    else:
        put = operations.objects_class_put.build(class_name, uuid, body=body, consistency_level=consistency_level)
        response = yield from _write(put, body)
    expect_object(response, "Replace object", class_name, uuid, body.get("tenant"), 200)
    computed.note_whole_write(body)
    if expiring:
        yield from expiring.raise_if_still_expired(object_or_none(response) or {})
    if sent:
        sent.mark_stored(uuid, body.get("tenant"), vectors_of(body))


def _replace_by_batch(body: JsonObject, level: str | None) -> Flow[Response]:
    """Send a batch of one object, and return its result as the response to a single write."""
    response = yield operations.batch_objects_create.build(body={"objects": [body]}, consistency_level=level)
    if response.status_code == 403:
        note = "Removing a named vector takes a batch, which needs the permission to create objects."
        return replace(response, note=f"{note} Or pass the vector, or use {way_to_accept('dead-vector')}.")
    if response.status_code != 200:
        return response
    (item,) = response.json()
    errors = section(item, "result").get("errors")
    return replace(response, status_code=422 if errors else 200, content=orjson.dumps(errors or item))


def upsert_object(
    apis: ServerApis,
    body: JsonObject,
    consistency_level: str | None,
    sent: Sent | None = None,
    expiring: ExpiringClass | None = None,
    *,
    as_batch: bool = False,
) -> Flow[None]:
    """Replace an object, or create it if it is missing. In an `expiring` class, an object may expire meanwhile.

    A batch of one object would do both in one request. But it gives a replaced object a new creation time, always needs
    the permission to create, and reports a rejected object without a status.
    """
    for _ in range(RACES):
        try:
            return (yield from replace_object(apis, body, consistency_level, sent, expiring, as_batch=as_batch))
        except ExpiredObjectError:  # it has expired since the first look
            if not (expiring and (yield from expiring.make_room(body["id"]))):
                raise
        except UnexpectedStatusCodeException as error:
            # A class may create its tenants automatically, but not for a replacement.
            if not (is_object_missing(error.response, body["id"]) or isinstance(error, TenantNotFoundError)):
                raise
        with suppress(ObjectAlreadyExistsException):  # another caller has just created it
            yield from create_object(apis, body, consistency_level, sent)
            return None
    return (yield from replace_object(apis, body, consistency_level, sent, expiring))


def refuse_shared_uuid(uuid: str, *, consistency_level: str | None, tenant: str | None) -> Flow[None]:
    """Refuse a delete without a class name if several classes have its uuid, because it would remove all of them.

    The versions of a class, such as Article and Article_v2, count as one: a migration copies the uuids.
    """
    try:
        names = [name for name, item in (yield from read_classes()).items() if has_tenants(item) == bool(tenant)]
        if not _are_several_classes(names):
            return
        owners = sorted((yield from classes_with_object(uuid, names, consistency_level, tenant)))
    except UnexpectedStatusCodeException as error:
        if error.status_code != 403:
            raise
        raise WriteRefusedError(
            f"the client may not check which classes have an object {uuid}: pass class_name"
        ) from error
    if _are_several_classes(owners):
        raise WriteRefusedError(
            f"{' and '.join(owners)} each have an object {uuid}: pass class_name to say which to delete"
        )


def _are_several_classes(names: list[str]) -> bool:
    return len({split_version(name)[0] for name in names}) > 1


def delete_object(
    uuid: str, class_name: str | None, *, consistency_level: str | None, tenant: str | None
) -> Flow[None]:
    """Delete an object."""
    operation = operations.objects_class_delete.build(
        class_name or "", uuid, consistency_level=consistency_level, tenant=tenant
    )
    response = yield scoped(operation, class_name)
    expect_object(response, "Delete object", class_name, uuid, tenant, 204)


def validate_object(apis: ServerApis, body: JsonObject) -> Flow[JsonObject]:
    """Ask the server if it would store an object."""
    body = yield from fit_vectors(body, apis)
    response = yield from despite_other_writes(operations.objects_validate.build(body=_as_sent(body, apis)))
    if expect(response, "Validate object", 200, 422).status_code == 200:
        return {"error": None, "valid": True}
    return {"error": _errors(response), "valid": False}


def _errors(response: Response) -> list[Any]:
    """Return the server's list of errors. Some statuses come with a single message instead."""
    try:
        body: Any = response.json()
        return body["error"] if "error" in body else [{"message": body["message"]}]
    except ValueError, LookupError, TypeError:
        return [{"message": response.text}]
