"""Keep calls without a class name away from the copy of an unfinished migration.

A copy has the uuids of its source, and servers take any class that has the uuid:
https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/crud.go#L169
A read could be outdated, and the migration would undo a changed reference.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

import orjson

from weaviate._core.definitions import has_tenants
from weaviate._core.marks import CHECKPOINT_MARK, CHECKPOINT_UUID, copy_mark, marks_of
from weaviate._server.aliases import resolve
from weaviate.connect import operations
from weaviate.connect.operations import decode_object, expect, object_or_none, unexpected_status

if TYPE_CHECKING:
    from weaviate.connect.flow import Flow
    from weaviate.types import JsonObject


def class_to_ask(uuid: str, tenant: str | None) -> Flow[str | None]:
    """Return the class for a call that names none, or None if the server can choose.

    If only a copy has the object, the result is a class that lacks it.
    """
    if tenant is not None:  # servers refuse such a call while any class has no tenants, like that of the checkpoint
        return None
    response = yield operations.schema_dump.build()
    if response.status_code == 429 or response.status_code >= 500:
        raise unexpected_status(response, f"Find the class of object {uuid}")
    definitions: list[JsonObject] = (object_or_none(response) or {}).get("classes") or []
    classes: dict[str, JsonObject] = {item["class"]: item for item in definitions if not has_tenants(item)}
    originals = yield from _originals(classes)
    if not originals:
        return None
    names = list(dict.fromkeys([*originals.values(), *(name for name in classes if name not in originals)]))
    for name in names:
        response = yield operations.objects_class_head.build(name, uuid)
        if expect(response, f"Find the class of object {uuid}", 204, 403, 404).status_code == 204:
            return name
    return names[0]


def _originals(classes: dict[str, JsonObject]) -> Flow[dict[str, str]]:
    """Return the class in use for each copy that is not."""
    originals: dict[str, str] = {}
    for name, definition in classes.items():
        if definition.get("description") != CHECKPOINT_MARK:
            continue
        response = yield operations.objects_class_get.build(name, CHECKPOINT_UUID)
        if response.status_code == 404:
            continue
        state = orjson.loads(decode_object(response, f"Read {name}")["properties"]["state"])
        order, is_unmarked = state["order"], "format" not in state  # by version 0.3.0
        copy, in_use = order["copy"], (yield from resolve(order["name"]))
        is_copy = copy in classes and (is_unmarked or copy_mark(order["request"], copy) in marks_of(classes[copy]))
        if is_copy and copy != in_use:
            originals[copy] = in_use
    return originals
