"""Read single objects."""

from __future__ import annotations

from typing import TYPE_CHECKING, TypeVar

import orjson

from weaviate._core.marks import split_version
from weaviate._core.objects import ObjectContent, differences
from weaviate._server.aliases import class_to_ask
from weaviate._server.catalog import find_class, unless_hidden
from weaviate.connect import operations
from weaviate.connect.encoding import encode_json
from weaviate.connect.operations import decode_object, expect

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
    definition = yield from unless_hidden(find_class(stored.get("class") or sent["class"]))
    return definition is not None and not differences(wanted, found, definition)


def scoped(operation: Operation[T], class_name: str | None) -> Operation[T]:
    """Return the operation, without the class in its path if there is no class name."""
    if class_name is not None:
        return operation
    return operations.amended(operation, path=operation.path.replace("/{className}", ""))


def found_object(response: Response, context: str) -> JsonObject | None:
    if expect(response, context, 200, 404).status_code == 404:
        return None
    return decode_object(response, context)
