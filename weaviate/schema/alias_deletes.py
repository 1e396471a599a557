"""Deletes by the name of an alias. They reach its class only if `schema.apply` made that alias."""

from __future__ import annotations

from typing import TYPE_CHECKING

from weaviate._core.definitions import section
from weaviate._core.marks import marked_alias
from weaviate._server.aliases import is_unknown_class, resolve
from weaviate.connect import operations
from weaviate.connect.operations import decode_object, expect
from weaviate.warnings import Warnings

if TYPE_CHECKING:
    from weaviate.connect.flow import Flow
    from weaviate.types import JsonObject


def delete_behind_alias(name: str) -> Flow[None]:
    """Finish the delete of a name that may be an alias. Servers ignore that delete, and answer as for a class."""
    stored = yield from resolve(name)
    if stored == name:
        return
    definition = yield from _definition(stored)
    if marked_alias(definition) == name:
        expect((yield operations.schema_objects_delete.build(stored)), f"Delete class {stored}", 200)
        yield from delete_own_alias(definition)
    else:
        Warnings.alias_not_deleted(name, stored)


def delete_own_alias(definition: JsonObject) -> Flow[None]:
    """Delete the alias that `schema.apply` made for a class, if it still leads there."""
    alias = marked_alias(definition)
    if alias is not None and (yield from resolve(alias)) == definition["class"]:
        expect((yield operations.aliases_delete.build(alias)), f"Delete alias {alias}", 204, 404)


def delete_tenants(name: str, tenants: list[str]) -> Flow[None]:
    """Delete tenants. For an alias of the user, raise the server's refusal."""
    context = f"Remove tenants of class {name}"
    response = yield operations.tenants_delete.build(name, body=tenants)
    if is_unknown_class(response) and (stored := (yield from resolve(name))) != name:
        if marked_alias((yield from _definition(stored))) == name:
            response = yield operations.tenants_delete.build(stored, body=tenants)
        else:
            context = f"{_refusal(name, stored)}. {context}"
    expect(response, context, 200)


def update_class(name: str, stored: JsonObject, changed: JsonObject) -> Flow[None]:
    """Replace the definition of a class. A new time to live deletes objects, so it follows no alias of the user."""
    context, target, ttl = f"Update class {name}", stored.get("class", name), section(changed, "objectTtlConfig")
    if target != name:
        if ttl.get("enabled") and ttl != section(stored, "objectTtlConfig") and marked_alias(stored) != name:
            context, target = f"{_refusal(name, target)}. {context}", name  # which servers refuse
        changed = changed | {"class": target}
    expect((yield operations.schema_objects_update.build(target, body=changed)), context, 200)


def _refusal(name: str, stored: str) -> str:
    return f"{name} is an alias without the mark of schema.apply, so nothing is deleted through it: use {stored}"


def _definition(name: str) -> Flow[JsonObject]:
    response = yield operations.schema_objects_get.build(name)
    return {} if response.status_code == 404 else decode_object(response, f"Get class {name}")
