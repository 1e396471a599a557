"""Requests for single objects and their references: their bodies, and the flows that send them."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from contextlib import suppress
from dataclasses import replace
from itertools import compress
from typing import TYPE_CHECKING, Any, NamedTuple, TypeGuard, cast

import orjson

from weaviate._core.arguments import beacon_of, check_type, class_name_of, get_valid_uuid, split_vectors, target_of
from weaviate._core.definitions import has_tenants, reference_targets, section
from weaviate._core.hints import is_about_vector_names
from weaviate._core.marks import split_version
from weaviate._core.objects import ClasslessTarget, vectors_of, with_vector_names
from weaviate._given.typed_objects import Sent, class_of_typed, uuid_of_typed
from weaviate._objects.computed_objects import ComputedObjects
from weaviate._objects.expired_objects import ExpiredObjectError, ExpiringClass
from weaviate._server.aliases import class_to_ask
from weaviate._server.catalog import Catalog, is_hidden, read_classes, read_vector_names
from weaviate._server.error_texts import RACES, is_name_taken, is_object_missing, is_uuid_taken
from weaviate._server.objects import despite_other_writes, get_object, is_stored, object_exists, scoped
from weaviate._server.written_vectors import fit_vectors, takes_default_name
from weaviate._write import rules
from weaviate._write.write import Target, Traits, way_to_accept
from weaviate.connect import operations
from weaviate.connect.encoding import encode_json, render_path
from weaviate.connect.flow import Flow, concurrently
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
    is_list,
    is_list_or_tuple,
    is_object,
)
from weaviate.warnings import Warnings

if TYPE_CHECKING:
    from weaviate.classes.record import Model
    from weaviate.classes.record_writes import Patch
    from weaviate.classes.relations import ReferenceExpression
    from weaviate.connect.operations import Operation


_LOOKUPS_AT_ONCE = 8


# Arguments


def optional_class(class_name: ClassName | None, argument: str = "class_name") -> str | None:
    """Return the name of a class. If `class_name` is None, emit a deprecation warning and return None."""
    if class_name is None:
        Warnings.class_name_missing(argument)
        return None
    return class_name_of(class_name, argument)


def reference_name(reference: str | ReferenceExpression[Any, Any]) -> str:
    """Return the server's name of a cross-reference: "hasAuthors" for both "hasAuthors" and `Article.has_authors`."""
    if isinstance(reference, str):
        return reference
    if not hasattr(reference, "on"):
        return check_type(reference, str, "from_property_name")
    from weaviate.classes.expressions import own_name

    return own_name(reference, "from_property_name")


def source_class(source: UUID | Model, reference: object, class_name: ClassName | None) -> ClassName | None:
    """Return `class_name`, or the class of a typed cross-reference if the call has only the uuid of its source."""
    declared: Any = getattr(reference, "_property", None)
    if declared is None or class_name is not None or isinstance(source, TypedClass):
        return class_name
    return cast("ClassName | None", declared.class_of(reference))


def has_one_target(reference: object) -> bool:
    """Return True for a typed cross-reference that leads to a single class, so that its targets need no class name.

    The server adds that name to the beacon. The module's name for it could be wrong, because the source may be in a
    copy of the class or behind an alias, where the property leads to another class.
    https://github.com/weaviate/weaviate/blob/v1.39.0/usecases/objects/references.go#L29-L45
    """
    return len(getattr(reference, "_targets", ())) == 1


def check_targets(reference: object, sources: Iterable[object], targets: Iterable[object]) -> None:
    """Raise `TypeError` if a typed cross-reference can't lead to a typed target. Servers would store it.

    `sources` and `targets` are the arguments of a call that give objects and their classes. Uuids and names of classes
    among them are skipped, because a name may be an alias.
    """
    models = _typed_classes(targets)
    if not models:
        return
    from weaviate.classes.record import properties_of

    declared: Any = getattr(reference, "_property", None)
    if isinstance(reference, str) and (owners := _typed_classes(sources)):
        declared = properties_of(owners[0]).get(reference)
    if declared is not None and declared.is_reference:
        for model in models:
            declared.check_target(model.__collection__)


def _typed_classes(values: Iterable[object]) -> list[type[Model]]:
    """Return the typed classes among `values`, and those of the typed objects."""
    found: list[type[Model]] = []
    for value in values:  # a batch calls this for each reference, and a comprehension costs more
        if not isinstance(value, str):
            kind = value if isinstance(value, type) else type(value)
            if issubclass(kind, TypedClass):
                found.append(cast("type[Model]", kind))
    return found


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
        _expect_object(response, "Update object", class_name, uuid, tenant, 204)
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
    _expect_object(response, "Replace object", class_name, uuid, body.get("tenant"), 200)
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
        owners = sorted((yield from _classes_with(uuid, names, consistency_level, tenant)))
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


def _classes_with(uuid: str, names: list[str], level: str | None, tenant: str | None) -> Flow[list[str]]:
    """Return the classes among `names` that have an object with this uuid."""

    def has_object(name: str) -> Flow[bool]:
        with suppress(TenantNotFoundError):
            return (yield from object_exists(uuid, name, consistency_level=level, tenant=tenant))
        return False

    return list(compress(names, (yield from concurrently([*map(has_object, names)], _LOOKUPS_AT_ONCE))))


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
    _expect_object(response, "Delete object", class_name, uuid, tenant, 204)


def validate_object(apis: ServerApis, body: JsonObject) -> Flow[JsonObject]:
    """Ask the server if it would store an object."""
    body = yield from fit_vectors(body, apis)
    response = yield from despite_other_writes(operations.objects_validate.build(body=_as_sent(body, apis)))
    if expect(response, "Validate object", 200, 422).status_code == 200:
        return {"error": None, "valid": True}
    return {"error": _errors(response), "valid": False}


class ReferenceSource(NamedTuple):
    """The object and property that references start from, with the consistency level and tenant of the request."""

    class_name: str | None
    uuid: str
    property_name: str
    consistency_level: str | None
    tenant: str | None


def change_references(
    build: Callable[..., Operation[Any]], source: ReferenceSource, body: Any, action: str, status: int
) -> Flow[None]:
    """Add, delete or replace references of a property. `build` creates the operation."""
    class_name, uuid, name, level, tenant = source
    class_name = class_name or (yield from class_to_ask(uuid, tenant))
    operation = build(class_name or "", uuid, name, body=body, consistency_level=level, tenant=tenant)
    response = yield from despite_other_writes(scoped(operation, class_name))
    _expect_object(response, f"{action} of property {name}", class_name, uuid, tenant, status)


def stored_beacons(catalog: Catalog, source: ReferenceSource, uuid: str, class_name: str | None) -> Flow[list[str]]:
    """Return the beacons that delete the references to an object. The call or a stored beacon may lack its class.

    The server deletes only an equal beacon, and adds the class itself only if the property leads to a single one:
    https://github.com/weaviate/weaviate/blob/v1.41.3/usecases/objects/references_delete.go
    """
    given, classless = beacon_of(uuid, class_name), beacon_of(uuid)
    if class_name and source.tenant is not None:  # in a tenant, the server refuses a beacon without a class
        return [given]
    name = source.property_name
    render_path("/{propertyName}", {"propertyName": name})  # refuses a wrong name before the first request
    definition = (yield from catalog.recent_class(source.class_name)) if source.class_name else None
    targets = reference_targets(definition or {}).get(name, [])
    if (definition or class_name) and len(targets) < 2:
        return [given]
    found = yield from _beacons_to(source, uuid)
    if class_name is None:
        classes = sorted({each for each, _ in map(target_of, found) if each})
        if len(classes) > 1:
            raise WriteRefusedError(
                f"{name} refers to an object {uuid} in each of {' and '.join(classes)}: "
                "pass to_class_name to say which reference to delete"
            )
        return found or [given]
    if classless not in found:
        return [given]
    try:
        classes = yield from _classes_with(uuid, targets, source.consistency_level, source.tenant)
    except UnexpectedStatusCodeException as error:
        if not (is_hidden(error) and given in found):
            raise
        return [given]  # the other beacon may lead to the class that this key can't read
    if set(classes) <= {class_name}:
        return [given, classless]
    if class_name in classes and given not in found:
        raise WriteRefusedError(
            f"{name} refers to {uuid} without a class, and each of {' and '.join(classes)} has that uuid: "
            "call reference.update with the targets to keep"
        )
    return [given]


def _beacons_to(source: ReferenceSource, uuid: str) -> Flow[list[str]]:
    """Return the stored beacons of a property that end with `uuid`, or none if the source may not be read."""
    try:
        stored = yield from get_object(
            source.uuid, source.class_name, consistency_level=source.consistency_level, tenant=source.tenant
        )
    except UnexpectedStatusCodeException as error:
        if not is_hidden(error):
            raise
        return []
    references = section(stored, "properties").get(source.property_name)
    beacons = [item.get("beacon", "") for item in references if is_object(item)] if is_list(references) else []
    return sorted({beacon for beacon in beacons if beacon.lower().endswith(f"/{uuid}")})


def _expect_object(
    response: Response, action: str, class_name: str | None, uuid: str, tenant: str | None, status: int
) -> None:
    """Raise an error that names the object, unless the response has the expected status."""
    place = f"{class_name or 'object'} {uuid}"
    if tenant is not None:
        place += f" of tenant {tenant}"
    if is_object_missing(response, uuid):
        place += " does not exist: create it first, or check its uuid, class and tenant"
    expect(response, f"{action}: {place}", status)


def _errors(response: Response) -> list[Any]:
    """Return the server's list of errors. Some statuses come with a single message instead."""
    try:
        body: Any = response.json()
        return body["error"] if "error" in body else [{"message": body["message"]}]
    except ValueError, LookupError, TypeError:
        return [{"message": response.text}]
