"""Changes and deletes by the name of an alias, which servers follow only for objects and reads.

Only this module reads the marks of `schema.apply` for the resources: they say which aliases are its own, and which
classes are unfinished copies.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, TypeVar

import orjson

from weaviate._core.definitions import has_tenants, referred_classes, section
from weaviate._core.marks import CHECKPOINT_MARK, CHECKPOINT_UUID, copy_mark, marked_alias, marks_of, under_alias
from weaviate._server import schema_calls
from weaviate._server.catalog import FIRST_WITH_ALIASES, find_class, is_hidden, read_classes, resolve
from weaviate._server.error_texts import is_unknown_class
from weaviate.connect import operations
from weaviate.connect.operations import decode_object, expect
from weaviate.exceptions import UnexpectedStatusCodeException
from weaviate.warnings import Warnings

if TYPE_CHECKING:
    from collections.abc import Callable, Sequence

    from weaviate.connect.flow import Flow
    from weaviate.types import JsonObject


T = TypeVar("T")


def through_alias(call: Callable[..., Flow[T]], name: str, *arguments: object) -> Flow[T]:
    """Run a call for a class. If the server does not find an alias, run it for the class behind that."""
    try:
        return (yield from call(name, *arguments))
    except UnexpectedStatusCodeException as error:
        if not is_unknown_class(error.response) or (stored := (yield from resolve(name))) == name:
            raise
    return (yield from call(stored, *arguments))


def as_programs_know(classes: Sequence[JsonObject]) -> Flow[dict[str, JsonObject]]:
    """Return classes by their stored names. Their definitions have the name of the alias that `schema.apply` made.

    A class that references lead to keeps its name, because these can't lead to an alias.
    """
    referenced = referred_classes(*classes)
    known: dict[str, JsonObject] = {}
    for item in classes:
        name, alias = item["class"], marked_alias(item)
        holds = alias is not None and name not in referenced and (yield from resolve(alias)) == name
        known[name] = under_alias(item) | {"class": alias if holds else name}
    return known


# Calls without a class name keep away from the copy of an unfinished migration. It has the uuids of its source, and
# servers take any class that has the uuid. A read could be outdated, and the migration would undo a changed reference:
# https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/crud.go#L169


def class_to_ask(uuid: str, tenant: str | None) -> Flow[str | None]:
    """Return the class for a call that names none, or None if the server can choose.

    If only a copy has the object, the result is a class that lacks it.
    """
    if tenant is not None:  # servers refuse such a call while any class has no tenants, like that of the checkpoint
        return None
    # Without a class, servers look in all. They can answer 422 if one has tenants, so only 404 rules a checkpoint out:
    # https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/crud.go#L258-L263
    any_checkpoint = operations.amended(operations.objects_class_head.build("", CHECKPOINT_UUID), path="/objects/{id}")
    if (yield any_checkpoint).status_code == 404:
        return None
    try:
        classes = {name: item for name, item in (yield from read_classes()).items() if not has_tenants(item)}
    except UnexpectedStatusCodeException as error:
        if is_hidden(error):
            return None
        raise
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


# Deletes by the name of an alias. They reach its class only if `schema.apply` made that alias.


def delete_class(name: str, release: tuple[int, ...]) -> Flow[None]:
    """Delete a class by any name. Servers ignore the delete of an alias, and answer as for a class."""
    yield from schema_calls.delete_class(name)
    if release < FIRST_WITH_ALIASES or (stored := (yield from resolve(name))) == name:
        return
    definition = (yield from find_class(stored)) or {}
    if marked_alias(definition) == name:
        yield from schema_calls.delete_class(stored)
        yield from delete_own_alias(definition)
    else:
        Warnings.alias_not_deleted(name, stored)


def delete_own_alias(definition: JsonObject) -> Flow[None]:
    """Delete the alias that `schema.apply` made for a class, if it still leads there."""
    alias = marked_alias(definition)
    if alias is not None and (yield from resolve(alias)) == definition["class"]:
        yield from schema_calls.delete_alias(alias)


def delete_tenants(name: str, tenants: list[str]) -> Flow[None]:
    """Delete tenants. For an alias of the user, raise the server's refusal."""
    context = f"Remove tenants of class {name}"
    response = yield operations.tenants_delete.build(name, body=tenants)
    if is_unknown_class(response) and (stored := (yield from resolve(name))) != name:
        if marked_alias((yield from find_class(stored)) or {}) == name:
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
