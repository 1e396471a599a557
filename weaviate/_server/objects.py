"""Read single objects and pages of a class."""

from __future__ import annotations

from typing import TYPE_CHECKING, TypeVar

import orjson

from weaviate._core.hints import did_you_mean
from weaviate._core.marks import split_version
from weaviate._core.objects import ObjectContent, differences
from weaviate._server.unfinished_copies import class_to_ask
from weaviate.connect import operations
from weaviate.connect.encoding import encode_json
from weaviate.connect.operations import decode_object, expect
from weaviate.exceptions import ResponseCannotBeDecodedException, WeaviateBaseError

if TYPE_CHECKING:
    from weaviate.connect.flow import Flow
    from weaviate.connect.operations import Operation
    from weaviate.connect.transport import Response
    from weaviate.types import JsonObject

T = TypeVar("T")


def get_object(
    uuid: str,
    class_name: str | None,
    *,
    include: str | None = None,
    node_name: str | None = None,
    consistency_level: str | None = None,
    tenant: str | None = None,
) -> Flow[JsonObject | None]:
    """Return an object, or None if it does not exist."""
    operation = operations.objects_class_get.build(
        class_name or "",
        uuid,
        include=include,
        consistency_level=consistency_level,
        node_name=node_name,
        tenant=tenant,
    )
    found = found_object((yield scoped(operation, class_name)), "Get object")
    may_be_copy = class_name is None and found and split_version(found.get("class", ""))[1] > 1
    if may_be_copy and (name := (yield from class_to_ask(uuid, tenant))):
        return (
            yield from get_object(uuid, name, include=include, node_name=node_name, consistency_level=consistency_level)
        )
    return found


def next_objects(
    class_name: str, after: str, *, limit: int, include: str | None, tenant: str | None
) -> Flow[list[JsonObject]]:
    """Return the objects of a class that follow a uuid, in the order of uuids. The first ones follow ""."""
    response = yield operations.objects_list.build(
        after=after, class_=class_name, include=include, limit=limit, tenant=tenant
    )
    return (yield from listed_objects(class_name, after, response))


def listed_objects(class_name: str, after: str, response: Response) -> Flow[list[JsonObject]]:
    """Return the objects in the response to a request for those that follow a uuid."""
    context = yield from reading_context(class_name, response)
    objects: list[JsonObject] = decode_object(response, context).get("objects") or []
    if objects and objects[-1].get("id", after) == after:
        raise ResponseCannotBeDecodedException(f"{context}: the server returned the same page twice", response)
    return objects


def reading_context(class_name: str, response: Response) -> Flow[str]:
    """Return the context for errors in the response to a read. It says if the class does not exist."""
    context = f"Read class {class_name}"
    if response.status_code != 404:
        return context
    try:
        schema = decode_object((yield operations.schema_dump.build()), context)
    except WeaviateBaseError:
        return context
    names = [item["class"] for item in schema.get("classes") or ()]
    if class_name in names:  # the tenant is missing
        return context
    return f"The class {class_name} does not exist{did_you_mean(class_name, names) or '.'} {context}"


def object_exists(
    uuid: str, class_name: str | None, *, consistency_level: str | None, tenant: str | None
) -> Flow[bool]:
    """Return True if an object exists."""
    operation = operations.objects_class_head.build(
        class_name or "", uuid, consistency_level=consistency_level, tenant=tenant
    )
    response = yield scoped(operation, class_name)
    exists = expect(response, "Check if object exists", 204, 404).status_code == 204
    if exists and class_name is None and (name := (yield from class_to_ask(uuid, tenant))):
        return (yield from object_exists(uuid, name, consistency_level=consistency_level, tenant=tenant))
    return exists


def is_stored(sent: JsonObject, consistency_level: str | None) -> Flow[bool]:
    """Return True if the server has an object as writing it would leave it. False also stands for a doubt."""
    stored = yield from get_object(
        sent["id"], sent["class"], include="vector", consistency_level=consistency_level, tenant=sent.get("tenant")
    )
    if stored is None:
        return False
    wanted, found = ObjectContent.of(orjson.loads(encode_json(sent, "object"))), ObjectContent.of(stored)
    if not differences(wanted, found, {}):
        return True
    response = yield operations.schema_objects_get.build(stored.get("class") or sent["class"])
    return response.status_code == 200 and not differences(wanted, found, decode_object(response, "Get class"))


def scoped(operation: Operation[T], class_name: str | None) -> Operation[T]:
    """Return the operation, without the class in its path if there is no class name."""
    if class_name is not None:
        return operation
    return operations.amended(operation, path=operation.path.replace("/{className}", ""))


def found_object(response: Response, context: str) -> JsonObject | None:
    if expect(response, context, 200, 404).status_code == 404:
        return None
    return decode_object(response, context)
