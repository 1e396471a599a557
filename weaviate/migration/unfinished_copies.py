"""Keep calls without a class name away from the copy of an unfinished migration.

A copy has the uuids of its source, and servers take any class that has the uuid:
https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/crud.go#L169
A read could be outdated, and the migration would undo a changed reference.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from weaviate.class_parts import has_tenants
from weaviate.connect import operations
from weaviate.connect.alias_resolution import resolve
from weaviate.connect.operations import expect, object_or_none, unexpected_status
from weaviate.migration.checkpoints import CHECKPOINT_MARK, FORMAT, checkpoint_class, read_checkpoint
from weaviate.migration.schema_calls import Catalog

if TYPE_CHECKING:
    from weaviate.connect.flow import Flow
    from weaviate.types import JsonObject


def class_to_ask(uuid: str) -> Flow[str | None]:
    """Return the class for a call that names no class and no tenant, or None if the server can choose.

    If only a copy has the object, the result is a class that lacks it.
    """
    response = yield operations.schema_dump.build()
    if response.status_code == 429 or response.status_code >= 500:
        raise unexpected_status(response, f"Find the class of object {uuid}")
    definitions: list[JsonObject] = (object_or_none(response) or {}).get("classes") or []
    classes: dict[str, JsonObject] = {item["class"]: item for item in definitions if not has_tenants(item)}
    originals = yield from _originals(Catalog((), classes, {}))
    if not originals:
        return None
    names = list(dict.fromkeys([*originals.values(), *(name for name in classes if name not in originals)]))
    for name in names:
        response = yield operations.objects_class_head.build(name, uuid)
        if expect(response, f"Find the class of object {uuid}", 204, 403, 404).status_code == 204:
            return name
    return names[0]


def _originals(catalog: Catalog) -> Flow[dict[str, str]]:
    """Return the class in use for each copy that is not."""
    originals: dict[str, str] = {}
    for name, definition in catalog.classes.items():
        if definition.get("description") != CHECKPOINT_MARK:
            continue
        state = yield from read_checkpoint(name.removesuffix(checkpoint_class("")), catalog)
        if state is None or (copy := catalog.classes.get(state.order.copy)) is None:
            continue
        in_use = yield from resolve(state.order.name)
        if in_use != state.order.copy and (state.order.is_copy(copy) or state.format < FORMAT):
            originals[state.order.copy] = in_use
    return originals
